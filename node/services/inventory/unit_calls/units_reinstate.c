/* reserve.Reinstate: the booking comes back, and its locked stays get their units again. */
#include "node/services/inventory/unit_calls/unit_calls.h"

#include "node/services/base/trial/draft.h"
#include "node/services/booking/reserve/reserve_reinstate.h"
#include "node/services/booking/reserve/reserve_units.h"

#define RESTORED_UNITS_MAX 16 /* each may need a search of the plan */

/* A stay whose unit has been taken meanwhile keeps the one that it has just been given. */
void units_restore_locked (struct service_call *call, const struct id *reservation)
{
    struct unit_assignment *locked = NULL;
    size_t count = reserve_units_take_locked (call, reservation, &locked), mark = call->arena->used;
    for (size_t i = 0; i < count && i < RESTORED_UNITS_MAX && !call->damaged; i++, call->arena->used = mark)
        if (locked[i].units_count > 0)
            (void) draft_run (call, METHOD_NUMBER_UNITS_ASSIGN, units_assign_apply,
                &(struct units_assign_request){.reservation = *reservation,
                    .units = locked[i].units,
                    .units_count = locked[i].units_count,
                    .has_stay = true,
                    .stay = locked[i].stay});
}

void units_reinstate_apply (struct service_call *call)
{
    units_reinstate (call, NULL);
}

void units_reinstate (struct service_call *call, uint64_t *stages)
{
    struct reservation booked;
    if (!reserve_reinstate (call, &booked, stages))
        return;
    units_restore_locked (call, &booked.reservation);
    reserve_answer (call, &booked);
}
