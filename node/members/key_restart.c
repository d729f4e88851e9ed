/* When a node may restart with a new key. A member that is away finds its way back only through a node whose present
 * key it knows. */
#include <stdio.h>

#include "node/members/membership.h"

static bool is_other_member (const struct core *core, const struct cluster_member *member)
{
    return member->node != core->config.node && !member->left && !member->forbidden;
}

static bool knows_record (const struct membership *membership, uint32_t node, uint64_t number)
{
    const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
    if (membership->core->rules < RULES_6) /* nodes do not report it */
        return membership->core->map.link_up[node];
    return member != NULL && member->condition.keys_number >= number;
}

/* Whether that node can connect to a third one. `before` is the record without this node's next key. */
static bool knows_third_key (const struct membership *membership, uint32_t node, uint64_t before)
{
    const struct core *core = membership->core;
    for (uint32_t third = 1; third <= core->config.nodes.node_count; third++) {
        const struct node_keys *row = keyring_node (&membership->keyring.record, third);
        /* A node knows all members that joined before the last one it knows. Unless it knows this node, the new key
         * takes nothing from it. */
        bool has_met = third < node || third <= core->config.listed;
        if (third != node && has_met && !roster_is_down (membership, third) &&
            is_other_member (core, &core->config.nodes.nodes[third - 1]) &&
            (row == NULL || (!row->has_key && !row->has_next) || knows_record (membership, node, before)))
            return true;
    }
    return false;
}

bool key_restart_is_possible (const struct membership *membership, char why[SURVIVES_BYTES])
{
    const struct core *core = membership->core;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        bool is_needed = membership->stop_obstacles[core->config.node].node == node;
        if (!is_other_member (core, &core->config.nodes.nodes[node - 1]) || !roster_is_down (membership, node) ||
            (!is_needed && knows_third_key (membership, node, membership->keyring.record.number)))
            continue;
        snprintf (why, SURVIVES_BYTES, "node %u is down, and %s; start, replace or remove it first", node,
            is_needed ? "the restart with a new key would stop some shards" : "another new key could lock it out");
        return false;
    }
    return true;
}

bool key_restart_is_due (const struct membership *membership)
{
    const struct core *core = membership->core;
    const struct keyring *record = &membership->keyring.record;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        const struct node_keys *row = keyring_node (record, node);
        if (!is_other_member (core, &core->config.nodes.nodes[node - 1]))
            continue;
        bool goes_first = node < core->config.node && row != NULL && row->has_next && core->map.link_up[node] &&
                          membership->stop_obstacles[node].node != core->config.node;
        if (goes_first || (!knows_record (membership, node, record->number) &&
                              !knows_third_key (membership, node, record->number - 1)))
            return false;
    }
    return membership->stop_obstacles[core->config.node].node ==
           0; /* without redundancy, there is nothing to wait for */
}
