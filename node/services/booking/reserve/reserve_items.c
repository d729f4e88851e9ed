/* A reservation's items in the counters and in the providers' index. */
#include "node/services/booking/reserve/reserve.h"

#include "schemas/runtime/assert.h"

void reserve_add_runs (struct service_call *call, struct counter_runs *runs, const struct reservation *reservation)
{
    if (!reserve_takes_inventory (reservation))
        return;
    enum counter_run_kind kind = reservation->state == RESERVE_STATE_HELD ? COUNTER_RUN_HELD : COUNTER_RUN_CONFIRMED;
    runs->list = service_clone (call, runs->list, runs->count, reservation->items_count, sizeof *runs->list);
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        uint32_t count = reserve_item_taken (reservation, item);
        if (count > 0)
            runs->list[runs->count++] =
                (struct counter_run){item->offer, kind, reserve_item_quantity (item), item->first, count};
    }
}

bool reserve_plan_items (
    struct service_call *call, struct counter_plan *plan, const struct reservation *reservation, int sign)
{
    struct counter_runs runs = {0};
    reserve_add_runs (call, &runs, reservation);
    counter_plan_runs (plan, runs, sign);
    return !call->damaged;
}

static bool provider_of (struct service_call *call, const struct reserve_item *item, struct id *provider)
{
    struct offer_head head;
    if (!offer_head_load (call, &item->offer, &head)) {
        service_damage (call);
        return false;
    }
    *provider = head.provider;
    return true;
}

void reserve_index (struct service_call *call, const struct id *reservation, const struct reserve_item *old,
    size_t old_count, const struct reserve_item *items, size_t items_count)
{
    maitre_assert (items_count <= RESERVATION_ITEMS_COUNT_MAX);
    maitre_assert (old_count <= RESERVATION_ITEMS_COUNT_MAX);
    struct id provider;
    for (size_t i = 0; i < old_count; i++) {
        if (!provider_of (call, &old[i], &provider))
            return;
        struct key key = key_pair (TABLE_PROVIDER_RESERVATION, &provider, reservation);
        service_remove (call, &key);
    }
    for (size_t i = 0; i < items_count; i++) {
        if (!provider_of (call, &items[i], &provider))
            return;
        struct key key = key_pair (TABLE_PROVIDER_RESERVATION, &provider, reservation);
        service_mark (call, &key);
    }
}
