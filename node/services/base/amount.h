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

#endif
