/* Makes an ordinary backup of a point in time from an archive: an earlier backup, with the logs applied up to a consistent cut.
 *
 * Module: node/backup, not pure: files. Blocking. It holds one shard in memory at a time, and changes nothing in the archive.
 *
 * Invariants
 *   1. No entry with a log time at or after `until_ms` is applied.
 *   2. Every earlier entry is applied, unless it, or an entry before it in its shard, depends on one that is not (cut.h).
 */
#ifndef MAITRED_NODE_BACKUP_REWIND_H
#define MAITRED_NODE_BACKUP_REWIND_H

#include "node/backup/chain.h"
#include "node/backup/left_out.h"

struct rewind_request {
    const char *archive, *dir;
    uint64_t until_ms;            /* CHAIN_NO_LIMIT: as far as the archive reaches */
    const struct backup_key *key; /* may be NULL */
    void (*warn) (const char *text);
};

struct rewind_result {
    struct archive_item base;
    uint64_t until_ms;
    uint64_t applied;        /* entries */
    uint64_t rolled_back;    /* entries before until_ms that the cut leaves out ... */
    uint64_t rolled_back_ms; /* ... and the earliest of their times */
    uint64_t sent_tasks;     /* that were removed */
    struct left_out_totals left_out;
};

/* NOT_FOUND: no archive; OUT_OF_RANGE: it cannot restore that time; ALREADY_EXISTS: `dir` is not empty; UNAUTHENTICATED: the
 * key; DATA_LOSS; UNIMPLEMENTED; INTERNAL; RESOURCE_EXHAUSTED. */
WARN_UNUSED enum status rewind_archive (
    const struct rewind_request *request, struct rewind_result *result, struct backup_error *error);

#endif
