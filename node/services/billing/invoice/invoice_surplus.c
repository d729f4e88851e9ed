/* What each party of a split bill has paid too much, after a change has reversed their invoices. */
#include "node/services/billing/invoice/invoice.h"

/* Takes what remains of the reversed invoice's lines out of the folio, and returns its price after discounts. */
static uint64_t take_remains (struct service_call *call, struct folio *rest, const struct invoice_covered *covered)
{
    size_t mark = call->arena->used;
    uint64_t price_minor = 0;
    struct invoice invoice;
    if (!invoice_load (call, &(struct invoice_ref){covered->provider, covered->number}, &invoice))
        return covered->total_minor;
    invoice_narrow (&invoice, &rest->bill.about);
    meter_charge (invoice.lines_count * rest->count);
    for (size_t i = 0; i < invoice.lines_count; i++) {
        struct invoice_line line = invoice.lines[i];
        for (struct folio_posting *sold = rest->postings; sold < rest->postings + rest->count && line.amount_minor > 0;
             sold++) {
            if (sold->line.kind != line.kind || sold->line.tax_rate != line.tax_rate ||
                !bytes_equal (sold->line.name, line.name))
                continue;
            uint64_t gross = amount_min ((uint64_t) line.amount_minor, (uint64_t) sold->line.amount_minor),
                     discount = amount_share (sold->discount_minor, gross, (uint64_t) sold->line.amount_minor);
            line.amount_minor -= (int64_t) gross;
            sold->line.amount_minor -= (int64_t) gross;
            sold->discount_minor -= discount;
            price_minor += amount_less (gross, discount);
        }
    }
    rest->bill.owed_minor = amount_less (rest->bill.owed_minor, price_minor);
    call->arena->used = mark;
    return price_minor;
}

/* Payments that name no invoice are the guest's. */
static void refund (
    struct service_call *call, const struct bill *bill, const struct invoice_covered *covered, uint64_t amount_minor)
{
    size_t mark = call->arena->used;
    struct payment *payments;
    for (size_t k = payments_of (call, &bill->about, (enum bill_kind) bill->kind, &payments); k-- > 0;) {
        struct payment *payment = &payments[k];
        if (id_equal (&payment->provider, &bill->provider) && bytes_equal (payment->currency, bill->currency) &&
            (payment->has_invoice ? payment->invoice == covered->number : !covered->separate))
            amount_minor -= bill_return (call, payment, amount_minor);
    }
    call->arena->used = mark;
}

void invoice_surplus_refund (
    struct service_call *call, struct folio *folio, const struct invoice_coverage *before, const uint64_t *unpaid_minor)
{
    const struct bill *bill = &folio->bill;
    uint64_t surplus_minor[INVOICE_COVERAGE_INVOICES_COUNT_MAX] = {0};
    struct invoice_coverage open;
    invoice_coverage_load (call, &bill->about, &open);
    for (size_t i = 0; i < open.invoices_count; i++)
        if (id_equal (&open.invoices[i].provider, &bill->provider))
            (void) invoice_coverage_match (call, folio, &open.invoices[i]);
    for (size_t i = 0; i < before->invoices_count; i++) {
        const struct invoice_covered *old = &before->invoices[i];
        if (id_equal (&old->provider, &bill->provider) && bytes_equal (old->currency, bill->currency) &&
            invoice_coverage_find (&open, &old->provider, old->number) == open.invoices_count)
            surplus_minor[i] = amount_less (old->total_minor, unpaid_minor[i] + take_remains (call, folio, old));
    }
    uint64_t others_minor = bill->owed_minor; /* lines that were on no invoice, such as a new fee, are paid first */
    for (size_t i = 0; i < before->invoices_count; i++) {
        if (surplus_minor[i] > others_minor)
            refund (call, bill, &before->invoices[i], surplus_minor[i] - others_minor);
        others_minor = amount_less (others_minor, surplus_minor[i]);
    }
}
