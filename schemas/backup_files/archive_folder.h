/* The folder of an archive, which `maitre snapshot archive` fills.
 *
 * Module: schemas/backup_files, not pure. Blocking. Thread safety: no shared state.
 *
 *   000012.log                    a log file (archive_log.h)
 *   000012_2027-05-20T030000Z/    a backup, begun at that time, after the first record of log file 12 was written
 *   encrypt-to.pub                the public key, while the archive is being encrypted
 *   LOCK                          locked by the archiver
 *
 * The numbers give the order, because a clock can go back. Entries with other names are left alone.
 */
#ifndef MAITRED_SCHEMAS_BACKUP_FILES_ARCHIVE_FOLDER_H
#define MAITRED_SCHEMAS_BACKUP_FILES_ARCHIVE_FOLDER_H

#include "schemas/backup_files/backup_io.h"

#define ARCHIVE_NAME_BYTES 64
#define ARCHIVE_NUMBER_MAX 999999999

enum archive_item_kind {
    ARCHIVE_LOG,
    ARCHIVE_BACKUP,
    ARCHIVE_PARTIAL, /* a backup that is being written or removed, or was when its archiver was killed */
};

struct archive_item {
    enum archive_item_kind kind;
    uint32_t number;
    uint64_t begun_ms; /* of a backup */
    char name[ARCHIVE_NAME_BYTES];
};

struct archive_folder {
    const char *dir;            /* borrowed */
    struct archive_item *items; /* by number, then by kind */
    size_t count;
};

/* Lists the folder. NOT_FOUND, INTERNAL, RESOURCE_EXHAUSTED; it needs archive_folder_close in any case. */
WARN_UNUSED enum status archive_folder_init (
    struct archive_folder *folder, const char *dir, struct backup_error *error);
void archive_folder_close (struct archive_folder *folder);

struct archive_item archive_item_make (enum archive_item_kind kind, uint32_t number, uint64_t begun_ms);

/* Returns `out`. */
const char *archive_item_path (const char *dir, const struct archive_item *item, char out[BACKUP_PATH_BYTES]);

/* The number of the newest backup that began at or before `oldest_ms`, other than the very newest; 0 if there is none.
 * Items with lower numbers can be removed. */
uint32_t archive_folder_first_needed (const struct archive_folder *folder, uint64_t oldest_ms);

#endif
