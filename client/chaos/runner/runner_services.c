/* The scenario's gateway, with the recorder in front of it, and its worker.
 */
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "client/chaos/proxy/recorder.h"
#include "client/chaos/runner/runner.h"
#include "schemas/safeguard/safeguard.h"

#define GATEWAY_PORT 100 /* above the base port */
#define RECORDER_PORT 200

static const char *name_of (const struct runner *runner, const struct runner_service *service)
{
    return service == &runner->gateway ? "gateway" : "worker";
}

static bool file_of (
    const struct runner *runner, const struct runner_service *service, const char *extension, char path[NEMESIS_PATH])
{
    char name[32];
    snprintf (name, sizeof name, "%s.%s", name_of (runner, service), extension);
    return nemesis_path (path, runner->nemesis.cluster, name);
}

static bool make_key (struct runner *runner, const struct runner_service *service)
{
    struct nemesis *run = &runner->nemesis;
    char program[NEMESIS_PATH], key[NEMESIS_PATH], log[NEMESIS_PATH], answer[4096];
    const char *const for_gateway[] = {
        program, "auth", "api-key", "create", "gateway", "", "--scope", "gateway", "--json", NULL};
    const char *const for_worker[] = {program, "auth", "api-key", "create", "worker", "operator", "--json", NULL};
    struct child_setup setup = {.argv = service == &runner->gateway ? for_gateway : for_worker,
        .space = run->client_space,
        .more = nemesis_client_environment (run),
        .out = key,
        .err = log};
    if (!nemesis_path (program, run->options.bin, "maitre") || !file_of (runner, service, "key", key) ||
        !file_of (runner, service, "log", log))
        return false;
    bool answered = nemesis_program (&setup, NEMESIS_READY_MS) == 0 && nemesis_read_file (key, answer, sizeof answer);
    char *token = answered ? strstr (answer, "v4.public.") : NULL;
    if (token == NULL) {
        nemesis_say ("error: the %s got no API key: see %s", name_of (runner, service), log);
        return false;
    }
    token[strcspn (token, "\"")] = '\0';
    return nemesis_write_file (key, token);
}

static void start (struct runner *runner, struct runner_service *service)
{
    struct nemesis *run = &runner->nemesis;
    char key[NEMESIS_PATH], log[NEMESIS_PATH], pid_file[NEMESIS_PATH], command[SCRIPT_LINE_SIZE];
    if (!file_of (runner, service, "key", key) || !file_of (runner, service, "log", log) ||
        !file_of (runner, service, "pid", pid_file))
        return;
    if (service == &runner->gateway)
        snprintf (command, sizeof command,
            "export MAITRE_TRACE_FILE=\"$MAITRE_CHAOS_DIR/" RUNNER_GATEWAY_CALLS "\"; "
            "exec maitre-gateway \"$@\" --listen 127.0.0.1:%u",
            run->options.port + GATEWAY_PORT);
    else
        snprintf (command, sizeof command, "exec maitre-worker \"$@\" %s", runner->script->worker_options);
    const char *const argv[] = {"/bin/sh", "-c", command, "sh", "--key-file", key, "--pid-file", pid_file, NULL};
    struct child_setup setup = {
        .argv = argv, .space = run->client_space, .more = nemesis_client_environment (run), .out = log, .err = log};
    unlink (pid_file);
    *service = (struct runner_service){.pid = nemesis_spawn (&setup), .wanted = true};
}

static bool start_recorder (struct runner *runner)
{
    struct nemesis *run = &runner->nemesis;
    char url[sizeof runner->recorder_url];
    nemesis_enter (run->client_space);
    int listener = proxy_listen_tcp (run->options.port + RECORDER_PORT, 0);
    pid_t parent = getpid (), pid = listener >= 0 ? fork () : -1;
    if (pid == 0) {
        safeguard_raise_descriptors ();
        if (prctl (PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid () == parent)
            recorder_run (listener, run->options.port + GATEWAY_PORT, runner->calls);
        _exit (1);
    }
    if (pid < 0)
        nemesis_say ("error: the recorder of HTTP requests cannot be started: %s", strerror (errno));
    nemesis_enter (-1);
    if (listener >= 0)
        close (listener);
    runner->recorder = pid > 0 ? pid : 0;
    snprintf (runner->recorder_url, sizeof url, "http://127.0.0.1:%u", run->options.port + RECORDER_PORT);
    snprintf (url, sizeof url, "http://127.0.0.1:%u", run->options.port + GATEWAY_PORT);
    return pid > 0 && setenv ("MAITRE_URL", url, 1) == 0;
}

static bool is_hit (const struct runner *runner, const struct runner_service *service, enum script_fault_kind kind)
{
    enum script_target_kind target = service == &runner->gateway ? SCRIPT_GATEWAY : SCRIPT_WORKER;
    for (const struct nemesis_fault *fault = runner->nemesis.faults; fault != NULL; fault = fault->next)
        if (fault->fault.kind == kind && fault->fault.target.kind == target)
            return true;
    return false;
}

static void settle (struct runner *runner, struct runner_service *service)
{
    const char *name = name_of (runner, service);
    int code = service->pid != 0 ? nemesis_wait (service->pid, 0) : -1;
    if (code >= 0) {
        service->pid = 0;
        service->wanted = service->stopping && (code == 0 || code == 128 + SIGTERM);
        if (!service->wanted)
            nemesis_broken (&runner->nemesis, "the %s ended by itself, exit %d: see cluster/%s.log", name, code, name);
    }
    bool stopped = is_hit (runner, service, SCRIPT_STOP), paused = is_hit (runner, service, SCRIPT_PAUSE);
    if (is_hit (runner, service, SCRIPT_KILL))
        nemesis_end (&service->pid);
    else if (service->pid == 0 && service->wanted && !stopped)
        start (runner, service);
    if (service->pid == 0)
        return;
    if (stopped && !service->stopping)
        service->stopping = kill (service->pid, SIGTERM) == 0;
    if (paused != service->paused)
        kill (service->pid, paused ? SIGSTOP : SIGCONT);
    service->paused = paused;
}

void runner_services_settle (struct runner *runner)
{
    settle (runner, &runner->gateway);
    settle (runner, &runner->worker);
    if (runner->recorder != 0 && nemesis_wait (runner->recorder, 0) >= 0) {
        runner->recorder = 0;
        nemesis_broken (
            &runner->nemesis, "the recorder of HTTP requests ran out of disk space, threads or descriptors");
    }
}

static bool is_ready (const struct runner *runner, const struct runner_service *service)
{
    char pid_file[NEMESIS_PATH];
    return !service->wanted || (service->pid != 0 && !service->stopping && !service->paused &&
                                   file_of (runner, service, "pid", pid_file) && access (pid_file, F_OK) == 0);
}

bool runner_services_ready (const struct runner *runner)
{
    return is_ready (runner, &runner->gateway) && is_ready (runner, &runner->worker);
}

void runner_services_await (struct runner *runner)
{
    for (uint64_t end_ms = nemesis_now_ms () + NEMESIS_READY_MS; nemesis_now_ms () < end_ms;) {
        runner_services_settle (runner);
        if (runner_services_ready (runner))
            return;
        nemesis_sleep_ms (RUNNER_TICK_MS);
    }
    const char *name = is_ready (runner, &runner->gateway) ? "worker" : "gateway";
    nemesis_broken (&runner->nemesis, "the %s did not start in time: see cluster/%s.log", name, name);
}

bool runner_services_open (struct runner *runner)
{
    const struct script *script = runner->script;
    if ((script->gateway && (!make_key (runner, &runner->gateway) || !start_recorder (runner))) ||
        (script->worker && !make_key (runner, &runner->worker)))
        return false;
    runner->gateway.wanted = script->gateway;
    runner->worker.wanted = script->worker;
    runner_services_await (runner);
    return runner->nemesis.broken == 0;
}

void runner_services_close (struct runner *runner)
{
    runner->gateway.wanted = runner->worker.wanted = false;
    runner_services_settle (runner);
    nemesis_end (&runner->gateway.pid);
    nemesis_end (&runner->worker.pid);
    nemesis_end (&runner->recorder);
}
