/* Loading a reservation for a caller who wants to change it. */
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve.h"

#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "schemas/runtime/assert.h"

bool reserve_open_part (
    struct service_call *call, const struct id *id, struct reservation *reservation, struct reserve_part *part)
{
    /* To a stranger a reservation that is not his looks like none: ids must not be worth guessing. */
    if (reserve_load (call, id, reservation) && !reserve_is_emptied (reservation))
        *part = reserve_part (call, reservation, RIGHT_BOOKINGS);
    else
        *part = (struct reserve_part){0};
    if (part->items == 0 && !part->whole) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_RESERVATION",
            "there is no such reservation of yours; check the id", "reservation");
        return false;
    }
    if (reservation->lent && reservation->state == RESERVE_STATE_HELD) {
        reserve_parts_doubt (call);
        return false;
    }
    if (reservation->has_whole)
        return reserve_parts_allow (call, reservation); /* its whole expires, and it follows */
    if (reservation->state == RESERVE_STATE_HELD && reservation->hold_expires_ms <= call->time_ms)
        hold_expire (call, reservation);
    maitre_assert (
        call->damaged || reservation->state != RESERVE_STATE_HELD || reservation->hold_expires_ms > call->time_ms);
    return true;
}

bool reserve_open_hold (struct service_call *call, const struct id *id, struct reservation *held)
{
    struct reserve_part part;
    if (!reserve_open_part (call, id, held, &part))
        return false;
    bool all = part.items == (UINT32_C (1) << held->items_count) - 1 && !held->has_parts;
    if ((!part.whole && !all) || held->has_whole) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "a booking of several providers is its customer's; you may release your part", "reservation");
        return false;
    }
    if (held->stage == RESERVE_STAGE_HELD ||
        (held->stage == RESERVE_STAGE_REQUESTED && PLANTED (REQUEST_CONFIRMS_ITSELF)))
        return true;
    reserve_refuse_state (call, held);
    return false;
}
