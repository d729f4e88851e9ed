#include "node/services/inventory/stock/sale_window.h"

#include "node/services/base/rights.h"
#include "node/services/inventory/stock/calendar.h"

uint64_t sale_window_end (struct service_call *call, const struct offer_head *head)
{
    uint32_t bucket_s = calendar_bucket_s (head);
    if (head->sale_days == 0 || bucket_s == 0 ||
        (rights_of (call, &head->provider) & (RIGHT_FOR_OTHERS | RIGHT_APPROVE)) != 0)
        return SALE_WINDOW_ENDLESS;
    size_t mark = call->arena->used;
    struct provider provider;
    struct key key = key_entity (TABLE_PROVIDER, &head->provider);
    if (!service_load (call, &key, &provider_type, &provider)) {
        service_damage (call); /* providers are never deleted */
        return SALE_WINDOW_ENDLESS;
    }
    const struct time_zone *zone = provider.has_zone ? &provider.zone : NULL;
    uint64_t day = zone_day (zone, (int64_t) (call->time_ms / 1000)) + head->sale_days;
    uint64_t end = zone_on_clock (bucket_s) ? zone_first_phased (zone, day, bucket_s, calendar_phase_s (head)) : day;
    call->arena->used = mark;
    return end;
}

uint64_t sale_window_narrow (struct service_call *call, const struct offer_head *head, uint64_t end)
{
    uint64_t own = sale_window_end (call, head);
    return own < end ? own : end;
}
