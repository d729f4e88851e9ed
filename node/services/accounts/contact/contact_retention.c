#include "node/services/accounts/contact/contact_retention.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/base/amount.h"
#include "node/services/base/deleted/deleted.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/inventory/stock/calendar.h"

#define HOUR_MS UINT64_C (3600000)
#define DAY_MS (24 * HOUR_MS)
#define DUE_KEY_BYTES (1 + 8 + ID_SIZE + 1)
#define NEVER CONTACT_RETENTION_OPEN

/* What a row of the queue names. These values are stored. A scan names a provider, and its value is the last id done. */
enum job { JOB_RESERVATION = 1, JOB_ORDER = 2, JOB_SCAN_RESERVATIONS = 3, JOB_SCAN_ORDERS = 4 };

static uint64_t later (uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static struct key due_key (uint64_t due_ms, const struct id *id, enum job job)
{
    struct key key = key_table (TABLE_CONTACT_DUE);
    uint8_t tag = (uint8_t) job;
    key_u64 (&key, due_ms);
    key_id (&key, id);
    key_bytes (&key, bytes_of (&tag, 1));
    return key;
}

static void queue (struct service_call *call, uint64_t due_ms, const struct id *id, enum job job)
{
    struct key key = due_key (later (due_ms, call->time_ms), id, job);
    if (due_ms != NEVER)
        service_mark (call, &key);
}

/* ---- periods */

/* 0: the provider has no period. */
static uint64_t days_of (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_CONTACT_DAYS, provider);
    struct bytes value;
    if (!state_get (call->state, key_of (&key), &value))
        return 0;
    if (value.len == sizeof (uint32_t))
        return bytes_get_u32 (value.data);
    service_damage (call);
    return 0;
}

void contact_retention_put (struct service_call *call, const struct put_provider_request *request,
    const struct provider *present, struct provider *provider)
{
    uint64_t before = present != NULL && present->has_contact_days ? present->contact_days : 0;
    provider->contact_days = request->has_contact_days ? request->contact_days : 0;
    provider->has_contact_days = provider->contact_days > 0;
    if (provider->contact_days == before)
        return;
    struct key key = key_entity (TABLE_CONTACT_DAYS, &provider->provider);
    if (!provider->has_contact_days) {
        service_remove (call, &key);
        return;
    }
    uint8_t value[sizeof (uint32_t)];
    bytes_put_u32 (value, (uint32_t) provider->contact_days);
    state_put (call->state, key_of (&key), bytes_of (value, sizeof value));
    if (present == NULL)
        return;
    queue (call, call->time_ms, &provider->provider, JOB_SCAN_RESERVATIONS);
    queue (call, call->time_ms, &provider->provider, JOB_SCAN_ORDERS);
}

static void recount_provider (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key key = key_entity (TABLE_PROVIDER, id);
    struct provider provider;
    uint8_t value[sizeof (uint32_t)];
    if (!service_load (call, &key, &provider_type, &provider) || !provider.has_contact_days)
        return;
    key = key_entity (TABLE_CONTACT_DAYS, id);
    bytes_put_u32 (value, (uint32_t) provider.contact_days);
    recount_index_value (recount, &key, bytes_of (value, sizeof value));
}

void contact_retention_recount (struct service_call *call, struct recount *recount)
{
    recount_index_table (recount, TABLE_CONTACT_DAYS);
    recount_each (call, recount, TABLE_PROVIDER, recount_provider);
}

/* ---- when a record is due */

/* On the full hour, so that one entry takes many records, and most changes of a record find its row in place. */
static uint64_t due_after (uint64_t end_ms, uint64_t days)
{
    if (days == 0 || end_ms >= NEVER - (days + 1) * DAY_MS)
        return NEVER;
    return (end_ms + days * DAY_MS + HOUR_MS - 1) / HOUR_MS * HOUR_MS;
}

static uint64_t items_end (struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    uint64_t end_ms = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        uint64_t stage = reservation->has_stages ? reservation->stages[i] : reservation->stage;
        struct offer_head head;
        if (!offer_head_load (call, &item->offer, &head))
            return NEVER;
        if (provider != NULL && !id_equal (&head.provider, provider))
            continue;
        uint64_t bucket_ms = calendar_bucket_s (&head) * UINT64_C (1000);
        if (bucket_ms == 0 && stage != RESERVE_STAGE_CHECKED_IN && stage != RESERVE_STAGE_COMPLETED &&
            stage != RESERVE_STAGE_NO_SHOW)
            return NEVER;
        /* A stay ends with its day of departure in UTC, which is after noon in every time zone. */
        uint64_t buckets = (item->has_count ? item->count : 1) + (bucket_ms == DAY_MS ? 1 : 0);
        end_ms = later (end_ms, calendar_start_s (&head, item->first + buckets) * 1000);
    }
    return end_ms;
}

uint64_t contact_retention_items_end (struct service_call *call, const struct reservation *reservation)
{
    return items_end (call, reservation, NULL);
}

/* Of a whole that has only parts in other shards left: the shortest period of the providers that it had here. */
static uint64_t days_without_items (struct service_call *call, const struct reservation *reservation)
{
    uint64_t shortest = 0;
    if (reservation->has_note_for)
        return days_of (call, &reservation->note_for);
    for (size_t i = 0; i < reservation->withdrawn_count; i++) {
        struct offer_head head;
        uint64_t days =
            offer_head_load (call, &reservation->withdrawn[i].offer, &head) ? days_of (call, &head.provider) : 0;
        if (days > 0 && (shortest == 0 || days < shortest))
            shortest = days;
    }
    return shortest;
}

uint64_t contact_retention_reservation_end (
    struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    provider = call->rules >= RULES_5 ? provider : NULL;
    if (reservation->state == RESERVE_STATE_HELD || reservation->stage == RESERVE_STAGE_WAITING ||
        reservation->history_count == 0)
        return NEVER;
    uint64_t end_ms = reservation->history[reservation->history_count - 1].at_ms;
    if (reservation->state == RESERVE_STATE_CONFIRMED) {
        end_ms = later (end_ms, items_end (call, reservation, provider));
        for (size_t i = 0; i < reservation->parts_count && provider == NULL; i++)
            end_ms = later (end_ms, reservation->parts[i].ends_ms);
    }
    return end_ms;
}

static uint64_t provider_due (
    struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    uint64_t days = days_of (call, provider);
    return days == 0 ? NEVER : due_after (contact_retention_reservation_end (call, reservation, provider), days);
}

/* When the next provider forgets it. Once all have, the record follows at the end of the booking. */
static uint64_t reservation_due (struct service_call *call, const struct reservation *reservation)
{
    uint64_t due_ms = NEVER;
    bool is_kept = false;
    if (reservation->state == RESERVE_STATE_HELD)
        return NEVER;
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct offer_head head = {0};
        if (offer_head_load (call, &reservation->items[i].offer, &head) &&
            !contact_is_kept (call, reservation, &head.provider))
            continue;
        due_ms = amount_min (due_ms, provider_due (call, reservation, &head.provider));
        is_kept = true;
    }
    if (is_kept)
        return due_ms;
    uint64_t end_ms = contact_retention_reservation_end (call, reservation, NULL);
    return reservation->items_count > 0 ? end_ms : due_after (end_ms, days_without_items (call, reservation));
}

uint64_t contact_retention_order_end (const struct order *order)
{
    uint64_t state = order->state;
    if (state == ORDER_STATE_PLACED || state == ORDER_STATE_ACCEPTED || state == ORDER_STATE_PREPARING ||
        state == ORDER_STATE_READY || state == ORDER_STATE_IN_TRANSIT || order->history_count == 0)
        return NEVER;
    return order->history[order->history_count - 1].at_ms;
}

static uint64_t order_due (struct service_call *call, const struct order *order)
{
    uint64_t end_ms = contact_retention_order_end (order);
    return end_ms == NEVER ? NEVER : due_after (end_ms, days_of (call, &order->provider));
}

void contact_retention_queue_reservation (struct service_call *call, const struct reservation *reservation)
{
    queue (call, reservation_due (call, reservation), &reservation->reservation, JOB_RESERVATION);
}

void contact_retention_queue_order (struct service_call *call, const struct order *order)
{
    queue (call, order_due (call, order), &order->order, JOB_ORDER);
}

/* ---- the queue */

static void look_at_reservation (struct service_call *call, const struct id *id)
{
    struct key key = key_entity (TABLE_RESERVATION, id);
    struct reservation reservation;
    if (!service_load (call, &key, &reservation_type, &reservation)) {
        service_damage (call);
        return;
    }
    uint64_t due_ms = reservation_due (call, &reservation);
    bool changed =
        reservation.items_count == 0 && due_ms <= call->time_ms && contact_forget_reservation (call, &reservation);
    for (size_t i = 0; i < reservation.items_count && due_ms <= call->time_ms; i++) {
        const struct id provider = offer_head_of (call, &reservation.items[i].offer).provider;
        if (contact_is_kept (call, &reservation, &provider) &&
            provider_due (call, &reservation, &provider) > call->time_ms)
            continue;
        changed = contact_forget_for (call, &reservation, &provider) || changed;
        if (!reservation.has_forgotten_by)
            break;
    }
    if (changed)
        reserve_lookup_store (call, &reservation);
    due_ms = reservation_due (call, &reservation);
    if (due_ms > call->time_ms)
        queue (call, due_ms, id, JOB_RESERVATION);
}

static void look_at_order (struct service_call *call, const struct id *id)
{
    struct key key = key_entity (TABLE_ORDER, id);
    struct order order;
    if (!service_load (call, &key, &order_type, &order)) {
        service_damage (call);
        return;
    }
    uint64_t due_ms = order_due (call, &order);
    if (due_ms > call->time_ms) {
        queue (call, due_ms, id, JOB_ORDER);
        return;
    }
    if (contact_forget_order (call, &order))
        service_store (call, &key, &order_type, &order);
}

static void look_at (struct service_call *call, const struct id *id, bool order)
{
    size_t mark = call->arena->used;
    if (deleted_has (call->state, id))
        return;
    if (order)
        look_at_order (call, id);
    else
        look_at_reservation (call, id);
    call->arena->used = mark;
}

struct row {
    uint64_t due_ms;
    struct id id, after;
    enum job job;
    bool started; /* a scan goes on behind `after` */
};

struct rows {
    struct row *row;
    size_t count, max;
    uint64_t cut_ms;
};

static bool visit_due (void *argument, struct bytes key, struct bytes value)
{
    struct rows *rows = argument;
    if (key.len != DUE_KEY_BYTES || bytes_get_u64 (key.data + 1) > rows->cut_ms)
        return false;
    struct row *row = &rows->row[rows->count++];
    *row = (struct row){.due_ms = bytes_get_u64 (key.data + 1), .job = (enum job) key.data[DUE_KEY_BYTES - 1]};
    memcpy (row->id.b, key.data + 1 + 8, ID_SIZE);
    row->started = key_read_id (value, 0, &row->after);
    return rows->count < rows->max && row->job < JOB_SCAN_RESERVATIONS; /* a scan fills the entry */
}

static void read_due (struct state *state, uint64_t from_ms, struct rows *rows)
{
    struct key from = key_table (TABLE_CONTACT_DUE), to = from;
    key_u64 (&from, from_ms);
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, visit_due, rows);
}

uint64_t contact_retention_deadline (struct state *state, uint64_t from_ms)
{
    struct row first;
    struct rows rows = {.row = &first, .max = 1, .cut_ms = UINT64_MAX};
    read_due (state, from_ms, &rows);
    return rows.count > 0 ? first.due_ms : UINT64_MAX;
}

struct batch {
    struct id ids[CONTACT_RETENTION_ROWS_MAX];
    size_t count;
};

static bool visit_index (void *argument, struct bytes key, struct bytes value)
{
    struct batch *batch = argument;
    (void) value;
    if (key_read_id (key, 1 + ID_SIZE, &batch->ids[batch->count]))
        batch->count++;
    return batch->count < CONTACT_RETENTION_ROWS_MAX;
}

/* Looks at the provider's next records, and queues the rest behind whatever else is due. */
static void scan (struct service_call *call, const struct row *row)
{
    bool orders = row->job == JOB_SCAN_ORDERS;
    struct batch *batch = service_zero (call, sizeof *batch);
    struct key from = key_entity (orders ? TABLE_PROVIDER_ORDER : TABLE_PROVIDER_RESERVATION, &row->id), to = from;
    key_after_prefix (&to);
    if (row->started) {
        key_id (&from, &row->after);
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
    state_scan (call->state, key_of (&from), key_of (&to), false, visit_index, batch);
    for (size_t i = 0; i < batch->count && !call->damaged; i++)
        look_at (call, &batch->ids[i], orders);
    struct key key = due_key (call->time_ms, &row->id, row->job);
    /* A row that is there already is of a later change of the period, and has more left to do. */
    if (batch->count == CONTACT_RETENTION_ROWS_MAX && !service_exists (call, &key))
        state_put (call->state, key_of (&key), id_bytes (&batch->ids[batch->count - 1]));
}

void contact_retention_expire (struct service_call *call, uint64_t from_ms, uint64_t cut_ms)
{
    struct rows rows = {.max = CONTACT_RETENTION_ROWS_MAX, .cut_ms = cut_ms};
    rows.row = service_alloc (call, rows.max * sizeof *rows.row);
    read_due (call->state, from_ms, &rows);
    for (size_t i = 0; i < rows.count && !call->damaged; i++) {
        const struct row *row = &rows.row[i];
        struct key key = due_key (row->due_ms, &row->id, row->job);
        service_remove (call, &key);
        if (row->job == JOB_RESERVATION || row->job == JOB_ORDER)
            look_at (call, &row->id, row->job == JOB_ORDER);
        else if (row->job == JOB_SCAN_RESERVATIONS || row->job == JOB_SCAN_ORDERS)
            scan (call, row);
        else
            service_damage (call);
    }
}
