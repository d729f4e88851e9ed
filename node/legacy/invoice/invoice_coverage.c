/* Which of a booking's lines are on open invoices, and the credit notes that follow from a change of the booking. */
#include "node/legacy/invoice/invoice.h"

#include "node/legacy/order/order.h"
#include "schemas/runtime/assert.h"

#define BIT(i) (UINT32_C (1) << (i))

_Static_assert(INVOICE_COVERAGE_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a coverage is a value of the state");
_Static_assert(INVOICE_COVERAGE_INVOICES_COUNT_MAX <= 32, "a bit for each open invoice");

void invoice_coverage_load (struct service_call *call, const struct id *about, struct invoice_coverage *coverage)
{
    struct key key = key_entity (TABLE_INVOICE_COVERAGE, about);
    struct invoice_covered *room = service_alloc (call, (INVOICE_COVERAGE_INVOICES_COUNT_MAX + 1) * sizeof *room);
    if (service_load (call, &key, &invoice_coverage_type, coverage))
        memcpy (room, coverage->invoices, coverage->invoices_count * sizeof *room);
    else
        *coverage = (struct invoice_coverage){0};
    coverage->invoices = room;
}

void invoice_coverage_store (struct service_call *call, const struct id *about, const struct invoice_coverage *coverage)
{
    struct key key = key_entity (TABLE_INVOICE_COVERAGE, about);
    if (coverage->invoices_count > 0)
        service_store (call, &key, &invoice_coverage_type, coverage);
    else
        service_remove (call, &key);
}

bool invoice_coverage_match (struct invoice_sale *sale, const struct invoice_covered *invoice)
{
    bool covered[INVOICE_LINES_COUNT_MAX];
    if (!bytes_equal (invoice->currency, sale->bill.currency) ||
        (int64_t) invoice->fee_minor > sale->fee.amount_minor ||
        sale->covered_minor + invoice->total_minor > sale->bill.owed_minor)
        return false;
    memcpy (covered, sale->covered, sale->count * sizeof *covered);
    for (size_t i = 0; i < invoice->prints_count; i++) {
        size_t at = 0;
        while (at < sale->count && (covered[at] || sale->prints[at] != invoice->prints[i]))
            at++;
        if (at == sale->count)
            return false;
        covered[at] = true;
    }
    memcpy (sale->covered, covered, sale->count * sizeof *covered);
    sale->fee.amount_minor -= (int64_t) invoice->fee_minor;
    sale->covered_minor += invoice->total_minor;
    return true;
}

static bool load_booking (struct service_call *call, const struct id *id, struct pay_about *about)
{
    about->id = *id;
    about->kind = reserve_load (call, id, &about->reservation) ? BILL_KIND_RESERVATION : BILL_KIND_ORDER;
    if (about->kind == BILL_KIND_ORDER && !order_load (call, id, &about->order))
        service_damage (call); /* bookings are never deleted */
    return !call->damaged;
}

uint32_t invoice_coverage_outdated (
    struct service_call *call, const struct id *about, const struct invoice_coverage *coverage)
{
    size_t start = call->arena->used;
    struct pay_about *booking = service_zero (call, sizeof *booking);
    uint32_t outdated = 0, seen = 0;
    if (!load_booking (call, about, booking))
        return 0;
    for (size_t i = 0; i < coverage->invoices_count; i++) {
        const struct id *provider = &coverage->invoices[i].provider;
        size_t mark = call->arena->used;
        struct invoice_sale sale;
        if ((seen & BIT (i)) != 0)
            continue;
        invoice_sale_open (call, booking, provider, &sale);
        for (size_t k = i; k < coverage->invoices_count; k++) {
            if (!id_equal (&coverage->invoices[k].provider, provider))
                continue;
            seen |= BIT (k);
            outdated |= invoice_coverage_match (&sale, &coverage->invoices[k]) ? 0 : BIT (k);
        }
        call->arena->used = mark;
    }
    call->arena->used = start;
    return outdated;
}

static void reverse (struct service_call *call, const struct invoice_covered *covered)
{
    size_t mark = call->arena->used;
    struct invoice invoice;
    if (invoice_load (call, &(struct invoice_ref){covered->provider, covered->number}, &invoice))
        (void) invoice_reverse (call, &invoice, BYTES_LITERAL ("The booking was changed or cancelled."));
    else
        service_damage (call);
    call->arena->used = mark;
}

void invoice_follow (struct service_call *call, const struct id *about)
{
    struct key key = key_entity (TABLE_INVOICE_COVERAGE, about);
    if (!service_exists (call, &key))
        return;
    size_t mark = call->arena->used, kept = 0;
    struct invoice_coverage coverage;
    invoice_coverage_load (call, about, &coverage);
    uint32_t outdated = invoice_coverage_outdated (call, about, &coverage);
    for (size_t i = 0; i < coverage.invoices_count && !call->damaged; i++) {
        if ((outdated & BIT (i)) != 0)
            reverse (call, &coverage.invoices[i]);
        else
            coverage.invoices[kept++] = coverage.invoices[i];
    }
    coverage.invoices_count = kept;
    if (outdated != 0 && !call->damaged)
        invoice_coverage_store (call, about, &coverage);
    call->arena->used = mark;
}
