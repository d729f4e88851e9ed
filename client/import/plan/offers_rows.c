/* Which rows are offers, which are sections or totals, and which belong together. */
#include "client/formats/text.h"
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"

struct gathering {
    struct job *job;
    struct offers_entry *rows; /* an entry for each row, before those that belong together are joined */
    size_t count;
    const char *section;                 /* of the last section row */
    bool fills_down;                     /* a section is named only in its first row, as merged cells are saved */
    const struct sheet_row *section_row; /* the last one that a column marks as such */
    json_t *sections;                    /* the first of `rows` with each section, whatever its capitals */
    json_t *rooms;                       /* the last of `rows` with each room */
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
    const char *text = cell_only_text (row);
    if (text == NULL)
        return false;
    bool in_name = cell_says (job, row, MEANING_NAME);
    if (in_name && job->businesses_count > 0 && business_offer (job, job->businesses[0], text, NULL) != NULL)
        return false;
    bool heads = has_prices (job) && index + 1 < job->rows_count && cell_only_text (row + 1) == NULL &&
                 job->kind == OFFER_KIND_DISH && strlen (text) <= NAME_TEXT_LEN_MAX &&
                 !(in_name && cell_says (job, row + 1, MEANING_SECTION));
    if (heads)
        gathering->section = text;
    report_add (job, heads ? "notes" : "skipped", row,
        pool_format (&job->pool, heads ? "\"%s\" has no price and is taken as a section." : "\"%s\" has no price",
            report_clip (job, text)));
    return true;
}

/* "Pies, Price": the headings again, with a title in place of that of the names. */
static bool is_titled_headings (const struct job *job, const struct sheet_row *row)
{
    if (job->kind != OFFER_KIND_DISH || !cell_says (job, row, MEANING_NAME) ||
        offers_price_column (job, row) == NO_COLUMN)
        return false;
    const char *price = job->columns[offers_price_column (job, row)].heading;
    for (size_t i = 0; i < job->columns_count; i++) {
        const char *heading = job->columns[i].heading[0] != '\0' ? job->columns[i].heading : price;
        if (cell_at (row, i)[0] != '\0' && text_same (cell_at (row, i), heading) == (i == job->column_of[MEANING_NAME]))
            return false;
    }
    return true;
}

/* In a file with such rows, the headings have the first title, unless they only say "Dish". */
static const char *first_section (const struct job *job)
{
    for (size_t i = 0; i < job->rows_count; i++) {
        if (!is_titled_headings (job, &job->rows[i]))
            continue;
        const struct column *names = &job->columns[job->column_of[MEANING_NAME]];
        bool is_title = names->fit < HEADING_CLOSE || words_match ("pizza drink food", names->heading);
        return is_title && strlen (names->heading) <= NAME_TEXT_LEN_MAX ? names->heading : "";
    }
    return "";
}

static void take_marked_section (struct gathering *gathering, const struct sheet_row *row)
{
    struct job *job = gathering->job;
    struct bytes name;
    if (!cell_text (job, row, MEANING_NAME, NAME_TEXT_LEN_MAX, &name))
        return;
    gathering->section = cell_of (job, row, MEANING_NAME);
    gathering->section_row = columns_marks_section (job, row) ? row : NULL;
    report_add (job, "notes", row, "These rows are taken as sections.");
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

/* The first column in which two rows with one name contradict each other, or NO_COLUMN. */
static size_t find_difference (const struct job *job, const struct sheet_row *a, const struct sheet_row *b)
{
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].meaning != MEANING_IGNORE && job->columns[i].meaning != MEANING_NAME &&
            job->columns[i].meaning != MEANING_DESCRIPTION && job->columns[i].meaning != MEANING_POSITION &&
            job->columns[i].meaning != MEANING_DETAIL && !text_same (cell_at (a, i), cell_at (b, i)))
            return i;
    return NO_COLUMN;
}

static bool are_alike (const struct job *job, const struct sheet_row *a, const struct sheet_row *b)
{
    return find_difference (job, a, b) == NO_COLUMN;
}

static void add_entry (struct gathering *gathering, struct offers_entry entry)
{
    struct job *job = gathering->job;
    const char *room = cell_of (job, entry.row, MEANING_ROOM), *section = map_key (job, entry.section);
    size_t twin = room[0] != '\0' ? map_get (gathering->rooms, room) : SIZE_MAX;
    if (twin != SIZE_MAX && strcmp (gathering->rows[twin].name, entry.name) == 0 &&
        are_alike (job, gathering->rows[twin].row, entry.row)) {
        report_add (job, "skipped", entry.row,
            pool_format (&job->pool, "room \"%s\" repeats line %u", report_clip (job, room),
                (unsigned) gathering->rows[twin].row->line));
        return;
    }
    map_set (gathering->rooms, room, gathering->count);
    if (map_get (gathering->sections, section) == SIZE_MAX)
        map_set (gathering->sections, section, gathering->count);
    else if (!job_has (job, MEANING_KIND))
        entry.section = gathering->rows[map_get (gathering->sections, section)].section;
    gathering->rows[gathering->count++] = entry;
}

static void take_row (struct gathering *gathering, size_t index)
{
    struct job *job = gathering->job;
    const struct sheet_row *row = &job->rows[index];
    if (columns_marks_section (job, row) || is_titled_headings (job, row)) {
        take_marked_section (gathering, row);
        return;
    }
    if (!cell_row_has_data (job, row, !cell_says (job, row, MEANING_KIND)) || take_lone_text (gathering, index))
        return;
    struct offers_entry entry = {
        .row = row, .name = name_of (job, row), .section = cell_of (job, row, MEANING_SECTION)};
    entry.section_row = gathering->section_row;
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
        entry.section = cell_says (job, row, MEANING_SECTION) ? entry.section : above->section;
        report_add (job, "notes", row, "These rows have no name and belong to the row above.");
    }
    entry.business = business_of (job, row);
    if (entry.business == NULL || (entry.name[0] != '\0' && !take_price_unit (job, &entry)) ||
        !offers_settle_prices (job, &entry))
        return;
    if (lacks_price (job, &entry) && entry.name[0] == '\0' && cell_says (job, row, MEANING_SECTION)) {
        gathering->section = entry.section;
        report_add (job, "notes", row, "These rows are taken as sections.");
        return;
    }
    if (lacks_price (job, &entry))
        report_add (job, "skipped", row,
            entry.name[0] == '\0' ? "a row without a name and a price"
                                  : pool_format (&job->pool, "\"%s\" has no price", report_clip (job, entry.name)));
    else if (entry.name[0] == '\0')
        cell_refuse (job, row, job_has (job, MEANING_NAME) ? MEANING_NAME : MEANING_ROOM, "");
    else
        add_entry (gathering, entry);
}

static void refuse_namesake (struct job *job, const struct sheet_row *first, const struct sheet_row *row)
{
    size_t column = find_difference (job, first, row);
    const char *why = pool_format (&job->pool, "stands in line %u already", (unsigned) first->line);
    if (column != NO_COLUMN)
        why = pool_format (&job->pool, "%s, but \"%s\" differs", why, report_clip (job, job->columns[column].title));
    if (job->kind == OFFER_KIND_ROOM && !job_has (job, MEANING_UNITS) && !job_has (job, MEANING_ROOM)) {
        if (!job->options->partial && offers_ask_about_namesakes (job, first, row))
            return;
        why = pool_format (&job->pool, "%s, and no column has room numbers", why);
    }
    job->result->has_namesakes = true;
    cell_refuse (job, row, job_has (job, MEANING_NAME) ? MEANING_NAME : MEANING_ROOM, why);
}

static bool have_one_description (struct job *job, const struct sheet_row *first, const struct sheet_row *row)
{
    return !cell_says (job, row, MEANING_DESCRIPTION) ||
           strcmp (map_key (job, cell_of (job, first, MEANING_DESCRIPTION)),
               map_key (job, cell_of (job, row, MEANING_DESCRIPTION))) == 0;
}

static void skip_repetition (struct job *job, const struct offers_entry *entry, const struct sheet_row *row)
{
    const char *why =
        pool_format (&job->pool, "\"%s\" repeats line %u", report_clip (job, entry->name), (unsigned) entry->row->line);
    for (size_t i = 0; i < job->columns_count; i++) {
        if (job->columns[i].meaning != MEANING_IGNORE || job->columns[i].answered ||
            text_same (cell_at (entry->row, i), cell_at (row, i)))
            continue;
        why = pool_format (&job->pool, "%s, except for \"%s\"", why, report_clip (job, job->columns[i].title));
        if (job->options->names_flags && !job_has (job, MEANING_KIND))
            why = pool_format (&job->pool, "%s; to keep both, use --column '#%zu=detail'", why, i + 1);
        break;
    }
    report_add (job, "skipped", row, why);
}

/* Adds a further row with the same name to the entry, if it is another room or another size. */
static void join (struct job *job, struct offers_entry *entry, const struct sheet_row *row)
{
    bool alike = are_alike (job, entry->row, row), dish = job->kind == OFFER_KIND_DISH;
    bool is_size = (cell_says (job, row, MEANING_SIZE) || cell_says (job, entry->row, MEANING_SIZE)) && !alike;
    bool is_room = cell_says (job, row, MEANING_ROOM) || (alike && !dish && !job_has (job, MEANING_UNITS));
    if (is_size || is_room) {
        entry->rows = pool_grow (&job->pool, entry->rows, entry->rows_count, sizeof (const struct sheet_row *));
        entry->rows[entry->rows_count++] = row;
    } else if (alike && dish && !job_has (job, MEANING_STOCK) && have_one_description (job, entry->row, row)) {
        skip_repetition (job, entry, row);
    } else {
        refuse_namesake (job, entry->row, row);
    }
}

static bool is_on_sale (const struct job *job, const struct sheet_row *row)
{
    uint64_t state = OFFER_STATE_OPEN;
    return !words_mean_yes (cell_of (job, row, MEANING_PAUSED)) &&
           (!offers_state (cell_of (job, row, MEANING_STATE), &state) || state == OFFER_STATE_OPEN);
}

static void skip_off_sale (struct job *job, const struct offers_entry *entry, const struct sheet_row *row)
{
    const char *part = cell_of (job, row, cell_says (job, row, MEANING_ROOM) ? MEANING_ROOM : MEANING_SIZE);
    const char *name = report_clip (job, entry->name);
    if (part[0] != '\0')
        name = pool_format (&job->pool, "%s, %s", name, report_clip (job, part));
    report_add (job, "skipped", row,
        pool_format (&job->pool, "\"%s\" is not on sale, unlike the other rows of its offer", name));
}

/* An offer has one status. If its rows disagree, it is on sale without the sizes or rooms that are not. */
static void drop_rows_off_sale (struct job *job, struct offers_entry *entry)
{
    size_t kept = 0;
    for (size_t i = 0; i < entry->rows_count; i++)
        kept += is_on_sale (job, entry->rows[i]);
    if (kept == 0)
        return;
    kept = 0;
    for (size_t i = 0; i < entry->rows_count; i++)
        if (is_on_sale (job, entry->rows[i]))
            entry->rows[kept++] = entry->rows[i];
        else
            skip_off_sale (job, entry, entry->rows[i]);
    entry->rows_count = kept;
    entry->row = entry->rows[0];
}

static void note_other_descriptions (struct job *job, const struct offers_entry *entry)
{
    for (size_t i = 1; i < entry->rows_count; i++)
        if (!have_one_description (job, entry->row, entry->rows[i]))
            report_add (job, "notes", entry->rows[i],
                "These descriptions are left out, because an offer has only that of its first row.");
}

size_t offers_gather (struct job *job, struct offers_entry **entries)
{
    struct gathering gathering = {.job = job,
        .rows = pool_alloc (&job->pool, job->rows_count * sizeof *gathering.rows),
        .section = first_section (job),
        .fills_down = names_sections_once (job),
        .sections = map_new (job),
        .rooms = map_new (job)};
    for (size_t i = 0; i < job->rows_count && job_goes_on (job); i++)
        take_row (&gathering, i);
    offers_tell_apart (job, gathering.rows, gathering.count);
    json_t *by_name = map_new (job);
    size_t count = 0;
    *entries = gathering.rows;
    for (size_t i = 0; i < gathering.count; i++) {
        struct offers_entry entry = gathering.rows[i];
        char digits[ID_TEXT_LEN + 1];
        entry.have = business_offer (job, entry.business, entry.name, entry.section);
        if (entry.have != NULL)
            id_format (&entry.have->offer, digits);
        const char *key = entry.have != NULL ? digits : offers_key (job, &entry);
        if (map_get (by_name, key) != SIZE_MAX) {
            join (job, &gathering.rows[map_get (by_name, key)], entry.row);
            continue;
        }
        entry.rows = pool_grow (&job->pool, NULL, 0, sizeof (const struct sheet_row *));
        entry.rows[entry.rows_count++] = entry.row;
        map_set (by_name, key, count);
        gathering.rows[count++] = entry;
    }
    for (size_t i = 0; i < count; i++) {
        drop_rows_off_sale (job, &gathering.rows[i]);
        note_other_descriptions (job, &gathering.rows[i]);
    }
    return count;
}
