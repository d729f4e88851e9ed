/* Turn times and pacing. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/restaurant_world.h"

/* ---- turn times */

static void test_services_seating__without_turn_times_a_stay_has_at_most_twelve_hours (void **state)
{
    (void) state;
    struct id table = table_offer (4, 3);
    assert_cannot (book (&alice, party_item (&table, SEVEN, 49, 2), NULL), "TOO_LONG");
    assert_int_equal (w->refusal.limit, 720);
    assert_ok (book (&alice, party_item (&table, SEVEN, 48, 2), NULL));
    assert_ok (book (&host, party_item (&table, SEVEN, 300, 2), NULL));
    assert_int_equal (find_table (&alice, 2, SEVEN * SLOT_MS).minutes, 90);
}

static void test_services_seating__the_turn_time_follows_the_size_of_the_party (void **state)
{
    (void) state;
    struct id table = table_offer (12, 20);
    static const uint64_t slots[][2] = {{1, 6}, {2, 6}, {3, 8}, {8, 10}, {12, 10}, {0, 10}};
    set_turn_times ();
    for (size_t i = 0; i < sizeof slots / sizeof *slots; i++) {
        assert_cannot (book (&alice, party_item (&table, SEVEN, slots[i][1] + 1, slots[i][0]), NULL), "TOO_LONG");
        assert_int_equal (w->refusal.limit, slots[i][1] * 15);
        assert_ok (book (&alice, party_item (&table, SEVEN, slots[i][1], slots[i][0]), NULL));
    }
    struct avail_find_table_reply found = find_table (&alice, 3, SEVEN * SLOT_MS + 300000); /* between two slots */
    assert_int_equal (found.minutes, 120);
    assert_int_equal (found.table.item.count, 8);
    assert_ok (book (&alice, found.table.item, NULL));

    struct avail_search_request search = {
        .from = TOMORROW, .has_from_minute = true, .from_minute = 1140, .has_people = true, .people = 5};
    struct avail_search_reply results;
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_SEARCH, &alice, &search));
    world_reply (w, &avail_search_reply_type, &results);
    assert_int_equal (results.results[0].option.item.count, 10);

    struct turn_time unordered[] = {{4, 120}, {4, 90}};
    assert_invalid (change_restaurant ((struct patch_provider_request){.has_seating = true,
                        .seating = {.has_turn_times = true, .turn_times = unordered, .turn_times_count = 2}}),
        "BAD_RANGE");
}

static void test_services_seating__several_items_or_a_move_give_no_longer_stay (void **state)
{
    (void) state;
    struct id small = table_offer (2, 5), large = table_offer (4, 5), id;
    set_turn_times ();
    struct reserve_item items[] = {party_item (&small, SEVEN, 6, 2), party_item (&large, SEVEN + 6, 6, 2)};
    assert_cannot (world_reserve (w, &alice, RESERVE_MODE_BOOK, items, 2, NULL), "TOO_LONG");
    items[1].first = SEVEN + 17;
    assert_cannot (world_reserve (w, &alice, RESERVE_MODE_WAITLIST, items, 2, NULL), "TOO_LONG");
    items[1].first = SEVEN + 18; /* three hours later it is another meal */
    assert_ok (world_reserve (w, &alice, RESERVE_MODE_BOOK, items, 2, NULL));

    items[0] = party_item (&small, SEVEN, 10, 2);
    items[1] = party_item (&large, SEVEN, 10, 4); /* six guests at two tables */
    assert_ok (world_reserve (w, &alice, RESERVE_MODE_HOLD, items, 2, &id));
    struct reserve_confirm_request confirm = {.reservation = id, .has_items = true, .items = items, .items_count = 1};
    assert_cannot (world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &confirm), "TOO_LONG");

    assert_ok (book (&alice, party_item (&large, SEVEN, 8, 4), &id));
    items[0] = party_item (&large, SEVEN, 9, 4);
    assert_cannot (world_move (w, &alice, &id, items, 1), "TOO_LONG");
    items[0] = party_item (&large, SEVEN, 8, 2);
    assert_cannot (world_move (w, &alice, &id, items, 1), "TOO_LONG");

    items[0] = party_item (&large, SEVEN, 16, 4); /* what the host allowed may stay, but not grow or move */
    assert_ok (world_move (w, &host, &id, items, 1));
    items[0] = party_item (&large, SEVEN, 14, 3);
    assert_ok (world_move (w, &alice, &id, items, 1));
    items[0].first++;
    assert_cannot (world_move (w, &alice, &id, items, 1), "TOO_LONG");
}

static void test_services_seating__a_party_that_leaves_frees_its_table_at_once (void **state)
{
    (void) state;
    struct id table = table_offer (4, 1), id;
    assert_ok (book (&alice, party_item (&table, NOW, 8, 2), &id));
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &id));
    w->now_ms += 3 * SLOT_MS;
    assert_cannot (book (&host, party_item (&table, NOW + 3, 6, 2), NULL), "SOLD_OUT");
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_OUT, &id));
    assert_ok (book (&host, party_item (&table, NOW + 3, 6, 2), NULL));
    assert_cannot (attend (METHOD_NUMBER_RESERVE_UNDO, &id), "SOLD_OUT");
}

static void test_services_seating__a_party_that_was_seated_early_can_leave_early (void **state)
{
    (void) state;
    struct id table = table_offer (4, 1), id;
    assert_ok (book (&alice, party_item (&table, NOW + 4, 8, 2), &id));
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &id));
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_OUT, &id));
    assert_ok (book (&host, party_item (&table, NOW + 4, 8, 2), NULL));
}

/* ---- pacing */

static void test_services_seating__a_customer_books_no_more_tables_than_guests (void **state)
{
    (void) state;
    struct id table = table_offer (2, 20), id;
    struct reserve_item item = party_item (&table, SEVEN, 6, 1);
    item.quantity = 6;
    assert_invalid (book (&alice, item, NULL), "BAD_GUESTS");
    assert_ok (book (&host, item, NULL));
    item.people = 6;
    assert_ok (book (&alice, item, &id));
    item.people = 5;
    assert_invalid (world_move (w, &alice, &id, &item, 1), "BAD_GUESTS");
    assert_ok (world_move (w, &host, &id, &item, 1));
    item.count = 5; /* what the host allowed may stay */
    assert_ok (world_move (w, &alice, &id, &item, 1));
    item.people = 13;
    assert_cannot (book (&bob, item, NULL), "TOO_SMALL");
    assert_non_null (strstr (w->reply.message, "room for at most 12 people"));

    set_pacing (11);
    item.first = SEVEN + 1;
    item.has_people = false; /* six full tables */
    assert_cannot (book (&bob, item, NULL), "TOO_SMALL");
}

static void test_services_seating__pacing_counts_all_tables_and_binds_only_customers (void **state)
{
    (void) state;
    struct id small = table_offer (2, 9), large = table_offer (10, 9), id;
    assert_ok (book (&alice, party_item (&large, SEVEN, 6, 4), &id)); /* before there is pacing */
    set_pacing (7);
    assert_ok (book (&bob, party_item (&small, SEVEN, 6, 0), NULL)); /* counts as two */
    assert_cannot (book (&bob, party_item (&small, SEVEN, 6, 2), NULL), "SOLD_OUT");
    assert_int_equal (w->refusal.available, 1);
    assert_cannot (book (&bob, party_item (&large, SEVEN + 4, 6, 8), NULL), "TOO_SMALL");

    struct avail_find_table_reply found = find_table (&bob, 2, SEVEN * SLOT_MS);
    assert_obstacle (found, "SOLD_OUT");
    assert_int_equal (found.nearest_ms[1], (SEVEN - 1) * SLOT_MS);
    assert_int_equal (found.nearest_ms[2], (SEVEN + 1) * SLOT_MS);
    assert_true (find_table (&host, 2, SEVEN * SLOT_MS).has_table);
    assert_ok (book (&host, party_item (&large, SEVEN, 6, 9), NULL));

    struct reserve_item item = party_item (&large, SEVEN, 5, 4); /* it is over the limit, but these four were counted */
    assert_ok (world_move (w, &alice, &id, &item, 1));
    item.people = 5;
    assert_cannot (world_move (w, &alice, &id, &item, 1), "SOLD_OUT");
    item.first = SEVEN + 1;
    assert_ok (world_move (w, &alice, &id, &item, 1));
    assert_cannot (book (&bob, party_item (&large, SEVEN + 1, 6, 3), NULL), "SOLD_OUT");
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id));
    assert_ok (book (&bob, party_item (&large, SEVEN + 1, 6, 7), NULL));
}

static void test_services_seating__a_hold_counts_until_it_expires (void **state)
{
    (void) state;
    struct id table = table_offer (6, 9), id;
    struct reserve_item item = party_item (&table, SEVEN, 6, 4);
    set_pacing (5);
    assert_ok (world_reserve (w, &alice, RESERVE_MODE_HOLD, &item, 1, &id));
    assert_cannot (book (&bob, item, NULL), "SOLD_OUT");
    struct reserve_item more = party_item (&table, SEVEN, 6, 6);
    struct reserve_confirm_request confirm = {.reservation = id, .has_items = true, .items = &more, .items_count = 1};
    assert_cannot (world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &confirm), "TOO_SMALL");
    w->now_ms += 600001;
    assert_ok (book (&bob, item, NULL));
}

static void test_services_seating__the_waiting_list_is_served_when_pacing_allows (void **state)
{
    (void) state;
    struct id small = table_offer (2, 9), large = table_offer (6, 9), booked, first, second;
    struct reserve_item item = party_item (&small, SEVEN + 5 * DAY_SLOTS, 6, 2);
    set_pacing (3);
    assert_ok (book (&alice, party_item (&large, item.first, 6, 3), &booked));
    assert_ok (world_reserve (w, &bob, RESERVE_MODE_WAITLIST, &item, 1, &first));
    assert_ok (world_reserve (w, &alice, RESERVE_MODE_WAITLIST, &item, 1, &second));
    assert_int_equal (world_reservation (w, &first).stage, RESERVE_STAGE_WAITING);
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &booked)); /* at a table of another size */
    assert_int_equal (world_reservation (w, &first).stage, RESERVE_STAGE_HELD);
    assert_int_equal (world_reservation (w, &second).stage, RESERVE_STAGE_WAITING);
    set_pacing (4);
    assert_int_equal (world_reservation (w, &second).stage, RESERVE_STAGE_HELD);
}

static void test_services_seating__pacing_follows_a_change_of_the_offer (void **state)
{
    (void) state;
    struct id table = table_offer (4, 9), other = table_offer (4, 9);
    set_pacing (6);
    assert_ok (book (&alice, party_item (&other, SEVEN, 6, 0), NULL));
    struct patch_offer_request patch = {.offer = other, .has_people = true, .people = 5};
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch));
    assert_obstacle (find_table (&bob, 2, SEVEN * SLOT_MS), "SOLD_OUT");
    patch = (struct patch_offer_request){.offer = other, .has_kind = true, .kind = OFFER_KIND_SPORT};
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch));
    assert_ok (book (&bob, party_item (&table, SEVEN, 6, 2), NULL));
}

static void test_services_seating__an_early_party_takes_a_table_at_its_price_until_that_is_undone (void **state)
{
    (void) state;
    struct put_offer_request request = table_request (4, 1);
    struct offer_price dearer = {.price_minor = 900, .has_last = true, .last = NOW + 5};
    request.price_minor = 100;
    request.has_prices = true;
    request.prices = &dearer;
    request.prices_count = 1;
    struct id table = world_put_offer (w, &request), id, other;
    assert_ok (book (&alice, party_item (&table, NOW + 4, 6, 2), &id));
    assert_ok (book (&bob, party_item (&table, NOW, 2, 2), &other));
    assert_cannot (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &id), "SOLD_OUT");
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &host, &other));
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &id));
    struct reservation seated = world_reservation (w, &id);
    assert_int_equal (seated.items[0].first, NOW);
    assert_int_equal (seated.items[0].count, 6);
    assert_int_equal (seated.total_minor, 2 * 900 + 4 * 100);
    assert_int_equal (seated.version, 2);
    assert_cannot (book (&bob, party_item (&table, NOW, 2, 2), NULL), "SOLD_OUT");

    assert_ok (book (&bob, party_item (&table, NOW + 6, 2, 2), &other));
    assert_cannot (attend (METHOD_NUMBER_RESERVE_UNDO, &id), "SOLD_OUT");
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &host, &other));
    assert_ok (attend (METHOD_NUMBER_RESERVE_UNDO, &id));
    assert_int_equal (world_reservation (w, &id).items[0].first, NOW + 4);
    assert_int_equal (world_bucket (w, &table, NOW).free, 1);

    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &id)); /* after a move, an undo keeps the time */
    struct reserve_item longer = party_item (&table, NOW, 8, 2);
    assert_ok (world_move (w, &host, &id, &longer, 1));
    assert_ok (attend (METHOD_NUMBER_RESERVE_UNDO, &id));
    assert_int_equal (world_reservation (w, &id).items[0].first, NOW);
}

static void test_services_seating__a_check_in_does_not_bring_a_later_meal_forward (void **state)
{
    (void) state;
    struct put_offer_request request = table_request (4, 1);
    request.kind = OFFER_KIND_SPORT;
    struct id court = world_put_offer (w, &request), table = table_offer (4, 2), id;
    struct reserve_item items[] = {party_item (&table, NOW + 2, 6, 2), party_item (&table, NOW + 30, 6, 2)};
    assert_ok (world_reserve (w, &alice, RESERVE_MODE_BOOK, items, 2, &id));
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &id));
    assert_int_equal (world_reservation (w, &id).items[0].first, NOW);
    assert_int_equal (world_reservation (w, &id).items[1].first, NOW + 30);

    items[0].offer = court;
    assert_ok (world_reserve (w, &alice, RESERVE_MODE_BOOK, items, 2, &id));
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &id));
    assert_int_equal (world_reservation (w, &id).items[0].first, NOW + 2);
    assert_int_equal (world_reservation (w, &id).items[1].first, NOW + 30);
}

static void test_services_seating__the_default_stay_is_at_least_the_minimum (void **state)
{
    (void) state;
    struct put_offer_request request = table_request (4, 1);
    request.has_policy = true;
    request.policy = (struct policy){.has_least_buckets = true, .least_buckets = 8};
    struct id table = world_put_offer (w, &request);
    set_turn_times ();
    assert_cannot (book (&alice, party_item (&table, SEVEN, 6, 2), NULL), "TOO_SHORT");
    struct avail_search_request search = {
        .from = TOMORROW, .has_from_minute = true, .from_minute = 1140, .has_people = true, .people = 2};
    struct avail_search_reply results;
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_SEARCH, &alice, &search));
    world_reply (w, &avail_search_reply_type, &results);
    assert_int_equal (results.results_count, 1);
    struct avail_find_table_reply found = find_table (&alice, 2, SEVEN * SLOT_MS);
    assert_int_equal (found.table.item.count, 8);
    assert_ok (book (&alice, found.table.item, NULL));
}

static void test_services_seating__the_last_party_arrives_before_the_last_orders (void **state)
{
    (void) state;
    struct id table = table_offer (4, 3);
    assert_ok (change_restaurant ((struct patch_provider_request){.has_opening = true,
        .opening = {.has_times = true,
            .times = &(struct opening_time){.from_minute = 1080, .to_minute = 1320},
            .times_count = 1},
        .has_seating = true,
        .seating = {.has_last_seating_minutes = true, .last_seating_minutes = 90}}));
    assert_ok (book (&alice, party_item (&table, SEVEN + 6, 6, 2), NULL));
    assert_cannot (book (&alice, party_item (&table, SEVEN + 7, 6, 2), NULL), "SHUT");
    assert_ok (book (&host, party_item (&table, SEVEN + 7, 6, 2), NULL));
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, restaurant_setup, restaurant_teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_seating__without_turn_times_a_stay_has_at_most_twelve_hours),
        TEST (test_services_seating__the_turn_time_follows_the_size_of_the_party),
        TEST (test_services_seating__several_items_or_a_move_give_no_longer_stay),
        TEST (test_services_seating__a_party_that_leaves_frees_its_table_at_once),
        TEST (test_services_seating__a_party_that_was_seated_early_can_leave_early),
        TEST (test_services_seating__pacing_counts_all_tables_and_binds_only_customers),
        TEST (test_services_seating__a_customer_books_no_more_tables_than_guests),
        TEST (test_services_seating__a_hold_counts_until_it_expires),
        TEST (test_services_seating__the_waiting_list_is_served_when_pacing_allows),
        TEST (test_services_seating__pacing_follows_a_change_of_the_offer),
        TEST (test_services_seating__an_early_party_takes_a_table_at_its_price_until_that_is_undone),
        TEST (test_services_seating__a_check_in_does_not_bring_a_later_meal_forward),
        TEST (test_services_seating__the_default_stay_is_at_least_the_minimum),
        TEST (test_services_seating__the_last_party_arrives_before_the_last_orders),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
