/* Tells dishes with one name apart by their numbers on the menu, or by a column that the user has chosen. */
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"

#define NUMBER_BYTES_MAX 16 /* longer codes are not meant for people */
#define SEARCHED_COLUMNS_MAX 16

struct numbering {
    struct job *job;
    size_t column;
    bool has_numbers;
    json_t *clashing;   /* the dishes whose rows the column tells apart */
    json_t *unnumbered; /* the dishes that have a row with an empty cell */
    json_t *prices;     /* how many prices each dish has so far, and which */
    json_t *named;      /* the first row with each dish and value */
};

static bool is_number_heading (const char *heading)
{
    return heading_read (HEADING_OFFERS, heading).meaning == MEANING_OPEN_NUMBER;
}

static bool has_numbers (const struct job *job, size_t column)
{
    const char *heading = job->columns[column].heading;
    if (is_number_heading (heading) || heading_is_id (heading))
        return true;
    bool may_number = heading[0] == '\0' ? column == 0
                                         : words_mention ("id no nr num number nummer numero code sku plu", heading) &&
                                               !words_mention ("of de", heading) && !heading_is_section_id (heading) &&
                                               !heading_is_business_id (heading);
    return may_number && columns_mostly (job, column, values_is_code);
}

static const char *value_of (const struct numbering *numbering, const struct offers_entry *entry)
{
    const char *text = cell_at (entry->row, numbering->column);
    return numbering->job->columns[numbering->column].answered || strlen (text) <= NUMBER_BYTES_MAX ? text : "";
}

static const char *name_with (const struct numbering *numbering, const char *name, const char *value)
{
    struct job *job = numbering->job;
    const char *label = job->columns[numbering->column].heading;
    if (numbering->has_numbers)
        label = "no.";
    else if (!columns_is_count (value))
        label = "";
    return pool_format (&job->pool, "%s (%s%s%s)", name, label, label[0] != '\0' ? " " : "", value);
}

/* The sizes of one dish may have numbers of their own, so only rows of one size count. With `by_price`, only rows with
 * one price do. */
static void find_clashes (
    struct numbering *numbering, const struct offers_entry *rows, size_t count, const char **keys, bool by_price)
{
    struct job *job = numbering->job;
    json_t *firsts = map_new (job);
    for (size_t i = 0; i < count; i++) {
        const char *size = pool_format (&job->pool, "%s\n%s\n%s", keys[i], cell_of (job, rows[i].row, MEANING_SIZE),
            by_price ? offers_price_key (job, rows[i].row) : "");
        const char *value = value_of (numbering, &rows[i]);
        size_t first = map_get (firsts, size);
        if (value[0] == '\0')
            map_set (numbering->unnumbered, keys[i], i);
        if (first == SIZE_MAX)
            map_set (firsts, size, i);
        else if (strcmp (value, value_of (numbering, &rows[first])) != 0 &&
                 (job->columns[numbering->column].answered || !offers_are_variants (job, rows[first].row, rows[i].row)))
            map_set (numbering->clashing, keys[i], i);
    }
}

/* A dish that exists as "Momo" or "Momo (2)" stays with the first row that has the first or second price. Or NULL. */
static const char *known_name (struct numbering *numbering, const struct offers_entry *entry, const char *key)
{
    struct job *job = numbering->job;
    const char *price = pool_format (&job->pool, "%s\n%s", key, offers_price_key (job, entry->row));
    if (map_get (numbering->prices, price) != SIZE_MAX)
        return NULL;
    size_t before = map_get (numbering->prices, key), rank = before == SIZE_MAX ? 1 : before + 1;
    map_set (numbering->prices, key, rank);
    map_set (numbering->prices, price, rank);
    if (rank == 1 && map_get (numbering->unnumbered, key) != SIZE_MAX)
        return NULL;
    const char *name = rank == 1 ? entry->name : pool_format (&job->pool, "%s (%zu)", entry->name, rank);
    return business_offer (job, entry->business, name, entry->section) != NULL ? name : NULL;
}

static void name_row (struct numbering *numbering, struct offers_entry *rows, size_t index, const char *key)
{
    struct job *job = numbering->job;
    struct offers_entry *entry = &rows[index];
    const char *value = value_of (numbering, entry), *name = name_with (numbering, entry->name, value);
    bool exists = business_offer (job, entry->business, name, NULL) != NULL;
    if (!exists && map_get (numbering->clashing, key) == SIZE_MAX)
        return;
    const char *of_value = pool_format (&job->pool, "%s\n%s", key, value);
    if (map_get (numbering->named, of_value) != SIZE_MAX) {
        entry->name = rows[map_get (numbering->named, of_value)].name;
        return;
    }
    map_set (numbering->named, of_value, index);
    const char *known = exists ? NULL : known_name (numbering, entry, key);
    entry->name = known != NULL ? known : name;
    if (job->columns[numbering->column].meaning == MEANING_IGNORE)
        columns_set (job, numbering->column, MEANING_DETAIL, NULL);
    if (known == NULL)
        report_add (job, "notes", entry->row,
            pool_format (&job->pool, "These dishes have the same name, so the column \"%s\" is added to it.",
                job->columns[numbering->column].title));
}

static void name_by_column (struct job *job, struct offers_entry *rows, size_t count, size_t column)
{
    struct numbering numbering = {.job = job,
        .column = column,
        .has_numbers = has_numbers (job, column),
        .clashing = map_new (job),
        .unnumbered = map_new (job),
        .prices = map_new (job),
        .named = map_new (job)};
    const char **keys = pool_alloc (&job->pool, count * sizeof *keys);
    for (size_t i = 0; i < count; i++)
        keys[i] = pool_format (&job->pool, "%s\n%s", offers_key (job, &rows[i]), rows[i].section);
    /* A column that counts the rows shifts with each new row, so it is used only if some dish needs it. Then all
     * namesakes get it, unless their rows are sizes that belong together. */
    bool shifts = !job->columns[column].answered && columns_numbers_rows (job, column);
    find_clashes (&numbering, rows, count, keys, shifts);
    if (shifts && json_object_size (numbering.clashing) > 0 && !job_has (job, MEANING_SIZE))
        find_clashes (&numbering, rows, count, keys, false);
    for (size_t i = 0; i < count; i++)
        if (value_of (&numbering, &rows[i])[0] != '\0')
            name_row (&numbering, rows, i, keys[i]);
}

void offers_name_by_answer (struct job *job, struct offers_entry *rows, size_t count)
{
    size_t used = 0;
    for (size_t i = 0; i < job->columns_count && used < SEARCHED_COLUMNS_MAX; i++)
        if (job->columns[i].meaning == MEANING_DETAIL && job->columns[i].answered) {
            name_by_column (job, rows, count, i);
            used++;
        }
}

/* One column is used. Guests know the number on the menu, so it wins over an id. */
void offers_name_by_number (struct job *job, struct offers_entry *rows, size_t count)
{
    size_t found = NO_COLUMN;
    for (size_t i = 0; i < job->columns_count; i++) {
        const struct column *column = &job->columns[i];
        bool is_free = column->meaning == MEANING_IGNORE && !column->answered;
        if ((is_free || column->meaning == MEANING_POSITION) && has_numbers (job, i) &&
            columns_distinct (job, i, 1) > 0 &&
            (found == NO_COLUMN ||
                (is_number_heading (column->heading) && !is_number_heading (job->columns[found].heading))))
            found = i;
    }
    if (found != NO_COLUMN)
        name_by_column (job, rows, count, found);
}
