/* How long offers may be held. */
#include "node/services/booking/reserve/hold.h"

#include "schemas/runtime/assert.h"

void hold_limit (struct hold_limits *limits, const struct offer_head *head)
{
    uint64_t usual_ms = head->hold_ttl_ms > 0 ? head->hold_ttl_ms : OFFER_HOLD_TTL_MS_DEFAULT;
    uint64_t most_ms = head->hold_ttl_ms > 0 ? head->hold_ttl_ms : OFFER_HOLD_TTL_MS_MAX;
    limits->usual_ms = usual_ms < limits->usual_ms ? usual_ms : limits->usual_ms;
    limits->most_ms = most_ms < limits->most_ms ? most_ms : limits->most_ms;
    maitre_assert (limits->usual_ms <= limits->most_ms);
}

void hold_limit_answer (struct hold_limits *limits, const struct offer_head *head, uint64_t default_ms)
{
    uint64_t ttl_ms = head->answer_ttl_ms > 0 ? head->answer_ttl_ms : default_ms;
    limits->usual_ms = limits->most_ms = ttl_ms < limits->most_ms ? ttl_ms : limits->most_ms;
}

uint64_t hold_request_most_ms (const struct offer_head *heads, size_t count)
{
    struct hold_limits limits = HOLD_LIMITS_NONE;
    for (size_t i = 0; i < count; i++)
        if (!heads[i].approval)
            hold_limit (&limits, &heads[i]);
    return limits.most_ms;
}

bool hold_shorten (struct service_call *call, struct reservation *held, uint64_t most_ms)
{
    if (!held->has_hold_expires_ms || held->hold_expires_ms <= call->time_ms ||
        held->hold_expires_ms - call->time_ms <= most_ms)
        return false;
    held->hold_expires_ms = call->time_ms + most_ms;
    return true;
}
