/* avail.Search and avail.FindTable on one shard, and what no availability call may offer. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/avail.h"
#include "test/support/services_world.h"

#define DAY_MS UINT64_C (86400000)
#define HALF_HOUR_MS UINT64_C (1800000)
#define TODAY (WORLD_START_MS / DAY_MS)
#define NOW (WORLD_START_MS / HALF_HOUR_MS)
#define EVENING ((TODAY + 1) * 48 + 38) /* the half hour from 19:00 tomorrow */

static struct world world, *const w = &world;
static struct id provider;
static struct principal alice, desk, admin, nobody;
static uint64_t random_state;

/* Open from 17:00 to 22:00. */
static struct id restaurant (int64_t offset_s)
{
    struct opening_time time = {.from_minute = 17 * 60, .to_minute = 22 * 60};
    struct put_provider_request request = {.provider = world_id (w),
        .kind = PROVIDER_KIND_RESTAURANT,
        .name = BYTES_LITERAL ("The Copper Pot"),
        .has_address = true,
        .address = BYTES_LITERAL ("1 Quay Street, Zürich"),
        .has_group = true,
        .group = world_group (WORLD_SHARD),
        .has_zone = true,
        .zone = {.name = BYTES_LITERAL ("Etc/Test"), .offset_s = offset_s},
        .has_opening = true,
        .opening = {.has_times = true, .times = &time, .times_count = 1}};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &request), STATUS_OK);
    return request.provider;
}

static int setup (void **state)
{
    (void) state;
    world_init (w);
    admin = world_admin ();
    alice = world_principal (100, ROLE_CUSTOMER);
    desk = world_principal (200, ROLE_STAFF);
    provider = restaurant (0);
    world_member (w, &provider, &desk, MEMBER_ROLE_STAFF);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static struct put_offer_request room (uint64_t price_minor)
{
    struct put_offer_request request = world_offer_request (w, &provider);
    request.has_bucket_kind = request.has_people = true;
    request.bucket_kind = BUCKET_KIND_NIGHT;
    request.first_bucket = TODAY - 10;
    request.last_bucket = TODAY + 10;
    request.people = 2;
    request.price_minor = price_minor;
    return request;
}

static struct id put_room (uint64_t price_minor)
{
    struct put_offer_request request = room (price_minor);
    return world_put_offer (w, &request);
}

static struct id put_table (uint64_t people)
{
    struct put_offer_request request = world_offer_request (w, &provider);
    request.kind = OFFER_KIND_TABLE;
    request.first_bucket = NOW - 100;
    request.last_bucket = NOW + 1000;
    request.capacity = 1;
    request.has_slot_minutes = true;
    request.slot_minutes = 30;
    request.has_people = people > 0;
    request.people = people;
    return world_put_offer (w, &request);
}

static void pause_offer (const struct id *offer)
{
    struct set_offer_state_request request = {.offer = *offer, .state = OFFER_STATE_PAUSED};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &admin, &request), STATUS_OK);
}

static struct avail_search_reply search (const struct principal *who, const struct avail_search_request *request)
{
    struct avail_search_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_SEARCH, who, request), STATUS_OK);
    world_reply (w, &avail_search_reply_type, &reply);
    return reply;
}

static struct avail_find_table_reply find_table (const struct principal *who, uint64_t people, uint64_t slot)
{
    struct avail_find_table_request request = {
        .provider = provider, .people = people, .has_at_ms = true, .at_ms = slot * HALF_HOUR_MS};
    struct avail_find_table_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_FIND_TABLE, who, &request), STATUS_OK);
    world_reply (w, &avail_find_table_reply_type, &reply);
    assert_true (reply.has_table != reply.has_obstacle);
    return reply;
}

#define assert_text(bytes, text) assert_true (bytes_equal (bytes, BYTES_LITERAL (text)))

/* ---- avail.Search */

static uint64_t below (uint64_t limit)
{
    random_state = random_state * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (random_state >> 33) % limit;
}

static struct id put_random_room (const struct id *quota)
{
    struct put_offer_request request = room (100 * below (5));
    struct offer_price price = {.price_minor = 700, .has_days = true, .days = 1 + below (127)};
    request.capacity = below (6);
    request.last_bucket = TODAY + 3 + below (10);
    request.people = 1 + below (4);
    request.has_prices = true;
    request.prices = &price;
    request.prices_count = 1;
    request.has_quota = quota != NULL && below (3) == 0;
    request.quota = request.has_quota ? *quota : request.quota;
    request.has_state = below (8) == 0;
    request.state = OFFER_STATE_PAUSED;
    request.has_policy = true;
    request.policy = (struct policy){.has_least_buckets = below (3) == 0,
        .least_buckets = 2,
        .has_customer_limit = below (4) == 0,
        .customer_limit = 3,
        .has_approval = below (4) == 0,
        .approval = true,
        .has_prepaid = below (4) == 0,
        .prepaid = true,
        .has_guests = below (2) == 0,
        .guests = true,
        .has_guest_units = true,
        .guest_units = 3};
    return world_put_offer (w, &request);
}

/* Searches, then tries to reserve the offer: a result must succeed at its total, and anything else must be refused. */
static bool search_agrees_with_create (const struct principal *who, const struct id *offer)
{
    struct avail_search_request request = {
        .from = TODAY - 1 + below (10), .has_to = true, .has_people = true, .has_quantity = true};
    request.to = request.from + 1 + below (3);
    request.people = 1 + below (4);
    request.quantity = 1 + below (2);
    struct avail_search_reply reply = search (who, &request);
    for (size_t i = 0; i < reply.results_count; i++) {
        struct avail_option option = reply.results[i].option;
        struct reserve_reply booked;
        if (!id_equal (&option.item.offer, offer))
            continue;
        assert_int_equal (world_reserve (w, who, option.mode, &option.item, 1, NULL), STATUS_OK);
        world_reply (w, &reserve_reply_type, &booked);
        assert_int_equal (booked.total_minor, option.total_minor);
        return true;
    }
    struct reserve_item item = world_item (offer, request.from, request.to - request.from, request.quantity);
    item.has_people = true;
    item.people = request.people;
    for (uint64_t mode = RESERVE_MODE_HOLD; mode <= RESERVE_MODE_REQUEST; mode++)
        assert_int_not_equal (world_reserve (w, who, mode, &item, 1, NULL), STATUS_OK);
    return false;
}

static void test_services_search__finds_exactly_what_can_be_booked_at_its_total (void **state)
{
    unsigned booked = 0, tried = 0;
    for (uint64_t seed = 1; seed <= 40; seed++) {
        struct principal callers[] = {alice, world_principal (101, ROLE_CUSTOMER), world_principal (102, 0)};
        struct id offers[6];
        callers[2].kind = PRINCIPAL_KIND_GUEST;
        random_state = seed;
        w->unchecked = true;
        for (size_t i = 0; i < 6; i++)
            offers[i] = put_random_room (i > 0 ? &offers[0] : NULL);
        for (unsigned step = 0; step < 50; step++, tried++) {
            const struct principal *who = &callers[below (3)];
            booked += search_agrees_with_create (who, &offers[below (6)]);
        }
        teardown (state);
        setup (state);
    }
    assert_in_range (booked, tried / 10, tried * 9 / 10);
}

static void test_services_search__sorts_and_applies_every_filter (void **state)
{
    (void) state;
    struct put_offer_request yen = room (1);
    yen.currency = BYTES_LITERAL ("JPY");
    yen.kind = OFFER_KIND_HALL;
    yen.name = BYTES_LITERAL ("Tea House");
    put_room (300);
    world_put_offer (w, &yen);
    put_room (100);
    put_table (4);
    const struct avail_search_request stay = {
        .from = TODAY, .has_to = true, .to = TODAY + 2, .has_people = true, .people = 3};
    struct avail_search_request request = stay;
    struct avail_search_reply reply = search (&nobody, &request);
    assert_int_equal (reply.results_count, 3);
    const uint64_t totals[] = {400, 1200, 4}, decimals[] = {2, 2, 0};
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal (reply.results[i].option.total_minor, totals[i]);
        assert_int_equal (reply.results[i].option.decimals, decimals[i]);
        assert_int_equal (reply.results[i].option.item.quantity, 2);
        assert_int_equal (reply.results[i].option.free, 10);
    }
    request.has_sort = true;
    request.sort = AVAIL_SORT_PRICE_DESCENDING;
    assert_int_equal (search (&nobody, &request).results[0].option.total_minor, 1200);
    request.has_price_min_minor = request.has_price_max_minor = true;
    request.price_min_minor = request.price_max_minor = 400;
    assert_int_equal (search (&nobody, &request).results_count, 1);
    request = stay;
    request.has_kind = true;
    request.kind = OFFER_KIND_ROOM;
    assert_int_equal (search (&nobody, &request).results_count, 2);
    request = stay;
    request.has_currency = true;
    request.currency = yen.currency;
    assert_int_equal (search (&nobody, &request).results_count, 1);
    request = stay;
    request.has_provider = true;
    request.provider = world_provider (w);
    assert_int_equal (search (&nobody, &request).results_count, 0);
    request = stay;
    request.has_text = true;
    request.text = BYTES_LITERAL (" quay  TEA copper zurich");
    assert_int_equal (search (&nobody, &request).results_count, 1);
    request.text = BYTES_LITERAL ("quay coffee");
    assert_int_equal (search (&nobody, &request).results_count, 0);
}

static void test_services_search__times_are_local_to_each_provider (void **state)
{
    (void) state;
    put_table (4);
    provider = restaurant (7200);
    put_table (4);
    put_table (2);
    put_room (100);
    struct avail_search_request request = {
        .from = TODAY + 1, .has_from_minute = true, .from_minute = 19 * 60 + 10, .has_people = true, .people = 3};
    struct avail_search_reply reply = search (&alice, &request);
    assert_int_equal (reply.results_count, 2);
    assert_int_equal (reply.results[0].option.item.first, EVENING);
    assert_int_equal (reply.results[1].option.item.first, EVENING - 4);
    assert_int_equal (reply.results[1].option.item.count, 3);
    request.from_minute = 16 * 60;
    assert_int_equal (search (&alice, &request).results_count, 0);
}

static void test_services_search__refuses_contradictions (void **state)
{
    (void) state;
    const struct {
        struct avail_search_request request;
        const char *field;
    } cases[] = {
        {{.from = TODAY, .has_to = true, .to = TODAY}, "to"},
        {{.from = TODAY, .has_to = true, .to = TODAY + 367}, "to"},
        {{.from = TODAY, .has_to = true, .to = TODAY + 1, .has_from_minute = true}, "to"},
        {{.from = TODAY, .has_minutes = true, .minutes = 60}, "minutes"},
        {{.has_price_min_minor = true, .price_min_minor = 2, .has_price_max_minor = true}, "price_max_minor"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_refused (world_read (w, METHOD_NUMBER_AVAIL_SEARCH, &nobody, &cases[i].request), STATUS_INVALID_ARGUMENT,
            "BAD_REQUEST");
        assert_true (bytes_equal (w->refusal.field, bytes_text (cases[i].field)));
    }
}

/* ---- avail.FindTable */

static void test_services_search__a_party_gets_the_smallest_free_table (void **state)
{
    (void) state;
    struct id unknown = put_table (0), six = put_table (6), four = put_table (4), paused = put_table (3);
    const struct id expected[] = {four, six, unknown};
    put_table (2);
    pause_offer (&paused);
    for (size_t i = 0; i < 3; i++) {
        struct avail_option table = find_table (&alice, 3, EVENING).table;
        assert_true (id_equal (&table.item.offer, &expected[i]));
        assert_int_equal (table.item.count, 3);
        assert_int_equal (world_reserve (w, &alice, table.mode, &table.item, 1, NULL), STATUS_OK);
    }
    struct avail_find_table_reply reply = find_table (&alice, 3, EVENING);
    assert_text (reply.obstacle.reason, "SOLD_OUT");
    const uint64_t nearest[] = {EVENING - 4, EVENING - 3, EVENING + 3, EVENING + 4};
    assert_int_equal (reply.nearest_ms_count, 4);
    for (size_t i = 0; i < 4; i++)
        assert_int_equal (reply.nearest_ms[i], nearest[i] * HALF_HOUR_MS);
    assert_int_equal (reply.times_count, 5); /* and 21:30, which ends after closing time */
}

static void test_services_search__no_table_is_suggested_when_shut_or_past (void **state)
{
    (void) state;
    put_table (4);
    assert_text (find_table (&alice, 5, EVENING).obstacle.reason, "TOO_SMALL");
    assert_text (find_table (&alice, 2, EVENING - 5).obstacle.reason, "SHUT");
    struct avail_find_table_reply reply = find_table (&desk, 2, EVENING - 5);
    assert_true (reply.has_table);
    assert_int_equal (reply.times[0].item.first, EVENING - 4);
    w->now_ms = EVENING * HALF_HOUR_MS + 1;
    reply = find_table (&alice, 2, EVENING - 1);
    assert_text (reply.obstacle.reason, "PAST");
    assert_int_equal (reply.times[0].item.first, EVENING + 1);
}

static void test_services_search__a_day_of_tables_is_the_restaurants_own (void **state)
{
    (void) state;
    provider = restaurant (-36000);
    put_table (4);
    struct avail_find_table_request request = {.provider = provider, .people = 2};
    struct avail_find_table_reply reply;
    assert_refused (
        world_read (w, METHOD_NUMBER_AVAIL_FIND_TABLE, &nobody, &request), STATUS_INVALID_ARGUMENT, "BAD_REQUEST");
    request.has_day = true;
    request.day = TODAY + 1;
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_FIND_TABLE, &nobody, &request), STATUS_OK);
    world_reply (w, &avail_find_table_reply_type, &reply);
    assert_false (reply.has_obstacle);
    assert_int_equal (reply.times_count, 10);
    assert_int_equal (reply.times[0].item.first, EVENING - 4 + 20);
    request.provider = world_id (w);
    assert_refused (world_read (w, METHOD_NUMBER_AVAIL_FIND_TABLE, &nobody, &request), STATUS_NOT_FOUND, "NO_PROVIDER");
}

/* ---- the other calls */

static void test_services_search__past_and_paused_nights_are_not_free (void **state)
{
    (void) state;
    struct id offer = put_room (100);
    struct avail_list_free_request list = {.offer = offer};
    struct avail_list_free_reply listed;
    struct avail_find_common_request common = {.offers = &offer, .offers_count = 1};
    struct avail_find_common_reply found;
    world_take (w, &alice, RESERVE_MODE_BOOK, &offer, TODAY, 3);
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_LIST_FREE, &alice, &list), STATUS_OK);
    world_reply (w, &avail_list_free_reply_type, &listed);
    assert_int_equal (listed.buckets[0], TODAY);
    assert_int_equal (listed.free[0], 7);
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_FIND_COMMON, &alice, &common), STATUS_OK);
    world_reply (w, &avail_find_common_reply_type, &found);
    assert_int_equal (found.first, TODAY);
    assert_int_equal (found.free, 7);
    struct avail_row row = world_bucket (w, &offer, TODAY - 1);
    assert_true (row.has_free && row.free == 0 && row.past);
    row = world_bucket (w, &offer, TODAY);
    assert_true (row.free == 7 && !row.past && !row.closed && row.decimals == 2);
    pause_offer (&offer);
    row = world_bucket (w, &offer, TODAY);
    assert_true (row.has_free && row.free == 0 && row.closed);
}

static void test_services_search__out_of_range_names_the_first_night_not_on_sale (void **state)
{
    (void) state;
    struct avail_query query = {.offer = put_room (100), .first = TODAY + 9, .has_count = true, .count = 5};
    struct avail_check_request request = {.queries = &query, .queries_count = 1};
    assert_refused (world_read (w, METHOD_NUMBER_AVAIL_CHECK, &nobody, &request), STATUS_OUT_OF_RANGE, "OUT_OF_RANGE");
    assert_int_equal (w->refusal.bucket, TODAY + 11);
    query.first = TODAY - 11;
    assert_refused (world_read (w, METHOD_NUMBER_AVAIL_CHECK, &nobody, &request), STATUS_OUT_OF_RANGE, "OUT_OF_RANGE");
    assert_int_equal (w->refusal.bucket, TODAY - 11);
}

static void test_services_search__offers_have_decimals_and_providers_refuse_their_filters (void **state)
{
    (void) state;
    struct put_offer_request dinars = room (100);
    dinars.currency = BYTES_LITERAL ("KWD");
    struct catalog_get_request get = {.id = world_put_offer (w, &dinars)};
    struct catalog_get_reply one;
    struct catalog_list_reply all;
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_GET, &nobody, &get), STATUS_OK);
    world_reply (w, &catalog_get_reply_type, &one);
    assert_int_equal (one.offer.decimals, 3);
    struct catalog_list_request lists[] = {{.has_state = true, .state = OFFER_STATE_OPEN},
        {.has_price_min_minor = true}, {.has_price_max_minor = true, .price_max_minor = 100}};
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_LIST, &nobody, &lists[i]), STATUS_OK);
        world_reply (w, &catalog_list_reply_type, &all);
        assert_int_equal (all.offers[0].decimals, 3);
        lists[i].has_what = true;
        lists[i].what = CATALOG_WHAT_PROVIDERS;
        assert_refused (
            world_read (w, METHOD_NUMBER_CATALOG_LIST, &nobody, &lists[i]), STATUS_INVALID_ARGUMENT, "BAD_REQUEST");
    }
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_search__finds_exactly_what_can_be_booked_at_its_total),
        TEST (test_services_search__sorts_and_applies_every_filter),
        TEST (test_services_search__times_are_local_to_each_provider),
        TEST (test_services_search__refuses_contradictions),
        TEST (test_services_search__a_party_gets_the_smallest_free_table),
        TEST (test_services_search__no_table_is_suggested_when_shut_or_past),
        TEST (test_services_search__a_day_of_tables_is_the_restaurants_own),
        TEST (test_services_search__past_and_paused_nights_are_not_free),
        TEST (test_services_search__out_of_range_names_the_first_night_not_on_sale),
        TEST (test_services_search__offers_have_decimals_and_providers_refuse_their_filters),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
