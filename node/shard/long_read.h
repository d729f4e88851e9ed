/* One read that runs in slices. It sees the state of one log index, whatever is applied between the slices.
 *
 * Pure. One thread at a time. An object runs one read after another, and borrows its input until long_read_stop.
 */
#ifndef MAITRED_NODE_SHARD_LONG_READ_H
#define MAITRED_NODE_SHARD_LONG_READ_H

#include "node/machine/machine.h"
#include "node/shard/overlay.h"
#include "node/shard/past_state.h"
#include "schemas/runtime/guard.h"

struct long_read {
    struct read_input input;
    struct fiber *fiber;
    struct arena arena;
    struct past_state past;
    struct overlay writes; /* a quote's, which are discarded */
    uint64_t work;
    /* When it has ended: */
    bool failed;
    struct guard_failure cause;
    struct services_reply reply;
};

/* NULL without memory. */
struct long_read *long_read_new (size_t arena_bytes);
void long_read_destroy (struct long_read **self_p);

/* `state` is at `index`. From now on, its owner saves rows in the history before it changes them. */
void long_read_start (struct long_read *self, const struct read_input *input, struct state *state,
    struct row_history *history, uint64_t index);

/* Does about this much work. True when the read has ended. */
bool long_read_run (struct long_read *self, uint64_t work);

/* Forgets the read, whether it has ended or not. */
void long_read_stop (struct long_read *self);

#endif
