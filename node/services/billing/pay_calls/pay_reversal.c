/* Books money that the processor has taken from a card payment. */
#include "node/services/billing/pay_calls/pay.h"

void pay_book_reversal (
    struct service_call *call, struct settlement *settlement, struct payment *payment, struct pay_reversal *reversal)
{
    uint64_t booked =
        amount_min (reversal->amount_minor - reversal->booked_minor, payment->captured_minor - payment->refunded_minor);
    uint64_t covered = payment->has_step ? amount_min (booked, payment->step.amount_minor) : 0;
    reversal->booked_minor += booked;
    if (booked == 0)
        return;
    if (reversal->kind == REVERSAL_KIND_REFUND && !reversal->lost && settlement != NULL)
        account_refund (&settlement->account, settlement_fund (settlement, &payment->payment), booked);
    struct pay_step step = {.kind = PAY_STEP_KIND_REFUND, .amount_minor = booked};
    payment->refunded_minor += booked;
    ledger_enter_step (call, payment, &step);
    reversal->receipt = settlement_money_moved (settlement, payment, &step);
    reversal->has_receipt = reversal->receipt > 0;
    if (payment->has_step && covered == payment->step.amount_minor)
        payment_end (call, payment, PAY_RESULT_REFUSED, 0, payment->step.problem);
    else if (payment->has_step)
        payment->step.amount_minor -= covered;
}

void pay_book_reversals (struct service_call *call, struct settlement *settlement, struct payment *payment)
{
    for (size_t i = 0; i < payment->reversals_count && !call->damaged; i++)
        if (!payment->reversals[i].has_returned_ms)
            pay_book_reversal (call, settlement, payment, &payment->reversals[i]);
}
