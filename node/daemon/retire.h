/* maitred retire: a mark in the data folder keeps the node of a replaced cluster from starting again. */
#ifndef MAITRED_NODE_DAEMON_RETIRE_H
#define MAITRED_NODE_DAEMON_RETIRE_H

#include "node/core/node_config.h"

/* Returns the exit code. */
int retire_command (int argc, char **argv);

/* False after saying that the node is retired. */
bool retire_check (const struct node_config *config);

#endif
