#include "node/daemon/wait_for_address.h"

#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/core/event_log.h"
#include "node/identity/endpoint.h"

#define LOOK_MS 250
#define SAY_MS 60000 /* again and again: it may as well be a wrong address */

/* By binding to it, on a port that the system chooses. `address` may have a port. */
static bool missing (const char *address)
{
    struct endpoint at;
    if (!endpoint_take_address (address, &at) || at.kind == ENDPOINT_NAME)
        return false;
    struct addrinfo hints = {.ai_flags = AI_NUMERICHOST, .ai_socktype = SOCK_STREAM}, *any_port = NULL;
    if (getaddrinfo (at.host, NULL, &hints, &any_port) != 0)
        return false;
    int fd = socket (any_port->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    bool is_missing = fd >= 0 && bind (fd, any_port->ai_addr, any_port->ai_addrlen) != 0 && errno == EADDRNOTAVAIL;
    if (fd >= 0)
        close (fd);
    freeaddrinfo (any_port);
    return is_missing;
}

static const char *without_scheme (const char *endpoint)
{
    const char *scheme = "tcp://";
    return strncmp (endpoint, scheme, strlen (scheme)) == 0 ? endpoint + strlen (scheme) : "";
}

static const char *first_missing (const struct node_config *config)
{
    const struct cluster_member *self = &config->listen;
    const char *const addresses[] = {without_scheme (self->client_endpoint), without_scheme (self->peer_endpoint),
        without_scheme (self->gossip_endpoint), config->metrics_address};
    for (size_t i = 0; i < sizeof addresses / sizeof *addresses; i++) {
        if (missing (addresses[i]))
            return addresses[i];
    }
    return NULL;
}

void wait_for_address (const struct node_config *config)
{
    const char *address;
    unsigned waited_ms = 0;
    for (; (address = first_missing (config)) != NULL; waited_ms += LOOK_MS) {
        if (waited_ms % SAY_MS == 0)
            event_log (EVENT_LOG_WARN,
                "this machine does not have the node's address: waiting for it; if it never will, correct nodes.conf",
                event_log_text ("address", address), event_log_u64 ("waited_s", waited_ms / 1000));
        poll (NULL, 0, LOOK_MS);
    }
    if (waited_ms > 0)
        event_log (EVENT_LOG_INFO, "the node's addresses are there", event_log_u64 ("waited_s", waited_ms / 1000));
}
