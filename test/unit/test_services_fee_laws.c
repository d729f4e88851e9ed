/* Chains of changes with a fixed discount and agreed prices, against the laws of client/manual/rules/money.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/money_model.h" /* first, because its names would shadow those of the rig */

#include "test/support/account_rig.h"

#define ITEMS(...)                                                                                                     \
    (struct reserve_item[]){__VA_ARGS__}, sizeof ((struct reserve_item[]){__VA_ARGS__}) / sizeof (struct reserve_item)
#define ROOM(id, plan, guests, night, nights)                                                                          \
    .offer = (id), .first = today + 10 + (night), SET (count, nights), SET (adults, guests),                           \
    SET (rate_plan, bytes_text (plan))
#define FLOWERS SET (extras, &(struct extra_choice){.code = BYTES_LITERAL ("flowers")}), .extras_count = 1
#define STEP(charge, amount) ((struct cancel_step){.kind = TERMS_CHARGE_KIND_##charge, .value = (amount)})

static struct id stay;

/* Night 2 has a price of its own. The plan "saver" is 11.00 cheaper. */
static struct id open_room (
    uint64_t price_minor, uint64_t night_2_minor, struct cancel_step usual, struct cancel_step saver)
{
    const struct id id = world_id (w);
    struct extra flowers = {BYTES_LITERAL ("flowers"), BYTES_LITERAL ("Flowers"), 1700, EXTRA_BASIS_STAY};
    struct rate_plan plan = {.code = BYTES_LITERAL ("saver"),
        .name = BYTES_LITERAL ("Saver"),
        SET (amount_minor, -1100),
        .has_terms = true,
        .terms = {SET (cancellation, &saver), .cancellation_count = 1}};
    assert_int_equal (
        CALL (&admin, CATALOG_PUT_OFFER, put_offer, .offer = id, .provider = hotel, .kind = OFFER_KIND_ROOM,
            .name = BYTES_LITERAL ("Room"), .price_minor = price_minor, .currency = BYTES_LITERAL ("GBP"),
            SET (bucket_kind, BUCKET_KIND_NIGHT), .first_bucket = today, .last_bucket = today + 30, .capacity = 100,
            SET (extras, &flowers), .extras_count = 1, SET (rate_plans, &plan), .rate_plans_count = 1,
            .has_occupancy = true, .occupancy = {.base_adults = 1, SET (extra_adult_minor, 3000)}, .has_terms = true,
            .terms = {SET (cancellation, &usual), .cancellation_count = 1}),
        STATUS_OK);
    assert_int_equal (CALL (&admin, CATALOG_SET_DAYS, set_days, .offer = id, .first_day = today + 12,
                          SET (price_minor, night_2_minor)),
        STATUS_OK);
    return id;
}

static void create (bool with_code, struct reserve_item *items, size_t count)
{
    stay = world_id (w);
    assert_int_equal (
        CALL (&admin, CATALOG_PUT_PROMOTION, put_promotion, .provider = hotel, .code = BYTES_LITERAL ("FIFTY"),
            .discount = {SET (amount_minor, 5000), SET (currency, BYTES_LITERAL ("GBP"))}),
        STATUS_OK);
    assert_int_equal (
        CALL (&alice, RESERVE_CREATE, reserve_create, .reservation = stay, .mode = RESERVE_MODE_BOOK, .items = items,
            .items_count = count, .has_promotion_code = with_code, .promotion_code = BYTES_LITERAL ("FIFTY")),
        STATUS_OK);
}

enum mover { GUEST, DESK, DESK_FOR_FREE };

/* Returns what is owed then. */
static uint64_t move_by (enum mover mover, struct reserve_item *items, size_t count)
{
    assert_int_equal (CALL (mover == GUEST ? &alice : &desk, RESERVE_MOVE, reserve_move, .reservation = stay,
                          .items = items, .items_count = count, SET (waive_fee, mover == DESK_FOR_FREE)),
        STATUS_OK);
    return bill (stay).owed_minor;
}

static void test_fee_laws__an_extra_keeps_its_discount_at_another_rate_plan (void **state)
{
    (void) state;
    const struct id large = open_room (20300, 11900, STEP (NIGHTS, 2), STEP (AMOUNT, 2500));
    const struct reserve_item couple = {ROOM (large, "", 2, 0, 1), FLOWERS},
                              single = {ROOM (large, "", 1, 0, 1), FLOWERS};
    for (int is_detour = 0; is_detour < 2; is_detour++) {
        create (true, ITEMS (couple));
        (void) move_by (GUEST, ITEMS (couple, single));
        if (is_detour) {
            (void) move_by (GUEST, ITEMS (single, single));
            (void) move_by (GUEST, ITEMS (single));
        }
        const uint64_t owed = move_by (GUEST, ITEMS ({ROOM (large, "saver", 1, 0, 1), FLOWERS}));
        assert_in_range (owed, 40298, 40302); /* 233 + 203 + 17 - 50 */
    }
}

static void test_fee_laws__giving_up_a_room_beside_an_agreed_one_raises_nothing (void **state)
{
    (void) state;
    const struct id small = open_room (10000, 12700, STEP (PERCENT, 30), STEP (PERCENT, 100)),
                    large = open_room (20300, 11900, STEP (PERCENT, 80), STEP (PERCENT, 100));
    const struct reserve_item kept = {ROOM (small, "saver", 1, 3, 1)};
    create (true, ITEMS (kept));
    (void) move_by (DESK, ITEMS (kept, {ROOM (small, "", 1, 3, 1)}));
    (void) move_by (GUEST, ITEMS (kept, {ROOM (large, "", 1, 3, 1)}));
    (void) move_by (
        DESK, ITEMS ({ROOM (small, "saver", 1, 3, 1), SET (agreed_price_minor, 15000)}, {ROOM (large, "", 1, 2, 1)}));
    (void) move_by (DESK_FOR_FREE, ITEMS (kept));
    const uint64_t with_suite = move_by (GUEST, ITEMS (kept, {ROOM (large, "saver", 1, 3, 1)})),
                   without = move_by (GUEST, ITEMS (kept));
    assert_in_range (without, 15000, with_suite);
}

static void test_fee_laws__giving_up_one_night_leaves_the_fee_of_another (void **state)
{
    (void) state;
    const struct id large = open_room (20300, 11900, STEP (PERCENT, 100), STEP (NIGHTS, 1));
    const struct reserve_item all = {ROOM (large, "", 1, 0, 5)}, agreed = {ROOM (large, "", 1, 0, 4)},
                              late = {ROOM (large, "", 1, 2, 3)};
    create (true, ITEMS (all));
    (void) move_by (DESK_FOR_FREE, ITEMS ({ROOM (large, "", 1, 0, 4), SET (agreed_price_minor, 15000)}, all));
    (void) move_by (
        DESK, ITEMS ({ROOM (large, "", 1, 0, 4), SET (agreed_price_minor, 11000)}, {ROOM (large, "", 1, 0, 1)}, late));
    const uint64_t before = move_by (GUEST, ITEMS (agreed, late, late)),
                   after =
                       move_by (GUEST, ITEMS (agreed, late, {ROOM (large, "", 1, 2, 1)}, {ROOM (large, "", 1, 4, 1)}));
    assert_in_range (after, before - 20300, before + 2);
}

static void test_fee_laws__commitments_choose_their_rooms_as_in_the_model (void **state)
{
    (void) state;
    const struct id rooms[] = {open_room (10000, 12700, STEP (PERCENT, 30), STEP (NIGHTS, 1)),
        open_room (20300, 11900, STEP (PERCENT, 30), STEP (NIGHTS, 1))};
    static const struct model_rate rates[] = {
        {0, {10000, 10000, 12700, 10000, 10000, 10000}, 0, 3000, {{MODEL_PERCENT, 30, MODEL_ALWAYS}}},
        {0, {10000, 10000, 12700, 10000, 10000, 10000}, 1100, 3000, {{MODEL_FIRST_NIGHTS, 1, MODEL_ALWAYS}}},
        {1, {20300, 20300, 11900, 20300, 20300, 20300}, 0, 3000, {{MODEL_PERCENT, 30, MODEL_ALWAYS}}}};
    static const struct model_items changes[] = {{1, {{0, 1, 1, 6}}}, {2, {{0, 1, 5, 6}, {0, 1, 1, 6}}},
        {4, {{0, 1, 3, 4}, {0, 3, 5, 6}, {0, 1, 3, 6}, {0, 1, 1, 2}}}, {3, {{0, 3, 5, 6}, {0, 1, 3, 6}, {0, 1, 3, 6}}},
        {3, {{0, 3, 5, 6}, {0, 1, 5, 6}, {0, 1, 3, 6}}}, {4, {{1, 1, 3, 5}, {0, 3, 5, 6}, {0, 1, 5, 6}, {0, 3, 3, 6}}},
        {4, {{2, 1, 1, 4}, {0, 1, 5, 6}, {0, 3, 3, 6}, {1, 1, 3, 5}}}};
    struct model model = model_book (rates, -10, changes);
    create (false, ITEMS ({ROOM (rooms[0], "", 1, 1, 5)}));
    for (size_t k = 1; k < sizeof changes / sizeof *changes; k++) {
        struct reserve_item items[MODEL_ITEMS];
        for (int i = 0; i < changes[k].count; i++) {
            const struct model_item *item = &changes[k].list[i];
            items[i] = (struct reserve_item){ROOM (rooms[item->rate / 2], item->rate == 1 ? "saver" : "",
                (uint64_t) item->guests, (uint64_t) item->first, (uint64_t) (item->end - item->first))};
        }
        model_change (&model, &changes[k]);
        const uint64_t owed = move_by (GUEST, items, (size_t) changes[k].count),
                       modelled = (uint64_t) model_owed (&model);
        assert_in_range (owed, modelled - 2, modelled + 2);
    }
}

static void test_fee_laws__agreeing_the_present_price_costs_nothing (void **state)
{
    (void) state;
    const struct id large = open_room (20300, 11900, STEP (AMOUNT, 14000), STEP (AMOUNT, 2500));
    create (false, ITEMS ({ROOM (large, "saver", 2, 0, 1)}));
    const uint64_t owed = move_by (GUEST, ITEMS ({ROOM (large, "saver", 1, 0, 1)}));
    assert_int_equal (move_by (DESK, ITEMS ({ROOM (large, "saver", 1, 0, 1), SET (agreed_price_minor, 19200)})), owed);
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, books_setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_fee_laws__an_extra_keeps_its_discount_at_another_rate_plan),
        TEST (test_fee_laws__agreeing_the_present_price_costs_nothing),
        TEST (test_fee_laws__giving_up_a_room_beside_an_agreed_one_raises_nothing),
        TEST (test_fee_laws__giving_up_one_night_leaves_the_fee_of_another),
        TEST (test_fee_laws__commitments_choose_their_rooms_as_in_the_model),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
