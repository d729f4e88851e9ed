/* A change of set-up keeps what was sold or warns, time limits what can be sold, and no guest meets the last one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/tables.h"
#include "test/support/portal_rig.h"
#include "test/support/venue_rig.h"

#define SOLD_OUT(offer, first) assert_refused (try_book (&(offer), first, 1, &(struct id){{0}}), REFUSED, "SOLD_OUT")

static const struct time_zone dubai = {.name = {(const uint8_t *) "Asia/Dubai", 10}, .offset_s = 14400};

static void go_to (uint64_t day, double hour)
{
    w->now_ms = second_at (day, hour) * 1000;
}

static bool warns (enum status status)
{
    struct reserve_reply reply;
    assert_ok (status);
    world_reply (w, &reserve_reply_type, &reply);
    return reply.has_warning;
}

static enum status move_to_dubai (void)
{
    return PATCH_CLUB (.has_zone = true, .zone = dubai, .has_bookings_keep = true,
        .bookings_keep = ZONE_KEEP_LOCAL_TIME);
}

/* ---- changes of set-up */

static void test_kept__blocks_and_closures_keep_their_local_time (void **state)
{
    (void) state;
    const struct id court = venue (OFFER_KIND_SPORT, 60, 1);
    assert_ok (add_units (&court, "C"));
    assert_ok (block (&court, "C", hour_at (TUESDAY, 18), 1));
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &admin,
        &(struct closure_request){.provider = hotel,
            .starts_ms = second_at (TUESDAY + 1, 18) * 1000,
            .ends_ms = second_at (TUESDAY + 1, 19) * 1000}));
    assert_ok (move_to_dubai ());
    for (uint64_t day = TUESDAY; day <= TUESDAY + 1; day++) {
        assert_int_equal (try_book (&court, hour_at (day, 16), 1, &(struct id){{0}}), REFUSED);
        (void) book (&alice, &court, hour_at (day, 18), 1);
    }
}

static void test_kept__a_reinstatement_in_a_new_zone_warns (void **state)
{
    (void) state;
    const struct id booked = book (&alice, &courts, half_at (TUESDAY, 18), 1);
    assert_ok (world_resolve (w, CANCEL, &desk, &booked));
    assert_false (warns (attend (REINSTATE, &desk, &booked)));
    assert_ok (world_resolve (w, CANCEL, &desk, &booked));
    w->now_ms++;
    assert_ok (move_to_dubai ());
    assert_true (warns (attend (REINSTATE, &desk, &booked)));
}

static enum status remove_unit (const char *name, bool asks_first, bool *has_warned)
{
    struct units_change_reply reply = {0};
    const enum status status = world_call (w, METHOD_NUMBER_UNITS_REMOVE, &admin,
        &(struct units_remove_request){
            .provider = hotel, .unit = bytes_text (name), .has_ask_first = true, .ask_first = asks_first});
    if (status == STATUS_OK)
        world_reply (w, &units_change_reply_type, &reply);
    *has_warned = reply.has_warning;
    return status;
}

static void test_kept__removing_a_listed_room_or_the_last_one_warns (void **state)
{
    (void) state;
    const struct id rooms = venue (OFFER_KIND_ROOM, 1440, 3);
    bool has_warned;
    assert_ok (add_units (&rooms, "ABC"));
    (void) connect_portal (&rooms, "B");
    assert_ok (remove_unit ("A", true, &has_warned));
    assert_false (has_warned);
    for (int is_last = 0; is_last < 2; is_last++) {
        assert_refused (remove_unit (is_last ? "C" : "B", true, &has_warned), REFUSED, "NOT_KEPT");
        assert_ok (remove_unit (is_last ? "C" : "B", false, &has_warned));
        assert_true (has_warned);
    }
}

static void test_kept__a_lent_table_counts_against_its_quota (void **state)
{
    (void) state;
    const struct id terrace = venue (OFFER_KIND_QUOTA, 60, 1), four = venue (OFFER_KIND_TABLE, 60, 1),
                    two = venue (OFFER_KIND_TABLE, 60, 2);
    struct new_unit tables[] = {{.name = BYTES_LITERAL ("A"), .has_most_people = true, .most_people = 4},
        {.name = BYTES_LITERAL ("B"), .has_most_people = true, .most_people = 2},
        {.name = BYTES_LITERAL ("C"), .has_most_people = true, .most_people = 2}};
    assert_ok (PATCH (two, .has_quota = true, .quota = terrace));
    for (size_t i = 0; i < 3; i++)
        assert_ok (world_call (w, METHOD_NUMBER_UNITS_ADD, &admin,
            &(struct units_add_request){.offer = i == 0 ? four : two, .units = &tables[i], .units_count = 1}));
    assert_ok (world_call (w, METHOD_NUMBER_TABLES_COMBINE, &admin,
        &(struct tables_combine_request){
            .provider = hotel, .tables = (struct bytes[]){tables[0].name, tables[1].name}, .tables_count = 2}));
    struct reserve_item six = world_item (&four, hour_at (TUESDAY, 19), 1, 1);
    six.has_people = true;
    six.people = 6;
    (void) book_items (&alice, &six, 1);
    SOLD_OUT (two, six.first);
    (void) book (&alice, &two, ++six.first, 1);
    assert_refused (world_reserve (w, &bob, RESERVE_MODE_BOOK, &six, 1, NULL), REFUSED, "SOLD_OUT");
}

/* ---- time */

static void test_kept__a_request_is_answered_before_its_event_ends (void **state)
{
    (void) state;
    const struct id hall = venue (OFFER_KIND_HALL, 60, 1);
    assert_ok (PATCH (hall, .has_policy = true, .policy = {.has_approval = true, .approval = true}));
    go_to (TUESDAY, 9);
    const struct id asked = world_take (w, &alice, RESERVE_MODE_REQUEST, &hall, hour_at (TUESDAY, 14), 1);
    assert_int_equal (world_reservation (w, &asked).hold_expires_ms, second_at (TUESDAY, 15) * 1000);
    w->now_ms = second_at (TUESDAY, 12) * 1000 - 1000;
    const struct id held = world_take (w, &desk, RESERVE_MODE_HOLD, &courts, half_at (TUESDAY, 14), 1);
    assert_ok (move (&desk, &held, &courts, half_at (TUESDAY, 11.5), 1));
    assert_int_equal (world_reservation (w, &held).hold_expires_ms, second_at (TUESDAY, 12) * 1000);
}

static void test_kept__an_approval_extends_no_hold_beyond_its_event (void **state)
{
    (void) state;
    const struct id hall = venue (OFFER_KIND_HALL, 60, 1);
    assert_ok (PATCH (hall, .has_policy = true, .policy = {.has_approval = true, .approval = true}));
    go_to (TUESDAY, 9);
    const struct id asked = world_take (w, &alice, RESERVE_MODE_REQUEST, &hall, hour_at (TUESDAY, 14), 1);
    go_to (TUESDAY, 13);
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_DECIDE, &desk,
        &(struct reserve_decide_request){asked, RESERVE_DECISION_APPROVE, .has_prices = true,
            .prices = &(struct item_price){1, 900}, .prices_count = 1}));
    assert_int_equal (world_reservation (w, &asked).stage, RESERVE_STAGE_HELD);
    assert_int_equal (world_reservation (w, &asked).hold_expires_ms, second_at (TUESDAY, 15) * 1000);
}

static void test_kept__a_payment_extends_no_hold_beyond_its_event (void **state)
{
    (void) state;
    const struct id quarters = venue (OFFER_KIND_SPORT, 15, 1);
    go_to (TUESDAY, 12);
    const struct id held = world_take (w, &alice, RESERVE_MODE_HOLD, &quarters, 2 * half_at (TUESDAY, 12), 1);
    assert_ok (world_call (w, METHOD_NUMBER_PAY_CREATE, &alice,
        &(struct pay_create_request){id_make (w->now_ms, id_hash (&held), ++w->serial), held, PAY_WAY_CARD}));
    assert_int_equal (world_reservation (w, &held).hold_expires_ms, second_at (TUESDAY, 12.25) * 1000);
}

static void test_kept__waiting_for_an_hour_that_has_begun_ends_with_it (void **state)
{
    (void) state;
    const struct id hall = venue (OFFER_KIND_HALL, 60, 1);
    go_to (TUESDAY, 12.25);
    (void) book (&bob, &hall, hour_at (TUESDAY, 12), 3);
    const struct reserve_item hours = world_item (&hall, hour_at (TUESDAY, 12), 3, 1);
    struct id waiting, later;
    assert_ok (world_reserve (w, &alice, RESERVE_MODE_WAITLIST, &hours, 1, &waiting));
    assert_int_equal (world_reservation (w, &waiting).waits_until_ms, second_at (TUESDAY, 13) * 1000);
    go_to (TUESDAY, 13.25);
    assert_ok (world_reserve (w, &desk, RESERVE_MODE_WAITLIST, &hours, 1, &later));
    assert_int_equal (world_reservation (w, &later).waits_until_ms, second_at (TUESDAY, 15) * 1000);
}

static void test_kept__a_customer_cannot_book_hours_that_are_mostly_over (void **state)
{
    (void) state;
    const struct id hall = venue (OFFER_KIND_HALL, 60, 9);
    const uint64_t noon = hour_at (TUESDAY, 12);
    go_to (TUESDAY, 12.5);
    const struct id early = book (&alice, &hall, noon, 2);
    (void) book (&alice, &hall, noon, 1);
    go_to (TUESDAY, 12.75);
    assert_refused (try_book (&hall, noon, 1, &(struct id){{0}}), REFUSED, "PAST");
    (void) book (&alice, &hall, noon, 2);
    (void) book (&desk, &hall, noon, 1);
    assert_ok (move (&desk, &early, &hall, noon, 1));
}

static void test_kept__nobody_waits_for_more_than_exists (void **state)
{
    (void) state;
    const struct id single = venue (OFFER_KIND_ROOM, 1440, 1);
    const struct reserve_item two = world_item (&single, TUESDAY, 1, 2);
    assert_refused (world_reserve (w, &alice, RESERVE_MODE_WAITLIST, &two, 1, NULL), INVALID, "TOO_MANY");
}

static void test_kept__a_limit_that_time_frees_serves_its_waiter (void **state)
{
    (void) state;
    const struct id court = venue (OFFER_KIND_SPORT, 60, 1);
    assert_ok (PATCH (court, .has_group_rules = true,
        .group_rules = &(struct group_rule){.has_max_bookings = true, .max_bookings = 1}, .group_rules_count = 1));
    go_to (TUESDAY, 9);
    const struct id taken = book (&bob, &court, hour_at (TUESDAY + 2, 18), 1);
    const struct id waiting = world_take (w, &alice, RESERVE_MODE_WAITLIST, &court, hour_at (TUESDAY + 2, 18), 1);
    (void) book (&alice, &court, hour_at (TUESDAY, 10), 1);
    assert_ok (world_resolve (w, CANCEL, &desk, &taken));
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_WAITING);
    go_to (TUESDAY, 11.25);
    for (int steps = 0; steps < 10; steps++)
        (void) world_tick (w);
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_HELD);
}

/* ---- the last guest */

static void test_kept__a_guest_after_midnight_gets_an_empty_room (void **state)
{
    (void) state;
    for (uint64_t nights = 1, day = TUESDAY; nights <= 2; nights++, day += 3) {
        const struct id rooms = venue (OFFER_KIND_ROOM, 1440, 2);
        assert_ok (add_units (&rooms, nights == 1 ? "AB" : "CD"));
        go_to (day, 15);
        const struct id old = book (&alice, &rooms, day, 1), late = book (&bob, &rooms, day + 1, nights);
        assert_ok (attend (CHECK_IN, &desk, &old));
        assert_int_equal (unit_of (&late), unit_of (&old));
        go_to (day + 2, 0.5);
        assert_ok (attend (CHECK_IN, &desk, &late));
        assert_int_not_equal (unit_of (&late), unit_of (&old));
    }
}

static void test_kept__a_check_in_to_an_occupied_flat_warns (void **state)
{
    (void) state;
    const struct id flat = venue (OFFER_KIND_ROOM, 1440, 1);
    go_to (TUESDAY, 15);
    const struct id old = book (&alice, &flat, TUESDAY, 1), next = book (&bob, &flat, TUESDAY + 1, 1);
    assert_false (warns (attend (CHECK_IN, &desk, &old)));
    go_to (TUESDAY + 1, 15);
    assert_true (warns (attend (CHECK_IN, &desk, &next)));
}

static void test_kept__a_walk_in_gets_an_empty_table (void **state)
{
    (void) state;
    const struct id tables = venue (OFFER_KIND_TABLE, 30, 2);
    const struct tables_seat_request seat = {
        .reservation = world_id (w), .provider = hotel, .people = 2, .has_minutes = true, .minutes = 60};
    assert_ok (add_units (&tables, "AB"));
    go_to (TUESDAY, 18);
    const struct id seated = book (&alice, &tables, half_at (TUESDAY, 18), 3);
    assert_ok (attend (CHECK_IN, &desk, &seated));
    go_to (TUESDAY, 19.6);
    assert_ok (world_call (w, METHOD_NUMBER_TABLES_SEAT, &desk, &seat));
    assert_int_not_equal (unit_of (&seat.reservation), unit_of (&seated));
}

static void test_kept__a_party_that_comes_after_its_time_does_not_join_the_next (void **state)
{
    (void) state;
    const struct id table = venue (OFFER_KIND_TABLE, 30, 1);
    assert_ok (add_units (&table, "A"));
    go_to (TUESDAY, 17);
    const struct id late = book (&alice, &table, half_at (TUESDAY, 18), 2),
                    next = book (&bob, &table, half_at (TUESDAY, 19), 2);
    go_to (TUESDAY, 19.2);
    assert_false (warns (attend (CHECK_IN, &desk, &next)));
    assert_true (warns (attend (CHECK_IN, &desk, &late)));
}

static void test_kept__a_refused_cancellation_names_the_guest_who_is_still_there (void **state)
{
    (void) state;
    const struct reserve_item items[] = {world_item (&evening, today, 1, 1), world_item (&room, today, 1, 1)};
    const struct id both = book_items (&alice, items, 2);
    assert_ok (attend (CHECK_IN, &drummer, &both));
    assert_ok (attend (CHECK_OUT, &drummer, &both));
    assert_ok (attend (CHECK_IN, &desk, &both));
    assert_refused (world_resolve (w, CANCEL, &alice, &both), REFUSED, "CHECKED_IN");
}

static bool warns_of (enum status status, const char *reference)
{
    struct put_reply reply;
    assert_ok (status);
    world_reply (w, &put_reply_type, &reply);
    return reply.has_warning && memmem (reply.warning.data, reply.warning.len, reference, strlen (reference)) != NULL;
}

static const char *book_reference (const struct id *offer, uint64_t first)
{
    static char reference[7];
    const struct id booked = book (&alice, offer, first, 1);
    memcpy (reference, world_reservation (w, &booked).reference.data, 6);
    return reference;
}

static void test_kept__a_new_zone_names_the_bookings_that_it_shifts (void **state)
{
    (void) state;
    const char *reference = book_reference (&courts, half_at (TUESDAY, 18));
    assert_true (warns_of (PATCH_CLUB (.has_zone = true, .zone = dubai), reference));
}

static enum status put_flat (const char *name, struct id *id)
{
    struct put_offer_request put = nights_request (&hotel, 1);
    put.name = bytes_text (name);
    *id = put.offer;
    return world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &admin, &put);
}

static void test_kept__an_offer_that_may_replace_another_names_its_bookings (void **state)
{
    (void) state;
    struct id flat, other;
    assert_ok (put_flat ("Flat", &flat));
    const char *reference = book_reference (&flat, TUESDAY);
    assert_false (warns_of (put_flat ("Attic", &other), reference));
    assert_true (warns_of (put_flat ("Flat", &other), reference));
    assert_true (warns_of (
        world_call (w, METHOD_NUMBER_CATALOG_ARCHIVE_OFFER, &admin, &(struct archive_offer_request){.offer = flat}),
        reference));
    assert_true (warns_of (put_flat ("Garden flat", &other), reference));
}

static void test_kept__an_offer_that_may_replace_another_names_its_portal (void **state)
{
    (void) state;
    struct id flat, other;
    assert_ok (put_flat ("Flat", &flat));
    const struct id listing = connect_portal (&flat, NULL);
    (void) IMPORT (&listing, event ("x", CLOSED, 1, 121));
    assert_true (warns_of (put_flat ("Flat", &other), "portal"));
}

static void test_kept__two_undone_check_outs_do_not_share_a_room (void **state)
{
    (void) state;
    const struct id rooms = venue (OFFER_KIND_ROOM, 1440, 1);
    assert_ok (add_units (&rooms, "A"));
    go_to (TUESDAY, 15);
    const struct id old = book (&alice, &rooms, TUESDAY, 1), next = book (&bob, &rooms, TUESDAY + 1, 2);
    assert_ok (attend (CHECK_IN, &desk, &old));
    go_to (TUESDAY + 1, 15);
    assert_ok (attend (CHECK_OUT, &desk, &old));
    assert_ok (attend (CHECK_IN, &desk, &next));
    assert_ok (attend (CHECK_OUT, &desk, &next));
    assert_ok (attend (METHOD_NUMBER_RESERVE_UNDO, &desk, &old));
    assert_int_equal (attend (METHOD_NUMBER_RESERVE_UNDO, &desk, &next), REFUSED);
}

static void test_kept__a_change_of_what_a_portals_request_takes_warns (void **state)
{
    (void) state;
    const struct id rooms = venue (OFFER_KIND_ROOM, 1440, 2), listing = connect_portal (&rooms, NULL);
    const struct id wing = venue (OFFER_KIND_QUOTA, 1440, 1);
    (void) IMPORT (&listing, event ("x", "Tentative", 1, 2), event ("y", "Tentative", 1, 2));
    assert_refused (add_units (&rooms, "A"), REFUSED, "BELOW_COMMITTED");
    assert_refused (
        PATCH (rooms, .has_quota = true, .quota = wing, .has_ask_first = true, .ask_first = true), REFUSED, "NOT_KEPT");
    assert_true (warns_of (take (&rooms, "H"), "portal"));
    const struct id flat = venue (OFFER_KIND_ROOM, 1440, 1);
    (void) book (&alice, &flat, today + 1, 1);
    assert_true (warns_of (take (&flat, "H"), "portal"));
    assert_false (warns_of (PATCH (rooms, .has_price_minor = true, .price_minor = 1), "portal"));
}

static void test_kept__a_new_zone_has_the_portals_fetched (void **state)
{
    (void) state;
    const struct id hall = venue (OFFER_KIND_HALL, 1440, 1), listing = connect_portal (&hall, NULL);
    (void) import (&listing, NULL, 0);
    assert_false (read_calendar (&admin, &listing).requested);
    assert_ok (move_to_dubai ());
    assert_true (read_calendar (&admin, &listing).requested);
}

static void test_kept__naming_a_requested_room_that_a_house_takes_warns (void **state)
{
    (void) state;
    const struct id rooms = venue (OFFER_KIND_ROOM, 1440, 1), house = venue (OFFER_KIND_ROOM, 1440, 1),
                    listing = connect_portal (&rooms, NULL);
    struct units_change_reply reply;
    assert_ok (take (&house, "A"));
    (void) IMPORT (&listing, event ("x", "Tentative", 1, 2));
    assert_ok (add_units (&rooms, "A"));
    world_reply (w, &units_change_reply_type, &reply);
    assert_true (reply.has_warning);
}

static void test_kept__a_guest_stays_in_the_room_when_a_new_zone_turns_the_date_back (void **state)
{
    (void) state;
    const struct id rooms = venue (OFFER_KIND_ROOM, 1440, 1);
    assert_ok (add_units (&rooms, "A"));
    const struct id late = book (&alice, &rooms, TUESDAY, 1), next = book (&bob, &rooms, TUESDAY + 1, 1);
    go_to (TUESDAY + 1, 0.5);
    assert_ok (attend (CHECK_IN, &desk, &next));
    assert_ok (PATCH_CLUB (.has_zone = true, .zone = {.name = BYTES_LITERAL ("America/Lima"), .offset_s = -18000}));
    assert_int_equal (attend (CHECK_IN, &desk, &late), REFUSED);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_kept__blocks_and_closures_keep_their_local_time),
        TEST (test_kept__a_reinstatement_in_a_new_zone_warns),
        TEST (test_kept__removing_a_listed_room_or_the_last_one_warns),
        TEST (test_kept__a_lent_table_counts_against_its_quota),
        TEST (test_kept__a_request_is_answered_before_its_event_ends),
        TEST (test_kept__an_approval_extends_no_hold_beyond_its_event),
        TEST (test_kept__a_payment_extends_no_hold_beyond_its_event),
        TEST (test_kept__waiting_for_an_hour_that_has_begun_ends_with_it),
        TEST (test_kept__a_customer_cannot_book_hours_that_are_mostly_over),
        TEST (test_kept__nobody_waits_for_more_than_exists),
        TEST (test_kept__a_limit_that_time_frees_serves_its_waiter),
        TEST (test_kept__a_guest_after_midnight_gets_an_empty_room),
        TEST (test_kept__a_check_in_to_an_occupied_flat_warns),
        TEST (test_kept__a_walk_in_gets_an_empty_table),
        TEST (test_kept__a_refused_cancellation_names_the_guest_who_is_still_there),
        TEST (test_kept__a_party_that_comes_after_its_time_does_not_join_the_next),
        TEST (test_kept__a_new_zone_names_the_bookings_that_it_shifts),
        TEST (test_kept__an_offer_that_may_replace_another_names_its_bookings),
        TEST (test_kept__an_offer_that_may_replace_another_names_its_portal),
        TEST (test_kept__two_undone_check_outs_do_not_share_a_room),
        TEST (test_kept__a_change_of_what_a_portals_request_takes_warns),
        TEST (test_kept__a_new_zone_has_the_portals_fetched),
        TEST (test_kept__naming_a_requested_room_that_a_house_takes_warns),
        TEST (test_kept__a_guest_stays_in_the_room_when_a_new_zone_turns_the_date_back),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
