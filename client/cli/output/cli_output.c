/* What people and programs get to see, and exit codes.
 */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "client/formats/text.h"
#include "client/cli/output/output.h"

int cli_complain (int exit_code, const char *format, ...)
{
    struct text_pieces pieces;
    va_list args;
    va_start (args, format);
    FILE *out = text_begin (&pieces);
    fputs ("maitre: ", out);
    vfprintf (out, format, args);
    va_end (args);
    char *line = text_end (&pieces);
    text_print_line (stderr, line);
    free (line);
    return exit_code;
}

int cli_exit_of (enum maitre_status status, bool maybe_applied)
{
    if (maybe_applied)
        return CLI_UNKNOWN;
    switch (status) {
    case MAITRE_OK:
        return CLI_OK;
    case MAITRE_NOT_FOUND:
        return CLI_NOT_FOUND;
    case MAITRE_ALREADY_EXISTS:
    case MAITRE_FAILED_PRECONDITION:
    case MAITRE_ABORTED:
    case MAITRE_OUT_OF_RANGE:
        return CLI_CONFLICT;
    case MAITRE_UNAVAILABLE:
    case MAITRE_DEADLINE_EXCEEDED:
    case MAITRE_RESOURCE_EXHAUSTED:
        return CLI_UNAVAILABLE;
    case MAITRE_PERMISSION_DENIED:
    case MAITRE_UNAUTHENTICATED:
        return CLI_NOT_ALLOWED;
    case MAITRE_INVALID_ARGUMENT:
        return CLI_USAGE;
    default:
        return CLI_FAILED;
    }
}

static void add_refusal (json_t *object, const struct maitre_refusal *refusal)
{
    if (refusal->field[0] != '\0')
        json_object_set_new (object, "field", json_string (refusal->field));
    if (refusal->has_offer) {
        char text[MAITRE_ID_TEXT_SIZE];
        maitre_id_format (&refusal->offer, text);
        json_object_set_new (object, "offer", json_string (text));
    }
    if (refusal->has_bucket)
        json_object_set_new (object, "bucket", json_integer (refusal->bucket));
    if (refusal->has_earliest_free)
        json_object_set_new (object, "earliest_free", json_integer (refusal->earliest_free));
    if (refusal->has_available)
        json_object_set_new (object, "available", json_integer (refusal->available));
    if (refusal->has_limit)
        json_object_set_new (object, "limit", json_integer (refusal->limit));
    if (refusal->has_state)
        json_object_set_new (object, "state", json_integer ((json_int_t) refusal->state));
    if (refusal->has_version)
        json_object_set_new (object, "version", json_integer ((json_int_t) refusal->version));
}

static void complain_refusal (const struct maitre_refusal *refusal)
{
    json_t *details = json_object ();
    const char *name;
    json_t *value;
    add_refusal (details, refusal);
    json_object_foreach (details, name, value)
    {
        fprintf (stderr, "  %s: ", name);
        if (json_is_string (value))
            text_print (stderr, json_string_value (value));
        else
            fprintf (stderr, "%lld", (long long) json_integer_value (value));
        fputc ('\n', stderr);
    }
    json_decref (details);
}

json_t *cli_error_json (const struct maitre_error *error)
{
    char request_id[MAITRE_ID_TEXT_SIZE];
    json_t *object = json_pack ("{s:s, s:s, s:s, s:b, s:b}", "status", maitre_status_name (error->status), "reason",
        error->reason, "message", error->message, "retryable", (int) error->retryable, "maybe_applied",
        (int) error->maybe_applied);
    maitre_id_format (&error->request_id, request_id);
    if (error->retry_after_ms > 0)
        json_object_set_new (object, "retry_after_ms", json_integer (error->retry_after_ms));
    if (!maitre_id_is_zero (&error->request_id))
        json_object_set_new (object, "request_id", json_string (request_id));
    json_t *refusal = json_object ();
    add_refusal (refusal, &error->refusal);
    if (json_object_size (refusal) > 0)
        json_object_set (object, "refusal", refusal);
    json_decref (refusal);
    return json_pack ("{s:o}", "error", object);
}

int cli_failed (const struct cli *cli, const struct maitre_error *error)
{
    char request_id[MAITRE_ID_TEXT_SIZE];
    int code = cli_exit_of (error->status, error->maybe_applied);
    if (cli->json) {
        cli_print_json (cli_error_json (error));
        return code;
    }
    cli_complain (code, "%s%s%s: %s", maitre_status_name (error->status), error->reason[0] != '\0' ? " " : "",
        error->reason, error->message[0] != '\0' ? error->message : "the node said no more");
    complain_refusal (&error->refusal);
    maitre_id_format (&error->request_id, request_id);
    if (error->maybe_applied && !maitre_id_is_zero (&error->request_id))
        fprintf (stderr, "  ask: maitre call outcome %s\n", request_id);
    return code;
}

int cli_failed_reply (const struct cli *cli, const struct maitre_reply *reply)
{
    struct maitre_error error = {.status = reply->status,
        .retryable = reply->retryable,
        .maybe_applied = reply->maybe_applied,
        .retry_after_ms = reply->retry_after_ms,
        .attempts = reply->attempts,
        .request_id = reply->request_id,
        .refusal = reply->refusal};
    snprintf (error.reason, sizeof error.reason, "%s", reply->reason);
    snprintf (error.message, sizeof error.message, "%s", reply->message);
    return cli_failed (cli, &error);
}

void cli_print_json (json_t *object)
{
    char *line = json_dumps (object, JSON_COMPACT | JSON_PRESERVE_ORDER | JSON_REAL_PRECISION (9));
    const char *from = line, *next = line;
    while (next != NULL && *next != '\0') { /* the same values, whatever is on the terminal */
        const char *at = next;
        uint32_t c = (uint32_t) text_next (&next);
        if (!text_is_hidden (c))
            continue;
        fwrite (from, 1, (size_t) (at - from), stdout);
        if (c < 0x10000)
            printf ("\\u%04x", (unsigned) c);
        else
            printf ("\\u%04x\\u%04x", (unsigned) (0xd7c0 + (c >> 10)), (unsigned) (0xdc00 | (c & 0x3ff)));
        from = next;
    }
    fputs (from != NULL ? from : "", stdout);
    free (line);
    fputc ('\n', stdout);
    fflush (stdout);
    json_decref (object);
}
