/* Arithmetic on unsigned amounts. Pure. */
#ifndef MAITRED_NODE_SERVICES_BASE_AMOUNT_H
#define MAITRED_NODE_SERVICES_BASE_AMOUNT_H

#include <stdint.h>
#include "node/services/base/wide.h"

static inline uint64_t amount_min (uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static inline uint64_t amount_max (uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* a - b, or 0. */
static inline uint64_t amount_less (uint64_t a, uint64_t b)
{
    return a > b ? a - b : 0;
}

/* amount * part / whole, rounded down; 0 if `whole` is 0. */
static inline uint64_t amount_share (uint64_t amount, uint64_t part, uint64_t whole)
{
    return whole > 0 ? (uint64_t) ((wide) amount * part / whole) : 0;
}

/* Moves at most `most` from one sum to another, and returns how much. */
static inline uint64_t amount_move (uint64_t *from, uint64_t *to, uint64_t most)
{
    uint64_t moved = amount_min (*from, most);
    *from -= moved;
    *to += moved;
    return moved;
}

/* Divides an amount in proportion to weights that are given one by one. The shares add up exactly. */
struct amount_split {
    uint64_t amount, total, weighed, shared;
};

/* Of as much of the amount as the weights add up to, so that no share exceeds its weight. */
static inline struct amount_split amount_split_of (uint64_t amount, uint64_t total)
{
    return (struct amount_split){.amount = amount_min (amount, total), .total = total};
}

static inline uint64_t amount_split_next (struct amount_split *split, uint64_t weight)
{
    uint64_t before = split->shared;
    split->weighed += weight;
    split->shared = weight > 0 ? amount_share (split->amount, split->weighed, split->total) : before;
    return split->shared - before;
}

#endif
