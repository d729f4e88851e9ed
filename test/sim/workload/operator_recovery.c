/* Most replicas of a shard are lost, with acknowledged writes that the others lack. The operator recovers the cluster
 * while its remaining nodes crash. */
#include <string.h>

#include "node/placement/placement_recover.h"
#include "node/services/base/keys.h"
#include "schemas/runtime/feed_cursor.h"
#include "test/sim/workload/operator.h"
#include "test/sim/workload/probe.h"

#define SHARD 1
#define PATIENCE_US (60 * SIM_SECOND)

static uint64_t lost[FLEET_NODES_MAX];
static struct recover_request request = {.lost = lost, .has_dry_run = true, .has_stay_off = true};

struct cursor {
    uint8_t bytes[FEED_CURSOR_BYTES];
};

static bool is_lost (uint32_t node)
{
    for (size_t i = 0; i < request.lost_count; i++)
        if (lost[i] == node)
            return true;
    return false;
}

static struct fleet_node *any_survivor (void)
{
    struct fleet_node *node = fleet_any_node ();
    while (is_lost (node->number) || node->retired)
        node = fleet_any_node ();
    return node;
}

static void expect_refusal (const struct sim_client *client, const char *what, const char *reason)
{
    if (!sim_client_refused (&client->answer, reason))
        sim_fail ("%s gets '%s' instead of %s: %s", what, client->answer.reason, reason, client->answer.message);
}

/* Until the cluster has decided the call. */
static const void *insist (struct sim_client *client, uint32_t method, const void *value)
{
    for (uint64_t since_us = simulation.now_us;; os_sleep (200 * SIM_MS)) {
        const void *reply = sim_client_call (client, method, value, any_survivor ()->number, NULL);
        if (!sim_client_is_outage (&client->answer) && !sim_client_refused (&client->answer, "NODE_RUNS"))
            return reply;
        if (simulation.now_us > since_us + fleet_stretch (PATIENCE_US))
            sim_fail (
                "%s fails: %s %s", method_by_number (method)->name, client->answer.reason, client->answer.message);
    }
}

static const struct events_read_reply *read_feed (struct sim_client *client, const struct cursor *from)
{
    const struct events_read_request read = {.about = probe_last_booking (SHARD),
        .has_all = true,
        .all = true,
        .has_cursor = from != NULL,
        .cursor = from != NULL ? bytes_of (from->bytes, sizeof from->bytes) : (struct bytes){0}};
    return sim_client_call (client, METHOD_NUMBER_EVENTS_READ, &read, operator_leader_of (SHARD), NULL);
}

/* Returns the cursor behind the last of them. */
static struct cursor book_some (struct sim_client *client)
{
    struct cursor cursor;
    for (uint64_t count = sim_between (1, 5); count > 0; count--) {
        uint32_t shard = (uint32_t) sim_between (1, probe_shards ());
        probe_call (client, PROBE_JOINT_BOOKING, shard, operator_leader_of (shard));
    }
    probe_require (client, PROBE_BOOKING, SHARD, operator_leader_of (SHARD));
    const struct events_read_reply *page = read_feed (client, NULL);
    if (page == NULL)
        sim_fail ("the feed cannot be read: %s", client->answer.reason);
    memcpy (cursor.bytes, page->cursor.data, sizeof cursor.bytes);
    return cursor;
}

/* ---- the loss */

static void choose_lost (uint32_t shard)
{
    const struct raft_configuration *members = &history_of (shard)->members;
    size_t earlier = request.lost_count;
    lost[request.lost_count++] = operator_leader_of (shard);
    while (2 * (request.lost_count - earlier) <= members->count) {
        uint32_t node = members->members[sim_below (members->count)].node;
        if (!is_lost (node))
            lost[request.lost_count++] = node;
    }
}

static bool majority_survives (const struct raft_configuration *members, enum raft_member_role role)
{
    uint32_t voters = 0, left = 0;
    for (uint32_t i = 0; i < members->count; i++)
        if ((members->members[i].roles & role) != 0) {
            voters++;
            left += !is_lost (members->members[i].node);
        }
    return voters == 0 || 2 * left > voters;
}

static bool system_shard_survives (void)
{
    const struct raft_configuration *members = &history_of (0)->members;
    return majority_survives (members, RAFT_VOTER) && majority_survives (members, RAFT_VOTER_OLD);
}

static void lose_nodes (struct sim_client *client)
{
    for (size_t i = 0; i < request.lost_count; i++) {
        fleet.nodes[lost[i]].held_down = true;
        node_kill (&fleet.nodes[lost[i]]);
        if (i > 0 || fleet.deaf_nodes != 0 || request.lost_count > 2 || sim_chance (3))
            continue;
        os_sleep (fleet_stretch (SIM_SECOND)); /* the second disk fails while the first one is being dealt with */
        if (sim_chance (2))
            sim_client_call (
                client, METHOD_NUMBER_CLUSTER_REMOVE_NODE, &(struct remove_node_request){.node = lost[0]}, 0, NULL);
        else
            sim_client_call (
                client, METHOD_NUMBER_CLUSTER_REPLACE_NODE, &(struct replace_node_request){.node = lost[0]}, 0, NULL);
        os_sleep (sim_below (200 * SIM_MS));
    }
    os_sleep (fleet_stretch (SIM_SECOND));
    fleet.deaf_nodes = 0;
}

/* ---- the recovery */

/* False: it is rightly refused. */
static bool recover (struct sim_client *client)
{
    const struct recover_reply *plan = insist (client, METHOD_NUMBER_CLUSTER_RECOVER, &request);
    if (!system_shard_survives () || (plan == NULL && history_leader (SHARD) != NULL)) {
        expect_refusal (client, "a recovery that is impossible or needless", "CANNOT_RECOVER");
        return false;
    }
    if (plan == NULL || history_placement ()->has_recovery)
        sim_fail ("a dry run of the recovery fails, or changes something: %s", client->answer.message);
    request.dry_run = false;
    insist (client, METHOD_NUMBER_CLUSTER_RECOVER, &request);
    expect_refusal (client, "an unconfirmed recovery", "BAD_REQUEST");
    request.stay_off = true;
    if (insist (client, METHOD_NUMBER_CLUSTER_RECOVER, &request) == NULL)
        sim_fail ("the recovery fails: %s", client->answer.message);
    sim_fault_count (SIM_RECOVERY);
    const struct raft_configuration *members = &history_of (SHARD)->members;
    const uint32_t late = members->members[sim_below (members->count)].node;
    if (!is_lost (late)) /* it learns of the recovery after the others */
        node_pause (&fleet.nodes[late], 400 * SIM_MS);
    return true;
}

/* Nodes that have started since its removal would not even accept its key. */
static void require_lost_node_to_stop (struct fleet_node *node)
{
    uint64_t until_us = simulation.now_us + fleet_stretch (10 * SIM_SECOND);
    node->is_given_up = true;
    for (uint32_t shard = 1; shard < fleet.shards_count; shard++)
        if (history_leader (shard) == NULL || history_leader (shard)->status.term < history_placement ()->recovery.term)
            history_of (shard)->committed_at_return = history_of (shard)->committed;
    for (node_start (node); !node->retired; os_sleep (100 * SIM_MS))
        if (simulation.now_us > until_us)
            sim_fail ("node %u was given up, and keeps running", node->number);
}

static void await_health (void)
{
    uint64_t until_us = simulation.now_us + fleet_stretch (PATIENCE_US);
    for (const char *obstacle; (obstacle = health_obstacle (16)) != NULL; os_sleep (100 * SIM_MS))
        if (simulation.now_us > until_us)
            sim_fail ("long after the recovery, %s", obstacle);
}

static bool has_booking (const struct id *id)
{
    const struct key key = key_entity (TABLE_RESERVATION, id);
    return state_get (history_state (SHARD), key_of (&key), &(struct bytes){0});
}

/* Another shard loses its majority before the first ones are opened. */
static void recover_again (struct sim_client *client)
{
    size_t earlier = request.lost_count;
    await_health ();
    os_sleep (SIM_SECOND);
    for (uint32_t shard = 1; shard < fleet.shards_count; shard++)
        history_of (shard)->committed_at_return = 0;
    choose_lost (probe_shards ());
    if (!system_shard_survives ()) {
        request.lost_count = earlier;
        return;
    }
    for (size_t i = earlier; i < request.lost_count; i++) {
        fleet.nodes[lost[i]].held_down = true;
        node_kill (&fleet.nodes[lost[i]]);
    }
    if (insist (client, METHOD_NUMBER_CLUSTER_RECOVER, &request) == NULL)
        sim_fail ("a second recovery fails: %s", client->answer.message);
}

static void reopen (struct sim_client *client)
{
    bool is_closed = placement_set_has (history_placement ()->recovery.forced, SHARD);
    if (fleet.nodes_count >= request.lost_count + 4)
        recover_again (client);
    if (is_closed) {
        probe_call (client, PROBE_BOOKING, SHARD, any_survivor ()->number);
        if (client->answer.status == STATUS_OK || probe_call (client, PROBE_JOINT_BOOKING, probe_shards (), 0))
            sim_fail ("a recovered shard takes a booking before it is opened");
    }
    if (insist (client, METHOD_NUMBER_CLUSTER_OPEN_SHARDS, &(struct open_shards_request){0}) == NULL)
        sim_fail ("the shards cannot be opened: %s", client->answer.message);
    await_health ();
}

static void check_cursors (
    struct sim_client *client, const struct cursor *early, const struct cursor *late, bool is_late_lost)
{
    for (int i = 0; i < 12; i++) /* the feed grows beyond the lost events */
        probe_require (client, PROBE_BOOKING, SHARD, 0);
    const struct cursor new = book_some (client);
    if (read_feed (client, &new) == NULL ||
        (read_feed (client, early) == NULL && !sim_client_refused (&client->answer, "COMPACTED")))
        sim_fail ("a cursor within what survived is refused: %s", client->answer.reason);
    read_feed (client, late);
    if (is_late_lost)
        expect_refusal (client, "a cursor beyond what survived", "CURSOR_AHEAD");
}

/* Later calls name their node. A new handle needs up to five seconds to find one that has moved. */
static void await_connections (struct sim_client *client)
{
    uint32_t running = 0, connected = 0;
    FOR_EACH_NODE (node)
        running += node->engine != NULL;
    for (const uint64_t until_us = simulation.now_us + 6 * SIM_SECOND;
         maitre_nodes (client->handle, &connected) > 0 && connected < running && simulation.now_us < until_us;)
        maitre_process (client->handle, 100);
}

void operator_recover (struct sim_client *client)
{
    history_on_commit = NULL; /* what the other clients know to be true ends here */
    history_on_followed = NULL;
    probe_found (client);
    await_connections (client);
    const struct cursor early = book_some (client);
    const struct id kept = probe_last_booking (SHARD);
    os_sleep (SIM_SECOND);
    choose_lost (SHARD);
    request.dry_run = true;
    sim_client_call (client, METHOD_NUMBER_CLUSTER_RECOVER, &request, 0, NULL);
    expect_refusal (client, "giving up running nodes", "NODE_RUNS");
    for (uint32_t node = sim_chance (3) ? 0 : fleet.nodes_count; node > 0; node--)
        fleet.deaf_nodes |= is_lost (node) ? 0 : 1U << node;
    const struct cursor late = book_some (client);
    const struct id last = probe_last_booking (SHARD);
    lose_nodes (client);
    if (!recover (client))
        return;
    if (sim_chance (2))
        require_lost_node_to_stop (&fleet.nodes[lost[sim_below (request.lost_count)]]);
    for (uint64_t count = sim_below (4); count > 0; count--) {
        os_sleep (sim_below (300 * SIM_MS));
        node_kill (any_survivor ());
    }
    reopen (client);
    if (!has_booking (&kept))
        sim_fail ("a booking that every replica had is lost");
    check_cursors (client, &early, &late, !has_booking (&last));
    os_sleep (2 * SIM_SECOND);
    probe_check_joint_bookings ();
}
