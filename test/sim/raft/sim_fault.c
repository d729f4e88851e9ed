/* Faults: the seed draws which families are on (swarm testing), then one after the other until the cluster heals. */
#include "test/sim/raft/sim.h"

static void draw_paths (struct sim *sim)
{
    for (uint32_t a = 1; a <= sim->nodes_count; a++)
        for (uint32_t b = 1; b <= sim->nodes_count; b++) {
            struct sim_path *path = &sim->paths[a][b];
            bool cut = path->cut;
            uint64_t last_us = path->last_us;
            *path = (struct sim_path){.cut = cut, .delay_us = 100, .jitter_us = 100, .last_us = last_us};
            if (sim_has (SIM_LOSS) && sim_chance (2))
                path->loss_one_in = (uint32_t) sim_between (4, 200);
            if (sim_has (SIM_DUPLICATE) && sim_chance (2))
                path->duplicate_one_in = (uint32_t) sim_between (3, 50);
            if (sim_has (SIM_DELAY) && sim_chance (2)) {
                path->delay_us = sim_between (100, 30 * 1000);
                path->jitter_us = sim_between (0, 60 * 1000);
            }
            path->reorder = sim_has (SIM_REORDER);
            if (path->reorder && sim_chance (2))
                path->straggler_one_in = (uint32_t) sim_between (10, 100);
        }
}

void sim_fault_draw (struct sim *sim)
{
    draw_paths (sim);
    for (uint32_t n = 1; n <= sim->nodes_count; n++) {
        sim->nodes[n].clock_offset_us = sim_below (1000 * 1000);
        if (sim_has (SIM_DRIFT))
            sim->nodes[n].drift_ppm = (int64_t) sim_below (200001) - 100000;
    }
    for (uint32_t family = SIM_DRIFT; family <= SIM_SMALL; family <<= 1) /* of the whole run, not of a moment */
        if (sim_has (family & (SIM_DRIFT | SIM_COMPACT | SIM_SMALL)))
            sim_fault_count (family);
}

static uint32_t any_node (struct sim *sim)
{
    return (uint32_t) sim_between (1, sim->nodes_count);
}

static void crash (struct sim *sim, struct sim_node *node, uint64_t least_ms, uint64_t most_ms)
{
    if (!node->alive)
        return;
    sim_fault_count (SIM_CRASH);
    (void) sim_node_crash (sim, node);
    sim_queue_push (&sim->queue, (struct sim_happening){
                                     .time_us = simulation.now_us + 1000 * sim_between (least_ms, most_ms),
                                     .kind = SIM_RESTART,
                                     .node = node->index,
                                 });
}

void sim_fault_dies (struct sim *sim, struct sim_node *node)
{
    crash (sim, node, 20, 1500);
}

void sim_fault_elected (struct sim *sim, struct sim_node *node)
{
    if (!simulation.chaos || !sim_has (SIM_CHURN) || sim_chance (3))
        return;
    /* Its own entries reach nobody before it dies, those of its predecessors do: figure 8 of the Raft paper. */
    if (sim_chance (2))
        sim->mute_until_us[node->index] = simulation.now_us + sim_below (200 * 1000);
    sim_queue_push (&sim->queue, (struct sim_happening){
                                     .time_us = simulation.now_us + sim_below (150 * 1000),
                                     .kind = SIM_STRIKE,
                                     .node = node->index,
                                     .epoch = node->epoch,
                                 });
}

void sim_fault_strike (struct sim *sim, struct sim_node *node)
{
    if (!simulation.chaos)
        return;
    sim_fault_count (SIM_CHURN);
    crash (sim, node, 20, 800);
}

static void mend_cuts (struct sim *sim)
{
    for (uint32_t a = 1; a <= sim->nodes_count; a++)
        for (uint32_t b = a + 1; b <= sim->nodes_count; b++) {
            bool was = sim->paths[a][b].cut || sim->paths[b][a].cut;
            sim->paths[a][b].cut = false;
            sim->paths[b][a].cut = false;
            if (was)
                sim_net_link (sim, a, b, true, sim_between (10 * 1000, 20 * 1000));
        }
    sim_trace ("cuts are mended");
}

static void partition (struct sim *sim)
{
    uint64_t side = sim_between (1, (UINT64_C (1) << sim->nodes_count) - 2);
    bool noticed = sim_chance (3);
    sim_fault_count (SIM_PARTITION);
    sim_trace ("partition %lx", (unsigned long) side);
    for (uint32_t a = 1; a <= sim->nodes_count; a++)
        for (uint32_t b = a + 1; b <= sim->nodes_count; b++) {
            if (((side >> (a - 1)) & 1) == ((side >> (b - 1)) & 1))
                continue;
            sim->paths[a][b].cut = true;
            sim->paths[b][a].cut = true;
            if (noticed)
                sim_net_link (sim, a, b, false, sim_between (100 * 1000, 3000 * 1000));
        }
}

static void cut_one_way (struct sim *sim)
{
    uint32_t a = any_node (sim), b = any_node (sim);
    if (a == b)
        return;
    sim->paths[a][b].cut = true;
    sim_fault_count (SIM_ONE_WAY);
    sim_trace ("nothing from %u to %u", a, b);
}

bool sim_fault_may_damage (struct sim *sim, uint32_t shard)
{
    return 2 * (sim->oracle.groups[shard].damaged + 1) < sim->voters && !sim->changes[shard].running;
}

/* Whether all the shards of a node can do without what its disk remembers. */
static bool may_damage_node (struct sim *sim, struct sim_node *node)
{
    bool may = true;
    for (struct sim_stored *stored = node->disk.replicas; stored; stored = stored->next)
        may = may && (stored->damaged || sim_fault_may_damage (sim, stored->shard));
    return may;
}

static void damage (struct sim *sim, struct sim_node *node, uint64_t family)
{
    sim_fault_count (family);
    crash (sim, node, 50, 1500);
    for (struct sim_stored *stored = node->disk.replicas; stored; stored = stored->next)
        sim_disk_damage (sim, stored, family != SIM_ROT && sim_chance (3));
}

/* A third replica of each shard that both nodes hold has all that committed. */
static bool third_holds (struct sim *sim, struct sim_node *a, struct sim_node *b)
{
    for (uint32_t shard = 0; shard < sim->shards_count; shard++) {
        struct sim_group *group = &sim->oracle.groups[shard];
        bool holds = false;
        if (group->damaged > 0 || sim->changes[shard].running || sim->voters < 3)
            return false;
        for (uint32_t n = 1; n <= sim->nodes_count; n++)
            for (struct sim_stored *stored = sim->nodes[n].disk.replicas; stored; stored = stored->next)
                holds = holds || (stored->shard == shard && &sim->nodes[n] != a && &sim->nodes[n] != b &&
                                     !stored->suspect && !stored->damaged && group->committed_count > 0 &&
                                     sim_stored_has (stored, group->committed_count,
                                         group->committed[group->committed_count - 1].term));
        if (!holds)
            return false;
    }
    return true;
}

/* Two replicas of a shard may lose the same acknowledged entry. Nothing is lost while the third holds it: the two are suspects, and
 * elect nobody without it. */
static void twins (struct sim *sim)
{
    struct sim_node *a = &sim->nodes[any_node (sim)], *b = &sim->nodes[any_node (sim)];
    if (a == b || !a->alive || !b->alive || !third_holds (sim, a, b))
        return;
    sim_trace ("nodes %u and %u both rot", a->index, b->index);
    damage (sim, a, SIM_FLIP);
    damage (sim, b, SIM_FLIP);
}

/* A failed write or sync ends the process; it comes back suspect (duty 7). */
bool sim_fault_sync_fails (struct sim *sim, struct sim_node *node)
{
    if (!node->sync_fails || !simulation.chaos)
        return false;
    node->sync_fails = false;
    sim_fault_count (SIM_EIO);
    sim_trace ("node %u: a sync fails", node->index);
    crash (sim, node, 20, 1000);
    for (struct sim_stored *stored = node->disk.replicas; stored; stored = stored->next)
        stored->suspect = true;
    return true;
}

static void transfer (struct sim *sim)
{
    struct sim_replica *leader = sim_find_leader (sim, (uint32_t) sim_below (sim->shards_count));
    if (!leader)
        return;
    const struct raft_configuration *configuration = raft_configuration (leader->raft);
    uint64_t target = 0;
    if (configuration->count > 0 && sim_chance (2))
        target = configuration->members[sim_below (configuration->count)].replica;
    sim_fault_count (SIM_TRANSFER);
    sim_node_input (sim, leader, RAFT_TRANSFER)->event.replica = target;
}

static void campaign (struct sim *sim)
{
    struct sim_node *node = &sim->nodes[any_node (sim)];
    if (node->alive && node->replicas_count > 0)
        sim_node_input (sim, node->replicas[sim_below (node->replicas_count)], RAFT_CAMPAIGN);
}

static void inject (struct sim *sim, uint32_t family)
{
    struct sim_node *node = &sim->nodes[any_node (sim)];
    switch (family) {
    case SIM_LOSS:
    case SIM_DELAY:
    case SIM_DUPLICATE:
        draw_paths (sim);
        break;
    case SIM_PARTITION:
        mend_cuts (sim);
        if (sim_chance (2))
            partition (sim);
        break;
    case SIM_ONE_WAY:
        if (sim_chance (3))
            mend_cuts (sim);
        else
            cut_one_way (sim);
        break;
    case SIM_RESET: {
        uint32_t other = any_node (sim);
        if (other != node->index && node->alive && sim->nodes[other].alive) {
            sim_fault_count (SIM_RESET);
            sim_net_reset (sim, node->index, other);
        }
        break;
    }
    case SIM_CRASH:
    case SIM_TORN:
        crash (sim, node, 20, 3000);
        break;
    case SIM_POWER:
        if (!sim_chance (4))
            break;
        sim_fault_count (SIM_POWER);
        for (uint32_t n = 1; n <= sim->nodes_count; n++)
            crash (sim, &sim->nodes[n], 100, 1500);
        break;
    case SIM_PAUSE:
        node->paused_until_us = simulation.now_us + 1000 * sim_between (50, 4000);
        sim_fault_count (SIM_PAUSE);
        sim_trace ("node %u pauses", node->index);
        break;
    case SIM_SLOW_DISK:
        sim_fault_count (SIM_SLOW_DISK);
        sim->disk_slow_until_us[node->index] = simulation.now_us + 1000 * sim_between (200, 3000);
        break;
    case SIM_WIPE:
        sim_wipe (sim, node);
        break;
    case SIM_ROT:
    case SIM_FLIP:
    case SIM_MISDIRECT:
        if (family == SIM_FLIP && sim_chance (2))
            twins (sim);
        else if (node->alive && may_damage_node (sim, node))
            damage (sim, node, family);
        break;
    case SIM_EIO:
        node->sync_fails = sim_chance (4);
        break;
    case SIM_TRANSFER:
        if (sim_chance (4))
            campaign (sim);
        else
            transfer (sim);
        break;
    default:
        break;
    }
}

void sim_fault_next (struct sim *sim)
{
    if (!simulation.chaos)
        return;
    uint32_t family = UINT32_C (1) << sim_below (SIM_RAFT_FAMILIES);
    if (sim_has (family))
        inject (sim, family);
    sim_queue_push (&sim->queue, (struct sim_happening){
                                     .time_us = simulation.now_us + sim_between (5 * 1000, 120 * 1000),
                                     .kind = SIM_FAULT,
                                 });
}

void sim_fault_heal (struct sim *sim)
{
    sim_trace ("healing");
    simulation.chaos = false;
    /* Without damage or membership changes any one node may stay dead. */
    uint32_t stays_dead = 0;
    bool whole =
        sim_has (SIM_ROT | SIM_TORN | SIM_EIO | SIM_FLIP | SIM_MISDIRECT | SIM_WIPE | SIM_MEMBERS) || sim->voters < 3;
    if (!whole && sim_chance (2))
        stays_dead = any_node (sim);
    sim_net_heal (sim);
    if (!whole && !stays_dead && sim_has (SIM_ONE_WAY) && sim_chance (2)) {
        sim->cut_from = any_node (sim);
        sim->cut_to = 1 + sim->cut_from % sim->nodes_count;
        sim->paths[sim->cut_from][sim->cut_to].cut = true;
        sim_trace ("nothing from %u to %u for good", sim->cut_from, sim->cut_to);
    }
    for (uint32_t n = 1; n <= sim->nodes_count; n++) {
        struct sim_node *node = &sim->nodes[n];
        node->paused_until_us = 0;
        node->sync_fails = false;
        sim->disk_slow_until_us[n] = 0;
        if (n == stays_dead && node->alive)
            sim_node_crash (sim, node);
        else if (n != stays_dead && !node->alive)
            sim_node_start (sim, node);
        else if (node->alive)
            sim_node_wake (sim, node, 1);
    }
}
