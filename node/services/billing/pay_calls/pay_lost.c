/* Card payments that a restore has lost. Each is an abandoned task under the payment's id, until somebody settles it:
 * pay.Create with that id enters it on a booking, and work.Retry has the worker refund it.
 *
 * Invariants
 *   1. It is entered only while its task is abandoned, which deletes the task. So it is not both entered and refunded.
 *   2. It counts as a provider's only if it is in the account that receives this provider's payments, because the owner
 *      of a connected account can create objects that name anybody. The others are left to operators.
 */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/billing/numbering.h"
#include "node/services/messaging/work/work.h"

static bool is_of_provider (struct service_call *call, const struct lost_payment *lost)
{
    struct key key = key_entity (TABLE_PROVIDER, &lost->provider);
    struct payment usual = {.way = PAY_WAY_CARD, .has_provider = true, .provider = lost->provider};
    if (!lost->has_provider || !service_exists (call, &key))
        return false;
    pay_card_account_assign (call, &usual);
    return bytes_equal (usual.card_account, lost->card_account);
}

void pay_lost_report (struct service_call *call, const struct pay_report_request *report)
{
    struct lost_payment lost = report->lost, listed;
    struct payment known;
    if (!numbering_was_restored (call) || (lost.has_card_account && !pay_card_account_is_valid (lost.card_account)) ||
        (pay_lost_load (call, &report->payment, &listed) && !bytes_equal (listed.reference, lost.reference)) ||
        (payment_load (call, &report->payment, &known) && bytes_equal (known.reference, lost.reference))) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PAYMENT", "no restore has lost such a payment; check the id", "lost");
        return;
    }
    struct key pending = key_entity (TABLE_TASK, &report->payment);
    if (service_exists (call, &pending)) {
        service_refuse (
            call, STATUS_ABORTED, "UNDER_WAY", "this payment is being refunded; report it again later", NULL);
        return;
    }
    lost.has_provider = is_of_provider (call, &lost);
    const struct task task = {.task = report->payment,
        .kind = TASK_KIND_PAYMENT,
        .provider = lost.has_provider ? lost.provider : report->payment,
        .about = report->payment,
        .due_ms = call->time_ms,
        .has_data = true,
        .data = service_encode (call, &lost_payment_type, &lost),
        .has_error = report->has_problem,
        .error = report->problem,
        .has_dead = true,
        .dead = true};
    work_add_dead (call, &task);
    struct pay_reply reply = {.payment = report->payment,
        .state = PAY_STATE_CREATED,
        .amount_minor = lost.amount_minor,
        .currency = lost.currency};
    if (!call->damaged)
        service_reply_ok (call, &pay_reply_type, &reply);
}

bool pay_lost_load (struct service_call *call, const struct id *payment, struct lost_payment *lost)
{
    struct key key = key_entity (TABLE_TASK_DEAD, payment);
    struct task task;
    return service_load (call, &key, &task_type, &task) && work_is_lost_payment (&task) &&
           codec_decode (&lost_payment_type, task.data, CODEC_STRICT, call->arena, lost, NULL) == STATUS_OK;
}

bool pay_lost_check (
    struct service_call *call, const struct lost_payment *lost, const struct pay_about *about, const struct bill *bill)
{
    const struct pay_create_request *request = call->request;
    bool may = lost->has_provider ? pay_may_handle (call, about, &lost->provider) : service_is_operator (call);
    if (!may || about->kind == BILL_KIND_WALLET || request->way != PAY_WAY_CARD || request->has_amount_minor)
        service_refuse_field (call, STATUS_ALREADY_EXISTS, "EXISTS",
            "a restore has lost the payment with this id; the provider's desk can enter it on a booking, by card and "
            "without an amount",
            "payment");
    else if (lost->has_provider && !id_equal (&lost->provider, &bill->provider))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PROVIDER",
            "this payment was made to another provider; enter it on one of that provider's bookings", "about");
    else if (!bytes_equal (lost->currency, bill->currency))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "this payment was made in another currency; refund it instead", "about");
    else
        return bill_check_total (call, bill->paid_minor + bill->authorized_minor + lost->amount_minor, "payment");
    return false;
}

void pay_lost_enter (struct service_call *call, const struct lost_payment *lost, struct payment *payment)
{
    payment->amount_minor = lost->amount_minor;
    payment->has_reference = true;
    payment->reference = lost->reference;
    payment->has_card_account = lost->has_card_account;
    payment->card_account = lost->card_account;
    work_remove (call, &payment->payment);
}
