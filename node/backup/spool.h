/* Temporary files with the entries of each shard. An archive interleaves the shards, and a replay takes one at a time.
 *
 * Module: node/backup, not pure: files. Thread safety: one thread. Each function fails with INTERNAL.
 */
#ifndef MAITRED_NODE_BACKUP_SPOOL_H
#define MAITRED_NODE_BACKUP_SPOOL_H

#include <stdio.h>

#include "schemas/backup_files/archive_entry.h"
#include "schemas/backup_files/backup_io.h"

struct spool {
    const char *dir; /* borrowed; only its owner may read it */
    uint32_t shard_count;
    char path[BACKUP_PATH_BYTES];
    FILE *file; /* of one shard */
    uint32_t shard;
    bool writes;
    uint8_t *entry;
};

/* Also RESOURCE_EXHAUSTED. It needs spool_close in any case, which removes the files. */
WARN_UNUSED enum status spool_init (
    struct spool *spool, const char *dir, uint32_t shard_count, struct backup_error *error);
void spool_close (struct spool *spool);

WARN_UNUSED enum status spool_append (
    struct spool *spool, uint32_t shard, const struct archive_entry *entry, struct backup_error *error);

/* Goes to a shard's first entry. */
WARN_UNUSED enum status spool_rewind (struct spool *spool, uint32_t shard, struct backup_error *error);

/* The next entry, borrowed until the next call. The caller knows how many there are. */
WARN_UNUSED enum status spool_next (struct spool *spool, struct archive_entry *entry, struct backup_error *error);

#endif
