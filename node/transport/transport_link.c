#include "node/transport/transport_internal.h"
#include "router/front/safe_socket.h"

#define RECONNECT_MS 10
#define RECONNECT_MAX_MS 80

/* The key is asked for by the next connection alone. */
static bool connect_to (const struct transport *transport, const struct peer *peer, struct link *link)
{
    const struct peer_keys *keys = &transport->keys[peer->node];
    if (transport->curve && keys->count > 0)
        zsock_set_curve_serverkey_bin (link->socket, keys->keys[link->key % keys->count]);
    safe_socket_family (link->socket, link->endpoint);
    return zmq_connect (zsock_resolve (link->socket), link->endpoint) == 0;
}

enum status transport_link_open (
    struct transport *transport, const struct peer *peer, struct link *link, const char *endpoint, uint32_t queue_max)
{
    struct safe_socket_options options = {
        .type = ZMQ_DEALER,
        .send_queue_max = queue_max,
        .receive_queue_max = 16,
        .frame_bytes_max = 64 * 1024,
        .heartbeat_ms = transport->heartbeat_ms,
        .slowness = transport->heartbeat_ms / TRANSPORT_HEARTBEAT_MS,
        .reconnect_ms = RECONNECT_MS,
        .reconnect_max_ms = RECONNECT_MAX_MS,
        .public_key = transport->curve ? transport->public_key : NULL,
        .secret_key = transport->curve ? transport->secret_key : NULL,
        .server_key = transport->curve ? transport->keys[peer->node].keys[0] : NULL,
    };
    *link = (struct link){.socket = safe_socket_new (&options), .endpoint = endpoint};
    /* The monitor watches before the first connection is made: no event is missed. */
    if (link->socket != NULL)
        link->monitor = safe_socket_monitor (link->socket, ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_DISCONNECTED);
    enum status status = link->monitor == NULL ? STATUS_RESOURCE_EXHAUSTED : STATUS_OK;
    if (status == STATUS_OK && endpoint[0] == '\0')
        link->state = LINK_HUNG_UP;
    else if (status == STATUS_OK && !connect_to (transport, peer, link))
        status = STATUS_INVALID_ARGUMENT;
    if (status != STATUS_OK)
        transport_link_close (link);
    return status;
}

void transport_link_close (struct link *link)
{
    safe_socket_monitor_stop (link->socket, &link->monitor);
    zsock_destroy (&link->socket);
}

bool transport_link_next (struct link *link, bool *up)
{
    uint32_t event, value;
    if (link->socket == NULL || !safe_socket_monitor_next (link->monitor, &event, &value))
        return false;
    *up = event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED;
    if (*up && link->state != LINK_HUNG_UP)
        link->state = LINK_UP;
    else if (link->state != LINK_HUNG_UP &&
             link->state != LINK_OVERDUE) /* which fails again and again by the wrong key */
        link->state = LINK_ENDED;
    return true;
}

/* The socket and its monitor stay: somebody waits for them. */
void transport_link_hang_up (struct link *link)
{
    if (link->socket == NULL || link->state == LINK_HUNG_UP)
        return;
    if (link->endpoint[0] != '\0')
        zmq_disconnect (zsock_resolve (link->socket), link->endpoint);
    link->state = LINK_HUNG_UP;
}

void transport_link_dial (const struct transport *transport, const struct peer *peer, struct link *link)
{
    if (link->socket != NULL && link->state == LINK_HUNG_UP && link->endpoint[0] != '\0' &&
        connect_to (transport, peer, link))
        link->state = LINK_DIALLING;
}

void transport_link_tick (const struct transport *transport, const struct peer *peer, struct link *link)
{
    if (link->state == LINK_ENDED) {
        link->state = LINK_OVERDUE;
    } else if (link->state == LINK_OVERDUE) {
        /* On the same socket, so that whoever waits for its monitor goes on waiting. By the peer's other key, if it has one. */
        zmq_disconnect (zsock_resolve (link->socket), link->endpoint);
        link->key++;
        if (connect_to (transport, peer, link))
            link->state = LINK_DIALLING;
    }
}
