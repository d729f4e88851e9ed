/* Faults as values. Random families and scenarios inject through the same functions, which also record the schedule.
 *
 * The state of links, clocks, disks and processes is always derived from all active faults, so that the end of one
 * fault does not heal another that overlaps it.
 */
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "client/chaos/nemesis/nemesis.h"

static_assert (SCRIPT_FAMILIES == FAMILY_COUNT, "script_family_names lists the families");
static_assert (SCRIPT_NODES_MAX == NEMESIS_NODES_MAX, "a scenario can use every node");

static bool has (uint32_t set, uint32_t end)
{
    return (set >> end & 1) != 0;
}

uint32_t nemesis_all_nodes (const struct nemesis *run)
{
    return (2U << run->options.nodes) - 2;
}

struct nemesis_fault nemesis_fault_of (const struct nemesis *run, struct script_fault fault, uint32_t node)
{
    fault.target = node == 0 ? (struct script_target){.kind = SCRIPT_ALL} : (struct script_target){.set = 1U << node};
    return (struct nemesis_fault){.fault = fault, .nodes = node == 0 ? nemesis_all_nodes (run) : 1U << node};
}

/* ---- the schedule */

void nemesis_schedule_start (struct nemesis *run)
{
    run->zero_ms = nemesis_now_ms ();
    nemesis_note (run, "zero", FAMILY_COUNT, "%s has started", run->options.scenario ? "the scenario" : "the load");
}

static void record_begin (struct nemesis *run, struct nemesis_fault *fault, uint64_t began_ms)
{
    struct script_step step = {.delay_ms = began_ms - run->zero_ms, .fault = fault->fault};
    if (run->faults_from_ms == 0)
        run->faults_from_ms = began_ms;
    fault->recorded = script_add_step (&run->schedule, &step) ? run->schedule.steps_count : 0;
    if (fault->recorded == 0)
        nemesis_say ("warning: the schedule is full, so schedule.chaos will lack this fault");
}

static void record_end (struct nemesis *run, struct nemesis_fault *fault)
{
    if (fault->recorded != 0)
        run->faults_to_ms = nemesis_now_ms ();
    if (fault->recorded != 0 && !script_ends_by_itself (&fault->fault)) {
        struct script_step *step = &run->schedule.steps[fault->recorded - 1];
        uint64_t lasted_ms = nemesis_now_ms () - run->zero_ms - step->delay_ms;
        step->duration_ms = lasted_ms > 0 ? lasted_ms : 1;
    }
    fault->recorded = 0;
}

bool nemesis_schedule_save (struct nemesis *run, const struct script *script)
{
    static struct script saved;
    const struct nemesis_options *options = &run->options;
    char path[NEMESIS_PATH];
    if (script != NULL) {
        saved = *script;
    } else {
        saved = (struct script){.nodes = options->nodes,
            .shards = options->shards,
            .replicas = options->replication,
            .groups = options->groups,
            .network = options->network == NETWORK_NETNS ? SCRIPT_NETWORK_NAMESPACES : SCRIPT_NETWORK_PROXY,
            .clients = options->clients,
            .pace = options->pace,
            .pinned = options->pinned};
        snprintf (saved.workloads, sizeof saved.workloads, "%s", options->workloads);
    }
    if (script == NULL || script->random_families != 0) {
        uint64_t lasted_ms = (nemesis_now_ms () - run->zero_ms) / 100 * 100 + 100;
        saved.duration_ms = lasted_ms > saved.duration_ms ? lasted_ms : saved.duration_ms;
    }
    saved.has_seed = true;
    saved.seed = options->seed;
    saved.random_families = 0;
    saved.steps = run->schedule.steps;
    saved.steps_count = run->schedule.steps_count;
    char *text = script_write (&saved);
    bool written =
        text != NULL && nemesis_path (path, options->dir, "schedule.chaos") && nemesis_write_file (path, text);
    free (text);
    return written;
}

/* ---- links */

static bool cuts (const struct nemesis_fault *fault, uint32_t from, uint32_t to)
{
    uint32_t others = fault->others;
    if (fault->fault.other.kind == SCRIPT_REST) /* includes the nodes that are added meanwhile */
        others |= ~(fault->nodes | SCRIPT_CLIENTS);
    return (has (fault->nodes, from) && has (others, to)) ||
           (fault->fault.kind == SCRIPT_PARTITION && has (fault->nodes, to) && has (others, from));
}

static int64_t larger (int64_t a, int64_t b)
{
    return a > b ? a : b;
}

static void add_to_link (struct nemesis_link_faults *link, const struct script_fault *fault)
{
    if (fault->kind == SCRIPT_LOSS) {
        link->loss = larger (link->loss, fault->amount);
        link->duplicate = larger (link->duplicate, fault->spread);
    } else if (fault->kind == SCRIPT_DELAY) {
        link->delay_us = larger (link->delay_us, fault->amount);
        link->jitter_us = larger (link->jitter_us, fault->spread);
        if (fault->rate != 0 && (link->rate == 0 || fault->rate < link->rate))
            link->rate = fault->rate;
    } else if (fault->kind == SCRIPT_RESET) {
        link->reset = 1;
    }
}

/* Appends the proxy's command for the link if it has to change. */
static void settle_link (struct nemesis *run, uint32_t from, uint32_t to, char commands[PROXY_MESSAGE_SIZE])
{
    struct nemesis_link_faults link = {0};
    for (const struct nemesis_fault *fault = run->faults; fault != NULL; fault = fault->next) {
        if (cuts (fault, from, to))
            link.drop = 1;
        if (has (fault->nodes, from) || has (fault->nodes, to) || fault->fault.target.kind == SCRIPT_ALL)
            add_to_link (&link, &fault->fault);
    }
    if (memcmp (&link, &run->links[from][to], sizeof link) == 0)
        return;
    run->links[from][to] = link;
    size_t used = strlen (commands);
    snprintf (commands + used, PROXY_MESSAGE_SIZE - used,
        "link %u %u drop %lld loss %lld double %lld delay %lld jitter %lld rate %lld reset %lld\n", from, to,
        (long long) link.drop, (long long) link.loss, (long long) link.duplicate, (long long) link.delay_us,
        (long long) link.jitter_us, (long long) link.rate, (long long) link.reset);
}

/* ---- nodes */

/* Whether an active fault of this kind affects the node. *amount is the sum of their amounts. */
static bool affected (const struct nemesis *run, uint32_t node, enum script_fault_kind kind, int64_t *amount)
{
    bool found = false;
    *amount = 0;
    for (const struct nemesis_fault *fault = run->faults; fault != NULL; fault = fault->next)
        if (fault->fault.kind == kind && has (fault->nodes, node)) {
            found = true;
            if (llabs (*amount) < INT64_MAX / 4000) /* stays within range as nanoseconds */
                *amount += fault->fault.amount;
        }
    return found;
}

static void settle_clock_and_disk (struct nemesis *run, uint32_t node)
{
    struct preload_chaos *chaos = run->nodes[node].chaos;
    int64_t amount = 0;
    affected (run, node, SCRIPT_CLOCK_SHIFT, &amount);
    atomic_store (&chaos->offset_ns, amount * 1000);
    affected (run, node, SCRIPT_CLOCK_DRIFT, &amount);
    atomic_store (&chaos->drift_ppm, amount);
    affected (run, node, SCRIPT_SLOW_DISK, &amount);
    atomic_store (&chaos->sync_delay_us, (uint64_t) amount);
}

static void settle (struct nemesis *run)
{
    char commands[PROXY_MESSAGE_SIZE] = "";
    uint32_t ends = run->proxy_setup != NULL ? run->proxy_setup->ends : 0;
    for (uint32_t from = 0; from < ends; from++)
        for (uint32_t to = 0; to < ends; to++)
            if (from != to)
                settle_link (run, from, to, commands);
    if (commands[0] != '\0')
        nemesis_link (run, commands);
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        settle_clock_and_disk (run, node);
}

static bool begin_on_node (struct nemesis *run, const struct script_fault *fault, uint32_t number)
{
    struct nemesis_node *node = &run->nodes[number];
    struct timespec now;
    switch (fault->kind) {
    case SCRIPT_KILL:
        node->owner = FAMILY_KILL;
        nemesis_node_kill (run, number);
        return true;
    case SCRIPT_STOP:
        node->owner = FAMILY_KILL;
        node->restart_ms = 0;
        node->stopping = node->state != NODE_DOWN && kill (node->pid, SIGTERM) == 0;
        return true;
    case SCRIPT_PAUSE:
        node->owner = node->owner == FAMILY_KILL ? FAMILY_KILL : FAMILY_PAUSE;
        nemesis_node_pause (run, number);
        return true;
    case SCRIPT_CLOCK_DRIFT:
        clock_gettime (CLOCK_REALTIME, &now);
        atomic_store (&node->chaos->drift_since_ns, (int64_t) now.tv_sec * 1000000000 + now.tv_nsec);
        return true;
    case SCRIPT_FAIL_SYNC:
        node->may_halt = true;
        atomic_store (&node->chaos->sync_fail, 1);
        return true;
    case SCRIPT_FILL_DISK:
        return nemesis_disk_fill (run, number, (uint64_t) fault->amount);
    default:
        return true;
    }
}

static void release_process (struct nemesis *run, uint32_t node)
{
    int64_t amount = 0;
    bool down = affected (run, node, SCRIPT_KILL, &amount) || affected (run, node, SCRIPT_STOP, &amount);
    bool paused = affected (run, node, SCRIPT_PAUSE, &amount);
    if (!paused)
        nemesis_node_resume (run, node);
    if (down)
        return;
    run->nodes[node].owner = paused ? FAMILY_PAUSE : -1;
    nemesis_node_start (run, node);
    if (paused)
        nemesis_node_pause (run, node);
}

static void end_on_node (struct nemesis *run, enum script_fault_kind kind, uint32_t node)
{
    int64_t amount = 0;
    if (kind == SCRIPT_KILL || kind == SCRIPT_STOP || kind == SCRIPT_PAUSE)
        release_process (run, node);
    else if (kind == SCRIPT_FAIL_SYNC && !affected (run, node, kind, &amount))
        atomic_store (&run->nodes[node].chaos->sync_fail, 0);
    else if (kind == SCRIPT_FILL_DISK && !affected (run, node, kind, &amount))
        nemesis_disk_free (run, node);
}

bool nemesis_fault_begin (struct nemesis *run, struct nemesis_fault *fault)
{
    uint64_t began_ms = nemesis_now_ms ();
    bool effective = fault->fault.kind != SCRIPT_FILL_DISK;
    /* Nodes that are killed together die at the same moment; only then is each one waited for. */
    for (uint32_t node = 1; node <= run->options.nodes && fault->fault.kind == SCRIPT_KILL; node++)
        if (has (fault->nodes, node) && run->nodes[node].state != NODE_DOWN)
            kill (run->nodes[node].pid, SIGKILL);
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        if (has (fault->nodes, node) && begin_on_node (run, &fault->fault, node))
            effective = true;
    if (!effective)
        return false;
    fault->active = true;
    fault->next = run->faults;
    run->faults = fault;
    settle (run);
    record_begin (run, fault, began_ms);
    return true;
}

void nemesis_fault_end (struct nemesis *run, struct nemesis_fault *fault)
{
    record_end (run, fault);
    if (!fault->active)
        return;
    struct nemesis_fault **link = &run->faults;
    while (*link != fault)
        link = &(*link)->next;
    *link = fault->next;
    fault->active = false;
    settle (run);
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        if (has (fault->nodes, node))
            end_on_node (run, fault->fault.kind, node);
}

/* ---- families */

bool nemesis_fault_draw (struct nemesis *run, struct nemesis_fault fault)
{
    struct nemesis_fault *slots = run->drawn[script_fault_family (&fault.fault)];
    struct nemesis_fault *slot = slots[0].active ? &slots[1] : &slots[0];
    *slot = fault;
    return nemesis_fault_begin (run, slot);
}

uint64_t nemesis_family_on (struct nemesis *run, int family)
{
    struct nemesis_fault *drawn = &run->drawn[family][0];
    struct script_fault fault = {.kind = SCRIPT_INJECT, .family = (uint32_t) family, .seed = run->random};
    uint64_t began_ms = nemesis_now_ms (), lasts_ms = nemesis_families[family].on (run);
    if (lasts_ms == 0 || drawn->active)
        return lasts_ms;
    if (family == FAMILY_POWER)
        *drawn = nemesis_fault_of (run, (struct script_fault){.kind = SCRIPT_POWER}, 0);
    else if (family == FAMILY_WIPE)
        *drawn = nemesis_fault_of (run, (struct script_fault){.kind = SCRIPT_WIPE}, nemesis_wipe_node ());
    else
        *drawn = (struct nemesis_fault){.fault = fault};
    record_begin (run, drawn, began_ms);
    return lasts_ms;
}

void nemesis_family_off (struct nemesis *run, int family)
{
    nemesis_fault_end (run, &run->drawn[family][0]);
    nemesis_fault_end (run, &run->drawn[family][1]);
    nemesis_families[family].off (run);
}
