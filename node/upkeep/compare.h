/* The comparison of a shard's replicas (client/manual/operators/corruption.md). The shard's leader runs a round:
 *
 *   PROPOSING    It logs a marker. Each replica that applies the marker hashes its state as of that entry (shard_compare.c).
 *   COLLECTING   It asks every voter for its hash until each has one or will have none, and judges them (compare_verdict.h).
 *   NOTIFYING    It sends each voter its result, which that node reports in its condition. One voter may be told to refill
 *                its replica. That voter first saves its rows, while the leader repeats the request. A leader that differs
 *                itself waits for its handover, so that the caller asks the next leader, which can refill it.
 *
 * Module: node/upkeep, not pure. Thread safety: the reactor's thread alone, apart from the keeper's job. All zeros is the
 * initial state.
 *
 * Invariants
 *   1. A round ends without a result when its leader's term or the shard's members change.
 *   2. A replica leaves service only while it answers a request to refill, and only after its rows are synced to a file. The
 *      leader makes that request only while all other voters keep up with it. The replica obeys only if it has failed a
 *      check of its own, or the operator has overruled it.
 *   3. A replica accepts a verdict only in the round's term, and only about the last marker it was asked for. A refill needs
 *      the hashes of all voters, so by then none of them can act on an earlier round.
 */
#ifndef MAITRED_NODE_UPKEEP_COMPARE_H
#define MAITRED_NODE_UPKEEP_COMPARE_H

#include "node/calls/calls.h"
#include "node/shard/compare_verdict.h"
#include "schemas/generated/gossip.h"

#define COMPARE_ROUNDS_MAX 4
#define COMPARE_AGAIN_MS 600000 /* until the next round, while a difference remains */

struct upkeep;

struct compare_voter {
    uint32_t node;
    uint64_t replica;
    bool finished;        /* with the present phase */
    uint64_t call;        /* token of the request that is under way; 0: none */
    uint64_t progress_ms; /* when it last said that it is at work */
    uint32_t kept_folder; /* not 0: it is being refilled */
};

struct compare_round {
    enum { COMPARE_FREE = 0, COMPARE_PROPOSING, COMPARE_COLLECTING, COMPARE_NOTIFYING } phase;
    uint32_t shard;
    uint64_t term, index;
    uint64_t call;      /* token of the cluster.Compare that waits for it; 0: none */
    uint32_t keep_node; /* whose replica the operator has chosen; 0: none */
    uint64_t begun_ms, next_ms;
    struct raft_configuration members;
    size_t count; /* of the voters */
    struct compare_voter voters[RAFT_MEMBERS_MAX];
    struct compare_vote votes[RAFT_MEMBERS_MAX];
    struct compare_verdict verdict;
};

/* Saves the rows of one replica, on a thread that ends with the job. */
struct compare_keeper {
    struct worker worker;
    struct store *store;
    struct store_cursor *cursor; /* NULL: there is no job */
    uint32_t shard, generation;
    uint64_t replica, index;
    atomic_bool cancel;
    atomic_bool over; /* the fields below are set */
    enum status status;
    uint32_t folder;
    struct store_error error;
};

struct comparer {
    struct compare_round rounds[COMPARE_ROUNDS_MAX];
    uint64_t slot; /* of the background schedule, the last one that was dealt with */
    struct compare_keeper keeper;
};

/* compare_round.c: the leader's side */
void compare_answer (struct upkeep *upkeep, struct call *call, const struct compare_request *request);
void compare_step (struct upkeep *upkeep); /* once a loop iteration */
/* Starts a round that nobody waits for. False if this node cannot compare the shard now. */
bool compare_start (struct upkeep *upkeep, uint32_t shard);

/* compare_schedule.c */
void compare_tick (struct upkeep *upkeep); /* about ten times a second */

/* compare_replica.c: every voter's side */
void compare_answer_hash (struct upkeep *upkeep, struct call *call, const struct replica_hash_request *request);
void compare_answer_verdict (struct upkeep *upkeep, struct call *call, const struct replica_verdict_request *request);
void compare_keeper_step (struct upkeep *upkeep);
void compare_keeper_stop (struct upkeep *upkeep);
void compare_fill_condition (const struct core *core, struct node_condition *condition);
uint32_t compare_differing_count (const struct core *core); /* of the replicas here: corrupt, or in dispute */

#endif
