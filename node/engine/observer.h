/* What a node records only to show it in cluster.Status: its recent elections and traffic.
 *
 * Module: node/engine. Thread safety: the reactor's thread alone. All zeros is a new observer.
 *
 * Invariants
 *  1. It changes nothing but itself, and no decision of the node reads it.
 *  2. A replica records only the elections that it won or was asked to vote in. One that returns after an absence
 *     would take that absence for the shard's pause.
 */
#ifndef MAITRED_NODE_ENGINE_OBSERVER_H
#define MAITRED_NODE_ENGINE_OBSERVER_H

#include "node/core/core.h"
#include "schemas/generated/cluster.h"

#define OBSERVER_ELECTIONS NODE_OBSERVATIONS_ELECTIONS_COUNT_MAX

struct observer_shard {
    uint64_t replica;
    uint32_t leader; /* the last one known; 0: none yet */
    uint64_t term;
    uint64_t contact_ms; /* the last message between this replica and that leader, or its own followers */
    uint64_t vote_term, handover_term;
};

struct observer_sample {
    uint64_t at_ms, errors;
    struct histogram reads, writes;
};

struct observer {
    struct observer_shard shards[CORE_SHARDS];
    struct {
        struct shard_election row;
        uint64_t at_ms;
    } elections[OBSERVER_ELECTIONS]; /* a circular buffer */
    uint64_t elections_count;
    struct observer_sample older, newer;
};

void observer_message (
    struct observer *observer, const struct replica *replica, const struct raft_message *message, uint64_t now_ms);
void observer_contact (struct observer *observer, const struct replica *replica, uint64_t now_ms);
void observer_leader_changed (struct observer *observer, const struct core *core, const struct replica *replica);
void observer_tick (struct observer *observer, const struct core *core);

/* Writes the elections, newest first, and returns their number. */
size_t observer_elections (
    const struct observer *observer, uint64_t now_ms, struct shard_election rows[OBSERVER_ELECTIONS]);
struct node_traffic observer_traffic (const struct observer *observer, const struct core *core);

#endif
