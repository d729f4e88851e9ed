/* invoice.Get and invoice.List. */
#include "node/services/billing/invoice/invoice.h"

#include "node/services/base/rights.h"
#include "node/services/billing/pay_calls/pay.h"
#include "node/services/billing/numbering.h"
#include "node/services/billing/settlement/settlement.h"

#define CURSOR_BYTES (ID_SIZE + 8) /* the provider and number of the last document that was looked at */
#define SCANNED_MAX 1000
#define BOOKINGS_MAX 200 /* whose payments one page reads */

static bool may_read (struct service_call *call, const struct invoice *invoice)
{
    return (!id_is_zero (&invoice->customer) && id_equal (&invoice->customer, &call->principal.id)) ||
           rights_may (call, &invoice->provider, RIGHT_BOOKINGS);
}

/* Adds what has happened since it was issued. */
static void show (struct service_call *call, struct invoice *invoice, bool with_logo)
{
    if (call->rules < RULES_4)
        return;
    invoice->has_unpaid_minor = invoice->kind == INVOICE_KIND_INVOICE && !invoice->has_credited_by;
    for (size_t i = 0; invoice->has_unpaid_minor && i < invoice_bookings_count (invoice); i++) {
        const uint64_t claim = settlement_claim (call, invoice, invoice_about (invoice, i)),
                       unpaid = claim > 0 && call->rules >= RULES_6
                                    ? settlement_unpaid (call, invoice, invoice_about (invoice, i))
                                    : claim;
        invoice->unpaid_minor += unpaid;
        invoice->written_off_minor += claim - unpaid;
    }
    invoice->has_written_off_minor = invoice->written_off_minor > 0;
    if (rights_may (call, &invoice->provider, RIGHT_BOOKINGS))
        invoice_show_mails (call, invoice);
    if (with_logo)
        invoice->logo = invoice_settings_load (call, &invoice->provider).logo;
    invoice->has_logo = invoice->logo.len > 0;
    struct invoice credit;
    if (invoice->has_credited_by &&
        invoice_load (call, &(struct invoice_ref){invoice->provider, invoice->credited_by}, &credit)) {
        invoice->has_credited_by_label = credit.has_label;
        invoice->credited_by_label = credit.label;
    }
}

void invoice_get_read (struct service_call *call)
{
    const struct invoice_get_request *request = call->request;
    struct invoice_get_reply reply;
    if (invoice_load (call, &(struct invoice_ref){request->provider, request->number}, &reply.invoice) &&
        may_read (call, &reply.invoice)) {
        show (call, &reply.invoice, request->with_logo);
        service_reply_ok (call, &invoice_get_reply_type, &reply);
    } else {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_INVOICE",
            "there is no such invoice of yours; check the provider and the number", "number");
    }
}

/* ---- invoice.List */

struct listing {
    const struct invoice_list_request *request;
    const struct id *customer; /* NULL: anybody's */
    const struct id *subject;  /* whose index is read; NULL: all of the provider's documents are */
    uint64_t last_number;      /* of the provider, if all of its documents are read */
    struct numbering series;   /* likewise */
    bool by_index;             /* of unpaid invoices, which lacks those without a label; these come first */
    size_t bookings;
    struct service_page page;
    struct invoice_list_reply reply;
};

/* The shards that are not the provider's have nothing to say. The list of a booking has what the caller may read of it. */
static bool may_list (struct service_call *call, const struct listing *list)
{
    const struct invoice_list_request *request = list->request;
    if (service_is_operator (call) || request->has_about ||
        (list->customer != NULL && id_equal (list->customer, &call->principal.id)) ||
        (request->has_provider &&
            (!service_is_local (call, &request->provider) || rights_may (call, &request->provider, RIGHT_REPORTS))))
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the provider's owner and staff, and operators list others' invoices; name a provider of yours, or leave "
        "the filters out to list your own",
        NULL);
    return false;
}

static bool matches (const struct listing *list, const struct invoice *invoice)
{
    const struct invoice_list_request *request = list->request;
    return (list->customer == NULL || id_equal (list->customer, &invoice->customer)) &&
           (!request->has_provider || id_equal (&request->provider, &invoice->provider)) &&
           (!request->has_about || !id_equal (&request->about, &invoice->customer) ||
               id_equal (&request->about, &invoice->about)) &&
           (!request->has_first_day || invoice->day >= request->first_day) &&
           (!request->has_last_day || invoice->day <= request->last_day) &&
           (!request->has_first_number || invoice->number >= request->first_number);
}

static bool awaits_invoice (struct service_call *call, const struct invoice *reversed, const struct id *about)
{
    struct invoice_ref ref = {reversed->provider, reversed->credited_by};

    struct invoice later;

    for (size_t mark = call->arena->used;
         invoice_next_of (call, about, &ref) && id_equal (&ref.provider, &reversed->provider); call->arena->used = mark)
        if (invoice_load (call, &ref, &later) && later.kind == INVOICE_KIND_INVOICE &&
            later.separate == reversed->separate)
            return false;
    const struct settlement *settlement = settlement_load (call, about, 0, &reversed->provider);
    return settlement != NULL && account_sum (&settlement->account, ACCOUNT_ON_INVOICE (0), account_price) > 0;
}

static bool is_to_replace (struct service_call *call, struct listing *list, const struct invoice *invoice)
{
    bool awaits = false;
    for (size_t i = 0, mark = call->arena->used;
         invoice->has_credited_by && !awaits && i < invoice_bookings_count (invoice); i++, call->arena->used = mark) {
        awaits = awaits_invoice (call, invoice, invoice_about (invoice, i));
        list->bookings++;
    }
    return awaits;
}

/* The number of the provider's last document before that day, or 0: a binary search, by invariant 1. */
static uint64_t last_before (struct service_call *call, const struct listing *list, uint64_t day)
{
    uint64_t low = 0, high = list->last_number;
    while (low < high) {
        size_t mark = call->arena->used;
        uint64_t half = high - (high - low) / 2;
        struct invoice_ref middle = {list->request->provider, numbering_seek (&list->series, half)};
        struct invoice invoice;
        if (!invoice_load (call, &middle, &invoice)) {
            service_damage (call);
            return 0;
        }
        if (invoice.day < day)
            low = middle.number;
        else
            high = half - 1;
        call->arena->used = mark;
    }
    return low;
}

/* The position before the page's first document. */
static struct invoice_ref find_start (struct service_call *call, struct listing *list)
{
    const struct invoice_list_request *request = list->request;
    struct invoice_ref start = {.number = 0};
    if (list->page.cursor.len == CURSOR_BYTES && key_read_id (list->page.cursor, 0, &start.provider))
        start.number = bytes_get_u64 (list->page.cursor.data + ID_SIZE);
    if (list->subject != NULL)
        return start;
    start.provider = request->provider;
    list->series = numbering_of (call, TABLE_INVOICE, &request->provider);
    list->last_number = invoice_last_number (call, &request->provider);
    if (request->has_last_day)
        list->last_number = last_before (call, list, request->last_day + 1);
    if (start.number == 0 && request->has_first_day)
        start.number = last_before (call, list, request->first_day);
    if (request->has_first_number && start.number < request->first_number)
        start.number = request->first_number - 1;
    return start;
}

static bool take_number (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    *(uint64_t *) argument = bytes_get_u64 (key.data + 1 + ID_SIZE);
    return false;
}

static bool advance (struct service_call *call, const struct listing *list, struct invoice_ref *ref)
{
    if (list->subject != NULL)
        return invoice_next_of (call, list->subject, ref);
    if (ref->number >= list->last_number)
        return false;
    ref->number = numbering_seek (&list->series, ref->number + 1);
    if (list->by_index || list->request->to_replace) {
        enum table index = list->request->to_replace ? TABLE_INVOICE_CREDITED : TABLE_INVOICE_UNPAID;
        struct key from = invoice_key (index, ref), to = key_entity (index, &ref->provider);
        key_after_prefix (&to);
        ref->number = UINT64_MAX;
        state_scan (call->state, key_of (&from), key_of (&to), false, take_number, &ref->number);
    }
    return ref->number <= list->last_number;
}

/* False when the document belongs to the next page. */
static bool list_row (struct service_call *call, struct listing *list, const struct invoice_ref *ref)
{
    size_t mark = call->arena->used, count = list->reply.invoices_count;
    struct invoice *invoice = &list->reply.invoices[count];
    if (!invoice_load (call, ref, invoice)) {
        service_damage (call);
        return false;
    }
    list->by_index = list->request->unpaid && invoice->has_label;
    bool wanted = matches (list, invoice) && may_read (call, invoice) &&
                  (!list->request->to_replace || is_to_replace (call, list, invoice));
    if (wanted) {
        show (call, invoice,
            list->request->with_logo && (count == 0 || !id_equal (&invoice[-1].provider, &invoice->provider)));
        list->bookings += invoice->has_unpaid_minor ? invoice_bookings_count (invoice) : 0;
    }
    if (!wanted || (list->request->unpaid && invoice->unpaid_minor == 0)) {
        call->arena->used = mark;
        return true;
    }
    if (!service_page_room (&list->page, count, call->arena->used - mark))
        return false;
    list->reply.invoices_count++;
    return true;
}

void invoice_list_read (struct service_call *call)
{
    const struct invoice_list_request *request = call->request;
    struct listing list = {.request = request};
    if (request->has_customer)
        list.customer = &request->customer;
    else if (!request->has_provider && !request->has_about)
        list.customer = &call->principal.id;
    list.subject = request->has_about ? &request->about : list.customer;
    if (!may_list (call, &list) || !service_page_open (call, &list.page))
        return;
    if (request->has_first_day && request->has_last_day && request->first_day > request->last_day) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "the last day is before the first day; exchange them", "last_day");
        return;
    }
    list.reply.invoices = service_alloc (call, (list.page.limit + 1) * sizeof *list.reply.invoices);
    struct invoice_ref done = find_start (call, &list), next = done;
    for (size_t scanned = 0; !list.reply.has_page_token && advance (call, &list, &next); scanned++) {
        list.reply.has_page_token =
            scanned == SCANNED_MAX || list.bookings >= BOOKINGS_MAX || !list_row (call, &list, &next);
        done = list.reply.has_page_token ? done : next;
    }
    uint8_t cursor[CURSOR_BYTES];
    memcpy (cursor, done.provider.b, ID_SIZE);
    bytes_put_u64 (cursor + ID_SIZE, done.number);
    list.reply.page_token = service_page_token (call, &list.page, bytes_of (cursor, sizeof cursor));
    if (!call->damaged)
        service_reply_ok (call, &invoice_list_reply_type, &list.reply);
}
