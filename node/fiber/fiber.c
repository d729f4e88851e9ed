#include "node/fiber/fiber.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <ucontext.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/guard.h"

#if defined(__SANITIZE_ADDRESS__)
#define HAS_ASAN
#elif defined(__has_feature)
#if __has_feature(address_sanitizer)
#define HAS_ASAN
#endif
#endif

#ifdef HAS_ASAN
#include <sanitizer/asan_interface.h>
#endif

/* As large as a main thread's stack. Only the pages in use take memory. */
#define STACK_BYTES ((size_t) 8 * 1024 * 1024)
#define GUARD_BYTES ((size_t) 1024 * 1024)

struct side {
    ucontext_t context;
    const void *stack;
    size_t stack_bytes;
};

struct fiber {
    struct side inside, outside;
    char *memory;
    void (*function) (void *argument); /* NULL: it has returned */
    void *argument;
};

static _Thread_local struct fiber *resumed; /* makecontext cannot pass a pointer */

/* AddressSanitizer has to know which stack is in use, and which frames were abandoned. */
#ifdef HAS_ASAN
#define ANNOUNCE_SWITCH(saved, to) __sanitizer_start_switch_fiber (saved, (to)->stack, (to)->stack_bytes)
#define CONFIRM_SWITCH(saved, from) __sanitizer_finish_switch_fiber (saved, &(from)->stack, &(from)->stack_bytes)
#define FORGET_FRAMES(side) __asan_unpoison_memory_region ((side)->stack, (side)->stack_bytes)
#else
#define ANNOUNCE_SWITCH(saved, to) (void) (saved)
#define CONFIRM_SWITCH(saved, from) (void) (saved)
#define FORGET_FRAMES(side) (void) (side)
#endif

static void switch_sides (struct side *from, struct side *to)
{
    void *saved = NULL;
    struct guard *guard = guard_suspend ();
    ANNOUNCE_SWITCH (&saved, to);
    volatile bool is_back = false; /* AddressSanitizer does not support swapcontext */
    int failed = getcontext (&from->context);
    maitre_assert (failed == 0);
    if (!is_back) {
        is_back = true;
        setcontext (&to->context);
    }
    CONFIRM_SWITCH (saved, to);
    guard_resume (guard);
}

static void enter (void)
{
    struct fiber *self = resumed;
    CONFIRM_SWITCH (NULL, &self->outside);
    self->function (self->argument);
    self->function = NULL;
    fiber_pause (self);
}

struct fiber *fiber_new (void)
{
    char *memory = mmap (NULL, GUARD_BYTES + STACK_BYTES, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0);
    if (memory == MAP_FAILED)
        return NULL;
    struct fiber *self =
        mprotect (memory + GUARD_BYTES, STACK_BYTES, PROT_READ | PROT_WRITE) == 0 ? calloc (1, sizeof *self) : NULL;
    if (self == NULL) {
        munmap (memory, GUARD_BYTES + STACK_BYTES);
        return NULL;
    }
    (void) madvise (memory + GUARD_BYTES, STACK_BYTES, MADV_NOHUGEPAGE);
    self->memory = memory;
    self->inside.stack = memory + GUARD_BYTES;
    self->inside.stack_bytes = STACK_BYTES;
    return self;
}

void fiber_destroy (struct fiber **self_p)
{
    struct fiber *self = *self_p;
    if (self == NULL)
        return;
    FORGET_FRAMES (&self->inside);
    munmap (self->memory, GUARD_BYTES + STACK_BYTES);
    free (self);
    *self_p = NULL;
}

void fiber_start (struct fiber *self, void (*function) (void *argument), void *argument)
{
    FORGET_FRAMES (&self->inside);
    self->function = function;
    self->argument = argument;
    int failed = getcontext (&self->inside.context);
    maitre_assert (failed == 0);
    self->inside.context.uc_stack = (stack_t){.ss_sp = self->memory + GUARD_BYTES, .ss_size = STACK_BYTES};
    makecontext (&self->inside.context, enter, 0);
}

bool fiber_resume (struct fiber *self)
{
    maitre_assert (self->function != NULL);
    resumed = self;
    switch_sides (&self->outside, &self->inside);
    return self->function == NULL;
}

void fiber_pause (struct fiber *self)
{
    switch_sides (&self->inside, &self->outside);
}
