#include "node/services/booking/txn/txn_part.h"

#include "node/services/booking/reserve/reserve.h"

static void recount_row (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct txn_prepared row;
    struct key key = key_entity (TABLE_RESERVATION, id);
    if (!txn_load (call, id, &row)) {
        recount_drift (recount, "what is prepared for another shard does not read", id);
        return;
    }
    if (service_exists (call, &key) != row.has_taken)
        recount_drift (recount, "a part is prepared and decided at once, or moved and not there", id);
    bool held = row.part.state == RESERVE_STATE_HELD;
    struct reservation taken = txn_taken (&row);
    for (size_t i = 0; i < taken.items_count; i++) {
        const struct reserve_item *item = &taken.items[i];
        uint64_t units = reserve_item_quantity (item);
        recount_units (recount, &item->offer, item->first, reserve_item_count (item), held ? units : 0,
            held ? 0 : units, &row.part.customer);
    }
}

void txn_recount (struct service_call *call, struct recount *recount)
{
    recount_each (call, recount, TABLE_PREPARED, recount_row);
}
