/* How an offer with named units may be changed, which stays a sale leaves alone, and how much work one call can cause. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/order.h"
#include "test/support/desk_cost.h"
#include "test/support/units_rig.h"

#define REFUSED STATUS_FAILED_PRECONDITION

/* Rooms A and B, and the suite S. */
static int setup (void **state)
{
    (void) state;
    setup_under (RULES_NEWEST, 5);
    return add_units (&room, "AB") != STATUS_OK || add_units (&suite, "S") != STATUS_OK;
}

static enum status patch (const struct id *offer, struct patch_offer_request request)
{
    request.offer = *offer;
    return world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &request);
}

static enum status end_at (const struct id *offer, uint64_t last)
{
    return patch (offer, (struct patch_offer_request){.has_last_bucket = true, .last_bucket = last});
}

static void test_units_offers__an_upgraded_stay_keeps_the_range_of_both_offers (void **state)
{
    (void) state;
    struct id guest = book (&alice, &room, today + 5, 1);
    assert_int_equal (assign (&guest, "S"), STATUS_OK);
    assert_refused (end_at (&room, today + 4), REFUSED, "BELOW_COMMITTED");
    assert_refused (end_at (&suite, today + 4), REFUSED, "BELOW_COMMITTED");
    assert_int_equal (end_at (&room, today + 5), STATUS_OK);
    assert_int_equal (patch (&room, (struct patch_offer_request){.has_capacity = true, .capacity = 0}), STATUS_OK);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &guest), STATUS_OK);
    assert_int_equal (end_at (&room, today + 4), STATUS_OK);
}

static enum status change_kind (const struct id *offer, uint64_t kind)
{
    return patch (offer, (struct patch_offer_request){.has_kind = true, .kind = kind});
}

static enum status order_one (const struct id *offer)
{
    struct order_line line = {.offer = *offer, .quantity = 1};
    struct order_place_request request = {.order = world_id (w), .provider = hotel, .lines = &line, .lines_count = 1};
    return world_call (w, METHOD_NUMBER_ORDER_PLACE, &alice, &request);
}

static void test_units_offers__an_offer_becomes_a_dish_only_after_its_last_unit_is_removed (void **state)
{
    (void) state;
    struct id hamper = world_offer (w, &hotel, 1);
    struct units_remove_request remove = {.provider = hotel, .unit = BYTES_LITERAL ("H")};
    assert_int_equal (add_units (&hamper, "H"), STATUS_OK);
    assert_refused (change_kind (&hamper, OFFER_KIND_DISH), REFUSED, "IN_USE");
    assert_refused (change_kind (&hamper, OFFER_KIND_QUOTA), REFUSED, "IN_USE");
    assert_refused (order_one (&hamper), REFUSED, "BOOKING_ONLY");
    assert_int_equal (world_call (w, METHOD_NUMBER_UNITS_REMOVE, &admin, &remove), STATUS_OK);
    assert_int_equal (change_kind (&hamper, OFFER_KIND_DISH), STATUS_OK);
    assert_int_equal (order_one (&hamper), STATUS_OK);
}

/* ---- stays that have begun without a check-in */

static struct id stay_in (const char *unit, uint64_t first, uint64_t count, bool locked)
{
    struct id id = book (&desk, &room, first, count);
    assert_int_equal (assign_with (&id, unit, locked, false), STATUS_OK);
    return id;
}

static void test_units_offers__a_stay_that_has_begun_extends_only_in_its_room (void **state)
{
    (void) state;
    struct id guest = stay_in ("A", today, 2, false), next = stay_in ("A", today + 2, 2, true);
    w->now_ms += 2 * DAY_MS - HOUR_MS - w->now_ms % DAY_MS;
    assert_refused (move (&desk, &guest, &room, today, 3), REFUSED, "SOLD_OUT");
    assert_int_equal (assign_with (&next, "A", false, false), STATUS_OK);
    assert_int_equal (move (&desk, &guest, &room, today, 3), STATUS_OK);
    assert_int_equal (unit_of (&guest), 'A');
    assert_int_equal (unit_of (&next), 'B');
}

static void test_units_offers__a_block_that_is_dated_back_moves_no_stay_that_has_begun (void **state)
{
    (void) state;
    struct id guest = stay_in ("A", today - 1, 3, false);
    assert_refused (block (&room, "A", today - 2, 4), REFUSED, "UNIT_TAKEN");
    assert_int_equal (unit_of (&guest), 'A');
}

/* ---- the work of one call */

static struct state_ops counted_ops;

static void count_rows (void)
{
    counted_ops = *w->state.ops;
    counted_ops.get = counted_get;
    counted_ops.scan = counted_scan;
    w->state.ops = &counted_ops;
    w->unchecked = true;
    rows_read = 0;
}

static void test_units_offers__a_long_stay_reads_its_bitmaps_once_for_all_units (void **state)
{
    (void) state;
    enum { ITEMS = 4, STAYS = 5, PAGES = ITEMS * 366 / 32 + 2 };
    struct id lockers = hours (&hotel, 1);
    struct reserve_item items[ITEMS];
    assert_int_equal (add_units (&lockers, "abcdefghijklmnopqrstuvwxyz0123456789"), STATUS_OK);
    for (uint64_t i = 0; i < ITEMS; i++)
        items[i] = world_item (&lockers, (today + 1) * 24 + i * 366, 366, STAYS);
    count_rows ();
    (void) book_items (&alice, items, ITEMS);
    assert_in_range (rows_read, PAGES, 5 * STAYS * PAGES);
}

static void test_units_offers__a_long_menu_does_not_slow_the_changes_to_paced_tables (void **state)
{
    (void) state;
    enum { DISHES = 300, PARTIES = 10 };
    struct id tables = hours (&hotel, PARTIES), party = {{0}};
    struct patch_provider_request pacing = {
        .provider = hotel, .has_seating = true, .seating = {.has_pacing = true, .pacing = 50}};
    assert_int_equal (change_kind (&tables, OFFER_KIND_TABLE), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &admin, &pacing), STATUS_OK);
    count_rows ();
    for (int i = 0; i < DISHES; i++)
        (void) world_offer (w, &hotel, 1);
    for (int i = 0; i < PARTIES; i++)
        party = book (&alice, &tables, (today + 1) * 24 + 19, 1);
    rows_read = 0;
    assert_int_equal (world_resolve (w, CANCEL, &alice, &party), STATUS_OK);
    assert_in_range (rows_read, 1, DISHES);
    rows_read = 0;
    assert_int_equal (change_kind (&tables, OFFER_KIND_ROOM), STATUS_OK);
    assert_in_range (rows_read, PARTIES, DISHES);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_units_offers__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (an_upgraded_stay_keeps_the_range_of_both_offers),
        TEST (an_offer_becomes_a_dish_only_after_its_last_unit_is_removed),
        TEST (a_stay_that_has_begun_extends_only_in_its_room),
        TEST (a_block_that_is_dated_back_moves_no_stay_that_has_begun),
        TEST (a_long_stay_reads_its_bitmaps_once_for_all_units),
        TEST (a_long_menu_does_not_slow_the_changes_to_paced_tables),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
