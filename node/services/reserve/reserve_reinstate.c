/* reserve.Reinstate: the desk takes a cancellation back. The booking gets its items again at the prices and terms that
 * it had, and the cancellation fee is dropped. Refunds stay made, so the bill shows that amount as due again. */
#include "node/services/base/rights.h"
#include "node/services/pricing/promotion.h"
#include "node/services/reserve/reserve.h"
#include "node/services/reserve/reserve_units.h"

/* False after refusing. */
static bool may_reinstate (struct service_call *call, const struct reservation *cancelled)
{
    if (cancelled->state != RESERVE_STATE_CANCELLED) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_CANCELLED",
            "only a cancelled booking can be reinstated; check which booking is meant", "reservation");
        return false;
    }
    for (size_t i = 0; i < cancelled->items_count; i++) {
        if (reserve_has_right (call, &cancelled->items[i], 1, RIGHT_BOOKINGS))
            continue;
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only operators, and those who work for all providers in a booking, can reinstate it; ask them, or make a "
            "new booking",
            "reservation");
        return false;
    }
    /* The shards rely on a part that has ended never returning under the same id (txn.h). */
    if (cancelled->has_parts || cancelled->has_whole) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "SEVERAL_SHARDS",
            "this booking included providers on several shards, and cannot be reinstated; make a new booking",
            "reservation");
        return false;
    }
    return true;
}

void reserve_reinstate_apply (struct service_call *call)
{
    const struct reserve_attend_request *request = call->request;
    struct reservation booked;
    struct reserve_part part;
    if (!reserve_check_waiver (call) || !reserve_open_part (call, &request->reservation, &booked, &part) ||
        !reserve_has_version (call, &booked, request->has_version, request->version) || !may_reinstate (call, &booked))
        return;
    /* The items must be for sale as for a new booking by the desk. The basket's prices are not used. */
    struct reserve_basket *basket = service_zero (call, sizeof *basket);
    basket->customer = booked.customer;
    basket->reinstates = true;
    if (!reserve_basket_open (call, booked.items, booked.items_count, NULL, basket) ||
        !promotion_may_resume (call, &booked))
        return;
    if (!bytes_equal (booked.currency, bytes_of (basket->heads[0].currency, sizeof basket->heads[0].currency))) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "the offer has got another currency since the cancellation; make a new booking", "reservation");
        return;
    }
    struct counter_plan *plan = counter_plan_new (call, &booked.customer);
    if (!reserve_basket_take (call, basket, plan, RESERVE_STATE_CONFIRMED, NULL) ||
        !reserve_units_check (call, &booked))
        return;
    counter_plan_commit (plan);
    stay_reinstate (call, &booked);
    reserve_enter (call, &booked, RESERVE_STATE_CONFIRMED, &call->principal.id);
    reserve_store (call, &booked);
    reserve_answer (call, &booked);
}
