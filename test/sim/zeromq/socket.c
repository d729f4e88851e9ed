/* Sockets: their options, endpoints and monitors. */
#include <stdio.h>
#include <string.h>

#include "test/sim/zeromq/model.h"

#define FIRST_FREE_PORT 40000

static struct socket **bound;
static size_t bound_count, bound_size;

static void socket_close (struct os_descriptor *descriptor)
{
    struct socket *socket = (struct socket *) descriptor;
    socket->closed = true;
    socket->dial_ticket++;
    for (struct pipe *pipe = socket->pipes; pipe != NULL; pipe = pipe->next) {
        connection_close (pipe);
        queue_clear (&pipe->incoming);
    }
    queue_clear (&socket->backlog);
    message_free (socket->sending);
    message_free (socket->receiving);
    for (size_t i = 0; i < bound_count; i++)
        if (bound[i] == socket)
            bound[i] = bound[--bound_count];
    if (socket->monitor != NULL && !socket->monitor->closed)
        os_descriptor_close (&socket->monitor->descriptor);
}

struct socket *socket_new (int type)
{
    static const struct os_descriptor_type socket_type = {.close = socket_close};
    struct socket *socket = os_alloc (sizeof *socket);
    *socket = (struct socket){.context = os.process,
        .type = type,
        .options = {[ZMQ_SNDHWM] = 1000,
            [ZMQ_RCVHWM] = 1000,
            [ZMQ_MAXMSGSIZE] = -1,
            [ZMQ_RECONNECT_IVL] = 100,
            [ZMQ_LINGER] = -1}};
    os_descriptor_add (os.process, &socket->descriptor, &socket_type);
    return socket;
}

SIMULATED (void *, zmq_ctx_new, void)
{
    return os_alloc (1);
}

SIMULATED (void *, zmq_socket, void *context, int type)
{
    struct socket *socket = socket_new (type);
    socket->context = context;
    return socket;
}

int simulated_zmq_close (void *handle)
{
    struct socket *socket = handle;
    maitre_assert (!socket->closed);
    os_descriptor_close (&socket->descriptor);
    return 0;
}

SIMULATED (int, zmq_errno, void)
{
    return errno;
}

static int take_key (uint8_t key[KEY_BYTES], const void *value, size_t len)
{
    return (len == KEY_BYTES ? memcpy (key, value, len) : zmq_z85_decode (key, value)) != NULL ? 0 : os_error (EINVAL);
}

int simulated_zmq_setsockopt (void *handle, int option, const void *value, size_t len)
{
    struct socket *socket = handle;
    maitre_assert (option < OPTIONS);
    if (option == ZMQ_CURVE_PUBLICKEY || option == ZMQ_CURVE_SERVERKEY)
        return take_key (option == ZMQ_CURVE_PUBLICKEY ? socket->public_key : socket->server_key, value, len);
    if (option == ZMQ_ZAP_DOMAIN)
        snprintf (socket->zap_domain, sizeof socket->zap_domain, "%.*s", (int) len, (const char *) value);
    else if (option != ZMQ_CURVE_SECRETKEY)
        socket->options[option] = len == sizeof (int) ? *(const int *) value : *(const int64_t *) value;
    return 0;
}

SIMULATED (int, zmq_getsockopt, void *handle, int option, void *value, size_t *len)
{
    struct socket *socket = handle;
    maitre_assert (option == ZMQ_LAST_ENDPOINT || option == ZMQ_FD || option == ZMQ_EVENTS);
    if (socket == NULL)
        return os_error (ENOTSOCK);
    if (option == ZMQ_LAST_ENDPOINT)
        *len = (size_t) snprintf (value, *len, "%s", socket->bound) + 1;
    else
        *(int *) value = option == ZMQ_FD ? socket->descriptor.fd : socket_events (socket);
    return 0;
}

/* ---- endpoints */

static bool is_inproc (const char *endpoint)
{
    return strncmp (endpoint, "inproc://", strlen ("inproc://")) == 0;
}

struct socket *socket_bound_in (const void *context, const char *endpoint)
{
    for (size_t i = 0; i < bound_count; i++)
        if (bound[i]->context == context && strcmp (bound[i]->bound, endpoint) == 0)
            return bound[i];
    return NULL;
}

struct socket *socket_listening_at (uint32_t machine, uint16_t port)
{
    for (size_t i = 0; i < bound_count; i++)
        if (bound[i]->port == port && bound[i]->descriptor.process->machine == machine)
            return bound[i];
    return NULL;
}

static int listen_at (struct socket *socket, const char *endpoint)
{
    static uint16_t free_port = FIRST_FREE_PORT;
    uint32_t machine;
    if (!connection_parse (endpoint, &machine, &socket->port))
        return os_error (EINVAL);
    if (machine != os.process->machine && strstr (endpoint, "//*:") == NULL &&
        strstr (endpoint, "//127.0.0.1:") == NULL)
        return os_error (EADDRNOTAVAIL);
    if (socket->port == 0)
        socket->port = free_port++;
    snprintf (socket->bound, sizeof socket->bound, "tcp://" OS_ADDRESS ":%u", os.process->machine, socket->port);
    return socket_listening_at (os.process->machine, socket->port) == NULL ? 0 : os_error (EADDRINUSE);
}

SIMULATED (int, zmq_bind, void *handle, const char *endpoint)
{
    struct socket *socket = handle;
    if (socket_bound_in (socket->context, endpoint) != NULL)
        return os_error (EADDRINUSE);
    snprintf (socket->bound, sizeof socket->bound, "%s", endpoint);
    if (!is_inproc (endpoint) && listen_at (socket, endpoint) != 0)
        return -1;
    os_grow (&bound, &bound_size, bound_count, sizeof *bound);
    bound[bound_count++] = socket;
    return 0;
}

struct pipe *socket_add_pipe (struct socket *socket)
{
    struct pipe *pipe = os_alloc (sizeof *pipe), **end = &socket->pipes;
    *pipe = (struct pipe){.socket = socket, .drained = true};
    while (*end != NULL)
        end = &(*end)->next;
    return *end = pipe;
}

void socket_pair (struct socket *a, struct socket *b)
{
    a->connection = socket_add_pipe (a);
    b->connection = socket_add_pipe (b);
    a->connection->peer = b->connection;
    b->connection->peer = a->connection;
    a->connection->state = b->connection->state = PIPE_OPEN;
}

SIMULATED (int, zmq_connect, void *handle, const char *endpoint)
{
    struct socket *socket = handle;
    if (is_inproc (endpoint)) {
        socket_pair (socket, socket_bound_in (socket->context, endpoint));
        return 0;
    }
    if (!connection_parse (endpoint, &(uint32_t){0}, &(uint16_t){0}))
        return os_error (EINVAL);
    if (socket->dialled[0] != '\0')
        sim_fail ("%s connects to %s, and is still connected to %s", os.process->name, endpoint, socket->dialled);
    snprintf (socket->dialled, sizeof socket->dialled, "%s", endpoint);
    socket->backoff_ms = 0;
    connection_dial (socket, 0);
    return 0;
}

SIMULATED (int, zmq_disconnect, void *handle, const char *endpoint)
{
    struct socket *socket = handle;
    if (strcmp (socket->dialled, endpoint) != 0)
        return os_error (ENOENT);
    socket->dialled[0] = '\0';
    socket->dial_ticket++;
    queue_clear (&socket->backlog);
    if (socket->connection != NULL)
        connection_close (socket->connection);
    return 0;
}

/* ---- monitors */

SIMULATED (int, zmq_socket_monitor, void *handle, const char *endpoint, int events)
{
    struct socket *socket = handle;
    if (socket->monitor != NULL)
        simulated_zmq_close (socket->monitor);
    socket->monitor = endpoint != NULL ? simulated_zmq_socket ((void *) socket->context, ZMQ_PAIR) : NULL;
    socket->monitored_events = events;
    return endpoint != NULL ? simulated_zmq_bind (socket->monitor, endpoint) : 0;
}

void socket_report (struct socket *socket, int event, int fd)
{
    uint8_t head[sizeof (uint16_t) + sizeof fd];
    if (socket->monitor == NULL || socket->monitor->connection == NULL || !(socket->monitored_events & event))
        return;
    struct message *message = message_new ();
    memcpy (head, &(uint16_t){(uint16_t) event}, sizeof (uint16_t));
    memcpy (head + sizeof (uint16_t), &fd, sizeof fd);
    message_add (message, bytes_of (head, sizeof head));
    message_add (message, bytes_text (socket->port != 0 ? socket->bound : socket->dialled));
    pipe_arrive (socket->monitor->connection->peer, message);
}
