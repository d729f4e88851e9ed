/* Payers, credit, goodwill and corrections, each in a story with known amounts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/base/keys.h"
#include "node/services/billing/till/till.h"
#include "test/support/account_rig.h"

static void test_account__returns_a_refunded_and_voided_charge_once (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today + 10, 1);
    (void) PAY (stay);
    charge (stay, "Wine", 5000);
    const struct id payment = PAY (stay);
    DO (PAY_REFUND, pay_refund, .payment = payment);
    assert_int_equal (hand_back (payment), 5000);
    DO (RESERVE_VOID_CHARGE, reserve_void_charge, .reservation = stay, .number = 1);
    assert_int_equal (bill (stay).refunding_minor + bill (stay).due_minor, 0);
}

static void test_account__refunds_the_payer_of_the_room_that_is_given_up (void **state)
{
    (void) state;
    const struct reserve_item rooms[] = {world_item (&twin, today + 10, 1, 1), world_item (&twin, today + 10, 1, 1)};
    for (uint64_t kept = 0; kept < 2; kept++) {
        const struct id stay = book_items (&alice, rooms, 2);
        struct id payments[2];
        payments[0] = pay_separately (stay, "Ann", 3 * kept + 1);
        payments[1] = pay_separately (stay, "Bob", 3 * kept + 2);
        const struct reserve_item item = world_reservation (w, &stay).items[kept];
        assert_int_equal (world_move (w, &desk, &stay, &item, 1), STATUS_OK);
        assert_int_equal (step_of (payments[kept]).amount_minor, 0);
        assert_int_equal (step_of (payments[1 - kept]).amount_minor, 11000);
    }
}

static void test_account__keeps_a_firms_money_from_its_guests_lines (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today + 10, 2), firms = pay_separately (stay, "Acme", 1);
    charge (stay, "Bar", 3000);
    assert_int_equal (move (&desk, &stay, &twin, today + 10, 3), STATUS_OK);
    assert_false (invoice (1).has_credited_by);
    assert_int_equal (move (&desk, &stay, &twin, today + 10, 1), STATUS_OK);
    assert_int_equal (hand_back (firms), 11000);
    assert_int_equal (bill (stay).due_minor, 3000);
}

static void test_account__keeps_an_overpayment_as_credit_for_later_charges (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today + 10, 1);
    const struct id payment = PAY (stay, SET (amount_minor, 16000), SET (tender, PAY_TENDER_TRANSFER));
    assert_int_equal (bill (stay).credit_minor, 5000);
    charge (stay, "Bar", 3000);
    assert_int_equal (bill (stay).due_minor, 0);
    assert_int_equal (hand_back (payment), 2000);
}

static void test_account__refunds_a_tip_last_or_alone (void **state)
{
    (void) state;
    const struct id order = dine (1), payment = PAY (order, SET (tip_minor, 300));
    assert_int_equal (bill (order).paid_minor, 3100);
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (amount_minor, 1000));
    assert_int_equal (hand_back (payment), 1000);
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (tip, true));
    assert_int_equal (hand_back (payment), 300);
}

static void test_account__lets_the_desk_strike_a_dish_and_write_an_order_off (void **state)
{
    (void) state;
    const struct id order = dine (2);
    DO (ORDER_STRIKE, order_strike, .order = order, .line = 1);
    assert_int_equal (bill (order).due_minor, 2800);
    advance (&order, ORDER_EVENT_KIND_PREPARE);
    advance (&order, ORDER_EVENT_KIND_READY);
    advance (&order, ORDER_EVENT_KIND_CANCEL);
    assert_int_equal (bill (order).due_minor, 0);
}

static void test_account__lets_waiters_correct_only_with_the_owners_leave (void **state)
{
    (void) state;
    struct new_member waiter = {.role = MEMBER_ROLE_STAFF, SET (member, desk.id), SET (job, STAFF_JOB_WAITER)};
    assert_int_equal (
        CALL (&admin, CATALOG_ADD_MEMBERS, add_members, .provider = hotel, .members = &waiter, .members_count = 1),
        STATUS_OK);
    patch_provider ((struct patch_provider_request){.provider = hotel, SET (waiters_correct, false)});
    const struct id order = dine (2), payment = PAY (order);
    assert_int_equal (CALL (&desk, PAY_REVERSE, pay_cancel, payment), STATUS_PERMISSION_DENIED);
    assert_int_equal (CALL (&desk, PAY_REFUND, pay_refund, .payment = payment), STATUS_PERMISSION_DENIED);
    assert_int_equal (CALL (&desk, ORDER_STRIKE, order_strike, .order = order, .line = 1), STATUS_PERMISSION_DENIED);
    const struct id stay = book (&alice, &twin, today + 10, 2),
                    transfer = PAY (stay, SET (amount_minor, 50000), SET (tender, PAY_TENDER_TRANSFER));
    assert_int_equal (move (&desk, &stay, &twin, today + 10, 1), STATUS_PERMISSION_DENIED);
    assert_int_equal (CALL (&desk, PAY_RESOLVE, pay_resolve, .payment = transfer, .step = 3, SET (by_hand, true),
                          SET (tender, PAY_TENDER_CASH)),
        STATUS_PERMISSION_DENIED);
    patch_provider ((struct patch_provider_request){.provider = hotel, SET (waiters_correct, true)});
    DO (PAY_REVERSE, pay_cancel, payment);
    struct changes_reply reply;
    ask (METHOD_NUMBER_CATALOG_LIST_CHANGES, &(struct list_changes_request){.provider = hotel}, &reply);
    assert_int_equal (reply.changes[0].kind, CHANGE_KIND_REVERSED_PAYMENT);
    assert_true (id_equal (&reply.changes[0].actor, &desk.id));
}

static void test_account__counts_an_old_change_fee_towards_the_cancellation (void **state)
{
    (void) state;
    world_close (w);
    (void) books_setup_under (RULES_3);
    const struct id stay = book (&alice, &twin, today + 1, 1);
    assert_int_equal (move (&alice, &stay, &twin, today + 20, 1), STATUS_OK);
    assert_int_equal (move (&alice, &stay, &twin, today + 1, 1), STATUS_OK);
    world_raise (w, RULES_5);
    assert_int_equal (bill (stay).owed_minor, 13200);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &stay), STATUS_OK);
    assert_int_equal (bill (stay).owed_minor, 2200);
}

static void test_account__stays_with_the_main_owner (void **state)
{
    (void) state;
    patch_provider ((struct patch_provider_request){.provider = hotel, SET (owner, alice.id)});
    world_member (w, &hotel, &desk, MEMBER_ROLE_OWNER);
    assert_int_equal (CALL (&desk, CATALOG_PATCH_PROVIDER, patch_provider, .provider = hotel, SET (owner, desk.id)),
        STATUS_PERMISSION_DENIED);
    assert_int_equal (
        CALL (&alice, CATALOG_PATCH_PROVIDER, patch_provider, .provider = hotel, SET (owner, desk.id)), STATUS_OK);
}

static void test_account__takes_goodwill_off_with_the_portion (void **state)
{
    (void) state;
    const struct id order = dine (2), payment = PAY (order);
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (bill_line, 1), SET (amount_minor, 700));
    assert_int_equal (hand_back (payment), 700);
    DO (ORDER_STRIKE, order_strike, .order = order, .line = 1);
    assert_int_equal (bill (order).refunding_minor + bill (order).due_minor, 0);
}

static void test_account__lets_an_advance_pay_for_everybody (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today, 1);
    DO (INVOICE_CREATE, invoice_create, .about = stay, SET (buyer_name, BYTES_LITERAL ("Acme")), SET (separate, true));
    (void) PAY (stay, SET (amount_minor, 12000), SET (advance, true), SET (guest_only, false));
    assert_int_equal (bill (stay).credit_minor, 1000);
}

static void test_account__keeps_an_invoice_when_another_tip_comes (void **state)
{
    (void) state;
    const struct id order = dine (1);
    (void) PAY (order, SET (tip_minor, 300));
    DO (INVOICE_CREATE, invoice_create, .about = order, SET (buyer_name, BYTES_LITERAL ("Acme")));
    (void) PAY (order, SET (tip_minor, 200));
    assert_false (invoice (1).has_credited_by);
    DO (INVOICE_CREATE, invoice_create, .about = order, SET (buyer_name, BYTES_LITERAL ("Ann")));
    assert_int_equal (invoice (2).total_minor, 200);
}

static void test_account__lists_an_agreed_price_for_a_longer_or_new_stay (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today, 1);
    struct reserve_item item = {.offer = twin, .first = today, SET (count, 3), SET (agreed_price_minor, 5000)};
    struct changes_reply reply;
    assert_int_equal (world_move (w, &desk, &stay, &item, 1), STATUS_OK);
    (void) book_items (&desk, &item, 1);
    ask (METHOD_NUMBER_CATALOG_LIST_CHANGES, &(struct list_changes_request){.provider = hotel}, &reply);
    assert_int_equal (reply.changes_count, 2);
    for (size_t i = 0; i < 2; i++)
        assert_int_equal (reply.changes[i].before_minor - reply.changes[i].after_minor, 18000);
}

static void test_account__pays_a_tip_from_its_own_payment (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today, 1), order = dine (1);
    for (int i = 0; i < 2; i++) {
        const struct id about = i == 0 ? stay : order;
        const struct id advance = PAY (about, SET (amount_minor, 20000), SET (advance, true));
        const uint64_t credit_minor = step_of (advance).amount_minor;
        (void) PAY (about, SET (tip_minor, 500));
        assert_int_equal (step_of (advance).amount_minor, credit_minor);
    }
}

static void test_account__rounds_the_vat_of_goodwill_again (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today, 1), payment = PAY (stay);
    struct reserve_item item = {.offer = twin, .first = today, SET (agreed_price_minor, 18000)};
    struct report_lines_reply reply;
    int64_t tax_minor = 0;
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (amount_minor, 2000));
    assert_int_equal (world_move (w, &desk, &stay, &item, 1), STATUS_OK);
    ask (METHOD_NUMBER_REPORT_LINES,
        &(struct report_lines_request){.provider = hotel, .first_day = today, .last_day = today}, &reply);
    for (size_t i = 0; i < reply.lines_count; i++)
        tax_minor += reply.lines[i].tax_minor;
    assert_int_equal (tax_minor, 1455);
}

static void test_account__keeps_goodwill_on_a_fee_through_a_wrong_price (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today + 1, 2), payment = PAY (stay);
    DO (PAY_REFUND, pay_refund, .payment = payment);
    assert_int_equal (hand_back (payment), 22000);
    assert_int_equal (move (&alice, &stay, &twin, today + 2, 1), STATUS_OK);
    assert_true (world_reservation (w, &stay).fee_minor > 0);
    for (uint64_t price = 12000; price >= 11000; price -= 1000) {
        const struct reserve_item item = {.offer = twin, .first = today + 2, SET (agreed_price_minor, price)};
        assert_int_equal (world_move (w, &desk, &stay, &item, 1), STATUS_OK);
        assert_int_equal (bill (stay).due_minor, price - 11000);
    }
}

static uint64_t delete_hotel_until (uint64_t stage)
{
    struct delete_provider_reply reply = {0};
    for (int i = 0; i < 100 && reply.stage != stage; i++) {
        assert_int_equal (CALL (&admin, CATALOG_DELETE_PROVIDER, delete_provider, hotel), STATUS_OK);
        world_reply (w, &delete_provider_reply_type, &reply);
    }
    return reply.stage;
}

static void test_account__outlives_a_deletion_during_which_a_joint_stay_reopens (void **state)
{
    (void) state;
    const struct reserve_item items[] = {world_item (&twin, today, 2, 1), world_item (&evening, today, 1, 1)};
    const struct id joint = book_items (&alice, items, 2);
    assert_int_equal (attend (NO_SHOW, &admin, &joint), STATUS_OK);
    assert_int_equal (CALL (&admin, CATALOG_SUSPEND, suspend, hotel), STATUS_OK);
    assert_int_equal (delete_hotel_until (DELETION_STAGE_MARKING), DELETION_STAGE_MARKING);
    const struct principal stranger = world_principal (500, ROLE_OPERATOR);
    assert_int_equal (attend (UNDO, &stranger, &joint), STATUS_OK);
    assert_int_equal (delete_hotel_until (DELETION_STAGE_DONE), DELETION_STAGE_DONE);
    assert_int_equal (world_reservation (w, &joint).items_count, 1);
}

static void test_account__counts_nights_in_their_own_month (void **state)
{
    (void) state;
    const uint64_t july = 20270; /* 1 July 2025 */
    struct report_lines_reply reply;
    (void) book (&alice, &twin, july - 2, 3);
    ask (METHOD_NUMBER_REPORT_LINES,
        &(struct report_lines_request){.provider = hotel, .first_day = today, .last_day = july - 1}, &reply);
    assert_int_equal (reply.lines_count, 1);
    assert_int_equal (reply.lines[0].amount_minor, 22000);
}

static void test_account__is_reported_by_the_recount_if_it_is_wrong (void **state)
{
    (void) state;
    static uint8_t memory[SERVICES_CHECK_ARENA_BYTES], encoded[4096];
    const struct id stay = book (&alice, &twin, today + 10, 1);
    const struct key key = key_pair (TABLE_FOLIO_ACCOUNT, &stay, &hotel);
    struct folio_account row;
    struct arena arena;
    struct bytes value;
    char drift[200];
    (void) PAY (stay);
    arena_init (&arena, memory, sizeof memory);
    assert_true (state_get (&w->state, key_of (&key), &value));
    assert_int_equal (codec_decode (&folio_account_type, value, CODEC_STRICT, &arena, &row, NULL), STATUS_OK);
    row.lines[0].paid[1]--;
    assert_int_equal (codec_encode (&folio_account_type, &row, encoded, sizeof encoded, &value.len), STATUS_OK);
    state_put (&w->state, key_of (&key), bytes_of (encoded, value.len));
    arena_reset (&arena);
    assert_false (machine_rules (&w->state)->check (&w->config, &w->state, &arena, drift, sizeof drift));
    assert_non_null (strstr (drift, "account"));
}

static void test_account__has_its_till_recounted_after_a_refund_of_imported_money (void **state)
{
    (void) state;
    static uint8_t memory[SERVICES_CHECK_ARENA_BYTES];
    struct reserve_item item = world_item (&twin, today + 10, 1, 1);
    const struct id stay = world_id (w);
    struct arena arena;
    char drift[200];
    DO (RESERVE_CREATE, reserve_create, .reservation = stay, .mode = RESERVE_MODE_BOOK, .items = &item,
        .items_count = 1, SET (imported, true));
    const struct id deposit = PAY (stay, SET (amount_minor, 5000), SET (tender, PAY_TENDER_IMPORTED));
    (void) PAY (stay);
    DO (PAY_REFUND, pay_refund, .payment = deposit, SET (amount_minor, 1000));
    assert_int_equal (hand_back (deposit), 1000);
    const struct id mistake =
        PAY (stay, SET (amount_minor, 700), SET (advance, true), SET (tender, PAY_TENDER_IMPORTED));
    DO (PAY_REVERSE, pay_cancel, .payment = mistake);
    const struct key key = till_open_key (&hotel, bill (stay).currency);
    struct till_shift shift;
    struct bytes value;
    uint8_t encoded[1024];
    arena_init (&arena, memory, sizeof memory);
    assert_true (state_get (&w->state, key_of (&key), &value));
    assert_int_equal (codec_decode (&till_shift_type, value, CODEC_STRICT, &arena, &shift, NULL), STATUS_OK);
    shift.lines_count = shift.cash_minor = shift.expected_minor = 0; /* it still adds up */
    assert_int_equal (codec_encode (&till_shift_type, &shift, encoded, sizeof encoded, &value.len), STATUS_OK);
    state_put (&w->state, key_of (&key), bytes_of (encoded, value.len));
    arena_reset (&arena);
    assert_false (machine_rules (&w->state)->check (&w->config, &w->state, &arena, drift, sizeof drift));
    assert_non_null (strstr (drift, "till"));
}

static void test_account__raises_no_alarm_when_refunded_imported_money_is_reversed (void **state)
{
    (void) state;
    struct reserve_item item = world_item (&twin, today + 10, 1, 1);
    const struct id stay = world_id (w);
    DO (RESERVE_CREATE, reserve_create, .reservation = stay, .mode = RESERVE_MODE_BOOK, .items = &item,
        .items_count = 1, SET (imported, true));
    const struct id deposit = PAY (stay, SET (amount_minor, 5000), SET (tender, PAY_TENDER_IMPORTED));
    DO (PAY_REFUND, pay_refund, .payment = deposit);
    DO (PAY_RESOLVE, pay_resolve, .payment = deposit, .step = step_of (deposit).number, SET (by_hand, true));
    DO (PAY_REVERSE, pay_cancel, .payment = deposit); /* the rig recounts after every entry */
}

static void test_account__lets_only_the_main_owners_key_hand_over (void **state)
{
    (void) state;
    patch_provider ((struct patch_provider_request){.provider = hotel, SET (owner, alice.id)});
    world_member (w, &hotel, &desk, MEMBER_ROLE_OWNER);
    for (int by_main = 0; by_main < 2; by_main++) {
        const struct principal key = {.id = world_id (w), .kind = PRINCIPAL_KIND_API_KEY};
        struct new_member member = {.role = MEMBER_ROLE_OWNER, SET (member, key.id)};
        assert_int_equal (CALL (by_main ? &alice : &desk, CATALOG_ADD_MEMBERS, add_members, .provider = hotel,
                              .members = &member, .members_count = 1),
            STATUS_OK);
        assert_int_equal (CALL (&key, CATALOG_PATCH_PROVIDER, patch_provider, .provider = hotel, SET (owner, desk.id)),
            by_main ? STATUS_OK : STATUS_PERMISSION_DENIED);
    }
}

static void test_account__makes_new_corrections_wait_for_the_upgrade (void **state)
{
    (void) state;
    world_close (w);
    (void) books_setup_under (RULES_4);
    const struct id order = dine (1), stay = book (&alice, &twin, today, 1);
    struct reserve_item item = {.offer = twin, .first = today, SET (agreed_price_minor, 4000)};
    advance (&order, ORDER_EVENT_KIND_PREPARE);
    advance (&order, ORDER_EVENT_KIND_READY);
    assert_int_equal (CALL (&desk, ORDER_ADVANCE, order_advance, .order = order, .event = ORDER_EVENT_KIND_CANCEL),
        STATUS_FAILED_PRECONDITION);
    assert_int_equal (attend (CHECK_IN, &desk, &stay), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &stay), STATUS_OK);
    assert_int_equal (world_move (w, &desk, &stay, &item, 1), STATUS_FAILED_PRECONDITION);
}

static struct id book_jointly (uint64_t night)
{
    const struct reserve_item items[] = {world_item (&twin, night, 1, 1), world_item (&evening, night, 1, 1)};
    return book_items (&alice, items, 2);
}

static void test_account__keeps_a_tip_after_its_provider_has_left (void **state)
{
    (void) state;

    const struct id stay = book_jointly (today + 10),
                    payment = PAY (stay, SET (provider, hotel), SET (tip_minor, 1000), SET (tip_only, true));
    const uint64_t bands_minor = bill (stay).due_minor - 11000;
    assert_int_equal (world_resolve (w, CANCEL, &desk, &stay), STATUS_OK);
    DO (PAY_REFUND, pay_refund, .payment = payment, SET (tip, true), SET (amount_minor, 100));
    DO (PAY_REVERSE, pay_cancel, payment);
    assert_int_equal (bill (stay).due_minor, bands_minor);
}

static void test_account__waives_a_fee_but_not_the_charges_of_a_provider_that_has_left (void **state)
{
    (void) state;
    const struct id stay = book_jointly (today + 1);
    const uint64_t bands_minor = bill (stay).due_minor - 11000;
    charge (stay, "Bar", 1500);
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay, SET (guests_wish, true));
    DO (RESERVE_WAIVE_FEE, reserve_waive_fee, .reservation = stay);
    assert_int_equal (bill (stay).due_minor, bands_minor + 1500);
}

static void test_account__takes_a_transfer_for_a_provider_that_has_left (void **state)
{
    (void) state;
    const struct id stay = book_jointly (today + 10);
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    assert_int_equal (
        hand_back (PAY (stay, SET (provider, hotel), SET (amount_minor, 11000), SET (advance, true))), 11000);
}

static void test_account__takes_that_transfer_from_a_clerk_of_both_providers (void **state)
{
    (void) state;
    const struct id stay = book_jointly (today + 10);
    const uint64_t bands_minor = bill (stay).due_minor - 11000;
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    world_member (w, &band, &desk, MEMBER_ROLE_STAFF);
    const struct id other = book (&alice, &twin, today + 20, 1), deposit = PAY (other, SET (amount_minor, 5000));
    assert_int_equal (CALL (&desk, PAY_TRANSFER, pay_transfer, .about = other, .target = stay,
                          SET (source, TRANSFER_SOURCE_PAYMENT), SET (payment, deposit)),
        STATUS_INVALID_ARGUMENT);
    assert_int_equal (
        hand_back (PAY (stay, SET (provider, hotel), SET (amount_minor, 11000), SET (advance, true))), 11000);
    assert_int_equal (bill (stay).due_minor, bands_minor);
}

static void test_account__credits_a_firm_that_pays_a_reversed_invoice (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today + 10, 1);
    struct invoice_pay_reply reply;
    DO (INVOICE_CREATE, invoice_create, .about = stay, SET (buyer_name, BYTES_LITERAL ("Acme")), SET (separate, true));
    charge (stay, "Bar", 1500);
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    DO (INVOICE_PAY, invoice_pay, .provider = hotel, .number = 1, .tender = PAY_TENDER_TRANSFER,
        SET (amount_minor, 11000), SET (advance, true));
    world_reply (w, &invoice_pay_reply_type, &reply);
    assert_int_equal (hand_back (capture (reply.payments[0])), 11000);
    assert_int_equal (bill (stay).due_minor, 1500);
}

static void test_account__divides_an_overpayment_among_an_invoices_bookings (void **state)
{
    (void) state;
    const struct id first = book (&alice, &twin, today + 10, 1);
    struct id second = book (&alice, &twin, today + 10, 1);
    DO (INVOICE_CREATE, invoice_create, .about = first, SET (also, &second), .also_count = 1,
        SET (buyer_name, BYTES_LITERAL ("Acme")), SET (separate, true));
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = first);
    for (uint64_t round = 0; round < 2; round++) {
        struct invoice_pay_reply reply;
        DO (INVOICE_PAY, invoice_pay, .provider = hotel, .number = 1, .tender = PAY_TENDER_TRANSFER,
            SET (amount_minor, 22000), SET (advance, true));
        world_reply (w, &invoice_pay_reply_type, &reply);
        assert_int_equal (reply.payments_count, 2);
        const struct id payments[] = {reply.payments[0], reply.payments[1]};
        assert_int_equal (step_of (capture (payments[0])).amount_minor, 11000);
        assert_int_equal (step_of (capture (payments[1])).amount_minor, 11000 * round);
    }
}

static void test_account__gets_its_discount_back_when_a_cancelled_bookings_fees_are_waived (void **state)
{
    (void) state;
    struct cancel_step half = {.kind = TERMS_CHARGE_KIND_PERCENT, .value = 50};
    struct reserve_item item = world_item (&twin, today + 1, 2, 1);
    const struct id stay = world_id (w);
    patch_offer ((struct patch_offer_request){
        .offer = twin, .has_terms = true, .terms = {SET (cancellation, &half), .cancellation_count = 1}});
    assert_int_equal (
        CALL (&admin, CATALOG_PUT_PROMOTION, put_promotion, .provider = hotel, .code = BYTES_LITERAL ("OFF"),
            .discount = {SET (amount_minor, 5000), SET (currency, twin_request ().currency)}),
        STATUS_OK);
    assert_int_equal (CALL (&alice, RESERVE_CREATE, reserve_create, .reservation = stay, .mode = RESERVE_MODE_BOOK,
                          .items = &item, .items_count = 1, SET (promotion_code, BYTES_LITERAL ("OFF"))),
        STATUS_OK);
    assert_int_equal (move (&alice, &stay, &twin, today + 1, 1), STATUS_OK);
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    DO (RESERVE_WAIVE_FEE, reserve_waive_fee, .reservation = stay);
    DO (RESERVE_REINSTATE, reserve_attend, .reservation = stay);
    assert_int_equal (bill (stay).owed_minor, 6000);
}

static int64_t card_takings (void)
{
    struct report_takings_reply reply;
    int64_t sum = 0;
    ask (METHOD_NUMBER_REPORT_TAKINGS,
        &(struct report_takings_request){.provider = hotel, .first_day = today, .last_day = today, SET (by_way, true)},
        &reply);
    for (size_t i = 0; i < reply.totals_count; i++)
        sum += reply.totals[i].way == PAY_WAY_CARD ? reply.totals[i].amount_minor : 0;
    return sum;
}

static void test_account__takes_a_failed_card_refund_from_the_cash_takings (void **state)
{
    (void) state;
    const struct id stay = book (&alice, &twin, today + 10, 1), payment = world_id (w);
    struct pay_reply reply;
    DO (PAY_CREATE, pay_create, .payment = payment, .about = stay, .way = PAY_WAY_CARD);
    DO (PAY_REFUND, pay_refund, .payment = capture (payment), SET (amount_minor, 3000));
    assert_int_equal (
        CALL (&admin, PAY_REPORT, pay_report, .payment = payment, .step = 3, .result = PAY_RESULT_REFUSED), STATUS_OK);
    DO (PAY_RESOLVE, pay_resolve, .payment = payment, .step = 3, SET (by_hand, true));
    world_reply (w, &pay_reply_type, &reply);
    assert_int_equal (card_takings (), 11000);
    assert_int_equal (CALL (&admin, PAY_RECONCILE, pay_reconcile, .payment = payment, .version = reply.version,
                          .kind = REVERSAL_KIND_REFUND, .reference = BYTES_LITERAL ("re_1"), .amount_minor = 3000),
        STATUS_OK);
    assert_int_equal (card_takings (), 8000);
    assert_int_equal (bill (stay).given_minor, 3000);
    assert_int_equal (bill (stay).paid_minor, 8000);
}

/* As many lines, payments and invoices as a booking can have, with long names. It ends at version 5 either way. */
static void fill_and_cancel (uint64_t rules)
{
    world_close (w);
    (void) books_setup_under (rules);
    patch_provider ((struct patch_provider_request){.provider = hotel, SET (address, BYTES_LITERAL ("1 Quay"))});
    const struct id stay = book (&alice, &twin, today + 10, 2);
    struct id payment = {0};
    char name[NAME_TEXT_LEN_MAX + 1];
    w->unchecked = true;
    for (unsigned i = 1; i <= 310; i++) {
        snprintf (name, sizeof name, "%0120u", i);
        charge (stay, name, 1000000);
        if (i > 140 && i <= 172)
            payment = PAY (stay, SET (amount_minor, 1000000));
    }
    for (uint64_t i = 0, lines[] = {1, 2, 3, 4, 5}; i < 32; i++)
        DO (INVOICE_CREATE, invoice_create, .about = stay, SET (buyer_name, bytes_text (name + i)),
            SET (separate, i % 2 == 0), SET (lines, lines), .lines_count = 5);
    w->unchecked = false;
    DO (PAY_REFUND, pay_refund, .payment = payment);
    if (rules < RULES_5)
        world_raise (w, RULES_5);
    assert_int_equal (hand_back (payment), 1000000);
    DO (RESERVE_VOID_CHARGE, reserve_void_charge, .reservation = stay, .number = 140);
    undo_desk ();
    assert_int_equal (world_resolve (w, CANCEL, &desk, &stay), STATUS_OK);
    assert_int_equal (bill (stay).owed_minor, 310000000);
    assert_int_equal (bill (stay).paid_minor, 31000000);
}

static void test_account__fits_its_row_and_its_memory_at_the_limits (void **state)
{
    (void) state;
    fill_and_cancel (RULES_5);
    fill_and_cancel (RULES_4);
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, books_setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_account__returns_a_refunded_and_voided_charge_once),
        TEST (test_account__refunds_the_payer_of_the_room_that_is_given_up),
        TEST (test_account__keeps_a_firms_money_from_its_guests_lines),
        TEST (test_account__keeps_an_overpayment_as_credit_for_later_charges),
        TEST (test_account__refunds_a_tip_last_or_alone),
        TEST (test_account__lets_the_desk_strike_a_dish_and_write_an_order_off),
        TEST (test_account__lets_waiters_correct_only_with_the_owners_leave),
        TEST (test_account__counts_an_old_change_fee_towards_the_cancellation),
        TEST (test_account__stays_with_the_main_owner),
        TEST (test_account__gets_its_discount_back_when_a_cancelled_bookings_fees_are_waived),
        TEST (test_account__divides_an_overpayment_among_an_invoices_bookings),
        TEST (test_account__waives_a_fee_but_not_the_charges_of_a_provider_that_has_left),
        TEST (test_account__takes_a_transfer_for_a_provider_that_has_left),
        TEST (test_account__takes_that_transfer_from_a_clerk_of_both_providers),
        TEST (test_account__credits_a_firm_that_pays_a_reversed_invoice),
        TEST (test_account__keeps_a_tip_after_its_provider_has_left),
        TEST (test_account__takes_a_failed_card_refund_from_the_cash_takings),
        TEST (test_account__lets_only_the_main_owners_key_hand_over),
        TEST (test_account__makes_new_corrections_wait_for_the_upgrade),
        TEST (test_account__takes_goodwill_off_with_the_portion),
        TEST (test_account__lets_an_advance_pay_for_everybody),
        TEST (test_account__keeps_an_invoice_when_another_tip_comes),
        TEST (test_account__lists_an_agreed_price_for_a_longer_or_new_stay),
        TEST (test_account__pays_a_tip_from_its_own_payment),
        TEST (test_account__rounds_the_vat_of_goodwill_again),
        TEST (test_account__keeps_goodwill_on_a_fee_through_a_wrong_price),
        TEST (test_account__outlives_a_deletion_during_which_a_joint_stay_reopens),
        TEST (test_account__counts_nights_in_their_own_month),
        TEST (test_account__is_reported_by_the_recount_if_it_is_wrong),
        TEST (test_account__has_its_till_recounted_after_a_refund_of_imported_money),
        TEST (test_account__raises_no_alarm_when_refunded_imported_money_is_reversed),
        TEST (test_account__fits_its_row_and_its_memory_at_the_limits),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
