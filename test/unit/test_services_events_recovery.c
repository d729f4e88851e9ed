/* The numbers of events in a shard that was recovered, and so may have lost its last ones. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/events.h"
#include "schemas/runtime/feed_cursor.h"
#include "test/support/services_world.h"

static struct events_read_reply read_all (struct world *w)
{
    const struct principal admin = world_admin ();
    struct events_read_request request = {
        .about = id_make (0, WORLD_SHARD - 1, 0), .has_all = true, .all = true, .has_oldest = true, .oldest = true};
    struct events_read_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, &admin, &request), STATUS_OK);
    world_reply (w, &events_read_reply_type, &reply);
    return reply;
}

static void test_services_events_recovery__gives_no_new_event_the_number_of_a_lost_one (void **)
{
    static struct world w;
    static const struct services_recovery recovery = {.number = 1, .affected = {[WORLD_SHARD] = true}};
    world_init (&w);
    (void) world_provider (&w);
    w.config.recovery = &recovery;
    (void) world_provider (&w);

    const struct events_read_reply reply = read_all (&w);
    assert_int_equal (reply.events_count, 2);
    assert_int_equal (reply.events[0].seq, 1);
    assert_int_equal (reply.events[1].seq, (UINT64_C (1) << FEED_SEQ_BITS) + 2);
    world_close (&w);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_services_events_recovery__gives_no_new_event_the_number_of_a_lost_one),
    };
    return cmocka_run_group_tests (tests, nullptr, nullptr);
}
