/* A log entry with what it did to a shard, as a file keeps it for later releases (test/compat): they must do the same with it.
 *
 * Ten numbers of 8 bytes, big-endian, then the payload. `before` and `after` are hashes of the whole state.
 */
#ifndef MAITRED_TEST_SUPPORT_ENTRY_RECORD_H
#define MAITRED_TEST_SUPPORT_ENTRY_RECORD_H

#include <stdio.h>

#include "node/services/services.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"

struct entry_record {
    uint64_t len;   /* of the payload */
    uint64_t index; /* 1: the first of a new shard */
    uint64_t rules; /* in force */
    uint64_t shard, shard_count, records_max, record_ttl_ms;
    uint64_t before, after;
    uint64_t reply;
};

#define ENTRY_RECORD_NUMBERS (sizeof (struct entry_record) / sizeof (uint64_t))

static inline uint64_t entry_record_reply (const struct services_reply *reply)
{
    uint64_t sum = checksum64 ((uint64_t) reply->status * 2 + reply->replayed, reply->body);
    if (reply->reason != NULL)
        sum = checksum64 (sum, bytes_text (reply->reason));
    return reply->message != NULL ? checksum64 (sum, bytes_text (reply->message)) : sum;
}

static inline void entry_record_write (const char *path, const struct entry_record *record, struct bytes payload)
{
    uint8_t head[sizeof *record];
    uint64_t numbers[ENTRY_RECORD_NUMBERS];
    memcpy (numbers, record, sizeof numbers);
    for (size_t i = 0; i < ENTRY_RECORD_NUMBERS; i++)
        bytes_put_u64 (head + 8 * i, numbers[i]);
    FILE *file = fopen (path, "ab");
    maitre_assert (file != NULL);
    maitre_assert (fwrite (head, sizeof head, 1, file) == 1);
    maitre_assert (fwrite (payload.data, payload.len, 1, file) == 1);
    maitre_assert (fclose (file) == 0);
}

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
