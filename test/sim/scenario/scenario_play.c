/* A scenario's run, a millisecond at a time: the start, the steps, and the healing.
 */
#include <string.h>

#include "test/sim/scenario/scenario.h"

#define WARM_UP_US 1000000
#define PATIENCE_US 60000000 /* for the start, for an event, and for the clients after healing */
#define AFTERWARDS_US 1000000
#define CAUGHT_UP_ENTRIES 16 /* under load a follower is always a little behind */

/* ---- leaders */

/* The leader of the newest term, for as long as it lives and has not stepped down. */
static void watch_leaders (struct scenario *self)
{
    const struct sim *sim = self->sim;
    uint32_t leaders[SIM_SHARDS_MAX] = {0};
    for (uint32_t n = 1; n <= sim->nodes_count; n++)
        for (size_t i = 0; i < sim->nodes[n].replicas_count; i++) {
            const struct sim_replica *replica = sim->nodes[n].replicas[i];
            if (replica->role == RAFT_LEADER && replica->term >= self->terms[replica->shard]) {
                self->terms[replica->shard] = replica->term;
                leaders[replica->shard] = n;
            }
        }
    for (uint32_t shard = 0; shard < sim->shards_count; shard++) {
        if (leaders[shard] != self->leaders[shard] && self->leaders_file != NULL)
            fprintf (self->leaders_file, "{\"t\":%llu000,\"shard\":%u,\"leader\":%u,\"term\":%llu}\n",
                (unsigned long long) sim->time_us, shard, leaders[shard], (unsigned long long) self->terms[shard]);
        self->leaders[shard] = leaders[shard];
    }
}

static void tick (struct scenario *self)
{
    scenario_clients_tick (self);
    sim_run_until (self->sim, self->sim->time_us + SCENARIO_TICK_US, false);
    watch_leaders (self);
}

/* ---- events */

static bool has_recovered (const struct scenario *self)
{
    const struct sim *sim = self->sim;
    for (uint32_t shard = 0; shard < sim->shards_count; shard++)
        if (self->leaders[shard] == 0)
            return false;
    for (uint32_t n = 1; n <= sim->nodes_count; n++) {
        const struct sim_node *node = &sim->nodes[n];
        if (!node->alive || node->paused_until_us > sim->time_us)
            return false;
        for (size_t i = 0; i < node->replicas_count; i++) {
            struct raft_status status;
            raft_status (node->replicas[i]->raft, &status);
            if (status.suspect || status.leader == 0 ||
                status.applied + CAUGHT_UP_ENTRIES < sim->oracle.groups[node->replicas[i]->shard].committed_count)
                return false;
        }
    }
    return true;
}

static bool has_new_leader (const struct scenario *self, const struct scenario_step *step)
{
    for (uint32_t shard = 0; shard < self->sim->shards_count; shard++)
        if ((step->led >> shard & 1) != 0 && self->leaders[shard] != 0 &&
            (step->nodes >> self->leaders[shard] & 1) == 0)
            return true;
    return false;
}

/* scenario_plan has skipped a step that follows no other. */
static bool event_has_happened (const struct scenario *self, const struct scenario_step *step)
{
    switch (step->script->event) {
    case SCRIPT_START:
    case SCRIPT_EVERY:
        return true;
    case SCRIPT_WRITES:
        return self->answered >= step->script->writes;
    case SCRIPT_PREVIOUS:
        return step[-1].state == SCENARIO_ENDED;
    case SCRIPT_RECOVERY:
        return step[-1].state == SCENARIO_ENDED && has_recovered (self);
    case SCRIPT_ELECTION:
        return has_new_leader (self, &step[-1]);
    case SCRIPT_OUTPUT:
        break;
    }
    return false;
}

/* ---- steps */

static void note_step (struct scenario *self, const struct scenario_step *step, const char *event)
{
    const struct script_fault *fault = &step->script->fault;
    char what[SCRIPT_LINE_SIZE + 16];
    script_write_fault (fault, what);
    uint32_t nodes = step->nodes & ~SCRIPT_CLIENTS;
    if (script_is_role (&fault->target) || scenario_injects (fault, "bitflip"))
        snprintf (what + strlen (what), sizeof what - strlen (what), " (node %d)", __builtin_ctz (nodes));
    scenario_note (self, event, script_family_names[script_fault_family (fault)], step->script->line, what);
}

static void end_step (struct scenario *self, struct scenario_step *step)
{
    step->state = SCENARIO_ENDED;
    note_step (self, step, "end");
}

/* True: the step has begun or ended. */
static bool advance (struct scenario *self, struct scenario_step *step)
{
    uint64_t now_us = self->sim->time_us, duration_us = step->script->duration_ms * 1000;
    if (step->state == SCENARIO_ACTIVE &&
        ((duration_us != 0 && now_us >= step->began_us + duration_us) || scenario_fault_is_over (self, step))) {
        end_step (self, step);
        if (step->script->event == SCRIPT_EVERY) {
            step->state = SCENARIO_WAITING;
            step->due_us = step->began_us + step->script->delay_ms * 1000;
        }
        return true;
    }
    if (step->state != SCENARIO_WAITING)
        return false;
    if (step->due_us == SCENARIO_NEVER && event_has_happened (self, step))
        step->due_us = now_us + step->script->delay_ms * 1000;
    if (now_us < step->due_us || !scenario_fault_begin (self, step))
        return false;
    step->state = SCENARIO_ACTIVE;
    step->began_us = now_us;
    note_step (self, step, "begin");
    return true;
}

/* When a run without a duration ends, unless a step begins or ends before. */
static uint64_t planned_end_us (const struct scenario *self, uint64_t changed_us)
{
    uint64_t end_us = changed_us + AFTERWARDS_US;
    for (uint32_t i = 0; i < self->script.steps_count; i++) {
        const struct scenario_step *step = &self->steps[i];
        uint64_t until_us = 0;
        if (step->state == SCENARIO_WAITING)
            until_us = (step->due_us != SCENARIO_NEVER ? step->due_us : changed_us) + PATIENCE_US;
        else if (step->state == SCENARIO_ACTIVE && step->script->fault.kind == SCRIPT_WIPE)
            until_us = step->began_us + PATIENCE_US;
        else if (step->state == SCENARIO_ACTIVE)
            until_us = step->began_us + step->script->duration_ms * 1000 + AFTERWARDS_US;
        end_us = until_us > end_us ? until_us : end_us;
    }
    uint64_t latest_us = self->zero_us + UINT64_C (1000) * SCENARIO_TIME_MAX_MS + AFTERWARDS_US;
    return end_us < latest_us ? end_us : latest_us;
}

static void run_steps (struct scenario *self)
{
    struct sim *sim = self->sim;
    uint64_t changed_us = sim->time_us, duration_us = self->script.duration_ms * 1000;
    while (sim->time_us < (duration_us != 0 ? self->zero_us + duration_us : planned_end_us (self, changed_us))) {
        for (uint32_t i = 0; i < self->script.steps_count; i++)
            if (advance (self, &self->steps[i])) {
                changed_us = sim->time_us;
                scenario_faults_apply (self, true);
                watch_leaders (self);
            }
        scenario_faults_apply (self, false);
        tick (self);
    }
    for (uint32_t i = 0; i < self->script.steps_count; i++)
        if (self->steps[i].state == SCENARIO_ACTIVE)
            end_step (self, &self->steps[i]);
    scenario_faults_apply (self, true);
}

/* ---- the whole run */

/* The simulator's random faults come several times a second, so each kind is logged as one fault of the whole run. */
static void note_random (struct scenario *self, const char *event)
{
    for (uint32_t family = 0; family < SCRIPT_FAMILIES; family++) {
        char what[128];
        snprintf (what, sizeof what, "random faults of the kind %s", script_family_names[family]);
        if ((self->random_families >> family & 1) != 0)
            scenario_note (self, event, script_family_names[family], 0, what);
    }
}

static bool is_open_for_business (struct scenario *self)
{
    for (uint32_t shard = 1; shard < self->sim->shards_count; shard++)
        if (!work_of (self->sim)->shards[shard].offers[WORK_OFFERS - 1])
            return false;
    return self->sim->time_us >= WARM_UP_US && has_recovered (self) &&
           !scenario_clients_waiting (self, self->sim->time_us - WARM_UP_US / 100);
}

static void start (struct scenario *self)
{
    struct sim *sim = self->sim;
    for (uint32_t number = 1; number <= self->clients_count; number++)
        self->clients[number] = (struct scenario_client){.gap_began_us = SCENARIO_NEVER, .node = number};
    while (!is_open_for_business (self)) {
        if (sim->time_us > PATIENCE_US)
            sim_fail (sim, "the cluster does not start");
        tick (self);
    }
    self->zero_us = sim->time_us;
    scenario_note (self, "zero", "run", 0, "the scenario starts");
    sim->families = self->families;
    sim_queue_push (&sim->queue, (struct sim_happening){.time_us = sim->time_us, .kind = SIM_ADMIN});
    if (self->random_families != 0)
        sim_queue_push (&sim->queue, (struct sim_happening){.time_us = sim->time_us, .kind = SIM_FAULT});
    note_random (self, "begin");
}

void scenario_play (void *scenario, struct sim *sim)
{
    struct scenario *self = scenario;
    self->sim = sim;
    start (self);
    run_steps (self);
    note_random (self, "end");
    sim_fault_heal (sim);
    scenario_note (self, "heal", "run", 0, "all faults are healed");
    uint64_t healed_us = sim->time_us;
    while (sim->time_us < healed_us + AFTERWARDS_US ||
           (scenario_clients_waiting (self, healed_us) && sim->time_us < healed_us + PATIENCE_US))
        tick (self);
    scenario_clients_stop (self);
    self->end_us = sim->time_us;
    for (uint32_t family = 0; family < SCRIPT_FAMILIES; family++)
        for (unsigned bit = 0; bit < SIM_FAMILIES; bit++)
            if ((self->random_families >> family & 1) != 0 && (scenario_families (family) >> bit & 1) != 0)
                self->random_counts[family] += sim->oracle.counts.faults[bit];
}
