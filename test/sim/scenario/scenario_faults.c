/* The faults of a scenario's steps, in terms of the simulated network, nodes and disks.
 */
#include "test/sim/scenario/scenario.h"

#define PATH_DELAY_US 100 /* of a healthy path, and its jitter, as in sim_net_heal */
#define RESET_EVERY_US 100000
#define RECONNECT_US 10000
#define HAND_OVER_US 500000 /* a node that is being stopped has so long to transfer its leaderships */
#define NOTICE_US 1000
#define FAR_US UINT64_C (86400000000) /* after the end of any run */
#define SLEEP_MIN_MS (UINT64_C (11) * 60000)
#define SLEEP_MAX_MS (UINT64_C (120) * 60000)

static bool has (uint32_t set, uint32_t node)
{
    return (set >> node & 1) != 0;
}

static uint32_t all_nodes (const struct sim *sim)
{
    return (UINT32_C (2) << sim->nodes_count) - 2;
}

/* ---- beginning */

static uint32_t follower_of (const struct scenario *self, uint32_t shard)
{
    const struct sim *sim = self->sim;
    for (uint32_t i = 0; i < sim->first_count[shard] && self->leaders[shard] != 0; i++) {
        const struct sim_node *node = &sim->nodes[sim->first[shard][i].node];
        if (node->alive && node->index != self->leaders[shard])
            return node->index;
    }
    return 0;
}

static uint32_t random_node (struct sim *sim, uint32_t except)
{
    uint32_t running[SIM_NODES_MAX], count = 0;
    for (uint32_t node = 1; node <= sim->nodes_count; node++)
        if (sim->nodes[node].alive && sim->nodes[node].paused_until_us <= sim->time_us && !has (except, node))
            running[count++] = node;
    return count == 0 ? 0 : running[sim_between (sim, 0, count - 1)];
}

/* False: there is no such node at the moment. `first` is the other side, for "the rest". */
static bool resolve (const struct scenario *self, const struct script_target *target, uint32_t first, uint32_t *set)
{
    *set = target->set;
    if (target->kind == SCRIPT_ALL || target->kind == SCRIPT_REST)
        *set |= all_nodes (self->sim) & ~(target->kind == SCRIPT_REST ? first : 0);
    if (!script_is_role (target))
        return true;
    uint32_t shard = scenario_shard (self, target);
    uint32_t node = target->kind == SCRIPT_LEADER ? self->leaders[shard] : follower_of (self, shard);
    if (target->kind == SCRIPT_RANDOM)
        node = random_node (self->sim, first);
    *set |= UINT32_C (1) << node;
    return node != 0;
}

static bool begin_wipe (struct sim *sim, uint32_t nodes)
{
    sim_wipe (sim, &sim->nodes[__builtin_ctz (nodes)]);
    return sim->wiped_node != 0;
}

static bool begin_flip (struct sim *sim, struct scenario_step *step)
{
    uint32_t node = (uint32_t) sim_between (sim, 1, sim->nodes_count);
    step->nodes = UINT32_C (1) << node;
    return sim_fault_flip (sim, &sim->nodes[node]);
}

bool scenario_fault_begin (struct scenario *self, struct scenario_step *step)
{
    const struct script_fault *fault = &step->script->fault;
    struct sim *sim = self->sim;
    if (!resolve (self, &fault->target, fault->other.set, &step->nodes) ||
        !resolve (self, &fault->other, step->nodes, &step->others))
        return false;
    if (fault->kind == SCRIPT_WIPE && !begin_wipe (sim, step->nodes))
        return false;
    if (scenario_injects (fault, "bitflip") && !begin_flip (sim, step))
        return false;
    if (scenario_injects (fault, "sleep")) {
        step->nodes = all_nodes (sim);
        sim->suspended_ms += sim_between (sim, SLEEP_MIN_MS, SLEEP_MAX_MS);
    }
    step->unsynced = fault->kind == SCRIPT_FAIL_SYNC ? step->nodes : 0;
    for (uint32_t shard = 0; shard < sim->shards_count; shard++)
        if (self->leaders[shard] != 0 && has (step->nodes, self->leaders[shard]))
            step->led |= UINT64_C (1) << shard;
    return true;
}

bool scenario_fault_is_over (const struct scenario *self, const struct scenario_step *step)
{
    if (step->script->fault.kind != SCRIPT_WIPE)
        return false;
    for (uint32_t shard = 0; shard < self->sim->shards_count; shard++)
        if (self->sim->wiped[shard] != 0 || self->sim->changes[shard].running)
            return false;
    return true;
}

/* ---- the network */

/* The simulator's probabilities are "one in N". */
static uint32_t one_in (int64_t of_thousand)
{
    return of_thousand <= 0 ? 0 : (uint32_t) ((1000 + of_thousand / 2) / of_thousand);
}

static void shape_path (const struct scenario_step *step, uint32_t from, uint32_t to, struct sim_path *path)
{
    const struct script_fault *fault = &step->script->fault;
    bool forth = has (step->nodes, from) && has (step->others, to),
         back = has (step->nodes, to) && has (step->others, from);
    bool touches = has (step->nodes, from) || has (step->nodes, to);
    if (fault->kind == SCRIPT_PARTITION || fault->kind == SCRIPT_BLOCK)
        path->cut = path->cut || forth || (back && fault->kind == SCRIPT_PARTITION);
    if (fault->kind == SCRIPT_LOSS && touches) {
        path->loss_one_in = one_in (fault->amount);
        path->duplicate_one_in = one_in (fault->spread);
    }
    if (fault->kind == SCRIPT_DELAY && touches) {
        path->delay_us += (uint64_t) fault->amount;
        path->jitter_us += (uint64_t) fault->spread;
    }
}

static void apply_path (struct scenario *self, uint32_t from, uint32_t to)
{
    struct sim_path *path = &self->sim->paths[from][to];
    *path = (struct sim_path){.delay_us = PATH_DELAY_US, .jitter_us = PATH_DELAY_US, .last_us = path->last_us};
    for (uint32_t i = 0; i < self->script.steps_count; i++)
        if (self->steps[i].state == SCENARIO_ACTIVE)
            shape_path (&self->steps[i], from, to, path);
}

/* Nobody is notified of a cut, as with dropped packets. A node that started during one connects when it ends. */
static void apply_paths (struct scenario *self)
{
    struct sim *sim = self->sim;
    for (uint32_t a = 0; a <= sim->nodes_count; a++)
        for (uint32_t b = a + 1; b <= sim->nodes_count; b++) {
            bool was_cut = sim->paths[a][b].cut || sim->paths[b][a].cut;
            apply_path (self, a, b);
            apply_path (self, b, a);
            if (a != 0 && was_cut && !sim->paths[a][b].cut && !sim->paths[b][a].cut)
                sim_net_link (sim, a, b, true, RECONNECT_US);
        }
}

static void reset_connections (struct sim *sim, uint32_t nodes)
{
    for (uint32_t a = 1; a <= sim->nodes_count; a++)
        for (uint32_t b = a + 1; b <= sim->nodes_count; b++)
            if ((has (nodes, a) || has (nodes, b)) && sim->nodes[a].alive && sim->nodes[b].alive)
                sim_net_reset (sim, a, b);
}

/* ---- nodes */

struct condition {
    bool down, stopping, paused, full, sync_fails;
    int64_t clock_us;
    uint64_t sync_delay_us;
};

static void add_condition (const struct sim *sim, struct scenario_step *step, uint32_t node, struct condition *sum)
{
    const struct script_fault *fault = &step->script->fault;
    if (!sim->nodes[node].alive && sim->nodes[node].disk.replicas != NULL && sim->nodes[node].disk.replicas->suspect)
        step->unsynced &= ~(UINT32_C (1) << node); /* the failed sync has ended the process */
    sum->down = sum->down || fault->kind == SCRIPT_KILL || fault->kind == SCRIPT_POWER;
    if (fault->kind == SCRIPT_STOP)
        *(sim->time_us < step->began_us + HAND_OVER_US ? &sum->stopping : &sum->down) = true;
    sum->paused = sum->paused || fault->kind == SCRIPT_PAUSE;
    sum->full = sum->full || fault->kind == SCRIPT_FILL_DISK;
    sum->sync_fails = sum->sync_fails || has (step->unsynced, node);
    if (fault->kind == SCRIPT_CLOCK_SHIFT)
        sum->clock_us += fault->amount;
    if (fault->kind == SCRIPT_CLOCK_DRIFT)
        sum->clock_us += fault->amount * (int64_t) (sim->time_us - step->began_us) / 1000000;
    if (fault->kind == SCRIPT_SLOW_DISK)
        sum->sync_delay_us += (uint64_t) fault->amount;
}

/* Unlike a machine that vanishes, a killed process always closes its connections. */
static void kill_node (struct sim *sim, struct sim_node *node)
{
    if (sim_node_crash (sim, node))
        return;
    for (uint32_t peer = 1; peer <= sim->nodes_count; peer++)
        if (peer != node->index)
            sim_net_link (sim, node->index, peer, false, NOTICE_US);
}

/* An orderly stop. True: the node leads nothing any more, and its disk is synced. */
static bool hand_over (struct sim *sim, struct sim_node *node)
{
    bool leads = false;
    for (size_t i = 0; i < node->replicas_count; i++) {
        struct raft_status status;
        raft_status (node->replicas[i]->raft, &status);
        leads = leads || status.role == RAFT_LEADER;
        if (status.role == RAFT_LEADER && !status.transferring && sim->voters > 1)
            sim_node_input (sim, node->replicas[i], RAFT_TRANSFER);
    }
    return (!leads || sim->voters == 1) && node->disk.batch_writing == 0;
}

static void apply_node (struct scenario *self, struct sim_node *node, bool changed)
{
    struct sim *sim = self->sim;
    struct condition wanted = {0};
    for (uint32_t i = 0; i < self->script.steps_count; i++)
        if (self->steps[i].state == SCENARIO_ACTIVE && has (self->steps[i].nodes, node->index))
            add_condition (sim, &self->steps[i], node->index, &wanted);
    node->wall_offset_ms = wanted.clock_us / 1000;
    if (changed && node->wall_offset_ms != 0)
        sim_trace (sim, "node %u: its clock is off by %lld ms", node->index, (long long) node->wall_offset_ms);
    node->sync_delay_us = wanted.sync_delay_us;
    node->sync_fails = wanted.sync_fails;
    node->disk_full_until_us = wanted.full ? FAR_US : 0;
    wanted.down = wanted.down || (wanted.stopping && (!node->alive || hand_over (sim, node)));
    if (wanted.down && node->alive)
        kill_node (sim, node);
    if (!wanted.down && node->held_down && !node->alive)
        sim_node_start (sim, node);
    node->held_down = wanted.down;
    node->paused_until_us = wanted.paused ? FAR_US : 0;
    if (changed && node->alive)
        sim_node_wake (sim, node, 1);
}

void scenario_faults_apply (struct scenario *self, bool changed)
{
    struct sim *sim = self->sim;
    if (self->script.steps_count == 0)
        return; /* any faults are the simulator's own */
    if (changed)
        apply_paths (self);
    for (uint32_t n = 1; n <= sim->nodes_count; n++)
        apply_node (self, &sim->nodes[n], changed);
    for (uint32_t i = 0; i < self->script.steps_count; i++) {
        const struct scenario_step *step = &self->steps[i];
        if (step->state == SCENARIO_ACTIVE && step->script->fault.kind == SCRIPT_RESET &&
            (sim->time_us - step->began_us) % RESET_EVERY_US == 0)
            reset_connections (sim, step->nodes);
    }
}
