/* Which bookings a new calendar takes over, and which of their nights its portal may free. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/claims_rig.h"

static void test_adopt__a_portal_frees_no_night_of_a_guest_from_a_spreadsheet (void **state)
{
    (void) state;
    const struct id rooms = inn ("A");
    struct reserve_item item = world_item (&rooms, today + 1, 2, 1);
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &desk,
        &(struct reserve_create_request){.reservation = world_id (w),
            .mode = RESERVE_MODE_BOOK,
            .items = &item,
            .items_count = 1,
            .has_imported = true,
            .imported = true,
            .has_contact = true,
            .contact = {.has_name = true, .name = BYTES_LITERAL ("Ann Daly")}}));
    const struct id listing = connect_portal (&rooms, NULL);
    assert_changes (IMPORT (&listing, event ("x", BOOKED, 1, 3)), 0, 0, 0, 0);
    assert_changes (IMPORT (&listing, event ("x", BOOKED, 1, 4)), 0, 1, 0, 0);
    assert_changes (IMPORT (&listing, event ("x", BOOKED, 6, 8)), 0, 0, 0, 1);
    assert_string_equal (free_nights (&rooms), "1000110011");
    assert_string_equal (exported (&listing), "R1-4");
    assert_changes (import (&listing, NULL, 0), 0, 0, 0, 1);
    assert_int_equal (only_conflict ().kind, CALENDAR_CONFLICT_KIND_NOT_CANCELLED);
    assert_string_equal (free_nights (&rooms), "1000111111");
}

static void test_adopt__a_new_connection_recognises_each_guest (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), first = connect_portal (&rooms, NULL);
    (void) IMPORT (&first, event ("ann@one.test", BOOKED, 1, 3), event ("eve@one.test", BOOKED, 5, 6));
    const struct id ann = booking_from (1);
    assert_ok (move (&desk, &ann, &rooms, today + 1, 3));
    assert_ok (world_call (w, METHOD_NUMBER_CALENDAR_REMOVE, &admin, &(struct calendar_request){first}));
    const struct id second = connect_portal (&rooms, NULL);
    struct portal_event feed[] = {event ("bob@one.test", BOOKED, 1, 3), event ("ann@one.test", BOOKED, 1, 3),
        event ("eve@one.test", BOOKED, 7, 8)};
    assert_changes (import (&second, feed, 3), 1, 1, 0, 0);
    assert_changes (import (&second, feed + 1, 2), 0, 0, 1, 0);
    assert_int_equal (world_reservation (w, &ann).state, RESERVE_STATE_CONFIRMED);
    assert_string_equal (free_nights (&rooms), "2111222122");
}

static void disconnect (const struct id *listing)
{
    assert_ok (world_call (w, METHOD_NUMBER_CALENDAR_REMOVE, &admin, &(struct calendar_request){*listing}));
}

static struct id connect_link (const struct id *offer)
{
    struct calendar_add_request request = calendar_of (offer, NULL);
    request.url = BYTES_LITERAL ("https://one.test/feed.ics");
    assert_ok (world_call (w, METHOD_NUMBER_CALENDAR_ADD, &admin, &request));
    return request.calendar;
}

static void test_adopt__another_listing_of_the_portal_has_another_guest (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), first = connect_link (&rooms), second = connect_portal (&rooms, NULL);
    (void) IMPORT (&first, event ("ann@one.test", BOOKED, 1, 3));
    disconnect (&first);
    assert_changes (IMPORT (&second, event ("bob@one.test", BOOKED, 1, 3)), 1, 0, 0, 0);
}

static void test_adopt__a_stay_that_left_a_long_feed_meanwhile_is_a_conflict (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), first = connect_link (&rooms);
    struct portal_event feed[150];
    for (int i = 0; i < 150; i++)
        feed[i] = event (NULL, BOOKED, i / 2 + 1, i / 2 + 2 + i % 2);
    assert_ok (add_units (&rooms, "C"));
    assert_changes (import (&first, feed, 150), 150, 0, 0, 0);
    disconnect (&first);
    const struct id second = connect_link (&rooms);
    assert_changes (import (&second, feed, 149), 0, 0, 0, 1);
    assert_int_equal (only_conflict ().kind, CALENDAR_CONFLICT_KIND_NOT_CANCELLED);
}

static void test_adopt__the_desks_move_outlasts_a_new_link_that_is_empty_at_first (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), first = connect_link (&rooms), second = connect_portal (&rooms, NULL);
    (void) IMPORT (&first, event ("ann@one.test", BOOKED, 1, 3));
    const struct id ann = booking_from (1);
    assert_ok (move (&desk, &ann, &rooms, today + 5, 2));
    disconnect (&first);
    (void) import (&second, NULL, 0);
    assert_changes (IMPORT (&second, event ("ann@one.test", BOOKED, 1, 3)), 0, 0, 0, 1);
    assert_int_equal (only_conflict ().kind, CALENDAR_CONFLICT_KIND_CANCELLED_HERE);
}

static void test_adopt__a_guest_who_may_be_booked_already_keeps_a_room (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), listing = connect_portal (&rooms, "A");
    struct reserve_item item = world_item (&rooms, today + 1, 2, 1);
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &desk,
        &(struct reserve_create_request){.reservation = world_id (w),
            .mode = RESERVE_MODE_BOOK,
            .items = &item,
            .items_count = 1,
            .has_imported = true,
            .imported = true}));
    assert_changes (IMPORT (&listing, event ("x", BOOKED, 1, 3)), 0, 0, 0, 1);
    SOLD_OUT (rooms, today + 1);
    const struct id imported = booking_from (1);
    assert_ok (assign (&imported, "B"));
    assert_ok (assign (&imported, "A"));
    assert_changes (IMPORT (&listing, event ("x", BOOKED, 1, 3)), 0, 0, 0, 0);
    assert_string_equal (free_nights (&rooms), "2112222222");
}

static void test_adopt__a_portal_frees_no_night_that_the_desk_has_added (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), listing = connect_link (&rooms);
    (void) IMPORT (&listing, event ("x", BOOKED, 2, 4));
    const struct id guest = booking_from (2);
    assert_ok (move (&desk, &guest, &rooms, today + 2, 4));
    assert_changes (IMPORT (&listing, event ("x", BOOKED, 1, 4)), 0, 0, 0, 1);
    assert_string_equal (free_nights (&rooms), "1000001111");
    assert_string_equal (exported (&listing), "R4-6");
    assert_changes (import (&listing, NULL, 0), 0, 0, 0, 1);
}

static void test_adopt__tomorrows_guest_does_not_get_the_booking_of_one_who_is_here (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), listing = connect_link (&rooms);
    struct portal_event next = event ("bob", BOOKED, 1, 6);
    next.has_description = true;
    next.description = BYTES_LITERAL ("Bob");
    (void) IMPORT (&listing, event ("ann", BOOKED, 0, 4));
    const struct id ann = booking_from (0);
    assert_ok (attend (CHECK_IN, &desk, &ann));
    assert_changes (IMPORT (&listing, next), 1, 0, 0, 1);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_adopt__a_portal_frees_no_night_of_a_guest_from_a_spreadsheet),
        TEST (test_adopt__a_new_connection_recognises_each_guest),
        TEST (test_adopt__another_listing_of_the_portal_has_another_guest),
        TEST (test_adopt__a_stay_that_left_a_long_feed_meanwhile_is_a_conflict),
        TEST (test_adopt__the_desks_move_outlasts_a_new_link_that_is_empty_at_first),
        TEST (test_adopt__a_guest_who_may_be_booked_already_keeps_a_room),
        TEST (test_adopt__a_portal_frees_no_night_that_the_desk_has_added),
        TEST (test_adopt__tomorrows_guest_does_not_get_the_booking_of_one_who_is_here),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
