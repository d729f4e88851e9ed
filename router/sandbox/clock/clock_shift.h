/* Shifts the clocks of a process into which it is preloaded (LD_PRELOAD). The sandbox's clock library and the chaos tests'
 * are both built on it.
 *
 * It shifts CLOCK_REALTIME with time () and gettimeofday (), CLOCK_BOOTTIME and CLOCK_MONOTONIC, each by its own amount. A wait on
 * a condition variable until a given time, as in RocksDB, lasts as long as it would on a machine that has the shifted clock.
 *
 * Thread safety: any thread.
 */
#ifndef MAITRED_ROUTER_SANDBOX_CLOCK_CLOCK_SHIFT_H
#define MAITRED_ROUTER_SANDBOX_CLOCK_CLOCK_SHIFT_H

#include <stddef.h>
#include <stdint.h>
#include <time.h>

#define CLOCK_SHIFT_EXPORT __attribute__ ((visibility ("default")))

/* The library that links clock_shift.c defines this: how far one of those three clocks is ahead when it really
 * shows real_ns. It may be called before the library's constructors have run. */
int64_t clock_shift_ns (clockid_t clock, int64_t real_ns);

/* Stores the next definition of the function `name` in the function pointer at `function`. */
void clock_shift_find (void *function, const char *name);

/* Maps `size` bytes of the file that an environment variable names, shared and writable. NULL if there is none. */
void *clock_shift_map (const char *variable, size_t size);

#endif
