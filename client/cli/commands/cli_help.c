/* Help that comes from the schema: every field of a request is an option, with its bounds.
 */
#include <stdio.h>
#include <stdlib.h>

#include "client/cli/commands/cli_verbs.h"
#include "client/formats/word_set.h"
#include "client/cli/output/grid.h"

#define HELP_COLUMNS 80
#define HELP_COLUMNS_MIN 40

void cli_help_group (const char *group, bool to_stderr)
{
    FILE *out = to_stderr ? stderr : stdout;
    fprintf (out, "maitre %s VERB ...\n\n", group);
    const char *example = "";
    for (size_t i = 0; i < verbs_count; i++) {
        if (strcmp (verbs[i].group, group) != 0)
            continue;
        fprintf (out, "  %-15s %s\n", verbs[i].name, verbs[i].summary);
        if (example[0] == '\0')
            example = verbs[i].example;
    }
    fprintf (out, "\nmaitre %s VERB --help has the options of a verb.\nExample: %s\n", group, example);
}

static void print_spelled (const char *name)
{
    for (; *name != '\0'; name++)
        putchar (*name == '_' ? '-' : *name);
}

/* What a field takes, in the words of whoever types it. */
static void print_expected (const struct codec_field *field)
{
    static const char *const named[] = {"provider", "offer", "offers", "quota", "id", "reservation", "order",
        "customer", "key", "hand_over_to", "maker", "about", "also", "replaces", "series"};
    if (json_value_is_bucket (field)) {
        fputs ("a date, an hour, or the number of a slot", stdout);
        return;
    }
    if (word_set_of (field) != NULL) {
        char why[WORD_SET_WHY_SIZE];
        fputs (word_set_why (word_set_of (field), why) + strlen ("must be "), stdout);
        return;
    }
    if (json_value_is_local_time (field)) {
        fputs ("also --at: 19:30, a date with a time, or milliseconds since 1970", stdout);
        return;
    }
    if (json_value_is_day (field)) {
        fputs ("a date", stdout);
        return;
    }
    if (json_value_is_time (field)) {
        printf ("a date or time in UTC, or milliseconds since 1970; --%s takes one on the provider's clocks",
            json_value_local_option (field));
        return;
    }
    if (strcmp (field->name, "line") == 0) {
        fputs ("a dish of the order: its name, or its position from 1", stdout);
        return;
    }
    if (strcmp (field->name, "from_minute") == 0) {
        fputs ("a time of day, such as 18:30", stdout);
        return;
    }
    for (size_t i = 0; field->kind == CODEC_ID && i < sizeof named / sizeof *named; i++) {
        if (strcmp (field->name, named[i]) == 0) {
            fputs ("a name, or 32 hexadecimal digits", stdout);
            return;
        }
    }
    fputs (strncmp (field->expected, "must be ", 8) == 0 ? field->expected + 8 : field->expected, stdout);
}

/* --price for price_minor. */
static void print_price (const struct codec_field *field)
{
    size_t len = strlen (field->name);
    if (len < 7 || strcmp (field->name + len - 6, "_minor") != 0)
        return;
    char name[64];
    snprintf (name, sizeof name, "%.*s", (int) (len - 6), field->name);
    printf ("  --");
    print_spelled (name);
    printf ("%*san amount, such as \"GBP 90.00\", instead of:\n", (int) (24 - strlen (name)), "");
}

static void print_fields (const struct codec_type *request, const struct codec_type *type)
{
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        if (strcmp (field->name, "contact_defaults") == 0 || strcmp (field->name, "name_fence") == 0)
            continue; /* the node sets it */
        if (strcmp (field->name, "page_token") == 0 && field->max == REPORT_TOKEN_LEN_MAX)
            continue; /* a report is always fetched whole */
        if (json_value_is_open (field)) {
            print_fields (request, field->type);
            continue;
        }
        if (json_value_field (request, field->name) != field)
            continue; /* the option sets another field of that name */
        print_price (field);
        printf ("  --");
        print_spelled (field->name);
        printf ("%*s", (int) (24 - strlen (field->name) > 0 ? 24 - strlen (field->name) : 1), "");
        if (field->kind == CODEC_ENUM) {
            for (size_t k = 0; k < field->enumeration->count; k++)
                printf ("%s%s", k > 0 ? ", " : "", field->enumeration->values[k].name);
        } else if (field->kind == CODEC_BOOL) {
            fputs ("takes no value; add =false to turn it off", stdout);
        } else if (field->type == &delivery_zone_type) {
            fputs ("PREFIXES:FEE:MINIMUM in minor units, such as 101+102:250:1500", stdout);
        } else if (field->type == &order_line_type) {
            fputs ("offer:quantity:bucket:unit_price_minor", stdout);
        } else if (field->type == &offer_price_type) {
            puts ("for certain days or times: \"110.00 fri sat; 24.00 mon 17:00-22:00; 150.00 1 Jul 2027 to 31 Aug "
                  "2027\"");
            continue;
        } else if (field->type == &terms_charge_type) {
            fputs ("30%, \"1 night\" or \"GBP 20.00\"", stdout);
        } else if (field->type == &cancel_step_type) {
            puts ("\"14 days: 30%; 48 hours: 100%\", non-refundable or free");
            continue;
        } else if (strcmp (field->name, "clear") == 0) {
            fputs ("an option to remove, without its dashes", stdout);
        } else if (field->type == &opening_period_type) {
            fputs ("opening hours such as 12:00-15:00", stdout);
        } else if (field->type == &weekly_period_type) {
            fputs ("a weekly time such as \"tue thu 18:00-19:00\"", stdout);
        } else if (field->type == &seating_shift_type) {
            fputs ("see maitre catalog shift", stdout);
        } else if (field->type == &reserve_item_type) {
            fputs ("offer:first:count:quantity:people", stdout);
        } else if (field->type == &rate_plan_type || field->type == &extra_type) {
            printf ("see maitre catalog %s", field->type == &extra_type ? "extra" : "rate-plan");
        } else if (field->type == &time_zone_type) {
            fputs ("a time zone such as Europe/London", stdout);
        } else if (field->type == &metadata_entry_type) {
            fputs ("KEY=VALUE; KEY= removes the key", stdout);
        } else if (field->type == &location_type) {
            fputs ("latitude and longitude: 51.501,-0.1416", stdout);
        } else if (field->kind == CODEC_MAP) {
            for (uint32_t k = 0; k < field->type->field_count; k++)
                printf ("%s%s", k > 0 ? ":" : "", field->type->fields[k].name);
        } else {
            print_expected (field);
        }
        printf ("%s\n", field->array ? " (several)" : "");
    }
}

void cli_help_verb (const struct verb *verb)
{
    const struct method *method = method_by_number (verb->method);
    printf ("maitre %s %s", verb->group, verb->name);
    for (const char *at = verb->words; *at != '\0';) {
        size_t len = strcspn (at, " ");
        printf (" %.*s", (int) len, at);
        at += len + (at[len] != '\0');
    }
    printf (" [options]\n\n%s (%s)\n\nOptions (one for each request field, including the positional arguments)\n",
        verb->summary, method->name);
    print_fields (method->request, method->request);
    cli_prices_help (method->request);
    if (verb->make != NULL)
        printf ("\n%.*s is generated if you do not give it.\n", (int) strcspn (verb->make, "<"), verb->make);
    if (codec_field_by_name (method->request, BYTES_LITERAL ("page_token")) != NULL)
        printf ("\n  --all                     fetch all pages\n"
                "  --csv                     print the complete list as CSV\n");
    if (codec_field_by_name (method->request, BYTES_LITERAL ("customer")) != NULL &&
        codec_field_by_name (method->request, BYTES_LITERAL ("note")) != NULL)
        printf ("\n  --for                     the guest's name, by which you can find the booking later\n");
    if (codec_field_by_name (method->request, BYTES_LITERAL ("password")) != NULL ||
        codec_field_by_name (method->request, BYTES_LITERAL ("old_password")) != NULL)
        printf ("\n  --password-stdin          read the password from standard input; for a change, the old and the "
                "new one on two lines\n");
    printf ("\nExample: %s\n", verb->example);
}

void cli_usage (FILE *out)
{
    fputs ("maitre COMMAND ...     the command-line client of a maitred cluster\n\nCommands\n", out);
    for (size_t i = 0; i < cli_commands_count; i++)
        fprintf (out, "  %-11s %s\n", cli_commands[i].name, cli_commands[i].summary);
    fputs ("\nOptions of every command\n"
           "  --cluster FILE      the cluster's client file (default: $MAITRE_CLUSTER)\n"
           "  --cluster-key FILE  the public key that verifies that file's signature\n"
           "                      (default: $MAITRE_CLUSTER_KEY, or cluster.public in\n"
           "                      the same folder, if it exists)\n"
           "  --endpoints LIST    node addresses instead of a file, without encryption:\n"
           "                      tcp://host:port,... (default: $MAITRE_ENDPOINTS)\n"
           "  --token TOKEN       an access token or API key (default: $MAITRE_TOKEN)\n"
           "  --token-file FILE   read the token from the first line of a file\n"
           "  --timeout MS        how long to keep trying (default: 5000)\n"
           "  --request-id ID     retry a write with the id of its first attempt\n"
           "  --node N            send the request only to this node\n"
           "  --provider NAME     the provider whose offers and bookings you mean\n"
           "                      (default: $MAITRE_PROVIDER)\n"
           "  --json              print one JSON object on standard output\n"
           "  --csv               print a complete list as CSV, for a spreadsheet\n"
           "  --help, -h          show a command's help\n\n"
           "You can use names instead of ids. An offer is Double or Seaview/Double. A\n"
           "booking is \"Ann Daly\" or \"Ann Daly, 24 Dec 2026\". Write dates as 24 Dec 2026\n"
           "or 2026-12-24, and hours as 2027-03-28T09.\n\n"
           "Exit codes: 0 success; 1 failed or unhealthy; 2 usage error; 3 not found;\n"
           "4 conflict or failed precondition; 5 outcome unknown; 6 unavailable;\n"
           "7 permission denied; 9 bench verify found a violation\n\n"
           "Example: maitre reserve create \"Double:24 Dec 2026:3:2\" --for \"Ann Daly\"\n",
        out);
}

/* Standard output in memory while a command prints its help. */
static int capture (struct cli *cli, char **text)
{
    struct text_pieces pieces;
    FILE *terminal = stdout;
    stdout = text_begin (&pieces);
    int code = cli_dispatch (cli);
    stdout = terminal;
    *text = text_end (&pieces);
    return code;
}

char *cli_help_text (int argc, char *const argv[])
{
    char *words[8] = {NULL}, *text;
    struct cli cli = {.help = true, .argv = words};
    for (; cli.argc < argc && cli.argc < 7; cli.argc++)
        words[cli.argc] = argv[cli.argc];
    capture (&cli, &text);
    return text;
}

int cli_show_help (struct cli *cli)
{
    char *text;
    size_t width = text_columns (stdout);
    int code = capture (cli, &text);
    text_wrap (stdout, text, width >= HELP_COLUMNS_MIN ? width : HELP_COLUMNS);
    free (text);
    return code;
}
