/* The number of a state's rows and the sum of their hashes. The sum does not depend on the order of the rows, so it can be
 * kept up to date as they change.
 *
 * Module: node/services, pure. Nodes compare these sums and store them, so the hash of a row never changes.
 */
#ifndef MAITRED_NODE_SERVICES_STATE_SUM_H
#define MAITRED_NODE_SERVICES_STATE_SUM_H

#include "schemas/runtime/checksum.h"

struct state_sum {
    uint64_t rows, hash;
};

static inline uint64_t state_row_hash (struct bytes key, struct bytes value)
{
    return checksum64 (checksum64 (key.len, key), value);
}

static inline void state_sum_add (struct state_sum *sum, uint64_t row_hash)
{
    sum->rows++;
    sum->hash += row_hash;
}

static inline void state_sum_subtract (struct state_sum *sum, uint64_t row_hash)
{
    sum->rows--;
    sum->hash -= row_hash;
}

#endif
