/* Tasks for maitre-worker: whatever has to be told to, or asked of, somebody outside. No node ever waits for that.
 *
 * Room: node/services/messaging/work, pure; internal to the services. Ownership: as service_call.h says.
 *
 * A task comes from the entry that needs it (work_add), or from the worker, which reads the shard's feed and saves how far it is together with
 * the tasks that it made of it. The worker does them, and saves what became of them. So each is done at least once, whoever dies; what
 * must not happen twice outside carries a key made of the task.
 *
 * Invariants (work_recount)
 *   1. TABLE_TASK holds mark.tasks rows, TABLE_TASK_DEAD mark.dead; a task is in one of them.
 *   2. A save that does not name the present version changes nothing: of two workers that both believe to lead, one does the work.
 *   3. At most one worker has the lease at any log time of the system shard.
 */
#ifndef MAITRED_NODE_SERVICES_WORK_WORK_H
#define MAITRED_NODE_SERVICES_WORK_WORK_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/work.h"

#define WORK_TASKS_MAX 4096 /* of a shard, to be done */
#define WORK_DEAD_MAX 1000  /* given up: work_dead.c */
#define WORK_HOOKS_MAX 1000 /* of a shard */
#define WORK_SHARE_TASKS 300
#define WORK_HOOKS_OF_ONE_MAX 8

/* For a handler that needs something outside: puts the task (kind, about and data are the caller's, the rest is filled in) and lets the worker
 * know. About zero: itself. False after refusing with TOO_MANY_TASKS, then nothing was put. */
bool work_add (struct service_call *call, const struct id *provider, struct task *task);

/* Publishes the event of work_add without adding a task, for a caller that must not reveal whether there is one. */
void work_add_nothing (struct service_call *call, const struct id *provider);

/* Stores an abandoned task as it is, in place of any task with its id. */
void work_add_dead (struct service_call *call, const struct task *task);
void work_remove (struct service_call *call, const struct id *task);
/* Removes the abandoned mails about this account. */
void work_remove_dead_of (struct service_call *call, const struct id *user);

/* A retry of such a task refunds money (billing/pay_calls/pay_lost.c), so it is similar to no other task. */
static inline bool work_is_lost_payment (const struct task *task)
{
    return task->kind == TASK_KIND_PAYMENT && task->has_data && task->data.len > 0;
}

/* The number of waiting tasks of this kind whose data begins so. It reads them all, at most WORK_TASKS_MAX. */
uint64_t work_count_waiting (
    struct service_call *call, uint64_t kind, const struct id *about /* NULL: any */, struct bytes data);

/* For the leader, before it proposes a call that adds `more` tasks. In a table that is more than half full, a provider may
 * have WORK_SHARE_TASKS of a kind; refuses with TOO_MANY_TASKS beyond that. It may read every waiting task. */
void work_check_share (struct service_call *call, const struct id *provider, uint64_t kind, size_t more);

/* All zeros if the shard has none yet. */
struct work_mark work_load_mark (struct service_call *call);

/* False after refusing: work_lead, open and save are the worker's. */
bool work_is_worker (struct service_call *call);

/* False after refusing: the owner sees what concerns the provider, operators see all (NULL). */
bool work_may_list (struct service_call *call, const struct id *provider);

/* Retries the events that were abandoned unsent because the webhook had stopped. False after refusing with
 * TOO_MANY_TASKS; then nothing was changed. */
bool work_retry_missed (struct service_call *call, const struct hook *hook);

/* Removes the dead tasks beyond WORK_DEAD_MAX. */
void work_dead_trim (struct service_call *call, struct work_mark *mark);

service_apply work_lead_apply, work_save_apply, work_retry_apply, hook_put_apply, hook_remove_apply, hook_disable_apply;
service_apply work_open_read, work_list_read, work_failed_mails_read, hook_list_read;
service_prepare work_retry_prepare;

service_recount work_recount;

#endif
