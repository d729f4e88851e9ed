/* pay.Reverse and pay.Correct: a desk payment that was entered by mistake. What has really left the till stays paid out. */
#include "node/services/billing/pay_calls/pay_move.h"

#include "node/services/base/rights.h"
#include "node/services/billing/journal.h"
#include "node/services/billing/till/till.h"

typedef bool refund_test (const struct payment *payment, const struct pay_step *step);

static bool is_handed_back (const struct payment *payment, const struct pay_step *step)
{
    return step->kind == PAY_STEP_KIND_REFUND && step->result == PAY_RESULT_DONE && step->has_receipt &&
           !payment_only_moves (payment, step);
}

static bool is_in_other_tender (const struct payment *payment, const struct pay_step *step)
{
    return step->kind == PAY_STEP_KIND_REFUND && step->result == PAY_RESULT_DONE && step->has_tender &&
           step->tender != amount_max (payment->tender, PAY_TENDER_CASH);
}

/* Refunds are a part of the mistake, and each tender must end as it began. Returns what the payment holds again. */
static uint64_t take_back_refunds (struct settlement *settlement, struct payment *payment, refund_test *is_taken)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < payment->steps_count; i++) {
        struct pay_step *refund = &payment->steps[i];
        if (!is_taken (payment, refund))
            continue;
        pay_refund_came_back (settlement->call, payment, refund);
        (void) settlement_money_moved (settlement, payment, refund);
        sum += refund->amount_minor;
    }
    return sum;
}

static bool open_desk_payment (
    struct service_call *call, const struct id *id, struct payment *payment, struct pay_about *about)
{
    if (!pay_open_desk (call, id, payment, about))
        return false;
    if (payment->way != PAY_WAY_DESK)
        pay_refuse_state (call, payment, STATUS_FAILED_PRECONDITION, "BAD_WAY",
            "this money was really paid, by card or from a wallet; cancel or refund the payment");
    return !call->answered;
}

static bool may_change (struct service_call *call, const struct payment *payment, bool has_effect)
{
    if (payment->state > PAY_STATE_CAPTURED || payment->has_reversed_ms || !has_effect)
        pay_refuse_state (call, payment, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "nothing is left of this payment; check which one is meant, or set with_refunds to false if its refund was "
            "real");
    return !call->answered && (payment_is_stuck (payment) || pay_is_idle (call, payment)) &&
           rights_check_waiter (call, &payment->provider, RIGHT_CORRECT, "payment");
}

/* False if all of it has gone back the way it came. */
static bool has_left_a_trace (const struct payment *payment)
{
    for (size_t i = 0; i < payment->steps_count; i++)
        if (is_in_other_tender (payment, &payment->steps[i]))
            return true;
    return payment->state != PAY_STATE_CAPTURED || payment_held (payment) + payment->moved_minor > 0;
}

/* No money has moved, so nothing waits to be handed back. The event names the document that takes the receipt back. */
static void reverse (struct settlement *settlement, struct payment *payment, uint64_t left)
{
    struct service_call *call = settlement->call;
    const struct pay_step was = payment->step;
    const bool had = payment->has_step;
    payment->has_reversed_ms = true;
    payment->reversed_ms = call->time_ms;
    if (had)
        payment_end (call, payment, PAY_RESULT_REFUSED, 0, BYTES_LITERAL ("the payment was entered by mistake"));
    if (left > 0) {
        payment_begin (
            call, payment, payment->state == PAY_STATE_CAPTURED ? PAY_STEP_KIND_REFUND : PAY_STEP_KIND_VOID, left);
        pay_done (call, settlement, payment);
    }
    till_count_step (
        call, payment, &(struct pay_step){.kind = PAY_STEP_KIND_REFUND, .amount_minor = payment->debt_minor});
    payment_store_reversal (
        call, payment, had ? &was : NULL, left > 0 ? payment->steps[payment->steps_count - 1].receipt : 0, false);
    pay_settle (call, settlement, payment);
}

static void reverse_entered (struct service_call *call, struct payment *payment, struct pay_about *about)
{
    const struct pay_cancel_request *request = call->request;
    const size_t mark = call->arena->used;
    struct settlement *settlement = settlement_open (call, pay_about_booking (about), &payment->provider);
    const size_t fund = settlement_fund (settlement, &payment->payment);
    const bool refunds_stand = call->rules >= RULES_6 &&
                               (request->has_with_refunds ? !request->with_refunds : has_left_a_trace (payment)) &&
                               !settlement->is_frozen,
               has_tip = !payment->has_step || payment->step.kind != PAY_STEP_KIND_VOID;
    const uint64_t left = payment->state == PAY_STATE_CAPTURED ? payment_held (payment) : payment->amount_minor;
    payment->debt_minor = refunds_stand ? payment->refunded_minor : payment->moved_minor;
    payment->has_debt_minor = payment->debt_minor > 0;
    if (!may_change (call, payment,
            has_left_a_trace (payment) || payment->has_debt_minor ||
                account_allowed_by (&settlement->account, fund) > 0) ||
        (payment->has_debt_minor && !pay_debt_check (call, about, payment, payment->debt_minor)))
        return;
    struct change_record change = pay_change_of (payment, CHANGE_KIND_REVERSED_PAYMENT);
    change.payer = account_payer_of (&settlement->account, fund);
    change.has_payer = change.payer != ACCOUNT_UNKNOWN;
    const struct booking_debt debt = {.provider = payment->provider,
        .payment = payment->payment,
        .payer = pay_payer_of (settlement, fund),
        .has_tender = true,
        .tender = amount_max (payment->tender, PAY_TENDER_CASH)};
    changes_add_amount (call, &payment->provider, change, left + payment->debt_minor, 0);
    settlement->actor = &call->principal.id;
    account_revoke (&settlement->account, fund, payment->debt_minor - payment->moved_minor);
    struct payment changed = *payment;
    call->holds_credit = payment->has_debt_minor;
    reverse (settlement, &changed,
        left + (refunds_stand ? 0 : take_back_refunds (settlement, &changed, is_in_other_tender)));
    call->arena->used = mark;
    if (has_tip && !call->damaged)
        pay_tip_remove (call, about, payment);
    call->holds_credit = false;
    if (payment->has_debt_minor && !call->damaged)
        pay_debt_post (call, &about->id, debt, (int64_t) payment->debt_minor);
    settlement = payment->has_recovered_minor ? pay_settlement (call, payment) : NULL;
    if (settlement == NULL)
        return;
    settlement->actor = &call->principal.id;
    (void) account_write_off (&settlement->account, change.has_payer ? ACCOUNT_OF_PAYER (debt.payer) : ACCOUNT_SOLD,
        payment->recovered_minor);
    settlement_close (settlement);
}

static void reverse_moved (struct service_call *call, const struct payment *payment)
{
    if (!may_change (call, payment, payment_held (payment) > 0))
        return;
    pay_move_back (call, payment);
    if (!call->answered)
        pay_record_change (
            call, pay_change_of (payment, CHANGE_KIND_REFUND), &payment->provider, payment_held (payment), 0);
}

/* The goodwill and the refunds of its money in other bookings go the same way as its own. */
static void revoke_moved (struct service_call *call, const struct payment *source, bool with_refunds)
{
    struct id list[PAY_MOVES_MAX];
    struct payment moved;
    size_t count = pay_move_trace (call, source, list);
    for (const size_t mark = call->arena->used; count-- > 1; call->arena->used = mark) {
        struct settlement *settlement =
            payment_load (call, &list[count], &moved) ? pay_settlement (call, &moved) : NULL;
        if (settlement == NULL)
            continue;
        const size_t fund = settlement_fund (settlement, &moved.payment);
        const uint64_t handed_minor = moved.refunded_minor - moved.moved_minor;
        if (account_allowed_by (&settlement->account, fund) == 0 && (!with_refunds || handed_minor == 0))
            continue;
        settlement->actor = &call->principal.id;
        account_revoke (&settlement->account, fund, with_refunds ? 0 : handed_minor);
        if (with_refunds && take_back_refunds (settlement, &moved, is_handed_back) > 0)
            payment_store_reversal (call, &moved, moved.has_step ? &moved.step : NULL, 0, false);
        pay_settle (call, settlement, &moved);
    }
}

void pay_reverse_apply (struct service_call *call)
{
    const struct pay_cancel_request *request = call->request;
    struct payment payment;
    struct pay_about about;
    if (!open_desk_payment (call, &request->payment, &payment, &about))
        return;
    if (!payment.has_moved_from && payment.moved_minor > 0) { /* money that never came has paid for no other booking */
        if (!may_change (call, &payment, true) || !pay_debt_check (call, &about, &payment, payment.refunded_minor))
            return;
        revoke_moved (call, &payment, request->with_refunds);
        pay_move_undo_all (call, &payment);
        if (!pay_open_desk (call, &request->payment, &payment, &about))
            return;
    }
    if (!payment.has_moved_from)
        reverse_entered (call, &payment, &about);
    else
        reverse_moved (call, &payment);
    if (!call->answered && !call->damaged && payment_load (call, &request->payment, &payment))
        pay_answer (call, &payment);
}

/* ---- pay.Correct */

/* Returns the number of the new receipt, or 0 if the payment has none yet. */
static uint64_t correct_documents (
    struct service_call *call, const struct pay_about *about, struct payment *payment, uint64_t tender)
{
    const struct folio_line line = {.kind = FOLIO_LINE_KIND_PAYMENT,
        .name = BYTES_LITERAL ("Payment at the desk"),
        .amount_minor = -(int64_t) payment->captured_minor,
        .has_payment = true,
        .payment = payment->payment,
        .has_tender = true,
        .tender = tender};
    struct folio_line lines[] = {line, line};
    uint64_t receipt = 0;
    lines[0].amount_minor = -line.amount_minor;
    lines[0].reversal = true;
    lines[0].tender = amount_max (payment->tender, PAY_TENDER_CASH);
    journal_money (call, pay_about_booking (about),
        &(struct bill){.provider = payment->provider, .currency = payment->currency}, lines, 2, &call->principal.id);
    for (struct pay_step *step = payment->steps; step < payment->steps + payment->steps_count; step++) {
        if (step->kind == PAY_STEP_KIND_CAPTURE && step->has_receipt)
            receipt = receipt_correct_tender (call, payment, step, tender);
    }
    return receipt;
}

void pay_correct_apply (struct service_call *call)
{
    const struct pay_correct_request *request = call->request;
    struct payment payment;
    struct pay_about about;
    if (!open_desk_payment (call, &request->payment, &payment, &about) || !may_change (call, &payment, true))
        return;
    const uint64_t old = amount_max (payment.tender, PAY_TENDER_CASH),
                   amount_minor = payment.state == PAY_STATE_CAPTURED ? payment.captured_minor : payment.amount_minor;
    if (payment.has_moved_from || old == PAY_TENDER_IMPORTED || request->tender == PAY_TENDER_IMPORTED ||
        payment.steps_count == PAYMENT_STEPS_COUNT_MAX) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_WAY",
            "this payment cannot get that method; reverse it, and enter it again", "tender");
        return;
    }
    if (old != request->tender) {
        pay_record_change (call, pay_change_of (&payment, CHANGE_KIND_REFUND), &payment.provider, amount_minor, 0);
        till_correct (call, &payment, request->tender, amount_minor);
        const uint64_t receipt = correct_documents (call, &about, &payment, request->tender);
        pay_set_tender (call, &payment, request->tender, receipt);
        pay_move_correct_all (call, &payment);
    }
    pay_answer (call, &payment);
}
