/* Offers that share resources, buffers, sessions and overdue guests, and the grid against what can be booked. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/venue_rig.h"

static void test_resources__two_packages_share_a_band (void **state)
{
    (void) state;
    struct id small = venue (OFFER_KIND_BAND, 1440, 1), large = venue (OFFER_KIND_BAND, 1440, 1), id, waiting;
    struct id first = book (&alice, &small, TUESDAY, 1), second = book (&bob, &large, TUESDAY, 1);
    assert_ok (take (&small, "B"));
    assert_refused (take (&large, "B"), REFUSED, "RESOURCE_CLASH");
    assert_int_equal (w->refusal.bucket, TUESDAY);
    assert_ok (move (&bob, &second, &large, TUESDAY + 1, 1));
    assert_ok (take (&large, "B"));
    assert_refused (try_book (&small, TUESDAY + 1, 1, &id), REFUSED, "SOLD_OUT");
    assert_refused (try_book (&small, TUESDAY, 1, &id), REFUSED, "SOLD_OUT");
    assert_int_equal (w->refusal.next_free, TUESDAY + 2);
    assert_int_equal (world_bucket (w, &large, TUESDAY).free, 0);
    struct reserve_item both[] = {world_item (&small, TUESDAY + 3, 1, 1), world_item (&large, TUESDAY + 3, 1, 1)};
    assert_refused (world_reserve (w, &desk, RESERVE_MODE_BOOK, both, 2, &id), REFUSED, "SOLD_OUT");
    assert_ok (move (&alice, &first, &large, TUESDAY, 1));
    both[0].first = TUESDAY;
    assert_ok (world_reserve (w, &bob, RESERVE_MODE_WAITLIST, both, 1, &waiting));
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_WAITING);
    assert_ok (world_resolve (w, CANCEL, &alice, &first));
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_HELD);
    assert_refused (attend (REINSTATE, &desk, &first), REFUSED, "SOLD_OUT");
}

static void test_resources__the_house_takes_its_rooms (void **state)
{
    (void) state;
    struct id rooms = venue (OFFER_KIND_ROOM, 1440, 2), house = venue (OFFER_KIND_ROOM, 1440, 1), id;
    assert_ok (add_units (&rooms, "AB"));
    assert_ok (take (&house, "AB"));
    struct id guest = book (&alice, &rooms, TUESDAY, 2);
    assert_refused (try_book (&house, TUESDAY + 1, 2, &id), REFUSED, "SOLD_OUT");
    struct reserve_item both[] = {world_item (&rooms, TUESDAY, 2, 1), world_item (&house, TUESDAY, 1, 1)};
    assert_refused (world_move (w, &alice, &guest, both, 2), REFUSED, "SOLD_OUT");
    assert_ok (move (&alice, &guest, &house, TUESDAY, 2));
    assert_refused (try_book (&rooms, TUESDAY + 1, 1, &id), REFUSED, "SOLD_OUT");
    assert_int_equal (world_bucket (w, &rooms, TUESDAY).free, 0);
    struct report_occupancy_reply report;
    assert_ok (PATCH (room, .has_kind = true, .kind = OFFER_KIND_OTHER));
    assert_ok (PATCH (suite, .has_kind = true, .kind = OFFER_KIND_OTHER));
    assert_ok (world_read (w, METHOD_NUMBER_REPORT_OCCUPANCY, &desk,
        &(struct report_bookings_request){.provider = hotel, .first_day = TUESDAY, .last_day = TUESDAY}));
    world_reply (w, &report_occupancy_reply_type, &report);
    assert_true (report.totals->sold == 2 && report.totals->available == 2);
    assert_ok (try_book (&rooms, TUESDAY + 2, 1, &id));
    assert_ok (move (&alice, &guest, &rooms, TUESDAY, 2));
    assert_ok (block (&rooms, "B", TUESDAY + 5, 1));
    assert_refused (try_book (&house, TUESDAY + 5, 1, &id), REFUSED, "SOLD_OUT");
    struct units_update_request rename = {
        .provider = hotel, .unit = BYTES_LITERAL ("A"), .has_name = true, .name = BYTES_LITERAL ("Z")};
    assert_refused (world_call (w, METHOD_NUMBER_UNITS_UPDATE, &admin, &rename), REFUSED, "IN_USE");
}

static void test_resources__a_house_that_takes_the_last_room_lets_the_overbooking_begin (void **state)
{
    (void) state;
    struct id rooms = venue (OFFER_KIND_ROOM, 1440, 2), house = venue (OFFER_KIND_ROOM, 1440, 1), waiting;
    const struct reserve_item stay = world_item (&rooms, TUESDAY, 2, 1);
    assert_ok (add_units (&rooms, "AB"));
    assert_ok (take (&house, "B"));
    assert_ok (block (&rooms, "A", TUESDAY, 1));
    assert_ok (PATCH (rooms, .has_policy = true, .policy = {.has_overbooking = true, .overbooking = 1}));
    (void) book (&alice, &house, TUESDAY + 1, 1);
    assert_ok (world_reserve (w, &bob, RESERVE_MODE_WAITLIST, &stay, 1, &waiting));
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_WAITING);
    (void) book (&alice, &house, TUESDAY, 1);
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_HELD);
}

static void test_resources__a_band_with_two_packages_is_available_once (void **state)
{
    (void) state;
    struct id full = venue (OFFER_KIND_BAND, 1440, 1), duo = venue (OFFER_KIND_BAND, 1440, 1);
    struct report_occupancy_reply report;
    assert_ok (take (&full, "B"));
    assert_ok (take (&duo, "B"));
    (void) book (&alice, &duo, TUESDAY, 1);
    assert_ok (world_read (w, METHOD_NUMBER_REPORT_OCCUPANCY, &desk,
        &(struct report_bookings_request){
            .provider = hotel, .first_day = TUESDAY, .last_day = TUESDAY, .has_kind = true, .kind = OFFER_KIND_BAND}));
    world_reply (w, &report_occupancy_reply_type, &report);
    assert_int_equal (report.totals->occupancy, 10000);
}

static uint64_t minutes_used (uint64_t kind, uint64_t day)
{
    struct report_covers_reply report;
    assert_ok (world_read (w, METHOD_NUMBER_REPORT_COVERS, &desk,
        &(struct report_bookings_request){
            .provider = hotel, .first_day = day, .last_day = day, .has_kind = true, .kind = kind}));
    world_reply (w, &report_covers_reply_type, &report);
    return report.totals->minutes;
}

static void test_resources__a_hire_of_days_has_only_their_hours (void **state)
{
    (void) state;
    struct id hall = venue (OFFER_KIND_HALL, 1440, 1);
    assert_ok (take_with (&hall, "H", (struct resource_use){.day_period = {.from_minute = 540, .to_minute = 1020}}));
    struct id id = book (&alice, &hall, TUESDAY, 2);
    struct closure_request late = {
        .provider = hotel, .starts_ms = second_at (TUESDAY, 18) * 1000, .ends_ms = second_at (TUESDAY, 22) * 1000};
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk, &late));
    assert_int_equal (world_reservation (w, &id).state, RESERVE_STATE_CONFIRMED);
    assert_int_equal (minutes_used (OFFER_KIND_HALL, TUESDAY), 8 * 60);
    assert_int_equal (minutes_used (OFFER_KIND_HALL, TUESDAY + 1), 8 * 60);
}

/* A plus for each session that takes place, and a minus for each that is displaced. */
static const char *three_weeks_of (const struct id *lesson)
{
    static char signs[22];
    struct avail_sessions_reply reply;
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_SESSIONS, &alice,
        &(struct avail_sessions_request){.offer = *lesson, .day = TUESDAY, .has_days = true, .days = 21}));
    world_reply (w, &avail_sessions_reply_type, &reply);
    assert_int_equal (reply.sessions[0].ends_ms, second_at (TUESDAY, 20) * 1000);
    memset (signs, 0, sizeof signs);
    for (size_t i = 0; i < reply.sessions_count; i++)
        signs[i] = reply.sessions[i].displaced ? '-' : '+';
    return signs;
}

static void test_resources__a_class_keeps_its_court (void **state)
{
    (void) state;
    struct weekly_period session = {.has_days = true, .days = WEEKDAY_TUESDAY, .from_minute = 1080, .to_minute = 1200};
    struct resource_use use = {.sessions = &session, .sessions_count = 1};
    struct id lesson = venue (OFFER_KIND_SPORT, 60, 8), id, player = book (&bob, &courts, half_at (TUESDAY, 19.5), 2);
    assert_refused (take_with (&lesson, "1", use), REFUSED, "RESOURCE_CLASH");
    assert_ok (assign (&player, "2"));
    assert_ok (take_with (&lesson, "1", use));
    assert_refused (assign (&player, "1"), REFUSED, "UNIT_TAKEN");
    assert_ok (try_book (&courts, half_at (TUESDAY + 14, 18), 1, &id));
    assert_int_equal (unit_of (&id), '2');
    assert_refused (try_book (&courts, half_at (TUESDAY + 14, 18), 1, &id), REFUSED, "SOLD_OUT");
    assert_refused (try_book (&lesson, hour_at (TUESDAY, 18), 1, &id), REFUSED, "NO_SESSION");
    for (int i = 0; i < 8; i++)
        assert_ok (try_book (&lesson, hour_at (TUESDAY, 18), 2, &id));
    assert_refused (move (&alice, &id, &lesson, hour_at (TUESDAY, 18), 1), REFUSED, "NO_SESSION");
    assert_refused (try_book (&lesson, hour_at (TUESDAY, 18), 2, &id), REFUSED, "SOLD_OUT");
    assert_int_equal (w->refusal.next_free, hour_at (TUESDAY + 7, 18));
    assert_int_equal (minutes_used (OFFER_KIND_SPORT, TUESDAY), 60 + 120);
    assert_refused (block (&courts, "1", half_at (TUESDAY, 0), 48), REFUSED, "UNIT_TAKEN");
    assert_ok (block (&courts, "1", half_at (TUESDAY + 7, 0), 48));
    assert_refused (try_book (&lesson, hour_at (TUESDAY + 7, 18), 2, &id), REFUSED, "SOLD_OUT");
    struct closure_request evening_off = {.provider = hotel,
        .has_offers = true,
        .offers = &lesson,
        .offers_count = 1,
        .starts_ms = second_at (TUESDAY + 14, 18) * 1000,
        .ends_ms = second_at (TUESDAY + 14, 20) * 1000};
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk, &evening_off));
    player = book (&bob, &courts, half_at (TUESDAY + 14, 18), 1);
    evening_off.has_reopen = evening_off.reopen = true;
    assert_string_equal (three_weeks_of (&lesson), "+-");
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk, &evening_off));
    assert_string_equal (three_weeks_of (&lesson), "+--");
    assert_refused (try_book (&lesson, hour_at (TUESDAY + 14, 18), 2, &id), REFUSED, "SOLD_OUT");
    assert_ok (move (&bob, &player, &courts, half_at (TUESDAY + 14, 10), 1));
    assert_string_equal (three_weeks_of (&lesson), "+-+");
}

static void test_resources__reinstating_restores_a_chosen_court_if_it_is_free (void **state)
{
    (void) state;
    struct id id = book (&alice, &courts, half_at (TUESDAY, 10), 2);
    const struct reserve_cancel_request cancel = {.reservation = id};
    const struct reserve_attend_request reinstate = {.reservation = id};
    assert_ok (assign (&id, "2"));
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &cancel));
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_REINSTATE, &desk, &reinstate));
    assert_int_equal (unit_of (&id), '2');
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &cancel));
    struct id rival = book (&bob, &courts, half_at (TUESDAY, 10), 2);
    assert_ok (assign (&rival, "2"));
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_REINSTATE, &desk, &reinstate));
    assert_int_equal (unit_of (&id), '1');
}

static struct id drawing_on (const struct id *quota, uint64_t minutes)
{
    struct id offer = venue (OFFER_KIND_HALL, minutes, 5);
    assert_ok (PATCH (offer, .has_quota = true, .quota = *quota));
    return offer;
}

static void test_resources__a_booking_through_a_quota_takes_its_resources_and_buffers (void **state)
{
    (void) state;
    const struct resource_use cleaning = {.after_minutes = 30};
    struct id hall = venue (OFFER_KIND_HALL, 60, 1), half = venue (OFFER_KIND_HALL, 30, 1), id, waiting;
    struct id party = drawing_on (&hall, 60), talk = drawing_on (&hall, 60);
    struct id first = book (&alice, &party, hour_at (TUESDAY, 10), 1),
              second = book (&bob, &talk, hour_at (TUESDAY, 11), 1);
    assert_ok (take (&half, "E"));
    id = book (&bob, &half, half_at (TUESDAY, 10), 1);
    assert_refused (take (&hall, "EW"), REFUSED, "RESOURCE_CLASH");
    assert_ok (world_resolve (w, CANCEL, &desk, &id));
    assert_refused (take_with (&hall, "EW", cleaning), REFUSED, "RESOURCE_CLASH");
    assert_ok (move (&bob, &second, &talk, hour_at (TUESDAY, 14), 1));
    assert_ok (take_with (&hall, "EW", cleaning));
    assert_refused (take (&talk, "E"), INVALID, "BAD_RESOURCE");
    assert_refused (try_book (&half, half_at (TUESDAY, 11), 1, &id), REFUSED, "SOLD_OUT");
    assert_refused (try_book (&talk, hour_at (TUESDAY, 11), 1, &id), REFUSED, "SOLD_OUT");
    struct id newer = drawing_on (&hall, 60);
    struct reserve_item item = world_item (&newer, hour_at (TUESDAY, 11), 1, 1);
    assert_ok (world_reserve (w, &bob, RESERVE_MODE_WAITLIST, &item, 1, &waiting));
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_WAITING);
    assert_ok (world_resolve (w, CANCEL, &desk, &first));
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_HELD);
    assert_ok (PATCH (hall, .has_clear = true, .clear = &BYTES_LITERAL ("use"), .clear_count = 1));
    assert_refused (try_book (&half, half_at (TUESDAY, 14), 1, &id), REFUSED, "SOLD_OUT");
    assert_ok (PATCH (hall, .has_bookings_follow = true, .bookings_follow = true));
    assert_ok (try_book (&half, half_at (TUESDAY, 14), 1, &id));
}

static void test_resources__an_offer_with_units_keeps_the_buffer_of_its_quota (void **state)
{
    (void) state;
    struct id hall = venue (OFFER_KIND_HALL, 60, 1), party = drawing_on (&hall, 60), id;
    assert_ok (add_units (&party, "VWXYZ"));
    assert_ok (take_with (&hall, "H", (struct resource_use){.after_minutes = 30}));
    (void) book (&alice, &party, hour_at (TUESDAY, 10), 1);
    assert_refused (try_book (&party, hour_at (TUESDAY, 11), 1, &id), REFUSED, "SOLD_OUT");
    assert_int_equal (world_bucket (w, &party, hour_at (TUESDAY, 11)).free, 0);
    assert_ok (try_book (&party, hour_at (TUESDAY, 12), 1, &id));
    assert_ok (assign (&id, "X"));
    assert_ok (assign (&id, "Y"));
    struct avail_grid_reply grid;
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_GRID, &desk,
        &(struct avail_grid_request){.offer = party, .has_day = true, .day = TUESDAY}));
    world_reply (w, &avail_grid_reply_type, &grid);
    assert_true (grid.starts_count > 0);
    for (const struct grid_start *start = grid.starts; start < grid.starts + grid.starts_count; start++)
        assert_int_equal (start->has_option,
            start->starts_ms / 1000 < second_at (TUESDAY, 9) || start->starts_ms / 1000 >= second_at (TUESDAY, 14));
}

static void test_resources__two_tickets_fill_one_class (void **state)
{
    (void) state;
    struct weekly_period session = {.has_days = true, .days = WEEKDAY_TUESDAY, .from_minute = 1080, .to_minute = 1140};
    struct id places = venue (OFFER_KIND_QUOTA, 60, 2), adult = drawing_on (&places, 60),
              child = drawing_on (&places, 60), id;
    assert_ok (take_with (&places, "1", (struct resource_use){.sessions = &session, .sessions_count = 1}));
    assert_refused (try_book (&child, hour_at (TUESDAY, 17), 1, &id), REFUSED, "NO_SESSION");
    struct id parent = book (&alice, &adult, hour_at (TUESDAY, 18), 1);
    assert_ok (try_book (&child, hour_at (TUESDAY, 18), 1, &id));
    assert_refused (try_book (&child, hour_at (TUESDAY, 18), 1, &id), REFUSED, "SOLD_OUT");
    assert_int_equal (world_bucket (w, &courts, half_at (TUESDAY, 18)).free, 1);
    assert_int_equal (minutes_used (OFFER_KIND_HALL, TUESDAY), 60);
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk,
        &(struct closure_request){.provider = hotel,
            .has_offers = true,
            .offers = &child,
            .offers_count = 1,
            .starts_ms = second_at (TUESDAY, 18) * 1000,
            .ends_ms = second_at (TUESDAY, 19) * 1000}));
    assert_int_equal (world_reservation (w, &parent).state, RESERVE_STATE_CANCELLED);
    assert_int_equal (world_bucket (w, &courts, half_at (TUESDAY, 18)).free, 2);
    assert_ok (book_unit (&bob, world_item (&courts, half_at (TUESDAY, 18), 1, 1), BYTES_LITERAL ("1"), &id));
    assert_ok (block (&courts, "1", half_at (TUESDAY + 14, 0), 48));
    struct id senior = drawing_on (&places, 60);
    assert_refused (try_book (&senior, hour_at (TUESDAY, 18), 1, &id), REFUSED, "DAY_CLOSED");
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_SET_DAYS, &admin,
        &(struct set_days_request){.offer = places, .first_day = TUESDAY + 21, .has_closed = true, .closed = true}));
    assert_refused (try_book (&child, hour_at (TUESDAY + 21, 18), 1, &id), REFUSED, "DAY_CLOSED");
    assert_int_equal (world_bucket (w, &courts, half_at (TUESDAY + 21, 18)).free, 2);
    assert_ok (PATCH (places, .has_state = true, .state = OFFER_STATE_PAUSED));
    assert_int_equal (world_bucket (w, &courts, half_at (TUESDAY + 7, 18)).free, 2);
}

static void test_resources__no_quota_gets_round_a_resource (void **state)
{
    (void) state;
    struct id lesson = venue (OFFER_KIND_SPORT, 30, 1), stock = venue (OFFER_KIND_SPORT, 30, 1),
              middle = drawing_on (&stock, 30);
    struct id rooms = venue (OFFER_KIND_ROOM, 1440, 1), house = venue (OFFER_KIND_ROOM, 1440, 1);
    assert_refused (PATCH (lesson, .has_quota = true, .quota = middle), INVALID, "BAD_QUOTA");
    assert_refused (PATCH (stock, .has_quota = true, .quota = lesson), INVALID, "BAD_QUOTA");
    assert_refused (PATCH (house, .has_quota = true, .quota = stock), INVALID, "BAD_QUOTA");
    assert_refused (PATCH (stock, .has_slot_minutes = true, .slot_minutes = 15, .has_first_bucket = true,
                        .has_last_bucket = true, .last_bucket = 9),
        INVALID, "BAD_QUOTA");
    assert_ok (take_with (&stock, "S", (struct resource_use){.after_minutes = 30}));
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &admin,
                        &(struct adjust_capacity_request){.offer = stock, .capacity = 2}),
        INVALID, "BAD_RESOURCE");
    assert_ok (add_units (&rooms, "A"));
    struct id annex = drawing_on (&rooms, 1440);
    assert_ok (add_units (&annex, "X")); /* so it gets none of its quota's */
    assert_refused (take (&house, "A"), INVALID, "BAD_RESOURCE");
    assert_ok (take (&house, "B"));
    assert_refused (add_units (&rooms, "B"), INVALID, "BAD_UNIT");
}

static void test_resources__joined_tables_are_resources (void **state)
{
    (void) state;
    struct id inside = venue (OFFER_KIND_TABLE, 30, 1), window = venue (OFFER_KIND_TABLE, 30, 1),
              corner = venue (OFFER_KIND_HALL, 60, 1), id;
    struct bytes tables[] = {BYTES_LITERAL ("A"), BYTES_LITERAL ("B")};
    assert_ok (PATCH (inside, .has_people = true, .people = 2));
    assert_ok (PATCH (window, .has_people = true, .people = 2));
    assert_ok (add_units (&inside, "A"));
    assert_ok (add_units (&window, "B"));
    assert_ok (world_call (w, METHOD_NUMBER_TABLES_COMBINE, &admin,
        &(struct tables_combine_request){.provider = hotel, .tables = tables, .tables_count = 2}));
    assert_ok (take_with (&corner, "B", (struct resource_use){.after_minutes = 30}));
    struct reserve_item four = {.offer = inside, .first = half_at (TUESDAY, 13), .has_people = true, .people = 4};
    struct id party = book (&bob, &corner, hour_at (TUESDAY, 12), 1);
    assert_refused (world_reserve (w, &alice, RESERVE_MODE_BOOK, &four, 1, &id), REFUSED, "SOLD_OUT");
    assert_ok (world_reserve (w, &alice, RESERVE_MODE_WAITLIST, &four, 1, &id));
    assert_ok (world_resolve (w, CANCEL, &desk, &party));
    assert_int_equal (world_reservation (w, &id).stage, RESERVE_STAGE_HELD);
    four.first = half_at (TUESDAY, 18);
    assert_ok (world_reserve (w, &alice, RESERVE_MODE_BOOK, &four, 1, &id));
    assert_refused (try_book (&corner, hour_at (TUESDAY, 17), 1, &id), REFUSED, "SOLD_OUT");
    struct closure_reply closed;
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk,
        &(struct closure_request){.provider = hotel,
            .has_offers = true,
            .offers = &window,
            .offers_count = 1,
            .starts_ms = second_at (TUESDAY, 18) * 1000,
            .ends_ms = second_at (TUESDAY, 22) * 1000}));
    world_reply (w, &closure_reply_type, &closed);
    assert_int_equal (closed.kept, 1);
    four.first = half_at (TUESDAY, 20);
    assert_refused (world_reserve (w, &alice, RESERVE_MODE_BOOK, &four, 1, &id), REFUSED, "SOLD_OUT");
}

static void test_resources__bad_settings_are_refused (void **state)
{
    (void) state;
    struct id hall = venue (OFFER_KIND_HALL, 60, 1), day = venue (OFFER_KIND_HALL, 1440, 1),
              many = venue (OFFER_KIND_HALL, 60, 3);
    const struct resource_use cleaning = {.after_minutes = 30};
    struct weekly_period odd = {.from_minute = 1090, .to_minute = 1200};
    assert_refused (take (&courts, "1"), INVALID, "BAD_RESOURCE");
    assert_refused (take_with (&day, "H", cleaning), INVALID, "BAD_RESOURCE");
    assert_refused (take_with (&many, "", cleaning), INVALID, "BAD_RESOURCE");
    assert_refused (
        take_with (&many, "", (struct resource_use){.sessions = &odd, .sessions_count = 1}), INVALID, "BAD_RESOURCE");
    for (unsigned i = 0; i < 2; i++) {
        (void) book (&alice, &hall, hour_at (TUESDAY, 10) + i, 1);
        (void) book (&alice, &courts, half_at (TUESDAY, 10) + i, 1);
    }
    assert_refused (take_with (&hall, "", cleaning), REFUSED, "RESOURCE_CLASH");
    assert_refused (take_with (&courts, "", cleaning), REFUSED, "RESOURCE_CLASH");
}

static void test_resources__an_overdue_guest_keeps_the_room (void **state)
{
    (void) state;
    assert_ok (add_units (&room, "AB"));
    struct id overdue = book (&desk, &room, today - 5, 2);
    assert_ok (attend (CHECK_IN, &desk, &overdue));
    struct id first = book (&desk, &room, today, 1), second = book (&desk, &room, today, 1);
    assert_ok (attend (CHECK_IN, &desk, &first));
    assert_int_not_equal (unit_of (&first), unit_of (&overdue));
    assert_refused (attend (CHECK_IN, &desk, &second), REFUSED, "UNIT_OCCUPIED");
    assert_ok (attend (CHECK_OUT, &desk, &overdue));
    assert_ok (attend (CHECK_IN, &desk, &second));
}

static void test_resources__an_overdue_guest_keeps_a_room_that_the_house_was_sold_with (void **state)
{
    (void) state;
    const struct id house = venue (OFFER_KIND_ROOM, 1440, 1);
    assert_ok (add_units (&room, "AB"));
    assert_ok (take (&house, "AB"));
    struct id overdue = book (&desk, &room, today - 5, 2), family = book (&desk, &house, today, 1);
    assert_ok (attend (CHECK_IN, &desk, &overdue));
    assert_ok (take (&house, ""));
    assert_refused (attend (CHECK_IN, &desk, &family), REFUSED, "UNIT_OCCUPIED");
    assert_ok (attend (CHECK_OUT, &desk, &overdue));
    assert_ok (attend (CHECK_IN, &desk, &family));
}

static void test_resources__a_house_keeps_its_rooms_while_its_guests_are_overdue (void **state)
{
    (void) state;
    const struct id house = venue (OFFER_KIND_ROOM, 1440, 1);
    assert_ok (add_units (&room, "A"));
    assert_ok (take (&house, "AB"));
    struct id family = book (&desk, &house, today, 1);
    assert_ok (attend (CHECK_IN, &desk, &family));
    w->now_ms += UINT64_C (6) * 86400000;
    assert_ok (take (&house, "B"));
    assert_ok (take (&house, "BC")); /* a further change forgets the uses that nobody has */
    struct id guest = book (&desk, &room, today + 6, 1);
    assert_refused (attend (CHECK_IN, &desk, &guest), REFUSED, "UNIT_OCCUPIED");
    assert_ok (attend (CHECK_OUT, &desk, &family));
    assert_ok (attend (CHECK_IN, &desk, &guest));
}

/* ---- every start and length of a night, against a list of what is in use */

struct way {
    struct id offer;
    uint64_t minutes, before_s, after_s;
    unsigned resources; /* bits */
    const char *unit;
};

static struct {
    uint64_t begin_s, end_s;
    unsigned resources;
} used[16];
static size_t used_count;

static bool is_free (const struct way *way, uint64_t begin_s, uint64_t end_s)
{
    used[used_count].begin_s = begin_s - way->before_s;
    used[used_count].end_s = end_s + way->after_s;
    used[used_count].resources = way->resources;
    for (size_t i = 0; i < used_count; i++)
        if ((used[i].resources & way->resources) != 0 && used[i].begin_s < used[used_count].end_s &&
            used[used_count].begin_s < used[i].end_s)
            return false;
    return true;
}

static bool is_searched (const struct way *way, uint64_t begin_s, uint64_t count)
{
    uint64_t local_s = (uint64_t) zone_local (&berlin, (int64_t) begin_s);
    struct avail_search_request request = {.from = local_s / 86400,
        .has_from_minute = true,
        .from_minute = local_s % 86400 / 60,
        .has_minutes = true,
        .minutes = count * way->minutes,
        .has_provider = true,
        .provider = hotel};
    struct avail_search_reply reply;
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_SEARCH, &alice, &request));
    world_reply (w, &avail_search_reply_type, &reply);
    for (size_t i = 0; i < reply.results_count; i++)
        if (id_equal (&reply.results[i].option.item.offer, &way->offer))
            return true;
    return false;
}

static void compare_way (const struct way *way, uint64_t day, uint64_t count, unsigned outcomes[2])
{
    struct avail_grid_request request = {
        .offer = way->offer, .has_day = true, .day = day, .has_minutes = true, .minutes = count * way->minutes};
    uint64_t bucket_s = way->minutes * 60, first = second_at (day, 18) / bucket_s, totals[64] = {0};
    struct avail_grid_reply grid;
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_GRID, &alice, &request));
    world_reply (w, &avail_grid_reply_type, &grid);
    for (const struct grid_start *start = grid.starts; start < grid.starts + grid.starts_count; start++) {
        bool offered = start->has_option && way->unit[0] == 0;
        for (size_t i = 0; i < start->units_count; i++)
            offered = offered || bytes_equal (grid.units[start->units[i]], bytes_text (way->unit));
        totals[start->starts_ms / 1000 / bucket_s - first] = offered ? start->option.total_minor : 0;
    }
    for (uint64_t bucket = first; bucket * bucket_s < second_at (day + 1, 7); bucket++) {
        uint64_t begin_s = bucket * bucket_s, end_s = begin_s + count * bucket_s;
        bool expected =
            is_free (way, begin_s, end_s) && begin_s >= second_at (day, 20) && end_s <= second_at (day + 1, 5);
        struct id id;
        int64_t times[2];
        outcomes[expected]++;
        assert_int_equal (totals[bucket - first] > 0, expected);
        if (way->unit[0] == 0 && zone_times (&berlin, zone_local (&berlin, (int64_t) begin_s), times) > 0 &&
            times[0] == (int64_t) begin_s)
            assert_int_equal (is_searched (way, begin_s, count), expected);
        assert_int_equal (
            book_unit (&alice, world_item (&way->offer, bucket, count, 1), bytes_text (way->unit), &id) == STATUS_OK,
            expected);
        if (!expected)
            continue;
        assert_int_equal (world_reservation (w, &id).total_minor, totals[bucket - first]);
        assert_ok (world_resolve (w, CANCEL, &alice, &id));
    }
}

static void test_resources__the_grid_and_the_search_offer_exactly_what_can_be_booked (void **state)
{
    (void) state;
    const struct way ways[] = {{courts, 30, 0, 600, 1, "1"}, {courts, 30, 0, 600, 2, "2"},
        {venue (OFFER_KIND_HALL, 60, 1), 60, 900, 1800, 1 | 4, ""}, {venue (OFFER_KIND_HALL, 30, 1), 30, 0, 0, 4, ""}};
    const struct way by_day = {venue (OFFER_KIND_HALL, 1440, 1), 1440, 0, 1800, 2 | 4, ""};
    const uint64_t days[] = {TUESDAY, AUTUMN - 1, SPRING - 1};
    struct opening_time times[] = {{.from_minute = 1200, .to_minute = 1440}, {.from_minute = 0, .to_minute = 300}};
    unsigned outcomes[2] = {0};
    assert_ok (PATCH_CLUB (.has_opening = true, .opening = {.has_times = true, .times = times, .times_count = 2}));
    assert_ok (take_with (&courts, "", (struct resource_use){.after_minutes = 10}));
    assert_ok (take_with (&ways[2].offer, "1E", (struct resource_use){.before_minutes = 15, .after_minutes = 30}));
    assert_ok (take (&ways[3].offer, "E"));
    assert_ok (take_with (&by_day.offer, "2E",
        (struct resource_use){.after_minutes = 30, .day_period = {.from_minute = 240, .to_minute = 1260}}));
    for (size_t i = 1; i < 4; i++)
        assert_ok (
            PATCH (ways[i].offer, .has_policy = true, .policy = {.has_opening_hours = true, .opening_hours = true}));
    w->unchecked = true;
    for (size_t round = 0; round < (size_t) 3 * 4 * 8; round++) {
        const struct way *way = &ways[round / 3 % 4];
        uint64_t day = days[round % 3], whole = day + round / 12 % 2, bucket_s = way->minutes * 60,
                 begin_s = second_at (day, 20) + round / 12 * 3600;
        struct id ids[2];
        used_count = 0;
        used_count += is_free (way, begin_s, begin_s + bucket_s);
        assert_ok (
            book_unit (&bob, world_item (&way->offer, begin_s / bucket_s, 1, 1), bytes_text (way->unit), &ids[0]));
        used_count += is_free (&by_day, second_at (whole, 4), second_at (whole, 21));
        assert_int_equal (try_book (&by_day.offer, whole, 1, &ids[1]) == STATUS_OK, used_count == 2);
        for (size_t i = 0; i < 8; i++)
            compare_way (&ways[i / 2], day, 1 + 2 * (i % 2), outcomes);
        for (size_t i = 0; i < used_count; i++)
            assert_ok (world_resolve (w, CANCEL, &desk, &ids[i]));
    }
    assert_true (outcomes[0] > 5000 && outcomes[1] > 5000);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_resources__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (two_packages_share_a_band),
        TEST (the_house_takes_its_rooms),
        TEST (a_house_that_takes_the_last_room_lets_the_overbooking_begin),
        TEST (a_band_with_two_packages_is_available_once),
        TEST (a_hire_of_days_has_only_their_hours),
        TEST (a_class_keeps_its_court),
        TEST (reinstating_restores_a_chosen_court_if_it_is_free),
        TEST (a_booking_through_a_quota_takes_its_resources_and_buffers),
        TEST (an_offer_with_units_keeps_the_buffer_of_its_quota),
        TEST (two_tickets_fill_one_class),
        TEST (no_quota_gets_round_a_resource),
        TEST (joined_tables_are_resources),
        TEST (bad_settings_are_refused),
        TEST (an_overdue_guest_keeps_the_room),
        TEST (a_house_keeps_its_rooms_while_its_guests_are_overdue),
        TEST (an_overdue_guest_keeps_a_room_that_the_house_was_sold_with),
        TEST (the_grid_and_the_search_offer_exactly_what_can_be_booked),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
