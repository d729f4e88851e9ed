#include "node/services/booking/stay/stay_change.h"

#include "node/services/base/rights.h"
#include "node/services/booking/stay/stay_discount.h"
#include "node/services/booking/stay/stay_upgrade.h"
#include "node/services/inventory/stock/calendar.h"
#include "schemas/runtime/merge.h"

static bool is_desk (const struct stay *stay)
{
    return rights_may (stay->all->call, &stay->head.provider, RIGHT_BOOKINGS);
}

static bool acts_for_guest (const struct stay *stay)
{
    return !id_equal (&stay->all->call->principal.id, &stay->all->reservation->customer) && is_desk (stay);
}

static bool is_at (const struct stay *stay, const struct id *provider)
{
    return id_equal (&stay->head.provider, provider);
}

static bool same_rate (const struct sold_stay *a, const struct sold_stay *b)
{
    return id_equal (&a->offer, &b->offer) && bytes_equal (a->rate_plan, b->rate_plan);
}

static uint64_t rooms_in (const struct reservation *reservation, const struct sold_stay *rate, uint64_t night)
{
    uint64_t rooms = 0;
    for (size_t i = 0; i < reservation->items_count; i++)
        rooms += stay_is_of (rate, &reservation->items[i])
                     ? reserve_units_in (&reservation->items[i], 1, &rate->offer, night)
                     : 0;
    return rooms;
}

/* The stay's first night on which the other reservation has fewer rooms at its rate; STAY_NEVER if there is none. */
static uint64_t first_lacking (const struct stay *stay, const struct reservation *other)
{
    const struct reservation *own = stay->all->reservation;
    uint64_t found = STAY_NEVER;
    for (size_t i = 0; i < own->items_count + other->items_count; i++) {
        uint64_t night =
            i < own->items_count ? own->items[i].first : reserve_item_end (&other->items[i - own->items_count]);
        if (night >= stay->first && night < stay->end &&
            rooms_in (own, &stay->sold, night) > rooms_in (other, &stay->sold, night))
            found = amount_min (found, night);
    }
    return found;
}

/* ---- which terms apply */

bool stay_offer_has_terms (const struct offer_head *head)
{
    struct reserve_terms policy;
    return (head->features & OFFER_HAS_TERMS) != 0 || stay_policy_of (head, 0, &policy);
}

static void take_present_terms (struct service_call *call, const struct offer_head *head, struct sold_stay *sold)
{
    struct cancel_step *steps = service_alloc (call, SALE_TERMS_CANCELLATION_COUNT_MAX * sizeof *steps);
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct offer offer = {0};
    if ((head->features & OFFER_HAS_TERMS) != 0 && !service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* a head stands for an offer */
        return;
    }
    const struct rate_plan *plan = pricing_find_plan (&offer, sold->rate_plan);
    sold->terms = offer.terms;
    if (plan != NULL)
        (void) merge_fields (&sale_terms_type, &sold->terms, &sale_terms_type, &plan->terms);
    for (size_t i = 0; i < sold->terms.cancellation_count; i++)
        steps[i] = sold->terms.cancellation[i];
    sold->terms.cancellation = steps;
    sold->has_policy = !sold->terms.has_cancellation && stay_policy_of (head, call->time_ms, &sold->policy);
    call->arena->used = mark;
}

/* The old stay whose terms pass to this one, or NULL. The desk changes no terms by moving a guest to another offer. */
static const struct stay *find_predecessor (
    const struct stay_list *before, const struct offer_head *head, const struct sold_stay *sold, bool usual_terms)
{
    const struct stay *found = NULL;
    for (size_t i = 0; before != NULL && i < before->count; i++) {
        const struct stay *old = &before->stays[i];
        if (same_rate (&old->sold, sold))
            return old;
        if (found == NULL && !usual_terms && bytes_equal (old->sold.rate_plan, sold->rate_plan) &&
            stay_offers_are_alike (&old->head, head) && acts_for_guest (old))
            found = old;
    }
    return found;
}

static struct stay_list *open_with_terms (
    struct service_call *call, const struct stay_list *before, bool usual_terms, struct reservation *reservation)
{
    stay_divide (call, before, reservation);
    for (size_t i = 0; i < reservation->stays_count; i++) {
        struct sold_stay *sold = &reservation->stays[i];
        struct offer_head head = offer_head_of (call, &sold->offer);
        const struct stay *old = find_predecessor (before, &head, sold, usual_terms);
        if (old == NULL) {
            take_present_terms (call, &head, sold);
            continue;
        }
        sold->terms = old->sold.terms;
        sold->has_policy = old->sold.has_policy;
        sold->policy = old->sold.policy;
    }
    return stay_list_open (call, reservation);
}

void stay_sell (struct service_call *call, struct reservation *reservation)
{
    struct stay_list *list = open_with_terms (call, NULL, false, reservation);
    for (size_t i = 0; i < list->count; i++)
        stay_set_levels (&list->stays[i], 0);
    stay_list_store (list, reservation);
}

/* ---- what a customer cannot give up */

static void mark_gaps (const struct reservation *reservation, uint32_t *joined)
{
    for (size_t k = 0; k < reservation->items_count; k++) {
        const struct sold_stay *sold = stay_of_item (reservation, k);
        for (size_t i = 0; sold->joined && i < reservation->items_count; i++)
            joined[k] |= (uint32_t) (stay_of_item (reservation, i) == sold) << i;
    }
}

static bool pays_for_stay (const struct stay_list *list, size_t i)
{
    for (const struct reserve_line *line = list->lines; line < list->lines + list->lines_count; line++)
        if (line->item == i && (line->per == EXTRA_BASIS_STAY || line->per == EXTRA_BASIS_PERSON) && line->mandatory)
            return true;
    return false;
}

/* A guest can change the room type or rate plan within one visit. The later item then has no cleaning of its own. */
static void mark_visits (const struct stay_list *before, struct pricing_input *input)
{
    const struct reserve_item *old = input->old_items;
    const uint8_t *continues = input->lineage.continues;
    uint32_t paying = 0;
    for (size_t i = 0; i < input->old_items_count; i++)
        paying |= (uint32_t) pays_for_stay (before, i) << i;
    if (paying == 0)
        return;
    for (size_t k = 0; k < input->old_items_count; k++)
        input->old_joined[k] |= reserve_has_item (paying, k) ? 0 : UINT32_MAX;
    for (size_t k = 0; k < input->count; k++) {
        if (continues[k] == 0 || reserve_has_item (paying, continues[k] - 1U) ||
            input->items[k].first >= reserve_item_end (&old[continues[k] - 1]))
            continue;
        for (size_t i = 0; i < input->count; i++)
            if (continues[i] != 0 && reserve_item_end (&input->items[i]) > old[continues[i] - 1].first)
                input->joined[k] |= UINT32_C (1) << i;
    }
}

void stay_prepare_pricing (const struct stay_list *before, struct pricing_input *input)
{
    struct service_call *call = before->call;
    struct reservation wanted = {.items = (struct reserve_item *) input->items, .items_count = input->count};
    stay_divide (call, before, &wanted);
    mark_gaps (&wanted, input->joined);
    mark_gaps (before->reservation, input->old_joined);
    mark_visits (before, input);
    for (size_t s = 0; s < before->count && before->reservation->state == RESERVE_STATE_CONFIRMED; s++) {
        const struct stay *stay = &before->stays[s];
        if (is_desk (stay) || stay_closes_ms (stay) > call->time_ms)
            continue;
        bool is_final = stay->sold.has_final_ms && stay->sold.final_ms <= call->time_ms;
        struct pricing_fixed fixed = {
            stay->first, is_final ? stay->end : calendar_bucket (call, &stay->head, call->time_ms)};
        for (size_t i = 0; i < input->old_items_count; i++)
            input->fixed[i] = reserve_has_item (stay->items, i) ? fixed : input->fixed[i];
    }
}

static bool check_closed (const struct stay_list *before, const struct reservation *changed, bool waived)
{
    for (size_t s = 0; s < before->count; s++) {
        const struct stay *stay = &before->stays[s];
        uint64_t night = first_lacking (stay, changed);
        if (night == STAY_NEVER || is_desk (stay) || stay_closes_ms (stay) > before->call->time_ms)
            continue;
        if (!waived || fee_check_waiver (before->call, false))
            stay_refuse_closed (before->call, &stay->sold.offer, night);
        return false;
    }
    return true;
}

/* ---- the levels after a change */

/* The old stay with the same rooms and nights, or NULL. */
static const struct stay *find_unchanged (const struct stay_list *before, const struct stay *stay)
{
    for (size_t i = 0; i < before->count; i++) {
        const struct stay *old = &before->stays[i];
        if (same_rate (&old->sold, &stay->sold) && old->first == stay->first && old->end == stay->end &&
            old->chains.count <= stay->chains.count && first_lacking (old, stay->all->reservation) == STAY_NEVER &&
            first_lacking (stay, before->reservation) == STAY_NEVER)
            return old;
    }
    return NULL;
}

/* Whether invariant 3 limits the stay. What the desk has granted holds until the customer adds something. */
static bool is_limited (const struct stay_list *before, const struct stay *stay, bool usual_terms)
{
    for (size_t i = 0; i < before->count; i++) {
        const struct stay *old = &before->stays[i];
        if (!is_at (old, &stay->head.provider))
            continue;
        if (acts_for_guest (stay) && !usual_terms
                ? stay->sold.rate_plan.len == 0 || bytes_equal (old->sold.rate_plan, stay->sold.rate_plan)
                : old->sold.eased && same_rate (&old->sold, &stay->sold) && old->first < stay->end &&
                      stay->first < old->end && first_lacking (stay, before->reservation) == STAY_NEVER)
            return true;
    }
    return false;
}

static void set_levels (const struct commitment_change *change, bool usual_terms, struct stay_list *after)
{
    const struct stay_list *before = change->before;
    struct stay_curve most = {0}; /* what the provider's old stays would have cost, less what is settled */
    uint64_t final_ms = STAY_NEVER;
    uint32_t limited = 0;
    const bool was_bound = before->reservation->state == RESERVE_STATE_CONFIRMED || before->call->rules < RULES_6;
    stay_curve_add (&most, 0, -fee_rates_sum (&change->fees));
    for (const struct stay *old = before->stays; old < before->stays + before->count; old++) {
        if (!is_at (old, &change->provider))
            continue;
        stay_curve_add_levels (&most, old, 1);
        final_ms = old->sold.has_final_ms ? amount_min (final_ms, old->sold.final_ms) : final_ms;
    }
    for (size_t s = 0; s < after->count; s++) {
        struct stay *stay = &after->stays[s];
        if (!is_at (stay, &change->provider))
            continue;
        const struct stay *same = find_unchanged (before, stay);
        uint64_t least_minor = stay->is_no_show || (PLANTED (LAW_2_CHARGES_FORGOTTEN) && stay->mandatory_minor > 0)
                                   ? 0
                                   : change->covered_minor[s];
        uint64_t bound_minor =
            same != NULL && !same->sold.eased ? amount_max (same->price_minor, same->sold.bound_price_minor) : 0;
        if (same == NULL || same->price_minor != stay->price_minor || (!same->sold.eased && !acts_for_guest (stay))) {
            stay_set_levels (stay, least_minor);
            stay->sold.has_bound_price_minor = bound_minor > stay->price_minor && acts_for_guest (stay) && was_bound;
            stay->sold.bound_price_minor = stay->sold.has_bound_price_minor ? bound_minor : 0;
            if (bound_minor >= stay->price_minor && same != NULL &&
                stay->price_minor > same->price_minor) { /* a reduction is taken back */
                stay_curve_add_levels (&most, same, -1);
                continue;
            }
            limited |= is_limited (before, stay, usual_terms) ? UINT32_C (1) << s : 0;
            continue;
        }
        stay->sold = same->sold;
        stay->sold.first = stay->first;
        if (least_minor > stay_level (stay, before->call->time_ms) + stay->chains.count) /* by more than rounding */
            stay_raise_levels (stay, least_minor);
        stay_curve_add_levels (&most, stay, -1);
    }
    for (struct stay *stay = after->stays; limited != 0; stay++, limited >>= 1) {
        if ((limited & 1) == 0)
            continue;
        stay->sold.eased = stay_limit_levels (stay, &most) || stay->sold.final_ms < final_ms;
        stay->sold.final_ms = amount_max (stay->sold.final_ms, final_ms);
        stay->sold.has_final_ms = stay->sold.final_ms != STAY_NEVER;
        stay_curve_add_levels (&most, stay, -1);
    }
}

/* ---- the fee for a change */

/* The provider's stays in a list. */
struct summary {
    uint64_t cancel_minor;
    size_t count, no_shows;
    const struct stay *last;
};

static struct summary summarise (const struct stay_list *list, const struct id *provider)
{
    struct summary summary = {0};
    for (const struct stay *stay = list->stays; stay < list->stays + list->count; stay++)
        if (is_at (stay, provider))
            summary = (struct summary){summary.cancel_minor + stay_cancel_fee (stay), summary.count + 1,
                summary.no_shows + stay->is_no_show, stay};
    return summary;
}

/* What does not fall on the released nights remains of a no-show fee. */
static void keep_no_show_fees (const struct commitment_change *change, struct stay_list *after)
{
    for (size_t s = 0; s < after->count; s++) {
        struct stay *stay = &after->stays[s];
        for (size_t i = 0; i < change->before->count && stay->is_no_show && is_at (stay, &change->provider); i++) {
            const struct stay *old = &change->before->stays[i];
            if (!old->sold.has_no_show_fee_minor || !id_equal (&old->sold.offer, &stay->sold.offer) ||
                stay->first < old->first || stay->first >= old->end)
                continue;
            stay->sold.has_no_show_fee_minor = true;
            stay->sold.has_as_fee = stay->sold.as_fee = old->sold.as_fee;
            stay->sold.no_show_fee_minor = amount_min (change->covered_minor[s], old->sold.no_show_fee_minor);
        }
    }
}

/* Makes invariants 2 and 4 exact, whatever the rounding of single nights. */
static void round_fee (struct commitment_change *change, const struct summary *old)
{
    struct summary left = summarise (change->after, &change->provider);
    int64_t sum = fee_rates_sum (&change->fees),
            exact = sum < (int64_t) old->cancel_minor ? sum : (int64_t) old->cancel_minor;
    if (change->waiver == COMMITMENT_WAIVES_NOTHING && old->count > 0 &&
        (left.count == 0 || old->no_shows == old->count))
        exact = (int64_t) amount_less (old->cancel_minor, left.cancel_minor);
    if (change->fees.count > 0)
        change->fees.list[change->fees.count - 1].amount_minor += exact - sum;
    else if (exact > 0)
        stay_split_fee (old->last, (uint64_t) exact, old->last->is_no_show && !old->last->sold.has_no_show_fee_minor,
            &change->fees);
}

static bool is_kept_or_replaced (
    const struct stay *old, const struct stay_list *after, const struct reservation *approved)
{
    const struct stay *kept = find_unchanged (after, old);
    for (size_t i = 0; i < approved->items_count; i++)
        if (id_equal (&approved->items[i].offer, &old->sold.offer))
            return true;
    return kept != NULL && kept->price_minor + kept->optional_minor >= old->price_minor + old->optional_minor;
}

/* Whether the provider has waived the fee for exactly this move: it takes all approved items, and cuts no other offer. */
static bool was_waived (const struct commitment_change *change)
{
    struct service_call *call = change->after->call;
    const struct reservation *approved = call->approved, *moved = change->after->reservation;
    if (approved == NULL || !reserve_answer_of (approved, &change->provider).waives_fee)
        return false;
    for (uint32_t items = reserve_items_at (call, approved, &change->provider); items != 0; items &= items - 1) {
        const struct reserve_item *item = &approved->items[__builtin_ctz (items)];
        for (uint64_t night = item->first; night < reserve_item_end (item); night++)
            if (reserve_units_in (moved->items, moved->items_count, &item->offer, night) <
                reserve_units_in (approved->items, approved->items_count, &item->offer, night))
                return false;
    }
    for (const struct stay *old = change->before->stays; old < change->before->stays + change->before->count; old++)
        if (is_at (old, &change->provider) && !is_kept_or_replaced (old, change->after, approved))
            return false;
    return true;
}

/* False after refusing. */
static bool charge (
    struct commitment_change *change, struct stay_list *after, struct stay_fees fees, struct reservation *changed)
{
    struct service_call *call = after->call;
    struct summary old = summarise (change->before, &change->provider);
    bool is_granted = was_waived (change);
    change->by_desk = is_granted || rights_may (call, &change->provider, RIGHT_BOOKINGS);
    if (fees.waived && old.cancel_minor > 0 &&
        !rights_check_waiter (call, &change->provider, RIGHT_CORRECT, "waive_fee"))
        return false;
    if (change->by_desk && (is_granted || fees.waived || (fees.withdrawal && old.no_shows == 0)))
        change->waiver = COMMITMENT_WAIVES_CHANGE;
    if ((old.cancel_minor > 0 || changed->has_commitments) && !commitment_follow (change, changed)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY_PRICES",
            "the booking has fees for more different nights than it can keep; ask the provider to waive them, or "
            "cancel it and book again",
            "items");
        return false;
    }
    keep_no_show_fees (change, after);
    round_fee (change, &old);
    if (fees.waived && fee_rates_sum (&change->fees) > 0 && !fee_check_waiver (call, change->by_desk))
        return false;
    fee_post (call, changed, &change->provider, FEE_CAUSE_CHANGE, &change->fees);
    return true;
}

static size_t add_providers (const struct stay_list *list, struct id *providers, size_t count)
{
    for (size_t s = 0; s < list->count; s++) {
        size_t at = 0;
        while (at < count && !is_at (&list->stays[s], &providers[at]))
            at++;
        if (at == count)
            providers[count++] = list->stays[s].head.provider;
    }
    return count;
}

bool stay_change (const struct stay_list *before, const struct pricing_input *input, struct stay_fees fees,
    struct reservation *changed)
{
    struct service_call *call = before->call;
    bool binds = before->reservation->state == RESERVE_STATE_CONFIRMED;
    struct id providers[2 * STAYS_MAX];
    if (binds && !check_closed (before, changed, fees.waived))
        return false;
    struct stay_list *after = open_with_terms (call, before, fees.usual_terms, changed);
    size_t count = add_providers (after, providers, add_providers (before, providers, 0));
    for (size_t i = 0; i < count; i++) {
        struct commitment_change change = {.before = before, .after = after, .provider = providers[i]};
        if (binds && !charge (&change, after, fees, changed))
            return false;
        after = stay_discount_lower (&change, input, after, changed);
        set_levels (&change, fees.usual_terms, after);
    }
    stay_list_store (after, changed);
    stay_keep_charges (call, before->reservation, changed);
    stay_upgrade_drop_used (call, NULL, changed);
    return !call->damaged;
}
