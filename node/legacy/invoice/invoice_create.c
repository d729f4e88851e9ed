/* invoice.Create, invoice.Preview and invoice.Credit. */
#include "node/legacy/invoice/invoice.h"

#include "node/legacy/base/rights.h"
#include "node/legacy/contact/contact.h"
#include "node/legacy/reserve/reserve_fee_tax.h"
#include "schemas/runtime/assert.h"

/* An invoice before it is issued, and its booking's coverage once it is. */
struct draft {
    struct pay_about about;
    struct invoice invoice;
    struct invoice_coverage coverage;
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

/* Lists what is not covered, in the invoice and in the coverage. */
static void take_lines (struct service_call *call, struct invoice_sale *sale, struct draft *draft)
{
    const struct invoice_create_request *request = call->request;
    struct invoice *invoice = &draft->invoice;
    uint64_t fee_tax_rate = request->has_fee_tax_rate ? request->fee_tax_rate : sale->fee.tax_rate;
    struct invoice_line *goodwill;
    size_t count = 0, goodwill_count = invoice_sale_goodwill (call, sale, fee_tax_rate, &goodwill);
    for (size_t i = 0; i < sale->count; i++) {
        if (sale->covered[i])
            continue;
        sale->lines[count] = sale->lines[i];
        sale->prints[count++] = sale->prints[i];
    }
    invoice->lines = sale->lines;
    invoice->lines_count = count;
    sale->fee.tax_rate = fee_tax_rate;
    if (sale->fee.amount_minor > 0)
        invoice->lines[invoice->lines_count++] = sale->fee;
    invoice_add_up (call, invoice);
    maitre_assert (invoice->total_minor == (int64_t) (sale->bill.owed_minor - sale->covered_minor));
    draft->coverage.invoices[draft->coverage.invoices_count++] = (struct invoice_covered){.provider = invoice->provider,
        .total_minor = (uint64_t) invoice->total_minor,
        .fee_minor = (uint64_t) sale->fee.amount_minor,
        .currency = invoice->currency,
        .prints = sale->prints,
        .prints_count = count};
    for (size_t i = 0; i < goodwill_count && invoice->lines_count < INVOICE_LINES_COUNT_MAX; i++)
        invoice->lines[invoice->lines_count++] = goodwill[i];
    invoice_add_up (call, invoice);
}

/* Payments count for the earlier invoices first, so whatever the booking still owes is due on this one. */
static void set_paid (struct service_call *call, const struct invoice_sale *sale, struct invoice *invoice)
{
    uint64_t total_minor = (uint64_t) invoice->total_minor, due_minor = bill_left_to_pay (call, &sale->bill);
    invoice->has_paid_minor = invoice->has_due_minor = true;
    invoice->due_minor = due_minor < total_minor ? due_minor : total_minor;
    invoice->paid_minor = total_minor - invoice->due_minor;
    uint64_t refunding_minor = bill_refunding (call, &sale->bill), room_minor = MINOR_UNITS_MAX - invoice->paid_minor;
    invoice->refunding_minor = refunding_minor < room_minor ? refunding_minor : room_minor;
    invoice->has_refunding_minor = invoice->refunding_minor > 0;
    invoice->paid_minor += invoice->refunding_minor;
}

static bool set_lines (struct service_call *call, struct draft *draft)
{
    const struct pay_about *about = &draft->about;
    struct invoice_sale sale;
    bool invoiced = false;
    uint64_t total_minor = about->kind == BILL_KIND_ORDER ? about->order.total_minor : about->reservation.total_minor;
    if (!bill_check_total (call, total_minor, "about") ||
        !bill_check_total (call, total_minor + about->reservation.fee_minor, "about"))
        return false;
    invoice_sale_open (call, about, &draft->invoice.provider, &sale);
    invoice_coverage_load (call, &about->id, &draft->coverage);
    for (size_t i = 0; i < draft->coverage.invoices_count; i++) {
        if (!id_equal (&draft->coverage.invoices[i].provider, &draft->invoice.provider))
            continue;
        bool matches = invoice_coverage_match (&sale, &draft->coverage.invoices[i]);
        maitre_assert (matches || call->damaged);
        invoiced = true;
    }
    if (call->damaged)
        return false;
    take_lines (call, &sale, draft);
    set_paid (call, &sale, &draft->invoice);
    if (draft->invoice.lines_count == 0 && invoiced)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED",
            "everything in this booking is invoiced; to correct an invoice, issue a credit note for it first", "about");
    else if (draft->invoice.lines_count == 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOTHING_TO_INVOICE",
            "nothing is owed for this booking; invoice it once it is confirmed or accepted", "about");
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

/* The booking's fees keep the rate that their invoice gives them, and their receipts are corrected to it. */
static void keep_fee_tax_rate (struct service_call *call, const struct invoice *invoice)
{
    for (size_t i = 0; i < invoice->lines_count; i++) {
        if (invoice->lines[i].kind != INVOICE_LINE_KIND_FEE)
            continue;
        reserve_fee_tax_set (call, &invoice->about, &invoice->provider, invoice->lines[i].tax_rate);
        call->sale_changed (call, &invoice->about);
    }
}

void invoice_create_apply (struct service_call *call)
{
    struct draft *draft = compose (call);
    if (draft == NULL)
        return;
    invoice_issue (call, &draft->invoice);
    draft->coverage.invoices[draft->coverage.invoices_count - 1].number = draft->invoice.number;
    invoice_coverage_store (call, &draft->about.id, &draft->coverage);
    keep_fee_tax_rate (call, &draft->invoice);
    answer (call, &draft->invoice);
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
