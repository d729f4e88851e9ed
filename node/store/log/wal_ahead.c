/* Zeros behind what a write-ahead file holds. A sync of a file that has grown waits for its new length, too: twice the time, and
 * twice the processor, of one whose bytes alone changed. So the newest file grows by CHUNK_BYTES at once, and RocksDB, which writes
 * at an offset that it counts itself, writes over them. */
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/store/folder/small_file.h"
#include "node/store/log/wal_internal.h"

#define CHUNK_BYTES (256u * 1024)
#define PAGE_BYTES 4096u /* what is written at once becomes one folio, all of which each turn would make dirty */

/* O_APPEND: whoever writes to the file at the same time, the zeros come behind it. */
static void grow (const char *path)
{
    static const uint8_t zeros[PAGE_BYTES];
    int fd = path == NULL ? -1 : open (path, O_WRONLY | O_APPEND | O_CLOEXEC);
    if (fd < 0)
        return; /* without them a sync is only slower */
    for (size_t grown = 0; grown < CHUNK_BYTES && write (fd, zeros, sizeof zeros) > 0;)
        grown += sizeof zeros;
    close (fd);
}

void wal_ahead (const char *dir, size_t *left, size_t bytes)
{
    uint64_t *files = NULL;
    size_t n = 0, framed = bytes + (bytes / WAL_BLOCK_BYTES + 2) * 2 * WAL_HEADER_BYTES;
    if (framed <= *left) {
        *left -= framed;
        return;
    }
    if (wal_list (dir, ".log", &files, &n) == STATUS_OK && n > 0) {
        char *path = wal_path (dir, files[n - 1]);
        grow (path);
        free (path);
    }
    free (files);
    *left = framed < CHUNK_BYTES ? CHUNK_BYTES - framed : 0;
}

size_t wal_block_end (const uint8_t *block, size_t len)
{
    size_t last = len, at = 0; /* behind the last byte that is not zero */
    while (last > 0 && block[last - 1] == 0)
        last--;
    while (at < last && len - at >= WAL_HEADER_BYTES) {
        size_t record = WAL_HEADER_BYTES + ((size_t) block[at + 4] | (size_t) block[at + 5] << 8);
        if (block[at + 6] == 0 || record > len - at)
            return len; /* no record: whoever reads it says so */
        at += record;
    }
    return at < last ? len : at;
}

enum status wal_data_end (int fd, uint64_t *end)
{
    uint8_t *block = malloc (WAL_BLOCK_BYTES);
    struct stat file;
    ssize_t len = block == NULL || fstat (fd, &file) != 0 ? -1 : 0;
    off_t at = len < 0 ? 0 : (file.st_size + WAL_BLOCK_BYTES - 1) / WAL_BLOCK_BYTES * WAL_BLOCK_BYTES;
    *end = 0;
    while (len >= 0 && *end == 0 && at > 0) {
        at -= WAL_BLOCK_BYTES;
        len = pread (fd, block, WAL_BLOCK_BYTES, at);
        size_t in_block = len < 0 ? 0 : wal_block_end (block, (size_t) len);
        *end = in_block == 0 ? 0 : (uint64_t) at + in_block;
    }
    free (block);
    return len < 0 ? STATUS_INTERNAL : STATUS_OK;
}

static enum status trim (const char *path, struct store_error *error)
{
    uint64_t end;
    int fd = path == NULL ? -1 : open (path, O_RDWR | O_CLOEXEC);
    bool cut = fd >= 0 && wal_data_end (fd, &end) == STATUS_OK && ftruncate (fd, (off_t) end) == 0;
    enum status status =
        cut ? STATUS_OK : store_refused (error, "cannot cut the zeros behind %s", path == NULL ? "the log" : path);
    if (fd >= 0)
        close (fd);
    return status;
}

enum status wal_trim (const char *dir, struct store_error *error)
{
    uint64_t *files = NULL;
    size_t n = 0;
    enum status status =
        wal_list (dir, ".log", &files, &n) == STATUS_OK ? STATUS_OK : store_refused (error, "cannot read %s", dir);
    for (size_t i = 0; status == STATUS_OK && i < n; i++) {
        char *path = wal_path (dir, files[i]);
        status = trim (path, error);
        free (path);
    }
    free (files);
    return status;
}
