/* Frees the memory of rows that the state database has. */
#include "node/store/table/table_internal.h"

static void set_hand (struct table *table, struct bytes key)
{
    table->hand_len = key.len;
    if (key.len > 0)
        memcpy (table->hand, key.data, key.len);
}

struct eviction {
    struct table *table;
    size_t wanted_bytes, freed_bytes, visits_left;
};

static bool eviction_over (const struct eviction *eviction)
{
    return eviction->visits_left == 0 || eviction->freed_bytes >= eviction->wanted_bytes;
}

static bool is_evictable (const struct table *table, const struct tree_entry *entry)
{
    return table_entry_clean (table, entry) && (entry->mark[1] & TABLE_BURIED) == 0;
}

static enum tree_verdict evict_entry (struct eviction *eviction, const struct tree_entry *entry)
{
    struct table *table = eviction->table;
    (void) table_entry_check (table, entry, NULL); /* with a changed key, the hole would miss the row */
    table_hole_add (table, tree_key (entry));
    table->complete = table->warming = false;
    table->changes++;
    eviction->freed_bytes += tree_entry_bytes (entry);
    return TREE_REMOVE;
}

static enum tree_verdict second_chance (void *argument, struct tree_entry *entry)
{
    struct eviction *eviction = argument;
    struct table *table = eviction->table;
    if (eviction_over (eviction))
        return TREE_STOP;
    eviction->visits_left--;
    if (!is_evictable (table, entry))
        return TREE_KEEP;
    if ((entry->mark[1] & TABLE_WARM) != 0) {
        entry->mark[1] = (uint8_t) (entry->mark[1] & ~TABLE_WARM);
        return TREE_KEEP;
    }
    return evict_entry (eviction, entry);
}

static enum tree_verdict bulk_only (void *argument, struct tree_entry *entry)
{
    struct eviction *eviction = argument;
    struct table *table = eviction->table;
    if (!table_is_bulk (tree_key (entry)) || eviction_over (eviction))
        return TREE_STOP;
    eviction->visits_left--;
    return table_entry_there (entry) && is_evictable (table, entry) ? evict_entry (eviction, entry) : TREE_KEEP;
}

static struct tree_entry *first_from (const struct table *table, struct bytes key)
{
    struct tree_cursor cursor;
    tree_seek (table->tree, key, &cursor);
    return tree_next (&cursor);
}

size_t table_evict_bulk (struct table *table, size_t bytes, size_t visit_max)
{
    static const uint8_t tag = STATE_BULK_TAG;
    if (table->store == NULL || !table->bulk_in_tree)
        return 0;
    size_t before = tree_bytes (table->tree);
    struct eviction eviction = {.table = table, .wanted_bytes = bytes, .visits_left = visit_max};
    struct tree_entry *hand = first_from (table, bytes_of (&tag, 1));
    table->bulk_in_tree = hand != NULL && table_is_bulk (tree_key (hand));
    while (hand != NULL && table_is_bulk (tree_key (hand)) && !eviction_over (&eviction))
        hand = tree_sweep (table->tree, hand, bulk_only, &eviction);
    table_count_bytes (table);
    return before - tree_bytes (table->tree);
}

size_t table_evict (struct table *table, size_t bytes, size_t visit_max)
{
    if (table->store == NULL)
        return 0;
    size_t before = tree_bytes (table->tree);
    table_reap (table, visit_max);
    struct eviction eviction = {.table = table,
        .wanted_bytes = bytes,
        .freed_bytes = before - tree_bytes (table->tree),
        .visits_left = visit_max};
    struct tree_entry *hand = first_from (table, bytes_of (table->hand, table->hand_len));
    while (!eviction_over (&eviction) && tree_count (table->tree) > 0)
        hand = tree_sweep (
            table->tree, hand != NULL ? hand : first_from (table, (struct bytes){0}), second_chance, &eviction);
    set_hand (table, hand != NULL ? tree_key (hand) : (struct bytes){0});
    table_count_bytes (table);
    return before - tree_bytes (table->tree);
}

static const uint8_t history_tags[] = {STATE_HISTORY_TAGS};

static bool is_history (const struct tree_entry *entry)
{
    return entry->key_len > 0 && memchr (history_tags, entry->key[0], sizeof history_tags) != NULL;
}

static enum tree_verdict history_only (void *argument, struct tree_entry *entry)
{
    struct eviction *eviction = argument;
    struct table *table = eviction->table;
    if (!is_history (entry) || eviction_over (eviction))
        return TREE_STOP;
    eviction->visits_left--;
    if (!is_evictable (table, entry))
        return TREE_KEEP;
    table->has_shed = true;
    return evict_entry (eviction, entry);
}

/* The first entry of history from this one on, or NULL. */
static struct tree_entry *history_from (const struct table *table, struct tree_entry *entry)
{
    for (size_t i = 0; i < sizeof history_tags && entry != NULL && !is_history (entry); i++)
        if (bytes_compare (tree_key (entry), bytes_of (&history_tags[i], 1)) < 0)
            entry = first_from (table, bytes_of (&history_tags[i], 1));
    return entry != NULL && is_history (entry) ? entry : NULL;
}

bool table_shed (struct table *table, size_t visit_max)
{
    if (table->store == NULL)
        return true;
    struct eviction eviction = {.table = table, .wanted_bytes = SIZE_MAX, .visits_left = visit_max};
    struct tree_entry *hand = first_from (table, bytes_of (table->shed_hand, table->shed_hand_len));
    while ((hand = history_from (table, hand)) != NULL && !eviction_over (&eviction))
        hand = tree_sweep (table->tree, hand, history_only, &eviction);
    table->shed_hand_len = hand != NULL ? hand->key_len : 0;
    if (hand != NULL)
        memcpy (table->shed_hand, hand->key, hand->key_len);
    table_count_bytes (table);
    return hand == NULL;
}
