/* One replica of one shard: Raft, the services, log time and snapshots behind a single step.
 *
 * Room: node/shard, pure. The engine and unit tests drive the very same functions. One thread at a time.
 * Ownership: shard_new allocates, shard_destroy frees.
 *
 * A turn: any number of shard_step calls, then one shard_turn_end, whose effects the caller carries out before it steps
 * this shard again. What effects point to (entries, messages, replies) lives until the next call on the same shard.
 *
 * The caller's duties after shard_turn_end, in this order:
 *   1. effects.fatal: stop at once; nothing of this turn may leave the node.
 *   2. Hand send_now to the network at once: a leader's appends, heartbeats, ReadIndex rounds.
 *   3. If persist.sequence != 0: put hard state, reset, truncation and entries into this turn's batch, together with
 * those of all other shards; the batch is written and synced once. At most RAFT_PERSISTS_MAX batches may be under way.
 *   4. Keep send_after_persist until every batch with a sequence <= after_sequence is synced, then send it; step
 *      SHARD_EVENT_PERSISTED with the highest sequence that is synced. It may be dropped, never sent earlier.
 *   5. Send replies at any time: a reply exists only after its entry committed (or failed before the log).
 *   6. Run each prepare job off the reactor, then step SHARD_EVENT_CALL again with the same call, `prepared` and
 * `logged_body`.
 *   7. Send chunks and acks; chunks are bulk and go behind everything else.
 *   8. Make each ask a call of the node's own to the leader of its shard, and step SHARD_EVENT_ANSWERED with what comes of it, by its patience
 * at the latest; never while the effects of this shard are carried out.
 *
 * Invariants
 *   1. Every call stepped in gets exactly one reply, or is handed back by a prepare job.
 *   2. At equal applied index any two replicas have equal state.
 *   3. Log time never goes back; only a leader stamps it.
 *   4. A reply with maybe_applied is the only one whose outcome is unknown (P8).
 *   5. A failed check in a service changes nothing, and no committed entry is skipped
 *      (client/manual/operators/failures.md).
 */
#ifndef MAITRED_NODE_SHARD_SHARD_H
#define MAITRED_NODE_SHARD_SHARD_H

#include <stddef.h>
#include <stdint.h>

#include "node/health/leadership.h"
#include "node/machine/machine.h"
#include "node/raft/raft.h"
#include "node/services/base/find_index.h"
#include "schemas/generated/compare.h"
#include "schemas/generated/placement.h"
#include "schemas/runtime/arena.h"
#include "schemas/runtime/bytes.h"
#include "schemas/runtime/guard.h"
#include "schemas/runtime/ids.h"
#include "schemas/runtime/meter.h"

struct snapshot_chunk; /* schemas/generated/shard.h */
struct snapshot_ack;
struct call_queue; /* call_queue.h */
struct queued_call;
struct avail_source; /* node/services/inventory/avail/avail_search.h */

#define SHARD_CALLS_MAX 4096 /* calls in flight in one shard; more are refused, RESOURCE_EXHAUSTED */
#define SHARD_WAITING_BYTES_MAX (8 * 1024 * 1024) /* bodies of calls that wait outside the log; likewise */
#define SHARD_CHUNK_BYTES (128 * 1024)
#define SHARD_SCRATCH_BYTES (4 * 1024 * 1024)
#define SHARD_SLOW_WORK (10 * METER_MS) /* from here on, a call is reported as slow */
#define SHARD_INDEX_WORK (3 * METER_MS) /* of a search with the index, which cannot pause */

/* Where snapshots come from. In the engine a RocksDB snapshot, in unit tests a copy of the map. Calls never block for
 * long: one chunk at a time. Where begin and finish return false the disk failed. */
struct shard_snapshot_ops {
    /* open, next: false: the state cannot be read now; the transfer is given up and begun again later.
     * Freezes a state that contains everything applied up to *index (whose entry had *term) and nothing later: the last
     * written-back one will do, as long as the log was not compacted beyond it. */
    bool (*open) (void *context, uint32_t shard, uint64_t *index, uint64_t *term, void **snapshot);
    /* Fills up to `size` bytes; *last is true with the final chunk (which may be empty). */
    bool (*next) (void *context, void *snapshot, uint8_t *out, size_t size, size_t *len, bool *last);
    void (*close) (void *context, void *snapshot);

    /* Receives one under a new generation; the present state stays live until finish. */
    bool (*begin) (void *context, uint32_t shard, uint64_t replica, uint64_t index, uint64_t term);
    /* INVALID_ARGUMENT: the sender's stream makes no sense; RESOURCE_EXHAUSTED: there is no room for it now. The transfer
     * is given up, and comes again. Any other failure: the disk. */
    enum status (*chunk) (void *context, uint32_t shard, struct bytes data);
    /* Makes it live durably: generation, index, term and configuration in one synced batch that is written after every
     * earlier batch of this shard; at a restart they are raft_stored.snapshot_* and configuration. Then the `state` of the
     * shard's configuration reads the new generation. UNAVAILABLE: nothing of it is live, for what lies on the disk beside
     * it is damaged; the transfer is given up, and comes again. Any other failure: the disk. */
    enum status (*finish) (
        void *context, uint32_t shard, uint64_t index, uint64_t term, const struct raft_configuration *members);
    void (*abort) (void *context, uint32_t shard);
    /* Optional. After the last chunk: false while the import is being made durable. It is asked again with each repeat. */
    bool (*is_ready) (void *context, uint32_t shard);
};

/* What the guarded code is running for. */
enum shard_stage {
    SHARD_STAGE_READ,  /* a read, or the leader's first look at a write */
    SHARD_STAGE_TRIAL, /* the leader's run of a command, before it is in the log */
    SHARD_STAGE_APPLY, /* a committed entry */
    SHARD_STAGE_TASK,  /* the leader's own work: timers, payments, bookings over several shards */
};

/* A failed check in a service, for the node's log and metrics. */
struct shard_failure {
    enum shard_stage stage;
    uint64_t index;              /* APPLY: of the entry */
    const struct method *method; /* NULL: no caller is waiting for it */
    struct id request_id;
    struct guard_failure cause;
};

struct shard_slow_call {
    const struct method *method;
    struct principal caller;
    struct id provider; /* zero: the request names none */
    uint64_t work;
};

/* What is known about a replica's rows. A snapshot that it receives makes it SHARD_VERIFIED. */
enum shard_trust {
    SHARD_VERIFIED = 0,
    SHARD_UNCHECKED, /* its owner is still checking what is stored: it applies nothing, and so answers nothing */
    SHARD_CORRUPT,   /* it applies entries, but serves only if no other voter can, and sends no snapshot */
};

struct shard_config {
    struct services_config services;
    struct raft_options raft;
    const struct raft_stored *stored; /* what the disk remembers; applied_index: what `state` holds already */
    struct state state;               /* the working state */
    enum shard_trust trust;
    /* The hash that the state should have (state_hash.h), or false if it is not known. Its context is that of `state`. May
     * be NULL. */
    bool (*expected_hash) (void *context, uint64_t *hash);
    struct arena *scratch; /* at least SHARD_SCRATCH_BYTES, may be shared by all shards of a thread */
    const struct shard_snapshot_ops *snapshot_ops;
    void *snapshot_context;
    uint32_t calls_max;         /* 0: SHARD_CALLS_MAX */
    uint32_t waiting_bytes_max; /* 0: SHARD_WAITING_BYTES_MAX */
    uint32_t part_bytes;        /* of rows in one log entry; 0: ENTRY_ROWS_BYTES_MAX */
    uint32_t apply_max; /* entries that a follower, or a leader that is not ready, applies in one turn; 0: 128 */
    /* How many entries of their backlogs the followers of this thread may still apply in this turn, beyond those that have just
     * been committed. It is borrowed, and the caller refills it for each turn. NULL: no limit but apply_max. */
    uint32_t *catch_up;
    const bool *busy; /* whether the node is, for RAFT_TURN_END; borrowed. NULL: never */
    /* For the calls that exceed their budgets; borrowed, and shared by the shards of a thread. NULL: no budgets. */
    struct call_queue *read_queue, *write_queue;
    struct find_index *find_index; /* shared by the shards of a node; may be NULL */
    bool shares; /* refuse the writes of a caller who has used up their share: node/services/frame/share/share.h */
    const struct leadership_view *view; /* borrowed. NULL: it hands over only if it is not fit to serve */
    /* The number of rules of a cluster that is being founded: a shard that nobody has led yet begins with it. 0: the cluster
     * exists, and says when. */
    uint64_t founding_rules;
    /* For fault injection; may be NULL. Called whenever service code accesses the state, and may fail an assertion. */
    void (*probe) (void *context, enum shard_stage stage);
    void *probe_context;
};

enum shard_event_type {
    SHARD_EVENT_TICK = 1, /* at shard_deadline_ms, or more often */
    SHARD_EVENT_RAFT,     /* a Raft message for this replica */
    SHARD_EVENT_SNAPSHOT_CHUNK,
    SHARD_EVENT_SNAPSHOT_ACK,
    SHARD_EVENT_CALL,      /* a write or a read of a verified principal */
    SHARD_EVENT_PERSISTED, /* the batch with persist_sequence (and all before it) is synced */
    SHARD_EVENT_LINK,      /* the data link to a node broke or came up */
    SHARD_EVENT_TRANSFER,  /* hand leadership to the replica on `node`, 0: the best one */
    SHARD_EVENT_COMPACT,   /* the state up to compact_index is durable outside the log: drop entries */
    SHARD_EVENT_FREE_LOG,  /* the same, even those that a replica needs after the snapshot that it is receiving */
    SHARD_EVENT_SLEPT,     /* the machine was suspended for slept_ms: now_ms stood still, and every timer with it */
    SHARD_EVENT_DOUBT,     /* another life of this data folder was met: see RAFT_DOUBT */
    SHARD_EVENT_ANSWERED,  /* an ask: what came of it */
    SHARD_EVENT_PLACE, /* the members that the shard should have: its leader goes there, step by step (placement_plan.h) */
    SHARD_EVENT_QUEUED,  /* it is the turn of a call of this shard: call_queue_next */
    SHARD_EVENT_COMPARE, /* a leader logs a marker at which every replica hashes its state: shard_compare_proposed */
    SHARD_EVENT_TRUST,   /* the result of a check of the state */
    SHARD_EVENT_FORCE,   /* this replica, on that node, becomes the sole voter: see RAFT_FORCE */
};

/* A call as it reaches the replica that should answer it. */
struct shard_call {
    uint64_t token; /* the caller's; returned in the reply */
    const struct method *method;
    struct principal principal;
    struct id request_id;
    struct bytes body;        /* deterministic encoding of the request, secrets included */
    struct bytes prepared;    /* result of a prepare job, else empty */
    struct bytes logged_body; /* with `prepared`: as the prepare job returned it */
    uint64_t deadline_ms;     /* monotonic, of this node; 0: none. What then still waits outside the log is answered */
};

struct shard_event {
    enum shard_event_type type;
    uint64_t now_ms;         /* this node's monotonic clock */
    uint64_t wall_median_ms; /* median of the members' wall clocks as this node knows them; 0: not known */
    union {
        const struct raft_message *raft;
        const struct snapshot_chunk *chunk;
        const struct snapshot_ack *ack;
        struct shard_call call;
        struct queued_call *queued;
        uint64_t persist_sequence;
        struct {
            uint32_t node;
            bool up;
        } link;
        struct {
            uint64_t term;
            uint32_t node;
        } force;
        enum shard_trust trust;
        uint32_t transfer_node;
        uint64_t compact_index;
        struct {
            uint64_t slept_ms;
            uint64_t awake_ms;    /* when the loop iteration before it began */
            uint64_t expected_ms; /* the time of day at that moment, plus all that has passed since */
        };
        uint64_t life;
        struct {
            uint64_t token;
            enum status status;
            const char *reason, *message; /* NULL when OK */
            struct bytes body;
        } answered;
        const struct raft_configuration *members; /* PLACE: voters alone, copied; NULL: stay as you are */
    };
};

struct shard_reply {
    uint64_t token;
    struct services_reply reply;
    bool maybe_applied;
    uint32_t leader_node; /* hint, 0: not known */
};

/* Work for a thread that may take 30 to 100 ms (argon2id). Everything borrowed lives until the next call on the shard:
 * copy. */
struct shard_prepare_job {
    uint64_t token;
    struct services_prepare prepare;
    struct bytes logged_body;
};

/* A question to another shard, or a word to it (node/services/booking/txn/txn.h). */
struct shard_ask {
    uint64_t token; /* returned with the answer; 0: nobody waits for one */
    uint32_t shard;
    const struct method *method;
    struct bytes body;
    uint64_t patience_ms;
};

struct shard_effects {
    bool fatal; /* damage or a version that this node does not understand: end the process */
    const char *fatal_reason;
    bool memory_corrupt; /* with `fatal`: a log entry in memory does not match its checksum */
    bool found_corrupt;  /* a comparison has shown that the rows do not have the expected hash */

    struct {
        uint64_t sequence; /* 0: nothing to write; else one more than the last */
        bool hard_state;   /* term or vote changed */
        uint64_t term;
        uint64_t vote;   /* replica id, 0: none */
        uint64_t commit; /* a hint, never worth a write of its own */
        bool reset;      /* drop the whole log first; it begins after (reset_index, reset_term) */
        uint64_t reset_index, reset_term;
        bool truncate; /* drop everything at and above first_index, then append the entries (maybe none) */
        uint64_t first_index;
        const struct raft_entry *entries;
        size_t entries_count;
        bool suspect;         /* set the suspect mark before or with this batch */
        bool suspect_cleared; /* the mark may go */
    } persist;

    const struct raft_message *send_now;
    size_t send_now_count;
    const struct raft_message *send_after_persist;
    size_t send_after_persist_count;
    uint64_t after_sequence;             /* 0: nothing to wait for */
    const struct snapshot_chunk *chunks; /* bulk: behind everything else */
    size_t chunks_count;
    const struct snapshot_ack *acks;
    size_t acks_count;

    const struct shard_reply *replies;
    size_t replies_count;
    const struct shard_prepare_job *jobs;
    size_t jobs_count;
    const struct shard_ask *asks;
    size_t asks_count;
    const struct shard_failure *failures;
    size_t failures_count;
    const struct shard_slow_call *slow;
    size_t slow_count;

    bool leader_changed; /* leader_node and leader_term are news: tell gossip and the router */
    uint32_t leader_node;
    uint64_t leader_term;
    bool applied_changed; /* applied index moved */
    uint64_t rules;       /* the number in force here, of what is applied; 0 unless the state is verified */
};

struct shard_status {
    uint32_t shard;
    uint64_t replica;
    enum raft_role role;
    uint64_t term, last_term;
    uint64_t snapshot_index, last_index, commit_index, applied_index;
    uint32_t leader_node; /* 0: not known */
    uint64_t log_time_ms;
    /* Of a leader: the timers up to this log time are applied, and other shards know of it. 0: not known. */
    uint64_t settled_ms;
    uint64_t rules;     /* in force */
    uint64_t log_bytes; /* entries held in memory */
    bool log_time_off;  /* more than a minute from the median of the members' wall clocks */
    bool suspect;
    bool sending_snapshot;
    bool votes; /* is one of the voters; a replica that is being filled is not */
    bool alone; /* nobody else votes: nobody could fill it, or lead in its place */
    enum placement_phase
        placing;            /* how far the leader got with SHARD_EVENT_PLACE; WAITING too where it does not lead */
    uint32_t calls;         /* in flight */
    uint64_t stalled_index; /* a committed entry that fails a check here; 0: none */
    struct guard_failure stalled_cause;
    bool stalled_by_patch; /* that entry patches a row which differs from its leader's */
    enum shard_trust trust;
    bool blocked;           /* it leads, but takes no writes: it is not fit, or most voters are stalled */
    bool has_corrupt_voter; /* on a leader */
};

struct shard;

/* Copies the configuration. Statuses: those of raft_new. */
WARN_UNUSED enum status shard_new (const struct shard_config *config, uint64_t now_ms, struct shard **out);
void shard_destroy (struct shard **self_p);

/* Lets go of the snapshots that are being sent, and of what they read. Only for a shard that is stepped no more: who is
 * being filled hears nothing of it, and asks the next leader. */
void shard_snapshots_drop (struct shard *self);

/* Takes its calls out of the queues, without a reply. Likewise only for a shard that is stepped no more. */
void shard_queued_drop (struct shard *self);

/* One event in; its effects are collected until the end of the turn. */
void shard_step (struct shard *self, const struct shard_event *event);

/* Ends the turn: applies what committed, answers what can be answered, and hands the collected effects over. */
void shard_turn_end (struct shard *self, uint64_t now_ms, uint64_t wall_median_ms, struct shard_effects *effects);

/* When SHARD_EVENT_TICK and a turn's end have something to do although nothing else happens (timers): monotonic ms. Always
 * ahead of a turn that has just ended. */
uint64_t shard_deadline_ms (const struct shard *self);

/* As raft_pulse_for and raft_pulse_from. Nothing rests before cluster version 4, because older nodes know no pulses. */
enum raft_pulse shard_pulse_for (const struct shard *self, uint32_t node);
bool shard_pulse_from (
    struct shard *self, uint32_t node, enum raft_pulse pulse, uint64_t now_ms, uint64_t wall_median_ms);

/* The replica is about to be emptied, so any other voter should lead. */
void shard_withdraw (struct shard *self);

/* Whether every majority that this leader reaches needs a voter whose disk is full. */
bool shard_lacks_room (const struct shard *self, uint32_t leader_node);

/* The number of rules that the cluster goes by: where this replica leads, it raises the shard's number to it. Only what every
 * node of the cluster can run: others halt at the entry. */
void shard_rules_set (struct shard *self, uint64_t rules);

/* True when this replica leads and has committed an entry of its term: a call stepped in now will be decided here. */
bool shard_leads (const struct shard *self);

void shard_status_get (const struct shard *self, struct shard_status *status);

/* A leader answers an avail.Search of a node itself with its position: applied index u64, log time u64. */
#define SHARD_POSITION_BYTES 16
bool shard_is_nodes_own (const struct principal *principal);

/* What any replica reports of itself: struct raft_log_end, and its log time if it leads or else 0, each as a u64. */
#define SHARD_REPORT_BYTES 40
/* False if it has nothing reliable to report. */
bool shard_search_report (
    const struct shard *self, uint64_t now_ms, uint64_t wall_median_ms, uint8_t report[SHARD_REPORT_BYTES]);
/* Whether it is one of three replicas and has applied its whole log, so that one report may be enough. */
bool shard_search_seems_current (const struct shard *self);
/* True, with its own position, if another replica's report shows that it lacks no write. One of the two must lead. */
bool shard_search_is_current (const struct shard *self, const uint8_t report[SHARD_REPORT_BYTES], uint64_t now_ms,
    uint64_t wall_median_ms, uint8_t position[SHARD_POSITION_BYTES]);

/* Lets a search read this replica, inside a guard and before the next step. False if it has not reached the position. */
bool shard_search_open (struct shard *self, const uint8_t position[SHARD_POSITION_BYTES], struct avail_source *source);

/* The term of a log index and the configuration as of it, for a cut of the stored log there; false when the log does not
 * reach back to it. No members: the replica is a new one and has not come to the entry that names them; the state must not be
 * written back nor the log be cut at such an index, for a snapshot of it would be refused. */
bool shard_log_point (const struct shard *self, uint64_t index, uint64_t *term, struct raft_configuration *members);

/* An applied entry, valid until the next step; NULL if the log no longer has it, or it is not applied yet. */
const struct raft_entry *shard_log_entry (const struct shard *self, uint64_t index);

/* The term of an applied entry, or of the one before the log's first; 0 if the log does not reach back to it. */
uint64_t shard_log_term (const struct shard *self, uint64_t index);

/* The log time of the last command in the log, whether it is applied or not. */
uint64_t shard_log_last_time_ms (struct shard *self);

/* What a leader knows of one replica, for display. */
struct shard_progress {
    bool votes, has_lag;
    uint64_t lag; /* committed entries that it lacks */
};
struct shard_progress shard_progress_of (const struct shard *self, uint64_t replica);

/* On a leader: how many of the other voters would be missed if one more failed: broken links, those that are being filled, and
 * those that lack more than so many entries, or have thousands yet to apply. 0 where it does not lead. */
uint32_t shard_voters_behind (const struct shard *self, uint64_t entries);
/* Whether none is behind, apart from this replica. One that is stalled or corrupt only has to store the entries. */
bool shard_other_voters_keep_up (const struct shard *self, uint64_t entries, uint64_t replica);
/* Whether a corrupt voter is running, and the others keep up. It may itself be behind, because its backlog is limited. */
bool shard_can_spare_corrupt_voter (const struct shard *self, uint64_t entries);
/* Sets by_node[N] for the node N of each of those voters. The array has node_max + 1 elements. */
void shard_mark_voters_behind (const struct shard *self, uint64_t entries, bool *by_node, uint32_t node_max);

/* The members as of the newest entry of the log. Valid until the next step. */
const struct raft_configuration *shard_members (const struct shard *self);

/* The index of the marker that the last SHARD_EVENT_COMPARE proposed; 0 if it could not. */
uint64_t shard_compare_proposed (const struct shard *self);

/* How far this replica is with the hash of its state at the marker `index`; DONE sets *hash. Only the last marker that it has
 * applied since it started or received a snapshot has a hash. */
enum replica_hash_progress shard_compare_hash (const struct shard *self, uint64_t index, uint64_t *hash);

/* What a log keeps although it was written back, so that a follower that was away for some seconds is fed from it and not by
 * a snapshot of everything. All zero: nothing was written back yet. */
struct shard_log_keep {
    uint64_t from, next; /* indexes: kept from here; from there when the present round is over */
    uint64_t rolled_ms;
    uint64_t next_time_ms; /* the log time at which `next` was set */
    uint64_t archived_ms;  /* from the owner: entries before this log time are archived; 0: there is no archive */
};

/* Payload bytes of the entries behind index: of those that are not written back yet, say. */
uint64_t shard_log_bytes (const struct shard *self, uint64_t index);

/* Where the log may be cut now that the state is written back up to `written`: never beyond that; it keeps what came in the
 * last one to two rounds of round_ms and what is not archived yet, but no more than bytes_max of it. */
uint64_t shard_log_cut (const struct shard *self, struct shard_log_keep *keep, uint64_t written, uint64_t bytes_max,
    uint64_t round_ms, uint64_t now_ms);

/* Whether installing a snapshot of (index, term) drops the whole log: always unless the log holds that very entry, synced.
 * For shard_snapshot_ops.finish, which writes the cut. */
bool shard_restore_resets (const struct shard *self, uint64_t index, uint64_t term);

/* Asserts every invariant of the shard and of its Raft core. */
void shard_check (const struct shard *self);

#endif
