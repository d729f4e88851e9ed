/* A booking of several providers: each is paid by itself, and keeps or gives back what is his. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/pay_rig.h"

static struct principal leader;
static struct id band, stage;

/* A prepaid room, and a band that charges 3.00 from a second after the booking on. */
static struct id evening (void)
{
    struct id booking;
    leader = world_principal (14, ROLE_CUSTOMER);
    band = world_provider (w);
    world_member (w, &band, &leader, MEMBER_ROLE_OWNER);
    struct put_offer_request request = world_offer_request (w, &band);
    request.has_tax_rate = request.has_policy = true;
    request.tax_rate = 500;
    request.policy = (struct policy){
        .has_cancel_window_ms = true, .cancel_window_ms = 1000, .has_cancel_fee_minor = true, .cancel_fee_minor = 300};
    stage = world_put_offer (w, &request);
    struct reserve_item items[] = {world_item (&room, 5, 1, 1), world_item (&stage, 5, 1, 1)};
    assert_int_equal (world_reserve (w, &ann, RESERVE_MODE_HOLD, items, 2, &booking), STATUS_OK);
    return booking;
}

static enum status pay_to (const struct principal *who, const struct id *about, const struct id *provider, uint64_t way)
{
    payment = id_make (w->now_ms, id_hash (about), ++w->serial);
    struct pay_create_request request = {
        .payment = payment, .about = *about, .way = way, .has_provider = true, .provider = *provider};
    return world_call (w, METHOD_NUMBER_PAY_CREATE, who, &request);
}

static struct pay_bill_reply bill (const struct principal *who, const struct id *about)
{
    struct pay_bill_request request = {.about = *about};
    struct pay_bill_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_BILL, who, &request), STATUS_OK);
    world_reply (w, &pay_bill_reply_type, &reply);
    return reply;
}

static struct id paid_evening (struct id *room_payment)
{
    struct id booking = evening ();
    fill (&ann, 10000);
    assert_int_equal (pay_to (&ann, &booking, &hotel, PAY_WAY_WALLET), STATUS_OK);
    *room_payment = payment;
    assert_int_equal (pay_to (&ann, &booking, &band, PAY_WAY_WALLET), STATUS_OK);
    lead ();
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), PRICE);
    assert_int_equal (balance (&band), 500);
    return booking;
}

static void test_pay__each_of_several_providers_is_paid_by_itself (void **state)
{
    (void) state;
    struct id booking = evening (), other = world_provider (w);
    assert_refused (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    assert_int_equal (w->refusal.due_minor, PRICE); /* the band does not insist */
    fill (&ann, 10000);
    assert_refused (pay (&ann, &booking, PAY_WAY_WALLET, 0), STATUS_INVALID_ARGUMENT, "SEVERAL_PROVIDERS");
    assert_refused (pay_to (&ann, &booking, &other, PAY_WAY_WALLET), STATUS_INVALID_ARGUMENT, "WRONG_PROVIDER");
    assert_refused (pay_to (&leader, &booking, &hotel, PAY_WAY_DESK), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    struct pay_bill_reply due = bill (&ann, &booking);
    assert_int_equal (due.bill.price_minor, PRICE + 500);
    assert_int_equal (due.bills_count, 2);
    assert_int_equal (due.bills[1].price_minor, 500);
    assert_int_equal (pay_to (&ann, &booking, &band, PAY_WAY_WALLET), STATUS_OK);
    lead ();
    assert_refused (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    assert_int_equal (pay_to (&ann, &booking, &hotel, PAY_WAY_WALLET), STATUS_OK);
    assert_refused (pay_to (&ann, &booking, &band, PAY_WAY_WALLET), STATUS_FAILED_PRECONDITION, "NOTHING_DUE");
    lead ();
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CONFIRM, &ann, &booking), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), PRICE);
    assert_int_equal (balance (&band), 500);
    due = bill (&ann, &booking);
    assert_int_equal (due.bill.paid_minor, PRICE + 500);
    assert_int_equal (due.payments_count, 2);
    /* Each desk sees what is its own. */
    due = bill (&leader, &booking);
    assert_int_equal (due.bill.price_minor, 500);
    assert_int_equal (due.bills_count, 0);
    assert_int_equal (due.payments_count, 1);
    struct pay_get_request peek = {.payment = payment};
    assert_refused (world_read (w, METHOD_NUMBER_PAY_GET, &leader, &peek), STATUS_NOT_FOUND, "NO_PAYMENT");
}

static void test_pay__nobody_else_approves_what_is_paid_first (void **state)
{
    (void) state;
    (void) evening ();
    struct put_offer_request request = world_offer_request (w, &band);
    request.has_policy = true;
    request.policy = (struct policy){.has_approval = true, .approval = true};
    struct id party = world_put_offer (w, &request);
    struct reserve_item items[] = {world_item (&party, 5, 1, 1), world_item (&room, 5, 1, 1)};
    struct id asked;
    assert_int_equal (world_reserve (w, &ann, RESERVE_MODE_REQUEST, items, 2, &asked), STATUS_OK);
    assert_false (world_reservation (w, &asked).has_stages); /* both must answer */
    items[1] = world_item (&stage, 5, 1, 1);
    assert_int_equal (world_reserve (w, &ann, RESERVE_MODE_REQUEST, items, 2, NULL), STATUS_OK);
}

static void test_pay__who_withdraws_gives_back_what_was_his (void **state)
{
    (void) state;
    struct id room_payment, booking = paid_evening (&room_payment), band_payment = payment;
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CANCEL, &leader, &booking), STATUS_OK);
    lead ();
    assert_int_equal (balance (&band), 0);
    assert_int_equal (balance (&hotel), PRICE);
    assert_int_equal (balance (&ann.id), 10000 - PRICE);
    assert_int_equal (get (&room_payment).refunded_minor, 0);
    assert_int_equal (get (&band_payment).refunded_minor, 500);
    /* His credit note says what it was for, with his tax; his receipts have no gap. */
    struct pay_receipts_request request = {.about = band};
    struct pay_receipts_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &leader, &request), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    assert_int_equal (reply.receipts_count, 2);
    assert_int_equal (reply.receipts[0].number, 2);
    assert_true (reply.receipts[0].refund);
    assert_int_equal (reply.receipts[0].lines_count, 1);
    assert_int_equal (reply.receipts[0].taxes_count, 1);
    assert_int_equal (reply.receipts[0].taxes[0].tax_rate, 500);
    assert_int_equal (reply.receipts[1].lines_count, 1);
    /* The customer has all of them, page by page. */
    request = (struct pay_receipts_request){.about = booking, .has_page_size = true, .page_size = 2};
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &ann, &request), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    assert_int_equal (reply.receipts_count, 2);
    uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX];
    memcpy (token, reply.page_token.data, reply.page_token.len);
    request.has_page_token = true;
    request.page_token = bytes_of (token, reply.page_token.len);
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &ann, &request), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    assert_int_equal (reply.receipts_count, 1);
    assert_false (reply.has_page_token);
}

static void test_pay__a_late_fee_is_whose_offer_charges_it (void **state)
{
    (void) state;
    struct id room_payment, booking = paid_evening (&room_payment);
    w->now_ms += 2000;
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CANCEL, &ann, &booking), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), 0);
    assert_int_equal (balance (&band), 300);
    assert_int_equal (balance (&ann.id), 10000 - 300);
}

static void test_pay__moving_to_another_provider_pays_the_other (void **state)
{
    (void) state;
    struct id room_payment, booking = paid_evening (&room_payment);
    struct reserve_item stay = world_item (&room, 5, 1, 1);
    w->now_ms += 2000;
    assert_int_equal (world_move (w, &ann, &booking, &stay, 1), STATUS_OK);
    lead ();
    assert_int_equal (balance (&hotel), PRICE);
    assert_int_equal (balance (&band), 300); /* it was late for that */
    assert_int_equal (bill (&ann, &booking).bill.price_minor, PRICE + 300);
}

static void test_services_pay_several__approval_waits_for_prepayment (void **state)
{
    (void) state;
    struct id request = world_take (w, &ann, RESERVE_MODE_REQUEST, &room, 5, 1);
    struct reserve_decide_request approve = {.reservation = request, .decision = RESERVE_DECISION_APPROVE};
    assert_refused (
        world_call (w, METHOD_NUMBER_RESERVE_DECIDE, &boss, &approve), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    fill (&ann, PRICE);
    assert_int_equal (pay (&ann, &request, PAY_WAY_WALLET, 0), STATUS_OK);
    lead ();
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_DECIDE, &boss, &approve), STATUS_OK);
}

/* ---- desks of rival providers */

static struct reservation read_as (const struct principal *who, const struct id *booking)
{
    struct reserve_get_request request = {.reservation = *booking};
    struct reserve_get_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GET, who, &request), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &reply);
    return reply.reservation;
}

/* The maker books the prepaid room for Ann, unpaid. */
static struct id room_booked_by (const struct principal *maker)
{
    struct reserve_item item = world_item (&room, 7, 1, 1);
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_customer = true,
        .customer = ann.id};
    (void) evening ();
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, maker, &request), STATUS_OK);
    return request.reservation;
}

/* Ann adds the band and pays it; then its deadline passes. */
static void add_band (const struct id *booking)
{
    struct reserve_item items[] = {world_item (&room, 7, 1, 1), world_item (&stage, 7, 1, 1)};
    assert_int_equal (world_move (w, &ann, booking, items, 2), STATUS_OK);
    fill (&ann, 500);
    assert_int_equal (pay_to (&ann, booking, &band, PAY_WAY_WALLET), STATUS_OK);
    lead ();
    w->now_ms += 2000;
}

static void test_services_pay_several__the_desk_that_made_it_has_only_its_part (void **state)
{
    (void) state;
    struct id booking = room_booked_by (&boss);
    struct reserve_item items[] = {world_item (&room, 8, 1, 1), world_item (&stage, 7, 1, 1)};
    add_band (&booking);
    assert_int_equal (read_as (&boss, &booking).items_count, 1);
    assert_int_equal (bill (&boss, &booking).bill.price_minor, PRICE);
    assert_int_equal (bill (&boss, &booking).payments_count, 0);
    assert_refused (pay_to (&boss, &booking, &band, PAY_WAY_CARD), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (world_move (w, &boss, &booking, items, 2), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_move (w, &boss, &booking, items, 1), STATUS_OK);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CANCEL, &boss, &booking), STATUS_OK);
    struct reservation left = read_as (&ann, &booking);
    assert_int_equal (left.state, RESERVE_STATE_CONFIRMED);
    assert_true (left.items_count == 1 && id_equal (&left.items[0].offer, &stage) && !left.has_fee_minor);
}

static void test_services_pay_several__a_desk_hears_only_its_own_total_and_fee (void **state)
{
    (void) state;
    struct id booking = room_booked_by (&boss);
    struct reserve_item items[] = {world_item (&room, 7, 1, 1), world_item (&stage, 8, 1, 1)};
    struct reserve_reply reply;
    add_band (&booking);
    assert_int_equal (world_move (w, &ann, &booking, items, 2), STATUS_OK);
    world_reply (w, &reserve_reply_type, &reply);
    assert_true (reply.total_minor > PRICE && reply.fee_minor == 300);
    assert_int_equal (world_move (w, &boss, &booking, items, 1), STATUS_OK);
    world_reply (w, &reserve_reply_type, &reply);
    assert_int_equal (reply.total_minor, PRICE);
    assert_false (reply.has_fee_minor);
}

static void test_services_pay_several__an_agency_keeps_what_it_made (void **state)
{
    (void) state;
    struct principal agency = world_principal (15, ROLE_CUSTOMER);
    agency.kind = PRINCIPAL_KIND_API_KEY;
    struct id booking = room_booked_by (&agency);
    add_band (&booking);
    assert_int_equal (bill (&agency, &booking).bills_count, 2);
    assert_int_equal (resolve (METHOD_NUMBER_RESERVE_CANCEL, &agency, &booking), STATUS_OK);
    assert_int_equal (read_as (&ann, &booking).state, RESERVE_STATE_CANCELLED);
}

static void test_services_pay_several__the_maker_sees_no_money_of_a_provider_that_left (void **state)
{
    (void) state;
    struct id booking = room_booked_by (&boss);
    struct reserve_item items[] = {world_item (&room, 7, 1, 1), world_item (&stage, 7, 1, 1)};
    assert_int_equal (world_move (w, &ann, &booking, items, 2), STATUS_OK);
    assert_int_equal (pay_to (&leader, &booking, &band, PAY_WAY_DESK), STATUS_OK);
    assert_int_equal (world_move (w, &ann, &booking, items, 1), STATUS_OK);
    assert_int_equal (bill (&boss, &booking).payments_count, 0);
    assert_int_equal (bill (&leader, &booking).payments_count, 1);
}

static void test_services_pay_several__a_move_prepays_only_where_it_adds (void **state)
{
    (void) state;
    struct id booking = room_booked_by (&boss);
    struct reserve_item items[] = {world_item (&room, 7, 2, 1), world_item (&stage, 7, 1, 1)};
    assert_refused (world_move (w, &ann, &booking, items, 2), STATUS_FAILED_PRECONDITION, "NOT_PAID");
    items[0].count = 1;
    assert_int_equal (world_move (w, &ann, &booking, items, 2), STATUS_OK);
}

static void test_services_pay_several__a_provider_that_was_left_collects_its_fee (void **state)
{
    (void) state;
    (void) evening ();
    struct id booking = world_take (w, &ann, RESERVE_MODE_BOOK, &stage, 7, 1), plain = world_offer (w, &hotel, 1);
    struct reserve_item item = world_item (&plain, 7, 1, 1);
    w->now_ms += 2000;
    assert_int_equal (world_move (w, &ann, &booking, &item, 1), STATUS_OK);
    assert_int_equal (read_as (&ann, &booking).fee_minor, 300);
    assert_false (read_as (&boss, &booking).has_fee_minor);
    assert_int_equal (bill (&leader, &booking).bill.price_minor, 300);
    assert_refused (pay_to (&leader, &booking, &hotel, PAY_WAY_CARD), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (pay_to (&leader, &booking, &band, PAY_WAY_DESK), STATUS_OK);
    lead ();
    assert_int_equal (bill (&leader, &booking).bill.paid_minor, 300);
    struct pay_receipts_request request = {.about = booking};
    struct pay_receipts_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &leader, &request), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    assert_int_equal (reply.receipts_count, 1);
    struct reserve_get_request peek = {.reservation = booking};
    assert_refused (world_read (w, METHOD_NUMBER_RESERVE_GET, &leader, &peek), STATUS_NOT_FOUND, "NO_RESERVATION");
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_pay_several__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (the_desk_that_made_it_has_only_its_part),
        TEST (a_desk_hears_only_its_own_total_and_fee),
        TEST (an_agency_keeps_what_it_made),
        TEST (the_maker_sees_no_money_of_a_provider_that_left),
        TEST (a_move_prepays_only_where_it_adds),
        TEST (a_provider_that_was_left_collects_its_fee),
        cmocka_unit_test_setup_teardown (test_services_pay_several__approval_waits_for_prepayment, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__each_of_several_providers_is_paid_by_itself, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__nobody_else_approves_what_is_paid_first, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__who_withdraws_gives_back_what_was_his, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__a_late_fee_is_whose_offer_charges_it, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_pay__moving_to_another_provider_pays_the_other, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
