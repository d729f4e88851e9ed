/* After the upgrade to cluster version 6: flags the quotas of lent units, converts each calendar's blocks into claims, and
 * indexes the providers that have left a reservation. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/base/rows.h"
#include "node/services/inventory/gate/inventory.h"

#define STEP_WORK_MAX (5 * METER_MS)

static_assert (
    TABLE_COMBINATIONS < TABLE_RESERVATION_REMOVED && TABLE_RESERVATION_REMOVED < TABLE_CALENDAR, "see next_row");

/* Moves *at to the next row that needs a visit. The tables are in the order of their tags. */
static bool next_row (struct state *state, struct key *at)
{
    static const enum table tables[] = {
        TABLE_RESOURCE_USERS, TABLE_COMBINATIONS, TABLE_RESERVATION_REMOVED, TABLE_CALENDAR};
    for (size_t i = 0; i < sizeof tables / sizeof *tables; i++)
        if (rows_next (state, key_table (tables[i]), at))
            return true;
    return false;
}

bool portal_convert_is_due (struct state *state)
{
    const struct key key = key_table (TABLE_CLAIMS_CONVERTED);
    struct bytes last;
    return state_get (state, key_of (&key), &last)
               ? last.len > 0
               : services_rules (state) >= RULES_6 && next_row (state, &(struct key){.len = 0});
}

static void convert (struct service_call *call, const struct key *row)
{
    const struct id id = rows_last_id (row);
    struct calendar calendar;
    struct portal portal;
    struct key former = key_entity (TABLE_FORMER_PROVIDER, &id);
    key_bytes (&former, bytes_of (row->b + 1, ID_SIZE));
    if (row->b[0] == TABLE_RESERVATION_REMOVED)
        service_mark (call, &former);
    else if (row->b[0] != TABLE_CALENDAR)
        inventory_flag_quotas (call, &id);
    else if (portal_load (call, &id, &calendar) && calendar.has_offer)
        (void) portal_open_to_change (call, &calendar, &portal);
}

void portal_convert_step (struct service_call *call)
{
    const struct key key = key_table (TABLE_CLAIMS_CONVERTED);
    struct key at = {.len = 0};
    struct bytes last;
    const bool has_begun = state_get (call->state, key_of (&key), &last);
    if (call->rules < RULES_6 || (has_begun && last.len == 0))
        return;
    if (has_begun)
        key_bytes (&at, last);
    for (uint64_t start = meter.used, mark = call->arena->used; meter.used - start < STEP_WORK_MAX && !call->damaged;
         call->arena->used = mark) {
        if (!next_row (call->state, &at)) {
            at.len = 0;
            break;
        }
        convert (call, &at);
    }
    state_put (call->state, key_of (&key), key_of (&at));
}
