/* invoice.Create and invoice.Preview: which lines an invoice has. */
#include "node/services/billing/invoice/invoice.h"

#include "node/services/base/rights.h"

#include "node/services/billing/journal.h"
#include "node/services/billing/pay_calls/pay_move.h"

#define DRAFT_NUMBER UINT64_MAX

/* An invoice before it is issued. It owns its memory, so that each booking can be read and forgotten in turn. */
struct draft {
    struct invoice invoice;
    struct invoice_booking bookings[INVOICE_BOOKINGS_COUNT_MAX];

    struct invoice_line lines[INVOICE_LINES_COUNT_MAX];

    uint8_t names[INVOICE_LINES_COUNT_MAX][INVOICE_LINE_NAME_LEN_MAX];
    uint64_t position; /* of the last line that could have been chosen */
    struct invoice_untaxed untaxed;
    struct unclear_payment unclear[INVOICE_UNCLEAR_PAYMENTS_COUNT_MAX];
    size_t named;          /* payments that were found */
    uint64_t credit_minor; /* that can move between its bookings */
    bool uses_deposit[INVOICE_BOOKINGS_COUNT_MAX];
    bool takes_lines;
};

/* ---- the lines of one booking */

/* What a new invoice takes from a booking. */
struct share {
    struct settlement *settlement;
    struct invoice part; /* only its lines */
    struct invoice_covered covered;
    size_t uninvoiced;       /* lines that could have been chosen */
    bool has_other_fee_rate; /* on an open invoice, than the request names */
    bool has_bad_share, lists_twice;
    bool has_own_fee_rate; /* by this request or an earlier one */
};

static bool is_chosen (const struct invoice_create_request *request, uint64_t position)
{
    meter_charge (request->lines_count);
    for (size_t i = 0; i < request->lines_count; i++)
        if (request->lines[i] == position)
            return true;
    for (size_t i = 0; i < request->shares_count; i++)
        if (request->shares[i].line == position)
            return true;
    return !request->has_lines && !request->has_shares;
}

/* Leaves on line i the part that the request names. False if there is no such part. */
static bool cut_line (
    const struct invoice_create_request *request, struct account_state *account, size_t i, uint64_t position)
{
    const struct invoice_line *line = &account->lines[i]->shown;
    meter_charge (request->shares_count);
    for (size_t k = 0; k < request->shares_count; k++) {
        const struct invoice_share *part = &request->shares[k];
        if (part->line == position)
            return part->has_quantity != part->has_amount_minor &&
                   ((part->has_quantity ? part->quantity == line->quantity
                                        : (int64_t) part->amount_minor == line->amount_minor) ||
                       account_split (account, i, part->quantity, part->amount_minor));
    }
    return true;
}

/* Gives the chosen lines the invoice's number. */
static void choose_lines (struct share *share, uint64_t *position)
{
    const struct invoice_create_request *request = share->settlement->call->request;
    struct account_state *account = &share->settlement->account;
    for (size_t i = 0; i < account->lines_count && account->lines[i]->sold; i++) {
        struct account_line *line = account->lines[i];
        const bool gets_rate = line->shown.kind == INVOICE_LINE_KIND_FEE && request->has_fee_tax_rate;
        share->has_other_fee_rate |= gets_rate && line->invoice != 0 && line->shown.tax_rate != request->fee_tax_rate;
        share->uninvoiced += line->invoice == 0;
        if (line->invoice != 0 || !is_chosen (request, ++*position))
            continue;
        const size_t count = account->lines_count;
        share->has_bad_share |= !cut_line (request, account, i, *position);
        i += account->lines_count - count;
        line->invoice = share->covered.number;
        line->shown.tax_rate = gets_rate ? request->fee_tax_rate : line->shown.tax_rate;
    }
}

static void list_line (struct share *share, struct invoice_line line, uint64_t print)
{
    struct invoice_covered *covered = &share->covered;
    share->part.lines[share->part.lines_count++] = line;
    covered->total_minor += (uint64_t) line.amount_minor;
    if (line.kind == INVOICE_LINE_KIND_FEE)
        covered->fee_minor += (uint64_t) line.amount_minor;
    else
        covered->prints[covered->prints_count++] = print;
}

/* Whether the debt is the bill of one of the invoice's other bookings. */
static bool is_for_listed (struct service_call *call, const struct booking_debt *debt)
{
    const struct invoice_create_request *request = call->request;
    const size_t mark = call->arena->used;
    struct payment payment;
    bool found = false;
    if (request->has_also && debt->has_reference && payment_load (call, &debt->payment, &payment))
        for (size_t i = 0; i <= request->also_count; i++)
            found = found || id_equal (&payment.about, i == 0 ? &request->about : &request->also[i - 1]);
    call->arena->used = mark;
    return found;
}

/* In the order of the folio, with the chosen lines' shares of its discounts. */
static void list_lines (struct share *share, const struct folio *folio)
{
    const struct account_state *account = &share->settlement->account;
    uint64_t listed[ACCOUNT_SOLD_MAX] = {0}; /* of each line's discount */
    share->part.lines = account_alloc (account, (2 * account->lines_count + folio->count) * sizeof *share->part.lines);
    share->covered.prints =
        account_alloc (account, (account->lines_count + folio->count) * sizeof *share->covered.prints);
    meter_charge (folio->count * account->lines_count);
    for (size_t at = 0; at < folio->count; at++) {
        struct invoice_line discount = folio->postings[at].line;
        uint64_t left = discount.kind == INVOICE_LINE_KIND_DISCOUNT ? (uint64_t) -discount.amount_minor : 0;
        discount.amount_minor = 0;
        for (size_t i = 0; i < account->lines_count; i++) {
            const struct account_line *line = account->lines[i];
            if (line->invoice == share->covered.number && line->position == at) {
                struct invoice_line shown = line->shown;
                shown.has_debt = shown.debt = folio->postings[at].debt != NULL;
                share->lists_twice |= shown.debt && is_for_listed (share->settlement->call, folio->postings[at].debt);
                list_line (share, shown, line->print);
            }
            if (line->invoice == share->covered.number && line->shown.tax_rate == discount.tax_rate)
                discount.amount_minor -= (int64_t) amount_move (&left, &listed[i], line->discount_minor - listed[i]);
        }
        if (discount.amount_minor != 0)
            list_line (share, discount, folio->postings[at].print);
    }
    share->covered.goodwill_minor = settlement_list_goodwill (share->settlement, share->covered.number, &share->part);
    share->covered.has_goodwill_minor = share->covered.goodwill_minor > 0;
}

static struct share open_share (struct settlement *settlement, uint64_t number, uint64_t *position)
{
    const struct invoice_create_request *request = settlement->call->request;
    struct account_state *account = &settlement->account;
    struct share share = {settlement, .covered = {.provider = account->bill.provider,
                                          .number = number,
                                          .currency = account->bill.currency,
                                          .has_separate = request->separate,
                                          .separate = request->separate}};
    share.covered.has_pooled = share.covered.pooled = request->has_also && settlement->call->rules >= RULES_6;
    struct folio folio;
    folio_open (settlement->call, settlement->booking, &account->bill.provider, &folio);
    account_follow (account, &folio); /* a new time zone may have changed the lines' days */
    share.has_own_fee_rate = request->has_fee_tax_rate || folio.has_fee_tax_rate;
    choose_lines (&share, position);
    list_lines (&share, &folio);
    return share;
}

/* False after refusing. */
static bool check_share (const struct share *share, const struct invoice *invoice, const char *field)
{
    struct service_call *call = share->settlement->call;
    const struct account_state *account = &share->settlement->account;
    if (call->damaged)
        return false;
    if (share->uninvoiced == 0 && account->invoices_count > 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED",
            "everything in this booking is invoiced; to correct an invoice, issue a credit note for it first", field);
    else if (share->uninvoiced == 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOTHING_TO_INVOICE",
            "nothing is owed for this booking; invoice it once it is confirmed or accepted", field);
    else if (account->invoices_count + share->settlement->other_invoices == ACCOUNT_INVOICES_MAX)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_INVOICES",
            "this booking has as many open invoices as it may; issue a credit note for one, then invoice it again",
            &(struct refusal){.has_limit = true, .limit = ACCOUNT_INVOICES_MAX});
    else if (share->lists_twice)
        return invoice_refuse_detail (call, "also",
            "one of these bookings is on the bill of another; reverse its moved payment first, or leave it out");
    else if (share->has_bad_share)
        return invoice_refuse_detail (
            call, "shares", "this is no part of the line; give either a smaller amount or a smaller quantity");
    else if (share->part.lines_count == 0)
        return invoice_refuse_detail (call, "lines", "each booking needs a line; choose more lines");
    else if (!bytes_equal (account->bill.currency, invoice->currency))
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED", "an invoice has one currency; issue one for each", field);
    else if (share->covered.fee_minor > 0 && share->has_other_fee_rate)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED",
            "an open invoice has this booking's fees at another VAT rate; leave the rate out, or issue a credit note "
            "for that invoice first",
            "fee_tax_rate");
    else if (invoice->lines_count + share->part.lines_count > INVOICE_LINES_COUNT_MAX)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_PRICES",
            "this is more lines than an invoice holds; choose fewer lines or bookings",
            &(struct refusal){.has_limit = true, .limit = INVOICE_LINES_COUNT_MAX});
    return !call->answered;
}

/* ---- the bookings of an invoice */

static void note_untaxed (const struct share *share, struct invoice_untaxed *untaxed)
{
    const struct account_state *account = &share->settlement->account;
    for (size_t i = 0; i < account->lines_count; i++) {
        const struct account_line *line = account->lines[i];
        if (line->invoice != share->covered.number || line->shown.tax_rate != 0 ||
            (line->source.traits & FOLIO_DEBT) != 0)
            continue;
        if ((line->source.traits & FOLIO_TIP) != 0)
            untaxed->tips = true;
        else if (line->shown.kind == INVOICE_LINE_KIND_FEE && share->has_own_fee_rate)
            untaxed->fees = true;
        else
            untaxed->sales = true;
    }
}

/* A table's deposit is deducted from a meal on the same invoice. */
static bool uses_deposit (const struct settlement *settlement)
{
    struct service_call *call = settlement->call;
    const struct invoice_create_request *request = call->request;
    const struct reservation *booked = settlement->booking.reservation;
    const struct id *provider = &settlement->account.bill.provider;
    if (booked == NULL || settlement->account.invoices_count > 0 || !folio_asks_for_deposit (call, booked, provider))
        return false;
    for (size_t i = 0; i <= request->also_count; i++) {
        const struct key key = key_entity (TABLE_ORDER, i == 0 ? &request->about : &request->also[i - 1]);
        if (service_exists (call, &key))
            return true;
    }
    return false;
}

static void note_payments (
    struct draft *draft, const struct settlement *settlement, const struct invoice_payer *entered)
{
    draft->named += entered->named;
    draft->takes_lines |= entered->takes_lines;
    draft->credit_minor += settlement_credit_of (settlement, entered->payer);
    for (size_t f = 1; f < settlement->account.funds_count; f++) {
        const struct payment *payment = &settlement->payments[f - 1];
        if (entered->is_unclear[f])
            draft->unclear[draft->invoice.unclear_payments_count++] =
                (struct unclear_payment){.payment = payment->payment,
                    .amount_minor = payment_held (payment),
                    .way = payment->way,
                    .has_tender = payment->has_tender,
                    .tender = payment->tender,
                    .created_ms = payment->created_ms};
    }
}

/* Copies a booking's lines into the draft, and adds what is due for them. False after refusing. */
static bool add_booking (struct service_call *call, struct draft *draft, struct pay_about *about, const char *field)
{
    struct invoice *invoice = &draft->invoice;
    uint64_t total_minor = about->kind == BILL_KIND_ORDER ? about->order.total_minor : about->reservation.total_minor;
    if (!bill_check_id (call, &about->id, field) || !bill_check_total (call, total_minor, field) ||
        !bill_check_total (call, total_minor + about->reservation.fee_minor, field))
        return false;
    const struct invoice_create_request *request = call->request;
    struct settlement *settlement = settlement_open (call, pay_about_booking (about), &invoice->provider);
    if (invoice->bookings_count == 0 && !pay_check_payer (settlement, request->payer_id, "payer_id"))
        return false;
    draft->uses_deposit[invoice->bookings_count] = uses_deposit (settlement);
    if (draft->uses_deposit[invoice->bookings_count])
        folio_use_deposit (call, &about->reservation, &invoice->provider, INT64_MAX);
    const struct share share = open_share (settlement, DRAFT_NUMBER, &draft->position);
    struct account_state *account = &share.settlement->account;
    if (!check_share (&share, invoice, field))
        return false;
    for (size_t i = 0; i < share.part.lines_count; i++, invoice->lines_count++) {
        struct invoice_line *line = &draft->lines[invoice->lines_count];
        *line = share.part.lines[i];
        line->name.data = memcpy (draft->names[invoice->lines_count], line->name.data, line->name.len);
    }
    note_untaxed (&share, &draft->untaxed);
    const struct invoice_payer entered = invoice_payer_enter (settlement, &share.covered, invoice->buyer_name, false);
    account_settle (account, NULL);
    if (entered.frees_money && !rights_check_waiter (call, &invoice->provider, RIGHT_CORRECT, "payments"))
        return false;
    note_payments (draft, settlement, &entered);
    invoice->due_minor += settlement_due (share.settlement, account->invoices_count - 1);
    invoice->refunding_minor += account_invoice_credit (account, DRAFT_NUMBER);
    invoice->customer = invoice->bookings_count == 0 || id_equal (&invoice->customer, &account->bill.customer)
                            ? account->bill.customer
                            : (struct id){0};
    draft->bookings[invoice->bookings_count++] = (struct invoice_booking){.about = about->id,
        .has_whole = about->reservation.has_whole,
        .whole = about->reservation.whole,
        .line_count = share.part.lines_count,
        .has_payer_id = call->rules >= RULES_6,
        .payer_id = entered.payer};
    return true;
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
    for (size_t i = 0; i < request->lines_count + request->shares_count; i++)
        if ((i < request->lines_count ? request->lines[i] : request->shares[i - request->lines_count].line) >
            draft->position)
            return invoice_refuse_detail (
                call, "lines", "there is no such line; count those of a preview without discounts");
    invoice_add_up (call, invoice);
    uint64_t total_minor = (uint64_t) invoice->total_minor;
    if (!bill_check_total (call, total_minor, "also"))
        return false;
    const uint64_t pooled_minor =
        invoice->has_payer_id && invoice->has_bookings ? amount_min (draft->credit_minor, invoice->due_minor) : 0;
    for (size_t i = 0; i < invoice->bookings_count; i++) /* the rest would go back to the guest */
        if (draft->uses_deposit[i] && draft->credit_minor > pooled_minor &&
            !rights_check_waiter (call, &invoice->provider, RIGHT_CORRECT, "also"))
            return false;
    invoice->due_minor -= pooled_minor;
    invoice->refunding_minor -= pooled_minor;
    invoice_set_paid (invoice);
    if (request->has_expected_total_minor && request->expected_total_minor != total_minor)
        service_refuse_field (call, STATUS_ABORTED, "PRICE_CHANGED",
            "the invoice's total is not the expected one; look at a new preview", "expected_total_minor");
    else if (draft->named != request->payments_count)
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_PAYMENT",
            "these are not payments of the invoice's bookings, each named once; read their bills", "payments");
    else if (request->ask_first && invoice->unclear_payments_count > 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "WHOSE_PAYMENT",
            "it is not known whose money has paid for these lines; name the payments that are the buyer's, or none",
            "payments");
    return !call->answered;
}

/* NULL after refusing. */
static struct draft *compose (struct service_call *call)
{
    const struct invoice_create_request *request = call->request;
    struct draft *draft = service_alloc (call, sizeof *draft);
    struct pay_about *first = service_alloc (call, sizeof *first);
    struct invoice *invoice = &draft->invoice;
    if (request->has_payer_id && request->separate == (request->payer_id == ACCOUNT_GUEST)) {
        (void) invoice_refuse_detail (
            call, "payer_id", "every payer but the guest gets a separate invoice; set separate to match");
        return NULL;
    }
    draft->position = draft->named = draft->credit_minor = 0;
    draft->takes_lines = false;
    draft->untaxed = (struct invoice_untaxed){0};
    *invoice = (struct invoice){.kind = INVOICE_KIND_INVOICE,
        .about = request->about,
        .lines = draft->lines,
        .has_bookings = request->has_also,
        .bookings = draft->bookings,
        .unclear_payments = draft->unclear};
    if (!pay_about_open (call, &request->about, first) ||
        !pay_choose_provider (call, first, request->has_provider ? &request->provider : NULL, &invoice->provider))
        return NULL;
    invoice->currency = first->kind == BILL_KIND_ORDER ? first->order.currency : first->reservation.currency;
    invoice->decimals = offer_decimals (invoice->currency);
    invoice->buyer_name = invoice_buyer_name (call, invoice, first->kind);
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
    invoice->has_payer_id = draft->bookings[0].has_payer_id;
    invoice->payer_id = draft->bookings[0].payer_id;
    return add_up (call, draft) && invoice_set_details (call, pay_about_booking (first), draft->untaxed, invoice)
               ? draft
               : NULL;
}

/* ---- handlers */

/* Chooses the same lines again, now that the invoice has its number. */
static void cover (struct service_call *call, const struct invoice *invoice, const struct id *about, uint64_t *position)
{
    const struct invoice_create_request *request = call->request;
    struct settlement *settlement = settlement_load (call, about, 0, &invoice->provider);
    if (settlement == NULL)
        return;
    const struct share share = open_share (settlement, invoice->number, position);
    (void) invoice_payer_enter (settlement, &share.covered, invoice->buyer_name, true);
    if (share.covered.fee_minor > 0 && request->has_fee_tax_rate) /* all of the booking's fees keep the rate */
        journal_set_fee_tax_rate (call, settlement->booking, &invoice->provider, request->fee_tax_rate);
    settlement->actor = &call->principal.id;
    settlement_close (settlement);
}

static const char *warning_of (const struct draft *draft, const struct invoice_create_request *request)
{
    if (draft->invoice.unclear_payments_count > 0)
        return "It is not known whose money had paid for these lines. If the amount due is wrong, reverse the invoice, "
               "and issue it again with the buyer's payments.";
    return draft->takes_lines && !request->has_lines && !request->has_shares
               ? "This invoice also has lines that were another payer's. If that is wrong, reverse it, and choose its "
                 "lines."
               : NULL;
}

void invoice_create_apply (struct service_call *call)
{
    struct draft *draft = compose (call);
    if (draft == NULL)
        return;
    const struct invoice *invoice = &draft->invoice;
    call->holds_credit = invoice->has_bookings && invoice->has_payer_id;
    for (size_t i = 0; i < invoice->bookings_count; i++)
        if (draft->uses_deposit[i])
            pay_use_deposit (call, &draft->bookings[i].about, &invoice->provider, INT64_MAX);
    invoice_issue (call, &draft->invoice);
    draft->position = 0;
    for (size_t i = 0, mark = call->arena->used; i < draft->invoice.bookings_count; i++, call->arena->used = mark)
        cover (call, &draft->invoice, &draft->bookings[i].about, &draft->position);
    if (call->holds_credit) {
        pay_move_pool (call, &(struct invoice_ref){invoice->provider, invoice->number});
        for (size_t i = 0; i < invoice->bookings_count; i++)
            pay_release_credit (call, &draft->bookings[i].about, &invoice->provider);
    }
    invoice_answer (call, &draft->invoice, warning_of (draft, call->request));
}

void invoice_preview_read (struct service_call *call)
{
    struct draft *draft = compose (call);
    if (draft == NULL)
        return;
    for (size_t i = 0; i < draft->invoice.bookings_count; i++)
        draft->bookings[i].has_payer_id &= draft->bookings[i].payer_id != DRAFT_NUMBER;
    draft->invoice.has_payer_id = draft->bookings[0].has_payer_id;
    draft->invoice.has_unclear_payments = draft->invoice.unclear_payments_count > 0;

    service_reply_ok (call, &invoice_get_reply_type, &(struct invoice_get_reply){.invoice = draft->invoice});
}
