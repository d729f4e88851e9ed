/* Finds the one kind of damage in a manifest that RocksDB cannot report itself. It takes a record of certain types for part of a
 * recycled file, before it looks at the checksum. RocksDB 9 then reads that record again for ever, and older ones ignore the
 * rest of the file. A manifest is never recycled, so such a type is damage.
 *
 * A manifest has the format of a write-ahead file (log/wal.h). What cannot be read here is left for RocksDB to report. */
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "node/store/folder/store_internal.h"

#define BLOCK_BYTES 32768
#define HEADER_BYTES 7 /* checksum u32 | length u16, little-endian | type u8 */
#define PREFIX "MANIFEST-"

static int open_in (const char *dir, const char *name)
{
    char path[PATH_MAX];
    const int len = snprintf (path, sizeof path, "%s/%s", dir, name);
    return len < 0 || (size_t) len >= sizeof path ? -1 : open (path, O_RDONLY | O_CLOEXEC);
}

/* The file that CURRENT names, or -1. */
static int open_manifest (const char *dir)
{
    char name[64] = "";
    const int fd = open_in (dir, "CURRENT");
    if (fd < 0)
        return -1;
    const bool is_read = read (fd, name, sizeof name - 1) > 0;
    close (fd);
    name[strcspn (name, "\n")] = '\0';
    return is_read && strncmp (name, PREFIX, strlen (PREFIX)) == 0 ? open_in (dir, name) : -1;
}

static bool has_recycled_type (const uint8_t *block, size_t len)
{
    for (size_t at = 0; at + HEADER_BYTES <= len; at += HEADER_BYTES + (block[at + 4] | (size_t) block[at + 5] << 8)) {
        const uint8_t type = block[at + 6];
        if ((type >= 5 && type <= 8) || type == 11 || type == 131)
            return true;
    }
    return false;
}

bool database_manifest_seems_recycled (const char *dir)
{
    uint8_t block[BLOCK_BYTES];
    const int fd = open_manifest (dir);
    if (fd < 0)
        return false;
    bool found = false;
    for (ssize_t len = BLOCK_BYTES; len == BLOCK_BYTES && !found;) {
        len = read (fd, block, sizeof block);
        found = len > 0 && has_recycled_type (block, (size_t) len);
    }
    close (fd);
    return found;
}
