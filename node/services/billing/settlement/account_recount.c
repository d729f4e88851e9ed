/* The invariants of account.h, and that bills, payments and invoices agree with their account. */
#include "node/services/billing/settlement/settlement.h"

#include "node/services/base/rows.h"
#include "node/services/billing/journal.h"

static const char *check_lines (const struct account_state *account, const struct folio *folio)
{
    uint64_t amounts[UINT8_MAX + 1] = {0}, carried = 0;
    for (size_t i = 0; i < account->lines_count; i++) {
        const struct account_line *line = account->lines[i];
        if (!line->sold)
            continue;
        for (size_t k = 0; k < i; k++)
            if (account->lines[k]->id == line->id || !account->lines[k]->sold)
                return "the lines of an account are out of order, or share an id";
        if (line->position >= folio->count || line->print != folio->postings[line->position].print)
            return "an account has a line that is not sold";
        if (account_paid (line) + account_allowed (line) + line->written_off_minor > account_price (line))
            return "a line of an account has more money and goodwill than it costs";
        amounts[line->position] += (uint64_t) line->shown.amount_minor;
        carried += line->carried_minor;
    }
    for (size_t i = 0; i < folio->count && folio->bill.owed_minor < MINOR_UNITS_MAX; i++)
        if (folio->postings[i].line.amount_minor > 0 && amounts[i] != (uint64_t) folio->postings[i].line.amount_minor)
            return "an account lacks a line that is sold";
    if (account_sum (account, ACCOUNT_SOLD, account_price) != folio->bill.owed_minor)
        return "the lines of an account differ from what is owed";
    return carried != account_sum (account, ACCOUNT_UNSOLD, account_allowed)
               ? "an account has goodwill for what is not sold"
               : NULL;
}

static const char *check_payments (struct settlement *settlement)
{
    struct account_state *account = &settlement->account;
    bool is_busy = false;
    for (size_t f = 1; f < account->funds_count; f++) {
        is_busy = is_busy || settlement->payments[f - 1].has_step;
        if (account_paid_by (account, ACCOUNT_SOLD, f) + account_paid_by (account, ACCOUNT_UNSOLD, f) !=
            account->funds[f].held_minor)
            return "a payment differs from what it has paid in its account";
        for (size_t i = 0; i < account->lines_count && settlement->payments[f - 1].has_payer_id; i++) {
            const struct account_line *line = account->lines[i];
            if (line->paid[f] > 0 && line->sold && (line->source.traits & FOLIO_TIP) == 0 &&
                line->payer != account->funds[f].payer && settlement->payments[f - 1].tip_minor == 0 &&
                account->lines_count < ACCOUNT_SOLD_MAX)
                return "a payment pays for another payer than its own";
        }
    }
    const uint64_t due_minor = account_sum (account, ACCOUNT_SOLD, account_due);
    account_settle (account, NULL);
    if (account_sum (account, ACCOUNT_SOLD, account_due) != due_minor)
        return "what is owed is authorised or in credit, and not paid";
    /* Earlier releases let a refund wait for another step without queuing it, and did not capture an advance. */
    for (size_t f = 1; f < account->funds_count && (settlement->is_stored || !is_busy); f++) {
        account->funds[f].invoice = settlement->payments[f - 1].invoice;
        if ((settlement->is_stored || account->funds[f].capture_minor == 0) && settlement_plan_step (settlement, f))
            return "a payment's refund differs from its credit, or its authorisation is left over";
    }
    return NULL;
}

static const char *check_invoices (struct settlement *settlement)
{
    struct account_state *account = &settlement->account;
    for (size_t i = 0; i < account->lines_count; i++)
        if (account->lines[i]->invoice != 0 && account_find_invoice (account, account->lines[i]->invoice) == NULL)
            return "a line of an account is on an invoice that is not open";
    /* An invoice of an earlier release can have another share of a discount than its lines. */
    const bool has_discount = settlement->booking.order != NULL ? settlement->booking.order->has_promotion
                                                                : settlement->booking.reservation->has_promotion;
    for (size_t i = 0, mark = account->arena->used; i < account->invoices_count; i++, account->arena->used = mark) {
        const struct account_invoice *open = &account->invoices[i];
        struct invoice invoice;
        if (!invoice_load_part (settlement->call, &account->bill, open->covered.number, &invoice) ||
            invoice.has_credited_by ||
            (uint64_t) invoice.total_minor + open->covered.goodwill_minor != open->covered.total_minor)
            return "a booking's list of open invoices is wrong";
        if (open->is_outdated ||
            ((!has_discount || invoice.has_payer_id) &&
                account_sum (account, ACCOUNT_ON_INVOICE (invoice.number), account_price) != open->covered.total_minor))
            return "an open invoice lists something that is not sold";
        if (open->covered.goodwill_minor > open->allowed_minor && settlement->is_stored)
            return "an open invoice deducts more goodwill than its lines have";
    }
    return NULL;
}

/* journal_recount compares the accounting lines with the same sum. */
static const char *check_reports (const struct settlement *settlement, struct folio *folio)
{
    const struct account_scope sales = {.without = FOLIO_DEBT};
    uint64_t sum = account_sum (&settlement->account, sales, account_allowed);
    if (settlement->account.funds_count == 1)
        sum = 0; /* before cluster version 5, a part had the goodwill of its whole */
    (void) settlement_add_goodwill (settlement->call, settlement->booking, folio);
    for (size_t i = 0; i < folio->count; i++)
        sum += folio_amounts_on (settlement->booking, &folio->postings[i], 0, DAY_NUMBER_MAX).net_minor;
    return sum != account_sum (&settlement->account, sales, account_price) && folio->bill.owed_minor < MINOR_UNITS_MAX
               ? "the sales of a booking differ from its account"
               : NULL;
}

static const char *check_bill (const struct settlement *settlement, const struct bill *stored, const struct bill *now)
{
    const struct account_state *account = &settlement->account;
    bool agrees = stored == NULL
                      ? account->funds_count == 1
                      : (account->funds_count > 1 || stored->has_written_off_minor) &&
                            stored->written_off_minor == settlement->written_off_minor &&
                            now->price_minor == stored->price_minor && now->owed_minor == stored->owed_minor &&
                            now->open == stored->open && bytes_equal (now->currency, stored->currency) &&
                            amount_min (stored->given_minor, stored->owed_minor) ==
                                account_sum (account, ACCOUNT_SOLD, account_allowed);
    return agrees ? NULL : "a bill differs from its booking";
}

/* bill_count does not read the account, so that a list of bookings need not load each one. */
static const char *check_due (const struct settlement *settlement, const struct bill *now)
{
    const struct account_state *account = &settlement->account;
    if (account->funds_count == 1 || now->price_minor != now->owed_minor || now->owed_minor == MINOR_UNITS_MAX)
        return NULL;
    return bill_left_to_pay (settlement->call, now) != account_sum (account, ACCOUNT_SOLD, account_due)
               ? "the amount due of a booking differs from its account"
               : NULL;
}

static void recount_booking (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key coverage = key_entity (TABLE_INVOICE_COVERAGE, id), rows = key_entity (TABLE_FOLIO_ACCOUNT, id),
               at = rows;
    struct folio_providers providers = {0};
    struct folio_booking booking;
    struct bills bills;
    if ((!bills_load (call, id, &bills) && !service_exists (call, &coverage) && !rows_next (call->state, rows, &at)) ||
        !folio_load (call, id, 0, &booking))
        return;
    folio_add_providers (call, &providers, booking);
    for (size_t i = 0; i < bills.bills_count; i++)
        folio_add_provider (&providers, &bills.bills[i].provider);
    for (size_t i = 0, mark = call->arena->used; i < providers.count; i++, call->arena->used = mark) {
        struct settlement *settlement = settlement_open (call, booking, &providers.ids[i]);
        struct folio folio;
        if (settlement->is_frozen)
            return; /* money does not follow it, and services_check_ids reports it */
        folio_open (call, booking, &providers.ids[i], &folio);
        const char *wrong = check_bill (settlement, bill_of (&bills, &providers.ids[i]), &folio.bill);
        wrong = wrong != NULL ? wrong : check_lines (&settlement->account, &folio);
        wrong = wrong != NULL ? wrong : check_invoices (settlement);
        wrong = wrong != NULL ? wrong : check_reports (settlement, &folio);
        wrong = wrong != NULL ? wrong : check_due (settlement, &folio.bill);
        wrong = wrong != NULL ? wrong : check_payments (settlement);
        if (wrong != NULL)
            recount_drift (recount, wrong, id);
    }
}

static void recount_bill (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key reservation = key_entity (TABLE_RESERVATION, id), order = key_entity (TABLE_ORDER, id);
    if (!service_exists (call, &reservation) && !service_exists (call, &order))
        recount_drift (recount, "a bill differs from its booking", id);
}

void account_recount (struct service_call *call, struct recount *recount)
{
    recount_each (call, recount, TABLE_BILL, recount_bill);
    recount_each (call, recount, TABLE_RESERVATION, recount_booking);
    recount_each (call, recount, TABLE_ORDER, recount_booking);
    journal_recount (call, recount);
}
