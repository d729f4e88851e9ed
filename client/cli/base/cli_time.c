#include <time.h>

#include "client/cli/base/cli.h"

uint64_t cli_clock_ms (clockid_t clock)
{
    struct timespec now;
    clock_gettime (clock, &now);
    return (uint64_t) now.tv_sec * 1000 + (uint64_t) now.tv_nsec / 1000000;
}

void cli_pause_ms (uint64_t ms)
{
    struct timespec pause = {.tv_sec = (time_t) (ms / 1000), .tv_nsec = (long) (ms % 1000) * 1000000};
    nanosleep (&pause, NULL);
}
