#include "test/sim/seed/stages.h"

#include <stdio.h>

#include "test/sim/seed/liveness.h"
#include "test/sim/seed/mechanisms.h"
#include "test/sim/workload/operator.h"
#include "test/sim/workload/probe.h"
#include "test/sim/workload/sim_work.h"
#include "node/engine/engine_internal.h"
#include "test/sim/zeromq/network.h"

#define RECOVERY_US (60 * SIM_SECOND)
#define LAG_ENTRIES 16
#define READY_US (3 * SIM_SECOND)
#define REST_US (10 * SIM_SECOND)
#define NOTICED_US (100 * SIM_MS) /* the targets for failover (P6) */
#define SILENT_US (2 * SIM_MS * fleet.election_timeout_ms)

static void trace_replicas (void)
{
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        FOR_EACH_NODE (node) {
            const struct observed_replica *replica = node->replicas[shard];
            if (replica == NULL)
                continue;
            const struct raft_status *status = &replica->status;
            sim_trace ("shard %u on node %u: replica %" PRIu64 ", term %" PRIu64 ", leader %u, log %" PRIu64
                       " to %" PRIu64 ", committed %" PRIu64 ", applied %" PRIu64 ", %u members%s",
                shard, node->number, status->replica, status->term, status->leader_node, status->snapshot_index,
                status->last_index, status->commit, replica->applied, shard_members (replica->core)->count,
                status->suspect ? ", suspect" : "");
        }
}

static void await_health (uint64_t lag)
{
    uint64_t since_us = simulation.now_us, limit_us = RECOVERY_US + fleet.shards_count * 200 * SIM_MS;
    for (const char *obstacle; (obstacle = health_obstacle (lag)) != NULL || operator_is_busy ();
         os_run_for (20 * SIM_MS)) {
        if (simulation.now_us < since_us + limit_us)
            continue;
        trace_replicas ();
        sim_fail ("%" PRIu64 " s after healing, %s", limit_us / SIM_SECOND,
            obstacle != NULL ? obstacle : "the operator's work has not ended");
    }
}

void fleet_recover (void)
{
    os_run_for (SIM_SECOND);
    workload_pause (true);
    if (fleet.rows_differ)
        operator_run (operator_repair);
    await_health (LAG_ENTRIES);
    simulation.counts.settle_us = simulation.now_us - fleet.healed_us;
    if (fleet.victim != 0) {
        operator_run (operator_repair);
        await_health (LAG_ENTRIES);
    }
    operator_run (operator_require_writes);
}

/* ---- a healthy cluster */

static bool is_led_without (uint32_t shard, const struct fleet_node *failed)
{
    const struct observed_replica *leader = history_leader (shard);
    return leader != NULL && leader->node != failed && leader->status.read_ready;
}

/* G5 */
static void require_rest (void)
{
    uint64_t since_us = simulation.now_us;
    for (uint32_t shard = 0; shard < fleet.shards_count && history_of (shard)->members.count > 1; shard++)
        for (; history_leader (shard) == NULL || !raft_rests (shard_inside (history_leader (shard)->core).raft);
             os_run_for (SIM_MS))
            if (simulation.now_us > since_us + REST_US)
                sim_fail ("shard %u has no clients, and does not rest (G5)", shard);
}

/* Leaderships return to their preferred nodes, and then stay there. */
static void require_calm (void)
{
    uint64_t since_us = simulation.now_us;
    for (uint64_t changes = 0; changes != fleet.role_changes; os_run_for (fleet_stretch (2 * SIM_SECOND))) {
        changes = fleet.role_changes;
        if (simulation.now_us > since_us + RECOVERY_US)
            sim_fail ("elections go on although nothing fails");
    }
}

static bool is_member (const struct fleet_node *node)
{
    return node->engine != NULL && placement_member_state (history_placement (), node->number) < STANDING_LEAVING;
}

static bool seems_alive (const struct fleet_node *to, const struct fleet_node *node)
{
    const struct gossip_member *member = gossip_member_by_node (to->engine->membership.gossip, node->number);
    return member != NULL && member->state == GOSSIP_ALIVE;
}

static const char *wrong_hint (const struct fleet_node *node)
{
    FOR_EACH_NODE (other)
        if (is_member (other) && !seems_alive (node, other))
            return "takes a running node for dead";
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++) {
        uint32_t leader = history_leader (shard) != NULL ? history_leader (shard)->node->number : 0;
        if (route_map_shard (&node->engine->core.map, shard)->leader_node != leader)
            return "has a wrong leader in its map";
        if (!sim_has (SIM_MANY_SHARDS) && gossip_hint_node (node->engine->membership.gossip, shard, NULL) != leader)
            return "has not heard of a leader by gossip";
    }
    return NULL;
}

/* A wrong hint costs only time, so no client would notice it. */
static void require_hints (void)
{
    uint64_t since_us = simulation.now_us;
    FOR_EACH_NODE (node)
        for (; is_member (node) && wrong_hint (node) != NULL; os_run_for (100 * SIM_MS))
            if (simulation.now_us > since_us + RECOVERY_US)
                sim_fail ("node %u %s", node->number, wrong_hint (node));
}

static void require_suspicion (const struct fleet_node *failed)
{
    uint64_t since_us = simulation.now_us;
    FOR_EACH_NODE (node)
        for (; node != failed && is_member (node) && seems_alive (node, failed); os_run_for (100 * SIM_MS))
            if (simulation.now_us > since_us + fleet_stretch (READY_US))
                sim_fail ("node %u has failed, and node %u does not suspect it", failed->number, node->number);
}

/* ---- a cluster that has grown to two nodes, as in "What a cluster survives" in operators/grow.md */

/* Members ascend by replica id. */
static struct fleet_node *node_of_older_replica (uint32_t shard)
{
    return &fleet.nodes[history_of (shard)->members.members[0].node];
}

static void require_older_replica_to_lead (uint32_t shard)
{
    const struct raft_configuration *members = &history_of (shard)->members;
    if (members->count != 2 || (members->members[0].roles & RAFT_VOTER) == 0 ||
        (members->members[1].roles & RAFT_VOTER) != 0 || history_leader (shard) == NULL ||
        history_leader (shard)->node != node_of_older_replica (shard))
        sim_fail ("shard %u: the older of two replicas is not the only voter and the leader", shard);
}

/* The node without the vote of the system shard. */
static struct fleet_node *second_node (void)
{
    return &fleet.nodes[history_of (0)->members.members[1].node];
}

static bool second_node_votes (void)
{
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        if (node_of_older_replica (shard) == second_node ())
            return true;
    return false;
}

static void require_status_of_pair (struct sim_client *client)
{
    char expected[64] = "no loss:";
    if (!second_node_votes ())
        snprintf (expected, sizeof expected, "the loss of node %u, and no other", second_node ()->number);
    for (uint64_t since_us = simulation.now_us;; os_sleep (100 * SIM_MS)) {
        const struct status_reply *status =
            sim_client_call (client, METHOD_NUMBER_CLUSTER_STATUS, &(struct status_request){0}, 0, NULL);
        const struct bytes said = status != NULL && status->has_survives ? status->survives : BYTES_LITERAL ("");
        if (said.len >= strlen (expected) && memcmp (said.data, expected, strlen (expected)) == 0)
            return;
        if (simulation.now_us > since_us + REST_US)
            sim_fail ("two nodes survive '%.*s' by their status, not '%s'", (int) said.len, said.data, expected);
    }
}

/* The older replica of each shard votes, and needs nothing from the other. The first node has all the older replicas,
 * unless a removal has left the second with some. Those shards then wait for the second node, and the others go on. */
static void require_progress_without_learner (void)
{
    if (history_of (0)->members.count != 2 || !fleet.nodes[2].joined)
        return;
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        require_older_replica_to_lead (shard);
    struct fleet_node *second = second_node ();
    if (second_node_votes () && !fleet.has_removals)
        sim_fail ("both of two nodes have votes, although no removal was asked for");
    operator_run (require_status_of_pair);
    second->held_down = true;
    node_kill (second);
    operator_run (operator_require_writes_with_voters);
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        if (node_of_older_replica (shard) == second && history_leader (shard) != NULL)
            sim_fail ("shard %u has a leader while its only voter is down", shard);
    faults_heal ();
    await_health (LAG_ENTRIES);
    operator_run (operator_require_writes);
}

/* ---- slow links, and the failure of any node */

/* The manual asks for an election timeout of ten round trips. Here, all connections are made anew over such links. */
static void require_slow_links_to_work (void)
{
    FOR_EACH_NODE (from)
        FOR_EACH_NODE (to) {
            network.paths[from->machine][to->machine].delay_us = fleet.election_timeout_ms * SIM_MS / 20;
            network_reset (from->machine, to->machine);
        }
    require_calm ();
    await_health (LAG_ENTRIES);
    operator_run (operator_require_writes);
    faults_heal ();
    await_health (LAG_ENTRIES);
}

static uint64_t require_failover (const struct fleet_node *failed, uint64_t limit_us, const char *what)
{
    uint64_t since_us = simulation.now_us;
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        for (; !is_led_without (shard, failed); os_run_for (SIM_MS))
            if (simulation.now_us > since_us + limit_us)
                sim_fail ("shard %u has no leader %" PRIu64 " ms after node %u %s (P6)", shard, limit_us / SIM_MS,
                    failed->number, what);
    return simulation.now_us - since_us;
}

/* An operator asks for the status right after starting a cluster, and must not read that its nodes are dead. */
static void require_introductions (void)
{
    FOR_EACH_NODE (node)
        node_kill (node);
    faults_heal ();
    uint64_t since_us = simulation.now_us;
    FOR_EACH_NODE (node)
        while (!node_is_awake (node) && simulation.now_us < since_us + RECOVERY_US)
            os_run_for (SIM_MS);
    os_run_for (400 * SIM_MS);
    FOR_EACH_NODE (node)
        FOR_EACH_NODE (other)
            if (!node_is_awake (node) || !seems_alive (node, other))
                sim_fail ("all nodes have started, and node %u takes node %u for dead", node->number, other->number);
    await_health (LAG_ENTRIES);
}

static void fail_one_node (struct fleet_node *node)
{
    enum {
        KILLED,
        SILENT,
        STALLED,
        FULL,
        KINDS
    } kind = sim_has (SIM_MANY_SHARDS) && sim_chance (2) ? KILLED : sim_below (KINDS);
    node->held_down = kind == KILLED;
    if (kind == KILLED) {
        node_kill (node);
        simulation.counts.noticed_us = require_failover (node, fleet_stretch (NOTICED_US), "was killed");
    } else if (kind == SILENT) {
        faults_isolate (node, true);
        simulation.counts.silent_us = require_failover (node, SILENT_US, "fell silent");
    } else if (kind == STALLED) {
        failpoints_stall ((uint32_t) sim_between (1, fleet.busy_shards), node, RECOVERY_US);
    } else {
        fleet_disk (node)->nearly_full = true;
    }
    workload_pause (false);
    os_run_for (sim_between (1, fleet.limits.flush_bytes != 0 ? 8 : 2) * SIM_SECOND);
    workload_pause (true);
    operator_run (operator_require_writes);
    if (kind <= SILENT)
        require_suspicion (node);
    faults_heal ();
    for (; kind == KILLED && !node->ready && fleet.replace_after_s == 0; os_run_for (10 * SIM_MS))
        if (simulation.now_us > node->started_us + fleet_stretch (READY_US))
            sim_fail ("node %u is not ready %" PRIu64 " s after its start", node->number, READY_US / SIM_SECOND);
    await_health (LAG_ENTRIES);
}

/* Nobody is elected whose hint would replace the old one, which misleads the nodes without a replica. */
static void pause_followers (void)
{
    const struct raft_configuration members = history_of (1)->members;
    const struct fleet_node *leader = history_leader (1)->node;
    const uint64_t until_us = simulation.now_us + fleet_stretch (READY_US);
    for (uint32_t i = 0; i < members.count; i++)
        if (members.members[i].node != leader->number)
            node_pause (&fleet.nodes[members.members[i].node], RECOVERY_US);
    FOR_EACH_NODE (node)
        for (; node_is_awake (node) && replica_leader (&node->engine->core, 1) != 0; os_run_for (100 * SIM_MS))
            if (simulation.now_us > until_us)
                sim_fail ("node %u names a leader of a shard that has none", node->number);
    faults_heal ();
    await_health (LAG_ENTRIES);
}

/* All nodes restart but one, and lookups of its name time out. */
static void start_without (struct fleet_node *absent)
{
    const uint64_t until_us = simulation.now_us + RECOVERY_US;
    absent->held_down = os.machines[absent->machine].name_hangs = true;
    FOR_EACH_NODE (node)
        node_kill (node);
    FOR_EACH_NODE (node)
        for (; node != absent && !node->retired && !node->ready; os_run_for (100 * SIM_MS))
            if (simulation.now_us > until_us)
                sim_fail ("node %u does not become ready without node %u", node->number, absent->number);
    faults_heal ();
    await_health (LAG_ENTRIES);
}

/* ---- the data */

static bool add_row (void *sum, struct bytes key, struct bytes value)
{
    state_sum_add (sum, state_row_hash (key, value));
    return true;
}

/* Reads every row, where the observer has compared only the sums that the tables keep. */
static void compare_rows (struct fleet_node *node)
{
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++) {
        const struct observed_replica *replica = node->replicas[shard];
        struct state_sum sum = {0};
        if (replica == NULL || replica->replica->dead ||
            placement_member_state (history_placement (), node->number) == STANDING_LEFT)
            continue;
        /* The row that a failpoint adds lies behind all others. */
        state_scan (
            table_state (replica->replica->table), (struct bytes){0}, BYTES_LITERAL ("\xff"), false, add_row, &sum);
        if (table_failed (replica->replica->table) ? node->number != fleet.victim
                                                   : sum.hash != history_of (shard)->entries[replica->applied].sum.hash)
            sim_fail ("shard %u: in the end node %u has other rows than were committed", shard, node->number);
    }
}

static void recount (void)
{
    char drift[300];
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        if (!machine_check (&history_of (shard)->services, history_state (shard), drift, sizeof drift))
            sim_fail ("shard %u: %s", shard, drift);
}

void fleet_verify (void)
{
    workload_verify ();
    recount ();
    FOR_EACH_NODE (node)
        for (node->visit = compare_rows; node->visit != NULL && node->engine != NULL;)
            os_run_for (10 * SIM_MS);
}

static void stop_all (void)
{
    uint64_t since_us = simulation.now_us;
    FOR_EACH_NODE (node) {
        node->held_down = true;
        for (; node->process != NULL; os_run_for (10 * SIM_MS)) {
            node_stop (node);
            if (simulation.now_us > since_us + node->number * 15 * SIM_SECOND)
                sim_fail ("node %u does not stop", node->number);
        }
    }
}

/* Tiny limits make every call wait. Other seeds must have their faults while the cluster is being founded. */
static bool suits_mechanisms (void)
{
    return (simulation.options.seed % 4 == 1 || fleet.always_busy) && fleet.nodes_count >= 3 &&
           fleet.replication >= 3 && !sim_has (SIM_ALL_CALLS | SIM_UPGRADE | SIM_MANY_SHARDS) && !fleet.small_queues &&
           !fleet.small_entries && !fleet.small_budgets && fleet.replace_after_s == 0;
}

static void await_founding (void)
{
    do /* from five nodes on, the system shard first gets more replicas */
        os_run_for (SIM_SECOND);
    while (history_of (0)->members.count < (fleet.nodes_count >= 5 ? 5 : 3) && simulation.now_us < RECOVERY_US);
    await_health (LAG_ENTRIES);
    operator_run (probe_found);
}

/* If so, only that node may fail: its damage that nobody has met yet would be a second failure. */
static bool has_victim (void)
{
    return fleet.victim != 0 && !fleet.nodes[fleet.victim].retired;
}

void fleet_run (void)
{
    fleet_draw ();
    fleet_found ();
    if (sim_has (SIM_LASTING) || suits_mechanisms ())
        await_founding ();
    if (suits_mechanisms ())
        mechanisms_run ();
    workload_start ();
    if (sim_chance (2))
        os_run_for (SIM_SECOND);
    faults_begin ();
    operator_start ();
    os_run_for (simulation.options.duration_ms * SIM_MS / (sim_has (SIM_LASTING) ? sim_between (2, 8) : 1));
    if (sim_has (SIM_LASTING))
        liveness_run ();
    faults_heal ();
    fleet_recover ();
    if (fleet.election_timeout_ms != ELECTION_TIMEOUT_MS_DEFAULT)
        require_slow_links_to_work ();
    require_calm ();
    require_rest ();
    require_hints ();
    require_progress_without_learner ();
    if (!sim_has (~SIM_CRASH) && fleet.election_timeout_ms == ELECTION_TIMEOUT_MS_DEFAULT)
        require_introductions ();
    if (health_fewest_voters () >= 3 && health_obstacle (LAG_ENTRIES) == NULL)
        fail_one_node (has_victim () ? &fleet.nodes[fleet.victim]
                                     : history_leader ((uint32_t) sim_below (fleet.shards_count))->node);
    fleet_verify ();
    if (sim_has (SIM_BACKUP))
        operator_run (operator_restore);
    if (sim_has (SIM_RECOVERY) && health_fewest_voters () >= 3) {
        require_calm ();
        await_health (LAG_ENTRIES);
        operator_run (operator_recover);
        recount ();
    } else if (health_fewest_voters () >= 3 && health_obstacle (LAG_ENTRIES) == NULL) {
        if (fleet.nodes_count > history_of (1)->members.count)
            pause_followers ();
        if (fleet.named)
            start_without (&fleet.nodes[has_victim () ? fleet.victim : sim_between (1, fleet.nodes_count)]);
    }
    stop_all ();
}
