/* Nodes of the tree: sorted entries with 24 bytes of each key beside them, and the search within one node.
 *
 * Room: node/store/table, library `tree`, pure; private to the tree. A lookup touches the lines of prefixes a level and then one
 * entry. Keys of one table share long beginnings (an offer's id before each of its dates), so a node keeps what all its keys
 * have in common once, and takes three words of eight bytes behind it, the later ones for keys that are alike in the first
 * (a customer's id before each reservation's): an entry of its own is a cache miss that only the last comparison may cost.
 *
 * Invariants
 *   1. Entries ascend strictly; entry[i]'s key starts with common[0, skip), and prefix[0][i], prefix[1][i], ... are
 *      the bytes behind that, zero-padded.
 *   2. In an inner node entry[i] is the first entry of the subtree of child[i + 1] (not owned).
 */
#ifndef MAITRED_NODE_STORE_TABLE_TREE_NODE_H
#define MAITRED_NODE_STORE_TABLE_TREE_NODE_H

#include "node/store/table/tree.h"

#define TREE_SLOTS 64
#define TREE_SLOTS_MIN (TREE_SLOTS / 4)
#define TREE_COMMON_MAX 28
#define TREE_WORDS 3
#define TREE_DEPTH_MAX 16

struct tree_node {
    uint16_t count;
    uint8_t skip;
    uint8_t level; /* 0: leaf */
    uint8_t common[TREE_COMMON_MAX];
    uint64_t prefix[TREE_WORDS][TREE_SLOTS];
    struct tree_entry *entry[TREE_SLOTS];
};

struct tree_leaf {
    struct tree_node node;
    struct tree_leaf *prev, *next;
};

struct tree_inner {
    struct tree_node node;
    struct tree_node *child[TREE_SLOTS + 1];
};

/* The eight bytes of key from `skip`, zero-padded, so that integer order is byte order. */
static inline uint64_t tree_key_word (struct bytes key, size_t skip)
{
    if (key.len >= skip + 8)
        return bytes_get_u64 (key.data + skip);
    uint64_t padded = 0;
    for (size_t at = skip; at < key.len; at++)
        padded |= (uint64_t) key.data[at] << (56 - 8 * (at - skip));
    return padded;
}

/* The first slot whose key is >= key (count when there is none); *found when it is equal. */
unsigned tree_node_search (const struct tree_node *node, struct bytes key, bool *found);

/* True: all keys of a node that has some are above this one. False: they are not, or its first cache line does not tell. */
bool tree_node_behind (const struct tree_node *node, struct bytes key);

/* True if the node's own bytes cannot tell the key from that of the slot, so that a search reads the slot's entry. */
bool tree_node_ties (const struct tree_node *node, unsigned slot, struct bytes key);

/* Puts an entry into a node with a free slot, at its place in the order. */
void tree_node_insert (struct tree_node *node, unsigned slot, struct tree_entry *entry);

/* Replaces the entry of a slot by one that fits the order there. */
void tree_node_replace (struct tree_node *node, unsigned slot, struct tree_entry *entry);

void tree_node_remove (struct tree_node *node, unsigned slot);

/* Moves n entries from a slot of one node to a slot of another (both orders stay right). */
void tree_node_move (struct tree_node *to, unsigned to_slot, struct tree_node *from, unsigned from_slot, unsigned n);

/* Copies n slots as they are, within one node or between two. The counts and invariant 1 are the caller's. */
void tree_node_copy (
    struct tree_node *to, unsigned to_slot, const struct tree_node *from, unsigned from_slot, size_t n);

/* The entries from this slot on are about to be read: their cache misses come together. */
void tree_node_prefetch (const struct tree_node *node, unsigned slot);

/* Asserts invariant 1. */
void tree_node_check (const struct tree_node *node);

#endif
