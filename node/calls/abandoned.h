/* Ends the reads for which nobody waits any more: the connection has closed, or the caller has cancelled them
 * (client/manual/developers/protocol.md "Cancelling a read").
 *
 * Module: node/calls. Thread safety: the reactor's thread alone.
 *
 * Invariants
 *   1. This only saves work. A cancellation may be lost, and the read then ends by its deadline.
 */
#ifndef MAITRED_NODE_CALLS_ABANDONED_H
#define MAITRED_NODE_CALLS_ABANDONED_H

#include "router/front/front.h"

#define CANCELLATIONS 1024

struct calls;

/* Those since the last sweep, by the hash of their call. */
struct abandoned {
    struct cancellation {
        uint64_t sender, call, at_us;
    } cancellations[CANCELLATIONS];
    uint64_t swept_ms;
};

void abandoned_by_client (struct calls *calls, const struct front_client *client, uint64_t call);
void abandoned_by_peer (struct calls *calls, uint32_t node, uint64_t call);

/* Once in each loop iteration. */
void abandoned_sweep (struct calls *calls, const struct front *front);

#endif
