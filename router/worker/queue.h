/* The jobs that wait for the threads of one kind, and the rule by which providers and destinations share the threads.
 *
 * Module: router/worker. Thread safety: none; its user locks. The queue owns no job.
 *
 * A job's load is the number of running jobs of its provider, plus the number of those with its destination.
 *
 * Invariants
 *   1. A job starts only if its load is below the number of free threads. So nobody holds more than half of the threads
 *      that the others leave, and the last thread is kept for somebody who has none.
 *   2. The job with the lowest load starts first, and equals take turns.
 *   3. Jobs with the same provider, webhook and destination start in the order in which they were added.
 */
#ifndef MAITRED_ROUTER_WORKER_QUEUE_H
#define MAITRED_ROUTER_WORKER_QUEUE_H

#include "router/worker/worker.h"

/* Empty if all but `threads` is zero. An empty queue holds no memory. */
struct queue {
    unsigned threads, running_count;
    struct job *running;
    struct queue_lane *lanes;
};

/* For job.destination: the same number for all URLs with one host and port, and never 0. */
uint64_t queue_destination (const char *url);

/* False: no memory. */
bool queue_add (struct queue *queue, struct job *job);
/* False: the job does not wait here. */
bool queue_remove (struct queue *queue, const struct job *job);
/* The next job, which counts as running until queue_finish; NULL: none may start. */
struct job *queue_start (struct queue *queue);
void queue_finish (struct queue *queue, const struct job *job);

#endif
