/* The conversation on a booking. The customer and each provider have a copy of it in their own shard, where their rights
 * are known. A message is added to the writer's copy, and reaches those in other shards with the booking's news.
 * An order counts as a booking with one provider. */
#include <stdio.h>

#include "node/services/accounts/auth/auth.h"
#include "node/services/accounts/auth/auth_id.h"
#include "node/services/base/deleted/deleted.h"
#include "node/services/base/ids.h"
#include "node/services/base/rights.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/messaging/message/message.h"
#include "node/services/ordering/order/order.h"

static struct talker talker_of (
    struct service_call *call, const struct conversation *copy, const struct id *person, bool reads)
{
    struct key key = key_pair (TABLE_TALKER, &copy->conversation, person);
    struct talker talker;
    return service_load (call, &key, &talker_type, &talker) ? talker
                                                            : (struct talker){.person = *person,
                                                                  .first = 1,
                                                                  .since_ms = call->time_ms,
                                                                  .added_by = *person,
                                                                  .has_left = !reads,
                                                                  .left = !reads};
}

/* What the customer and the kitchen call the order. */
static struct bytes order_title (struct service_call *call, const struct order *order)
{
    char number[24];
    if (!order->has_number)
        return reserve_reference (call, &order->order);
    int len = snprintf (number, sizeof number, "%llu", (unsigned long long) order->number);
    return service_copy (call, bytes_of ((const uint8_t *) number, (size_t) len));
}

/* A reservation that has the same id comes first, as it does for a guest's link. */
static bool load_order (struct service_call *call, const struct id *id, struct order *order)
{
    const struct key key = key_entity (TABLE_RESERVATION, id);
    return !service_exists (call, &key) && order_load (call, id, order);
}

/* `party` is a provider, or for the customer the booking. False if it is gone. */
static bool open_copy (struct service_call *call, const struct id *booking, const struct id *customer,
    const struct id *party, struct conversation *copy)
{
    const struct id id = ids_of_desk_talk (booking, party);
    struct order order;
    bool is_desk = !id_equal (party, booking), is_order = load_order (call, booking, &order);
    struct key key = key_entity (TABLE_CONVERSATION, &id), owner = key_entity (is_desk    ? TABLE_PROVIDER
                                                                               : is_order ? TABLE_ORDER
                                                                                          : TABLE_RESERVATION,
                                                               party);
    if (!service_exists (call, &owner) || deleted_has (call->state, party))
        return false;
    if (service_load (call, &key, &conversation_type, copy))
        return copy->has_booking;
    if (!ids_is_free (call, &id, ID_KIND_CONVERSATION))
        return false;
    *copy = (struct conversation){.conversation = id,
        .pair = true,
        .has_provider = is_desk,
        .provider = *party,
        .has_booking = true,
        .booking = *booking,
        .has_is_order = is_order,
        .is_order = is_order,
        .has_title = true,
        .title = is_order ? order_title (call, &order) : reserve_reference (call, booking),
        .started_by = *customer,
        .created_ms = call->time_ms,
        .first = 1,
        .people = 1};
    const struct talker reader = talker_of (call, copy, is_desk ? party : customer, true);
    message_store_talker (call, &id, &reader);
    if (!service_is_local (call, booking) && !id_equal (customer, party)) { /* so that their export finds it */
        const struct talker absent = talker_of (call, copy, customer, false);
        message_store_talker (call, &id, &absent);
    }
    message_change (call, copy);
    return true;
}

struct subject {
    struct id booking, customer;
};

/* The party for which the caller acts in the reservation or order, or zero. `provider` is NULL for the customer. */
static struct id party_of (
    struct service_call *call, const struct id *id, const struct id *provider, struct subject *subject)
{
    struct reservation record;
    struct order order;
    bool takes_part = false, is_order = load_order (call, id, &order);
    if (is_order) {
        *subject = (struct subject){*id, order.customer};
        takes_part = provider == NULL || id_equal (provider, &order.provider);
    } else if (reserve_load (call, id, &record)) {
        *subject = (struct subject){record.has_whole ? record.whole : *id, record.customer};
        takes_part = provider == NULL ? !record.has_whole : reserve_items_at (call, &record, provider) != 0;
    }
    if (provider == NULL)
        return takes_part && id_equal (&subject->customer, &call->principal.id) ? *id : (struct id){{0}};
    return takes_part && rights_answers_messages (call, provider, is_order) ? *provider : (struct id){{0}};
}

static void refuse_reservation (struct service_call *call)
{
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_RESERVATION",
        "there is no such reservation of yours; check the id, and as a desk name your provider", "reservation");
}

void message_open_booking_apply (struct service_call *call)
{
    const struct open_booking_talk_request *request = call->request;
    struct subject subject = {0};
    struct conversation copy;
    struct bytes login = {0};
    const struct id party =
        party_of (call, &request->reservation, request->has_provider ? &request->provider : NULL, &subject);
    if (request->has_login && !auth_normalise (call, request->login, &login))
        return;
    if (id_is_zero (&party) || !open_copy (call, &subject.booking, &subject.customer, &party, &copy)) {
        refuse_reservation (call);
        return;
    }
    if (!request->has_provider && request->has_login && auth_login_among (login, &call->principal.id, 1) != NULL) {
        struct talker customer = talker_of (call, &copy, &subject.customer, true);
        customer.has_login = true;
        customer.login = login;
        message_store_talker (call, &copy.conversation, &customer);
    }
    service_reply_ok (call, &conversation_reply_type,
        &(struct conversation_reply){
            .conversation = copy.conversation, .version = copy.version, .last = copy.last, .people = copy.people});
}

/* The writer has a row in the copy, as one who has left. It stops a repeated message, and lets their erasure find it. */
void message_booking_deliver (struct service_call *call, const struct booking_message *sent)
{
    const struct message *message = &(struct message){.number = sent->number,
        .at_ms = sent->at_ms,
        .from = sent->from,
        .text = sent->text,
        .has_login = sent->has_login,
        .login = sent->login,
        .has_business = sent->has_business,
        .business = sent->business};
    for (size_t i = 0; i < sent->parties_count; i++) {
        struct conversation copy;
        if (!service_is_local (call, &sent->parties[i]) ||
            !open_copy (call, &sent->booking, &sent->customer, &sent->parties[i], &copy))
            continue;
        struct talker writer = talker_of (call, &copy, &message->from, false);
        struct key key = key_pair (TABLE_TALKER, &copy.conversation, &message->from);
        size_t mark = call->arena->used;
        bool is_full = !service_exists (call, &key) &&
                       message_gather (call, &copy.conversation,
                           service_alloc (call, MESSAGE_PEOPLE_MAX * sizeof writer)) == MESSAGE_PEOPLE_MAX;
        call->arena->used = mark;
        if (is_full || (message->number <= writer.heard && message->at_ms <= writer.since_ms))
            continue;
        writer.has_heard = true;
        writer.heard = message->number;
        writer.since_ms = message->at_ms;
        writer.has_login = message->has_login;
        writer.login = message->login;
        message_store_talker (call, &copy.conversation, &writer);
        message_append (call, &copy, *message);
        message_unread_index (call, &copy, true);
    }
}

/* The conversation of a joint booking ends with it. It goes on, for questions about a fee or a refund, if the booking is
 * only with the business at which it was made. */
static bool load_open_booking (struct service_call *call, const struct conversation *copy, struct reservation *record)
{
    if (joint_load (call, &copy->booking, &copy->started_by, record))
        return true;
    if (!reserve_load (call, &copy->booking, record) || record->has_withdrawn || record->has_wanted)
        return false;
    const struct joint_providers providers = joint_providers (call, record);
    return providers.count == 1 && id_hash (&providers.list[0]) == id_hash (&copy->booking);
}

struct bytes message_booking_guest (struct service_call *call, const struct conversation *copy, struct id *reservation)
{
    size_t mark = call->arena->used;
    struct reservation record;
    struct order order;
    if (copy->is_order && copy->has_provider && load_order (call, &copy->booking, &order)) {
        *reservation = order.order;
        return order.contact.name;
    }
    bool found = copy->has_booking && copy->has_provider && load_open_booking (call, copy, &record) &&
                 reserve_items_at (call, &record, &copy->provider) != 0;
    *reservation = found ? record.reservation : (struct id){{0}};
    call->arena->used = mark;
    return found ? reserve_guest_name (call, reservation, &copy->provider) : (struct bytes){0};
}

/* The parties but the copy's own; none if that has left the booking, or the conversation has ended. */
static struct joint_providers other_parties (struct service_call *call, const struct conversation *copy)
{
    const struct id *own = copy->has_provider ? &copy->provider : &copy->booking;
    struct reservation record;
    struct order order;
    struct joint_providers all = {0};
    if (load_order (call, &copy->booking, &order))
        all = (struct joint_providers){
            .list = service_clone (call, &order.provider, 1, 0, sizeof order.provider), .count = 1};
    else if (load_open_booking (call, copy, &record))
        all = joint_providers (call, &record);
    bool is_in = !copy->has_provider;
    for (size_t i = 0; i < all.count; i++)
        if (id_equal (&all.list[i], own)) {
            all.list[i] = copy->booking;
            is_in = true;
        }
    return is_in ? all : (struct joint_providers){0};
}

void message_find_booking_read (struct service_call *call)
{
    const struct find_booking_talk_request *request = call->request;
    struct subject subject = {0};
    const struct id party =
        party_of (call, &request->reservation, request->has_provider ? &request->provider : NULL, &subject);
    if (id_is_zero (&party)) {
        refuse_reservation (call);
        return;
    }
    struct conversation copy = {.has_provider = request->has_provider,
        .provider = party,
        .booking = subject.booking,
        .started_by = subject.customer};
    struct find_booking_talk_reply reply = {
        .conversation = ids_of_desk_talk (&copy.booking, &party), .open = other_parties (call, &copy).count > 0};
    const struct key key = key_entity (TABLE_CONVERSATION, &reply.conversation);
    reply.has_conversation = service_load (call, &key, &conversation_type, &copy) && copy.has_booking && copy.last > 0;
    service_reply_ok (call, &find_booking_talk_reply_type, &reply);
}

bool message_booking_address (struct service_call *call, const struct conversation *copy, struct message *message)
{
    const struct joint_providers others = other_parties (call, copy);
    struct key key = key_entity (TABLE_PROVIDER, &copy->provider);
    struct provider provider = {0};
    message->has_business = copy->has_provider && service_load (call, &key, &provider_type, &provider);
    message->business = provider.name;
    message->has_parties = others.count > 0;
    message->parties = others.list;
    message->parties_count = others.count;
    return others.count > 0;
}

static struct booking_message envelope (const struct conversation *copy, struct message message)
{
    return (struct booking_message){.booking = copy->booking,
        .customer = copy->started_by,
        .parties = message.parties,
        .parties_count = message.parties_count,
        .number = message.number,
        .at_ms = message.at_ms,
        .from = message.from,
        .text = message.text,
        .has_login = message.has_login,
        .login = message.login,
        .has_business = message.has_business,
        .business = message.business};
}

/* The news goes to an id that has the party's placement hash, and the message's number as its time. */
void message_booking_pass_on (struct service_call *call, const struct conversation *copy, const struct message *message)
{
    const struct booking_message sent = envelope (copy, *message);
    message_booking_deliver (call, &sent);
    for (size_t i = 0; i < sent.parties_count; i++) {
        const struct id to = id_make (message->number, id_hash (&sent.parties[i]), 0);
        if (!service_is_local (call, &to))
            reserve_parts_tell_one (call, &copy->conversation, &to);
    }
}

bool message_booking_load (
    struct service_call *call, const struct id *conversation, const struct id *to, struct booking_message *sent)
{
    struct key key = key_entity (TABLE_CONVERSATION, conversation), row = message_key (conversation, id_time_ms (to));
    struct conversation copy;
    struct message message;
    if (!service_load (call, &key, &conversation_type, &copy) || !service_load (call, &row, &message_type, &message) ||
        !message.has_parties)
        return false;
    *sent = envelope (&copy, message);
    return true;
}
