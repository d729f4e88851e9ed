/* One shard: its feed becomes tasks, which are saved together with how far it was read, then run, then saved as done. */
#include <stdlib.h>
#include <string.h>

#include "router/worker/worker.h"
#include "schemas/runtime/checksum.h"

#define READ_WAIT_MS 20000
#define READ_EVENTS 50
#define SAVE_MAX 100        /* rows of one save */
#define JOBS_MAX 3500       /* then the feed waits */
#define AHEAD_JOBS_MAX 3950 /* then payments wait too */
#define CURSOR_EVERY 1000   /* events without a task: their cursor is worth a write */
#define AGAIN_MS 200        /* after a call that failed */
#define FULL_MS 2000
#define PAUSE_MS_MAX 3600000
#define RETRY_AFTER_MS_MAX 86400000
#define CURSOR_EVERY_MS 3600000 /* a cursor that is saved too seldom falls out of the feed */
#define PATIENT_ATTEMPTS 84     /* about three days */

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
    job->due_ms = now_ms () + (left < RETRY_AFTER_MS_MAX ? left : RETRY_AFTER_MS_MAX);
    shard->jobs[shard->jobs_count++] = job;
    shard->due_ms = 0;
    return true;
}

static void let_go (struct worker *worker, struct job *job)
{
    if (!job_recall (worker, job))
        job->orphan = true; /* who takes it back frees it */
    else
        free (job);
}

void shard_drop (struct shard *shard)
{
    for (size_t i = 0; i < shard->jobs_count; i++)
        let_go (shard->worker, shard->jobs[i]);
    free (shard->jobs);
    shard->jobs = NULL;
    shard->jobs_count = shard->jobs_size = 0;
    shard->open = shard->stale = shard->full = shard->missed = shard->lost = false;
    shard->opening = shard->saving = shard->reading = false;
    shard->unsaved = shard->unsaved_sent = 0;
    shard->catching_up = false;
    shard->empty_round = shard->hooks_seq = 0;
    shard->ahead_len = 0;
    shard->catch_up = shard->reminders = (struct sweep){0};
    shard->reminded_ms = shard->reminded_sent = 0;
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

bool shard_is_blocked (const struct shard *shard)
{
    return shard->jobs_count >= JOBS_MAX || shard->full;
}

bool shard_is_idle (const struct shard *shard)
{
    bool idle = !shard->saving && shard->unsaved == 0 && shard->reminded_ms == 0;
    for (size_t i = 0; i < shard->jobs_count; i++)
        idle = idle && shard->jobs[i]->state != JOB_NEW && shard->jobs[i]->state != JOB_ENDED;
    return idle;
}

bool shard_is_done (const struct shard *shard, uint64_t now)
{
    const struct worker *worker = shard->worker;
    bool done = shard->open && !shard->stale && !shard->catching_up && shard->empty_round == worker->round &&
                (worker->options.mail == NULL || (shard->reminders.finished && shard->inboxes.finished)) &&
                !shard->saving && shard->reminded_ms == 0 && shard->due_ms > now;
    for (size_t i = 0; i < shard->jobs_count; i++)
        done = done && shard->jobs[i]->state == JOB_WAITING;
    return done;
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
        shard->saved_ms = now_ms ();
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
        shard->stale = shard->stale_again;
    }
    free (result);
}

static void open_start (struct shard *shard)
{
    struct maitred_work_open_request request = {.about = shard->about, .after = shard->opened};
    struct asked *asked = asked_new (shard);
    if (maitre_id_is_zero (&shard->opened))
        shard->stale_again = false;
    shard->opening = asked != NULL &&
                     maitred_work_open_start (shard->worker->client, &request, NULL, opened, asked, NULL) == MAITRE_OK;
    if (!shard->opening)
        shard->call_ms = not_started (shard, asked);
}

/* ---- read: events become tasks */

/* Ids sort by time, and have the placement hash of the task's provider if that is in this shard. */
static struct maitre_id task_id (
    const struct shard *shard, const struct maitre_id *provider, uint64_t at_ms, uint64_t low)
{
    struct maitre_id id =
        1 + maitre_id_hash (provider) % shard->worker->shards_count == shard->number ? *provider : shard->about;
    for (int i = 0; i < 6; i++) {
        id.b[i] = (uint8_t) (at_ms >> (40 - 8 * i));
        id.b[10 + i] = (uint8_t) (low >> (40 - 8 * i));
    }
    return id;
}

void shard_add_dead (struct shard *shard, const struct maitred_task *task)
{
    struct maitred_task made = *task;
    made.due_ms = wall_ms ();
    made.task = task_id (shard, &task->provider, made.due_ms, 0);
    made.dead = made.has_dead = true;
    if (!append (shard, &made, JOB_NEW)) {
        shard->missed = true;
        return;
    }
    struct job *job = shard->jobs[shard->jobs_count - 1];
    snprintf (job->error, sizeof job->error, "%s", task->error);
    job->task.error = job->error;
}

static void add (struct heard *heard, const struct maitred_task *task)
{
    struct shard *shard = heard->to;
    const struct maitred_feed_event *event = heard->event;
    struct maitred_task made = *task;
    uint64_t seq = event->seq;
    if (seq == 0) /* made up */
        seq = checksum64 (checksum64 (0, bytes_of (event->entity.b, sizeof event->entity.b)),
            bytes_of (event->providers[0].b, sizeof event->providers[0].b));
    /* Whoever hears the event again makes the same ids. If the webhooks have changed since, an id may be another task's. */
    const struct job *known;
    do {
        made.task = task_id (shard, &task->provider, event->at_ms, seq << 16 | (heard->made++ & 0xffff));
        known = find (shard, &made.task);
    } while (known != NULL && (known->task.kind != task->kind || !maitre_id_equal (&known->task.hook, &task->hook)));
    made.due_ms = event->at_ms;
    if (known == NULL && !append (shard, &made, JOB_NEW))
        shard->missed = true;
}

/* What a provider's webhooks are has changed: false, and they are read before what comes behind the event. */
static bool hear (struct shard *shard, const struct maitred_feed_event *event)
{
    struct worker *worker = shard->worker;
    struct maitred_feed_event sold = *event;
    struct heard heard = {.worker = worker, .shard = shard->number, .event = event, .add = add, .to = shard};
    shard->unsaved++;
    if (event->kind == MAITRED_FEED_KIND_WORK && event->has_first) { /* how a node of 0.6.0 sends `sold` */
        sold.kind = MAITRED_FEED_KIND_SOLD;
        heard.event = &sold;
    } else if (event->kind == MAITRED_FEED_KIND_WORK) {
        bool hooks = event->providers_count > 0 && maitre_id_equal (&event->entity, &event->providers[0]);
        shard->stale = shard->stale || !hooks;
        shard->stale_again = shard->stale_again || !hooks;
        if (!hooks || event->seq <= shard->hooks_seq)
            return true;
        hooks_changed (shard);
        return false;
    }
    for (size_t i = 0; i < task_types_count; i++)
        if (task_types[i].hear != NULL && (task_types[i].is_on == NULL || task_types[i].is_on (&worker->options)))
            task_types[i].hear (&heard);
    return true;
}

bool shard_hear_made_up (
    struct shard *shard, const struct maitred_feed_event *events, size_t count, void (*only) (struct heard *heard))
{
    for (size_t i = 0; i < count; i++) {
        struct heard heard = {
            .worker = shard->worker, .shard = shard->number, .event = &events[i], .add = add, .to = shard};
        if (only != NULL)
            only (&heard);
        else
            (void) hear (shard, &events[i]);
    }
    if (!shard->missed)
        return true;
    shard_drop (shard);
    shard->call_ms = now_ms () + 5 * AGAIN_MS;
    return false;
}

/* While the feed waits, payments are read ahead of the cursor. They become tasks again when the cursor reaches them, which
 * is harmless: a payment's task does only what is still to be done. */
static void hear_ahead (struct shard *shard, const struct maitred_events_read_reply *result)
{
    for (size_t i = 0; i < result->events_count; i++) {
        /* `made` keeps its id apart from those of the event's webhooks and mails. */
        struct heard heard = {.worker = shard->worker,
            .shard = shard->number,
            .event = &result->events[i],
            .add = add,
            .to = shard,
            .made = UINT16_MAX};
        shard->ahead_seq = heard.event->seq;
        payment_hear (&heard);
    }
    shard->ahead_len = result->cursor.len <= sizeof shard->ahead ? result->cursor.len : 0;
    memcpy (shard->ahead, result->cursor.data, shard->ahead_len);
    if (result->events_count == 0)
        shard->ahead_ms = now_ms () + AGAIN_MS;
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
        shard->cursor_len = shard->ahead_len = 0;
        shard->lost = shard->catching_up = true;
        return;
    }
    if (strcmp (reply->reason, MAITRED_REASON_CURSOR_AHEAD) == 0) {
        worker_say ("shard %u was recovered; going on from what it has saved", shard->number);
        shard_drop (shard);
        shard->call_ms = now_ms () + 5 * AGAIN_MS;
        payments_missed (shard->worker);
        return;
    }
    if (reply->status == MAITRE_INVALID_ARGUMENT &&
        shard->cursor_len > 0) { /* a restore by an earlier release has left the old cluster's */
        worker_say ("shard %u: %s; going on from now", shard->number, reply->message);
        shard->cursor_len = shard->ahead_len = 0;
        shard->hooks_seq = 0;
        return;
    }
    if (reply->status != MAITRE_OK || maitred_events_read_result (reply, &result) != MAITRE_OK) {
        if (!reply->retryable && reply->status != MAITRE_CANCELLED)
            worker_say ("shard %u: its feed cannot be read: %s", shard->number, reply->message);
        shard->read_ms = now_ms () + AGAIN_MS;
        return;
    }
    if (shard->reads_ahead) {
        hear_ahead (shard, result);
        free (result);
        return;
    }
    if (result->events_count > 0 && result->events[0].seq > shard->ahead_seq)
        shard->ahead_len = 0;
    struct maitre_bytes cursor = result->cursor;
    for (size_t i = 0; i < result->events_count; i++)
        if (!hear (shard, &result->events[i])) {
            cursor = result->events[i].cursor;
            shard->hooks_seq = result->events[result->events_count - 1].seq;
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
    shard->empty_round = result->events_count == 0 ? shard->read_round : 0;
    free (result);
}

static void read_start (struct shard *shard, bool ahead)
{
    const struct worker *worker = shard->worker;
    if (worker->options.until_idle && shard->empty_round == worker->round)
        return;
    bool waits = shard->cursor_len > 0 && !worker->options.until_idle && !ahead;
    shard->reads_ahead = ahead;
    shard->read_round = worker->round;
    struct maitred_events_read_request request = {.about = shard->about,
        .has_all = true,
        .all = true,
        .cursor = {shard->cursor_len > 0 ? shard->cursor : NULL, shard->cursor_len},
        .has_oldest = shard->lost,
        .oldest = shard->lost,
        .limit = READ_EVENTS,
        .has_wait_ms = waits,
        .wait_ms = waits ? READ_WAIT_MS : 0};
    if (ahead && shard->ahead_len > 0)
        request.cursor = (struct maitre_bytes){shard->ahead, shard->ahead_len};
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

/* Before the next attempt of a task that has failed. */
static uint64_t pause_ms (const struct worker_options *options, const struct job *job)
{
    uint64_t pause = options->retry_ms;
    for (uint32_t i = 1; i < job->task.attempts && pause < PAUSE_MS_MAX; i++)
        pause *= 2;
    pause = pause < PAUSE_MS_MAX ? pause : PAUSE_MS_MAX;
    uint64_t asked = job->later_ms < RETRY_AFTER_MS_MAX ? job->later_ms : RETRY_AFTER_MS_MAX;
    return asked > pause ? asked : pause;
}

/* Webhooks and mails outlast a weekend. */
static uint32_t attempts_max (const struct worker *worker, const struct maitred_task *task)
{
    bool patient = (task->kind == MAITRED_TASK_KIND_WEBHOOK || task->kind == MAITRED_TASK_KIND_MAIL) &&
                   !worker->options.attempts_given;
    return patient ? PATIENT_ATTEMPTS : worker->options.attempts_max;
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
            job->due_ms = now + (job->end == TASK_LATER ? job->later_ms : pause_ms (&shard->worker->options, job));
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
        shard->saved_ms = shard->unsaved_sent > 0 ? now_ms () : shard->saved_ms;
        shard->reminded_ms = shard->reminded_sent != 0 ? 0 : shard->reminded_ms;
        free (result);
        settle (shard);
        return;
    }
    if (reply->status == MAITRE_RESOURCE_EXHAUSTED && strcmp (reply->reason, "TOO_MANY_TASKS") == 0) {
        shard->full = shard->stale = true; /* it may have tasks that are not known here */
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
    task->dead = task->has_dead = job->end == TASK_DEAD || task->attempts >= attempts_max (worker, task);
    task->due_ms = wall_ms () + pause_ms (options, job);
    if (task->dead) {
        char id[MAITRE_ID_TEXT_SIZE];
        maitre_id_format (&task->task, id);
        worker_say ("task %s is abandoned: %s", id, job->error);
        if (mail_is_dropped_on_failure (mail_task_news (task)))
            job->end = TASK_DONE;
    }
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
    bool cursor_due = shard->unsaved >= CURSOR_EVERY || now_ms () >= shard->saved_ms + CURSOR_EVERY_MS;
    request.reminded_ms = shard->reminded_sent = whole ? shard->reminded_ms : 0;
    request.has_reminded_ms = request.reminded_ms != 0;
    if (request.tasks_count + request.done_count == 0 && !request.has_reminded_ms &&
        !(cursor && (cursor_due || shard->worker->stopping)))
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
    if (may_call) {
        overflow_shed (shard);
        (void) save_start (shard);
    }
    if (worker->stopping)
        return;
    bool may_read = !shard->reading && !shard->catching_up && now >= shard->read_ms;
    if (shard_is_blocked (shard)) {
        if (may_read && payments_are_on (&worker->options) && shard->cursor_len > 0 &&
            shard->jobs_count < AHEAD_JOBS_MAX && now >= shard->ahead_ms)
            read_start (shard, true);
    } else if (shard->hooks_known) {
        sweep_tick (shard, now);
        mail_inbox_tick (shard, now);
        if (may_read)
            read_start (shard, false);
    }
    if (now >= shard->due_ms)
        dispatch_due (shard, now);
}
