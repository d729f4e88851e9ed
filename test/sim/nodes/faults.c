/* Random faults, one after the other until the cluster heals. None of these loses synced data. */
#include <string.h>

#include "test/sim/nodes/history.h"
#include "node/engine/engine_internal.h"

#define HOUR_MS INT64_C (3600000)

/* ---- the network */

static void draw_paths (void)
{
    for (uint32_t from = 0; from < FLEET_SEED_MACHINES; from++)
        for (uint32_t to = 0; to < FLEET_SEED_MACHINES; to++) {
            struct network_path *path = &network.paths[from][to];
            bool between_nodes = from != FLEET_CLIENT_MACHINE && to != FLEET_CLIENT_MACHINE;
            *path = (struct network_path){.cut = path->cut};
            if (sim_has (SIM_LOSS) && sim_chance (3))
                path->loss_one_in = (uint32_t) sim_between (10, 200);
            if (sim_has (SIM_DELAY) && sim_chance (2)) {
                path->delay_us = sim_below (30 * SIM_MS);
                path->jitter_us = sim_below (60 * SIM_MS);
            }
            if (sim_has (SIM_DUPLICATE) && between_nodes && sim_chance (2))
                path->duplicate_one_in = (uint32_t) sim_between (3, 50);
            if (sim_has (SIM_REORDER) && between_nodes && sim_chance (2))
                path->straggler_one_in = (uint32_t) sim_between (10, 100);
        }
}

/* Each machine's bit says on which side it is. */
static void partition (uint64_t sides, bool cuts_clients)
{
    sim_trace ("partition %" PRIx64, sides);
    for (uint32_t from = 0; from < FLEET_SEED_MACHINES; from++)
        for (uint32_t to = 0; to < FLEET_SEED_MACHINES; to++)
            network.paths[from][to].cut =
                (sides >> from & 1) != (sides >> to & 1) &&
                (cuts_clients || (from != FLEET_CLIENT_MACHINE && to != FLEET_CLIENT_MACHINE));
}

void faults_isolate (const struct fleet_node *node, bool isolated)
{
    partition ((uint64_t) isolated << node->machine, true);
}

static void cut_one_way (uint32_t from, uint32_t to)
{
    if (sim_chance (3))
        partition (0, true);
    sim_trace ("nothing passes from machine %u to machine %u", from, to);
    network.paths[from][to].cut = true;
}

/* ---- clocks */

static int64_t any_offset_ms (void)
{
    static const int64_t offsets_ms[] = {HOUR_MS / 30, HOUR_MS, 87600 * HOUR_MS};
    return offsets_ms[sim_below (SIM_COUNT (offsets_ms))] * (sim_chance (2) ? 1 : -1);
}

static void set_clock (uint32_t machine, int64_t offset_ms)
{
    os.machines[machine].wall_offset_ms = offset_ms;
    sim_trace ("machine %u: its clock is off by %" PRId64 " ms", machine, offset_ms);
}

static void set_all_clocks (void)
{
    int64_t offset_ms = sim_chance (2) ? any_offset_ms () : 0;
    FOR_EACH_NODE (node)
        set_clock (node->machine, offset_ms != 0 ? offset_ms : any_offset_ms ());
}

static void stand_still (void)
{
    bool knowingly = sim_chance (2);
    uint64_t duration_ms = sim_between (HOUR_MS / 5, (sim_has (SIM_ALL_CALLS) ? 50 : 5) * HOUR_MS);
    *(knowingly ? &os.suspended_ms : &os.frozen_ms) += duration_ms;
    sim_trace ("all machines are %s for %" PRIu64 " ms", knowingly ? "suspended" : "frozen", duration_ms);
}

/* ---- machines */

static void clear (void *flag, uint64_t tag UNUSED)
{
    *(bool *) flag = false;
}

static void set_for (bool *flag, uint64_t duration_us)
{
    *flag = true;
    os_at (simulation.now_us + duration_us, clear, flag, 0);
}

static void lose_power_in_sync (void)
{
    file_disk ()->on_sync = NULL;
    if (!fleet.fragile && node_running () != NULL)
        node_power_off (node_running ());
}

static void strike (void *node, uint64_t tag UNUSED)
{
    if (simulation.chaos)
        node_kill (node);
}

void faults_elected (struct fleet_node *node)
{
    if (!simulation.chaos || !sim_has (SIM_CHURN) || !sim_chance (fleet.shards_count))
        return;
    sim_fault_count (SIM_CHURN);
    os_at (simulation.now_us + sim_below (150 * SIM_MS), strike, node, 0);
}

void faults_change_version (struct fleet_node *node, uint64_t version)
{
    if (node->version == version)
        return;
    sim_trace ("node %u knows cluster version %" PRIu64 " from now on", node->number, version);
    node->was_downgraded = node->was_downgraded || version < node->version;
    node->version = version;
    node_kill (node);
}

/* A node may go back to the older release while all nodes know that the upgrade is held. */
static void upgrade (struct fleet_node *changed)
{
    bool held = true, is_complete = true;
    if (health_fewest_voters () == 0) /* a cluster is founded by one release */
        return;
    FOR_EACH_NODE (node) {
        held = held && node->engine != NULL && node->engine->membership.upgrade_word % 2 == 1;
        is_complete = is_complete && node->version == RULES_NEWEST;
    }
    faults_change_version (
        changed, changed->version == RULES_NEWEST && held && !is_complete ? fleet.old_version : RULES_NEWEST);
}

/* ---- the schedule */

static bool inject_everywhere (uint64_t family)
{
    if (family & (SIM_LOSS | SIM_DELAY | SIM_DUPLICATE | SIM_REORDER)) {
        draw_paths ();
    } else if (family == SIM_PARTITION) {
        partition (sim_chance (2) ? sim_below (UINT64_C (1) << FLEET_SEED_MACHINES) : 0, simulation.now_us % 4 == 0);
    } else if (family == SIM_POWER && !fleet.fragile && sim_chance (3)) {
        FOR_EACH_NODE (node)
            node_power_off (node);
    } else if (family == SIM_CLOCKS && sim_chance (4)) {
        set_all_clocks ();
    } else if (family == SIM_CLOCK &&
               simulation.counts.nodes >= 3) { /* nodes remember clocks, so it is always the same one */
        set_clock (
            1 + (uint32_t) (simulation.options.seed % simulation.counts.nodes), sim_chance (3) ? 0 : any_offset_ms ());
    } else if (family == SIM_SLEEP && !sim_has (SIM_CLOCKS)) { /* somebody must know the time */
        stand_still ();
    } else {
        return false;
    }
    return true;
}

static bool inject (struct fleet_node *node, uint64_t family)
{
    struct disk *disk = fleet_disk (node);
    uint64_t duration_us = sim_between (50, 4000) * SIM_MS;
    uint32_t other = sim_chance (5) ? FLEET_CLIENT_MACHINE : fleet_any_node ()->machine;
    switch (family) {
    case SIM_ONE_WAY:
        cut_one_way (node->machine, other);
        return true;
    case SIM_RESET:
        network_reset (node->machine, other);
        if (fleet.named && sim_chance (4))
            set_for (sim_chance (2) ? &os.machines[node->machine].name_fails : &os.machines[node->machine].name_hangs,
                duration_us);
        return true;
    case SIM_CRASH:
        node_kill (node);
        return false; /* it is counted there */
    case SIM_STOP:
        node_stop (node);
        return true;
    case SIM_TORN:
        disk->on_sync = lose_power_in_sync;
        return true;
    case SIM_PAUSE:
        node_pause (node, duration_us);
        return true;
    case SIM_SLOW_DISK:
        set_for (&disk->slow, duration_us);
        return true;
    case SIM_FULL:
        set_for (&disk->nearly_full, duration_us);
        set_for (&disk->full, sim_below (duration_us));
        return true;
    case SIM_EIO:
        return disk->sync_fails = !fleet.fragile && sim_chance (2);
    case SIM_CHECKS:
        failpoints_stall (
            (uint32_t) (duration_us / SIM_MS % (fleet.busy_shards + 1)), sim_chance (4) ? NULL : node, duration_us);
        return true;
    case SIM_UPGRADE:
        upgrade (node);
        return true;
    default:
        return inject_everywhere (family) ||
               damage_inject (fleet.victim != 0 ? &fleet.nodes[fleet.victim] : node, family);
    }
}

static void next_fault (void *unused, uint64_t pause_ms)
{
    uint64_t family = SIM_FAMILY (sim_below (SIM_FAMILIES));
    if (!simulation.chaos)
        return;
    if (sim_has (family) && inject (fleet_any_node (), family))
        sim_fault_count (family);
    os_at (simulation.now_us + sim_between (1, pause_ms) * SIM_MS, next_fault, unused, pause_ms);
}

void faults_begin (void)
{
    static const uint64_t lasting[] = {SIM_DRIFT, SIM_COMPACT, SIM_SMALL, SIM_MANY_SHARDS, SIM_ALL_CALLS};
    for (size_t i = 0; i < SIM_COUNT (lasting); i++)
        if (sim_has (lasting[i]))
            sim_fault_count (lasting[i]);
    simulation.chaos = true;
    draw_paths ();
    /* The fewer families there are, the more often each strikes. */
    next_fault (NULL, 20 + sim_between (4, 12) * (uint64_t) __builtin_popcountll (simulation.options.families));
}

void faults_heal (void)
{
    sim_trace ("healing");
    simulation.chaos = false;
    fleet.healed_us = simulation.now_us;
    os.preempt_one_in = 0;
    memset (network.paths, 0, sizeof network.paths);
    failpoints_stall (0, NULL, 0);
    for (struct os_machine *machine = os.machines; machine < os.machines + FLEET_SEED_MACHINES; machine++) {
        struct disk *disk = &machine->disk;
        machine->wall_offset_ms = 0;
        machine->name_fails = machine->name_hangs = false;
        disk->slow = disk->nearly_full = disk->full = disk->sync_fails = false;
        disk->on_sync = NULL;
        disk->sync_delay_us = 0;
    }
    FOR_EACH_NODE (node) {
        faults_change_version (node, RULES_NEWEST);
        node->held_down = false;
        node_pause (node, 0);
        node_start (node);
    }
}
