/* Which of a booking's lines are on open invoices, and the credit notes that follow from a change of the booking. */
#include "node/services/billing/invoice/invoice.h"

#include "node/services/billing/billing.h"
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

static void remove_posting (struct folio *folio, size_t at)
{
    memmove (&folio->postings[at], &folio->postings[at + 1], (--folio->count - at) * sizeof *folio->postings);
}

/* A fee or a discount may have grown since it was invoiced. */
static bool take_sum (struct folio *folio, const struct invoice_line *invoiced)
{
    bool any_rate = invoiced->kind == INVOICE_LINE_KIND_FEE && folio->has_fee_tax_rate;
    int64_t left = invoiced->amount_minor;
    for (size_t i = folio->count; i-- > 0 && left != 0;) {
        struct invoice_line *line = &folio->postings[i].line;
        if (line->kind != invoiced->kind || (line->tax_rate != invoiced->tax_rate && !any_rate))
            continue;
        int64_t taken = (left < line->amount_minor) == (left > 0) ? left : line->amount_minor;
        left -= taken;
        line->amount_minor -= taken;
        if (line->amount_minor == 0)
            remove_posting (folio, i);
    }
    return left == 0;
}

/* The same thing, or else one that the invoice describes equally well, such as the table at another time of that day. */
static bool take_line (struct folio *folio, const struct invoice_line *invoiced, uint64_t print)
{
    size_t found = folio->count;
    meter_charge (folio->count);
    for (size_t i = 0; i < folio->count && (found == folio->count || folio->postings[found].print != print); i++)
        if (folio->postings[i].print == print ||
            (invoiced->kind != INVOICE_LINE_KIND_CHARGE && folio_same_line (&folio->postings[i].line, invoiced)))
            found = i;
    if (found == folio->count)
        return false;
    remove_posting (folio, found);
    return true;
}

/* Charges that were summed after they were invoiced share the print of their sum, which the first of them takes. */
static bool is_summed (const struct invoice *invoice, const struct invoice_covered *covered, size_t i)
{
    meter_charge (i);
    for (size_t k = 0; k < i && invoice->lines[i].kind == INVOICE_LINE_KIND_CHARGE; k++)
        if (covered->prints[k] == covered->prints[i])
            return true;
    return false;
}

bool invoice_coverage_match (struct service_call *call, struct folio *folio, const struct invoice_covered *covered)
{
    size_t mark = call->arena->used;
    struct folio rest = *folio;
    struct invoice invoice;
    if (!bytes_equal (covered->currency, folio->bill.currency) || covered->total_minor > folio->bill.owed_minor ||
        !invoice_load (call, &(struct invoice_ref){covered->provider, covered->number}, &invoice))
        return false;
    rest.postings = service_clone (call, folio->postings, folio->count, 0, sizeof *rest.postings);
    bool matches = true;
    for (size_t i = 0; i < invoice.lines_count && matches; i++) {
        const struct invoice_line *line = &invoice.lines[i];
        if (i < covered->prints_count || line->kind == INVOICE_LINE_KIND_FEE) /* the others are goodwill */
            matches = folio_is_sum (line)
                          ? take_sum (&rest, line)
                          : take_line (&rest, line, covered->prints[i]) || is_summed (&invoice, covered, i);
    }
    if (matches) {
        memcpy (folio->postings, rest.postings, rest.count * sizeof *rest.postings);
        folio->count = rest.count;
        folio->bill.owed_minor -= covered->total_minor;
    }
    call->arena->used = mark;
    return matches;
}

uint32_t invoice_coverage_outdated (
    struct service_call *call, const struct id *about, const struct invoice_coverage *coverage)
{
    size_t start = call->arena->used;
    struct folio_booking booking;
    uint32_t outdated = 0, seen = 0;
    if (!folio_load (call, about, 0, &booking))
        return 0;
    for (size_t i = 0; i < coverage->invoices_count; i++) {
        const struct id *provider = &coverage->invoices[i].provider;
        size_t mark = call->arena->used;
        struct folio folio;
        if ((seen & BIT (i)) != 0)
            continue;
        folio_open (call, booking, provider, &folio);
        for (size_t k = i; k < coverage->invoices_count; k++) {
            if (!id_equal (&coverage->invoices[k].provider, provider))
                continue;
            seen |= BIT (k);
            outdated |= invoice_coverage_match (call, &folio, &coverage->invoices[k]) ? 0 : BIT (k);
        }
        call->arena->used = mark;
    }
    call->arena->used = start;
    return outdated;
}

/* Adds the invoices that deduct goodwill which has been taken back. */
static uint32_t add_lapsed (
    struct service_call *call, const struct id *about, const struct invoice_coverage *coverage, uint32_t outdated)
{
    struct bills bills;
    if (!bills_load (call, about, &bills))
        return outdated;
    for (size_t i = 0, mark = call->arena->used; i < coverage->invoices_count; i++, call->arena->used = mark) {
        const struct invoice_covered *covered = &coverage->invoices[i];
        struct bill *bill = bill_of (&bills, &covered->provider);
        struct invoice invoice;
        if ((outdated & BIT (i)) != 0 || bill == NULL ||
            !invoice_load (call, &(struct invoice_ref){covered->provider, covered->number}, &invoice))
            continue;
        uint64_t deducted = amount_less (covered->total_minor, (uint64_t) invoice.total_minor);
        if (deducted > bill->given_minor)
            outdated |= BIT (i);
        else
            bill->given_minor -= deducted;
    }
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
    uint32_t outdated = add_lapsed (call, about, &coverage, invoice_coverage_outdated (call, about, &coverage));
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
