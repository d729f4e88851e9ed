#include "node/services/booking/stay/night.h"

#include <stdlib.h>
#include <string.h>

#include "node/services/pricing/pricing_discount.h"
#include "schemas/runtime/assert.h"

#define LINE_WORK 3
#define PAIR_WORK 4

static bool same_rate (const struct commitment *a, const struct commitment *b)
{
    return id_equal (&a->offer, &b->offer) && bytes_equal (a->rate_plan, b->rate_plan);
}

/* A millionth that was cut off must decide no order. */
static uint64_t rounded (uint64_t micro)
{
    return (micro + 50) / 100 * 100;
}

int night_compare (const void *a, const void *b)
{
    const struct commitment *x = a, *y = b;
    const uint64_t keys[][2] = {{rounded (x->charge_micro), rounded (y->charge_micro)},
        {x->price_minor, y->price_minor}, {x->base_minor, y->base_minor}, {x->discount_micro, y->discount_micro},
        {x->flat, y->flat}, {x->tax_rate, y->tax_rate}, {x->night_minor, y->night_minor}, {x->detached, y->detached}};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        if (keys[i][0] != keys[i][1])
            return keys[i][0] > keys[i][1] ? -1 : 1;
    int order = id_compare (&x->offer, &y->offer);
    return order != 0 ? order : bytes_compare (x->rate_plan, y->rate_plan);
}

/* ---- rooms */

struct night_source *night_source_new (const struct stay_list *list)
{
    struct night_source *source = service_alloc (list->call, sizeof *source);
    source->list = list;
    source->count = 0;
    for (size_t s = 0; s < list->count; s++) {
        source->charges[s] = service_alloc (list->call, list->stays[s].chains.count * sizeof **source->charges);
        for (size_t c = 0; c < list->stays[s].chains.count; c++)
            source->charges[s][c] = stay_charge_now (&list->stays[s], c);
    }
    return source;
}

static void stop_at (uint64_t bound, uint64_t night, uint64_t *end)
{
    *end = bound > night ? amount_min (*end, bound) : *end;
}

/* A room of item line `at`, with the extras that it includes. A percentage is part of its price, since unlike a
 * fixed discount it never passes to other rooms. */
static struct night_room price_room (const struct stay *stay, size_t at, uint64_t night, uint64_t *end)
{
    const struct stay_list *list = stay->all;
    const struct reserve_line *line = &list->lines[at];
    uint64_t price = amount_min (pricing_package_minor (list->lines, list->lines_count, at), MINOR_UNITS_MAX);
    struct night_room room = {.stay = (size_t) (stay - list->stays),
        .agreed = line->agreed,
        .own = {.offer = line->offer,
            .rate_plan = stay->sold.rate_plan,
            .price_minor = price,
            .base_minor = line->agreed                 ? price
                          : line->has_base_price_minor ? line->base_price_minor
                                                       : line->unit_price_minor,
            .tax_rate = line->tax_rate}};
    for (size_t i = at; i < list->lines_count && (i == at || list->lines[i].included); i++) {
        struct pricing_run_price run =
            pricing_discount_run (&list->reservation->promotion, &stay->head, &list->lines[i], night);
        room.net_micro += amount_share (run.net_minor, NIGHT_MICRO, (run.end - run.first) * line->quantity);
        stop_at (run.end, night, end);
    }
    room.most_micro = price * NIGHT_MICRO;
    if (list->reservation->promotion.discount.has_percent && room.net_micro < room.most_micro) {
        uint64_t percent = list->reservation->promotion.discount.percent;
        room.own.price_minor -= amount_share (price, percent, 100);
        room.own.base_minor -= amount_share (room.own.base_minor, percent, 100);
        room.most_micro = room.net_micro;
    }
    return room;
}

static void add_room (struct night_source *source, struct night_room room, size_t c, uint64_t night, uint64_t *end)
{
    const struct stay_charge *charge = &source->charges[room.stay][c];
    room.own.charge_micro = night < charge->full_end      ? room.net_micro
                            : night < charge->partial_end ? amount_share (room.net_micro, charge->part, charge->whole)
                                                          : 0;
    room.own.flat = charge->flat && night >= charge->full_end;
    stop_at (charge->full_end, night, end);
    stop_at (charge->partial_end, night, end);
    maitre_assert (source->count < NIGHT_ROOMS_MAX);
    source->rooms[source->count++] = room;
    source->price_minor = amount_min (source->price_minor + room.own.price_minor * room.own.quantity, MINOR_UNITS_MAX);
}

static void read_stay (struct night_source *source, const struct stay *stay, uint64_t night, uint64_t *end)
{
    uint64_t dealt[RESERVATION_ITEMS_COUNT_MAX] = {0}, skipped; /* an item's rooms are dealt out to its chains */
    meter_charge (stay->all->lines_count * LINE_WORK);
    for (size_t at = 0; at < stay->all->lines_count; at++) {
        const struct reserve_line *line = &stay->all->lines[at];
        if (line->kind != RESERVE_LINE_KIND_ITEM || !reserve_has_item (stay->items, line->item))
            continue;
        stop_at (line->first, night, end);
        if (night < line->first || night >= line->first + line->count)
            continue;
        struct night_room room = price_room (stay, at, night, end);
        uint64_t from = dealt[line->item], to = from + line->quantity;
        dealt[line->item] = to;
        for (size_t c = 0; c < stay->chains.count; c++) {
            uint64_t rooms = stay_chain_rooms (stay, c, line->item, &skipped);
            room.own.quantity = amount_less (amount_min (to, skipped + rooms), amount_max (from, skipped));
            if (room.own.quantity > 0)
                add_room (source, room, c, night, end);
        }
    }
}

static int compare_rooms (const void *a, const void *b)
{
    const struct night_room *x = a, *y = b;
    int order = night_compare (&x->own, &y->own);
    return order != 0 ? order : (x->net_micro > y->net_micro) - (x->net_micro < y->net_micro);
}

void night_read (struct night_source *source, const struct offer_head *pool, uint64_t night, uint64_t *end)
{
    source->count = 0;
    source->price_minor = 0;
    source->repriced = false;
    for (size_t s = 0; s < source->list->count; s++)
        if (night < source->list->stays[s].end && stay_offers_are_alike (&source->list->stays[s].head, pool))
            read_stay (source, &source->list->stays[s], night, end);
    qsort (source->rooms, source->count, sizeof *source->rooms, compare_rooms);
}

/* ---- pairs */

uint64_t night_fee_micro (const struct commitment *commitment, const struct night_room *room)
{
    if (room == NULL)
        return commitment->charge_micro;
    uint64_t lost = amount_less (commitment->price_minor, room->own.price_minor);
    uint64_t by_room = amount_min (lost, amount_less (commitment->base_minor, room->own.base_minor));
    uint64_t fee = by_room * NIGHT_MICRO; /* it is discounted like the charge */
    fee -= amount_share (fee, commitment->discount_micro, commitment->charge_micro + commitment->discount_micro);
    if (!commitment->flat)
        fee += amount_share (commitment->charge_micro, lost - by_room, commitment->price_minor);
    fee = amount_max (fee, amount_less (commitment->charge_micro, room->most_micro));
    return amount_min (fee, commitment->charge_micro);
}

/* The cheapest spare room at the commitment's rate that costs no less, or else the dearest. Of equal ones, it is
 * one that is discounted like the commitment. SIZE_MAX if there is none. */
static size_t choose_room (
    const struct night_source *source, const uint64_t *spare, const struct commitment *commitment)
{
    size_t best = SIZE_MAX;
    uint64_t least = UINT64_MAX;
    meter_charge (source->count * PAIR_WORK);
    for (size_t r = 0; r < source->count && !commitment->detached; r++) {
        uint64_t price = source->rooms[r].own.price_minor;
        uint64_t distance = price >= commitment->price_minor ? price : 2 * MINOR_UNITS_MAX + 1 - price;
        bool is_discounted = source->rooms[r].net_micro < price * NIGHT_MICRO;
        distance = 2 * distance + (is_discounted != (commitment->discount_micro > 0));
        if (spare[r] > 0 && distance < least && same_rate (commitment, &source->rooms[r].own)) {
            best = r;
            least = distance;
        }
    }
    return best;
}

struct claim {
    const struct commitment *commitment;
    uint64_t open;
    size_t room;          /* that it would choose, or SIZE_MAX */
    uint64_t saved_micro; /* by that room */
};

static int compare_claims (const void *a, const void *b)
{
    const struct claim *x = a, *y = b;
    if (x->saved_micro != y->saved_micro)
        return x->saved_micro > y->saved_micro ? -1 : 1;
    return night_compare (x->commitment, y->commitment);
}

static struct claim claim_of (
    const struct night_source *source, const uint64_t *spare, const struct commitment *commitment, uint64_t open)
{
    size_t r = choose_room (source, spare, commitment);
    const struct night_room *room = r != SIZE_MAX ? &source->rooms[r] : NULL;
    bool is_unchanged = source->repriced && room != NULL && room->own.price_minor == commitment->price_minor;
    return (struct claim){commitment, open, r,
        is_unchanged ? UINT64_MAX : rounded (commitment->charge_micro - night_fee_micro (commitment, room))};
}

/* The first claim has lost its room. With the next best, it queues again. */
static void claim_again (const struct night_source *source, const uint64_t *spare, struct claim *queue, size_t count)
{
    struct claim claim = claim_of (source, spare, queue->commitment, queue->open);
    size_t at = 0;
    while (at + 1 < count && claim.room != SIZE_MAX && queue[at + 1].saved_micro > claim.saved_micro)
        at++;
    memmove (queue, queue + 1, at * sizeof *queue);
    queue[at] = claim;
}

/* The commitment whose fee a room lowers most chooses first. */
static size_t match (
    const struct night_source *source, const struct commitment *commitments, size_t count, struct night_pair *pairs)
{
    struct claim *order = service_alloc (source->list->call, count * sizeof *order);
    uint64_t *spare = service_alloc (source->list->call, source->count * sizeof *spare);
    size_t made = 0;
    for (size_t r = 0; r < source->count; r++)
        spare[r] = source->rooms[r].own.quantity;
    for (size_t i = 0; i < count; i++)
        order[i] = claim_of (source, spare, &commitments[i], commitments[i].quantity);
    qsort (order, count, sizeof *order, compare_claims);
    for (struct claim *claim = order; claim < order + count; claim += claim->open == 0) {
        const struct night_room *room = claim->room != SIZE_MAX ? &source->rooms[claim->room] : NULL;
        if (room != NULL && spare[claim->room] == 0) {
            claim_again (source, spare, claim, (size_t) (order + count - claim));
            continue;
        }
        uint64_t fee = night_fee_micro (claim->commitment, room),
                 quantity = room != NULL ? amount_min (claim->open, spare[claim->room]) : claim->open;
        pairs[made++] =
            (struct night_pair){claim->commitment, room, quantity, fee, claim->commitment->charge_micro - fee};
        claim->open -= quantity;
        if (room != NULL)
            spare[claim->room] -= quantity;
    }
    for (size_t r = 0; r < source->count; r++)
        if (spare[r] > 0)
            pairs[made++] = (struct night_pair){.room = &source->rooms[r], .quantity = spare[r]};
    return made;
}

/* Up to what a room stands for the charges of others. One with an agreed price comes later, because the desk may have
 * left its charge below its terms. */
enum ceiling { CEILING_LISTED_CHARGE, CEILING_CHARGE, CEILING_NET_PRICE, CEILING_PRICE, CEILINGS };

static uint64_t spare_of (const struct night_pair *pair, enum ceiling ceiling)
{
    if (pair->room == NULL)
        return 0;
    const uint64_t ceilings[CEILINGS] = {pair->room->agreed ? 0 : pair->room->own.charge_micro,
        pair->room->own.charge_micro, pair->room->net_micro, pair->room->most_micro};
    return amount_less (ceilings[ceiling], pair->covered_micro);
}

/* Lets the rooms stand for that much more. Returns what is left. */
static uint64_t cover (struct night_pair *pairs, size_t count, uint64_t rest_micro, enum ceiling ceiling)
{
    uint64_t spare = 0;
    for (size_t i = 0; i < count; i++)
        spare += spare_of (&pairs[i], ceiling) * pairs[i].quantity;
    for (size_t i = 0; i < count; i++)
        pairs[i].covered_micro += amount_share (spare_of (&pairs[i], ceiling), amount_min (rest_micro, spare), spare);
    return amount_less (rest_micro, spare);
}

size_t night_weigh (
    const struct night_source *source, const struct commitment *commitments, size_t count, struct night_pair **pairs)
{
    struct night_pair *all = *pairs = service_alloc (source->list->call, (count + source->count) * sizeof *all);
    size_t made = match (source, commitments, count, all);
    uint64_t fee = 0, discount = 0, lost = 0;
    for (const struct night_pair *pair = all; pair < all + made && pair->commitment != NULL; pair++) {
        fee += pair->fee_micro * pair->quantity;
        discount += amount_share (pair->commitment->discount_micro, pair->fee_micro, pair->commitment->charge_micro) *
                    pair->quantity;
        lost = amount_max (lost, amount_less (pair->commitment->night_minor, source->price_minor) * NIGHT_MICRO);
    }
    /* The fee is at most what the provider loses on this night. The rest stays due on cancelling, as far as the
     * rooms can bear it. */
    if (lost >= fee + discount)
        return made;
    uint64_t capped = amount_share (fee, lost, fee + discount), rest = fee - capped;
    for (enum ceiling ceiling = 0; ceiling < CEILINGS; ceiling++)
        rest = cover (all, made, rest, ceiling);
    for (size_t i = 0; i < made; i++)
        all[i].fee_micro = amount_share (all[i].fee_micro, capped + rest, fee);
    return made;
}
