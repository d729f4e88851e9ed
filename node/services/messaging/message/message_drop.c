/* How messages leave when their time is over, and the check of what is left. */
#include "node/services/messaging/message/message.h"

#include "schemas/runtime/assert.h"

#define DROP_EVERY_MS 60000 /* what has come of age leaves together, about once a minute */

/* ---- when: the leader's question */

struct due {
    bool found, damaged;
    uint64_t at_ms;
    struct id conversation;
};

static bool due_visit (void *argument, struct bytes key, struct bytes value)
{
    struct due *due = argument;
    (void) value;
    due->damaged = !key_read_id (key, 1 + 8, &due->conversation);
    due->found = !due->damaged;
    if (due->found)
        due->at_ms = bytes_get_u64 (key.data + 1);
    return false;
}

/* The conversation with the oldest message of all. */
static struct due find_due (struct state *state)
{
    struct due due = {0};
    struct key from = key_table (TABLE_MESSAGE_DUE), to = from;
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, due_visit, &due);
    return due;
}

static uint64_t ttl_ms (const struct services_config *config)
{
    return config->message_ttl_ms != 0 ? config->message_ttl_ms : MESSAGE_TTL_MS_DEFAULT;
}

uint64_t message_deadline (const struct services_config *config, struct state *state)
{
    struct due due = find_due (state);
    uint64_t every_ms = ttl_ms (config) / 16 < DROP_EVERY_MS ? ttl_ms (config) / 16 : DROP_EVERY_MS;
    return due.found ? due.at_ms + ttl_ms (config) + every_ms : UINT64_MAX;
}

uint64_t message_cut (const struct services_config *config, uint64_t time_ms)
{
    return time_ms > ttl_ms (config) ? time_ms - ttl_ms (config) : 0;
}

/* ---- drop_messages */

/* Takes the oldest messages out of a conversation; returns how many. */
static size_t drop_of (struct service_call *call, const struct id *id, uint64_t cut_ms, size_t max)
{
    struct key key = key_entity (TABLE_CONVERSATION, id);
    struct conversation conversation;
    struct message oldest;
    size_t dropped = 0;
    if (!service_load (call, &key, &conversation_type, &conversation)) {
        service_damage (call);
        return 0;
    }
    struct key due = message_due_key (&conversation);
    service_remove (call, &due);
    for (; conversation.first <= conversation.last; conversation.first++, dropped++) {
        struct key row = message_key (id, conversation.first);
        size_t mark = call->arena->used;
        if (!service_load (call, &row, &message_type, &oldest)) {
            service_damage (call);
            return dropped;
        }
        call->arena->used = mark;
        if ((oldest.at_ms > cut_ms && !PLANTED (MESSAGE_CUT_EARLY)) || dropped == max) {
            conversation.oldest_ms = oldest.at_ms;
            due = message_due_key (&conversation);
            service_mark (call, &due);
            break;
        }
        service_remove (call, &row);
    }
    service_store (call, &key, &conversation_type, &conversation);
    message_unread_index (call, &conversation, false);
    return dropped;
}

void message_drop (struct service_call *call, uint64_t cut_ms)
{
    for (size_t dropped = 0; dropped < MESSAGE_DROPPED_MAX && !call->damaged;) {
        size_t mark = call->arena->used;
        struct due due = find_due (call->state);
        if (due.damaged)
            service_damage (call);
        if (!due.found || due.at_ms > cut_ms)
            return;
        dropped += drop_of (call, &due.conversation, cut_ms, MESSAGE_DROPPED_MAX - dropped);
        call->arena->used = mark;
    }
}

/* ---- services_check */

struct counting {
    struct service_call *call;
    uint64_t rows, last_ms;
    uint64_t next; /* number */
    bool sound;
};

static bool message_visit (void *argument, struct bytes key, struct bytes value)
{
    struct counting *counting = argument;
    struct message message;
    size_t mark = counting->call->arena->used;
    (void) key;
    counting->sound = service_read_value (counting->call, value, &message_type, &message) &&
                      message.number == counting->next && message.at_ms >= counting->last_ms;
    if (counting->sound)
        counting->last_ms = message.at_ms;
    counting->rows++;
    counting->next++;
    counting->call->arena->used = mark;
    return counting->sound;
}

static void recount_messages (
    struct service_call *call, struct recount *recount, const struct conversation *conversation)
{
    struct counting counting = {.call = call, .next = conversation->first, .sound = true};
    struct key from = key_entity (TABLE_MESSAGE, &conversation->conversation), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, message_visit, &counting);
    if (!counting.sound || counting.next != conversation->last + 1)
        recount_drift (recount, "a conversation has not the messages that it counts", &conversation->conversation);
    if (counting.rows == 0)
        return;
    struct key due = message_due_key (conversation);
    recount_index (recount, &due);
}

static void recount_conversation (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key key = key_entity (TABLE_CONVERSATION, id);
    struct conversation conversation;
    struct talker *talkers = service_alloc (call, MESSAGE_PEOPLE_MAX * sizeof *talkers);
    uint64_t people = 0;
    if (!service_load (call, &key, &conversation_type, &conversation) || !id_equal (&conversation.conversation, id)) {
        recount_drift (recount, "a conversation does not read", id);
        return;
    }
    size_t count = message_gather (call, id, talkers);
    for (size_t i = 0; i < count; i++) {
        struct key index = key_pair (TABLE_PERSON_CONVERSATION, &talkers[i].person, id);
        recount_index (recount, &index);
        people += !talkers[i].left;
        if (talkers[i].read > conversation.last || talkers[i].first > conversation.last + 1)
            recount_drift (recount, "somebody has read what is not written yet", id);
    }
    if (people != conversation.people)
        recount_drift (recount, "a conversation counts other people than are in it", id);
    recount_messages (call, recount, &conversation);
}

void message_recount (struct service_call *call, struct recount *recount)
{
    recount_index_table (recount, TABLE_PERSON_CONVERSATION);
    recount_index_table (recount, TABLE_MESSAGE_DUE);
    recount_each (call, recount, TABLE_CONVERSATION, recount_conversation);
}
