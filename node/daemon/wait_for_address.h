/* An address that is not this machine's yet: at boot a node may start before its network is there. */
#ifndef MAITRED_NODE_DAEMON_WAIT_FOR_ADDRESS_H
#define MAITRED_NODE_DAEMON_WAIT_FOR_ADDRESS_H

#include "node/core/node_config.h"

/* Returns once every IP address that the node is to listen on belongs to this machine, and says in the log what it waits
 * for. What is no such address is left to whoever binds it. SIGTERM and SIGINT end the process meanwhile. */
void wait_for_address (const struct node_config *config);

#endif
