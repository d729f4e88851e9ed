/* The replies of cluster status, members, ring and where, for people and within 80 columns. */
#ifndef MAITRE_CLI_CLUSTER_CLUSTER_SHOW_H
#define MAITRE_CLI_CLUSTER_CLUSTER_SHOW_H

#include "client/cli/base/cli.h"

/* False: the reply is of another method. */
bool cluster_show (const struct method *method, const json_t *reply);

#endif
