/* An item of a reservation, with the defaults of its optional fields.
 *
 * Module: node/services/base, pure; internal to the services.
 *
 * An item's number is its identity: its prices, stage and rooms follow it through every change.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_ITEM_H
#define MAITRED_NODE_SERVICES_BASE_ITEM_H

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

#endif
