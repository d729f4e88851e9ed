/* Which of a booking's lines are on open invoices, and the credit notes that follow from a change of the booking. */
#include "node/services/billing/invoice/invoice.h"

#include "node/services/billing/billing.h"
#include "schemas/runtime/assert.h"

#define BIT(i) (UINT32_C (1) << (i))

_Static_assert(INVOICE_COVERAGE_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a coverage is a value of the state");
_Static_assert(INVOICE_COVERAGE_INVOICES_COUNT_MAX <= 32, "a bit for each open invoice");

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
    invoice_narrow (&invoice, &folio->bill.about);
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
        invoice_narrow (&invoice, about);
        uint64_t deducted = amount_less (covered->total_minor, (uint64_t) invoice.total_minor);
        if (deducted > bill->given_minor)
            outdated |= BIT (i);
        else
            bill->given_minor -= deducted;
    }
    return outdated;
}

static void uncover (struct service_call *call, const struct invoice *invoice, const struct id *about)
{
    size_t mark = call->arena->used;
    struct key key = invoice_due_key (&(struct invoice_ref){invoice->provider, invoice->number}, about);
    struct invoice_coverage coverage;
    invoice_coverage_load (call, about, &coverage);
    size_t at = invoice_coverage_find (&coverage, &invoice->provider, invoice->number);
    if (at == coverage.invoices_count) {
        service_damage (call);
        return;
    }
    memmove (&coverage.invoices[at], &coverage.invoices[at + 1],
        (--coverage.invoices_count - at) * sizeof *coverage.invoices);
    invoice_coverage_store (call, about, &coverage);
    service_remove (call, &key);
    call->arena->used = mark;
}

struct invoice invoice_reverse (struct service_call *call, const struct invoice *invoice, struct bytes note)
{
    maitre_assert (invoice->kind == INVOICE_KIND_INVOICE && !invoice->has_credited_by);
    struct invoice credit = *invoice;
    credit.kind = INVOICE_KIND_CREDIT_NOTE;
    for (size_t i = 0; i < invoice_bookings_count (invoice); i++)
        uncover (call, invoice, invoice_about (invoice, i));
    credit.has_credits = credit.has_credits_label = credit.has_credits_day = true;
    credit.credits_label = invoice_label (call, invoice);
    credit.credits_day = invoice->day;
    credit.converted_tax_minor = -invoice->converted_tax_minor;
    credit.credits = invoice->number;
    credit.has_paid_minor = credit.has_due_minor = credit.has_refunding_minor = credit.has_due_day = false;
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
    size_t mark = call->arena->used;
    struct invoice_coverage coverage;
    invoice_coverage_load (call, about, &coverage);
    uint32_t outdated = add_lapsed (call, about, &coverage, invoice_coverage_outdated (call, about, &coverage));
    for (size_t i = 0; i < coverage.invoices_count && !call->damaged; i++)
        if ((outdated & BIT (i)) != 0)
            reverse (call, &coverage.invoices[i]);
    call->arena->used = mark;
}
