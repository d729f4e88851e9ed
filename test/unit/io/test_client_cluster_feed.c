/* The cluster feed of libmaitre in cases that real nodes take a week or a disaster to reach: dropped events, and a
 * shard that stays unavailable. test/cluster/gateway/feed.mjs tests it on real nodes. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <maitre_feed.h>

#include "schemas/generated/events.h"
#include "schemas/runtime/feed_cursor.h"
#include "test/support/client_rig.h"

#define SHARDS 64
#define CLUSTER UINT64_MAX
#define PAGE_MAX 10

static struct {
    _Atomic uint64_t dropped, last; /* the events after `dropped` and up to `last` exist */
    _Atomic bool down;
} shards[SHARDS];
static uint64_t received[SHARDS];
static struct fake_node node;
static struct maitre *client;

/* events.Read as client/manual/developers/events.md describes it. A read that would wait is never answered. */
static void serve (struct fake_node *self, const struct fake_request *call, struct fake_answer *answer)
{
    static struct feed_event events[PAGE_MAX];
    static struct events_read_reply reply;
    static struct refusal refusal;
    struct events_read_request request;
    if (codec_decode (&events_read_request_type, call->body, CODEC_STRICT, NULL, &request, NULL) != STATUS_OK)
        abort ();
    uint32_t index = id_hash (&request.about) % SHARDS;
    uint64_t first = shards[index].dropped + 1, last = shards[index].last;
    struct feed_cursor at = {.shard = index + 1, .cluster = CLUSTER, .next = request.oldest ? first : last + 1};
    if (request.has_cursor && (!feed_cursor_read (request.cursor, &at) || at.cluster != CLUSTER))
        abort ();
    if (shards[index].down) {
        answer->header.status = STATUS_RESOURCE_EXHAUSTED;
    } else if (at.next < first) {
        at.next = first;
        refusal = (struct refusal){.has_cursor = true, .cursor = feed_cursor_write (at, self->storage)};
        answer->header = (struct reply_header){
            .status = STATUS_OUT_OF_RANGE, .has_reason = true, .reason = BYTES_LITERAL ("COMPACTED")};
        answer->type = &refusal_type;
        answer->value = &refusal;
    } else {
        reply = (struct events_read_reply){.events = events, .has_more = true};
        for (; at.next <= last && reply.events_count < request.limit; at.next++)
            events[reply.events_count++] = (struct feed_event){
                .seq = at.next, .at_ms = at.next, .kind = FEED_KIND_OFFER, .entity = request.about, .version = 1};
        reply.cursor = feed_cursor_write (at, self->storage);
        reply.more = at.next <= last;
        answer->silent = reply.events_count == 0 && request.wait_ms > 0;
        answer->type = &events_read_reply_type;
        answer->value = &reply;
    }
}

static int set_up (void **state)
{
    static const struct fake_node *const cluster[] = {&node};
    struct maitre_options options;
    (void) state;
    memset (shards, 0, sizeof shards);
    memset (received, 0, sizeof received);
    node = (struct fake_node){.cluster = cluster, .cluster_count = 1, .leader = 1, .shard_count = SHARDS};
    assert_true (fake_node_start (&node, serve, NULL));
    maitre_options_init (&options);
    options.attempt_ms = options.deadline_ms = 60000;
    client = client_of (&node, NULL, &options);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    assert_int_equal (maitre_outstanding (client), 0);
    maitre_destroy (&client);
    fake_node_stop (&node);
    return 0;
}

static struct maitre_cluster_feed *open_at (const char *cursor)
{
    struct maitre_cluster_feed_options options;
    struct maitre_cluster_feed *feed;
    maitre_cluster_feed_options_init (&options);
    options.cursor = cursor;
    options.oldest = true;
    options.limit = PAGE_MAX;
    assert_int_equal (maitre_cluster_feed_open (client, &options, &feed), MAITRE_OK);
    return feed;
}

static void receive (const struct maitre_page_event *one)
{
    assert_int_equal (one->event.seq, ++received[one->shard - 1]);
}

/* Reads while there is more; returns the status that ended it. */
static enum maitre_status drain (struct maitre_cluster_feed *feed, const struct maitre_page **page)
{
    enum maitre_status status;
    do {
        status = maitre_cluster_feed_read (feed, 0, page);
        for (size_t i = 0; status == MAITRE_OK && i < (*page)->events_count; i++)
            receive (&(*page)->events[i]);
    } while (status == MAITRE_OK && (*page)->more);
    return status;
}

static void assert_all_received (void)
{
    for (size_t i = 0; i < SHARDS; i++)
        assert_int_equal (received[i], shards[i].last);
}

static void test_client_cluster_feed__resumes_after_any_event_of_a_page (void **state)
{
    char cursor[1024] = "";
    (void) state;
    for (size_t i = 0; i < SHARDS; i++)
        shards[i].last = i == 40 ? 100 : i % 3;
    for (size_t round = 0, count = 1; count > 0; round++) {
        const struct maitre_page *page;
        struct maitre_cluster_feed *feed = open_at (round > 0 ? cursor : NULL);
        assert_int_equal (maitre_cluster_feed_read (feed, 0, &page), MAITRE_OK);
        count = page->events_count;
        assert_in_range (count, 0, PAGE_MAX);
        for (size_t i = 0; i < count && i <= round % PAGE_MAX; i++) {
            receive (&page->events[i]);
            snprintf (cursor, sizeof cursor, "%s", page->events[i].cursor);
        }
        maitre_cluster_feed_close (&feed);
    }
    assert_all_received ();
    assert_in_range (strlen (cursor), SHARDS, 100);
}

static void test_client_cluster_feed__dropped_events_are_reported_and_other_shards_lose_none (void **state)
{
    const struct maitre_page *page;
    struct maitre_cluster_feed *feed = open_at (NULL);
    (void) state;
    assert_int_equal (drain (feed, &page), MAITRE_OK);
    shards[3].last = shards[9].last = shards[20].last = 8;
    shards[3].dropped = shards[9].dropped = 5;
    struct maitre_cluster_feed *late = open_at (page->cursor);
    assert_int_equal (drain (late, &page), MAITRE_OUT_OF_RANGE);
    assert_string_equal (maitre_error (client)->reason, "COMPACTED");
    received[3] = received[9] = 5;
    maitre_cluster_feed_close (&feed);
    feed = open_at (page->cursor);
    assert_int_equal (drain (feed, &page), MAITRE_OK);
    assert_all_received ();
    maitre_cluster_feed_close (&feed);
    maitre_cluster_feed_close (&late);
}

static void test_client_cluster_feed__an_unavailable_shard_delays_only_its_own_events (void **state)
{
    const struct maitre_page *page;
    struct maitre_cluster_feed *feed = open_at (NULL);
    (void) state;
    shards[7].down = true;
    shards[7].last = shards[8].last = 2;
    assert_int_equal (drain (feed, &page), MAITRE_RESOURCE_EXHAUSTED); /* no cursor can be made yet */
    assert_int_equal (received[8], 0);
    shards[7].down = false;
    assert_int_equal (drain (feed, &page), MAITRE_OK);
    assert_all_received ();
    shards[7].down = true;
    shards[7].last = shards[8].last = 4;
    assert_int_equal (drain (feed, &page), MAITRE_RESOURCE_EXHAUSTED); /* never an empty page, as if all were read */
    assert_int_equal (received[8], 4);
    shards[7].down = false;
    assert_int_equal (drain (feed, &page), MAITRE_OK);
    assert_all_received ();
    maitre_cluster_feed_close (&feed);
}

static void close_on_page (
    struct maitre_cluster_feed *feed, const struct maitre_page *page, const struct maitre_error *error, void *user)
{
    assert_null (error);
    assert_int_equal (page->events_count, 1);
    assert_true (maitre_outstanding (client) > 0);
    maitre_cluster_feed_close (&feed);
    *(bool *) user = true;
}

static void test_client_cluster_feed__a_callback_closes_the_feed_while_other_shards_wait (void **state)
{
    const struct maitre_page *page;
    struct maitre_cluster_feed *feed = open_at (NULL);
    bool closed = false;
    (void) state;
    assert_int_equal (drain (feed, &page), MAITRE_OK);
    shards[SHARDS - 1].last = 1;
    assert_int_equal (maitre_cluster_feed_start (feed, 60000, close_on_page, &closed), MAITRE_OK);
    while (!closed)
        assert_true (maitre_process (client, -1) >= 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_client_cluster_feed__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (resumes_after_any_event_of_a_page),
        TEST (dropped_events_are_reported_and_other_shards_lose_none),
        TEST (an_unavailable_shard_delays_only_its_own_events),
        TEST (a_callback_closes_the_feed_while_other_shards_wait),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
