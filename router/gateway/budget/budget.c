#include "router/gateway/budget/budget.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <ucontext.h>

#include "schemas/runtime/assert.h"

#if defined(__SANITIZE_ADDRESS__)
#define BUDGET_SANITIZED
#elif defined(__has_feature)
#if __has_feature(address_sanitizer)
#define BUDGET_SANITIZED
#endif
#endif
#ifdef BUDGET_SANITIZED
#include <sanitizer/asan_interface.h>
#endif

#define GUARD_BYTES ((size_t) 1 << 20)
#define STACK_BYTES ((size_t) 2 << 20) /* jansson's parser recurses up to 2,048 levels */
#define COPY_BYTES 65536

/* Where the code on one stack continues. */
struct stack {
    ucontext_t context;
    void *jump[5]; /* of __builtin_setjmp */
    bool has_jump;
};

struct budget_task {
    struct stack own, caller;
    uint8_t *memory; /* the guard, the stack and the scratch space; only pages that are used cost anything */
    size_t bytes;
    void (*function) (void *); /* NULL: it has returned */
    void *argument;
};

_Thread_local int64_t budget_left;
static _Thread_local struct budget_task *running;

#ifdef BUDGET_SANITIZED
/* AddressSanitizer must be notified of each change of stack, and warns about any use of swapcontext. */
static void enter_stack (void *fake_stack, struct stack *previous)
{
    const void *bottom;
    __sanitizer_finish_switch_fiber (fake_stack, &bottom, &previous->context.uc_stack.ss_size);
    previous->context.uc_stack.ss_sp = (void *) (uintptr_t) bottom;
}

static void switch_stack (struct stack *from, struct stack *to)
{
    volatile bool back = false;
    void *fake_stack;
    __sanitizer_start_switch_fiber (&fake_stack, to->context.uc_stack.ss_sp, to->context.uc_stack.ss_size);
    getcontext (&from->context);
    if (!back) {
        back = true;
        setcontext (&to->context);
    }
    enter_stack (fake_stack, to);
}
#elif defined(__x86_64__) && !defined(__CET__) && !defined(__clang__) && !defined(__SANITIZE_THREAD__)
/* This saves the system call of swapcontext, four times a request. It would not work with shadow stacks (CET).
 * noipa keeps gcc from assuming that no other code runs during the call. */
__attribute__ ((noipa)) static void jump_to (struct stack *to)
{
    if (to->has_jump)
        __builtin_longjmp (to->jump, 1);
    setcontext (&to->context);
}

__attribute__ ((noipa)) static void switch_stack (struct stack *from, struct stack *to)
{
    from->has_jump = true;
    if (__builtin_setjmp (from->jump) == 0)
        jump_to (to);
}
#else
static void switch_stack (struct stack *from, struct stack *to)
{
    swapcontext (&from->context, &to->context);
}
#endif

#ifndef BUDGET_SANITIZED
#define enter_stack(fake_stack, previous) ((void) 0)
#define ASAN_UNPOISON_MEMORY_REGION(memory, bytes) ((void) 0)
#endif

void budget_pause (void)
{
    if (running != NULL)
        switch_stack (&running->own, &running->caller);
    else
        budget_left = INT64_MAX;
}

static void task_main (void)
{
    enter_stack (NULL, &running->caller);
    while (running != NULL) {
        running->function (running->argument);
        running->function = NULL;
        budget_pause ();
    }
}

static bool prepare_stack (struct budget_task *task)
{
    if (mprotect (task->memory, GUARD_BYTES, PROT_NONE) != 0 || getcontext (&task->own.context) != 0)
        return false;
    (void) madvise (task->memory, task->bytes, MADV_NOHUGEPAGE);
    task->own.context.uc_stack = (stack_t){.ss_sp = task->memory + GUARD_BYTES, .ss_size = STACK_BYTES};
    makecontext (&task->own.context, task_main, 0);
    return true;
}

struct budget_task *budget_task_new (size_t scratch_bytes)
{
    struct budget_task *task = calloc (1, sizeof *task);
    if (task == NULL)
        return NULL;
    task->bytes = GUARD_BYTES + STACK_BYTES + scratch_bytes;
    task->memory = mmap (NULL, task->bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (task->memory == MAP_FAILED || !prepare_stack (task))
        budget_task_destroy (&task);
    return task;
}

void budget_task_destroy (struct budget_task **task)
{
    if (*task == NULL)
        return;
    maitre_assert ((*task)->function == NULL);
    if ((*task)->memory != MAP_FAILED) {
        ASAN_UNPOISON_MEMORY_REGION ((*task)->memory + GUARD_BYTES, STACK_BYTES);
        munmap ((*task)->memory, (*task)->bytes);
    }
    free (*task);
    *task = NULL;
}

uint8_t *budget_task_scratch (const struct budget_task *task)
{
    return task->memory + GUARD_BYTES + STACK_BYTES;
}

bool budget_task_run (struct budget_task *task, void (*function) (void *), void *argument, int64_t *left)
{
    maitre_assert (running == NULL);
    task->function = function;
    task->argument = argument;
    running = task;
    budget_left = *left;
    switch_stack (&task->caller, &task->own);
    *left = budget_left;
    running = NULL;
    return task->function == NULL;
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
