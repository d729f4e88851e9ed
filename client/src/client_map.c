/* Which node leads which shard: the cluster's ring when it is known, corrected by the hints of every reply. A wrong
 * entry costs a hop, never a wrong answer.
 */
#include <stdlib.h>

#include "client/src/client.h"
#include "schemas/runtime/packed.h"

#define MAP_RETRY_US 1000000      /* after the ring could not be had */
#define MAP_REFRESH_US 200000     /* at most so often on news of a newer epoch */
#define MAP_POLL_US 2000000       /* also when idle: nodes join and change their keys without any call */
#define MAP_POLL_ALONE_US 1000000 /* the only node announces its next key for little longer than two of these */
#define MAP_DEADLINE_MS 2000
#define DOUBTED_EVERY 8   /* failures of a call: then a doubted node is asked rather than the one that just refused, */
#define DOUBTED_RARELY 32 /* and then rather than any other; by then a leader would have been elected */

uint32_t client_map_shard (const struct maitre *client, const struct call *call)
{
    if (client->map.shard_count == 0 || call->method == NULL)
        return UINT32_MAX;
    if (call->method->class == METHOD_SYSTEM_READ || call->method->class == METHOD_SYSTEM_WRITE)
        return 0;
    if (call->method->route == ROUTE_NONE || !call->has_request_id)
        return UINT32_MAX;
    return placement_shard (id_hash (&call->request_id), client->map.shard_count);
}

uint32_t client_map_endpoint (const struct maitre *client, struct bytes endpoint)
{
    for (uint32_t i = 0; i < client->node_count; i++)
        if (!client->nodes[i].left && bytes_equal (endpoint, bytes_text (client->nodes[i].endpoint)))
            return i;
    return UINT32_MAX;
}

bool client_map_hint (struct maitre *client, uint32_t shard, uint32_t node_index)
{
    if (shard > client->map.shard_count || client->map.leaders == NULL || node_index >= client->node_count ||
        client->map.leaders[shard] == node_index + 1)
        return false;
    client->map.leaders[shard] = (uint16_t) (node_index + 1);
    return true;
}

static struct client_node *pinned (struct maitre *client, uint32_t number)
{
    for (uint32_t i = 0; i < client->node_count; i++)
        if (client->nodes[i].number == number)
            return client->nodes[i].up && !client->nodes[i].gone ? &client->nodes[i] : NULL;
    return NULL;
}

/* The next one in turn that is up and doubted, or not, but for that one. */
static struct client_node *in_turn (struct maitre *client, uint32_t *next, uint32_t avoid, bool doubted)
{
    for (uint32_t i = 0; i < client->node_count; i++) {
        uint32_t at = (*next + i) % client->node_count;
        struct client_node *node = &client->nodes[at];
        if (!node->up || node->left || at == avoid || node->doubted != doubted)
            continue;
        *next = (at + 1) % client->node_count;
        return node;
    }
    return NULL;
}

/* Calls that any node can answer go to each in turn, a message at a time. Searches in one message share a read barrier. */
static struct client_node *with_open_message (struct maitre *client)
{
    struct client_node *node = &client->nodes[(client->next_node + client->node_count - 1) % client->node_count];
    return node->held_count > 0 && node->held_count < PACKED_CALLS_MAX && node->up && !node->left && !node->doubted
               ? node
               : NULL;
}

struct client_node *client_map_choose (struct maitre *client, const struct call *call)
{
    if (call->pinned != 0)
        return pinned (client, call->pinned);
    uint32_t avoid = call->avoid_last && call->node != 0 ? call->node - 1 : UINT32_MAX;
    struct client_node *last =
        avoid != UINT32_MAX && client->nodes[avoid].up && !client->nodes[avoid].gone ? &client->nodes[avoid] : NULL;
    struct client_node *node = NULL;
    /* A doubted one costs an attempt's time, most likely: who answers is asked first, and who just refused is better if it
     * answered at all. But not for ever: what a doubted one was asked, or its answer, may have been lost. */
    if (call->failures % DOUBTED_RARELY == DOUBTED_RARELY - 1)
        node = in_turn (client, &client->next_doubted, avoid, true);
    /* Each node counts wrong passwords by itself, so these all go to the one that looks up their address. */
    bool by_email = client->map.shard_count > 0 && call->method != NULL &&
                    call->method->number == METHOD_NUMBER_AUTH_LOGIN_BY_EMAIL;
    uint32_t shard = by_email ? 0 : client_map_shard (client, call);
    if (node == NULL && shard != UINT32_MAX && client->map.leaders[shard] != 0) {
        uint32_t leader = client->map.leaders[shard] - 1u;
        if (leader != avoid && client->nodes[leader].up && !client->nodes[leader].left &&
            !client->nodes[leader].doubted)
            return &client->nodes[leader];
    }
    if (node == NULL && call->attempts + call->failures == 0)
        node = with_open_message (client);
    if (node == NULL)
        node = in_turn (client, &client->next_node, avoid, false);
    bool answered = last != NULL && !last->doubted;
    if (node == NULL && (!answered || call->failures % DOUBTED_EVERY == DOUBTED_EVERY - 1))
        node = in_turn (client, &client->next_doubted, avoid, true);
    return node != NULL ? node : last;
}

/* Index + 1 of the node that the ring calls by this number, 0: not known. */
static uint16_t index_of (const struct maitre *client, const struct ring_reply *ring, uint64_t number)
{
    for (size_t i = 0; number != 0 && i < ring->nodes_count; i++) {
        if (ring->nodes[i].node != number)
            continue;
        uint32_t at = client_map_endpoint (client, ring->nodes[i].client_endpoint);
        for (uint32_t k = 0; at == UINT32_MAX && k < client->node_count; k++)
            if (client->nodes[k].number == number)
                at = k;
        return at == UINT32_MAX ? 0 : (uint16_t) (at + 1);
    }
    return 0;
}

static bool install (struct maitre *client, const struct ring_reply *ring)
{
    client_members_take (client, ring);
    if (client->map.shard_count != ring->shard_count) {
        uint16_t *leaders = calloc (ring->shard_count + 1, sizeof *leaders);
        if (leaders == NULL)
            return false;
        free (client->map.leaders);
        client->map.leaders = leaders;
        client->map.shard_count = (uint32_t) ring->shard_count;
    }
    for (size_t i = 0; i < ring->shards_count; i++) {
        const struct cluster_shard *shard = &ring->shards[i];
        uint16_t leader = index_of (client, ring, shard->leader);
        if (shard->shard <= client->map.shard_count && leader != 0)
            client->map.leaders[shard->shard] = leader;
    }
    return true;
}

bool client_map_take (struct maitre *client, struct bytes body)
{
    struct arena arena;
    struct ring_reply ring;
    void *room = malloc (RING_REPLY_ARENA_MAX);
    if (room == NULL)
        return false;
    arena_init (&arena, room, RING_REPLY_ARENA_MAX);
    bool fine =
        codec_decode (&ring_reply_type, body, CODEC_NEWER, &arena, &ring, NULL) == STATUS_OK && install (client, &ring);
    free (room);
    if (fine && client->news)
        client_known_write (client);
    client->news = client->news && !fine;
    return fine;
}

static void ring_came (struct maitre *client, uint64_t number, const struct maitre_reply *reply, void *user)
{
    struct client_map *map = &client->map;
    uint64_t now_us = client_now_us ();
    uint32_t connected;
    (void) number;
    (void) user;
    map->asking = false;
    map->answered = true;
    bool fine = reply->status == MAITRE_OK && client_map_take (client, bytes_of (reply->body.data, reply->body.len));
    if (fine) /* the node that a call names may be one that is up already, under a number that was guessed */
        client_retry_waiting (client, now_us);
    else if (reply->status != MAITRE_CANCELLED)
        client_known_reload (client);
    map->check_rings += fine && map->asked_us >= map->check_us;
    maitre_nodes (client, &connected);
    if (map->check_us != 0)
        map->ask_again_us = now_us;
    else
        map->ask_again_us = now_us + (!fine ? MAP_RETRY_US : connected > 1 ? MAP_POLL_US : MAP_POLL_ALONE_US);
}

/* The ring needs no token, and the node that is asked may not deserve one. node: NULL for any. */
static void ask (struct maitre *client, const struct client_node *node, uint64_t now_us)
{
    static const uint8_t empty_map[] = {0xa0};
    struct maitre_call_options options = {.size = sizeof options,
        .deadline_ms = MAP_DEADLINE_MS,
        .token = "",
        .node = node != NULL ? node->number : 0,
        .attempts_max = node != NULL};
    struct call_start start = {.method = method_by_number (METHOD_NUMBER_CLUSTER_RING),
        .name = "cluster.Ring",
        .body = {empty_map, sizeof empty_map},
        .options = &options,
        .own = true,
        .answer = ring_came};
    client->map.asked_us = now_us;
    if (client_call_start (client, &start, NULL) == STATUS_OK)
        client->map.asking = true;
    else
        client->map.ask_again_us = now_us + MAP_RETRY_US;
}

void client_map_tick (struct maitre *client, uint64_t now_us)
{
    struct client_map *map = &client->map;
    client_members_disconnect (client, now_us);
    client_members_touch (client, now_us);
    if (map->asking)
        return;
    if (map->check_us != 0) {
        const struct client_node *node = client_members_check_next (client, now_us);
        if (map->check_us != 0)
            map->ask_again_us = client_members_check_end_us (client);
        else
            map->ask_again_us = now_us + (map->check_rings > 0 ? MAP_POLL_ALONE_US : 0);
        if (node != NULL)
            ask (client, node, now_us);
    }
    if (map->check_us == 0 && map->ask_again_us != 0 && now_us >= map->ask_again_us)
        ask (client, NULL, now_us);
}

void client_map_epoch (struct maitre *client, uint64_t epoch, uint64_t now_us)
{
    bool waits = client->map.ask_again_us == 0 || client->map.ask_again_us > now_us + MAP_REFRESH_US;
    if (client->map.shard_count != 0 && epoch > client->map.epoch && waits)
        client->map.ask_again_us = now_us + MAP_REFRESH_US;
}
