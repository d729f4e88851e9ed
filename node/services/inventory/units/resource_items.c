/* The index of the items of offers that have a `use`. */
#include "node/services/inventory/units/resource.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/units/load.h"

#define ROW_BYTES (1 + ID_SIZE + 4 + 4 + ID_SIZE)
#define ROWS_MAX ((size_t) 2 * RESERVATION_ITEMS_COUNT_MAX) /* with those of a prepared move */

/* The keys of one reservation. */
struct rows {
    size_t count;
    uint8_t keys[ROWS_MAX][ROW_BYTES];
};

static struct id offer_of (const uint8_t *key)
{
    struct id offer;
    memcpy (offer.b, key + 1, ID_SIZE);
    return offer;
}

static struct range buckets_of (const uint8_t *key)
{
    return (struct range){bytes_get_u32 (key + 1 + ID_SIZE + 4), bytes_get_u32 (key + 1 + ID_SIZE) + UINT64_C (1)};
}

static bool has_row (const struct rows *rows, const uint8_t *key)
{
    for (size_t i = 0; i < rows->count; i++)
        if (memcmp (rows->keys[i], key, ROW_BYTES) == 0)
            return true;
    return false;
}

static void load_rows (struct service_call *call, const struct id *reservation, struct rows *rows)
{
    struct key key = key_entity (TABLE_RESOURCE_BOOKING, reservation);
    struct bytes stored;
    rows->count = state_get (call->state, key_of (&key), &stored) ? amount_min (stored.len / ROW_BYTES, ROWS_MAX) : 0;
    if (rows->count > 0)
        memcpy (rows->keys, stored.data, rows->count * ROW_BYTES);
}

static void make_rows (const struct units_demand *demand, struct rows *rows)
{
    rows->count = 0;
    for (size_t i = 0; i < demand->count + demand->prepared_count; i++) {
        const struct units_item *item = i < demand->count ? &demand->items[i] : &demand->prepared[i - demand->count];
        if (!item->has_use || item->taken == 0)
            continue;
        struct key key = units_period_key (
            TABLE_RESOURCE_ITEM, &item->offer, (uint32_t) (item->begin + item->taken - 1), item->begin);
        key_id (&key, &demand->reservation);
        memcpy (rows->keys[rows->count++], key.b, ROW_BYTES);
    }
}

/* ---- sales */

static bool has_bucket (const struct rows *rows, const struct id *offer, uint64_t bucket)
{
    for (size_t i = 0; i < rows->count; i++)
        if (memcmp (rows->keys[i] + 1, offer->b, ID_SIZE) == 0 &&
            range_overlaps (buckets_of (rows->keys[i]), (struct range){bucket, bucket + 1}))
            return true;
    return false;
}

static void check_item (struct service_call *call, const struct units_demand *demand, const struct units_item *item,
    struct units_problem *problem)
{
    struct offer_head head = offer_head_of (call, &item->offer);
    struct resources *resources = resources_open (call, &head, NULL);
    bool taken[COUNTER_RUN_BUCKETS_MAX] = {false};
    struct rows had;
    if (resources == NULL)
        return;
    resources->demand = demand;
    load_mark (resources, RESOURCE_WHOLE, (struct range){item->begin, item->begin + item->taken}, taken);
    load_rows (call, &demand->reservation, &had);
    taken[0] = taken[0] || !resource_event_fits (resources, &demand->reservation, RESOURCE_WHOLE,
                               (struct range){item->begin, item->begin + item->taken});
    for (uint64_t i = 0; i < item->taken && problem->verdict == UNITS_FITS; i++)
        if (taken[i] && !has_bucket (&had, &item->offer, item->begin + i))
            *problem = (struct units_problem){
                .verdict = UNITS_RESOURCE_TAKEN, .offer = item->offer, .bucket = item->begin + i};
}

bool resource_items_check (struct service_call *call, const struct units_demand *demand, struct units_problem *problem)
{
    size_t mark = call->arena->used, count;
    const struct units_item *items = units_demand_wanted (demand, &count);
    *problem = (struct units_problem){.verdict = UNITS_FITS};
    for (size_t i = 0; i < count && problem->verdict == UNITS_FITS; i++) {
        if (items[i].has_use)
            check_item (call, demand, &items[i], problem);
        if (items[i].has_use && problem->verdict == UNITS_FITS)
            resource_guests_check (call, &demand->reservation, &items[i], problem);
        call->arena->used = mark;
    }
    return problem->verdict == UNITS_FITS;
}

static void tell (struct service_call *call, const uint8_t *key, bool sold)
{
    size_t mark = call->arena->used;
    struct id offer = offer_of (key);
    struct offer_head head = offer_head_of (call, &offer);
    const struct resources *resources = resources_open (call, &head, NULL);
    if (resources != NULL)
        resources_tell (resources, buckets_of (key), sold);
    call->arena->used = mark;
}

void resource_items_follow (struct service_call *call, const struct units_demand *demand, bool tells)
{
    struct key own = key_entity (TABLE_RESOURCE_BOOKING, &demand->reservation);
    struct rows sides[2];
    bool changed = false;
    load_rows (call, &demand->reservation, &sides[0]);
    make_rows (demand, &sides[1]);
    for (size_t sold = 0; sold < 2; sold++)
        for (size_t i = 0; i < sides[sold].count; i++) {
            const uint8_t *key = sides[sold].keys[i];
            if (has_row (&sides[1 - sold], key))
                continue;
            changed = true;
            if (sold)
                state_put (call->state, bytes_of (key, ROW_BYTES), (struct bytes){0});
            else
                state_remove (call->state, bytes_of (key, ROW_BYTES));
            if (tells)
                tell (call, key, sold);
        }
    if (changed && sides[1].count > 0)
        state_put (call->state, key_of (&own), bytes_of ((const uint8_t *) sides[1].keys, sides[1].count * ROW_BYTES));
    else if (changed)
        service_remove (call, &own);
}

/* ---- the recount */

bool resource_items_are_current (struct service_call *call, const struct units_demand *demand)
{
    struct rows sides[2];
    load_rows (call, &demand->reservation, &sides[0]);
    make_rows (demand, &sides[1]);
    for (size_t side = 0; side < 2; side++)
        for (size_t i = 0; i < sides[side].count; i++) {
            const uint8_t *key = sides[side].keys[i];
            struct id offer = offer_of (key);
            struct offer_head head = offer_head_of (call, &offer);
            uint64_t end_s = calendar_start_s (&head, buckets_of (key).end);
            if (!has_row (&sides[1 - side], key) && end_s > call->time_ms / 1000 &&
                end_s / ZONE_DAY_S < DAY_NUMBER_MAX && (head.features & OFFER_HAS_USE) != 0)
                return false;
        }
    return true;
}

static void recount_booking (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key stored = key_entity (TABLE_RESERVATION, id), prepared = key_entity (TABLE_PREPARED, id);
    struct rows rows;
    if (!service_exists (call, &stored) && !service_exists (call, &prepared))
        recount_drift (recount, "resources are taken for a reservation that does not exist", id);
    load_rows (call, id, &rows);
    for (size_t i = 0; i < rows.count; i++) {
        struct key key = {.len = 0};
        key_bytes (&key, bytes_of (rows.keys[i], ROW_BYTES));
        recount_index (recount, &key);
    }
}

static void recount_offer (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key key = key_entity (TABLE_OFFER, id);
    struct resource_users users;
    struct offer offer;
    if (!service_load (call, &key, &offer_type, &offer))
        return;
    resource_users_load (call, &offer.provider, &users);
    bool agrees = !offer.has_use;
    for (size_t i = 0; i < users.users_count; i++)
        if (id_equal (&users.users[i].offer, id))
            agrees = offer.has_use && bytes_equal (service_encode (call, &resource_use_type, &offer.use),
                                          service_encode (call, &resource_use_type, &users.users[i].use));
    if (!agrees)
        recount_drift (recount, "an offer's use differs from its provider's list", id);
}

void resource_recount (struct service_call *call, struct recount *recount)
{
    recount_index_table (recount, TABLE_RESOURCE_ITEM);
    recount_each (call, recount, TABLE_RESOURCE_BOOKING, recount_booking);
    recount_each (call, recount, TABLE_OFFER, recount_offer);
}
