#include "node/placement/placement_recover.h"

#include <string.h>

#include "node/placement/placement_internal.h"
#include "node/placement/placement_spread.h"

static uint8_t *copy_set (struct bytes from, size_t len, struct arena *arena)
{
    uint8_t *set = arena_alloc (arena, len);
    for (size_t i = 0; set != NULL && i < len; i++)
        set[i] = i < from.len ? from.data[i] : 0;
    return set;
}

/* Takes the lost nodes out of the row, or with a survivor all other replicas. */
static void thin_out (const struct placement *record, struct placement_row *row, uint64_t survivor)
{
    const struct placement_row before = *row;
    *row = (struct placement_row){0};
    for (uint32_t i = 0; i <= before.count; i++) {
        const struct placement_slot slot = i < before.count ? before.wanted[i] : before.leaves;
        if (slot.node == 0 || placement_member_state (record, slot.node) == STANDING_LEFT ||
            (survivor != 0 && slot.replica != survivor))
            continue;
        /* One that was on its way out stays if the row needs it now. */
        if (i < before.count || (row->count < before.count && !placement_leaves (record, slot.node)))
            row->wanted[row->count++] = slot;
        else
            row->leaves = slot;
    }
}

/* `survivors` has a replica id or 0 for each shard. */
static enum placement_verdict note_survivors (struct placement *record, const struct note_recovery_request *request,
    uint32_t shard_count, uint64_t *survivors, struct arena *arena)
{
    size_t len = shard_count / 8 + 1;
    uint8_t *forced = copy_set ((struct bytes){0}, len, arena),
            *closed = copy_set (record->recovery.closed, len, arena);
    if (forced == NULL || closed == NULL)
        return PLACEMENT_NO_MEMORY;
    memset (survivors, 0, ((size_t) shard_count + 1) * sizeof *survivors);
    for (size_t i = 0; i < request->shards_count; i++) {
        uint64_t shard = request->shards[i].shard;
        if (shard > shard_count)
            return PLACEMENT_BAD_FIRST;
        survivors[shard] = request->shards[i].replica;
        forced[shard / 8] |= (uint8_t) (1U << shard % 8);
        closed[shard / 8] |= forced[shard / 8];
    }
    record->has_recovery = true;
    record->recovery = (struct placement_recovery){.number = record->recovery.number + 1,
        .first_replica = record->next_replica,
        .term = request->term,
        .forced = bytes_of (forced, len),
        .affected = bytes_of (closed, len),
        .closed = bytes_of (closed, len)};
    return PLACEMENT_FINE;
}

/* Sets the phase of each shard that has to move. */
static enum placement_verdict change_rows (
    struct placement *record, uint32_t shard_count, const uint64_t *survivors, uint8_t *phases, struct arena *arena)
{
    struct placement_spread spread = {.record = record, .shard_count = shard_count, .first = record->next_replica};
    uint32_t load[PLACEMENT_MEMBERS_COUNT_MAX + 1];
    if (!placement_spread_follow_groups (&spread, arena))
        return PLACEMENT_NO_MEMORY;
    placement_spread_load (&spread, load);
    for (uint32_t shard = 0; shard <= shard_count; shard++) {
        struct placement_row before;
        placement_row_get (record, shard_count, shard, &before);
        struct placement_row row = before;
        thin_out (record, &row, survivors[shard]);
        if (row.count == 0 && row.leaves.node == 0)
            return PLACEMENT_BAD_FIRST;
        bool moves = row.count != before.count || survivors[shard] != 0 || placement_moves (record, shard);
        phases[shard] = moves ? PLACEMENT_PHASE_WAITING : PLACEMENT_PHASE_NONE;
        placement_spread_refill (&spread, load, shard, before.count, &row);
        if (row.count == 0)
            return PLACEMENT_TOO_FEW_NODES;
        if (!placement_row_put (record, shard_count, shard, &row))
            return PLACEMENT_NO_IDS;
    }
    return placement_spread_leaders (&spread) ? PLACEMENT_FINE : PLACEMENT_NO_IDS;
}

static enum placement_verdict give_up_nodes (struct placement *record, const struct note_recovery_request *request)
{
    uint32_t given_up = 0;
    for (size_t i = 0; i < request->lost_count; i++) {
        if (request->lost[i] > record->members_count)
            return PLACEMENT_NO_SUCH_NODE;
        given_up += record->members[request->lost[i] - 1].state != STANDING_LEFT;
        record->members[request->lost[i] - 1].state = STANDING_LEFT;
    }
    for (size_t i = 0; i < record->nodes_count; i++)
        if (!record->nodes[i].has_folder && !placement_leaves (record, record->nodes[i].node))
            return PLACEMENT_RUNNING;
    return given_up > 0 ? PLACEMENT_FINE : PLACEMENT_NO_SUCH_NODE;
}

enum placement_verdict placement_recover (struct placement *record, const struct note_recovery_request *request,
    uint32_t shard_count, uint64_t time_ms, struct arena *arena)
{
    struct placement changed = *record;
    size_t shards = (size_t) shard_count + 1;
    uint64_t *survivors = arena_alloc (arena, shards * sizeof *survivors);
    uint8_t *phases = arena_alloc (arena, shards);
    if (request->epoch != record->epoch)
        return PLACEMENT_OUTDATED;
    if (survivors == NULL || phases == NULL)
        return PLACEMENT_NO_MEMORY;
    enum placement_verdict verdict =
        placement_take_rows (&changed, request->has_first, &request->first, shard_count, arena);
    if (verdict == PLACEMENT_FINE && changed.next_replica > UINT64_MAX - PLACEMENT_REPLICAS_MAX * shards)
        verdict = PLACEMENT_NO_IDS;
    if (verdict == PLACEMENT_FINE)
        verdict = give_up_nodes (&changed, request);
    if (verdict == PLACEMENT_FINE)
        verdict = note_survivors (&changed, request, shard_count, survivors, arena);
    if (verdict == PLACEMENT_FINE)
        verdict = change_rows (&changed, shard_count, survivors, phases, arena);
    if (verdict != PLACEMENT_FINE)
        return verdict;
    changed.has_running = true;
    changed.running = (struct replacement){.node = PLACEMENT_NO_NODE,
        .first_replica = changed.next_replica,
        .phases = bytes_of (phases, shards),
        .since_ms = time_ms,
        .has_inherited = record->has_running,
        .inherited = record->has_running ? placement_first_unfilled (record) : 0};
    changed.next_replica += PLACEMENT_REPLICAS_MAX * shards;
    changed.epoch++;
    placement_finish (&changed);
    *record = changed;
    placement_check (record, shard_count);
    return PLACEMENT_FINE;
}

bool placement_open (struct placement *record, uint32_t shard, struct arena *arena)
{
    const struct bytes before = record->recovery.closed;
    if (!record->has_recovery || (shard != 0 && !placement_set_has (before, shard)))
        return true;
    uint8_t *closed = copy_set (shard != 0 ? before : (struct bytes){0}, before.len, arena);
    if (closed == NULL)
        return false;
    closed[shard / 8] &= (uint8_t) ~(1U << shard % 8);
    record->recovery.closed.data = closed;
    record->epoch += !bytes_equal (before, record->recovery.closed);
    return true;
}

bool placement_recovers (const struct placement *record)
{
    return record->has_recovery && record->has_running &&
           record->running.first_replica == record->recovery.first_replica;
}

uint64_t placement_forced_term (const struct placement *record, uint32_t shard, uint64_t replica)
{
    return placement_recovers (record) && placement_moves (record, shard) &&
                   placement_set_has (record->recovery.forced, shard) && replica < record->recovery.first_replica
               ? record->recovery.term
               : 0;
}
