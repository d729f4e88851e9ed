/* Which rows are offers, which are sections or totals, and which belong together. */
#include "client/cli/formats/text.h"
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"

/* What the rows with one name have in common. */
struct namesakes {
    const struct offers_entry *first;
    bool prices_differ, sections_differ;
};

struct gathering {
    struct job *job;
    struct offers_entry *rows; /* an entry for each row, before those that belong together are joined */
    size_t count;
    const char *section; /* of the last section row */
    bool fills_down;     /* a section is named only in its first row, as merged cells are saved */
};

size_t offers_price_column (const struct job *job, const struct sheet_row *row)
{
    static const enum meaning order[] = {MEANING_PRICE, MEANING_PRICE_MINOR, MEANING_SIZE_PRICE};
    for (size_t k = 0; k < sizeof order / sizeof *order; k++)
        for (size_t i = 0; i < job->columns_count; i++)
            if (job->columns[i].meaning == order[k] && cell_at (row, i)[0] != '\0')
                return i;
    return NO_COLUMN;
}

static bool has_prices (const struct job *job)
{
    return job_has (job, MEANING_PRICE) || job_has (job, MEANING_PRICE_MINOR) || job_has (job, MEANING_SIZE_PRICE);
}

static const char *first_text (const struct sheet_row *row)
{
    size_t column = 0;
    while (row->cells[column][0] == '\0')
        column++;
    return row->cells[column];
}

/* The text of a row that has nothing else, or NULL. */
static const char *only_text (const struct sheet_row *row)
{
    const char *text = NULL;
    for (size_t i = 0; i < row->count; i++) {
        if (cell_at (row, i)[0] == '\0')
            continue;
        if (text != NULL)
            return NULL;
        text = row->cells[i];
    }
    return text != NULL && !columns_is_amount (text) ? text : NULL;
}

static bool names_sections_once (const struct job *job)
{
    size_t filled = 0;
    if (!job_has (job, MEANING_SECTION) || job_has (job, MEANING_POSITION))
        return false;
    for (size_t i = 0; i < job->rows_count; i++)
        filled += cell_says (job, &job->rows[i], MEANING_SECTION);
    return cell_says (job, &job->rows[0], MEANING_SECTION) &&
           columns_distinct (job, job->column_of[MEANING_SECTION], filled) == filled;
}

/* A row with one text and no price heads the dishes below it, or is a remark. True if it was either. */
static bool take_lone_text (struct gathering *gathering, size_t index)
{
    struct job *job = gathering->job;
    const struct sheet_row *row = &job->rows[index];
    const char *text = only_text (row);
    if (text == NULL || !has_prices (job))
        return false;
    bool in_name = cell_says (job, row, MEANING_NAME);
    if (in_name && job->businesses_count > 0 && business_offer (job, job->businesses[0], text, NULL) != NULL)
        return false;
    bool heads = index + 1 < job->rows_count && only_text (row + 1) == NULL && job->kind == OFFER_KIND_DISH &&
                 strlen (text) <= NAME_TEXT_LEN_MAX && !(in_name && cell_says (job, row + 1, MEANING_SECTION));
    if (heads)
        gathering->section = text;
    report_add (job, heads ? "notes" : "skipped", row,
        pool_format (&job->pool, heads ? "\"%s\" has no price and is taken as a section." : "\"%s\" has no price",
            report_clip (job, text)));
    return true;
}

static const char *name_of (struct job *job, const struct sheet_row *row)
{
    enum meaning meaning = job_has (job, MEANING_NAME) ? MEANING_NAME : MEANING_ROOM;
    const char *name = sheet_cell (row, job->column_of[meaning]);
    if (meaning == MEANING_ROOM && columns_is_count (name))
        return pool_format (&job->pool, "Room %s", name);
    if (strpbrk (name, "\r\n") == NULL || job_has (job, MEANING_KIND))
        return name;
    char *line = pool_copy (&job->pool, name, strlen (name)); /* a name that was wrapped in its cell */
    for (char *at = line; (at = strpbrk (at, "\r\n")) != NULL;)
        *at = ' ';
    return line;
}

/* Menus have rows for remarks, and for dishes whose price is "on request". "#REF!" is a spreadsheet's error. */
static bool lacks_price (struct job *job, const struct offers_entry *entry)
{
    const char *price = cell_at (entry->row, offers_price_column (job, entry->row));
    return has_prices (job) && strpbrk (price, "0123456789#") == NULL && !columns_is_amount (price) &&
           !cell_says (job, entry->row, MEANING_ROOM) &&
           business_offer (job, entry->business, entry->name, NULL) == NULL;
}

/* A dish that is sold by weight says so in its name. False after a problem. */
static bool take_price_unit (struct job *job, struct offers_entry *entry)
{
    const char *unit = cell_of (job, entry->row, MEANING_PRICE_UNIT);
    if (unit[0] == '\0' || amount_is_for_one_unit (unit))
        return true;
    if (job->kind != OFFER_KIND_DISH)
        return cell_refuse (job, entry->row, MEANING_PRICE_UNIT,
            "is not what a price is for; give the price of one unit for one night or hour");
    entry->name = pool_format (&job->pool, "%s (%s)", entry->name, unit);
    return true;
}

static void take_row (struct gathering *gathering, size_t index)
{
    struct job *job = gathering->job;
    const struct sheet_row *row = &job->rows[index];
    if (!cell_row_has_data (job, row, !cell_says (job, row, MEANING_KIND)) || take_lone_text (gathering, index))
        return;
    struct offers_entry entry = {
        .row = row, .name = name_of (job, row), .section = cell_of (job, row, MEANING_SECTION)};
    struct bytes section;
    if (!cell_text (job, row, MEANING_SECTION, NAME_TEXT_LEN_MAX, &section) || !offers_check_name (job, &entry))
        return; /* before the rows below inherit them */
    if (entry.section[0] == '\0')
        entry.section = gathering->section;
    else if (gathering->fills_down)
        gathering->section = entry.section;
    const struct offers_entry *above = gathering->count > 0 ? &gathering->rows[gathering->count - 1] : NULL;
    bool is_part = cell_says (job, row, MEANING_SIZE) || cell_says (job, row, MEANING_ROOM);
    if (entry.name[0] == '\0' && is_part && above != NULL && above->row == row - 1) {
        entry.name = above->name;
        report_add (job, "notes", row, "These rows have no name and belong to the row above.");
    }
    entry.business = business_of (job, row);
    if (entry.business == NULL || (entry.name[0] != '\0' && !take_price_unit (job, &entry)))
        return;
    if (lacks_price (job, &entry))
        report_add (job, "skipped", row,
            pool_format (&job->pool, "\"%s\" has no price",
                report_clip (job, entry.name[0] != '\0' ? entry.name : first_text (row))));
    else if (entry.name[0] == '\0')
        cell_refuse (job, row, job_has (job, MEANING_NAME) ? MEANING_NAME : MEANING_ROOM, "");
    else
        gathering->rows[gathering->count++] = entry;
}

static const char *key_of (struct job *job, const struct offers_entry *entry)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (&entry->business->id, digits);
    return pool_format (&job->pool, "%s %s", digits, map_key (job, entry->name));
}

static bool have_same_price (const struct job *job, const struct sheet_row *a, const struct sheet_row *b)
{
    struct amount x, y;
    uint64_t x_minor = 0, y_minor = 1;
    const char *first = cell_at (a, offers_price_column (job, a)), *second = cell_at (b, offers_price_column (job, b));
    return strcmp (first, second) == 0 ||
           (amount_parse (first, &x) && amount_parse (second, &y) && x.currencies == y.currencies &&
               amount_minor (&x, "KWD", job->point, &x_minor) == MONEY_FINE &&
               amount_minor (&y, "KWD", job->point, &y_minor) == MONEY_FINE && x_minor == y_minor);
}

/* Gives rows that share a name, but cannot be one offer, names of their own. */
static void tell_apart (struct job *job, struct offers_entry *rows, size_t count)
{
    struct namesakes *groups = pool_alloc (&job->pool, count * sizeof *groups);
    size_t *group_of = pool_alloc (&job->pool, count * sizeof *group_of);
    json_t *by_name = map_new (job);
    for (size_t i = 0; i < count; i++) {
        const char *key = key_of (job, &rows[i]);
        if (map_get (by_name, key) == SIZE_MAX) {
            map_set (by_name, key, i);
            groups[i].first = &rows[i];
        }
        group_of[i] = map_get (by_name, key);
        struct namesakes *group = &groups[group_of[i]];
        group->sections_differ = group->sections_differ || strcmp (group->first->section, rows[i].section) != 0;
        group->prices_differ = group->prices_differ || (offers_price_column (job, rows[i].row) != NO_COLUMN &&
                                                           !have_same_price (job, group->first->row, rows[i].row));
    }
    for (size_t i = 0; i < count; i++) {
        struct offers_entry *entry = &rows[i];
        const struct namesakes *group = &groups[group_of[i]];
        const struct offer *have = business_offer (job, entry->business, entry->name, entry->section);
        bool in_its_section = have != NULL && bytes_equal (have->dish.section, bytes_text (entry->section));
        if (group->prices_differ && cell_says (job, entry->row, MEANING_ROOM)) {
            entry->name = pool_format (&job->pool, "%s %s", entry->name, cell_of (job, entry->row, MEANING_ROOM));
            report_add (
                job, "notes", entry->row, "Rooms of one type have different prices, so each is an offer of its own.");
        } else if (group->sections_differ && entry->section[0] != '\0' && !in_its_section) {
            entry->name = pool_format (&job->pool, "%s (%s)", entry->name, entry->section);
            report_add (job, "notes", entry->row,
                "Dishes in different sections have the same name, so the section is added to it.");
        }
    }
}

static bool are_alike (const struct job *job, const struct sheet_row *a, const struct sheet_row *b)
{
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].meaning != MEANING_IGNORE && job->columns[i].meaning != MEANING_NAME &&
            job->columns[i].meaning != MEANING_DESCRIPTION && strcmp (cell_at (a, i), cell_at (b, i)) != 0)
            return false;
    return true;
}

/* Adds a further row with the same name to the entry, if it is another room or another size. */
static void join (struct job *job, struct offers_entry *entry, const struct sheet_row *row)
{
    bool alike = are_alike (job, entry->row, row), dish = job->kind == OFFER_KIND_DISH;
    bool is_size = cell_says (job, row, MEANING_SIZE) && cell_says (job, entry->row, MEANING_SIZE) && !alike;
    bool is_room = cell_says (job, row, MEANING_ROOM) || (alike && !dish && !job_has (job, MEANING_UNITS));
    if (is_size || is_room) {
        entry->rows = pool_grow (&job->pool, entry->rows, entry->rows_count, sizeof (const struct sheet_row *));
        entry->rows[entry->rows_count++] = row;
    } else if (alike && dish && !job_has (job, MEANING_STOCK)) {
        report_add (job, "skipped", row, "the same dish at the same price as in an earlier row");
    } else {
        cell_refuse (job, row, job_has (job, MEANING_NAME) ? MEANING_NAME : MEANING_ROOM,
            pool_format (&job->pool, "stands in line %u already", (unsigned) entry->row->line));
    }
}

size_t offers_gather (struct job *job, struct offers_entry **entries)
{
    struct gathering gathering = {.job = job,
        .rows = pool_alloc (&job->pool, job->rows_count * sizeof *gathering.rows),
        .section = "",
        .fills_down = names_sections_once (job)};
    for (size_t i = 0; i < job->rows_count && job_goes_on (job); i++)
        take_row (&gathering, i);
    tell_apart (job, gathering.rows, gathering.count);
    json_t *by_name = map_new (job);
    size_t count = 0;
    *entries = gathering.rows;
    for (size_t i = 0; i < gathering.count; i++) {
        struct offers_entry entry = gathering.rows[i];
        char digits[ID_TEXT_LEN + 1];
        entry.have = business_offer (job, entry.business, entry.name, entry.section);
        if (entry.have != NULL)
            id_format (&entry.have->offer, digits);
        const char *key = entry.have != NULL ? digits : key_of (job, &entry);
        if (map_get (by_name, key) != SIZE_MAX) {
            join (job, &gathering.rows[map_get (by_name, key)], entry.row);
            continue;
        }
        entry.rows = pool_grow (&job->pool, NULL, 0, sizeof (const struct sheet_row *));
        entry.rows[entry.rows_count++] = entry.row;
        map_set (by_name, key, count);
        gathering.rows[count++] = entry;
    }
    return count;
}
