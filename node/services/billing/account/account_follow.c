/* After a change, discounts, allowances and money pass from the old lines to their heirs. */
#include "node/services/billing/account/account_match.h"

/* ---- discounts */

static bool is_invoiced (struct account_state *account, const struct account_line *line)
{
    const struct account_invoice *invoice = line->invoice != 0 ? account_find_invoice (account, line->invoice) : NULL;
    return invoice != NULL && !invoice->is_outdated;
}

/* Whether the discount at that rate, and the price of every line that shares in it, are as before. */
static bool keeps_shares (const struct account_state *account, const struct account_match *match, uint64_t tax_rate)
{
    uint64_t usual = 0, inherited = 0;
    meter_charge (account->lines_count);
    for (size_t i = 0; i < account->lines_count; i++) {
        const struct account_line *line = account->lines[i];
        if (line->shown.tax_rate != tax_rate || line->discount_minor + match->parts[i].usual_discount_minor == 0)
            continue;
        if (match->parts[i].inherited_minor != (uint64_t) line->shown.amount_minor)
            return false;
        usual += match->parts[i].usual_discount_minor;
        inherited += line->discount_minor;
    }
    return inherited == usual;
}

/* In which turn a line makes up for the shares of invoiced ones. */
enum turn { HAS_SHARE, GUESTS_ITEM, GUESTS_OTHER, NEVER };

static enum turn turn_of (const struct account_line *line)
{
    if (line->discount_minor > 0)
        return HAS_SHARE;
    if (line->payer != ACCOUNT_GUEST || line->shown.kind == INVOICE_LINE_KIND_FEE ||
        (line->source.traits & (FOLIO_TIP | FOLIO_DEBT)) != 0)
        return NEVER;
    return line->source.item != 0 ? GUESTS_ITEM : GUESTS_OTHER;
}

/* Invoiced lines keep their shares if the other lines at that rate can make up the difference. */
static void share_discount (struct account_state *account, const struct account_match *match, uint64_t tax_rate)
{
    uint64_t usual = 0, given = 0;
    for (size_t i = 0; i < account->lines_count; i++) {
        struct account_line *line = account->lines[i];
        if (line->shown.tax_rate != tax_rate)
            continue;
        if (!is_invoiced (account, line))
            line->discount_minor = match->parts[i].usual_discount_minor;
        usual += match->parts[i].usual_discount_minor;
        given += line->discount_minor;
    }
    for (size_t k = 0; k < NEVER * account->lines_count && given != usual; k++) {
        struct account_line *line = account->lines[k % account->lines_count];
        if (line->shown.tax_rate != tax_rate || is_invoiced (account, line) ||
            turn_of (line) != k / account->lines_count)
            continue;
        given -= line->discount_minor;
        line->discount_minor = amount_min (amount_less (usual, given), (uint64_t) line->shown.amount_minor);
        given += line->discount_minor;
    }
    for (size_t i = 0; i < account->lines_count && given != usual; i++) {
        struct account_line *line = account->lines[i];
        if (line->shown.tax_rate != tax_rate || line->discount_minor == match->parts[i].usual_discount_minor)
            continue;
        account_outdate (account, line->invoice);
        line->discount_minor = match->parts[i].usual_discount_minor;
    }
}

static void share_discounts (struct account_state *account, const struct account_match *match)
{
    for (size_t i = 0; i < account->lines_count; i++) {
        const struct account_line *line = account->lines[i];
        if (line->discount_minor != match->parts[i].usual_discount_minor &&
            !keeps_shares (account, match, line->shown.tax_rate))
            share_discount (account, match, line->shown.tax_rate);
    }
}

/* ---- allowances */

/* Moves at most so much between two lists of amounts by fund, the oldest payment first. */
static void pour (uint64_t *from, uint64_t *to, size_t count, uint64_t most)
{
    for (size_t f = 0; f < count; f++)
        most -= amount_move (&from[f], &to[f], most);
}

static uint64_t own_allowance (const struct account_line *line)
{
    return account_allowed (line) - line->carried_minor;
}

/* Returns how much has passed. */
static uint64_t pass_allowance (struct account_line *from, struct account_line *to, uint64_t most)
{
    const uint64_t before = own_allowance (to);
    pour (from->allowed, to->allowed, to->allowed_count, amount_min (most, amount_less (account_price (to), before)));
    return own_allowance (to) - before;
}

static void lapse (struct account_line *line, uint64_t kept_minor)
{
    for (size_t f = 0; f < line->allowed_count; f++) {
        line->allowed[f] = amount_min (line->allowed[f], kept_minor);
        kept_minor -= line->allowed[f];
    }
}

static bool are_room_prices (const struct account_line *a, const struct account_line *b)
{
    return (a->source.traits & b->source.traits & FOLIO_ROOM_PRICE) != 0;
}

static bool has_grown (const struct account_state *account, const struct account_match *match, size_t i)
{
    return (uint64_t) account->lines[i]->shown.amount_minor > match->parts[i].inherited_minor;
}

static uint64_t can_carry (const struct account_line *line)
{
    return amount_min (line->carried_minor, amount_less (account_price (line), own_allowance (line)));
}

/* Of the allowances on the lines that were unsold already, what no fee carries. */
static uint64_t uncarried (const struct account_state *account, const struct account_match *match)
{
    uint64_t carried = 0, needed = 0;
    for (size_t i = 0; i < account->lines_count; i++)
        carried += can_carry (account->lines[i]);
    for (const struct account_origin *origin = match->origins; origin < match->origins + match->count; origin++) {
        carried += origin->line->carried_minor;
        needed += origin->line->sold ? origin->fee_minor : own_allowance (origin->line);
    }
    return amount_less (needed, carried);
}

/* Of a dish, the portions that are taken off have the allowance first. */
static void pass_to_heirs (const struct account_state *account, const struct account_origin *origin)
{
    struct account_line *old = origin->line;
    if (account->bill.kind == BILL_KIND_ORDER && old->shown.kind == INVOICE_LINE_KIND_ITEM)
        lapse (old,
            amount_less (own_allowance (old),
                amount_share (account_price (old), origin->left,
                    old->sold && account_is_shared (old) ? (uint64_t) old->shown.amount_minor : old->shown.quantity)));
    for (const struct account_heir *heir = origin->heirs; heir != NULL; heir = heir->next) {
        (void) pass_allowance (old, heir->line, UINT64_MAX);
        (void) amount_move (&old->carried_minor, &heir->line->carried_minor, account_price (heir->line));
    }
    old->carried_minor = 0;
}

/* An allowance follows its item, not its nights. Returns what is left of `most`. */
static uint64_t pass_to_item (
    struct account_state *account, const struct account_match *match, struct account_line *old, uint64_t most)
{
    for (size_t i = 0; most > 0 && i < account->lines_count && own_allowance (old) > 0; i++) {
        struct account_line *line = account->lines[i];
        if ((old->sold || has_grown (account, match, i)) && line->payer == old->payer &&
            line->source.item == old->source.item && (account_same_source (line, old) || are_room_prices (line, old)) &&
            (old->source.item != 0 || line->shown.tax_rate == old->shown.tax_rate))
            most -= pass_allowance (old, line, most);
    }
    return most;
}

/* Nights that come back take their allowance off their payer's fees, as far as those have fallen. */
static void relieve_fees (const struct account_match *match, const struct account_origin *nights)
{
    uint64_t back = 0, dropped = 0;
    for (const struct account_heir *heir = nights->heirs; heir != NULL && !nights->line->sold; heir = heir->next)
        back += account_price (heir->line);
    back = back > 0 ? amount_min (back, own_allowance (nights->line)) : 0;
    for (const struct account_origin *fee = match->origins; fee < match->origins + match->count && dropped < back;
         fee++)
        if (fee->line->payer == nights->line->payer)
            (void) amount_move (&fee->line->carried_minor, &dropped, amount_min (back - dropped, fee->left));
}

/* What a fee carries stays there as long as the fee does. The rest returns, beginning with what was given up last. */
static void pass_to_sold (struct account_state *account, const struct account_match *match)
{
    const uint64_t restored = uncarried (account, match); /* by an undo */
    for (size_t i = 0; i < match->count; i++)
        relieve_fees (match, &match->origins[i]);
    for (const struct account_origin *origin = match->origins; origin < match->origins + match->count; origin++) {
        struct account_line *old = origin->line;
        pass_to_heirs (account, origin);
        if (old->sold) {
            (void) pass_to_item (account, match, old, old->source.item != 0 ? UINT64_MAX : 0);
            lapse (old, origin->fee_minor);
        }
    }
    uint64_t returning = amount_max (restored, uncarried (account, match));
    for (size_t i = match->count; i-- > 0;)
        if (!match->origins[i].line->sold)
            returning = pass_to_item (account, match, match->origins[i].line, returning);
}

/* How much more a fee can carry: of what it carried before the change, and of what it has gained. */
struct spare {
    uint64_t old_minor, new_minor;
};

/* Fees carry what is left, those of the same payer first, and old fees go on carrying before new ones do. If one has
 * fallen, its share passes to the nights that have taken its place. The rest lapses. */
static void carry (
    struct account_state *account, const struct account_match *match, struct account_line *old, struct spare *spare)
{
    const uint64_t all = own_allowance (old);
    uint64_t left = all;
    for (size_t k = 0; k < 4 * account->lines_count && left > 0; k++) {
        const size_t i = k % account->lines_count, round = k / account->lines_count;
        uint64_t *part = (round < 2) == old->sold ? &spare[i].new_minor : &spare[i].old_minor;
        if (round % 2 == 1 || account->lines[i]->payer == old->payer)
            left -= amount_move (part, &account->lines[i]->carried_minor, left);
    }
    for (size_t i = 0; i < account->lines_count && left > 0; i++) {
        struct account_line *line = account->lines[i];
        if (has_grown (account, match, i) && are_room_prices (line, old) && line->payer == old->payer)
            pour (old->allowed, line->allowed, account->funds_count,
                amount_min (own_allowance (old) - (all - left), account_price (line) - own_allowance (line)));
    }
    lapse (old, all - left);
}

static void pass_allowances (struct account_state *account, const struct account_match *match)
{
    struct spare spare[ACCOUNT_SOLD_MAX] = {0};
    for (size_t i = 0; i < account->lines_count; i++)
        spare[i].new_minor = has_grown (account, match, i) ? account->lines[i]->carried_minor : 0;
    pass_to_sold (account, match);
    for (size_t i = 0; i < account->lines_count; i++) {
        struct account_line *line = account->lines[i];
        lapse (line, account_price (line));
        const uint64_t all = can_carry (line);
        spare[i].old_minor = amount_min (line->carried_minor - spare[i].new_minor, all);
        spare[i].new_minor = all - spare[i].old_minor;
        line->carried_minor = 0;
    }
    for (size_t i = 0; i < match->count; i++)
        carry (account, match, match->origins[i].line, spare);
}

/* ---- money */

/* What remains of an old line is unsold. */
static void retire (struct account_state *account, const struct account_origin *origin, bool passes_money)
{
    struct account_line *old = origin->line;
    for (const struct account_heir *heir = origin->heirs; heir != NULL && passes_money && old->sold; heir = heir->next)
        pour (old->paid, heir->line->paid, account->funds_count, account_due (heir->line));
    for (const struct account_heir *heir = origin->heirs; heir != NULL && passes_money; heir = heir->next)
        (void) amount_move (&old->written_off_minor, &heir->line->written_off_minor, account_due (heir->line));
    old->written_off_minor = 0;
    old->fee_minor = old->sold ? origin->fee_minor : amount_share (old->fee_minor, origin->left, old->shown.quantity);
    old->sold = false;
    const bool is_voided = old->shown.kind == INVOICE_LINE_KIND_CHARGE && origin->heirs == NULL;
    old->shown.quantity =
        (old->source.traits & FOLIO_DIVISIBLE) != 0 && !account_is_shared (old) ? is_voided : origin->left;
    old->shown.amount_minor = 0;
    old->id = old->invoice = old->discount_minor = 0;
    account->lines[account->lines_count++] = old;
}

/* A larger discount or allowance frees the newest payments. */
static void free_excess (struct account_state *account, struct account_line *line)
{
    if (line->written_off_minor > 0)
        line->written_off_minor = amount_min (
            line->written_off_minor, amount_less (account_price (line), account_paid (line) + account_allowed (line)));
    uint64_t excess = amount_less (account_paid (line) + account_allowed (line), account_price (line));
    for (size_t f = account->funds_count; f-- > 0 && excess > 0;)
        excess -= amount_move (&line->paid[f], &account_credit_line (account, line)->paid[f], excess);
}

static void sort_and_number (struct account_state *account)
{
    for (size_t i = 1; i < account->lines_count; i++) {
        struct account_line *line = account->lines[i], **at = &account->lines[i];
        for (; at > account->lines &&
               (at[-1]->position != line->position ? at[-1]->position > line->position
                                                   : at[-1]->shown.first_day > line->shown.first_day);
             at--)
            at[0] = at[-1];
        *at = line;
    }
    for (size_t i = 0; i < account->lines_count; i++)
        account->lines[i]->id = account->lines[i]->id != 0 ? account->lines[i]->id : ++account->last_id;
}

void account_follow (struct account_state *account, const struct folio *folio)
{
    const bool same_currency = bytes_equal (account->bill.currency, folio->bill.currency);
    struct account_match match;
    account_match (account, folio, &match);
    account->bill = folio->bill;
    share_discounts (account, &match);
    for (size_t i = 0; i < match.count && !same_currency; i++)
        lapse (match.origins[i].line, 0);
    pass_allowances (account, &match);
    sort_and_number (account);
    const size_t sold = account->lines_count;
    size_t older = 0; /* the first origin that was unsold already */
    while (older < match.count && match.origins[older].line->sold)
        older++;
    for (size_t i = 0; i < match.count; i++)
        retire (account, &match.origins[(older + i) % match.count], same_currency);
    for (size_t i = 0; i < sold; i++)
        free_excess (account, account->lines[i]);
    account_compact (account);
}
