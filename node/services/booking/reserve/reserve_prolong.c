/* reserve.Prolong: a hold lasts longer, but never more than twice as long as its strictest offer holds at most. */
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "schemas/runtime/assert.h"

/* How long the offers of a hold allow it. False on damage. */
static bool read_limits (struct service_call *call, const struct reservation *held, struct hold_limits *limits)
{
    *limits = HOLD_LIMITS_NONE;
    for (size_t i = 0; i < held->items_count; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &held->items[i].offer, &head)) {
            service_damage (call); /* offers are never deleted */
            return false;
        }
        hold_limit (limits, &head);
    }
    reserve_parts_limit (limits, held->parts, held->parts_count);
    return true;
}

static uint64_t earlier (uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static void hold_until (struct service_call *call, struct reservation *held, uint64_t until_ms)
{
    until_ms = hold_whole_deadline (call, held, until_ms);
    if (until_ms <= held->hold_expires_ms)
        return;
    hold_remove (call, held);
    held->hold_expires_ms = until_ms;
    reserve_enter (call, held, RESERVE_STATE_HELD, &call->principal.id);
    reserve_store (call, held);
    hold_add (call, held);
}

void reserve_hold_on (struct service_call *call, struct reservation *held, uint64_t more_ms)
{
    struct hold_limits limits;
    if (read_limits (call, held, &limits))
        hold_until (call, held, earlier (call->time_ms, held->created_ms + limits.most_ms) + more_ms);
}

void reserve_prolong_apply (struct service_call *call)
{
    const struct reserve_prolong_request *request = call->request;
    struct reservation held;
    struct hold_limits limits;
    if (!reserve_open_hold (call, &request->reservation, &held) ||
        !reserve_has_version (call, &held, request->has_version, request->version) ||
        !read_limits (call, &held, &limits))
        return;
    uint64_t asked_ms = call->time_ms + (request->has_hold_ttl_ms ? request->hold_ttl_ms : limits.usual_ms);
    uint64_t most_ms = earlier (call->time_ms + limits.most_ms, held.created_ms + 2 * limits.most_ms);
    hold_until (call, &held, earlier (asked_ms, most_ms));
    maitre_assert (held.hold_expires_ms > call->time_ms);
    reserve_answer_hold (call, &held, asked_ms > held.hold_expires_ms);
}
