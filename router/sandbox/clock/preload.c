/* The clock library that a sandbox preloads into its processes. It adds the sandbox's offset to the time of day.
 *
 * A node also sees the offset in CLOCK_BOOTTIME, and concludes that its machine was suspended for that long
 * (node/members/suspension.c). That is the only thing that moves log time forward at once. A node reads this clock at the start of
 * each loop iteration, and waits there while the offset changes. Otherwise it could apply an entry from after the jump before it
 * has noticed the jump, and would count the time twice.
 */
#include <stdlib.h>
#include <unistd.h>

#include "router/sandbox/clock/clock_shift.h"
#include "schemas/runtime/sandbox.h"

static struct sandbox_clock *shared;
static unsigned long node; /* 0: this process is not a node */
static int (*real_fsync) (int fd), (*real_fdatasync) (int fd);

__attribute__ ((constructor)) static void map_clock (void)
{
    const char *number = getenv (SANDBOX_NODE_VARIABLE);
    shared = clock_shift_map (SANDBOX_CLOCK_VARIABLE, sizeof *shared);
    node = shared != NULL && number != NULL ? strtoul (number, NULL, 10) : 0;
    if (node > SANDBOX_NODES_MAX)
        node = 0;
}

static void wait_for_round (void)
{
    for (uint32_t round; (round = atomic_load (&shared->round)) != 0;) {
        atomic_store (&shared->waiting[node - 1], round);
        nanosleep (&(struct timespec){.tv_nsec = 500000}, NULL);
    }
}

int64_t clock_shift_ns (clockid_t clock, int64_t real_ns)
{
    (void) real_ns;
    if (shared == NULL || (clock != CLOCK_REALTIME && node == 0))
        return 0;
    if (clock == CLOCK_MONOTONIC)
        return (int64_t) atomic_load (&shared->hurried_ms) * 1000000;
    if (clock == CLOCK_BOOTTIME)
        wait_for_round ();
    return (int64_t) atomic_load (&shared->offset_ms) * 1000000;
}

/* A sandbox's data has to survive kill -9, but not a power loss, so its nodes do not wait for the disk. */
CLOCK_SHIFT_EXPORT int fsync (int fd)
{
    if (node != 0)
        return 0;
    if (real_fsync == NULL)
        clock_shift_find (&real_fsync, "fsync");
    return real_fsync (fd);
}

CLOCK_SHIFT_EXPORT int fdatasync (int fd)
{
    if (node != 0)
        return 0;
    if (real_fdatasync == NULL)
        clock_shift_find (&real_fdatasync, "fdatasync");
    return real_fdatasync (fd);
}
