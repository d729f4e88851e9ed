/* The cluster's first node with an empty data folder. It must never found the cluster a second time, so it starts only if the other
 * nodes are waiting for its replacement, and from then on behaves like a node that joined.
 *
 * Room: node/daemon.
 */
#ifndef MAITRED_NODE_DAEMON_FIRST_NODE_H
#define MAITRED_NODE_DAEMON_FIRST_NODE_H

#include "node/core/node_config.h"

/* Before any node starts; may set config->joined. Returns an exit code, or NODE_EXIT_AGAIN if the process is to start anew. `path`
 * names the configuration. */
int first_node_check (struct node_config *config, const char *path);

#endif
