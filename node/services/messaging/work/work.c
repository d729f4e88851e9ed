/* The tasks of a shard: how they come, are done and are given up. */
#include "node/services/messaging/work/work.h"

#include "node/services/base/deleted/deleted.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/rights.h"
#include "node/services/messaging/events/events.h"
#include "schemas/formats/task_error.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

#define HAND_OVER_GRACE_MS 60000 /* an attempt that began before a hand-over is saved by then */
#define HAND_OVER_RETRY_MS 1000

static_assert (
    WORK_OPEN_REPLY_TASKS_COUNT_MAX * TASK_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a page of tasks fits an answer");

struct work_mark work_load_mark (struct service_call *call)
{
    struct key key = key_table (TABLE_WORK_MARK);
    struct work_mark mark = {0};
    if (!service_load (call, &key, &work_mark_type, &mark))
        mark = (struct work_mark){0};
    return mark;
}

uint64_t services_pending_tasks (struct state *state)
{
    struct key key = key_table (TABLE_WORK_MARK);
    struct bytes stored;
    struct work_mark mark;
    if (!state_get (state, key_of (&key), &stored) ||
        codec_decode (&work_mark_type, stored, CODEC_LENIENT, NULL, &mark, NULL) != STATUS_OK)
        return 0;
    return mark.tasks;
}

static void store_mark (struct service_call *call, const struct work_mark *mark)
{
    struct key key = key_table (TABLE_WORK_MARK);
    service_store (call, &key, &work_mark_type, mark);
}

bool work_is_worker (struct service_call *call)
{
    if (service_is_operator (call))
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
        "this is for maitre-worker; give it an API key with the role operator", NULL);
    return false;
}

/* ---- rows */

/* Takes the task away, wherever it is. */
static void take (struct service_call *call, struct work_mark *mark, const struct id *id)
{
    struct key live = key_entity (TABLE_TASK, id), dead = key_entity (TABLE_TASK_DEAD, id);
    uint64_t *count = service_exists (call, &live) ? &mark->tasks : service_exists (call, &dead) ? &mark->dead : NULL;
    if (count == NULL)
        return;
    if (*count == 0) {
        service_damage (call);
        return;
    }
    --*count;
    service_remove (call, count == &mark->tasks ? &live : &dead);
}

static void put (struct service_call *call, struct work_mark *mark, const struct task *task)
{
    bool dead = task->has_dead && task->dead;
    take (call, mark, &task->task);
    struct key key = key_entity (dead ? TABLE_TASK_DEAD : TABLE_TASK, &task->task);
    service_store (call, &key, &task_type, task);
    ++*(dead ? &mark->dead : &mark->tasks);
}

static bool has_room (struct service_call *call, const struct work_mark *mark, size_t more)
{
    struct refusal refusal = {.has_limit = true, .limit = WORK_TASKS_MAX};
    if (mark->tasks + more <= WORK_TASKS_MAX)
        return true;
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_TASKS",
        "too much waits for maitre-worker; see that one runs, then try again", &refusal);
    return false;
}

static void tell_worker (struct service_call *call, const struct task *task)
{
    struct feed_event event = {.kind = FEED_KIND_WORK, .entity = task->task, .actor = call->principal.id};
    events_note (call, &event, &task->provider);
}

static struct id next_id (const struct service_call *call, const struct id *provider)
{
    return id_make (call->time_ms, id_hash (provider), call->meta->events_last + 1); /* no event has had this number */
}

bool work_add (struct service_call *call, const struct id *provider, struct task *task)
{
    struct work_mark mark = work_load_mark (call);
    if (call->damaged || !has_room (call, &mark, 1))
        return false;
    task->task = next_id (call, provider);
    task->provider = *provider;
    if (id_is_zero (&task->about))
        task->about = task->task;
    task->due_ms = call->time_ms;
    put (call, &mark, task);
    store_mark (call, &mark);
    tell_worker (call, task);
    return true;
}

void work_add_nothing (struct service_call *call, const struct id *provider)
{
    tell_worker (call, &(struct task){.task = next_id (call, provider), .provider = *provider});
}

void work_add_dead (struct service_call *call, const struct task *task)
{
    struct work_mark mark = work_load_mark (call);
    put (call, &mark, task);
    work_dead_trim (call, &mark);
    store_mark (call, &mark);
}

void work_remove (struct service_call *call, const struct id *task)
{
    struct work_mark mark = work_load_mark (call);
    take (call, &mark, task);
    store_mark (call, &mark);
}

struct search {
    struct service_call *call;
    uint64_t kind;
    const struct id *provider; /* NULL: those with `data` */
    const struct id *about;    /* NULL: any */
    struct bytes data;
    uint64_t count;
};

static bool search_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    struct search *search = argument;
    struct task task;
    size_t mark = search->call->arena->used;
    if (!service_read_value (search->call, value, &task_type, &task))
        return false;
    search->count +=
        task.kind == search->kind && (search->about == NULL || id_equal (&task.about, search->about)) &&
        (search->provider != NULL ? id_equal (&task.provider, search->provider)
                                  : task.data.len >= search->data.len &&
                                        bytes_equal (bytes_of (task.data.data, search->data.len), search->data));
    search->call->arena->used = mark;
    return true;
}

static uint64_t count_waiting (struct search search)
{
    struct key from = key_table (TABLE_TASK), to = from;
    key_after_prefix (&to);
    state_scan (search.call->state, key_of (&from), key_of (&to), false, search_visit, &search);
    return search.count;
}

uint64_t work_count_waiting (struct service_call *call, uint64_t kind, const struct id *about, struct bytes data)
{
    return count_waiting ((struct search){.call = call, .kind = kind, .about = about, .data = data});
}

void work_check_share (struct service_call *call, const struct id *provider, uint64_t kind, size_t more)
{
    struct refusal refusal = {.has_limit = true, .limit = WORK_SHARE_TASKS};
    if (work_load_mark (call).tasks + more > WORK_TASKS_MAX / 2 &&
        count_waiting ((struct search){.call = call, .kind = kind, .provider = provider}) + more > WORK_SHARE_TASKS &&
        !call->damaged)
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_TASKS",
            "maitre-worker is busy, and this provider would exceed its share of the tasks; try again later", &refusal);
}

/* ---- work.Save */

static size_t count_new (struct service_call *call, const struct work_save_request *request)
{
    size_t count = 0;
    for (size_t i = 0; i < request->tasks_count; i++) {
        struct key key = key_entity (TABLE_TASK, &request->tasks[i].task);
        count += !(request->tasks[i].has_dead && request->tasks[i].dead) && !service_exists (call, &key);
    }
    return count;
}

static bool are_local (struct service_call *call, const struct work_save_request *request)
{
    for (size_t i = 0; i < request->tasks_count; i++) {
        if (service_is_local (call, &request->tasks[i].task))
            continue;
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT",
            "a task's id must carry the placement hash of its provider; make the id with it", "tasks");
        return false;
    }
    return true;
}

/* The time of the first event that is not read yet, or of now if there is none. */
static uint64_t unread_ms (struct service_call *call, uint64_t next)
{
    struct feed_event event;
    return next <= call->meta->events_last && events_load (call, next, &event) ? event.at_ms : call->time_ms;
}

static bool is_missed_event (const struct task *task)
{
    return task->kind == TASK_KIND_WEBHOOK && task->dead && task->has_error &&
           bytes_equal (task->error, BYTES_LITERAL (TASK_ERROR_LINK_ENDED));
}

/* The worker may have found a webhook stopped just before it was handed over, and report that only now. */
static bool was_overtaken (struct service_call *call, const struct task *task)
{
    if (!is_missed_event (task))
        return false;
    struct key live = key_entity (TABLE_TASK, &task->task), key = key_entity (TABLE_HOOK, &task->hook);
    struct hook hook;
    return service_exists (call, &live) && service_load (call, &key, &hook_type, &hook) && hook.has_handed_over_ms &&
           call->time_ms < hook.handed_over_ms + HAND_OVER_GRACE_MS;
}

static void save_task (struct service_call *call, struct work_mark *mark, struct task task)
{
    if (was_overtaken (call, &task)) {
        task.has_dead = task.dead = false;
        task.due_ms = call->time_ms + HAND_OVER_RETRY_MS;
        tell_worker (call, &task);
    }
    put (call, mark, &task);
}

void work_save_apply (struct service_call *call)
{
    const struct work_save_request *request = call->request;
    struct work_mark mark = work_load_mark (call);
    uint64_t next = 0;
    if (call->damaged || !work_is_worker (call))
        return;
    if (request->version != mark.version && !PLANTED (WORK_OLD_SAVE_COUNTS)) {
        struct refusal refusal = {.has_version = true, .version = mark.version};
        service_refuse (call, STATUS_ABORTED, "STALE_VERSION",
            "another worker has saved meanwhile; open the shard again, and go on from there", &refusal);
        return;
    }
    if (!are_local (call, request) ||
        (request->has_cursor && !events_cursor_open (call, call->meta, request->cursor, &next)) ||
        !has_room (call, &mark, count_new (call, request)))
        return;
    for (size_t i = 0; i < request->tasks_count && !PLANTED (WORK_TASKS_FORGOTTEN); i++)
        if (!deleted_has (call->state, &request->tasks[i].provider))
            save_task (call, &mark, request->tasks[i]);
    for (size_t i = 0; i < request->done_count; i++)
        take (call, &mark, &request->done[i]);
    work_dead_trim (call, &mark);
    mark.version++;
    if (request->has_cursor) {
        mark.has_cursor = true;
        mark.cursor = request->cursor;
        mark.has_unread_ms = true;
        mark.unread_ms = unread_ms (call, next);
    }
    if (request->has_reminded_ms) {
        mark.has_reminded_ms = true;
        mark.reminded_ms = request->reminded_ms;
    }
    store_mark (call, &mark);
    struct work_save_reply reply = {.version = mark.version};
    service_reply_ok (call, &work_save_reply_type, &reply);
}

/* ---- work.Open, List */

struct listing {
    const struct id *provider; /* NULL: any */
    struct key table;
    struct service_page page;
    struct task *tasks;
    size_t count;
};

static enum service_row list_row (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    struct key key = list->table;
    size_t before = call->arena->used;
    if (list->count == list->page.limit)
        return SERVICE_ROW_FULL;
    key_id (&key, id);
    struct task *task = &list->tasks[list->count];
    if (!service_load (call, &key, &task_type, task)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if (list->provider != NULL && !id_equal (list->provider, &task->provider))
        return SERVICE_ROW_SKIPPED;
    if (!service_page_room (&list->page, list->count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    list->count++;
    return SERVICE_ROW_TAKEN;
}

void work_open_read (struct service_call *call)
{
    const struct work_open_request *request = call->request;
    if (!work_is_worker (call))
        return;
    struct work_mark mark = work_load_mark (call);
    struct listing list = {.table = key_table (TABLE_TASK),
        .page = {.limit = WORK_OPEN_REPLY_TASKS_COUNT_MAX, .bytes_left = SERVICE_PAGE_BYTES_MAX}};
    if (request->has_after)
        list.page.cursor = id_bytes (&request->after);
    list.tasks = service_alloc (call, (list.page.limit + 1) * sizeof *list.tasks);
    bool more = service_list (call, &list.page, &list.table, false, list_row, &list).len > 0;
    struct work_open_reply reply = {.version = mark.version,
        .has_cursor = mark.has_cursor,
        .cursor = mark.cursor,
        .tasks = list.tasks,
        .tasks_count = list.count,
        .more = more};
    if (!call->damaged)
        service_reply_ok (call, &work_open_reply_type, &reply);
}

void work_list_read (struct service_call *call)
{
    const struct work_list_request *request = call->request;
    bool dead = request->has_dead && request->dead;
    struct listing list = {.provider = request->has_provider ? &request->provider : NULL,
        .table = key_table (dead ? TABLE_TASK_DEAD : TABLE_TASK)};
    if (!work_may_list (call, list.provider) || !service_page_open (call, &list.page))
        return;
    list.tasks = service_alloc (call, (list.page.limit + 1) * sizeof *list.tasks);
    struct work_list_reply reply = {.page_token = service_list (call, &list.page, &list.table, false, list_row, &list)};
    reply.has_page_token = reply.page_token.len > 0;
    reply.tasks = list.tasks;
    reply.tasks_count = list.count;
    if (!call->damaged)
        service_reply_ok (call, &work_list_reply_type, &reply);
}

bool work_may_list (struct service_call *call, const struct id *provider)
{
    if (provider != NULL ? rights_may (call, provider, RIGHT_MANAGE) : service_is_operator (call))
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "this is for the provider's owner, and for operators; name a provider of yours", "provider");
    return false;
}

/* ---- work.Retry */

struct selection {
    struct service_call *call;
    const struct task *model;
    bool only_missed; /* of the similar ones, only events that a stopped webhook did not get */
    struct id ids[WORK_DEAD_MAX];
    size_t count;
};

static bool similar_visit (void *argument, struct bytes key, struct bytes value)
{
    struct selection *selection = argument;
    const struct task *model = selection->model;
    size_t mark = selection->call->arena->used;
    struct task task;
    (void) key;
    if (!service_read_value (selection->call, value, &task_type, &task))
        return false;
    if (task.kind == model->kind && id_equal (&task.provider, &model->provider) &&
        id_equal (&task.hook, &model->hook) && !work_is_lost_payment (&task) &&
        (!selection->only_missed || is_missed_event (&task)))
        selection->ids[selection->count++] = task.task;
    selection->call->arena->used = mark;
    return selection->count < WORK_DEAD_MAX;
}

static void revive (struct service_call *call, struct work_mark *mark, const struct id *id)
{
    size_t used = call->arena->used;
    struct key key = key_entity (TABLE_TASK_DEAD, id);
    struct task task;
    if (!service_load (call, &key, &task_type, &task)) {
        service_damage (call);
        return;
    }
    task.has_dead = task.dead = false;
    task.attempts = 0;
    task.due_ms = call->time_ms;
    put (call, mark, &task);
    call->arena->used = used;
}

static void select_similar (struct selection *selection)
{
    struct key from = key_table (TABLE_TASK_DEAD), to = from;
    key_after_prefix (&to);
    state_scan (selection->call->state, key_of (&from), key_of (&to), false, similar_visit, selection);
}

void work_remove_dead_of (struct service_call *call, const struct id *user)
{
    const struct task model = {.kind = TASK_KIND_MAIL, .provider = *user};
    struct selection *selection = service_zero (call, sizeof *selection);
    selection->call = call;
    selection->model = &model;
    select_similar (selection);
    for (size_t i = 0; i < selection->count; i++)
        work_remove (call, &selection->ids[i]);
}

bool work_retry_missed (struct service_call *call, const struct hook *hook)
{
    struct task model = {.kind = TASK_KIND_WEBHOOK, .provider = hook->provider, .hook = hook->hook};
    struct work_mark mark = work_load_mark (call);
    struct selection *selection = service_zero (call, sizeof *selection);
    selection->call = call;
    selection->model = &model;
    selection->only_missed = true;
    select_similar (selection);
    if (call->damaged || selection->count == 0)
        return !call->damaged;
    if (!has_room (call, &mark, selection->count))
        return false;
    for (size_t i = 0; i < selection->count; i++)
        revive (call, &mark, &selection->ids[i]);
    model.task = selection->ids[0];
    tell_worker (call, &model);
    store_mark (call, &mark);
    return true;
}

static const struct selection *select_dead (struct service_call *call, const struct task *task)
{
    const struct work_retry_request *request = call->request;
    struct selection *selection = service_zero (call, sizeof *selection);
    selection->call = call;
    selection->model = task;
    if (request->similar && !work_is_lost_payment (task))
        select_similar (selection);
    else
        selection->ids[selection->count++] = request->task;
    return selection;
}

void work_retry_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct work_retry_request *request = call->request;
    struct key key = key_entity (TABLE_TASK_DEAD, &request->task);
    struct task task;
    (void) prepare;
    (void) logged_body;
    if (!request->drop && service_load (call, &key, &task_type, &task) &&
        rights_may (call, &task.provider, RIGHT_MANAGE))
        work_check_share (call, &task.provider, task.kind, select_dead (call, &task)->count);
}

void work_retry_apply (struct service_call *call)
{
    const struct work_retry_request *request = call->request;
    struct work_mark mark = work_load_mark (call);
    struct key key = key_entity (TABLE_TASK_DEAD, &request->task);
    struct task task;
    bool drop = request->has_drop && request->drop;
    if (!service_load (call, &key, &task_type, &task) || !rights_may (call, &task.provider, RIGHT_MANAGE)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_TASK", "no such task was given up; list those that were", "task");
        return;
    }
    const struct selection *selection = select_dead (call, &task);
    if (call->damaged || (!drop && !has_room (call, &mark, selection->count)))
        return;
    for (size_t i = 0; i < selection->count; i++) {
        if (drop)
            take (call, &mark, &selection->ids[i]);
        else
            revive (call, &mark, &selection->ids[i]);
    }
    if (!drop)
        tell_worker (call, &task);
    store_mark (call, &mark);
    struct work_retry_reply reply = {.task = request->task, .has_count = request->similar, .count = selection->count};
    service_reply_ok (call, &work_retry_reply_type, &reply);
}

/* ---- counted afresh */

static void recount_task (struct service_call *call, struct recount *recount, const struct id *id, bool dead)
{
    struct key key = key_entity (dead ? TABLE_TASK_DEAD : TABLE_TASK, id);
    struct key other = key_entity (dead ? TABLE_TASK : TABLE_TASK_DEAD, id);
    struct task task;
    if (!service_load (call, &key, &task_type, &task) || !id_equal (&task.task, id) ||
        (task.has_dead && task.dead) != dead || service_exists (call, &other))
        recount_drift (recount, "a task does not read, or is in the wrong table", id);
}

static void recount_live (struct service_call *call, struct recount *recount, const struct id *id)
{
    recount_task (call, recount, id, false);
}

static void recount_dead (struct service_call *call, struct recount *recount, const struct id *id)
{
    recount_task (call, recount, id, true);
}

static bool count_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    ++*(uint64_t *) argument;
    return true;
}

static uint64_t rows (struct service_call *call, enum table table)
{
    uint64_t count = 0;
    struct key from = key_table (table), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, count_visit, &count);
    return count;
}

void work_recount (struct service_call *call, struct recount *recount)
{
    struct work_mark mark = work_load_mark (call);
    recount_each (call, recount, TABLE_TASK, recount_live);
    recount_each (call, recount, TABLE_TASK_DEAD, recount_dead);
    if (rows (call, TABLE_TASK) != mark.tasks || rows (call, TABLE_TASK_DEAD) != mark.dead)
        recount_drift (recount, "the number of tasks differs from the bookkeeping", NULL);
}
