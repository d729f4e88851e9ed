/* The reply to a change of a reservation. */
#include "node/services/base/rights.h"
#include "node/services/base/amount.h"
#include "node/services/booking/reserve/reserve.h"

#include "node/services/booking/reserve/reserve_warning.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/booking/stay/fee.h"
#include "node/services/messaging/events/events.h"

void reserve_answer (struct service_call *call, const struct reservation *reservation)
{
    reserve_answer_hold (call, reservation, false);
}

/* A desk learns from a write what reserve.Get would show it: its own total and fee, not those of other providers. The
 * caller of Create or Confirm has just acted on the whole. */
static void answer_own_share (
    struct service_call *call, const struct reservation *reservation, struct reserve_reply *reply)
{
    uint32_t method = call->method->number;
    if (method == METHOD_NUMBER_RESERVE_CREATE || method == METHOD_NUMBER_RESERVE_CONFIRM)
        return;
    struct reserve_part part = reserve_part (call, reservation, RIGHT_BOOKINGS);
    if (part.whole)
        return;
    struct reservation shown = *reservation;
    reserve_show_part (call, &shown, &part);
    reply->total_minor = shown.total_minor;
    reply->has_fee_minor = shown.has_fee_minor;
    reply->fee_minor = shown.fee_minor;
    reply->has_due_minor = shown.has_due_minor;
    reply->due_minor = shown.due_minor;
}

void reserve_answer_hold (struct service_call *call, const struct reservation *reservation, bool cut)
{
    struct reserve_reply reply = {
        .reservation = reservation->reservation,
        .state = reservation->state,
        .version = reservation->version,
        .has_total_minor = true,
        .total_minor = reservation->total_minor,
        .has_currency = true,
        .currency = reservation->currency,
        .has_hold_expires_ms = reservation->state == RESERVE_STATE_HELD,
        .hold_expires_ms = reservation->hold_expires_ms,
        .has_fee_minor = reservation->fee_minor > fee_of_charges (reservation),
        .fee_minor = amount_less (reservation->fee_minor, fee_of_charges (reservation)),
        .has_hold_cut = cut,
        .hold_cut = cut,
        .has_stage = reservation->has_stage,
        .stage = reservation->stage,
        .has_place =
            reservation->stage == RESERVE_STAGE_WAITING && (!reservation->has_wanted || call->rules >= RULES_5),
        .has_reference = true,
        .reference = reserve_reference (call, &reservation->reservation),
    };
    reply.has_due_minor = reserve_due (call, reservation, true, &reply.due_minor);
    reply.has_decimals = true;
    reply.decimals = offer_decimals (reservation->currency);
    answer_own_share (call, reservation, &reply);
    const char *warning = reserve_warning (call, reservation);
    reply.has_warning = warning != NULL;
    reply.warning = bytes_text (warning != NULL ? warning : "");
    reply.has_cursor = true;
    reply.cursor = events_behind (call);
    if (reply.has_place)
        reply.place = waiting_place (call, reservation);
    service_reply_ok (call, &reserve_reply_type, &reply);
}
