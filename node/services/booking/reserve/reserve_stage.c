/* How far a reservation is, finer than its state: of the whole, and of each item where several providers are not equally far. */
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_parts.h"

#include "node/services/inventory/stock/calendar.h"
#include "schemas/runtime/assert.h"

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

static uint64_t seconds_between (const struct offer_head *a_head, const struct reserve_item *a,
    const struct offer_head *b_head, const struct reserve_item *b)
{
    return amount_max (
        amount_less (calendar_start_s (a_head, a->first) + 1, calendar_start_s (b_head, reserve_item_end (b))),
        amount_less (calendar_start_s (b_head, b->first) + 1, calendar_start_s (a_head, reserve_item_end (a))));
}

void reserve_stages_keep (struct service_call *call, const struct reservation *before, struct reservation *after)
{
    if (before->state != RESERVE_STATE_CONFIRMED || (before->stage == RESERVE_STAGE_CONFIRMED && !before->has_stages))
        return;
    uint64_t *stages = service_alloc (call, after->items_count * sizeof *stages);
    for (size_t i = 0; i < after->items_count; i++) {
        struct offer_head head = offer_head_of (call, &after->items[i].offer);
        uint64_t nearest = UINT64_MAX;
        bool is_later = reserve_is_early (call, &after->items[i], &head, RESERVE_STAGE_CHECKED_IN) &&
                        !reserve_continues_stay (call, after, i, RESERVE_STAGE_CHECKED_IN);
        stages[i] = RESERVE_STAGE_CONFIRMED;
        for (size_t k = 0; k < before->items_count; k++) {
            struct offer_head had = offer_head_of (call, &before->items[k].offer);
            bool reopens = reserve_stage_is_over (reserve_item_stage (before, k)) &&
                           reserve_find_unextended (before, after, i) != k;
            bool is_other = reserve_item_number (before->items, k) != reserve_item_number (after->items, i);
            uint64_t distance = seconds_between (&head, &after->items[i], &had, &before->items[k]);
            if (is_later && distance > 1) /* a separate later stay has its own check-in */
                continue;
            distance = 2 * (2 * (2 * distance + reopens) + is_other) + !id_equal (&head.offer, &had.offer);
            if (id_equal (&head.provider, &had.provider) && distance < nearest) {
                nearest = distance;
                stages[i] = reserve_item_stage (before, k);
            }
        }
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
        message =
            "the guest has checked out; the provider can shorten the stay, correct its prices, or undo the check-out";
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

/* The refusal names the earliest stage that stands in the way, whatever the order of the items and their shards. */
bool reserve_may_cancel (struct service_call *call, const struct reservation *booked)
{
    uint64_t earliest = UINT64_MAX;
    for (size_t i = 0; i < booked->items_count; i++) {
        enum reserve_stage stage = reserve_item_stage (booked, i);
        if (stage != RESERVE_STAGE_CONFIRMED && stage < earliest &&
            (stage != RESERVE_STAGE_NO_SHOW || !reserve_has_right (call, &booked->items[i], 1, RIGHT_BOOKINGS)))
            earliest = stage;
    }
    for (size_t i = 0; booked->has_parts && i < booked->parts_count; i++)
        for (size_t k = 0; k < booked->parts[i].stages_count; k++)
            if (booked->parts[i].stages[k] != RESERVE_STAGE_CONFIRMED && booked->parts[i].stages[k] < earliest)
                earliest = booked->parts[i].stages[k];
    if (earliest != UINT64_MAX)
        reserve_refuse_stage (call, booked, (enum reserve_stage) earliest);
    return earliest == UINT64_MAX;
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

void reserve_refuse_state (struct service_call *call, const struct reservation *reservation)
{
    maitre_assert (reservation->state >= RESERVE_STATE_HELD);
    maitre_assert (reservation->state <= RESERVE_STATE_CANCELLED);
    if (reservation->stage != reservation->state) {
        reserve_refuse_stage (call, reservation, (enum reserve_stage) reservation->stage);
        return;
    }
    struct refusal refusal = {
        .has_state = true,
        .state = reservation->state,
        .has_version = true,
        .version = reservation->version,
    };
    const char *reason = "NOT_CONFIRMED";
    const char *message = "it is only held; confirm it first, or release it";
    switch ((enum reserve_state) reservation->state) {
    case RESERVE_STATE_HELD:
        break;
    case RESERVE_STATE_CONFIRMED:
        reason = "ALREADY_CONFIRMED";
        message = "it is confirmed already; cancel it to give it back";
        break;
    case RESERVE_STATE_RELEASED:
        reason = "RELEASED";
        message = "it was released; create a new reservation";
        break;
    case RESERVE_STATE_EXPIRED:
        reason = "EXPIRED";
        message = "the hold ran out before it was confirmed; create a new reservation";
        break;
    case RESERVE_STATE_CANCELLED:
        reason = "CANCELLED";
        message = "it was cancelled; create a new reservation";
        break;
    }
    service_refuse (call, STATUS_FAILED_PRECONDITION, reason, message, &refusal);
}

bool reserve_parts_ahead (struct service_call *call, const struct reservation *booked)
{
    for (size_t i = 0; booked->has_parts && i < booked->parts_count; i++)
        for (size_t k = 0; k < booked->parts[i].stages_count; k++) {
            enum reserve_stage stage = (enum reserve_stage) booked->parts[i].stages[k];
            if (stage == RESERVE_STAGE_CONFIRMED)
                continue;
            reserve_refuse_stage (call, booked, stage);
            return false;
        }
    return true;
}
