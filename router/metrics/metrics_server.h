/* Serves /metrics, /livez and /readyz on a thread of its own, from what the program's main loop last published.
 *
 * Module: router/metrics, not pure. Thread safety: one thread owns the server and publishes.
 *
 * Invariant: no request waits for the main loop. A loop that has stopped publishing is reported as stuck.
 */
#ifndef MAITRED_ROUTER_METRICS_METRICS_SERVER_H
#define MAITRED_ROUTER_METRICS_METRICS_SERVER_H

#include <netinet/in.h>

#include "router/metrics/metrics_page.h"

struct metrics_server;

struct metrics_server_config {
    size_t page_bytes_max;
    uint32_t stuck_ms;              /* /livez fails when nothing was published for this long */
    void (*log) (const char *text); /* for complaints about clients, on the server's thread; may be NULL */
};

/* NULL: there is no memory. */
struct metrics_server *metrics_server_new (const struct metrics_server_config *config);
void metrics_server_destroy (struct metrics_server **server);

/* Reads an IPv4 address and a port, such as 127.0.0.1:8082. */
bool metrics_server_parse_address (const char *text, struct sockaddr_in *address);

/* Starts the thread. False: errno says why, and may be 0. */
bool metrics_server_listen (struct metrics_server *server, const struct sockaddr_in *address);

/* Copies the page, which has at most page_bytes_max bytes. */
void metrics_server_publish (struct metrics_server *server, const struct metrics_page *page, bool ready);

#endif
