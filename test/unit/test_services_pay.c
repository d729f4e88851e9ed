/* Money: nobody pays for what was sold out or is over, nobody gets what was not paid, and the books add up after every entry
 * (services_check). A twin applies all of it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/pay_rig.h"

/* ---- the way of a booking */

static void test_pay__is_held_authorized_confirmed_captured (void **state)
{
    (void) state;
    fill (&ann, 10000);
    struct id booking = hold (&ann);
    assert_refused (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    assert_int_equal (w->refusal.due_minor, PRICE);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_WALLET, 0), STATUS_OK);
    assert_refused (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    lead ();
    assert_int_equal (get (&payment).state, PAY_STATE_AUTHORIZED);
    assert_int_equal (balance (&hotel), 0);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_OK);
    lead ();
    assert_int_equal (get (&payment).state, PAY_STATE_CAPTURED);
    assert_int_equal (balance (&ann.id), 10000 - PRICE);
    assert_int_equal (balance (&hotel), PRICE);
    /* Cancelled in time, all of it comes back by itself. */
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CANCEL, &ann, &booking), STATUS_OK);
    lead ();
    assert_int_equal (get (&payment).refunded_minor, PRICE);
    assert_int_equal (balance (&ann.id), 10000);
    assert_int_equal (balance (&hotel), 0);
}

static void test_pay__is_voided_when_the_hold_ends (void **state)
{
    (void) state;
    fill (&ann, 10000);
    struct id released = hold (&ann);
    assert_int_equal (pay (&ann, &released, PAY_WAY_WALLET, 0), STATUS_OK);
    lead ();
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_RELEASE, &ann, &released), STATUS_OK);
    lead ();
    assert_int_equal (get (&payment).state, PAY_STATE_VOIDED);
    struct id expired = hold (&ann);
    assert_int_equal (pay (&ann, &expired, PAY_WAY_WALLET, 0), STATUS_OK);
    w->now_ms += 3600000; /* before the wallet was asked */
    assert_true (world_tick (w));
    lead ();
    assert_int_equal (get (&payment).state, PAY_STATE_VOIDED);
    assert_int_equal (balance (&ann.id), 10000);
}

static void test_pay__is_declined_without_money (void **state)
{
    (void) state;
    fill (&ann, PRICE - 1);
    struct id booking = hold (&ann);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_WALLET, 0), STATUS_OK);
    lead ();
    assert_int_equal (get (&payment).state, PAY_STATE_DECLINED);
    assert_refused (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    /* Two payments make one, and a second of the whole is not begun by mistake. */
    assert_int_equal (pay (&ann, &booking, PAY_WAY_WALLET, 4000), STATUS_OK);
    lead ();
    fill (&ann, 1);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_WALLET, 0), STATUS_OK);
    assert_refused (pay (&ann, &booking, PAY_WAY_WALLET, 0), STATUS_FAILED_PRECONDITION, "NOTHING_DUE");
    lead ();
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), PRICE);
    assert_int_equal (balance (&ann.id), 0);
}

/* ---- by card */

static void test_pay__by_card_waits_for_the_customer (void **state)
{
    (void) state;
    struct id booking = hold (&ann);
    uint64_t ends_ms = world_reservation (w, &booking).hold_expires_ms;
    assert_int_equal (pay (&ann, &booking, PAY_WAY_CARD, 0), STATUS_OK);
    assert_true (world_reservation (w, &booking).hold_expires_ms > ends_ms);
    lead (); /* is none of the leader's business */
    assert_int_equal (get (&payment).state, PAY_STATE_CREATED);
    struct pay_report_request action = {.payment = payment,
        .step = 1,
        .result = PAY_RESULT_ACTION,
        .has_reference = true,
        .reference = BYTES_LITERAL ("pi_1"),
        .has_action_url = true,
        .action_url = BYTES_LITERAL ("https://processor.example/pi_1")};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REPORT, &processor, &action), STATUS_OK);
    assert_int_equal (get (&payment).state, PAY_STATE_ACTION_REQUIRED);
    assert_true (get (&payment).has_action_url);
    does (&payment, PAY_STEP_KIND_AUTHORIZE, PAY_RESULT_DONE);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_OK);
    does (&payment, PAY_STEP_KIND_CAPTURE, PAY_RESULT_DONE);
    assert_int_equal (balance (&hotel), PRICE);
    assert_int_equal (get (&payment).state, PAY_STATE_CAPTURED);
}

static void test_pay__late_news_of_a_customer_voids (void **state)
{
    (void) state;
    struct id booking = hold (&ann);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_CARD, 0), STATUS_OK);
    assert_int_equal (report (&payment, 1, PAY_RESULT_ACTION), STATUS_OK);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_RELEASE, &ann, &booking), STATUS_OK);
    assert_int_equal (get (&payment).step.kind, PAY_STEP_KIND_VOID);
    assert_int_equal (report (&payment, 1, PAY_RESULT_DONE), STATUS_OK); /* of the step that was given up */
    assert_int_equal (get (&payment).state, PAY_STATE_ACTION_REQUIRED);
    does (&payment, PAY_STEP_KIND_VOID, PAY_RESULT_DONE);
    assert_int_equal (get (&payment).state, PAY_STATE_VOIDED);
}

static void test_pay__authorisation_that_ends_pays_nothing (void **state)
{
    (void) state;
    struct id booking = hold (&ann);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_CARD, 0), STATUS_OK);
    struct pay_report_request done = {
        .payment = payment, .step = 1, .result = PAY_RESULT_DONE, .has_ends_ms = true, .ends_ms = w->now_ms + 60000};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REPORT, &processor, &done), STATUS_OK);
    assert_refused (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_FAILED_PRECONDITION, "NOT_PAID");
}

static size_t list (bool cards)
{
    struct pay_list_request request = {.has_stuck = true, .stuck = true, .has_cards = true, .cards = cards};
    struct pay_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_LIST, &processor, &request), STATUS_OK);
    world_reply (w, &pay_list_reply_type, &reply);
    return reply.payments_count;
}

static size_t stuck (void)
{
    return list (false);
}

static void test_pay__what_is_refused_waits_for_a_person (void **state)
{
    (void) state;
    struct id booking = hold (&ann);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_CARD, 0), STATUS_OK);
    assert_int_equal (stuck (), 0);
    assert_int_equal (list (true), 1); /* it is the processor's turn */
    does (&payment, PAY_STEP_KIND_AUTHORIZE, PAY_RESULT_DONE);
    assert_int_equal (list (true), 0);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_OK);
    does (&payment, PAY_STEP_KIND_CAPTURE, PAY_RESULT_DONE);
    struct pay_refund_request refund = {.payment = payment, .has_amount_minor = true, .amount_minor = 1000};
    assert_refused (world_call (w, METHOD_NUMBER_PAY_REFUND, &ann, &refund), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    refund.amount_minor = PRICE + 1;
    assert_refused (world_call (w, METHOD_NUMBER_PAY_REFUND, &boss, &refund), STATUS_FAILED_PRECONDITION, "TOO_MUCH");
    refund.amount_minor = 1000;
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &boss, &refund), STATUS_OK);
    assert_refused (world_call (w, METHOD_NUMBER_PAY_REFUND, &boss, &refund), STATUS_ABORTED, "UNDER_WAY");
    uint64_t step = get (&payment).step.number;
    does (&payment, PAY_STEP_KIND_REFUND, PAY_RESULT_DONE);
    assert_int_equal (balance (&hotel), PRICE - 1000);
    assert_false (get (&payment).has_step); /* what was given freely is not asked for again */
    /* Days later it comes back. */
    assert_int_equal (report (&payment, step, PAY_RESULT_REFUSED), STATUS_OK);
    assert_int_equal (report (&payment, step, PAY_RESULT_REFUSED), STATUS_OK);
    assert_int_equal (balance (&hotel), PRICE);
    assert_int_equal (stuck (), 1);
    assert_int_equal (list (true), 0); /* a person's */
    struct pay_resolve_request by_hand = {
        .payment = payment, .step = get (&payment).step.number, .has_by_hand = true, .by_hand = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &boss, &by_hand), STATUS_OK);
    assert_refused (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &boss, &by_hand), STATUS_ABORTED, "STALE_VERSION");
    assert_int_equal (stuck (), 0);
    assert_int_equal (balance (&hotel), PRICE); /* it came out of the till, and the processor still has it */
    /* What takes too long is listed, too, and goes on by itself. */
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CANCEL, &ann, &booking), STATUS_OK);
    w->now_ms += PAY_STUCK_MS + 1;
    assert_int_equal (stuck (), 1);
    does (&payment, PAY_STEP_KIND_REFUND, PAY_RESULT_DONE);
    assert_int_equal (balance (&hotel), 1000);
}

static void test_pay__capture_that_is_refused_is_paid_again (void **state)
{
    (void) state;
    struct id booking = hold (&ann);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_CARD, 0), STATUS_OK);
    does (&payment, PAY_STEP_KIND_AUTHORIZE, PAY_RESULT_DONE);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_OK);
    does (&payment, PAY_STEP_KIND_CAPTURE, PAY_RESULT_REFUSED);
    assert_int_equal (stuck (), 1);
    struct id first = payment;
    fill (&ann, PRICE);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_WALLET, 0), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), PRICE);
    struct pay_cancel_request cancel = {.payment = first};
    assert_refused (world_call (w, METHOD_NUMBER_PAY_CANCEL, &bob, &cancel), STATUS_NOT_FOUND, "NO_PAYMENT");
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CANCEL, &ann, &cancel), STATUS_OK);
    does (&first, PAY_STEP_KIND_VOID, PAY_RESULT_DONE);
    assert_int_equal (stuck (), 0);
}

/* ---- at the desk, and wallets */

static void test_pay__desk_takes_and_gives_cash (void **state)
{
    (void) state;
    struct id booking = hold (&ann);
    assert_refused (pay (&ann, &booking, PAY_WAY_DESK, 0), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &boss, &booking), STATUS_OK); /* the desk may wait */
    assert_int_equal (pay (&boss, &booking, PAY_WAY_DESK, 0), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), PRICE);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CANCEL, &boss, &booking), STATUS_OK);
    lead ();
    assert_int_equal (stuck (), 1); /* somebody has to hand it over */
    struct pay_resolve_request request = {.payment = payment, .step = get (&payment).step.number};
    assert_refused (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &boss, &request), STATUS_FAILED_PRECONDITION, "BY_HAND");
    request.has_by_hand = request.by_hand = true;
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &boss, &request), STATUS_OK);
    assert_int_equal (balance (&hotel), 0);
    assert_int_equal (stuck (), 0);
}

static void test_pay__wallet_is_filled_by_card (void **state)
{
    (void) state;
    payment = id_make (w->now_ms, id_hash (&ann.id), ++w->serial);
    struct pay_create_request request = {.payment = payment, .about = ann.id, .way = PAY_WAY_CARD};
    assert_refused (world_call (w, METHOD_NUMBER_PAY_CREATE, &ann, &request), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    request.has_amount_minor = request.has_currency = true;
    request.amount_minor = 5000;
    request.currency = BYTES_LITERAL ("GBP");
    assert_refused (world_call (w, METHOD_NUMBER_PAY_CREATE, &bob, &request), STATUS_NOT_FOUND, "NO_BOOKING");
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &ann, &request), STATUS_OK);
    request.payment = id_make (w->now_ms, id_hash (&ann.id), ++w->serial);
    assert_refused (
        world_call (w, METHOD_NUMBER_PAY_CREATE, &ann, &request), STATUS_FAILED_PRECONDITION, "NOTHING_DUE");
    does (&payment, PAY_STEP_KIND_AUTHORIZE, PAY_RESULT_DONE);
    does (&payment, PAY_STEP_KIND_CAPTURE, PAY_RESULT_DONE);
    assert_int_equal (balance (&ann.id), 5000);
    struct pay_enter_request out = {.owner = ann.id, .amount_minor = -5001, .currency = BYTES_LITERAL ("GBP")};
    assert_refused (world_call (w, METHOD_NUMBER_PAY_ENTER, &processor, &out), STATUS_FAILED_PRECONDITION, "TOO_MUCH");
    assert_refused (world_call (w, METHOD_NUMBER_PAY_ENTER, &ann, &out), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
}

/* ---- orders, prices, receipts */

static void test_pay__kitchen_begins_when_it_is_paid (void **state)
{
    (void) state;
    struct put_offer_request dish = world_offer_request (w, &hotel);
    dish.kind = OFFER_KIND_DISH;
    dish.has_policy = true;
    dish.policy = (struct policy){.has_prepaid = true, .prepaid = true};
    struct id soup = world_put_offer (w, &dish);
    struct order_line line = {.offer = soup, .quantity = 3};
    struct order_place_request place = {.order = world_id (w), .provider = hotel, .lines = &line, .lines_count = 1};
    struct order_advance_request accept = {.order = place.order, .event = ORDER_EVENT_KIND_ACCEPT};
    fill (&ann, 1500);
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &place), STATUS_OK);
    assert_refused (
        world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &boss, &accept), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    assert_int_equal (pay (&ann, &place.order, PAY_WAY_WALLET, 0), STATUS_OK);
    lead ();
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &boss, &accept), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), 1500);
    /* One is missing after all: the kitchen makes it cheaper, and the difference goes back. */
    line.quantity = 2;
    struct order_change_request change = {
        .order = place.order, .version = 2, .lines = &line, .lines_count = 1, .total_minor = 1000};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_CHANGE, &boss, &change), STATUS_OK);
    lead ();
    assert_int_equal (balance (&ann.id), 500);
    accept.event = ORDER_EVENT_KIND_CANCEL;
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &boss, &accept), STATUS_OK);
    lead ();
    assert_int_equal (balance (&ann.id), 1500);
}

static void test_pay__receipts_are_numbered_and_name_the_tax (void **state)
{
    (void) state;
    struct id booking = hold (&ann);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &boss, &booking), STATUS_OK);
    assert_int_equal (pay (&boss, &booking, PAY_WAY_DESK, 0), STATUS_OK);
    lead ();
    struct pay_refund_request refund = {.payment = payment, .has_amount_minor = true, .amount_minor = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &boss, &refund), STATUS_OK);
    struct pay_resolve_request by_hand = {
        .payment = payment, .step = get (&payment).step.number, .has_by_hand = true, .by_hand = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &boss, &by_hand), STATUS_OK);
    struct pay_receipts_request request = {.about = hotel, .has_page_size = true, .page_size = 1};
    struct pay_receipts_reply reply;
    assert_refused (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &ann, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &boss, &request), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    assert_int_equal (reply.receipts_count, 1);
    assert_int_equal (reply.receipts[0].number, 2);
    assert_true (reply.receipts[0].refund);
    uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX];
    memcpy (token, reply.page_token.data, reply.page_token.len);
    request.has_page_token = true;
    request.page_token = bytes_of (token, reply.page_token.len);
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &boss, &request), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    assert_int_equal (reply.receipts[0].number, 1);
    assert_int_equal (reply.receipts[0].amount_minor, PRICE);
    assert_int_equal (reply.receipts[0].taxes[0].tax_minor, 1500); /* a fifth on top of 75.00 */
    assert_true (bytes_equal (reply.receipts[0].lines[0].name, BYTES_LITERAL ("Room")));
    request = (struct pay_receipts_request){.about = payment};
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &ann, &request), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    assert_int_equal (reply.receipts_count, 2);
    assert_false (reply.has_page_token);
    struct reserve_item item = world_item (&room, 1, 1, 1);
    assert_refused (world_reserve (w, &ann, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_FAILED_PRECONDITION, "NOT_PAID");
}

static void test_pay__moving_follows_the_price (void **state)
{
    (void) state;
    fill (&ann, 5 * PRICE);
    struct id booking = hold (&ann);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_WALLET, 0), STATUS_OK);
    lead ();
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_OK);
    lead ();
    struct reserve_item longer = world_item (&room, 5, 3, 1), shorter = world_item (&room, 5, 2, 1);
    assert_refused (world_move (w, &ann, &booking, &longer, 1), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    assert_non_null (strstr (w->reply.message, "then move it again"));
    assert_int_equal (w->refusal.due_minor, 2 * PRICE);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_WALLET, 2 * PRICE), STATUS_OK);
    lead ();
    assert_int_equal (world_move (w, &ann, &booking, &longer, 1), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), 3 * PRICE);
    assert_int_equal (world_move (w, &ann, &booking, &shorter, 1), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), 2 * PRICE);
    assert_int_equal (balance (&ann.id), 3 * PRICE);
}

static void test_pay__a_receipt_has_the_contacts_present_name (void **state)
{
    struct pay_receipts_reply reply;
    (void) state;
    struct id booking = hold (&ann);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &boss, &booking), STATUS_OK);
    assert_int_equal (pay (&boss, &booking, PAY_WAY_DESK, 0), STATUS_OK);
    lead ();
    struct reserve_update_request update = {
        .reservation = booking, .has_contact = true, .contact = {.has_name = true, .name = BYTES_LITERAL ("Ann Daly")}};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &boss, &update), STATUS_OK);
    struct pay_receipts_request request = {.about = booking};
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &ann, &request), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    assert_int_equal (reply.receipts_count, 1);
    assert_true (bytes_equal (reply.receipts[0].customer_name, update.contact.name));
}

static void test_pay__the_excess_of_a_second_payment_at_the_desk_is_refunded_after_its_capture (void **state)
{
    (void) state;
    struct id booking = hold (&ann);
    struct reserve_item rooms = {.offer = room, .first = 5, .has_quantity = true, .quantity = 3};
    fill (&ann, PRICE);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_WALLET, 0), STATUS_OK);
    lead ();
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_OK);
    lead ();
    assert_int_equal (world_move (w, &boss, &booking, &rooms, 1), STATUS_OK);
    assert_int_equal (pay (&boss, &booking, PAY_WAY_DESK, 0), STATUS_OK);
    rooms.quantity = 2;
    assert_int_equal (world_move (w, &boss, &booking, &rooms, 1), STATUS_OK);
    struct pay_report_request authorised = {.payment = payment, .step = 1, .result = PAY_RESULT_DONE};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REPORT, &node, &authorised), STATUS_OK);
    world_check_state (&w->config, &w->state);
    lead ();
    struct payment desk = get (&payment);
    assert_int_equal (desk.captured_minor, 2 * PRICE);
    assert_int_equal (desk.step.kind, PAY_STEP_KIND_REFUND);
    assert_int_equal (desk.step.amount_minor, PRICE);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (test_pay__is_held_authorized_confirmed_captured, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__is_voided_when_the_hold_ends, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__is_declined_without_money, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__by_card_waits_for_the_customer, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__late_news_of_a_customer_voids, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__authorisation_that_ends_pays_nothing, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__what_is_refused_waits_for_a_person, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__capture_that_is_refused_is_paid_again, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__desk_takes_and_gives_cash, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__wallet_is_filled_by_card, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__kitchen_begins_when_it_is_paid, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__receipts_are_numbered_and_name_the_tax, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__a_receipt_has_the_contacts_present_name, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__moving_follows_the_price, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_pay__the_excess_of_a_second_payment_at_the_desk_is_refunded_after_its_capture, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
