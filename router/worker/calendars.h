/* Imports the calendars of portals. The worker only fetches and parses: calendar.Sync decides what a feed means.
 *
 * Module: router/worker. Thread safety: calendars_* belong to the main thread, and calendar_*_run to a pool's threads.
 *
 * A fetch is not a stored task, because the calendar's own record says when it is due. The main thread lists the due
 * calendars a page at a time, and skips those that have a job. So no calendar is fetched twice at once, and no round
 * waits for a slow portal.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDARS_H
#define MAITRED_ROUTER_WORKER_CALENDARS_H

#include "router/worker/worker.h"

/* Chooses the pool of threads. No stored task has this kind. */
#define CALENDARS_TASK_KIND ((enum maitred_task_kind) 100)

/* ---- calendars.c */

void calendars_tick (struct worker *worker, uint64_t now);
void calendars_close (struct worker *worker);
/* A calendar may have become due. */
void calendars_changed (struct worker *worker);
/* A job of no shard has ended, which may be a fetch. */
void calendars_ended (struct worker *worker, const struct job *job);

/* ---- calendar_fetch.c */

/* Fetches the calendar that the task is about, and reports the result to the cluster. */
enum task_end calendar_fetch_run (struct run *run, const struct maitred_task *task);

#endif
