/* A row in the record: for each replica the node, a byte, and how far its id is from the first one of all, 32 bits; the one that
 * leaves comes last. Four thousand shards are 80 KB like that, and a record is read and written whole. */
#include "node/placement/placement_rows.h"

#include <string.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/planted.h"

#define SLOT_BYTES 5
#define ROWS_BYTES_MAX 100000 /* schemas/placement.cddl */

static uint64_t first_id (const struct placement *record)
{
    return record->has_origin ? record->origin : 0;
}

static size_t row_bytes (const struct placement *record, uint32_t shard_count)
{
    maitre_assert (record->rows.len % ((size_t) shard_count + 1) == 0);
    return record->rows.len / ((size_t) shard_count + 1);
}

/* How many replicas a row has room for. */
static uint32_t slots_of (const struct placement *record, uint32_t shard_count)
{
    maitre_assert (record->has_rows);
    return (uint32_t) (row_bytes (record, shard_count) / SLOT_BYTES) - 1;
}

uint32_t placement_replication (const struct placement *record, uint32_t shard_count)
{
    return record->has_replication ? (uint32_t) record->replication : slots_of (record, shard_count);
}

static struct placement_slot read_slot (const struct placement *record, const uint8_t *from)
{
    uint64_t id = bytes_get_u32 (from + 1);
    return from[0] == 0 ? (struct placement_slot){0}
                        : (struct placement_slot){.node = from[0], .replica = first_id (record) + id};
}

void placement_row_get (const struct placement *record, uint32_t shard_count, uint32_t shard, struct placement_row *row)
{
    size_t size = row_bytes (record, shard_count);
    uint32_t slots = slots_of (record, shard_count);
    const uint8_t *from = record->rows.data + shard * size;
    maitre_assert (shard <= shard_count);
    maitre_assert (slots <= PLACEMENT_REPLICAS_MAX);
    *row = (struct placement_row){.leaves = read_slot (record, from + (size_t) slots * SLOT_BYTES)};
    for (uint32_t i = 0; i < slots && from[(size_t) i * SLOT_BYTES] != 0; i++)
        row->wanted[row->count++] = read_slot (record, from + (size_t) i * SLOT_BYTES);
}

uint32_t placement_row_voters (const struct placement *record, uint32_t shard_count, const struct placement_row *row)
{
    bool learns = row->count < placement_replication (record, shard_count) && row->count % 2 == 0;
    maitre_assert (row->count > 0);
    return row->count - (learns && !PLANTED (PLACED_PAIR_VOTES));
}

void placement_row_members (
    const struct placement *record, uint32_t shard_count, uint32_t shard, struct raft_configuration *members)
{
    struct placement_row row;
    placement_row_get (record, shard_count, shard, &row);
    uint32_t voters = placement_row_voters (record, shard_count, &row);
    *members = (struct raft_configuration){0};
    for (uint32_t i = 0; i < row.count; i++) {
        struct raft_member member = {.replica = row.wanted[i].replica,
            .node = row.wanted[i].node,
            .rank = (uint8_t) i,
            .roles = i < voters ? RAFT_VOTER : RAFT_LEARNER};
        bool set = raft_configuration_set (members, member);
        maitre_assert (set);
    }
}

/* Ids grow, so the newest replica has the greatest. */
void placement_row_order (const struct placement *record, uint32_t shard_count, struct placement_row *row)
{
    uint32_t newest = 0, last = row->count - 1;
    if (placement_row_voters (record, shard_count, row) == row->count)
        return;
    for (uint32_t i = 1; i < row->count; i++)
        newest = row->wanted[i].replica > row->wanted[newest].replica ? i : newest;
    struct placement_slot slot = row->wanted[newest];
    row->wanted[newest] = row->wanted[last];
    row->wanted[last] = slot;
}

uint32_t placement_row_certain (
    const struct placement *record, uint32_t shard_count, uint32_t shard, uint32_t nodes[PLACEMENT_REPLICAS_MAX])
{
    struct placement_row now, before = {.count = 0};
    placement_row_get (record, shard_count, shard, &now);
    bool moves = placement_moves (record, shard);
    /* A row that has neither lost nor gained a replica is through with an interrupted change. */
    bool inherits = now.leaves.node != 0 || now.count > PLACEMENT_FACTOR_LOW;
    uint64_t first = inherits ? placement_first_unfilled (record) : record->running.first_replica;
    for (uint32_t i = 0; i < now.count; i++) {
        bool comes = moves && now.wanted[i].replica >= first;
        bool replaced = now.wanted[i].node == record->running.node &&
                        placement_member_state (record, now.wanted[i].node) == STANDING_MEMBER;
        if (!comes || replaced)
            before.wanted[before.count++] = now.wanted[i];
    }
    if (moves && now.leaves.node != 0 && before.count < PLACEMENT_REPLICAS_MAX)
        before.wanted[before.count++] = now.leaves;
    if (before.count == 0)
        before = now;
    placement_row_order (record, shard_count, &before);
    uint32_t voters = placement_row_voters (record, shard_count, &before);
    for (uint32_t i = 0; i < voters; i++)
        nodes[i] = before.wanted[i].node;
    return voters;
}

static bool write_slot (const struct placement *record, uint8_t *to, const struct placement_slot *slot)
{
    uint64_t id = slot->node == 0 ? 0 : slot->replica - first_id (record);
    maitre_assert (slot->node <= UINT8_MAX);
    if (id > UINT32_MAX)
        return false;
    to[0] = (uint8_t) slot->node;
    bytes_put_u32 (to + 1, (uint32_t) id);
    return true;
}

bool placement_row_put (
    struct placement *record, uint32_t shard_count, uint32_t shard, const struct placement_row *from)
{
    static const struct placement_slot nobody;
    struct placement_row ordered = *from, *row = &ordered;
    size_t size = row_bytes (record, shard_count);
    uint32_t slots = slots_of (record, shard_count);
    uint8_t *to = (uint8_t *) (uintptr_t) record->rows.data + shard * size;
    maitre_assert (shard <= shard_count);
    maitre_assert (row->count <= slots);
    placement_row_order (record, shard_count, row);
    bool fits = write_slot (record, to + (size_t) slots * SLOT_BYTES, &row->leaves);
    for (uint32_t i = 0; i < slots; i++)
        fits = write_slot (record, to + (size_t) i * SLOT_BYTES, i < row->count ? &row->wanted[i] : &nobody) && fits;
    return fits;
}

struct bytes placement_rows_copy (const struct placement *record, struct arena *arena)
{
    uint8_t *copy = arena_alloc (arena, record->rows.len);
    if (copy != NULL)
        memcpy (copy, record->rows.data, record->rows.len);
    return bytes_of (copy, record->rows.len);
}

struct bytes placement_rows_new (uint32_t shard_count, uint32_t replication, struct arena *arena)
{
    size_t len = ((size_t) shard_count + 1) * (replication + 1) * SLOT_BYTES;
    uint8_t *rows = arena_alloc (arena, len);
    if (rows != NULL)
        memset (rows, 0, len);
    return bytes_of (rows, len);
}

bool placement_rows_fit (uint32_t shard_count, uint32_t slots)
{
    return ((size_t) shard_count + 1) * (slots + 1) * SLOT_BYTES <= ROWS_BYTES_MAX;
}

bool placement_rows_widen (struct placement *record, uint32_t shard_count, uint32_t slots, struct arena *arena)
{
    const struct placement before = *record;
    record->replication = placement_replication (&before, shard_count);
    record->has_replication = true;
    record->rows = placement_rows_new (shard_count, slots, arena);
    bool fits = record->rows.data != NULL;
    for (uint32_t shard = 0; shard <= shard_count && fits; shard++) {
        struct placement_row row;
        placement_row_get (&before, shard_count, shard, &row);
        fits = placement_row_put (record, shard_count, shard, &row);
    }
    return fits;
}

const struct placement_slot *placement_row_find (const struct placement_row *row, uint32_t node)
{
    maitre_assert (node != 0);
    for (uint32_t i = 0; i < row->count; i++) {
        if (row->wanted[i].node == node)
            return &row->wanted[i];
    }
    return row->leaves.node == node ? &row->leaves : NULL;
}

/* ---- what comes from a disk or a peer */

static bool slot_valid (const struct placement *record, const struct placement_slot *slot)
{
    return slot->node <= record->members_count && slot->replica != 0 && slot->replica < record->next_replica;
}

static bool row_valid (const struct placement *record, const struct placement_row *row)
{
    if (row->count == 0 || (row->leaves.node != 0 && !slot_valid (record, &row->leaves)))
        return false;
    for (uint32_t i = 0; i < row->count; i++) {
        if (!slot_valid (record, &row->wanted[i]) || row->wanted[i].node == row->leaves.node)
            return false;
        for (uint32_t j = 0; j < i; j++) {
            if (row->wanted[i].node == row->wanted[j].node)
                return false;
        }
    }
    return true;
}

bool placement_rows_valid (const struct placement *record, uint32_t shard_count)
{
    size_t count = (size_t) shard_count + 1;
    if (!record->has_rows)
        return record->members_count == 0;
    for (size_t i = 0; i < record->members_count; i++) {
        if (record->members[i].node != i + 1)
            return false;
    }
    if (record->members_count == 0 || record->rows.len % (count * SLOT_BYTES) != 0 ||
        record->rows.len / (count * SLOT_BYTES) < 2 ||
        record->rows.len / (count * SLOT_BYTES) > PLACEMENT_REPLICAS_MAX + 1 ||
        (record->has_replication && slots_of (record, shard_count) != PLACEMENT_FACTOR_HIGH))
        return false;
    for (uint32_t shard = 0; shard < count; shard++) {
        struct placement_row row;
        placement_row_get (record, shard_count, shard, &row);
        if (!row_valid (record, &row))
            return false;
    }
    return true;
}
