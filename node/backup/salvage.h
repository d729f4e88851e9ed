/* Makes an ordinary backup from the data folders of stopped nodes, for a cluster that has lost its majority for good.
 *
 * Module: node/backup, not pure: files. Blocking. It changes nothing in the folders. It holds one folder's log and one shard
 * in memory at a time.
 *
 * A replica's stored state is advanced by its whole log. That includes the entries which it did not know to be committed,
 * because they may have been acknowledged. Of several replicas of a shard, the one that Raft would elect counts: the higher
 * last term, and then the longer log. One whose rows do not have their stored sum comes last.
 */
#ifndef MAITRED_NODE_BACKUP_SALVAGE_H
#define MAITRED_NODE_BACKUP_SALVAGE_H

#include "schemas/backup_files/backup_io.h"
#include "schemas/generated/backup.h"

struct salvage_request {
    const char *const *folders;
    size_t folders_count;
    const char *dir;
    const char *secret_path; /* the old cluster.secret, for the secrets of webhooks; NULL: look in the usual places */
    bool partial;            /* a shard that no folder has is saved empty */
    void (*warn) (const char *text);
};

struct salvaged_shard {
    uint32_t node;       /* that it was taken from; 0: none has it */
    bool has_wrong_rows; /* they are not those that its node wrote */
    struct log_position position;
    uint64_t time_ms; /* of its last entry; 0: it was never written to */
};

/* A booking or payment that one shard has seen at a later stage than another shard has it. */
struct salvage_mismatch {
    struct id id;
    bool is_payment;
};

struct salvage_result {
    uint32_t shard_count, missing;
    struct salvaged_shard *shards;   /* 0 to shard_count */
    uint64_t earliest_ms, latest_ms; /* of the shards' times, other than 0 */
    bool webhook_secrets;
    struct salvage_mismatch *mismatches;
    size_t mismatches_count;
};

/* NOT_FOUND: a folder is no data folder; FAILED_PRECONDITION: a node runs on it, or it is of another cluster or a newer
 * release; ALREADY_EXISTS: `dir` is not empty; DATA_LOSS: shards are missing; UNAUTHENTICATED: the named secret;
 * UNIMPLEMENTED; INTERNAL; RESOURCE_EXHAUSTED. The result needs salvage_result_close in any case. */
WARN_UNUSED enum status salvage_folders (
    const struct salvage_request *request, struct salvage_result *result, struct backup_error *error);
void salvage_result_close (struct salvage_result *result);

#endif
