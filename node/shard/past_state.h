/* A read-only view of a state as it was at a log index: the present rows, except where the history has an earlier value.
 *
 * Pure. One thread at a time. A view borrows the state and the history, and must not be moved after past_state_init.
 *
 * Invariants
 *   1. The history has every row that has changed since the index, as it was then.
 *   2. Its user gets copies, and is never called from inside the present state. That state may therefore change while the
 *      user is paused, even in a scan's visitor.
 */
#ifndef MAITRED_NODE_SHARD_PAST_STATE_H
#define MAITRED_NODE_SHARD_PAST_STATE_H

#include "node/shard/row_history.h"

struct past_state {
    struct state state; /* the view for callers */
    struct state *present;
    struct row_history *history;
    uint64_t index;
    uint8_t *value;          /* of the last get */
    struct past_scan *scans; /* in progress, the innermost first */
};

void past_state_init (struct past_state *self, struct state *present, struct row_history *history, uint64_t index);
void past_state_close (struct past_state *self);

#endif
