/* The replication factor changes back and forth, and removals and replacements interrupt the change that is under way. */
#include "node/placement/placement_resize.h"
#include "test/sim/sim_roster.h"

#define RESIZES 3     /* one in so many seeds with enough nodes */
#define SETS 12       /* one in so many looks at the record sets the factor */
#define INTERRUPTS 15 /* likewise, interrupts the running change */

bool sim_roster_resizes (const struct sim *sim)
{
    return sim->nodes_count >= PLACEMENT_FACTOR_HIGH && sim->options.seed % RESIZES == 1;
}

static bool interrupt (struct sim *sim, struct placement *record, struct arena *arena)
{
    uint32_t node = (uint32_t) sim_between (sim, 1, record->members_count);
    struct remove_node_request request = {
        .node = node, .has_known_folder = true, .known_folder = sim->nodes[node].uuid};
    sim_trace (sim, "node %u is to interrupt the change of node %u", node, (unsigned) record->running.node);
    if (placement_resizes (record) && sim_chance (sim, 2))
        return placement_remove (record, &request, sim->shards_count - 1, 1, arena) == PLACEMENT_FINE;
    /* Such a replacement cannot be cancelled, so a node must be left to take the place, and no other disk may lose data. */
    if (sim->families & (SIM_TORN | SIM_ROT | SIM_EIO | SIM_FLIP | SIM_MISDIRECT))
        return false;
    return record->members_count < sim->nodes_count && !placement_replaces (record, record->running.node) &&
           placement_may_replace (record, node) == PLACEMENT_FINE &&
           sim_roster_replace (sim, record, node, arena) == PLACEMENT_FINE;
}

bool sim_roster_resize (
    struct sim *sim, struct placement *record, const struct first_placement *first, struct arena *arena)
{
    if (!sim_roster_resizes (sim) || !sim->chaos)
        return false;
    for (uint32_t shard = 0; shard < sim->shards_count; shard++)
        if (sim->oracle.groups[shard].damaged > 0)
            return false;
    if (record->has_running && sim_chance (sim, INTERRUPTS))
        return interrupt (sim, record, arena);
    uint64_t down[SIM_NODES_MAX], epoch = record->epoch;
    struct set_replication_request request = {.has_first = true, .first = *first, .down = down};
    request.has_replication = sim_chance (sim, SETS);
    request.replication = sim_chance (sim, 2) ? PLACEMENT_FACTOR_LOW : PLACEMENT_FACTOR_HIGH;
    for (uint32_t node = 1; node <= record->members_count; node++)
        if (!sim->nodes[node].alive && placement_member_state (record, node) != STANDING_LEFT)
            down[request.down_count++] = node;
    if (placement_resize (record, &request, sim->shards_count - 1, 1, arena) != PLACEMENT_FINE ||
        record->epoch == epoch)
        return false;
    sim_fault_count (sim, SIM_ROSTER);
    sim_trace (sim, "a resize towards %u replicas", (unsigned) record->replication);
    return true;
}
