/* Reading the priced lines of a reservation: those that it stores, or else those that follow from its rates. */
#include "node/services/booking/stay/reserve_record.h"

#include "schemas/runtime/assert.h"

static_assert (RESERVATION_RATES_COUNT_MAX <= RESERVE_PRICE_LINES_MAX, "a line for each rate");

size_t reserve_price_rates_count (const struct reservation *priced)
{
    return priced->has_rates ? priced->rates_count : priced->items_count;
}

struct reserve_rate reserve_price_rate (const struct reservation *priced, size_t i)
{
    if (priced->has_rates)
        return priced->rates[i];
    const struct reserve_item *item = &priced->items[i];
    return (struct reserve_rate){.offer = item->offer,
        .first = item->first,
        .count = reserve_item_count (item),
        .quantity = reserve_item_quantity (item),
        .price_minor = priced->prices_minor[i]};
}

/* Sets the name and the tax rate, without keeping the rest of the offer in the arena. */
static void describe_offer (struct service_call *call, struct reserve_line *line)
{
    uint8_t *name = service_alloc (call, NAME_TEXT_LEN_MAX);
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_OFFER, &line->offer);
    struct offer offer;
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* offers are never deleted */
        return;
    }
    struct offer_label label =
        offer.has_original ? offer.original : (struct offer_label){.name = offer.name, .tax_rate = offer.tax_rate};
    line->name = bytes_of (memcpy (name, label.name.data, label.name.len), label.name.len);
    line->tax_rate = label.tax_rate;
    call->arena->used = mark;
}

static uint64_t units_of (const struct reserve_item *item)
{
    return (uint64_t) reserve_item_count (item) * reserve_item_quantity (item);
}

static size_t lines_of_rates (
    struct service_call *call, const struct reservation *priced, bool labelled, struct reserve_line *lines)
{
    size_t count = priced->items_count > 0 ? reserve_price_rates_count (priced) : 0, item = 0;
    uint64_t units = 0; /* of that item, in the rates so far: they are in the order of the items */
    for (size_t i = 0; i < count; i++) {
        struct reserve_rate rate = reserve_price_rate (priced, i);
        if (units >= units_of (&priced->items[item]) && item + 1 < priced->items_count) {
            item++;
            units = 0;
        }
        units += rate.count * rate.quantity;
        lines[i] = (struct reserve_line){.kind = RESERVE_LINE_KIND_ITEM,
            .offer = rate.offer,
            .first = rate.first,
            .count = rate.count,
            .quantity = rate.quantity,
            .unit_price_minor = rate.price_minor,
            .amount_minor = (int64_t) (rate.price_minor * rate.count * rate.quantity),
            .has_item = true,
            .item = item};
        if (i > 0 && id_equal (&lines[i - 1].offer, &rate.offer)) {
            lines[i].name = lines[i - 1].name;
            lines[i].tax_rate = lines[i - 1].tax_rate;
        } else if (labelled) {
            describe_offer (call, &lines[i]);
        }
    }
    return count;
}

size_t reserve_price_lines (struct service_call *call, const struct reservation *priced, struct reserve_line *lines)
{
    if (!priced->has_lines)
        return lines_of_rates (call, priced, true, lines);
    for (size_t i = 0; i < priced->lines_count; i++)
        lines[i] = priced->lines[i];
    return priced->lines_count;
}

size_t reserve_price_borrow_lines (
    struct service_call *call, const struct reservation *priced, bool labelled, const struct reserve_line **lines)
{
    *lines = priced->lines;
    if (priced->has_lines)
        return priced->lines_count;
    struct reserve_line *derived = service_alloc (call, reserve_price_rates_count (priced) * sizeof *derived);
    *lines = derived;
    return lines_of_rates (call, priced, labelled, derived);
}

/* With their guests, units that are kept count as unchanged even if the offer has got prices by guests since. */
size_t reserve_price_old_lines (struct service_call *call, const struct reservation *priced, struct reserve_line *lines)
{
    size_t count = reserve_price_lines (call, priced, lines);
    for (size_t i = 0; !priced->has_lines && i < count; i++) {
        const struct reserve_item *item = &priced->items[lines[i].item];
        lines[i].has_adults = item->has_people && item->people % reserve_item_quantity (item) == 0;
        lines[i].adults = lines[i].has_adults ? item->people / reserve_item_quantity (item) : 0;
    }
    return count;
}

size_t reserve_price_all_lines (struct service_call *call, const struct reservation *priced, struct reserve_line *lines)
{
    size_t count = reserve_price_lines (call, priced, lines), items = priced->items_count;
    for (size_t i = 0; priced->has_parts && i < priced->parts_count; i++) {
        const struct reservation_part *part = &priced->parts[i];
        if (!part->has_lines || count + part->lines_count > RESERVE_PRICE_LINES_MAX)
            return 0;
        for (size_t k = 0; k < part->lines_count; k++) {
            lines[count] = part->lines[k];
            lines[count++].item += part->lines[k].has_item ? items : 0;
        }
        items += part->items_count;
    }
    return count;
}

static bool has_offer (const struct reservation *reservation, const struct id *offer)
{
    for (size_t i = 0; i < reservation->items_count; i++)
        if (id_equal (&reservation->items[i].offer, offer))
            return true;
    return false;
}

void reserve_price_pick (
    struct service_call *call, const struct reservation *whole, uint32_t bits, struct reservation *picked)
{
    size_t count = 0;
    if (!whole->has_lines)
        return;
    for (size_t i = 0; i < whole->lines_count; i++)
        count += has_offer (picked, &whole->lines[i].offer);
    picked->lines = service_alloc (call, count * sizeof *picked->lines);
    picked->lines_count = 0;
    picked->total_minor = 0;
    for (size_t i = 0; i < whole->lines_count; i++) {
        if (!has_offer (picked, &whole->lines[i].offer))
            continue;
        struct reserve_line *line = &picked->lines[picked->lines_count++];
        *line = whole->lines[i];
        line->item = (uint64_t) __builtin_popcount (bits & ((UINT32_C (1) << line->item) - 1));
        picked->total_minor += (uint64_t) line->amount_minor;
    }
}

void reserve_price_describe (
    struct service_call *call, const struct reservation *part, struct reservation_part *described)
{
    size_t count = part->has_lines ? part->lines_count : reserve_price_rates_count (part);
    if (count > RESERVATION_PART_LINES_COUNT_MAX)
        return;
    described->has_lines = true;
    described->lines = service_alloc (call, count * sizeof *described->lines);
    described->lines_count = reserve_price_old_lines (call, part, described->lines);
    for (size_t i = 0; i < described->lines_count; i++) /* the other shard may be at cluster version 3 */
        described->lines[i].has_city_tax = described->lines[i].has_rule = described->lines[i].has_sum =
            described->lines[i].has_tip = false;
}
