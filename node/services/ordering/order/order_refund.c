/* Takes a dish off an order's bill. Its stock stays taken, and all other lines keep their prices and their VAT. */
#include "node/services/ordering/order/order.h"
#include "node/services/base/rights.h"

/* The entries of the history that the order may still need. */
#define STEPS_AFTER_ACCEPTING 6 /* claim, prepare, ready, pick up, deliver, return */
#define STEPS_AFTER_FINISHING 1

bool order_refund (struct service_call *call, struct order *order, uint64_t line, uint64_t quantity)
{
    size_t steps = order_is_unfinished (order) ? STEPS_AFTER_ACCEPTING : STEPS_AFTER_FINISHING;
    if (line > order->lines_count)
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", "the order has no such line; count them from 1", "line");
    else if (order->lines[line - 1].refunded + quantity > order->lines[line - 1].quantity)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "TOO_MUCH",
            "fewer portions of this dish are left to refund; read the order again", "quantity");
    else if (order->history_count + steps >= ORDER_HISTORY_COUNT_MAX)
        service_refuse_field (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_CHANGES",
            "the order was changed too often; refund an amount instead", "line");
    if (call->answered)
        return false;
    order->lines[line - 1].has_refunded = true;
    order->lines[line - 1].refunded += quantity;
    order_price (order);
    order_change_total (call, order);
    return true;
}

void order_strike_apply (struct service_call *call)
{
    const struct order_strike_request *request = call->request;
    struct order order;
    unsigned parts = 0;
    if (!order_open (call, &request->order, &order, &parts))
        return;
    const struct refusal refusal = {
        .has_state = true, .state = order.state, .has_version = true, .version = order.version};
    if (!rights_may (call, &order.provider, RIGHT_CORRECT))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and front desk, and operators take a dish off a bill; ask them", "order");
    else if (request->has_version && request->version != order.version)
        service_refuse (call, STATUS_ABORTED, "STALE_VERSION",
            "the order has changed since you read it; read it again, then decide", &refusal);
    else if (order.state == ORDER_STATE_PLACED || folio_order_is_void (&order))
        service_refuse (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "nothing is owed for this order; if it is not accepted yet, change its lines instead", &refusal);
    if (call->answered || !bill_check_total (call, order.total_minor, "line") ||
        !order_refund (call, &order, request->line, request->has_quantity ? request->quantity : 1))
        return;
    order_store (call, &order);
    order_reply (call, &order);
}
