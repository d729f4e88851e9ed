#include "node/store/table/tree_node.h"

#include <string.h>

#include "schemas/runtime/assert.h"

static bool starts_with (struct bytes key, const uint8_t *common, size_t skip)
{
    return key.len >= skip && memcmp (key.data, common, skip) == 0;
}

/* The lines of prefixes of a node that is about to be searched come together, and not one behind the other. */
static void fetch_prefixes (const struct tree_node *node)
{
    for (unsigned i = 0; i < node->count; i += 64 / sizeof (uint64_t))
        __builtin_prefetch (node->prefix[0] + i);
    for (size_t word = 1; word < TREE_WORDS; word++) /* where a key that grows with time is put */
        __builtin_prefetch (node->prefix[word] + node->count);
    __builtin_prefetch (node->entry + node->count);
}

/* First slot in [low, high) whose prefix is >= prefix. The shape lets the compiler use conditional moves. */
static unsigned prefix_lower (const uint64_t *prefixes, unsigned count, uint64_t prefix)
{
    const uint64_t *base = prefixes;
    while (count > 1) {
        unsigned half = count / 2;
        base = base[half - 1] < prefix ? base + half : base;
        count -= half;
    }
    return (unsigned) (base - prefixes) + (count == 1 && *base < prefix);
}

/* The end of the run of equal values that begins at `low`. */
static unsigned run_end (const uint64_t *prefixes, unsigned low, unsigned count)
{
    unsigned high = low + 1;
    while (high < count && prefixes[high] == prefixes[low])
        high++;
    return high;
}

unsigned tree_node_search (const struct tree_node *node, struct bytes key, bool *found)
{
    *found = false;
    if (node->skip > 0) {
        size_t len = key.len < node->skip ? key.len : node->skip;
        int order = len == 0 ? 0 : memcmp (key.data, node->common, len);
        if (order != 0)
            return order < 0 ? 0 : node->count;
        if (key.len < node->skip)
            return 0;
    }
    fetch_prefixes (node);
    unsigned low = 0, high = node->count;
    for (size_t word = 0; word < TREE_WORDS; word++) {
        const uint64_t *prefixes = node->prefix[word];
        uint64_t prefix = tree_key_word (key, node->skip + 8 * word);
        if (high == 0 || prefix > prefixes[high - 1])
            return high;
        low += prefix_lower (prefixes + low, high - low, prefix);
        if (prefixes[low] != prefix)
            return low;
        high = prefixes[high - 1] == prefix ? high : run_end (prefixes, low, high);
    }
    /* Alike in all: the whole keys decide. Mostly this is the one entry sought, or a new key belongs behind the last. */
    for (unsigned middle = high - 1; low < high; middle = low + (high - low) / 2) {
        int order = bytes_compare (tree_key (node->entry[middle]), key);
        if (order == 0) {
            *found = true;
            return middle;
        }
        if (order < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

bool tree_node_ties (const struct tree_node *node, unsigned slot, struct bytes key)
{
    for (size_t word = 0; word < TREE_WORDS; word++)
        if (node->prefix[word][slot] != tree_key_word (key, node->skip + 8 * word))
            return false;
    return key.len >= node->skip && (node->skip == 0 || memcmp (key.data, node->common, node->skip) == 0);
}

bool tree_node_behind (const struct tree_node *node, struct bytes key)
{
    struct bytes start = bytes_of (key.data, key.len < node->skip ? key.len : node->skip);
    int order = bytes_compare (start, bytes_of (node->common, node->skip));
    return order != 0 ? order < 0 : tree_key_word (key, node->skip) < node->prefix[0][0];
}

void tree_node_prefetch (const struct tree_node *node, unsigned slot)
{
    for (; slot < node->count; slot++) {
        __builtin_prefetch (node->entry[slot]);
        __builtin_prefetch (node->entry[slot]->key + TREE_COMMON_MAX);
    }
}

static void take_prefixes (struct tree_node *node, unsigned slot)
{
    struct bytes key = tree_key (node->entry[slot]);
    for (size_t word = 0; word < TREE_WORDS; word++)
        node->prefix[word][slot] = tree_key_word (key, node->skip + 8 * word);
}

/* Takes the longest common beginning again. It reads every entry. */
static void refit (struct tree_node *node)
{
    size_t skip = 0;
    tree_node_prefetch (node, 0);
    if (node->count > 1) {
        struct bytes first = tree_key (node->entry[0]), last = tree_key (node->entry[node->count - 1]);
        size_t len = first.len < last.len ? first.len : last.len;
        while (skip < len && skip < TREE_COMMON_MAX && first.data[skip] == last.data[skip])
            skip++;
        memcpy (node->common, first.data, skip);
    }
    node->skip = (uint8_t) skip;
    for (unsigned i = 0; i < node->count; i++)
        take_prefixes (node, i);
}

void tree_node_replace (struct tree_node *node, unsigned slot, struct tree_entry *entry)
{
    maitre_assert (slot < node->count);
    node->entry[slot] = entry;
    if (starts_with (tree_key (entry), node->common, node->skip))
        take_prefixes (node, slot);
    else
        refit (node);
}

void tree_node_copy (struct tree_node *to, unsigned to_slot, const struct tree_node *from, unsigned from_slot, size_t n)
{
    for (size_t word = 0; word < TREE_WORDS; word++)
        memmove (to->prefix[word] + to_slot, from->prefix[word] + from_slot, n * sizeof (uint64_t));
    memmove (to->entry + to_slot, from->entry + from_slot, n * sizeof *to->entry);
}

void tree_node_insert (struct tree_node *node, unsigned slot, struct tree_entry *entry)
{
    maitre_assert (node->count < TREE_SLOTS);
    maitre_assert (slot <= node->count);
    if (slot < node->count)
        tree_node_copy (node, slot + 1, node, slot, node->count - slot);
    node->count++;
    tree_node_replace (node, slot, entry);
}

void tree_node_remove (struct tree_node *node, unsigned slot)
{
    maitre_assert (slot < node->count);
    tree_node_copy (node, slot, node, slot + 1, node->count - slot - 1u);
    node->count--;
}

/* Its first prefixes tell no keys apart, and a longer common beginning would. */
static bool is_blunt (const struct tree_node *node)
{
    return node->count > 1 && node->skip < TREE_COMMON_MAX && node->prefix[0][0] == node->prefix[0][node->count - 1];
}

void tree_node_move (struct tree_node *to, unsigned to_slot, struct tree_node *from, unsigned from_slot, unsigned n)
{
    maitre_assert (to->count + n <= TREE_SLOTS);
    maitre_assert (from_slot + n <= from->count);
    if (n == 0)
        return;
    if (to->count == 0) {
        to->skip = from->skip;
        memcpy (to->common, from->common, from->skip);
    }
    tree_node_copy (to, to_slot + n, to, to_slot, to->count - to_slot);
    tree_node_copy (to, to_slot, from, from_slot, n);
    to->count = (uint16_t) (to->count + n);
    tree_node_copy (from, from_slot, from, from_slot + n, from->count - from_slot - n);
    from->count = (uint16_t) (from->count - n);
    if (!bytes_equal (bytes_of (to->common, to->skip), bytes_of (from->common, from->skip)) || is_blunt (to))
        refit (to);
    if (is_blunt (from))
        refit (from);
}

void tree_node_check (const struct tree_node *node)
{
    maitre_assert (node->count <= TREE_SLOTS);
    maitre_assert (node->skip <= TREE_COMMON_MAX);
    for (unsigned i = 0; i < node->count; i++) {
        struct bytes key = tree_key (node->entry[i]);
        maitre_assert (starts_with (key, node->common, node->skip));
        for (size_t word = 0; word < TREE_WORDS; word++)
            maitre_assert (node->prefix[word][i] == tree_key_word (key, node->skip + 8 * word));
        maitre_assert (i == 0 || bytes_compare (tree_key (node->entry[i - 1]), key) < 0);
    }
}
