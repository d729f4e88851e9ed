/* Money between bookings, and what is taken back: transfers, collective invoices, reversals and bad debts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/payers_rig.h"

static void test_transfers__a_collective_invoice_pools_its_payers_credit (void **state)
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

static void test_transfers__a_dinner_on_the_rooms_bill_is_sold_once (void **state)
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

static void test_transfers__a_dispute_reaches_money_that_has_moved (void **state)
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

static void test_transfers__a_real_refund_outlasts_a_correction_and_a_reversal (void **state)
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

static void test_transfers__the_debt_of_a_hold_is_due_when_the_hold_ends (void **state)
{
    (void) state;
    for (uint64_t confirms = 0; confirms < 2; confirms++) {
        const struct id held = world_take (w, &alice, RESERVE_MODE_HOLD, &twin, today + 10, 1), payment = world_id (w);
        DO (PAY_CREATE, pay_create, .payment = payment, .about = held, .way = PAY_WAY_DESK);
        struct reserve_item item = world_item (&twin, today + 10, 1, 1);
        item.has_agreed_price_minor = true; /* money for a hold is taken only if that costs nothing */
        assert_int_equal (world_move (w, &desk, &held, &item, 1), STATUS_OK);
        (void) capture (payment);
        assert_int_equal (hand_back (payment), 11000);
        DO (PAY_REVERSE, pay_cancel, .payment = payment, SET (with_refunds, false));
        assert_int_equal (
            world_resolve (w, confirms ? METHOD_NUMBER_RESERVE_CONFIRM : METHOD_NUMBER_RESERVE_RELEASE, &desk, &held),
            STATUS_OK);
        expect_bill (held, 11000, 0, 0);
    }
}

static void test_transfers__a_bad_debt_keeps_its_revenue_and_can_still_be_paid (void **state)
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

static void test_transfers__a_reissued_invoice_shows_no_bad_debt_as_paid (void **state)
{
    (void) state;
    const struct id paid = stay_of (1), unpaid = stay_of (1), payment = PAY (paid);
    DO (INVOICE_CREATE, invoice_create, .about = paid, SET (buyer_name, BYTES_LITERAL ("Ann")),
        LIST (also, struct id, unpaid));
    DO (PAY_WRITE_OFF, pay_write_off, .about = unpaid);
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (amount_minor, 1000));
    assert_int_equal (invoice (3).due_minor, 11000);
}

static void test_transfers__an_undo_restores_the_goodwill_of_a_refund_that_stands (void **state)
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

static void test_transfers__another_name_inherits_no_bad_debt (void **state)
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

static void test_transfers__a_reversal_writes_a_bad_debt_off_again (void **state)
{
    (void) state;
    const struct id stay = stay_of (1);
    DO (PAY_WRITE_OFF, pay_write_off, .about = stay);
    const struct id payment = PAY (stay, SET (amount_minor, 8000));
    DO (PAY_REVERSE, pay_cancel, .payment = payment);
    assert_int_equal (bill (stay).written_off_minor, 11000);
}

static void test_transfers__a_dinner_on_the_rooms_bill_is_refunded_on_its_order (void **state)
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

static void test_transfers__a_cancellation_pays_the_buyers_other_booking (void **state)
{
    (void) state;
    const struct id first = stay_of (1), second = stay_of (2);
    DO (INVOICE_CREATE, invoice_create, .about = first, FIRM ("Acme"), LIST (also, struct id, second));
    (void) PAY (first, SET (payer_id, 1));
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = first);
    expect_bill (first, 0, 0, 0);
    expect_bill (second, 0, 11000, 0);
}

static void test_transfers__a_reversal_follows_its_money_through_several_bookings (void **state)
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

static void test_transfers__a_deposit_is_deducted_in_parts_and_can_come_back (void **state)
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

static void test_transfers__pooled_credit_pays_a_bad_debt (void **state)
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

static void test_transfers__a_corrected_method_follows_the_money (void **state)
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

static void test_transfers__another_bill_needs_no_reason_for_having_no_vat (void **state)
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

static void test_transfers__a_price_with_a_part_deposit_is_not_deducted (void **state)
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

static void test_transfers__a_firms_moved_credit_comes_back_to_the_firm (void **state)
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

static void test_transfers__a_refund_of_moved_money_at_the_processor_is_no_goodwill (void **state)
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

static void test_transfers__an_invoice_is_paid_without_its_bad_debt (void **state)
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

static void test_transfers__a_reversed_deposit_is_due_once (void **state)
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

static void test_transfers__change_pays_no_bad_debt (void **state)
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

static void test_transfers__a_reversal_takes_back_the_refunds_of_moved_money (void **state)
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

static void test_transfers__a_reversal_drops_the_goodwill_of_moved_money (void **state)
{
    (void) state;
    const struct id first = stay_of (1), second = stay_of (1), payment = PAY (first);
    DO (PAY_TRANSFER, pay_transfer, .about = first, .target = second, SET (payment, payment));
    const struct id moved = payment_in (second);
    DO (PAY_REFUND, pay_refund, .payment = moved, SET (amount_minor, 1500));
    DO (PAY_REVERSE, pay_cancel, .payment = payment);
    expect_bill (second, 11000, 0, 0);
}

static void test_transfers__a_named_payment_brings_what_has_moved_from_it (void **state)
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

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_transfers__a_collective_invoice_pools_its_payers_credit),
        TEST (test_transfers__a_dinner_on_the_rooms_bill_is_sold_once),
        TEST (test_transfers__a_dispute_reaches_money_that_has_moved),
        TEST (test_transfers__a_real_refund_outlasts_a_correction_and_a_reversal),
        TEST (test_transfers__the_debt_of_a_hold_is_due_when_the_hold_ends),
        TEST (test_transfers__a_bad_debt_keeps_its_revenue_and_can_still_be_paid),
        TEST (test_transfers__a_reissued_invoice_shows_no_bad_debt_as_paid),
        TEST (test_transfers__an_undo_restores_the_goodwill_of_a_refund_that_stands),
        TEST (test_transfers__another_name_inherits_no_bad_debt),
        TEST (test_transfers__a_reversal_writes_a_bad_debt_off_again),
        TEST (test_transfers__a_dinner_on_the_rooms_bill_is_refunded_on_its_order),
        TEST (test_transfers__a_cancellation_pays_the_buyers_other_booking),
        TEST (test_transfers__a_reversal_follows_its_money_through_several_bookings),
        TEST (test_transfers__a_deposit_is_deducted_in_parts_and_can_come_back),
        TEST (test_transfers__pooled_credit_pays_a_bad_debt),
        TEST (test_transfers__a_corrected_method_follows_the_money),
        TEST (test_transfers__another_bill_needs_no_reason_for_having_no_vat),
        TEST (test_transfers__a_price_with_a_part_deposit_is_not_deducted),
        TEST (test_transfers__a_firms_moved_credit_comes_back_to_the_firm),
        TEST (test_transfers__a_refund_of_moved_money_at_the_processor_is_no_goodwill),
        TEST (test_transfers__an_invoice_is_paid_without_its_bad_debt),
        TEST (test_transfers__a_reversed_deposit_is_due_once),
        TEST (test_transfers__change_pays_no_bad_debt),
        TEST (test_transfers__a_reversal_takes_back_the_refunds_of_moved_money),
        TEST (test_transfers__a_reversal_drops_the_goodwill_of_moved_money),
        TEST (test_transfers__a_named_payment_brings_what_has_moved_from_it),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
