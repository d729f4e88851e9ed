#include "node/store/table/tree.h"

#include <stdlib.h>
#include <string.h>

#include "node/store/table/tree_internal.h"
#include "schemas/runtime/assert.h"

/* The way from the root to a leaf: inner nodes and the child taken in each. */
struct tree_path {
    struct tree_inner *inner[TREE_DEPTH_MAX];
    unsigned child[TREE_DEPTH_MAX];
    unsigned depth;
};

static struct tree_node *node_new (unsigned level)
{
    struct tree_node *node = malloc (level == 0 ? sizeof (struct tree_leaf) : sizeof (struct tree_inner));
    if (node == NULL)
        return NULL;
    node->count = 0;
    node->skip = 0;
    node->level = (uint8_t) level;
    if (level == 0)
        as_leaf (node)->prev = as_leaf (node)->next = NULL;
    return node;
}

static uint8_t *value_of (struct tree_entry *entry)
{
    return (uint8_t *) tree_value (entry).data;
}

size_t tree_entry_bytes (const struct tree_entry *entry)
{
    size_t bytes = sizeof *entry + entry->key_len + entry->value_room + BLOCK_OVERHEAD;
    return entry->value_outside ? bytes + BLOCK_OVERHEAD : bytes;
}

static struct tree_entry *entry_new (struct bytes key, size_t value_len)
{
    size_t size = sizeof (struct tree_entry) + key.len + (value_len > sizeof (void *) ? value_len : sizeof (void *));
    size_t rounded = (size + 15) & ~(size_t) 15;
    struct tree_entry *entry = malloc (rounded);
    if (entry == NULL)
        return NULL;
    *entry = (struct tree_entry){.key_len = (uint16_t) key.len};
    if (key.len > 0)
        memcpy (entry->key, key.data, key.len);
    entry->value_room = (uint32_t) (rounded - sizeof *entry - key.len);
    return entry;
}

static void entry_free (struct tree_entry *entry)
{
    if (entry->value_outside)
        free (value_of (entry));
    free (entry);
}

struct tree *tree_new (void)
{
    struct tree *tree = malloc (sizeof *tree);
    struct tree_node *root = node_new (0);
    struct tree_hints *hints = calloc (1, sizeof *hints);
    if (tree == NULL || root == NULL || hints == NULL) {
        free (tree);
        free (root);
        free (hints);
        return NULL;
    }
    *tree = (struct tree){.root = root, .bytes = node_bytes (0), .hints = hints};
    return tree;
}

static void node_free (struct tree_node *node)
{
    if (node->level == 0) {
        for (unsigned i = 0; i < node->count; i++)
            entry_free (node->entry[i]);
    } else {
        for (unsigned i = 0; i <= node->count; i++)
            node_free (as_inner (node)->child[i]); /* depth is bounded by TREE_DEPTH_MAX */
    }
    free (node);
}

void tree_destroy (struct tree **tree)
{
    if (*tree == NULL)
        return;
    node_free ((*tree)->root);
    free ((*tree)->hints);
    free (*tree);
    *tree = NULL;
}

/* The child of an inner node under which key belongs: separators are the first keys of what is right of them. */
static unsigned child_of (struct tree_node *node, struct bytes key)
{
    bool found;
    for (unsigned i = 0; i <= node->count; i += 8) /* a cache line of children, meanwhile */
        __builtin_prefetch (as_inner (node)->child + i);
    unsigned slot = tree_node_search (node, key, &found);
    return found ? slot + 1 : slot;
}

static struct tree_leaf *descend (const struct tree *tree, struct bytes key, struct tree_path *path)
{
    struct tree_node *node = tree->root;
    path->depth = 0;
    while (node->level > 0) {
        maitre_assert (path->depth < TREE_DEPTH_MAX);
        unsigned child = child_of (node, key);
        path->inner[path->depth] = as_inner (node);
        path->child[path->depth++] = child;
        node = as_inner (node)->child[child];
    }
    return as_leaf (node);
}

/* The leaf in which a key is or belongs, and its slot there. */
static struct tree_leaf *find_leaf (const struct tree *tree, struct bytes key, uint32_t *slot, bool *found)
{
    uint64_t hash = 0;
    struct tree_run *run = tree_hints_run (tree->hints, key, &hash);
    struct tree_leaf **finger = tree_hints_finger (tree->hints, key);
    if (run != NULL && run->hash == hash && tree_hints_within (run->leaf, key, slot, found))
        return run->leaf;
    if (tree_hints_within (*finger, key, slot, found))
        return *finger;
    struct tree_path path;
    *finger = descend (tree, key, &path);
    *slot = tree_node_search (&(*finger)->node, key, found);
    if (run != NULL)
        *run = (struct tree_run){.hash = hash, .leaf = *finger};
    return *finger;
}

/* The entry of a key. NULL: there is none, and *place is where it belongs. */
static struct tree_entry *locate (const struct tree *tree, struct bytes key, struct tree_cursor *place)
{
    uint64_t hash = tree_hints_hash (key);
    struct tree_entry *entry = tree_hints_entry (tree->hints, hash, key);
    if (entry != NULL)
        return entry;
    bool found;
    struct tree_leaf *leaf = find_leaf (tree, key, &place->slot, &found);
    place->leaf = leaf;
    if (!found)
        return NULL;
    entry = leaf->node.entry[place->slot];
    tree_hints_found (tree->hints, hash, entry);
    return entry;
}

struct tree_entry *tree_find_place (const struct tree *tree, struct bytes key, struct tree_cursor *place)
{
    place->leaf = NULL;
    return tree_hints_above_all (tree->hints, key) ? NULL : locate (tree, key, place);
}

struct tree_entry *tree_find (const struct tree *tree, struct bytes key)
{
    struct tree_cursor place;
    return tree_find_place (tree, key, &place);
}

void tree_deciding_entries (struct tree_cursor place, struct bytes key, struct tree_entry *entries[2])
{
    struct tree_cursor before = place, behind = place;
    entries[0] = tree_prev (&before);
    if (entries[0] != NULL && !tree_node_ties (&as_leaf (before.leaf)->node, before.slot, key))
        entries[0] = NULL;
    entries[1] = tree_next (&behind);
    if (entries[1] != NULL && !tree_node_ties (&as_leaf (behind.leaf)->node, behind.slot - 1, key))
        entries[1] = NULL;
}

/* Adds (separator, right) behind child `at` of an inner node with a free slot. */
static void inner_add (struct tree_inner *inner, unsigned at, struct tree_entry *separator, struct tree_node *right)
{
    memmove (inner->child + at + 2, inner->child + at + 1, (inner->node.count - at) * sizeof *inner->child);
    inner->child[at + 1] = right;
    tree_node_insert (&inner->node, at, separator);
}

/* Moves the upper part of a full inner node into `right`; returns the separator between both, which leaves the node. */
static struct tree_entry *inner_split (struct tree_inner *inner, struct tree_inner *right)
{
    unsigned keep = TREE_SLOTS / 2;
    struct tree_entry *separator = inner->node.entry[keep];
    memcpy (right->child, inner->child + keep + 1, (TREE_SLOTS - keep) * sizeof *right->child);
    tree_node_move (&right->node, 0, &inner->node, keep + 1, TREE_SLOTS - keep - 1);
    tree_node_remove (&inner->node, keep);
    return separator;
}

/* Splits a full leaf before an insert at `slot`. As near to it as may be: where keys grow, the next ones come there too, and
 * leave three quarters behind, not a half. */
static void leaf_split (struct tree_leaf *leaf, struct tree_leaf *right, unsigned slot)
{
    unsigned most = TREE_SLOTS - TREE_SLOTS_MIN;
    unsigned keep = slot < TREE_SLOTS_MIN ? TREE_SLOTS_MIN : slot > most ? most : slot;
    tree_node_move (&right->node, 0, &leaf->node, keep, TREE_SLOTS - keep);
    right->prev = leaf;
    right->next = leaf->next;
    if (leaf->next != NULL)
        leaf->next->prev = right;
    leaf->next = right;
}

/* Makes room in a full leaf by moving entries before *slot into the leaf on its left. Without this, a table that grows at its end
 * would leave a quarter of every leaf empty. False: the left one has too little room, or another parent. */
static bool leaf_shift (const struct tree_path *path, struct tree_leaf *leaf, unsigned *slot)
{
    if (path->depth == 0 || path->child[path->depth - 1] == 0)
        return false;
    struct tree_node *left = &leaf->prev->node;
    unsigned n = TREE_SLOTS - left->count;
    if (n < TREE_SLOTS_MIN || n >= *slot)
        return false;
    tree_node_move (left, left->count, &leaf->node, 0, n);
    tree_node_replace (&path->inner[path->depth - 1]->node, path->child[path->depth - 1] - 1, leaf->node.entry[0]);
    *slot -= n;
    return true;
}

/* Nodes for every split that one insert below `path` can need, so that running out of memory changes nothing. */
static bool spare_nodes (const struct tree_path *path, struct tree_node *spare[TREE_DEPTH_MAX + 2], unsigned *n)
{
    unsigned level = 0, depth = path->depth;
    *n = 0;
    spare[(*n)++] = node_new (level++);
    while (depth > 0 && path->inner[depth - 1]->node.count == TREE_SLOTS) {
        spare[(*n)++] = node_new (level++);
        depth--;
    }
    if (depth == 0)
        spare[(*n)++] = node_new (level); /* a new root */
    bool all = true;
    for (unsigned i = 0; i < *n; i++)
        all = all && spare[i] != NULL;
    for (unsigned i = 0; !all && i < *n; i++)
        free (spare[i]);
    return all;
}

/* Hands a split up the path: `right` goes behind the child that was descended into, splitting parents that are full. */
static void split_up (struct tree *tree, struct tree_path *path, struct tree_entry *separator, struct tree_node *right,
    struct tree_node **spare)
{
    while (path->depth > 0) {
        struct tree_inner *parent = path->inner[--path->depth];
        unsigned at = path->child[path->depth];
        if (parent->node.count < TREE_SLOTS) {
            inner_add (parent, at, separator, right);
            return;
        }
        struct tree_inner *upper = as_inner (*spare++);
        tree->bytes += node_bytes (1);
        struct tree_entry *middle = inner_split (parent, upper);
        if (at <= parent->node.count)
            inner_add (parent, at, separator, right);
        else
            inner_add (upper, at - parent->node.count - 1, separator, right);
        separator = middle;
        right = &upper->node;
    }
    struct tree_inner *root = as_inner (*spare);
    tree->bytes += node_bytes (1);
    root->child[0] = tree->root;
    inner_add (root, 0, separator, right);
    tree->root = &root->node;
}

struct tree_entry *tree_insert (struct tree *tree, struct bytes key, size_t value_len, bool *made)
{
    maitre_assert (key.len <= UINT16_MAX);
    maitre_assert (value_len <= UINT32_MAX / 4);
    struct tree_cursor place = {0};
    struct tree_entry *entry = locate (tree, key, &place);
    *made = entry == NULL;
    if (entry != NULL)
        return entry;
    struct tree_leaf *leaf = place.leaf;
    unsigned slot = place.slot;
    entry = entry_new (key, value_len);
    struct tree_node *spare[TREE_DEPTH_MAX + 2];
    unsigned spares = 0;
    bool full = leaf->node.count == TREE_SLOTS;
    struct tree_path path;
    if (full && entry != NULL) {
        const struct tree_leaf *same = descend (tree, key, &path);
        maitre_assert (same == leaf);
        full = !leaf_shift (&path, leaf, &slot);
    }
    if (entry == NULL || (full && !spare_nodes (&path, spare, &spares))) {
        free (entry);
        return NULL;
    }
    tree_hints_raise_ceiling (tree->hints, key);
    tree->count++;
    tree->bytes += tree_entry_bytes (entry);
    if (!full) {
        tree_node_insert (&leaf->node, slot, entry);
        return entry;
    }
    struct tree_leaf *right = as_leaf (spare[0]);
    tree->bytes += node_bytes (0);
    leaf_split (leaf, right, slot);
    if (slot <= leaf->node.count)
        tree_node_insert (&leaf->node, slot, entry);
    else
        tree_node_insert (&right->node, slot - leaf->node.count, entry);
    split_up (tree, &path, right->node.entry[0], &right->node, spare + 1);
    return entry;
}

bool tree_set_value (struct tree *tree, struct tree_entry *entry, struct bytes value)
{
    maitre_assert (value.len <= UINT32_MAX / 4);
    if (value.len > entry->value_room) {
        size_t room = (value.len + value.len / 4 + 15) & ~(size_t) 15; /* what grew will grow again */
        uint8_t *block = malloc (room);
        if (block == NULL)
            return false;
        memcpy (block, value.data, value.len);
        tree->bytes -= tree_entry_bytes (entry);
        if (entry->value_outside)
            free (value_of (entry));
        memcpy (entry->key + entry->key_len, &block, sizeof block);
        entry->value_outside = true;
        entry->value_room = (uint32_t) room;
        tree->bytes += tree_entry_bytes (entry);
    } else if (value.len > 0) {
        memmove (value_of (entry), value.data, value.len);
    }
    entry->value_len = (uint32_t) value.len;
    return true;
}

/* The first entry of the subtree left its leaf: the one separator that names it must name its successor. */
static void rename_separator (struct tree_path *path, struct tree_entry *first)
{
    for (unsigned depth = path->depth; depth > 0; depth--) {
        unsigned child = path->child[depth - 1];
        if (child > 0) {
            tree_node_replace (&path->inner[depth - 1]->node, child - 1, first);
            return;
        }
    }
}

/* Joins child at + 1 into child at of an inner node. */
static void join (struct tree *tree, struct tree_inner *parent, unsigned at)
{
    struct tree_node *left = parent->child[at], *right = parent->child[at + 1];
    if (left->level == 0) {
        struct tree_leaf *gone = as_leaf (right);
        tree_node_move (left, left->count, right, 0, right->count);
        tree_hints_forget_leaf (tree->hints, gone);
        as_leaf (left)->next = gone->next;
        if (gone->next != NULL)
            gone->next->prev = as_leaf (left);
    } else {
        memcpy (as_inner (left)->child + left->count + 1, as_inner (right)->child,
            (right->count + 1u) * sizeof (struct tree_node *));
        tree_node_insert (left, left->count, parent->node.entry[at]);
        tree_node_move (left, left->count, right, 0, right->count);
    }
    tree->bytes -= node_bytes (right->level);
    free (right);
    memmove (parent->child + at + 1, parent->child + at + 2, (parent->node.count - at - 1u) * sizeof *parent->child);
    tree_node_remove (&parent->node, at);
}

/* Moves entries between children at and at + 1 of an inner node until both hold about as many. */
static void balance (struct tree_inner *parent, unsigned at)
{
    struct tree_node *left = parent->child[at], *right = parent->child[at + 1];
    unsigned target = (left->count + right->count) / 2u;
    if (left->level == 0) {
        if (left->count < target)
            tree_node_move (left, left->count, right, 0, target - left->count);
        else
            tree_node_move (right, 0, left, target, left->count - target);
        tree_node_replace (&parent->node, at, right->entry[0]);
        return;
    }
    struct tree_node **lower = as_inner (left)->child, **upper = as_inner (right)->child;
    while (left->count < target) {
        tree_node_insert (left, left->count, parent->node.entry[at]);
        lower[left->count] = upper[0];
        memmove (upper, upper + 1, right->count * sizeof *upper);
        tree_node_replace (&parent->node, at, right->entry[0]);
        tree_node_remove (right, 0);
    }
    while (left->count > target) {
        tree_node_insert (right, 0, parent->node.entry[at]);
        memmove (upper + 1, upper, right->count * sizeof *upper);
        upper[0] = lower[left->count];
        tree_node_replace (&parent->node, at, left->entry[left->count - 1]);
        tree_node_remove (left, left->count - 1u);
    }
}

/* Restores invariant 2 from the leaf upwards. */
static void refill (struct tree *tree, struct tree_path *path, struct tree_node *node)
{
    while (path->depth > 0 && node->count < TREE_SLOTS_MIN) {
        struct tree_inner *parent = path->inner[--path->depth];
        unsigned child = path->child[path->depth], at = child > 0 ? child - 1 : 0;
        struct tree_node *left = parent->child[at], *right = parent->child[at + 1];
        /* An inner join also takes the separator in. */
        if (left->count + right->count + (left->level > 0) <= TREE_SLOTS)
            join (tree, parent, at);
        else
            balance (parent, at);
        node = &parent->node;
    }
    while (tree->root->level > 0 && tree->root->count == 0) {
        struct tree_node *old = tree->root;
        tree->root = as_inner (old)->child[0];
        tree->bytes -= node_bytes (old->level);
        free (old);
    }
}

/* Entries have left a leaf, which may be empty now: mends the tree, and only then frees them, for a separator may name one. */
static void drop (struct tree *tree, struct tree_path *path, struct tree_leaf *leaf, bool first_left,
    struct tree_entry *const *gone, unsigned n)
{
    if (first_left && leaf->node.count > 0)
        rename_separator (path, leaf->node.entry[0]);
    else if (first_left && path->depth > 0 && path->child[path->depth - 1] == 0)
        rename_separator (path, leaf->next->node.entry[0]); /* which joins it; any other child joins the one before */
    refill (tree, path, &leaf->node);
    tree->count -= n;
    for (unsigned i = 0; i < n; i++) {
        tree_hints_forget_entry (tree->hints, gone[i]);
        tree->bytes -= tree_entry_bytes (gone[i]);
        entry_free (gone[i]);
    }
}

bool tree_remove (struct tree *tree, struct bytes key)
{
    struct tree_path path;
    struct tree_leaf *leaf = descend (tree, key, &path);
    bool found;
    unsigned slot = tree_node_search (&leaf->node, key, &found);
    if (!found)
        return false;
    struct tree_entry *entry = leaf->node.entry[slot];
    tree_node_remove (&leaf->node, slot);
    drop (tree, &path, leaf, slot == 0, &entry, 1);
    return true;
}

struct tree_entry *tree_sweep (struct tree *tree, struct tree_entry *from, tree_judge *judge, void *argument)
{
    struct tree_path path;
    struct tree_leaf *leaf = descend (tree, tree_key (from), &path);
    struct tree_node *node = &leaf->node;
    struct tree_entry *first = node->entry[0], *gone[TREE_SLOTS];
    bool found;
    unsigned slot = tree_node_search (node, tree_key (from), &found), n = 0;
    maitre_assert (found);
    tree_node_prefetch (node, slot);
    for (; slot < node->count; slot++) {
        enum tree_verdict verdict = judge (argument, node->entry[slot]);
        if (verdict == TREE_STOP)
            break;
        if (verdict == TREE_REMOVE)
            gone[n++] = node->entry[slot];
        else if (n > 0)
            tree_node_copy (node, slot - n, node, slot, 1);
    }
    struct tree_entry *next = tree_next (&(struct tree_cursor){.leaf = leaf, .slot = slot});
    tree_node_copy (node, slot - n, node, slot, node->count - slot);
    node->count = (uint16_t) (node->count - n);
    drop (tree, &path, leaf, n > 0 && gone[0] == first, gone, n);
    return next;
}

size_t tree_count (const struct tree *tree)
{
    return tree->count;
}

size_t tree_bytes (const struct tree *tree)
{
    return tree->bytes;
}

void tree_seek (const struct tree *tree, struct bytes key, struct tree_cursor *cursor)
{
    struct tree_path path;
    bool found;
    struct tree_leaf *leaf = descend (tree, key, &path);
    cursor->leaf = leaf;
    cursor->slot = tree_node_search (&leaf->node, key, &found);
}

void tree_seek_end (const struct tree *tree, struct tree_cursor *cursor)
{
    struct tree_node *node = tree->root;
    while (node->level > 0)
        node = as_inner (node)->child[node->count];
    cursor->leaf = as_leaf (node);
    cursor->slot = node->count;
}

struct tree_entry *tree_next (struct tree_cursor *cursor)
{
    struct tree_leaf *leaf = cursor->leaf;
    while (cursor->slot >= leaf->node.count) {
        if (leaf->next == NULL)
            return NULL;
        leaf = leaf->next;
        *cursor = (struct tree_cursor){.leaf = leaf};
    }
    return leaf->node.entry[cursor->slot++];
}

struct tree_entry *tree_prev (struct tree_cursor *cursor)
{
    struct tree_leaf *leaf = cursor->leaf;
    while (cursor->slot == 0) {
        if (leaf->prev == NULL)
            return NULL;
        leaf = leaf->prev;
        *cursor = (struct tree_cursor){.leaf = leaf, .slot = leaf->node.count};
    }
    return leaf->node.entry[--cursor->slot];
}
