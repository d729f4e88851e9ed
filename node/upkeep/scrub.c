/* The scrubber: reads all state and log at rest in the background, so that rot is found while other replicas are well.
 *
 * A pass: each replica's state, one after the other, then the log; a job at a time goes to the thread, which reads it in
 * pieces at the configured rate. Damage in a state puts its replica into quarantine. Damage in the log is repaired from
 * memory, which holds every entry that is still needed: it is written anew, and cut behind a write-back of all.
 */
#include <errno.h>

#include "node/store/store_purge.h"
#include "node/upkeep/upkeep.h"

#define PIECE_BYTES (128 * 1024)
#define LOG_JOB(core) ((core)->config.shards + 1)

/* ---- the thread */

/* Waits for as long as reading so much may take; false when it is to stop. Lock not held. */
static bool pace (struct upkeep *upkeep, uint64_t bytes)
{
    struct scrubber *scrubber = &upkeep->scrubber;
    uint64_t ns = bytes * 1000000 / (upkeep->core->config.limits.scrub_bytes_per_s / 1000 + 1);
    const struct timespec until = worker_deadline (ns);
    pthread_mutex_lock (&scrubber->worker.lock);
    scrubber->bytes += bytes;
    while (!scrubber->worker.stop && !scrubber->cancel &&
           pthread_cond_timedwait (&scrubber->worker.wake, &scrubber->worker.lock, &until) != ETIMEDOUT)
        continue;
    bool stop = scrubber->worker.stop || scrubber->cancel;
    pthread_mutex_unlock (&scrubber->worker.lock);
    return !stop;
}

static enum status read_state (struct upkeep *upkeep, struct store_error *error)
{
    const struct scrubber *scrubber = &upkeep->scrubber; /* the job stays as it is until it is done */
    struct store_cursor *cursor = NULL;
    uint64_t bytes = 0;
    enum status status = store_cursor_open_checking (
        upkeep->core->store, scrubber->shard, scrubber->replica, scrubber->generation, &cursor);
    while (status == STATUS_OK) {
        status = store_cursor_skip (cursor, PIECE_BYTES, &bytes, error);
        if (!pace (upkeep, bytes))
            status = STATUS_NOT_FOUND;
    }
    store_cursor_close (&cursor);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

static enum status read_log (struct upkeep *upkeep, struct store_error *error)
{
    struct core *core = upkeep->core;
    uint64_t turn = 0, bytes = 0;
    bool over = false;
    enum status status = store_log_scrub_files (core->store, error);
    while (status == STATUS_OK && !over) {
        status = store_log_scrub (core->store, &turn, PIECE_BYTES, &bytes, &over, error);
        if (!pace (upkeep, bytes))
            return STATUS_OK;
    }
    struct store_error renewing;
    if (status == STATUS_DATA_LOSS && store_log_renew (core->store, &renewing) != STATUS_OK)
        *error = renewing;
    return status;
}

static void *scrub (void *argument)
{
    struct upkeep *upkeep = argument;
    struct scrubber *scrubber = &upkeep->scrubber;
    pthread_mutex_lock (&scrubber->worker.lock);
    while (!scrubber->worker.stop) {
        if (!scrubber->busy) {
            pthread_cond_wait (&scrubber->worker.wake, &scrubber->worker.lock);
            continue;
        }
        pthread_mutex_unlock (&scrubber->worker.lock);
        struct store_error error = {.text = ""};
        if (scrubber->begins)
            store_state_cool (upkeep->core->store);
        enum status status = STATUS_OK;
        if (scrubber->purges && scrubber->log)
            store_purge_log (upkeep->core->store);
        else if (scrubber->purges)
            store_purge_state (upkeep->core->store, scrubber->shard);
        else
            status = scrubber->log ? read_log (upkeep, &error) : read_state (upkeep, &error);
        pthread_mutex_lock (&scrubber->worker.lock);
        scrubber->status = status;
        scrubber->error = error;
        scrubber->busy = false;
    }
    pthread_mutex_unlock (&scrubber->worker.lock);
    return NULL;
}

enum status scrubber_start (struct upkeep *upkeep)
{
    struct scrubber *scrubber = &upkeep->scrubber;
    upkeep->scrub_begun_ms = upkeep->core->now_ms;
    return worker_start (&scrubber->worker, "scrubber", 1, scrub, upkeep);
}

void scrubber_stop (struct upkeep *upkeep)
{
    if (upkeep->scrubber.purges)
        store_purge_interrupt (upkeep->core->store);
    worker_stop (&upkeep->scrubber.worker);
}

/* ---- the reactor */

static void note_log_damage (struct upkeep *upkeep, const char *why)
{
    struct core *core = upkeep->core;
    struct store_log_usage usage;
    store_log_usage (core->store, &usage);
    core->counters.damages++;
    upkeep->log_damaged = true;
    upkeep->log_damaged_turn = usage.turn_last;
    upkeep->flush_due = core->config.shards + 1; /* all is written back, and the log cut close behind it */
    event_log (EVENT_LOG_WARN, "the log on the disk is damaged: it is written anew from memory; check the disk",
        event_log_text ("why", why));
}

static void take_result (struct upkeep *upkeep, enum status status, const char *why)
{
    const struct scrubber *scrubber = &upkeep->scrubber;
    struct replica *replica = scrubber->log ? NULL : replica_of (upkeep->core, scrubber->shard);
    if (status == STATUS_OK)
        return;
    if (status != STATUS_DATA_LOSS &&
        status != STATUS_ABORTED) { /* the system refuses: that says nothing about the data */
        event_log (EVENT_LOG_WARN, "what is at rest could not be looked through: the next pass tries again",
            event_log_text ("why", why));
        return;
    }
    if (scrubber->log)
        note_log_damage (upkeep, why);
    else if (replica == NULL || replica->id != scrubber->replica || replica->generation != scrubber->generation)
        return;
    else if (status == STATUS_ABORTED)
        self_check_fail (upkeep, replica, CHECK_FAILED);
    else
        quarantine_begin (upkeep, replica, why);
}

static bool next_job (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct scrubber *scrubber = &upkeep->scrubber;
    uint32_t last = LOG_JOB (upkeep->core);
    if (upkeep->scrub_next > last) {
        core->counters.scrub_passes++;
        upkeep->scrub_over_ms = core->now_ms;
        upkeep->scrub_next = 0;
    }
    scrubber->begins = upkeep->scrub_next == 0;
    if (scrubber->begins) {
        if (core->now_ms < upkeep->scrub_begun_ms + core->config.limits.scrub_ms)
            return false;
        upkeep->scrub_begun_ms = core->now_ms;
    }
    while (upkeep->scrub_next < last && replica_of (core, upkeep->scrub_next) == NULL)
        upkeep->scrub_next++;
    scrubber->log = upkeep->scrub_next == last;
    scrubber->shard = upkeep->scrub_next++;
    if (!scrubber->log) {
        const struct replica *replica = replica_of (core, scrubber->shard);
        scrubber->replica = replica->id;
        scrubber->generation = replica->generation;
    }
    return true;
}

bool scrub_idle (struct upkeep *upkeep)
{
    struct scrubber *scrubber = &upkeep->scrubber;
    pthread_mutex_lock (&scrubber->worker.lock);
    scrubber->cancel = upkeep->mending != MEND_NONE;
    if (scrubber->cancel)
        pthread_cond_signal (&scrubber->worker.wake);
    bool busy = scrubber->busy;
    pthread_mutex_unlock (&scrubber->worker.lock);
    return !busy;
}

void scrub_tick (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct scrubber *scrubber = &upkeep->scrubber;
    struct store_log_usage usage;
    if (upkeep->log_damaged) {
        store_log_usage (core->store, &usage);
        upkeep->log_damaged = usage.turn_first <= upkeep->log_damaged_turn && usage.bytes > 0;
    }
    purge_tick (upkeep);
    if (!scrub_idle (upkeep) || core->draining || upkeep->mending != MEND_NONE)
        return;
    if (upkeep->scrub_asked)
        take_result (upkeep, scrubber->status, scrubber->error.text);
    scrubber->purges = purge_next_job (upkeep);
    upkeep->scrub_asked = scrubber->purges || next_job (upkeep);
    if (!upkeep->scrub_asked)
        return;
    pthread_mutex_lock (&scrubber->worker.lock);
    scrubber->busy = true;
    pthread_cond_signal (&scrubber->worker.wake);
    pthread_mutex_unlock (&scrubber->worker.lock);
}
