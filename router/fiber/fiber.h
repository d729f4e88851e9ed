/* Runs a function on a stack of its own, so that it can pause and go on later in the same thread.
 *
 * Deterministic, so pure modules may use it. Thread safety: a fiber stays in one thread. Fibers do not nest.
 *
 * Invariants
 *   1. A fiber has its own guards (guard.h): a failed check never jumps from one stack to the other.
 *   2. A paused function may be abandoned by fiber_start or fiber_destroy, so it owns nothing while it is paused.
 */
#ifndef MAITRED_ROUTER_FIBER_FIBER_H
#define MAITRED_ROUTER_FIBER_FIBER_H

#include <stddef.h>

struct fiber;

/* NULL without memory. Only the pages of the stack that are in use take any. */
struct fiber *fiber_new (size_t stack_bytes);
void fiber_destroy (struct fiber **self_p);

/* Sets the function that the next fiber_resume begins. */
void fiber_start (struct fiber *self, void (*function) (void *argument), void *argument);

/* Runs the function until it pauses or returns. True when it has returned. */
bool fiber_resume (struct fiber *self);

/* Called by the running function. */
void fiber_pause (struct fiber *self);

#endif
