#include "node/services/booking/stay/chain.h"

#include "node/services/pricing/pricing.h"
#include "schemas/runtime/assert.h"

/* The first of the items with units left, from bucket `from` on; `count` if there is none. */
static size_t earliest (
    const struct reserve_item *items, const size_t *order, size_t count, const uint64_t *left, uint64_t from)
{
    for (size_t i = 0; i < count; i++)
        if (left[order[i]] > 0 && items[order[i]].first >= from)
            return order[i];
    return count;
}

void chain_find (const struct reserve_item *items, size_t count, uint32_t chosen, struct chains *chains)
{
    chain_find_joined (items, count, chosen, false, chains);
}

void chain_find_joined (
    const struct reserve_item *items, size_t count, uint32_t chosen, bool joined, struct chains *chains)
{
    uint64_t left[RESERVATION_ITEMS_COUNT_MAX] = {0};
    size_t order[RESERVATION_ITEMS_COUNT_MAX];
    maitre_assert (count <= RESERVATION_ITEMS_COUNT_MAX);
    for (size_t i = 0; i < count; i++)
        left[i] = (chosen >> i & 1) != 0 ? reserve_item_quantity (&items[i]) : 0;
    pricing_items_order (items, count, order);
    chains->count = 0;
    for (size_t next = earliest (items, order, count, left, 0); next < count;
         next = earliest (items, order, count, left, 0)) {
        struct item_chain chain = {.first = items[next].first, .quantity = UINT64_MAX};
        while (next < count && (joined || items[next].first == chain.first + chain.count)) {
            chain.items |= UINT32_C (1) << next;
            chain.count = reserve_item_end (&items[next]) - chain.first;
            chain.quantity = left[next] < chain.quantity ? left[next] : chain.quantity;
            next = earliest (items, order, count, left, chain.first + chain.count);
        }
        for (size_t i = 0; i < count; i++)
            left[i] -= (chain.items >> i & 1) != 0 ? chain.quantity : 0;
        maitre_assert (chains->count < count); /* each chain uses up an item */
        chains->list[chains->count++] = chain;
    }
}

uint32_t chain_items_of (const struct reserve_item *items, size_t count, const struct id *offer)
{
    uint32_t chosen = 0;
    for (size_t i = 0; i < count; i++)
        chosen |= id_equal (&items[i].offer, offer) ? UINT32_C (1) << i : 0;
    return chosen;
}

uint64_t chain_units_in (const struct chains *chains, uint64_t bucket)
{
    uint64_t units = 0;
    for (size_t i = 0; i < chains->count; i++)
        units += chain_covers (&chains->list[i], bucket) ? chains->list[i].quantity : 0;
    return units;
}
