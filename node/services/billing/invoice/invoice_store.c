/* Stored invoices and credit notes: their keys, numbers, dates and sums. */
#include "node/services/billing/invoice/invoice.h"

#include "node/services/billing/numbering.h"
#include "node/services/inventory/stock/price.h"
#include "schemas/runtime/assert.h"
#include "schemas/zone/zone.h"

#define REF_BYTES (ID_SIZE + 8)

_Static_assert(INVOICE_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "an invoice is a value of the state");
_Static_assert(INVOICE_TAXES_COUNT_MAX >= INVOICE_LINES_COUNT_MAX, "each line may have its own rate");

struct key invoice_key (enum table table, const struct invoice_ref *ref)
{
    struct key key = key_entity (table, &ref->provider);
    key_u64 (&key, ref->number);
    return key;
}

struct key invoice_index_key (const struct id *subject, const struct invoice_ref *ref)
{
    struct key key = key_pair (TABLE_INVOICE_OF, subject, &ref->provider);
    key_u64 (&key, ref->number);
    return key;
}

bool invoice_load (struct service_call *call, const struct invoice_ref *ref, struct invoice *invoice)
{
    struct key key = invoice_key (TABLE_INVOICE, ref);
    struct bytes credited;
    if (!service_load (call, &key, &invoice_type, invoice))
        return false;
    key = invoice_key (TABLE_INVOICE_CREDITED, ref);
    if (!state_get (call->state, key_of (&key), &credited))
        return true;
    invoice->has_credited_by = credited.len == 8;
    if (invoice->has_credited_by)
        invoice->credited_by = bytes_get_u64 (credited.data);
    else
        service_damage (call);
    return invoice->has_credited_by;
}

/* Keys of documents and of their index both end with a provider and a number. */
static bool take_ref (void *argument, struct bytes key, struct bytes value)
{
    struct invoice_ref *ref = argument;
    (void) value;
    if (key.len > REF_BYTES && key_read_id (key, key.len - REF_BYTES, &ref->provider))
        ref->number = bytes_get_u64 (key.data + key.len - 8);
    return false;
}

uint64_t invoice_last_number (struct service_call *call, const struct id *provider)
{
    struct invoice_ref last = {.number = 0};
    struct key from = key_entity (TABLE_INVOICE, provider), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), true, take_ref, &last);
    return last.number;
}

bool invoice_next_of (struct service_call *call, const struct id *subject, struct invoice_ref *ref)
{
    struct invoice_ref next = {.number = 0};
    struct key from = invoice_index_key (subject, ref), to = key_entity (TABLE_INVOICE_OF, subject);
    key_bytes (&from, BYTES_LITERAL ("\0"));
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, take_ref, &next);
    if (next.number > 0)
        *ref = next;
    return next.number > 0;
}

/* A change of time zone may set the provider's calendar back, but not the dates of its invoices. */
void invoice_date (struct service_call *call, struct invoice *invoice)
{
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_PROVIDER, &invoice->provider);
    struct invoice_ref last = {invoice->provider, invoice_last_number (call, &invoice->provider)};
    struct provider provider = {0};
    struct invoice previous = {0};
    if (!service_load (call, &key, &provider_type, &provider) ||
        (last.number > 0 && !invoice_load (call, &last, &previous))) {
        service_damage (call);
        return;
    }
    uint64_t today = zone_day (provider.has_zone ? &provider.zone : NULL, (int64_t) (call->time_ms / 1000));
    today = today < DAY_NUMBER_MAX ? today : DAY_NUMBER_MAX;
    invoice->issued_ms = call->time_ms;
    invoice->day = today > previous.day ? today : previous.day;
    call->arena->used = mark;
}

void invoice_issue (struct service_call *call, struct invoice *invoice)
{
    struct invoice_ref ref = {
        invoice->provider, numbering_next_number (call, invoice_last_number (call, &invoice->provider))};
    const struct id *subjects[] = {&invoice->customer, &invoice->about, invoice->has_whole ? &invoice->whole : NULL};
    struct key key = invoice_key (TABLE_INVOICE, &ref);
    maitre_assert (!invoice->has_credited_by);
    invoice->has_number = true;
    invoice->number = ref.number;
    service_store (call, &key, &invoice_type, invoice);
    for (size_t i = 0; i < sizeof subjects / sizeof *subjects && subjects[i] != NULL; i++) {
        key = invoice_index_key (subjects[i], &ref);
        service_mark (call, &key);
    }
}

struct invoice invoice_reverse (struct service_call *call, const struct invoice *invoice, struct bytes note)
{
    maitre_assert (invoice->kind == INVOICE_KIND_INVOICE && !invoice->has_credited_by);
    struct invoice credit = *invoice;
    credit.kind = INVOICE_KIND_CREDIT_NOTE;
    credit.has_credits = true;
    credit.credits = invoice->number;
    credit.has_paid_minor = credit.has_due_minor = credit.has_refunding_minor = false;
    credit.has_note = note.len > 0;
    credit.note = note;
    credit.lines = service_alloc (call, invoice->lines_count * sizeof *credit.lines);
    for (size_t i = 0; i < invoice->lines_count; i++) {
        credit.lines[i] = invoice->lines[i];
        credit.lines[i].amount_minor = -invoice->lines[i].amount_minor;
    }
    invoice_add_up (call, &credit);
    invoice_date (call, &credit);
    invoice_issue (call, &credit);

    struct key key = invoice_key (TABLE_INVOICE_CREDITED, &(struct invoice_ref){invoice->provider, invoice->number});
    uint8_t number[8];
    bytes_put_u64 (number, credit.number);
    state_put (call->state, key_of (&key), bytes_of (number, sizeof number));
    return credit;
}

static struct invoice_tax *subtotal_of (struct invoice *invoice, uint64_t tax_rate)
{
    size_t at = 0;
    while (at < invoice->taxes_count && invoice->taxes[at].tax_rate < tax_rate)
        at++;
    struct invoice_tax *subtotal = &invoice->taxes[at];
    if (at == invoice->taxes_count || subtotal->tax_rate != tax_rate) {
        memmove (subtotal + 1, subtotal, (invoice->taxes_count++ - at) * sizeof *subtotal);
        *subtotal = (struct invoice_tax){.tax_rate = tax_rate};
    }
    return subtotal;
}

void invoice_add_up (struct service_call *call, struct invoice *invoice)
{
    invoice->taxes = service_alloc (call, (invoice->lines_count + 1) * sizeof *invoice->taxes);
    invoice->taxes_count = 0;
    invoice->net_minor = invoice->tax_minor = invoice->total_minor = 0;
    for (size_t i = 0; i < invoice->lines_count; i++)
        subtotal_of (invoice, invoice->lines[i].tax_rate)->amount_minor += invoice->lines[i].amount_minor;
    for (size_t i = 0; i < invoice->taxes_count; i++) {
        struct invoice_tax *subtotal = &invoice->taxes[i];
        subtotal->tax_minor = price_tax_signed (subtotal->amount_minor, subtotal->tax_rate);
        subtotal->net_minor = subtotal->amount_minor - subtotal->tax_minor;
        invoice->net_minor += subtotal->net_minor;
        invoice->tax_minor += subtotal->tax_minor;
        invoice->total_minor += subtotal->amount_minor;
    }
}
