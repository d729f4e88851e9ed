/* A booking's open invoices as cluster version 4 keeps them: which postings they list, and what is paid of each. */
#include "node/services/billing/settlement/convert.h"

static_assert (INVOICE_COVERAGE_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a coverage is a value of the state");

struct invoice_coverage convert_coverage (
    struct service_call *call, const struct id *about, const struct id *provider, bool others)
{
    struct key key = key_entity (TABLE_INVOICE_COVERAGE, about);
    struct invoice_coverage all = {0};
    size_t count = service_load (call, &key, &invoice_coverage_type, &all) ? all.invoices_count : 0;
    all.invoices_count = 0;
    for (size_t i = 0; i < count; i++)
        if (id_equal (&all.invoices[i].provider, provider) != others)
            all.invoices[all.invoices_count++] = all.invoices[i];
    return all;
}

/* ---- what is invoiced */

static uint64_t size_of (const struct invoice_line *line)
{
    return (uint64_t) (line->amount_minor < 0 ? -line->amount_minor : line->amount_minor);
}

struct convert_rest convert_rest_of (const struct folio *folio)
{
    struct convert_rest rest = {.folio = folio, .owed_minor = folio->bill.owed_minor};
    for (size_t i = 0; i < folio->count; i++)
        rest.left[i] = folio_is_sum (&folio->postings[i].line) ? size_of (&folio->postings[i].line) : 1;
    return rest;
}

/* A fee or a discount may have grown since it was invoiced. */
static bool take_sum (struct convert_rest *rest, const struct invoice_line *invoiced)
{
    bool any_rate = invoiced->kind == INVOICE_LINE_KIND_FEE && rest->folio->has_fee_tax_rate;
    uint64_t taken = 0;
    for (size_t i = rest->folio->count; i-- > 0;) {
        const struct invoice_line *line = &rest->folio->postings[i].line;
        if (line->kind == invoiced->kind && (line->tax_rate == invoiced->tax_rate || any_rate))
            (void) amount_move (&rest->left[i], &taken, size_of (invoiced) - taken);
    }
    return taken == size_of (invoiced);
}

static bool look_alike (const struct invoice_line *a, const struct invoice_line *b)
{
    return a->amount_minor == b->amount_minor && a->kind == b->kind && a->first_day == b->first_day &&
           a->last_day == b->last_day && a->quantity == b->quantity && a->tax_rate == b->tax_rate &&
           bytes_equal (a->name, b->name);
}

/* The same thing, or else one that the invoice describes equally well, such as the table at another time of that day. */
static bool take_line (struct convert_rest *rest, const struct invoice_line *invoiced, uint64_t print)
{
    const struct folio *folio = rest->folio;
    size_t found = folio->count;
    for (size_t i = 0; i < folio->count && (found == folio->count || folio->postings[found].print != print); i++)
        if (rest->left[i] > 0 &&
            (folio->postings[i].print == print ||
                (invoiced->kind != INVOICE_LINE_KIND_CHARGE && look_alike (&folio->postings[i].line, invoiced))))
            found = i;
    if (found < folio->count)
        rest->left[found] = 0;
    return found < folio->count;
}

/* Charges that were summed after they were invoiced share the print of their sum, which the first of them takes. */
static bool is_summed (const struct invoice *invoice, const struct invoice_covered *covered, size_t i)
{
    for (size_t k = 0; k < i && invoice->lines[i].kind == INVOICE_LINE_KIND_CHARGE; k++)
        if (covered->prints[k] == covered->prints[i])
            return true;
    return false;
}

bool convert_match (struct service_call *call, struct convert_rest *rest, const struct invoice_covered *covered)
{
    size_t mark = call->arena->used;
    struct convert_rest after = *rest;
    struct invoice invoice;
    bool matches = bytes_equal (covered->currency, rest->folio->bill.currency) &&
                   covered->total_minor <= rest->owed_minor &&
                   invoice_load_part (call, &rest->folio->bill, covered->number, &invoice);
    for (size_t i = 0; matches && i < invoice.lines_count; i++) {
        const struct invoice_line *line = &invoice.lines[i];
        meter_charge (rest->folio->count);
        if (i < covered->prints_count || line->kind == INVOICE_LINE_KIND_FEE) /* the others are goodwill */
            matches = folio_is_sum (line)
                          ? take_sum (&after, line)
                          : take_line (&after, line, covered->prints[i]) || is_summed (&invoice, covered, i);
    }
    after.owed_minor -= covered->total_minor;
    if (matches)
        *rest = after;
    call->arena->used = mark;
    return matches;
}

/* ---- what is paid */

/* What the payments that name each open invoice have settled, and their goodwill. The entry after the last is for
 * those that name a reversed one. */
struct named {
    uint64_t settled[ACCOUNT_INVOICES_MAX + 1], given[ACCOUNT_INVOICES_MAX + 1];
    struct {
        size_t at;
        uint64_t settled;
    } payments[PAYMENTS_MAX]; /* the same one by one, the newest first */
    size_t count;
};

/* Release 0.4.0 counted goodwill twice if the invoice deducts it, and hardly ever wrote both of these fields. */
static void add_named (struct named *named, const struct invoice_coverage *coverage, uint64_t invoice,
    uint64_t kept_minor, uint64_t given_minor)
{
    size_t at = 0;
    while (at < coverage->invoices_count && coverage->invoices[at].number != invoice)
        at++;
    if (at < coverage->invoices_count && coverage->invoices[at].has_passed_minor &&
        coverage->invoices[at].has_kept_minor)
        (void) amount_move (&given_minor, &named->given[at], coverage->invoices[at].goodwill_minor - named->given[at]);
    named->settled[at] += kept_minor + given_minor;
    named->payments[named->count].at = at;
    named->payments[named->count++].settled = kept_minor + given_minor;
}

static void pay (uint64_t *unpaid_minor, uint64_t *money_minor, uint64_t most_minor)
{
    uint64_t amount_minor = amount_min (amount_min (*unpaid_minor, *money_minor), most_minor);
    *unpaid_minor -= amount_minor;
    *money_minor -= amount_minor;
}

/* The money counts, as far as it goes, for:
 *   1. the goodwill that invoices deduct, and the invoices that payments name
 *   2. what is not invoiced, if it was paid for an invoice that has been reversed
 *   3. what invoices have kept, and then the guest's invoices, except for money that they have passed over
 *   4. what is not invoiced
 *   5. all invoices, those that are paid separately last */
static void divide (const struct invoice_coverage *coverage, const struct named *named, uint64_t owed_minor,
    uint64_t due_minor, uint64_t *unpaid_minor)
{
    const struct invoice_covered *open = coverage->invoices;
    const size_t count = coverage->invoices_count;
    uint64_t money = amount_less (owed_minor, due_minor), rest = owed_minor;
    for (size_t i = 0; i < count; i++) {
        unpaid_minor[i] = amount_less (open[i].total_minor, open[i].goodwill_minor);
        rest = amount_less (rest, open[i].total_minor);
        money = amount_less (money, open[i].goodwill_minor);
    }
    for (size_t i = 0; i < named->count; i++)
        if (named->payments[i].at < count)
            pay (&unpaid_minor[named->payments[i].at], &money, named->payments[i].settled);
    pay (&rest, &money, named->settled[count]);
    for (size_t i = 0; i < count; i++)
        pay (&unpaid_minor[i], &money, open[i].kept_minor);
    for (uint64_t i = 0, unnamed = money; i < count; i++)
        pay (&unpaid_minor[i], &money, open[i].separate ? 0 : amount_less (unnamed, open[i].passed_minor));
    pay (&rest, &money, money);
    for (size_t k = 0; k < 2 * count; k++)
        pay (&unpaid_minor[k % count], &money, k < count && open[k].separate ? 0 : money);
}

void convert_unpaid (struct service_call *call, const struct bill *bill, const struct invoice_coverage *coverage,
    uint64_t unpaid_minor[ACCOUNT_INVOICES_MAX])
{
    size_t mark = call->arena->used;
    struct payment *payments;
    struct named named = {0};
    for (size_t i = payments_to (call, bill, &payments); i-- > 0;)
        if (payments[i].has_invoice && bytes_equal (payments[i].currency, bill->currency))
            add_named (&named, coverage, payments[i].invoice, payment_kept (&payments[i]), payments[i].given_minor);
    call->arena->used = mark;
    divide (coverage, &named, bill->owed_minor, bill_left_to_pay (call, bill), unpaid_minor);
}

uint64_t convert_given (const struct account_state *account, size_t fund)
{
    const struct account_scope named = ACCOUNT_ON_INVOICE (account->funds[fund].invoice);
    const bool is_unpaid = named.invoice != 0 && account_sum (account, named, account_due) > 0;
    uint64_t sum = 0;
    for (size_t i = 0; i < account->lines_count; i++) {
        const struct account_line *line = account->lines[i];
        sum += !is_unpaid || !line->sold || account_has (named, line) ? line->allowed[fund] : 0;
    }
    return is_unpaid ? amount_min (sum, account_sum (account, named, account_allowed)) : sum;
}

/* Sets kept_minor and passed_minor so that convert_unpaid comes as near as it can to the account's amounts. */
static struct named describe_money (const struct account_state *account, struct invoice_coverage *own)
{
    struct named named = {0};
    uint64_t uninvoiced = account_sum (account, ACCOUNT_ON_INVOICE (0), account_price) -
                          account_sum (account, ACCOUNT_ON_INVOICE (0), account_due);
    for (size_t i = 0; i < own->invoices_count; i++) {
        own->invoices[i] = account->invoices[i].covered;
        own->invoices[i].has_kept_minor = own->invoices[i].has_passed_minor = true;
    }
    for (size_t f = account->funds_count; f-- > 0;)
        if (account->funds[f].invoice != 0)
            add_named (&named, own, account->funds[f].invoice, account_paid_by (account, ACCOUNT_SOLD, f),
                convert_given (account, f));
    for (size_t i = 0; i < own->invoices_count; i++) {
        struct invoice_covered *covered = &own->invoices[i];
        uint64_t unpaid = account_sum (account, ACCOUNT_ON_INVOICE (covered->number), account_due);
        covered->kept_minor = amount_less (covered->total_minor, covered->goodwill_minor + unpaid + named.settled[i]);
        covered->passed_minor = unpaid > 0 ? amount_less (uninvoiced, named.settled[own->invoices_count]) : 0;
    }
    return named;
}

uint64_t convert_due (const struct account_state *account, size_t position)
{
    struct invoice_covered invoices[ACCOUNT_INVOICES_MAX];
    struct invoice_coverage own = {invoices, account->invoices_count};
    uint64_t unpaid_minor[ACCOUNT_INVOICES_MAX] = {0};
    const struct named named = describe_money (account, &own);
    divide (&own, &named, account->bill.owed_minor, account_sum (account, ACCOUNT_SOLD, account_due), unpaid_minor);
    return unpaid_minor[position];
}

static void store_or_remove (
    struct service_call *call, struct key key, bool stores, const struct codec_type *type, const void *value)
{
    if (stores)
        service_store (call, &key, type, value);
    else if (service_exists (call, &key))
        service_remove (call, &key);
}

void convert_store (struct settlement *settlement, bool removes)
{
    struct service_call *call = settlement->call;
    const struct bill *bill = &settlement->account.bill;
    struct invoice_coverage all = convert_coverage (call, &bill->about, &bill->provider, true);
    struct invoice_coverage own = {.invoices_count = removes ? 0 : settlement->account.invoices_count};
    all.invoices = service_clone (call, all.invoices, all.invoices_count, own.invoices_count, sizeof *all.invoices);
    own.invoices = all.invoices + all.invoices_count;
    (void) describe_money (&settlement->account, &own);
    all.invoices_count += own.invoices_count;
    store_or_remove (
        call, key_entity (TABLE_INVOICE_COVERAGE, &bill->about), all.invoices_count > 0, &invoice_coverage_type, &all);
    store_or_remove (call, key_pair (TABLE_FOLIO_GOODWILL, &bill->about, &bill->provider),
        !removes && settlement->goodwill.shares_count > 0, &posted_goodwill_type, &settlement->goodwill);
    for (size_t i = 0; i + 1 < settlement->account.funds_count; i++) { /* goodwill that waited for its currency */
        struct key key = key_pair (TABLE_GOODWILL, &bill->about, &bill->provider);
        key_bytes (&key, settlement->payments[i].currency);
        if (settlement->payments[i].refunded_minor > 0)
            store_or_remove (call, key, false, NULL, NULL);
    }
}
