#include <stdatomic.h>
#include <time.h>

#include "client/cli/base/cli.h"

static _Atomic uint64_t ahead_ms;

static uint64_t machine_ms (clockid_t clock)
{
    struct timespec now;
    clock_gettime (clock, &now);
    return (uint64_t) now.tv_sec * 1000 + (uint64_t) now.tv_nsec / 1000000;
}

uint64_t cli_clock_ms (clockid_t clock)
{
    return machine_ms (clock) + (clock == CLOCK_REALTIME ? atomic_load (&ahead_ms) : 0);
}

void cli_clock_follow (const struct maitre *client)
{
    uint64_t client_ms = maitre_now_ms (client), now_ms = machine_ms (CLOCK_REALTIME); /* so equal clocks give 0 */
    atomic_store (&ahead_ms, client_ms > now_ms ? client_ms - now_ms : 0);
}

void cli_pause_ms (uint64_t ms)
{
    struct timespec pause = {.tv_sec = (time_t) (ms / 1000), .tv_nsec = (long) (ms % 1000) * 1000000};
    nanosleep (&pause, NULL);
}
