/* What a tree remembers of its last searches, to spare the next ones the way from the root: each level is a cache miss or two.
 *
 * Room: node/store/table, library `tree`, pure; private to the tree.
 * Memos: entries that were found, by a hash of their key. The same few rows (an offer, its counters) come again with every booking.
 * Fingers: the leaf that was searched last, by a key's first byte. Ids grow with time, so a table's new rows go to one leaf.
 *
 * Invariant: what is remembered is in the tree. Whether it is what is sought is always compared.
 */
#ifndef MAITRED_NODE_STORE_TABLE_TREE_HINTS_H
#define MAITRED_NODE_STORE_TABLE_TREE_HINTS_H

#include "node/store/table/tree_node.h"

#define TREE_MEMOS 128
#define TREE_MEMO_WAYS 4 /* a key may be in any of so many, the newest first */
#define TREE_FINGERS 53  /* a prime: the tags of tables are multiples of 8, and what follows those */

struct tree_hints {
    struct tree_memo {
        uint64_t hash;
        struct tree_entry *entry; /* NULL: nothing is remembered */
    } memos[TREE_MEMOS];
    struct tree_leaf *fingers[TREE_FINGERS];
};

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
}

#endif
