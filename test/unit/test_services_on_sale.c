/* What is on sale: archived offers, and the rolling sale window. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/services_world.h"

#define DAY_MS UINT64_C (86400000)
#define TODAY (WORLD_START_MS / DAY_MS)
#define DAYS 10

static struct world world, *const w = &world;
static struct principal admin, desk, ann, bob;
static struct id hotel, room;

static struct id put_offer (uint64_t bucket_kind, uint64_t per_day)
{
    struct put_offer_request offer = world_offer_request (w, &hotel);
    offer.has_bucket_kind = offer.has_sale_days = true;
    offer.bucket_kind = bucket_kind;
    offer.first_bucket = TODAY * per_day;
    offer.last_bucket = (TODAY + 3000) * per_day;
    offer.capacity = 2;
    offer.sale_days = DAYS;
    return world_put_offer (w, &offer);
}

static int setup (void **state)
{
    (void) state;
    world_init (w);
    admin = world_admin ();
    desk = world_principal (2, ROLE_CUSTOMER);
    ann = world_principal (3, ROLE_CUSTOMER);
    bob = world_principal (4, ROLE_CUSTOMER);
    hotel = world_provider (w);
    world_member (w, &hotel, &desk, MEMBER_ROLE_STAFF);
    room = put_offer (BUCKET_KIND_NIGHT, 1);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static enum status book (const struct principal *who, const struct id *offer, uint64_t first, uint64_t count)
{
    struct reserve_item item = world_item (offer, first, count, 1);
    return world_reserve (w, who, RESERVE_MODE_BOOK, &item, 1, NULL);
}

static size_t search (const struct principal *who, uint64_t from, uint64_t to)
{
    struct avail_search_request request = {.from = from, .has_to = true, .to = to};
    struct avail_search_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_SEARCH, who, &request), STATUS_OK);
    world_reply (w, &avail_search_reply_type, &reply);
    return reply.results_count;
}

static bool is_common (const struct id *offer, uint64_t first, uint64_t count)
{
    struct id offers[] = {*offer};
    struct avail_find_common_request request = {
        .offers = offers, .offers_count = 1, .has_first = true, .first = first, .has_count = true, .count = count};
    struct avail_find_common_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_FIND_COMMON, &ann, &request), STATUS_OK);
    world_reply (w, &avail_find_common_reply_type, &reply);
    return reply.found;
}

/* Every call agrees that `end` is the first bucket that is not on sale. */
static void assert_window_ends (const struct id *offer, uint64_t end)
{
    struct avail_list_free_request request = {.offer = *offer, .has_first = true, .first = end - 2};
    struct avail_list_free_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_LIST_FREE, &ann, &request), STATUS_OK);
    world_reply (w, &avail_list_free_reply_type, &reply);
    assert_true (reply.buckets_count == 2 && !reply.has_next);
    assert_false (world_bucket (w, offer, end - 1).not_yet_on_sale);
    assert_true (world_bucket (w, offer, end).not_yet_on_sale && world_bucket (w, offer, end).free == 0);
    assert_true (is_common (offer, end - 2, 2));
    assert_false (is_common (offer, end - 1, 2));
    assert_refused (book (&ann, offer, end - 1, 2), STATUS_FAILED_PRECONDITION, "NOT_YET_ON_SALE");
    assert_true (w->refusal.bucket == end && w->refusal.limit == DAYS);
    assert_int_equal (book (&ann, offer, end - 1, 1), STATUS_OK);
}

static void test_services_on_sale__the_window_moves_at_the_providers_midnight (void **state)
{
    (void) state;
    struct id court = put_offer (BUCKET_KIND_HOUR, 24);
    /* Nine hours ahead of UTC, and ten from a day within the window on. */
    struct zone_change summer = {.at_s = (TODAY + 5) * 86400, .offset_s = 36000};
    struct patch_provider_request patch = {.provider = hotel,
        .has_zone = true,
        .zone = {.name = BYTES_LITERAL ("Asia/Test"),
            .offset_s = 32400,
            .has_changes = true,
            .changes = &summer,
            .changes_count = 1}};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &admin, &patch), STATUS_OK);
    w->now_ms = (TODAY + 2) * DAY_MS - 32400000 - 1;
    for (uint64_t end = TODAY + 1 + DAYS; end <= TODAY + 2 + DAYS; end++, w->now_ms++) {
        assert_int_equal (search (&ann, end - 2, end), 1);
        assert_int_equal (search (&ann, end - 1, end + 1), 0);
        assert_window_ends (&room, end);
        assert_window_ends (&court, end * 24 - 10);
    }
}

static void test_services_on_sale__the_window_binds_what_customers_add (void **state)
{
    (void) state;
    struct reserve_item item = world_item (&room, TODAY + 7, 3, 1);
    struct id id;
    assert_int_equal (search (&desk, TODAY + 500, TODAY + 501), 1);
    assert_int_equal (book (&desk, &room, TODAY + 500, 1), STATUS_OK);
    assert_int_equal (world_reserve (w, &ann, RESERVE_MODE_BOOK, &item, 1, &id), STATUS_OK);
    struct patch_offer_request patch = {.offer = room, .has_sale_days = true, .sale_days = 8};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch), STATUS_OK);
    item = world_item (&room, TODAY + 6, 4, 1);
    assert_int_equal (world_move (w, &ann, &id, &item, 1), STATUS_OK);
    item.count = 5;
    assert_refused (world_move (w, &ann, &id, &item, 1), STATUS_FAILED_PRECONDITION, "NOT_YET_ON_SALE");
    item = world_item (&room, TODAY + 6, 4, 2);
    assert_refused (world_move (w, &ann, &id, &item, 1), STATUS_FAILED_PRECONDITION, "NOT_YET_ON_SALE");
    item = world_item (&room, TODAY + 9, 1, 1);
    assert_refused (
        world_reserve (w, &bob, RESERVE_MODE_WAITLIST, &item, 1, NULL), STATUS_FAILED_PRECONDITION, "NOT_YET_ON_SALE");
}

static void test_services_on_sale__a_refusal_suggests_no_date_beyond_the_window (void **state)
{
    (void) state;
    for (int i = 0; i < 2; i++)
        assert_int_equal (book (&ann, &room, TODAY, DAYS), STATUS_OK);
    assert_refused (book (&bob, &room, TODAY + 3, 1), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_false (w->refusal.has_earliest_free || w->refusal.has_next_free);
    assert_refused (book (&desk, &room, TODAY + 3, 1), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_int_equal (w->refusal.next_free, TODAY + DAYS);
}

static void test_services_on_sale__only_dated_offers_have_a_window (void **state)
{
    (void) state;
    struct patch_offer_request patch = {.offer = world_offer (w, &hotel, 1), .has_sale_days = true, .sale_days = 8};
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
}

/* ---- archiving */

static enum status archive (const struct principal *who, bool archived)
{
    return world_call (w, archived ? METHOD_NUMBER_CATALOG_ARCHIVE_OFFER : METHOD_NUMBER_CATALOG_RESTORE_OFFER, who,
        &(struct archive_offer_request){.offer = room});
}

static size_t listed (uint64_t archived)
{
    struct catalog_list_request request = {.has_archived = archived != 0, .archived = archived};
    struct catalog_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_LIST, &ann, &request), STATUS_OK);
    world_reply (w, &catalog_list_reply_type, &reply);
    return reply.offers_count;
}

static struct offer stored_room (void)
{
    struct catalog_get_reply reply;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_CATALOG_GET, &ann, &(struct catalog_get_request){.id = room}), STATUS_OK);
    world_reply (w, &catalog_get_reply_type, &reply);
    return reply.offer;
}

static void test_services_on_sale__an_archived_offer_is_hidden_but_keeps_its_bookings (void **state)
{
    (void) state;
    struct id stay = world_take (w, &ann, RESERVE_MODE_BOOK, &room, TODAY, 1);
    struct id hold = world_take (w, &bob, RESERVE_MODE_HOLD, &room, TODAY + 2, 1);
    world_offer (w, &hotel, 1);
    world_offer (w, &hotel, 1);
    assert_refused (archive (&desk, true), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (archive (&admin, true), STATUS_OK);
    assert_int_equal (stored_room ().state, OFFER_STATE_CLOSED);
    assert_true (listed (0) == 2 && listed (CATALOG_ARCHIVED_INCLUDE) == 3 && listed (CATALOG_ARCHIVED_ONLY) == 1);
    assert_int_equal (search (&desk, TODAY + 1, TODAY + 2), 0);
    assert_refused (book (&desk, &room, TODAY + 1, 1), STATUS_FAILED_PRECONDITION, "CLOSED");
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &bob, &hold), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &bob, &hold), STATUS_OK);
    struct reserve_attend_request check_in = {.reservation = stay};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CHECK_IN, &desk, &check_in), STATUS_OK);
    assert_int_equal (archive (&admin, false), STATUS_OK);
    assert_true (listed (0) == 3 && search (&ann, TODAY + 1, TODAY + 2) == 1);
}

static void test_services_on_sale__only_restoring_opens_an_archived_offer (void **state)
{
    (void) state;
    struct set_offer_state_request set = {.offer = room, .state = OFFER_STATE_PAUSED};
    struct patch_offer_request patch = {.offer = room, .has_price_minor = true, .price_minor = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &desk, &set), STATUS_OK);
    assert_int_equal (archive (&admin, true), STATUS_OK);
    assert_int_equal (archive (&admin, true), STATUS_OK);
    assert_int_equal (stored_room ().version, 3);
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &desk, &set), STATUS_FAILED_PRECONDITION, "ARCHIVED");
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch), STATUS_OK);
    assert_true (stored_room ().has_archived);
    patch.has_state = true;
    patch.state = OFFER_STATE_OPEN;
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch), STATUS_FAILED_PRECONDITION, "ARCHIVED");
    assert_refused (archive (&desk, false), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (archive (&admin, false), STATUS_OK);
    assert_true (stored_room ().state == OFFER_STATE_PAUSED && !stored_room ().has_archived);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_services_on_sale__the_window_moves_at_the_providers_midnight, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_on_sale__the_window_binds_what_customers_add, setup, teardown),
        cmocka_unit_test_setup_teardown (
            test_services_on_sale__a_refusal_suggests_no_date_beyond_the_window, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_on_sale__only_dated_offers_have_a_window, setup, teardown),
        cmocka_unit_test_setup_teardown (
            test_services_on_sale__an_archived_offer_is_hidden_but_keeps_its_bookings, setup, teardown),
        cmocka_unit_test_setup_teardown (
            test_services_on_sale__only_restoring_opens_an_archived_offer, setup, teardown),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
