/* A tip that the desk takes with a payment is a line of the booking, and goes when the payment is taken back. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/trial/draft.h"
#include "node/services/booking/charge/charge.h"
#include "node/services/ordering/order/order.h"

static void set_order_tip (struct service_call *call, struct order *order, uint64_t tip_minor)
{
    order->has_tip_minor = tip_minor > 0;
    order->tip_minor = tip_minor;
    order_price (order);

    order->has_updates = true;
    order->updates++;
    order->version++;
    order_store (call, order);
}

static bool add_to_order (struct service_call *call, struct order *order, uint64_t tip_minor)
{
    if (folio_order_is_void (order))
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOTHING_DUE",
            "this order was cancelled, so it takes no tip; check which one is meant", "tip_minor");
    else if (bill_check_total (call, amount_min (order->total_minor, MINOR_UNITS_MAX) + tip_minor, "tip_minor"))
        set_order_tip (call, order, order->tip_minor + tip_minor);
    return !call->answered;
}

bool pay_tip_add (struct service_call *call, struct pay_about *about, struct payment *payment)
{
    struct reservation *booked = &about->reservation;
    call->takes_tip = true;
    if (about->kind == BILL_KIND_ORDER)
        return add_to_order (call, &about->order, payment->tip_minor);
    const uint32_t items = reserve_items_at (call, booked, &payment->provider);
    const struct reserve_post_charge_request tip = {.reservation = about->id,
        .has_name = true,
        .name = BYTES_LITERAL ("Tip"),
        .has_price_minor = true,
        .price_minor = payment->tip_minor,
        .has_offer = true,
        .offer = items != 0 ? booked->items[__builtin_ctz (items)].offer : payment->provider};
    const struct services_reply reply = draft_run (call, METHOD_NUMBER_RESERVE_POST_CHARGE, charge_tip_apply, &tip);
    if (reply.status != STATUS_OK)
        draft_refuse (call, &reply);
    else if (reserve_load (call, &about->id, booked))
        payment->tip_number = booked->lines[booked->lines_count - 1].number;
    payment->has_tip_number = payment->tip_number > 0;
    return payment->has_tip_number;
}

void pay_tip_remove (struct service_call *call, struct pay_about *about, const struct payment *payment)
{
    if (payment->has_tip_number) /* it may have been voided already */
        (void) draft_run (call, METHOD_NUMBER_RESERVE_VOID_CHARGE, charge_void_apply,
            &(struct reserve_void_charge_request){.reservation = about->id, .number = payment->tip_number});
    else if (payment->has_tip_minor)
        set_order_tip (call, &about->order, amount_less (about->order.tip_minor, payment->tip_minor));
}
