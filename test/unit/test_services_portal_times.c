/* A portal's events take a hall at their own times. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/claims_rig.h"

static void test_claims__events_without_a_booking_take_their_hours (void **state)
{
    (void) state;
    const struct id hall = day_hall (10, 18), hourly = hourly_hall (), listing = connect_portal (&hall, NULL);
    (void) IMPORT (&listing, tentative (party_at (BOOKED, TUESDAY, 19, 22)), party_at (BLOCKED, TUESDAY + 2, 19, 22));
    SOLD_OUT (hourly, hour_at (TUESDAY, 20));
    SOLD_OUT (hourly, hour_at (TUESDAY + 2, 20));
    (void) book (&bob, &hourly, hour_at (TUESDAY, 22), 1);
}

static void test_claims__a_morning_event_takes_the_hire_that_it_overlaps (void **state)
{
    (void) state;
    const struct id hall = day_hall (12, 34), listing = connect_portal (&hall, NULL);
    assert_changes (IMPORT (&listing, party_at (BOOKED, TUESDAY, 8, 11)), 1, 0, 0, 0);
    SOLD_OUT (hall, TUESDAY - 1);
    (void) book (&bob, &hall, TUESDAY, 1);
}

static void test_claims__an_unbooked_event_keeps_its_hours_after_midnight (void **state)
{
    (void) state;
    const struct id hall = day_hall (12, 34), hourly = hourly_hall (), listing = connect_portal (&hall, NULL);
    (void) book (&bob, &hourly, hour_at (TUESDAY, 13), 1);
    assert_changes (IMPORT (&listing, party_at (BOOKED, TUESDAY + 1, 4, 9)), 0, 0, 0, 1);
    w->now_ms = second_at (TUESDAY + 1, 1) * 1000;
    (void) IMPORT (&listing, party_at (BOOKED, TUESDAY + 1, 4, 9));
    SOLD_OUT (hourly, hour_at (TUESDAY + 1, 5));
}

static void test_claims__a_clash_of_hours_is_one_conflict (void **state)
{
    (void) state;
    const struct id hall = day_hall (10, 18), hourly = hourly_hall (), listing = connect_portal (&hall, NULL);
    const struct id direct = book (&bob, &hourly, hour_at (TUESDAY, 20), 1);
    assert_int_equal (IMPORT (&listing, party_at (BOOKED, TUESDAY, 17, 22)).booked, 1);
    assert_int_equal (listed_conflicts (false), 0);
    assert_int_equal (listed_conflicts (true), 1);
    assert_ok (world_resolve (w, CANCEL, &desk, &direct));
    (void) IMPORT (&listing, party_at (BOOKED, TUESDAY, 17, 22));
    assert_int_equal (listed_conflicts (true), 0);
}

static void test_claims__a_clash_in_a_named_hall_is_listed_by_its_name (void **state)
{
    (void) state;
    const struct id hourly = venue (OFFER_KIND_HALL, 60, 1);
    struct conflicts_reply reply;
    assert_ok (add_units (&hourly, "H"));
    const struct id hall = day_hall (10, 18), listing = connect_portal (&hall, NULL);
    (void) book (&bob, &hourly, hour_at (TUESDAY, 20), 1);
    (void) IMPORT (&listing, party_at (BOOKED, TUESDAY, 17, 22));
    assert_ok (world_read (w, METHOD_NUMBER_CATALOG_CONFLICTS, &desk, &(struct conflicts_request){.provider = hotel}));
    world_reply (w, &conflicts_reply_type, &reply);
    assert_int_equal (reply.conflicts_count, 1);
    assert_true (bytes_equal (reply.conflicts->name, BYTES_LITERAL ("H")));
}

static void test_claims__a_dropped_event_that_is_kept_closes_its_portal (void **state)
{
    (void) state;
    const struct id hall = day_hall (12, 34), listing = connect_portal (&hall, NULL);
    assert_ok (take_with (&hall, "H",
        (struct resource_use){
            .has_after_minutes = true, .after_minutes = 60, .has_day_period = true, .day_period = {720, 2040}}));
    (void) IMPORT (&listing, party_at (BOOKED, today + 3, 10, 12), event ("x", BOOKED, 8, 9));
    const struct id party = booking_from (3);
    assert_null (strstr (exported (&listing), "N2-"));
    (void) IMPORT (&listing, event ("x", BOOKED, 8, 9));
    assert_ok (attend (REINSTATE, &desk, &party));
    assert_non_null (strstr (exported (&listing), "N2-3 R3-4"));
}

static void test_claims__a_reinstated_event_takes_its_hours_again (void **state)
{
    (void) state;
    const struct id hall = day_hall (10, 18), hourly = hourly_hall (), listing = connect_portal (&hall, NULL);
    (void) IMPORT (&listing, party_at (BOOKED, TUESDAY, 16, 21));
    const struct id party = booking_from ((int) (TUESDAY - today));
    assert_ok (world_call (w, METHOD_NUMBER_CALENDAR_REMOVE, &admin, &(struct calendar_request){listing}));
    assert_ok (world_resolve (w, CANCEL, &desk, &party));
    assert_int_equal (world_bucket (w, &hourly, hour_at (TUESDAY, 20)).free, 1);
    assert_ok (attend (REINSTATE, &desk, &party));
    SOLD_OUT (hourly, hour_at (TUESDAY, 20));
}

static void test_claims__a_new_zone_moves_no_booking_onto_an_event (void **state)
{
    (void) state;
    const struct id hall = day_hall (10, 12), hourly = hourly_hall (), listing = connect_portal (&hall, NULL);
    const struct time_zone dubai = {.name = BYTES_LITERAL ("Asia/Dubai"), .offset_s = 14400};
    (void) book (&bob, &hourly, hour_at (TUESDAY, 21), 1);
    (void) IMPORT (&listing, tentative (party_at (BOOKED, TUESDAY, 19, 21)));
    assert_refused (
        PATCH_CLUB (.has_zone = true, .zone = dubai, .has_bookings_keep = true, .bookings_keep = ZONE_KEEP_LOCAL_TIME),
        REFUSED, "RESOURCE_CLASH");
}

static void test_claims__the_times_of_an_event_count_against_its_own_offer (void **state)
{
    (void) state;
    const struct id hall = day_hall (10, 18), listing = connect_portal (&hall, NULL);
    struct portal_event party = party_at (BOOKED, TUESDAY, 20, 9);
    party.departure++;
    (void) IMPORT (&listing, party);
    assert_int_equal (world_bucket (w, &hall, TUESDAY + 1).free, 1);
    assert_ok (take_with (&hall, "H", (struct resource_use){.after_minutes = 180, .day_period = {600, 1080}}));
    SOLD_OUT (hall, TUESDAY + 1);
    assert_int_equal (IMPORT (&listing, party, party_at (BOOKED, TUESDAY + 1, 7, 12)).booked, 1);
    assert_int_equal (listed_conflicts (true), 1);
    struct conflicts_reply reply;
    assert_ok (world_read (w, METHOD_NUMBER_CATALOG_CONFLICTS, &desk, &(struct conflicts_request){.provider = hotel}));
    world_reply (w, &conflicts_reply_type, &reply);
    assert_int_equal (reply.conflicts_count, 1);
}

static void test_claims__a_tentative_party_keeps_its_small_hours (void **state)
{
    (void) state;
    const struct id hall = day_hall (10, 18), hourly = hourly_hall (), listing = connect_portal (&hall, NULL);
    struct portal_event party = tentative (party_at (BOOKED, TUESDAY, 17, 4));
    party.departure++;
    w->now_ms = second_at (TUESDAY + 1, 0.5) * 1000;
    (void) IMPORT (&listing, party);
    SOLD_OUT (hourly, hour_at (TUESDAY + 1, 2));
}

static void test_claims__an_events_times_go_with_its_booking (void **state)
{
    (void) state;
    const struct id hall = day_hall (10, 18), hourly = hourly_hall (), listing = connect_portal (&hall, NULL);
    const struct id barn = day_hall (10, 18), barn_hourly = hourly_hall ();
    assert_ok (take_with (&barn, "B", (struct resource_use){.day_period = {600, 1080}}));
    assert_ok (take (&barn_hourly, "B"));
    struct portal_event shown = party_at (BOOKED, TUESDAY, 16, 23);
    shown.has_uid = true;
    shown.uid = BYTES_LITERAL ("x");
    (void) IMPORT (&listing, shown);
    const struct id party = booking_from ((int) (TUESDAY - today)),
                    hire = book (&bob, &barn_hourly, hour_at (TUESDAY, 21), 1);
    assert_refused (move (&desk, &party, &barn, TUESDAY, 1), REFUSED, "SOLD_OUT");
    assert_ok (world_resolve (w, CANCEL, &desk, &hire));
    assert_ok (move (&desk, &party, &barn, TUESDAY, 1));
    (void) book (&bob, &hourly, hour_at (TUESDAY, 21), 1);
    (void) book (&bob, &barn, TUESDAY + 1, 1);
    for (int is_moved = 0; is_moved < 2; is_moved++, shown.arrival++, shown.departure++) {
        assert_changes (IMPORT (&listing, shown), 0, 0, 0, is_moved);
        assert_int_equal (listed_conflicts (true), is_moved);
        SOLD_OUT (barn_hourly, hour_at (TUESDAY, 21));
    }
    assert_changes (import (&listing, NULL, 0), 0, 0, 1, 0);
    (void) book (&bob, &barn_hourly, hour_at (TUESDAY, 21), 1);
    assert_refused (attend (REINSTATE, &desk, &party), REFUSED, "SOLD_OUT");
}

static void test_claims__an_event_is_not_assigned_to_a_hall_whose_evening_is_sold (void **state)
{
    (void) state;
    const struct id halls = venue (OFFER_KIND_HALL, 1440, 2);
    assert_ok (PATCH (halls, .has_use = true, .use = {.has_day_period = true, .day_period = {600, 1080}}));
    assert_ok (add_units (&halls, "EH"));
    const struct id hourly = hourly_hall (), listing = connect_portal (&halls, "E");
    (void) IMPORT (&listing, party_at (BOOKED, TUESDAY, 16, 23));
    const struct id party = booking_from ((int) (TUESDAY - today));
    (void) book (&bob, &hourly, hour_at (TUESDAY, 21), 1);
    assert_int_equal (assign (&party, "H"), REFUSED);
}

static void test_claims__hours_that_are_only_shown_as_taken_are_a_party (void **state)
{
    (void) state;
    const struct id hall = day_hall (10, 18), hourly = hourly_hall (), listing = connect_portal (&hall, NULL);
    struct portal_event fair = party_at (CLOSED, TUESDAY + 4, 9, 22);
    fair.departure++;
    (void) import (&listing, NULL, 0);
    (void) book (&alice, &hall, TUESDAY, 1);
    assert_changes (IMPORT (&listing, party_at (CLOSED, TUESDAY, 19, 22), party_at (CLOSED, TUESDAY + 2, 19, 22), fair),
        2, 0, 0, 1);
    for (uint64_t day = TUESDAY; day <= TUESDAY + 4; day += 2)
        SOLD_OUT (hourly, hour_at (day, 20));
}

static void test_claims__an_event_is_not_reinstated_into_the_next_days_hire (void **state)
{
    (void) state;
    const struct id hall = day_hall (10, 18), listing = connect_portal (&hall, NULL);
    struct portal_event shown = party_at (BOOKED, TUESDAY, 17, 9);
    shown.departure++;
    (void) hourly_hall ();
    (void) IMPORT (&listing, shown);
    const struct id party = booking_from ((int) (TUESDAY - today));
    (void) import (&listing, NULL, 0);
    assert_ok (take_with (&hall, "H", (struct resource_use){.day_period = {420, 1080}}));
    (void) book (&bob, &hall, TUESDAY + 1, 1);
    assert_refused (attend (REINSTATE, &desk, &party), REFUSED, "SOLD_OUT");
}

static void test_claims__an_event_that_begins_in_yesterdays_hire_is_listed (void **state)
{
    (void) state;
    const struct id hall = day_hall (12, 34), listing = connect_portal (&hall, NULL);
    struct conflicts_reply reply;
    (void) hourly_hall ();
    (void) book (&bob, &hall, TUESDAY, 1);
    w->now_ms = second_at (TUESDAY + 1, 8) * 1000;
    assert_int_equal (IMPORT (&listing, party_at (BOOKED, TUESDAY + 1, 9, 14)).booked, 1);
    assert_ok (world_read (w, METHOD_NUMBER_CATALOG_CONFLICTS, &desk, &(struct conflicts_request){.provider = hotel}));
    world_reply (w, &conflicts_reply_type, &reply);
    assert_int_equal (reply.conflicts_count, 1);
}

static void test_claims__an_event_whose_court_is_sold_keeps_another_for_those_hours (void **state)
{
    (void) state;
    const struct id hourly = venue (OFFER_KIND_HALL, 60, 2);
    assert_ok (add_units (&hourly, "HK"));
    const struct id hall = day_hall (10, 18), listing = connect_portal (&hall, NULL);
    (void) book (&bob, &hall, TUESDAY, 1);
    assert_changes (IMPORT (&listing, party_at (BOOKED, TUESDAY, 11, 15)), 0, 0, 0, 1);
    SOLD_OUT (hourly, hour_at (TUESDAY, 12));
    (void) book (&bob, &hourly, hour_at (TUESDAY, 20), 1);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_claims__events_without_a_booking_take_their_hours),
        TEST (test_claims__a_morning_event_takes_the_hire_that_it_overlaps),
        TEST (test_claims__an_unbooked_event_keeps_its_hours_after_midnight),
        TEST (test_claims__a_clash_of_hours_is_one_conflict),
        TEST (test_claims__a_clash_in_a_named_hall_is_listed_by_its_name),
        TEST (test_claims__a_reinstated_event_takes_its_hours_again),
        TEST (test_claims__a_dropped_event_that_is_kept_closes_its_portal),
        TEST (test_claims__a_new_zone_moves_no_booking_onto_an_event),
        TEST (test_claims__the_times_of_an_event_count_against_its_own_offer),
        TEST (test_claims__a_tentative_party_keeps_its_small_hours),
        TEST (test_claims__an_events_times_go_with_its_booking),
        TEST (test_claims__an_event_is_not_assigned_to_a_hall_whose_evening_is_sold),
        TEST (test_claims__hours_that_are_only_shown_as_taken_are_a_party),
        TEST (test_claims__an_event_is_not_reinstated_into_the_next_days_hire),
        TEST (test_claims__an_event_that_begins_in_yesterdays_hire_is_listed),
        TEST (test_claims__an_event_whose_court_is_sold_keeps_another_for_those_hours),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
