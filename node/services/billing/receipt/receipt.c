/* When receipts, refund receipts and corrections are issued. */
#include "node/services/billing/receipt/receipt.h"

#include "node/services/base/ids.h"

static void correct_and_store (struct receipt_book *book)
{
    receipt_share_goodwill (book);
    int64_t amount_minor = receipt_share_misplaced (book);
    if (amount_minor > 0) {
        receipt_share_refund (book, amount_minor);
        (void) receipt_issue (book, true, true);
        receipt_share_payment (book, amount_minor);
        (void) receipt_issue (book, false, true);
        receipt_share_goodwill (book);
    }
    receipt_book_store (book);
}

uint64_t receipt_for_step (struct service_call *call, const struct payment *payment, const struct pay_step *step,
    const struct receipt_invoices *invoices)
{
    size_t mark = call->arena->used;
    struct bill bill = {
        .about = payment->about, .kind = payment->kind, .provider = payment->provider, .currency = payment->currency};
    struct receipt_book book;
    int64_t amount_minor = (int64_t) step->amount_minor;
    bool refund = step->kind == PAY_STEP_KIND_REFUND && !step->has_receipt;
    if (!receipt_book_open (call, &bill, payment, &book))
        return 0;
    receipt_book_set_invoices (&book, invoices);
    if (refund) {
        receipt_share_refund (&book, amount_minor);
    } else if (step->has_receipt) { /* the receipt reverses the refund receipt, and the refund is due again */
        receipt_share_payment (&book, amount_minor - receipt_book_replay (&book, step->receipt, 1));
        book.refunding_minor += step->amount_minor;
    } else {
        receipt_share_goodwill (&book);
        receipt_share_payment (&book, amount_minor);
    }
    uint64_t number = receipt_issue (&book, refund, false);
    receipt_book_set_invoices (&book, &(struct receipt_invoices){0});
    correct_and_store (&book);
    call->arena->used = mark;
    return number;
}

void receipt_waive (struct service_call *call, const struct bill *bill, const struct payment *payment,
    const struct receipt_invoices *invoices)
{
    struct receipt_book book;
    if (!receipt_book_open (call, bill, NULL, &book))
        return;
    receipt_book_set_invoices (&book, invoices);
    receipt_share_waiver (&book, (int64_t) payment->step.amount_minor);
    receipt_book_store (&book);
}

struct receipt_balance receipt_goodwill (struct service_call *call, const struct bill *bill)
{
    struct receipt_book book;
    struct bills bills;
    const struct bill *stored = bills_load (call, &bill->about, &bills) ? bill_of (&bills, &bill->provider) : NULL;
    if (stored == NULL || stored->given_minor == 0 || !receipt_book_open (call, bill, NULL, &book))
        return (struct receipt_balance){0};
    receipt_share_refund (&book, (int64_t) bill_refunding (call, bill));
    book.refunding_minor = 0;
    receipt_share_goodwill (&book);
    struct receipt_balance balance = {.lines = service_alloc (call, book.count * sizeof *balance.lines)};
    for (size_t i = 0; i < book.count; i++)
        if (book.lines[i].stored.waived_minor > 0)
            balance.lines[balance.lines_count++] = book.lines[i].stored;
    return balance;
}

static void move_to_sums (struct receipt_book *book, struct bytes name)
{
    for (struct receipt_book_line *line = book->lines; name.len > 0 && line < book->lines + book->count; line++) {
        int64_t surplus = line->stored.paid_minor - line->price_minor;
        struct receipt_book_line *sum = surplus > 0 ? receipt_book_find (book, name, line->stored.tax_rate) : NULL;
        int64_t room = sum != NULL ? sum->price_minor - sum->stored.paid_minor : 0,
                moved = surplus < room ? surplus : room;
        if (sum != NULL && moved > 0) {
            line->stored.paid_minor -= moved;
            sum->stored.paid_minor += moved;
        }
    }
}

void receipt_follow (struct service_call *call, const struct id *about)
{
    receipt_follow_sums (call, about, (struct bytes){0});
}

void receipt_follow_sums (struct service_call *call, const struct id *about, struct bytes name)
{
    if (!bills_exist (call, about) || ids_is_shared (call, about))
        return;
    size_t start = call->arena->used;
    struct bills bills;
    (void) bills_load (call, about, &bills);
    for (size_t i = 0, mark = call->arena->used; i < bills.bills_count; i++, call->arena->used = mark) {
        struct receipt_book book;
        if (!receipt_book_open (call, &bills.bills[i], NULL, &book))
            continue;
        move_to_sums (&book, name);
        correct_and_store (&book);
    }
    call->arena->used = start;
}
