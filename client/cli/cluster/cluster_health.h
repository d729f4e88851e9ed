/* Shows the diagnosis in `maitre cluster status`. The nodes make it (node/health). Thread safety: nothing is shared. */
#ifndef MAITRE_CLI_CLUSTER_CLUSTER_HEALTH_H
#define MAITRE_CLI_CLUSTER_CLUSTER_HEALTH_H

#include "client/cli/base/cli.h"

/* Adds this machine's time to a status request, unless it has one. */
void cluster_health_add_time (json_t *request);

/* Replaces what programs read by what people read: no list of problems, and sizes and ages with units. */
void cluster_health_simplify (json_t *status);

void cluster_health_print_problems (const json_t *status);

/* The share of double failures that stop a shard, in words. Returns `text`. */
#define CLUSTER_PAIRS_BYTES 80
const char *cluster_health_write_pairs (uint64_t stopping, uint64_t pairs, char text[CLUSTER_PAIRS_BYTES]);

#endif
