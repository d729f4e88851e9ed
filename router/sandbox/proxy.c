/* The proxy between the sandbox's clients and its nodes: the sockets and the thread. Each client connection has a connection to its
 * node, and ends with it, so a client sees a node's death as it would without the proxy. */
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include "router/sandbox/relay.h"
#include "router/sandbox/sandbox.h"
#include "schemas/safeguard/safeguard.h"

#define CONNECTIONS_MAX 4096
#define SPARE_DESCRIPTORS 128
#define READ_BYTES 65536

struct connection {
    int fds[RELAY_SIDES];
    struct relay relay;
};

struct proxy {
    struct faults *faults;
    uint32_t nodes;
    uint16_t ports[SANDBOX_NODES_MAX];
    int listeners[SANDBOX_NODES_MAX];
    int release; /* an eventfd */
    struct connection *connections[CONNECTIONS_MAX];
    size_t count, count_max;
    /* Both sides of each connection, then the listeners, then `release`. */
    struct pollfd polled[RELAY_SIDES * CONNECTIONS_MAX + SANDBOX_NODES_MAX + 1];
};

static void accept_client (struct proxy *proxy, uint32_t node)
{
    int client = accept4 (proxy->listeners[node], NULL, NULL, SOCK_CLOEXEC);
    if (client < 0)
        return;
    struct connection *connection = proxy->count < proxy->count_max ? calloc (1, sizeof *connection) : NULL;
    int server = connection != NULL ? system_connect (SANDBOX_NODE_HOST, proxy->ports[node]) : -1;
    if (server < 0) {
        free (connection);
        close (client);
        return;
    }
    connection->fds[RELAY_CLIENT] = client;
    connection->fds[RELAY_NODE] = server;
    proxy->connections[proxy->count++] = connection;
}

static void destroy_connection (struct connection *connection)
{
    close (connection->fds[RELAY_CLIENT]);
    close (connection->fds[RELAY_NODE]);
    relay_close (&connection->relay);
    free (connection);
}

/* These return false if the connection has ended. */
static bool receive_from (struct proxy *proxy, struct connection *connection, enum relay_side side)
{
    uint8_t data[READ_BYTES];
    ssize_t len = recv (connection->fds[side], data, sizeof data, MSG_DONTWAIT);
    if (len > 0)
        relay_receive (&connection->relay, proxy->faults, side, bytes_of (data, (size_t) len), system_now_ms ());
    return len > 0 || (len < 0 && errno == EAGAIN);
}

static bool send_to (struct connection *connection, enum relay_side side)
{
    struct bytes waiting = buffer_bytes (&connection->relay.to[side]);
    ssize_t len =
        waiting.len > 0 ? send (connection->fds[side], waiting.data, waiting.len, MSG_DONTWAIT | MSG_NOSIGNAL) : 0;
    if (len > 0)
        buffer_drop (&connection->relay.to[side], (size_t) len);
    return len >= 0 || errno == EAGAIN;
}

static bool serve (struct proxy *proxy, struct connection *connection, const struct pollfd polled[RELAY_SIDES])
{
    bool open = true;
    for (enum relay_side side = RELAY_CLIENT; side < RELAY_SIDES; side++)
        if ((polled[side].revents & (POLLIN | POLLHUP | POLLERR)) != 0)
            open = receive_from (proxy, connection, side) && open;
    for (enum relay_side side = RELAY_CLIENT; side < RELAY_SIDES; side++)
        open = send_to (connection, side) && open;
    return open && !relay_is_broken (&connection->relay);
}

/* Sends on the delayed calls that are due, or all of them, and waits for something to do. */
static void wait_for_work (struct proxy *proxy, bool release)
{
    uint64_t now_ms = system_now_ms (), next_ms = UINT64_MAX;
    size_t count = 0;
    for (size_t i = 0; i < proxy->count; i++) {
        struct relay *relay = &proxy->connections[i]->relay;
        uint64_t due_ms = relay_send_due (relay, release ? UINT64_MAX : now_ms);
        next_ms = due_ms < next_ms ? due_ms : next_ms;
        for (enum relay_side side = RELAY_CLIENT; side < RELAY_SIDES; side++)
            proxy->polled[count++] = (struct pollfd){.fd = proxy->connections[i]->fds[side],
                .events = (short) ((relay_accepts (relay, side) ? POLLIN : 0) |
                                   (buffer_bytes (&relay->to[side]).len > 0 ? POLLOUT : 0))};
    }
    for (uint32_t node = 0; node < proxy->nodes; node++)
        proxy->polled[count++] = (struct pollfd){.fd = proxy->listeners[node], .events = POLLIN};
    proxy->polled[count++] = (struct pollfd){.fd = proxy->release, .events = POLLIN};
    poll (proxy->polled, count, next_ms == UINT64_MAX ? -1 : (int) (next_ms - now_ms));
}

__attribute__ ((noreturn)) static void *run (void *argument)
{
    struct proxy *proxy = argument;
    for (bool release = false;;) {
        wait_for_work (proxy, release);
        const struct pollfd *listeners = &proxy->polled[RELAY_SIDES * proxy->count];
        size_t kept = 0;
        for (size_t i = 0; i < proxy->count; i++) {
            if (serve (proxy, proxy->connections[i], &proxy->polled[RELAY_SIDES * i]))
                proxy->connections[kept++] = proxy->connections[i];
            else
                destroy_connection (proxy->connections[i]);
        }
        proxy->count = kept;
        for (uint32_t node = 0; node < proxy->nodes; node++)
            if (listeners[node].revents != 0)
                accept_client (proxy, node);
        eventfd_t requests;
        release = listeners[proxy->nodes].revents != 0 && eventfd_read (proxy->release, &requests) == 0;
    }
}

/* Raises the limit on descriptors as far as it may, and returns how many connections fit. */
static size_t allow_connections (void)
{
    uint64_t limit = safeguard_raise_descriptors ();
    uint64_t most = limit > SPARE_DESCRIPTORS ? (limit - SPARE_DESCRIPTORS) / RELAY_SIDES : 0;
    return most < CONNECTIONS_MAX ? most : CONNECTIONS_MAX;
}

bool proxy_start (struct sandbox *sandbox)
{
    static struct proxy proxy;
    pthread_t thread;
    proxy.faults = &sandbox->faults;
    proxy.nodes = sandbox->options.nodes;
    proxy.count_max = allow_connections ();
    proxy.release = eventfd (0, EFD_CLOEXEC);
    bool fine = proxy.release >= 0;
    for (uint32_t node = 0; node < proxy.nodes && fine; node++) {
        proxy.ports[node] = sandbox->nodes[node].client_port;
        proxy.listeners[node] = system_listen (proxy.ports[node]);
        fine = proxy.listeners[node] >= 0;
    }
    if (!fine || pthread_create (&thread, NULL, run, &proxy) != 0)
        return sandbox_fail (sandbox, STATUS_INTERNAL, "cannot start the sandbox's proxy: %s", strerror (errno));
    sandbox->proxy = &proxy;
    return true;
}

void proxy_release (struct proxy *proxy)
{
    eventfd_write (proxy->release, 1);
}
