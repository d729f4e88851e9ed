/* Rooms with cancellation steps and a non-refundable rate, and what Alice's booking of them owes.
 *
 * Include it after cmocka.h. A night costs 100.00, and 90.00 at the non-refundable rate.
 */
#ifndef MAITRED_TEST_SUPPORT_SOLD_TERMS_RIG_H
#define MAITRED_TEST_SUPPORT_SOLD_TERMS_RIG_H

#include "test/support/terms_rig.h"

#define CANCEL METHOD_NUMBER_RESERVE_CANCEL
#define CONFIRM METHOD_NUMBER_RESERVE_CONFIRM
#define NO_SHOW METHOD_NUMBER_RESERVE_NO_SHOW
#define AMOUNT TERMS_CHARGE_KIND_AMOUNT
#define PERCENT TERMS_CHARGE_KIND_PERCENT
#define NIGHTS TERMS_CHARGE_KIND_NIGHTS
#define SAVER_NIGHT 9000
#define DEPOSIT(kind, value) .has_deposit = true, .deposit = {kind, value}
#define NO_SHOW_FEE(kind, value) .has_no_show = true, .no_show = {kind, value}
#define STEPS(list)                                                                                                    \
    .has_cancellation = true, .cancellation = (list), .cancellation_count = sizeof (list) / sizeof *(list)

/* For a stay from day 20 these begin with days 7, 14 and 19. */
static struct cancel_step three_steps[] = {
    {true, 14 * 24, AMOUNT, 2500}, {true, 7 * 24, NIGHTS, 1}, {true, 2 * 24, PERCENT, 80}};
static struct cancel_step non_refundable[] = {{false, 0, PERCENT, 100}};
static struct id room, payment;

static inline struct put_offer_request room_with (struct world *world, struct sale_terms terms)
{
    static struct rate_plan saver = {
        .has_percent = true, .percent = -10, .has_terms = true, .terms = {STEPS (non_refundable)}};
    struct put_offer_request request = room_request (world);
    saver.code = saver.name = BYTES_LITERAL ("saver");
    request.has_terms = request.has_rate_plans = true;
    request.terms = terms;
    request.rate_plans = &saver;
    request.rate_plans_count = 1;
    return request;
}

static inline struct id open_room (struct world *world, struct sale_terms terms)
{
    struct put_offer_request request = room_with (world, terms);
    return room = world_put_offer (world, &request);
}

static inline struct reserve_item at_rate (struct reserve_item item, const char *plan)
{
    item.has_rate_plan = true;
    item.rate_plan = bytes_text (plan);
    return item;
}

static inline uint64_t fees (void)
{
    return world_reservation (w, &booking).fee_minor;
}

/* What Alice would pay for cancelling now. */
static inline uint64_t cancel_fee (void)
{
    struct reserve_cancel_request request = {.reservation = booking};
    struct reserve_quote_reply reply;
    OK (world_read (w, METHOD_NUMBER_RESERVE_QUOTE_CANCEL, &alice, &request));
    world_reply (w, &reserve_quote_reply_type, &reply);
    return reply.fee_minor;
}

static inline struct bill bill_at (struct world *world, const struct id *id)
{
    struct pay_bill_request request = {.about = *id};
    struct pay_bill_reply reply;
    OK (world_read (world, METHOD_NUMBER_PAY_BILL, &clerk, &request));
    world_reply (world, &pay_bill_reply_type, &reply);
    return reply.bill;
}

static inline uint64_t owed (void)
{
    return bill_at (w, &booking).owed_minor;
}

static inline enum status attend_at (struct world *world, const struct id *id, uint32_t method, bool waive)
{
    struct reserve_attend_request request = {.reservation = *id, .has_waive_fee = waive, .waive_fee = waive};
    return world_call (world, method, &clerk, &request);
}

static inline enum status attend (uint32_t method)
{
    return attend_at (w, &booking, method, false);
}

/* Alice pays by card, and the processor authorises it. Returns the amount; 0 asks for the default. */
static inline uint64_t pay_at (
    struct world *world, const struct id *id, const struct id *provider, uint64_t amount_minor)
{
    struct principal processor = world_principal (13, ROLE_OPERATOR);
    struct pay_create_request request = {.payment = payment = world_id (world),
        .about = *id,
        .way = PAY_WAY_CARD,
        .has_amount_minor = amount_minor > 0,
        .amount_minor = amount_minor,
        .has_provider = true,
        .provider = *provider};
    struct pay_report_request report = {.payment = payment, .step = 1, .result = PAY_RESULT_DONE};
    struct pay_reply reply;
    OK (world_call (world, METHOD_NUMBER_PAY_CREATE, &alice, &request));
    world_reply (world, &pay_reply_type, &reply);
    OK (world_call (world, METHOD_NUMBER_PAY_REPORT, &processor, &report));
    return reply.amount_minor;
}

static inline uint64_t pay (uint64_t amount_minor)
{
    return pay_at (w, &booking, &hotel, amount_minor);
}

#endif
