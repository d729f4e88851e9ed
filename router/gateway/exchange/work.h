/* Shares the gateway's thread between requests. All code of a request runs here, as steps: its beginning, and the
 * handling of each reply of the cluster (exchange/calls.h).
 *
 * Thread safety: none.
 *
 * Invariants
 *  1. The steps of one exchange run in order, and never overlap.
 *  2. An exchange that needs more than BUDGET_SLICE in one loop iteration is paused, and waits for a lane.
 *  3. Each loop iteration gives one slice to one lane. The lanes bound the memory of half-made responses, and one
 *     visitor has at most WORK_VISITOR_LANES of them.
 *  4. An exchange stays suspended in libmicrohttpd, and therefore alive, until it is idle and has its response.
 */
#ifndef MAITRED_ROUTER_GATEWAY_EXCHANGE_WORK_H
#define MAITRED_ROUTER_GATEWAY_EXCHANGE_WORK_H

#include <sys/queue.h>

#include "router/gateway/budget/budget.h"

#define WORK_LANES 4
#define WORK_VISITOR_LANES 2

struct exchange;
struct gateway;

struct work_step {
    void (*run) (struct exchange *exchange, struct work_step *step);
    struct work_step *next;
};

/* Of an exchange. All zero at first. */
struct work {
    struct work_step *first, *last;
    struct work_step own; /* of work_run */
    void (*function) (struct exchange *exchange);
    struct budget_task *task;
    TAILQ_ENTRY (exchange) waiting;
    uint64_t iteration; /* that `left` is for */
    int64_t left;
    uint32_t pauses;
    bool busy; /* it runs, waits for a lane, or has one */
};

/* Of the gateway. */
struct work_scheduler {
    TAILQ_HEAD (, exchange) waiting;
    struct exchange *lanes[WORK_LANES];
    size_t lane; /* that had the last slice */
    struct budget_task *spare[WORK_LANES];
    size_t spare_count;
    uint64_t iteration;
    bool running;
    uint64_t units, pauses, slice_units_max; /* for the metrics */
};

void work_init (struct gateway *gateway);
/* Finishes all steps. */
void work_close (struct gateway *gateway);

/* Runs a step now, or as soon as the invariants allow. The step is borrowed until it begins. */
void work_add (struct exchange *exchange, struct work_step *step);
/* The same for a function. Precondition: the previous one has begun. */
void work_run (struct exchange *exchange, void (*function) (struct exchange *exchange));

/* Whether the exchange has neither steps nor calls. */
bool work_is_idle (const struct exchange *exchange);
/* Sends a response that was made outside the exchange's own steps. */
void work_settle (struct exchange *exchange);

/* Call it once in each loop iteration, and do not sleep while work is pending. */
void work_tick (struct gateway *gateway);
bool work_is_pending (const struct gateway *gateway);

#endif
