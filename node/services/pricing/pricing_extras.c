/* The extras of a stay that its rate plan does not include: the mandatory ones, and those that were chosen. */
#include "node/services/pricing/pricing_work.h"

#define LINE_WORK 3

/* One extra of one stay. */
struct demand {
    struct extra extra;
    bool on_sale; /* false: the offer no longer has it in this form, so only what the booking has can be kept */
    uint64_t quantity;
    /* Of a mandatory nightly extra: what each old item and each earlier new item of this offer gets of it today. */
    uint64_t old_quantities[RESERVATION_ITEMS_COUNT_MAX], quantities[RESERVATION_ITEMS_COUNT_MAX];
    /* For each night: the children that the old booking counted and the offer no longer does. */
    uint8_t children[COUNTER_RUN_BUCKETS_MAX];
};

struct reserve_line pricing_extra_line (const struct extra *extra)
{
    return (struct reserve_line){.kind = RESERVE_LINE_KIND_EXTRA,
        .name = extra->name,
        .unit_price_minor = extra->price_minor,
        .tax_rate = extra->tax_rate,
        .has_code = true,
        .code = extra->code,
        .has_per = true,
        .per = extra->per,
        .has_mandatory = extra->mandatory,
        .mandatory = extra->mandatory,
        .has_city_tax = extra->city_tax,
        .city_tax = extra->city_tax,
        .has_rule = extra->has_rule,
        .rule = extra->rule};
}

static const struct reserve_line *old_extra (const struct pricing_work *work, const struct pricing_stay *stay, size_t i)
{
    const struct reserve_line *line = &work->input->old_lines[work->kept[i].at];
    return line->kind == RESERVE_LINE_KIND_EXTRA && id_equal (&line->offer, &stay->item->offer) ? line : NULL;
}

/* The index in work->kept of the first old line of this extra; kept_count when there is none. */
static size_t find_old (const struct pricing_work *work, const struct pricing_stay *stay, struct bytes code)
{
    for (size_t i = 0; i < work->kept_count; i++) {
        const struct reserve_line *line = old_extra (work, stay, i);
        if (line != NULL && bytes_equal (line->code, code))
            return i;
    }
    return work->kept_count;
}

static const struct extra_choice *find_choice (const struct reserve_item *item, struct bytes code)
{
    for (size_t i = 0; i < item->extras_count; i++)
        if (bytes_equal (item->extras[i].code, code))
            return &item->extras[i];
    return NULL;
}

static uint64_t quantity_for (
    const struct offer *offer, const struct extra *extra, const struct pricing_group *groups, size_t count)
{
    uint64_t quantity = 0;
    for (size_t g = 0; g < count; g++)
        quantity += pricing_guests_takes (offer, extra, &groups[g]) * groups[g].units;
    return quantity;
}

/* False when neither the offer nor the booking has the extra. */
static bool open_demand (
    const struct pricing_work *work, const struct pricing_stay *stay, struct bytes code, struct demand *demand)
{
    const struct extra *present = pricing_find_extra (&stay->offer, code);
    const struct extra_choice *choice = find_choice (stay->item, code);
    size_t at = find_old (work, stay, code);
    const struct reserve_line *old = at < work->kept_count ? old_extra (work, stay, at) : NULL;
    if (present != NULL && (old == NULL || old->per == present->per))
        *demand = (struct demand){.extra = *present, .on_sale = true};
    else if (old != NULL)
        *demand = (struct demand){.extra = {.code = code, .per = old->per, .mandatory = old->mandatory}};
    else
        return false;
    demand->quantity = quantity_for (&stay->offer, &demand->extra, stay->groups, stay->groups_count);
    if (choice != NULL && choice->has_quantity && !demand->extra.mandatory)
        demand->quantity = choice->quantity;
    return true;
}

/* ---- extras per stay or person */

static void plan_extra (
    const struct pricing_work *work, const struct pricing_stay *stay, struct bytes code, struct pricing_once *once)
{
    struct demand demand;
    if (!open_demand (work, stay, code, &demand) || pricing_is_nightly (demand.extra.per))
        return;
    if (demand.quantity <= PRICING_QUANTITY_MAX) /* more is refused when it is drafted */
        pricing_once_add (once, stay, &demand.extra, demand.quantity);
}

static void plan_items (const struct pricing_work *work, const struct reserve_item *items, size_t count,
    const uint32_t *joined, struct pricing_once *once)
{
    pricing_once_init (work->call, once, count, joined);
    size_t mark = work->call->arena->used, order[RESERVATION_ITEMS_COUNT_MAX];
    pricing_items_order (items, count, order);
    for (size_t n = 0; n < count; n++) {
        size_t i = order[n];
        const struct pricing_stay *stay = pricing_stay_open (work->call, items, i);
        if (stay == NULL)
            return;
        for (size_t k = 0; k < items[i].extras_count; k++)
            plan_extra (work, stay, items[i].extras[k].code, once);
        for (size_t k = 0; k < stay->offer.extras_count; k++)
            if (stay->offer.extras[k].mandatory && find_choice (&items[i], stay->offer.extras[k].code) == NULL)
                plan_extra (work, stay, stay->offer.extras[k].code, once);
        work->call->arena->used = mark;
    }
    pricing_once_carry (once);
}

void pricing_extras_plan (struct pricing_work *work)
{
    const struct pricing_input *input = work->input;
    if (input->count > 1)
        plan_items (work, input->items, input->count, input->joined, &work->once);
    if (input->old_items_count > 0)
        plan_items (work, input->old_items, input->old_items_count, input->old_joined, &work->waived);
    for (size_t i = 0; i < input->old_count; i++) {
        const struct reserve_line *line = &input->old_lines[i];
        if (line->kind == RESERVE_LINE_KIND_EXTRA)
            (void) pricing_once_take (&work->waived, &line->offer, line->code, line->per, line->quantity);
    }
}

/* ---- mandatory nightly extras that the old booking was sold without */

static void count_quantities (const struct pricing_stay *stay, const struct extra *extra,
    const struct reserve_item *items, size_t count, uint64_t *quantities)
{
    struct pricing_group groups[PRICING_GROUPS_MAX];
    for (size_t i = 0; i < count; i++)
        if (id_equal (&items[i].offer, &stay->item->offer))
            quantities[i] = quantity_for (&stay->offer, extra, groups, pricing_guests_split (&items[i], groups));
}

static uint64_t needed_in (const struct reserve_item *items, size_t count, const uint64_t *quantities, uint64_t bucket)
{
    uint64_t needed = 0;
    for (size_t i = 0; i < count; i++)
        if (bucket >= items[i].first && bucket - items[i].first < pricing_nights (&items[i]))
            needed += quantities[i];
    return needed;
}

/* How many of `needed` the lines do not have in that bucket. */
static uint64_t lacking_in (const struct reserve_line *lines, size_t count, const struct pricing_stay *stay,
    struct bytes code, uint64_t bucket, uint64_t needed)
{
    meter_charge (count * LINE_WORK);
    for (size_t i = 0; i < count && needed > 0; i++)
        if (lines[i].kind == RESERVE_LINE_KIND_EXTRA && pricing_covers (&lines[i], bucket) &&
            id_equal (&lines[i].offer, &stay->item->offer) && bytes_equal (lines[i].code, code))
            needed -= lines[i].quantity < needed ? lines[i].quantity : needed;
    return needed;
}

/* How many the old booking lacked on that night, less those that the earlier items go without already. */
static uint64_t waivable_in (
    const struct pricing_work *work, const struct pricing_stay *stay, const struct demand *demand, uint64_t bucket)
{
    const struct pricing_input *input = work->input;
    uint64_t lacked = lacking_in (input->old_lines, input->old_count, stay, demand->extra.code, bucket,
        needed_in (input->old_items, input->old_items_count, demand->old_quantities, bucket));
    uint64_t used = lacking_in (work->result->lines, stay->first_line, stay, demand->extra.code, bucket,
        needed_in (input->items, stay->index, demand->quantities, bucket));
    return lacked > used ? lacked - used : 0;
}

/* ---- children who were counted before the extra's min_age was raised */

/* The highest min_age, up to today's, with which the line's item gets as many of the extra as it was sold. */
static uint64_t sold_min_age (const struct pricing_work *work, const struct pricing_stay *stay, struct extra extra,
    const struct reserve_line *line)
{
    const struct reserve_item *item = &work->input->old_items[line->item];
    const struct extra_choice *choice = find_choice (item, extra.code);
    if (choice != NULL && choice->has_quantity && !line->mandatory)
        return extra.min_age;
    struct pricing_group groups[PRICING_GROUPS_MAX];
    size_t count = pricing_guests_split (item, groups);
    uint64_t sold = 0;
    for (size_t i = 0; i < work->kept_count; i++) {
        const struct reserve_line *other = old_extra (work, stay, i);
        if (other != NULL && other->item == line->item && pricing_covers (other, line->first) &&
            bytes_equal (other->code, extra.code))
            sold += other->quantity;
    }
    while (extra.min_age > 0 && quantity_for (&stay->offer, &extra, groups, count) < sold)
        extra.min_age--;
    return extra.min_age;
}

static void count_children (const struct pricing_work *work, const struct pricing_stay *stay, struct demand *demand)
{
    const struct extra_choice *choice = find_choice (stay->item, demand->extra.code);
    if (stay->item->children_count == 0 || demand->extra.min_age == 0 ||
        (choice != NULL && choice->has_quantity && !demand->extra.mandatory))
        return;
    for (size_t i = 0; i < work->kept_count; i++) {
        const struct reserve_line *line = old_extra (work, stay, i);
        if (line == NULL || line->per != demand->extra.per || !bytes_equal (line->code, demand->extra.code))
            continue;
        struct extra sold = demand->extra;
        sold.min_age = sold_min_age (work, stay, sold, line);
        uint64_t children = quantity_for (&stay->offer, &sold, stay->groups, stay->groups_count) - demand->quantity;
        for (uint64_t night = 0; night < stay->nights; night++)
            if (children > demand->children[night] &&
                (!pricing_is_nightly (line->per) || pricing_covers (line, stay->item->first + night)))
                demand->children[night] = (uint8_t) children;
    }
}

/* ---- lines */

static bool is_included (
    const struct pricing_work *work, const struct pricing_stay *stay, struct bytes code, uint64_t bucket)
{
    for (size_t i = stay->first_line; i < work->result->count; i++) {
        const struct reserve_line *line = &work->result->lines[i];
        if (line->included && pricing_covers (line, bucket) && bytes_equal (line->code, code))
            return true;
    }
    return false;
}

/* Drafts up to `wanted` from the old lines that cover the bucket, and returns how many it got. With `elsewhere`, it
 * takes from those on other dates instead, as far as the items that remain on these dates do not need them. */
static uint64_t draft_old (struct pricing_work *work, const struct pricing_stay *stay, const struct extra *extra,
    uint64_t bucket, uint64_t wanted, bool elsewhere)
{
    bool only_mandatory = !extra->mandatory && find_choice (stay->item, extra->code) == NULL;
    uint64_t drafted = 0;
    for (size_t i = 0; i < work->kept_count && drafted < wanted; i++) {
        const struct reserve_line *line = old_extra (work, stay, i);
        if (line == NULL || line->per != extra->per || pricing_covers (line, bucket) == elsewhere ||
            (only_mandatory && !line->mandatory) || !bytes_equal (line->code, extra->code))
            continue;
        uint32_t *left = &work->kept[i].left[elsewhere ? 0 : bucket - line->first];
        uint64_t claimed = elsewhere ? pricing_once_claimed (&work->once, stay->item, line) : 0;
        uint64_t spare = *left > claimed ? *left - claimed : 0;
        uint64_t taken = pricing_take (left, wanted - drafted < spare ? wanted - drafted : spare);
        struct reserve_line kept = *line;
        if (elsewhere && stay->offer.has_tax_changes && pricing_find_extra (&stay->offer, extra->code) != NULL)
            kept.tax_rate =
                pricing_find_extra (&stay->offer, extra->code)->tax_rate; /* it may move to before a change */
        pricing_draft (work, stay, &kept, taken);
        drafted += taken;
    }
    return drafted;
}

/* What is kept unchanged gets no extra that the offer has gained since. That covers only as many as the old booking
 * lacked: otherwise a new item could take the old lines, and leave the kept one without any. */
static uint64_t waive (struct pricing_work *work, const struct pricing_stay *stay, const struct demand *demand,
    uint64_t bucket, uint64_t wanted)
{
    const struct extra *extra = &demand->extra;
    if (!pricing_is_nightly (extra->per))
        return pricing_once_take (&work->waived, &stay->item->offer, extra->code, extra->per, wanted);
    uint64_t waivable = extra->mandatory ? waivable_in (work, stay, demand, bucket) : 0;
    return waivable < wanted ? waivable : wanted;
}

/* The lines for one night, or for the whole stay. `unchanged`: the booking had these units before, as they are. */
static void add_once (struct pricing_work *work, const struct pricing_stay *stay, const struct demand *demand,
    uint64_t bucket, bool unchanged)
{
    const struct extra *extra = &demand->extra;
    const struct extra_choice *choice = find_choice (stay->item, extra->code);
    bool nightly = pricing_is_nightly (extra->per);
    uint64_t wanted =
        nightly ? demand->quantity : pricing_once_due (&work->once, stay->item, extra->code, demand->quantity);
    /* An extra that has become optional stays on the nights that were sold with it. */
    bool only_owed = choice == NULL && !extra->mandatory;
    if (only_owed && !unchanged)
        return;
    uint64_t children = unchanged && wanted == demand->quantity ? demand->children[bucket - stay->item->first] : 0;
    uint64_t drafted = draft_old (work, stay, extra, bucket, wanted + children, false);
    if (!nightly)
        drafted += draft_old (work, stay, extra, bucket, wanted + children - drafted, true);
    wanted -= drafted < wanted ? drafted : wanted;
    /* The desk charges a mandatory extra that is newer than the booking by naming it. */
    if (wanted > 0 && unchanged && !only_owed &&
        !(choice != NULL && extra->mandatory && pricing_is_desk (work->call, &stay->item->offer)))
        wanted -= waive (work, stay, demand, bucket, wanted);
    if (!nightly && choice != NULL && !extra->mandatory && wanted < demand->quantity)
        work->result->covered[stay->index] |= UINT32_C (1) << (choice - stay->item->extras);
    bool settled = only_owed || (!demand->on_sale && (extra->mandatory || (unchanged && work->drafts_count > 0)));
    if (wanted > 0 && !settled && demand->on_sale) {
        struct reserve_line line = pricing_extra_line (extra);
        pricing_draft (work, stay, &line, wanted);
        work->result->adds[stay->index] = true;
    } else if (wanted > 0 && !settled) {
        work->verdict = PRICING_NO_EXTRA;
    }
    pricing_city_tax_draft (work, stay, bucket);
    pricing_flush (work, stay, bucket);
}

static void add_extra (struct pricing_work *work, const struct pricing_stay *stay, struct bytes code)
{
    const struct pricing_input *input = work->input;
    struct demand demand;
    bool any_unchanged = false;
    if (!open_demand (work, stay, code, &demand)) {
        work->verdict = PRICING_NO_EXTRA;
        return;
    }
    if (demand.extra.mandatory && pricing_is_nightly (demand.extra.per) && input->old_items_count > 0) {
        count_quantities (stay, &demand.extra, input->old_items, input->old_items_count, demand.old_quantities);
        count_quantities (stay, &demand.extra, input->items, stay->index, demand.quantities);
    }
    count_children (work, stay, &demand);
    for (uint64_t night = 0; night < stay->nights && work->verdict == PRICING_FINE; night++) {
        uint64_t bucket = stay->item->first + night;
        any_unchanged = any_unchanged || stay->unchanged[night];
        if (pricing_is_nightly (demand.extra.per) && !is_included (work, stay, code, bucket))
            add_once (work, stay, &demand, bucket, stay->unchanged[night]);
    }
    if (!pricing_is_nightly (demand.extra.per) && !is_included (work, stay, code, stay->item->first))
        add_once (work, stay, &demand, stay->item->first, any_unchanged);
}

static bool was_mandatory (const struct pricing_work *work, const struct pricing_stay *stay, struct bytes code)
{
    for (size_t i = 0; i < work->kept_count; i++) {
        const struct reserve_line *line = old_extra (work, stay, i);
        if (line != NULL && line->mandatory && bytes_equal (line->code, code))
            return true;
    }
    return false;
}

void pricing_extras_add (struct pricing_work *work, const struct pricing_stay *stay)
{
    const struct reserve_item *item = stay->item;
    const struct offer *offer = &stay->offer;
    for (size_t i = 0; i < item->extras_count; i++)
        add_extra (work, stay, item->extras[i].code);
    for (size_t i = 0; i < offer->extras_count; i++) {
        struct bytes code = offer->extras[i].code;
        if (find_choice (item, code) == NULL && (offer->extras[i].mandatory || was_mandatory (work, stay, code)))
            add_extra (work, stay, code);
    }
    for (size_t i = 0; i < work->kept_count; i++) { /* the mandatory ones that the offer no longer has */
        const struct reserve_line *line = old_extra (work, stay, i);
        if (line != NULL && find_old (work, stay, line->code) == i && was_mandatory (work, stay, line->code) &&
            find_choice (item, line->code) == NULL && pricing_find_extra (offer, line->code) == NULL)
            add_extra (work, stay, line->code);
    }
}
