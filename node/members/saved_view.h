/* The cluster as a node's files describe it: its configuration, corrected by the records in its data folder.
 *
 * Room: node/members, not pure: it reads files. It writes none and takes no lock, so the node may be running.
 * Thread safety: no shared state.
 */
#ifndef MAITRED_NODE_MEMBERS_SAVED_VIEW_H
#define MAITRED_NODE_MEMBERS_SAVED_VIEW_H

#include "node/core/failure.h"
#include "node/core/node_config.h"
#include "node/identity/identity.h"

struct saved_view {
    struct cluster_nodes nodes; /* with the keys that count */
    uint64_t epoch;             /* as cluster.Ring would answer */
    struct identity *identity;  /* signs with the current secret */
};

/* False: error tells, also if the folder cannot be up to date because it is new, or its node was removed or forbidden.
 * saved_view_close follows in either case. */
bool saved_view_init (struct saved_view *view, const struct node_config *config, struct node_error *error);
void saved_view_close (struct saved_view *view);

#endif
