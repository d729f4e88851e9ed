#include "node/services/booking/lookup/reserve_lookup.h"

#include "node/services/inventory/stock/calendar.h"
#include "schemas/runtime/assert.h"

static_assert ((UINT64_C (1) << (2 * (RESERVE_LOOKUP_CLASSES - 1))) > DAY_NUMBER_MAX, "every stay has a class");

/* What a reservation has at one provider. */
struct share {
    struct id provider;
    uint64_t first_day, last_day; /* first_day > last_day: nothing with a date */
};

struct row {
    struct key key;
    uint8_t value[RESERVE_LOOKUP_CHANGED_BYTES];
    size_t value_len;
};

struct rows {
    struct share shares[RESERVATION_ITEMS_COUNT_MAX];
    struct row rows[2 * RESERVATION_ITEMS_COUNT_MAX];
    size_t shares_count, count;
};

uint64_t reserve_lookup_changed_ms (const struct reservation *reservation)
{
    uint64_t event_ms = reservation->history[reservation->history_count - 1].at_ms;
    return reservation->has_changed_ms && reservation->changed_ms > event_ms ? reservation->changed_ms : event_ms;
}

/* ---- the rows of one reservation */

static size_t find_share (const struct rows *rows, const struct id *provider)
{
    size_t at = 0;
    while (at < rows->shares_count && !id_equal (&rows->shares[at].provider, provider))
        at++;
    return at;
}

static void add_item (struct rows *rows, const struct offer_head *head, const struct reserve_item *item)
{
    struct share *share = &rows->shares[find_share (rows, &head->provider)];
    if (share == &rows->shares[rows->shares_count])
        rows->shares[rows->shares_count++] = (struct share){.provider = head->provider, .first_day = UINT32_MAX};
    uint64_t bucket_s = calendar_bucket_s (head), margin = zone_on_clock ((uint32_t) bucket_s) ? 1 : 0;
    uint64_t first = item->first * bucket_s / ZONE_DAY_S;
    uint64_t last = (item->first + reserve_item_count (item)) * bucket_s / ZONE_DAY_S + margin;
    first -= first > 0 ? margin : 0;
    if (bucket_s == 0 || first > DAY_NUMBER_MAX)
        return;
    last = last < DAY_NUMBER_MAX ? last : DAY_NUMBER_MAX;
    share->first_day = first < share->first_day ? first : share->first_day;
    share->last_day = last > share->last_day ? last : share->last_day;
}

static struct row *add_row (struct rows *rows, struct key prefix, const struct id *reservation, size_t value_len)
{
    struct row *row = &rows->rows[rows->count++];
    *row = (struct row){.key = prefix, .value_len = value_len};
    key_id (&row->key, reservation);
    return row;
}

/* A reservation whose items are all in other shards is listed under the zero id. */
static void find_shares (struct service_call *call, const struct reservation *reservation, struct rows *rows)
{
    rows->shares_count = rows->count = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct offer_head head;
        if (offer_head_load (call, &reservation->items[i].offer, &head))
            add_item (rows, &head, &reservation->items[i]);
        else
            service_damage (call); /* offers are never deleted */
    }
    if (reservation->items_count == 0)
        rows->shares[rows->shares_count++] = (struct share){.first_day = UINT32_MAX};
}

static struct key changed_prefix (const struct reservation *reservation, const struct share *share)
{
    return reserve_lookup_time_key (
        TABLE_RESERVATION_CHANGED, &share->provider, reserve_lookup_changed_ms (reservation));
}

static void add_rows (const struct reservation *reservation, struct rows *rows)
{
    const struct id *id = &reservation->reservation;
    for (size_t i = 0; i < rows->shares_count; i++) {
        const struct share *share = &rows->shares[i];
        uint8_t *value = add_row (rows, changed_prefix (reservation, share), id, RESERVE_LOOKUP_CHANGED_BYTES)->value;
        value[0] = i == 0 && !reservation->has_whole;
        bytes_put_u32 (value + 1, (uint32_t) share->first_day);
        bytes_put_u32 (value + 5, (uint32_t) share->last_day);
        if (share->first_day > share->last_day)
            continue;
        unsigned length_class = 0;
        while (reserve_lookup_class_days (length_class) < share->last_day - share->first_day)
            length_class++;
        struct key prefix = reserve_lookup_days_key (&share->provider, length_class, share->last_day);
        bytes_put_u32 (add_row (rows, prefix, id, 4)->value, (uint32_t) share->first_day);
    }
}

/* The rows that it should get now. */
static void rows_of (struct service_call *call, const struct reservation *reservation, struct rows *rows)
{
    find_shares (call, reservation, rows);
    add_rows (reservation, rows);
}

/* The rows that a stored reservation got when it was last written: none, if it is not indexed yet. */
static void stored_rows_of (struct service_call *call, const struct reservation *reservation, struct rows *rows)
{
    find_shares (call, reservation, rows);
    for (size_t i = 0; i < rows->shares_count; i++) {
        struct key key = changed_prefix (reservation, &rows->shares[i]);
        struct bytes value;
        key_id (&key, &reservation->reservation);
        if (!state_get (call->state, key_of (&key), &value) || value.len != RESERVE_LOOKUP_CHANGED_BYTES)
            return;
        rows->shares[i].first_day = bytes_get_u32 (value.data + 1);
        rows->shares[i].last_day = bytes_get_u32 (value.data + 5);
    }
    add_rows (reservation, rows);
}

static struct bytes value_of (const struct row *row)
{
    return bytes_of (row->value, row->value_len);
}

static bool has_row (const struct rows *rows, const struct row *row)
{
    for (size_t i = 0; i < rows->count; i++)
        if (bytes_equal (key_of (&rows->rows[i].key), key_of (&row->key)))
            return bytes_equal (value_of (&rows->rows[i]), value_of (row));
    return false;
}

/* Writes only what differs, so confirming or checking in leaves the row of days alone. */
static void replace_rows (struct service_call *call, const struct rows *before, const struct rows *after)
{
    for (size_t i = 0; i < before->count; i++)
        if (!has_row (after, &before->rows[i]))
            service_remove (call, &before->rows[i].key);
    for (size_t i = 0; i < after->count; i++)
        if (!has_row (before, &after->rows[i]))
            state_put (call->state, key_of (&after->rows[i].key), value_of (&after->rows[i]));
}

/* False when the backfill is complete. */
static bool load_position (struct service_call *call, struct id *position)
{
    struct key key = key_table (TABLE_RESERVATION_BACKFILL);
    struct bytes stored;
    if (!state_get (call->state, key_of (&key), &stored))
        return false;
    if (key_read_id (stored, 0, position))
        return true;
    service_damage (call);
    return false;
}

static void update_rows (struct service_call *call, const struct reservation *reservation)
{
    const struct id *id = &reservation->reservation;
    struct rows before, after;
    struct reservation old;
    size_t mark = call->arena->used;
    before.shares_count = before.count = 0;
    if (reserve_load (call, id, &old))
        stored_rows_of (call, &old, &before);
    call->arena->used = mark;
    rows_of (call, reservation, &after);
    replace_rows (call, &before, &after);
    for (size_t i = 0; i < before.shares_count; i++) {
        if (find_share (&after, &before.shares[i].provider) < after.shares_count ||
            id_is_zero (&before.shares[i].provider))
            continue;
        struct key key = reserve_lookup_time_key (TABLE_RESERVATION_REMOVED, &before.shares[i].provider, call->time_ms);
        key_id (&key, id);
        service_mark (call, &key);
        key = key_pair (TABLE_FORMER_PROVIDER, id, &before.shares[i].provider);
        if (call->rules >= RULES_6)
            service_mark (call, &key);
    }
}

void reserve_lookup_store (struct service_call *call, const struct reservation *reservation)
{
    struct reservation stored = *reservation;
    stored.has_changed_ms = stored.history[stored.history_count - 1].at_ms < call->time_ms;
    stored.changed_ms = call->time_ms;
    struct freed_offers *freed = call->freed;
    if (stored.has_calendar && !call->for_portal && freed != NULL &&
        freed->portal_bookings_count < sizeof freed->portal_bookings / sizeof *freed->portal_bookings)
        freed->portal_bookings[freed->portal_bookings_count++] = stored.reservation;
    update_rows (call, &stored);
    reserve_put (call, &stored);
}

/* An offer cannot change its kind of bucket while some of it is taken. */
static bool has_fixed_days (const struct reservation *reservation)
{
    bool fixed = reservation->state == RESERVE_STATE_HELD || reservation->state == RESERVE_STATE_CONFIRMED;
    for (size_t i = 0; fixed && i < reservation->items_count; i++)
        fixed = reserve_item_taken (reservation, &reservation->items[i]) > 0;
    return fixed;
}

void reserve_lookup_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount)
{
    struct rows rows;
    struct id position;
    stored_rows_of (call, reservation, &rows);
    if (rows.count == 0 && load_position (call, &position) && id_compare (&reservation->reservation, &position) >= 0)
        return; /* invariant 1 */
    if (rows.count == 0 || has_fixed_days (reservation))
        rows_of (call, reservation, &rows);
    for (size_t i = 0; i < rows.count; i++)
        recount_index_value (recount, &rows.rows[i].key, value_of (&rows.rows[i]));
}

/* ---- reservations from before cluster version 3 */

struct batch {
    struct id *ids;
    size_t count, count_max;
};

static bool batch_visit (void *argument, struct bytes key, struct bytes value)
{
    struct batch *batch = argument;
    (void) value;
    batch->count += key_read_id (key, 1, &batch->ids[batch->count]);
    return batch->count < batch->count_max;
}

static void batch_read (struct service_call *call, const struct id *position, struct batch *batch)
{
    struct key from = key_entity (TABLE_RESERVATION, position), to = key_table (TABLE_RESERVATION);
    key_after_prefix (&to);
    batch->ids = service_alloc (call, batch->count_max * sizeof *batch->ids);
    state_scan (call->state, key_of (&from), key_of (&to), false, batch_visit, batch);
}

void reserve_lookup_backfill (struct service_call *call)
{
    struct key key = key_table (TABLE_RESERVATION_BACKFILL);
    struct batch batch = {.count_max = RESERVE_LOOKUP_BACKFILL_ROWS + 1};
    struct id position;
    if (!load_position (call, &position))
        return;
    batch_read (call, &position, &batch);
    for (size_t i = 0; i < batch.count && i < RESERVE_LOOKUP_BACKFILL_ROWS; i++) {
        size_t mark = call->arena->used;
        struct reservation reservation;
        struct rows before, after;
        if (!reserve_load (call, &batch.ids[i], &reservation)) {
            service_damage (call);
            return;
        }
        stored_rows_of (call, &reservation, &before);
        rows_of (call, &reservation, &after);
        replace_rows (call, &before, &after);
        call->arena->used = mark;
    }
    if (batch.count == batch.count_max)
        state_put (call->state, key_of (&key), id_bytes (&batch.ids[RESERVE_LOOKUP_BACKFILL_ROWS]));
    else
        service_remove (call, &key);
}

bool reserve_lookup_is_complete (struct state *state)
{
    struct key key = key_table (TABLE_RESERVATION_BACKFILL);
    struct bytes stored;
    return !state_get (state, key_of (&key), &stored);
}
