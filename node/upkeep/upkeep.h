/* The state of the replicas on the disk, from the start on: recovery, write-back, snapshots, images for backups, and damage.
 *
 * Room: node/upkeep, not pure. It may touch node/core, node/calls, node/members and the store.
 * Who calls it: node/engine, at the start and in each turn; node/daemon makes a folder from a backup (restore.h).
 * Thread safety: the reactor's thread alone; the flusher and the scrubber share with it what their locks guard.
 */
#ifndef MAITRED_NODE_UPKEEP_UPKEEP_H
#define MAITRED_NODE_UPKEEP_UPKEEP_H

#include "node/members/membership.h"
#include "node/upkeep/compare.h"
#include "node/upkeep/health_watch.h"
#include "node/upkeep/self_check.h"

enum flusher_job {
    FLUSHER_NOTHING,
    FLUSHER_ROUND, /* writes batches */
    FLUSHER_MEND,  /* copies what is good, for a new state database */
    FLUSHER_SWEEP, /* removes old state */
};

struct flusher {
    atomic_bool paced;    /* nobody waits for the present round, so it may take its time */
    struct worker worker; /* its lock guards the fields below */
    pthread_mutex_t disk; /* held while the state database is written: imports take turns with write-backs */
    struct store_batch **batches;
    size_t batches_count; /* 0: idle */
    bool sweep;
    bool left; /* the last sweep did not take all: a snapshot was being received, there was too much, or no room */
    bool mend; /* asked for */
    struct store_mend *mended;
    enum flusher_job over; /* what is done and waits for the reactor; its result: */
    enum status status;
    struct store_error error;
};

/* Reads what is at rest, one replica's state (or the log) at a time, at a bounded rate. */
struct scrubber {
    struct worker worker; /* its lock guards the fields below */
    bool busy;            /* there is a job; the thread clears it */
    bool begins;          /* a pass begins with it */
    bool purges;          /* the job rewrites the files instead of reading them: purge.c */
    bool log;             /* the log, else a replica's state: */
    uint32_t shard, generation;
    uint64_t replica;
    enum status status;
    struct store_error error;
    bool cancel;    /* the job is not wanted any more */
    uint64_t bytes; /* read since the start */
};

/* ---- the removal of erased data from the files (purge.c) */

struct purge {
    enum { PURGE_IDLE = 0, PURGE_CUTTING, PURGE_REWRITING } step;
    uint64_t check_ms; /* when to look next; 0: the node has just started */
    uint64_t begun_wall_ms;
    uint64_t last_wall_ms; /* when the last complete purge began; 0: never */
    uint64_t turn;         /* the log's last one when it began */
    uint32_t next;         /* the shard to rewrite; shards + 1: the log */
    bool overdue;          /* the log no longer waits for the archiver */
};

/* ---- images given away for backups (backup_images.c) */

#define BACKUPS_MAX 4

struct backup {
    enum { BACKUP_FREE = 0, BACKUP_ASKING, BACKUP_WRITING, BACKUP_OPEN, BACKUP_COUNTING } state;
    uint32_t shard;
    struct id save;
    uint64_t call; /* token of the one that waits for it: ASKING, WRITING, COUNTING */
    uint64_t goal; /* index that it must hold at least: WRITING */
    uint64_t index, term;
    void *snapshot; /* OPEN, as the fields below */
    uint8_t *piece; /* the last one read */
    size_t piece_len;
    uint64_t pieces; /* read so far */
    bool last;       /* of them, the last */
    uint64_t used_ms;
    struct recount_job *recount; /* COUNTING, and afterwards until the next recount begins */
};

/* A cluster.ReadLog that waits for the confirmation of this node's leadership (backup_log.c). */
#define LOG_READS_MAX 16

struct log_read {
    uint64_t call; /* its token; the slot is free once that call is answered */
    bool has_after;
    uint64_t index, term;
};

/* Recounts one image at a time (recount_images.c). Its thread begins with the first. */
struct recounter {
    struct worker worker;
    struct recount_job *job;
};

/* Replicas that are being dropped or made (settle.c). */
enum settle_phase { SETTLE_IDLE, SETTLE_DROPPING, SETTLE_MAKING };
struct settle {
    enum settle_phase phase;
    uint64_t batch; /* the count of synced batches at which that phase is over */
    bool dropped_suspect;
    uint64_t unopened[CORE_SHARDS]; /* by shard: the id of a replica that is only in the log, or 0 */
};

struct upkeep {
    struct core *core;
    struct calls *calls;
    struct membership *membership;
    struct table_budget budget;
    struct arena scratch; /* of the shards */
    struct health_watch health;

    struct flusher flusher;
    bool flush_again;        /* a round waits for the new database */
    bool flush_no_room;      /* told that the disk had no room for it */
    uint64_t flush_retry_ms; /* when the round is handed over once more; 0: it was not refused */
    uint64_t flush_checked_ms, flush_paced_ms;
    uint32_t flush_next_shard, evict_shard;
    uint64_t flush_seen_bytes; /* log written, as of the last look */
    double flush_due;          /* replicas whose turn has come */
    bool old_state;            /* a snapshot or an empty replica has replaced some: the flusher is to sweep it */
    uint64_t swept_ms;         /* when that was asked for */
    struct replica **flushing; /* those whose batches are at the flusher */
    size_t flushing_count;
    size_t flush_building; /* of those, being copied */
    struct store_batch **flush_batches;
    size_t flush_batches_count;

    struct replica *ingester; /* the one that has an ingest (ingest.h), or NULL */
    atomic_bool ingesting;    /* its thread has not done its work */
    bool disk_held;           /* flusher.disk, by the reactor: while it takes a snapshot's chunk */
    uint64_t disk_refused_ms; /* when it last took none, for the flusher had the disk; 0: never */
    bool shedding;            /* some replica may be */
    bool warming;             /* some replica's table comes into memory */
    uint32_t warm_next;       /* shard that is next ... */
    uint64_t warm_us;         /* ... and when */
    struct backup backups[BACKUPS_MAX];
    struct log_read log_reads[LOG_READS_MAX];
    struct recounter recounter;
    struct comparer comparer;
    struct self_check self_check;

    struct scrubber scrubber;
    struct settle settle;
    uint32_t scrub_next;                    /* shard; shards + 1: the log */
    uint64_t scrub_begun_ms, scrub_over_ms; /* of this pass; end of the last whole one, 0: none yet */
    bool scrub_asked;                       /* its job is at the thread */
    bool log_damaged;                       /* what is stored of the log is to be written anew and cut */
    uint64_t log_damaged_turn;              /* ... up to this turn */
    struct purge purge;

    uint32_t quarantined;                                  /* replicas that are damaged */
    enum { MEND_NONE, MEND_COPYING, MEND_COPIED } mending; /* of the state database: no write-back, import, export */
    struct store_mend *mend;                               /* COPIED */
    uint64_t mend_copied_ms;
};

/* backup_images.c */
void backup_images_answer (struct upkeep *upkeep, struct call *call, const void *request);
void backup_images_confirmed (struct upkeep *upkeep, struct call *call); /* the shard answered its read */
void backup_images_step (struct upkeep *upkeep);                         /* once a turn */
void backup_images_close (struct upkeep *upkeep);
/* False after refusing a caller who is neither an administrator nor a backup key. */
bool backup_check_caller (struct upkeep *upkeep, struct call *call);
/* The replica of the shard if this node leads it; NULL after refusing. */
struct replica *backup_leading_replica (struct upkeep *upkeep, struct call *call, uint64_t shard);
/* Starts a read of the shard. Its answer says that this node led when the call came, and has applied all that was committed then. */
void backup_confirm_leadership (struct calls *calls, struct call *call, struct replica *replica);

/* backup_log.c */
struct read_log_request;
void backup_log_answer (struct upkeep *upkeep, struct call *call, const struct read_log_request *request);
void backup_log_confirmed (struct upkeep *upkeep, struct call *call); /* the shard answered its read */

/* recount_images.c: of an open image; answers by itself or later. behind: NULL, or whom the people go on after */
void recount_answer (struct upkeep *upkeep, struct call *call, struct backup *backup, const struct id *behind);
/* Once a turn while it counts; call NULL: nobody waits any more. False: the image can go. */
bool recount_step (struct upkeep *upkeep, struct backup *backup, struct call *call);
void recounter_stop (struct upkeep *upkeep);

/* warm.c */
void warm_step (struct upkeep *upkeep);

/* shed.c */
void shed_begin (struct upkeep *upkeep, struct replica *replica);
void shed_leader_changed (struct upkeep *upkeep, struct replica *replica);
void shed_step (struct upkeep *upkeep);

/* flush.c */
/* So many shards are written back together, and into one file: all of them in four rounds, for whoever reads a range
 * from the disk looks into every file that is not merged yet. */
uint32_t flush_span (const struct node_config *config);
WARN_UNUSED enum status flusher_start (struct upkeep *upkeep);
void flusher_stop (struct upkeep *upkeep);
void flush_step (struct upkeep *upkeep);
/* A snapshot chunk was dropped and will come again. If write-back is waiting for a chunk, it waits for that one. */
void flush_keep_waiting (struct upkeep *upkeep);
/* Works towards an empty follower being filled by a snapshot of at least that index, and not from the log. True: it will. */
bool flush_prepare_snapshot (struct upkeep *upkeep, struct replica *replica, uint64_t index);
void flush_completed (struct upkeep *upkeep);
void flush_forget (struct upkeep *upkeep, const struct replica *replica); /* its table goes away */
void flush_mend (struct upkeep *upkeep);                                  /* asks the thread for store_mend_copy */
void flush_once_more (struct upkeep *upkeep);                             /* the round that waited for it */

/* quarantine.c */
void quarantine_begin (struct upkeep *upkeep, struct replica *replica, const char *why);
/* Has the leader refill a replica whose rows are wrong although the database is sound. It must not be the only voter. */
void quarantine_replica (struct upkeep *upkeep, struct replica *replica);
void quarantine_take_out (struct calls *calls, struct replica *replica); /* it is stepped no more */
void quarantine_step (struct upkeep *upkeep);                            /* once a turn, after the writer */
void mend_begin (struct upkeep *upkeep);                                 /* nothing, if it is under way */
void mend_copied (struct upkeep *upkeep, struct store_mend *mend);

/* mend_marker.c */
#define MEND_FILE "mend"
void mend_at_start (struct core *core); /* the next start mends the state database */
void mend_was_done (struct core *core);
bool mend_is_asked_for (struct core *core, bool *asked, struct node_error *error); /* false: the file cannot be read */

/* recover.c */
bool recover_replicas (struct upkeep *upkeep, struct node_error *error);
void recover_tell_suspect (struct core *core); /* one event, where the folder is */
/* Makes an empty, suspect replica of a damaged one, under a new life. The writer is idle, nothing of the replica is to
 * be written. False: the disk or memory refuse. */
bool replica_start_over (struct upkeep *upkeep, struct replica *replica, struct node_error *error);

/* An empty replica that was just made: it speaks from now on. False: the disk or memory refuse. */
bool replica_open (struct upkeep *upkeep, uint32_t shard, uint64_t id, struct node_error *error);

/* settle.c */
void settle_step (struct upkeep *upkeep); /* once a turn, after the writer */

/* leadership_watch.c */
void leadership_watch_tick (struct upkeep *upkeep); /* before each pulse */
void leadership_watch_own (struct upkeep *upkeep);  /* this node has a new reason not to lead */
/* Updates those parts of this node's condition that change quickly and cost little. */
void leadership_watch_fill (const struct core *core, struct node_condition *condition);

/* resources.c */
void disk_watch (struct core *core);
void memory_watch (struct upkeep *upkeep);

/* scrub.c */
WARN_UNUSED enum status scrubber_start (struct upkeep *upkeep);
void scrubber_stop (struct upkeep *upkeep);
void scrub_tick (struct upkeep *upkeep); /* about ten times a second */
bool scrub_idle (struct upkeep *upkeep); /* nothing is being read; while the database is mended a job ends early */

/* purge.c */
void purge_tick (struct upkeep *upkeep);
bool purge_next_job (struct upkeep *upkeep); /* true: it has given the idle scrubber a job */

/* snapshots.c */
extern const struct shard_snapshot_ops snapshot_ops;
void replica_bind_state (struct replica *replica);
bool replica_expected_hash (void *replica, uint64_t *hash); /* for shard_config */
WARN_UNUSED bool flusher_disk_try (struct upkeep *upkeep);  /* false: the flusher has it just now */
void flusher_disk_release (struct upkeep *upkeep);
void import_end (struct replica *replica); /* nothing, where none is open */

#endif
