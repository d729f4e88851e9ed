/* The link in a guest's mail opens one booking or order. Its token has the kind guest, and names the booking in the place of a session. */
#include "node/identity/identity.h"

#include <string.h>

#include "schemas/generated/auth.h"
#include "schemas/generated/events.h"
#include "schemas/generated/invoice.h"
#include "schemas/generated/message.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/order.h"
#include "schemas/generated/pay.h"
#include "schemas/generated/privacy.h"
#include "schemas/generated/reserve.h"
#include "schemas/runtime/caller_id.h"
#include "schemas/runtime/conversation_id.h"

#define PART_BYTES_SHARED 4 /* of the six random ones */

/* The id of a booking's part in another shard has that shard's placement hash, and differs from the booking's only in the last
 * bytes besides (txn_leader.c). A caller's link opens no part, because any desk can choose such an id and customer. */
static bool is_same_booking (const struct id *a, const struct identity_claims *claims)
{
    const struct id *b = &claims->session;
    if (id_hash (a) == id_hash (b) || id_is_caller (&claims->principal))
        return id_equal (a, b);
    return id_time_ms (a) == id_time_ms (b) && memcmp (a->b + ID_SIZE - 6, b->b + ID_SIZE - 6, PART_BYTES_SHARED) == 0;
}

/* The one booking or conversation that a request is about; NULL when a link does not allow such a request. */
static const struct id *find_booking (const struct method *method, const void *request)
{
    const struct events_read_request *events = request;
    const struct invoice_list_request *invoices = request;
    const struct order_quote_request *quote = request;
    const struct reserve_create_request *create = request;
    const struct reserve_list_request *list = request;
    switch (method->number) {
    case METHOD_NUMBER_RESERVE_CREATE:
    case METHOD_NUMBER_RESERVE_QUOTE:
        return create->has_replaces ? &create->replaces : NULL;
    case METHOD_NUMBER_RESERVE_LIST:
        return list->has_replaces ? &list->replaces : NULL;
    case METHOD_NUMBER_RESERVE_GET:
        return &((const struct reserve_get_request *) request)->reservation;
    case METHOD_NUMBER_RESERVE_CONFIRM:
        return &((const struct reserve_confirm_request *) request)->reservation;
    case METHOD_NUMBER_RESERVE_PROLONG:
        return &((const struct reserve_prolong_request *) request)->reservation;
    case METHOD_NUMBER_RESERVE_UPDATE:
        return &((const struct reserve_update_request *) request)->reservation;
    case METHOD_NUMBER_RESERVE_RELEASE:
        return &((const struct reserve_release_request *) request)->reservation;
    case METHOD_NUMBER_RESERVE_CANCEL:
    case METHOD_NUMBER_RESERVE_QUOTE_CANCEL:
        return &((const struct reserve_cancel_request *) request)->reservation;
    case METHOD_NUMBER_RESERVE_MOVE:
    case METHOD_NUMBER_RESERVE_QUOTE_MOVE:
        return &((const struct reserve_move_request *) request)->reservation;
    case METHOD_NUMBER_AVAIL_FIND_TABLE:
        return &((const struct avail_find_table_request *) request)->reservation;
    case METHOD_NUMBER_AVAIL_GRID:
    case METHOD_NUMBER_AVAIL_SESSIONS:
        return &((const struct avail_grid_request *) request)->reservation;
    case METHOD_NUMBER_ORDER_GET:
        return &((const struct order_get_request *) request)->order;
    case METHOD_NUMBER_ORDER_ADVANCE:
        return &((const struct order_advance_request *) request)->order;
    case METHOD_NUMBER_ORDER_CHANGE:
        return &((const struct order_change_request *) request)->order;
    case METHOD_NUMBER_ORDER_QUOTE:
        return quote->has_order ? &quote->order : NULL;
    case METHOD_NUMBER_PAY_CREATE:
        return &((const struct pay_create_request *) request)->about;
    case METHOD_NUMBER_PAY_BILL:
        return &((const struct pay_bill_request *) request)->about;
    case METHOD_NUMBER_PAY_RECEIPTS:
        return &((const struct pay_receipts_request *) request)->about;
    case METHOD_NUMBER_INVOICE_LIST:
        return invoices->has_about ? &invoices->about : NULL;
    case METHOD_NUMBER_PRIVACY_EXPORT:
    case METHOD_NUMBER_PRIVACY_ERASE:
        return &((const struct privacy_request *) request)->about;
    case METHOD_NUMBER_MESSAGE_FIND_BOOKING:
        return &((const struct find_booking_talk_request *) request)->reservation;
    case METHOD_NUMBER_MESSAGE_OPEN_BOOKING:
        return &((const struct open_booking_talk_request *) request)->reservation;
    case METHOD_NUMBER_MESSAGE_GET:
        return &((const struct get_conversation_request *) request)->conversation;
    case METHOD_NUMBER_MESSAGE_READ:
        return &((const struct read_messages_request *) request)->conversation;
    case METHOD_NUMBER_MESSAGE_SEND:
        return &((const struct send_message_request *) request)->conversation;
    case METHOD_NUMBER_MESSAGE_ACK:
        return &((const struct ack_messages_request *) request)->conversation;
    case METHOD_NUMBER_EVENTS_READ:
        return events->has_customer || events->has_visible ? NULL : &events->about;
    default:
        return NULL;
    }
}

bool identity_link_allows (
    const struct identity_claims *claims, const struct method *method, struct bytes body, struct arena *arena)
{
    if (claims->kind != PRINCIPAL_KIND_GUEST || id_is_zero (&claims->session))
        return true;
    if (method->number == METHOD_NUMBER_CALL_OUTCOME || method->number == METHOD_NUMBER_CALL_TAKE_KEY)
        return true; /* retries need them */
    size_t mark = arena->used;
    void *request = arena_alloc (arena, method->request->size);
    bool decoded =
        request != NULL && codec_decode (method->request, body, CODEC_LENIENT, arena, request, NULL) == STATUS_OK;
    const struct id *booking = decoded ? find_booking (method, request) : NULL;
    const struct id conversation = ids_of_desk_talk (&claims->session, &claims->session);
    bool allowed = booking != NULL && (is_same_booking (booking, claims) || id_equal (booking, &conversation));
    arena->used = mark;
    return allowed;
}
