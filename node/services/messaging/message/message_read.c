/* message.Read, Get, List. */
#include "node/services/messaging/message/message.h"

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/rights.h"
#include "node/services/messaging/events/events.h"
#include "schemas/runtime/assert.h"

#define LIMIT_DEFAULT 50

static bool load (struct service_call *call, const struct id *conversation, uint64_t number, struct message *message)
{
    struct key key = message_key (conversation, number);
    if (service_load (call, &key, &message_type, message))
        return true;
    service_damage (call); /* first .. last are there */
    return false;
}

static uint64_t first_for (const struct conversation *conversation, const struct talker *talker)
{
    return talker->first > conversation->first ? talker->first : conversation->first;
}

/* ---- Read */

/* How far everybody else has read, of those who are still there. */
static uint64_t read_by_all (
    struct service_call *call, const struct conversation *conversation, const struct id *reader)
{
    size_t mark = call->arena->used;
    struct talker *talkers = service_alloc (call, MESSAGE_PEOPLE_MAX * sizeof *talkers);
    size_t count = message_gather (call, &conversation->conversation, talkers);
    uint64_t read = conversation->has_booking ? 0 : conversation->last; /* the other copies have their own marks */
    for (size_t i = 0; i < count; i++)
        if (!talkers[i].left && !id_equal (&talkers[i].person, reader) && talkers[i].read < read)
            read = talkers[i].read;
    call->arena->used = mark;
    return read;
}

/* Numbers from .. end - 1, and which of them come first when a page has no room for all. */
struct span {
    uint64_t from, end;
    bool forwards;
};

static struct span choose (const struct read_messages_request *request, uint64_t first, uint64_t last)
{
    uint64_t limit = request->has_limit ? request->limit : LIMIT_DEFAULT;
    struct span span = {.forwards = request->has_after, .end = last + 1};
    if (request->has_after) {
        span.from = request->after < first  ? first
                    : request->after < last ? request->after + 1 + PLANTED (MESSAGE_PAGE_SKIPS)
                                            : last + 1;
        span.end = span.end > span.from + limit ? span.from + limit : span.end;
        if (request->has_before && request->before < span.end)
            span.end = request->before;
        return span;
    }
    if (request->has_before && request->before <= last)
        span.end = request->before > first ? request->before : first;
    span.from = span.end > first + limit ? span.end - limit : first;
    return span;
}

static void collect (struct service_call *call, const struct span *span, struct read_messages_reply *reply)
{
    const struct read_messages_request *request = call->request;
    struct service_page page = {.limit = READ_MESSAGES_REPLY_MESSAGES_COUNT_MAX, .bytes_left = SERVICE_PAGE_BYTES_MAX};
    size_t count = span->end > span->from ? (size_t) (span->end - span->from) : 0;
    reply->messages = service_alloc (call, (count + 1) * sizeof *reply->messages);
    for (; reply->messages_count < count; reply->messages_count++) {
        size_t before = call->arena->used;
        size_t place = span->forwards ? reply->messages_count : count - 1 - reply->messages_count;
        if (!load (call, &request->conversation, span->from + place, &reply->messages[place]) ||
            !service_page_room (&page, reply->messages_count, call->arena->used - before))
            break;
    }
    if (!span->forwards)
        reply->messages += count - reply->messages_count;
}

void message_read_read (struct service_call *call)
{
    const struct read_messages_request *request = call->request;
    struct conversation conversation;
    struct talker caller;
    struct service_meta meta;
    if (!message_open (call, &request->conversation, &conversation, &caller))
        return;
    if (!outcomes_meta_load (call->state, &meta)) {
        service_damage (call);
        return;
    }
    struct read_messages_reply reply = {.first = first_for (&conversation, &caller),
        .last = conversation.last,
        .read = caller.read,
        .read_by_all = read_by_all (call, &conversation, &caller.person),
        .cursor = events_cursor (call, meta.events_last + 1)};
    struct span span = choose (request, reply.first, reply.last);
    collect (call, &span, &reply);
    if (!call->damaged)
        service_reply_ok (call, &read_messages_reply_type, &reply);
}

/* ---- Get */

void message_get_read (struct service_call *call)
{
    const struct get_conversation_request *request = call->request;
    struct get_conversation_reply reply = {.people = service_alloc (call, MESSAGE_PEOPLE_MAX * sizeof *reply.people)};
    struct talker caller;
    if (!message_open (call, &request->conversation, &reply.conversation, &caller))
        return;
    reply.people_count = message_gather (call, &request->conversation, reply.people);
    reply.guest_name = message_booking_guest (call, &reply.conversation, &reply.reservation);
    reply.has_guest_name = reply.guest_name.len > 0;
    reply.has_reservation = !id_is_zero (&reply.reservation);
    if (!call->damaged)
        service_reply_ok (call, &get_conversation_reply_type, &reply);
}

/* ---- List */

struct listing {
    struct id reader; /* the caller, or the provider for whose desk they read */
    struct service_page page;
    struct list_conversations_reply reply;
};

static void name_others (
    struct service_call *call, const struct id *conversation, const struct id *reader, struct talk *talk)
{
    size_t mark = call->arena->used, lens[TALK_LOGINS_COUNT_MAX];
    uint8_t logins[TALK_LOGINS_COUNT_MAX][LOGIN_TEXT_LEN_MAX];
    struct talker *talkers = service_alloc (call, MESSAGE_PEOPLE_MAX * sizeof *talkers);
    size_t count = message_gather (call, conversation, talkers), named = 0;
    for (size_t i = 0; i < count && named < TALK_LOGINS_COUNT_MAX; i++) {
        if ((talkers[i].left && !talk->pair) || !talkers[i].has_login || id_equal (&talkers[i].person, reader))
            continue;
        lens[named] = talkers[i].login.len;
        memcpy (logins[named++], talkers[i].login.data, talkers[i].login.len);
    }
    call->arena->used = mark; /* all who are in it are not worth the memory */
    talk->logins = service_alloc (call, TALK_LOGINS_COUNT_MAX * sizeof *talk->logins);
    for (size_t i = 0; i < named; i++)
        talk->logins[talk->logins_count++] = service_copy (call, bytes_of (logins[i], lens[i]));
}

static enum service_row list_row (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    const struct list_conversations_request *request = call->request;
    struct key key = key_entity (TABLE_CONVERSATION, id), row = key_pair (TABLE_TALKER, id, &list->reader);
    struct conversation conversation;
    struct talker caller;
    size_t count = list->reply.conversations_count, before = call->arena->used;
    if (count == list->page.limit)
        return SERVICE_ROW_FULL;
    if (!service_load (call, &key, &conversation_type, &conversation) ||
        !service_load (call, &row, &talker_type, &caller)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    /* Anybody can name a provider's id in a group. That does not make it a conversation of the desk. */
    bool is_of_desk = conversation.has_provider && id_equal (&conversation.provider, &list->reader);
    if (caller.left || (request->has_provider && !is_of_desk))
        return SERVICE_ROW_SKIPPED;
    struct talk *talk = &list->reply.conversations[count];
    uint64_t first = first_for (&conversation, &caller), seen = caller.read + 1 > first ? caller.read : first - 1;
    *talk = (struct talk){.conversation = *id,
        .pair = conversation.pair,
        .has_booking = conversation.has_booking,
        .booking = conversation.booking,
        .has_is_order = conversation.has_is_order,
        .is_order = conversation.is_order,
        .has_provider = conversation.has_provider,
        .provider = conversation.provider,
        .has_title = conversation.has_title,
        .title = conversation.title,
        .people = conversation.people,
        .unread = conversation.last > seen ? conversation.last - seen : 0,
        .changed_ms = conversation.changed_ms,
        .has_latest = conversation.last >= first};
    if (request->has_changed_since && talk->changed_ms < request->changed_since && talk->unread == 0)
        return SERVICE_ROW_SKIPPED;
    name_others (call, id, &list->reader, talk);
    talk->guest_name = message_booking_guest (call, &conversation, &(struct id){{0}});
    talk->has_guest_name = talk->guest_name.len > 0;
    if (talk->has_latest && !load (call, id, conversation.last, &talk->latest))
        return SERVICE_ROW_FULL;
    if (!service_page_room (&list->page, count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    list->reply.conversations_count++;
    return SERVICE_ROW_TAKEN;
}

void message_list_read (struct service_call *call)
{
    const struct list_conversations_request *request = call->request;
    struct listing list = {.reader = request->has_provider ? request->provider : call->principal.id};
    struct key prefix = key_entity (TABLE_PERSON_CONVERSATION, &list.reader);
    if (request->has_provider && service_is_local (call, &request->provider) &&
        !rights_answers_messages (call, &request->provider, false)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff read its messages; leave provider out to list yours", "provider");
        return;
    }
    if (!service_page_open (call, &list.page))
        return;
    list.reply.conversations = service_alloc (call, (list.page.limit + 1) * sizeof *list.reply.conversations);
    list.reply.page_token = service_list (call, &list.page, &prefix, true, list_row, &list);
    list.reply.has_page_token = list.reply.page_token.len > 0;
    service_reply_ok (call, &list_conversations_reply_type, &list.reply);
}
