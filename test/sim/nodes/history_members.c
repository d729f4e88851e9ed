/* Invariants 6 and 7 of history.h, as far as the records of the system shard show them. */
#include "node/services/base/keys.h"
#include "test/sim/nodes/history.h"

static struct placement placement;

const struct placement *history_placement (void)
{
    return &placement;
}

static void read_placement (void)
{
    static uint64_t memory[(PLACEMENT_ARENA_MAX + PLACEMENT_ENCODED_MAX) / sizeof (uint64_t) + 8];
    struct key key = key_table (TABLE_PLACEMENT);
    struct arena arena;
    struct bytes stored;
    if (!state_get (history_state (0), key_of (&key), &stored))
        return;
    arena_init (&arena, memory, sizeof memory);
    stored.data = arena_copy (&arena, stored.data, stored.len);
    if (codec_decode (&placement_type, stored, CODEC_STRICT, &arena, &placement, NULL) != STATUS_OK)
        sim_fail ("the record of the members does not decode");
    placement_check (&placement, fleet.shards_count - 1);
}

static void check_shards_followed (void)
{
    simulation.counts.changes++;
    for (uint32_t shard = 0; shard < fleet.shards_count && placement.has_rows; shard++) {
        struct placement_row row;
        placement_row_get (&placement, fleet.shards_count - 1, shard, &row);
        for (uint32_t i = 0; i < row.count && history_of (shard)->members.count > 0; i++) {
            const struct raft_member *member =
                raft_configuration_find (&history_of (shard)->members, row.wanted[i].replica);
            if (member == NULL ||
                (member->node > simulation.counts.nodes && history_replica (shard, member->replica)->index == 0))
                sim_fail (
                    "shard %u: a change of members has ended, and node %u has no entries", shard, row.wanted[i].node);
        }
    }
}

static void check_version (void)
{
    static uint64_t known;
    uint64_t version = services_rules (history_state (0));
    FOR_EACH_NODE (node) {
        bool is_member = !placement.has_rows || placement_member_state (&placement, node->number) == STANDING_MEMBER;
        bool unheard = node->was_downgraded; /* those who knew of it may have restarted */
        if (version > known && version > fleet.old_version && node->version_ran < version && is_member && !unheard)
            sim_fail ("the cluster version rises to %" PRIu64 ", which node %u does not know", version, node->number);
    }
    known = version;
}

void history_system_changed (void)
{
    bool was_changing = placement.has_running;
    read_placement ();
    if (was_changing && !placement.has_running)
        check_shards_followed ();
    FOR_EACH_NODE (node)
        if (node->retired && placement_member_state (&placement, node->number) < STANDING_LEAVING)
            sim_fail ("node %u has stopped for good, and is a member again", node->number);
    check_version ();
}
