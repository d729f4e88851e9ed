/* The columns that only rooms have: the prices of rate plans, and the rooms' own numbers. */
#include <ctype.h>
#include <stdlib.h>

#include "client/formats/text.h"
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"

#define PLANS_MAX PUT_OFFER_REQUEST_RATE_PLANS_COUNT_MAX
#define ROOMS_MAX UNITS_ADD_REQUEST_UNITS_COUNT_MAX

/* ---- rate plans */

/* The words for an abbreviation such as "B&B", or else the heading. */
static const char *spell_out (const char *heading)
{
    static const char *const names[][2] = {{"bb", "Bed and breakfast"}, {"hb", "Half board"}, {"fb", "Full board"},
        {"hp", "HP"}, {"vp", "VP"}, {"uf", "ÜF"}};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (words_match (names[i][0], heading))
            return names[i][1];
    return heading;
}

static struct rate_plan plan_for (struct job *job, size_t column)
{
    char key[WORDS_SIZE];
    const char *title = job->columns[column].title, *words = spell_out (title);
    char *name = pool_copy (&job->pool, words, strlen (words)), *code = pool_alloc (&job->pool, PRICE_CODE_LEN_MAX + 1);
    size_t len = 0;
    for (char *at = name; (at = strchr (at, '_')) != NULL;)
        *at = ' ';
    name[0] = (char) toupper ((unsigned char) name[0]);
    for (const char *at = words_split (title, key); *at != '\0' && len < PRICE_CODE_LEN_MAX; at++)
        if (isascii ((unsigned char) *at) && (len > 0 || *at != ' '))
            code[len++] = (char) (*at == ' ' ? '_' : *at);
    if (len == 0)
        snprintf (code, PRICE_CODE_LEN_MAX + 1, "plan%u", (unsigned) column + 1);
    return (struct rate_plan){.code = bytes_text (code), .name = bytes_text (name)};
}

/* A plan that the offer has keeps its terms and what it includes. */
static bool read_rate_plan (struct job *job, struct offers_entry *entry, size_t column, struct rate_plan *plans)
{
    struct put_offer_request *want = &entry->want;
    struct rate_plan fresh = plan_for (job, column);
    uint64_t price_minor;
    size_t at = 0;
    if (!cell_money_in (job, entry->row, column, entry->currency, &price_minor))
        return false;
    if (price_minor < want->price_minor / 2 + 1)
        return report_cell (job, entry->row, column,
            "is less than half the room's price; write the whole price of a night, or ignore the column");
    while (at < want->rate_plans_count && !bytes_equal (plans[at].code, fresh.code))
        at++;
    if (at == PLANS_MAX)
        return report_cell (job, entry->row, column, "would be the offer's ninth rate plan; the limit is 8");
    if (at == want->rate_plans_count)
        plans[want->rate_plans_count++] = fresh;
    if (plans[at].percent != 0 || plans[at].adult_minor != 0)
        return report_cell (
            job, entry->row, column, "is for a rate plan that is not priced by one amount; change the plan itself");
    plans[at].has_amount_minor = true;
    plans[at].amount_minor = (int64_t) price_minor - (int64_t) want->price_minor;
    return true;
}

bool offers_read_rate_plans (struct job *job, struct offers_entry *entry)
{
    struct put_offer_request *want = &entry->want;
    if (!job_has (job, MEANING_RATE_PLAN))
        return true;
    struct rate_plan *plans = pool_alloc (&job->pool, PLANS_MAX * sizeof *plans);
    for (size_t i = 0; i < want->rate_plans_count; i++)
        plans[i] = want->rate_plans[i];
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].meaning == MEANING_RATE_PLAN && cell_at (entry->row, i)[0] != '\0' &&
            !read_rate_plan (job, entry, i, plans))
            return false;
    want->rate_plans = plans;
    want->has_rate_plans = want->rate_plans_count > 0;
    return true;
}

/* ---- rooms */

static bool add_room (
    struct job *job, struct offers_entry *entry, const struct sheet_row *row, const char *name, json_t *seen)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (&entry->business->id, digits);
    const char *key = pool_format (&job->pool, "%s %s", digits, map_key (job, name));
    if (map_get (seen, key) != SIZE_MAX)
        return cell_refuse (
            job, row, MEANING_ROOM, pool_format (&job->pool, "stands in line %zu already", map_get (seen, key)));
    if (json_object_size (seen) == SHEET_ROWS_MAX)
        return report_refuse (job, IMPORT_BAD_FILE, "the file has more than 50000 rooms; split it");
    map_set (seen, key, row->line);
    const struct unit *known = business_unit (job, entry->business, name);
    /* Another import may have created the offer and its rooms since the offers were listed. */
    entry->has_known_rooms = entry->has_known_rooms || known != NULL;
    if (known != NULL)
        return id_equal (&known->offer, &entry->want.offer) ||
               cell_refuse (job, row, MEANING_ROOM, "is a room of another offer; remove it there first");
    if (name[0] == '\0' || name[0] == '.' || strlen (name) > UNIT_NAME_LEN_MAX || strpbrk (name, "/\r\n\t") != NULL)
        return cell_refuse (job, row, MEANING_ROOM, "cannot name a room, which has at most 40 bytes and no slash");
    if (entry->units_count == ROOMS_MAX)
        return cell_refuse (job, row, MEANING_ROOM, "is beyond the limit of 1000 rooms for one offer");
    struct new_unit unit = {.name = bytes_text (name), .has_area = cell_says (job, row, MEANING_AREA)};
    if (!cell_text (job, row, MEANING_AREA, UNIT_AREA_LEN_MAX, &unit.area) ||
        (cell_says (job, row, MEANING_PEOPLE) &&
            !cell_count (job, row, MEANING_PEOPLE, 1, UNIT_PEOPLE_MAX, &unit.most_people)))
        return false;
    unit.has_most_people = unit.most_people > 0 && unit.most_people < entry->want.people;
    entry->units = pool_grow (&job->pool, entry->units, entry->units_count, sizeof unit);
    entry->units[entry->units_count++] = unit;
    return true;
}

/* With ends of different lengths, as in "1-101", it is one room. */
static bool read_range (const char *name, unsigned long *first, unsigned long *last)
{
    char *dash, *end = NULL;
    *first = strtoul (name, &dash, 10);
    *last = *dash == '-' ? strtoul (dash + 1, &end, 10) : 0;
    return name[0] >= '1' && name[0] <= '9' && end != NULL && (*end == '\0' || *end == ',') && dash[1] != '0' &&
           *last > *first && *last - *first < 100 && end - dash - 1 == dash - name && dash - name < 6;
}

bool offers_starts_with_range (const char *cell)
{
    unsigned long first, last;
    return read_range (cell, &first, &last);
}

/* "12", "101, 102" or "101-110". */
static bool add_rooms (struct job *job, struct offers_entry *entry, const struct sheet_row *row, json_t *seen)
{
    const char *cell = cell_of (job, row, MEANING_ROOM);
    char *rest = pool_copy (&job->pool, cell, strlen (cell));
    while (rest != NULL) {
        const char *name = text_trim (strsep (&rest, ","));
        unsigned long first, last;
        bool is_range = read_range (name, &first, &last);
        if (!is_range && !add_room (job, entry, row, name, seen))
            return false;
        if (is_range)
            report_add (job, "notes", row, "Two numbers with a dash are taken as a range of rooms.");
        for (unsigned long number = first; is_range && number <= last; number++)
            if (!add_room (job, entry, row, pool_format (&job->pool, "%lu", number), seen))
                return false;
    }
    return true;
}

/* Rooms stay in their offer, which has one price. */
static bool check_price (struct job *job, const struct offers_entry *entry, const struct sheet_row *row)
{
    const char *price = offers_price_key (job, row);
    return price[0] == '\0' || strcmp (price, offers_price_key (job, entry->row)) == 0 ||
           report_cell (job, row, offers_price_column (job, row),
               pool_format (&job->pool,
                   "differs from line %u, but both rooms are in the offer \"%s\"; give them one price, or remove a "
                   "room from that offer first",
                   (unsigned) entry->row->line, report_clip (job, entry->name)));
}

/* A status says nothing about when a room can be used again, so the import cannot block it. */
static void note_out_of_order (struct job *job, const struct sheet_row *row)
{
    for (size_t i = 0; i < job->columns_count; i++) {
        const char *text = cell_at (row, i);
        if (job->columns[i].meaning == MEANING_IGNORE && !job->columns[i].answered &&
            values_is_out_of_order (words_mean_yes (text) ? job->columns[i].heading : text))
            report_add (job, "notes", row,
                pool_format (&job->pool,
                    "The file marks a room as out of order, but gives no dates, so the room stays on sale. Block "
                    "it%s for the nights on which it cannot be used.",
                    job->options->names_flags ? " with maitre units block" : ""));
    }
}

bool offers_read_rooms (struct job *job, struct offers_entry *entry, json_t *seen)
{
    if (!job_has (job, MEANING_ROOM))
        return true;
    if (entry->want.bucket_kind == BUCKET_KIND_POOL)
        return !cell_says (job, entry->row, MEANING_ROOM) ||
               cell_refuse (job, entry->row, MEANING_ROOM,
                   "names a room, but this is not booked by date; name the kind of offer");
    for (size_t i = 0; i < entry->rows_count; i++) {
        const struct sheet_row *row = entry->rows[i];
        note_out_of_order (job, row);
        if (cell_says (job, row, MEANING_ROOM)
                ? !add_rooms (job, entry, row, seen) || !check_price (job, entry, row)
                : entry->rows_count > 1 && !cell_refuse (job, row, MEANING_ROOM, "names no room"))
            return false;
    }
    if (entry->have == NULL && entry->units_count > 0)
        entry->want.capacity = entry->units_count;
    return true;
}
