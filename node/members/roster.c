/* Who there is to talk to: the nodes of nodes.conf, those that joined later, without those that left. Who stands in nodes.conf is
 * dialled as it says there; the record has the others' addresses. */
#include <stdio.h>
#include <stdlib.h>

#include "node/identity/endpoint.h"
#include "node/members/membership.h"

static void copy_text (char *to, size_t size, struct bytes from)
{
    maitre_assert (from.len < size); /* the schema's bound */
    if (from.len > 0)
        memcpy (to, from.data, from.len);
    to[from.len] = '\0';
}

static void add (struct cluster_nodes *nodes, bool curve, const struct placed_member *from)
{
    maitre_assert (from->node == nodes->node_count + 1 && nodes->node_count < CLUSTER_NODES_MAX);
    struct cluster_member *member = &nodes->nodes[nodes->node_count++];
    *member = (struct cluster_member){.node = (uint32_t) from->node};
    copy_text (member->client_endpoint, sizeof member->client_endpoint, from->client_endpoint);
    copy_text (member->peer_endpoint, sizeof member->peer_endpoint, from->peer_endpoint);
    copy_text (member->gossip_endpoint, sizeof member->gossip_endpoint, from->gossip_endpoint);
    copy_text (member->zone, sizeof member->zone, from->has_zone ? from->zone : bytes_of (NULL, 0));
    if (curve && from->has_public_key)
        curve_key_encode (from->public_key.data, member->public_text);
}

void roster_extend (struct cluster_nodes *nodes, bool curve, const struct placed_member *members, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (members[i].node > nodes->node_count)
            add (nodes, curve, &members[i]);
        nodes->nodes[i].left = nodes->nodes[i].left || members[i].state == STANDING_LEFT;
    }
}

struct placed_member *roster_describe (struct core *core, uint32_t count)
{
    struct placed_member *members = arena_alloc (&core->arena, count * sizeof *members);
    uint8_t *keys = arena_alloc (&core->arena, (size_t) count * CURVE_KEY_BYTES);
    maitre_assert (members != NULL && keys != NULL);
    for (uint32_t i = 0; i < count; i++) {
        const struct cluster_member *from = &core->config.nodes.nodes[i];
        uint8_t *key = keys + (size_t) i * CURVE_KEY_BYTES;
        bool has_key = curve_key_decode (bytes_text (from->public_text), key) == STATUS_OK;
        members[i] = (struct placed_member){.node = from->node,
            .state = from->left ? STANDING_LEFT : STANDING_MEMBER,
            .client_endpoint = bytes_text (from->client_endpoint),
            .peer_endpoint = bytes_text (from->peer_endpoint),
            .gossip_endpoint = bytes_text (from->gossip_endpoint),
            .has_zone = from->zone[0] != '\0',
            .zone = bytes_text (from->zone),
            .has_public_key = has_key,
            .public_key = bytes_of (key, has_key ? CURVE_KEY_BYTES : 0)};
    }
    return members;
}

/* For the next start, which opens the databases before it knows any other node. */
static void keep_alone (struct core *core, bool is_changing)
{
    uint8_t *before = NULL;
    size_t len = 0;
    enum status status = store_file_get (core->store, STORE_ALONE_FILE, &before, &len);
    bool alone = roster_count (core) == 1, was = status == STATUS_OK && len > 0;
    free (before);
    /* The configuration of a first node lists no other, however many have joined. */
    bool has_grown = status == STATUS_NOT_FOUND && core->config.node == 1 && roster_count (core) >= 3 && !is_changing;
    if (alone != was || has_grown)
        file_writer_put (&core->files, STORE_ALONE_FILE, bytes_of ((const uint8_t *) "1", alone), "files/alone");
    if (alone != was) /* it is read above */
        file_writer_wait (&core->files);
}

/* Otherwise the first node, if it loses its data, would found a second cluster from a configuration that lists only itself. */
static void mark_growth (const struct node_config *config)
{
    struct identity_error why = {.text = ""};
    enum status status = identity_file_write (config->grown_path, false,
        BYTES_LITERAL ("Other nodes have joined. While this file exists, an empty data folder founds no cluster.\n"),
        &why);
    if (status != STATUS_OK && status != STATUS_ALREADY_EXISTS)
        event_log (EVENT_LOG_WARN,
            "an empty data folder would found a second cluster: set founded = 1 in the configuration",
            event_log_text ("why", why.text));
}

void roster_take (struct membership *membership)
{
    struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    if (core->config.nodes.node_count == 1 && record->members_count > 1 && !core->config.founded &&
        !core->config.joined)
        mark_growth (&core->config);
    roster_extend (&core->config.nodes, core->config.curve, record->members, record->members_count);
    if (record->has_rows)
        keep_alone (core, record->has_running);
}

static bool has_name (const char *text)
{
    struct endpoint endpoint;
    return endpoint_take (text, &endpoint) && endpoint.kind == ENDPOINT_NAME;
}

size_t roster_keys (const struct cluster_member *member, uint8_t keys[TRANSPORT_KEYS_MAX][CURVE_KEY_BYTES])
{
    size_t count = 0;
    if (member->forbidden)
        return 0;
    count += curve_key_decode (bytes_text (member->public_text), keys[count]) == STATUS_OK;
    count += curve_key_decode (bytes_text (member->next_text), keys[count]) == STATUS_OK;
    return count;
}

static bool dial (struct membership *membership, const struct cluster_member *member, struct node_error *error)
{
    struct core *core = membership->core;
    uint8_t keys[TRANSPORT_KEYS_MAX][CURVE_KEY_BYTES];
    size_t keys_count = roster_keys (member, keys);
    if (core->config.curve && keys_count == 0)
        return node_fail (error, NODE_EXIT_KEY, "nodes.conf: node %u has no good public key", member->node);
    struct transport_peer peer = {
        .node = member->node,
        .peer_endpoint = member->peer_endpoint,
        .gossip_endpoint = member->gossip_endpoint,
        .keys = core->config.curve ? keys[0] : NULL,
        .keys_count = keys_count,
        .later = has_name (member->peer_endpoint) || has_name (member->gossip_endpoint),
    };
    enum status status = transport_add_peer (core->transport, &peer);
    if (status != STATUS_OK)
        return node_fail (error, status == STATUS_RESOURCE_EXHAUSTED ? NODE_EXIT_RESOURCES : NODE_EXIT_CONFIG,
            "node %u cannot be dialled at %s: correct the endpoint, or raise ulimit -n", member->node,
            member->peer_endpoint);
    if (core->poller.count > 0) /* while it runs; at a start the loop adds all of them */
        poller_add (&core->poller, WAIT_LINKS, transport_link_socket (core->transport, member->node), -1);
    older_image_meet (membership, member->node);
    return true;
}

bool roster_dial (struct membership *membership, struct node_error *error)
{
    struct core *core = membership->core;
    uint8_t keys[TRANSPORT_KEYS_MAX][CURVE_KEY_BYTES];
    bool fine = true;
    keyring_overlay (membership);
    for (uint32_t i = 0; i < core->config.nodes.node_count; i++) {
        const struct cluster_member *member = &core->config.nodes.nodes[i];
        bool known = transport_link_socket (core->transport, member->node) != NULL;
        if (member->node == core->config.node)
            continue;
        if (core->config.curve && (known || member->forbidden))
            transport_set_keys (core->transport, member->node, keys[0], roster_keys (member, keys));
        if (member->left && known)
            transport_hang_up (core->transport, member->node);
        else if (!member->left && !member->forbidden && !known)
            fine = dial (membership, member, error) && fine;
    }
    return fine;
}

/* It is no peer of a node that has started since. */
void roster_dial_left (struct membership *membership, uint32_t node)
{
    struct node_error ignored;
    if (transport_link_socket (membership->core->transport, node) != NULL)
        transport_dial_again (membership->core->transport, node);
    else if (!dial (membership, &membership->core->config.nodes.nodes[node - 1], &ignored))
        event_log (EVENT_LOG_WARN, "a removed node cannot be told so", event_log_u64 ("peer", node));
}

uint32_t roster_count (const struct core *core)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < core->config.nodes.node_count; i++)
        count += !core->config.nodes.nodes[i].left;
    return count;
}

bool roster_is_down (const struct membership *membership, uint32_t node)
{
    const struct core *core = membership->core;
    const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
    bool alive = core->map.link_up[node] || (member != NULL && member->state == GOSSIP_ALIVE);
    return node != core->config.node && (!alive || core->impostors[node]);
}

uint64_t *roster_down (const struct membership *membership, uint64_t except, size_t *count)
{
    struct core *core = membership->core;
    uint64_t *down = arena_alloc (&core->arena, core->config.nodes.node_count * sizeof *down);
    maitre_assert (down != NULL);
    *count = 0;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        if (node != except && !core->config.nodes.nodes[node - 1].left && roster_is_down (membership, node))
            down[(*count)++] = node;
    }
    return down;
}
