/* The queue of events, and the fibers that stand for threads. */
#undef _FORTIFY_SOURCE /* its longjmp refuses to change stacks */

#include <setjmp.h>
#include <stdio.h>
#include <sys/mman.h>
#include <ucontext.h>

#include "schemas/runtime/guard.h"
#include "schemas/runtime/meter.h"
#include "test/sim/os/os.h"

#define STACK_BYTES ((size_t) 8 << 20)
#define GUARD_BYTES ((size_t) 1 << 20)

/* These exist only under AddressSanitizer, which has to know the stack that is in use. */
__attribute__ ((weak)) void __sanitizer_start_switch_fiber (void **saved, const void *stack, size_t bytes);
__attribute__ ((weak)) void __sanitizer_finish_switch_fiber (void *saved, const void **stack, size_t *bytes);
__attribute__ ((weak)) void __asan_unpoison_memory_region (const volatile void *memory, size_t bytes);

struct context {
    jmp_buf registers;
    const void *stack;
    size_t stack_bytes;
};

struct os_thread {
    struct context context;
    char *memory; /* NULL before its first run and after its end */
    struct os_process *process;
    struct os_thread *next;
    void *(*run) (void *argument);
    void *argument;
    const void *awaited;
    uint64_t ticket; /* only the event with this tag resumes it */
    bool ended;
    bool overdue; /* its event came while the process was paused */
};

struct event {
    uint64_t time_us, order, tag;
    void (*run) (void *argument, uint64_t tag);
    void *argument;
};

struct os os;
static struct context driver;
static struct event *events; /* a binary heap */
static size_t events_count, events_size;

static bool is_before (const struct event *a, const struct event *b)
{
    return a->time_us != b->time_us ? a->time_us < b->time_us : a->order < b->order;
}

void os_at (uint64_t time_us, void (*event) (void *argument, uint64_t tag), void *argument, uint64_t tag)
{
    static uint64_t order;
    struct event added = {time_us, ++order, tag, event, argument};
    os_grow (&events, &events_size, events_count, sizeof *events);
    size_t at = events_count++;
    for (; at > 0 && is_before (&added, &events[(at - 1) / 2]); at = (at - 1) / 2)
        events[at] = events[(at - 1) / 2];
    events[at] = added;
}

static struct event take_first (void)
{
    struct event first = events[0], last = events[--events_count];
    size_t at = 0;
    for (size_t child = 1; child < events_count; at = child, child = 2 * at + 1) {
        child += child + 1 < events_count && is_before (&events[child + 1], &events[child]);
        if (!is_before (&events[child], &last))
            break;
        events[at] = events[child];
    }
    events[at] = last;
    return first;
}

void os_run_until (uint64_t time_us)
{
    maitre_assert (os.thread == NULL);
    while (events_count > 0 && events[0].time_us <= time_us) {
        struct event event = take_first ();
        simulation.now_us = sim_max (simulation.now_us, event.time_us);
        event.run (event.argument, event.tag);
    }
    simulation.now_us = sim_max (simulation.now_us, time_us);
}

void os_run_for (uint64_t duration_us)
{
    os_run_until (simulation.now_us + duration_us);
}

/* ---- fibers */

static void arrive (void *saved, struct context *from)
{
    if (__sanitizer_finish_switch_fiber != NULL)
        __sanitizer_finish_switch_fiber (saved, &from->stack, &from->stack_bytes);
}

/* Keeps the thread-local variables of the production code. Only the first switch to a fiber costs a system call. */
static void switch_to (struct context *from, struct context *to, const ucontext_t *first)
{
    struct guard *guard = guard_suspend ();
    struct meter own_meter = meter;
    struct os_process *owner = os_heap_use (NULL);
    int error = errno;
    void *saved = NULL;
    if (_setjmp (from->registers) == 0) {
        if (__sanitizer_start_switch_fiber != NULL)
            __sanitizer_start_switch_fiber (&saved, to->stack, to->stack_bytes);
        if (first != NULL)
            setcontext (first);
        _longjmp (to->registers, 1);
    }
    arrive (saved, to);
    guard_resume (guard);
    meter = own_meter;
    os_heap_use (owner);
    errno = error;
}

static void enter (void)
{
    struct os_thread *self = os.thread;
    arrive (NULL, &driver);
    meter = (struct meter){.limit = METER_UNLIMITED};
    os_heap_use (self->process->owns_heap ? self->process : NULL);
    self->run (self->argument);
    self->ended = true;
    os_notify (self);
    switch_to (&self->context, &driver, NULL);
}

static void start (struct os_thread *thread)
{
    ucontext_t first;
    thread->memory = mmap (NULL, GUARD_BYTES + STACK_BYTES, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0);
    if (thread->memory == MAP_FAILED ||
        mprotect (thread->memory + GUARD_BYTES, STACK_BYTES, PROT_READ | PROT_WRITE) != 0)
        sim_fail ("there is no memory for a stack");
    getcontext (&first);
    first.uc_stack = (stack_t){.ss_sp = thread->memory + GUARD_BYTES, .ss_size = STACK_BYTES};
    first.uc_link = NULL;
    thread->context.stack = first.uc_stack.ss_sp;
    thread->context.stack_bytes = STACK_BYTES;
    makecontext (&first, enter, 0);
    switch_to (&driver, &thread->context, &first);
}

static void free_stack (struct os_thread *thread)
{
    if (thread->memory == NULL)
        return;
    if (__asan_unpoison_memory_region != NULL)
        __asan_unpoison_memory_region (thread->memory + GUARD_BYTES, STACK_BYTES);
    munmap (thread->memory, GUARD_BYTES + STACK_BYTES);
    thread->memory = NULL;
}

static void resume (void *argument, uint64_t ticket)
{
    struct os_thread *thread = argument;
    if (thread->ended || ticket != thread->ticket)
        return;
    thread->overdue = thread->process->paused;
    if (thread->overdue)
        return;
    thread->ticket++;
    os.thread = thread;
    os.process = thread->process;
    if (thread->memory == NULL)
        start (thread);
    else
        switch_to (&driver, &thread->context, NULL);
    os.thread = NULL;
    os.process = NULL;
    if (thread->ended)
        free_stack (thread);
}

static void make_runnable (struct os_thread *thread)
{
    os_at (simulation.now_us + sim_between (5, 50), resume, thread, ++thread->ticket);
}

bool os_wait (const void *address, uint64_t deadline_us)
{
    struct os_thread *self = os.thread;
    maitre_assert (self != NULL);
    self->awaited = address;
    if (deadline_us != SIM_NEVER)
        os_at (deadline_us, resume, self, self->ticket);
    switch_to (&self->context, &driver, NULL);
    bool notified = self->awaited == NULL;
    self->awaited = NULL;
    return notified;
}

void os_wake (struct os_thread *thread, const void *address)
{
    if (thread->awaited != address)
        return;
    thread->awaited = NULL;
    make_runnable (thread);
}

void os_notify (const void *address)
{
    for (struct os_thread *thread = os.process->threads; thread != NULL; thread = thread->next)
        os_wake (thread, address);
}

void os_sleep (uint64_t duration_us)
{
    os_wait (NULL, simulation.now_us + duration_us);
}

/* ---- processes */

struct os_thread *os_thread_new (struct os_process *process, void *(*run) (void *argument), void *argument)
{
    struct os_thread *thread = os_alloc (sizeof *thread);
    *thread = (struct os_thread){.process = process, .next = process->threads, .run = run, .argument = argument};
    process->threads = thread;
    make_runnable (thread);
    return thread;
}

bool os_thread_has_ended (const struct os_thread *thread)
{
    return thread->ended;
}

void os_call (struct os_process *process, void *(*run) (void *argument), void *argument)
{
    const struct os_thread *thread = os_thread_new (process, run, argument);
    while (!thread->ended) {
        if (events_count == 0)
            sim_fail ("%s waits for ever", process->name);
        os_run_until (events[0].time_us);
    }
}

struct os_process *os_process_new (uint32_t machine, const char *name)
{
    static int pid = 100;
    struct os_process *process = os_alloc (sizeof *process);
    process->machine = machine;
    process->pid = ++pid;
    snprintf (process->name, sizeof process->name, "%s", name);
    return process;
}

void os_process_pause (struct os_process *process, bool paused)
{
    process->paused = paused;
    for (struct os_thread *thread = process->threads; thread != NULL && !paused; thread = thread->next)
        if (thread->overdue)
            make_runnable (thread);
}

void os_process_kill (struct os_process *process)
{
    process->ended = true;
    for (struct os_thread *thread = process->threads; thread != NULL; thread = thread->next) {
        thread->ended = true;
        if (thread != os.thread)
            free_stack (thread);
    }
    for (int fd = 0; fd < OS_DESCRIPTORS; fd++)
        if (process->descriptors[fd] != NULL)
            os_descriptor_close (process->descriptors[fd]);
    os_heap_discard (process);
    if (process == os.process)
        switch_to (&os.thread->context, &driver, NULL);
}
