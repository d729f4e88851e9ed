/* `maitred join`: makes the files of a node that joins a running cluster, by an invitation, and runs it.
 *
 * Room: node/daemon.
 */
#ifndef MAITRED_NODE_DAEMON_JOIN_H
#define MAITRED_NODE_DAEMON_JOIN_H

#include <limits.h>

#include "node/daemon/join_journal.h"
#include "schemas/generated/placement.h"

/* Returns an exit code; 0: *config is the path of the configuration to run with, or "" when it is only to be made. */
int join_cluster (int argc, char **argv, char config[PATH_MAX]);

/* join_call.c: asks the nodes of the invitation, one after the other, until one has answered. The reply lies in the arena. False after
 * saying why not. It keeps the request id in the journal of `folder`, and removes the journal after a refusal. */
bool join_call (const struct invitation_text *invitation, const struct join_request *request,
    struct join_journal *journal, const char *folder, struct arena *arena, struct join_reply *reply);

#endif
