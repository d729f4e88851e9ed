/* pay.Reconcile: money that left a card payment at the processor without a step, or that has come back since.
 *
 * A refund in the processor's dashboard counts as a voluntary refund. A dispute does not, so its amount is due again. Both
 * first take the place of a refund that is stuck: the customer has that money now.
 *
 * Invariants
 *   1. A reversal is booked once, because the payment lists it by the processor's id.
 *   2. Nothing is booked while a step is in progress, or if the payment has changed since the worker read it. So a refund
 *      that belongs to a step is never mistaken for a reversal.
 *   3. A reversal is booked in full, unless nothing is left of the payment.
 *   4. A refund that the desk has marked as handed back is not booked again when the processor reports it.
 */
#include "node/services/billing/pay_calls/pay_move.h"

#define BY_HAND_MS                                                                                                     \
    UINT64_C (604800000) /* for so long, a refund of the same amount is the one that the desk has marked */

/* The reversal takes the place of such a step. False: there is none. */
static bool replace_step_by_hand (
    struct service_call *call, struct settlement *settlement, struct payment *payment, struct pay_reversal *reversal)
{
    for (size_t i = payment->steps_count; i-- > 0 && reversal->kind == REVERSAL_KIND_REFUND;) {
        struct pay_step *step = &payment->steps[i];
        if (!step->by_hand || step->result != PAY_RESULT_DONE || step->amount_minor != reversal->amount_minor ||
            call->time_ms > step->due_ms + BY_HAND_MS)
            continue;
        const uint64_t from_till_minor = amount_min (step->amount_minor, payment->from_till_minor);
        ledger_enter_till_refund (call, payment, -(int64_t) from_till_minor);
        step->has_problem = true;
        step->problem = BYTES_LITERAL ("it was refunded at the processor instead");
        step->by_hand = from_till_minor > 0; /* before cluster version 4, there was no till */
        pay_refund_came_back (call, payment, step);
        pay_owe_refund (call, payment, step->amount_minor, step->problem);
        (void) settlement_money_moved (settlement, payment, step);
        pay_book_reversal (call, settlement, payment, reversal);
        return true;
    }
    return false;
}

static void reinstate (
    struct service_call *call, struct settlement *settlement, struct payment *payment, struct pay_reversal *reversal)
{
    struct pay_step step = {.kind = PAY_STEP_KIND_CAPTURE,
        .amount_minor = reversal->booked_minor,
        .has_receipt = reversal->has_receipt,
        .receipt = reversal->receipt};
    reversal->has_returned_ms = true;
    reversal->returned_ms = call->time_ms;
    if (step.amount_minor == 0)
        return;
    payment->refunded_minor -= step.amount_minor;
    ledger_enter_step (call, payment, &step);

    if (reversal->kind == REVERSAL_KIND_REFUND)
        pay_owe_refund (call, payment, step.amount_minor, BYTES_LITERAL ("the card's bank has sent the money back"));
    (void) settlement_money_moved (settlement, payment, &step);
}

static bool open_payment (struct service_call *call, struct payment *payment)
{
    const struct pay_reconcile_request *request = call->request;
    if (!payment_load (call, &request->payment, payment)) {
        if (!call->damaged)
            service_refuse_field (
                call, STATUS_NOT_FOUND, "NO_PAYMENT", "there is no such payment; check the id", "payment");
        return false;
    }
    struct refusal refusal = {.has_version = true, .version = payment->version};
    if (payment->way != PAY_WAY_CARD || payment->state != PAY_STATE_CAPTURED)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "only a captured card payment is refunded or disputed at the processor; check the id", &refusal);
    else if (payment->version != request->version)
        service_refuse (call, STATUS_ABORTED, "STALE_VERSION",
            "the payment has changed; read it again, then ask the processor again", &refusal);
    else if (payment->has_step && !payment_is_stuck (payment))
        service_refuse (call, STATUS_ABORTED, "UNDER_WAY",
            "a refund of this payment is in progress; report its result first", &refusal);
    return !call->answered;
}

/* Returns the listed reversal, or the free position after the last one, or NULL if the list is full. */
static struct pay_reversal *find_reversal (struct service_call *call, struct payment *payment, struct bytes reference)
{
    struct pay_reversal *reversals = service_zero (call, PAYMENT_REVERSALS_COUNT_MAX * sizeof *reversals);
    if (payment->reversals_count > 0)
        memcpy (reversals, payment->reversals, payment->reversals_count * sizeof *reversals);
    payment->reversals = reversals;
    for (size_t i = 0; i < PAYMENT_REVERSALS_COUNT_MAX; i++)
        if (i == payment->reversals_count || bytes_equal (reversals[i].reference, reference))
            return &reversals[i];
    return NULL;
}

void pay_reconcile_apply (struct service_call *call)
{
    const struct pay_reconcile_request *request = call->request;
    struct payment payment;
    if (!pay_check_reporter (call) || !open_payment (call, &payment))
        return;
    struct pay_reversal *reversal = find_reversal (call, &payment, request->reference);
    if (reversal == NULL) {
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_REVERSALS",
            "this payment lists too many refunds and disputes from the processor; correct the account with pay.Enter",
            &(struct refusal){.has_limit = true, .limit = PAYMENT_REVERSALS_COUNT_MAX});
        return;
    }
    bool listed = reversal < payment.reversals + payment.reversals_count;
    bool withdrawn = listed && !reversal->has_returned_ms, returned = request->has_returned && request->returned;
    if (withdrawn != returned) { /* the books say so already */
        pay_answer (call, &payment);
        return;
    }
    if (!returned && payment.moved_minor > 0 && request->amount_minor > payment_held (&payment)) {
        pay_move_recall (call, &payment, request->amount_minor - payment_held (&payment));
        reversal = find_reversal (call, &payment, request->reference);
    }
    struct settlement *settlement = pay_settlement (call, &payment);
    const struct pay_step was = payment.step;
    bool had = payment.has_step, known = false;
    if (returned) {
        reinstate (call, settlement, &payment, reversal);
        pay_book_reversals (call, settlement, &payment);
    } else {
        *reversal = (struct pay_reversal){.kind = request->kind,
            .reference = request->reference,
            .amount_minor = request->amount_minor,
            .at_ms = call->time_ms,
            .has_lost = request->lost,
            .lost = request->lost};
        payment.reversals_count += !listed;
        payment.has_reversals = true;
        /* A stuck refund of that amount is the likelier cause. */
        known = !(had && was.amount_minor == reversal->amount_minor) &&
                replace_step_by_hand (call, settlement, &payment, reversal);
        if (!known)
            pay_book_reversal (call, settlement, &payment, reversal);
    }
    bool mailed = !returned && !known && reversal->kind == REVERSAL_KIND_REFUND;
    payment_store_reversal (call, &payment, had ? &was : NULL, mailed ? reversal->receipt : 0,
        !returned && reversal->kind == REVERSAL_KIND_DISPUTE);
    pay_settle (call, settlement, &payment);

    if (!call->damaged)
        pay_answer (call, &payment);
}
