/* What the files of this room share: the shard itself. Not included from outside node/shard.
 *
 * Room: node/shard, pure.
 */
#ifndef MAITRED_NODE_SHARD_INTERNAL_H
#define MAITRED_NODE_SHARD_INTERNAL_H

#include "node/services/billing/pay_calls/pay.h"
#include "node/services/booking/txn/txn.h"
#include "node/shard/call_queue.h"
#include "node/shard/log_time.h"
#include "node/shard/output.h"
#include "node/shard/overlay.h"
#include "node/shard/shard.h"
#include "node/shard/state_hash.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/shard.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/planted.h"

#define SNAPSHOT_WINDOW_CHUNKS 4 /* unacknowledged chunks of one transfer: bounds the sender's memory */
#define SNAPSHOT_RESEND_MS 485   /* no multiple of the heartbeats: see shard_deadline_ms */
#define SNAPSHOT_ABANDON_MS 10000
#define SNAPSHOT_LOG_BYTES_KEPT (48 * 1024 * 1024) /* so much log is kept for who is still being filled */
#define HOUSEKEEPING_CHECK_MS 20 /* how often a busy leader looks for due holds: well within the promised 100 ms */
#define HOUSEKEEPING_IDLE_MS 500 /* and one with nothing due so soon; no hold is shorter than a second */
#define STAMP_AFTER_MS 60000     /* an idle shard's log gets the time at least this often */
#define BALANCE_AFTER_MS 3000    /* a leadership must have lasted this long before it is handed to rank 0 */
#define BALANCE_APPLY_LAG 256    /* entries: a few milliseconds, in each of the shards that a node gets back */
#define BALANCE_AFTER_MS_MAX 300000
#define BALANCE_BACK_MS 60000    /* a leadership that comes back sooner says that rank 0 does not want it */
#define MEMBERS_STEP_MS 10       /* how often a leader looks whether the next step to other members can be taken */
#define MEMBERS_LAG_MAX 500      /* entries that a replica may lack and still count as caught up */
#define MEMBERS_SILENCE_MS 1000  /* one that has not answered for so long is not up */
#define STALLED_RETRY_MS 200     /* a committed entry that failed is run again after this time */
#define DEFERRED_RETRY_MS 5000   /* and so is timer work that failed its trial */
#define WAITING_MEMORY_KEPT 4096 /* a free slot keeps no more */

static_assert (SHARD_SCRATCH_BYTES >= SERVICES_ARENA_BYTES_MIN, "a command has the arena that it may count on");
static_assert (SNAPSHOT_RESEND_MS < SNAPSHOT_ABANDON_MS, "a chunk is repeated before the transfer is given up");
static_assert (SNAPSHOT_WINDOW_CHUNKS * SHARD_CHUNK_BYTES <= 1024 * 1024, "a transfer holds little memory");
static_assert (BALANCE_AFTER_MS <= BALANCE_AFTER_MS_MAX, "patience grows up to a bound");
static_assert (MEMBERS_STEP_MS < MEMBERS_SILENCE_MS, "a step is not taken on old news");
static_assert (SHARD_CALLS_MAX <= UINT32_MAX / 2, "slots are numbered in 32 bits");

/* A copied call that waits: for its ReadIndex round, for the state to catch up, or for a young leader to become ready. */
enum waiting_kind {
    WAITING_FREE = 0,
    WAITING_ROUND, /* a read in Raft */
    WAITING_STATE, /* a read whose index the state has not reached */
    WAITING_PARTS, /* a write in which other shards have a part, until it is decided: shard_txn.c */
    WAITING_READY, /* a write before the no-op of this term was applied */
};

struct waiting_call {
    enum waiting_kind kind;
    uint32_t generation;    /* of the slot: tells a late answer for its former tenant */
    uint32_t next;          /* free list, or order of arrival; index + 1, 0 ends */
    uint64_t index;         /* WAITING_STATE */
    bool follows_write;     /* WAITING_STATE: no round has confirmed it, the commit of the entry at `index` will */
    struct shard_call call; /* body, prepared and logged_body point into memory */
    uint8_t *memory;
    size_t memory_size;
    struct txn *txn; /* WAITING_PARTS */
};

#define APPLY_TOGETHER 64
#define APPLY_LATER_MS 50   /* after the last commit */
#define APPLY_LATEST_MS 300 /* after the first */
#define APPLY_MAX 128
#define APPLY_LEADER_TIMES 8 /* ... more on a leader that is not ready: calls wait for it */

struct proposed_call {
    uint64_t index, term, token;
    uint32_t waiting;             /* the slot of its transaction, index + 1; 0: none */
    struct services_reply *reply; /* owned; it is sent once the entry is applied */
};

#define TXN_QUESTIONS_MAX 16 /* about parts that hear nothing, at once */

/* A shard that had to hear something. */
struct txn_target {
    uint32_t shard;
    struct txn_place told, telling;
    uint64_t token;                          /* of what is under way; 0: nothing */
    uint64_t telling_heard, heard, followed; /* indexes: heard up to there when that is answered; heard; and logged */
    uint32_t rows, telling_rows;             /* heard and not logged; under way */
    uint64_t followed_ms;
    uint64_t again_ms; /* after a failure */
    uint32_t failures;
};

/* What a leader knows of other shards. */
struct shard_txns {
    uint64_t began;             /* attempts of this leadership */
    uint32_t serial;            /* of asks: tells a late answer */
    uint32_t count;             /* calls that wait for parts */
    uint32_t proposed;          /* of them: their entries are in the log */
    uint64_t again_ms;          /* none of them has anything to do earlier */
    bool news;                  /* somebody may have to hear something */
    struct txn_target *targets; /* who had to hear something */
    size_t targets_count, targets_size;
    uint64_t doubts_ms; /* when parts without news are looked for again */
    struct id behind;   /* the last one that was looked at */
    struct txn_question {
        uint64_t token; /* 0: free */
        struct id part;
        uint64_t attempt;
    } questions[TXN_QUESTIONS_MAX];
};

#define SHARD_READERS_MAX 4096 /* readers of the feed that wait in one shard */
#define READERS_CHAINS 256

struct shard_readers {
    struct reader *slots;
    uint32_t size, count, free;      /* head of the free list; index + 1 */
    uint32_t chains[READERS_CHAINS]; /* by the id that they watch; index + 1 */
    uint32_t *due, due_count;        /* during a wake */
    uint64_t seen;                   /* the last event that was compared with what they watch */
    uint64_t until_ms;               /* nobody's time is over earlier */
};

#define SHARD_ASK_PLACES 0x50 /* the first byte of an ask's token says whose it is */
#define SHARD_ASK_PAY 0x51
#define SHARD_ASK_LOOK 0x52
#define SHARD_PAYS_MAX 32 /* steps of payments under way at once */

struct shard_places {
    struct shard_pending *pending; /* who is to be told, in order of their events */
    size_t count;
    struct id *recent;
    bool open;                 /* since this node leads */
    bool walking;              /* the tables first, */
    struct services_walk walk; /* from here on */
    uint64_t next;             /* the event that is looked at next */
    uint64_t kept, kept_ms;    /* as far as the next leader knows */
    uint64_t next_ms;
};

#define SHARD_LOOKS_MAX 16

/* Those who wait for what several shards have. */
struct shard_waiting {
    bool has_turns;
    bool may_have_turns; /* an entry with news was applied */
    uint64_t next_ms;
    struct id last; /* who was looked at */
    uint32_t serial;
    struct shard_look {
        uint64_t token; /* 0: nobody is asked */
        struct id waiting;
        uint32_t shard;    /* that is asked */
        uint64_t again_ms; /* not before */
    } looks[SHARD_LOOKS_MAX];
};

struct shard_pays {
    struct shard_pay_slot {
        uint32_t method; /* that was asked; 0: free */
        uint32_t serial;
        struct id payment;
        uint64_t step;
    } slots[SHARD_PAYS_MAX];
    struct pay_place place;
    uint64_t next_ms;
};

struct shard_compare {
    uint64_t proposed_index;
    uint64_t index; /* of the last marker that was applied; 0: there is no hash */
    bool hashing;
    bool has_expected;
    uint64_t expected;
    uint64_t next_ms; /* of the next slice */
    struct state_hash hash;
};

/* How many voters a leader knows of, itself included, as of the last turn. */
struct shard_voters {
    uint32_t sound_learners; /* that are not known to be corrupt */
    uint32_t all, stalled, corrupt;
};

struct snapshot_out_chunk {
    uint8_t *data;
    size_t len;
    bool last;
};

/* One outgoing transfer; chunk n is in window[n % SNAPSHOT_WINDOW_CHUNKS] while acked <= n < next. */
struct snapshot_out {
    uint64_t replica; /* 0: slot is free */
    uint32_t node;
    uint64_t id;
    void *source;
    uint64_t index, index_term;
    struct raft_configuration members;
    uint64_t acked, next;
    unsigned repeats; /* acknowledgements since the last progress that ask for `acked` */
    bool read_last;
    bool broken; /* the state could not be read: it ends with the next turn, and Raft asks again after a while */
    uint64_t progress_ms, sent_ms;
    struct snapshot_out_chunk window[SNAPSHOT_WINDOW_CHUNKS];
};

struct snapshot_in {
    bool has_last; /* chunk `next` is stored, but not acknowledged before the import is ready */
    bool active;
    uint64_t from, id, term;
    uint64_t next;
    uint64_t index, index_term;
    struct raft_configuration members;
    uint64_t progress_ms;
};

struct shard {
    struct services_config services;
    struct state state;
    struct arena *scratch;
    struct raft *raft;
    struct raft_effects raft_effects;
    uint64_t replica;
    uint32_t shard;
    const struct shard_snapshot_ops *snapshot_ops;
    void *snapshot_context;

    bool turn_open; /* stepped since the last turn_end */
    bool fatal;
    const char *fatal_reason;
    bool memory_corrupt, found_corrupt; /* for the effects */
    enum shard_trust trust;
    bool (*expected_hash) (void *context, uint64_t *hash);
    struct shard_voters voters;
    uint64_t now_ms, wall_median_ms;
    uint64_t committed;       /* handed over by Raft, to be applied */
    uint64_t applied;         /* handed to the services */
    uint64_t apply_max;       /* entries a turn, where nobody waits for the answer */
    uint32_t *catch_up;       /* shard_config's */
    const bool *busy;         /* likewise */
    uint64_t apply_credit;    /* entries committed since the last were applied, up to apply_max */
    uint64_t apply_latest_ms; /* up to when further commits postpone apply_due_ms */
    uint64_t apply_due_ms;    /* what waits to be applied waits no longer; UINT64_MAX: nothing waits */
    uint64_t applied_told;    /* reported to Raft: a turn later, because reporting moves the log under the effects */
    uint64_t live_after;      /* entries above this index came here as soon as they were stamped */
    uint64_t aged_index, aged_ms; /* the log's end a while ago: age_log */

    /* failed checks in services */
    struct overlay writes;  /* of the service code that runs, or ran last */
    struct overlay pending; /* on a leader: of the entries that it proposed and has not applied */
    enum shard_stage stage;
    struct guard_failure cause; /* of the last failure */
    uint64_t stalled_index;     /* the next entry, which failed; 0: none */
    struct guard_failure stalled_cause;
    bool stalled_by_patch;
    struct services_deferred deferred;
    uint64_t deferred_until_ms;
    void (*probe) (void *context, enum shard_stage stage);
    void *probe_context;

    /* the rows of the command that is being proposed or applied, and its entries */
    struct buffer rows, entries;
    size_t part_bytes;
    bool parts_discarded; /* this leadership has removed what an earlier one left unfinished (entry.h) */

    struct log_time log_time;
    const struct leadership_view *view;
    bool withdrawn;
    uint8_t recovery; /* the latest that it has noticed */

    uint64_t rules;        /* in force, of what is applied */
    uint64_t rules_wanted; /* the cluster's */
    uint64_t founding_rules;
    uint64_t raise_index; /* in flight; 0: none */

    struct raft_configuration target; /* the members wanted; empty: as they are */
    enum placement_phase placing;
    uint64_t members_next_ms;

    /* leadership */
    struct raft_status status; /* refreshed after each event */
    uint64_t ready_index;      /* no-op of the present leadership */
    uint64_t leader_since_ms;
    uint64_t outdone_since_ms; /* since when another voter is clearly better; 0: none is */
    uint64_t full_until_ms;    /* it has handed over for a full disk, and does not do so again before this */
    uint32_t far_end; /* the node to which the preferred voter last had a broken link, during this leadership */
    uint64_t balance_next_ms, balance_after_ms;
    uint64_t balance_tried_ms;   /* 0: never */
    uint64_t housekeeping_index; /* in flight; 0: none */
    uint64_t housekeeping_next_ms;
    uint64_t settled_ms; /* the log time at which housekeeping last found nothing due */
    uint64_t lives;      /* sum over the peers: grows when one starts anew */
    bool stamp_wanted;   /* by a peer that has started anew, unless the log goes on by itself beyond stamp_beyond */
    uint64_t stamp_beyond;
    uint32_t told_leader_node; /* last hint that went out */
    uint64_t told_leader_term;

    /* calls */
    uint32_t calls_max, waiting_bytes_max;
    struct waiting_call *waiting;
    size_t waiting_size;
    uint32_t waiting_free; /* head of the free list; index + 1 */
    uint32_t waiting_used;
    size_t waiting_bytes;             /* of the copied bodies */
    uint64_t waiting_deadline_ms;     /* no waiting call's deadline is earlier */
    uint32_t ready_first, ready_last; /* WAITING_READY in order of arrival; index + 1 */
    uint32_t state_waiting;           /* how many WAITING_STATE */
    struct proposed_call *proposed;   /* ring, ascending indices */
    size_t proposed_size, proposed_first, proposed_count;
    struct {
        struct id request_id;
        uint64_t index; /* 0: none */
    } unsent_write;     /* the last call that this leadership proposed in this turn */

    /* budgets */
    struct call_queue *read_queue, *write_queue;
    struct find_index *find_index;
    struct row_history history;
    bool write_has_turn; /* the write that is being started comes from the queue */

    struct avail_index *search_index; /* NULL until the first search */
    uint64_t searched_until_ms;       /* until then, a follower expects more searches and applies entries at once */
    struct shard_readers readers;
    struct shard_txns txns;
    struct shard_places places;
    struct shard_pays pays;
    struct shard_waiting waits;
    struct shard_compare compare;
    bool shares;
    struct share_ledger *ledger; /* NULL until a caller with a share writes */

    uint32_t sending; /* slots of `out` in use: most of the time none, and a turn need not look */
    struct snapshot_out out[RAFT_MEMBERS_MAX];
    struct snapshot_in in;
    uint64_t snapshot_counter;

    /* this turn's effects */
    struct output output;
    struct shard_reply *replies;
    size_t replies_count, replies_size;
    struct shard_prepare_job *jobs;
    size_t jobs_count, jobs_size;
    struct shard_ask *asks;
    size_t asks_count, asks_size;
    struct snapshot_chunk *chunks;
    size_t chunks_count, chunks_size;
    struct snapshot_ack *acks;
    size_t acks_count, acks_size;
    struct shard_failure *failures;
    size_t failures_count, failures_size;
    struct shard_slow_call *slow;
    size_t slow_count, slow_size;
};

static inline bool shard_is_busy (const struct shard *self)
{
    return self->busy != NULL && *self->busy;
}

void shard_fail (struct shard *self, const char *reason);

/* Steps Raft and refreshes self->status. What the event refused is the caller's to handle. */
WARN_UNUSED enum status shard_raft_step (struct shard *self, struct raft_event *event);

/* shard_fitness.c */
/* As a leader, it may answer from its rows and derive writes from them, once it has applied what is committed. */
bool shard_may_serve (const struct shard *self);
bool shard_majority_stalled (const struct shard *self);
enum raft_fitness shard_fitness (const struct shard *self);
void shard_fitness_step (struct shard *self);
void shard_trust_set (struct shard *self, enum shard_trust trust);

/* shard_leadership.c */
void shard_leadership_gained (struct shard *self);
void shard_leadership_step (struct shard *self);

/* shard_guard.c */
void shard_guard_init (struct shard *self, const struct shard_config *config);
void shard_guard_close (struct shard *self);
/* Makes self->writes.state an empty buffer over the state of that stage. */
void shard_guard_begin (struct shard *self, enum shard_stage stage);
/* Runs service code, which must use self->writes.state. Returns false and sets self->cause when a check fails. */
bool shard_guard_try (struct shard *self, enum shard_stage stage, void (*function) (void *argument), void *argument);
/* The same for the leader's own work; reports a failure. */
bool shard_guard_task (struct shard *self, void (*function) (void *argument), void *argument);
/* Puts self->cause into this turn's effects. `call` may be NULL. */
void shard_guard_report (struct shard *self, enum shard_stage stage, const struct shard_call *call, uint64_t index);
/* The reply to a call that failed. */
void shard_guard_reply (struct shard *self, const struct shard_call *call, struct services_reply *reply);
/* A read, and services_prepare. A failure is reported and becomes the reply. False: the meter's budget is used up. */
bool shard_guard_read (
    struct shard *self, const struct shard_call *call, const struct read_input *input, struct services_reply *reply);
bool shard_guard_prepare (struct shard *self, const struct shard_call *call, struct services_prepare *prepare,
    struct bytes *logged_body, struct services_reply *reply);
/* machine_execute, with the writes left in self->writes. INTERNAL: a check failed. CANCELLED: the meter's budget is
 * used up. */
WARN_UNUSED enum status shard_guard_execute (struct shard *self, const struct services_config *config,
    struct bytes payload, uint64_t index, struct services_reply *reply);
/* machine_apply, with the rows left in self->writes. INTERNAL: a check failed. ABORTED: a patch does not fit. */
WARN_UNUSED enum status shard_guard_apply (
    struct shard *self, const struct raft_entry *entry, struct entry_effects *effects);

/* shard_budget.c */
/* True with the reply. False if the read exceeds its budget: it is then answered later, through shard_calls_read_done. */
bool shard_budget_read (struct shard *self, const struct shard_call *call, const struct services_watch *watch,
    const struct services_votes *votes, struct services_reply *reply);
/* Starts a write on a ready leader, or queues it. */
void shard_budget_write (struct shard *self, const struct shard_call *call);
/* Accounts for a trial, or without a call for a committed entry. */
void shard_budget_written (struct shard *self, const struct shard_call *call, uint64_t work);
void shard_budget_step (struct shard *self, struct queued_call *call);
void shard_budget_row_changes (struct shard *self, struct bytes key); /* before the next entry writes the row */
void shard_budget_turn_end (struct shard *self);
void shard_budget_state_replaced (struct shard *self);

/* shard_propose.c */
/* Runs the command, and proposes its rows, or before cluster version 4 the command itself.
 * OK: its last entry is at status.last_index, and *reply may be sent once that is applied. ABORTED: nothing is logged, and
 * *reply is the refusal. CANCELLED: it has used up the meter's budget. Otherwise what RAFT_PROPOSE returns.
 * `call` and `reply` are NULL for the leader's own commands. The reply lives until the end of the turn. */
WARN_UNUSED enum status shard_propose (
    struct shard *self, struct bytes command, const struct shard_call *call, struct services_reply *reply);
/* A copy that outlives the turn, in one allocation that the caller frees. */
struct services_reply *shard_reply_keep (const struct services_reply *reply);

/* shard_calls.c */
/* Leads and is not handing over, and everything before its term is applied. */
bool shard_ready (const struct shard *self);
void shard_calls_start (struct shard *self, const struct shard_call *call);
bool shard_is_read (const struct method *method);
/* False, with nothing done, if the write needs more than the budget. */
bool shard_calls_write (struct shard *self, const struct shard_call *call, uint64_t budget);
void shard_calls_release_ready (struct shard *self);
void shard_calls_expire (struct shard *self);
void shard_calls_applied (struct shard *self, uint64_t index, uint64_t term);
void shard_calls_leadership_lost (struct shard *self);
void shard_calls_close (struct shard *self);
uint32_t shard_calls_count (const struct shard *self);
void shard_calls_check (const struct shard *self);

/* shard_reads.c */
/* Goes on with a read that has its reply, from the state at `index`. */
void shard_calls_read_done (
    struct shard *self, const struct shard_call *call, const struct services_reply *reply, uint64_t index);
void shard_calls_read_result (struct shard *self, const struct raft_read_result *result);
void shard_calls_serve_reads (struct shard *self);

/* For shard_txn.c. */
/* Copies the call into a slot. NULL after refusing it, if the shard has no room. */
struct waiting_call *shard_calls_wait (struct shard *self, const struct shard_call *call, enum waiting_kind kind);
void shard_calls_done (struct shard *self, struct waiting_call *waiting);
uint32_t shard_calls_number (const struct shard *self, const struct waiting_call *waiting);
/* ABORTED after refusing; CANCELLED as shard_propose. waiting: as proposed_call has it. */
enum status shard_calls_propose (
    struct shard *self, const struct shard_call *call, struct bytes logged_body, uint32_t waiting);
void shard_calls_refuse (struct shard *self, uint64_t token, enum status status, const char *reason,
    const char *message, uint32_t retry_after_ms);

/* shard_txn.c */
void shard_txn_begin (struct shard *self, const struct shard_call *call, const struct id *whole);
/* Turns a read whose reply said needs_votes into a transaction that asks the other shards, and logs nothing. */
void shard_txn_quote (struct shard *self, const struct shard_call *call);
bool shard_txn_is_live (const struct shard *self, const struct id *whole);
void shard_txn_answered (struct shard *self, const struct shard_event *event);
void shard_txn_decided (struct shard *self, uint32_t waiting, const struct services_reply *reply);
/* The call's time is over. False: it is being decided, and waits on. */
bool shard_txn_expire (struct shard *self, struct waiting_call *waiting);
void shard_txn_leadership_lost (struct shard *self);
void shard_txn_close (struct shard *self);
/* Before the last Raft step of a turn: what is due again. Behind it: what others have to hear. */
void shard_txn_step (struct shard *self);
void shard_txn_tell (struct shard *self);

/* For shard_readers.c. */
void shard_calls_reply (struct shard *self, uint64_t token, const struct services_reply *reply);
void shard_calls_refuse_not_leader (struct shard *self, uint64_t token);

/* shard_readers.c */
/* The reader has seen the state at `index`. False: too many wait, or there is no memory. */
bool shard_readers_park (
    struct shard *self, const struct shard_call *call, const struct services_watch *watch, uint64_t index);
void shard_readers_wake (struct shard *self); /* the state has changed */
void shard_readers_expire (struct shard *self);
void shard_readers_leadership_lost (struct shard *self);
void shard_readers_close (struct shard *self);
void shard_readers_check (const struct shard *self);

/* shard_places.c */
void shard_places_step (struct shard *self);
void shard_places_look (struct shard *self); /* something was applied */
void shard_places_answered (struct shard *self, const struct shard_event *event);
void shard_places_close (struct shard *self); /* also when the leadership is lost */

/* shard_waiting.c */
void shard_waiting_begin (struct shard *self); /* it leads */
void shard_waiting_step (struct shard *self);
void shard_waiting_answered (struct shard *self, const struct shard_event *event);

/* shard_pay.c */
void shard_pay_begin (struct shard *self); /* it leads */
void shard_pay_step (struct shard *self);  /* behind all that a turn applies */
void shard_pay_answered (struct shard *self, const struct shard_event *event);

/* shard_apply.c */
/* Takes what this turn committed. A leader applies it at once, since somebody waits for the answer. On a follower nobody
 * does: it applies what has come together, up to APPLY_TOGETHER entries or APPLY_LATEST_MS, since a shard's rows are in the
 * processor's caches from the second entry on. After a start all that came since the last write-back commits with the first
 * word of the leader, in every shard: so a turn applies no more than apply_max, also on a leader that is not there yet, and
 * the node's other work goes on between. The system shard is never behind: every node goes by what it says.
 * A follower that is being searched does not wait for more entries. */
void shard_apply_committed (struct shard *self);
/* Applies everything that waits. */
void shard_apply_all (struct shard *self);
void shard_housekeeping (struct shard *self);

/* shard_search.c */
bool shard_search_asks_position (const struct shard_call *call);
bool shard_search_is_indexed (struct shard *self, const struct shard_call *call);
/* Answers avail.Search, inside a guard. */
void shard_search_read (
    struct shard *self, const struct shard_call *call, uint64_t time_ms, struct services_reply *reply);
void shard_search_close (struct shard *self); /* also when the state is replaced */

/* shard_rules.c */
/* The next multiple of the period, so that the periodic checks of all shards share a wake-up. */
static inline uint64_t shard_next_check_ms (const struct shard *self, uint64_t period_ms)
{
    return (self->now_ms / period_ms + 1) * period_ms;
}

#define SHARD_NEWER_RELEASE "the cluster was upgraded to a newer release than this one: start that release here"
void shard_rules_look (struct shard *self); /* the state has changed */
void shard_rules_step (struct shard *self);

/* shard_compare.c */
void shard_compare_propose (struct shard *self);
void shard_compare_begin (struct shard *self, uint64_t index);         /* the marker at `index` has been applied */
void shard_compare_row_changes (struct shard *self, struct bytes key); /* before an entry writes the row */
void shard_compare_step (struct shard *self);
void shard_compare_discard (struct shard *self); /* the state is replaced */

/* shard_members.c */
void shard_members_want (struct shard *self, const struct raft_configuration *members);
void shard_members_force (struct shard *self, uint64_t term, uint32_t node);
void shard_members_step (struct shard *self);

/* shard_snapshot_send.c, shard_snapshot_receive.c */
void shard_snapshot_begin (struct shard *self, uint64_t replica, uint32_t node);
void shard_snapshot_acked (struct shard *self, const struct snapshot_ack *ack);
void shard_snapshot_pump (struct shard *self);
uint64_t shard_snapshot_resend_ms (const struct shard *self); /* when chunks are due again; UINT64_MAX: never */
void shard_snapshot_send_close (struct shard *self);
bool shard_snapshot_sending (const struct shard *self);
uint64_t shard_snapshot_floor (const struct shard *self); /* lowest index that is being sent */
void shard_snapshot_receive (struct shard *self, const struct snapshot_chunk *chunk);
void shard_snapshot_receive_expire (struct shard *self);

#endif
