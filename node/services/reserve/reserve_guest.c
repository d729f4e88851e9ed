/* How much of an offer customers without an account may take: in one booking, together in a day, and together of each
 * bucket. A booking stops counting when it is over, checked in, or paid in advance. */
#include "node/services/reserve/reserve_limit.h"

#include "node/services/base/rights.h"
#include "node/services/stock/calendar.h"
#include "schemas/runtime/assert.h"

#define DAY_MS UINT64_C (86400000)

/* ---- TABLE_GUEST_ITEM */

#define KEY_AT_LAST (1 + ID_SIZE)
#define KEY_AT_RESERVATION (KEY_AT_LAST + 4)
#define KEY_BYTES (KEY_AT_RESERVATION + ID_SIZE + 4)

/* The value: u32 first bucket, u32 quantity, u64 time of the last change, u8 confirmed. */
#define AT_QUANTITY 4
#define AT_CHANGED 8
#define AT_CONFIRMED 16
#define VALUE_BYTES 17

struct row {
    struct key key;
    uint8_t value[VALUE_BYTES];
};

static size_t rows_count (const struct reservation *reservation)
{
    bool counts = reservation->state == RESERVE_STATE_HELD || reservation->stage == RESERVE_STAGE_CONFIRMED ||
                  reservation->stage == RESERVE_STAGE_WAITING;
    return reservation->guest && counts ? reservation->items_count : 0;
}

static struct row row_of (const struct reservation *reservation, size_t i)
{
    const struct reserve_item *item = &reservation->items[i];
    struct row row = {.key = key_entity (TABLE_GUEST_ITEM, &item->offer)};
    key_u32 (&row.key, (uint32_t) (item->first + reserve_item_count (item) - 1));
    key_id (&row.key, &reservation->reservation);
    key_u32 (&row.key, (uint32_t) i);
    bytes_put_u32 (row.value, (uint32_t) item->first);
    bytes_put_u32 (row.value + AT_QUANTITY, reserve_item_quantity (item));
    bytes_put_u64 (row.value + AT_CHANGED, reservation->history[reservation->history_count - 1].at_ms);
    row.value[AT_CONFIRMED] = reservation->state == RESERVE_STATE_CONFIRMED;
    return row;
}

void reserve_guest_index (struct service_call *call, const struct reservation *reservation)
{
    size_t mark = call->arena->used;
    struct reservation before;
    if (reservation->guest && reserve_load (call, &reservation->reservation, &before))
        for (size_t i = 0; i < rows_count (&before); i++) {
            struct row row = row_of (&before, i);
            service_remove (call, &row.key);
        }
    call->arena->used = mark;
    for (size_t i = 0; i < rows_count (reservation); i++) {
        struct row row = row_of (reservation, i);
        state_put (call->state, key_of (&row.key), bytes_of (row.value, sizeof row.value));
    }
}

void reserve_guest_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount)
{
    for (size_t i = 0; i < rows_count (reservation); i++) {
        struct row row = row_of (reservation, i);
        if (service_exists (call, &row.key))
            recount_index_value (recount, &row.key, bytes_of (row.value, sizeof row.value));
    }
}

/* ---- what the other guests have */

struct others {
    struct service_call *call;
    const struct reserve_item *item;
    const struct reservation *old;
    bool prepaid;
    uint64_t today;                          /* units that were taken or changed in the last 24 hours */
    uint64_t units[COUNTER_RUN_BUCKETS_MAX]; /* in each bucket of the item */
};

static bool add_row (void *argument, struct bytes key, struct bytes value)
{
    struct others *others = argument;
    if (key.len != KEY_BYTES || value.len != VALUE_BYTES) {
        service_damage (others->call);
        return false;
    }
    if ((others->prepaid && value.data[AT_CONFIRMED] != 0) ||
        (others->old != NULL && memcmp (key.data + KEY_AT_RESERVATION, others->old->reservation.b, ID_SIZE) == 0))
        return true;
    uint64_t first = bytes_get_u32 (value.data), last = bytes_get_u32 (key.data + KEY_AT_LAST);
    uint64_t quantity = bytes_get_u32 (value.data + AT_QUANTITY);
    uint64_t from = others->item->first, to = from + reserve_item_count (others->item);
    if (bytes_get_u64 (value.data + AT_CHANGED) + DAY_MS > others->call->time_ms)
        others->today += (last - first + 1) * quantity;
    for (uint64_t bucket = first > from ? first : from; bucket <= last && bucket < to; bucket++)
        others->units[bucket - from] += quantity;
    return true;
}

/* Bookings that are past are not read. */
static void add_others (struct service_call *call, const struct offer_head *head, struct others *others)
{
    uint64_t now = calendar_bucket_s (head) > 0 ? calendar_bucket (call, head, call->time_ms) : 0;
    struct key from = key_entity (TABLE_GUEST_ITEM, &head->offer), to = from;
    key_u32 (&from, others->item->first < now ? head->first : (uint32_t) now);
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, add_row, others);
}

/* ---- the limits */

static uint64_t units_of_offer (const struct reserve_item *items, size_t count, const struct id *offer)
{
    uint64_t units = 0;
    for (size_t i = 0; i < count; i++)
        if (id_equal (&items[i].offer, offer))
            units += (uint64_t) reserve_item_count (&items[i]) * reserve_item_quantity (&items[i]);
    return units;
}

static bool fits (struct service_call *call, const struct offer_head *head, uint64_t taken, uint64_t wanted,
    uint64_t limit, const char *why)
{
    if (taken + wanted <= limit)
        return true;
    struct refusal refusal = {.has_offer = true,
        .offer = head->offer,
        .has_limit = true,
        .limit = limit,
        .has_available = true,
        .available = taken < limit ? limit - taken : 0};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "GUEST_LIMIT",
        service_text (call, why, "; log in or register to book it, or ask the provider", NULL, NULL, NULL, NULL),
        &refusal);
    return false;
}

static bool fits_share (struct service_call *call, const struct reserve_basket *basket, const struct offer_head *head,
    const struct others *others, uint64_t percent)
{
    const struct reservation *old = others->old;
    uint32_t first = (uint32_t) others->item->first, count = reserve_item_count (others->item);
    struct counter_bucket *buckets = service_alloc (call, count * sizeof *buckets);
    counter_read (call, head, first, count, buckets);
    for (uint32_t i = 0; i < count; i++) {
        uint64_t wanted = reserve_units_in (basket->items, basket->count, &head->offer, first + i);
        uint64_t had = old != NULL ? reserve_units_in (old->items, old->items_count, &head->offer, first + i) : 0;
        uint64_t share = (buckets[i].total * percent + 99) / 100;
        if (wanted > had && !fits (call, head, others->units[i], wanted, share > 0 ? share : 1,
                                "no more of this offer is sold without an account for that time"))
            return false;
    }
    return true;
}

static bool may_take_item (
    struct service_call *call, const struct reserve_basket *basket, size_t i, const struct reservation *old)
{
    const struct offer_head *head = &basket->heads[i];
    const struct reserve_item *item = &basket->items[i];
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct offer offer;
    if (!offer_has_range (head, item->first, reserve_item_count (item))) {
        struct counter_shortage shortage = {
            .verdict = COUNTER_OUT_OF_RANGE, .offer = head->offer, .bucket = (uint32_t) item->first};
        counter_refuse (call, &shortage, NULL);
        return false;
    }
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* a head stands for an offer */
        return false;
    }
    const struct policy *policy = &offer.policy;
    uint64_t daily = (uint64_t) head->capacity * RESERVE_GUEST_DAILY_CAPACITIES;
    if (daily < RESERVE_GUEST_DAILY_UNITS_LEAST)
        daily = RESERVE_GUEST_DAILY_UNITS_LEAST;
    uint64_t wanted = units_of_offer (basket->items, basket->count, &head->offer);
    bool grows = old == NULL || wanted > units_of_offer (old->items, old->items_count, &head->offer);
    if (grows &&
        !fits (call, head, 0, wanted, policy->has_guest_units ? policy->guest_units : RESERVE_GUEST_UNITS_DEFAULT,
            "this is more than one booking without an account may have"))
        return false;
    struct others *others = service_alloc (call, sizeof *others);
    *others = (struct others){.call = call, .item = item, .old = old, .prepaid = head->prepaid};
    add_others (call, head, others);
    if (grows &&
        !fits (call, head, others->today, wanted, policy->has_guest_daily_units ? policy->guest_daily_units : daily,
            "no more of this offer is sold without an account today"))
        return false;
    return fits_share (
        call, basket, head, others, policy->has_guest_percent ? policy->guest_percent : RESERVE_GUEST_PERCENT_DEFAULT);
}

bool reserve_guest_may_take (
    struct service_call *call, const struct reserve_basket *basket, const struct reservation *old)
{
    if (!rights_is_guest (call) || !service_checks_v3 (call))
        return true;
    for (size_t i = 0; i < basket->count; i++) {
        size_t mark = call->arena->used;
        if (!may_take_item (call, basket, i, old))
            return false;
        call->arena->used = mark;
    }
    return !call->damaged;
}
