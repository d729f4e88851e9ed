/* maitred snapshot: the commands for backups that need the database or the services, and no running cluster.
 *
 * Room: node/daemon. Thread safety: one thread.
 */
#ifndef MAITRED_NODE_DAEMON_SNAPSHOT_H
#define MAITRED_NODE_DAEMON_SNAPSHOT_H

/* argv[0] is the word snapshot. Returns the exit code. */
int snapshot (int argc, char **argv);

#endif
