/* A log entry as cluster.ReadLog and an archive carry it: term (64 bits), length (32 bits) and payload, big-endian. The
 * payload of an entry that is not a command is empty. Pure. */
#ifndef MAITRED_SCHEMAS_BACKUP_FILES_ARCHIVE_ENTRY_H
#define MAITRED_SCHEMAS_BACKUP_FILES_ARCHIVE_ENTRY_H

#include "schemas/runtime/bytes.h"

#define ARCHIVE_ENTRY_HEAD_BYTES 12
#define ARCHIVE_PART_BYTES_MAX 524288 /* the entries of one log-part; more than the largest entry */

struct archive_entry {
    uint64_t term;
    struct bytes payload;
};

/* Returns the number of bytes written: the head and the payload. */
static inline size_t archive_entry_write (const struct archive_entry *entry, uint8_t *out)
{
    bytes_put_u64 (out, entry->term);
    bytes_put_u32 (out + 8, (uint32_t) entry->payload.len);
    if (entry->payload.len > 0)
        memcpy (out + ARCHIVE_ENTRY_HEAD_BYTES, entry->payload.data, entry->payload.len);
    return ARCHIVE_ENTRY_HEAD_BYTES + entry->payload.len;
}

/* Takes the first entry off `entries`, and borrows its payload. False if no whole entry is left. */
static inline bool archive_entry_take (struct bytes *entries, struct archive_entry *entry)
{
    if (entries->len < ARCHIVE_ENTRY_HEAD_BYTES)
        return false;
    size_t len = bytes_get_u32 (entries->data + 8), left = entries->len - ARCHIVE_ENTRY_HEAD_BYTES;
    if (len > left)
        return false;
    entry->term = bytes_get_u64 (entries->data);
    entry->payload = bytes_of (entries->data + ARCHIVE_ENTRY_HEAD_BYTES, len);
    *entries = bytes_of (entry->payload.data + len, left - len);
    return true;
}

#endif
