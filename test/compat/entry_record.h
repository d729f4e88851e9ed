/* A log entry with what it did to a shard, as a release of cluster version 1 to 3 recorded it. node/legacy must do the same.
 *
 * Ten numbers of 8 bytes, big-endian, then the payload. `before` and `after` are hashes of the whole state.
 */
#ifndef MAITRED_TEST_COMPAT_ENTRY_RECORD_H
#define MAITRED_TEST_COMPAT_ENTRY_RECORD_H

#include <stdio.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/bytes.h"

struct entry_record {
    uint64_t len;   /* of the payload */
    uint64_t index; /* 1: the first of a new shard */
    uint64_t rules; /* in force */
    uint64_t shard, shard_count, records_max, record_ttl_ms;
    uint64_t before, after;
    uint64_t reply;
};

#define ENTRY_RECORD_NUMBERS (sizeof (struct entry_record) / sizeof (uint64_t))

/* False at the end of the file. */
static inline bool entry_record_read (FILE *file, struct entry_record *record, uint8_t *payload, size_t size)
{
    uint8_t head[sizeof *record];
    uint64_t numbers[ENTRY_RECORD_NUMBERS];
    if (fread (head, sizeof head, 1, file) != 1)
        return false;
    for (size_t i = 0; i < ENTRY_RECORD_NUMBERS; i++)
        numbers[i] = bytes_get_u64 (head + 8 * i);
    memcpy (record, numbers, sizeof *record);
    maitre_assert (record->len <= size);
    maitre_assert (fread (payload, record->len, 1, file) == 1);
    return true;
}

#endif
