/* What all code that handles the files of backups shares: error texts, times as text, and a few file operations.
 *
 * Module: schemas/backup_files, not pure. Blocking. Thread safety: no shared state.
 */
#ifndef MAITRED_SCHEMAS_BACKUP_FILES_BACKUP_IO_H
#define MAITRED_SCHEMAS_BACKUP_FILES_BACKUP_IO_H

#include "schemas/formats/date.h"
#include "schemas/runtime/bytes.h"
#include "schemas/runtime/status.h"

#define BACKUP_DIR_BYTES 3900 /* the longest path of a folder that a user may name, with its NUL */
#define BACKUP_PATH_BYTES 4096

/* One line for a person: which file, and what is wrong. */
struct backup_error {
    char text[640];
};

/* Writes the line and returns `status`. */
__attribute__ ((format (printf, 3, 4))) enum status backup_fail (
    struct backup_error *error, enum status status, const char *format, ...);

/* "PATH cannot be VERB: " and the text of errno. Returns INTERNAL. */
enum status backup_fail_file (struct backup_error *error, const char *path, const char *verb);

/* Returns RESOURCE_EXHAUSTED. */
enum status backup_fail_memory (struct backup_error *error);

/* 2027-05-20T14:03:07Z, rounded down to the second. */
const char *backup_time_text (uint64_t time_ms, char out[DATE_TEXT_SIZE]);

/* These return false with errno set. */
bool backup_write_all (int file, struct bytes data);
bool backup_sync_folder (const char *path);
bool backup_sync_parent (const char *path);
/* Removes a folder and the files in it. It follows no link, and enters no other folder. */
bool backup_remove_folder (const char *path);

#endif
