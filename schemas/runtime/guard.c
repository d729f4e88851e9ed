#include "schemas/runtime/guard.h"

#include <setjmp.h>
#include <stddef.h>

struct guard {
    jmp_buf exit;
    struct guard *outer;
    struct guard_failure *failure;
};

static thread_local struct guard *current;

bool guard_run (void (*function) (void *argument), void *argument, struct guard_failure *failure)
{
    struct guard guard;
    guard.outer = current;
    guard.failure = failure;
    if (setjmp (guard.exit) != 0) {
        current = guard.outer;
        return false;
    }
    current = &guard;
    function (argument);
    current = guard.outer;
    return true;
}

void guard_fail (struct guard_failure failure)
{
    if (current == NULL)
        return;
    *current->failure = failure;
    longjmp (current->exit, 1);
}

struct guard *guard_suspend (void)
{
    struct guard *guard = current;
    current = NULL;
    return guard;
}

void guard_resume (struct guard *guard)
{
    current = guard;
}
