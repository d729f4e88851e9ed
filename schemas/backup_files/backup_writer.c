#include "schemas/backup_files/backup_writer.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/backup_format.h"

#define LENGTH_BYTES 4

struct backup_writer {
    crypto_generichash_state digest; /* of the open image; first, because of its alignment */
    char dir[BACKUP_DIR_BYTES], temporary[BACKUP_DIR_BYTES + 64], path[BACKUP_PATH_BYTES];
    bool created, finished, encrypts;
    struct backup_key key;
    uint32_t shard_count;
    int file; /* the open image; -1: none */
    struct backup_image *image;
    struct backup_image images[BACKUP_MANIFEST_IMAGES_COUNT_MAX];
    uint8_t digests[BACKUP_MANIFEST_IMAGES_COUNT_MAX][BACKUP_DIGEST_BYTES];
    uint8_t block[LENGTH_BYTES + BACKUP_BLOCK_BYTES_MAX + BACKUP_SEAL_BYTES];
    uint8_t manifest[BACKUP_MAGIC_LEN + BACKUP_MANIFEST_ENCODED_MAX + BACKUP_DIGEST_BYTES];
};

static enum status check_empty (const char *dir, struct backup_error *error)
{
    DIR *folder = opendir (dir);
    if (folder == NULL)
        return errno == ENOENT ? STATUS_OK : backup_fail_file (error, dir, "a backup's folder");
    int count = 0;
    while (count < 3 && readdir (folder) != NULL)
        count++;
    closedir (folder);
    return count <= 2
               ? STATUS_OK
               : backup_fail (error, STATUS_ALREADY_EXISTS, "%s is not empty: give each backup a new folder", dir);
}

static enum status create_folder (struct backup_writer *writer, const char *dir, struct backup_error *error)
{
    size_t len = strlen (dir);
    while (len > 1 && dir[len - 1] == '/')
        len--;
    if (len == 0 || len >= sizeof writer->dir)
        return backup_fail (error, STATUS_INTERNAL, "the name of the backup's folder is empty or too long");
    memcpy (writer->dir, dir, len);
    enum status status = check_empty (writer->dir, error);
    if (status != STATUS_OK)
        return status;
    snprintf (
        writer->temporary, sizeof writer->temporary, "%s" BACKUP_PARTIAL_MARK "%ld", writer->dir, (long) getpid ());
    writer->created = mkdir (writer->temporary, 0700) == 0;
    return writer->created ? STATUS_OK : backup_fail_file (error, writer->temporary, "made");
}

enum status backup_writer_new (const char *dir, uint32_t shard_count, const struct backup_key *key,
    struct backup_writer **out, struct backup_error *error)
{
    maitre_assert (shard_count < BACKUP_MANIFEST_IMAGES_COUNT_MAX);
    struct backup_writer *writer = aligned_alloc (alignof (struct backup_writer), sizeof *writer);
    if (writer == NULL || sodium_init () < 0) {
        free (writer);
        return backup_fail_memory (error);
    }
    memset (writer, 0, sizeof *writer);
    writer->file = -1;
    writer->shard_count = shard_count;
    writer->encrypts = key != NULL;
    if (key != NULL)
        memcpy (writer->key.public_key, key->public_key, BACKUP_KEY_BYTES);
    enum status status = create_folder (writer, dir, error);
    if (status == STATUS_OK)
        *out = writer;
    else
        backup_writer_destroy (&writer);
    return status;
}

void backup_writer_destroy (struct backup_writer **writer_at)
{
    struct backup_writer *writer = *writer_at;
    if (writer == NULL)
        return;
    if (writer->file >= 0)
        close (writer->file);
    if (writer->created && !writer->finished)
        (void) backup_remove_folder (writer->temporary);
    free (writer);
    *writer_at = NULL;
}

const char *backup_writer_folder (const struct backup_writer *writer)
{
    return writer->temporary;
}

static enum status open_file (struct backup_writer *writer, const char *name, struct backup_error *error)
{
    if (writer->file >= 0)
        close (writer->file);
    snprintf (writer->path, sizeof writer->path, "%s/%s", writer->temporary, name);
    writer->file = open (writer->path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    return writer->file >= 0 ? STATUS_OK : backup_fail_file (error, writer->path, "made");
}

static enum status close_file (struct backup_writer *writer, struct backup_error *error)
{
    enum status status = fsync (writer->file) == 0 ? STATUS_OK : backup_fail_file (error, writer->path, "synced");
    if (close (writer->file) != 0 && status == STATUS_OK)
        status = backup_fail_file (error, writer->path, "written");
    writer->file = -1;
    return status;
}

enum status backup_writer_begin (
    struct backup_writer *writer, const struct backup_image *image, struct backup_error *error)
{
    char name[BACKUP_NAME_BYTES];
    maitre_assert (image->shard <= writer->shard_count);
    writer->image = &writer->images[image->shard];
    *writer->image = *image;
    writer->image->bytes = 0;
    writer->image->digest = (struct bytes){0};
    crypto_generichash_init (&writer->digest, NULL, 0, BACKUP_DIGEST_BYTES);
    snprintf (name, sizeof name, BACKUP_IMAGE_NAME, (unsigned) (image->shard % BACKUP_MANIFEST_IMAGES_COUNT_MAX));
    return open_file (writer, name, error);
}

enum status backup_writer_add (struct backup_writer *writer, struct bytes data, struct backup_error *error)
{
    maitre_assert (writer->file >= 0);
    for (size_t done = 0; done < data.len; done += BACKUP_BLOCK_BYTES_MAX) {
        size_t left = data.len - done;
        struct bytes block = bytes_of (data.data + done, left < BACKUP_BLOCK_BYTES_MAX ? left : BACKUP_BLOCK_BYTES_MAX);
        if (writer->encrypts) {
            size_t len = backup_seal (&writer->key, block, writer->block + LENGTH_BYTES).len;
            bytes_put_u32 (writer->block, (uint32_t) len);
            block = bytes_of (writer->block, LENGTH_BYTES + len);
        }
        if (!backup_write_all (writer->file, block))
            return backup_fail_file (error, writer->path, "written");
        crypto_generichash_update (&writer->digest, block.data, block.len);
        writer->image->bytes += block.len;
    }
    return STATUS_OK;
}

enum status backup_writer_end (struct backup_writer *writer, struct backup_error *error)
{
    uint8_t *digest = writer->digests[writer->image->shard];
    crypto_generichash_final (&writer->digest, digest, BACKUP_DIGEST_BYTES);
    writer->image->digest = bytes_of (digest, BACKUP_DIGEST_BYTES);
    return close_file (writer, error);
}

static enum status write_manifest (
    struct backup_writer *writer, const struct backup_manifest *manifest, struct backup_error *error)
{
    uint8_t *out = writer->manifest;
    size_t len = 0;
    memcpy (out, BACKUP_MAGIC_2, BACKUP_MAGIC_LEN);
    if (codec_encode (&backup_manifest_type, manifest, out + BACKUP_MAGIC_LEN, BACKUP_MANIFEST_ENCODED_MAX, &len) !=
        STATUS_OK)
        return backup_fail (error, STATUS_INTERNAL, "the backup has a value that its manifest cannot hold");
    len += BACKUP_MAGIC_LEN;
    crypto_generichash (out + len, BACKUP_DIGEST_BYTES, out, len, NULL, 0);
    enum status status = open_file (writer, BACKUP_MANIFEST_NAME, error);
    if (status == STATUS_OK && !backup_write_all (writer->file, bytes_of (out, len + BACKUP_DIGEST_BYTES)))
        status = backup_fail_file (error, writer->path, "written");
    return status == STATUS_OK ? close_file (writer, error) : status;
}

enum status backup_writer_finish (
    struct backup_writer *writer, struct backup_manifest manifest, struct backup_error *error)
{
    manifest.shard_count = writer->shard_count;
    manifest.images = writer->images;
    manifest.images_count = (size_t) writer->shard_count + 1;
    manifest.has_encrypted_to = writer->encrypts;
    manifest.encrypted_to = bytes_of (writer->key.public_key, BACKUP_KEY_BYTES);
    if (writer->encrypts && manifest.has_webhook_key)
        manifest.webhook_key = backup_seal (&writer->key, manifest.webhook_key, writer->block);
    enum status status = write_manifest (writer, &manifest, error);
    if (status != STATUS_OK)
        return status;
    if (!backup_sync_folder (writer->temporary))
        return backup_fail_file (error, writer->temporary, "synced");
    if (rename (writer->temporary, writer->dir) != 0)
        return backup_fail_file (error, writer->temporary, "renamed");
    writer->finished = true;
    return backup_sync_parent (writer->dir) ? STATUS_OK : backup_fail_file (error, writer->dir, "synced");
}
