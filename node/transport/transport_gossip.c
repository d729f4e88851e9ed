#include <string.h>

#include "node/transport/transport_internal.h"
#include "router/front/safe_socket.h"
#include "router/front/zap.h"

static enum status answer (struct transport *transport, struct bytes message)
{
    void *router = zsock_resolve (transport->gossip);
    zmq_msg_t to;
    zmq_msg_init (&to);
    bool sent = zmq_msg_copy (&to, &transport->gossip_from) == 0 && zmq_msg_size (&to) > 0 &&
                zmq_msg_send (&to, router, ZMQ_SNDMORE | ZMQ_DONTWAIT) >= 0 &&
                safe_socket_send (router, message.data, message.len, ZMQ_DONTWAIT) >= 0;
    zmq_msg_close (&to);
    return sent ? STATUS_OK : STATUS_UNAVAILABLE;
}

/* What came back on the links that this node dialled. */
static bool take_answer (struct transport *transport, uint32_t *node)
{
    for (; transport->answers_next != 0 && transport->answers_next <= transport->nodes_max; transport->answers_next++) {
        struct peer *peer = &transport->peers[transport->answers_next];
        if (peer->node == 0 ||
            safe_socket_receive (zsock_resolve (peer->gossip.socket), &transport->gossip_frame, ZMQ_DONTWAIT) < 0)
            continue;
        if (!zmq_msg_more (&transport->gossip_frame)) {
            *node = transport->curve ? peer->node : 0;
            return true;
        }
        /* No node sends that. libzmq 4.3.4 ends the process if the connection breaks between the parts: read none of them. */
        transport_link_close (&peer->gossip);
        if (transport_link_open (transport, peer, &peer->gossip, peer->gossip_at, GOSSIP_QUEUE_MAX) != STATUS_OK)
            transport->stats.gossip_dropped++;
    }
    transport->answers_next = 0;
    return false;
}

enum status transport_gossip_send (struct transport *transport, struct bytes endpoint, struct bytes message)
{
    if (endpoint.len == 0)
        return answer (transport, message);
    for (uint32_t node = 1; node <= transport->nodes_max; node++) {
        struct peer *peer = &transport->peers[node];
        if (peer->node == 0 || peer->gossip.state == LINK_HUNG_UP ||
            !bytes_equal (bytes_text (peer->gossip_endpoint), endpoint))
            continue; /* another node may have the address of one that left */
        if (safe_socket_send (zsock_resolve (peer->gossip.socket), message.data, message.len, ZMQ_DONTWAIT) < 0) {
            transport->stats.gossip_dropped++;
            return STATUS_UNAVAILABLE;
        }
        transport->stats.gossip_sent++;
        transport->stats.gossip_bytes_sent += message.len;
        return STATUS_OK;
    }
    transport->stats.gossip_dropped++;
    return STATUS_NOT_FOUND;
}

enum status transport_gossip_receive (struct transport *transport, struct bytes *message, uint32_t *node)
{
    int taken = transport_take (transport, &transport->at_gossip, &transport->gossip_frame, &transport->gossip_from);
    if (taken >= 0)
        *node = transport->curve ? transport_sender (&transport->gossip_frame) : 0;
    else if (take_answer (transport, node))
        taken = 1;
    else
        return STATUS_NOT_FOUND;
    if (taken == 0 || (transport->curve && *node == 0)) {
        transport->stats.frames_refused++;
        return STATUS_INVALID_ARGUMENT;
    }
    transport->stats.gossip_received++;
    *message = bytes_of (zmq_msg_data (&transport->gossip_frame), zmq_msg_size (&transport->gossip_frame));
    return STATUS_OK;
}

enum status transport_allow_introducer (struct transport *transport, const uint8_t *key)
{
    return transport->curve ? zap_set_keys (transport->zap, ZAP_PEER, TRANSPORT_INTRODUCER, key, key != NULL)
                            : STATUS_OK;
}

const char *transport_gossip_address (const struct transport *transport, uint32_t node)
{
    bool dialled = node != 0 && node <= transport->nodes_max && transport->peers[node].node != 0;
    return dialled ? transport->peers[node].gossip_at : "";
}
