/* Rate plans, prices by guests, extras and agreed prices. Expected amounts follow from the prices in new_room. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/pay.h"
#include "test/support/pricing_world.h"

/* ---- a new booking */

static void test_services_pricing__guests_change_the_price_of_each_room (void **state)
{
    (void) state;
    static const struct {
        uint64_t rooms, adults, children[3], children_count, night_minor;
    } cases[] = {
        {1, 2, {0}, 0, 10000}, {1, 1, {0}, 0, 8500}, {1, 3, {0}, 0, 12500}, {1, 2, {2, 3}, 2, 11000}, /* free up to 2 */
        {1, 2, {11, 12}, 2, 13500},        /* older than the last band: a further adult */
        {1, 1, {15}, 1, 10000},            /* and so not single use */
        {2, 3, {0}, 0, 10000 + 8500},      /* two and one */
        {2, 1, {0}, 0, 8500 + 10000},      /* an empty room is not single use */
        {2, 5, {7}, 1, 12500 + 11000},     /* the child is with the two adults */
        {3, 6, {9, 4, 1}, 3, 30000 + 2000} /* one child in each room */
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        uint64_t ages[3];
        struct reserve_item item = stay (10 + 2 * i, 2);
        memcpy (ages, cases[i].children, sizeof ages);
        item.quantity = cases[i].rooms;
        with_guests (&item, cases[i].adults, ages, cases[i].children_count);
        struct id id = book (&alice, item);
        assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_ITEM), 2 * cases[i].night_minor);
        assert_int_equal (get (&alice, &id).items[0].people, cases[i].adults + cases[i].children_count);
    }
}

static void test_services_pricing__a_plan_splits_out_its_extras_at_their_own_tax_rate (void **state)
{
    (void) state;
    struct reserve_item item = with_plan (stay (10, 3), "bb");
    uint64_t ages[] = {1, 8};
    struct extra_choice again = {.code = BYTES_LITERAL ("breakfast")};
    with_guests (&item, 2, ages, 2);
    with_extras (&item, &again, 1); /* it is included, so choosing it costs nothing more */
    struct id id = book (&alice, item);
    struct reservation booked = get (&alice, &id);
    /* A night is 100.00 + 10.00 for the child + 2 x 10.00 for the plan. Three breakfasts are worth 36.00. */
    assert_int_equal (booked.lines_count, 3);
    assert_line (&booked.lines[0], "Double, With breakfast", 3 * 9400, 700);
    assert_line (&booked.lines[1], "Breakfast", 3 * 3600, 1900);
    assert_line (&booked.lines[2], "City tax", 3 * 2 * 200, 0);
    assert_true (booked.lines[1].included && booked.lines[2].mandatory && !booked.items[0].has_extras);
    assert_int_equal (booked.total_minor, 3 * 13400);
    assert_int_equal (booked.prices_minor[0], 13000);
}

static void test_services_pricing__extras_count_by_their_basis (void **state)
{
    (void) state;
    struct reserve_item item = stay (10, 3);
    struct extra_choice chosen[] = {{.code = BYTES_LITERAL ("breakfast")},
        {.code = BYTES_LITERAL ("parking"), .has_quantity = true, .quantity = 1}, {.code = BYTES_LITERAL ("flowers")},
        {.code = BYTES_LITERAL ("spa")}};
    item.quantity = 2;
    with_extras (&item, chosen, 4);
    struct id id = book (&alice, item); /* without guests: the four adults that the price includes */
    struct reservation booked = get (&alice, &id);
    assert_line (&booked.lines[1], "Breakfast", 3 * 4 * 1200, 1900);
    assert_line (&booked.lines[2], "Parking", 3 * 800, 1900);
    assert_line (&booked.lines[3], "Flowers", 2 * 3000, 700);
    assert_line (&booked.lines[4], "Spa", 4 * 2000, 1900);
    assert_line (&booked.lines[5], "City tax", 3 * 4 * 200, 0);
}

static void test_services_pricing__bad_items_change_nothing (void **state)
{
    (void) state;
    uint64_t age = 5;
    struct extra_choice twice[] = {{.code = BYTES_LITERAL ("spa")}, {.code = BYTES_LITERAL ("spa")}},
                        unknown = {.code = BYTES_LITERAL ("golf")};
    struct reserve_item item = with_plan (stay (10, 1), "gold");
    assert_refused (create (&alice, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_FAILED_PRECONDITION, "NO_RATE_PLAN");
    item = stay (10, 1);
    with_extras (&item, twice, 2);
    assert_refused (create (&alice, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_INVALID_ARGUMENT, "BAD_EXTRA");
    with_extras (&item, &unknown, 1);
    assert_refused (create (&alice, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_FAILED_PRECONDITION, "NO_EXTRA");
    item = stay (10, 1);
    with_guests (&item, 2, &age, 1);
    item.has_people = true;
    item.people = 2;
    assert_refused (create (&alice, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_INVALID_ARGUMENT, "BAD_GUESTS");
    item.has_adults = item.has_people = false;
    assert_refused (create (&alice, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_INVALID_ARGUMENT, "BAD_GUESTS");
    with_guests (&item, 4, &age, 1); /* children count towards the size of the room */
    assert_refused (create (&alice, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_FAILED_PRECONDITION, "TOO_SMALL");
}

static void test_services_pricing__the_largest_amounts_are_refused_not_wrapped (void **state)
{
    (void) state;
    room.has_people = false;
    room.capacity = 1000000;
    room.occupancy.extra_adult_minor = plans[0].adult_minor = extras[0].price_minor = MINOR_UNITS_MAX;
    room.offer = world_id (w);
    room.version = 0;
    save (w, &room);
    for (uint64_t rooms = 1; rooms <= 1000000; rooms *= 1000) {
        struct reserve_item item = with_plan (stay (10, 366), "bb");
        item.quantity = rooms;
        with_guests (&item, 1000000, NULL, 0);
        assert_refused (create (&owner, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE");
    }
}

static void test_services_pricing__an_offer_refuses_inconsistent_prices (void **state)
{
    (void) state;
    const struct principal admin = world_admin ();
    const uint32_t put = METHOD_NUMBER_CATALOG_PUT_OFFER;
    plans[1].percent = -90; /* 10.00, less 15.00 for single use */
    assert_refused (world_call (w, put, &admin, &room), STATUS_INVALID_ARGUMENT, "NEGATIVE_PRICE");
    plans[1].percent = -10;
    plans[1].code = plans[0].code;
    assert_refused (world_call (w, put, &admin, &room), STATUS_INVALID_ARGUMENT, "BAD_RATE_PLAN");
    plans[1].code = BYTES_LITERAL ("saver");
    extras[0].per = EXTRA_BASIS_STAY;
    assert_refused (world_call (w, put, &admin, &room), STATUS_INVALID_ARGUMENT, "BAD_RATE_PLAN");
    extras[0].per = EXTRA_BASIS_PERSON_NIGHT;
    extras[2].code = BYTES_LITERAL ("a b");
    assert_refused (world_call (w, put, &admin, &room), STATUS_INVALID_ARGUMENT, "BAD_EXTRA");
    extras[2].code = BYTES_LITERAL ("parking");
    bands[1].max_age = 2;
    assert_refused (world_call (w, put, &admin, &room), STATUS_INVALID_ARGUMENT, "BAD_OCCUPANCY");
    struct patch_offer_request patch = {
        .offer = room.offer, .has_currency = true, .currency = BYTES_LITERAL ("JPY"), .has_price_minor = true};
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch), STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED");
}

static void test_services_pricing__a_search_has_a_result_for_each_plan (void **state)
{
    (void) state;
    static const uint64_t totals[] = {2 * 10400, 2 * 11400, 2 * 13400};
    static const char *const codes[] = {"saver", "", "bb"};
    uint64_t age = 8;
    struct avail_search_request request = {.from = today () + 10,
        .has_to = true,
        .to = today () + 12,
        .has_adults = true,
        .adults = 2,
        .has_children = true,
        .children = &age,
        .children_count = 1};
    for (size_t i = 0; i < 3; i++) {
        struct avail_search_reply found;
        assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_SEARCH, &alice, &request), STATUS_OK);
        world_reply (w, &avail_search_reply_type, &found);
        assert_int_equal (found.results_count, 3);
        assert_true (bytes_equal (found.results[i].option.item.rate_plan, bytes_text (codes[i])));
        assert_int_equal (found.results[i].option.total_minor, totals[i]);
        struct id id = book (&alice, found.results[i].option.item);
        assert_int_equal (get (&alice, &id).total_minor, totals[i]);
    }
}

/* ---- later changes */

static void test_services_pricing__a_plain_booking_keeps_its_name_and_tax_rate (void **state)
{
    (void) state;
    struct put_offer_request plain = world_offer_request (w, &room.provider);
    plain.has_tax_rate = true;
    plain.tax_rate = 700;
    save (w, &plain);
    struct id first = world_take (w, &alice, RESERVE_MODE_BOOK, &plain.offer, 1, 1);
    assert_false (stored (w, &first).has_lines);
    plain.name = BYTES_LITERAL ("Loft");
    plain.tax_rate = 1900;
    save (w, &plain);
    struct id second = world_take (w, &alice, RESERVE_MODE_BOOK, &plain.offer, 1, 1);
    plain.name = BYTES_LITERAL ("Attic");
    save (w, &plain);
    assert_line (get (&alice, &first).lines, "Room", 500, 700);
    assert_line (get (&alice, &second).lines, "Loft", 500, 1900);
    struct reserve_item longer = world_item (&plain.offer, 1, 2, 1);
    assert_int_equal (world_move (w, &alice, &first, &longer, 1), STATUS_OK);
    assert_line (&get (&alice, &first).lines[0], "Room", 500, 700);
    assert_line (&get (&alice, &first).lines[1], "Attic", 500, 1900);
}

static void test_services_pricing__a_move_by_dates_keeps_the_choices_and_old_prices (void **state)
{
    (void) state;
    struct reserve_item item = with_plan (stay (10, 2), "bb");
    struct extra_choice chosen[] = {{.code = BYTES_LITERAL ("parking")}, {.code = BYTES_LITERAL ("flowers")}};
    with_guests (&item, 3, NULL, 0);
    with_extras (&item, chosen, 2);
    struct id id = book (&alice, item);
    const uint64_t old_night = 15500 + 800 + 600, new_night = 25500 + 1000 + 900;
    assert_int_equal (get (&alice, &id).total_minor, 2 * old_night + 3000);
    room.price_minor = 20000;
    extras[1].price_minor = 300;
    extras[2].price_minor = 1000;
    extras[3].price_minor = 9900;
    save (w, &room);
    assert_int_equal (move (&alice, &id, stay (11, 2)), STATUS_OK);
    struct reservation moved = get (&alice, &id);
    assert_int_equal (moved.total_minor, old_night + new_night + 3000);
    assert_true (bytes_equal (moved.items[0].rate_plan, BYTES_LITERAL ("bb")));
    assert_true (moved.items[0].adults == 3 && moved.items[0].extras_count == 2);
    item = stay (11, 2);
    with_extras (&item, NULL, 0);
    assert_int_equal (move (&alice, &id, item), STATUS_OK);
    assert_int_equal (get (&alice, &id).total_minor, 15500 + 600 + 25500 + 900);
}

static void test_services_pricing__other_guests_keep_the_base_price (void **state)
{
    (void) state;
    struct reserve_item item = stay (10, 2);
    with_guests (&item, 2, NULL, 0);
    struct id id = book (&alice, item);
    room.price_minor = 5000; /* changing the guests and changing them back must not get the lower price */
    save (w, &room);
    item.adults = 3;
    assert_int_equal (move (&alice, &id, item), STATUS_OK);
    assert_int_equal (get (&alice, &id).total_minor, 2 * (12500 + 600));
    item.adults = 2;
    assert_int_equal (move (&alice, &id, item), STATUS_OK);
    assert_int_equal (get (&alice, &id).total_minor, 2 * (10000 + 400));
}

static void test_services_pricing__what_the_offer_gains_or_loses_leaves_kept_nights_alone (void **state)
{
    (void) state;
    struct reserve_item item = with_plan (stay (10, 3), "saver");
    struct extra_choice parking = {.code = BYTES_LITERAL ("parking")};
    with_extras (&item, &parking, 1);
    struct id id = book (&alice, item);
    room.rate_plans_count = 1;
    extras[1].code = BYTES_LITERAL ("levy"); /* the city tax goes, and another mandatory extra comes */
    extras[2].code = BYTES_LITERAL ("garage");
    save (w, &room);
    assert_int_equal (move (&alice, &id, stay (10, 2)), STATUS_OK);
    assert_int_equal (get (&alice, &id).total_minor, 2 * (9000 + 800 + 400));
    assert_line (&get (&alice, &id).lines[2], "City tax", 800, 0);
    assert_refused (move (&alice, &id, stay (10, 3)), STATUS_FAILED_PRECONDITION, "NO_RATE_PLAN");
    assert_refused (move (&staff, &id, with_plan (stay (10, 3), "")), STATUS_FAILED_PRECONDITION, "NO_EXTRA");
}

static void test_services_pricing__guest_and_desk_change_a_confirmed_plan (void **state)
{
    (void) state;
    struct id id = book (&alice, with_plan (stay (10, 1), "saver"));
    assert_int_equal (move (&alice, &id, with_plan (stay (10, 1), "")), STATUS_OK);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_ITEM), 10000);
    struct reserve_item two[] = {stay (10, 1), with_plan (stay (10, 1), "saver")}; /* a second room has its own */
    assert_int_equal (world_move (w, &alice, &id, two, 2), STATUS_OK);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_ITEM), 19000);
    assert_int_equal (move (&staff, &id, with_plan (stay (10, 1), "bb")), STATUS_OK);
    assert_int_equal (get (&alice, &id).total_minor, 12400);
}

static void test_services_pricing__a_part_of_a_hold_keeps_its_prices_and_gains_nothing (void **state)
{
    (void) state;
    struct reserve_item item = with_plan (stay (10, 2), "bb"), part = stay (10, 2);
    item.quantity = 2;
    assert_int_equal (create (&alice, RESERVE_MODE_HOLD, &item, 1, NULL), STATUS_OK);
    plans[0].adult_minor = 5000;
    save (w, &room);
    struct reserve_confirm_request confirm = {
        .reservation = created, .has_items = true, .items = &item, .items_count = 1};
    with_guests (&item, 8, NULL, 0);
    assert_refused (
        world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &confirm), STATUS_INVALID_ARGUMENT, "NOT_A_PART");
    confirm.items = &part;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &confirm), STATUS_OK);
    assert_int_equal (get (&alice, &created).total_minor, 2 * 12400);
}

/* ---- agreed prices */

static struct reserve_item agreed (struct reserve_item item, uint64_t price_minor)
{
    item.has_agreed_price_minor = true;
    item.agreed_price_minor = price_minor;
    return item;
}

static void test_services_pricing__only_the_providers_desk_agrees_a_price (void **state)
{
    (void) state;
    const struct principal partner = {.id = id_make (1, 1, 77), .kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_STAFF};
    struct reserve_item item = agreed (with_plan (stay (10, 1), "bb"), 1001);
    assert_refused (create (&alice, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (create (&rival, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (create (&partner, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    struct id id = book (&staff, item);
    struct reservation booked = get (&staff, &id); /* the price does not cover the breakfasts' usual value */
    assert_line (&booked.lines[0], "Double, With breakfast", 1, 700);
    assert_line (&booked.lines[1], "Breakfast", 1000, 1900);
    assert_int_equal (booked.total_minor, 1001 + 400);
}

static void test_services_pricing__an_imported_booking_has_its_agreed_total_to_the_penny (void **state)
{
    (void) state;
    struct reserve_item item = stay (10, 3);
    item.quantity = 2;
    with_guests (&item, 3, NULL, 0);
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_imported = true,
        .imported = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_PERMISSION_DENIED);
    request.has_imported = request.imported = false;
    request.has_agreed_total_minor = true;
    request.agreed_total_minor = 50003;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &rival, &request), STATUS_PERMISSION_DENIED);
    request.mode = RESERVE_MODE_HOLD;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &staff, &request), STATUS_INVALID_ARGUMENT);
    request.mode = RESERVE_MODE_BOOK;
    request.has_imported = request.imported = true;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &staff, &request), STATUS_OK);
    assert_int_equal (sum_of (&request.reservation, RESERVE_LINE_KIND_ITEM), 50003);

    item.count = 4; /* the new night has the agreed price too */
    assert_int_equal (move (&staff, &request.reservation, item), STATUS_OK);
    assert_int_equal (sum_of (&request.reservation, RESERVE_LINE_KIND_ITEM), 50003 + 2 * (50003 / 6));
    assert_true (get (&staff, &request.reservation).imported);
}

static void test_services_pricing__a_customer_cannot_spread_an_agreed_price (void **state)
{
    (void) state;
    struct id id = book (&alice, stay (10, 2));
    assert_int_equal (move (&staff, &id, agreed (stay (10, 2), 6000)), STATUS_OK);
    assert_int_equal (move (&staff, &id, stay (10, 3)), STATUS_OK);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_ITEM), 18000);
    assert_refused (move (&alice, &id, agreed (stay (10, 3), 100)), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (move (&alice, &id, stay (10, 2)), STATUS_OK);
    assert_int_equal (get (&alice, &id).items[0].agreed_price_minor, 6000);
    assert_int_equal (move (&alice, &id, agreed (stay (10, 4), 6000)), STATUS_OK);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_ITEM), 2 * 6000 + 2 * 10000);
    assert_false (get (&alice, &id).items[0].has_agreed_price_minor);
}

static void test_services_pricing__further_guests_add_their_surcharge_to_an_agreed_price (void **state)
{
    (void) state;
    const uint64_t night_minor[] = {[1] = 6000, 6000, 8500, 11000}, parties[] = {3, 4, 3, 1, 2, 1, 4, 2};
    struct reserve_item item = stay (10, 2);
    with_guests (&item, 2, NULL, 0);
    struct id id = book (&alice, item);
    assert_int_equal (move (&staff, &id, agreed (item, 6000)), STATUS_OK);
    for (size_t i = 0; i < sizeof parties / sizeof *parties; i++) {
        with_guests (&item, parties[i], NULL, 0);
        assert_int_equal (move (&alice, &id, item), STATUS_OK);
        assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_ITEM), 2 * night_minor[parties[i]]);
    }
}

/* ---- other shards */

static void test_services_pricing__a_part_in_another_shard_has_its_own_lines (void **state)
{
    (void) state;
    struct put_offer_request far = new_room (o, &rival);
    struct reserve_item items[] = {stay (10, 1), with_plan (stay (10, 1), "bb")};
    items[1].offer = far.offer;
    struct reserve_create_request request = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = items, .items_count = 2};
    struct id request_id = world_id (w);
    struct txn_ask ask = prepare (&request, &request_id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request_id, &request, vote ()), 0);
    tell (w, o);
    struct reservation whole = get (&alice, &request.reservation);
    assert_true (whole.lines_count == 5 && whole.lines[2].item == 1 && whole.total_minor == 10400 + 12400);
    struct reserve_post_charge_request charge = minibar (&ask.about, 450);
    assert_int_equal (world_call (o, METHOD_NUMBER_RESERVE_POST_CHARGE, &rival, &charge), STATUS_OK);
    tell (o, w);
    whole = get (&alice, &request.reservation);
    assert_line (&whole.lines[5], "Minibar", 450, 1900);
    assert_int_equal (whole.total_minor, 10400 + 12400 + 450);
    assert_int_equal (get (&staff, &request.reservation).lines_count, 2);
}

/* ---- the largest reservations fit the arena */

static void test_services_pricing__the_largest_booking_can_be_paid_quoted_and_moved (void **state)
{
    (void) state;
    struct reserve_item items[RESERVATION_ITEMS_COUNT_MAX];
    const size_t count = RESERVATION_ITEMS_COUNT_MAX;
    w->unchecked = true;
    for (size_t i = 0; i < count; i++) {
        items[i] = with_plan (stay (10, 366), "bb");
        items[i].offer = new_room (w, &owner).offer;
    }
    assert_int_equal (create (&alice, RESERVE_MODE_BOOK, items, count, NULL), STATUS_OK);
    struct reserve_post_charge_request charge = minibar (&created, 450);
    for (size_t lines = 3 * count; lines < RESERVATION_LINES_COUNT_MAX; lines++)
        assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_POST_CHARGE, &owner, &charge), STATUS_OK);
    for (size_t i = 0; i < count; i++) {
        struct catalog_get_request ask = {.id = items[i].offer};
        struct catalog_get_reply offer;
        assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_GET, &owner, &ask), STATUS_OK);
        world_reply (w, &catalog_get_reply_type, &offer);
        struct pay_create_request pay = {.payment = world_id (w),
            .about = created,
            .way = PAY_WAY_DESK,
            .has_provider = true,
            .provider = offer.offer.provider};
        assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &owner, &pay), STATUS_OK);
        items[i].first++;
    }
    w->unchecked = false;
    struct reserve_move_request request = {.reservation = created, .items = items, .items_count = count};
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_QUOTE_MOVE, &owner, &request), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request), STATUS_OK);
    assert_int_equal (get (&owner, &created).lines_count, RESERVATION_LINES_COUNT_MAX);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &created), STATUS_OK);
}

static void test_services_pricing__news_of_many_large_bookings_go_in_batches (void **state)
{
    (void) state;
    struct id part;
    const struct id whole = make (RESERVE_MODE_BOOK, &part);
    struct reserve_post_charge_request charge = minibar (&whole, 450);
    const struct principal admin = world_admin ();
    w->unchecked = true;
    for (int i = 0; i < 150; i++) /* each leaves news, for which the whole booking is loaded */
        assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_POST_CHARGE, &admin, &charge), STATUS_OK);
    struct txn_place place = {0};
    struct txn_ask ask;
    struct arena small;
    uint64_t heard;
    uint32_t told, sum = 0;
    for (;; sum += told) {
        arena_init (&small, memory, SERVICES_ARENA_BYTES_MIN);
        if (!machine_rules (&w->state)->txn_news (
                &w->config, &w->state, o->config.shard, &place, &heard, &told, &small, &ask))
            break;
    }
    assert_int_equal (sum, 151);
    assert_int_equal (heard, w->index);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        PRICING_TEST (test_services_pricing__guests_change_the_price_of_each_room),
        PRICING_TEST (test_services_pricing__a_plan_splits_out_its_extras_at_their_own_tax_rate),
        PRICING_TEST (test_services_pricing__extras_count_by_their_basis),
        PRICING_TEST (test_services_pricing__bad_items_change_nothing),
        PRICING_TEST (test_services_pricing__the_largest_amounts_are_refused_not_wrapped),
        PRICING_TEST (test_services_pricing__an_offer_refuses_inconsistent_prices),
        PRICING_TEST (test_services_pricing__a_search_has_a_result_for_each_plan),
        PRICING_TEST (test_services_pricing__a_plain_booking_keeps_its_name_and_tax_rate),
        PRICING_TEST (test_services_pricing__a_move_by_dates_keeps_the_choices_and_old_prices),
        PRICING_TEST (test_services_pricing__other_guests_keep_the_base_price),
        PRICING_TEST (test_services_pricing__what_the_offer_gains_or_loses_leaves_kept_nights_alone),
        PRICING_TEST (test_services_pricing__guest_and_desk_change_a_confirmed_plan),
        PRICING_TEST (test_services_pricing__a_part_of_a_hold_keeps_its_prices_and_gains_nothing),
        PRICING_TEST (test_services_pricing__only_the_providers_desk_agrees_a_price),
        PRICING_TEST (test_services_pricing__an_imported_booking_has_its_agreed_total_to_the_penny),
        PRICING_TEST (test_services_pricing__further_guests_add_their_surcharge_to_an_agreed_price),
        PRICING_TEST (test_services_pricing__a_customer_cannot_spread_an_agreed_price),
        PRICING_TEST (test_services_pricing__a_part_in_another_shard_has_its_own_lines),
        PRICING_TEST (test_services_pricing__the_largest_booking_can_be_paid_quoted_and_moved),
        PRICING_TEST (test_services_pricing__news_of_many_large_bookings_go_in_batches),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
