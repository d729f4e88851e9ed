/* A payment that confirms its hold, so that a customer who pays and then closes the page has a booking. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_deposit.h"

void pay_confirm_hold (struct service_call *call, struct payment *payment)
{
    struct reservation held;
    if (call->damaged || !payment->confirm || payment->state != PAY_STATE_AUTHORIZED || payment->has_step ||
        !reserve_load (call, &payment->about, &held))
        return;
    /* Deposits in other shards are checked there, which only reserve.Confirm can ask for. */
    if (held.stage != RESERVE_STAGE_HELD || held.hold_expires_ms <= call->time_ms || held.has_whole ||
        held.has_replaces || reserve_deposit_is_elsewhere (&held))
        return;
    if (!reserve_customer_has_paid (call, &held))
        return;
    struct reservation confirmed = held;
    if (!reserve_book_held (call, &held, &confirmed, &payment->payer) ||
        !payment_load (call, &payment->payment, payment))
        service_damage (call);
}
