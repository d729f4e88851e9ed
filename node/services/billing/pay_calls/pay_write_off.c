/* pay.WriteOff: a bad debt is no longer due, but its sale and its invoice stand. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/rights.h"

static uint64_t only_debtor (const struct account_state *account, account_measure *measure)
{
    uint64_t found = ACCOUNT_GUEST;
    size_t count = 0;
    for (uint64_t payer = ACCOUNT_GUEST; payer != ACCOUNT_UNKNOWN; (void) account_next_payer (account, &payer))
        if (account_sum (account, ACCOUNT_OF_PAYER (payer), measure) > 0)
            found = count++ == 0 ? payer : ACCOUNT_UNKNOWN;
    return found;
}

void pay_write_off_apply (struct service_call *call)
{
    const struct pay_write_off_request *request = call->request;
    struct pay_about *about = service_alloc (call, sizeof *about);
    account_measure *measure = request->undo ? account_written_off : account_due;
    struct id provider;
    struct bill bill;
    if (!pay_about_open (call, &request->about, about) ||
        !pay_choose_provider (call, about, request->has_provider ? &request->provider : NULL, &provider) ||
        !bill_check_id (call, &about->id, "about") || !rights_check_waiter (call, &provider, RIGHT_CORRECT, "about"))
        return;
    pay_about_bill (call, about, &provider, &bill);
    struct settlement *settlement = settlement_open (call, pay_about_booking (about), &provider);
    const struct account_scope lines =
        ACCOUNT_OF_PAYER (request->has_payer_id ? request->payer_id : only_debtor (&settlement->account, measure));
    if (!pay_check_payer (settlement, lines.payer, "payer_id"))
        return;
    const uint64_t all = amount_min (
                       account_sum (&settlement->account, lines, measure), request->undo ? UINT64_MAX : bill.due_minor),
                   amount_minor = pay_choose_amount (call, request->amount_minor, all,
                       request->undo ? "less than that is written off; read the bill"
                                     : "less than that is due; read the bill");
    if (amount_minor > 0 && !request->undo && bill.payments == 0 && settlement_payments_left (call, &bill) == 0)
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_PAYMENTS",
            "this booking cannot have a further bill; lower its price instead", NULL);
    if (call->answered)
        return;
    if (!request->undo)
        pay_record_change (call,
            (struct change_record){.kind = CHANGE_KIND_LOWERED_BILL, .subject = about->id, .currency = bill.currency},
            &provider, all, all - amount_minor);
    pay_keep_bill (call, about, &bill);
    settlement = settlement_open (call, pay_about_booking (about), &provider);
    settlement->actor = &call->principal.id;
    (void) (request->undo ? account_recover : account_write_off) (&settlement->account, lines, amount_minor);
    settlement_close (settlement);
    pay_answer_amount (call, &about->id, &provider, amount_minor);
}
