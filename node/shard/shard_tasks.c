/* What a leader asks the services for its own work, each under a guard: after a failed check the answer is "nothing to do",
 * and the leader asks again at its next opportunity. */
#include "node/shard/shard_tasks.h"

/* The arguments and the result of any function below. */
struct task_call {
    struct shard *self;
    const void *in;
    void *position, *out;
    uint64_t number, *heard;
    uint32_t shard, *rows;
    size_t max, count;
    bool found;
};

static bool run (struct task_call *task, void (*function) (void *argument))
{
    arena_reset (task->self->scratch);
    return shard_guard_task (task->self, function, task);
}

static const struct rule_set *rules_of (struct shard *self)
{
    return machine_rules (&self->writes.state);
}

static void run_pay_asks (void *argument)
{
    struct task_call *task = argument;
    struct shard *self = task->self;
    task->count = rules_of (self)->pay_asks (
        &self->services, &self->writes.state, task->number, task->position, self->scratch, task->out, task->max);
}

size_t shard_task_pay_asks (struct shard *self, uint64_t log_ms, struct pay_ask *asks, size_t max)
{
    struct task_call task = {.self = self, .number = log_ms, .position = &self->pays.place, .out = asks, .max = max};
    return run (&task, run_pay_asks) ? task.count : 0;
}

static void run_txn_asks (void *argument)
{
    struct task_call *task = argument;
    struct shard *self = task->self;
    task->count = rules_of (self)->txn_asks (
        &self->services, &self->writes.state, task->in, task->number, task->position, self->scratch, task->out);
}

bool shard_task_txn_asks (struct shard *self, const struct shard_call *call, uint64_t attempt, uint64_t *version,
    struct txn_ask asks[TXN_PARTS_MAX], size_t *count)
{
    struct txn_call from = {call->method, call->principal, call->request_id, call->body};
    struct task_call task = {.self = self, .in = &from, .number = attempt, .position = version, .out = asks};
    arena_reset (self->scratch);
    bool done = shard_guard_try (self, SHARD_STAGE_READ, run_txn_asks, &task);
    if (!done)
        shard_guard_report (self, SHARD_STAGE_READ, call, 0);
    *count = task.count;
    return done;
}

static void run_txn_news (void *argument)
{
    struct task_call *task = argument;
    struct shard *self = task->self;
    task->found = rules_of (self)->txn_news (&self->services, &self->writes.state, task->shard, task->position,
        task->heard, task->rows, self->scratch, task->out);
}

bool shard_task_txn_news (struct shard *self, uint32_t shard, struct txn_place *position, uint64_t *heard,
    uint32_t *rows, struct txn_ask *ask, bool *found)
{
    struct task_call task = {
        .self = self, .shard = shard, .position = position, .heard = heard, .rows = rows, .out = ask};
    bool done = run (&task, run_txn_news);
    *found = task.found;
    return done;
}

static void run_txn_doubts (void *argument)
{
    struct task_call *task = argument;
    struct shard *self = task->self;
    task->count = rules_of (self)->txn_doubts (
        &self->services, &self->writes.state, task->position, task->number, self->scratch, task->out, task->max);
}

size_t shard_task_txn_doubts (struct shard *self, uint64_t until_ms, struct txn_ask *asks, size_t max)
{
    struct task_call task = {.self = self, .position = &self->txns.behind, .number = until_ms, .out = asks, .max = max};
    return run (&task, run_txn_doubts) ? task.count : 0;
}

static void run_txn_look (void *argument)
{
    struct task_call *task = argument;
    struct shard *self = task->self;
    task->found = rules_of (self)->txn_look (
        &self->services, &self->writes.state, task->in, task->shard, task->number, self->scratch, task->out);
}

bool shard_task_txn_look (struct shard *self, const struct shard_look *look, uint64_t log_ms, struct txn_ask *ask)
{
    struct task_call task = {.self = self, .in = &look->waiting, .shard = look->shard, .number = log_ms, .out = ask};
    return run (&task, run_txn_look) && task.found;
}

static void run_concerned (void *argument)
{
    struct task_call *task = argument;
    task->found =
        services_concerned (&task->self->writes.state, task->position, task->self->scratch, task->out, &task->count);
}

bool shard_task_concerned (struct shard *self, struct id who[SERVICES_CONCERNED_MAX], size_t *count)
{
    struct task_call task = {.self = self, .position = &self->places.next, .out = who};
    bool found = run (&task, run_concerned) && task.found;
    *count = task.count;
    return found;
}

static void run_event (void *argument)
{
    struct task_call *task = argument;
    task->found = services_event (&task->self->writes.state, task->number, task->self->scratch, task->out);
}

bool shard_task_event (struct shard *self, uint64_t seq, struct services_event *event)
{
    struct task_call task = {.self = self, .number = seq, .out = event};
    return run (&task, run_event) && task.found;
}

static void run_provider_of (void *argument)
{
    struct task_call *task = argument;
    const struct shard_call *call = task->in;
    *(struct id *) task->out =
        services_provider_of (&task->self->writes.state, call->method, call->body, task->self->scratch);
}

struct id shard_task_provider_of (struct shard *self, const struct shard_call *call)
{
    struct id provider = {0};
    struct task_call task = {.self = self, .in = call, .out = &provider};
    arena_reset (self->scratch);
    (void) shard_guard_task (self, run_provider_of, &task);
    return provider;
}
