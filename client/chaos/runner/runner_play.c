/* maitre chaos play: each key adds a step to the running scenario, or ends some. So what is saved is what was run.
 */
#include <stdlib.h>
#include <string.h>

#include "client/chaos/runner/runner.h"

#define STEPS_MAX 1000
#define DURATION_MS 1800000 /* the checker reads the whole history each time */
#define RESTART_MS 1000
#define FIRST_STEP_LINE 5 /* of the saved file: after cluster, seed, load and an empty line */
#define CONTROL_C 3

static struct {
    struct script *script;
    uint32_t selected;
    bool refused[STEPS_MAX];
    char message[SCRIPT_LINE_SIZE];
} play = {.selected = 1, .message = "Try k: node 1 dies, and its shards elect new leaders."};

/* Returns the message for the screen. */
static const char *add_step (struct runner *runner, enum script_fault_kind kind)
{
    static char text[SCRIPT_LINE_SIZE];
    uint32_t index = play.script->steps_count;
    if (index == STEPS_MAX)
        return "The scenario is full. Press q to save it.";
    struct script_step *line = &play.script->steps[play.script->steps_count++];
    *line = (struct script_step){.line = FIRST_STEP_LINE + index,
        .delay_ms = nemesis_now_ms () - runner->nemesis.zero_ms,
        .fault = {.kind = kind,
            .target.set = kind == SCRIPT_ADD ? 0 : 1U << play.selected,
            .other.kind = kind == SCRIPT_PARTITION ? SCRIPT_REST : SCRIPT_LISTED},
        .duration_ms = kind == SCRIPT_STOP ? RESTART_MS : 0};
    runner->steps[index] = (struct runner_step){.line = line};
    script_write_step (line, text);
    return text;
}

/* Gives each open-ended fault of these nodes the duration that it has had. False: there is none. */
static bool end_steps (const struct runner *runner, uint32_t nodes, bool partitions_too)
{
    bool ended = false;
    for (uint32_t i = 0; i < play.script->steps_count; i++) {
        struct script_step *line = &play.script->steps[i];
        if (runner->steps[i].state != STEP_ACTIVE || line->duration_ms != 0 || script_ends_by_itself (&line->fault) ||
            (line->fault.target.set & nodes) == 0 || (line->fault.kind == SCRIPT_PARTITION && !partitions_too))
            continue;
        line->duration_ms = nemesis_now_ms () - runner->steps[i].began_ms + 1;
        ended = true;
    }
    return ended;
}

static const char *hit (struct runner *runner, enum script_fault_kind kind)
{
    if (runner_steps_find (runner, play.selected, kind) != NULL)
        return "That node has this fault already. Press h to heal it.";
    return add_step (runner, kind);
}

static const char *resize (struct runner *runner, enum script_fault_kind kind)
{
    const struct nemesis *run = &runner->nemesis;
    uint32_t members = 0;
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        members += run->nodes[node].removed ? 0 : 1;
    if (runner->change.step != NULL)
        return "A node is still joining or leaving. If a fault holds it up, press h.";
    if (kind == SCRIPT_ADD && run->options.nodes == NEMESIS_NODES_MAX)
        return "All nine node numbers have been used.";
    if (kind == SCRIPT_REMOVE && members <= run->options.replication)
        return "Three replicas need three nodes. Press a to add one first.";
    return add_step (runner, kind);
}

/* Returns the message for the screen, or NULL if the key means nothing. */
static const char *press (struct runner *runner, char key)
{
    uint32_t node = (uint32_t) (key - '0');
    switch (key) {
    case 'k':
        return hit (runner, SCRIPT_KILL);
    case 'p':
        return hit (runner, SCRIPT_PAUSE);
    case 'c':
        return hit (runner, SCRIPT_PARTITION);
    case 'r':
        return end_steps (runner, 1U << play.selected, false) ? "The node runs again." : hit (runner, SCRIPT_STOP);
    case 'h':
        return end_steps (runner, UINT32_MAX, true) ? "All faults have ended." : "There is no fault to heal.";
    case 'a':
        return resize (runner, SCRIPT_ADD);
    case 'd':
        return resize (runner, SCRIPT_REMOVE);
    default:
        if (node < 1 || node > NEMESIS_NODES_MAX)
            return NULL;
        if (node > runner->nemesis.options.nodes || runner->nemesis.nodes[node].removed)
            return "There is no such node.";
        play.selected = node;
        return "";
    }
}

/* A key that asks for something impossible does not fail the run. */
static void forget_refusals (struct runner *runner)
{
    for (uint32_t i = 0; i < play.script->steps_count; i++) {
        struct runner_step *step = &runner->steps[i];
        if (step->failure[0] == '\0' || step->line->fault.kind != SCRIPT_REMOVE)
            continue;
        memcpy (play.message, step->failure, sizeof step->failure);
        step->failure[0] = '\0';
        play.refused[i] = true;
    }
}

static bool tick (struct runner *runner)
{
    forget_refusals (runner);
    while (runner->nemesis.nodes[play.selected].removed)
        play.selected = play.selected % runner->nemesis.options.nodes + 1;
    char key = runner_screen_update (runner, play.selected, play.message);
    const char *message = press (runner, key);
    if (message != NULL) {
        snprintf (play.message, sizeof play.message, "%s", message);
        runner_steps_advance (runner);
    }
    return key != 'q' && key != CONTROL_C;
}

static void finish (struct runner *runner)
{
    static struct script saved;
    char path[NEMESIS_PATH];
    runner_screen_close ();
    nemesis_say ("Healing the cluster, and reading every booking back.");
    end_steps (runner, UINT32_MAX, true);
    play.script->duration_ms = nemesis_now_ms () - runner->nemesis.zero_ms + 1;
    saved = *play.script;
    saved.has_seed = true;
    saved.steps = NULL;
    saved.steps_count = saved.steps_capacity = 0;
    bool complete = true;
    for (uint32_t i = 0; i < play.script->steps_count && complete; i++)
        complete = play.refused[i] || script_add_step (&saved, &play.script->steps[i]);
    if (saved.steps_count > 0)
        saved.duration_ms = 0; /* on a slower machine, the same steps take longer */
    play.script->expectations[0].line = FIRST_STEP_LINE + saved.steps_count + 1;
    char *text = complete ? script_write (&saved) : NULL;
    if (text == NULL || !nemesis_path (path, runner->nemesis.options.dir, "scenario.chaos") ||
        !nemesis_write_file (path, text))
        nemesis_broken (&runner->nemesis, "the scenario could not be saved");
    free (text);
    script_close (&saved);
}

bool runner_play_open (struct runner_options *options, struct script *script)
{
    static const struct runner_driver driver = {.steps_max = STEPS_MAX, .tick = tick, .finish = finish};
    script_init (script);
    script->nodes = options->nodes != 0 ? (uint32_t) options->nodes : script->nodes;
    script->pace = 100;
    script->duration_ms = DURATION_MS;
    script->expectations[script->expectations_count++].kind = SCRIPT_NOTHING_LOST;
    script->steps = calloc (STEPS_MAX, sizeof *script->steps); /* they never move, because the run points to them */
    script->steps_capacity = STEPS_MAX;
    options->driver = &driver;
    options->file = "playground";
    options->text = "";
    play.script = script;
    return script->steps != NULL;
}
