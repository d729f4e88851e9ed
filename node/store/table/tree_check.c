/* Asserts the invariants of a tree and of its hints. */
#include "node/store/table/tree_internal.h"

/* Checks a subtree; returns its first entry and adds up what it holds. */
static struct tree_entry *check_node (
    const struct tree *tree, struct tree_node *node, size_t *count, size_t *bytes, struct tree_leaf **previous)
{
    tree_node_check (node);
    maitre_assert (node == tree->root || node->count >= TREE_SLOTS_MIN);
    *bytes += node_bytes (node->level);
    if (node->level == 0) {
        struct tree_leaf *leaf = as_leaf (node);
        maitre_assert (leaf->prev == *previous);
        maitre_assert (*previous == NULL || (*previous)->next == leaf);
        *previous = leaf;
        *count += node->count;
        for (unsigned i = 0; i < node->count; i++) {
            maitre_assert (!tree_hints_above_all (tree->hints, tree_key (node->entry[i])));
            *bytes += tree_entry_bytes (node->entry[i]);
        }
        return node->count > 0 ? node->entry[0] : NULL;
    }
    struct tree_inner *inner = as_inner (node);
    struct tree_entry *first = NULL;
    for (unsigned i = 0; i <= node->count; i++) {
        maitre_assert (inner->child[i]->level + 1 == node->level);
        struct tree_entry *child_first = check_node (tree, inner->child[i], count, bytes, previous);
        maitre_assert (i == 0 || node->entry[i - 1] == child_first);
        first = i == 0 ? child_first : first;
    }
    return first;
}

static void check_hint (const struct tree *tree, const struct tree_leaf *leaf)
{
    if (leaf == NULL)
        return;
    struct tree_cursor cursor;
    tree_seek (tree, leaf->node.count > 0 ? tree_key (leaf->node.entry[0]) : (struct bytes){0}, &cursor);
    maitre_assert (cursor.leaf == leaf);
}

void tree_check (const struct tree *tree)
{
    size_t count = 0, bytes = 0;
    struct tree_leaf *last = NULL;
    check_node (tree, tree->root, &count, &bytes, &last);
    maitre_assert (last->next == NULL);
    maitre_assert (count == tree->count);
    maitre_assert (bytes == tree->bytes);
    for (unsigned i = 0; i < TREE_MEMOS; i++) {
        struct tree_cursor cursor;
        struct tree_entry *entry = tree->hints->memos[i].entry;
        if (entry == NULL)
            continue;
        tree_seek (tree, tree_key (entry), &cursor);
        const struct tree_entry *there = tree_next (&cursor);
        maitre_assert (there == entry);
    }
    for (unsigned i = 0; i < TREE_FINGERS; i++)
        check_hint (tree, tree->hints->fingers[i]);
    for (unsigned i = 0; i < TREE_RUNS; i++)
        check_hint (tree, tree->hints->runs[i].leaf);
}
