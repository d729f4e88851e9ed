/* What every part of a running node stands on: its configuration, disk and links, the replicas it holds, the clocks and the log
 * writer.
 *
 * Room: node/core, not pure. It may touch the store, the links and the shards' cores, and knows no room of the node above it.
 * Who calls it: all of them (node/calls, node/members, node/upkeep, node/engine).
 * Thread safety: the reactor's thread alone, but for clock.h, event_log.h and failure.h, which any thread may use.
 *
 * Invariant: what replicas asked to write is in one batch with what they asked before; batches are synced in order, and what
 * waits for a batch leaves the node only after its sync.
 */
#ifndef MAITRED_NODE_CORE_CORE_H
#define MAITRED_NODE_CORE_CORE_H

#include <stdint.h>

#include "node/core/clock.h"
#include "node/core/event_log.h"
#include "node/core/failure.h"
#include "node/core/file_writer.h"
#include "node/core/node_config.h"
#include "node/core/poller.h"
#include "node/core/worker.h"
#include "node/failpoint/failpoint.h"
#include "node/health/links.h"
#include "node/shard/call_queue.h"
#include "node/shard/shard.h"
#include "node/store/folder/store.h"
#include "node/store/log/store_log.h"
#include "node/store/state/store_state.h"
#include "node/store/table/table.h"
#include "node/transport/transport.h"
#include "router/metrics/histogram.h"
#include "router/route/route.h"
#include "schemas/runtime/arena.h"
#include "schemas/runtime/assert.h"

#define CORE_PAGE_BYTES_MAX (4 * 1024 * 1024) /* a merged page of a list */
#define CORE_SHARDS (SHARDS_MAX + 1)
#define CORE_RECENT_SYNCS 5
#define CORE_BUSY_LOAD 3 /* messages a millisecond, from which on more are about to come */
#define CORE_CLAIM_LASTS_MS (UINT64_C (3) * RAFT_PULSE_MS)
#define CORE_ARENA_BYTES (4 * 1024 * 1024)

/* What comparisons with the other replicas have found (node/upkeep/compare.h). */
struct replica_compared {
    enum compare_outcome outcome;        /* the last verdict about this replica; 0: none */
    uint32_t generation;                 /* of the state that it is about */
    uint32_t kept_folder;                /* the N of the folder damaged-N that has the rows of that state; 0: none */
    uint32_t refilled_folder;            /* the same, of the state before the last refill */
    uint64_t failed_index;               /* of the comparison for which the rows could not be saved */
    uint64_t asked_index;                /* the latest marker for which a leader has asked its hash */
    uint64_t again_ms;                   /* when it starts another comparison if it leads; 0: no difference remains */
    uint64_t repair_ms, repair_pause_ms; /* when it starts one for a corrupt voter; 0: it knows of none */
};

/* In ascending order of precedence (node/upkeep/self_check.h). */
enum check_failure { CHECK_PASSED = 0, CHECK_FAILED, CHECK_FAILED_IN_MEMORY };

/* The services' view of a replica's state: survives a change of the table under it. */
struct replica {
    uint32_t shard;
    uint64_t id;     /* replica id */
    uint64_t ticket; /* of the files/map that says it was made: until that is written, it hears no other replica */
    uint32_t generation;
    struct shard *core;
    struct table *table;
    struct state state;
    bool stepped;         /* since its last turn end */
    uint64_t deadline_ms; /* of its timers */
    uint64_t collecting;  /* persist sequence in the open batch, 0: none */
    uint64_t sealed;      /* in the batch at the writer */
    /* A cut of its log is in the open batch, in the one at the writer: it must not reach the disk behind a snapshot. */
    bool cut_collecting, cut_sealed;
    uint64_t persisted;   /* highest that is synced */
    uint32_t leader_node; /* 0: not known */
    uint64_t leader_term;
    uint64_t applied;
    uint64_t compacted; /* index */
    uint64_t written;   /* index that the state database holds durably */
    struct shard_log_keep log_keep;
    uint64_t archived_index, archived_term; /* how far an archiver has read the log here, and in which term */
    struct store_import *import;
    struct ingest *ingest; /* of that import, or NULL: node/upkeep/ingest.h */
    bool shedding;         /* its history leaves memory */
    bool warming;          /* its table comes into memory */
    uint8_t *incoming;     /* of the import: a chunk that is not complete yet */
    size_t incoming_len;
    bool suspect;
    bool read_failed;             /* by a failpoint */
    uint64_t placed_for;          /* was told which members its shard should have, by this replacement; 0: not told */
    enum placement_phase placing; /* how far it got as of the last look */
    bool damaged;                 /* its state is to be filled anew by its leader (quarantine.c) */
    bool unreadable;              /* a snapshot of it could not be read */
    bool dead;                    /* its core met the damage itself: it is not stepped any more */
    bool unchecked;               /* its stored state has not been read since the start */
    bool was_corrupt;             /* it has failed a check, and no saved rows remind the operator of that */
    bool holds_backlog;           /* it applies no entries, because it is unchecked or stalled */
    enum check_failure check_failure; /* that has not been acted on */
    uint64_t damaged_ms;              /* when that was found */
    uint64_t transfer_call;           /* token of the call that asked to hand the leadership over, 0: none */
    uint64_t wanted;                  /* index that somebody waits for to be written back */
    struct replica_compared compared;
};

/* Commits one batch at a time, synced, while the reactor collects the next. */
struct writer {
    struct worker worker;
    struct store_turn *work; /* NULL: idle. Under lock */
    bool done;               /* under lock: work was committed */
    bool is_awaited;         /* the reactor waits for this batch, so it needs no notification */
    enum status status;
    struct store_error error;
};

struct counters {
    uint64_t calls, calls_ok, calls_refused, calls_unavailable, calls_deadline, calls_busy, calls_unauthenticated;
    uint64_t forwarded_out, forwarded_in, replayed, maybe_applied, reads, writes;
    uint64_t turns, batches, batch_us, leader_changes, frames_impostor, wrong_shard, invalid;
    uint64_t flushes, flush_bytes, compactions, evicted_bytes, loops;
    uint64_t scrub_passes, damages, quarantines, backup_bytes, service_failures;
    uint64_t long_call_us, reads_abandoned;
    uint64_t comparisons, refills;
    struct histogram read_durations, write_durations, sync_durations;
};

struct core {
    struct node_config config;
    struct store *store;
    struct file_writer files;
    struct transport *transport;
    struct poller poller;
    struct route_map map;
    struct replica **replicas; /* by shard, NULL where there is none; [0 .. config.shards] */
    /* By shard, side by side: a turn touches only the replicas that it concerns. Both may say too much, never too little. */
    uint64_t due_ms[CORE_SHARDS];     /* its turn is to be ended then; 0: at once */
    bool in_batch[CORE_SHARDS];       /* replica_unwritten */
    uint64_t claimed_ms[CORE_SHARDS]; /* when a pulse or the own replica last confirmed the leader in the map */
    uint32_t replicas_count;
    uint32_t suspects;
    bool impostors[CLUSTER_NODES_MAX + 1]; /* by node: the last word from that address had another uuid */
    struct peer_link links[CLUSTER_NODES_MAX + 1];
    struct leadership_view leadership;
    struct services_recovery recovery;
    bool closed[CORE_SHARDS]; /* to clients' writes, after a recovery */

    uint64_t now_ms, now_us; /* of this turn */
    uint64_t wall_median_ms; /* what most nodes' clocks say; 0: not known */
    uint64_t started_ms;
    uint64_t incarnation;      /* of this life */
    uint64_t life;             /* the highest that a replica of it has */
    uint64_t keys_number;      /* of the record of keys: clients ask for the ring when either is newer */
    uint64_t kept_keys_number; /* of the record that is on the disk, which other nodes rely on */
    uint64_t rules; /* in force in the cluster, as far as is known here: nothing newer is written or sent (upgrade.c) */
    bool upgrading; /* newer ones are in force in a moment, or already, and not heard of here yet */
    bool founding;  /* this life began with an empty folder */
    uint64_t work;  /* messages, for load_per_ms */
    uint64_t worked_ms; /* when there was one last */
    uint64_t busy_until_ms;
    uint32_t load_per_ms;                        /* messages a millisecond, of late */
    uint32_t catch_up;                           /* shard_config's, for all replicas */
    bool busy;                                   /* likewise */
    struct call_queue *read_queue, *write_queue; /* likewise */
    struct find_index find_index;                /* likewise */
    uint32_t random_state[4];
    struct counters counters;

    /* marks */
    bool draining;
    bool down;    /* for clients (down.c) */
    bool left;    /* it was removed from the cluster, and stops */
    bool renewed; /* it starts again: with a new key, or because data has changed in its memory */
    bool disk_full, disk_slow, memory_full;
    bool backlog_full; /* replicas that apply no entries accept none either */
    bool disk_low;
    bool disk_exhausted;          /* it is so full that not even an election may write to it */
    uint64_t snapshot_room_bytes; /* what snapshots may add to a full disk until it is checked again */
    uint64_t disk_checked_ms;     /* 0: to be looked at at once */
    uint64_t room_bytes;          /* that the disk takes before writes are refused */
    bool hints_changed;
    bool leaders_changed;    /* some call may wait for who leads no more */
    enum node_exit exit;     /* not OK: this node must stop, and why */
    const char *exit_reason; /* for the last line of the log, or NULL */

    /* the log */
    struct writer writer;
    struct store_turn *turns[2];
    struct store_turn *collecting; /* the open batch */
    struct store_turn *at_writer;  /* NULL: the writer is free */
    uint64_t sealed_us;
    uint64_t sync_us;       /* of late, smoothed */
    uint64_t sync_least_us; /* of the last few dozen */
    uint64_t recent_syncs_us[CORE_RECENT_SYNCS];
    uint64_t synced_ms; /* when the last batch was */
    unsigned kept_open; /* turns for which the open batch has waited */
    bool after_waiting; /* something was put in the AFTER lane since the last seal */
    struct store_turn *install;

    struct arena arena; /* one request's decoded form */
    uint8_t *encoded;   /* deterministic bodies; CORE_PAGE_BYTES_MAX */
    uint8_t *page;      /* merged pages and local replies; CORE_PAGE_BYTES_MAX */
};

/* incarnation.c */
/* The next start goes on above it, and above what was kept before: gossip and replicas that start over both count. */
uint64_t incarnation_after (uint64_t last);
WARN_UNUSED enum status incarnation_keep (struct core *core, uint64_t incarnation);

/* log_writer.c */
WARN_UNUSED enum status log_writer_start (struct core *core);
void log_writer_stop (struct core *core);
/* Hands the open batch over if the writer is free; true when messages were released. */
bool log_writer_submit (struct core *core);
void log_writer_completed (struct core *core); /* takes note of a synced batch */
void log_writer_wait (struct core *core);      /* until no commit is running; does not take note */
/* Something that it asked to write is not on the disk yet. */
bool replica_unwritten (const struct replica *replica);

/* replicas.c */
/* Who leads a shard and can be reached, 0: nobody. By the own replica's word if it knows its group, else by hints. */
uint32_t replica_leader (const struct core *core, uint32_t shard);
/* False for NULL, and for a replica that waits to be filled: then others are asked, as if it were not here. */
bool replica_knows_group (const struct replica *replica);
/* Whether the node may act on what it reads from this replica's state. False for NULL. */
bool replica_is_readable (const struct core *core, const struct replica *replica);
/* Whether this node reaches neither a leader of the shard nor a majority that could elect one. */
bool replica_majority_lost (const struct core *core, uint32_t shard);
bool core_in_minority (const struct core *core); /* it reaches fewer than half of the members */
struct replica *replica_of (struct core *core, uint32_t shard);
void replica_close (struct core *core, uint32_t shard);
void replicas_close (struct core *core);
void replica_step (struct core *core, struct replica *replica, struct shard_event *event);
void replica_wake (struct core *core, struct replica *replica);    /* its turn is ended as if it had been stepped */
uint64_t replica_deadline_ms (const struct core *core);            /* the earliest of all */
uint64_t replica_own_id (const struct core *core, uint32_t shard); /* 0: none */
uint32_t replica_leads (const struct core *core);                  /* how many shards */
/* Nobody else votes in its shard: what it lost could not be filled, nor could anybody lead in its place. */
bool replica_alone (const struct replica *replica);
uint32_t replica_leads_alone (const struct core *core); /* how many shards nobody else could lead */
bool core_alone (const struct core *core);              /* no other node can be reached */

#endif
