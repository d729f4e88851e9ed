/* Where nodes are: at the address that the written configuration and the record have, or, if nobody answers there, at the one that
 * the node itself has told since (gossip spreads it; who answers needs its key, so a wrong word costs a try). Names are looked up by a
 * thread of their own: ZeroMQ would do it on the one that carries all connections. */
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/identity/endpoint.h"
#include "node/members/membership.h"

#define TRY_MS 2000 /* so long one address is tried */

/* ---- names */

enum lookup_state { LOOKUP_IDLE, LOOKUP_ASKED, LOOKUP_FOUND };

struct lookup {
    struct worker worker;
    struct lookup_slot { /* by node, under the worker's lock */
        enum lookup_state state;
        struct endpoint peer, gossip; /* names, then addresses */
    } slots[CLUSTER_NODES_MAX + 1];
};

static bool look_up (struct endpoint *endpoint)
{
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_ADDRCONFIG}, *found = NULL;
    char host[NI_MAXHOST];
    if (endpoint->kind != ENDPOINT_NAME)
        return true;
    bool fine = getaddrinfo (endpoint->host, NULL, &hints, &found) == 0 &&
                getnameinfo (found->ai_addr, found->ai_addrlen, host, sizeof host, NULL, 0, NI_NUMERICHOST) == 0 &&
                endpoint_take_host (host, endpoint);
    if (found != NULL)
        freeaddrinfo (found);
    return fine;
}

/* In turn, so that a name whose lookups time out cannot keep the others waiting for ever. 0: none is asked for. */
static uint32_t next_asked (const struct lookup *lookup, uint32_t last)
{
    for (uint32_t i = 0; i < CLUSTER_NODES_MAX; i++) {
        uint32_t node = 1 + (last + i) % CLUSTER_NODES_MAX;
        if (lookup->slots[node].state == LOOKUP_ASKED)
            return node;
    }
    return 0;
}

static void *run (void *argument)
{
    struct lookup *lookup = argument;
    pthread_mutex_lock (&lookup->worker.lock);
    for (uint32_t node = 0; !lookup->worker.stop;) {
        node = next_asked (lookup, node);
        if (node == 0) {
            pthread_cond_wait (&lookup->worker.wake, &lookup->worker.lock);
            continue;
        }
        struct lookup_slot slot = lookup->slots[node];
        pthread_mutex_unlock (&lookup->worker.lock);
        slot.state = look_up (&slot.peer) && look_up (&slot.gossip) ? LOOKUP_FOUND : LOOKUP_IDLE;
        pthread_mutex_lock (&lookup->worker.lock);
        lookup->slots[node] = slot;
    }
    pthread_mutex_unlock (&lookup->worker.lock);
    return NULL;
}

static void dial_at (
    struct membership *membership, uint32_t node, const struct endpoint *peer, const struct endpoint *gossip)
{
    char peer_at[ENDPOINT_TEXT_BYTES_MAX + 1], gossip_at[ENDPOINT_TEXT_BYTES_MAX + 1];
    endpoint_write (peer, peer_at);
    endpoint_write (gossip, gossip_at);
    transport_dial_at (membership->core->transport, node, peer_at, gossip_at);
}

/* False while the node's last lookup has not ended. */
static bool ask (
    struct membership *membership, uint32_t node, const struct endpoint *peer, const struct endpoint *gossip)
{
    struct lookup *lookup = membership->lookup;
    if (lookup == NULL) {
        lookup = membership->lookup = calloc (1, sizeof *lookup);
        if (lookup == NULL || worker_start (&lookup->worker, "names", 1, run, lookup) != STATUS_OK) {
            free (lookup);
            membership->lookup = NULL;
            return false;
        }
    }
    pthread_mutex_lock (&lookup->worker.lock);
    bool idle = lookup->slots[node].state == LOOKUP_IDLE;
    if (idle) {
        lookup->slots[node] = (struct lookup_slot){.state = LOOKUP_ASKED, .peer = *peer, .gossip = *gossip};
        pthread_cond_broadcast (&lookup->worker.wake);
    }
    pthread_mutex_unlock (&lookup->worker.lock);
    return idle;
}

static void take_answer (struct membership *membership, uint32_t node)
{
    struct lookup *lookup = membership->lookup;
    if (lookup == NULL)
        return;
    pthread_mutex_lock (&lookup->worker.lock);
    const struct lookup_slot slot = lookup->slots[node];
    if (slot.state == LOOKUP_FOUND)
        lookup->slots[node].state = LOOKUP_IDLE;
    pthread_mutex_unlock (&lookup->worker.lock);
    if (slot.state == LOOKUP_FOUND)
        dial_at (membership, node, &slot.peer, &slot.gossip);
}

void whereabouts_close (struct membership *membership)
{
    if (membership->lookup != NULL)
        worker_stop (&membership->lookup->worker);
    free (membership->lookup);
    membership->lookup = NULL;
}

/* ---- where to look */

/* The node's own word, if it is another one than what is written. */
static const struct gossip_member *told_elsewhere (const struct membership *membership, uint32_t node)
{
    const struct gossip_member *told = gossip_member_by_node (membership->gossip, node);
    const struct cluster_member *known = &membership->core->config.nodes.nodes[node - 1];
    bool same = told == NULL || !id_equal (&told->uuid, &membership->peers[node].uuid) ||
                (strcmp (told->peer_endpoint, known->peer_endpoint) == 0 &&
                    strcmp (told->gossip_endpoint, known->gossip_endpoint) == 0);
    return same ? NULL : told;
}

/* It answers there: from now on that is its address, and clients hear of it. */
static void move (struct membership *membership, uint32_t node, const struct gossip_member *told)
{
    struct cluster_member *known = &membership->core->config.nodes.nodes[node - 1];
    snprintf (known->peer_endpoint, sizeof known->peer_endpoint, "%s", told->peer_endpoint);
    snprintf (known->gossip_endpoint, sizeof known->gossip_endpoint, "%s", told->gossip_endpoint);
    snprintf (known->client_endpoint, sizeof known->client_endpoint, "%s", told->client_endpoint);
    transport_rename (membership->core->transport, node, known->gossip_endpoint);
    event_log (EVENT_LOG_INFO, "a node has another address", event_log_u64 ("peer", node),
        event_log_text ("clients", known->client_endpoint));
}

static void look_for (struct membership *membership, uint32_t node)
{
    struct core *core = membership->core;
    struct peer_state *peer = &membership->peers[node];
    const struct cluster_member *known = &core->config.nodes.nodes[node - 1];
    const struct gossip_member *told = told_elsewhere (membership, node);
    struct endpoint at, gossip_at;
    if (core->map.link_up[node]) {
        if (peer->elsewhere && told != NULL)
            move (membership, node, told);
        peer->elsewhere = false;
        peer->dialled_ms = core->now_ms;
        return;
    }
    if (core->now_ms < peer->dialled_ms + TRY_MS && peer->dialled_ms != 0)
        return;
    bool elsewhere = told != NULL && !peer->elsewhere;
    if (!endpoint_take (elsewhere ? told->peer_endpoint : known->peer_endpoint, &at) ||
        !endpoint_take (elsewhere ? told->gossip_endpoint : known->gossip_endpoint, &gossip_at))
        return;
    bool names = at.kind == ENDPOINT_NAME || gossip_at.kind == ENDPOINT_NAME;
    if (names && !ask (membership, node, &at, &gossip_at))
        return;
    if (!names)
        dial_at (membership, node, &at, &gossip_at);
    peer->elsewhere = elsewhere;
    peer->dialled_ms = core->now_ms;
}

void whereabouts_tick (struct membership *membership)
{
    const struct core *core = membership->core;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        if (node == core->config.node ||
            (core->config.nodes.nodes[node - 1].left && core->now_ms >= membership->peers[node].sought_until_ms))
            continue;
        take_answer (membership, node);
        look_for (membership, node);
    }
}
