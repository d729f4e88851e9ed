#include "node/services/billing/order_inbox.h"

#include "node/services/base/feed/inbox_index.h"
#include "node/services/billing/billing.h"

bool order_inbox_waits (struct service_call *call, const struct order *order)
{
    return order_is_new (order) && (!order->prepaid || bill_due (call, &order->order, &order->provider,
                                                           order->total_minor, order->currency) == 0);
}

void order_inbox_index (struct service_call *call, const struct order *order)
{
    (void) inbox_index_set (
        call, (struct inbox_row){order->provider, INBOX_KIND_ORDER, order->order}, order_inbox_waits (call, order));
}

void order_inbox_follow_bill (struct service_call *call, const struct id *id)
{
    const struct key key = key_entity (TABLE_ORDER, id);
    size_t mark = call->arena->used;
    struct order order;
    if (service_load (call, &key, &order_type, &order) && order.prepaid)
        order_inbox_index (call, &order);
    call->arena->used = mark;
}
