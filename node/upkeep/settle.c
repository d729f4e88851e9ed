/* Replicas come and go while the node runs: the record of the system shard says which are this node's.
 *
 * Nothing changes before files/map has that record. First all that are gone are dropped, then the new ones are made.
 * Each step goes into the log's open batch, and the next waits for its sync. A new replica promises nothing until
 * files/map says that it was made (placement_record_settled): from then on it is lost when it is missing. */
#include "node/upkeep/upkeep.h"

/* Its shard goes on without it, so nobody waits for what it has under way. */
static bool may_drop (const struct core *core, const struct replica *replica)
{
    return !replica_unwritten (replica) && replica->leader_node != core->config.node;
}

static void drop (struct upkeep *upkeep, struct replica *replica)
{
    struct core *core = upkeep->core;
    uint32_t shard = replica->shard;
    flush_forget (upkeep, replica);
    upkeep->quarantined -= replica->damaged;
    upkeep->settle.dropped_suspect |= replica->suspect;
    core->suspects -= replica->suspect;
    core->replicas_count--;
    core->hints_changed = core->leaders_changed = true;
    replica_close (core, shard);
    calls_shard_lost (upkeep->calls, shard);
    event_log (EVENT_LOG_INFO, "a replica has left this node", event_log_u64 ("shard", shard));
}

static void await_batch (struct upkeep *upkeep, enum settle_phase phase)
{
    const struct core *core = upkeep->core;
    upkeep->settle.phase = phase;
    upkeep->settle.batch = core->counters.batches + (core->at_writer != NULL) + 1;
}

/* True when none is left to drop, in memory or on the disk. */
static bool drop_all (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    bool over = true;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        const uint64_t held = replica != NULL ? replica->id : upkeep->settle.unopened[shard];
        if (held == 0 || held == replica_own_id (core, shard))
            continue;
        over = false;
        if (replica != NULL && !may_drop (core, replica))
            continue;
        if (upkeep->settle.phase == SETTLE_IDLE)
            failpoint_pass (FAILPOINT_REPLICA_DROP_BEFORE);
        if (store_turn_remove (core->collecting, shard, held) != STATUS_OK)
            node_halt ("shard %u: its replica cannot be dropped for want of memory", shard);
        if (replica != NULL)
            drop (upkeep, replica);
        upkeep->settle.unopened[shard] = 0;
        await_batch (upkeep, SETTLE_DROPPING);
    }
    return over;
}

static void note_dropped (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    failpoint_pass (FAILPOINT_REPLICA_DROP_AFTER);
    upkeep->old_state = true;
    /* The mark would make all replicas suspect at the next start. A node that is about to restart may have set it anew. */
    if (upkeep->settle.dropped_suspect && core->suspects == 0 && core->exit == NODE_EXIT_OK &&
        store_suspect_clear (core->store) != STATUS_OK)
        node_halt ("the suspect mark cannot be removed");
    upkeep->settle.dropped_suspect = false;
}

/* True when all are on the disk. */
static bool make_all (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const uint64_t own = replica_own_id (core, shard);
        if (own == 0 || core->replicas[shard] != NULL || upkeep->settle.unopened[shard] == own)
            continue;
        if (upkeep->settle.phase == SETTLE_IDLE)
            failpoint_pass (FAILPOINT_REPLICA_MAKE_BEFORE);
        if (placement_record_make (core->collecting, shard, own) != STATUS_OK)
            node_halt ("shard %u: its replica cannot be made for want of memory", shard);
        upkeep->settle.unopened[shard] = own;
        await_batch (upkeep, SETTLE_MAKING);
    }
    return upkeep->settle.phase == SETTLE_IDLE;
}

static void greet (struct core *core, struct replica *replica)
{
    replica->deadline_ms = core->now_ms;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        struct shard_event event = {.type = SHARD_EVENT_LINK, .link = {.node = node, .up = false}};
        if (node != core->config.node && !transport_link_up (core->transport, node))
            replica_step (core, replica, &event);
    }
}

static void open_all (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct node_error error;
    uint32_t made = 0;
    placement_record_settled (upkeep->membership);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const uint64_t own = upkeep->settle.unopened[shard];
        if (own == 0)
            continue;
        if (!replica_open (upkeep, shard, own, &error))
            node_halt ("shard %u: its new replica cannot be opened: %s", shard, error.text);
        upkeep->settle.unopened[shard] = 0;
        core->replicas[shard]->ticket = upkeep->membership->placement.ticket;
        greet (core, core->replicas[shard]);
        made++;
    }
    if (made > 0)
        event_log (
            EVENT_LOG_INFO, "this node has new replicas, which the others fill", event_log_u64 ("replicas", made));
}

void settle_step (struct upkeep *upkeep)
{
    const struct core *core = upkeep->core;
    const struct placement_state *placement = &upkeep->membership->placement;
    if (!placement->settling || upkeep->mending != MEND_NONE || core->counters.batches < upkeep->settle.batch)
        return;
    if (upkeep->settle.phase == SETTLE_DROPPING)
        note_dropped (upkeep);
    else if (upkeep->settle.phase == SETTLE_MAKING)
        failpoint_pass (FAILPOINT_REPLICA_MAKE_AFTER);
    upkeep->settle.phase = SETTLE_IDLE;
    if (file_writer_has_written (&core->files, placement->ticket) && drop_all (upkeep) && make_all (upkeep))
        open_all (upkeep);
}
