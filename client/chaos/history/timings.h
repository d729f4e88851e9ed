/* When the calls and the outages of a run began and ended, and the expectations that depend on it. Real and simulated
 * runs share it.
 *
 * Pure. Not thread-safe. Timings that are all zero are empty.
 */
#ifndef MAITRED_CLIENT_CHAOS_TIMINGS_H
#define MAITRED_CLIENT_CHAOS_TIMINGS_H

#include <stddef.h>
#include <stdint.h>

struct timings_call {
    uint64_t begin_ns, end_ns;
    bool failed; /* it was neither acknowledged nor refused */
    bool wrote;  /* it is a write, and was acknowledged */
};

struct timings_outage {
    uint64_t begin_ns, end_ns;
};

struct timings {
    struct timings_call *calls;
    struct timings_outage *outages;
    size_t calls_count, calls_size, outages_count, outages_size;
};

struct timings_verdict {
    enum { TIMINGS_PASSED, TIMINGS_FAILED, TIMINGS_NOTHING_TO_JUDGE } result;
    char detail[256];
};

void timings_add_call (struct timings *timings, struct timings_call call);
void timings_add_outage (struct timings *timings, uint64_t begin_ns, uint64_t end_ns);
void timings_close (struct timings *timings);

/* Whether the percentile (nearest rank) is below the limit. A call that failed is slower than any limit. */
struct timings_verdict timings_check_latency (struct timings *timings, uint32_t percentile_ppm, uint64_t limit_ms);
/* Whether a call that overlaps an outage failed, and no write was both sent and acknowledged within one. */
struct timings_verdict timings_check_outages (const struct timings *timings);

#endif
