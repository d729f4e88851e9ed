/* What the handlers of messages share: a conversation, who is in it, its rows. */
#include "node/services/messaging/message/message.h"

#include "node/services/base/ids.h"
#include "node/services/base/rights.h"
#include "node/services/messaging/events/events.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

static_assert (GET_CONVERSATION_REPLY_PEOPLE_COUNT_MAX >= MESSAGE_PEOPLE_MAX, "a reply holds everybody");
static_assert (MESSAGE_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a message is a value of the state");

bool message_is_pair (const struct id *conversation)
{
    return (id_time_ms (conversation) & IDS_PAIR_TIME) != 0;
}

struct id message_pair_id (const struct id *one, const struct id *other)
{
    bool swap = id_compare (one, other) > 0;
    uint8_t both[2 * ID_SIZE];
    memcpy (both, (swap ? other : one)->b, ID_SIZE);
    memcpy (both + ID_SIZE, (swap ? one : other)->b, ID_SIZE);
    struct bytes pair = bytes_of (both, sizeof both);
    return id_make (siphash24_joined (0, 0, BYTES_LITERAL ("conversation, high:"), pair) | IDS_PAIR_TIME,
        (uint32_t) siphash24_joined (0, 0, BYTES_LITERAL ("conversation, place:"), pair),
        siphash24_joined (0, 0, BYTES_LITERAL ("conversation, low:"), pair));
}

struct key message_key (const struct id *conversation, uint64_t number)
{
    struct key key = key_entity (TABLE_MESSAGE, conversation);
    key_u64 (&key, number);
    return key;
}

struct key message_due_key (const struct conversation *conversation)
{
    struct key key = key_table (TABLE_MESSAGE_DUE);
    key_u64 (&key, conversation->oldest_ms);
    key_id (&key, &conversation->conversation);
    return key;
}

bool message_open (
    struct service_call *call, const struct id *id, struct conversation *conversation, struct talker *caller)
{
    struct key key = key_entity (TABLE_CONVERSATION, id), row = key_pair (TABLE_TALKER, id, &call->principal.id);
    bool exists = service_load (call, &key, &conversation_type, conversation);
    if (exists && service_load (call, &row, &talker_type, caller) && (!caller->left || PLANTED (MESSAGE_LEFT_READS)))
        return true;
    if (exists && conversation->has_provider &&
        rights_answers_messages (call, &conversation->provider, conversation->is_order)) {
        row = key_pair (TABLE_TALKER, id, &conversation->provider);
        if (service_load (call, &row, &talker_type, caller) && !caller->left)
            return true;
    }
    /* Whether others write to each other is nobody's business. */
    if (!call->damaged)
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_CONVERSATION",
            "there is no such conversation that you are in; check the id, or ask somebody who is in it to add you",
            "conversation");
    return false;
}

static void publish (struct service_call *call, const struct conversation *conversation)
{
    struct feed_event event = {.kind = FEED_KIND_CONVERSATION,
        .entity = conversation->conversation,
        .version = conversation->version,
        .actor = call->principal.id};
    events_add (call, &event);
}

void message_change (struct service_call *call, struct conversation *conversation)
{
    struct key key = key_entity (TABLE_CONVERSATION, &conversation->conversation);
    conversation->version++;
    conversation->changed_ms = call->time_ms;
    publish (call, conversation);
    service_store (call, &key, &conversation_type, conversation);
}

void message_append (struct service_call *call, struct conversation *conversation, struct message message)
{
    message.number = ++conversation->last;
    message.at_ms = call->time_ms;
    struct key key = message_key (&conversation->conversation, message.number);
    if (message.number == conversation->first) {
        conversation->oldest_ms = call->time_ms;
        struct key due = message_due_key (conversation);
        service_mark (call, &due);
    }
    service_store (call, &key, &message_type, &message);
    message_change (call, conversation);
}

void message_store_talker (struct service_call *call, const struct id *conversation, const struct talker *talker)
{
    struct key row = key_pair (TABLE_TALKER, conversation, &talker->person);
    struct key index = key_pair (TABLE_PERSON_CONVERSATION, &talker->person, conversation);
    service_store (call, &row, &talker_type, talker);
    service_mark (call, &index);
}

struct gathering {
    struct service_call *call;
    struct talker *talkers;
    size_t count;
};

static bool gather_visit (void *argument, struct bytes key, struct bytes value)
{
    struct gathering *gathering = argument;
    (void) key;
    if (gathering->count == MESSAGE_PEOPLE_MAX ||
        !service_read_value (gathering->call, value, &talker_type, &gathering->talkers[gathering->count])) {
        service_damage (gathering->call);
        return false;
    }
    gathering->count++;
    return true;
}

size_t message_gather (struct service_call *call, const struct id *conversation, struct talker *talkers)
{
    struct gathering gathering = {.call = call, .talkers = talkers};
    struct key from = key_entity (TABLE_TALKER, conversation), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, gather_visit, &gathering);
    maitre_assert (gathering.count <= MESSAGE_PEOPLE_MAX);
    return gathering.count;
}
