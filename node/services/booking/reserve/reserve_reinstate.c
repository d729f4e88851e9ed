/* reserve.Reinstate: the desk takes a cancellation back. The booking gets its items again at the prices and terms that
 * it had, and the cancellation fee is dropped. Refunds stay made, so the bill shows that amount as due again. */
#include "node/services/booking/reserve/reserve_reinstate.h"

#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/pricing/promotion.h"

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

    return true;
}

/* The basket's prices are not used. */
struct reserve_basket *reserve_reinstate_open (
    struct service_call *call, const struct reservation *cancelled, struct counter_plan *plan)
{
    struct reserve_basket *basket = service_zero (call, sizeof *basket);
    basket->customer = cancelled->customer;
    basket->reinstates = true;
    if (!may_reinstate (call, cancelled))
        return NULL;
    if (cancelled->items_count == 0)
        return basket;
    if (!reserve_basket_open (call, cancelled->items, cancelled->items_count, NULL, basket) ||
        !promotion_may_resume (call, cancelled))
        return NULL;
    if (!bytes_equal (cancelled->currency, bytes_of (basket->heads[0].currency, sizeof basket->heads[0].currency))) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "the offer has got another currency since the cancellation; make a new booking", "reservation");
        return NULL;
    }
    return PLANTED (UNCHECKED_REINSTATE) || reserve_basket_take (call, basket, plan, RESERVE_STATE_CONFIRMED, NULL)
               ? basket
               : NULL;
}

void reserve_reinstate_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct reserve_attend_request *request = call->request;
    struct reservation booked;
    (void) logged_body;
    if (!reserve_load (call, &request->reservation, &booked) || !booked.has_parts ||
        booked.state != RESERVE_STATE_CANCELLED)
        return;
    struct reserve_part part = reserve_part (call, &booked, RIGHT_BOOKINGS);
    if (!part.whole && part.items == 0 && booked.items_count > 0)
        return;
    prepare->kind = SERVICES_PREPARE_PARTS;
    prepare->whole = request->reservation;
}

/* Replaces its parts by those that the other shards have prepared. False after refusing. */
static bool take_parts (struct service_call *call, struct reservation *booked)
{
    struct reserve_shares shares;
    struct reserve_item *items;
    size_t count = reserve_deposit_all_items (call, booked, &items);
    if (booked->has_whole) {
        char whole[ID_TEXT_LEN + 1];
        id_format (&booked->whole, whole);
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "SEVERAL_SHARDS",
            service_text (call, "this is a part of booking ", whole, "; reinstate that one, or make a new booking",
                NULL, NULL, NULL),
            "reservation");
        return false;
    }
    if (!booked->has_parts)
        return true;
    booked->total_minor -= reserve_parts_total (booked);
    return reserve_parts_open_move (call, booked, true, items, count, &shares) &&
           reserve_parts_add (call, &shares, booked);
}

/* A no-show's table is on sale. */
static void restore_stages (struct service_call *call, struct reservation *booked, uint64_t *stages)
{
    reserve_stages_put (booked, stages);
    for (size_t i = 0; i < booked->items_count; i++) {
        const struct offer_head head = offer_head_of (call, &booked->items[i].offer);
        if (stages[i] == RESERVE_STAGE_NO_SHOW)
            booked->history[booked->history_count - 1].stage = stages[i];
        if (stages[i] == RESERVE_STAGE_NO_SHOW && calendar_bucket_s (&head) > 0 && seating_is_table (&head))
            reserve_freed_add (call, booked, i, 0);
    }
}

/* If all items are in other shards, these know the caller's rights. False after refusing. */
static bool open_cancelled (struct service_call *call, const struct id *id, struct reservation *booked)
{
    struct reserve_part part;
    struct txn_votes votes;
    bool is_theirs =
        call->prepared.len > 0 && reserve_load (call, id, booked) && booked->items_count == 0 &&
        codec_decode (&txn_votes_type, call->prepared, CODEC_STRICT, call->arena, &votes, NULL) == STATUS_OK &&
        !bytes_equal (votes.refused.reason, BYTES_LITERAL ("NOT_YOURS"));
    return is_theirs || reserve_open_part (call, id, booked, &part);
}

bool reserve_reinstate (struct service_call *call, struct reservation *booked, uint64_t *stages)
{
    const struct reserve_attend_request *request = call->request;
    if (!reserve_check_attend (call) || !open_cancelled (call, &request->reservation, booked) ||
        !reserve_has_version (call, booked, request->has_version, request->version) || !may_reinstate (call, booked) ||
        !take_parts (call, booked))
        return false;
    struct counter_plan *plan = counter_plan_new (call, &booked->customer);
    if (reserve_reinstate_open (call, booked, plan) == NULL ||
        (!PLANTED (UNCHECKED_REINSTATE) && !reserve_units_check (call, booked)))
        return false;
    stay_reinstate (call, booked, stages != NULL);
    joint_forget_answers (call, booked, booked);
    reserve_enter (call, booked, RESERVE_STATE_CONFIRMED, &call->principal.id);
    if (stages != NULL)
        restore_stages (call, booked, stages);
    reserve_price_follow_tax (call, booked);
    reserve_store (call, booked);
    return true;
}
