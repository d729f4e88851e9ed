/* Money has moved: the till, the journal and the receipt. */
#include "node/services/billing/settlement/settlement.h"

#include "node/services/billing/journal.h"
#include "node/services/billing/receipt/receipt.h"
#include "node/services/billing/till/till.h"

static const char *name_of (const struct payment *payment, bool is_refund)
{
    static const char *const names[][2] = {[PAY_WAY_WALLET] = {"Payment from the wallet", "Refund to the wallet"},
        [PAY_WAY_DESK] = {"Payment at the desk", JOURNAL_DESK_REFUND},
        [PAY_WAY_CARD] = {"Payment by card", "Refund to the card"}};
    return names[payment->way][is_refund];
}

/* The open invoice that the payment names. Without one, a refund concerns all of them. */
static void find_labels (struct settlement *settlement, struct receipt_movement *movement)
{
    struct service_call *call = settlement->call;
    const struct account_state *account = &settlement->account;
    const struct payment *payment = movement->payment;
    if (!payment->has_invoice && (movement->step->kind != PAY_STEP_KIND_REFUND || payment->has_reversed_ms))
        return;
    for (size_t i = 0; i < account->invoices_count; i++) {
        const uint64_t number = account->invoices[i].covered.number;
        uint8_t *text = service_alloc (call, INVOICE_LABEL_LEN_MAX);
        size_t mark = call->arena->used;
        struct invoice invoice;
        if ((payment->has_invoice && payment->invoice != number) ||
            !invoice_load_part (call, &account->bill, number, &invoice))
            continue;
        struct bytes label = invoice_label (call, &invoice);
        movement->labels[movement->labels_count++] = bytes_of (memcpy (text, label.data, label.len), label.len);
        call->arena->used = mark;
    }
}

uint64_t settlement_money_moved (
    struct settlement *settlement, const struct payment *payment, const struct pay_step *step)
{
    if (settlement == NULL)
        return 0;
    struct service_call *call = settlement->call;
    struct account_state *account = &settlement->account;
    bool leaves = step->kind == PAY_STEP_KIND_REFUND && !step->has_receipt,
         reversal = step->has_receipt || payment->has_reversed_ms;
    bool is_refund = leaves != reversal,
         by_desk =
             (call->method != NULL && call->method->number == METHOD_NUMBER_PAY_RESOLVE) || payment->has_reversed_ms;
    struct folio_line line = {.kind = is_refund ? FOLIO_LINE_KIND_REFUND : FOLIO_LINE_KIND_PAYMENT,
        .name = bytes_text (step->by_hand ? JOURNAL_DESK_REFUND : name_of (payment, is_refund)),
        .amount_minor = leaves ? (int64_t) step->amount_minor : -(int64_t) step->amount_minor,
        .reversal = reversal,
        .has_payment = true,
        .payment = payment->payment,
        .has_tender = step->has_tender,
        .tender = step->tender};
    if (payment_only_moves (payment, step)) {
        line.has_moved = line.moved = by_desk = true;
        line.name = BYTES_LITERAL ("Moved between bookings");
    } else if (payment->has_first_tender && !step->has_tender) {
        line.has_tender = true;
        line.tender = payment->tender;
    }
    struct bill bill = account->bill;
    bill.currency = payment->currency;
    till_count_step (call, payment, step);
    journal_money (call, settlement->booking, &bill, &line, 1,
        by_desk     ? &call->principal.id
        : is_refund ? NULL
                    : &payment->payer);

    const size_t fund = settlement_update (settlement, payment);
    struct receipt_movement movement = {
        payment, step, service_zero (call, (account->lines_count + 1) * sizeof (uint64_t))};
    for (size_t i = 0; i < account->lines_count; i++)
        movement.shares[i] = account->lines[i]->paid[fund];
    account_balance (account, fund);
    for (size_t i = 0; i < account->lines_count; i++)
        movement.shares[i] =
            leaves ? amount_less (movement.shares[i], account->lines[i]->paid[fund]) : account->lines[i]->paid[fund];
    size_t mark = call->arena->used;
    find_labels (settlement, &movement);
    uint64_t number = receipt_for_step (call, settlement->booking, account, &movement);
    call->arena->used = mark;
    return number;
}
