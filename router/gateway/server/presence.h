/* Reports to every node that this gateway is running, so that the cluster's status lists it. That needs the gateway's API key.
 *
 * Thread safety: none.
 */
#ifndef MAITRED_ROUTER_GATEWAY_SERVER_PRESENCE_H
#define MAITRED_ROUTER_GATEWAY_SERVER_PRESENCE_H

#include "router/gateway/exchange/gateway.h"

struct presence {
    struct gateway *gateway; /* all other fields start as zero */
    uint64_t due_us;
    uint32_t calls; /* in flight */
    bool stopping;
};

/* Call it at least once a second. `self` must live until presence_stop has returned. */
void presence_tick (struct presence *self, uint64_t now_us);

/* Reports that the gateway is being shut down. It waits for the nodes for two seconds at most. */
void presence_stop (struct presence *self);

#endif
