#include "client/chaos/history/timings.h"

#include <stdarg.h>
#include <stdlib.h>

#include "client/chaos/history/history_reading.h"
#include "client/chaos/history/trace.h"

#define MILLION UINT64_C (1000000)

void timings_add_call (struct timings *timings, struct timings_call call)
{
    timings->calls = reading_grown (timings->calls, &timings->calls_size, timings->calls_count, sizeof call);
    timings->calls[timings->calls_count++] = call;
}

void timings_add_outage (struct timings *timings, uint64_t begin_ns, uint64_t end_ns)
{
    struct timings_outage outage = {begin_ns, end_ns};
    timings->outages = reading_grown (timings->outages, &timings->outages_size, timings->outages_count, sizeof outage);
    timings->outages[timings->outages_count++] = outage;
}

void timings_close (struct timings *timings)
{
    free (timings->calls);
    free (timings->outages);
    *timings = (struct timings){0};
}

__attribute__ ((format (printf, 2, 3))) static struct timings_verdict conclude (bool passed, const char *format, ...)
{
    struct timings_verdict verdict = {.result = passed ? TIMINGS_PASSED : TIMINGS_FAILED};
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (verdict.detail, sizeof verdict.detail, format, arguments);
    va_end (arguments);
    return verdict;
}

static uint64_t latency_ns (const struct timings_call *call)
{
    return call->failed ? HISTORY_NEVER : call->end_ns - call->begin_ns;
}

static int by_latency (const void *left, const void *right)
{
    return trace_order (latency_ns (left), latency_ns (right));
}

struct timings_verdict timings_check_latency (struct timings *timings, uint32_t percentile_ppm, uint64_t limit_ms)
{
    size_t count = timings->calls_count, failed = 0;
    if (count == 0)
        return (struct timings_verdict){TIMINGS_NOTHING_TO_JUDGE, "no call has ended"};
    qsort (timings->calls, count, sizeof *timings->calls, by_latency);
    for (size_t i = 0; i < count; i++)
        failed += timings->calls[i].failed ? 1 : 0;
    uint64_t found_ns = latency_ns (&timings->calls[((uint64_t) count * percentile_ppm - 1) / MILLION]);
    if (found_ns == HISTORY_NEVER)
        return conclude (false, "%zu of %zu calls failed, and count as slower than any limit", failed, count);
    return conclude (found_ns < limit_ms * MILLION, "it was %.1f ms among %zu calls, of which %zu failed",
        (double) found_ns / 1e6, count, failed);
}

struct timings_verdict timings_check_outages (const struct timings *timings)
{
    size_t calls = 0, failed = 0, acknowledged = 0;
    for (size_t i = 0; i < timings->calls_count; i++) {
        const struct timings_call *call = &timings->calls[i];
        bool overlaps = false, within = false;
        for (size_t k = 0; k < timings->outages_count && !within; k++) {
            const struct timings_outage *outage = &timings->outages[k];
            overlaps = overlaps || (call->begin_ns <= outage->end_ns && call->end_ns >= outage->begin_ns);
            within = call->begin_ns >= outage->begin_ns && call->end_ns <= outage->end_ns;
        }
        calls += overlaps ? 1 : 0;
        failed += overlaps && call->failed ? 1 : 0;
        acknowledged += within && call->wrote ? 1 : 0;
    }
    if (calls == 0)
        return (struct timings_verdict){TIMINGS_NOTHING_TO_JUDGE, "no call was made during an outage"};
    if (acknowledged > 0)
        return conclude (false, "%zu writes were sent and acknowledged during the outage", acknowledged);
    if (failed == 0)
        return conclude (false, "none of %zu calls failed; an outage must outlast their timeout", calls);
    return conclude (true, "%zu of %zu calls failed, and no new write was acknowledged", failed, calls);
}
