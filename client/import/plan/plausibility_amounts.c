/* Finds amounts that are far from the others in their currency. */
#include <stdlib.h>

#include "client/import/plan/plausibility.h"
#include "schemas/runtime/currency.h"

/* Factors between two amounts. */
#define NEARER_AS_THOUSANDS 32 /* the square root of 1000 */
#define LOW_AMONG_MIXED_MARKS 8
#define FAR_FROM_NEIGHBOUR 20
#define FAR_FROM_MEDIAN 300

struct read_amount {
    const struct sheet_row *row;
    size_t column;
    char currency[4];
    uint64_t minor;
    bool is_fraction;        /* "4.000" was read as 4 */
    bool has_three_decimals; /* beyond doubt, as in "0.500" */
    bool is_noted;
};

void plausibility_add_amount (struct job *job, const struct sheet_row *row, size_t column, const struct amount *amount,
    const char *currency, uint64_t minor)
{
    struct read_amount read = {.row = row, .column = column, .minor = minor};
    enum money_point point = amount_point_of_thousands (amount->digits);
    uint64_t thousands = 0;
    if (minor == 0)
        return;
    snprintf (read.currency, sizeof read.currency, "%s", currency);
    read.is_fraction = point != MONEY_POINT_UNKNOWN &&
                       amount_minor (amount, currency, point, &thousands) == MONEY_FINE && thousands == 1000 * minor;
    const char *mark = strchr (amount->digits, job->point == MONEY_POINT_COMMA ? ',' : '.');
    read.has_three_decimals = point == MONEY_POINT_UNKNOWN && mark != NULL && strlen (mark + 1) == 3;
    job->amounts = pool_grow (&job->pool, job->amounts, job->amounts_count, sizeof read);
    job->amounts[job->amounts_count++] = read;
}

static int compare_numbers (const void *left, const void *right)
{
    uint64_t a = *(const uint64_t *) left, b = *(const uint64_t *) right;
    return (a > b) - (a < b);
}

static int compare_currencies_and_lines (const void *left, const void *right)
{
    const struct read_amount *a = left, *b = right;
    int order = strcmp (a->currency, b->currency);
    return order != 0 ? order : (a->row->line > b->row->line) - (a->row->line < b->row->line);
}

static const char *show (struct job *job, uint64_t minor, const char *currency)
{
    return money_show (minor, currency, pool_alloc (&job->pool, MONEY_TEXT_SIZE));
}

static const char *describe (struct job *job, const struct read_amount *amount)
{
    return pool_format (&job->pool, "\"%s\" in line %u is read as %s",
        report_clip (job, cell_at (amount->row, amount->column)), (unsigned) amount->row->line,
        show (job, amount->minor, amount->currency));
}

static void ask_about_fraction (struct job *job, enum doubt doubt, const struct read_amount *amount, uint64_t median)
{
    const char *currency = amount->currency;
    json_t *choices = report_doubt (job, doubt, amount->row,
        pool_format (&job->pool, "%s, but the other amounts are around %s.", describe (job, amount),
            show (job, median, currency)),
        "How should such amounts be read?");
    job->asks_about_fractions = job->asks_about_fractions || choices != NULL;
    report_choice (choices, pool_format (&job->pool, "as thousands: %s", show (job, 1000 * amount->minor, currency)),
        "decimal", "mixed");
    report_choice (
        choices, pool_format (&job->pool, "as fractions: %s", show (job, amount->minor, currency)), "outliers", "keep");
}

/* The reverse is never asked: beside 12.50, "1,200" may well be the champagne. `sorted` has space for `count`. */
static void check_fractions (struct job *job, struct read_amount *amounts, size_t count, uint64_t *sorted)
{
    const struct read_amount *lowest = NULL;
    bool are_usual = currency_decimals (amounts[0].currency) == 3;
    size_t others = 0;
    for (size_t i = 0; i < count; i++) {
        are_usual = are_usual || amounts[i].has_three_decimals;
        if (!amounts[i].is_fraction)
            sorted[others++] = amounts[i].minor;
        else if (lowest == NULL || amounts[i].minor < lowest->minor)
            lowest = &amounts[i];
    }
    if (lowest == NULL || others == 0)
        return;
    qsort (sorted, others, sizeof *sorted, compare_numbers);
    uint64_t median = sorted[(others - 1) / 2];
    bool is_low =
        !are_usual && lowest->minor * (job->has_mixed_marks ? LOW_AMONG_MIXED_MARKS : NEARER_AS_THOUSANDS) < median;
    bool is_certain = 2 * others > count; /* three decimals are the exception in this file */
    if (is_low && job->options->outliers == NULL && (job->has_mixed_marks || is_certain))
        ask_about_fraction (job, is_certain ? DOUBT_GRAVE : DOUBT_SERIOUS, lowest, median);
    const char *note =
        pool_format (&job->pool, "Check these amounts, which could also be thousands. %s.", describe (job, lowest));
    for (size_t i = 0; i < count && (is_low || job->has_mixed_marks); i++)
        if (amounts[i].is_fraction) {
            report_warn (job, amounts[i].row, note);
            amounts[i].is_noted = true;
        }
}

void plausibility_doubt_amount (struct job *job, const struct sheet_row *row, const char *finding)
{
    report_warn (job, row, finding);
    /* The answer "keep" would also settle an open question about fractions. */
    if (job->options->outliers != NULL || job->asks_about_fractions ||
        map_get (job->amount_findings, finding) != SIZE_MAX)
        return;
    map_set (job->amount_findings, finding, 0);
    json_t *choices = report_doubt (job, DOUBT_SERIOUS, row, finding,
        pool_format (
            &job->pool, "Are they right? If not, correct the file, starting at line %u.", (unsigned) row->line));
    report_choice (choices, "yes: keep all unusual amounts", "outliers", "keep");
}

/* Fees, surcharges and payments may be of any size, and the total of a stay depends on its length. */
static bool is_unit_price (const struct job *job, const struct read_amount *amount)
{
    enum meaning meaning = job->columns[amount->column].meaning;
    return job->options->table == HEADING_OFFERS && meaning != MEANING_CANCEL_FEE && meaning != MEANING_OPTIONS;
}

/* The usual prices reach from the median to the first wide gap on either side. */
static void check_spread (struct job *job, const struct read_amount *amounts, size_t count, uint64_t *sorted)
{
    const char *notes[2] = {NULL, NULL};
    size_t prices = 0;
    for (size_t i = 0; i < count; i++)
        if (is_unit_price (job, &amounts[i]))
            sorted[prices++] = amounts[i].minor;
    if (prices < 3)
        return;
    qsort (sorted, prices, sizeof *sorted, compare_numbers);
    size_t low = prices / 2, high = low;
    uint64_t median = sorted[low];
    while (low > 0 && sorted[low - 1] * FAR_FROM_NEIGHBOUR > sorted[low] && sorted[low - 1] * FAR_FROM_MEDIAN > median)
        low--;
    while (high + 1 < prices && sorted[high + 1] < sorted[high] * FAR_FROM_NEIGHBOUR &&
           sorted[high + 1] < median * FAR_FROM_MEDIAN)
        high++;
    for (size_t i = 0; i < count; i++) {
        bool above = amounts[i].minor > sorted[high];
        if (amounts[i].is_noted || !is_unit_price (job, &amounts[i]) || (!above && amounts[i].minor >= sorted[low]))
            continue;
        if (notes[above] == NULL)
            notes[above] = pool_format (&job->pool, "Check these prices, which are far %s the usual %s. %s.",
                above ? "above" : "below", show (job, median, amounts[i].currency), describe (job, &amounts[i]));
        plausibility_doubt_amount (job, amounts[i].row, notes[above]);
    }
}

void plausibility_check_amounts (struct job *job)
{
    struct read_amount *amounts = job->amounts;
    if (job->amounts_count == 0)
        return;
    uint64_t *sorted = pool_alloc (&job->pool, job->amounts_count * sizeof *sorted);
    qsort (amounts, job->amounts_count, sizeof *amounts, compare_currencies_and_lines);
    for (size_t first = 0, end = 0; first < job->amounts_count; first = end) {
        while (end < job->amounts_count && strcmp (amounts[end].currency, amounts[first].currency) == 0)
            end++;
        check_fractions (job, amounts + first, end - first, sorted);
        check_spread (job, amounts + first, end - first, sorted);
    }
}
