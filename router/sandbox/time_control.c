/* Moves the sandbox's clock. clock/preload.c is the other side, in the nodes. */
#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include "router/sandbox/sandbox.h"

#define HURRY_FIRST_MS 350 /* nothing happens in the first 500 ms (election_min_ms of node/raft/raft.h) */
#define HURRY_STEP_MS 25   /* short enough to keep the candidates' turns apart */
#define HURRY_MS_MAX 2000
#define ROUNDING_MS 2 /* a node measures a suspension in whole milliseconds, and may find it one shorter */

bool time_control_init (struct sandbox *sandbox)
{
    int fd = open (SANDBOX_CLOCK_FILE, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    int failure = fd >= 0 ? posix_fallocate (fd, 0, sizeof *sandbox->clock) : errno;
    if (failure == 0) {
        sandbox->clock = mmap (NULL, sizeof *sandbox->clock, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
        failure = sandbox->clock == MAP_FAILED ? errno : 0;
    }
    if (fd >= 0)
        close (fd);
    return failure == 0 || sandbox_fail (sandbox, STATUS_INTERNAL,
                               "cannot create the sandbox's clock: %s; check the space in TMPDIR", strerror (failure));
}

void time_control_hurry (struct sandbox *sandbox)
{
    uint64_t hurried_ms = atomic_load (&sandbox->clock->hurried_ms);
    uint64_t by_ms = hurried_ms == 0 ? HURRY_FIRST_MS : hurried_ms < HURRY_MS_MAX ? HURRY_STEP_MS : 0;
    atomic_fetch_add (
        &sandbox->clock->offset_ms, by_ms); /* first: CLOCK_BOOTTIME is never behind the monotonic clock */
    atomic_fetch_add (&sandbox->clock->hurried_ms, by_ms);
}

static bool all_nodes_wait (const struct sandbox *sandbox)
{
    for (uint32_t i = 0; i < sandbox->options.nodes; i++)
        if (sandbox->nodes[i].pid != 0 && atomic_load (&sandbox->clock->waiting[i]) != sandbox->rounds)
            return false;
    return true;
}

/* *after_ms is a time that the shards' clocks pass by the jump, and had not reached before it. */
static bool jump (struct sandbox *sandbox, uint64_t by_ms, uint64_t *after_ms)
{
    uint64_t deadline_ms = system_deadline_ms ();
    bool fine = true;
    atomic_store (&sandbox->clock->round, ++sandbox->rounds);
    while (fine && !all_nodes_wait (sandbox))
        fine = system_wait (sandbox, deadline_ms, "the nodes to notice the clock");
    if (fine)
        atomic_fetch_add (&sandbox->clock->offset_ms, by_ms + ROUNDING_MS);
    *after_ms = maitre_now_ms (sandbox->client) - TIME_CONTROL_STEP_MS_MIN / 2;
    atomic_store (&sandbox->clock->round, 0);
    return fine;
}

/* The worker is restarted around the jump, because its timers run on the monotonic clock. It first finishes what is due, whose
 * events might otherwise be too old to be kept. */
bool time_control_advance (struct sandbox *sandbox, uint64_t by_ms)
{
    uint64_t after_ms = 0;
    if (atomic_load (&sandbox->clock->offset_ms) + by_ms > TIME_CONTROL_MS_MAX)
        return sandbox_fail (sandbox, STATUS_OUT_OF_RANGE, "a sandbox's clock moves by at most ten years in all");
    return nodes_check_quorum (sandbox) && services_drain_worker (sandbox) && jump (sandbox, by_ms, &after_ms) &&
           progress_await_deadlines (sandbox, after_ms) && services_drain_worker (sandbox) &&
           services_start_worker (sandbox);
}

bool time_control_settle (struct sandbox *sandbox)
{
    return nodes_check_quorum (sandbox) && progress_await_deadlines (sandbox, maitre_now_ms (sandbox->client)) &&
           services_drain_worker (sandbox) && services_start_worker (sandbox);
}
