#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "schemas/formats/money.h"
#include "client/formats/period_text.h"
#include "client/formats/prices.h"

static const char *skip (const char *text)
{
    return text + strspn (text, " ,+");
}

/* Takes the word off the text if that begins with it. */
static bool take (const char **text, const char *word)
{
    size_t len = strlen (word);
    if (strncasecmp (*text, word, len) != 0 || isalnum ((unsigned char) (*text)[len]))
        return false;
    *text = skip (*text + len);
    return true;
}

/* The bucket of a date or number; `last`: of a whole day the last one. NULL, or why there is none. */
static const char *read_bucket (const char *text, const struct prices_terms *terms, bool last, uint64_t *bucket)
{
    struct date date;
    char *end;
    if (terms->bucket_s == 0) {
        *bucket = strtoull (text, &end, 10);
        return isdigit ((unsigned char) text[0]) && *end == '\0' ? NULL : "is no number of a slot";
    }
    enum date_verdict verdict = date_read (text, DATE_ORDER_UNKNOWN, &date);
    return verdict == DATE_FINE ? date_phased_bucket (terms->zone, &date, terms->bucket_s, terms->phase_s, last, bucket)
                                : date_why (verdict);
}

/* "1 Jul 2027 to 31 Aug 2027", "from ...", "until ...". Cuts the text. */
static const char *read_range (char *text, const struct prices_terms *terms, struct offer_price *price)
{
    const char *first = text, *last = NULL, *why = NULL;
    char *between = strcasestr (text, " to ");
    if (between != NULL) {
        *between = '\0';
        last = skip (between + 4);
    }
    if (last == NULL && take (&first, "until")) {
        last = first;
        first = NULL;
    } else {
        take (&first, "from");
    }
    if (first != NULL)
        why = read_bucket (first, terms, false, &price->first);
    if (why == NULL && last != NULL)
        why = read_bucket (last, terms, true, &price->last);
    price->has_first = first != NULL;
    price->has_last = last != NULL;
    if (why == NULL && price->has_first && price->has_last && price->last < price->first)
        return "ends before it begins";
    return why;
}

static const char *read_price (char *text, const struct prices_terms *terms, struct offer_price *price)
{
    char currency[4];
    const char *rest = text;
    size_t letters = 0;
    snprintf (currency, sizeof currency, "%.3s", terms->currency);
    while (isalpha ((unsigned char) rest[letters]))
        letters++;
    size_t len = letters == 3 && rest[3] == ' ' ? 4 + strcspn (rest + 4, " ") : strcspn (rest, " ");
    rest += len + (rest[len] != '\0');
    text[len] = '\0';
    enum money_verdict verdict = money_read (text, MONEY_POINT_DOT, &price->price_minor, currency);
    if (verdict != MONEY_FINE)
        return money_why (verdict);
    if (terms->currency[0] != '\0' && strcmp (currency, terms->currency) != 0)
        return "must be in the currency of the price";
    rest = skip (rest);
    while (period_text_take_weekday (&rest, &price->days))
        price->has_days = true;
    price->has_from_minute = price->has_to_minute =
        period_text_take_times (&rest, &price->from_minute, &price->to_minute);
    return rest[0] != '\0' ? read_range (text + (rest - text), terms, price) : NULL;
}

bool prices_read (const char *text, const struct prices_terms *terms, struct offer_price prices[PRICES_MAX],
    size_t *count, char why[PRICES_WHY_SIZE])
{
    char *copy = strdup (text), *rest = copy;
    const char *wrong = copy == NULL ? "no memory" : NULL;
    *count = 0;
    for (char *part; wrong == NULL && (part = strsep (&rest, ";\n")) != NULL;) {
        char shown[80];
        part += strspn (part, " ");
        if (*part == '\0')
            continue;
        snprintf (shown, sizeof shown, "%s", part);
        prices[*count] = (struct offer_price){0};
        wrong = read_price (part, terms, &prices[*count]);
        if (wrong == NULL && ++*count == PRICES_MAX && rest != NULL)
            wrong = "is followed by more prices than an offer has";
        if (wrong != NULL)
            snprintf (why, PRICES_WHY_SIZE, "%s: %s", shown, wrong);
    }
    free (copy);
    return wrong == NULL;
}

static void write_bucket (FILE *out, const struct prices_terms *terms, bool last, uint64_t bucket)
{
    char text[DATE_TEXT_SIZE];
    uint64_t whole = bucket;
    struct date day = {.day = (long) bucket, .hour = -1};
    if (terms->bucket_s == 0) {
        fprintf (out, "%llu", (unsigned long long) bucket);
        return;
    }
    if (zone_on_clock (terms->bucket_s)) {
        day.day = (long) zone_day (terms->zone, (int64_t) (bucket * terms->bucket_s + terms->phase_s));
        date_phased_bucket (terms->zone, &day, terms->bucket_s, terms->phase_s, last, &whole);
    }
    fputs (bucket == whole ? date_show_day ((uint64_t) day.day, text)
                           : date_show_phased (terms->zone, terms->bucket_s, terms->phase_s, bucket, text),
        out);
}

void prices_write (FILE *out, const struct prices_terms *terms, const struct offer_price *prices, size_t count)
{
    char amount[MONEY_TEXT_SIZE];
    for (size_t i = 0; i < count; i++) {
        const struct offer_price *price = &prices[i];
        fprintf (out, "%s%s", i > 0 ? "; " : "", money_write (price->price_minor, terms->currency, amount));
        for (size_t k = 0; price->has_days && k < weekday_enum.count; k++)
            if ((price->days & weekday_enum.values[k].value) != 0)
                fprintf (out, " %.3s", weekday_enum.values[k].name);
        if (price->has_from_minute || price->has_to_minute) {
            fputc (' ', out);
            period_text_write_times (out, price->from_minute, price->has_to_minute ? price->to_minute : 1440);
        }
        if (price->has_first) {
            fputs (price->has_last ? " " : " from ", out);
            write_bucket (out, terms, false, price->first);
        }
        if (price->has_last) {
            fputs (price->has_first ? " to " : " until ", out);
            write_bucket (out, terms, true, price->last);
        }
    }
}
