/* Sending, receiving and polling. */
#include <string.h>

#include "test/sim/zeromq/model.h"

void pipe_arrive (struct pipe *pipe, struct message *message)
{
    if (pipe->state == PIPE_CLOSED) {
        message_free (message);
        return;
    }
    if (pipe->drained && pipe->incoming.count == 0)
        os_descriptor_signal (&pipe->socket->descriptor);
    queue_push (&pipe->incoming, message);
}

/* The socket learns which pipes have become readable, and its descriptor no longer says so. */
static void take_signal (struct socket *socket)
{
    socket->descriptor.readable = false;
    for (struct pipe *pipe = socket->pipes; pipe != NULL; pipe = pipe->next)
        pipe->drained = pipe->drained && pipe->incoming.count == 0;
}

/* Where the list of pipes points to the next one with a message, or its end. */
static struct pipe **next_readable (struct socket *socket)
{
    struct pipe **at = &socket->pipes;
    while (*at != NULL && ((*at)->drained || (*at)->incoming.count == 0)) {
        (*at)->drained = true;
        if ((*at)->state == PIPE_CLOSED && (*at)->incoming.count == 0)
            *at = (*at)->next;
        else
            at = &(*at)->next;
    }
    return at;
}

static bool begin_message (struct socket *socket)
{
    if (*next_readable (socket) == NULL)
        take_signal (socket);
    struct pipe **at = next_readable (socket), *pipe = *at;
    if (pipe == NULL)
        return false;
    for (*at = pipe->next; *at != NULL;) /* the others have their turn before it */
        at = &(*at)->next;
    *at = socket->source = pipe;
    pipe->next = NULL;
    struct message *message = socket->receiving = queue_pop (&pipe->incoming);
    if (socket->type == ZMQ_ROUTER) {
        struct frame *rest = message->first;
        message->first = NULL;
        message_add (message, bytes_of (pipe->identity, sizeof pipe->identity));
        message->first->next = rest;
    }
    return true;
}

int simulated_zmq_msg_recv (zmq_msg_t *message, void *handle, int flags)
{
    struct socket *socket = handle;
    if (socket == NULL)
        return os_error (ENOTSOCK);
    maitre_assert (!socket->closed);
    while (socket->receiving == NULL && !begin_message (socket)) {
        if (flags & ZMQ_DONTWAIT)
            return os_error (EAGAIN);
        socket->descriptor.waiter = os.thread;
        os_descriptors_wait (SIM_NEVER);
    }
    struct frame *frame = socket->receiving->first;
    socket->receiving->first = frame->next;
    frame->more = frame->next != NULL;
    frame->source = socket->source;
    if (!frame->more) {
        message_free (socket->receiving);
        socket->receiving = NULL;
    }
    message_set_frame (message, frame);
    return (int) frame->len;
}

/* ---- sending */

static struct pipe *open_connection (const struct socket *socket)
{
    return socket->connection != NULL && socket->connection->state == PIPE_OPEN ? socket->connection : NULL;
}

static bool has_room (const struct socket *socket, const struct pipe *pipe)
{
    size_t limit = socket->options[ZMQ_SNDHWM] != 0 ? (size_t) socket->options[ZMQ_SNDHWM] : SIZE_MAX;
    if (pipe == NULL)
        return socket->dialled[0] != '\0' && !socket->options[ZMQ_IMMEDIATE] && socket->backlog.count < limit;
    return pipe->outgoing.count < limit || pipe->outgoing.bytes < network.buffer_bytes;
}

static struct pipe *pipe_named (const struct socket *socket, struct bytes identity)
{
    struct pipe *pipe = socket->pipes;
    while (pipe != NULL &&
           (pipe->state != PIPE_OPEN || !bytes_equal (bytes_of (pipe->identity, IDENTITY_BYTES), identity)))
        pipe = pipe->next;
    return pipe;
}

static void end_message (struct socket *socket)
{
    struct message *message = socket->sending;
    struct pipe *pipe = socket->target != NULL ? socket->target : open_connection (socket);
    socket->sending = NULL;
    if (socket->type == ZMQ_REP) {
        connection_authenticated (message);
        message_free (message);
    } else if (pipe == NULL) {
        queue_push (&socket->backlog, message);
    } else if (socket->type == ZMQ_PAIR) {
        pipe_arrive (pipe->peer, message);
    } else {
        struct os_machine *machine = &os.machines[os.process->machine];
        machine->messages_sent++;
        for (const struct frame *frame = message->first; frame != NULL; frame = frame->next)
            machine->bytes_sent += frame->len;
        connection_send (pipe, message);
    }
}

int simulated_zmq_send (void *handle, const void *data, size_t len, int flags)
{
    struct socket *socket = handle;
    if (socket == NULL)
        return os_error (ENOTSOCK);
    maitre_assert (!socket->closed);
    if (socket->descriptor.readable && sim_chance (2)) /* the library does so once in a millisecond */
        take_signal (socket);
    if (socket->sending == NULL) {
        bool routes = socket->type == ZMQ_ROUTER;
        maitre_assert (!routes || socket->options[ZMQ_ROUTER_MANDATORY]);
        socket->target = routes ? pipe_named (socket, bytes_of (data, len)) : open_connection (socket);
        if (routes && socket->target == NULL)
            return os_error (EHOSTUNREACH);
        if (socket->type != ZMQ_REP && !has_room (socket, socket->target)) {
            maitre_assert (flags & ZMQ_DONTWAIT);
            return os_error (EAGAIN);
        }
        socket->sending = message_new ();
        if (routes)
            return (int) len;
    }
    message_add (socket->sending, bytes_of (data, len));
    if (!(flags & ZMQ_SNDMORE))
        end_message (socket);
    return (int) len;
}

SIMULATED (int, zmq_msg_send, zmq_msg_t *message, void *socket, int flags)
{
    int sent = simulated_zmq_send (socket, simulated_zmq_msg_data (message), simulated_zmq_msg_size (message), flags);
    if (sent >= 0)
        simulated_zmq_msg_close (message);
    return sent;
}

/* ---- polling */

int socket_events (struct socket *socket)
{
    take_signal (socket);
    return (socket->receiving != NULL || *next_readable (socket) != NULL ? ZMQ_POLLIN : 0) |
           (has_room (socket, open_connection (socket)) ? ZMQ_POLLOUT : 0);
}

SIMULATED (int, zmq_poll, zmq_pollitem_t *items, int count, long timeout_ms)
{
    uint64_t deadline_us = os_deadline_in (timeout_ms * 1000);
    int ready = 0;
    do {
        for (int i = 0; i < count; i++) {
            struct socket *socket = items[i].socket;
            socket->descriptor.waiter = os.thread;
            items[i].revents = (short) (socket_events (socket) & items[i].events);
            ready += items[i].revents != 0;
        }
    } while (ready == 0 && os_descriptors_wait (deadline_us));
    return ready;
}
