/* Lists by days and by changes: their filters, their indexes, and the upgrade that builds these. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/booking/lookup/reserve_lookup.h"
#include "test/support/desk_cost.h"
#include "test/support/rules_in_force.h"

#define LISTED_MAX 1200
#define ARRIVING RESERVE_GUESTS_ARRIVING
#define STAYING RESERVE_GUESTS_STAYING
#define LEAVING RESERVE_GUESTS_LEAVING

static struct {
    struct id ids[LISTED_MAX], removed;
    size_t count, removed_count;
    uint64_t next_changed_since;
    void (*between_pages) (void);
} listed;

static int setup (void **state)
{
    (void) state;
    listed.between_pages = NULL;
    return setup_under (RULES_NEWEST, 2000);
}

static bool is_listed (const struct id *id)
{
    for (size_t i = 0; i < listed.count; i++)
        if (id_equal (&listed.ids[i], id))
            return true;
    return false;
}

/* Reads all pages, and returns the number of reservations. None may come twice. */
static size_t list (const struct principal *who, struct reserve_list_request request, uint64_t page_size)
{
    uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX];
    listed.count = listed.removed_count = 0;
    request.has_page_size = true;
    request.page_size = page_size;
    for (;;) {
        struct reserve_list_reply reply;
        assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, who, &request), STATUS_OK);
        world_reply (w, &reserve_list_reply_type, &reply);
        assert_true (reply.reservations_count + reply.removed_count <= page_size);
        for (size_t i = 0; i < reply.reservations_count; i++) {
            assert_false (is_listed (&reply.reservations[i].reservation));
            assert_true (listed.count < LISTED_MAX);
            listed.ids[listed.count++] = reply.reservations[i].reservation;
        }
        for (size_t i = 0; i < reply.removed_count; i++, listed.removed_count++)
            listed.removed = reply.removed[i];
        listed.next_changed_since = reply.next_changed_since;
        if (!reply.has_page_token)
            return listed.count;
        memcpy (token, reply.page_token.data, reply.page_token.len);
        request.has_page_token = true;
        request.page_token = bytes_of (token, reply.page_token.len);
        if (listed.between_pages != NULL)
            listed.between_pages ();
    }
}

/* which is 0 for every reservation that includes one of the days. */
static size_t days (uint64_t which, uint64_t first, uint64_t last)
{
    struct reserve_list_request request = {.has_provider = true,
        .provider = hotel,
        .has_guests = which != 0,
        .guests = which,
        .has_day = first == last,
        .day = first,
        .has_first_day = first != last,
        .first_day = first,
        .has_last_day = first != last,
        .last_day = last};
    return list (&admin, request, 7);
}

static size_t on (uint64_t which, uint64_t day)
{
    return days (which, day, day);
}

static size_t changed (const struct id *provider, uint64_t since_ms, uint64_t page_size)
{
    struct reserve_list_request request = {.has_provider = provider != NULL,
        .provider = provider != NULL ? *provider : hotel,
        .has_all_providers = provider == NULL,
        .all_providers = provider == NULL,
        .has_changed_since = true,
        .changed_since = since_ms};
    return list (&admin, request, page_size);
}

static void test_lookup__lists_cost_the_same_behind_30000_bookings (void **state)
{
    (void) teardown (state);
    assert_costs_as_behind_3000 (30000);
    (void) setup (state);
}

static void test_lookup__stays_of_every_length_are_found_on_each_of_their_days (void **state)
{
    (void) state;
    static const uint64_t lengths[] = {1, 2, 4, 5, 16, 17, 64, 65, 256, 257, 366};
    const size_t count = sizeof lengths / sizeof *lengths;
    for (size_t i = 0; i < count; i++)
        (void) book (&alice, &room, today + 1, lengths[i]);
    assert_int_equal (on (0, today), 0);
    assert_int_equal (on (ARRIVING, today + 1), count);
    assert_int_equal (days (ARRIVING, today, today + 400), count);
    for (size_t i = 0; i < count; i++) {
        uint64_t end = today + 1 + lengths[i];
        assert_int_equal (on (LEAVING, end), 1);
        assert_int_equal (on (STAYING, end), count - 1 - i);
        assert_int_equal (on (0, end), count - i);
        assert_int_equal (days (0, end + 1, DAY_NUMBER_MAX), count - 1 - i);
    }
}

static void test_lookup__a_change_of_rooms_is_no_departure_and_no_arrival (void **state)
{
    (void) state;
    struct reserve_item items[] = {
        world_item (&suite, today + 2, 3, 1), world_item (&room, today, 2, 1), world_item (&evening, today + 9, 1, 1)};
    (void) book_items (&alice, items, 3);
    assert_int_equal (on (ARRIVING, today), 1);
    assert_int_equal (on (LEAVING, today + 2) + on (ARRIVING, today + 2), 0);
    assert_int_equal (on (STAYING, today + 2), 1);
    assert_int_equal (on (LEAVING, today + 5), 1);
    assert_int_equal (days (ARRIVING, today + 1, today + 20), 0); /* the band's evening is no arrival at the hotel */
}

static void test_lookup__an_early_departure_is_listed_on_its_day (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&room, today, 2, 1), world_item (&suite, today + 2, 3, 1)};
    struct id id = book_items (&alice, items, 2);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    w->now_ms += DAY_MS;
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    assert_int_equal (on (LEAVING, today + 1), 1);
    assert_int_equal (days (0, today + 2, today + 9), 0);
}

static void test_lookup__hours_follow_a_new_time_zone (void **state)
{
    (void) state;
    struct id court = hours (&hotel, 1);
    (void) book (&alice, &court, (today + 5) * 24 + 1, 1);
    (void) book (&alice, &court, (today + 5) * 24 + 22, 1);
    assert_int_equal (on (ARRIVING, today + 5), 2);
    for (int64_t side = -1; side <= 1; side += 2) {
        struct put_provider_request request = {.provider = hotel,
            .kind = PROVIDER_KIND_HOTEL,
            .name = BYTES_LITERAL ("The Grand"),
            .has_group = true,
            .group = world_group (WORLD_SHARD),
            .has_zone = true,
            .zone = {.name = BYTES_LITERAL ("Etc/Far"), .offset_s = side * 9 * 3600}};
        struct catalog_get_request get = {.id = hotel};
        struct catalog_get_reply got;
        assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_GET, &admin, &get), STATUS_OK);
        world_reply (w, &catalog_get_reply_type, &got);
        request.has_bookings_keep = true;
        request.bookings_keep = ZONE_KEEP_INSTANT;
        request.has_version = true;
        request.version = got.provider.version;
        assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &request), STATUS_OK);
        assert_int_equal (on (ARRIVING, today + 5), 1);
        assert_int_equal (on (ARRIVING, side < 0 ? today + 4 : today + 6), 1);
    }
}

static void test_lookup__a_filter_that_cannot_be_applied_is_refused (void **state)
{
    (void) state;
    const struct reserve_list_request wrong[] = {
        {.has_day = true, .day = today},
        {.has_first_day = true},
        {.has_provider = true, .provider = hotel, .has_day = true, .has_last_day = true},
        {.has_provider = true, .provider = hotel, .has_all_providers = true, .all_providers = true},
        {.has_all_providers = true, .all_providers = true, .has_guests = true, .guests = ARRIVING},
    };
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        assert_refused (
            world_read (w, METHOD_NUMBER_RESERVE_LIST, &admin, &wrong[i]), STATUS_INVALID_ARGUMENT, "BAD_FILTER");
    struct reserve_list_request request = {
        .has_provider = true, .provider = hotel, .has_first_day = true, .first_day = 2, .has_last_day = true};
    assert_refused (world_read (w, METHOD_NUMBER_RESERVE_LIST, &desk, &request), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    request = (struct reserve_list_request){.has_all_providers = true, .all_providers = true};
    assert_refused (world_read (w, METHOD_NUMBER_RESERVE_LIST, &desk, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
}

static void test_lookup__a_sync_has_each_change_and_each_booking_once (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&room, today, 1, 1), world_item (&evening, today, 1, 1)};
    struct id both = book_items (&alice, items, 2), stay = book (&alice, &room, today, 1);
    (void) book (&alice, &evening, today, 1);
    assert_int_equal (changed (NULL, 0, 1), 3);
    assert_int_equal (changed (&band, 0, 1), 2);
    assert_int_equal (listed.next_changed_since, w->now_ms);
    w->now_ms += HOUR_MS;
    uint64_t since_ms = w->now_ms;
    assert_int_equal (changed (NULL, since_ms, 1), 0);
    assert_int_equal (
        listed.next_changed_since, since_ms - HOUR_MS); /* an entry on its way may be stamped before now */
    assert_int_equal (world_resolve (w, CANCEL, &alice, &stay), STATUS_OK);
    assert_int_equal (changed (&hotel, since_ms, 1), 1);
    assert_int_equal (
        list (&alice, (struct reserve_list_request){.has_changed_since = true, .changed_since = since_ms}, 1), 1);

    assert_int_equal (world_resolve (w, CANCEL, &desk, &both), STATUS_OK); /* the hotel withdraws its room */
    assert_int_equal (changed (NULL, since_ms, 1), 2);
    assert_int_equal (changed (&hotel, since_ms, 1), 1);
    assert_int_equal (listed.removed_count, 1);
    assert_true (id_equal (&listed.removed, &both));
    assert_int_equal (world_move (w, &alice, &both, items, 2), STATUS_OK);
    assert_int_equal (changed (&hotel, since_ms, 1), 2);
    assert_int_equal (listed.removed_count, 0);
}

static void test_lookup__erasing_a_person_is_a_change (void **state)
{
    (void) state;
    struct reserve_item item = world_item (&room, today, 1, 1);
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_note = true,
        .note = BYTES_LITERAL ("Arrives late")};
    struct erase_request erase = {.about = hotel, .person = alice.id};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_OK);
    w->now_ms += HOUR_MS;
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_ERASE, &admin, &erase), STATUS_OK);
    assert_int_equal (changed (&hotel, w->now_ms, 10), 1);
    assert_int_equal (world_reservation (w, &request.reservation).changed_ms, w->now_ms);
}

static void assert_consistent (bool wanted)
{
    char drift[200];
    assert_int_equal (machine_check (&w->config, &w->state, drift, sizeof drift), wanted);
}

static void index_some (void)
{
    (void) world_tick (w);
}

static void test_lookup__older_bookings_are_indexed_in_steps_and_listed_meanwhile (void **state)
{
    const size_t count = 2 * RESERVE_LOOKUP_BACKFILL_ROWS + 10;
    struct id last = {0};
    (void) teardown (state);
    (void) setup_under (RULES_2, 2000);
    w->unchecked = true;
    for (size_t i = 0; i < count; i++)
        last = book (&alice, &room, today + i % 10, 1);
    assert_false (world_tick (w));
    world_raise (w, RULES_3);
    w->unchecked = false;
    assert_true (world_tick (w));
    assert_false (reserve_lookup_is_complete (&w->state));
    w->now_ms += HOUR_MS;
    assert_int_equal (world_resolve (w, CANCEL, &alice, &last), STATUS_OK); /* before the backfill reaches it */
    assert_int_equal (on (0, today + 10), count / 10);
    assert_int_equal (changed (NULL, w->now_ms, 100), 1);
    listed.between_pages = index_some; /* the backfill ends in the middle of this list */
    assert_int_equal (changed (&hotel, 0, 100), count);
    assert_true (reserve_lookup_is_complete (&w->state));
    assert_false (world_tick (w));
    assert_int_equal (on (0, today + 10), count / 10);
    assert_int_equal (changed (NULL, 0, 100), count);
}

static void test_lookup__the_recount_finds_a_missing_and_a_stray_row (void **state)
{
    (void) state;
    struct id id = book (&alice, &room, today, 1);
    struct key missing = reserve_lookup_time_key (TABLE_RESERVATION_CHANGED, &hotel, w->now_ms);
    struct key stray = reserve_lookup_days_key (&hotel, 0, today + 9);
    key_id (&missing, &id);
    key_id (&stray, &id);
    state_put (&w->state, key_of (&stray), BYTES_LITERAL ("\0\0\0\0"));
    assert_consistent (false);
    state_remove (&w->state, key_of (&stray));
    assert_consistent (true);
    state_remove (&w->state, key_of (&missing));
    assert_consistent (false);
}

/* The recount after each call is the check. */
static void test_lookup__an_unused_offer_may_get_another_kind_of_bucket (void **state)
{
    (void) state;
    struct put_offer_request offer = nights_request (&hotel, 1);
    struct id hall = world_put_offer (w, &offer), id = book (&alice, &hall, today, 2);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &id), STATUS_OK);
    offer.has_version = true;
    offer.version = 1;
    offer.bucket_kind = BUCKET_KIND_SLOT;
    (void) world_put_offer (w, &offer);
    assert_int_equal (attend (REINSTATE, &desk, &id), STATUS_OK);
    assert_int_equal (on (0, today), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_lookup__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (lists_cost_the_same_behind_30000_bookings),
        TEST (stays_of_every_length_are_found_on_each_of_their_days),
        TEST (a_change_of_rooms_is_no_departure_and_no_arrival),
        TEST (an_early_departure_is_listed_on_its_day),
        TEST (hours_follow_a_new_time_zone),
        TEST (a_filter_that_cannot_be_applied_is_refused),
        TEST (a_sync_has_each_change_and_each_booking_once),
        TEST (erasing_a_person_is_a_change),
        TEST (older_bookings_are_indexed_in_steps_and_listed_meanwhile),
        TEST (the_recount_finds_a_missing_and_a_stray_row),
        TEST (an_unused_offer_may_get_another_kind_of_bucket),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
