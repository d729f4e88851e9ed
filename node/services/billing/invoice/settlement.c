#include "node/services/billing/invoice/settlement.h"

#include "node/services/billing/billing.h"
#include "node/services/billing/invoice/goodwill.h"
#include "node/services/billing/invoice/invoice.h"
#include "node/services/billing/journal.h"
#include "node/services/billing/receipt/receipt.h"
#include "node/services/billing/till/till.h"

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
    journal_open (call, booking);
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
static void follow_bills (struct service_call *call, struct bills *bills, struct folio_booking booking)
{
    for (struct bill *bill = bills->bills; bill < bills->bills + bills->bills_count; bill++) {
        struct bill now;
        folio_bill (call, booking, &bill->provider, &now);
        uint64_t lapsed = amount_min (amount_less (bill->fees_given_minor, now.fees_minor), bill->given_minor);
        bill->given_minor -= lapsed;
        set_fees_given (bill, now.fees_minor, bill->fees_given_minor - lapsed);
        bill_follow (call, bill, &now);
    }
    bills_store (call, bills);
}

/* What is unpaid of a booking's open invoices, for the providers that have one with `separate`. */
struct shares {
    struct invoice_coverage coverage;
    uint64_t unpaid_minor[INVOICE_COVERAGE_INVOICES_COUNT_MAX];
    uint32_t split_bills; /* a bit for each of their bills */
};

static void find_shares (struct service_call *call, const struct bills *bills, struct shares *shares)
{
    const struct invoice_coverage *coverage = &shares->coverage;
    invoice_coverage_load (call, &bills->bills[0].about, &shares->coverage);
    for (size_t i = 0; i < coverage->invoices_count; i++) {
        const struct bill *bill = bill_of (bills, &coverage->invoices[i].provider);
        if (bill != NULL && coverage->invoices[i].separate)
            shares->split_bills |= UINT32_C (1) << (bill - bills->bills);
    }
    for (size_t k = 0; k < bills->bills_count; k++) {
        uint64_t unpaid_minor[INVOICE_COVERAGE_INVOICES_COUNT_MAX];
        if ((shares->split_bills >> k & 1) == 0)
            continue;
        invoice_due_divide (call, &bills->bills[k], &shares->coverage, unpaid_minor);
        for (size_t i = 0; i < coverage->invoices_count; i++)
            shares->unpaid_minor[i] += unpaid_minor[i];
    }
}

/* What one party has paid too much after a change is refunded, and does not pay the other party's invoice. */
static void keep_shares (
    struct service_call *call, struct folio_booking booking, const struct bills *bills, const struct shares *before)
{
    for (size_t k = 0, mark = call->arena->used; k < bills->bills_count; k++, call->arena->used = mark) {
        struct folio folio;
        if ((before->split_bills >> k & 1) == 0)
            continue;
        folio_open (call, booking, &bills->bills[k].provider, &folio);
        invoice_surplus_refund (call, &folio, &before->coverage, before->unpaid_minor);
    }
    struct shares now = {.split_bills = before->split_bills};
    find_shares (call, bills, &now);
    for (const struct bill *bill = bills->bills; bill < bills->bills + bills->bills_count; bill++) {
        uint64_t was_minor = 0, is_minor = 0;
        for (size_t i = 0; i < now.coverage.invoices_count; i++) {
            const struct invoice_covered *open = &now.coverage.invoices[i];
            if (!id_equal (&open->provider, &bill->provider))
                continue;
            was_minor += before->unpaid_minor[invoice_coverage_find (&before->coverage, &open->provider, open->number)];
            is_minor += now.unpaid_minor[i];
        }
        if (was_minor > is_minor)
            bill_settle (call, bill, was_minor - is_minor);
    }
}

void settlement_follow (struct service_call *call, struct folio_booking before, struct folio_booking after)
{
    const struct id *about = after.order != NULL ? &after.order->order : &after.reservation->reservation;
    size_t mark = call->arena->used;
    struct bills bills;
    bool is_paid_for = bills_exist (call, about) && bills_load (call, about, &bills),
         has_documents = !call->is_trial && (before.order != NULL || before.reservation->state != RESERVE_STATE_HELD);
    if (!call->is_trial)
        journal_change (call, before, after);
    struct shares shares = {0};
    if (is_paid_for && has_documents)
        find_shares (call, &bills, &shares);
    if (is_paid_for)
        follow_bills (call, &bills, after);
    if (has_documents) /* first, because a refund goes to whoever paid a reversed invoice */
        invoice_follow (call, about);
    if (shares.split_bills != 0)
        keep_shares (call, after, &bills, &shares);
    if (is_paid_for)
        bills_settle (call, &bills);
    call->arena->used = mark;
    if (is_paid_for && has_documents) {
        invoice_due_follow (call, about);
        receipt_follow (call, about);
        goodwill_follow (call, about, NULL);
    }
}

static const char *name_of (const struct payment *payment, bool is_refund)
{
    static const char *const names[][2] = {[PAY_WAY_WALLET] = {"Payment from the wallet", "Refund to the wallet"},
        [PAY_WAY_DESK] = {"Payment at the desk", JOURNAL_DESK_REFUND},
        [PAY_WAY_CARD] = {"Payment by card", "Refund to the card"}};
    return names[payment->way][is_refund];
}

/* On a split bill, money that names no invoice is for the lines that are not paid separately. */
static struct receipt_invoices guests_lines (
    struct service_call *call, const struct payment *payment, const struct invoice_coverage *coverage)
{
    struct folio_booking booking;
    struct folio rest = {0};
    for (size_t i = 0; i < coverage->invoices_count; i++) {
        if (!coverage->invoices[i].separate || !id_equal (&coverage->invoices[i].provider, &payment->provider))
            continue;
        if (rest.postings == NULL && folio_load (call, &payment->about, payment->kind, &booking))
            folio_open (call, booking, &payment->provider, &rest);
        (void) invoice_coverage_match (call, &rest, &coverage->invoices[i]);
    }
    struct invoice_line *lines = service_alloc (call, rest.count * sizeof *lines);
    for (size_t i = 0; i < rest.count; i++)
        lines[i] = rest.postings[i].line;
    return (struct receipt_invoices){.lines = lines, .lines_count = rest.count};
}

/* The lines of the invoice that the payment names. Once that is reversed, they still say whose money it is. */
static struct receipt_invoices payers_lines (
    struct service_call *call, const struct payment *payment, const struct invoice_coverage *coverage)
{
    struct invoice invoice;
    if (!payment->has_invoice ||
        !invoice_load (call, &(struct invoice_ref){payment->provider, payment->invoice}, &invoice))
        return guests_lines (call, payment, coverage);
    invoice_narrow (&invoice, &payment->about);
    return (struct receipt_invoices){.lines = invoice.lines, .lines_count = invoice.lines_count};
}

/* The open invoice that the payment names. Without one, a refund concerns all of them. */
static struct receipt_invoices invoices_of (
    struct service_call *call, const struct payment *payment, const struct pay_step *step)
{
    struct invoice_coverage coverage;
    invoice_coverage_load (call, &payment->about, &coverage);
    struct receipt_invoices found = payers_lines (call, payment, &coverage);
    if (!payment->has_invoice && (step->kind != PAY_STEP_KIND_REFUND || payment->has_reversed_ms))
        return found;
    found.labels = service_alloc (call, coverage.invoices_count * sizeof *found.labels);
    for (size_t i = 0; i < coverage.invoices_count; i++) {
        const struct invoice_ref ref = {coverage.invoices[i].provider, coverage.invoices[i].number};
        uint8_t *text = service_alloc (call, INVOICE_LABEL_LEN_MAX);
        size_t mark = call->arena->used;
        struct invoice invoice;
        if (!id_equal (&ref.provider, &payment->provider) || (payment->has_invoice && payment->invoice != ref.number) ||
            !invoice_load (call, &ref, &invoice))
            continue;
        struct bytes label = invoice_label (call, &invoice);
        found.labels[found.count++] = bytes_of (memcpy (text, label.data, label.len), label.len);
        call->arena->used = mark;
    }
    return found;
}

static struct bill bill_for (const struct payment *payment)
{
    return (struct bill){
        .about = payment->about, .kind = payment->kind, .provider = payment->provider, .currency = payment->currency};
}

bool settlement_refund (struct service_call *call, struct payment *payment, uint64_t amount_minor)
{
    if (!settlement_give (call, payment, (int64_t) amount_minor))
        return false;
    payment_begin (call, payment, PAY_STEP_KIND_REFUND, amount_minor);
    payment_store (call, payment, NULL);
    if (!payment->has_provider)
        return true;
    size_t mark = call->arena->used;
    const struct bill bill = bill_for (payment);
    const struct receipt_invoices invoices = invoices_of (call, payment, &payment->step);
    receipt_waive (call, &bill, payment, &invoices);
    call->arena->used = mark;
    goodwill_follow (call, &payment->about, &call->principal.id);
    return !call->damaged;
}

uint64_t settlement_money_moved (struct service_call *call, const struct payment *payment, const struct pay_step *step)
{
    if (!payment->has_provider)
        return 0;
    const struct bill bill = bill_for (payment);
    bool leaves = step->kind == PAY_STEP_KIND_REFUND && !step->has_receipt,
         reversal = step->has_receipt || payment->has_reversed_ms;
    bool is_refund = leaves != reversal,
         by_desk = call->method->number == METHOD_NUMBER_PAY_RESOLVE || payment->has_reversed_ms;
    struct folio_line line = {.kind = is_refund ? FOLIO_LINE_KIND_REFUND : FOLIO_LINE_KIND_PAYMENT,
        .name = bytes_text (step->by_hand ? JOURNAL_DESK_REFUND : name_of (payment, is_refund)),
        .amount_minor = leaves ? (int64_t) step->amount_minor : -(int64_t) step->amount_minor,
        .reversal = reversal,
        .has_payment = true,
        .payment = payment->payment};
    till_count_step (call, payment, step);
    journal_money (call, &bill, &line, 1, by_desk ? &call->principal.id : is_refund ? NULL : &payment->payer);
    size_t mark = call->arena->used;
    const struct receipt_invoices invoices = invoices_of (call, payment, step);
    uint64_t number = receipt_for_step (call, payment, step, &invoices);
    call->arena->used = mark;
    return number;
}
