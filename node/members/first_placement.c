/* Where the replicas are before anything was moved: from the written configuration, the same on all nodes. */
#include "node/members/membership.h"
#include "node/placement/placement_layout.h"
#include "router/ring/ring.h"

/* Replica ids of the first placement follow from the configuration, so that all nodes found the same groups. */
uint64_t first_placement_replica (const struct core *core, uint32_t shard, uint32_t position)
{
    return 1 + (uint64_t) shard * core->config.replication + position;
}

/* Nodes that never met must compute the same ring: their points come from the cluster id and their number. */
static struct id ring_point (const struct core *core, uint32_t node)
{
    struct id id = core->config.nodes.cluster;
    for (int i = 0; i < 4; i++)
        id.b[ID_SIZE - 1 - i] ^= (uint8_t) (node >> (8 * i));
    return id;
}

/* The system shard stays where the ring has put it. */
static bool place_on_groups (struct core *core, struct node_error *error)
{
    struct placement_layout layout;
    const struct cluster_nodes *nodes = &core->config.nodes;
    struct placed_member members[CLUSTER_NODES_MAX];
    uint64_t memory[PLACEMENT_MEMBERS_COUNT_MAX];
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    for (uint32_t i = 0; i < nodes->node_count; i++)
        members[i] = (struct placed_member){.node = i + 1,
            .state = STANDING_MEMBER,
            .has_zone = nodes->nodes[i].zone[0] != '\0',
            .zone = bytes_text (nodes->nodes[i].zone)};
    const struct first_placement first = {
        .members = members, .members_count = nodes->node_count, .replication = core->config.replication};
    if (!placement_groups_fit (core->config.shards, core->config.replication) ||
        !placement_layout_first (&first, core->config.shards, &arena, &layout))
        return node_fail (error, NODE_EXIT_CONFIG, PLACEMENT_GROUPS_NEED ": change the configuration");
    for (uint32_t shard = 1; shard <= core->config.shards; shard++) {
        struct route_replica replicas[ROUTE_REPLICAS_MAX];
        for (uint32_t i = 0; i < layout.homes[shard].count; i++)
            replicas[i] = (struct route_replica){
                .replica = first_placement_replica (core, shard, i), .node = layout.homes[shard].nodes[i]};
        enum status status = route_map_set_shard (&core->map, shard, replicas, layout.homes[shard].count);
        maitre_assert (status == STATUS_OK);
    }
    return true;
}

bool first_placement_build (struct core *core, struct node_error *error)
{
    const struct cluster_nodes *nodes = &core->config.nodes;
    struct ring_member members[CLUSTER_NODES_MAX];
    for (uint32_t i = 0; i < nodes->node_count; i++)
        members[i] = (struct ring_member){
            .node = i + 1, .uuid = ring_point (core, i + 1), .zone = bytes_text (nodes->nodes[i].zone), .weight = 1};
    struct ring ring;
    enum status built = route_map_init (&core->map, core->config.shards);
    if (built == STATUS_OK)
        built = ring_build (members, nodes->node_count, core->config.shards, core->config.replication, 1, &ring);
    if (built == STATUS_RESOURCE_EXHAUSTED)
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory for the ring: give the node more");
    if (built != STATUS_OK)
        return node_fail (error, NODE_EXIT_CONFIG,
            "the ring cannot be built from the configuration: check shards, replication and nodes.conf");
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct ring_placement *placement = ring_placement_of (&ring, shard);
        struct route_replica replicas[ROUTE_REPLICAS_MAX];
        for (uint32_t i = 0; i < placement->count; i++)
            replicas[i] = (struct route_replica){
                .replica = first_placement_replica (core, shard, i), .node = placement->nodes[i]};
        enum status status = route_map_set_shard (&core->map, shard, replicas, placement->count);
        maitre_assert (status == STATUS_OK);
    }
    ring_close (&ring);
    if (core->config.groups && !place_on_groups (core, error))
        return false;
    if (core->config.joined) /* the record alone says who holds what */
        for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
            enum status status = route_map_set_shard (&core->map, shard, NULL, 0);
            maitre_assert (status == STATUS_OK);
        }
    enum status status = route_map_set_epoch (&core->map, 1);
    maitre_assert (status == STATUS_OK);
    return true;
}

void first_placement_members (const struct core *core, uint32_t shard, struct raft_configuration *members)
{
    const struct route_shard *route = route_map_shard (&core->map, shard);
    *members = (struct raft_configuration){0};
    for (uint32_t i = 0; i < route->replicas_count; i++) {
        struct raft_member member = {.replica = route->replicas[i].replica,
            .node = route->replicas[i].node,
            .rank = (uint8_t) i,
            .roles = route->replicas[i].learns ? RAFT_LEARNER : RAFT_VOTER};
        bool set = raft_configuration_set (members, member);
        maitre_assert (set);
    }
}
