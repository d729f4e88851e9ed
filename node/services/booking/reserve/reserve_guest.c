/* How much of an offer customers without an account may take: in one booking, together in a day, and together of each
 * bucket. A booking stops counting when it is over, checked in, or confirmed and paid. */
#include "node/services/booking/reserve/reserve_limit.h"

#include "node/services/base/rights.h"
#include "node/services/billing/billing.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/units/load.h"
#include "schemas/runtime/assert.h"
#include "schemas/zone/guest_allowance.h"

#define DAY_MS UINT64_C (86400000)

/* ---- TABLE_GUEST_ITEM */

#define KEY_AT_LAST (1 + ID_SIZE)
#define KEY_AT_RESERVATION (KEY_AT_LAST + 4)
#define KEY_BYTES (KEY_AT_RESERVATION + ID_SIZE + 4)

/* The value: u32 first bucket, u32 quantity, u64 time of the last change, u8 enum row_kind. */
#define AT_QUANTITY 4
#define AT_CHANGED 8
#define AT_KIND 16
#define VALUE_BYTES 17

enum row_kind { ROW_HELD, ROW_CONFIRMED, ROW_WAITING };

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
    row.value[AT_KIND] = reservation->stage == RESERVE_STAGE_WAITING     ? ROW_WAITING
                         : reservation->state == RESERVE_STATE_CONFIRMED ? ROW_CONFIRMED
                                                                         : ROW_HELD;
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

/* What a guest asks for. */
struct demand {
    const struct reserve_item *items;
    size_t count;
    const struct reservation *old; /* what the items replace, or NULL */
    bool waits;                    /* joins the waiting list, and takes no stock yet */
};

struct others {
    struct service_call *call;
    const struct offer_head *head;
    const struct reserve_item *item;
    const struct reservation *old;
    bool reads_bills;                        /* leaves out what is paid, which takes longer */
    struct row stopped_at;                   /* the row whose bill is read next */
    uint64_t today;                          /* units that were taken or changed in the last 24 hours */
    uint64_t units[COUNTER_RUN_BUCKETS_MAX]; /* in each bucket of the item */
};

static bool is_paid (struct service_call *call, const struct id *id, const struct id *provider)
{
    size_t mark = call->arena->used;
    struct reservation reservation;
    struct bill bill = {0};
    if (bills_exist (call, id) && reserve_load (call, id, &reservation))
        reserve_owes (call, &reservation, provider, &bill);
    bool paid = bill.price_minor > 0 && bill_due (call, id, provider, bill.price_minor, bill.currency) == 0;
    call->arena->used = mark;
    return paid;
}

static bool is_recent (const struct service_call *call, const uint8_t *value)
{
    return bytes_get_u64 (value + AT_CHANGED) + DAY_MS > call->time_ms;
}

static void add_row (struct others *others, const uint8_t *key, const uint8_t *value)
{
    uint64_t first = bytes_get_u32 (value), last = bytes_get_u32 (key + KEY_AT_LAST);
    uint64_t quantity = bytes_get_u32 (value + AT_QUANTITY);
    uint64_t from = others->item->first, to = from + reserve_item_count (others->item);
    if (is_recent (others->call, value))
        others->today += (last - first + 1) * quantity;
    if (value[AT_KIND] == ROW_WAITING)
        return;
    for (uint64_t bucket = first > from ? first : from; bucket <= last && bucket < to; bucket++)
        others->units[bucket - from] += quantity;
}

/* Stops at a row whose bill has to be read, because that cannot be done during a scan. */
static bool visit_row (void *argument, struct bytes key, struct bytes value)
{
    struct others *others = argument;
    if (key.len != KEY_BYTES || value.len != VALUE_BYTES) {
        service_damage (others->call);
        return false;
    }
    bool confirmed = value.data[AT_KIND] == ROW_CONFIRMED;
    bool overlaps = bytes_get_u32 (value.data) < others->item->first + reserve_item_count (others->item) &&
                    bytes_get_u32 (key.data + KEY_AT_LAST) >= others->item->first;
    if ((!overlaps && !is_recent (others->call, value.data)) || (confirmed && others->head->prepaid) ||
        (others->old != NULL && memcmp (key.data + KEY_AT_RESERVATION, others->old->reservation.b, ID_SIZE) == 0))
        return true;
    if (confirmed && others->reads_bills) {
        key_bytes (&others->stopped_at.key, key);
        memcpy (others->stopped_at.value, value.data, VALUE_BYTES);
        return false;
    }
    add_row (others, key.data, value.data);
    return true;
}

/* Bookings that are past are not read. */
static void add_others (struct service_call *call, const struct offer_head *head, struct others *others)
{
    uint64_t now = calendar_bucket_s (head) > 0 ? calendar_bucket (call, head, call->time_ms) : 0;
    struct key from = key_entity (TABLE_GUEST_ITEM, &head->offer), to = from;
    struct row *row = &others->stopped_at;
    key_u32 (&from, others->item->first < now ? head->first : (uint32_t) now);
    key_after_prefix (&to);
    while (!call->damaged) {
        struct id id;
        row->key.len = 0;
        state_scan (call->state, key_of (&from), key_of (&to), false, visit_row, others);
        if (row->key.len == 0)
            return;
        struct bytes key = key_of (&row->key);
        memcpy (id.b, key.data + KEY_AT_RESERVATION, ID_SIZE);
        if (!is_paid (call, &id, &head->provider))
            add_row (others, key.data, row->value);
        from = row->key;
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
}

/* ---- the limits */

/* The limit that a demand exceeds; `why` is NULL when there is none. */
struct excess {
    const char *why;
    uint64_t taken, limit;
};

static uint64_t units_of_offer (const struct reserve_item *items, size_t count, const struct id *offer)
{
    uint64_t units = 0;
    for (size_t i = 0; i < count; i++)
        if (id_equal (&items[i].offer, offer))
            units += (uint64_t) reserve_item_count (&items[i]) * reserve_item_quantity (&items[i]);
    return units;
}

/* A guest may wait while the others have the whole share, but not for more than the share. */
static struct excess excess_of_share (
    struct service_call *call, const struct demand *demand, const struct others *others, uint64_t percent)
{
    const struct reservation *old = demand->old;
    const struct id *offer = &others->head->offer;
    bool has_stock = old != NULL && old->stage != RESERVE_STAGE_WAITING;
    uint32_t first = (uint32_t) others->item->first, count = reserve_item_count (others->item);
    struct counter_bucket *buckets = service_alloc (call, count * sizeof *buckets);
    counter_read (call, others->head, first, count, buckets);
    for (uint32_t i = 0; i < count; i++) {
        uint64_t wanted = reserve_units_in (demand->items, demand->count, offer, first + i);
        uint64_t had = has_stock ? reserve_units_in (old->items, old->items_count, offer, first + i) : 0;
        uint64_t taken = demand->waits ? 0 : others->units[i];
        uint64_t share = buckets[i].total > 0 ? (buckets[i].total * percent + 99) / 100 : 1;
        if (wanted > had && taken + wanted > share)
            return (struct excess){"no more of this offer is sold without an account for that time", taken, share};
    }
    return (struct excess){0};
}

static struct excess excess_of_policy (
    struct service_call *call, const struct demand *demand, const struct policy *policy, struct others *others)
{
    const struct offer_head *head = others->head;
    const struct reservation *old = demand->old;
    uint64_t wanted = units_of_offer (demand->items, demand->count, &head->offer);
    uint64_t daily = guest_allowance (policy, calendar_bucket_s (head), head->capacity);
    uint64_t most = policy->has_guest_units ? policy->guest_units : RESERVE_GUEST_UNITS_DEFAULT;
    bool grows = old == NULL || wanted > units_of_offer (old->items, old->items_count, &head->offer);
    if (grows && wanted > most)
        return (struct excess){"this is more than one booking without an account may have", 0, most};
    if (grows || policy->has_guest_percent)
        add_others (call, head, others);
    if (grows && others->today + wanted > daily)
        return (struct excess){"no more of this offer is sold without an account today", others->today, daily};
    return policy->has_guest_percent ? excess_of_share (call, demand, others, policy->guest_percent)
                                     : (struct excess){0};
}

static bool load_policy (struct service_call *call, const struct id *id, struct policy *policy)
{
    struct key key = key_entity (TABLE_OFFER, id);
    struct offer offer;
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* offers are never deleted */
        return false;
    }
    *policy = offer.policy;
    return true;
}

/* The bills are read only if the item does not fit without them. Precondition: it is within the offer's range. */
static struct excess excess_of_item (
    struct service_call *call, const struct demand *demand, size_t i, const struct offer_head *head)
{
    size_t mark = call->arena->used;
    struct excess excess = {0};
    struct policy policy;
    struct others *others = service_alloc (call, sizeof *others);
    *others = (struct others){.call = call, .head = head, .item = &demand->items[i], .old = demand->old};
    if (load_policy (call, &head->offer, &policy))
        excess = excess_of_policy (call, demand, &policy, others);
    if (excess.taken > 0) {
        *others = (struct others){
            .call = call, .head = head, .item = &demand->items[i], .old = demand->old, .reads_bills = true};
        excess = excess_of_policy (call, demand, &policy, others);
    }
    call->arena->used = mark;
    return excess;
}

static bool check_item (struct service_call *call, const struct demand *demand, size_t i, const struct offer_head *head)
{
    const struct reserve_item *item = &demand->items[i];
    if (!offer_has_range (head, item->first, reserve_item_count (item))) {
        struct counter_shortage shortage = {
            .verdict = COUNTER_OUT_OF_RANGE, .offer = head->offer, .bucket = (uint32_t) item->first};
        load_refuse (call, &shortage, NULL);
        return false;
    }
    struct excess excess = excess_of_item (call, demand, i, head);
    if (excess.why == NULL || call->damaged)
        return !call->damaged;
    struct refusal refusal = {.has_offer = true,
        .offer = head->offer,
        .has_limit = true,
        .limit = excess.limit,
        .has_available = true,
        .available = excess.taken < excess.limit ? excess.limit - excess.taken : 0};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "GUEST_LIMIT",
        service_text (call, excess.why, "; log in or register to book it, or ask the provider", NULL, NULL, NULL, NULL),
        &refusal);
    return false;
}

static bool check_basket (
    struct service_call *call, const struct reserve_basket *basket, const struct reservation *old, bool waits)
{
    const struct demand demand = {.items = basket->items, .count = basket->count, .old = old, .waits = waits};
    if (!rights_is_guest (call))
        return true;
    for (size_t i = 0; i < basket->count; i++)
        if (!check_item (call, &demand, i, &basket->heads[i]))
            return false;
    return true;
}

bool reserve_guest_may_take (
    struct service_call *call, const struct reserve_basket *basket, const struct reservation *old)
{
    return check_basket (call, basket, old, false);
}

bool reserve_guest_may_wait (struct service_call *call, const struct reserve_basket *basket)
{
    return check_basket (call, basket, NULL, true);
}

bool reserve_guest_fits (struct service_call *call, const struct reservation *waiting)
{
    const struct demand demand = {.items = waiting->items,
        .count = waiting->items_count,
        .old = waiting->stage == RESERVE_STAGE_WAITING ? waiting : NULL};
    struct offer_head head;
    for (size_t i = 0; waiting->guest && i < demand.count; i++)
        if (!offer_head_load (call, &demand.items[i].offer, &head) ||
            excess_of_item (call, &demand, i, &head).why != NULL)
            return false;
    return !call->damaged;
}

bool reserve_guest_has_share (struct service_call *call, const struct reservation *reservation)
{
    size_t mark = call->arena->used;
    bool has_share = false;
    struct policy policy;
    for (size_t i = 0; reservation->guest && !has_share && i < reservation->items_count; i++) {
        has_share = load_policy (call, &reservation->items[i].offer, &policy) && policy.has_guest_percent;
        call->arena->used = mark;
    }
    return has_share;
}
