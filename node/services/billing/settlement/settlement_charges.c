/* When a reservation sums its oldest charges, their money and their invoices follow without a document. */
#include "node/services/billing/settlement/settlement.h"

/* NULL for a voided charge, and for a sum that is new. */
static struct account_line *find_charge (const struct account_state *account, const struct reserve_line *charge)
{
    const struct account_line like = {.shown.kind = INVOICE_LINE_KIND_CHARGE, .source = folio_charge (charge).source};
    meter_charge (account->lines_count);
    for (size_t i = 0; i < account->lines_count; i++)
        if (account->lines[i]->sold && account_same_source (account->lines[i], &like))
            return account->lines[i];
    return NULL;
}

/* Charges that were refunded stay apart, so that voiding one lets its allowance lapse. */
uint64_t settlement_charge_group (const struct settlement *settlement, const struct reserve_line *charge)
{
    const struct account_line *line = find_charge (&settlement->account, charge);
    if (line == NULL)
        return 0;
    bool is_refunded = account_allowed (line) > 0 && account_allowed (line) == account_price (line);
    return (line->invoice != 0 ? line->invoice : line->payer) << 2 | (line->invoice != 0 ? 2U : 0U) | is_refunded;
}

void settlement_sum_charge (
    struct settlement *settlement, const struct reserve_line *charge, const struct reserve_line *sum)
{
    const struct folio_posting posting = folio_charge (sum);
    struct account_line *line = find_charge (&settlement->account, charge),
                        *all = find_charge (&settlement->account, sum);
    if (line == NULL)
        return;
    all = all != NULL ? all : line;
    struct account_invoice *invoice = account_find_invoice (&settlement->account, line->invoice);
    for (size_t i = 0; invoice != NULL && i < invoice->covered.prints_count; i++)
        if (invoice->covered.prints[i] == line->print || invoice->covered.prints[i] == all->print)
            invoice->covered.prints[i] = posting.print;
    if (all != line)
        account_merge (all, line);
    all->source.code = posting.source.code;
    all->shown.name = posting.line.name;
    all->print = posting.print;
}
