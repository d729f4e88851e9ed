/* An item of a reservation, with the defaults of its optional fields.
 *
 * Module: node/services/base, pure; internal to the services.
 *
 * An item's number is its identity: its prices, stage and rooms follow it through every change.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_ITEM_H
#define MAITRED_NODE_SERVICES_BASE_ITEM_H

#include "node/services/base/amount.h"
#include "schemas/generated/reserve.h"

static inline uint32_t reserve_item_count (const struct reserve_item *item)
{
    return item->has_count ? (uint32_t) item->count : 1;
}

static inline uint32_t reserve_item_quantity (const struct reserve_item *item)
{
    return item->has_quantity ? (uint32_t) item->quantity : 1;
}

static inline uint64_t reserve_item_end (const struct reserve_item *item)
{
    return item->first + reserve_item_count (item);
}

static inline bool reserve_items_overlap (const struct reserve_item *a, const struct reserve_item *b)
{
    return a->first < reserve_item_end (b) && b->first < reserve_item_end (a);
}

static inline uint64_t reserve_item_number (const struct reserve_item *items, size_t i)
{
    return items[i].has_number ? items[i].number : i + 1;
}

/* A number that follows from the position is not stored. */
static inline void reserve_item_set_number (struct reserve_item *items, size_t i, uint64_t number)
{
    items[i].has_number = number != i + 1;
    items[i].number = items[i].has_number ? number : 0;
}

/* A copy that keeps its number in any list. */
static inline struct reserve_item reserve_item_copy (const struct reserve_item *items, size_t i)
{
    struct reserve_item item = items[i];
    item.has_number = true;
    item.number = reserve_item_number (items, i);
    return item;
}

/* Of one of its items: the number of buckets, from the first on, that it still takes from the inventory. */
static inline uint32_t reserve_item_taken (const struct reservation *reservation, const struct reserve_item *item)
{
    uint64_t end = reserve_item_end (item),
             number = reserve_item_number (reservation->items, (size_t) (item - reservation->items));
    for (size_t i = 0; i < reservation->freed_count; i++) {
        const struct reserve_item *freed = &reservation->freed[i];
        if (reserve_item_end (freed) > item->first && id_equal (&freed->offer, &item->offer) &&
            (!freed->has_number || freed->number == number))
            end = amount_min (end, freed->first);
    }
    return (uint32_t) amount_less (end, item->first);
}

/* Sets of items have a bit for each position. */
static inline bool reserve_has_item (uint32_t items, size_t i)
{
    return (items >> i & 1) != 0;
}

/* Units of the offer in that bucket, over all items. */
uint64_t reserve_units_in (const struct reserve_item *items, size_t count, const struct id *offer, uint64_t bucket);

#endif
