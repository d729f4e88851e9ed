/* What a backup has of bookings over two shards, each saved at a moment of its own, is made even after a restore. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/two_shards.h"

/* All news of one shard to the other, and the answers back. */
static void exchange (struct world *from, struct world *to)
{
    struct txn_place place = {0};
    struct txn_follow_reply reply;
    struct txn_ask ask;
    uint64_t heard;
    uint32_t told;
    while (machine_rules (&from->state)
               ->txn_news (&from->config, &from->state, to->config.shard, &place, &heard, &told, &arena, &ask)) {
        assert_int_equal (deliver (to, &ask), STATUS_OK);
        world_reply (to, &txn_follow_reply_type, &reply);
        if (reply.news_count == 0)
            continue;
        ask = txn_pass_on (from->config.shard, reply.news, reply.news_count, &arena);
        assert_int_equal (deliver (from, &ask), STATUS_OK);
    }
}

/* Both shards come from a backup. */
static void restore (void)
{
    machine_rules (&w->state)->restored (&w->config, &w->state, 1, &arena);
    machine_rules (&o->state)->restored (&o->config, &o->state, 1, &arena);
    exchange (w, o);
    exchange (o, w);
}

static void test_services_restored__a_backup_that_has_one_side_alone_is_made_even (void **state)
{
    (void) state;
    struct id part, id = make (RESERVE_MODE_BOOK, &part);
    struct txn_ask up = txn_give_up (&w->config, &part, 1, 1, &arena);
    assert_int_equal (deliver (o, &up), STATUS_OK); /* as if it had been saved before */
    restore ();
    assert_int_equal (world_reservation (w, &id).items_count, 2);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CONFIRMED);
    assert_int_equal (taken (o, &music), 1);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK);
    exchange (w, o);
    assert_int_equal (taken (o, &music), 0);
}

static void test_services_restored__what_somebody_else_has_by_now_is_withdrawn (void **state)
{
    (void) state;
    struct id part, id = make (RESERVE_MODE_BOOK, &part);
    struct txn_ask up = txn_give_up (&w->config, &part, 1, 1, &arena);
    assert_int_equal (deliver (o, &up), STATUS_OK);
    world_take (o, &bob, RESERVE_MODE_BOOK, &music, 1, 1);
    restore ();
    assert_int_equal (world_reservation (w, &id).items_count, 1);
    assert_int_equal (world_reservation (w, &id).withdrawn_count, 1);
    assert_int_equal (taken (o, &music), 1);
}

static void test_services_restored__a_part_without_a_whole_ends (void **state)
{
    (void) state;
    struct reserve_item items[2] = {{.offer = hall, .first = 2}, {.offer = music, .first = 2}};
    struct reserve_create_request request = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = items, .items_count = 2};
    struct id call = world_id (w);
    struct txn_ask ask = prepare (&request, &call, 2);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &call, &request, vote ()), STATUS_OK);
    tell (w, o);
    assert_int_equal (taken_at (o, &music, 2), 1);
    struct key key = key_entity (TABLE_RESERVATION, &request.reservation);
    w->unchecked = true; /* its counters are not taken along */
    state_remove (&w->state, key_of (&key));
    restore ();
    assert_int_equal (world_reservation (o, &ask.about).state, RESERVE_STATE_CANCELLED);
    assert_int_equal (taken_at (o, &music, 2), 0);
}

static void test_services_restored__a_backup_with_an_older_whole_ends_with_it (void **state)
{
    (void) state;
    static uint8_t before[4096];
    struct id part, id = make (RESERVE_MODE_HOLD, &part);
    struct key key = key_entity (TABLE_RESERVATION, &id);
    struct bytes row;
    assert_true (state_get (&w->state, key_of (&key), &row));
    struct bytes held = bytes_of (before, row.len);
    memcpy (before, row.data, row.len);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CONFIRMED);
    w->unchecked = true; /* its counters are not taken along */
    state_put (&w->state, key_of (&key), held);
    restore ();
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CONFIRMED);
    struct txn_news released = {
        .to = part, .from = id, .version = 2, .has_state = true, .state = RESERVE_STATE_RELEASED};
    struct txn_ask ask = txn_pass_on (2, &released, 1, &arena);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CANCELLED);
    assert_int_equal (taken (o, &music), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_restored__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_backup_that_has_one_side_alone_is_made_even),
        TEST (what_somebody_else_has_by_now_is_withdrawn),
        TEST (a_part_without_a_whole_ends),
        TEST (a_backup_with_an_older_whole_ends_with_it),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
