/* The gateways that report to this node. Each reports to every node, so the list needs neither the log nor the disk.
 *
 * Module: node/health, pure. Thread safety: none. All zeros is an empty list.
 *
 * Invariants
 *   1. An address is listed once.
 *   2. A gateway is forgotten when it is shut down, or after GATEWAYS_FORGET_MS without a report.
 */
#ifndef MAITRED_NODE_HEALTH_GATEWAYS_H
#define MAITRED_NODE_HEALTH_GATEWAYS_H

#include "node/health/health.h"

#define GATEWAYS_MAX STATUS_REPLY_GATEWAYS_COUNT_MAX
#define GATEWAYS_DOWN_MS 30000 /* a gateway reports every five seconds */
#define GATEWAYS_FORGET_MS 3600000

struct gateways {
    struct gateways_entry {
        char address[HEALTH_MACHINE_BYTES]; /* "": unused */
        uint64_t reported_ms;
    } entries[GATEWAYS_MAX];
};

/* False: the list is full. */
WARN_UNUSED bool gateways_note (struct gateways *self, const struct note_gateway_request *request, uint64_t now_ms);

/* Returns their number. The rows borrow their addresses from the list. */
size_t gateways_list (const struct gateways *self, uint64_t now_ms, struct cluster_gateway rows[GATEWAYS_MAX]);

void gateways_fill_facts (const struct gateways *self, uint64_t now_ms, struct health_facts *facts);

#endif
