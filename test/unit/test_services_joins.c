/* Named tables: sizes, combinations, tables that are kept for walk-ins, seating, and covers. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/joins_world.h"

/* ---- combinations */

static void test_services_joins__the_smallest_table_comes_first_and_then_the_fewest (void **state)
{
    (void) state;
    struct id id;
    assert_obstacle (find_table (&alice, 5, SEVEN * SLOT_MS), "TOO_SMALL");
    assert_cannot (book (&alice, party_item (&twos, SEVEN, 6, 3), NULL), "TOO_SMALL");
    assert_ok (combine ("12"));
    assert_string_equal (reserve_table (4, &id), "A");
    assert_string_equal (reserve_table (3, &id), "B");
    assert_string_equal (reserve_table (4, &id), "12");
    assert_int_equal (world_bucket (w, &twos, SEVEN).free, 0);
    assert_obstacle (find_table (&bob, 1, SEVEN * SLOT_MS), "SOLD_OUT");
    assert_cannot (book (&bob, party_item (&twos, SEVEN, 6, 1), NULL), "SOLD_OUT");

    struct reserve_item fewer = party_item (&twos, SEVEN, 6, 2);
    assert_ok (world_move (w, &alice, &id, &fewer, 1));
    assert_string_equal (tables_of (&id), "1");
    assert_string_equal (reserve_table (2, &id), "2");
}

static void test_services_joins__a_combination_takes_tables_of_other_offers (void **state)
{
    (void) state;
    struct id small, large, other;
    assert_ok (combine ("AB"));
    assert_ok (combine ("1A"));
    assert_string_equal (reserve_table (2, &small), "1");
    assert_string_equal (reserve_table (6, &large), "1A"); /* six seats are better than eight */
    assert_string_equal (tables_of (&small), "2");
    assert_string_equal (reserve_table (4, &other), "B");
    assert_int_equal (world_bucket (w, &twos, SEVEN).free + world_bucket (w, &fours, SEVEN).free, 0);
    assert_obstacle (find_table (&bob, 6, SEVEN * SLOT_MS), "SOLD_OUT");

    struct units_plan_request request = {.provider = restaurant, .has_day = true, .day = TOMORROW};
    struct units_plan_reply plan;
    assert_ok (world_read (w, METHOD_NUMBER_UNITS_PLAN, &host, &request));
    world_reply (w, &units_plan_reply_type, &plan);
    assert_int_equal (plan.stays_count, 4);
    assert_int_equal (plan.stays[0].people + plan.stays[2].people, 12);

    struct reserve_item item = world_reservation (w, &large).items[0];
    item.first += 4;
    assert_ok (world_move (w, &alice, &large, &item, 1));
    assert_string_equal (tables_of (&large), "1A");
    assert_ok (book (&bob, party_item (&twos, SEVEN, 4, 2), NULL));
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &large));
    assert_int_equal (world_bucket (w, &twos, SEVEN + 8).free + world_bucket (w, &fours, SEVEN + 8).free, 4);
}

static void test_services_joins__a_closed_offer_lends_no_table (void **state)
{
    (void) state;
    struct adjust_capacity_request none = {.offer = twos, .has_first = true, .first = SEVEN + 2};
    struct set_offer_state_request pause = {.offer = twos, .state = OFFER_STATE_PAUSED};
    assert_ok (combine ("1A"));
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &owner, &none));
    assert_cannot (book (&alice, party_item (&fours, SEVEN, 6, 6), NULL), "SOLD_OUT");
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &owner, &pause));
    assert_cannot (book (&alice, party_item (&fours, SEVEN + 8, 6, 6), NULL), "TOO_SMALL");
}

static void test_services_joins__a_large_party_waits_for_a_table_of_another_offer (void **state)
{
    (void) state;
    struct id first, second, waiting;
    struct reserve_item item = party_item (&fours, SEVEN, 6, 6);
    assert_ok (combine ("1A"));
    assert_string_equal (reserve_table (2, &first), "1");
    assert_string_equal (reserve_table (2, &second), "2");
    assert_ok (world_reserve (w, &bob, RESERVE_MODE_WAITLIST, &item, 1, &waiting));
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_WAITING);
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &second));
    assert_string_equal (tables_of (&waiting), "1A");
    w->now_ms += 3600001;
    assert_true (world_tick (w));
    assert_int_equal (world_bucket (w, &twos, SEVEN).free, 1);
}

static void test_services_joins__bad_combinations_are_refused (void **state)
{
    (void) state;
    struct put_offer_request slower = table_request (2, 0);
    struct tables_combinations_reply list;
    slower.slot_minutes = 30;
    struct id terrace = world_put_offer (w, &slower);
    add_table (&terrace, "T", (struct new_unit){0});
    assert_refused (combine ("1X"), STATUS_NOT_FOUND, "NO_UNIT");
    assert_invalid (combine ("11"), "BAD_UNIT");
    assert_invalid (combine ("1T"), "BAD_UNIT");
    assert_invalid (
        combine_with ("12", (struct tables_combine_request){.has_least_people = true, .least_people = 5}), "BAD_UNIT");
    struct tables_separate_request separate = {.provider = restaurant, .tables = names_of ("21"), .tables_count = 2};
    assert_refused (
        world_call (w, METHOD_NUMBER_TABLES_SEPARATE, &owner, &separate), STATUS_NOT_FOUND, "NO_COMBINATION");

    assert_ok (combine ("AB"));
    assert_ok (combine ("12"));
    assert_ok (combine_with ("BA", (struct tables_combine_request){.has_most_people = true, .most_people = 6}));
    world_reply (w, &tables_combinations_reply_type, &list);
    assert_int_equal (list.combinations_count, 2);
    assert_int_equal (list.combinations[1].least_people, 5);
    assert_int_equal (list.combinations[1].most_people, 6);
    struct units_remove_request remove = {.provider = restaurant, .unit = BYTES_LITERAL ("B")};
    assert_ok (world_call (w, METHOD_NUMBER_UNITS_REMOVE, &owner, &remove));
    assert_obstacle (find_table (&alice, 6, SEVEN * SLOT_MS), "TOO_SMALL");
    separate.tables = names_of ("21");
    assert_ok (world_call (w, METHOD_NUMBER_TABLES_SEPARATE, &owner, &separate));
    world_reply (w, &tables_combinations_reply_type, &list);
    assert_int_equal (list.combinations_count, 0);
}

static void test_services_joins__a_provider_has_at_most_a_hundred_combinations (void **state)
{
    (void) state;
    static const char letters[] = "abcdefghijklmno";
    size_t count = 0;
    for (size_t i = 0; letters[i] != '\0'; i++)
        add_table (&twos, (char[]){letters[i], '\0'}, (struct new_unit){0});
    for (size_t i = 0; letters[i] != '\0'; i++)
        for (size_t k = 0; k < i; k++)
            assert_int_equal (
                combine ((char[]){letters[i], letters[k], '\0'}), count++ < 100 ? STATUS_OK : STATUS_INVALID_ARGUMENT);
    assert_string_equal (w->reply.reason, "TOO_MANY");
}

/* ---- walk-ins */

static void test_services_joins__a_kept_table_is_only_for_walk_ins (void **state)
{
    (void) state;
    struct id id;
    add_table (&twos, "W", (struct new_unit){.has_walk_in = true, .walk_in = true});
    assert_int_equal (world_bucket (w, &twos, NOW).free, 2);
    assert_ok (seat (2, "", &id));
    assert_string_equal (tables_of (&id), "W");
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_OUT, &id));
    assert_ok (book (&alice, party_item (&twos, NOW, 6, 2), NULL));
    assert_ok (book (&alice, party_item (&twos, NOW, 6, 2), NULL));
    assert_cannot (book (&alice, party_item (&twos, NOW, 6, 2), NULL), "SOLD_OUT");
    assert_obstacle (find_table (&alice, 2, NOW * SLOT_MS), "SOLD_OUT");
    assert_true (find_table (&host, 2, NOW * SLOT_MS).has_table);

    struct avail_list_free_request list = {.offer = twos, .has_limit = true, .limit = 7};
    struct avail_list_free_reply listed;
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_LIST_FREE, &alice, &list));
    world_reply (w, &avail_list_free_reply_type, &listed);
    assert_int_equal (listed.buckets[0], NOW + 6);
    struct avail_find_common_request find = {.offers = &twos, .offers_count = 1};
    struct avail_find_common_reply common;
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_FIND_COMMON, &alice, &find));
    world_reply (w, &avail_find_common_reply_type, &common);
    assert_int_equal (common.first, NOW + 6);
}

static void test_services_joins__a_walk_in_is_booked_and_checked_in_at_once (void **state)
{
    (void) state;
    struct id later, id, refused;
    set_turn_times ();
    set_pacing (2);
    w->now_ms = NOW * SLOT_MS + SLOT_MS + 60000;
    assert_ok (book (&alice, party_item (&twos, NOW + 4, 6, 2), &later));
    assert_ok (seat (3, "1", &id)); /* with a third chair */
    struct reservation seated = world_reservation (w, &id);
    assert_int_equal (seated.stage, RESERVE_STAGE_CHECKED_IN);
    assert_int_equal (seated.items[0].first, NOW + 1);
    assert_int_equal (seated.items[0].count, 9);
    assert_false (id_equal (&seated.customer, &host.id));
    assert_string_equal (tables_of (&later), "2");
    assert_cannot (seat (2, "2", &refused), "UNIT_TAKEN");
    assert_cannot (seat (2, "", &refused), "SOLD_OUT");
    assert_cannot (seat (9, "", &refused), "TOO_SMALL");
    assert_refused (seat (2, "X", &refused), STATUS_NOT_FOUND, "NO_UNIT");

    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_OUT, &id));
    assert_ok (seat (9, "AB1", &id)); /* not a listed combination */
    assert_string_equal (tables_of (&id), "1AB");
    struct tables_seat_request request = {.reservation = world_id (w), .provider = restaurant, .people = 1};
    assert_refused (world_call (w, METHOD_NUMBER_TABLES_SEAT, &alice, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
}

static void test_services_joins__the_host_joins_tables_during_a_meal (void **state)
{
    (void) state;
    struct id id, earlier, next;
    assert_ok (seat (2, "1", &earlier));
    assert_ok (seat (4, "A", &id));
    w->now_ms += 2 * SLOT_MS;
    assert_cannot (assign (&id, "A1"), "UNIT_TAKEN");
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_OUT, &earlier));
    assert_ok (assign (&id, "A1"));
    assert_string_equal (tables_of (&id), "1A");
    struct reserve_item longer = party_item (&fours, NOW, 12, 6);
    assert_ok (world_move (w, &host, &id, &longer, 1));
    assert_int_equal (world_bucket (w, &twos, NOW + 11).free, 1);

    w->now_ms += SLOT_MS;
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_OUT, &id));
    assert_ok (seat (2, "1", &next));
    assert_cannot (attend (METHOD_NUMBER_RESERVE_UNDO, &id), "SOLD_OUT");
    assert_ok (assign (&next, "2"));
    assert_ok (attend (METHOD_NUMBER_RESERVE_UNDO, &id));
    assert_ok (assign (&id, "B"));
    assert_string_equal (tables_of (&id), "B");
    assert_int_equal (world_bucket (w, &twos, NOW + 11).free, 2);
}

static void test_services_joins__covers_count_each_quarter_hour (void **state)
{
    (void) state;
    struct id id, unnamed = table_offer (8, 5);
    struct reserve_item held = party_item (&unnamed, SEVEN + 1, 4, 7);
    assert_ok (combine ("1A"));
    assert_string_equal (reserve_table (6, &id), "1A");
    assert_ok (book (&bob, party_item (&unnamed, SEVEN, 2, 5), &id));
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &bob, &id));
    assert_ok (world_reserve (w, &bob, RESERVE_MODE_HOLD, &held, 1, NULL));
    assert_ok (book (&bob, party_item (&unnamed, TOMORROW * DAY_SLOTS - 2, 4, 3), NULL));
    struct tables_covers_request request = {.provider = restaurant, .has_day = true, .day = TOMORROW};
    struct tables_covers_reply reply;
    assert_ok (world_read (w, METHOD_NUMBER_TABLES_COVERS, &host, &request));
    world_reply (w, &tables_covers_reply_type, &reply);
    assert_int_equal (reply.covers, 13);
    assert_int_equal (reply.quarters_count, DAY_SLOTS);
    assert_int_equal (reply.quarters[76].at_ms, SEVEN * SLOT_MS);
    static const uint64_t expected[][3] = {{1, 0, 3}, {2, 0, 0}, {76, 6, 6}, {77, 7, 13}, {81, 0, 6}, {82, 0, 0}};
    for (size_t i = 0; i < sizeof expected / sizeof *expected; i++) {
        assert_int_equal (reply.quarters[expected[i][0]].arriving, expected[i][1]);
        assert_int_equal (reply.quarters[expected[i][0]].seated, expected[i][2]);
    }
    assert_refused (world_read (w, METHOD_NUMBER_TABLES_COVERS, &bob, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
}

/* ---- all rules together */

static void test_services_joins__the_search_finds_a_table_exactly_when_one_can_be_booked (void **state)
{
    (void) state;
    struct id booked[300];
    size_t count = 0, refused = 0, joined = 0;
    uint64_t random = 1;
    add_table (&twos, "3", (struct new_unit){.has_walk_in = true, .walk_in = true});
    add_table (&fours, "C", (struct new_unit){.has_most_people = true, .most_people = 5});
    static const char *const combinations[] = {"12", "1A", "2B", "AB", "3C", "12C"};
    for (size_t i = 0; i < sizeof combinations / sizeof *combinations; i++)
        assert_ok (combine (combinations[i]));
    set_turn_times ();
    set_pacing (10);
    for (size_t round = 0; round < sizeof booked / sizeof *booked; round++) {
        random = random * UINT64_C (6364136223846793005) + 1442695040888963407;
        uint64_t people = 1 + (random >> 20) % 9, at = SEVEN + (random >> 30) % 16;
        struct avail_find_table_reply found = find_table (&alice, people, at * SLOT_MS);
        if (found.has_table) {
            assert_ok (book (&alice, found.table.item, &booked[count]));
            joined += strlen (tables_of (&booked[count++])) > 1;
            continue;
        }
        refused++;
        assert_int_not_equal (book (&alice, party_item (&twos, at, found.minutes / 15, people), NULL), STATUS_OK);
        assert_int_not_equal (book (&alice, party_item (&fours, at, found.minutes / 15, people), NULL), STATUS_OK);
        if (count > 0 && random >> 63 != 0) {
            size_t leaving = (random >> 40) % count;
            assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &booked[leaving]));
            booked[leaving] = booked[--count];
        }
    }
    assert_true (refused > 50 && joined > 20);
}

/* ---- overbooking, and changes to the offers */

static void test_services_joins__an_offer_that_lends_a_table_keeps_its_slots (void **state)
{
    (void) state;
    struct id id;
    struct patch_offer_request half_hours = {.has_slot_minutes = true,
        .slot_minutes = 30,
        .has_first_bucket = true,
        .first_bucket = NOW / 2,
        .has_last_bucket = true,
        .last_bucket = NOW / 2 + 1000};
    assert_ok (combine ("1A"));
    assert_ok (book (&alice, party_item (&fours, SEVEN, 6, 6), &id));
    assert_cannot (change_offer (&twos, half_hours), "IN_USE");
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &id));
    assert_ok (change_offer (&twos, half_hours));
}

static void test_services_joins__a_lent_table_has_no_lock_of_its_own (void **state)
{
    (void) state;
    struct units_lock_request lock = {.has_stay = true, .stay = 2};
    assert_ok (combine ("1A"));
    assert_ok (book (&alice, party_item (&fours, SEVEN, 6, 6), &lock.reservation));
    assert_refused (world_call (w, METHOD_NUMBER_UNITS_LOCK, &host, &lock), STATUS_NOT_FOUND, "NO_STAY");
    lock.stay = 1;
    assert_ok (world_call (w, METHOD_NUMBER_UNITS_LOCK, &host, &lock));
}

static void test_services_joins__a_party_that_has_begun_extends_at_the_same_tables (void **state)
{
    (void) state;
    struct id id;
    struct reserve_item item = party_item (&fours, SEVEN, 4, 6);
    assert_ok (combine ("2B"));
    assert_ok (book (&alice, item, &id));
    assert_ok (combine ("1A"));
    struct id next;
    assert_ok (book (&bob, party_item (&twos, SEVEN + 4, 4, 2), &next));
    assert_ok (assign (&next, "2"));
    w->now_ms = (SEVEN + 1) * SLOT_MS;
    item.count = 6;
    assert_cannot (world_move (w, &host, &id, &item, 1), "SOLD_OUT");
    assert_ok (assign (&next, "1"));
    assert_ok (world_move (w, &host, &id, &item, 1));
    assert_string_equal (tables_of (&id), "2B");
}

static void test_services_joins__a_no_show_frees_its_table_and_gets_another_if_it_comes (void **state)
{
    (void) state;
    for (uint64_t late = 0; late <= 2; late++) {
        struct id absent, first, second;
        uint64_t now = w->now_ms / SLOT_MS;
        assert_ok (book (&alice, party_item (&twos, now, 6, 2), &absent));
        assert_string_equal (tables_of (&absent), "1");
        w->now_ms += late * SLOT_MS;
        assert_ok (attend (METHOD_NUMBER_RESERVE_NO_SHOW, &absent));
        assert_ok (seat (2, "1", &first));
        assert_ok (seat (2, "", &second));
        assert_cannot (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &absent), "SOLD_OUT");
        assert_cannot (attend (METHOD_NUMBER_RESERVE_UNDO, &absent), "SOLD_OUT");
        assert_int_equal (world_reservation (w, &absent).stage, RESERVE_STAGE_NO_SHOW);
        assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_OUT, &second));
        assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &absent));
        assert_string_equal (tables_of (&absent), "2");
        w->now_ms += 12 * SLOT_MS;
    }
}

static void test_services_joins__a_no_show_frees_joined_tables_and_can_be_cancelled (void **state)
{
    (void) state;
    struct id absent, other;
    assert_ok (combine ("1A"));
    assert_ok (book (&alice, party_item (&fours, NOW, 6, 6), &absent));
    w->now_ms += SLOT_MS;
    assert_ok (attend (METHOD_NUMBER_RESERVE_NO_SHOW, &absent));
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &absent));
    assert_string_equal (tables_of (&absent), "1A");
    assert_ok (attend (METHOD_NUMBER_RESERVE_UNDO, &absent));
    assert_ok (attend (METHOD_NUMBER_RESERVE_NO_SHOW, &absent));
    assert_ok (seat (6, "", &other));
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &host, &absent));
    assert_int_equal (world_bucket (w, &fours, NOW).confirmed, 0);
    assert_string_equal (tables_of (&other), "1A");
}

static void test_services_joins__an_early_party_gets_a_table_that_is_free_now (void **state)
{
    (void) state;
    struct id early, other;
    assert_ok (book (&alice, party_item (&twos, NOW + 4, 6, 2), &early));
    assert_string_equal (tables_of (&early), "1");
    assert_ok (book (&bob, party_item (&twos, NOW, 2, 2), &other));
    assert_ok (assign (&other, "1"));
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &other));
    assert_ok (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &early));
    assert_string_equal (tables_of (&early), "2");
    assert_cannot (seat (2, "2", &other), "UNIT_TAKEN");
    assert_ok (attend (METHOD_NUMBER_RESERVE_UNDO, &early));
    assert_int_equal (world_reservation (w, &early).assignments[0].first, NOW + 4);
    assert_ok (seat (2, "2", &other));
}

static void test_services_joins__a_party_that_outgrows_its_table_lacks_seats (void **state)
{
    (void) state;
    struct id id;
    assert_ok (seat (2, "1", &id));
    assert_false (world_reservation (w, &id).assignments[0].has_missing_seats);
    struct reserve_item item = world_reservation (w, &id).items[0];
    item.people = 5;
    assert_ok (world_move (w, &host, &id, &item, 1));
    assert_int_equal (world_reservation (w, &id).assignments[0].missing_seats, 3);
    assert_ok (assign (&id, "12"));
    assert_int_equal (world_reservation (w, &id).assignments[0].missing_seats, 1);
    assert_ok (combine_with ("12", (struct tables_combine_request){.has_most_people = true, .most_people = 5}));
    assert_false (world_reservation (w, &id).assignments[0].has_missing_seats);
    assert_ok (assign (&id, "1A"));
    assert_false (world_reservation (w, &id).assignments[0].has_missing_seats);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, restaurant_teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_joins__the_smallest_table_comes_first_and_then_the_fewest),
        TEST (test_services_joins__a_combination_takes_tables_of_other_offers),
        TEST (test_services_joins__a_closed_offer_lends_no_table),
        TEST (test_services_joins__a_large_party_waits_for_a_table_of_another_offer),
        TEST (test_services_joins__bad_combinations_are_refused),
        TEST (test_services_joins__a_provider_has_at_most_a_hundred_combinations),
        TEST (test_services_joins__a_kept_table_is_only_for_walk_ins),
        TEST (test_services_joins__a_walk_in_is_booked_and_checked_in_at_once),
        TEST (test_services_joins__the_host_joins_tables_during_a_meal),
        TEST (test_services_joins__a_no_show_frees_its_table_and_gets_another_if_it_comes),
        TEST (test_services_joins__a_no_show_frees_joined_tables_and_can_be_cancelled),
        TEST (test_services_joins__covers_count_each_quarter_hour),
        TEST (test_services_joins__the_search_finds_a_table_exactly_when_one_can_be_booked),
        TEST (test_services_joins__an_offer_that_lends_a_table_keeps_its_slots),
        TEST (test_services_joins__a_lent_table_has_no_lock_of_its_own),
        TEST (test_services_joins__a_party_that_has_begun_extends_at_the_same_tables),
        TEST (test_services_joins__an_early_party_gets_a_table_that_is_free_now),
        TEST (test_services_joins__a_party_that_outgrows_its_table_lacks_seats),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
