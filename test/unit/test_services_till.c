/* What a shift of the till counts, and how it is closed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/till.h"
#include "test/support/books_rig.h"

static struct till_list_reply list_shifts (struct till_list_request request)
{
    struct till_list_reply reply;
    request.provider = hotel;
    assert_int_equal (world_read (w, METHOD_NUMBER_TILL_LIST, &desk, &request), STATUS_OK);
    world_reply (w, &till_list_reply_type, &reply);
    return reply;
}

static struct till_shift latest (bool closed)
{
    struct till_list_reply reply = list_shifts ((struct till_list_request){.has_closed = true, .closed = closed});
    assert_true (reply.shifts_count > 0);
    return reply.shifts[0];
}

static enum status close_shift (const struct principal *who, struct till_close_request request)
{
    request.provider = hotel;
    request.currency = twin_request ().currency;
    return world_call (w, METHOD_NUMBER_TILL_CLOSE, who, &request);
}

static void refund (const struct id *payment, uint64_t amount_minor)
{
    struct pay_refund_request request = {.payment = *payment, .has_amount_minor = true, .amount_minor = amount_minor};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &desk, &request), STATUS_OK);
}

static void hand_back (const struct principal *who, const struct id *payment, uint64_t step)
{
    struct pay_resolve_request request = {.payment = *payment, .step = step, .has_by_hand = true, .by_hand = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, who, &request), STATUS_OK);
}

static struct id authorise_cash (const struct principal *who, struct id about)
{
    struct pay_create_request request = {.payment = world_id (w), .about = about, .way = PAY_WAY_DESK};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, who, &request), STATUS_OK);
    report_done (&request.payment, 1);
    return request.payment;
}

static void test_till__counts_a_refund_for_whoever_hands_it_back (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_DESK, 2800);
    refund (&payment, 500);
    assert_int_equal (latest (false).cash_minor, 2800);
    hand_back (&admin, &payment, 3);
    struct till_shift shift = latest (false);
    assert_int_equal (shift.cash_minor, 2300);
    assert_true (id_equal (&shift.lines[0].clerk, &desk.id) && id_equal (&shift.lines[1].clerk, &admin.id));
    assert_int_equal (shift.lines[1].refunded_minor, 500);
}

static void test_till__has_cash_that_is_not_captured_yet (void **state)
{
    (void) state;
    struct id order = place (1), payment = authorise_cash (&desk, order);
    assert_int_equal (latest (false).cash_minor, 2800);
    advance (&order, ORDER_EVENT_KIND_DECLINE);
    hand_back (&desk, &payment, 2);
    assert_int_equal (latest (false).cash_minor, 0);
}

/* The recount after each entry must find no drift, although neither movement has a receipt. */
static void test_till__hands_uncaptured_cash_back_by_transfer (void **state)
{
    (void) state;
    struct id order = place (1), payment = authorise_cash (&desk, order);
    struct pay_resolve_request request = {.payment = payment,
        .step = 2,
        .has_by_hand = true,
        .by_hand = true,
        .has_tender = true,
        .tender = PAY_TENDER_TRANSFER};
    advance (&order, ORDER_EVENT_KIND_DECLINE);
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &desk, &request), STATUS_OK);
    assert_int_equal (latest (false).cash_minor, 2800);
    assert_int_equal (latest (false).lines[1].refunded_minor, 2800);
}

static void test_till__pays_a_refused_card_refund_unless_the_processor_did (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    struct pay_report_request refused = {.payment = payment, .step = 3, .result = PAY_RESULT_REFUSED};
    struct pay_reconcile_request found = {
        .payment = payment, .kind = REVERSAL_KIND_REFUND, .reference = BYTES_LITERAL ("re_1"), .amount_minor = 500};
    refund (&payment, 500);
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REPORT, &admin, &refused), STATUS_OK);
    hand_back (&desk, &payment, 3);
    assert_int_equal (latest (false).cash_minor, -500);
    assert_int_equal (latest (false).lines[0].amount_minor, 2800);
    struct pay_get_reply now;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_GET, &admin, &(struct pay_get_request){payment}), STATUS_OK);
    world_reply (w, &pay_get_reply_type, &now);
    found.version = now.payment.version;
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RECONCILE, &admin, &found), STATUS_OK);
    assert_int_equal (latest (false).cash_minor, 0);
    assert_int_equal (latest (false).lines[0].amount_minor, 2300);
}

static void test_till__offsets_a_mistake_of_a_closed_shift_in_the_next (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_DESK, 2800);
    struct till_close_request first = {.counted_minor = 10000, .has_float_minor = true, .float_minor = 10000};
    assert_int_equal (close_shift (&desk, first), STATUS_OK);
    assert_int_equal (
        world_call (w, METHOD_NUMBER_PAY_REVERSE, &admin, &(struct pay_cancel_request){.payment = payment}), STATUS_OK);
    assert_int_equal (close_shift (&desk, (struct till_close_request){.counted_minor = 10000}), STATUS_OK);
    struct till_list_request request = {.has_closed = true, .closed = true, .has_page_size = true, .page_size = 1};
    struct till_list_reply page = list_shifts (request);
    assert_int_equal (page.shifts[0].difference_minor, 2800);
    assert_int_equal (page.shifts[0].lines[0].reversed_minor, 2800);
    assert_true (id_equal (&page.shifts[0].lines[0].clerk, &desk.id));
    request.has_page_token = true;
    request.page_token = page.page_token;
    page = list_shifts (request);
    assert_int_equal (page.shifts[0].difference_minor, -2800);
    assert_false (page.has_page_token);
}

static void test_till__refuses_a_wrong_closing (void **state)
{
    (void) state;
    assert_int_equal (close_shift (&desk, (struct till_close_request){0}), STATUS_NOT_FOUND);
    (void) authorise_cash (&desk, dine (1));
    struct till_close_request seen = {.has_version = true, .version = latest (false).version};
    assert_int_equal (close_shift (&alice, seen), STATUS_PERMISSION_DENIED);
    assert_int_equal (
        close_shift (&desk, (struct till_close_request){.has_next_float_minor = true, .next_float_minor = 1}),
        STATUS_INVALID_ARGUMENT);
    (void) authorise_cash (&desk, dine (1));
    assert_int_equal (close_shift (&desk, seen), STATUS_ABORTED);
    seen.version = latest (false).version;
    assert_int_equal (close_shift (&desk, seen), STATUS_OK);
    assert_int_equal (close_shift (&desk, seen), STATUS_ABORTED);
    assert_int_equal (latest (true).number, 1);
}

static void test_till__loses_nothing_with_more_clerks_than_lines (void **state)
{
    (void) state;
    struct principal clerk = admin;
    for (int i = 0; i < 66; i++) {
        clerk.id = world_id (w);
        (void) authorise_cash (&clerk, dine (1));
    }
    struct till_shift shift = latest (false);
    assert_int_equal (shift.cash_minor, 66 * 2800);
    assert_int_equal (shift.lines_count, 57);
    assert_int_equal (shift.lines[56].amount_minor, 10 * 2800);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_till__##name, books_setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (counts_a_refund_for_whoever_hands_it_back),
        TEST (has_cash_that_is_not_captured_yet),
        TEST (hands_uncaptured_cash_back_by_transfer),
        TEST (pays_a_refused_card_refund_unless_the_processor_did),
        TEST (offsets_a_mistake_of_a_closed_shift_in_the_next),
        TEST (refuses_a_wrong_closing),
        TEST (loses_nothing_with_more_clerks_than_lines),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
