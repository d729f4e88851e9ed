/* Automatic replacement (cluster/replace_after_s): the leader of the system shard removes a node that nobody has heard of for so long,
 * and takes that back when it returns in time.
 *
 * Gossip says who is missed by most: whoever one of the nodes still reaches hears through it that he counts as dead, and denies it. A
 * node that is down for clients alone (engine/down.c) goes on gossiping, and is there. */
#include "node/members/membership.h"
#include "node/placement/placement_absence.h"

#define LOOK_MS 1000

/* Nodes of two releases, or an operator's word: then nodes are away for a while, and come back. */
static bool is_upgrading (const struct membership *membership)
{
    const struct core *core = membership->core;
    bool upgrading = core->upgrading || core->rules < RULES_2 || membership->upgrade_word % 2 == 1;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
        upgrading = upgrading || (member != NULL && member->state == GOSSIP_ALIVE &&
                                     gossip_version_rules (member->version) != core->rules);
    }
    return upgrading;
}

static enum placement_presence presence_of (const struct membership *membership, uint32_t node)
{
    const struct core *core = membership->core;
    const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
    uint64_t patience_ms = (uint64_t) core->config.replace_after_s * 1000;
    if (core->config.nodes.nodes[node - 1].left)
        return PLACEMENT_OUT;
    if (core->impostors[node]) /* somebody is at work there */
        return PLACEMENT_MISSED;
    if (node == core->config.node || (member != NULL && member->state == GOSSIP_ALIVE))
        return PLACEMENT_THERE;
    bool given_up = member == NULL || member->state != GOSSIP_SUSPECT;
    uint64_t since_ms = member != NULL ? member->state_since_ms : core->started_ms;
    return given_up && core->now_ms >= since_ms + patience_ms ? PLACEMENT_OVERDUE : PLACEMENT_MISSED;
}

void absence_tick (struct membership *membership)
{
    struct core *core = membership->core;
    const struct replica *system = core->replicas[0];
    const struct placement *record = &membership->placement.record;
    enum placement_presence presence[CLUSTER_NODES_MAX + 1];
    uint32_t count = core->config.nodes.node_count;
    bool leads = system != NULL && system->leader_node == core->config.node;
    if (core->config.replace_after_s == 0 || !leads || membership->placement.telling ||
        core->now_ms < membership->moves.missed_ms + LOOK_MS)
        return;
    membership->moves.missed_ms = core->now_ms;
    for (uint32_t node = 1; node <= count; node++)
        presence[node] = presence_of (membership, node);
    struct keep_node_request keep = {
        .node = placement_returned (record, presence, count), .has_automatic = true, .automatic = true};
    uint32_t overdue = placement_overdue (record, presence, count);
    if (keep.node != 0 && replacement_tell (membership, METHOD_NUMBER_CLUSTER_KEEP_NODE, &keep))
        event_log (EVENT_LOG_INFO, "a node that was missed is back: it stays", event_log_u64 ("peer", keep.node));
    else if (overdue != 0 && roster_count (core) > resize_factor (membership) && !is_upgrading (membership))
        joining_give_up (membership, overdue);
}
