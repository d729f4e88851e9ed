/* The stays that items make up, however they are split: each is a number of units that arrive and leave together.
 *
 * Module: node/services/reserve, pure; internal to the services.
 *
 * Invariants
 *   1. An item that begins where another ends continues that stay, for as many units as both have.
 *   2. The stays have exactly the units of the items, and there are no more stays than items.
 *   3. Stays are in the order of their arrival.
 */
#ifndef MAITRED_LEGACY_RESERVE_STAYS_H
#define MAITRED_LEGACY_RESERVE_STAYS_H

#include "node/legacy/schemas/reserve.h"

struct stays_entry {
    uint64_t first, count, quantity;
    uint32_t items; /* a bit for each item that it runs through */
};

struct stays {
    size_t count;
    struct stays_entry list[RESERVATION_ITEMS_COUNT_MAX];
};

/* The stays of the items that have a bit in `chosen`. */
void stays_find (const struct reserve_item *items, size_t count, uint32_t chosen, struct stays *stays);

/* A bit for each item of the offer. */
uint32_t stays_items_of (const struct reserve_item *items, size_t count, const struct id *offer);

static inline bool stays_covers (const struct stays_entry *stay, uint64_t bucket)
{
    return bucket >= stay->first && bucket - stay->first < stay->count;
}

/* The units of all stays in that bucket. */
uint64_t stays_units_in (const struct stays *stays, uint64_t bucket);

#endif
