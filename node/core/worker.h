/* Threads beside the reactor's: the log and file writers, the flusher, the scrubber and the password workers.
 *
 * Room: node/core. Ownership: the reactor starts and stops them; what they share with it lies beside their struct worker,
 * under its lock. They never touch anything else of the node but what any thread may use (the store, the identity's keys).
 *
 * Both sides wait on `wake` and say by worker_notify that something is done: event_fd wakes the reactor's poll.
 */
#ifndef MAITRED_NODE_CORE_WORKER_H
#define MAITRED_NODE_CORE_WORKER_H

#include <pthread.h>
#include <stdint.h>
#include <time.h>

#include "schemas/runtime/status.h"

#define WORKER_THREADS_MAX 8

struct worker {
    pthread_t threads[WORKER_THREADS_MAX];
    uint32_t threads_count;
    pthread_mutex_t lock;
    pthread_cond_t wake; /* by the monotonic clock */
    bool started;
    bool stop;    /* under lock: the threads return */
    int event_fd; /* for the reactor */
};

/* Starts the threads; each runs `run (argument)` until worker->stop. RESOURCE_EXHAUSTED: those that did start are stopped by
 * worker_stop. */
WARN_UNUSED enum status worker_start (
    struct worker *worker, const char *name, uint32_t threads, void *(*run) (void *), void *argument);

/* Waits for the threads to return. Nothing, where worker_start never was. */
void worker_stop (struct worker *worker);

/* The time `ns` from now, for a timed wait on `wake`. */
struct timespec worker_deadline (uint64_t ns);

/* By a thread: wakes the reactor. */
void worker_notify (struct worker *worker);

/* By the reactor: true when a thread has notified it since the last time. */
bool worker_notified (struct worker *worker);

#endif
