/* Damage in the state on the disk while the node runs: the replicas concerned leave service and start over, the others go
 * on, and the state database is made anew, for RocksDB cannot take a bad block out.
 *
 *   sound --damage--> damaged --not the leader any more, or HAND_OVER_MS--> dead --database exchanged--> empty, suspect
 *
 * The database: NONE --damage--> COPYING (the flusher copies what is good) --> COPIED (leaderships are handed over, transfers
 * and readers end) --exchange--> NONE. Meanwhile nothing is written back, received or sent as a snapshot, all else goes on.
 *
 * What a replica promised about its log goes with it, so it comes back as after a loss: suspect, under a new life, with
 * its term and vote (R12). Its leader fills it by entries or a snapshot. Where the core met the damage itself there is no
 * hand-over: it is dead at once, and the others elect. Where the disk has no room for the copy the node halts, and its next
 * start tries.
 *
 * A replica that differs from the others (compare.h) takes the same steps, but the database stays.
 */
#include "node/upkeep/upkeep.h"

#define HAND_OVER_MS 3000

void quarantine_replica (struct upkeep *upkeep, struct replica *replica)
{
    maitre_assert (!replica->damaged);
    replica->damaged = true;
    replica->damaged_ms = upkeep->core->now_ms;
    upkeep->quarantined++;
    flush_forget (upkeep, replica); /* its table may lack what it could not read */
    shard_withdraw (replica->core);
    replica_wake (upkeep->core, replica);
}

void quarantine_begin (struct upkeep *upkeep, struct replica *replica, const char *why)
{
    struct core *core = upkeep->core;
    if (replica->damaged)
        return;
    core->counters.damages++;
    mend_at_start (core); /* should this process end before it is over */
    if (replica_alone (replica) && replica->dead)
        node_halt ("shard %u: %s, and no other node has it", replica->shard, why);
    if (replica_alone (replica)) {
        event_log (EVENT_LOG_ERROR,
            "state on the disk is damaged, and no other node has it: it is served as long as it is in memory",
            event_log_u64 ("shard", replica->shard), event_log_text ("why", why));
        store_state_hold (core->store);
        return;
    }
    event_log (EVENT_LOG_WARN,
        "state is damaged: the replica leaves service and is filled anew by its leader; check the disk",
        event_log_u64 ("shard", replica->shard), event_log_text ("why", why));
    quarantine_replica (upkeep, replica);
    mend_begin (upkeep);
}

/* The leaderships of damaged replicas; all of them before the exchange, for that stops the reactor for a while. */
static bool awaits_handover (const struct core *core, bool leads, uint64_t since_ms)
{
    return leads && !core_alone (core) && core->now_ms < since_ms + HAND_OVER_MS;
}

void quarantine_take_out (struct calls *calls, struct replica *replica)
{
    struct core *core = calls->core;
    replica->dead = true;
    shard_queued_drop (replica->core);
    replica->stepped = false;
    replica->deadline_ms = UINT64_MAX;
    if (replica->leader_node == core->config.node)
        core->hints_changed = true;
    replica->leader_node = 0;
    route_map_hint (&core->map, replica->shard, 0, replica->leader_term);
    shard_snapshots_drop (replica->core); /* nobody steps it any more, and the exchange waits for its readers */
    calls_shard_lost (calls, replica->shard);
}

static void start_over (struct upkeep *upkeep, struct replica *replica)
{
    struct core *core = upkeep->core;
    struct node_error error;
    log_writer_wait (core);
    if (!replica_start_over (upkeep, replica, &error))
        node_halt ("shard %u: its damaged state cannot be replaced: %s", replica->shard, error.text);
    upkeep->quarantined--;
    core->counters.quarantines++;
    event_log (EVENT_LOG_WARN, "replica is empty and waits for its leader", event_log_u64 ("shard", replica->shard),
        event_log_u64 ("after_ms", core->now_ms - replica->damaged_ms));
    replica->deadline_ms = core->now_ms;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        struct shard_event event = {.type = SHARD_EVENT_LINK, .link = {.node = node, .up = false}};
        if (node != core->config.node && !transport_link_up (core->transport, node))
            replica_step (core, replica, &event);
    }
}

/* ---- the database */

void mend_begin (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    if (upkeep->mending != MEND_NONE)
        return;
    if (upkeep->ingester != NULL) /* the copy will not have that generation */
        import_end (upkeep->ingester);
    store_state_hold (core->store);
    mend_at_start (core);
    event_log (EVENT_LOG_WARN, "the state database is made anew from what can be read: check the disk",
        event_log_u64 ("damaged", upkeep->quarantined));
    upkeep->mending = MEND_COPYING;
    flush_mend (upkeep);
}

void mend_copied (struct upkeep *upkeep, struct store_mend *mend)
{
    struct core *core = upkeep->core;
    upkeep->mend = mend;
    upkeep->mending = MEND_COPIED;
    upkeep->mend_copied_ms = core->now_ms;
    leadership_watch_own (upkeep);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica == NULL || !store_mend_damaged (mend, shard, replica->id))
            continue;
        if (replica_alone (replica))
            node_halt ("shard %u: its state on the disk is damaged, and no other node has it", shard);
        quarantine_begin (upkeep, replica, "its state on the disk is damaged");
    }
}

static void exchange (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct store_error error;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        if (core->replicas[shard] != NULL)
            import_end (core->replicas[shard]); /* its next chunk is refused */
    }
    if (!scrub_idle (upkeep) || !store_mend_may_exchange (upkeep->mend))
        return; /* a transfer that is about to end */
    uint64_t begun_us = clock_us ();
    if (store_mend_exchange (upkeep->mend, &error) != STATUS_OK)
        node_halt ("the state database cannot be exchanged: %s", error.text);
    store_mend_close (&upkeep->mend);
    upkeep->mending = MEND_NONE;
    upkeep->scrub_asked = false;
    mend_was_done (core);
    event_log (EVENT_LOG_INFO, "the state database is new", event_log_u64 ("exchange_us", clock_us () - begun_us));
    flush_once_more (upkeep);
}

/* ---- */

void quarantine_step (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    if (upkeep->quarantined == 0 && upkeep->mending != MEND_COPIED)
        return;
    bool waiting = false;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica == NULL || !replica->damaged)
            continue;
        if (awaits_handover (core, !replica->dead && replica->leader_node == core->config.node, replica->damaged_ms))
            waiting = true;
        else
            quarantine_take_out (upkeep->calls, replica);
    }
    if (upkeep->mending == MEND_COPIED && !awaits_handover (core, replica_leads (core) > 0, upkeep->mend_copied_ms) &&
        !waiting)
        exchange (upkeep);
    for (uint32_t shard = 0; upkeep->mending == MEND_NONE && shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica != NULL && replica->damaged && replica->dead && !replica_unwritten (replica))
            start_over (upkeep, replica);
    }
}
