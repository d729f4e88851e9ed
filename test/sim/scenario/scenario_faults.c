/* The faults of a scenario's steps, in terms of the simulated network, nodes and disks.
 */
#include "test/sim/scenario/scenario.h"

#define RESET_EVERY_US 100000
#define FAR_US UINT64_C (86400000000) /* after the end of any run */
#define SLEEP_MIN_MS (UINT64_C (11) * 60000)
#define SLEEP_MAX_MS (UINT64_C (120) * 60000)

static bool has (uint32_t set, uint32_t node)
{
    return (set >> node & 1) != 0;
}

static uint32_t all_nodes (void)
{
    return (UINT32_C (2) << fleet.nodes_count) - 2;
}

/* ---- beginning */

static uint32_t follower_of (const struct scenario *self, uint32_t shard)
{
    FOR_EACH_NODE (node)
        if (self->leaders[shard] != 0 && node->replicas[shard] != NULL && node->number != self->leaders[shard])
            return node->number;
    return 0;
}

static uint32_t random_node (uint32_t except)
{
    uint32_t running[FLEET_FOUNDERS_MAX], count = 0;
    for (uint32_t node = 1; node <= fleet.nodes_count; node++)
        if (node_is_awake (&fleet.nodes[node]) && !has (except, node))
            running[count++] = node;
    return count == 0 ? 0 : running[sim_between (0, count - 1)];
}

/* False: there is no such node at the moment. `first` is the other side, for "the rest". */
static bool resolve (const struct scenario *self, const struct script_target *target, uint32_t first, uint32_t *set)
{
    *set = target->set;
    if (target->kind == SCRIPT_ALL || target->kind == SCRIPT_REST)
        *set |= all_nodes () & ~(target->kind == SCRIPT_REST ? first : 0);
    if (!script_is_role (target))
        return true;
    uint32_t shard = scenario_shard (self, target);
    uint32_t node = target->kind == SCRIPT_LEADER ? self->leaders[shard] : follower_of (self, shard);
    if (target->kind == SCRIPT_RANDOM)
        node = random_node (first);
    *set |= UINT32_C (1) << node;
    return node != 0;
}

static bool begin_flip (struct scenario_step *step)
{
    uint32_t node = fleet.victim != 0 ? fleet.victim : fleet_any_node ()->number;
    step->nodes = UINT32_C (1) << node;
    if (!damage_inject (&fleet.nodes[node], SIM_FLIP))
        return false;
    node_kill (&fleet.nodes[node]);
    return true;
}

bool scenario_fault_begin (struct scenario *self, struct scenario_step *step)
{
    const struct script_fault *fault = &step->script->fault;
    if (!resolve (self, &fault->target, fault->other.set, &step->nodes) ||
        !resolve (self, &fault->other, step->nodes, &step->others))
        return false;
    if (fault->kind == SCRIPT_WIPE && !damage_inject (&fleet.nodes[__builtin_ctz (step->nodes)], SIM_WIPE))
        return false;
    if (scenario_injects (fault, "bitflip") && !begin_flip (step))
        return false;
    if (scenario_injects (fault, "sleep")) {
        step->nodes = all_nodes ();
        os.suspended_ms += sim_between (SLEEP_MIN_MS, SLEEP_MAX_MS);
    }
    step->unsynced = fault->kind == SCRIPT_FAIL_SYNC ? step->nodes : 0;
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_fails |= has (step->unsynced, node->number);
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        if (self->leaders[shard] != 0 && has (step->nodes, self->leaders[shard]))
            step->led |= UINT64_C (1) << shard;
    return true;
}

bool scenario_fault_is_over (const struct scenario_step *step)
{
    return step->script->fault.kind == SCRIPT_WIPE && !fleet.nodes[fleet.victim].is_lost &&
           !history_placement ()->has_running;
}

/* ---- the network */

/* The simulator's probabilities are "one in N". */
static uint32_t one_in (int64_t of_thousand)
{
    return of_thousand <= 0 ? 0 : (uint32_t) ((1000 + of_thousand / 2) / of_thousand);
}

static void shape_path (const struct scenario_step *step, uint32_t from, uint32_t to, struct network_path *path)
{
    const struct script_fault *fault = &step->script->fault;
    bool forth = has (step->nodes, from) && has (step->others, to),
         back = has (step->nodes, to) && has (step->others, from);
    bool touches = from != FLEET_CLIENT_MACHINE && to != FLEET_CLIENT_MACHINE &&
                   (has (step->nodes, from) || has (step->nodes, to));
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
    struct network_path *path = &network.paths[from][to];
    *path = (struct network_path){0};
    for (uint32_t i = 0; i < self->script.steps_count; i++)
        if (self->steps[i].state == SCENARIO_ACTIVE)
            shape_path (&self->steps[i], from, to, path);
}

static void apply_paths (struct scenario *self)
{
    for (uint32_t from = 0; from <= fleet.nodes_count; from++)
        for (uint32_t to = 0; to <= fleet.nodes_count; to++)
            apply_path (self, from, to);
}

static void reset_connections (uint32_t nodes)
{
    for (uint32_t a = 1; a <= fleet.nodes_count; a++)
        for (uint32_t b = a + 1; b <= fleet.nodes_count; b++)
            if (has (nodes, a) || has (nodes, b))
                network_reset (a, b);
}

/* ---- nodes */

struct condition {
    bool killed, powerless, stopped, paused, full, sync_fails;
    int64_t clock_us;
    uint64_t sync_delay_us;
};

static void add_condition (struct scenario_step *step, uint32_t node, struct condition *sum)
{
    const struct script_fault *fault = &step->script->fault;
    if (!fleet_disk (&fleet.nodes[node])->sync_fails)
        step->unsynced &= ~(UINT32_C (1) << node); /* it has happened */
    sum->killed = sum->killed || fault->kind == SCRIPT_KILL;
    sum->powerless = sum->powerless || fault->kind == SCRIPT_POWER;
    sum->stopped = sum->stopped || fault->kind == SCRIPT_STOP;
    sum->paused = sum->paused || fault->kind == SCRIPT_PAUSE;
    sum->full = sum->full || fault->kind == SCRIPT_FILL_DISK;
    sum->sync_fails = sum->sync_fails || has (step->unsynced, node);
    if (fault->kind == SCRIPT_CLOCK_SHIFT)
        sum->clock_us += fault->amount;
    if (fault->kind == SCRIPT_CLOCK_DRIFT)
        sum->clock_us += fault->amount * (int64_t) (simulation.now_us - step->began_us) / 1000000;
    if (fault->kind == SCRIPT_SLOW_DISK)
        sum->sync_delay_us += (uint64_t) fault->amount;
}

static void apply_node (struct scenario *self, struct fleet_node *node, bool changed)
{
    struct condition wanted = {0};
    for (uint32_t i = 0; i < self->script.steps_count; i++)
        if (self->steps[i].state == SCENARIO_ACTIVE && has (self->steps[i].nodes, node->number))
            add_condition (&self->steps[i], node->number, &wanted);
    struct os_machine *machine = &os.machines[node->machine];
    bool down = wanted.killed || wanted.powerless || wanted.stopped;
    machine->wall_offset_ms = wanted.clock_us / 1000;
    if (changed && machine->wall_offset_ms != 0)
        sim_trace ("node %u: its clock is off by %" PRId64 " ms", node->number, machine->wall_offset_ms);
    machine->disk.sync_delay_us = wanted.sync_delay_us;
    machine->disk.sync_fails = wanted.sync_fails;
    machine->disk.nearly_full = wanted.full;
    if (wanted.powerless && !machine->off)
        node_power_off (node);
    else if (wanted.killed)
        node_kill (node);
    else if (wanted.stopped)
        node_stop (node);
    if (!down && node->held_down)
        node_start (node);
    node->held_down = down;
    if (node->process != NULL && node->process->paused != wanted.paused)
        node_pause (node, wanted.paused ? FAR_US : 0);
}

void scenario_faults_apply (struct scenario *self, bool changed)
{
    if (self->script.steps_count == 0)
        return; /* any faults are the simulator's own */
    if (changed)
        apply_paths (self);
    for (uint32_t n = 1; n <= fleet.nodes_count; n++)
        apply_node (self, &fleet.nodes[n], changed);
    for (uint32_t i = 0; i < self->script.steps_count; i++) {
        const struct scenario_step *step = &self->steps[i];
        if (step->state == SCENARIO_ACTIVE && step->script->fault.kind == SCRIPT_RESET &&
            (simulation.now_us - step->began_us) % RESET_EVERY_US < SCENARIO_TICK_US)
            reset_connections (step->nodes);
    }
}
