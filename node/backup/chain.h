/* Follows an archive's log files from one of its backups, for as long as every shard's entries continue without a gap.
 *
 * Module: node/backup, not pure: files. Blocking. It may run beside the archiver.
 *
 * A backup's images are from different moments, so no time can be restored until the archiver has completed three rounds that
 * are at or after all images. The first bounds the images, the second contains their causes and is the first floor of a cut,
 * and the third contains the causes of that (cut.h).
 */
#ifndef MAITRED_NODE_BACKUP_CHAIN_H
#define MAITRED_NODE_BACKUP_CHAIN_H

#include "schemas/backup_files/archive_folder.h"
#include "schemas/backup_files/archive_log.h"

#define CHAIN_NO_LIMIT UINT64_MAX

/* Receives each entry after the backup's images, in the order of its shard. Another status than OK ends chain_follow with it. */
typedef enum status chain_visit (
    void *argument, uint32_t shard, const struct archive_entry *entry, struct backup_error *error);

struct chain_request {
    const struct archive_folder *folder;
    uint32_t number; /* of the backup */
    const struct backup_manifest *manifest;
    uint64_t limit_ms;    /* the time to restore. Without a visitor, reading stops once that is reached */
    uint32_t stop_number; /* reading stops in this file or a later one, once a time can be restored; 0: never */
    uint64_t *floor;      /* by shard, receives the floor of a cut before limit_ms; may be NULL */
    chain_visit *visit;   /* may be NULL */
    void *argument;
    const struct backup_key *key; /* for the visitor's entries; may be NULL */
};

enum chain_end {
    CHAIN_ENDED,   /* there are no more records */
    CHAIN_STOPPED, /* as requested */
    CHAIN_GAP,     /* the archiver began a new run */
    CHAIN_CORRUPT, /* a file is corrupt or missing */
};

struct chain {
    uint64_t from_ms, until_ms; /* the times that can be restored; 0: none */
    enum chain_end end;
    struct backup_error corruption;
};

/* A corrupt file is a result, and not a failure. INTERNAL, RESOURCE_EXHAUSTED, UNIMPLEMENTED, UNAUTHENTICATED. */
WARN_UNUSED enum status chain_follow (
    const struct chain_request *request, struct chain *chain, struct backup_error *error);

#endif
