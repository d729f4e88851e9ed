/* Payments, invoices and undo at the hotel of books_rig.h. Include it after cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_ACCOUNT_RIG_H
#define MAITRED_TEST_SUPPORT_ACCOUNT_RIG_H

#include "test/support/books_rig.h"

#define CALL(who, name, type, ...) world_call (w, METHOD_NUMBER_##name, who, &(struct type##_request){__VA_ARGS__})
#define DO(...) assert_int_equal (CALL (&desk, __VA_ARGS__), STATUS_OK)
#define SET(field, value) .has_##field = true, .field = (value)

/* The reply is valid until the next one is decoded. */
static inline void ask (uint32_t method, const void *request, void *reply)
{
    assert_int_equal (world_read (w, method, &admin, request), STATUS_OK);
    world_reply (w, method_by_number (method)->reply, reply);
}

static inline struct bill bill (struct id about)
{
    struct pay_bill_reply reply;
    ask (METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){.about = about, SET (with_lines, true)}, &reply);
    return reply.bill;
}

static inline struct pay_step step_of (struct id payment)
{
    struct pay_get_reply reply;
    ask (METHOD_NUMBER_PAY_GET, &(struct pay_get_request){payment}, &reply);
    return reply.payment.has_step ? reply.payment.step : (struct pay_step){0};
}

static inline struct invoice invoice (uint64_t number)
{
    struct invoice_get_reply reply;
    ask (METHOD_NUMBER_INVOICE_GET, &(struct invoice_get_request){hotel, number}, &reply);
    return reply.invoice;
}

static inline struct id capture (struct id payment)
{
    report_done (&payment, 1);
    report_done (&payment, 2);
    return payment;
}

static inline struct id pay (struct pay_create_request request)
{
    request.payment = world_id (w);
    request.way = PAY_WAY_DESK;
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, &request), STATUS_OK);
    return capture (request.payment);
}
#define PAY(...) pay ((struct pay_create_request){.about = __VA_ARGS__})

/* A payer of its own gets the first line that is on no invoice, and pays it. */
static inline struct id pay_separately (struct id about, const char *buyer, uint64_t number)
{
    struct invoice_pay_reply reply;
    uint64_t first = 1;
    DO (INVOICE_CREATE, invoice_create, .about = about, SET (buyer_name, bytes_text (buyer)), SET (separate, true),
        SET (lines, &first), .lines_count = 1);
    DO (INVOICE_PAY, invoice_pay, .provider = hotel, .number = number, .tender = PAY_TENDER_TRANSFER);
    world_reply (w, &invoice_pay_reply_type, &reply);
    return capture (reply.payments[0]);
}

static inline uint64_t hand_back (struct id payment)
{
    const struct pay_step step = step_of (payment);
    DO (PAY_RESOLVE, pay_resolve, .payment = payment, .step = step.number, SET (by_hand, true),
        SET (tender, PAY_TENDER_CASH));
    return step.amount_minor;
}

static inline void charge (struct id about, const char *name, uint64_t price_minor)
{
    DO (RESERVE_POST_CHARGE, reserve_post_charge, .reservation = about, SET (name, bytes_text (name)),
        SET (price_minor, price_minor));
}

static inline void undo_desk (void)
{
    assert_int_equal (CALL (&admin, CATALOG_UNDO_CHANGES, undo_changes, .provider = hotel, .actor = desk.id,
                          .ends_ms = w->now_ms + 1),
        STATUS_OK);
}

#endif
