/* From a payment to its fund in the account, and from the fund to the payment's next step. */
#include "node/services/billing/settlement/settlement.h"

size_t settlement_fund (const struct settlement *settlement, const struct id *payment)
{
    size_t fund = settlement->account.funds_count - 1;
    while (fund > 0 && !id_equal (&settlement->payments[fund - 1].payment, payment))
        fund--;
    return fund;
}

static struct bytes buyer_of (const struct settlement *settlement, uint64_t number)
{
    struct service_call *call = settlement->call;
    uint8_t *name = service_alloc (call, NAME_TEXT_LEN_MAX);
    size_t mark = call->arena->used, len = 0;
    struct invoice invoice;
    if (number != 0 && invoice_load (call, &(struct invoice_ref){settlement->account.bill.provider, number}, &invoice))
        memcpy (name, invoice.buyer_name.data, len = invoice.buyer_name.len);
    call->arena->used = mark;
    return bytes_of (name, len);
}

struct bytes settlement_payer_name (const struct settlement *settlement, uint64_t payer)
{
    return buyer_of (settlement, account_name_of (&settlement->account, payer));
}

uint64_t settlement_payer (const struct settlement *settlement, struct bytes buyer_name, uint64_t otherwise)
{
    for (uint64_t payer = ACCOUNT_GUEST; account_next_payer (&settlement->account, &payer);)
        if (bytes_equal (settlement_payer_name (settlement, payer), buyer_name))
            return payer;
    return otherwise;
}

uint64_t settlement_invoice_payer (const struct settlement *settlement, const struct invoice *invoice)
{
    if (!invoice->has_payer_id)
        return invoice->separate ? settlement_payer (settlement, invoice->buyer_name, invoice->number) : ACCOUNT_GUEST;
    for (size_t i = 1; i < invoice_bookings_count (invoice); i++)
        if (id_equal (&invoice->bookings[i].about, &settlement->account.bill.about))
            return invoice->bookings[i].payer_id;
    return invoice->payer_id;
}

/* Its invoice may have been reversed before it is captured, or before money that has left it comes back. */
static uint64_t payer_of (const struct settlement *settlement, const struct payment *payment)
{
    size_t mark = settlement->call->arena->used;
    struct invoice invoice;
    uint64_t payer = payment->payer_id;
    if (!payment->has_payer_id && payment->has_invoice &&
        (payment->state == PAY_STATE_AUTHORIZED || payment->has_moved_minor || payment->has_reversals) &&
        invoice_load_part (settlement->call, &settlement->account.bill, payment->invoice, &invoice))
        payer = settlement_invoice_payer (settlement, &invoice);
    settlement->call->arena->used = mark;
    return payer;
}

size_t settlement_update (struct settlement *settlement, const struct payment *payment)
{
    const size_t f = settlement_fund (settlement, &payment->payment);
    const bool is_promised = payment_refunding (payment) > 0 && payment_credit (payment) == 0;
    if (f == 0)
        return 0;
    settlement->payments[f - 1] = *payment;
    settlement->account.funds[f] = (struct account_fund){.held_minor = payment_held (payment),
        .promised_minor = is_promised ? amount_min (payment->step.amount_minor, payment_held (payment)) : 0,
        .authorized_minor = payment->state == PAY_STATE_AUTHORIZED && !payment->has_step ? payment->amount_minor : 0,
        .taken_minor =
            payment->has_taken_minor || payment->way != PAY_WAY_DESK ? payment->taken_minor : payment->amount_minor,
        .payer = payer_of (settlement, payment),
        .invoice = payment->has_invoice ? payment->invoice : 0,
        .tip_minor = payment->tip_minor,
        .lines = payment->bill_lines,
        .lines_count = payment->bill_lines_count,
        .pays_others = !payment->has_invoice && !payment->has_payer_id && !payment->guest_only,
        .is_advance = payment->advance,
        .brings_tip = payment->tip_minor > 0 && (payment->state == PAY_STATE_CREATED ||
                                                    (payment->state == PAY_STATE_AUTHORIZED && !payment->has_step)),
        .is_captured = payment->state == PAY_STATE_CAPTURED,
        .is_foreign = !bytes_equal (payment->currency, settlement->account.bill.currency)};
    return f;
}

/* ---- steps */

/* Nobody needs it any more, and nothing is under way but what a customer may still do, or what was refused. */
static bool is_left_over (
    const struct account_state *account, const struct account_fund *fund, const struct payment *payment)
{
    bool waits = payment->state == PAY_STATE_ACTION_REQUIRED || payment_is_stuck (payment);
    if (payment->state != PAY_STATE_AUTHORIZED && payment->state != PAY_STATE_ACTION_REQUIRED)
        return false;
    if (payment->has_step && (!waits || payment->step.kind == PAY_STEP_KIND_VOID))
        return false;
    return fund->is_foreign ||
           (!account->bill.open && (!payment->has_step || account_sum (account, ACCOUNT_SOLD, account_due) == 0));
}

/* A changed amount gets a new number, so that nobody marks as handed back what they have not seen. */
static void set_refund (struct service_call *call, struct payment *payment, uint64_t amount_minor)
{
    if (!payment->has_step && amount_minor > 0) {
        payment_begin (call, payment, PAY_STEP_KIND_REFUND, amount_minor);
    } else if (payment->has_step && amount_minor == 0) {
        payment_end (call, payment, PAY_RESULT_REFUSED, 0, BYTES_LITERAL ("the bill has changed"));
    } else if (payment->has_step && amount_minor != payment->step.amount_minor) {
        payment->step.number++;
        payment->step.amount_minor = amount_minor;
    }
}

bool settlement_plan_step (struct settlement *settlement, size_t f)
{
    struct service_call *call = settlement->call;
    const struct account_fund *fund = &settlement->account.funds[f];
    struct payment *payment = &settlement->payments[f - 1];
    const struct payment was = *payment;
    const uint64_t credit =
        settlement->is_frozen ? fund->promised_minor : account_paid_by (&settlement->account, ACCOUNT_UNSOLD, f);
    if (settlement->is_frozen && fund->promised_minor == 0)
        return false;
    if (fund->capture_minor > 0) {
        payment_begin (call, payment, PAY_STEP_KIND_CAPTURE, fund->capture_minor);
        payment->has_recovered_minor = fund->recovered_minor > 0;
        payment->recovered_minor = fund->recovered_minor;
    } else if (is_left_over (&settlement->account, fund, payment)) {
        if (payment->has_step) /* what the customer did in this very moment is voided, too */
            payment_end (call, payment, PAY_RESULT_REFUSED, 0, BYTES_LITERAL ("nothing is owed any more"));
        payment_begin (call, payment, PAY_STEP_KIND_VOID, payment->amount_minor);
    } else if (payment->has_step ? payment_credit (payment) > 0 : !call->holds_credit) {
        set_refund (call, payment, fund->promised_minor > 0 ? fund->promised_minor : credit);
    }
    payment->queued_minor = amount_less (credit, payment_refunding (payment) > 0 ? payment->step.amount_minor : 0);
    payment->has_queued_minor = payment->queued_minor > 0;
    payment->invoice = fund->invoice;
    return payment->has_step != was.has_step || payment->step.number != was.step.number ||
           payment->queued_minor != was.queued_minor || payment->invoice != was.invoice ||
           (payment_credit (&was) > 0 && fund->promised_minor > 0);
}
