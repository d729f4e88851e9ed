/* A payment that confirms its hold, so that a customer who pays and then closes the page has a booking. */
#include "node/services/pay_calls/pay.h"

#include "node/services/reserve/reserve.h"
#include "node/services/reserve/reserve_deposit.h"

/* Unlike reserve_prepayment, this does not depend on the caller, who is an operator here. */
static bool has_paid_enough (struct service_call *call, const struct reservation *held)
{
    struct id payees[RESERVE_PAYEES_MAX];
    struct reservation booked = *held;
    booked.state = RESERVE_STATE_CONFIRMED;
    size_t count = reserve_payees (call, held, payees);
    for (size_t i = 0; i < count; i++) {
        struct bill bill;
        reserve_owes (call, &booked, &payees[i], &bill);
        uint64_t due_minor = reserve_has_prepaid_offer (call, held, &payees[i])
                                 ? bill_due (call, &held->reservation, &payees[i], bill.price_minor, bill.currency)
                                 : reserve_deposit_unpaid (call, held, &payees[i]);
        if (due_minor > 0)
            return false;
    }
    return true;
}

void pay_confirm_hold (struct service_call *call, struct payment *payment)
{
    struct reservation held;
    if (call->damaged || !payment->confirm || payment->state != PAY_STATE_AUTHORIZED || payment->has_step ||
        !reserve_load (call, &payment->about, &held))
        return;
    /* Deposits in other shards are checked there, which only reserve.Confirm can ask for. */
    if (held.stage != RESERVE_STAGE_HELD || held.hold_expires_ms <= call->time_ms || held.has_whole ||
        reserve_deposit_is_elsewhere (&held))
        return;
    if (held.total_minor > MINOR_UNITS_MAX || held.fee_minor > MINOR_UNITS_MAX - held.total_minor ||
        !has_paid_enough (call, &held))
        return;
    struct reservation confirmed = held;
    if (!reserve_book_held (call, &held, &confirmed, &payment->payer) ||
        !payment_load (call, &payment->payment, payment))
        service_damage (call);
}
