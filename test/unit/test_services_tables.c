/* Tables: slots of so many minutes, and for how many people they are. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/plant.h"
#include "test/support/services_world.h"

#define HALF_HOUR_MS UINT64_C (1800000)
#define NOW (WORLD_START_MS / HALF_HOUR_MS)

static struct world world, *const w = &world;
static struct id provider;
static struct principal alice, desk;

static int setup (void **state)
{
    (void) state;
    world_init (w);
    provider = world_provider (w);
    alice = world_principal (100, ROLE_CUSTOMER);
    desk = world_principal (200, ROLE_STAFF);
    world_member (w, &provider, &desk, MEMBER_ROLE_STAFF);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

/* Three of them, for four people each, by the half hour. */
static struct put_offer_request tables (void)
{
    struct put_offer_request request = world_offer_request (w, &provider);
    request.kind = OFFER_KIND_TABLE;
    request.first_bucket = NOW - 100;
    request.last_bucket = NOW + 1000;
    request.capacity = 3;
    request.has_slot_minutes = request.has_people = true;
    request.slot_minutes = 30;
    request.people = 4;
    return request;
}

static enum status book (const struct principal *who, const struct id *offer, uint64_t first, uint64_t quantity,
    uint64_t people, struct id *id)
{
    struct reserve_item item = world_item (offer, first, 3, quantity);
    item.has_people = people > 0;
    item.people = people;
    return world_reserve (w, who, RESERVE_MODE_BOOK, &item, 1, id);
}

static void test_services_tables__their_slots_have_a_place_in_time (void **state)
{
    (void) state;
    struct put_offer_request request = tables ();
    struct offer_price price = {.price_minor = 900, .has_days = true, .days = 127};
    struct id id;
    request.has_prices = true;
    request.prices = &price;
    request.prices_count = 1;
    world_put_offer (w, &request);
    assert_refused (book (&alice, &request.offer, NOW - 1, 1, 0, NULL), STATUS_FAILED_PRECONDITION, "PAST");
    assert_int_equal (book (&desk, &request.offer, NOW - 1, 1, 0, NULL), STATUS_OK);
    assert_int_equal (book (&alice, &request.offer, NOW, 1, 0, NULL), STATUS_OK);
    assert_int_equal (world_bucket (w, &request.offer, NOW).price_minor, 900);
    assert_int_equal (book (&alice, &request.offer, NOW + 49, 1, 0, &id), STATUS_OK);
    struct reserve_attend_request attend = {.reservation = id};
    assert_refused (
        world_call (w, METHOD_NUMBER_RESERVE_CHECK_IN, &desk, &attend), STATUS_FAILED_PRECONDITION, "TOO_EARLY");
    w->now_ms += HALF_HOUR_MS; /* now it is within a day */
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CHECK_IN, &desk, &attend), STATUS_OK);
    assert_refused (book (&alice, &request.offer, NOW, 1, 0, NULL), STATUS_FAILED_PRECONDITION, "PAST");
}

/* Who comes on a day: 40 minutes before midnight a slot of today has begun. */
static void test_services_tables__the_desk_sees_who_comes (void **state)
{
    (void) state;
    struct put_offer_request request = tables ();
    struct id id;
    struct reserve_list_reply found;
    world_put_offer (w, &request);
    uint64_t tomorrow = WORLD_START_MS / 86400000 + 1;
    assert_int_equal (book (&alice, &request.offer, tomorrow * 48 - 1, 1, 3, &id), STATUS_OK);
    struct reserve_list_request list = {
        .has_provider = true, .provider = provider, .has_guests = true, .guests = RESERVE_GUESTS_ARRIVING};
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, &desk, &list), STATUS_OK);
    world_reply (w, &reserve_list_reply_type, &found);
    assert_int_equal (found.reservations_count, 1);
    assert_int_equal (found.reservations[0].items[0].people, 3);
    list.has_day = true;
    list.day = tomorrow;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, &desk, &list), STATUS_OK);
    world_reply (w, &reserve_list_reply_type, &found);
    assert_int_equal (found.reservations_count, 0);
}

static void test_services_tables__more_people_than_seats_are_refused (void **state)
{
    (void) state;
    struct put_offer_request request = tables ();
    struct id id;
    world_put_offer (w, &request);
    assert_refused (book (&alice, &request.offer, NOW, 1, 5, NULL), STATUS_FAILED_PRECONDITION, "TOO_SMALL");
    assert_int_equal (w->refusal.limit, 4);
    assert_int_equal (book (&alice, &request.offer, NOW, 2, 5, &id), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).items[0].people, 5);
    struct reserve_item one = world_item (&request.offer, NOW, 3, 1);
    one.has_people = true;
    one.people = 5;
    assert_refused (world_move (w, &alice, &id, &one, 1), STATUS_FAILED_PRECONDITION, "TOO_SMALL");
    one.people = 2;
    assert_int_equal (world_move (w, &alice, &id, &one, 1), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).items[0].people, 2);
    /* Where the offer does not say, nobody counts. */
    request.has_people = false;
    request.has_clear = true;
    request.clear = (struct bytes[]){BYTES_LITERAL ("people")};
    request.clear_count = 1;
    request.has_version = true;
    request.version = 1;
    world_put_offer (w, &request);
    assert_int_equal (book (&alice, &request.offer, NOW, 1, 50, NULL), STATUS_OK);
}

/* Every day from 18:00 to 01:00 where clocks are two hours ahead, the last guests half an hour before: 16:00 to 22:30 in UTC. */
static void set_hours (void)
{
    struct principal admin = world_admin ();
    struct opening_time evening = {.from_minute = 1080, .to_minute = 1500};
    struct put_provider_request request = {.provider = provider,
        .kind = PROVIDER_KIND_RESTAURANT,
        .name = BYTES_LITERAL ("The Rig"),
        .has_group = true,
        .group = world_group (WORLD_SHARD),
        .has_version = true,
        .version = 1,
        .has_zone = true,
        .zone = {.name = BYTES_LITERAL ("Europe/Berlin"), .offset_s = 7200},
        .has_bookings_keep = true,
        .bookings_keep = ZONE_KEEP_INSTANT,
        .has_opening = true,
        .opening = {.has_times = true,
            .times = &evening,
            .times_count = 1,
            .has_last_orders_minutes = true,
            .last_orders_minutes = 30}};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &request), STATUS_OK);
}

#define DAY_SLOTS 48
#define EVENING ((NOW / DAY_SLOTS + 1) * DAY_SLOTS + 32) /* tomorrow at 16:00 */
#define LAST (EVENING + 13)                              /* 22:30, the time of last orders */

static void test_services_tables__customers_come_while_it_is_open (void **state)
{
    (void) state;
    struct put_offer_request request = tables (), band = tables ();
    struct id id, early;
    band.has_slot_minutes = false; /* numbers, not times */
    world_put_offer (w, &request);
    world_put_offer (w, &band);
    assert_int_equal (book (&alice, &request.offer, EVENING - 4, 1, 2, &early), STATUS_OK);
    set_hours ();
    assert_refused (book (&alice, &request.offer, EVENING - 1, 1, 2, NULL), STATUS_FAILED_PRECONDITION, "SHUT");
    assert_int_equal (w->refusal.opens_ms, EVENING * HALF_HOUR_MS);
    assert_refused (book (&alice, &request.offer, LAST + 1, 1, 2, NULL), STATUS_FAILED_PRECONDITION, "SHUT");
    assert_int_equal (w->refusal.opens_ms, (EVENING + DAY_SLOTS) * HALF_HOUR_MS);
    assert_int_equal (book (&alice, &request.offer, EVENING, 1, 2, &id), STATUS_OK);
    assert_int_equal (book (&alice, &request.offer, LAST, 1, 2, NULL), STATUS_OK); /* and stays for three slots */
    assert_int_equal (book (&desk, &request.offer, EVENING - 1, 1, 2, NULL), STATUS_OK);
    assert_int_equal (book (&alice, &band.offer, EVENING - 1, 1, 2, NULL), STATUS_OK);

    struct reserve_item moved = world_item (&request.offer, EVENING - 1, 2, 1);
    assert_refused (world_move (w, &alice, &id, &moved, 1), STATUS_FAILED_PRECONDITION, "SHUT");
    /* What was booked before the hours changed may be made longer. */
    moved = world_item (&request.offer, EVENING - 4, 4, 1);
    assert_int_equal (world_move (w, &alice, &early, &moved, 1), STATUS_OK);
}

static void test_services_tables__nothing_is_offered_while_it_is_shut (void **state)
{
    (void) state;
    struct put_offer_request request = tables ();
    struct avail_list_free_reply list;
    struct avail_find_common_reply common;
    world_put_offer (w, &request);
    set_hours ();
    assert_true (world_bucket (w, &request.offer, EVENING - 1).shut);
    assert_false (world_bucket (w, &request.offer, EVENING).shut);
    assert_true (world_bucket (w, &request.offer, LAST + 1).shut);
    struct avail_list_free_request free_ones = {
        .offer = request.offer, .has_first = true, .first = EVENING - 20, .has_last = true, .last = EVENING + 20};
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_LIST_FREE, &alice, &free_ones), STATUS_OK);
    world_reply (w, &avail_list_free_reply_type, &list);
    assert_int_equal (list.buckets_count, 14);
    assert_int_equal (list.buckets[0], EVENING);
    struct avail_find_common_request find = {.offers = &request.offer,
        .offers_count = 1,
        .has_first = true,
        .first = LAST + 1,
        .has_count = true,
        .count = 3};
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_FIND_COMMON, &alice, &find), STATUS_OK);
    world_reply (w, &avail_find_common_reply_type, &common);
    assert_int_equal (common.first, EVENING + DAY_SLOTS);
    /* Sold out from 21:30 on: the next place is on the next evening, although nobody sits there at night. */
    assert_int_equal (book (&desk, &request.offer, LAST - 2, 3, 12, NULL), STATUS_OK);
    assert_refused (book (&alice, &request.offer, LAST, 1, 2, NULL), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_int_equal (w->refusal.next_free, EVENING + DAY_SLOTS);
}

static void test_services_tables__minutes_divide_an_hour_and_stay (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct put_offer_request request = tables ();
    const uint32_t put = METHOD_NUMBER_CATALOG_PUT_OFFER;
    request.slot_minutes = 25;
    assert_refused (world_call (w, put, &admin, &request), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    request.slot_minutes = 30;
    request.has_bucket_kind = true;
    request.bucket_kind = BUCKET_KIND_HOUR;
    assert_refused (world_call (w, put, &admin, &request), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    request.bucket_kind = BUCKET_KIND_SLOT;
    world_put_offer (w, &request);
    assert_int_equal (book (&alice, &request.offer, NOW, 1, 0, NULL), STATUS_OK);
    /* Who does not know of them leaves them as they are; nobody changes what the bookings mean. */
    request.has_version = true;
    request.version = 1;
    request.has_slot_minutes = false;
    world_put_offer (w, &request);
    assert_refused (book (&alice, &request.offer, NOW - 1, 1, 0, NULL), STATUS_FAILED_PRECONDITION, "PAST");
    request.version = 2;
    request.has_slot_minutes = true;
    request.slot_minutes = 15;
    assert_refused (world_call (w, put, &admin, &request), STATUS_FAILED_PRECONDITION, "IN_USE");
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_tables__their_slots_have_a_place_in_time),
        TEST (test_services_tables__the_desk_sees_who_comes),
        TEST (test_services_tables__more_people_than_seats_are_refused),
        TEST (test_services_tables__customers_come_while_it_is_open),
        TEST (test_services_tables__nothing_is_offered_while_it_is_shut),
        TEST (test_services_tables__minutes_divide_an_hour_and_stay),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
