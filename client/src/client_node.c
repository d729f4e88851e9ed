/* One DEALER per node, and a monitor that says when its connection came and went: a broken connection is noticed within
 * a millisecond, an attempt's timeout is only the fallback.
 *
 * Nothing is sent where no handshake succeeded, LINGER is 0 to the end, and a broken connection's socket is closed with
 * it: nothing is queued for a node that is not there, nothing outlives its call. ZMQ_IMMEDIATE would do the same, but
 * libzmq 4.3.4 looks every hundredth time that it is asked for a frame whether the connection broke, and where that is
 * in the middle of a message it ends the process at an assertion (fq.cpp: !_more).
 */
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

#include "client/src/client.h"
#include "schemas/runtime/packed.h"

#define LINGER_US 2000
#define BUSY_CALLS_MIN 16
#define BUSY_RECENT_US 20000
#define RENEW_MS 10        /* as ZeroMQ's own pause: a node that closes every connection is not asked all the time */
#define RENEW_AGAIN_MS 200 /* as its longest one */

/* libzmq 4.3 ends the program (session_base.cpp, its issue 3442) when a connection breaks in the very moment in which
 * its socket is closed with a half of a message gone. So a handle that is destroyed lets its connections finish what
 * they send, for so long: then nothing is half gone. What remains, and cannot be helped from here, is a node that has
 * read nothing for all that time and dies in the microseconds in which it ends. A connection that broke by itself has
 * nothing half gone when its socket is closed. */
#define FINISH_MS 1000

#define NODE_EVENTS (ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_DISCONNECTED)

/* Where a port hangs up all the time, its news add up while the program does other things. At so many, and ZeroMQ's own
 * 1000, its IO thread waits: the connections of this handle rest until the program comes back to it, and are renewed
 * then. */
#define NODE_EVENTS_MAX 1

static bool set_int (void *socket, int option, int value)
{
    return zmq_setsockopt (socket, option, &value, sizeof value) == 0;
}

static bool set_options (struct maitre *client, struct client_node *node)
{
    void *socket = node->socket;
    int64_t reply_max = CLIENT_REPLY_MAX;
    int queue_max = (int) (client->outstanding_max + CLIENT_OWN_CALLS) * 2;
    bool fine = set_int (socket, ZMQ_LINGER, 0) && set_int (socket, ZMQ_RECONNECT_IVL, RENEW_MS) &&
                set_int (socket, ZMQ_RECONNECT_IVL_MAX, 200) && set_int (socket, ZMQ_CONNECT_TIMEOUT, 1000) &&
                set_int (socket, ZMQ_HANDSHAKE_IVL, 3000) && set_int (socket, ZMQ_HEARTBEAT_IVL, 1000) &&
                set_int (socket, ZMQ_HEARTBEAT_TIMEOUT, 2000) && set_int (socket, ZMQ_SNDHWM, queue_max) &&
                set_int (socket, ZMQ_RCVHWM, queue_max) && set_int (socket, ZMQ_IPV6, 1) &&
                zmq_setsockopt (socket, ZMQ_MAXMSGSIZE, &reply_max, sizeof reply_max) == 0;
    if (!fine || node->key[0] == '\0' || client->client_public[0] == '\0')
        return fine;
    return zmq_setsockopt (socket, ZMQ_CURVE_SERVERKEY, node->key, CLIENT_KEY_LEN + 1) == 0 &&
           zmq_setsockopt (socket, ZMQ_CURVE_PUBLICKEY, client->client_public, CLIENT_KEY_LEN + 1) == 0 &&
           zmq_setsockopt (socket, ZMQ_CURVE_SECRETKEY, client->client_secret, CLIENT_KEY_LEN + 1) == 0;
}

/* A signal that comes in the middle of either is no reason to fail. */
static bool watch_connections (void *socket, const char *monitor)
{
    int rc;
    do
        rc = zmq_socket_monitor (socket, monitor, NODE_EVENTS);
    while (rc != 0 && errno == EINTR);
    return rc == 0;
}

static bool connect_to (void *socket, const char *endpoint)
{
    int rc;
    do
        rc = zmq_connect (socket, endpoint);
    while (rc != 0 && errno == EINTR);
    return rc == 0;
}

enum status client_node_open (struct maitre *client, struct client_node *node)
{
    char monitor[48];
    snprintf (monitor, sizeof monitor, "inproc://monitor-%" PRIu64, ++client->monitors);
    node->socket = zmq_socket (client->context, ZMQ_DEALER);
    node->monitor = zmq_socket (client->context, ZMQ_PAIR);
    node->missed_us = node->missed_us != 0 ? node->missed_us : client_now_us ();
    if (node->socket == NULL || node->monitor == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    if (!set_options (client, node) || !set_int (node->monitor, ZMQ_LINGER, 0) ||
        !set_int (node->monitor, ZMQ_RCVHWM, NODE_EVENTS_MAX))
        return STATUS_INVALID_ARGUMENT;
    if (!watch_connections (node->socket, monitor) || !connect_to (node->monitor, monitor))
        return STATUS_RESOURCE_EXHAUSTED;
    const char *endpoint = client_resolve_begin (node) ? node->name.endpoint : node->endpoint;
    return endpoint[0] == '\0' || connect_to (node->socket, endpoint) ? STATUS_OK : STATUS_INVALID_ARGUMENT;
}

static bool more_follow (zmq_msg_t *frame)
{
    return zmq_msg_more (frame) != 0;
}

/* The edge that told of a frame may be swallowed when a signal comes: only EAGAIN means that there is none. */
static int receive_frame (void *socket, zmq_msg_t *frame)
{
    int rc;
    do
        rc = zmq_msg_recv (frame, socket, ZMQ_DONTWAIT);
    while (rc < 0 && errno == EINTR);
    return rc;
}

/* A monitor message is two frames: 16 bits of event and 32 of value in the machine's order, then the endpoint. */
static bool next_event (struct client_node *node, uint16_t *event)
{
    zmq_msg_t frame;
    zmq_msg_init (&frame);
    bool got = receive_frame (node->monitor, &frame) >= 0;
    *event = 0;
    if (got && zmq_msg_size (&frame) >= sizeof *event)
        memcpy (event, zmq_msg_data (&frame), sizeof *event);
    while (got && more_follow (&frame) && receive_frame (node->monitor, &frame) >= 0)
        continue;
    zmq_msg_close (&frame);
    return got;
}

void client_node_finish (struct client_node *node)
{
    if (node->up)
        set_int (node->socket, ZMQ_LINGER, FINISH_MS);
}

void client_node_close (struct client_node *node)
{
    free (node->held);
    node->held = NULL;
    node->held_count = 0;
    node->held_bytes = 0;
    /* In this order: an event that finds nobody to take it, or no room, blocks ZeroMQ's IO thread, and with it the
     * connections to all nodes; while it waits, the monitor cannot be stopped. */
    uint16_t event;
    while (node->monitor != NULL && next_event (node, &event))
        continue;
    if (node->socket != NULL)
        zmq_socket_monitor (node->socket, NULL, 0);
    if (node->monitor != NULL)
        zmq_close (node->monitor);
    if (node->socket != NULL)
        zmq_close (node->socket);
    node->monitor = node->socket = NULL;
    node->up = false;
}

static void close_until (struct maitre *client, struct client_node *node, uint64_t renew_us)
{
    client_loop_unwatch (client, node);
    client_node_close (node);
    node->renew_us = renew_us;
}

void client_node_keys (struct maitre *client, struct client_node *node, struct bytes key, struct bytes next)
{
    char other[sizeof node->other_key];
    if (key.len != CLIENT_KEY_LEN || (next.len != 0 && next.len != CLIENT_KEY_LEN))
        return;
    bool same = bytes_equal (key, bytes_text (node->key));
    client_text (other, sizeof other, same || next.len > 0 ? next : bytes_text (node->key));
    client->news |= !same || strcmp (other, node->other_key) != 0;
    client_text (node->key, sizeof node->key, key);
    memcpy (node->other_key, other, sizeof other);
}

/* One that refuses a key may have another by now, or not yet. */
static void try_other_key (struct client_node *node)
{
    char refused[sizeof node->key];
    if (node->other_key[0] == '\0')
        return;
    memcpy (refused, node->key, sizeof refused);
    memcpy (node->key, node->other_key, sizeof refused);
    memcpy (node->other_key, refused, sizeof refused);
}

void client_node_move (struct maitre *client, struct client_node *node, struct bytes endpoint, uint64_t now_us)
{
    char before[sizeof node->endpoint];
    maitre_assert (!node->up);
    memcpy (before, node->endpoint, sizeof before);
    client_text (node->endpoint, sizeof node->endpoint, endpoint);
    memcpy (node->other, before, sizeof before);
    node->missed_us = now_us;
    client->news = true;
    client_resolve_close (node);
    close_until (client, node, now_us);
}

void client_node_reconnect (struct maitre *client, struct client_node *node, uint64_t now_us)
{
    maitre_assert (!node->up);
    close_until (client, node, now_us);
}

void client_node_leave (struct maitre *client, struct client_node *node)
{
    maitre_assert (!node->up);
    close_until (client, node, UINT64_MAX);
}

void client_node_renew (struct maitre *client, struct client_node *node, uint64_t now_us)
{
    maitre_assert (node->socket == NULL && !node->up);
    node->renew_us = 0;
    if (client_node_open (client, node) == STATUS_OK && client_loop_watch (client, node) == STATUS_OK)
        return;
    close_until (client, node, now_us + RENEW_AGAIN_MS * 1000); /* no memory or descriptors */
}

bool client_node_readable (struct client_node *node)
{
    int events = 0, rc;
    size_t size = sizeof events;
    do
        rc = zmq_getsockopt (node->socket, ZMQ_EVENTS, &events, &size);
    while (rc != 0 && errno == EINTR);
    return rc == 0 && (events & ZMQ_POLLIN) != 0;
}

/* The header of this attempt: what is left of the deadline, and a call number that tells the attempts apart. */
static struct request_header header_of (const struct call *call, uint64_t now_us)
{
    uint64_t left_ms = call->deadline_us > now_us ? (call->deadline_us - now_us + 999) / 1000 : 1;
    return (struct request_header){
        .protocol = 1,
        .call = (client_call_number (call) << 8) | (call->attempts & 0xff),
        .method = bytes_text (call->name),
        .has_request_id = call->has_request_id,
        .request_id = call->request_id,
        .has_remaining_ms = true,
        .remaining_ms = left_ms > CLIENT_DEADLINE_MS_MAX ? CLIENT_DEADLINE_MS_MAX : left_ms,
        .has_token = call->token != NULL,
        .token = call->token != NULL ? bytes_of (call->token->text, call->token->len) : bytes_of (NULL, 0),
        .has_traceparent = call->traceparent[0] != '\0',
        .traceparent = bytes_text (call->traceparent),
        .has_address = call->address[0] != '\0',
        .address = bytes_text (call->address),
        .has_many = true,
        .many = true,
        .has_packed = true,
        .packed = true,
    };
}

static bool try_frame (struct client_node *node, struct bytes frame, bool more)
{
    int rc;
    do
        rc = zmq_send (node->socket, frame.data, frame.len, ZMQ_DONTWAIT | (more ? ZMQ_SNDMORE : 0));
    while (rc < 0 && errno == EINTR);
    return rc >= 0;
}

/* ZeroMQ looks at what its IO thread reported only now and then, so a fresh connection may look closed: look again. */
static bool send_frame (struct client_node *node, struct bytes frame, bool more)
{
    int events;
    size_t size = sizeof events;
    node->ready = true;
    return try_frame (node, frame, more) ||
           (errno == EAGAIN && zmq_getsockopt (node->socket, ZMQ_EVENTS, &events, &size) == 0 &&
               (events & ZMQ_POLLOUT) != 0 && try_frame (node, frame, more));
}

/* A message that fails in its middle is ended, or the next call would become a part of it. */
static bool send_pair (struct client_node *node, struct bytes header, struct bytes body, bool first, bool last)
{
    bool begun = send_frame (node, header, true), sent = begun && send_frame (node, body, !last);
    if (!sent && (begun || !first))
        (void) try_frame (node, BYTES_LITERAL (""), false);
    return sent;
}

/* The calls of a message that is lost go out again when the monitor reports the broken connection, or their attempts time out. */
static bool send_message (struct client_node *node)
{
    struct bytes rest = bytes_of (node->held, node->held_bytes), header, body;
    bool sent = true;
    node->held_count = 0;
    node->held_bytes = 0;
    if (node->packed && rest.len > 0)
        return send_frame (node, rest, false);
    for (bool first = true; sent && packed_take (&rest, &header, &body); first = false)
        sent = send_pair (node, header, body, first, rest.len == 0);
    return sent;
}

/* Whether many recent calls are in flight, compared with those in open messages. Their replies will start more calls. */
static bool is_busy (const struct maitre *client, uint32_t held, uint64_t now_us)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < client->node_count; i++)
        for (const struct call *call = client->nodes[i].calls; /* the newest first */
             call != NULL && call->wait_us == 0 && now_us <= call->started_us + BUSY_RECENT_US; call = call->next)
            if (++count >= BUSY_CALLS_MIN && 2 * count > 3 * held)
                return true;
    return false;
}

/* A message costs both sides more than several calls do, so under load it is worth waiting for fuller ones. They leave
 * together, so that the nodes' messages to each other, and their syncs, serve all of them. */
void client_nodes_flush (struct maitre *client, uint64_t now_us)
{
    uint32_t held = 0;
    bool is_due = false;
    for (const struct client_node *node = client->nodes; node < client->nodes + client->node_count; node++) {
        held += node->held_count;
        is_due = is_due || (node->held_count > 0 && now_us >= node->held_until_us);
    }
    if (held == 0 || (!is_due && is_busy (client, held, now_us)))
        return;
    for (uint32_t i = 0; i < client->node_count; i++)
        send_message (&client->nodes[i]);
}

static bool send_request (struct maitre *client, struct client_node *node, const struct request_header *fields,
    struct bytes body, uint64_t now_us)
{
    uint8_t buffer[REQUEST_HEADER_ENCODED_MAX];
    struct bytes header = {.data = buffer};
    enum status status = codec_encode (&request_header_type, fields, buffer, sizeof buffer, &header.len);
    maitre_assert (status == STATUS_OK);
    size_t bytes = header.len + body.len + PACKED_OVERHEAD_MAX;
    if (node->held_count == PACKED_CALLS_MAX || node->held_bytes + bytes > CLIENT_MESSAGE_BYTES)
        send_message (node);
    if (node->held == NULL && node->many)
        node->held = malloc (CLIENT_MESSAGE_BYTES);
    if (node->held == NULL || bytes > CLIENT_MESSAGE_BYTES)
        return send_pair (node, header, body, true, true);
    node->held_bytes += packed_put (node->held + node->held_bytes, header, body);
    if (node->held_count++ == 0)
        node->held_until_us = now_us + LINGER_US;
    return (client->gathering && node->many) || send_message (node);
}

static struct bytes frame_bytes (zmq_msg_t *frame)
{
    return bytes_of (zmq_msg_data (frame), zmq_msg_size (frame));
}

enum status client_node_send (struct maitre *client, struct client_node *node, struct call *call, uint64_t now_us)
{
    struct request_header header = header_of (call, now_us);
    enum status status =
        send_request (client, node, &header, frame_bytes (&call->body), now_us) ? STATUS_OK : STATUS_UNAVAILABLE;
    if (status == STATUS_OK && !call->write && call->method != NULL && call->method->class != METHOD_LOCAL)
        call->open[call->attempts % CLIENT_OPEN_ATTEMPTS] =
            (struct open_attempt){(uint32_t) (node - client->nodes) + 1, (uint8_t) call->attempts};
    return status;
}

static void cancel_attempt (struct maitre *client, struct client_node *node, uint64_t attempt, uint64_t now_us)
{
    struct request_header header = {.protocol = 1,
        .call = attempt,
        .method = BYTES_LITERAL ("health.Check"),
        .has_remaining_ms = true,
        .has_many = true,
        .many = true,
        .has_packed = true,
        .packed = true};
    static const uint8_t empty_map[] = {0xa0};
    if (client_alive (client) && node->up)
        (void) send_request (client, node, &header, bytes_of (empty_map, sizeof empty_map), now_us);
}

void client_node_cancel (struct maitre *client, struct call *call, uint64_t now_us)
{
    for (struct open_attempt *open = call->open; open < call->open + CLIENT_OPEN_ATTEMPTS; open++) {
        if (open->node != 0 && now_us < call->deadline_us)
            cancel_attempt (
                client, &client->nodes[open->node - 1], client_call_number (call) << 8 | open->number, now_us);
        open->node = 0;
    }
}

/* The next two frames of a message: how many there were, and whether more follow. */
static int receive_pair (struct client_node *node, zmq_msg_t *header, zmq_msg_t *body, bool *more)
{
    *more = false;
    if (receive_frame (node->socket, header) < 0)
        return 0;
    if (!more_follow (header) || receive_frame (node->socket, body) < 0)
        return 1;
    *more = more_follow (body);
    return 2;
}

static void receive_packed (struct maitre *client, struct client_node *node, struct bytes rest, uint64_t now_us)
{
    struct bytes header, body;
    for (bool good = true; good && packed_take (&rest, &header, &body);) {
        node->doubted = false;
        good = client_answer (client, node, header, body, rest.len > 0, now_us);
    }
}

/* The replies of one message, dropped from the first that is none. False when there is no message now. */
static bool receive_message (struct maitre *client, struct client_node *node, uint64_t now_us)
{
    zmq_msg_t header, body;
    bool more = true, good = true, any = false;
    while (more) {
        zmq_msg_init (&header);
        zmq_msg_init (&body);
        int frames = receive_pair (node, &header, &body, &more);
        if (frames == 1 && !any)
            receive_packed (client, node, frame_bytes (&header), now_us);
        any = any || frames > 0;
        if (frames == 2 && good) {
            node->doubted = false;
            good = client_answer (client, node, frame_bytes (&header), frame_bytes (&body), more, now_us);
        }
        zmq_msg_close (&header);
        zmq_msg_close (&body);
    }
    return any;
}

bool client_node_receive (struct maitre *client, struct client_node *node, uint32_t max, uint64_t now_us)
{
    for (uint32_t i = 0; i < max; i++) {
        if (!receive_message (client, node, now_us))
            return false;
    }
    return true;
}

void client_node_listen (struct maitre *client, struct client_node *node, uint64_t now_us)
{
    uint16_t event;
    bool refused = false; /* the last connection ended before it was up */
    while (next_event (node, &event)) {
        if (event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED) {
            refused = false;
            node->up = true;
            node->missed_us = 0;
            node->doubted = false;
            client_retry_waiting (client, now_us);
        } else if (event == ZMQ_EVENT_DISCONNECTED && node->up) {
            send_message (node); /* what is open belongs to the connection that is gone */
            /* What had arrived before the break still counts; what its callbacks start goes elsewhere. */
            node->up = false;
            while (client_node_receive (client, node, UINT32_MAX, now_us))
                continue;
            node->many = node->packed = false;
            close_until (client, node, node->gone ? UINT64_MAX : now_us + RENEW_MS * 1000);
            node->missed_us = now_us;
            client_retry_lost (client, node, now_us);
        } else if (event == ZMQ_EVENT_DISCONNECTED) {
            refused = true;
        }
    }
    /* ZeroMQ tries again by itself, but never after what it calls a violation of the protocol: a stranger on the port,
     * a node without its keys, or one whose list does not have the client's key yet. */
    if (refused && node->renew_us == 0) {
        try_other_key (node);
        close_until (client, node, now_us + RENEW_AGAIN_MS * 1000);
    }
}
