/* What a restore changes in the stored rows, because the new cluster has another secret or begins at an earlier time.
 *
 * Module: node/backup. Deterministic, so all nodes of a new cluster get the same state. Precondition of each function: the
 * state has passed backup_recount.
 */
#ifndef MAITRED_NODE_BACKUP_CARRY_OVER_H
#define MAITRED_NODE_BACKUP_CARRY_OVER_H

#include "node/services/state.h"
#include "schemas/runtime/ids.h"

#define CARRIED_NAMES_MAX 50
#define CARRIED_NAME_BYTES 121

struct carried_over {
    bool webhook_secrets; /* they are kept */
    size_t api_keys;      /* that were valid, and are revoked now; the names of the first ones follow */
    char api_key_names[CARRIED_NAMES_MAX][CARRIED_NAME_BYTES];
};

/* Lists the system shard's API keys as revoked, since no node of the new cluster accepts them. `carried` may be NULL. */
void carry_over_api_keys (struct state *system, struct carried_over *carried);

/* Removes the note of the old cluster's last backup, which says nothing about the new cluster. */
void carry_over_backup_note (struct state *system);

/* Stores in each webhook the secret that it had under `key` (identity_hook_key). Without a key, it gets a new secret. */
void carry_over_webhooks (struct state *state, const uint8_t *key);

/* Makes the worker's position in the shard's feed one of the new cluster, so that it reads on from there. */
void carry_over_worker_cursor (struct state *state, const struct id *cluster);

/* Removes a mail or a webhook delivery from the worker's tasks, because it was sent after the time that is restored. False
 * if there is no such task. */
bool carry_over_sent_task (struct state *state, const struct id *task);

#endif
