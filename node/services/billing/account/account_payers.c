/* The payers of an account: their names, their shares of a line, and their bad debts. */
#include "node/services/billing/account/account.h"

bool account_next_payer (const struct account_state *account, uint64_t *payer)
{
    uint64_t next = ACCOUNT_UNKNOWN;
    meter_charge (account->lines_count);
    for (size_t i = 0; i < account->lines_count; i++)
        next = account->lines[i]->payer > *payer ? amount_min (next, account->lines[i]->payer) : next;
    *payer = next;
    return next != ACCOUNT_UNKNOWN;
}

bool account_has_payer (const struct account_state *account, uint64_t payer)
{
    uint64_t next = payer - 1;
    return payer == ACCOUNT_GUEST || (account_next_payer (account, &next) && next == payer);
}

uint64_t account_name_of (const struct account_state *account, uint64_t payer)
{
    for (size_t i = 0; i < account->names_count; i++)
        if (account->names[i].payer == payer)
            return account->names[i].invoice;
    return payer;
}

/* Beyond the limit, a payer keeps the name of its first invoice. */
void account_rename (struct account_state *account, uint64_t payer, uint64_t invoice)
{
    size_t at = 0;
    while (at < account->names_count && account->names[at].payer != payer)
        at++;
    if (at == FOLIO_ACCOUNT_NAMES_COUNT_MAX || payer == ACCOUNT_GUEST || payer == invoice)
        return;
    account->names_count += at == account->names_count;
    account->names[at] = (struct payer_name){payer, invoice};
}

/* ---- shares */

/* From now on, the item's lines count minor units instead of nights or portions. */
static void make_divisible (struct account_state *account, const struct account_line *like)
{
    for (size_t i = 0; i < account->lines_count; i++) {
        struct account_line *line = account->lines[i];
        if (line->sold && account_same_source (line, like))
            line->source.traits = (line->source.traits | FOLIO_DIVISIBLE) & ~(uint64_t) FOLIO_NIGHTLY;
    }
}

static void divide_units (struct account_line *line, struct account_line *rest, uint64_t units)
{
    const uint64_t rooms = line->shown.quantity / (line->shown.last_day - line->shown.first_day + 1);
    line->shown.quantity = units;
    rest->shown.quantity -= units;
    if ((line->source.traits & FOLIO_NIGHTLY) == 0 || rooms == 0)
        return;
    line->shown.last_day = amount_min (line->shown.first_day + (units - 1) / rooms, rest->shown.last_day);
    rest->shown.first_day = amount_min (rest->shown.first_day + units / rooms, rest->shown.last_day);
}

/* Goodwill is divided like the price. */
static void divide_money (struct account_line *line, struct account_line *rest)
{
    uint64_t allowed =
        amount_share (account_allowed (line), account_price (rest), account_price (line) + account_price (rest));
    allowed -= amount_move (&line->carried_minor, &rest->carried_minor, allowed);
    for (size_t f = 0; f < line->allowed_count; f++)
        allowed -= amount_move (&line->allowed[f], &rest->allowed[f], allowed);
    for (size_t f = 0; f < line->paid_count; f++)
        (void) amount_move (&line->paid[f], &rest->paid[f], account_due (rest));
    (void) amount_move (&line->written_off_minor, &rest->written_off_minor, account_due (rest));
}

bool account_split (struct account_state *account, size_t i, uint64_t units, uint64_t amount_minor)
{
    struct account_line *line = account->lines[i];
    const uint64_t all = (uint64_t) line->shown.amount_minor;
    if (units > 0)
        amount_minor = units < line->shown.quantity
                           ? all - amount_share (all, line->shown.quantity - units, line->shown.quantity)
                           : 0;
    if (amount_minor == 0 || amount_minor >= all || account->lines_count >= ACCOUNT_SOLD_MAX)
        return false;
    if (units == 0) {
        make_divisible (account, line);
        line->shown.quantity = 1;
    }
    struct account_line *rest = account_add_line (account, line);
    memmove (account->lines + i + 2, account->lines + i + 1,
        (account->lines_count - i - 2) * sizeof (struct account_line *));
    account->lines[i + 1] = rest;
    rest->id = ++account->last_id;
    line->shown.amount_minor = (int64_t) amount_minor;
    rest->shown.amount_minor -= line->shown.amount_minor;
    rest->discount_minor = amount_share (line->discount_minor, all - amount_minor, all);
    line->discount_minor -= rest->discount_minor;
    (void) amount_move (&line->added_minor, &rest->added_minor, amount_less (line->added_minor, amount_minor));
    if (units > 0)
        divide_units (line, rest, units);
    divide_money (line, rest);
    return true;
}

/* ---- bad debts */

uint64_t account_write_off (struct account_state *account, struct account_scope scope, uint64_t amount_minor)
{
    struct amount_split split = amount_split_of (amount_minor, account_sum (account, scope, account_due));
    for (size_t i = 0; i < account->lines_count; i++)
        if (account_has (scope, account->lines[i]))
            account->lines[i]->written_off_minor += amount_split_next (&split, account_due (account->lines[i]));
    return split.amount;
}

uint64_t account_recover (struct account_state *account, struct account_scope scope, uint64_t amount_minor)
{
    struct amount_split split =
        amount_split_of (amount_minor, amount_minor > 0 ? account_sum (account, scope, account_written_off) : 0);
    for (size_t i = 0; i < account->lines_count && split.amount > 0; i++)
        if (account_has (scope, account->lines[i]))
            account->lines[i]->written_off_minor -= amount_split_next (&split, account->lines[i]->written_off_minor);
    return split.amount;
}
