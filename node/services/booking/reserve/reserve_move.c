/* reserve.Move: other items in one step. The old ones count as free for the new ones, and stay when those do not fit. */
#include "node/services/base/rights.h"
#include "node/services/accounts/contact/contact.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_change_request.h"
#include "node/services/booking/reserve/reserve_charges.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "schemas/runtime/assert.h"

/* All items that there will be: the request's, and behind those of the other providers, which nobody but the customer moves. The desk of
 * a provider moves what is booked of it to what it sells itself. False after refusing. */
static bool gather (struct service_call *call, const struct reservation *old, const struct reserve_part *part,
    const struct reserve_item **items, size_t *count)
{
    const struct reserve_move_request *request = call->request;
    struct reservation mine, others;
    *items = request->items;
    *count = request->items_count;
    for (size_t i = 0; i < request->items_count && !part->whole; i++) {
        if (reserve_has_right (call, &request->items[i], 1, RIGHT_BOOKINGS))
            continue;
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "you may move a customer's booking to your own offers only; leave the others out", "items");
        return false;
    }
    reserve_split (call, old, part, &mine, &others);
    *count += others.items_count;
    if (*count + (part->whole && !old->has_whole ? 0 : joint_items_elsewhere (old)) > RESERVATION_ITEMS_COUNT_MAX &&
        *count > old->items_count) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "with the items of the other providers these are too many; leave some out", "items");
        return false;
    }
    if (others.items_count == 0)
        return true;
    struct reserve_item *all = service_alloc (call, *count * sizeof *all);
    memcpy (all, others.items, others.items_count * sizeof *all);
    memcpy (all + others.items_count, request->items, request->items_count * sizeof *all);
    *items = all;
    return true;
}

/* What one of several providers moves for its own reasons costs the customer nothing. False after refusing. */
static bool price (struct service_call *call, const struct reservation *old, const struct reserve_part *part,
    const struct reserve_shares *shares, const struct reserve_basket *basket, struct reservation *moved)
{
    const struct reserve_move_request *request = call->request;
    struct stay_fees fees = {.waived = request->waive_fee,
        .usual_terms = request->usual_terms,
        .withdrawal = (!request->guests_wish || PLANTED (LAW_6_WISH_IS_WITHDRAWAL)) &&
                      reserve_part_is_one_of_several (old, part)};
    if (!reserve_bill_change (basket->bill, fees, moved))
        return false;
    if (shares->unpaid != NULL) /* the parts are not prepared, and so have no price */
        return reserve_move_is_paid (call, moved, basket, shares->unpaid);
    if (old->state == RESERVE_STATE_CONFIRMED && part->whole &&
        !reserve_parts_move_fee (call, old, shares, fees.waived, moved))
        return false;
    moved->currency = shares->count > 0 ? bytes_of (basket->heads[0].currency, sizeof basket->heads[0].currency)
                                        : shares->parts[0].currency;
    if (bytes_equal (moved->currency, old->currency) || (!old->has_whole && !moved->has_fee_minor && !moved->has_debts))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
        old->has_whole ? "the rest of this booking is in another currency; choose an offer with the same one"
                       : "a fee is due in the booking's present currency; choose an offer with the same one, or cancel "
                         "and book again",
        "items");
    return false;
}

void reserve_move_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct reserve_move_request *request = call->request;
    struct reservation old;
    (void) logged_body;
    if (!reserve_load (call, &request->reservation, &old) || old.has_whole || old.state > RESERVE_STATE_CONFIRMED ||
        (old.stage != old.state && old.state != RESERVE_STATE_CONFIRMED) ||
        !reserve_part (call, &old, RIGHT_BOOKINGS).whole)
        return;
    if (reserve_parts_spread (call, request->items, request->items_count) ||
        (old.has_parts && !reserve_parts_many (call, request->items, request->items_count))) {
        prepare->kind = SERVICES_PREPARE_PARTS;
        prepare->whole = request->reservation;
    }
}

/* The provider's units among the items of this shard. */
static uint64_t units_at (struct service_call *call, const struct id *provider, const struct reserve_item *items,
    size_t count, struct reserve_item *found, size_t *found_count)
{
    uint64_t units = 0;
    *found_count = 0;
    for (size_t i = 0; i < count; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &items[i].offer, &head) || !id_equal (&head.provider, provider))
            continue;
        found[(*found_count)++] = items[i];
        units += (uint64_t) reserve_item_count (&items[i]) * reserve_item_quantity (&items[i]);
    }
    return units;
}

/* True when the request adds no night to what the provider of item i has in the booking. It may give some back, and after
 * a check-out it may only correct prices, guests and extras. */
static bool adds_nothing (struct service_call *call, const struct reservation *old, size_t i)
{
    const struct reserve_move_request *request = call->request;
    struct reserve_item items[RESERVATION_ITEMS_COUNT_MAX];
    struct offer_head head;
    size_t count;
    if (!offer_head_load (call, &old->items[i].offer, &head))
        return false;
    uint64_t had = units_at (call, &head.provider, old->items, old->items_count, items, &count);
    uint64_t kept = units_at (call, &head.provider, request->items, request->items_count, items, &count);
    return kept > 0 &&
           (kept < had || (reserve_item_stage (old, i) == RESERVE_STAGE_COMPLETED && call->rules >= RULES_5)) &&
           reserve_parts_within (old, items, count);
}

/* The units of the offer in that bucket whose stay is over. */
static uint64_t units_over (const struct reservation *old, const struct id *offer, uint64_t bucket)
{
    uint64_t units = 0;
    for (size_t k = 0; k < old->items_count; k++)
        units += reserve_stage_is_over (reserve_item_stage (old, k))
                     ? reserve_units_in (&old->items[k], 1, offer, bucket)
                     : 0;
    return units;
}

/* True when the request leaves item i as it is, and its provider has another stay that is not over. Only a stay beside
 * it explains other numbers of rooms on its nights. */
static bool changes_other_stay (struct service_call *call, const struct reservation *old, size_t i)
{
    const struct reserve_move_request *request = call->request;
    const struct reserve_item *item = &old->items[i];
    struct offer_head head = offer_head_of (call, &item->offer);
    uint32_t items = reserve_items_at (call, old, &head.provider);
    bool has_other = false, is_beside = false;
    for (size_t k = 0; k < old->items_count; k++) {
        bool is_other = reserve_has_item (items, k) && !reserve_stage_is_over (reserve_item_stage (old, k));
        has_other = has_other || is_other;
        is_beside = is_beside || (is_other && reserve_items_overlap (item, &old->items[k]));
    }
    for (size_t k = 0; k < request->items_count; k++)
        if (request->items[k].number == reserve_item_number (old->items, i) &&
            (request->items[k].first != item->first ||
                reserve_item_end (&request->items[k]) != reserve_item_end (item)))
            return false;
    for (uint64_t bucket = amount_less (item->first, 1); has_other && bucket <= reserve_item_end (item); bucket++) {
        uint64_t wanted = reserve_units_in (request->items, request->items_count, &item->offer, bucket);
        if (is_beside ? wanted < units_over (old, &item->offer, bucket)
                      : wanted != reserve_units_in (old->items, old->items_count, &item->offer, bucket))
            return false;
    }
    return has_other;
}

/* True when the request has items of the provider of item i, and it is too early to check in for any of them. */
static bool postpones (struct service_call *call, const struct reservation *old, size_t i)
{
    const struct reserve_move_request *request = call->request;
    struct reserve_item items[RESERVATION_ITEMS_COUNT_MAX];
    struct offer_head head;
    size_t count;
    if (!offer_head_load (call, &old->items[i].offer, &head))
        return false;
    (void) units_at (call, &head.provider, request->items, request->items_count, items, &count);
    for (size_t k = 0; k < count; k++)
        if (!offer_head_load (call, &items[k].offer, &head) ||
            !reserve_is_early (call, &items[k], &head, RESERVE_STAGE_CHECKED_IN))
            return false;
    return count > 0;
}

/* A request is answered first. After the check-in only the desk changes a stay, and once it is over only
 * shortens or corrects it. */
static bool may_move (struct service_call *call, const struct reservation *old, const struct reserve_part *part)
{
    struct reservation mine, others;
    if (old->stage == RESERVE_STAGE_REQUESTED) {
        reserve_refuse_stage (call, old, RESERVE_STAGE_REQUESTED);
        return false;
    }
    for (size_t i = 0; i < old->answers_count && part->whole; i++)
        if (old->answers[i].waives_fee || old->answers[i].deposit_later) {
            service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ANSWERED",
                "the provider's approval is for these items only; move the booking to them, or make a new request",
                "reservation");
            return false;
        }
    reserve_split (call, old, part, &mine, &others);
    for (size_t i = 0; i < mine.items_count; i++) {
        enum reserve_stage stage = reserve_item_stage (&mine, i);
        if (stage == RESERVE_STAGE_HELD || stage == RESERVE_STAGE_CONFIRMED)
            continue;
        if ((stage != RESERVE_STAGE_CHECKED_IN &&
                !(reserve_stage_is_over (stage) &&
                    (adds_nothing (call, &mine, i) || changes_other_stay (call, &mine, i)))) ||
            !reserve_has_right (call, &mine.items[i], 1, RIGHT_BOOKINGS)) {
            reserve_refuse_stage (call, &mine, stage);
            return false;
        }
        if (stage != RESERVE_STAGE_NO_SHOW && postpones (call, &mine, i)) {
            service_refuse_field (call, STATUS_FAILED_PRECONDITION,
                stage == RESERVE_STAGE_COMPLETED ? "COMPLETED" : "CHECKED_IN",
                "a stay that has begun cannot be moved wholly into the future; if the guest has not come, undo the "
                "check-in first",
                "items");
            return false;
        }
    }
    return reserve_parts_ahead (call, &mine);
}

/* A hold does not carry its time over to offers that allow less. A part ends with its whole. True if it was
 * shortened. */
static bool limit_hold (struct service_call *call, const struct reservation *old, const struct reserve_basket *basket,
    struct reservation *moved)
{
    struct hold_limits limits = HOLD_LIMITS_NONE;
    if (moved->state != RESERVE_STATE_HELD || moved->has_whole)
        return false;
    for (size_t i = 0; i < basket->count; i++)
        if (basket->adds[i])
            hold_limit (&limits, &basket->heads[i]);
    for (size_t i = 0; i < moved->parts_count; i++)
        if (!reserve_parts_within (old, moved->parts[i].items, moved->parts[i].items_count))
            reserve_parts_limit (&limits, &moved->parts[i], 1);
    const uint64_t end_ms = hold_whole_deadline (call, moved, moved->hold_expires_ms);
    return hold_shorten (call, moved,
        end_ms > call->time_ms && end_ms - call->time_ms < limits.most_ms ? end_ms - call->time_ms : limits.most_ms);
}

/* False after refusing an automatic move that the customer would have to agree to. */
static bool is_no_dearer (struct service_call *call, const struct reservation *old, const struct reservation *moved)
{
    if (!((const struct reserve_move_request *) call->request)->automatic ||
        moved->total_minor + fee_since (old, moved) <= old->total_minor)
        return true;
    service_refuse_field (call, STATUS_ABORTED, "PRICE_CHANGED",
        "this move costs more than the booking does now; let the customer confirm it", "automatic");
    return false;
}

/* added: how many items of other providers the sale has before those of the request. */
static void replace_items (struct service_call *call, size_t *added)
{
    const struct reserve_move_request *request = call->request;
    const struct reserve_item *items;
    size_t count;
    struct reservation old;
    struct reserve_part part;
    if (!reserve_open_part (call, &request->reservation, &old, &part))
        return;
    if (old.state != RESERVE_STATE_HELD && old.state != RESERVE_STATE_CONFIRMED) {
        reserve_refuse_state (call, &old);
        return;
    }
    if (!may_move (call, &old, &part) || !reserve_has_version (call, &old, request->has_version, request->version))
        return;
    struct reserve_shares shares;
    struct reserve_basket *basket = service_zero (call, sizeof *basket);
    basket->asks = false;
    basket->customer = old.customer;
    basket->promotion_code = request->promotion_code;
    basket->promotion_offer = request->items[0].offer;
    basket->withdrawn = old.withdrawn;
    basket->withdrawn_count = old.withdrawn_count;
    if (!gather (call, &old, &part, &items, &count))
        return;
    *added = count - request->items_count;
    if (!reserve_parts_open_move (call, &old, part.whole, items, count, &shares) ||
        !reserve_basket_open (call, shares.items, shares.count, &old, basket))
        return;
    shares.items = basket->items;
    if (old.state == RESERVE_STATE_HELD &&
        !reserve_may_hold (call, &old.customer, &old.reservation, shares.items, shares.count))
        return;
    struct reservation moved = old;
    moved.items = (struct reserve_item *) shares.items;
    moved.items_count = shares.count;
    moved.has_seated_early = false;
    reserve_stages_keep (call, &old, &moved);
    reserve_freed_keep (call, &old, &moved);
    struct counter_plan *plan = counter_plan_new (call, &old.customer);
    if (reserve_units_concern (call, &old))
        reserve_units_plan (call, plan, &moved);
    if (!reserve_plan_items (call, plan, &old, -1) || !reserve_freed_plan (call, plan, &moved, -1) ||
        (old.items_count + shares.count > 0 && !PLANTED (UNCHECKED_MOVE) &&
            !reserve_basket_take (call, basket, plan, (enum reserve_state) old.state, &old)))
        return;
    if (!reserve_parts_lack_nothing (call, &shares, &moved) || !price (call, &old, &part, &shares, basket, &moved) ||
        !reserve_parts_add (call, &shares, &moved))
        return;
    if ((request->has_unit && !reserve_units_check_choice (call, &moved)) ||
        (!PLANTED (UNCHECKED_MOVE) && !reserve_units_check (call, &moved)))
        return;
    if (!reserve_can_be_paid (call, &moved) || !is_no_dearer (call, &old, &moved) ||
        (old.state == RESERVE_STATE_CONFIRMED && !(request->as_if_paid && call->is_trial) &&
            !reserve_move_is_paid (call, &moved, basket, NULL)))
        return;
    for (size_t i = 0;
         old.state == RESERVE_STATE_CONFIRMED && moved.total_minor < old.total_minor && i < old.items_count; i++)
        if (!pricing_check_waiter (call, &old.items[i].offer, "items"))
            return;
    if (request->has_accepted_terms &&
        !contact_add_terms (call, request->accepted_terms, request->accepted_terms_count, &moved))
        return;
    bool cut = limit_hold (call, &old, basket, &moved);
    reserve_keep_note (call, &old, &moved);
    joint_forget_answers (call, &old, &moved);
    reserve_enter (call, &moved, (enum reserve_state) old.state, &call->principal.id);
    if (!reserve_price_is_expected (call, &old, &moved, part.whole,
            request->has_expected_total_minor ? &request->expected_total_minor : NULL,
            request->has_expected_fee_minor ? &request->expected_fee_minor : NULL))
        return;
    maitre_assert (moved.state == old.state);
    maitre_assert (moved.prices_minor_count == moved.items_count);
    maitre_assert (id_equal (&moved.reservation, &old.reservation));
    if (old.state == RESERVE_STATE_HELD)
        hold_remove (call, &old);
    reserve_store (call, &moved);
    reserve_parts_leave (call, &old, &moved);
    reserve_index (call, &old.reservation, old.items, old.items_count, moved.items, moved.items_count);
    if (old.state == RESERVE_STATE_HELD)
        hold_add (call, &moved);
    reserve_answer_hold (call, &moved, cut);
}

static void move (struct service_call *call)
{
    const struct reserve_move_request *request = call->request;
    size_t added = 0;
    replace_items (call, &added);
    reserve_parts_renumber (call, request->items, request->items_count, added);
}

static void move_with_room (struct service_call *call)
{
    reserve_charges_with_room (call, &((const struct reserve_move_request *) call->request)->reservation, move);
}

void reserve_move_apply (struct service_call *call)
{
    const struct reserve_move_request *request = call->request;
    const struct principal caller = call->principal;
    size_t mark = call->arena->used;
    struct reservation old;
    const bool exists = reserve_load (call, &request->reservation, &old);
    const struct id whole = exists && old.has_whole ? old.whole : request->reservation;
    if (request->automatic && !service_is_operator (call)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
            "only operators and maitre-worker move a booking automatically; leave automatic out", "automatic");
        return;
    }
    if (request->automatic && exists)
        call->principal = reserve_customer_principal (&old);
    call->arena->used = mark;
    reserve_change_request_run (call,
        &(struct change_request_move){whole, request->reservation, request->items, request->items_count},
        move_with_room);
    call->principal = caller;
}
