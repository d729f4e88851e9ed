#include "test/sim/seed/liveness.h"

#include "schemas/generated/auth.h"
#include "test/sim/nodes/lasting.h"
#include "test/sim/workload/operator.h"
#include "test/sim/workload/probe.h"
#include "test/sim/workload/sim_work.h"

#define LOAD_US (3 * SIM_SECOND)
#define ADAPT_US (15 * SIM_SECOND)
#define SETTLE_US (25 * SIM_SECOND) /* after that */
#define CALM_US (20 * SIM_SECOND)
#define START_SYNCS 40 /* a node that was down when its disk became slow has yet to start */
#define NAMED_SYNC_US (110 * SIM_MS)

/* ---- the status */

static bool names (const struct status_reply *status, const char *kind, uint32_t node)
{
    for (size_t i = 0; i < status->problems_count; i++)
        if (status->problems[i].node == node && bytes_equal (status->problems[i].kind, bytes_text (kind)))
            return true;
    return false;
}

static void expect (const struct status_reply *status, const char *kind, uint32_t node, bool is_expected)
{
    if (names (status, kind, node) != is_expected)
        sim_fail ("the status of node %" PRIu64 " %s %s for node %u", status->node,
            is_expected ? "does not report" : "reports", kind, node);
}

/* A disk that nothing is written to is not known to be slow. */
static bool is_written_to (const struct fleet_node *node)
{
    for (uint32_t shard = 1; shard <= probe_shards (); shard++)
        if (node->replicas[shard] != NULL && history_leader (shard) != NULL &&
            !lasting_is_cut (node, history_leader (shard)->node))
            return !lasting.has_full_disks && !fleet_disk (node)->nearly_full;
    return false;
}

static void check_links (const struct status_reply *status, const struct fleet_node *node)
{
    bool has_cut = false;
    FOR_EACH_NODE (other) {
        if (!lasting_is_cut (node, other))
            continue;
        has_cut = true;
        if (!lasting.nodes[node->number].is_outside && !names (status, "node_down", other->number) &&
            !names (status, "link_broken", other->number))
            expect (status, "link_broken", node->number, true);
    }
    if (!has_cut)
        expect (status, "link_broken", node->number, false);
}

static void check_node (const struct status_reply *status, const struct fleet_node *node)
{
    const struct lasting_node *faults = &lasting.nodes[node->number];
    const struct os_machine *machine = &os.machines[node->machine];
    if (faults->is_dead || !faults->is_outside)
        expect (status, "node_down", node->number, faults->is_dead);
    if (names (status, "node_down", node->number) || lasting_is_cut (node, &fleet.nodes[status->node]))
        return;
    check_links (status, node);
    expect (status, "disk_full", node->number, machine->disk.nearly_full);
    expect (status, "clock_wrong", node->number, machine->wall_offset_ms != 0);
    if (!faults->is_outside || (faults->is_lossy && fleet.election_timeout_ms <= ELECTION_TIMEOUT_MS_DEFAULT))
        expect (status, "network_slow", node->number, faults->is_lossy);
    if (machine->disk.sync_delay_us == 0 || (machine->disk.sync_delay_us >= NAMED_SYNC_US && is_written_to (node)))
        expect (status, "disk_slow", node->number, machine->disk.sync_delay_us != 0);
}

static bool is_unreliable (const struct status_reply *status, uint32_t node)
{
    return lasting.nodes[node].is_dead || fleet_disk (&fleet.nodes[node])->nearly_full ||
           (os.machines[fleet.nodes[node].machine].wall_offset_ms != 0 && names (status, "clock_wrong", node));
}

/* For certain, a node may not stop while a shard of three has a dead voter, a full disk or a wrong clock besides. */
static void check_may_stop (const struct status_reply *status)
{
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++) {
        const struct raft_configuration *members = &history_of (shard)->members;
        for (uint32_t i = 0; i < members->count && members->count == 3; i++) {
            uint32_t faulty = members->members[i].node, needed = members->members[(i + 1) % 3].node;
            if (is_unreliable (status, faulty) && status->nodes[needed - 1].may_stop)
                sim_fail ("node %u may stop, although shard %u cannot count on node %u", needed, shard, faulty);
        }
    }
}

static void check_status (struct sim_client *client, uint32_t asked)
{
    const struct status_reply *status =
        sim_client_call (client, METHOD_NUMBER_CLUSTER_STATUS, &(struct status_request){0}, asked, NULL);
    if (status == NULL)
        sim_fail ("node %u reports no status: %s", asked, client->answer.reason);
    FOR_EACH_NODE (node)
        check_node (status, node);
    check_may_stop (status);
}

/* ---- calls */

static uint32_t any_shard (void)
{
    return (uint32_t) sim_between (1, probe_shards ());
}

static void call_until (struct sim_client *client, uint64_t until_us)
{
    for (; simulation.now_us < until_us; os_sleep (fleet_stretch (sim_between (100, 700) * SIM_MS))) {
        enum probe_call call = (enum probe_call) sim_between (lasting.has_full_disks ? PROBE_READ : 0, PROBE_CALLS - 1);
        probe_require (client, call, any_shard (), lasting_core_node ());
    }
}

static void require_latency (struct sim_client *client)
{
    for (uint32_t shard = 1; shard <= probe_shards (); shard++) {
        uint32_t node = lasting_core_node ();
        if (lasting.has_full_disks) {
            if (probe_call (client, PROBE_BOOKING, shard, node) || !sim_client_refused (&client->answer, "DISK_FULL"))
                sim_fail ("shard %u: most disks are full, and a booking gets '%s'", shard, client->answer.reason);
        } else if (lasting.sync_us != 0) { /* a leader stays unless another is three times as quick */
            probe_require_latency (client, PROBE_BOOKING, shard, node, 3 * lasting.sync_us);
        } else {
            probe_require_latency (client, PROBE_BOOKING, shard, node, 0);
            probe_require_latency (client, PROBE_READ, shard, node, 0);
        }
    }
}

static void probe (struct sim_client *client)
{
    client->deadline_ms = (uint32_t) (fleet_stretch (2500) + 12 * lasting.sync_us / SIM_MS);
    uint64_t adapted_us = fleet.healed_us + fleet_stretch (ADAPT_US) + START_SYNCS * lasting.sync_us;
    for (uint32_t i = 0; simulation.now_us < adapted_us; os_sleep (fleet_stretch (100 * SIM_MS)))
        probe_call (client, PROBE_BOOKING, 1 + i++ % probe_shards (), lasting_core_node ());
    sim_trace ("lasting: the cluster has had time to adapt");
    require_latency (client);
    call_until (client, adapted_us + fleet_stretch (SETTLE_US));
    uint64_t elections = simulation.counts.elections;
    sim_client_call (client, METHOD_NUMBER_AUTH_END_TOKENS, /* every node stores a logout in a file */
        &(struct end_tokens_request){.id = probe_last_booking (1), .at_ms = history_time_ms (0), .ends = true},
        lasting_core_node (), NULL);
    call_until (client, simulation.now_us + CALM_US);
    operator_require_backup (client);
    if (simulation.counts.elections != elections)
        sim_fail ("leaders do not settle: %" PRIu64 " more elections", simulation.counts.elections - elections);
    FOR_EACH_NODE (node)
        if (!lasting.nodes[node->number].is_outside)
            check_status (client, node->number);
}

void liveness_run (void)
{
    lasting_begin ();
    os_run_for (LOAD_US);
    workload_pause (true);
    operator_run (probe);
}
