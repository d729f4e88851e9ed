#include "node/services/booking/stay/stay_end.h"

#include "node/services/base/rights.h"
#include "node/services/booking/stay/stay_discount.h"
#include "node/services/booking/stay/stay_upgrade.h"
#include "schemas/runtime/assert.h"

static_assert (STAY_STEPS_MAX == (SALE_TERMS_CANCELLATION_COUNT_MAX + 1) * STAYS_MAX + 1, "all levels, and the end");

/* ---- cancelling */

void stay_refuse_closed (struct service_call *call, const struct id *offer, uint64_t bucket)
{
    service_refuse (call, STATUS_FAILED_PRECONDITION, "WINDOW", "it is too late to cancel this offer; ask the provider",
        &(struct refusal){.has_offer = true,
            .offer = *offer,
            .has_bucket = true,
            .bucket = amount_min (bucket, BUCKET_NUMBER_MAX),
            .has_state = true,
            .state = RESERVE_STATE_CONFIRMED});
}

static void charge (const struct stay *stay, enum fee_cause cause, uint64_t fee_minor, struct reservation *reservation)
{
    struct fee_rates rates = {0};
    stay_split_fee (stay, fee_minor, stay->is_no_show && !stay->sold.has_no_show_fee_minor, &rates);
    fee_post (stay->all->call, reservation, &stay->head.provider, cause, &rates);
}

/* Whether the fee would be higher without the amount of a promotion code. */
static bool has_lowered_fee (const struct stay *stay, uint64_t fee_minor)
{
    const struct stay_list *all = stay->all;
    bool is_discounted = false;
    for (size_t i = 0; all->reservation->promotion.discount.has_amount_minor && i < all->lines_count; i++)
        is_discounted =
            is_discounted || (all->lines[i].discount_minor > 0 && reserve_has_item (stay->items, all->lines[i].item));
    if (!is_discounted)
        return false;
    const struct stay_charge now = stay_charge_now (stay, 0);
    return fee_minor > 0 && (!now.flat || fee_minor >= stay->price_minor);
}

bool stay_cancel (
    struct service_call *call, const struct reservation *mine, struct stay_fees fees, struct reservation *after)
{
    const struct stay_list *list = stay_list_open (call, mine);
    for (const struct stay *stay = list->stays; stay < list->stays + list->count; stay++) {
        uint64_t fee = fees.withdrawal && !stay->is_no_show ? 0 : stay_cancel_fee (stay);
        bool closed = stay_closes_ms (stay) <= call->time_ms;
        if (fee == 0 && !closed)
            continue;
        bool is_desk = rights_may (call, &stay->head.provider, RIGHT_BOOKINGS);
        if (fees.waived &&
            (!fee_check_waiver (call, is_desk) ||
                (fee > 0 && !rights_check_waiter (call, &stay->head.provider, RIGHT_CORRECT, "waive_fee"))))
            return false;
        if (closed && !is_desk && !fees.withdrawal) {
            stay_refuse_closed (call, &stay->sold.offer, stay->first);
            return false;
        }
        /* Reinstating does not bring back a provider that has left the others. */
        bool leaves = reserve_items_at (call, after, &stay->head.provider) == 0;
        charge (stay, leaves ? FEE_CAUSE_CHANGE : FEE_CAUSE_CANCELLATION, fees.waived ? 0 : fee, after);
        if (call->rules >= RULES_5 && !leaves && !fees.waived && has_lowered_fee (stay, fee))
            after->promotion.has_spent = after->promotion.spent = true;
    }
    if (!fees.waived && !fees.withdrawal)
        stay_upgrade_drop_used (call, list, after);
    return !call->damaged;
}

/* The whole has added up the steps that were due by its clock, which are the earliest ones. */
void stay_cancel_part (struct service_call *call, struct reservation *part, uint64_t charged_minor)
{
    uint64_t left = amount_less (charged_minor, fee_charged (part, NULL)), shares[STAYS_MAX] = {0};
    if (left == 0)
        return;
    const struct stay_list *list = stay_list_open (call, part);
    for (uint64_t time_ms = 0, next_ms; left > 0 && time_ms != STAY_NEVER; time_ms = next_ms) {
        next_ms = STAY_NEVER;
        for (size_t s = 0; s < list->count; s++) {
            const struct sold_stay *sold = &list->stays[s].sold;
            uint64_t more = amount_min (left, stay_level (&list->stays[s], time_ms) - shares[s]);
            shares[s] += more;
            left -= more;
            for (size_t i = 0; i < sold->levels_count; i++)
                next_ms = sold->levels[i].from_ms > time_ms ? amount_min (next_ms, sold->levels[i].from_ms) : next_ms;
        }
    }
    shares[0] += left;
    for (size_t s = 0; s < list->count; s++)
        charge (&list->stays[s], FEE_CAUSE_CANCELLATION, shares[s], part);
}

static void forget_commitments (struct service_call *call, const struct id *provider, struct reservation *reservation)
{
    const struct commitment *all = reservation->commitments;
    size_t count = reservation->commitments_count;
    reservation->commitments = service_alloc (call, count * sizeof *all);
    reservation->commitments_count = 0;
    for (size_t i = 0; i < count; i++) {
        struct offer_head head = offer_head_of (call, &all[i].offer);
        if (!id_equal (&head.provider, provider))
            reservation->commitments[reservation->commitments_count++] = all[i];
    }
    reservation->has_commitments = reservation->commitments_count > 0;
}

static uint64_t change_fees (const struct reservation *reservation, const struct id *provider)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < reservation->fees_count; i++)
        if (reservation->fees[i].cause == FEE_CAUSE_CHANGE && id_equal (&reservation->fees[i].to, provider))
            sum += reservation->fees[i].fee_minor;
    return sum;
}

/* All these stays have left. A provider that has charged for them keeps their commitments, so that they can come back. */
static void commit_left (struct service_call *call, const struct stay_list *left, struct reservation *rest)
{
    const struct stay_list *after = stay_list_open (call, rest);
    for (size_t s = 0; s < left->count; s++) {
        struct commitment_change change = {.before = left, .after = after, .provider = left->stays[s].head.provider};
        size_t first = 0;
        while (!id_equal (&left->stays[first].head.provider, &change.provider))
            first++;
        if (first < s)
            continue;
        rest->commitments = service_clone (call, rest->commitments, rest->commitments_count,
            RESERVATION_COMMITMENTS_COUNT_MAX - rest->commitments_count, sizeof *rest->commitments);
        bool is_free = stay_cancel_fee (&left->stays[s]) > 0 &&
                       change_fees (rest, &change.provider) == change_fees (left->reservation, &change.provider);
        if (is_free || change_fees (rest, &change.provider) == 0 || !commitment_follow (&change, rest))
            forget_commitments (call, &change.provider, rest);
    }
}

void stay_vacate (struct service_call *call, struct reservation *part)
{
    struct service_call then = *call;
    then.time_ms = part->history[part->history_count - 1].at_ms;
    part->state = RESERVE_STATE_CONFIRMED;
    reserve_stage_follow (part);
    struct reservation booked = *part;
    if (part->history_count > 1 && part->history[part->history_count - 2].stage == RESERVE_STAGE_NO_SHOW)
        booked.stage = RESERVE_STAGE_NO_SHOW;
    const struct stay_list *before = stay_list_open (&then, &booked);
    part->items_count = part->prices_minor_count = part->rates_count = part->stays_count = part->lines_count = 0;
    part->has_rates = part->has_stays = false;
    part->total_minor = 0;
    part->lines = service_alloc (call, booked.lines_count * sizeof *part->lines);
    for (size_t i = 0; i < booked.lines_count; i++)
        if (booked.lines[i].kind == RESERVE_LINE_KIND_CHARGE)
            part->lines[part->lines_count++] = booked.lines[i];
    part->fees = service_clone (call, booked.fees, booked.fees_count, 0, sizeof *part->fees);
    for (size_t i = 0; i < part->fees_count; i++)
        if (part->fees[i].cause == FEE_CAUSE_CANCELLATION)
            part->fees[i].cause = FEE_CAUSE_CHANGE;
    commit_left (call, before, part);
    if (then.damaged)
        service_damage (call);
}

void stay_reinstate (struct service_call *call, struct reservation *booked, bool keeps_no_shows)
{
    for (size_t i = 0; i < booked->fees_count; i++)
        if (booked->fees[i].cause == FEE_CAUSE_CANCELLATION && booked->fees[i].fee_minor > 0 &&
            !PLANTED (LAW_8_FEE_OUTLIVES_REINSTATING))
            (void) fee_waive (call, booked, &booked->fees[i].to, FEE_CAUSE_CANCELLATION, UINT64_MAX);
    booked->promotion.has_spent = booked->promotion.spent = false;
    booked->stays = service_clone (call, booked->stays, booked->stays_count, 0, sizeof *booked->stays);
    for (size_t i = 0; i < booked->stays_count && !keeps_no_shows; i++)
        booked->stays[i].has_no_show_fee_minor = false;
}

/* ---- providers that leave */

void stay_keep_charges (struct service_call *call, const struct reservation *before, struct reservation *after)
{
    for (size_t i = 0; before->has_lines && i < before->lines_count; i++) {
        const struct reserve_line *line = &before->lines[i];
        if (line->kind != RESERVE_LINE_KIND_CHARGE)
            continue;
        struct offer_head head = offer_head_of (call, &line->offer);
        if (reserve_items_at (call, after, &head.provider) == 0)
            fee_add (call, after,
                (struct reservation_fee){.to = head.provider,
                    .fee_minor = (uint64_t) line->amount_minor,
                    .cause = FEE_CAUSE_CHARGE,
                    .has_tax_rate = true,
                    .tax_rate = line->tax_rate,
                    .name = line->name,
                    .number = call->rules >= RULES_5 ? line->number : 0,
                    .tip = line->tip,
                    .has_posted = call->rules >= RULES_6 && !line->has_sum,
                    .posted = {line->offer, line->first, line->quantity, line->posted_ms}});
    }
}

void stay_withdraw (struct service_call *call, const struct reservation *mine, struct reservation *rest)
{
    commit_left (call, stay_list_open (call, mine), rest);
    stay_list_store (stay_list_open (call, rest), rest);
}

/* ---- no-shows and waivers */

bool stay_may_attend (struct service_call *call, const struct reservation *booked, const uint64_t *stages)
{
    uint32_t absent = 0, changed = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        absent |= (uint32_t) (stages[i] == RESERVE_STAGE_NO_SHOW) << i;
        changed |= (uint32_t) (stages[i] != reserve_item_stage (booked, i)) << i;
    }
    const struct stay_list *list = absent != 0 ? stay_list_open (call, booked) : NULL;
    for (size_t s = 0; list != NULL && s < list->count; s++) {
        uint32_t items = list->stays[s].items;
        if ((items & changed) == 0 || (items & absent) == 0 || (items & ~absent) == 0)
            continue;
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "PARTLY_ABSENT",
            "rooms of one type and rate plan can only be a no-show together; remove the unused rooms with a move, or "
            "undo the no-show of all",
            "item");
        return false;
    }
    return true;
}

void stay_attend (struct service_call *call, struct reservation *booked, const uint64_t *stages, bool waive)
{
    if (!booked->has_stays && !waive)
        return;
    const struct stay_list *list = stay_list_open (call, booked);
    for (struct stay *stay = list->stays; stay < list->stays + list->count; stay++) {
        bool absent = stages[__builtin_ctz (stay->items)] == RESERVE_STAGE_NO_SHOW;
        if (absent && stay->is_no_show)
            continue;
        stay->sold.has_no_show_fee_minor = absent && (waive || stay->sold.terms.has_no_show);
        stay->sold.has_as_fee = stay->sold.as_fee = stay->sold.has_no_show_fee_minor && call->rules >= RULES_5;
        stay->sold.no_show_fee_minor = stay->sold.has_no_show_fee_minor && !waive
                                           ? stay_no_show_fee (stay) / (1 + PLANTED (LAW_4_NO_SHOW_IS_CHEAPER))
                                           : 0;
    }
    stay_list_store (list, booked);
}

/* The fee for a change by the desk has counted towards cancelling. Once it is waived, it no longer does. */
static void restore_levels (
    struct service_call *call, struct reservation *booked, const struct id *provider, uint64_t waived_minor)
{
    const struct stay_list *list = stay_list_open (call, booked);
    for (struct stay *stay = list->stays; stay < list->stays + list->count && waived_minor > 0; stay++) {
        if (!stay->sold.eased || stay->is_no_show || !id_equal (&stay->head.provider, provider))
            continue;
        struct stay full = *stay;
        struct stay_curve most = {0};
        stay_curve_add_levels (&most, stay, 1);
        stay_curve_add (&most, 0, (int64_t) waived_minor);
        stay_set_levels (&full, stay_cancel_fee (stay));
        (void) stay_limit_levels (&full, &most);
        waived_minor = amount_less (waived_minor + stay_level (stay, STAY_NEVER), stay_level (&full, STAY_NEVER));
        stay->sold.levels = full.sold.levels;
        stay->sold.levels_count = full.sold.levels_count;
    }
    stay_list_store (list, booked);
}

uint64_t stay_waive (
    struct service_call *call, struct reservation *booked, const struct id *provider, uint64_t most_minor)
{
    const struct stay_list *list = stay_list_open (call, booked);
    uint64_t left = most_minor;
    for (struct stay *stay = list->stays; stay < list->stays + list->count; stay++) {
        if (!stay->is_no_show || !stay->sold.has_no_show_fee_minor || !id_equal (&stay->head.provider, provider))
            continue;
        uint64_t fee = stay_cancel_fee (stay), waived = amount_min (fee, left);
        stay->sold.no_show_fee_minor = fee - waived;
        left -= waived;
    }
    stay_list_store (list, booked);
    left -= fee_waive (call, booked, provider, FEE_CAUSE_CANCELLATION, left);
    uint64_t for_changes = fee_waive (call, booked, provider, FEE_CAUSE_CHANGE, left);
    left -= for_changes;
    left -=
        fee_waive_unnumbered (call, booked, provider, most_minor <= MINOR_UNITS_MAX || left == most_minor ? left : 0);
    if (fee_of (booked, provider) == 0) { /* nights that come back have no fee to drop any more */
        struct commitment_change change = {
            .before = list, .after = list, .provider = *provider, .by_desk = true, .waiver = COMMITMENT_WAIVES_ALL};
        if (!booked->has_commitments || reserve_items_at (call, booked, provider) == 0 ||
            !commitment_follow (&change, booked))
            forget_commitments (call, provider, booked);
        else
            stay_discount_restore (&change, booked);
    }
    restore_levels (call, booked, provider, for_changes);
    if (booked->promotion.spent && fee_of (booked, &booked->promotion.provider) == 0)
        booked->promotion.has_spent = booked->promotion.spent = false;
    return most_minor - left;
}

/* ---- what the terms say */

size_t stay_steps (struct service_call *call, const struct reservation *booked, struct reserve_late *steps)
{
    size_t mark = call->arena->used, count = 0;
    const struct stay_list *list = stay_list_open (call, booked);
    struct stay_curve curve = {0};
    uint64_t closes_ms = STAY_NEVER;
    for (size_t s = 0; s < list->count; s++) {
        stay_curve_add_levels (&curve, &list->stays[s], 1);
        closes_ms = amount_min (closes_ms, stay_closes_ms (&list->stays[s]));
    }
    maitre_assert (curve.count < STAY_STEPS_MAX);
    for (size_t i = 0; i < curve.count; i++)
        if (curve.changes[i].by_minor > 0)
            steps[count++] = (struct reserve_late){
                .from_ms = curve.changes[i].from_ms, .fee_minor = (uint64_t) curve.changes[i].by_minor};
    if (closes_ms != STAY_NEVER)
        steps[count++] = (struct reserve_late){.from_ms = closes_ms};
    call->arena->used = mark;
    return count;
}

uint64_t stay_deposits (struct service_call *call, const struct reservation *booked, const struct id *provider)
{
    size_t mark = call->arena->used, at = 0;
    uint64_t sum = 0;
    while (at < booked->stays_count && !booked->stays[at].terms.has_deposit)
        at++;
    if (at == booked->stays_count)
        return 0;
    const struct stay_list *list = stay_list_open (call, booked);
    for (const struct stay *stay = list->stays; stay < list->stays + list->count; stay++)
        sum += provider == NULL || id_equal (&stay->head.provider, provider) ? stay_deposit (stay) : 0;
    call->arena->used = mark;
    return amount_min (sum, MINOR_UNITS_MAX);
}
