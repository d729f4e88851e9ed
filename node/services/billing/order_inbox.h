/* Keeps orders in the inbox index. A prepaid order enters it when it is paid, so billing updates it too.
 *
 * Module: node/services/billing, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_BILLING_ORDER_INBOX_H
#define MAITRED_NODE_SERVICES_BILLING_ORDER_INBOX_H

#include "node/services/base/service_call.h"
#include "schemas/generated/order.h"

/* Whether it is on the kitchen's board, and not accepted yet. */
static inline bool order_is_new (const struct order *order)
{
    return order->has_number && order->state == ORDER_STATE_PLACED;
}

/* Whether the kitchen can accept it. An authorisation that expires ends this, but leaves the row. */
bool order_inbox_waits (struct service_call *call, const struct order *order);

void order_inbox_index (struct service_call *call, const struct order *order);

/* To be called after the order's account is settled. */
void order_inbox_follow_bill (struct service_call *call, const struct id *id);

#endif
