/* Replicas come and go while the node runs: the record of the system shard says which are this node's.
 *
 * First all that are gone are dropped, then the new ones are made, in one synced turn each. What a new one promises counts only
 * once files/map says that it was made (placement_record_settled): from then on it is lost when it is missing. */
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
    core->suspects -= replica->suspect;
    core->replicas_count--;
    core->hints_changed = core->leaders_changed = true;
    upkeep->old_state = true;
    replica_close (core, shard);
    calls_shard_lost (upkeep->calls, shard);
    event_log (EVENT_LOG_INFO, "a replica has left this node", event_log_u64 ("shard", shard));
}

/* False: some have to wait. */
static bool drop_all (struct upkeep *upkeep, struct store_turn *turn, struct store_error *why)
{
    struct core *core = upkeep->core;
    bool over = true;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct replica *replica = core->replicas[shard];
        if (replica == NULL || replica->id == replica_own_id (core, shard))
            continue;
        if (!may_drop (core, replica))
            over = false;
        else if (store_turn_remove (turn, shard, replica->id) != STATUS_OK)
            node_halt ("shard %u: its replica cannot be dropped for want of memory", shard);
    }
    if (store_turn_empty (turn))
        return over;
    failpoint_pass (FAILPOINT_REPLICA_DROP_BEFORE);
    if (store_turn_commit (turn, why) != STATUS_OK)
        node_halt ("replicas cannot be dropped: %s", why->text);
    failpoint_pass (FAILPOINT_REPLICA_DROP_AFTER);
    const bool had_suspects = core->suspects > 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica != NULL && replica->id != replica_own_id (core, shard) && may_drop (core, replica))
            drop (upkeep, replica);
    }
    /* The mark would make all replicas suspect at the next start. A node that is about to restart may have set it anew. */
    if (had_suspects && core->suspects == 0 && core->exit == NODE_EXIT_OK &&
        store_suspect_clear (core->store) != STATUS_OK)
        node_halt ("the suspect mark cannot be removed");
    store_turn_reset (turn);
    return over;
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

static void make_all (struct upkeep *upkeep, struct store_turn *turn, struct store_error *why)
{
    struct core *core = upkeep->core;
    struct node_error error;
    uint32_t made = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        uint64_t own = replica_own_id (core, shard);
        if (own != 0 && core->replicas[shard] == NULL && placement_record_make (turn, shard, own) != STATUS_OK)
            node_halt ("shard %u: its replica cannot be made for want of memory", shard);
    }
    if (!store_turn_empty (turn)) {
        failpoint_pass (FAILPOINT_REPLICA_MAKE_BEFORE);
        if (store_turn_commit (turn, why) != STATUS_OK)
            node_halt ("new replicas cannot be made: %s", why->text);
        failpoint_pass (FAILPOINT_REPLICA_MAKE_AFTER);
    }
    placement_record_settled (upkeep->membership);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        uint64_t own = replica_own_id (core, shard);
        if (own == 0 || core->replicas[shard] != NULL)
            continue;
        if (!replica_open (upkeep, shard, own, &error))
            node_halt ("shard %u: its new replica cannot be opened: %s", shard, error.text);
        greet (core, core->replicas[shard]);
        made++;
    }
    if (made > 0)
        event_log (
            EVENT_LOG_INFO, "this node has new replicas, which the others fill", event_log_u64 ("replicas", made));
}

void settle_step (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct store_error why;
    if (!upkeep->membership->placement.settling || upkeep->mending != MEND_NONE)
        return;
    struct store_turn *turn = store_turn_new (core->store);
    if (turn == NULL)
        return; /* with the next turn */
    log_writer_wait (core);
    if (drop_all (upkeep, turn, &why))
        make_all (upkeep, turn, &why);
    store_turn_destroy (&turn);
}
