#include "node/placement/placement_absence.h"

#include "schemas/runtime/planted.h"

uint32_t placement_overdue (const struct placement *record, const enum placement_presence *presence, uint32_t count)
{
    uint32_t overdue = 0, missed = 0;
    for (uint32_t node = 1; node <= count; node++) {
        missed += presence[node] == PLACEMENT_MISSED || presence[node] == PLACEMENT_OVERDUE;
        overdue = presence[node] == PLACEMENT_OVERDUE ? node : overdue;
    }
    bool busy = record->has_running && !placement_resizes (record);
    return busy || (missed > 1 && !PLANTED (PLACED_TWO_MISSED)) ? 0 : overdue;
}

uint32_t placement_returned (const struct placement *record, const enum placement_presence *presence, uint32_t count)
{
    uint64_t node = record->running.node;
    bool leaves = record->has_running && record->running.automatic && node <= count &&
                  placement_member_state (record, node) == STANDING_LEAVING;
    return leaves && presence[node] == PLACEMENT_THERE ? (uint32_t) node : 0;
}
