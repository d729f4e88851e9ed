#include "router/gateway/budget/budget.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "router/fiber/fiber.h"
#include "schemas/runtime/assert.h"

#define STACK_BYTES ((size_t) 2 << 20) /* jansson's parser recurses up to 2,048 levels */
#define COPY_BYTES 65536

struct budget_task {
    struct fiber *fiber;
    uint8_t *scratch; /* only pages that are used cost anything */
    size_t scratch_bytes;
    bool is_paused;
};

thread_local int64_t budget_left;
static thread_local struct budget_task *running;

void budget_pause (void)
{
    if (running != NULL)
        fiber_pause (running->fiber);
    else
        budget_left = INT64_MAX;
}

struct budget_task *budget_task_new (size_t scratch_bytes)
{
    struct budget_task *task = calloc (1, sizeof *task);
    if (task == NULL)
        return NULL;
    task->fiber = fiber_new (STACK_BYTES);
    task->scratch_bytes = scratch_bytes > 0 ? scratch_bytes : 1;
    task->scratch =
        mmap (NULL, task->scratch_bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (task->fiber == NULL || task->scratch == MAP_FAILED)
        budget_task_destroy (&task);
    else
        (void) madvise (task->scratch, task->scratch_bytes, MADV_NOHUGEPAGE);
    return task;
}

void budget_task_destroy (struct budget_task **task)
{
    if (*task == NULL)
        return;
    maitre_assert (!(*task)->is_paused);
    if ((*task)->scratch != MAP_FAILED)
        munmap ((*task)->scratch, (*task)->scratch_bytes);
    fiber_destroy (&(*task)->fiber);
    free (*task);
    *task = NULL;
}

uint8_t *budget_task_scratch (const struct budget_task *task)
{
    return task->scratch;
}

bool budget_task_run (struct budget_task *task, void (*function) (void *), void *argument, int64_t *left)
{
    maitre_assert (running == NULL);
    if (!task->is_paused)
        fiber_start (task->fiber, function, argument);
    running = task;
    budget_left = *left;
    task->is_paused = !fiber_resume (task->fiber);
    *left = budget_left;
    running = NULL;
    return !task->is_paused;
}

void budget_copy (void *to, const void *from, size_t len)
{
    for (size_t at = 0; at < len; at += COPY_BYTES) {
        size_t part = len - at < COPY_BYTES ? len - at : COPY_BYTES;
        memcpy ((uint8_t *) to + at, (const uint8_t *) from + at, part);
        budget_spend (part);
    }
}

static void *counted_malloc (size_t size)
{
    budget_spend (BUDGET_ALLOCATION + size / 2);
    return malloc (size);
}

static void counted_free (void *memory)
{
    free (memory);
    budget_spend (BUDGET_ALLOCATION);
}

void budget_count_json (void)
{
    json_set_alloc_funcs (counted_malloc, counted_free);
}
