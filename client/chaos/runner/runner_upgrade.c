/* A rolling upgrade, by the procedure of scripts/chaos upgrade: each node in turn gets SIGTERM, starts with the other
 * build, and must have recovered before the next one stops. Other faults go on meanwhile.
 */
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "client/chaos/runner/runner.h"

#define AGAIN_MS 100

bool runner_upgrade_find (const struct runner_options *options, const char *build, char program[NEMESIS_PATH])
{
    char folder[PATH_MAX];
    return realpath (build[0] != '\0' ? build : options->bin, folder) != NULL &&
           nemesis_path (program, folder, "maitred") && access (program, X_OK) == 0;
}

/* maitred exits when its options reach --version. --check-config keeps a node from starting if they do not. */
bool runner_upgrade_probe (const char *program, const char *node_options, char *said, size_t size)
{
    char options[NEMESIS_OPTIONS_SIZE], path[64];
    int fd = memfd_create ("output", MFD_CLOEXEC);
    said[0] = '\0';
    if (fd < 0)
        return false;
    snprintf (path, sizeof path, "/proc/%d/fd/%d", (int) getpid (), fd);
    snprintf (options, sizeof options, "%s --version", node_options);
    pid_t pid = nemesis_spawn_with_options (
        options, program, "--check-config", "/dev/null", (struct child_setup){.space = -1, .out = path, .err = path});
    int code = pid != 0 ? nemesis_wait (pid, NEMESIS_READY_MS) : -1;
    if (code < 0)
        nemesis_end (&pid);
    nemesis_read_file (path, said, size);
    said[strcspn (said, "\n")] = '\0';
    close (fd);
    return code == 0;
}

static void print_versions (uint32_t node, const char *from, const char *to)
{
    char before[64], after[64];
    const char *const compare[] = {"/usr/bin/cmp", "-s", from, to, NULL};
    bool same = nemesis_program (&(struct child_setup){.argv = compare, .space = -1}, NEMESIS_READY_MS) == 0;
    nemesis_say ("Node %u goes from %s to %s%s.", node,
        runner_upgrade_probe (from, "", before, sizeof before) ? before : "an unknown version",
        runner_upgrade_probe (to, "", after, sizeof after) ? after : "an unknown version",
        same ? ", which is the same build" : "");
}

bool runner_upgrade_begin (struct runner *runner, struct runner_step *step)
{
    struct runner_upgrade upgrade = {.step = step, .left = step->fault.nodes};
    if (!runner_upgrade_find (runner->options, step->line->fault.build, upgrade.program))
        return false;
    runner->upgrade = upgrade;
    return true;
}

static bool has_recovered (struct nemesis *run, uint32_t node)
{
    static const char *const metrics[] = {"replicas_behind", "suspect_replicas", "quarantined_replicas"};
    if (run->nodes[node].state != NODE_RUNNING || !nemesis_node_ready (run, node))
        return false;
    for (size_t i = 0; i < sizeof metrics / sizeof metrics[0]; i++)
        if (nemesis_metric (run, node, metrics[i]) != 0)
            return false;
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
    print_versions (node->number, node->program, upgrade->program);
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
