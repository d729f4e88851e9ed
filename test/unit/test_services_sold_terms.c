/* Deposits, cancellation steps and no-show fees. A night costs 100.00, and 90.00 at the non-refundable rate. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/sold_terms_rig.h"

/* ---- cancellation steps */

static void test_steps__each_period_costs_what_search_and_booking_say (void **state)
{
    (void) state;
    static const uint64_t fee[] = {0, 2500, NIGHT, 24000}, ends[] = {7, 14, 19, 21};
    open_room (w, (struct sale_terms){STEPS (three_steps)});
    struct avail_search_reply found = search (20, 3);
    assert_int_equal (found.results_count, 2);
    assert_int_equal (found.results[0].cancellation_count, 1);
    assert_int_equal (found.results[0].cancellation[0].fee_minor, 3 * SAVER_NIGHT);
    assert_int_equal (found.results[1].cancellation_count, 4);
    for (size_t i = 0; i < 4; i++) {
        assert_int_equal (found.results[1].cancellation[i].fee_minor, fee[i]);
        assert_int_equal (found.results[1].cancellation[i].ends_ms, (TODAY + ends[i]) * DAY_MS);
    }
    OK (book (&alice, stay (room, 20, 3)));
    for (size_t i = 0; i < 4; i++) {
        assert_int_equal (cancel_fee (), fee[i]);
        assert_int_equal (world_reservation (w, &booking).cancellation_count, 4 - i);
        set_time (ends[i] - 1, DAY_MS - 1);
        assert_int_equal (cancel_fee (), fee[i]);
        w->now_ms++;
    }
    NOT_NOW (world_resolve (w, CANCEL, &alice, &booking), "WINDOW");
    OK (world_resolve (w, CANCEL, &clerk, &booking));
    assert_int_equal (owed (), 24000);
}

static void test_steps__count_back_on_the_providers_clocks (void **state)
{
    (void) state;
    start_summer_time (19);
    open_room (w, (struct sale_terms){STEPS (three_steps), .has_deadline_hour = true, .deadline_hour = 18});
    OK (book (&alice, stay (room, 20, 3)));
    assert_int_equal (world_reservation (w, &booking).cancellation[2].ends_ms, (TODAY + 18) * DAY_MS + 18 * HOUR_MS);
    OK (book (&alice, stay (room, 22, 3)));
    assert_int_equal (world_reservation (w, &booking).cancellation[2].ends_ms, (TODAY + 20) * DAY_MS + 17 * HOUR_MS);
}

static void test_steps__are_charged_for_each_room_however_items_are_split (void **state)
{
    (void) state;
    open_room (w, (struct sale_terms){STEPS (three_steps)});
    struct reserve_item items[] = {stay (room, 21, 2), world_item (&room, TODAY + 20, 1, 2), stay (room, 21, 1)};
    OK (create (&alice, RESERVE_MODE_BOOK, items, 3));
    set_time (7, 0);
    assert_int_equal (cancel_fee (), 2 * 2500);
    set_time (14, 0);
    assert_int_equal (cancel_fee (), 2 * NIGHT);
    set_time (19, 0);
    assert_int_equal (cancel_fee (), 5 * 8000);
}

static void test_steps__stay_as_sold_and_never_exceed_the_price (void **state)
{
    (void) state;
    static struct cancel_step huge[] = {{false, 0, AMOUNT, MINOR_UNITS_MAX}};
    open_room (w, (struct sale_terms){STEPS (three_steps)});
    OK (book (&alice, stay (room, 20, 3)));
    struct patch_offer_request patch = {.offer = room, .has_terms = true, .terms = {STEPS (huge)}};
    OK (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch));
    OK (move (&alice, stay (room, 30, 2)));
    assert_int_equal (fees () + cancel_fee (), 0);
    OK (book (&alice, stay (room, 20, 3)));
    assert_int_equal (cancel_fee (), 3 * NIGHT);
    struct reserve_cancel_request waived = {.reservation = booking, .has_waive_fee = true, .waive_fee = true};
    assert_refused (world_call (w, CANCEL, &alice, &waived), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    OK (world_call (w, CANCEL, &clerk, &waived));
    assert_int_equal (owed (), 0);
}

static void test_steps__no_move_escapes_a_non_refundable_rate (void **state)
{
    (void) state;
    struct id other = open_room (w, (struct sale_terms){0});
    open_room (w, (struct sale_terms){0});
    const struct reserve_item sold = at_rate (stay (room, 20, 3), "saver");
    const struct reserve_item tries[] = {stay (room, 40, 1), stay (room, 22, 1), at_rate (stay (other, 20, 3), "")};
    for (size_t i = 0; i < sizeof tries / sizeof *tries; i++) {
        OK (book (&alice, sold));
        OK (move (&alice, tries[i]));
        assert_true (fees () + cancel_fee () >= 3 * SAVER_NIGHT);
    }
    OK (book (&alice, sold));
    OK (move (&alice, at_rate (sold, "")));
    assert_int_equal (fees (), 0);
    assert_int_equal (cancel_fee (), 3 * SAVER_NIGHT);
    OK (book (&alice, sold));
    struct reserve_item both[] = {sold, at_rate (sold, "")};
    OK (move_all (&alice, both, 2, false));
    OK (move (&alice, both[1]));
    assert_int_equal (fees (), 3 * SAVER_NIGHT);
    OK (book (&alice, sold));
    OK (move (&alice, stay (room, 20, 4)));
    assert_int_equal (fees (), 0);
    assert_int_equal (cancel_fee (), 4 * SAVER_NIGHT);
}

static void test_steps__no_two_moves_make_cancelling_cheaper (void **state)
{
    (void) state;
    open_room (w, (struct sale_terms){STEPS (three_steps)});
    w->unchecked = true;
    for (uint64_t day = 7; day < 20; day += day == 7 ? 7 : 5) {
        set_time (day, 0);
        for (uint64_t i = 0; i < 81; i++) {
            static const uint64_t firsts[] = {20, 22, 50}, nights[] = {1, 3, 40};
            OK (book (&alice, stay (room, 20, 3)));
            uint64_t direct = cancel_fee ();
            OK (move (&alice, stay (room, firsts[i % 3], nights[i / 3 % 3])));
            assert_true (fees () <= direct && fees () + cancel_fee () >= direct);
            OK (move (&alice, stay (room, firsts[i / 9 % 3], nights[i / 27])));
            assert_true (direct > 0 && fees () + cancel_fee () >= direct);
            OK (world_resolve (w, CANCEL, &alice, &booking));
        }
    }
}

static void test_steps__a_move_pays_for_what_it_gives_back (void **state)
{
    (void) state;
    open_room (w, (struct sale_terms){STEPS (three_steps)});
    OK (book (&alice, stay (room, 20, 4)));
    set_time (14, 0);
    OK (move (&alice, stay (room, 20, 3))); /* the step is the first night, which stays */
    assert_int_equal (fees (), 0);
    set_time (19, 0);
    OK (move (&alice, stay (room, 20, 2)));
    assert_int_equal (fees (), 8000);
    assert_int_equal (cancel_fee (), 16000);
}

static void test_steps__share_a_booking_with_the_policys_terms (void **state)
{
    (void) state;
    struct put_offer_request request = room_with (w, (struct sale_terms){0});
    request.has_policy = true;
    request.policy = (struct policy){.has_cancel_window_buckets = true, .cancel_window_buckets = 5};
    room = world_put_offer (w, &request);
    struct reserve_item items[] = {at_rate (stay (room, 20, 1), "saver"), stay (room, 20, 2)};
    OK (create (&alice, RESERVE_MODE_BOOK, items, 2));
    assert_int_equal (cancel_fee (), SAVER_NIGHT);
    OK (book (&alice, items[1]));
    set_time (18, 0);
    struct reserve_item both[] = {items[1], at_rate (items[1], "saver")};
    OK (move_all (&alice, both, 2, false));
    NOT_NOW (move (&alice, both[1]), "WINDOW");
    OK (book (&alice, items[0]));
    assert_int_equal (cancel_fee (), SAVER_NIGHT); /* the plan's steps replace the policy */
}

static void test_steps__a_change_by_the_desk_makes_nothing_dearer (void **state)
{
    (void) state;
    struct id suite = open_room (w, (struct sale_terms){STEPS (non_refundable)});
    open_room (w, (struct sale_terms){STEPS (three_steps)});
    OK (book (&alice, stay (room, 20, 2)));
    OK (move (&clerk, stay (suite, 10, 5)));
    assert_int_equal (cancel_fee (), 0);
    set_time (7, 0);
    assert_int_equal (cancel_fee (), 2500);
    OK (move (&alice, stay (suite, 10, 4)));
    assert_int_equal (fees () + cancel_fee (), 2500);

    OK (book (&alice, at_rate (stay (room, 20, 2), "saver")));
    struct reserve_item later = stay (room, 30, 2);
    OK (move_all (&clerk, &later, 1, true));
    assert_int_equal (fees (), 0);
    assert_int_equal (cancel_fee (), 2 * SAVER_NIGHT);
}

static void test_steps__are_charged_for_a_part_in_another_shard (void **state)
{
    (void) state;
    struct reserve_item items[] = {stay (open_room (w, (struct sale_terms){0}), 20, 1), stay (room, 20, 3)};
    items[1].offer = open_room (o, (struct sale_terms){STEPS (three_steps)});
    OK (create (&alice, RESERVE_MODE_BOOK, items, 2));
    set_time (19, 0);
    items[1].count = 2;
    OK (move_all (&alice, items, 2, false));
    assert_int_equal (fees (), 8000);
    assert_int_equal (bill_at (o, &part).owed_minor, 2 * NIGHT + 8000);
    assert_int_equal (world_reservation (w, &booking).cancellation[0].fee_minor, 16000);
    OK (world_resolve (w, CANCEL, &alice, &booking));
    tell (w, o);
    assert_int_equal (bill_at (o, &part).owed_minor, 24000);
    assert_int_equal (owed (), 0);
}

static void test_terms__that_make_no_sense_are_refused (void **state)
{
    (void) state;
    static struct cancel_step unordered[] = {{true, 24, PERCENT, 10}, {true, 48, PERCENT, 50}},
                              falling[] = {{true, 48, PERCENT, 50}, {true, 24, PERCENT, 10}};
    const struct sale_terms bad[] = {
        {STEPS (unordered)}, {STEPS (falling)}, {DEPOSIT (PERCENT, 101)}, {NO_SHOW_FEE (NIGHTS, 367)}};
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        struct put_offer_request request = room_with (w, bad[i]);
        INVALID (world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &owner, &request), "BAD_TERMS");
    }
    struct put_offer_request pool = room_with (w, (struct sale_terms){STEPS (three_steps)});
    pool.bucket_kind = BUCKET_KIND_POOL;
    INVALID (world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &owner, &pool), "BAD_TERMS");
    struct patch_offer_request patch = {.offer = open_room (w, (struct sale_terms){DEPOSIT (AMOUNT, 500)}),
        .has_price_minor = true,
        .has_currency = true,
        .currency = BYTES_LITERAL ("JPY")};
    INVALID (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), "CURRENCY_MIXED");
}

/* ---- deposits */

static void test_deposit__is_paid_before_confirming_and_the_rest_later (void **state)
{
    (void) state;
    static const struct sale_terms terms[] = {{DEPOSIT (PERCENT, 30)}, {DEPOSIT (NIGHTS, 1)}, {DEPOSIT (AMOUNT, 1500)}};
    static const uint64_t deposits[] = {18000, 2 * NIGHT, 3000};
    for (size_t i = 0; i < 3; i++) {
        open_room (w, terms[i]);
        struct reserve_item item = world_item (&room, TODAY + 20, 3, 2);
        NOT_NOW (book (&alice, item), "NOT_PAID");
        OK (book (&clerk, item));
        OK (create (&alice, RESERVE_MODE_HOLD, &item, 1));
        assert_int_equal (world_reservation (w, &booking).deposit_minor, deposits[i]);
        assert_int_equal (pay (1), 1);
        NOT_NOW (world_resolve (w, CONFIRM, &alice, &booking), "NOT_PAID");
        assert_int_equal (w->refusal.due_minor, deposits[i] - 1);
        assert_int_equal (bill_at (w, &booking).deposit_due_minor, deposits[i] - 1);
        assert_int_equal (pay (0), deposits[i] - 1);
        OK (world_resolve (w, CONFIRM, &alice, &booking));
        assert_int_equal (world_reservation (w, &booking).due_minor, 6 * NIGHT - deposits[i]);
        assert_int_equal (pay (0), 6 * NIGHT - deposits[i]);
    }
}

/* Pays so much with `confirm`, waits, and returns the stage of the booking once the processor has authorised it. */
static uint64_t pay_to_confirm (const struct principal *payer, uint64_t amount_minor, uint64_t wait_ms)
{
    struct principal processor = world_principal (13, ROLE_OPERATOR);
    struct pay_create_request request = {.payment = world_id (w),
        .about = booking,
        .way = PAY_WAY_CARD,
        .has_amount_minor = true,
        .amount_minor = amount_minor,
        .has_confirm = true,
        .confirm = true};
    struct pay_report_request report = {.payment = request.payment, .step = 1, .result = PAY_RESULT_DONE};
    OK (world_call (w, METHOD_NUMBER_PAY_CREATE, payer, &request));
    w->now_ms += wait_ms;
    OK (world_call (w, METHOD_NUMBER_PAY_REPORT, &processor, &report));
    return world_reservation (w, &booking).stage;
}

static void test_deposit__confirms_the_hold_if_the_customer_asks_for_that (void **state)
{
    (void) state;
    open_room (w, (struct sale_terms){DEPOSIT (NIGHTS, 1)});
    struct reserve_item item = stay (room, 20, 3);
    OK (create (&alice, RESERVE_MODE_HOLD, &item, 1));
    assert_int_equal (pay_to_confirm (&alice, NIGHT - 1, 0), RESERVE_STAGE_HELD);
    assert_int_equal (pay_to_confirm (&alice, 1, 0), RESERVE_STAGE_CONFIRMED);
    assert_int_equal (owed (), 3 * NIGHT);
    OK (create (&alice, RESERVE_MODE_HOLD, &item, 1));
    assert_int_equal (pay_to_confirm (&clerk, NIGHT, 0), RESERVE_STAGE_HELD);
    OK (create (&alice, RESERVE_MODE_REQUEST, &item, 1));
    assert_int_equal (pay_to_confirm (&alice, NIGHT, 0), RESERVE_STAGE_REQUESTED);
    OK (create (&alice, RESERVE_MODE_HOLD, &item, 1));
    assert_int_not_equal (pay_to_confirm (&alice, NIGHT, HOUR_MS), RESERVE_STAGE_CONFIRMED); /* it has run out */
}

static void test_deposit__is_shown_by_a_search_and_grows_with_a_move (void **state)
{
    (void) state;
    open_room (w, (struct sale_terms){DEPOSIT (PERCENT, 50)});
    struct avail_result result = search (20, 2).results[1];
    assert_int_equal (result.deposit_minor, NIGHT);
    assert_int_equal (result.option.mode, RESERVE_MODE_HOLD);
    struct reserve_item item = stay (room, 20, 4);
    OK (create (&alice, RESERVE_MODE_HOLD, &item, 1));
    (void) pay (NIGHT);
    NOT_NOW (confirm_only (stay (room, 20, 3)), "NOT_PAID");
    OK (confirm_only (stay (room, 20, 2)));
    NOT_NOW (move (&alice, item), "NOT_PAID");
    (void) pay (NIGHT);
    OK (move (&alice, item));
    OK (book (&clerk, item));
    OK (move (&alice, stay (room, 20, 3))); /* the desk asked for none, and this adds nothing */
}

static void test_deposit__of_a_part_in_another_shard_is_checked_there (void **state)
{
    (void) state;
    struct reserve_item items[] = {stay (open_room (w, (struct sale_terms){0}), 20, 1), stay (room, 20, 2)};
    items[1].offer = open_room (o, (struct sale_terms){DEPOSIT (NIGHTS, 1)});
    NOT_NOW (create (&alice, RESERVE_MODE_BOOK, items, 2), "NOT_PAID");
    OK (create (&alice, RESERVE_MODE_HOLD, items, 2));
    assert_int_equal (world_reservation (w, &booking).deposit_minor, NIGHT);
    struct reserve_confirm_request confirm = {.reservation = booking};
    assert_refused (world_call (w, CONFIRM, &alice, &confirm), STATUS_ABORTED, "IN_DOUBT"); /* it has not asked */
    NOT_NOW (call_both (CONFIRM, &alice, &confirm, &room), "NOT_PAID");
    assert_int_equal (pay_at (o, &part, &far_hotel, 0), NIGHT);

    uint64_t version;
    struct id request_id = world_id (w);
    struct txn_ask ask = ask_for (CONFIRM, &confirm, &request_id, w->serial, &version);
    OK (deliver (o, &ask));
    struct bytes votes = vote_on (version);
    struct pay_cancel_request cancel = {.payment = payment};
    assert_int_equal (world_call (o, METHOD_NUMBER_PAY_CANCEL, &alice, &cancel), STATUS_ABORTED);
    OK (world_call_as (w, CONFIRM, &alice, &request_id, &confirm, votes));
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CONFIRMED);
    assert_int_equal (world_reservation (w, &booking).total_minor, 3 * NIGHT);
    items[1].quantity = 2;
    NOT_NOW (move_all (&alice, items, 2, false), "NOT_PAID");
}

/* ---- no-shows */

static void test_no_show__owes_its_fee_until_it_is_undone (void **state)
{
    (void) state;
    open_room (w, (struct sale_terms){NO_SHOW_FEE (NIGHTS, 1)});
    OK (book (&alice, stay (room, 0, 3)));
    assert_int_equal (world_reservation (w, &booking).no_show_minor, NIGHT);
    static const uint32_t ways_back[] = {METHOD_NUMBER_RESERVE_UNDO, METHOD_NUMBER_RESERVE_CHECK_IN};
    for (size_t i = 0; i < 2; i++) {
        OK (attend (NO_SHOW));
        assert_int_equal (owed (), NIGHT);
        assert_int_equal (world_reservation (w, &booking).due_minor, NIGHT);
        INVALID (attend_at (w, &booking, ways_back[i], true), "BAD_REQUEST");
        OK (attend (ways_back[i]));
        assert_int_equal (owed (), 3 * NIGHT);
    }
    OK (book (&alice, at_rate (stay (room, 0, 3), "saver")));
    OK (attend (NO_SHOW));
    assert_int_equal (owed (), 3 * SAVER_NIGHT); /* never less than cancelling */
}

static void test_no_show__owes_the_same_when_shortened_or_cancelled (void **state)
{
    (void) state;
    open_room (w, (struct sale_terms){NO_SHOW_FEE (PERCENT, 50)});
    OK (book (&alice, stay (room, 0, 5)));
    OK (attend (NO_SHOW));
    for (uint64_t nights = 4; nights >= 1; nights--) {
        OK (move (&clerk, stay (room, 0, nights)));
        assert_int_equal (owed (), 25000);
    }
    OK (world_resolve (w, CANCEL, &clerk, &booking));
    assert_int_equal (owed (), 25000);
    OK (attend (METHOD_NUMBER_RESERVE_REINSTATE));
    assert_int_equal (owed (), NIGHT + 20000); /* and the fee for the nights that were given back */
}

static void test_no_show__is_waived_with_or_without_terms (void **state)
{
    (void) state;
    struct put_offer_request plain = room_request (w);
    const struct id rooms[] = {
        world_put_offer (w, &plain), open_room (w, (struct sale_terms){NO_SHOW_FEE (AMOUNT, 700)})};
    for (size_t i = 0; i < 2; i++) {
        OK (book (&alice, stay (rooms[i], 0, 2)));
        OK (attend (NO_SHOW));
        assert_int_equal (owed (), i == 0 ? 2 * NIGHT : 700);
        OK (attend (METHOD_NUMBER_RESERVE_UNDO));
        OK (attend_at (w, &booking, NO_SHOW, true));
        assert_int_equal (owed (), 0);
        OK (move (&clerk, stay (rooms[i], 0, 1)));
        OK (world_resolve (w, CANCEL, &clerk, &booking));
        assert_int_equal (owed (), 0);
    }
}

static void test_no_show__of_a_part_in_another_shard_owes_its_fee (void **state)
{
    (void) state;
    struct reserve_item items[] = {stay (open_room (w, (struct sale_terms){0}), 0, 1), stay (room, 0, 4)};
    items[1].offer = open_room (o, (struct sale_terms){NO_SHOW_FEE (PERCENT, 50)});
    OK (create (&alice, RESERVE_MODE_BOOK, items, 2));
    assert_int_equal (world_reservation (w, &booking).no_show_minor, 3 * NIGHT);
    OK (attend_at (o, &part, NO_SHOW, false));
    assert_int_equal (bill_at (o, &part).owed_minor, 2 * NIGHT);
    items[1].count = 1;
    OK (world_move (o, &clerk, &part, &items[1], 1));
    assert_int_equal (bill_at (o, &part).owed_minor, 2 * NIGHT);
    OK (world_resolve (o, CANCEL, &clerk, &part));
    tell (o, w);
    assert_int_equal (bill_at (o, &part).owed_minor, 2 * NIGHT);
    assert_int_equal (owed (), NIGHT);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_steps__each_period_costs_what_search_and_booking_say),
        TEST (test_steps__count_back_on_the_providers_clocks),
        TEST (test_steps__are_charged_for_each_room_however_items_are_split),
        TEST (test_steps__stay_as_sold_and_never_exceed_the_price),
        TEST (test_steps__no_move_escapes_a_non_refundable_rate),
        TEST (test_steps__no_two_moves_make_cancelling_cheaper),
        TEST (test_steps__a_move_pays_for_what_it_gives_back),
        TEST (test_steps__share_a_booking_with_the_policys_terms),
        TEST (test_steps__a_change_by_the_desk_makes_nothing_dearer),
        TEST (test_steps__are_charged_for_a_part_in_another_shard),
        TEST (test_terms__that_make_no_sense_are_refused),
        TEST (test_deposit__is_paid_before_confirming_and_the_rest_later),
        TEST (test_deposit__confirms_the_hold_if_the_customer_asks_for_that),
        TEST (test_deposit__is_shown_by_a_search_and_grows_with_a_move),
        TEST (test_deposit__of_a_part_in_another_shard_is_checked_there),
        TEST (test_no_show__owes_its_fee_until_it_is_undone),
        TEST (test_no_show__owes_the_same_when_shortened_or_cancelled),
        TEST (test_no_show__is_waived_with_or_without_terms),
        TEST (test_no_show__of_a_part_in_another_shard_owes_its_fee),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
