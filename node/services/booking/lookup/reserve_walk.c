/* Pages of the indexes in reserve_lookup.h. Each walk reads ranges of keys in ascending order, so one key is enough to
 * continue it. */
#include "node/services/booking/lookup/reserve_lookup.h"

#include "node/services/base/amount.h"
#include "schemas/runtime/assert.h"
#include "schemas/zone/zone.h"

#define BATCH_ROWS 64

static_assert (KEY_BYTES_MAX <= SERVICE_PAGE_CURSOR_MAX, "a key is a cursor");
static_assert (SERVICE_PAGE_CURSOR_MAX <= KEY_BYTES_MAX, "and a cursor is a key");

struct entry {
    struct key key;
    bool wanted;
};

/* Rows are collected first, because nothing may be loaded during a scan. */
struct batch {
    struct entry entries[BATCH_ROWS];
    size_t count, count_max;
    uint64_t last_day; /* rows of days: those that begin later are not wanted */
    bool each_once;    /* rows of changes: only those that stand for their booking are wanted */
    bool damaged;
};

static bool batch_visit (void *argument, struct bytes key, struct bytes value)
{
    struct batch *batch = argument;
    bool days = key.data[0] == TABLE_RESERVATION_DAYS;
    size_t value_len = days ? 4 : key.data[0] == TABLE_RESERVATION_CHANGED ? RESERVE_LOOKUP_CHANGED_BYTES : 0;
    batch->damaged = key.len != 1 + 2 * ID_SIZE + (days ? 5U : 8U) || value.len != value_len;
    if (batch->damaged)
        return false;
    struct entry *entry = &batch->entries[batch->count++];
    entry->key.len = 0;
    key_bytes (&entry->key, key);
    entry->wanted = days ? bytes_get_u32 (value.data) <= batch->last_day : !batch->each_once || value.data[0] == 1;
    return batch->count < batch->count_max;
}

/* Reads the first rows of [from, to) that the pages before this one have not read. */
static void batch_read (struct service_call *call, const struct reserve_walk *walk, const struct key *from,
    const struct key *to, size_t count_max, struct batch *batch)
{
    struct bytes start = key_of (from), cursor = walk->page->cursor;
    if (cursor.len > ID_SIZE && bytes_compare (cursor, start) > 0)
        start = cursor;
    batch->count = 0;
    batch->count_max = count_max;
    if (bytes_compare (start, key_of (to)) < 0)
        state_scan (call->state, start, key_of (to), false, batch_visit, batch);
    if (batch->damaged)
        service_damage (call);
}

/* False when the page is full. */
static bool walk_range (
    struct service_call *call, struct reserve_walk *walk, struct key from, const struct key *to, struct batch *batch)
{
    do {
        batch_read (call, walk, &from, to, BATCH_ROWS, batch);
        for (size_t i = 0; i < batch->count; i++, walk->scanned++) {
            const struct entry *entry = &batch->entries[i];
            size_t mark = call->arena->used;
            struct id id;
            memcpy (id.b, entry->key.b + entry->key.len - ID_SIZE, ID_SIZE);
            enum service_row row = walk->scanned >= SERVICE_PAGE_SCANNED_MAX ? SERVICE_ROW_FULL
                                   : entry->wanted                           ? walk->visit (call, walk->argument, &id)
                                                                             : SERVICE_ROW_SKIPPED;
            if (row == SERVICE_ROW_FULL) {
                walk->token = service_page_token (call, walk->page, key_of (&entry->key));
                return false;
            }
            if (row == SERVICE_ROW_SKIPPED)
                call->arena->used = mark;
            from = entry->key;
            key_bytes (&from, BYTES_LITERAL ("\0"));
        }
    } while (batch->count == BATCH_ROWS);
    return !call->damaged;
}

void reserve_walk_days (struct service_call *call, struct reserve_walk *walk, const struct id *provider,
    uint64_t first_day, uint64_t last_day)
{
    struct batch batch = {.last_day = last_day};
    for (unsigned length_class = 0; length_class < RESERVE_LOOKUP_CLASSES; length_class++) {
        struct key to =
            reserve_lookup_days_key (provider, length_class, last_day + reserve_lookup_class_days (length_class) + 1);
        if (!walk_range (call, walk, reserve_lookup_days_key (provider, length_class, first_day), &to, &batch))
            return;
    }
}

static bool walk_since (struct service_call *call, struct reserve_walk *walk, enum table table,
    const struct id *provider, uint64_t since_ms, struct batch *batch)
{
    struct key to = key_entity (table, provider);
    key_after_prefix (&to);
    return walk_range (call, walk, reserve_lookup_time_key (table, provider, since_ms), &to, batch);
}

/* The rows of all providers are read provider by provider. That costs two seeks for each, and saves every booking a row
 * in an index of the whole shard. */
static void walk_all_changed (struct service_call *call, struct reserve_walk *walk, uint64_t since_ms)
{
    struct batch batch = {.each_once = true};
    struct key from = key_table (TABLE_RESERVATION_CHANGED), end = from;
    key_after_prefix (&end);
    for (;; walk->scanned++) {
        struct id provider;
        batch_read (call, walk, &from, &end, 1, &batch);
        if (batch.count == 0 || !key_read_id (key_of (&batch.entries[0].key), 1, &provider))
            return;
        if (walk->scanned >= SERVICE_PAGE_SCANNED_MAX) {
            walk->token = service_page_token (call, walk->page, key_of (&batch.entries[0].key));
            return;
        }
        if (!walk_since (call, walk, TABLE_RESERVATION_CHANGED, &provider, since_ms, &batch))
            return;
        from = key_entity (TABLE_RESERVATION_CHANGED, &provider);
        key_after_prefix (&from);
    }
}

void reserve_walk_changed (
    struct service_call *call, struct reserve_walk *walk, const struct id *provider, uint64_t since_ms)
{
    if (provider == NULL)
        walk_all_changed (call, walk, since_ms);
    else
        (void) walk_since (call, walk, TABLE_RESERVATION_CHANGED, provider, since_ms, &(struct batch){0});
}

void reserve_walk_removed (
    struct service_call *call, struct reserve_walk *walk, const struct id *provider, uint64_t since_ms)
{
    (void) walk_since (call, walk, TABLE_RESERVATION_REMOVED, provider, since_ms, &(struct batch){0});
}

bool reserve_walk_is_at_removed (const struct service_page *page)
{
    return page->cursor.len > ID_SIZE && page->cursor.data[0] == TABLE_RESERVATION_REMOVED;
}

static bool collect (void *argument, struct bytes key, struct bytes value)
{
    struct reserve_ids *list = argument;
    (void) value;
    if (key.len > ID_SIZE && key_read_id (key, key.len - ID_SIZE, &list->ids[list->count]))
        list->count++;
    return list->count <= list->count_max;
}

bool reserve_lookup_first_coming (
    struct service_call *call, const struct id *provider, size_t count_max, struct reserve_ids *coming)
{
    *coming = (struct reserve_ids){service_alloc (call, (count_max + 1) * sizeof *coming->ids), 0, count_max};
    for (unsigned length_class = 0; length_class < RESERVE_LOOKUP_CLASSES && coming->count <= count_max;
         length_class++) {
        struct key from =
            reserve_lookup_days_key (provider, length_class, amount_less (call->time_ms / 1000 / ZONE_DAY_S, 1));
        struct key to = reserve_lookup_days_key (provider, length_class + 1, 0);
        state_scan (call->state, key_of (&from), key_of (&to), false, collect, coming);
    }
    return coming->count <= count_max && reserve_lookup_is_complete (call->state);
}

bool reserve_lookup_coming (struct service_call *call, const struct id *provider, size_t count_max, const char *field,
    struct reserve_ids *coming)
{
    if (!reserve_lookup_is_complete (call->state)) {
        service_refuse_field (call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING",
            "the existing reservations are still being indexed after the upgrade; try again in a minute", field);
        return false;
    }
    (void) reserve_lookup_first_coming (call, provider, count_max, coming);
    if (coming->count > count_max)
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "the provider has too many future reservations to check them for this change; try again when it has fewer",
            &(struct refusal){.has_field = true, .field = bytes_text (field), .has_limit = true, .limit = count_max});
    return coming->count <= count_max;
}
