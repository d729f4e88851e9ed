/* The list of dead tasks is shared by the providers of a shard. Whoever has the most of them loses their oldest.
 * Lost payments go last, because nothing else records them. */
#include "node/services/messaging/work/work.h"

#include <stdlib.h>

#define FOUND_MAX (WORK_DEAD_MAX + WORK_SAVE_REQUEST_TASKS_COUNT_MAX)

struct dead_task {
    struct id provider, task;
    size_t newer; /* how many of its provider's are newer */
    bool is_lost_payment;
};

struct dead_list {
    struct service_call *call;
    struct dead_task *tasks;
    size_t count;
};

static bool collect_visit (void *argument, struct bytes key, struct bytes value)
{
    struct dead_list *list = argument;
    size_t mark = list->call->arena->used;
    struct task task;
    (void) key;
    if (!service_read_value (list->call, value, &task_type, &task))
        return false;
    list->tasks[list->count++] = (struct dead_task){
        .provider = task.provider, .task = task.task, .is_lost_payment = work_is_lost_payment (&task)};
    list->call->arena->used = mark;
    return list->count < FOUND_MAX;
}

static int by_provider_newest_first (const void *left, const void *right)
{
    const struct dead_task *a = left, *b = right;
    int order = id_compare (&a->provider, &b->provider);
    return order != 0 ? order : id_compare (&b->task, &a->task);
}

static int by_order_of_removal (const void *left, const void *right)
{
    const struct dead_task *a = left, *b = right;
    if (a->is_lost_payment != b->is_lost_payment)
        return a->is_lost_payment ? 1 : -1;
    return a->newer != b->newer ? (a->newer > b->newer ? -1 : 1) : id_compare (&a->task, &b->task);
}

void work_dead_trim (struct service_call *call, struct work_mark *mark)
{
    if (mark->dead <= WORK_DEAD_MAX)
        return;
    struct dead_list list = {.call = call, .tasks = service_alloc (call, FOUND_MAX * sizeof *list.tasks)};
    struct key from = key_table (TABLE_TASK_DEAD), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, collect_visit, &list);
    qsort (list.tasks, list.count, sizeof *list.tasks, by_provider_newest_first);
    for (size_t i = 1; i < list.count; i++)
        if (id_equal (&list.tasks[i].provider, &list.tasks[i - 1].provider))
            list.tasks[i].newer = list.tasks[i - 1].newer + 1;
    qsort (list.tasks, list.count, sizeof *list.tasks, by_order_of_removal);
    for (size_t i = 0; i < list.count && mark->dead > WORK_DEAD_MAX; i++, mark->dead--) {
        struct key key = key_entity (TABLE_TASK_DEAD, &list.tasks[i].task);
        service_remove (call, &key);
    }
}
