/* Gives each call a budget of work, and carries out those that exceed it when their turn comes
 * (client/manual/operators/overload.md). */
#include "node/shard/shard_tasks.h"

#define DROPPED_EACH_TURN 1024 /* versions of the history */

static void report_if_slow (struct shard *self, const struct shard_call *call, uint64_t work)
{
    if (work < SHARD_SLOW_WORK)
        return;
    output_reserve (&self->slow, &self->slow_size, self->slow_count + 1, sizeof *self->slow);
    self->slow[self->slow_count++] = (struct shard_slow_call){.method = call->method,
        .caller = call->principal,
        .provider = shard_task_provider_of (self, call),
        .work = work};
}

static void refuse_busy (struct shard *self, uint64_t token)
{
    shard_calls_refuse (self, token, STATUS_RESOURCE_EXHAUSTED, "SHARD_BUSY",
        "too many costly calls are in progress; slow down and send the same request again", 200);
}

static void enqueue (struct shard *self, struct call_queue *queue, struct queued_call call)
{
    call.shard = self->shard;
    call.index = self->applied;
    if (!call_queue_add (queue, &call))
        refuse_busy (self, call.call.token);
}

static void dequeue (struct shard *self, struct call_queue *queue, struct queued_call *call)
{
    report_if_slow (self, &call->call, call->work);
    call_queue_remove (queue, call);
}

static uint64_t budget_of (struct shard *self, struct call_queue *queue, const struct shard_call *call)
{
    return queue != NULL ? call_queue_budget (queue, self->shard, call, self->now_ms) : METER_UNLIMITED;
}

/* ---- writes */

void shard_budget_write (struct shard *self, const struct shard_call *call)
{
    /* What shards tell each other, apart from a new part, finishes work that has been admitted already. */
    bool exempt = self->write_has_turn || call->prepared.len > 0 ||
                  (shard_is_nodes_own (&call->principal) && call->method->number != METHOD_NUMBER_TXN_PREPARE);
    uint64_t mark = meter.used;
    bool started = shard_calls_write (self, call, exempt ? METER_UNLIMITED : budget_of (self, self->write_queue, call));
    if (!self->write_has_turn)
        shard_budget_written (self, call, meter.used - mark);
    if (!started)
        enqueue (self, self->write_queue, (struct queued_call){.call = *call});
}

void shard_budget_written (struct shard *self, const struct shard_call *call, uint64_t work)
{
    if (self->write_queue != NULL)
        call_queue_charge (self->write_queue, self->shard, call, work, self->now_ms);
    if (call != NULL)
        report_if_slow (self, call, work);
}

/* A write is atomic, so it runs to its end. */
static void run_write (struct shard *self, struct queued_call *call)
{
    uint64_t mark = meter.used;
    self->write_has_turn = true;
    shard_calls_start (self, &call->call);
    self->write_has_turn = false;
    call_queue_worked (self->write_queue, call, meter.used - mark, self->now_ms);
    dequeue (self, self->write_queue, call);
}

/* ---- reads */

static struct read_input input_of (struct shard *self, const struct queued_call *call)
{
    return (struct read_input){.config = &self->services,
        .method = call->call.method,
        .principal = call->call.principal,
        .body = call->call.body,
        .watch = call->watch,
        .votes = call->votes,
        .find = {self->find_index, self->find_index != NULL ? self->find_index->generation : 0},
        .time_ms = call->time_ms};
}

/* Runs the read in one piece, on the present state. False if the budget was too small. */
static bool attempt (
    struct shard *self, const struct queued_call *call, uint64_t budget, struct services_reply *reply, uint64_t *work)
{
    struct read_input input = input_of (self, call);
    uint64_t mark = meter_begin (budget, NULL, NULL);
    bool answered = shard_guard_read (self, &call->call, &input, reply);
    *work = meter_end (mark);
    return answered;
}

bool shard_budget_read (struct shard *self, const struct shard_call *call, const struct services_watch *watch,
    const struct services_votes *votes, struct services_reply *reply)
{
    struct queued_call read = {.call = *call,
        .watch = watch,
        .votes = votes,
        .time_ms = log_time_now (&self->log_time, self->now_ms, self->wall_median_ms)};
    uint64_t work;
    bool answered = attempt (self, &read, budget_of (self, self->read_queue, call), reply, &work);
    if (self->read_queue != NULL)
        call_queue_charge (self->read_queue, self->shard, call, work, self->now_ms);
    if (!answered)
        enqueue (self, self->read_queue, read);
    return answered;
}

/* The reply is from the state at `index`. It also answers the identical reads that arrived no later than that. */
static void answer (struct shard *self, struct queued_call *call, uint64_t index, const struct services_reply *reply)
{
    struct call_queue *queue = self->read_queue;
    bool is_final = !reply->needs_votes && reply->watch.wait_ms == 0;
    for (size_t i = is_final ? queue->count : 0; i-- > 0;) {
        struct queued_call *other = queue->calls[i];
        if (other == call || !call_queue_are_identical (call, other) ||
            (other->index > index && !PLANTED (READ_SHARED_TOO_LATE)))
            continue;
        shard_calls_reply (self, other->call.token, reply);
        call_queue_remove (queue, other);
    }
    shard_calls_read_done (self, &call->call, reply, index);
    dequeue (self, queue, call);
}

/* The search index follows the present state, so it serves only a search that ends without a pause. */
static bool search_index (struct shard *self, struct queued_call *call)
{
    struct services_reply reply;
    uint64_t work;
    if (call->work > 0 || !shard_search_is_indexed (self, &call->call))
        return false;
    bool answered = attempt (self, call, SHARD_INDEX_WORK, &reply, &work);
    call_queue_worked (self->read_queue, call, work, self->now_ms);
    if (answered)
        answer (self, call, self->applied, &reply);
    return true;
}

static bool start_read (struct shard *self, struct queued_call *call)
{
    if (!call_queue_open_read (self->read_queue, call))
        return false;
    struct read_input input = input_of (self, call);
    long_read_start (call->read, &input, &self->state, &self->history, self->applied);
    call->read->writes.probe = self->writes.probe;
    call->read->writes.probe_context = self->writes.probe_context;
    return true;
}

static void run_read (struct shard *self, struct queued_call *call)
{
    struct call_queue *queue = self->read_queue;
    /* The leadership is confirmed only up to the arrival, so the time advances no further than the state has. */
    if (call->read == NULL && services_log_time (&self->state) > call->time_ms)
        call->time_ms = services_log_time (&self->state);
    if (search_index (self, call))
        return;
    if (call->read == NULL && !start_read (self, call)) {
        refuse_busy (self, call->call.token);
        dequeue (self, queue, call);
        return;
    }
    struct long_read *read = call->read;
    uint64_t before = read->work;
    self->stage = SHARD_STAGE_READ;
    bool ended = long_read_run (read, queue->budgets.slice);
    call_queue_worked (queue, call, read->work - before, self->now_ms);
    if (!ended && call->work < queue->budgets.total)
        return;
    if (!ended) {
        read->reply = (struct services_reply){.status = STATUS_FAILED_PRECONDITION,
            .reason = "TOO_MUCH_WORK",
            .message = "this read needs more work than one call may take; ask for a shorter period or a smaller page"};
    } else if (read->failed) {
        self->cause = read->cause;
        shard_guard_report (self, SHARD_STAGE_READ, &call->call, 0);
        shard_guard_reply (self, &call->call, &read->reply);
    }
    answer (self, call, read->past.index, &read->reply);
}

void shard_budget_step (struct shard *self, struct queued_call *call)
{
    maitre_assert (call->shard == self->shard);
    bool reads = shard_is_read (call->call.method);
    if (call->dropped) {
        shard_calls_refuse (self, call->call.token, STATUS_DEADLINE_EXCEEDED, "DEADLINE",
            "the call needs much work, and its time ran out; nothing was changed, try again with more time", 0);
        dequeue (self, reads ? self->read_queue : self->write_queue, call);
    } else if (reads) {
        run_read (self, call);
    } else {
        run_write (self, call);
    }
}

/* ---- the history that reads in progress need */

/* Of this shard's reads in progress, the one that began first or last; NULL if there is none. */
static struct queued_call *find_running (const struct shard *self, bool last)
{
    size_t count = self->read_queue != NULL ? self->read_queue->running_count : 0;
    for (size_t i = 0; i < count; i++) {
        struct queued_call *call = self->read_queue->running[last ? count - 1 - i : i];
        if (call->shard == self->shard)
            return call;
    }
    return NULL;
}

static void drop_history (struct shard *self, size_t most)
{
    if (self->history.bytes == 0)
        return;
    const struct queued_call *first = find_running (self, false);
    self->read_queue->history_bytes -= self->history.bytes;
    row_history_drop (&self->history, first != NULL ? first->read->past.index : UINT64_MAX, most);
    self->read_queue->history_bytes += self->history.bytes;
}

void shard_budget_row_changes (struct shard *self, struct bytes key)
{
    const struct queued_call *last = find_running (self, true);
    if (last == NULL || row_history_at (&self->history, key, last->read->past.index) != NULL ||
        PLANTED (READ_SEES_LATER_ROWS))
        return;
    drop_history (self, 2);
    self->read_queue->history_bytes -= self->history.bytes;
    row_history_add (&self->history, &self->state, key, self->applied + 1);
    self->read_queue->history_bytes += self->history.bytes;
}

void shard_budget_turn_end (struct shard *self)
{
    drop_history (self, DROPPED_EACH_TURN);
    if (self->history.bytes < CALL_QUEUE_HISTORY_BYTES_MAX / CALL_QUEUE_RUNNING_MAX ||
        self->read_queue->history_bytes < CALL_QUEUE_HISTORY_BYTES_MAX)
        return;
    struct queued_call *first = find_running (self, false);
    if (first == NULL || self->history.oldest->index <= first->read->past.index)
        return;
    refuse_busy (self, first->call.token);
    dequeue (self, self->read_queue, first);
}

void shard_budget_state_replaced (struct shard *self)
{
    for (struct queued_call *call; (call = find_running (self, false)) != NULL;)
        call_queue_close_read (self->read_queue, call);
    drop_history (self, SIZE_MAX);
}

static void remove_calls (const struct shard *self, struct call_queue *queue)
{
    for (size_t i = queue != NULL ? queue->count : 0; i-- > 0;)
        if (queue->calls[i]->shard == self->shard)
            call_queue_remove (queue, queue->calls[i]);
}

void shard_queued_drop (struct shard *self)
{
    remove_calls (self, self->read_queue);
    remove_calls (self, self->write_queue);
    drop_history (self, SIZE_MAX);
}
