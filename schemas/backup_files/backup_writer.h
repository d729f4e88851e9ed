/* Writes the folder of a backup (schemas/runtime/backup_format.h).
 *
 * Module: schemas/backup_files, not pure. Blocking. Thread safety: one thread for each writer.
 *
 * Invariant: everything is written into DIR.partial-PID and synced before that folder is renamed. So DIR is a complete
 * backup, or it is as it was before.
 */
#ifndef MAITRED_SCHEMAS_BACKUP_FILES_BACKUP_WRITER_H
#define MAITRED_SCHEMAS_BACKUP_FILES_BACKUP_WRITER_H

#include "schemas/backup_files/backup_seal.h"
#include "schemas/generated/backup.h"

#define BACKUP_PARTIAL_MARK ".partial-"

struct backup_writer;

/* `dir` must be empty or not exist. With a key, which is copied, the backup is encrypted. ALREADY_EXISTS: the folder is not
 * empty; INTERNAL; RESOURCE_EXHAUSTED. */
WARN_UNUSED enum status backup_writer_new (const char *dir, uint32_t shard_count, const struct backup_key *key,
    struct backup_writer **writer, struct backup_error *error);

/* Removes all files unless the backup was finished. */
void backup_writer_destroy (struct backup_writer **writer);

/* The folder that is being written, for further files. */
const char *backup_writer_folder (const struct backup_writer *writer);

/* An image is begun, added to and ended. Beginning a shard's image again replaces it. The image's size and digest are
 * filled in by the writer. Each of these fails with INTERNAL. */
WARN_UNUSED enum status backup_writer_begin (
    struct backup_writer *writer, const struct backup_image *image, struct backup_error *error);
WARN_UNUSED enum status backup_writer_add (struct backup_writer *writer, struct bytes data, struct backup_error *error);
WARN_UNUSED enum status backup_writer_end (struct backup_writer *writer, struct backup_error *error);

/* Writes the manifest and renames the folder. The writer fills in the shards, the images and the encryption; the webhook
 * key is given in plain. Precondition: every shard's image was ended. INTERNAL, RESOURCE_EXHAUSTED. */
WARN_UNUSED enum status backup_writer_finish (
    struct backup_writer *writer, struct backup_manifest manifest, struct backup_error *error);

#endif
