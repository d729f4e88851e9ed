/* Derives an account from the booking, its bill, payments, invoices and receipts. */
#include "node/services/billing/settlement/convert.h"

#include "node/services/billing/receipt/receipt.h"

#define ALLOWANCE 0 /* in place of a fund */

struct conversion {
    struct settlement *settlement;
    struct account_state *account;
    struct receipt_balance balance;
    uint64_t budgets[ACCOUNT_INVOICES_MAX + 1]; /* what each invoice, and then the rest, has yet to get */
    uint64_t left[ACCOUNT_FUNDS_MAX];           /* what is yet to be placed */
};

/* Zeroed, it has all sold lines. */
struct target {
    struct account_scope scope;
    struct bytes name;
    uint64_t kind, tax_rate;
    bool by_rate, in_order;
};

/* ---- lines */

/* Each line of the invoice has its own share of the discount, if the invoice has that much. */
static void give_discount (
    struct account_state *account, const struct folio *folio, uint64_t invoice, uint64_t tax_rate, uint64_t amount)
{
    for (size_t k = 0; k < 2 * account->lines_count; k++) {
        struct account_line *line = account->lines[k % account->lines_count];
        uint64_t most = k < account->lines_count ? folio->postings[line->position].discount_minor
                                                 : (uint64_t) line->shown.amount_minor;
        if (line->invoice == invoice && line->shown.tax_rate == tax_rate)
            (void) amount_move (&amount, &line->discount_minor, amount_less (most, line->discount_minor));
    }
}

static void add_invoice (struct settlement *settlement, struct convert_rest *rest, struct invoice_covered covered)
{
    struct service_call *call = settlement->call;
    struct account_state *account = &settlement->account;
    const struct convert_rest before = *rest;
    size_t mark = call->arena->used;
    struct invoice invoice = {0};
    bool matches =
        convert_match (call, rest, &covered) && invoice_load_part (call, &account->bill, covered.number, &invoice);
    uint64_t payer =
        covered.separate ? settlement_payer (settlement, invoice.buyer_name, covered.number) : ACCOUNT_GUEST;
    covered.goodwill_minor = amount_less (covered.total_minor, (uint64_t) invoice.total_minor);
    covered.has_goodwill_minor = covered.goodwill_minor > 0;
    account->invoices[account->invoices_count++] = (struct account_invoice){covered, .is_outdated = !matches};
    call->arena->used = mark;
    for (size_t i = 0; i < rest->folio->count; i++) {
        struct account_line line = account_line_of (rest->folio, i);
        uint64_t taken = before.left[i] - rest->left[i];
        line.payer = payer;
        line.invoice = covered.number;
        line.discount_minor = 0;
        line.shown.amount_minor = line.shown.kind == INVOICE_LINE_KIND_FEE ? (int64_t) taken : line.shown.amount_minor;
        if (taken > 0 && line.shown.kind == INVOICE_LINE_KIND_DISCOUNT)
            give_discount (account, rest->folio, covered.number, line.shown.tax_rate, taken);
        else if (taken > 0)
            (void) account_add_line (account, &line);
    }
}

static void add_lines (struct settlement *settlement, const struct invoice_coverage *coverage)
{
    struct account_state *account = &settlement->account;
    bool was_outdated[ACCOUNT_INVOICES_MAX];
    struct folio folio;
    folio_open (settlement->call, settlement->booking, &account->bill.provider, &folio);
    struct convert_rest rest = convert_rest_of (&folio);
    for (size_t i = 0; i < coverage->invoices_count; i++) {
        add_invoice (settlement, &rest, coverage->invoices[i]);
        was_outdated[i] = account->invoices[i].is_outdated;
    }
    account_follow (account, &folio);
    for (size_t i = 0; i < coverage->invoices_count; i++)
        account->invoices[i].is_outdated = was_outdated[i];
}

/* ---- placing amounts */

static uint64_t *budget_of (struct conversion *work, const struct account_line *line)
{
    const struct account_invoice *invoice = account_find_invoice (work->account, line->invoice);
    return &work->budgets[invoice != NULL ? invoice - work->account->invoices : ACCOUNT_INVOICES_MAX];
}

static bool fits (const struct target *target, const struct account_line *line)
{
    uint8_t text[2][NAME_TEXT_LEN_MAX];
    return (!target->by_rate || line->shown.tax_rate == target->tax_rate) && account_has (target->scope, line) &&
           (target->kind == 0 || line->shown.kind == target->kind) &&
           (target->name.len == 0 ||
               bytes_equal (receipt_label (line->shown.name, text[0]), receipt_label (target->name, text[1])));
}

static uint64_t room_in (struct conversion *work, const struct target *target, const struct account_line *line)
{
    return fits (target, line) && *budget_of (work, line) > 0 ? account_due (line) : 0;
}

/* In proportion, and then wherever the budgets allow. Returns how much of the amount it has placed. */
static uint64_t place (struct conversion *work, size_t fund, struct target target, uint64_t amount)
{
    const size_t count = amount > 0 && work->left[fund] > 0 ? work->account->lines_count : 0;
    uint64_t room = 0, placed = 0;
    meter_charge (4 * count);
    for (size_t i = 0; i < count; i++)
        room += room_in (work, &target, work->account->lines[i]);
    struct amount_split split = amount_split_of (amount_min (amount, work->left[fund]), room);
    for (size_t k = target.in_order ? count : 0; k < 2 * count && placed < split.amount; k++) {
        struct account_line *line = work->account->lines[k % count];
        uint64_t share = room_in (work, &target, line);
        share = k < count ? amount_split_next (&split, share) : amount_min (share, split.amount - placed);
        if (share > 0)
            placed +=
                amount_move (budget_of (work, line), fund == ALLOWANCE ? line->allowed : &line->paid[fund], share);
    }
    work->left[fund] -= placed;
    return placed;
}

static struct target named (struct account_scope scope, struct bytes name, uint64_t tax_rate)
{
    return (struct target){scope, name, .by_rate = true, .tax_rate = tax_rate};
}

/* ---- goodwill */

/* On the lines that the receipts' balance has it for. */
static uint64_t place_waived (struct conversion *work, struct target target, uint64_t amount)
{
    for (size_t i = 0; i < work->balance.lines_count; i++) {
        struct receipt_balance_line *line = &work->balance.lines[i];
        uint64_t most =
            !target.by_rate || line->tax_rate == target.tax_rate ? amount_min (amount, line->waived_minor) : 0;
        uint64_t placed = place (work, ALLOWANCE, named (target.scope, line->name, line->tax_rate), most);
        line->waived_minor -= placed;
        amount -= placed;
    }
    return amount;
}

static void place_goodwill (struct conversion *work)
{
    struct service_call *call = work->settlement->call;
    const struct account_state *account = work->account;

    bool is_deducted = false;
    for (size_t i = 0, mark = call->arena->used; i < account->invoices_count; i++, call->arena->used = mark) {
        const struct invoice_covered *covered = &account->invoices[i].covered;
        struct invoice invoice;
        if (covered->goodwill_minor == 0 || !invoice_load_part (call, &account->bill, covered->number, &invoice))
            continue;
        is_deducted = true;
        for (size_t k = invoice_sold_lines (&invoice, covered); k < invoice.lines_count; k++) {
            struct target target = {
                ACCOUNT_ON_INVOICE (covered->number), .by_rate = true, .tax_rate = invoice.lines[k].tax_rate};
            (void) place (
                work, ALLOWANCE, target, place_waived (work, target, (uint64_t) -invoice.lines[k].amount_minor));
        }
    }
    (void) place_waived (work, (struct target){ACCOUNT_ON_INVOICE (0)}, UINT64_MAX);
    /* An invoice deducts by VAT rate, so it may have taken the waivers of the wrong names. */
    for (size_t i = 0; is_deducted && i < work->balance.lines_count; i++) {
        struct receipt_balance_line *line = &work->balance.lines[i];
        line->waived_minor -= place (
            work, ALLOWANCE, named (ACCOUNT_ON_INVOICE (0), (struct bytes){0}, line->tax_rate), line->waived_minor);
    }
    (void) place_waived (work, (struct target){0}, UINT64_MAX);
    (void) place (work, ALLOWANCE, (struct target){0}, UINT64_MAX);
}

/* Beyond what was given for fees, they carry the goodwill of unknown nights. */
static void attribute_goodwill (struct conversion *work, uint64_t fees_given_minor)
{
    struct account_state *account = work->account;
    for (size_t i = 0; i < account->lines_count; i++) {
        struct account_line *fee = account->lines[i];
        if (fee->shown.kind != INVOICE_LINE_KIND_FEE)
            continue;
        const struct account_line nights = {.shown = {.kind = INVOICE_LINE_KIND_ITEM, .name = fee->shown.name},
            .source.traits = FOLIO_ROOM_PRICE,
            .payer = fee->payer};
        fee->carried_minor = amount_move (fee->allowed, account_credit_line (account, &nights)->allowed,
            amount_less (fee->allowed[0], fees_given_minor));
        fees_given_minor -= fee->allowed[0];
    }
    uint64_t given[ACCOUNT_FUNDS_MAX] = {0};
    for (size_t k = 0; k < 2 * account->funds_count; k++) {
        const size_t f = k % account->funds_count;
        for (size_t i = 0; f > 0 && !account->funds[f].is_foreign && i < account->lines_count; i++)
            if (k != f || account->lines[i]->paid[f] > 0)
                given[f] += amount_move (account->lines[i]->allowed, &account->lines[i]->allowed[f],
                    work->settlement->payments[f - 1].given_minor - given[f]);
    }
}

/* ---- payments */

/* What remains of a reversed invoice's lines, and their fees, still belong to whoever paid it. */
static void place_for_invoice (struct conversion *work, size_t f)
{
    struct account_state *account = work->account;
    struct account_fund *fund = &account->funds[f];
    struct invoice invoice;
    if (!invoice_load_part (work->settlement->call, &account->bill, fund->invoice, &invoice))
        return;
    fund->payer =
        invoice.separate ? settlement_payer (work->settlement, invoice.buyer_name, fund->invoice) : ACCOUNT_GUEST;
    if (account_find_invoice (account, fund->invoice) != NULL) {
        (void) place (work, f, (struct target){ACCOUNT_ON_INVOICE (fund->invoice)}, UINT64_MAX);
        return;
    }
    for (const struct invoice_line *line = invoice.lines; line < invoice.lines + invoice.lines_count; line++)
        (void) place (work, f, (struct target){ACCOUNT_ON_INVOICE (0), line->name, line->kind, .in_order = true},
            line->amount_minor > 0 ? (uint64_t) line->amount_minor : 0);
    (void) place (work, f, (struct target){ACCOUNT_ON_INVOICE (0), .kind = INVOICE_LINE_KIND_FEE}, UINT64_MAX);
    for (size_t i = 0; i < account->lines_count; i++)
        account->lines[i]->payer = account->lines[i]->paid[f] > 0 ? fund->payer : account->lines[i]->payer;
}

static void place_by_receipt (struct conversion *work, size_t f)
{
    const struct payment *payment = &work->settlement->payments[f - 1];
    for (const struct pay_step *step = payment->steps;
         work->left[f] > 0 && step < payment->steps + payment->steps_count; step++) {
        struct key key = receipt_key (&payment->provider, step->receipt);
        struct receipt receipt = {0};
        if (step->kind == PAY_STEP_KIND_CAPTURE && step->has_receipt)
            (void) service_load (work->settlement->call, &key, &receipt_type, &receipt);
        for (size_t i = 0; receipt.has_reference && i < receipt.lines_count; i++)
            (void) place (work, f,
                named (
                    ACCOUNT_OF_PAYER (work->account->funds[f].payer), receipt.lines[i].name, receipt.lines[i].tax_rate),
                receipt.lines[i].amount_minor);
    }
}

/* Where corrections have moved the money since its receipt. */
static void place_by_balance (struct conversion *work, const struct receipt_balance_line *printed)
{
    const struct account_state *account = work->account;
    const struct target target = named (ACCOUNT_SOLD, printed->name, printed->tax_rate);
    uint64_t amount = printed->paid_minor > 0 ? (uint64_t) printed->paid_minor : 0;
    meter_charge (2 * account->lines_count);
    for (size_t i = 0; i < account->lines_count; i++)
        amount = amount_less (amount, fits (&target, account->lines[i]) ? account_paid (account->lines[i]) : 0);
    for (size_t f = 1; f < account->funds_count; f++)
        amount -= account->funds[f].is_captured ? place (work, f, target, amount) : 0;
}

static void place_payments (struct conversion *work)
{
    struct account_state *account = work->account;
    const size_t mark = account->arena->used;
    for (size_t f = 1; f < account->funds_count; f++, account->arena->used = mark)
        if (account->funds[f].invoice != 0)
            place_for_invoice (work, f);
    for (size_t f = 1; f < account->funds_count; f++, account->arena->used = mark)
        place_by_receipt (work, f);
    for (size_t i = 0; i < work->balance.lines_count; i++)
        place_by_balance (work, &work->balance.lines[i]);
    for (size_t f = 1; f < account->funds_count; f++)
        (void) place (work, f, (struct target){ACCOUNT_OF_PAYER (account->funds[f].payer)}, UINT64_MAX);
    for (size_t f = 1; f < account->funds_count; f++)
        (void) place (work, f, (struct target){0}, UINT64_MAX);
    memset (work->budgets, 0xff, sizeof work->budgets); /* an invoice's lines may cost less now than it says */
    for (size_t f = 1; f < account->funds_count; f++)
        (void) place (work, f, (struct target){0}, UINT64_MAX);
    for (size_t f = 1; f < account->funds_count; f++) {
        struct account_fund *fund = &account->funds[f];
        uint64_t credit = fund->held_minor - account_paid_by (account, ACCOUNT_SOLD, f);
        if (credit > fund->promised_minor && account_sum (account, ACCOUNT_OF_PAYER (fund->payer), account_due) > 0)
            fund->payer = ACCOUNT_UNKNOWN; /* or it would have paid that */
        if (credit > 0)
            account_surplus_line (account, f)->paid[f] = credit;
    }
}

/* ---- all of it */

static void set_budgets (struct conversion *work, const struct bill *bill, const struct invoice_coverage *coverage)
{
    const struct account_state *account = work->account;
    uint64_t *rest = &work->budgets[ACCOUNT_INVOICES_MAX], unpaid[ACCOUNT_INVOICES_MAX];
    *rest = work->left[ALLOWANCE] = amount_min (bill->given_minor, bill->owed_minor);
    for (size_t f = 1; f < account->funds_count; f++) {
        work->left[f] = account->funds[f].is_foreign ? 0 : payment_kept (&work->settlement->payments[f - 1]);
        *rest += work->left[f];
    }
    if (coverage->invoices_count > 0)
        convert_unpaid (work->settlement->call, bill, coverage, unpaid);
    for (size_t i = 0; i < coverage->invoices_count; i++) {
        const struct invoice_covered *covered = &account->invoices[i].covered;
        (void) amount_move (
            rest, &work->budgets[i], amount_max (covered->total_minor - unpaid[i], covered->goodwill_minor));
    }
}

static void load_posted_goodwill (struct settlement *settlement, uint64_t given_minor)
{
    const struct bill *bill = &settlement->account.bill;
    struct key key = key_pair (TABLE_FOLIO_GOODWILL, &bill->about, &bill->provider);
    if (service_load (settlement->call, &key, &posted_goodwill_type, &settlement->goodwill))
        return;
    struct goodwill_share *opening = service_zero (settlement->call, sizeof *opening);
    opening->amount_minor = -(int64_t) given_minor; /* as the journal's opening entry has it, or will */
    settlement->goodwill = (struct posted_goodwill){bill->currency, opening, 1};
}

void convert_load (struct settlement *settlement)
{
    struct service_call *call = settlement->call;
    struct account_state *account = &settlement->account;
    struct conversion work = {settlement, account};
    const struct invoice_coverage coverage =
        convert_coverage (call, &account->bill.about, &account->bill.provider, false);
    struct bills bills;
    add_lines (settlement, &coverage);
    for (size_t f = 1; f < account->funds_count; f++)
        (void) settlement_update (settlement, &settlement->payments[f - 1]);
    const struct bill *bill =
        bills_load (call, &account->bill.about, &bills) ? bill_of (&bills, &account->bill.provider) : NULL;
    if (bill == NULL)
        return;
    struct key key = receipt_balance_key (&account->bill);
    (void) service_load (call, &key, &receipt_balance_type, &work.balance);
    set_budgets (&work, bill, &coverage);
    if (work.left[ALLOWANCE] > 0) {
        load_posted_goodwill (settlement, work.left[ALLOWANCE]);
        place_goodwill (&work);
    }
    place_payments (&work);
    if (bill->given_minor > 0)
        attribute_goodwill (&work, bill->fees_given_minor);
}
