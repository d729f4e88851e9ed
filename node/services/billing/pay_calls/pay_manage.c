/* What people do to a payment: Cancel, Refund, Resolve. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/changes/changes.h"
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/ordering/order/order.h"
#include "schemas/runtime/assert.h"

void pay_refuse_state (struct service_call *call, const struct payment *payment, enum status status, const char *reason,
    const char *message)
{
    struct refusal refusal = {
        .has_state = true, .state = payment->state, .has_version = true, .version = payment->version};
    service_refuse (call, status, reason, message, &refusal);
}

bool pay_is_idle (struct service_call *call, const struct payment *payment)
{
    if (!payment->has_step)
        return true;
    pay_refuse_state (call, payment, STATUS_ABORTED, "UNDER_WAY",
        payment->way == PAY_WAY_DESK && payment_is_stuck (payment)
            ? "an earlier refund of this payment is pending; hand that back first"
            : "something is being done about this payment just now; read it again, then decide");
    return false;
}

struct change_record pay_change_of (const struct payment *payment, enum change_kind kind)
{
    return (struct change_record){.kind = kind,
        .subject = payment->about,
        .currency = payment->currency,
        .has_payment = true,
        .payment = payment->payment};
}

/* Lists it among the provider's changes. */
static void record_refund (
    struct service_call *call, const struct payment *payment, uint64_t before_minor, uint64_t after_minor)
{
    changes_add_amount (
        call, &payment->provider, pay_change_of (payment, CHANGE_KIND_REFUND), before_minor, after_minor);
}

static void promise_refund (struct settlement *settlement, size_t fund, uint64_t amount_minor)
{
    settlement->actor = &settlement->call->principal.id;
    account_refund (&settlement->account, fund, amount_minor);
    settlement_close (settlement);
    if (!settlement->call->damaged)
        pay_answer (settlement->call, &settlement->payments[fund - 1]);
}

void pay_cancel_apply (struct service_call *call)
{
    const struct pay_cancel_request *request = call->request;
    struct payment payment;
    struct pay_about about;
    if (!pay_open (call, &request->payment, &payment, &about) ||
        !pay_check_party (call, &about, &payment.provider, "payment"))
        return;
    if (about.kind == BILL_KIND_RESERVATION && /* a confirmation that is under way may rely on the payment */
        ((about.reservation.has_whole && !reserve_parts_decided (call, &about.reservation.reservation)) ||
            !reserve_deposit_may_cancel (call, &about.reservation, &payment)))
        return;
    const struct pay_step was = payment.step;
    bool had = payment.has_step;
    bool waits = payment.state == PAY_STATE_ACTION_REQUIRED || payment_is_stuck (&payment);
    if (payment_credit (&payment) == payment.amount_minor) { /* an advance that has paid for nothing */
        struct settlement *settlement = settlement_open (call, pay_about_booking (&about), &payment.provider);
        promise_refund (settlement, settlement_fund (settlement, &payment.payment), payment.amount_minor);
        return;
    }
    if (payment.state > PAY_STATE_AUTHORIZED) {
        pay_refuse_state (call, &payment, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "this payment has ended, or was captured; the provider can refund it, or reverse it if the desk entered it "
            "by mistake");
        return;
    }
    if (had && payment.step.kind == PAY_STEP_KIND_VOID) {
        pay_answer (call, &payment); /* what the caller wants is being done */
        return;
    }
    if (!waits && !pay_is_idle (call, &payment))
        return;
    if (payment.way == PAY_WAY_DESK && !rights_check_waiter (call, &payment.provider, RIGHT_CORRECT, "payment"))
        return;
    if (payment.way == PAY_WAY_DESK && about.desk)
        record_refund (call, &payment, payment.amount_minor, 0);
    if (had)
        payment_end (call, &payment, PAY_RESULT_REFUSED, 0, BYTES_LITERAL ("cancelled"));
    payment_begin (call, &payment, PAY_STEP_KIND_VOID, payment.amount_minor);
    payment_store (call, &payment, had ? &was : NULL);
    pay_tip_remove (call, &about, &payment);
    pay_answer (call, &payment);
}

/* The dish leaves the folio, so the credit note, the invoices and the reports follow as after any change. What this
 * payment does not cover is refunded from the order's other payments. */
static void refund_dish (struct service_call *call, struct payment *payment, struct pay_about *about)
{
    const struct pay_refund_request *request = call->request;
    struct order *order = &about->order;
    struct bill bill;
    if (about->kind != BILL_KIND_ORDER || !request->has_line || request->has_amount_minor || request->has_bill_line ||
        request->tip) {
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
    if (bill.due_minor > 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_PAID",
            "the order is not paid in full; strike the dish from its bill instead, or refund an amount", "line");
    else if (amount_minor == 0 || left == 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "TOO_MUCH",
            "this dish was free, or nothing is left of this payment; choose another dish or payment", "line");
    if (call->answered)
        return;
    order_store_refunding (call, order, &payment->payment);
    if (!call->damaged && payment_load (call, &payment->payment, payment))
        pay_answer (call, payment);
}

static uint64_t paid_for_other_bill (const struct account_line *debt)
{
    return debt->source.product == 1 ? account_paid (debt) : 0;
}

static void refund_amount (
    struct service_call *call, const struct payment *payment, const struct pay_about *about, uint64_t amount_minor)
{
    const struct pay_refund_request *request = call->request;
    struct settlement *settlement = settlement_open (call, pay_about_booking (about), &payment->provider);
    struct account_state *account = &settlement->account;
    const size_t fund = settlement_fund (settlement, &payment->payment);
    const struct account_scope lines = {.id = request->bill_line, .with = request->tip ? FOLIO_TIP : 0};
    const bool names_lines = request->has_bill_line || request->tip,
               is_goodwill = names_lines || amount_minor > payment_credit (payment);
    maitre_assert (fund > 0);
    const struct account_scope debts = {.with = FOLIO_DEBT};
    const uint64_t for_other_bills = account_sum (account, debts, paid_for_other_bill);
    if (names_lines)
        amount_minor = account_allow (account, fund, lines,
            pay_choose_amount (call, request->amount_minor, account_paid_by (account, lines, fund),
                "this payment has paid less than that for this line or tip; refund less, or choose another payment"));
    if (call->answered || (is_goodwill && !rights_check_waiter (call, &payment->provider, RIGHT_CORRECT, "payment")))
        return;

    /* A guest who gets back all that they paid online has received no goodwill for another payer. */
    if (!names_lines && payment->way != PAY_WAY_DESK && payment->guest_only && amount_minor == payment_held (payment))
        for (uint64_t payer = ACCOUNT_GUEST; account_next_payer (account, &payer);)
            account_release (account, fund, payer, UINT64_MAX);
    account_refund (account, fund, amount_minor);
    if (account_sum (account, debts, paid_for_other_bill) < for_other_bills) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "TOO_MUCH",
            "this includes another booking's bill, which has the sale and its VAT; refund that part there first",
            "amount_minor");
        return;
    }
    if (is_goodwill)
        record_refund (call, payment, payment_held (payment), payment_held (payment) - amount_minor);
    promise_refund (settlement, fund, amount_minor);
}

void pay_refund_apply (struct service_call *call)
{
    const struct pay_refund_request *request = call->request;
    struct payment payment;
    struct pay_about about;
    if (!pay_open_desk (call, &request->payment, &payment, &about))
        return;
    if (payment.state != PAY_STATE_CAPTURED) {
        pay_refuse_state (call, &payment, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "nothing of this payment was captured; cancel it instead");
        return;
    }
    if (payment_credit (&payment) == 0 && !pay_is_idle (call, &payment))
        return;
    if (request->has_line || request->has_quantity) {
        if (rights_check_waiter (call, &payment.provider, RIGHT_CORRECT, "line"))
            refund_dish (call, &payment, &about);
        return;
    }
    uint64_t amount_minor = pay_choose_amount (call, request->amount_minor, payment_held (&payment),
        "no more can be given back than is left of the payment; refund less");
    if (amount_minor > 0 && about.kind != BILL_KIND_WALLET) {
        refund_amount (call, &payment, &about, amount_minor);
    } else if (amount_minor > 0) { /* a top-up has no account */
        payment_begin (call, &payment, PAY_STEP_KIND_REFUND, amount_minor);
        payment_store (call, &payment, NULL);
        pay_answer (call, &payment);
    }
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
        pay_refuse_state (call, &payment, STATUS_ABORTED, "STALE_VERSION",
            "this is not what the payment waits for any more; read it again, then decide");
        return;
    }
    if (by_hand && !payment_is_stuck (&payment)) {
        pay_refuse_state (call, &payment, STATUS_FAILED_PRECONDITION, "UNDER_WAY",
            "this is still being tried, and would then be done twice; wait until it is refused");
        return;
    }
    if (!by_hand && payment.way == PAY_WAY_DESK) {
        pay_refuse_state (call, &payment, STATUS_FAILED_PRECONDITION, "BY_HAND",
            "this is for somebody at the desk to do; do it, then say by_hand");
        return;
    }
    if (request->has_tender &&
        (!by_hand || request->tender == PAY_TENDER_IMPORTED || payment.kind == BILL_KIND_WALLET ||
            (payment.way != PAY_WAY_DESK && was.kind != PAY_STEP_KIND_REFUND))) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_WAY",
            "the desk hands money back in cash, at its terminal or by transfer; choose one of these, with by_hand",
            "tender");
        return;
    }
    if (by_hand && payment.has_provider && !rights_check_waiter (call, &payment.provider, RIGHT_CORRECT, "by_hand"))
        return;
    if (request->has_tender && payment.way == PAY_WAY_DESK &&
        request->tender != amount_max (payment.tender, PAY_TENDER_CASH))
        record_refund (call, &payment, amount_max (payment_held (&payment), was.amount_minor),
            amount_less (payment_held (&payment), was.amount_minor));
    struct settlement *settlement = pay_settlement (call, &payment);
    /* The processor remembers the refusal under the step's number, so whatever happens next needs another one. */
    if (payment.way == PAY_WAY_CARD && payment_is_stuck (&payment)) {
        payment_end (call, &payment, PAY_RESULT_REFUSED, 0, was.problem);
        payment_begin (call, &payment, (enum pay_step_kind) was.kind, was.amount_minor);
        payment.step.has_by_hand = payment.step.by_hand = by_hand && was.kind == PAY_STEP_KIND_REFUND;
    }
    if (by_hand) {
        payment.step.has_tender =
            request->has_tender || (payment.step.by_hand && payment.has_provider && call->rules >= RULES_5);
        payment.step.tender = request->has_tender ? request->tender : PAY_TENDER_CASH;
        pay_done (call, settlement, &payment);
    } else {
        payment.step.has_result = payment.step.has_problem = false;
        payment.step.due_ms = call->time_ms;
    }
    payment_store (call, &payment, &was);
    pay_settle (call, settlement, &payment);
    if (!call->damaged)
        pay_answer (call, &payment);
}
