/* Invariants 1 and 2 of receipt.h, and the index of receipts, for services_check. */
#include "node/services/billing/receipt/receipt.h"

#include "node/services/billing/numbering.h"

static bool adds_up (const struct receipt *receipt)
{
    uint64_t lines = 0, subtotals = 0;
    for (size_t i = 0; i < receipt->lines_count; i++)
        lines += receipt->lines[i].amount_minor;
    for (size_t i = 0; i < receipt->taxes_count; i++)
        subtotals += receipt->taxes[i].amount_minor;
    return lines == receipt->amount_minor && subtotals == lines;
}

static void recount_provider (struct service_call *call, struct recount *recount, const struct id *provider)
{
    size_t mark = call->arena->used;
    const struct numbering series = numbering_of (call, TABLE_RECEIPT, provider);
    uint64_t last = receipt_last_number (call, provider);
    for (uint64_t number = 1; number <= last; number++, call->arena->used = mark) {
        number = numbering_seek (&series, number);
        struct key key = receipt_key (provider, number), rows[2];
        struct receipt receipt;
        if (!service_load (call, &key, &receipt_type, &receipt)) {
            recount_drift (recount, "a provider's receipts have a gap", provider);
            return;
        }
        if (receipt.has_reference && !adds_up (&receipt))
            recount_drift (recount, "a receipt does not add up", &receipt.about);
        for (size_t i = receipt_index_keys (&receipt, rows); i-- > 0;)
            recount_index (recount, &rows[i]);
    }
}

static void recount_bills (struct service_call *call, struct recount *recount, const struct id *about)
{
    struct bills bills;
    (void) bills_load (call, about, &bills);
    for (size_t i = 0, mark = call->arena->used; i < bills.bills_count; i++, call->arena->used = mark) {
        struct key key = receipt_balance_key (&bills.bills[i]);
        struct receipt_balance balance;
        int64_t paid_minor = 0;
        if (!service_load (call, &key, &receipt_balance_type, &balance))
            continue;
        for (size_t k = 0; k < balance.lines_count; k++)
            paid_minor += balance.lines[k].paid_minor;
        bill_count (call, &bills.bills[i]);
        if (paid_minor != (int64_t) bills.bills[i].paid_minor)
            recount_drift (recount, "a booking's receipts differ from its payments", about);
    }
}

void receipt_recount (struct service_call *call, struct recount *recount)
{
    recount_index_table (recount, TABLE_RECEIPT_OF);
    recount_each (call, recount, TABLE_PROVIDER, recount_provider);
    recount_each (call, recount, TABLE_BILL, recount_bills);
}
