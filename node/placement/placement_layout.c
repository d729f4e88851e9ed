#include "node/placement/placement_layout.h"

#include <string.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"

#define NODES_MAX (PLACEMENT_MEMBERS_COUNT_MAX + 1)

struct planning {
    const struct placement *record;
    uint32_t shard_count;
    struct placement_grouping grouping;
    uint32_t room[PLACEMENT_GROUP_MAX + 1], load[NODES_MAX];
};

uint64_t placement_layout_hash (uint32_t shard, uint32_t other)
{
    uint8_t bytes[4];
    bytes_put_u32 (bytes, shard);
    return checksum64 (other, bytes_of (bytes, sizeof bytes));
}

static struct placement_row row_of (const struct planning *self, uint32_t shard)
{
    struct placement_row row = {0};
    if (self->record->has_rows)
        placement_row_get (self->record, self->shard_count, shard, &row);
    return row;
}

static bool has_node (const struct placement_home *home, uint32_t node)
{
    return memchr (home->nodes, (int) node, home->count) != NULL;
}

bool placement_layout_has (const struct placement_layout *layout, uint32_t shard, uint32_t node)
{
    return has_node (&layout->homes[shard], node);
}

/* ---- a group for each shard */

/* By capacity. The groups with the largest remainders get the shards that are left. */
static void set_quotas (struct planning *self)
{
    uint32_t shares[PLACEMENT_GROUP_MAX + 1] = {0}, total = 0, left = self->shard_count;
    for (uint32_t node = 1; node <= self->grouping.nodes; node++) {
        const uint32_t group = self->grouping.groups[node];
        if (group != 0 && shares[group] == 0) {
            shares[group] = placement_grouping_capacity (&self->grouping, group);
            shares[group] += shares[group] == 0;
            total += shares[group];
        }
    }
    if (total == 0)
        return;
    for (uint32_t group = 1; group <= PLACEMENT_GROUP_MAX; group++) {
        self->room[group] = shares[group] * self->shard_count / total;
        shares[group] = shares[group] * self->shard_count % total;
        left -= self->room[group];
    }
    for (; left > 0; left--) {
        uint32_t largest = 0;
        for (uint32_t group = 1; group <= PLACEMENT_GROUP_MAX; group++)
            largest = shares[group] > shares[largest] ? group : largest;
        self->room[largest]++;
        shares[largest] = 0;
    }
}

/* Of the groups with room that have at least `least` replicas of the shard. 0: none. */
static uint32_t choose_group (const struct planning *self, uint32_t shard, uint32_t least)
{
    const struct placement_row row = row_of (self, shard);
    uint8_t replicas[PLACEMENT_GROUP_MAX + 1] = {0};
    uint32_t best = 0;
    uint64_t best_hash = 0;
    for (uint32_t i = 0; i < row.count; i++)
        replicas[self->grouping.groups[row.wanted[i].node]]++;
    for (uint32_t i = 0; i < (least > 0 ? row.count : PLACEMENT_GROUP_MAX); i++) {
        const uint32_t group = least > 0 ? self->grouping.groups[row.wanted[i].node] : i + 1;
        if (self->room[group] == 0 || replicas[group] < least)
            continue;
        const uint64_t hash = placement_layout_hash (shard, group);
        if (best == 0 || hash > best_hash) {
            best = group;
            best_hash = hash;
        }
    }
    return best;
}

static void choose_groups (struct planning *self, struct placement_layout *layout)
{
    set_quotas (self);
    for (uint32_t lacking = 0; lacking <= self->grouping.width; lacking++)
        for (uint32_t shard = 1; shard <= self->shard_count; shard++) {
            struct placement_home *home = &layout->homes[shard];
            if (home->group != 0)
                continue;
            home->group = (uint8_t) choose_group (self, shard, self->grouping.width - lacking);
            self->room[home->group] -= home->group != 0;
        }
}

/* ---- its nodes in that group */

/* The nodes of the home that are in the zone of `node`, not counting `besides`. */
static uint32_t neighbours (
    const struct planning *self, const struct placement_home *home, uint32_t node, uint32_t besides)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < home->count; i++)
        count += home->nodes[i] != besides && self->grouping.zones[home->nodes[i]] == self->grouping.zones[node];
    return count;
}

/* How bad it is to have the node in the home: by its zone first, then by the load that it has besides. */
static uint32_t burden (const struct planning *self, const struct placement_home *home, uint32_t node, uint32_t besides)
{
    return neighbours (self, home, node, besides) << 16 | (self->load[node] - has_node (home, node));
}

/* The group's least burdened node outside the home, to take the place of `besides`, if any. 0: none. */
static uint32_t find_outsider (const struct planning *self, const struct placement_home *home, uint32_t besides)
{
    uint32_t best = 0;
    for (uint32_t node = 1; node <= self->grouping.nodes; node++)
        if (self->grouping.groups[node] == home->group && !has_node (home, node) &&
            (best == 0 || burden (self, home, node, besides) < burden (self, home, best, besides)))
            best = node;
    return best;
}

static void keep_nodes (struct planning *self, uint32_t shard, struct placement_home *home)
{
    const struct placement_row row = row_of (self, shard);
    for (uint32_t i = 0; i < row.count && home->count < PLACEMENT_FACTOR_HIGH; i++)
        if (self->grouping.groups[row.wanted[i].node] == home->group) {
            home->nodes[home->count++] = (uint8_t) row.wanted[i].node;
            self->load[row.wanted[i].node]++;
        }
    home->arrived = home->count == row.count && row.count == self->grouping.width;
}

static void fit_width (struct planning *self, struct placement_home *home)
{
    while (home->count > self->grouping.width) {
        uint8_t *worst = home->nodes;
        for (uint8_t *node = home->nodes; node < home->nodes + home->count; node++)
            worst = burden (self, home, *node, *node) > burden (self, home, *worst, *worst) ? node : worst;
        self->load[*worst]--;
        *worst = home->nodes[--home->count];
    }
    while (home->count < self->grouping.width) {
        const uint32_t node = find_outsider (self, home, 0);
        if (node == 0)
            return;
        home->nodes[home->count++] = (uint8_t) node;
        self->load[node]++;
    }
}

static void balance (struct planning *self, struct placement_home *home)
{
    uint32_t most = 0, slot = 0, taker = 0;
    for (uint32_t i = 0; i < home->count && home->arrived; i++) {
        const uint32_t giver = home->nodes[i], node = find_outsider (self, home, giver);
        const uint32_t before = burden (self, home, giver, giver);
        if (node != 0 && burden (self, home, node, giver) + most < before) {
            most = before - burden (self, home, node, giver);
            slot = i;
            taker = node;
        }
    }
    if (taker != 0) {
        self->load[home->nodes[slot]]--;
        home->nodes[slot] = (uint8_t) taker;
        self->load[taker]++;
    }
}

void placement_layout_plan (const struct placement *record, uint32_t shard_count, struct placement_layout *layout)
{
    struct planning self = {.record = record, .shard_count = shard_count};
    maitre_assert (record->has_groups && shard_count <= PLACEMENT_LAYOUT_SHARDS_MAX);
    memset (layout->homes, 0, ((size_t) shard_count + 1) * sizeof *layout->homes);
    placement_grouping_of (record, shard_count, &self.grouping);
    choose_groups (&self, layout);
    if (layout->homes[1].group == 0) /* no node stays */
        return;
    for (uint32_t shard = 1; shard <= shard_count; shard++)
        keep_nodes (&self, shard, &layout->homes[shard]);
    for (uint32_t shard = 1; shard <= shard_count; shard++)
        fit_width (&self, &layout->homes[shard]);
    for (uint32_t shard = 1; shard <= shard_count; shard++)
        balance (&self, &layout->homes[shard]);
}

bool placement_layout_first (
    const struct first_placement *first, uint32_t shard_count, struct arena *arena, struct placement_layout *layout)
{
    uint32_t leads[NODES_MAX] = {0};
    struct placement record = {.members = first->members,
        .members_count = first->members_count,
        .has_replication = true,
        .replication = first->replication,
        .has_groups = true};
    if (!placement_groups_arrange (&record, shard_count, arena))
        return false;
    placement_layout_plan (&record, shard_count, layout);
    for (struct placement_home *home = layout->homes + 1; home <= layout->homes + shard_count; home++) {
        for (uint32_t i = 1; i < home->count; i++)
            if (leads[home->nodes[i]] < leads[home->nodes[0]]) {
                const uint8_t leader = home->nodes[i];
                home->nodes[i] = home->nodes[0];
                home->nodes[0] = leader;
            }
        leads[home->nodes[0]]++;
    }
    return true;
}

uint32_t placement_layout_distance (const struct placement *record, uint32_t shard_count)
{
    struct placement_layout layout;
    uint32_t moves = 0;
    placement_layout_plan (record, shard_count, &layout);
    for (uint32_t shard = 1; shard <= shard_count; shard++) {
        struct placement_row row;
        uint32_t kept = 0;
        placement_row_get (record, shard_count, shard, &row);
        for (uint32_t i = 0; i < row.count; i++)
            kept += placement_layout_has (&layout, shard, row.wanted[i].node);
        moves += (row.count < layout.homes[shard].count ? row.count : layout.homes[shard].count) - kept;
    }
    return moves;
}
