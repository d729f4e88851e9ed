/* The item lines of a stay: each unit of each night is kept as it was, kept with changes, or new. */
#include "node/services/pricing/pricing_work.h"

#include "node/services/base/amount.h"
#include "node/services/base/item.h"
#include "node/services/inventory/stock/price.h"

#define KEPT_LINE_WORK 10

static bool has_bucket (const struct reserve_item *item, uint64_t bucket)
{
    return bucket - item->first < pricing_nights (item);
}

/* An item keeps the rooms of the one that it continues, on the nights that both have. Only the other rooms are shared. */
static bool may_keep (
    const struct pricing_input *input, const struct reserve_item *item, size_t position, uint64_t bucket)
{
    meter_charge (input->count);
    for (size_t i = 0; i < input->count; i++) {
        const struct reserve_item *heir = &input->items[i];
        size_t continues = input->lineage.continues[i];
        if (continues == 0 || (heir == item) == (continues - 1 == position))
            continue;
        const struct reserve_item *old = &input->old_items[continues - 1];
        if (has_bucket (heir, bucket) && has_bucket (old, bucket) && id_equal (&heir->offer, &old->offer) &&
            amount_max (heir->quantity, 1) == amount_max (old->quantity, 1))
            return false;
    }
    return true;
}

/* The old line of that entry, if it has units in the bucket that the item may keep. */
static const struct reserve_line *old_units (
    const struct pricing_work *work, const struct pricing_kept *kept, const struct reserve_item *item, uint64_t bucket)
{
    const struct reserve_line *line = &work->input->old_lines[kept->at];
    bool fits =
        line->kind == RESERVE_LINE_KIND_ITEM && pricing_covers (line, bucket) && id_equal (&line->offer, &item->offer);
    return fits && !PLANTED (LAW_7_KEPT_NIGHTS_REPRICED) && may_keep (work->input, item, line->item, bucket) ? line
                                                                                                             : NULL;
}

/* ---- units that are kept as they were */

static void draft_kept (struct pricing_work *work, const struct pricing_stay *stay, size_t at, uint64_t units)
{
    const struct reserve_line *lines = work->input->old_lines;
    pricing_draft (work, stay, &lines[at], units);
    for (size_t k = at + 1; k < work->input->old_count && lines[k].included; k++)
        pricing_draft (work, stay, &lines[k], lines[k].quantity / lines[at].quantity * units);
}

/* A line that was sold without prices by guests names none if they did not divide evenly over its units. Its item does. */
static bool has_same_guests (const struct pricing_work *work, const struct reserve_item *item,
    const struct pricing_group *group, const struct reserve_line *line)
{
    const struct reserve_item *old = &work->input->old_items[line->item];
    if (line->has_adults || !old->has_people)
        return pricing_guests_match (group, line);
    return group->known && item->people == old->people && item->quantity == old->quantity && item->children_count == 0;
}

/* Whether the units have the item's agreed price plus the remainder of an agreed total. */
static bool has_remainder (
    const struct pricing_work *work, const struct pricing_kept *kept, const struct reserve_item *item)
{
    const struct pricing_input *input = work->input;
    struct pricing_agreed agreed =
        pricing_item_agreed (input->old_lines, input->old_count, input->old_lines[kept->at].item);
    return agreed.is_agreed && agreed.price_minor == item->agreed_price_minor;
}

/* Returns how many of the group's units remain. Without a stay, the units are only counted off. */
static uint64_t take_unchanged (struct pricing_work *work, const struct pricing_stay *stay,
    const struct reserve_item *item, const struct pricing_group *group, uint64_t bucket)
{
    uint64_t wanted = group->units;
    meter_charge (work->kept_count * KEPT_LINE_WORK);
    for (size_t i = 0; i < work->kept_count && wanted > 0; i++) {
        const struct pricing_kept *kept = &work->kept[i];
        const struct reserve_line *line = old_units (work, kept, item, bucket);
        if (line == NULL || !bytes_equal (line->code, item->rate_plan) || !has_same_guests (work, item, group, line) ||
            (item->has_agreed_price_minor &&
                !(line->agreed && (kept->price_minor == item->agreed_price_minor || has_remainder (work, kept, item)))))
            continue;
        uint64_t units = pricing_take (&kept->left[bucket - line->first], wanted);
        wanted -= units;
        if (stay != NULL)
            draft_kept (work, stay, kept->at, units);
    }
    return wanted;
}

/* Without this, an item with changes could take the units that a later item would have kept unchanged. */
void pricing_units_match (struct pricing_work *work)
{
    struct pricing_group groups[PRICING_GROUPS_MAX];
    for (size_t i = 0; i < work->input->count && work->kept_count > 0; i++) {
        const struct reserve_item *item = &work->input->items[i];
        size_t count = pricing_guests_split (item, groups);
        for (uint64_t night = 0; night < (item->has_count ? item->count : 1); night++)
            for (size_t g = 0; g < count; g++)
                (void) take_unchanged (work, NULL, item, &groups[g], item->first + night);
    }
    for (size_t i = 0; i < work->kept_count; i++) {
        struct pricing_kept *kept = &work->kept[i];
        const struct reserve_line *line = &work->input->old_lines[kept->at];
        if (line->kind != RESERVE_LINE_KIND_ITEM)
            continue;
        kept->spare = kept->left;
        kept->left = service_alloc (work->call, line->count * sizeof *kept->left);
        for (uint64_t night = 0; night < line->count; night++)
            kept->left[night] = (uint32_t) line->quantity - kept->spare[night];
    }
}

/* ---- units that are priced now */

struct tariff {
    const struct rate_plan *plan; /* NULL: the standard rate, or a plan that the offer does not have */
    struct price_list prices;
    struct bytes name;
};

/* "Double, Flexible with breakfast", cut between two characters where it is too long. */
static struct bytes name_with_plan (struct service_call *call, struct bytes offer, struct bytes plan)
{
    size_t len = offer.len + 2 + plan.len;
    uint8_t *name = service_alloc (call, len);
    memcpy (name, offer.data, offer.len);
    name[offer.len] = ',';
    name[offer.len + 1] = ' ';
    memcpy (name + offer.len + 2, plan.data, plan.len);
    if (len > NAME_TEXT_LEN_MAX)
        for (len = NAME_TEXT_LEN_MAX; (name[len] & 0xc0) == 0x80;)
            len--;
    return bytes_of (name, len);
}

/* Drafts the item line and takes the value of the included extras out of it, as far as its price covers them. */
static void draft_package (struct pricing_work *work, const struct pricing_stay *stay, const struct rate_plan *plan,
    const struct pricing_group *group, struct reserve_line *line, uint64_t units)
{
    struct reserve_line included[RATE_PLAN_INCLUDES_COUNT_MAX];
    size_t count = 0;
    for (size_t i = 0; plan != NULL && i < plan->includes_count; i++) {
        const struct extra *extra = pricing_find_extra (&stay->offer, plan->includes[i]);
        uint64_t takes = extra != NULL ? pricing_guests_takes (&stay->offer, extra, group) : 0;
        if (takes == 0)
            continue;
        struct reserve_line *part = &included[count++];
        *part = pricing_extra_line (extra);
        part->has_included = part->included = true;
        part->has_agreed = part->agreed = line->agreed;
        part->quantity = takes * units;
        if (part->unit_price_minor > line->unit_price_minor / takes)
            part->unit_price_minor = line->unit_price_minor / takes;
        line->unit_price_minor -= part->unit_price_minor * takes;
    }
    line->has_base_price_minor = line->base_price_minor != line->unit_price_minor;
    if (!line->has_base_price_minor)
        line->base_price_minor = 0;
    pricing_draft (work, stay, line, units);
    for (size_t i = 0; i < count; i++)
        pricing_draft (work, stay, &included[i], included[i].quantity);
}

/* True when the units keep their plan and gain no guests. */
static bool gains_nothing (const struct reserve_line *old, const struct reserve_line *line)
{
    return old != NULL && bytes_equal (old->code, line->code) && old->has_adults && line->has_adults &&
           line->adults <= old->adults && line->children_count <= old->children_count;
}

/* What the line's guests pay at this base price. */
static uint64_t list_price (
    const struct pricing_stay *stay, const struct tariff *tariff, const struct reserve_line *line, uint64_t base_minor)
{
    struct pricing_group guests = {
        .known = line->has_adults, .adults = line->adults, .children_count = line->children_count};
    for (size_t i = 0; i < line->children_count; i++)
        guests.children[i] = line->children[i];
    return pricing_guests_price (&stay->offer, tariff->plan, &guests, base_minor);
}

/* The base price of kept units. An agreed price above the list price is not shed by changing the guests. */
static uint64_t kept_base (const struct pricing_work *work, const struct pricing_stay *stay,
    const struct tariff *tariff, const struct reserve_line *old)
{
    const struct pricing_input *input = work->input;
    uint64_t base = old->has_base_price_minor ? old->base_price_minor : old->unit_price_minor;
    if (!old->agreed || stay->item->has_agreed_price_minor || !bytes_equal (old->code, stay->item->rate_plan))
        return base;
    uint64_t above =
        amount_less (pricing_package_minor (input->old_lines, input->old_count, (size_t) (old - input->old_lines)),
            list_price (stay, tariff, old, base));
    uint64_t percent = (uint64_t) (100 + (tariff->plan != NULL ? tariff->plan->percent : 0));
    return amount_min (base + amount_share (above, 100, percent), MINOR_UNITS_MAX);
}

/* Gives `line`, which has its list price, the agreed one of lines[at]. Guests beyond those for whom that was agreed add
 * what they add to the list price. */
static struct reserve_line at_agreed_price (const struct pricing_stay *stay, const struct tariff *tariff,
    const struct reserve_line *lines, size_t count, size_t at, struct reserve_line line)
{
    uint64_t before = list_price (stay, tariff, &lines[at], line.base_price_minor);
    uint64_t covered = lines[at].has_agreed_for_minor ? lines[at].agreed_for_minor : before;
    uint64_t agreed = amount_less (pricing_package_minor (lines, count, at), amount_less (before, covered));
    line.has_agreed = line.agreed = true;
    line.has_agreed_for_minor = covered != line.unit_price_minor;
    line.agreed_for_minor = line.has_agreed_for_minor ? amount_min (covered, MINOR_UNITS_MAX) : 0;
    line.unit_price_minor = agreed + amount_less (line.unit_price_minor, covered);
    return line;
}

/* Another party keeps the agreed price, unless the list price is lower. */
static void keep_agreed (const struct pricing_input *input, const struct pricing_stay *stay,
    const struct tariff *tariff, const struct reserve_line *old, struct reserve_line *line)
{
    const struct reserve_line agreed =
        at_agreed_price (stay, tariff, input->old_lines, input->old_count, (size_t) (old - input->old_lines), *line);
    if (agreed.unit_price_minor < line->unit_price_minor)
        *line = agreed;
}

static uint64_t unit_nights (const struct reserve_item *items, size_t count, const struct id *offer)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < count; i++)
        sum += id_equal (&items[i].offer, offer) ? pricing_nights (&items[i]) * reserve_item_quantity (&items[i]) : 0;
    return sum;
}

/* Prices are approved for dates in place of the old ones, and not in addition to them. */
static bool is_as_approved (const struct pricing_work *work, const struct id *offer)
{
    const struct reservation *approved = work->call->approved;
    const struct pricing_input *input = work->input;
    return approved != NULL && unit_nights (input->items, input->count, offer) <=
                                   amount_max (unit_nights (input->old_items, input->old_items_count, offer),
                                       unit_nights (approved->items, approved->items_count, offer));
}

/* A move that takes over an approved request gets the prices that were agreed in it. The units of both are paired in
 * order, and an item that spans several prices gets the highest. */
static void take_approved (const struct pricing_work *work, const struct pricing_stay *stay,
    const struct tariff *tariff, uint64_t bucket, struct reserve_line *line)
{
    const struct reservation *approved = work->call->approved;
    const struct reserve_line listed = *line;
    const struct id *offer = &stay->item->offer;
    uint64_t begin = reserve_units_in (work->input->items, stay->index, offer, bucket),
             end = begin + reserve_units_in (stay->item, 1, offer, bucket), at = 0, highest = 0;
    begin = end > reserve_units_in (approved->items, approved->items_count, offer, bucket) ? 0 : begin;
    for (size_t i = 0; i < approved->lines_count && at < end; i++) {
        const struct reserve_line *asked = &approved->lines[i];
        if (asked->kind != RESERVE_LINE_KIND_ITEM || !pricing_covers (asked, bucket) ||
            !id_equal (&asked->offer, offer))
            continue;
        const struct reserve_line priced =
            asked->agreed && bytes_equal (asked->code, listed.code)
                ? at_agreed_price (stay, tariff, approved->lines, approved->lines_count, i, listed)
                : listed;
        at += asked->quantity;
        if (at > begin && priced.unit_price_minor >= highest) {
            highest = priced.unit_price_minor;
            *line = priced;
        }
    }
}

/* `old` is the line that the units had before their plan, guests or agreed price changed; NULL for new units. */
static void draft_priced (struct pricing_work *work, struct pricing_stay *stay, const struct tariff *tariff,
    struct pricing_group *group, const struct reserve_line *old, uint64_t bucket, uint64_t units)
{
    const struct reserve_item *item = stay->item;
    if (units == 0)
        return;
    if (item->rate_plan.len > 0 && tariff->plan == NULL) {
        work->verdict = PRICING_NO_RATE_PLAN;
        return;
    }
    struct reserve_line line = {.kind = RESERVE_LINE_KIND_ITEM,
        .name = old != NULL && bytes_equal (old->code, item->rate_plan) ? old->name : tariff->name,
        .tax_rate = old != NULL ? old->tax_rate : stay->offer.tax_rate,
        .has_code = item->rate_plan.len > 0,
        .code = item->rate_plan,
        .base_price_minor = old == NULL ? price_list_at (&tariff->prices, bucket) : kept_base (work, stay, tariff, old),
        .has_agreed = item->has_agreed_price_minor,
        .agreed = item->has_agreed_price_minor,
        .has_adults = group->known,
        .adults = group->adults,
        .has_children = group->children_count > 0,
        .children = group->children,
        .children_count = group->children_count};
    line.unit_price_minor = line.agreed
                                ? item->agreed_price_minor
                                : pricing_guests_price (&stay->offer, tariff->plan, group, line.base_price_minor);
    if (!line.agreed && old != NULL && old->agreed && bytes_equal (old->code, line.code))
        keep_agreed (work->input, stay, tariff, old, &line);
    if (!line.agreed && old == NULL && is_as_approved (work, &item->offer))
        take_approved (work, stay, tariff, bucket, &line);
    stay->unchanged[bucket - item->first] = false;
    draft_package (work, stay, tariff->plan, group, &line, units);
    if (!gains_nothing (old, &line) ||
        line.unit_price_minor > old->unit_price_minor) /* both are without the included extras */
        work->result->adds[stay->index] = true;
}

static void add_group (struct pricing_work *work, struct pricing_stay *stay, const struct tariff *tariff,
    struct pricing_group *group, uint64_t bucket)
{
    const struct reserve_item *item = stay->item;
    struct reserve_item dearer = *item;
    uint64_t wanted = take_unchanged (work, stay, item, group, bucket);
    for (size_t i = 0; i < work->kept_count && wanted > 0; i++) {
        const struct reserve_line *old = old_units (work, &work->kept[i], item, bucket);
        uint64_t units = old != NULL ? pricing_take (&work->kept[i].spare[bucket - old->first], wanted) : 0;
        dearer.agreed_price_minor = work->kept[i].price_minor;
        stay->item =
            units > 0 && item->has_agreed_price_minor && has_remainder (work, &work->kept[i], item) ? &dearer : item;
        draft_priced (work, stay, tariff, group, old, bucket, units);
        wanted -= units;
    }
    if (work->remainder_minor > 0 && wanted > 0) {
        dearer.agreed_price_minor = item->agreed_price_minor + work->remainder_minor;
        work->remainder_minor = 0;
        stay->item = &dearer;
        draft_priced (work, stay, tariff, group, NULL, bucket, 1);
        wanted--;
    }
    stay->item = item;
    draft_priced (work, stay, tariff, group, NULL, bucket, wanted);
}

/* The remainder of an agreed total follows a stay that moves away from the night that had it. */
static uint64_t moved_remainder (const struct pricing_input *input)
{
    const struct reserve_item *item = input->items;
    if (input->count != 1 || input->old_items_count != 1 || !item->has_agreed_price_minor)
        return 0;
    struct pricing_agreed agreed = pricing_item_agreed (input->old_lines, input->old_count, 0);
    bool kept = agreed.remainder_night >= item->first && agreed.remainder_night - item->first < pricing_nights (item);
    return agreed.is_agreed && agreed.price_minor == item->agreed_price_minor && !kept ? agreed.remainder_minor : 0;
}

void pricing_units_add (struct pricing_work *work, struct pricing_stay *stay)
{
    struct tariff tariff = {.plan = pricing_find_plan (&stay->offer, stay->item->rate_plan), .name = stay->offer.name};
    if (tariff.plan != NULL)
        tariff.name = name_with_plan (work->call, stay->offer.name, tariff.plan->name);
    work->remainder_minor = work->input->remainder_minor + moved_remainder (work->input);
    price_list_open (work->call, &work->input->heads[stay->index], &tariff.prices);
    for (uint64_t night = 0; night < stay->nights && work->verdict == PRICING_FINE; night++) {
        stay->unchanged[night] = true;
        for (size_t g = 0; g < stay->groups_count; g++)
            add_group (work, stay, &tariff, &stay->groups[g], stay->item->first + night);
        pricing_party_add (work, stay, night == 0);
        pricing_flush (work, stay, stay->item->first + night);
    }
}
