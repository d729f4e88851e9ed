/* txn.Prepare: takes units for a reservation that another shard decides; and how they are given back when it does not come about. */
#include "node/services/booking/txn/txn_part.h"

#include "node/services/actor.h"
#include "node/services/base/ids.h"
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve_change_request.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_reinstate.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/units/load.h"

static enum reserve_state state_of (const struct txn_prepare_request *request)
{
    return request->hold ? RESERVE_STATE_HELD : RESERVE_STATE_CONFIRMED;
}

/* The part that is to be moved, up to date. False after refusing; without one *present has no items. */
static bool open_present (
    struct service_call *call, const struct txn_prepare_request *request, struct reservation *present)
{
    if (request->has_present)
        txn_hear (call, &request->present);
    bool there = !call->damaged && reserve_load (call, &request->part, present);
    if (!there)
        *present = (struct reservation){0};
    if (present->stage == RESERVE_STAGE_WAITING && id_equal (&present->whole, &request->whole) && !request->has_present)
        return true;
    if (there && !request->has_present) {
        service_refuse_field (call, STATUS_ALREADY_EXISTS, "EXISTS",
            "a reservation with this id exists already; read it, or make a new id", "reservation");
        return false;
    }
    if (!request->has_present && !call->damaged && !ids_claim (call, &request->part, ID_KIND_RESERVATION))
        return false;
    bool has_ended = !there || present->state >= RESERVE_STATE_RELEASED;
    bool can_return = has_ended && present->followed <= request->present.version;
    bool can_move = !request->has_present || (there && present->state == state_of (request));
    if (request->reinstates || request->returns ? can_return : can_move)
        return !call->damaged;
    if (!call->damaged)
        reserve_parts_doubt (call); /* its provider has just taken it out, or the request is outdated */
    return false;
}

/* False after refusing what comes too late, or is for another booking. An earlier attempt gives way to this one. */
static bool is_newest (struct service_call *call, const struct txn_prepare_request *request)
{
    struct txn_prepared earlier;
    if (!txn_load (call, &request->part, &earlier))
        return !call->damaged;
    if (earlier.attempt > request->attempt || !id_equal (&earlier.part.whole, &request->whole)) {
        reserve_parts_doubt (call);
        return false;
    }
    if (!PLANTED (TXN_TAKEN_TWICE))
        txn_drop (call, &earlier);
    return !call->damaged;
}

static bool may_be_for (struct service_call *call, const struct txn_prepare_request *request)
{
    if (id_equal (&request->customer, &call->principal.id) || rights_is_machine (call) ||
        reserve_has_right (call, request->items, request->items_count, RIGHT_FOR_OTHERS))
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_FOR_OTHERS",
        "only staff, operators and API keys may book for another customer; leave customer out to book for yourself",
        "customer");
    return false;
}

/* False after refusing what a waiting list could never serve. This comes before SOLD_OUT, which lets the customer wait.
 * txn.Try will ask as the customer, without the rights of whoever made the entry. */
static bool can_be_served (
    struct service_call *call, const struct txn_prepare_request *request, const struct reserve_basket *basket)
{
    if (!request->has_waitlist_currency)
        return true;
    if (!bytes_equal (
            request->waitlist_currency, bytes_of (basket->heads[0].currency, sizeof basket->heads[0].currency))) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "the offers have different currencies; make one reservation for each", "items");
        return false;
    }
    for (size_t i = 0; i < basket->count; i++)
        if (basket->items[i].has_agreed_price_minor || basket->items[i].has_tax_exempt) {
            service_refuse_field (call, STATUS_FAILED_PRECONDITION, "SEVERAL_SHARDS",
                "on a waiting list, only items in the first item's shard can have an agreed price or exempt guests; "
                "put this item first, or set them once it is held",
                "items");
            return false;
        }
    return true;
}

/* As it will be once it is decided. False after refusing what a part has no room for. */
static bool make (struct service_call *call, const struct txn_prepare_request *request,
    const struct reserve_basket *basket, const struct reservation *present, struct txn_prepared *prepared)
{
    bool guest = rights_is_guest (call);
    struct reservation part = {.reservation = request->part,
        .state = state_of (request),
        .customer = request->customer,
        .created_ms = call->time_ms,
        .actor = call->principal.id,
        .has_guest = guest,
        .guest = guest,
        .has_pay_later = request->pay_later,
        .pay_later = request->pay_later,
        .has_replaces = request->has_replaces,
        .replaces = request->replaces,
        .has_whole = true,
        .whole = request->whole};
    *prepared = (struct txn_prepared){.attempt = request->attempt,
        .request_id = request->request_id,
        .has_reinstates = request->returns || basket->waited != NULL,
        .reinstates = request->returns || basket->waited != NULL,
        .since_ms = call->time_ms,
        .part = request->has_present ? *present : part};
    prepared->has_lender = call->approved != NULL && call->rules >= RULES_5;
    if (prepared->has_lender)
        prepared->lender = call->approved->reservation;
    prepared->part.items = (struct reserve_item *) basket->items;
    prepared->part.items_count = request->items_count;
    if (request->returns) {
        struct reservation absent = prepared->part;
        absent.items_count = 0;
        joint_forget_answers (call, &absent, &prepared->part);
    }
    prepared->part.currency = bytes_of (basket->heads[0].currency, sizeof basket->heads[0].currency);
    if (!request->has_present)
        reserve_bill_put (basket->bill, &prepared->part);
    else if (!reserve_bill_change (basket->bill, (struct stay_fees){.waived = request->waive_fee}, &prepared->part))
        return false;
    if (basket->asks) {
        reserve_ask (call, basket->heads, &prepared->part);
        prepared->part.has_stage = true;
    }
    if (prepared->part.rates_count <= RESERVATION_PART_RATES_COUNT_MAX &&
        prepared->part.lines_count <= RESERVATION_PART_LINES_COUNT_MAX)
        return (!request->has_present && basket->waited == NULL) || txn_growth (call, present, prepared);
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY_PRICES",
        "the items have more different prices than one reservation keeps; make several reservations", "items");
    return false;
}

/* All that it will have fits; now there has to be room for what it has beside that. The limit of a customer was looked at. */
static bool has_room (struct service_call *call, const struct txn_prepared *prepared)
{
    struct counter_shortage shortage;
    struct reservation taken = txn_taken (prepared);
    struct counter_plan *plan = counter_plan_new (call, &taken.customer);
    if (!reserve_plan_items (call, plan, &taken, 1))
        return false;
    if (taken.items_count > 0 && load_plan_stock (plan, &shortage) != COUNTER_FITS) {
        load_refuse (call, &shortage, NULL);
        return false;
    }
    return !call->damaged;
}

static void vote (struct service_call *call, const struct txn_prepared *prepared, struct txn_prepare_reply *reply)
{
    struct key key = key_entity (TABLE_PREPARED, &prepared->part.reservation);
    service_store (call, &key, &txn_prepared_type, prepared);
    const struct reservation taken = txn_taken (prepared);
    reserve_units_follow_prepared (call, &taken, false);
    service_reply_ok (call, &txn_prepare_reply_type, reply);
}

static void reinstate (
    struct service_call *call, const struct txn_prepare_request *request, struct reservation cancelled)
{
    struct txn_prepare_reply reply = {0};
    struct txn_prepared prepared = {.attempt = request->attempt,
        .request_id = request->request_id,
        .since_ms = call->time_ms,
        .part = cancelled,
        .has_taken = true,
        .taken = cancelled.items,
        .taken_count = cancelled.items_count,
        .has_reinstates = true,
        .reinstates = true};
    struct counter_plan *plan = counter_plan_new (call, &request->customer);
    const struct reserve_basket *basket = reserve_reinstate_open (call, &cancelled, plan);
    if (basket == NULL)
        return;
    if (cancelled.rates_count > RESERVATION_PART_RATES_COUNT_MAX || cancelled.items_count > request->items_count) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY_PRICES",
            "the items have more different prices than one reservation keeps; make several reservations",
            "reservation");
        return;
    }
    /* If its provider had just taken it out, only the whole has the fee. Both must drop the same sum. */
    stay_cancel_part (call, &prepared.part, request->present.fee_minor);
    stay_reinstate (call, &prepared.part, false);
    prepared.part.state = RESERVE_STATE_CONFIRMED;
    reserve_stage_follow (&prepared.part);
    reserve_price_follow_tax (call, &prepared.part);
    cancelled.items_count = 0;
    if (!reserve_units_check_prepared (call, &cancelled, &prepared.part))
        return;
    reserve_parts_describe (call, &prepared.part, basket->heads, request->attempt, &reply.part);
    vote (call, &prepared, &reply);
}

static void prepare (struct service_call *call)
{
    struct txn_prepare_request *request = service_clone (call, call->request, 1, 0, sizeof *request);
    struct reservation present;
    if (!txn_from_node (call) || !open_present (call, request, &present) || !is_newest (call, request))
        return;
    call->principal = actor_principal (&request->actor);
    call->order = &request->request_id;
    if (request->reinstates) {
        reinstate (call, request, present);
        return;
    }
    if (request->returns) {
        request->returns = request->has_present =
            present.items_count > 0; /* it may have left before it was decided here */
        if (request->returns) {
            stay_vacate (call, &present);
            present.stage = present.state = state_of (request);
        }
    }
    if (!rights_may_buy (call) || !may_be_for (call, request) ||
        (!request->has_present && !ids_check_customer (call, &request->customer, &request->part)))
        return;
    if (request->has_present && !reserve_is_ahead (call, &present))
        return;
    const struct reservation *old = request->has_present ? &present : NULL;
    const struct reservation waited = present;
    struct txn_prepared prepared;
    struct txn_prepare_reply reply = {0};
    struct reserve_basket *basket = service_zero (call, sizeof *basket);
    basket->asks = request->has_asks && request->asks;
    basket->customer = request->customer;
    basket->replaces = request->has_replaces && basket->asks ? &request->replaces : NULL;
    basket->withdrawn = request->withdrawn;
    basket->withdrawn_count = request->withdrawn_count;
    if (waited.stage == RESERVE_STAGE_WAITING) {
        basket->waited = &waited;
        present = (struct reservation){0};
    }
    struct counter_plan *plan = counter_plan_new (call, &request->customer);
    if (!reserve_basket_open (call, request->items, request->items_count, old, basket) ||
        !can_be_served (call, request, basket) ||
        (request->hold &&
            !reserve_may_hold (call, &request->customer, &request->part, request->items, request->items_count)) ||
        (old != NULL && !reserve_plan_items (call, plan, old, -1)) ||
        !reserve_basket_take (call, basket, plan, state_of (request), old) ||
        !make (call, request, basket, &present, &prepared) || !reserve_can_be_paid (call, &prepared.part) ||
        !reserve_units_check_prepared (call, &present, &prepared.part) ||
        (!(request->as_if_paid && call->is_trial) &&
            !reserve_deposit_check_part (call, request, &prepared.part, basket)) ||
        !has_room (call, &prepared))
        return;
    reserve_parts_describe (call, &prepared.part, basket->heads, request->attempt, &reply.part);
    if (request->has_answer_ms)
        reserve_parts_wait (basket->heads, request->answer_ms, &reply.part);
    uint64_t most_ms = hold_request_most_ms (basket->heads, basket->count);
    if (basket->asks && most_ms < reply.part.most_ms)
        reply.part.usual_ms = reply.part.most_ms = most_ms;
    reply.part.fee_minor = fee_since (&present, &prepared.part);
    reply.part.has_fee_minor = reply.part.fee_minor > 0;
    vote (call, &prepared, &reply);
}

void txn_prepare_apply (struct service_call *call)
{
    const struct txn_prepare_request *request = call->request;
    reserve_change_request_run (call,
        &(struct change_request_move){request->whole, request->part, request->items, request->items_count,
            request->has_present || request->has_replaces ? NULL : &request->customer},
        prepare);
}
