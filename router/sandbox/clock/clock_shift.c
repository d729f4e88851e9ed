#include "router/sandbox/clock/clock_shift.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <unistd.h>

#define NS INT64_C (1000000000)
#define CONDITION_IS_MONOTONIC 2U /* glibc's bit in __wrefs */

static int (*real_clock) (clockid_t clock, struct timespec *time);
static int (*real_wait) (pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *until);
static int (*real_clock_wait) (
    pthread_cond_t *condition, pthread_mutex_t *mutex, clockid_t clock, const struct timespec *until);

/* POSIX gives dlsym as the way to functions; ISO C knows no cast from its void *. */
void clock_shift_find (void *function, const char *name)
{
    /* Only this function can have two versions. A failed lookup allocates memory, which deadlocks an allocator that is just
     * asking for the time, as AddressSanitizer's does. */
    void *symbol = strcmp (name, "pthread_cond_timedwait") == 0 ? dlvsym (RTLD_NEXT, name, "GLIBC_2.3.2") : NULL;
    if (symbol == NULL)
        symbol = dlsym (RTLD_NEXT, name);
    memcpy (function, &symbol, sizeof symbol);
}

void *clock_shift_map (const char *variable, size_t size)
{
    const char *path = getenv (variable);
    int fd = path == NULL ? -1 : open (path, O_RDWR | O_CLOEXEC);
    if (fd < 0)
        return NULL;
    void *mapped = mmap (NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    close (fd);
    return mapped != MAP_FAILED ? mapped : NULL;
}

static void prepare_clock (void)
{
    if (real_clock == NULL)
        clock_shift_find (&real_clock, "clock_gettime");
}

/* Both are also called on demand, because other libraries' constructors may run first. */
__attribute__ ((constructor)) static void prepare (void)
{
    prepare_clock ();
    if (real_clock_wait != NULL)
        return;
    clock_shift_find (&real_wait, "pthread_cond_timedwait");
    clock_shift_find (&real_clock_wait, "pthread_cond_clockwait");
}

static void shift (struct timespec *time, int64_t by_ns)
{
    int64_t ns = time->tv_nsec + by_ns % NS + NS;
    *time = (struct timespec){.tv_sec = time->tv_sec + by_ns / NS + ns / NS - 1, .tv_nsec = ns % NS};
}

static int64_t ahead_ns (clockid_t clock, const struct timespec *real)
{
    if (clock == CLOCK_REALTIME_COARSE)
        clock = CLOCK_REALTIME;
    if (clock != CLOCK_REALTIME && clock != CLOCK_BOOTTIME && clock != CLOCK_MONOTONIC)
        return 0;
    return clock_shift_ns (clock, (int64_t) real->tv_sec * NS + real->tv_nsec);
}

CLOCK_SHIFT_EXPORT int clock_gettime (clockid_t clock, struct timespec *time)
{
    prepare_clock ();
    int status = real_clock (clock, time);
    if (status == 0)
        shift (time, ahead_ns (clock, time));
    return status;
}

CLOCK_SHIFT_EXPORT int gettimeofday (struct timeval *restrict value, void *restrict zone)
{
    struct timespec time = {0};
    int status = clock_gettime (CLOCK_REALTIME, &time);
    *value = (struct timeval){.tv_sec = time.tv_sec, .tv_usec = time.tv_nsec / 1000};
    if (zone != NULL)
        memset (zone, 0, sizeof (struct timezone));
    return status;
}

CLOCK_SHIFT_EXPORT time_t time (time_t *out)
{
    struct timespec time = {0};
    clock_gettime (CLOCK_REALTIME, &time);
    if (out != NULL)
        *out = time.tv_sec;
    return time.tv_sec;
}

/* The real moment at which the shifted clock shows `until`. */
static struct timespec unshifted (clockid_t clock, const struct timespec *until)
{
    struct timespec now = {0}, back = *until;
    prepare ();
    real_clock (clock, &now);
    int64_t by_ns = ahead_ns (clock, &now);
    if (by_ns != 0 && until->tv_sec < INT64_MAX / 2) /* a later one means never */
        shift (&back, -by_ns);
    return back;
}

CLOCK_SHIFT_EXPORT int pthread_cond_timedwait (
    pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex, const struct timespec *restrict until)
{
    bool monotonic = (condition->__data.__wrefs & CONDITION_IS_MONOTONIC) != 0;
    struct timespec back = unshifted (monotonic ? CLOCK_MONOTONIC : CLOCK_REALTIME, until);
    return real_wait (condition, mutex, &back);
}

CLOCK_SHIFT_EXPORT int pthread_cond_clockwait (
    pthread_cond_t *condition, pthread_mutex_t *mutex, clockid_t clock, const struct timespec *until)
{
    struct timespec back = unshifted (clock, until);
    return real_clock_wait (condition, mutex, clock, &back);
}
