/* Offers by the night and by the hour have a place in time: what of them is past, and for whom. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/services_world.h"

#define DAY_MS UINT64_C (86400000)
#define HOUR_MS UINT64_C (3600000)
#define TODAY (WORLD_START_MS / DAY_MS)

static struct world world, *const w = &world;
static struct id provider;
static struct principal alice, staff;

static int setup (void **state)
{
    (void) state;
    world_init (w);
    provider = world_provider (w);
    alice = world_principal (100, ROLE_CUSTOMER);
    staff = world_principal (200, ROLE_STAFF);
    world_member (w, &provider, &staff, MEMBER_ROLE_STAFF);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static struct put_offer_request by (uint64_t bucket_kind, uint64_t first, uint64_t last)
{
    struct put_offer_request request = world_offer_request (w, &provider);
    request.has_bucket_kind = true;
    request.bucket_kind = bucket_kind;
    request.first_bucket = first;
    request.last_bucket = last;
    return request;
}

static enum status book (const struct principal *who, const struct id *offer, uint64_t first, uint64_t count)
{
    struct reserve_item item = world_item (offer, first, count, 1);
    return world_reserve (w, who, RESERVE_MODE_BOOK, &item, 1, NULL);
}

static void test_services_calendar__customers_do_not_book_the_past (void **state)
{
    (void) state;
    struct put_offer_request rooms = by (BUCKET_KIND_NIGHT, TODAY - 30, TODAY + 30);
    struct principal key = world_principal (300, 0);
    key.kind = PRINCIPAL_KIND_API_KEY;
    world_put_offer (w, &rooms);
    assert_refused (book (&alice, &rooms.offer, TODAY - 1, 3), STATUS_FAILED_PRECONDITION, "PAST");
    assert_true (id_equal (&w->refusal.offer, &rooms.offer));
    assert_int_equal (w->refusal.bucket, TODAY - 1);
    assert_int_equal (book (&alice, &rooms.offer, TODAY, 1), STATUS_OK);
    assert_int_equal (book (&staff, &rooms.offer, TODAY - 1, 1), STATUS_OK);
    assert_int_equal (book (&key, &rooms.offer, TODAY - 20, 1), STATUS_OK); /* a replay of last month */
    struct put_offer_request hall = by (BUCKET_KIND_HOUR, TODAY * 24, TODAY * 24 + 100);
    uint64_t hour = WORLD_START_MS / HOUR_MS;
    world_put_offer (w, &hall);
    assert_refused (book (&alice, &hall.offer, hour - 1, 1), STATUS_FAILED_PRECONDITION, "PAST");
    assert_int_equal (book (&alice, &hall.offer, hour, 1), STATUS_OK);
}

static void test_services_calendar__unless_the_offer_says_so (void **state)
{
    (void) state;
    struct put_offer_request rooms = by (BUCKET_KIND_NIGHT, TODAY - 30, TODAY + 30);
    rooms.has_policy = true;
    rooms.policy = (struct policy){.has_sell_past = true, .sell_past = true};
    world_put_offer (w, &rooms);
    assert_int_equal (book (&alice, &rooms.offer, TODAY - 1, 1), STATUS_OK);
}

/* Nights 0 to 99 of an exercise are numbers, not days of 1970: also when the offer is paused and opened again. */
static void test_services_calendar__numbers_of_its_own_have_no_past (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct put_offer_request exercise = by (BUCKET_KIND_NIGHT, 0, 99),
                             season = by (BUCKET_KIND_NIGHT, TODAY, TODAY + 9);
    world_put_offer (w, &exercise);
    world_put_offer (w, &season);
    assert_int_equal (book (&alice, &exercise.offer, 7, 1), STATUS_OK);
    /* A season that is over stays one, whatever else changes. */
    w->now_ms += 20 * DAY_MS;
    struct adjust_capacity_request adjust = {.offer = season.offer, .capacity = 12};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &admin, &adjust), STATUS_OK);
    assert_refused (book (&alice, &season.offer, TODAY + 5, 1), STATUS_FAILED_PRECONDITION, "PAST");
    season.has_version = true;
    season.version = 2;
    season.price_minor = 900;
    world_put_offer (w, &season);
    assert_refused (book (&alice, &season.offer, TODAY + 5, 1), STATUS_FAILED_PRECONDITION, "PAST");
    assert_int_equal (book (&alice, &exercise.offer, 7, 1), STATUS_OK);
}

/* A guest who is there may leave earlier, and does not buy yesterday again. */
static void test_services_calendar__a_stay_under_way_may_be_moved (void **state)
{
    (void) state;
    struct put_offer_request rooms = by (BUCKET_KIND_NIGHT, TODAY, TODAY + 30);
    struct id id;
    world_put_offer (w, &rooms);
    struct reserve_item item = world_item (&rooms.offer, TODAY, 4, 1);
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, &id), STATUS_OK);
    w->now_ms += 2 * DAY_MS;
    item.count = 5;
    assert_int_equal (world_move (w, &alice, &id, &item, 1), STATUS_OK);
    item.quantity = 2; /* another room since the day before yesterday */
    assert_refused (world_move (w, &alice, &id, &item, 1), STATUS_FAILED_PRECONDITION, "PAST");
    assert_int_equal (w->refusal.bucket, TODAY);
}

static void test_services_calendar__sold_out_names_no_place_in_the_past (void **state)
{
    (void) state;
    struct put_offer_request rooms = by (BUCKET_KIND_NIGHT, TODAY - 30, TODAY + 30);
    rooms.capacity = 1;
    world_put_offer (w, &rooms);
    assert_int_equal (book (&alice, &rooms.offer, TODAY, 3), STATUS_OK);
    assert_refused (book (&alice, &rooms.offer, TODAY + 1, 1), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_int_equal (w->refusal.earliest_free, TODAY + 3);
    assert_refused (book (&staff, &rooms.offer, TODAY + 1, 1), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_int_equal (w->refusal.earliest_free, TODAY - 30);
    assert_int_equal (w->refusal.next_free, TODAY + 3);
}

static void test_services_calendar__the_first_rules_sold_it (void **state)
{
    (void) state;
    world_close (w);
    world_init_under (w, RULES_1);
    provider = world_provider (w);
    struct put_offer_request rooms = by (BUCKET_KIND_NIGHT, TODAY - 30, TODAY + 30);
    world_put_offer (w, &rooms);
    assert_int_equal (book (&alice, &rooms.offer, TODAY - 1, 1), STATUS_OK);
    world_raise (w, RULES_2); /* by what the old record says */
    assert_refused (book (&alice, &rooms.offer, TODAY - 1, 1), STATUS_FAILED_PRECONDITION, "PAST");
}

/* Log time is 15:06 UTC: in Auckland it is the next day. */
static void set_zone (const char *name, int64_t offset_s, uint64_t at_s, int64_t then_s)
{
    struct principal admin = world_admin ();
    struct zone_change change = {.at_s = at_s, .offset_s = then_s};
    struct put_provider_request request = {.provider = provider,
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Grand"),
        .has_group = true,
        .group = world_group (WORLD_SHARD),
        .has_version = true,
        .version = 1,
        .has_zone = true,
        .zone = {.name = bytes_text (name),
            .offset_s = offset_s,
            .has_changes = at_s > 0,
            .changes = &change,
            .changes_count = at_s > 0}};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &request), STATUS_OK);
}

static void test_services_calendar__nights_count_in_the_providers_zone (void **state)
{
    (void) state;
    struct put_offer_request rooms = by (BUCKET_KIND_NIGHT, TODAY - 30, TODAY + 30);
    struct reserve_item item = world_item (&rooms.offer, TODAY + 1, 1, 1);
    struct id id;
    rooms.has_policy = true;
    rooms.policy = (struct policy){.has_cancel_window_buckets = true, .cancel_window_buckets = 1};
    world_put_offer (w, &rooms);
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, &id), STATUS_OK);
    set_zone ("Pacific/Auckland", 12 * 3600, 0, 0);
    assert_refused (book (&alice, &rooms.offer, TODAY, 1), STATUS_FAILED_PRECONDITION, "PAST");
    assert_int_equal (book (&alice, &rooms.offer, TODAY + 1, 1), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).items[0].first, TODAY + 1);                    /* no booking moved */
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_OK); /* nor its deadline */
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, &id), STATUS_OK);
    assert_refused (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id), STATUS_FAILED_PRECONDITION, "WINDOW");
}

static void test_services_calendar__a_zone_changes_its_offset_and_stays (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct put_offer_request rooms = by (BUCKET_KIND_NIGHT, TODAY - 30, TODAY + 30);
    world_put_offer (w, &rooms);
    uint64_t midnight_ms = (TODAY + 1) * DAY_MS;
    set_zone ("Europe/London", 0, (TODAY - 1) * 86400, 3600);
    w->now_ms = midnight_ms - HOUR_MS - 1;
    assert_int_equal (book (&alice, &rooms.offer, TODAY, 1), STATUS_OK);
    w->now_ms = midnight_ms - HOUR_MS; /* summer time: midnight is an hour early */
    assert_refused (book (&alice, &rooms.offer, TODAY, 1), STATUS_FAILED_PRECONDITION, "PAST");
    /* A program of the first release puts the provider without a word on its zone. */
    struct put_provider_request request = {.provider = provider,
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Grander"),
        .has_group = true,
        .group = world_group (WORLD_SHARD),
        .has_version = true,
        .version = 2};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &request), STATUS_OK);
    assert_refused (book (&alice, &rooms.offer, TODAY, 1), STATUS_FAILED_PRECONDITION, "PAST");
    struct zone_change changes[] = {{.at_s = 7, .offset_s = 0}, {.at_s = 7, .offset_s = 3600}};
    request.version = 3;
    request.has_zone = true;
    request.zone = (struct time_zone){
        .name = BYTES_LITERAL ("Nowhere"), .has_changes = true, .changes = changes, .changes_count = 2};
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &request), STATUS_INVALID_ARGUMENT, "BAD_ZONE");
}

/* ---- prices for some days */

static void test_services_calendar__prices_differ_by_season_and_weekday (void **state)
{
    (void) state;
    /* TODAY is a Sunday: nights 5 and 6 from it are a Friday and a Saturday. */
    struct offer_price prices[] = {{.price_minor = 600, .has_days = true, .days = WEEKDAY_FRIDAY | WEEKDAY_SATURDAY},
        {.price_minor = 900, .has_first = true, .first = TODAY + 6, .has_last = true, .last = TODAY + 8}};
    struct put_offer_request rooms = by (BUCKET_KIND_NIGHT, TODAY, TODAY + 30);
    struct id id;
    rooms.has_prices = true;
    rooms.prices = prices;
    rooms.prices_count = 2;
    world_put_offer (w, &rooms);
    struct reserve_item item = world_item (&rooms.offer, TODAY + 4, 3, 2); /* Thursday, Friday, the season's first */
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, &id), STATUS_OK);
    struct reservation stored = world_reservation (w, &id);
    assert_int_equal (stored.total_minor, 2 * (500 + 600 + 900));
    assert_int_equal (stored.rates_count, 3);
    assert_int_equal (stored.prices_minor[0], (500 + 600 + 900) / 3);
    assert_int_equal (world_bucket (w, &rooms.offer, TODAY + 5).price_minor, 600);
    assert_int_equal (world_bucket (w, &rooms.offer, TODAY + 8).price_minor, 900);
    assert_int_equal (world_bucket (w, &rooms.offer, TODAY + 9).price_minor, 500);
    /* What it keeps costs what it did, also when the season has moved away. */
    rooms.has_version = true;
    rooms.version = 1;
    rooms.prices_count = 0;
    world_put_offer (w, &rooms);
    item.count = 4;
    item.quantity = 1;
    assert_int_equal (world_move (w, &alice, &id, &item, 1), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).total_minor, 500 + 600 + 900 + 500);
}

/* Friday evening in London is Saturday in Auckland. */
static void test_services_calendar__weekdays_of_hours_are_the_zones (void **state)
{
    (void) state;
    struct offer_price price = {.price_minor = 900, .has_days = true, .days = WEEKDAY_SATURDAY};
    struct put_offer_request hall = by (BUCKET_KIND_HOUR, TODAY * 24, (TODAY + 9) * 24);
    hall.has_prices = true;
    hall.prices = &price;
    hall.prices_count = 1;
    world_put_offer (w, &hall);
    uint64_t friday_noon = (TODAY + 5) * 24 + 12;
    assert_int_equal (world_bucket (w, &hall.offer, friday_noon).price_minor, 500);
    set_zone ("Pacific/Auckland", 12 * 3600, 0, 0);
    assert_int_equal (world_bucket (w, &hall.offer, friday_noon).price_minor, 900);
    assert_int_equal (world_bucket (w, &hall.offer, friday_noon - 1).price_minor, 500);
}

static void test_services_calendar__prices_that_cannot_be_are_refused (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct offer_price price = {.price_minor = 900, .has_first = true, .first = 9, .has_last = true, .last = 8};
    struct put_offer_request slots = by (BUCKET_KIND_SLOT, 0, 99);
    slots.has_prices = true;
    slots.prices = &price;
    slots.prices_count = 1;
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &admin, &slots), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    price = (struct offer_price){.price_minor = 900, .has_days = true, .days = WEEKDAY_SUNDAY};
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &admin, &slots), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
}

static void test_services_calendar__a_least_number_of_nights (void **state)
{
    (void) state;
    struct put_offer_request rooms = by (BUCKET_KIND_NIGHT, TODAY, TODAY + 30);
    struct id id;
    world_put_offer (w, &rooms);
    struct reserve_item item = world_item (&rooms.offer, TODAY + 1, 2, 2);
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, &id), STATUS_OK);
    rooms.has_version = rooms.has_policy = true;
    rooms.version = 1;
    rooms.policy = (struct policy){.has_least_buckets = true, .least_buckets = 3};
    world_put_offer (w, &rooms);
    assert_refused (book (&alice, &rooms.offer, TODAY + 5, 2), STATUS_FAILED_PRECONDITION, "TOO_SHORT");
    assert_int_equal (w->refusal.limit, 3);
    assert_non_null (strstr (w->reply.message, "is 3 nights in a row"));
    assert_int_equal (book (&alice, &rooms.offer, TODAY + 5, 3), STATUS_OK);
    assert_int_equal (book (&staff, &rooms.offer, TODAY + 5, 1), STATUS_OK);
    /* Two nights that were booked before stay two, and do not become one. */
    item.quantity = 1;
    assert_int_equal (world_move (w, &alice, &id, &item, 1), STATUS_OK);
    item.count = 1;
    assert_refused (world_move (w, &alice, &id, &item, 1), STATUS_FAILED_PRECONDITION, "TOO_SHORT");
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_calendar__customers_do_not_book_the_past),
        TEST (test_services_calendar__unless_the_offer_says_so),
        TEST (test_services_calendar__numbers_of_its_own_have_no_past),
        TEST (test_services_calendar__a_stay_under_way_may_be_moved),
        TEST (test_services_calendar__sold_out_names_no_place_in_the_past),
        TEST (test_services_calendar__the_first_rules_sold_it),
        TEST (test_services_calendar__nights_count_in_the_providers_zone),
        TEST (test_services_calendar__a_zone_changes_its_offset_and_stays),
        TEST (test_services_calendar__prices_differ_by_season_and_weekday),
        TEST (test_services_calendar__weekdays_of_hours_are_the_zones),
        TEST (test_services_calendar__prices_that_cannot_be_are_refused),
        TEST (test_services_calendar__a_least_number_of_nights),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
