#include "node/services/billing/folio/folio_draft.h"

#include "schemas/runtime/checksum.h"

uint64_t folio_day (const struct time_zone *zone, uint64_t time_s)
{
    uint64_t day = zone_day (zone, (int64_t) time_s);
    return day < DAY_NUMBER_MAX ? day : DAY_NUMBER_MAX;
}

uint64_t folio_print (uint64_t print, uint64_t number)
{
    uint8_t packed[8];
    bytes_put_u64 (packed, number);
    return checksum64 (print, bytes_of (packed, sizeof packed));
}

uint64_t folio_print_line (uint64_t print, const struct invoice_line *line)
{
    print = folio_print (folio_print (folio_print (print, line->kind), line->quantity), line->tax_rate);
    return folio_print (print, (uint64_t) line->amount_minor);
}

static_assert (RESERVE_PRICE_LINES_MAX < FOLIO_LINES_MAX, "the last line of a full folio is a fee");

void folio_draft_add (struct folio_draft *draft, struct folio_posting posting)
{
    struct folio *folio = draft->folio;
    const struct invoice_line *line = &posting.line;
    if (line->kind == INVOICE_LINE_KIND_DISCOUNT)
        draft->negative_minor += (uint64_t) -line->amount_minor;
    else
        draft->positive_minor += (uint64_t) line->amount_minor;
    if (folio->postings == NULL)
        return;
    if (folio->count == FOLIO_LINES_MAX) { /* more kinds of fee than an invoice can list */
        folio->postings[folio->count - 1].line.amount_minor += line->amount_minor;
        return;
    }
    posting.source.traits |= posting.source.item == 0 ? FOLIO_DIVISIBLE : 0;
    posting.print = folio_print_line (posting.print, line);
    folio->postings[folio->count++] = posting;
}

struct bytes folio_debt_name (struct service_call *call, const struct booking_debt *debt)
{
    char reference[sizeof "ABC123"] = "";
    if (!debt->has_reference)
        return BYTES_LITERAL ("Paid out of a reversed payment");
    memcpy (reference, debt->reference.data, debt->reference.len);
    return bytes_text (service_text (call, "Bill ", reference, NULL, NULL, NULL, NULL));
}

void folio_draft_debts (struct folio_draft *draft, const struct booking_debt *debts, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const uint64_t code = checksum64 (0, id_bytes (&debts[i].payment));
        if (id_equal (&debts[i].provider, &draft->folio->bill.provider))
            folio_draft_add (
                draft, (struct folio_posting){.line = {.kind = INVOICE_LINE_KIND_CHARGE,
                                                  .name = folio_debt_name (draft->call, &debts[i]),
                                                  .first_day = debts[i].day,
                                                  .last_day = debts[i].day,
                                                  .quantity = 1,
                                                  .amount_minor = (int64_t) debts[i].amount_minor},
                           .source = {.code = code, .traits = FOLIO_DEBT, .product = debts[i].has_reference},
                           .print = code,
                           .debt = &debts[i]});
    }
}
