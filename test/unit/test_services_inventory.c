/* Sales keep what they took, quota links of earlier releases sell nothing twice, and conflicts are listed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/portal_rig.h"
#include "test/support/venue_rig.h"

#define SOLD_OUT(offer, first) assert_refused (try_book (&(offer), first, 1, &(struct id){{0}}), REFUSED, "SOLD_OUT")

static struct conflicts_reply conflicts (void)
{
    struct conflicts_reply reply;
    assert_ok (world_read (w, METHOD_NUMBER_CATALOG_CONFLICTS, &desk, &(struct conflicts_request){.provider = hotel}));
    world_reply (w, &conflicts_reply_type, &reply);
    return reply;
}

static struct reservation at_desk (const struct id *id)
{
    struct reserve_get_reply reply;
    assert_ok (world_read (w, METHOD_NUMBER_RESERVE_GET, &desk, &(struct reserve_get_request){.reservation = *id}));
    world_reply (w, &reserve_get_reply_type, &reply);
    return reply.reservation;
}

static void assert_names (const struct id *id)
{
    char names[201] = "", reference[7] = "";
    assert_true (w->refusal.has_bookings);
    memcpy (names, w->refusal.bookings.data, w->refusal.bookings.len);
    memcpy (reference, at_desk (id).reference.data, 6);
    assert_non_null (strstr (names, reference));
}

static void test_inventory__a_let_house_leaves_only_the_overbooking (void **state)
{
    (void) state;
    struct id rooms = venue (OFFER_KIND_ROOM, 1440, 2), house = venue (OFFER_KIND_ROOM, 1440, 1);
    assert_ok (add_units (&rooms, "AB"));
    assert_ok (take (&house, "AB"));
    assert_ok (PATCH (rooms, .has_policy = true, .policy = {.has_overbooking = true, .overbooking = 1}));
    struct id let = book (&alice, &house, TUESDAY, 1), extra = book (&bob, &rooms, TUESDAY, 1);
    SOLD_OUT (rooms, TUESDAY);
    assert_int_equal (world_bucket (w, &rooms, TUESDAY).free, 0);
    assert_refused (PATCH (rooms, .has_policy = true, .policy.has_overbooking = true), REFUSED, "BELOW_COMMITTED");
    assert_names (&extra);
    assert_ok (world_resolve (w, CANCEL, &desk, &let));
    assert_int_equal (at_desk (&extra).assignments->units_count, 1);
}

static void test_inventory__a_sale_keeps_its_hours_until_the_owner_releases_them (void **state)
{
    (void) state;
    struct id hall = venue (OFFER_KIND_HALL, 1440, 1), hourly = venue (OFFER_KIND_HALL, 60, 1), waiting;
    struct reserve_item late = world_item (&hourly, hour_at (TUESDAY, 20), 1, 1);
    assert_ok (take_with (&hall, "H", (struct resource_use){.day_period = {480, 1380}}));
    assert_ok (take (&hourly, "H"));
    struct id wedding = book (&alice, &hall, TUESDAY, 1);
    assert_ok (take_with (&hall, "H", (struct resource_use){.day_period = {480, 960}}));
    assert_int_equal (at_desk (&wedding).hours->day_period.to_minute, 1380);
    (void) book (&alice, &hall, TUESDAY + 1, 1);
    (void) book (&bob, &hourly, hour_at (TUESDAY + 1, 20), 1);
    assert_ok (world_reserve (w, &bob, RESERVE_MODE_WAITLIST, &late, 1, &waiting));
    assert_int_equal (at_desk (&waiting).stage, RESERVE_STAGE_WAITING);
    assert_ok (PATCH (hall, .has_bookings_follow = true, .bookings_follow = true));
    assert_int_equal (at_desk (&waiting).stage, RESERVE_STAGE_HELD);
    assert_refused (
        take_with (&hall, "H", (struct resource_use){.day_period = {480, 1380}}), REFUSED, "RESOURCE_CLASH");
    assert_names (&waiting);
}

static void test_inventory__naming_rooms_reveals_a_conflict_which_stops_nothing (void **state)
{
    (void) state;
    struct id rooms = venue (OFFER_KIND_ROOM, 1440, 1), house = venue (OFFER_KIND_ROOM, 1440, 1);
    char report[200];
    assert_ok (take (&house, "A"));
    struct id let = book (&alice, &house, TUESDAY, 1), guest = book (&bob, &rooms, TUESDAY, 1);
    assert_int_equal (conflicts ().conflicts_count, 0);
    assert_ok (add_units (&rooms, "A"));
    const struct conflicts_reply found = conflicts ();
    assert_int_equal (found.conflicts_count, 1);
    assert_int_equal (found.conflicts->starts_ms, second_at (TUESDAY, 12) * 1000);
    assert_int_equal (found.conflicts->bookings_count, 2);
    arena_reset (&w->read_arena);
    assert_false (services_check_inventory (&w->config, &w->state, &w->read_arena, report, sizeof report));
    assert_non_null (strstr (report, "1 booked twice"));
    assert_ok (world_resolve (w, CANCEL, &desk, &guest));
    assert_int_equal (conflicts ().conflicts_count, 0);
    assert_refused (world_call (w, METHOD_NUMBER_UNITS_REMOVE, &admin,
                        &(struct units_remove_request){.provider = hotel, .unit = BYTES_LITERAL ("A")}),
        REFUSED, "UNIT_TAKEN");
    assert_names (&let);
}

static void test_inventory__kept_hours_go_along_to_another_unit_or_resource (void **state)
{
    (void) state;
    struct id halls = venue (OFFER_KIND_HALL, 1440, 2), hourly = venue (OFFER_KIND_HALL, 60, 1);
    const struct resource_use morning = {.day_period = {480, 720}};
    assert_ok (add_units (&halls, "EW"));
    assert_ok (take_with (&halls, "", (struct resource_use){.day_period = {1080, 1380}}));
    assert_ok (take (&hourly, "WS"));
    (void) book (&bob, &hourly, hour_at (TUESDAY, 19), 1);
    struct id party = book (&alice, &halls, TUESDAY, 1);
    assert_refused (take_with (&halls, "S", morning), REFUSED, "RESOURCE_CLASH");
    assert_ok (take_with (&halls, "", morning));
    assert_refused (
        world_call (w, METHOD_NUMBER_UNITS_ASSIGN, &desk,
            &(struct units_assign_request){.reservation = party, .units = &BYTES_LITERAL ("W"), .units_count = 1}),
        REFUSED, "UNIT_TAKEN");
    assert_refused (world_call (w, METHOD_NUMBER_UNITS_REMOVE, &admin,
                        &(struct units_remove_request){.provider = hotel, .unit = BYTES_LITERAL ("E")}),
        REFUSED, "UNIT_TAKEN");
}

static void test_inventory__a_sold_session_is_not_overlapped (void **state)
{
    (void) state;
    struct id class = venue (OFFER_KIND_SPORT, 60, 8);
    struct weekly_period session = {.from_minute = 600, .to_minute = 720};
    const struct resource_use use = {.has_sessions = true, .sessions = &session, .sessions_count = 1};
    assert_ok (take_with (&class, "S", use));
    struct id ticket = book (&alice, &class, hour_at (TUESDAY, 10), 2);
    session = (struct weekly_period){.from_minute = 660, .to_minute = 780};
    assert_refused (take_with (&class, "S", use), REFUSED, "RESOURCE_CLASH");
    assert_names (&ticket);
}

static void test_inventory__a_waiter_outlasts_their_rate_plan (void **state)
{
    (void) state;
    struct id hut = venue (OFFER_KIND_ROOM, 1440, 1), first = book (&alice, &hut, TUESDAY, 1), waiting;
    struct rate_plan plan = {.code = BYTES_LITERAL ("saver"), .name = BYTES_LITERAL ("Saver")};
    struct reserve_item item = {.offer = hut, .first = TUESDAY, .has_rate_plan = true, .rate_plan = plan.code};
    assert_ok (PATCH (hut, .has_rate_plans = true, .rate_plans = &plan, .rate_plans_count = 1));
    assert_ok (world_reserve (w, &bob, RESERVE_MODE_WAITLIST, &item, 1, &waiting));
    assert_ok (PATCH (hut, .has_rate_plans = true));
    assert_ok (world_resolve (w, CANCEL, &desk, &first));
    assert_int_equal (at_desk (&waiting).stage, RESERVE_STAGE_HELD);
}

/* ---- links of 0.3.0 */

static int setup_old (void **state)
{
    (void) state;
    setup_under (RULES_3, 5);
    return 0;
}

static struct id linked (const struct id *quota, uint64_t minutes)
{
    struct id offer = venue (OFFER_KIND_SPORT, minutes, 5);
    assert_ok (PATCH (offer, .has_quota = true, .quota = *quota));
    return offer;
}

static void upgrade (void)
{
    world_raise (w, RULES_NEWEST);
    for (size_t i = 0; world_tick (w); i++)
        assert_true (i < 100);
}

static void test_inventory__a_sale_reaches_the_quota_of_its_quota (void **state)
{
    (void) state;
    struct id top = venue (OFFER_KIND_SPORT, 1440, 1), middle = linked (&top, 1440), bottom = linked (&middle, 1440);
    (void) book (&alice, &top, TUESDAY, 1);
    (void) book (&alice, &bottom, TUESDAY, 2);
    upgrade ();
    assert_int_equal (conflicts ().conflicts_count, 1);
    SOLD_OUT (top, TUESDAY + 1);
    assert_int_equal (world_bucket (w, &top, TUESDAY + 1).free, 0);
    (void) book (&alice, &top, TUESDAY + 2, 1);
    SOLD_OUT (bottom, TUESDAY + 2);
    (void) book (&alice, &bottom, TUESDAY + 3, 1);
}

static void test_inventory__hours_and_slots_of_one_quota_meet (void **state)
{
    (void) state;
    struct id slots = venue (OFFER_KIND_SPORT, 30, 1);
    assert_ok (PATCH (slots, .has_first_bucket = true));
    struct id hours = linked (&slots, 60);
    (void) book (&alice, &hours, hour_at (TUESDAY, 10), 1);
    upgrade ();
    SOLD_OUT (slots, half_at (TUESDAY, 10.5));
    (void) book (&alice, &slots, half_at (TUESDAY, 11.5), 1);
    SOLD_OUT (hours, hour_at (TUESDAY, 11));
    (void) book (&alice, &hours, hour_at (TUESDAY, 12), 1);
}

static void test_inventory__an_old_booking_through_a_quota_gets_a_court (void **state)
{
    (void) state;
    struct id named = venue (OFFER_KIND_SPORT, 60, 2), members = linked (&named, 60);
    assert_ok (add_units (&named, "12"));
    struct id old = book (&alice, &members, hour_at (TUESDAY, 10), 1);
    upgrade ();
    assert_int_equal (at_desk (&old).assignments_count, 1);
}

static struct portal_event party_at (uint64_t from_hour, uint64_t to_hour)
{
    struct portal_event party = event ("party", BOOKED, 0, 0);
    party.arrival = TUESDAY;
    party.departure = TUESDAY + to_hour / 24;
    party.has_start_minute = party.has_end_minute = true;
    party.start_minute = from_hour * 60;
    party.end_minute = to_hour % 24 * 60;
    return party;
}

static void test_inventory__a_portals_event_takes_its_own_hours (void **state)
{
    (void) state;
    struct id hall = venue (OFFER_KIND_HALL, 1440, 1), hourly = venue (OFFER_KIND_HALL, 60, 1), waiting;
    struct reserve_item late = world_item (&hourly, hour_at (TUESDAY, 25), 1, 1);
    assert_ok (take_with (&hall, "H", (struct resource_use){.day_period = {480, 960}, .after_minutes = 60}));
    assert_ok (take (&hourly, "H"));
    const struct id listing = connect_portal (&hall, NULL);
    assert_changes (IMPORT (&listing, party_at (20, 26)), 1, 0, 0, 0);
    SOLD_OUT (hourly, hour_at (TUESDAY, 20));
    SOLD_OUT (hourly, hour_at (TUESDAY, 26));
    (void) book (&bob, &hourly, hour_at (TUESDAY, 19), 1);
    (void) book (&bob, &hourly, hour_at (TUESDAY, 27), 1);
    assert_int_equal (conflicts ().conflicts_count, 0);
    assert_ok (world_reserve (w, &alice, RESERVE_MODE_WAITLIST, &late, 1, &waiting));
    assert_changes (IMPORT (&listing, party_at (18, 23)), 0, 0, 0, 0);
    assert_int_equal (at_desk (&waiting).stage, RESERVE_STAGE_HELD);
    assert_int_equal (conflicts ().conflicts_count, 1);
    assert_int_equal (conflicts ().conflicts->starts_ms, second_at (TUESDAY, 19) * 1000);
    assert_ok (take_with (&hall, "K", (struct resource_use){.day_period = {480, 960}}));
    SOLD_OUT (hourly, hour_at (TUESDAY, 21));
    assert_refused (take_with (&hall, "H", (struct resource_use){.day_period = {480, 960}}), REFUSED, "RESOURCE_CLASH");
    assert_changes (import (&listing, NULL, 0), 0, 0, 1, 0);
    (void) book (&bob, &hourly, hour_at (TUESDAY, 20), 1);
}

static void test_inventory__a_portals_event_in_utc_takes_only_its_hall (void **state)
{
    (void) state;
    struct id halls = venue (OFFER_KIND_HALL, 1440, 2), east = venue (OFFER_KIND_HALL, 60, 1),
              west = venue (OFFER_KIND_HALL, 60, 1);
    assert_ok (add_units (&halls, "EW"));
    assert_ok (take_with (&halls, "", (struct resource_use){.day_period = {480, 960}}));
    assert_ok (take (&east, "E"));
    assert_ok (take (&west, "W"));
    const struct id listing = connect_portal (&halls, "W");
    const struct portal_event until_midnight_utc = {
        .arrival = TUESDAY, .departure = TUESDAY + 1, .has_start_ms = true, .start_ms = second_at (TUESDAY, 14) * 1000};
    assert_changes (IMPORT (&listing, until_midnight_utc), 1, 0, 0, 0);
    SOLD_OUT (west, hour_at (TUESDAY, 25));
    (void) book (&bob, &west, hour_at (TUESDAY, 26), 1);
    (void) book (&bob, &east, hour_at (TUESDAY, 25), 1);
    assert_int_equal (conflicts ().conflicts_count, 0);
    assert_ok (world_call (w, METHOD_NUMBER_CALENDAR_REMOVE, &admin, &(struct calendar_request){listing}));
    SOLD_OUT (west, hour_at (TUESDAY, 25)); /* the booking stays, and so do its hours */
}

static void test_inventory__an_events_zone_moves_a_hire_but_no_night (void **state)
{
    (void) state;
    struct portal_event in_new_york = party_at (19, 22);
    in_new_york.has_start_ms = in_new_york.has_end_ms = true;
    in_new_york.start_ms = second_at (TUESDAY, 25) * 1000;
    in_new_york.end_ms = second_at (TUESDAY, 28) * 1000;
    for (int is_hall = 0; is_hall < 2; is_hall++) {
        const struct id offer = venue (is_hall ? OFFER_KIND_HALL : OFFER_KIND_ROOM, 1440, 1);
        const struct id listing = connect_portal (&offer, NULL);
        assert_changes (IMPORT (&listing, in_new_york), 1, 0, 0, 0);
        SOLD_OUT (offer, is_hall ? TUESDAY + 1 : TUESDAY);
    }
}

static void test_inventory__a_house_for_two_parties_gets_a_warning (void **state)
{
    (void) state;
    for (uint64_t capacity = 1; capacity <= 2; capacity++) {
        const struct id house = venue (OFFER_KIND_ROOM, 1440, capacity);
        struct catalog_get_reply reply;
        assert_ok (take (&house, "AB"));
        assert_ok (world_read (w, METHOD_NUMBER_CATALOG_GET, &admin, &(struct catalog_get_request){.id = house}));
        world_reply (w, &catalog_get_reply_type, &reply);
        assert_int_equal (reply.offer.warnings_count, capacity - 1);
    }
}

#define TEST(name, begin) cmocka_unit_test_setup_teardown (test_inventory__##name, begin, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_let_house_leaves_only_the_overbooking, setup),
        TEST (a_sale_keeps_its_hours_until_the_owner_releases_them, setup),
        TEST (naming_rooms_reveals_a_conflict_which_stops_nothing, setup),
        TEST (kept_hours_go_along_to_another_unit_or_resource, setup),
        TEST (a_portals_event_takes_its_own_hours, setup),
        TEST (a_portals_event_in_utc_takes_only_its_hall, setup),
        TEST (an_events_zone_moves_a_hire_but_no_night, setup),
        TEST (a_house_for_two_parties_gets_a_warning, setup),
        TEST (a_sold_session_is_not_overlapped, setup),
        TEST (a_waiter_outlasts_their_rate_plan, setup),
        TEST (a_sale_reaches_the_quota_of_its_quota, setup_old),
        TEST (hours_and_slots_of_one_quota_meet, setup_old),
        TEST (an_old_booking_through_a_quota_gets_a_court, setup_old),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
