#include "node/services/ordering/order/order.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/base/rights.h"
#include "node/services/billing/settlement/settlement.h"
#include "node/services/billing/journal.h"
#include "node/services/billing/order_inbox.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/messaging/events/events.h"
#include "node/services/pricing/promotion.h"
#include "schemas/runtime/assert.h"

static_assert (ORDER_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "an order is a value of the state");
static_assert ((ORDER_PART_PROVIDER | ORDER_PART_CUSTOMER | ORDER_PART_COURIER | ORDER_PART_OPERATOR |
                   ORDER_PART_ANY_COURIER) == 31,
    "parts are distinct bits");

bool order_load (struct service_call *call, const struct id *id, struct order *order)
{
    struct key key = key_entity (TABLE_ORDER, id);
    return service_load (call, &key, &order_type, order);
}

static void publish (struct service_call *call, const struct order *order, bool is_update)
{
    struct id provider = order->provider;
    struct feed_event event = {
        .kind = FEED_KIND_ORDER,
        .entity = order->order,
        .version = order->version,
        .has_order_state = true,
        .order_state = order->state,
        .providers = &provider,
        .providers_count = 1,
        .has_customer = true,
        .customer = order->customer,
        .actor = order->history[order->history_count - 1].actor,
    };
    if (is_update) {
        event.has_details_only = event.details_only = true;
        event.actor = call->principal.id;
    }
    events_add (call, &event);
}

void order_store (struct service_call *call, const struct order *order)
{
    order_store_refunding (call, order, NULL);
}

void order_store_refunding (struct service_call *call, const struct order *order, const struct id *payment)
{
    size_t mark = call->arena->used;
    struct order before;
    bool changes = order->version > 1 && order_load (call, &order->order, &before);
    publish (call, order, changes && before.updates != order->updates);
    struct key key = key_entity (TABLE_ORDER, &order->order);
    service_store (call, &key, &order_type, order);
    contact_retention_queue_order (call, order);
    order_guest_index (call, order);
    if (order_is_new (order) || (changes && order_is_new (&before)))
        order_inbox_index (call, order);
    if (order->has_promotion)
        promotion_set_use (call, &order->promotion, &order->order, !folio_order_is_void (order));
    if (changes)
        settlement_follow (
            call, (struct folio_booking){.order = &before}, (struct folio_booking){.order = order}, payment);
    else
        journal_begin (call, (struct folio_booking){.order = order});
    call->arena->used = mark;
}

void order_show_due (struct service_call *call, struct order *order)
{
    struct bill bill;
    order_owes (order, &bill);
    order->has_due_minor = order->has_decimals = order->has_due_ms = true;
    order->due_ms = order_due_time (order);
    order->due_minor = bill_left_to_pay (call, &bill);
    order->decimals = offer_decimals (order->currency);
}

bool order_is_prepaid (
    struct service_call *call, const struct id *provider, const struct offer_head *heads, size_t count)
{
    bool prepaid = false;
    for (size_t i = 0; i < count; i++)
        prepaid = prepaid || heads[i].prepaid;
    return prepaid && !rights_may (call, provider, RIGHT_ORDERS);
}

unsigned order_parts (struct service_call *call, const struct order *order)
{
    const struct principal *caller = &call->principal;
    unsigned parts = 0, rights = rights_of (call, &order->provider);
    if (service_is_operator (call))
        parts |= ORDER_PART_OPERATOR;
    if ((rights & RIGHT_ORDERS) != 0)
        parts |= ORDER_PART_PROVIDER;
    if (id_equal (&caller->id, &order->customer) ||
        (id_equal (&caller->id, &order->actor) && (rights & RIGHT_FOR_OTHERS) != 0))
        parts |= ORDER_PART_CUSTOMER;
    if (order->has_courier && id_equal (&caller->id, &order->courier) && rights_still_delivers (rights))
        parts |= ORDER_PART_COURIER;
    if ((rights & RIGHT_DELIVER) != 0 && (!order->has_handover || order->handover == HANDOVER_DELIVERY))
        parts |= ORDER_PART_ANY_COURIER;
    return parts;
}

bool order_visible (unsigned parts, const struct order *order)
{
    maitre_assert (parts <= 31);
    if ((parts & ~(unsigned) ORDER_PART_ANY_COURIER) != 0)
        return true;
    return parts != 0 && !order->has_courier && order_transition_find (ORDER_EVENT_KIND_CLAIM, order->state) != NULL;
}

void order_show (struct service_call *call, struct order *order, unsigned parts)
{
    if (!order->has_handover) {
        bool brought = order->has_delivery_minor || (order->has_address && order->address.len > 0);
        order->has_handover = true;
        order->handover = brought ? HANDOVER_DELIVERY : HANDOVER_COLLECTION;
    }
    contact_show_order (order);
    if ((parts & (ORDER_PART_CUSTOMER | ORDER_PART_PROVIDER | ORDER_PART_OPERATOR)) != 0) {
        contact_metadata_show_order (call, order);
        return;
    }
    /* A courier needs a name and a telephone number, and only for an order that they have claimed. */
    struct contact needed = order->contact;
    needed.has_email = false;
    order->contact = (struct contact){0};
    order->has_contact = (parts & ORDER_PART_COURIER) != 0 && contact_merge (&order->contact, &needed);
}

bool order_open (struct service_call *call, const struct id *id, struct order *order, unsigned *parts)
{
    if (order_load (call, id, order)) {
        *parts = order_parts (call, order);
        if (order_visible (*parts, order)) {
            maitre_assert (*parts != 0);
            return true;
        }
    }
    /* To a stranger an order that is not his looks like none: ids must not be worth guessing. */
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_ORDER", "there is no such order of yours; check the id", "order");
    return false;
}

void order_change (
    struct service_call *call, struct order *order, uint64_t state, const struct id *actor, struct bytes note)
{
    maitre_assert (state >= ORDER_STATE_PLACED);
    maitre_assert (order->history_count <= ORDER_HISTORY_COUNT_MAX);
    if (order->history_count == ORDER_HISTORY_COUNT_MAX) {
        service_damage (call); /* the table has no way that long */
        return;
    }
    struct order_history *history = service_alloc (call, (order->history_count + 1) * sizeof *history);
    if (order->history_count > 0)
        memcpy (history, order->history, order->history_count * sizeof *history);
    history[order->history_count] = (struct order_history){
        .at_ms = call->time_ms, .state = state, .actor = *actor, .has_note = note.len > 0, .note = note};
    order->history = history;
    order->history_count++;
    order->state = state;
    order->version++;
    history[order->history_count - 1].has_version = order->has_updates;
    history[order->history_count - 1].version = order->version;
    maitre_assert (order->history[order->history_count - 1].state == order->state);
}

void order_change_total (struct service_call *call, struct order *order)
{
    order_change (call, order, order->state, &call->principal.id, bytes_of (NULL, 0));
    order->history[order->history_count - 1].has_total_minor = true;
    order->history[order->history_count - 1].total_minor = order->total_minor;
}

void order_return_stock (struct service_call *call, struct order *order)
{
    maitre_assert (order->lines_count >= 1);
    maitre_assert (order->lines_count <= ORDER_LINES_COUNT_MAX);
    struct offer_head *heads = service_alloc (call, order->lines_count * sizeof *heads);
    for (size_t i = 0; i < order->lines_count; i++) {
        if (!hold_open_offer (call, &order->lines[i].offer, &heads[i])) {
            service_damage (call); /* offers are never deleted */
            return;
        }
    }
    struct order_portions returned = {order->lines, heads, order->lines_count}, none = {0};
    (void) order_move_stock (call, &order->customer, returned, none, 0);
    order->keeps_stock = false;
}

static struct key due_key (const struct order *order)
{
    struct key key = key_table (TABLE_ORDER_DUE);
    key_u64 (&key, order->accept_by_ms);
    key_id (&key, &order->order);
    maitre_assert (key.len == 1 + 8 + ID_SIZE);
    return key;
}

void order_due_add (struct service_call *call, const struct order *order)
{
    struct key key = due_key (order);
    if (order->has_accept_by_ms && order->state == ORDER_STATE_PLACED)
        service_mark (call, &key);
}

void order_due_remove (struct service_call *call, const struct order *order)
{
    struct key key = due_key (order);
    if (order->has_accept_by_ms && order->state == ORDER_STATE_PLACED)
        service_remove (call, &key);
}
