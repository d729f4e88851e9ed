/* Runs a function so that a failed assertion in it ends that function instead of the process.
 *
 * Pure. Thread safety: each thread has its own guards. They nest, and the innermost one catches the failure.
 *
 * Invariants
 *   1. Guarded code is abandoned where it fails. It must own no heap memory, lock or file, and change only what its caller
 *      can discard.
 *   2. Other code that it calls (storage, for example) runs between guard_suspend and guard_resume. A failure there still
 *      ends the process.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_GUARD_H
#define MAITRED_SCHEMAS_RUNTIME_GUARD_H

/* The check that failed. The texts are static. */
struct guard_failure {
    const char *check;
    const char *file;
    int line;
};

struct guard;

/* Returns true when function (argument) returned. Otherwise fills *failure. */
bool guard_run (void (*function) (void *argument), void *argument, struct guard_failure *failure);

/* Abandons the guarded function. Returns only if this thread is not in one. A handler of a synchronous signal may call it if
 * it was installed with SA_NODEFER. */
void guard_fail (struct guard_failure failure);

struct guard *guard_suspend (void);
void guard_resume (struct guard *guard);

#endif
