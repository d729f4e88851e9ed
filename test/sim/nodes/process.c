/* A node's process, as node/daemon runs it, and the supervisor that judges each exit and starts the node again. */
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/store/folder/store_internal.h"
#include "router/metrics/metrics_server.h"
#include "test/sim/nodes/history.h"
#include "test/sim/rocksdb/model.h"
#include "node/engine/engine_internal.h"

#define ALONE_US (2000 * SIM_MS) /* a copy that has not heard the original for so long may take its place */

struct fleet_node *node_running (void)
{
    return os.process != NULL ? os.process->user : NULL;
}

bool node_is_awake (const struct fleet_node *node)
{
    return node->engine != NULL && !node->process->paused;
}

/* ---- the supervisor */

static void restart (void *argument, uint64_t started_us)
{
    struct fleet_node *node = argument;
    if (node->started_us == started_us && !node->held_down)
        node_start (node);
}

void node_start_later (struct fleet_node *node)
{
    uint64_t most_ms = simulation.chaos && sim_chance (3) ? 4000 : 1000;
    os_at (simulation.now_us + sim_between (20, most_ms) * SIM_MS, restart, node, node->started_us);
}

static void forget_process (struct fleet_node *node)
{
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        free (node->replicas[shard]);
    memset (node->replicas, 0, sizeof node->replicas);
    node->process = NULL;
    node->engine = NULL;
    node->ready = node->stopping = false;
    node->visit = NULL;
    node_start_later (node);
}

static bool has_left (const struct fleet_node *node)
{
    return placement_member_state (history_placement (), node->number) >= STANDING_LEAVING;
}

/* A copy that served while the original was down has moved there, and the original stops when it returns. The operator then
 * keeps the copy's machine. Returns false if the original had no such reason to stop. */
static bool move_to_copy (struct fleet_node *node)
{
    struct fleet_node *copy = &fleet.nodes[0];
    if (copy->number != node->number || copy->retired || node->started_us < copy->first_started_us + ALONE_US)
        return false;
    sim_trace ("node %u: its copy has taken its place", node->number);
    node_kill (copy);
    copy->retired = true;
    node->machine = copy->machine;
    return true;
}

static void exited (struct os_process *process, int status)
{
    struct fleet_node *node = process->user;
    bool disk_failed = fleet_disk (node)->errors > node->errors_known, is_victim = node->number == fleet.victim;
    bool is_expected = status == NODE_EXIT_AGAIN || (status == NODE_EXIT_OK && node->stopping);
    sim_trace ("%s exits with status %d", process->name, status);
    if (node == fleet.nodes ||
        (!is_expected && has_left (node) && (status == NODE_EXIT_OK || status == NODE_EXIT_FOLDER)))
        is_expected = node->retired = true;
    if (status == NODE_EXIT_HALTED || status == NODE_EXIT_RESOURCES)
        is_expected = disk_failed || (is_victim && fleet.log_damaged);
    if (status == NODE_EXIT_FOLDER && is_victim && sim_has (SIM_WIPE)) /* the others know another folder */
        is_expected = true;
    if (status == NODE_EXIT_FOLDER && strstr (node->last_error, "the same identity") != NULL && move_to_copy (node))
        is_expected = true;
    if (status == NODE_EXIT_DAMAGE && is_victim && fleet.log_damaged) {
        is_expected = node->is_lost = true;
        damage_spare_others ();
    }
    if (!is_expected)
        sim_fail ("%s exits with status %d: %s", process->name, status, node->last_error);
    forget_process (node);
    if (status == NODE_EXIT_AGAIN)
        os_at (simulation.now_us + SIM_MS, restart, node, node->started_us);
}

void node_kill (struct fleet_node *node)
{
    struct os_process *process = node->process;
    if (process == NULL)
        return;
    sim_trace ("%s crashes", process->name);
    sim_fault_count (SIM_CRASH);
    forget_process (node);
    os_process_kill (process);
}

void node_power_off (struct fleet_node *node)
{
    sim_trace ("machine %u loses power", node->machine);
    os.machines[node->machine].off = true;
    disk_lose_power (fleet_disk (node));
    node_kill (node);
}

static void *send_signal (void *argument)
{
    struct fleet_node *node = argument;
    if (node->engine != NULL)
        engine_stop (node->engine);
    return NULL;
}

void node_stop (struct fleet_node *node)
{
    if (node->engine == NULL || node->stopping)
        return;
    node->stopping = true;
    os_thread_new (node->process, send_signal, node);
}

static void resume (void *argument, uint64_t until_us)
{
    struct fleet_node *node = argument;
    if (node->paused_until_us == until_us)
        node_pause (node, 0);
}

void node_pause (struct fleet_node *node, uint64_t duration_us)
{
    if (node->process == NULL || (duration_us == 0 && !node->process->paused))
        return;
    sim_trace ("%s %s", node->process->name, duration_us != 0 ? "pauses" : "resumes");
    node->paused_until_us = simulation.now_us + duration_us;
    os_process_pause (node->process, duration_us != 0);
    if (duration_us != 0)
        os_at (node->paused_until_us, resume, node, node->paused_until_us);
}

/* ---- the process */

static void logged (struct os_process *process, const char *line)
{
    struct fleet_node *node = process->user;
    const char *event = strchr (line, ' ') + 1; /* after the time */
    sim_trace ("%s: %s", process->name, event);
    if (node->number != fleet.victim &&
        (strstr (event, "the log rotted") != NULL || strstr (event, "state is damaged") != NULL))
        sim_fail ("%s takes its sound disk for a corrupt one: %s", process->name, event);
    if (strncmp (event, "error", strlen ("error")) == 0)
        snprintf (node->last_error, sizeof node->last_error, "%s", event);
}

static void polls (struct os_process *process)
{
    struct fleet_node *node = process->user;
    void (*visit) (struct fleet_node * node) = node->visit;
    node->visit = NULL;
    if (node->engine != NULL)
        observer_check_forwarding (node);
    if (visit != NULL)
        visit (node);
}

/* Replacing a file takes two syncs. On a slow disk, the event loop would miss its heartbeats meanwhile. It may do so only
 * for a rare step that must be durable before the node says another word. */
static void renames (struct os_process *process, const char *path)
{
    static const char *const rare[] = {"FORMAT", "upgrade",              /* an upgrade */
        "SUSPECT", "mend", "memory", "state", "state-old", "state-gone", /* a repair */
        "sums",                                                          /* a snapshot is installed */
        "keys",                                                          /* a new node key */
        "incarnation"};                                                  /* a suspicion is refuted */
    const struct fleet_node *node = process->user;
    if (node->engine == NULL || os.thread != node->event_loop)
        return;
    for (size_t i = 0; i < sizeof rare / sizeof *rare; i++)
        if (strcmp (strrchr (path, '/') + 1, rare[i]) == 0)
            return;
    sim_fail ("%s stops its event loop to replace %s", process->name, path);
}

/* The configuration file allows no limits as small as these. */
static void lower_limits (struct engine *engine)
{
    struct store_options *store = &engine->core.store->options;
    store->log_memtable_bytes = sim_min (store->log_memtable_bytes, rocksdb_limits.memtable_bytes);
    if (fleet.state_bytes_max != 0)
        engine->upkeep.budget.max_bytes = fleet.state_bytes_max;
}

static enum node_exit run_engine (struct fleet_node *node, const struct node_config *config)
{
    struct engine *engine;
    struct node_error error;
    if (!engine_open (config, &engine, &error)) {
        snprintf (node->last_error, sizeof node->last_error, "%.390s", error.text);
        sim_trace ("%s: %s", os.process->name, node->last_error);
        return error.exit;
    }
    lower_limits (engine);
    node->engine = engine;
    node->event_loop = os.thread;
    node->version_ran = node->version;
    enum node_exit status = engine_run (engine);
    node->engine = NULL;
    engine_close (&engine);
    return status;
}

static void *run (void *argument)
{
    struct fleet_node *node = argument;
    struct node_config config;
    struct node_config_error error;
    if (node_config_load (FLEET_CONFIG "/node.conf", &config, &error) != STATUS_OK)
        sim_fail ("%s: %s", os.process->name, error.text);
    config.limits = fleet.limits;
    config.newest_version = node->version;
    node_config_defaults (&config);
    event_log_setup (config.log_level, config.node);
    enum node_exit status = run_engine (node, &config);
    for (int fd = 0; fd < OS_DESCRIPTORS; fd++)
        if (os.process->descriptors[fd] != NULL)
            sim_fail ("%s ends, and has not closed descriptor %d", os.process->name, fd);
    if (os.process->blocks > 0)
        sim_fail ("%s ends, and has not freed %zu blocks of memory", os.process->name, os.process->blocks);
    exited (os.process, status);
    os_process_kill (os.process);
    return NULL;
}

void node_start (struct fleet_node *node)
{
    char name[32];
    if (node->process != NULL || node->retired || node->is_lost)
        return;
    snprintf (name, sizeof name, "%snode %u", node == fleet.nodes ? "copy of " : "", node->number);
    sim_trace ("%s starts", name);
    os.machines[node->machine].off = false;
    node->errors_known = fleet_disk (node)->errors;
    node->started_us = simulation.now_us;
    if (node->first_started_us == 0)
        node->first_started_us = node->started_us;
    node->last_error[0] = '\0';
    struct os_process *process = node->process = os_process_new (node->machine, name);
    process->owns_heap = true;
    process->user = node;
    process->on_exit = exited;
    process->on_poll = polls;
    process->on_log = logged;
    process->on_rename = renames;
    os_thread_new (process, run, node);
}

/* ---- in place of the HTTP server */

SIMULATED (struct metrics_server *, metrics_server_new, const struct metrics_server_config *config UNUSED)
{
    return (struct metrics_server *) node_running ();
}

SIMULATED (bool, metrics_server_listen, struct metrics_server *server UNUSED, const struct sockaddr_in *address UNUSED)
{
    return true;
}

SIMULATED (
    void, metrics_server_publish, struct metrics_server *server, const struct metrics_page *page UNUSED, bool ready)
{
    ((struct fleet_node *) server)->ready = ready;
}
