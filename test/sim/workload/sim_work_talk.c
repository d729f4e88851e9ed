/* A conversation on each shard: three who stay in it, one who leaves, and a stranger. Every message is there once, in the order in
 * which it was answered, the same for every reader at every replica, and nobody else ever reads one.
 */
#include "test/sim/workload/sim_work.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/generated/message.h"

#define LEAVER 3 /* of WORK_CUSTOMERS; who comes after him is a stranger */
#define LIMIT_MAX 12

struct text {
    size_t request; /* place + 1 of who wrote it; 0: not seen */
    uint64_t at_ms;
};

struct work_talk {
    struct id id;
    struct text *texts; /* by number - 1 */
    size_t texts_size;
    uint64_t last; /* the highest number that anybody knows */
    uint64_t read[WORK_CUSTOMERS];
    bool leaving, left;
};

static struct work_talk *talk_of (uint32_t shard)
{
    struct sim_work *work = work_of ();
    if (!work->talks)
        work->talks = calloc (FLEET_SHARDS_MAX, sizeof *work->talks);
    maitre_assert (work->talks != NULL);
    return &work->talks[shard];
}

static struct principal person (uint64_t customer)
{
    return (struct principal){
        .id = id_make (1, 1, 100 + customer), .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
}

/* ---- asking ---- */

static size_t start (uint32_t shard)
{
    struct work_talk *talk = talk_of (shard);
    struct principal who = {.id = id_make (1, 1, 99), .kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_CUSTOMER};
    struct new_talker people[LEAVER + 1];
    for (uint64_t i = 0; i <= LEAVER; i++)
        people[i] = (struct new_talker){.has_person = true, .person = person (i).id};
    talk->id = work_new_id (shard);
    struct start_conversation_request value = {.conversation = talk->id, .people = people, .people_count = LEAVER + 1};
    return work_request_new (WORK_TALK_START, shard, 0, &who, &value);
}

static size_t write_text (uint32_t shard, uint64_t customer)
{
    struct sim_work *work = work_of ();
    struct work_talk *talk = talk_of (shard);
    struct principal who = person (customer);
    char text[24];
    snprintf (text, sizeof text, "%zu", work->requests_count + 1);
    struct send_message_request value = {.conversation = talk->id, .text = bytes_text (text)};
    size_t place = work_request_new (WORK_TALK_SEND, shard, 0, &who, &value);
    work->requests[place - 1].behind = talk->last;
    return place;
}

static size_t look (uint32_t shard, uint64_t customer)
{
    struct work_talk *talk = talk_of (shard);
    struct principal who = person (customer);
    struct read_messages_request value = {.conversation = talk->id,
        .has_after = sim_chance (2),
        .after = sim_below (talk->last + 1),
        .has_limit = true,
        .limit = sim_between (1, LIMIT_MAX)};
    size_t place = work_request_new (WORK_TALK_READ, shard, 0, &who, &value);
    work_of ()->requests[place - 1].customer = customer;
    return place;
}

static size_t mark_read (uint32_t shard, uint64_t customer)
{
    struct work_talk *talk = talk_of (shard);
    struct principal who = person (customer);
    struct ack_messages_request value = {.conversation = talk->id, .read = sim_below (talk->last + 1)};
    size_t place = work_request_new (WORK_TALK_ACK, shard, 0, &who, &value);
    work_of ()->requests[place - 1].customer = customer;
    return place;
}

static size_t leave (uint32_t shard)
{
    struct work_talk *talk = talk_of (shard);
    struct principal who = person (LEAVER);
    struct leave_conversation_request value = {.conversation = talk->id};
    talk->leaving = true;
    return work_request_new (WORK_TALK_LEAVE, shard, 0, &who, &value);
}

size_t work_talk_ask (uint32_t shard)
{
    struct work_shard *self = &work_of ()->shards[shard];
    struct work_talk *talk = talk_of (shard);
    if (!self->talk)
        return self->talk_request ? self->talk_request : (self->talk_request = start (shard));
    if (!talk->leaving && sim_chance (20))
        return leave (shard);
    if (sim_chance (2))
        return look (shard, sim_below (WORK_CUSTOMERS));
    uint64_t customer = sim_below (LEAVER);
    return sim_chance (4) ? mark_read (shard, customer) : write_text (shard, customer);
}

void work_talk_noted (uint64_t token)
{
    struct work_attempt *attempt = &work_of ()->attempts[token - 1];
    const struct work_request *request = &work_of ()->requests[attempt->request - 1];
    const struct work_talk *talk = talk_of (request->shard);
    attempt->must = talk->last;
    attempt->sure = talk->read[request->customer];
    attempt->moves = request->customer > LEAVER || (request->customer == LEAVER && talk->left);
}

/* ---- answers ---- */

/* Under this number is that request's text, for ever; and each text has one number. */
static void note_text (uint32_t shard, uint64_t number, size_t place, uint64_t at_ms)
{
    struct sim_work *work = work_of ();
    struct work_talk *talk = talk_of (shard);
    struct work_request *request = place > 0 && place <= work->requests_count ? &work->requests[place - 1] : NULL;
    while (talk->texts_size < number) {
        size_t size = talk->texts_size == 0 ? 256 : talk->texts_size * 2;
        talk->texts = realloc (talk->texts, size * sizeof *talk->texts);
        maitre_assert (talk->texts != NULL);
        memset (talk->texts + talk->texts_size, 0, (size - talk->texts_size) * sizeof *talk->texts);
        talk->texts_size = size;
    }
    struct text *text = &talk->texts[number - 1];
    if (request == NULL || request->act != WORK_TALK_SEND || request->shard != shard)
        sim_fail ("shard %u: message %lu was written by nobody", shard, (unsigned long) number);
    if (text->request != 0 && (text->request != place || text->at_ms != at_ms))
        sim_fail ("shard %u: message %lu was another one before", shard, (unsigned long) number);
    if (request->number != 0 && request->number != number)
        sim_fail ("shard %u: one message has the numbers %lu and %lu", shard, (unsigned long) request->number,
            (unsigned long) number);
    if (request->fenced || (request->settled && request->verdict != STATUS_OK))
        sim_fail ("shard %u: message %lu was refused, and is there", shard, (unsigned long) number);
    if (number <= request->behind)
        sim_fail ("shard %u: message %lu stands before one that was there when it was written", shard,
            (unsigned long) number);
    *text = (struct text){place, at_ms};
    request->number = number;
    talk->last = number > talk->last ? number : talk->last;
}

void work_talk_settled (size_t place, const struct sim_answer *answer)
{
    struct work_request *request = &work_of ()->requests[place - 1];
    struct work_shard *shard = &work_of ()->shards[request->shard];
    struct work_talk *talk = talk_of (request->shard);
    struct send_message_reply sent;
    struct ack_messages_reply marked;
    if (answer->status != STATUS_OK) {
        if (answer->status != STATUS_ABORTED) /* given up, whether or not the one who asked has heard it */
            sim_fail ("shard %u: who is in a conversation is refused: %s", request->shard, answer->reason);
        if (shard->talk_request == place)
            shard->talk_request = 0; /* it begins anew */
    } else if (request->act == WORK_TALK_START) {
        shard->talk = shard->talk || shard->talk_request == place;
    } else if (request->act == WORK_TALK_LEAVE) {
        talk->left = true;
    } else if (request->act == WORK_TALK_SEND) {
        if (codec_decode (&send_message_reply_type, answer->body, CODEC_STRICT, NULL, &sent, NULL) != STATUS_OK)
            sim_fail ("a reply to message.Send does not decode");
        note_text (request->shard, sent.number, place, sent.at_ms);
    } else {
        if (codec_decode (&ack_messages_reply_type, answer->body, CODEC_STRICT, NULL, &marked, NULL) != STATUS_OK)
            sim_fail ("a reply to message.Ack does not decode");
        if (marked.read > talk->read[request->customer])
            talk->read[request->customer] = marked.read;
    }
}

/* What is not there any more was old enough to go. */
static void check_first (uint32_t shard, uint64_t first)
{
    const struct work_talk *talk = talk_of (shard);
    for (uint64_t number = first; number > 1; number--) {
        const struct text *text = number - 2 < talk->texts_size ? &talk->texts[number - 2] : NULL;
        if (text == NULL || text->request == 0)
            continue;
        if (text->at_ms + FLEET_MESSAGE_TTL_MS > history_of (shard)->log_time_ms)
            sim_fail ("shard %u: message %lu has left before its time", shard, (unsigned long) number - 1);
        return;
    }
}

static void check_page (
    const struct work_attempt *attempt, const struct work_request *request, const struct read_messages_reply *page)
{
    struct read_messages_request asked;
    bool decodes = codec_decode (&read_messages_request_type, bytes_of (request->body, request->body_len), CODEC_STRICT,
                       NULL, &asked, NULL) == STATUS_OK;
    maitre_assert (decodes);
    if (page->last < attempt->must || page->read < attempt->sure)
        sim_fail ("shard %u: a reader is shown %lu messages, %lu of them read, and there were %lu and %lu",
            request->shard, (unsigned long) page->last, (unsigned long) page->read, (unsigned long) attempt->must,
            (unsigned long) attempt->sure);
    uint64_t there = page->last + 1 - page->first, next = page->last + 1 - (there < asked.limit ? there : asked.limit);
    if (asked.has_after) {
        next = asked.after + 1 > page->first ? asked.after + 1 : page->first;
        there = page->last + 1 - next;
    }
    if (page->messages_count != (there < asked.limit ? there : asked.limit))
        sim_fail (
            "shard %u: a page has %zu messages of %lu", request->shard, page->messages_count, (unsigned long) there);
    check_first (request->shard, page->first);
    for (size_t i = 0; i < page->messages_count; i++, next++) {
        const struct message *message = &page->messages[i];
        char text[24] = "";
        if (message->number != next || message->text.len >= sizeof text)
            sim_fail ("shard %u: message %lu stands where %lu should", request->shard, (unsigned long) message->number,
                (unsigned long) next);
        memcpy (text, message->text.data, message->text.len);
        note_text (request->shard, next, (size_t) strtoul (text, NULL, 10), message->at_ms);
    }
}

void work_talk_answered (
    const struct work_attempt *attempt, const struct work_request *request, const struct sim_answer *answer)
{
    static uint64_t memory[1024];
    const struct work_talk *talk = talk_of (request->shard);
    struct read_messages_reply page;
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    if (answer->status != STATUS_OK) {
        if (request->customer < LEAVER || (request->customer == LEAVER && !talk->leaving))
            sim_fail ("shard %u: who is in a conversation may not read it: %s", request->shard, answer->reason);
        return;
    }
    if (attempt->moves != 0)
        sim_fail ("shard %u: a conversation is read by somebody who is not in it", request->shard);
    if (codec_decode (&read_messages_reply_type, answer->body, CODEC_STRICT, &arena, &page, NULL) != STATUS_OK)
        sim_fail ("a reply to message.Read does not decode");
    check_page (attempt, request, &page);
}
