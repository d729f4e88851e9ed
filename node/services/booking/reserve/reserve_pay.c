/* Refuses a booking or a move for which too little was paid. Each of its providers is paid by itself. */
#include "node/services/base/rights.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "schemas/formats/money.h"

static const char *money_text (struct service_call *call, uint64_t minor, struct bytes currency)
{
    char code[4] = "";
    memcpy (code, currency.data, sizeof code - 1);
    return money_show (minor, code, service_alloc (call, MONEY_TEXT_SIZE));
}

/* Adds the new total and the fee of a move to its refusal, and returns them as text. A part of a booking does not know
 * them, and the desk of one of several providers may not see them. */
static const char *describe_move (struct service_call *call, const struct reservation *moved, struct refusal *refusal)
{
    struct reservation old;
    if (moved->has_whole || !reserve_load (call, &moved->reservation, &old) ||
        !reserve_part (call, &old, RIGHT_BOOKINGS).whole)
        return "";
    refusal->has_total_minor = refusal->has_fee_minor = true;
    refusal->total_minor = moved->total_minor;
    refusal->fee_minor = fee_since (&old, moved);
    return service_text (call, "the new total is ", money_text (call, moved->total_minor, moved->currency),
        ", and the fee for the change is ", money_text (call, refusal->fee_minor, moved->currency), "; ", NULL);
}

void reserve_unpaid_add (struct refusal *sum, const struct refusal *more)
{
    if (sum->due_minor == 0)
        *sum = *more;
    else if (bytes_equal (sum->currency, more->currency))
        sum->due_minor = amount_min (sum->due_minor + more->due_minor, MINOR_UNITS_MAX);
}

static bool check_paid (struct service_call *call, const struct reservation *reservation,
    const struct reserve_basket *basket, const struct refusal *elsewhere)
{
    if (!reserve_can_be_paid (call, reservation)) /* a place from the waiting list has the prices of that day */
        return false;
    struct refusal refusal = reserve_unpaid (call, reservation, basket);
    refusal.has_currency = true;
    refusal.currency = reservation->currency;
    if (elsewhere != NULL)
        reserve_unpaid_add (&refusal, elsewhere);
    else if (refusal.due_minor == 0)
        return true;
    const char *message =
        service_text (call, basket != NULL && elsewhere == NULL ? describe_move (call, reservation, &refusal) : "",
            money_text (call, refusal.due_minor, refusal.currency),
            basket != NULL ? " must be paid first; pay that amount for this booking, then move it again, or ask the "
                             "provider to move it"
                           : " must be paid before this is booked: hold it, pay that, then confirm it",
            NULL, NULL, NULL);
    service_refuse (call, STATUS_FAILED_PRECONDITION, "NOT_PAID", message, &refusal);
    return false;
}

bool reserve_is_paid (struct service_call *call, const struct reservation *reservation)
{
    return check_paid (call, reservation, NULL, NULL);
}

bool reserve_joint_is_paid (
    struct service_call *call, const struct reservation *reservation, const struct refusal *elsewhere)
{
    return check_paid (call, reservation, NULL, elsewhere);
}

bool reserve_move_is_paid (struct service_call *call, const struct reservation *moved,
    const struct reserve_basket *basket, const struct refusal *elsewhere)
{
    struct reserve_basket priced = *basket; /* guests and extras count as added too */
    for (size_t i = 0; i < priced.count; i++)
        priced.adds[i] = priced.adds[i] || reserve_bill_adds (basket->bill, i);
    return check_paid (call, moved, &priced, elsewhere);
}

bool reserve_deposit_may_cancel (
    struct service_call *call, const struct reservation *reservation, const struct payment *payment)
{
    uint32_t items = reserve_items_at (call, reservation, &payment->provider);
    if (reservation->state != RESERVE_STATE_HELD || reservation->history[0].stage != RESERVE_STAGE_REQUESTED ||
        items == 0 || payment->state != PAY_STATE_AUTHORIZED ||
        reserve_item_stage (reservation, (size_t) __builtin_ctz (items)) != RESERVE_STAGE_HELD ||
        !reserve_pays_first (call, reservation, &payment->provider))
        return true;
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
        "the provider has approved the request because of this payment; release the request to cancel both", "payment");
    return false;
}

bool reserve_deposit_check_part (struct service_call *call, const struct txn_prepare_request *request,
    const struct reservation *part, const struct reserve_basket *basket)
{
    if (request->hold)
        return !request->confirms || reserve_is_paid (call, part);
    return request->has_present ? reserve_move_is_paid (call, part, basket, NULL) : reserve_is_paid (call, part);
}
