#include "client/cli/imports/imports.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/import/plan/import.h"

#define OUTSTANDING_MAX 256
#define BOOKINGS_SHOWN 50

#define COMMON_OPTIONS                                                                                                 \
    "  --provider NAME    the provider, unless the file has a provider column\n"                                       \
    "  --column H=M       the column with the heading H (or #3) has the meaning M,\n"                                  \
    "                     or ignore; may be repeated\n"                                                                \
    "  --currency CODE    the currency of prices without a sign, or with one like $\n"                                 \
    "  --dates ORDER      how to read 03/04/2027: day-first or month-first\n"                                          \
    "  --decimal MARK     the decimal separator in the file: point or comma; or\n"                                     \
    "                     mixed, if both 1,790 and 4.000 are thousands\n"                                              \
    "  --outliers keep    do not ask about amounts that are far from the others\n"                                     \
    "  --encoding NAME    the encoding, if not UTF-8 or UTF-16, such as windows-1250\n"                                \
    "  --sheet NAME       the sheet of an .xlsx file (default: the first)\n"                                           \
    "  --only H=VALUE     import only the rows with this value in the column H\n"                                      \
    "  --partial          import the other rows although some have problems\n"                                         \
    "  --yes              apply the changes without asking\n"

static const char offers_usage[] = "maitre catalog import FILE [--provider NAME] [--yes] [--json]\n\n"
                                   "Creates and updates a provider's offers from a CSV or .xlsx file: rooms, menus,\n"
                                   "prices and stock. It works out what each column means, shows the changes and\n"
                                   "asks for confirmation. Offers are matched by name. Anything not in the file\n"
                                   "stays unchanged. A new offer needs only a name and a price.\n\n"
                                   "Meanings of columns:\n"
                                   "  name, description, price, price_minor, currency, vat, state, paused, provider\n"
                                   "  units              how many rooms or other units there are\n"
                                   "  people             how many people one unit holds\n"
                                   "  room, area         a room's number or name, and its floor\n"
                                   "  rate_plan          the price with breakfast, half board ...\n"
                                   "  from, to           the first and last day on sale (default: ten years)\n"
                                   "  prices             prices for certain days: 110.00 fri sat; 150.00 1 Jul\n"
                                   "                     2027 to 31 Aug 2027 (the last match applies)\n"
                                   "  weekend_price, weekday_price\n"
                                   "                     the price of Friday and Saturday nights, or the others\n"
                                   "  at_least           the minimum consecutive nights or hours\n"
                                   "  cancel_before, cancel_fee\n"
                                   "                     the notice for free cancellation, and the fee after it\n"
                                   "  section, position  where a dish is on the menu (default: in file order)\n"
                                   "  stock, daily_stock the portions that are left, or on each day\n"
                                   "  allergens          milk eggs ...; or none\n"
                                   "  size, size_price   a row for each size, or a column for each size\n"
                                   "  options            Size: Small, Large 3.00; Extras 0-2: Cheese 1.00 [milk]\n"
                                   "  kind, by           room, dish, hall ...; booked by night, hour, slot or\n"
                                   "                     pool, or by 15 or 30 minutes\n\n" COMMON_OPTIONS
                                   "  --kind KIND        the kind of new offers (default: the provider's usual one)\n"
                                   "  --prices HOW       how to read several prices, such as 6-12: sizes, lowest,\n"
                                   "                     highest or skip; separate: an offer for each row's price\n"
                                   "  --vat PERCENT      the VAT rate of offers that have none, here or in the file\n"
                                   "                     (default: that of your other offers, if they agree)\n\n"
                                   "maitre catalog list --csv writes a file that can be edited and imported.\n\n"
                                   "Example: maitre catalog import rooms.csv --provider Seaview\n";

static const char bookings_usage[] =
    "maitre reserve import FILE [--provider NAME] [--yes] [--json]\n\n"
    "Brings in existing bookings from a CSV or .xlsx file, with their guests, rooms,\n"
    "agreed prices and payments. It lists what does not fit before it books anything,\n"
    "and sends no mail. Repeating an import doubles nothing. The exit code is 4 if\n"
    "some bookings were left out because they do not fit. It recognises the exports\n"
    "of Airbnb, Beds24, Booking.com and Cloudbeds.\n\n"
    "Meanings of columns:\n"
    "  offer, room        the room type, or the room's number, or both\n"
    "  arrival            the first day; with departure, last_night or nights\n"
    "  time, minutes      for a table or a court: when it begins, and how long it is\n"
    "  guest, first_name, name_part, booker, email, telephone, note\n"
    "  adults, children, people, units\n"
    "  total              the price of the whole stay; or nightly_price\n"
    "  paid, balance      what was already paid, or what is left to pay\n"
    "  state              confirmed, checked_in, checked_out or cancelled\n"
    "  payment_state      paid or unpaid\n"
    "  row_type           booking, or other for a fee or a payout\n"
    "  reference, currency, provider\n\n" COMMON_OPTIONS
    "  --offer NAME=OFFER the offer that a name in the file means; may be repeated\n"
    "  --status VALUE=M   what a value of state, payment_state or row_type means,\n"
    "                     such as Option=confirmed; may be repeated\n\n"
    "Example: maitre reserve import bookings.csv --provider Seaview\n";

struct session {
    struct cli *cli;
    struct maitre *client;
    struct import_options options;
    struct pool pool;
    const char *path;
    struct bytes file;
    bool yes;
    bool has_namesakes; /* of the last run */
};

static bool has (const json_t *report, const char *list)
{
    return json_array_size (json_object_get (report, list)) > 0;
}

static bool take_all (struct cli *cli, const char *name, const char **values, size_t *count)
{
    bool bad = false;
    for (const char *value; (value = cli_take (cli, name, &bad)) != NULL;) {
        if (*count == IMPORT_ANSWERS_MAX)
            return cli_complain (CLI_USAGE, "%s was given more than %d times", name, IMPORT_ANSWERS_MAX) == CLI_OK;
        values[(*count)++] = value;
    }
    return !bad;
}

static int take_options (struct session *session)
{
    struct cli *cli = session->cli;
    struct import_options *options = &session->options;
    bool bad = false, offers = options->table == HEADING_OFFERS;
    session->yes = cli_take_flag (cli, "--yes");
    options->partial = cli_take_flag (cli, "--partial");
    options->provider = cli_take (cli, "--provider", &bad);
    if (options->provider == NULL)
        options->provider = getenv ("MAITRE_PROVIDER");
    options->currency = cli_take (cli, "--currency", &bad);
    options->dates = cli_take (cli, "--dates", &bad);
    options->decimal = cli_take (cli, "--decimal", &bad);
    options->outliers = cli_take (cli, "--outliers", &bad);
    options->encoding = cli_take (cli, "--encoding", &bad);
    options->sheet = cli_take (cli, "--sheet", &bad);
    options->kind = offers ? cli_take (cli, "--kind", &bad) : NULL;
    options->prices = offers ? cli_take (cli, "--prices", &bad) : NULL;
    options->only = cli_take (cli, "--only", &bad);
    options->names_flags = true;
    options->vat = offers ? cli_take (cli, "--vat", &bad) : NULL;
    if (bad || !take_all (cli, "--column", options->columns, &options->columns_count) ||
        (!offers && !take_all (cli, "--offer", options->offers, &options->offers_count)) ||
        (!offers && !take_all (cli, "--status", options->statuses, &options->statuses_count)))
        return CLI_USAGE;
    if (cli->argc != 1 || strncmp (cli->argv[0], "--", 2) == 0)
        return cli_complain (CLI_USAGE, "an import takes one file and options; see maitre %s import --help",
            offers ? "catalog" : "reserve");
    session->path = cli->argv[0];
    return CLI_OK;
}

/* Reads one byte beyond the limit, so that the import can name it. */
static int read_file (struct session *session)
{
    FILE *file = fopen (session->path, "re");
    if (file == NULL)
        return cli_complain (
            CLI_USAGE, "cannot read %s: %s; give the path of the file", session->path, strerror (errno));
    uint8_t *data = pool_alloc (&session->pool, SHEET_FILE_BYTES_MAX + 1);
    session->file = bytes_of (data, fread (data, 1, SHEET_FILE_BYTES_MAX + 1, file));
    int code = ferror (file) ? cli_complain (CLI_USAGE, "cannot read %s: %s", session->path, strerror (errno)) : CLI_OK;
    fclose (file);
    return code;
}

/* Replaces *report. */
static int run (struct session *session, bool apply, json_t **report)
{
    struct import_result result;
    session->options.apply = apply;
    import_run (session->client, session->file, &session->options, &result);
    session->has_namesakes = result.has_namesakes;
    json_decref (*report);
    *report = result.report;
    if (result.outcome == IMPORT_BAD_OPTION)
        return cli_complain (CLI_USAGE, "%s", result.error.message);
    if (result.outcome == IMPORT_BAD_FILE)
        return cli_complain (CLI_USAGE, "%s: %s", session->path, result.error.message);
    if (result.outcome == IMPORT_REPORTED)
        return CLI_OK;
    if (json_is_true (json_object_get (*report, "applied")))
        cli_complain (CLI_FAILED, "the import has stopped; the same command goes on where it stopped");
    return cli_failed (session->cli, &result.error);
}

static bool is_at_terminal (const struct session *session)
{
    return !session->cli->json && isatty (STDIN_FILENO) && isatty (STDOUT_FILENO);
}

static const char *read_answer (struct session *session, const char *prompt)
{
    char answer[32] = "";
    fputs (prompt, stdout);
    fflush (stdout);
    size_t len = fgets (answer, sizeof answer, stdin) != NULL ? strcspn (answer, "\n") : 0;
    return pool_copy (&session->pool, answer, len);
}

static bool agrees (struct session *session, const char *prompt)
{
    const char *answer = read_answer (session, prompt);
    return answer[0] == 'y' || answer[0] == 'Y';
}

/* Turns a person's answer into an option. False if they gave none. */
static bool ask (struct session *session, const json_t *question)
{
    struct import_options *options = &session->options;
    const json_t *choices = json_object_get (question, "choices");
    const char *option = json_string_value (json_object_get (json_array_get (choices, 0), "option"));
    bool is_currency = option != NULL && strcmp (option, "currency") == 0;
    imports_show_question (question, true);
    const char *answer = read_answer (session, is_currency ? "Number, or another code: " : "Number: ");
    const json_t *choice = json_array_get (choices, strtoul (answer, NULL, 10) - 1);
    const char *value = json_string_value (json_object_get (choice, "value"));
    if (choice != NULL)
        option = json_string_value (json_object_get (choice, "option"));
    if (value == NULL && is_currency && strlen (answer) == 3)
        value = answer;
    if (value == NULL || option == NULL || options->columns_count == IMPORT_ANSWERS_MAX ||
        options->offers_count == IMPORT_ANSWERS_MAX || options->statuses_count == IMPORT_ANSWERS_MAX)
        return false;
    value = pool_copy (&session->pool, value, strlen (value));
    if (strcmp (option, "column") == 0)
        options->columns[options->columns_count++] = value;
    else if (strcmp (option, "offer") == 0)
        options->offers[options->offers_count++] = value;
    else if (strcmp (option, "status") == 0)
        options->statuses[options->statuses_count++] = value;
    else if (strcmp (option, "prices") == 0)
        options->prices = value;
    else if (strcmp (option, "outliers") == 0)
        options->outliers = value;
    else if (strcmp (option, "only") == 0)
        options->only = value;
    else
        *(is_currency                       ? &options->currency
            : strcmp (option, "dates") == 0 ? &options->dates
                                            : &options->decimal) = value;
    return true;
}

static int exit_code_of (const struct session *session, const json_t *report)
{
    if (has (report, "questions") || (has (report, "problems") && !session->options.partial))
        return CLI_USAGE;
    return has (report, "unfit") ? CLI_CONFLICT : CLI_OK;
}

/* Shows the preview, after the questions that a person at the terminal can answer. */
static int preview (struct session *session, json_t **report)
{
    size_t index;
    json_t *question;
    int code = run (session, false, report);
    while (code == CLI_OK && has (*report, "questions") && is_at_terminal (session)) {
        if (!ask (session, json_array_get (json_object_get (*report, "questions"), 0)))
            return cli_complain (CLI_USAGE, "that is none of the numbers; nothing was changed");
        code = run (session, false, report);
    }
    if (code != CLI_OK)
        return code;
    imports_show_columns (*report);
    json_array_foreach (json_object_get (*report, "questions"), index, question)
        imports_show_question (question, false);
    if (has (*report, "questions"))
        return cli_complain (CLI_USAGE, "nothing was changed; repeat the command with an option for each question");
    imports_show_preview (*report, session->options.table == HEADING_OFFERS ? SIZE_MAX : BOOKINGS_SHOWN);
    imports_show_faults (*report, "unfit", session->path);
    imports_show_faults (*report, "problems", session->path);
    if (exit_code_of (session, *report) == CLI_USAGE && session->has_namesakes)
        return cli_complain (CLI_USAGE, "nothing was changed; give rows that share a name different names, or, if "
                                        "each is a room, name the column of its number with --column HEADING=room");
    if (exit_code_of (session, *report) == CLI_USAGE && session->options.attended && has (*report, "changes"))
        session->options.partial = agrees (session, "Leave out the rows that cannot be read? [y/N] ");
    if (exit_code_of (session, *report) == CLI_USAGE)
        return cli_complain (CLI_USAGE, "nothing was changed; correct these rows, or add --partial to leave them out");
    return CLI_OK;
}

static bool is_confirmed (struct session *session)
{
    if (!is_at_terminal (session)) {
        puts ("nothing was changed; add --yes to do it");
        return false;
    }
    return agrees (session, "Do it? [y/N] ");
}

static int converse (struct session *session, json_t **report)
{
    int code = preview (session, report);
    if (code != CLI_OK)
        return code;
    if (!has (*report, "changes") || (!session->yes && !is_confirmed (session)))
        return exit_code_of (session, *report);
    json_t *foreseen = json_incref (json_object_get (*report, "unfit"));
    const size_t notes_shown = json_array_size (json_object_get (*report, "notes"));
    code = run (session, true, report);
    if (code == CLI_OK)
        imports_show_notes (*report, notes_shown);
    if (code == CLI_OK && !json_equal (foreseen, json_object_get (*report, "unfit")))
        imports_show_faults (*report, "unfit", session->path);
    json_decref (foreseen);
    if (code != CLI_OK)
        return code;
    code = exit_code_of (session, *report);
    if (code == CLI_USAGE)
        return cli_complain (
            CLI_USAGE, "the offers have changed since the preview; nothing was imported, so try again");
    if (code == CLI_OK)
        puts ("done");
    else
        printf ("done: %lld written; the rows listed above did not fit\n",
            (long long) json_integer_value (json_object_get (*report, "written")));
    return code;
}

static int report_as_json (struct session *session, json_t **report)
{
    int code = run (session, session->yes, report);
    if (code != CLI_OK)
        return code;
    imports_show_faults (*report, "problems", session->path);
    json_object_del (*report, "meanings");
    cli_print_json (json_incref (*report));
    return exit_code_of (session, *report);
}

static int import (struct cli *cli, enum heading_table table)
{
    struct session session = {.cli = cli, .options = {.table = table}};
    json_t *report = NULL;
    if (cli->help) {
        fputs (table == HEADING_OFFERS ? offers_usage : bookings_usage, stdout);
        return CLI_OK;
    }
    int code = take_options (&session);
    session.options.attended = is_at_terminal (&session) && !session.yes; /* a script may have a terminal too */
    if (code == CLI_OK)
        code = read_file (&session);
    if (code == CLI_OK)
        session.client = cli_client (cli, OUTSTANDING_MAX, &code);
    if (session.client != NULL)
        code = cli->json ? report_as_json (&session, &report) : converse (&session, &report);
    json_decref (report);
    maitre_destroy (&session.client);
    pool_close (&session.pool);
    return code;
}

int imports_offers (struct cli *cli)
{
    return import (cli, HEADING_OFFERS);
}

int imports_bookings (struct cli *cli)
{
    return import (cli, HEADING_BOOKINGS);
}
