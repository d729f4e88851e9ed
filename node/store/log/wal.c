#include "node/store/log/wal_internal.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/failpoint/failpoint.h"
#include "node/store/folder/small_file.h"
#include "schemas/runtime/digits.h"

/* At most `len` bytes, less at the end of the file; -1: errno tells. */
static ssize_t read_block (int fd, uint8_t *block, size_t len)
{
    size_t done = 0;
    while (done < len) {
        ssize_t n = read (fd, block + done, len - done);
        if (n < 0 && errno == EINTR)
            continue;
        if (n < 0)
            return -1;
        if (n == 0)
            break;
        done += (size_t) n;
    }
    return (ssize_t) done;
}

char *wal_path (const char *dir, uint64_t file)
{
    char name[32];
    snprintf (name, sizeof name, "%06" PRIu64 ".log", file);
    return small_file_path (dir, name);
}

enum status wal_read_file (
    const char *dir, uint64_t file, wal_take_block *take, void *argument, struct store_error *error)
{
    char *path = wal_path (dir, file);
    uint8_t *block = malloc (WAL_BLOCK_BYTES);
    int fd = path == NULL || block == NULL ? -1 : open (path, O_RDONLY | O_CLOEXEC);
    uint64_t end = 0;
    ssize_t n = fd < 0 || wal_data_end (fd, &end) != STATUS_OK ? -1 : 1;
    for (uint64_t at = 0; n > 0 && at < end; at += (uint64_t) n) {
        n = read_block (fd, block, end - at < WAL_BLOCK_BYTES ? (size_t) (end - at) : WAL_BLOCK_BYTES);
        if (n > 0)
            take (argument, block, (size_t) n, at);
    }
    enum status status = n >= 0 ? STATUS_OK : store_refused (error, "cannot read %s", path == NULL ? dir : path);
    if (fd >= 0)
        close (fd);
    free (block);
    free (path);
    return status;
}

static int file_order (const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *) a, y = *(const uint64_t *) b;
    return x < y ? -1 : x > y;
}

enum status wal_list (const char *dir, const char *ending, uint64_t **files, size_t *n)
{
    *files = NULL;
    *n = 0;
    DIR *folder = opendir (dir);
    if (folder == NULL)
        return errno == ENOENT ? STATUS_OK : STATUS_INTERNAL;
    struct dirent *item;
    enum status status = STATUS_OK;
    while (status == STATUS_OK && (item = readdir (folder)) != NULL) {
        uint64_t number;
        const char *rest = digits_scan (item->d_name, "", 10, UINT64_MAX, &number);
        if (rest == nullptr || strcmp (rest, ending) != 0)
            continue;
        uint64_t *grown = realloc (*files, (*n + 1) * sizeof **files);
        if (grown == NULL) {
            status = STATUS_INTERNAL;
        } else {
            *files = grown;
            grown[(*n)++] = number;
        }
    }
    closedir (folder);
    if (*n > 0)
        qsort (*files, *n, sizeof **files, file_order);
    return status;
}

struct inspection {
    struct wal_scan scan;
    uint64_t size;
};

static void inspect_block (void *argument, const uint8_t *block, size_t len, uint64_t at)
{
    struct inspection *inspection = argument;
    wal_scan_block (&inspection->scan, block, len, at);
    inspection->size = at + len;
}

enum status wal_inspect (const char *dir, struct wal_report *report, struct store_error *error)
{
    *report = (struct wal_report){.condition = WAL_WHOLE};
    struct crc32c *crc = malloc (sizeof *crc);
    uint64_t *files = NULL;
    size_t n = 0;
    enum status status = crc == NULL ? STATUS_INTERNAL : wal_list (dir, ".log", &files, &n);
    if (status != STATUS_OK)
        store_refused (error, "cannot read %s", dir);
    else
        crc32c_init (crc);
    bool more = true;
    for (size_t i = 0; status == STATUS_OK && more && i < n; i++) {
        struct inspection inspection = {.scan = {.crc = crc, .block_bytes = WAL_BLOCK_BYTES}};
        status = wal_read_file (dir, files[i], inspect_block, &inspection, error);
        more = status == STATUS_OK && wal_scan_end (&inspection.scan, files[i], inspection.size, report);
    }
    free (files);
    free (crc);
    return status;
}

enum status wal_cut (const char *dir, const struct wal_report *report, struct store_error *error)
{
    char *path = wal_path (dir, report->file);
    int fd = path == NULL ? -1 : open (path, O_WRONLY | O_CLOEXEC);
    free (path);
    bool cut = fd >= 0 && !failpoint (FAILPOINT_TORN_CUT_BEFORE) && ftruncate (fd, (off_t) report->offset) == 0 &&
               fsync (fd) == 0;
    failpoint_pass (FAILPOINT_TORN_CUT_AFTER);
    if (fd >= 0)
        close (fd);
    return cut ? STATUS_OK
               : store_refused (error, "cannot cut write-ahead file %06" PRIu64 " of %s", report->file, dir);
}
