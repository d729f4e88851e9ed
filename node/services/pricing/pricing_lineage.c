/* Which old item each item of a change continues. The desk can say so by its number; otherwise it is the likeliest. */
#include "node/services/pricing/pricing.h"

#include "node/services/base/amount.h"
#include "node/services/base/rights.h"
#include "node/services/inventory/stock/calendar.h"

#define ITEMS_MAX RESERVATION_ITEMS_COUNT_MAX

/* ---- the order of items */

static bool comes_before (const struct reserve_item *a, const struct reserve_item *b)
{
    const uint64_t keys[][2] = {{a->first, b->first}, {reserve_item_count (a), reserve_item_count (b)},
        {a->people, b->people}, {a->adults, b->adults}, {reserve_item_quantity (a), reserve_item_quantity (b)},
        {a->children_count, b->children_count}, {a->agreed_price_minor, b->agreed_price_minor},
        {a->extras_count, b->extras_count}};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        if (keys[i][0] != keys[i][1])
            return keys[i][0] < keys[i][1];
    int order = id_equal (&a->offer, &b->offer) ? bytes_compare (a->rate_plan, b->rate_plan)
                                                : id_compare (&a->offer, &b->offer);
    for (size_t i = 0; order == 0 && i < a->extras_count; i++)
        order = bytes_compare (a->extras[i].code, b->extras[i].code);
    return order < 0;
}

void pricing_items_order (const struct reserve_item *items, size_t count, size_t *order)
{
    for (size_t i = 0; i < count; i++) {
        size_t at = i;
        for (; at > 0 && !PLANTED (LAW_5_ORDER_DECIDES) && comes_before (&items[i], &items[order[at - 1]]); at--)
            order[at] = order[at - 1];
        order[at] = i;
    }
}

/* ---- which old item a new one continues */

bool pricing_is_desk (struct service_call *call, const struct id *offer)
{
    struct offer_head head;
    return offer_head_load (call, offer, &head) && rights_may (call, &head.provider, RIGHT_BOOKINGS);
}

bool pricing_check_waiter (struct service_call *call, const struct id *offer, const char *field)
{
    struct offer_head head;
    return !offer_head_load (call, offer, &head) || rights_check_waiter (call, &head.provider, RIGHT_CORRECT, field);
}

static bool has_same_extras (const struct reserve_item *a, const struct reserve_item *b)
{
    size_t shared = 0;
    for (size_t i = 0; i < a->extras_count; i++)
        for (size_t k = 0; k < b->extras_count; k++)
            shared += bytes_equal (a->extras[i].code, b->extras[k].code);
    return shared == a->extras_count && shared == b->extras_count;
}

/* 0: the new item cannot continue the old one. Otherwise, the higher the likelier. */
static unsigned likeness (
    struct service_call *call, const struct reservation *booked, size_t k, const struct reserve_item *item)
{
    const struct reserve_item *old = &booked->items[k];
    uint64_t stage = booked->has_stages ? booked->stages[k] : booked->stage;
    struct offer_head had, head;
    bool same_offer = id_equal (&old->offer, &item->offer), same_plan = bytes_equal (old->rate_plan, item->rate_plan);
    if (!same_offer && (!offer_head_load (call, &old->offer, &had) || !offer_head_load (call, &item->offer, &head) ||
                           !id_equal (&had.provider, &head.provider) || had.kind != head.kind ||
                           calendar_bucket_s (&had) != calendar_bucket_s (&head)))
        return 0;
    bool same_dates = old->first == item->first && reserve_item_count (old) == reserve_item_count (item);
    bool both_agreed = old->has_agreed_price_minor && item->has_agreed_price_minor;
    bool same_party = old->people == (item->has_adults ? item->adults + item->children_count : item->people);
    const bool signs[] = {item->has_number && item->number == reserve_item_number (booked->items, k), same_offer,
        item->has_rate_plan && same_plan, reserve_items_overlap (old, item), same_dates,
        reserve_item_quantity (old) == reserve_item_quantity (item), same_plan, same_party,
        both_agreed && old->agreed_price_minor == item->agreed_price_minor, both_agreed,
        has_same_extras (old, item) && old->children_count == item->children_count, stage == RESERVE_STAGE_COMPLETED,
        stage == RESERVE_STAGE_CHECKED_IN}; /* the strongest first */
    unsigned score = 1;
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
        score = 2 * score + signs[i];
    return score;
}

/* An old item may be continued by several new ones only if they follow each other: a second room is not a continuation. */
static bool is_available (
    const struct reserve_item *items, size_t count, const struct pricing_lineage *lineage, size_t i, size_t old)
{
    for (size_t k = 0; k < count; k++)
        if (lineage->continues[k] == old + 1 && reserve_items_overlap (&items[k], &items[i]))
            return false;
    return true;
}

/* What the item costs, after its share of the discount. */
static uint64_t net_price (const struct reservation *old, size_t k)
{
    uint64_t sum = old->has_lines ? 0
                                  : old->prices_minor[k] * reserve_item_count (&old->items[k]) *
                                        reserve_item_quantity (&old->items[k]);
    for (size_t i = 0; i < old->lines_count; i++)
        if (old->lines[i].has_item && old->lines[i].item == k)
            sum += (uint64_t) old->lines[i].amount_minor - old->lines[i].discount_minor;
    return amount_min (sum, MINOR_UNITS_MAX);
}

/* Of old items that are equally likely, the cheaper one is continued. The first heir gets its number. */
static void find_predecessors (struct service_call *call, const struct reservation *old,
    const struct reserve_item *items, size_t count, struct pricing_lineage *lineage, uint64_t *numbers)
{
    bool has_heir[ITEMS_MAX] = {false};
    uint64_t scores[ITEMS_MAX][ITEMS_MAX];
    size_t order[ITEMS_MAX], old_order[ITEMS_MAX];
    pricing_items_order (items, count, order);
    pricing_items_order (old->items, old->items_count, old_order);
    for (size_t k = 0; k < old->items_count; k++) {
        uint64_t price_minor = net_price (old, k);
        for (size_t i = 0; i < count; i++)
            scores[i][k] = amount_less (likeness (call, old, k, &items[i]) * (MINOR_UNITS_MAX + 1), price_minor);
    }
    for (size_t round = 0; round < count; round++) {
        size_t best_new = count, best_old = 0;
        uint64_t best = 0;
        for (size_t pair = 0; pair < count * old->items_count; pair++) {
            size_t i = order[pair / old->items_count], k = old_order[pair % old->items_count];
            if (lineage->continues[i] == 0 && scores[i][k] > best && is_available (items, count, lineage, i, k)) {
                best = scores[i][k];
                best_new = i;
                best_old = k;
            }
        }
        if (best_new == count)
            return;
        lineage->continues[best_new] = (uint8_t) (1 + best_old);
        numbers[best_new] = has_heir[best_old] ? 0 : reserve_item_number (old->items, best_old);
        has_heir[best_old] = true;
    }
}

uint64_t pricing_lineage_last_number (const struct reservation *reservation)
{
    uint64_t last = reservation->last_number;
    for (size_t i = 0; i < reservation->items_count; i++)
        last = amount_max (last, reserve_item_number (reservation->items, i));
    return last;
}

struct pricing_lineage pricing_lineage_find (
    struct service_call *call, const struct reservation *old, struct reserve_item *items, size_t count)
{
    struct pricing_lineage lineage = {0};
    uint64_t numbers[ITEMS_MAX] = {0}, last = old != NULL ? pricing_lineage_last_number (old) : 0;
    for (size_t i = 0; i < count; i++) {
        items[i].has_number = items[i].has_number && old != NULL && pricing_is_desk (call, &items[i].offer);
        lineage.is_chosen = lineage.is_chosen || (items[i].has_number && old->items_count > 1);
    }
    if (old != NULL)
        find_predecessors (call, old, items, count, &lineage, numbers);
    for (size_t i = 0; i < count; i++)
        reserve_item_set_number (items, i, numbers[i] != 0 ? numbers[i] : last++ % ITEM_NUMBER_MAX + 1);
    return lineage;
}
