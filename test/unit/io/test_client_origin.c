/* Writes behind a new feed while one shard stays unavailable.
 * test/cluster/tools/library_api.c tests feeds on real nodes. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <maitre_feed.h>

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

static enum maitre_status write_to (uint32_t shard, uint32_t deadline_ms)
{
    struct maitre_call_options options = {.deadline_ms = deadline_ms};
    struct id id = id_make (1, shard - 1, 1);
    memcpy (options.request_id.b, id.b, sizeof id.b);
    return maitre_call (client, "reserve.Create", no_fields, &options, NULL);
}

static void test_client_origin__holds_a_write_to_its_shard_until_the_feed_is_closed (void **state)
{
    (void) state;
    assert_int_equal (write_to (1, 100), MAITRE_UNAVAILABLE);
    assert_false (maitre_error (client)->maybe_applied);
    assert_int_equal (writes, 0);
    maitre_feed_close (&feed);
    assert_int_equal (write_to (1, 0), MAITRE_OK);
}

static void test_client_origin__lets_other_shards_work_and_reports_the_gap (void **state)
{
    const struct maitre_event *event;
    (void) state;
    assert_int_equal (write_to (2, 0), MAITRE_OK);
    down = false;
    assert_int_equal (maitre_feed_next (feed, 10000, &event), MAITRE_OUT_OF_RANGE);
    assert_true (maitre_failed_with (client, "COMPACTED"));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_client_origin__holds_a_write_to_its_shard_until_the_feed_is_closed, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_client_origin__lets_other_shards_work_and_reports_the_gap, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
