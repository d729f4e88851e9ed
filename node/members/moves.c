/* What the change that is under way costs, and what it waits for: in bytes, time and names, by what this node knows itself.
 *
 * Every node tells in gossip how much state it holds, so all of them know how large a replica is on average. Replicas that are being
 * filled count for nothing until they are in. */
#include <stdio.h>

#include "node/members/membership.h"
#include "node/placement/placement_rows.h"

#define LOOK_MS 1000
#define RATE_MS_MIN 2000 /* what is measured over less says nothing */
#define GIB (UINT64_C (1024) * 1024 * 1024)

/* ---- how large a replica is */

/* Whether it was there before the change, or is in by now. */
static bool is_filled (const struct placement *record, uint32_t shard, uint64_t replica)
{
    return !record->has_running || replica < placement_first_unfilled (record) || !placement_moves (record, shard);
}

uint64_t moves_replica_bytes (const struct membership *membership)
{
    const struct core *core = membership->core;
    uint64_t replicas[CLUSTER_NODES_MAX + 1] = {0}, held = 0, count = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct route_shard *route = route_map_shard (&core->map, shard);
        for (uint32_t i = 0; i < route->replicas_count; i++)
            replicas[route->replicas[i].node] +=
                is_filled (&membership->placement.record, shard, route->replicas[i].replica);
    }
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
        if (member == NULL || !member->stock.known || replicas[node] == 0)
            continue;
        held += member->stock.held_bytes;
        count += replicas[node];
    }
    return count == 0 ? 0 : held / count;
}

void moves_tick (struct membership *membership)
{
    struct core *core = membership->core;
    struct move_watch *watch = &membership->moves;
    const struct placement *record = &membership->placement.record;
    uint32_t moves, done;
    if (core->now_ms < watch->looked_ms + LOOK_MS)
        return;
    watch->looked_ms = core->now_ms;
    if (core->rules >= RULES_2)
        gossip_set_stock (membership->gossip, store_held_bytes (core->store), core->room_bytes);
    placement_count (record, &moves, &done);
    if (watch->change != record->running.first_replica)
        *watch = (struct move_watch){.looked_ms = core->now_ms,
            .missed_ms = watch->missed_ms,
            .change = record->running.first_replica,
            .since_ms = core->now_ms,
            .done_before = done};
    if (watch->replica_bytes == 0 && record->has_running)
        watch->replica_bytes = moves_replica_bytes (membership);
}

/* ---- what it waits for */

static void write_time (uint64_t ms, char text[24])
{
    if (ms < 120000)
        snprintf (text, 24, "%u s", (unsigned) ((ms + 999) / 1000));
    else
        snprintf (text, 24, "%u min", (unsigned) (ms / 60000));
}

/* How long the node has not been heard of; 0: it is there. */
static uint64_t silent_ms (const struct membership *membership, uint32_t node)
{
    const struct core *core = membership->core;
    const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
    if (node == core->config.node || (member != NULL && member->state == GOSSIP_ALIVE))
        return 0;
    uint64_t heard_ms = member != NULL && member->heard_ms > core->started_ms ? member->heard_ms : core->started_ms;
    return core->now_ms > heard_ms ? core->now_ms - heard_ms : 1;
}

static bool write_silent (
    const struct membership *membership, uint32_t shard, uint32_t node, char text[MOVES_WAITS_BYTES])
{
    char time[24];
    uint64_t ms = silent_ms (membership, node);
    if (ms == 0)
        return false;
    write_time (ms, time);
    if (membership->core->map.link_up[node])
        snprintf (text, MOVES_WAITS_BYTES,
            "shard %u waits: node %u has not answered for %s (it is connected: check its disk and its load)", shard,
            node, time);
    else
        snprintf (text, MOVES_WAITS_BYTES,
            "shard %u waits: node %u has not answered for %s (start it; if its disk is lost: maitre node replace %u)",
            shard, node, time, node);
    return true;
}

/* Nobody leads it, for too few of its nodes are there. */
static bool lacks_majority (const struct membership *membership, uint32_t shard)
{
    const struct route_shard *route = route_map_shard (&membership->core->map, shard);
    uint32_t there = 0;
    for (uint32_t i = 0; i < route->replicas_count; i++)
        there += silent_ms (membership, route->replicas[i].node) == 0;
    return replica_leader (membership->core, shard) == 0 && there <= route->replicas_count / 2;
}

/* Whoever gets a copy has to be there, and to have room. */
static bool shard_waits (const struct membership *membership, uint32_t shard, char text[MOVES_WAITS_BYTES])
{
    const struct placement *record = &membership->placement.record;
    const struct route_shard *route = route_map_shard (&membership->core->map, shard);
    bool stuck = lacks_majority (membership, shard);
    for (uint32_t i = 0; i < route->replicas_count; i++) {
        uint32_t node = route->replicas[i].node;
        const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
        bool takes = !is_filled (record, shard, route->replicas[i].replica) ||
                     (node == record->running.node && placement_member_state (record, node) == STANDING_JOINING);
        if ((takes || stuck) && write_silent (membership, shard, node, text))
            return true;
        if (!takes || member == NULL || !member->stock.known || member->stock.room_bytes > 0)
            continue;
        snprintf (text, MOVES_WAITS_BYTES, "shard %u waits: the disk of node %u is full", shard, node);
        return true;
    }
    return false;
}

bool moves_awaits (const struct membership *membership, uint32_t node)
{
    const struct placement *record = &membership->placement.record;
    return record->has_running && record->running.node == node && !placement_node (record, node)->has_folder &&
           placement_member_state (record, node) != STANDING_LEAVING;
}

static void write_waits (const struct membership *membership, char text[MOVES_WAITS_BYTES])
{
    const struct placement *record = &membership->placement.record;
    const struct placed_node *row = placement_node (record, record->running.node);
    text[0] = '\0';
    if (row != NULL && !row->has_folder && placement_member_state (record, row->node) != STANDING_LEAVING) {
        bool forbidden = row->node <= membership->core->config.nodes.node_count &&
                         membership->core->config.nodes.nodes[row->node - 1].forbidden;
        if (forbidden)
            snprintf (text, MOVES_WAITS_BYTES,
                "node %u is forbidden, so another machine has to take its place "
                "(maitre node invite --replaces %u)",
                (unsigned) row->node, (unsigned) row->node);
        else
            snprintf (text, MOVES_WAITS_BYTES, "node %u has to be started", (unsigned) row->node);
        return;
    }
    if (record->paused) {
        snprintf (text, MOVES_WAITS_BYTES, MOVES_PAUSED);
        return;
    }
    for (uint32_t shard = 0; shard <= membership->core->config.shards; shard++) {
        if (placement_moves (record, shard) && shard_waits (membership, shard, text))
            return;
    }
}

/* ---- all of it */

void moves_look (const struct membership *membership, struct moves_view *view)
{
    const struct core *core = membership->core;
    const struct move_watch *watch = &membership->moves;
    const struct placement *record = &membership->placement.record;
    *view = (struct moves_view){.waits = ""};
    if (!record->has_running)
        return;
    placement_count (record, &view->moves, &view->done);
    write_waits (membership, view->waits);
    bool watched = watch->change == record->running.first_replica && watch->replica_bytes > 0;
    uint64_t size = watched ? watch->replica_bytes : moves_replica_bytes (membership);
    uint64_t elapsed_ms = watched ? core->now_ms - watch->since_ms : 0;
    view->bytes = view->moves * size;
    view->bytes_done = view->done * size;
    if (elapsed_ms >= RATE_MS_MIN && view->done > watch->done_before)
        view->bytes_per_s = (view->done - watch->done_before) * size * 1000 / elapsed_ms;
}

/* ---- before it begins */

bool moves_have_room (const struct membership *membership, const struct placement *after, char text[MOVES_WAITS_BYTES])
{
    const struct core *core = membership->core;
    uint64_t size = moves_replica_bytes (membership), gets[CLUSTER_NODES_MAX + 1] = {0};
    for (uint32_t shard = 0; shard <= core->config.shards && after->has_running; shard++) {
        struct placement_row row;
        placement_row_get (after, core->config.shards, shard, &row);
        for (uint32_t i = 0; i < row.count; i++)
            gets[row.wanted[i].node] += row.wanted[i].replica >= after->running.first_replica ? size : 0;
    }
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
        if (member == NULL || !member->stock.known || gets[node] <= member->stock.room_bytes)
            continue;
        snprintf (text, MOVES_WAITS_BYTES,
            "node %u would get %.1f GiB, and its disk has room for %.1f: make room there, or add a node first", node,
            (double) gets[node] / GIB, (double) member->stock.room_bytes / GIB);
        return false;
    }
    return true;
}

/* The shard needs a majority as it is and as it will be, and every node that gets a replica of it. */
static bool move_is_possible (
    const struct membership *membership, const struct placement *after, uint32_t shard, char text[MOVES_WAITS_BYTES])
{
    const struct core *core = membership->core;
    struct placement_row row;
    uint32_t down = 0, up = 0, taker = 0;
    placement_row_get (after, core->config.shards, shard, &row);
    for (uint32_t i = 0; i < row.count; i++) {
        if (!roster_is_down (membership, row.wanted[i].node)) {
            up++;
            continue;
        }
        down = row.wanted[i].node;
        taker = row.wanted[i].replica >= after->running.first_replica ? down : taker;
    }
    if (down != 0 && replica_majority_lost (core, shard))
        snprintf (text, MOVES_WAITS_BYTES,
            "shard %u has no majority, so it cannot move: start node %u first; if the machines are lost, see "
            "client/manual/operators/recovery.md",
            shard, down);
    else if (taker != 0 || 2 * up <= row.count)
        snprintf (text, MOVES_WAITS_BYTES,
            "shard %u cannot move while node %u is down: start it first; if it is lost, replace it (maitre node invite "
            "--replaces %u)",
            shard, taker != 0 ? taker : down, taker != 0 ? taker : down);
    else
        return true;
    return false;
}

bool moves_are_possible (
    const struct membership *membership, const struct placement *after, char text[MOVES_WAITS_BYTES])
{
    for (uint32_t shard = 0; shard <= membership->core->config.shards; shard++) {
        if (placement_moves (after, shard) && !move_is_possible (membership, after, shard, text))
            return false;
    }
    return true;
}
