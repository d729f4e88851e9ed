/* The cursor of the cluster feed: a position in the feed of every shard, as text that fits into a URL.
 *
 * Pure. Thread safety: no shared state.
 * Layout: "c", then numbers: the cluster, the count of shards, the next event of each shard, and a checksum of the text
 * before it. A number is written five bits to a character, lowest first. The characters are those of base64url; the
 * second half of that alphabet means that the number continues.
 */
#ifndef MAITRE_CLUSTER_CURSOR_H
#define MAITRE_CLUSTER_CURSOR_H

#include <stdint.h>

#define CLUSTER_CURSOR_SHARDS_MAX 4096

struct cluster_cursor {
    uint64_t cluster;
    uint32_t shard_count;
    uint64_t *next; /* for each shard, the first event that has not been read; owned */
};

/* Returns the text, which the caller frees, or NULL without memory. */
char *cluster_cursor_write (const struct cluster_cursor *cursor);

/* False if the text is not a cursor, or without memory. The caller frees cursor->next in either case. */
bool cluster_cursor_read (const char *text, struct cluster_cursor *cursor);

#endif
