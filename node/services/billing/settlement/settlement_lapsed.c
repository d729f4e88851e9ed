/* Goodwill that lapses with a lower price or a cancellation, and comes back when the owner undoes that. */
#include "node/services/billing/settlement/settlement.h"

static uint64_t allowed_for (const struct account_state *account, const struct account_line *like, size_t fund)
{
    uint64_t sum = 0;
    meter_charge (account->lines_count);
    for (size_t i = 0; i < account->lines_count; i++)
        if (account_same_source (account->lines[i], like) && account->lines[i]->payer == like->payer)
            sum += account->lines[i]->allowed[fund];
    return sum;
}

bool settlement_find_lapsed (struct service_call *call, struct folio_booking before, struct folio_booking after,
    const struct id *provider, struct change_record *change)
{
    struct bills bills;
    const struct bill *bill = bills_load (call, &change->subject, &bills) ? bill_of (&bills, provider) : NULL;
    if (bill == NULL || bill->given_minor == 0)
        return true;
    change->lapsed = service_alloc (call, CHANGE_RECORD_LAPSED_COUNT_MAX * sizeof *change->lapsed);
    const size_t mark = call->arena->used;
    struct settlement *was = settlement_open (call, before, provider), *now = settlement_open (call, before, provider);
    struct folio folio;
    uint64_t unlisted = 0;
    folio_open (call, after, provider, &folio);
    account_follow (&now->account, &folio);
    for (size_t f = 0; f < was->account.funds_count; f++) {
        uint64_t left = amount_less (account_allowed_by (&was->account, f), account_allowed_by (&now->account, f));
        for (size_t i = was->account.lines_count;
             left > 0 && i-- > 0 && change->lapsed_count < CHANGE_RECORD_LAPSED_COUNT_MAX;) {
            struct account_line *line = was->account.lines[i];
            struct lapsed_goodwill lapsed = {
                .print = line->print, .item = line->source.item, .payer = line->payer, .has_payment = f > 0};
            if (!line->sold || line->allowed[f] == 0)
                continue;
            const uint64_t lost =
                amount_less (allowed_for (&was->account, line, f), allowed_for (&now->account, line, f));
            left -= amount_move (&line->allowed[f], &lapsed.amount_minor, amount_min (left, lost));
            if (f > 0)
                lapsed.payment = was->payments[f - 1].payment;
            if (lapsed.amount_minor > 0)
                change->lapsed[change->lapsed_count++] = lapsed;
        }
        unlisted += left;
    }
    call->arena->used = mark;
    change->has_lapsed = change->lapsed_count > 0;
    return unlisted == 0;
}

/* Goodwill that did not lapse may have moved onto the line, and left room elsewhere. */
enum reach { SAME_LINE, SAME_ITEM, SAME_PAYER };

static void grant (struct settlement *settlement, struct lapsed_goodwill *lapsed, enum reach reach)
{
    struct account_state *account = &settlement->account;
    const size_t f = settlement_fund (settlement, &lapsed->payment);
    if (f > 0 && settlement->payments[f - 1].has_reversed_ms)
        return;
    for (size_t i = 0; i < account->lines_count && account->lines[i]->sold && lapsed->amount_minor > 0; i++) {
        struct account_line *line = account->lines[i];
        if ((reach > SAME_LINE || line->print == lapsed->print) &&
            (reach > SAME_ITEM || line->source.item == lapsed->item) && line->payer == lapsed->payer)
            (void) amount_move (
                &lapsed->amount_minor, &line->allowed[f], account_price (line) - account_allowed (line));
    }
}

void settlement_restore_lapsed (
    struct service_call *call, const struct id *provider, const struct change_record *change)
{
    struct settlement *settlement =
        change->has_lapsed ? settlement_load (call, &change->subject, BILL_KIND_RESERVATION, provider) : NULL;
    if (settlement == NULL)
        return;
    struct lapsed_goodwill *all = service_clone (call, change->lapsed, change->lapsed_count, 0, sizeof *all);
    for (enum reach reach = SAME_LINE; reach <= SAME_PAYER; reach++)
        for (size_t i = 0; i < change->lapsed_count; i++)
            grant (settlement, &all[i], reach);
    settlement->actor = &call->principal.id;
    settlement_close (settlement);
}
