/* Recovery: the operator gives up lost nodes, and each shard that has no majority without them goes on from one replica.
 *
 * Module: node/placement, pure. Ownership and thread safety: as placement.h.
 *
 * The lost nodes leave at once. A recovered shard keeps only its survivor, which makes itself the sole voter in a term
 * above all earlier ones (RAFT_FORCE). Ordinary moves then give every shard its replicas back.
 *
 * Invariants
 *   1. No replica of a recovered shard but its survivor is listened to again, so two histories never meet.
 *   2. A recovery interrupts any change and inherits its moves. Only another recovery interrupts it.
 *   3. A recovered shard is closed to clients' writes until the operator opens it.
 */
#ifndef MAITRED_NODE_PLACEMENT_PLACEMENT_RECOVER_H
#define MAITRED_NODE_PLACEMENT_PLACEMENT_RECOVER_H

#include "node/placement/placement.h"

WARN_UNUSED enum placement_verdict placement_recover (struct placement *record,
    const struct note_recovery_request *request, uint32_t shard_count, uint64_t time_ms, struct arena *arena);

/* Opens one shard, or all for 0. False: no memory. */
WARN_UNUSED bool placement_open (struct placement *record, uint32_t shard, struct arena *arena);

/* The term in which that replica is to become the sole voter, unless it has reached it; 0: it is no survivor. */
uint64_t placement_forced_term (const struct placement *record, uint32_t shard, uint64_t replica);

/* For the sets of shards in record->recovery. */
static inline bool placement_set_has (struct bytes set, uint32_t shard)
{
    return shard / 8 < set.len && (set.data[shard / 8] >> shard % 8 & 1) != 0;
}

#endif
