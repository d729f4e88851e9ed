/* message.Inbox. */
#include "node/services/messaging/inbox/inbox.h"

#include "node/services/base/rights.h"
#include "node/services/base/rows.h"
#include "node/services/billing/order_inbox.h"
#include "node/services/billing/pay_calls/pay.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/portal/portal.h"
#include "node/services/messaging/message/message.h"
#include "node/services/ordering/order/order.h"

#define KIND_ROWS_MAX 200

static_assert (INBOX_REPLY_ITEMS_COUNT_MAX >= INBOX_KIND_DELIVERY * KIND_ROWS_MAX, "a reply holds every kind");

/* ---- one item */

static bool describe_request (struct service_call *call, struct inbox_row row, struct inbox_item *item)
{
    struct reservation record, own, others;
    struct offer offer;
    if (!reserve_load (call, &row.subject, &record) || !reserve_awaits_answer (call, &record, &row.reader))
        return false;
    reserve_split (
        call, &record, &(struct reserve_part){.items = reserve_items_at (call, &record, &row.reader)}, &own, &others);
    const struct key key = key_entity (TABLE_OFFER, &own.items[0].offer);
    if (service_load (call, &key, &offer_type, &offer))
        item->text = offer.name;
    item->has_reservation = true;
    item->reservation = row.subject;
    item->name = reserve_guest_name (call, &row.subject, &row.reader);
    item->amount_minor = own.total_minor;
    item->currency = own.currency;
    return true;
}

static bool describe_order (struct service_call *call, struct inbox_row row, struct inbox_item *item)
{
    struct order order;
    if (!order_load (call, &row.subject, &order))
        return false;
    const unsigned parts = order_parts (call, &order);
    item->has_order = item->has_since_ms = true;
    item->order = row.subject;
    item->since_ms = order.created_ms;
    if (row.kind == INBOX_KIND_DELIVERY) {
        order_show (call, &order, parts);
        return order.handover == HANDOVER_DELIVERY && order_visible (parts & ORDER_PART_ANY_COURIER, &order);
    }
    item->name = order.contact.name;
    item->amount_minor = order.total_minor;
    item->currency = order.currency;
    return order_inbox_waits (call, &order);
}

/* Whole characters only. */
static struct bytes beginning_of (struct bytes text)
{
    size_t len = text.len < NAME_TEXT_LEN_MAX ? text.len : NAME_TEXT_LEN_MAX;
    while (len > 0 && len < text.len && (text.data[len] & 0xc0) == 0x80)
        len--;
    return bytes_of (text.data, len);
}

static bool describe_message (struct service_call *call, struct inbox_row row, struct inbox_item *item)
{
    struct key key = key_entity (TABLE_CONVERSATION, &row.subject);
    struct conversation conversation;
    struct message latest;
    if (!service_load (call, &key, &conversation_type, &conversation))
        return false;
    key = message_key (&row.subject, conversation.last);
    if (!service_load (call, &key, &message_type, &latest))
        return false;
    item->has_conversation = true;
    item->conversation = row.subject;
    bool is_own = latest.has_parties; /* only the writer's copy has them */
    item->name = latest.has_business && !is_own ? latest.business
                                                : message_booking_guest (call, &conversation, &(struct id){{0}});
    item->login = latest.login;
    item->text = beginning_of (latest.text);
    return true;
}

static bool describe_refund (struct service_call *call, struct inbox_row row, struct inbox_item *item)
{
    struct payment payment;
    struct order order;
    if (!payment_load (call, &row.subject, &payment) || pay_is_open_advance (call, &payment))
        return false;
    item->has_order = payment.kind == BILL_KIND_ORDER;
    item->has_reservation = !item->has_order;
    item->order = item->reservation = payment.about;
    const struct key booked = key_pair (TABLE_PROVIDER_RESERVATION, &row.reader, &payment.about);
    if (item->has_order && order_load (call, &payment.about, &order))
        item->name = order.contact.name;
    else if (service_exists (call, &booked)) /* a provider that has left a booking no longer sees the guest */
        item->name = reserve_guest_name (call, &payment.about, &row.reader);
    item->amount_minor = payment.step.amount_minor;
    item->currency = payment.currency;
    return true;
}

static bool describe_conflict (struct service_call *call, struct inbox_row row, struct inbox_item *item)
{
    struct calendar calendar;
    if (!portal_load (call, &row.subject, &calendar))
        return false;
    item->has_calendar = true;
    item->calendar = row.subject;
    item->name = calendar.name;
    return calendar.conflicts > 0;
}

bool inbox_describe (struct service_call *call, struct inbox_row row, struct inbox_item *item)
{
    *item = (struct inbox_item){.kind = row.kind};
    item->has_since_ms = inbox_index_load (call, row, &item->since_ms);
    switch (row.kind) {
    case INBOX_KIND_REQUEST:
        return describe_request (call, row, item);
    case INBOX_KIND_ORDER:
    case INBOX_KIND_DELIVERY:
        return describe_order (call, row, item);
    case INBOX_KIND_MESSAGE:
        return describe_message (call, row, item);
    case INBOX_KIND_REFUND:
        return describe_refund (call, row, item);
    case INBOX_KIND_CONFLICT:
        return describe_conflict (call, row, item);
    }
    return false;
}

/* ---- the reply */

/* Copies the text to *room, so that its record can be dropped. Returns whether there is a text. */
static bool keep (uint8_t **room, struct bytes *text)
{
    if (text->len == 0)
        return false;
    text->data = memcpy (*room, text->data, text->len);
    *room += text->len;
    return true;
}

static bool add_item (struct service_call *call, struct inbox_row row, struct inbox_reply *reply)
{
    struct inbox_item *item = &reply->items[reply->items_count];
    uint8_t *room = service_alloc (call, 2 * NAME_TEXT_LEN_MAX + LOGIN_TEXT_LEN_MAX + CURRENCY_TEXT_LEN_MAX);
    size_t mark = call->arena->used;
    bool waits = inbox_describe (call, row, item) &&
                 (row.kind != INBOX_KIND_MESSAGE || rights_may (call, &row.reader, RIGHT_BOOKINGS) ||
                     rights_in_conversation (call, &row.subject));
    item->has_name = keep (&room, &item->name);
    item->has_login = keep (&room, &item->login);
    item->has_text = keep (&room, &item->text);
    item->has_amount_minor = item->has_currency = keep (&room, &item->currency);
    call->arena->used = mark;
    reply->items_count += waits;
    return waits;
}

/* Adds the items of one kind, and returns their number. */
static uint64_t add_kind (struct service_call *call, enum inbox_kind kind, struct inbox_reply *reply)
{
    const struct id *provider = &((const struct inbox_request *) call->request)->provider;
    const struct key prefix = kind == INBOX_KIND_CONFLICT   ? key_entity (TABLE_PROVIDER_CALENDAR, provider)
                              : kind == INBOX_KIND_DELIVERY ? key_entity (TABLE_ORDER_OPEN, provider)
                                                            : inbox_index_prefix (provider, kind);
    uint64_t count = 0, seen = 0;
    for (struct key at = {.len = 0}; rows_next (call->state, prefix, &at); seen++) {
        if ((kind == INBOX_KIND_CONFLICT ? count : seen) == KIND_ROWS_MAX) { /* calendars have a limit of their own */
            reply->more = true;
            break;
        }
        count += add_item (call, (struct inbox_row){*provider, kind, rows_last_id (&at)}, reply);
    }
    return count;
}

void inbox_read (struct service_call *call)
{
    const struct inbox_request *request = call->request;
    const struct key key = key_entity (TABLE_PROVIDER, &request->provider);
    const unsigned rights = rights_of (call, &request->provider);
    if (!service_exists (call, &key)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return;
    }
    if ((rights & (RIGHT_BOOKINGS | RIGHT_ORDERS | RIGHT_DELIVER | RIGHT_ROOMS)) == 0) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's members and operators read its inbox; name a provider of yours", "provider");
        return;
    }
    struct inbox_reply reply = {.items = service_alloc (call, INBOX_REPLY_ITEMS_COUNT_MAX * sizeof *reply.items)};
    if (rights & RIGHT_ORDERS)
        reply.orders = add_kind (call, INBOX_KIND_ORDER, &reply);
    if (rights & RIGHT_BOOKINGS)
        reply.requests = add_kind (call, INBOX_KIND_REQUEST, &reply);
    if (rights & (RIGHT_BOOKINGS | RIGHT_ORDERS)) {
        reply.messages = add_kind (call, INBOX_KIND_MESSAGE, &reply);
        if (!rights_answers_messages (call, &request->provider, true))
            reply.items_count -= reply.messages;
    }
    if (rights & RIGHT_CORRECT)
        reply.refunds = add_kind (call, INBOX_KIND_REFUND, &reply);
    if (rights & RIGHT_REPORTS) /* the front desk, without waiters */
        reply.conflicts = add_kind (call, INBOX_KIND_CONFLICT, &reply);
    if ((rights & (RIGHT_DELIVER | RIGHT_ORDERS)) == RIGHT_DELIVER)
        reply.deliveries = add_kind (call, INBOX_KIND_DELIVERY, &reply);
    reply.total = reply.items_count;
    if (!call->damaged)
        service_reply_ok (call, &inbox_reply_type, &reply);
}
