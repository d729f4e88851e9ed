/* A city tax keeps the price and the rule with which it was sold. Its amount follows from these and from the booking
 * as it is now. Nights and persons that owe none keep their line, with the price 0. */
#include "node/services/pricing/pricing_work.h"

#include "node/services/base/amount.h"

#define WHOLE_RATE 10000

static bool has_same_provider (struct service_call *call, const struct reserve_item *a, const struct reserve_item *b)
{
    const struct offer_head heads[] = {offer_head_of (call, &a->offer), offer_head_of (call, &b->offer)};
    return id_equal (&heads[0].provider, &heads[1].provider);
}

/* A guest who changes the room type or rate plan does not arrive again. */
static uint64_t arrival_of (struct service_call *call, const struct pricing_input *input, size_t index)
{
    uint64_t arrival = input->items[index].first;
    for (uint64_t before = 0; before != arrival;) {
        before = arrival;
        meter_charge (input->count);
        for (size_t i = 0; i < input->count; i++)
            if (reserve_item_end (&input->items[i]) == arrival &&
                has_same_provider (call, &input->items[i], &input->items[index]))
                arrival = input->items[i].first;
    }
    return arrival;
}

/* What one of the item's rooms costs for one of the tax's nights, after discounts and without VAT, times the tax's rate. */
static uint64_t share_of_room (
    const struct pricing_result *result, const struct reserve_item *item, const struct reserve_line *tax)
{
    wide sum = 0, whole = (wide) WHOLE_RATE * tax->count * reserve_item_quantity (item);
    meter_charge (result->count);
    for (const struct reserve_line *room = result->lines; room < result->lines + result->count; room++) {
        uint64_t nights = amount_less (
            amount_min (room->first + room->count, tax->first + tax->count), amount_max (room->first, tax->first));
        if (room->kind == RESERVE_LINE_KIND_ITEM && room->item == tax->item)
            sum += (wide) ((uint64_t) room->amount_minor - room->discount_minor) * nights * tax->rule.rate *
                   WHOLE_RATE / room->count / (WHOLE_RATE + room->tax_rate);
    }
    return (uint64_t) ((sum + whole / 2) / whole);
}

/* Of a tax for each room, the exempt guests' share is not owed. */
static uint64_t price_of (
    const struct pricing_result *result, const struct reserve_item *item, const struct reserve_line *tax)
{
    uint64_t price = tax->base_price_minor + (tax->rule.rate > 0 ? share_of_room (result, item, tax) : 0);
    uint64_t people = amount_max (item->people, 1);
    return pricing_is_personal (tax->per) ? price
                                          : amount_share (price, amount_less (people, item->tax_exempt), people);
}

void pricing_city_tax_draft (struct pricing_work *work, const struct pricing_stay *stay, uint64_t bucket)
{
    const struct reserve_item *item = stay->item;
    size_t count = work->drafts_count, mark = work->call->arena->used;
    uint64_t exempt = item->tax_exempt;
    bool is_plain = true;
    for (size_t i = 0; i < count; i++)
        is_plain = is_plain && !work->drafts[i].has_rule && (exempt == 0 || !work->drafts[i].city_tax);
    if (is_plain)
        return;
    struct reserve_line *taxes = service_clone (work->call, work->drafts, count, 0, sizeof *taxes);
    work->drafts_count = 0;
    for (struct reserve_line *tax = taxes; tax < taxes + count; tax++) {
        uint64_t spared = tax->city_tax && pricing_is_personal (tax->per) ? amount_min (exempt, tax->quantity) : 0;
        exempt -= spared;
        if (tax->rule.has_max_nights &&
            bucket - arrival_of (work->call, work->input, stay->index) >= tax->rule.max_nights)
            spared = tax->quantity;
        if (tax->city_tax) {
            tax->first = bucket;
            tax->base_price_minor = tax->has_base_price_minor ? tax->base_price_minor : tax->unit_price_minor;
            tax->has_base_price_minor = tax->has_rule = true;
            tax->unit_price_minor = 0;
            pricing_draft (work, stay, tax, spared);
            tax->unit_price_minor = price_of (work->result, item, tax);
        }
        pricing_draft (work, stay, tax, tax->quantity - spared);
    }
    work->call->arena->used = mark;
}

void pricing_city_tax_follow (
    struct service_call *call, const struct pricing_input *input, struct pricing_result *result)
{
    for (struct reserve_line *tax = result->lines; tax < result->lines + result->count; tax++) {
        if (tax->rule.rate == 0 ||
            (tax->rule.has_max_nights &&
                tax->first + tax->count - arrival_of (call, input, tax->item) > tax->rule.max_nights))
            continue;
        tax->unit_price_minor = price_of (result, &input->items[tax->item], tax);
        tax->amount_minor = (int64_t) (tax->unit_price_minor * tax->quantity * tax->count);
    }
}
