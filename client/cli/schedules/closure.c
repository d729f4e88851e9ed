/* `catalog close` and `catalog reopen`: a period on the provider's clocks, a preview, and as many calls as it takes. */
#include "client/cli/arguments/arguments.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/cli_json.h"
#include "client/cli/requests/resolve.h"
#include "client/cli/schedules/schedules.h"

#define PERIOD_HELP                                                                                                    \
    "FROM and UNTIL are dates or times in the provider's time zone. A date includes\n"                                 \
    "its whole day. Without UNTIL, the period ends with the day of FROM.\n\n"                                          \
    "  --offers A,B   only these (default: all except rooms and dishes)\n"                                             \
    "  --all-offers   the whole business, rooms included\n"

static const char close_usage[] = "maitre catalog close PROVIDER FROM [UNTIL] [options]\n\n"
                                  "Closes offers for a period, and cancels their bookings without a fee.\n" PERIOD_HELP
                                  "  --units A,B    only these rooms, tables or courts, which are blocked\n"
                                  "  --move         first give bookings a free unit of an offer that is as good\n"
                                  "  --reason TEXT  what customers are told\n"
                                  "  --dry-run      only list the bookings in the period\n"
                                  "  --yes          needed if there are bookings in the period\n\n"
                                  "Example: maitre catalog close Riverside '2027-06-05 14:00' --reason Rain --yes\n";

static const char reopen_usage[] = "maitre catalog reopen PROVIDER FROM [UNTIL] [options]\n\n"
                                   "Opens a closed period again. Cancelled bookings stay cancelled.\n" PERIOD_HELP
                                   "\nExample: maitre catalog reopen Riverside '2027-06-05 17:00'\n";

enum action { ACTION_PREVIEW, ACTION_CLOSE_IF_EMPTY, ACTION_CLOSE, ACTION_REOPEN };

static int set_period (const struct cli *cli, const struct time_zone *zone, json_t *request)
{
    for (int is_end = 0; is_end <= 1; is_end++) {
        const char *word = cli->argv[is_end ? cli->argc - 1 : 1];
        struct date date;
        uint64_t time_s = 0;
        enum date_verdict verdict = date_read (word, DATE_ORDER_UNKNOWN, &date);
        if (verdict == DATE_FINE && is_end && (date.hour < 0 || cli->argc == 2))
            date = (struct date){.day = date.day + 1, .hour = -1};
        const char *why = verdict == DATE_FINE ? date_bucket (zone, &date, 1, false, &time_s) : date_why (verdict);
        if (why != NULL)
            return cli_complain (CLI_USAGE, "%s %s", word, why);
        json_object_set_new (request, is_end ? "ends_ms" : "starts_ms", json_integer ((json_int_t) time_s * 1000));
    }
    return CLI_OK;
}

static json_int_t integer_of (const json_t *object, const char *name)
{
    return json_integer_value (json_object_get (object, name));
}

/* Replaces *reply. The bookings that the earlier reply has cancelled or shortened stay in the list. */
static int call (struct directory *directory, uint32_t method, json_t *request, json_t **reply)
{
    struct seed seed = cli_seed (directory->cli, directory->client);
    struct cli_answer answer = {0};
    int code = cli_call_json (directory, method_by_number (method), request, &seed, false, &answer);
    if (code != CLI_OK)
        return code;
    const json_t *earlier = json_object_get (*reply, "bookings");
    for (size_t i = 0, at = 0; i < json_array_size (earlier); i++) {
        const char *outcome = json_string_value (json_object_get (json_array_get (earlier, i), "outcome"));
        if (outcome == NULL || strcmp (outcome, "kept") != 0)
            json_array_insert (json_object_get (answer.object, "bookings"), at++, json_array_get (earlier, i));
    }
    json_decref (*reply);
    *reply = answer.object;
    return CLI_OK;
}

static void print_reply (struct directory *directory, const json_t *request, json_t *reply, const char *heading)
{
    char from[DATE_TEXT_SIZE], to[DATE_TEXT_SIZE];
    if (directory->cli->json) {
        cli_print_json (json_incref (reply));
        return;
    }
    printf ("%s: %s to %s\n", heading,
        show_time (directory, &directory->home_id, (uint64_t) integer_of (request, "starts_ms"), from),
        show_time (directory, &directory->home_id, (uint64_t) integer_of (request, "ends_ms"), to));
    if (json_object_get (request, "reopen") == NULL)
        show_schedules (directory, method_by_number (METHOD_NUMBER_CATALOG_CLOSE), request, reply);
}

static int preview (struct directory *directory, json_t *request, enum action action)
{
    json_t *reply = NULL;
    int code = call (directory, METHOD_NUMBER_CATALOG_PREVIEW_CLOSE, request, &reply);
    if (code == CLI_OK && (action == ACTION_PREVIEW || json_array_size (json_object_get (reply, "bookings")) > 0)) {
        print_reply (directory, request, reply, "would close");
        fflush (stdout);
        if (action != ACTION_PREVIEW)
            code = cli_complain (CLI_USAGE, "nothing was closed or cancelled; add --yes to do it");
    }
    json_decref (reply);
    return code;
}

static int apply (struct cli *cli, struct directory *directory, json_t *request, enum action action)
{
    json_t *reply = NULL;
    json_int_t before, remaining = INT64_MAX;
    int code;
    if (action == ACTION_REOPEN)
        json_object_set_new (request, "reopen", json_true ());
    if (action == ACTION_CLOSE_IF_EMPTY) {
        directory->newer_field = "only_if_empty";
        json_object_set_new (request, directory->newer_field, json_true ());
    }
    do {
        code = call (directory, METHOD_NUMBER_CATALOG_CLOSE, request, &reply);
        cli->has_request_id = false; /* the same id would only repeat the first reply */
        before = remaining;
        remaining = integer_of (reply, "remaining");
    } while (code == CLI_OK && remaining > 0 && remaining < before);
    if (code == CLI_OK || (reply != NULL && !cli->json))
        print_reply (directory, request, reply, action == ACTION_REOPEN ? "open again" : "closed");
    if (code == CLI_OK && remaining > 0)
        code = cli_complain (CLI_FAILED, "some bookings are left; run the command again");
    json_decref (reply);
    return code;
}

static bool set_field (json_t *request, const char *name, const char *word)
{
    struct json_value_error error;
    return word == NULL || json_value_set (&closure_request_type, request, name, word, &error) ||
           cli_complain (CLI_USAGE, "%s", error.text) == CLI_OK;
}

static int run (struct cli *cli, enum action action, const char *usage)
{
    bool bad = false;
    int code = CLI_USAGE;
    const char *offers = cli_take (cli, "--offers", &bad);
    const char *reason = action != ACTION_REOPEN ? cli_take (cli, "--reason", &bad) : NULL;
    const char *units = action != ACTION_REOPEN ? cli_take (cli, "--units", &bad) : NULL;
    const char *move = action != ACTION_REOPEN && cli_take_flag (cli, "--move") ? "true" : NULL;
    const char *all_offers = cli_take_flag (cli, "--all-offers") ? "true" : NULL;
    if (cli->help || bad || cli->argc < 2 || cli->argc > 3) {
        fputs (usage, cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    json_t *request = json_object ();
    bool valid = set_field (request, "provider", cli->argv[0]) && set_field (request, "offers", offers) &&
                 set_field (request, "reason", reason) && set_field (request, "units", units) &&
                 set_field (request, "move", move) && set_field (request, "all_offers", all_offers);
    struct maitre *client = valid ? cli_client (cli, 16, &code) : NULL;
    if (client != NULL) {
        struct directory directory;
        const struct known *provider = NULL;
        directory_open (&directory, cli, client);
        code = directory_find (&directory, DIRECTORY_PROVIDER, cli->argv[0], &provider);
        if (code == CLI_OK)
            code = resolve_request (&directory, &closure_request_type, request, NULL);
        if (code == CLI_OK)
            code = set_period (cli, directory_zone (&directory, provider), request);
        if (code == CLI_OK && (action == ACTION_PREVIEW || action == ACTION_CLOSE_IF_EMPTY))
            code = preview (&directory, request, action);
        if (code == CLI_OK && action != ACTION_PREVIEW)
            code = apply (cli, &directory, request, action);
        directory_close (&directory);
        maitre_destroy (&client);
    }
    json_decref (request);
    return code;
}

int closure_close (struct cli *cli)
{
    enum action action = cli_take_flag (cli, "--yes") ? ACTION_CLOSE : ACTION_CLOSE_IF_EMPTY;
    return run (cli, cli_take_flag (cli, "--dry-run") ? ACTION_PREVIEW : action, close_usage);
}

int closure_reopen (struct cli *cli)
{
    return run (cli, ACTION_REOPEN, reopen_usage);
}
