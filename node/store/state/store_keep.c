#include "node/store/state/store_keep.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/failpoint/failpoint.h"
#include "node/store/state/state_internal.h"

#define NAME_BYTES 32
#define SYNC_BYTES ((size_t) 1024 * 1024) /* one large sync would hold up the syncs of the log */

static void write_hex (FILE *file, struct bytes bytes, char end)
{
    static const char digits[] = "0123456789abcdef";
    for (size_t i = 0; i < bytes.len; i++) {
        putc_unlocked (digits[bytes.data[i] >> 4], file);
        putc_unlocked (digits[bytes.data[i] & 15], file);
    }
    putc_unlocked (end, file);
}

static bool sync_file (FILE *file)
{
    return !failpoint (FAILPOINT_STATE_KEEP) && fflush (file) == 0 && !ferror (file) && fdatasync (fileno (file)) == 0;
}

static enum status write_rows (
    FILE *file, const char *path, struct store_cursor *cursor, const atomic_bool *cancel, struct store_error *error)
{
    struct bytes key, value;
    enum status status;
    size_t unsynced = 0;
    while ((status = store_cursor_next (cursor, &key, &value, error)) == STATUS_OK) {
        if (atomic_load (cancel))
            return store_fail (error, STATUS_CANCELLED, "the disk is full, or the node stops");
        write_hex (file, key, ' ');
        write_hex (file, value, '\n');
        unsynced += 2 * (key.len + value.len + 1);
        if (unsynced < SYNC_BYTES)
            continue;
        if (!sync_file (file))
            return store_refused (error, "%s cannot be written", path);
        unsynced = 0;
    }
    if (status != STATUS_NOT_FOUND && status != STATUS_ABORTED)
        return status;
    return sync_file (file) ? STATUS_OK : store_refused (error, "%s cannot be written", path);
}

static enum status write_file (
    const char *path, struct store_cursor *cursor, const atomic_bool *cancel, struct store_error *error)
{
    int fd = open (path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    FILE *file = fd < 0 ? NULL : fdopen (fd, "w");
    if (file == NULL) {
        enum status status = store_refused (error, "%s cannot be made", path);
        if (fd >= 0)
            close (fd);
        return status;
    }
    enum status status = write_rows (file, path, cursor, cancel, error);
    fclose (file); /* it is synced, or about to be removed */
    return status;
}

enum status store_keep_rows (struct store *store, uint32_t shard, struct store_cursor *cursor,
    const atomic_bool *cancel, uint32_t *folder, struct store_error *error)
{
    char *aside, name[NAME_BYTES];
    enum status status = folder_make_aside (&store->folder, &aside, error);
    if (status != STATUS_OK)
        return status;
    snprintf (name, sizeof name, "shard-%u.rows", shard);
    char *path = small_file_path (aside, name);
    status = path != NULL ? write_file (path, cursor, cancel, error)
                          : store_fail (error, STATUS_RESOURCE_EXHAUSTED, "out of memory");
    if (status == STATUS_OK &&
        (small_file_sync_dir (aside) != STATUS_OK || small_file_sync_dir (store->folder.dir) != STATUS_OK))
        status = store_refused (error, "%s cannot be synced", aside);
    if (status == STATUS_OK)
        *folder = (uint32_t) strtoul (strrchr (aside, '-') + 1, NULL, 10);
    else
        (void) folder_remove_sub (&store->folder, strrchr (aside, '/') + 1);
    free (path);
    free (aside);
    return status;
}

bool store_keep_exists (const struct store *store, uint32_t folder)
{
    char name[NAME_BYTES];
    snprintf (name, sizeof name, "damaged-%u", folder);
    return small_file_exists (store->folder.dir, name);
}
