/* Card payments: return addresses, providers' own accounts, refunds and disputes at the processor, and the worker's marks. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>

#include "schemas/generated/events.h"
#include "schemas/generated/placement.h"
#include "test/support/books_rig.h"

static struct payment get (const struct id *id)
{
    struct pay_get_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_GET, &admin, &(struct pay_get_request){*id}), STATUS_OK);
    world_reply (w, &pay_get_reply_type, &reply);
    return reply.payment;
}

static uint64_t due (const struct id *about)
{
    struct pay_bill_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_BILL, &admin, &(struct pay_bill_request){*about}), STATUS_OK);
    world_reply (w, &pay_bill_reply_type, &reply);
    return reply.bill.due_minor;
}

static int64_t balance (uint64_t kind)
{
    struct pay_statement_request request = {.owner = hotel};
    struct pay_statement_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_STATEMENT, &admin, &request), STATUS_OK);
    world_reply (w, &pay_statement_reply_type, &reply);
    for (size_t i = 0; i < reply.accounts_count; i++)
        if (reply.accounts[i].kind == kind)
            return reply.accounts[i].balance_minor;
    return 0;
}

/* On receipts less credit notes. */
static int64_t net_tax (const struct id *about, uint64_t tax_rate)
{
    struct pay_receipts_request request = {.about = *about};
    struct pay_receipts_reply reply;
    int64_t sum = 0;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &admin, &request), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    for (size_t i = 0; i < reply.receipts_count; i++)
        for (size_t k = 0; k < reply.receipts[i].taxes_count; k++)
            if (reply.receipts[i].taxes[k].tax_rate == tax_rate)
                sum += (reply.receipts[i].refund ? -1 : 1) * (int64_t) reply.receipts[i].taxes[k].tax_minor;
    return sum;
}

static enum status reconcile (const struct id *id, uint64_t kind, const char *reference, uint64_t amount, bool returned)
{
    struct pay_reconcile_request request = {.payment = *id,
        .version = get (id).version,
        .kind = kind,
        .reference = bytes_text (reference),
        .amount_minor = amount,
        .has_returned = true,
        .returned = returned};
    return world_call (w, METHOD_NUMBER_PAY_RECONCILE, &admin, &request);
}

static void refund_at_stripe (const struct id *id, uint64_t amount_minor, bool failed)
{
    assert_int_equal (reconcile (id, REVERSAL_KIND_REFUND, "re_1", amount_minor, failed), STATUS_OK);
}

static void dispute (const struct id *id, uint64_t amount_minor, bool won)
{
    assert_int_equal (reconcile (id, REVERSAL_KIND_DISPUTE, "du_1", amount_minor, won), STATUS_OK);
}

static void refund (const struct id *id, uint64_t amount_minor)
{
    struct pay_refund_request request = {.payment = *id, .has_amount_minor = true, .amount_minor = amount_minor};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &desk, &request), STATUS_OK);
}

static void refuse_step (const struct id *id, uint64_t step)
{
    struct pay_report_request request = {.payment = *id, .step = step, .result = PAY_RESULT_REFUSED};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REPORT, &admin, &request), STATUS_OK);
}

static enum status set_account (const struct principal *who, const char *account)
{
    struct pay_set_card_account_request request = {.provider = hotel,
        .has_account = account != NULL,
        .account = bytes_text (account != NULL ? account : ""),
        .has_remove = true,
        .remove = account == NULL};
    return world_call (w, METHOD_NUMBER_PAY_SET_CARD_ACCOUNT, who, &request);
}

static enum status begin (const struct id *id, const struct id *about, const char *return_url)
{
    struct pay_create_request request = {.payment = *id,
        .about = *about,
        .way = PAY_WAY_CARD,
        .has_return_url = true,
        .return_url = bytes_text (return_url)};
    return world_call (w, METHOD_NUMBER_PAY_CREATE, &alice, &request);
}

static void test_cards__a_return_address_is_a_url_or_a_path_without_a_fragment (void **state)
{
    (void) state;
    static const char *const bad[] = {
        "javascript:alert(1)", "//example.com", "/\\example.com", "/a#key=1", "/a b", "a"};
    struct id order = dine (1), payment = world_id (w);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_refused (begin (&payment, &order, bad[i]), STATUS_INVALID_ARGUMENT, "BAD_URL");
    assert_int_equal (begin (&payment, &order, "/orders/1?paid"), STATUS_OK);
    assert_text (get (&payment).return_url, "/orders/1?paid");
    report_done (&payment, 1);
    assert_false (get (&payment).has_return_url);
}

static void test_cards__the_first_payment_page_stays (void **state)
{
    (void) state;
    struct id order = dine (1), payment = world_id (w);
    assert_int_equal (begin (&payment, &order, "/"), STATUS_OK);
    struct pay_report_request report = {
        .payment = payment, .step = 1, .result = PAY_RESULT_ACTION, .has_reference = true, .has_action_url = true};
    for (int i = 0; i < 2; i++) {
        report.reference = report.action_url = bytes_text (i == 0 ? "cs_1" : "cs_2");
        assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REPORT, &admin, &report), STATUS_OK);
    }
    assert_text (get (&payment).reference, "cs_1");
}

static void test_cards__the_desk_takes_money_after_32_declined_cards (void **state)
{
    (void) state;
    struct id order = dine (1);
    for (int i = 0; i < PAYMENTS_MAX; i++) {
        struct id payment = world_id (w);
        assert_int_equal (begin (&payment, &order, "/"), STATUS_OK);
        refuse_step (&payment, 1);
    }
    (void) take_payment (&order, PAY_WAY_DESK, 2800);
    assert_int_equal (balance (ACCOUNT_KIND_DESK), 2800);
}

static void test_cards__only_operators_choose_the_account_and_a_payment_keeps_its_own (void **state)
{
    (void) state;
    world_member (w, &hotel, &alice, MEMBER_ROLE_OWNER);
    assert_refused (set_account (&alice, "acct_1"), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
    assert_refused (set_account (&admin, "acct_1\r\nA: b"), STATUS_INVALID_ARGUMENT, "BAD_ACCOUNT");
    assert_int_equal (set_account (&admin, "acct_1"), STATUS_OK);
    struct pay_get_card_account_request request = {.provider = hotel};
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_GET_CARD_ACCOUNT, &alice, &request), STATUS_OK);
    assert_refused (
        world_read (w, METHOD_NUMBER_PAY_GET_CARD_ACCOUNT, &desk, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    struct id first = dine (1), direct = take_payment (&first, PAY_WAY_CARD, 2800);
    assert_int_equal (set_account (&admin, NULL), STATUS_OK);
    struct id second = dine (2), held = take_payment (&second, PAY_WAY_CARD, 3500);
    refund_at_stripe (&direct, 800, false);
    assert_text (get (&direct).card_account, "acct_1");
    assert_false (get (&held).has_card_account);
    assert_int_equal (balance (ACCOUNT_KIND_DIRECT), 2000);
    assert_int_equal (balance (ACCOUNT_KIND_PROVIDER), 3500);
}

static void test_cards__a_dashboard_refund_is_voluntary_and_booked_once (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    refund_at_stripe (&payment, 1400, false);
    refund_at_stripe (&payment, 1400, false);
    assert_int_equal (balance (ACCOUNT_KIND_PROVIDER), 1400);
    assert_int_equal (due (&order), 0);
    assert_int_equal (net_tax (&order, 700), 23);
    assert_int_equal (net_tax (&order, 1900), 168);
    refund_at_stripe (&payment, 1400, true);
    refund_at_stripe (&payment, 1400, true);
    assert_int_equal (balance (ACCOUNT_KIND_PROVIDER), 2800);
    assert_int_equal (net_tax (&order, 1900), 335);
    assert_int_equal (get (&payment).step.result, PAY_RESULT_REFUSED);
    assert_int_equal (get (&payment).step.amount_minor, 1400);
}

static void test_cards__a_disputed_amount_is_due_again_and_never_kept_twice (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    dispute (&payment, 2800, false);
    assert_int_equal (due (&order), 2800);
    assert_int_equal (net_tax (&order, 1900), 0);
    struct id cash = take_payment (&order, PAY_WAY_DESK, 2800);
    dispute (&payment, 2800, true);
    assert_false (get (&cash).has_step);
    assert_int_equal (get (&payment).step.kind, PAY_STEP_KIND_REFUND);
    report_done (&payment, get (&payment).step.number);
    assert_int_equal (balance (ACCOUNT_KIND_PROVIDER) + balance (ACCOUNT_KIND_DESK), 2800);
    assert_int_equal (net_tax (&order, 700), 46);
    assert_int_equal (net_tax (&order, 1900), 335);
}

static void test_cards__a_dispute_takes_at_most_what_is_left (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    refund (&payment, 800);
    assert_refused (reconcile (&payment, REVERSAL_KIND_DISPUTE, "du_1", 2800, false), STATUS_ABORTED, "UNDER_WAY");
    report_done (&payment, 3);
    dispute (&payment, 2800, false);
    assert_int_equal (get (&payment).reversals[0].booked_minor, 2000);
    dispute (&payment, 2800, true);
    assert_int_equal (balance (ACCOUNT_KIND_PROVIDER), 2000);
}

static void test_cards__a_dispute_takes_the_rest_when_a_refund_comes_back (void **state)
{
    (void) state;
    for (int i = 0; i < 4; i++) {
        bool in_dashboard = i >= 2;
        uint64_t amount_minor = i % 2 == 0 ? 800 : 2800;
        struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
        int64_t before = balance (ACCOUNT_KIND_PROVIDER);
        if (in_dashboard) {
            refund_at_stripe (&payment, amount_minor, false);
        } else {
            refund (&payment, amount_minor);
            report_done (&payment, 3);
        }
        dispute (&payment, 2800, false);
        if (in_dashboard)
            refund_at_stripe (&payment, amount_minor, true);
        else
            refuse_step (&payment, 3);
        assert_false (get (&payment).has_step);
        assert_int_equal (get (&payment).refunded_minor, 2800);
        assert_int_equal (balance (ACCOUNT_KIND_PROVIDER), before - 2800);
        assert_int_equal (due (&order), 2800 - amount_minor);
        assert_int_equal (net_tax (&order, 700), 0);
        assert_int_equal (net_tax (&order, 1900), 0);
        dispute (&payment, 2800, true);
        assert_int_equal (balance (ACCOUNT_KIND_PROVIDER), before);
        assert_int_equal (get (&payment).step.amount_minor, amount_minor); /* the guest is owed the refund again */
    }
}

static void test_cards__a_dashboard_refund_settles_stuck_refunds (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    for (uint64_t step = 3; step <= 4; step++) {
        refund (&payment, 500);
        report_done (&payment, step);
    }
    refuse_step (&payment, 3);
    refuse_step (&payment, 4);
    assert_int_equal (get (&payment).step.amount_minor, 1000);
    refund_at_stripe (&payment, 1000, false);
    assert_false (get (&payment).has_step);
    assert_int_equal (balance (ACCOUNT_KIND_PROVIDER), 1800);
}

static void test_cards__a_refused_refund_is_retried_as_a_new_step (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    refund (&payment, 500);
    struct pay_resolve_request retry = {.payment = payment, .step = 3};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &desk, &retry), STATUS_OK);
    assert_int_equal (get (&payment).step.number, 3); /* undecided, so it keeps its idempotency key */
    refuse_step (&payment, 3);
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &desk, &retry), STATUS_OK);
    assert_int_equal (get (&payment).step.number, 4);
}

static void test_cards__reconciling_has_limits (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2000);
    struct id cash = take_payment (&order, PAY_WAY_DESK, 800);
    assert_refused (reconcile (&cash, REVERSAL_KIND_REFUND, "re", 1, false), STATUS_FAILED_PRECONDITION, "WRONG_STATE");
    struct pay_reconcile_request stale = {
        .payment = payment, .kind = REVERSAL_KIND_REFUND, .reference = BYTES_LITERAL ("re"), .amount_minor = 1};
    assert_refused (world_call (w, METHOD_NUMBER_PAY_RECONCILE, &admin, &stale), STATUS_ABORTED, "STALE_VERSION");
    for (int i = 0; i < PAYMENT_REVERSALS_COUNT_MAX; i++) {
        char reference[16];
        snprintf (reference, sizeof reference, "re_%d", i);
        assert_int_equal (reconcile (&payment, REVERSAL_KIND_REFUND, reference, 1, false), STATUS_OK);
    }
    assert_refused (
        reconcile (&payment, REVERSAL_KIND_REFUND, "re", 1, false), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_REVERSALS");
}

static struct id open_page (const struct id *about)
{
    struct pay_report_request report = {.payment = world_id (w), .step = 1, .result = PAY_RESULT_ACTION};
    assert_int_equal (begin (&report.payment, about, "/"), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REPORT, &admin, &report), STATUS_OK);
    return report.payment;
}

static void test_cards__paying_at_the_desk_closes_an_open_page (void **state)
{
    (void) state;
    for (uint64_t amount_minor = 0; amount_minor <= 2800; amount_minor += 1400) {
        struct id order = dine (1), page = open_page (&order), again = world_id (w);
        assert_refused (begin (&again, &order, "/"), STATUS_FAILED_PRECONDITION, "NOTHING_DUE");
        assert_non_null (strstr (w->reply.message, "page is open"));
        struct pay_create_request cash = {.payment = again,
            .about = order,
            .way = PAY_WAY_DESK,
            .has_amount_minor = amount_minor > 0,
            .amount_minor = amount_minor};
        assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, &cash), STATUS_OK);
        assert_int_equal (get (&cash.payment).amount_minor, amount_minor > 0 ? amount_minor : 2800);
        assert_int_equal (get (&page).step.kind, PAY_STEP_KIND_VOID);
        report_done (&page, 1); /* the guest has paid at that very moment */
        assert_int_equal (get (&page).step.kind, PAY_STEP_KIND_VOID);
    }
}

static void test_cards__a_page_for_the_other_half_stays_open (void **state)
{
    (void) state;
    struct pay_create_request half = {.payment = world_id (w),
        .about = dine (1),
        .way = PAY_WAY_CARD,
        .has_amount_minor = true,
        .amount_minor = 1400};
    struct pay_report_request report = {.payment = half.payment, .step = 1, .result = PAY_RESULT_ACTION};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &alice, &half), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REPORT, &admin, &report), STATUS_OK);
    (void) take_payment (&half.about, PAY_WAY_DESK, 1400);
    assert_int_equal (get (&half.payment).step.kind, PAY_STEP_KIND_AUTHORIZE);
}

static void test_cards__a_dashboard_refund_that_was_marked_as_handed_back_counts_once (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    struct pay_resolve_request by_hand = {.payment = payment, .step = 3, .has_by_hand = true, .by_hand = true};
    refund (&payment, 500);
    refuse_step (&payment, 3);
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &desk, &by_hand), STATUS_OK);
    int64_t tax = net_tax (&order, 1900);
    refund_at_stripe (&payment, 500, false);
    assert_int_equal (balance (ACCOUNT_KIND_PROVIDER), 2300);
    assert_int_equal (net_tax (&order, 1900), tax);
    assert_int_equal (reconcile (&payment, REVERSAL_KIND_REFUND, "re_2", 500, false), STATUS_OK);
    assert_int_equal (balance (ACCOUNT_KIND_PROVIDER), 1800);
    refund_at_stripe (&payment, 500, true);
    assert_int_equal (balance (ACCOUNT_KIND_PROVIDER), 2300);
    assert_int_equal (get (&payment).step.amount_minor, 500);
}

static size_t count_alerts (uint64_t alert)
{
    struct events_read_request request = {.about = hotel, .has_oldest = true, .oldest = true};
    struct events_read_reply reply;
    size_t count = 0;
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, &admin, &request), STATUS_OK);
    world_reply (w, &events_read_reply_type, &reply);
    for (size_t i = 0; i < reply.events_count; i++)
        count += reply.events[i].has_alert && reply.events[i].alert == alert;
    return count;
}

static void test_cards__a_failed_refund_and_a_dispute_each_alert_once (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    refund (&payment, 500);
    report_done (&payment, 3);
    assert_int_equal (count_alerts (PAYMENT_ALERT_REFUND_FAILED), 0);
    refuse_step (&payment, 3);
    refund_at_stripe (&payment, 100, false);
    assert_int_equal (count_alerts (PAYMENT_ALERT_REFUND_FAILED), 1);
    dispute (&payment, 1000, false);
    dispute (&payment, 1000, false);
    dispute (&payment, 1000, true);
    assert_int_equal (count_alerts (PAYMENT_ALERT_DISPUTED), 1);
}

static struct receipt last_receipt (const struct id *about)
{
    struct pay_receipts_reply reply;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &admin, &(struct pay_receipts_request){.about = *about}), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    return reply.receipts[0];
}

static void test_cards__the_receipt_of_a_stay_has_its_departure (void **state)
{
    (void) state;
    struct id stay = book_with_breakfast_and_code (today + 5), order = dine (1);
    (void) take_payment (&stay, PAY_WAY_CARD, 1000);
    (void) take_payment (&order, PAY_WAY_CARD, 1000);
    assert_int_equal (last_receipt (&stay).departure, today + 7);
    assert_false (last_receipt (&order).has_departure);
}

static uint64_t save_mark (const char *account, uint64_t read_ms, uint64_t action)
{
    struct pay_save_mark_request request = {.account = bytes_text (account), .read_ms = read_ms, .action = action};
    struct card_mark mark;
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_SAVE_MARK, &admin, &request), STATUS_OK);
    world_reply (w, &card_mark_type, &mark);
    return mark.read_ms;
}

static void test_cards__a_mark_only_advances_and_marks_are_listed_in_pages (void **state)
{
    (void) state;
    w->config.shard = 0;
    assert_int_equal (save_mark ("own", 5, MARK_ACTION_ADD), 5);
    assert_int_equal (save_mark ("own", 9, MARK_ACTION_ADD), 5);
    assert_int_equal (save_mark ("own", 9, MARK_ACTION_ADVANCE), 9);
    assert_int_equal (save_mark ("own", 7, MARK_ACTION_ADVANCE), 9);
    for (int i = 100; i <= 200; i++) {
        char account[16];
        snprintf (account, sizeof account, "acct_%d", i);
        (void) save_mark (account, 1, MARK_ACTION_ADD);
    }
    (void) save_mark ("acct_200", 0, MARK_ACTION_REMOVE);
    struct pay_list_marks_request request = {.after = BYTES_LITERAL ("acct_199")};
    for (int page = 0; page < 2; page++, request.has_after = true) {
        struct pay_list_marks_reply reply;
        assert_int_equal (world_read (w, METHOD_NUMBER_PAY_LIST_MARKS, &admin, &request), STATUS_OK);
        world_reply (w, &pay_list_marks_reply_type, &reply);
        assert_int_equal (reply.marks_count, page == 0 ? 100 : 1);
        assert_int_equal (reply.more, page == 0);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_cards__##name, books_setup, teardown)

static void test_cards__a_recovery_moves_the_marks_back_until_the_events_are_read_again (void **state)
{
    (void) state;
    w->config.shard = 0;
    assert_int_equal (save_mark ("own", 900, MARK_ACTION_ADD), 900);
    struct placed_member members[4];
    const struct bytes address = BYTES_LITERAL ("tcp://192.0.2.1:1");
    for (uint64_t i = 0; i < 4; i++)
        members[i] = (struct placed_member){.node = i + 1,
            .state = STANDING_MEMBER,
            .client_endpoint = address,
            .peer_endpoint = address,
            .gossip_endpoint = address};
    const struct note_recovery_request recovery = {.epoch = 1,
        .lost = (uint64_t[]){3, 4},
        .lost_count = 2,
        .shards = &(struct recovered_shard){.shard = 1, .node = 1, .replica = 4, .last_write_ms = 500},
        .shards_count = 1,
        .term = 9,
        .has_first = true,
        .first = {.members = members, .members_count = 4, .replication = 3, .nodes = BYTES_LITERAL ("\1\2\3\1\3\4")}};
    w->config.shard_count = 1;
    assert_int_equal (world_call (w, METHOD_NUMBER_CLUSTER_NOTE_RECOVERY,
                          &(struct principal){.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN}, &recovery),
        STATUS_OK);
    struct pay_list_marks_reply reply;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_PAY_LIST_MARKS, &admin, &(struct pay_list_marks_request){0}), STATUS_OK);
    world_reply (w, &pay_list_marks_reply_type, &reply);
    assert_int_equal (reply.marks->read_ms, 500);
    const struct pay_save_mark_request again = {.account = BYTES_LITERAL ("own"),
        .read_ms = 950,
        .action = MARK_ACTION_ADVANCE,
        .has_rewound_ms = true,
        .rewound_ms = reply.marks->rewound_ms};
    assert_int_equal (save_mark ("own", 990, MARK_ACTION_ADVANCE), 500);
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_SAVE_MARK, &admin, &again), STATUS_OK);
    assert_int_equal (save_mark ("own", 0, MARK_ACTION_ADD), 950);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_return_address_is_a_url_or_a_path_without_a_fragment),
        TEST (the_first_payment_page_stays),
        TEST (the_desk_takes_money_after_32_declined_cards),
        TEST (only_operators_choose_the_account_and_a_payment_keeps_its_own),
        TEST (a_dashboard_refund_is_voluntary_and_booked_once),
        TEST (a_disputed_amount_is_due_again_and_never_kept_twice),
        TEST (a_dispute_takes_at_most_what_is_left),
        TEST (a_dispute_takes_the_rest_when_a_refund_comes_back),
        TEST (a_dashboard_refund_settles_stuck_refunds),
        TEST (a_refused_refund_is_retried_as_a_new_step),
        TEST (reconciling_has_limits),
        TEST (paying_at_the_desk_closes_an_open_page),
        TEST (a_page_for_the_other_half_stays_open),
        TEST (a_dashboard_refund_that_was_marked_as_handed_back_counts_once),
        TEST (a_failed_refund_and_a_dispute_each_alert_once),
        TEST (the_receipt_of_a_stay_has_its_departure),
        TEST (a_mark_only_advances_and_marks_are_listed_in_pages),
        TEST (a_recovery_moves_the_marks_back_until_the_events_are_read_again),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
