/* The replicas of this node, and who leads their shards. */
#include <stdlib.h>

#include "node/core/core.h"

struct replica *replica_of (struct core *core, uint32_t shard)
{
    return shard <= core->config.shards ? core->replicas[shard] : NULL;
}

void replica_wake (struct core *core, struct replica *replica)
{
    replica->stepped = !replica->dead;
    core->due_ms[replica->shard] = 0;
}

void replica_step (struct core *core, struct replica *replica, struct shard_event *event)
{
    if (replica->dead)
        return;
    event->now_ms = core->now_ms;
    event->wall_median_ms = core->wall_median_ms;
    replica_wake (core, replica);
    shard_step (replica->core, event);
}

uint64_t replica_deadline_ms (const struct core *core)
{
    uint64_t deadline_ms = UINT64_MAX;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        if (core->due_ms[shard] < deadline_ms)
            deadline_ms = core->due_ms[shard];
    }
    return deadline_ms;
}

uint64_t replica_own_id (const struct core *core, uint32_t shard)
{
    const struct route_shard *route = route_map_shard (&core->map, shard);
    for (uint32_t i = 0; i < route->replicas_count; i++) {
        if (route->replicas[i].node == core->config.node)
            return route->replicas[i].replica;
    }
    return 0;
}

/* ---- leaderships */

bool replica_knows_group (const struct replica *replica)
{
    struct shard_status status;
    if (replica == NULL || replica->leader_node != 0 || replica->dead)
        return replica != NULL;
    shard_status_get (replica->core, &status);
    return status.votes;
}

bool replica_is_readable (const struct core *core, const struct replica *replica)
{
    struct shard_status status;
    if (replica == NULL || replica->damaged || replica->dead)
        return false;
    shard_status_get (replica->core, &status);
    return status.trust == SHARD_VERIFIED || (replica->leader_node == core->config.node && !status.blocked);
}

static bool is_reached (const struct core *core, uint32_t node)
{
    return node == core->config.node || (core->map.link_up[node] && !core->impostors[node]);
}

/* Its pulses claim the shard no longer. Unless a successor is elected, no newer hint says so. */
static bool has_stepped_down (const struct core *core, uint32_t node, uint32_t shard)
{
    return node <= CLUSTER_NODES_MAX && core->links[node].received_ms > core->claimed_ms[shard] + CORE_CLAIM_LASTS_MS;
}

uint32_t replica_leader (const struct core *core, uint32_t shard)
{
    const struct replica *replica = core->replicas[shard];
    uint32_t leader = route_map_shard (&core->map, shard)->leader_node;
    if (replica != NULL &&
        (replica_knows_group (replica) || replica->damaged || replica->suspect || leader == core->config.node))
        leader = replica->leader_node;
    else if (has_stepped_down (core, leader, shard))
        return 0;
    if (leader == 0 || leader > core->config.nodes.node_count)
        return 0;
    return is_reached (core, leader) ? leader : 0;
}

bool replica_majority_lost (const struct core *core, uint32_t shard)
{
    const struct route_shard *route = route_map_shard (&core->map, shard);
    uint32_t voters = 0, reached = 0;
    for (uint32_t i = 0; route != NULL && i < route->replicas_count; i++) {
        voters += !route->replicas[i].learns;
        reached += !route->replicas[i].learns && is_reached (core, route->replicas[i].node);
    }
    return voters > 0 && 2 * reached <= voters && replica_leader (core, shard) == 0;
}

bool core_in_minority (const struct core *core)
{
    uint32_t members = 0, reached = 0;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        members += !core->config.nodes.nodes[node - 1].left;
        reached += !core->config.nodes.nodes[node - 1].left && is_reached (core, node);
    }
    return 2 * reached < members;
}

uint32_t replica_leads (const struct core *core)
{
    uint32_t count = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct replica *replica = core->replicas[shard];
        count += replica != NULL && replica->leader_node == core->config.node;
    }
    return count;
}

bool replica_alone (const struct replica *replica)
{
    struct shard_status status;
    shard_status_get (replica->core, &status);
    return status.alone;
}

uint32_t replica_leads_alone (const struct core *core)
{
    uint32_t count = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct replica *replica = core->replicas[shard];
        count += replica != NULL && replica->leader_node == core->config.node && replica_alone (replica);
    }
    return count;
}

bool core_alone (const struct core *core)
{
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        if (node != core->config.node && transport_link_up (core->transport, node))
            return false;
    }
    return true;
}

void replica_close (struct core *core, uint32_t shard)
{
    struct replica *replica = core->replicas[shard];
    if (replica == NULL)
        return;
    shard_destroy (&replica->core);
    table_destroy (&replica->table);
    free (replica->incoming);
    free (replica);
    core->replicas[shard] = NULL;
}

void replicas_close (struct core *core)
{
    if (core->replicas == NULL)
        return;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++)
        replica_close (core, shard);
    free (core->replicas);
    core->replicas = NULL;
}
