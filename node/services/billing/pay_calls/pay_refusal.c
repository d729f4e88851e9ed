/* What pay.Report and pay.Reconcile refuse, and the steps that the payer's side has refused. */
#include "node/services/billing/pay_calls/pay.h"

void pay_step_refused (struct service_call *call, struct payment *payment, const struct pay_report_request *report)
{
    struct bytes problem = report->has_problem ? report->problem : BYTES_LITERAL ("refused");
    if (payment->step.kind == PAY_STEP_KIND_AUTHORIZE) {
        payment->state = PAY_STATE_DECLINED;
        payment_end (call, payment, PAY_RESULT_REFUSED, 0, problem);
        return;
    }
    payment->step.has_result = true;
    payment->step.result = PAY_RESULT_REFUSED;
    payment->step.has_problem = true;
    payment->step.problem = problem;
    payment->step.due_ms = UINT64_MAX; /* nobody tries it again by himself */
}

void pay_refund_came_back (struct service_call *call, struct payment *payment, struct pay_step *refund)
{
    struct pay_step back = *refund;
    refund->result = PAY_RESULT_REFUSED;
    back.kind = PAY_STEP_KIND_CAPTURE;
    payment->refunded_minor -= refund->amount_minor;
    ledger_enter_step (call, payment, &back);
}

void pay_owe_refund (struct service_call *call, struct payment *payment, uint64_t amount_minor, struct bytes problem)
{
    if (payment->has_step)
        payment->step.amount_minor += amount_minor;
    else
        payment_begin (call, payment, PAY_STEP_KIND_REFUND, amount_minor);
    pay_step_refused (call, payment, &(struct pay_report_request){.has_problem = problem.len > 0, .problem = problem});
}

bool pay_check_reporter (struct service_call *call)
{
    if (service_is_operator (call))
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
        "only operators, and what pays for them, report this; use an API key with that role", NULL);
    return false;
}
