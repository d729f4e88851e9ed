/* The help of a verb that makes one call: its arguments, then the usual options, then the others.
 */
#include <ctype.h>
#include <stdlib.h>

#include "client/cli/arguments/option_help.h"
#include "client/cli/commands/cli_verbs.h"
#include "client/formats/text.h"

#define NAME_SIZE 64

/* The usual options of the requests that have many, in the order in which they are shown. */
static const struct {
    const struct codec_type *request;
    const char *fields;
} usual[] = {
    {&put_provider_request_type, "zone description address telephone email times provider version"},
    {&put_offer_request_type,
        "price_minor currency bucket_kind first_bucket last_bucket capacity description people tax_rate offer version"},
    {&set_days_request_type, "price_minor weekdays min_stay closed reset"},
    {&catalog_list_request_type, "what provider mine state"},
    {&avail_search_request_type, "people kind provider text price_max_minor"},
    {&reserve_create_request_type, "mode email telephone note promotion_code unit"},
    {&reserve_move_request_type, "waive_fee unit"},
    {&reserve_list_request_type, "provider find day guests state stage"},
    {&series_create_request_type, "every_weeks skip unit"},
    {&series_change_request_type, "skip waive_fee"},
    {&order_place_request_type, "address postcode table wanted_ms note telephone"},
    {&pay_create_request_type, "amount_minor tender tip_minor confirm"},
    {&invoice_create_request_type, "buyer_name buyer_address buyer_tax_number note"},
    {&invoice_list_request_type, "provider about first_day last_day unpaid"},
};

/* In all other requests, only these fields and a generated id are unusual. */
static const char for_programs[] = "version page_size page_token after partial login_users metadata caller_time_ms "
                                   "expected_fee_minor in_shard_of maker due_seconds";

/* Where the command does more than the call that the schema describes. */
static const struct {
    const struct codec_type *request;
    const char *field, *text;
} notes[] = {
    {&reserve_create_request_type, "mode", "The default is book, or request with --pay-later or --replaces."},
    {&catalog_list_request_type, "kind", "For example, 1 is a room or a hotel, and 2 is a dish or a restaurant."},
    {&units_plan_request_type, "days", "This command asks for 7 unless you give it."},
    {&calendar_add_request_type, "key", "This command generates one unless you give it."},
    {&calendar_update_request_type, "key", "The value \"new\" generates one."},
    {&series_change_request_type, "only_changes", "This command turns it on by default."},
    {&avail_search_request_type, "partial", "It is on by default, except with --json or --csv."},
    {&catalog_list_request_type, "partial", "It is on by default, except with --json or --csv."},
};

/* Commands that share a request accept all of its fields. Their help lists those that do not apply last. */
static const struct {
    const char *group, *verbs, *fields;
} hidden[] = {
    {"calendar", "get", "ask_first"},
    {"reserve", "check-in check-out undo reinstate", "waive_fee"},
    {"reserve", "reinstate", "item"},
    {"reserve", "move", "as_if_paid"},
    {"reserve", "quote", "reservation note email telephone contact metadata"},
    {"reserve", "quote-cancel", "reason"},
    {"series", "quote", "series note contact"},
    {"series", "move quote-move", "cancel"},
    {"series", "cancel quote-cancel", "cancel item unit usual_terms only_changes expected_total_minor"},
    {"units", "lock unlock", "unlock"},
};

/* Takes the next name off a list such as "provider lines...". False at its end. */
static bool next_name (const char **names, char name[NAME_SIZE])
{
    size_t len = strcspn (*names, " .");
    snprintf (name, NAME_SIZE, "%.*s", (int) len, *names);
    *names += len + strspn (*names + len, " .");
    return len > 0;
}

static bool has_name (const char *names, const char *wanted)
{
    for (char name[NAME_SIZE]; next_name (&names, name);)
        if (strcmp (name, wanted) == 0)
            return true;
    return false;
}

static bool is_listed (const char *names, const struct codec_field *field)
{
    return has_name (names, field->name);
}

static bool is_hidden (const struct verb *verb, const char *name)
{
    for (size_t i = 0; i < sizeof hidden / sizeof *hidden; i++)
        if (strcmp (hidden[i].group, verb->group) == 0 && has_name (hidden[i].verbs, verb->name) &&
            has_name (hidden[i].fields, name))
            return true;
    return false;
}

static const struct codec_type *request_of (const struct verb *verb)
{
    return method_by_number (verb->method)->request;
}

static bool has_field (const struct verb *verb, const char *name)
{
    return codec_field_by_name (request_of (verb), bytes_text (name)) != NULL;
}

static bool is_generated (const struct verb *verb, const struct codec_field *field)
{
    size_t len = strlen (field->name);
    return verb->make != NULL && strncmp (verb->make, field->name, len) == 0 && verb->make[len] == '<';
}

static const char *usual_fields (const struct verb *verb)
{
    for (size_t i = 0; i < sizeof usual / sizeof *usual; i++)
        if (usual[i].request == request_of (verb))
            return usual[i].fields;
    return NULL;
}

static bool is_usual (const struct verb *verb, const struct codec_field *field)
{
    const char *fields = usual_fields (verb);
    return fields != NULL ? is_listed (fields, field) : !is_listed (for_programs, field) && !is_generated (verb, field);
}

static void print_field (FILE *out, const struct verb *verb, const struct codec_field *field)
{
    struct option_help option = {.name = field->name};
    const char *minor = strstr (field->name, "_minor");
    if (minor != NULL) { /* --price and --price-minor share one sentence */
        char name[NAME_SIZE];
        snprintf (name, sizeof name, "%.*s", (int) (minor - field->name), field->name);
        option_help_print (out, NULL, &(struct option_help){name, "an amount, such as \"GBP 90.00\"; or", NULL});
    }
    if (json_value_is_time (field))
        option_help_print (out, NULL,
            &(struct option_help){
                json_value_local_option (field), "a date or time in the provider's time zone; or", NULL});
    for (size_t i = 0; i < sizeof notes / sizeof *notes; i++)
        if (notes[i].request == request_of (verb) && strcmp (notes[i].field, field->name) == 0)
            option.text = notes[i].text;
    if (is_generated (verb, field)) {
        option.value = has_field (verb, "version") ? NULL : "an id of 32 hexadecimal digits";
        option.text = "Leave it out to get a new one.";
    }
    if (field->kind == CODEC_BOOL && is_listed (verb->words, field))
        option.value = "true or false";
    option_help_print (out, request_of (verb), &option);
}

static void print_listed (FILE *out, const struct verb *verb, const char *names)
{
    for (char name[NAME_SIZE]; next_name (&names, name);)
        if (!is_hidden (verb, name))
            print_field (out, verb, json_value_field (request_of (verb), name));
}

static bool is_option (const struct verb *verb, const struct codec_field *field)
{
    if (field->max == REPORT_TOKEN_LEN_MAX && is_listed ("page_token", field))
        return false; /* a report is always fetched whole */
    /* A nested field is hidden by an earlier one of the same name. */
    return json_value_field (request_of (verb), field->name) == field && !is_listed (verb->words, field);
}

static void print_fields (FILE *out, const struct verb *verb, const struct codec_type *type, bool usual_ones)
{
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        if (is_listed ("contact_defaults name_fence", field))
            continue; /* the node sets it */
        if (is_hidden (verb, field->name))
            continue;
        if (json_value_is_open (field))
            print_fields (out, verb, field->type, usual_ones);
        else if (is_option (verb, field) && is_usual (verb, field) == usual_ones)
            print_field (out, verb, field);
    }
}

static const struct option_help guest = {"for", "a name", "The guest's name, by which you can find the booking later."};

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the schema */
static void print_hidden (FILE *out, const struct verb *verb, const struct codec_type *type, bool all)
{
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        if (json_value_is_open (field))
            print_hidden (out, verb, field->type, all || is_hidden (verb, field->name));
        else if (is_option (verb, field) && (all || is_hidden (verb, field->name)))
            print_field (out, verb, field);
    }
}

static void print_usual (FILE *out, const struct verb *verb)
{
    static const struct option_help password = {"password-stdin", NULL,
        "Read the password from standard input; for a change, the old and the new one on two lines."};
    static const struct option_help pages[] = {{"all", NULL, "Fetch all pages of the list, and not only the first."},
        {"csv", NULL, "Print the complete list as CSV, for a spreadsheet."}, {0}};
    if (has_field (verb, "customer") && has_field (verb, "note") && !is_hidden (verb, "contact"))
        option_help_print (out, NULL, &guest);
    if (has_field (verb, "password") || has_field (verb, "old_password"))
        option_help_print (out, NULL, &password);
    if (usual_fields (verb) != NULL)
        print_listed (out, verb, usual_fields (verb));
    else
        print_fields (out, verb, request_of (verb), true);
    if (has_field (verb, "page_token"))
        option_help_list (out, NULL, pages);
}

/* Ends the pieces, and prints them unless they are empty. */
static void print_section (const char *heading, struct text_pieces *pieces)
{
    char *text = text_end (pieces);
    if (text[0] != '\0')
        printf ("\n%s\n%s", heading, text);
    free (text);
}

void cli_help_verb (const struct verb *verb)
{
    struct text_pieces pieces;
    printf ("maitre %s %s%s", verb->group, verb->name, verb->words[0] != '\0' ? " " : "");
    for (const char *at = verb->words; *at != '\0'; at++)
        putchar (*at == '_' ? '-' : toupper ((unsigned char) *at));
    printf (" [options]\n\n%s (%s)\n", verb->summary, method_by_number (verb->method)->name);
    printf ("\nExample: %s\n", verb->example);
    print_listed (text_begin (&pieces), verb, verb->words);
    print_section ("Arguments (in this order, or as options)", &pieces);
    print_usual (text_begin (&pieces), verb);
    print_section ("Usual options", &pieces);
    if (!is_hidden (verb, "item"))
        cli_prices_help (request_of (verb), true);
    print_fields (text_begin (&pieces), verb, request_of (verb), false);
    print_section ("Other options", &pieces);
    print_hidden (text_begin (&pieces), verb, request_of (verb), false);
    print_section ("Accepted, but meant only for related commands", &pieces);
    if (is_hidden (verb, "contact"))
        option_help_print (stdout, NULL, &guest);
    if (is_hidden (verb, "item"))
        cli_prices_help (request_of (verb), false);
    puts ("\nmaitre help explains lists, dates, terms and the options of every command.");
}
