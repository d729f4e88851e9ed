/* Money moves only for its own booking, in its own currency, and by those who may handle it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/pay_rig.h"

static int set_up_version_2 (void **state)
{
    (void) state;
    return set_up_under (RULES_2);
}

static struct id put_offer (uint64_t kind, uint64_t price_minor, const char *currency, bool prepaid)
{
    struct put_offer_request request = world_offer_request (w, &hotel);
    request.kind = kind;
    request.price_minor = price_minor;
    request.currency = bytes_text (currency);
    request.has_policy = request.policy.has_prepaid = request.policy.prepaid = prepaid;
    return world_put_offer (w, &request);
}

static enum status hold_as (const struct principal *who, const struct id *id)
{
    struct reserve_item item = world_item (&room, 20, 1, 1);
    struct reserve_create_request request = {
        .reservation = *id, .mode = RESERVE_MODE_HOLD, .items = &item, .items_count = 1};
    return world_call (w, METHOD_NUMBER_RESERVE_CREATE, who, &request);
}

static enum status order_as (const struct principal *who, const struct id *id, const struct id *dish, uint64_t quantity)
{
    struct order_line line = {.offer = *dish, .quantity = quantity};
    struct order_place_request request = {.order = *id, .provider = hotel, .lines = &line, .lines_count = 1};
    return world_call (w, METHOD_NUMBER_ORDER_PLACE, who, &request);
}

static enum status advance (const struct principal *who, const struct id *order, uint64_t event)
{
    struct order_advance_request request = {.order = *order, .event = event};
    return world_call (w, METHOD_NUMBER_ORDER_ADVANCE, who, &request);
}

static enum status put_provider_as (const struct id *id, bool grouped)
{
    struct put_provider_request request = {.provider = *id,
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("Other"),
        .has_group = grouped,
        .group = world_group (WORLD_SHARD),
        .has_owner = true,
        .owner = bob.id};
    return world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &node, &request);
}

/* Ann books and pays for some nights from her wallet, which is empty afterwards. */
static struct id paid_stay (uint64_t nights)
{
    struct reserve_item item = world_item (&room, 5, nights, 1);
    struct id booking;
    fill (&ann, (int64_t) nights * PRICE);
    assert_int_equal (world_reserve (w, &ann, RESERVE_MODE_HOLD, &item, 1, &booking), STATUS_OK);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_WALLET, 0), STATUS_OK);
    lead ();
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_OK);
    lead ();
    return booking;
}

static enum status refund (const struct principal *who, uint64_t amount_minor)
{
    struct pay_refund_request request = {.payment = payment, .has_amount_minor = true, .amount_minor = amount_minor};
    return world_call (w, METHOD_NUMBER_PAY_REFUND, who, &request);
}

static enum status hand_over (const struct principal *who)
{
    struct pay_resolve_request request = {
        .payment = payment, .step = get (&payment).step.number, .has_by_hand = true, .by_hand = true};
    return world_call (w, METHOD_NUMBER_PAY_RESOLVE, who, &request);
}

static enum status move_to (
    const struct principal *who, const struct id *booking, const struct id *offer, uint64_t nights)
{
    struct reserve_item item = world_item (offer, 5, nights, 1);
    return world_move (w, who, booking, &item, 1);
}

static struct pay_bill_reply bill_for (const struct principal *who, const struct id *about)
{
    struct pay_bill_request request = {.about = *about};
    struct pay_bill_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_BILL, who, &request), STATUS_OK);
    world_reply (w, &pay_bill_reply_type, &reply);
    return reply;
}

static int64_t account (const struct principal *who, const struct id *owner, uint64_t kind)
{
    struct pay_statement_request request = {.owner = *owner};
    struct pay_statement_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_STATEMENT, who, &request), STATUS_OK);
    world_reply (w, &pay_statement_reply_type, &reply);
    for (size_t i = 0; i < reply.accounts_count; i++)
        if (reply.accounts[i].kind == kind)
            return reply.accounts[i].balance_minor;
    return 0;
}

static void assert_reported (const struct id *id, const char *kinds)
{
    char report[400], text[ID_TEXT_LEN + 1], expected[200];
    id_format (id, text);
    snprintf (expected, sizeof expected, "ids that name several things (1 in all): %s (%s)", text, kinds);
    assert_false (services_check_ids (&w->state, report, sizeof report));
    assert_string_equal (report, expected);
}

/* ---- ids */

static void test_money__an_id_is_taken_by_one_kind (void **state)
{
    (void) state;
    char report[400];
    struct id dish = put_offer (OFFER_KIND_DISH, 500, "GBP", false), order = world_id (w), booking = hold (&ann);
    assert_int_equal (order_as (&ann, &order, &dish, 1), STATUS_OK);
    assert_int_equal (pay (&ann, &booking, PAY_WAY_CARD, 0), STATUS_OK);
    const struct id taken[] = {hotel, room, booking, order, payment};
    for (size_t i = 0; i < sizeof taken / sizeof *taken; i++) {
        struct put_offer_request offer = world_offer_request (w, &hotel);
        struct pay_create_request create = {.payment = taken[i], .about = order, .way = PAY_WAY_CARD};
        offer.offer = taken[i];
        assert_refused (hold_as (&bob, &taken[i]), STATUS_ALREADY_EXISTS, "EXISTS");
        assert_refused (order_as (&bob, &taken[i], &dish, 1), STATUS_ALREADY_EXISTS, "EXISTS");
        assert_refused (put_provider_as (&taken[i], true), STATUS_ALREADY_EXISTS, "EXISTS");
        assert_refused (
            world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &boss, &offer), STATUS_ALREADY_EXISTS, "EXISTS");
        assert_refused (world_call (w, METHOD_NUMBER_PAY_CREATE, &ann, &create), STATUS_ALREADY_EXISTS, "EXISTS");
    }
    assert_true (services_check_ids (&w->state, report, sizeof report));
}

static void test_money__old_reservation_with_a_providers_id_moves_nothing (void **state)
{
    (void) state;
    (void) paid_stay (1);
    assert_int_equal (hold_as (&bob, &hotel), STATUS_OK);
    assert_int_equal (bill_for (&bob, &hotel).payments_count, 0);
    w->unchecked = true; /* version 2 counts Ann's payment for Bob's bill */
    assert_int_equal (pay (&bob, &hotel, PAY_WAY_CARD, 1), STATUS_OK);
    world_raise (w, RULES_3);
    w->unchecked = false;
    assert_reported (&hotel, "provider, reservation");
    assert_refused (pay (&bob, &hotel, PAY_WAY_CARD, 1), STATUS_FAILED_PRECONDITION, "ID_SHARED");
    assert_refused (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &bob, &hotel), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_RELEASE, &bob, &hotel), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), PRICE);
    assert_int_equal (balance (&ann.id), 0);
}

static void test_money__old_order_with_a_reservations_id_moves_nothing (void **state)
{
    (void) state;
    struct id dish = put_offer (OFFER_KIND_DISH, 500, "GBP", false), booking = paid_stay (1);
    assert_int_equal (order_as (&ann, &booking, &dish, 1), STATUS_OK);
    world_raise (w, RULES_3);
    assert_reported (&booking, "reservation, order");
    assert_int_equal (advance (&ann, &booking, ORDER_EVENT_KIND_CANCEL), STATUS_OK);
    lead ();
    assert_int_equal (balance (&ann.id), 0);
    /* The desk can still settle it by hand. */
    assert_int_equal (refund (&boss, 1000), STATUS_OK);
    lead ();
    assert_int_equal (balance (&ann.id), 1000);
}

static void test_money__leader_of_version_2_refuses_what_is_harmful (void **state)
{
    (void) state;
    struct id dish = put_offer (OFFER_KIND_DISH, 500, "GBP", false), booking = paid_stay (1);
    assert_int_equal (order_as (&ann, &booking, &dish, 1), STATUS_OK);
    w->config.screening = true;
    assert_refused (hold_as (&bob, &hotel), STATUS_ALREADY_EXISTS, "EXISTS");
    assert_refused (advance (&ann, &booking, ORDER_EVENT_KIND_CANCEL), STATUS_FAILED_PRECONDITION, "ID_SHARED");
    assert_refused (resolve (METHOD_NUMBER_RESERVE_CANCEL, &ann, &booking), STATUS_FAILED_PRECONDITION, "ID_SHARED");
    w->config.screening = false;
}

static void test_money__old_provider_with_a_persons_id_does_not_show_the_wallet (void **state)
{
    (void) state;
    struct principal eve = {.id = rig_provider_id (w), .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
    fill (&eve, 700);
    assert_int_equal (put_provider_as (&eve.id, false), STATUS_OK);
    assert_int_equal (account (&bob, &eve.id, ACCOUNT_KIND_WALLET), 0);
    assert_int_equal (account (&eve, &eve.id, ACCOUNT_KIND_WALLET), 700);
}

static void test_money__reservation_with_a_persons_id_does_not_reach_their_payments (void **state)
{
    (void) state;
    ann.id = world_id (w); /* as that of a guest, it is in no table */
    (void) paid_stay (1);
    assert_int_equal (hold_as (&bob, &ann.id), STATUS_OK);
    assert_int_equal (bill_for (&bob, &ann.id).payments_count, 0);
    assert_int_equal (pay (&bob, &ann.id, PAY_WAY_CARD, 1), STATUS_OK);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_RELEASE, &bob, &ann.id), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), PRICE);
    struct pay_list_request request = {0};
    struct pay_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_LIST, &ann, &request), STATUS_OK);
    world_reply (w, &pay_list_reply_type, &reply);
    assert_int_equal (reply.payments_count, 1);
}

/* ---- rights */

static void test_money__kitchen_handles_no_money (void **state)
{
    (void) state;
    struct principal cook = world_principal (20, ROLE_CUSTOMER), clerk = world_principal (21, ROLE_CUSTOMER);
    world_member (w, &hotel, &cook, MEMBER_ROLE_KITCHEN);
    world_member (w, &hotel, &clerk, MEMBER_ROLE_STAFF);
    struct id dish = put_offer (OFFER_KIND_DISH, 500, "GBP", false), order = world_id (w);
    assert_int_equal (order_as (&ann, &order, &dish, 1), STATUS_OK);
    assert_refused (pay (&cook, &order, PAY_WAY_DESK, 0), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (pay (&cook, &order, PAY_WAY_CARD, 0), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (pay (&clerk, &order, PAY_WAY_DESK, 0), STATUS_OK);
    lead ();
    struct pay_cancel_request cancel = {.payment = payment};
    assert_refused (world_call (w, METHOD_NUMBER_PAY_CANCEL, &cook, &cancel), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (advance (&cook, &order, ORDER_EVENT_KIND_ACCEPT), STATUS_OK);
    lead ();
    assert_int_equal (bill_for (&cook, &order).bill.paid_minor, 500);
    assert_refused (refund (&cook, 100), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (refund (&clerk, 100), STATUS_OK);
    assert_refused (hand_over (&cook), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (hand_over (&clerk), STATUS_OK);
}

static void test_money__removed_clerk_loses_the_payments_that_they_entered (void **state)
{
    (void) state;
    struct principal clerk = world_principal (21, ROLE_CUSTOMER), admin = world_admin ();
    world_member (w, &hotel, &clerk, MEMBER_ROLE_STAFF);
    struct id dish = put_offer (OFFER_KIND_DISH, 500, "GBP", false), order = world_id (w);
    assert_int_equal (order_as (&ann, &order, &dish, 1), STATUS_OK);
    assert_int_equal (pay (&clerk, &order, PAY_WAY_DESK, 0), STATUS_OK);
    lead ();
    struct remove_member_request removal = {.provider = hotel, .has_member = true, .member = clerk.id};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_REMOVE_MEMBER, &admin, &removal), STATUS_OK);
    struct pay_get_request get = {.payment = payment};
    struct pay_cancel_request cancel = {.payment = payment};
    assert_refused (world_read (w, METHOD_NUMBER_PAY_GET, &clerk, &get), STATUS_NOT_FOUND, "NO_PAYMENT");
    assert_refused (world_call (w, METHOD_NUMBER_PAY_CANCEL, &clerk, &cancel), STATUS_NOT_FOUND, "NO_PAYMENT");
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_GET, &ann, &get), STATUS_OK);
}

/* ---- amounts */

static void test_money__counts_only_in_its_currency (void **state)
{
    (void) state;
    struct id euro_room = put_offer (OFFER_KIND_ROOM, PRICE, "EUR", true), booking = paid_stay (1);
    assert_int_equal (refund (&boss, 1000), STATUS_OK);
    lead ();
    assert_refused (move_to (&ann, &booking, &euro_room, 1), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    assert_int_equal (w->refusal.due_minor, PRICE);
    assert_int_equal (move_to (&boss, &booking, &euro_room, 1), STATUS_OK);
    lead ();
    struct bill bill = bill_for (&ann, &booking).bill;
    assert_int_equal (bill.due_minor, PRICE);
    assert_int_equal (balance (&ann.id), PRICE);
}

static void test_money__goodwill_lapses_with_its_currency (void **state)
{
    (void) state;
    struct id euro_room = put_offer (OFFER_KIND_ROOM, PRICE, "EUR", false), booking = paid_stay (1);
    assert_int_equal (refund (&boss, 1000), STATUS_OK);
    lead ();
    for (int trip = 0; trip < 2; trip++) {
        assert_int_equal (move_to (&ann, &booking, &euro_room, 1), STATUS_OK);
        lead ();
        assert_int_equal (bill_for (&ann, &booking).bill.given_minor, 0);
        assert_refused (move_to (&ann, &booking, &room, 1), STATUS_FAILED_PRECONDITION, "NOT_PAID");
        assert_int_equal (w->refusal.due_minor, PRICE);
        assert_int_equal (move_to (&boss, &booking, &room, 1), STATUS_OK);
        assert_int_equal (pay (&ann, &booking, PAY_WAY_WALLET, 0), STATUS_OK);
        lead ();
        assert_int_equal (balance (&ann.id), 0);
        assert_int_equal (balance (&hotel), PRICE);
    }
}

static void test_money__a_booking_has_no_wallet (void **state)
{
    (void) state;
    struct pay_enter_request enter = {.owner = paid_stay (1), .amount_minor = 100, .currency = BYTES_LITERAL ("GBP")};
    assert_refused (world_call (w, METHOD_NUMBER_PAY_ENTER, &processor, &enter), STATUS_INVALID_ARGUMENT, "BAD_ID");
    enter.owner = room;
    assert_refused (world_call (w, METHOD_NUMBER_PAY_ENTER, &processor, &enter), STATUS_INVALID_ARGUMENT, "BAD_ID");
    enter.owner = hotel;
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_ENTER, &processor, &enter), STATUS_OK);
}

static void test_money__total_too_large_is_refused (void **state)
{
    (void) state;
    struct id suite = put_offer (OFFER_KIND_ROOM, MINOR_UNITS_MAX, "GBP", false), order = world_id (w);
    struct id caviar = put_offer (OFFER_KIND_DISH, MINOR_UNITS_MAX, "GBP", false);
    struct id booking = world_take (w, &ann, RESERVE_MODE_BOOK, &suite, 5, 1);
    assert_refused (move_to (&ann, &booking, &suite, 2), STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE");
    assert_refused (order_as (&ann, &order, &caviar, 2), STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE");
    assert_int_equal (order_as (&ann, &order, &caviar, 1), STATUS_OK);
    struct order_line line = {.offer = caviar, .quantity = 2};
    struct order_change_request change = {
        .order = order, .version = 1, .lines = &line, .lines_count = 1, .total_minor = 2 * MINOR_UNITS_MAX};
    assert_refused (
        world_call (w, METHOD_NUMBER_ORDER_CHANGE, &ann, &change), STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE");
}

static void test_money__goodwill_refund_outlasts_changes (void **state)
{
    (void) state;
    struct id booking = paid_stay (2);
    assert_int_equal (refund (&boss, 1000), STATUS_OK);
    lead ();
    assert_int_equal (move_to (&ann, &booking, &room, 1), STATUS_OK);
    lead ();
    assert_int_equal (balance (&ann.id), PRICE + 1000);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CANCEL, &ann, &booking), STATUS_OK);
    lead ();
    assert_int_equal (balance (&ann.id), 2 * PRICE);
    assert_int_equal (balance (&hotel), 0);
}

static void test_money__refund_under_way_pays_for_nothing (void **state)
{
    (void) state;
    struct id booking = paid_stay (3);
    assert_int_equal (move_to (&ann, &booking, &room, 1), STATUS_OK);
    assert_refused (move_to (&ann, &booking, &room, 3), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    assert_int_equal (w->refusal.due_minor, 2 * PRICE);
    assert_int_equal (move_to (&ann, &booking, &room, 1), STATUS_OK);
}

static void test_money__what_was_refunded_is_due_again_after_reinstating (void **state)
{
    (void) state;
    struct reserve_attend_request booking = {.reservation = paid_stay (2)};
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CANCEL, &ann, &booking.reservation), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_REINSTATE, &boss, &booking), STATUS_OK);
    lead (); /* the refund had begun, and is completed */
    assert_int_equal (balance (&ann.id), 2 * PRICE);
    assert_int_equal (pay (&ann, &booking.reservation, PAY_WAY_WALLET, 0), STATUS_OK);
    lead ();
    assert_int_equal (balance (&ann.id), 0);
    assert_int_equal (get (&payment).captured_minor, 2 * PRICE);
}

static void test_money__a_payment_takes_what_the_bill_shows_while_a_refund_waits (void **state)
{
    (void) state;
    struct reserve_attend_request booking = {.reservation = world_take (w, &boss, RESERVE_MODE_BOOK, &room, 5, 1)};
    const struct id *id = &booking.reservation;
    assert_int_equal (pay (&boss, id, PAY_WAY_DESK, 0), STATUS_OK);
    lead ();
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CANCEL, &boss, id), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_REINSTATE, &boss, &booking), STATUS_OK);
    assert_int_equal (bill_for (&boss, id).bill.due_minor, 0); /* the money has not left the till */
    assert_false (get (&payment).has_step);
    assert_int_equal (refund (&boss, 1000), STATUS_OK);
    assert_int_equal (move_to (&boss, id, &room, 2), STATUS_OK);
    assert_int_equal (bill_for (&boss, id).bill.due_minor, PRICE);
    assert_int_equal (pay (&boss, id, PAY_WAY_DESK, 0), STATUS_OK);
    lead ();
    assert_int_equal (get (&payment).captured_minor, PRICE);
    assert_int_equal (bill_for (&boss, id).bill.due_minor, 0);
}

static void pay_at_the_desk (void)
{
    struct id booking = world_take (w, &boss, RESERVE_MODE_BOOK, &room, 5, 1);
    assert_int_equal (pay (&boss, &booking, PAY_WAY_DESK, 0), STATUS_OK);
    lead ();
}

static void test_money__cash_is_not_paid_out_by_the_operator (void **state)
{
    (void) state;
    pay_at_the_desk ();
    struct pay_enter_request out = {.owner = hotel, .amount_minor = -1, .currency = BYTES_LITERAL ("GBP")};
    assert_refused (world_call (w, METHOD_NUMBER_PAY_ENTER, &processor, &out), STATUS_FAILED_PRECONDITION, "TOO_MUCH");
    assert_int_equal (refund (&boss, 1000), STATUS_OK);
    assert_int_equal (hand_over (&boss), STATUS_OK);
    assert_int_equal (account (&boss, &hotel, ACCOUNT_KIND_DESK), PRICE - 1000);
    assert_int_equal (account (&boss, &hotel, ACCOUNT_KIND_PROVIDER), 0);
}

static void test_money__old_cash_is_refunded_from_where_it_was_entered (void **state)
{
    (void) state;
    pay_at_the_desk ();
    world_raise (w, RULES_3);
    assert_int_equal (refund (&boss, 1000), STATUS_OK);
    assert_int_equal (hand_over (&boss), STATUS_OK);
    assert_int_equal (account (&boss, &hotel, ACCOUNT_KIND_DESK), 0);
    assert_int_equal (account (&boss, &hotel, ACCOUNT_KIND_PROVIDER), PRICE - 1000);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_money__leader_of_version_2_refuses_what_is_harmful, set_up_version_2, tear_down),
        cmocka_unit_test_setup_teardown (test_money__an_id_is_taken_by_one_kind, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_money__old_reservation_with_a_providers_id_moves_nothing, set_up_version_2, tear_down),
        cmocka_unit_test_setup_teardown (
            test_money__old_order_with_a_reservations_id_moves_nothing, set_up_version_2, tear_down),
        cmocka_unit_test_setup_teardown (
            test_money__old_provider_with_a_persons_id_does_not_show_the_wallet, set_up_version_2, tear_down),
        cmocka_unit_test_setup_teardown (
            test_money__reservation_with_a_persons_id_does_not_reach_their_payments, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_money__kitchen_handles_no_money, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_money__removed_clerk_loses_the_payments_that_they_entered, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_money__counts_only_in_its_currency, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_money__goodwill_lapses_with_its_currency, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_money__a_booking_has_no_wallet, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_money__total_too_large_is_refused, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_money__goodwill_refund_outlasts_changes, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_money__cash_is_not_paid_out_by_the_operator, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_money__old_cash_is_refunded_from_where_it_was_entered, set_up_version_2, tear_down),
        cmocka_unit_test_setup_teardown (
            test_money__a_payment_takes_what_the_bill_shows_while_a_refund_waits, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_money__refund_under_way_pays_for_nothing, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_money__what_was_refunded_is_due_again_after_reinstating, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
