#include "node/services/booking/stay/stay_discount.h"

#include "node/services/pricing/pricing_discount.h"

/* Each stay must still cost what is due on cancelling it. True if one costs less. */
static bool find_limits (
    const struct commitment_change *change, const struct stay_list *after, struct pricing_discount_limits *limits)
{
    bool exceeded = false;
    for (size_t s = 0; s < after->count; s++) {
        const struct stay *stay = &after->stays[s];
        uint64_t reducible = 0, discount = 0, covered = stay->is_no_show ? 0 : change->listed_minor[s];
        for (const struct reserve_line *line = after->lines; line < after->lines + after->lines_count; line++) {
            if ((line->kind != RESERVE_LINE_KIND_ITEM && !line->included) || line->agreed ||
                !reserve_has_item (stay->items, line->item))
                continue;
            reducible += (uint64_t) line->amount_minor;
            discount += line->discount_minor;
        }
        uint64_t spare = amount_less (reducible, covered);
        exceeded = exceeded || discount > spare + stay->chains.count; /* by more than rounding */
        for (size_t i = 0; i < after->reservation->items_count; i++)
            if (reserve_has_item (stay->items, i) && id_equal (&stay->head.provider, &change->provider))
                limits->rates[i] = amount_share (PRICING_FULL_RATE, spare, reducible);
    }
    return exceeded;
}

static struct stay_list *share_again (const struct commitment_change *change, const struct pricing_input *input,
    const struct pricing_discount_limits *limits, struct stay_list *after, struct reservation *changed)
{
    pricing_discount_lower (after->call, input, change->discount_minor, limits, changed);
    stay_list_store (after, changed);
    return stay_list_open (after->call, changed);
}

static bool has_fixed_discount (const struct reservation *reservation, const struct id *provider)
{
    return reservation->has_promotion && reservation->promotion.discount.has_amount_minor &&
           id_equal (&reservation->promotion.provider, provider);
}

struct stay_list *stay_discount_lower (const struct commitment_change *change, const struct pricing_input *input,
    struct stay_list *after, struct reservation *changed)
{
    if (!has_fixed_discount (changed, &change->provider))
        return after;
    struct pricing_discount_limits limits = {0};
    if (change->discount_minor > 0)
        after = share_again (change, input, NULL, after, changed);
    return find_limits (change, after, &limits) ? share_again (change, input, &limits, after, changed) : after;
}

void stay_discount_restore (const struct commitment_change *waiver, struct reservation *booked)
{
    struct service_call *call = waiver->before->call;
    const struct promotion_use promotion = booked->promotion;
    struct pricing_input same = {.items = booked->items,
        .count = booked->items_count,
        .old_items = booked->items,
        .old_items_count = booked->items_count,
        .old_lines = booked->lines,
        .old_count = booked->lines_count,
        .promotion = &promotion};
    if ((booked->state != RESERVE_STATE_CONFIRMED && booked->state != RESERVE_STATE_CANCELLED) ||
        !has_fixed_discount (booked, &waiver->provider))
        return;
    for (size_t i = 0; i < same.count; i++)
        same.lineage.continues[i] = (uint8_t) (1 + i);
    const struct reservation was = *booked;
    pricing_discount_lower (call, &same, 0, NULL, booked);
    struct stay_list *after = stay_list_open (call, booked);
    struct commitment_change change = {.before = stay_list_open (call, &was),
        .after = after,
        .provider = waiver->provider,
        .by_desk = true,
        .waiver = COMMITMENT_WAIVES_ALL};
    if (!commitment_follow (&change, booked)) {
        *booked = was;
        return;
    }
    after = stay_discount_lower (&change, &same, after, booked);
    for (size_t s = 0; s < after->count; s++) { /* a lower price lowers the charges */
        struct stay_curve most = {0};
        if (after->stays[s].is_no_show || after->stays[s].price_minor >= change.before->stays[s].price_minor)
            continue;
        stay_curve_add_levels (&most, &after->stays[s], 1);
        stay_set_levels (&after->stays[s], change.covered_minor[s]);
        (void) stay_limit_levels (&after->stays[s], &most);
    }
    stay_list_store (after, booked);
}
