/* What no cancellation can give a waiting customer, and what time alone can. */
#include "node/services/booking/reserve/waiting.h"

#include "node/services/base/amount.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/stock/counter_page.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/stock/usage.h"

/* An offer without any capacity collects a list for the day on which it gets some. */
bool waiting_can_come_true (
    struct service_call *call, const struct reserve_basket *basket, size_t i, const struct offer_head *stock)
{
    const struct reserve_item *item = &basket->items[i];
    struct counter_page page;
    for (uint64_t at = item->first; at < reserve_item_end (item) && at <= BUCKET_NUMBER_MAX; at++) {
        const unsigned k = at % COUNTER_PAGE_BUCKETS;
        uint64_t wanted = 0;
        if (at == item->first || k == 0)
            counter_page_load (call, &stock->offer, (uint32_t) (at / COUNTER_PAGE_BUCKETS), &page);
        for (size_t n = 0; n < basket->count; n++)
            if (taken_from (&basket->heads[n], &stock->offer) && basket->items[n].first <= at &&
                at < reserve_item_end (&basket->items[n]))
                wanted += reserve_item_quantity (&basket->items[n]);
        const uint64_t capacity = amount_max (stock->capacity, (page.mask >> k & 1) != 0 ? page.capacity[k] : 0);
        if (capacity == 0 || wanted <= capacity + stock->overbooking)
            continue;
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "the offer does not have that quantity even when nothing is booked, so waiting cannot help; ask for less",
            &(struct refusal){.has_field = true,
                .field = BYTES_LITERAL ("items.quantity"),
                .has_offer = true,
                .offer = stock->offer,
                .has_limit = true,
                .limit = capacity + stock->overbooking});
        return false;
    }
    return true;
}

static void set_retry (struct service_call *call, struct reservation *waiting, uint64_t retry_ms)
{
    hold_remove (call, waiting);
    waiting->has_retry_ms = retry_ms < waiting->waits_until_ms;
    waiting->retry_ms = waiting->has_retry_ms ? retry_ms : 0;
    reserve_put (call, waiting);
    hold_add (call, waiting);
}

void waiting_plan_retry (struct service_call *call, struct reservation *waiting)
{
    uint64_t retry_ms = UINT64_MAX;
    for (size_t i = 0; i < waiting->items_count && call->rules >= RULES_6; i++) {
        const struct offer_head head = offer_head_of (call, &waiting->items[i].offer);
        const struct taken_stocks stocks = taken_stocks (call, &head);
        for (const struct offer_head *stock = stocks.heads; stock < stocks.heads + stocks.count; stock++)
            if (stock->customer_limit > 0 || (stock->features & OFFER_LIMITS_BOOKINGS) != 0)
                retry_ms = amount_min (retry_ms, usage_of (call, &waiting->customer, stock).falls_ms);
    }
    if (retry_ms < (waiting->has_retry_ms ? waiting->retry_ms : waiting->waits_until_ms))
        set_retry (call, waiting, retry_ms);
}

void waiting_retry (struct service_call *call, struct reservation *waiting)
{
    set_retry (call, waiting, UINT64_MAX);
    for (size_t i = 0; i < waiting->items_count; i++)
        inventory_ask_waiting (call, &waiting->items[i].offer);
}
