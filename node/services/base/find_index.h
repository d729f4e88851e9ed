/* A node's cache of the trigrams in its providers' reservations, so that finding a guest loads only likely ones.
 * Searches fill it as they go (reserve_find_walk.c). It never supplies a result, and is never stored.
 *
 * Module: node/services/base, pure. One thread at a time. No function charges work, so a read cannot pause inside one.
 *
 * Invariants
 *   1. The owner reports every row that is written, and forgets a shard when its state is replaced or closed.
 *   2. A block has all of its provider's reservations in its range, as they have been since its generation. A read that
 *      has paused sees an older state, and so neither uses a newer block nor adds one that has changed since.
 *   3. A provider's blocks do not overlap, and all blocks take at most FIND_INDEX_BYTES_MAX.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_FIND_INDEX_H
#define MAITRED_NODE_SERVICES_BASE_FIND_INDEX_H

#include "node/services/base/trigrams.h"
#include "node/services/rule_set.h"
#include "schemas/runtime/bytes.h"
#include "schemas/runtime/ids.h"

#define FIND_INDEX_BYTES_MAX ((size_t) 64 * 1024 * 1024)
#define FIND_INDEX_PROVIDERS 64
#define FIND_LANES 64
#define FIND_HASHES 512
#define FIND_READINGS_MAX 13

/* Zeroed, it is empty. */
struct find_index {
    uint64_t generation; /* counts the changes */
    uint64_t uses;
    size_t blocks, count;
    struct find_provider *providers[FIND_INDEX_PROVIDERS];
};

/* The ways in which a search can be meant: as a name, a telephone number, a reference. One has to match. */
struct find_query {
    size_t count;
    struct trigram_query readings[FIND_READINGS_MAX];
};

/* Some of the reservations from `low` on, in descending order. */
struct find_ids {
    struct id low;
    size_t count;
    struct id ids[FIND_LANES];
};

struct find_block {
    uint64_t lanes[FIND_HASHES]; /* a bit for each reservation that has this hash */
    struct find_ids all;
};

void find_index_changed (struct find_index *self, uint32_t shard, struct bytes key);
void find_index_forget (struct find_index *self, uint32_t shard);

/* Begins to follow the provider's changes, in place of the one that was searched longest ago. */
void find_index_watch (struct find_index *self, uint32_t shard, const struct id *provider);

/* Finds the likely reservations below `high` in the next few blocks, and returns the number of those blocks. With 0, none
 * is usable there, and found->low is the end of that gap. */
size_t find_index_search (struct find_view view, const struct id *provider, const struct id *high,
    const struct find_query *query, struct find_ids *found);

/* Keeps a copy of the block that ends below `high`, if the invariants allow it. */
void find_index_add (
    struct find_view view, const struct id *provider, const struct id *high, const struct find_block *block);

void find_block_search (
    const struct find_block *block, const struct id *high, const struct find_query *query, struct find_ids *found);

#endif
