/* Chains of items: each is a number of units that arrive and leave together, however the items are split.
 *
 * Module: node/services/booking/stay, pure; internal to the services.
 *
 * Invariants
 *   1. An item that begins where another ends continues that chain, for as many units as both have.
 *   2. The chains have exactly the units of the items, and there are no more chains than items.
 *   3. Chains are in the order of their arrival.
 */
#ifndef MAITRED_NODE_SERVICES_STAY_CHAIN_H
#define MAITRED_NODE_SERVICES_STAY_CHAIN_H

#include "node/services/booking/stay/reserve_record.h"

struct item_chain {
    uint64_t first, count, quantity;
    uint32_t items; /* a bit for each item that it runs through */
};

struct chains {
    size_t count;
    struct item_chain list[RESERVATION_ITEMS_COUNT_MAX];
};

/* The chains of the items that have a bit in `chosen`. */
void chain_find (const struct reserve_item *items, size_t count, uint32_t chosen, struct chains *chains);

/* The same, but if `joined` is true, a chain goes on after a gap. Its count includes the gap. */
void chain_find_joined (
    const struct reserve_item *items, size_t count, uint32_t chosen, bool joined, struct chains *chains);

/* A bit for each item of the offer. */
uint32_t chain_items_of (const struct reserve_item *items, size_t count, const struct id *offer);

static inline bool chain_covers (const struct item_chain *chain, uint64_t bucket)
{
    return bucket >= chain->first && bucket - chain->first < chain->count;
}

/* The units of all chains in that bucket. */
uint64_t chain_units_in (const struct chains *chains, uint64_t bucket);

#endif
