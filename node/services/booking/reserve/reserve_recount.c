#include "node/services/booking/reserve/reserve.h"
#include "node/services/pricing/promotion.h"

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve_limit.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/seating/seating.h"
#include "schemas/runtime/assert.h"

static void recount_row (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct reservation row;
    if (!reserve_load (call, id, &row)) {
        recount_drift (recount, "a reservation does not read", id);
        return;
    }
    maitre_assert (row.prices_minor_count == row.items_count);
    maitre_assert (row.history_count >= 1);
    bool held = row.state == RESERVE_STATE_HELD, confirmed = row.state == RESERVE_STATE_CONFIRMED;
    if (held != row.has_hold_expires_ms && (held || confirmed))
        recount_drift (recount, "a deadline stands where there is no hold, or is missing", id);
    struct key key = key_pair (TABLE_CUSTOMER_RESERVATION, &row.customer, &row.reservation);
    recount_index (recount, &key);
    for (size_t i = 0; i < row.items_count; i++) {
        const struct reserve_item *item = &row.items[i];
        struct offer_head head;
        if (!offer_head_load (call, &item->offer, &head)) {
            recount_drift (recount, "a reservation names an offer that is not there", id);
            return;
        }
        key = key_pair (TABLE_PROVIDER_RESERVATION, &head.provider, &row.reservation);
        recount_index (recount, &key);
        uint64_t units = reserve_item_quantity (item);
        uint32_t taken = reserve_item_taken (&row, item);
        if (reserve_takes_inventory (&row) && taken > 0)
            recount_units (
                recount, &item->offer, item->first, taken, held ? units : 0, held ? 0 : units, &row.customer);
        if (taken < reserve_item_count (item) && reserve_item_stage (&row, i) != RESERVE_STAGE_COMPLETED &&
            reserve_item_stage (&row, i) != RESERVE_STAGE_NO_SHOW)
            recount_drift (recount, "a reservation has freed units without a check-out or no-show", id);
    }
    reserve_limit_recount (call, &row, recount);
    promotion_recount_use (call, &row, recount);
    seating_pacing_recount (call, &row, recount);
    reserve_lookup_recount (call, &row, recount);
    reserve_units_recount (call, &row, recount);
    if (held || row.stage == RESERVE_STAGE_WAITING)
        hold_recount (call, &row, recount);
    if (row.stage == RESERVE_STAGE_WAITING && waiting_is_forgotten (call, &row))
        recount_drift (recount, "somebody waits for what is free", id);
}

void reserve_recount (struct service_call *call, struct recount *recount)
{
    recount_index_table (recount, TABLE_CUSTOMER_RESERVATION);
    recount_index_table (recount, TABLE_PROVIDER_RESERVATION);
    recount_index_table (recount, TABLE_RESERVATION_DAYS);
    recount_index_table (recount, TABLE_RESERVATION_CHANGED);
    recount_index_table (recount, TABLE_HOLD_DUE);
    recount_index_table (recount, TABLE_COUNTER_HOLD);
    recount_index_table (recount, TABLE_COUNTER_WAITING);
    recount_index_table (recount, TABLE_WAITING_APART);
    recount_index_table (recount, TABLE_WAITING_TURN);
    recount_index_table (recount, TABLE_CUSTOMER_HOLD);
    recount_index_table (recount, TABLE_ARRIVAL);
    recount_index_table (recount, TABLE_GUEST_ITEM);
    recount_each (call, recount, TABLE_RESERVATION, recount_row);
    if (hold_first_due (call->state) != call->meta->next_deadline_ms)
        recount_drift (recount, "the bookkeeping row names another deadline than the earliest hold's", NULL);
}
