/* A payment that confirms its hold, so that a customer who pays and then closes the page has a booking. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_deposit.h"

static void confirm (struct service_call *call, const struct reservation *held, const struct id *payer)
{
    /* Deposits in other shards are checked there, which only reserve.Confirm can ask for. */
    if (held->stage != RESERVE_STAGE_HELD || held->hold_expires_ms <= call->time_ms || held->has_whole ||
        held->has_replaces || reserve_deposit_is_elsewhere (held) || !reserve_customer_has_paid (call, held))
        return;
    struct reservation confirmed = *held;
    if (!reserve_book_held (call, held, &confirmed, payer))
        service_damage (call);
}

void pay_confirm_hold (struct service_call *call, struct payment *payment)
{
    struct reservation held;
    if (call->damaged || payment->kind != BILL_KIND_RESERVATION || payment->state != PAY_STATE_AUTHORIZED ||
        payment->has_step || !reserve_load (call, &payment->about, &held))
        return;
    if (held.pay_later || held.has_accepted_minor)
        reserve_heard_payment (call, &held, &payment->payer);
    else if (payment->confirm)
        confirm (call, &held, &payment->payer);
    if (!payment_load (call, &payment->payment, payment))
        service_damage (call);
}
