/* The cursor of one shard's event feed. Nodes issue it; libmaitre packs those of all shards into one cursor.
 *
 * Pure. Thread safety: no shared state.
 * Layout, big-endian: version u8, shard u16, cluster u64, the number of the next event u64, checksum u32.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_FEED_CURSOR_H
#define MAITRED_SCHEMAS_RUNTIME_FEED_CURSOR_H

#include <stdint.h>

#include "schemas/runtime/bytes.h"

#define FEED_CURSOR_BYTES 23
#define FEED_SEQ_BITS 40 /* of an event's number; the higher ones count the cluster's recoveries */

struct feed_cursor {
    uint32_t shard;
    uint64_t cluster;
    uint64_t next; /* the first event that has not been read */
};

/* The number under which the shard stores that event. */
static inline uint64_t feed_cursor_stored (uint64_t seq)
{
    return seq & ((UINT64_C (1) << FEED_SEQ_BITS) - 1);
}

/* Returns the bytes, which lie in `out`. */
struct bytes feed_cursor_write (struct feed_cursor cursor, uint8_t out[FEED_CURSOR_BYTES]);

/* False if the bytes are not a cursor. */
bool feed_cursor_read (struct bytes in, struct feed_cursor *cursor);

#endif
