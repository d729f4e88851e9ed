/* One method, from a JSON request to a JSON reply, all pages of a list if wanted.
 */
#include <stdlib.h>

#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/cli_json.h"
#include "client/cli/requests/guest.h"
#include "client/cli/requests/joint.h"

#define PAGES_MAX 10000

struct seed cli_seed (const struct cli *cli, struct maitre *client)
{
    struct maitre_id given = cli->has_request_id ? cli->request_id : maitre_id_random (client);
    struct id id = cli_id_in (&given);
    struct seed seed = {.base = id_make (id_time_ms (&id), 0, bytes_get_u64 (id.b + 8))};
    id_format (&seed.base, seed.name);
    return seed;
}

/* The request in CBOR, in memory that the caller frees; NULL after a complaint. Sets the request id of a write. */
static uint8_t *encode (const struct cli *cli, const struct method *method, json_t *request, const struct seed *seed,
    size_t *len, struct maitre_id *request_id)
{
    const struct codec_type *type = method->request;
    size_t room_size = (size_t) (type->arena_max * 2 + type->encoded_max) + type->size + 65536;
    uint8_t *room = malloc (room_size), *out = malloc ((size_t) type->encoded_max);
    struct json_value_error error = {""};
    struct codec_error why = {"", ""};
    struct arena arena;
    enum status status = STATUS_RESOURCE_EXHAUSTED;
    if (room != NULL && out != NULL) {
        arena_init (&arena, room, room_size);
        void *value = arena_alloc (&arena, type->size);
        status = json_value_to (type, request, &arena, value, &error);
        if (status == STATUS_OK) {
            status = codec_encode_explained (type, value, out, (size_t) type->encoded_max, len, &why);
            snprintf (error.text, sizeof error.text, "%s %s", why.path, why.message);
        }
        uint32_t hash = 0;
        if (status == STATUS_OK && !cli->has_request_id &&
            (method->route == ROUTE_NONE || method_routing_hash (method, value, &hash) == STATUS_OK)) {
            struct id id = id_make (id_time_ms (&seed->base), hash, bytes_get_u64 (seed->base.b + 8));
            *request_id = cli_id_out (&id);
        }
    }
    free (room);
    if (status == STATUS_OK)
        return out;
    free (out);
    cli_complain (CLI_USAGE, "%s: %s; see --help", method->name, error.text[0] != '\0' ? error.text : "no memory");
    return NULL;
}

/* The decoded reply as JSON; NULL when it is none. */
static json_t *decode (const struct method *method, const struct maitre_reply *reply)
{
    const struct codec_type *type = method->reply;
    size_t room_size = (size_t) type->arena_max + type->size + 64;
    uint8_t *room = malloc (room_size);
    struct arena arena;
    json_t *object = NULL;
    if (room != NULL) {
        arena_init (&arena, room, room_size);
        void *value = arena_alloc (&arena, type->size);
        if (codec_decode (type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, &arena, value, NULL) ==
            STATUS_OK)
            object = json_value_from (type, value);
    }
    free (room);
    return object;
}

static void add_page (json_t *all, json_t *page)
{
    const char *name;
    json_t *value;
    json_object_foreach (page, name, value)
    {
        json_t *have = json_object_get (all, name);
        if (json_is_array (have) && json_is_array (value))
            json_array_extend (have, value);
        else
            json_object_set (all, name, value);
    }
}

#define CALL_AGAIN (-1)

static bool is_expected (const char *const *expected, const char *reason)
{
    for (; expected != NULL && *expected != NULL; expected++)
        if (strcmp (*expected, reason) == 0)
            return true;
    return false;
}

/* After a refusal: true if the request was changed so that it may succeed. */
static bool rewrite (struct directory *directory, json_t *request)
{
    if (guest_contact_is_refused (directory->client))
        return (directory->newer_field != NULL && json_object_del (request, directory->newer_field) == 0) ||
               (directory->cli->guest != NULL && guest_move_to_note (request));
    return directory->finds_part && joint_redirect (directory, request);
}

/* One call. Returns the exit code, or CALL_AGAIN after rewriting the request. */
static int call_once (struct directory *directory, const struct method *method, json_t *request,
    const struct seed *seed, const char *const *expected, struct cli_answer *answer)
{
    const struct cli *cli = directory->cli;
    size_t len = 0;
    struct maitre_reply *reply = NULL;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.node = cli->node;
    if (cli->has_request_id)
        options.request_id = cli->request_id;
    uint8_t *body = encode (cli, method, request, seed, &len, &options.request_id);
    answer->object = NULL;
    answer->request_id = options.request_id;
    if (body == NULL)
        return CLI_USAGE;
    enum maitre_status status =
        maitre_call (directory->client, method->name, (struct maitre_bytes){body, len}, &options, &reply);
    free (body);
    int code = CLI_OK;
    if (status != MAITRE_OK && rewrite (directory, request))
        code = CALL_AGAIN;
    else if (status != MAITRE_OK && is_expected (expected, maitre_error (directory->client)->reason))
        code = CLI_CALL_EXPECTED;
    else if (status != MAITRE_OK)
        code = show_failure (directory, method, request, reply);
    else if ((answer->object = decode (method, reply)) == NULL)
        code = cli_complain (CLI_FAILED, "the reply of %s is not understood; is the cluster newer?", method->name);
    answer->replayed = reply != NULL && reply->replayed;
    maitre_reply_destroy (&reply);
    return code;
}

int cli_call_json_expecting (struct directory *directory, const struct method *method, json_t *request,
    const struct seed *seed, const char *const *expected, struct cli_answer *answer)
{
    return call_once (directory, method, request, seed, expected, answer);
}

int cli_call_json (struct directory *directory, const struct method *method, json_t *request, const struct seed *seed,
    bool all, struct cli_answer *answer)
{
    json_t *pages = NULL;
    int code = CLI_OK;
    for (int page = 1;; page++) {
        code = call_once (directory, method, request, seed, NULL, answer);
        while (code == CALL_AGAIN)
            code = call_once (directory, method, request, seed, NULL, answer);
        json_t *token = code == CLI_OK && all ? json_object_get (answer->object, "page_token") : NULL;
        if (token == NULL || json_string_length (token) == 0)
            break;
        if (page == PAGES_MAX) {
            json_decref (answer->object);
            answer->object = NULL;
            code = cli_complain (CLI_FAILED, "the list has more than %d pages; ask for less at once", PAGES_MAX);
            break;
        }
        json_object_set (request, "page_token", token);
        json_object_del (answer->object, "page_token");
        if (pages == NULL)
            pages = json_object ();
        add_page (pages, answer->object);
        json_decref (answer->object);
    }
    if (pages != NULL && code == CLI_OK) {
        add_page (pages, answer->object);
        json_decref (answer->object);
        answer->object = json_incref (pages);
    }
    json_decref (pages);
    return code;
}

int cli_call_json_anew (struct directory *directory, const struct method *method, json_t *request,
    const char *const *expected, struct cli_answer *answer)
{
    const struct cli *given = directory->cli;
    struct cli cli = *given;
    cli.has_request_id = false;
    struct seed seed = cli_seed (&cli, directory->client);
    directory->cli = &cli;
    int code = cli_call_json_expecting (directory, method, request, &seed, expected, answer);
    directory->cli = given;
    return code;
}
