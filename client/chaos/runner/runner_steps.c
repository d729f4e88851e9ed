/* Each step waits for its event, then for its delay, and then begins its fault as soon as that is possible.
 */
#include <stdlib.h>
#include <string.h>

#include "client/chaos/runner/runner.h"

#define GIVE_UP_MS 30000
#define RECOVERY_MS NEMESIS_READY_MS
#define COMPLETE_MS 180000
#define RETRY_MS 100 /* for what has to ask the nodes */
#define OUTPUT_CHUNK 65536

static bool has (uint32_t set, uint32_t node)
{
    return (set >> node & 1) != 0;
}

bool runner_steps_open (struct runner *runner)
{
    const struct script *script = runner->script;
    const struct runner_driver *driver = runner->options->driver;
    runner->steps = calloc (driver != NULL ? driver->steps_max : script->steps_count + 1, sizeof *runner->steps);
    for (uint32_t i = 0; runner->steps != NULL && i < script->steps_count; i++) {
        const struct script_step *line = &script->steps[i];
        runner->steps[i] =
            (struct runner_step){.line = line, .shards = {line->fault.target.shard, line->fault.other.shard}};
    }
    return runner->steps != NULL && runner_providers_open (runner);
}

/* ---- events */

/* Searches the new output, and enough of the old to find a text that was written in two pieces. */
static void search_output (struct runner *runner)
{
    static char chunk[OUTPUT_CHUNK];
    FILE *file = runner->main != NULL ? fopen (runner->main->log, "re") : NULL;
    for (size_t len = sizeof chunk; file != NULL && len == sizeof chunk;) {
        off_t from = runner->output_offset > SCRIPT_NAME_SIZE ? runner->output_offset - SCRIPT_NAME_SIZE : 0;
        len = fseeko (file, from, SEEK_SET) == 0 ? fread (chunk, 1, sizeof chunk, file) : 0;
        runner->output_offset = from + (off_t) len;
        for (uint32_t i = 0; i < runner->script->steps_count; i++) {
            struct runner_step *step = &runner->steps[i];
            if (step->line->event == SCRIPT_OUTPUT && !step->printed)
                step->printed = memmem (chunk, len, step->line->text, strlen (step->line->text)) != NULL;
        }
    }
    if (file != NULL)
        fclose (file);
}

static bool has_recovered (struct nemesis *run)
{
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        if (!run->nodes[node].removed && (run->nodes[node].state != NODE_RUNNING || run->nodes[node].stopping))
            return false;
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        if (!run->nodes[node].removed &&
            (!nemesis_node_ready (run, node) || nemesis_metric (run, node, "replicas_behind") != 0))
            return false;
    return true;
}

static bool has_elected (const struct nemesis *run, const struct runner_step *previous)
{
    bool any = previous->line->fault.target.kind != SCRIPT_LEADER;
    for (uint32_t number = any ? 1 : 0; number <= run->options.shards; number++) {
        const struct nemesis_shard *shard = &run->shards[number];
        bool was_target = previous->fault.nodes == 0 ||
                          (shard->previous <= NEMESIS_NODES_MAX && has (previous->fault.nodes, shard->previous));
        if ((any || previous->shards[0] == number) && shard->leader != 0 && shard->since_ms > previous->began_ms &&
            was_target)
            return true;
    }
    return false;
}

/* NULL: the event has occurred. Otherwise what the step waits for, which is hopeless after *deadline_ms. */
static const char *await_previous (struct runner *runner, struct runner_step *step, uint64_t *deadline_ms)
{
    const struct runner_step *previous = step - 1;
    if (previous->state == STEP_MISSED)
        *deadline_ms = 0;
    if (previous->state != STEP_ACTIVE && previous->state != STEP_ENDED)
        return "the previous fault did not begin";
    if (step->line->event == SCRIPT_ELECTION) {
        *deadline_ms = previous->began_ms + previous->line->duration_ms + GIVE_UP_MS;
        return has_elected (&runner->nemesis, previous) ? NULL : "the previous fault caused no election";
    }
    if (previous->state != STEP_ENDED)
        return "the previous fault had not ended";
    if (step->line->event == SCRIPT_PREVIOUS)
        return NULL;
    *deadline_ms = previous->ended_ms + RECOVERY_MS;
    step->retry_ms = nemesis_now_ms () + RETRY_MS;
    return runner_services_ready (runner) && has_recovered (&runner->nemesis) ? NULL : "the nodes had not recovered";
}

static const char *await_event (struct runner *runner, struct runner_step *step, uint64_t *deadline_ms)
{
    switch (step->line->event) {
    case SCRIPT_START:
    case SCRIPT_EVERY:
        return NULL;
    case SCRIPT_WRITES:
        return runner->tally.writes[HISTORY_OK] >= step->line->writes ? NULL : "too few writes were acknowledged";
    case SCRIPT_OUTPUT:
        search_output (runner);
        return step->printed ? NULL : "the command had not printed the text";
    default:
        return await_previous (runner, step, deadline_ms);
    }
}

/* ---- faults */

static const char *choose_random (struct nemesis *run, uint32_t except, uint32_t *set)
{
    uint32_t running[NEMESIS_NODES_MAX], count = 0;
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        if (run->nodes[node].state == NODE_RUNNING && run->nodes[node].owner < 0 && !has (except, node))
            running[count++] = node;
    if (count == 0)
        return "no node was running";
    *set |= 1U << running[nemesis_draw (run, count)];
    return NULL;
}

/* NULL: *set has the target's nodes. Otherwise why it has none at the moment. */
static const char *choose (struct runner *runner, struct runner_step *step, uint32_t side, uint32_t *set)
{
    const struct nemesis *run = &runner->nemesis;
    const struct script_target *target = side == 0 ? &step->line->fault.target : &step->line->fault.other;
    uint32_t number = step->shards[side];
    step->missing = target->provider[0] != '\0' && number == 0 ? target->provider : NULL;
    *set = target->set;
    if (target->kind == SCRIPT_ALL || target->kind == SCRIPT_REST)
        *set |= nemesis_all_nodes (run);
    for (uint32_t node = 1; node <= NEMESIS_NODES_MAX; node++)
        if (side == 0 && has (target->set, node) && (node > run->options.nodes || run->nodes[node].removed))
            return "the node was not in the cluster";
    if (script_is_joint (target))
        return runner_joint_choose (runner, target, set);
    if (target->kind == SCRIPT_RANDOM)
        return choose_random (&runner->nemesis, side == 0 ? step->line->fault.other.set : step->fault.nodes, set);
    if (!script_is_role (target))
        return NULL;
    if (step->missing != NULL)
        return "no single provider was found";
    const struct nemesis_shard *shard = &run->shards[number];
    if (shard->leader == 0 || shard->leader > run->options.nodes)
        return "the shard had no leader";
    for (uint32_t node = 1; node <= run->options.nodes; node++) {
        bool follows = node != shard->leader && has (shard->replicas, node) && run->nodes[node].state == NODE_RUNNING;
        if (target->kind == SCRIPT_LEADER ? node == shard->leader : follows) {
            *set |= 1U << node;
            return NULL;
        }
    }
    return "the shard had no running follower";
}

static bool has_own_family (enum script_fault_kind kind)
{
    return kind == SCRIPT_POWER || kind == SCRIPT_WIPE || kind == SCRIPT_INJECT;
}

static const char *find_conflict (const struct runner *runner, const struct runner_step *step)
{
    const struct nemesis *run = &runner->nemesis;
    enum script_fault_kind kind = step->line->fault.kind;
    uint32_t family = script_fault_family (&step->line->fault);
    uint32_t damaging = 1U << FAMILY_FSYNC | 1U << FAMILY_BITFLIP | 1U << FAMILY_STALE | 1U << FAMILY_BADREAD;
    if (has (damaging, family) && nemesis_wipe_node () != 0)
        return "a wiped node was still being replaced";
    if ((kind == SCRIPT_ADD || kind == SCRIPT_REMOVE) && runner->change.step != NULL)
        return "another node was being added or removed";
    if (kind == SCRIPT_UPGRADE && runner->upgrade.step != NULL)
        return "another upgrade was under way";
    if (has_own_family (kind) && run->lines[family] != 0)
        return "another fault of the same kind was active";
    for (uint32_t node = 1; node <= run->options.nodes && (family == FAMILY_KILL || family == FAMILY_PAUSE); node++) {
        int owner = run->nodes[node].owner;
        if (has (step->fault.nodes, node) && owner >= 0 && owner != FAMILY_KILL && owner != FAMILY_PAUSE)
            return "another fault was using the node";
    }
    return NULL;
}

static void note (struct runner *runner, const struct runner_step *step, const char *event)
{
    struct nemesis *run = &runner->nemesis;
    const struct script_fault *fault = &step->line->fault;
    char text[SCRIPT_LINE_SIZE], which[32] = "";
    uint32_t family = script_fault_family (fault), others_line = run->lines[family];
    script_write_fault (fault, text);
    if (script_is_role (&fault->target) || script_is_joint (&fault->target))
        snprintf (which, sizeof which, " (node %d)", __builtin_ctz (step->fault.nodes & ~SCRIPT_CLIENTS));
    run->lines[family] = step->line->line;
    nemesis_note (run, event, (int) family, "%s%s", text, which);
    run->lines[family] = others_line;
}

static bool begin_family (struct nemesis *run, const struct runner_step *step)
{
    const struct script_fault *fault = &step->line->fault;
    uint32_t family = script_fault_family (fault);
    if (fault->seed != 0)
        run->random = fault->seed;
    run->chosen = fault->kind == SCRIPT_WIPE ? (uint32_t) __builtin_ctz (step->fault.nodes) : 0;
    run->lines[family] = step->line->line;
    bool began = nemesis_family_on (run, (int) family) != 0;
    run->chosen = 0;
    if (!began)
        run->lines[family] = 0;
    return began;
}

static bool begin_command (struct runner *runner, struct runner_step *step)
{
    step->shell = (struct script_command){.line = step->line->line, .kind = SCRIPT_STEP};
    memcpy (step->shell.text, step->line->fault.command, sizeof step->line->fault.command);
    step->command.line = &step->shell;
    return runner_command_start (runner, &step->command);
}

static void end_command (struct runner_step *step)
{
    static const char subject[] = "the command ";
    if (step->failure[0] == '\0' && (!runner_command_done (&step->command) || step->command.progress->failures > 0)) {
        memcpy (step->failure, subject, sizeof subject);
        runner_command_failure (
            &step->command, step->failure + strlen (subject), sizeof step->failure - strlen (subject));
    }
    runner_command_reset (&step->command);
}

/* Both sides are replaced, because the other side may list the node that turned out to be the leader. */
static void save_nodes (struct runner *runner, const struct runner_step *step)
{
    struct script_fault *saved = &runner->nemesis.schedule.steps[step->recorded - 1].fault;
    saved->target = (struct script_target){.set = step->fault.nodes};
    saved->other = (struct script_target){.set = step->fault.others};
}

static bool hit_a_role (const struct runner_step *step)
{
    return step->recorded != 0 &&
           (script_is_role (&step->line->fault.target) || script_is_role (&step->line->fault.other));
}

/* NULL: it has begun. Otherwise what is in its way. */
static const char *begin (struct runner *runner, struct runner_step *step)
{
    struct nemesis *run = &runner->nemesis;
    const struct script_fault *fault = &step->line->fault;
    struct nemesis_fault *chosen = &step->fault;
    const char *obstacle = NULL;
    chosen->fault = *fault;
    if ((obstacle = choose (runner, step, 0, &chosen->nodes)) != NULL ||
        (obstacle = choose (runner, step, 1, &chosen->others)) != NULL ||
        (obstacle = find_conflict (runner, step)) != NULL)
        return obstacle;
    chosen->others &= ~chosen->nodes;
    if ((fault->kind == SCRIPT_PARTITION || fault->kind == SCRIPT_BLOCK) && chosen->others == 0)
        return "the same nodes were on both sides";
    uint32_t recorded = run->schedule.steps_count + 1;
    step->began_ms = nemesis_now_ms ();
    if (has_own_family (fault->kind) && !begin_family (run, step))
        return "it needs healthy nodes that no other fault is using";
    if (fault->kind == SCRIPT_COMMAND && !begin_command (runner, step))
        return "its command could not be started";
    if (fault->kind == SCRIPT_UPGRADE && !runner_upgrade_begin (runner, step))
        return "its build was no longer there";
    if (fault->target.kind == SCRIPT_MAIN_COMMAND)
        runner_command_kill (runner->main);
    if (fault->kind == SCRIPT_ADD || fault->kind == SCRIPT_REMOVE)
        runner_members_begin (runner, step);
    if (!has_own_family (fault->kind)) {
        /* Noted first, because reaping a killed node can take longer than the failover that the report shows. */
        if (fault->kind != SCRIPT_FILL_DISK)
            note (runner, step, "begin");
        if (!nemesis_fault_begin (run, chosen))
            return "the disk could not be filled";
        if (fault->kind == SCRIPT_FILL_DISK)
            note (runner, step, "begin");
    }
    step->recorded = recorded <= run->schedule.steps_count ? recorded : 0;
    step->times++;
    step->effective_ns = nemesis_now_ns ();
    if (step->recorded != 0) /* a family records its fault without this mark */
        run->schedule.steps[recorded - 1].fault.outage = fault->outage;
    if (step->line->event == SCRIPT_EVERY) { /* the schedule has a line of its own for each time */
        if (hit_a_role (step))
            save_nodes (runner, step);
        step->recorded = 0;
    }
    return NULL;
}

static void end (struct runner *runner, struct runner_step *step)
{
    struct nemesis *run = &runner->nemesis;
    uint32_t family = script_fault_family (&step->line->fault);
    if (step->line->fault.kind == SCRIPT_COMMAND)
        end_command (step);
    if (step->line->fault.outage)
        timings_add_outage (&runner->timings, step->effective_ns, nemesis_now_ns ());
    if (step->line->fault.target.kind == SCRIPT_MAIN_COMMAND)
        runner_command_restart (runner->main);
    if (runner->upgrade.step == step)
        runner_upgrade_abandon (runner);
    if (runner->change.step == step)
        runner_members_abandon (runner);
    if (has_own_family (step->line->fault.kind)) {
        nemesis_family_off (run, (int) family);
        if (family != FAMILY_WIPE || nemesis_wipe_node () == 0) /* the end of a wipe is noted when it is over */
            run->lines[family] = 0;
    } else {
        nemesis_fault_end (run, &step->fault);
        note (runner, step, "end");
    }
    step->state = STEP_ENDED;
    step->ended_ms = nemesis_now_ms ();
}

static bool is_wipe (const struct runner_step *step)
{
    return script_fault_family (&step->line->fault) == FAMILY_WIPE;
}

static void advance (struct runner *runner, struct runner_step *step)
{
    const struct script_step *line = step->line;
    uint64_t now_ms = nemesis_now_ms (), deadline_ms = UINT64_MAX;
    if (now_ms < step->retry_ms)
        return;
    if (step->state == STEP_ENDED && line->event == SCRIPT_EVERY) {
        step->state = STEP_DUE;
        step->due_ms += ((step->began_ms - step->due_ms) / line->delay_ms + 1) * line->delay_ms;
        step->due_ms = step->due_ms > now_ms ? step->due_ms : now_ms;
    }
    if (step->state == STEP_WAITING && (step->obstacle = await_event (runner, step, &deadline_ms)) == NULL) {
        step->state = STEP_DUE;
        step->due_ms = (line->event == SCRIPT_START || line->event == SCRIPT_EVERY ? runner->nemesis.zero_ms : now_ms) +
                       line->delay_ms;
        step->obstacle = "its time had not come";
    }
    if (step->state == STEP_DUE && now_ms >= step->due_ms) {
        step->obstacle = begin (runner, step);
        step->state = step->obstacle == NULL ? STEP_ACTIVE : STEP_DUE;
        step->retry_ms =
            step->obstacle == NULL || script_is_joint (&line->fault.target) ? 0 : nemesis_now_ms () + RETRY_MS;
        deadline_ms = step->obstacle == NULL ? UINT64_MAX : step->due_ms + GIVE_UP_MS;
    }
    if (step->obstacle != NULL && now_ms > deadline_ms) {
        step->state = STEP_MISSED;
        step->ended_ms = now_ms;
    }
}

static bool is_over (const struct runner *runner, const struct runner_step *step)
{
    enum script_fault_kind kind = step->line->fault.kind;
    if (kind == SCRIPT_COMMAND)
        return runner_command_done (&step->command);
    if (kind == SCRIPT_ADD || kind == SCRIPT_REMOVE)
        return runner->change.step != step;
    if (kind == SCRIPT_UPGRADE)
        return runner->upgrade.step != step;
    if (is_wipe (step))
        return nemesis_wipe_node () == 0;
    return step->line->duration_ms != 0 && nemesis_now_ms () >= step->began_ms + step->line->duration_ms;
}

uint64_t runner_steps_advance (struct runner *runner)
{
    uint64_t last_ms = runner->nemesis.zero_ms;
    bool more = false;
    runner_providers_advance (runner);
    runner_members_advance (runner);
    runner_upgrade_advance (runner);
    /* Ends come first: a fault that ends at the moment when another begins does not overlap it. */
    for (uint32_t i = 0; i < runner->script->steps_count; i++)
        if (runner->steps[i].state == STEP_ACTIVE && is_over (runner, &runner->steps[i]))
            end (runner, &runner->steps[i]);
    for (uint32_t i = 0; i < runner->script->steps_count; i++) {
        struct runner_step *step = &runner->steps[i];
        advance (runner, step);
        bool endless = step->state == STEP_ACTIVE && step->line->duration_ms == 0 && !is_wipe (step) &&
                       !script_ends_by_itself (&step->line->fault);
        uint64_t changed_ms = endless ? step->began_ms : step->ended_ms;
        more = more || changed_ms == 0;
        last_ms = changed_ms > last_ms ? changed_ms : last_ms;
    }
    runner_services_settle (runner);
    runner_joint_advance (runner);
    return more ? 0 : last_ms;
}

const struct runner_step *runner_steps_find (const struct runner *runner, uint32_t node, enum script_fault_kind kind)
{
    for (const struct runner_step *step = runner->steps; step < runner->steps + runner->script->steps_count; step++)
        if (step->state == STEP_ACTIVE && step->line->fault.kind == kind && has (step->fault.nodes, node))
            return step;
    return NULL;
}

/* Commands and changes of nodes may complete, after everything that could hold them up has ended. */
static void end_all (struct runner *runner)
{
    struct runner_step *last = runner->steps + runner->script->steps_count;
    for (struct runner_step *step = runner->steps; step < last; step++)
        if (step->state == STEP_ACTIVE && script_fault_family (&step->line->fault) != FAMILY_COUNT)
            end (runner, step);
    runner_services_settle (runner);
    runner_joint_close (runner);
    uint64_t end_ms = nemesis_now_ms () + COMPLETE_MS;
    for (struct runner_step *step = runner->steps; step < last; step++) {
        if (step->state != STEP_ACTIVE)
            continue;
        for (; !is_over (runner, step) && nemesis_now_ms () < end_ms; nemesis_sleep_ms (RUNNER_TICK_MS)) {
            nemesis_nodes_watch (&runner->nemesis);
            runner_services_settle (runner);
            runner_members_advance (runner);
            runner_upgrade_advance (runner);
        }
        end (runner, step);
    }
}

void runner_steps_finish (struct runner *runner)
{
    uint64_t duration_ms = runner->script->duration_ms;
    runner_providers_close (runner);
    end_all (runner);
    for (uint32_t i = 0; duration_ms != 0 && i < runner->nemesis.schedule.steps_count; i++)
        if (runner->nemesis.schedule.steps[i].delay_ms >= duration_ms)
            runner->nemesis.schedule.steps[i].delay_ms = duration_ms - 1;
    for (uint32_t i = 0; i < runner->script->steps_count; i++) {
        struct runner_step *step = &runner->steps[i];
        if (step->recorded == 0)
            continue;
        struct script_step *saved = &runner->nemesis.schedule.steps[step->recorded - 1];
        uint64_t began_ms = saved->delay_ms;
        *saved = *step->line;
        if (saved->event != SCRIPT_PREVIOUS && saved->event != SCRIPT_RECOVERY && saved->event != SCRIPT_ELECTION)
            continue;
        /* With a time instead of an event that refers to another step, each step can be removed by itself. */
        saved->event = SCRIPT_START;
        saved->delay_ms = began_ms;
    }
}

bool runner_steps_save (struct runner *runner)
{
    struct nemesis *run = &runner->nemesis;
    char schedule[NEMESIS_PATH], roles[NEMESIS_PATH];
    bool has_roles = false;
    if (!nemesis_schedule_save (run, runner->script))
        return false;
    for (uint32_t i = 0; i < runner->script->steps_count; i++) {
        const struct runner_step *step = &runner->steps[i];
        if (!hit_a_role (step))
            continue;
        has_roles = true;
        save_nodes (runner, step);
    }
    return !has_roles || (nemesis_path (schedule, run->options.dir, "schedule.chaos") &&
                             nemesis_path (roles, run->options.dir, RUNNER_ROLES_FILE) &&
                             rename (schedule, roles) == 0 && nemesis_schedule_save (run, runner->script));
}
