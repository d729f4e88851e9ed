/* Where the table begins, what its headings and the user's answers say, and which columns are missing. */
#include <stdlib.h>
#include <strings.h>

#include "client/formats/text.h"
#include "client/import/cells/day.h"
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/plan/job.h"

#define SCORED_COLUMNS_MAX 64

/* ---- values */

bool columns_is_amount (const char *text)
{
    struct amount amount;
    return amount_parse (text, &amount);
}

bool columns_is_price (const char *text)
{
    struct amount_list list;
    return columns_is_amount (text) || amount_list_parse (text, &list);
}

bool columns_is_flag (const char *text)
{
    return words_mean_yes (text) || words_mean_no (text);
}

bool columns_is_count (const char *text)
{
    uint64_t count;
    return amount_count (text, MONEY_POINT_UNKNOWN, true, &count) != MONEY_NONE || words_match ("unlimited", text);
}

bool columns_is_date (const char *text)
{
    struct date date;
    return day_read (text, DATE_ORDER_UNKNOWN, &date) != DATE_NONE;
}

bool columns_is_words (const char *text)
{
    return !columns_is_amount (text) && !columns_is_date (text) && !values_is_link (text) && !columns_is_flag (text);
}

bool columns_has_sign (const char *text)
{
    struct amount amount;
    return amount_parse (text, &amount) && amount.currencies != NULL;
}

bool columns_is_distinctive (const char *text)
{
    return strlen (text) > (columns_is_count (text) ? 2U : 1U);
}

const struct sheet_row *columns_find_own_room (struct job *job, size_t column)
{
    const struct sheet_row *first = NULL;
    size_t filled = 0, named = 0;
    bool has_rooms = false;
    for (size_t i = 0; i < job->businesses[0]->offers_count; i++)
        has_rooms = has_rooms || job->businesses[0]->offers[i]->units > 0;
    for (size_t i = 0; has_rooms && i < job->rows_count && filled < COLUMNS_SAMPLE_ROWS; i++) {
        const char *text = cell_at (&job->rows[i], column);
        filled += text[0] != '\0';
        if (text[0] != '\0' && business_unit (job, job->businesses[0], text) != NULL && named++ == 0)
            first = &job->rows[i];
    }
    return 2 * named > filled ? first : NULL;
}

bool columns_mostly (const struct job *job, size_t column, bool (*test) (const char *text))
{
    size_t filled = 0, passed = 0;
    for (size_t i = 0; i < job->rows_count && filled < COLUMNS_SAMPLE_ROWS; i++) {
        const char *text = cell_at (&job->rows[i], column);
        if (text[0] == '\0' || strcmp (text, job->columns[column].heading) == 0)
            continue;
        filled++;
        passed += test (text);
    }
    return 2 * passed > filled;
}

bool columns_any (const struct job *job, size_t column, bool (*test) (const char *text))
{
    for (size_t i = 0; i < job->rows_count; i++)
        if (test (cell_at (&job->rows[i], column)))
            return true;
    return false;
}

size_t columns_distinct (const struct job *job, size_t column, size_t most)
{
    json_t *seen = json_object ();
    for (size_t i = 0; i < job->rows_count && json_object_size (seen) < most; i++)
        if (cell_at (&job->rows[i], column)[0] != '\0')
            map_set (seen, cell_at (&job->rows[i], column), i);
    size_t count = json_object_size (seen);
    json_decref (seen);
    return count;
}

/* ---- the headings */

static size_t filled_cells (const struct sheet_row *row)
{
    size_t count = 0;
    for (size_t i = 0; i < row->count; i++)
        count += row->cells[i][0] != '\0';
    return count;
}

static size_t count_values (const struct sheet_row *row)
{
    size_t count = 0;
    for (size_t i = 0; i < row->count && i < SCORED_COLUMNS_MAX; i++)
        count += columns_is_amount (row->cells[i]) || columns_is_date (row->cells[i]);
    return count;
}

/* The first heading may follow a label, as in "# Format: number". */
static const char *heading_at (enum heading_table table, const struct sheet_row *row, size_t index)
{
    const char *text = sheet_cell (row, index), *colon = strchr (text, ':');
    if (index > 0 || colon == NULL || heading_read (table, text).fit != HEADING_UNKNOWN)
        return text;
    const char *rest = colon + 1 + strspn (colon + 1, " ");
    return heading_read (table, rest).fit != HEADING_UNKNOWN ? rest : text;
}

int columns_score (const struct sheet_row *row, void *job)
{
    enum heading_table table = ((const struct job *) job)->options->table;
    size_t values = count_values (row);
    int score = -2 * (int) values;
    bool has_price = false, has_clear = false;
    for (size_t i = 0; i < row->count && i < SCORED_COLUMNS_MAX; i++) {
        struct heading heading = heading_read (table, heading_at (table, row, i));
        score += heading.fit >= HEADING_CLOSE ? 2 : heading.fit != HEADING_UNKNOWN;
        has_clear = has_clear || (heading.fit >= HEADING_CLOSE && heading.meaning != MEANING_ALLERGEN);
        has_price = has_price || heading.meaning == MEANING_PRICE ||
                    (heading.meaning == MEANING_WEEKDAY_PRICE && heading_mentions_price (row->cells[i]));
    }
    /* "Pizza, Food, 250" is a dish, and so is "Tea, Milk, Large". */
    return table == HEADING_OFFERS && (values > 0 || !has_clear) && !has_price && score > 0 ? 0 : score;
}

/* The row with the most known headings; otherwise the widest one above the first number. SIZE_MAX: there is none. */
static size_t find_headings (struct job *job)
{
    size_t found = SIZE_MAX, widest = SIZE_MAX, width = 1, rows_with_values = 0;
    int best = 0;
    for (size_t i = 0; i < job->sheet.count && i < SHEET_TITLE_ROWS_MAX; i++) {
        const struct sheet_row *row = &job->sheet.rows[i];
        size_t filled = filled_cells (row);
        int score = columns_score (row, job) - (filled < 2 && i > 0 ? 2 : 0) - (rows_with_values > 0 ? 2 : 0);
        if (score > best) {
            best = score;
            found = i;
        }
        rows_with_values += filled > 1 && count_values (row) > 0;
        if (rows_with_values == 0 && filled > width) {
            width = filled;
            widest = i;
        }
    }
    if (found == SIZE_MAX)
        return widest;
    const struct sheet_row *row = &job->sheet.rows[found];
    bool is_title =
        filled_cells (row) < 2 && (widest != SIZE_MAX || (rows_with_values > 0 && row->cells[0][0] != '\0'));
    return is_title ? widest : found;
}

void columns_set (struct job *job, size_t column, enum meaning meaning, const char *reason)
{
    job->columns[column].meaning = meaning;
    job->columns[column].reason = reason;
    for (size_t i = 0; i < MEANINGS; i++)
        job->column_of[i] = NO_COLUMN;
    for (size_t i = job->columns_count; i-- > 0;)
        if (job->columns[i].meaning < MEANINGS)
            job->column_of[job->columns[i].meaning] = i;
}

static void read_heading (struct job *job, size_t index)
{
    struct column *column = &job->columns[index];
    column->heading = job->headings != NULL ? heading_at (job->options->table, job->headings, index) : "";
    bool names_it = column->heading[0] != '\0' && strlen (column->heading) < WORDS_SIZE / 2;
    for (size_t i = 0; i < job->columns_count && names_it; i++)
        names_it = i == index || strcasecmp (sheet_cell (job->headings, i), column->heading) != 0;
    column->title = names_it ? column->heading : pool_format (&job->pool, "#%zu", index + 1);
    struct heading heading = heading_read (job->options->table, column->heading);
    column->fit = heading.fit;
    if (heading.fit != HEADING_UNKNOWN)
        amount_currency_in (column->heading, &column->sign);
    columns_set (job, index, heading.meaning, NULL);
}

static const char *list_columns (struct job *job)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    for (size_t i = 0; i < job->columns_count; i++)
        fprintf (out, "%s%s", i > 0 ? ", " : "", report_clip (job, job->columns[i].title));
    return pool_adopt (&job->pool, text_end (&pieces));
}

static enum meaning meaning_named (const struct job *job, const char *name)
{
    char key[WORDS_SIZE], other[WORDS_SIZE];
    words_key (name, key);
    for (enum meaning meaning = 0; meaning < MEANINGS; meaning++)
        if ((meanings[meaning].tables & job->options->table) != 0 &&
            strcmp (words_key (meanings[meaning].name, other), key) == 0)
            return meaning;
    struct heading heading = heading_read (job->options->table, name); /* "rooms" for units */
    return heading.fit == HEADING_EXACT && heading.meaning < MEANINGS ? heading.meaning : MEANINGS;
}

size_t columns_find (struct job *job, const char *name)
{
    size_t index = name[0] == '#' ? strtoul (name + 1, NULL, 10) - 1 : NO_COLUMN;
    for (size_t i = 0; i < job->columns_count && index >= job->columns_count; i++)
        if (text_same (job->columns[i].heading, name) ||
            (job->headings != NULL && text_same (sheet_cell (job->headings, i), name)))
            index = i;
    if (index < job->columns_count)
        return index;
    report_refuse (job, IMPORT_BAD_OPTION,
        pool_format (
            &job->pool, "the file has no column \"%s\"; it has %s", report_clip (job, name), list_columns (job)));
    return NO_COLUMN;
}

static bool take_answer (struct job *job, const char *answer)
{
    const char *equals = strrchr (answer, '=');
    enum meaning meaning = equals != NULL ? meaning_named (job, equals + 1) : MEANINGS;
    if (meaning == MEANINGS)
        return report_refuse (job, IMPORT_BAD_OPTION,
            pool_format (&job->pool,
                "\"%s\" does not say what a column means; write HEADING=MEANING, such as capacity=people or id=ignore",
                report_clip (job, answer)));
    size_t index = columns_find (job, pool_copy (&job->pool, answer, (size_t) (equals - answer)));
    if (index == NO_COLUMN)
        return false;
    job->columns[index].answered = true;
    columns_set (job, index, meaning, "as answered");
    return true;
}

bool columns_read (struct job *job)
{
    size_t at = find_headings (job), first = at == SIZE_MAX ? 0 : at + 1;
    job->headings = at != SIZE_MAX ? &job->sheet.rows[at] : NULL;
    job->rows = job->sheet.rows + first;
    job->rows_count = job->sheet.count - first;
    if (job->rows_count == 0)
        return report_refuse (job, IMPORT_BAD_FILE, "the file has no rows below its headings");
    for (size_t i = 0; i + 1 < first; i++)
        report_add (job, "skipped", &job->sheet.rows[i], "above the headings");
    job->columns_count = job->headings != NULL ? job->headings->count : 0;
    /* In a CSV file, a cell beyond the headings shows a separator that needed quotes. */
    for (size_t i = 0; i < job->rows_count && (job->headings == NULL || job->sheet.separator == '\0'); i++)
        if (job->rows[i].count > job->columns_count)
            job->columns_count = job->rows[i].count;
    job->columns = pool_alloc (&job->pool, job->columns_count * sizeof *job->columns);
    for (size_t i = 0; i < job->columns_count; i++)
        read_heading (job, i);
    for (size_t i = 0; i < job->options->columns_count; i++)
        if (!take_answer (job, job->options->columns[i]))
            return false;
    return true;
}

/* ---- missing columns */

static const char *example_of (struct job *job, size_t column)
{
    for (size_t i = 0; i < job->rows_count; i++)
        if (cell_at (&job->rows[i], column)[0] != '\0' && (job->columns_count < 2 || filled_cells (&job->rows[i]) > 1))
            return report_clip (job, cell_at (&job->rows[i], column));
    return "";
}

void columns_choice (struct job *job, json_t *choices, size_t column, enum meaning meaning, const char *label)
{
    const char *title = job->columns[column].title;
    if (label == NULL)
        label = pool_format (&job->pool, "%s (%s)", title, example_of (job, column));
    report_choice (choices, label, "column", pool_format (&job->pool, "%s=%s", title, meanings[meaning].name));
}

static size_t find_candidates (struct job *job, enum meaning meaning, size_t candidates[SHEET_COLUMNS_MAX])
{
    bool is_date = meaning == MEANING_ARRIVAL || meaning == MEANING_DEPARTURE;
    size_t count = 0;
    if (meaning == MEANING_NAME)
        return columns_name_candidates (job, candidates);
    if (meaning == MEANING_PRICE)
        return columns_price_candidates (job, candidates);
    for (size_t i = 0; i < job->columns_count; i++)
        if (!job->columns[i].answered &&
            (job->columns[i].meaning == MEANING_IGNORE ||
                (meaning == MEANING_OFFER &&
                    business_offer (job, job->businesses[0], example_of (job, i), NULL) != NULL)) &&
            (columns_mostly (job, i, is_date ? columns_is_date : columns_is_words) ||
                (meaning == MEANING_OFFER && columns_find_own_room (job, i) != NULL)))
            candidates[count++] = i;
    return count;
}

static bool has_a_price (const char *text)
{
    struct amount_phrase phrase;
    return (columns_is_price (text) && !columns_is_amount (text)) ||
           (amount_phrase_parse (text, &phrase) && columns_has_sign (phrase.price));
}

static bool may_be_name (const char *text)
{
    return columns_is_words (text) && !values_is_room_status (text);
}

/* When no column looks right, those that a person may still choose. */
static size_t find_last_resorts (const struct job *job, enum meaning meaning, size_t candidates[SHEET_COLUMNS_MAX])
{
    size_t count = 0;
    for (size_t i = 0; i < job->columns_count; i++) {
        const struct column *column = &job->columns[i];
        bool is_free = !column->answered && column->meaning == MEANING_IGNORE;
        bool may_be_price = column->heading[0] == '\0' || heading_mentions_price (column->heading);
        if (meaning == MEANING_NAME ? (is_free || (column->meaning == MEANING_SECTION && !column->answered)) &&
                                          columns_mostly (job, i, may_be_name) && !columns_has_occupants (job, i)
                                    : meaning == MEANING_PRICE && is_free &&
                                          (columns_mostly (job, i, has_a_price) ||
                                              (may_be_price && columns_mostly (job, i, columns_is_amount) &&
                                                  !columns_mostly (job, i, columns_is_flag))))
            candidates[count++] = i;
    }
    return count;
}

bool columns_is_asked (struct job *job, enum meaning meaning)
{
    return map_get (job->asked, pool_format (&job->pool, "Which column has %s?", meanings[meaning].label)) != SIZE_MAX;
}

bool columns_show_prices (const struct job *job)
{
    size_t candidates[SHEET_COLUMNS_MAX], count = columns_price_candidates (job, candidates);
    if (job->headings == NULL)
        return count > 0;
    return count == 1 && job->columns[candidates[0]].fit == HEADING_UNKNOWN &&
           columns_mostly (job, candidates[0], columns_has_sign);
}

/* Whether the only column with amounts may be taken without a question. Plain numbers below an unknown heading could be
 * anything, so they never replace the price of an existing offer. */
static bool is_surely_price (struct job *job, size_t index)
{
    const struct column *column = &job->columns[index];
    if (job->headings == NULL || columns_mostly (job, index, columns_has_sign))
        return true;
    if (column->fit != HEADING_UNKNOWN || heading_denies_price (column->heading) || job->distinct_providers > 1)
        return false;
    for (size_t i = 0; i < job->rows_count; i++)
        if (business_offer (job, job->businesses[0], cell_of (job, &job->rows[i], MEANING_NAME), NULL) != NULL)
            return false;
    return true;
}

bool columns_require (struct job *job, enum meaning meaning)
{
    size_t candidates[SHEET_COLUMNS_MAX];
    if (job_has (job, meaning))
        return true;
    size_t count = find_candidates (job, meaning, candidates);
    if (count == 0 && meaning == MEANING_NAME && job_has (job, MEANING_ROOM))
        return true; /* the offers are named after the rooms */
    bool is_clear = count == 1;
    if (count == 0)
        count = find_last_resorts (job, meaning, candidates);
    if (count == 0 && job->columns_count == 1)
        return report_refuse (job, IMPORT_BAD_FILE,
            pool_format (&job->pool,
                "a column for %s is missing; the file has only one column, %s; separate the cells with commas, "
                "semicolons or tabs",
                meanings[meaning].label, list_columns (job)));
    if (count == 0)
        return report_refuse (job, IMPORT_BAD_FILE,
            pool_format (&job->pool, "a column for %s is missing; the file has %s", meanings[meaning].label,
                list_columns (job)));
    if (is_clear && job->columns[candidates[0]].fit != HEADING_DOUBTFUL &&
        job->columns[candidates[0]].meaning != MEANING_WEEKEND_PRICE &&
        (meaning == MEANING_NAME || (meaning == MEANING_PRICE && is_surely_price (job, candidates[0])))) {
        columns_set (job, candidates[0], meaning,
            meaning == MEANING_NAME ? "it is the only column with names" : "it is the only column with amounts");
        return true;
    }
    json_t *choices = report_ask (job, pool_format (&job->pool, "Which column has %s?", meanings[meaning].label));
    for (size_t i = 0; i < count; i++)
        columns_choice (job, choices, candidates[i], meaning, NULL);
    return false;
}

void columns_report (struct job *job)
{
    for (size_t i = 0; i < job->columns_count; i++) {
        const struct column *column = &job->columns[i];
        const char *example = example_of (job, i);
        if (column->heading[0] == '\0' && example[0] == '\0')
            continue;
        bool open = column->meaning >= MEANINGS;
        bool is_unnamed = column->meaning == MEANING_IGNORE && column->reason == NULL && column->heading[0] == '\0';
        enum meaning use = column->meaning == MEANING_IGNORE ? column->suggestion : MEANING_IGNORE;
        if (use == MEANING_IGNORE && job->options->table == HEADING_OFFERS && job_goes_on (job))
            use = columns_suggest (job, i);
        json_array_append_new (json_object_get (job->report, "columns"),
            json_pack ("{s:i, s:s, s:s*, s:s, s:s*, s:s, s:o*}", "number", (int) i + 1, "heading",
                report_clip (job, column->title), "meaning", open ? NULL : meanings[column->meaning].name, "label",
                open ? "not decided" : meanings[column->meaning].label, "reason",
                is_unnamed ? "it has no heading" : column->reason, "example", example, "suggestion",
                use == MEANING_IGNORE
                    ? NULL
                    : json_pack ("{s:s, s:s, s:s}", "label", meanings[use].label, "option", "column", "value",
                          pool_format (&job->pool, "%s=%s", column->title, meanings[use].name))));
    }
    for (enum meaning meaning = 0; meaning < MEANINGS; meaning++)
        if ((meanings[meaning].tables & job->options->table) != 0)
            json_array_append_new (json_object_get (job->report, "meanings"),
                json_pack ("{s:s, s:s}", "name", meanings[meaning].name, "label", meanings[meaning].label));
}
