#include "router/route/route_admission.h"

#include <stdlib.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"
#include "schemas/runtime/recent.h"

#define QUEUE_RETRY_MS_DEFAULT 10

static_assert (ROUTE_RATE_MAX <= ROUTE_BURST_MAX, "a burst of one second is one that may be asked for");

struct bucket {
    struct id principal;
    uint64_t level_milli; /* tokens x 1000 at filled_ms */
    uint64_t filled_ms;
};

struct route_admission {
    struct route_limits limits;
    uint64_t burst_milli;
    struct recent *buckets; /* of struct bucket; NULL without a rate */
};

enum status route_admission_new (const struct route_limits *limits, struct route_admission **admission)
{
    *admission = NULL;
    if (limits->rate_per_s > ROUTE_RATE_MAX || limits->burst > ROUTE_BURST_MAX ||
        limits->principals_max > ROUTE_PRINCIPALS_MAX)
        return STATUS_INVALID_ARGUMENT;
    struct route_admission *made = calloc (1, sizeof *made);
    if (made == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    made->limits = *limits;
    if (made->limits.burst == 0)
        made->limits.burst = limits->rate_per_s;
    if (made->limits.principals_max == 0)
        made->limits.principals_max = ROUTE_PRINCIPALS_MAX;
    if (made->limits.queue_retry_ms == 0)
        made->limits.queue_retry_ms = QUEUE_RETRY_MS_DEFAULT;
    made->burst_milli = (uint64_t) made->limits.burst * 1000;
    if (limits->rate_per_s > 0) {
        made->buckets = recent_new (made->limits.principals_max, sizeof (struct bucket), sizeof (struct id));
        if (made->buckets == NULL) {
            route_admission_destroy (&made);
            return STATUS_RESOURCE_EXHAUSTED;
        }
    }
    maitre_assert (limits->rate_per_s == 0 || made->burst_milli >= 1000);
    *admission = made;
    return STATUS_OK;
}

void route_admission_destroy (struct route_admission **admission)
{
    if (*admission == NULL)
        return;
    recent_destroy (&(*admission)->buckets);
    free (*admission);
    *admission = NULL;
}

/* The principal's bucket, made full when it is new, and now the newest. */
static struct bucket *touch (struct route_admission *admission, const struct id *principal, uint64_t now_ms)
{
    const uint64_t *key = admission->limits.hash_key;
    uint64_t hash = siphash24 (key[0], key[1], id_bytes (principal));
    struct bucket *bucket = recent_use (admission->buckets, hash, principal);
    if (bucket == NULL) {
        bucket = recent_add (admission->buckets, hash, principal);
        bucket->level_milli = admission->burst_milli;
        bucket->filled_ms = now_ms;
    }
    return bucket;
}

static void refill (const struct route_admission *admission, struct bucket *bucket, uint64_t now_ms)
{
    maitre_assert (admission->limits.rate_per_s > 0);
    maitre_assert (bucket->level_milli <= admission->burst_milli);
    if (now_ms <= bucket->filled_ms)
        return;
    uint64_t elapsed_ms = now_ms - bucket->filled_ms;
    uint64_t missing = admission->burst_milli - bucket->level_milli;
    /* One token a second is one thousandth a millisecond: rate_per_s thousandths in each. */
    uint64_t full_after_ms = missing / admission->limits.rate_per_s + 1;
    bucket->level_milli = elapsed_ms >= full_after_ms ? admission->burst_milli
                                                      : bucket->level_milli + elapsed_ms * admission->limits.rate_per_s;
    bucket->filled_ms = now_ms;
    maitre_assert (bucket->level_milli <= admission->burst_milli);
}

struct route_admission_verdict route_admit (struct route_admission *admission, uint64_t now_ms,
    const struct id *principal, uint32_t remaining_ms, uint32_t queued)
{
    const struct route_limits *limits = &admission->limits;
    if (remaining_ms == 0)
        return (struct route_admission_verdict){.status = STATUS_DEADLINE_EXCEEDED, .reason = ROUTE_REFUSED_DEADLINE};
    if (limits->queue_max > 0 && queued >= limits->queue_max)
        return (struct route_admission_verdict){
            .status = STATUS_RESOURCE_EXHAUSTED,
            .reason = ROUTE_REFUSED_QUEUE,
            .retry_after_ms = limits->queue_retry_ms,
        };
    if (limits->rate_per_s == 0)
        return (struct route_admission_verdict){.status = STATUS_OK, .reason = ROUTE_ADMITTED};
    struct bucket *bucket = touch (admission, principal, now_ms);
    refill (admission, bucket, now_ms);
    if (bucket->level_milli < 1000) {
        uint64_t missing = 1000 - bucket->level_milli;
        return (struct route_admission_verdict){
            .status = STATUS_RESOURCE_EXHAUSTED,
            .reason = ROUTE_REFUSED_RATE,
            .retry_after_ms = (uint32_t) ((missing + limits->rate_per_s - 1) / limits->rate_per_s),
        };
    }
    bucket->level_milli -= 1000;
    return (struct route_admission_verdict){
        .status = STATUS_OK, .reason = ROUTE_ADMITTED, .left = (uint32_t) (bucket->level_milli / 1000)};
}

uint32_t route_admission_principals (const struct route_admission *admission)
{
    return admission->buckets == NULL ? 0 : recent_count (admission->buckets);
}

static void check_bucket (const void *context, const void *entry)
{
    const struct route_admission *admission = context;
    const struct bucket *bucket = entry;
    maitre_assert (bucket->level_milli <= admission->burst_milli);
}

void route_admission_check (const struct route_admission *admission)
{
    if (admission->buckets != NULL)
        recent_check (admission->buckets, check_bucket, admission);
}
