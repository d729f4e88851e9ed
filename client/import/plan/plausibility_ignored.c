/* Finds ignored columns whose values are of a kind that the plan lacks: statuses, telephone numbers, allergens. */
#include <stdlib.h>
#include <wctype.h>

#include "client/import/cells/allergens.h"
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/plan/plausibility.h"
#include "client/import/plan/statuses.h"
#include "schemas/formats/text_scan.h"

#define DIGITS "0123456789"
#define PARTY_MAX 20
#define TELEPHONE_DIGITS_MIN 9
#define TELEPHONE_DIGITS_MAX 15
#define SENTENCE_BYTES_MIN 20

/* ---- what a value looks like */

static bool is_cancelled (const char *text)
{
    return statuses_known (MEANING_STATE, text) == ROW_CANCELLED;
}

static bool is_status (const char *text)
{
    return statuses_known (MEANING_STATE, text) != ROW_UNKNOWN &&
           statuses_known (MEANING_PAYMENT_STATE, text) == ROW_UNKNOWN;
}

static bool is_off_sale (const char *text)
{
    uint64_t state;
    return !columns_is_flag (text) && offers_state (text, &state) && state != OFFER_STATE_OPEN;
}

static bool is_email (const char *text)
{
    const char *at = strchr (text, '@');
    return at != NULL && strchr (at, '.') != NULL && strchr (text, ' ') == NULL;
}

static bool is_telephone (const char *text)
{
    size_t digits = 0;
    for (const char *at = text; *at != '\0'; at++)
        digits += strchr (DIGITS, *at) != NULL;
    return digits >= TELEPHONE_DIGITS_MIN && digits <= TELEPHONE_DIGITS_MAX &&
           text[strspn (text, DIGITS "+-()/. ")] == '\0' && !columns_is_date (text);
}

static bool is_small_number (const char *text)
{
    uint64_t count = 0;
    return amount_count (text, MONEY_POINT_UNKNOWN, true, &count) == MONEY_FINE && count <= PARTY_MAX;
}

static bool is_large_number (const char *text)
{
    return columns_is_amount (text) && strtoul (text, NULL, 10) > PARTY_MAX;
}

static bool is_one_word (const char *text)
{
    return strchr (text, ' ') == NULL;
}

/* "Ruiz" or "de la Vega" */
static bool is_name (const char *text)
{
    const char *last = is_one_word (text) ? text : strrchr (text, ' ') + 1;
    return columns_is_words (text) && strpbrk (text, DIGITS "@") == NULL && !iswlower ((wint_t) text_next (&last));
}

static bool is_full_name (const char *text)
{
    return is_name (text) && !is_one_word (text);
}

static bool is_several (const char *text)
{
    return is_small_number (text) && strtoul (text, NULL, 10) > 1;
}

static bool is_allergens (const char *text)
{
    uint64_t set = 0;
    return allergens_read (text, &set) && set != 0;
}

static bool is_percentage (const char *text)
{
    uint64_t rate;
    return strchr (text, '%') != NULL && amount_tax_rate (text, &rate);
}

static bool is_currency (const char *text)
{
    struct amount amount;
    return (strlen (text) > 1 || text[0] == '$') && amount_currency_is (text, &amount);
}

static bool is_sentence (const char *text)
{
    return strlen (text) >= SENTENCE_BYTES_MIN && strchr (text, ' ') != NULL && columns_is_words (text);
}

/* ---- the kinds of column */

enum { DISHES = 1, ROOMS = 2, BOOKINGS = 4 };

/* The first kind that fits counts. */
static const struct kind {
    unsigned lists;
    enum meaning meaning;
    bool (*most) (const char *text);    /* NULL: one example is enough */
    bool (*example) (const char *text); /* a value whose loss matters */
    const char *contents;
    enum doubt doubt;
} kinds[] = {
    {BOOKINGS, MEANING_STATE, NULL, is_cancelled, "cancellations", DOUBT_SERIOUS},
    {BOOKINGS, MEANING_PAYMENT_STATE, NULL, statuses_mentions_payment, "payment statuses", DOUBT_SERIOUS},
    {BOOKINGS, MEANING_STATE, NULL, is_status, "statuses", DOUBT_SERIOUS},
    {BOOKINGS, MEANING_EMAIL, is_email, is_email, "e-mail addresses", DOUBT_SERIOUS},
    {BOOKINGS, MEANING_TELEPHONE, is_telephone, is_telephone, "long numbers", DOUBT_SERIOUS},
    {BOOKINGS, MEANING_UNITS, is_small_number, is_several, "small numbers", DOUBT_SERIOUS},
    {BOOKINGS, MEANING_CHILDREN, is_small_number, is_several, "small numbers", DOUBT_SLIGHT},
    {BOOKINGS | ROOMS, MEANING_PEOPLE, is_small_number, is_several, "small numbers", DOUBT_SLIGHT},
    {BOOKINGS, MEANING_STATE, columns_is_flag, columns_is_flag, "yes or no", DOUBT_SERIOUS},
    {BOOKINGS, MEANING_GUEST, is_name, is_full_name, "names", DOUBT_SERIOUS},
    {BOOKINGS, MEANING_NAME_PART, is_name, is_name, "names", DOUBT_SERIOUS},
    {BOOKINGS, MEANING_FIRST_NAME, is_name, is_name, "names", DOUBT_SERIOUS},
    {BOOKINGS, MEANING_REFERENCE, values_is_code, columns_is_distinctive, "codes", DOUBT_SLIGHT},
    {BOOKINGS, MEANING_NOTE, columns_is_words, is_sentence, "texts", DOUBT_SLIGHT},
    {DISHES, MEANING_STATE, NULL, is_off_sale, "statuses", DOUBT_SERIOUS},
    {DISHES, MEANING_ALLERGENS, is_allergens, is_allergens, "allergens", DOUBT_SERIOUS},
    {DISHES, MEANING_SECTION, columns_is_words, values_is_section, "sections", DOUBT_SLIGHT},
    {DISHES | ROOMS, MEANING_VAT, is_percentage, is_percentage, "percentages", DOUBT_SLIGHT},
    {DISHES | ROOMS | BOOKINGS, MEANING_CURRENCY, is_currency, is_currency, "currencies", DOUBT_SERIOUS},
    {DISHES | ROOMS, MEANING_DESCRIPTION, columns_is_words, is_sentence, "texts", DOUBT_SLIGHT},
};

/* Whether the column has only a part of the guests' names, so that the rest may stand beside it. */
static bool has_partial_names (const struct job *job, size_t column)
{
    const struct column *it = &job->columns[column];
    return it->meaning == MEANING_FIRST_NAME || it->meaning == MEANING_NAME_PART ||
           it->suggestion == MEANING_NAME_PART ||
           (it->meaning == MEANING_GUEST && columns_mostly (job, column, is_one_word));
}

/* Whether the plan lacks the meaning, and nothing speaks against this column having it. */
static bool may_have (const struct job *job, size_t column, enum meaning meaning)
{
    const char *heading = job->columns[column].heading;
    size_t most_rows = job->rows_count - job->rows_count / 4;
    if (meaning == MEANING_NAME_PART)
        return column > 0 && has_partial_names (job, column - 1);
    if (job_has (job, meaning))
        return false;
    if (meaning == MEANING_GUEST)
        return !job_has (job, MEANING_FIRST_NAME) && columns_distinct (job, column, 3) == 3;
    if (meaning == MEANING_FIRST_NAME)
        return column + 1 < job->columns_count && has_partial_names (job, column + 1);
    if (meaning == MEANING_REFERENCE)
        return columns_distinct (job, column, most_rows) == most_rows;
    if (words_mention ("id rating floor", heading))
        return false;
    if (meaning == MEANING_PAYMENT_STATE)
        return !job_has (job, MEANING_PAID) && !job_has (job, MEANING_BALANCE);
    if (meaning == MEANING_UNITS)
        return heading_is_of_rooms (heading) && !job_has (job, MEANING_ROOM);
    if (meaning == MEANING_CHILDREN)
        return job_has (job, MEANING_ADULTS) && !job_has (job, MEANING_PEOPLE);
    return meaning != MEANING_PEOPLE || !job_has (job, MEANING_ADULTS);
}

static const struct sheet_row *find_example (const struct job *job, size_t column, bool (*test) (const char *text))
{
    for (size_t i = 0, filled = 0; i < job->rows_count && filled < COLUMNS_SAMPLE_ROWS; i++) {
        const char *text = cell_at (&job->rows[i], column);
        filled += text[0] != '\0';
        if (text[0] != '\0' && strcmp (text, job->columns[column].heading) != 0 && test (text))
            return &job->rows[i];
    }
    return NULL;
}

static bool check_kind (struct job *job, size_t column, const struct kind *kind)
{
    if (!may_have (job, column, kind->meaning) || (kind->most != NULL && !columns_mostly (job, column, kind->most)))
        return false;
    if ((kind->most == is_small_number || kind->most == columns_is_flag) && columns_any (job, column, is_large_number))
        return false;
    const struct sheet_row *row = find_example (job, column, kind->example);
    if (row != NULL && kind->example == columns_is_flag) { /* the exceptions are the likelier cancellations */
        const struct sheet_row *rarer =
            find_example (job, column, columns_mostly (job, column, words_mean_no) ? words_mean_yes : words_mean_no);
        row = rarer != NULL ? rarer : row;
    }
    if (row != NULL)
        plausibility_doubt_column (job, kind->doubt, column, row, kind->contents, kind->meaning);
    return row != NULL;
}

static bool is_filled (const char *text)
{
    return !words_mean_no (text);
}

/* Columns of no known kind share one ordinary note, since only the owner can tell whether they matter. */
void plausibility_check_ignored (struct job *job)
{
    unsigned list = job->options->table == HEADING_BOOKINGS ? BOOKINGS : job->kind == OFFER_KIND_DISH ? DISHES : ROOMS;
    const char *others = NULL;
    if (list == BOOKINGS && job->format->name != NULL)
        return;
    for (size_t i = 0; i < job->columns_count; i++) {
        const struct column *column = &job->columns[i];
        if (column->meaning != MEANING_IGNORE || column->answered || column->is_doubted ||
            columns_numbers_rows (job, i) || (job->has_marks && i == job->marks))
            continue;
        bool found = false;
        for (size_t k = 0; k < sizeof kinds / sizeof *kinds && !found; k++)
            found = (kinds[k].lists & list) != 0 && check_kind (job, i, &kinds[k]);
        const struct sheet_row *row = found ? NULL : find_example (job, i, is_filled);
        if (row != NULL && !values_is_link (cell_at (row, i)))
            others = pool_format (&job->pool, "%s \"%s\" (\"%s\" in line %u),", others != NULL ? others : "",
                column->title, report_clip (job, cell_at (row, i)), (unsigned) row->line);
    }
    if (others != NULL)
        report_add (job, "notes", NULL,
            pool_format (&job->pool, "These columns have values that are not imported:%.*s.", (int) strlen (others) - 1,
                others));
}
