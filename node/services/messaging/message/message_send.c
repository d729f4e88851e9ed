/* message.Send, message.Ack. */
#include "node/services/messaging/message/message.h"

#include "node/services/base/rights.h"
#include "schemas/runtime/assert.h"

static bool may_write (struct service_call *call, const struct conversation *conversation, struct message *message)
{
    struct refusal refusal = {
        .has_limit = true, .limit = conversation->has_booking ? MESSAGE_BOOKING_MAX : MESSAGE_KEPT_MAX};
    if (conversation->has_booking ? !message_booking_address (call, conversation, message) : conversation->people < 2) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NOBODY_THERE",
            "everybody else has left this conversation, and would not read it; write to them in another way", NULL);
        return false;
    }
    if (conversation->last + 1 - conversation->first < refusal.limit)
        return true;
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "CONVERSATION_FULL",
        "this conversation has as many messages as one may keep; start a group, or wait until old ones leave",
        &refusal);
    return false;
}

void message_send_apply (struct service_call *call)
{
    const struct send_message_request *request = call->request;
    struct conversation conversation;
    struct talker caller;
    struct key key = key_entity (TABLE_CONVERSATION, &request->conversation);
    bool is_own_booking = rights_is_guest (call) && service_load (call, &key, &conversation_type, &conversation) &&
                          conversation.has_booking && id_equal (&conversation.started_by, &call->principal.id);
    if (!(is_own_booking || rights_has_account (call)) ||
        !message_open (call, &request->conversation, &conversation, &caller))
        return;
    struct message message = {.number = conversation.last + 1,
        .at_ms = call->time_ms,
        .from = caller.person,
        .text = request->text,
        .has_login = caller.has_login,
        .login = caller.login};
    if (!may_write (call, &conversation, &message))
        return;
    message_append (call, &conversation, message);
    /* A desk's answer settles what it was asked. A person has read their own message, but not what came meanwhile. */
    if (caller.read + 1 == message.number ||
        (conversation.has_provider && id_equal (&caller.person, &conversation.provider))) {
        caller.read = message.number;
        message_store_talker (call, &request->conversation, &caller);
    }
    message_unread_index (call, &conversation, true);
    if (conversation.has_booking)
        message_booking_pass_on (call, &conversation, &message);
    struct send_message_reply reply = {
        .conversation = request->conversation, .number = message.number, .at_ms = message.at_ms};
    service_reply_ok (call, &send_message_reply_type, &reply);
}

void message_ack_apply (struct service_call *call)
{
    const struct ack_messages_request *request = call->request;
    struct conversation conversation;
    struct talker caller;
    if (!message_open (call, &request->conversation, &conversation, &caller))
        return;
    if (request->read > conversation.last) {
        struct refusal refusal = {
            .has_field = true, .field = BYTES_LITERAL ("read"), .has_limit = true, .limit = conversation.last};
        service_refuse (call, STATUS_OUT_OF_RANGE, "OUT_OF_RANGE",
            "there is no such message yet; say the number of one that you have read", &refusal);
        return;
    }
    if (request->read > caller.read || PLANTED (MESSAGE_UNREAD_AGAIN)) {
        caller.read = request->read;
        message_store_talker (call, &request->conversation, &caller);
        message_unread_index (call, &conversation, false);
    }
    struct ack_messages_reply reply = {.conversation = request->conversation, .read = caller.read};
    service_reply_ok (call, &ack_messages_reply_type, &reply);
}
