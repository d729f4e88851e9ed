/* Write-back: changed state goes to the state database in rounds, then the log is cut behind it.
 *
 * A round: choose replicas -> copy their changes, a slice a turn -> one atomic write on the flusher's thread -> tell the
 * tables, cut the logs. The log keeps more than it must (shard_log_cut): the last seconds or a share of LOG_BYTES_KEPT, so that
 * a follower that was away for a few seconds is fed from the log and not by a snapshot. Within the same share it
 * keeps what the archiver has not copied yet.
 */
#include <stdlib.h>

#include "node/upkeep/upkeep.h"

#define CHECK_MS 50
#define IDLE_CHECK_MS 500
#define RETRY_MS 1000   /* after the disk had no room */
#define CHUNK_MS 600    /* a snapshot's chunk that found the disk taken has come again by then (SNAPSHOT_RESEND_MS) */
#define SWEEP_MS 1000   /* from one sweep to the next: a node that comes back takes in snapshots of many shards */
#define LAGGING_MS 3000 /* from one round to the next while merging lags */
#define ENTRIES_A_TURN 1024
#define QUIET_BYTES (UINT64_C (256) * 1024)
#define ROUNDS 4                          /* until all shards were written back */
#define BYTES_A_ROUND (64 * 1024 * 1024)  /* of changes; a row that changed twice is copied once */
#define LOG_BYTES_HOT (8 * 1024 * 1024)   /* of one replica, not written back yet: that is done at once */
#define LOG_BYTES_KEPT (64 * 1024 * 1024) /* of all replicas, for followers that were away; flush_bytes at most ... */
#define LOG_KEPT_SHARE 2                  /* ... and a single one has no more than half of it */
#define LOG_DISK_FACTOR 4                 /* times flush_bytes of log on disk: whoever holds the oldest turn is cut */
#define EVICT_VISITS 1024                 /* a turn, and as many again for each ... */
#define EVICT_STEP 256                    /* ... such part of the memory for state that is taken beyond it ... */
#define EVICT_STEPS_MAX 16                /* ... up to so many: a full turn brings thousands of rows */
#define CHANGED_SHARE 4 /* of the memory for state: so much that is not written back asks for a round */

/* ---- the thread */

/* Under the lock. A sweep goes along with a round. */
static enum flusher_job next_job (const struct flusher *flusher)
{
    if (flusher->over != FLUSHER_NOTHING)
        return FLUSHER_NOTHING; /* the reactor has not taken note yet */
    return flusher->batches_count > 0 ? FLUSHER_ROUND
           : flusher->mend            ? FLUSHER_MEND
           : flusher->sweep           ? FLUSHER_SWEEP
                                      : FLUSHER_NOTHING;
}

static void *write_state (void *argument)
{
    struct upkeep *upkeep = argument;
    struct core *core = upkeep->core;
    struct flusher *flusher = &upkeep->flusher;
    pthread_mutex_lock (&flusher->worker.lock);
    while (!flusher->worker.stop) {
        enum flusher_job job = next_job (flusher);
        if (job == FLUSHER_NOTHING) {
            pthread_cond_wait (&flusher->worker.wake, &flusher->worker.lock);
            continue;
        }
        /* What is handed over while this job runs belongs to the next one. */
        bool left = flusher->sweep;
        bool sweep = left && job != FLUSHER_MEND; /* a copy that is about to take its place needs none */
        flusher->sweep = false;
        pthread_mutex_unlock (&flusher->worker.lock);
        enum status status = STATUS_OK;
        if (job == FLUSHER_MEND) /* the reactor keeps imports away meanwhile: it must not wait for this */
            status = store_mend_copy (core->store, &flusher->mended, &flusher->error);
        pthread_mutex_lock (&flusher->disk);
        if (job == FLUSHER_ROUND)
            status = store_state_write_paced (
                core->store, flusher->batches, flusher->batches_count, &flusher->paced, &flusher->error);
        if (status == STATUS_OK && sweep) {
            status = store_state_sweep (core->store, 16, &left, &flusher->error);
            if (status == STATUS_DATA_LOSS) {
                /* What is swept is nobody's; whose state lies beside it is found by the scrubber. */
                store_state_hold (core->store);
                status = STATUS_OK;
            }
        }
        pthread_mutex_unlock (&flusher->disk);
        if (job == FLUSHER_ROUND && status == STATUS_OK)
            store_log_trim (core->store); /* behind the cuts of earlier rounds */
        pthread_mutex_lock (&flusher->worker.lock);
        flusher->left |= left || (sweep && status == STATUS_RESOURCE_EXHAUSTED);
        if (job == FLUSHER_SWEEP && (status == STATUS_OK || status == STATUS_RESOURCE_EXHAUSTED))
            continue; /* nobody waits for a sweep, and what it had no room for is left */
        flusher->status = status;
        flusher->over = job;
        flusher->mend = flusher->mend && job != FLUSHER_MEND;
        worker_notify (&flusher->worker);
    }
    pthread_mutex_unlock (&flusher->worker.lock);
    return NULL;
}

enum status flusher_start (struct upkeep *upkeep)
{
    struct flusher *flusher = &upkeep->flusher;
    pthread_mutex_init (&flusher->disk, NULL);
    upkeep->flushing = calloc (upkeep->core->config.shards + 1, sizeof *upkeep->flushing);
    upkeep->flush_batches = calloc (upkeep->core->config.shards + 1, sizeof *upkeep->flush_batches);
    if (upkeep->flushing == NULL || upkeep->flush_batches == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    /* Nodes see the same log, and would write back in step: so one does at a time, and the others are a majority. */
    upkeep->flush_due = flush_span (&upkeep->core->config) * (upkeep->core->config.node % 3) / 3.0;
    flusher->sweep = true; /* what an interrupted import or a removed replica left behind */
    return worker_start (&flusher->worker, "flusher", 1, write_state, upkeep);
}

void flusher_stop (struct upkeep *upkeep)
{
    struct flusher *flusher = &upkeep->flusher;
    atomic_store (&flusher->paced, false);
    worker_stop (&flusher->worker);
    store_mend_close (&flusher->mended);
    store_mend_close (&upkeep->mend);
    for (size_t i = 0; i < upkeep->flush_batches_count; i++)
        store_batch_destroy (&upkeep->flush_batches[i]);
    free (upkeep->flush_batches);
    free (upkeep->flushing);
    upkeep->flush_batches = NULL;
    upkeep->flushing = NULL;
}

/* ---- choosing */

uint32_t flush_span (const struct node_config *config)
{
    return config->shards / ROUNDS + 1;
}

static bool begin (struct upkeep *upkeep, struct replica *replica, const struct shard_status *status)
{
    uint64_t term;
    struct raft_configuration members;
    if (replica->import != NULL || replica->damaged || replica->dead || table_write_back_running (replica->table) ||
        !shard_log_point (replica->core, status->applied_index, &term, &members) || members.count == 0)
        return false; /* where nobody's members are known yet nobody can begin: the next entry that has them comes first */
    if (table_write_back_begin (replica->table, status->applied_index, term) != STATUS_OK)
        return false;
    failpoint_pass (FAILPOINT_FLUSH_BEGIN);
    upkeep->flushing[upkeep->flushing_count++] = replica;
    return true;
}

static void cut_log (struct core *core, struct replica *replica, uint64_t index)
{
    uint64_t term;
    struct raft_configuration members;
    uint8_t config[RAFT_CONFIGURATION_BYTES_MAX];
    if (index <= replica->compacted || !shard_log_point (replica->core, index, &term, &members) || members.count == 0)
        return;
    size_t len = raft_configuration_encode (&members, config);
    failpoint_pass (FAILPOINT_PERSIST_CUT_BEFORE);
    if (store_turn_compact (core->collecting, replica->shard, replica->id, index, term, bytes_of (config, len)) !=
        STATUS_OK)
        node_halt ("shard %u: its log cannot be cut for want of memory", replica->shard);
    failpoint_pass (FAILPOINT_PERSIST_CUT_AFTER);
    replica->cut_collecting = core->in_batch[replica->shard] = true;
    replica->compacted = index;
    core->counters.compactions++;
    struct shard_event event = {.type = SHARD_EVENT_COMPACT, .compact_index = index};
    replica_step (core, replica, &event);
}

bool flush_prepare_snapshot (struct upkeep *upkeep, struct replica *replica, uint64_t index)
{
    replica->wanted = index > replica->wanted ? index : replica->wanted;
    if (replica->written >= index && replica->compacted == 0)
        cut_log (upkeep->core, replica, index);
    return replica->written >= index && replica->compacted > 0;
}

/* Of what all logs may keep, the share of one: as much as it has of all that there is. */
static uint64_t kept_bytes (const struct core *core, const struct replica *self)
{
    uint64_t all = 0, own = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct replica *replica = core->replicas[shard];
        uint64_t bytes = replica == NULL ? 0 : shard_log_bytes (replica->core, 0);
        all += bytes;
        own += replica == self ? bytes : 0;
    }
    uint64_t budget = core->config.limits.flush_bytes;
    budget = budget < LOG_BYTES_KEPT ? budget : LOG_BYTES_KEPT;
    if (all <= budget / LOG_KEPT_SHARE)
        return all;
    uint64_t share = (uint64_t) ((double) budget * (double) own / (double) all);
    return share < budget / LOG_KEPT_SHARE ? share : budget / LOG_KEPT_SHARE;
}

/* Behind what is written back, but for what followers may still ask for. close: all of that. */
static void cut_behind (struct upkeep *upkeep, struct replica *replica, bool close)
{
    struct core *core = upkeep->core;
    replica->log_keep.archived_ms = upkeep->health.activity.last_backup.copied_ms;
    if (replica->compacted == replica->written)
        return;
    close = close || (upkeep->purge.step == PURGE_CUTTING && upkeep->purge.overdue);
    cut_log (core, replica,
        close ? replica->written
              : shard_log_cut (replica->core, &replica->log_keep, replica->written, kept_bytes (core, replica),
                    core->config.limits.flush_ms, core->now_ms));
}

static uint64_t changed_bytes (const struct core *core)
{
    uint64_t changed = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        if (core->replicas[shard] != NULL)
            changed += table_dirty_bytes (core->replicas[shard]->table);
    }
    return changed;
}

/* Only what was written back can leave memory. */
static bool memory_presses (const struct upkeep *upkeep)
{
    return upkeep->core->memory_full || changed_bytes (upkeep->core) > upkeep->budget.max_bytes / CHANGED_SHARE;
}

/* A round writes about 200 KB however few rows it has, while a start replays so few in no time. */
static uint32_t period_ms (const struct upkeep *upkeep)
{
    const struct core *core = upkeep->core;
    bool is_quiet = core->config.limits.quiet_flush_ms > 0 && upkeep->purge.step == PURGE_IDLE &&
                    !upkeep->log_damaged && changed_bytes (core) < QUIET_BYTES;
    return is_quiet ? core->config.limits.quiet_flush_ms : core->config.limits.flush_ms;
}

/* Every replica has its turn once in period_ms, or in so much log as flush_bytes, and the turns are spread over that time: who
 * writes everything at once keeps the disk from syncing the log meanwhile. Returns how many are due by now. */
static uint32_t replicas_due (struct upkeep *upkeep, uint32_t count)
{
    const struct core *core = upkeep->core;
    struct store_stats stats;
    store_stats (core->store, &stats);
    uint64_t since_ms = upkeep->flush_checked_ms == 0 ? 0 : core->now_ms - upkeep->flush_checked_ms;
    double by_time = (double) since_ms / period_ms (upkeep);
    double by_log = (double) (stats.turn_bytes - upkeep->flush_seen_bytes) / (double) core->config.limits.flush_bytes;
    upkeep->flush_seen_bytes = stats.turn_bytes;
    upkeep->flush_due += (by_time > by_log ? by_time : by_log) * count;
    if (upkeep->flush_due > count)
        upkeep->flush_due = count;
    uint32_t due = (uint32_t) upkeep->flush_due, next = upkeep->flush_next_shard, span = flush_span (&core->config);
    if (next + due >= count)
        return count - next;
    uint32_t beyond = (next + due) % span; /* whole files at a time */
    return due > beyond ? due - beyond : 0;
}

static void choose (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct store_log_usage usage;
    store_log_usage (core->store, &usage);
    bool presses = memory_presses (upkeep);
    /* Then a quiet replica, too, is written back and its log cut: it would keep the turns of all the others. */
    bool much = usage.bytes > core->config.limits.flush_bytes || upkeep->purge.step == PURGE_CUTTING;
    bool too_much = usage.bytes > core->config.limits.flush_bytes * LOG_DISK_FACTOR;
    uint32_t count = core->config.shards + 1, due = replicas_due (upkeep, count), next = upkeep->flush_next_shard;
    size_t bytes = 0;
    for (uint32_t i = 0; i < count && bytes < BYTES_A_ROUND; i++) {
        uint32_t shard = (next + i) % count;
        struct replica *replica = core->replicas[shard];
        bool turn = i < due;
        if (turn) {
            upkeep->flush_next_shard = (shard + 1) % count;
            upkeep->flush_due--;
        }
        if (replica == NULL)
            continue;
        struct shard_status status;
        shard_status_get (replica->core, &status);
        bool oldest = too_much && usage.replica == replica->id && usage.shard == shard;
        if (status.applied_index <= replica->written) {
            if ((turn && much) || oldest || upkeep->log_damaged)
                cut_behind (upkeep, replica, oldest || upkeep->log_damaged);
            continue;
        }
        size_t changed = table_dirty_bytes (replica->table);
        bool wanted = replica->wanted > replica->written;
        if ((wanted || ((turn || presses) && changed > 0) || (turn && much) || oldest ||
                shard_log_bytes (replica->core, replica->written) > LOG_BYTES_HOT) &&
            begin (upkeep, replica, &status))
            bytes += changed;
    }
}

/* ---- copying, a slice a turn */

static void hand_over (struct upkeep *upkeep)
{
    struct flusher *flusher = &upkeep->flusher;
    if (upkeep->mending != MEND_NONE) {
        upkeep->flush_again = true;
        return;
    }
    failpoint_pass (FAILPOINT_FLUSH_HAND_OVER);
    pthread_mutex_lock (&flusher->worker.lock);
    flusher->batches = upkeep->flush_batches;
    flusher->batches_count = upkeep->flush_batches_count;
    pthread_cond_signal (&flusher->worker.wake);
    pthread_mutex_unlock (&flusher->worker.lock);
}

static void copy_slice (struct upkeep *upkeep)
{
    struct replica *replica = upkeep->flushing[upkeep->flush_building];
    struct store_batch *batch = NULL;
    if (replica != NULL) {
        if (!table_write_back_step (replica->table, ENTRIES_A_TURN, &batch)) {
            /* A read between turns, such as loading the table in the background, may have met damage. */
            if (table_memory_corrupt (replica->table))
                self_check_fail (upkeep, replica, CHECK_FAILED_IN_MEMORY);
            else if (table_damaged (replica->table) && !replica_alone (replica))
                quarantine_begin (upkeep, replica, "its state on the disk is damaged");
            else if (table_damaged (replica->table))
                node_halt ("shard %u: its state on the disk is damaged, and no other node has it", replica->shard);
            else if (table_failed (replica->table))
                node_halt ("shard %u: its state cannot be copied for want of memory", replica->shard);
            return;
        }
        upkeep->flush_batches[upkeep->flush_batches_count++] = batch;
        upkeep->core->counters.flush_bytes += store_batch_bytes (batch);
    }
    upkeep->flush_building++;
    if (upkeep->flush_building < upkeep->flushing_count)
        return;
    if (upkeep->flush_batches_count > 0)
        hand_over (upkeep);
    else
        upkeep->flushing_count = upkeep->flush_building = 0;
}

static bool receiving (const struct core *core)
{
    bool any = false;
    for (uint32_t shard = 0; shard <= core->config.shards && !any; shard++)
        any = core->replicas[shard] != NULL && core->replicas[shard]->import != NULL;
    return any;
}

/* Old state goes while the node runs, not only at a start: each snapshot that is taken in leaves a whole copy of its shard
 * behind. Between rounds, for one under way may still write to what a snapshot has replaced. */
static void sweep (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct flusher *flusher = &upkeep->flusher;
    if (core->now_ms < upkeep->swept_ms + SWEEP_MS || receiving (core))
        return;
    pthread_mutex_lock (&flusher->worker.lock);
    bool wanted = upkeep->old_state || flusher->left;
    flusher->left = false;
    flusher->sweep |= wanted;
    if (wanted)
        pthread_cond_signal (&flusher->worker.wake);
    pthread_mutex_unlock (&flusher->worker.lock);
    if (wanted)
        upkeep->swept_ms = core->now_ms;
    upkeep->old_state = false;
}

/* A little each turn, as writes come in, also during a round: the larger tables take turns. */
static void evict (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    size_t used = upkeep->budget.used_bytes, max = upkeep->budget.max_bytes;
    if (core->renewed)
        return; /* the node is about to start again, and a changed key may have broken a table's order */
    uint32_t count = core->config.shards + 1;
    for (uint32_t shard = 0; shard < count && used > max; shard++) { /* photos go before anything that bookings read */
        if (core->replicas[shard] != NULL)
            core->counters.evicted_bytes += table_evict_bulk (core->replicas[shard]->table, used - max, EVICT_VISITS);
        used = upkeep->budget.used_bytes;
    }
    for (uint32_t i = 0; i < count && used > max; i++) {
        struct replica *replica = core->replicas[upkeep->evict_shard];
        upkeep->evict_shard = (upkeep->evict_shard + 1) % count;
        if (replica == NULL || table_bytes (replica->table) < used / core->replicas_count)
            continue;
        size_t steps = 1 + (used - max) / (max / EVICT_STEP);
        size_t visits = EVICT_VISITS * (steps < EVICT_STEPS_MAX ? steps : EVICT_STEPS_MAX);
        core->counters.evicted_bytes += table_evict (replica->table, used - max, visits);
        return;
    }
}

static bool waits_for_chunk (const struct upkeep *upkeep)
{
    return upkeep->disk_refused_ms != 0 && upkeep->core->now_ms < upkeep->disk_refused_ms + CHUNK_MS;
}

/* A merge opens all unmerged files at once, whatever the limit on open files, and it runs at a low priority. On a busy
 * machine, rounds in quick succession would add files faster than it takes them, until no descriptor is left. They only
 * slow down, because merging may have stopped altogether, which a round is the first to notice. */
static bool waits_for_merging (const struct upkeep *upkeep)
{
    struct store_stats stats;
    if (upkeep->core->now_ms >= upkeep->flush_checked_ms + LAGGING_MS)
        return false;
    store_stats (upkeep->core->store, &stats);
    return stats.merging_lags && !memory_presses (upkeep);
}

static bool is_wanted (const struct core *core)
{
    for (uint32_t shard = 0; shard <= core->config.shards; shard++)
        if (core->replicas[shard] != NULL && core->replicas[shard]->wanted > core->replicas[shard]->written)
            return true;
    return false;
}

/* Choosing visits every replica, which an idle node need seldom do. */
static bool is_check_due (const struct upkeep *upkeep)
{
    const struct core *core = upkeep->core;
    uint64_t since_ms = core->now_ms - upkeep->flush_checked_ms;
    return since_ms >= IDLE_CHECK_MS ||
           (since_ms >= CHECK_MS && (core->now_ms < core->synced_ms + IDLE_CHECK_MS || is_wanted (core)));
}

/* Whether something waits for the present round, or the next one will soon be due. */
static bool is_urgent (const struct upkeep *upkeep)
{
    const struct core *core = upkeep->core;
    struct store_stats stats;
    store_stats (core->store, &stats);
    return stats.turn_bytes - upkeep->flush_seen_bytes > core->config.limits.flush_bytes / ROUNDS * 3 / 4 ||
           is_wanted (core) || core->draining || upkeep->log_damaged || upkeep->mending != MEND_NONE ||
           receiving (core) || waits_for_chunk (upkeep) || memory_presses (upkeep);
}

/* At full speed, a round occupies a core for a third of a second, and bookings slow down meanwhile. */
static void pace_round (struct upkeep *upkeep)
{
    if (upkeep->flushing_count == 0 || upkeep->core->now_ms < upkeep->flush_paced_ms + CHECK_MS)
        return;
    upkeep->flush_paced_ms = upkeep->core->now_ms;
    atomic_store (&upkeep->flusher.paced, !is_urgent (upkeep));
}

void flush_keep_waiting (struct upkeep *upkeep)
{
    if (waits_for_chunk (upkeep))
        upkeep->disk_refused_ms = upkeep->core->now_ms;
}

void flush_step (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    evict (upkeep);
    pace_round (upkeep);
    if (upkeep->flush_building < upkeep->flushing_count) {
        copy_slice (upkeep);
        return;
    }
    if (upkeep->flush_retry_ms != 0) {
        if (core->now_ms < upkeep->flush_retry_ms)
            return;
        upkeep->flush_retry_ms = 0;
        hand_over (upkeep); /* the same batches once more */
        return;
    }
    if (upkeep->mending != MEND_NONE || upkeep->flushing_count > 0 || !is_check_due (upkeep))
        return;
    /* On a slow disk one round after the other would keep snapshots out until their sender gives up. */
    if (upkeep->ingester != NULL || waits_for_chunk (upkeep) || waits_for_merging (upkeep))
        return;
    sweep (upkeep);
    upkeep->flush_building = 0;
    choose (upkeep);
    upkeep->flush_checked_ms = core->now_ms;
}

/* ---- done */

static void finish_replica (struct upkeep *upkeep, struct replica *replica, const struct store_batch *batch)
{
    struct core *core = upkeep->core;
    table_write_back_done (replica->table);
    shed_begin (upkeep, replica);
    replica->written = store_batch_applied_index (batch);
    struct store_log_usage usage;
    store_log_usage (core->store, &usage);
    bool close = upkeep->log_damaged || usage.bytes > core->config.limits.flush_bytes * LOG_DISK_FACTOR;
    cut_behind (upkeep, replica, close);
}

/* Nothing of the files was live, and the log still has all of it. Meanwhile the disk counts as full: no entries, no
 * writes. */
static void no_room (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    if (!upkeep->flush_no_room)
        event_log (EVENT_LOG_ERROR, "no room to write the state back: it is tried again; make room on the disk",
            event_log_text ("why", upkeep->flusher.error.text));
    upkeep->flush_no_room = true;
    upkeep->flush_retry_ms = core->now_ms + RETRY_MS;
    core->disk_checked_ms = 0;
}

void flush_completed (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct flusher *flusher = &upkeep->flusher;
    if (!worker_notified (&flusher->worker))
        return;
    pthread_mutex_lock (&flusher->worker.lock);
    enum flusher_job over = flusher->over;
    struct store_mend *mend = flusher->mended;
    enum status status = flusher->status;
    flusher->over = FLUSHER_NOTHING;
    flusher->mended = NULL;
    if (over == FLUSHER_ROUND)
        flusher->batches_count = 0;
    pthread_cond_signal (&flusher->worker.wake);
    pthread_mutex_unlock (&flusher->worker.lock);
    if (over == FLUSHER_NOTHING)
        return;
    if (status == STATUS_DATA_LOSS && over == FLUSHER_ROUND) {
        /* A compaction met damage, and the database takes nothing more: the round waits for another one. */
        event_log (EVENT_LOG_WARN, "the state database is damaged", event_log_text ("why", flusher->error.text));
        upkeep->flush_again = true;
        mend_begin (upkeep);
        return;
    }
    if (status == STATUS_ABORTED && over == FLUSHER_ROUND) {
        self_check_restart (upkeep, flusher->error.text); /* the round never ends, and the log still has all of it */
        return;
    }
    if (status == STATUS_RESOURCE_EXHAUSTED && over == FLUSHER_ROUND) {
        no_room (upkeep);
        return;
    }
    if (status != STATUS_OK) {
        mend_at_start (core);
        node_halt ("the state database could not be written: %s", flusher->error.text);
    }
    if (over == FLUSHER_MEND)
        mend_copied (upkeep, mend);
    if (over != FLUSHER_ROUND)
        return;
    failpoint_pass (FAILPOINT_FLUSH_DONE_BEFORE);
    upkeep->flush_no_room = false;
    core->counters.flushes++;
    for (size_t i = 0; i < upkeep->flushing_count; i++) {
        struct replica *replica = upkeep->flushing[i];
        for (size_t at = 0; replica != NULL && at < upkeep->flush_batches_count; at++) {
            if (store_batch_shard (upkeep->flush_batches[at]) == replica->shard)
                finish_replica (upkeep, replica, upkeep->flush_batches[at]);
        }
    }
    for (size_t i = 0; i < upkeep->flush_batches_count; i++)
        store_batch_destroy (&upkeep->flush_batches[i]);
    upkeep->flush_batches_count = 0;
    upkeep->flushing_count = upkeep->flush_building = 0;
    failpoint_pass (FAILPOINT_FLUSH_DONE_AFTER);
}

void flush_forget (struct upkeep *upkeep, const struct replica *replica)
{
    for (size_t i = 0; i < upkeep->flushing_count; i++) {
        if (upkeep->flushing[i] == replica)
            upkeep->flushing[i] = NULL;
    }
}

void flush_mend (struct upkeep *upkeep)
{
    struct flusher *flusher = &upkeep->flusher;
    pthread_mutex_lock (&flusher->worker.lock);
    flusher->mend = true;
    pthread_cond_signal (&flusher->worker.wake);
    pthread_mutex_unlock (&flusher->worker.lock);
}

void flush_once_more (struct upkeep *upkeep)
{
    if (!upkeep->flush_again)
        return;
    upkeep->flush_again = false;
    /* What a damaged replica changed last must not stand there alone, as if it were all. */
    size_t kept = 0;
    for (size_t i = 0; i < upkeep->flush_batches_count; i++) {
        struct store_batch *batch = upkeep->flush_batches[i];
        const struct replica *replica = replica_of (upkeep->core, store_batch_shard (batch));
        if (replica == NULL || replica->damaged || replica->generation != store_batch_generation (batch))
            store_batch_destroy (&batch);
        else
            upkeep->flush_batches[kept++] = batch;
    }
    upkeep->flush_batches_count = kept;
    if (kept > 0)
        hand_over (upkeep);
    else
        upkeep->flushing_count = upkeep->flush_building = 0;
}
