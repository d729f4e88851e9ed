/* Faults in the middle of a node's work. The seed decides at each failpoint, instead of the node's own settings. */
#include <string.h>

#include "node/failpoint/failpoint.h"
#include "test/sim/nodes/history.h"

#define CHECK_ONE_IN 2000 /* accesses of services to the state */

static struct {
    uint32_t shard;
    const struct fleet_node *node;
    uint64_t until_us;
} stall;

/* The chance falls with each pass, so that a rare point gets nearly as many faults as a busy one. */
static bool strikes (uint64_t family, uint64_t one_in, uint64_t passes, const char *what, const char *point)
{
    if (!sim_has (family) || !sim_chance (one_in * passes))
        return false;
    sim_fault_count (family);
    sim_trace ("%s: %s at %s", os.process->name, what, point);
    return true;
}

static bool fails (struct fleet_node *node, enum failpoint_id id, uint64_t passes, const char *point)
{
    static const enum failpoint_id rows[] = {[ROWS_STORED] = FAILPOINT_COUNT,
        [ROWS_IN_MEMORY] = FAILPOINT_STATE_FLIP,
        [ROWS_STRAY] = FAILPOINT_STATE_STRAY_ROW,
        [ROWS_UNDETECTABLE] = FAILPOINT_STATE_DIVERGE};
    if (id == FAILPOINT_STATE_FLIP || id == FAILPOINT_STATE_STRAY_ROW || id == FAILPOINT_STATE_DIVERGE) {
        bool changes = id == rows[fleet.wrong_rows] && (fleet.victim == 0 || fleet.victim == node->number) &&
                       strikes (SIM_WRONG_ROW, 8, sim_min (passes, 20), "a row may change", point) &&
                       damage_allowed (node);
        fleet.rows_differ = fleet.rows_differ || (changes && id == FAILPOINT_STATE_DIVERGE);
        return changes;
    }
    bool reads = id == FAILPOINT_STATE_READ || strncmp (point, "snapshot.", strlen ("snapshot.")) == 0;
    if (reads ? !strikes (SIM_BAD_BLOCK, 8, passes, "a read may fail", point) || !damage_allowed (node)
              : fleet.fragile || !strikes (SIM_EIO, 30, passes, "an error", point))
        return false;
    fleet_disk (node)->errors += id != FAILPOINT_STATE_READ; /* which must not stop the node */
    errno = EIO;
    return true;
}

SIMULATED (bool, failpoint_hit, enum failpoint_id id, uint64_t sender UNUSED)
{
    static uint64_t passes[FAILPOINT_COUNT];
    static struct failpoint_row points[FAILPOINT_COUNT];
    struct fleet_node *node = node_running ();
    if (id == FAILPOINT_TURN_RELEASE_BEFORE)
        observer_log_synced (node);
    if (!simulation.chaos || node == NULL)
        return false;
    if (passes[id]++ == 0)
        failpoint_row (id, &points[id]);
    const char *point = points[id].name;
    if (strikes (SIM_CRASH, 100, passes[id], "a crash", point))
        node_kill (node);
    if (!fleet.fragile && strikes (SIM_TORN, 100, passes[id], "a power failure", point))
        node_power_off (node);
    if (strikes (SIM_PAUSE, 50, passes[id], "a delay", point))
        os_sleep (sim_below (SIM_SECOND));
    if (strikes (SIM_BAD_BLOCK, 40, passes[id], "blocks may go bad", point))
        damage_state_files (node);
    if (points[id].may == FAILPOINT_DROP)
        return strikes (SIM_LOSS, 2, sim_min (passes[id], 50), "a message is lost", point);
    return points[id].may == FAILPOINT_ERROR && fails (node, id, passes[id], point);
}

void failpoints_stall (uint32_t shard, const struct fleet_node *node, uint64_t duration_us)
{
    if (duration_us != 0)
        sim_trace ("shard %u stalls on node %u", shard, node != NULL ? node->number : 0);
    stall.shard = shard;
    stall.node = node;
    stall.until_us = simulation.now_us + duration_us;
}

void failpoints_probe (void *replica, enum shard_stage stage)
{
    const struct observed_replica *self = replica;
    bool is_stalled = simulation.now_us < stall.until_us && stall.shard == self->shard &&
                      (stall.node == NULL || stall.node == self->node);
    if (stage == SHARD_STAGE_APPLY ? is_stalled : simulation.chaos && sim_has (SIM_CHECKS) && sim_chance (CHECK_ONE_IN))
        maitre_assert_failed (FAILPOINTS_INJECTED, __FILE__, __LINE__);
}
