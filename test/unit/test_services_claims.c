/* What a portal shows as taken is demand, whether or not it could be booked. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/claims_rig.h"

static struct id house_of (const char *names)
{
    const struct id house = venue (OFFER_KIND_ROOM, 1440, 1);
    assert_ok (take (&house, names));
    return house;
}

static struct id rate_on (const struct id *quota)
{
    struct put_offer_request put = nights_request (&hotel, 2);
    put.has_quota = true;
    put.quota = *quota;
    return world_put_offer (w, &put);
}

static void test_claims__a_guest_whose_room_is_taken_needs_another (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), listing = connect_portal (&rooms, "A");
    const struct id direct = book (&alice, &rooms, today + 1, 5);
    assert_ok (assign (&direct, "A"));
    (void) book (&bob, &rooms, today + 1, 1);
    (void) IMPORT (&listing, event ("x", BOOKED, 1, 3), tentative (event ("y", BOOKED, 4, 5)));
    assert_string_equal (free_nights (&rooms), "2001012222");
    SOLD_OUT (rooms, today + 2);
    SOLD_OUT (rooms, today + 4);
    assert_int_equal (only_conflict ().kind, CALENDAR_CONFLICT_KIND_NOT_BOOKED);
}

static void test_claims__the_guest_of_a_suite_keeps_a_room (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), suite_a = house_of ("A"), listing = connect_portal (&suite_a, NULL);
    const struct id direct = book (&alice, &rooms, today + 2, 1);
    assert_ok (assign (&direct, "A"));
    assert_changes (IMPORT (&listing, event ("x", BOOKED, 2, 3)), 0, 0, 0, 1);
    SOLD_OUT (rooms, today + 2);
}

static void test_claims__each_tentative_event_keeps_a_room (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), listing = connect_portal (&rooms, NULL);
    (void) IMPORT (&listing, tentative (event ("x", BOOKED, 1, 3)), tentative (event ("y", BOOKED, 2, 4)));
    assert_string_equal (free_nights (&rooms), "2101222222");
}

static void test_claims__a_let_house_closes_the_export_of_every_rate (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), saver = rate_on (&rooms), house = house_of ("AB");
    const struct id listing = connect_portal (&saver, NULL);
    (void) book (&alice, &house, today + 3, 2);
    assert_string_equal (exported (&listing), "N3-5");
}

static void test_claims__an_old_conflict_stops_no_change_of_rate (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), saver = rate_on (&rooms), listing = connect_portal (&rooms, NULL);
    assert_ok (PATCH (rooms, .has_policy = true, .policy = {.has_overbooking = true, .overbooking = 1}));
    (void) book (&alice, &rooms, today + 2, 2);
    (void) book (&alice, &rooms, today + 2, 2);
    const struct id roomless = book (&bob, &rooms, today + 2, 3);
    assert_changes (IMPORT (&listing, event ("x", BOOKED, 2, 3)), 0, 0, 0, 1);
    assert_ok (move (&desk, &roomless, &saver, today + 2, 2));
}

static void delete_business (struct id provider)
{
    struct delete_provider_reply reply = {0};
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_SUSPEND, &admin, &(struct suspend_request){.provider = provider}));
    for (int i = 0; i < 100 && reply.stage != DELETION_STAGE_DONE; i++) {
        assert_ok (
            world_call (w, METHOD_NUMBER_CATALOG_DELETE_PROVIDER, &admin, &(struct delete_provider_request){provider}));
        world_reply (w, &delete_provider_reply_type, &reply);
    }
    assert_int_equal (reply.stage, DELETION_STAGE_DONE);
}

/* The booking of a portal's guest for the nights 3 to 5. If it loses one, the guest waits for it. */
static struct id portal_guest (const struct id *rooms)
{
    const struct id listing = connect_portal (rooms, NULL);
    (void) IMPORT (&listing, event ("x", BOOKED, 3, 6));
    return booking_from (3);
}

static void test_claims__follow_a_booking_that_goes_with_a_deleted_business (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), annex = nights (&band, 1), guest = portal_guest (&rooms);
    assert_ok (move (&admin, &guest, &annex, today + 3, 2));
    delete_business (band);
    SOLD_OUT (rooms, today + 3);
}

/* The recount runs after each step. The later bookings keep the guest's out of the last one. */
static void test_claims__are_not_recounted_while_their_business_is_deleted (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), annex = nights (&band, 1), guest = portal_guest (&rooms);
    const struct reserve_item items[] = {world_item (&rooms, today + 3, 1, 1), world_item (&annex, today + 4, 1, 1)};
    assert_ok (world_move (w, &admin, &guest, items, 2));
    const struct id loft = nights (&hotel, 1), other = connect_portal (&loft, NULL);
    struct portal_event later[40];
    char uids[40][4];
    for (int i = 0; i < 40; i++) {
        snprintf (uids[i], sizeof uids[i], "%d", i);
        later[i] = event (uids[i], BOOKED, 1 + i, 2 + i);
    }
    w->now_ms += 1000; /* for higher ids */
    (void) import (&other, later, 40);
    delete_business (hotel);
    assert_int_equal (world_reservation (w, &guest).items_count, 1);
}

static void test_claims__a_block_outlasts_what_it_covered (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), first = connect_portal (&rooms, NULL), second = connect_portal (&rooms, NULL);
    const struct id direct = book (&alice, &rooms, today + 1, 1);
    (void) IMPORT (&first, event ("a", BLOCKED, 3, 4));
    (void) IMPORT (&second, event ("b", BLOCKED, 1, 2), event ("c", BLOCKED, 3, 4));
    assert_ok (world_resolve (w, CANCEL, &desk, &direct));
    (void) import (&first, NULL, 0);
    assert_string_equal (free_nights (&rooms), "1010111111");
}

static void test_claims__a_closed_house_stays_closed_beside_a_portals_guest (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), house = house_of ("AB");
    const struct id of_house = connect_portal (&house, NULL), of_room = connect_portal (&rooms, "A");
    (void) IMPORT (&of_house, event ("own", BLOCKED, 1, 3));
    assert_changes (IMPORT (&of_room, event ("x", BOOKED, 2, 5)), 1, 0, 0, 0);
    (void) IMPORT (&of_house, event ("own", BLOCKED, 1, 5)); /* the further nights are an echo */
    assert_string_equal (free_nights (&rooms), "2001122222");
}

/* Three rooms of two types draw on one quota, as does a rate without named rooms. */
static void test_claims__a_house_counts_against_the_quota_of_all_its_rooms (void **state)
{
    (void) state;
    const struct id wing = venue (OFFER_KIND_QUOTA, 1440, 3), doubles = inn ("AB"), single = inn ("C");
    const struct id agent = rate_on (&wing), house = house_of ("ABC"), suite_a = house_of ("A");
    assert_ok (PATCH (doubles, .has_quota = true, .quota = wing));
    assert_ok (PATCH (single, .has_quota = true, .quota = wing));
    (void) book (&alice, &agent, today + 1, 2);
    SOLD_OUT (house, today + 1);
    (void) book (&alice, &suite_a, today + 2, 1);
    const struct id listing = connect_portal (&suite_a, NULL);
    assert_changes (IMPORT (&listing, event ("x", BOOKED, 2, 3)), 0, 0, 0, 1);
    SOLD_OUT (single, today + 2);
}

static void test_claims__a_guest_who_leaves_a_house_for_one_of_its_rooms_gets_it (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), house = house_of ("AB"), listing = connect_portal (&house, NULL);
    const struct id guest = book (&alice, &house, today + 1, 2);
    (void) IMPORT (&listing, event ("echo", BLOCKED, 1, 3));
    assert_ok (move (&desk, &guest, &rooms, today + 1, 2));
    assert_int_not_equal (unit_of (&guest), '-');
}

static void test_claims__an_unmoved_guest_gives_up_their_old_night (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), listing = connect_portal (&rooms, NULL);
    assert_changes (IMPORT (&listing, event ("x", BOOKED, 1, 3)), 1, 0, 0, 0);
    (void) book (&alice, &rooms, today + 4, 1);
    assert_int_equal (IMPORT (&listing, event ("x", BOOKED, 2, 5)).conflicts, 1);
    assert_string_equal (free_nights (&rooms), "1100011111");
}

static void test_claims__the_far_end_of_a_feed_is_no_guest (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), listing = connect_portal (&rooms, NULL);
    for (int day = 0; day < 3; day++, w->now_ms += DAY_MS) {
        assert_changes (IMPORT (&listing, event ("x", CLOSED, 360, 365 + day)), 0, 0, 0, 0);
        SOLD_OUT (rooms, today + 364 + (uint64_t) day);
    }
}

static enum status choose (const struct id *listing, const char *title, uint64_t meaning)
{
    return world_call (w, METHOD_NUMBER_CALENDAR_UPDATE, &admin,
        &(struct calendar_update_request){.calendar = *listing,
            .has_titles = true,
            .titles = &(struct calendar_title){.title = bytes_text (title), .meaning = meaning},
            .titles_count = 1});
}

static void test_claims__the_owner_sees_and_chooses_what_a_title_means (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), listing = connect_portal (&rooms, NULL);
    struct portal_event feed[] = {event ("a", "Owner - Ann", 1, 2), event ("b", "OWNER - Bob", 3, 4)};
    assert_changes (import (&listing, feed, 2), 2, 0, 0, 0);
    const struct calendar shown = read_calendar (&admin, &listing);
    assert_int_equal (shown.titles_count, 1);
    assert_true (bytes_equal (shown.titles->title, BYTES_LITERAL ("Owner")));
    assert_int_equal (shown.titles->meaning, CALENDAR_MEANING_GUEST);
    assert_int_equal (shown.titles->events, 2);
    assert_ok (choose (&listing, "owner", CALENDAR_MEANING_BLOCK));
    assert_changes (import (&listing, feed, 2), 0, 0, 2, 0);
    assert_string_equal (free_nights (&rooms), "1010111111");
    assert_ok (choose (&listing, "owner", CALENDAR_MEANING_FREE));
    (void) import (&listing, feed, 2);
    assert_string_equal (free_nights (&rooms), "1111111111");
    assert_ok (choose (&listing, "owner", CALENDAR_MEANING_AUTOMATIC));
    assert_changes (import (&listing, feed, 2), 2, 0, 0, 0);
    assert_ok (choose (&listing, "owner", CALENDAR_MEANING_FREE));
    assert_changes (import (&listing, feed, 2), 0, 0, 2, 0);
}

static void test_claims__disconnecting_warns_of_guests_without_a_booking (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), listing = connect_portal (&rooms, NULL);
    struct calendar_request request = {.calendar = listing, .has_ask_first = true, .ask_first = true};
    struct calendar_remove_reply reply;
    (void) IMPORT (&listing, tentative (event ("x", BOOKED, 1, 3)));
    assert_refused (world_call (w, METHOD_NUMBER_CALENDAR_REMOVE, &admin, &request), REFUSED, "NOT_KEPT");
    SOLD_OUT (rooms, today + 1);
    request.ask_first = false;
    assert_ok (world_call (w, METHOD_NUMBER_CALENDAR_REMOVE, &admin, &request));
    world_reply (w, &calendar_remove_reply_type, &reply);
    assert_true (reply.has_warning);
    assert_string_equal (free_nights (&rooms), "1111111111");
}

static void test_claims__disconnecting_warns_of_closed_dates (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), listing = connect_portal (&rooms, NULL);
    (void) IMPORT (&listing, event ("x", BLOCKED, 1, 3));
    assert_refused (world_call (w, METHOD_NUMBER_CALENDAR_REMOVE, &admin,
                        &(struct calendar_request){.calendar = listing, .has_ask_first = true, .ask_first = true}),
        REFUSED, "NOT_KEPT");
}

static void test_claims__a_capacity_is_not_lowered_below_them (void **state)
{
    (void) state;
    const struct id rooms = venue (OFFER_KIND_ROOM, 1440, 2), listing = connect_portal (&rooms, NULL);
    struct adjust_capacity_request adjust = {.offer = rooms, .capacity = 1, .has_first = true, .first = today + 1};
    (void) book (&alice, &rooms, today + 1, 1);
    (void) IMPORT (&listing, tentative (event ("x", BOOKED, 1, 3)));
    assert_refused (PATCH (rooms, .has_capacity = true, .capacity = 1), REFUSED, "BELOW_COMMITTED");
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &admin, &adjust), REFUSED, "BELOW_COMMITTED");
    adjust.first++;
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &admin, &adjust));
}

static void test_claims__a_last_event_that_does_not_grow_is_a_guest (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), listing = connect_portal (&rooms, NULL);
    assert_ok (world_call (w, METHOD_NUMBER_CALENDAR_UPDATE, &admin,
        &(struct calendar_update_request){.calendar = listing, .has_ignore_blocks = true, .ignore_blocks = true}));
    for (int day = 0; day < 3; day++, w->now_ms += DAY_MS) {
        assert_changes (IMPORT (&listing, event ("x", CLOSED, 400, 403)), day == 2, 0, 0, 0);
        SOLD_OUT (rooms, today + 401);
    }
}

static void dismiss (const struct id *listing)
{
    const uint64_t number = only_conflict ().number;
    assert_ok (world_call (w, METHOD_NUMBER_CALENDAR_DISMISS, &desk,
        &(struct calendar_dismiss_request){.calendar = *listing, .number = number}));
}

static void test_claims__a_dismissal_covers_no_other_guest_or_time (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), listing = connect_portal (&rooms, NULL);
    (void) IMPORT (&listing, event ("ann", BOOKED, 1, 3));
    const struct id ann = booking_from (1);
    assert_ok (world_resolve (w, CANCEL, &desk, &ann));
    dismiss (&listing);
    assert_changes (IMPORT (&listing, event ("ann", BOOKED, 1, 3)), 0, 0, 0, 0);
    assert_changes (IMPORT (&listing, event ("bob", BOOKED, 1, 3)), 1, 0, 0, 0);

    const struct id hall = day_hall (10, 18), hourly = hourly_hall (), of_hall = connect_portal (&hall, NULL);
    (void) book (&bob, &hourly, hour_at (TUESDAY, 11), 1);
    (void) IMPORT (&of_hall, party_at (BOOKED, TUESDAY, 11, 13));
    dismiss (&of_hall);
    (void) IMPORT (&of_hall, party_at (BOOKED, TUESDAY, 19, 22));
    SOLD_OUT (hourly, hour_at (TUESDAY, 20));
}

static void test_claims__the_guest_after_an_early_departure_is_booked (void **state)
{
    for (int is_named = 0; is_named < 2; is_named++) {
        const struct id rooms = inn ("A"), listing = connect_portal (&rooms, NULL);
        (void) IMPORT (&listing, event ("ann", is_named ? BOOKED : CLOSED, 0, 6));
        const struct id ann = booking_from (0);
        assert_ok (attend (CHECK_IN, &desk, &ann));
        w->now_ms += 2 * DAY_MS;
        assert_ok (attend (CHECK_OUT, &desk, &ann));
        assert_changes (IMPORT (&listing, event ("bob", is_named ? BOOKED : CLOSED, 3, 6)), 1, 0, 0, 0);
        SOLD_OUT (rooms, today + 4);
        assert_int_equal (teardown (state) + setup (state), 0);
    }
}

static void test_claims__another_portal_takes_over_no_booking (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), first = connect_portal (&rooms, NULL);
    (void) IMPORT (&first, event ("ann@one.test", BOOKED, 1, 3));
    assert_ok (world_call (w, METHOD_NUMBER_CALENDAR_REMOVE, &admin, &(struct calendar_request){first}));
    const struct id second = connect_portal (&rooms, NULL);
    assert_changes (IMPORT (&second, event ("bob@two.test", BOOKED, 1, 3)), 0, 0, 0, 1);
    assert_changes (import (&second, NULL, 0), 0, 0, 0, 0);
    SOLD_OUT (rooms, today + 1);
}

static void test_claims__a_guest_who_is_first_seen_after_midnight_has_the_night (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), listing = connect_portal (&rooms, NULL);
    const struct id hall = day_hall (10, 18);
    assert_ok (add_units (&hall, "U"));
    const struct id of_hall = connect_portal (&hall, "U");
    const struct reserve_item last_night = world_item (&rooms, TUESDAY, 1, 1);
    struct portal_event party = tentative (party_at (BOOKED, TUESDAY, 20, 2));
    party.departure++;
    w->now_ms = second_at (TUESDAY + 1, 0.25) * 1000;
    (void) IMPORT (&listing, event ("late", BOOKED, (int) (TUESDAY - today), (int) (TUESDAY + 1 - today)));
    assert_refused (world_reserve (w, &desk, RESERVE_MODE_BOOK, &last_night, 1, NULL), REFUSED, "SOLD_OUT");
    (void) IMPORT (&of_hall, party);
    (void) read_plan (TUESDAY, 3); /* a claim on hours alone is no block of a night */
}

static int setup_version_5 (void **state)
{
    (void) state;
    return setup_under (RULES_5, 2);
}

static void test_claims__the_upgrade_frees_nothing (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), of_room = connect_portal (&rooms, "A"), of_type = connect_portal (&rooms, NULL);
    (void) IMPORT (&of_room, event ("a", BLOCKED, 1, 3), event ("b", BOOKED, 5, 6));
    (void) IMPORT (&of_type, tentative (event ("c", BOOKED, 2, 4)));
    const struct id booked = booking_from (5);
    const uint64_t version = world_reservation (w, &booked).version;
    assert_string_equal (free_nights (&rooms), "2101212222");
    world_raise (w, RULES_6);
    for (int steps = 0; steps < 10; steps++, (void) world_tick (w))
        assert_string_equal (free_nights (&rooms), "2101212222");
    assert_int_equal (world_reservation (w, &booked).version, version);
    (void) import (&of_room, NULL, 0);
    (void) import (&of_type, NULL, 0);
    assert_string_equal (free_nights (&rooms), "2222222222");
}

static void test_claims__the_upgrade_gives_no_blocked_room_to_an_overbooked_guest (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), suite_a = house_of ("A"), listing = connect_portal (&rooms, "B");
    assert_ok (PATCH (rooms, .has_policy = true, .policy = {.has_overbooking = true, .overbooking = 1}));
    (void) IMPORT (&listing, event ("a", BLOCKED, 1, 2));
    (void) book (&alice, &suite_a, today + 1, 1);
    const struct id extra = book (&bob, &rooms, today + 1, 1);
    world_raise (w, RULES_6);
    for (int steps = 0; steps < 10; steps++)
        (void) world_tick (w);
    assert_int_equal (unit_of (&extra), '-');
    SOLD_OUT (rooms, today + 1);
}

static void test_claims__a_type_is_closed_where_the_portal_has_only_some_of_its_guests (void **state)
{
    (void) state;
    const struct id rooms = inn ("AB"), listing = connect_portal (&rooms, NULL);
    (void) book (&alice, &rooms, today + 1, 4);
    (void) IMPORT (&listing, event ("w", BOOKED, 1, 2), tentative (event ("x", BOOKED, 3, 4)),
        event ("y", BOOKED, 6, 7), event ("z", BOOKED, 6, 8));
    assert_string_equal (exported (&listing), "N1-2 N3-4");
}

static void test_claims__the_overbooking_does_not_use_up_blocks (void **state)
{
    (void) state;
    for (int is_named = 0; is_named < 2; is_named++) {
        const struct id rooms = is_named ? inn ("AB") : venue (OFFER_KIND_ROOM, 1440, 2);
        const struct id listing = connect_portal (&rooms, is_named ? "A" : NULL);
        assert_ok (PATCH (rooms, .has_policy = true, .policy = {.has_overbooking = true, .overbooking = 1}));
        (void) IMPORT (&listing, event ("own", BLOCKED, 1, 2));
        (void) book (&alice, &rooms, today + 1, 1);
        (void) book (&bob, &rooms, today + 1, 1);
        SOLD_OUT (rooms, today + 1);
    }
}

static void test_claims__a_guest_of_one_night_is_booked_after_midnight (void **state)
{
    (void) state;
    const struct id rooms = inn ("A"), first = connect_portal (&rooms, NULL), second = connect_portal (&rooms, NULL);
    const int night = (int) (TUESDAY - today);
    w->now_ms = second_at (TUESDAY + 1, 0.25) * 1000;
    assert_changes (IMPORT (&first, event ("x", BOOKED, night, night + 1)), 1, 0, 0, 0);
    assert_changes (IMPORT (&second, event ("y", BOOKED, night, night + 1)), 0, 0, 0, 1);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_claims__a_guest_whose_room_is_taken_needs_another),
        TEST (test_claims__the_guest_of_a_suite_keeps_a_room),
        TEST (test_claims__each_tentative_event_keeps_a_room),
        TEST (test_claims__a_let_house_closes_the_export_of_every_rate),
        TEST (test_claims__follow_a_booking_that_goes_with_a_deleted_business),
        TEST (test_claims__are_not_recounted_while_their_business_is_deleted),
        TEST (test_claims__a_block_outlasts_what_it_covered),
        TEST (test_claims__an_old_conflict_stops_no_change_of_rate),
        TEST (test_claims__a_closed_house_stays_closed_beside_a_portals_guest),
        TEST (test_claims__a_house_counts_against_the_quota_of_all_its_rooms),
        TEST (test_claims__a_guest_who_leaves_a_house_for_one_of_its_rooms_gets_it),
        TEST (test_claims__an_unmoved_guest_gives_up_their_old_night),
        TEST (test_claims__the_far_end_of_a_feed_is_no_guest),
        TEST (test_claims__the_owner_sees_and_chooses_what_a_title_means),
        TEST (test_claims__disconnecting_warns_of_guests_without_a_booking),
        TEST (test_claims__disconnecting_warns_of_closed_dates),
        TEST (test_claims__a_capacity_is_not_lowered_below_them),
        TEST (test_claims__a_last_event_that_does_not_grow_is_a_guest),
        TEST (test_claims__a_dismissal_covers_no_other_guest_or_time),
        TEST (test_claims__the_guest_after_an_early_departure_is_booked),
        TEST (test_claims__another_portal_takes_over_no_booking),
        TEST (test_claims__a_guest_who_is_first_seen_after_midnight_has_the_night),
        cmocka_unit_test_setup_teardown (test_claims__the_upgrade_frees_nothing, setup_version_5, teardown),
        cmocka_unit_test_setup_teardown (
            test_claims__the_upgrade_gives_no_blocked_room_to_an_overbooked_guest, setup_version_5, teardown),
        TEST (test_claims__a_type_is_closed_where_the_portal_has_only_some_of_its_guests),
        TEST (test_claims__the_overbooking_does_not_use_up_blocks),
        TEST (test_claims__a_guest_of_one_night_is_booked_after_midnight),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
