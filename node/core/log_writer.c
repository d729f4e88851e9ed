/* A thread commits one batch at a time, synced, while the reactor collects the next. The reactor never syncs a batch
 * itself: a disk that suddenly became slow would silence the node, and the others would elect new leaders. */
#include <sched.h>

#include "node/core/core.h"

/* A disk is judged by its quickest syncs: on a busy machine most of a sync's time is the wait for a processor behind it. */
#define QUICK_LEAST_US 1000
#define QUICK_MEAN_US 5000
#define QUICK_WAIT_NS 5000000
#define COMPANY_TURNS 3

static void *write_batches (void *argument)
{
    struct writer *writer = argument;
    pthread_mutex_lock (&writer->worker.lock);
    while (!writer->worker.stop) {
        if (writer->work == NULL || writer->done) {
            pthread_cond_wait (&writer->worker.wake, &writer->worker.lock);
            continue;
        }
        struct store_turn *work = writer->work;
        pthread_mutex_unlock (&writer->worker.lock);
        enum status status = store_turn_commit (work, &writer->error);
        pthread_mutex_lock (&writer->worker.lock);
        writer->status = status;
        writer->done = true;
        if (!writer->is_awaited)
            worker_notify (&writer->worker);
        pthread_mutex_unlock (&writer->worker.lock); /* or the reactor would wake only to wait for the lock */
        pthread_cond_broadcast (&writer->worker.wake);
        pthread_mutex_lock (&writer->worker.lock);
    }
    pthread_mutex_unlock (&writer->worker.lock);
    return NULL;
}

enum status log_writer_start (struct core *core)
{
    struct writer *writer = &core->writer;
    for (int i = 0; i < 2; i++)
        core->turns[i] = store_turn_new (core->store);
    core->install = store_turn_new (core->store);
    if (core->turns[0] == NULL || core->turns[1] == NULL || core->install == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    core->collecting = core->turns[0];
    return worker_start (&writer->worker, "writer", 1, write_batches, writer);
}

void log_writer_stop (struct core *core)
{
    struct writer *writer = &core->writer;
    if (writer->worker.started)
        log_writer_wait (core);
    worker_stop (&writer->worker);
    for (int i = 0; i < 2; i++)
        store_turn_destroy (&core->turns[i]);
    store_turn_destroy (&core->install);
}

void log_writer_wait (struct core *core)
{
    struct writer *writer = &core->writer;
    pthread_mutex_lock (&writer->worker.lock);
    while (writer->work != NULL && !writer->done)
        pthread_cond_wait (&writer->worker.wake, &writer->worker.lock);
    pthread_mutex_unlock (&writer->worker.lock);
}

bool replica_unwritten (const struct replica *replica)
{
    return replica->collecting != 0 || replica->sealed != 0 || replica->cut_collecting || replica->cut_sealed;
}

static void note_persisted (struct core *core)
{
    failpoint_pass (FAILPOINT_TURN_RELEASE_BEFORE);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (!core->in_batch[shard] || replica == NULL)
            continue;
        core->in_batch[shard] = replica->collecting != 0 || replica->cut_collecting;
        replica->cut_sealed = false;
        if (replica->sealed == 0)
            continue;
        replica->persisted = replica->sealed;
        replica->sealed = 0;
        struct shard_event event = {.type = SHARD_EVENT_PERSISTED, .persist_sequence = replica->persisted};
        replica_step (core, replica, &event);
    }
    transport_release (core->transport);
    failpoint_pass (FAILPOINT_TURN_RELEASE_AFTER);
}

static void note_committed (struct core *core, enum status status, const struct store_error *error)
{
    if (status != STATUS_OK)
        node_halt ("the log could not be written: %s", error->text);
    uint64_t spent_us = clock_us () - core->sealed_us;
    core->counters.batches++;
    core->counters.batch_us += spent_us;
    histogram_add (&core->counters.sync_durations, spent_us);
    core->recent_syncs_us[core->counters.batches % CORE_RECENT_SYNCS] = spent_us;
    core->synced_ms = core->now_ms;
    core->sync_us = (core->sync_us * 7 + spent_us) / 8;
    uint64_t aged_us = core->sync_least_us + QUICK_LEAST_US / 32;
    core->sync_least_us = spent_us < aged_us ? spent_us : aged_us;
    store_turn_reset (core->at_writer);
    core->at_writer = NULL;
    note_persisted (core);
}

void log_writer_completed (struct core *core)
{
    struct writer *writer = &core->writer;
    if (core->at_writer == NULL)
        return;
    pthread_mutex_lock (&writer->worker.lock);
    bool done = writer->done;
    enum status status = writer->status;
    if (done) {
        writer->work = NULL;
        writer->done = false;
    }
    pthread_mutex_unlock (&writer->worker.lock);
    if (!done)
        return;
    (void) worker_notified (&writer->worker);
    note_committed (core, status, &writer->error);
}

static void seal (struct core *core)
{
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (!core->in_batch[shard] || replica == NULL)
            continue;
        replica->sealed = replica->collecting;
        replica->collecting = 0;
        replica->cut_sealed = replica->cut_collecting;
        replica->cut_collecting = false;
    }
    core->at_writer = core->collecting;
    core->collecting = core->collecting == core->turns[0] ? core->turns[1] : core->turns[0];
    core->sealed_us = clock_us ();
}

/* Under load a batch stays open for a few more turns, and ZeroMQ's thread gets the processor first: it sends what this turn made, and
 * brings what came meanwhile. Nobody sleeps for that. */
static bool stays_open (struct core *core)
{
    bool stays = core->kept_open < COMPANY_TURNS && core->load_per_ms >= CORE_BUSY_LOAD;
    core->kept_open = stays ? core->kept_open + 1 : 0;
    if (stays)
        sched_yield ();
    return stays;
}

/* Waiting for a quick disk costs less than further loop iterations with smaller batches. False: the commit goes on. */
static bool await_commit (struct writer *writer)
{
    const struct timespec until = worker_deadline (QUICK_WAIT_NS);
    pthread_mutex_lock (&writer->worker.lock);
    while (!writer->done && pthread_cond_timedwait (&writer->worker.wake, &writer->worker.lock, &until) == 0)
        continue;
    const bool done = writer->done;
    if (done)
        writer->work = NULL;
    writer->done = writer->is_awaited = false;
    pthread_mutex_unlock (&writer->worker.lock);
    return done;
}

bool log_writer_submit (struct core *core)
{
    struct writer *writer = &core->writer;
    bool empty = store_turn_empty (core->collecting);
    if (core->at_writer != NULL || (empty ? !core->after_waiting : stays_open (core)))
        return false;
    transport_seal (core->transport);
    core->after_waiting = false;
    if (empty) {
        /* What waited was asked behind a batch that is synced by now. */
        transport_release (core->transport);
        return true;
    }
    seal (core);
    failpoint_pass (FAILPOINT_TURN_SUBMIT_BEFORE);
    const bool is_quick = core->sync_least_us < QUICK_LEAST_US && core->sync_us < QUICK_MEAN_US;
    pthread_mutex_lock (&writer->worker.lock);
    maitre_assert (writer->work == NULL && !writer->done);
    writer->work = core->at_writer;
    writer->is_awaited = is_quick;
    pthread_mutex_unlock (&writer->worker.lock);
    pthread_cond_broadcast (&writer->worker.wake);
    if (!is_quick || !await_commit (writer))
        return false;
    note_committed (core, writer->status, &writer->error);
    return true;
}
