/* What a tree remembers of its last searches, to spare the next ones the way from the root: each level is a cache miss or two.
 *
 * Room: node/store/table, library `tree`, pure; private to the tree.
 * Memos: entries that were found, by a hash of their key. The same few rows (an offer, its counters) come again with every booking.
 * Fingers: the leaf that was searched last, by a key's first byte. Ids grow with time, so a table's new rows go to one leaf.
 * Runs: the same by the first byte and the id behind it, because an index grows at the end of each provider's or customer's rows.
 * Ceilings: for each first byte, a bound above all keys that ever began with it. Most searches check that a new id is unused.
 *
 * Invariants
 *   1. What is remembered is in the tree. Whether it is what is sought is always compared.
 *   2. No key in the tree is above its ceiling.
 */
#ifndef MAITRED_NODE_STORE_TABLE_TREE_HINTS_H
#define MAITRED_NODE_STORE_TABLE_TREE_HINTS_H

#include "node/store/table/tree_node.h"

#define TREE_MEMOS 128
#define TREE_MEMO_WAYS 4 /* a key may be in any of so many, the newest first */
#define TREE_FINGERS 53  /* a prime: the tags of tables are multiples of 8, and what follows those */
#define TREE_RUNS 256
#define TREE_RUN_BYTES 17 /* a tag and an id */

struct tree_hints {
    uint64_t first_bytes[4];          /* a bit for each first byte that has a ceiling */
    uint64_t ceilings[UINT8_MAX + 1]; /* the highest tree_hints_height */
    struct tree_memo {
        uint64_t hash;
        struct tree_entry *entry; /* NULL: nothing is remembered */
    } memos[TREE_MEMOS];
    struct tree_leaf *fingers[TREE_FINGERS];
    struct tree_run {
        uint64_t hash;
        struct tree_leaf *leaf; /* NULL: nothing is remembered */
    } runs[TREE_RUNS];
};

/* The eight bytes behind the first. Among keys with one first byte, a higher key never has a lower height. */
static inline uint64_t tree_hints_height (struct bytes key)
{
    return tree_key_word (key, 1);
}

static inline bool tree_hints_has_ceiling (const struct tree_hints *hints, uint8_t first)
{
    return (hints->first_bytes[first / 64] >> (first % 64) & 1) != 0;
}

/* True: the key is not in the tree. False says nothing. */
static inline bool tree_hints_above_all (const struct tree_hints *hints, struct bytes key)
{
    return key.len > 0 &&
           (!tree_hints_has_ceiling (hints, key.data[0]) || tree_hints_height (key) > hints->ceilings[key.data[0]]);
}

static inline void tree_hints_raise_ceiling (struct tree_hints *hints, struct bytes key)
{
    if (!tree_hints_above_all (hints, key))
        return;
    hints->first_bytes[key.data[0] / 64] |= UINT64_C (1) << (key.data[0] % 64);
    hints->ceilings[key.data[0]] = tree_hints_height (key);
}

/* Spreads keys that differ in any byte; never stored, so it may change. */
static inline uint64_t tree_hints_hash (struct bytes key)
{
    uint64_t mix = key.len * UINT64_C (0x9e3779b97f4a7c15);
    size_t at = 0;
    for (; at + 8 <= key.len; at += 8) {
        uint64_t word;
        memcpy (&word, key.data + at, 8);
        mix = (mix ^ word) * UINT64_C (0xff51afd7ed558ccd);
        mix ^= mix >> 32;
    }
    for (; at < key.len; at++)
        mix = (mix ^ key.data[at]) * UINT64_C (0x100000001b3);
    return mix ^ (mix >> 29);
}

static inline struct tree_memo *tree_hints_ways (struct tree_hints *hints, uint64_t hash)
{
    return &hints->memos[hash % (TREE_MEMOS / TREE_MEMO_WAYS) * TREE_MEMO_WAYS];
}

static inline struct tree_entry *tree_hints_entry (struct tree_hints *hints, uint64_t hash, struct bytes key)
{
    const struct tree_memo *ways = tree_hints_ways (hints, hash);
    for (unsigned i = 0; i < TREE_MEMO_WAYS; i++) {
        if (ways[i].hash == hash && ways[i].entry != NULL && bytes_equal (tree_key (ways[i].entry), key))
            return ways[i].entry;
    }
    return NULL;
}

static inline void tree_hints_found (struct tree_hints *hints, uint64_t hash, struct tree_entry *entry)
{
    struct tree_memo *ways = tree_hints_ways (hints, hash);
    memmove (ways + 1, ways, (TREE_MEMO_WAYS - 1) * sizeof *ways);
    ways[0] = (struct tree_memo){.hash = hash, .entry = entry};
}

static inline void tree_hints_forget_entry (struct tree_hints *hints, const struct tree_entry *entry)
{
    struct tree_memo *ways = tree_hints_ways (hints, tree_hints_hash (tree_key (entry)));
    for (unsigned i = 0; i < TREE_MEMO_WAYS; i++) {
        if (ways[i].entry == entry)
            ways[i].entry = NULL;
    }
}

static inline struct tree_leaf **tree_hints_finger (struct tree_hints *hints, struct bytes key)
{
    return &hints->fingers[key.len == 0 ? 0 : key.data[0] % TREE_FINGERS];
}

/* NULL for a key that is too short to be in an index. The run is this key's only if its hash is *hash. */
static inline struct tree_run *tree_hints_run (struct tree_hints *hints, struct bytes key, uint64_t *hash)
{
    if (key.len <= TREE_RUN_BYTES)
        return NULL;
    *hash = tree_hints_hash (bytes_of (key.data, TREE_RUN_BYTES));
    return &hints->runs[*hash % TREE_RUNS];
}

/* Whether a search from the root would end in this leaf, which may be NULL; then *slot and *found are what it would say. */
static inline bool tree_hints_within (const struct tree_leaf *leaf, struct bytes key, uint32_t *slot, bool *found)
{
    if (leaf == NULL)
        return false;
    __builtin_prefetch (&leaf->next);
    *slot = tree_node_search (&leaf->node, key, found);
    if (*slot == 0)
        return *found;
    return *slot < leaf->node.count || leaf->next == NULL || tree_node_behind (&leaf->next->node, key);
}

static inline void tree_hints_forget_leaf (struct tree_hints *hints, const struct tree_leaf *leaf)
{
    for (unsigned i = 0; i < TREE_FINGERS; i++) {
        if (hints->fingers[i] == leaf)
            hints->fingers[i] = NULL;
    }
    for (unsigned i = 0; i < TREE_RUNS; i++) {
        if (hints->runs[i].leaf == leaf)
            hints->runs[i].leaf = NULL;
    }
}

#endif
