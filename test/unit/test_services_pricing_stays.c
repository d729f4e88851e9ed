/* Prices across the items of a booking and across time: stays in several items, kept nights, the past, prices by date.
 * Expected amounts follow from the prices in new_room. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/days.h"
#include "test/support/pricing_world.h"

#define FLOWERS_MINOR 3000
#define SPA_MINOR 2000
#define TAX_MINOR 200

static struct reserve_item party (uint64_t from_today, uint64_t nights, uint64_t adults)
{
    struct reserve_item item = stay (from_today, nights);
    with_guests (&item, adults, NULL, 0);
    return item;
}

static void move_both (const struct id *id, struct reserve_item first, struct reserve_item second)
{
    struct reserve_item items[] = {first, second};
    assert_int_equal (world_move (w, &alice, id, items, 2), STATUS_OK);
}

static int64_t extra_minor (const struct id *id, const char *code)
{
    struct reservation booked = get (&alice, id);
    int64_t sum = 0;
    for (size_t i = 0; i < booked.lines_count; i++)
        sum += bytes_equal (booked.lines[i].code, bytes_text (code)) ? booked.lines[i].amount_minor : 0;
    return sum;
}

static void require_flowers (void)
{
    extras[3].has_mandatory = extras[3].mandatory = true;
    save (w, &room);
}

/* Another room type of the same hotel. */
static struct id add_suite (void)
{
    struct put_offer_request suite = room;
    suite.offer = world_id (w);
    suite.version = 0;
    save (w, &suite);
    return suite.offer;
}

/* ---- one stay in several items */

static void test_pricing_stays__a_guest_who_joins_does_not_double_the_extras (void **state)
{
    (void) state;
    struct extra_choice chosen[] = {{.code = BYTES_LITERAL ("flowers")}, {.code = BYTES_LITERAL ("spa")}};
    struct reserve_item item = party (10, 3, 2);
    with_extras (&item, chosen, 2);
    struct id id = book (&alice, item);
    move_both (&id, party (11, 2, 3), party (10, 1, 2));
    assert_int_equal (extra_minor (&id, "flowers"), FLOWERS_MINOR);
    assert_int_equal (extra_minor (&id, "spa"), 3 * SPA_MINOR);
    extras[3].price_minor = 9900;
    save (w, &room);
    assert_int_equal (move (&alice, &id, stay (11, 2)), STATUS_OK); /* the later item still has them */
    assert_int_equal (extra_minor (&id, "flowers"), FLOWERS_MINOR);
    assert_int_equal (extra_minor (&id, "spa"), 3 * SPA_MINOR);
}

static void test_pricing_stays__each_room_and_stay_pays_once (void **state)
{
    (void) state;
    require_flowers ();
    struct reserve_item items[] = {stay (12, 1), stay (10, 1), stay (11, 1), stay (14, 1)};
    items[2].quantity = 2;
    assert_int_equal (create (&alice, RESERVE_MODE_BOOK, items, 4, NULL), STATUS_OK);
    assert_int_equal (extra_minor (&created, "flowers"), 3 * FLOWERS_MINOR);
    struct id id = book (&alice, stay (20, 5));
    move_both (&id, stay (20, 2), stay (23, 2)); /* it is still one stay */
    assert_int_equal (extra_minor (&id, "flowers"), FLOWERS_MINOR);
}

static void test_pricing_stays__another_room_type_charges_again_only_if_it_asks_more (void **state)
{
    (void) state;
    require_flowers ();
    struct id id = book (&alice, stay (10, 3));
    struct reserve_item rest = stay (11, 2);
    rest.offer = add_suite ();
    move_both (&id, stay (10, 1), rest);
    assert_int_equal (extra_minor (&id, "flowers"), FLOWERS_MINOR);
    extras[3].price_minor = 1000; /* in the double room; what is booked does not change by it */
    save (w, &room);
    move_both (&id, stay (10, 1), rest);
    assert_int_equal (extra_minor (&id, "flowers"), FLOWERS_MINOR);
    struct reserve_item items[] = {stay (10, 1), rest};
    assert_int_equal (create (&alice, RESERVE_MODE_BOOK, items, 2, NULL), STATUS_OK);
    assert_int_equal (extra_minor (&created, "flowers"), 1000 + FLOWERS_MINOR);
    items[1].offer = new_room (w, &rival).offer;
    assert_int_equal (create (&alice, RESERVE_MODE_BOOK, items, 2, NULL), STATUS_OK);
    assert_int_equal (extra_minor (&created, "flowers"), 2 * 1000);
}

/* ---- kept nights */

static void test_pricing_stays__a_new_item_listed_first_pays_its_mandatory_extras (void **state)
{
    (void) state;
    require_flowers ();
    struct id id = book (&alice, party (10, 2, 2));
    extras[3].price_minor = 5000;
    save (w, &room);
    move_both (&id, party (40, 2, 2), party (10, 2, 2));
    assert_int_equal (extra_minor (&id, "flowers"), 5000 + FLOWERS_MINOR);
    assert_line (&get (&alice, &id).lines[2], "Flowers", 5000, 700); /* the kept stay keeps its own line */
    id = book (&alice, party (20, 2, 2));
    move_both (&id, party (20, 2, 1), party (20, 2, 2));
    assert_int_equal (extra_minor (&id, "tax"), 2 * 3 * TAX_MINOR);
    assert_int_equal (extra_minor (&id, "flowers"), 2 * 5000);
}

static void test_pricing_stays__only_the_room_that_was_sold_without_an_extra_goes_without (void **state)
{
    (void) state;
    extras[1].mandatory = false;
    save (w, &room);
    struct id id = book (&alice, party (10, 1, 2));
    extras[1].mandatory = true;
    require_flowers ();
    move_both (&id, party (10, 1, 2), party (10, 1, 1));
    move_both (&id, party (10, 1, 3), party (10, 1, 2));
    assert_int_equal (extra_minor (&id, "tax"), 3 * TAX_MINOR);
    move_both (&id, party (10, 1, 2), party (10, 1, 3));
    assert_int_equal (extra_minor (&id, "tax"), 3 * TAX_MINOR);
    assert_int_equal (extra_minor (&id, "flowers"), FLOWERS_MINOR);
}

static void test_pricing_stays__a_booking_from_before_the_prices_by_guests_keeps_its_price (void **state)
{
    (void) state;
    for (uint64_t people = 3; people <= 4; people++) {
        struct put_offer_request plain = room;
        plain.offer = world_id (w);
        plain.version = plain.rate_plans_count = plain.extras_count = 0;
        plain.has_rate_plans = plain.has_extras = plain.has_occupancy = false;
        plain.occupancy = (struct occupancy){0};
        save (w, &plain);
        struct reserve_item dates = world_item (&plain.offer, today () + 10, 2, 2), item = dates;
        item.has_people = true;
        item.people = people;
        struct id id = book (&alice, item);
        room.offer = plain.offer;
        room.version = plain.version;
        save (w, &room);
        assert_int_equal (move (&alice, &id, dates), STATUS_OK);
        assert_int_equal (move (&alice, &id, item), STATUS_OK);
        struct reservation kept = get (&alice, &id);
        assert_int_equal (kept.total_minor, 40000);
        assert_true (kept.lines_count == 1 && kept.items[0].people == people);
        item.people = 5;
        assert_int_equal (move (&alice, &id, item), STATUS_OK);
        assert_int_equal (get (&alice, &id).total_minor, 2 * (22500 + 5 * TAX_MINOR));
    }
}

static void test_pricing_stays__an_empty_room_is_not_free_at_a_price_per_adult (void **state)
{
    (void) state;
    plans[1].percent = -100;
    plans[1].has_adult_minor = true;
    plans[1].adult_minor = 5000;
    save (w, &room);
    uint64_t age = 1;
    struct reserve_item item = with_plan (stay (10, 1), "saver");
    item.quantity = 3;
    with_guests (&item, 1, &age, 1);
    struct id id = book (&alice, item);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_ITEM), 3500 + 10000 + 3500);
}

/* ---- the past */

static void test_pricing_stays__only_the_desk_makes_past_nights_cheaper (void **state)
{
    (void) state;
    struct extra_choice chosen[] = {{.code = BYTES_LITERAL ("breakfast")}, {.code = BYTES_LITERAL ("flowers")}};
    const struct reserve_item plain = stay (1, 3), fewer = party (1, 3, 1), past = stay (1, 2), rest = party (3, 1, 1);
    struct reserve_item item = party (1, 3, 4), without = plain;
    with_extras (&item, chosen, 2);
    struct id id = book (&alice, item);
    w->now_ms += 3 * DAY_MS;
    assert_refused (move (&alice, &id, fewer), STATUS_FAILED_PRECONDITION, "WINDOW");
    for (size_t i = 0; i < 2; i++) {
        with_extras (&without, &chosen[i], 1);
        assert_refused (move (&alice, &id, without), STATUS_FAILED_PRECONDITION, "WINDOW");
    }
    move_both (&id, rest, past);
    assert_int_equal (get (&alice, &id).total_minor, 2 * (15000 + 4 * 1400) + 8500 + 1400 + FLOWERS_MINOR);
    assert_int_equal (move (&staff, &id, fewer), STATUS_OK);
    assert_int_equal (get (&alice, &id).total_minor, 3 * (8500 + 1400) + FLOWERS_MINOR);
}

static void test_pricing_stays__a_change_of_the_offer_does_not_block_a_longer_stay (void **state)
{
    (void) state;
    uint64_t age = 5;
    struct extra_choice breakfast = {.code = BYTES_LITERAL ("breakfast")};
    struct reserve_item item = stay (1, 3), longer = stay (1, 4);
    with_guests (&item, 2, &age, 1);
    with_extras (&item, &breakfast, 1);
    struct id id = book (&alice, item);
    w->now_ms += 3 * DAY_MS;
    extras[0].min_age = 6;
    save (w, &room);
    assert_int_equal (move (&alice, &id, longer), STATUS_OK);
}

static void test_pricing_stays__kept_nights_count_children_as_they_were_sold (void **state)
{
    (void) state;
    uint64_t ages[] = {1, 5};
    struct extra_choice chosen[] = {{.code = BYTES_LITERAL ("breakfast")}, {.code = BYTES_LITERAL ("spa")}};
    struct reserve_item item = stay (10, 3);
    with_guests (&item, 2, ages, 2);
    with_extras (&item, chosen, 2);
    struct id id = book (&alice, item);
    const int64_t sold_minor = 3 * (3 * 1200 + 2 * TAX_MINOR) + 4 * SPA_MINOR, night_minor = 2 * (1200 + TAX_MINOR);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_EXTRA), sold_minor);
    extras[4].has_min_age = true;
    extras[0].min_age = extras[4].min_age = 6;
    save (w, &room);
    for (int64_t added = 0; added <= 2; added++) {
        assert_int_equal (move (&alice, &id, stay (10, 3 + (uint64_t) added)), STATUS_OK);
        assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_EXTRA), sold_minor + added * night_minor);
    }
    move_both (&id, stay (12, 3), stay (10, 2));
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_EXTRA), sold_minor + 2 * night_minor);
}

static void test_pricing_stays__fewer_guests_cost_their_share_of_a_step (void **state)
{
    (void) state;
    struct cancel_step step = {true, 7 * 24, TERMS_CHARGE_KIND_PERCENT, 80};
    room.has_terms = true;
    room.terms = (struct sale_terms){.has_cancellation = true, .cancellation = &step, .cancellation_count = 1};
    save (w, &room);
    struct id early = book (&alice, party (20, 3, 4)), late = book (&alice, party (2, 3, 4));
    assert_int_equal (move (&alice, &early, party (20, 3, 2)), STATUS_OK);
    assert_int_equal (get (&alice, &early).fee_minor, 0);
    assert_int_equal (move (&alice, &late, party (2, 2, 3)), STATUS_OK); /* a night, and a guest on two nights */
    assert_int_equal (get (&alice, &late).fee_minor, (15000 + 2 * 2500) * 80 / 100);
    assert_int_equal (move (&staff, &late, party (2, 2, 2)), STATUS_OK);
    assert_int_equal (get (&alice, &late).fee_minor, (15000 + 2 * 2500) * 80 / 100);
}

static void test_pricing_stays__only_the_desk_makes_a_final_stay_cheaper (void **state)
{
    (void) state;
    struct extra_choice chosen[] = {{.code = BYTES_LITERAL ("breakfast")}, {.code = BYTES_LITERAL ("flowers")}};
    for (uint64_t fee_minor = 0; fee_minor <= 5000; fee_minor += 5000) {
        room.has_policy = true;
        room.policy = (struct policy){.has_cancel_window_buckets = true,
            .cancel_window_buckets = 7,
            .has_cancel_fee_minor = fee_minor > 0,
            .cancel_fee_minor = fee_minor};
        save (w, &room);
        struct reserve_item item = party (3, 3, 3), without = item;
        with_extras (&item, chosen, 2);
        struct id late = book (&alice, item), early = book (&alice, party (20, 3, 3));
        assert_int_equal (move (&alice, &early, party (20, 3, 1)), STATUS_OK);
        if (fee_minor > 0) { /* the fee is an amount, and the room still arrives */
            assert_int_equal (move (&alice, &late, party (3, 3, 2)), STATUS_OK);
            assert_int_equal (get (&alice, &late).cancellation[0].fee_minor, fee_minor);
            continue;
        }
        assert_refused (move (&alice, &late, party (3, 3, 2)), STATUS_FAILED_PRECONDITION, "WINDOW");
        assert_refused (move (&alice, &late, party (3, 9, 2)), STATUS_FAILED_PRECONDITION, "WINDOW");
        for (size_t i = 0; i < 2; i++) {
            with_extras (&without, &chosen[i], 1);
            assert_refused (move (&alice, &late, without), STATUS_FAILED_PRECONDITION, "WINDOW");
        }
        assert_int_equal (move (&alice, &late, party (2, 4, 3)), STATUS_OK); /* the flowers come a day earlier */
        assert_int_equal (move (&alice, &late, party (2, 4, 4)), STATUS_OK);
        assert_int_equal (move (&staff, &late, party (2, 4, 1)), STATUS_OK);
    }
}

static void test_pricing_stays__the_past_is_kept_in_another_shard (void **state)
{
    (void) state;
    struct reserve_item items[] = {party (1, 3, 2), party (1, 3, 4)};
    items[1].offer = new_room (o, &rival).offer;
    struct reserve_create_request request = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = items, .items_count = 2};
    struct id request_id = world_id (w);
    struct txn_ask ask = prepare (&request, &request_id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request_id, &request, vote ()), 0);
    tell (w, o);
    o->now_ms = w->now_ms += 3 * DAY_MS;
    uint64_t version;
    struct reserve_move_request fewer = {.reservation = request.reservation, .items = items, .items_count = 2};
    items[1].adults = 1;
    request_id = world_id (w);
    ask = ask_for (METHOD_NUMBER_RESERVE_MOVE, &fewer, &request_id, 2, &version);
    (void) deliver (o, &ask);
    assert_refused (world_call_as (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request_id, &fewer, vote_on (version)),
        STATUS_FAILED_PRECONDITION, "WINDOW");
}

/* ---- prices by date */

static void test_pricing_stays__no_coming_day_has_a_negative_price (void **state)
{
    (void) state;
    const uint32_t set = METHOD_NUMBER_CATALOG_SET_DAYS, put = METHOD_NUMBER_CATALOG_PUT_OFFER;
    struct set_days_request day = {.offer = room.offer, .first_day = today () + 5, .has_price_minor = true};
    day.price_minor = 1600; /* the saver makes 14.40 of it, and single use takes 15.00 */
    assert_refused (world_call (w, set, &owner, &day), STATUS_INVALID_ARGUMENT, "NEGATIVE_PRICE");
    day.price_minor = 4000;
    assert_int_equal (world_call (w, set, &owner, &day), STATUS_OK);
    room.version++;
    plans[1].has_amount_minor = true;
    plans[1].amount_minor = -3000;
    assert_refused (world_call (w, put, &owner, &room), STATUS_INVALID_ARGUMENT, "NEGATIVE_PRICE");
    w->now_ms += 7 * DAY_MS;
    assert_int_equal (world_call (w, put, &owner, &room), STATUS_OK);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        PRICING_TEST (test_pricing_stays__a_guest_who_joins_does_not_double_the_extras),
        PRICING_TEST (test_pricing_stays__each_room_and_stay_pays_once),
        PRICING_TEST (test_pricing_stays__another_room_type_charges_again_only_if_it_asks_more),
        PRICING_TEST (test_pricing_stays__a_new_item_listed_first_pays_its_mandatory_extras),
        PRICING_TEST (test_pricing_stays__only_the_room_that_was_sold_without_an_extra_goes_without),
        PRICING_TEST (test_pricing_stays__a_booking_from_before_the_prices_by_guests_keeps_its_price),
        PRICING_TEST (test_pricing_stays__an_empty_room_is_not_free_at_a_price_per_adult),
        PRICING_TEST (test_pricing_stays__only_the_desk_makes_past_nights_cheaper),
        PRICING_TEST (test_pricing_stays__a_change_of_the_offer_does_not_block_a_longer_stay),
        PRICING_TEST (test_pricing_stays__kept_nights_count_children_as_they_were_sold),
        PRICING_TEST (test_pricing_stays__fewer_guests_cost_their_share_of_a_step),
        PRICING_TEST (test_pricing_stays__only_the_desk_makes_a_final_stay_cheaper),
        PRICING_TEST (test_pricing_stays__the_past_is_kept_in_another_shard),
        PRICING_TEST (test_pricing_stays__no_coming_day_has_a_negative_price),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
