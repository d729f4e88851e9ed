/* How far a reservation is, finer than its state: of the whole, and of each item where several providers are not equally far. */
#include "node/services/reserve/reserve.h"
#include "node/services/reserve/reserve_parts.h"
#include "node/services/base/rights.h"

#include "schemas/runtime/assert.h"

/* What old programs read in the place of a stage. */
static const uint8_t state_of[] = {
    [RESERVE_STAGE_HELD] = RESERVE_STATE_HELD,
    [RESERVE_STAGE_REQUESTED] = RESERVE_STATE_HELD,
    [RESERVE_STAGE_CONFIRMED] = RESERVE_STATE_CONFIRMED,
    [RESERVE_STAGE_CHECKED_IN] = RESERVE_STATE_CONFIRMED,
    [RESERVE_STAGE_COMPLETED] = RESERVE_STATE_CONFIRMED,
    [RESERVE_STAGE_NO_SHOW] = RESERVE_STATE_CONFIRMED,
    [RESERVE_STAGE_RELEASED] = RESERVE_STATE_RELEASED,
    [RESERVE_STAGE_DECLINED] = RESERVE_STATE_RELEASED,
    [RESERVE_STAGE_WAITING] = RESERVE_STATE_RELEASED,
    [RESERVE_STAGE_LEFT] = RESERVE_STATE_RELEASED,
    [RESERVE_STAGE_EXPIRED] = RESERVE_STATE_EXPIRED,
    [RESERVE_STAGE_CANCELLED] = RESERVE_STATE_CANCELLED,
};

/* A state is the stage of the same number. */
_Static_assert((int) RESERVE_STAGE_HELD == (int) RESERVE_STATE_HELD, "held");
_Static_assert((int) RESERVE_STAGE_CONFIRMED == (int) RESERVE_STATE_CONFIRMED, "confirmed");
_Static_assert((int) RESERVE_STAGE_RELEASED == (int) RESERVE_STATE_RELEASED, "released");
_Static_assert((int) RESERVE_STAGE_EXPIRED == (int) RESERVE_STATE_EXPIRED, "expired");
_Static_assert((int) RESERVE_STAGE_CANCELLED == (int) RESERVE_STATE_CANCELLED, "cancelled");

enum reserve_state reserve_state_of (uint64_t stage)
{
    maitre_assert (stage < sizeof state_of);
    return (enum reserve_state) state_of[stage];
}

void reserve_stage_follow (struct reservation *reservation)
{
    reservation->has_stage = true;
    if (reservation->state != RESERVE_STATE_CONFIRMED) {
        reservation->has_freed = false;
        reservation->freed_count = 0;
    }
    if (reserve_state_of (reservation->stage) == (enum reserve_state) reservation->state)
        return;
    reservation->stage = reservation->state;
    reservation->has_stages = false;
    reservation->stages_count = 0;
}

enum reserve_stage reserve_item_stage (const struct reservation *reservation, size_t i)
{
    maitre_assert (i < reservation->items_count);
    return (enum reserve_stage) (reservation->has_stages ? reservation->stages[i] : reservation->stage);
}

void reserve_stages_put (struct reservation *reservation, uint64_t *stages)
{
    if (reservation->items_count == 0) { /* all that is left is in other shards */
        reservation->has_stages = false;
        reservation->stages_count = 0;
        return;
    }
    bool same = true;
    for (size_t i = 1; i < reservation->items_count; i++)
        same = same && stages[i] == stages[0];
    bool held = reserve_state_of (stages[0]) == RESERVE_STATE_HELD;
    reservation->stage = same ? stages[0] : held ? RESERVE_STAGE_REQUESTED : RESERVE_STAGE_CONFIRMED;
    reservation->has_stages = !same;
    reservation->stages = same ? NULL : stages;
    reservation->stages_count = same ? 0 : reservation->items_count;
}

void reserve_stages_keep (
    struct service_call *call, const struct reservation *before, struct reservation *after, const struct id *providers)
{
    if (before->state != RESERVE_STATE_CONFIRMED || (before->stage == RESERVE_STAGE_CONFIRMED && !before->has_stages))
        return;
    uint64_t *stages = service_alloc (call, after->items_count * sizeof *stages);
    for (size_t i = 0; i < after->items_count; i++)
        stages[i] = RESERVE_STAGE_CONFIRMED;
    for (size_t old = 0; old < before->items_count; old++) {
        struct offer_head head;
        if (!offer_head_load (call, &before->items[old].offer, &head)) {
            service_damage (call); /* offers are never deleted */
            return;
        }
        for (size_t i = 0; i < after->items_count; i++)
            if (id_equal (&providers[i], &head.provider))
                stages[i] = reserve_item_stage (before, old);
    }
    reserve_stages_put (after, stages);
}

void reserve_refuse_stage (struct service_call *call, const struct reservation *reservation, enum reserve_stage stage)
{
    struct refusal refusal = {
        .has_state = true, .state = reservation->state, .has_version = true, .version = reservation->version};
    const char *reason = NULL, *message = NULL;
    switch (stage) {
    case RESERVE_STAGE_REQUESTED:
        reason = "REQUESTED";
        message = "the provider has not answered this request yet; wait for that, or release it";
        break;
    case RESERVE_STAGE_DECLINED:
        reason = "DECLINED";
        message = "the provider declined it; ask for another time, or another provider";
        break;
    case RESERVE_STAGE_CHECKED_IN:
        reason = "CHECKED_IN";
        message = "the guest has checked in; the provider can change the stay, or check the guest out";
        break;
    case RESERVE_STAGE_COMPLETED:
        reason = "COMPLETED";
        message = "the guest has checked out; the provider can shorten the stay, or undo the check-out";
        break;
    case RESERVE_STAGE_NO_SHOW:
        reason = "NO_SHOW";
        message = "the guest did not come; the provider can still check the guest in, shorten "
                  "or cancel the booking, or undo the no-show";
        break;
    case RESERVE_STAGE_WAITING:
        reason = "WAITING";
        message = "it is sold out and waits for a place; wait for that, or release it to leave the waiting list";
        break;
    case RESERVE_STAGE_LEFT:
        reason = "LEFT";
        message = "it has left the waiting list; create a new reservation";
        break;
    case RESERVE_STAGE_HELD:
    case RESERVE_STAGE_CONFIRMED:
    case RESERVE_STAGE_RELEASED:
    case RESERVE_STAGE_EXPIRED:
    case RESERVE_STAGE_CANCELLED:
        reserve_refuse_state (call, reservation);
        return;
    }
    service_refuse (call, STATUS_FAILED_PRECONDITION, reason, message, &refusal);
}

bool reserve_is_ahead (struct service_call *call, const struct reservation *booked)
{
    for (size_t i = 0; i < booked->items_count; i++) {
        enum reserve_stage stage = reserve_item_stage (booked, i);
        if (reserve_state_of (stage) != RESERVE_STATE_CONFIRMED || stage == RESERVE_STAGE_CONFIRMED)
            continue;
        reserve_refuse_stage (call, booked, stage);
        return false;
    }
    return reserve_parts_ahead (call, booked);
}

bool reserve_may_cancel (struct service_call *call, const struct reservation *booked)
{
    for (size_t i = 0; i < booked->items_count; i++) {
        enum reserve_stage stage = reserve_item_stage (booked, i);
        if (stage == RESERVE_STAGE_CONFIRMED ||
            (stage == RESERVE_STAGE_NO_SHOW && reserve_has_right (call, &booked->items[i], 1, RIGHT_BOOKINGS)))
            continue;
        reserve_refuse_stage (call, booked, stage);
        return false;
    }
    return reserve_parts_ahead (call, booked);
}

bool reserve_has_version (
    struct service_call *call, const struct reservation *reservation, bool has_version, uint64_t version)
{
    if (!has_version || version == reservation->version)
        return true;
    struct refusal refusal = {.has_field = true,
        .field = BYTES_LITERAL ("version"),
        .has_state = true,
        .state = reservation->state,
        .has_version = true,
        .version = reservation->version};
    service_refuse (call, STATUS_ABORTED, "STALE_VERSION",
        "the reservation has changed since you read it; read it again, then decide", &refusal);
    return false;
}
