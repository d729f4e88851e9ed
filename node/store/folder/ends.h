/* Where the tables of each replica's state end. A start that knows it asks the disk for no key behind that, and need not look for
 * the last row of each table in every file.
 *
 * Room: node/store/folder, private to node/store. Thread safety: any thread; written and saved by the flush thread.
 * In files/ends (store.h), for each replica: shard u32 | replica u64 | generation u32 | applied index u64 | length u16, big-endian,
 * and so many bytes of table_holes.c. It is written behind the state: what does not fit it says nothing.
 */
#ifndef MAITRED_NODE_STORE_FOLDER_ENDS_H
#define MAITRED_NODE_STORE_FOLDER_ENDS_H

#include "node/store/folder/store_internal.h"

/* One state: a generation of a replica, as of an applied index. */
struct ends_of {
    uint32_t shard, generation;
    uint64_t replica, index;
};

/* What a write-back left, copied. Without memory the ends are not known. */
void ends_set (struct store *store, const struct ends_of *of, struct bytes ends);

/* To files/ends, and from there once the registry is filled. */
void ends_save (struct store *store);
void ends_load (struct store *store);

/* Copies them to out; false where they are not known, or are longer than size. */
bool ends_get (struct store *store, const struct ends_of *of, uint8_t *out, size_t size, size_t *len);

#endif
