/* `maitred service-key`: an API key for a gateway or a worker, made before the cluster runs.
 *
 * Module: node/daemon.
 */
#ifndef MAITRED_NODE_DAEMON_SERVICE_KEY_H
#define MAITRED_NODE_DAEMON_SERVICE_KEY_H

/* Returns an exit code. */
int service_key_command (int argc, char **argv);

#endif
