/* The structure of a scenario. */
#include "client/chaos/script/script.h"

#include <stdlib.h>
#include <string.h>

const char *const script_family_names[SCRIPT_FAMILIES] = {"kill", "pause", "partition", "oneway", "loss", "delay",
    "reset", "clock", "diskfull", "fsync", "slowdisk", "bitflip", "power", "wipe", "stale", "heldlock", "badread",
    "copy", "sleep", "join", "readdress", "resize"};

const char *const script_member_state_names[SCRIPT_MEMBER_STATES] = {"unknown", "alive", "suspect", "dead", "left"};
const char *const script_joint_step_names[SCRIPT_JOINT_STEPS] = {
    "before the prepare", "after the prepare", "after the decision"};

void script_init (struct script *script)
{
    memset (script, 0, sizeof *script);
    script->nodes = 3;
    script->shards = 8;
    script->replicas = 3;
    script->clients = 8;
    script->pace = 500;
}

void script_close (struct script *script)
{
    free (script->steps);
    script->steps = NULL;
    script->steps_count = script->steps_capacity = 0;
}

bool script_add_step (struct script *script, const struct script_step *step)
{
    if (script->steps_count == SCRIPT_STEPS_MAX)
        return false;
    if (script->steps_count == script->steps_capacity) {
        uint32_t capacity = script->steps_capacity == 0 ? 16 : 2 * script->steps_capacity;
        struct script_step *steps = realloc (script->steps, capacity * sizeof *steps);
        if (steps == NULL)
            return false;
        script->steps = steps;
        script->steps_capacity = capacity;
    }
    script->steps[script->steps_count++] = *step;
    return true;
}

const struct script_command *script_main_command (const struct script *script)
{
    for (uint32_t i = 0; i < script->commands_count; i++)
        if (script->commands[i].kind == SCRIPT_RUN || script->commands[i].kind == SCRIPT_REPEAT)
            return &script->commands[i];
    return NULL;
}

bool script_ends_by_itself (const struct script_fault *fault)
{
    return fault->kind == SCRIPT_WIPE || script_fault_family (fault) == SCRIPT_FAMILIES;
}

bool script_is_role (const struct script_target *target)
{
    return target->kind == SCRIPT_LEADER || target->kind == SCRIPT_FOLLOWER || target->kind == SCRIPT_RANDOM;
}

bool script_is_service (const struct script_target *target)
{
    return target->kind == SCRIPT_GATEWAY || target->kind == SCRIPT_WORKER;
}

bool script_is_joint (const struct script_target *target)
{
    return target->kind == SCRIPT_COORDINATOR || target->kind == SCRIPT_PARTICIPANT;
}

bool script_expects (const struct script *script, enum script_expectation_kind kind)
{
    for (uint32_t i = 0; i < script->expectations_count; i++)
        if (script->expectations[i].kind == kind)
            return true;
    return false;
}

uint32_t script_count_faults (const struct script *script, enum script_fault_kind kind)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < script->steps_count; i++)
        count += script->steps[i].fault.kind == kind ? 1 : 0;
    return count;
}

uint32_t script_fault_family (const struct script_fault *fault)
{
    static const char *const names[] = {[SCRIPT_KILL] = "kill",
        [SCRIPT_STOP] = "kill",
        [SCRIPT_PAUSE] = "pause",
        [SCRIPT_PARTITION] = "partition",
        [SCRIPT_BLOCK] = "oneway",
        [SCRIPT_LOSS] = "loss",
        [SCRIPT_DELAY] = "delay",
        [SCRIPT_RESET] = "reset",
        [SCRIPT_CLOCK_SHIFT] = "clock",
        [SCRIPT_CLOCK_DRIFT] = "clock",
        [SCRIPT_SLOW_DISK] = "slowdisk",
        [SCRIPT_FAIL_SYNC] = "fsync",
        [SCRIPT_FILL_DISK] = "diskfull",
        [SCRIPT_POWER] = "power",
        [SCRIPT_WIPE] = "wipe"};
    if (fault->kind == SCRIPT_INJECT)
        return fault->family;
    if (fault->kind >= sizeof names / sizeof names[0])
        return SCRIPT_FAMILIES;
    uint32_t family = 0;
    while (family + 1 < SCRIPT_FAMILIES && strcmp (script_family_names[family], names[fault->kind]) != 0)
        family++;
    return family;
}
