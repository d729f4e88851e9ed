/* Which nodes belong to the cluster, where they are and which keys they have, by the rings that nodes send.
 *
 * A forbidden node may keep running in a thief's hands, and never hears that it is forbidden. Two rules keep tokens and passwords
 * away from it. A ring that is older than what the handle knows changes nothing. And a handle that is new, or was not used for a
 * while, cross-checks: calls wait until two different nodes have sent their rings, of which one at least is not the stolen one.
 * If no second node answers, they wait for CHECK_US or a quarter of their deadline.
 */
#include "client/src/client.h"
#include "schemas/generated/cluster.h"

#define PATIENCE_US 3000000 /* so long a node is looked for in one place */
#define UNUSED_US 10000000  /* several times the interval at which a handle in use asks for the ring */
#define CHECK_US 1000000
#define CHECK_RINGS 2

/* ---- what a ring says */

static bool number_taken (const struct maitre *client, uint32_t number)
{
    for (uint32_t i = 0; i < client->node_count; i++)
        if (client->nodes[i].number == number)
            return true;
    return false;
}

/* A list of endpoints numbers its nodes by position: the cluster knows better. */
static void renumber (struct maitre *client, const struct ring_reply *ring)
{
    if (!client->numbers_guessed)
        return;
    client->numbers_guessed = false;
    for (uint32_t i = 0; i < client->node_count; i++) {
        client->nodes[i].number = 0;
        for (size_t k = 0; k < ring->nodes_count; k++)
            if (bytes_equal (ring->nodes[k].client_endpoint, bytes_text (client->nodes[i].endpoint)))
                client->nodes[i].number = (uint32_t) ring->nodes[k].node;
    }
}

/* Without CURVE it has none, and but for a change no second one. */
static void follow_keys (struct maitre *client, struct client_node *node, const struct cluster_node *row)
{
    char key[CLIENT_KEY_LEN + 1], next[CLIENT_KEY_LEN + 1] = "";
    if (node->key[0] == '\0' || !row->has_public_key ||
        zmq_z85_encode (key, row->public_key.data, row->public_key.len) == NULL ||
        (row->has_next_key && zmq_z85_encode (next, row->next_key.data, row->next_key.len) == NULL))
        return;
    client_node_keys (client, node, bytes_text (key), bytes_text (next));
}

/* The node's key as the file would have it, "" without CURVE. False: an older node answered, which tells no keys. */
static bool take_key (const struct maitre *client, const struct cluster_node *node, char key[CLIENT_KEY_LEN + 1])
{
    key[0] = '\0';
    return client->client_public[0] == '\0' ||
           (node->has_public_key && zmq_z85_encode (key, node->public_key.data, node->public_key.len) != NULL);
}

void client_members_add (struct maitre *client, uint32_t number, struct bytes endpoint, struct bytes key)
{
    if (client_file_add (client, number, endpoint, key) != STATUS_OK)
        return;
    struct client_node *added = &client->nodes[client->node_count - 1];
    added->listed = client->news = true;
    if (client_node_open (client, added) != STATUS_OK || client_loop_watch (client, added) != STATUS_OK) {
        client_node_close (added);
        client->node_count--;
    }
}

/* Nodes that joined after the client file was written: what a node says whose key the file has is as good as the file. A
 * number that is taken means that the file calls the same node by another name. */
static void add_nodes (struct maitre *client, const struct ring_reply *ring)
{
    for (size_t i = 0; i < ring->nodes_count; i++) {
        const struct cluster_node *node = &ring->nodes[i];
        char key[CLIENT_KEY_LEN + 1];
        if (node->client_endpoint.len > 0 && !node->has_forbidden && !number_taken (client, (uint32_t) node->node) &&
            client_map_endpoint (client, node->client_endpoint) == UINT32_MAX && take_key (client, node, key))
            client_members_add (client, (uint32_t) node->node, node->client_endpoint, bytes_text (key));
    }
}

void client_members_set_gone (struct maitre *client, struct client_node *node, bool gone)
{
    client->news = client->news || node->gone != gone;
    node->left = node->gone = gone;
    if (!gone && node->renew_us == UINT64_MAX)
        node->renew_us = node->missed_us = client_now_us ();
}

/* Who has no connection may be where the cluster says now, or where the file did. */
static void follow_address (struct maitre *client, struct client_node *node, const struct cluster_node *row)
{
    uint64_t now_us = client_now_us ();
    if (node->up || now_us < node->missed_us + PATIENCE_US)
        return;
    if (!bytes_equal (row->client_endpoint, bytes_text (node->endpoint)) && row->client_endpoint.len > 0)
        client_node_move (client, node, row->client_endpoint, now_us);
    else if (node->other[0] != '\0')
        client_node_move (client, node, bytes_text (node->other), now_us);
}

static void follow_node (struct maitre *client, struct client_node *node, const struct ring_reply *ring)
{
    const struct cluster_node *row = NULL;
    bool later_listed = false;
    for (size_t i = 0; i < ring->nodes_count; i++) {
        row = ring->nodes[i].node == node->number ? &ring->nodes[i] : row;
        later_listed = later_listed || ring->nodes[i].node > node->number;
    }
    if (row == NULL) {
        /* Numbers are given out in order. Without one of these signs, the ring's sender may not have heard of the node yet. */
        client_members_set_gone (client, node, node->gone || node->listed || later_listed);
        node->left = true;
        return;
    }
    node->listed = true;
    client_members_set_gone (client, node, row->has_forbidden);
    follow_keys (client, node, row);
    if (!node->gone)
        follow_address (client, node, row);
}

void client_members_take (struct maitre *client, const struct ring_reply *ring)
{
    if (ring->epoch < client->map.epoch)
        return;
    client->map.epoch = ring->epoch;
    renumber (client, ring);
    for (uint32_t i = 0; i < client->node_count; i++) {
        if (client->nodes[i].number != 0)
            follow_node (client, &client->nodes[i], ring);
    }
    add_nodes (client, ring);
}

void client_members_disconnect (struct maitre *client, uint64_t now_us)
{
    for (uint32_t i = 0; i < client->node_count; i++) {
        struct client_node *node = &client->nodes[i];
        if (!node->gone || node->renew_us == UINT64_MAX)
            continue;
        node->up = node->many = false;
        client_node_leave (client, node);
        client_retry_lost (client, node, now_us);
    }
}

/* ---- the cross-check */

void client_members_touch (struct maitre *client, uint64_t now_us)
{
    struct client_map *map = &client->map;
    bool outdated = map->active_us == 0 || now_us > map->active_us + UNUSED_US;
    map->active_us = now_us;
    if (!outdated || client->file == NULL || client->client_public[0] == '\0') /* without keys no node is forbidden */
        return;
    map->check_us = map->ask_again_us = now_us;
    map->check_rings = 0;
    for (uint32_t i = 0; i < client->node_count; i++)
        client->nodes[i].asked = false;
}

uint64_t client_members_check_end_us (const struct maitre *client)
{
    return client->map.check_us + CHECK_US;
}

struct client_node *client_members_check_next (struct maitre *client, uint64_t now_us)
{
    bool wanted = client->map.check_rings < CHECK_RINGS && now_us < client_members_check_end_us (client);
    bool awaited = false;
    for (uint32_t i = 0; wanted && i < client->node_count; i++) {
        struct client_node *node = &client->nodes[i];
        if (node->gone || node->asked)
            continue;
        awaited = true;
        if (node->up) {
            node->asked = true;
            return node;
        }
    }
    if (!awaited) {
        client->map.check_us = 0;
        client_retry_waiting (client, now_us);
    }
    return NULL;
}

uint64_t client_members_hold_us (const struct maitre *client, const struct call *call)
{
    if (client->map.check_us == 0 || (call->own && call->token == NULL))
        return 0;
    uint64_t quarter_us = call->started_us + (call->deadline_us - call->started_us) / 4;
    return quarter_us < client_members_check_end_us (client) ? quarter_us : client_members_check_end_us (client);
}
