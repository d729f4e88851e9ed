/* Rot in a stopped node's log, replica by replica (P9): Alagappan et al., "Protocol-Aware Recovery" (FAST 2018).
 *
 * A lost turn may have held entries, a term and a vote of any replica here. So the folder is suspect: none of its replicas
 * gives a counting vote before a leader that was elected without it has brought it past the commit index. Whose log proves
 * itself whole goes on with it (registry.h); whose log merely ends before the hole is as one that lost its end; the others
 * start over, empty, and are filled by their leaders. */
#include <stdio.h>
#include <stdlib.h>

#include "node/upkeep/recover.h"

static void fail_log (struct core *core, enum status status, const char *why, struct node_error *error)
{
    bool newer = status == STATUS_FAILED_PRECONDITION, damaged = status == STATUS_DATA_LOSS;
    node_fail (error,
        newer     ? NODE_EXIT_FOLDER
        : damaged ? NODE_EXIT_DAMAGE
                  : NODE_EXIT_RESOURCES,
        "%s: %s: %s", core->config.data, why,
        newer     ? "run that one"
        : damaged ? "see \"A disk that is lost or damaged\" in client/manual/operators/trouble.md"
                  : "check disk and memory, and start again");
}

static void tell_rebuilt (const struct core *core)
{
    const char *why;
    bool whole;
    if (store_log_rebuilt (core->store, &why, &whole))
        event_log (EVENT_LOG_WARN,
            whole ? "the log database was made anew: nothing of it was lost; check the disk"
                  : "the log database was made anew from what is left of it: check the disk",
            event_log_text ("why", why));
}

bool log_holes_read (struct recovery *recovery, const struct store_recovery *visitor, struct node_error *error)
{
    struct upkeep *upkeep = recovery->upkeep;
    struct core *core = upkeep->core;
    struct store_error why = {.text = ""};
    bool suspected = store_suspect (core->store, NULL);
    enum status status = store_log_recover (core->store, visitor, &why);
    if (status == STATUS_OK && recovery->memory_out) {
        status = STATUS_RESOURCE_EXHAUSTED;
        snprintf (why.text, sizeof why.text, "out of memory");
    }
    if (!suspected) /* found while the log was read: it ends before its last turn known to be synced */
        recover_tell_suspect (core);
    failpoint_pass (FAILPOINT_START_LOG_AFTER);
    if (status != STATUS_OK)
        fail_log (core, status, why.text, error);
    tell_rebuilt (core);
    return status == STATUS_OK;
}

/* Its founding may have been in a lost turn, and nothing of it anywhere else. */
static void note_missing (struct recovery *recovery, uint32_t shard)
{
    struct upkeep *upkeep = recovery->upkeep;
    struct found *found = &recovery->found[shard];
    uint64_t own = replica_own_id (upkeep->core, shard);
    if (own == 0 || found->row.replica != 0 || !upkeep->membership->placement.founded)
        return;
    found->row = (struct store_replica){.shard = shard, .replica = own};
    snprintf (found->lost, sizeof found->lost, "the log knows nothing of it any more");
}

/* The state holds what had committed. Where the log has another term, turns are lost that had replaced what it holds, behind
 * a hole or at its end. */
static void check_state (const struct found *found, char why[160])
{
    const struct store_replica *row = &found->row;
    for (size_t i = 0; i < found->entries_count && found->lost[0] == '\0' && found->damage[0] == '\0'; i++) {
        if (row->applied_term != 0 && found->entries[i].index == row->applied_index &&
            found->entries[i].term != row->applied_term)
            snprintf (
                why, 160, "its log differs from its state at entry %llu", (unsigned long long) row->applied_index);
    }
}

/* Another node must hold what may be missing here. */
static bool others_hold (const struct core *core, const struct found *found, struct node_error *error)
{
    if (found->lost[0] == '\0' && !found->row.doubtful)
        return true;
    if (!found_alone (core, found))
        return true;
    return node_fail (error, NODE_EXIT_DAMAGE,
        "shard %u: %s, and no other node has it: see \"A disk that is lost or damaged\" in "
        "client/manual/operators/trouble.md",
        found->row.shard, found->lost[0] != '\0' ? found->lost : "what rotted in the log may have been its");
}

/* Term and vote of all of them as well: those that are known from an entry alone are nowhere else. */
static enum status put_replica (
    struct core *core, struct found *found, struct store_turn *turn, struct store_error *why)
{
    const struct store_replica *row = &found->row;
    enum status status = STATUS_OK;
    if (found->lost[0] != '\0')
        status = found_reset (core, found, turn, why);
    if (status == STATUS_OK && row->term > 0)
        status = store_turn_hard_state (turn, row->shard, row->replica, row->term, row->vote);
    return status;
}

/* All of it in one turn: until that is synced, the next start finds the same hole. */
static enum status close_turn (struct recovery *recovery, struct store_error *why)
{
    struct upkeep *upkeep = recovery->upkeep;
    struct core *core = upkeep->core;
    struct store_turn *turn = store_turn_new (core->store);
    enum status status =
        turn == NULL || failpoint (FAILPOINT_START_OVER_BEFORE) ? STATUS_RESOURCE_EXHAUSTED : STATUS_OK;
    for (uint32_t shard = 0; shard <= core->config.shards && status == STATUS_OK; shard++) {
        if (recovery->found[shard].row.replica != 0)
            status = put_replica (core, &recovery->found[shard], turn, why);
    }
    for (size_t i = 0; i < recovery->foreign_count && status == STATUS_OK; i++) {
        if (recovery->foreign[i].lost)
            status = store_turn_remove (turn, recovery->foreign[i].shard, recovery->foreign[i].replica);
    }
    if (status == STATUS_OK)
        status = store_turn_commit (turn, why);
    store_turn_destroy (&turn);
    return status;
}

/* The end of the log can be lost too, and with it the turn that has made an emptied replica anew. */
static bool lacks_replica (const struct recovery *recovery)
{
    const struct core *core = recovery->upkeep->core;
    bool has_one = false, lacks_one = false;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        has_one = has_one || recovery->found[shard].row.replica != 0;
        lacks_one = lacks_one || (recovery->found[shard].row.replica == 0 && replica_own_id (core, shard) != 0);
    }
    return has_one && lacks_one && !recovery->upkeep->membership->placement.on_disk &&
           store_suspect (core->store, NULL);
}

bool log_holes_close (struct recovery *recovery, struct node_error *error)
{
    struct upkeep *upkeep = recovery->upkeep;
    struct core *core = upkeep->core;
    struct store_error why = {.text = "out of memory"};
    struct store_hole hole = {0};
    uint32_t lost = 0;
    bool holed = store_log_holed (core->store, &hole) || lacks_replica (recovery);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++)
        check_state (&recovery->found[shard], holed ? recovery->found[shard].lost : recovery->found[shard].damage);
    if (!holed)
        return true;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct found *found = &recovery->found[shard];
        note_missing (recovery, shard);
        lost += found->lost[0] != '\0';
        if (found->row.replica != 0 && !others_hold (core, found, error))
            return false;
    }
    event_log (EVENT_LOG_WARN,
        "turns of the log rotted: no replica here votes until a leader has looked after it; check the disk",
        event_log_u64 ("first", hole.turn_first), event_log_u64 ("last", hole.turn_last),
        event_log_u64 ("turns", hole.turns), event_log_u64 ("emptied", lost));
    if (close_turn (recovery, &why) != STATUS_OK)
        return node_fail (
            error, NODE_EXIT_RESOURCES, "%s: the damaged log cannot be gone on with: %s", core->config.data, why.text);
    failpoint_pass (FAILPOINT_START_OVER_AFTER);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct found *found = &recovery->found[shard];
        if (found->lost[0] == '\0')
            continue;
        event_log (EVENT_LOG_WARN, "log is damaged: the replica is emptied and filled by its leader",
            event_log_u64 ("shard", shard), event_log_text ("why", found->lost));
        found_emptied (found);
        found->damage[0] = '\0';
    }
    return true;
}
