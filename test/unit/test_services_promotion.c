/* Promotion codes and posted charges, and what they do to bills, receipts and fees. The prices are in pricing_world.h. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/billing/pay_calls/pay.h"
#include "node/services/pricing/promotion.h"
#include "schemas/generated/person.h"
#include "test/support/pricing_world.h"

#define PUT METHOD_NUMBER_CATALOG_PUT_PROMOTION
#define LIST METHOD_NUMBER_CATALOG_LIST_PROMOTIONS
#define POST METHOD_NUMBER_RESERVE_POST_CHARGE
#define VOID METHOD_NUMBER_RESERVE_VOID_CHARGE

static struct put_promotion_request percent_off (uint64_t percent, uint64_t max_uses)
{
    return (struct put_promotion_request){.provider = room.provider,
        .code = BYTES_LITERAL ("Spring"),
        .discount = {.has_percent = true, .percent = percent},
        .has_max_uses = true,
        .max_uses = max_uses};
}

static void put (struct put_promotion_request request)
{
    assert_int_equal (world_call (w, PUT, &owner, &request), STATUS_OK);
}

static uint64_t uses (void)
{
    struct list_promotions_request request = {.provider = room.provider};
    struct list_promotions_reply reply;
    assert_int_equal (world_read (w, LIST, &staff, &request), STATUS_OK);
    world_reply (w, &list_promotions_reply_type, &reply);
    assert_int_equal (reply.promotions_count, 1);
    return reply.promotions[0].uses;
}

static enum status use_code (const struct principal *who, uint64_t mode, struct reserve_item item)
{
    return create (who, mode, &item, 1, "sPRING");
}

/* Pays what is due at the desk, and returns the receipt. */
static struct receipt pay_at_desk (const struct id *about)
{
    struct pay_create_request request = {.payment = world_id (w), .about = *about, .way = PAY_WAY_DESK};
    struct pay_receipts_request ask = {.about = request.payment};
    struct pay_receipts_reply reply;
    struct pay_place place = {0};
    struct pay_ask step;
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &staff, &request), STATUS_OK);
    while (machine_rules (&w->state)->pay_asks (&w->config, &w->state, w->now_ms, &place, &arena, &step, 1) == 1) {
        assert_int_equal (deliver (w, &(struct txn_ask){.method = step.method, .body = step.body}), STATUS_OK);
        place = (struct pay_place){0};
    }
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &staff, &ask), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    assert_int_equal (reply.receipts_count, 1);
    return reply.receipts[0];
}

/* ---- discounts */

static void test_services_promotion__a_discount_lowers_each_tax_rate_in_proportion (void **state)
{
    (void) state;
    struct put_promotion_request ten = percent_off (0, 5);
    ten.discount = (struct discount){
        .has_amount_minor = true, .amount_minor = 1001, .has_currency = true, .currency = BYTES_LITERAL ("GBP")};
    put (ten);
    assert_int_equal (use_code (&alice, RESERVE_MODE_BOOK, with_plan (stay (10, 1), "bb")), STATUS_OK);
    struct reservation booked = get (&alice, &created); /* 96.00 and 24.00; the city tax is not reduced */
    assert_int_equal (booked.lines_count, 5);
    assert_line (&booked.lines[3], "SPRING", -800, 700);
    assert_line (&booked.lines[4], "SPRING", -201, 1900);
    struct receipt receipt = pay_at_desk (&created);
    assert_true (receipt.amount_minor == 12400 - 1001 && receipt.lines_count == 3 && receipt.taxes_count == 3);
    assert_true (receipt.taxes[0].tax_rate == 700 && receipt.taxes[0].amount_minor == 8800);
    assert_true (receipt.taxes[1].tax_rate == 1900 && receipt.taxes[1].amount_minor == 2199);
    assert_true (receipt.taxes[2].tax_rate == 0 && receipt.taxes[2].amount_minor == 400);

    ten.discount.amount_minor = MINOR_UNITS_MAX;
    put (ten);
    assert_int_equal (use_code (&bob, RESERVE_MODE_BOOK, stay (10, 1)), STATUS_OK);
    assert_int_equal (get (&bob, &created).total_minor, 400);
}

static void test_services_promotion__dates_limit_the_code_and_the_nights (void **state)
{
    (void) state;
    struct put_promotion_request half = percent_off (50, 5);
    half.has_starts_ms = half.has_ends_ms = half.discount.has_first_day = half.discount.has_last_day = true;
    half.starts_ms = w->now_ms + 1;
    half.ends_ms = w->now_ms + 2;
    half.discount.first_day = today () + 11;
    half.discount.last_day = today () + 12;
    put (half);
    assert_refused (use_code (&alice, RESERVE_MODE_BOOK, stay (10, 2)), STATUS_FAILED_PRECONDITION, "NO_PROMOTION");
    w->now_ms++;
    assert_refused (
        use_code (&alice, RESERVE_MODE_BOOK, stay (13, 2)), STATUS_FAILED_PRECONDITION, "PROMOTION_NOT_APPLICABLE");
    assert_int_equal (use_code (&alice, RESERVE_MODE_BOOK, stay (10, 2)), STATUS_OK);
    const struct id id = created;
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_DISCOUNT), -5000);
    w->now_ms++;
    assert_refused (use_code (&bob, RESERVE_MODE_BOOK, stay (10, 2)), STATUS_FAILED_PRECONDITION, "NO_PROMOTION");
    put (percent_off (1, 5)); /* the booking keeps the terms that it got */
    assert_int_equal (move (&alice, &id, stay (10, 5)), STATUS_OK);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_DISCOUNT), -10000);
}

static void test_services_promotion__a_fee_is_at_most_the_reduced_price (void **state)
{
    (void) state;
    room.has_policy = true;
    room.policy = (struct policy){.has_cancel_window_buckets = true,
        .cancel_window_buckets = 30,
        .has_cancel_fee_minor = true,
        .cancel_fee_minor = 9000};
    save (w, &room);
    put (percent_off (50, 5));
    assert_int_equal (use_code (&alice, RESERVE_MODE_BOOK, stay (10, 1)), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &created), STATUS_OK);
    assert_int_equal (get (&alice, &created).fee_minor, 5000);
}

static void test_services_promotion__only_the_export_returns_the_stored_code (void **state)
{
    (void) state;
    struct export_reply exported;
    put (percent_off (50, 5));
    assert_int_equal (use_code (&alice, RESERVE_MODE_BOOK, stay (10, 1)), STATUS_OK);
    assert_false (get (&alice, &created).has_promotion);
    assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_EXPORT, &alice, &(struct export_request){0}), STATUS_OK);
    world_reply (w, &export_reply_type, &exported);
    assert_int_equal (exported.rows_count, 1);
    assert_true (exported.rows[0].reservation.has_promotion);
}

static void test_services_promotion__the_decimals_are_answered_but_not_stored (void **state)
{
    (void) state;
    struct put_promotion_request request = percent_off (0, 5);
    request.discount = (struct discount){
        .has_amount_minor = true, .amount_minor = 500, .has_currency = true, .currency = room.currency};
    struct put_promotion_reply reply;
    put (request);
    world_reply (w, &put_promotion_reply_type, &reply);
    assert_true (reply.promotion.has_decimals);
    struct service_call call = {.config = &w->config, .state = &w->state, .arena = &w->arena};
    struct key key = promotion_key (&room.provider, request.code);
    struct promotion stored;
    assert_true (service_load (&call, &key, &promotion_type, &stored));
    assert_false (stored.has_decimals);
}

/* ---- uses */

static void test_services_promotion__a_use_is_taken_and_returned_like_stock (void **state)
{
    (void) state;
    put (percent_off (10, 1));
    assert_int_equal (use_code (&alice, RESERVE_MODE_HOLD, stay (10, 1)), STATUS_OK);
    assert_refused (use_code (&bob, RESERVE_MODE_BOOK, stay (10, 1)), STATUS_FAILED_PRECONDITION, "PROMOTION_USED_UP");
    struct put_promotion_request none = percent_off (10, 0);
    assert_refused (world_call (w, PUT, &owner, &none), STATUS_FAILED_PRECONDITION, "BELOW_COMMITTED");
    w->now_ms += 600000; /* the hold runs out, and the next booking notices */
    assert_int_equal (use_code (&bob, RESERVE_MODE_BOOK, stay (10, 1)), STATUS_OK);
    const struct id cancelled = created;
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &bob, &cancelled), STATUS_OK);
    assert_int_equal (uses (), 0);
    assert_int_equal (use_code (&alice, RESERVE_MODE_HOLD, stay (10, 1)), STATUS_OK);
    const struct reserve_attend_request reinstate = {.reservation = cancelled};
    assert_refused (world_call (w, METHOD_NUMBER_RESERVE_REINSTATE, &staff, &reinstate), STATUS_FAILED_PRECONDITION,
        "PROMOTION_USED_UP");
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_RELEASE, &alice, &created), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_REINSTATE, &staff, &reinstate), STATUS_OK);
    assert_int_equal (uses (), 1);
}

static void test_services_promotion__the_waiting_list_keeps_the_use_and_the_choices (void **state)
{
    (void) state;
    room.capacity = 1;
    save (w, &room);
    put (percent_off (50, 1));
    const struct id first = book (&bob, stay (10, 1));
    assert_int_equal (use_code (&alice, RESERVE_MODE_WAITLIST, with_plan (stay (10, 1), "bb")), STATUS_OK);
    assert_int_equal (uses (), 1);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &bob, &first), STATUS_OK);
    (void) world_tick (w);
    assert_int_equal (get (&alice, &created).stage, RESERVE_STAGE_HELD);
    assert_int_equal (get (&alice, &created).total_minor, 6000 + 400);
    assert_int_equal (uses (), 1);
}

static void test_services_promotion__a_code_stays_with_its_provider (void **state)
{
    (void) state;
    struct reserve_item items[] = {stay (10, 1), stay (10, 1)};
    items[1].offer = new_room (w, &rival).offer;
    put (percent_off (10, 1));
    assert_int_equal (create (&alice, RESERVE_MODE_BOOK, items, 2, "SPRING"), STATUS_OK);
    const struct id id = created;
    assert_int_equal (get (&staff, &id).total_minor, 9400);
    struct reservation theirs = get (&rival, &id);
    assert_true (theirs.total_minor == 10400 && theirs.lines_count == 2 && theirs.lines[0].item == 0);
    assert_refused (use_code (&bob, RESERVE_MODE_BOOK, items[1]), STATUS_FAILED_PRECONDITION, "NO_PROMOTION");
    assert_int_equal (move (&alice, &id, items[1]), STATUS_OK);
    assert_int_equal (use_code (&bob, RESERVE_MODE_BOOK, items[0]), STATUS_OK);
    assert_int_equal (world_move (w, &alice, &id, items, 2), STATUS_OK); /* coming back does not take a second use */
    assert_true (sum_of (&id, RESERVE_LINE_KIND_DISCOUNT) == 0 && uses () == 1);
}

static void test_services_promotion__a_code_is_added_to_a_hold_only (void **state)
{
    (void) state;
    struct reserve_item item = stay (10, 1);
    struct reserve_move_request request = {.reservation = book (&alice, item),
        .items = &item,
        .items_count = 1,
        .has_promotion_code = true,
        .promotion_code = BYTES_LITERAL ("spring")};
    put (percent_off (10, 1));
    assert_refused (
        world_call (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request), STATUS_FAILED_PRECONDITION, "PROMOTION_FIXED");
    assert_int_equal (create (&alice, RESERVE_MODE_HOLD, &item, 1, NULL), STATUS_OK);
    request.reservation = created;
    for (int again = 0; again < 2; again++)
        assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request), STATUS_OK);
    assert_true (get (&alice, &created).total_minor == 9400 && uses () == 1);

    const struct delete_promotion_request drop = {.provider = room.provider, .code = request.promotion_code};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_DELETE_PROMOTION, &owner, &drop), STATUS_OK);
    put (percent_off (10, 1)); /* a new promotion, which the older hold neither uses nor gives back */
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_RELEASE, &alice, &created), STATUS_OK);
    assert_int_equal (uses (), 0);
}

static void test_services_promotion__codes_are_private_limited_and_paged (void **state)
{
    (void) state;
    struct put_promotion_request request = percent_off (10, 1);
    struct list_promotions_request list = {.provider = room.provider, .has_page_size = true, .page_size = 300};
    struct list_promotions_reply reply;
    char code[16];
    size_t listed = 0;
    assert_refused (world_call (w, PUT, &staff, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (world_read (w, LIST, &rival, &list), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (world_read (w, LIST, &alice, &list), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    w->unchecked = true;
    for (unsigned i = 0; i < PROMOTIONS_MAX; i++) {
        snprintf (code, sizeof code, "CODE%u", i);
        request.code = bytes_text (code);
        put (request);
    }
    put (request);
    request.code = BYTES_LITERAL ("ONE-MORE");
    assert_refused (world_call (w, PUT, &owner, &request), STATUS_FAILED_PRECONDITION, "TOO_MANY_PROMOTIONS");
    do {
        assert_int_equal (world_read (w, LIST, &staff, &list), STATUS_OK);
        world_reply (w, &list_promotions_reply_type, &reply);
        listed += reply.promotions_count;
        list.has_page_token = reply.has_page_token;
        list.page_token = reply.page_token;
    } while (list.has_page_token);
    assert_int_equal (listed, PROMOTIONS_MAX);
}

/* ---- charges */

static void test_services_promotion__a_charge_is_owed_during_and_after_the_stay (void **state)
{
    (void) state;
    const struct id id = book (&alice, stay (0, 2));
    const struct reserve_attend_request attend = {.reservation = id};
    struct reserve_post_charge_request charge = minibar (&id, 450),
                                       parking = {.reservation = id, .has_extra = true, .extra = extras[2].code};
    struct reserve_void_charge_request undo = {.reservation = id, .number = 1};
    assert_refused (world_call (w, POST, &alice, &charge), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (world_call (w, POST, &rival, &charge), STATUS_NOT_FOUND, "NO_RESERVATION");
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CHECK_IN, &staff, &attend), STATUS_OK);
    assert_int_equal (pay_at_desk (&id).amount_minor, 20800);
    assert_int_equal (world_call (w, POST, &staff, &charge), STATUS_OK);
    assert_int_equal (move (&staff, &id, stay (0, 1)), STATUS_OK);
    assert_int_equal (move (&staff, &id, stay (0, 2)), STATUS_OK);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_CHARGE), 450);
    assert_refused (world_call (w, VOID, &alice, &undo), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_call (w, VOID, &staff, &undo), STATUS_OK);
    assert_refused (world_call (w, VOID, &staff, &undo), STATUS_FAILED_PRECONDITION, "ALREADY_VOIDED");

    const struct id left = book (&bob, stay (0, 1));
    const struct reserve_attend_request leaves = {.reservation = left};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CHECK_IN, &staff, &leaves), STATUS_OK);
    w->now_ms += DAY_MS;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CHECK_OUT, &staff, &leaves), STATUS_OK);
    parking.reservation = left;
    assert_int_equal (world_call (w, POST, &staff, &parking), STATUS_OK);
    struct reservation booked = get (&bob, &left);
    assert_line (&booked.lines[2], "Parking", 800, 1900);
    assert_true (booked.lines[2].first == today () && booked.due_minor == 11200);
    struct receipt receipt = pay_at_desk (&left);
    assert_true (receipt.lines_count == 3 && receipt.lines[2].tax_rate == 1900 && receipt.taxes[2].tax_minor == 128);
}

static void test_services_promotion__a_provider_voids_only_its_own_charges (void **state)
{
    (void) state;
    struct reserve_item items[] = {stay (10, 1), stay (10, 1)};
    items[1].offer = new_room (w, &rival).offer;
    assert_int_equal (create (&alice, RESERVE_MODE_BOOK, items, 2, NULL), STATUS_OK);
    struct reserve_post_charge_request charge = minibar (&created, 450);
    const struct reserve_void_charge_request undo = {.reservation = created, .number = 1};
    assert_int_equal (world_call (w, POST, &rival, &charge), STATUS_OK);
    assert_refused (world_call (w, VOID, &staff, &undo), STATUS_NOT_FOUND, "NO_CHARGE");
    charge.has_offer = true;
    charge.offer = room.offer;
    assert_refused (world_call (w, POST, &rival, &charge), STATUS_INVALID_ARGUMENT, "BAD_CHARGE");
    assert_true (get (&staff, &created).due_minor == 10400 && get (&rival, &created).due_minor == 10850);
}

static void test_services_promotion__charges_have_limits (void **state)
{
    (void) state;
    const struct id id = book (&alice, stay (10, 1));
    struct reserve_post_charge_request charge = minibar (&id, MINOR_UNITS_MAX);
    assert_refused (world_call (w, POST, &staff, &charge), STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE");
    charge.price_minor = 1;
    for (charge.tax_rate = 1; charge.tax_rate <= 14; charge.tax_rate++)
        assert_int_equal (world_call (w, POST, &staff, &charge), STATUS_OK);
    assert_refused (world_call (w, POST, &staff, &charge), STATUS_FAILED_PRECONDITION, "TOO_MANY_PRICES");
    char name[3] = "";
    charge.tax_rate = 1;
    w->unchecked = true;
    for (size_t lines = 16; lines < RESERVATION_LINES_COUNT_MAX; lines++) {
        name[0] = (char) ('a' + lines / 26); /* a receipt merges lines with the same name */
        name[1] = (char) ('a' + lines % 26);
        charge.name = bytes_text (name);
        assert_int_equal (world_call (w, POST, &staff, &charge), STATUS_OK);
    }
    w->unchecked = false;
    assert_int_equal (pay_at_desk (&id).lines_count, RESERVATION_LINES_COUNT_MAX);
    assert_int_equal (move (&alice, &id, stay (11, 2)), STATUS_OK);
    assert_int_equal (world_call (w, POST, &staff, &charge), STATUS_OK);
    assert_int_equal (get (&staff, &id).lines_count, RESERVATION_LINES_COUNT_MAX - 64 + 14 + 1);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        PRICING_TEST (test_services_promotion__a_discount_lowers_each_tax_rate_in_proportion),
        PRICING_TEST (test_services_promotion__dates_limit_the_code_and_the_nights),
        PRICING_TEST (test_services_promotion__a_fee_is_at_most_the_reduced_price),
        PRICING_TEST (test_services_promotion__only_the_export_returns_the_stored_code),
        PRICING_TEST (test_services_promotion__the_decimals_are_answered_but_not_stored),
        PRICING_TEST (test_services_promotion__a_use_is_taken_and_returned_like_stock),
        PRICING_TEST (test_services_promotion__the_waiting_list_keeps_the_use_and_the_choices),
        PRICING_TEST (test_services_promotion__a_code_stays_with_its_provider),
        PRICING_TEST (test_services_promotion__a_code_is_added_to_a_hold_only),
        PRICING_TEST (test_services_promotion__codes_are_private_limited_and_paged),
        PRICING_TEST (test_services_promotion__a_charge_is_owed_during_and_after_the_stay),
        PRICING_TEST (test_services_promotion__a_provider_voids_only_its_own_charges),
        PRICING_TEST (test_services_promotion__charges_have_limits),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
