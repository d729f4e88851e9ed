/* pay.Report: what became of a step outside. Hearing it again changes nothing, whoever says it. */
#include "node/services/billing/pay_calls/pay.h"
#include "node/services/billing/till/till.h"

#define AGAIN_MS 1000  /* where the report does not say */
#define ACTION_MS 5000 /* so often a customer's doings are looked at */

void pay_done (struct service_call *call, struct settlement *settlement, struct payment *payment)
{
    const struct pay_step step = payment->step;
    bool refund = step.kind == PAY_STEP_KIND_REFUND;
    uint64_t receipt = 0;
    switch ((enum pay_step_kind) step.kind) {
    case PAY_STEP_KIND_AUTHORIZE:
        till_count_step (call, payment, &step);
        payment->state = PAY_STATE_AUTHORIZED;
        break;
    case PAY_STEP_KIND_VOID:
        if (payment->state == PAY_STATE_AUTHORIZED)
            till_count_step (call, payment, &step);
        payment->state = PAY_STATE_VOIDED;
        break;
    case PAY_STEP_KIND_CAPTURE:
        payment->state = PAY_STATE_CAPTURED;
        payment->captured_minor = step.amount_minor;
        payment->has_in_till = payment->in_till = payment->way == PAY_WAY_DESK;
        break;
    case PAY_STEP_KIND_REFUND:
        payment->refunded_minor += step.amount_minor;
        break;
    }
    if (refund || step.kind == PAY_STEP_KIND_CAPTURE) {
        ledger_enter_step (call, payment, &step);
        if ((step.by_hand && payment->has_provider) || (step.has_moved_to && !payment->in_till))
            ledger_enter_till_refund (call, payment, (int64_t) step.amount_minor);
        receipt = settlement_money_moved (settlement, payment, &step);
    }
    payment_end (call, payment, PAY_RESULT_DONE, receipt, (struct bytes){0});
}

/* Nothing is known yet, or it is the customer's turn. */
static void wait_on (struct service_call *call, struct payment *payment, const struct pay_report_request *report)
{
    bool action = report->result == PAY_RESULT_ACTION && payment->step.kind == PAY_STEP_KIND_AUTHORIZE;
    uint64_t usual_ms = action ? ACTION_MS : AGAIN_MS;
    if (action) {
        payment->state = PAY_STATE_ACTION_REQUIRED;
        payment->has_action_url = report->has_action_url;
        payment->action_url = report->action_url;
    }
    payment->step.due_ms = call->time_ms + (report->has_again_ms ? report->again_ms : usual_ms);
    if (payment->state == PAY_STATE_ACTION_REQUIRED && call->time_ms > payment->created_ms + PAYMENT_ACTION_MS_MAX) {
        payment_end (call, payment, PAY_RESULT_REFUSED, 0, BYTES_LITERAL ("the customer did not go on"));
        payment_begin (call, payment, PAY_STEP_KIND_VOID, payment->amount_minor);
    }
}

/* The processor has captured what this step did not ask for: in its dashboard, or before a restore. */
static bool is_other_capture (const struct payment *payment, const struct pay_report_request *report)
{
    return report->has_captured_minor && report->result == PAY_RESULT_REFUSED && payment->way == PAY_WAY_CARD &&
           (payment->step.kind == PAY_STEP_KIND_CAPTURE || payment->step.kind == PAY_STEP_KIND_VOID);
}

static void take (struct service_call *call, struct settlement *settlement, struct payment *payment,
    const struct pay_report_request *report)
{
    /* Two workers may each have opened a payment page. The customer may be on the first one already. */
    if (report->result == PAY_RESULT_ACTION && payment->has_action_url && payment->has_reference &&
        report->has_reference && !bytes_equal (payment->reference, report->reference))
        return;
    if (report->has_reference) {
        payment->has_reference = true;
        payment->reference = report->reference;
    }
    if (report->has_ends_ms) {
        payment->has_ends_ms = true;
        payment->ends_ms = report->ends_ms;
    }
    bool captured = is_other_capture (payment, report);
    if (captured) {
        payment->step.kind = PAY_STEP_KIND_CAPTURE;
        payment->step.amount_minor =
            report->captured_minor < payment->amount_minor ? report->captured_minor : payment->amount_minor;
    }
    if (report->result == PAY_RESULT_DONE || captured)
        pay_done (call, settlement, payment);
    else if (report->result == PAY_RESULT_REFUSED)
        pay_step_refused (call, payment, report);
    else
        wait_on (call, payment, report);
}

/* Money that was given back has come again, days later: the account is closed, say. Somebody has to find another way. */
static bool take_failed_refund (struct service_call *call, struct settlement *settlement, struct payment *payment,
    const struct pay_report_request *report)
{
    size_t at = 0;
    while (at < payment->steps_count && payment->steps[at].number != report->step)
        at++;
    bool busy = payment->has_step && !payment_is_stuck (payment);
    if (report->result != PAY_RESULT_REFUSED || at == payment->steps_count || busy || payment->steps[at].by_hand ||
        payment->steps[at].has_moved_to || payment->has_reversed_ms ||
        payment->steps[at].kind != PAY_STEP_KIND_REFUND || payment->steps[at].result != PAY_RESULT_DONE)
        return false;
    struct pay_step *failed = &payment->steps[at];
    pay_refund_came_back (call, payment, failed);

    pay_owe_refund (call, payment, failed->amount_minor, report->has_problem ? report->problem : (struct bytes){0});
    (void) settlement_money_moved (settlement, payment, failed);
    pay_book_reversals (call, settlement, payment);
    return true;
}

void pay_report_apply (struct service_call *call)
{
    const struct pay_report_request *report = call->request;
    struct payment payment;
    if (!pay_check_reporter (call))
        return;
    if (report->has_lost) {
        pay_lost_report (call, report);
        return;
    }
    if (!payment_load (call, &report->payment, &payment)) {
        if (!call->damaged)
            service_refuse_field (
                call, STATUS_NOT_FOUND, "NO_PAYMENT", "there is no such payment; check the id", "payment");
        return;
    }
    if (payment.way != PAY_WAY_CARD && (call->principal.roles & ROLE_ADMIN) == 0) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "nodes see to wallets and desks themselves; report payments by card", NULL);
        return;
    }
    struct settlement *settlement = pay_settlement (call, &payment);
    const struct pay_step was = payment.step;
    bool waits = payment.has_step && (payment.step.number == report->step || PLANTED (MONEY_REPORTED_TWICE)) &&
                 !payment_is_stuck (&payment);
    bool had = payment.has_step;
    if (waits)
        take (call, settlement, &payment, report);
    if (waits || take_failed_refund (call, settlement, &payment, report)) {
        payment_store (call, &payment, had ? &was : NULL);
        pay_settle (call, settlement, &payment);

        pay_confirm_hold (call, &payment);
    }
    if (!call->damaged)
        pay_answer (call, &payment);
}
