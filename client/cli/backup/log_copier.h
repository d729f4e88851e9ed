/* Copies the logs of all shards into an archive's log files (schemas/backup_files/archive_log.h), a round at a time.
 *
 * Thread safety: one thread. Functions that return int return the exit code, and have complained unless it is CLI_OK.
 *
 * A *run* is a series of log files without a gap. If a node has compacted entries that were not copied yet, the run ends. The
 * next one begins at the present end of all logs, and is of use only together with a new backup.
 *
 * Invariants
 *   1. In a run, each part of a shard begins where the previous one ended, in index and in term.
 *   2. A record has `round` only if every shard was read, since the previous such record, up to where its confirmed leader was.
 */
#ifndef MAITRE_CLI_BACKUP_LOG_COPIER_H
#define MAITRE_CLI_BACKUP_LOG_COPIER_H

#include "client/cli/base/cli.h"
#include "schemas/backup_files/archive_folder.h"
#include "schemas/backup_files/archive_log.h"

struct log_copier {
    /* Set by the caller before log_copier_init, and borrowed. */
    const struct cli *cli;
    struct maitre *client;
    const char *dir;
    const struct backup_key *key; /* NULL: no encryption */
    uint32_t *last_number;        /* the highest number in the archive; a new file takes the next one */
    struct id cluster;
    uint32_t shard_count;

    /* For the caller to read. */
    uint32_t run;         /* the number of the run's first file; 0: no run has begun */
    uint32_t file_number; /* of the open file */
    bool complete;        /* the last round reached every shard */
    bool unsupported;     /* the cluster's version has no cluster.ReadLog */
    uint64_t secret;      /* the number of the cluster's secret */
    char problem[640];    /* why the last round was incomplete */

    struct archive_log *log;
    struct log_position *positions; /* by shard, including the parts that are not written yet */
    uint32_t *leaders;              /* by shard; 0: not known */
    uint32_t silent_node;           /* did not answer in this round */
    struct log_round round;
    struct log_part *parts;
    size_t parts_count;
    uint8_t *payload;
    size_t payload_len;
};

/* Continues the folder's last run if that is of the same cluster and key. It needs log_copier_close in any case. */
int log_copier_init (struct log_copier *copier, const struct archive_folder *folder);
void log_copier_close (struct log_copier *copier);

/* Reads and stores what is new. A shard that cannot be reached is no failure; a refused token or a failed write is. */
int log_copier_round (struct log_copier *copier);

/* Continues in a new file. Precondition: a run has begun. */
int log_copier_next_file (struct log_copier *copier);

#endif
