/* From the words of `maitre units` to requests. */
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/arguments/option_help.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/cli/units/units.h"
#include "schemas/generated/units.h"

#define PLAN_DAYS 7
#define RANGE_DIGITS_MAX 6

static void print_usage (FILE *out)
{
    static const struct option_help options[] = {{"area"}, {"least-people"}, {"most-people"}, {"walk-in"},
        {"provider", "a name or an id", "The business whose offer is meant (default: $MAITRE_PROVIDER)."}, {0}};
    fputs ("maitre units add OFFER NAME... [options]\n\n"
           "Adds named rooms or tables to an offer. A name such as 101-120 or T1-T8 stands\n"
           "for all names in that range. The first units set the offer's capacity, so add\n"
           "them all at once if it has bookings. The options apply to all of them.\n\n",
        out);
    option_help_list (out, &new_unit_type, options);
    fputs ("\nExample: maitre units add Double 101-112 114 --area 'First floor'\n", out);
}

/* Names that share a prefix and end in consecutive numbers. */
struct range {
    int prefix_len, digits;
    unsigned long first, last;
};

/* "101-120" or "T1-T8". Anything else, also "2-1", is one name. */
static bool read_range (const char *word, struct range *range)
{
    static const char digits[] = "0123456789";
    size_t prefix = strcspn (word, digits), first = strspn (word + prefix, digits);
    const char *dash = word + prefix + first;
    if (first == 0 || first > RANGE_DIGITS_MAX || *dash != '-' || strncmp (dash + 1, word, prefix) != 0)
        return false;
    const char *end = dash + 1 + prefix;
    size_t last = strspn (end, digits);
    if (last == 0 || last > RANGE_DIGITS_MAX || end[last] != '\0')
        return false;
    *range = (struct range){(int) prefix, (int) first, strtoul (word + prefix, NULL, 10), strtoul (end, NULL, 10)};
    return range->first < range->last;
}

/* Takes the reference to `name`. */
static bool add_unit (json_t *units, json_t *options, json_t *name)
{
    if (name == NULL || json_array_size (units) == UNITS_ADD_REQUEST_UNITS_COUNT_MAX) {
        cli_complain (
            CLI_USAGE, name == NULL ? "a unit's name must be UTF-8 text" : "an offer can have at most 1,000 units");
        json_decref (name);
        return false;
    }
    json_t *unit = json_copy (options);
    json_object_set_new (unit, "name", name);
    return json_array_append_new (units, unit) == 0;
}

static bool add_word (json_t *units, json_t *options, const char *word)
{
    struct range range;
    if (strncmp (word, "--", 2) == 0)
        return cli_complain (CLI_USAGE, "%s is no option here; see maitre units add --help", word) == CLI_OK;
    if (!read_range (word, &range))
        return add_unit (units, options, json_string (word));
    for (unsigned long number = range.first; number <= range.last; number++)
        if (!add_unit (units, options, json_sprintf ("%.*s%0*lu", range.prefix_len, word, range.digits, number)))
            return false;
    return true;
}

int units_add_request (struct cli *cli, json_t **request)
{
    bool bad = false, walk_in = cli_take_flag (cli, "--walk-in");
    const char *area = cli_take (cli, "--area", &bad), *provider = cli_take (cli, "--provider", &bad);
    uint64_t least = cli_take_number (cli, "--least-people", 0, 1, UNIT_PEOPLE_MAX, &bad);
    uint64_t most = cli_take_number (cli, "--most-people", 0, 1, UNIT_PEOPLE_MAX, &bad);
    if (cli->help || bad || cli->argc < 2) {
        print_usage (cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    cli->provider = provider != NULL ? provider : getenv ("MAITRE_PROVIDER");
    json_t *units = json_array ();
    json_t *options = json_pack ("{s:s, s:I, s:I, s:b}", "area", area != NULL ? area : "", "least_people",
        (json_int_t) least, "most_people", (json_int_t) most, "walk_in", walk_in);
    bool fine = options != NULL || cli_complain (CLI_USAGE, "--area must be UTF-8 text") == CLI_OK;
    for (int i = 1; i < cli->argc && fine; i++)
        fine = add_word (units, options, cli->argv[i]);
    if (fine)
        *request = json_pack ("{s:s, s:O}", "offer", cli->argv[0], "units", units);
    json_decref (options);
    json_decref (units);
    return *request != NULL ? CLI_OK : CLI_USAGE;
}

bool units_finds_field (const struct method *method, const char *field)
{
    return strncmp (method->name, "units.", 6) == 0 &&
           (strcmp (field, "provider") == 0 || strcmp (field, "offer") == 0);
}

static void set_id (json_t *request, const char *field, const struct id *id)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (id, digits);
    json_object_set_new (request, field, json_string (digits));
}

static int find_offer (struct directory *directory, json_t *request)
{
    const char *name = json_string_value (json_object_get (request, "unit"));
    struct units_list_request list = {.provider = directory->home->id, .has_name = true, .name = bytes_text (name)};
    void *memory;
    if (list.name.len == 0 || list.name.len > UNIT_NAME_LEN_MAX)
        return cli_complain (CLI_USAGE, "a unit's name has 1 to %d bytes", UNIT_NAME_LEN_MAX);
    if (cli_ask (directory->client, METHOD_NUMBER_UNITS_LIST, &list, NULL, &memory) != MAITRE_OK)
        return cli_failed (directory->cli, maitre_error (directory->client));
    const struct units_list_reply *found = memory;
    int code = CLI_OK;
    if (found->units_count > 0)
        set_id (request, "offer", &found->units[0].offer);
    else
        code = cli_complain (
            CLI_NOT_FOUND, "%s has no room or table %s; see maitre units list", directory->home->name, name);
    free (memory);
    return code;
}

int units_fill_request (struct directory *directory, const struct method *method, json_t *request)
{
    bool blocks = method->number == METHOD_NUMBER_UNITS_BLOCK || method->number == METHOD_NUMBER_UNITS_UNBLOCK;
    const char *field = blocks ? "offer" : "provider";
    if (method->number == METHOD_NUMBER_UNITS_PLAN && json_object_get (request, "days") == NULL)
        json_object_set_new (request, "days", json_integer (PLAN_DAYS));
    if (!units_finds_field (method, field) || codec_field_by_name (method->request, bytes_text (field)) == NULL ||
        json_object_get (request, field) != NULL)
        return CLI_OK;
    int code = directory_go_home (directory, true);
    if (code != CLI_OK || blocks)
        return code != CLI_OK ? code : find_offer (directory, request);
    set_id (request, "provider", &directory->home->id);
    return CLI_OK;
}
