/* Bills against their bookings: money has followed. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/ids.h"
#include "node/services/billing/journal.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/ordering/order/order.h"

static void recount_bill (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct reservation reservation;
    struct order order;
    struct bills bills;
    if (!bills_load (call, id, &bills)) {
        recount_drift (recount, "a bill does not read", id);
        return;
    }
    if (ids_is_shared (call, id))
        return; /* money does not follow it, and services_check_ids reports it */
    bool reserved = reserve_load (call, id, &reservation), ordered = !reserved && order_load (call, id, &order);
    for (size_t i = 0; i < bills.bills_count; i++) {
        struct bill *stored = &bills.bills[i], now = {0};
        if (reserved)
            reserve_owes (call, &reservation, &stored->provider, &now);
        else if (ordered)
            order_owes (&order, &now);
        bill_count (call, stored);
        if (stored->payments == 0 || now.price_minor != stored->price_minor || now.owed_minor != stored->owed_minor ||
            now.open != stored->open || !bytes_equal (now.currency, stored->currency))
            recount_drift (recount, "a bill differs from its booking", id);
        const char *left = bill_left_undone (call, stored);
        if (left != NULL)
            recount_drift (recount, left, id);
    }
}

void pay_recount (struct service_call *call, struct recount *recount)
{
    recount_each (call, recount, TABLE_BILL, recount_bill);
    journal_recount (call, recount);
}
