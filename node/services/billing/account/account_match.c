/* Old lines claim the units of the new postings, the closest first. New fees go to the payers of what was given up, and
 * whatever else is left goes to the guest. */
#include "node/services/billing/account/account_match.h"

/* A posting while it is divided into lines. */
struct piece {
    struct account_line whole;
    uint64_t units, left;
    uint64_t first_day, last_day; /* of the units that are left */
    bool has_line, is_new;        /* new: no sold line had its source */
};

struct matching {
    struct account_state *account;
    struct account_match *match;
    struct piece *pieces;
    size_t count;
    size_t spare; /* how many more lines than postings there may be */
    bool same_currency;
};

enum likeness { SOURCE = 1, DAYS = 2, PRICE = 4, NEW = 8, SOLD = 16, INVOICED = 32 };

static bool has_trait (const struct account_line *line, enum folio_trait trait)
{
    return (line->source.traits & trait) != 0;
}

static uint64_t amount_of (const struct account_line *line)
{
    return (uint64_t) line->shown.amount_minor;
}

static uint64_t units_of (const struct account_line *line)
{
    return has_trait (line, FOLIO_DIVISIBLE) && (line->sold || !account_is_shared (line)) ? amount_of (line)
                                                                                          : line->shown.quantity;
}

/* Its units in each night, rounded up. */
static uint64_t rooms_of (const struct account_line *line)
{
    uint64_t nights = line->shown.last_day - line->shown.first_day + 1;
    return (line->shown.quantity + nights - 1) / nights;
}

/* The part of the amount for `units` more, when `left` of `all` are left. */
static uint64_t next_share (uint64_t amount, uint64_t units, uint64_t left, uint64_t all)
{
    return amount_share (amount, left, all) - amount_share (amount, left - units, all);
}

/* ---- dividing a posting */

/* The position of the piece's line for that payer and invoice. A full account uses one that the piece has already. */
static size_t find_line (struct matching *work, struct piece *piece, const struct account_line *like)
{
    struct account_state *account = work->account;
    size_t other = 0;
    meter_charge (account->lines_count);
    for (size_t i = 0; piece->has_line && i < account->lines_count; i++) {
        if (account->lines[i]->position != piece->whole.position)
            continue;
        if (account->lines[i]->payer == like->payer && account->lines[i]->invoice == like->invoice)
            return i;
        other = i;
    }
    if (piece->has_line && work->spare == 0) {
        account_outdate (account, account->lines[other]->invoice);
        account_outdate (account, like->invoice);
        return other;
    }
    work->spare -= piece->has_line;
    piece->has_line = true;
    struct account_line *line = account_add_line (account, &piece->whole);
    line->payer = like->payer;
    line->invoice = like->invoice;
    line->shown.first_day = DAY_NUMBER_MAX;
    line->shown.last_day = line->shown.quantity = line->discount_minor = 0;
    line->shown.amount_minor = 0;
    work->match->parts[account->lines_count - 1] = (struct account_part){0};
    return account->lines_count - 1;
}

static bool is_taken (const struct matching *work, const struct piece *piece, uint64_t day)
{
    uint64_t rooms = 0;
    meter_charge (work->account->lines_count);
    for (size_t i = 0; i < work->account->lines_count; i++) {
        const struct account_line *line = work->account->lines[i];
        if (line->position == piece->whole.position && line->shown.first_day <= day && day <= line->shown.last_day)
            rooms += line->shown.quantity / (line->shown.last_day - line->shown.first_day + 1);
    }
    return rooms >= rooms_of (&piece->whole);
}

/* Gives units of the piece, on these days, to the payer and invoice of `like`. Returns the position of their line. */
static size_t take (struct matching *work, struct piece *piece, const struct account_line *like, uint64_t units,
    uint64_t first_day, uint64_t last_day)
{
    const struct account_line *whole = &piece->whole;
    size_t at = find_line (work, piece, like);
    struct account_line *line = work->account->lines[at];
    line->shown.amount_minor += (int64_t) next_share (amount_of (whole), units, piece->left, piece->units);
    work->match->parts[at].usual_discount_minor += next_share (whole->discount_minor, units, piece->left, piece->units);
    line->shown.quantity = has_trait (whole, FOLIO_DIVISIBLE) ? 1 : line->shown.quantity + units;
    line->shown.first_day = amount_min (line->shown.first_day, first_day);
    line->shown.last_day = amount_max (line->shown.last_day, last_day);
    if (units_of (line) == piece->units)
        line->shown = whole->shown;
    piece->left -= units;
    while (has_trait (whole, FOLIO_NIGHTLY) && piece->left > 0 && piece->first_day < piece->last_day) {
        if (is_taken (work, piece, piece->first_day))
            piece->first_day++;
        else if (is_taken (work, piece, piece->last_day))
            piece->last_day--;
        else
            break;
    }
    return at;
}

/* ---- claims */

/* Of a posting that has not changed. */
static bool is_part_of (const struct account_line *old, const struct piece *piece)
{
    return old->sold && old->print == piece->whole.print && account_same_source (old, &piece->whole);
}

static unsigned likeness_of (const struct account_line *old, const struct piece *piece)
{
    const struct account_line *now = &piece->whole;
    const bool same_code = old->source.code == now->source.code, is_divisible = has_trait (old, FOLIO_DIVISIBLE);
    if (old->shown.kind != now->shown.kind || (!same_code && old->shown.kind == INVOICE_LINE_KIND_EXTRA))
        return 0;
    if (((old->source.traits ^ now->source.traits) & (FOLIO_DEBT | FOLIO_DIVISIBLE)) != 0 &&
        (old->source.item != 0 || has_trait (old, FOLIO_DEBT) || has_trait (now, FOLIO_DEBT)))
        return 0;
    /* An equal print means the same time, although a change of time zone may have given it another day. */
    bool same_days =
        is_part_of (old, piece) ||
        (has_trait (old, FOLIO_NIGHTLY) || account_is_shared (old)
                ? old->shown.first_day <= piece->last_day && piece->first_day <= old->shown.last_day
                : is_divisible || old->print == now->print ||
                      (piece->first_day <= old->shown.first_day && old->shown.last_day <= piece->last_day));
    /* A share is an amount, so it stands as long as its days do. */
    bool same_price =
        (!account_is_shared (old) || is_part_of (old, piece) ||
            (now->shown.first_day <= old->shown.first_day && old->shown.last_day <= now->shown.last_day)) &&
        old->source.product == now->source.product && old->shown.tax_rate == now->shown.tax_rate &&
        (wide) amount_of (old) * piece->units == (wide) amount_of (now) * units_of (old);
    return (account_same_source (old, now) ? SOURCE : 0U) | (same_code && same_days ? DAYS : 0U) |
           (same_price ? PRICE : 0U) | (piece->is_new ? NEW : 0U) | (old->sold ? SOLD : 0U) |
           (old->invoice != 0 ? INVOICED : 0U);
}

/* The first of these nights that the line has not passed on yet, or the last. */
static uint64_t first_unclaimed (const struct account_origin *origin, uint64_t first_day, uint64_t last_day)
{
    for (const struct account_heir *heir = origin->heirs; heir != NULL; heir = heir->next)
        if (heir->line->shown.first_day <= first_day && rooms_of (heir->line) >= rooms_of (origin->line))
            first_day = amount_max (first_day, heir->line->shown.last_day + 1);
    return amount_min (first_day, last_day);
}

static void claim (
    struct matching *work, struct account_origin *origin, struct piece *piece, unsigned rank, uint64_t most)
{
    struct account_line *old = origin->line;
    uint64_t units = amount_min (most, piece->left), first_day = piece->first_day, last_day = piece->last_day;
    if (has_trait (old, FOLIO_NIGHTLY) ? is_part_of (old, piece)
                                       : account_is_shared (old) && (rank & (INVOICED | PRICE)) == (INVOICED | PRICE) &&
                                             first_day <= old->shown.first_day && old->shown.last_day <= last_day) {
        first_day = old->shown.first_day;
        last_day = old->shown.last_day;
    } else if (has_trait (old, FOLIO_NIGHTLY) && has_trait (&piece->whole, FOLIO_NIGHTLY)) {
        uint64_t rooms = amount_min (rooms_of (&piece->whole), old->sold ? rooms_of (old) : units);
        first_day = (rank & DAYS) != 0 ? amount_max (first_day, old->shown.first_day) : first_day;
        last_day = amount_min (last_day, (rank & DAYS) != 0 ? old->shown.last_day : first_day + (units - 1) / rooms);
        units = (rank & DAYS) != 0 ? amount_min (units, (last_day - first_day + 1) * rooms) : units;
        if ((rank & DAYS) != 0 && origin->heirs != NULL) {
            first_day = first_unclaimed (origin, first_day, last_day - (units - 1) / rooms);
            last_day = first_day + (units - 1) / rooms;
        }
    }
    const uint64_t amount =
        (rank & DAYS) != 0 ? next_share (amount_of (&piece->whole), units, piece->left, piece->units) : 0;
    const size_t at = take (work, piece, old, units, first_day, last_day);
    struct account_line *line = work->account->lines[at];
    if (old->print != 0) /* 0: an undo has put it back */
        work->match->parts[at].inherited_minor += next_share (amount_of (old), units, origin->left, units_of (old));
    line->discount_minor += next_share (old->discount_minor, units, origin->left, units_of (old));
    if (line->id == 0)
        (void) amount_move (&old->id, &line->id, UINT64_MAX);
    origin->left -= units;
    if (account_is_shared (line))
        (void) amount_move (
            &old->added_minor, &line->added_minor, amount_min (units, amount_less (old->added_minor, origin->lost)));
    origin->stayed_minor += amount;
    if ((rank & (DAYS | PRICE)) != (DAYS | PRICE))
        account_outdate (work->account, old->invoice);
    struct account_heir **end = &origin->heirs;
    while (*end != NULL)
        end = &(*end)->next;
    *end = account_alloc (work->account, sizeof **end);
    (*end)->line = line;
}

/* Claims from the pieces that have all of `rank` in common with the line, until `rest` of its units are left. */
static void claim_all (struct matching *work, struct account_origin *origin, unsigned rank, uint64_t rest)
{
    meter_charge (origin->left > rest ? 4 * work->count : 0);
    for (struct piece *piece = work->pieces; piece < work->pieces + work->count && origin->left > rest; piece++)
        if (piece->left > 0 && (likeness_of (origin->line, piece) & rank) == rank)
            claim (work, origin, piece, rank, origin->left - rest);
}

static bool is_fee (const struct account_line *line)
{
    return line->shown.kind == INVOICE_LINE_KIND_FEE;
}

static void claim_in_turn (struct matching *work, bool fees)
{
    static const unsigned ranks[] = {
        SOLD | SOURCE | DAYS | PRICE | INVOICED,
        SOLD | SOURCE | DAYS | PRICE,
        SOLD | SOURCE | DAYS, /* another price, rate plan or room type */
        SOLD | SOURCE,        /* other dates */
        SOLD | DAYS | PRICE,  /* items were split or joined */
        SOLD | DAYS,
        SOLD | NEW | PRICE, /* replaced by something else */
        SOLD | NEW,
    };
    for (size_t r = 0; r < sizeof ranks / sizeof *ranks; r++)
        for (size_t i = 0; i < work->match->count; i++)
            if (is_fee (work->match->origins[i].line) == fees)
                claim_all (work, &work->match->origins[i], ranks[r], work->match->origins[i].lost);
}

/* ---- fees */

/* A fee for an extra that the rate plan includes has the rate of its room. */
static uint64_t fee_rate_of (const struct account_match *match, const struct account_line *old)
{
    if (old->shown.kind != INVOICE_LINE_KIND_EXTRA || !has_trait (old, FOLIO_ROOM_PRICE))
        return old->shown.tax_rate;
    meter_charge (match->count);
    for (size_t i = match->count; i-- > 0;) {
        const struct account_line *room = match->origins[i].line;
        if (room->shown.kind == INVOICE_LINE_KIND_ITEM && room->source.item == old->source.item &&
            room->sold == old->sold && room->shown.first_day <= old->shown.last_day &&
            old->shown.first_day <= room->shown.last_day)
            return room->shown.tax_rate;
    }
    return ACCOUNT_UNKNOWN;
}

/* A fee that falls while nothing else changes has been waived, and its payers gain in proportion. */
static void share_waiver (const struct matching *work, uint64_t *dropped)
{
    const struct account_match *match = work->match;
    for (const struct account_origin *origin = match->origins; origin < match->origins + match->count; origin++)
        if (!is_fee (origin->line) &&
            (origin->heirs != NULL ? !origin->line->sold || origin->left > 0 : origin->line->sold))
            return;
    for (const struct piece *piece = work->pieces; piece < work->pieces + work->count; piece++)
        if (piece->whole.shown.kind == INVOICE_LINE_KIND_ITEM && piece->is_new && piece->left > 0)
            return;
    meter_charge (match->count * (match->count + work->count));
    for (size_t i = 0; i < match->count; i++) {
        const struct account_line *fee = match->origins[i].line;
        uint64_t was = 0, now = 0;
        for (size_t k = 0; k < match->count && is_fee (fee); k++) {
            const struct account_line *other = match->origins[k].line;
            was += is_fee (other) && other->shown.tax_rate == fee->shown.tax_rate ? amount_of (other) : 0;
        }
        for (const struct piece *piece = work->pieces; piece < work->pieces + work->count && was > 0; piece++)
            now += is_fee (&piece->whole) && piece->whole.shown.tax_rate == fee->shown.tax_rate ? piece->left : 0;
        dropped[i] = amount_share (amount_of (fee), amount_less (was, now), was);
    }
}

/* Otherwise it is taken off the payers whose nights have come back. */
static void claim_fees (struct matching *work)
{
    const struct account_match *match = work->match;
    uint64_t *dropped = account_alloc (work->account, match->count * sizeof *dropped);
    share_waiver (work, dropped);
    for (const struct account_origin *back = match->origins; back < match->origins + match->count; back++) {
        const struct account_line *night = back->line;
        uint64_t left = amount_share (night->fee_minor, units_of (night) - back->left, units_of (night));
        for (size_t k = 2 * match->count; k-- > 0 && left > 0;) { /* those at its rate first */
            const size_t i = k % match->count;
            const struct account_line *fee = match->origins[i].line;
            if (is_fee (fee) && fee->payer == night->payer && (k == i || fee->shown.tax_rate == back->fee_rate))
                (void) amount_move (&left, &dropped[i], amount_of (fee) - dropped[i]);
        }
    }
    for (size_t i = 0; i < match->count; i++)
        if (is_fee (match->origins[i].line))
            claim_all (work, &match->origins[i], SOLD | SOURCE | DAYS | PRICE, dropped[i]);
    claim_in_turn (work, true);
}

/* What a fee is most likely for, in this order. */
enum fee_base { CHARGED_NIGHTS, ROOMS_AT_ITS_RATE, ALL_ROOMS, EXTRAS_AT_ITS_RATE, FEE_BASES };

#define WHOLE_NIGHT UINT64_C (1000000)

static bool is_inherited (const struct account_origin *origin, uint64_t day)
{
    for (const struct account_heir *heir = origin->heirs; heir != NULL; heir = heir->next)
        if (heir->line->shown.first_day <= day && day <= heir->line->shown.last_day)
            return true;
    return false;
}

/* The share of the price that the terms charge for the nights which the line gives up. If it only has fewer rooms, these
 * are all its nights. It is rounded up, so that no cent of the fee is left for another payer. */
static uint64_t charged_share (const struct account_state *account, const struct account_origin *origin)
{
    uint64_t shares[2] = {0}, nights[2] = {0}; /* of those that are given up, and of the others */
    for (const struct account_charge *on = account->charges;
         on != NULL && on < account->charges + account->charges_count; on++) {
        const struct invoice_line *line = &origin->line->shown;
        const uint64_t first = on->end > 0 ? on->first : line->first_day,
                       end = on->end > 0 ? on->end : line->last_day + 1;
        for (uint64_t night = first; night < end && on->item == origin->line->source.item; night++) {
            const bool stays = on->end == 0 && is_inherited (origin, night);
            meter_charge (1);
            nights[stays]++;
            shares[stays] += night < on->charge.full_end ? WHOLE_NIGHT
                             : night < on->charge.partial_end
                                 ? WHOLE_NIGHT - amount_share (WHOLE_NIGHT,
                                                     amount_less (on->charge.whole, on->charge.part), on->charge.whole)
                                 : 0;
        }
    }
    const bool stays = nights[0] == 0;
    return nights[stays] > 0 ? (shares[stays] + nights[stays] - 1) / nights[stays] : 0;
}

/* The price of what the line has given up, or the charge for it, less the fees that it has got for that. */
static uint64_t released (const struct account_origin *origin, const struct piece *fee, enum fee_base base)
{
    const struct account_line *old = origin->line;
    const bool same_rate = old->shown.tax_rate == fee->whole.shown.tax_rate;
    bool counts = base == EXTRAS_AT_ITS_RATE
                      ? same_rate && old->source.item != 0 && !has_trait (old, FOLIO_CITY_TAX)
                      : has_trait (old, FOLIO_ROOM_PRICE) &&
                            (same_rate || base == ALL_ROOMS || origin->fee_rate == fee->whole.shown.tax_rate ||
                                origin->fee_rate == ACCOUNT_UNKNOWN);
    uint64_t lost = counts ? amount_less (amount_of (old), origin->stayed_minor) : 0;
    lost = amount_share (account_price (old), lost, amount_of (old));
    return amount_less (
        base == CHARGED_NIGHTS ? amount_share (lost, origin->charged, WHOLE_NIGHT) : lost, origin->fee_minor);
}

static void divide_fee (struct matching *work, struct piece *fee, enum fee_base base)
{
    const struct account_match *match = work->match;
    uint64_t all = 0;
    meter_charge (8 * match->count);
    for (size_t i = 0; i < match->count; i++)
        all += released (&match->origins[i], fee, base);
    struct amount_split split = amount_split_of (fee->left, all);
    for (struct account_origin *origin = match->origins; origin < match->origins + match->count; origin++) {
        uint64_t share = amount_split_next (&split, released (origin, fee, base));
        origin->fee_minor += share;
        if (share == 0)
            continue;
        size_t at = take (
            work, fee, &(struct account_line){.payer = origin->line->payer}, share, fee->first_day, fee->last_day);
        work->account->lines[at]->carried_minor += share;
    }
}

/* ---- all of it */

static void open_pieces (struct matching *work, const struct folio *folio)
{
    uint64_t room = MINOR_UNITS_MAX; /* an order from before cluster version 3 can cost more than it owes */
    const struct account_line *shared[ACCOUNT_LINES_MAX];
    size_t shared_count = 0;
    for (size_t i = 0; i < work->account->lines_count; i++)
        if (account_is_shared (work->account->lines[i]))
            shared[shared_count++] = work->account->lines[i];
    meter_charge (shared_count * folio->count);
    work->pieces = account_alloc (work->account, folio->count * sizeof *work->pieces);
    for (size_t i = 0; i < folio->count; i++) {
        const struct folio_posting *posting = &folio->postings[i];
        if (posting->line.kind == INVOICE_LINE_KIND_DISCOUNT)
            continue;
        struct piece *piece = &work->pieces[work->count++];
        piece->whole = account_line_of (folio, i);
        piece->whole.shown.amount_minor =
            (int64_t) amount_min (amount_of (&piece->whole), room + posting->discount_minor);
        room -= account_price (&piece->whole);
        for (size_t k = 0; k < shared_count; k++)
            if (account_same_source (shared[k], &piece->whole))
                piece->whole.source.traits = (piece->whole.source.traits | FOLIO_DIVISIBLE) & ~(uint64_t) FOLIO_NIGHTLY;
        piece->units = piece->left = units_of (&piece->whole);
        piece->first_day = posting->line.first_day;
        piece->last_day = posting->line.last_day;
        piece->is_new = true;
    }
    work->spare = ACCOUNT_SOLD_MAX - work->count;
}

/* True if the line is still a whole posting, and has stayed in the account with its money. */
static bool keep (struct matching *work, struct account_line *old)
{
    bool is_kept = false;
    meter_charge (work->count);
    for (struct piece *piece = work->pieces; old->sold && piece < work->pieces + work->count; piece++) {
        if (!account_same_source (old, &piece->whole))
            continue;
        piece->is_new = false;
        if (is_kept || piece->has_line || !work->same_currency || old->print != piece->whole.print ||
            units_of (old) != piece->units)
            continue;
        old->shown = piece->whole.shown;
        old->position = piece->whole.position;
        work->match->parts[work->account->lines_count] =
            (struct account_part){piece->whole.discount_minor, amount_of (old)};
        work->account->lines[work->account->lines_count++] = old;
        piece->left = 0;
        is_kept = piece->has_line = true;
    }
    return is_kept;
}

/* What is new is the guest's, but a voided charge comes back to its payer. */
static uint64_t payer_of_rest (const struct account_match *match, const struct piece *piece)
{
    for (size_t i = 0; i < match->count && piece->whole.shown.kind == INVOICE_LINE_KIND_CHARGE && !piece->has_line; i++)
        if (account_same_source (match->origins[i].line, &piece->whole))
            return match->origins[i].line->payer;
    return piece->whole.payer;
}

static void take_rest (struct matching *work, struct piece *piece)
{
    const uint64_t added_minor = piece->has_line && account_is_shared (&piece->whole) ? piece->left : 0;
    const size_t at = take (work, piece, &(struct account_line){.payer = payer_of_rest (work->match, piece)},
        piece->left, piece->first_day, piece->last_day);
    work->account->lines[at]->added_minor += added_minor;
}

/* When a shared item or debt becomes cheaper, what was added to it goes first. Then its payers gain in proportion. */
static uint64_t lost_share (const struct matching *work, const struct account_line *old)
{
    uint64_t was = 0, now = 0, added = 0;
    if (!old->sold || !(account_is_shared (old) || has_trait (old, FOLIO_DEBT)))
        return 0;
    meter_charge (work->match->count + work->count);
    for (size_t i = 0; i < work->match->count; i++) {
        const struct account_line *other = work->match->origins[i].line;
        if (other->sold && account_same_source (other, old)) {
            was += amount_of (other);
            added += other->added_minor;
        }
    }
    for (size_t i = 0; i < work->count; i++)
        now += account_same_source (&work->pieces[i].whole, old) ? work->pieces[i].left : 0;
    const uint64_t lost = amount_less (was, now);
    return amount_share (old->added_minor, amount_min (lost, added), added) +
           amount_share (amount_of (old) - old->added_minor, amount_less (lost, added), was - added);
}

/* Portions are taken off the payment that refunds them, or else off what is not invoiced, or not paid. */
static unsigned turn_to_lose (const struct account_state *account, const struct account_line *line)
{
    return line->paid[account->refunding_fund] > 0 ? 0 : 1 + 2U * (line->invoice != 0) + (account_claim (line) == 0);
}

/* The line's part of the portions that a dish has lost. */
static uint64_t lost_portions (const struct matching *work, size_t at)
{
    const struct account_line *old = work->match->origins[at].line;
    const unsigned turn = turn_to_lose (work->account, old);
    uint64_t safer = 0, now = 0;
    bool loses_early = false;
    meter_charge (work->match->count + work->count);
    for (size_t i = 0; i < work->match->count; i++) {
        const struct account_line *other = work->match->origins[i].line;
        if (i == at || !other->sold || !account_same_source (other, old))
            continue;
        const unsigned others_turn = turn_to_lose (work->account, other);
        safer += others_turn > turn || (others_turn == turn && i < at) ? units_of (other) : 0;
        loses_early = loses_early || others_turn > turn;
    }
    for (size_t i = 0; i < work->count; i++)
        now += account_same_source (&work->pieces[i].whole, old) ? work->pieces[i].left : 0;
    return loses_early && now > 0 ? amount_less (units_of (old), amount_less (now, safer)) : 0;
}

void account_match (struct account_state *account, const struct folio *folio, struct account_match *match)
{
    struct matching work = {
        account, match, .same_currency = bytes_equal (account->bill.currency, folio->bill.currency)};
    const size_t count = account->lines_count;
    open_pieces (&work, folio);
    match->origins = account_alloc (account, count * sizeof *match->origins);
    match->count = account->lines_count = 0;
    for (size_t i = 0; i < count; i++) {
        struct account_line *old = account->lines[i];
        if (!keep (&work, old))
            match->origins[match->count++] = (struct account_origin){.line = old, .left = units_of (old)};
    }
    for (size_t i = 0; i < match->count; i++) {
        const struct account_line *old = match->origins[i].line;
        const bool is_dish = folio->bill.kind == BILL_KIND_ORDER && old->sold &&
                             old->shown.kind == INVOICE_LINE_KIND_ITEM && !account_is_shared (old);
        match->origins[i].lost = is_dish ? lost_portions (&work, i) : lost_share (&work, old);
        match->origins[i].fee_rate = fee_rate_of (match, old);
    }
    claim_in_turn (&work, false);
    for (size_t i = match->count; i-- > 0;) /* what was given up comes back, the latest first */
        if (!match->origins[i].line->sold)
            claim_all (&work, &match->origins[i], SOURCE | DAYS, 0);
    claim_fees (&work);
    for (size_t i = 0; i < match->count; i++)
        match->origins[i].charged = charged_share (account, &match->origins[i]);
    for (enum fee_base base = CHARGED_NIGHTS; base < FEE_BASES; base++)
        for (struct piece *piece = work.pieces; piece < work.pieces + work.count; piece++)
            if (is_fee (&piece->whole) && piece->left > 0)
                divide_fee (&work, piece, base);
    for (struct piece *piece = work.pieces; piece < work.pieces + work.count; piece++)
        if (piece->left > 0 || !piece->has_line)
            take_rest (&work, piece);
    for (const struct account_origin *origin = match->origins; origin < match->origins + match->count; origin++)
        if (origin->heirs == NULL || origin->left > 0 || origin->stayed_minor != amount_of (origin->line) ||
            !work.same_currency)
            account_outdate (account, origin->line->invoice);
}
