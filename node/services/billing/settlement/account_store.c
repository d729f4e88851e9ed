/* From cluster version 5 on, an account has a row of its own. An older booking gets one at its next write. */
#include "node/services/billing/settlement/convert.h"

#include "node/services/base/ids.h"

#define PRINTS_BYTES (9 * ACCOUNT_INVOICES_MAX * INVOICE_COVERED_PRINTS_COUNT_MAX)
static_assert (FOLIO_ACCOUNT_ENCODED_MAX - PRINTS_BYTES <= STATE_VALUE_BYTES_MAX, "an account is a value of the state");
static_assert (
    FOLIO_ACCOUNT_PAYMENTS_COUNT_MAX == PAYMENTS_MAX && ACCOUNT_FUNDS_MAX == PAYMENTS_MAX + 1, "a fund for each");

static bool has_rows (const struct settlement *settlement)
{
    return settlement->call->rules >= RULES_5 && !settlement->is_frozen;
}

static bool load_row (
    struct service_call *call, const struct id *about, const struct id *provider, struct folio_account *row)
{
    struct key key = key_pair (TABLE_FOLIO_ACCOUNT, about, provider);
    return service_load (call, &key, &folio_account_type, row);
}

/* ---- loading */

/* A payment that has been added since may sort before the others. */
static void arrange (struct settlement *settlement, const size_t *funds, uint64_t **amounts, size_t *count)
{
    uint64_t stored[ACCOUNT_FUNDS_MAX] = {0};
    for (size_t i = 0; i < *count; i++)
        stored[funds[i]] += (*amounts)[i];
    if (*count < settlement->account.funds_count)
        *amounts = service_alloc (settlement->call, settlement->account.funds_count * sizeof *stored);
    *count = settlement->account.funds_count;
    memcpy (*amounts, stored, *count * sizeof *stored);
}

static void read_row (struct settlement *settlement, const struct folio_account *row)
{
    struct account_state *account = &settlement->account;
    size_t funds[ACCOUNT_FUNDS_MAX] = {0};
    account->bill.currency = row->currency;
    account->last_id = row->last_id;
    settlement->goodwill = row->goodwill;
    settlement->currency = row->currency;
    for (; account->names_count < row->names_count; account->names_count++)
        account->names[account->names_count] = row->names[account->names_count];
    for (size_t i = 0; i < row->payments_count; i++)
        funds[i + 1] = settlement_fund (settlement, &row->payments[i]);
    for (size_t i = 0; i < row->lines_count; i++) {
        struct account_line *line = account->lines[account->lines_count++] = &row->lines[i];
        settlement->written_off_minor += line->written_off_minor;
        arrange (settlement, funds, &line->paid, &line->paid_count);
        arrange (settlement, funds, &line->allowed, &line->allowed_count);
    }
    for (size_t i = 0; i < row->invoices_count; i++)
        account->invoices[account->invoices_count++].covered = row->invoices[i];
    for (size_t f = 1; f < account->funds_count; f++)
        (void) settlement_update (settlement, &settlement->payments[f - 1]);
}

struct settlement *settlement_open (struct service_call *call, struct folio_booking booking, const struct id *provider)
{
    struct settlement *settlement = service_alloc (call, sizeof *settlement);
    struct account_state *account = &settlement->account;
    struct folio_account row;
    struct bill bill;
    folio_bill (call, booking, provider, &bill);
    *settlement = (struct settlement){call, booking, .is_stored = load_row (call, &bill.about, provider, &row)};
    settlement->is_frozen = !settlement->is_stored && ids_is_shared (call, &bill.about);
    account_init (account, call->arena, &bill, 1 + payments_to (call, &bill, &settlement->payments));
    account->keeps_waivers = !has_rows (settlement);
    if (settlement->is_stored)
        read_row (settlement, &row);
    else
        convert_load (settlement);
    if (!has_rows (settlement))
        settlement->other_invoices = convert_coverage (call, &bill.about, provider, true).invoices_count;
    for (struct account_invoice *invoice = account->invoices; invoice < account->invoices + account->invoices_count;
         invoice++)
        invoice->allowed_minor = account_sum (account, ACCOUNT_ON_INVOICE (invoice->covered.number), account_allowed);
    return settlement;
}

struct settlement *settlement_load (
    struct service_call *call, const struct id *about, uint64_t kind, const struct id *provider)
{
    struct folio_booking booking;
    return folio_load (call, about, kind, &booking) ? settlement_open (call, booking, provider) : NULL;
}

bool settlement_exists (struct service_call *call, const struct id *about, const struct id *provider)
{
    struct key row = key_pair (TABLE_FOLIO_ACCOUNT, about, provider),
               coverage = key_entity (TABLE_INVOICE_COVERAGE, about);
    return service_exists (call, &row) || service_exists (call, &coverage);
}

/* An invoiced line can keep less of a discount than its posting has, and so take more goodwill. The postings at its
 * rate that have less of the discount bear the difference. */
static void spread_excess (struct folio *folio, struct folio_posting *posting)
{
    uint64_t excess =
        amount_less (posting->allowed_minor + posting->discount_minor, (uint64_t) posting->line.amount_minor);
    posting->allowed_minor = amount_less (posting->allowed_minor, excess);
    for (struct folio_posting *other = folio->postings; excess > 0 && other < folio->postings + folio->count; other++)
        if (other->line.tax_rate == posting->line.tax_rate && other->line.amount_minor > 0 && other->debt == NULL)
            (void) amount_move (&excess, &other->allowed_minor,
                amount_less ((uint64_t) other->line.amount_minor, other->discount_minor + other->allowed_minor));
}

size_t settlement_add_goodwill (struct service_call *call, struct folio_booking booking, struct folio *folio)
{
    const size_t mark = call->arena->used;
    size_t work = 0;
    struct bills bills;
    const struct bill *bill = bills_exist (call, &folio->bill.about) && bills_load (call, &folio->bill.about, &bills)
                                  ? bill_of (&bills, &folio->bill.provider)
                                  : NULL;
    if (bill != NULL && bill->given_minor > 0) {
        const struct account_state *account = &settlement_open (call, booking, &bill->provider)->account;
        for (size_t i = 0; i < account->lines_count; i++)
            if (account->lines[i]->sold && account->lines[i]->position < folio->count)
                folio->postings[account->lines[i]->position].allowed_minor += account_allowed (account->lines[i]);
        for (size_t i = 0; i < folio->count; i++)
            spread_excess (folio, &folio->postings[i]);
        work = account->funds_count * account->lines_count;
    }
    call->arena->used = mark;
    return work;
}

static uint64_t unpaid_by (
    struct service_call *call, const struct invoice *invoice, const struct id *about, account_measure *measure)
{
    size_t mark = call->arena->used;
    uint64_t sum = 0, unpaid_minor[ACCOUNT_INVOICES_MAX];
    struct invoice part = *invoice;
    struct folio_account row;
    struct bills bills;
    const struct bill *bill = bills_load (call, about, &bills) ? bill_of (&bills, &invoice->provider) : NULL;
    invoice_narrow (&part, about);
    if (bill == NULL) {
        sum = UINT64_MAX;
    } else if (load_row (call, about, &invoice->provider, &row)) {
        for (size_t i = 0; i < row.lines_count; i++)
            sum += row.lines[i].invoice == invoice->number ? measure (&row.lines[i]) : 0;
    } else {
        const struct invoice_coverage coverage = convert_coverage (call, about, &invoice->provider, false);
        convert_unpaid (call, bill, &coverage, unpaid_minor);
        for (size_t i = 0; i < coverage.invoices_count; i++)
            sum += coverage.invoices[i].number == invoice->number ? unpaid_minor[i] : 0;
    }
    call->arena->used = mark;
    return amount_min (sum, (uint64_t) part.total_minor);
}

uint64_t settlement_unpaid (struct service_call *call, const struct invoice *invoice, const struct id *about)
{
    return unpaid_by (call, invoice, about, account_due);
}

uint64_t settlement_claim (struct service_call *call, const struct invoice *invoice, const struct id *about)
{
    return unpaid_by (call, invoice, about, account_claim);
}

uint64_t settlement_due (const struct settlement *settlement, size_t position)
{
    const struct account_state *account = &settlement->account;
    const struct account_scope lines = ACCOUNT_ON_INVOICE (account->invoices[position].covered.number);
    return has_rows (settlement) ? account_sum (account, lines, account_claim) : convert_due (account, position);
}

/* ---- storing */

/* At version 4, an invoice has whole postings. */
void account_store_check (struct settlement *settlement, const struct folio *folio)
{
    struct account_state *account = &settlement->account;
    if (has_rows (settlement))
        return;
    struct convert_rest rest = convert_rest_of (folio);
    for (struct account_invoice *invoice = account->invoices; invoice < account->invoices + account->invoices_count;
         invoice++)
        invoice->is_outdated = invoice->is_outdated || !convert_match (settlement->call, &rest, &invoice->covered);
}

bool account_store_payment (struct settlement *settlement, size_t fund)
{
    struct payment *payment = &settlement->payments[fund - 1];
    const struct payment was = *payment;
    payment->given_minor = has_rows (settlement) ? 0 : convert_given (&settlement->account, fund);
    payment->has_given_minor = payment->given_minor > 0;
    if (has_rows (settlement)) {
        payment->step.has_credit = payment->way == PAY_WAY_DESK && payment_refunding (payment) > 0;
        payment->step.credit = payment->step.has_credit && settlement->account.funds[fund].promised_minor == 0;
    } else if (payment->state == PAY_STATE_AUTHORIZED && payment->queued_minor > 0 && !payment->has_taken_minor) {
        /* The recount of 0.4.0 lets only such a payment's refund wait for its capture. */
        payment->has_taken_minor = true;
        payment->taken_minor = 1;
    }
    return payment->given_minor != was.given_minor || payment->step.has_credit != was.step.has_credit;
}

static void store_bill (struct settlement *settlement)
{
    const struct account_state *account = &settlement->account;
    struct bills bills;
    struct bill *bill =
        bills_load (settlement->call, &account->bill.about, &bills) ? bill_of (&bills, &account->bill.provider) : NULL;
    if (bill == NULL)
        return;
    bill->currency = account->bill.currency;
    bill->price_minor = account->bill.price_minor;
    bill->owed_minor = account->bill.owed_minor;
    bill->open = account->bill.open;
    bill->given_minor = account_sum (account, ACCOUNT_SOLD, account_allowed);
    bill->written_off_minor = account_sum (account, ACCOUNT_SOLD, account_written_off);
    bill->has_written_off_minor = bill->has_written_off_minor || bill->written_off_minor > 0;
    bill->fees_given_minor = 0;
    for (size_t i = 0; i < account->lines_count && !has_rows (settlement); i++)
        if (account->lines[i]->shown.kind == INVOICE_LINE_KIND_FEE)
            bill->fees_given_minor += account_allowed (account->lines[i]) - account->lines[i]->carried_minor;
    bill->has_fees_given_minor = bill->fees_given_minor > 0;
    bills_store (settlement->call, &bills);
}

static void store_row (const struct settlement *settlement)
{
    const struct account_state *account = &settlement->account;
    const struct key key = key_pair (TABLE_FOLIO_ACCOUNT, &account->bill.about, &account->bill.provider);
    struct id payments[PAYMENTS_MAX];
    struct invoice_covered invoices[ACCOUNT_INVOICES_MAX];
    struct folio_account row = {.provider = account->bill.provider,
        .currency = account->bill.currency,
        .last_id = account->last_id,
        .payments = payments,
        .invoices = invoices,
        .lines = service_alloc (settlement->call, account->lines_count * sizeof *row.lines),
        .has_goodwill = settlement->goodwill.shares_count > 0,
        .goodwill = settlement->goodwill,
        .has_names = account->names_count > 0,
        .names = (struct payer_name *) account->names,
        .names_count = account->names_count};
    for (; row.payments_count + 1 < account->funds_count; row.payments_count++)
        payments[row.payments_count] = settlement->payments[row.payments_count].payment;
    for (; row.lines_count < account->lines_count; row.lines_count++) {
        row.lines[row.lines_count] = *account->lines[row.lines_count];
        row.lines[row.lines_count].has_added_minor = row.lines[row.lines_count].added_minor > 0;
        row.lines[row.lines_count].has_written_off_minor = row.lines[row.lines_count].written_off_minor > 0;
    }
    for (struct invoice_covered *covered = invoices; row.invoices_count < account->invoices_count; covered++) {
        *covered = account->invoices[row.invoices_count++].covered;
        covered->prints_count = 0;
        covered->has_kept_minor = covered->has_passed_minor = false;
    }
    service_store (settlement->call, &key, &folio_account_type, &row);
}

void account_store (struct settlement *settlement)
{
    const struct account_state *account = &settlement->account;
    bool is_needed = settlement->is_stored || account->funds_count > 1 || account->invoices_count > 0;
    for (size_t i = 0; i < account->lines_count; i++)
        is_needed = is_needed || account->lines[i]->payer != ACCOUNT_GUEST || account->lines[i]->written_off_minor > 0;
    store_bill (settlement);
    if (!settlement->is_stored)
        convert_store (settlement, has_rows (settlement));
    if (has_rows (settlement) && is_needed)
        store_row (settlement);
}
