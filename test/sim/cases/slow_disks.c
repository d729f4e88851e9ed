/* The cases in which disks are slow. */
#include "node/engine/engine_internal.h"
#include "schemas/generated/methods.h"
#include "test/sim/cases/cases.h"
#include "test/sim/seed/mechanisms.h"
#include "test/sim/workload/operator.h"
#include "test/sim/workload/probe.h"

/* ---- a disk becomes slow during a purge */

static bool is_rewriting (const struct fleet_node *node)
{
    return node->engine->upkeep.purge.step == PURGE_REWRITING;
}

static bool has_purged_unsuspected (const struct fleet_node *slow)
{
    FOR_EACH_NODE (node)
        if (gossip_member_by_node (node->engine->membership.gossip, slow->number)->state != GOSSIP_ALIVE)
            sim_fail ("node %u suspects node %u, whose only fault is a slow disk", node->number, slow->number);
    return !is_rewriting (slow);
}

void slow_purge (void)
{
    struct fleet_node *node = &fleet.nodes[1];
    fleet.limits.purge_ms = 60000;
    found (3, 3);
    await (is_rewriting, node, "a purge");
    fleet_disk (node)->sync_delay_us = 3 * SIM_SECOND;
    await (has_purged_unsuspected, node, "the end of the purge");
    for (int i = 0; i < 1000; i++, os_run_for (10 * SIM_MS))
        has_purged_unsuspected (node);
}

/* ---- quick disks all become slower than the election timeout, as on shared storage */

static void slow_all_disks (struct sim_client *client)
{
    mechanisms_slow_all_disks (client, 1, 1200 * SIM_MS);
}

void slow_together (void)
{
    found (3, 3);
    operator_run (probe_found);
    operator_run (slow_all_disks);
}

/* ---- a node joins and another leaves while all disks are slow */

#define SLOW_SYNC_US (700 * SIM_MS)

static void check_slow_node (const struct fleet_node *node)
{
    const struct engine *engine = node->engine;
    const struct health_facts *facts = &engine->upkeep.health.facts;
    for (uint32_t peer = 2; peer <= 3; peer++) {
        const struct gossip_member *member = gossip_member_by_node (engine->membership.gossip, peer);
        if (member != NULL && member->state != GOSSIP_ALIVE)
            sim_fail ("node %u suspects node %u, whose only fault is a slow disk", node->number, peer);
    }
    for (uint32_t i = 0; i < facts->nodes_count; i++)
        if (facts->nodes[i].presence == HEALTH_WRONG_FOLDER)
            sim_fail ("node %u says that node %u has another folder", node->number, facts->nodes[i].node);
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++) {
        const struct replica *replica = engine->core.replicas[shard];
        if (replica != NULL && replica->leader_node != 0 &&
            !file_writer_has_written (&engine->core.files, replica->ticket))
            sim_fail ("node %u: a replica follows a leader before files/map names it", node->number);
    }
}

static void *watch_slow_nodes (void *unused)
{
    for (const uint64_t until_us = simulation.now_us + 5 * PATIENCE_US; simulation.now_us < until_us;
         os_sleep (20 * SIM_MS))
        FOR_EACH_NODE (node)
            if (node->engine != NULL)
                check_slow_node (node);
    return unused;
}

static void book_until_moved (struct sim_client *client, uint32_t node, uint64_t state)
{
    const uint64_t until_us = simulation.now_us + 2 * PATIENCE_US;
    while (history_placement ()->has_running || placement_member_state (history_placement (), node) != state) {
        probe_require (client, PROBE_BOOKING, 1, (uint32_t) sim_between (2, 3));
        if (simulation.now_us > until_us)
            sim_fail ("the replicas of node %u are not moved", node);
    }
}

static void change_members_slowly (struct sim_client *client)
{
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_delay_us = SLOW_SYNC_US;
    /* A handover adds two votes and an entry to a booking's sync, and each may wait for one that is under way. */
    client->deadline_ms = 8 * SLOW_SYNC_US / SIM_MS + 100;
    for (int i = 0; i < 5; i++)
        probe_require (client, PROBE_BOOKING, 1, 2);
    if (!operator_add_node (client, 0))
        sim_fail ("no node can join: %s", client->answer.message);
    fleet_disk (&fleet.nodes[4])->sync_delay_us = SLOW_SYNC_US;
    book_until_moved (client, 4, STANDING_MEMBER);
    if (!sim_client_insist (client, METHOD_NUMBER_CLUSTER_REMOVE_NODE, &(struct remove_node_request){.node = 1}))
        sim_fail ("the node cannot be removed: %s", client->answer.message);
    book_until_moved (client, 1, STANDING_LEFT);
}

void slow_members (void)
{
    found (3, 3);
    operator_run (probe_found);
    os_thread_new (fleet.clients, watch_slow_nodes, NULL);
    operator_run (change_members_slowly);
}

/* ---- the state is written back again and again while all disks are slow */

void slow_write_back (void)
{
    fleet.limits.flush_ms = 500;
    found (3, 3);
    operator_run (probe_found);
    os_thread_new (fleet.clients, watch_slow_nodes, NULL);
    operator_run (slow_all_disks);
}

/* ---- all machines lose power during a rotation of the secret, while their disks are slow */

static void *renew_secret (void *unused)
{
    struct sim_client client;
    const struct change_keys_request request = {.word = KEY_WORD_RENEW_SECRET, .has_secret = true, .secret = 2};
    sim_client_open (&client);
    sim_client_call (&client, METHOD_NUMBER_CLUSTER_CHANGE_KEYS, &request, 0, NULL);
    maitre_reply_destroy (&client.reply);
    maitre_destroy (&client.handle);
    return unused;
}

static bool knows_of_secret (const struct fleet_node *node)
{
    return node->engine != NULL && node->engine->membership.keyring.record.secret == 2;
}

static bool signs_with_secret (const struct fleet_node *node)
{
    return node->engine != NULL && node->engine->membership.keyring.record.signs == 2 &&
           own_keys_whole (&node->engine->membership);
}

void secret_power_cut (void)
{
    found (3, 3);
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_delay_us = SLOW_SYNC_US;
    os_thread_new (fleet.clients, renew_secret, NULL);
    await (knows_of_secret, &fleet.nodes[operator_leader_of (0)], "the new secret");
    FOR_EACH_NODE (node) {
        fleet_disk (node)->sync_delay_us = 0;
        node_power_off (node);
    }
    FOR_EACH_NODE (node)
        await (signs_with_secret, node, "the end of the rotation");
}

static bool runs (const struct fleet_node *node)
{
    return node->engine != NULL;
}

/* Once the new secret signs, a node with a slow disk has it even if it can ask nobody. */
void secret_spreads (void)
{
    found (3, 3);
    struct fleet_node *slow = &fleet.nodes[operator_leader_of (0) % 3 + 1];
    fleet_disk (slow)->sync_delay_us = SLOW_SYNC_US;
    os_thread_new (fleet.clients, renew_secret, NULL);
    await (signs_with_secret, &fleet.nodes[operator_leader_of (0)], "the end of the rotation");
    faults_isolate (slow, true);
    node_power_off (slow);
    await (runs, slow, "its start");
    if (identity_newest_secret (slow->engine->calls.identity) != 2)
        sim_fail ("node %u has lost the secret that signs", slow->number);
}

/* ---- all machines lose power before they have written that an API key is revoked */

static void revoke_and_restart (struct sim_client *client)
{
    mechanisms_revoke_and_restart (client, 0);
    mechanisms_revoke_and_restart (client, SLOW_SYNC_US);
}

void revoked_restart (void)
{
    found (3, 3);
    operator_run (revoke_and_restart);
}
