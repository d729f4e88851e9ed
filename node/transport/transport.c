#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/failpoint/failpoint.h"
#include "node/transport/transport_internal.h"
#include "router/front/safe_socket.h"
#include "schemas/runtime/assert.h"

#define FRAME_BYTES_MAX (12 * 1024 * 1024) /* two of the greatest items and a frame of small ones */
#define QUEUE_MAX 1024
#define BULK_QUEUE_MAX 8
/* Within the dialler's timeout of three intervals: on a slow link, its own pings wait behind its data. */
#define LISTENER_INTERVALS 2

static zsock_t *listen_on (struct transport *transport, const char *endpoint, uint32_t queue_max,
    struct strangers *strangers, char *bound, enum status *status, char *error, size_t error_size)
{
    struct safe_socket_options options = {
        .type = ZMQ_ROUTER,
        .send_queue_max = 16,
        .receive_queue_max = queue_max,
        .frame_bytes_max = FRAME_BYTES_MAX,
        .heartbeat_ms = LISTENER_INTERVALS * transport->heartbeat_ms,
        .slowness = transport->heartbeat_ms / TRANSPORT_HEARTBEAT_MS,
        .zap_domain = zap_domain_name (ZAP_PEER),
        .public_key = transport->curve ? transport->public_key : NULL,
        .secret_key = transport->curve ? transport->secret_key : NULL,
    };
    zsock_t *socket = safe_socket_new (&options);
    *status = STATUS_RESOURCE_EXHAUSTED;
    if (socket != NULL && strangers_open (strangers, socket))
        *status = safe_socket_bind (socket, endpoint, bound, error, error_size);
    else
        snprintf (error, error_size, "no memory or descriptors for the peers' sockets: raise ulimit -n");
    if (*status == STATUS_OK) {
        strangers_bound (strangers, bound);
    } else {
        strangers_close (strangers);
        zsock_destroy (&socket);
    }
    return socket;
}

enum status transport_new (
    const struct transport_options *options, struct transport **out, char *error, size_t error_size)
{
    maitre_assert (options->node >= 1 && options->node <= TRANSPORT_PEERS_MAX + 1);
    struct transport *transport = calloc (1, sizeof *transport);
    if (transport == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    zmq_msg_init (&transport->frame);
    zmq_msg_init (&transport->gossip_frame);
    zmq_msg_init (&transport->gossip_from);
    transport->sender =
        (struct outbox_sender){.cluster = options->cluster, .uuid = options->uuid, .node = options->node};
    transport->curve = options->public_key != NULL;
    transport->zap = options->zap;
    transport->heartbeat_ms = options->heartbeat_ms != 0 ? options->heartbeat_ms : TRANSPORT_HEARTBEAT_MS;
    if (transport->curve) {
        memcpy (transport->public_key, options->public_key, TRANSPORT_KEY_BYTES);
        memcpy (transport->secret_key, options->secret_key, TRANSPORT_KEY_BYTES);
    }
    arena_init (&transport->arena, transport->arena_memory, sizeof transport->arena_memory);
    enum status status = STATUS_RESOURCE_EXHAUSTED;
    transport->peers = calloc (TRANSPORT_PEERS_MAX + 2, sizeof *transport->peers);
    if (transport->peers != NULL)
        transport->data = listen_on (transport, options->peer_endpoint, QUEUE_MAX, &transport->at_data,
            transport->peer_endpoint, &status, error, error_size);
    if (transport->data != NULL)
        transport->gossip = listen_on (transport, options->gossip_endpoint, GOSSIP_QUEUE_MAX, &transport->at_gossip,
            transport->gossip_endpoint, &status, error, error_size);
    if (transport->gossip == NULL) {
        transport_destroy (&transport);
        return status;
    }
    *out = transport;
    return STATUS_OK;
}

static void close_peer (struct peer *peer)
{
    transport_link_close (&peer->data);
    transport_link_close (&peer->bulk);
    transport_link_close (&peer->gossip);
    outbox_close (&peer->now);
    outbox_close (&peer->after);
    outbox_close (&peer->sealed);
    outbox_close (&peer->chunks);
    peer->node = 0;
}

void transport_destroy (struct transport **self_p)
{
    struct transport *transport = *self_p;
    if (transport == NULL)
        return;
    for (uint32_t node = 1; node <= transport->nodes_max; node++)
        close_peer (&transport->peers[node]);
    free (transport->peers);
    zmq_msg_close (&transport->frame);
    zmq_msg_close (&transport->gossip_frame);
    zmq_msg_close (&transport->gossip_from);
    strangers_close (&transport->at_data);
    strangers_close (&transport->at_gossip);
    zsock_destroy (&transport->data);
    zsock_destroy (&transport->gossip);
    free (transport);
    *self_p = NULL;
}

static enum status take_keys (struct transport *transport, uint32_t node, const uint8_t *keys, size_t count)
{
    struct peer_keys *known = &transport->keys[node];
    maitre_assert (count <= TRANSPORT_KEYS_MAX);
    known->said = true;
    known->count = count;
    for (size_t i = 0; i < count; i++) {
        memcpy (known->keys[i], keys + i * TRANSPORT_KEY_BYTES, TRANSPORT_KEY_BYTES);
        zap_key_name (node, known->keys[i], known->names[i]);
    }
    return transport->zap == NULL ? STATUS_OK : zap_set_keys (transport->zap, ZAP_PEER, node, keys, count);
}

enum status transport_add_peer (struct transport *transport, const struct transport_peer *options)
{
    if (options->node == 0 || options->node > TRANSPORT_PEERS_MAX + 1 || options->node == transport->sender.node ||
        transport->peers[options->node].node != 0 || (options->keys != NULL) != transport->curve ||
        strlen (options->peer_endpoint) > TRANSPORT_ENDPOINT_BYTES_MAX ||
        strlen (options->gossip_endpoint) > TRANSPORT_ENDPOINT_BYTES_MAX)
        return STATUS_INVALID_ARGUMENT;
    struct peer *peer = &transport->peers[options->node];
    memset (peer, 0, sizeof *peer);
    strcpy (peer->peer_endpoint, options->peer_endpoint);
    strcpy (peer->gossip_endpoint, options->gossip_endpoint);
    strcpy (peer->peer_at, options->later ? "" : options->peer_endpoint);
    strcpy (peer->gossip_at, options->later ? "" : options->gossip_endpoint);
    outbox_init (&peer->now);
    outbox_init (&peer->after);
    outbox_init (&peer->sealed);
    outbox_init (&peer->chunks);
    if (options->node > transport->nodes_max)
        transport->nodes_max = options->node;
    enum status status =
        transport->curve ? take_keys (transport, options->node, options->keys, options->keys_count) : STATUS_OK;
    peer->node = options->node;
    if (status == STATUS_OK)
        status = transport_link_open (transport, peer, &peer->gossip, peer->gossip_at, GOSSIP_QUEUE_MAX);
    if (status == STATUS_OK)
        status = transport_link_open (transport, peer, &peer->data, peer->peer_at, QUEUE_MAX);
    if (status != STATUS_OK) {
        close_peer (peer);
        return status;
    }
    return STATUS_OK;
}

static struct peer *find_peer (const struct transport *transport, uint32_t node)
{
    if (node == 0 || node > transport->nodes_max || transport->peers[node].node == 0)
        return NULL;
    return &transport->peers[node];
}

static void add_event (struct transport *transport, enum transport_event_type type, uint32_t node)
{
    maitre_assert (transport->events_count < TRANSPORT_EVENTS_MAX);
    size_t at = (transport->events_first + transport->events_count++) % TRANSPORT_EVENTS_MAX;
    transport->events[at] = (struct transport_event){.type = type, .node = node};
}

static void set_link (struct transport *transport, struct peer *peer, bool up)
{
    if (peer->up == up)
        return;
    peer->up = up;
    if (!up) {
        /* What waits was meant for a conversation that is over; Raft and the callers begin anew. */
        outbox_clear (&peer->now);
        outbox_clear (&peer->after);
        outbox_clear (&peer->sealed);
        outbox_clear (&peer->chunks);
        recall_unlinked (&peer->recall);
        peer->lost = false;
        transport->stats.link_downs++;
    }
    add_event (transport, up ? TRANSPORT_UP : TRANSPORT_DOWN, peer->node);
}

/* ---- who left */

void transport_hang_up (struct transport *transport, uint32_t node)
{
    struct peer *peer = find_peer (transport, node);
    if (peer == NULL)
        return;
    transport_link_hang_up (&peer->data);
    transport_link_hang_up (&peer->bulk);
    transport_link_hang_up (&peer->gossip);
    set_link (transport, peer, false); /* its monitor need not say so */
}

void transport_dial_again (struct transport *transport, uint32_t node)
{
    struct peer *peer = find_peer (transport, node);
    if (peer == NULL)
        return;
    transport_link_dial (transport, peer, &peer->data);
    transport_link_dial (transport, peer, &peer->gossip);
}

/* ---- keys */

/* A link by a key that counts no more is dialled anew: true. */
static bool renew_link (
    const struct transport *transport, const struct peer *peer, const struct peer_keys *before, struct link *link)
{
    const struct peer_keys *now = &transport->keys[peer->node];
    const uint8_t *used = before->keys[before->count == 0 ? 0 : link->key % before->count];
    bool dialled = link->state != LINK_HUNG_UP || before->count == 0;
    for (uint32_t i = 0; i < now->count; i++) {
        if (before->count > 0 && memcmp (now->keys[i], used, TRANSPORT_KEY_BYTES) == 0) {
            link->key = i;
            return false;
        }
    }
    transport_link_hang_up (link);
    link->key = 0;
    if (dialled && now->count > 0)
        transport_link_dial (transport, peer, link);
    return true;
}

void transport_set_keys (struct transport *transport, uint32_t node, const uint8_t *keys, size_t count)
{
    maitre_assert (transport->curve && node >= 1 && node <= TRANSPORT_PEERS_MAX);
    struct peer_keys before = transport->keys[node];
    struct peer *peer = find_peer (transport, node);
    if (before.said && before.count == count &&
        (count == 0 || memcmp (before.keys, keys, count * TRANSPORT_KEY_BYTES) == 0))
        return;
    if (take_keys (transport, node, keys, count) != STATUS_OK)
        transport->stats.frames_refused++; /* it comes again with the next change; until then it is dialled from here */
    if (peer == NULL)
        return;
    if (renew_link (transport, peer, &before, &peer->data))
        set_link (transport, peer, false); /* its monitor need not say so */
    renew_link (transport, peer, &before, &peer->bulk);
    renew_link (transport, peer, &before, &peer->gossip);
}

void transport_dial_at (struct transport *transport, uint32_t node, const char *peer_at, const char *gossip_at)
{
    struct peer *peer = find_peer (transport, node);
    bool there =
        peer == NULL || peer->up || (peer->peer_at[0] != '\0' && peer->data.state == LINK_HUNG_UP); /* it left */
    if (there || (strcmp (peer->peer_at, peer_at) == 0 && strcmp (peer->gossip_at, gossip_at) == 0))
        return;
    transport_link_hang_up (&peer->data);
    transport_link_hang_up (&peer->bulk);
    transport_link_hang_up (&peer->gossip);
    snprintf (peer->peer_at, sizeof peer->peer_at, "%s", peer_at);
    snprintf (peer->gossip_at, sizeof peer->gossip_at, "%s", gossip_at);
    transport_link_dial (transport, peer, &peer->data);
    transport_link_dial (transport, peer, &peer->bulk);
    transport_link_dial (transport, peer, &peer->gossip);
}

void transport_rename (struct transport *transport, uint32_t node, const char *gossip_endpoint)
{
    struct peer *peer = find_peer (transport, node);
    if (peer != NULL)
        snprintf (peer->gossip_endpoint, sizeof peer->gossip_endpoint, "%s", gossip_endpoint);
}

void *transport_link_socket (const struct transport *transport, uint32_t node)
{
    const struct peer *peer = find_peer (transport, node);
    return peer == NULL ? NULL : zsock_resolve (peer->data.monitor);
}

const char *transport_peer_endpoint (const struct transport *transport)
{
    return transport->peer_endpoint;
}

const char *transport_gossip_endpoint (const struct transport *transport)
{
    return transport->gossip_endpoint;
}

size_t transport_poll_items (struct transport *transport, zmq_pollitem_t *items, size_t items_max)
{
    size_t count = 0;
    zsock_t *ports[] = {transport->data, transport->gossip, transport->at_data.monitor, transport->at_gossip.monitor};
    maitre_assert (items_max >= sizeof ports / sizeof *ports);
    for (size_t i = 0; i < sizeof ports / sizeof *ports; i++)
        items[count++] = (zmq_pollitem_t){.socket = zsock_resolve (ports[i]), .events = ZMQ_POLLIN};
    for (uint32_t node = 1; node <= transport->nodes_max && count < items_max; node++) {
        if (transport->peers[node].node != 0)
            items[count++] =
                (zmq_pollitem_t){.socket = zsock_resolve (transport->peers[node].data.monitor), .events = ZMQ_POLLIN};
    }
    return count;
}

/* ---- events */

static void watch_peer (struct transport *transport, struct peer *peer)
{
    bool up, seen = false;
    /* Two changes at a time at most, so that a flapping link cannot fill the queue. What changes nothing (a handshake that
     * failed once more) is read on: who stops in the middle hears of nothing more from this monitor. */
    for (int changes = 0; changes < 2 && transport_link_next (&peer->data, &up); seen = true) {
        changes += up || peer->up;
        if (up)
            set_link (transport, peer, false); /* what went into the connection before it may be lost */
        set_link (transport, peer, up);
    }
    if (seen) {
        /* Makes the socket take notice of the new or dead connection now, not a millisecond later. */
        int ready;
        size_t size = sizeof ready;
        zmq_getsockopt (zsock_resolve (peer->data.socket), ZMQ_EVENTS, &ready, &size);
    }
}

bool transport_event_waiting (const struct transport *transport)
{
    return transport->events_count > 0 || transport->lost;
}

bool transport_next_event (struct transport *transport, struct transport_event *event)
{
    if (transport->events_count == 0) {
        transport->lost = false;
        strangers_watch (&transport->at_data);
        strangers_watch (&transport->at_gossip);
        for (uint32_t node = 1; node <= transport->nodes_max; node++) {
            struct peer *peer = &transport->peers[node];
            if (peer->node == 0)
                continue;
            if (peer->lost) {
                peer->lost = false;
                add_event (transport, TRANSPORT_LOST, node);
            }
            watch_peer (transport, peer);
        }
    }
    if (transport->events_count == 0)
        return false;
    *event = transport->events[transport->events_first];
    transport->events_first = (transport->events_first + 1) % TRANSPORT_EVENTS_MAX;
    transport->events_count--;
    return true;
}

void transport_tick (struct transport *transport)
{
    bool up;
    for (uint32_t node = 1; node <= transport->nodes_max; node++) {
        struct peer *peer = &transport->peers[node];
        while (transport_link_next (&peer->gossip, &up) || transport_link_next (&peer->bulk, &up))
            continue;
        transport_link_tick (transport, peer, &peer->data);
        transport_link_tick (transport, peer, &peer->bulk);
        transport_link_tick (transport, peer, &peer->gossip);
    }
    strangers_watch (&transport->at_data);
    strangers_watch (&transport->at_gossip);
    transport->answers_next = 1;
}

bool transport_link_up (const struct transport *transport, uint32_t node)
{
    const struct peer *peer = find_peer (transport, node);
    return peer != NULL && peer->up;
}

/* ---- receiving */

/* Of one that was up before its key was forbidden, no. */
static bool key_counts (const struct transport *transport, zmq_msg_t *frame)
{
    uint32_t node = transport_sender (frame);
    if (node == 0 || node > TRANSPORT_PEERS_MAX || !transport->keys[node].said)
        return true;
    const struct peer_keys *known = &transport->keys[node];
    const char *user = zmq_msg_gets (frame, "User-Id");
    for (size_t i = 0; i < known->count; i++) {
        if (strcmp (known->names[i], user) == 0)
            return true;
    }
    return false;
}

int transport_take (struct transport *transport, struct strangers *port, zmq_msg_t *frame, zmq_msg_t *from)
{
    void *raw = zsock_resolve (port->socket);
    if (safe_socket_receive (raw, frame, ZMQ_DONTWAIT) < 0)
        return -1;
    uint64_t connection = strangers_connection (frame);
    if (from != NULL && zmq_msg_copy (from, frame) != 0)
        return -1;
    int parts = 1;
    while (zmq_msg_more (frame)) {
        if (safe_socket_receive (raw, frame, 0) < 0)
            return 0;
        parts++;
    }
    int fd = zmq_msg_get (frame, ZMQ_SRCFD);
    strangers_heard (port, connection, fd);
    if (transport->curve && !key_counts (transport, frame)) {
        safe_socket_cut (fd, port->port);
        return 0;
    }
    return parts == 2; /* the identity and one frame */
}

uint32_t transport_sender (zmq_msg_t *frame)
{
    const char *user = zmq_msg_gets (frame, "User-Id");
    return user == NULL ? 0 : (uint32_t) strtoul (user, NULL, 10);
}

enum status transport_receive (struct transport *transport, struct peer_frame *frame)
{
    int taken = transport_take (transport, &transport->at_data, &transport->frame, NULL);
    if (taken < 0)
        return STATUS_NOT_FOUND;
    struct bytes in = bytes_of (zmq_msg_data (&transport->frame), zmq_msg_size (&transport->frame));
    transport->stats.frames_received++;
    transport->stats.bytes_received += in.len;
    arena_reset (&transport->arena);
    enum status status = taken == 0 ? STATUS_INVALID_ARGUMENT
                                    : codec_decode (&peer_frame_type, in, CODEC_STRICT, &transport->arena, frame, NULL);
    if (status == STATUS_OK &&
        (!id_equal (&frame->cluster, &transport->sender.cluster) || frame->from == transport->sender.node))
        status = STATUS_INVALID_ARGUMENT;
    if (status == STATUS_OK && transport->curve && transport_sender (&transport->frame) != frame->from)
        status = STATUS_INVALID_ARGUMENT;
    if (status != STATUS_OK) {
        transport->stats.frames_refused++;
        return STATUS_INVALID_ARGUMENT;
    }
    return STATUS_OK;
}

/* ---- sending */

uint8_t *transport_reserve (
    struct transport *transport, uint32_t node, enum transport_lane lane, enum transport_section section, size_t size)
{
    maitre_assert (size <= TRANSPORT_ITEM_BYTES_MAX && section < TRANSPORT_SECTIONS);
    struct peer *peer = find_peer (transport, node);
    transport->reserved = NULL;
    if (peer == NULL || !peer->up)
        return NULL;
    struct outbox *outbox = lane == TRANSPORT_NOW ? &peer->now : lane == TRANSPORT_AFTER ? &peer->after : &peer->chunks;
    uint8_t *room = outbox_reserve (outbox, section, size);
    if (room == NULL)
        transport->stats.items_refused++;
    else
        transport->reserved = outbox;
    return room;
}

void transport_commit (struct transport *transport, size_t len)
{
    maitre_assert (transport->reserved != NULL);
    outbox_commit (transport->reserved, len);
    transport->reserved = NULL;
}

void transport_seal (struct transport *transport)
{
    maitre_assert (!transport->sealed);
    transport->sealed = true;
    for (uint32_t node = 1; node <= transport->nodes_max; node++) {
        struct peer *peer = &transport->peers[node];
        maitre_assert (outbox_empty (&peer->sealed));
        struct outbox swap = peer->sealed;
        peer->sealed = peer->after;
        peer->after = swap;
    }
}

void transport_release (struct transport *transport)
{
    maitre_assert (transport->sealed);
    transport->sealed = false;
    for (uint32_t node = 1; node <= transport->nodes_max; node++) {
        struct peer *peer = &transport->peers[node];
        outbox_append (&peer->now, &peer->sealed);
        if (!outbox_empty (&peer->sealed)) {
            transport->stats.frames_dropped++;
            peer->lost = transport->lost = true;
            outbox_clear (&peer->sealed);
        }
    }
}

/* Sends the first frame of an outbox; false when the peer does not take it now. */
static bool send_frame (
    struct transport *transport, zsock_t *socket, const struct outbox *outbox, const struct outbox_sender *sender)
{
    zmq_msg_t message;
    size_t size = outbox_frame_size (outbox, sender);
    if (failpoint (FAILPOINT_SEND_FRAME_BEFORE))
        return false;
    if (zmq_msg_init_size (&message, size) != 0)
        return false;
    outbox_frame_write (outbox, sender, zmq_msg_data (&message));
    int sent;
    do
        sent = zmq_msg_send (&message, zsock_resolve (socket), ZMQ_DONTWAIT);
    while (sent < 0 && zmq_errno () == EINTR);
    if (sent < 0) {
        zmq_msg_close (&message);
        return false;
    }
    failpoint_pass (FAILPOINT_SEND_FRAME_AFTER);
    transport->stats.frames_sent++;
    transport->stats.bytes_sent += size;
    return true;
}

static void flush_bulk (struct transport *transport, struct peer *peer)
{
    if (outbox_empty (&peer->chunks))
        return;
    if (peer->bulk.socket == NULL &&
        transport_link_open (transport, peer, &peer->bulk, peer->peer_at, BULK_QUEUE_MAX) != STATUS_OK)
        return;
    /* What does not fit now waits: chunks have a window of their own, so the queue stays short. */
    while (
        !outbox_empty (&peer->chunks) && send_frame (transport, peer->bulk.socket, &peer->chunks, &transport->sender))
        outbox_pop (&peer->chunks);
}

void transport_flush (struct transport *transport)
{
    for (uint32_t node = 1; node <= transport->nodes_max; node++) {
        struct peer *peer = &transport->peers[node];
        if (peer->node == 0 || !peer->up)
            continue;
        struct outbox_sender sender = transport->sender;
        if (!outbox_empty (&peer->now))
            recall_say (&peer->recall, transport->recalls, transport->turn, &sender);
        while (!outbox_empty (&peer->now)) {
            if (!send_frame (transport, peer->data.socket, &peer->now, &sender)) {
                transport->stats.frames_dropped++;
                if (outbox_frame_count (&peer->now, TRANSPORT_CALLS) > 0 ||
                    outbox_frame_count (&peer->now, TRANSPORT_REPLIES) > 0)
                    peer->lost = transport->lost = true;
            }
            outbox_pop (&peer->now);
        }
        flush_bulk (transport, peer);
    }
}

void transport_own_turn (struct transport *transport, uint64_t turn, bool recalls)
{
    transport->turn = turn;
    transport->recalls = recalls;
}

struct recall *transport_recall (struct transport *transport, uint32_t node)
{
    struct peer *peer = find_peer (transport, node);
    return peer == NULL ? NULL : &peer->recall;
}

void transport_stats (const struct transport *transport, struct transport_stats *stats)
{
    *stats = transport->stats;
    stats->strangers_cut = transport->at_data.cut + transport->at_gossip.cut;
}
