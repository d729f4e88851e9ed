/* Named tables in an offer that allows overbooking. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/joins_world.h"

static void allow_overbooking (const struct id *offer, uint64_t parties)
{
    assert_ok (change_offer (offer,
        (struct patch_offer_request){.has_policy = true, .policy = {.has_overbooking = true, .overbooking = parties}}));
}

static void test_services_joins__kept_tables_do_not_add_to_the_overbooking (void **state)
{
    (void) state;
    struct id id;
    add_table (&twos, "V", (struct new_unit){.has_walk_in = true, .walk_in = true});
    add_table (&twos, "W", (struct new_unit){.has_walk_in = true, .walk_in = true});
    allow_overbooking (&twos, 1);
    for (uint64_t left = 3; left > 0; left--) {
        assert_int_equal (world_bucket (w, &twos, NOW + 1).free, left);
        assert_ok (book (&alice, party_item (&twos, NOW + 1, 4, 2), &id));
    }
    assert_string_equal (tables_of (&id), "");
    assert_cannot (book (&alice, party_item (&twos, NOW + 1, 4, 2), NULL), "SOLD_OUT");
    assert_ok (seat (2, "", &id));
    assert_ok (seat (2, "", &id));
}

static void test_services_joins__joined_tables_do_not_add_to_the_overbooking (void **state)
{
    (void) state;
    struct id id;
    struct reserve_item couples = party_item (&twos, SEVEN, 6, 4);
    assert_ok (combine ("1A"));
    assert_ok (combine ("2B"));
    allow_overbooking (&twos, 2);
    for (int i = 0; i < 2; i++)
        assert_ok (book (&alice, party_item (&fours, SEVEN, 6, 6), NULL));
    couples.has_quantity = true;
    couples.quantity = couples.people = 3;
    assert_cannot (book (&alice, couples, NULL), "SOLD_OUT");
    couples.quantity = 2;
    assert_ok (book (&alice, couples, &id));
    assert_int_equal (world_bucket (w, &twos, SEVEN).free, 0);
    assert_cannot (book (&bob, party_item (&twos, SEVEN + 5, 2, 2), NULL), "SOLD_OUT");
    couples.quantity = 1;
    couples.people = 2;
    assert_ok (world_move (w, &alice, &id, &couples, 1));
    assert_int_equal (world_bucket (w, &twos, SEVEN).free, 1);
    assert_ok (book (&bob, party_item (&twos, SEVEN + 5, 2, 2), NULL));
    couples.count = 7;
    assert_ok (world_move (w, &host, &id, &couples, 1)); /* it does not count against itself */
}

static void test_services_joins__tables_that_are_free_for_a_while_do_not_add_to_the_overbooking (void **state)
{
    (void) state;
    assert_ok (combine ("12"));
    allow_overbooking (&twos, 1);
    assert_ok (book (&alice, party_item (&twos, SEVEN, 2, 4), NULL));
    assert_ok (book (&alice, party_item (&twos, SEVEN + 4, 2, 4), NULL));
    assert_ok (book (&alice, party_item (&twos, SEVEN, 4, 2), NULL));
    /* Both tables are free between the two parties of four, but a third one can still take them. */
    assert_cannot (book (&alice, party_item (&twos, SEVEN + 2, 4, 2), NULL), "SOLD_OUT");
    assert_ok (book (&alice, party_item (&twos, SEVEN + 2, 2, 4), NULL));
}

static void cancel (const struct id *id)
{
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &host, id));
}

static void test_services_joins__an_overbooked_party_gets_tables_of_several_offers (void **state)
{
    (void) state;
    struct id first, overbooked;
    assert_ok (combine ("AB"));
    assert_ok (combine ("1A"));
    allow_overbooking (&fours, 1);
    assert_ok (book (&alice, party_item (&fours, SEVEN, 6, 6), &first));
    assert_ok (book (&alice, party_item (&fours, SEVEN, 6, 4), NULL));
    assert_ok (book (&bob, party_item (&fours, SEVEN, 6, 6), &overbooked));
    assert_string_equal (tables_of (&overbooked), "");
    cancel (&first);
    assert_string_equal (tables_of (&overbooked), "1A");
    assert_int_equal (world_bucket (w, &twos, SEVEN).free, 1);
}

static void test_services_joins__an_overbooked_party_gets_the_table_that_another_offer_frees (void **state)
{
    (void) state;
    struct id couples[2], fours_party, overbooked;
    assert_ok (combine ("AB"));
    assert_ok (combine ("12A"));
    allow_overbooking (&fours, 1);
    for (size_t i = 0; i < 2; i++)
        assert_ok (book (&alice, party_item (&twos, SEVEN, 6, 2), &couples[i]));
    assert_ok (book (&alice, party_item (&fours, SEVEN, 6, 4), &fours_party));
    assert_ok (book (&alice, party_item (&fours, SEVEN, 6, 4), NULL));
    assert_ok (book (&bob, party_item (&fours, SEVEN, 6, 8), &overbooked));
    assert_string_equal (tables_of (&fours_party), "A");
    cancel (&fours_party);
    cancel (&couples[0]);
    assert_string_equal (tables_of (&overbooked), "");
    assert_string_equal (tables_of (&couples[1]), "2");
    cancel (&couples[1]);
    assert_string_equal (tables_of (&overbooked), "12A");
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, restaurant_teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_joins__kept_tables_do_not_add_to_the_overbooking),
        TEST (test_services_joins__joined_tables_do_not_add_to_the_overbooking),
        TEST (test_services_joins__tables_that_are_free_for_a_while_do_not_add_to_the_overbooking),
        TEST (test_services_joins__an_overbooked_party_gets_tables_of_several_offers),
        TEST (test_services_joins__an_overbooked_party_gets_the_table_that_another_offer_frees),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
