/* Orders of customers without an account. Anybody can make any number of guest keys, so no limit depends on the key:
 * a provider has only so many of these orders waiting to be accepted, and each is of a limited size. */
#include "node/services/ordering/order/order.h"

static bool is_waiting (const struct order *order)
{
    return order->guest && order->state == ORDER_STATE_PLACED;
}

static struct key waiting_key (const struct order *order)
{
    return key_pair (TABLE_GUEST_ORDER, &order->provider, &order->order);
}

void order_guest_index (struct service_call *call, const struct order *order)
{
    struct key key = waiting_key (order);
    if (is_waiting (order))
        service_mark (call, &key);
    else if (order->guest && service_exists (call, &key))
        service_remove (call, &key);
}

void order_guest_recount (struct recount *recount, const struct order *order)
{
    struct key key = waiting_key (order);
    if (is_waiting (order))
        recount_index (recount, &key);
}

static bool refuse_limit (struct service_call *call, const char *message, uint64_t limit)
{
    service_refuse (
        call, STATUS_FAILED_PRECONDITION, "GUEST_LIMIT", message, &(struct refusal){.has_limit = true, .limit = limit});
    return false;
}

bool order_guest_may_have (
    struct service_call *call, const struct provider *provider, const struct order_line *lines, size_t count)
{
    uint64_t portions = 0;
    if (!rights_is_guest (call))
        return true;
    if (!provider->menu.has_guest_orders) {
        rights_refuse_guest (call);
        return false;
    }
    for (size_t i = 0; i < count; i++)
        portions += lines[i].quantity;
    return portions <= ORDER_GUEST_PORTIONS_MAX ||
           refuse_limit (call, "an order without an account has at most 50 portions; log in or register to order more",
               ORDER_GUEST_PORTIONS_MAX);
}

static bool count_row (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    ++*(uint64_t *) argument; /* bounded by the largest limit that a provider can set */
    return true;
}

bool order_guest_admit (struct service_call *call, const struct provider *provider, struct order *order)
{
    const struct contact *contact = &order->contact;
    struct key from = key_entity (TABLE_GUEST_ORDER, &order->provider), to = from;
    uint64_t waiting = 0;
    if (!rights_is_guest (call))
        return true;
    if (!contact->has_name || !(contact->has_email || contact->has_telephone)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "the restaurant must be able to reach you; give a name, and an e-mail address or a telephone number",
            "contact");
        return false;
    }
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, count_row, &waiting);
    if (waiting >= provider->menu.guest_orders)
        return refuse_limit (call,
            "too many orders without an account are waiting to be accepted; try again later, or log in or register",
            provider->menu.guest_orders);
    order->has_guest = order->guest = true;
    return true;
}
