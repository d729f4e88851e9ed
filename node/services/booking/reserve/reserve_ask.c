/* Requests: whose answer is waited for, and what comes of it. Of several providers those are asked that want to approve one of the offers, or to be paid first;
 * where nobody does, that of the first item. All of it is held until the last one has approved, and over when one declines. */
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "schemas/runtime/assert.h"

bool reserve_is_asked (const struct reservation *request)
{
    for (size_t i = 0; i < request->items_count; i++)
        if (reserve_item_stage (request, i) == RESERVE_STAGE_REQUESTED)
            return true;
    for (size_t i = 0; i < request->parts_count && !PLANTED (REQUEST_HALF_APPROVED); i++)
        for (size_t k = 0; k < request->parts[i].stages_count; k++)
            if (request->parts[i].stages[k] == RESERVE_STAGE_REQUESTED)
                return true;
    return false;
}

void reserve_answers_put (struct reservation *request, uint64_t *stages)
{
    reserve_stages_put (request, stages);
    if (request->has_whole || request->stage == RESERVE_STAGE_REQUESTED || !reserve_is_asked (request))
        return;
    /* Nobody is asked here, but in another shard. */
    request->stage = RESERVE_STAGE_REQUESTED;
    request->has_stages = true;
    request->stages = stages;
    request->stages_count = request->items_count;
}

static bool approves (struct service_call *call, const struct reservation *request, const struct offer_head *heads,
    size_t count, const struct id *provider)
{
    for (size_t i = 0; i < count; i++)
        if (id_equal (&heads[i].provider, provider) &&
            (heads[i].approval ||
                (request->has_replaces && request->items[i].has_agreed_price_minor && call->rules >= RULES_5)))
            return true;
    return false;
}

void reserve_ask (struct service_call *call, const struct offer_head *heads, struct reservation *request)
{
    size_t count = request->items_count;
    uint64_t *stages = service_alloc (call, count * sizeof *stages);
    maitre_assert (count >= 1);
    for (size_t i = 0; i < count; i++)
        stages[i] = approves (call, request, heads, count, &heads[i].provider) ||
                            reserve_pays_first (call, request, &heads[i].provider)
                        ? RESERVE_STAGE_REQUESTED
                        : RESERVE_STAGE_HELD;
    reserve_answers_put (request, stages);
    if (request->has_whole || reserve_is_asked (request))
        return;
    for (size_t i = 0; i < count; i++)
        if (id_equal (&heads[i].provider, &heads[0].provider))
            stages[i] = RESERVE_STAGE_REQUESTED;
    reserve_answers_put (request, stages);
}

/* A changed price or a withdrawal needs the customer's consent, of which only the whole knows. */
static bool waits_for_deposits (const struct service_call *call, const struct reservation *held)
{
    if (held->has_accepted_minor)
        return held->accepted_minor == held->total_minor;
    return held->pay_later &&
           ((held->has_whole && call->rules >= RULES_6) || (!joint_has_offer (held) && !held->has_withdrawn));
}

void reserve_heard_payment (struct service_call *call, struct reservation *held, const struct id *actor)
{
    struct reservation booked = *held;
    if (held->has_replaces || held->state != RESERVE_STATE_HELD || !waits_for_deposits (call, held))
        return;
    if (held->has_whole) {
        reserve_store_update (call, held); /* which tells the whole */
    } else if (held->stage == RESERVE_STAGE_HELD && held->hold_expires_ms > call->time_ms &&
               reserve_deposits_are_paid (call, held)) {
        if (!reserve_book_held (call, held, &booked, actor))
            service_damage (call);
        reserve_parts_pass_on (call, &booked);
    }
}

bool reserve_await_customer (struct service_call *call, struct reservation *approved, const struct id *actor)
{
    if (!approved->has_replaces && !joint_has_offer (approved) &&
        (!approved->pay_later || reserve_deposits_are_paid (call, approved)))
        return false;
    hold_remove (call, approved);
    approved->hold_expires_ms =
        hold_whole_deadline (call, approved, approved->hold_expires_ms + (call->time_ms - approved->created_ms));
    approved->stage = RESERVE_STAGE_HELD;
    approved->has_stages = false;
    approved->stages_count = 0;
    reserve_enter (call, approved, RESERVE_STATE_HELD, actor);
    reserve_store (call, approved);
    hold_add (call, approved);
    return true;
}

/* ---- a part has answered: the others are to hear what comes of it */

void reserve_heard_answer (struct service_call *call, struct reservation *request, const struct id *actor)
{
    struct reservation booked = *request;
    maitre_assert (request->stage == RESERVE_STAGE_REQUESTED);
    if (request->hold_expires_ms <= call->time_ms) {
        hold_expire (call, request);
        reserve_parts_pass_on (call, request);
    } else if (reserve_is_asked (request)) {
        reserve_enter (call, request, RESERVE_STATE_HELD, actor);
        reserve_store (call, request);
    } else if (reserve_await_customer (call, &booked, actor) || reserve_book_held (call, request, &booked, actor)) {
        reserve_parts_pass_on (call, &booked);
    } else {
        service_damage (call); /* it has what it had */
    }
}

void reserve_heard_no (struct service_call *call, struct reservation *request, const struct id *actor)
{
    maitre_assert (request->stage == RESERVE_STAGE_REQUESTED);
    reserve_end (call, request, RESERVE_STAGE_DECLINED, actor);
    reserve_parts_pass_on (call, request);
}
