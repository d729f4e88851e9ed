/* A write buffer over a state. Reads see the buffered writes; the state below is unchanged until overlay_commit.
 *
 * Pure. One thread at a time. An overlay owns its rows and must not be moved after overlay_init.
 *
 * Invariants
 *   1. `state` keeps every promise of node/services/state.h.
 *   2. It is the boundary of a guard (guard.h): a failed check in the caller or in its scan visitor never unwinds through the
 *      state below, and a failed check in that state is never caught.
 */
#ifndef MAITRED_NODE_SHARD_OVERLAY_H
#define MAITRED_NODE_SHARD_OVERLAY_H

#include "node/services/state.h"

struct overlay {
    struct state state; /* the view for callers */
    struct state *below;
    struct overlay_row **rows; /* in ascending order of keys */
    size_t count, size;
    bool tables[UINT8_MAX + 1];    /* by the first byte of a key: false if no row begins with it */
    bool metered;                  /* counts each access as work (meter.h) */
    void (*probe) (void *context); /* for fault injection: called before each access; may be NULL */
    void *probe_context;
    void (*committed) (
        void *context, struct bytes key); /* called by overlay_commit before it writes a row; may be NULL */
    void *committed_context;
};

void overlay_init (struct overlay *self, struct state *below);
void overlay_close (struct overlay *self);

/* Writes the rows to the state below, and empties the overlay. */
void overlay_commit (struct overlay *self);

/* The row at a position below self->count. False if it is removed. */
bool overlay_row_at (const struct overlay *self, size_t at, struct bytes *key, struct bytes *value);

/* Moves the rows into `into`, marked with the index of the log entry that wrote them. */
void overlay_merge (struct overlay *self, struct overlay *into, uint64_t index);

/* Drops the rows that entries up to `index` wrote last. UINT64_MAX drops all rows. */
void overlay_drop (struct overlay *self, uint64_t index);

#endif
