/* cluster.SnapshotRecount: a frozen image of a shard is counted again, row by row into a table of its own, by a thread beside the
 * reactor. The reactor reads the image, a little in each turn: calls go on. */
#include <stdio.h>
#include <stdlib.h>

#include "node/backup/backup.h"
#include "node/core/machine_memory.h"
#include "node/upkeep/upkeep.h"

#define LENGTH_BYTES 4
#define AHEAD_BYTES (1024 * 1024) /* read, and not looked at yet */
#define MEMORY_SHARE 8            /* of the machine's, for the table */
#define BUSY_RETRY_MS 250

struct people {
    struct id *ids; /* ascending */
    size_t count, room;
};

struct recount_job {
    struct services_config services;
    uint64_t index, term, bytes_max;
    /* Under the worker's lock: */
    uint8_t *data; /* of the image, that the thread has not taken yet */
    size_t len;
    bool last;   /* there is no more */
    bool cancel; /* nobody waits for it */
    bool over;   /* the fields below are the reactor's */
    enum status status;
    struct backup_error error;
    char drift[400], conflicts[200];
    struct backup_counts counts;
    struct people people;
};

/* ---- the thread */

struct loading {
    struct recount_job *job;
    struct table *table;
    uint64_t bytes;
};

static bool put_row (void *argument, struct bytes key, struct bytes value)
{
    struct loading *loading = argument;
    struct state *state = table_state (loading->table);
    loading->bytes += key.len + value.len;
    state_put (state, key, value);
    return loading->bytes <= loading->job->bytes_max && !state_failed (state);
}

/* What the reactor has read since; false when that was all. */
static bool take (struct recounter *recounter, struct recount_job *job, uint8_t **data, size_t *len, size_t *room)
{
    pthread_mutex_lock (&recounter->worker.lock);
    while (job->len == 0 && !job->last && !job->cancel && !recounter->worker.stop)
        pthread_cond_wait (&recounter->worker.wake, &recounter->worker.lock);
    bool some = job->len > 0 && !job->cancel && !recounter->worker.stop;
    if (some && *len + job->len > *room) {
        *room = *len + job->len + AHEAD_BYTES;
        *data = realloc (*data, *room);
        maitre_assert (*data != NULL);
    }
    if (some)
        memcpy (*data + *len, job->data, job->len);
    *len += some ? job->len : 0;
    job->len = 0;
    pthread_mutex_unlock (&recounter->worker.lock);
    return some;
}

static enum status load (struct recounter *recounter, struct loading *loading, struct arena *scratch)
{
    struct recount_job *job = loading->job;
    struct backup_stream stream = {
        .shard = job->services.shard, .index = job->index, .term = job->term, .scratch = scratch};
    uint8_t *data = NULL;
    size_t len = 0, room = 0;
    enum status status = STATUS_OK;
    while (status == STATUS_OK && !stream.over && take (recounter, job, &data, &len, &room)) {
        size_t at = 0;
        while (status == STATUS_OK && len - at >= LENGTH_BYTES) {
            size_t chunk = bytes_get_u32 (data + at);
            if (len - at - LENGTH_BYTES < chunk)
                break;
            status = backup_stream_chunk (
                &stream, bytes_of (data + at + LENGTH_BYTES, chunk), put_row, loading, &job->counts, &job->error);
            at += LENGTH_BYTES + chunk;
        }
        memmove (data, data + at, len - at);
        len -= at;
    }
    free (data);
    return status != STATUS_OK ? status : stream.over ? STATUS_OK : STATUS_UNAVAILABLE;
}

static int compare (const void *a, const void *b)
{
    return id_compare (a, b);
}

static void add (struct people *people, const struct id *who)
{
    if (people->count == people->room) {
        people->room = people->room * 2 + 256;
        people->ids = realloc (people->ids, people->room * sizeof *people->ids);
        maitre_assert (people->ids != NULL);
    }
    people->ids[people->count++] = *who;
}

static bool is_among (const struct people *people, const struct id *who)
{
    return people->count > 0 && bsearch (who, people->ids, people->count, sizeof *who, compare) != NULL;
}

/* Of whom other shards have been told: what the last moments brought is still on its way. */
static void find_people (struct recount_job *job, struct state *state, struct arena *scratch)
{
    struct services_walk walk = {0};
    struct people all = {0}, late = {0};
    struct id who[SERVICES_CONCERNED_MAX];
    uint64_t told, first, last;
    size_t count;
    if (!services_told (&job->services, state, &told) || !services_feed (state, &first, &last) || told + 1 < first)
        return;
    for (uint64_t seq = told + 1; seq <= last; seq++) {
        arena_reset (scratch);
        if (!services_concerned (state, &seq, scratch, who, &count))
            break;
        for (size_t i = 0; i < count; i++)
            add (&late, &who[i]);
    }
    while (services_somebody (state, &walk, who))
        add (&all, who);
    if (late.count > 0)
        qsort (late.ids, late.count, sizeof *late.ids, compare);
    if (all.count > 0)
        qsort (all.ids, all.count, sizeof *all.ids, compare);
    for (size_t i = 0; i < all.count; i++)
        if ((i == 0 || !id_equal (&all.ids[i], &all.ids[i - 1])) && !is_among (&late, &all.ids[i]))
            add (&job->people, &all.ids[i]);
    free (all.ids);
    free (late.ids);
}

static void recount (struct recounter *recounter, struct recount_job *job)
{
    size_t scratch_bytes = backup_row_scratch_bytes ();
    scratch_bytes = scratch_bytes > SERVICES_CHECK_ARENA_BYTES ? scratch_bytes : SERVICES_CHECK_ARENA_BYTES;
    struct loading loading = {.job = job, .table = table_new (NULL, NULL, job->services.shard, 1, 0, true)};
    uint8_t *memory = malloc (scratch_bytes + 64);
    enum status status = STATUS_RESOURCE_EXHAUSTED;
    struct arena scratch;
    snprintf (job->error.text, sizeof job->error.text, "there is no memory for it");
    if (loading.table != NULL && memory != NULL) {
        arena_init (&scratch, memory, scratch_bytes + 64);
        status = load (recounter, &loading, &scratch);
    }
    if (status == STATUS_OK) {
        arena_reset (&scratch);
        struct state *state = table_state (loading.table);
        if (machine_rules (state)->check (&job->services, state, &scratch, job->drift, sizeof job->drift)) {
            (void) services_check_ids (state, job->drift, sizeof job->drift);
            (void) services_check_inventory (&job->services, state, &scratch, job->conflicts, sizeof job->conflicts);
            find_people (job, state, &scratch);
        }
    } else if (status == STATUS_DATA_LOSS) {
        snprintf (job->drift, sizeof job->drift, "%.*s", (int) sizeof job->drift - 1, job->error.text);
        status = STATUS_OK;
    }
    free (memory);
    table_destroy (&loading.table);
    pthread_mutex_lock (&recounter->worker.lock);
    job->status = status;
    job->over = true;
    pthread_mutex_unlock (&recounter->worker.lock);
}

static void *run (void *argument)
{
    struct recounter *recounter = argument;
    pthread_mutex_lock (&recounter->worker.lock);
    while (!recounter->worker.stop) {
        struct recount_job *job = recounter->job;
        if (job == NULL || job->over) {
            pthread_cond_wait (&recounter->worker.wake, &recounter->worker.lock);
            continue;
        }
        pthread_mutex_unlock (&recounter->worker.lock);
        recount (recounter, job);
        pthread_mutex_lock (&recounter->worker.lock);
    }
    pthread_mutex_unlock (&recounter->worker.lock);
    return NULL;
}

/* ---- the reactor */

/* pre: the job is over, or the thread has stopped. */
static void drop_job (struct upkeep *upkeep)
{
    struct recounter *recounter = &upkeep->recounter;
    struct recount_job *job = recounter->job;
    if (recounter->worker.started) /* the idle thread looks at the job */
        pthread_mutex_lock (&recounter->worker.lock);
    recounter->job = NULL;
    if (recounter->worker.started)
        pthread_mutex_unlock (&recounter->worker.lock);
    for (size_t i = 0; i < BACKUPS_MAX; i++) /* the next job may get the same address */
        upkeep->backups[i].recount = NULL;
    if (job == NULL)
        return;
    free (job->data);
    free (job->people.ids);
    free (job);
}

void recounter_stop (struct upkeep *upkeep)
{
    worker_stop (&upkeep->recounter.worker);
    drop_job (upkeep);
}

static struct recount_job *job_new (const struct upkeep *upkeep, struct backup *backup)
{
    struct core *core = upkeep->core;
    struct recount_job *job = calloc (1, sizeof *job);
    if (job == NULL)
        return NULL;
    job->services = (struct services_config){.shard = backup->shard,
        .shard_count = core->config.shards,
        .records_max = UINT64_MAX,
        .record_ttl_ms = UINT64_MAX,
        .cluster = bytes_get_u64 (core->config.nodes.cluster.b)};
    job->index = backup->index;
    job->term = backup->term;
    job->bytes_max = machine_memory_bytes ("") / MEMORY_SHARE;
    job->data = malloc (AHEAD_BYTES + SHARD_CHUNK_BYTES);
    if (job->data != NULL)
        return job;
    free (job);
    return NULL;
}

static void answer (struct upkeep *upkeep, struct call *call, const struct recount_job *job, const struct id *behind)
{
    struct snapshot_recount_reply reply = {.rows = job->counts.rows,
        .has_drift = job->drift[0] != '\0',
        .drift = bytes_text (job->drift),
        .has_conflicts = job->conflicts[0] != '\0',
        .conflicts = bytes_text (job->conflicts)};
    size_t from = 0;
    while (behind != NULL && from < job->people.count && id_compare (&job->people.ids[from], behind) <= 0)
        from++;
    reply.people = job->people.count > 0 ? job->people.ids + from : NULL;
    reply.people_count = job->people.count - from;
    if (reply.people_count > SNAPSHOT_RECOUNT_REPLY_PEOPLE_COUNT_MAX)
        reply.people_count = SNAPSHOT_RECOUNT_REPLY_PEOPLE_COUNT_MAX;
    call_answer_value (upkeep->calls, call, &reply);
}

/* A job that is over is still needed until recount_step has answered with its result. */
static bool is_busy (struct upkeep *upkeep)
{
    struct recounter *recounter = &upkeep->recounter;
    if (recounter->job == NULL)
        return false;
    pthread_mutex_lock (&recounter->worker.lock);
    bool busy = !recounter->job->over;
    pthread_mutex_unlock (&recounter->worker.lock);
    for (size_t i = 0; i < BACKUPS_MAX; i++)
        busy = busy || upkeep->backups[i].state == BACKUP_COUNTING;
    return busy;
}

void recount_answer (struct upkeep *upkeep, struct call *call, struct backup *backup, const struct id *behind)
{
    struct recounter *recounter = &upkeep->recounter;
    struct recount_job *job = recounter->job;
    if (job != NULL && backup->recount == job) { /* asked again, or for more */
        answer (upkeep, call, job, behind);
        return;
    }
    bool busy = is_busy (upkeep);
    if (!busy) {
        drop_job (upkeep);
        job = job_new (upkeep, backup);
    }
    if (!busy && job != NULL && !recounter->worker.started &&
        worker_start (&recounter->worker, "recounter", 1, run, recounter) != STATUS_OK) {
        worker_stop (&recounter->worker);
        free (job->data);
        free (job);
        job = NULL;
    }
    if (busy || job == NULL) {
        call_refuse (upkeep->calls, call, STATUS_RESOURCE_EXHAUSTED, busy ? "SNAPSHOTS_BUSY" : "NO_MEMORY",
            busy ? "this node recounts another image; try again when that is done"
                 : "there is no memory to recount it; save a backup, and verify that elsewhere",
            BUSY_RETRY_MS);
        return;
    }
    backup->state = BACKUP_COUNTING;
    backup->call = call_token (upkeep->calls, call);
    backup->recount = job;
    pthread_mutex_lock (&recounter->worker.lock);
    recounter->job = job;
    pthread_cond_broadcast (&recounter->worker.wake);
    pthread_mutex_unlock (&recounter->worker.lock);
}

/* Reads on as far as the thread has room. False: it cannot be read. */
static bool read_on (struct upkeep *upkeep, struct backup *backup, struct recount_job *job)
{
    bool good = true;
    while (good && !job->last && job->len < AHEAD_BYTES) {
        size_t len;
        good = snapshot_ops.next (upkeep, backup->snapshot, job->data + job->len, SHARD_CHUNK_BYTES, &len, &job->last);
        job->len += len;
    }
    return good;
}

bool recount_step (struct upkeep *upkeep, struct backup *backup, struct call *call)
{
    struct recounter *recounter = &upkeep->recounter;
    struct recount_job *job = backup->recount;
    pthread_mutex_lock (&recounter->worker.lock);
    bool good = job->over || call == NULL || read_on (upkeep, backup, job), over = job->over;
    job->cancel = job->cancel || call == NULL || !good;
    pthread_cond_broadcast (&recounter->worker.wake);
    pthread_mutex_unlock (&recounter->worker.lock);
    if (call == NULL)
        return false;
    if (!good || (over && job->status != STATUS_OK)) {
        call_refuse (upkeep->calls, call, STATUS_UNAVAILABLE, "SNAPSHOT_FAILED",
            good ? "the image is too large to be recounted in this node's memory: save a backup, and verify that "
                   "elsewhere"
                 : "the shard's state on this node's disk cannot be read now; try again, and look at the node's log",
            BUSY_RETRY_MS);
        return false;
    }
    if (over) {
        backup->state = BACKUP_OPEN;
        backup->last = true;
        backup->used_ms = upkeep->core->now_ms;
        answer (upkeep, call, job, NULL);
    }
    return true;
}
