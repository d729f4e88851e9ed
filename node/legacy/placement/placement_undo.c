/* Cancelling a replacement. No leader moves a shard before a new folder is bound (placement_moves_for), so until then every
 * shard still has the node's old replica as a member, and only the record has to be put back. */
#include "node/legacy/placement/placement_internal.h"
#include "node/legacy/placement/placement_rows.h"
#include "schemas/runtime/assert.h"

#define ID_BYTES 4

static uint64_t first_id (const struct placement *record)
{
    return record->has_origin ? record->origin : 0;
}

bool placement_replaces (const struct placement *record, uint64_t node)
{
    return record->has_running && record->running.node == node &&
           (!record->has_rows || placement_member_state (record, node) == STANDING_MEMBER);
}

bool placement_remember (
    struct placement *record, const struct placement *before, uint32_t shard_count, struct arena *arena)
{
    if (before->has_running) /* some shards may have moved, so there is no one state to return to */
        return true;
    uint64_t node = record->running.node;
    const struct placed_node *placed = placement_node (before, node);
    struct replaced_state state = {.has_first_replica = placed != NULL, .has_folder = placed != NULL};
    if (placed != NULL) {
        state.first_replica = placed->first_replica;
        state.folder = placed->folder;
    }
    if (before->has_rows) {
        size_t len = ((size_t) shard_count + 1) * ID_BYTES;
        uint8_t *ids = arena_alloc (arena, len);
        if (ids == NULL)
            return false;
        for (uint32_t shard = 0; shard <= shard_count; shard++) {
            struct placement_row row;
            placement_row_get (before, shard_count, shard, &row);
            const struct placement_slot *slot = placement_row_find (&row, (uint32_t) node);
            uint64_t id = slot == NULL ? 0 : slot->replica - first_id (before);
            bytes_put_u32 (ids + (size_t) shard * ID_BYTES, (uint32_t) id);
        }
        state.has_replicas = true;
        state.replicas = bytes_of (ids, len);
    }
    record->running.has_before = true;
    record->running.before = state;
    return true;
}

static bool restore_rows (struct placement *record, uint32_t shard_count, struct arena *arena)
{
    const uint8_t *ids = record->running.before.replicas.data;
    record->rows = placement_rows_copy (record, arena);
    bool fits = record->rows.data != NULL;
    for (uint32_t shard = 0; shard <= shard_count && fits; shard++) {
        struct placement_row row;
        placement_row_get (record, shard_count, shard, &row);
        for (uint32_t i = 0; i < row.count; i++) {
            if (row.wanted[i].node == record->running.node)
                row.wanted[i].replica = first_id (record) + bytes_get_u32 (ids + (size_t) shard * ID_BYTES);
        }
        fits = placement_row_put (record, shard_count, shard, &row);
    }
    return fits;
}

static bool restore_node (struct placement *record, struct arena *arena)
{
    const struct replaced_state *before = &record->running.before;
    struct placed_node *placed = placement_node_own (record, record->running.node, arena);
    if (placed == NULL)
        return false;
    if (!before->has_first_replica) {
        for (record->nodes_count--; placed < record->nodes + record->nodes_count; placed++)
            placed[0] = placed[1];
        return true;
    }
    placed->first_replica = before->first_replica;
    placed->has_folder = true;
    placed->folder = before->folder;
    if (placed->retired_count > 0 && id_equal (&placed->retired[placed->retired_count - 1], &before->folder))
        placed->retired_count--;
    return true;
}

enum placement_verdict placement_undo (struct placement *record, uint32_t shard_count, struct arena *arena)
{
    const struct replacement *running = &record->running;
    maitre_assert (placement_replaces (record, running->node));
    if (!running->has_before || placement_node (record, running->node)->has_folder)
        return PLACEMENT_IRREVERSIBLE;
    struct placement changed = *record;
    if ((changed.has_rows && !restore_rows (&changed, shard_count, arena)) || !restore_node (&changed, arena))
        return PLACEMENT_NO_MEMORY;
    changed.has_running = false;
    changed.running = (struct replacement){0};
    changed.epoch++;
    *record = changed;
    placement_check (record, shard_count);
    return PLACEMENT_FINE;
}
