#include "node/placement/placement_spread.h"

#include <string.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/planted.h"

#define NODES_MAX 256
#define LEADER_PASSES 3

struct work {
    const struct placement_spread *spread;
    uint32_t nodes; /* that may hold something */
    uint32_t replicas;
    bool any; /* who has less than its share gives, too: only so can the newcomer get its own */
    uint32_t load[NODES_MAX], leads[NODES_MAX];
};

/* ---- the nodes */

static const struct placed_member *member_of (const struct work *work, uint32_t node)
{
    maitre_assert (node >= 1 && node <= work->spread->record->members_count);
    return &work->spread->record->members[node - 1];
}

static bool takes (const struct work *work, uint32_t node)
{
    uint64_t state = member_of (work, node)->state;
    return state == STANDING_MEMBER || state == STANDING_JOINING;
}

static bool is_down (const struct work *work, uint32_t node)
{
    bool down = false;
    for (size_t i = 0; i < work->spread->down_count; i++)
        down = down || work->spread->down[i] == node;
    return down;
}

static void count (struct work *work, const struct placement_spread *spread)
{
    *work = (struct work){.spread = spread};
    for (uint32_t node = 1; node <= spread->record->members_count; node++)
        work->nodes += takes (work, node);
    for (uint32_t shard = 0; shard <= spread->shard_count; shard++) {
        struct placement_row row;
        placement_row_get (spread->record, spread->shard_count, shard, &row);
        for (uint32_t i = 0; i < row.count; i++)
            work->load[row.wanted[i].node]++;
        work->leads[row.wanted[0].node]++;
        work->replicas += row.count;
    }
    if (spread->layout != NULL)
        placement_layout_plan (spread->record, spread->shard_count, spread->layout);
}

/* ---- groups */

bool placement_spread_follow_groups (struct placement_spread *spread, struct arena *arena)
{
    if (!spread->record->has_groups)
        return true;
    spread->layout = arena_alloc (arena, sizeof *spread->layout);
    return spread->layout != NULL && placement_groups_arrange (spread->record, spread->shard_count, arena);
}

static bool is_grouped (const struct work *work, uint32_t shard)
{
    return work->spread->layout != NULL && shard != 0;
}

static bool is_home (const struct work *work, uint32_t shard, uint32_t node)
{
    return is_grouped (work, shard) && placement_layout_has (work->spread->layout, shard, node);
}

/* ---- zones: a node without one stands alone */

static bool share_zone (const struct work *work, uint32_t a, uint32_t b)
{
    const struct placed_member *x = member_of (work, a), *y = member_of (work, b);
    return a == b || (x->has_zone && y->has_zone && bytes_equal (x->zone, y->zone));
}

/* The pairs of replicas that are in different zones. Of two rows of one width, the one with more is spread better. */
static uint32_t zones_of (const struct work *work, const struct placement_row *row)
{
    uint32_t pairs = 0;
    for (uint32_t i = 0; i < row->count; i++) {
        for (uint32_t j = 0; j < i; j++)
            pairs += !share_zone (work, row->wanted[i].node, row->wanted[j].node);
    }
    return pairs;
}

static uint32_t zones_with (const struct work *work, const struct placement_row *row, uint32_t slot, uint32_t node)
{
    struct placement_row changed = *row;
    maitre_assert (slot < PLACEMENT_REPLICAS_MAX);
    changed.wanted[slot].node = node;
    changed.count = slot < row->count ? row->count : slot + 1;
    return zones_of (work, &changed);
}

/* ---- changes of a row */

static void give (struct work *work, struct placement_row *row, uint32_t slot, struct placement_slot to)
{
    if (slot < row->count) {
        work->load[row->wanted[slot].node]--;
        if (!PLANTED (PLACED_GONE_AT_ONCE))
            row->leaves = row->wanted[slot];
    } else {
        row->count = slot + 1;
    }
    row->wanted[slot] = to;
    work->load[to.node]++;
}

/* Of those that vote the one that leads least comes first, if that makes a difference. */
static void choose_leader (struct work *work, struct placement_row *row, uint32_t led_by)
{
    const struct placement_spread *spread = work->spread;
    uint32_t least = 0, voters = placement_row_voters (spread->record, spread->shard_count, row);
    placement_row_order (spread->record, spread->shard_count, row);
    work->leads[led_by]--;
    for (uint32_t i = 1; i < voters; i++) {
        if (work->leads[row->wanted[i].node] < work->leads[row->wanted[least].node])
            least = i;
    }
    struct placement_slot first = row->wanted[least];
    row->wanted[least] = row->wanted[0];
    row->wanted[0] = first;
    work->leads[first.node]++;
}

/* Who stands in for a slot, or fills an empty one: zones first, then one that is up, then one of the shard's group, then the
 * emptiest. 0: nobody. */
static uint32_t find_taker (const struct work *work, uint32_t shard, const struct placement_row *row, uint32_t slot)
{
    uint32_t best = 0, best_zones = 0;
    for (uint32_t node = 1; node <= work->spread->record->members_count; node++) {
        if (!takes (work, node) || placement_row_find (row, node) != NULL)
            continue;
        uint32_t zones =
            4 * zones_with (work, row, slot, node) + 2U * !is_down (work, node) + is_home (work, shard, node);
        if (best != 0 && (zones < best_zones || (zones == best_zones && work->load[node] >= work->load[best])))
            continue;
        best = node;
        best_zones = zones;
    }
    return best;
}

/* Which slot the newcomer is to take: that of the fullest node, up to its share, or any where it brings a zone more. */
static uint32_t find_giver (const struct work *work, const struct placement_row *row, uint32_t node)
{
    uint32_t share = work->replicas / work->nodes, zones = zones_of (work, row), best = row->count;
    for (uint32_t i = 0; i < row->count; i++) {
        uint32_t after = zones_with (work, row, i, node), holder = row->wanted[i].node;
        bool due = work->load[node] < share && work->load[holder] > (work->any ? work->load[node] + 1 : share);
        if (after < zones || (after == zones && !due))
            continue;
        if (best == row->count || after > zones_with (work, row, best, node) ||
            work->load[holder] > work->load[row->wanted[best].node])
            best = i;
    }
    return best;
}

/* Which slot outside the shard's home the node is to take, so that the row spans the most zones. */
static uint32_t find_stray (const struct work *work, uint32_t shard, const struct placement_row *row, uint32_t node)
{
    uint32_t best = row->count;
    for (uint32_t i = 0; i < row->count && is_home (work, shard, node); i++)
        if (!is_home (work, shard, row->wanted[i].node) &&
            (best == row->count || zones_with (work, row, i, node) > zones_with (work, row, best, node)))
            best = i;
    return best;
}

/* Over all rows when everything is given away: to hand a leadership over costs an entry of the log, and no copy. */
static bool spread_leaders (struct work *work)
{
    const struct placement_spread *spread = work->spread;
    bool fits = true;
    for (uint32_t i = 0; i < LEADER_PASSES * (spread->shard_count + 1) && fits; i++) {
        uint32_t shard = i % (spread->shard_count + 1);
        struct placement_row row;
        placement_row_get (spread->record, spread->shard_count, shard, &row);
        choose_leader (work, &row, row.wanted[0].node);
        fits = placement_row_put (spread->record, spread->shard_count, shard, &row);
    }
    return fits;
}

/* ---- joining */

/* So many replicas as nodes can hold. */
static uint32_t width (const struct work *work)
{
    uint32_t wanted = placement_replication (work->spread->record, work->spread->shard_count);
    return work->nodes < wanted ? work->nodes : wanted;
}

static struct placement_slot make (const struct work *work, uint32_t shard, uint32_t node, uint32_t made)
{
    const struct placement_spread *spread = work->spread;
    maitre_assert (made < 2); /* PLACEMENT_SPREAD_IDS */
    return (struct placement_slot){
        .node = node, .replica = spread->first + (uint64_t) made * (spread->shard_count + 1) + shard};
}

static bool take_share (struct work *work, uint32_t shard, uint32_t node)
{
    const struct placement_spread *spread = work->spread;
    struct placement_row row;
    placement_row_get (spread->record, spread->shard_count, shard, &row);
    uint32_t led_by = row.wanted[0].node, made = 0;
    /* Only a row that is to have all nodes gets wider here. A resize completes the others. */
    while (row.count + (row.leaves.node != 0) < work->nodes && work->nodes == width (work)) {
        uint32_t taker = find_taker (work, shard, &row, row.count);
        maitre_assert (taker != 0);
        work->replicas++;
        give (work, &row, row.count, make (work, shard, taker, made++));
    }
    uint32_t giver = row.count;
    if (made == 0 && row.leaves.node == 0 && placement_row_find (&row, node) == NULL)
        giver = is_grouped (work, shard) ? find_stray (work, shard, &row, node) : find_giver (work, &row, node);
    if (giver < row.count && zones_with (work, &row, giver, node) >= zones_of (work, &row))
        give (work, &row, giver, make (work, shard, node, made++));
    if (made == 0)
        return true;
    choose_leader (work, &row, led_by);
    return placement_row_put (spread->record, spread->shard_count, shard, &row);
}

static uint32_t common_divisor (uint32_t a, uint32_t b)
{
    while (b != 0) {
        uint32_t rest = a % b;
        a = b;
        b = rest;
    }
    return a;
}

/* Scattered over all shards, so that each newcomer shares shards with everybody; the system shard is the last to be moved. */
bool placement_spread_in (const struct placement_spread *spread, uint32_t node)
{
    struct work work;
    count (&work, spread);
    uint32_t shards = spread->shard_count, step = shards * 3 / 8 + 1;
    while (common_divisor (shards, step) != 1)
        step++;
    bool fits = true;
    for (uint32_t i = 0; i < 2 * shards && fits; i++) {
        work.any = i >= shards;
        fits = take_share (&work, 1 + (uint32_t) ((uint64_t) i * step % shards), node);
    }
    return fits && take_share (&work, 0, node) && spread_leaders (&work);
}

/* ---- leaving */

/* Nobody is left who could have it. */
static void take_out (struct work *work, struct placement_row *row, uint32_t slot)
{
    if (!PLANTED (PLACED_GONE_AT_ONCE))
        row->leaves = row->wanted[slot];
    work->load[row->wanted[slot].node]--;
    work->replicas--;
    row->count--;
    for (uint32_t i = slot; i < row->count; i++)
        row->wanted[i] = row->wanted[i + 1];
}

static bool give_away (struct work *work, uint32_t shard, uint32_t node)
{
    const struct placement_spread *spread = work->spread;
    struct placement_row row;
    uint32_t slot = 0;
    placement_row_get (spread->record, spread->shard_count, shard, &row);
    while (slot < row.count && row.wanted[slot].node != node)
        slot++;
    if (slot == row.count)
        return true;
    uint32_t led_by = row.wanted[0].node;
    /* One that it is just taking over from somebody goes back there. */
    struct placement_slot back = row.leaves;
    uint32_t taker = back.node != 0 ? back.node : find_taker (work, shard, &row, slot);
    if (back.node == 0 && row.count > placement_replication (spread->record, spread->shard_count) &&
        is_down (work, taker))
        taker = 0; /* a replica beyond the replication factor is not worth waiting for */
    if (taker != 0)
        give (work, &row, slot, back.node != 0 ? back : make (work, shard, taker, 0));
    else
        take_out (work, &row, slot);
    choose_leader (work, &row, led_by);
    return placement_row_put (spread->record, spread->shard_count, shard, &row);
}

bool placement_spread_out (const struct placement_spread *spread, uint32_t node)
{
    struct work work;
    count (&work, spread);
    bool fits = true;
    for (uint32_t shard = 0; shard <= spread->shard_count && fits; shard++)
        fits = give_away (&work, shard, node);
    return fits && spread_leaders (&work);
}

/* ---- staying after all */

/* The replica that was on its way out is wanted again, and the one that came for it goes. */
static bool take_back (struct work *work, uint32_t shard, uint32_t node)
{
    const struct placement_spread *spread = work->spread;
    uint64_t came = spread->record->running.first_replica;
    struct placement_row row;
    placement_row_get (spread->record, spread->shard_count, shard, &row);
    struct placement_slot back = row.leaves;
    uint32_t led_by = row.wanted[0].node, slot = 0;
    if (back.node != node)
        return true;
    row.leaves = (struct placement_slot){0};
    while (slot < row.count && row.wanted[slot].replica < came)
        slot++;
    if (slot == row.count &&
        row.count >= width (work)) /* it was still joining: from there it had taken the replica over */
        slot = find_giver (work, &row, node);
    if (slot == row.count && row.count >= width (work))
        return true; /* it has its share without this one */
    give (work, &row, slot, back);
    choose_leader (work, &row, led_by);
    return placement_row_put (spread->record, spread->shard_count, shard, &row);
}

bool placement_spread_back (const struct placement_spread *spread, uint32_t node)
{
    struct work work;
    count (&work, spread);
    bool fits = true;
    for (uint32_t shard = 0; shard <= spread->shard_count && fits; shard++)
        fits = take_back (&work, shard, node);
    return fits && placement_spread_in (spread, node);
}

/* ---- more or fewer replicas */

/* The slot that the row misses least: of its fullest zone, then one that is down, then one outside the shard's
 * group, then an empty one, then the fullest node's. */
static uint32_t find_spare (const struct work *work, const struct placement_row *row, uint32_t shard)
{
    const struct placement *record = work->spread->record;
    uint32_t best = 0, best_rank = 0;
    for (uint32_t i = 0; i < row->count; i++) {
        uint32_t node = row->wanted[i].node, neighbours = 0;
        for (uint32_t j = 0; j < row->count; j++)
            neighbours += share_zone (work, node, row->wanted[j].node);
        bool empty = placement_moves (record, shard) && row->wanted[i].replica >= placement_first_unfilled (record);
        uint32_t rank = 8 * neighbours + 4U * is_down (work, node) + 2U * !is_home (work, shard, node) + empty;
        if (rank > best_rank || (rank == best_rank && work->load[node] >= work->load[row->wanted[best].node])) {
            best = i;
            best_rank = rank;
        }
    }
    return best;
}

static bool resize_row (struct work *work, uint32_t shard, uint32_t wanted)
{
    const struct placement_spread *spread = work->spread;
    struct placement_row row;
    placement_row_get (spread->record, spread->shard_count, shard, &row);
    if (row.count == wanted && row.leaves.node == 0)
        return true;
    uint32_t led_by = row.wanted[0].node;
    if (row.leaves.node != 0) { /* of an interrupted resize: it may still vote, so it is chosen anew (invariant 1) */
        give (work, &row, row.count, row.leaves);
        row.leaves = (struct placement_slot){0};
    }
    if (row.count > wanted)
        take_out (work, &row, find_spare (work, &row, shard));
    else if (row.count < wanted && spread->down_count == 0)
        give (work, &row, row.count, make (work, shard, find_taker (work, shard, &row, row.count), 0));
    choose_leader (work, &row, led_by);
    return placement_row_put (spread->record, spread->shard_count, shard, &row);
}

bool placement_spread_resize (const struct placement_spread *spread, uint32_t system_width)
{
    struct work work;
    count (&work, spread);
    bool fits = true;
    for (uint32_t shard = 0; shard <= spread->shard_count && fits; shard++)
        fits = resize_row (&work, shard, shard == 0 ? system_width : width (&work));
    return fits;
}

/* ---- into groups, and out of them */

struct exchange {
    uint32_t slot, node;
    uint64_t rank;
};

static struct exchange find_way_home (const struct work *work, uint32_t shard, const struct placement_row *row)
{
    const struct placement_home *home = &work->spread->layout->homes[shard];
    struct exchange best = {0};
    for (const uint8_t *node = home->nodes; node < home->nodes + home->count; node++) {
        const uint32_t slot =
            placement_row_find (row, *node) == NULL ? find_stray (work, shard, row, *node) : row->count;
        if (slot == row->count)
            continue;
        const uint64_t rank = (uint64_t) zones_with (work, row, slot, *node) << 32 | (UINT16_MAX - work->load[*node]);
        if (rank > best.rank)
            best = (struct exchange){slot, *node, rank};
    }
    return best;
}

/* To the most zones, and then from a full node to an empty one. The hash scatters the rows of a group over all other nodes. */
static struct exchange find_way_out (const struct work *work, uint32_t shard, const struct placement_row *row)
{
    struct exchange best = {0};
    for (uint32_t node = 1; node <= work->spread->record->members_count; node++)
        for (uint32_t i = 0; i < row->count && takes (work, node) && placement_row_find (row, node) == NULL; i++) {
            const uint64_t relief = UINT16_MAX + work->load[row->wanted[i].node] - work->load[node];
            const uint64_t zones = zones_with (work, row, i, node);
            const uint64_t rank =
                zones << 56 | relief << 32 | (uint32_t) placement_layout_hash (shard, node << 8 | row->wanted[i].node);
            if (rank > best.rank && zones >= zones_of (work, row))
                best = (struct exchange){i, node, rank};
        }
    return best;
}

bool placement_spread_regroup (const struct placement_spread *spread)
{
    struct work work;
    count (&work, spread);
    bool fits = true;
    for (uint32_t shard = 1; shard <= spread->shard_count && fits; shard++) {
        struct placement_row row;
        placement_row_get (spread->record, spread->shard_count, shard, &row);
        const struct exchange exchange =
            is_grouped (&work, shard) ? find_way_home (&work, shard, &row) : find_way_out (&work, shard, &row);
        const uint32_t led_by = row.wanted[0].node;
        if (exchange.node == 0)
            continue;
        maitre_assert (row.leaves.node == 0);
        give (&work, &row, exchange.slot, make (&work, shard, exchange.node, 0));
        choose_leader (&work, &row, led_by);
        fits = placement_row_put (spread->record, spread->shard_count, shard, &row);
    }
    return fits && spread_leaders (&work);
}

/* ---- recovery */

void placement_spread_load (const struct placement_spread *spread, uint32_t load[NODES_MAX])
{
    struct work work;
    count (&work, spread);
    memcpy (load, work.load, sizeof work.load);
}

void placement_spread_refill (const struct placement_spread *spread, uint32_t load[NODES_MAX], uint32_t shard,
    uint32_t wanted, struct placement_row *row)
{
    struct work work = {.spread = spread};
    memcpy (work.load, load, sizeof work.load);
    for (uint64_t id = spread->first + shard; row->count < wanted; id += spread->shard_count + 1) {
        uint32_t taker = find_taker (&work, shard, row, row->count);
        if (taker == 0)
            return;
        give (&work, row, row->count, (struct placement_slot){.node = taker, .replica = id});
        load[taker]++;
    }
}

bool placement_spread_leaders (const struct placement_spread *spread)
{
    struct work work;
    count (&work, spread);
    return spread_leaders (&work);
}
