/* The simulator of Raft alone: the production Raft cores over a simulated clock, network and disk.
 *
 * Room: test/sim/raft. Ownership: one struct sim owns everything. Thread safety: none.
 * Source: client/manual/contributors/design.md "Deterministic state machines";
 * client/manual/contributors/simulation.md.
 *
 * Invariants, checked after every step by sim_oracle.c:
 *  1. At most one leader per (shard, term), and it holds everything that committed in earlier terms.
 *  2. A replica gives at most one vote per term; its durable term never goes back, rot aside.
 *  3. Two entries of one index and term are equal, and so are the entries before them (log matching).
 *  4. What was applied anywhere is applied everywhere: same entries, same state at the same index, for ever.
 *  5. What is applied is durable on a quorum (groups with a damaged disk aside).
 *  6. Reads and writes respect real time: a result is no older than anything that had completed when it was asked for.
 *  7. After healing every group elects, commits and converges within a bound, and then keeps its leader: not even
 *     removed replicas that live on disturb it. One direction between two nodes may stay cut.
 *  8. The same seed gives the same trace.
 */
#ifndef MAITRED_TEST_SIM_SIM_H
#define MAITRED_TEST_SIM_SIM_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "node/raft/raft.h"
#include "node/raft/raft_codec.h"
#include "schemas/runtime/ids.h"
#include "test/sim/raft/sim_fault.h"
#include "test/sim/raft/sim_queue.h"
#include "test/sim/simulation.h"

#define SIM_NODES_MAX 7
#define SIM_SHARDS_MAX 32

struct sim;
struct sim_node;
struct sim_replica;

/* ---- sim_machine.c: the replicated state machine ---- */
struct sim_machine {
    uint64_t applied, applied_term;
    uint64_t hash;  /* of everything applied, in order */
    uint64_t value; /* of the newest command */
    uint64_t commands;
};
#define SIM_COMMAND_BYTES 24
void sim_machine_apply (struct sim_machine *machine, const struct raft_entry *entry);

/* ---- packets (sim_duty.c): 1, the receiver's replica id, then real wire bytes ---- */
#define SIM_PACKET_HEAD 9

/* ---- sim_disk.c ---- */
struct sim_entry {
    uint64_t index, term, checksum;
    uint8_t type;
    struct bytes payload; /* owned */
};

struct sim_entries {
    struct sim_entry *items;
    size_t count, size;
};

/* One replica's durable state. It outlives the process. */
struct sim_stored {
    uint64_t replica;
    uint32_t shard;
    uint64_t term, vote, commit;
    uint64_t earlier_term, earlier_vote; /* before the last change, which a damaged disk may lose */
    uint64_t snapshot_index, snapshot_term;
    struct raft_configuration configuration;
    struct sim_entries log;
    struct sim_machine state;
    bool suspect, emptied;
    bool damaged;                    /* lost synced data, and was not brought back yet */
    struct raft_configuration first; /* as it was made: what a replica that starts over begins with */
    struct sim_stored *next;         /* of the node */
};

enum sim_write_kind { SIM_WRITE_TURN = 1, SIM_WRITE_STATE, SIM_WRITE_INSTALL, SIM_WRITE_COMPACT, SIM_WRITE_SUSPECT };

struct sim_write {
    enum sim_write_kind kind;
    uint64_t replica;
    uint64_t batch;
    uint64_t sequence;
    bool hard_state, entries, reset, suspect;
    uint64_t term, vote, commit;
    uint64_t first, index, index_term;
    struct sim_entries log;
    struct sim_machine state;
    struct raft_configuration configuration;
    uint64_t from; /* SIM_WRITE_INSTALL: who sent it */
    struct sim_write *next;
};

struct sim_disk {
    struct sim_stored *replicas;
    struct sim_write *oldest, *newest;  /* in order of their batches */
    uint64_t batch_open, batch_writing; /* 0: none */
    uint64_t batches;
};

/* A snapshot became durable: what it means for the log. */
void sim_disk_install (struct sim_stored *stored, uint64_t index, uint64_t term,
    const struct raft_configuration *configuration, bool resets);
void sim_disk_compact (
    struct sim_stored *stored, uint64_t index, uint64_t term, const struct raft_configuration *members);
struct sim_stored *sim_disk_find (struct sim_disk *disk, uint64_t replica);
/* members: NULL for a replica that waits to be filled. */
struct sim_stored *sim_disk_create (
    struct sim_node *node, uint32_t shard, uint64_t replica, const struct raft_configuration *members);
void sim_disk_erase (struct sim_node *node, uint64_t replica);
/* A zeroed write in the batch that is being collected. */
struct sim_write *sim_disk_write (struct sim_node *node, enum sim_write_kind kind, uint64_t replica);
/* Starts writing what was collected, if nothing is being written. */
void sim_disk_start (struct sim *sim, struct sim_node *node);
/* The batch under way is synced: it takes effect, and the replicas hear of it. */
void sim_disk_synced (struct sim *sim, struct sim_node *node);
/* The power goes: the batch under way was written, or not, or is torn. */
void sim_disk_crash (struct sim_node *node);
/* A replica of a stopped node forgets its newest entries, as many as its state allows, and nothing on the disk says so. */
void sim_disk_forget (struct sim_stored *stored, size_t entries);
/* The same with its last vote, or with everything. The store would notice, so the replica becomes suspect. */
void sim_disk_damage (struct sim *sim, struct sim_stored *stored, bool everything);
void sim_entries_append (struct sim_entries *entries, const struct raft_entry *entry);
void sim_entries_clear (struct sim_entries *entries);
void sim_entries_keep (struct sim_entries *entries, size_t count);
void sim_entries_truncate (struct sim_entries *entries, uint64_t from_index);
uint64_t sim_stored_last (const struct sim_stored *stored);
/* Whether the replica has (index, term) on disk, in its log or below its snapshot. */
bool sim_stored_has (const struct sim_stored *stored, uint64_t index, uint64_t term);

/* ---- sim_node.c, sim_turn.c ---- */
struct sim_input {
    struct raft_event event;
    uint8_t *data; /* RAFT_RECEIVE: the packet, owned */
    size_t len;
    uint64_t op;               /* proposals and reads: the client's operation */
    struct sim_write *install; /* RAFT_RESTORE: owned copy of the installed snapshot */
    struct raft_configuration configuration;
};

struct sim_held {
    uint64_t after_sequence;
    uint8_t *data;
    size_t len;
    struct raft_message message; /* its head, for the oracle */
};

struct sim_waiting {
    uint64_t op, index, term; /* proposals: where; reads: index to reach, term 0 */
};

struct sim_replica {
    struct sim_node *node;
    struct sim_stored *stored;
    uint32_t shard;
    uint64_t replica;
    struct raft *raft;
    struct sim_machine machine;
    struct sim_input *inputs;
    size_t inputs_count, inputs_size;
    struct sim_held *held;
    size_t held_count, held_size;
    struct sim_waiting *waiting;
    size_t waiting_count, waiting_size;
    uint64_t persisted_sequence;
    uint64_t state_due_ms;
    bool state_writing, installing;
    enum raft_role role; /* as last seen */
    uint64_t term;
    uint64_t beat_ms, beat_term, turn_ms; /* sim_promises.c */
    struct sim_rounds *rounds;
};

struct sim_node {
    uint32_t index; /* from 1 */
    bool alive;
    uint64_t epoch;
    uint64_t paused_until_us;
    uint64_t clock_offset_us;
    int64_t drift_ppm;
    uint64_t wake_us; /* the wake that counts */
    bool sync_fails;  /* its next sync */
    struct sim_disk disk;
    struct sim_replica **replicas;
    size_t replicas_count, replicas_size;
};

void sim_node_start (struct sim *sim, struct sim_node *node);
/* False: nobody hears of it. */
bool sim_node_crash (struct sim *sim, struct sim_node *node);
void sim_node_open_replica (struct sim *sim, struct sim_node *node, struct sim_stored *stored);
void sim_node_drop_replica (struct sim *sim, struct sim_node *node, uint64_t replica);
struct sim_replica *sim_node_find (struct sim_node *node, uint64_t replica);
uint64_t sim_node_now_ms (const struct sim_node *node);
void sim_node_wake (struct sim *sim, struct sim_node *node, uint64_t delay_us);
struct sim_input *sim_node_input (struct sim *sim, struct sim_replica *replica, enum raft_event_type type);
void sim_node_deliver (struct sim *sim, struct sim_node *node, uint8_t *data, size_t len);
void sim_node_link (struct sim *sim, struct sim_node *node, uint32_t peer, bool up);
void sim_node_persisted (struct sim *sim, struct sim_node *node, struct sim_write *write);
void sim_node_snapshot (struct sim *sim, struct sim_node *node, const uint8_t *data, size_t len);
void sim_node_snapshot_sent (struct sim *sim, struct sim_node *node, const uint8_t *data);

/* ---- sim_turn.c ---- */
void sim_node_turn (struct sim *sim, struct sim_node *node);

/* ---- sim_duty.c: what a node does with effects ---- */
void sim_duty_persist (
    struct sim_replica *replica, const struct sim_write *what, const struct raft_entry *entries, size_t count);
void sim_duty_suspect (struct sim *sim, struct sim_replica *replica, bool cleared, bool became);
void sim_duty_send (struct sim *sim, struct sim_replica *replica, const struct raft_message *message);
void sim_duty_hold (struct sim_replica *replica, const struct raft_message *message, uint64_t sequence);
void sim_duty_release (struct sim *sim, struct sim_replica *replica);
/* Decodes a RAFT packet; *message is good until the next call. */
void sim_duty_message (const struct sim_replica *replica, const struct sim_input *input, struct raft_message *message);
void sim_duty_decode (struct bytes item, struct raft_message *message);
void sim_duty_trace (const struct sim_replica *replica, const struct raft_message *message);
/* What became of the replica's role; true when it just lost its leadership. */
bool sim_duty_notice (struct sim *sim, struct sim_replica *replica);
/* Where in its duties the node dies this time; 0: nowhere. */
unsigned sim_duty_dies (bool hard_state);

/* A snapshot on its way, by value in a happening's data. */
struct sim_snapshot {
    uint32_t shard;
    uint64_t from, to;
    uint64_t index, term;
    struct raft_configuration configuration;
    struct sim_machine state;
    bool ok; /* SIM_SENT */
};

/* ---- sim_net.c ---- */
enum { SIM_STRAGGLER_US = 3000 * 1000 }; /* the longest extra delay of a straggler */

struct sim_path {
    bool cut;
    uint32_t loss_one_in, duplicate_one_in, straggler_one_in; /* 0: never */
    uint64_t delay_us, jitter_us;
    bool reorder;
    uint64_t last_us; /* arrival of the newest in-order message */
};
void sim_net_send (struct sim *sim, uint32_t from, uint32_t to, const uint8_t *data, size_t len);
void sim_net_snapshot (struct sim *sim, uint32_t from, uint32_t to, const struct sim_snapshot *snapshot);
/* Tells both ends that their connection broke or came back. */
void sim_net_link (struct sim *sim, uint32_t a, uint32_t b, bool up, uint64_t delay_us);
/* Whether news of a link still fit what the link has become meanwhile. */
bool sim_net_plausible (const struct sim *sim, const struct sim_happening *happening);
void sim_net_reset (struct sim *sim, uint32_t a, uint32_t b);
void sim_net_heal (struct sim *sim);

/* ---- sim_oracle.c ---- */
struct sim_map_item {
    uint64_t key[4];
    uint64_t value;
};
struct sim_map {
    struct sim_map_item *items;
    size_t count, size;
};
struct sim_committed {
    uint64_t term, checksum, hash;
    uint64_t by_term;       /* in which term it was first seen to be committed */
    uint64_t configuration; /* checksum of the newest one up to here; 0: the founding one */
};
struct sim_group {
    struct sim_committed *committed; /* [0] is index 1 */
    size_t committed_count, committed_size;
    uint64_t completed_index; /* the newest index that any finished operation has shown */
    unsigned damaged;         /* replicas whose disk lost synced data, and are not yet cleared */
    uint64_t replicas_made;
};
struct sim_oracle {
    struct sim_map facts; /* leaders, votes, entries */
    struct sim_group groups[SIM_SHARDS_MAX];
};
enum sim_fact {
    SIM_FACT_LEADER = 1,
    SIM_FACT_VOTE,
    SIM_FACT_ENTRY,
    SIM_FACT_PREVOTE,
    SIM_FACT_CANDIDATE,
    SIM_FACT_OFFER,
};
/* States a fact; returns what was stated first, which is `value` when nobody contradicts. */
uint64_t sim_oracle_fact (struct sim *sim, enum sim_fact fact, uint32_t shard, uint64_t a, uint64_t b, uint64_t value);
bool sim_oracle_known (const struct sim *sim, enum sim_fact fact, uint32_t shard, uint64_t a, uint64_t b);
void sim_oracle_message (struct sim *sim, const struct raft_message *message);
void sim_oracle_persist (struct sim *sim, const struct sim_replica *replica, uint64_t first, uint64_t last);
void sim_oracle_leader (struct sim *sim, const struct sim_replica *replica);
void sim_oracle_applied (struct sim *sim, const struct sim_replica *replica, const struct raft_entry *entry);
void sim_oracle_installed (struct sim *sim, const struct sim_replica *replica);
void sim_oracle_hard_state (const struct sim_stored *stored, uint64_t term, uint64_t vote);

/* ---- sim_promises.c: checked when something leaves, before its consequences show ---- */
#define SIM_PROMOTE_LAG 1000
#define SIM_PROMOTE_LAG_SMALL 5
void sim_promise_message (struct sim *sim, const struct raft_message *message);
/* A suspect is trusted again. */
void sim_promise_cleared (struct sim *sim, const struct sim_replica *replica);
/* before: the status before the proposal that was taken. */
void sim_promise_proposed (const struct sim_replica *replica, const struct raft_status *before);
void sim_promise_configured (struct sim *sim, const struct sim_replica *replica, const struct raft_status *before,
    const struct raft_configuration *members, const struct raft_configuration *wanted);
void sim_promise_installed (
    struct sim *sim, const struct sim_replica *replica, uint64_t index, const struct raft_configuration *members);
uint64_t sim_promise_configuration (const struct raft_configuration *members);
/* Before a turn; and at its end: what is sent at once. */
void sim_promise_begin (struct sim_replica *replica);
void sim_promise_turn (struct sim_replica *replica, const struct raft_message *sent, size_t count, uint64_t now_ms);
void sim_promise_idle (struct sim_node *node);
/* A message that reached a replica; and a read that its Raft lets pass, asked for at asked_us. */
void sim_promise_heard (struct sim_replica *replica, const struct raft_message *message);
void sim_promise_read (struct sim_replica *replica, uint64_t asked_us);

/* ---- sim_phases.c: after everything has healed ---- */
void sim_phase_deaf (struct sim *sim);
void sim_phase_forget (struct sim *sim);
void sim_phase_restart (struct sim *sim);
/* Everybody lives, nothing is damaged, cut or on its way to other members. */
bool sim_phase_all_well (const struct sim *sim);
/* sim_bounds.c: how long a fail-over may take (P6). */
void sim_bounds_kill (struct sim *sim);
void sim_bounds_silence (struct sim *sim);
/* sim_run.c: what happens until then. Without clients they wait. */
void sim_run_until (struct sim *sim, uint64_t until_us, bool clients);

/* ---- sim_client.c ---- */
struct sim_op {
    bool read, pending;
    uint32_t shard;
    uint64_t floor;    /* completed_index when it was asked */
    uint64_t asked_us; /* reads: when its replica took it */
    uint64_t client;
};
void sim_client_ask (struct sim *sim, uint64_t client);
void sim_client_done (struct sim *sim, uint64_t op, const struct sim_replica *replica, uint64_t index, bool ok);
/* A live replica that believes it leads the shard, or NULL. */
struct sim_replica *sim_find_leader (struct sim *sim, uint32_t shard);

struct sim_change {
    bool running;
    uint64_t leaves, joins;
    uint64_t started_us;
};

void sim_admin_next (struct sim *sim);
/* sim_wipe.c: a node loses its data folder; and its replica of a shard is replaced, as an operator asks for. */
void sim_wipe (struct sim *sim, struct sim_node *node);
void sim_wipe_replace (struct sim *sim, uint32_t shard);
void sim_admin_replace (struct sim *sim, uint32_t shard, uint64_t leaves, uint32_t node);

struct sim {
    uint32_t nodes_count, shards_count, voters;
    struct sim_node nodes[SIM_NODES_MAX + 1]; /* [0] is not used */
    struct sim_path paths[SIM_NODES_MAX + 1][SIM_NODES_MAX + 1];
    struct sim_queue queue;
    struct sim_oracle oracle;
    uint64_t replicas_made;
    uint32_t *replica_nodes; /* by replica id */
    size_t replica_nodes_size;
    uint64_t *voted_terms; /* by replica id: the highest term in which it voted for another, whatever it remembers */
    size_t voted_terms_size;
    uint64_t *voted_for; /* likewise: for whom */
    size_t voted_for_size;
    struct sim_op *ops;
    size_t ops_count, ops_size;
    uint64_t clients;
    uint64_t candidacies; /* replicas that asked for votes in a term */
    struct sim_change changes[SIM_SHARDS_MAX];
    uint64_t disk_slow_until_us[SIM_NODES_MAX + 1];
    uint64_t mute_until_us[SIM_NODES_MAX + 1]; /* a young leader's own entries are lost on their way */
    struct raft_effects effects;
    struct raft_member first[SIM_SHARDS_MAX][RAFT_MEMBERS_MAX]; /* the map: who is to be a member */
    uint32_t first_count[SIM_SHARDS_MAX];
    uint64_t wiped[SIM_SHARDS_MAX]; /* the replica that was lost with its folder and is to be replaced, 0: none */
    uint32_t wiped_node;            /* 0: none in this run */
    uint32_t cut_from, cut_to;      /* a one-way cut that stays after healing; 0: none */
};

/* ---- sim_run.c */
void sim_raft_run (void);
uint64_t sim_new_replica (struct sim *sim, uint32_t node);
uint32_t sim_node_of (const struct sim *sim, uint64_t replica);

#endif
