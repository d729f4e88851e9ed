#include "node/services/booking/stay/stay.h"

#include <stdlib.h>
#include <string.h>

#include "node/services/inventory/stock/calendar.h"
#include "node/services/pricing/pricing_discount.h"

#define LINE_WORK 3

static_assert (STAYS_MAX == RESERVATION_ITEMS_COUNT_MAX, "each item may be a stay");

/* The earliest stay also has the items before it: a party that is seated early keeps its stay. */
struct sold_stay *stay_of_item (const struct reservation *reservation, size_t i)
{
    struct sold_stay *found = NULL;
    for (size_t k = 0; k < reservation->stays_count; k++) {
        struct sold_stay *sold = &reservation->stays[k];
        if (stay_is_of (sold, &reservation->items[i]) && (found == NULL || sold->first <= reservation->items[i].first))
            found = sold;
    }
    return found;
}

bool stay_offers_are_alike (const struct offer_head *a, const struct offer_head *b)
{
    return id_equal (&a->offer, &b->offer) ||
           (id_equal (&a->provider, &b->provider) && calendar_bucket_s (a) > 0 &&
               calendar_bucket_s (a) == calendar_bucket_s (b) && calendar_phase_s (a) == calendar_phase_s (b) &&
               memcmp (a->currency, b->currency, sizeof a->currency) == 0);
}

/* ---- dividing items into stays */

static bool is_whole (const struct item_chain *old, const struct chains *chains)
{
    uint64_t rooms = 0;
    for (size_t i = 0; i < chains->count; i++)
        if (chain_covers (&chains->list[i], old->first) && chain_covers (&chains->list[i], old->first + old->count - 1))
            rooms += chains->list[i].quantity;
    return rooms >= old->quantity;
}

/* Whether the nights from `first` to before `end` were given up in the middle of an old chain. */
static bool is_gap (const struct stay_list *old, const struct reservation *reservation, const struct id *offer,
    uint64_t first, uint64_t end)
{
    struct chains before, after;
    for (size_t i = 0; old != NULL && i < old->count; i++) {
        const struct stay *stay = &old->stays[i];
        if (!id_equal (&stay->sold.offer, offer) || stay->first >= first || stay->end <= end)
            continue;
        chain_find_joined (
            old->reservation->items, old->reservation->items_count, stay->items, stay->sold.joined, &before);
        chain_find (reservation->items, reservation->items_count,
            chain_items_of (reservation->items, reservation->items_count, offer), &after);
        for (size_t c = 0; c < before.count; c++)
            if (chain_covers (&before.list[c], first - 1) && chain_covers (&before.list[c], end) &&
                (stay->sold.joined || !is_whole (&before.list[c], &after) ||
                    chain_units_in (&after, first) <
                        reserve_units_in (old->reservation->items, old->reservation->items_count, offer, first)))
                return true;
    }
    return false;
}

static int compare_items (const void *a, const void *b)
{
    const struct reserve_item *x = a, *y = b;
    int order =
        x->first != y->first ? (x->first > y->first) - (x->first < y->first) : id_compare (&x->offer, &y->offer);
    return order != 0 ? order : bytes_compare (x->rate_plan, y->rate_plan);
}

void stay_divide (struct service_call *call, const struct stay_list *old, struct reservation *reservation)
{
    size_t count = reservation->items_count;
    struct reserve_item *items = service_clone (call, reservation->items, count, 0, sizeof *items);
    struct sold_stay *of[STAYS_MAX] = {NULL};
    qsort (items, count, sizeof *items, compare_items);
    reservation->stays = service_alloc (call, count * sizeof *reservation->stays);
    reservation->stays_count = 0;
    for (size_t i = 0; i < count; i++) {
        for (size_t k = 0; k < i; k++) {
            uint64_t end = reserve_item_end (&items[k]);
            if (!stay_is_of (of[k], &items[i]))
                continue;
            bool gap = end < items[i].first && is_gap (old, reservation, &items[i].offer, end, items[i].first);
            of[i] = gap || end >= items[i].first ? of[k] : of[i];
            of[k]->joined = of[k]->joined || gap;
        }
        if (of[i] != NULL)
            continue;
        of[i] = &reservation->stays[reservation->stays_count++];
        *of[i] = (struct sold_stay){.offer = items[i].offer, .rate_plan = items[i].rate_plan, .first = items[i].first};
    }
}

/* ---- prices. They are limited to MINOR_UNITS_MAX, so that no product overflows; a larger total is refused anyway. */

static bool is_of_items (const struct reserve_line *line, uint32_t items)
{
    return line->has_item && reserve_has_item (items, line->item);
}

static uint64_t net_of (const struct reserve_line *line)
{
    return amount_min ((uint64_t) line->amount_minor - line->discount_minor, MINOR_UNITS_MAX);
}

uint64_t stay_price (const struct stay *stay, uint32_t items, uint64_t first, uint64_t end)
{
    const struct promotion_use *promotion = &stay->all->reservation->promotion;
    uint64_t price = 0;
    meter_charge (stay->all->lines_count * LINE_WORK);
    for (size_t i = 0; i < stay->all->lines_count; i++) {
        const struct reserve_line *line = &stay->all->lines[i];
        if (!is_of_items (line, items) || (line->kind != RESERVE_LINE_KIND_ITEM && !line->included))
            continue;
        uint64_t last = amount_min (end, line->first + line->count);
        for (uint64_t night = amount_max (first, line->first); night < last;) {
            struct pricing_run_price run = pricing_discount_run (promotion, &stay->head, line, night);
            price += amount_share (run.net_minor, amount_min (last, run.end) - run.first, run.end - run.first) -
                     amount_share (run.net_minor, night - run.first, run.end - run.first);
            night = run.end;
        }
    }
    return amount_min (price, MINOR_UNITS_MAX);
}

uint64_t stay_chain_rooms (const struct stay *stay, size_t c, size_t i, uint64_t *skipped)
{
    *skipped = 0;
    if (!reserve_has_item (stay->chains.list[c].items, i))
        return 0;
    for (size_t k = 0; k < c; k++)
        *skipped += reserve_has_item (stay->chains.list[k].items, i) ? stay->chains.list[k].quantity : 0;
    return stay->sold.has_policy ? reserve_item_quantity (&stay->all->reservation->items[i])
                                 : stay->chains.list[c].quantity;
}

void stay_split_fee (const struct stay *stay, uint64_t fee_minor, bool owes_price, struct fee_rates *rates)
{
    struct fee_rates rooms = {0};
    for (size_t i = 0; i < stay->all->lines_count; i++) {
        const struct reserve_line *line = &stay->all->lines[i];
        if (is_of_items (line, stay->items) &&
            (line->kind == RESERVE_LINE_KIND_ITEM ||
                (owes_price && net_of (line) > 0 && (line->included || !line->mandatory))))
            fee_rates_add (&rooms, line->tax_rate, (int64_t) amount_max (net_of (line), 1));
    }
    uint64_t weight = (uint64_t) fee_rates_sum (&rooms);
    for (size_t i = 0; i < rooms.count; i++) {
        uint64_t share = amount_share (fee_minor, (uint64_t) rooms.list[i].amount_minor, weight);
        fee_rates_add (rates, rooms.list[i].tax_rate, (int64_t) share);
        weight -= (uint64_t) rooms.list[i].amount_minor;
        fee_minor -= share;
    }
}

/* ---- the list */

/* A policy charges its fee for each item, unless that continues or joins an earlier one, at whatever rate plan. */
static uint64_t count_policy_fees (const struct reservation *reservation, const struct stay *stay)
{
    uint64_t fees = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        if (reserve_has_item (stay->items, i))
            fees += item->first == stay->first || (calendar_bucket_s (&stay->head) == 0 && !stay->sold.joined);
        else if (id_equal (&item->offer, &stay->sold.offer) && item->first < stay->first &&
                 reserve_item_end (item) >= stay->first && stay_of_item (reservation, i)->has_policy)
            return 0;
    }
    return fees;
}

void stay_find_chains (struct stay *stay)
{
    const struct reservation *reservation = stay->all->reservation;
    struct reserve_item items[RESERVATION_ITEMS_COUNT_MAX];
    for (size_t i = 0; i < reservation->items_count; i++) {
        items[i] = reservation->items[i];
        items[i].agreed_price_minor = 0;
    }
    for (size_t i = 0; i < stay->all->lines_count; i++) /* equal items are ordered by what they cost */
        if (is_of_items (&stay->all->lines[i], stay->items) && stay->all->lines[i].kind == RESERVE_LINE_KIND_ITEM)
            items[stay->all->lines[i].item].agreed_price_minor += net_of (&stay->all->lines[i]);
    chain_find_joined (items, reservation->items_count, stay->items, stay->sold.joined, &stay->chains);
}

static void read_stay (const struct reservation *reservation, const struct sold_stay *sold, struct stay *stay)
{
    for (size_t i = 0; i < reservation->items_count; i++) {
        if (stay_of_item (reservation, i) != sold)
            continue;
        stay->items |= UINT32_C (1) << i;
        stay->first = amount_min (stay->first, reservation->items[i].first);
        stay->end = amount_max (stay->end, reserve_item_end (&reservation->items[i]));
        stay->is_no_show = reserve_item_stage (reservation, i) == RESERVE_STAGE_NO_SHOW;
    }
    stay->chains.count = 1;
    if (sold->has_policy)
        stay->chains.list[0] = (struct item_chain){
            stay->first, stay->end - stay->first, count_policy_fees (reservation, stay), stay->items};
    else
        stay_find_chains (stay);
    for (size_t i = 0; i < stay->all->lines_count; i++) {
        const struct reserve_line *line = &stay->all->lines[i];
        uint64_t *sum = line->kind == RESERVE_LINE_KIND_ITEM || line->included ? &stay->price_minor
                        : line->mandatory || line->city_tax                    ? &stay->mandatory_minor
                                                                               : &stay->optional_minor;
        if (is_of_items (line, stay->items))
            *sum = amount_min (*sum + net_of (line), MINOR_UNITS_MAX);
    }
}

struct stay_list *stay_list_open (struct service_call *call, const struct reservation *reservation)
{
    struct stay_list *list = service_alloc (call, sizeof *list);
    struct reservation *copy = service_clone (call, reservation, 1, 0, sizeof *copy);
    if (copy->stays_count == 0)
        stay_divide (call, NULL, copy);
    *list = (struct stay_list){
        .call = call, .reservation = copy, .stays = service_alloc (call, copy->stays_count * sizeof *list->stays)};
    list->lines_count = reserve_price_borrow_lines (call, copy, true, &list->lines);
    for (size_t i = 0; i < copy->stays_count; i++) {
        struct stay *stay = &list->stays[list->count];
        *stay = (struct stay){.all = list,
            .sold = copy->stays[i],
            .head = offer_head_of (call, &copy->stays[i].offer),
            .first = UINT64_MAX};
        read_stay (copy, &copy->stays[i], stay);
        list->count += stay->items != 0;
    }
    return list;
}

void stay_list_store (const struct stay_list *list, struct reservation *reservation)
{
    reservation->stays = service_alloc (list->call, list->count * sizeof *reservation->stays);
    reservation->has_stays = false;
    for (size_t i = 0; i < list->count; i++) {
        struct sold_stay *sold = &reservation->stays[i];
        *sold = list->stays[i].sold;
        sold->no_show_fee_minor = amount_min (sold->no_show_fee_minor, list->stays[i].price_minor);
        sold->has_eased = sold->eased;
        sold->has_joined = sold->joined;
        if (sold->terms.has_deposit || sold->terms.has_cancellation || sold->terms.has_no_show || sold->has_policy ||
            sold->levels_count > 0 || sold->joined || sold->has_no_show_fee_minor)
            reservation->has_stays = true;
    }
    reservation->stays_count = reservation->has_stays ? list->count : 0;
}
