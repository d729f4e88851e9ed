/* How a hold or a booking ends: Confirm, Release, Cancel. */
#include "node/services/base/rights.h"
#include "node/services/base/trial/draft.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_change_request.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/booking/reserve/sale.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/messaging/events/events.h"
#include "schemas/runtime/assert.h"

/* ---- Confirm */

static void refuse_part (struct service_call *call)
{
    if (call->answered) /* with what is wrong with an item */
        return;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "NOT_A_PART",
        "the items to confirm are not a part of what is held; confirm less, or leave items out to confirm the whole",
        "items");
}

bool reserve_take_part (
    struct service_call *call, struct reservation *reservation, const struct reserve_item *items, size_t count)
{
    maitre_assert (reservation->state == RESERVE_STATE_HELD);
    maitre_assert (count <= RESERVATION_ITEMS_COUNT_MAX);
    struct reserve_bill *bill = reserve_bill_new (call, reservation);
    if (!reserve_bill_complete (bill, &items, count))
        return false;
    for (size_t i = 0; i < count; i++) {
        const struct reserve_item *item = &items[i];
        struct offer_head head;
        uint64_t added;
        if (!offer_head_load (call, &item->offer, &head) ||
            reserve_bill_add (bill, &head, item, &added) != RESERVE_BILL_FINE || added != UINT64_MAX ||
            !sale_has_room (call, item, &head))
            return false;
    }
    if (!reserve_bill_check (bill))
        return false;
    reservation->items = (struct reserve_item *) items;
    reservation->items_count = count;
    /* The customer has yet to accept what a provider answers to a request, so its terms need no easing. */
    bool is_answer = call->method != NULL && call->method->number == METHOD_NUMBER_RESERVE_DECIDE;
    return reserve_bill_change (bill, (struct stay_fees){.usual_terms = is_answer}, reservation);
}

/* False after refusing: what is left of a hold has to obey its offers' rules by itself. */
static bool is_for_sale (struct service_call *call, const struct reservation *held, const struct reservation *part)
{
    struct offer_head head;
    struct sale sale = {.kind = SALE_BOOKING,
        .customer = &held->customer,
        .head = &head,
        .items = part->items,
        .count = part->items_count,
        .old = held,
        .added = SALE_ADDS_NOTHING};
    for (; part->items != held->items && sale.index < sale.count; sale.index++)
        if (offer_head_load (call, &part->items[sale.index].offer, &head) && !sale_check (call, &sale))
            return false;
    return part->items == held->items || seating_pacing_check (call, part->items, part->items_count, held);
}

bool reserve_book_held (
    struct service_call *call, const struct reservation *held, struct reservation *confirmed, const struct id *actor)
{
    confirmed->state = RESERVE_STATE_CONFIRMED;
    struct counter_plan *plan = counter_plan_new (call, &held->customer);
    if (!reserve_plan_items (call, plan, held, -1) || !reserve_plan_items (call, plan, confirmed, 1) ||
        counter_plan_grows (plan))
        return false;
    maitre_assert (confirmed->prices_minor_count == confirmed->items_count);
    hold_remove (call, held);
    maitre_assert (held->state == RESERVE_STATE_HELD);
    confirmed->has_hold_expires_ms = confirmed->has_accepted_minor = false;
    reserve_enter (call, confirmed, RESERVE_STATE_CONFIRMED, actor);
    reserve_store (call, confirmed);
    reserve_parts_leave (call, held, confirmed);
    if (confirmed->items != held->items)
        reserve_index (
            call, &held->reservation, held->items, held->items_count, confirmed->items, confirmed->items_count);
    maitre_assert (confirmed->state == RESERVE_STATE_CONFIRMED);
    maitre_assert (!confirmed->has_hold_expires_ms);
    return true;
}

void reserve_confirm_held (struct service_call *call, const struct reservation *held, const struct reservation *wanted)
{
    struct reservation confirmed = *wanted;
    maitre_assert (!call->answered);
    if (confirmed.total_minor > held->total_minor) { /* by further guests or extras */
        refuse_part (call);
        return;
    }
    reserve_keep_note (call, held, &confirmed);
    if ((confirmed.items != held->items && !reserve_units_check (call, &confirmed)))
        return;
    if (reserve_book_held (call, held, &confirmed, &call->principal.id))
        reserve_answer (call, &confirmed);
    else if (!call->damaged)
        refuse_part (call);
}

/* Other shards keep what they have of it, or give back what is not wanted: they are asked, as when it is moved. */
void reserve_confirm_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct reserve_confirm_request *request = call->request;
    struct reservation held;
    (void) logged_body;
    if (request->when_paid || !reserve_load (call, &request->reservation, &held) || !held.has_parts ||
        held.state != RESERVE_STATE_HELD || !reserve_part (call, &held, RIGHT_BOOKINGS).whole ||
        !(request->has_items ? reserve_parts_within (&held, request->items, request->items_count)
                             : reserve_deposit_is_elsewhere (&held)))
        return;
    prepare->kind = SERVICES_PREPARE_PARTS;
    prepare->whole = request->reservation;
}

/* Of what is in several shards. */
static void confirm_spread (struct service_call *call, const struct reservation *held)
{
    const struct reserve_confirm_request *request = call->request;
    struct reservation confirmed = *held;
    struct reserve_shares shares;
    if (!reserve_parts_within (held, request->items, request->items_count)) {
        refuse_part (call);
        return;
    }
    if (!reserve_parts_open_move (call, held, true, request->items, request->items_count, &shares))
        return;
    if (!reserve_take_part (call, &confirmed, shares.items, shares.count)) {
        refuse_part (call);
        return;
    }
    if (!is_for_sale (call, held, &confirmed) || !reserve_parts_add (call, &shares, &confirmed) ||
        !reserve_joint_is_paid (call, &confirmed, shares.unpaid))
        return;
    reserve_keep_note (call, held, &confirmed);
    reserve_confirm_held (call, held, &confirmed);
}

/* All of a hold whose parts have deposits. Their shards have prepared them again, which they do only if these are paid. */
static void confirm_deposits (struct service_call *call, const struct reservation *held)
{
    struct reservation confirmed = *held;
    struct reserve_shares shares;
    struct reserve_item *items;
    size_t count = reserve_deposit_all_items (call, held, &items);
    confirmed.total_minor -= reserve_parts_total (held);
    if (reserve_parts_open_move (call, held, true, items, count, &shares) &&
        reserve_parts_add (call, &shares, &confirmed) && reserve_joint_is_paid (call, &confirmed, shares.unpaid))
        reserve_confirm_held (call, held, &confirmed);
}

/* reserve.Confirm with when_paid. */
static void accept_when_paid (struct service_call *call, struct reservation *held)
{
    if (!held->pay_later && reserve_deposit_is_elsewhere (held)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "deposits in other shards confirm only a request with pay_later; pay them, and then confirm", "when_paid");
        return;
    }
    if (reserve_deposits_are_paid (call, held)) {
        reserve_confirm_held (call, held, held);
        return;
    }
    if (!held->has_accepted_minor || held->accepted_minor != held->total_minor) {
        held->has_accepted_minor = true;
        held->accepted_minor = held->total_minor;
        reserve_store_update (call, held);
    }
    reserve_answer (call, held);
}

void reserve_confirm_apply (struct service_call *call)
{
    const struct reserve_confirm_request *request = call->request;
    struct reservation held;
    if (!reserve_open_hold (call, &request->reservation, &held) ||
        !reserve_has_version (call, &held, request->has_version, request->version))
        return;
    if (held.has_replaces) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "CHANGE_REQUEST",
            "this holds other dates for an existing booking; move that booking to them", "reservation");
        return;
    }
    if (request->when_paid) {
        if (request->has_items)
            service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
                "when_paid accepts the whole hold; leave the items out", "items");
        else
            accept_when_paid (call, &held);
        return;
    }
    if (request->has_items && held.has_parts) {
        confirm_spread (call, &held);
        reserve_parts_renumber (call, request->items, request->items_count, 0);
        return;
    }
    if (reserve_deposit_is_elsewhere (&held)) {
        confirm_deposits (call, &held);
        return;
    }
    struct reservation confirmed = held;
    if (request->has_items && !reserve_take_part (call, &confirmed, request->items, request->items_count))
        refuse_part (call);
    else if (is_for_sale (call, &held, &confirmed) && reserve_is_paid (call, &confirmed))
        reserve_confirm_held (call, &held, &confirmed);
}

/* ---- Release and Cancel */

void reserve_release_apply (struct service_call *call)
{
    const struct reserve_release_request *request = call->request;
    struct reservation reservation, mine, others;
    struct reserve_part part;
    if (!reserve_open_part (call, &request->reservation, &reservation, &part))
        return;
    bool waits = reservation.stage == RESERVE_STAGE_WAITING;
    if (reservation.state != RESERVE_STATE_HELD && !waits) {
        reserve_refuse_state (call, &reservation);
        return;
    }
    if (!reserve_has_version (call, &reservation, request->has_version, request->version))
        return;
    if (waits) {
        waiting_end (call, &reservation, &call->principal.id);
        reserve_answer (call, &reservation);
        return;
    }
    reserve_split (call, &reservation, &part, &mine, &others);
    bool leaves = others.items_count > 0 || others.has_parts;
    bool asked = reservation.stage == RESERVE_STAGE_REQUESTED || reservation.rest.stage == RESERVE_STAGE_REQUESTED;
    if ((request->has_reason && (!part.whole || joint_providers (call, &reservation).count == 1)) ||
        reserve_part_is_one_of_several (&reservation, &part))
        joint_answer (call, leaves && !asked ? &others : &reservation, &mine, ANSWER_KIND_WITHDREW, request->reason);
    if ((leaves || reservation.has_whole) && asked)
        reserve_give_back (call, &reservation, RESERVE_STAGE_DECLINED); /* who asks for all of it wants all of it */
    else if (leaves)
        reserve_withdraw (call, &reservation, &mine, &others);
    else
        reserve_give_back (call, &reservation, RESERVE_STAGE_RELEASED);
}

static enum service_row find_own_request (struct service_call *call, void *argument, const struct id *id)
{
    struct reservation *found = argument, asked;
    if (!reserve_load (call, id, &asked) || asked.state != RESERVE_STATE_HELD ||
        !id_equal (&asked.customer, &found->customer) || reserve_part (call, &asked, RIGHT_BOOKINGS).items == 0)
        return SERVICE_ROW_SKIPPED;
    found->reservation = *id;
    return SERVICE_ROW_FULL;
}

/* A provider that withdraws from a booking must not come back through an approval of other dates. */
static void leave_change_requests (struct service_call *call, const struct reservation *booked)
{
    struct key prefix = key_entity (TABLE_CHANGE_REQUEST, booked->has_whole ? &booked->whole : &booked->reservation);
    for (size_t i = 0, mark = call->arena->used; i < CHANGE_REQUESTS_ENDED_MAX; i++, call->arena->used = mark) {
        struct reservation found = {.customer = booked->customer};
        (void) service_list (call, &(struct service_page){.limit = 1}, &prefix, true, find_own_request, &found);
        if (id_is_zero (&found.reservation))
            return;
        (void) draft_run (call, METHOD_NUMBER_RESERVE_RELEASE, reserve_release_apply,
            &(struct reserve_release_request){.reservation = found.reservation});
    }
}

void reserve_cancel_apply (struct service_call *call)
{
    const struct reserve_cancel_request *request = call->request;
    struct reservation reservation, mine, others;
    struct reserve_part part;
    if (!reserve_open_part (call, &request->reservation, &reservation, &part))
        return;
    if (reservation.state != RESERVE_STATE_CONFIRMED) {
        reserve_refuse_state (call, &reservation);
        return;
    }
    if (!reserve_has_version (call, &reservation, request->has_version, request->version))
        return;
    reserve_split (call, &reservation, &part, &mine, &others);
    if (!PLANTED (CANCELLED_AFTER_CHECK_IN) && !reserve_may_cancel (call, &mine))
        return;
    const uint64_t *expected_fee = request->has_expected_fee_minor ? &request->expected_fee_minor : NULL;
    bool withdraws = others.items_count > 0 || others.has_parts;
    /* The last of several providers leaves like the others, with no fee but that of a no-show. */
    bool leaves = reserve_part_is_one_of_several (&reservation, &part);
    struct stay_fees fees = {.waived = request->waive_fee, .withdrawal = leaves && !request->guests_wish};
    struct reservation *after = withdraws ? &others : &reservation;
    if (!stay_cancel (call, &mine, fees, after) ||
        !reserve_parts_fee (call, &mine, FEE_CAUSE_CANCELLATION, fees.waived, after))
        return;
    stay_keep_charges (call, &mine, after);
    if ((request->has_reason && (!part.whole || joint_providers (call, &reservation).count == 1) &&
            !request->guests_wish) ||
        fees.withdrawal)
        joint_answer (call, after, &mine, ANSWER_KIND_WITHDREW, request->reason);
    if (!reserve_price_is_expected (call, &mine, after, true, NULL, expected_fee))
        return;
    if (!withdraws && id_equal (&call->principal.id, &reservation.customer))
        reserve_change_request_end_all (call, &reservation);
    if (fees.withdrawal && call->rules >= RULES_5)
        leave_change_requests (call, &reservation);
    if (withdraws)
        reserve_withdraw (call, &reservation, &mine, &others);
    else
        reserve_give_back (call, &reservation, RESERVE_STAGE_CANCELLED);
}
