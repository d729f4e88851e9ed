/* Tells an account of several payers which nights a new fee is for. */
#include "node/services/billing/settlement/settlement.h"

static bool is_absent (const struct reservation *after, const struct reservation *before, uint32_t items)
{
    const uint64_t number = reserve_item_number (before->items, (size_t) __builtin_ctz (items));
    for (size_t i = 0; i < after->items_count; i++)
        if (reserve_item_number (after->items, i) == number)
            return reserve_item_stage (after, i) == RESERVE_STAGE_NO_SHOW;
    return false;
}

static void add_chain (struct account_state *account, const struct stay *stay, size_t c)
{
    const struct reservation *booked = stay->all->reservation;
    struct stay_charge charge = stay_charge_now (stay, c);
    if (charge.flat) /* it is for the stay, and the payers share it by their prices */
        charge = (struct stay_charge){.partial_end = UINT64_MAX,
            .part = charge.amount_minor,
            .whole = stay_price (stay, stay->chains.list[c].items, 0, UINT64_MAX)};
    for (size_t i = 0; i < booked->items_count; i++) {
        const struct reserve_item *item = &booked->items[i];
        const bool is_timed = stay->head.bucket_kind != BUCKET_KIND_NIGHT;
        if (reserve_has_item (stay->chains.list[c].items, i))
            account->charges[account->charges_count++] = (struct account_charge){reserve_item_number (booked->items, i),
                charge, is_timed ? item->first : 0, is_timed ? reserve_item_end (item) : 0};
    }
}

void settlement_find_charges (struct settlement *settlement, const struct reservation *before)
{
    struct account_state *account = &settlement->account;
    size_t chains = 0;
    if (before == NULL || before->state != RESERVE_STATE_CONFIRMED || !before->has_stays ||
        !account_next_payer (account, &(uint64_t){ACCOUNT_GUEST}))
        return;
    const struct stay_list *list = stay_list_open (settlement->call, before);
    for (size_t s = 0; s < list->count; s++)
        chains += list->stays[s].chains.count;
    account->charges = account_alloc (account, chains * before->items_count * sizeof *account->charges);
    for (struct stay *stay = list->stays; stay < list->stays + list->count; stay++) {
        stay->is_no_show = stay->is_no_show || is_absent (settlement->booking.reservation, before, stay->items);
        for (size_t c = 0; c < stay->chains.count && id_equal (&stay->head.provider, &account->bill.provider); c++)
            add_chain (account, stay, c);
    }
}
