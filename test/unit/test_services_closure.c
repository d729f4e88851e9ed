/* Closures of single units, and closures that move bookings. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/venue_rig.h"

#define SET(field, value) .has_##field = true, .field = (value)
#define UNIT(name) SET (units, &BYTES_LITERAL (name)), .units_count = 1
#define NIGHTS(first, count)                                                                                           \
    .starts_ms = 1000 * second_at (first, 0), .ends_ms = 1000 * second_at ((first) + (count), 0)
#define CLOSE(...) close_as_previewed ((struct closure_request){.provider = hotel, __VA_ARGS__})

static struct id twin, grand; /* a and b; g */

static int setup_rooms (void **state)
{
    (void) setup (state);
    twin = venue (OFFER_KIND_ROOM, 1440, 2);
    grand = venue (OFFER_KIND_ROOM, 1440, 1);
    assert_ok (PATCH (grand, SET (price_minor, 900)));
    assert_ok (add_units (&twin, "ab"));
    return add_units (&grand, "g") != STATUS_OK;
}

static struct closure_reply close_as_previewed (struct closure_request request)
{
    struct closure_reply reply;
    uint64_t outcomes[8] = {0};
    assert_ok (world_read (w, METHOD_NUMBER_CATALOG_PREVIEW_CLOSE, &desk, &request));
    world_reply (w, &closure_reply_type, &reply);
    const size_t count = reply.bookings_count;
    assert_in_range (count, 0, 8);
    for (size_t i = 0; i < count; i++)
        outcomes[i] = reply.bookings[i].outcome;
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk, &request));
    world_reply (w, &closure_reply_type, &reply);
    assert_int_equal (reply.bookings_count, count);
    for (size_t i = 0; i < count; i++)
        assert_int_equal (reply.bookings[i].outcome, outcomes[i]);
    return reply;
}

static struct id stay_in (const char *unit, uint64_t first, uint64_t count)
{
    const struct id id = book (&alice, &twin, first, count);
    assert_ok (assign (&id, unit));
    return id;
}

static void test_closure__a_burst_pipe_moves_upgrades_and_cancels (void **state)
{
    (void) state;
    const struct id moved = stay_in ("a", TUESDAY, 1), upgraded = stay_in ("a", TUESDAY + 1, 1),
                    cancelled = stay_in ("a", TUESDAY + 2, 1), neighbour = stay_in ("b", TUESDAY + 1, 2);
    struct id late;
    (void) book (&bob, &grand, TUESDAY + 2, 1);
    const struct closure_reply reply = CLOSE (NIGHTS (TUESDAY, 4), UNIT ("a"), SET (move, true));
    assert_int_equal (reply.bookings_count, 3);
    assert_int_equal (reply.bookings[1].outcome, CLOSURE_OUTCOME_MOVED);
    assert_int_equal (reply.bookings[1].moved_to.data[0], 'g');
    assert_int_equal (reply.bookings[2].outcome, CLOSURE_OUTCOME_CANCELLED);
    assert_true (reply.bookings[2].no_email);
    assert_false (reply.has_still_open);
    assert_int_equal (unit_of (&moved), 'b');
    assert_int_equal (unit_of (&neighbour), 'b');
    assert_int_equal (world_reservation (w, &upgraded).total_minor, 500);
    assert_int_equal (world_reservation (w, &cancelled).state, RESERVE_STATE_CANCELLED);
    assert_int_equal (world_reservation (w, &cancelled).fee_minor, 0);
    assert_int_not_equal (try_book (&twin, TUESDAY + 2, 1, &late), STATUS_OK);
    assert_int_equal (CLOSE (NIGHTS (TUESDAY, 5), UNIT ("a")).bookings_count, 0);
    assert_refused (block (&twin, "a", TUESDAY + 4, 1), REFUSED, "BLOCK_OVERLAPS");
}

static void test_closure__a_group_loses_only_the_closed_room (void **state)
{
    (void) state;
    const struct reserve_item item = world_item (&twin, TUESDAY, 2, 2);
    const struct id group = book_items (&alice, &item, 1);
    assert_int_equal (CLOSE (NIGHTS (TUESDAY, 1), UNIT ("a")).bookings->outcome, CLOSURE_OUTCOME_SHORTENED);
    assert_int_equal (world_reservation (w, &group).total_minor, 1000);
    assert_int_equal (unit_of (&group), 'b');
}

static void test_closure__a_guest_in_the_house_is_kept_and_the_rest_is_blocked (void **state)
{
    (void) state;
    const struct id guest = stay_in ("a", today, 2);
    (void) stay_in ("b", today, 2);
    assert_ok (attend (CHECK_IN, &desk, &guest));
    const struct closure_reply reply = CLOSE (NIGHTS (today, 4), UNIT ("a"));
    assert_int_equal (reply.kept, 1);
    assert_int_equal (reply.still_open_count, 1);
    assert_refused (block (&twin, "a", today + 2, 1), REFUSED, "BLOCK_OVERLAPS");
    assert_false (CLOSE (NIGHTS (today, 4), UNIT ("a"), SET (move, true)).has_still_open);
    assert_int_equal (world_reservation (w, &guest).stage, RESERVE_STAGE_CHECKED_IN);
}

static void test_closure__a_closed_type_upgrades_but_never_downgrades (void **state)
{
    (void) state;
    const struct id first = stay_in ("a", TUESDAY, 1), second = stay_in ("b", TUESDAY, 2),
                    rich = book (&bob, &grand, TUESDAY + 7, 1);
    const struct closure_request request = {
        .provider = hotel, NIGHTS (TUESDAY, 1), SET (offers, &twin), .offers_count = 1, SET (move, true)};
    assert_int_equal (close_as_previewed (request).bookings_count, 2);
    assert_int_equal (world_reservation (w, &first).state + world_reservation (w, &second).state,
        RESERVE_STATE_CONFIRMED + RESERVE_STATE_CANCELLED);
    assert_int_equal (close_as_previewed (request).bookings_count, 0);
    (void) CLOSE (NIGHTS (TUESDAY + 7, 1), UNIT ("g"), SET (move, true));
    assert_int_equal (world_reservation (w, &rich).state, RESERVE_STATE_CANCELLED);
}

static void test_closure__only_the_whole_business_includes_its_rooms (void **state)
{
    (void) state;
    const struct id stay = stay_in ("a", TUESDAY, 1);
    assert_int_equal (CLOSE (NIGHTS (TUESDAY, 1)).bookings_count, 0);
    assert_int_equal (CLOSE (NIGHTS (TUESDAY, 1), SET (all_offers, true)).bookings_count, 1);
    assert_int_equal (world_reservation (w, &stay).state, RESERVE_STATE_CANCELLED);
}

static void test_closure__a_player_is_told_of_another_court (void **state)
{
    (void) state;
    struct id game;
    assert_ok (book_unit (&alice, world_item (&courts, half_at (TUESDAY, 18), 2, 1), BYTES_LITERAL ("1"), &game));
    const uint64_t version = world_reservation (w, &game).version;
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk,
                        &(struct closure_request){hotel, NIGHTS (TUESDAY, 1), UNIT ("1"), SET (only_if_empty, true)}),
        REFUSED, "IN_USE");
    assert_int_equal (unit_of (&game), '1');
    assert_int_equal (CLOSE (NIGHTS (TUESDAY, 1), UNIT ("1")).bookings->outcome, CLOSURE_OUTCOME_MOVED);
    assert_int_equal (unit_of (&game), '2');
    assert_int_equal (world_reservation (w, &game).version, version + 1);
    struct events_read_reply feed;
    const struct events_read_request read = {.about = game, SET (oldest, true)};
    assert_ok (world_read (w, METHOD_NUMBER_EVENTS_READ, &admin, &read));
    world_reply (w, method_by_number (METHOD_NUMBER_EVENTS_READ)->reply, &feed);
    assert_false (feed.events[0].new_unit);
    assert_true (feed.events[feed.events_count - 1].new_unit);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (test_closure__a_burst_pipe_moves_upgrades_and_cancels, setup_rooms, teardown),
        cmocka_unit_test_setup_teardown (test_closure__a_group_loses_only_the_closed_room, setup_rooms, teardown),
        cmocka_unit_test_setup_teardown (
            test_closure__a_guest_in_the_house_is_kept_and_the_rest_is_blocked, setup_rooms, teardown),
        cmocka_unit_test_setup_teardown (
            test_closure__a_closed_type_upgrades_but_never_downgrades, setup_rooms, teardown),
        cmocka_unit_test_setup_teardown (
            test_closure__only_the_whole_business_includes_its_rooms, setup_rooms, teardown),
        cmocka_unit_test_setup_teardown (test_closure__a_player_is_told_of_another_court, setup_rooms, teardown),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
