/* Connections to a port for nodes that have said nothing yet, with a bound: whoever only connects costs the others nothing.
 *
 * Room: node/transport, internal. Ownership: strangers_open/strangers_close, the latter before the socket ends. Thread safety:
 * none, the reactor's thread alone.
 *
 * Invariants
 *   1. At most STRANGERS_MAX are kept. One more costs the oldest of the address that has the most, so that a node at another
 *      address gets in, however many come from there.
 *   2. A connection whose message arrived is never cut: with CURVE its key is a node's.
 */
#ifndef MAITRED_NODE_TRANSPORT_STRANGERS_H
#define MAITRED_NODE_TRANSPORT_STRANGERS_H

#include <netinet/in.h>
#include <stddef.h>
#include <stdint.h>

#include <czmq.h>

#define STRANGERS_MAX 128
#define STRANGERS_KNOWN 256 /* a power of two */

struct stranger {
    int fd;
    struct in6_addr address;
};

struct strangers {
    zsock_t *socket, *monitor;
    uint16_t port;
    struct stranger list[STRANGERS_MAX]; /* the oldest first */
    size_t count;
    uint64_t
        known[STRANGERS_KNOWN]; /* connections that were heard lately: nothing is left to do for their next message */
    uint64_t cut;
};

/* Before `socket` is bound. False: no memory or descriptors. */
bool strangers_open (struct strangers *strangers, zsock_t *socket);
void strangers_bound (struct strangers *strangers, const char *endpoint);
void strangers_close (struct strangers *strangers);

/* Takes notice of connections that came and went. Call it when the monitor has something, and a few times a second. False:
 * there may be more. */
bool strangers_watch (struct strangers *strangers);

/* The number that ZeroMQ gave the connection of a message, from its first part. No other of the socket ever has the same. */
uint64_t strangers_connection (zmq_msg_t *from);

/* A message came by this connection. */
void strangers_heard (struct strangers *strangers, uint64_t connection, int fd);

#endif
