/* `catalog suspend`, `resume`, `export` and `delete`. */
#include <sodium.h>
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/business/business.h"
#include "client/cli/connection/connection.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "schemas/generated/business.h"
#include "schemas/generated/schema_text.h"
#include "schemas/generated/short_name.h"

struct target {
    struct directory directory;
    struct id id;
    char digits[ID_TEXT_LEN + 1], name[DIRECTORY_NAME_SIZE];
};

/* An id is not looked up, because an unfinished deletion may have hidden its provider. */
static int run (struct cli *cli, int (*act) (struct target *target), const char *usage)
{
    struct target target;
    const struct known *known = NULL;
    int code = CLI_OK;
    if (cli->help || cli->argc != 1) {
        fputs (usage, cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    struct maitre *client = cli_client (cli, 16, &code);
    if (client == NULL)
        return code;
    directory_open (&target.directory, cli, client);
    if (id_parse (bytes_text (cli->argv[0]), &target.id) != STATUS_OK)
        code = directory_find (&target.directory, DIRECTORY_PROVIDER, cli->argv[0], &known);
    if (code == CLI_OK) {
        target.id = known != NULL ? known->id : target.id;
        id_format (&target.id, target.digits);
        snprintf (target.name, sizeof target.name, "%s", known != NULL ? known->name : cli->argv[0]);
        code = act (&target);
    }
    directory_close (&target.directory);
    maitre_destroy (&client);
    return code;
}

/* The caller frees *reply; with NULL, the reply is dropped. */
static int ask (struct target *target, uint32_t method, const void *request, void **reply)
{
    struct maitre *client = target->directory.client;
    void *dropped = NULL;
    if (cli_ask (client, method, request, NULL, reply != NULL ? reply : &dropped) != MAITRE_OK)
        return cli_failed (target->directory.cli, maitre_error (client));
    free (dropped);
    return CLI_OK;
}

static int report (const struct target *target, int code, const char *state)
{
    if (code == CLI_OK && target->directory.cli->json)
        cli_print_json (json_pack ("{s:s, s:s}", "provider", target->digits, "state", state));
    else if (code == CLI_OK)
        printf ("%s is %s\n", target->directory.cli->argv[0], state);
    return code;
}

static int suspend (struct target *target)
{
    struct suspend_request request = {.provider = target->id};
    return report (target, ask (target, METHOD_NUMBER_CATALOG_SUSPEND, &request, NULL), "suspended");
}

int business_suspend (struct cli *cli)
{
    return run (cli, suspend,
        "maitre catalog suspend PROVIDER\n\n"
        "Stops all sales of a provider, and hides it from lists and searches. Its\n"
        "bookings stay, and its staff can still serve them. Requires the operator role.\n\n"
        "Example: maitre catalog suspend Seaview\n");
}

static int resume (struct target *target)
{
    struct suspend_request request = {.provider = target->id, .has_resume = true, .resume = true};
    return report (target, ask (target, METHOD_NUMBER_CATALOG_SUSPEND, &request, NULL), "resumed");
}

int business_resume (struct cli *cli)
{
    return run (cli, resume,
        "maitre catalog resume PROVIDER\n\n"
        "Ends a suspension. Requires the operator role.\n\n"
        "Example: maitre catalog resume Seaview\n");
}

/* What this program cannot decode is kept, in base64. */
static bool print_record (const struct exported_record *record)
{
    const struct codec_type *type = codec_type_by_name (record->type);
    size_t size = 2 * record->data.len + 64 + (type != NULL ? type->size + (size_t) type->arena_max : 0);
    char digits[ID_TEXT_LEN + 1], *memory = malloc (size);
    struct arena arena;
    if (memory == NULL)
        return false;
    arena_init (&arena, memory, size);
    void *value = type != NULL ? arena_alloc (&arena, type->size) : NULL;
    bool decoded = type != NULL && codec_decode (type, record->data, CODEC_REDACTED, &arena, value, NULL) == STATUS_OK;
    id_format (&record->of, digits);
    json_t *line = json_pack ("{s:s%, s:s, s:o}", "type", record->type.data, record->type.len, "of", digits,
        decoded ? "record" : "base64",
        decoded ? json_value_from (type, value)
                : json_string (sodium_bin2base64 (
                      memory, size, record->data.data, record->data.len, sodium_base64_VARIANT_ORIGINAL)));
    bool written = json_dumpf (line, stdout, JSON_COMPACT) == 0 && putchar ('\n') != EOF;
    json_decref (line);
    free (memory);
    return written;
}

static int export_all (struct target *target)
{
    struct export_provider_request request = {.provider = target->id};
    struct cli_page page;
    bool written = true;
    do {
        struct export_provider_reply *reply = NULL;
        int code = ask (target, METHOD_NUMBER_CATALOG_EXPORT_PROVIDER, &request, (void **) &reply);
        if (reply == NULL)
            return code;
        for (size_t i = 0; i < reply->records_count && written; i++)
            written = print_record (&reply->records[i]);
        request.has_page_token = cli_next_page (&page, reply->has_page_token, reply->page_token);
        request.page_token = page.token;
        free (reply);
    } while (request.has_page_token && written);
    return written && fflush (stdout) == 0 ? CLI_OK : cli_complain (CLI_FAILED, "the export could not be written");
}

int business_export (struct cli *cli)
{
    return run (cli, export_all,
        "maitre catalog export PROVIDER\n\n"
        "Prints all records of a provider, one JSON object on each line. Conversations\n"
        "are included only if you are its owner or staff. Requires the operator role.\n\n"
        "Example: maitre catalog export Seaview >seaview.jsonl\n");
}

static int release_names (struct target *target)
{
    struct short_names_reply *names = NULL;
    int code = ask (target, METHOD_NUMBER_CATALOG_LIST_SHORT_NAMES, &(struct list_short_names_request){target->id},
        (void **) &names);
    for (size_t i = 0; names != NULL && i < names->short_names_count && code == CLI_OK; i++)
        code = ask (target, METHOD_NUMBER_CATALOG_RELEASE_SHORT_NAME,
            &(struct release_short_name_request){.provider = target->id, .short_name = names->short_names[i]}, NULL);
    free (names);
    return code;
}

static int delete_all (struct target *target)
{
    if (strcmp (target->name, target->directory.cli->argv[0]) != 0)
        return cli_complain (
            CLI_USAGE, "nothing was deleted; give the provider's exact name, or its id %s", target->digits);
    uint64_t notice_ms = cli_clock_ms (CLOCK_MONOTONIC) + 5000;
    for (uint64_t stage = DELETION_STAGE_CHECKING; stage != DELETION_STAGE_DONE;) {
        struct delete_provider_reply *reply = NULL;
        int code = ask (target, METHOD_NUMBER_CATALOG_DELETE_PROVIDER, &(struct delete_provider_request){target->id},
            (void **) &reply);
        if (reply == NULL)
            return code;
        if (stage == DELETION_STAGE_CHECKING && reply->stage != stage && !target->directory.cli->json)
            fprintf (stderr, "deleting; if interrupted, run: maitre catalog delete %s --yes\n", target->digits);
        if (reply->stage == DELETION_STAGE_CHECKING && cli_clock_ms (CLOCK_MONOTONIC) >= notice_ms &&
            !target->directory.cli->json) {
            fputs ("still checking; each change at the business makes the check begin again\n", stderr);
            notice_ms = UINT64_MAX;
        }
        stage = reply->stage;
        free (reply);
    }
    return report (target, release_names (target), "deleted");
}

int business_delete (struct cli *cli)
{
    if (!cli_take_flag (cli, "--yes") && !cli->help && cli->argc == 1)
        return cli_complain (CLI_USAGE, "nothing was deleted; add --yes to delete the provider and its data for ever");
    return run (cli, delete_all,
        "maitre catalog delete PROVIDER --yes\n\n"
        "Deletes a suspended provider for ever, with its offers, bookings, payments\n"
        "and invoices. Export it first. It must have no open booking, order or\n"
        "payment, and no balance. Requires the operator role.\n\n"
        "  --yes  confirm the deletion; without it, nothing is deleted\n\n"
        "Example: maitre catalog delete Seaview --yes\n");
}
