/* A node is started again at another address, as a machine that has moved: the others and the clients have to find it. Always the
 * same node, so that whoever only knows the old addresses finds the rest.
 */
#include "client/chaos/nemesis/nemesis.h"

#define SETTINGS "listen = %s\nadvertise = %s\nmetrics\n"

static uint32_t moves;

static uint32_t who (const struct nemesis *run)
{
    return 1 + (uint32_t) (run->options.seed % run->options.nodes);
}

static void settings (uint32_t node, uint32_t nth, char out[128])
{
    char address[32];
    nemesis_address (node, nth % 2 == 1, address);
    snprintf (out, 128, SETTINGS, address, address);
}

const char *nemesis_readdress_unable (struct nemesis *run)
{
    return !nemesis_may_make_spaces (run) ? "a second address needs a network of its own (netns)" : NULL;
}

uint64_t nemesis_readdress_on (struct nemesis *run)
{
    uint32_t node = who (run);
    char before[128], after[128];
    if (run->nodes[node].owner >= 0 || run->nodes[node].state != NODE_RUNNING || run->options.network != NETWORK_NETNS)
        return 0;
    settings (node, moves, before);
    settings (node, moves + 1, after);
    nemesis_node_kill (run, node);
    if (!nemesis_configure (run, node, moves == 0 ? "metrics\n" : before, after)) {
        nemesis_broken (run, "node %u could not be moved", node);
        return 0;
    }
    moves++;
    run->nodes[node].owner = FAMILY_READDRESS;
    nemesis_note (run, "begin", FAMILY_READDRESS, "node %u moves to another address", node);
    return nemesis_log_between (run, 50, 3000);
}

void nemesis_readdress_off (struct nemesis *run)
{
    uint32_t node = who (run);
    run->nodes[node].owner = -1;
    nemesis_node_start (run, node);
    nemesis_note (run, "end", FAMILY_READDRESS, "node %u starts there", node);
}
