/* Whose money it is: the payers of one booking, their lines and their fees. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/payers_rig.h"

static void test_payers__the_desk_says_whose_earlier_money_was (void **state)
{
    (void) state;
    for (size_t is_firms = 0; is_firms < 2; is_firms++) {
        struct id stay = stay_of (3), payment = PAY (stay, SET (amount_minor, 9000));
        charge (stay, "Minibar", 2000);
        assert_int_equal (
            CALL (&desk, INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"), SET (ask_first, true)),
            STATUS_FAILED_PRECONDITION);
        DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"), LIST (lines, uint64_t, 1),
            SET (payments, &payment), .payments_count = is_firms);
        expect_bill (stay, is_firms ? 2000 : 0, is_firms ? 24000 : 33000, is_firms ? 0 : 7000);
    }
}

static void test_payers__a_guests_refund_is_no_goodwill_for_the_firm (void **state)
{
    (void) state;
    const struct id stay = stay_of (1), payment = by_card (stay);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"));
    DO (PAY_REFUND, pay_refund, .payment = payment);
    expect_bill (stay, 0, 11000, 11000);
}

static void test_payers__a_corrected_name_keeps_the_payer (void **state)
{
    (void) state;
    const struct id stay = stay_of (3);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme Ldt"));
    (void) PAY (stay, SET (payer_id, 1), SET (amount_minor, 44000), SET (advance, true));
    change_to (stay, 4);
    DO (INVOICE_CREDIT, invoice_credit, .provider = hotel, .number = 1);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme Ltd"));
    assert_int_equal (invoice (3).payer_id, 1);
    expect_bill (stay, 0, 0, 0);
}

static void test_payers__a_diner_pays_for_one_dish_and_gets_change (void **state)
{
    (void) state;
    const struct id order = dinner (), payment = PAY (order, LIST (bill_lines, uint64_t, 2), SET (amount_minor, 5000));
    struct pay_receipts_reply reply;
    ask (METHOD_NUMBER_PAY_RECEIPTS, &(struct pay_receipts_request){payment}, &reply);
    assert_int_equal (reply.receipts->lines_count, 1);
    assert_int_equal (reply.receipts->lines->tax_rate, 1900);
    assert_int_equal (cash (), 2100);
}

static void test_payers__two_payers_share_a_line (void **state)
{
    (void) state;
    const struct id halved = stay_of (3), by_nights = stay_of (3);
    DO (INVOICE_CREATE, invoice_create, .about = halved, FIRM ("Acme"),
        LIST (shares, struct invoice_share, {1, SET (amount_minor, 16500)}));
    DO (INVOICE_CREATE, invoice_create, .about = by_nights, FIRM ("Acme"),
        LIST (shares, struct invoice_share, {1, SET (quantity, 2)}));
    expect_bill (halved, 16500, 16500, 0);
    expect_bill (by_nights, 11000, 22000, 0);
    change_to (halved, 2);
    change_to (by_nights, 2);
    expect_bill (halved, 11000, 11000, 0);
    expect_bill (by_nights, 0, 22000, 0);
}

static void test_payers__a_voided_charge_goes_back_in_one_refund (void **state)
{
    (void) state;
    const struct id stay = stay_of (3);
    charge (stay, "Minibar", 1230);
    const struct id first = PAY (stay, SET (amount_minor, 9000)), second = PAY (stay);
    DO (RESERVE_VOID_CHARGE, reserve_void_charge, .reservation = stay, .number = 1);
    assert_int_equal (amount_max (step_of (first).amount_minor, step_of (second).amount_minor), 1230);
}

static void test_payers__a_refunded_meal_leaves_the_sales (void **state)
{
    (void) state;
    struct report_sales_reply sales;
    const struct id payment = PAY (dinner ());
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (bill_line, 2));
    ask (METHOD_NUMBER_REPORT_SALES, &(struct report_sales_request){hotel, today, today}, &sales);
    assert_int_equal (sales.totals->amount_minor, 700);
    assert_int_equal (sales.totals->tax_minor, 46);
}

static void test_payers__a_waiver_gives_the_discount_back_to_the_cancellation_charges (void **state)
{
    (void) state;
    patch_offer ((struct patch_offer_request){.offer = twin,
        .has_terms = true,
        .terms = {LIST (cancellation, struct cancel_step, {.kind = TERMS_CHARGE_KIND_PERCENT, .value = 50})}});
    assert_int_equal (
        CALL (&admin, CATALOG_PUT_PROMOTION, put_promotion, .provider = hotel, .code = BYTES_LITERAL ("FORTY"),
            .discount = {SET (amount_minor, 4000), SET (currency, bill (stay_of (1)).currency)}),
        STATUS_OK);
    for (int is_later = 0; is_later < 2; is_later++) {
        const struct id stay = world_id (w);
        struct reserve_item item = world_item (&twin, today + 10, 4, 1);
        assert_int_equal (CALL (&alice, RESERVE_CREATE, reserve_create, .reservation = stay, .mode = RESERVE_MODE_BOOK,
                              .items = &item, .items_count = 1, SET (promotion_code, BYTES_LITERAL ("FORTY"))),
            STATUS_OK);
        item.count = 2;
        DO (RESERVE_MOVE, reserve_move, .reservation = stay, .items = &item, .items_count = 1,
            SET (waive_fee, !is_later));
        if (is_later)
            DO (RESERVE_WAIVE_FEE, reserve_waive_fee, .reservation = stay);
        expect_bill (stay, 18000, 0, 0);
        DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
        expect_bill (stay, 9000, 0, 0);
    }
}

static void test_payers__a_clerks_export_skips_the_payments_that_they_entered (void **state)
{
    (void) state;
    struct export_reply reply;
    (void) PAY (stay_of (1));
    assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_EXPORT, &desk, &(struct export_request){0}), STATUS_OK);
    world_reply (w, &export_reply_type, &reply);
    assert_false (reply.has_page_token);
    for (size_t i = 0; i < reply.rows_count; i++)
        assert_false (reply.rows[i].has_payment);
}

static void test_payers__a_named_payment_leaves_the_guests_tip_too (void **state)
{
    (void) state;
    struct id order = world_id (w);
    DO (ORDER_PLACE, order_place, .order = order, .provider = hotel, .lines = &(struct order_line){wine, 1},
        .lines_count = 1, SET (tip_minor, 500));
    DO (ORDER_ADVANCE, order_advance, .order = order, .event = ORDER_EVENT_KIND_ACCEPT);
    const struct id payment = PAY (order);
    DO (INVOICE_CREATE, invoice_create, .about = order, FIRM ("Acme"), LIST (payments, struct id, payment));
    expect_bill (order, 0, 0, 0);
}

static void test_payers__credit_pays_the_invoiced_part_of_a_shared_line_first (void **state)
{
    (void) state;
    const struct id stay = stay_of (1);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Bolt"));
    (void) PAY (stay, SET (payer_id, 1));
    DO (INVOICE_CREDIT, invoice_credit, .provider = hotel, .number = 1);
    change_to (stay, 3);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"), .has_payments = true,
        LIST (shares, struct invoice_share, {1, SET (amount_minor, 4000)}));
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Bolt"), LIST (lines, uint64_t, 2));
    assert_int_equal (invoice (4).due_minor, 11000);
    assert_int_equal (invoice (4).unpaid_minor, 11000);
}

static void test_payers__a_further_night_leaves_the_invoice_for_a_share (void **state)
{
    (void) state;
    const struct id stay = stay_of (2);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"),
        LIST (shares, struct invoice_share, {1, SET (amount_minor, 4000)}));
    change_to (stay, 3);
    assert_false (invoice (1).has_credited_by);
    expect_bill (stay, 29000, 4000, 0);
}

static void test_payers__reinstating_takes_no_goodwill_from_another_payers_fee (void **state)
{
    (void) state;
    const struct id stay = world_id (w);
    struct reserve_item items[] = {world_item (&twin, today + 10, 2, 1), world_item (&twin, today + 5, 1, 1)};
    patch_offer ((struct patch_offer_request){.offer = twin,
        .has_terms = true,
        .terms = {LIST (cancellation, struct cancel_step, {.kind = TERMS_CHARGE_KIND_PERCENT, .value = 100})}});
    assert_int_equal (CALL (&alice, RESERVE_CREATE, reserve_create, .reservation = stay, .mode = RESERVE_MODE_BOOK,
                          .items = items, .items_count = 2),
        STATUS_OK);
    const struct id payment = PAY (stay);
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (amount_minor, 16500));
    change_to (stay, 2);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Bolt"), LIST (lines, uint64_t, 2));
    change_to (stay, 1);
    expect_bill (stay, 0, 0, 16500);
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    DO (RESERVE_REINSTATE, reserve_attend, .reservation = stay);
    expect_bill (stay, 0, 0, 16500);
}

static void test_payers__an_included_breakfast_shares_only_its_own_rooms_fee (void **state)
{
    (void) state;
    const struct id loft = world_id (w), stay = world_id (w);
    struct extra breakfast = {
        BYTES_LITERAL ("b"), BYTES_LITERAL ("Breakfast"), 2000, EXTRA_BASIS_NIGHT, SET (tax_rate, 1900)};
    struct rate_plan plan = {
        .code = breakfast.code, .name = breakfast.name, SET (includes, &breakfast.code), .includes_count = 1};
    assert_int_equal (CALL (&admin, CATALOG_PUT_OFFER, put_offer, .offer = loft, .provider = hotel,
                          .kind = OFFER_KIND_ROOM, .name = BYTES_LITERAL ("Suite"), .price_minor = 20000,
                          .currency = BYTES_LITERAL ("GBP"), SET (bucket_kind, BUCKET_KIND_NIGHT),
                          .first_bucket = today, .last_bucket = today + 30, .capacity = 1, SET (tax_rate, 2500),
                          SET (extras, &breakfast), .extras_count = 1, SET (rate_plans, &plan), .rate_plans_count = 1),
        STATUS_OK);
    charge_half_for_cancelling (twin);
    charge_half_for_cancelling (loft);
    struct reserve_item items[] = {{twin, today + 10}, {loft, today + 10, SET (rate_plan, plan.code)}};
    assert_int_equal (CALL (&alice, RESERVE_CREATE, reserve_create, .reservation = stay, .mode = RESERVE_MODE_BOOK,
                          .items = items, .items_count = 2),
        STATUS_OK);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Bolt"), LIST (lines, uint64_t, 1));
    assert_int_equal (CALL (&alice, RESERVE_CANCEL, reserve_cancel, .reservation = stay), STATUS_OK);
    expect_bill (stay, 10000, 5500, 0);
}

static void test_payers__reinstating_leaves_each_payer_their_earlier_fee (void **state)
{
    (void) state;
    charge_half_for_cancelling (twin);
    const struct id stay = world_id (w);
    struct reserve_item items[] = {world_item (&twin, today + 10, 1, 3), world_item (&twin, today + 15, 2, 1)};
    assert_int_equal (CALL (&alice, RESERVE_CREATE, reserve_create, .reservation = stay, .mode = RESERVE_MODE_BOOK,
                          .items = items, .items_count = 2),
        STATUS_OK);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Bolt"), LIST (lines, uint64_t, 1));
    items[0].quantity = 2;
    assert_int_equal (world_move (w, &alice, &stay, items, 2), STATUS_OK);
    items[0].quantity = 1;
    DO (RESERVE_MOVE, reserve_move, .reservation = stay, .items = items, .items_count = 2, SET (waive_fee, true));
    items[1].count = 1;
    assert_int_equal (world_move (w, &alice, &stay, items, 2), STATUS_OK);
    expect_bill (stay, 16500, 16500, 0);
    assert_int_equal (CALL (&alice, RESERVE_CANCEL, reserve_cancel, .reservation = stay), STATUS_OK);
    DO (RESERVE_REINSTATE, reserve_attend, .reservation = stay);
    expect_bill (stay, 16500, 16500, 0);
}

static void test_payers__a_refunded_portion_is_that_of_the_named_payment (void **state)
{
    (void) state;
    const struct id order = round_of_wine (), first = PAY (order, SET (payer_id, 1));
    (void) PAY (order, SET (payer_id, 3));
    (void) PAY (order, SET (payer_id, 2));
    DO (PAY_REFUND, pay_refund, .payment = first, SET (line, 1));
    assert_int_equal (step_of (first).amount_minor, 2100);
    expect_bill (order, 0, 0, 2100);
}

static void test_payers__a_struck_portion_is_an_unpaid_one (void **state)
{
    (void) state;
    const struct id order = round_of_wine ();
    (void) PAY (order, SET (payer_id, 3));
    DO (ORDER_STRIKE, order_strike, .order = order, .line = 1);
    expect_bill (order, 0, 2100, 0);
}

static void test_payers__a_receipt_has_the_diners_own_portions (void **state)
{
    (void) state;
    struct pay_receipts_reply reply;
    const struct id order = round_of_wine (), payment = PAY (order, SET (payer_id, 2));
    ask (METHOD_NUMBER_PAY_RECEIPTS, &(struct pay_receipts_request){payment}, &reply);
    assert_int_equal (reply.receipts->lines->quantity, 1);
    assert_false (reply.receipts->lines->partial);
}

static void test_payers__a_diners_struck_dish_pays_for_nobody_else (void **state)
{
    (void) state;
    const struct id order = dinner ();
    (void) PAY (order, LIST (bill_lines, uint64_t, 2));
    DO (ORDER_STRIKE, order_strike, .order = order, .line = 2);
    expect_bill (order, 700, 0, 2100);
}

static void test_payers__a_new_invoice_corrects_a_wrong_guess (void **state)
{
    (void) state;
    const struct id stay = stay_of (2);
    (void) PAY (stay, SET (amount_minor, 5000));
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"));
    DO (INVOICE_CREDIT, invoice_credit, .provider = hotel, .number = 1);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"), .has_payments = true);
    expect_bill (stay, 0, 22000, 5000);
}

static void test_payers__an_invoice_warns_when_it_takes_a_firms_lines (void **state)
{
    (void) state;
    struct invoice_reply reply;
    const struct id stay = stay_of (2);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"));
    change_to (stay, 1);
    DO (INVOICE_CREATE, invoice_create, .about = stay, SET (buyer_name, BYTES_LITERAL ("Ann")));
    world_reply (w, &invoice_reply_type, &reply);
    assert_true (reply.has_warning);
}

static void test_payers__a_night_that_comes_and_goes_leaves_the_shares (void **state)
{
    (void) state;
    const struct id stay = stay_of (2);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"),
        LIST (shares, struct invoice_share, {1, SET (amount_minor, 12000)}));
    for (int round = 0; round < 2; round++) {
        change_to (stay, 3);
        expect_bill (stay, 21000, 12000, 0);
        change_to (stay, 2);
        expect_bill (stay, 10000, 12000, 0);
        assert_false (invoice (1).has_credited_by);
    }
    change_to (stay, 1);
    expect_bill (stay, 5000, 6000, 0);
}

static void test_payers__a_dish_is_refunded_to_the_diner_who_paid_for_it (void **state)
{
    (void) state;
    const struct id order = dinner (), soups = PAY (order, LIST (bill_lines, uint64_t, 1)),
                    wines = PAY (order, LIST (bill_lines, uint64_t, 2));
    DO (PAY_REFUND, pay_refund, .payment = wines, SET (line, 1));
    assert_int_equal (step_of (soups).amount_minor, 700);
    expect_bill (order, 0, 0, 700);
}

static void test_payers__a_payment_for_the_guests_lines_is_the_guests (void **state)
{
    (void) state;
    const struct id stay = stay_of (1);
    struct pay_get_reply got;
    charge (stay, "Minibar", 2000);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"), LIST (lines, uint64_t, 1));
    ask (METHOD_NUMBER_PAY_GET,
        &(struct pay_get_request){PAY (stay, LIST (bill_lines, uint64_t, 2), SET (amount_minor, 2000))}, &got);
    assert_true (got.payment.guest_only);
}

static void test_payers__the_fee_for_the_first_night_is_its_payers (void **state)
{
    (void) state;
    patch_offer ((struct patch_offer_request){.offer = twin,
        .has_terms = true,
        .terms = {LIST (cancellation, struct cancel_step, {.kind = TERMS_CHARGE_KIND_NIGHTS, .value = 1}),
            .has_no_show = true, .no_show = {.kind = TERMS_CHARGE_KIND_NIGHTS, .value = 2}}});
    const struct id cancelled = stay_of (3), absent = book (&alice, &twin, today, 3);
    DO (INVOICE_CREATE, invoice_create, .about = cancelled, FIRM ("Acme"));
    change_to (cancelled, 4);
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = cancelled);
    expect_bill (cancelled, 0, 11000, 0);
    DO (INVOICE_CREATE, invoice_create, .about = absent, FIRM ("Acme"),
        LIST (shares, struct invoice_share, {1, SET (quantity, 1)}));
    DO (RESERVE_NO_SHOW, reserve_attend, .reservation = absent);
    expect_bill (absent, 11000, 11000, 0);
}

static void test_payers__an_undo_restores_the_goodwill_of_the_payer_without_a_fee (void **state)
{
    (void) state;
    patch_offer ((struct patch_offer_request){.offer = twin,
        .has_terms = true,
        .terms = {LIST (cancellation, struct cancel_step, {.kind = TERMS_CHARGE_KIND_NIGHTS, .value = 1})}});
    const struct id stay = stay_of (3), payment = PAY (stay);
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (amount_minor, 1500));
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"), .has_payments = true,
        LIST (shares, struct invoice_share, {1, SET (quantity, 1)}));
    const struct bill was = bill (stay);
    const uint64_t starts_ms = w->now_ms += 1000;
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    assert_int_equal (bill (stay).separate_due_minor, 11000 - 500);
    assert_int_equal (CALL (&admin, CATALOG_UNDO_CHANGES, undo_changes, .provider = hotel, .actor = desk.id,
                          .starts_ms = starts_ms, .ends_ms = starts_ms + 1000),
        STATUS_OK);
    assert_int_equal (bill (stay).given_minor, 1500);
    assert_int_equal (bill (stay).due_minor, was.due_minor);
}

static void test_payers__payers_share_a_waiver (void **state)
{
    (void) state;
    charge_half_for_cancelling (twin);
    const struct id stay = stay_of (3);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"),
        LIST (shares, struct invoice_share, {1, SET (amount_minor, 22000)}));
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    DO (RESERVE_WAIVE_FEE, reserve_waive_fee, .reservation = stay, SET (amount_minor, 6000));
    expect_bill (stay, 3500, 7000, 0);
}

static void test_payers__an_undone_waiver_and_cancellation_leave_a_firm_its_earlier_fee (void **state)
{
    (void) state;
    charge_half_for_cancelling (twin);
    const struct id stay = stay_of (4);
    change_to (stay, 2);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"),
        LIST (shares, struct invoice_share, {2, SET (quantity, 1)}));
    expect_bill (stay, 22000, 11000, 0);
    const uint64_t starts_ms = w->now_ms += 1000;
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    DO (RESERVE_WAIVE_FEE, reserve_waive_fee, .reservation = stay);
    assert_int_equal (CALL (&admin, CATALOG_UNDO_CHANGES, undo_changes, .provider = hotel, .actor = desk.id,
                          .starts_ms = starts_ms, .ends_ms = starts_ms + 1000),
        STATUS_OK);
    expect_bill (stay, 22000, 11000, 0);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_payers__the_desk_says_whose_earlier_money_was),
        TEST (test_payers__a_guests_refund_is_no_goodwill_for_the_firm),
        TEST (test_payers__a_corrected_name_keeps_the_payer),
        TEST (test_payers__a_diner_pays_for_one_dish_and_gets_change),
        TEST (test_payers__two_payers_share_a_line),
        TEST (test_payers__a_voided_charge_goes_back_in_one_refund),
        TEST (test_payers__a_refunded_meal_leaves_the_sales),
        TEST (test_payers__a_waiver_gives_the_discount_back_to_the_cancellation_charges),
        TEST (test_payers__a_clerks_export_skips_the_payments_that_they_entered),
        TEST (test_payers__a_named_payment_leaves_the_guests_tip_too),
        TEST (test_payers__credit_pays_the_invoiced_part_of_a_shared_line_first),
        TEST (test_payers__a_further_night_leaves_the_invoice_for_a_share),
        TEST (test_payers__reinstating_takes_no_goodwill_from_another_payers_fee),
        TEST (test_payers__an_included_breakfast_shares_only_its_own_rooms_fee),
        TEST (test_payers__reinstating_leaves_each_payer_their_earlier_fee),
        TEST (test_payers__a_refunded_portion_is_that_of_the_named_payment),
        TEST (test_payers__a_struck_portion_is_an_unpaid_one),
        TEST (test_payers__a_receipt_has_the_diners_own_portions),
        TEST (test_payers__a_diners_struck_dish_pays_for_nobody_else),
        TEST (test_payers__a_new_invoice_corrects_a_wrong_guess),
        TEST (test_payers__an_invoice_warns_when_it_takes_a_firms_lines),
        TEST (test_payers__a_night_that_comes_and_goes_leaves_the_shares),
        TEST (test_payers__a_dish_is_refunded_to_the_diner_who_paid_for_it),
        TEST (test_payers__a_payment_for_the_guests_lines_is_the_guests),
        TEST (test_payers__the_fee_for_the_first_night_is_its_payers),
        TEST (test_payers__an_undo_restores_the_goodwill_of_the_payer_without_a_fee),
        TEST (test_payers__payers_share_a_waiver),
        TEST (test_payers__an_undone_waiver_and_cancellation_leave_a_firm_its_earlier_fee),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
