#include "node/legacy/reserve/stays.h"

#include "node/legacy/reserve/reserve.h"
#include "schemas/runtime/assert.h"

/* The first of the items with units left that begin earliest, from bucket `from` on; `count` if there is none. */
static size_t earliest (const struct reserve_item *items, size_t count, const uint64_t *left, uint64_t from)
{
    size_t found = count;
    for (size_t i = 0; i < count; i++)
        if (left[i] > 0 && items[i].first >= from && (found == count || items[i].first < items[found].first))
            found = i;
    return found;
}

void stays_find (const struct reserve_item *items, size_t count, uint32_t chosen, struct stays *stays)
{
    uint64_t left[RESERVATION_ITEMS_COUNT_MAX] = {0};
    maitre_assert (count <= RESERVATION_ITEMS_COUNT_MAX);
    for (size_t i = 0; i < count; i++)
        left[i] = (chosen >> i & 1) != 0 ? reserve_item_quantity (&items[i]) : 0;
    stays->count = 0;
    for (size_t next = earliest (items, count, left, 0); next < count; next = earliest (items, count, left, 0)) {
        struct stays_entry stay = {.first = items[next].first, .quantity = UINT64_MAX};
        while (next < count && items[next].first == stay.first + stay.count) {
            stay.items |= UINT32_C (1) << next;
            stay.count += reserve_item_count (&items[next]);
            stay.quantity = left[next] < stay.quantity ? left[next] : stay.quantity;
            next = earliest (items, count, left, stay.first + stay.count);
        }
        for (size_t i = 0; i < count; i++)
            left[i] -= (stay.items >> i & 1) != 0 ? stay.quantity : 0;
        maitre_assert (stays->count < count); /* each stay uses up an item */
        stays->list[stays->count++] = stay;
    }
}

uint32_t stays_items_of (const struct reserve_item *items, size_t count, const struct id *offer)
{
    uint32_t chosen = 0;
    for (size_t i = 0; i < count; i++)
        chosen |= id_equal (&items[i].offer, offer) ? UINT32_C (1) << i : 0;
    return chosen;
}

uint64_t stays_units_in (const struct stays *stays, uint64_t bucket)
{
    uint64_t units = 0;
    for (size_t i = 0; i < stays->count; i++)
        units += stays_covers (&stays->list[i], bucket) ? stays->list[i].quantity : 0;
    return units;
}
