/* Measures this node's disk and links, and keeps the view of all nodes by which its shards choose their leaders. */
#include "node/upkeep/upkeep.h"

#define HANG_MS 500      /* and three times the usual time of a sync */
#define SLOW_SYNC_MS 100 /* from here on, the status warns */
#define PROBE_MS 1000
#define NETWORK_NOISE_MS 20 /* busy processors add to a round trip too */
#define DELAY_MS_MAX 3600000
#define CHANGING_FAULTS                                                                                                \
    (HEALTH_FAULT_DISK_FULL | HEALTH_FAULT_DISK_SLOW | HEALTH_FAULT_DISK_VERY_SLOW | HEALTH_FAULT_SWITCHED_DOWN |      \
        HEALTH_FAULT_STOPPING | HEALTH_FAULT_NETWORK_SLOW)

static_assert (LEADERSHIP_NODES_MAX == CLUSTER_NODES_MAX, "the view has room for every node");

static uint64_t longer (uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static uint64_t pending_ms (const struct core *core)
{
    return core->at_writer != NULL && core->now_us > core->sealed_us ? (core->now_us - core->sealed_us) / 1000 : 0;
}

void leadership_watch_fill (const struct core *core, struct node_condition *condition)
{
    uint32_t nodes = core->config.nodes.node_count;
    uint64_t last_ms = core->recent_syncs_us[core->counters.batches % CORE_RECENT_SYNCS] / 1000;
    condition->faults &= ~(uint64_t) CHANGING_FAULTS;
    health_rate_disk (core->recent_syncs_us, core->now_ms - core->synced_ms, pending_ms (core), condition);
    condition->latest_sync_ms = longer (last_ms, pending_ms (core));
    condition->round_trip_ms = links_round_trip_ms (core->links + 1, nodes);
    condition->keys_number = core->kept_keys_number;
    condition->broken_links = condition->unreachable_node = 0;
    for (uint32_t node = nodes; node > 0; node--) {
        condition->broken_links += core->links[node].is_broken;
        condition->unreachable_node = core->links[node].is_broken ? node : condition->unreachable_node;
    }
    condition->faults |= core->disk_full ? HEALTH_FAULT_DISK_FULL : 0;
    condition->faults |= core->down ? HEALTH_FAULT_SWITCHED_DOWN : 0;
    condition->faults |= core->draining ? HEALTH_FAULT_STOPPING : 0;
    /* The manual asks for an election timeout of ten round trips. */
    if (condition->round_trip_ms > core->config.election_timeout_ms / 10 + NETWORK_NOISE_MS)
        condition->faults |= HEALTH_FAULT_NETWORK_SLOW;
    if (core->rules < RULES_6)
        return;
    condition->has_latest_sync_ms = condition->latest_sync_ms > LEADERSHIP_NOISE_MS;
    condition->has_round_trip_ms = condition->round_trip_ms > NETWORK_NOISE_MS;
    condition->has_broken_links = condition->has_unreachable_node = condition->broken_links > 0;
    condition->has_keys_number = condition->keys_number > 0;
}

static uint32_t bounded (uint64_t delay_ms)
{
    return (uint32_t) (delay_ms < DELAY_MS_MAX ? delay_ms : DELAY_MS_MAX);
}

static struct leadership_node describe (const struct node_condition *condition)
{
    bool is_full = (condition->faults & HEALTH_FAULT_DISK_FULL) != 0;
    bool is_withdrawn = (condition->faults & (HEALTH_FAULT_SWITCHED_DOWN | HEALTH_FAULT_STOPPING)) != 0;
    return (struct leadership_node){.obstacle = is_withdrawn ? LEADERSHIP_WITHDRAWN
                                                : is_full    ? LEADERSHIP_DISK_FULL
                                                             : LEADERSHIP_NO_OBSTACLE,
        .sync_ms = bounded (longer (condition->sync_ms, condition->latest_sync_ms)),
        .network_ms = bounded (longer (condition->round_trip_ms, NETWORK_NOISE_MS) - NETWORK_NOISE_MS),
        .broken_links = (uint32_t) condition->broken_links,
        .far_end = (uint32_t) condition->unreachable_node,
        .is_full = is_full};
}

static void watch_peer (struct upkeep *upkeep, uint32_t node)
{
    struct core *core = upkeep->core;
    const struct cluster_member *listed = &core->config.nodes.nodes[node - 1];
    const struct gossip_member *member = gossip_member_by_node (upkeep->membership->gossip, node);
    bool is_gone =
        member == NULL || member->state >= GOSSIP_DEAD || listed->left || listed->forbidden || core->impostors[node];
    if (core->rules >= RULES_6)
        links_tick (&core->links[node],
            is_gone                         ? LINK_PEER_GONE
            : member->state == GOSSIP_ALIVE ? LINK_PEER_ALIVE
                                            : LINK_PEER_SUSPECT,
            RAFT_PULSE_MS, node_config_stretch (&core->config, LINKS_BROKEN_MS));
    struct leadership_node *seen = &core->leadership.nodes[node];
    /* A node that returns answers Raft before its report arrives, and must not pass for sound until then. */
    if (!is_gone && member->has_condition)
        *seen = describe (&member->condition);
    else
        *seen =
            listed->left || listed->forbidden ? (struct leadership_node){.has_left = true} : leadership_disk_of (seen);
    seen->is_silent = is_gone || member->state != GOSSIP_ALIVE;
    seen->is_unreachable = is_gone || !core->map.link_up[node] || core->links[node].is_broken;
}

/* A node that has lost its leaderships may write nothing more, and would never learn that its disk has recovered. */
static void probe_disk (struct core *core, uint32_t sync_ms, uint32_t least_ms)
{
    if ((sync_ms >= SLOW_SYNC_MS || !leadership_is_quick (sync_ms, least_ms)) && core->at_writer == NULL &&
        core->now_ms >= core->synced_ms + PROBE_MS && !core->disk_exhausted && !core->draining)
        store_turn_collect (core->collecting);
}

static void note_slow_disk (struct core *core, uint32_t sync_ms)
{
    bool slow = sync_ms > (core->disk_slow ? SLOW_SYNC_MS : HANG_MS);
    if (slow != core->disk_slow)
        event_log (EVENT_LOG_WARN,
            slow ? "the disk is slow: leaderships are handed over to quicker nodes" : "the disk is quick again",
            event_log_u64 ("waiting_ms", pending_ms (core)), event_log_u64 ("sync_us", core->sync_us));
    core->disk_slow = slow;
}

void leadership_watch_own (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct node_condition *condition = &upkeep->health.condition;
    struct leadership_node *own = &core->leadership.nodes[core->config.node];
    leadership_watch_fill (core, condition);
    if (core->rules >= RULES_3)
        gossip_set_condition (upkeep->membership->gossip, condition);
    *own = describe (condition);
    own->disk_hangs = pending_ms (core) > longer (HANG_MS, 3 * condition->sync_ms);
    if (core->draining || upkeep->mending == MEND_COPIED) /* the exchange of the database stops the reactor */
        own->obstacle = LEADERSHIP_UNABLE;
    if (!leadership_is_troubled (own))
        return;
    core->leadership.has_trouble = true;
    if (own->obstacle == LEADERSHIP_NO_OBSTACLE && !own->disk_hangs)
        return;
    failpoint_pass (FAILPOINT_DRAIN_HAND_OVER);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) /* a resting leader would notice it late */
        if (core->replicas[shard] != NULL && core->replicas[shard]->leader_node == core->config.node)
            replica_wake (core, core->replicas[shard]);
}

void leadership_watch_tick (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct leadership_view *view = &core->leadership;
    uint32_t least_ms = DELAY_MS_MAX;
    view->has_trouble = false;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        const struct leadership_node *seen = &view->nodes[node];
        if (node == core->config.node)
            continue;
        watch_peer (upkeep, node);
        view->has_trouble = view->has_trouble || leadership_is_troubled (seen);
        least_ms = !seen->is_unreachable && seen->sync_ms < least_ms ? seen->sync_ms : least_ms;
    }
    leadership_watch_own (upkeep);
    note_slow_disk (core, view->nodes[core->config.node].sync_ms);
    probe_disk (core, view->nodes[core->config.node].sync_ms, least_ms);
}
