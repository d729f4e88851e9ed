/* How long offers may be held. */
#include "node/services/booking/reserve/hold.h"

#include "node/services/base/item.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/units/resource.h"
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

/* A night ends at noon on the day after its own, and a day with the hours of its offer. */
static uint64_t item_end_ms (struct service_call *call, const struct offer_head *head, const struct reserve_item *item)
{
    const size_t mark = call->arena->used;
    struct resource_users users = {0};
    if (head->bucket_kind != BUCKET_KIND_NIGHT)
        return calendar_start_s (head, reserve_item_end (item)) * 1000;
    if ((head->features & OFFER_HAS_USE) != 0)
        resource_users_load (call, &head->provider, &users);
    const struct resource_side side = {*head, resource_use_of (&users, &head->offer)};
    const uint64_t end_s = schedule_time_s (
        days_zone (call, &head->provider), reserve_item_end (item) - 1, resource_day_period (&side).to_minute);
    call->arena->used = mark;
    return end_s * 1000;
}

uint64_t hold_deadline (struct service_call *call, const struct reserve_item *items, size_t count, uint64_t until_ms)
{
    for (const struct reserve_item *item = items; item < items + count; item++) {
        struct offer_head head;
        if (!offer_head_load (call, &item->offer, &head) || calendar_bucket_s (&head) == 0 ||
            calendar_start_s (&head, reserve_item_end (item)) > until_ms / 1000 + UINT64_C (2) * ZONE_DAY_S)
            continue;
        const uint64_t end_ms = item_end_ms (call, &head, item);
        until_ms = end_ms > call->time_ms && end_ms < until_ms ? end_ms : until_ms;
    }
    return until_ms;
}

uint64_t hold_whole_deadline (struct service_call *call, const struct reservation *held, uint64_t until_ms)
{
    for (size_t i = 0; i < held->parts_count; i++)
        if (held->parts[i].hold_until_ms > call->time_ms && held->parts[i].hold_until_ms < until_ms)
            until_ms = held->parts[i].hold_until_ms;
    return hold_deadline (call, held->items, held->items_count, until_ms);
}
