/* Throughput and latency of calls, in a bounded number of intervals.
 */
#include <stdlib.h>

#include "schemas/runtime/assert.h"
#include "client/chaos/report/report.h"

#define INTERVAL_MIN_NS UINT64_C (10000000)
#define INTERVALS_MIN 40
#define CALLS_PER_INTERVAL 8 /* with fewer on average, a chart shows only noise */

uint64_t report_round_step (uint64_t least)
{
    for (uint64_t power = 1;; power *= 10) {
        if (power >= least)
            return power;
        if (2 * power >= least)
            return 2 * power;
        if (5 * power >= least)
            return 5 * power;
    }
}

static int compare_u64 (const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *) a, y = *(const uint64_t *) b;
    return (x > y) - (x < y);
}

/* Sorts the latencies. Percentiles are by nearest rank. */
static struct report_latency summarise (uint64_t *latencies_ns, size_t count)
{
    if (count == 0)
        return (struct report_latency){0};
    qsort (latencies_ns, count, sizeof *latencies_ns, compare_u64);
    return (struct report_latency){.count = count,
        .median_ns = latencies_ns[(count - 1) / 2],
        .p99_ns = latencies_ns[(count * 99 + 99) / 100 - 1],
        .max_ns = latencies_ns[count - 1]};
}

static int compare_begins (const void *a, const void *b)
{
    const struct report_call *x = a, *y = b;
    return compare_u64 (&x->period.begin_ns, &y->period.begin_ns);
}

/* NULL: the time is before the start of the timeline. */
static struct report_interval *interval_at (const struct report *report, struct report_series *series, uint64_t at_ns)
{
    if (at_ns < report->begin_ns)
        return NULL;
    size_t index = (at_ns - report->begin_ns) / series->interval_ns;
    return &series->intervals[index < series->count ? index : series->count - 1];
}

void report_series_compute (const struct report *report, struct report_series *series)
{
    if (series->calls_count == 0)
        return;
    uint64_t span_ns = report->end_ns - report->begin_ns, least_ns = span_ns / REPORT_INTERVALS_MAX + 1;
    series->interval_ns = report_round_step (least_ns > INTERVAL_MIN_NS ? least_ns : INTERVAL_MIN_NS);
    while (series->interval_ns < span_ns / INTERVALS_MIN &&
           span_ns / series->interval_ns > series->calls_count / CALLS_PER_INTERVAL)
        series->interval_ns = report_round_step (series->interval_ns + 1);
    series->count = (span_ns + series->interval_ns - 1) / series->interval_ns;
    qsort (series->calls, series->calls_count, sizeof *series->calls, compare_begins);
    uint64_t *latencies_ns = malloc (series->calls_count * sizeof *latencies_ns);
    maitre_assert (latencies_ns != NULL);
    struct report_interval *current = NULL; /* it has the latencies from `first` on */
    size_t count = 0, first = 0;
    for (size_t i = 0; i < series->calls_count; i++) {
        const struct report_call *call = &series->calls[i];
        struct report_interval *began = interval_at (report, series, call->period.begin_ns);
        struct report_interval *ended = interval_at (report, series, call->period.end_ns);
        series->by_end[call->end]++;
        if (ended != NULL)
            ended->by_end[call->end]++;
        if (call->end != HISTORY_OK && call->end != HISTORY_REFUSED)
            continue;
        if (began != current) {
            if (current != NULL)
                current->latency = summarise (latencies_ns + first, count - first);
            first = count;
            current = began;
        }
        latencies_ns[count++] = call->period.end_ns - call->period.begin_ns;
    }
    if (current != NULL)
        current->latency = summarise (latencies_ns + first, count - first);
    series->latency = summarise (latencies_ns, count);
    free (latencies_ns);
}
