/* One run of a scenario: the cluster, the setup, the load and the command under faults, recovery, and the checks.
 */
#include <arpa/inet.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/chaos/runner/runner.h"

#define AFTER_LAST_FAULT_MS 1000
#define UNDER_WAY_NS UINT64_C (500000000) /* nemesis_recover has let the healthy cluster run for so long */
#define AUDIT_MS 600000
#define PORT_BLOCKS 108

/* ---- what the machine must offer */

static bool needs_namespaces (uint32_t families)
{
    return (families & (1U << FAMILY_JOIN | 1U << FAMILY_READDRESS)) != 0;
}

static void configure (struct nemesis *run, const struct runner_options *options, const struct script *script)
{
    uint32_t families = script->random_families;
    for (uint32_t i = 0; i < script->steps_count; i++)
        families |= 1U << script_fault_family (&script->steps[i].fault);
    run->options = (struct nemesis_options){.nodes = script->nodes,
        .seconds = script->random_families != 0 ? (uint32_t) (script->duration_ms / 1000) : 86400,
        .clients = script->clients,
        .shards = script->shards,
        .replication = script->replicas,
        .groups = script->groups,
        .pace = script->pace,
        .pinned = script->pinned,
        .scenario = true,
        .node_options = script->node_options,
        .seed = script->seed,
        .resizes = options->driver != NULL ||
                   script_count_faults (script, SCRIPT_ADD) + script_count_faults (script, SCRIPT_REMOVE) > 0,
        .families = families & ~(1U << FAMILY_COUNT),
        .network = script->network == SCRIPT_NETWORK_NAMESPACES ? NETWORK_NETNS : NETWORK_PROXY,
        .workloads = script->workloads[0] != '\0' ? script->workloads : NEMESIS_WORKLOADS};
    if (script->network == SCRIPT_NETWORK_DEFAULT && needs_namespaces (families))
        run->options.network = NETWORK_NETNS;
    memcpy (run->options.bin, options->bin, sizeof run->options.bin);
    for (uint32_t i = 0; i < script->steps_count; i++)
        run->options.failpoints = run->options.failpoints || script_is_joint (&script->steps[i].fault.target);
    run->random = script->seed;
    nemesis_probe (run);
}

static uint32_t first_line_of (const struct script *script, uint32_t family)
{
    for (uint32_t i = 0; i < script->steps_count; i++)
        if (script_fault_family (&script->steps[i].fault) == family)
            return script->steps[i].line;
    return script->random_line;
}

static bool find_build (
    const struct runner_options *options, const char *build, uint32_t line, char program[NEMESIS_PATH])
{
    if (runner_upgrade_find (options, build, program))
        return true;
    runner_complain (options->file, line, "there is no maitred in %s", build[0] != '\0' ? build : options->bin);
    return false;
}

static bool check_build (
    const struct runner_options *options, const struct script *script, const char *build, uint32_t line)
{
    char program[NEMESIS_PATH], said[NEMESIS_PATH + 256];
    if (!find_build (options, build, line, program))
        return false;
    if (script->node_options[0] == '\0' || runner_upgrade_probe (program, script->node_options, said, sizeof said))
        return true;
    runner_complain (options->file, script->node_options_line, "%s does not take the node options: %s",
        build[0] != '\0' ? build : "this build", said);
    return false;
}

static bool has_builds (const struct runner_options *options, const struct script *script)
{
    for (uint32_t i = 0; i < script->steps_count; i++) {
        const struct script_step *step = &script->steps[i];
        if (step->fault.kind == SCRIPT_UPGRADE && !check_build (options, script, step->fault.build, step->line))
            return false;
    }
    return check_build (options, script, script->build, script->build_line);
}

bool runner_is_possible (const struct runner_options *options, const struct script *script)
{
    static struct nemesis run;
    bool possible = has_builds (options, script);
    configure (&run, options, script);
    if (run.options.network == NETWORK_NETNS)
        run.options.network = NETWORK_AUTO; /* so that the nemesis looks whether it may make namespaces */
    if (script->network == SCRIPT_NETWORK_NAMESPACES && !nemesis_may_make_spaces (&run)) {
        runner_complain (options->file, script->network_line,
            "network namespaces need root and /dev/net/tun; run it with sudo, or remove this line");
        return false;
    }
    for (uint32_t family = 0; family < FAMILY_COUNT; family++) {
        const char *why = (run.options.families >> family & 1) != 0 ? nemesis_families[family].unable (&run) : NULL;
        if (why != NULL && needs_namespaces (1U << family) && !nemesis_may_make_spaces (&run))
            why = "it needs network namespaces, and those need root";
        if (why != NULL)
            runner_complain (options->file, first_line_of (script, family), "the fault '%s' is not possible here: %s",
                script_family_names[family], why);
        possible = possible && why == NULL;
    }
    return possible;
}

/* ---- ports */

static int bind_port (uint32_t port, bool reuse)
{
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons ((uint16_t) port), .sin_addr.s_addr = htonl (INADDR_LOOPBACK)};
    int fd = socket (AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), on = reuse ? 1 : 0;
    if (fd < 0)
        return -1;
    setsockopt (fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind (fd, (struct sockaddr *) &address, sizeof address) == 0)
        return fd;
    close (fd);
    return -1;
}

/* The base port, which no node uses, stays bound until this process ends, so that other runs avoid the block even while
 * its nodes are down. Returns a port of the block that is in use, or 0. */
static uint32_t claim_block (struct nemesis_options *options, uint32_t base)
{
    int claim = bind_port (base, false);
    if (claim < 0)
        return base;
    for (uint32_t k = 1; k < 4 * (options->resizes ? PROXY_ENDS : options->nodes + 1); k++) {
        uint32_t port = base + k % 4 * 100 + k / 4;
        int fd = bind_port (port, true);
        if (fd < 0) {
            close (claim);
            return port;
        }
        close (fd);
    }
    options->port = base;
    return 0;
}

/* Unless one is given, the blocks lie between those of the test scripts, and below the ports of outgoing connections. */
static bool claim_ports (struct nemesis_options *options, uint32_t given)
{
    if (given != 0) {
        uint32_t used = claim_block (options, given);
        if (used != 0)
            nemesis_say ("error: port %u is in use; give another --port, or leave it out", used);
        return used == 0;
    }
    for (uint32_t i = 0; i < PORT_BLOCKS; i++) {
        uint32_t block = ((uint32_t) getpid () + i) % PORT_BLOCKS;
        if (claim_block (options, 10000 + block / 4 * 800 + 50 + block % 4 * 10) == 0)
            return true;
    }
    nemesis_say ("error: no block of free ports was found between 10000 and 32000");
    return false;
}

/* ---- the commands' surroundings */

/* Nothing that the caller's environment says about another cluster may reach the commands. */
static bool set_environment (const struct nemesis_options *options)
{
    static const char *const others[] = {"MAITRE_CLUSTER", "MAITRE_CLUSTER_KEY", "MAITRE_ENDPOINTS", "MAITRE_TOKEN",
        "MAITRE_KNOWN_NODES", "MAITRE_PROVIDER", "MAITRE_URL", "MAITRE_GATEWAY_KEY", "MAITRE_TRACE_FILE"};
    char *path = NULL;
    const char *before = getenv ("PATH");
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        unsetenv (others[i]);
    if (asprintf (&path, "%s:%s", options->bin, before != NULL ? before : "/usr/bin:/bin") < 0)
        return false;
    bool set = setenv ("PATH", path, 1) == 0 && setenv ("MAITRE_CHAOS_DIR", options->dir, 1) == 0 &&
               setenv ("MAITRE_TRACE_STARTS", "1", 1) == 0;
    free (path);
    return set;
}

/* False: a setup command failed. The failure of a check is a finding. */
static bool run_commands (struct runner *runner, enum script_command_kind kind)
{
    for (uint32_t i = 0; i < runner->script->commands_count; i++) {
        struct runner_command *command = &runner->commands[i];
        char failure[RUNNER_DETAIL_SIZE];
        if (command->line->kind != kind)
            continue;
        if (!runner_command_start (runner, command))
            return false;
        bool ended = runner_command_wait (runner, command, RUNNER_OPEN_ENDED_MS);
        if (kind != SCRIPT_SETUP || (ended && command->progress->failures == 0))
            continue;
        runner_command_failure (command, failure, sizeof failure);
        runner_complain (runner->options->file, command->line->line, "the setup command %s", failure);
        return false;
    }
    return true;
}

/* ---- the time with faults */

static void count_line (char *line, void *user)
{
    struct runner *runner = user;
    struct json_line json;
    struct trace_call call;
    if (runner->main == NULL)
        tally_add_history (&runner->tally, line);
    else if (json_read (bytes_text (line), &json) == NULL && trace_parse (&json, &call) && call.ended)
        tally_add_call (&runner->tally, &call);
}

static void count_writes (struct runner *runner)
{
    nemesis_tail (
        runner->main != NULL ? runner->calls : runner->nemesis.history, &runner->tally_offset, count_line, runner);
}

static void sample_gossip (struct runner *runner)
{
    struct nemesis *run = &runner->nemesis;
    uint32_t running = 0;
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        running |= run->nodes[node].state == NODE_RUNNING ? 1U << node : 0;
    opinions_sample (&run->opinions, runner->script, running, nemesis_now_ms () - run->zero_ms);
}

static bool tick (void *user)
{
    struct runner *runner = user;
    const struct script *script = runner->script;
    bool runs_once = runner->main != NULL && runner->main->line->kind == SCRIPT_RUN;
    sample_gossip (runner);
    if (runner->main != NULL && runner_command_done (runner->main)) {
        runner->end_reason = "the command ended";
        return false;
    }
    if (nemesis_now_ms () >= runner->nemesis.zero_ms + runner->limit_ms) {
        runner->end_reason = script->duration_ms != 0 ? "the duration was over" : "the time limit was reached";
        if (runs_once && script->duration_ms == 0)
            runner->main->timed_out = true;
        return false;
    }
    count_writes (runner);
    uint64_t last_ms = runner_steps_advance (runner);
    if (runner->options->driver != NULL)
        return runner->options->driver->tick (runner);
    return script->duration_ms != 0 || runs_once || last_ms == 0 || nemesis_now_ms () < last_ms + AFTER_LAST_FAULT_MS;
}

static uint64_t time_limit_ms (const struct script *script)
{
    if (script->duration_ms != 0)
        return script->duration_ms;
    uint64_t limit_ms = RUNNER_OPEN_ENDED_MS;
    for (uint32_t i = 0; i < script->steps_count; i++)
        limit_ms += script->steps[i].delay_ms + script->steps[i].duration_ms;
    return limit_ms;
}

static bool inject_faults (struct runner *runner)
{
    struct nemesis *run = &runner->nemesis;
    runner_joint_open (runner);
    if (runner->main == NULL &&
        (script_expects (runner->script, SCRIPT_LATENCY) || script_expects (runner->script, SCRIPT_CALLS_FAIL)))
        runner->tally.timings = &runner->timings; /* a command's calls are added by recount_calls */
    run->begin_ms = nemesis_now_ms ();
    nemesis_schedule_start (run);
    runner->tally.from_ns = run->zero_ms * 1000000;
    runner->limit_ms = time_limit_ms (runner->script);
    runner->end_reason = "the run ended";
    memset (run->opinions.passed, 0, sizeof run->opinions.passed);
    run->tick = tick;
    run->tick_user = runner;
    if (runner->main != NULL && !runner_command_start (runner, runner->main))
        return false;
    if (runner->script->random_families != 0)
        nemesis_random_faults (run);
    while (nemesis_tick (run))
        nemesis_sleep_ms (RUNNER_TICK_MS);
    if (runner->options->driver != NULL)
        runner->options->driver->finish (runner);
    runner_steps_finish (runner);
    runner->end_ns = nemesis_now_ns ();
    return runner_steps_save (runner) && run->over;
}

/* ---- afterwards */

/* Counts the command's calls again, now with those that never ended because their process did. A call that is still under
 * way has only waited so far. */
static void recount_calls (struct runner *runner, uint64_t healthy_ns)
{
    const struct nemesis *run = &runner->nemesis;
    struct tally *tally = &runner->tally;
    struct trace trace = {0};
    uint64_t now_ns = nemesis_now_ns ();
    *tally = (struct tally){.from_ns = tally->from_ns,
        .timings = &runner->timings,
        .faults_from_ns = run->faults_from_ms * 1000000,
        .faults_to_ns = run->faults_to_ms * 1000000};
    bool read = trace_load (&trace, runner->calls);
    for (size_t i = 0; read && i < trace.count; i++) {
        struct trace_call call = trace.calls[i];
        if (!call.ended && call.begin_ns >= healthy_ns)
            continue;
        if (!call.ended && call.pid > 0 && call.pid <= INT32_MAX && kill ((pid_t) call.pid, 0) == 0)
            call = (struct trace_call){.begin_ns = call.begin_ns, .end_ns = now_ns, .ended = true, .waits = call.waits};
        tally_add_call (tally, &call);
    }
    if (read)
        tally_count_replays (tally, &trace);
    tally_finish (tally, runner_command_done (runner->main) ? runner->main->progress->last_ns : now_ns);
    trace_close (&trace);
}

/* The calls that SIGTERM interrupts have not failed, so they are counted before it. */
static void finish_command (struct runner *runner)
{
    uint64_t healthy_ns = nemesis_now_ns () - UNDER_WAY_NS;
    bool interrupts = runner->main->line->kind == SCRIPT_RUN && !runner_command_done (runner->main);
    if (interrupts)
        recount_calls (runner, healthy_ns);
    runner_command_finish (runner, runner->main);
    if (!interrupts)
        recount_calls (runner, healthy_ns);
}

static void audit (struct runner *runner)
{
    struct nemesis *run = &runner->nemesis;
    struct runner_audit *totals = &runner->audit;
    char program[NEMESIS_PATH], out[NEMESIS_PATH], log[NEMESIS_PATH], gateway[NEMESIS_PATH], since[24], answer[512];
    snprintf (since, sizeof since, "%llu", (unsigned long long) runner->tally.from_ns);
    const char *const argv[] = {program, runner->calls, since, runner->script->gateway ? gateway : NULL, NULL};
    struct child_setup setup = {
        .argv = argv, .space = run->client_space, .more = nemesis_client_environment (run), .out = out, .err = log};
    if (!nemesis_path (program, run->options.bin, "test/chaos/chaos_audit") ||
        !nemesis_path (gateway, run->options.dir, RUNNER_GATEWAY_CALLS) ||
        !nemesis_path (out, run->options.dir, "audit.json") || !nemesis_path (log, run->options.dir, "audit.log"))
        return;
    totals->complete = nemesis_program (&setup, AUDIT_MS) == 0;
    if (!nemesis_read_file (out, answer, sizeof answer))
        answer[0] = '\0';
    totals->kept = nemesis_json_number (answer, "kept");
    totals->lost = nemesis_json_number (answer, "lost");
    totals->unchecked = nemesis_json_number (answer, "unchecked");
    totals->retried = nemesis_json_number (answer, "retried");
    totals->unknown = nemesis_json_number (answer, "unknown");
    totals->unknown_applied = nemesis_json_number (answer, "unknown_applied");
    totals->first_lost_ns = nemesis_json_number (answer, "first_lost");
    totals->compared = nemesis_json_number (answer, "compared");
    totals->uncompared = nemesis_json_number (answer, "uncompared");
    totals->duplicates = nemesis_json_number (answer, "duplicates");
    totals->first_duplicate_ns = nemesis_json_number (answer, "first_duplicate");
}

static void check (struct runner *runner)
{
    struct nemesis *run = &runner->nemesis;
    bool ready = nemesis_recover (run);
    runner_services_await (runner);
    if (runner->main != NULL)
        finish_command (runner);
    bool complete = nemesis_load_finish (run, ready, &runner->verdict);
    if (runner->main == NULL)
        count_writes (runner);
    if (ready && runner->main != NULL)
        audit (runner); /* before the checks, whose calls through the gateway are not the command's */
    if (ready)
        run_commands (runner, SCRIPT_CHECK);
    runner_services_close (runner);
    nemesis_judge (run, complete, &runner->verdict);
}

static bool open_run (struct runner *runner, const char *folder)
{
    struct nemesis *run = &runner->nemesis;
    char path[NEMESIS_PATH];
    runner->user_mask = umask (077);
    configure (run, runner->options, runner->script);
    snprintf (run->options.dir, sizeof run->options.dir, "%s", folder);
    run->begin_ms = nemesis_now_ms ();
    for (uint32_t i = 0; i < runner->script->commands_count; i++) {
        runner->commands[i].line = &runner->script->commands[i];
        if (runner->commands[i].line == script_main_command (runner->script))
            runner->main = &runner->commands[i];
    }
    return set_environment (&run->options) && claim_ports (&run->options, (uint32_t) runner->options->port) &&
           find_build (runner->options, runner->script->build, runner->script->build_line, run->options.program) &&
           nemesis_path (runner->calls, folder, "calls.jsonl") &&
           (runner->main == NULL || nemesis_write_file (runner->calls, "")) &&
           nemesis_path (path, folder, "nemesis.jsonl") && (run->journal = fopen (path, "we")) != NULL;
}

struct runner_outcome runner_run (const struct runner_options *options, const struct script *script, const char *folder)
{
    static struct runner runner;
    struct nemesis *run = &runner.nemesis;
    struct runner_outcome outcome = {.code = NEMESIS_FAILED};
    runner.options = options;
    runner.script = script;
    if (!open_run (&runner, folder))
        return outcome;
    bool prepared = nemesis_up (run) && nemesis_client_environment (run) != NULL && runner_services_open (&runner) &&
                    run_commands (&runner, SCRIPT_SETUP) && runner_steps_open (&runner);
    if (prepared && nemesis_load_start (run) && inject_faults (&runner)) {
        check (&runner);
        runner_find (&runner);
        outcome = runner_result (&runner);
    }
    for (uint32_t i = 0; i < script->commands_count; i++)
        runner_command_close (&runner.commands[i]);
    runner_services_close (&runner);
    nemesis_close (run);
    free (runner.steps);
    timings_close (&runner.timings);
    return outcome;
}
