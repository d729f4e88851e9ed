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

/* `last` is the invoice that was pooled last, and has not had a refund since. */
static void follow_links (struct service_call *call, const struct settlement *settlement, struct invoice_ref *last)
{
    const struct account_state *account = &settlement->account;
    for (size_t f = 1; f < account->funds_count; f++) {
        const struct payment *payment = &settlement->payments[f - 1];
        if (!payment->on_bill || payment_refunding (payment) == 0)
            continue;
        const struct pay_move move = {
            .provider = payment->provider, .from = payment->about, .to = payment->moved_from, .payer = ACCOUNT_UNKNOWN};
        pay_move_payment (call, &move, &payment->payment, payment_refunding (payment));
        last->number = 0;
    }
    for (size_t i = 0; i < account->invoices_count; i++) {
        const struct invoice_covered *covered = &account->invoices[i].covered;
        if (!covered->pooled || (covered->number == last->number && id_equal (&covered->provider, &last->provider)))
            continue;
        *last = (struct invoice_ref){covered->provider, covered->number};
        pay_move_pool (call, last);
    }
}

void pay_move_linked (struct service_call *call)
{
    struct invoice_ref last = {.number = 0};
    for (size_t i = 0, mark = call->arena->used; i < call->linked->count && !call->damaged;
         i++, call->arena->used = mark) {
        if (deleted_has (call->state, &call->linked->list[i].provider)) /* its other bookings may be gone */
            continue;
        const struct settlement *settlement =
            settlement_load (call, &call->linked->list[i].about, 0, &call->linked->list[i].provider);
        if (settlement != NULL)
            follow_links (call, settlement, &last);
    }
}

void pay_use_deposit (struct service_call *call, const struct id *about, const struct id *provider)
{
    const size_t mark = call->arena->used;
    struct reservation *booked = &pay_about_load (call, about)->reservation;
    folio_use_deposit (call, booked, provider);
    reserve_store_update (call, booked);
    call->arena->used = mark;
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
