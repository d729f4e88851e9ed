/* Allowances by VAT rate, as the journal and invoices list them. */
#include "node/services/billing/settlement/settlement.h"

#include "node/services/billing/journal.h"
#include "node/services/inventory/stock/price.h"

static_assert (2 * POSTED_GOODWILL_SHARES_COUNT_MAX <= FOLIO_ENTRY_LINES_COUNT_MAX, "an entry can replace every share");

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
static void set_taxes (struct posted_goodwill *all, const struct account_state *account)
{
    meter_charge (all->shares_count * account->lines_count);
    for (struct goodwill_share *share = all->shares; share < all->shares + all->shares_count; share++) {
        int64_t sum = 0;
        for (size_t i = 0; i < account->lines_count; i++)
            sum +=
                account->lines[i]->shown.tax_rate == share->tax_rate ? (int64_t) account_price (account->lines[i]) : 0;
        share->tax_minor =
            price_tax_signed (sum + share->amount_minor, share->tax_rate) - price_tax_signed (sum, share->tax_rate);
    }
}

/* The goodwill as it is now. As much as the opening entry has stays without a rate. */
static struct posted_goodwill divide (
    const struct account_state *account, struct account_scope scope, uint64_t opening_minor)
{
    const uint64_t given_minor = account_sum (account, scope, account_allowed);
    struct amount_split rated = amount_split_of (amount_less (given_minor, opening_minor), given_minor);
    struct posted_goodwill all = {.currency = account->bill.currency,
        .shares = account_alloc (account, (account->lines_count + 1) * sizeof *all.shares)};
    add (&all, (struct goodwill_share){.amount_minor = -(int64_t) (given_minor - rated.amount)});
    for (size_t i = 0; i < account->lines_count; i++)
        if (account_has (scope, account->lines[i]))
            add (&all, (struct goodwill_share){.has_tax_rate = true,
                           .tax_rate = account->lines[i]->shown.tax_rate,
                           .amount_minor = -(int64_t) amount_split_next (&rated, account_allowed (account->lines[i]))});
    set_taxes (&all, account);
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

void settlement_post_goodwill (struct settlement *settlement)
{
    struct service_call *call = settlement->call;
    const struct account_state *account = &settlement->account;
    const struct goodwill_share none = {0};
    const struct posted_goodwill was = settlement->goodwill;
    const bool continues = bytes_equal (was.currency, account->bill.currency);
    const struct goodwill_share *opening = continues ? find (&was, &none) : NULL;
    struct posted_goodwill now =
        divide (account, ACCOUNT_SOLD, opening != NULL ? (uint64_t) -opening->amount_minor : 0);
    struct folio_line *lines = service_alloc (call, (was.shares_count + now.shares_count) * sizeof *lines);
    size_t count = 0;
    for (size_t i = 0; i < was.shares_count; i++)
        if (!continues || find (&now, &was.shares[i]) == NULL)
            lines[count++] = difference (was.currency, was.shares[i], none);
    for (struct goodwill_share *share = now.shares; share < now.shares + now.shares_count; share++) {
        const struct goodwill_share *old = continues ? find (&was, share) : NULL;
        if (old == NULL || old->amount_minor != share->amount_minor) {
            lines[count++] = difference (now.currency, old != NULL ? *old : none, *share);
        } else if (share->has_tax_rate && old->tax_minor != share->tax_minor) { /* its VAT rounds otherwise now */
            lines[count++] = difference (now.currency, *old, none);
            lines[count++] = difference (now.currency, none, *share);
        }
    }
    if (count > 0)
        journal_money (call, settlement->booking, &account->bill, lines, count, settlement->actor);
    settlement->goodwill = now;
}

void settlement_post_write_off (struct settlement *settlement)
{
    const uint64_t was = settlement->written_off_minor,
                   now = account_sum (&settlement->account, ACCOUNT_SOLD, account_written_off);
    const struct folio_line line = {.kind = FOLIO_LINE_KIND_PAYMENT,
        .name = BYTES_LITERAL ("Bad debt"),
        .amount_minor = (int64_t) was - (int64_t) now,
        .currency = settlement->currency,
        .reversal = now < was,
        .has_written_off = true,
        .written_off = true};
    if (now != was)
        journal_money (settlement->call, settlement->booking, &settlement->account.bill, &line, 1, settlement->actor);
    settlement->written_off_minor = now;
}

uint64_t settlement_list_goodwill (const struct settlement *settlement, uint64_t number, struct invoice *invoice)
{
    const struct posted_goodwill all = divide (&settlement->account, ACCOUNT_ON_INVOICE (number), 0);
    for (size_t i = 0; i < all.shares_count; i++)
        invoice->lines[invoice->lines_count++] = (struct invoice_line){.kind = INVOICE_LINE_KIND_DISCOUNT,
            .name = BYTES_LITERAL ("Goodwill refund"),
            .first_day = invoice->lines[0].first_day,
            .last_day = invoice->lines[0].last_day,
            .quantity = 1,
            .amount_minor = all.shares[i].amount_minor,
            .tax_rate = all.shares[i].tax_rate};
    return account_sum (&settlement->account, ACCOUNT_ON_INVOICE (number), account_allowed);
}
