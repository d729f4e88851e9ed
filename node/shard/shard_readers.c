/* Readers of the feed that wait for the next event.
 *
 * A read that found nothing is parked here with the one id that it watches. Each new event is decoded once, and its few ids are
 * looked up among those watched: a thousand readers who wait for something else cost a booking nothing. Parked readers have
 * slots of their own, so that they take none from other calls.
 */
#include <stdlib.h>

#include "node/shard/shard_tasks.h"

#define ANSWER_MS 250 /* before the caller's own deadline, so that the empty page still reaches it */

struct reader {
    bool parked;
    bool due;          /* is among shard_readers.due */
    uint32_t next;     /* free list, or the chain of its id; index + 1, 0 ends */
    uint64_t until_ms; /* then it gets an empty page */
    struct services_watch watch;
    struct shard_call call; /* body points into memory */
    uint8_t *memory;
    size_t memory_size;
};

static uint32_t *chain_of (struct shard_readers *readers, const struct id *id)
{
    return &readers->chains[bytes_get_u32 (id->b + ID_SIZE - 4) % READERS_CHAINS];
}

static void unlink_reader (struct shard_readers *readers, struct reader *reader)
{
    uint32_t number = (uint32_t) (reader - readers->slots) + 1, *at = chain_of (readers, &reader->watch.id);
    while (*at != number) {
        maitre_assert (*at != 0); /* it is in the chain */
        at = &readers->slots[*at - 1].next;
    }
    *at = reader->next;
}

static void remove_reader (struct shard_readers *readers, struct reader *reader)
{
    maitre_assert (reader->parked);
    unlink_reader (readers, reader);
    reader->parked = false;
    reader->next = readers->free;
    readers->free = (uint32_t) (reader - readers->slots) + 1;
    readers->count--;
}

/* False: there are as many as may be, or no memory. */
static bool make_room (struct shard_readers *readers)
{
    if (readers->free != 0)
        return true;
    uint32_t size = readers->size == 0 ? 16 : readers->size * 2;
    if (size > SHARD_READERS_MAX)
        return false;
    struct reader *slots = realloc (readers->slots, size * sizeof *slots);
    if (slots == NULL)
        return false;
    readers->slots = slots;
    uint32_t *due = realloc (readers->due, size * sizeof *due);
    if (due == NULL)
        return false;
    readers->due = due;
    for (uint32_t i = size; i > readers->size; i--) {
        slots[i - 1] = (struct reader){.next = readers->free};
        readers->free = i;
    }
    readers->size = size;
    return true;
}

static bool keep_body (struct reader *reader, struct bytes body)
{
    if (body.len > reader->memory_size) {
        uint8_t *memory = realloc (reader->memory, body.len);
        if (memory == NULL)
            return false;
        reader->memory = memory;
        reader->memory_size = body.len;
    }
    memcpy (reader->memory, body.data, body.len);
    return true;
}

/* Reads on for it; it stays parked when there is still nothing and it may wait. */
static void serve (struct shard *self, struct reader *reader)
{
    struct services_reply reply = {.status = STATUS_OK};
    if (reader->watch.wait_ms > 0) /* what is left, in case it is queued and parked again */
        reader->watch.wait_ms = reader->until_ms > self->now_ms ? reader->until_ms - self->now_ms : 0;
    if (shard_budget_read (self, &reader->call, &reader->watch, NULL, &reply)) {
        if (reply.watch.wait_ms > 0) {
            reader->watch.next = reply.watch.next;
            return;
        }
        shard_calls_reply (self, reader->call.token, &reply);
    }
    remove_reader (&self->readers, reader);
}

bool shard_readers_park (
    struct shard *self, const struct shard_call *call, const struct services_watch *watch, uint64_t index)
{
    struct shard_readers *readers = &self->readers;
    maitre_assert (watch->wait_ms > 0);
    maitre_assert (call->prepared.len == 0 && call->logged_body.len == 0);
    if (!make_room (readers))
        return false;
    struct reader *reader = &readers->slots[readers->free - 1];
    if (!keep_body (reader, call->body))
        return false;
    uint32_t number = readers->free, *chain = chain_of (readers, &watch->id);
    readers->free = reader->next;
    if (readers->count++ == 0)
        readers->seen = watch->next - 1; /* before, there was nobody to compare with */
    reader->parked = true;
    reader->due = false;
    reader->call = *call;
    reader->call.body.data = reader->memory;
    reader->watch = *watch;
    reader->until_ms = self->now_ms + watch->wait_ms;
    if (call->deadline_ms != 0 && call->deadline_ms < reader->until_ms + ANSWER_MS)
        reader->until_ms = call->deadline_ms > self->now_ms + ANSWER_MS ? call->deadline_ms - ANSWER_MS : self->now_ms;
    if (reader->until_ms < readers->until_ms)
        readers->until_ms = reader->until_ms;
    reader->next = *chain;
    *chain = number;
    if (index < self->applied) /* the events since then may have been compared without it */
        serve (self, reader);
    return true;
}

static void note_due (struct shard_readers *readers, const struct services_event *event, const struct id *id)
{
    for (uint32_t at = *chain_of (readers, id); at != 0; at = readers->slots[at - 1].next) {
        struct reader *reader = &readers->slots[at - 1];
        if (reader->due || event->seq < reader->watch.next || (reader->watch.kinds & event->kind_bit) == 0 ||
            !id_equal (&reader->watch.id, id))
            continue;
        reader->due = true;
        reader->watch.next = event->seq; /* what came before was none of its */
        readers->due[readers->due_count++] = at;
    }
}

void shard_readers_wake (struct shard *self)
{
    static const struct id anything = {{0}};
    struct shard_readers *readers = &self->readers;
    if (readers->count == 0)
        return;
    readers->due_count = 0;
    for (;;) {
        struct services_event event;
        if (!shard_task_event (self, readers->seen + 1, &event))
            break;
        readers->seen = event.seq;
        note_due (readers, &event, &anything);
        for (size_t i = 0; i < event.ids_count; i++)
            note_due (readers, &event, &event.ids[i]);
    }
    for (uint32_t i = 0; i < readers->due_count; i++) {
        struct reader *reader = &readers->slots[readers->due[i] - 1];
        reader->due = false;
        serve (self, reader);
    }
}

void shard_readers_expire (struct shard *self)
{
    struct shard_readers *readers = &self->readers;
    /* Also without readers: a deadline that is left in the past would keep the node from ever sleeping. */
    if (self->now_ms < readers->until_ms)
        return;
    readers->until_ms = UINT64_MAX;
    uint32_t left = readers->count;
    for (uint32_t i = 0; left > 0; i++) {
        struct reader *reader = &readers->slots[i];
        if (!reader->parked)
            continue;
        left--;
        if (self->now_ms < reader->until_ms) {
            readers->until_ms = reader->until_ms < readers->until_ms ? reader->until_ms : readers->until_ms;
            continue;
        }
        reader->watch.wait_ms = 0;
        reader->watch.next = readers->seen + 1 + PLANTED (FEED_WAIT_SKIPS); /* all up to there was compared */
        serve (self, reader);
        maitre_assert (!reader->parked);
    }
}

void shard_readers_leadership_lost (struct shard *self)
{
    struct shard_readers *readers = &self->readers;
    for (uint32_t i = 0; readers->count > 0; i++) {
        if (!readers->slots[i].parked)
            continue;
        uint64_t token = readers->slots[i].call.token;
        remove_reader (readers, &readers->slots[i]);
        shard_calls_refuse_not_leader (self, token);
    }
    readers->until_ms = UINT64_MAX;
}

void shard_readers_close (struct shard *self)
{
    struct shard_readers *readers = &self->readers;
    for (uint32_t i = 0; i < readers->size; i++)
        free (readers->slots[i].memory);
    free (readers->slots);
    free (readers->due);
}

void shard_readers_check (const struct shard *self)
{
    const struct shard_readers *readers = &self->readers;
    uint32_t parked = 0, linked = 0;
    for (uint32_t i = 0; i < readers->size; i++) {
        const struct reader *reader = &readers->slots[i];
        parked += reader->parked;
        maitre_assert (!reader->parked || reader->until_ms >= readers->until_ms);
        maitre_assert (!reader->due);
    }
    for (uint32_t i = 0; parked > 0 && i < READERS_CHAINS; i++)
        for (uint32_t at = readers->chains[i]; at != 0; at = readers->slots[at - 1].next, linked++)
            maitre_assert (readers->slots[at - 1].parked);
    maitre_assert (parked == readers->count);
    maitre_assert (linked == parked);
    maitre_assert (parked == 0 || self->status.role == RAFT_LEADER);
}
