/* Settles an account, and issues the credit notes and invoices that follow. */
#include "node/services/billing/settlement/settlement.h"

#include "node/services/billing/journal.h"
#include "node/services/billing/order_inbox.h"
#include "node/services/billing/receipt/receipt.h"
#include "node/services/billing/settlement/audit.h"

#define NOTE_CHANGED BYTES_LITERAL ("The booking was changed or cancelled.")
#define NOTE_GOODWILL BYTES_LITERAL ("The goodwill refund has changed.")

/* ---- rows */

/* Invariant 8 of invoice.h. */
static void index_unpaid (struct settlement *settlement, uint64_t number, bool is_unpaid)
{
    const struct bill *bill = &settlement->account.bill;
    struct key key = invoice_due_key (&(struct invoice_ref){bill->provider, number}, &bill->about);
    if (is_unpaid != service_exists (settlement->call, &key))
        (is_unpaid ? service_mark : service_remove) (settlement->call, &key);
}

static void store_payment (struct settlement *settlement, size_t fund)
{
    struct payment *payment = &settlement->payments[fund - 1];
    const struct key key = key_entity (TABLE_PAYMENT, &payment->payment);
    const struct pay_step was = payment->step;
    const bool had = payment->has_step, has_news = settlement_plan_step (settlement, fund),
               differs = account_store_payment (settlement, fund);
    if (has_news)
        payment_store (settlement->call, payment, had ? &was : NULL);
    else if (differs)
        service_store (settlement->call, &key, &payment_type, payment);
}

static void note_link (const struct settlement *settlement, uint64_t invoice)
{
    const struct bill *bill = &settlement->account.bill;
    const struct account_link link = {invoice == 0 ? bill->about : (struct id){{0}}, bill->provider, invoice};
    struct linked_accounts *linked = settlement->call->linked;
    if (linked == NULL || linked->count == sizeof linked->list / sizeof *linked->list)
        return;
    for (size_t i = linked->done; i < linked->count; i++)
        if (memcmp (&linked->list[i], &link, sizeof link) == 0)
            return;
    linked->list[linked->count++] = link;
}

static void note_links (const struct settlement *settlement)
{
    const struct account_state *account = &settlement->account;
    for (size_t i = 0; i + 1 < account->funds_count; i++)
        if (settlement->payments[i].on_bill && payment_refunding (&settlement->payments[i]) > 0)
            note_link (settlement, 0);
    for (size_t i = 0; i < account->invoices_count; i++)
        if (account->invoices[i].covered.pooled)
            note_link (settlement, account->invoices[i].covered.number);
}

static void store (struct settlement *settlement)
{
    struct service_call *call = settlement->call;
    const struct account_state *account = &settlement->account;
    const bool is_unpaid = account_sum (account, ACCOUNT_SOLD, account_due) > 0;
    if (!call->is_trial && !settlement->is_frozen) {
        settlement_post_goodwill (settlement);
        settlement_post_write_off (settlement);
    }
    for (size_t f = 1; f < account->funds_count; f++)
        store_payment (settlement, f);
    if (!call->is_trial && !settlement->is_frozen)
        receipt_follow (call, settlement->booking, account, (struct bytes){0});
    for (size_t i = 0; i < account->invoices_count; i++)
        index_unpaid (settlement, account->invoices[i].covered.number, is_unpaid);
    if (!call->damaged)
        account_store (settlement);
    note_links (settlement);
    if (account->bill.kind == BILL_KIND_ORDER)
        order_inbox_follow_bill (call, &account->bill.about);
}

/* ---- invoices */

/* Passes a reversed invoice's lines to its successor, or with 0 frees them, in all its bookings except `done`. */
static void replace_elsewhere (
    struct service_call *call, const struct invoice *invoice, uint64_t successor, const struct id *done)
{
    for (size_t i = 0, mark = call->arena->used; i < invoice_bookings_count (invoice); i++, call->arena->used = mark) {
        const struct id *about = invoice_about (invoice, i);
        struct settlement *other =
            done == NULL || !id_equal (about, done) ? settlement_load (call, about, 0, &invoice->provider) : NULL;
        struct folio folio;
        if (other == NULL)
            continue;
        folio_open (call, other->booking, &invoice->provider, &folio);
        index_unpaid (other, invoice->number, false);
        account_replace_invoice (&other->account, invoice->number, successor);
        account_settle (&other->account, &folio);
        store (other);
    }
}

/* By the stored accounts, which do not have the change that reverses the invoice yet. */
static uint64_t unpaid_in_all (struct service_call *call, const struct invoice *invoice)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < invoice_bookings_count (invoice); i++)
        sum += settlement_claim (call, invoice, invoice_about (invoice, i));
    return sum;
}

struct invoice settlement_credit (struct service_call *call, const struct invoice *invoice, struct bytes note)
{
    const uint64_t unpaid_minor = unpaid_in_all (call, invoice);
    replace_elsewhere (call, invoice, 0, NULL);
    return invoice_reverse (call, invoice, unpaid_minor, note);
}

/* Issues a reversed invoice again, with the goodwill that its lines have now. Returns its number, or 0 if it would be
 * too long. */
static uint64_t reissue (struct settlement *settlement, const struct invoice *old, struct account_invoice *open)
{
    struct service_call *call = settlement->call;
    const struct account_state *account = &settlement->account;
    struct invoice again = *old;
    again.lines = service_alloc (call, (old->lines_count + account->lines_count) * sizeof *again.lines);
    again.bookings = service_clone (call, old->bookings, old->bookings_count, 1, sizeof *old->bookings);
    again.lines_count = again.due_minor = again.refunding_minor = 0;
    for (size_t i = 0; i < invoice_bookings_count (old); i++) {
        struct invoice part = *old;
        invoice_narrow (&part, invoice_about (old, i));
        part.lines = memcpy (again.lines + again.lines_count, part.lines, part.lines_count * sizeof *part.lines);
        if (id_equal (invoice_about (old, i), &account->bill.about)) {
            part.lines_count = invoice_sold_lines (&part, &open->covered);
            open->allowed_minor = open->covered.goodwill_minor =
                settlement_list_goodwill (settlement, old->number, &part);
            open->covered.has_goodwill_minor = true;
            again.due_minor += settlement_due (settlement, (size_t) (open - account->invoices));
            again.refunding_minor = account_invoice_credit (account, old->number);
        } else {
            again.due_minor += settlement_claim (call, old, invoice_about (old, i));
        }
        again.lines_count += again.bookings[i].line_count = part.lines_count;
    }
    if (again.lines_count > INVOICE_LINES_COUNT_MAX)
        return 0;
    invoice_add_up (call, &again);
    invoice_set_paid (&again);
    (void) invoice_convert_tax (&again);
    invoice_date (call, &again);
    again.due_day = amount_max (old->due_day, again.day);
    again.has_due_day = again.due_minor > 0;
    invoice_issue (call, &again);
    return again.number;
}

static void reverse (struct settlement *settlement, struct account_invoice *open)
{
    struct service_call *call = settlement->call;
    const struct invoice_ref ref = {open->covered.provider, open->covered.number};
    size_t mark = call->arena->used;
    uint64_t successor = 0;
    struct invoice invoice;
    if (!invoice_load (call, &ref, &invoice)) {
        service_damage (call);
    } else if (!call->is_trial) {
        (void) invoice_reverse (
            call, &invoice, unpaid_in_all (call, &invoice), open->is_outdated ? NOTE_CHANGED : NOTE_GOODWILL);
        if (open->is_outdated && open->covered.pooled && open->covered.separate)
            note_link (settlement, ref.number); /* what the change frees pays the buyer's other bookings first */
        successor = open->is_outdated ? 0 : reissue (settlement, &invoice, open);
        replace_elsewhere (call, &invoice, successor, &settlement->account.bill.about);
    }
    call->arena->used = mark;
    index_unpaid (settlement, ref.number, false);
    account_replace_invoice (&settlement->account, ref.number, successor);
}

/* An earlier release may have left goodwill that an invoice does not deduct. That alone reverses nothing. */
static bool has_new_goodwill (const struct account_state *account, const struct account_invoice *open)
{
    uint64_t allowed_minor = account_sum (account, ACCOUNT_ON_INVOICE (open->covered.number), account_allowed);
    return allowed_minor != open->allowed_minor && allowed_minor != open->covered.goodwill_minor;
}

/* True if any lines have become free. */
static bool reverse_all (struct settlement *settlement, bool outdated)
{
    struct account_state *account = &settlement->account;
    const size_t count = account->invoices_count;
    for (size_t i = 0; i < account->invoices_count;)
        if (outdated ? account->invoices[i].is_outdated : has_new_goodwill (account, &account->invoices[i]))
            reverse (settlement, &account->invoices[i]);
        else
            i++;
    return account->invoices_count < count;
}

/* ---- settling */

void settlement_close (struct settlement *settlement)
{
    struct account_state *account = &settlement->account;
    struct folio folio;
    folio_open (settlement->call, settlement->booking, &account->bill.provider, &folio);
    if (settlement->call->damaged || (PLANTED (MONEY_STAYS_BEHIND) && !folio.bill.open))
        return;
    for (size_t f = 1; f < account->funds_count; f++)
        account->funds[f].is_foreign = !bytes_equal (settlement->payments[f - 1].currency, folio.bill.currency);
    do {
        account_settle (account, &folio);
        account_store_check (settlement, &folio);
    } while (reverse_all (settlement, true) || reverse_all (settlement, false));
    store (settlement);
}

void settlement_follow (
    struct service_call *call, struct folio_booking before, struct folio_booking after, const struct id *refunding)
{
    const struct id *about = after.order != NULL ? &after.order->order : &after.reservation->reservation;
    const size_t start = call->arena->used;
    struct folio_providers providers = {0};
    struct bills bills = {0};
    if (!call->is_trial) {
        audit_change (call, before, after);
        journal_change (call, before, after);
    }
    if (bills_exist (call, about))
        (void) bills_load (call, about, &bills);
    for (size_t i = 0; i < bills.bills_count; i++)
        folio_add_provider (&providers, &bills.bills[i].provider);
    if (!call->is_trial && (before.order != NULL || before.reservation->state != RESERVE_STATE_HELD)) {
        folio_add_providers (call, &providers, before);
        folio_add_providers (call, &providers, after);
    }
    for (size_t i = 0, mark = call->arena->used; i < providers.count && !call->damaged; i++, call->arena->used = mark) {
        if (i >= bills.bills_count && !settlement_exists (call, about, &providers.ids[i]))
            continue;
        struct settlement *settlement = settlement_open (call, before, &providers.ids[i]);
        settlement->booking = after;
        settlement_find_charges (settlement, before.reservation);
        if (call->undo != NULL)
            settlement_restore_lapsed (settlement, call->undo);
        settlement->account.joins_refunds =
            call->method != NULL && call->method->number == METHOD_NUMBER_RESERVE_VOID_CHARGE;
        settlement->account.funds[0].brings_tip = call->takes_tip;
        settlement->account.refunding_fund = refunding != NULL ? settlement_fund (settlement, refunding) : 0;
        settlement_close (settlement);
    }
    call->arena->used = start;
}
