/* The worker's /metrics, /livez and /readyz.
 *
 * Module: router/worker. Thread safety: the main thread alone. Without --metrics, worker->monitor is NULL and these
 * functions do nothing.
 */
#ifndef MAITRED_ROUTER_WORKER_MONITOR_H
#define MAITRED_ROUTER_WORKER_MONITOR_H

#include "router/worker/worker.h"

/* Listens at the address of --metrics. Returns NULL, or what is wrong. */
const char *monitor_init (struct worker *worker);
void monitor_close (struct worker *worker);

/* Counts an attempt that has ended, after it was decided whether its task is abandoned. */
void monitor_count (struct worker *worker, const struct job *job);
/* Counts a task that overflow.c has abandoned. */
void monitor_count_overflow (struct worker *worker, const struct job *job);

/* Call it in every loop iteration. */
void monitor_tick (struct worker *worker, uint64_t now);

#endif
