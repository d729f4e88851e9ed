/* Waived fees, upgrades, nights that are used after all, and what stays owed after a cancellation. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/invoice.h"
#include "test/support/sold_terms_rig.h"

#define CHECK_IN METHOD_NUMBER_RESERVE_CHECK_IN
#define SUITE_NIGHT 20000
#define TAXI 3500

static struct cancel_step half[] = {{false, 0, PERCENT, 50}};

static struct id open_priced (struct world *world, struct sale_terms terms, uint64_t price_minor)
{
    struct put_offer_request request = room_with (world, terms);
    request.price_minor = price_minor;
    return world_put_offer (world, &request);
}

/* An amount of 0 waives all. */
static enum status waive_at (
    struct world *world, const struct id *id, const struct principal *who, uint64_t amount_minor)
{
    struct reserve_waive_fee_request request = {
        .reservation = *id, .has_amount_minor = amount_minor > 0, .amount_minor = amount_minor};
    return world_call (world, METHOD_NUMBER_RESERVE_WAIVE_FEE, who, &request);
}

static enum status waive (uint64_t amount_minor)
{
    return waive_at (w, &booking, &clerk, amount_minor);
}

static void post_taxi (void)
{
    struct reserve_post_charge_request request = {.reservation = booking,
        .has_name = true,
        .name = BYTES_LITERAL ("Taxi"),
        .has_price_minor = true,
        .price_minor = TAXI,
        .has_tax_rate = true,
        .tax_rate = 1900};
    OK (world_call (w, METHOD_NUMBER_RESERVE_POST_CHARGE, &clerk, &request));
}

static struct principal hire (const struct id *provider, uint64_t number, enum member_role role)
{
    struct principal member = world_principal (number, ROLE_CUSTOMER);
    world_member (w, provider, &member, role);
    return member;
}

/* ---- reserve.WaiveFee */

static void test_waive__lowers_the_bill_and_refunds (void **state)
{
    (void) state;
    struct principal cook = hire (&hotel, 302, MEMBER_ROLE_KITCHEN);
    OK (book (&alice, stay (open_room (w, (struct sale_terms){STEPS (half)}), 20, 3)));
    NOT_NOW (waive (0), "NO_FEE");
    OK (move (&alice, stay (room, 20, 1)));
    assert_int_equal (owed (), 2 * NIGHT);
    assert_refused (waive_at (w, &booking, &alice, 0), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (waive_at (w, &booking, &cook, 0), STATUS_NOT_FOUND, "NO_RESERVATION");
    NOT_NOW (waive (NIGHT + 1), "TOO_MUCH");
    OK (waive (2500));
    assert_int_equal (fees (), 7500);
    assert_int_equal (pay (0), 17500);
    struct principal processor = world_principal (13, ROLE_OPERATOR);
    struct pay_report_request captured = {.payment = payment, .step = 2, .result = PAY_RESULT_DONE};
    OK (world_call (w, METHOD_NUMBER_PAY_REPORT, &processor, &captured));
    OK (waive (0));
    assert_int_equal (owed (), NIGHT);
    struct pay_get_request get = {.payment = payment};
    struct pay_get_reply got;
    OK (world_read (w, METHOD_NUMBER_PAY_GET, &clerk, &get));
    world_reply (w, &pay_get_reply_type, &got);
    assert_int_equal (got.payment.step.kind, PAY_STEP_KIND_REFUND);
    assert_int_equal (got.payment.step.amount_minor, 7500);
}

static void test_waive__is_not_undone_by_reinstating (void **state)
{
    (void) state;
    OK (book (&alice, stay (open_room (w, (struct sale_terms){STEPS (half)}), 20, 3)));
    OK (move (&alice, stay (room, 20, 1)));
    OK (world_resolve (w, CANCEL, &alice, &booking));
    OK (waive (7000)); /* all of the cancellation fee, and 20.00 of that for the move */
    assert_int_equal (owed (), 8000);
    OK (attend (METHOD_NUMBER_RESERVE_REINSTATE));
    assert_int_equal (owed (), NIGHT + 8000);
}

static void test_waive__lowers_a_no_show_fee (void **state)
{
    (void) state;
    OK (book (&alice, stay (open_room (w, (struct sale_terms){NO_SHOW_FEE (PERCENT, 80)}), 0, 3)));
    OK (attend (NO_SHOW));
    OK (waive (4000));
    assert_int_equal (owed (), 2 * NIGHT);
    OK (world_resolve (w, CANCEL, &clerk, &booking));
    assert_int_equal (owed (), 2 * NIGHT);
    OK (waive (0));
    assert_int_equal (owed (), 0);
}

static void test_waive__reaches_only_the_own_fee_even_after_the_guest_has_left (void **state)
{
    (void) state;
    struct id first = hotel, left = open_room (w, (struct sale_terms){STEPS (half)});
    struct principal own = hire (&first, 302, MEMBER_ROLE_STAFF);
    hotel = open_hotel (w);
    struct principal rival = hire (&hotel, 303, MEMBER_ROLE_STAFF);
    OK (book (&alice, stay (left, 20, 2)));
    post_taxi ();
    OK (move (&alice, stay (open_room (w, (struct sale_terms){STEPS (half)}), 20, 2)));
    assert_int_equal (fees (), NIGHT);
    NOT_NOW (waive_at (w, &booking, &rival, 0), "NO_FEE");
    OK (waive_at (w, &booking, &own, NIGHT));
    struct reserve_reply reply;
    world_reply (w, &reserve_reply_type, &reply);
    assert_int_equal (reply.fee_minor, TAXI);
    assert_false (reply.has_total_minor);
}

static void test_waive__of_a_part_in_another_shard_is_not_charged_again (void **state)
{
    (void) state;
    struct reserve_item items[] = {stay (open_room (w, (struct sale_terms){0}), 20, 1), stay (room, 20, 3)};
    items[1].offer = open_room (o, (struct sale_terms){STEPS (half)});
    OK (create (&alice, RESERVE_MODE_BOOK, items, 2));
    items[1].count = 1;
    OK (move_all (&alice, items, 2, false));
    OK (waive_at (o, &part, &clerk, 6000));
    OK (world_resolve (w, CANCEL, &alice, &booking)); /* before it has heard of the waiver */
    tell (w, o);
    assert_int_equal (bill_at (o, &part).owed_minor, 9000);
    tell (o, w);
    assert_int_equal (fees (), 9000);
    OK (waive_at (o, &part, &clerk, 0));
    tell (o, w);
    assert_int_equal (fees () + bill_at (o, &part).owed_minor, 0);
}

/* ---- nights that are used after all */

static void test_used__a_no_show_who_comes_owes_just_the_price (void **state)
{
    (void) state;
    const struct sale_terms terms[] = {{NO_SHOW_FEE (PERCENT, 80)}, {0}};
    for (size_t i = 0; i < 2; i++) {
        OK (book (&alice, stay (open_room (w, terms[i]), 0, 3)));
        OK (attend (NO_SHOW));
        OK (move (&clerk, stay (room, 0, 1)));
        OK (attend (CHECK_IN));
        OK (move (&clerk, stay (room, 0, 2)));
        assert_true (fees () > 0);
        OK (move (&clerk, stay (room, 0, 3)));
        assert_int_equal (owed (), 3 * NIGHT);
    }
}

static void test_used__a_lower_price_saves_nothing (void **state)
{
    (void) state;
    struct id cheap = open_priced (w, (struct sale_terms){0}, 6000);
    OK (book (&alice, at_rate (stay (open_room (w, (struct sale_terms){0}), 0, 3), "saver")));
    OK (move (&alice, at_rate (stay (cheap, 0, 3), "")));
    assert_int_equal (fees (), 3 * (SAVER_NIGHT - 6000));
    OK (attend (CHECK_IN));
    assert_int_equal (owed (), 3 * SAVER_NIGHT);
    OK (book (&alice, at_rate (stay (room, 1, 3), "saver")));
    OK (move (&alice, stay (room, 0, 3)));
    OK (attend (CHECK_IN));
    assert_int_equal (fees (), SAVER_NIGHT); /* the last night is not used */
}

/* ---- upgrades */

static void test_upgrade__costs_no_fee_and_stays_non_refundable (void **state)
{
    (void) state;
    struct id suite = open_priced (w, (struct sale_terms){STEPS (three_steps)}, SUITE_NIGHT);
    const struct reserve_item sold = at_rate (stay (open_room (w, (struct sale_terms){0}), 20, 2), "saver");
    const struct reserve_item flexible = at_rate (stay (suite, 20, 2), "");
    const struct {
        const struct principal *who;
        struct reserve_item item;
        uint64_t fee_minor, cancel_minor;
    } cases[] = {
        {&clerk, stay (suite, 20, 2), 0, 2 * SAVER_NIGHT},
        {&alice, stay (suite, 20, 2), 0, 4 * SAVER_NIGHT},
        {&clerk, flexible, 0, 2 * SAVER_NIGHT},
        {&alice, flexible, 0, 2 * SAVER_NIGHT},
        {&alice, stay (suite, 21, 2), SAVER_NIGHT, 4 * SAVER_NIGHT},
        {&alice, stay (suite, 20, 1), SAVER_NIGHT, 2 * SAVER_NIGHT},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        OK (book (&alice, sold));
        OK (move (cases[i].who, cases[i].item));
        assert_int_equal (fees (), cases[i].fee_minor);
        assert_int_equal (cancel_fee (), cases[i].cancel_minor);
    }
    OK (book (&alice, sold));
    OK (move (&clerk, flexible));
    OK (move (&alice, stay (suite, 40, 1)));
    assert_true (fees () + cancel_fee () >= 2 * SAVER_NIGHT);
}

static void test_upgrade__of_one_room_keeps_what_earlier_moves_left_due (void **state)
{
    (void) state;
    struct id suite = open_priced (w, (struct sale_terms){STEPS (three_steps)}, SUITE_NIGHT);
    open_room (w, (struct sale_terms){STEPS (three_steps)});
    OK (book (&alice, world_item (&room, TODAY + 20, 2, 2)));
    set_time (19, 0);
    struct reserve_item items[] = {stay (room, 20, 2), stay (suite, 20, 2)};
    OK (move_all (&alice, items, 2, false));
    assert_int_equal (fees (), 0);
    assert_int_equal (cancel_fee (), 16000 + 32000);
    OK (move (&alice, items[0]));
    assert_int_equal (fees (), 32000);
}

static void test_upgrade__under_the_policys_terms_costs_no_fee_and_does_not_escape_them (void **state)
{
    (void) state;
    struct id rooms[3];
    for (size_t i = 0; i < 3; i++) {
        struct put_offer_request request = room_request (w);
        request.price_minor = i == 0 ? NIGHT : SUITE_NIGHT;
        request.has_policy = i < 2;
        request.policy = (struct policy){.has_cancel_window_buckets = true,
            .cancel_window_buckets = 5,
            .has_cancel_fee_minor = true,
            .cancel_fee_minor = 2500};
        rooms[i] = world_put_offer (w, &request);
    }
    for (size_t i = 0; i < 4; i++) {
        OK (book (&alice, stay (rooms[0], 2, 2)));
        OK (move (i < 2 ? &clerk : &alice, stay (rooms[1 + i % 2], 2, 2)));
        assert_int_equal (fees (), 0);
        assert_int_equal (cancel_fee (), 2500);
    }
}

/* ---- rate plans that the desk changes */

static void test_plan__that_the_desk_sells_has_its_own_terms (void **state)
{
    (void) state;
    struct id suite = open_priced (w, (struct sale_terms){0}, SUITE_NIGHT);
    struct reserve_item items[] = {
        stay (open_room (w, (struct sale_terms){STEPS (three_steps)}), 20, 2), at_rate (stay (suite, 20, 1), "saver")};
    OK (book (&alice, items[0]));
    OK (move (&clerk, at_rate (items[0], "saver")));
    assert_int_equal (cancel_fee (), 2 * SAVER_NIGHT);
    OK (book (&alice, items[0]));
    OK (move_all (&clerk, items, 2, false));
    assert_int_equal (cancel_fee (), 2 * SAVER_NIGHT);
}

static void test_plan__changed_in_another_shard_at_the_same_price_has_its_terms_in_the_whole (void **state)
{
    (void) state;
    struct reserve_item items[] = {
        stay (open_room (w, (struct sale_terms){0}), 20, 1), at_rate (stay (room, 20, 2), "saver")};
    items[1].offer = open_room (o, (struct sale_terms){0});
    OK (create (&alice, RESERVE_MODE_BOOK, items, 2));
    assert_int_equal (cancel_fee (), 2 * SAVER_NIGHT);
    struct reserve_item flexible = at_rate (items[1], "");
    flexible.has_agreed_price_minor = true;
    flexible.agreed_price_minor = SAVER_NIGHT;
    OK (world_move (o, &clerk, &part, &flexible, 1));
    tell (o, w);
    assert_int_equal (cancel_fee (), 0);
}

/* ---- what stays owed */

static void test_no_show__without_terms_owes_the_price_when_shortened_or_cancelled (void **state)
{
    (void) state;
    struct put_offer_request plain = room_request (w);
    OK (book (&alice, stay (room = world_put_offer (w, &plain), 0, 3)));
    OK (attend (NO_SHOW));
    OK (move (&clerk, stay (room, 0, 2)));
    assert_int_equal (owed (), 3 * NIGHT);
    OK (world_resolve (w, CANCEL, &clerk, &booking));
    assert_int_equal (owed (), 3 * NIGHT);
}

static void test_charge__stays_on_the_bill_and_invoice_of_a_cancelled_booking (void **state)
{
    (void) state;
    OK (book (&alice, stay (open_room (w, (struct sale_terms){NO_SHOW_FEE (NIGHTS, 1)}), 0, 3)));
    post_taxi ();
    OK (attend (NO_SHOW));
    assert_int_equal (owed (), NIGHT + TAXI);
    OK (world_resolve (w, CANCEL, &clerk, &booking));
    assert_int_equal (owed (), NIGHT + TAXI);
    assert_int_equal (fees (), NIGHT);
    struct patch_provider_request seller = {
        .provider = hotel, .has_address = true, .address = BYTES_LITERAL ("1 Quay")};
    OK (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &owner, &seller));
    struct invoice_create_request request = {
        .about = booking, .has_buyer_name = true, .buyer_name = BYTES_LITERAL ("Alice")};
    struct invoice_get_reply reply;
    OK (world_read (w, METHOD_NUMBER_INVOICE_PREVIEW, &clerk, &request));
    world_reply (w, &invoice_get_reply_type, &reply);
    assert_int_equal (reply.invoice.lines_count, 2);
    assert_int_equal (reply.invoice.lines[0].tax_rate, 1900);
    assert_int_equal (reply.invoice.lines[1].amount_minor, NIGHT);
    struct reserve_void_charge_request taxi = {.reservation = booking, .number = 1};
    OK (world_call (w, METHOD_NUMBER_RESERVE_VOID_CHARGE, &clerk, &taxi));
    assert_int_equal (owed (), NIGHT);
}

static void test_days__of_a_room_are_not_closed_by_the_kitchen (void **state)
{
    (void) state;
    struct principal cook = hire (&hotel, 302, MEMBER_ROLE_KITCHEN);
    struct set_days_request request = {
        .offer = open_room (w, (struct sale_terms){0}), .first_day = TODAY + 1, .has_closed = true, .closed = true};
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_SET_DAYS, &cook, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    OK (world_call (w, METHOD_NUMBER_CATALOG_SET_DAYS, &clerk, &request));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_waive__lowers_the_bill_and_refunds),
        TEST (test_waive__is_not_undone_by_reinstating),
        TEST (test_waive__lowers_a_no_show_fee),
        TEST (test_waive__reaches_only_the_own_fee_even_after_the_guest_has_left),
        TEST (test_waive__of_a_part_in_another_shard_is_not_charged_again),
        TEST (test_used__a_no_show_who_comes_owes_just_the_price),
        TEST (test_used__a_lower_price_saves_nothing),
        TEST (test_upgrade__costs_no_fee_and_stays_non_refundable),
        TEST (test_upgrade__of_one_room_keeps_what_earlier_moves_left_due),
        TEST (test_upgrade__under_the_policys_terms_costs_no_fee_and_does_not_escape_them),
        TEST (test_plan__that_the_desk_sells_has_its_own_terms),
        TEST (test_plan__changed_in_another_shard_at_the_same_price_has_its_terms_in_the_whole),
        TEST (test_no_show__without_terms_owes_the_price_when_shortened_or_cancelled),
        TEST (test_charge__stays_on_the_bill_and_invoice_of_a_cancelled_booking),
        TEST (test_days__of_a_room_are_not_closed_by_the_kitchen),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
