/* When a cluster counts as healthy, judged from inside its nodes and not by what they report. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "test/sim/nodes/history.h"
#include "node/engine/engine_internal.h"
#include "node/placement/placement_groups.h"

__attribute__ ((format (printf, 1, 2))) static const char *say (const char *format, ...)
{
    static char text[200];
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (text, sizeof text, format, arguments);
    va_end (arguments);
    return text;
}

static uint32_t count_voters (const struct raft_configuration *members)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < members->count; i++)
        count += (members->members[i].roles & RAFT_VOTER) != 0;
    return count;
}

uint32_t health_fewest_voters (void)
{
    uint64_t fewest = RAFT_MEMBERS_MAX;
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        fewest = sim_min (fewest, count_voters (&history_of (shard)->members));
    return (uint32_t) fewest;
}

/* If every member has got a new key since its removal, a node can authenticate nobody who could tell it to stop. */
static bool trusts_a_member (const struct fleet_node *removed)
{
    if (!fleet.curve || removed->engine == NULL)
        return true;
    FOR_EACH_NODE (member) {
        if (placement_member_state (history_placement (), member->number) == STANDING_LEFT ||
            member->number > removed->engine->core.config.nodes.node_count)
            continue;
        if (member->engine == NULL)
            return true;
        const struct cluster_member *known = &removed->engine->core.config.nodes.nodes[member->number - 1];
        const char *key = member->engine->core.config.keys.public_text;
        if (strcmp (known->public_text, key) == 0 || strcmp (known->next_text, key) == 0)
            return true;
    }
    return false;
}

static const char *node_obstacle (const struct fleet_node *node)
{
    if (node->retired)
        return NULL;
    if (placement_member_state (history_placement (), node->number) == STANDING_LEFT)
        return node->held_down || node->is_lost || !trusts_a_member (node) ? NULL : "was removed, and has not stopped";
    if (!node_is_awake (node) || node->stopping)
        return "is down";
    const struct core *core = &node->engine->core;
    if (!node->ready || !drain_serves (node->engine))
        return "is not ready";
    if (core->suspects > 0)
        return "is suspect";
    if (core->replicas_count > 0 && store_suspect (core->store, NULL))
        return "has no suspect replica, but would be suspect again after a restart";
    if (node->engine->upkeep.mending != MEND_NONE || node->engine->upkeep.quarantined > 0)
        return "is repairing its state";
    if (core->map.epoch < history_placement ()->epoch)
        return "does not know the present members";
    FOR_EACH_NODE (peer)
        if (peer != node && !core->config.nodes.nodes[peer->number - 1].left &&
            !transport_link_up (core->transport, peer->number))
            return "lacks a link";
    return core->memory_full ? "has no free memory" : NULL;
}

static const char *shard_obstacle (uint32_t shard, uint64_t lag)
{
    const struct history *history = history_of (shard);
    const struct observed_replica *leader = history_leader (shard);
    struct placement_row row;
    if (leader == NULL || !leader->status.read_ready)
        return say ("shard %u has no leader", shard);
    if (history_placement ()->has_rows) {
        placement_row_get (history_placement (), fleet.shards_count - 1, shard, &row);
        if (row.count != history->members.count ||
            count_voters (&history->members) !=
                row.count - (row.count % 2 == 0 &&
                                row.count < placement_replication (history_placement (), fleet.shards_count - 1)))
            return say ("shard %u has %u members and %u voters for %u places", shard, history->members.count,
                count_voters (&history->members), row.count);
    }
    for (uint32_t i = 0; i < history->members.count; i++) {
        const struct raft_member *member = &history->members.members[i];
        const struct observed_replica *replica = fleet.nodes[member->node].replicas[shard];
        struct shard_status status;
        if (replica == NULL || replica->replica->id != member->replica)
            return say ("node %u lacks its replica of shard %u", member->node, shard);
        shard_status_get (replica->core, &status);
        if (status.commit_index + lag < leader->status.last_index || status.stalled_index != 0 ||
            status.trust != SHARD_VERIFIED)
            return say ("the replica of shard %u on node %u is %s", shard, member->node,
                status.trust == SHARD_VERIFIED ? "behind" : "not verified");
    }
    return !simulation.chaos && services_rules (history_state (shard)) < RULES_NEWEST
               ? say ("shard %u is not upgraded", shard)
               : NULL;
}

/* By the members that the shards have committed, not by their rows. */
static const char *groups_obstacle (void)
{
    const struct placement *record = history_placement ();
    if (record->paused)
        return NULL;
    if (record->scatters || (fleet.groups && !record->has_rows && fleet.nodes_count >= fleet.replication))
        return "the record lacks a step into groups or out of them";
    for (uint32_t shard = 1; shard < fleet.shards_count && record->has_groups; shard++) {
        const struct raft_configuration *members = &history_of (shard)->members;
        for (uint32_t i = 1; i < members->count; i++)
            if (placement_group_of (record, members->members[i].node) !=
                placement_group_of (record, members->members[0].node))
                return say ("shard %u is in two groups", shard);
    }
    return NULL;
}

/* The others refuse its connections, so nothing can tell it to stop. */
static bool has_retired_key (const struct fleet_node *copy)
{
    const struct fleet_node *original = &fleet.nodes[copy->number];
    return fleet.curve && copy->engine != NULL && original->engine != NULL &&
           strcmp (copy->engine->core.config.keys.public_text, original->engine->core.config.keys.public_text) != 0;
}

/* The others send only to a node's listed address. A copy elsewhere hears of its original, but not once that was removed. */
static bool must_stop (const struct fleet_node *copy)
{
    return copy->number != 0 && !copy->retired && !has_retired_key (copy) &&
           placement_member_state (history_placement (), copy->number) != STANDING_LEFT;
}

const char *health_obstacle (uint64_t lag)
{
    const char *obstacle = NULL;
    if (must_stop (&fleet.nodes[0]))
        return "a copy of a node has not stopped";
    FOR_EACH_NODE (node)
        if ((obstacle = node_obstacle (node)) != NULL)
            return say ("node %u %s", node->number, obstacle);
    if (history_placement ()->has_running)
        return "a change of members has not ended";
    if ((obstacle = groups_obstacle ()) != NULL)
        return obstacle;
    for (uint32_t shard = 0; shard < fleet.shards_count && obstacle == NULL; shard++)
        obstacle = shard_obstacle (shard, lag);
    return obstacle != NULL ? obstacle : damage_unnoticed ();
}
