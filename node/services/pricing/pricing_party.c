/* An offer's party_price. It is part of the first slot's price, so that deposits and fees count it like any other. */
#include "node/services/pricing/pricing_work.h"

#include "node/services/base/item.h"

/* Tables whose guests are not given count as full. */
static uint64_t guests_of (const struct offer *offer, const struct reserve_item *item)
{
    return item->has_people ? item->people : reserve_item_quantity (item) * amount_max (offer->people, 1);
}

/* The guests who arrive together with the item; 0 if they only stay on. */
static uint64_t party_of (
    const struct offer *offer, const struct reserve_item *items, size_t count, const struct reserve_item *item)
{
    uint64_t party = 0;
    for (size_t i = 0; i < count; i++) {
        if (reserve_item_end (&items[i]) == item->first && id_equal (&items[i].offer, &item->offer) &&
            guests_of (offer, &items[i]) >= guests_of (offer, item))
            return 0;
        party += items[i].first == item->first ? guests_of (offer, &items[i]) : 0;
    }
    return party;
}

static uint64_t guests_per_unit (const struct offer *offer, const struct reserve_line *line)
{
    return line->has_adults ? line->adults + line->children_count : amount_max (offer->people, 1);
}

/* A party that keeps its offer and size keeps its price, also if it was sold without one. */
static uint64_t person_minor (struct pricing_work *work, const struct pricing_stay *stay)
{
    const struct pricing_input *input = work->input;
    const struct offer *offer = &stay->offer;
    uint64_t party = party_of (offer, input->items, input->count, stay->item), kept = 0;
    size_t continues = input->lineage.continues[stay->index];
    const struct reserve_item *old = continues > 0 ? &input->old_items[continues - 1] : NULL;
    if (old == NULL || !id_equal (&old->offer, &offer->offer) ||
        party_of (offer, input->old_items, input->old_items_count, old) != party)
        return party >= offer->party_price.least_people ? offer->party_price.person_minor : 0;
    for (size_t i = 0; i < input->old_count; i++)
        if (input->old_lines[i].has_party_minor && input->old_lines[i].item == continues - 1)
            kept = input->old_lines[i].party_minor / guests_per_unit (offer, &input->old_lines[i]);
    return kept;
}

void pricing_party_add (struct pricing_work *work, const struct pricing_stay *stay, bool is_first)
{
    uint64_t each = is_first && stay->offer.kind == OFFER_KIND_TABLE ? person_minor (work, stay) : 0;
    for (size_t i = 0; i < work->drafts_count && stay->offer.kind == OFFER_KIND_TABLE; i++) {
        struct reserve_line *line = &work->drafts[i];
        uint64_t party_minor = each * guests_per_unit (&stay->offer, line);
        if (line->kind != RESERVE_LINE_KIND_ITEM || line->agreed || line->party_minor == party_minor)
            continue;
        uint64_t base_minor = line->has_base_price_minor ? line->base_price_minor : line->unit_price_minor;
        line->unit_price_minor += party_minor - line->party_minor;
        line->has_party_minor = party_minor > 0;
        line->party_minor = party_minor;
        line->has_base_price_minor = base_minor != line->unit_price_minor;
        line->base_price_minor = line->has_base_price_minor ? base_minor : 0;
        line->amount_minor = (int64_t) (line->unit_price_minor * line->quantity);
        if (line->unit_price_minor > MINOR_UNITS_MAX / line->quantity)
            work->verdict = PRICING_TOO_LARGE;
    }
}
