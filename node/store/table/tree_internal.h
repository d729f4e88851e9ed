/* The inside of a tree, shared by its files. Module: node/store/table, library `tree`, pure; private to the tree. */
#ifndef MAITRED_NODE_STORE_TABLE_TREE_INTERNAL_H
#define MAITRED_NODE_STORE_TABLE_TREE_INTERNAL_H

#include "node/store/table/tree_hints.h"
#include "schemas/runtime/assert.h"

/* What malloc keeps beside each block, taken as a constant so that accounts agree on every machine. */
#define BLOCK_OVERHEAD 16

struct tree {
    struct tree_node *root;
    size_t count, bytes;
    struct tree_hints *hints;
};

static inline struct tree_inner *as_inner (struct tree_node *node)
{
    maitre_assert (node->level > 0);
    return (struct tree_inner *) (void *) node;
}

static inline struct tree_leaf *as_leaf (struct tree_node *node)
{
    maitre_assert (node->level == 0);
    return (struct tree_leaf *) (void *) node;
}

static inline size_t node_bytes (unsigned level)
{
    return (level == 0 ? sizeof (struct tree_leaf) : sizeof (struct tree_inner)) + BLOCK_OVERHEAD;
}

#endif
