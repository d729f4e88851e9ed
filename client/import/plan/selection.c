/* A file about several businesses, of which one is imported. */
#include "client/formats/text.h"
#include "client/import/plan/job.h"

#define CHOICES_MAX 20

bool selection_apply (struct job *job)
{
    const char *only = job->options->only, *equals = only != NULL ? strchr (only, '=') : NULL;
    if (only == NULL)
        return true;
    if (equals == NULL)
        return report_refuse (job, IMPORT_BAD_OPTION, "the option only must be HEADING=VALUE, such as hotel_id=3");
    size_t column = columns_find (job, pool_copy (&job->pool, only, (size_t) (equals - only)));
    if (column == NO_COLUMN)
        return false;
    const char *why =
        pool_format (&job->pool, "%s is not \"%s\"", job->columns[column].title, report_clip (job, equals + 1));
    struct sheet_row *rows = job->sheet.rows + (job->sheet.count - job->rows_count);
    size_t kept = 0;
    for (size_t i = 0; i < job->rows_count; i++)
        if (text_same (sheet_cell (&rows[i], column), equals + 1))
            rows[kept++] = rows[i];
        else
            report_add (job, "skipped", &rows[i], why);
    job->sheet.count -= job->rows_count - kept;
    job->rows_count = kept;
    return kept > 0 ||
           report_refuse (job, IMPORT_BAD_OPTION, pool_format (&job->pool, "no row has %s", report_clip (job, only)));
}

static bool names_strangers (struct job *job, size_t index)
{
    const struct column *column = &job->columns[index];
    if (column->meaning != MEANING_PROVIDER)
        return !column->answered && heading_is_business_id (column->heading);
    for (size_t i = 0; i < job->rows_count; i++)
        if (cell_at (&job->rows[i], index)[0] != '\0' && business_is_known (job, cell_at (&job->rows[i], index)))
            return false;
    return job->options->provider != NULL;
}

static void ask (struct job *job, size_t column, size_t count)
{
    const char *title = job->columns[column].title;
    json_t *seen = map_new (job);
    json_t *choices = report_ask (
        job, pool_format (&job->pool, "The column \"%s\" names %zu businesses. Which is yours?%s", title, count,
                 count > CHOICES_MAX ? " These are the first ones; any other value works too." : ""));
    for (size_t i = 0; i < job->rows_count && json_object_size (seen) < CHOICES_MAX; i++) {
        const char *value = cell_at (&job->rows[i], column);
        if (value[0] == '\0' || map_get (seen, value) != SIZE_MAX)
            continue;
        map_set (seen, value, i);
        report_choice (choices, report_clip (job, value), "only", pool_format (&job->pool, "%s=%s", title, value));
    }
    columns_choice (job, choices, column, MEANING_IGNORE, "all of them");
}

/* The name of a business is asked about in preference to its id, and an answer about either settles both. */
bool selection_ask (struct job *job)
{
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].answered &&
            heading_read (HEADING_OFFERS, job->columns[i].heading).meaning == MEANING_PROVIDER &&
            job->columns[i].meaning == MEANING_IGNORE)
            return false;
    for (size_t i = 0; i < job->columns_count; i++) {
        bool may_name = !job_has (job, MEANING_PROVIDER) || i == job->column_of[MEANING_PROVIDER];
        size_t count = may_name && names_strangers (job, i) ? columns_distinct (job, i, SHEET_ROWS_MAX) : 0;
        if (count > 1) {
            ask (job, i, count);
            return true;
        }
    }
    return false;
}
