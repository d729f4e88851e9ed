/* Adding, removing and replacing nodes, changing the number of replicas, and rotating keys. */
#include <stdio.h>
#include <string.h>

#include "test/sim/workload/operator.h"
#include "node/identity/identity.h"
#include "node/engine/engine_internal.h"

#define INVITATION_MS 86400000

static void copy_text (char *to, size_t size, struct bytes from)
{
    snprintf (to, size, "%.*s", (int) from.len, from.len > 0 ? (const char *) from.data : "");
}

/* What `maitred join` does with the cluster's reply. */
static void install (uint32_t machine, const struct curve_keys *keys, const struct join_reply *reply)
{
    static struct cluster_nodes nodes;
    struct identity_error error;
    struct curve_keys unused;
    if (cluster_nodes_load (FLEET_CONFIG "/nodes.conf", &nodes, &error) != STATUS_OK ||
        reply->node != fleet.nodes_count + 1)
        sim_fail ("a new node gets the number %" PRIu64 " in a cluster of %u", reply->node, fleet.nodes_count);
    for (nodes.node_count = 0; nodes.node_count < reply->members_count; nodes.node_count++) {
        const struct placed_member *from = &reply->members[nodes.node_count];
        struct cluster_member *to = &nodes.nodes[nodes.node_count];
        *to = (struct cluster_member){.node = (uint32_t) from->node, .left = from->state == STANDING_LEFT};
        copy_text (to->client_endpoint, sizeof to->client_endpoint, from->client_endpoint);
        copy_text (to->peer_endpoint, sizeof to->peer_endpoint, from->peer_endpoint);
        copy_text (to->gossip_endpoint, sizeof to->gossip_endpoint, from->gossip_endpoint);
        copy_text (to->zone, sizeof to->zone, from->zone);
        if (fleet.curve && to->left && curve_keys_make (&unused) == STATUS_OK)
            memcpy (to->public_text, unused.public_text, sizeof to->public_text);
        else if (fleet.curve)
            curve_key_encode (from->public_key.data, to->public_text);
    }
    struct cluster_member *self = &nodes.nodes[nodes.node_count++];
    fleet_describe (nodes.node_count, machine, self);
    if (fleet.curve)
        memcpy (self->public_text, keys->public_text, sizeof self->public_text);
    if (cluster_files_join (
            "/joined", &nodes, self->node, keys, fleet.curve ? keys : NULL, reply->cluster_secret, &error) != STATUS_OK)
        sim_fail ("node %u: %s", self->node, error.text);
    struct fleet_node *node = &fleet.nodes[++fleet.nodes_count];
    *node = (struct fleet_node){.number = self->node, .machine = machine, .version = RULES_NEWEST, .joined = true};
    disk_place (fleet_disk (node), FLEET_CONFIG, disk_clone (disk_find (file_disk (), NULL, "/joined"), false));
    disk_place (file_disk (), "/joined", NULL);
    fleet_write_config (node);
    node_start_later (node);
}

bool operator_add_node (struct sim_client *client, uint32_t replaces)
{
    static uint32_t machine;
    struct id secret = sim_client_new_id (0);
    struct invite_request invite = {identity_invitation_hash (&secret), INVITATION_MS, replaces != 0, replaces};
    struct cluster_member member;
    struct curve_keys keys;
    uint8_t key[CURVE_KEY_BYTES];
    machine = machine != 0 ? machine : fleet_spare_machine ();
    if (fleet.nodes_count == FLEET_SEED_NODES_MAX || curve_keys_make (&keys) != STATUS_OK ||
        curve_key_decode (bytes_text (keys.public_text), key) != STATUS_OK ||
        sim_client_insist (client, METHOD_NUMBER_CLUSTER_INVITE, &invite) == NULL)
        return false;
    fleet_describe (0, machine, &member);
    struct join_request request = {.has_secret = true,
        .secret = secret,
        .client_endpoint = bytes_text (member.client_endpoint),
        .peer_endpoint = bytes_text (member.peer_endpoint),
        .gossip_endpoint = bytes_text (member.gossip_endpoint),
        .has_zone = fleet.zoned,
        .zone = bytes_text (member.zone),
        .public_key = bytes_of (key, sizeof key)};
    const struct join_reply *reply = sim_client_insist (client, METHOD_NUMBER_CLUSTER_JOIN, &request);
    if (reply == NULL)
        return false;
    install (machine, &keys, reply);
    machine = 0;
    return true;
}

static bool remove_node (struct sim_client *client)
{
    struct remove_node_request request = {
        .node = fleet_any_node ()->number, .has_dry_run = sim_chance (4), .dry_run = true};
    fleet.has_removals = fleet.has_removals || (!request.has_dry_run && (request.node == 1 || fleet.nodes_count > 2));
    if (sim_client_insist (client, METHOD_NUMBER_CLUSTER_REMOVE_NODE, &request) == NULL)
        return false;
    os_sleep (sim_below (SIM_SECOND));
    if (sim_chance (2) && !request.has_dry_run) /* it would cancel the replacement of a folder that is lost */
        sim_client_insist (client, METHOD_NUMBER_CLUSTER_KEEP_NODE, &(struct keep_node_request){.node = request.node});
    return true;
}

static bool resize (struct sim_client *client)
{
    struct set_replication_request request = {
        .has_replication = true, .replication = sim_chance (2) ? 3 : 5, .has_dry_run = sim_chance (4), .dry_run = true};
    if (fleet.regroups) {
        request.has_groups = sim_chance (2);
        request.groups = request.has_groups && !sim_chance (3);
        request.has_replication = !request.has_groups || sim_chance (4);
    }
    return sim_client_insist (client, METHOD_NUMBER_CLUSTER_SET_REPLICATION, &request) != NULL;
}

void operator_change_members (struct sim_client *client)
{
    if (fleet.changing)
        return;
    fleet.changing = true;
    if (sim_chance (8))
        sim_client_insist (client, METHOD_NUMBER_CLUSTER_PAUSE_MOVES, &(struct pause_moves_request){0});
    else if (sim_has (SIM_MEMBERS) && sim_chance (2) && resize (client))
        sim_fault_count (SIM_MEMBERS);
    else if (sim_has (SIM_ROSTER) && (sim_chance (2) ? operator_add_node (client, 0) : remove_node (client)))
        sim_fault_count (SIM_ROSTER);
    fleet.changing = false;
}

void operator_replace_lost (struct sim_client *client, struct fleet_node *node)
{
    if (fleet.changing)
        return;
    fleet.changing = true;
    disk_place (fleet_disk (node), FLEET_DATA, NULL);
    if (placement_member_state (history_placement (), node->number) >= STANDING_LEAVING) {
        node->retired = placement_member_state (history_placement (), node->number) == STANDING_LEFT;
    } else if (sim_has (SIM_ROSTER) && sim_chance (2)) {
        operator_add_node (client, node->number);
    } else if (sim_client_insist (client, METHOD_NUMBER_CLUSTER_REPLACE_NODE,
                   &(struct replace_node_request){.node = node->number}) != NULL) {
        if (simulation.counts.nodes == 1) { /* as node/daemon/first_node.c decides */
            node->joined = true;
            fleet_write_config (node);
        }
        node->is_lost = false;
        node_start_later (node);
    }
    fleet.changing = false;
}

void operator_change_keys (struct sim_client *client)
{
    const struct keyring_reply *known =
        sim_client_call (client, METHOD_NUMBER_CLUSTER_KEYRING, &(struct keyring_request){0}, 0, NULL);
    struct change_keys_request request = {
        .word = sim_between (KEY_WORD_FORBID, KEY_WORD_END_SECRET), .node = fleet_any_node ()->number};
    request.secret = known != NULL && known->has_keyring ? known->keyring.secret + 1 : 2;
    if (request.word == KEY_WORD_RENEW_KEY && sim_chance (3)) /* again, before the last time is over */
        request.node = 1 + simulation.options.seed % simulation.counts.nodes;
    request.has_secret = request.word == KEY_WORD_RENEW_SECRET;
    request.has_node = request.word <= KEY_WORD_RENEW_KEY;
    if (request.word != KEY_WORD_FORBID) {
        sim_client_call (client, METHOD_NUMBER_CLUSTER_CHANGE_KEYS, &request, 0, NULL);
        return;
    }
    /* A forbidden node counts as lost until it is allowed again, which takes a majority without it. */
    if (!damage_become_fragile (&fleet.nodes[request.node]))
        return;
    sim_client_insist (client, METHOD_NUMBER_CLUSTER_CHANGE_KEYS, &request);
    os_sleep (sim_between (2, 4) * SIM_SECOND);
    request.word = KEY_WORD_ALLOW;
    sim_client_insist (client, METHOD_NUMBER_CLUSTER_CHANGE_KEYS, &request);
}
