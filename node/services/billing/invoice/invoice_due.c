/* Which invoice a booking's money is for. It counts, as far as it goes, for:
 *   1. the goodwill that invoices deduct, and the invoices that payments name
 *   2. what is not invoiced, if it was paid for an invoice that has been reversed
 *   3. the guest's invoices, the oldest first, except for money that they have passed over
 *   4. what is not invoiced
 *   5. all invoices, those that are paid separately last. These keep what they get: from then on it comes before 3.
 */
#include "node/services/billing/invoice/invoice.h"

/* What the payment has settled: with its goodwill refunds, and once its step is done. */
static uint64_t settled_by (const struct payment *payment)
{
    bool captures = payment->has_step && payment->step.kind == PAY_STEP_KIND_CAPTURE;
    return amount_less (captures ? payment->step.amount_minor : payment->captured_minor + payment->given_minor,
        payment->refunded_minor + payment_refunding (payment));
}

static bool names_invoice (const struct bill *bill, const struct payment *payment)
{
    return payment->has_invoice && id_equal (&payment->provider, &bill->provider) &&
           bytes_equal (payment->currency, bill->currency);
}

static bool inherits (struct service_call *call, const struct invoice_covered *covered, const struct payment *payment)
{
    size_t mark = call->arena->used;
    struct invoice old;
    bool replaces = invoice_load (call, &(struct invoice_ref){payment->provider, payment->invoice}, &old) &&
                    old.has_credited_by && old.separate == covered->separate;
    call->arena->used = mark;
    return replaces;
}

static void pay (uint64_t *unpaid_minor, uint64_t *money_minor, uint64_t most_minor)
{
    uint64_t amount_minor = amount_min (amount_min (*unpaid_minor, *money_minor), most_minor);
    *unpaid_minor -= amount_minor;
    *money_minor -= amount_minor;
}

void invoice_due_divide (struct service_call *call, const struct bill *bill, struct invoice_coverage *coverage,
    uint64_t unpaid_minor[INVOICE_COVERAGE_INVOICES_COUNT_MAX])
{
    size_t mark = call->arena->used, count = coverage->invoices_count,
           draft = invoice_coverage_find (coverage, &bill->provider, 0);
    uint64_t money = amount_less (bill->owed_minor, bill_left_to_pay (call, bill)), rest = bill->owed_minor,
             reversed = 0;
    struct invoice_covered *open = coverage->invoices;
    struct payment *payments;
    for (size_t i = 0; i < count; i++) {
        unpaid_minor[i] = id_equal (&open[i].provider, &bill->provider) ? open[i].total_minor : 0;
        rest = amount_less (rest, unpaid_minor[i]);
        uint64_t goodwill_minor = amount_min (unpaid_minor[i], open[i].goodwill_minor);
        unpaid_minor[i] -= goodwill_minor;
        money = amount_less (money, goodwill_minor);
    }
    for (size_t k = payments_of (call, &bill->about, (enum bill_kind) bill->kind, &payments); k-- > 0;) {
        if (!names_invoice (bill, &payments[k]))
            continue;
        size_t at = invoice_coverage_find (coverage, &bill->provider, payments[k].invoice);
        if (at == count && draft < count && inherits (call, &open[draft], &payments[k]))
            at = draft;
        if (at < count)
            pay (&unpaid_minor[at], &money, settled_by (&payments[k]));
        else
            reversed += settled_by (&payments[k]);
    }
    pay (&rest, &money, reversed);
    uint64_t before[INVOICE_COVERAGE_INVOICES_COUNT_MAX] = {0};
    for (size_t i = 0; i < count; i++) {
        before[i] = unpaid_minor[i];
        pay (&unpaid_minor[i], &money, open[i].kept_minor);
    }
    const uint64_t unnamed = money;
    for (size_t i = 0; i < count; i++)
        pay (&unpaid_minor[i], &money, open[i].separate ? 0 : amount_less (unnamed, open[i].passed_minor));
    pay (&rest, &money, money);
    for (size_t i = 0; i < count; i++)
        pay (&unpaid_minor[i], &money, open[i].separate ? 0 : money);
    for (size_t i = 0; i < count; i++) {
        pay (&unpaid_minor[i], &money, money);
        if (open[i].separate && id_equal (&open[i].provider, &bill->provider))
            open[i].kept_minor = before[i] - unpaid_minor[i];
        open[i].has_kept_minor = open[i].kept_minor > 0;
    }
    if (draft < count) {
        open[draft].passed_minor = unpaid_minor[draft] > 0 ? unnamed - (before[draft] - unpaid_minor[draft]) : 0;
        open[draft].has_passed_minor = open[draft].passed_minor > 0;
    }
    call->arena->used = mark;
}

uint64_t invoice_due_in (struct service_call *call, const struct invoice *invoice, const struct id *about)
{
    size_t mark = call->arena->used;
    uint64_t unpaid_minor[INVOICE_COVERAGE_INVOICES_COUNT_MAX + 1] = {0};
    struct invoice part = *invoice;
    struct invoice_coverage coverage;
    struct bills bills;
    const struct bill *bill = bills_load (call, about, &bills) ? bill_of (&bills, &invoice->provider) : NULL;
    invoice_narrow (&part, about);
    uint64_t due_minor = (uint64_t) part.total_minor;
    if (bill != NULL) {
        invoice_coverage_load (call, about, &coverage);
        invoice_due_divide (call, bill, &coverage, unpaid_minor);
        due_minor = amount_min (
            due_minor, unpaid_minor[invoice_coverage_find (&coverage, &invoice->provider, invoice->number)]);
    }
    call->arena->used = mark;
    return due_minor;
}

void invoice_due_inherit (struct service_call *call, const struct bill *bill, const struct invoice_covered *covered)
{
    struct payment *payments;
    for (size_t k = payments_of (call, &bill->about, (enum bill_kind) bill->kind, &payments); k-- > 0;) {
        struct payment *payment = &payments[k];
        if (!names_invoice (bill, payment) || !inherits (call, covered, payment))
            continue;
        payment->invoice = covered->number;
        payment_store (call, payment, payment->has_step ? &payment->step : NULL);
    }
}

struct key invoice_due_key (const struct invoice_ref *ref, const struct id *about)
{
    struct key key = invoice_key (TABLE_INVOICE_UNPAID, ref);
    key_id (&key, about);
    return key;
}

/* Authorised money does not count here, because it can lapse without a write. */
static bool is_paid (struct service_call *call, struct bill *bill)
{
    size_t mark = call->arena->used;
    bill_count (call, bill);
    bill->authorized_minor = 0;
    bool paid = bill_unpaid (call, bill) == 0;
    call->arena->used = mark;
    return paid;
}

void invoice_due_follow (struct service_call *call, const struct id *about)
{
    size_t mark = call->arena->used;
    struct invoice_coverage coverage;
    struct bills bills = {0};
    bool paid = false;
    const struct bill *divided = NULL;
    uint64_t unpaid_minor[INVOICE_COVERAGE_INVOICES_COUNT_MAX];
    invoice_coverage_load (call, about, &coverage);
    if (coverage.invoices_count > 0)
        (void) bills_load (call, about, &bills);
    for (size_t i = 0; i < coverage.invoices_count; i++) {
        const struct invoice_covered *covered = &coverage.invoices[i];
        struct key key = invoice_due_key (&(struct invoice_ref){covered->provider, covered->number}, about);
        struct bill *bill = bill_of (&bills, &covered->provider);
        if (i == 0 || !id_equal (&covered->provider, &covered[-1].provider))
            paid = bill != NULL && is_paid (call, bill);
        if (paid || covered->total_minor == 0)
            service_remove (call, &key);
        else
            service_mark (call, &key);
        if (covered->separate && bill != NULL && bill != divided) {
            invoice_due_divide (call, bill, &coverage, unpaid_minor);
            divided = bill;
        }
    }
    if (divided != NULL)
        invoice_coverage_store (call, about, &coverage);
    call->arena->used = mark;
}
