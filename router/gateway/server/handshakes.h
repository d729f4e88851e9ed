/* Lets the gateway sleep while TLS handshakes wait for the network.
 *
 * In epoll mode, libmicrohttpd 0.9.75 regards a connection as ready for the whole of its handshake, and asks to be run
 * again at once. Such a connection is therefore suspended between two runs, until its socket really is ready.
 *
 * Thread safety: none.
 */
#ifndef MAITRED_ROUTER_GATEWAY_SERVER_HANDSHAKES_H
#define MAITRED_ROUTER_GATEWAY_SERVER_HANDSHAKES_H

#include "router/gateway/exchange/gateway.h"

/* Of a connection. All zero: it is not in a handshake. */
struct handshake {
    struct MHD_Connection *connection;
    int fd;
    bool suspended;
    LIST_ENTRY (handshake) link; /* in gateway->handshakes, unless it is suspended */
};

void handshakes_add (struct gateway *gateway, struct handshake *handshake, struct MHD_Connection *connection, int fd);
/* Resumes the connection if it is suspended, and stops watching it. */
void handshakes_remove (struct gateway *gateway, struct handshake *handshake);

/* Call it before MHD_run if gateway->handshakes_fd is readable. */
void handshakes_resume (struct gateway *gateway);
/* Call it after MHD_run. */
void handshakes_suspend (struct gateway *gateway);

#endif
