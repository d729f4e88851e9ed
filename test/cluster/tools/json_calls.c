/* Makes calls over one connection, for tests that would otherwise start `maitre call` thousands of times.
 *
 * Each input line is [token, method, request]. Each output line is the reply, or {"error": {"reason", "message"}}. */
#include <stdio.h>
#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "client/formats/json_value.h"

static json_t *failure (const char *reason, const char *message)
{
    return json_pack ("{s{ssss}}", "error", "reason", reason, "message", message);
}

static json_t *call (struct maitre *client, json_t *line)
{
    static uint8_t memory[16 << 20];
    struct maitre_call_options options = {0};
    struct json_value_error mistake;
    struct arena arena;
    const char *name;
    json_t *fields;
    void *reply;
    if (json_unpack (line, "[sso!]", &options.token, &name, &fields) != 0)
        return failure ("USAGE", "expected [token, method, request]");
    const struct method *method = method_by_name (bytes_text (name));
    if (method == NULL)
        return failure ("USAGE", "there is no such method");
    arena_init (&arena, memory, sizeof memory);
    void *request = arena_alloc (&arena, method->request->size);
    if (json_value_to (method->request, fields, &arena, request, &mistake) != STATUS_OK)
        return failure ("USAGE", mistake.text);
    enum maitre_status status = cli_ask (client, method->number, request, &options, &reply);
    if (status != MAITRE_OK) {
        const struct maitre_error *error = maitre_error (client);
        if (error->status != status) /* the error is an earlier call's */
            return failure ("USAGE", "the request or the reply does not fit the schema");
        return failure (error->reason[0] != '\0' ? error->reason : maitre_status_name (status), error->message);
    }
    json_t *answer = json_value_from (method->reply, reply);
    free (reply);
    return answer;
}

int main (void)
{
    int code;
    struct maitre *client = cli_client (&(struct cli){.timeout_ms = 30000}, 1, &code);
    for (json_t *line; code == CLI_OK && (line = json_loadf (stdin, JSON_DISABLE_EOF_CHECK, NULL)) != NULL;) {
        json_t *answer = call (client, line);
        if (json_dumpf (answer, stdout, JSON_COMPACT) != 0 || puts ("") < 0 || fflush (stdout) != 0)
            code = CLI_FAILED;
        json_decref (answer);
        json_decref (line);
    }
    maitre_destroy (&client);
    return code;
}
