#include "node/placement/placement_groups.h"

#include <string.h>

#include "schemas/runtime/assert.h"

#define NODES_MAX (PLACEMENT_MEMBERS_COUNT_MAX + 1)
#define ALL_GROUPS UINT32_MAX
#define ONE_ROW 60 /* a capacity, which every width divides */

struct arranging {
    const struct placement *record;
    uint32_t shard_count;
    struct placement_grouping now;
};

bool placement_groups_fit (uint32_t shard_count, uint32_t replication)
{
    return (replication == PLACEMENT_FACTOR_LOW || replication == PLACEMENT_FACTOR_HIGH) &&
           placement_rows_fit (shard_count, PLACEMENT_FACTOR_HIGH);
}

/* ---- zones */

static uint32_t first_of_zone (const struct placement *record, const uint8_t *zones, uint32_t node)
{
    const struct placed_member *member = &record->members[node - 1];
    for (uint32_t other = 1; other < node && member->has_zone; other++)
        if (zones[other] == other && record->members[other - 1].has_zone &&
            bytes_equal (record->members[other - 1].zone, member->zone))
            return other;
    return node;
}

void placement_grouping_of (const struct placement *record, uint32_t shard_count, struct placement_grouping *grouping)
{
    uint32_t staying = 0, zones = 0;
    *grouping = (struct placement_grouping){.nodes = (uint32_t) record->members_count};
    for (uint32_t node = 1; node <= grouping->nodes; node++) {
        const uint64_t state = record->members[node - 1].state;
        if (state != STANDING_MEMBER && state != STANDING_JOINING)
            continue;
        grouping->zones[node] = (uint8_t) first_of_zone (record, grouping->zones, node);
        grouping->groups[node] = (uint8_t) placement_group_of (record, node);
        zones += grouping->zones[node] == node;
        staying++;
    }
    if (zones == 1) { /* a single zone restricts nothing */
        for (uint32_t node = 1; node <= grouping->nodes; node++)
            grouping->zones[node] = grouping->zones[node] != 0 ? (uint8_t) node : 0;
        zones = staying;
    }
    const uint32_t factor = placement_replication (record, shard_count);
    grouping->width = staying < factor ? staying : factor;
    grouping->zone_width = zones > 0 ? (grouping->width + zones - 1) / zones : 0;
}

/* Returns the group's size. Group 0 has the nodes without one. */
static uint32_t count_zones (const struct placement_grouping *grouping, uint32_t group, uint8_t in_zone[NODES_MAX])
{
    uint32_t size = 0;
    memset (in_zone, 0, NODES_MAX);
    for (uint32_t node = 1; node <= grouping->nodes; node++)
        if (grouping->zones[node] != 0 && (group == ALL_GROUPS || grouping->groups[node] == group)) {
            in_zone[grouping->zones[node]]++;
            size++;
        }
    return size;
}

/* Whatever the largest zones may not hold of a row, the other nodes must. */
uint32_t placement_grouping_capacity (const struct placement_grouping *grouping, uint32_t group)
{
    uint8_t in_zone[NODES_MAX];
    uint32_t others = count_zones (grouping, group, in_zone), least = others * ONE_ROW;
    for (uint32_t held = 0; held < grouping->width && least > 0; held += grouping->zone_width) {
        const uint32_t capacity = others * ONE_ROW / (grouping->width - held);
        uint32_t largest = 0;
        least = capacity < least ? capacity : least;
        for (uint32_t zone = 1; zone <= grouping->nodes; zone++)
            largest = in_zone[zone] > in_zone[largest] ? zone : largest;
        others -= in_zone[largest];
        in_zone[largest] = 0;
    }
    return least;
}

static uint32_t size_of (const struct placement_grouping *grouping, uint32_t group)
{
    uint8_t in_zone[NODES_MAX];
    return count_zones (grouping, group, in_zone);
}

/* How many of the group's nodes are in the zone of `node`. */
static uint32_t neighbours (const struct placement_grouping *grouping, uint32_t group, uint32_t node)
{
    uint8_t in_zone[NODES_MAX];
    (void) count_zones (grouping, group, in_zone);
    return in_zone[grouping->zones[node]];
}

/* How many of the group's nodes the zones would allow in one row. */
static uint32_t usable (const struct placement_grouping *grouping, uint32_t group)
{
    uint8_t in_zone[NODES_MAX];
    uint32_t count = 0;
    (void) count_zones (grouping, group, in_zone);
    for (uint32_t zone = 1; zone <= grouping->nodes; zone++)
        count += in_zone[zone] < grouping->zone_width ? in_zone[zone] : grouping->zone_width;
    return count;
}

/* ---- what nodes have in common */

/* The nodes of the row, with the one that leaves it. Returns their number. */
static uint32_t holders_of (const struct arranging *self, uint32_t shard, uint32_t nodes[PLACEMENT_REPLICAS_MAX + 1])
{
    struct placement_row row;
    placement_row_get (self->record, self->shard_count, shard, &row);
    for (uint32_t i = 0; i < row.count; i++)
        nodes[i] = row.wanted[i].node;
    nodes[row.count] = row.leaves.node;
    return row.count + (row.leaves.node != 0);
}

/* For each node, the replicas that the group has of the node's shards. None of those has to move if it joins. */
static void count_shared (const struct arranging *self, uint32_t group, uint32_t shared[NODES_MAX])
{
    memset (shared, 0, NODES_MAX * sizeof *shared);
    for (uint32_t shard = 1; shard <= self->shard_count && self->record->has_rows; shard++) {
        uint32_t nodes[PLACEMENT_REPLICAS_MAX + 1], inside = 0;
        const uint32_t count = holders_of (self, shard, nodes);
        for (uint32_t i = 0; i < count; i++)
            inside += self->now.groups[nodes[i]] == group;
        for (uint32_t i = 0; i < count; i++)
            shared[nodes[i]] += inside;
    }
}

/* ---- arranging */

/* Dissolves the least complete groups until at most `wanted` are left, and returns their number. */
static uint32_t dissolve (struct placement_grouping *now, uint32_t wanted)
{
    for (;;) {
        uint32_t count = 0, weakest = 0, least = now->width;
        for (uint32_t group = 1; group <= PLACEMENT_GROUP_MAX; group++) {
            const uint32_t has = usable (now, group), strength = has < now->width ? has : now->width;
            count += has > 0;
            if (has > 0 && strength <= least) {
                weakest = group;
                least = strength;
            }
        }
        if (count <= wanted)
            return count;
        for (uint32_t node = 1; node <= now->nodes; node++)
            now->groups[node] = now->groups[node] == weakest ? 0 : now->groups[node];
    }
}

/* Whether the node adds nothing to what a row of its group can have. */
static bool is_idle (const struct placement_grouping *now, uint32_t node)
{
    return now->groups[node] == 0 || neighbours (now, now->groups[node], node) > now->zone_width;
}

/* The node that completes the group best, of those that no other group needs. 0: none. */
static uint32_t find_recruit (const struct arranging *self, uint32_t group)
{
    const struct placement_grouping *now = &self->now;
    uint32_t shared[NODES_MAX], best = 0;
    uint8_t in_zone[NODES_MAX];
    uint64_t best_rank = 0;
    count_shared (self, group, shared);
    (void) count_zones (now, group, in_zone);
    for (uint32_t node = 1; node <= now->nodes; node++) {
        const uint32_t own = now->groups[node], there = in_zone[now->zones[node]];
        if (now->zones[node] == 0 || own == group || there >= now->zone_width ||
            (!is_idle (now, node) && usable (now, own) <= now->width))
            continue;
        const uint64_t rank = (uint64_t) (own == 0) << 40 | (uint64_t) (there == 0) << 32 | shared[node];
        if (best == 0 || rank > best_rank) {
            best = node;
            best_rank = rank;
        }
    }
    return best;
}

/* Gives an idle node to any group that can use it, which can then spare a node of another zone. False: there is none. */
static bool employ_idle (struct placement_grouping *now)
{
    for (uint32_t node = 1; node <= now->nodes; node++) {
        if (now->zones[node] == 0 || !is_idle (now, node))
            continue;
        for (uint32_t group = 1; group <= PLACEMENT_GROUP_MAX; group++)
            if (size_of (now, group) > 0 && neighbours (now, group, node) < now->zone_width) {
                now->groups[node] = (uint8_t) group;
                return true;
            }
    }
    return false;
}

static void complete (struct arranging *self, uint32_t group)
{
    while (usable (&self->now, group) < self->now.width) {
        const uint32_t node = find_recruit (self, group);
        if (node != 0) {
            self->now.groups[node] = (uint8_t) group;
        } else {
            const bool employed = employ_idle (&self->now);
            maitre_assert (employed); /* the cluster's capacity has decided the number of groups */
        }
    }
}

/* Spare nodes gather in one group if nothing else decides, so that the next new group comes out of that one alone. */
static void add_spare (struct arranging *self, uint32_t node)
{
    struct placement_grouping *now = &self->now;
    uint32_t shared[NODES_MAX], best = 0;
    uint64_t best_rank = 0;
    for (uint32_t group = 1; group <= PLACEMENT_GROUP_MAX; group++) {
        now->groups[node] = 0;
        const uint32_t size = size_of (now, group), before = placement_grouping_capacity (now, group);
        if (size == 0)
            continue;
        count_shared (self, group, shared);
        const uint64_t apart = UINT8_MAX - neighbours (now, group, node);
        now->groups[node] = (uint8_t) group;
        const uint64_t gain = placement_grouping_capacity (now, group) - before;
        const uint64_t rank = gain << 48 | apart << 40 | (uint64_t) shared[node] << 8 | size;
        if (rank > best_rank) {
            best = group;
            best_rank = rank;
        }
    }
    now->groups[node] = (uint8_t) best;
}

bool placement_groups_arrange (struct placement *record, uint32_t shard_count, struct arena *arena)
{
    struct arranging self = {.record = record, .shard_count = shard_count};
    struct placement_grouping *now = &self.now;
    if (!record->has_groups)
        return true;
    placement_grouping_of (record, shard_count, now);
    const uint32_t possible = placement_grouping_capacity (now, ALL_GROUPS) / ONE_ROW;
    uint32_t count = dissolve (now, possible > 0 ? possible : 1);
    for (uint32_t group = 1; group <= PLACEMENT_GROUP_MAX && possible > 0; group++)
        if (size_of (now, group) > 0)
            complete (&self, group);
    for (uint32_t group = 1; count < possible; group++)
        if (size_of (now, group) == 0) {
            complete (&self, group);
            count++;
        }
    for (uint32_t node = 1; node <= now->nodes; node++)
        if (possible == 0) /* the zones are too uneven for a single row */
            now->groups[node] = now->zones[node] != 0;
        else if (now->zones[node] != 0 && now->groups[node] == 0)
            add_spare (&self, node);
    const uint8_t *groups = arena_copy (arena, now->groups + 1, now->nodes);
    if (groups != NULL)
        record->groups = bytes_of (groups, now->nodes);
    return groups != NULL;
}
