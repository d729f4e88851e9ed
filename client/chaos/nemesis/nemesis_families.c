/* Families that hurt processes and links. Who is hurt is drawn from the seed; only "the leader" is asked for at run time.
 */
#include <stdlib.h>
#include <string.h>

#include "client/chaos/nemesis/nemesis.h"

/* ---- helpers: the nodes that a family holds */

static void name_nodes (uint32_t set, char *out, size_t size)
{
    size_t used = 0;
    out[0] = '\0';
    for (uint32_t node = 1; node <= NEMESIS_NODES_MAX && used + 8 < size; node++)
        if ((set >> node & 1) != 0)
            used += (size_t) snprintf (out + used, size - used, "%s%u", used == 0 ? "" : ", ", node);
}

/* The set of those that it could take. */
static uint32_t take_nodes (struct nemesis *run, int family, uint32_t wanted)
{
    uint32_t taken = 0;
    for (uint32_t i = 0; i < wanted; i++) {
        uint32_t node = nemesis_pick (run);
        if (node == 0)
            break;
        run->nodes[node].owner = family;
        taken |= 1u << node;
    }
    return taken;
}

/* The leader of a drawn shard, if nobody else has that node; else any. */
static uint32_t take_leader (struct nemesis *run, int family, uint32_t *shard)
{
    *shard = 1 + nemesis_draw (run, run->options.shards);
    uint32_t fallback = nemesis_pick (run), leader = nemesis_leader (run, *shard);
    if (leader == 0 || run->nodes[leader].owner >= 0 || run->nodes[leader].state != NODE_RUNNING) {
        leader = fallback;
        *shard = 0;
    }
    if (leader != 0)
        run->nodes[leader].owner = family;
    return leader;
}

static bool clocks_are_off (const struct nemesis *run)
{
    uint32_t off = 0;
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        off += atomic_load (&run->nodes[node].chaos->offset_ns) != 0 ||
               atomic_load (&run->nodes[node].chaos->drift_ppm) != 0;
    return off > 1;
}

/* A leader is recorded by its number too, so that the faults overlap in the same way in a replay. */
static void hurt_nodes (struct nemesis *run, enum script_fault_kind kind, uint32_t nodes)
{
    nemesis_fault_draw (run, (struct nemesis_fault){.fault = {.kind = kind, .target.set = nodes}, .nodes = nodes});
}

/* ---- kill */

static uint64_t kill_on (struct nemesis *run)
{
    uint32_t dice = nemesis_draw (run, 10), shard = 0, wanted = 1, nodes = 0;
    const char *who = "one";
    /* All nodes started while their clocks are wrong would rightly take the wrong time for the true one. */
    if (clocks_are_off (run) && dice >= 8)
        dice = 0;
    if (dice >= 4 && dice < 8) {
        uint32_t leader = take_leader (run, FAMILY_KILL, &shard);
        if (leader == 0)
            return 0;
        nodes = 1u << leader;
        who = "a leader";
        wanted = 0;
    } else if (dice == 8) {
        who = "a majority";
        wanted = run->options.nodes / 2 + 1;
    } else if (dice == 9) {
        who = "all";
        wanted = run->options.nodes;
    }
    nodes |= take_nodes (run, FAMILY_KILL, wanted);
    if (nodes == 0)
        return 0;
    char names[64];
    name_nodes (nodes, names, sizeof names);
    hurt_nodes (run, SCRIPT_KILL, nodes);
    if (shard != 0)
        nemesis_note (run, "begin", FAMILY_KILL, "kill -9 of node %s, which leads shard %u", names, shard);
    else
        nemesis_note (run, "begin", FAMILY_KILL, "kill -9 of %s: node %s", who, names);
    return nemesis_log_between (run, 50, 4000);
}

static void kill_off (struct nemesis *run)
{
    char names[64];
    name_nodes (run->drawn[FAMILY_KILL][0].nodes, names, sizeof names);
    nemesis_note (run, "end", FAMILY_KILL, "started node %s", names);
}

/* ---- pause */

static uint64_t pause_on (struct nemesis *run)
{
    uint32_t shard = 0, node;
    if (nemesis_draw (run, 2) == 0)
        node = take_leader (run, FAMILY_PAUSE, &shard);
    else if ((node = nemesis_pick (run)) != 0)
        run->nodes[node].owner = FAMILY_PAUSE;
    if (node == 0)
        return 0;
    hurt_nodes (run, SCRIPT_PAUSE, 1u << node);
    uint64_t lasts_ms = nemesis_log_between (run, 100, 60000);
    const char *role = shard != 0 ? " (a leader)" : "";
    if (run->options.scenario) /* the drawn time can be much longer than the scenario */
        nemesis_note (run, "begin", FAMILY_PAUSE, "pause node %u%s", node, role);
    else
        nemesis_note (run, "begin", FAMILY_PAUSE, "node %u stands still for at most %llu ms%s", node,
            (unsigned long long) lasts_ms, role);
    return lasts_ms;
}

static void pause_off (struct nemesis *run)
{
    char names[64];
    name_nodes (run->drawn[FAMILY_PAUSE][0].nodes, names, sizeof names);
    nemesis_note (run, "end", FAMILY_PAUSE, "node %s goes on", names);
}

/* ---- links */

static const char *needs_network (struct nemesis *run)
{
    return run->options.network == NETWORK_NONE ? "the run has no network of its own" : NULL;
}

static const char *needs_three (struct nemesis *run)
{
    return run->options.nodes < 2 ? "it takes at least two nodes" : needs_network (run);
}

static void cut (struct nemesis *run, enum script_fault_kind kind, uint32_t from, uint32_t to)
{
    struct script_fault fault = {.kind = kind, .target.set = from, .other.set = to};
    nemesis_fault_draw (run, (struct nemesis_fault){.fault = fault, .nodes = from, .others = to});
}

static void note_cut_end (struct nemesis *run, int family)
{
    char text[SCRIPT_LINE_SIZE];
    script_write_fault (&run->drawn[family][0].fault, text);
    nemesis_note (run, "end", family, "%s", text);
}

/* An order of the nodes, drawn. */
static void shuffle (struct nemesis *run, uint32_t order[NEMESIS_NODES_MAX])
{
    for (uint32_t i = 0; i < run->options.nodes; i++) {
        uint32_t j = nemesis_draw (run, i + 1);
        order[i] = order[j];
        order[j] = i + 1;
    }
}

static uint64_t partition_on (struct nemesis *run)
{
    uint32_t order[NEMESIS_NODES_MAX] = {0}, nodes = run->options.nodes, dice = nemesis_draw (run, 3);
    shuffle (run, order);
    uint32_t side = dice == 0 ? 1 : nodes / 2; /* [0, side) against the rest; a bridge stands between them */
    uint32_t bridge = dice == 2 && nodes > 2 ? nodes - 1 : nodes;
    char text[128];
    size_t used = 0;
    uint32_t small = 0;
    for (uint32_t i = 0; i < side; i++) {
        used += (size_t) snprintf (text + used, sizeof text - used, "%s%u", i == 0 ? "" : ", ", order[i]);
        small |= 1u << order[i];
    }
    uint32_t rest = nemesis_all_nodes (run) & ~small;
    cut (run, SCRIPT_PARTITION, small, bridge < nodes ? rest & ~(1u << order[bridge]) : rest);
    bool clients = nemesis_draw (run, 4) == 0;
    if (clients)
        cut (run, SCRIPT_PARTITION, SCRIPT_CLIENTS, rest);
    if (bridge < nodes)
        nemesis_note (run, "begin", FAMILY_PARTITION, "node %s against the rest, node %u sees both%s", text,
            order[bridge], clients ? "; the clients see the small side" : "");
    else
        nemesis_note (run, "begin", FAMILY_PARTITION, "node %s against the rest%s", text,
            clients ? "; the clients see the small side" : "");
    return nemesis_log_between (run, 200, 12000);
}

static void partition_off (struct nemesis *run)
{
    note_cut_end (run, FAMILY_PARTITION);
}

static uint64_t oneway_on (struct nemesis *run)
{
    uint32_t order[NEMESIS_NODES_MAX] = {0}, dice = nemesis_draw (run, 4);
    shuffle (run, order);
    if (dice < 2) {
        cut (run, SCRIPT_BLOCK, 1u << order[0], 1u << order[1]);
        nemesis_note (run, "begin", FAMILY_ONEWAY, "nothing from node %u reaches node %u", order[0], order[1]);
        return nemesis_log_between (run, 200, 12000);
    }
    uint32_t one = 1u << order[0], rest = nemesis_all_nodes (run) & ~one;
    cut (run, SCRIPT_BLOCK, dice == 2 ? one : rest, dice == 2 ? rest : one);
    nemesis_note (run, "begin", FAMILY_ONEWAY,
        dice == 2 ? "nothing from node %u reaches any node" : "nothing from any node reaches node %u", order[0]);
    return nemesis_log_between (run, 200, 12000);
}

static void oneway_off (struct nemesis *run)
{
    note_cut_end (run, FAMILY_ONEWAY);
}

/* Half of the time all links, else those of one node. */
static void hurt_links (struct nemesis *run, struct script_fault fault)
{
    char text[SCRIPT_LINE_SIZE];
    uint32_t node = nemesis_draw (run, 2) == 0 ? 0 : 1 + nemesis_draw (run, run->options.nodes);
    struct nemesis_fault drawn = nemesis_fault_of (run, fault, node);
    nemesis_fault_draw (run, drawn);
    script_write_fault (&drawn.fault, text);
    nemesis_note (run, "begin", (int) script_fault_family (&fault), "%s", text);
}

static uint64_t loss_on (struct nemesis *run)
{
    struct script_fault fault = {.kind = SCRIPT_LOSS, .spread = nemesis_draw (run, 2)};
    fault.spread *= nemesis_draw (run, 100);
    fault.amount = (int64_t) nemesis_log_between (run, 10, 300);
    hurt_links (run, fault);
    return nemesis_log_between (run, 500, 8000);
}

static void loss_off (struct nemesis *run)
{
    nemesis_note (run, "end", FAMILY_LOSS, "packets are no longer lost");
}

static uint64_t delay_on (struct nemesis *run)
{
    struct script_fault fault = {.kind = SCRIPT_DELAY, .amount = (int64_t) nemesis_log_between (run, 500, 200000)};
    fault.rate = nemesis_draw (run, 4) == 0 ? (int64_t) nemesis_between (run, 200000, 5000000) : 0;
    fault.spread = nemesis_draw (run, (uint32_t) fault.amount + 1);
    hurt_links (run, fault);
    return nemesis_log_between (run, 500, 8000);
}

static void delay_off (struct nemesis *run)
{
    nemesis_note (run, "end", FAMILY_DELAY, "no delay");
}

static uint64_t reset_on (struct nemesis *run)
{
    hurt_links (run, (struct script_fault){.kind = SCRIPT_RESET});
    return nemesis_log_between (run, 10, 400);
}

static void reset_off (struct nemesis *run)
{
    nemesis_note (run, "end", FAMILY_RESET, "no more resets");
}

/* ---- all of them; clocks and disks are in nemesis_disk.c */

static const char *able (struct nemesis *run)
{
    (void) run;
    return NULL;
}

static const char *badread_unable (struct nemesis *run)
{
    const char *why = nemesis_preload_unable (run);
    return why != NULL ? why : nemesis_bitflip_unable (run);
}

const struct family nemesis_families[FAMILY_COUNT] = {
    [FAMILY_KILL] = {"kill", able, kill_on, kill_off, 300, 4000},
    [FAMILY_PAUSE] = {"pause", able, pause_on, pause_off, 300, 4000},
    [FAMILY_PARTITION] = {"partition", needs_three, partition_on, partition_off, 300, 5000},
    [FAMILY_ONEWAY] = {"oneway", needs_three, oneway_on, oneway_off, 300, 5000},
    [FAMILY_LOSS] = {"loss", needs_network, loss_on, loss_off, 100, 2000},
    [FAMILY_DELAY] = {"delay", needs_network, delay_on, delay_off, 100, 2000},
    [FAMILY_RESET] = {"reset", needs_network, reset_on, reset_off, 300, 3000},
    [FAMILY_CLOCK] = {"clock", nemesis_preload_unable, nemesis_clock_on, nemesis_clock_off, 500, 4000},
    [FAMILY_DISKFULL] = {"diskfull", nemesis_diskfull_unable, nemesis_diskfull_on, nemesis_diskfull_off, 1000, 5000},
    [FAMILY_FSYNC] = {"fsync", nemesis_preload_unable, nemesis_fsync_on, nemesis_fsync_off, 1000, 5000},
    [FAMILY_SLOWDISK] = {"slowdisk", nemesis_preload_unable, nemesis_slowdisk_on, nemesis_slowdisk_off, 500, 4000},
    [FAMILY_BITFLIP] = {"bitflip", nemesis_bitflip_unable, nemesis_bitflip_on, nemesis_bitflip_off, 1000, 5000},
    [FAMILY_POWER] = {"power", nemesis_power_unable, nemesis_power_on, nemesis_power_off, 1000, 6000},
    [FAMILY_WIPE] = {"wipe", nemesis_wipe_unable, nemesis_wipe_on, nemesis_wipe_off, 300, 2000},
    [FAMILY_STALE] = {"stale", nemesis_stale_unable, nemesis_stale_on, nemesis_stale_off, 500, 3000},
    [FAMILY_HELDLOCK] = {"heldlock", able, nemesis_heldlock_on, nemesis_heldlock_off, 500, 4000},
    [FAMILY_BADREAD] = {"badread", badread_unable, nemesis_badread_on, nemesis_badread_off, 500, 4000},
    [FAMILY_COPY] = {"copy", nemesis_bitflip_unable, nemesis_copy_on, nemesis_copy_off, 500, 3000, 3},
    [FAMILY_SLEEP] = {"sleep", nemesis_preload_unable, nemesis_sleep_on, nemesis_sleep_off, 1000, 5000},
    [FAMILY_JOIN] = {"join", nemesis_join_unable, nemesis_join_on, nemesis_join_off, 300, 3000},
    [FAMILY_READDRESS] = {"readdress", nemesis_readdress_unable, nemesis_readdress_on, nemesis_readdress_off, 1000,
        6000},
    [FAMILY_RESIZE] = {"resize", nemesis_resize_unable, nemesis_resize_on, nemesis_resize_off, 300, 5000},
};
