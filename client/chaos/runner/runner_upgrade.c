/* A rolling upgrade, by the procedure of scripts/chaos upgrade: each node in turn gets SIGTERM, starts with the other
 * build, and must have recovered before the next one stops. Other faults go on meanwhile.
 */
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/chaos/runner/runner.h"

#define AGAIN_MS 100

bool runner_upgrade_find (const struct runner_options *options, const char *build, char program[NEMESIS_PATH])
{
    char folder[PATH_MAX];
    return realpath (build[0] != '\0' ? build : options->bin, folder) != NULL &&
           nemesis_path (program, folder, "maitred") && access (program, X_OK) == 0;
}

bool runner_upgrade_begin (struct runner *runner, struct runner_step *step)
{
    struct runner_upgrade upgrade = {.step = step, .left = step->fault.nodes};
    if (!runner_upgrade_find (runner->options, step->line->fault.build, upgrade.program))
        return false;
    runner->upgrade = upgrade;
    return true;
}

/* An older build may not have one of the metrics. */
static bool has_recovered (struct nemesis *run, uint32_t node)
{
    static const char *const metrics[] = {"replicas_behind", "suspect_replicas", "quarantined_replicas"};
    if (run->nodes[node].state != NODE_RUNNING || !nemesis_node_ready (run, node))
        return false;
    for (size_t i = 0; i < sizeof metrics / sizeof metrics[0]; i++) {
        uint64_t count = nemesis_metric (run, node, metrics[i]);
        if (count != 0 && count != UINT64_MAX)
            return false;
    }
    return true;
}

/* nemesis_nodes_watch starts the node again. If another fault holds it, that fault's end does. */
static void stop_next (struct nemesis *run, struct runner_upgrade *upgrade)
{
    struct nemesis_node *node = &run->nodes[__builtin_ctz (upgrade->left)];
    if (node->state != NODE_DOWN && (node->owner >= 0 || node->stopping))
        return;
    upgrade->left &= ~(1U << node->number);
    upgrade->node = node->number;
    upgrade->starts = node->starts;
    upgrade->deaths = node->deaths;
    memcpy (upgrade->previous, node->program, NEMESIS_PATH);
    memcpy (node->program, upgrade->program, NEMESIS_PATH);
    if (node->state != NODE_DOWN)
        node->stopping = kill (node->pid, SIGTERM) == 0;
}

static void fail (struct runner_upgrade *upgrade, const char *what)
{
    uint32_t node = upgrade->node != 0 ? upgrade->node : (uint32_t) __builtin_ctz (upgrade->left);
    snprintf (
        upgrade->step->failure, sizeof upgrade->step->failure, "node %u %s; see cluster/node-%u.log", node, what, node);
    upgrade->step = NULL;
}

void runner_upgrade_advance (struct runner *runner)
{
    struct nemesis *run = &runner->nemesis;
    struct runner_upgrade *upgrade = &runner->upgrade;
    struct nemesis_node *node = &run->nodes[upgrade->node];
    if (upgrade->step == NULL || nemesis_now_ms () < upgrade->again_ms)
        return;
    upgrade->again_ms = nemesis_now_ms () + AGAIN_MS;
    if (upgrade->node == 0) {
        stop_next (run, upgrade);
    } else if (node->deaths > upgrade->deaths) {
        memcpy (node->program, upgrade->previous, NEMESIS_PATH); /* so that the data can still be checked */
        fail (upgrade, "exited during its upgrade, and got its previous build back");
    } else if (node->removed || (node->starts > upgrade->starts && has_recovered (run, upgrade->node))) {
        upgrade->node = 0;
        upgrade->step = upgrade->left != 0 ? upgrade->step : NULL;
        memcpy (run->options.program, upgrade->program, NEMESIS_PATH);
    }
}

void runner_upgrade_abandon (struct runner *runner)
{
    fail (&runner->upgrade, "was not upgraded in time");
}
