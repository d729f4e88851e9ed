/* The nights, hours or slots that an early check-out, or a no-show at a table, has put on sale again. The items and
 * their price stay as they were booked, so a check-out moves no money and can be undone. */
#include "node/services/booking/reserve/reserve.h"

#include "schemas/runtime/assert.h"

static_assert (RESERVATION_FREED_COUNT_MAX == RESERVATION_ITEMS_COUNT_MAX, "each item may end early");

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
    struct reserve_item rest = reserve_item_copy (reservation->items, i);
    uint64_t end = rest.first + reserve_item_count (&rest);
    if (from >= end)
        return;
    rest.first = from > rest.first ? from : rest.first;
    rest.has_count = true;
    rest.has_number = reservation->items_count > 1;
    rest.count = end - rest.first;
    append (call, reservation, &rest, 1);
}

/* An item that was put together from others is free from the first bucket that any of them has freed. */
static uint64_t freed_from (const struct reservation *before, const struct reservation *after, size_t i)
{
    size_t same = reserve_find_unextended (before, after, i);
    uint64_t from = UINT64_MAX;
    for (size_t k = 0; k < before->items_count; k++) {
        const struct reserve_item *old = &before->items[k];
        uint64_t end = old->first + reserve_item_taken (before, old);
        if ((same == k || same == before->items_count) && end < reserve_item_end (old) &&
            id_equal (&old->offer, &after->items[i].offer) && reserve_items_overlap (old, &after->items[i]))
            from = amount_min (from, end);
    }
    return from;
}

void reserve_freed_keep (struct service_call *call, const struct reservation *before, struct reservation *after)
{
    after->has_freed = false;
    after->freed_count = 0;
    for (size_t i = 0; before->freed_count > 0 && i < after->items_count; i++)
        if (reserve_stage_is_over (reserve_item_stage (after, i)))
            reserve_freed_add (call, after, i, freed_from (before, after, i));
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
