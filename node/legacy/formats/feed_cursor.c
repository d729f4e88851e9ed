#include "node/legacy/formats/feed_cursor.h"

#include "schemas/runtime/checksum.h"

#define VERSION 1
#define SUMMED_BYTES (FEED_CURSOR_BYTES - sizeof (uint32_t))

static uint32_t sum_of (const uint8_t *cursor)
{
    return (uint32_t) checksum64 (VERSION, bytes_of (cursor, SUMMED_BYTES));
}

struct bytes feed_cursor_write (struct feed_cursor cursor, uint8_t out[FEED_CURSOR_BYTES])
{
    out[0] = VERSION;
    bytes_put_u16 (out + 1, (uint16_t) cursor.shard);
    bytes_put_u64 (out + 3, cursor.cluster);
    bytes_put_u64 (out + 11, cursor.next);
    bytes_put_u32 (out + SUMMED_BYTES, sum_of (out));
    return bytes_of (out, FEED_CURSOR_BYTES);
}

bool feed_cursor_read (struct bytes in, struct feed_cursor *cursor)
{
    if (in.len != FEED_CURSOR_BYTES || in.data[0] != VERSION ||
        bytes_get_u32 (in.data + SUMMED_BYTES) != sum_of (in.data))
        return false;
    *cursor = (struct feed_cursor){.shard = bytes_get_u16 (in.data + 1),
        .cluster = bytes_get_u64 (in.data + 3),
        .next = bytes_get_u64 (in.data + 11)};
    return true;
}
