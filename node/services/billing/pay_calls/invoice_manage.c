/* What the desk does with an issued invoice: invoice.Credit, invoice.Pay and invoice.Send. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/base/meta.h"
#include "node/services/base/rights.h"
#include "node/services/base/trial/draft.h"
#include "node/services/messaging/work/work.h"
#include "schemas/runtime/checksum.h"

#define MAIL_INVOICE 'I' /* router/worker/mail/mail.h */

static bool load_for_desk (struct service_call *call, struct invoice_ref ref, struct invoice *invoice)
{
    *invoice = (struct invoice){0};
    if (!rights_may (call, &ref.provider, RIGHT_BOOKINGS))
        return invoice_refuse_not_desk (call, "provider");
    if (!invoice_load (call, &ref, invoice))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_INVOICE", "the provider has no invoice with this number; check it", "number");
    return !call->answered;
}

static bool is_open (struct service_call *call, const struct invoice *invoice)
{
    if (invoice->kind == INVOICE_KIND_CREDIT_NOTE)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_CREDITED",
            "this is a credit note, which cannot be reversed or paid; issue a new invoice instead", "number");
    else if (invoice->has_credited_by)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_CREDITED",
            "a credit note has already reversed this invoice; issue a new invoice if something is owed", "number");
    return !call->answered;
}

void invoice_credit_apply (struct service_call *call)
{
    const struct invoice_credit_request *request = call->request;
    struct invoice invoice;
    struct bytes note;
    if (!load_for_desk (call, (struct invoice_ref){request->provider, request->number}, &invoice) ||
        !is_open (call, &invoice))
        return;
    (void) invoice_trim (request->has_note, request->note, &note);
    struct invoice credit = settlement_credit (call, &invoice, note);
    invoice_answer (call, &credit, NULL);
}

/* ---- invoice.Pay */

static uint64_t total_for (const struct invoice *invoice, const struct id *about)
{
    struct invoice part = *invoice;
    invoice_narrow (&part, about);
    return (uint64_t) part.total_minor;
}

/* With what was written off, which is *bad_minor. A reversed invoice has no lines any more, so it counts all of its buyer's. */
static uint64_t buyers_due (
    struct service_call *call, const struct invoice *invoice, const struct id *about, uint64_t *bad_minor)
{
    const struct settlement *settlement = settlement_load (call, about, 0, &invoice->provider);
    if (settlement == NULL)
        return 0;
    const struct account_scope lines = invoice->has_credited_by
                                           ? ACCOUNT_OF_PAYER (settlement_invoice_payer (settlement, invoice))
                                           : ACCOUNT_ON_INVOICE (invoice->number);
    *bad_minor = account_sum (&settlement->account, lines, account_written_off);
    return *bad_minor + (invoice->has_credited_by ? account_sum (&settlement->account, lines, account_due)
                                                  : settlement_unpaid (call, invoice, about));
}

/* A payment that has just been entered is not counted yet, but must not be entered twice. Returns what is unpaid, and sets what is
 * written off. */
static uint64_t left_to_enter (
    struct service_call *call, const struct invoice *invoice, const struct id *about, uint64_t *bad_minor)
{
    uint64_t left = buyers_due (call, invoice, about, bad_minor);
    struct key order = key_entity (TABLE_ORDER, about);
    struct payment *payments;
    for (size_t i = payments_of (
             call, about, service_exists (call, &order) ? BILL_KIND_ORDER : BILL_KIND_RESERVATION, &payments);
         i-- > 0;)
        if (payments[i].state == PAY_STATE_CREATED && payments[i].invoice == invoice->number &&
            id_equal (&payments[i].provider, &invoice->provider))
            left = amount_less (left, payments[i].amount_minor);
    *bad_minor = amount_min (*bad_minor, left);
    return left - *bad_minor;
}

static struct id enter_payment (struct service_call *draft, const struct id *about, uint64_t amount_minor)
{
    const struct invoice_pay_request *request = draft->request;
    struct pay_create_request create = {.about = *about,
        .has_amount_minor = true,
        .amount_minor = amount_minor,
        .has_provider = true,
        .provider = request->provider,
        .has_tender = true,
        .tender = request->tender,
        .advance = request->advance};
    const struct services_reply reply = pay_create_at_desk (draft, &create, request->number);
    if (reply.status != STATUS_OK)
        draft_refuse (draft, &reply);
    return create.payment;
}

static void pay_bookings (struct service_call *draft, const struct invoice *invoice)
{
    const struct invoice_pay_request *request = draft->request;
    struct id payments[INVOICE_BOOKINGS_COUNT_MAX];
    struct invoice_pay_reply reply = {.payments = payments, .currency = invoice->currency};
    uint64_t most_minor = request->has_amount_minor ? request->amount_minor : MINOR_UNITS_MAX;
    uint64_t left[INVOICE_BOOKINGS_COUNT_MAX] = {0}, bad[INVOICE_BOOKINGS_COUNT_MAX] = {0},
             surplus_minor = request->amount_minor;
    size_t last = 0; /* the booking that gets what exceeds the whole invoice */
    for (size_t i = 0, mark = draft->arena->used; i < invoice_bookings_count (invoice);
         i++, draft->arena->used = mark) {
        left[i] = draft_has_room (draft) ? left_to_enter (draft, invoice, invoice_about (invoice, i), &bad[i]) : 0;
        surplus_minor = amount_less (surplus_minor, left[i]);
        last = left[i] + bad[i] > 0 ? i : last;
    }
    for (size_t i = 0; i < invoice_bookings_count (invoice); i++)
        (void) amount_move (&surplus_minor, &left[i], bad[i]);
    surplus_minor = request->advance ? surplus_minor : 0;
    for (size_t i = 0; i < invoice_bookings_count (invoice); i++)
        (void) amount_move (
            &surplus_minor, &left[i], amount_less (total_for (invoice, invoice_about (invoice, i)), left[i]));
    left[last] += surplus_minor;
    for (size_t i = 0, mark = draft->arena->used; i < invoice_bookings_count (invoice);
         i++, draft->arena->used = mark) {
        const struct id *about = invoice_about (invoice, i);
        uint64_t amount_minor = amount_min (left[i], most_minor - reply.amount_minor);
        if (amount_minor > 0 && draft_has_room (draft))
            payments[reply.payments_count++] = enter_payment (draft, about, amount_minor);
        if (draft->answered || draft->damaged)
            return;
        reply.amount_minor += amount_minor;
    }
    const struct refusal refusal = {.has_due_minor = true, .due_minor = reply.amount_minor};
    if (reply.amount_minor == 0)
        service_refuse (
            draft, STATUS_FAILED_PRECONDITION, "NOTHING_DUE", "this invoice is paid; check the number", &refusal);
    else if (request->has_amount_minor && reply.amount_minor < most_minor)
        service_refuse (draft, STATUS_FAILED_PRECONDITION, "TOO_MUCH",
            "this is more than is unpaid of the invoice; enter less, or take the rest as an advance", &refusal);
    else
        service_reply_ok (draft, &invoice_pay_reply_type, &reply);
}

void invoice_pay_apply (struct service_call *call)
{
    const struct invoice_pay_request *request = call->request;
    struct invoice invoice;
    if (!load_for_desk (call, (struct invoice_ref){request->provider, request->number}, &invoice) ||
        (!(request->advance && invoice.has_credited_by) && !is_open (call, &invoice)))
        return;
    struct service_call *draft = draft_begin (call);
    pay_bookings (draft, &invoice);
    draft_end (call, draft);
}

/* ---- invoice.Send */

void invoice_send_apply (struct service_call *call)
{
    const struct invoice_send_request *request = call->request;
    struct invoice_mail mail = {request->provider, request->number, request->email};
    struct invoice_mails all = {0};
    struct invoice invoice;
    if (!load_for_desk (call, (struct invoice_ref){request->provider, request->number}, &invoice) ||
        !contact_check_email (call, &mail.email, "email"))
        return;
    struct key key = key_entity (TABLE_INVOICE_MAIL, &invoice.about);
    size_t position = 0;
    invoice_show_mails (call, &invoice);
    while (position < invoice.mailed_to_count && !bytes_equal (invoice.mailed_to[position], mail.email))
        position++;
    (void) service_load (call, &key, &invoice_mails_type, &all);
    all.mails = service_clone (call, all.mails, all.mails_count, 1, sizeof *all.mails);
    if (position == invoice.mailed_to_count)
        all.mails[all.mails_count++] = mail;
    if (mail.email.len == 0)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_EMAIL", "the address is empty; give one", "email");
    else if (all.mails_count > INVOICE_MAILS_MAILS_COUNT_MAX)
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "this booking's invoices have gone to too many addresses; save the invoice, and mail it yourself",
            &(struct refusal){.has_limit = true, .limit = INVOICE_MAILS_MAILS_COUNT_MAX});
    else
        work_check_share (call, &request->provider, TASK_KIND_MAIL, 1);
    uint8_t data[10] = {MAIL_INVOICE, (uint8_t) position};
    bytes_put_u64 (data + 2, request->number);
    struct task task = {
        .kind = TASK_KIND_MAIL, .about = invoice.about, .has_data = true, .data = bytes_of (data, sizeof data)};
    if (call->answered || !work_add (call, &request->provider, &task))
        return;
    service_store (call, &key, &invoice_mails_type, &all);
    service_reply_ok (call, &invoice_send_reply_type, &(struct invoice_send_reply){task.task});
}
