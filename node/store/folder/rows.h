/* How many rows each replica's state has: a second guard, which believes no library, against a reading of everything that
 * leaves some out and says that all is well.
 *
 * Room: node/store/folder, private to node/store. Thread safety: any thread; written and saved by the flush thread.
 * A table that has held all of a state knows their number, and each write-back brings it along: what is then found for that very
 * applied index is that many, or DATA_LOSS. Not known, and not checked: a state that is larger than the memory it may have,
 * and what an older release wrote back.
 * In files/rows (store.h), for each replica: shard u32 | replica u64 | generation u32 | applied index u64 | rows u64,
 * big-endian. It is written behind the state: what does not fit it says nothing.
 */
#ifndef MAITRED_NODE_STORE_FOLDER_ROWS_H
#define MAITRED_NODE_STORE_FOLDER_ROWS_H

#include "node/store/folder/store_internal.h"

/* What a write-back left. index 0: not known. */
void rows_set (struct store *store, uint32_t shard, uint64_t replica, const struct registry_rows *rows);

/* To files/rows, and from there once the registry is filled. */
void rows_save (struct store *store);
void rows_load (struct store *store);

/* The number as of an applied index; false where it is not known. */
bool rows_at (
    struct store *store, uint32_t shard, uint64_t replica, uint32_t generation, uint64_t index, uint64_t *count);

/* DATA_LOSS where the two are not the same. */
WARN_UNUSED enum status rows_compare (uint64_t written, uint64_t found, struct store_error *error);

#endif
