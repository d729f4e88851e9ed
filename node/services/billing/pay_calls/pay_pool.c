/* Money that moves by itself: within a collective invoice, and back to the booking that owes it. */
#include "node/services/billing/pay_calls/pay_move.h"

#include "node/services/base/deleted/deleted.h"

void pay_move_pool (struct service_call *call, const struct invoice_ref *ref)
{
    struct settlement_pool pool;
    if (!settlement_pool_open (call, ref, &pool))
        return;
    for (struct pool_booking *to = pool.bookings; to < pool.bookings + pool.count; to++)
        for (struct pool_booking *from = pool.bookings; from < pool.bookings + pool.count && to->due_minor > 0;
             from++) {
            const struct pay_move move = {ref->provider, from->about, to->about, from->payer, to->payer, ref->number};
            const uint64_t moved = from->credit_minor > 0 ? pay_move_credit (call, &move, to->due_minor) : 0;
            from->credit_minor = amount_less (from->credit_minor, moved);
            to->due_minor -= moved;
        }
}

static void lower_debts (struct service_call *call, const struct account_link *link)
{
    const struct settlement *settlement = settlement_load (call, &link->about, 0, &link->provider);
    for (size_t f = 1; settlement != NULL && f < settlement->account.funds_count; f++) {
        const struct payment *payment = &settlement->payments[f - 1];
        const struct pay_move move = {
            .provider = payment->provider, .from = payment->about, .to = payment->moved_from, .payer = ACCOUNT_UNKNOWN};
        if (payment->on_bill && payment_refunding (payment) > 0)
            pay_move_payment (call, &move, &payment->payment, payment_refunding (payment));
    }
}

void pay_move_linked (struct service_call *call)
{
    for (const size_t mark = call->arena->used; call->linked->done < call->linked->count && !call->damaged;
         call->arena->used = mark) {
        const struct account_link *link = &call->linked->list[call->linked->done++];
        if (deleted_has (call->state, &link->provider)) /* its other bookings may be gone */
            continue;
        if (link->invoice != 0)
            pay_move_pool (call, &(struct invoice_ref){link->provider, link->invoice});
        else
            lower_debts (call, link);
    }
}

void pay_release_credit (struct service_call *call, const struct id *about, const struct id *provider)
{
    const size_t mark = call->arena->used;
    struct settlement *settlement = settlement_load (call, about, 0, provider);
    call->holds_credit = false;
    if (settlement != NULL)
        settlement_close (settlement);
    call->arena->used = mark;
}
