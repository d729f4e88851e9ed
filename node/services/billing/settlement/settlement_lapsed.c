/* What an account forgets when a bill is lowered or cancelled: goodwill, and whose fees they were. An undo puts that back
 * as old lines, from which the restored folio inherits as after any change. */
#include "node/services/billing/settlement/settlement.h"

static bool is_fee (const struct account_line *line)
{
    return line->shown.kind == INVOICE_LINE_KIND_FEE;
}

static bool are_alike (const struct account_line *a, const struct account_line *b)
{
    return account_same_source (a, b) && a->payer == b->payer &&
           (!is_fee (a) || a->shown.tax_rate == b->shown.tax_rate);
}

/* Takes what the two lines have in common off both. */
static void offset (struct account_line *was, struct account_line *now)
{
    const int64_t amount_minor =
        (int64_t) amount_min ((uint64_t) was->shown.amount_minor, (uint64_t) now->shown.amount_minor);
    uint64_t common = 0;
    was->shown.amount_minor -= amount_minor;
    now->shown.amount_minor -= amount_minor;
    now->carried_minor -= amount_move (&was->carried_minor, &common, now->carried_minor);
    for (size_t f = 0; f < was->allowed_count; f++)
        now->allowed[f] -= amount_move (&was->allowed[f], &common, now->allowed[f]);
}

/* One entry for each payment. `lapsed` has what is left to list of each fund's goodwill. False if the list is full. */
static bool list (
    const struct settlement *was, const struct account_line *line, uint64_t *lapsed, struct change_record *change)
{
    struct lapsed_line entry = {line->shown, line->source, line->payer, line->carried_minor};
    entry.shown.name = BYTES_LITERAL ("Goodwill");
    entry.shown.quantity = 0;
    entry.shown.amount_minor = is_fee (line) ? line->shown.amount_minor : 0;
    for (size_t f = 0; f < line->allowed_count; f++) {
        entry.allowed_minor = 0;
        entry.has_payment = f > 0;
        if (amount_move (&lapsed[f], &entry.allowed_minor, line->allowed[f]) == 0 && entry.shown.amount_minor == 0)
            continue;
        if (change->lapsed_count == CHANGE_RECORD_LAPSED_COUNT_MAX)
            return false;
        if (f > 0)
            entry.payment = was->payments[f - 1].payment;
        change->lapsed[change->lapsed_count++] = entry;
        entry.shown.amount_minor = 0;
        entry.carried_minor = 0;
    }
    return true;
}

static bool list_all (struct settlement *was, struct folio_booking after, struct change_record *change)
{
    struct settlement *changed = settlement_open (was->call, was->booking, &was->account.bill.provider);
    struct account_state *old = &was->account, *now = &changed->account;
    uint64_t lapsed[ACCOUNT_FUNDS_MAX] = {0};
    struct folio folio;
    folio_open (was->call, after, &old->bill.provider, &folio);
    changed->booking = after;
    settlement_find_charges (changed, was->booking.reservation);
    account_follow (now, &folio);
    for (size_t f = 0; f < old->funds_count; f++)
        lapsed[f] = amount_less (account_allowed_by (old, f), account_allowed_by (now, f));
    meter_charge (old->lines_count * now->lines_count);
    for (size_t i = 0; i < old->lines_count; i++) {
        for (size_t k = 0; k < now->lines_count; k++)
            if (are_alike (old->lines[i], now->lines[k]))
                offset (old->lines[i], now->lines[k]);
        if (!list (was, old->lines[i], lapsed, change))
            return false;
    }
    return true;
}

bool settlement_find_lapsed (struct service_call *call, struct folio_booking before, struct folio_booking after,
    const struct id *provider, struct change_record *change)
{
    if (!bills_exist (call, &change->subject) && !settlement_exists (call, &change->subject, provider))
        return true;
    change->lapsed = service_alloc (call, CHANGE_RECORD_LAPSED_COUNT_MAX * sizeof *change->lapsed);
    const size_t mark = call->arena->used;
    struct settlement *was = settlement_open (call, before, provider);
    const bool fits = was->account.bill.fees_minor + account_sum (&was->account, ACCOUNT_SOLD, account_allowed) == 0 ||
                      list_all (was, after, change);
    call->arena->used = mark;
    change->has_lapsed = change->lapsed_count > 0;
    return fits;
}

void settlement_restore_lapsed (struct settlement *settlement, struct settlement_undo *undo)
{
    struct account_state *account = &settlement->account;
    if (undo->is_done || !id_equal (&undo->change->subject, &account->bill.about) ||
        !id_equal (undo->provider, &account->bill.provider))
        return;
    for (size_t i = 0; i < undo->change->lapsed_count; i++) {
        const struct lapsed_line *entry = &undo->change->lapsed[i];
        const size_t f = settlement_fund (settlement, &entry->payment);
        struct account_line *line = account_add_line (account, &(struct account_line){.shown = entry->shown,
                                                                   .source = entry->source,
                                                                   .payer = entry->payer,
                                                                   .sold = entry->shown.amount_minor > 0});
        line->carried_minor = entry->carried_minor;
        const struct payment *payment = f > 0 ? &settlement->payments[f - 1] : NULL;
        /* Of a reversed payment, only the refunds that stand have given goodwill. */
        const uint64_t most =
            payment != NULL && payment->has_reversed_ms
                ? amount_less (payment->debt_minor, payment->moved_minor + account_allowed_by (account, f))
                : UINT64_MAX;
        line->allowed[f] = amount_min (entry->allowed_minor, most);
    }
    settlement->actor = &settlement->call->principal.id;
    undo->is_done = true;
}
