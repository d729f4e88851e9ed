/* pay.Receipts. receipt/receipt.h writes their content. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/base/rights.h"
#include "node/services/base/wide.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/inventory/stock/price.h"
#include "node/services/ordering/order/order.h"
#include "schemas/generated/catalog.h"
#include "schemas/runtime/assert.h"

struct written {
    struct id provider;
    uint64_t number;
};

struct listing {
    struct service_call *call;
    struct written rows[PAGE_SIZE_MAX];
    size_t count, limit;
};

#define CURSOR_BYTES (ID_SIZE + 8) /* provider, number */

static bool number_visit (void *argument, struct bytes key, struct bytes value)
{
    struct listing *list = argument;
    (void) value;
    if (key.len != 1 + ID_SIZE + 8)
        return false;
    struct written *row = &list->rows[list->count++];
    memcpy (row->provider.b, key.data + 1, ID_SIZE);
    row->number = bytes_get_u64 (key.data + 1 + ID_SIZE);
    return list->count < list->limit;
}

/* Of one provider, the newest first, from the page's cursor on. */
static void list_provider (
    struct service_call *call, const struct id *provider, const struct service_page *page, struct listing *list)
{
    struct key from = key_entity (TABLE_RECEIPT, provider), to = from;
    key_after_prefix (&to);
    if (page->cursor.len == CURSOR_BYTES)
        to = receipt_key (provider, bytes_get_u64 (page->cursor.data + ID_SIZE));
    list->limit = page->limit;
    state_scan (call->state, key_of (&from), key_of (&to), true, number_visit, list);
}

/* Provider by provider, the newest first. */
static int compare_written (const void *a, const void *b)
{
    const struct written *x = a, *y = b;
    int order = memcmp (&x->provider, &y->provider, sizeof x->provider);
    return order != 0 ? order : (x->number < y->number) - (x->number > y->number);
}

static bool is_after_cursor (const struct service_page *page, const struct written *row)
{
    if (page->cursor.len != CURSOR_BYTES)
        return true;
    struct written last = {.number = bytes_get_u64 (page->cursor.data + ID_SIZE)};
    memcpy (last.provider.b, page->cursor.data, ID_SIZE);
    return compare_written (&last, row) < 0;
}

/* Keeps the first rows in their order, each once. False when the list is full and the row comes after all of them. */
static bool insert (struct listing *list, struct written row)
{
    size_t at = list->count;
    while (at > 0 && compare_written (&row, &list->rows[at - 1]) < 0)
        at--;
    if (at == list->limit)
        return false;
    if (at > 0 && compare_written (&row, &list->rows[at - 1]) == 0)
        return true;
    list->count += list->count < list->limit;
    memmove (&list->rows[at + 1], &list->rows[at], (list->count - 1 - at) * sizeof row);
    list->rows[at] = row;
    return true;
}

static bool index_visit (void *argument, struct bytes key, struct bytes value)
{
    struct written row;
    (void) value;
    if (key.len != 1 + ID_SIZE + 1 + CURSOR_BYTES || !key_read_id (key, 1 + ID_SIZE + 1, &row.provider))
        return false;
    row.number = bytes_get_u64 (key.data + key.len - 8);
    return insert (argument, row);
}

static void list_indexed (struct listing *list, const struct service_page *page, const struct id *subject,
    uint64_t kind, const struct id *provider)
{
    struct key from = receipt_index_prefix (subject, kind, provider), to = from;
    if (!is_after_cursor (page, &(struct written){*provider, 0}))
        return;
    if (is_after_cursor (page, &(struct written){*provider, UINT64_MAX}))
        key_after_prefix (&to);
    else
        key_u64 (&to, bytes_get_u64 (page->cursor.data + ID_SIZE));
    state_scan (list->call->state, key_of (&from), key_of (&to), true, index_visit, list);
}

static void list_steps (const struct payment *payment, const struct service_page *page, struct listing *list)
{
    for (size_t i = payment->steps_count; i-- > 0;) {
        struct written row = {payment->provider, payment->steps[i].receipt};
        if (payment->steps[i].has_receipt && is_after_cursor (page, &row))
            (void) insert (list, row);
    }
}

static void list_payment (const struct payment *payment, const struct service_page *page, struct listing *list)
{
    list_indexed (list, page, &payment->payment, RECEIPT_OF_PAYMENT, &payment->provider);
    list_steps (payment, page, list);
}

static void list_booking (
    struct service_call *call, const struct pay_about *about, const struct service_page *page, struct listing *list)
{
    struct payment *payments;
    size_t count = payments_of (call, &about->id, about->kind, &payments);
    for (size_t i = 0; i < about->payees_count; i++)
        if (pay_may_see (call, about, &about->payees[i]))
            list_indexed (list, page, &about->id, about->kind, &about->payees[i]);
    for (size_t i = 0; i < count; i++)
        if (pay_may_see (call, about, &payments[i].provider))
            list_steps (&payments[i], page, list);
}

/* False after refusing. */
static bool choose (struct service_call *call, const struct service_page *page, struct listing *list)
{
    const struct pay_receipts_request *request = call->request;
    struct key key = key_entity (TABLE_PROVIDER, &request->about);
    struct payment payment;
    struct pay_about *about = service_alloc (call, sizeof *about);
    if (service_exists (call, &key)) {
        if (rights_may (call, &request->about, RIGHT_REPORTS)) {
            list_provider (call, &request->about, page, list);
            return true;
        }
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators read all of its receipts; name a payment of yours",
            "about");
        return false;
    }
    key = key_entity (TABLE_PAYMENT, &request->about);
    if (service_exists (call, &key)) {
        if (!pay_open (call, &request->about, &payment, about))
            return false;
        list_payment (&payment, page, list);
        return true;
    }
    if (!pay_about_open (call, &request->about, about))
        return false;
    list_booking (call, about, page, list);
    return true;
}

void pay_receipts_read (struct service_call *call)
{
    struct service_page page;
    struct listing *list = service_zero (call, sizeof *list);
    struct pay_receipts_reply reply = {0};
    list->call = call;
    list->limit = PAGE_SIZE_MAX;
    if (!service_page_open (call, &page) || !choose (call, &page, list))
        return;
    reply.receipts = service_alloc (call, (list->count + 1) * sizeof *reply.receipts);
    for (size_t i = 0; i < list->count && reply.receipts_count < page.limit; i++) {
        struct key key = receipt_key (&list->rows[i].provider, list->rows[i].number);
        size_t before = call->arena->used;
        if (!service_load (call, &key, &receipt_type, &reply.receipts[reply.receipts_count])) {
            service_damage (call);
            return;
        }
        contact_show_receipt (call, &reply.receipts[reply.receipts_count]);
        if (!service_page_room (&page, reply.receipts_count, call->arena->used - before))
            break;
        reply.receipts_count++;
    }
    if (reply.receipts_count > 0 && (reply.receipts_count < list->count || list->count == list->limit)) {
        const struct written *last = &list->rows[reply.receipts_count - 1];
        uint8_t cursor[CURSOR_BYTES];
        memcpy (cursor, last->provider.b, ID_SIZE);
        bytes_put_u64 (cursor + ID_SIZE, last->number);
        reply.has_page_token = true;
        reply.page_token = service_page_token (call, &page, bytes_of (cursor, sizeof cursor));
    }
    service_reply_ok (call, &pay_receipts_reply_type, &reply);
}
