/* The stalled replicas in `maitre cluster status`. Thread safety: nothing is shared. */
#ifndef MAITRE_CLUSTER_STALLED_H
#define MAITRE_CLUSTER_STALLED_H

#include "client/cli/base/cli.h"

/* A node reports only its own replicas and version. Asks the other live nodes of `status`, and adds theirs to it. */
void cluster_stalled_collect (struct maitre *client, json_t *status);

/* Prints each stalled replica of `status`, and how to resolve it. */
void cluster_stalled_print (const json_t *status);

#endif
