/* Catches a node at a step of a joint booking. While such a fault is due, every node has the step's failpoint set to
 * `pause`. The first node that stops there is killed, and any other is resumed. With `crash`, the retry of the same
 * booking would kill the next leader too.
 */
#include <signal.h>
#include <string.h>
#include <sys/wait.h>

#include "client/chaos/runner/runner.h"

#define POINTS (2 * SCRIPT_JOINT_STEPS)

static const char *const names[POINTS] = {"coordinator.prepare", "coordinator.vote", "coordinator.decision",
    "participant.prepare", "participant.vote", "participant.decision"};

static uint32_t point_of (const struct script_target *target)
{
    return 1U << ((target->kind == SCRIPT_PARTICIPANT ? SCRIPT_JOINT_STEPS : 0) + target->joint_step);
}

/* The point at which the node stands, or 0. It logs the point a moment before it stops. */
static uint32_t stands_at (const struct nemesis_node *node)
{
    siginfo_t info = {0};
    if (node->state != NODE_RUNNING || node->failpoint[0] == '\0' ||
        waitid (P_PID, (id_t) node->pid, &info, WSTOPPED | WNOHANG | WNOWAIT) != 0 || info.si_pid == 0)
        return 0;
    for (uint32_t i = 0; i < POINTS; i++)
        if (strcmp (node->failpoint, names[i]) == 0)
            return 1U << i;
    return 0;
}

/* Another fault may be about to restart the node, or have work to do on its files. */
static bool may_kill (const struct nemesis_node *node)
{
    return node->owner < 0;
}

const char *runner_joint_choose (const struct runner *runner, const struct script_target *target, uint32_t *set)
{
    const struct nemesis *run = &runner->nemesis;
    for (uint32_t node = 1; node <= run->options.nodes; node++) {
        if (may_kill (&run->nodes[node]) && stands_at (&run->nodes[node]) == point_of (target)) {
            *set = 1U << node;
            return NULL;
        }
    }
    return "no booking of providers on different shards had reached that step";
}

static pid_t start_command (struct nemesis *run, uint32_t node, uint32_t point, bool on)
{
    char program[NEMESIS_PATH], number[16];
    snprintf (number, sizeof number, "%u", node);
    const char *const argv[] = {
        program, "node", "fail", number, names[__builtin_ctz (point)], on ? "pause" : "off", NULL};
    struct child_setup setup = {.argv = argv,
        .space = run->client_space,
        .more = nemesis_client_environment (run),
        .out = "/dev/null",
        .err = "/dev/null"};
    return nemesis_path (program, run->options.bin, "maitre") ? nemesis_spawn (&setup) : 0;
}

/* True: nothing is left to change on that node. */
static bool settle_node (struct runner *runner, struct nemesis_node *node, uint32_t wanted)
{
    struct runner_points *points = &runner->points[node->number];
    if (node->state == NODE_DOWN || points->starts != node->starts) {
        nemesis_end (&points->pid);
        /* A command that was under way may have reached the new process. */
        *points = (struct runner_points){.starts = node->starts, .unsure = points->unsure};
    }
    int code = points->pid != 0 ? nemesis_wait (points->pid, 0) : -1;
    if (code >= 0) {
        points->pid = 0;
        points->unsure &= code == 0 ? ~points->changing : ~0U;
    }
    uint32_t wrong = (points->set ^ wanted) | points->unsure;
    if (wrong == 0 || node->state == NODE_DOWN)
        return true;
    if (points->pid == 0) {
        points->changing = 1U << __builtin_ctz (wrong);
        points->unsure |= points->changing;
        points->set = (points->set & ~points->changing) | (wanted & points->changing);
        points->pid =
            start_command (&runner->nemesis, node->number, points->changing, (wanted & points->changing) != 0);
    }
    return false;
}

/* Nodes stay at the `awaited` points. */
static bool settle (struct runner *runner, uint32_t wanted, uint32_t awaited)
{
    bool settled = true;
    for (uint32_t number = 1; number <= runner->nemesis.options.nodes; number++) {
        struct nemesis_node *node = &runner->nemesis.nodes[number];
        uint32_t point = stands_at (node);
        bool resumes = point != 0 && ((point & awaited) == 0 || !may_kill (node));
        if (resumes || node->state == NODE_DOWN)
            node->failpoint[0] = '\0';
        if (resumes)
            kill (node->pid, SIGCONT);
        settled = settle_node (runner, node, wanted) && settled;
    }
    return settled;
}

static void await_settled (struct runner *runner, uint32_t wanted)
{
    uint64_t end_ms = nemesis_now_ms () + NEMESIS_READY_MS;
    while (!settle (runner, wanted, 0) && nemesis_now_ms () < end_ms && !nemesis_interrupted) {
        nemesis_sleep_ms (RUNNER_TICK_MS);
        nemesis_nodes_watch (&runner->nemesis);
    }
}

void runner_joint_open (struct runner *runner)
{
    uint32_t wanted = 0;
    for (uint32_t i = 0; i < runner->script->steps_count; i++) {
        const struct script_step *line = &runner->script->steps[i];
        if (script_is_joint (&line->fault.target) && line->event == SCRIPT_START && line->delay_ms == 0)
            wanted |= point_of (&line->fault.target);
    }
    await_settled (runner, wanted);
}

void runner_joint_advance (struct runner *runner)
{
    uint32_t wanted = 0;
    uint64_t now_ms = nemesis_now_ms ();
    for (uint32_t i = 0; i < runner->script->steps_count; i++) {
        const struct runner_step *step = &runner->steps[i];
        if (script_is_joint (&step->line->fault.target) && step->state == STEP_DUE && now_ms >= step->due_ms)
            wanted |= point_of (&step->line->fault.target);
    }
    settle (runner, wanted, wanted);
}

void runner_joint_close (struct runner *runner)
{
    await_settled (runner, 0);
}
