#include "node/services/booking/stay/stay_upgrade.h"

#define POLICY_LEVELS_MAX 2 /* what earlier moves left due, and the fee */

/* ---- fees */

static void add_old_fee (struct service_call *call, const struct reservation *old, struct reservation_fee fee,
    struct reservation *reservation)
{
    uint64_t all = fee.fee_minor, for_moves = old->state == RESERVE_STATE_CANCELLED ? 0 : all;
    for (size_t i = 0; i < old->move_fees_count; i++)
        if (id_equal (&old->move_fees[i].to, &fee.to))
            for_moves = amount_min (all, old->move_fees[i].fee_minor);
    fee_add (call, reservation,
        (struct reservation_fee){.to = fee.to, .cause = FEE_CAUSE_CHANGE, .fee_minor = for_moves + fee.waived_minor});
    (void) fee_waive (call, reservation, &fee.to, FEE_CAUSE_CHANGE, fee.waived_minor);
    fee_add (call, reservation,
        (struct reservation_fee){.to = fee.to, .cause = FEE_CAUSE_CANCELLATION, .fee_minor = all - for_moves});
}

static void upgrade_fees (struct service_call *call, struct reservation *reservation)
{
    const struct reservation old = *reservation;
    reservation->has_fees = reservation->has_move_fees = false;
    reservation->fees_count = reservation->move_fees_count = 0;
    for (size_t i = 0; i < old.fees_count; i++)
        add_old_fee (call, &old, old.fees[i], reservation);
    uint64_t rest = amount_less (old.fee_minor, fee_of (&old, NULL)); /* cluster version 1 named no recipient */
    if (rest > 0 && old.items_count > 0)
        add_old_fee (call, &old,
            (struct reservation_fee){.to = offer_head_of (call, &old.items[0].offer).provider, .fee_minor = rest},
            reservation);
}

/* ---- terms */

static const struct sold_terms *find_terms (const struct reservation *old, const struct sold_stay *sold)
{
    for (size_t i = 0; i < old->sold_terms_count; i++)
        if (id_equal (&old->sold_terms[i].offer, &sold->offer) &&
            bytes_equal (old->sold_terms[i].rate_plan, sold->rate_plan))
            return &old->sold_terms[i];
    return NULL;
}

/* Before cluster version 3, a reservation had its offer's present policy. */
static bool find_policy (
    struct service_call *call, const struct reservation *old, const struct id *offer, struct reserve_terms *policy)
{
    if (!old->has_terms) {
        struct offer_head head = offer_head_of (call, offer);
        return stay_policy_of (&head, old->created_ms, policy);
    }
    for (size_t i = 0; i < old->terms_count; i++) {
        *policy = old->terms[i];
        if (id_equal (&policy->offer, offer))
            return true;
    }
    return false;
}

/* Levels and no-show fees were stored for all items of an offer and rate plan, so these stay one stay until they change. */
static void take_terms (struct service_call *call, struct reservation *reservation)
{
    uint32_t taken = 0;
    size_t count = 0;
    stay_divide (call, NULL, reservation);
    for (size_t i = 0; i < reservation->stays_count; i++) {
        struct sold_stay sold = reservation->stays[i];
        const struct sold_terms *terms = find_terms (reservation, &sold);
        if (terms != NULL) {
            uint32_t bit = UINT32_C (1) << (terms - reservation->sold_terms);
            if ((taken & bit) != 0 && (terms->levels_count > 0 || terms->has_no_show_fee_minor))
                continue;
            taken |= bit;
            sold.terms = terms->terms;
            sold.levels = terms->levels;
            sold.levels_count = terms->levels_count;
            sold.has_eased = sold.eased = terms->eased;
            sold.has_no_show_fee_minor = terms->has_no_show_fee_minor;
            sold.no_show_fee_minor = terms->no_show_fee_minor;
        }
        sold.has_policy = !sold.terms.has_cancellation && find_policy (call, reservation, &sold.offer, &sold.policy);
        if (sold.has_policy)
            sold.levels = service_alloc (call, POLICY_LEVELS_MAX * sizeof *sold.levels);
        reservation->has_stays = reservation->has_stays || terms != NULL || sold.has_policy;
        reservation->stays[count++] = sold;
    }
    reservation->stays_count = reservation->has_stays ? count : 0;
}

/* An offer's least fee takes the place of its earliest fees. */
static uint64_t share_of_least (const struct stay_list *list, size_t s)
{
    struct stay *stay = &list->stays[s];
    uint64_t left = stay->sold.policy.least_fee_minor, later = 0;
    for (size_t k = 0; k < list->count; k++) {
        const struct stay *other = &list->stays[k];
        if (!other->sold.has_policy || !id_equal (&other->sold.offer, &stay->sold.offer))
            continue;
        left = amount_less (left, k < s ? stay_level (other, 0) : 0);
        later += k > s ? stay_level (other, STAY_NEVER) : 0;
    }
    return amount_max (amount_min (left, stay_level (stay, STAY_NEVER)), amount_less (left, later));
}

static void date_policies (struct service_call *call, struct reservation *reservation)
{
    size_t mark = call->arena->used;
    const struct stay_list *list = stay_list_open (call, reservation);
    for (size_t s = 0; s < list->count; s++)
        if (list->stays[s].sold.has_policy)
            stay_set_levels (&list->stays[s], 0);
    for (size_t s = 0; s < list->count; s++) {
        struct sold_stay *sold = &reservation->stays[s], *dated = &list->stays[s].sold;
        if (!sold->has_policy)
            continue;
        stay_raise_levels (&list->stays[s], share_of_least (list, s));
        sold->policy.has_least_fee_minor = false;
        sold->has_final_ms = dated->has_final_ms;
        sold->final_ms = dated->final_ms;
        sold->levels_count = amount_min (dated->levels_count, POLICY_LEVELS_MAX);
        for (size_t i = 0; i < sold->levels_count; i++)
            sold->levels[i] = dated->levels[i];
    }
    call->arena->used = mark;
}

void stay_upgrade (struct service_call *call, struct reservation *reservation)
{
    if (reservation->has_fees ? !reservation->fees[0].has_cause : reservation->has_fee_minor)
        upgrade_fees (call, reservation);
    if (reservation->has_terms && reservation->terms_count == 0 && !reservation->has_sold_terms)
        return;
    take_terms (call, reservation);
    if (reservation->has_stays && (!reservation->has_terms || reservation->terms_count > 0))
        date_policies (call, reservation);
    reservation->has_terms = true;
    reservation->has_sold_terms = false;
    reservation->terms_count = reservation->sold_terms_count = 0;
}

bool reserve_load (struct service_call *call, const struct id *id, struct reservation *reservation)
{
    struct key key = key_entity (TABLE_RESERVATION, id);
    if (!service_load (call, &key, &reservation_type, reservation))
        return false;
    if ((reservation->has_stages && reservation->stages_count != reservation->items_count) ||
        reservation->prices_minor_count != reservation->items_count || reservation->history_count == 0) {
        service_damage (call);
        return false;
    }
    reserve_stage_follow (reservation); /* cluster version 1 had no stages */
    stay_upgrade (call, reservation);
    return true;
}

/* ---- fees for moves under cluster version 3 */

/* By how much the recorded nights cost less now; UINT64_MAX unless the booking has all of them. Sets what the guest
 * owes for their stays at least. */
static uint64_t shortfall (
    const struct stay_list *list, const struct offer_head *head, const struct change_fee *record, uint64_t *bound_minor)
{
    uint64_t price = 0;
    uint32_t items = 0;
    struct chains chains;
    for (const struct stay *stay = list->stays; stay < list->stays + list->count; stay++) {
        if (!stay_offers_are_alike (&stay->head, head) || stay->end <= record->first || stay->first >= record->end)
            continue;
        bool has_come =
            reserve_item_stage (list->reservation, (size_t) __builtin_ctz (stay->items)) == RESERVE_STAGE_CHECKED_IN;
        *bound_minor += has_come ? MINOR_UNITS_MAX : stay_cancel_fee (stay);
        items |= stay->items;
        price += stay_price (stay, stay->items, record->first, record->end);
    }
    chain_find (list->reservation->items, list->reservation->items_count, items, &chains);
    for (size_t i = 0; i <= chains.count; i++) { /* the rooms only become fewer where a chain ends */
        uint64_t night = i < chains.count ? chains.list[i].first + chains.list[i].count : record->first;
        if (night >= record->first && night < record->end && chain_units_in (&chains, night) < record->quantity)
            return UINT64_MAX;
    }
    return amount_less (record->price_minor, price);
}

void stay_upgrade_drop_used (struct service_call *call, const struct stay_list *cancelled, struct reservation *booked)
{
    if (!booked->has_change_fees)
        return;
    const struct stay_list *list = cancelled != NULL ? cancelled : stay_list_open (call, booked);
    booked->change_fees =
        service_clone (call, booked->change_fees, booked->change_fees_count, 0, sizeof *booked->change_fees);
    for (size_t i = 0; i < booked->change_fees_count; i++) {
        struct change_fee *record = &booked->change_fees[i];
        struct offer_head head = offer_head_of (call, &record->offer);
        uint64_t left = 0; /* of the fees from then, which have no VAT rate of their own */
        for (size_t k = 0; k < booked->fees_count; k++)
            left += id_equal (&booked->fees[k].to, &head.provider) && !booked->fees[k].has_tax_rate
                        ? booked->fees[k].fee_minor
                        : 0;
        uint64_t bound = 0,
                 dropped = amount_less (amount_min (record->fee_minor, left), shortfall (list, &head, record, &bound));
        if (bound < dropped)
            dropped = cancelled != NULL ? bound : 0;
        record->fee_minor -= fee_waive (call, booked, &head.provider, FEE_CAUSE_CHANGE, dropped);
    }
}

void reserve_put (struct service_call *call, const struct reservation *reservation)
{
    struct key key = key_entity (TABLE_RESERVATION, &reservation->reservation);
    service_store (call, &key, &reservation_type, reservation);
    /* A hold from before cluster version 3 was in no index, and is now stored like a newer one. */
    if (call->rules >= RULES_5 &&
        (reservation->state == RESERVE_STATE_HELD || reservation->stage == RESERVE_STAGE_WAITING)) {
        key = key_pair (TABLE_CUSTOMER_HOLD, &reservation->customer, &reservation->reservation);
        if (!service_exists (call, &key))
            service_mark (call, &key);
    }
}
