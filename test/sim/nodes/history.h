/* What each shard has committed, as observed on its replicas, and the state that follows from it. No fault reaches this
 * state, so the workloads read it and the replicas are compared with it.
 *
 * Invariants that are checked
 *  1. A term has at most one leader, and that leader has every entry that was committed in an earlier term.
 *  2. All replicas apply the same entries, and have the same rows at the same index.
 *  3. No node learns of a vote or an acknowledgement before it is synced, and a restart finds all that was synced.
 *  4. A snapshot has the members of its index, and takes no replica backwards.
 *  5. Log time never goes back, and no minority of clocks advances it.
 *  6. The cluster version rises only when every node knows the new one.
 *  7. A replica id is used once. A node drops no voter, and a change of members ends only when the shards have followed.
 */
#ifndef MAITRED_TEST_SIM_NODES_HISTORY_H
#define MAITRED_TEST_SIM_NODES_HISTORY_H

#include "node/machine/machine.h"
#include "node/services/state_sum.h"
#include "test/sim/nodes/fleet.h"
#include "test/support/state_map.h"
#include "node/placement/placement_rows.h"
#include "schemas/generated/methods.h"

struct history_entry {
    uint64_t term, checksum;
    uint64_t seen_in_term; /* in which it was first applied */
    struct state_sum sum;  /* of the state after it */
    uint64_t members;      /* a checksum of the configuration; 0: that of the founding */
    uint64_t log_time_ms;
    struct bytes command; /* only with SIM_RECOVERY */
};

struct history {
    struct history_entry *entries; /* [0] is the empty state */
    size_t committed, entries_size;
    struct state_map map;
    struct state state;
    struct state_sum sum;
    struct services_config services;
    struct raft_configuration members;
    uint64_t log_time_ms, stamped_wall_ms;
    bool has_diverged; /* on the victim, whose snapshots may spread that to all replicas */
    uint64_t *terms;   /* that have had a leader */
    size_t terms_count, terms_size;
    struct history_replica {
        uint64_t id, node;
        uint64_t term, index; /* the highest that it has ever synced */
        uint64_t vote;        /* in that term */
        uint64_t kept;        /* the last synced entry that no later write replaces */
    } * replicas;
    size_t replicas_count, replicas_size;
    uint64_t survivor,
        given_up_below; /* a recovery has dropped entries that the other replicas below this id may have applied */
    uint64_t committed_at_return; /* when a lost node was started against the operator's word; 0: none was */
};

/* One incarnation of a replica. */
struct observed_replica {
    struct fleet_node *node;
    uint32_t shard;
    struct shard *core;
    struct replica *replica;
    struct raft_status status; /* at the end of its last turn */
    uint64_t applied;
    bool has_stalled;    /* which counts as a failed check of its own */
    bool marked_suspect; /* as it has asked its node to store */
    struct {
        uint64_t term, vote, index, kept;
    } writing[2048]; /* by persist sequence; a slow disk leaves many batches unsynced */
    uint64_t synced_sequence;
    uint64_t unarchived, archived_ms; /* what it had written back before it knew of an archive; how far that has come */
    uint64_t round_sent, round_answered, appends_sent;
    uint64_t searches;     /* that were sent to it, and not answered from a report */
    struct observed_read { /* as of its arrival */
        uint64_t token, committed, last_sent, round_sent, term;
        bool is_alone;
    } reads[32];
    uint64_t slept_ms;
    struct observed_time {
        bool known;
        uint64_t applied, clock_ms, anchor_ms, log_time_ms, slept_ms;
    } time;
};

/* Is called for each command when it is first applied, and after the state has it. */
extern void (*history_on_commit) (uint32_t shard, const struct committed_entry *entry);

/* The same for each reply to txn.Follow. */
extern void (*history_on_followed) (uint32_t shard, struct bytes reply);

/* The same for each write that reaches a replica. */
extern void (*history_on_call) (const struct shard_call *call);

/* ---- history.c */
struct history *history_of (uint32_t shard);
struct state *history_state (uint32_t shard);
struct services_config history_services (uint32_t shard);
/* The log time that the shard has now, as far as its last entry tells. */
uint64_t history_time_ms (uint32_t shard);
/* The running replica that leads the newest term, or NULL. */
struct observed_replica *history_leader (uint32_t shard);
struct history_replica *history_replica (uint32_t shard, uint64_t id);
void history_elected (const struct observed_replica *leader);
void history_applied (const struct observed_replica *replica, const struct raft_entry *entry);
/* A recovery: forgets the committed entries that this replica lacks. */
void history_rewind (const struct observed_replica *survivor);
uint64_t history_members_checksum (const struct raft_configuration *members);
/* Whether the replica's table has the sum of the committed state at its index. */
bool history_matches (const struct observed_replica *replica);

/* ---- history_members.c: the records of the system shard */
const struct placement *history_placement (void);
void history_system_changed (void);

/* ---- shard_inside.c: no file can include the private headers of both the shard and the engine */
struct shard_inside {
    uint32_t number;
    uint64_t applied;
    const struct raft *raft;
};
struct shard_inside shard_inside (const struct shard *core);
void shard_lift_limit (struct shard *core); /* on waiting bytes, which may be smaller than some calls */

/* ---- observer_log.c */
void observer_log_opened (const struct observed_replica *self, const struct shard_config *config);
void observer_log_writes (struct observed_replica *self, const struct shard_effects *effects);
void observer_log_persisted (const struct observed_replica *self, uint64_t sequence);
void observer_log_cut (struct observed_replica *self, uint64_t index);
void observer_check_sender (const struct raft_message *message);
void observer_log_synced (const struct fleet_node *node);

/* ---- observer_calls.c */
void observer_calls_event (struct observed_replica *self, const struct shard_event *event);
void observer_calls_turn (struct observed_replica *self, const struct shard_effects *effects);
void observer_check_forwarding (const struct fleet_node *node);

/* ---- observer_time.c */
void observer_step_slept (struct observed_replica *replica, const struct shard_event *event);
void observer_note_caller (uint64_t time_ms); /* of a client whose clock may be wrong */
void observer_check_time (struct observed_replica *replica, uint64_t now_ms, uint64_t wall_median_ms);

#endif
