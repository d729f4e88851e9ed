/* The log files of an archive: the entries of all shards, in the order in which the archiver read them.
 *
 * Module: schemas/backup_files, not pure. Blocking. Thread safety: one thread for each reader or writer.
 *
 * A file is the line "MAITRE-LOG 1" and then records. Numbers are big-endian.
 *
 *   header length u32 | payload length u32 | checksum64 of these two | header | payload | BLAKE2b-256 of all before it
 *
 * The header is a log-record (schemas/backup.cddl). The payload is the entries of its parts (archive_entry.h), sealed as a
 * whole if the header says so. Headers are never encrypted, so an archive can be listed and continued without its key.
 *
 * Invariants
 *   1. The first record of a file has a part without entries for every shard, in order: where the logs stood.
 *   2. A record is synced before the next one is written, and a new archiver begins a new file. So only the last record of a
 *      file can be torn, and a bad record with more data after it is corruption.
 *   3. Whatever the bytes are, reading ends with a status.
 */
#ifndef MAITRED_SCHEMAS_BACKUP_FILES_ARCHIVE_LOG_H
#define MAITRED_SCHEMAS_BACKUP_FILES_ARCHIVE_LOG_H

#include "schemas/backup_files/archive_entry.h"
#include "schemas/backup_files/backup_seal.h"
#include "schemas/generated/backup.h"

#define ARCHIVE_PAYLOAD_BYTES_MAX (4UL * 1024 * 1024)

struct archive_log;

/* Creates a new file. With a key, which must outlive the log, payloads are encrypted. INTERNAL, RESOURCE_EXHAUSTED. */
WARN_UNUSED enum status archive_log_create (
    const char *path, const struct backup_key *key, struct archive_log **log, struct backup_error *error);

/* Appends and syncs one record, whose encrypted_to is filled in. INTERNAL: nothing more may be appended. */
WARN_UNUSED enum status archive_log_append (
    struct archive_log *log, struct log_record header, struct bytes payload, struct backup_error *error);

/* Opens a file for reading. INTERNAL, RESOURCE_EXHAUSTED. */
WARN_UNUSED enum status archive_log_open (const char *path, struct archive_log **log, struct backup_error *error);

/* The next record's header, valid until the next call. Its parts are of shards that exist, and their sizes add up to the
 * payload's. OUT_OF_RANGE: the file has ended, perhaps with a torn record. DATA_LOSS; UNIMPLEMENTED: a newer format;
 * INTERNAL. */
WARN_UNUSED enum status archive_log_next (
    struct archive_log *log, const struct log_record **header, struct backup_error *error);

/* The payload of that record, valid as long as its header. `key` may be NULL. UNAUTHENTICATED, DATA_LOSS. */
WARN_UNUSED enum status archive_log_payload (
    struct archive_log *log, const struct backup_key *key, struct bytes *payload, struct backup_error *error);

/* How much was written or read. */
uint64_t archive_log_bytes (const struct archive_log *log);

void archive_log_destroy (struct archive_log **log);

static inline bool log_position_equal (struct log_position a, struct log_position b)
{
    return a.index == b.index && a.term == b.term;
}

#endif
