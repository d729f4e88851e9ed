/* What is left to pay for a reservation. */
#include "node/services/base/rights.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve.h"

static bool has_bills_elsewhere (struct service_call *call, const struct reservation *reservation)
{
    for (size_t i = 0; i < reservation->fees_count; i++)
        if (!service_is_local (call, &reservation->fees[i].to))
            return true;
    return reservation->has_parts;
}

bool reserve_due (struct service_call *call, const struct reservation *reservation, bool whole, uint64_t *due_minor)
{
    *due_minor = 0;
    if (call->method->number == METHOD_NUMBER_RESERVE_CREATE) { /* nothing can have been paid yet, in any shard */
        *due_minor = reservation->stage == RESERVE_STAGE_WAITING ? 0 : reservation->total_minor;
        return true;
    }
    if (whole && has_bills_elsewhere (call, reservation))
        return false;
    struct id payees[RESERVE_PAYEES_MAX];
    size_t mark = call->arena->used, count = reserve_payees (call, reservation, payees);
    for (size_t i = 0; i < count; i++) {
        struct bill bill;
        if (!whole && (rights_of (call, &payees[i]) & (RIGHT_BOOKINGS | RIGHT_FOR_OTHERS)) == 0)
            continue;
        reserve_owes (call, reservation, &payees[i], &bill);
        *due_minor += bill_left_to_pay (call, &bill);
        call->arena->used = mark;
    }
    return true;
}

void reserve_show_due (struct service_call *call, struct reservation *reservation, bool whole)
{
    uint64_t due_minor = 0;
    reservation->has_due_minor = reserve_due (call, reservation, whole, &due_minor);
    reservation->due_minor = due_minor;
    reservation->has_decimals = true;
    reservation->decimals = offer_decimals (reservation->currency);
}
