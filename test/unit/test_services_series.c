/* Series, customer groups, closures, and requests that are paid or moved after their approval. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/accounts/auth/auth_id.h"
#include "test/support/venue_rig.h"

static struct series_reply reply_of (enum status status)
{
    struct series_reply reply;
    assert_ok (status);
    world_reply (w, &series_reply_type, &reply);
    return reply;
}

static struct series_create_request tuesdays (uint64_t weeks)
{
    return (struct series_create_request){.series = world_id (w),
        .item = world_item (&courts, half_at (TUESDAY, 19), 2, 1),
        .last_day = TUESDAY + 7 * (weeks - 1),
        .has_unit = true,
        .unit = BYTES_LITERAL ("2")};
}

static void test_series__it_is_booked_whole_at_one_local_time (void **state)
{
    (void) state;
    struct series_create_request request = tuesdays (53), endless = tuesdays (54);
    uint64_t clash = TUESDAY + 21;
    struct id id;
    assert_refused (world_call (w, METHOD_NUMBER_SERIES_CREATE, &alice, &endless), INVALID, "TOO_MANY");
    assert_ok (book_unit (&bob, world_item (&courts, half_at (clash, 19.5), 1, 1), request.unit, &id));
    struct series_reply reply = reply_of (world_read (w, METHOD_NUMBER_SERIES_QUOTE, &alice, &request));
    assert_int_equal (reply.total_minor, 52000);
    for (size_t i = 0; i < 53; i++) {
        assert_int_equal (reply.dates[i].has_obstacle, i == 3);
        assert_int_equal (reply.dates[i].item.first, half_at (TUESDAY + 7 * i, 19));
    }
    assert_refused (world_call (w, METHOD_NUMBER_SERIES_CREATE, &alice, &request), REFUSED, "SOLD_OUT");
    request.has_skip = request.has_expected_total_minor = true;
    request.skip = &clash;
    request.skip_count = 1;
    assert_refused (world_call (w, METHOD_NUMBER_SERIES_CREATE, &alice, &request), REFUSED, "PRICE_CHANGED");
    assert_int_equal (world_bucket (w, &courts, request.item.first).confirmed, 0);
    request.expected_total_minor = 52000;
    id = reply_of (world_call (w, METHOD_NUMBER_SERIES_CREATE, &alice, &request)).dates[52].reservation;
    assert_int_equal (unit_of (&id), '2');
    struct series_get_request get = {.series = request.series};
    assert_int_equal (reply_of (world_read (w, METHOD_NUMBER_SERIES_GET, &desk, &get)).dates_count, 52);
    assert_refused (world_read (w, METHOD_NUMBER_SERIES_GET, &bob, &get), STATUS_NOT_FOUND, "NO_SERIES");
    assert_refused (world_call (w, METHOD_NUMBER_SERIES_CREATE, &alice, &request), STATUS_ALREADY_EXISTS, "EXISTS");
    request.series = hotel;
    assert_refused (world_call (w, METHOD_NUMBER_SERIES_CREATE, &alice, &request), STATUS_ALREADY_EXISTS, "EXISTS");
}

static void test_series__later_dates_follow_a_change (void **state)
{
    (void) state;
    struct series_create_request request = tuesdays (53);
    struct series_reply reply = reply_of (world_call (w, METHOD_NUMBER_SERIES_CREATE, &alice, &request));
    struct id first = reply.dates[0].reservation, last = reply.dates[52].reservation;
    struct series_change_request change = {.reservation = reply.dates[1].reservation,
        .has_item = true,
        .item = world_item (&courts, half_at (TUESDAY + 14, 19.5), 2, 1)};
    assert_refused (world_call (w, METHOD_NUMBER_SERIES_CHANGE, &bob, &change), STATUS_NOT_FOUND, "NO_SERIES");
    assert_int_equal (reply_of (world_call (w, METHOD_NUMBER_SERIES_CHANGE, &alice, &change)).dates_count, 52);
    assert_int_equal (world_reservation (w, &last).items->first, half_at (TUESDAY + 7 * 53, 19.5));
    assert_int_equal (unit_of (&last), '2');
    change = (struct series_change_request){.reservation = change.reservation, .has_cancel = true, .cancel = true};
    assert_ok (world_call (w, METHOD_NUMBER_SERIES_CHANGE, &alice, &change));
    assert_int_equal (world_reservation (w, &last).stage, RESERVE_STAGE_CANCELLED);
    assert_int_equal (world_reservation (w, &first).version, 1);
}

static void test_series__the_desk_moves_it_with_the_usual_terms (void **state)
{
    (void) state;
    struct cancel_step step = {
        .has_hours_before = true, .hours_before = 24, .kind = TERMS_CHARGE_KIND_PERCENT, .value = 50};
    struct patch_offer_request patch = {.offer = courts,
        .has_terms = true,
        .terms = {.has_cancellation = true, .cancellation = &step, .cancellation_count = 1}};
    struct series_create_request request = tuesdays (3);
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch));
    struct id id = reply_of (world_call (w, METHOD_NUMBER_SERIES_CREATE, &alice, &request)).dates[2].reservation;
    struct series_change_request change = {.reservation = id,
        .has_item = true,
        .item = world_item (&courts, half_at (TUESDAY + 11, 19), 2, 1),
        .has_usual_terms = true,
        .usual_terms = true};
    assert_ok (world_call (w, METHOD_NUMBER_SERIES_CHANGE, &desk, &change));
    assert_int_equal (world_reservation (w, &id).cancellation[0].ends_ms, second_at (TUESDAY + 10, 19) * 1000);
}

static void test_series__members_have_their_price_and_limits (void **state)
{
    (void) state;
    const struct bytes members = BYTES_LITERAL ("Members");
    struct bytes login = BYTES_LITERAL ("alice");
    struct rate_plan plan = {.code = BYTES_LITERAL ("m"),
        .name = members,
        .has_percent = true,
        .percent = -50,
        .has_group = true,
        .group = members};
    struct group_rule rules[] = {{.has_group = true, .group = members, .has_days_ahead = true, .days_ahead = 14},
        {.has_days_ahead = true, .days_ahead = 3, .has_max_bookings = true, .max_bookings = 2}};
    struct groups_add_request add = {.provider = hotel,
        .group = members,
        .logins = &login,
        .logins_count = 1,
        .has_last_day = true,
        .last_day = today + 10};
    struct reserve_item item = world_item (&courts, half_at (today + 1, 10), 2, 1);
    struct id id, strangers;
    alice.id = auth_user_id (login);
    assert_ok (PATCH (courts, .has_rate_plans = true, .rate_plans = &plan, .rate_plans_count = 1,
        .has_group_rules = true, .group_rules = rules, .group_rules_count = 2));
    assert_refused (world_call (w, METHOD_NUMBER_GROUPS_ADD, &alice, &add), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_ok (world_call (w, METHOD_NUMBER_GROUPS_ADD, &desk, &add));
    struct principal guest = {.id = id_make (7, 7, 7), .kind = PRINCIPAL_KIND_GUEST, .roles = ROLE_CUSTOMER};
    assert_ok (PATCH (courts, .has_policy = true, .policy = {.has_guests = true, .guests = true}));
    assert_refused (world_reserve (w, &guest, RESERVE_MODE_HOLD, &item, 1, &id), STATUS_PERMISSION_DENIED, "NO_GUESTS");
    strangers = book_items (&bob, &item, 1);
    assert_refused (move (&bob, &strangers, &courts, half_at (today + 4, 10), 2), REFUSED, "TOO_FAR_AHEAD");
    item.has_rate_plan = true;
    item.rate_plan = plan.code;
    assert_refused (world_move (w, &bob, &strangers, &item, 1), REFUSED, "NOT_IN_GROUP");
    assert_refused (world_reserve (w, &bob, RESERVE_MODE_BOOK, &item, 1, &id), REFUSED, "NOT_IN_GROUP");
    id = book_items (&alice, &item, 1);
    assert_int_equal (world_reservation (w, &id).total_minor, 500);
    assert_refused (try_book (&courts, half_at (today + 11, 10), 2, &id), REFUSED, "TOO_FAR_AHEAD");
    assert_ok (try_book (&courts, half_at (today + 10, 10), 2, &id));
    assert_ok (move (&alice, &id, &courts, half_at (today + 9, 10), 2));
    assert_refused (try_book (&courts, half_at (today + 5, 10), 2, &id), REFUSED, "USER_LIMIT");
    w->now_ms += 2 * DAY_MS;
    assert_ok (try_book (&courts, half_at (today + 5, 10), 2, &id));
}

static void test_series__played_hours_do_not_count_against_the_limit (void **state)
{
    (void) state;
    struct id id;
    assert_ok (PATCH (courts, .has_policy = true, .policy = {.has_customer_limit = true, .customer_limit = 2}));
    assert_ok (try_book (&courts, half_at (today + 1, 10), 2, &id));
    assert_refused (try_book (&courts, half_at (today + 5, 10), 1, &id), REFUSED, "USER_LIMIT");
    w->now_ms += 2 * DAY_MS;
    assert_ok (try_book (&courts, half_at (today + 5, 10), 2, &id));
    assert_refused (try_book (&courts, half_at (today + 6, 10), 1, &id), REFUSED, "USER_LIMIT");
}

static void test_series__rain_cancels_without_a_fee (void **state)
{
    (void) state;
    struct cancel_step step = {.kind = TERMS_CHARGE_KIND_PERCENT, .value = 100};
    assert_ok (PATCH (courts, .has_terms = true,
        .terms = {.has_cancellation = true, .cancellation = &step, .cancellation_count = 1}));
    struct reserve_item two[] = {
        world_item (&courts, half_at (TUESDAY, 15), 2, 1), world_item (&courts, half_at (TUESDAY + 7, 15), 2, 1)};
    struct id wet = book (&alice, &courts, half_at (TUESDAY, 13.5), 2),
              dry = book (&alice, &courts, half_at (TUESDAY, 13), 2), weekly = book_items (&bob, two, 2), id;
    struct closure_request request = {
        .provider = hotel, .starts_ms = second_at (TUESDAY, 14) * 1000, .ends_ms = second_at (TUESDAY, 18) * 1000};
    struct closure_reply reply;
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &drummer, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    for (int writes = 0; writes < 2; writes++) {
        assert_ok (writes ? world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk, &request)
                          : world_read (w, METHOD_NUMBER_CATALOG_PREVIEW_CLOSE, &desk, &request));
        world_reply (w, &closure_reply_type, &reply);
        assert_int_equal (reply.bookings_count, 2);
        assert_int_equal (reply.bookings[0].outcome, CLOSURE_OUTCOME_CANCELLED);
        assert_int_equal (reply.bookings[1].outcome, CLOSURE_OUTCOME_SHORTENED);
    }
    assert_int_equal (world_reservation (w, &wet).stage, RESERVE_STAGE_CANCELLED);
    assert_int_equal (world_reservation (w, &wet).fee_minor + world_reservation (w, &weekly).fee_minor, 0);
    assert_int_equal (world_reservation (w, &weekly).total_minor, 1000);
    assert_int_equal (world_reservation (w, &dry).version, 1);
    assert_refused (try_book (&courts, half_at (TUESDAY, 17), 1, &id), REFUSED, "DAY_CLOSED");
    request.has_reopen = request.reopen = true;
    request.starts_ms = second_at (TUESDAY, 17) * 1000;
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk, &request));
    assert_ok (try_book (&courts, half_at (TUESDAY, 17), 1, &id));
    assert_refused (try_book (&courts, half_at (TUESDAY, 16.5), 1, &id), REFUSED, "DAY_CLOSED");
}

static void test_series__a_day_is_closed_by_its_date_or_within_its_hours (void **state)
{
    (void) state;
    struct id hall = venue (OFFER_KIND_HALL, 1440, 1), booked = book (&alice, &hall, TUESDAY, 1), id;
    assert_ok (take_with (&hall, "H", (struct resource_use){.day_period = {.from_minute = 480, .to_minute = 1380}}));
    assert_ok (PATCH_CLUB (.has_kind = true, .kind = PROVIDER_KIND_CONFERENCE_HALL));
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_SET_HOURS, &admin,
        &(struct set_hours_request){.provider = hotel, .first_day = AUTUMN, .has_closed = true, .closed = true}));
    assert_refused (try_book (&hall, AUTUMN - 1, 2, &id), REFUSED, "DAY_CLOSED");
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk,
        &(struct closure_request){.provider = hotel,
            .starts_ms = second_at (TUESDAY - 1, 23) * 1000,
            .ends_ms = second_at (TUESDAY, 8) * 1000}));
    assert_int_equal (world_reservation (w, &booked).stage, RESERVE_STAGE_CONFIRMED);
    assert_ok (try_book (&hall, TUESDAY - 1, 1, &id));
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk,
                        &(struct closure_request){.provider = hotel,
                            .starts_ms = second_at (TUESDAY, 9) * 1000,
                            .ends_ms = second_at (TUESDAY, 10) * 1000,
                            .has_only_if_empty = true,
                            .only_if_empty = true}),
        REFUSED, "IN_USE");
}

static void test_series__a_closure_reaches_the_offers_that_need_the_closed_one (void **state)
{
    (void) state;
    struct id half = venue (OFFER_KIND_HALL, 1440, 1), whole = venue (OFFER_KIND_HALL, 1440, 1), id;
    assert_ok (take (&half, "A"));
    assert_ok (take (&whole, "AB"));
    struct id wedding = book (&alice, &whole, TUESDAY, 1), meeting = book (&alice, &half, TUESDAY + 1, 1);
    struct closure_request close = {.provider = hotel,
        .has_offers = true,
        .offers = &half,
        .offers_count = 1,
        .starts_ms = second_at (TUESDAY, 8) * 1000,
        .ends_ms = second_at (TUESDAY, 20) * 1000};
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk, &close));
    assert_int_equal (world_reservation (w, &wedding).stage, RESERVE_STAGE_CANCELLED);
    assert_refused (try_book (&whole, TUESDAY, 1, &id), REFUSED, "DAY_CLOSED");
    close.offers = &whole;
    close.ends_ms += DAY_MS;
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk, &close));
    assert_int_equal (world_reservation (w, &meeting).stage, RESERVE_STAGE_CONFIRMED);
}

static void approve (const struct id *id)
{
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_DECIDE, &desk,
        &(struct reserve_decide_request){.reservation = *id, .decision = RESERVE_DECISION_APPROVE}));
}

static void test_series__an_approved_request_lets_a_booking_move (void **state)
{
    (void) state;
    struct id hall = venue (OFFER_KIND_HALL, 1440, 1), booked = book (&alice, &hall, TUESDAY, 1);
    struct reserve_item item = world_item (&hall, TUESDAY + 7, 1, 1);
    struct reserve_create_request ask = {.reservation = world_id (w),
        .mode = RESERVE_MODE_REQUEST,
        .items = &item,
        .items_count = 1,
        .has_replaces = true,
        .replaces = booked};
    assert_ok (PATCH (hall, .has_policy = true, .policy = {.has_approval = true, .approval = true}));
    assert_refused (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &bob, &ask), STATUS_NOT_FOUND, "NO_RESERVATION");
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &ask));
    assert_refused (world_move (w, &alice, &booked, &item, 1), REFUSED, "NEEDS_APPROVAL");
    approve (&ask.reservation);
    assert_refused (
        world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &ask.reservation), REFUSED, "CHANGE_REQUEST");
    assert_refused (move (&alice, &booked, &hall, TUESDAY + 7, 2), REFUSED, "NEEDS_APPROVAL");
    assert_refused (world_move (w, &bob, &booked, &item, 1), STATUS_NOT_FOUND, "NO_RESERVATION");
    assert_ok (PATCH (hall, .has_price_minor = true, .price_minor = 900));
    assert_ok (world_move (w, &alice, &booked, &item, 1));
    assert_int_equal (world_reservation (w, &booked).total_minor, 500);
    assert_int_equal (world_reservation (w, &ask.reservation).stage, RESERVE_STAGE_RELEASED);
    assert_int_equal (world_bucket (w, &hall, TUESDAY).free, 1);
    ask.reservation = world_id (w);
    item.first++;
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &ask));
    assert_ok (world_resolve (w, CANCEL, &alice, &booked));
    assert_int_equal (world_reservation (w, &ask.reservation).stage, RESERVE_STAGE_RELEASED);
}

static void test_series__a_deposit_can_follow_the_approval (void **state)
{
    (void) state;
    struct id hall = venue (OFFER_KIND_HALL, 1440, 1);
    struct reserve_item item = world_item (&hall, TUESDAY, 1, 1);
    struct reserve_create_request ask = {.reservation = world_id (w),
        .mode = RESERVE_MODE_REQUEST,
        .items = &item,
        .items_count = 1,
        .has_pay_later = true,
        .pay_later = true};
    assert_ok (PATCH (hall, .has_policy = true, .policy = {.has_approval = true, .approval = true}, .has_terms = true,
        .terms = {.has_deposit = true, .deposit = {.kind = TERMS_CHARGE_KIND_PERCENT, .value = 20}}));
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &ask));
    w->now_ms += 20 * HOUR_MS;
    approve (&ask.reservation);
    assert_in_range (
        world_reservation (w, &ask.reservation).hold_expires_ms, w->now_ms + 23 * HOUR_MS, w->now_ms + DAY_MS);
    assert_refused (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &ask.reservation), REFUSED, "NOT_PAID");
    assert_int_equal (w->refusal.due_minor, 100);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_series__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (it_is_booked_whole_at_one_local_time),
        TEST (later_dates_follow_a_change),
        TEST (the_desk_moves_it_with_the_usual_terms),
        TEST (members_have_their_price_and_limits),
        TEST (played_hours_do_not_count_against_the_limit),
        TEST (rain_cancels_without_a_fee),
        TEST (a_day_is_closed_by_its_date_or_within_its_hours),
        TEST (a_closure_reaches_the_offers_that_need_the_closed_one),
        TEST (an_approved_request_lets_a_booking_move),
        TEST (a_deposit_can_follow_the_approval),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
