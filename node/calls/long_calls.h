/* Decides how much of the loop's time goes to calls that exceed their first budget
 * (client/manual/operators/overload.md).
 *
 * Module: node/calls. Thread safety: the reactor's thread alone.
 */
#ifndef MAITRED_NODE_CALLS_LONG_CALLS_H
#define MAITRED_NODE_CALLS_LONG_CALLS_H

#include "node/core/core.h"

struct time_share {
    int64_t credit_us; /* the queue runs while this is positive */
    uint32_t percent;
};

struct long_calls {
    struct time_share reads, writes;
    uint64_t credited_us; /* up to this time */
    uint64_t window_ms;   /* when the present count of short calls began */
    uint64_t load;        /* short calls in a window: the recent peak */
};

/* Both once in each loop iteration, before the shards end their turns. Searches between them use the reads' credit. */
void long_calls_credit (struct long_calls *self, struct core *core);
void long_calls_pump (struct long_calls *self, struct core *core);

/* When long_calls_pump has work again; UINT64_MAX: no call is queued. */
uint64_t long_calls_due_ms (const struct long_calls *self, const struct core *core);

/* From when on reads have credit. */
uint64_t long_calls_reads_ms (const struct long_calls *self, const struct core *core);

#endif
