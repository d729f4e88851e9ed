#include "node/services/billing/invoice/settlement.h"

#include "node/services/billing/billing.h"
#include "node/services/billing/invoice/invoice.h"
#include "node/services/billing/journal.h"
#include "node/services/billing/receipt/receipt.h"
#include "node/services/billing/till/till.h"

static void record_goodwill (
    struct service_call *call, const struct bill *bill, int64_t amount_minor, const struct id *actor)
{
    journal_money (call, bill,
        (struct folio_line){.kind = FOLIO_LINE_KIND_GOODWILL,
            .name = BYTES_LITERAL ("Goodwill"),
            .amount_minor = -amount_minor,
            .reversal = amount_minor < 0},
        actor);
}

static void set_fees_given (struct bill *bill, uint64_t fees_minor, uint64_t given_minor)
{

    bill->fees_given_minor = amount_min (given_minor, amount_min (fees_minor, bill->given_minor));
    bill->has_fees_given_minor = bill->fees_given_minor > 0;
}

bool settlement_give (struct service_call *call, struct payment *payment, int64_t amount_minor)
{
    struct folio_booking booking;
    struct bills bills;
    struct bill now;
    if (payment->kind == BILL_KIND_WALLET || amount_minor == 0)
        return true;
    struct bill *bill = bills_load (call, &payment->about, &bills) ? bill_of (&bills, &payment->provider) : NULL;
    if (bill == NULL || !folio_load (call, &payment->about, payment->kind, &booking)) {
        service_damage (call);
        return false;
    }
    if (!bytes_equal (bill->currency, payment->currency))
        return true;
    amount_minor = amount_minor > -(int64_t) bill->given_minor ? amount_minor : -(int64_t) bill->given_minor;
    record_goodwill (call, bill, amount_minor, &call->principal.id);
    folio_bill (call, booking, &bill->provider, &now);
    bill->given_minor += (uint64_t) amount_minor;
    set_fees_given (bill, now.fees_minor,
        bill->fees_given_minor +
            (amount_minor > 0 ? amount_share ((uint64_t) amount_minor, now.fees_minor, now.owed_minor) : 0));
    payment->has_given_minor = true;
    payment->given_minor = amount_min (payment->given_minor + (uint64_t) amount_minor, MINOR_UNITS_MAX);
    bills_store (call, &bills);
    return true;
}

/* Goodwill for a fee lapses with that fee. */
static void follow_bills (struct service_call *call, const struct id *about, struct folio_booking booking)
{
    struct bills bills;
    if (!bills_load (call, about, &bills))
        return;
    for (struct bill *bill = bills.bills; bill < bills.bills + bills.bills_count; bill++) {
        struct bill now;
        folio_bill (call, booking, &bill->provider, &now);
        uint64_t lapsed = amount_min (amount_less (bill->fees_given_minor, now.fees_minor), bill->given_minor);
        record_goodwill (call, bill, -(int64_t) lapsed, NULL);
        bill->given_minor -= lapsed;
        set_fees_given (bill, now.fees_minor, bill->fees_given_minor - lapsed);
        bill_follow (call, bill, &now);
    }
    bills_settle (call, &bills);
}

void settlement_follow (struct service_call *call, struct folio_booking before, struct folio_booking after)
{
    const struct id *about = after.order != NULL ? &after.order->order : &after.reservation->reservation;
    size_t mark = call->arena->used;
    bool is_paid_for = bills_exist (call, about);
    if (!call->is_trial)
        journal_change (call, before, after);
    if (is_paid_for)
        follow_bills (call, about, after);
    call->arena->used = mark;
    if (call->is_trial || (before.order == NULL && before.reservation->state == RESERVE_STATE_HELD))
        return; /* a hold has no documents */
    invoice_follow (call, about);
    if (is_paid_for)
        receipt_follow (call, about);
}

static const char *name_of (const struct payment *payment, bool is_refund)
{
    static const char *const names[][2] = {[PAY_WAY_WALLET] = {"Payment from the wallet", "Refund to the wallet"},
        [PAY_WAY_DESK] = {"Payment at the desk", "Refund at the desk"},
        [PAY_WAY_CARD] = {"Payment by card", "Refund to the card"}};
    return names[payment->way][is_refund];
}

uint64_t settlement_money_moved (struct service_call *call, const struct payment *payment, const struct pay_step *step)
{
    if (!payment->has_provider)
        return 0;
    const struct bill bill = {
        .about = payment->about, .kind = payment->kind, .provider = payment->provider, .currency = payment->currency};
    bool leaves = step->kind == PAY_STEP_KIND_REFUND && !step->has_receipt,
         reversal = step->has_receipt || payment->has_reversed_ms;
    bool is_refund = leaves != reversal,
         by_desk = call->method->number == METHOD_NUMBER_PAY_RESOLVE || payment->has_reversed_ms;
    struct folio_line line = {.kind = is_refund ? FOLIO_LINE_KIND_REFUND : FOLIO_LINE_KIND_PAYMENT,
        .name = bytes_text (step->by_hand ? "Refund at the desk" : name_of (payment, is_refund)),
        .amount_minor = leaves ? (int64_t) step->amount_minor : -(int64_t) step->amount_minor,
        .reversal = reversal,
        .has_payment = true,
        .payment = payment->payment};
    till_count_step (call, payment, step);
    journal_money (call, &bill, line, by_desk ? &call->principal.id : is_refund ? NULL : &payment->payer);
    return receipt_for_step (call, payment, step);
}
