#include "node/services/stock/calendar.h"

#include "node/services/base/rights.h"
#include "schemas/runtime/assert.h"

#define HOUR_MS 3600000
#define DAY_MS 86400000

/* Of the provider's clocks: the day, and the hour of it. */
static uint64_t local_day (struct service_call *call, const struct offer_head *head, uint64_t time_ms, uint64_t *hour)
{
    size_t mark = call->arena->used;
    struct provider provider;
    struct key key = key_entity (TABLE_PROVIDER, &head->provider);
    *hour = time_ms % DAY_MS / HOUR_MS;
    if (!service_load (call, &key, &provider_type, &provider)) {
        service_damage (call); /* providers are never deleted */
        return time_ms / DAY_MS;
    }
    const struct time_zone *zone = provider.has_zone ? &provider.zone : NULL;
    int64_t time_s = (int64_t) (time_ms / 1000);
    uint64_t day = zone_day (zone, time_s);
    *hour = (uint64_t) (zone_local (zone, time_s) - (int64_t) day * ZONE_DAY_S) / ZONE_HOUR_S;
    maitre_assert (mark <= call->arena->used);
    call->arena->used = mark;
    return day;
}

uint64_t calendar_bucket (struct service_call *call, const struct offer_head *head, uint64_t time_ms)
{
    uint64_t hour;
    uint32_t bucket_s = calendar_bucket_s (head);
    maitre_assert (bucket_s > 0);
    if (bucket_s < ZONE_DAY_S)
        return calendar_slot_at (head, time_ms / 1000);
    return local_day (call, head, time_ms, &hour);
}

uint64_t calendar_cancel_first (struct service_call *call, const struct offer_head *head, uint64_t time_ms)
{
    uint64_t hour;
    if (head->cancel_hour == 0 || head->bucket_kind != BUCKET_KIND_NIGHT)
        return calendar_bucket (call, head, time_ms) + head->cancel_window_buckets;
    uint64_t day = local_day (call, head, time_ms, &hour);
    return day + head->cancel_window_buckets + (hour >= head->cancel_hour ? 1 : 0);
}

uint64_t calendar_cancel_night (const struct time_zone *zone, const struct offer_head *head, uint64_t time_ms)
{
    int64_t time_s = (int64_t) (time_ms / 1000);
    uint64_t day = zone_day (zone, time_s);
    uint64_t hour = (uint64_t) (zone_local (zone, time_s) - (int64_t) day * ZONE_DAY_S) / ZONE_HOUR_S;
    return day + head->cancel_window_buckets + (head->cancel_hour > 0 && hour >= head->cancel_hour ? 1 : 0);
}

/* Offers of the first release do not say: they have numbers of their own when all of them was past at the last change. */
static bool sells_past (struct service_call *call, const struct offer *offer)
{
    struct offer_head head;
    if (offer->has_policy && offer->policy.has_sell_past)
        return offer->policy.sell_past;
    offer_head_make (offer, &head);
    return head.last < calendar_bucket (call, &head, offer->updated_ms);
}

/* Whether the stored offer sells its past to customers. */
static bool offer_sells_past (struct service_call *call, const struct offer_head *head)
{
    size_t mark = call->arena->used;
    struct offer offer;
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* a head stands for an offer */
        return false;
    }
    bool sells = sells_past (call, &offer);
    maitre_assert (mark <= call->arena->used);
    call->arena->used = mark;
    return sells;
}

bool calendar_has_past (struct service_call *call, const struct offer_head *head)
{
    return calendar_bucket_s (head) > 0 && !offer_sells_past (call, head);
}

uint64_t calendar_first_open (struct service_call *call, const struct offer_head *head, uint64_t from)
{
    uint32_t bucket_s = calendar_bucket_s (head);
    if (bucket_s == 0)
        return from;
    /* No calendar is two days ahead of UTC's: most bookings need not look at the provider. */
    uint64_t ahead = call->time_ms / 1000 / bucket_s + (bucket_s == ZONE_DAY_S ? 2 : 0);
    if (from >= ahead)
        return from;
    uint64_t now = calendar_bucket (call, head, call->time_ms);
    bool open = from >= now || (rights_of (call, &head->provider) & (RIGHT_FOR_OTHERS | RIGHT_APPROVE)) != 0 ||
                offer_sells_past (call, head);
    return open ? from : now;
}

void calendar_keep_past (struct service_call *call, struct offer *offer, const struct offer *present)
{
    struct offer_head head;
    if (offer->has_policy && offer->policy.has_sell_past)
        return;
    offer_head_make (offer, &head);
    if (calendar_bucket_s (&head) == 0)
        return;
    if (head.last >= calendar_bucket (call, &head, call->time_ms))
        return;
    bool sells = present == NULL || sells_past (call, present);
    offer->has_policy = true;
    offer->policy.has_sell_past = true;
    offer->policy.sell_past = sells;
}
