#include "router/fiber/fiber.h"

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

#define GUARD_BYTES ((size_t) 1024 * 1024)

struct side {
    ucontext_t context;
    const void *stack;
    size_t stack_bytes;
    void *jump[5]; /* of __builtin_setjmp */
    bool has_jump;
};

struct fiber {
    struct side inside, outside;
    char *memory;
    size_t stack_bytes;
    bool has_entered;                  /* its stack has the frame of `enter`, which runs one function after the other */
    void (*function) (void *argument); /* NULL: it has returned */
    void *argument;
};

static thread_local struct fiber *resumed; /* makecontext cannot pass a pointer */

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

#if defined(__x86_64__) && !defined(__CET__) && !defined(__clang__) && !defined(HAS_ASAN) &&                           \
    !defined(__SANITIZE_THREAD__)
/* This saves the system calls for the signal mask. It would not work with shadow stacks (CET).
 * noipa keeps gcc from assuming that no other code runs during the call. */
__attribute__ ((noipa)) static void jump_to (struct side *to)
{
    if (to->has_jump)
        __builtin_longjmp (to->jump, 1);
    setcontext (&to->context);
}

__attribute__ ((noipa)) static void switch_stacks (struct side *from, struct side *to)
{
    from->has_jump = true;
    if (__builtin_setjmp (from->jump) == 0)
        jump_to (to);
}
#elif defined(HAS_ASAN)
/* AddressSanitizer does not support swapcontext. */
static void switch_stacks (struct side *from, struct side *to)
{
    volatile bool is_back = false;
    int failed = getcontext (&from->context);
    maitre_assert (failed == 0);
    if (!is_back) {
        is_back = true;
        setcontext (&to->context);
    }
}
#else
static void switch_stacks (struct side *from, struct side *to)
{
    int failed = swapcontext (&from->context, &to->context);
    maitre_assert (failed == 0);
}
#endif

static void switch_sides (struct side *from, struct side *to)
{
    void *saved = NULL;
    struct guard *guard = guard_suspend ();
    ANNOUNCE_SWITCH (&saved, to);
    switch_stacks (from, to);
    CONFIRM_SWITCH (saved, to);
    guard_resume (guard);
}

static void enter (void)
{
    struct fiber *self = resumed;
    CONFIRM_SWITCH (NULL, &self->outside);
    for (self->has_entered = true; self->function != NULL; fiber_pause (self)) {
        self->function (self->argument);
        self->function = NULL;
    }
}

struct fiber *fiber_new (size_t stack_bytes)
{
    char *memory = mmap (
        NULL, GUARD_BYTES + stack_bytes, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK | MAP_NORESERVE, -1, 0);
    if (memory == MAP_FAILED)
        return NULL;
    struct fiber *self =
        mprotect (memory + GUARD_BYTES, stack_bytes, PROT_READ | PROT_WRITE) == 0 ? calloc (1, sizeof *self) : NULL;
    if (self == NULL) {
        munmap (memory, GUARD_BYTES + stack_bytes);
        return NULL;
    }
    (void) madvise (memory + GUARD_BYTES, stack_bytes, MADV_NOHUGEPAGE);
    self->memory = memory;
    self->inside.stack = memory + GUARD_BYTES;
    self->inside.stack_bytes = self->stack_bytes = stack_bytes;
    return self;
}

void fiber_destroy (struct fiber **self_p)
{
    struct fiber *self = *self_p;
    if (self == NULL)
        return;
    FORGET_FRAMES (&self->inside);
    munmap (self->memory, GUARD_BYTES + self->stack_bytes);
    free (self);
    *self_p = NULL;
}

static void reset_stack (struct fiber *self)
{
    FORGET_FRAMES (&self->inside);
    int failed = getcontext (&self->inside.context);
    maitre_assert (failed == 0);
    self->inside.context.uc_stack = (stack_t){.ss_sp = self->memory + GUARD_BYTES, .ss_size = self->stack_bytes};
    makecontext (&self->inside.context, enter, 0);
    self->inside.has_jump = self->has_entered = false;
}

void fiber_start (struct fiber *self, void (*function) (void *argument), void *argument)
{
    if (!self->has_entered || self->function != NULL)
        reset_stack (self);
    self->function = function;
    self->argument = argument;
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
