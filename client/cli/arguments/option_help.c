#include "client/cli/arguments/option_help.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "client/formats/json_value.h"
#include "client/formats/text.h"
#include "client/formats/word_set.h"
#include "schemas/generated/field_docs.h"
#include "schemas/generated/methods.h"

#define NAME_SIZE 64
#define NAME_COLUMNS 22
#define TEXT_INDENT 6

/* ---- values */

/* Maps that are not written as all their fields between colons. */
static const struct map_form {
    const struct codec_type *type;
    const char *text;
    uint32_t parts; /* how many of the first fields are explained */
    bool whole;     /* the text describes the whole list */
} map_forms[] = {
    {&calendar_title_type, "TITLE:MEANING, such as \"Owner stay:block\"; may be repeated", 2, true},
    {&cancel_step_type, "\"14 days: 30%; 48 hours: 100%\" (up to four steps), non-refundable or free", 0, true},
    {&delivery_zone_type, "PREFIXES:FEE:MINIMUM in minor units, such as 101+102:250:1500", 0, false},
    {&extra_type, "see maitre catalog extra", 0, true},
    {&location_type, "latitude and longitude: 51.501,-0.1416", 0, false},
    {&metadata_entry_type, "KEY=VALUE; may be repeated", 0, true},
    {&offer_option_type, "\"Size: Small, Large 3.00; Extras 0-2: Cheese 1.00\"", 0, true},
    {&offer_price_type, "\"110.00 fri sat; 24.00 mon 17:00-22:00; 150.00 1 Jul 2027 to 31 Aug 2027\"", 0, true},
    {&opening_period_type, "hours such as 12:00-15:00", 0, false},
    {&opening_time_type, "hours such as \"fri sat 18:00-23:00\"", 0, false},
    {&order_line_type, "OFFER:QUANTITY:BUCKET:UNIT_PRICE_MINOR, such as Tea:1 or \"Pizza + Large:2\"", 4, false},
    {&rate_plan_type, "see maitre catalog rate-plan", 0, true},
    {&reserve_item_type, "OFFER:FIRST:COUNT:QUANTITY:PEOPLE", 5, false},
    {&seating_shift_type, "see maitre catalog shift", 0, true},
    {&terms_charge_type, "30%, \"1 night\", \"GBP 20.00\" for each unit, or none", 0, false},
    {&time_zone_type, "a time zone such as Europe/London", 0, false},
    {&weekly_period_type, "a weekly time such as \"tue thu 18:00-19:00\"", 0, false},
};

static struct map_form form_of (const struct codec_field *field)
{
    for (size_t i = 0; i < sizeof map_forms / sizeof *map_forms; i++)
        if (map_forms[i].type == field->type)
            return map_forms[i];
    return (struct map_form){.parts = field->kind == CODEC_MAP ? field->type->field_count : 0};
}

static const char *id_value (const struct codec_field *field)
{
    static const char booking[] = "a guest's name, a booking reference or an id", name[] = "a name or an id";
    static const char *const values[][2] = {{"provider", name}, {"offer", name}, {"offers", name}, {"quota", name},
        {"id", name}, {"key", name}, {"hand_over_to", name}, {"maker", name}, {"calendar", name}, {"owner", name},
        {"member", "the name of an API key, or an id"}, {"customer", "a login, a guest's name or an id"},
        {"user", "a login or an id"}, {"order", "a guest's name or an id"}, {"payment", "a guest's name or an id"},
        {"reservation", booking}, {"about", booking}, {"also", booking}, {"target", booking}, {"replaces", booking},
        {"series", booking}};
    for (size_t i = 0; i < sizeof values / sizeof *values; i++)
        if (strcmp (field->name, values[i][0]) == 0)
            return values[i][1];
    return "an id of 32 hexadecimal digits";
}

static const char *plain_value (const struct codec_field *field)
{
    if (field->kind == CODEC_BOOL)
        return "";
    if (field->kind == CODEC_ID)
        return id_value (field);
    if (json_value_is_bucket (field))
        return "a date, an hour, or the number of a slot";
    if (json_value_is_local_time (field))
        return "also --at: 19:30, a date with a time, or milliseconds since 1970";
    if (json_value_is_time (field))
        return "a date or time in UTC, or milliseconds since 1970";
    if (strcmp (field->name, "at_ms") == 0 || strcmp (field->name, "paused_until_ms") == 0 ||
        strcmp (field->name, "caller_time_ms") == 0)
        return "milliseconds since 1970";
    if (json_value_is_day (field))
        return "a date";
    if (strcmp (field->name, "line") == 0)
        return "a dish's name, or its position in the order";
    if (strcmp (field->name, "from_minute") == 0)
        return "0..1439, or a time of day such as 18:30";
    if (strcmp (field->name, "clear") == 0)
        return "an option without its dashes";
    if (strcmp (field->name, "roles") == 0)
        return "any of customer,staff,courier,operator,admin";
    if (strstr (field->name, "tax_rate") != NULL || strcmp (field->name, "rate") == 0)
        return "a rate such as 19%, which is 1900 hundredths";
    if (strstr (field->name, "_minor") != NULL)
        return "in minor units, such as pence or cents";
    return field->expected + strlen ("must be ");
}

static void print_upper (FILE *out, const char *name)
{
    for (; *name != '\0'; name++)
        fputc (toupper ((unsigned char) *name), out);
}

static void print_value (FILE *out, const struct codec_field *field)
{
    struct map_form form = form_of (field);
    char why[WORD_SET_WHY_SIZE];
    if (form.text != NULL) {
        fputs (form.text, out);
    } else if (field->kind == CODEC_MAP) {
        for (uint32_t i = 0; i < form.parts; i++) {
            fputs (i > 0 ? ":" : "", out);
            print_upper (out, field->type->fields[i].name);
        }
    } else if (field->kind == CODEC_ENUM) {
        for (size_t i = 0; i < field->enumeration->count; i++)
            fprintf (out, "%s%s", i > 0 ? ", " : "", field->enumeration->values[i].name);
    } else if (word_set_of (field) != NULL) {
        fputs (word_set_why (word_set_of (field), why) + strlen ("must be "), out);
    } else {
        fputs (plain_value (field), out);
    }
    if (field->kind == CODEC_BYTES)
        fputs (", as text or as hex:00ff", out);
    if (field->array && !form.whole)
        fputs (" (list)", out);
}

/* ---- sentences */

static void print_name (FILE *out, const char *name)
{
    fputs ("--", out);
    for (; *name != '\0'; name++)
        fputc (*name == '_' ? '-' : *name, out);
}

/* Writes `another_field` as --another-field where that is an option. */
static void print_sentence (FILE *out, const struct codec_type *type, const char *text)
{
    for (bool quoted = false; *text != '\0'; quoted = !quoted) {
        char name[NAME_SIZE];
        int len = (int) strcspn (text, "`");
        snprintf (name, sizeof name, "%.*s", len, text);
        if (quoted && type != NULL && json_value_field (type, name) != NULL)
            print_name (out, name);
        else
            fprintf (out, "%.*s", len, text);
        text += len + (text[len] != '\0');
    }
}

void option_help_fold (FILE *out, struct text_pieces *pieces, int indent, int hang)
{
    char *text = text_end (pieces);
    for (const char *at = text; *at != '\0'; indent = hang) {
        size_t len = strlen (at), room = (size_t) (HELP_COLUMNS - indent), cut = len > room ? room : len;
        /* A line that began with two dashes would look like another option. */
        while (cut > 0 && cut < len && (at[cut] != ' ' || strncmp (at + cut, " --", 3) == 0))
            cut--;
        cut = cut > 0 ? cut : len;
        size_t shown = cut;
        while (shown > 0 && at[shown - 1] == ' ')
            shown--;
        fprintf (out, "%*s%.*s\n", indent, "", (int) shown, at);
        at += cut + strspn (at + cut, " ");
        hang = strcspn (at, " ") > (size_t) (HELP_COLUMNS - hang) ? TEXT_INDENT : hang;
    }
    free (text);
}

static void print_parts (FILE *out, const struct codec_field *field)
{
    for (uint32_t i = 0; i < form_of (field).parts; i++) {
        const struct codec_field *part = &field->type->fields[i];
        struct text_pieces pieces;
        FILE *line = text_begin (&pieces);
        print_upper (line, part->name);
        if (part->kind == CODEC_ENUM)
            fprintf (line, " (%s)", plain_value (part));
        fputs (": ", line);
        print_sentence (line, NULL, field_doc (part));
        option_help_fold (out, &pieces, TEXT_INDENT + 2, TEXT_INDENT + 4);
    }
}

void option_help_print (FILE *out, const struct codec_type *type, const struct option_help *option)
{
    char minor[NAME_SIZE];
    snprintf (minor, sizeof minor, "%s_minor", option->name);
    const struct codec_field *amount = type != NULL ? json_value_field (type, minor) : NULL;
    const struct codec_field *field = amount != NULL || type == NULL ? amount : json_value_field (type, option->name);

    struct text_pieces pieces;
    FILE *line = text_begin (&pieces);
    int padding = NAME_COLUMNS - (int) strlen (option->name);
    print_name (line, option->name);
    fprintf (line, "%*s  ", padding > 0 ? padding : 0, "");
    if (option->value != NULL)
        fputs (option->value, line);
    else if (amount != NULL)
        fputs ("an amount, such as \"GBP 90.00\"", line);
    else if (field != NULL)
        print_value (line, field);
    option_help_fold (out, &pieces, 2, NAME_COLUMNS + 6);

    line = text_begin (&pieces);
    if (field != NULL)
        print_sentence (line, type, field_doc (field));
    if (option->text != NULL)
        fprintf (line, "%s%s", field != NULL ? " " : "", option->text);
    option_help_fold (out, &pieces, TEXT_INDENT, TEXT_INDENT);
    if (field != NULL && option->value == NULL)
        print_parts (out, field);
}

void option_help_list (FILE *out, const struct codec_type *type, const struct option_help *options)
{
    for (; options->name != NULL; options++)
        option_help_print (out, type, options);
}
