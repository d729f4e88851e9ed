/* `catalog changes` and `catalog undo`. */
#include <stdlib.h>
#include <strings.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/business/business.h"
#include "client/cli/connection/connection.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/cli_json.h"
#include "schemas/formats/money.h"
#include "schemas/generated/business.h"

#define PERIOD_HELP                                                                                                    \
    "FROM and UNTIL are dates or times in the provider's time zone. A date includes\n"                                 \
    "its whole day. Without UNTIL, the period has no end.\n\n"                                                         \
    "  --by WHO   a member's login, or the id of an account or API key\n"

static const char changes_usage[] = "maitre catalog changes PROVIDER [FROM [UNTIL]] [--by WHO]\n\n"
                                    "Lists who cancelled bookings, changed prices, lowered bills, refunded or\n"
                                    "reversed payments, or changed the float of the till, newest first.\n" PERIOD_HELP
                                    "\nExample: maitre catalog changes Seaview 2027-06-05\n";

static const char undo_usage[] = "maitre catalog undo PROVIDER FROM [UNTIL] --by WHO [--yes]\n\n"
                                 "Undoes one account's or key's changes, and lists what no longer fits.\n" PERIOD_HELP
                                 "  --yes      do it; without this, only show what would happen\n\n"
                                 "Example: maitre catalog undo Seaview '2027-06-05 14:00' --by bob --yes\n";

static void print_amount (FILE *out, uint64_t part, bool has, int64_t amount, struct bytes currency)
{
    char code[CURRENCY_TEXT_LEN_MAX + 1], text[MONEY_TEXT_SIZE];
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    if (!has)
        fputs ("none", out);
    else if (part == PRICE_PART_PLAN_PERCENT)
        fprintf (out, "%d%%", (int) amount);
    else
        fprintf (out, "%s%s", amount < 0 ? "-" : "", money_show ((uint64_t) llabs (amount), code, text));
}

static void print_text (FILE *out, const char *before, struct bytes text)
{
    if (text.len > 0)
        fprintf (out, "%s%.*s", before, (int) text.len, (const char *) text.data);
}

static void print_price (FILE *out, const struct provider_change *change, const struct changed_price *price)
{
    static const char *const parts[] = {"", "price", "season", "choice", "rate plan", "rate plan", "per adult in",
        "extra adult", "single reduction", "child up to", "extra", "large party"};
    char first[DATE_TEXT_SIZE], last[DATE_TEXT_SIZE];
    if (price->part < PRICE_PART_DAYS)
        fprintf (out, price->has_number ? "; %s %u" : "; %s", parts[price->part], (unsigned) price->number);
    else if (price->number == 1)
        fprintf (out, "; %s", date_show_day (price->first_day, first));
    else
        fprintf (out, "; %u days from %s to %s", (unsigned) price->number, date_show_day (price->first_day, first),
            date_show_day (price->last_day, last));
    print_text (out, " ", price->name);
    fputs (": ", out);
    print_amount (out, price->part, price->has_before, price->before,
        change->has_old_currency ? change->old_currency : change->currency);
    fputs (" -> ", out);
    print_amount (out, price->part, price->has_after, price->after, change->currency);
}

static void add_row (struct grid *grid, const struct time_zone *zone, const struct provider_change *change)
{
    char time[DATE_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
    id_format (&change->actor, digits);
    grid_add (grid, date_show_ms (zone, change->at_ms, time));
    print_text (grid_begin (grid), "", change->has_actor_login ? change->actor_login : bytes_text (digits));
    grid_end (grid);
    FILE *out = grid_begin (grid);
    static const char *const kinds[] = {"", "cancelled ", "", "", "lowered the bill of ", "reversed a payment for ",
        "refunded a payment for ", "changed the float"};
    fputs (change->kind < sizeof kinds / sizeof *kinds ? kinds[change->kind] : "", out);
    print_text (out, "", change->reference);
    print_text (out, change->has_reference ? ", " : "", change->name);
    if (change->has_before_minor) {
        fputs (": ", out);
        print_amount (out, PRICE_PART_BASE, true, (int64_t) change->before_minor, change->currency);
        fputs (" -> ", out);
        print_amount (out, PRICE_PART_BASE, true, (int64_t) change->after_minor, change->currency);
    }
    for (size_t i = 0; i < change->prices_count; i++)
        print_price (out, change, &change->prices[i]);
    if (change->has_more_prices)
        fprintf (out, "; and %u more", (unsigned) change->more_prices);
    grid_end (grid);
    out = grid_begin (grid);
    fputs (change->outcome == UNDO_OUTCOME_PARTLY                            ? "partly"
           : change->outcome == UNDO_OUTCOME_UNDONE || change->has_undone_ms ? "yes"
                                                                             : "no",
        out);
    print_text (out, ": ", change->message);
    grid_end (grid);
}

static void print_changes (const struct time_zone *zone, const json_t *changes, bool is_preview)
{
    const char *const titles[] = {"when", "who", "change", is_preview ? "can be undone" : "undone"};
    struct grid grid = {.whole = {true, true}};
    show_titles (&grid, titles, 4);
    for (size_t i = 0; i < json_array_size (changes); i++) {
        struct provider_change *change = show_struct (&provider_change_type, json_array_get (changes, i));
        if (change != NULL)
            add_row (&grid, zone, change);
        free (change);
    }
    show_table (&grid, NULL, "changes");
}

/* Appends all pages. Each page of an undo is a write, with a request id of its own. */
static int gather (struct directory *directory, uint32_t method, json_t *request, json_t *changes)
{
    do {
        struct seed seed = cli_seed (directory->cli, directory->client);
        struct cli_answer answer = {0};
        int code = cli_call_json (directory, method_by_number (method), request, &seed, false, &answer);
        if (code != CLI_OK)
            return code;
        json_array_extend (changes, json_object_get (answer.object, "changes"));
        json_object_del (request, "page_token");
        json_object_set (request, "page_token", json_object_get (answer.object, "page_token"));
        json_decref (answer.object);
    } while (json_object_get (request, "page_token") != NULL);
    return CLI_OK;
}

/* The record itself knows the logins, also of those who are no members any more. */
static int set_actor (struct directory *directory, const char *who, json_t *request)
{
    struct id id;
    if (id_parse (bytes_text (who), &id) == STATUS_OK) {
        json_object_set_new (request, "actor", json_string (who));
        return CLI_OK;
    }
    json_t *changes = json_array ();
    int code = gather (directory, METHOD_NUMBER_CATALOG_LIST_CHANGES, request, changes);
    for (size_t i = json_array_size (changes); i-- > 0;) {
        const char *login = json_string_value (json_object_get (json_array_get (changes, i), "actor_login"));
        if (login != NULL && strcasecmp (login, who) == 0)
            json_object_set (request, "actor", json_object_get (json_array_get (changes, i), "actor"));
    }
    json_decref (changes);
    if (code != CLI_OK || json_object_get (request, "actor") != NULL)
        return code;
    return cli_complain (CLI_USAGE, "no change in this period is listed under %s; see `maitre catalog changes`", who);
}

static int set_period (const struct cli *cli, const struct time_zone *zone, json_t *request)
{
    for (int i = 1; i < cli->argc; i++) {
        struct date date;
        uint64_t time_s = 0;
        enum date_verdict verdict = date_read (cli->argv[i], DATE_ORDER_UNKNOWN, &date);
        if (verdict == DATE_FINE && i == 2 && date.hour < 0)
            date.day++;
        const char *why = verdict == DATE_FINE ? date_bucket (zone, &date, 1, false, &time_s) : date_why (verdict);
        if (why != NULL)
            return cli_complain (CLI_USAGE, "%s %s", cli->argv[i], why);
        json_object_set_new (request, i == 2 ? "ends_ms" : "starts_ms", json_integer ((json_int_t) time_s * 1000));
    }
    return CLI_OK;
}

enum action { ACTION_LIST, ACTION_PREVIEW, ACTION_UNDO };

static int act (struct directory *directory, const struct known *provider, const char *who, enum action action)
{
    const struct cli *cli = directory->cli;
    char digits[ID_TEXT_LEN + 1];
    id_format (&provider->id, digits);
    json_t *request = json_pack ("{s:s, s:I}", "provider", digits, "ends_ms", (json_int_t) INT64_MAX),
           *changes = json_array ();
    int code = set_period (cli, provider->zone, request);
    if (code == CLI_OK && who != NULL)
        code = set_actor (directory, who, request);
    if (action == ACTION_PREVIEW)
        json_object_set_new (request, "preview", json_true ());
    if (code == CLI_OK)
        code = gather (directory,
            action == ACTION_UNDO ? METHOD_NUMBER_CATALOG_UNDO_CHANGES : METHOD_NUMBER_CATALOG_LIST_CHANGES, request,
            changes);
    if (cli->json && code == CLI_OK)
        cli_print_json (json_pack ("{s:O}", "changes", changes));
    else if (!cli->json && (code == CLI_OK || json_array_size (changes) > 0))
        print_changes (provider->zone, changes, action == ACTION_PREVIEW);
    if (!cli->json && code == CLI_OK && action == ACTION_PREVIEW && json_array_size (changes) > 0)
        puts ("nothing was undone; add --yes to do it");
    json_decref (changes);
    json_decref (request);
    return code;
}

static int run (struct cli *cli, enum action action)
{
    bool bad = false;
    int code;
    const char *who = cli_take (cli, "--by", &bad);
    if (cli->help || bad || cli->argc < 1 || cli->argc > 3 ||
        (action != ACTION_LIST && (who == NULL || cli->argc < 2))) {
        fputs (action == ACTION_LIST ? changes_usage : undo_usage, cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    cli->has_request_id = false; /* an undo can be repeated safely without one */
    struct maitre *client = cli_client (cli, 16, &code);
    struct directory directory;
    const struct known *provider = NULL;
    if (client == NULL)
        return code;
    directory_open (&directory, cli, client);
    code = directory_find (&directory, DIRECTORY_PROVIDER, cli->argv[0], &provider);
    if (code == CLI_OK)
        code = act (&directory, provider, who, action);
    directory_close (&directory);
    maitre_destroy (&client);
    return code;
}

int business_changes (struct cli *cli)
{
    return run (cli, ACTION_LIST);
}

int business_undo (struct cli *cli)
{
    return run (cli, cli_take_flag (cli, "--yes") ? ACTION_UNDO : ACTION_PREVIEW);
}
