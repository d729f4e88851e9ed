/* In a list with a row for each room, names the offers of a type whose rooms differ in price.
 *
 * Invariant: a room that is in an offer of its type stays there. Prices only group the rooms that are new, so no change
 * of prices makes a second offer for a room. New rooms never change the price of rooms that the file does not list.
 */
#include "client/formats/text.h"
#include "client/import/cells/values.h"
#include "client/import/plan/offers.h"

#define DETAILS_MAX 50 /* different values in a column that describes classes of rooms */
#define ROOMS_IN_NAME 3

/* The rooms of one type with the same detail and price. */
struct group {
    const struct sheet_row *first;
    const char *base;  /* the type, with the detail if there is one */
    const char *rooms; /* the first few */
    const char *name;  /* of its offer; NULL until that is settled */
    size_t count;
    bool shares_base, is_largest; /* among the groups with its base */
};

struct room {
    struct offers_entry *entry;
    const char *price;
    const char *offer; /* the name of the offer that has it already, or NULL */
    struct group *group;
};

struct type {
    const char *name;
    struct business *business;
    struct room *rooms;
    size_t count;
    bool prices_differ;
    size_t detail; /* the column that goes into the names, or NO_COLUMN */
    json_t *taken; /* the names that its groups and known rooms have */
};

struct naming {
    struct job *job;
    const struct offers_entry *rows;
    const char **notes; /* one for each row, so that the report has the lines in order */
    json_t *types_by_key;
    json_t *offers_by_base; /* lists of the offers that have named rooms, as indexes in their business */
    size_t named;           /* the column with the meaning "detail", or NO_COLUMN */
    size_t candidates[SHEET_COLUMNS_MAX], candidates_count;
};

/* ---- known rooms */

/* The first room of a cell such as "12", "101, 102" or "101-110", or NULL if it is new. */
static const struct unit *find_unit (struct job *job, struct business *business, const char *cell)
{
    const struct unit *unit = business_unit (job, business, pool_copy (&job->pool, cell, strcspn (cell, ",")));
    if (unit != NULL || !offers_starts_with_range (cell))
        return unit;
    return business_unit (job, business, pool_copy (&job->pool, cell, strcspn (cell, "-")));
}

/* The name of the room's offer if that is "Double", "Double (...)" or "Double 6", and no other type of the file. */
static const char *find_offer (const struct naming *naming, const struct offers_entry *entry)
{
    struct job *job = naming->job;
    const struct unit *unit = find_unit (job, entry->business, cell_of (job, entry->row, MEANING_ROOM));
    const struct offer *offer = unit != NULL ? business_offer_by_id (entry->business, &unit->offer) : NULL;
    if (offer == NULL)
        return NULL;
    struct offers_entry known = {
        .business = entry->business, .name = pool_copy (&job->pool, offer->name.data, offer->name.len)};
    const char *type = map_key (job, entry->name), *name = map_key (job, known.name);
    size_t len = strlen (type);
    if (strcmp (name, type) == 0)
        return entry->name;
    if (strncmp (name, type, len) != 0 || name[len] != ' ' ||
        map_get (naming->types_by_key, offers_key (job, &known)) != SIZE_MAX)
        return NULL;
    return name[len + 1] == '(' || find_unit (job, entry->business, name + len + 1) != NULL ? known.name : NULL;
}

/* ---- the column that tells the prices apart */

/* Guests' names do not repeat, and a state such as "occupied" says nothing about the room itself. */
static bool describes_rooms (const struct job *job, size_t column)
{
    size_t filled = 0, distinct = columns_distinct (job, column, DETAILS_MAX);
    uint64_t state;
    for (size_t i = 0; i < job->rows_count; i++) {
        const char *text = cell_at (&job->rows[i], column);
        if (text[0] == '\0')
            continue;
        filled++;
        if (job->columns[column].meaning != MEANING_AREA &&
            (!offers_is_detail (text) || columns_is_date (text) || columns_is_amount (text) ||
                values_is_room_status (text) || offers_state (text, &state)))
            return false;
    }
    return filled > 0 && distinct < DETAILS_MAX && 3 * distinct <= 2 * filled;
}

static void find_candidates (struct naming *naming)
{
    const struct job *job = naming->job;
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].meaning == MEANING_IGNORE && !job->columns[i].answered && describes_rooms (job, i))
            naming->candidates[naming->candidates_count++] = i;
    if (job_has (job, MEANING_AREA) && describes_rooms (job, job->column_of[MEANING_AREA]))
        naming->candidates[naming->candidates_count++] = job->column_of[MEANING_AREA];
}

/* Whether rooms have the same value in the column exactly if they have the same price. If no two rooms share
 * a price, that may be chance, as with the names of their housekeepers. */
static bool follows_prices (struct job *job, const struct type *type, size_t column)
{
    json_t *by_value = json_object (), *by_price = json_object ();
    bool follows = true;
    for (size_t i = 0; i < type->count && follows; i++) {
        const char *value = map_key (job, cell_at (type->rooms[i].entry->row, column)), *price = type->rooms[i].price;
        follows = map_get (by_value, value) == map_get (by_price, price);
        map_set (by_value, value, i);
        map_set (by_price, price, i);
    }
    follows = follows && json_object_size (by_price) < type->count;
    json_decref (by_value);
    json_decref (by_price);
    return follows;
}

static size_t find_detail (const struct naming *naming, const struct type *type)
{
    if (naming->named != NO_COLUMN)
        return naming->named;
    for (size_t i = 0; i < naming->candidates_count; i++)
        if (follows_prices (naming->job, type, naming->candidates[i]))
            return naming->candidates[i];
    return NO_COLUMN;
}

/* "Single (Luxury)", or "Single (Floor 2)" for a number. */
static const char *base_of (struct job *job, const struct type *type, const struct sheet_row *row, size_t column)
{
    const char *detail = cell_at (row, column);
    if (detail[0] == '\0')
        return type->name;
    const char *heading = job->columns[column].heading;
    if (heading[0] != '\0' && columns_is_count (detail))
        return pool_format (&job->pool, "%s (%s %s)", type->name, heading, detail);
    return pool_format (&job->pool, "%s (%s)", type->name, detail);
}

/* ---- groups */

/* Rooms without a price have that of their type, if it has only one. */
static void compare_prices (struct type *type)
{
    const char *first = "";
    for (size_t i = 0; i < type->count; i++) {
        const char *price = type->rooms[i].price;
        first = first[0] == '\0' ? price : first;
        type->prices_differ = type->prices_differ || (price[0] != '\0' && strcmp (first, price) != 0);
    }
    for (size_t i = 0; i < type->count && !type->prices_differ; i++)
        type->rooms[i].price = first;
}

static void form_groups (struct job *job, struct type *type)
{
    json_t *firsts = map_new (job);
    for (size_t i = 0; i < type->count; i++) {
        struct room *room = &type->rooms[i];
        const char *base = base_of (job, type, room->entry->row, type->detail);
        const char *cell = cell_of (job, room->entry->row, MEANING_ROOM);
        const char *key = pool_format (&job->pool, "%s\n%s", map_key (job, base), room->price);
        if (map_get (firsts, key) == SIZE_MAX) {
            map_set (firsts, key, i);
            room->group = pool_alloc (&job->pool, sizeof *room->group);
            *room->group = (struct group){.first = room->entry->row, .base = base, .rooms = cell};
        }
        struct group *group = room->group = type->rooms[map_get (firsts, key)].group;
        group->count++;
        if (group->count > 1 && group->count <= ROOMS_IN_NAME + 1)
            group->rooms =
                pool_format (&job->pool, "%s, %s", group->rooms, group->count > ROOMS_IN_NAME ? "..." : cell);
        if (room->offer == NULL)
            continue;
        map_set (type->taken, map_key (job, room->offer), i);
        if (group->name == NULL || text_same (room->offer, base))
            group->name = room->offer;
    }
}

/* Of equally large groups, the first counts as the largest. */
static void rank_groups (struct job *job, const struct type *type)
{
    json_t *largest = map_new (job);
    for (size_t i = 0; i < type->count; i++) {
        struct group *group = type->rooms[i].group;
        const char *key = map_key (job, group->base);
        struct group *rival = map_get (largest, key) != SIZE_MAX ? type->rooms[map_get (largest, key)].group : NULL;
        if (rival != NULL && rival != group)
            rival->shares_base = group->shares_base = true;
        if (rival != NULL && rival->count >= group->count)
            continue;
        if (rival != NULL)
            rival->is_largest = false;
        group->is_largest = true;
        map_set (largest, key, i);
    }
}

/* ---- the offers that another sheet or file has made */

static const char *base_key (struct job *job, struct business *business, const char *base)
{
    return offers_key (job, &(struct offers_entry){.business = business, .name = base});
}

static json_t *offers_with_base (const struct naming *naming, struct business *business, const char *base)
{
    const char *key = base_key (naming->job, business, base);
    if (json_object_get (naming->offers_by_base, key) == NULL)
        json_object_set_new (naming->offers_by_base, key, json_array ());
    return json_object_get (naming->offers_by_base, key);
}

/* Lists an offer under its name, and "Twin 3" or "Twin (3, 4)" also under "Twin", unless it is a type of the file. */
static void index_offer (const struct naming *naming, struct business *business, size_t index)
{
    struct job *job = naming->job;
    const struct offer *offer = business->offers[index];
    if (offer->units == 0)
        return;
    const char *name = pool_copy (&job->pool, offer->name.data, offer->name.len);
    json_array_insert_new (offers_with_base (naming, business, name), 0, json_integer ((json_int_t) index));
    if (map_get (naming->types_by_key, base_key (job, business, name)) != SIZE_MAX)
        return;
    for (const char *space = strchr (name, ' '); space != NULL; space = strchr (space + 1, ' ')) {
        const struct unit *unit = find_unit (job, business, space + 1 + (space[1] == '('));
        if (unit != NULL && id_equal (&unit->offer, &offer->offer))
            json_array_append_new (
                offers_with_base (naming, business, pool_copy (&job->pool, name, (size_t) (space - name))),
                json_integer ((json_int_t) index));
    }
}

/* A row without a price fits any offer. */
static bool fits_price (const struct job *job, const struct sheet_row *row, const struct offer *offer)
{
    size_t column = offers_price_column (job, row);
    char currency[4] = "JPY"; /* without decimals, like a price in minor units */
    if (column != job->column_of[MEANING_PRICE_MINOR])
        memcpy (currency, offer->currency.data, 3);
    return column == NO_COLUMN || cell_magnitude (job, cell_at (row, column), currency) == offer->price_minor;
}

static void join_base (const struct naming *naming, struct type *type, const struct room *room, const char *base)
{
    struct job *job = naming->job;
    const json_t *indexes = json_object_get (naming->offers_by_base, base_key (job, type->business, base));
    for (size_t i = 0; i < json_array_size (indexes) && room->group->name == NULL; i++) {
        const struct offer *offer = type->business->offers[json_integer_value (json_array_get (indexes, i))];
        if (!fits_price (job, room->entry->row, offer))
            continue;
        const char *name = pool_copy (&job->pool, offer->name.data, offer->name.len);
        if (map_get (type->taken, map_key (job, name)) == SIZE_MAX)
            room->group->name = name;
        map_set (type->taken, map_key (job, name), i);
    }
}

/* New rooms join an offer of their type that has their price. For "Twin (Sea)", their row must say "Sea". */
static void join_offers (const struct naming *naming, struct type *type)
{
    struct job *job = naming->job;
    for (size_t i = 0; i < type->count; i++) {
        const struct room *room = &type->rooms[i];
        if (room->group->name != NULL || room->group->first != room->entry->row)
            continue;
        for (size_t column = 0; column < job->columns_count; column++)
            if (cell_at (room->entry->row, column)[0] != '\0')
                join_base (naming, type, room, base_of (job, type, room->entry->row, column));
        join_base (naming, type, room, type->name);
    }
}

/* ---- names */

static bool is_free (struct job *job, const struct type *type, const char *name)
{
    const struct offer *offer = business_offer (job, type->business, name, NULL);
    return map_get (type->taken, map_key (job, name)) == SIZE_MAX && (offer == NULL || offer->units == 0);
}

/* An offer that has the plain name of the type must not stay on sale beside new ones for all of its rooms. */
static void keep_plain_offer (struct job *job, struct type *type)
{
    struct group *largest = NULL;
    if (business_offer (job, type->business, type->name, NULL) == NULL || !is_free (job, type, type->name))
        return;
    for (size_t i = 0; i < type->count; i++) {
        struct group *group = type->rooms[i].group;
        if (group->name != NULL || group->base == type->name ||
            business_offer (job, type->business, group->base, NULL) != NULL)
            return;
        largest = largest == NULL || group->count > largest->count ? group : largest;
    }
    if (largest != NULL)
        largest->name = type->name;
}

static const char *name_group (struct job *job, const struct type *type, const struct group *group)
{
    if (is_free (job, type, group->base) && (!group->shares_base || (group->is_largest && group->count > 1)))
        return group->base;
    return pool_format (&job->pool, group->count > 1 ? "%s (%s)" : "%s %s", group->base, group->rooms);
}

/* The note for the preview, or NULL if the room's offer has the name of its type. */
static const char *explain (struct job *job, const struct type *type, const struct room *room)
{
    if (text_same (room->entry->name, type->name))
        return NULL;
    if (text_same (room->entry->name, room->group->base)) {
        if (job->columns[type->detail].meaning == MEANING_IGNORE)
            columns_set (job, type->detail, MEANING_DETAIL, NULL);
        return pool_format (&job->pool, "Rooms of one type differ in price, so the column \"%s\" is added to the name.",
            job->columns[type->detail].title);
    }
    if (room->offer != NULL)
        return "A room that is in an offer already stays in it.";
    if (business_offer (job, type->business, room->entry->name, NULL) != NULL)
        return "A new room joins the rooms of its type that have its price.";
    if (room->group->count == 1)
        return "A room that shares its price with no other room of its type becomes an offer with its own name.";
    return "Rooms of one type differ in price, so those with the same price share an offer. These offers are named "
           "after their rooms.";
}

static void name_type (const struct naming *naming, struct type *type)
{
    struct job *job = naming->job;
    for (size_t i = 0; i < type->count; i++)
        type->rooms[i].offer = find_offer (naming, type->rooms[i].entry);
    compare_prices (type);
    type->detail = type->prices_differ ? find_detail (naming, type) : NO_COLUMN;
    type->taken = map_new (job);
    form_groups (job, type);
    rank_groups (job, type);
    join_offers (naming, type);
    keep_plain_offer (job, type);
    for (size_t i = 0; i < type->count; i++) {
        struct room *room = &type->rooms[i];
        if (room->group->name == NULL)
            room->group->name = name_group (job, type, room->group);
        room->entry->name = room->offer != NULL ? room->offer : room->group->name;
        naming->notes[room->entry - naming->rows] = explain (job, type, room);
    }
}

void offers_name_rooms (struct job *job, struct offers_entry *rows, size_t count)
{
    if (!job_has (job, MEANING_ROOM))
        return;
    struct naming naming = {.job = job,
        .rows = rows,
        .notes = pool_alloc (&job->pool, count * sizeof (const char *)),
        .types_by_key = map_new (job),
        .offers_by_base = map_new (job),
        .named = job->column_of[MEANING_DETAIL]};
    struct type *types = pool_alloc (&job->pool, count * sizeof *types);
    size_t types_count = 0;
    for (size_t i = 0; i < count; i++) {
        if (!cell_says (job, rows[i].row, MEANING_ROOM))
            continue;
        const char *key = offers_key (job, &rows[i]);
        if (map_get (naming.types_by_key, key) == SIZE_MAX) {
            map_set (naming.types_by_key, key, types_count);
            types[types_count++] = (struct type){.name = rows[i].name, .business = rows[i].business};
        }
        struct type *type = &types[map_get (naming.types_by_key, key)];
        type->rooms = pool_grow (&job->pool, type->rooms, type->count, sizeof *type->rooms);
        type->rooms[type->count++] = (struct room){.entry = &rows[i], .price = offers_price_key (job, rows[i].row)};
    }
    for (size_t i = 0; i < job->businesses_count; i++)
        for (size_t k = 0; k < job->businesses[i]->offers_count; k++)
            index_offer (&naming, job->businesses[i], k);
    find_candidates (&naming);
    for (size_t i = 0; i < types_count && job_goes_on (job); i++)
        name_type (&naming, &types[i]);
    for (size_t i = 0; i < count; i++)
        if (naming.notes[i] != NULL)
            report_add (job, "notes", rows[i].row, naming.notes[i]);
}
