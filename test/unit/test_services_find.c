/* How a desk finds its guests: by the day, by a word, by the reference that they read out. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/runtime/reference.h"
#include "test/support/services_world.h"

#define DAY_MS UINT64_C (86400000)
#define HOUR_MS UINT64_C (3600000)

static struct world world, *const w = &world;
static struct id provider, room, court;
static struct principal admin, alice, desk;
static uint64_t today;

static struct id offer_of (uint64_t kind, uint64_t first, uint64_t last)
{
    struct put_offer_request request = world_offer_request (w, &provider);
    request.has_bucket_kind = true;
    request.bucket_kind = kind;
    request.first_bucket = first;
    request.last_bucket = last;
    return world_put_offer (w, &request);
}

static int setup (void **state)
{
    (void) state;
    world_init (w);
    today = w->now_ms / DAY_MS;
    provider = world_provider (w);
    room = offer_of (BUCKET_KIND_NIGHT, today, today + 100);
    court = offer_of (BUCKET_KIND_HOUR, today * 24, today * 24 + 1000);
    admin = world_admin ();
    alice = world_principal (100, ROLE_CUSTOMER);
    desk = world_principal (300, ROLE_CUSTOMER);
    world_member (w, &provider, &desk, MEMBER_ROLE_STAFF);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static struct id book (const struct id *offer, uint64_t first, uint64_t count, const char *note)
{
    struct reserve_item item = world_item (offer, first, count, 1);
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_note = note != NULL,
        .note = bytes_text (note != NULL ? note : "")};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_OK);
    return request.reservation;
}

/* The only one that is found, or none. */
static void assert_found (struct reserve_list_request request, const struct id *wanted)
{
    struct reserve_list_reply reply;
    request.has_provider = true;
    request.provider = provider;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, &desk, &request), STATUS_OK);
    world_reply (w, &reserve_list_reply_type, &reply);
    assert_int_equal (reply.reservations_count, wanted != NULL);
    if (wanted != NULL)
        assert_true (id_equal (&reply.reservations[0].reservation, wanted));
}

static struct reserve_list_request guests (uint64_t which, uint64_t day)
{
    return (struct reserve_list_request){.has_guests = true, .guests = which, .has_day = day != 0, .day = day};
}

static void test_services_find__who_comes_stays_and_leaves (void **state)
{
    (void) state;
    struct id stay = book (&room, today, 3, NULL);
    struct id game = book (&court, (today + 1) * 24 + 18, 2, NULL);
    assert_found (guests (RESERVE_GUESTS_ARRIVING, 0), &stay); /* today */
    assert_found (guests (RESERVE_GUESTS_ARRIVING, today + 1), &game);
    assert_found (guests (RESERVE_GUESTS_STAYING, today + 1), &stay);
    assert_found (guests (RESERVE_GUESTS_STAYING, today + 3), NULL);
    assert_found (guests (RESERVE_GUESTS_LEAVING, today + 3), &stay);
    assert_found (guests (RESERVE_GUESTS_LEAVING, today + 1), NULL);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &stay), STATUS_OK);
    assert_found (guests (RESERVE_GUESTS_LEAVING, today + 3), NULL);
}

/* Past midnight in Tokyo, and still yesterday in UTC. */
static void test_services_find__a_day_is_the_providers (void **state)
{
    (void) state;
    struct put_provider_request tokyo = {.provider = provider,
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Grand"),
        .has_group = true,
        .group = world_group (WORLD_SHARD),
        .has_version = true,
        .version = 1,
        .has_zone = true,
        .zone = {.name = BYTES_LITERAL ("Asia/Tokyo"), .offset_s = 9 * 3600}};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &tokyo), STATUS_OK);
    w->now_ms = today * DAY_MS + 16 * HOUR_MS;
    struct id stay = book (&room, today + 1, 1, NULL);
    assert_found (guests (RESERVE_GUESTS_ARRIVING, 0), &stay);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &stay), STATUS_OK);
    struct id game = book (&court, today * 24 + 20, 1, NULL); /* five in the morning there */
    assert_found (guests (RESERVE_GUESTS_ARRIVING, 0), &game);
}

static struct reserve_list_request word (const char *text)
{
    return (struct reserve_list_request){.has_find = true, .find = bytes_text (text)};
}

static void test_services_find__a_word_means_a_name_or_a_reference (void **state)
{
    (void) state;
    struct id ann = book (&room, today, 1, "Guest: Ann Daly; late"), ben = book (&room, today, 1, "Guest: Ben Okri");
    char reference[REFERENCE_LEN + 1], said[16];
    reference_write (&ben, reference);
    assert_found (word ("daly"), &ann);
    assert_found (word ("BEN O"), &ben);
    assert_found (word ("Carol"), NULL);
    snprintf (said, sizeof said, "%.3s-%.3s", reference, reference + 3);
    for (char *c = said; *c != '\0'; c++)
        *c = *c == '0' ? 'o' : *c == '1' ? 'l' : *c;
    assert_found (word (said), &ben);
    struct reserve_get_request get = {.reservation = ben};
    struct reserve_get_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GET, &desk, &get), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &reply);
    assert_true (bytes_equal (reply.reservation.reference, bytes_text (reference)));
}

/* Six in the evening on the provider's clocks. */
static void test_services_find__a_window_begins_at_an_hour_there (void **state)
{
    (void) state;
    struct put_offer_request request = world_offer_request (w, &provider);
    request.has_bucket_kind = request.has_policy = true;
    request.bucket_kind = BUCKET_KIND_NIGHT;
    request.last_bucket = today + 100;
    request.policy = (struct policy){.has_cancel_hour = true, .cancel_hour = 18};
    struct id late = world_put_offer (w, &request);
    struct id first = book (&late, today + 1, 1, NULL), second = book (&late, today + 1, 1, NULL);
    w->now_ms = (today + 1) * DAY_MS + 18 * HOUR_MS - 1;
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &first), STATUS_OK);
    w->now_ms++;
    assert_refused (
        world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &second), STATUS_FAILED_PRECONDITION, "WINDOW");
}

static void test_services_find__a_quota_says_what_is_left (void **state)
{
    (void) state;
    struct put_offer_request request = world_offer_request (w, &provider);
    struct id house = world_offer (w, &provider, 3);
    request.has_quota = true;
    request.quota = house;
    struct id stalls = world_put_offer (w, &request);
    world_take (w, &alice, RESERVE_MODE_BOOK, &house, 5, 2);
    assert_int_equal (world_bucket (w, &stalls, 5).total, 10);
    assert_int_equal (world_bucket (w, &stalls, 5).free, 1);
    assert_int_equal (world_bucket (w, &house, 5).free, 1);
}

/* ---- without an account */

static void test_services_find__guests_book_where_they_may (void **state)
{
    (void) state;
    struct principal guest = world_principal (700, ROLE_CUSTOMER), other = world_principal (701, ROLE_CUSTOMER);
    guest.kind = other.kind = PRINCIPAL_KIND_GUEST;
    struct reserve_item item = world_item (&room, today, 1, 1);
    assert_refused (
        world_reserve (w, &guest, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_PERMISSION_DENIED, "NO_GUESTS");
    struct put_offer_request request = world_offer_request (w, &provider);
    request.has_policy = true;
    request.policy = (struct policy){.has_guests = true, .guests = true};
    struct id open = world_put_offer (w, &request);
    struct id id = world_take (w, &guest, RESERVE_MODE_BOOK, &open, 5, 1);
    assert_refused (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &other, &id), STATUS_NOT_FOUND, "NO_RESERVATION");
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &guest, &id), STATUS_OK);
    struct order_line line = {.offer = open, .quantity = 1};
    struct order_place_request order = {.order = world_id (w), .provider = provider, .lines = &line, .lines_count = 1};
    assert_refused (world_call (w, METHOD_NUMBER_ORDER_PLACE, &guest, &order), STATUS_PERMISSION_DENIED, "NO_GUESTS");
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_find__who_comes_stays_and_leaves),
        TEST (test_services_find__a_day_is_the_providers),
        TEST (test_services_find__a_word_means_a_name_or_a_reference),
        TEST (test_services_find__a_window_begins_at_an_hour_there),
        TEST (test_services_find__a_quota_says_what_is_left),
        TEST (test_services_find__guests_book_where_they_may),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
