/* Prices by the time of day, shifts, business days, prices for large parties, and a change of the time zone. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/catalog/catalog_seating.h"
#include "test/support/venue_rig.h"

static const struct time_zone dubai = {.name = {(const uint8_t *) "Asia/Dubai", 10}, .offset_s = 14400};

static uint64_t total_of (struct id id)
{
    return world_reservation (w, &id).total_minor;
}

static void test_schedule__each_part_has_its_price (void **state)
{
    (void) state;
    struct offer_price peak = {.price_minor = 900,
        .has_days = true,
        .days = WEEKDAY_TUESDAY,
        .has_from_minute = true,
        .from_minute = 1050,
        .has_to_minute = true,
        .to_minute = 1500};
    struct id hall = venue (OFFER_KIND_HALL, 60, 5);
    assert_ok (PATCH (hall, .has_prices = true, .prices = &peak, .prices_count = 1));
    assert_int_equal (total_of (book (&alice, &hall, hour_at (TUESDAY + 14, 16), 3)), 500 + 700 + 900);
    assert_int_equal (total_of (book (&alice, &hall, hour_at (TUESDAY + 1, 0), 2)), 900 + 500);
    assert_int_equal (total_of (book (&alice, &hall, hour_at (TUESDAY, 0), 1)), 500);
    assert_refused (PATCH (room, .has_prices = true, .prices = &peak, .prices_count = 1), INVALID, "BAD_RANGE");
}

static struct reserve_item party (const struct id *tables, uint64_t first, uint64_t count, uint64_t people)
{
    struct reserve_item item = world_item (tables, first, count, 1);
    item.has_people = true;
    item.people = people;
    return item;
}

static void test_schedule__lunch_has_its_rules_and_the_small_hours_belong_to_the_evening (void **state)
{
    (void) state;
    struct turn_time lunch = {.people = 8, .minutes = 60}, dinner = {.people = 8, .minutes = 120};
    struct seating_shift shift = {.period = {.from_minute = 720, .to_minute = 900},
        .has_turn_times = true,
        .turn_times = &lunch,
        .turn_times_count = 1,
        .has_pacing = true,
        .pacing = 4};
    struct opening_time times[] = {{.has_days = true, .days = WEEKDAY_TUESDAY, .from_minute = 720, .to_minute = 1440},
        {.has_days = true, .days = WEEKDAY_WEDNESDAY, .to_minute = 90}};
    struct id tables = venue (OFFER_KIND_TABLE, 30, 5), id;
    assert_ok (PATCH_CLUB (.has_seating = true,
        .seating = {.has_turn_times = true,
            .turn_times = &dinner,
            .turn_times_count = 1,
            .has_shifts = true,
            .shifts = &shift,
            .shifts_count = 1},
        .has_opening = true,
        .opening = {.has_times = true,
            .times = times,
            .times_count = 2,
            .has_last_orders_minutes = true,
            .last_orders_minutes = 60}));
    struct avail_find_table_reply found;
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_FIND_TABLE, &alice,
        &(struct avail_find_table_request){.provider = hotel, .people = 3, .has_day = true, .day = TUESDAY}));
    world_reply (w, &avail_find_table_reply_type, &found);
    assert_int_equal (found.times_count, 26); /* from 12:00 to 00:30 */
    struct reserve_item noon = found.times[0].item, late = found.times[25].item;
    assert_true (noon.count == 2 && late.count == 4);
    (void) book_items (&alice, &noon, 1);
    assert_refused (world_reserve (w, &bob, RESERVE_MODE_BOOK, &noon, 1, &id), REFUSED, "SOLD_OUT");
    assert_refused (try_book (&tables, noon.first + 1, 3, &id), REFUSED, "TOO_LONG");
    (void) book_items (&alice, &late, 1);
    (void) book_items (&bob, &late, 1);
    for (uint64_t day = TUESDAY; day <= TUESDAY + 1; day++) {
        struct tables_covers_reply covers;
        struct reserve_list_reply list;
        assert_ok (world_read (w, METHOD_NUMBER_TABLES_COVERS, &desk,
            &(struct tables_covers_request){.provider = hotel, .has_day = true, .day = day}));
        world_reply (w, &tables_covers_reply_type, &covers);
        assert_int_equal (covers.covers, day == TUESDAY ? 9 : 0);
        assert_ok (world_read (w, METHOD_NUMBER_RESERVE_LIST, &desk,
            &(struct reserve_list_request){.has_provider = true, .provider = hotel, .has_day = true, .day = day}));
        world_reply (w, &reserve_list_reply_type, &list);
        assert_int_equal (list.reservations_count, day == TUESDAY ? 3 : 0);
    }
}

static void test_schedule__a_large_party_pays_once_for_each_guest (void **state)
{
    (void) state;
    struct id tables = venue (OFFER_KIND_TABLE, 30, 1);
    uint64_t seven = half_at (TUESDAY, 19);
    assert_ok (PATCH (tables, .has_price_minor = true, .has_party_price = true,
        .party_price = {.least_people = 6, .person_minor = 1000}));
    const struct reserve_item items[] = {party (&tables, seven, 3, 4), party (&tables, seven, 4, 6),
        party (&tables, seven - 1, 4, 6), party (&tables, seven + 1, 5, 7), party (&tables, seven + 1, 3, 5)};
    const uint64_t totals[] = {0, 6000, 6000, 7000, 0};
    struct id id = book_items (&alice, items, 1);
    for (size_t i = 0; i < 5; i++) {
        assert_ok (world_move (w, &alice, &id, &items[i], 1));
        assert_int_equal (total_of (id), totals[i]);
    }
    struct avail_find_table_request request = {.provider = hotel,
        .people = 6,
        .has_at_ms = true,
        .at_ms = second_at (TUESDAY, 19) * 1000,
        .has_reservation = true,
        .reservation = id};
    struct avail_find_table_reply found;
    assert_refused (world_read (w, METHOD_NUMBER_AVAIL_FIND_TABLE, &bob, &request), STATUS_NOT_FOUND, "NO_RESERVATION");
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_FIND_TABLE, &alice, &request));
    world_reply (w, &avail_find_table_reply_type, &found);
    assert_int_equal (found.table.total_minor, 6000);
}

static void test_schedule__bookings_keep_their_local_time_in_a_new_zone (void **state)
{
    (void) state;
    struct id ids[3], id;
    for (unsigned i = 0; i < 3; i++)
        assert_ok (book_unit (
            &alice, world_item (&courts, half_at (TUESDAY, 18 - 2.0 * i), 4, 1), BYTES_LITERAL ("2"), &ids[i]));
    assert_refused (PATCH_CLUB (.has_zone = true, .zone = dubai, .has_ask_first = true, .ask_first = true), REFUSED,
        "ZONE_SHIFTS_BOOKINGS");
    assert_non_null (strstr (w->reply.message, "3 coming bookings would"));
    assert_ok (
        PATCH_CLUB (.has_zone = true, .zone = dubai, .has_bookings_keep = true, .bookings_keep = ZONE_KEEP_LOCAL_TIME));
    struct reserve_item six = world_item (&courts, half_at (TUESDAY, 16), 1, 1);
    assert_int_equal (world_reservation (w, &ids[0]).items->first, six.first);
    assert_refused (book_unit (&bob, six, BYTES_LITERAL ("2"), &id), REFUSED, "SOLD_OUT");
    assert_ok (
        PATCH_CLUB (.has_zone = true, .zone = berlin, .has_bookings_keep = true, .bookings_keep = ZONE_KEEP_INSTANT));
    assert_int_equal (world_reservation (w, &ids[0]).items->first, six.first);
}

static struct put_reply put_answer (enum status status)
{
    struct put_reply reply;
    assert_ok (status);
    world_reply (w, &put_reply_type, &reply);
    return reply;
}

static void test_schedule__a_new_zone_without_a_choice_moves_nothing_and_warns (void **state)
{
    (void) state;
    const struct time_zone nepal = {.name = BYTES_LITERAL ("Asia/Kathmandu"), .offset_s = 20700};
    struct id hall = venue (OFFER_KIND_HALL, 60, 200), id = book (&alice, &hall, hour_at (TUESDAY, 18), 1);
    const struct time_zone tokyo = {.name = BYTES_LITERAL ("Asia/Tokyo"), .offset_s = 32400};
    assert_refused (PATCH_CLUB (.has_zone = true, .zone = nepal), REFUSED, "ZONE_SHIFTS_BOOKINGS"); /* no full hours */
    struct put_reply reply = put_answer (PATCH_CLUB (.has_zone = true, .zone = tokyo));
    assert_int_equal (reply.shifted_bookings, 1);
    assert_memory_equal (reply.warning.data, "1 coming booking now shows another local time", 45);
    assert_false (put_answer (PATCH_CLUB (.has_zone = true, .zone = tokyo)).has_warning);
    for (unsigned i = 0; i < 120; i++) /* more than can be moved */
        book (&alice, &hall, hour_at (TUESDAY, 18), 1);
    assert_refused (
        PATCH_CLUB (.has_zone = true, .zone = dubai, .has_bookings_keep = true, .bookings_keep = ZONE_KEEP_LOCAL_TIME),
        REFUSED, "ZONE_SHIFTS_BOOKINGS");
    struct put_provider_request put = {.provider = hotel,
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Grand"),
        .has_group = true,
        .group = world_group (WORLD_SHARD),
        .has_version = true,
        .version = reply.version + 1,
        .has_zone = true,
        .zone = dubai};
    assert_int_equal (
        put_answer (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &put)).shifted_bookings, 121);
    assert_int_equal (world_reservation (w, &id).items->first, hour_at (TUESDAY, 18));
}

static void test_schedule__a_new_zone_is_accepted_with_too_many_bookings_to_count (void **state)
{
    (void) state;
    struct id hall = venue (OFFER_KIND_HALL, 60, 1);
    book (&alice, &hall, hour_at (TUESDAY, 18), 1);
    /* Rows of the index without their reservations are enough to end the search. */
    struct key days = reserve_lookup_days_key (&hotel, RESERVE_LOOKUP_CLASSES - 1, TUESDAY);
    for (uint64_t i = 0; i < CATALOG_SEATING_RESERVATIONS_MAX; i++) {
        struct key key = days;
        struct id absent = id_make (1, id_hash (&hotel), i);
        key_id (&key, &absent);
        state_put (&w->state, key_of (&key), BYTES_LITERAL (""));
    }
    w->unchecked = true;
    assert_refused (PATCH_CLUB (.has_zone = true, .zone = dubai, .has_ask_first = true, .ask_first = true), REFUSED,
        "ZONE_SHIFTS_BOOKINGS");
    assert_memory_equal (
        put_answer (PATCH_CLUB (.has_zone = true, .zone = dubai)).warning.data, "at least 1 coming", 17);
}

static int setup_version_4 (void **state)
{
    (void) state;
    setup_under (RULES_4, 5);
    return 0;
}

static void test_schedule__cluster_version_4_accepts_a_new_zone_without_a_choice (void **state)
{
    (void) state;
    struct id hall = venue (OFFER_KIND_HALL, 60, 1), id = book (&alice, &hall, hour_at (TUESDAY, 18), 1);
    assert_refused (PATCH_CLUB (.has_zone = true, .zone = dubai, .has_ask_first = true, .ask_first = true),
        STATUS_UNIMPLEMENTED, "UPGRADE_PENDING");
    assert_false (put_answer (PATCH_CLUB (.has_zone = true, .zone = dubai)).has_warning);
    assert_int_equal (world_reservation (w, &id).items->first, hour_at (TUESDAY, 18));
}

static void test_schedule__an_older_program_drops_no_new_field (void **state)
{
    (void) state;
    struct id tables = venue (OFFER_KIND_TABLE, 30, 1);
    struct offer_price peak = {
        .price_minor = 900, .has_from_minute = true, .from_minute = 1020, .has_to_minute = true, .to_minute = 1320};
    struct rate_plan plan = {.code = BYTES_LITERAL ("m"),
        .name = BYTES_LITERAL ("Members"),
        .has_group = true,
        .group = BYTES_LITERAL ("Members")};
    struct catalog_get_reply reply;
    assert_ok (take (&tables, "T"));
    assert_ok (PATCH (tables, .has_party_price = true, .party_price = {.least_people = 6, .person_minor = 1000}));
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_CLOSE, &desk,
        &(struct closure_request){.provider = hotel, .starts_ms = w->now_ms, .ends_ms = w->now_ms + DAY_MS}));
    for (int i = 0; i < 2; i++) {
        assert_ok (PATCH (tables, .has_prices = true, .prices = &peak, .prices_count = 1, .has_rate_plans = true,
            .rate_plans = &plan, .rate_plans_count = 1));
        peak = (struct offer_price){.price_minor = 950};
        plan.has_group = false;
    }
    assert_ok (world_read (w, METHOD_NUMBER_CATALOG_GET, &alice, &(struct catalog_get_request){.id = tables}));
    world_reply (w, &catalog_get_reply_type, &reply);
    assert_true (reply.offer.has_use && reply.offer.has_party_price && reply.offer.has_closures &&
                 reply.offer.rate_plans->has_group);
    assert_true (reply.offer.prices->price_minor == 950 && reply.offer.prices->from_minute == 1020);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_schedule__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (each_part_has_its_price),
        TEST (an_older_program_drops_no_new_field),
        TEST (lunch_has_its_rules_and_the_small_hours_belong_to_the_evening),
        TEST (a_large_party_pays_once_for_each_guest),
        TEST (bookings_keep_their_local_time_in_a_new_zone),
        TEST (a_new_zone_without_a_choice_moves_nothing_and_warns),
        TEST (a_new_zone_is_accepted_with_too_many_bookings_to_count),
        cmocka_unit_test_setup_teardown (
            test_schedule__cluster_version_4_accepts_a_new_zone_without_a_choice, setup_version_4, teardown),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
