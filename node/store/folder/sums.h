/* What each replica's stored state must add up to (state_sum.h). RocksDB's checksums cannot reveal a row that was wrong
 * before it was written, nor a scan that leaves rows out.
 *
 * Module: node/store/folder, private to node/store. Thread safety: sums_get on any thread; the others on the one thread
 * that may write the state.
 *
 * A sum is saved before the state that it describes, beside the sum of the state that is live until then. So a crash leaves
 * the sum of either. A state without a sum, such as one that an older release wrote, is not checked.
 *
 * files/sums has up to two records for each replica, in big-endian:
 *   shard u32 | replica u64 | generation u32 | applied index u64 | rows u64 | hash u64
 */
#ifndef MAITRED_NODE_STORE_FOLDER_SUMS_H
#define MAITRED_NODE_STORE_FOLDER_SUMS_H

#include "node/store/folder/store_internal.h"

/* Notes the sum of a state that is about to be written. The live generation has the applied index `live_index`. */
void sums_set (
    struct store *store, uint32_t shard, uint64_t replica, uint64_t live_index, const struct registry_sum *next);

/* After a failure the state must not be written. RESOURCE_EXHAUSTED: there is no room. */
WARN_UNUSED enum status sums_save (struct store *store, struct store_error *error);
void sums_load (struct store *store); /* once the registry is filled */

/* False if the sum at that applied index is not known. */
bool sums_get (
    struct store *store, uint32_t shard, uint64_t replica, uint32_t generation, uint64_t index, struct state_sum *sum);

/* Whether the file has a sum of a later generation of the replica. */
bool sums_have_later (struct store *store, uint32_t shard, uint64_t replica, uint32_t generation);

/* ABORTED if the two differ. */
WARN_UNUSED enum status sums_compare (struct state_sum written, struct state_sum found, struct store_error *error);

#endif
