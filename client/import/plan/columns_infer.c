/* Finds the columns of offers that no heading names, by their values. Each gets a reason that the preview shows, and
 * where two columns fit equally well, neither is taken, so that columns_require asks. */
#include <stdlib.h>

#include "client/import/cells/allergens.h"
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/plan/job.h"

#define SEARCHED_COLUMNS_MAX 16 /* where each column is compared with the others */
#define BEDS_MAX 12             /* smaller numbers in a room list are floors, beds or flags */

struct summary {
    size_t filled, distinct, mean_bytes;
};

static struct summary summary_of (const struct job *job, size_t column)
{
    struct summary summary = {.distinct = columns_distinct (job, column, COLUMNS_SAMPLE_ROWS)};
    for (size_t i = 0; i < job->rows_count && summary.filled < COLUMNS_SAMPLE_ROWS; i++) {
        size_t len = strlen (cell_at (&job->rows[i], column));
        summary.filled += len > 0;
        summary.mean_bytes += len;
    }
    summary.mean_bytes /= summary.filled > 0 ? summary.filled : 1;
    return summary;
}

static bool is_free (const struct job *job, size_t column)
{
    return job->columns[column].meaning == MEANING_IGNORE && !job->columns[column].answered;
}

static bool is_dishes (const struct job *job)
{
    return job->kind == OFFER_KIND_DISH;
}

/* ---- allergens */

static bool is_allergens (const char *text)
{
    uint64_t set = 0;
    return allergens_read (text, &set);
}

/* "Fish" alone may be a section or a dish, so some cell must have a list. */
static bool is_allergen_list (const char *text)
{
    return strpbrk (text, ",;|") != NULL && is_allergens (text);
}

void columns_infer_allergens (struct job *job)
{
    for (size_t i = 0; i < job->columns_count && is_dishes (job) && !job_has (job, MEANING_ALLERGENS); i++)
        if (is_free (job, i) && job->columns[i].heading[0] == '\0' && columns_mostly (job, i, is_allergens) &&
            columns_any (job, i, is_allergen_list))
            columns_set (job, i, MEANING_ALLERGENS, "its values are allergens");
}

/* ---- names */

void columns_infer_type (struct job *job)
{
    size_t found = NO_COLUMN;
    for (size_t i = 0; i < job->columns_count; i++) {
        enum meaning meaning = job->columns[i].meaning;
        if (meaning == MEANING_NAME || meaning == MEANING_OPEN_TYPE ||
            (meaning == MEANING_OPEN_ROOM && !columns_mostly (job, i, values_may_be_room_number)))
            return;
        if (found == NO_COLUMN && is_free (job, i) && columns_mostly (job, i, columns_is_words) &&
            columns_mostly (job, i, values_is_room_type))
            found = i;
    }
    if (found != NO_COLUMN)
        columns_set (job, found, MEANING_OPEN_TYPE, "its values are room types");
}

static bool is_roman (const char *text)
{
    return text[strspn (text, "IVX")] == '\0';
}

static bool is_portion (const char *text)
{
    return text[0] >= '0' && text[0] <= '9' && values_is_measure (text);
}

static bool may_name (const struct job *job, size_t column)
{
    const struct column *about = &job->columns[column];
    if ((!is_free (job, column) && (about->meaning != MEANING_DESCRIPTION || about->answered)) ||
        !columns_mostly (job, column, columns_is_words) || columns_mostly (job, column, values_is_code))
        return false;
    if (is_dishes (job))
        return !columns_mostly (job, column, values_is_section) && !columns_mostly (job, column, is_portion);
    return !columns_mostly (job, column, values_is_room_status) && !columns_mostly (job, column, is_roman) &&
           !columns_has_occupants (job, column);
}

size_t columns_name_candidates (const struct job *job, size_t candidates[SHEET_COLUMNS_MAX])
{
    struct summary summaries[SHEET_COLUMNS_MAX];
    size_t count = 0, kept = 0, most = 0;
    for (size_t i = 0; i < job->columns_count; i++) {
        if (!may_name (job, i))
            continue;
        summaries[count] = summary_of (job, i);
        most = summaries[count].distinct > most ? summaries[count].distinct : most;
        candidates[count++] = i;
    }
    /* Most dishes have names of their own, and rooms have at least two types. */
    size_t least = is_dishes (job) ? (2 * most + 2) / 3 : job->rows_count > 2 ? 2 : 1;
    for (size_t i = 0; i < count; i++)
        if (summaries[i].distinct >= least)
            candidates[kept++] = candidates[i];
    return kept;
}

void columns_infer_name (struct job *job)
{
    size_t candidates[SHEET_COLUMNS_MAX], named = 0, last_named = 0;
    if (job_has (job, MEANING_NAME) || (job_has (job, MEANING_ROOM) && job->headings != NULL))
        return;
    size_t count = columns_name_candidates (job, candidates);
    for (size_t i = 0; i < count; i++)
        if (heading_mentions_name (job->columns[candidates[i]].heading)) {
            named++;
            last_named = candidates[i];
        }
    if (named == 1)
        columns_set (job, last_named, MEANING_NAME, NULL);
    if (named == 1 || count < 2 || columns_keep_known_names (job, candidates, count) == 1 || named > 1)
        return;
    size_t bytes = summary_of (job, candidates[0]).mean_bytes;
    for (size_t i = 1; i < count; i++)
        if (2 * summary_of (job, candidates[i]).mean_bytes < 3 * bytes)
            return;
    columns_set (job, candidates[0], MEANING_NAME, "the other texts are longer, or repeat");
}

/* ---- sizes */

/* Whether some rows have the same name, section and description, and this column tells all of those apart. */
static bool tells_sizes_apart (struct job *job, size_t column)
{
    json_t *dishes = map_new (job), *sizes = map_new (job);
    bool repeats = false;
    for (size_t i = 0; i < job->rows_count && i < COLUMNS_SAMPLE_ROWS; i++) {
        const struct sheet_row *row = &job->rows[i];
        if (!cell_says (job, row, MEANING_NAME) || cell_at (row, column)[0] == '\0')
            continue;
        const char *dish = pool_format (&job->pool, "%s\n%s\n%s", report_clip (job, cell_of (job, row, MEANING_NAME)),
            report_clip (job, cell_of (job, row, MEANING_SECTION)),
            report_clip (job, cell_of (job, row, MEANING_DESCRIPTION)));
        const char *size = pool_format (&job->pool, "%s\n%s", dish, report_clip (job, cell_at (row, column)));
        if (map_get (sizes, size) != SIZE_MAX)
            return false;
        repeats = repeats || map_get (dishes, dish) != SIZE_MAX;
        map_set (dishes, dish, i);
        map_set (sizes, size, i);
    }
    return repeats;
}

void columns_infer_size (struct job *job)
{
    /* These may also head ingredients, a stock or the alcohol content, so the values must agree. */
    static const char headings[] = "volume volumen inhalt menge format inhoud pojemnosc objetosc objem volym "
                                   "capacidad capacita capacidade contenido contenuto tilavuus hacim объем";
    for (size_t i = 0; i < job->columns_count && i < SEARCHED_COLUMNS_MAX && !job_has (job, MEANING_SIZE); i++) {
        const struct column *column = &job->columns[i];
        bool is_open = column->meaning == MEANING_OPEN_CAPACITY || column->meaning == MEANING_OPEN_QUANTITY;
        if ((is_free (job, i) || is_open) && columns_mostly (job, i, values_is_size) &&
            (words_mention (headings, column->heading) || tells_sizes_apart (job, i)))
            columns_set (job, i, MEANING_SIZE, "its values are sizes");
    }
}

/* ---- the numbers of rooms */

static bool repeats_names (const struct job *job)
{
    if (!job_has (job, MEANING_NAME))
        return false;
    struct summary names = summary_of (job, job->column_of[MEANING_NAME]);
    return names.distinct < names.filled;
}

static bool has_amounts_beside (const struct job *job, size_t column)
{
    for (size_t i = 0; i < job->columns_count && i < SEARCHED_COLUMNS_MAX; i++)
        if (i != column && columns_mostly (job, i, columns_is_amount))
            return true;
    return false;
}

static bool may_number_rooms (const struct job *job, size_t i)
{
    const struct column *column = &job->columns[i];
    if (job->headings != NULL ? column->answered || (column->meaning != MEANING_OPEN_NUMBER &&
                                                        !(is_free (job, i) && heading_is_id (column->heading)))
                              : !is_free (job, i) || !has_amounts_beside (job, i))
        return false;
    struct summary summary = summary_of (job, i);
    return 4 * summary.distinct >= 3 * summary.filled && columns_mostly (job, i, values_may_be_room_number);
}

/* Whether an unknown heading has another number or code in each row of a list whose types repeat. */
static bool tells_rooms_apart (const struct job *job, size_t i)
{
    if (job->kind != OFFER_KIND_ROOM || job->headings == NULL || !is_free (job, i) ||
        job->columns[i].fit != HEADING_UNKNOWN || job_has (job, MEANING_ROOM) || job_has (job, MEANING_UNITS) ||
        !columns_mostly (job, i, values_may_be_room_number))
        return false;
    struct summary summary = summary_of (job, i);
    return summary.distinct == summary.filled && repeats_names (job) && has_amounts_beside (job, i);
}

/* Behind the type, numbers in no order are more likely areas or prices. */
static bool has_room_numbers (const struct job *job, size_t i)
{
    uint64_t first = 0;
    return tells_rooms_apart (job, i) && columns_mostly (job, i, values_is_typical_room_number) &&
           (i < job->column_of[MEANING_NAME] ||
               (job_has (job, MEANING_PRICE) && !heading_denies_price (job->columns[i].heading) &&
                   (!columns_mostly (job, i, columns_is_count) || columns_ascends (job, i, 0, false, &first))));
}

/* A list with occupants has a row for each room. If it has no types, only the numbers can name the offers. */
static bool has_only_occupants (const struct job *job)
{
    size_t candidates[SHEET_COLUMNS_MAX];
    for (size_t i = 0; i < job->columns_count; i++)
        if (columns_has_occupants (job, i))
            return !job_has (job, MEANING_NAME) && columns_name_candidates (job, candidates) == 0;
    return false;
}

void columns_infer_room (struct job *job)
{
    if (job_has (job, MEANING_UNITS))
        return;
    bool lists_rooms = has_only_occupants (job);
    for (size_t i = 0; i < job->columns_count && lists_rooms && !job_has (job, MEANING_ROOM); i++)
        if (may_number_rooms (job, i))
            columns_set (job, i, MEANING_ROOM, "a list with occupants has a row for each room");
    for (size_t i = 0; i < job->columns_count && !job_has (job, MEANING_ROOM); i++)
        if (may_number_rooms (job, i) && columns_mostly (job, i, values_is_typical_room_number) &&
            (job->headings == NULL || repeats_names (job) || columns_mostly (job, i, columns_is_count)))
            columns_set (job, i, MEANING_ROOM, "its values look like room numbers");
    for (size_t i = 0; i < job->columns_count && !job_has (job, MEANING_ROOM); i++)
        if (may_number_rooms (job, i) && (job->headings != NULL || columns_numbers_rows (job, i)) &&
            repeats_names (job))
            columns_set (job, i, MEANING_ROOM, "it tells the rooms of one type apart");
    for (size_t i = 0; i < job->columns_count; i++)
        if (has_room_numbers (job, i))
            columns_set (job, i, MEANING_ROOM, "its values look like room numbers");
}

/* ---- prices */

/* "R12" may be a code, or twelve rand. */
static bool is_lettered_code (const char *text)
{
    return values_is_code (text) && (text[0] < '0' || text[0] > '9');
}

/* "R01" is no amount. */
static bool is_padded_code (const char *text)
{
    const char *digits = text + strcspn (text, "0123456789");
    return values_is_code (text) && digits[0] == '0' && digits[1] != '\0';
}

static bool is_flag (const char *text)
{
    return strcmp (text, "0") == 0 || strcmp (text, "1") == 0;
}

static bool is_small_count (const char *text)
{
    return columns_is_count (text) && strtoul (text, NULL, 10) <= BEDS_MAX && strpbrk (text, ".,") == NULL;
}

/* A first column of whole numbers that only go up, or of codes. */
static bool identifies_rows (const struct job *job, size_t column)
{
    uint64_t first = 0;
    if (column > 0 || !has_amounts_beside (job, column))
        return false;
    return columns_mostly (job, column, values_is_code) &&
           (columns_ascends (job, column, 0, false, &first) || !columns_mostly (job, column, columns_is_count) ||
               job->rows_count == 1);
}

static bool copies_room_numbers (const struct job *job, size_t column)
{
    const size_t pair[] = {job_has (job, MEANING_ROOM) ? job->column_of[MEANING_ROOM] : 0, column};
    return !is_dishes (job) && columns_are_copies (job, pair, 2) &&
           (job_has (job, MEANING_ROOM) || identifies_rows (job, 0));
}

static bool has_decimals (const struct job *job, size_t column)
{
    for (size_t i = 0; i < job->rows_count && i < COLUMNS_SAMPLE_ROWS; i++)
        if (columns_is_amount (cell_at (&job->rows[i], column)) && strpbrk (cell_at (&job->rows[i], column), ".,"))
            return true;
    return false;
}

size_t columns_price_candidates (const struct job *job, size_t candidates[SHEET_COLUMNS_MAX])
{
    size_t count = 0;
    for (int decimals = 1; decimals >= 0; decimals--)
        for (size_t i = 0; i < job->columns_count; i++) {
            const struct column *column = &job->columns[i];
            if ((is_free (job, i) ||
                    ((column->meaning == MEANING_RATE_PLAN || column->meaning == MEANING_WEEKEND_PRICE) &&
                        !column->answered)) &&
                has_decimals (job, i) == decimals && columns_mostly (job, i, columns_is_amount) &&
                !columns_numbers_rows (job, i) && !identifies_rows (job, i) && !copies_room_numbers (job, i) &&
                !columns_mostly (job, i, is_padded_code) &&
                !columns_mostly (job, i, is_dishes (job) ? is_flag : is_small_count))
                candidates[count++] = i;
        }
    /* Beside amounts with a currency, plain numbers are something else. */
    size_t kept = 0;
    for (size_t i = 0; i < count; i++)
        if (columns_mostly (job, candidates[i], columns_has_sign) &&
            !columns_mostly (job, candidates[i], is_lettered_code))
            candidates[kept++] = candidates[i];
    return kept > 0 ? kept : count;
}

/* ---- sections and descriptions */

static bool has_repeating_words (const struct job *job, size_t column)
{
    struct summary texts = summary_of (job, column);
    return texts.distinct > 1 && 3 * texts.distinct <= 2 * texts.filled &&
           columns_mostly (job, column, columns_is_words) && !columns_mostly (job, column, values_is_code) &&
           !columns_mostly (job, column, is_portion) && !columns_mostly (job, column, values_is_room_status);
}

void columns_infer_section (struct job *job)
{
    for (size_t i = 0; i < job->columns_count && is_dishes (job) && !job_has (job, MEANING_SECTION); i++)
        if (is_free (job, i) && job->columns[i].fit == HEADING_UNKNOWN &&
            heading_is_section_id (job->columns[i].heading) && has_repeating_words (job, i))
            columns_set (job, i, MEANING_SECTION, "its values are words that repeat");
}

void columns_infer_texts (struct job *job)
{
    if (job->headings != NULL || !job_has (job, MEANING_NAME))
        return;
    struct summary names = summary_of (job, job->column_of[MEANING_NAME]);
    for (size_t i = 0; i < job->columns_count; i++) {
        if (!is_free (job, i) || !columns_mostly (job, i, columns_is_words) ||
            columns_mostly (job, i, values_is_code) || columns_mostly (job, i, values_is_room_status))
            continue;
        struct summary texts = summary_of (job, i);
        bool repeats = texts.distinct > 1 && 3 * texts.distinct <= 2 * texts.filled;
        if (is_dishes (job) && !job_has (job, MEANING_SECTION) && !columns_mostly (job, i, is_portion) &&
            (columns_mostly (job, i, values_is_section) || (repeats && texts.mean_bytes <= 2 * names.mean_bytes + 8)))
            columns_set (job, i, MEANING_SECTION, "its values group the dishes");
        else if (!job_has (job, MEANING_DESCRIPTION) && 4 * texts.mean_bytes >= 5 * names.mean_bytes + 16)
            columns_set (job, i, MEANING_DESCRIPTION, "its texts are longer than the names");
    }
}

/* ---- the other numbers of a room list without headings */

static bool is_people (const char *text)
{
    return text[0] >= '1' && text[0] <= '9' && text[strspn (text, "0123456789")] == '\0' && is_small_count (text);
}

static bool has_zeros_and_ones (const struct job *job, size_t column)
{
    return columns_distinct (job, column, 3) == 2 && columns_any (job, column, words_mean_no) &&
           columns_mostly (job, column, is_flag);
}

static bool may_count_people (const struct job *job, size_t column)
{
    return is_free (job, column) && !has_zeros_and_ones (job, column) && columns_mostly (job, column, is_people) &&
           !columns_numbers_rows (job, column) && !identifies_rows (job, column);
}

/* Whether the column has the first digit of room numbers such as 204 or 24. */
static bool has_floors (const struct job *job, size_t column)
{
    for (size_t i = 0; i < job->rows_count && i < COLUMNS_SAMPLE_ROWS; i++) {
        unsigned long room = strtoul (cell_of (job, &job->rows[i], MEANING_ROOM), NULL, 10);
        if (room / (room < 100 ? 10 : 100) != strtoul (cell_at (&job->rows[i], column), NULL, 10))
            return false;
    }
    return true;
}

/* Whether each room type has its own number of people, and the numbers do not climb from 1 as floors would. */
static bool follows_types (struct job *job, size_t column)
{
    json_t *types = map_new (job);
    size_t last = 0;
    bool climbs = true;
    for (size_t i = 0; i < job->rows_count && i < COLUMNS_SAMPLE_ROWS; i++) {
        const char *type = cell_of (job, &job->rows[i], MEANING_NAME), *text = cell_at (&job->rows[i], column);
        size_t people = strtoul (text, NULL, 10), known = map_get (types, type);
        if (!is_people (text) || (known != SIZE_MAX && known != people))
            return false;
        map_set (types, type, people);
        climbs = climbs && (people == last || people == last + 1);
        last = people;
    }
    return !climbs && repeats_names (job) && columns_distinct (job, column, 2) > 1;
}

static void infer_people (struct job *job)
{
    size_t candidates[SEARCHED_COLUMNS_MAX], count = 0;
    for (size_t i = 0; i < job->columns_count && i < SEARCHED_COLUMNS_MAX; i++)
        if (may_count_people (job, i) && !has_floors (job, i))
            candidates[count++] = i;
    if (count == 1 && follows_types (job, candidates[0])) {
        columns_set (job, candidates[0], MEANING_PEOPLE, "each room type has one small number");
        return;
    }
    if (count == 0 || job->options->columns_count > 0)
        return; /* after an answer about a column, a suggestion must do */
    if (count > 1) {
        json_t *choices = report_ask (job, "Which column says how many people fit?");
        for (size_t i = 0; i < count; i++)
            columns_choice (job, choices, candidates[i], MEANING_PEOPLE, NULL);
        columns_choice (job, choices, candidates[0], MEANING_IGNORE, "none of them");
        return;
    }
    enum meaning other = job_has (job, MEANING_ROOM) ? MEANING_AREA : MEANING_UNITS;
    json_t *choices = report_ask (
        job, pool_format (&job->pool, "What does the column \"%s\" mean?", job->columns[candidates[0]].title));
    columns_choice (job, choices, candidates[0], MEANING_PEOPLE, meanings[MEANING_PEOPLE].label);
    columns_choice (job, choices, candidates[0], other, meanings[other].label);
    columns_choice (job, choices, candidates[0], MEANING_IGNORE, "something else: ignore it");
    columns_set (job, candidates[0], MEANINGS, NULL);
}

void columns_infer_numbers (struct job *job)
{
    uint64_t first = 0;
    if (job->headings != NULL || job->kind != OFFER_KIND_ROOM)
        return;
    bool lists_rooms = !job_has (job, MEANING_UNITS) && repeats_names (job);
    for (size_t i = 0; i < job->columns_count && lists_rooms && !job_has (job, MEANING_ROOM); i++) {
        struct summary numbers = summary_of (job, i);
        if (may_number_rooms (job, i) && numbers.distinct == numbers.filled &&
            (i < job->column_of[MEANING_NAME] || columns_ascends (job, i, 0, true, &first)))
            columns_set (job, i, MEANING_ROOM, "it tells the rooms of one type apart");
    }
    if (!job_has (job, MEANING_PEOPLE))
        infer_people (job);
}

/* ---- ignored columns */

/* Letters before the digits are a currency only if the heading or the prices agree. */
static bool has_codes (const struct job *job, size_t column)
{
    return columns_mostly (job, column, is_padded_code) ||
           (columns_mostly (job, column, is_lettered_code) && !heading_mentions_price (job->columns[column].heading) &&
               !(job_has (job, MEANING_PRICE) &&
                   columns_mostly (job, job->column_of[MEANING_PRICE], is_lettered_code)));
}

static bool is_only_amounts (const struct job *job, size_t column)
{
    size_t candidates[SHEET_COLUMNS_MAX];
    return job->columns[column].fit == HEADING_UNKNOWN && !heading_denies_price (job->columns[column].heading) &&
           columns_price_candidates (job, candidates) == 1 && candidates[0] == column;
}

static bool looks_like_price (const struct job *job, size_t column)
{
    const char *heading = job->columns[column].heading;
    bool has_price =
        job_has (job, MEANING_PRICE) || job_has (job, MEANING_PRICE_MINOR) || job_has (job, MEANING_SIZE_PRICE);
    return columns_mostly (job, column, columns_is_amount) && !columns_mostly (job, column, is_flag) &&
           !has_codes (job, column) && !heading_is_of_costs (heading) && !words_mention ("tax vat discount", heading) &&
           (heading_mentions_price (heading) || columns_mostly (job, column, columns_has_sign) ||
               ((!has_price || heading[0] == '\0') && has_decimals (job, column)) ||
               (!has_price && column < SEARCHED_COLUMNS_MAX && is_only_amounts (job, column)));
}

/* The dishes of a section stand together, unlike those that are vegetarian or spicy. */
static bool has_runs (const struct job *job, size_t column)
{
    size_t runs = 0;
    const char *last = "";
    for (size_t i = 0; i < job->rows_count; i++) {
        const char *text = cell_at (&job->rows[i], column);
        runs += text[0] != '\0' && strcmp (text, last) != 0;
        last = text[0] != '\0' ? text : last;
    }
    return runs == columns_distinct (job, column, runs);
}

/* A description is the same for all rooms of a type, unlike their housekeepers or guests. */
static bool follows_names (const struct job *job, size_t column)
{
    json_t *firsts = json_object ();
    bool follows = true;
    for (size_t i = 0; i < job->rows_count && i < COLUMNS_SAMPLE_ROWS && follows; i++) {
        const char *name = cell_of (job, &job->rows[i], MEANING_NAME);
        size_t first = map_get (firsts, name);
        follows =
            first == SIZE_MAX || strcmp (cell_at (&job->rows[first], column), cell_at (&job->rows[i], column)) == 0;
        map_set (firsts, name, i);
    }
    json_decref (firsts);
    return follows;
}

enum meaning columns_suggest (const struct job *job, size_t column)
{
    const struct column *about = &job->columns[column];
    if (!is_free (job, column) || heading_is_id (about->heading) || heading_is_business_id (about->heading) ||
        words_mention ("id sku uuid", about->heading))
        return MEANING_IGNORE;
    if (looks_like_price (job, column))
        return job->kind == OFFER_KIND_ROOM && job_has (job, MEANING_PRICE) && about->fit == HEADING_UNKNOWN
                   ? MEANING_RATE_PLAN
                   : MEANING_PRICE;
    if (about->fit != HEADING_UNKNOWN)
        return MEANING_IGNORE; /* its heading says something else */
    if (!is_dishes (job) && !job_has (job, MEANING_PEOPLE) && may_count_people (job, column) &&
        !has_floors (job, column) && !words_mention ("rating stars children bathrooms", about->heading))
        return MEANING_PEOPLE;
    if (!job_has (job, MEANING_AREA) && columns_mostly (job, column, is_people) && has_floors (job, column))
        return MEANING_AREA;
    if (tells_rooms_apart (job, column))
        return MEANING_ROOM;
    enum meaning text = is_dishes (job) ? MEANING_SECTION : MEANING_DESCRIPTION;
    return !job_has (job, text) && has_repeating_words (job, column) &&
                   (is_dishes (job) ? has_runs (job, column) : follows_names (job, column))
               ? text
               : MEANING_IGNORE;
}
