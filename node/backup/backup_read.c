/* The files of a backup. Each is read twice: for its digest, and then, believed, for what it says. */
#include <errno.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/backup/backup.h"
#include "node/identity/identity.h"
#include "node/machine/machine.h"
#include "node/store/state/store_state.h"

#define PATH_BYTES 4200
#define READ_BYTES (256 * 1024)
#define LENGTH_BYTES 4
#define CHUNK_BYTES_MAX (STORE_CHUNK_BYTES_MAX + STATE_VALUE_BYTES_MAX + 4096)
#define MANIFEST_BYTES_MAX (BACKUP_MAGIC_LEN + BACKUP_MANIFEST_ENCODED_MAX + BACKUP_DIGEST_BYTES)
#define RECORDS_MAX 1000000
#define RECORD_TTL_MS 86400000

struct backup {
    char *dir;
    uint8_t *file; /* the manifest's bytes */
    size_t file_len;
    uint8_t *memory;
    struct backup_manifest manifest;
    const struct backup_key *key; /* once an encrypted backup is unlocked */
    uint8_t webhook_key[IDENTITY_HOOK_KEY_BYTES + BACKUP_SEAL_BYTES];
};

/* The bytes of an image, decrypted if necessary. */
struct image_reader {
    FILE *file;
    const struct backup_key *key; /* NULL: not encrypted */
    struct bytes left;            /* of the present block */
    bool bad_block;
    uint8_t box[BACKUP_BLOCK_BYTES_MAX + BACKUP_SEAL_BYTES], plain[BACKUP_BLOCK_BYTES_MAX + BACKUP_SEAL_BYTES];
    uint8_t chunk[CHUNK_BYTES_MAX];
};

/* ---- the manifest */

static enum status read_manifest (struct backup *backup, struct backup_error *error)
{
    char path[PATH_BYTES];
    if (snprintf (path, sizeof path, "%s/" BACKUP_MANIFEST_NAME, backup->dir) >= (int) sizeof path)
        return backup_fail (error, STATUS_NOT_FOUND, "the folder's name is too long");
    FILE *file = fopen (path, "rbe");
    if (file == NULL && (errno == ENOENT || errno == ENOTDIR))
        return backup_fail (
            error, STATUS_NOT_FOUND, "%s is no backup: it has no file " BACKUP_MANIFEST_NAME, backup->dir);
    if (file == NULL)
        return backup_fail (error, STATUS_INTERNAL, "%s cannot be read: %s", path, strerror (errno));
    backup->file_len = fread (backup->file, 1, MANIFEST_BYTES_MAX + 1, file);
    bool bad = ferror (file) != 0;
    int why = errno;
    fclose (file);
    if (bad)
        return backup_fail (error, STATUS_INTERNAL, "%s cannot be read: %s", path, strerror (why));
    if (backup->file_len > MANIFEST_BYTES_MAX)
        return backup_fail (error, STATUS_DATA_LOSS, BACKUP_MANIFEST_NAME " is longer than a manifest can be");
    struct arena arena;
    arena_init (&arena, backup->memory, BACKUP_MANIFEST_ARENA_MAX + 64);
    return backup_parse (bytes_of (backup->file, backup->file_len), &arena, &backup->manifest, error);
}

enum status backup_open (const char *dir, struct backup **out, struct backup_error *error)
{
    struct backup *backup = calloc (1, sizeof *backup);
    if (backup == NULL)
        return backup_fail (error, STATUS_RESOURCE_EXHAUSTED, "out of memory");
    backup->dir = strdup (dir);
    backup->file = malloc (MANIFEST_BYTES_MAX + 1);
    backup->memory = malloc (BACKUP_MANIFEST_ARENA_MAX + 64);
    enum status status = backup->dir == NULL || backup->file == NULL || backup->memory == NULL || sodium_init () < 0
                             ? backup_fail (error, STATUS_RESOURCE_EXHAUSTED, "out of memory")
                             : read_manifest (backup, error);
    if (status != STATUS_OK)
        backup_close (&backup);
    else
        *out = backup;
    return status;
}

void backup_close (struct backup **backup_at)
{
    struct backup *backup = *backup_at;
    if (backup == NULL)
        return;
    free (backup->dir);
    free (backup->file);
    free (backup->memory);
    sodium_memzero (backup->webhook_key, sizeof backup->webhook_key);
    free (backup);
    *backup_at = NULL;
}

enum status backup_unlock (struct backup *backup, const struct backup_key *key, struct backup_error *error)
{
    const struct backup_manifest *manifest = &backup->manifest;
    struct bytes plain;
    if (!manifest->has_encrypted_to)
        return STATUS_OK;
    enum status status = backup_key_check (key, manifest->encrypted_to, backup->dir, error);
    if (status != STATUS_OK)
        return status;
    if (manifest->has_webhook_key && !backup_unseal (key, manifest->webhook_key, backup->webhook_key, &plain))
        return backup_fail (error, STATUS_DATA_LOSS, "the webhook key in " BACKUP_MANIFEST_NAME " does not decrypt");
    backup->key = key;
    return STATUS_OK;
}

const uint8_t *backup_webhook_key (const struct backup *backup)
{
    const struct backup_manifest *manifest = &backup->manifest;
    if (!manifest->has_webhook_key || (manifest->has_encrypted_to && backup->key == NULL))
        return NULL;
    return manifest->has_encrypted_to ? backup->webhook_key : manifest->webhook_key.data;
}

const struct backup_manifest *backup_manifest (const struct backup *backup)
{
    return &backup->manifest;
}

const uint8_t *backup_digest (const struct backup *backup)
{
    return backup->file + backup->file_len - BACKUP_DIGEST_BYTES;
}

/* ---- images */

static FILE *open_image (const struct backup *backup, uint32_t shard, struct backup_error *error, enum status *status)
{
    char path[PATH_BYTES];
    snprintf (path, sizeof path, "%s/" BACKUP_IMAGE_NAME, backup->dir, shard);
    FILE *file = fopen (path, "rbe");
    *status = STATUS_OK;
    if (file == NULL && errno == ENOENT)
        *status = backup_fail (error, STATUS_DATA_LOSS, BACKUP_IMAGE_NAME " is missing", shard);
    else if (file == NULL)
        *status = backup_fail (error, STATUS_INTERNAL, "%s cannot be read: %s", path, strerror (errno));
    return file;
}

static enum status check_digest (
    FILE *file, const struct backup_image *image, uint8_t *buffer, struct backup_error *error)
{
    uint8_t digest[BACKUP_DIGEST_BYTES];
    crypto_generichash_state state;
    uint64_t bytes = 0;
    size_t len;
    uint32_t shard = (uint32_t) image->shard;
    crypto_generichash_init (&state, NULL, 0, sizeof digest);
    while ((len = fread (buffer, 1, READ_BYTES, file)) > 0) {
        crypto_generichash_update (&state, buffer, len);
        bytes += len;
    }
    if (ferror (file))
        return backup_fail (error, STATUS_INTERNAL, BACKUP_IMAGE_NAME " cannot be read: %s", shard, strerror (errno));
    crypto_generichash_final (&state, digest, sizeof digest);
    if (bytes != image->bytes)
        return backup_fail (error, STATUS_DATA_LOSS,
            BACKUP_IMAGE_NAME " has %" PRIu64 " bytes, but the manifest says %" PRIu64, shard, bytes, image->bytes);
    if (memcmp (digest, image->digest.data, sizeof digest) != 0)
        return backup_fail (error, STATUS_DATA_LOSS, BACKUP_IMAGE_NAME " is damaged: its digest is another one", shard);
    return STATUS_OK;
}

enum status backup_check_file (const struct backup *backup, uint32_t shard, struct backup_error *error)
{
    enum status status;
    FILE *file = open_image (backup, shard, error, &status);
    if (file == NULL)
        return status;
    uint8_t *buffer = malloc (READ_BYTES);
    status = buffer == NULL ? backup_fail (error, STATUS_RESOURCE_EXHAUSTED, "out of memory")
                            : check_digest (file, &backup->manifest.images[shard], buffer, error);
    free (buffer);
    fclose (file);
    return status;
}

static bool put_row (void *argument, struct bytes key, struct bytes value)
{
    struct state *state = argument;
    state_put (state, key, value);
    return !state_failed (state);
}

static bool next_block (struct image_reader *reader)
{
    uint8_t length[LENGTH_BYTES];
    size_t got = fread (length, 1, sizeof length, reader->file);
    if (got == 0)
        return false;
    size_t len = got == sizeof length ? bytes_get_u32 (length) : 0;
    reader->bad_block = len > sizeof reader->box || fread (reader->box, 1, len, reader->file) != len ||
                        !backup_unseal (reader->key, bytes_of (reader->box, len), reader->plain, &reader->left);
    return !reader->bad_block;
}

/* As fread. */
static size_t read_image (struct image_reader *reader, uint8_t *out, size_t len)
{
    size_t done = 0;
    if (reader->key == NULL)
        return fread (out, 1, len, reader->file);
    while (done < len && !reader->bad_block && (reader->left.len > 0 || next_block (reader))) {
        size_t part = len - done < reader->left.len ? len - done : reader->left.len;
        memcpy (out + done, reader->left.data, part);
        reader->left = bytes_of (reader->left.data + part, reader->left.len - part);
        done += part;
    }
    return done;
}

static enum status read_chunks (struct image_reader *reader, struct backup_stream *stream, struct state *state,
    struct backup_counts *counts, struct backup_error *error)
{
    uint8_t length[LENGTH_BYTES];
    enum status status = STATUS_OK;
    size_t got;
    while (status == STATUS_OK && (got = read_image (reader, length, sizeof length)) > 0) {
        size_t len = got == sizeof length ? bytes_get_u32 (length) : 0;
        if (len == 0 || len > CHUNK_BYTES_MAX || read_image (reader, reader->chunk, len) != len)
            status = backup_fail (error, STATUS_DATA_LOSS, BACKUP_IMAGE_NAME " ends within a chunk", stream->shard);
        else
            status = backup_stream_chunk (stream, bytes_of (reader->chunk, len), put_row, state, counts, error);
    }
    if (reader->bad_block)
        return backup_fail (error, STATUS_DATA_LOSS, BACKUP_IMAGE_NAME " does not decrypt", stream->shard);
    if (status == STATUS_OK && !stream->over)
        return backup_fail (error, STATUS_DATA_LOSS, BACKUP_IMAGE_NAME " has no last chunk", stream->shard);
    return status;
}

void backup_services_config (
    uint32_t shard, uint32_t shard_count, const struct id *cluster, struct services_config *config)
{
    *config = (struct services_config){.shard = shard,
        .shard_count = shard_count,
        .records_max = RECORDS_MAX,
        .record_ttl_ms = RECORD_TTL_MS,
        .cluster = bytes_get_u64 (cluster->b)};
}

enum status backup_recount (uint32_t shard, uint32_t shard_count, struct state *state, struct backup_error *error)
{
    static const struct id no_cluster = {{0}};
    struct services_config config;
    char drift[200];
    backup_services_config (shard, shard_count, &no_cluster, &config);
    if (machine_check (&config, state, drift, sizeof drift))
        return STATUS_OK;
    return backup_fail (error, STATUS_DATA_LOSS, BACKUP_IMAGE_NAME " is not sound: %s", shard, drift);
}

enum status backup_load (const struct backup *backup, uint32_t shard, struct state *state, struct backup_counts *counts,
    struct backup_error *error)
{
    const struct backup_image *image = &backup->manifest.images[shard];
    size_t scratch_bytes = backup_row_scratch_bytes ();
    struct arena scratch;
    struct backup_stream stream = {.shard = shard, .index = image->index, .term = image->term, .scratch = &scratch};
    enum status status;
    if (backup->manifest.has_encrypted_to && backup->key == NULL)
        return backup_key_check (NULL, backup->manifest.encrypted_to, backup->dir, error);
    FILE *file = open_image (backup, shard, error, &status);
    if (file == NULL)
        return status;
    struct image_reader *reader = calloc (1, sizeof *reader);
    uint8_t *memory = malloc (scratch_bytes);
    if (reader == NULL || memory == NULL) {
        status = backup_fail_memory (error);
    } else {
        arena_init (&scratch, memory, scratch_bytes);
        reader->file = file;
        reader->key = backup->key;
        status = check_digest (file, image, reader->chunk, error);
        rewind (file); // NOLINT(bugprone-unsafe-functions): if it fails, read_chunks finds no data and says so
        if (status == STATUS_OK)
            status = read_chunks (reader, &stream, state, counts, error);
    }
    free (reader);
    free (memory);
    fclose (file);
    return status == STATUS_OK ? backup_recount (shard, (uint32_t) backup->manifest.shard_count, state, error) : status;
}
