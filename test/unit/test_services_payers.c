/* Whose money it is: payers, transfers between bookings, corrections and bad debts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/base/amount.h"
#include "schemas/generated/business.h"
#include "schemas/generated/person.h"
#include "schemas/generated/till.h"
#include "test/support/account_rig.h"

#define FIRM(name) SET (buyer_name, BYTES_LITERAL (name)), SET (separate, true)
#define LIST(field, type, ...)                                                                                         \
    SET (field, ((type[]){__VA_ARGS__})), .field##_count = sizeof ((type[]){__VA_ARGS__}) / sizeof (type)

/* At 110.00 a night. */
static struct id stay_of (uint64_t nights)
{
    w->now_ms++;
    return book (&alice, &twin, today + 10, nights);
}

static void change_to (struct id stay, uint64_t nights)
{
    const struct reserve_item item = world_item (&twin, today + 10, nights, 1);
    assert_int_equal (world_move (w, &desk, &stay, &item, 1), STATUS_OK);
}

/* Soup at 7.00 and wine at 21.00. */
static struct id dinner (void)
{
    const struct id order = world_id (w);
    DO (ORDER_PLACE, order_place, .order = order, .provider = hotel,
        .lines = (struct order_line[]){{soup, 1}, {wine, 1}}, .lines_count = 2);
    DO (ORDER_ADVANCE, order_advance, .order = order, .event = ORDER_EVENT_KIND_ACCEPT);
    return order;
}

static struct id by_card (struct id about)
{
    const struct id payment = world_id (w);
    assert_int_equal (
        CALL (&alice, PAY_CREATE, pay_create, .payment = payment, .about = about, .way = PAY_WAY_CARD), STATUS_OK);
    return capture (payment);
}

static int64_t cash (void)
{
    struct till_list_reply reply;
    ask (METHOD_NUMBER_TILL_LIST, &(struct till_list_request){hotel}, &reply);
    return reply.shifts_count > 0 ? reply.shifts->cash_minor : 0;
}

static int64_t posted (enum posting_kind kind, uint64_t first_day, uint64_t last_day)
{
    struct report_lines_reply reply;
    int64_t sum = 0;
    for (uint64_t day = first_day; day <= last_day; day++) {
        ask (METHOD_NUMBER_REPORT_LINES, &(struct report_lines_request){hotel, day, day}, &reply);
        for (size_t i = 0; i < reply.lines_count; i++)
            sum += reply.lines[i].kind == kind ? reply.lines[i].amount_minor : 0;
    }
    return sum;
}

static void expect_bill (struct id about, uint64_t guests_due, uint64_t others_due, uint64_t refunding)
{
    const struct bill now = bill (about);
    assert_int_equal (now.due_minor - now.separate_due_minor, guests_due);
    assert_int_equal (now.separate_due_minor, others_due);
    assert_int_equal (now.refunding_minor, refunding);
}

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

static void test_payers__a_collective_invoice_pools_its_payers_credit (void **state)
{
    (void) state;
    struct id first = stay_of (1), second = stay_of (2);
    (void) PAY (first, SET (amount_minor, 15000), SET (advance, true));
    DO (INVOICE_CREATE, invoice_create, .about = first, SET (buyer_name, BYTES_LITERAL ("Ann")), SET (also, &second),
        .also_count = 1);
    assert_int_equal (invoice (1).due_minor, 18000);
    const struct id mistake = PAY (first, SET (amount_minor, 20000), SET (advance, true));
    expect_bill (first, 0, 0, 2000);
    expect_bill (second, 0, 0, 0);
    assert_int_equal (cash (), 35000);
    DO (PAY_REVERSE, pay_cancel, mistake);
    expect_bill (first, 0, 0, 0);
    expect_bill (second, 18000, 0, 0);
}

static void test_payers__a_dinner_on_the_rooms_bill_is_sold_once (void **state)
{
    (void) state;
    const struct id stay = stay_of (1), order = dinner ();
    struct report_takings_reply takings;
    DO (PAY_TRANSFER, pay_transfer, .about = stay, .target = order, SET (source, TRANSFER_SOURCE_BILL));
    expect_bill (stay, 13800, 0, 0);
    DO (ORDER_STRIKE, order_strike, .order = order, .line = 1);
    expect_bill (order, 0, 0, 0);
    (void) PAY (stay);
    assert_int_equal (cash (), 13100);
    assert_int_equal (posted (POSTING_KIND_CHARGE, today, today), 0);
    assert_int_equal (posted (POSTING_KIND_IMPORTED, today, today), 0);
    ask (METHOD_NUMBER_REPORT_TAKINGS, &(struct report_takings_request){hotel, today, today}, &takings);
    assert_int_equal (takings.totals->captured_minor, 13100);
}

static void test_payers__a_dispute_reaches_money_that_has_moved (void **state)
{
    (void) state;
    const struct id first = stay_of (1), second = stay_of (1), payment = by_card (first);
    struct pay_get_reply got;
    DO (PAY_TRANSFER, pay_transfer, .about = first, .target = second, SET (payment, payment));
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = first);
    for (int is_won = 0; is_won < 2; is_won++) {
        ask (METHOD_NUMBER_PAY_GET, &(struct pay_get_request){payment}, &got);
        assert_int_equal (CALL (&admin, PAY_RECONCILE, pay_reconcile, payment, got.payment.version,
                              REVERSAL_KIND_DISPUTE, BYTES_LITERAL ("dp_1"), 11000, SET (returned, is_won)),
            STATUS_OK);
        expect_bill (first, is_won ? 0 : 11000, 0, 0);
    }
    expect_bill (second, 0, 0, 0);
}

static void test_payers__a_real_refund_outlasts_a_correction_and_a_reversal (void **state)
{
    (void) state;
    const struct id stay = stay_of (3), payment = PAY (stay);
    change_to (stay, 2);
    assert_int_equal (hand_back (payment), 11000);
    w->now_ms += 86400000;
    DO (PAY_CORRECT, pay_correct, payment, PAY_TENDER_TERMINAL);
    expect_bill (stay, 0, 0, 0);
    assert_int_equal (cash (), -11000);
    DO (PAY_REVERSE, pay_cancel, payment);
    expect_bill (stay, 33000, 0, 0);
    assert_int_equal (cash (), -11000);
    assert_int_equal (posted (POSTING_KIND_CASH, today, today), -22000);
    assert_int_equal (posted (POSTING_KIND_TERMINAL, today, today + 1), 0);
}

static void test_payers__a_bad_debt_keeps_its_revenue_and_can_still_be_paid (void **state)
{
    (void) state;
    const struct id stay = stay_of (1);
    DO (PAY_WRITE_OFF, pay_write_off, .about = stay);
    expect_bill (stay, 0, 0, 0);
    assert_int_equal (posted (POSTING_KIND_ITEM, today, today + 10), 11000);
    (void) PAY (stay, SET (amount_minor, 4000));
    assert_int_equal (bill (stay).written_off_minor, 7000);
    DO (PAY_WRITE_OFF, pay_write_off, .about = stay, SET (undo, true));
    expect_bill (stay, 7000, 0, 0);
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

static void test_payers__a_reissued_invoice_shows_no_bad_debt_as_paid (void **state)
{
    (void) state;
    const struct id paid = stay_of (1), unpaid = stay_of (1), payment = PAY (paid);
    DO (INVOICE_CREATE, invoice_create, .about = paid, SET (buyer_name, BYTES_LITERAL ("Ann")),
        LIST (also, struct id, unpaid));
    DO (PAY_WRITE_OFF, pay_write_off, .about = unpaid);
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (amount_minor, 1000));
    assert_int_equal (invoice (3).due_minor, 11000);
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

static void test_payers__an_undo_restores_the_goodwill_of_a_refund_that_stands (void **state)
{
    (void) state;
    const struct id stay = stay_of (1), payment = PAY (stay);
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (amount_minor, 1000));
    const uint64_t step = step_of (payment).number;
    DO (PAY_RESOLVE, pay_resolve, .payment = payment, .step = step, SET (by_hand, true));
    DO (PAY_REVERSE, pay_cancel, .payment = payment);
    const uint64_t starts_ms = w->now_ms += 1000;
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    assert_int_equal (CALL (&admin, CATALOG_UNDO_CHANGES, undo_changes, .provider = hotel, .actor = desk.id,
                          .starts_ms = starts_ms, .ends_ms = starts_ms + 1000),
        STATUS_OK);
    expect_bill (stay, 11000, 0, 0);
}

static void test_payers__another_name_inherits_no_bad_debt (void **state)
{
    (void) state;
    const struct id stay = stay_of (1);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"));
    DO (PAY_WRITE_OFF, pay_write_off, .about = stay);
    assert_int_equal (invoice (1).written_off_minor, 11000);
    DO (INVOICE_CREDIT, invoice_credit, .provider = hotel, .number = 1);
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Beta"));
    expect_bill (stay, 0, 11000, 0);
}

static void test_payers__a_reversal_writes_a_bad_debt_off_again (void **state)
{
    (void) state;
    const struct id stay = stay_of (1);
    DO (PAY_WRITE_OFF, pay_write_off, .about = stay);
    const struct id payment = PAY (stay, SET (amount_minor, 8000));
    DO (PAY_REVERSE, pay_cancel, .payment = payment);
    assert_int_equal (bill (stay).written_off_minor, 11000);
}

static void test_payers__a_dinner_on_the_rooms_bill_is_refunded_on_its_order (void **state)
{
    (void) state;
    const struct id stay = stay_of (1), order = dinner ();
    DO (PAY_TRANSFER, pay_transfer, .about = stay, .target = order, SET (source, TRANSFER_SOURCE_BILL));
    assert_int_equal (
        CALL (&desk, INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"), LIST (also, struct id, order)),
        STATUS_INVALID_ARGUMENT);
    const struct id payment = PAY (stay);
    struct pay_bill_reply reply;
    assert_int_equal (CALL (&desk, PAY_REFUND, pay_refund, .payment = payment), STATUS_FAILED_PRECONDITION);
    ask (METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){order}, &reply);
    DO (PAY_REFUND, pay_refund, .payment = reply.payments->payment);
    expect_bill (stay, 0, 0, 2800);
    assert_int_equal (bill (stay).given_minor, 0);
    assert_int_equal (bill (order).given_minor, 2800);
}

static void test_payers__a_cancellation_pays_the_buyers_other_booking (void **state)
{
    (void) state;
    const struct id first = stay_of (1), second = stay_of (2);
    DO (INVOICE_CREATE, invoice_create, .about = first, FIRM ("Acme"), LIST (also, struct id, second));
    (void) PAY (first, SET (payer_id, 1));
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = first);
    expect_bill (first, 0, 0, 0);
    expect_bill (second, 0, 11000, 0);
}

static void test_payers__a_reversal_follows_its_money_through_several_bookings (void **state)
{
    (void) state;
    const struct id a = stay_of (1), b = stay_of (1), c = stay_of (1),
                    payment = PAY (a, SET (amount_minor, 33000), SET (advance, true));
    DO (PAY_TRANSFER, pay_transfer, .about = a, .target = b);
    DO (PAY_TRANSFER, pay_transfer, .about = b, .target = c);
    DO (PAY_REVERSE, pay_cancel, .payment = payment);
    expect_bill (a, 11000, 0, 0);
    expect_bill (b, 11000, 0, 0);
    expect_bill (c, 11000, 0, 0);
}

static void test_payers__a_deposit_is_deducted_in_parts_and_can_come_back (void **state)
{
    (void) state;
    const struct id tables = world_id (w), table = world_id (w), wrong = dinner (), right = dinner ();
    struct reserve_item item = {.offer = tables, .first = (today + 2) * 24, SET (people, 4)};
    struct pay_bill_reply reply;
    assert_int_equal (
        CALL (&admin, CATALOG_PUT_OFFER, put_offer, .offer = tables, .provider = hotel, .kind = OFFER_KIND_TABLE,
            .name = BYTES_LITERAL ("Table"), .currency = bill (right).currency, SET (bucket_kind, BUCKET_KIND_HOUR),
            .first_bucket = item.first, .last_bucket = item.first + 9, .capacity = 1, SET (people, 4),
            .has_party_price = true, .party_price = {.least_people = 2, .person_minor = 1000}),
        STATUS_OK);
    DO (RESERVE_CREATE, reserve_create, .reservation = table, .mode = RESERVE_MODE_BOOK, .items = &item,
        .items_count = 1);
    const struct id deposit = PAY (table);
    DO (PAY_TRANSFER, pay_transfer, .about = table, .target = wrong, SET (source, TRANSFER_SOURCE_DEPOSIT),
        SET (amount_minor, 2000));
    assert_int_equal (bill (table).deductible_minor, 2000);
    ask (METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){wrong}, &reply);
    DO (PAY_REVERSE, pay_cancel, .payment = reply.payments->payment);
    expect_bill (table, 0, 0, 0);
    DO (PAY_TRANSFER, pay_transfer, .about = table, .target = right, SET (source, TRANSFER_SOURCE_DEPOSIT));
    expect_bill (right, 0, 0, 0);
    expect_bill (table, 0, 0, 1200);
    DO (PAY_REVERSE, pay_cancel, .payment = deposit); /* the recount compares the lines */
    expect_bill (right, 2800, 0, 0);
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

static void test_payers__pooled_credit_pays_a_bad_debt (void **state)
{
    (void) state;
    const struct id unpaid = stay_of (1), paid = stay_of (1);
    DO (PAY_WRITE_OFF, pay_write_off, .about = unpaid);
    (void) PAY (paid, SET (amount_minor, 15000), SET (advance, true));
    DO (INVOICE_CREATE, invoice_create, .about = unpaid, SET (buyer_name, BYTES_LITERAL ("Ann")),
        LIST (also, struct id, paid));
    assert_int_equal (invoice (1).due_minor, 7000);
    assert_int_equal (bill (unpaid).written_off_minor, 7000);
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

static void charge_half_for_cancelling (struct id offer)
{
    patch_offer ((struct patch_offer_request){.offer = offer,
        .has_terms = true,
        .terms = {LIST (cancellation, struct cancel_step, {.kind = TERMS_CHARGE_KIND_PERCENT, .value = 50})}});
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

static void test_payers__a_corrected_method_follows_the_money (void **state)
{
    (void) state;
    const struct id first = stay_of (2), next = stay_of (1), payment = PAY (first);
    struct pay_bill_reply reply;
    DO (PAY_TRANSFER, pay_transfer, first, next, SET (payment, payment));
    DO (PAY_CORRECT, pay_correct, payment, PAY_TENDER_TERMINAL);
    ask (METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){next}, &reply);
    const struct id moved = reply.payments->payment;
    DO (PAY_RESOLVE, pay_resolve, .payment = moved, .step = step_of (moved).number, SET (by_hand, true));
    assert_int_equal (posted (POSTING_KIND_TERMINAL, today, today), -11000);
    assert_int_equal (cash (), 0);
}

static void test_payers__another_bill_needs_no_reason_for_having_no_vat (void **state)
{
    (void) state;
    patch_offer ((struct patch_offer_request){.offer = twin, SET (tax_rate, 700)});
    const struct id stay = stay_of (1);
    DO (PAY_TRANSFER, pay_transfer, stay, dinner (), SET (source, TRANSFER_SOURCE_BILL));
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Bolt"));
    const struct invoice issued = invoice (1);
    assert_true (issued.lines[1].debt);
    for (size_t i = 0; i < issued.missing_count; i++)
        assert_int_not_equal (issued.missing[i], INVOICE_CONTENT_EXEMPTION_NOTE);
}

/* Three glasses of wine at 21.00, each on the invoice of another diner. */
static struct id round_of_wine (void)
{
    const struct id order = world_id (w);
    DO (ORDER_PLACE, order_place, .order = order, .provider = hotel, .lines = &(struct order_line){wine, 3},
        .lines_count = 1);
    DO (ORDER_ADVANCE, order_advance, .order = order, .event = ORDER_EVENT_KIND_ACCEPT);
    for (const char *name = "abc"; *name != '\0'; name++)
        DO (INVOICE_CREATE, invoice_create, .about = order, SET (buyer_name, bytes_text (name)), SET (separate, true),
            LIST (shares, struct invoice_share, {1, SET (quantity, 1)}));
    return order;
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

#define TEST(name) cmocka_unit_test_setup_teardown (name, books_setup, teardown)

/* Four guests at 10.00 each, of which the terms ask for that percentage in advance. */
static struct id table_with_deposit (uint64_t percent)
{
    const struct id tables = world_id (w), table = world_id (w);
    struct reserve_item item = {.offer = tables, .first = (today + 2) * 24, SET (people, 4)};
    assert_int_equal (
        CALL (&admin, CATALOG_PUT_OFFER, put_offer, .offer = tables, .provider = hotel, .kind = OFFER_KIND_TABLE,
            .name = BYTES_LITERAL ("Table"), .currency = bill (stay_of (1)).currency,
            SET (bucket_kind, BUCKET_KIND_HOUR), .first_bucket = item.first, .last_bucket = item.first + 9,
            .capacity = 1, SET (people, 4), .has_party_price = true,
            .party_price = {.least_people = 2, .person_minor = 1000}, .has_terms = true,
            .terms = {.has_deposit = true, .deposit = {.kind = TERMS_CHARGE_KIND_PERCENT, .value = percent}}),
        STATUS_OK);
    DO (RESERVE_CREATE, reserve_create, .reservation = table, .mode = RESERVE_MODE_BOOK, .items = &item,
        .items_count = 1);
    (void) PAY (table, SET (amount_minor, 40 * percent));
    return table;
}

static void test_payers__a_price_with_a_part_deposit_is_not_deducted (void **state)
{
    (void) state;
    const struct id menu = table_with_deposit (30), deposit = table_with_deposit (100), first = dinner (),
                    second = dinner ();
    assert_int_equal (
        CALL (&desk, PAY_TRANSFER, pay_transfer, .about = menu, .target = first, SET (source, TRANSFER_SOURCE_DEPOSIT)),
        STATUS_FAILED_PRECONDITION);
    DO (INVOICE_CREATE, invoice_create, .about = menu, SET (buyer_name, BYTES_LITERAL ("Ann")),
        LIST (also, struct id, first));
    DO (INVOICE_CREATE, invoice_create, .about = deposit, SET (buyer_name, BYTES_LITERAL ("Ben")),
        LIST (also, struct id, second));
    assert_int_equal (invoice (1).total_minor, 6800);
    assert_int_equal (invoice (2).total_minor, 2800);
}

static void test_payers__a_firms_moved_credit_comes_back_to_the_firm (void **state)
{
    (void) state;
    const struct id stay = stay_of (3), next = stay_of (1);
    struct pay_bill_reply reply;
    DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"));
    DO (INVOICE_PAY, invoice_pay, .provider = hotel, .number = 1, .tender = PAY_TENDER_TRANSFER);
    ask (METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){stay}, &reply);
    (void) capture (reply.payments->payment);
    change_to (stay, 2);
    charge (stay, "Minibar", 4000);
    DO (PAY_TRANSFER, pay_transfer, .about = stay, .target = next);
    ask (METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){next}, &reply);
    DO (PAY_REVERSE, pay_cancel, .payment = reply.payments->payment);
    expect_bill (stay, 4000, 0, 11000);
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

static void test_payers__a_refund_of_moved_money_at_the_processor_is_no_goodwill (void **state)
{
    (void) state;
    const struct id first = stay_of (1), second = stay_of (1), payment = by_card (first);
    struct pay_get_reply got;
    DO (PAY_TRANSFER, pay_transfer, .about = first, .target = second, SET (payment, payment));
    ask (METHOD_NUMBER_PAY_GET, &(struct pay_get_request){payment}, &got);
    assert_int_equal (CALL (&admin, PAY_RECONCILE, pay_reconcile, payment, got.payment.version, REVERSAL_KIND_REFUND,
                          BYTES_LITERAL ("re_1"), 11000),
        STATUS_OK);
    expect_bill (first, 22000, 0, 0);
    expect_bill (second, 0, 0, 0);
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

static void test_payers__an_invoice_is_paid_without_its_bad_debt (void **state)
{
    (void) state;
    for (uint64_t number = 1; number <= 2; number++) {
        const struct id first = stay_of (1), second = stay_of (2);
        struct invoice_pay_reply reply;
        DO (INVOICE_CREATE, invoice_create, .about = first, FIRM ("Acme"), LIST (also, struct id, second));
        DO (PAY_WRITE_OFF, pay_write_off, .about = first, SET (amount_minor, 5000));
        DO (INVOICE_PAY, invoice_pay, hotel, number, PAY_TENDER_TRANSFER, .has_amount_minor = number == 2,
            .amount_minor = number == 2 ? 28000 : 0);
        world_reply (w, &invoice_pay_reply_type, &reply);
        const struct id payments[] = {reply.payments[0], reply.payments[1]};
        assert_int_equal (reply.amount_minor, 28000);
        (void) capture (payments[0]);
        (void) capture (payments[1]);
        assert_int_equal (bill (first).written_off_minor, 5000);
        expect_bill (second, 0, 0, 0);
    }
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

/* The first payment of the booking. */
static struct id payment_in (struct id about)
{
    struct pay_bill_reply reply;
    ask (METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){about}, &reply);
    return reply.payments->payment;
}

static void test_payers__a_reversed_deposit_is_due_once (void **state)
{
    (void) state;
    const struct id table = table_with_deposit (100), meal = dinner ();
    DO (PAY_TRANSFER, pay_transfer, .about = table, .target = meal, SET (source, TRANSFER_SOURCE_DEPOSIT),
        SET (amount_minor, 2500));
    const struct id deposit = payment_in (table);
    DO (PAY_REVERSE, pay_cancel, .payment = deposit);
    expect_bill (table, 1500, 0, 0);
    expect_bill (meal, 2800, 0, 0);
}

static void test_payers__change_pays_no_bad_debt (void **state)
{
    (void) state;
    for (int is_firms = 0; is_firms < 2; is_firms++) {
        const struct id stay = stay_of (1);
        const int64_t before = cash ();
        if (is_firms)
            DO (INVOICE_CREATE, invoice_create, .about = stay, FIRM ("Acme"));
        DO (PAY_WRITE_OFF, pay_write_off, .about = stay);
        charge (stay, "Minibar", 2000);
        (void) PAY (stay, SET (amount_minor, 5000));
        assert_int_equal (cash () - before, 2000);
        assert_int_equal (bill (stay).written_off_minor, 11000);
        charge (stay, "Minibar", 2000);
        (void) PAY (stay, SET (amount_minor, 5000), SET (tender, PAY_TENDER_TRANSFER));
        assert_int_equal (bill (stay).written_off_minor, 8000);
    }
}

static void test_payers__a_reversal_takes_back_the_refunds_of_moved_money (void **state)
{
    (void) state;
    const struct id first = stay_of (2), second = stay_of (1), payment = PAY (first);
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = first);
    DO (PAY_TRANSFER, pay_transfer, .about = first, .target = second);
    const struct id moved = payment_in (second);
    const uint64_t step = step_of (moved).number;
    DO (PAY_RESOLVE, pay_resolve, .payment = moved, .step = step, SET (by_hand, true));
    assert_int_equal (cash (), 11000);
    DO (PAY_REVERSE, pay_cancel, .payment = payment, SET (with_refunds, true));
    assert_int_equal (cash (), 0);
    expect_bill (first, 0, 0, 0);
    expect_bill (second, 11000, 0, 0);
}

static void test_payers__a_reversal_drops_the_goodwill_of_moved_money (void **state)
{
    (void) state;
    const struct id first = stay_of (1), second = stay_of (1), payment = PAY (first);
    DO (PAY_TRANSFER, pay_transfer, .about = first, .target = second, SET (payment, payment));
    const struct id moved = payment_in (second);
    DO (PAY_REFUND, pay_refund, .payment = moved, SET (amount_minor, 1500));
    DO (PAY_REVERSE, pay_cancel, .payment = payment);
    expect_bill (second, 11000, 0, 0);
}

static void test_payers__a_named_payment_brings_what_has_moved_from_it (void **state)
{
    (void) state;
    charge_half_for_cancelling (twin);
    const struct id first = stay_of (2), second = stay_of (3);
    DO (INVOICE_CREATE, invoice_create, .about = first, FIRM ("Frim"), LIST (also, struct id, second));
    const struct id payment = PAY (first, SET (payer_id, 1));
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = first);
    DO (INVOICE_CREATE, invoice_create, .about = first, FIRM ("Firm"), LIST (also, struct id, second),
        LIST (payments, struct id, payment));
    expect_bill (first, 0, 0, 0);
    expect_bill (second, 0, 22000, 0);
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

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_payers__reinstating_takes_no_goodwill_from_another_payers_fee),
        TEST (test_payers__a_night_that_comes_and_goes_leaves_the_shares),
        TEST (test_payers__an_invoice_warns_when_it_takes_a_firms_lines),
        TEST (test_payers__a_refunded_portion_is_that_of_the_named_payment),
        TEST (test_payers__a_struck_portion_is_an_unpaid_one),
        TEST (test_payers__a_receipt_has_the_diners_own_portions),
        TEST (test_payers__a_diners_struck_dish_pays_for_nobody_else),
        TEST (test_payers__a_new_invoice_corrects_a_wrong_guess),
        TEST (test_payers__an_included_breakfast_shares_only_its_own_rooms_fee),
        TEST (test_payers__reinstating_leaves_each_payer_their_earlier_fee),
        TEST (test_payers__a_corrected_method_follows_the_money),
        TEST (test_payers__another_bill_needs_no_reason_for_having_no_vat),
        TEST (test_payers__a_further_night_leaves_the_invoice_for_a_share),
        TEST (test_payers__pooled_credit_pays_a_bad_debt),
        TEST (test_payers__another_name_inherits_no_bad_debt),
        TEST (test_payers__a_reversal_writes_a_bad_debt_off_again),
        TEST (test_payers__a_dinner_on_the_rooms_bill_is_refunded_on_its_order),
        TEST (test_payers__a_cancellation_pays_the_buyers_other_booking),
        TEST (test_payers__a_reversal_follows_its_money_through_several_bookings),
        TEST (test_payers__a_deposit_is_deducted_in_parts_and_can_come_back),
        TEST (test_payers__credit_pays_the_invoiced_part_of_a_shared_line_first),
        TEST (test_payers__a_named_payment_leaves_the_guests_tip_too),
        TEST (test_payers__an_undo_restores_the_goodwill_of_a_refund_that_stands),
        TEST (test_payers__a_clerks_export_skips_the_payments_that_they_entered),
        TEST (test_payers__a_reissued_invoice_shows_no_bad_debt_as_paid),
        TEST (test_payers__the_desk_says_whose_earlier_money_was),
        TEST (test_payers__a_guests_refund_is_no_goodwill_for_the_firm),
        TEST (test_payers__a_corrected_name_keeps_the_payer),
        TEST (test_payers__a_diner_pays_for_one_dish_and_gets_change),
        TEST (test_payers__two_payers_share_a_line),
        TEST (test_payers__a_collective_invoice_pools_its_payers_credit),
        TEST (test_payers__a_dinner_on_the_rooms_bill_is_sold_once),
        TEST (test_payers__a_dispute_reaches_money_that_has_moved),
        TEST (test_payers__a_real_refund_outlasts_a_correction_and_a_reversal),
        TEST (test_payers__a_bad_debt_keeps_its_revenue_and_can_still_be_paid),
        TEST (test_payers__a_voided_charge_goes_back_in_one_refund),
        TEST (test_payers__an_invoice_is_paid_without_its_bad_debt),
        TEST (test_payers__the_fee_for_the_first_night_is_its_payers),
        TEST (test_payers__payers_share_a_waiver),
        TEST (test_payers__an_undo_restores_the_goodwill_of_the_payer_without_a_fee),
        TEST (test_payers__a_reversed_deposit_is_due_once),
        TEST (test_payers__change_pays_no_bad_debt),
        TEST (test_payers__a_reversal_takes_back_the_refunds_of_moved_money),
        TEST (test_payers__a_reversal_drops_the_goodwill_of_moved_money),
        TEST (test_payers__a_named_payment_brings_what_has_moved_from_it),
        TEST (test_payers__a_price_with_a_part_deposit_is_not_deducted),
        TEST (test_payers__a_firms_moved_credit_comes_back_to_the_firm),
        TEST (test_payers__a_dish_is_refunded_to_the_diner_who_paid_for_it),
        TEST (test_payers__a_refund_of_moved_money_at_the_processor_is_no_goodwill),
        TEST (test_payers__a_payment_for_the_guests_lines_is_the_guests),
        TEST (test_payers__a_refunded_meal_leaves_the_sales),
        TEST (test_payers__a_waiver_gives_the_discount_back_to_the_cancellation_charges),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
