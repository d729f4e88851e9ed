/* Stays, meals and tables for the tests of payers and transfers. Include it behind cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_PAYERS_RIG_H
#define MAITRED_TEST_SUPPORT_PAYERS_RIG_H

#include "node/services/base/amount.h"
#include "schemas/generated/business.h"
#include "schemas/generated/person.h"
#include "schemas/generated/till.h"
#include "test/support/account_rig.h"

#define FIRM(name) SET (buyer_name, BYTES_LITERAL (name)), SET (separate, true)
#define LIST(field, type, ...)                                                                                         \
    SET (field, ((type[]){__VA_ARGS__})), .field##_count = sizeof ((type[]){__VA_ARGS__}) / sizeof (type)

/* At 110.00 a night. */
static inline struct id stay_of (uint64_t nights)
{
    w->now_ms++;
    return book (&alice, &twin, today + 10, nights);
}

static inline void change_to (struct id stay, uint64_t nights)
{
    const struct reserve_item item = world_item (&twin, today + 10, nights, 1);
    assert_int_equal (world_move (w, &desk, &stay, &item, 1), STATUS_OK);
}

/* Soup at 7.00 and wine at 21.00. */
static inline struct id dinner (void)
{
    const struct id order = world_id (w);
    DO (ORDER_PLACE, order_place, .order = order, .provider = hotel,
        .lines = (struct order_line[]){{soup, 1}, {wine, 1}}, .lines_count = 2);
    DO (ORDER_ADVANCE, order_advance, .order = order, .event = ORDER_EVENT_KIND_ACCEPT);
    return order;
}

static inline struct id by_card (struct id about)
{
    const struct id payment = world_id (w);
    assert_int_equal (
        CALL (&alice, PAY_CREATE, pay_create, .payment = payment, .about = about, .way = PAY_WAY_CARD), STATUS_OK);
    return capture (payment);
}

static inline int64_t cash (void)
{
    struct till_list_reply reply;
    ask (METHOD_NUMBER_TILL_LIST, &(struct till_list_request){hotel}, &reply);
    return reply.shifts_count > 0 ? reply.shifts->cash_minor : 0;
}

static inline int64_t posted (enum posting_kind kind, uint64_t first_day, uint64_t last_day)
{
    struct report_lines_reply reply;
    int64_t sum = 0;
    for (uint64_t day = first_day; day <= last_day; day++) {
        ask (METHOD_NUMBER_REPORT_LINES, &(struct report_lines_request){hotel, day, day}, &reply);
        for (size_t i = 0; i < reply.lines_count; i++)
            sum += reply.lines[i].kind == kind ? reply.lines[i].amount_minor : 0;
    }
    return sum;
}

static inline void expect_bill (struct id about, uint64_t guests_due, uint64_t others_due, uint64_t refunding)
{
    const struct bill now = bill (about);
    assert_int_equal (now.due_minor - now.separate_due_minor, guests_due);
    assert_int_equal (now.separate_due_minor, others_due);
    assert_int_equal (now.refunding_minor, refunding);
}

static inline void charge_half_for_cancelling (struct id offer)
{
    patch_offer ((struct patch_offer_request){.offer = offer,
        .has_terms = true,
        .terms = {LIST (cancellation, struct cancel_step, {.kind = TERMS_CHARGE_KIND_PERCENT, .value = 50})}});
}

/* Three glasses of wine at 21.00, each on the invoice of another diner. */
static inline struct id round_of_wine (void)
{
    const struct id order = world_id (w);
    DO (ORDER_PLACE, order_place, .order = order, .provider = hotel, .lines = &(struct order_line){wine, 3},
        .lines_count = 1);
    DO (ORDER_ADVANCE, order_advance, .order = order, .event = ORDER_EVENT_KIND_ACCEPT);
    for (const char *name = "abc"; *name != '\0'; name++)
        DO (INVOICE_CREATE, invoice_create, .about = order, SET (buyer_name, bytes_text (name)), SET (separate, true),
            LIST (shares, struct invoice_share, {1, SET (quantity, 1)}));
    return order;
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, books_setup, teardown)

/* Four guests at 10.00 each, of which the terms ask for that percentage in advance. */
static inline struct id table_with_deposit (uint64_t percent)
{
    const struct id tables = world_id (w), table = world_id (w);
    struct reserve_item item = {.offer = tables, .first = (today + 2) * 24, SET (people, 4)};
    assert_int_equal (
        CALL (&admin, CATALOG_PUT_OFFER, put_offer, .offer = tables, .provider = hotel, .kind = OFFER_KIND_TABLE,
            .name = BYTES_LITERAL ("Table"), .currency = bill (stay_of (1)).currency,
            SET (bucket_kind, BUCKET_KIND_HOUR), .first_bucket = item.first, .last_bucket = item.first + 9,
            .capacity = 1, SET (people, 4), .has_party_price = true,
            .party_price = {.least_people = 2, .person_minor = 1000}, .has_terms = true,
            .terms = {.has_deposit = true, .deposit = {.kind = TERMS_CHARGE_KIND_PERCENT, .value = percent}}),
        STATUS_OK);
    DO (RESERVE_CREATE, reserve_create, .reservation = table, .mode = RESERVE_MODE_BOOK, .items = &item,
        .items_count = 1);
    (void) PAY (table, SET (amount_minor, 40 * percent));
    return table;
}

/* The first payment of the booking. */
static inline struct id payment_in (struct id about)
{
    struct pay_bill_reply reply;
    ask (METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){about}, &reply);
    return reply.payments->payment;
}

#endif
