/* Who owes what: parties and their orders, lists of debtors, quoted refunds, and members without access to money. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/billing/till/till.h"
#include "schemas/generated/schedule.h"
#include "schemas/generated/tables.h"
#include "schemas/generated/units.h"
#include "test/support/payers_rig.h"

static struct id order_for (struct id party)
{
    const struct id order = world_id (w);
    DO (ORDER_PLACE, order_place, .order = order, .provider = hotel, .lines = &(struct order_line){soup, 1},
        .lines_count = 1, SET (party, party));
    DO (ORDER_ADVANCE, order_advance, .order = order, .event = ORDER_EVENT_KIND_ACCEPT);
    return order;
}

static size_t count_orders (struct order_list_request request)
{
    struct order_list_reply reply;
    request.has_provider = true;
    request.provider = hotel;
    ask (METHOD_NUMBER_ORDER_LIST, &request, &reply);
    return reply.orders_count;
}

static struct principal clerk_without_money (void)
{
    const struct principal clerk = world_principal (777, ROLE_CUSTOMER);
    assert_int_equal (
        CALL (&admin, CATALOG_ADD_MEMBERS, add_members, .provider = hotel, .members_count = 1,
            .members =
                &(struct new_member){.role = MEMBER_ROLE_STAFF, SET (member, clerk.id), SET (without_money, true)}),
        STATUS_OK);
    return clerk;
}

static size_t count_debtors (void)
{
    struct reserve_list_reply reply;
    ask (METHOD_NUMBER_RESERVE_LIST, &(struct reserve_list_request){SET (provider, hotel), SET (owing, true)}, &reply);
    return reply.reservations_count;
}

static void test_owing__a_party_leaves_with_its_last_payment (void **state)
{
    (void) state;
    const struct id party = book (&alice, &twin, today, 1), first = order_for (party), second = order_for (party);
    (void) dinner ();
    DO (RESERVE_CHECK_IN, reserve_attend, .reservation = party);
    assert_int_equal (count_orders ((struct order_list_request){SET (party, party)}), 2);
    (void) PAY (party);
    (void) PAY (first);
    assert_int_equal (count_orders ((struct order_list_request){SET (party, party), SET (owing, true)}), 1);
    assert_refused (CALL (&desk, RESERVE_CHECK_OUT, reserve_attend, .reservation = party, SET (if_paid, true)),
        STATUS_FAILED_PRECONDITION, "NOT_PAID");
    (void) PAY (second);
    DO (RESERVE_CHECK_OUT, reserve_attend, .reservation = party, SET (if_paid, true));
}

static void test_owing__only_the_desk_orders_for_a_party (void **state)
{
    (void) state;
    const struct id party = stay_of (1);
    assert_refused (CALL (&alice, ORDER_PLACE, order_place, .order = world_id (w), .provider = hotel,
                        .lines = &(struct order_line){soup, 1}, .lines_count = 1, SET (party, party)),
        STATUS_NOT_FOUND, "NO_RESERVATION");
}

static size_t order_to_table (struct bytes table, struct id party)
{
    DO (ORDER_PLACE, order_place, .order = world_id (w), .provider = hotel, .lines = &(struct order_line){soup, 1},
        .lines_count = 1, SET (table, table));
    return count_orders ((struct order_list_request){SET (party, party)});
}

static void test_owing__an_order_to_a_table_is_for_the_party_there (void **state)
{
    (void) state;
    const struct id tables = world_id (w), party = world_id (w);
    struct bytes five = BYTES_LITERAL ("5");
    assert_int_equal (CALL (&admin, CATALOG_PUT_OFFER, put_offer, .offer = tables, .provider = hotel,
                          .kind = OFFER_KIND_TABLE, .name = BYTES_LITERAL ("Table"),
                          .currency = bill (stay_of (1)).currency, SET (bucket_kind, BUCKET_KIND_HOUR),
                          .first_bucket = today * 24, .last_bucket = (today + 2) * 24, .capacity = 1, SET (people, 4)),
        STATUS_OK);
    assert_int_equal (CALL (&admin, UNITS_ADD, units_add, tables, &(struct new_unit){five}, 1), STATUS_OK);
    assert_int_equal (order_to_table (five, party), 0);
    DO (TABLES_SEAT, tables_seat, .reservation = party, .provider = hotel, .people = 2);
    assert_int_equal (order_to_table (five, party), 1);
    assert_int_equal (order_to_table (BYTES_LITERAL ("6"), party), 1);
    DO (RESERVE_CHECK_OUT, reserve_attend, .reservation = party);
    assert_int_equal (order_to_table (five, party), 1);
}

static void test_owing__a_closure_says_what_goes_back_and_what_the_caller_cannot_cancel (void **state)
{
    (void) state;
    struct closure_reply reply;
    const struct principal clerk = clerk_without_money ();
    charge_half_for_cancelling (twin);
    const struct id stay = book (&alice, &twin, today + 1, 1);
    const struct closure_request request = {hotel, (today + 1) * UINT64_C (86400000), (today + 2) * UINT64_C (86400000),
        SET (all_offers, true), SET (move, true)};
    (void) by_card (stay);
    ask (METHOD_NUMBER_CATALOG_PREVIEW_CLOSE, &request, &reply);
    assert_int_equal (reply.bookings->refund_minor, 11000);
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_PREVIEW_CLOSE, &clerk, &request), STATUS_OK);
    world_reply (w, &closure_reply_type, &reply);
    assert_int_equal (reply.bookings->outcome, CLOSURE_OUTCOME_KEPT);
}

static enum status order_at (uint64_t wanted_ms)
{
    return CALL (&alice, ORDER_PLACE, order_place, .order = world_id (w), .provider = hotel,
        .lines = &(struct order_line){soup, 1}, .lines_count = 1, SET (wanted_ms, wanted_ms));
}

static void test_owing__a_closed_business_takes_no_orders (void **state)
{
    (void) state;
    const uint64_t hour_ms = 3600000, evening_ms = ((today + 1) * 24 + 17) * hour_ms;
    DO (CATALOG_CLOSE, closure, hotel, evening_ms, evening_ms + 4 * hour_ms, SET (all_offers, true));
    DO (CATALOG_CLOSE, closure, hotel, evening_ms + hour_ms, evening_ms + 2 * hour_ms, SET (all_offers, true),
        SET (reopen, true));
    assert_int_equal (
        CALL (&admin, CATALOG_PATCH_PROVIDER, patch_provider, .provider = hotel, SET (name, BYTES_LITERAL ("Inn"))),
        STATUS_OK);
    assert_int_equal (order_at (evening_ms - 1), STATUS_OK);
    assert_refused (order_at (evening_ms), STATUS_FAILED_PRECONDITION, "SHUT");
    assert_int_equal (order_at (evening_ms + hour_ms), STATUS_OK);
    assert_refused (order_at (evening_ms + 3 * hour_ms), STATUS_FAILED_PRECONDITION, "SHUT");
    assert_int_equal (order_at (evening_ms + 4 * hour_ms), STATUS_OK);
}

static void test_owing__debtors_have_come_or_cancelled (void **state)
{
    (void) state;
    charge_half_for_cancelling (twin);
    const struct id coming = stay_of (1), present = book (&alice, &twin, today, 1);
    assert_int_equal (count_debtors (), 1);
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = coming);
    assert_int_equal (count_debtors (), 2);
    (void) PAY (present);
    assert_int_equal (count_debtors (), 1);
}

static void test_owing__a_quote_says_what_goes_back (void **state)
{
    (void) state;
    struct reserve_quote_reply quote;
    charge_half_for_cancelling (twin);
    const struct id stay = stay_of (2);
    (void) by_card (stay);
    ask (METHOD_NUMBER_RESERVE_QUOTE_CANCEL, &(struct reserve_cancel_request){stay}, &quote);
    assert_int_equal (quote.refund_minor, 11000);
    DO (RESERVE_CANCEL, reserve_cancel, .reservation = stay);
    assert_int_equal (bill (stay).refunding_minor, 11000);
}

static void test_owing__a_member_without_money_books_but_sees_no_bill (void **state)
{
    (void) state;
    struct reserve_get_reply got;
    struct units_plan_reply plan;
    struct new_unit rooms[] = {{BYTES_LITERAL ("1")}, {BYTES_LITERAL ("2")}};
    assert_int_equal (CALL (&admin, UNITS_ADD, units_add, twin, rooms, 2), STATUS_OK);
    const struct principal clerk = clerk_without_money ();
    struct reserve_item item = world_item (&twin, today, 1, 1);
    const struct id stay = world_id (w);
    assert_int_equal (
        CALL (&clerk, RESERVE_CREATE, reserve_create, stay, RESERVE_MODE_BOOK, &item, 1, SET (customer, alice.id)),
        STATUS_OK);
    assert_int_equal (CALL (&clerk, RESERVE_CHECK_IN, reserve_attend, stay), STATUS_OK);
    assert_int_equal (
        world_read (w, METHOD_NUMBER_RESERVE_GET, &clerk, &(struct reserve_get_request){stay}), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &got);
    assert_false (got.reservation.has_due_minor);
    assert_int_equal (world_read (w, METHOD_NUMBER_UNITS_PLAN, &clerk, &(struct units_plan_request){hotel}), STATUS_OK);
    world_reply (w, &units_plan_reply_type, &plan);
    assert_int_equal (plan.stays_count, 1);
    assert_false (plan.stays->has_due_minor);
    assert_refused (world_read (w, METHOD_NUMBER_PAY_BILL, &clerk, &(struct pay_bill_request){stay}), STATUS_NOT_FOUND,
        "NO_BOOKING");
    assert_int_not_equal (
        CALL (&clerk, PAY_CREATE, pay_create, .payment = world_id (w), .about = stay, .way = PAY_WAY_DESK), STATUS_OK);
    assert_int_not_equal (
        world_read (w, METHOD_NUMBER_REPORT_TAKINGS, &clerk, &(struct report_takings_request){hotel, today, today}),
        STATUS_OK);
}

static size_t count_payment_events (const struct principal *reader)
{
    struct events_read_reply reply;
    size_t count = 0;
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, reader,
                          &(struct events_read_request){.about = hotel, SET (oldest, true)}),
        STATUS_OK);
    world_reply (w, &events_read_reply_type, &reply);
    assert_int_not_equal (reply.events_count, 0);
    for (size_t i = 0; i < reply.events_count; i++)
        count += reply.events[i].kind == FEED_KIND_PAYMENT;
    return count;
}

static void test_owing__a_member_without_money_hears_of_no_payment (void **state)
{
    (void) state;
    const struct principal clerk = clerk_without_money ();
    (void) PAY (stay_of (1));
    assert_int_not_equal (count_payment_events (&desk), 0);
    assert_int_equal (count_payment_events (&clerk), 0);
}

static void test_owing__only_the_desk_resends_a_confirmation (void **state)
{
    (void) state;
    const struct id stay = stay_of (1);
    struct events_read_reply feed;
    assert_refused (
        CALL (&alice, RESERVE_UPDATE, reserve_update, stay, SET (resend, true)), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    DO (RESERVE_UPDATE, reserve_update, stay, SET (resend, true));
    ask (METHOD_NUMBER_EVENTS_READ, &(struct events_read_request){.about = stay, SET (oldest, true)}, &feed);
    assert_false (feed.events[0].resend);
    assert_true (feed.events[feed.events_count - 1].resend);
}

static void test_owing__the_recount_finds_money_under_another_method (void **state)
{
    (void) state;
    const struct id stay = stay_of (1);
    (void) PAY (stay, SET (tender, PAY_TENDER_TERMINAL));
    const struct key key = till_open_key (&hotel, bill (stay).currency);
    uint8_t memory[16384], stored[1024], changed[1024];
    struct till_shift shift;
    struct arena arena;
    struct bytes value;
    char drift[200];
    size_t len;
    arena_init (&arena, memory, sizeof memory);
    assert_true (state_get (&w->state, key_of (&key), &value));
    value.data = memcpy (stored, value.data, value.len);
    assert_int_equal (codec_decode (&till_shift_type, value, CODEC_STRICT, &arena, &shift, NULL), STATUS_OK);
    shift.lines->tender = PAY_TENDER_TRANSFER;
    assert_int_equal (codec_encode (&till_shift_type, &shift, changed, sizeof changed, &len), STATUS_OK);
    state_put (&w->state, key_of (&key), bytes_of (changed, len));
    assert_false (machine_check (&w->config, &w->state, drift, sizeof drift));
    assert_non_null (strstr (drift, "other payment methods"));
    state_put (&w->state, key_of (&key), value);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_owing__a_party_leaves_with_its_last_payment),
        TEST (test_owing__only_the_desk_orders_for_a_party),
        TEST (test_owing__an_order_to_a_table_is_for_the_party_there),
        TEST (test_owing__a_closure_says_what_goes_back_and_what_the_caller_cannot_cancel),
        TEST (test_owing__a_closed_business_takes_no_orders),
        TEST (test_owing__debtors_have_come_or_cancelled),
        TEST (test_owing__a_quote_says_what_goes_back),
        TEST (test_owing__a_member_without_money_books_but_sees_no_bill),
        TEST (test_owing__a_member_without_money_hears_of_no_payment),
        TEST (test_owing__only_the_desk_resends_a_confirmation),
        TEST (test_owing__the_recount_finds_money_under_another_method),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
