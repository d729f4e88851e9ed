/* What the program knows about its Debian packages: the user that runs the service, and the setup script.
 *
 * Module: node/daemon. Errors are printed on standard error.
 */
#ifndef MAITRED_NODE_DAEMON_PACKAGE_H
#define MAITRED_NODE_DAEMON_PACKAGE_H

/* If root is about to create a node's files in a folder of the service's user, the process continues as that user, so
 * that the service can read them. `data` is the node's new data folder, which the user then owns; it may be NULL.
 * Otherwise nothing changes. Returns false after an error. */
bool package_become_service_user (const char *config, const char *data);

/* `maitred setup`: replaces this process by the setup script. Returns an exit code if that fails. */
int package_run_setup (char **argv);

#endif
