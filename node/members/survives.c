/* What may fail now without anything being lost or waiting: told by the votes that there are for sure. */
#include <stdio.h>

#include "node/members/membership.h"
#include "node/placement/placement_rows.h"

struct votes {
    uint32_t count, nodes[ROUTE_REPLICAS_MAX];
    bool needs_all; /* its members still include nodes that a recovery has given up */
};

static struct votes votes_of (const struct membership *membership, uint32_t shard)
{
    const struct core *core = membership->core;
    const struct route_shard *route = route_map_shard (&core->map, shard);
    struct votes votes = {.count = 0};
    votes.needs_all =
        placement_recovers (&membership->placement.record) && placement_moves (&membership->placement.record, shard);
    if (membership->placement.record.has_rows && !votes.needs_all) {
        votes.count = placement_row_certain (&membership->placement.record, core->config.shards, shard, votes.nodes);
        return votes;
    }
    for (uint32_t i = 0; i < route->replicas_count; i++)
        votes.nodes[votes.count++] = route->replicas[i].node;
    return votes;
}

/* One that is being replaced has nothing that could be counted on. */
static bool lives (const struct membership *membership, uint32_t node)
{
    const struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
    bool replaced = record->has_running && record->running.node == node &&
                    placement_member_state (record, node) != STANDING_LEAVING &&
                    placement_member_state (record, node) != STANDING_JOINING;
    return !replaced &&
           (node == core->config.node || (member != NULL && member->state == GOSSIP_ALIVE && !core->impostors[node]));
}

/* Why the node cannot be counted on once another one is gone. NULL: it can. */
static const char *unreliable_until (
    const struct membership *membership, const struct health_handicap *handicaps, uint32_t node)
{
    if (membership->core->config.nodes.nodes[node - 1].left || !lives (membership, node))
        return "is back";
    return handicaps[node].until;
}

void survives_stop (const struct membership *membership, const struct health_handicap *handicaps,
    struct stop_obstacle obstacles[CLUSTER_NODES_MAX + 1])
{
    const char *until[CLUSTER_NODES_MAX + 1] = {NULL};
    for (uint32_t node = 1; node <= membership->core->config.nodes.node_count; node++) {
        obstacles[node] = (struct stop_obstacle){0};
        until[node] = unreliable_until (membership, handicaps, node);
    }
    for (uint32_t shard = 0; shard <= membership->core->config.shards; shard++) {
        const struct votes votes = votes_of (membership, shard);
        for (const uint32_t *stops = votes.nodes; stops < votes.nodes + votes.count; stops++) {
            uint32_t left = 0, missing = 0;
            for (const uint32_t *other = votes.nodes; other < votes.nodes + votes.count; other++)
                if (other != stops && (until[*other] == NULL || handicaps[*other].ends_with == *stops))
                    left++;
                else if (other != stops)
                    missing = *other;
            if (votes.needs_all)
                obstacles[*stops] = (struct stop_obstacle){.node = *stops, .until = "has finished the recovery"};
            else if (votes.count < 3)
                obstacles[*stops] = (struct stop_obstacle){.lacks_replicas = true};
            else if (left <= votes.count / 2 && !obstacles[*stops].lacks_replicas)
                obstacles[*stops] = (struct stop_obstacle){.node = missing, .until = until[missing]};
        }
    }
}

/* How many nodes, whichever they are, each shard could spare; -1: one lacks its majority already. */
static int spare (const struct membership *membership, const bool alive[CLUSTER_NODES_MAX + 1], uint32_t without)
{
    int least = INT32_MAX;
    for (uint32_t shard = 0; shard <= membership->core->config.shards; shard++) {
        struct votes votes = votes_of (membership, shard);
        int left = 0, needed = (int) (votes.needs_all ? votes.count : votes.count / 2 + 1);
        for (uint32_t i = 0; i < votes.count; i++)
            left += alive[votes.nodes[i]] && votes.nodes[i] != without;
        least = left - needed < least ? left - needed : least;
    }
    return least < 0 ? -1 : least;
}

/* `writing` is set for the nodes that store writes now. A lesser handicap matters only once another node has failed. */
static int tolerance (
    const struct membership *membership, const struct health_handicap *handicaps, bool writing[CLUSTER_NODES_MAX + 1])
{
    const struct cluster_nodes *nodes = &membership->core->config.nodes;
    bool reliable[CLUSTER_NODES_MAX + 1] = {false};
    for (uint32_t node = 1; node <= nodes->node_count; node++) {
        writing[node] = !nodes->nodes[node - 1].left && lives (membership, node) && !handicaps[node].blocks;
        reliable[node] = unreliable_until (membership, handicaps, node) == NULL;
    }
    int any = spare (membership, writing, 0);
    if (any <= 0)
        return any;
    any = spare (membership, reliable, 0);
    return any < 0 ? 0 : any;
}

int survives_count (const struct membership *membership, const struct health_handicap *handicaps)
{
    bool writing[CLUSTER_NODES_MAX + 1] = {false};
    return tolerance (membership, handicaps, writing);
}

void survives_write (
    const struct membership *membership, const struct health_handicap *handicaps, char text[SURVIVES_BYTES])
{
    static const char *const numbers[] = {"", "one node", "two nodes", "three nodes"};
    const struct cluster_nodes *nodes = &membership->core->config.nodes;
    const struct placement *record = &membership->placement.record;
    bool alive[CLUSTER_NODES_MAX + 1] = {false};
    uint32_t gone = 0, gone_count = 0, handicapped = 0, may = 0, members = 0;
    int any = tolerance (membership, handicaps, alive);
    for (uint32_t node = 1; node <= nodes->node_count; node++) {
        if (nodes->nodes[node - 1].left)
            continue;
        members++;
        bool counts = placement_member_state (record, node) != STANDING_JOINING;
        gone_count += counts && !alive[node];
        gone = alive[node] || gone != 0 || !counts ? gone : node;
        handicapped = handicaps[node].until == NULL || handicapped != 0 || !counts ? handicapped : node;
    }
    const char *until = handicaps[gone].blocks ? handicaps[gone].until : "is back";
    if (any == 0 && gone == 0 && spare (membership, alive, 0) > 0) {
        gone = handicapped;
        until = handicaps[gone].until != NULL ? handicaps[gone].until : until;
    }
    for (uint32_t node = 1; any == 0 && node <= nodes->node_count; node++)
        may = alive[node] && may == 0 && spare (membership, alive, node) == 0 ? node : may;
    if (any > 0)
        snprintf (text, SURVIVES_BYTES, "the loss of any %s", numbers[any < 3 ? any : 3]);
    else if (any < 0)
        snprintf (text, SURVIVES_BYTES, "no other loss, and some shards take no writes until node %u %s", gone, until);
    else if (gone_count > 1)
        snprintf (text, SURVIVES_BYTES, "no other loss while %u nodes are out of service", gone_count);
    else if (gone != 0)
        snprintf (text, SURVIVES_BYTES, "no other loss until node %u %s", gone, until);
    else if (record->has_running)
        snprintf (text, SURVIVES_BYTES, "no loss yet: copies are on their way");
    else if (may != 0)
        snprintf (text, SURVIVES_BYTES, "the loss of node %u, and no other: add a node (maitre node invite)", may);
    else
        snprintf (text, SURVIVES_BYTES, "no loss: everything is there %s; add nodes (maitre node invite)",
            members == 1 ? "once" : "too few times");
}

/* ---- double failures */

static bool stops_without (const struct votes *votes, uint32_t failed)
{
    return votes->needs_all || votes->count - failed <= votes->count / 2;
}

static struct votes votes_after (const struct placement *after, uint32_t shard_count, uint32_t shard)
{
    struct placement_row row;
    placement_row_get (after, shard_count, shard, &row);
    struct votes votes = {.count = placement_row_voters (after, shard_count, &row)};
    for (uint32_t i = 0; i < votes.count; i++)
        votes.nodes[i] = row.wanted[i].node;
    return votes;
}

static bool stays (const struct node_config *config, const struct placement *after, uint32_t node)
{
    return !config->nodes.nodes[node - 1].left &&
           (after == NULL || placement_member_state (after, node) < STANDING_LEAVING);
}

bool survives_pairs (const struct membership *membership, const struct placement *after, struct stopping_pairs *result)
{
    const struct node_config *config = &membership->core->config;
    uint8_t together[CLUSTER_NODES_MAX + 1][CLUSTER_NODES_MAX / 8 + 1] = {{0}};
    bool alone[CLUSTER_NODES_MAX + 1] = {false};
    for (uint32_t shard = 0; shard <= config->shards; shard++) {
        const struct votes votes =
            after != NULL ? votes_after (after, config->shards, shard) : votes_of (membership, shard);
        for (const uint32_t *a = votes.nodes; a < votes.nodes + votes.count; a++) {
            alone[*a] = alone[*a] || stops_without (&votes, 1);
            for (const uint32_t *b = votes.nodes; b < votes.nodes + votes.count; b++)
                together[*a][*b / 8] |= (uint8_t) ((a != b && stops_without (&votes, 2)) << *b % 8);
        }
    }
    *result = (struct stopping_pairs){0};
    for (uint32_t a = 1; a <= config->nodes.node_count; a++)
        for (uint32_t b = 1; b < a; b++)
            if (stays (config, after, a) && stays (config, after, b)) {
                result->pairs++;
                result->stopping += alone[a] || alone[b] || (together[a][b / 8] >> b % 8 & 1) != 0;
            }
    return result->pairs > 0;
}

/* ---- zones */

bool survives_has_zones (const struct membership *membership)
{
    const struct cluster_nodes *nodes = &membership->core->config.nodes;
    bool has = false;
    for (uint32_t i = 0; i < nodes->node_count; i++)
        has = has || (!nodes->nodes[i].left && nodes->nodes[i].zone[0] != '\0');
    return has;
}

/* Without handicaps, all nodes count as up. */
static bool spares_zone (
    const struct membership *membership, const struct votes *votes, const struct health_handicap *handicaps)
{
    const struct cluster_member *nodes = membership->core->config.nodes.nodes;
    for (uint32_t lost = 0; lost < votes->count; lost++) {
        const char *zone = nodes[votes->nodes[lost] - 1].zone;
        uint32_t left = 0;
        for (uint32_t i = 0; i < votes->count; i++) {
            uint32_t node = votes->nodes[i];
            bool fails = i == lost || (zone[0] != '\0' && strcmp (zone, nodes[node - 1].zone) == 0);
            left += !fails && (handicaps == NULL || (lives (membership, node) && handicaps[node].until == NULL));
        }
        if (left <= votes->count / 2 || votes->needs_all)
            return false;
    }
    return votes->count > 0;
}

bool survives_zone (const struct membership *membership, const struct health_handicap *handicaps)
{
    for (uint32_t shard = 0; shard <= membership->core->config.shards; shard++) {
        struct votes votes = votes_of (membership, shard);
        if (!spares_zone (membership, &votes, handicaps))
            return false;
    }
    return true;
}

/* The system shard is left out, because it is resized afterwards to survive what the others do. */
bool survives_zone_ends (const struct membership *membership, const struct placement *after)
{
    uint32_t shards = membership->core->config.shards;
    bool now = survives_has_zones (membership), later = true;
    for (uint32_t shard = 1; shard <= shards && now; shard++) {
        struct placement_row row;
        struct votes votes = votes_of (membership, shard);
        now = spares_zone (membership, &votes, NULL);
        placement_row_get (after, shards, shard, &row);
        votes.count = placement_row_voters (after, shards, &row);
        for (uint32_t i = 0; i < votes.count; i++)
            votes.nodes[i] = row.wanted[i].node;
        later = later && spares_zone (membership, &votes, NULL);
    }
    return now && !later;
}
