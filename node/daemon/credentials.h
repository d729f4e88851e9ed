/* `maitred client-file` and `maitred admin-token`: what a client needs, made from a node's own files. They need no token and no
 * connection, so they also work when every client file is outdated and every administrator's credential is lost.
 *
 * Room: node/daemon.
 */
#ifndef MAITRED_NODE_DAEMON_CREDENTIALS_H
#define MAITRED_NODE_DAEMON_CREDENTIALS_H

#include "node/core/failure.h"
#include "node/core/node_config.h"

/* Each returns an exit code. argv[0] is the name of the command. */
int credentials_client_file (int argc, char **argv);
int credentials_admin_token (int argc, char **argv);

/* Without a path, it loads the only configuration that the packages have on this machine. */
bool credentials_load_config (const char *path, struct node_config *config, struct node_error *error);

#endif
