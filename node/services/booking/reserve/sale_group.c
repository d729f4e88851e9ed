#include "node/services/booking/reserve/sale_group.h"

#include "node/services/accounts/group/group.h"
#include "node/services/base/item.h"
#include "node/services/base/rights.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/schedule.h"
#include "node/services/inventory/stock/usage.h"
#include "node/services/pricing/pricing.h"

struct verdict {
    bool wrong_plan, too_many;
    uint64_t limit, others;
};

static uint64_t units_on_plan (
    const struct reserve_item *items, size_t count, const struct reserve_item *item, uint64_t bucket)
{
    uint64_t units = 0;
    meter_charge (count);
    for (size_t i = 0; i < count; i++)
        if (bucket - items[i].first < reserve_item_count (&items[i]) && id_equal (&items[i].offer, &item->offer) &&
            bytes_equal (items[i].rate_plan, item->rate_plan))
            units += reserve_item_quantity (&items[i]);
    return units;
}

static bool extends_plan (const struct sale *sale)
{
    const struct reserve_item *item = &sale->items[sale->index];
    for (uint64_t bucket = item->first; bucket < reserve_item_end (item); bucket++)
        if (sale->old == NULL || units_on_plan (sale->items, sale->count, item, bucket) >
                                     units_on_plan (sale->old->items, sale->old->items_count, item, bucket))
            return true;
    return false;
}

/* A customer who is over the limit may still move a booking. */
static void count_bookings (struct service_call *call, const struct sale *sale, struct verdict *verdict)
{
    const struct reservation after = {.items = (struct reserve_item *) sale->items, .items_count = sale->count};
    uint64_t had = sale->old != NULL ? usage_bookings (call, &sale->head->provider, sale->old) : 0;
    uint64_t wanted = usage_bookings (call, &sale->head->provider, &after);
    verdict->others = wanted > had ? amount_less (usage_of (call, sale->customer, sale->head).bookings, had) : 0;
    verdict->too_many = verdict->limit == 0 || (wanted > had && verdict->others + wanted > verdict->limit);
}

static struct verdict judge (struct service_call *call, const struct sale *sale)
{
    const struct offer_head *head = sale->head;
    const struct reserve_item *item = &sale->items[sale->index];
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct offer offer;
    if (rights_may (call, &head->provider, RIGHT_APPROVE) || !service_load (call, &key, &offer_type, &offer))
        return (struct verdict){0};
    const struct time_zone *zone = days_zone (call, &head->provider);
    const struct group_customer customer = group_load (call, &head->provider, sale->customer);
    const struct rate_plan *plan = pricing_find_plan (&offer, item->rate_plan);
    uint64_t day = calendar_bucket_s (head) > 0 ? schedule_day (head, zone, item->first)
                                                : zone_day (zone, (int64_t) (call->time_ms / 1000));
    const struct group_rule rule = group_rule_for (&offer, &customer, day);
    struct verdict verdict = {.wrong_plan = plan != NULL && plan->has_group &&
                                            !group_includes (&customer, plan->group, day) && extends_plan (sale),
        .limit = rule.max_bookings};
    if (rule.has_max_bookings && sale->added != SALE_ADDS_NOTHING)
        count_bookings (call, sale, &verdict);
    call->arena->used = mark;
    return verdict;
}

bool sale_group_allows (struct service_call *call, const struct sale *sale)
{
    struct verdict verdict = judge (call, sale);
    return !verdict.wrong_plan && !verdict.too_many;
}

void sale_group_refuse (struct service_call *call, const struct sale *sale, struct refusal refusal)
{
    struct verdict verdict = judge (call, sale);
    if (verdict.wrong_plan || verdict.limit == 0) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NOT_IN_GROUP",
            verdict.wrong_plan
                ? "this rate is only for a group that the customer is not in on that day; choose another rate, or ask "
                  "the provider"
                : "this offer is only for a group that the customer is not in on that day; ask the provider",
            &refusal);
        return;
    }
    refusal.has_limit = refusal.has_available = true;
    refusal.limit = verdict.limit;
    refusal.available = amount_less (verdict.limit, verdict.others);
    service_refuse (call, STATUS_FAILED_PRECONDITION, "USER_LIMIT",
        "the customer would have more coming bookings than the provider allows; cancel one, or wait until one is over",
        &refusal);
}
