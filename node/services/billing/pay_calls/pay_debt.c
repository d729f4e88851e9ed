/* Money that leaves a booking which does not have it. */
#include "node/services/billing/pay_calls/pay_move.h"

#include "node/services/billing/folio/folio_draft.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/ordering/order/order.h"

#define DEBTS_MAX RESERVATION_DEBTS_COUNT_MAX

bool pay_debt_fits (
    struct service_call *call, const struct pay_about *about, const struct payment *payment, uint64_t amount_minor)
{
    const size_t mark = call->arena->used;
    struct folio folio;
    folio_open (call, pay_about_booking (about), &payment->provider, &folio);
    call->arena->used = mark;
    return bytes_equal (folio.bill.currency, payment->currency) && folio.count < RESERVE_PRICE_LINES_MAX &&
           about->reservation.debts_count + about->order.debts_count < DEBTS_MAX &&
           folio.bill.price_minor + amount_minor <= MINOR_UNITS_MAX / 2;
}

bool pay_debt_check (
    struct service_call *call, const struct pay_about *about, const struct payment *payment, uint64_t amount_minor)
{
    if (!bytes_equal (
            about->kind == BILL_KIND_ORDER ? about->order.currency : about->reservation.currency, payment->currency))
        service_refuse (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "the booking is in another currency now, and cannot owe what was refunded; reverse the payment with its "
            "refunds",
            NULL);
    else if (!pay_debt_fits (call, about, payment, amount_minor))
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_PRICES",
            "this bill cannot take a further line of that amount; settle it by itself",
            &(struct refusal){.has_limit = true, .limit = DEBTS_MAX});
    return !call->answered;
}

/* Completes *debt from the stored one. False if the list is empty then. */
static bool edit (struct service_call *call, struct booking_debt **list, size_t *count, struct booking_debt *debt,
    int64_t amount_minor)
{
    struct booking_debt *all = *list = service_clone (call, *list, *count, 1, sizeof *all);
    size_t at = 0;
    while (at < *count && !id_equal (&all[at].payment, &debt->payment))
        at++;
    if (at == *count)
        all[(*count)++] = *debt;
    if ((int64_t) all[at].amount_minor + amount_minor < 0)
        service_damage (call);
    else
        all[at].amount_minor += (uint64_t) amount_minor;
    *debt = all[at];
    if (debt->amount_minor == 0)
        memmove (all + at, all + at + 1, (--*count - at) * sizeof *all);
    return *count > 0;
}

void pay_debt_post (struct service_call *call, const struct id *id, struct booking_debt debt, int64_t amount_minor)
{
    const size_t mark = call->arena->used;
    const struct ledger_side own = {ACCOUNT_KIND_DESK, debt.provider}, all = LEDGER_SHARD (ACCOUNT_KIND_DESK);
    struct pay_about *about = pay_about_load (call, id);
    struct order *order = &about->order;
    struct reservation *booked = &about->reservation;
    struct bill bill;
    debt.day = folio_day (days_zone (call, &debt.provider), call->time_ms / 1000);
    if (about->kind == BILL_KIND_ORDER) {
        order->has_debts = edit (call, &order->debts, &order->debts_count, &debt, amount_minor);
        order->has_updates = true;
        order->updates++;
        order->version++;
        order_store (call, order);
    } else {
        booked->has_debts = edit (call, &booked->debts, &booked->debts_count, &debt, amount_minor);
        reserve_store_update (call, booked);
    }
    folio_bill (call, pay_about_booking (about), &debt.provider, &bill);
    receipt_for_debt (call, &bill, &debt, amount_minor);
    if (amount_minor > 0)
        ledger_move (call, own, all, (uint64_t) amount_minor, bill.currency, NULL);
    else
        ledger_move (call, all, own, (uint64_t) -amount_minor, bill.currency, NULL);
    call->arena->used = mark;
}
