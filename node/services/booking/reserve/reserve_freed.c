/* The nights, hours or slots that an early check-out, or a no-show at a table, has put on sale again. The items and
 * their price stay as they were booked, so a check-out moves no money and can be undone. */
#include "node/services/booking/reserve/reserve.h"

#include "schemas/runtime/assert.h"

_Static_assert(RESERVATION_FREED_COUNT_MAX == RESERVATION_ITEMS_COUNT_MAX, "each item may end early");

/* Copies the list, because other copies of the reservation share it. */
static void append (
    struct service_call *call, struct reservation *reservation, const struct reserve_item *items, size_t count)
{
    size_t had = reservation->freed_count;
    maitre_assert (had + count <= RESERVATION_FREED_COUNT_MAX);
    struct reserve_item *freed = service_alloc (call, (had + count) * sizeof *freed);
    if (had > 0)
        memcpy (freed, reservation->freed, had * sizeof *freed);
    memcpy (freed + had, items, count * sizeof *freed);
    reservation->has_freed = true;
    reservation->freed = freed;
    reservation->freed_count = had + count;
}

void reserve_freed_add (struct service_call *call, struct reservation *reservation, size_t i, uint64_t from)
{
    struct reserve_item rest = reservation->items[i];
    uint64_t end = rest.first + reserve_item_count (&rest);
    if (from >= end)
        return;
    rest.first = from > rest.first ? from : rest.first;
    rest.has_count = true;
    rest.count = end - rest.first;
    append (call, reservation, &rest, 1);
}

void reserve_freed_keep (struct service_call *call, const struct reservation *before, struct reservation *after)
{
    after->has_freed = false;
    after->freed_count = 0;
    for (size_t i = 0; before->freed_count > 0 && i < after->items_count; i++)
        reserve_freed_add (call, after, i, after->items[i].first + reserve_item_taken (before, &after->items[i]));
}

void reserve_freed_show (struct service_call *call, struct reservation *reservation)
{
    for (size_t i = 0; reservation->state == RESERVE_STATE_CONFIRMED && i < reservation->parts_count; i++)
        if (reservation->parts[i].has_freed)
            append (call, reservation, reservation->parts[i].freed, reservation->parts[i].freed_count);
}

bool reserve_freed_plan (
    struct service_call *call, struct counter_plan *plan, const struct reservation *reservation, int sign)
{
    const struct reservation freed = {
        .state = RESERVE_STATE_CONFIRMED, .items = reservation->freed, .items_count = reservation->freed_count};
    return reserve_plan_items (call, plan, &freed, sign);
}
