/* A node's part in a recovery (node/placement/placement_recover.h).
 *
 * Module: node/members, not pure. Thread safety: the reactor's thread alone.
 */
#ifndef MAITRED_NODE_MEMBERS_RECOVERY_H
#define MAITRED_NODE_MEMBERS_RECOVERY_H

#include "node/members/membership.h"
#include "node/placement/placement_recover.h"

/* recovery_call.c: cluster.Recover */
void recovery_call_start (struct membership *membership, struct call *call, const struct recover_request *request);
void recovery_call_tick (struct membership *membership);
void recovery_call_close (struct membership *membership);

/* recovery_survey.c: what is left of each shard */
struct shard_survey {
    struct replica_report best; /* of the sound replicas, the one with the newest log; replica 0: there is none */
    uint32_t best_node, newest_node;
    uint64_t newest_term, newest_index; /* of the newest log of all, which has these members: */
    struct raft_configuration members;
    uint64_t voting[ROUTE_REPLICAS_MAX]; /* the replicas that are not suspect */
    uint32_t voting_count, present_count;
    uint64_t present[ROUTE_REPLICAS_MAX];
    uint64_t term; /* the highest */
    bool is_unchecked;
};

/* This node's replicas, in the core's arena. */
struct replica_reports_reply recovery_survey_own (struct core *core);
/* `surveys` is indexed by shard. Ignores replicas that the placement does not have. */
void recovery_survey_add (
    const struct core *core, struct shard_survey *surveys, uint32_t node, const struct replica_reports_reply *reports);
bool recovery_survey_can_elect (const struct shard_survey *survey);

/* recovery.c */
void recovery_overlay (struct membership *membership); /* the record has changed */
void recovery_tick (struct membership *membership);    /* about ten times a second */
/* A digest of the shards that this node leads, and that have told the others of their joint bookings again. */
uint64_t recovery_settled_shards (const struct core *core);
/* cluster.OpenShards of a client: checked here, and sent to the system shard. */
void recovery_open_start (struct membership *membership, struct call *call, struct bytes body, uint32_t hops);

#endif
