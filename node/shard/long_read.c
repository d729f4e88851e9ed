#include "node/shard/long_read.h"

#include <stdlib.h>

#include "router/fiber/fiber.h"
#include "schemas/runtime/meter.h"

#define STACK_BYTES ((size_t) 8 * 1024 * 1024) /* as large as a main thread's */

struct long_read *long_read_new (size_t arena_bytes)
{
    struct long_read *self = malloc (sizeof *self + arena_bytes);
    if (self == NULL)
        return NULL;
    *self = (struct long_read){.fiber = fiber_new (STACK_BYTES)};
    arena_init (&self->arena, self + 1, arena_bytes);
    overlay_init (&self->writes, &self->past.state);
    self->writes.metered = true;
    if (self->fiber == NULL)
        long_read_destroy (&self);
    return self;
}

void long_read_destroy (struct long_read **self_p)
{
    struct long_read *self = *self_p;
    if (self == NULL)
        return;
    past_state_close (&self->past);
    overlay_close (&self->writes);
    fiber_destroy (&self->fiber);
    free (self);
    *self_p = NULL;
}

static void execute (void *argument)
{
    struct long_read *self = argument;
    machine_read (&self->input, &self->writes.state, &self->arena, &self->reply);
}

static void execute_guarded (void *argument)
{
    struct long_read *self = argument;
    self->failed = !guard_run (execute, self, &self->cause);
}

void long_read_start (struct long_read *self, const struct read_input *input, struct state *state,
    struct row_history *history, uint64_t index)
{
    self->input = *input;
    self->work = 0;
    arena_reset (&self->arena);
    past_state_init (&self->past, state, history, index);
    fiber_start (self->fiber, execute_guarded, self);
}

static void pause_read (void *fiber)
{
    fiber_pause (fiber);
}

bool long_read_run (struct long_read *self, uint64_t work)
{
    uint64_t mark = meter_begin (work, pause_read, self->fiber);
    bool ended = fiber_resume (self->fiber);
    self->work += meter_end (mark);
    return ended;
}

void long_read_stop (struct long_read *self)
{
    overlay_drop (&self->writes, UINT64_MAX);
    past_state_close (&self->past);
}
