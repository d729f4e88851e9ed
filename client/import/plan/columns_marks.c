/* Menus with a column that says what each row is: "Category" for a section, and one other word for all dishes. */
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"

static bool is_section_mark (const char *text)
{
    return words_match ("category section kategorie rubrik categorie categoria kategoria seccion sezione", text);
}

static bool marks_rows (const struct job *job, size_t column)
{
    const char *dish_mark = NULL;
    bool has_sections = false;
    for (size_t i = 0; i < job->rows_count; i++) {
        const struct sheet_row *row = &job->rows[i];
        const char *mark = cell_at (row, column);
        if (strcmp (mark, job->columns[column].heading) == 0)
            continue; /* repeated headings */
        if (is_section_mark (mark)) {
            has_sections = true;
        } else if (columns_is_amount (cell_at (row, offers_price_column (job, row)))) {
            if (dish_mark != NULL && strcmp (dish_mark, mark) != 0)
                return false;
            dish_mark = mark;
        }
    }
    return has_sections && dish_mark != NULL;
}

bool columns_marks_section (const struct job *job, const struct sheet_row *row)
{
    return job->has_marks && is_section_mark (cell_at (row, job->marks));
}

static bool is_named_by_section (const struct job *job, size_t column)
{
    for (size_t i = 0; i < job->rows_count; i++)
        if (columns_marks_section (job, &job->rows[i]) && cell_at (&job->rows[i], column)[0] != '\0')
            return true;
    return false;
}

/* Several price columns are sizes if rows of sections give each a name. */
static void settle_sizes (struct job *job)
{
    size_t count = 0;
    for (size_t i = 0; i < job->columns_count; i++) {
        if (job->columns[i].meaning != MEANING_PRICE)
            continue;
        if (job->columns[i].answered || !is_named_by_section (job, i))
            return;
        count++;
    }
    for (size_t i = 0; i < job->columns_count && count > 1; i++)
        if (job->columns[i].meaning == MEANING_PRICE)
            columns_set (job, i, MEANING_SIZE_PRICE, "the rows of the sections name the sizes");
}

void columns_settle_marks (struct job *job)
{
    size_t column = job->column_of[MEANING_SECTION];
    if (job->kind != OFFER_KIND_DISH || column == NO_COLUMN || job->columns[column].answered ||
        !marks_rows (job, column))
        return;
    job->has_marks = true;
    job->marks = column;
    columns_set (job, column, MEANING_IGNORE, "it only says which rows are sections");
    settle_sizes (job);
}
