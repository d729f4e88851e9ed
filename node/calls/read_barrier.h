/* Linearizable reads from this node's own replicas, including followers (Raft thesis, 6.4). A round asks the leader of
 * each shard for its position: how far it has applied the log, after confirming its leadership as for any read. All
 * calls that arrived before the round began share it.
 *
 * Most shards have no write in flight. For those it is enough to ask each peer once where its logs end (R17).
 *
 * Module: node/calls, not pure. The reactor's thread alone.
 *
 * Invariants
 *   1. A call is released only after a round that began after it had joined.
 *   2. A replica that has reached its shard's position has every write that was acknowledged before a released call
 *      joined. A shard whose leader did not answer has no position.
 *   3. A round begins only when all released calls were taken, so the busier a node is, the more calls share a round.
 */
#ifndef MAITRED_NODE_CALLS_READ_BARRIER_H
#define MAITRED_NODE_CALLS_READ_BARRIER_H

#include "node/calls/calls.h"

/* False when the call cannot wait here, and has to ask the leaders itself. */
bool read_barrier_join (struct calls *calls, const struct call *call);

/* Begins or continues a round. It steps shards, so it runs only from the top of the event loop. */
void read_barrier_pump (struct calls *calls);

/* The next released call that has no answer yet; NULL when there is none. */
struct call *read_barrier_take (struct calls *calls);

/* For a released call: SHARD_POSITION_BYTES for shard_search_open, or NULL. */
const uint8_t *read_barrier_position (const struct calls *calls, uint32_t shard);

/* Answers the call if it is a peer's question where the logs end. */
bool read_barrier_report (struct calls *calls, struct call *call);
void read_barrier_close (struct calls *calls);

#endif
