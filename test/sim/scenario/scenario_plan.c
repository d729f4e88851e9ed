/* Which lines of a scenario the simulator can carry out. It names each of the others, and runs the rest.
 */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/runtime/placement_hash.h"
#include "test/sim/scenario/scenario.h"

#define CLIENTS_DEFAULT 8
#define PACE_MAX 1000
#define FULL_DISK_MIB 64 /* with so much space left, a real node goes on writing */

uint64_t scenario_families (uint32_t script_family)
{
    static const struct {
        const char *name;
        uint64_t families;
    } known[] = {{"kill", SIM_CRASH}, {"pause", SIM_PAUSE}, {"partition", SIM_PARTITION}, {"oneway", SIM_ONE_WAY},
        {"loss", SIM_LOSS | SIM_DUPLICATE}, {"delay", SIM_DELAY | SIM_REORDER}, {"reset", SIM_RESET},
        {"clock", SIM_CLOCK | SIM_CLOCKS}, {"diskfull", SIM_FULL}, {"fsync", SIM_EIO}, {"slowdisk", SIM_SLOW_DISK},
        {"bitflip", SIM_FLIP}, {"power", SIM_POWER}, {"wipe", SIM_WIPE}, {"sleep", SIM_SLEEP}};
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
        if (strcmp (known[i].name, script_family_names[script_family]) == 0)
            return known[i].families;
    return 0;
}

bool scenario_injects (const struct script_fault *fault, const char *family)
{
    return fault->kind == SCRIPT_INJECT && strcmp (script_family_names[fault->family], family) == 0;
}

uint32_t scenario_shard (const struct scenario *self, const struct script_target *target)
{
    if (target->provider[0] == '\0')
        return target->shard;
    return placement_shard (placement_hash_group (bytes_text (target->provider)), self->script.shards);
}

__attribute__ ((format (printf, 3, 4))) static void say (
    const struct scenario *self, uint32_t line, const char *format, ...)
{
    va_list arguments;
    if (line != 0)
        fprintf (stderr, "%s:%u: ", self->path, line);
    else
        fprintf (stderr, "%s: ", self->path);
    va_start (arguments, format);
    vfprintf (stderr, format, arguments);
    va_end (arguments);
    fputc ('\n', stderr);
}

/* The line of a statement that the script keeps no line for; 0: there is none. */
static uint32_t line_of (const char *text, const char *word)
{
    for (uint32_t line = 1; text != NULL; line++) {
        if (strncmp (text + strspn (text, " \t"), word, strlen (word)) == 0)
            return line;
        text = strchr (text, '\n');
        text = text != NULL ? text + 1 : NULL;
    }
    return 0;
}

static bool fits (const struct scenario *self, const char *text)
{
    const struct script *script = &self->script;
    if (script->nodes > FLEET_FOUNDERS_MAX || script->shards >= SCENARIO_SHARDS_MAX) {
        say (self, line_of (text, "cluster"), "the simulator has at most %d nodes and %d shards", FLEET_FOUNDERS_MAX,
            SCENARIO_SHARDS_MAX - 1);
        return false;
    }
    if (script->replicas % 2 == 0) {
        say (self, line_of (text, "cluster"),
            "the simulator needs an odd number of replicas, as in `cluster 2 nodes, 1 replicas`");
        return false;
    }
    if (script->steps_count > SCENARIO_STEPS_MAX) {
        say (self, script->steps[SCENARIO_STEPS_MAX].line, "the simulator takes at most %d faults", SCENARIO_STEPS_MAX);
        return false;
    }
    uint32_t too_long = script->duration_ms > SCENARIO_TIME_MAX_MS ? line_of (text, "duration") : 0;
    for (uint32_t i = 0; i < script->steps_count && too_long == 0 && script->duration_ms == 0; i++)
        if (script->steps[i].delay_ms + script->steps[i].duration_ms > SCENARIO_TIME_MAX_MS)
            too_long = script->steps[i].line;
    if (too_long != 0)
        say (self, too_long, "a simulated run lasts at most %d minutes", SCENARIO_TIME_MAX_MS / 60000);
    return too_long == 0;
}

static bool is_one_node (const struct script_target *target)
{
    return target->kind != SCRIPT_ALL && (target->set & (target->set - 1)) == 0;
}

/* What the simulator's checks must allow for. They are strict as long as one and the same clock is wrong. */
static uint64_t families_needed (const struct scenario *self)
{
    uint64_t families = 0, clocks = 0;
    for (uint32_t i = 0; i < self->script.steps_count; i++) {
        const struct script_fault *fault = &self->script.steps[i].fault;
        if (fault->kind == SCRIPT_CLOCK_SHIFT || fault->kind == SCRIPT_CLOCK_DRIFT) {
            bool minority = is_one_node (&fault->target) && self->script.nodes >= 3 && clocks++ == 0 &&
                            self->script.steps[i].event != SCRIPT_EVERY;
            families |= minority ? SIM_CLOCK : SIM_CLOCKS;
        }
        families |= fault->kind == SCRIPT_LOSS && fault->spread > 0 ? SIM_DUPLICATE : 0;
        families |= fault->kind == SCRIPT_FAIL_SYNC ? SIM_EIO : 0;
        families |= scenario_injects (fault, "bitflip") ? SIM_FLIP : 0;
    }
    return families;
}

/* NULL, or why the simulator cannot inject the fault. */
static const char *fault_obstacle (const struct scenario *self, const struct script_fault *fault)
{
    bool loses_data = fault->kind == SCRIPT_WIPE || scenario_injects (fault, "bitflip");
    if (script_fault_family (fault) == SCRIPT_FAMILIES || script_is_service (&fault->target) ||
        script_is_joint (&fault->target) || fault->target.kind == SCRIPT_MAIN_COMMAND)
        return "this fault exists only on real nodes";
    if ((fault->target.set | fault->other.set) >> self->script.nodes > 1)
        return "it names a node that is added";
    if (fault->kind == SCRIPT_DELAY && fault->rate != 0)
        return "the simulated network has no bandwidth limit";
    if (fault->kind == SCRIPT_FILL_DISK && fault->amount >= FULL_DISK_MIB)
        return "a simulated disk is either full or not";
    if (loses_data && self->script.replicas < 3)
        return "losing data needs three replicas";
    if (fault->kind == SCRIPT_WIPE && (self->families & (SIM_WIPE | SIM_EIO | SIM_FLIP)) != 0)
        return "a wipe must be the only loss of data in a run";
    if (scenario_injects (fault, "sleep"))
        return (self->families & SIM_CLOCKS) != 0 ? "a sleep needs a majority of correct clocks" : NULL;
    if (fault->kind != SCRIPT_INJECT || loses_data)
        return NULL;
    return scenario_families (fault->family) == 0 ? "this fault exists only on real nodes"
                                                  : "write this fault out instead of using `inject`";
}

static void plan_steps (struct scenario *self)
{
    self->steps = calloc (self->script.steps_count + 1, sizeof *self->steps);
    maitre_assert (self->steps != NULL);
    for (uint32_t i = 0; i < self->script.steps_count; i++) {
        const struct script_step *step = &self->script.steps[i];
        bool follows =
            step->event == SCRIPT_PREVIOUS || step->event == SCRIPT_RECOVERY || step->event == SCRIPT_ELECTION;
        const char *obstacle = fault_obstacle (self, &step->fault);
        if (obstacle == NULL && step->event == SCRIPT_EVERY && self->script.duration_ms == 0)
            obstacle = "without the command, `every` needs a duration";
        if (obstacle == NULL && step->event == SCRIPT_EVERY && step->fault.kind == SCRIPT_WIPE)
            obstacle = "a disk can be wiped only once";
        if (obstacle == NULL && step->event == SCRIPT_OUTPUT)
            obstacle = "it waits for a command's output";
        if (obstacle == NULL && follows && (i == 0 || self->steps[i - 1].state == SCENARIO_SKIPPED))
            obstacle = "it waits for a fault that is not simulated";
        self->steps[i] = (struct scenario_step){.script = step,
            .state = obstacle != NULL ? SCENARIO_SKIPPED : SCENARIO_WAITING,
            .due_us = SCENARIO_NEVER,
            .began_us = SCENARIO_NEVER};
        if (obstacle != NULL)
            say (self, step->line, "not simulated: %s", obstacle);
        else if (step->fault.kind == SCRIPT_WIPE)
            self->families |= SIM_WIPE;
    }
}

static void plan_random (struct scenario *self)
{
    for (uint32_t family = 0; family < SCRIPT_FAMILIES; family++) {
        if ((self->script.random_families >> family & 1) == 0)
            continue;
        if (scenario_families (family) == 0)
            say (self, self->script.random_line, "not simulated: %s exists only on real nodes",
                script_family_names[family]);
        else
            self->random_families |= UINT32_C (1) << family;
        self->families |= scenario_families (family);
    }
}

static void plan_load (struct scenario *self, const char *text)
{
    const struct script *script = &self->script;
    self->clients_count = script->clients == 0 ? CLIENTS_DEFAULT : script->clients;
    self->clients_count = self->clients_count < SCENARIO_CLIENTS_MAX ? self->clients_count : SCENARIO_CLIENTS_MAX;
    self->pace = script->pace == 0 || script->pace > PACE_MAX ? PACE_MAX : script->pace;
    if (script->build[0] != '\0')
        say (self, script->build_line, "not simulated: another build");
    if (script->node_options[0] != '\0')
        say (self, line_of (text, "node"), "not simulated: the nodes' options");
    if (script->gateway)
        say (self, line_of (text, "cluster"), "not simulated: the gateway");
    if (script->worker)
        say (self, line_of (text, "cluster"), "not simulated: the worker");
    if (self->clients_count != script->clients || self->pace != script->pace || script->pinned ||
        script->workloads[0] != '\0')
        say (self, line_of (text, "load"), "the simulator uses its own load: %u clients, %u calls/s",
            self->clients_count, self->pace);
    for (uint32_t i = 0; i < script->commands_count; i++)
        say (self, script->commands[i].line, "not simulated: commands need real nodes");
}

bool scenario_plan (struct scenario *self, const char *text)
{
    if (!fits (self, text))
        return false;
    self->families = families_needed (self);
    plan_load (self, text);
    plan_random (self);
    plan_steps (self);
    return true;
}
