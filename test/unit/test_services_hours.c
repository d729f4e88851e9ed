/* Opening hours by date, and hours and slots in time zones that are not a whole hour from UTC. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/restaurant_world.h"

#define HOUR_MS UINT64_C (3600000)

/* Every day from 18:00 to 01:00. */
static void set_weekly_hours (void)
{
    struct opening_time evening = {.from_minute = 1080, .to_minute = 1500};
    assert_ok (change_restaurant ((struct patch_provider_request){
        .has_opening = true, .opening = {.has_times = true, .times = &evening, .times_count = 1}}));
}

static enum status set_hours (uint64_t first_day, uint64_t last_day, struct set_hours_request request)
{
    request.provider = restaurant;
    request.first_day = first_day;
    request.has_last_day = true;
    request.last_day = last_day;
    return world_call (w, METHOD_NUMBER_CATALOG_SET_HOURS, &owner, &request);
}

static const struct set_hours_request closed = {.has_closed = true, .closed = true},
                                      usual = {.has_usual = true, .usual = true};

static struct opening stored_opening (void)
{
    struct catalog_get_request request = {.id = restaurant};
    struct catalog_get_reply reply;
    assert_ok (world_read (w, METHOD_NUMBER_CATALOG_GET, &alice, &request));
    world_reply (w, &catalog_get_reply_type, &reply);
    return reply.provider.opening;
}

static void test_services_hours__a_closed_season_names_the_day_of_reopening (void **state)
{
    (void) state;
    struct id table = table_offer (4, 3), before;
    set_weekly_hours ();
    assert_ok (book (&alice, party_item (&table, SEVEN, 6, 2), &before));
    assert_ok (set_hours (TOMORROW, TOMORROW + 199, closed));
    assert_cannot (book (&alice, party_item (&table, SEVEN, 6, 2), NULL), "SHUT");
    assert_int_equal (w->refusal.opens_ms, (SEVEN - 4 + 200 * DAY_SLOTS) * SLOT_MS);
    assert_obstacle (find_table (&alice, 2, SEVEN * SLOT_MS), "SHUT");
    assert_true (world_bucket (w, &table, SEVEN).shut);
    assert_ok (book (&alice, party_item (&table, TOMORROW * DAY_SLOTS + 2, 2, 2), NULL)); /* today's evening goes on */
    assert_ok (book (&host, party_item (&table, SEVEN, 6, 2), NULL));
    assert_int_equal (world_reservation (w, &before).state, RESERVE_STATE_CONFIRMED);
}

static void test_services_hours__other_hours_replace_part_of_a_range (void **state)
{
    (void) state;
    struct id table = table_offer (4, 9);
    struct opening_period lunch = {720, 900};
    set_weekly_hours ();
    assert_ok (set_hours (TOMORROW, TOMORROW + 4, closed));
    assert_ok (set_hours (
        TOMORROW + 1, TOMORROW + 1, (struct set_hours_request){.has_times = true, .times = &lunch, .times_count = 1}));
    assert_ok (set_hours (TOMORROW + 3, TOMORROW + 3, usual));
    assert_int_equal (stored_opening ().exceptions_count, 4);
    for (uint64_t day = 0; day < 6; day++) {
        assert_int_equal (world_bucket (w, &table, SEVEN + day * DAY_SLOTS).shut, day != 3 && day != 5);
        assert_int_equal (world_bucket (w, &table, SEVEN - 24 + day * DAY_SLOTS).shut, day != 1);
    }
    set_weekly_hours (); /* a client that knows no exceptions keeps them */
    assert_int_equal (stored_opening ().exceptions_count, 4);
    w->now_ms += 5 * DAY_SLOTS * SLOT_MS;
    assert_ok (set_hours (TOMORROW + 9, TOMORROW + 9, closed)); /* and what is past makes room */
    assert_int_equal (stored_opening ().exceptions_count, 2);
}

static void test_services_hours__a_closed_day_stops_orders_and_hourly_tables (void **state)
{
    (void) state;
    struct put_offer_request dish = world_offer_request (w, &restaurant), hourly = table_request (4, 1);
    dish.kind = OFFER_KIND_DISH;
    hourly.has_slot_minutes = false;
    hourly.has_bucket_kind = true;
    hourly.bucket_kind = BUCKET_KIND_HOUR;
    hourly.first_bucket = 0;
    struct order_line line = {.offer = world_put_offer (w, &dish), .quantity = 1};
    struct id table = world_put_offer (w, &hourly);
    struct order_place_request order = {
        .order = world_id (w), .provider = restaurant, .lines = &line, .lines_count = 1};
    assert_ok (set_hours (TOMORROW - 1, TOMORROW, closed)); /* there are no weekly hours */
    assert_cannot (world_call (w, METHOD_NUMBER_ORDER_PLACE, &alice, &order), "SHUT");
    assert_int_equal (w->refusal.opens_ms, (TOMORROW + 1) * 24 * HOUR_MS);
    assert_cannot (book (&alice, party_item (&table, SEVEN / 4, 2, 2), NULL), "SHUT");
    assert_ok (book (&alice, party_item (&table, SEVEN / 4 + 5, 2, 2), NULL));
    assert_ok (set_hours (TOMORROW - 1, TOMORROW - 1, usual));
    assert_ok (world_call (w, METHOD_NUMBER_ORDER_PLACE, &alice, &order));
}

static void test_services_hours__nobody_gets_a_place_on_a_closed_day (void **state)
{
    (void) state;
    struct id table = table_offer (4, 1), booked, waiting;
    struct reserve_item item = party_item (&table, SEVEN + 5 * DAY_SLOTS, 6, 2);
    assert_ok (book (&alice, item, &booked));
    assert_ok (world_reserve (w, &bob, RESERVE_MODE_WAITLIST, &item, 1, &waiting));
    assert_ok (set_hours (TOMORROW + 5, TOMORROW + 5, closed));
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &host, &booked));
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_WAITING);
    assert_ok (set_hours (TOMORROW + 5, TOMORROW + 5, usual));
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_HELD);
}

static void test_services_hours__bad_exceptions_are_refused (void **state)
{
    (void) state;
    struct opening_period backwards = {900, 720};
    struct set_hours_request request = closed;
    request.provider = restaurant;
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_SET_HOURS, &host, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_invalid (set_hours (TOMORROW, TOMORROW - 1, closed), "BAD_RANGE");
    assert_invalid (set_hours (TOMORROW, TOMORROW, (struct set_hours_request){0}), "BAD_REQUEST");
    assert_invalid (set_hours (TOMORROW, TOMORROW,
                        (struct set_hours_request){.has_times = true, .times = &backwards, .times_count = 1}),
        "BAD_RANGE");
    for (uint64_t i = 0; i < 100; i++)
        assert_ok (set_hours (TOMORROW + i, TOMORROW + i, closed));
    assert_invalid (set_hours (TOMORROW + 100, TOMORROW + 100, closed), "TOO_MANY");
    assert_ok (set_hours (TOMORROW, DAY_NUMBER_MAX, closed));
    assert_int_equal (stored_opening ().exceptions_count, 1);
}

static void test_services_hours__slots_follow_the_clocks_of_kathmandu (void **state)
{
    (void) state;
    struct put_offer_request request = table_request (4, 1);
    struct id id;
    request.slot_minutes = 30;
    request.first_bucket = 0;
    request.has_start_minute = true;
    request.start_minute = 20;
    assert_invalid (world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &owner, &request), "BAD_RANGE");
    request.start_minute = 15;
    struct id table = world_put_offer (w, &request);
    set_weekly_hours ();
    assert_ok (change_restaurant ((struct patch_provider_request){
        .has_zone = true, .zone = {.name = BYTES_LITERAL ("Asia/Kathmandu"), .offset_s = 20700}}));
    uint64_t six_ms = (TOMORROW * 24 + 18) * HOUR_MS - 20700000;
    struct avail_find_table_reply found = find_table (&alice, 2, six_ms);
    struct reserve_item item = found.table.item;
    assert_int_equal (item.first * 2 * SLOT_MS + SLOT_MS, six_ms);
    assert_int_equal (item.count, 3);
    assert_int_equal (found.times[0].item.first, item.first);
    assert_cannot (book (&alice, party_item (&table, item.first - 1, 3, 2), NULL), "SHUT");
    assert_int_equal (w->refusal.opens_ms, six_ms);

    w->now_ms = six_ms + 2 * SLOT_MS - 1; /* the slot of 18:00 lasts until 18:30 */
    assert_ok (book (&alice, item, &id));
    w->now_ms++;
    assert_cannot (book (&bob, item, NULL), "PAST");
    struct patch_offer_request patch = {.offer = table, .has_start_minute = true};
    assert_cannot (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), "IN_USE");
}

static struct id court (struct policy policy)
{
    struct put_offer_request request = world_offer_request (w, &restaurant);
    request.kind = OFFER_KIND_SPORT;
    request.has_bucket_kind = request.has_policy = true;
    request.bucket_kind = BUCKET_KIND_HOUR;
    request.first_bucket = NOW / 4;
    request.last_bucket = NOW / 4 + 1000;
    request.capacity = 9;
    request.policy = policy;
    return world_put_offer (w, &request);
}

static size_t warnings_about (const struct principal *who, const struct id *offer, const char *field)
{
    struct catalog_get_request request = {.id = *offer};
    struct catalog_get_reply reply;
    size_t count = 0;
    assert_ok (world_read (w, METHOD_NUMBER_CATALOG_GET, who, &request));
    world_reply (w, &catalog_get_reply_type, &reply);
    for (size_t i = 0; i < reply.offer.warnings_count; i++)
        count += bytes_equal (reply.offer.warnings[i].field, bytes_text (field));
    return count;
}

static void test_services_hours__an_offer_by_the_hour_follows_the_hours_as_its_policy_says (void **state)
{
    (void) state;
    struct opening_time time = {.from_minute = 9 * 60, .to_minute = 21 * 60 + 30};
    assert_ok (change_restaurant ((struct patch_provider_request){
        .has_opening = true, .opening = {.has_times = true, .times = &time, .times_count = 1}}));
    struct id unset = court ((struct policy){0}), always = court ((struct policy){.has_opening_hours = true}), id;
    struct id bound = court ((struct policy){.has_opening_hours = true, .opening_hours = true});
    const uint64_t midnight = TOMORROW * 24;
    assert_ok (book (&alice, party_item (&unset, midnight + 3, 1, 0), NULL));
    assert_int_equal (warnings_about (&owner, &unset, "policy.opening_hours"), 1);
    assert_int_equal (warnings_about (&owner, &always, "policy.opening_hours"), 0);
    assert_cannot (book (&alice, party_item (&bound, midnight + 3, 1, 0), NULL), "SHUT");
    assert_int_equal (w->refusal.opens_ms, (midnight + 9) * HOUR_MS);
    assert_cannot (book (&alice, party_item (&bound, midnight + 20, 2, 0), NULL), "SHUT");
    assert_int_equal (w->refusal.opens_ms, (midnight + 24 + 9) * HOUR_MS);
    assert_true (world_bucket (w, &bound, midnight + 21).shut);
    assert_ok (book (&host, party_item (&bound, midnight + 20, 3, 0), NULL));
    assert_ok (book (&alice, party_item (&bound, midnight + 19, 2, 0), &id));
    struct reserve_item longer = party_item (&bound, midnight + 19, 3, 0);
    assert_cannot (world_move (w, &alice, &id, &longer, 1), "SHUT");

    assert_ok (set_hours (TOMORROW, TOMORROW, closed));
    assert_cannot (book (&alice, party_item (&unset, midnight + 12, 1, 0), NULL), "SHUT");
    assert_cannot (book (&alice, party_item (&bound, midnight + 12, 1, 0), NULL), "SHUT");
    assert_ok (book (&alice, party_item (&always, midnight + 12, 1, 0), NULL));
}

static void test_services_hours__the_owner_is_warned_of_fees_on_a_free_table (void **state)
{
    (void) state;
    struct cancel_step step = {.kind = TERMS_CHARGE_KIND_PERCENT, .value = 50};
    struct put_offer_request request = table_request (4, 1);
    request.has_terms = true;
    request.terms = (struct sale_terms){.has_cancellation = true, .cancellation = &step, .cancellation_count = 1};
    struct id table = world_put_offer (w, &request), plain = table_offer (2, 1);
    assert_int_equal (warnings_about (&owner, &table, "terms"), 1);
    assert_int_equal (warnings_about (&alice, &table, "terms"), 0);
    assert_int_equal (warnings_about (&owner, &plain, "terms"), 0);
    struct patch_offer_request patch = {.offer = table, .has_price_minor = true, .price_minor = 100};
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch));
    assert_int_equal (warnings_about (&owner, &table, "terms"), 0);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, restaurant_setup, restaurant_teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_hours__a_closed_season_names_the_day_of_reopening),
        TEST (test_services_hours__other_hours_replace_part_of_a_range),
        TEST (test_services_hours__a_closed_day_stops_orders_and_hourly_tables),
        TEST (test_services_hours__nobody_gets_a_place_on_a_closed_day),
        TEST (test_services_hours__bad_exceptions_are_refused),
        TEST (test_services_hours__slots_follow_the_clocks_of_kathmandu),
        TEST (test_services_hours__an_offer_by_the_hour_follows_the_hours_as_its_policy_says),
        TEST (test_services_hours__the_owner_is_warned_of_fees_on_a_free_table),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
