/* What the rivals see of a calendar that has blocks in place of claims, as all have before cluster version 6. */
#include "node/services/base/amount.h"
#include "node/services/inventory/stock/counter_page.h"
#include "node/services/inventory/units/resource.h"

#define EVENT_BYTES (8 + 8 + ID_SIZE)

void resource_unnamed_blocks (
    struct service_call *call, const struct id *offer, uint64_t page, uint32_t counts[COUNTER_PAGE_BUCKETS])
{
    const struct range nights = {page * COUNTER_PAGE_BUCKETS, (page + 1) * COUNTER_PAGE_BUCKETS};
    size_t mark = call->arena->used;
    struct counter_page counters;
    struct units_layout layout = {0};
    struct units_occupant next;
    bool any = false;
    counter_page_load (call, offer, (uint32_t) page, &counters);
    for (size_t i = 0; i < COUNTER_PAGE_BUCKETS; i++) {
        counts[i] = counters.blocked[i];
        any = any || counts[i] > 0;
    }
    if (any)
        units_layout_load (call, offer, 0, &layout);
    for (uint32_t unit = 0; unit < layout.count; unit++)
        for (uint64_t from = nights.begin; from < nights.end && units_occupant_next (call, offer, unit, from, &next);
             from = next.end) {
            struct range named = range_common (nights, (struct range){next.begin, next.end});
            for (uint64_t night = named.begin; night < named.end && (next.flags & UNITS_FLAG_BLOCK) != 0; night++)
                counts[night - nights.begin] -= counts[night - nights.begin] > 0;
        }
    const struct offer_head head = offer_head_of (call, offer);
    const struct taken_family *family = taken_family_open (call, &head, NULL);
    for (size_t i = 0; family != NULL && i < COUNTER_PAGE_BUCKETS; i++)
        counts[i] += taken_family_blocked (family, nights.begin + i);
    call->arena->used = mark;
}

struct bytes resource_events_pack (struct service_call *call, const struct calendar_import *import)
{
    uint8_t *packed = service_zero (call, import->stays_count * EVENT_BYTES), *at = packed;
    for (size_t i = 0; i < import->stays_count && !import->converted; i++) {
        const struct calendar_stay *stay = &import->stays[i];
        if (!stay->has_ends_s || stay->dismissed || (stay->gone && stay->settled))
            continue;
        bytes_put_u64 (at, stay->starts_s);
        bytes_put_u64 (at + 8, stay->ends_s);
        if (stay->has_reservation)
            memcpy (at + 16, stay->reservation.b, ID_SIZE);
        at += EVENT_BYTES;
    }
    return bytes_of (packed, (size_t) (at - packed));
}

/* Days whose hours include all the events, in any time zone. */
static struct range days_around (struct bytes packed)
{
    struct range days = {DAY_NUMBER_MAX, 0};
    for (size_t at = 0; at + EVENT_BYTES <= packed.len; at += EVENT_BYTES) {
        const struct range seconds = {bytes_get_u64 (packed.data + at), bytes_get_u64 (packed.data + at + 8)};
        days.begin = amount_min (days.begin, amount_less (seconds.begin / ZONE_DAY_S, 2));
        days.end = amount_max (days.end, amount_min (seconds.end / ZONE_DAY_S + 3, DAY_NUMBER_MAX));
    }
    return days;
}

void resource_events_store (
    struct service_call *call, const struct offer_head *head, const struct id *calendar, struct bytes packed)
{
    const struct key key = key_pair (TABLE_RESOURCE_EVENTS, &head->offer, calendar);
    struct bytes stored;
    if (!state_get (call->state, key_of (&key), &stored))
        stored = (struct bytes){0};
    if (bytes_equal (stored, packed))
        return;
    const struct range before = days_around (stored);
    if (packed.len > 0)
        state_put (call->state, key_of (&key), packed);
    else
        service_remove (call, &key);
    const struct resources *resources = resources_open (call, head, NULL);
    if (resources == NULL)
        return;
    resources_tell (resources, before, false);
    resources_tell (resources, days_around (packed), true);
}
