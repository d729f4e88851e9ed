/* Writes behind a new feed while one shard stays unavailable.
 * test/cluster/tools/library_api.c tests feeds on real nodes. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <maitre_feed.h>
#include <maitred.h>

#include "schemas/generated/events.h"
#include "schemas/runtime/feed_cursor.h"
#include "test/support/client_rig.h"

static _Atomic bool down;
static _Atomic uint32_t writes;
static struct fake_node node;
static struct maitre *client;
static struct maitre_feed *feed;

static void serve (struct fake_node *self, const struct fake_request *call, struct fake_answer *answer)
{
    static struct events_read_reply reply;
    if (!bytes_equal (call->header.method, BYTES_LITERAL ("events.Read"))) {
        writes++;
        fake_node_friendly (self, call, answer);
    } else if (down) {
        answer->header.status = STATUS_UNAVAILABLE;
    } else {
        reply.cursor = feed_cursor_write ((struct feed_cursor){.shard = 1, .next = 1}, self->storage);
        answer->type = &events_read_reply_type;
        answer->value = &reply;
    }
}

static int set_up (void **state)
{
    static const struct fake_node *const cluster[] = {&node};
    (void) state;
    node = (struct fake_node){.cluster = cluster, .cluster_count = 1, .leader = 1};
    assert_true (fake_node_start (&node, serve, NULL));
    client = client_of (&node, NULL, NULL);
    assert_int_equal (maitre_connect (client, 0), MAITRE_OK);
    down = true;
    writes = 0;
    return (int) maitre_feed_open (client, &(struct maitre_feed_options){.shard = 1}, &feed);
}

static int tear_down (void **state)
{
    (void) state;
    maitre_feed_close (&feed);
    maitre_destroy (&client);
    fake_node_stop (&node);
    return 0;
}

static enum maitre_status write_to (const char *method, uint32_t shard, uint32_t deadline_ms)
{
    struct maitre_call_options options = {.deadline_ms = deadline_ms};
    struct id id = id_make (1, shard - 1, 1);
    memcpy (options.request_id.b, id.b, sizeof id.b);
    return maitre_call (client, method, no_fields, &options, NULL);
}

/* Books an offer of shard 2 and one of the given shard. */
static void book_pair (struct maitre *handle, uint32_t shard, struct maitre_bytes note)
{
    struct maitred_reserve_item items[2] = {{.first = 1}, {.first = 1}};
    struct id offers[2] = {id_make (1, 1, 1), id_make (1, shard - 1, 2)};
    for (size_t i = 0; i < 2; i++)
        memcpy (items[i].offer.b, offers[i].b, sizeof offers[i].b);
    struct maitred_reserve_create_request request = {
        .mode = MAITRED_RESERVE_MODE_BOOK, .items = items, .items_count = 2, .note = note};
    uint32_t before = writes;
    assert_int_not_equal (maitred_reserve_create (handle, &request, NULL, NULL), MAITRE_INVALID_ARGUMENT);
    assert_true (writes > before);
}

static void test_client_origin__holds_a_write_to_its_shard_until_the_feed_is_closed (void **state)
{
    (void) state;
    assert_int_equal (write_to ("reserve.Create", 1, 100), MAITRE_UNAVAILABLE);
    assert_false (maitre_error (client)->maybe_applied);
    assert_int_equal (writes, 0);
    maitre_feed_close (&feed);
    assert_int_equal (write_to ("reserve.Create", 1, 0), MAITRE_OK);
}

static void test_client_origin__lets_other_shards_work_and_reports_the_gap (void **state)
{
    const struct maitre_event *event;
    (void) state;
    book_pair (client, 1, maitre_text (NULL));
    down = false;
    assert_int_equal (maitre_feed_next (feed, 10000, &event), MAITRE_OUT_OF_RANGE);
    assert_true (maitre_failed_with (client, "COMPACTED"));
}

static void test_client_origin__ignores_writes_that_cannot_reach_its_shard (void **state)
{
    const struct maitre_event *event;
    (void) state;
    book_pair (client, 2, maitre_text (NULL));
    assert_int_equal (write_to ("order.Place", 2, 0), MAITRE_UNIMPLEMENTED); /* the answer of this node */
    assert_int_equal (maitre_feed_next (feed, 10, &event), MAITRE_DEADLINE_EXCEEDED);
    assert_true (maitre_error (client)->retryable);
    down = false;
    for (int i = 0; i < 1000 && maitre_error (client)->retryable; i++)
        assert_int_equal (maitre_feed_next (feed, 10, &event), MAITRE_DEADLINE_EXCEEDED);
    assert_false (maitre_error (client)->retryable);
    assert_int_equal (maitre_feed_next (feed, 10, &event), MAITRE_DEADLINE_EXCEEDED);
}

static void test_client_origin__a_timeout_says_that_no_node_answered (void **state)
{
    const struct maitre_event *event;
    struct maitre_feed *resumed;
    struct fake_node dead = {0};
    (void) state;
    assert_true (fake_node_start (&dead, serve, NULL));
    struct fake_node address = dead;
    fake_node_stop (&dead);
    struct maitre *alone = client_of (&address, NULL, NULL);
    struct maitre_feed_options options = {.shard = 1, .kinds = MAITRE_RESERVATION_CHANGED};
    options.cursor.len = feed_cursor_write ((struct feed_cursor){.shard = 1, .next = 1}, options.cursor.data).len;
    assert_int_equal (maitre_feed_open (alone, &options, &resumed), MAITRE_INVALID_ARGUMENT);
    assert_non_null (strstr (maitre_error (alone)->message, "1 <<"));
    options.kinds = 1 << MAITRE_RESERVATION_CHANGED;
    assert_int_equal (maitre_feed_open (alone, &options, &resumed), MAITRE_OK);
    assert_int_equal (maitre_feed_next (resumed, 10, &event), MAITRE_DEADLINE_EXCEEDED);
    assert_true (maitre_failed_with (alone, "NO_EVENT") && maitre_error (alone)->retryable);
    assert_non_null (strstr (maitre_error (alone)->message, "no node answered"));
    maitre_feed_close (&resumed);
    maitre_destroy (&alone);
}

static void await_retryable (bool wanted)
{
    const struct maitre_event *event;
    for (int i = 0; i < 500 && maitre_error (client)->retryable != wanted; i++)
        assert_int_equal (maitre_feed_next (feed, 10, &event), MAITRE_DEADLINE_EXCEEDED);
    assert_int_equal (maitre_error (client)->retryable, wanted);
}

static void test_client_origin__a_resumed_feed_reports_each_outage (void **state)
{
    struct maitre_feed_options options = {.shard = 1};
    (void) state;
    options.cursor.len = feed_cursor_write ((struct feed_cursor){.shard = 1, .next = 1}, options.cursor.data).len;
    maitre_feed_close (&feed);
    assert_int_equal (maitre_feed_open (client, &options, &feed), MAITRE_OK);
    for (int i = 0; i < 4; i++) {
        down = i % 2 == 0;
        await_retryable (down);
    }
}

static void test_client_origin__a_program_books_with_an_empty_field_of_a_constant_row (void **state)
{
    static const char row[] = ";Ann Daly;;2\t\t,\n";
    (void) state;
    for (size_t at = 0; at < sizeof row; at++)
        if (strchr (";\t,\n", row[at]) != NULL)
            book_pair (client, 2, (struct maitre_bytes){row + at, 0});
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_client_origin__holds_a_write_to_its_shard_until_the_feed_is_closed, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_client_origin__lets_other_shards_work_and_reports_the_gap, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_client_origin__ignores_writes_that_cannot_reach_its_shard, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_client_origin__a_timeout_says_that_no_node_answered, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_client_origin__a_program_books_with_an_empty_field_of_a_constant_row, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_client_origin__a_resumed_feed_reports_each_outage, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
