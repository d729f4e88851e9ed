/* What is left to pay for a reservation. */
#include "node/services/base/rights.h"
#include "node/services/base/rows.h"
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
        const unsigned rights =
            whole && id_equal (&call->principal.id, &reservation->customer) ? 0 : rights_of (call, &payees[i]);
        if ((rights & (RIGHT_BOOKINGS | RIGHT_MONEY)) == RIGHT_BOOKINGS)
            return false;
        if (!whole && (rights & (RIGHT_BOOKINGS | RIGHT_FOR_OTHERS)) == 0)
            continue;
        reserve_owes (call, reservation, &payees[i], &bill);
        *due_minor += bill_left_to_pay (call, &bill);
        call->arena->used = mark;
    }
    return true;
}

uint64_t reserve_refunding (struct service_call *call, const struct id *reservation, bool whole)
{
    const size_t mark = call->arena->used;
    uint64_t sum = 0;
    struct bills bills;
    (void) bills_load (call, reservation, &bills);
    for (struct bill *bill = bills.bills; bill < bills.bills + bills.bills_count; bill++) {
        bill_count (call, bill);
        sum += whole || rights_may (call, &bill->provider, RIGHT_MONEY) ? bill->refunding_minor : 0;
    }
    call->arena->used = mark;
    return sum;
}

void reserve_show_due (struct service_call *call, struct reservation *reservation, bool whole)
{
    uint64_t due_minor = 0;
    reservation->has_due_minor = reserve_due (call, reservation, whole, &due_minor);
    reservation->due_minor = due_minor;
    reservation->has_decimals = true;
    reservation->decimals = offer_decimals (reservation->currency);
}

static uint64_t due_for_orders (struct service_call *call, const struct id *party)
{
    uint64_t due_minor = 0;
    struct key at = {.len = 0};
    for (size_t mark = call->arena->used; rows_next (call->state, key_entity (TABLE_PARTY_ORDER, party), &at);
         call->arena->used = mark) {
        const struct id id = rows_last_id (&at);
        struct folio_booking booking;
        struct bill bill;
        if (!folio_load (call, &id, BILL_KIND_ORDER, &booking) ||
            !rights_may (call, &booking.order->provider, RIGHT_BOOKINGS))
            continue;
        order_owes (booking.order, &bill);
        due_minor += bill_left_to_pay (call, &bill);
    }
    return due_minor;
}

bool reserve_party_has_paid (struct service_call *call, const struct reservation *booked)
{
    uint64_t due_minor = 0;
    if (!reserve_due (call, booked, false, &due_minor))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "your role does not see what is paid; leave if_paid out", "if_paid");
    else if (due_minor > 0 || due_for_orders (call, &booked->reservation) > 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_PAID",
            "the booking or one of its party's orders has an amount due; take the payment first", "if_paid");
    return !call->answered;
}
