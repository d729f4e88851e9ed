/* The sums and titles that stand between the rows of a table.
 *
 * Invariant: a row that could be an incomplete booking or offer stays, so that its missing cell becomes a problem.
 */
#include "client/import/cells/words.h"
#include "client/import/plan/job.h"

/* These also count among other words, as in "Total March". "Dim sum" and "Li Tong" show why the others do not. */
#define CLEAR_WORDS                                                                                                    \
    "total totals subtotal grandtotal summe gesamt gesamtsumme zwischensumme insgesamt soustotal totalgeneral totale " \
    "totaal razem celkem spolu totalt ialt yhteensa osszesen toplam ukupno συνολο итого всего tongcong jumlah"
#define ALL_WORDS CLEAR_WORDS " sum average somme suma summa tong"

/* Of each column, over some rows. */
struct sums {
    uint64_t of[SHEET_COLUMNS_MAX];
    size_t rows;
};

struct tally {
    struct sums all, section; /* a section begins after a title or a sum */
    bool has_sums;
};

/* A pizza "Totale" has a description. */
const char *totals_word (const struct job *job, const struct sheet_row *row)
{
    const char *description = cell_of (job, row, MEANING_DESCRIPTION);
    if (job->kind == OFFER_KIND_DISH && cell_says (job, row, MEANING_NAME) && description[0] != '\0' &&
        columns_is_words (description) && !words_mention (ALL_WORDS, description))
        return NULL;
    for (size_t i = 0; i < row->count; i++)
        if (row->cells[i][0] != '\0' && !columns_is_amount (row->cells[i]))
            return words_match (ALL_WORDS, row->cells[i]) ? row->cells[i] : NULL;
    return NULL;
}

static bool identifies_row (enum meaning meaning)
{
    return meaning == MEANING_NAME || meaning == MEANING_SIZE || meaning == MEANING_ROOM ||
           meaning == MEANING_OPEN_ROOM || meaning == MEANING_REFERENCE ||
           (meaning >= MEANING_OFFER && meaning <= MEANING_TELEPHONE);
}

/* Whether the row has numbers that can be sums, and at most one text. *label is that text, or "". */
static bool has_form_of_sum (const struct job *job, const struct sheet_row *row, const char **label)
{
    bool has_number = false;
    *label = "";
    for (size_t i = 0; i < row->count; i++) {
        const char *text = cell_at (row, i);
        if (text[0] == '\0')
            continue;
        if (i >= job->columns_count || (identifies_row (job->columns[i].meaning) && !words_mention (CLEAR_WORDS, text)))
            return false;
        if (columns_is_amount (text) || strcmp (text, SHEET_NOT_CALCULATED) == 0)
            has_number = true;
        else if ((*label)[0] == '\0')
            *label = text;
        else
            return false;
    }
    return has_number;
}

static const char *describe_sum (struct job *job, const char *label)
{
    return label[0] == '\0' ? "a row with only numbers is taken as a total"
                            : pool_format (&job->pool, "\"%s\" is a total of other rows", report_clip (job, label));
}

/* ---- bookings */

/* A row that was written with another separator is one cell too. */
static bool is_title (const char *text)
{
    const char *separator = strpbrk (text, ",;|\t");
    return separator == NULL || strchr (separator + 1, *separator) == NULL || strpbrk (text, "0123456789") == NULL;
}

/* Why the row is left out, or NULL. */
static const char *check_booking (struct job *job, const struct sheet_row *row)
{
    const char *label = cell_only_text (row);
    if (label != NULL && is_title (label))
        return pool_format (
            &job->pool, "\"%s\" is alone in its row, and is taken as a title", report_clip (job, label));
    if (!has_form_of_sum (job, row, &label) || columns_is_date (cell_of (job, row, MEANING_ARRIVAL)) ||
        columns_is_date (label))
        return NULL;
    /* With a length, it may be a stay whose arrival is missing or mistyped. */
    bool has_length = false, names_stays = false;
    for (size_t i = 0; i < job->columns_count; i++) {
        enum meaning meaning = job->columns[i].meaning;
        has_length =
            has_length || (meaning >= MEANING_DEPARTURE && meaning <= MEANING_MINUTES && cell_at (row, i)[0] != '\0');
        names_stays = names_stays || identifies_row (meaning);
    }
    bool is_sum = !has_length || words_mention (CLEAR_WORDS, label) ||
                  (names_stays && label[0] == '\0' && !cell_says (job, row, MEANING_ARRIVAL));
    return is_sum && job_has (job, MEANING_ARRIVAL) ? describe_sum (job, label) : NULL;
}

/* ---- offers */

static bool adds_up (const struct job *job, const struct sheet_row *row, const struct sums *sums, size_t rows_min)
{
    for (size_t i = 0; i < row->count; i++)
        if (columns_is_amount (row->cells[i]) ? cell_magnitude (job, row->cells[i], "EUR") != sums->of[i]
                                              : strcmp (row->cells[i], SHEET_NOT_CALCULATED) == 0)
            return false;
    return sums->rows >= rows_min;
}

/* The same for an offer. It needs no more than a text and a number, so only arithmetic tells it from a sum. */
static const char *check_offer (struct job *job, const struct sheet_row *row, struct tally *tally)
{
    const char *label = "";
    bool has_names = job_has (job, MEANING_NAME) || job_has (job, MEANING_ROOM);
    bool is_sum = has_form_of_sum (job, row, &label) &&
                  (label[0] == '\0' ? has_names : words_mention (CLEAR_WORDS, label)) &&
                  (adds_up (job, row, &tally->section, tally->has_sums ? 1 : 2) || adds_up (job, row, &tally->all, 2));
    tally->has_sums = tally->has_sums || is_sum;
    if (is_sum || cell_only_text (row) != NULL || totals_word (job, row) != NULL) {
        tally->section = (struct sums){0};
        return is_sum ? describe_sum (job, label) : NULL;
    }
    for (size_t i = 0; i < row->count; i++) {
        uint64_t number = cell_magnitude (job, row->cells[i], "EUR");
        tally->all.of[i] += number;
        tally->section.of[i] += number;
    }
    tally->all.rows++;
    tally->section.rows++;
    return NULL;
}

void totals_skip (struct job *job)
{
    struct sheet_row *rows = job->sheet.rows + (job->sheet.count - job->rows_count);
    const char **reasons = pool_alloc (&job->pool, job->rows_count * sizeof (const char *));
    struct tally tally = {0};
    size_t kept = 0;
    bool has_data = false;
    for (size_t i = 0; i < job->rows_count; i++) {
        reasons[i] =
            job->options->table == HEADING_OFFERS ? check_offer (job, &rows[i], &tally) : check_booking (job, &rows[i]);
        has_data = has_data || reasons[i] == NULL;
    }
    if (!has_data)
        return; /* the later steps say what such a file lacks */
    for (size_t i = 0; i < job->rows_count; i++)
        if (reasons[i] == NULL)
            rows[kept++] = rows[i];
        else
            report_add (job, "skipped", &rows[i], reasons[i]);
    job->sheet.count -= job->rows_count - kept;
    job->rows_count = kept;
}
