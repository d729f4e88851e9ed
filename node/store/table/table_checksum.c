/* Each entry has a checksum, so that a row which faulty memory has changed is neither served nor written to the disk. */
#include "node/store/table/table_internal.h"
#include "schemas/runtime/planted.h"

static uint32_t checksum_of (const struct tree_entry *entry, uint64_t hash)
{
    return table_entry_there (entry) ? (uint32_t) hash : ~(uint32_t) hash;
}

uint64_t table_entry_seal (struct tree_entry *entry)
{
    uint64_t hash = state_row_hash (tree_key (entry), tree_value (entry));
    entry->checksum = checksum_of (entry, hash);
    return hash;
}

bool table_entry_check (struct table *table, const struct tree_entry *entry, uint64_t *hash)
{
    bool sound = entry->key_len <= STATE_KEY_BYTES_MAX && entry->value_len <= entry->value_room;
    if (sound) {
        uint64_t found = state_row_hash (tree_key (entry), tree_value (entry));
        sound = entry->checksum == checksum_of (entry, found);
        if (hash != NULL)
            *hash = found;
    }
    sound = sound || PLANTED (NODE_WRONG_ROW_IN_MEMORY);
    if (!sound)
        table->failed = table->memory_corrupt = true;
    return sound;
}

bool table_place_check (struct table *table, struct tree_cursor place, struct bytes key)
{
    struct tree_entry *entries[2] = {NULL, NULL};
    if (place.leaf != NULL)
        tree_deciding_entries (place, key, entries);
    return (entries[0] == NULL || table_entry_check (table, entries[0], NULL)) &&
           (entries[1] == NULL || table_entry_check (table, entries[1], NULL));
}

void table_inject_bit_flip (struct table *table, struct bytes key)
{
    struct tree_entry *entry = tree_find (table->tree, key);
    if (entry == NULL)
        return;
    struct bytes row = entry->value_len > 0 ? tree_value (entry) : tree_key (entry);
    ((uint8_t *) row.data)[row.len - 1] ^= 1;
}
