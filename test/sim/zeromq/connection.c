/* What TCP and ZeroMQ's own thread do: dialling, handshakes, delivery, heartbeats and hanging up. */
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "test/sim/zeromq/model.h"

#define LATENCY_US 100
#define RETRANSMIT_US (20 * SIM_MS)
#define UNSENT_US 50 /* for so long, a message has not reached the kernel */
#define ZAP_ENDPOINT "inproc://zeromq.zap.01"

struct network network = {.buffer_bytes = 256 * 1024};

static struct pipe **accepted; /* by the number in their identity */
static size_t accepted_count, accepted_size;

static const struct os_process *process_of (const struct pipe *pipe)
{
    return pipe->socket->descriptor.process;
}

static const struct network_path *path_from (const struct pipe *pipe)
{
    return &network.paths[process_of (pipe)->machine][process_of (pipe->peer)->machine];
}

static bool is_passable (uint32_t from, uint32_t to)
{
    const struct network_path *path = &network.paths[from][to];
    return !path->cut && path->loss_one_in != 1 && !os.machines[from].off && !os.machines[to].off;
}

static bool reaches_peer (const struct pipe *pipe)
{
    return is_passable (process_of (pipe)->machine, process_of (pipe->peer)->machine) &&
           !process_of (pipe->peer)->paused;
}

static uint64_t arrival_us (const struct pipe *pipe)
{
    const struct network_path *path = path_from (pipe);
    return simulation.now_us + LATENCY_US + path->delay_us + sim_below (LATENCY_US + path->jitter_us) +
           (sim_chance (path->loss_one_in) ? sim_between (SIM_MS, 200 * SIM_MS) : 0);
}

/* ---- the end of a connection */

static void deliver (void *argument, uint64_t tag);

static void deliver_at (struct pipe *pipe, uint64_t time_us)
{
    if (!pipe->delivering)
        os_at (time_us, deliver, pipe, 0);
    pipe->delivering = true;
}

/* What the kernel has taken is still delivered, unless the machine is off. */
static void tcp_close (struct os_descriptor *descriptor)
{
    struct pipe *pipe = (struct pipe *) descriptor;
    struct queue kept = {0};
    bool lingers = pipe->socket->options[ZMQ_LINGER] != 0 && !descriptor->process->ended;
    bool sends = !os.machines[descriptor->process->machine].off && reaches_peer (pipe);
    while (sends && pipe->outgoing.first != NULL &&
           (lingers || pipe->outgoing.first->sent_us + UNSENT_US <= simulation.now_us))
        queue_push (&kept, queue_pop (&pipe->outgoing));
    queue_clear (&pipe->outgoing);
    pipe->outgoing = kept;
    pipe->state = PIPE_CLOSED;
    deliver_at (pipe, arrival_us (pipe));
}

static const struct os_descriptor_type tcp_type = {.close = tcp_close};

void connection_close (struct pipe *pipe)
{
    if (pipe->state != PIPE_CLOSED && pipe->descriptor.type != NULL)
        os_descriptor_close (&pipe->descriptor);
    pipe->state = PIPE_CLOSED;
}

static void dial_again (struct socket *socket, int64_t after_ms)
{
    int64_t first_ms = socket->options[ZMQ_RECONNECT_IVL], most_ms = socket->options[ZMQ_RECONNECT_IVL_MAX];
    socket->backoff_ms = (int64_t) sim_max (first_ms, sim_min (2 * socket->backoff_ms, most_ms));
    connection_dial (socket, (after_ms + socket->backoff_ms) * SIM_MS + sim_below (first_ms * SIM_MS));
}

static void lose (struct pipe *pipe)
{
    if (pipe->state == PIPE_CLOSED)
        return;
    connection_close (pipe);
    socket_report (pipe->socket, ZMQ_EVENT_DISCONNECTED, pipe->descriptor.fd);
    if (pipe->socket->connection == pipe)
        dial_again (pipe->socket, 0);
}

void network_reset (uint32_t a, uint32_t b)
{
    for (size_t i = 0; i < accepted_count; i++) {
        struct pipe *pipe = accepted[i];
        uint32_t here = process_of (pipe)->machine, there = process_of (pipe->peer)->machine;
        if ((here == a && there == b) || (here == b && there == a)) {
            lose (pipe);
            lose (pipe->peer);
        }
    }
}

/* ---- messages */

static bool is_too_large (const struct pipe *receiver, const struct message *message)
{
    for (const struct frame *frame = message->first; frame != NULL; frame = frame->next)
        if (frame->len > (uint64_t) receiver->socket->options[ZMQ_MAXMSGSIZE])
            return true;
    return false;
}

static void deliver (void *argument, uint64_t tag UNUSED)
{
    struct pipe *pipe = argument, *peer = pipe->peer;
    size_t limit = (size_t) peer->socket->options[ZMQ_RCVHWM];
    pipe->delivering = false;
    while (peer->state != PIPE_CLOSED && (pipe->outgoing.first != NULL || pipe->state == PIPE_CLOSED)) {
        const struct message *next = pipe->outgoing.first;
        if (next != NULL && next->due_us > simulation.now_us) {
            deliver_at (pipe, next->due_us);
            return;
        }
        if (!reaches_peer (pipe) || (limit != 0 && peer->incoming.count >= limit)) {
            deliver_at (
                pipe, simulation.now_us + sim_between (1, reaches_peer (pipe) ? 2 * SIM_MS : 2 * RETRANSMIT_US));
            return;
        }
        peer->heard_us = simulation.now_us;
        if (next == NULL || is_too_large (peer, next))
            lose (peer);
        else
            pipe_arrive (peer, queue_pop (&pipe->outgoing));
    }
    queue_clear (&pipe->outgoing);
}

static void enqueue (struct pipe *pipe, struct message *message)
{
    if (pipe->state == PIPE_CLOSED) {
        message_free (message);
        return;
    }
    message->sent_us = simulation.now_us;
    message->due_us = arrival_us (pipe);
    queue_push (&pipe->outgoing, message);
    deliver_at (pipe, message->due_us);
}

static void enqueue_late (void *pipe, uint64_t message)
{
    enqueue (pipe, (struct message *) (uintptr_t) message);
}

void connection_send (struct pipe *pipe, struct message *message)
{
    simulation.hash = simulation.hash * 31 + message->bytes + simulation.now_us;
    if (sim_chance (path_from (pipe)->duplicate_one_in))
        os_at (simulation.now_us + sim_below (20 * SIM_MS), enqueue_late, pipe, (uintptr_t) message_copy (message));
    if (sim_chance (path_from (pipe)->straggler_one_in))
        os_at (simulation.now_us + sim_below (2 * SIM_SECOND), enqueue_late, pipe, (uintptr_t) message);
    else
        enqueue (pipe, message);
}

static void heartbeat (void *argument, uint64_t tag UNUSED)
{
    struct pipe *pipe = argument;
    const int64_t *options = pipe->socket->options;
    if (pipe->state == PIPE_CLOSED || options[ZMQ_HEARTBEAT_IVL] == 0)
        return;
    if (process_of (pipe)->paused || (reaches_peer (pipe) && reaches_peer (pipe->peer)))
        pipe->heard_us = simulation.now_us;
    if (simulation.now_us > pipe->heard_us + (options[ZMQ_HEARTBEAT_TIMEOUT] + 1) * SIM_MS)
        lose (pipe);
    os_at (simulation.now_us + options[ZMQ_HEARTBEAT_IVL] * SIM_MS, heartbeat, pipe, 0);
}

/* ---- the beginning of a connection */

static void establish (struct pipe *server)
{
    struct pipe *ends[] = {server, server->peer};
    if (server->state == PIPE_CLOSED || server->peer->state == PIPE_CLOSED)
        return;
    for (size_t i = 0; i < SIM_COUNT (ends); i++) {
        struct socket *socket = ends[i]->socket;
        ends[i]->state = PIPE_OPEN;
        ends[i]->heard_us = simulation.now_us;
        socket_report (socket, ZMQ_EVENT_HANDSHAKE_SUCCEEDED, 0);
        os_descriptor_signal (&socket->descriptor);
        while (socket->backlog.first != NULL)
            enqueue (ends[i], queue_pop (&socket->backlog));
    }
}

/* The frames are the version, the request id, the status, its text and the user (ZeroMQ RFC 27). */
void connection_authenticated (const struct message *zap_reply)
{
    const struct frame *id = zap_reply->first->next, *status = id->next, *user = status->next->next;
    struct pipe *server = accepted[bytes_get_u32 (id->data + 1)], *client = server->peer;
    if (bytes_equal (bytes_of (status->data, status->len), BYTES_LITERAL ("200"))) {
        snprintf (server->user, sizeof server->user, "%.*s", (int) user->len, (const char *) user->data);
        establish (server);
    } else if (client->state != PIPE_CLOSED) {
        lose (server);
        lose (client);
        client->socket->dial_ticket++; /* the library does not try again after a refusal */
    }
}

static void shake_hands (void *argument, uint64_t keys_match)
{
    struct pipe *server = argument;
    struct socket *handler = socket_bound_in (server->socket->context, ZAP_ENDPOINT);
    if (!keys_match || server->state == PIPE_CLOSED) {
        lose (server);
        return;
    }
    if (!server->socket->options[ZMQ_CURVE_SERVER] || handler == NULL) {
        establish (server);
        return;
    }
    const struct bytes frames[] = {BYTES_LITERAL ("1.0"), bytes_of (server->identity, IDENTITY_BYTES),
        bytes_text (server->socket->zap_domain), bytes_text (server->address), {0}, BYTES_LITERAL ("CURVE"),
        bytes_of (server->peer->socket->public_key, KEY_BYTES)};
    struct message *request = message_new ();
    for (size_t i = 0; i < SIM_COUNT (frames); i++)
        message_add (request, frames[i]);
    pipe_arrive (handler->pipes != NULL ? handler->pipes : socket_add_pipe (handler), request);
}

static void accept_from (struct socket *listener, struct socket *dialler)
{
    struct pipe *ends[] = {socket_add_pipe (listener), socket_add_pipe (dialler)};
    for (size_t i = 0; i < SIM_COUNT (ends); i++) {
        ends[i]->peer = ends[1 - i];
        ends[i]->heard_us = simulation.now_us;
        os_descriptor_add (ends[i]->socket->descriptor.process, &ends[i]->descriptor, &tcp_type);
        snprintf (ends[i]->address, sizeof ends[i]->address, OS_ADDRESS, process_of (ends[1 - i])->machine);
        os_at (simulation.now_us, heartbeat, ends[i], 0);
    }
    bytes_put_u32 (ends[0]->identity + 1, (uint32_t) accepted_count);
    os_grow (&accepted, &accepted_size, accepted_count, sizeof *accepted);
    accepted[accepted_count++] = ends[0];
    dialler->connection = ends[1];
    dialler->backoff_ms = 0;
    socket_report (listener, ZMQ_EVENT_ACCEPTED, ends[0]->descriptor.fd);
    os_at (
        arrival_us (ends[1]), shake_hands, ends[0], memcmp (listener->public_key, dialler->server_key, KEY_BYTES) == 0);
}

bool connection_parse (const char *endpoint, uint32_t *machine, uint16_t *port)
{
    const char *colon = strrchr (endpoint, ':');
    if (strncmp (endpoint, "tcp://", strlen ("tcp://")) != 0 || colon < endpoint + strlen ("tcp://"))
        return false;
    *machine = os_machine_at (endpoint + strlen ("tcp://"));
    *port = (uint16_t) strtoul (colon + 1, NULL, 10);
    return true;
}

static void dial (void *argument, uint64_t ticket)
{
    struct socket *socket = argument;
    uint32_t from = socket->descriptor.process->machine, to;
    uint16_t port;
    if (ticket != socket->dial_ticket || !connection_parse (socket->dialled, &to, &port))
        return;
    struct socket *listener = socket_listening_at (to, port);
    if (to != OS_MACHINES && !(is_passable (from, to) && is_passable (to, from)))
        dial_again (socket, socket->options[ZMQ_CONNECT_TIMEOUT]);
    else if (listener == NULL || listener->descriptor.process->paused || socket->descriptor.process->paused)
        dial_again (socket, 0);
    else
        accept_from (listener, socket);
}

void connection_dial (struct socket *socket, uint64_t delay_us)
{
    os_at (simulation.now_us + LATENCY_US + delay_us, dial, socket, ++socket->dial_ticket);
}

/* ---- what the node asks the kernel about ZeroMQ's connections */

static int describe (int fd, bool own_end, void *address, socklen_t *len)
{
    const struct pipe *pipe = (const struct pipe *) os_descriptor_get (fd, &tcp_type);
    if (pipe == NULL)
        return -1;
    pipe = own_end ? pipe : pipe->peer;
    struct sockaddr_in found = {.sin_family = AF_INET, .sin_port = htons (pipe->socket->port)};
    inet_pton (AF_INET, pipe->peer->address, &found.sin_addr);
    memcpy (address, &found, *len = sizeof found);
    return 0;
}

SIMULATED (int, getsockname, int fd, __SOCKADDR_ARG address, socklen_t *len)
{
    return describe (fd, true, address.__sockaddr__, len);
}

SIMULATED (int, getpeername, int fd, __SOCKADDR_ARG address, socklen_t *len)
{
    return describe (fd, false, address.__sockaddr__, len);
}

SIMULATED (int, shutdown, int fd, int how UNUSED)
{
    struct pipe *pipe = (struct pipe *) os_descriptor_get (fd, &tcp_type);
    if (pipe != NULL)
        lose (pipe);
    return pipe != NULL ? 0 : -1;
}
