#include "node/backup/spool.h"

#include <stdlib.h>
#include <unistd.h>

#include "schemas/runtime/assert.h"

enum status spool_init (struct spool *spool, const char *dir, uint32_t shard_count, struct backup_error *error)
{
    *spool = (struct spool){.dir = dir, .shard_count = shard_count, .entry = malloc (ARCHIVE_PART_BYTES_MAX)};
    return spool->entry != NULL ? STATUS_OK : backup_fail_memory (error);
}

static void name_file (struct spool *spool, uint32_t shard)
{
    snprintf (spool->path, sizeof spool->path, "%s/spool-%04u", spool->dir, shard);
}

void spool_close (struct spool *spool)
{
    if (spool->file != NULL)
        fclose (spool->file);
    for (uint32_t shard = 0; spool->dir != NULL && shard <= spool->shard_count; shard++) {
        name_file (spool, shard);
        unlink (spool->path);
    }
    free (spool->entry);
    *spool = (struct spool){0};
}

static enum status open_file (struct spool *spool, uint32_t shard, bool writes, struct backup_error *error)
{
    bool closed = spool->file == NULL || fclose (spool->file) == 0;
    spool->file = NULL;
    if (!closed)
        return backup_fail_file (error, spool->path, "written");
    name_file (spool, shard);
    spool->shard = shard;
    spool->writes = writes;
    spool->file = fopen (spool->path, "a+be"); /* reading begins at the start, and a shard may have no entries */
    return spool->file != NULL ? STATUS_OK : backup_fail_file (error, spool->path, "opened");
}

enum status spool_append (
    struct spool *spool, uint32_t shard, const struct archive_entry *entry, struct backup_error *error)
{
    maitre_assert (entry->payload.len <= ARCHIVE_PART_BYTES_MAX - ARCHIVE_ENTRY_HEAD_BYTES);
    bool open = spool->file != NULL && spool->shard == shard && spool->writes;
    enum status status = open ? STATUS_OK : open_file (spool, shard, true, error);
    size_t len = archive_entry_write (entry, spool->entry);
    if (status == STATUS_OK && fwrite (spool->entry, 1, len, spool->file) != len)
        return backup_fail_file (error, spool->path, "written");
    return status;
}

enum status spool_rewind (struct spool *spool, uint32_t shard, struct backup_error *error)
{
    enum status status = open_file (spool, shard, false, error);
    if (status == STATUS_OK && fseek (spool->file, 0, SEEK_SET) != 0)
        return backup_fail_file (error, spool->path, "read");
    return status;
}

enum status spool_next (struct spool *spool, struct archive_entry *entry, struct backup_error *error)
{
    const size_t head = ARCHIVE_ENTRY_HEAD_BYTES;
    size_t len = fread (spool->entry, 1, head, spool->file) == head ? bytes_get_u32 (spool->entry + 8) : SIZE_MAX;
    if (len <= ARCHIVE_PART_BYTES_MAX - head && fread (spool->entry + head, 1, len, spool->file) == len) {
        struct bytes whole = bytes_of (spool->entry, head + len);
        if (archive_entry_take (&whole, entry))
            return STATUS_OK;
    }
    return backup_fail (error, STATUS_INTERNAL, "%s cannot be read back", spool->path);
}
