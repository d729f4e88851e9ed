/* What the simulator of nodes (nodes/) and that of Raft alone (raft/) share: the seed's random numbers, the time,
 * the trace and the counts.
 *
 * Each run has a process of its own with one thread, so this state is global.
 *
 * Invariant: the same options give the same trace.
 */
#ifndef MAITRED_TEST_SIM_SIMULATION_H
#define MAITRED_TEST_SIM_SIMULATION_H

#include <inttypes.h>
#include <stddef.h>
#include <stdint.h>

#include "schemas/runtime/assert.h"
#include "test/sim/families.h"

#define SIM_MS UINT64_C (1000)
#define SIM_SECOND UINT64_C (1000000)
#define SIM_NEVER UINT64_MAX
#define SIM_COUNT(array) (sizeof (array) / sizeof *(array))

struct sim_options {
    uint64_t seed;
    uint64_t duration_ms; /* of the faults */
    uint64_t families;
    bool trace;
    bool services; /* whole nodes instead of Raft alone */
    bool archive;  /* an archiver reads the logs, whatever the families */
};

/* For the summary. */
struct sim_counts {
    uint64_t elections, applied, reads, writes, unknown, repeated, refused, restores, changes, cleared;
    uint64_t together, lists,
        places; /* messages of several calls, lists read to their end, entries of the places index */
    uint64_t faults[SIM_FAMILIES];
    uint64_t nodes, shards;
    uint64_t settle_us;             /* from healing to a healthy cluster */
    uint64_t noticed_us, silent_us; /* the longest failover with and without a broken connection */
};

struct simulation {
    struct sim_options options;
    uint64_t random;
    uint64_t now_us;
    uint64_t hash; /* of the trace */
    bool chaos;    /* faults are being injected */
    struct sim_counts counts;
    int (*on_failure) (const char *message); /* reports it instead of sim_fail, and returns the exit status */
};

extern struct simulation simulation;

void sim_begin (const struct sim_options *options);
/* Ends the process without cleaning up. */
[[noreturn]] void sim_exit (int status);
__attribute__ ((noreturn, format (printf, 1, 2))) void sim_fail (const char *format, ...);
/* A line of the trace is always hashed, and printed on request. */
__attribute__ ((format (printf, 1, 2))) void sim_trace (const char *format, ...);

uint64_t sim_random_next (uint64_t *state);
uint64_t sim_below (uint64_t bound); /* 0 for a bound of 0 */
uint64_t sim_between (uint64_t least, uint64_t most);
bool sim_chance (uint64_t one_in); /* never for 0 */
void sim_random_bytes (void *bytes, size_t len);

/* Whether the run has any of these families. */
bool sim_has (uint64_t families);
void sim_fault_count (uint64_t family);

/* Makes room for the item at `count`. `array` is the address of the pointer. */
void sim_grow (void *array, size_t *size, size_t count, size_t item_size);
void *sim_zeroed (size_t size);
void *sim_copy (const void *data, size_t len); /* with a NUL behind it */

static inline uint64_t sim_min (uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static inline uint64_t sim_max (uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

#endif
