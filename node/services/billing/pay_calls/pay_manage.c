/* What people do to a payment: Cancel, Refund, Reverse, Resolve. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/billing/invoice/invoice.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/ordering/order/order.h"
#include "schemas/runtime/assert.h"

static void refuse_state (struct service_call *call, const struct payment *payment, enum status status,
    const char *reason, const char *message)
{
    struct refusal refusal = {
        .has_state = true, .state = payment->state, .has_version = true, .version = payment->version};
    service_refuse (call, status, reason, message, &refusal);
}

/* False after refusing: something is under way outside, and cannot be called back. */
static bool is_idle (struct service_call *call, const struct payment *payment)
{
    if (!payment->has_step)
        return true;
    refuse_state (call, payment, STATUS_ABORTED, "UNDER_WAY",
        "something is being done about this payment just now; read it again, then decide");
    return false;
}

void pay_cancel_apply (struct service_call *call)
{
    const struct pay_cancel_request *request = call->request;
    struct payment payment;
    struct pay_about about;
    if (!pay_open (call, &request->payment, &payment, &about) ||
        !pay_check_party (call, &about, &payment.provider, "payment"))
        return;
    if (about.kind == BILL_KIND_RESERVATION && !reserve_deposit_may_cancel (call, &about.reservation, &payment))
        return;
    const struct pay_step was = payment.step;
    bool had = payment.has_step;
    bool waits = payment.state == PAY_STATE_ACTION_REQUIRED || payment_is_stuck (&payment);
    if (payment.state > PAY_STATE_AUTHORIZED) {
        refuse_state (call, &payment, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "this payment has ended, or was captured; the provider can refund it, or reverse it if the desk entered it "
            "by mistake");
        return;
    }
    if (had && payment.step.kind == PAY_STEP_KIND_VOID) {
        pay_answer (call, &payment); /* what the caller wants is being done */
        return;
    }
    if (!waits && !is_idle (call, &payment))
        return;
    if (had)
        payment_end (call, &payment, PAY_RESULT_REFUSED, 0, BYTES_LITERAL ("cancelled"));
    payment_begin (call, &payment, PAY_STEP_KIND_VOID, payment.amount_minor);
    payment_store (call, &payment, had ? &was : NULL);
    pay_answer (call, &payment);
}

/* The dish leaves the folio, so the credit note, the invoices and the reports follow as after any change. What this
 * payment does not cover is refunded from the order's other payments. */
static void refund_dish (struct service_call *call, struct payment *payment, struct pay_about *about)
{
    const struct pay_refund_request *request = call->request;
    struct order *order = &about->order;
    struct bill bill;
    if (about->kind != BILL_KIND_ORDER || !request->has_line || request->has_amount_minor) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "a refund is for an amount, or for portions of one line of an order; give one of the two", "line");
        return;
    }
    pay_about_bill (call, about, &payment->provider, &bill);
    uint64_t total_minor = order->total_minor, left = payment->captured_minor - payment->refunded_minor;
    if (!bill_check_id (call, &about->id, "payment") || !bill_check_total (call, total_minor, "line") ||
        !order_refund (call, order, request->line, request->has_quantity ? request->quantity : 1))
        return;
    uint64_t amount_minor = total_minor - order->total_minor;
    if (bill_unpaid (call, &bill) > 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_PAID",
            "the order is not paid in full; take the rest first, or refund an amount", "line");
    else if (amount_minor == 0 || left == 0 || amount_minor + bill.given_minor > bill.owed_minor)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "TOO_MUCH",
            "this dish was free, or less than its price is left to refund; refund an amount instead", "line");
    if (call->answered)
        return;
    payment_begin (call, payment, PAY_STEP_KIND_REFUND, amount_min (amount_minor, left));
    payment_store (call, payment, NULL);
    order_store (call, order);
    if (!call->damaged)
        pay_answer (call, payment);
}

void pay_refund_apply (struct service_call *call)
{
    const struct pay_refund_request *request = call->request;
    struct payment payment;
    struct pay_about about;
    if (!pay_open_desk (call, &request->payment, &payment, &about))
        return;
    uint64_t left = payment.captured_minor - payment.refunded_minor;
    if (payment.state != PAY_STATE_CAPTURED) {
        refuse_state (call, &payment, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "nothing of this payment was captured; cancel it instead");
        return;
    }
    if (!is_idle (call, &payment))
        return;
    if (request->has_line || request->has_quantity) {
        refund_dish (call, &payment, &about);
        return;
    }
    uint64_t amount_minor = request->has_amount_minor ? request->amount_minor : left;
    if (amount_minor > left || left == 0) {
        struct refusal refusal = {
            .has_field = true, .field = BYTES_LITERAL ("amount_minor"), .has_due_minor = true, .due_minor = left};
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MUCH",
            "no more can be given back than is left of the payment; refund less", &refusal);
        return;
    }
    if (settlement_refund (call, &payment, amount_minor))
        pay_answer (call, &payment);
}

/* No money has moved, so nothing waits to be handed back. The event names the document that takes the receipt back. */
void pay_reverse_apply (struct service_call *call)
{
    const struct pay_cancel_request *request = call->request;
    struct payment payment;
    struct pay_about about;
    if (!pay_open_desk (call, &request->payment, &payment, &about))
        return;
    const struct pay_step was = payment.step;
    bool had = payment.has_step, captured = payment.state == PAY_STATE_CAPTURED;
    uint64_t left = captured ? payment.captured_minor - payment.refunded_minor : payment.amount_minor;
    if (payment.way != PAY_WAY_DESK)
        refuse_state (call, &payment, STATUS_FAILED_PRECONDITION, "BAD_WAY",
            "this money was really paid, by card or from a wallet; cancel or refund the payment");
    else if (payment.state > PAY_STATE_CAPTURED || payment.has_reversed_ms || (left == 0 && payment.given_minor == 0))
        refuse_state (call, &payment, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "nothing is left of this payment; check which one is meant");
    if (call->answered || (!payment_is_stuck (&payment) && !is_idle (call, &payment)) ||
        !settlement_give (call, &payment, -(int64_t) payment.given_minor))
        return;
    payment.has_reversed_ms = true;
    payment.reversed_ms = call->time_ms;
    if (had)
        payment_end (call, &payment, PAY_RESULT_REFUSED, 0, BYTES_LITERAL ("the payment was entered by mistake"));
    if (left > 0) {
        payment_begin (call, &payment, captured ? PAY_STEP_KIND_REFUND : PAY_STEP_KIND_VOID, left);
        pay_done (call, &payment);
    }
    payment_store_reversal (
        call, &payment, had ? &was : NULL, left > 0 ? payment.steps[payment.steps_count - 1].receipt : 0, false);
    pay_settle (call, &payment);
    if (call->damaged)
        return;
    invoice_follow (call, &payment.about);
    receipt_follow (call, &payment.about);
    pay_answer (call, &payment);
}

void pay_resolve_apply (struct service_call *call)
{
    const struct pay_resolve_request *request = call->request;
    struct payment payment;
    struct pay_about about;
    if (!pay_open_desk (call, &request->payment, &payment, &about))
        return;
    const struct pay_step was = payment.step;
    bool by_hand = request->has_by_hand && request->by_hand;
    if (!payment.has_step || payment.step.number != request->step) {
        refuse_state (call, &payment, STATUS_ABORTED, "STALE_VERSION",
            "this is not what the payment waits for any more; read it again, then decide");
        return;
    }
    if (by_hand && !payment_is_stuck (&payment)) {
        refuse_state (call, &payment, STATUS_FAILED_PRECONDITION, "UNDER_WAY",
            "this is still being tried, and would then be done twice; wait until it is refused");
        return;
    }
    if (!by_hand && payment.way == PAY_WAY_DESK) {
        refuse_state (call, &payment, STATUS_FAILED_PRECONDITION, "BY_HAND",
            "this is for somebody at the desk to do; do it, then say by_hand");
        return;
    }
    /* The processor remembers the refusal under the step's number, so whatever happens next needs another one. */
    if (payment.way == PAY_WAY_CARD && payment_is_stuck (&payment)) {
        payment_end (call, &payment, PAY_RESULT_REFUSED, 0, was.problem);
        payment_begin (call, &payment, (enum pay_step_kind) was.kind, was.amount_minor);
        payment.step.has_by_hand = payment.step.by_hand = by_hand && was.kind == PAY_STEP_KIND_REFUND;
    }
    if (by_hand) {
        pay_done (call, &payment);
    } else {
        payment.step.has_result = payment.step.has_problem = false;
        payment.step.due_ms = call->time_ms;
    }
    payment_store (call, &payment, &was);
    pay_settle (call, &payment);
    if (!call->damaged)
        pay_answer (call, &payment);
}
