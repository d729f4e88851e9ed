/* POSIX threads on the scheduler's fibers. The first bytes of a mutex hold the thread that owns it. */
#include <pthread.h>
#include <sched.h>
#include <string.h>

#include "test/sim/os/os.h"

void os_lock (void *mutex)
{
    struct os_thread **owner = mutex;
    if (sim_chance (os.preempt_one_in))
        os_sleep (sim_below (sim_chance (20) ? 10 * SIM_MS : 200));
    if (*owner == os.thread)
        sim_fail ("%s locks a mutex twice", os.process->name);
    while (*owner != NULL)
        os_wait (mutex, SIM_NEVER);
    *owner = os.thread;
}

void os_unlock (void *mutex)
{
    struct os_thread **owner = mutex;
    if (*owner != os.thread)
        sim_fail ("%s unlocks a mutex that it does not hold", os.process->name);
    *owner = NULL;
    os_notify (mutex);
}

SIMULATED (int, pthread_mutex_init, pthread_mutex_t *mutex, const pthread_mutexattr_t *attributes UNUSED)
{
    memset (mutex, 0, sizeof *mutex);
    return 0;
}

SIMULATED (int, pthread_mutex_destroy, pthread_mutex_t *mutex)
{
    maitre_assert (*(struct os_thread **) mutex == NULL);
    return 0;
}

SIMULATED (int, pthread_mutex_lock, pthread_mutex_t *mutex)
{
    os_lock (mutex);
    return 0;
}

SIMULATED (int, pthread_mutex_trylock, pthread_mutex_t *mutex)
{
    struct os_thread **owner = (struct os_thread **) mutex;
    if (*owner != NULL)
        return EBUSY;
    *owner = os.thread;
    return 0;
}

SIMULATED (int, pthread_mutex_unlock, pthread_mutex_t *mutex)
{
    os_unlock (mutex);
    return 0;
}

static int wait_until (pthread_cond_t *condition, pthread_mutex_t *mutex, uint64_t deadline_us)
{
    os_unlock (mutex);
    bool notified = os_wait (condition, deadline_us);
    os_lock (mutex);
    return notified ? 0 : ETIMEDOUT;
}

SIMULATED (int, pthread_cond_wait, pthread_cond_t *condition, pthread_mutex_t *mutex)
{
    return wait_until (condition, mutex, SIM_NEVER);
}

/* The node's conditions use the monotonic clock. */
SIMULATED (int, pthread_cond_timedwait, pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *time)
{
    return wait_until (condition, mutex, os_deadline_at (time));
}

SIMULATED (int, pthread_cond_broadcast, pthread_cond_t *condition)
{
    os_notify (condition);
    return 0;
}

/* POSIX lets a signal wake more than one thread. */
SIMULATED (int, pthread_cond_signal, pthread_cond_t *condition)
{
    return simulated_pthread_cond_broadcast (condition);
}

SIMULATED (int, pthread_create, pthread_t *thread, const pthread_attr_t *attributes UNUSED, void *(*run) (void *),
    void *argument)
{
    *thread = (pthread_t) os_thread_new (os.process, run, argument);
    return 0;
}

SIMULATED (int, pthread_join, pthread_t thread, void **result)
{
    maitre_assert (result == NULL);
    while (!os_thread_has_ended ((struct os_thread *) thread))
        os_wait ((struct os_thread *) thread, SIM_NEVER);
    return 0;
}

/* Processes share static variables. What the node does once only configures libraries that are simulated. */
SIMULATED (int, pthread_once, pthread_once_t *once, void (*run) (void))
{
    if (*once == PTHREAD_ONCE_INIT) {
        (*once)++;
        run ();
    }
    return 0;
}

SIMULATED (int, pthread_setname_np, pthread_t thread UNUSED, const char *name UNUSED)
{
    return 0;
}

SIMULATED (int, sched_yield, void)
{
    os_sleep (sim_below (50));
    return 0;
}
