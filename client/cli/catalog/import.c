/* Reads the file, shows what would change, and changes it.
 */
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/catalog/import.h"
#include "client/cli/connection/connection.h"
#include "client/cli/formats/text.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"

static const struct table_column columns[IMPORT_COLUMNS] = {
    [IMPORT_PROVIDER] = {"provider|hotel|restaurant", true},
    [IMPORT_OFFER] = {"offer|name|item|dish|room|room_type|product|what", false},
    [IMPORT_KIND] = {"kind", true},
    [IMPORT_BY] = {"by|booked_by|bucket_kind", true},
    [IMPORT_PRICE] = {"price|unit_price|rate|daily_rate|price_per_night", true},
    [IMPORT_CURRENCY] = {"currency", true},
    [IMPORT_PRICES] = {"prices|other_prices|seasons", true},
    [IMPORT_UNITS] = {"units|capacity|rooms|number|number_of_rooms|seats", true},
    [IMPORT_STOCK] = {"stock|in_stock|left", true},
    [IMPORT_FROM] = {"from|first|open_from|first_date", true},
    [IMPORT_TO] = {"to|until|last|open_until|last_date", true},
    [IMPORT_LEAST] = {"at_least|min_nights|minimum_nights|minimum_stay", true},
    [IMPORT_CANCEL_BEFORE] = {"cancel_before|free_cancellation_days|cancellation_days", true},
    [IMPORT_CANCEL_FEE] = {"cancel_fee|cancellation_fee|late_cancellation_fee", true},
    [IMPORT_STATE] = {"state|status", true},
    [IMPORT_DESCRIPTION] = {"description|details", true},
    [IMPORT_PEOPLE] = {"people|guests|sleeps|covers", true},
    [IMPORT_SECTION] = {"section|menu_section|course", true},
    [IMPORT_POSITION] = {"position", true},
    [IMPORT_ALLERGENS] = {"allergens", true},
    [IMPORT_DAILY_STOCK] = {"daily_stock|per_day|portions_a_day", true},
    [IMPORT_OPTIONS] = {"options|choices", true},
};

static const char usage[] = "maitre catalog import FILE.csv [--provider NAME] [--yes] [--json]\n\n"
                            "Creates and updates a provider's offers from a spreadsheet: rooms, menus,\n"
                            "prices and stock. It shows the changes first and asks for confirmation.\n"
                            "Offers are matched by name. Anything not in the file stays unchanged.\n\n"
                            "Columns, in any order:\n"
                            "  offer              the name (also: name, item, dish, room type)\n"
                            "  price, currency    the price of one unit, per night or hour\n"
                            "  prices             prices for certain days: 110.00 fri sat; 150.00 1 Jul\n"
                            "                     2027 to 31 Aug 2027 (the last match applies)\n"
                            "  units              the number of units (also: rooms, capacity)\n"
                            "  stock              the remaining portions of a dish\n"
                            "  daily stock        the portions of a dish on each day, or unlimited\n"
                            "  section, position  where a dish is on the menu (default: in file order)\n"
                            "  allergens          milk eggs ...; or none\n"
                            "  options            Size: Small, Large 3.00; Extras 0-2: Cheese 1.00 [milk]\n"
                            "  from, to           the first and last day on which it is offered\n"
                            "  at least           the minimum consecutive nights or hours (also: minimum\n"
                            "                     stay)\n"
                            "  cancel before      cancellation is free until this many nights or hours\n"
                            "                     before the start\n"
                            "  cancel fee         the fee for cancelling later\n"
                            "  kind, by           room, dish, hall ...; booked by night, hour, slot or\n"
                            "                     pool, or by 15 or 30 minutes\n"
                            "  people             how many people one unit holds\n"
                            "  state, description, provider\n\n"
                            "Only the offer column is always required. A new offer also needs price and\n"
                            "units, and from and to if it is booked by date. maitre catalog list --csv\n"
                            "writes a file in this format. A new dish without units is unlimited.\n\n"
                            "  --provider NAME    the provider, unless the file has a provider column\n"
                            "  --currency CODE    the currency of prices that have none\n"
                            "  --yes              apply the changes without asking\n" TABLE_OPTIONS_HELP "\n"
                            "Example: maitre catalog import rooms.csv --provider Seaview\n";

/* One more element at the end of an array of pointers or structs; NULL without memory. */
static void *grow (void *array, size_t count, size_t size)
{
    return (count & (count - 1)) == 0 ? realloc (array, (count > 0 ? count * 2 : 1) * size) : array;
}

static int keep_page (struct import *import, void *memory)
{
    const struct catalog_list_reply *reply = memory;
    void **pages = grow (import->pages, import->page_count, sizeof *pages);
    if (pages == NULL) {
        free (memory);
        return cli_complain (CLI_FAILED, "no memory for the offers");
    }
    import->pages = pages;
    import->pages[import->page_count++] = memory;
    for (size_t i = 0; i < reply->offers_count; i++) {
        const struct offer **offers = grow (import->offers, import->offer_count, sizeof *offers);
        if (offers == NULL)
            return cli_complain (CLI_FAILED, "no memory for the offers");
        import->offers = offers;
        import->offers[import->offer_count++] = &reply->offers[i];
    }
    return CLI_OK;
}

int import_load (struct import *import, const struct known *provider)
{
    for (size_t i = 0; i < import->provider_count; i++)
        if (id_equal (&import->providers[i], &provider->id))
            return CLI_OK;
    struct id *providers = grow (import->providers, import->provider_count, sizeof *providers);
    if (providers == NULL)
        return cli_complain (CLI_FAILED, "no memory for the providers");
    import->providers = providers;
    import->providers[import->provider_count++] = provider->id;
    struct catalog_list_request request = {.has_what = true,
        .what = CATALOG_WHAT_OFFERS,
        .has_provider = true,
        .provider = provider->id,
        .has_page_size = true,
        .page_size = CLI_PAGE_SIZE};
    struct cli_page page;
    int code = CLI_OK;
    do {
        void *memory;
        if (cli_ask (import->directory.client, METHOD_NUMBER_CATALOG_LIST, &request, NULL, &memory) != MAITRE_OK)
            return cli_failed (import->directory.cli, maitre_error (import->directory.client));
        const struct catalog_list_reply *reply = memory;
        request.has_page_token = cli_next_page (&page, reply->has_page_token, reply->page_token);
        request.page_token = page.token;
        code = keep_page (import, memory);
    } while (code == CLI_OK && request.has_page_token);
    return code;
}

/* An offer that stands in two rows would get the later one's values without a word. */
static int refuse_double (const struct import *import, const struct change *change)
{
    char why[80];
    for (const struct change *other = import->changes; other < change; other++) {
        if (!id_equal (&other->want.provider, &change->want.provider) ||
            !text_same (table_cell (other->row, IMPORT_OFFER), table_cell (change->row, IMPORT_OFFER)))
            continue;
        snprintf (why, sizeof why, "stands in line %llu already", (unsigned long long) other->row->line);
        return table_refuse (&import->table, change->row, IMPORT_OFFER, why);
    }
    return CLI_OK;
}

static int read_rows (struct import *import)
{
    int code = CLI_OK;
    import->changes = calloc (import->table.count + 1, sizeof *import->changes);
    if (import->changes == NULL)
        return cli_complain (CLI_FAILED, "no memory for the changes");
    if (import->table.count == 0)
        return cli_complain (CLI_USAGE, "%s has no rows", import->table.path);
    for (size_t i = 0; i < import->table.count && code == CLI_OK; i++) {
        struct change *change = &import->changes[import->count++];
        change->row = &import->table.rows[i];
        code = import_row (import, change);
        if (code == CLI_OK)
            code = refuse_double (import, change);
    }
    return code;
}

static size_t count_of (const struct import *import, bool fresh)
{
    size_t count = 0;
    for (size_t i = 0; i < import->count; i++)
        count += import->changes[i].words[0] != '\0' && (import->changes[i].have == NULL) == fresh;
    return count;
}

static void preview (const struct import *import)
{
    struct grid grid = {.columns = 3, .whole = {[0] = true}};
    for (size_t i = 0; i < import->count; i++) {
        const struct change *change = &import->changes[i];
        if (change->words[0] == '\0')
            continue;
        grid_add (&grid, change->have == NULL ? "new" : "change");
        grid_add (&grid, table_cell (change->row, IMPORT_OFFER));
        grid_add (&grid, change->words);
    }
    grid_print (&grid, stdout, text_columns (stdout));
    grid_close (&grid);
    size_t fresh = count_of (import, true), changed = count_of (import, false);
    printf ("%zu new, %zu to change, %zu as they are\n", fresh, changed, import->count - fresh - changed);
}

static json_t *report (const struct import *import, bool applied)
{
    json_t *rows = json_array ();
    for (size_t i = 0; i < import->count; i++) {
        const struct change *change = &import->changes[i];
        char id[ID_TEXT_LEN + 1];
        id_format (&change->want.offer, id);
        if (change->words[0] != '\0')
            json_array_append_new (rows, json_pack ("{s:I, s:s, s:s, s:b, s:s}", "line", (json_int_t) change->row->line,
                                             "offer", table_cell (change->row, IMPORT_OFFER), "id", id, "new",
                                             change->have == NULL, "words", change->words));
    }
    return json_pack ("{s:I, s:I, s:I, s:b, s:o}", "new", (json_int_t) count_of (import, true), "changed",
        (json_int_t) count_of (import, false), "same",
        (json_int_t) (import->count - count_of (import, true) - count_of (import, false)), "applied", applied,
        "changes", rows);
}

/* One offer after the other; what was refused names its line, and the rest waits for the next start. */
static int apply (struct import *import)
{
    size_t done = 0;
    for (size_t i = 0; i < import->count; i++) {
        const struct change *change = &import->changes[i];
        void *memory;
        if (change->words[0] == '\0')
            continue;
        if (cli_ask (import->directory.client, METHOD_NUMBER_CATALOG_PUT_OFFER, &change->want, NULL, &memory) !=
            MAITRE_OK) {
            cli_complain (CLI_FAILED,
                "line %llu, %s was not taken; %zu before it were, and the same command goes on there",
                (unsigned long long) change->row->line, table_cell (change->row, IMPORT_OFFER), done);
            return show_failure (&import->directory, method_by_number (METHOD_NUMBER_CATALOG_PUT_OFFER), NULL);
        }
        free (memory);
        done++;
    }
    return CLI_OK;
}

/* Whether a person at the terminal says yes. */
static bool ask (void)
{
    char answer[16] = "";
    if (!isatty (STDIN_FILENO) || !isatty (STDOUT_FILENO)) {
        puts ("nothing was changed; add --yes to do it");
        return false;
    }
    fputs ("Do it? [y/N] ", stdout);
    fflush (stdout);
    return fgets (answer, sizeof answer, stdin) != NULL && (answer[0] == 'y' || answer[0] == 'Y');
}

static int run (struct import *import, bool yes)
{
    bool json = import->directory.cli->json;
    int code = read_rows (import);
    if (code != CLI_OK)
        return code;
    if (!json)
        preview (import);
    bool some = count_of (import, true) + count_of (import, false) > 0;
    bool wanted = some && (yes || (!json && ask ()));
    if (wanted)
        code = apply (import);
    if (code == CLI_OK && json)
        cli_print_json (report (import, wanted));
    else if (code == CLI_OK && wanted)
        puts ("done");
    return code;
}

int cli_import (struct cli *cli)
{
    struct import import = {0};
    struct table_options options;
    struct maitre *client = NULL;
    bool bad = false, yes = cli_take_flag (cli, "--yes");
    if (cli->help) {
        fputs (usage, stdout);
        return CLI_OK;
    }
    const char *provider = cli_take (cli, "--provider", &bad);
    cli->provider = provider != NULL ? provider : getenv ("MAITRE_PROVIDER");
    import.currency = cli_take (cli, "--currency", &bad);
    if (bad || !table_take_options (cli, &options))
        return CLI_USAGE;
    if (import.currency != NULL && strlen (import.currency) != 3)
        return cli_complain (CLI_USAGE, "--currency must be three letters, such as GBP, not %s", import.currency);
    if (cli->argc != 1 || strncmp (cli->argv[0], "--", 2) == 0)
        return cli_complain (CLI_USAGE, "an import takes one file and options; see maitre catalog import --help");
    int code = table_open (&import.table, cli->argv[0], columns, IMPORT_COLUMNS, &options) ? CLI_OK : CLI_USAGE;
    if (code == CLI_OK)
        client = cli_client (cli, 16, &code);
    if (client != NULL) {
        directory_open (&import.directory, cli, client);
        code = run (&import, yes);
        directory_close (&import.directory);
        maitre_destroy (&client);
    }
    for (size_t i = 0; i < import.count; i++) {
        free (import.changes[i].words);
        free (import.changes[i].prices);
        free (import.changes[i].options);
        json_decref (import.changes[i].options_json);
    }
    for (size_t i = 0; i < import.page_count; i++)
        free (import.pages[i]);
    free (import.changes);
    free (import.offers);
    free (import.pages);
    free (import.providers);
    table_close (&import.table);
    return code;
}
