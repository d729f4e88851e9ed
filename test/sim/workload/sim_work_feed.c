/* The feed of each shard, read on and on by somebody who may see everything: without a gap, the same at every replica and from
 * every place, never behind what was known before it was asked, and with every acknowledged booking and order in it.
 */
#include "test/sim/workload/sim_work.h"

#include <stdlib.h>
#include <string.h>

#include "schemas/generated/common.h"
#include "schemas/generated/events.h"
#include "schemas/runtime/checksum.h"

#define LIMIT_MAX 12

struct place {
    uint8_t cursor[EVENT_CURSOR_LEN_MAX];
    size_t len;
    uint64_t next; /* event; 0: not known, behind a cut */
};

struct work_feed {
    bool open;        /* it was read once, */
    size_t since;     /* when there were so many things */
    uint64_t attempt; /* the read under way */
    struct place end, old, asked;
    uint64_t limit;
    uint64_t *hashes; /* by number - 1, 0: not seen */
    size_t hashes_size;
    uint64_t last;          /* the highest seen by anybody */
    uint64_t counted, made; /* events 1 .. counted have been seen, and so many bookings and orders begin in them */
    uint64_t must_last, must_made; /* what was known when the read was asked */
};

static struct work_feed *feed_of (uint32_t shard)
{
    struct sim_work *work = work_of ();
    if (!work->feeds)
        work->feeds = calloc (FLEET_SHARDS_MAX, sizeof *work->feeds);
    maitre_assert (work->feeds != NULL);
    return &work->feeds[shard];
}

/* Bookings and orders that were acknowledged, of those that were first asked for once the feed was there: a shard may begin
 * under the rules of an older release. */
static uint64_t count_made (uint32_t shard)
{
    const struct sim_work *work = work_of ();
    const struct work_feed *feed = feed_of (shard);
    uint64_t made = 0;
    for (size_t i = feed->since; feed->open && i < work->things_count; i++)
        made += work->things[i].shard == shard && work->things[i].created;
    return made;
}

static bool is_counted (const struct work_feed *feed, const struct id *entity)
{
    const struct sim_work *work = work_of ();
    for (size_t i = work->things_count; i > feed->since; i--)
        if (id_equal (&work->things[i - 1].id, entity))
            return true;
    return false;
}

size_t work_feed_ask (uint32_t shard)
{
    struct sim_work *work = work_of ();
    struct work_feed *feed = feed_of (shard);
    struct principal who = work_admin ();
    if (feed->attempt != 0 && work->attempts[feed->attempt - 1].pending)
        return 0;
    feed->asked = feed->old.len > 0 && sim_chance (4) ? feed->old : feed->end;
    feed->limit = sim_between (1, LIMIT_MAX);
    struct events_read_request value = {
        .about = id_make (0, shard - 1, 0),
        .has_all = true,
        .all = true,
        .has_cursor = feed->asked.len > 0,
        .cursor = bytes_of (feed->asked.cursor, feed->asked.len),
        .has_oldest = true,
        .oldest = true,
        .has_limit = true,
        .limit = feed->limit,
        .has_wait_ms = sim_chance (2),
        .wait_ms = sim_between (1, 1000),
    };
    feed->attempt = 0;
    return work_request_new (WORK_FEED, shard, 0, &who, &value);
}

void work_feed_noted (uint64_t token)
{
    struct sim_work *work = work_of ();
    uint32_t shard = work->requests[work->attempts[token - 1].request - 1].shard;
    struct work_feed *feed = feed_of (shard);
    feed->attempt = token;
    feed->must_last = feed->last;
    feed->must_made = count_made (shard);
}

static void take_place (struct place *place, struct bytes cursor, uint64_t next)
{
    place->len = cursor.len;
    place->next = next;
    memcpy (place->cursor, cursor.data, cursor.len);
}

static uint64_t *hash_of (struct work_feed *feed, uint64_t seq)
{
    size_t size = feed->hashes_size == 0 ? 256 : feed->hashes_size;
    while (size < seq)
        size *= 2;
    if (size > feed->hashes_size) {
        feed->hashes = realloc (feed->hashes, size * sizeof *feed->hashes);
        maitre_assert (feed->hashes != NULL);
        memset (feed->hashes + feed->hashes_size, 0, (size - feed->hashes_size) * sizeof *feed->hashes);
        feed->hashes_size = size;
    }
    return &feed->hashes[seq - 1];
}

static void check_event (uint32_t shard, struct work_feed *feed, const struct feed_event *event)
{
    uint8_t encoded[FEED_EVENT_ENCODED_MAX];
    size_t len;
    struct feed_event same = *event;
    if (event->kind == FEED_KIND_WORK && event->has_first) /* how the frozen rules of version 3 show it */
        same.kind = FEED_KIND_SOLD;
    if (codec_encode (&feed_event_type, &same, encoded, sizeof encoded, &len) != STATUS_OK)
        sim_fail ("shard %u: event %lu does not encode", shard, (unsigned long) event->seq);
    uint64_t hash = checksum64 (event->seq, bytes_of (encoded, len)) | 1, *seen = hash_of (feed, event->seq);
    if (*seen != 0 && *seen != hash)
        sim_fail ("shard %u: event %lu was another one before", shard, (unsigned long) event->seq);
    *seen = hash;
    feed->last = event->seq > feed->last ? event->seq : feed->last;
    if (event->seq == feed->counted + 1) {
        feed->counted++;
        feed->made += event->version == 1 && is_counted (feed, &event->entity);
    }
}

static void check_page (uint32_t shard, struct work_feed *feed, const struct events_read_reply *page)
{
    uint64_t next = feed->asked.next;
    for (size_t i = 0; i < page->events_count; i++) {
        uint64_t seq = page->events[i].seq;
        if (seq == 0 || (next != 0 && seq != next))
            sim_fail ("shard %u: the feed goes on with event %lu, and %lu was next", shard, (unsigned long) seq,
                (unsigned long) next);
        next = seq + 1;
        check_event (shard, feed, &page->events[i]);
    }
    if (page->events_count < feed->limit && next != 0 && next <= feed->must_last)
        sim_fail ("shard %u: the feed ends before event %lu, and %lu had been read before it was asked", shard,
            (unsigned long) next, (unsigned long) feed->must_last);
    bool whole = feed->counted == feed->last; /* nothing had left before it was read */
    if (whole && page->events_count < feed->limit && next == feed->last + 1 && feed->made < feed->must_made)
        sim_fail ("shard %u: %lu bookings and orders were acknowledged, and the feed knows %lu", shard,
            (unsigned long) feed->must_made, (unsigned long) feed->made);
    if (sim_chance (3))
        take_place (&feed->old, page->cursor, next);
    if (feed->asked.next == feed->end.next)
        take_place (&feed->end, page->cursor, next);
}

void work_feed_answered (const struct work_request *request, const struct sim_answer *answer)
{
    static uint64_t memory[(LIMIT_MAX * (sizeof (struct feed_event) + FEED_EVENT_ARENA_MAX)) / 8 + 64];
    struct work_feed *feed = feed_of (request->shard);
    struct arena arena;
    struct events_read_reply page;
    struct refusal refusal;
    arena_init (&arena, memory, sizeof memory);
    if (answer->status == STATUS_OK) {
        if (codec_decode (&events_read_reply_type, answer->body, CODEC_STRICT, &arena, &page, NULL) != STATUS_OK)
            sim_fail ("a reply to events.Read does not decode");
        if (!feed->open)
            feed->since = work_of ()->things_count;
        feed->open = true;
        check_page (request->shard, feed, &page);
        return;
    }
    if (answer->reason == NULL || strcmp (answer->reason, "COMPACTED") != 0 ||
        codec_decode (&refusal_type, answer->body, CODEC_STRICT, &arena, &refusal, NULL) != STATUS_OK ||
        !refusal.has_cursor)
        sim_fail ("shard %u: the cursor of a feed is answered %s %s", request->shard, status_name (answer->status),
            answer->reason);
    feed->old.len = 0;
    take_place (&feed->end, refusal.cursor, 0);
}
