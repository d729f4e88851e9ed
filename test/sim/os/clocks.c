/* The three clocks of a machine, and sleeping. */
#include <unistd.h>

#include "test/sim/os/os.h"

#define MILLION 1000000

static const struct os_machine *own_machine (void)
{
    return &os.machines[os.process->machine];
}

static uint64_t monotonic_us (void)
{
    const struct os_machine *machine = own_machine ();
    return SIM_SECOND + machine->uptime_us + simulation.now_us * (uint64_t) (MILLION + machine->drift_ppm) / MILLION;
}

uint64_t os_true_wall_ms (void)
{
    return OS_WALL_START_MS + simulation.now_us / SIM_MS + os.suspended_ms + os.frozen_ms;
}

uint64_t os_wall_ms (uint32_t machine)
{
    return os_true_wall_ms () + (uint64_t) os.machines[machine].wall_offset_ms;
}

static int64_t microseconds (const struct timespec *time)
{
    return time->tv_sec * MILLION + (time->tv_nsec + 999) / 1000;
}

uint64_t os_deadline_in (int64_t timeout_us)
{
    if (timeout_us < 0)
        return SIM_NEVER;
    return simulation.now_us + (uint64_t) (timeout_us * MILLION / (MILLION + own_machine ()->drift_ppm)) + 1;
}

uint64_t os_deadline_at (const struct timespec *time)
{
    int64_t left_us = microseconds (time) - (int64_t) monotonic_us ();
    return os_deadline_in (left_us < 0 ? 0 : left_us);
}

SIMULATED (int, clock_gettime, clockid_t clock, struct timespec *time)
{
    maitre_assert (clock == CLOCK_MONOTONIC || clock == CLOCK_BOOTTIME || clock == CLOCK_REALTIME);
    simulation.now_us++; /* so that a loop which waits for the clock ends */
    uint64_t us = clock == CLOCK_REALTIME ? os_wall_ms (os.process->machine) * SIM_MS + simulation.now_us % SIM_MS
                                          : monotonic_us () + (clock == CLOCK_BOOTTIME ? os.suspended_ms * SIM_MS : 0);
    *time = (struct timespec){.tv_sec = (time_t) (us / MILLION), .tv_nsec = (long) (us % MILLION) * 1000};
    return 0;
}

SIMULATED (int, nanosleep, const struct timespec *duration, struct timespec *left UNUSED)
{
    os_wait (NULL, os_deadline_in (microseconds (duration)));
    return 0;
}

SIMULATED (int, usleep, useconds_t duration_us)
{
    os_wait (NULL, os_deadline_in (duration_us));
    return 0;
}
