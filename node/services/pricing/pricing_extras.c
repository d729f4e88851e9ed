/* The extras of a stay that its rate plan does not include: the mandatory ones, and those that were chosen. */
#include "node/services/pricing/pricing_work.h"

/* One extra of one stay. */
struct demand {
    struct extra extra;
    bool on_sale; /* false: the offer no longer has it in this form, so only what the booking has can be kept */
    uint64_t quantity;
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
        .mandatory = extra->mandatory};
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
    for (size_t g = 0; g < stay->groups_count; g++)
        demand->quantity +=
            pricing_guests_takes (&stay->offer, &demand->extra, &stay->groups[g]) * stay->groups[g].units;
    if (choice != NULL && choice->has_quantity && !demand->extra.mandatory)
        demand->quantity = choice->quantity;
    return true;
}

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

/* The lines for one night, or for the whole stay. `unchanged`: the booking had these units before, as they are. */
static void add_once (struct pricing_work *work, const struct pricing_stay *stay, const struct demand *demand,
    uint64_t bucket, bool unchanged)
{
    const struct extra *extra = &demand->extra;
    bool nightly = pricing_is_nightly (extra->per), chosen = find_choice (stay->item, extra->code) != NULL;
    uint64_t wanted = demand->quantity;
    /* An extra that has become optional stays on the nights that were sold with it. */
    bool only_owed = !chosen && !extra->mandatory;
    if (only_owed && !unchanged)
        return;
    for (size_t i = 0; i < work->kept_count && wanted > 0; i++) {
        const struct reserve_line *line = old_extra (work, stay, i);
        if (line == NULL || line->per != extra->per || (nightly && !pricing_covers (line, bucket)) ||
            (only_owed && !line->mandatory) || !bytes_equal (line->code, extra->code))
            continue;
        uint64_t taken = pricing_take (&work->kept[i].left[nightly ? bucket - line->first : 0], wanted);
        pricing_draft (work, stay, line, taken);
        wanted -= taken;
    }
    /* What is kept unchanged gets no mandatory extra that the offer has gained since. */
    bool settled = only_owed || (extra->mandatory ? unchanged || !demand->on_sale
                                                  : !demand->on_sale && unchanged && work->drafts_count > 0);
    if (wanted > 0 && !settled && demand->on_sale) {
        struct reserve_line line = pricing_extra_line (extra);
        pricing_draft (work, stay, &line, wanted);
        work->result->adds[stay->index] = true;
    } else if (wanted > 0 && !settled) {
        work->verdict = PRICING_NO_EXTRA;
    }
    pricing_flush (work, bucket);
}

static void add_extra (struct pricing_work *work, const struct pricing_stay *stay, struct bytes code)
{
    struct demand demand;
    bool any_unchanged = false;
    if (!open_demand (work, stay, code, &demand)) {
        work->verdict = PRICING_NO_EXTRA;
        return;
    }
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
