/* The operator's commands for the cluster and its nodes. Each returns the exit code. */
#ifndef MAITRE_CLI_CLUSTER_CLUSTER_H
#define MAITRE_CLI_CLUSTER_CLUSTER_H

#include "client/cli/base/cli.h"

int cli_cluster_keep_replica (struct cli *cli);
int cli_cluster_reconcile (struct cli *cli);
int cli_cluster_regroup (struct cli *cli);
int cli_cluster_replication (struct cli *cli);
int cli_cluster_rotate (struct cli *cli);
int cli_cluster_support_bundle (struct cli *cli);
int cli_cluster_upgrade (struct cli *cli);
int cli_work_retire (struct cli *cli);

int cli_node_down (struct cli *cli);
int cli_node_up (struct cli *cli);
int cli_node_invite (struct cli *cli);
int cli_node_remove (struct cli *cli);
int cli_node_keep (struct cli *cli);
int cli_node_forbid (struct cli *cli);
int cli_cluster_recover (struct cli *cli);
int cli_node_may_stop (struct cli *cli);
int cli_node_rekey (struct cli *cli);
int cli_node_replace (struct cli *cli);
int cli_node_verify (struct cli *cli);

/* Becomes maitred, the one beside this program or where MAITRED_PROGRAM says: what needs the database is its work.
 * words[0] is set here. Returns an exit code only when that failed. */
int cli_run_maitred (char *words[]);

#endif
