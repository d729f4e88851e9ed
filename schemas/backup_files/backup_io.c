#include "schemas/backup_files/backup_io.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <unistd.h>

enum status backup_fail (struct backup_error *error, enum status status, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (error->text, sizeof error->text, format, arguments);
    va_end (arguments);
    return status;
}

enum status backup_fail_file (struct backup_error *error, const char *path, const char *verb)
{
    return backup_fail (error, STATUS_INTERNAL, "%s cannot be %s: %s", path, verb, strerror (errno));
}

enum status backup_fail_memory (struct backup_error *error)
{
    return backup_fail (error, STATUS_RESOURCE_EXHAUSTED, "out of memory");
}

const char *backup_time_text (uint64_t time_ms, char out[DATE_TEXT_SIZE])
{
    return date_format ((int64_t) (time_ms / 1000), "%Y-%m-%dT%H:%M:%SZ", out);
}

bool backup_write_all (int file, struct bytes data)
{
    for (size_t done = 0; done < data.len;) {
        ssize_t written = write (file, data.data + done, data.len - done);
        if (written < 0 && errno == EINTR)
            continue;
        if (written <= 0)
            return false;
        done += (size_t) written;
    }
    return true;
}

bool backup_sync_folder (const char *path)
{
    int folder = open (path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool synced = folder >= 0 && fsync (folder) == 0;
    int why = errno;
    if (folder >= 0)
        close (folder);
    errno = why;
    return synced;
}

bool backup_sync_parent (const char *path)
{
    char parent[BACKUP_PATH_BYTES];
    snprintf (parent, sizeof parent, "%s", path);
    char *slash = strrchr (parent, '/');
    if (slash == NULL)
        return backup_sync_folder (".");
    slash[slash == parent ? 1 : 0] = '\0';
    return backup_sync_folder (parent);
}

bool backup_remove_folder (const char *path)
{
    int file = open (path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    DIR *folder = file < 0 ? NULL : fdopendir (file);
    if (folder == NULL) {
        if (file >= 0)
            close (file);
        return false;
    }
    for (const struct dirent *item = readdir (folder); item != NULL; item = readdir (folder))
        (void) unlinkat (file, item->d_name, 0); /* what stays makes rmdir fail */
    closedir (folder);
    return rmdir (path) == 0;
}
