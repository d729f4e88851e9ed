#include "schemas/backup_files/archive_log.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/backup_format.h"
#include "schemas/runtime/checksum.h"

#define MAGIC "MAITRE-LOG 1\n"
#define MAGIC_LEN (sizeof MAGIC - 1)
#define MAGIC_NAME_LEN (MAGIC_LEN - 2)
#define HEAD_BYTES 16
#define STORED_BYTES_MAX (ARCHIVE_PAYLOAD_BYTES_MAX + BACKUP_SEAL_BYTES)

struct archive_log {
    char path[BACKUP_PATH_BYTES];
    int file;
    uint64_t offset, records;
    const struct backup_key *key; /* of a writer */
    struct log_record header;     /* of a reader, like the fields below */
    struct bytes stored;
    alignas (16) uint8_t arena[LOG_RECORD_ARENA_MAX + 64];
    uint8_t plain[STORED_BYTES_MAX];
    uint8_t record[HEAD_BYTES + LOG_RECORD_ENCODED_MAX + STORED_BYTES_MAX + BACKUP_DIGEST_BYTES];
};

static struct archive_log *log_new (const char *path, int flags, enum status *status, struct backup_error *error)
{
    struct archive_log *log = sodium_init () < 0 ? NULL : malloc (sizeof *log);
    if (log == NULL) {
        *status = backup_fail_memory (error);
        return NULL;
    }
    snprintf (log->path, sizeof log->path, "%s", path);
    log->offset = log->records = 0;
    log->key = NULL;
    log->file = open (path, flags | O_CLOEXEC, 0600);
    *status = log->file >= 0 ? STATUS_OK : backup_fail_file (error, path, flags == O_RDONLY ? "read" : "made");
    if (log->file < 0)
        archive_log_destroy (&log);
    return log;
}

void archive_log_destroy (struct archive_log **log)
{
    if (*log != NULL && (*log)->file >= 0)
        close ((*log)->file);
    free (*log);
    *log = NULL;
}

uint64_t archive_log_bytes (const struct archive_log *log)
{
    return log->offset;
}

/* ---- writing */

enum status archive_log_create (
    const char *path, const struct backup_key *key, struct archive_log **out, struct backup_error *error)
{
    enum status status = STATUS_OK;
    struct archive_log *log = log_new (path, O_WRONLY | O_CREAT | O_EXCL, &status, error);
    if (log == NULL)
        return status;
    log->key = key;
    log->offset = MAGIC_LEN;
    if (!backup_write_all (log->file, BYTES_LITERAL (MAGIC)) || fsync (log->file) != 0 || !backup_sync_parent (path)) {
        status = backup_fail_file (error, path, "written");
        archive_log_destroy (&log);
        unlink (path);
    }
    *out = log;
    return status;
}

enum status archive_log_append (
    struct archive_log *log, struct log_record header, struct bytes payload, struct backup_error *error)
{
    size_t header_len = 0;
    maitre_assert (payload.len <= ARCHIVE_PAYLOAD_BYTES_MAX);
    header.has_encrypted_to = log->key != NULL;
    if (log->key != NULL)
        header.encrypted_to = bytes_of (log->key->public_key, BACKUP_KEY_BYTES);
    if (codec_encode (&log_record_type, &header, log->record + HEAD_BYTES, LOG_RECORD_ENCODED_MAX, &header_len) !=
        STATUS_OK)
        return backup_fail (error, STATUS_INTERNAL, "a record for %s has a value that it cannot hold", log->path);
    uint8_t *stored = log->record + HEAD_BYTES + header_len;
    size_t stored_len = payload.len;
    if (payload.len > 0 && log->key != NULL)
        stored_len = backup_seal (log->key, payload, stored).len;
    else if (payload.len > 0)
        memcpy (stored, payload.data, payload.len);
    bytes_put_u32 (log->record, (uint32_t) header_len);
    bytes_put_u32 (log->record + 4, (uint32_t) stored_len);
    bytes_put_u64 (log->record + 8, checksum64 (0, bytes_of (log->record, 8)));
    size_t len = HEAD_BYTES + header_len + stored_len;
    crypto_generichash (log->record + len, BACKUP_DIGEST_BYTES, log->record, len, NULL, 0);
    len += BACKUP_DIGEST_BYTES;
    if (!backup_write_all (log->file, bytes_of (log->record, len)) || fdatasync (log->file) != 0)
        return backup_fail_file (error, log->path, "written");
    log->offset += len;
    return STATUS_OK;
}

/* ---- reading */

enum status archive_log_open (const char *path, struct archive_log **log, struct backup_error *error)
{
    enum status status = STATUS_OK;
    *log = log_new (path, O_RDONLY, &status, error);
    return status;
}

/* OUT_OF_RANGE if the file ends first. */
static enum status read_exactly (struct archive_log *log, uint8_t *out, size_t len, struct backup_error *error)
{
    for (size_t done = 0; done < len;) {
        ssize_t got = read (log->file, out + done, len - done);
        if (got == 0)
            return STATUS_OUT_OF_RANGE;
        if (got < 0 && errno != EINTR)
            return backup_fail_file (error, log->path, "read");
        done += got > 0 ? (size_t) got : 0;
    }
    return STATUS_OK;
}

static enum status corrupt (const struct archive_log *log, struct backup_error *error)
{
    return backup_fail (error, STATUS_DATA_LOSS, "%s is corrupt after byte %" PRIu64, log->path, log->offset);
}

/* After bytes that fail their checksum: a write was torn if nothing but zeros follows them. */
static enum status torn_or_corrupt (struct archive_log *log, struct backup_error *error)
{
    for (;;) {
        ssize_t got = read (log->file, log->plain, sizeof log->plain);
        if (got == 0)
            return STATUS_OUT_OF_RANGE;
        if (got < 0 && errno != EINTR)
            return backup_fail_file (error, log->path, "read");
        if (got > 0 && !sodium_is_zero (log->plain, (size_t) got))
            return corrupt (log, error);
    }
}

static enum status read_magic (struct archive_log *log, struct backup_error *error)
{
    uint8_t *magic = log->record;
    enum status status = read_exactly (log, magic, MAGIC_LEN, error);
    if (status != STATUS_OK)
        return status;
    if (memcmp (magic, MAGIC, MAGIC_NAME_LEN) == 0 && magic[MAGIC_NAME_LEN] > '1' && magic[MAGIC_NAME_LEN] <= '9')
        return backup_fail (error, STATUS_UNIMPLEMENTED, "a newer version wrote %s: use that version", log->path);
    if (memcmp (magic, MAGIC, MAGIC_LEN) != 0)
        return torn_or_corrupt (log, error);
    log->offset = MAGIC_LEN;
    return STATUS_OK;
}

static bool is_consistent (const struct archive_log *log)
{
    const struct log_record *header = &log->header;
    uint64_t bytes = 0;
    if (log->records == 0 && header->parts_count != header->shard_count + 1)
        return false;
    for (size_t i = 0; i < header->parts_count; i++) {
        const struct log_part *part = &header->parts[i];
        if (part->shard > header->shard_count || part->last.index < part->after.index ||
            (log->records == 0 && (part->shard != i || !log_position_equal (part->after, part->last))))
            return false;
        bytes += part->bytes;
    }
    return log->stored.len == bytes + (bytes > 0 && header->has_encrypted_to ? BACKUP_SEAL_BYTES : 0);
}

enum status archive_log_next (struct archive_log *log, const struct log_record **header, struct backup_error *error)
{
    uint8_t digest[BACKUP_DIGEST_BYTES];
    struct arena arena;
    enum status status = log->offset == 0 ? read_magic (log, error) : STATUS_OK;
    if (status == STATUS_OK)
        status = read_exactly (log, log->record, HEAD_BYTES, error);
    if (status != STATUS_OK)
        return status;
    size_t header_len = bytes_get_u32 (log->record), stored_len = bytes_get_u32 (log->record + 4);
    if (checksum64 (0, bytes_of (log->record, 8)) != bytes_get_u64 (log->record + 8) || header_len == 0 ||
        header_len > LOG_RECORD_ENCODED_MAX || stored_len > STORED_BYTES_MAX)
        return torn_or_corrupt (log, error);
    size_t len = HEAD_BYTES + header_len + stored_len;
    status = read_exactly (log, log->record + HEAD_BYTES, len - HEAD_BYTES + BACKUP_DIGEST_BYTES, error);
    if (status != STATUS_OK)
        return status;
    crypto_generichash (digest, sizeof digest, log->record, len, NULL, 0);
    if (memcmp (digest, log->record + len, sizeof digest) != 0)
        return torn_or_corrupt (log, error);
    arena_init (&arena, log->arena, sizeof log->arena);
    log->stored = bytes_of (log->record + HEAD_BYTES + header_len, stored_len);
    struct bytes encoded = bytes_of (log->record + HEAD_BYTES, header_len);
    if (codec_decode (&log_record_type, encoded, CODEC_STRICT, &arena, &log->header, NULL) != STATUS_OK ||
        !is_consistent (log))
        return corrupt (log, error);
    log->offset += len + BACKUP_DIGEST_BYTES;
    log->records++;
    *header = &log->header;
    return STATUS_OK;
}

enum status archive_log_payload (
    struct archive_log *log, const struct backup_key *key, struct bytes *payload, struct backup_error *error)
{
    *payload = log->stored;
    if (!log->header.has_encrypted_to || log->stored.len == 0)
        return STATUS_OK;
    enum status status = backup_key_check (key, log->header.encrypted_to, log->path, error);
    if (status == STATUS_OK && !backup_unseal (key, log->stored, log->plain, payload))
        return corrupt (log, error);
    return status;
}
