#include "router/gateway/exchange/work.h"

#include "router/gateway/exchange/calls.h"
#include "schemas/runtime/assert.h"

void work_init (struct gateway *gateway)
{
    TAILQ_INIT (&gateway->work.waiting);
    gateway->work.iteration = 1;
}

void work_close (struct gateway *gateway)
{
    while (work_is_pending (gateway))
        work_tick (gateway);
    while (gateway->work.spare_count > 0)
        budget_task_destroy (&gateway->work.spare[--gateway->work.spare_count]);
}

bool work_is_idle (const struct exchange *exchange)
{
    return !exchange->work.busy && LIST_EMPTY (&exchange->calls);
}

void work_settle (struct exchange *exchange)
{
    if (exchange->response == NULL || !exchange->suspended || !work_is_idle (exchange))
        return;
    provider_queue_leave (&exchange->gateway->queue, &exchange->ticket);
    exchange->suspended = false;
    MHD_resume_connection (exchange->connection);
}

static void run_steps (void *argument)
{
    struct exchange *exchange = argument;
    while (exchange->work.first != NULL) {
        struct work_step *step = exchange->work.first;
        exchange->work.first = step->next;
        step->run (exchange, step);
        if (exchange->response != NULL) { /* freeing the rows of a failed report is long work, too */
            json_decref (exchange->collected.rows);
            exchange->collected.rows = NULL;
        }
    }
}

/* False: the exchange is paused. */
static bool run_in_task (struct exchange *exchange)
{
    struct gateway *gateway = exchange->gateway;
    struct work_scheduler *scheduler = &gateway->work;
    struct work *work = &exchange->work;
    uint8_t *room = gateway->room;
    if (work->iteration != scheduler->iteration)
        work->left = BUDGET_SLICE;
    work->iteration = scheduler->iteration;
    int64_t before = work->left;
    gateway->room = budget_task_scratch (work->task);
    bool done = budget_task_run (work->task, run_steps, exchange, &work->left);
    gateway->room = room;
    scheduler->units += (uint64_t) (before - work->left);
    if ((uint64_t) (BUDGET_SLICE - work->left) > scheduler->slice_units_max)
        scheduler->slice_units_max = (uint64_t) (BUDGET_SLICE - work->left);
    if (!done) {
        scheduler->pauses++;
        work->pauses++;
    } else if (scheduler->spare_count < WORK_LANES) {
        scheduler->spare[scheduler->spare_count++] = work->task;
        work->task = NULL;
    } else {
        budget_task_destroy (&work->task);
    }
    return done;
}

static void run_slice (struct exchange *exchange)
{
    struct work_scheduler *scheduler = &exchange->gateway->work;
    struct work *work = &exchange->work;
    if (work->task == NULL)
        work->task = scheduler->spare_count > 0 ? scheduler->spare[--scheduler->spare_count]
                                                : budget_task_new (exchange->gateway->room_size);
    scheduler->running = true;
    if (work->task == NULL) /* without memory for a stack, the steps cannot pause */
        run_steps (exchange);
    work->busy = work->task != NULL && !run_in_task (exchange);
    scheduler->running = false;
    work_settle (exchange);
}

void work_add (struct exchange *exchange, struct work_step *step)
{
    struct work_scheduler *scheduler = &exchange->gateway->work;
    struct work *work = &exchange->work;
    step->next = NULL;
    if (work->first == NULL)
        work->first = step;
    else
        work->last->next = step;
    work->last = step;
    if (work->busy)
        return;
    work->busy = true;
    if (!scheduler->running)
        run_slice (exchange);
    if (work->busy)
        TAILQ_INSERT_TAIL (&scheduler->waiting, exchange, work.waiting);
}

static void run_function (struct exchange *exchange, struct work_step *step)
{
    step->run = NULL;
    exchange->work.function (exchange);
}

void work_run (struct exchange *exchange, void (*function) (struct exchange *exchange))
{
    maitre_assert (exchange->work.own.run == NULL);
    exchange->work.function = function;
    exchange->work.own.run = run_function;
    work_add (exchange, &exchange->work.own);
}

/* Of the visitors with the fewest lanes, takes the exchange that has waited longest. NULL: none may have a lane. */
static struct exchange *take_waiting (struct work_scheduler *scheduler)
{
    struct exchange *best = NULL;
    size_t fewest = WORK_VISITOR_LANES;
    for (struct exchange *at = TAILQ_FIRST (&scheduler->waiting); at != NULL && fewest > 0;
         at = TAILQ_NEXT (at, work.waiting)) {
        size_t lanes = 0;
        for (size_t i = 0; i < WORK_LANES; i++)
            lanes += scheduler->lanes[i] != NULL && id_equal (&scheduler->lanes[i]->visitor, &at->visitor);
        if (lanes < fewest) {
            fewest = lanes;
            best = at;
        }
    }
    if (best != NULL)
        TAILQ_REMOVE (&scheduler->waiting, best, work.waiting);
    return best;
}

void work_tick (struct gateway *gateway)
{
    struct work_scheduler *scheduler = &gateway->work;
    scheduler->iteration++;
    for (size_t i = 0; i < WORK_LANES; i++) {
        scheduler->lane = (scheduler->lane + 1) % WORK_LANES;
        struct exchange **lane = &scheduler->lanes[scheduler->lane];
        if (*lane == NULL)
            *lane = take_waiting (scheduler);
        if (*lane == NULL)
            continue;
        calls_drop_if_gone (*lane);
        run_slice (*lane);
        if (!(*lane)->work.busy)
            *lane = NULL;
        return;
    }
}

bool work_is_pending (const struct gateway *gateway)
{
    for (size_t i = 0; i < WORK_LANES; i++)
        if (gateway->work.lanes[i] != NULL)
            return true;
    return !TAILQ_EMPTY (&gateway->work.waiting);
}
