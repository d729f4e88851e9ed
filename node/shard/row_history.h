/* The values that a shard's rows had before recent log entries changed them. It is filled only while a long read needs an
 * earlier state (past_state.h).
 *
 * Pure. One thread at a time. A history starts zeroed and owns its versions.
 *
 * Invariants
 *   1. Versions are ordered by key, then by index. They are added and dropped in the order of their indexes.
 */
#ifndef MAITRED_NODE_SHARD_ROW_HISTORY_H
#define MAITRED_NODE_SHARD_ROW_HISTORY_H

#include "node/services/state.h"

#define ROW_HISTORY_LEVELS 12 /* of its skip list */

struct row_version {
    uint64_t index; /* of the entry that replaced it */
    struct bytes key, value;
    bool existed;
    struct row_version *newer; /* the next one that was added, of any row */
    struct row_version *next[];
};

struct row_history {
    struct row_version *first[ROW_HISTORY_LEVELS];
    struct row_version *oldest, *newest;
    uint64_t added;
    size_t bytes;
};

/* Saves the present value of a row, which the entry at `index` is about to change. */
void row_history_add (struct row_history *self, struct state *state, struct bytes key, uint64_t index);

/* The row as the entry at `index` left it; NULL if it has not changed since. */
const struct row_version *row_history_at (struct row_history *self, struct bytes key, uint64_t index);

/* A version of the first row in [from, to), or with `reverse` of the last one; NULL if there is none. */
const struct row_version *row_history_first (
    struct row_history *self, struct bytes from, struct bytes to, bool reverse);

/* Drops at most `most` of the versions that were replaced up to `index`. */
void row_history_drop (struct row_history *self, uint64_t index, size_t most);

#endif
