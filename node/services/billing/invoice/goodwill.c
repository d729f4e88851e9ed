#include "node/services/billing/invoice/goodwill.h"

#include "node/services/base/ids.h"
#include "node/services/billing/journal.h"
#include "node/services/billing/receipt/receipt.h"
#include "node/services/inventory/stock/price.h"

_Static_assert(2 * POSTED_GOODWILL_SHARES_COUNT_MAX <= FOLIO_ENTRY_LINES_COUNT_MAX, "an entry can replace every share");

/* NULL if it has no share at the rate of `like`. */
static struct goodwill_share *find (const struct posted_goodwill *all, const struct goodwill_share *like)
{
    meter_charge (all->shares_count);
    for (struct goodwill_share *share = all->shares; share != NULL && share < all->shares + all->shares_count; share++)
        if (share->has_tax_rate == like->has_tax_rate && share->tax_rate == like->tax_rate)
            return share;
    return NULL;
}

static void add (struct posted_goodwill *all, struct goodwill_share share)
{
    struct goodwill_share *same = find (all, &share);
    if (same == NULL && all->shares_count == POSTED_GOODWILL_SHARES_COUNT_MAX)
        same = all->shares; /* every line has a rate of its own, so the first share is the one without a rate */
    if (same != NULL)
        same->amount_minor += share.amount_minor;
    else if (share.amount_minor != 0)
        all->shares[all->shares_count++] = share;
}

/* As on an invoice, the VAT is what the goodwill takes off that of the booking's sum at its rate. */
static void set_taxes (struct posted_goodwill *all, const struct folio *folio)
{
    meter_charge (all->shares_count * folio->count);
    for (struct goodwill_share *share = all->shares; share < all->shares + all->shares_count; share++) {
        int64_t sum = 0;
        for (const struct folio_posting *sold = folio->postings; sold < folio->postings + folio->count; sold++)
            sum += sold->line.tax_rate == share->tax_rate ? sold->line.amount_minor : 0;
        share->tax_minor =
            price_tax_signed (sum + share->amount_minor, share->tax_rate) - price_tax_signed (sum, share->tax_rate);
    }
}

/* Goodwill that has passed to a new part of the booking has no receipts there yet, and is for all that is sold. */
static struct receipt_balance weights_of (struct service_call *call, const struct folio *folio)
{
    struct receipt_balance weights = receipt_goodwill (call, &folio->bill);
    if (weights.lines_count > 0)
        return weights;
    weights.lines = service_alloc (call, folio->count * sizeof *weights.lines);
    for (const struct folio_posting *sold = folio->postings; sold < folio->postings + folio->count; sold++)
        if (sold->line.amount_minor > 0)
            weights.lines[weights.lines_count++] = (struct receipt_balance_line){.tax_rate = sold->line.tax_rate,
                .waived_minor = amount_less ((uint64_t) sold->line.amount_minor, sold->discount_minor)};
    return weights;
}

/* The goodwill as it is now. As much as the opening entry has stays without a rate. */
static struct posted_goodwill divide (
    struct service_call *call, const struct folio *folio, int64_t given_minor, int64_t opening_minor)
{
    const struct receipt_balance waived = weights_of (call, folio);
    struct posted_goodwill all = {.currency = folio->bill.currency,
        .shares = service_alloc (call, POSTED_GOODWILL_SHARES_COUNT_MAX * sizeof *all.shares)};
    struct receipt_split rated = {0};
    for (size_t i = 0; i < waived.lines_count; i++)
        rated.total += (int64_t) waived.lines[i].waived_minor;
    rated.amount = given_minor > opening_minor ? given_minor - opening_minor : 0;
    add (&all, (struct goodwill_share){.amount_minor = rated.amount - given_minor});
    for (size_t i = 0; i < waived.lines_count; i++)
        add (&all, (struct goodwill_share){.has_tax_rate = true,
                       .tax_rate = waived.lines[i].tax_rate,
                       .amount_minor = -receipt_split_next (&rated, (int64_t) waived.lines[i].waived_minor)});
    set_taxes (&all, folio);
    return all;
}

static struct folio_line difference (struct bytes currency, struct goodwill_share was, struct goodwill_share now)
{
    return (struct folio_line){.kind = FOLIO_LINE_KIND_GOODWILL,
        .name = BYTES_LITERAL ("Goodwill"),
        .amount_minor = now.amount_minor - was.amount_minor,
        .currency = currency,
        .has_tax_rate = was.has_tax_rate || now.has_tax_rate,
        .tax_rate = amount_max (was.tax_rate, now.tax_rate),
        .has_tax_minor = was.has_tax_rate || now.has_tax_rate,
        .tax_minor = now.tax_minor - was.tax_minor,
        .reversal = now.amount_minor > was.amount_minor};
}

static void follow_bill (struct service_call *call, const struct bill *bill, const struct id *actor)
{
    const struct goodwill_share none = {0};
    const struct key key = key_pair (TABLE_FOLIO_GOODWILL, &bill->about, &bill->provider);
    struct posted_goodwill was = {0};
    struct folio_booking booking;
    struct folio folio;
    if ((bill->given_minor == 0 && !service_exists (call, &key)) ||
        !folio_load (call, &bill->about, bill->kind, &booking))
        return;
    journal_open (call, booking);
    (void) service_load (call, &key, &posted_goodwill_type, &was);
    folio_open (call, booking, &bill->provider, &folio);
    const bool continues = bytes_equal (was.currency, folio.bill.currency);
    const struct goodwill_share *opening = continues ? find (&was, &none) : NULL;
    struct posted_goodwill now = divide (call, &folio, (int64_t) amount_min (bill->given_minor, bill->owed_minor),
        opening != NULL ? -opening->amount_minor : 0);
    struct folio_line *lines = service_alloc (call, (was.shares_count + now.shares_count) * sizeof *lines);
    size_t count = 0;
    for (size_t i = 0; i < was.shares_count; i++)
        if (!continues || find (&now, &was.shares[i]) == NULL)
            lines[count++] = difference (was.currency, was.shares[i], none);
    for (struct goodwill_share *share = now.shares; share < now.shares + now.shares_count; share++) {
        const struct goodwill_share *old = continues ? find (&was, share) : NULL;
        if (old != NULL && old->amount_minor == share->amount_minor)
            *share = *old;
        else
            lines[count++] = difference (now.currency, old != NULL ? *old : none, *share);
    }
    if (count == 0 || call->damaged)
        return;
    journal_money (call, bill, lines, count, actor);
    service_store (call, &key, &posted_goodwill_type, &now);
}

void goodwill_follow (struct service_call *call, const struct id *about, const struct id *actor)
{
    size_t start = call->arena->used;
    struct bills bills;
    if (call->is_trial || ids_is_shared (call, about))
        return;
    (void) bills_load (call, about, &bills);
    for (size_t i = 0, mark = call->arena->used; i < bills.bills_count; i++, call->arena->used = mark)
        follow_bill (call, &bills.bills[i], actor);
    call->arena->used = start;
}
