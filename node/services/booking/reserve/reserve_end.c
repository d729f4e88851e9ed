/* Ends a reservation, or one provider's share of it. */
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/messaging/events/events.h"
#include "schemas/runtime/assert.h"

void reserve_end (
    struct service_call *call, struct reservation *reservation, enum reserve_stage stage, const struct id *actor)
{
    enum reserve_state state = reserve_state_of (stage);
    maitre_assert ((reservation->state == RESERVE_STATE_HELD && state == RESERVE_STATE_RELEASED) ||
                   (reservation->state == RESERVE_STATE_CONFIRMED && state == RESERVE_STATE_CANCELLED));
    if (reservation->state == RESERVE_STATE_HELD)
        hold_remove (call, reservation);
    reservation->stage = stage;
    reserve_enter (call, reservation, state, actor);
    reserve_store (call, reservation);
    maitre_assert (reservation->state == state);
}

void reserve_give_back (struct service_call *call, struct reservation *reservation, enum reserve_stage stage)
{
    reserve_end (call, reservation, stage, &call->principal.id);
    if (!call->damaged)
        reserve_answer (call, reservation);
}

/* One of several providers takes its own items out. The rest stays as it is, and the customer can read what is gone. */
void reserve_withdraw (struct service_call *call, const struct reservation *whole, const struct reservation *mine,
    const struct reservation *others)
{
    maitre_assert (mine->items_count >= 1);
    maitre_assert (others->items_count >= 1 || others->has_parts);
    struct reservation rest = *others;
    size_t before = whole->withdrawn_count, count = before + mine->items_count, dropped = 0;
    struct reserve_item *withdrawn = service_alloc (call, count * sizeof *withdrawn);
    if (before > 0)
        memcpy (withdrawn, whole->withdrawn, before * sizeof *withdrawn);
    memcpy (withdrawn + before, mine->items, mine->items_count * sizeof *withdrawn);
    if (count > RESERVATION_WITHDRAWN_COUNT_MAX)
        dropped = count - RESERVATION_WITHDRAWN_COUNT_MAX;
    rest.has_accepted_minor = false;
    rest.has_withdrawn = true;
    rest.withdrawn = withdrawn + dropped;
    rest.withdrawn_count = count - dropped;
    reserve_keep_note (call, whole, &rest);
    reserve_freed_keep (call, whole, &rest);
    stay_withdraw (call, mine, &rest);
    if (whole->state == RESERVE_STATE_HELD)
        hold_remove (call, whole);
    reserve_enter (call, &rest, (enum reserve_state) whole->state, &call->principal.id);
    reserve_store (call, &rest);
    reserve_index (call, &rest.reservation, whole->items, whole->items_count, rest.items, rest.items_count);
    if (whole->state == RESERVE_STATE_HELD)
        hold_add (call, &rest);
    /* To the caller his part has ended. */
    struct reserve_reply reply = {.reservation = rest.reservation,
        .state = whole->state == RESERVE_STATE_HELD ? RESERVE_STATE_RELEASED : RESERVE_STATE_CANCELLED,
        .version = rest.version};
    reply.has_cursor = true;
    reply.cursor = events_behind (call);
    service_reply_ok (call, &reserve_reply_type, &reply);
}
