/* Takes a dish off an order's bill. Its stock stays taken, and all other lines keep their prices and their VAT. */
#include "node/services/ordering/order/order.h"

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
