/* In a list of bookings, no column with money, names or dates is dropped without a question. */
#include <wctype.h>

#include "client/import/cells/words.h"
#include "client/import/plan/job.h"
#include "schemas/formats/text_scan.h"

#define DIGITS "0123456789"

static const char money_words[] =
    "total amount sum paid payment payments received due owed owing balance deposit fee fees tax cost charge charges "
    "commission discount value net gross payout betrag summe bezahlt zahlung anzahlung rest gebuhr kurtaxe montant "
    "paiement taxe importe pago importo bedrag kwota";

/* A bare number may be a date serial, but is likelier to be a postcode. */
static bool is_written_date (const char *text)
{
    return columns_is_date (text) && !columns_is_amount (text);
}

static bool is_signed_amount (const char *text)
{
    return columns_is_amount (text + (text[0] == '-'));
}

static bool is_not_zero (const char *text)
{
    return strpbrk (text, "123456789") != NULL;
}

static bool is_written_as_money (const char *text)
{
    return is_signed_amount (text) && (columns_has_sign (text + (text[0] == '-')) || strpbrk (text, ".,") != NULL);
}

static bool has_size_of_price (const char *text)
{
    return strlen (text) >= 2 && strlen (text) <= 4;
}

static bool has_money (const struct job *job, size_t i)
{
    const char *heading = job->columns[i].heading;
    enum meaning named = heading_read (HEADING_BOOKINGS, heading).meaning;
    bool lacks_price = !job_has (job, MEANING_TOTAL) && !job_has (job, MEANING_NIGHTLY_PRICE);
    return columns_mostly (job, i, is_signed_amount) && columns_any (job, i, is_not_zero) &&
           (columns_any (job, i, is_written_as_money) || words_mention (money_words, heading) ||
               heading_mentions_price (heading) || (named >= MEANING_TOTAL && named <= MEANING_BALANCE) ||
               (lacks_price && named == MEANING_IGNORE && columns_mostly (job, i, has_size_of_price)));
}

static bool may_be_name (const char *text)
{
    return columns_is_words (text) && strpbrk (text, DIGITS "@") == NULL;
}

/* "Ann Daly" or "Jan van Dijk" */
static bool is_full_name (const char *text)
{
    const char *last = strrchr (text, ' ');
    if (last == NULL || !may_be_name (text))
        return false;
    last++;
    return iswupper ((wint_t) text_next (&text)) && iswupper ((wint_t) text_next (&last));
}

static bool has_names (const struct job *job, size_t i)
{
    const char *heading = job->columns[i].heading;
    size_t many = (job->rows_count < COLUMNS_SAMPLE_ROWS ? job->rows_count : COLUMNS_SAMPLE_ROWS) / 2 + 1;
    if (heading_mentions_name (heading) || heading_read (HEADING_BOOKINGS, heading).meaning == MEANING_GUEST)
        return columns_mostly (job, i, may_be_name);
    return columns_mostly (job, i, job_has (job, MEANING_GUEST) ? is_full_name : may_be_name) &&
           columns_distinct (job, i, many) == many;
}

/* The format knows the column, an answer has preferred another one to it, or a column in use has the same values. */
static bool is_accounted_for (const struct job *job, size_t i)
{
    const struct export_format *format = job->format;
    const char *heading = job->columns[i].heading;
    enum meaning named = heading_read (HEADING_BOOKINGS, heading).meaning;
    if (format->name != NULL && job_has (job, MEANING_TOTAL))
        return format->doubtful == NULL || !words_match (format->doubtful, heading);
    if (named == MEANING_IGNORE || named >= MEANINGS || !job_has (job, named))
        return false;
    return job->columns[job->column_of[named]].answered ||
           columns_are_copies (job, (const size_t[]){i, job->column_of[named]}, 2);
}

/* `uses` ends with MEANING_IGNORE. */
static void ask (struct job *job, size_t i, const char *contents, const enum meaning *uses)
{
    json_t *choices =
        report_ask (job, pool_format (&job->pool, "The column \"%s\" seems to have %s. What does it mean?",
                             job->columns[i].title, contents));
    if (columns_find_own_room (job, i) != NULL)
        columns_choice (job, choices, i, MEANING_ROOM, meanings[MEANING_ROOM].label);
    for (; *uses != MEANING_IGNORE; uses++)
        columns_choice (job, choices, i, *uses, meanings[*uses].label);
    columns_choice (job, choices, i, MEANING_IGNORE, "something else: ignore it");
    columns_set (job, i, MEANINGS, NULL);
}

void columns_ask_ignored (struct job *job)
{
    static const enum meaning dates[] = {MEANING_ARRIVAL, MEANING_DEPARTURE, MEANING_LAST_NIGHT, MEANING_IGNORE};
    static const enum meaning money[] = {
        MEANING_TOTAL, MEANING_NIGHTLY_PRICE, MEANING_PAID, MEANING_BALANCE, MEANING_REFERENCE, MEANING_IGNORE};
    static const enum meaning names[] = {
        MEANING_GUEST, MEANING_FIRST_NAME, MEANING_NAME_PART, MEANING_NOTE, MEANING_IGNORE};
    for (size_t i = 0; i < job->columns_count; i++) {
        if (job->columns[i].meaning != MEANING_IGNORE || job->columns[i].answered || is_accounted_for (job, i))
            continue;
        if (columns_mostly (job, i, is_written_date))
            ask (job, i, "dates", dates);
        else if (has_money (job, i))
            ask (job, i, "amounts", money);
        else if (has_names (job, i))
            ask (job, i, "names", names);
    }
}
