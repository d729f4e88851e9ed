/* Invoices add up, never change, have no gaps in their numbers, and never exceed what was sold. */
#include "schemas/generated/invoice.h"
#include "node/services/billing/invoice/invoice.h"
#include "test/calls/calls.h"

#define DOCUMENTS_MAX 512 /* of one booking, in a world of a few thousand calls */

struct documents {
    struct key keys[DOCUMENTS_MAX];
    size_t count;
};

static struct key document_key (const struct id *provider, uint64_t number)
{
    struct key key = key_entity (TABLE_INVOICE, provider);
    key_u64 (&key, number);
    return key;
}

static void check_sums (const struct invoice *invoice)
{
    int64_t total = 0, tax = 0, lines = 0;
    for (size_t i = 0; i < invoice->lines_count; i++)
        lines += invoice->lines[i].amount_minor;
    for (size_t i = 0; i < invoice->taxes_count; i++) {
        const struct invoice_tax *subtotal = &invoice->taxes[i];
        int64_t amount = 0, whole = 10000 + (int64_t) subtotal->tax_rate;
        for (size_t k = 0; k < invoice->lines_count; k++)
            amount += invoice->lines[k].tax_rate == subtotal->tax_rate ? invoice->lines[k].amount_minor : 0;
        int64_t error = 2 * (subtotal->tax_minor * whole - amount * (int64_t) subtotal->tax_rate);
        if (amount != subtotal->amount_minor || subtotal->net_minor + subtotal->tax_minor != amount || error > whole ||
            error < -whole)
            calls_fail ("a subtotal of an invoice is wrong", &invoice->about);
        total += amount;
        tax += subtotal->tax_minor;
    }
    if (total != lines || total != invoice->total_minor || tax != invoice->tax_minor ||
        total - tax != invoice->net_minor)
        calls_fail ("an invoice does not add up", &invoice->about);
}

static bool gather (void *argument, struct bytes key, struct bytes value)
{
    struct documents *documents = argument;
    struct id provider;
    (void) value;
    if (documents->count < DOCUMENTS_MAX && key_read_id (key, 1 + ID_SIZE, &provider))
        documents->keys[documents->count++] = document_key (&provider, bytes_get_u64 (key.data + 1 + 2 * ID_SIZE));
    return true;
}

/* Positive in an invoice, negative in its credit note. */
static int64_t goodwill_minor (const struct invoice *invoice)
{
    int64_t sum = 0;
    for (size_t i = 0; i < invoice->lines_count; i++)
        if (invoice->lines[i].kind == INVOICE_LINE_KIND_DISCOUNT &&
            bytes_equal (invoice->lines[i].name, BYTES_LITERAL ("Goodwill refund")))
            sum -= invoice->lines[i].amount_minor;
    return sum;
}

/* What pay.Bill says of the provider in that currency. */
static struct bill bill_for (struct calls_shard *shard, const struct invoice *invoice)
{
    const struct pay_bill_reply *reply =
        calls_read (shard, METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){.about = invoice->about});
    const struct bill *bills = reply->has_bills ? reply->bills : &reply->bill;
    for (size_t i = 0; i < (reply->has_bills ? reply->bills_count : 1); i++)
        if (id_equal (&bills[i].provider, &invoice->provider) && bytes_equal (bills[i].currency, invoice->currency))
            return bills[i];
    return (struct bill){0};
}

/* As if it had only this booking. */
static const struct invoice *part_of (struct invoice *invoice, const struct id *about)
{
    for (size_t i = 0, first = 0; i < invoice->bookings_count; first += invoice->bookings[i++].line_count) {
        if (!id_equal (&invoice->bookings[i].about, about))
            continue;
        invoice->about = *about;
        invoice->lines += first;
        invoice->lines_count = invoice->bookings[i].line_count;
        invoice->total_minor = 0;
        for (size_t k = 0; k < invoice->lines_count; k++)
            invoice->total_minor += invoice->lines[k].amount_minor;
    }
    return invoice;
}

static uint64_t unpaid_minor (struct calls_shard *shard, const struct invoice *invoice)
{
    const struct invoice_get_reply *reply = calls_read (shard, METHOD_NUMBER_INVOICE_GET,
        &(struct invoice_get_request){.provider = invoice->provider, .number = invoice->number});
    return reply->invoice.unpaid_minor;
}

/* `issued`, if not NULL, is a new invoice: with it, all that is owed to its provider must be invoiced. */
static void check_booking (struct calls_shard *shard, const struct id *about, const struct invoice *issued)
{
    static struct documents documents;
    const struct invoice *invoices[DOCUMENTS_MAX];
    struct key from = key_entity (TABLE_INVOICE_OF, about), to = from;
    key_after_prefix (&to);
    documents.count = 0;
    state_scan (&shard->rows, key_of (&from), key_of (&to), false, gather, &documents);
    for (size_t i = 0; i < documents.count; i++)
        invoices[i] = part_of (calls_decode (shard->world, &invoice_type, calls_row (shard, documents.keys[i])), about);
    for (size_t i = 0; i < documents.count; i++) {
        const struct invoice *invoice = invoices[i];
        int64_t sum = 0, goodwill = 0;
        uint64_t unpaid = 0;
        bool first = id_equal (&invoice->about, about), alone = true;
        for (size_t k = 0; k < documents.count && first; k++) {
            if (!id_equal (&invoices[k]->about, about) || !id_equal (&invoices[k]->provider, &invoice->provider) ||
                !bytes_equal (invoices[k]->currency, invoice->currency))
                continue;
            first = k >= i;
            sum += invoices[k]->total_minor + goodwill_minor (invoices[k]);
            goodwill += goodwill_minor (invoices[k]);
            unpaid += unpaid_minor (shard, invoices[k]);
            alone = alone && !invoices[k]->has_bookings && invoices[k]->has_label;
        }
        if (!first)
            continue;
        struct bill bill = bill_for (shard, invoice);
        int64_t owed = (int64_t) bill.owed_minor;
        if (goodwill < 0 || goodwill > sum || goodwill > (int64_t) bill.given_minor)
            calls_fail ("invoices deduct more goodwill than was refunded", about);
        if (sum < 0 || sum > owed)
            calls_fail ("invoices less credit notes exceed what was sold", about);
        if (alone && (unpaid > bill.due_minor ||
                         (sum == owed && bill.price_minor == bill.owed_minor && unpaid != bill.due_minor)))
            calls_fail ("what is unpaid of a booking's invoices differs from what is due", about);
        if (issued != NULL && id_equal (&issued->provider, &invoice->provider) && sum != owed)
            calls_fail ("an invoice leaves out something that was sold", about);
    }
}

static uint64_t written_off_minor (struct calls_shard *shard, const struct invoice *invoice)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < invoice_bookings_count (invoice); i++) {
        const struct folio_account *account = calls_decode (shard->world, &folio_account_type,
            calls_row (shard, key_pair (TABLE_FOLIO_ACCOUNT, invoice_about (invoice, i), &invoice->provider)));
        for (size_t k = 0; account != NULL && k < account->lines_count; k++)
            sum += account->lines[k].invoice == invoice->number ? account->lines[k].written_off_minor : 0;
    }
    return sum;
}

void calls_check_invoices (struct calls_shard *shard, const struct calls_call *call, const struct calls_change *change)
{
    enum table table = change->key.data[0];
    struct id id;
    if ((table == TABLE_RESERVATION || table == TABLE_ORDER) && key_read_id (change->key, 1, &id))
        check_booking (shard, &id, NULL);
    if (table == TABLE_PAYMENT && change->after.data != NULL)
        check_booking (
            shard, &((struct payment *) calls_decode (shard->world, &payment_type, change->after))->about, NULL);
    if (table != TABLE_INVOICE)
        return;
    if (change->before.data != NULL)
        calls_fail ("an invoice is changed or removed", NULL);
    const struct invoice *invoice = calls_decode (shard->world, &invoice_type, change->after);
    if (invoice->number > 1 && calls_row (shard, document_key (&invoice->provider, invoice->number - 1)).data == NULL)
        calls_fail ("the numbers of a provider's invoices have a gap", &invoice->provider);
    check_sums (invoice);
    bool has_all = invoice->kind == INVOICE_KIND_INVOICE && call != NULL &&
                   call->method->number == METHOD_NUMBER_INVOICE_CREATE &&
                   !((const struct invoice_create_request *) call->request)->has_lines &&
                   !((const struct invoice_create_request *) call->request)->has_shares;
    /* These calls can make several changes, so a later one can outdate the invoice of an earlier one. */
    bool is_last = call == NULL || !calls_name_in (call->method->name, "catalog.UndoChanges pay.Reverse");
    if (is_last && invoice->has_label &&
        invoice->due_minor != unpaid_minor (shard, invoice) + written_off_minor (shard, invoice))
        calls_fail ("a new invoice asks for another amount than is unpaid", &invoice->about);
    check_booking (shard, &invoice->about, has_all ? invoice : NULL);
    for (size_t i = 1; i < invoice->bookings_count; i++)
        check_booking (shard, &invoice->bookings[i].about, has_all ? invoice : NULL);
}
