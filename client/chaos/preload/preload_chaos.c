/* A wrong wall clock, a slow disk and a disk that fails syncs or reads, for a whole node by LD_PRELOAD; MAITRED_CHAOS_FILE
 * names the file that says what (preload_chaos.h). libfaketime does the clock's part, too, but is not everywhere.
 * router/sandbox/clock/clock_shift.h says which clocks and waits are shifted.
 */
#include "client/chaos/preload/preload_chaos.h"

#include <errno.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "router/sandbox/clock/clock_shift.h"

#define EXPORT __attribute__ ((visibility ("default")))

static struct preload_chaos *chaos;

typedef int sync_function (int fd);
typedef ssize_t read_function (int fd, void *data, size_t len, off_t at);

static sync_function *real_fsync, *real_fdatasync;
static read_function *real_pread;
static int (*real_connect) (int fd, __CONST_SOCKADDR_ARG address, socklen_t len);

/* Others' constructors may read before ours ran. */
static void prepare (void)
{
    if (real_pread != NULL)
        return;
    clock_shift_find (&real_fsync, "fsync");
    clock_shift_find (&real_fdatasync, "fdatasync");
    clock_shift_find (&real_connect, "connect");
    clock_shift_find (&real_pread, "pread");
}

__attribute__ ((constructor)) static void map_file (void)
{
    prepare ();
    chaos = clock_shift_map (PRELOAD_CHAOS_ENVIRONMENT, sizeof *chaos);
}

/* How far the wall clock is off, at that real time. */
static int64_t error_ns (int64_t real_ns)
{
    int64_t ppm = atomic_load_explicit (&chaos->drift_ppm, memory_order_relaxed), drift = 0;
    if (ppm != 0)
        drift = (real_ns - atomic_load_explicit (&chaos->drift_since_ns, memory_order_relaxed)) / 1000000 * ppm;
    return atomic_load_explicit (&chaos->offset_ns, memory_order_relaxed) + drift +
           atomic_load_explicit (&chaos->suspended_ns, memory_order_relaxed) +
           atomic_load_explicit (&chaos->paused_ns, memory_order_relaxed);
}

int64_t clock_shift_ns (clockid_t clock, int64_t real_ns)
{
    if (chaos == NULL || clock == CLOCK_MONOTONIC)
        return 0;
    if (clock == CLOCK_BOOTTIME)
        return atomic_load_explicit (&chaos->suspended_ns, memory_order_relaxed);
    atomic_fetch_add_explicit (&chaos->clock_calls, 1, memory_order_relaxed);
    return error_ns (real_ns);
}

/* ---- the network */

EXPORT int connect (int fd, __CONST_SOCKADDR_ARG address, socklen_t len)
{
    const struct sockaddr_in *to = address.__sockaddr_in__;
    uint32_t source = chaos != NULL ? atomic_load (&chaos->source_address) : 0;
    prepare ();
    if (source != 0 && len >= sizeof *to && to->sin_family == AF_INET &&
        to->sin_addr.s_addr == htonl (INADDR_LOOPBACK)) {
        struct sockaddr_in from = {.sin_family = AF_INET, .sin_addr.s_addr = htonl (source)};
        int on = 1;
        setsockopt (fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &on, sizeof on);
        if (bind (fd, (struct sockaddr *) &from, sizeof from) != 0)
            return -1;
    }
    return real_connect (fd, address, len);
}

/* ---- the disk */

static int of_the_data (int fd, const char *end)
{
    char link[64], path[4096];
    snprintf (link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t len = readlink (link, path, sizeof path - 1);
    if (len < 0)
        return 0;
    path[len] = '\0';
    size_t end_len = strlen (end);
    return strstr (path, "data") != NULL && (size_t) len >= end_len && strcmp (path + len - end_len, end) == 0;
}

static int sync_by (sync_function *function, int fd)
{
    if (chaos == NULL)
        return function (fd);
    uint64_t delay_us = atomic_load (&chaos->sync_delay_us);
    int fail = atomic_load (&chaos->sync_fail) != 0;
    atomic_fetch_add (&chaos->sync_calls, 1);
    if ((delay_us == 0 && !fail) || !of_the_data (fd, ""))
        return function (fd);
    if (delay_us > 0) {
        struct timespec wait = {.tv_sec = (time_t) (delay_us / 1000000), .tv_nsec = (long) (delay_us % 1000000) * 1000};
        atomic_fetch_add (&chaos->sync_delayed, 1);
        while (nanosleep (&wait, &wait) != 0 && errno == EINTR) {
        }
    }
    if (fail) {
        atomic_fetch_add (&chaos->sync_failed, 1);
        errno = EIO;
        return -1;
    }
    return function (fd);
}

EXPORT int fsync (int fd)
{
    prepare ();
    return sync_by (real_fsync, fd);
}

EXPORT int fdatasync (int fd)
{
    prepare ();
    return sync_by (real_fdatasync, fd);
}

/* One of those that are to fail: takes it off. */
static int take_failure (void)
{
    uint64_t left = atomic_load (&chaos->read_fail);
    while (left > 0 && !atomic_compare_exchange_weak (&chaos->read_fail, &left, left - 1)) {
    }
    return left > 0;
}

EXPORT ssize_t pread (int fd, void *data, size_t len, off_t at)
{
    prepare ();
    if (chaos == NULL || atomic_load_explicit (&chaos->read_fail, memory_order_relaxed) == 0 ||
        !of_the_data (fd, ".sst") || !take_failure ())
        return real_pread (fd, data, len, at);
    atomic_fetch_add (&chaos->read_failed, 1);
    errno = EIO;
    return -1;
}
