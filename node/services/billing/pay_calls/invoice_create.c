/* invoice.Create and invoice.Preview: which lines an invoice has. */
#include "node/services/billing/invoice/invoice.h"

#include "node/services/base/rights.h"
#include "node/services/billing/invoice/goodwill.h"
#include "node/services/billing/journal.h"
#include "node/services/billing/pay_calls/pay.h"
#include "schemas/runtime/assert.h"

/* What a new invoice takes from one booking. */
struct share {
    struct bill bill;
    struct invoice_covered covered;
    bool sets_fee_tax_rate;
};

/* An invoice before it is issued. It owns its memory, so that each booking can be read and forgotten in turn. */
struct draft {
    struct invoice invoice;
    struct invoice_booking bookings[INVOICE_BOOKINGS_COUNT_MAX];
    struct share shares[INVOICE_BOOKINGS_COUNT_MAX];
    struct invoice_line lines[INVOICE_LINES_COUNT_MAX];
    uint64_t prints[INVOICE_LINES_COUNT_MAX];
    uint8_t names[INVOICE_LINES_COUNT_MAX][INVOICE_LINE_NAME_LEN_MAX];
    uint64_t position; /* of the last line that could have been chosen */
};

static bool choose_provider (struct service_call *call, const struct pay_about *about, struct id *provider)
{
    const struct invoice_create_request *request = call->request;
    size_t found = 0;
    if (about->kind == BILL_KIND_WALLET) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_BOOKING", "there is no such reservation or order; check the id", "about");
        return false;
    }
    for (size_t i = 0; i < about->payees_count; i++) {
        if ((request->has_provider && !id_equal (&request->provider, &about->payees[i])) ||
            !rights_may (call, &about->payees[i], RIGHT_BOOKINGS))
            continue;
        *provider = about->payees[i];
        found++;
    }
    if (found == 0 && request->has_provider && rights_may (call, &request->provider, RIGHT_BOOKINGS))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PROVIDER",
            "this provider has nothing in that booking; use the id from the provider's own list of bookings",
            "provider");
    else if (found == 0)
        (void) invoice_refuse_not_desk (call, "about");
    else if (found > 1)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "SEVERAL_PROVIDERS",
            "each provider of this reservation issues its own invoice; name the provider", "provider");
    return found == 1;
}

/* ---- what is left to invoice */

/* The lines' sum at a VAT rate, once the fees have the rate of the request. */
static int64_t sum_at (const struct invoice_create_request *request, const struct folio *folio, uint64_t tax_rate)
{
    int64_t sum = 0;
    for (size_t i = 0; i < folio->count; i++) {
        const struct invoice_line *line = &folio->postings[i].line;
        bool changes = line->kind == INVOICE_LINE_KIND_FEE && request->has_fee_tax_rate;
        sum += (changes ? request->fee_tax_rate : line->tax_rate) == tax_rate ? line->amount_minor : 0;
    }
    return sum;
}

/* The same for the voluntary refunds. */
static int64_t refunded_at (const struct invoice_create_request *request, const struct folio *all,
    const struct receipt_balance *balance, uint64_t tax_rate)
{
    const struct invoice_line *last = &all->postings[all->count - 1].line;
    int64_t sum = 0;
    for (size_t i = 0; i < balance->lines_count; i++) {
        const struct receipt_balance_line *line = &balance->lines[i];
        bool changes =
            request->has_fee_tax_rate && last->kind == INVOICE_LINE_KIND_FEE && bytes_equal (line->name, last->name);
        sum += (changes ? request->fee_tax_rate : line->tax_rate) == tax_rate ? (int64_t) line->waived_minor : 0;
    }
    return sum;
}

static int64_t least (int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static bool has_line (const struct folio *folio, const struct receipt_balance_line *line)
{
    meter_charge (folio->count);
    for (const struct folio_posting *sold = folio->postings; sold < folio->postings + folio->count; sold++)
        if (sold->line.tax_rate == line->tax_rate && bytes_equal (sold->line.name, line->name))
            return true;
    return false;
}

/* One line for each VAT rate. The buyer has the goodwill on the chosen lines and on their own open invoices, and it counts
 * for those invoices first. */
static void add_goodwill (struct service_call *call, const struct folio *all, const struct folio *chosen,
    const struct invoice_coverage *coverage, struct invoice *invoice)
{
    const struct invoice_create_request *request = call->request;
    struct receipt_balance balance = receipt_goodwill (call, &all->bill);
    struct folio rest = *all;
    int64_t left_minor = 0; /* that no invoice deducts */
    if (balance.lines_count == 0)
        return;
    rest.postings = service_clone (call, all->postings, all->count, 0, sizeof *all->postings);
    for (size_t i = 0; i < coverage->invoices_count; i++) {
        const struct invoice_covered *open = &coverage->invoices[i];
        if (!id_equal (&open->provider, &all->bill.provider))
            continue;
        left_minor -= (int64_t) open->goodwill_minor;
        if (open->separate == request->separate)
            (void) invoice_coverage_match (call, &rest, open);
    }
    for (struct receipt_balance_line *line = balance.lines; line < balance.lines + balance.lines_count; line++) {
        left_minor += (int64_t) line->waived_minor;
        if (has_line (&rest, line) && !has_line (chosen, line))
            line->waived_minor = 0;
    }
    for (const struct invoice_tax *tax = invoice->taxes; tax < invoice->taxes + invoice->taxes_count; tax++) {
        int64_t invoiced = sum_at (request, all, tax->tax_rate) - sum_at (request, &rest, tax->tax_rate);
        int64_t refunded = refunded_at (request, all, &balance, tax->tax_rate) - (invoiced > 0 ? invoiced : 0);
        int64_t amount_minor = least (least (refunded, left_minor), least (tax->amount_minor, invoice->total_minor));
        if (amount_minor <= 0)
            continue;
        left_minor -= amount_minor;
        invoice->total_minor -= amount_minor;
        invoice->lines[invoice->lines_count++] = (struct invoice_line){.kind = INVOICE_LINE_KIND_DISCOUNT,
            .name = BYTES_LITERAL ("Goodwill refund"),
            .first_day = invoice->lines[0].first_day,
            .last_day = invoice->lines[0].last_day,
            .quantity = 1,
            .amount_minor = -amount_minor,
            .tax_rate = tax->tax_rate};
    }
    invoice_add_up (call, invoice);
}

static bool is_chosen (const struct invoice_create_request *request, uint64_t position)
{
    meter_charge (request->lines_count);
    for (size_t i = 0; i < request->lines_count; i++)
        if (request->lines[i] == position)
            return true;
    return !request->has_lines;
}

static void leave_discount (struct folio *folio, const struct folio_posting *left)
{
    int64_t share = (int64_t) left->discount_minor;
    for (size_t i = 0; i < folio->count && share > 0; i++) {
        struct invoice_line *line = &folio->postings[i].line;
        if (line->kind != INVOICE_LINE_KIND_DISCOUNT || line->tax_rate != left->line.tax_rate)
            continue;
        int64_t taken = least (share, -line->amount_minor);
        line->amount_minor += taken;
        share -= taken;
    }
}

/* The lines that the request chooses. The others keep their shares of the discounts for a later invoice. */
static struct folio choose_lines (struct service_call *call, const struct folio *rest, uint64_t *position)
{
    const struct invoice_create_request *request = call->request;
    struct folio chosen = *rest;
    bool stays[FOLIO_LINES_MAX] = {false};
    chosen.postings = service_clone (call, rest->postings, rest->count, 0, sizeof *rest->postings);
    for (size_t i = 0; i < rest->count; i++) {
        stays[i] = rest->postings[i].line.kind != INVOICE_LINE_KIND_DISCOUNT && !is_chosen (request, ++*position);
        if (stays[i])
            leave_discount (&chosen, &rest->postings[i]);
    }
    chosen.count = 0;
    for (size_t i = 0; i < rest->count; i++)
        if (!stays[i] && (chosen.postings[i].line.amount_minor != 0 || rest->postings[i].line.amount_minor == 0))
            chosen.postings[chosen.count++] = chosen.postings[i];
    return chosen;
}

/* Lists the chosen lines in an invoice of this booking alone, and returns what it covers. */
static struct invoice_covered take_lines (struct service_call *call, const struct folio *chosen, struct invoice *part)
{
    const struct invoice_create_request *request = call->request;
    struct invoice_covered covered = {.provider = chosen->bill.provider,
        .has_separate = request->separate,
        .separate = request->separate,
        .prints = service_alloc (call, chosen->count * sizeof *covered.prints)};
    part->lines = service_alloc (call, 2 * chosen->count * sizeof *part->lines);
    for (size_t i = 0; i < chosen->count; i++) {
        struct invoice_line *line = &part->lines[part->lines_count++];
        *line = chosen->postings[i].line;
        if (line->kind != INVOICE_LINE_KIND_FEE) {
            covered.prints[covered.prints_count++] = chosen->postings[i].print;
            continue;
        }
        covered.fee_minor += (uint64_t) line->amount_minor;
        line->tax_rate = request->has_fee_tax_rate ? request->fee_tax_rate : line->tax_rate;
    }
    invoice_add_up (call, part);
    covered.total_minor = (uint64_t) part->total_minor;
    return covered;
}

static int64_t fees_at_other_rates (const struct folio *folio, uint64_t tax_rate)
{
    int64_t sum = 0;
    for (const struct folio_posting *posting = folio->postings; posting < folio->postings + folio->count; posting++)
        sum += posting->line.kind == INVOICE_LINE_KIND_FEE && posting->line.tax_rate != tax_rate
                   ? posting->line.amount_minor
                   : 0;
    return sum;
}

/* Sets `rest` to what no open invoice lists. False after refusing. */
static bool find_rest (struct service_call *call, const struct folio *all, const struct invoice_coverage *coverage,
    const char *field, struct folio *rest)
{
    bool invoiced = false;
    *rest = *all;
    rest->postings = service_clone (call, all->postings, all->count, 0, sizeof *all->postings);
    for (size_t i = 0; i < coverage->invoices_count; i++) {
        if (!id_equal (&coverage->invoices[i].provider, &all->bill.provider))
            continue;
        bool matches = invoice_coverage_match (call, rest, &coverage->invoices[i]);
        maitre_assert (matches || call->damaged);
        invoiced = true;
    }
    if (call->damaged)
        return false;
    if (rest->count == 0 && invoiced)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED",
            "everything in this booking is invoiced; to correct an invoice, issue a credit note for it first", field);
    else if (rest->count == 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOTHING_TO_INVOICE",
            "nothing is owed for this booking; invoice it once it is confirmed or accepted", field);
    else if (coverage->invoices_count == INVOICE_COVERAGE_INVOICES_COUNT_MAX)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_INVOICES",
            "this booking has as many open invoices as it may; issue a credit note for one, then invoice it again",
            &(struct refusal){.has_limit = true, .limit = INVOICE_COVERAGE_INVOICES_COUNT_MAX});
    return !call->answered;
}

/* ---- the bookings of an invoice */

/* Copies a booking's lines into the draft, and adds what is due for them. */
static void keep (
    struct service_call *call, struct draft *draft, const struct invoice *part, struct invoice_coverage *coverage)
{
    struct invoice *invoice = &draft->invoice;
    struct share *share = &draft->shares[invoice->bookings_count];
    struct invoice_covered *covered = &share->covered;
    uint64_t unpaid_minor[INVOICE_COVERAGE_INVOICES_COUNT_MAX];
    covered->currency = share->bill.currency = invoice->currency;
    covered->goodwill_minor = covered->total_minor - (uint64_t) part->total_minor;
    covered->has_goodwill_minor = covered->goodwill_minor > 0;
    covered->prints =
        memcpy (draft->prints + invoice->lines_count, covered->prints, covered->prints_count * sizeof *covered->prints);
    for (size_t i = 0; i < part->lines_count; i++, invoice->lines_count++) {
        struct invoice_line *line = &draft->lines[invoice->lines_count];
        *line = part->lines[i];
        line->name.data = memcpy (draft->names[invoice->lines_count], line->name.data, line->name.len);
    }
    size_t at = coverage->invoices_count++;
    coverage->invoices[at] = *covered;
    invoice_due_divide (call, &share->bill, coverage, unpaid_minor);
    *covered = coverage->invoices[at];
    invoice->due_minor += unpaid_minor[at];
    invoice->refunding_minor += bill_refunding (call, &share->bill);
    draft->bookings[invoice->bookings_count++].line_count = part->lines_count;
}

/* False after refusing. */
static bool add_booking (
    struct service_call *call, struct draft *draft, const struct pay_about *about, const char *field)
{
    const struct invoice_create_request *request = call->request;
    struct invoice *invoice = &draft->invoice, part = {0};
    struct share *share = &draft->shares[invoice->bookings_count];
    struct invoice_coverage coverage;
    struct folio all, rest;
    uint64_t total_minor = about->kind == BILL_KIND_ORDER ? about->order.total_minor : about->reservation.total_minor;
    if (!bill_check_id (call, &about->id, field) || !bill_check_total (call, total_minor, field) ||
        !bill_check_total (call, total_minor + about->reservation.fee_minor, field))
        return false;
    folio_open (call, pay_about_booking (about), &invoice->provider, &all);
    invoice_coverage_load (call, &about->id, &coverage);
    if (!find_rest (call, &all, &coverage, field, &rest))
        return false;
    const struct folio chosen = choose_lines (call, &rest, &draft->position);
    *share = (struct share){.bill = all.bill, .covered = take_lines (call, &chosen, &part)};
    share->sets_fee_tax_rate = share->covered.fee_minor > 0 && request->has_fee_tax_rate;
    if (chosen.count == 0 || share->covered.total_minor > rest.bill.owed_minor) /* or it is negative */
        return invoice_refuse_detail (
            call, "lines", "each booking needs a line, and its discount must not exceed its lines; choose more lines");
    add_goodwill (call, &all, &chosen, &coverage, &part);
    draft->bookings[invoice->bookings_count] = (struct invoice_booking){
        .about = about->id, .has_whole = about->reservation.has_whole, .whole = about->reservation.whole};
    invoice->customer = invoice->bookings_count == 0 || id_equal (&invoice->customer, &all.bill.customer)
                            ? all.bill.customer
                            : (struct id){0};
    if (!bytes_equal (all.bill.currency, invoice->currency))
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED", "an invoice has one currency; issue one for each", field);
    else if (share->sets_fee_tax_rate &&
             fees_at_other_rates (&all, request->fee_tax_rate) != fees_at_other_rates (&rest, request->fee_tax_rate))
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED",
            "an open invoice has this booking's fees at another VAT rate; leave the rate out, or issue a credit note "
            "for that invoice first",
            "fee_tax_rate");
    else if (invoice->lines_count + part.lines_count > INVOICE_LINES_COUNT_MAX)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_PRICES",
            "this is more lines than an invoice holds; choose fewer lines or bookings",
            &(struct refusal){.has_limit = true, .limit = INVOICE_LINES_COUNT_MAX});
    else
        keep (call, draft, &part, &coverage);
    return !call->answered;
}

static bool add_further (struct service_call *call, struct draft *draft, const struct id *id)
{
    struct pay_about *about = service_alloc (call, sizeof *about);
    bool sells = false;
    for (size_t i = 0; i < draft->invoice.bookings_count; i++)
        if (id_equal (&draft->bookings[i].about, id))
            return invoice_refuse_detail (call, "also", "a booking is named twice; name each once");
    if (!pay_about_open (call, id, about))
        return false;
    for (size_t i = 0; i < about->payees_count; i++)
        sells = sells || id_equal (&about->payees[i], &draft->invoice.provider);
    if (sells)
        return add_booking (call, draft, about, "also");
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PROVIDER",
        "the provider has nothing in one of these bookings; use the ids from its own list of bookings", "also");
    return false;
}

/* False after refusing. */
static bool add_up (struct service_call *call, struct draft *draft)
{
    const struct invoice_create_request *request = call->request;
    struct invoice *invoice = &draft->invoice;
    for (size_t i = 0; i < request->lines_count; i++)
        if (request->lines[i] > draft->position)
            return invoice_refuse_detail (
                call, "lines", "there is no such line; count those of a preview without discounts");
    invoice_add_up (call, invoice);
    uint64_t total_minor = (uint64_t) invoice->total_minor, paid_minor = total_minor - invoice->due_minor;
    if (!bill_check_total (call, total_minor, "also"))
        return false;
    invoice->refunding_minor = amount_min (invoice->refunding_minor, MINOR_UNITS_MAX - paid_minor);
    invoice->has_refunding_minor = invoice->refunding_minor > 0;
    invoice->has_paid_minor = invoice->has_due_minor = true;
    invoice->paid_minor = paid_minor + invoice->refunding_minor;
    if (request->has_expected_total_minor && request->expected_total_minor != total_minor)
        service_refuse_field (call, STATUS_ABORTED, "PRICE_CHANGED",
            "the invoice's total is not the expected one; look at a new preview", "expected_total_minor");
    return !call->answered;
}

/* NULL after refusing. */
static struct draft *compose (struct service_call *call)
{
    const struct invoice_create_request *request = call->request;
    struct draft *draft = service_alloc (call, sizeof *draft);
    struct pay_about *first = service_alloc (call, sizeof *first);
    struct invoice *invoice = &draft->invoice;
    draft->position = 0;
    *invoice = (struct invoice){.kind = INVOICE_KIND_INVOICE,
        .about = request->about,
        .lines = draft->lines,
        .has_bookings = request->has_also,
        .bookings = draft->bookings};
    if (!pay_about_open (call, &request->about, first) || !choose_provider (call, first, &invoice->provider))
        return NULL;
    invoice->currency = first->kind == BILL_KIND_ORDER ? first->order.currency : first->reservation.currency;
    invoice->decimals = offer_decimals (invoice->currency);
    for (size_t i = 0; i <= request->also_count; i++) {
        size_t mark = call->arena->used;
        if (!(i == 0 ? add_booking (call, draft, first, "about") : add_further (call, draft, &request->also[i - 1])))
            return NULL;
        call->arena->used = mark;
        draft->bookings[i].reference = reserve_reference (call, &draft->bookings[i].about);
    }
    invoice->reference = draft->bookings[0].reference;
    invoice->has_whole = draft->bookings[0].has_whole;
    invoice->whole = draft->bookings[0].whole;
    return add_up (call, draft) && invoice_set_details (call, pay_about_booking (first), invoice) ? draft : NULL;
}

/* ---- handlers */

static void cover (struct service_call *call, const struct share *share)
{
    const struct invoice_create_request *request = call->request;
    const struct bill *bill = &share->bill;
    struct invoice_coverage coverage;
    struct folio_booking booking;
    invoice_coverage_load (call, &bill->about, &coverage);
    coverage.invoices[coverage.invoices_count++] = share->covered;
    invoice_coverage_store (call, &bill->about, &coverage);
    invoice_due_inherit (call, bill, &share->covered);
    invoice_due_follow (call, &bill->about);
    if (share->sets_fee_tax_rate && folio_load (call, &bill->about, bill->kind, &booking)) {
        /* The booking's fees keep the rate, and their receipts are corrected. */
        journal_set_fee_tax_rate (call, booking, &bill->provider, request->fee_tax_rate);
        receipt_follow (call, &bill->about);
        goodwill_follow (call, &bill->about, &call->principal.id);
    }
}

void invoice_create_apply (struct service_call *call)
{
    struct draft *draft = compose (call);
    if (draft == NULL)
        return;
    invoice_issue (call, &draft->invoice);
    for (size_t i = 0, mark = call->arena->used; i < draft->invoice.bookings_count; i++, call->arena->used = mark) {
        draft->shares[i].covered.number = draft->invoice.number;
        cover (call, &draft->shares[i]);
    }
    invoice_answer (call, &draft->invoice);
}

void invoice_preview_read (struct service_call *call)
{
    const struct draft *draft = compose (call);
    if (draft != NULL)
        service_reply_ok (call, &invoice_get_reply_type, &(struct invoice_get_reply){.invoice = draft->invoice});
}
