/* Pacing: the most guests who arrive at a provider's tables in one quarter hour, and the index that counts them. */
#include "node/services/inventory/seating/seating.h"

#include "node/services/base/rights.h"
#include "node/services/inventory/stock/counter.h"
#include "schemas/generated/txn.h"
#include "schemas/runtime/assert.h"

#define KEY_AT_RESERVATION (1 + ID_SIZE + 8)
#define KEY_BYTES (KEY_AT_RESERVATION + ID_SIZE + 4)

static uint64_t quarter_of (const struct offer_head *head, const struct reserve_item *item)
{
    return calendar_start_s (head, item->first) / SEATING_QUARTER_S;
}

static struct key quarter_key (const struct id *provider, uint64_t quarter)
{
    struct key key = key_entity (TABLE_ARRIVAL, provider);
    key_u64 (&key, quarter);
    return key;
}

static bool load_reservation (struct service_call *call, const struct id *id, struct reservation *reservation)
{
    struct key key = key_entity (TABLE_RESERVATION, id);
    return service_load (call, &key, &reservation_type, reservation);
}

/* ---- counting */

/* The guests of one provider in one quarter hour. */
struct tally {
    struct service_call *call;
    struct id provider;
    uint64_t quarter, limit;
    const struct id *besides; /* a reservation that is left out, or NULL */
    uint64_t wanted, others;
};

static uint64_t guests_among (const struct tally *tally, const struct reserve_item *items, size_t count)
{
    uint64_t guests = 0;
    for (size_t i = 0; i < count; i++) {
        struct offer_head head;
        if (offer_head_load (tally->call, &items[i].offer, &head) && seating_is_table (&head) &&
            id_equal (&head.provider, &tally->provider) && quarter_of (&head, &items[i]) == tally->quarter)
            guests += seating_party (&head, &items[i]);
    }
    return guests;
}

static bool add_row (void *argument, struct bytes key, struct bytes value)
{
    struct tally *tally = argument;
    if (key.len != KEY_BYTES || value.len != 8) {
        service_damage (tally->call);
        return false;
    }
    if (tally->besides == NULL || memcmp (key.data + KEY_AT_RESERVATION, tally->besides->b, ID_SIZE) != 0)
        tally->others += bytes_get_u64 (value.data);
    return tally->others < tally->limit;
}

/* A part that another shard has not decided yet counts like a hold. What a moved part already has is in the index. */
static enum service_row add_prepared (struct service_call *call, void *argument, const struct id *id)
{
    struct tally *tally = argument;
    struct key key = key_entity (TABLE_PREPARED, id);
    struct txn_prepared prepared;
    struct reservation present;
    if ((tally->besides != NULL && id_equal (id, tally->besides)) ||
        !service_load (call, &key, &txn_prepared_type, &prepared))
        return SERVICE_ROW_SKIPPED;
    uint64_t guests = guests_among (tally, prepared.part.items, prepared.part.items_count), had = 0;
    if (guests > 0 && !prepared.reinstates && load_reservation (call, id, &present))
        had = guests_among (tally, present.items, present.items_count);
    tally->others += guests > had ? guests - had : 0;
    return SERVICE_ROW_SKIPPED;
}

static void add_others (struct tally *tally)
{
    struct service_call *call = tally->call;
    size_t mark = call->arena->used;
    struct key from = quarter_key (&tally->provider, tally->quarter), to = from;
    struct key prepared = key_table (TABLE_PREPARED);
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, add_row, tally);
    (void) service_list (call, &(struct service_page){.limit = 1}, &prepared, false, add_prepared, tally);
    call->arena->used = mark;
}

/* Guests that the old reservation already brings in a quarter hour may stay, even if it is over the limit by now. */
static enum seating_pace find_excess (struct service_call *call, const struct reserve_item *items, size_t count,
    const struct reservation *old, struct tally *excess)
{
    enum seating_pace pace = SEATING_PACE_FITS;
    for (size_t i = 0; i < count && pace != SEATING_PACE_TOO_LARGE; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &items[i].offer, &head) || !seating_is_table (&head))
            continue;
        struct tally tally = {.call = call,
            .provider = head.provider,
            .quarter = quarter_of (&head, &items[i]),
            .limit = seating_rules_for (call, &head.provider, 1, calendar_start_s (&head, items[i].first)).pacing,
            .besides = old != NULL ? &old->reservation : NULL};
        if (tally.limit == 0 || rights_may (call, &head.provider, RIGHT_APPROVE))
            continue;
        tally.wanted = guests_among (&tally, items, count);
        if (old != NULL && tally.wanted <= guests_among (&tally, old->items, old->items_count))
            continue;
        add_others (&tally);
        if (tally.others + tally.wanted <= tally.limit)
            continue;
        pace = tally.wanted > tally.limit ? SEATING_PACE_TOO_LARGE : SEATING_PACE_FULL;
        *excess = tally;
    }
    return pace;
}

enum seating_pace seating_pacing_of (
    struct service_call *call, const struct reserve_item *items, size_t count, const struct reservation *old)
{
    struct tally excess;
    return find_excess (call, items, count, old, &excess);
}

bool seating_pacing_check (
    struct service_call *call, const struct reserve_item *items, size_t count, const struct reservation *old)
{
    struct tally excess = {0};
    enum seating_pace pace = find_excess (call, items, count, old, &excess);
    if (pace == SEATING_PACE_FITS || call->damaged)
        return !call->damaged;
    struct refusal refusal = {.has_limit = true, .limit = excess.limit};
    if (pace == SEATING_PACE_TOO_LARGE) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_SMALL",
            "a party of this size cannot book online; ask the restaurant", &refusal);
        return false;
    }
    refusal.has_available = true;
    refusal.available = excess.others < excess.limit ? excess.limit - excess.others : 0;
    service_refuse (call, STATUS_FAILED_PRECONDITION, "SOLD_OUT",
        "too many guests arrive in that quarter hour; choose an earlier or later time", &refusal);
    return false;
}

/* ---- the waiting list */

/* A table whose keys have an offer's id after `prefix`. */

static bool is_paced (struct service_call *call, const struct offer_head *head)
{
    return seating_is_table (head) && seating_is_paced (call, &head->provider);
}

void seating_pacing_release (struct service_call *call, const struct reserve_item *items, size_t count)
{
    struct offer_head head;
    for (size_t i = 0; i < count; i++)
        if (offer_head_load (call, &items[i].offer, &head) && is_paced (call, &head))
            counter_freed_provider (call, &head.provider);
}

/* ---- the index */

struct row {
    struct offer_head head;
    struct key key;
    uint8_t value[8];
};

/* False if item i can have no row. The offer's kind may have changed since a row was written, so it is not asked here. */
static bool make_row (struct service_call *call, const struct reservation *reservation, size_t i, struct row *row)
{
    const struct reserve_item *item = &reservation->items[i];
    uint64_t stage = reservation->has_stages ? reservation->stages[i] : reservation->stage;
    if ((reservation->state != RESERVE_STATE_HELD && reservation->state != RESERVE_STATE_CONFIRMED) ||
        stage == RESERVE_STAGE_COMPLETED || stage == RESERVE_STAGE_NO_SHOW ||
        !offer_head_load (call, &item->offer, &row->head) || !zone_on_clock (calendar_bucket_s (&row->head)))
        return false;
    row->key = quarter_key (&row->head.provider, quarter_of (&row->head, item));
    key_id (&row->key, &reservation->reservation);
    key_u32 (&row->key, (uint32_t) i);
    bytes_put_u64 (row->value, seating_party (&row->head, item));
    return true;
}

static void replace_rows (
    struct service_call *call, const struct reservation *before, const struct reservation *after, bool wakes)
{
    struct row *removed = service_alloc (call, before->items_count * sizeof *removed), row;
    size_t count = 0;
    for (size_t i = 0; i < before->items_count; i++)
        if (make_row (call, before, i, &removed[count]) && service_exists (call, &removed[count].key))
            service_remove (call, &removed[count++].key);
    for (size_t i = 0; i < after->items_count; i++)
        if (make_row (call, after, i, &row) && is_paced (call, &row.head))
            state_put (call->state, key_of (&row.key), bytes_of (row.value, sizeof row.value));
    const struct id *woken = NULL;
    for (size_t i = 0; i < count && wakes; i++) {
        struct bytes now;
        if ((woken != NULL && id_equal (woken, &removed[i].head.provider)) ||
            (state_get (call->state, key_of (&removed[i].key), &now) &&
                bytes_equal (now, bytes_of (removed[i].value, sizeof removed[i].value))))
            continue;
        woken = &removed[i].head.provider;
        counter_freed_provider (call, woken);
    }
}

void seating_pacing_store (struct service_call *call, const struct reservation *reservation)
{
    size_t mark = call->arena->used;
    struct reservation before = {0};
    if (reservation->version == 1 || load_reservation (call, &reservation->reservation, &before))
        replace_rows (call, &before, reservation, true);
    call->arena->used = mark;
}

void seating_pacing_refresh (struct service_call *call, const struct id *reservation)
{
    size_t mark = call->arena->used;
    struct reservation stored;
    if (load_reservation (call, reservation, &stored))
        replace_rows (call, &stored, &stored, false);
    else
        service_damage (call);
    call->arena->used = mark;
}

void seating_pacing_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount)
{
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct row row;
        struct bytes stored;
        if (!make_row (call, reservation, i, &row))
            continue;
        bool is_due = calendar_start_s (&row.head, reservation->items[i].first) * 1000 >= call->time_ms &&
                      calendar_start_s (&row.head, reservation->items[i].first) / ZONE_DAY_S < DAY_NUMBER_MAX &&
                      is_paced (call, &row.head);
        if (is_due)
            recount_index_value (recount, &row.key, bytes_of (row.value, sizeof row.value));
        else if (state_get (
                     call->state, key_of (&row.key), &stored)) /* it may count the seats that the table had then */
            recount_index_value (recount, &row.key, stored);
    }
}
