/* One shard: its feed becomes tasks, which are saved together with how far it was read, then run, then saved as done. */
#include <stdlib.h>
#include <string.h>

#include "router/worker/worker.h"
#include "schemas/runtime/checksum.h"

#define READ_WAIT_MS 20000
#define READ_EVENTS 50
#define SAVE_MAX 100      /* rows of one save */
#define HOOK_JOBS_MAX 300 /* of one webhook: a dead address must not fill the shard */
#define JOBS_MAX 3500     /* then the feed waits */
#define CURSOR_EVERY 1000 /* events without a task: their cursor is worth a write */
#define AGAIN_MS 200      /* after a call that failed */
#define FULL_MS 2000
#define PAUSE_MS_MAX 3600000

/* ---- its tasks */

static struct job *find (const struct shard *shard, const struct maitre_id *id)
{
    for (size_t i = shard->jobs_count; i-- > 0;)
        if (memcmp (&shard->jobs[i]->task.task, id, sizeof *id) == 0)
            return shard->jobs[i];
    return NULL;
}

static bool append (struct shard *shard, const struct maitred_task *task, enum job_state state)
{
    if (shard->jobs_count == shard->jobs_size) {
        size_t size = shard->jobs_size > 0 ? 2 * shard->jobs_size : 16;
        struct job **jobs = realloc (shard->jobs, size * sizeof *jobs);
        if (jobs == NULL)
            return false;
        shard->jobs = jobs;
        shard->jobs_size = size;
    }
    struct job *job = job_new (task, state);
    if (job == NULL)
        return false;
    /* A pause that another worker began, as far as its clock and this one's agree. */
    uint64_t wall = wall_ms (), left = task->attempts > 0 && task->due_ms > wall ? task->due_ms - wall : 0;
    job->due_ms = now_ms () + (left < PAUSE_MS_MAX ? left : PAUSE_MS_MAX);
    shard->jobs[shard->jobs_count++] = job;
    shard->due_ms = 0;
    return true;
}

static void let_go (struct job *job)
{
    if (job->state == JOB_RUNNING)
        job->orphan = true; /* who takes it back frees it */
    else
        free (job);
}

void shard_drop (struct shard *shard)
{
    for (size_t i = 0; i < shard->jobs_count; i++)
        let_go (shard->jobs[i]);
    free (shard->jobs);
    shard->jobs = NULL;
    shard->jobs_count = shard->jobs_size = 0;
    shard->open = shard->stale = shard->full = shard->missed = shard->lost = false;
    shard->opening = shard->saving = shard->reading = false;
    shard->unsaved = shard->unsaved_sent = 0;
    shard->due_ms = 0;
    shard->opened = (struct maitre_id){{0}};
    shard->generation++; /* answers that are still to come are to what was */
}

bool shard_take_up (struct shard *shard, const struct maitred_task *task)
{
    if (!shard->open || shard->cursor_len == 0)
        return false;
    for (size_t i = 0; i < shard->jobs_count; i++)
        if (shard->jobs[i]->task.kind == task->kind && maitre_id_equal (&shard->jobs[i]->task.about, &task->about))
            return true;
    return append (shard, task, JOB_NEW);
}

bool shard_is_idle (const struct shard *shard)
{
    bool idle = !shard->saving && shard->unsaved == 0;
    for (size_t i = 0; i < shard->jobs_count; i++)
        idle = idle && shard->jobs[i]->state != JOB_NEW && shard->jobs[i]->state != JOB_ENDED;
    return idle;
}

/* ---- calls: an answer finds the shard as it was, or is for nobody */

struct asked {
    struct shard *shard;
    unsigned generation;
};

static struct asked *asked_new (struct shard *shard)
{
    struct asked *asked = malloc (sizeof *asked);
    if (asked != NULL)
        *asked = (struct asked){shard, shard->generation};
    return asked;
}

/* Takes the answer's shard; false: it is not for the shard as it is now. */
static bool asked_take (void *user, struct shard **shard)
{
    struct asked *asked = user;
    *shard = asked->shard;
    bool current = asked->generation == asked->shard->generation;
    free (asked);
    return current;
}

static void put_cursor (struct shard *shard, struct maitre_bytes cursor)
{
    if (cursor.len > sizeof shard->cursor)
        return;
    shard->cursor_len = cursor.len;
    if (cursor.len > 0)
        memcpy (shard->cursor, cursor.data, cursor.len);
}

/* A call could not even begin: asked is for nobody. When it is tried again. */
static uint64_t not_started (const struct shard *shard, struct asked *asked)
{
    worker_say ("shard %u: %s", shard->number, maitre_error (shard->worker->client)->message);
    free (asked);
    return now_ms () + 5 * AGAIN_MS;
}

/* ---- open: what was saved */

static void opened (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct shard *shard;
    struct maitred_work_open_reply *result = NULL;
    (void) client;
    (void) call;
    if (!asked_take (user, &shard))
        return;
    shard->opening = false;
    if (reply->status != MAITRE_OK || maitred_work_open_result (reply, &result) != MAITRE_OK) {
        shard->call_ms = now_ms () + AGAIN_MS;
        return;
    }
    bool first = !shard->open && maitre_id_is_zero (&shard->opened), good = true;
    if (first) {
        shard->version = result->version;
        put_cursor (shard, result->cursor);
    }
    for (size_t i = 0; i < result->tasks_count && good; i++) {
        shard->opened = result->tasks[i].task;
        good = find (shard, &result->tasks[i].task) != NULL || append (shard, &result->tasks[i], JOB_WAITING);
    }
    if (!good || result->version != shard->version) {
        shard_drop (shard); /* another worker is at it, or there is no memory: from the beginning */
        shard->call_ms = now_ms () + AGAIN_MS;
    } else if (!result->more) {
        shard->opened = (struct maitre_id){{0}};
        shard->open = true;
        shard->stale = false;
    }
    free (result);
}

static void open_start (struct shard *shard)
{
    struct maitred_work_open_request request = {.about = shard->about, .after = shard->opened};
    struct asked *asked = asked_new (shard);
    shard->opening = asked != NULL &&
                     maitred_work_open_start (shard->worker->client, &request, NULL, opened, asked, NULL) == MAITRE_OK;
    if (!shard->opening)
        shard->call_ms = not_started (shard, asked);
}

/* ---- read: events become tasks */

static bool is_crowded (const struct shard *shard, const struct maitre_id *hook)
{
    size_t count = 0;
    for (size_t i = 0; i < shard->jobs_count; i++)
        count += maitre_id_equal (&shard->jobs[i]->task.hook, hook);
    return !maitre_id_is_zero (hook) && count >= HOOK_JOBS_MAX;
}

static void add (struct heard *heard, const struct maitred_task *task)
{
    struct shard *shard = heard->to;
    struct maitred_task made = *task;
    uint64_t at = heard->event->at_ms, low = heard->event->seq << 16 | (heard->made++ & 0xffff);
    /* Made of the event alone: whoever hears it again makes the same one. */
    for (int i = 0; i < 6; i++) {
        made.task.b[i] = (uint8_t) (at >> (40 - 8 * i));
        made.task.b[10 + i] = (uint8_t) (low >> (40 - 8 * i));
    }
    memcpy (made.task.b + 6, task->provider.b + 6, 4);
    made.due_ms = at;
    made.dead = made.has_dead = is_crowded (shard, &task->hook);
    if (find (shard, &made.task) != NULL)
        return;
    if (!append (shard, &made, JOB_NEW))
        shard->missed = true;
    else if (made.dead)
        shard->jobs[shard->jobs_count - 1]->task.error = "too many before it wait for the same address";
}

/* What a provider's webhooks are has changed: false, and they are read before what comes behind the event. */
static bool hear (struct shard *shard, const struct maitred_feed_event *event)
{
    struct worker *worker = shard->worker;
    struct maitred_feed_event sold = *event;
    struct heard heard = {.worker = worker, .shard = shard->number, .event = event, .add = add, .to = shard};
    shard->unsaved++;
    if (event->kind == MAITRED_FEED_KIND_WORK && event->has_first) { /* how a whole shard's feed has `sold` */
        sold.kind = MAITRED_FEED_KIND_SOLD;
        heard.event = &sold;
    } else if (event->kind == MAITRED_FEED_KIND_WORK) {
        bool hooks = event->providers_count > 0 && maitre_id_equal (&event->entity, &event->providers[0]);
        shard->stale = shard->stale || !hooks;
        if (hooks)
            hooks_changed (worker);
        return !hooks;
    }
    for (size_t i = 0; i < task_types_count; i++)
        if (task_types[i].hear != NULL && (task_types[i].is_on == NULL || task_types[i].is_on (&worker->options)))
            task_types[i].hear (&heard);
    return true;
}

static void read_events (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct shard *shard;
    struct maitred_events_read_reply *result = NULL;
    (void) client;
    (void) call;
    if (!asked_take (user, &shard))
        return;
    shard->reading = false;
    if (reply->status == MAITRE_OUT_OF_RANGE) { /* nobody worked for as long as events are kept */
        worker_say (
            "shard %u: events have left before any worker heard of them; going on with what is there", shard->number);
        shard->cursor_len = 0;
        shard->lost = true;
        return;
    }
    if (reply->status == MAITRE_INVALID_ARGUMENT &&
        shard->cursor_len > 0) { /* of the cluster that this one was restored from */
        worker_say ("shard %u: %s; going on from now", shard->number, reply->message);
        shard->cursor_len = 0;
        return;
    }
    if (reply->status != MAITRE_OK || maitred_events_read_result (reply, &result) != MAITRE_OK) {
        if (!reply->retryable)
            worker_say ("shard %u: its feed cannot be read: %s", shard->number, reply->message);
        shard->read_ms = now_ms () + AGAIN_MS;
        return;
    }
    struct maitre_bytes cursor = result->cursor;
    for (size_t i = 0; i < result->events_count; i++)
        if (!hear (shard, &result->events[i])) {
            cursor = result->events[i].cursor;
            break;
        }
    if (shard->missed) { /* from where it was saved, once there is some */
        free (result);
        shard_drop (shard);
        shard->call_ms = now_ms () + 5 * AGAIN_MS;
        return;
    }
    if (shard->cursor_len == 0) {
        shard->unsaved = CURSOR_EVERY; /* the first one is the beginning */
        payments_missed (shard->worker);
    }
    put_cursor (shard, cursor);
    shard->lost = false;
    free (result);
}

static void read_start (struct shard *shard)
{
    struct maitred_events_read_request request = {.about = shard->about,
        .has_all = true,
        .all = true,
        .cursor = {shard->cursor_len > 0 ? shard->cursor : NULL, shard->cursor_len},
        .has_oldest = shard->lost,
        .oldest = shard->lost,
        .limit = READ_EVENTS,
        .has_wait_ms = shard->cursor_len > 0,
        .wait_ms = shard->cursor_len > 0 ? READ_WAIT_MS : 0};
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.deadline_ms = READ_WAIT_MS + 5000;
    struct asked *asked = asked_new (shard);
    shard->reading = asked != NULL && maitred_events_read_start (shard->worker->client, &request, &options, read_events,
                                          asked, NULL) == MAITRE_OK;
    if (!shard->reading)
        shard->read_ms = not_started (shard, asked);
}

/* ---- save */

static uint64_t pause_ms (const struct worker_options *options, uint32_t attempts)
{
    uint64_t pause = options->retry_ms;
    for (uint32_t i = 1; i < attempts && pause < PAUSE_MS_MAX; i++)
        pause *= 2;
    return pause < PAUSE_MS_MAX ? pause : PAUSE_MS_MAX;
}

/* What was saved is so from now on. */
static void settle (struct shard *shard)
{
    size_t kept = 0;
    uint64_t now = now_ms ();
    for (size_t i = 0; i < shard->jobs_count; i++) {
        struct job *job = shard->jobs[i];
        bool ended = job->saving && (job->state == JOB_ENDED || job->task.dead);
        if (job->saving && job->state == JOB_NEW)
            job->state = JOB_WAITING;
        job->saving = false;
        if (ended && (job->end == TASK_DONE || job->task.dead)) {
            free (job);
            continue;
        }
        if (ended) {
            job->state = JOB_WAITING;
            job->due_ms =
                now + (job->end == TASK_LATER ? job->later_ms : pause_ms (&shard->worker->options, job->task.attempts));
        }
        shard->jobs[kept++] = job;
    }
    shard->jobs_count = kept;
    shard->due_ms = 0;
}

static void saved (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct shard *shard;
    struct maitred_work_save_reply *result = NULL;
    (void) client;
    (void) call;
    if (!asked_take (user, &shard))
        return;
    shard->saving = false;
    if (reply->status == MAITRE_OK && maitred_work_save_result (reply, &result) == MAITRE_OK) {
        shard->version = result->version;
        shard->full = false;
        shard->unsaved -= shard->unsaved_sent;
        free (result);
        settle (shard);
        return;
    }
    if (reply->status == MAITRE_RESOURCE_EXHAUSTED && strcmp (reply->reason, "TOO_MANY_TASKS") == 0) {
        shard->full = true;
        shard->call_ms = now_ms () + FULL_MS;
    } else if (reply->status == MAITRE_ABORTED || reply->maybe_applied) {
        shard_drop (shard); /* what was saved is read again */
    } else if (reply->status != MAITRE_CANCELLED) {
        worker_say ("shard %u: what was done cannot be saved yet: %s", shard->number, reply->message);
    }
    for (size_t i = 0; i < shard->jobs_count; i++)
        shard->jobs[i]->saving = false;
    if (shard->call_ms < now_ms () + AGAIN_MS)
        shard->call_ms = now_ms () + AGAIN_MS;
}

void shard_ended (const struct worker *worker, struct job *job)
{
    const struct worker_options *options = &worker->options;
    struct maitred_task *task = &job->task;
    job->state = JOB_ENDED;
    if (job->end == TASK_DONE || job->end == TASK_LATER)
        return;
    task->attempts++;
    task->dead = task->has_dead = job->end == TASK_DEAD || task->attempts >= options->attempts_max;
    task->due_ms = wall_ms () + pause_ms (options, task->attempts);
    task->error = job->error;
}

/* Puts what is new and what has ended into one call; false: there is nothing. */
static bool save_start (struct shard *shard)
{
    struct maitred_task tasks[SAVE_MAX];
    struct maitre_id done[SAVE_MAX];
    struct maitred_work_save_request request = {
        .about = shard->about, .version = shard->version, .tasks = tasks, .done = done};
    bool whole = !shard->full;
    for (size_t i = 0; i < shard->jobs_count; i++) {
        struct job *job = shard->jobs[i];
        bool is_new = job->state == JOB_NEW, ended = job->state == JOB_ENDED;
        if ((!is_new && !ended) || (is_new && shard->full))
            continue;
        if (request.tasks_count == SAVE_MAX || request.done_count == SAVE_MAX) {
            whole = false;
            break;
        }
        if (is_new || job->end != TASK_DONE)
            tasks[request.tasks_count++] = job->task;
        else
            done[request.done_count++] = job->task.task;
        job->saving = true;
    }
    /* Behind events whose tasks are all saved with it, or were. */
    bool cursor = whole && shard->cursor_len > 0 && shard->unsaved > 0;
    if (request.tasks_count + request.done_count == 0 && !(cursor && shard->unsaved >= CURSOR_EVERY) &&
        !(cursor && shard->worker->stopping))
        return false;
    shard->unsaved_sent = cursor ? shard->unsaved : 0;
    if (cursor)
        request.cursor = (struct maitre_bytes){shard->cursor, shard->cursor_len};
    struct asked *asked = asked_new (shard);
    shard->saving = asked != NULL &&
                    maitred_work_save_start (shard->worker->client, &request, NULL, saved, asked, NULL) == MAITRE_OK;
    if (!shard->saving)
        shard->call_ms = not_started (shard, asked);
    return shard->saving;
}

/* ---- run */

/* Gives the first of each line to the threads, once it is due. */
static void dispatch (struct shard *shard, uint64_t now)
{
    size_t size = 16;
    while (size < 2 * shard->jobs_count)
        size *= 2;
    uint64_t *lines = calloc (size, sizeof *lines), next = UINT64_MAX;
    for (size_t i = 0; i < shard->jobs_count && lines != NULL; i++) {
        struct job *job = shard->jobs[i];
        const struct maitred_task *task = &job->task;
        uint64_t line = checksum64 (task->kind, bytes_of (task->about.b, sizeof task->about.b));
        line = checksum64 (line, bytes_of (task->hook.b, sizeof task->hook.b)) | 1;
        size_t at = line & (size - 1);
        while (lines[at] != 0 && lines[at] != line)
            at = (at + 1) & (size - 1);
        if (lines[at] == line)
            continue; /* somebody in front of it is not done */
        lines[at] = line;
        if (job->state != JOB_WAITING)
            continue;
        if (job->due_ms > now)
            next = job->due_ms < next ? job->due_ms : next;
        else
            (void) job_run (shard->worker, job); /* of a kind that is off it waits for a worker that does it */
    }
    free (lines);
    shard->due_ms = lines != NULL ? next : now + AGAIN_MS;
}

void shard_tick (struct shard *shard, uint64_t now)
{
    struct worker *worker = shard->worker;
    bool may_call = !shard->opening && !shard->saving && now >= shard->call_ms;
    if (may_call && (!shard->open || shard->stale)) {
        open_start (shard);
        return;
    }
    if (!shard->open)
        return;
    if (may_call)
        (void) save_start (shard);
    if (worker->stopping)
        return;
    if (!shard->reading && worker->hooks_known && now >= shard->read_ms && shard->jobs_count < JOBS_MAX && !shard->full)
        read_start (shard);
    if (now >= shard->due_ms)
        dispatch (shard, now);
}
