/* The hotel of desk_rig.h with an address, VAT, a menu and a till: shared by the tests of invoices and reports.
 *
 * Include it after cmocka.h.
 */
#ifndef MAITRED_TEST_SUPPORT_BOOKS_RIG_H
#define MAITRED_TEST_SUPPORT_BOOKS_RIG_H

#include "node/services/billing/pay_calls/pay.h"
#include "test/support/desk_rig.h"

static struct id twin, soup, wine;

#define assert_text(bytes, text) assert_true (bytes_equal (bytes, bytes_text (text)))

static inline void patch_provider (struct patch_provider_request request)
{
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &admin, &request), STATUS_OK);
}

static inline void patch_offer (struct patch_offer_request request)
{
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &request), STATUS_OK);
}

/* Four rooms at 110.00 including 10 % VAT. Cancelling in the last three days costs 22.00. */
static inline struct put_offer_request twin_request (void)
{
    struct put_offer_request request = nights_request (&hotel, 4);
    request.name = BYTES_LITERAL ("Twin");
    request.price_minor = 11000;
    request.has_tax_rate = request.has_policy = true;
    request.tax_rate = 1000;
    request.policy = (struct policy){.has_cancel_window_buckets = true,
        .cancel_window_buckets = 3,
        .has_cancel_fee_minor = true,
        .cancel_fee_minor = 2200};
    return request;
}

static inline struct id dish (const char *name, uint64_t price_minor, uint64_t tax_rate)
{
    struct put_offer_request request = world_offer_request (w, &hotel);
    request.kind = OFFER_KIND_DISH;
    request.name = bytes_text (name);
    request.price_minor = price_minor;
    request.has_tax_rate = request.has_bucket_kind = true;
    request.tax_rate = tax_rate;
    request.bucket_kind = BUCKET_KIND_POOL;
    request.last_bucket = 0;
    request.capacity = 1000000;
    return world_put_offer (w, &request);
}

/* The rooms and suites of desk_rig.h have no capacity here, so that reports are about the twin rooms. */
static inline int books_setup_under (uint64_t rules)
{
    (void) setup_under (rules, 0);
    struct put_offer_request request = twin_request ();
    twin = world_put_offer (w, &request);
    evening = nights (&band, 10);
    soup = dish ("Soup", 700, 700);
    wine = dish ("Wine", 2100, 1900);
    return 0;
}

static inline int books_setup (void **state)
{
    (void) state;
    (void) books_setup_under (RULES_NEWEST);
    patch_provider (
        (struct patch_provider_request){.provider = hotel, .has_address = true, .address = BYTES_LITERAL ("1 Quay")});
    return 0;
}

/* Two nights with breakfast at 12.00 including 20 % VAT, and 10 % off everything. */
static inline struct id book_with_breakfast_and_code (uint64_t first)
{
    struct extra breakfast = {.code = BYTES_LITERAL ("bf"),
        .name = BYTES_LITERAL ("Breakfast"),
        .price_minor = 1200,
        .per = EXTRA_BASIS_NIGHT,
        .has_tax_rate = true,
        .tax_rate = 2000};
    struct put_promotion_request promotion = {
        .provider = hotel, .code = BYTES_LITERAL ("TEN"), .discount = {.has_percent = true, .percent = 10}};
    struct reserve_item item = world_item (&twin, first, 2, 1);
    patch_offer (
        (struct patch_offer_request){.offer = twin, .has_extras = true, .extras = &breakfast, .extras_count = 1});
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROMOTION, &admin, &promotion), STATUS_OK);
    struct extra_choice choice = {.code = breakfast.code};
    item.has_extras = true;
    item.extras = &choice;
    item.extras_count = 1;
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_promotion_code = true,
        .promotion_code = promotion.code};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request), STATUS_OK);
    return request.reservation;
}

static inline void advance (const struct id *order, uint64_t event)
{
    struct order_advance_request request = {.order = *order, .event = event};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &desk, &request), STATUS_OK);
}

/* Alice's order of that many soups and one wine. It is not accepted yet. */
static inline struct id place (uint64_t soups)
{
    struct order_line lines[] = {{.offer = soup, .quantity = soups}, {.offer = wine, .quantity = 1}};
    struct order_place_request request = {.order = world_id (w), .provider = hotel, .lines = lines, .lines_count = 2};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &alice, &request), STATUS_OK);
    return request.order;
}

static inline struct id dine (uint64_t soups)
{
    struct id order = place (soups);
    advance (&order, ORDER_EVENT_KIND_ACCEPT);
    return order;
}

static inline void report_done (const struct id *payment, uint64_t step)
{
    struct pay_report_request request = {.payment = *payment, .step = step, .result = PAY_RESULT_DONE};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REPORT, &admin, &request), STATUS_OK);
}

/* A payment that is authorised (step 1) and captured (step 2). */
static inline struct id take_payment (const struct id *about, uint64_t way, uint64_t amount_minor)
{
    struct pay_create_request request = {
        .payment = world_id (w), .about = *about, .way = way, .has_amount_minor = true, .amount_minor = amount_minor};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, &request), STATUS_OK);
    report_done (&request.payment, 1);
    report_done (&request.payment, 2);
    return request.payment;
}

#endif
