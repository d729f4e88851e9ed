/* A reservation's items in the counters and in the providers' index. */
#include "node/services/booking/reserve/reserve.h"

#include "schemas/runtime/assert.h"

bool reserve_plan_items (
    struct service_call *call, struct counter_plan *plan, const struct reservation *reservation, int sign)
{
    maitre_assert (sign == 1 || sign == -1);
    maitre_assert (reservation->state == RESERVE_STATE_HELD || reservation->state == RESERVE_STATE_CONFIRMED);
    bool held = reservation->state == RESERVE_STATE_HELD;
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        struct offer_head head;
        if (!offer_head_load (call, &item->offer, &head)) {
            service_damage (call);
            return false;
        }
        int32_t units = sign * (int32_t) reserve_item_quantity (item);
        uint32_t count = reserve_item_taken (reservation, item);
        if (count > 0)
            counter_plan_add (plan, &head, item->first, count, held ? units : 0, held ? 0 : units);
    }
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
