#include "node/services/booking/stay/commitment.h"

#include <stdlib.h>

#include "node/services/booking/stay/night.h"

#define COMMITMENTS_MAX RESERVATION_COMMITMENTS_COUNT_MAX
#define DRAFTS_MAX (4 * (size_t) COMMITMENTS_MAX) /* most of them follow from the terms, and are not stored */
#define ROUNDING_MICRO 5000                       /* makes up for millionths that were cut off */
#define NIGHT_WORK 200

/* Sums over the nights of an old stay, in millionths. */
struct budget {
    wide covered; /* by its commitments */
    wide wanted;  /* by its terms beyond that */
    wide rest;    /* of its price beyond both */
    wide price;
    wide open; /* what cancelling costs beyond `covered` */
    struct {
        wide covered, wanted, price;
    } listed; /* the same for its rooms without an agreed price */
};

struct draft {
    struct commitment commitment;
    bool follows_from_terms;
};

struct walk {
    struct service_call *call;
    struct commitment_change *change;
    struct night_source *before, *after;
    struct offer_head pool;    /* the offers that are being walked are like this one */
    struct commitment *stored; /* of those offers */
    size_t stored_count;
    uint64_t first, end;           /* nights that are all the same */
    enum commitment_waiver waiver; /* for these nights */
    struct budget budgets[STAYS_MAX];
    struct {
        uint64_t tax_rate;
        wide before, after;
    } fees[FEE_RATES_MAX];
    size_t fees_count;
    wide covered[STAYS_MAX], listed[STAYS_MAX], discount;
    struct draft *drafts;
    size_t drafts_count;
    bool differs_from_terms, too_many, leaves_no_fee;
};

static uint64_t to_minor (wide micro)
{
    wide minor = (micro + ROUNDING_MICRO) / NIGHT_MICRO;
    return minor < MINOR_UNITS_MAX ? (uint64_t) minor : MINOR_UNITS_MAX;
}

static uint64_t to_minor_up (wide micro)
{
    return to_minor (micro + NIGHT_MICRO - (wide) 2 * ROUNDING_MICRO);
}

static wide room_nights (const struct walk *walk, const struct night_pair *pair)
{
    return (wide) pair->quantity * (walk->end - walk->first);
}

/* Reads both bookings from walk->first on, sets walk->end, and pairs the old rooms with the stored commitments. */
static size_t open_nights (struct walk *walk, struct night_pair **pairs)
{
    struct commitment *present = service_alloc (walk->call, walk->stored_count * sizeof *present);
    size_t count = 0;
    walk->end = UINT64_MAX;
    meter_charge (NIGHT_WORK + walk->stored_count + walk->drafts_count);
    night_read (walk->before, &walk->pool, walk->first, &walk->end);
    night_read (walk->after, &walk->pool, walk->first, &walk->end);
    for (size_t i = 0; i < walk->stored_count; i++) {
        const struct commitment *stored = &walk->stored[i];
        if (stored->end <= walk->first)
            continue;
        walk->end = amount_min (walk->end, stored->first > walk->first ? stored->first : stored->end);
        if (stored->first <= walk->first)
            present[count++] = *stored;
    }
    return night_weigh (walk->before, present, count, pairs);
}

/* ---- committing the old rooms */

static void measure (struct walk *walk, const struct night_pair *pairs, size_t count)
{
    for (const struct night_pair *pair = pairs; pair < pairs + count; pair++) {
        if (pair->room == NULL)
            continue;
        struct budget *budget = &walk->budgets[pair->room->stay];
        uint64_t covered = pair->covered_micro, own = pair->room->own.charge_micro;
        budget->covered += covered * room_nights (walk, pair);
        budget->wanted += amount_less (own, covered) * room_nights (walk, pair);
        budget->rest += amount_less (pair->room->net_micro, amount_max (own, covered)) * room_nights (walk, pair);
        budget->price += pair->room->net_micro * room_nights (walk, pair);
        if (pair->room->agreed)
            continue;
        budget->listed.covered += covered * room_nights (walk, pair);
        budget->listed.wanted += amount_less (own, covered) * room_nights (walk, pair);
        budget->listed.price += pair->room->net_micro * room_nights (walk, pair);
    }
}

/* A charge can pass from one stay to another as their steps begin, so what one covers too much is open at no other. */
static void open_budgets (struct walk *walk)
{
    const struct stay_list *list = walk->change->before;
    wide open = 0, excess = 0;
    for (size_t s = 0; s < list->count; s++) {
        struct budget *budget = &walk->budgets[s];
        wide due = (wide) stay_cancel_fee (&list->stays[s]) * NIGHT_MICRO,
             rounding = (wide) list->stays[s].chains.count * NIGHT_MICRO;
        if (!stay_offers_are_alike (&list->stays[s].head, &walk->pool))
            continue;
        budget->open = due > budget->covered ? due - budget->covered : 0;
        if (due > 0 && budget->open < budget->wanted && budget->wanted - budget->open < rounding)
            budget->open = budget->wanted; /* the fee is only rounded down */
        open += budget->open;
        excess += budget->covered >= due + rounding ? budget->covered - due : 0;
    }
    for (size_t s = 0; s < list->count && excess > 0; s++)
        walk->budgets[s].open = open > excess ? walk->budgets[s].open * (open - excess) / open : 0;
}

/* Divides what is open by what the rooms' terms want. Rooms with an agreed price bear what would lift the charges of the
 * others above their price, because that would lower a fixed discount. */
static uint64_t share_of_open (const struct budget *budget, bool agreed, uint64_t wanted)
{
    const wide others = budget->wanted - budget->listed.wanted,
               spare =
                   budget->listed.price > budget->listed.covered ? budget->listed.price - budget->listed.covered : 0;
    if (wanted == 0)
        return 0;
    if (spare >= budget->listed.wanted || budget->open > spare + others)
        return (uint64_t) (wanted * budget->open / budget->wanted);
    const wide weight = agreed ? wanted : wanted * spare / budget->listed.wanted;
    return weight > 0 ? (uint64_t) (weight * budget->open / (spare + others)) : 0;
}

/* The room's share of what is open. That goes first where the terms put it, and then to the rest of the price. */
static uint64_t raise_of (const struct budget *budget, const struct night_pair *pair)
{
    uint64_t covered = pair->covered_micro, wanted = amount_less (pair->room->own.charge_micro, covered);
    if (budget->open <= budget->wanted)
        return share_of_open (budget, pair->room->agreed, wanted);
    wide more = budget->open - budget->wanted;
    if (more < ROUNDING_MICRO || budget->price == 0)
        return wanted;
    if (more <= budget->rest)
        return wanted + (uint64_t) (amount_less (pair->room->net_micro, covered + wanted) * more / budget->rest);
    return wanted + (uint64_t) (pair->room->net_micro * more / budget->price); /* a no-show's extras */
}

/* The room as a commitment with that charge. */
static struct commitment commit (const struct night_room *room, uint64_t charge_micro)
{
    struct commitment made = room->own;
    made.charge_micro = charge_micro;
    if (!made.flat || room->most_micro == room->net_micro) /* a flat charge uses up none of a fixed discount */
        made.discount_micro = amount_share (amount_less (made.price_minor * NIGHT_MICRO, room->net_micro),
            amount_min (charge_micro, room->net_micro), room->net_micro);
    return made;
}

/* What the pair's commitment says beside its room, with that charge. */
static struct commitment remainder_of (const struct night_pair *pair, uint64_t charge_micro)
{
    struct commitment rest = *pair->commitment;
    rest.discount_micro = amount_share (rest.discount_micro, charge_micro, rest.charge_micro);
    rest.charge_micro = charge_micro;
    rest.detached = rest.detached || pair->room != NULL;
    return rest;
}

/* A night's commitments, each with the fee that it has by itself. */
struct commitments {
    struct commitment *list;
    uint64_t *fees_micro;
    size_t count;
};

static void fit_discount (struct commitment *commitment)
{
    commitment->discount_micro = amount_min (
        commitment->discount_micro, amount_less (commitment->price_minor * NIGHT_MICRO, commitment->charge_micro));
}

static void add (struct commitments *all, struct commitment commitment, const struct night_pair *pair)
{
    commitment.quantity = pair->quantity;
    fit_discount (&commitment);
    all->fees_micro[all->count] = night_fee_micro (&commitment, commitment.detached ? NULL : pair->room);
    all->list[all->count++] = commitment;
}

static struct commitments room_for (struct walk *walk, size_t pairs)
{
    return (struct commitments){.list = service_alloc (walk->call, 2 * pairs * sizeof (struct commitment)),
        .fees_micro = service_alloc (walk->call, 2 * pairs * sizeof (uint64_t))};
}

/* If a commitment cannot rise without changing its present fee, that fee is detached, and the room takes its place. */
static void add_raised (struct commitments *all, const struct night_pair *pair, uint64_t by_micro)
{
    const struct commitment *old = pair->commitment;
    if (old == NULL || (old->charge_micro < ROUNDING_MICRO && by_micro >= ROUNDING_MICRO)) {
        add (all, commit (pair->room, by_micro), pair);
        return;
    }
    if (by_micro < ROUNDING_MICRO) {
        add (all, *old, pair);
        return;
    }
    uint64_t fee = night_fee_micro (old, pair->room);
    struct commitment higher = *old, anew = commit (pair->room, old->charge_micro - fee + by_micro);
    higher.charge_micro += by_micro;
    higher.discount_micro = amount_share (old->discount_micro, higher.charge_micro, old->charge_micro);
    fit_discount (&higher);
    /* Where the charge rises because the discount has gone to other nights, their sum stays. */
    anew.discount_micro = amount_max (
        anew.discount_micro, amount_less (old->discount_micro - remainder_of (pair, fee).discount_micro, by_micro));
    higher.flat = anew.flat = old->flat && anew.flat;
    bool keeps_fee = old->price_minor > anew.price_minor && night_fee_micro (&higher, pair->room) == fee;
    add (all, keeps_fee ? higher : anew, pair);
    if (!keeps_fee && fee > 0)
        add (all, remainder_of (pair, fee), pair);
}

/* The pair's present fee stays, whatever becomes of its room. */
static void add_settled (struct commitments *all, const struct night_pair *pair, uint64_t by_micro)
{
    if (pair->room != NULL)
        add (all, commit (pair->room, pair->covered_micro + by_micro), pair);
    if (pair->fee_micro == 0)
        return;
    struct commitment fee = remainder_of (pair, pair->fee_micro);
    fee.detached = true;
    add (all, fee, pair);
}

/* ---- setting the new rooms against the commitments */

/* Counts the pairs' fees as those before or after the change. Returns their sum for one night. */
static uint64_t add_fees (struct walk *walk, const struct night_pair *pairs, size_t count, bool after)
{
    uint64_t sum = 0, discount = 0, lost = 0;
    for (const struct night_pair *pair = pairs; pair < pairs + count && pair->commitment != NULL; pair++) {
        size_t at = 0;
        while (at < walk->fees_count && at + 1 < FEE_RATES_MAX && walk->fees[at].tax_rate != pair->commitment->tax_rate)
            at++;
        if (at == walk->fees_count)
            walk->fees[walk->fees_count++].tax_rate = pair->commitment->tax_rate;
        *(after ? &walk->fees[at].after : &walk->fees[at].before) += pair->fee_micro * room_nights (walk, pair);
        discount += amount_share (pair->commitment->discount_micro, pair->fee_micro, pair->commitment->charge_micro) *
                    pair->quantity;
        lost = amount_less (pair->commitment->night_minor, walk->after->price_minor) * NIGHT_MICRO;
        sum += pair->fee_micro * pair->quantity;
    }
    if (after)
        walk->discount += (wide) amount_min (discount, amount_less (lost, sum)) * (walk->end - walk->first);
    return sum;
}

static uint64_t count_like (const struct night_source *source, const struct night_room *room, bool any_price)
{
    uint64_t count = 0;
    meter_charge (source->count);
    for (const struct night_room *other = source->rooms; other < source->rooms + source->count; other++)
        if ((any_price || other->own.price_minor == room->own.price_minor) &&
            id_equal (&other->own.offer, &room->own.offer) && bytes_equal (other->own.rate_plan, room->own.rate_plan))
            count += other->own.quantity;
    return count;
}

/* A cheaper room that merely remains when a dearer one is given up has not been repriced. */
static bool is_repriced (const struct walk *walk, const struct night_room *room)
{
    return room != NULL && count_like (walk->after, room, false) > count_like (walk->before, room, false);
}

/* Whether the desk keeps the night's rooms, and lowers their price or agrees one. */
static bool only_reprices (const struct walk *walk)
{
    const struct night_source *before = walk->before, *after = walk->after;
    bool reprices = after->price_minor < before->price_minor;
    uint64_t agreed[2] = {0}; /* rooms after and before */
    for (size_t i = 0; i < before->count + after->count; i++) {
        const struct night_room *room = i < before->count ? &before->rooms[i] : &after->rooms[i - before->count];
        if (!walk->change->by_desk || count_like (after, room, true) != count_like (before, room, true))
            return false;
        reprices = reprices || room->agreed;
        agreed[i < before->count] += room->agreed ? room->own.quantity : 0;
    }
    return reprices && (after->price_minor != before->price_minor || agreed[0] != agreed[1]);
}

/* What the room keeps of its own commitment when this fee is waived: the rest, or as much as its terms say. */
static uint64_t own_cover (const struct night_pair *pair, uint64_t fee_micro)
{
    if (pair->commitment == NULL || pair->room == NULL)
        return 0;
    uint64_t charge = pair->commitment->charge_micro;
    return amount_max (charge - fee_micro, amount_min (charge, pair->room->own.charge_micro));
}

/* Whether the room's own charge is lower only because it has got more of a fixed discount. */
static bool has_more_discount (const struct night_pair *pair)
{
    if (pair->commitment == NULL || pair->room == NULL || pair->room->most_micro == pair->room->net_micro)
        return false;
    const struct commitment now = commit (pair->room, pair->room->own.charge_micro);
    return now.price_minor == pair->commitment->price_minor &&
           now.charge_micro + ROUNDING_MICRO < pair->covered_micro &&
           pair->covered_micro <= now.charge_micro + now.discount_micro + NIGHT_MICRO;
}

/* Lowers the fees of a change by the desk: a price that it lowers is no loss, and it can waive the rest. `was_micro` is the
 * night's fee before the change. True if the fee is less than the commitments alone say. */
static bool forgive (
    const struct walk *walk, const struct commitments *all, uint64_t was_micro, struct night_pair *pairs, size_t count)
{
    enum commitment_waiver waiver = walk->waiver;
    uint64_t full = 0, fee = 0, left = 0;
    bool is_eased = false;
    for (struct night_pair *pair = pairs; pair < pairs + count; pair++) {
        uint64_t own = pair->commitment != NULL ? night_fee_micro (pair->commitment, pair->room) : 0;
        full += own * pair->quantity;
        fee += pair->fee_micro * pair->quantity;
        pair->fee_micro = own;
        if (own > 0 && (is_repriced (walk, pair->room) || waiver != COMMITMENT_WAIVES_NOTHING))
            pair->fee_micro = amount_min (own, all->fees_micro[pair->commitment - all->list]);
        left += pair->fee_micro * pair->quantity;
        if (waiver == COMMITMENT_WAIVES_CHANGE) /* a room that is exchanged passes no charge on */
            pair->covered_micro = own_cover (pair, own);
        if (walk->leaves_no_fee && has_more_discount (pair)) {
            pair->covered_micro = pair->room->own.charge_micro;
            is_eased = true;
        }
    }
    fee = amount_min (amount_min (fee, left), waiver == COMMITMENT_WAIVES_NOTHING  ? UINT64_MAX
                                              : waiver == COMMITMENT_WAIVES_CHANGE ? was_micro
                                                                                   : 0);
    for (size_t i = 0; i < count; i++)
        pairs[i].fee_micro = amount_share (pairs[i].fee_micro, fee, left);
    return fee < full || is_eased;
}

static void add_draft (struct walk *walk, struct draft draft)
{
    for (size_t i = walk->drafts_count; i-- > 0;) {
        struct commitment *last = &walk->drafts[i].commitment;
        if (last->end == walk->first && last->quantity == draft.commitment.quantity &&
            walk->drafts[i].follows_from_terms == draft.follows_from_terms &&
            night_compare (last, &draft.commitment) == 0) {
            last->end = walk->end;
            return;
        }
    }
    draft.commitment.first = walk->first;
    draft.commitment.end = walk->end;
    walk->too_many = walk->too_many || walk->drafts_count == DRAFTS_MAX;
    if (!walk->too_many)
        walk->drafts[walk->drafts_count++] = draft;
}

/* Drafts the night's commitments, unless none has a charge beyond rounding. */
static void keep (struct walk *walk, struct commitments *all, uint64_t night_minor, bool follows_from_terms)
{
    for (size_t i = 0; i < all->count; i++)
        all->list[i].night_minor = night_minor;
    qsort (all->list, all->count, sizeof *all->list, night_compare);
    for (size_t i = 0; i < all->count && all->list[0].charge_micro >= ROUNDING_MICRO; i++)
        if (i + 1 < all->count && night_compare (&all->list[i], &all->list[i + 1]) == 0)
            all->list[i + 1].quantity += all->list[i].quantity;
        else
            add_draft (walk, (struct draft){all->list[i], follows_from_terms});
}

/* As in add_fees, the fees use up a discount only as far as the provider's loss exceeds them. With more, the next change
 * would find a lower fee than the one that was charged. */
static void limit_discounts (struct commitments *all, uint64_t lost_micro)
{
    uint64_t discount = 0;
    for (const struct commitment *fee = all->list; fee < all->list + all->count; fee++) {
        discount += fee->detached ? fee->discount_micro * fee->quantity : 0;
        lost_micro = amount_less (lost_micro, fee->detached ? fee->charge_micro * fee->quantity : 0);
    }
    for (struct commitment *fee = all->list; fee < all->list + all->count && discount > lost_micro; fee++)
        if (fee->detached)
            fee->discount_micro = amount_share (fee->discount_micro, lost_micro, discount);
}

/* Where the desk has forgiven something, the commitments begin again from the present rooms and fees. So do those of a
 * no-show, whose rooms are free of that charge after an undo. */
static void settle (struct walk *walk, struct commitments *all, uint64_t night_minor, uint64_t was_micro)
{
    struct night_pair *pairs;
    size_t count = night_weigh (walk->after, all->list, all->count, &pairs);
    struct commitments anew = room_for (walk, count);
    bool restarts = walk->change->by_desk && forgive (walk, all, was_micro, pairs, count),
         unchanged = night_minor <= walk->after->price_minor;
    bool is_free = add_fees (walk, pairs, count, true) == 0;
    for (const struct night_pair *pair = pairs; pair < pairs + count; pair++) {
        const struct night_room *room = pair->room;
        unchanged =
            unchanged &&
            (pair->commitment == NULL ||
                (room != NULL && room->own.price_minor == pair->commitment->price_minor &&
                    (!room->own.flat || pair->commitment->flat || pair->commitment->charge_micro < ROUNDING_MICRO)));
        if (pair->fee_micro > 0)
            add (&anew, remainder_of (pair, pair->fee_micro), pair);
        if (room == NULL)
            continue;
        bool is_no_show = walk->change->after->stays[room->stay].is_no_show;
        add (&anew, commit (room, is_no_show ? 0 : pair->covered_micro), pair);
        restarts = restarts || is_no_show;
        walk->covered[room->stay] += pair->covered_micro * room_nights (walk, pair);
        walk->listed[room->stay] += room->agreed ? 0 : pair->covered_micro * room_nights (walk, pair);
        /* What the desk adds has no charge yet, which must not spread the charges of the other rooms over it. */
        bool is_added = walk->change->by_desk && pair->commitment == NULL && room->own.charge_micro > 0;
        walk->differs_from_terms =
            walk->differs_from_terms ||
            (!is_no_show && (is_added || pair->covered_micro > room->own.charge_micro + ROUNDING_MICRO));
    }
    for (size_t i = 0; restarts && i < anew.count;
         i++) /* a remaining room must not take the place of one that is paid for */
        anew.list[i].detached = anew.fees_micro[i] > 0 && (anew.list[i].detached || walk->after->count > 0);
    limit_discounts (&anew, amount_less (night_minor, walk->after->price_minor) * NIGHT_MICRO);
    if (restarts)
        keep (walk, &anew, is_free ? walk->after->price_minor : night_minor, is_free);
    else
        keep (walk, all, night_minor, unchanged);
}

/* The detached fees before any discount. */
static uint64_t settled_minor (const struct commitments *all)
{
    wide sum = 0;
    for (const struct commitment *fee = all->list; fee < all->list + all->count; fee++)
        sum += fee->detached ? (wide) (fee->charge_micro + fee->discount_micro) * fee->quantity : 0;
    return to_minor_up (sum);
}

static void follow (struct walk *walk, const struct night_pair *pairs, size_t count)
{
    struct commitments all = room_for (walk, count);
    uint64_t night_minor = walk->before->price_minor;
    bool reprices = walk->after->repriced = only_reprices (walk);
    walk->waiver = reprices ? COMMITMENT_WAIVES_CHANGE : walk->change->waiver;
    for (const struct night_pair *pair = pairs; pair < pairs + count; pair++) {
        night_minor = amount_max (night_minor, pair->commitment != NULL ? pair->commitment->night_minor : 0);
        uint64_t by_micro = pair->room != NULL ? raise_of (&walk->budgets[pair->room->stay], pair) : 0;
        if (reprices)
            add_settled (&all, pair, by_micro);
        else
            add_raised (&all, pair, by_micro);
    }
    if (reprices) /* what the provider has lost on this night stays the same, and covers the fees */
        night_minor = amount_min (
            amount_max (night_minor - walk->before->price_minor, settled_minor (&all)) + walk->after->price_minor,
            MINOR_UNITS_MAX);
    for (size_t i = 0; i < all.count; i++)
        all.list[i].night_minor = night_minor;
    settle (walk, &all, night_minor, add_fees (walk, pairs, count, false));
}

/* ---- all nights */

static void each_night (
    struct walk *walk, void (*visit) (struct walk *walk, const struct night_pair *pairs, size_t count))
{
    size_t mark = walk->call->arena->used;
    for (walk->first = 0; walk->first != UINT64_MAX; walk->first = walk->end, walk->call->arena->used = mark) {
        struct night_pair *pairs;
        size_t count = open_nights (walk, &pairs);
        visit (walk, pairs, count);
    }
}

/* Takes the pool's commitments out of the reservation, and drafts their successors. */
static void walk_pool (struct walk *walk, struct reservation *reservation)
{
    size_t others = 0;
    walk->stored_count = 0;
    for (size_t i = 0; i < reservation->commitments_count; i++) {
        struct offer_head head = offer_head_of (walk->call, &reservation->commitments[i].offer);
        if (stay_offers_are_alike (&head, &walk->pool))
            walk->stored[walk->stored_count++] = reservation->commitments[i];
        else
            reservation->commitments[others++] = reservation->commitments[i];
    }
    reservation->commitments_count = others;
    each_night (walk, measure);
    open_budgets (walk);
    each_night (walk, follow);
}

/* Stay i of the old stays, followed by the new ones. */
static const struct offer_head *head_at (const struct commitment_change *change, size_t i)
{
    return i < change->before->count ? &change->before->stays[i].head
                                     : &change->after->stays[i - change->before->count].head;
}

static void finish (struct walk *walk, struct reservation *reservation)
{
    struct commitment_change *change = walk->change;
    for (size_t i = 0; i < walk->drafts_count; i++) {
        if (walk->drafts[i].follows_from_terms && !walk->differs_from_terms)
            continue;
        if (reservation->commitments_count < COMMITMENTS_MAX)
            reservation->commitments[reservation->commitments_count++] = walk->drafts[i].commitment;
        else
            walk->too_many = true;
    }
    reservation->has_commitments = reservation->commitments_count > 0;
    for (size_t i = 0; i < walk->fees_count; i++)
        fee_rates_add (&change->fees, walk->fees[i].tax_rate,
            (int64_t) to_minor (walk->fees[i].after) - (int64_t) to_minor (walk->fees[i].before));
    for (size_t s = 0; s < change->after->count; s++) {
        change->covered_minor[s] = to_minor (walk->covered[s]);
        change->listed_minor[s] = to_minor (walk->listed[s]);
    }
    change->discount_minor = to_minor_up (walk->discount); /* as the fee is rounded down */
}

bool commitment_follow (struct commitment_change *change, struct reservation *reservation)
{
    struct service_call *call = change->before->call;
    size_t count = reservation->commitments_count, size = sizeof *reservation->commitments;
    if (reservation->commitments == change->before->reservation->commitments) /* one copy serves all providers */
        reservation->commitments = service_clone (call, reservation->commitments, count, COMMITMENTS_MAX - count, size);
    size_t mark = call->arena->used;
    struct walk walk = {.call = call,
        .change = change,
        .leaves_no_fee = change->waiver != COMMITMENT_WAIVES_NOTHING && fee_of (reservation, &change->provider) == 0,
        .before = night_source_new (change->before),
        .after = night_source_new (change->after),
        .stored = service_alloc (call, count * size),
        .drafts = service_alloc (call, DRAFTS_MAX * sizeof *walk.drafts)};
    for (size_t i = 0; i < change->before->count + change->after->count; i++) {
        size_t first = 0;
        walk.pool = *head_at (change, i);
        if (i < change->before->count && change->before->stays[i].sold.eased &&
            id_equal (&walk.pool.provider, &change->provider))
            walk.differs_from_terms = true; /* its charges are less than its terms say */
        while (!stay_offers_are_alike (head_at (change, first), &walk.pool))
            first++;
        if (first == i && id_equal (&walk.pool.provider, &change->provider))
            walk_pool (&walk, reservation);
    }
    finish (&walk, reservation);
    call->arena->used = mark;
    return !walk.too_many;
}
