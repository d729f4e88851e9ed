/* The hash of a whole state as it was at one moment, computed in slices while the state goes on changing.
 *
 * The hash is that of state_sum.h. A scan adds the present rows in key order. When a row that the scan has not
 * reached changes, the old row is added and the new one is subtracted, so no earlier value has to be kept.
 *
 * Pure. One thread at a time. It owns no memory.
 *
 * The caller's duties
 *   1. Between state_hash_begin and the last step, call state_hash_row_changes before every put and remove.
 *   2. Discard the hash if the state has failed or was replaced.
 */
#ifndef MAITRED_NODE_SHARD_STATE_HASH_H
#define MAITRED_NODE_SHARD_STATE_HASH_H

#include "node/services/state.h"

struct state_hash {
    uint64_t sum;
    size_t next_len, changed_len;
    uint8_t next[STATE_KEY_BYTES_MAX];    /* the scan has added the rows below this key */
    uint8_t changed[STATE_KEY_BYTES_MAX]; /* a row whose new value is not subtracted yet, unless changed_len is 0 */
};

void state_hash_begin (struct state_hash *self);
void state_hash_row_changes (struct state_hash *self, struct state *state, struct bytes key);

/* Reads at least one row, and stops when it has read `rows` rows or `bytes` bytes. True: self->sum is the hash. */
bool state_hash_step (struct state_hash *self, struct state *state, size_t rows, size_t bytes);

#endif
