/* The times of portals' events, which may reach beyond the hours of the day offer that they book. */
#include "node/services/base/amount.h"
#include "node/services/base/rows.h"
#include "node/services/inventory/units/resource.h"

#define EVENT_BYTES (8 + 8 + ID_SIZE)

struct bytes resource_events_pack (struct service_call *call, const struct resource_event *events, size_t count)
{
    uint8_t *packed = service_alloc (call, count * EVENT_BYTES);
    for (size_t i = 0; i < count; i++) {
        uint8_t *at = packed + i * EVENT_BYTES;
        bytes_put_u64 (at, events[i].seconds.begin);
        bytes_put_u64 (at + 8, events[i].seconds.end);
        memcpy (at + 16, events[i].reservation.b, ID_SIZE);
    }
    return bytes_of (packed, count * EVENT_BYTES);
}

static struct resource_event unpack (const uint8_t *at)
{
    struct resource_event event = {.seconds = {bytes_get_u64 (at), bytes_get_u64 (at + 8)}};
    memcpy (event.reservation.b, at + 16, ID_SIZE);
    return event;
}

/* Days whose hours include all the events, in any time zone. */
static struct range days_around (struct bytes packed)
{
    struct range days = {DAY_NUMBER_MAX, 0};
    for (size_t at = 0; at + EVENT_BYTES <= packed.len; at += EVENT_BYTES) {
        const struct range seconds = unpack (packed.data + at).seconds;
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

void resource_events_each (
    struct service_call *call, const struct id *offer, resource_event_visit *visit, void *argument)
{
    size_t mark = call->arena->used;
    struct key key = {.len = 0};
    struct bytes stored;
    while (rows_next (call->state, key_entity (TABLE_RESOURCE_EVENTS, offer), &key) &&
           state_get (call->state, key_of (&key), &stored)) {
        const uint8_t *packed = service_clone (call, stored.data, stored.len, 0, 1); /* the visitor may read rows */
        meter_charge (stored.len / EVENT_BYTES);
        for (size_t at = 0; at + EVENT_BYTES <= stored.len; at += EVENT_BYTES)
            visit (argument, unpack (packed + at));
        call->arena->used = mark;
    }
}
