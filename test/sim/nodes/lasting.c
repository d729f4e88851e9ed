#include "test/sim/nodes/lasting.h"

#define HOUR_MS INT64_C (3600000)

struct lasting lasting;

static bool core_suffices (void)
{
    uint32_t outside = 0;
    FOR_EACH_NODE (node)
        outside += lasting.nodes[node->number].is_outside;
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++) {
        const struct raft_configuration *members = &history_of (shard)->members;
        uint32_t missing = 0;
        for (uint32_t i = 0; i < members->count; i++)
            missing += lasting.nodes[members->members[i].node].is_outside;
        if (2 * missing >= members->count)
            return false;
    }
    return 2 * outside < fleet.nodes_count; /* the cluster's time is that of most clocks */
}

uint32_t lasting_core_node (void)
{
    uint32_t number = fleet_any_node ()->number;
    while (lasting.nodes[number].is_outside)
        number = number % fleet.nodes_count + 1;
    return number;
}

bool lasting_is_cut (const struct fleet_node *a, const struct fleet_node *b)
{
    return network.paths[a->machine][b->machine].cut || network.paths[b->machine][a->machine].cut;
}

static void break_links (const struct fleet_node *node)
{
    for (uint64_t count = sim_chance (2) ? 1 : sim_between (1, fleet.nodes_count); count > 0; count--) {
        uint32_t other = (node->number + (uint32_t) sim_below (fleet.nodes_count - 1)) % fleet.nodes_count + 1;
        uint64_t directions = sim_between (1, 3);
        sim_trace ("lasting: the link between nodes %u and %u is broken%s", node->number, other,
            directions == 3 ? "" : " in one direction");
        network.paths[node->machine][fleet.nodes[other].machine].cut |= (directions & 1) != 0;
        network.paths[fleet.nodes[other].machine][node->machine].cut |= (directions & 2) != 0;
    }
}

static void lose_packets (const struct fleet_node *node)
{
    uint32_t one_in = sim_chance (3) ? (uint32_t) sim_between (100, 300) : 2;
    sim_trace ("lasting: node %u loses one packet in %u", node->number, one_in);
    lasting.nodes[node->number].is_lossy = one_in == 2;
    FOR_EACH_NODE (other)
        network.paths[node->machine][other->machine].loss_one_in =
            network.paths[other->machine][node->machine].loss_one_in = one_in;
}

static void slow_down (const struct fleet_node *node, uint64_t sync_us)
{
    sim_trace ("lasting: a sync takes %" PRIu64 " ms on node %u", sync_us / SIM_MS, node->number);
    fleet_disk (node)->sync_delay_us = sync_us;
}

static void fill_disk (const struct fleet_node *node)
{
    sim_trace ("lasting: the disk of node %u is full", node->number);
    fleet_disk (node)->nearly_full = true;
}

static void inject (struct fleet_node *node)
{
    switch (sim_below (8)) {
    case 0:
        sim_trace ("lasting: node %u is dead", node->number);
        lasting.nodes[node->number].is_dead = node->held_down = true;
        node_kill (node);
        os.machines[node->machine].off = sim_chance (2);
        break;
    case 1:
        lose_packets (node);
        break;
    case 2:
        fill_disk (node);
        break;
    case 3:
        sim_trace ("lasting: the clock of node %u is wrong", node->number);
        os.machines[node->machine].wall_offset_ms = sim_chance (2) ? HOUR_MS : -HOUR_MS;
        lasting.clock_wrong_since_us = simulation.now_us;
        break;
    case 4:
    case 5:
        slow_down (node, sim_between (25, sim_chance (2) ? 400 : 2000) * SIM_MS);
        break;
    default:
        break_links (node);
    }
}

void lasting_begin (void)
{
    faults_heal ();
    sim_fault_count (SIM_LASTING);
    uint64_t kind = sim_below (5);
    lasting.sync_us = kind == 0 ? sim_between (100, 1000) * SIM_MS : 0;
    lasting.has_full_disks = kind == 1;
    uint32_t spared = sim_chance (3) ? fleet_any_node ()->number : 0; /* one good disk is no majority */
    FOR_EACH_NODE (node) {
        if (lasting.sync_us != 0 && node->number != spared)
            slow_down (node, lasting.sync_us - sim_below (lasting.sync_us / 10));
        if (lasting.has_full_disks && node->number != spared)
            fill_disk (node);
    }
    for (uint32_t tries = kind <= 1 && sim_chance (2) ? 0 : fleet.nodes_count; tries > 0; tries--) {
        struct fleet_node *node = &fleet.nodes[lasting_core_node ()];
        bool *is_outside = &lasting.nodes[node->number].is_outside;
        *is_outside = true;
        *is_outside = core_suffices ();
        for (uint64_t count = *is_outside ? sim_between (1, 2) : 0; count > 0; count--)
            inject (node);
    }
}
