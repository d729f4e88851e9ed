/* Readers of the feed that wait: each hears of what concerns it and of nothing else, misses nothing, and takes no other call's
 * place. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/events.h"
#include "test/support/shard_world.h"

#define WAIT_MS 10000
#define READERS_MAX 4096 /* shard_internal.h */

static struct shard_world world, *const w = &world;
static struct id offer;

static int set_up (void **state)
{
    (void) state;
    shard_world_init (w, &(struct shard_world_options){.founding_rules = RULES_NEWEST, .calls_max = 64});
    offer = shard_world_offer (w, 10000);
    shard_world_run (w, 700);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    shard_world_close (w);
    return 0;
}

static uint64_t watch_from (uint32_t node, const struct principal *who, struct bytes cursor, uint64_t deadline_ms)
{
    struct events_read_request request = {.about = offer,
        .has_customer = true,
        .customer = who->id,
        .has_cursor = cursor.len > 0,
        .cursor = cursor,
        .has_wait_ms = true,
        .wait_ms = WAIT_MS};
    return shard_world_call_by (w, node, METHOD_NUMBER_EVENTS_READ, who, NULL, &request, deadline_ms);
}

static uint64_t watch (uint32_t node, const struct principal *who)
{
    return watch_from (node, who, bytes_of (NULL, 0), 0);
}

static struct events_read_reply answer_of (uint64_t token)
{
    struct events_read_reply reply;
    shard_world_reply (w, shard_world_find (w, token), &events_read_reply_type, &reply);
    return reply;
}

static bool waits (uint64_t token)
{
    return shard_world_find (w, token)->state == CALL_WAITING;
}

static struct id book (uint32_t node, const struct principal *who)
{
    struct reserve_item item = world_item (&offer, 5, 1, 1);
    struct reserve_create_request request = {
        .reservation = world_id (&w->ids), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    uint64_t token = shard_world_call (w, node, METHOD_NUMBER_RESERVE_CREATE, who, NULL, &request);
    assert_int_equal (shard_world_wait (w, token)->status, STATUS_OK);
    return request.reservation;
}

static void test_shard_readers__hear_of_what_is_theirs (void **state)
{
    (void) state;
    uint32_t leader = shard_world_elect (w);
    struct principal ann = world_principal (7, ROLE_CUSTOMER), ben = world_principal (8, ROLE_CUSTOMER);
    uint64_t anns = watch (leader, &ann), bens = watch (leader, &ben);
    shard_world_run (w, 100);
    assert_true (waits (anns) && waits (bens));
    struct id reservation = book (leader, &ben);
    assert_true (waits (anns));
    assert_false (waits (bens)); /* with the very turn that answered the booking */
    struct events_read_reply reply = answer_of (bens);
    assert_int_equal (reply.events_count, 1);
    assert_true (id_equal (&reply.events[0].entity, &reservation));
    shard_world_run (w, WAIT_MS);
    assert_int_equal (answer_of (anns).events_count, 0);
}

/* The world fails a shard that asks for turns without end. */
static void test_shard_readers__leave_no_deadline_behind (void **state)
{
    (void) state;
    uint32_t leader = shard_world_elect (w);
    struct principal ann = world_principal (7, ROLE_CUSTOMER);
    uint64_t token = watch (leader, &ann);
    shard_world_run (w, 100);
    assert_true (waits (token));
    book (leader, &ann);
    assert_false (waits (token));
    shard_world_run (w, WAIT_MS + 1000);
    assert_int_equal (shard_world_leader (w), leader);
}

/* However much happens meanwhile, whoever waited in vain goes on behind it. */
static void test_shard_readers__an_empty_page_advances (void **state)
{
    (void) state;
    uint32_t leader = shard_world_elect (w);
    struct principal ann = world_principal (7, ROLE_CUSTOMER), ben = world_principal (8, ROLE_CUSTOMER);
    struct principal admin = world_admin ();
    uint64_t token = watch (leader, &ann);
    for (int i = 0; i < 50; i++)
        book (leader, &ben);
    shard_world_wait (w, token);
    uint8_t cursor[64];
    struct events_read_reply reply = answer_of (token);
    assert_int_equal (reply.events_count, 0);
    memcpy (cursor, reply.cursor.data, reply.cursor.len);
    struct events_read_request request = {.about = offer,
        .has_all = true,
        .all = true,
        .has_cursor = true,
        .cursor = bytes_of (cursor, reply.cursor.len)};
    token = shard_world_call (w, leader, METHOD_NUMBER_EVENTS_READ, &admin, NULL, &request);
    shard_world_wait (w, token);
    assert_int_equal (answer_of (token).events_count, 0);
}

static void test_shard_readers__a_dead_leader_costs_no_event (void **state)
{
    (void) state;
    uint32_t leader = shard_world_elect (w);
    struct principal ann = world_principal (7, ROLE_CUSTOMER);
    uint64_t token = watch (leader, &ann);
    book (leader, &ann);
    uint8_t cursor[64];
    struct events_read_reply reply = answer_of (token);
    size_t len = reply.cursor.len;
    memcpy (cursor, reply.cursor.data, len);
    struct id second = book (leader, &ann);
    shard_world_crash (w, leader);
    uint32_t next = shard_world_elect (w);
    assert_int_not_equal (next, leader);
    token = watch_from (next, &ann, bytes_of (cursor, len), 0);
    shard_world_wait (w, token);
    reply = answer_of (token);
    assert_int_equal (reply.events_count, 1);
    assert_true (id_equal (&reply.events[0].entity, &second));
}

static void test_shard_readers__end_with_the_leadership (void **state)
{
    (void) state;
    uint32_t leader = shard_world_elect (w);
    struct principal ann = world_principal (7, ROLE_CUSTOMER);
    uint64_t token = watch (leader, &ann);
    shard_world_run (w, 100);
    shard_world_event (w, leader, (struct shard_event){.type = SHARD_EVENT_TRANSFER});
    shard_world_run (w, 1000);
    assert_int_not_equal (shard_world_leader (w), leader);
    assert_false (waits (token));
    assert_int_equal (shard_world_find (w, token)->status, STATUS_UNAVAILABLE);
    assert_string_equal (shard_world_find (w, token)->reason, "NOT_LEADER");
}

/* Its state catches up with what the read asked for only when it leads no more. */
static void test_shard_readers__do_not_wait_at_a_former_leader (void **state)
{
    (void) state;
    uint32_t leader = shard_world_elect (w);
    struct principal ann = world_principal (7, ROLE_CUSTOMER), ben = world_principal (8, ROLE_CUSTOMER);
    struct reserve_item item = world_item (&offer, 5, 1, 1);
    struct reserve_create_request request = {
        .reservation = world_id (&w->ids), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    w->slow[leader] = true;
    shard_world_call (w, leader, METHOD_NUMBER_RESERVE_CREATE, &ben, NULL, &request);
    shard_world_run (w, 50);
    uint64_t token = watch (leader, &ann);
    shard_world_run (w, 50);
    w->no_links = true;
    shard_world_isolate (w, leader, true);
    shard_world_run (w, 3000);
    assert_int_not_equal (shard_world_status (w, leader).role, RAFT_LEADER);
    assert_true (waits (token));
    w->slow[leader] = false;
    assert_int_equal (shard_world_wait (w, token)->status, STATUS_OK);
    assert_int_equal (answer_of (token).events_count, 0);
    shard_world_settle (w);
}

static void test_shard_readers__answer_before_the_callers_deadline (void **state)
{
    (void) state;
    uint32_t leader = shard_world_elect (w);
    struct principal ann = world_principal (7, ROLE_CUSTOMER);
    uint64_t token = watch_from (leader, &ann, bytes_of (NULL, 0), shard_world_clock (w, leader) + 2000);
    shard_world_run (w, 1500);
    assert_true (waits (token));
    shard_world_run (w, 500);
    assert_int_equal (shard_world_find (w, token)->status, STATUS_OK);
}

/* 64 calls are all that this shard takes at once. */
static void test_shard_readers__take_no_place_from_others (void **state)
{
    (void) state;
    uint32_t leader = shard_world_elect (w);
    uint64_t first = 0, refused = 0;
    for (uint64_t i = 0; i <= READERS_MAX; i++) {
        struct principal who = world_principal (100 + i, ROLE_CUSTOMER);
        uint64_t token = watch (leader, &who);
        first = i == 0 ? token : first;
        if (i % 32 == 0)
            shard_world_run (w, 10);
        refused = token;
    }
    shard_world_run (w, 10);
    assert_int_equal (shard_world_find (w, refused)->status, STATUS_RESOURCE_EXHAUSTED);
    assert_string_equal (shard_world_find (w, refused)->reason, "TOO_MANY_READERS");
    assert_int_equal (shard_world_find (w, refused)->retry_after_ms, 1000);
    assert_int_equal (shard_world_status (w, leader).calls, 0);
    struct principal who = world_principal (100, ROLE_CUSTOMER);
    book (leader, &who);
    assert_false (waits (first));
    assert_true (waits (first + 1));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (test_shard_readers__hear_of_what_is_theirs, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_shard_readers__leave_no_deadline_behind, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_shard_readers__an_empty_page_advances, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_shard_readers__a_dead_leader_costs_no_event, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_shard_readers__end_with_the_leadership, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_shard_readers__do_not_wait_at_a_former_leader, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_shard_readers__answer_before_the_callers_deadline, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_shard_readers__take_no_place_from_others, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
