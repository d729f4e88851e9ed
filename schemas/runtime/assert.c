#include "schemas/runtime/assert.h"

#include <stdio.h>
#include <stdlib.h>

#include "schemas/runtime/guard.h"

void maitre_assert_failed (const char *condition, const char *file, int line)
{
    guard_fail ((struct guard_failure){condition, file, line});
    fprintf (stderr, "maitred: %s:%d: assertion failed: %s\n", file, line, condition);
    fflush (stderr);
    abort ();
}
