/* The owner's undo gives an account its earlier state. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/account_rig.h"

static void test_account__undoes_a_price_that_was_lowered_after_check_out (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today, 1);
    struct reserve_item item = {.offer = twin, .first = today, SET (agreed_price_minor, 4000)};
    (void) PAY (stay);
    assert_int_equal (attend (CHECK_IN, &desk, &stay), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &stay), STATUS_OK);
    assert_int_equal (world_move (w, &desk, &stay, &item, 1), STATUS_OK);
    assert_int_equal (bill (stay).credit_minor, 7000);
    undo_desk ();
    assert_int_equal (bill (stay).owed_minor, 11000);
    assert_int_equal (bill (stay).credit_minor + bill (stay).due_minor, 0);
}

static void test_account__keeps_a_no_show_when_its_cancellation_is_undone (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today, 2);
    assert_int_equal (attend (NO_SHOW, &desk, &stay), STATUS_OK);
    assert_int_equal (world_resolve (w, CANCEL, &desk, &stay), STATUS_OK);
    undo_desk ();
    assert_int_equal (world_reservation (w, &stay).stage, RESERVE_STAGE_NO_SHOW);
}

static void test_account__enters_a_reversed_tip_again_once (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today, 1), payment = PAY (stay, SET (tip_minor, 500));
    DO (PAY_REVERSE, pay_cancel, payment);
    undo_desk ();
    assert_int_equal (bill (stay).owed_minor, 11500);
}

static void test_account__gives_a_restored_charge_back_to_its_payer (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today + 10, 1);
    charge (stay, "Bar", 3000);
    (void) pay_separately (stay, "Acme", 1);
    (void) pay_separately (stay, "Acme", 2);
    DO (RESERVE_VOID_CHARGE, reserve_void_charge, .reservation = stay, .number = 1);
    undo_desk ();
    assert_int_equal (bill (stay).refunding_minor + bill (stay).due_minor, 0);
}

static void test_account__gets_its_goodwill_back_in_an_undo (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today, 1);
    struct reserve_item item = {.offer = twin, .first = today, SET (agreed_price_minor, 1000)};
    charge (stay, "Wine", 5000);
    const struct id payment = PAY (stay);
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (amount_minor, 8000));
    (void) hand_back (payment);
    DO (RESERVE_VOID_CHARGE, reserve_void_charge, .reservation = stay, .number = 1);
    assert_int_equal (world_move (w, &desk, &stay, &item, 1), STATUS_OK);
    undo_desk ();
    assert_int_equal (bill (stay).given_minor, 8000);
    assert_int_equal (bill (stay).refunding_minor + bill (stay).due_minor, 0);
}

static void test_account__enters_a_reversed_payment_again_as_it_was (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today, 1), payment = PAY (stay);
    struct pay_bill_reply reply;
    DO (PAY_REVERSE, pay_cancel, payment);
    undo_desk ();
    ask (METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){.about = stay}, &reply);
    assert_int_equal (reply.payments_count, 2);
    assert_false (reply.payments[0].advance || reply.payments[1].advance);
}

static void test_account__enters_a_reversed_payment_again_for_its_payer (void **state)
{
    (void) state;
    for (uint64_t number = 1; number <= 2; number++) { /* the second time, it has paid for both */
        const struct id stay = book (&alice, &twin, today, 1);
        uint64_t first = 1;
        if (number == 2)
            charge (stay, "Bar", 3000);
        const struct id payment = PAY (stay, SET (amount_minor, 8000));
        DO (INVOICE_CREATE, invoice_create, .about = stay, SET (buyer_name, BYTES_LITERAL ("Acme")),
            SET (separate, true), SET (lines, &first), .lines_count = 1);
        if (number == 1)
            charge (stay, "Bar", 3000);
        DO (PAY_REVERSE, pay_cancel, payment);
        undo_desk ();
        struct pay_bill_reply reply;
        ask (METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){.about = stay}, &reply);
        (void) capture (reply.payments[reply.payments[0].has_reversed_ms].payment);
        assert_int_equal (invoice (number).unpaid_minor, 3000 * number);
    }
}

static void test_account__says_when_an_undo_cannot_restore_all_goodwill (void **state)
{
    (void) state;
    const struct reserve_item twins[] = {world_item (&twin, today + 10, 1, 1), world_item (&twin, today + 12, 1, 1),
        world_item (&twin, today + 14, 1, 1)};
    const struct id stay = book_items (&alice, twins, 3);
    struct changes_reply reply;
    for (int i = 0; i < 22; i++)
        DO (PAY_REFUND, pay_refund, .payment = PAY (stay, SET (amount_minor, 300)));
    w->now_ms += 1000;
    const uint64_t since_ms = w->now_ms;
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    assert_int_equal (CALL (&admin, CATALOG_UNDO_CHANGES, undo_changes, .provider = hotel, .actor = desk.id,
                          .starts_ms = since_ms, .ends_ms = w->now_ms + 1),
        STATUS_OK);
    world_reply (w, &changes_reply_type, &reply);
    assert_int_equal (reply.changes[0].outcome, UNDO_OUTCOME_PARTLY);
}

static void test_account__leaves_goodwill_on_a_firms_fee_through_a_cancellation (void **state)
{
    (void) state;
    uint64_t night_and_fee[] = {1, 3};
    const struct reserve_item twins[] = {
        world_item (&twin, today, 1, 1), world_item (&twin, today + 1, 1, 1), world_item (&twin, today + 2, 1, 1)};
    const struct id stay = book_items (&alice, twins, 2), payment = PAY (stay);
    DO (PAY_REFUND, pay_refund, .payment = payment);
    (void) hand_back (payment);
    assert_int_equal (world_move (w, &alice, &stay, twins, 3), STATUS_OK);
    assert_int_equal (world_move (w, &alice, &stay, twins + 1, 2), STATUS_OK);
    DO (INVOICE_CREATE, invoice_create, .about = stay, SET (buyer_name, BYTES_LITERAL ("Acme")), SET (separate, true),
        SET (lines, night_and_fee), .lines_count = 2);
    const struct bill was = bill (stay);
    assert_true (was.due_minor == 11000 && was.separate_due_minor == 0);
    const uint64_t since_ms = w->now_ms += 1000;
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    assert_int_equal (bill (stay).due_minor, 1100);
    assert_int_equal (bill (stay).separate_due_minor, 0);
    assert_int_equal (CALL (&admin, CATALOG_UNDO_CHANGES, undo_changes, .provider = hotel, .actor = desk.id,
                          .starts_ms = since_ms, .ends_ms = w->now_ms + 1),
        STATUS_OK);
    assert_int_equal (bill (stay).due_minor, was.due_minor);
    assert_int_equal (bill (stay).separate_due_minor, 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, books_setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_account__undoes_a_price_that_was_lowered_after_check_out),
        TEST (test_account__keeps_a_no_show_when_its_cancellation_is_undone),
        TEST (test_account__enters_a_reversed_tip_again_once),
        TEST (test_account__gives_a_restored_charge_back_to_its_payer),
        TEST (test_account__gets_its_goodwill_back_in_an_undo),
        TEST (test_account__enters_a_reversed_payment_again_as_it_was),
        TEST (test_account__enters_a_reversed_payment_again_for_its_payer),
        TEST (test_account__says_when_an_undo_cannot_restore_all_goodwill),
        TEST (test_account__leaves_goodwill_on_a_firms_fee_through_a_cancellation),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
