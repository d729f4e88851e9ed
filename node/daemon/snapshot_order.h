/* What the commands of maitred snapshot share. Module: node/daemon, private. Functions that return int return the exit code. */
#ifndef MAITRED_NODE_DAEMON_SNAPSHOT_ORDER_H
#define MAITRED_NODE_DAEMON_SNAPSHOT_ORDER_H

#include "node/core/failure.h"
#include "schemas/backup_files/backup_seal.h"

/* The command line. An option that was not given is NULL. */
struct snapshot_order {
    const char *const *folders;
    size_t folders_count;
    const char *dir; /* the first of them */
    const char *config, *to, *until, *secret;
    const struct backup_key *key;
    bool json, partial;
};

enum node_exit snapshot_exit_of (enum status status);

/* Prints the error. */
int snapshot_fail (enum status status, const struct backup_error *error);

int snapshot_list (const struct snapshot_order *order);
int snapshot_rewind (const struct snapshot_order *order);
int snapshot_salvage (const struct snapshot_order *order);

#endif
