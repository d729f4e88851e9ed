/* The stored record of a prepared part. */
#include "node/services/booking/txn/txn_part.h"

#include "node/services/base/rows.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve_change_request.h"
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
    return bills_exist (call, &part->reservation) ||
           rows_next (call->state, key_entity (TABLE_GUEST_LIST, &part->reservation), &(struct key){.len = 0});
}

void txn_drop (struct service_call *call, const struct txn_prepared *prepared)
{
    struct key key = key_entity (TABLE_PREPARED, &prepared->part.reservation);
    const struct reservation taken = txn_taken (prepared);
    service_remove (call, &key);
    reserve_units_follow_prepared (call, &taken, true);
    if (prepared->has_lender)
        reserve_change_request_settle (call, &prepared->lender, false);
    seating_pacing_release (call, prepared->part.items, prepared->part.items_count);
}
