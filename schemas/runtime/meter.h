/* Counts the work of service code, so that its caller can give it a budget without reading a clock.
 *
 * Pure. Thread safety: each thread has its own meter. A unit of work is about a nanosecond of processor time;
 * `scripts/bench worst` compares the two. Rows, records and allocations are counted by the common code. A handler counts
 * only a long loop that uses none of them.
 *
 * Invariants
 *   1. The count decides when code runs, never what it computes. It may differ between replicas and releases.
 *   2. Code may be paused or abandoned in meter_charge, so it must obey the rules of guard.h there.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_METER_H
#define MAITRED_SCHEMAS_RUNTIME_METER_H

#include <stdint.h>

#include "schemas/runtime/guard.h"

#define METER_US UINT64_C (1000)
#define METER_MS UINT64_C (1000000)
#define METER_UNLIMITED UINT64_MAX

struct meter {
    uint64_t used; /* since the thread began */
    uint64_t limit;
    void (*pause) (void *context); /* called at the limit; NULL: the guarded code is abandoned */
    void *context;
};

/* The faster model would keep dlopen from loading libmaitre, which shares these objects in a Quick build. */
#if defined(MAITRE_BUILDING_LIBRARY) || defined(MAITRED_QUICK)
#define METER_TLS_MODEL
#else
#define METER_TLS_MODEL __attribute__ ((tls_model ("initial-exec")))
#endif
extern thread_local struct meter meter METER_TLS_MODEL;

void meter_reached (void);

/* For code that must not be interrupted. The next meter_charge checks the limit. */
static inline void meter_add (uint64_t work)
{
    meter.used += work;
}

static inline void meter_charge (uint64_t work)
{
    meter.used += work;
    if (meter.used > meter.limit)
        meter_reached ();
}

/* Starts a budget, and returns the mark for meter_end. Budgets do not nest. */
uint64_t meter_begin (uint64_t budget, void (*pause) (void *context), void *context);

/* Returns the work since meter_begin. */
uint64_t meter_end (uint64_t mark);

/* Whether guarded code was abandoned for its budget, and not for a bug. */
bool meter_is_cause (const struct guard_failure *failure);

#endif
