/* invoice.Create, invoice.Preview and invoice.Credit. */
#include "node/services/billing/invoice/invoice.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/base/rights.h"
#include "node/services/billing/journal.h"
#include "node/services/billing/pay_calls/pay.h"
#include "schemas/runtime/assert.h"

/* An invoice before it is issued, and its booking's coverage once it is. */
struct draft {
    struct pay_about about;
    struct invoice invoice;
    struct invoice_coverage coverage;
    bool sets_fee_tax_rate;
};

static bool refuse_not_desk (struct service_call *call, const char *field)
{
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the provider's owner and staff, and operators issue its invoices and credit notes; ask them", field);
    return false;
}

/* ---- who sells to whom */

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
        (void) refuse_not_desk (call, "about");
    else if (found > 1)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "SEVERAL_PROVIDERS",
            "each provider of this reservation issues its own invoice; name the provider", "provider");
    return found == 1;
}

/* Trims an optional text. One of white space alone counts as absent. */
static bool trimmed (bool has, struct bytes text, struct bytes *out)
{
    *out = contact_usable (&(struct contact){.has_name = has, .name = has ? text : (struct bytes){0}}).name;
    return out->len > 0;
}

static bool set_seller (struct service_call *call, struct invoice *invoice)
{
    struct key key = key_entity (TABLE_PROVIDER, &invoice->provider);
    struct provider provider;
    if (!service_load (call, &key, &provider_type, &provider)) {
        service_damage (call); /* providers are never deleted */
        return false;
    }
    invoice->seller_name = provider.name;
    invoice->has_seller_tax_number =
        trimmed (provider.has_tax_number, provider.tax_number, &invoice->seller_tax_number);
    if (trimmed (provider.has_address, provider.address, &invoice->seller_address))
        return true;
    service_refuse (call, STATUS_FAILED_PRECONDITION, "NO_SELLER_ADDRESS",
        "an invoice must show the seller's address, and the provider has none; ask its owner to set one", NULL);
    return false;
}

static bool set_buyer (struct service_call *call, const struct pay_about *about, struct invoice *invoice)
{
    const struct invoice_create_request *request = call->request;
    struct receipt named = {.provider = invoice->provider, .about = about->id, .kind = about->kind};
    contact_show_receipt (call, &named);
    invoice->has_buyer_address = trimmed (request->has_buyer_address, request->buyer_address, &invoice->buyer_address);
    invoice->has_buyer_tax_number =
        trimmed (request->has_buyer_tax_number, request->buyer_tax_number, &invoice->buyer_tax_number);
    if (trimmed (request->has_buyer_name, request->buyer_name, &invoice->buyer_name) ||
        trimmed (named.has_customer_name, named.customer_name, &invoice->buyer_name))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "NO_BUYER",
        "the booking has no name to put on the invoice; give the buyer's name", "buyer_name");
    return false;
}

static void set_booking (struct service_call *call, const struct pay_about *about, struct invoice *invoice)
{
    bool reserved = about->kind == BILL_KIND_RESERVATION;
    invoice->about = about->id;
    invoice->reference = reserve_reference (call, &about->id);
    invoice->customer = reserved ? about->reservation.customer : about->order.customer;
    invoice->has_whole = reserved && about->reservation.has_whole;
    invoice->whole = about->reservation.whole;
    invoice->currency = reserved ? about->reservation.currency : about->order.currency;
    invoice->decimals = offer_decimals (invoice->currency);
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

/* One line for each VAT rate. Refunds, also pending ones, count for what is invoiced already first. */
static void add_goodwill (struct service_call *call, const struct folio *all, struct invoice *invoice)
{
    struct key key = receipt_balance_key (&all->bill);
    struct receipt_balance balance;
    if (!receipt_balance_after_refunds (call, &all->bill, &balance) &&
        !service_load (call, &key, &receipt_balance_type, &balance))
        return;
    for (const struct invoice_tax *tax = invoice->taxes; tax < invoice->taxes + invoice->taxes_count; tax++) {
        int64_t invoiced = sum_at (call->request, all, tax->tax_rate) - tax->amount_minor;
        int64_t refunded = refunded_at (call->request, all, &balance, tax->tax_rate) - (invoiced > 0 ? invoiced : 0);
        int64_t amount_minor = least (refunded, least (tax->amount_minor, invoice->total_minor));
        if (amount_minor <= 0)
            continue;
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

/* Lists the rest of the folio, in the invoice and in the coverage. */
static struct invoice_covered *take_lines (struct service_call *call, const struct folio *rest, struct draft *draft)
{
    const struct invoice_create_request *request = call->request;
    struct invoice *invoice = &draft->invoice;
    struct invoice_covered *covered = &draft->coverage.invoices[draft->coverage.invoices_count++];
    *covered = (struct invoice_covered){.provider = invoice->provider,
        .total_minor = rest->bill.owed_minor,
        .currency = invoice->currency,
        .prints = service_alloc (call, rest->count * sizeof *covered->prints)};
    invoice->lines = service_alloc (call, 2 * rest->count * sizeof *invoice->lines);
    for (size_t i = 0; i < rest->count; i++) {
        struct invoice_line *line = &invoice->lines[invoice->lines_count++];
        *line = rest->postings[i].line;
        if (line->kind != INVOICE_LINE_KIND_FEE) {
            covered->prints[covered->prints_count++] = rest->postings[i].print;
            continue;
        }
        covered->fee_minor += (uint64_t) line->amount_minor;
        line->tax_rate = request->has_fee_tax_rate ? request->fee_tax_rate : line->tax_rate;
    }
    invoice_add_up (call, invoice);
    maitre_assert (invoice->total_minor == (int64_t) covered->total_minor);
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

/* Payments count for the earlier invoices first. What is due and none of those asks for is due on this one. */
static void set_paid (struct service_call *call, const struct bill *bill, struct draft *draft)
{
    struct invoice *invoice = &draft->invoice;
    struct invoice_covered *own = &draft->coverage.invoices[draft->coverage.invoices_count - 1];
    uint64_t total_minor = (uint64_t) invoice->total_minor, due_minor = bill_left_to_pay (call, bill);
    uint64_t settled_minor = amount_less (bill->owed_minor, due_minor), asked_minor = 0;
    for (const struct invoice_covered *open = draft->coverage.invoices; open < own; open++)
        if (id_equal (&open->provider, &own->provider))
            asked_minor += amount_min (amount_less (open->asked_until_minor, settled_minor), open->total_minor);
    invoice->has_paid_minor = invoice->has_due_minor = own->has_asked_until_minor = true;
    invoice->due_minor = amount_min (amount_less (due_minor, asked_minor), total_minor);
    invoice->paid_minor = total_minor - invoice->due_minor;
    own->asked_until_minor = settled_minor + invoice->due_minor;
    uint64_t refunding_minor = bill_refunding (call, bill), room_minor = MINOR_UNITS_MAX - invoice->paid_minor;
    invoice->refunding_minor = refunding_minor < room_minor ? refunding_minor : room_minor;
    invoice->has_refunding_minor = invoice->refunding_minor > 0;
    invoice->paid_minor += invoice->refunding_minor;
}

static bool set_lines (struct service_call *call, struct draft *draft)
{
    const struct pay_about *about = &draft->about;
    const struct invoice_create_request *request = call->request;
    struct folio all, rest;
    bool invoiced = false;
    uint64_t total_minor = about->kind == BILL_KIND_ORDER ? about->order.total_minor : about->reservation.total_minor;
    if (!bill_check_total (call, total_minor, "about") ||
        !bill_check_total (call, total_minor + about->reservation.fee_minor, "about"))
        return false;
    folio_open (call, pay_about_booking (about), &draft->invoice.provider, &all);
    rest = all;
    rest.postings = service_clone (call, all.postings, all.count, 0, sizeof *all.postings);
    invoice_coverage_load (call, &about->id, &draft->coverage);
    for (size_t i = 0; i < draft->coverage.invoices_count; i++) {
        if (!id_equal (&draft->coverage.invoices[i].provider, &draft->invoice.provider))
            continue;
        bool matches = invoice_coverage_match (call, &rest, &draft->coverage.invoices[i]);
        maitre_assert (matches || call->damaged);
        invoiced = true;
    }
    if (call->damaged)
        return false;
    draft->sets_fee_tax_rate = take_lines (call, &rest, draft)->fee_minor > 0 && request->has_fee_tax_rate;
    add_goodwill (call, &all, &draft->invoice);
    set_paid (call, &all.bill, draft);
    if (draft->invoice.lines_count == 0 && invoiced)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED",
            "everything in this booking is invoiced; to correct an invoice, issue a credit note for it first", "about");
    else if (draft->invoice.lines_count == 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOTHING_TO_INVOICE",
            "nothing is owed for this booking; invoice it once it is confirmed or accepted", "about");
    else if (draft->sets_fee_tax_rate &&
             fees_at_other_rates (&all, request->fee_tax_rate) != fees_at_other_rates (&rest, request->fee_tax_rate))
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED",
            "an open invoice has this booking's fees at another VAT rate; leave the rate out, or issue a credit note "
            "for that invoice first",
            "fee_tax_rate");
    else if (draft->invoice.lines_count > INVOICE_LINES_COUNT_MAX)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_PRICES",
            "with its goodwill refunds, this is more lines than an invoice holds; void some charges, and post them as "
            "one",
            &(struct refusal){.has_limit = true, .limit = INVOICE_LINES_COUNT_MAX});
    else if (draft->coverage.invoices_count > INVOICE_COVERAGE_INVOICES_COUNT_MAX)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_INVOICES",
            "this booking has as many open invoices as it may; issue a credit note for one, then invoice it again",
            &(struct refusal){.has_limit = true, .limit = INVOICE_COVERAGE_INVOICES_COUNT_MAX});
    return !call->answered;
}

/* NULL after refusing. */
static struct draft *compose (struct service_call *call)
{
    const struct invoice_create_request *request = call->request;
    struct draft *draft = service_zero (call, sizeof *draft);
    struct invoice *invoice = &draft->invoice;
    if (!pay_about_open (call, &request->about, &draft->about) ||
        !choose_provider (call, &draft->about, &invoice->provider) || !bill_check_id (call, &request->about, "about"))
        return NULL;
    invoice->kind = INVOICE_KIND_INVOICE;
    invoice->has_note = trimmed (request->has_note, request->note, &invoice->note);
    set_booking (call, &draft->about, invoice);
    if (!set_lines (call, draft) || !set_seller (call, invoice) || !set_buyer (call, &draft->about, invoice))
        return NULL;
    invoice_date (call, invoice);
    return call->damaged ? NULL : draft;
}

/* ---- handlers */

static void answer (struct service_call *call, const struct invoice *issued)
{
    struct invoice_reply reply = {.provider = issued->provider,
        .number = issued->number,
        .total_minor = issued->total_minor,
        .currency = issued->currency,
        .decimals = issued->decimals};
    service_reply_ok (call, &invoice_reply_type, &reply);
}

void invoice_create_apply (struct service_call *call)
{
    struct draft *draft = compose (call);
    if (draft == NULL)
        return;
    invoice_issue (call, &draft->invoice);
    draft->coverage.invoices[draft->coverage.invoices_count - 1].number = draft->invoice.number;
    invoice_coverage_store (call, &draft->about.id, &draft->coverage);
    if (draft->sets_fee_tax_rate) { /* the booking's fees keep it, and their receipts are corrected */
        const struct invoice_create_request *request = call->request;
        journal_set_fee_tax_rate (
            call, pay_about_booking (&draft->about), &draft->invoice.provider, request->fee_tax_rate);
        receipt_follow (call, &draft->about.id);
    }
    answer (call, &draft->invoice);
}

void invoice_preview_read (struct service_call *call)
{
    const struct draft *draft = compose (call);
    if (draft != NULL)
        service_reply_ok (call, &invoice_get_reply_type, &(struct invoice_get_reply){.invoice = draft->invoice});
}

static bool open_invoice (struct service_call *call, struct invoice *invoice)
{
    const struct invoice_credit_request *request = call->request;
    if (!rights_may (call, &request->provider, RIGHT_BOOKINGS))
        return refuse_not_desk (call, "provider");
    if (!invoice_load (call, &(struct invoice_ref){request->provider, request->number}, invoice))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_INVOICE", "the provider has no invoice with this number; check it", "number");
    else if (invoice->kind == INVOICE_KIND_CREDIT_NOTE)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_CREDITED",
            "this is a credit note, which cannot be reversed; issue a new invoice instead", "number");
    else if (invoice->has_credited_by)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_CREDITED",
            "a credit note has already reversed this invoice; issue a new invoice if something is owed", "number");
    return !call->answered;
}

void invoice_credit_apply (struct service_call *call)
{
    const struct invoice_credit_request *request = call->request;
    struct invoice invoice;
    struct invoice_coverage coverage;
    struct bytes note;
    size_t kept = 0;
    if (!open_invoice (call, &invoice))
        return;
    invoice_coverage_load (call, &invoice.about, &coverage);
    for (size_t i = 0; i < coverage.invoices_count; i++)
        if (coverage.invoices[i].number != invoice.number ||
            !id_equal (&coverage.invoices[i].provider, &invoice.provider))
            coverage.invoices[kept++] = coverage.invoices[i];
    if (kept + 1 != coverage.invoices_count) {
        service_damage (call);
        return;
    }
    coverage.invoices_count = kept;
    invoice_coverage_store (call, &invoice.about, &coverage);
    (void) trimmed (request->has_note, request->note, &note);
    struct invoice credit = invoice_reverse (call, &invoice, note);
    answer (call, &credit);
}
