#include "client/formats/terms_text.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "client/formats/json_value.h"
#include "schemas/formats/money.h"

#define TEXT_SIZE 400
#define DIGITS_MAX 6
#define STEPS_MAX SALE_TERMS_CANCELLATION_COUNT_MAX

static char *trim (char *text)
{
    text += strspn (text, " ");
    for (size_t len = strlen (text); len > 0 && text[len - 1] == ' '; len--)
        text[len - 1] = '\0';
    return text;
}

/* True for a whole number and this unit, such as "2 nights", "1 night" or "30%". */
static bool read_count (const char *text, const char *unit, uint64_t *count)
{
    size_t digits = strspn (text, "0123456789"), len = strlen (unit);
    const char *rest = text + digits + strspn (text + digits, " ");
    if (digits == 0 || digits > DIGITS_MAX || strncasecmp (rest, unit, len) != 0 ||
        (rest[len] != '\0' && strcasecmp (rest + len, "s") != 0))
        return false;
    *count = strtoull (text, NULL, 10);
    return true;
}

static const char *read_charge (const char *text, const char *currency, struct terms_charge *charge)
{
    char named[4] = "";
    *charge = (struct terms_charge){.kind = TERMS_CHARGE_KIND_PERCENT};
    if (strcasecmp (text, "none") == 0 || read_count (text, "%", &charge->value))
        return NULL;
    charge->kind = TERMS_CHARGE_KIND_NIGHTS;
    if (read_count (text, "night", &charge->value) || read_count (text, "hour", &charge->value) ||
        read_count (text, "slot", &charge->value))
        return NULL;
    charge->kind = TERMS_CHARGE_KIND_AMOUNT;
    if (strchr (text, '%') != NULL || money_read (text, MONEY_POINT_DOT, &charge->value, named) != MONEY_FINE ||
        named[0] == '\0')
        return "needs a value such as 30%, \"1 night\" or \"GBP 20.00\"";
    return strcmp (named, currency) == 0 ? NULL : "must be in the currency of the price";
}

static const char *read_step (char *text, const char *currency, struct cancel_step *step)
{
    static const char form[] = "needs steps such as \"14 days: 30%; 48 hours: 100%\", or non-refundable, or free";
    char *colon = strchr (text, ':');
    struct terms_charge charge;
    uint64_t count = 0;
    if (colon == NULL)
        return form;
    *colon = '\0';
    const char *when = trim (text), *why = read_charge (trim (colon + 1), currency, &charge);
    bool days = read_count (when, "day", &count), timed = days || read_count (when, "hour", &count);
    *step = (struct cancel_step){.has_hours_before = timed,
        .hours_before = days ? 24 * count : count,
        .kind = charge.kind,
        .value = charge.value};
    return timed || strcasecmp (when, "always") == 0 ? why : form;
}

static const char *read_steps (
    const char *text, const char *currency, struct cancel_step steps[STEPS_MAX], size_t *count)
{
    char copy[TEXT_SIZE], *rest = copy;
    *count = 0;
    if (strcasecmp (text, "free") == 0)
        return NULL;
    if (strlen (text) >= sizeof copy)
        return "is too long";
    (void) snprintf (copy, sizeof copy, "%s", strcasecmp (text, "non-refundable") == 0 ? "always: 100%" : text);
    for (char *part; (part = strsep (&rest, ";")) != NULL;) {
        if (*count == STEPS_MAX)
            return "can have at most 4 steps";
        const char *why = read_step (part, currency, &steps[(*count)++]);
        if (why != NULL)
            return why;
    }
    return NULL;
}

const char *terms_text_resolve (json_t *terms, const char *currency, const char **field)
{
    static const char *const charges[] = {"deposit", "no_show"};
    struct cancel_step steps[STEPS_MAX];
    size_t count;
    for (size_t i = 0; i < sizeof charges / sizeof *charges; i++) {
        const char *text = json_string_value (json_object_get (terms, charges[i]));
        struct terms_charge charge;
        if (text == NULL)
            continue;
        *field = charges[i];
        const char *why = read_charge (text, currency, &charge);
        if (why != NULL)
            return why;
        json_object_set_new (terms, charges[i], json_value_from (&terms_charge_type, &charge));
    }
    *field = "cancellation";
    const char *text = json_string_value (json_object_get (terms, *field));
    const char *why = text != NULL ? read_steps (text, currency, steps, &count) : NULL;
    if (text == NULL || why != NULL)
        return why;
    json_t *array = json_array ();
    for (size_t i = 0; i < count; i++)
        json_array_append_new (array, json_value_from (&cancel_step_type, &steps[i]));
    json_object_set_new (terms, *field, array);
    return NULL;
}

static void write_count (FILE *out, uint64_t count, const char *unit)
{
    fprintf (out, "%llu %s%s", (unsigned long long) count, unit, count == 1 ? "" : "s");
}

void terms_text_write_minutes (FILE *out, uint64_t minutes)
{
    if (minutes % 1440 == 0)
        write_count (out, minutes / 1440, "day");
    else if (minutes % 60 == 0)
        write_count (out, minutes / 60, "hour");
    else
        write_count (out, minutes, "minute");
}

static void write_charge (FILE *out, uint64_t kind, uint64_t value, const char *currency, const char *unit)
{
    char money[MONEY_TEXT_SIZE];
    if (value == 0)
        fputs ("none", out);
    else if (kind == TERMS_CHARGE_KIND_PERCENT)
        fprintf (out, "%llu %%", (unsigned long long) value);
    else if (kind == TERMS_CHARGE_KIND_NIGHTS)
        write_count (out, value, unit);
    else
        fputs (money_show (value, currency, money), out);
    fputc ('\n', out);
}

void terms_text_write (
    FILE *out, const char *indent, const struct sale_terms *terms, const char *currency, const char *unit)
{
    if (terms->has_deposit) {
        fprintf (out, "%sdeposit: ", indent);
        write_charge (out, terms->deposit.kind, terms->deposit.value, currency, unit);
    }
    if (terms->has_cancellation && terms->cancellation_count == 0)
        fprintf (out, "%scancelling: free\n", indent);
    for (size_t i = 0; i < terms->cancellation_count; i++) {
        const struct cancel_step *step = &terms->cancellation[i];
        fprintf (out, "%scancelling from ", indent);
        if (step->has_hours_before)
            terms_text_write_minutes (out, step->hours_before * 60);
        fputs (step->has_hours_before ? " before arrival: " : "booking on: ", out);
        write_charge (out, step->kind, step->value, currency, unit);
    }
    if (terms->has_deadline_hour)
        fprintf (out, "%sdeadlines count back from %02u:00\n", indent, (unsigned) terms->deadline_hour);
    if (terms->has_no_show) {
        fprintf (out, "%sno-show fee: ", indent);
        write_charge (out, terms->no_show.kind, terms->no_show.value, currency, unit);
    }
}
