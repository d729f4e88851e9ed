/* A scenario's run, a millisecond at a time: the start, the steps, and the healing.
 */
#include <string.h>

#include "node/engine/engine_internal.h"
#include "test/sim/scenario/scenario.h"
#include "test/sim/workload/operator.h"

#define WARM_UP_US 1000000
#define PATIENCE_US 60000000 /* for the start, for an event, and for the clients after healing */
#define AFTERWARDS_US 1000000
#define CAUGHT_UP_ENTRIES 16 /* under load a follower is always a little behind */

/* ---- leaders */

/* The leader of the newest term, for as long as it lives and has not stepped down. */
static void watch_leaders (struct scenario *self)
{
    uint32_t leaders[SCENARIO_SHARDS_MAX] = {0};
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++) {
        const struct observed_replica *leader = history_leader (shard);
        if (leader != NULL && leader->status.term >= self->terms[shard]) {
            self->terms[shard] = leader->status.term;
            leaders[shard] = leader->node->number;
        }
    }
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++) {
        if (leaders[shard] != self->leaders[shard] && self->leaders_file != NULL)
            fprintf (self->leaders_file, "{\"t\":%llu000,\"shard\":%u,\"leader\":%u,\"term\":%llu}\n",
                (unsigned long long) simulation.now_us, shard, leaders[shard], (unsigned long long) self->terms[shard]);
        self->leaders[shard] = leaders[shard];
    }
}

static void tick (struct scenario *self)
{
    /* Reading a clock takes time, so the ticks would drift without their grid. */
    os_run_until ((simulation.now_us / SCENARIO_TICK_US + 1) * SCENARIO_TICK_US);
    watch_leaders (self);
}

/* ---- events */

static bool has_recovered (void)
{
    return health_obstacle (CAUGHT_UP_ENTRIES) == NULL;
}

static uint64_t tick_us (void)
{
    return simulation.now_us / SCENARIO_TICK_US * SCENARIO_TICK_US;
}

static bool has_new_leader (const struct scenario *self, const struct scenario_step *step)
{
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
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
        return step[-1].state == SCENARIO_ENDED && has_recovered ();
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
    if (step->script->fault.outage)
        timings_add_outage (&self->timings, step->began_us * 1000, simulation.now_us * 1000);
    note_step (self, step, "end");
}

/* True: the step has begun or ended. */
static bool advance (struct scenario *self, struct scenario_step *step)
{
    uint64_t now_us = tick_us (), duration_us = step->script->duration_ms * 1000;
    if (step->state == SCENARIO_ACTIVE &&
        ((duration_us != 0 && now_us >= step->began_us + duration_us) || scenario_fault_is_over (step))) {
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

static void sample_gossip (struct scenario *self)
{
    uint32_t running = 0;
    FOR_EACH_NODE (observer) {
        if (!node_is_awake (observer) || observer->engine == NULL)
            continue;
        running |= 1U << observer->number;
        FOR_EACH_NODE (node) {
            const struct gossip_member *member =
                gossip_member_by_node (observer->engine->membership.gossip, node->number);
            opinions_note (&self->opinions, observer->number, node->number,
                member != NULL ? (enum script_member_state) member->state : SCRIPT_UNKNOWN);
        }
    }
    opinions_sample (&self->opinions, &self->script, running, (simulation.now_us - self->zero_us) / SIM_MS);
}

static void run_steps (struct scenario *self)
{
    uint64_t changed_us = simulation.now_us, duration_us = self->script.duration_ms * 1000;
    while (simulation.now_us < (duration_us != 0 ? self->zero_us + duration_us : planned_end_us (self, changed_us))) {
        for (uint32_t i = 0; i < self->script.steps_count; i++)
            if (advance (self, &self->steps[i])) {
                changed_us = simulation.now_us;
                scenario_faults_apply (self, true);
                watch_leaders (self);
            }
        scenario_faults_apply (self, false);
        tick (self);
        sample_gossip (self);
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
    for (uint32_t shard = 1; shard < fleet.shards_count; shard++)
        if (!work_of ()->shards[shard].offers[WORK_OFFERS - 1])
            return false;
    return simulation.now_us >= WARM_UP_US && has_recovered () &&
           !scenario_clients_waiting (self, simulation.now_us - WARM_UP_US / 100);
}

static void start (struct scenario *self)
{
    fleet.nodes_count = self->script.nodes;
    fleet.busy_shards = self->script.shards;
    fleet.shards_count = self->script.shards + 1;
    fleet.replication = self->script.replicas;
    fleet.groups = self->script.groups;
    fleet_found ();
    operator_start ();
    scenario_clients_start (self);
    while (!is_open_for_business (self)) {
        if (simulation.now_us > PATIENCE_US)
            sim_fail ("the cluster does not start");
        tick (self);
    }
    self->zero_us = tick_us ();
    scenario_note (self, "zero", "run", 0, "the scenario starts");
    simulation.options.families = self->families;
    if (self->random_families != 0)
        faults_begin ();
    note_random (self, "begin");
}

void scenario_play (struct scenario *self)
{
    start (self);
    run_steps (self);
    note_random (self, "end");
    faults_heal ();
    scenario_note (self, "heal", "run", 0, "all faults are healed");
    uint64_t healed_us = simulation.now_us;
    while (simulation.now_us < healed_us + AFTERWARDS_US ||
           (scenario_clients_waiting (self, healed_us) && simulation.now_us < healed_us + PATIENCE_US))
        tick (self);
    scenario_clients_stop (self);
    for (uint32_t family = 0; family < SCRIPT_FAMILIES; family++)
        for (unsigned bit = 0; bit < SIM_FAMILIES; bit++)
            if ((self->random_families >> family & 1) != 0 && (scenario_families (family) >> bit & 1) != 0)
                self->random_counts[family] += simulation.counts.faults[bit];
}
