/* Combines the nodes' replies to cluster.Status into one view, for `maitre top` and GET /v1/cluster/overview.
 *
 * Module: client/overview, pure. Thread safety: none. All zeros is an overview without replies.
 *
 * Invariants
 *  1. A node that does not answer is never called dead: only the others' beliefs about it are shown.
 *  2. Of such a node's last reply, only the elections are used, and the placement if no node answers.
 */
#ifndef MAITRED_CLIENT_OVERVIEW_OVERVIEW_H
#define MAITRED_CLIENT_OVERVIEW_OVERVIEW_H

#include "schemas/generated/overview.h"

#define OVERVIEW_NODE_MAX 255 /* the highest number that a node can have */
#define OVERVIEW_WAIT_MS 700  /* for one node's reply */

struct overview_source {
    struct status_reply *reply; /* the last one; NULL: none */
    uint64_t at_ms;
    bool answers; /* the caller clears it when a call to the node fails */
};

struct overview {
    struct overview_source sources[OVERVIEW_NODE_MAX + 1]; /* by node */
    struct arena arena;
    struct cluster_overview view;
};

/* The body of the request to send to each node. */
struct bytes overview_request (uint8_t buffer[STATUS_REQUEST_ENCODED_MAX]);
/* Keeps a copy of a reply. False: it is not valid, or there is no memory. */
bool overview_add (struct overview *overview, struct bytes body, uint64_t now_ms);
/* The reply that knows the members best, or NULL if there is none. Its node numbers are valid indexes of `sources`. */
const struct status_reply *overview_best_reply (const struct overview *overview);
/* Valid until the overview is changed. NULL: there is no memory. */
const struct cluster_overview *overview_compute (struct overview *overview, uint64_t now_ms);
void overview_close (struct overview *overview);

/* For overview_compute: fills in the view's elections. False: there is no memory. */
bool overview_elections (struct overview *overview, uint64_t now_ms);

#endif
