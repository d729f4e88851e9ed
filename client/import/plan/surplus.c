/* Joins the cells of a CSV row that has more cells than headings, because a text with the separator in it has no
 * quotes. A row that can be joined in several ways, or in none, stays as it is and is reported later. */
#include <ctype.h>

#include "client/formats/text.h"
#include "client/import/cells/allergens.h"
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/plan/job.h"

#define CELLS_MAX 63 /* a set of cells is a uint64_t */

struct shape {
    bool (*test) (const char *text); /* that the column's values pass, or NULL */
    bool is_text;
};

/* `regular` has only the rows without surplus cells. */
static struct shape shape_of (const struct job *regular, size_t column)
{
    static bool (*const tests[]) (const char *) = {columns_is_price, columns_is_flag, values_is_link, columns_is_date};
    enum meaning meaning = regular->columns[column].meaning;
    if (meaning == MEANING_PRICE || meaning == MEANING_PRICE_MINOR)
        return (struct shape){.test = columns_is_price};
    for (size_t i = 0; i < sizeof tests / sizeof *tests; i++)
        if (columns_mostly (regular, column, tests[i]))
            return (struct shape){.test = tests[i]};
    return (struct shape){.is_text = meaning == MEANING_NAME || meaning == MEANING_DESCRIPTION ||
                                     meaning == MEANING_ALLERGENS || meaning == MEANING_SECTION ||
                                     meaning == MEANING_OPEN_TYPE || meaning == MEANING_IGNORE};
}

static bool has_cell (uint64_t cells, size_t index)
{
    return (cells >> index & 1) != 0;
}

/* Whether the separator before this cell stands between digits, as in "6,50". */
static bool splits_number (const struct sheet_row *row, size_t index)
{
    if (index == 0 || index >= row->count || has_cell (row->spaced, index))
        return false;
    const char *before = row->cells[index - 1], *after = row->cells[index];
    return before[0] != '\0' && isdigit ((unsigned char) before[strlen (before) - 1]) &&
           (isdigit ((unsigned char) after[0]) || after[0] == '-');
}

/* Whether every column gets a value of its shape if each cell of `joined` continues the one before it. */
static bool fits (const struct job *job, const struct shape *shapes, const struct sheet_row *row, uint64_t joined)
{
    for (size_t i = 0, column = 0; i < row->count; i++) {
        const char *text = cell_at (row, i);
        bool continues = has_cell (joined, i), goes_on = has_cell (joined, i + 1);
        column += i > 0 && !continues;
        const struct shape *shape = &shapes[column];
        bool cuts_number = (!continues && splits_number (row, i)) || (!goes_on && splits_number (row, i + 1));
        if ((continues || goes_on) && (!shape->is_text || cuts_number))
            return false;
        if (shape->is_text && columns_is_amount (text) && (i > 0 || goes_on))
            return false; /* it may be half of a price, unless it numbers the row */
        if (text[0] == '\0' ? job->columns[column].meaning == MEANING_PRICE
                            : shape->test != NULL && !shape->test (text))
            return false;
    }
    return true;
}

/* Whether the text before the allergens would end in one of them. */
static bool takes_allergen (const struct job *job, const struct sheet_row *row, size_t column, size_t surplus)
{
    uint64_t set;
    return job->column_of[MEANING_ALLERGENS] == column + 1 && allergens_read (row->cells[column + surplus], &set);
}

/* The cells that continue the one before them; 0 if that is not clear. */
static uint64_t find_joined (const struct job *job, const struct shape *shapes, const struct sheet_row *row)
{
    size_t surplus = row->count - job->columns_count;
    uint64_t found = 0;
    /* People write a space after a comma in a text, but not after a separator. */
    if (job->headings->spaced == 0 && (size_t) __builtin_popcountll (row->spaced) == surplus &&
        row->spaced >> row->count == 0 && fits (job, shapes, row, row->spaced))
        return row->spaced;
    for (size_t column = 0; column < job->columns_count; column++) {
        uint64_t joined = ((UINT64_C (1) << surplus) - 1) << (column + 1);
        if (!shapes[column].is_text || !fits (job, shapes, row, joined) || takes_allergen (job, row, column, surplus))
            continue;
        if (found != 0)
            return 0;
        found = joined;
    }
    return found;
}

static void join (struct job *job, struct sheet_row *row, uint64_t joined)
{
    const char **cells = pool_alloc (&job->pool, job->columns_count * sizeof *cells);
    for (size_t i = 0, column = 0; column < job->columns_count; column++) {
        cells[column] = row->cells[i++];
        if (!has_cell (joined, i))
            continue;
        struct text_pieces pieces;
        FILE *out = text_begin (&pieces);
        fputs (cells[column], out);
        for (; has_cell (joined, i); i++)
            if (row->cells[i][0] != '\0')
                fprintf (out, "%c%s%s", job->sheet.separator, splits_number (row, i) ? "" : " ", row->cells[i]);
        cells[column] = pool_adopt (&job->pool, text_end (&pieces));
        report_add (job, "notes", row,
            pool_format (&job->pool,
                "These rows have more cells than columns. The surplus is read as part of the column \"%s\".",
                report_clip (job, job->columns[column].title)));
    }
    *row = (struct sheet_row){.line = row->line, .count = (uint32_t) job->columns_count, .cells = cells};
}

/* Empty cells at the end are only padding, unless a text has pushed the price out of its column. */
static bool has_surplus (const struct job *job, const struct sheet_row *row)
{
    for (size_t i = job->columns_count; i < row->count; i++)
        if (row->cells[i][0] != '\0')
            return true;
    return row->count > job->columns_count && cell_says (job, row, MEANING_PRICE) &&
           !columns_is_price (cell_of (job, row, MEANING_PRICE));
}

/* Whether the row has one cell too many, and its price may go on in the next one, as in "20,50". */
static bool may_have_cents (const struct job *job, const struct sheet_row *row)
{
    size_t price = job->column_of[MEANING_PRICE];
    if (job->sheet.separator != ',' || price == NO_COLUMN || row->count != job->columns_count + 1)
        return false;
    const char *whole = row->cells[price], *cents = row->cells[price + 1];
    return splits_number (row, price + 1) && whole[strspn (whole, "0123456789")] == '\0' && strlen (cents) == 2 &&
           strspn (cents, "0123456789") == 2;
}

/* Only cents are written as "00" or "05". Without such a row, an empty last cell may as well be padding. */
static void join_cents (struct job *job, struct sheet_row *rows)
{
    size_t price = job->column_of[MEANING_PRICE];
    bool shown = false;
    for (size_t i = 0; i < job->rows_count; i++)
        shown = shown || (may_have_cents (job, &rows[i]) && rows[i].cells[price + 1][0] == '0');
    for (size_t i = 0; i < job->rows_count; i++) {
        if (!may_have_cents (job, &rows[i]))
            continue;
        if (shown)
            join (job, &rows[i], UINT64_C (1) << (price + 1));
        else if (!has_surplus (job, &rows[i]))
            report_add (job, "notes", &rows[i],
                "These rows have an empty cell beyond the headings. If their prices have a decimal comma, put quotes "
                "around them.");
    }
}

/* Without headings: rows of different widths that all have one width if each comma before a space is part of a text. */
static void join_spaced (struct job *job, struct sheet_row *rows)
{
    size_t width = rows[0].count - (size_t) __builtin_popcountll (rows[0].spaced);
    bool differ = false;
    for (size_t i = 0; i < job->rows_count; i++) {
        if (rows[i].spaced >> rows[i].count != 0 ||
            rows[i].count - (size_t) __builtin_popcountll (rows[i].spaced) != width)
            return;
        for (size_t k = 1; k < rows[i].count; k++)
            if (has_cell (rows[i].spaced, k) &&
                (columns_is_amount (rows[i].cells[k]) || columns_is_amount (rows[i].cells[k - 1])))
                return;
        differ = differ || rows[i].count != rows[0].count;
    }
    if (!differ || width < 2)
        return;
    job->columns_count = width;
    columns_set (job, 0, job->columns[0].meaning, job->columns[0].reason); /* forgets answers about the others */
    for (size_t i = 0; i < job->rows_count; i++)
        if (rows[i].spaced != 0)
            join (job, &rows[i], rows[i].spaced);
}

void surplus_join (struct job *job)
{
    if (job->sheet.separator == '\0' || job->columns_count >= CELLS_MAX)
        return;
    struct sheet_row *rows = job->sheet.rows + (job->sheet.count - job->rows_count);
    if (job->headings == NULL) {
        join_spaced (job, rows);
        return;
    }
    join_cents (job, rows);
    struct sheet_row *sample = pool_alloc (&job->pool, COLUMNS_SAMPLE_ROWS * sizeof *sample);
    struct job regular = {.rows = sample, .columns = job->columns};
    struct shape shapes[CELLS_MAX] = {{0}};
    for (size_t i = 0; i < job->rows_count && regular.rows_count < COLUMNS_SAMPLE_ROWS; i++)
        if (!has_surplus (job, &rows[i]))
            sample[regular.rows_count++] = rows[i];
    for (size_t i = 0; i < job->columns_count; i++)
        shapes[i] = shape_of (&regular, i);
    for (size_t i = 0; i < job->rows_count; i++) {
        bool may_join = rows[i].count <= CELLS_MAX && has_surplus (job, &rows[i]);
        uint64_t joined = may_join ? find_joined (job, shapes, &rows[i]) : 0;
        if (joined != 0)
            join (job, &rows[i], joined);
    }
}
