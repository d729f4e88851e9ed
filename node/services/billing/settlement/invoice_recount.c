/* The invariants of invoice.h, for services_check. */
#include "node/services/billing/settlement/settlement.h"

#include "node/services/base/deleted/deleted.h"
#include "node/services/billing/numbering.h"

static bool adds_up (struct service_call *call, const struct invoice *invoice)
{
    struct invoice again = *invoice;
    invoice_add_up (call, &again);
    return bytes_equal (service_encode (call, &invoice_type, invoice), service_encode (call, &invoice_type, &again)) &&
           (invoice->kind == INVOICE_KIND_CREDIT_NOTE ||
               (int64_t) (invoice->paid_minor - invoice->refunding_minor + invoice->due_minor) == invoice->total_minor);
}

static void recount_booking (
    struct service_call *call, struct recount *recount, const struct invoice *invoice, const struct id *about)
{
    size_t mark = call->arena->used;
    struct key key = invoice_due_key (&(struct invoice_ref){invoice->provider, invoice->number}, about);
    struct settlement *settlement = settlement_load (call, about, 0, &invoice->provider);
    const struct account_invoice *open =
        settlement != NULL ? account_find_invoice (&settlement->account, invoice->number) : NULL;
    if (open == NULL || open->is_outdated)
        recount_drift (recount, "a booking's list of open invoices is wrong", about);
    else if (invoice->has_label && !service_exists (call, &key) && settlement_unpaid (call, invoice, about) > 0)
        recount_drift (recount, "an unpaid invoice is not listed as unpaid", about);
    call->arena->used = mark;
}

static void recount_credit_note (struct service_call *call, struct recount *recount, const struct invoice *credit)
{
    struct invoice_ref ref = {credit->provider, credit->credits};
    struct key key = invoice_key (TABLE_INVOICE_CREDITED, &ref);
    struct invoice invoice;
    uint8_t number[8];
    bytes_put_u64 (number, credit->number);
    recount_index_value (recount, &key, bytes_of (number, sizeof number));
    if (!invoice_load (call, &ref, &invoice) || invoice.credited_by != credit->number ||
        invoice.total_minor != -credit->total_minor || invoice.tax_minor != -credit->tax_minor)
        recount_drift (recount, "a credit note does not reverse its invoice", &credit->about);
}

static void recount_document (struct service_call *call, struct recount *recount, const struct invoice *invoice)
{
    const struct id *subjects[INVOICE_SUBJECTS_MAX];
    for (size_t i = invoice_subjects (invoice, subjects); i-- > 0;) {
        struct key key = invoice_index_key (subjects[i], &(struct invoice_ref){invoice->provider, invoice->number});
        recount_index (recount, &key);
    }
    if (!adds_up (call, invoice))
        recount_drift (recount, "an invoice does not add up", &invoice->about);
    if (invoice->kind == INVOICE_KIND_CREDIT_NOTE)
        recount_credit_note (call, recount, invoice);
    bool has_bookings = invoice->kind == INVOICE_KIND_INVOICE && !invoice->has_credited_by &&
                        !deleted_has (call->state, &invoice->provider);
    for (size_t i = 0; has_bookings && i < invoice_bookings_count (invoice); i++)
        recount_booking (call, recount, invoice, invoice_about (invoice, i));
    struct settlement_pool pool;
    if (has_bookings && invoice->has_bookings &&
        settlement_pool_open (call, &(struct invoice_ref){invoice->provider, invoice->number}, &pool))
        recount_drift (recount, "the payer of an invoice has both credit and an amount due", &invoice->about);
}

static void recount_provider (struct service_call *call, struct recount *recount, const struct id *provider)
{
    uint64_t last = invoice_last_number (call, provider), day = 0;
    const struct numbering series = numbering_of (call, TABLE_INVOICE, provider);
    for (struct invoice_ref ref = {*provider, 1}; ref.number <= last; ref.number++) {
        ref.number = numbering_seek (&series, ref.number);
        size_t mark = call->arena->used;
        struct invoice invoice;
        if (!invoice_load (call, &ref, &invoice) || invoice.number != ref.number || invoice.day < day) {
            recount_drift (recount, "a provider's invoices have a gap or are out of order", provider);
            return;
        }
        day = invoice.day;
        recount_document (call, recount, &invoice);
        call->arena->used = mark;
    }
}

void invoice_recount (struct service_call *call, struct recount *recount)
{
    recount_index_table (recount, TABLE_INVOICE_OF);
    recount_index_table (recount, TABLE_INVOICE_CREDITED);
    recount_each (call, recount, TABLE_PROVIDER, recount_provider);
}
