/* A node is declared lost although it may be running. The replacement is later cancelled, or a new node takes its place
 * (sim_roster.c). Meanwhile each node ignores the old folder as soon as it has seen that record, as node/members does. */
#include "test/sim/sim_roster.h"

bool sim_roster_is_retired (const struct placement *record, uint32_t node, const struct id *folder)
{
    const struct placed_node *placed = placement_node (record, node);
    bool retired = false;
    for (size_t i = 0; placed != NULL && i < placed->retired_count; i++)
        retired = retired || id_equal (&placed->retired[i], folder);
    return retired;
}

enum placement_verdict sim_roster_replace (
    struct sim *sim, struct placement *record, uint32_t node, struct arena *arena)
{
    static const uint8_t hosted[SIM_SHARDS_MAX]; /* with rows, the record knows */
    const struct placement before = *record;
    if (placement_member_state (record, node) != STANDING_MEMBER)
        return PLACEMENT_NO_SUCH_NODE;
    for (uint32_t shard = 0; shard < sim->shards_count; shard++) {
        if (sim_roster_voters (sim, shard) < 3)
            return PLACEMENT_TOO_FEW_NODES;
    }
    struct replace_node_request request = {.node = node,
        .has_known_folder = true,
        .known_folder = sim->nodes[node].uuid,
        .has_first_free = true,
        .first_free = 1,
        .has_hosted = true,
        .hosted = bytes_of (hosted, sim->shards_count)};
    if (placement_begin (record, &request, sim->shards_count - 1, 1, arena) != STATUS_OK ||
        !placement_remember (record, &before, sim->shards_count - 1, arena))
        sim_fail (sim, "the replacement of node %u cannot begin", node);
    sim_trace (sim, "node %u is to be replaced", node);
    return PLACEMENT_FINE;
}
