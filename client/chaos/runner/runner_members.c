/* Adds and removes nodes with an operator's commands, while other faults go on. A command that fails because of those is
 * given again; one that the cluster refuses fails the step.
 */
#include <string.h>
#include <unistd.h>

#include "client/chaos/runner/runner.h"

#define ANSWER_FILE "members.txt"
#define AGAIN_MS 300
#define NO_SUCH_NODE 2 /* exit statuses of maitre */
#define REFUSED 4

void runner_members_begin (struct runner *runner, struct runner_step *step)
{
    struct nemesis *run = &runner->nemesis;
    bool adds = step->line->fault.kind == SCRIPT_ADD;
    uint32_t node = adds ? run->options.nodes + 1 : (uint32_t) __builtin_ctz (step->fault.nodes);
    runner->change = (struct runner_change){.step = step, .stage = adds ? CHANGE_INVITE : CHANGE_REMOVE, .node = node};
    run->nodes[node].leaving = !adds;
}

static void start_command (struct runner *runner, const char *answer)
{
    struct nemesis *run = &runner->nemesis;
    struct runner_change *change = &runner->change;
    char program[NEMESIS_PATH], number[16], data[32], config[32], host[32] = "127.0.0.1", address[48];
    bool joins = change->stage == CHANGE_JOIN;
    if (run->options.network == NETWORK_NETNS)
        nemesis_address (change->node, false, host);
    snprintf (address, sizeof address, "%s:%u", host, run->options.port + change->node);
    snprintf (number, sizeof number, "%u", change->node);
    snprintf (data, sizeof data, "data-%u", change->node);
    snprintf (config, sizeof config, "joined-%u", change->node);
    const char *const commands[][11] = {[CHANGE_INVITE] = {program, "node", "invite", "--json"},
        [CHANGE_JOIN] = {run->options.program, "join", change->invitation, "--data", data, "--config", config,
            "--address", address, "--no-start"},
        [CHANGE_FILL] = {program, "node", "list", "--json", "--node", number},
        [CHANGE_REMOVE] = {program, "node", "remove", number}};
    struct child_setup setup = {.argv = commands[change->stage],
        .space = joins ? run->nodes[change->node].space : run->client_space,
        .more = nemesis_client_environment (run),
        .out = answer,
        .err = answer,
        .folder = run->cluster};
    unlink (answer);
    if (nemesis_path (program, run->options.bin, "maitre"))
        change->pid = nemesis_spawn (&setup);
}

/* Moves the configuration beside the others, after which the node is like any other. */
static bool start_node (struct nemesis *run, uint32_t node)
{
    static const char *const files[] = {"    nodes = ", "    secret = ", "    key = "};
    char from[NEMESIS_PATH + 64], to[NEMESIS_PATH + 64];
    snprintf (from, sizeof from, "%s/joined-%u/node-%u.conf", run->cluster, node, node);
    snprintf (to, sizeof to, "%s/node-%u.conf", run->cluster, node);
    bool moved = rename (from, to) == 0;
    for (size_t i = 0; moved && i < sizeof files / sizeof files[0]; i++) {
        snprintf (to, sizeof to, "%sjoined-%u/", files[i], node);
        moved = nemesis_configure (run, node, files[i], to);
    }
    if (!moved || !nemesis_node_init (run, node) || !nemesis_configure (run, node, "level = info", "level = debug") ||
        !nemesis_network_attach (run, node))
        return false;
    run->options.nodes = node;
    return nemesis_node_start (run, node);
}

static void fail (struct runner_change *change, const char *what, const char *answer)
{
    snprintf (change->step->failure, sizeof change->step->failure, "node %u %s: %.*s", change->node, what,
        (int) strcspn (answer, "\n"), answer);
    change->step = NULL;
}

static void take_answer (struct runner *runner, int code, const char *answer)
{
    struct nemesis *run = &runner->nemesis;
    struct runner_change *change = &runner->change;
    const char *invitation = strstr (answer, "mj1.");
    if (change->stage == CHANGE_INVITE && code == 0 && invitation != NULL) {
        snprintf (change->invitation, sizeof change->invitation, "%.*s", (int) strcspn (invitation, "\""), invitation);
        change->stage = CHANGE_JOIN;
    } else if (change->stage == CHANGE_JOIN && code == 0) {
        change->stage = CHANGE_FILL;
        if (!start_node (run, change->node))
            fail (change, "could not be started", answer);
    } else if (change->stage == CHANGE_FILL && code == 0) {
        if (strstr (answer, "\"moves\"") == NULL && nemesis_node_ready (run, change->node))
            change->step = NULL;
    } else if (change->stage == CHANGE_REMOVE && (code == 0 || code == NO_SUCH_NODE)) {
        run->nodes[change->node].removed = true;
        nemesis_node_kill (run, change->node);
        change->step = NULL;
    } else if (change->stage == CHANGE_REMOVE && code == REFUSED) {
        run->nodes[change->node].leaving = false;
        fail (change, "was not removed", answer);
    }
}

void runner_members_advance (struct runner *runner)
{
    struct runner_change *change = &runner->change;
    char path[NEMESIS_PATH];
    if (change->step == NULL || nemesis_now_ms () < change->again_ms ||
        !nemesis_path (path, runner->nemesis.cluster, ANSWER_FILE))
        return;
    if (change->pid == 0) {
        start_command (runner, path);
        return;
    }
    int code = nemesis_wait (change->pid, 0);
    if (code < 0)
        return;
    change->pid = 0;
    change->again_ms = nemesis_now_ms () + AGAIN_MS;
    if (nemesis_read_file (path, change->answer, sizeof change->answer))
        take_answer (runner, code, change->answer);
}

void runner_members_abandon (struct runner *runner)
{
    struct runner_change *change = &runner->change;
    nemesis_end (&change->pid);
    fail (change, change->stage == CHANGE_REMOVE ? "was not removed in time" : "did not join in time",
        change->stage >= CHANGE_FILL ? "its replicas were still moving" : change->answer);
}
