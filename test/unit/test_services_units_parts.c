/* A part that is prepared for another shard has its unit from the entry that prepares it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/units.h"
#include "test/support/two_shards.h"

/* The other shard's offer gets the units A and B. A is blocked in bucket 3 and B in bucket 1. */
static int setup_units (void **state)
{
    setup (state);
    struct principal admin = world_admin ();
    struct new_unit units[] = {{.name = BYTES_LITERAL ("A")}, {.name = BYTES_LITERAL ("B")}};
    struct units_add_request add = {.offer = music, .units = units, .units_count = 2};
    assert_int_equal (world_call (o, METHOD_NUMBER_UNITS_ADD, &admin, &add), STATUS_OK);
    for (size_t i = 0; i < 2; i++) {
        struct units_block_request block = {
            .offer = music, .unit = units[i].name, .first = i == 0 ? 3 : 1, .reason = BYTES_LITERAL ("Repair")};
        assert_int_equal (world_call (o, METHOD_NUMBER_UNITS_BLOCK, &admin, &block), STATUS_OK);
    }
    return 0;
}

static enum status book_there (uint64_t first, uint64_t count)
{
    struct reserve_item item = world_item (&music, first, count, 1);
    return world_reserve (o, &bob, RESERVE_MODE_BOOK, &item, 1, NULL);
}

static void test_units_parts__a_prepared_part_keeps_its_unit_until_it_is_given_up (void **state)
{
    (void) state;
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
    struct id id = world_id (w);
    items[1] = world_item (&music, 1, 3, 1);
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_FAILED_PRECONDITION);
    assert_string_equal (o->reply.reason, "SOLD_OUT");

    items[1].count = 2;
    ask = prepare (&request, &id, 2);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (book_there (2, 2), STATUS_OK);
    assert_int_equal (book_there (1, 1), STATUS_ABORTED);
    struct txn_ask up = txn_give_up (&w->config, &ask.about, 2, 2, &arena);
    assert_int_equal (deliver (o, &up), STATUS_OK);
    assert_int_equal (book_there (1, 2), STATUS_OK);
}

static void test_units_parts__a_move_keeps_the_old_and_the_new_unit_until_it_is_decided (void **state)
{
    (void) state;
    struct id part, whole = make (RESERVE_MODE_BOOK, &part), id = world_id (w);
    uint64_t version;
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).assignments[0].units[0].data[0], 'A');
    struct reserve_item items[] = {{.offer = hall, .first = 1}, world_item (&music, 3, 2, 1)};
    struct reserve_move_request move = {.reservation = whole, .items = items, .items_count = 2};
    struct txn_ask ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &move, &id, 2, &version);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    struct bytes votes = vote_on (version);
    assert_int_equal (world_reservation (o, &part).assignments_count, 2);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &id, &move, votes), STATUS_OK);
    tell (w, o);
    struct reservation moved = world_reservation (o, &part);
    assert_int_equal (moved.assignments_count, 1);
    assert_int_equal (moved.assignments[0].units[0].data[0], 'B');
    assert_int_equal (book_there (1, 2), STATUS_OK);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_units_parts__a_prepared_part_keeps_its_unit_until_it_is_given_up, setup_units, teardown),
        cmocka_unit_test_setup_teardown (
            test_units_parts__a_move_keeps_the_old_and_the_new_unit_until_it_is_decided, setup_units, teardown),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
