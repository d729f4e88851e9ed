/* A latency histogram with fixed buckets, from 250 microseconds to 30 seconds.
 *
 * Module: router/metrics. Pure: it reads no clock and allocates nothing. Thread safety: none. All zeros is empty.
 */
#ifndef MAITRED_ROUTER_METRICS_HISTOGRAM_H
#define MAITRED_ROUTER_METRICS_HISTOGRAM_H

#include <stddef.h>
#include <stdint.h>

#define HISTOGRAM_BOUNDS 16

struct histogram {
    uint64_t counts[HISTOGRAM_BOUNDS + 1]; /* not cumulative; the last one counts what exceeds every bound */
    uint64_t sum_us;
};

/* The inclusive upper bound of a bucket. */
static inline uint64_t histogram_bound_us (size_t bucket)
{
    static const uint32_t bounds_us[HISTOGRAM_BOUNDS] = {250, 500, 1000, 2500, 5000, 10000, 25000, 50000, 100000,
        250000, 500000, 1000000, 2500000, 5000000, 10000000, 30000000};
    return bounds_us[bucket];
}

static inline void histogram_add (struct histogram *histogram, uint64_t duration_us)
{
    size_t bucket = 0;
    while (bucket < HISTOGRAM_BOUNDS && duration_us > histogram_bound_us (bucket))
        bucket++;
    histogram->counts[bucket]++;
    histogram->sum_us += duration_us;
}

#endif
