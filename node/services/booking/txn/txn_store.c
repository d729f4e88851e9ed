/* The stored record of a prepared part. */
#include "node/services/booking/txn/txn_part.h"

#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/seating/seating.h"

bool txn_from_node (struct service_call *call)
{
    if (service_is_node (call))
        return true;
    service_refuse (
        call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY", "only nodes make this call; use the calls of reservations", NULL);
    return false;
}

bool txn_load (struct service_call *call, const struct id *part, struct txn_prepared *prepared)
{
    struct key key = key_entity (TABLE_PREPARED, part);
    if (!service_load (call, &key, &txn_prepared_type, prepared))
        return false;
    stay_upgrade (call, &prepared->part);
    return true;
}

bool txn_has_money (struct service_call *call, const struct reservation *part)
{
    for (size_t i = 0; i < part->lines_count; i++)
        if (part->lines[i].kind == RESERVE_LINE_KIND_CHARGE)
            return true;
    return bills_exist (call, &part->reservation);
}

void txn_drop (struct service_call *call, const struct txn_prepared *prepared)
{
    struct key key = key_entity (TABLE_PREPARED, &prepared->part.reservation);
    struct counter_plan *plan = counter_plan_new (call, &prepared->part.customer);
    struct reservation taken = txn_taken (prepared);
    if (!reserve_plan_items (call, plan, &taken, -1))
        return;
    counter_plan_commit (plan);
    service_remove (call, &key);
    reserve_units_follow_prepared (call, &prepared->part);
    seating_pacing_release (call, prepared->part.items, prepared->part.items_count);
}
