/* The user's commands. Each has a keeper process, which adopts the command's orphans and kills all its descendants when
 * the run ends or dies. A parent-death signal alone would reach only the shell.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "client/chaos/runner/runner.h"

#define FINISH_MS 60000
#define RETRY_AFTER_FAILURE_MS 20 /* so that a command that cannot start does not flood its log */

static bool is_own_child (const char *pid)
{
    char path[NEMESIS_PATH], text[1024];
    snprintf (path, sizeof path, "/proc/%s/stat", pid);
    const char *name_end = nemesis_read_file (path, text, sizeof text) ? strrchr (text, ')') : NULL;
    return name_end != NULL && strlen (name_end) > 4 && strtol (name_end + 4, NULL, 10) == getpid ();
}

/* The children of a killed child become the keeper's, so this goes on until none is left. */
static void kill_descendants (void)
{
    do {
        DIR *processes = opendir ("/proc");
        for (const struct dirent *entry; processes != NULL && (entry = readdir (processes)) != NULL;) {
            pid_t pid = (pid_t) strtol (entry->d_name, NULL, 10);
            if (pid > 0 && is_own_child (entry->d_name))
                kill (pid, SIGKILL);
        }
        if (processes != NULL)
            closedir (processes);
        while (waitpid (-1, NULL, WNOHANG) > 0)
            continue;
        nemesis_sleep_ms (1);
    } while (waitpid (-1, NULL, WNOHANG) >= 0);
}

static void count_run (const struct runner_command *command, int code)
{
    struct runner_progress *progress = command->progress;
    struct stat log;
    if (code != 0 && progress->failures == 0) {
        progress->first_code = code;
        progress->first_ns = nemesis_now_ns ();
        progress->first_log_end = stat (command->log, &log) == 0 ? (uint64_t) log.st_size : 0;
    }
    progress->failures += code != 0 ? 1 : 0;
    progress->last_ns = nemesis_now_ns ();
    progress->runs++;
    if (code != 0 && command->line->kind == SCRIPT_REPEAT)
        nemesis_sleep_ms (RETRY_AFTER_FAILURE_MS);
}

/* Reaps every child that has ended. Returns the shell's exit status if it was among them, otherwise -1. */
static int reap (pid_t shell)
{
    int code = -1, status = 0;
    for (pid_t pid; (pid = waitpid (-1, &status, WNOHANG)) > 0;)
        if (pid == shell)
            code = WIFEXITED (status) ? WEXITSTATUS (status) : 128 + WTERMSIG (status);
    return code;
}

/* SIGTERM ends the keeper, and SIGUSR1 makes it send SIGTERM to the command. SIGCHLD only wakes it. */
static void keep (const struct runner_command *command, const struct child_setup *setup, const sigset_t *signals)
{
    bool terminated = false;
    pid_t shell = 0;
    uint32_t kills = 0;
    for (int number = 0; number != SIGTERM; number = sigwaitinfo (signals, NULL)) {
        if (number == SIGUSR1 && shell != 0)
            terminated = kill (-shell, SIGTERM) == 0;
        if (kills != command->progress->kills) {
            kills = command->progress->kills;
            if (shell != 0)
                kill (-shell, SIGKILL);
            kill_descendants ();
            shell = 0;
        }
        int code = reap (shell);
        if (code >= 0) {
            shell = 0;
            command->progress->stopped = terminated && code == 128 + SIGTERM;
            count_run (command, command->progress->stopped ? 0 : code);
            command->progress->done = command->line->kind != SCRIPT_REPEAT || command->progress->finish;
        }
        if (shell == 0 && !command->progress->done && command->progress->holds == 0 &&
            (shell = nemesis_spawn (setup)) == 0) {
            count_run (command, 127);
            command->progress->done = true;
        }
    }
    kill_descendants ();
}

static void become_keeper (struct runner *runner, const struct runner_command *command, pid_t parent)
{
    sigset_t signals;
    sigemptyset (&signals);
    sigaddset (&signals, SIGTERM);
    sigaddset (&signals, SIGUSR1);
    sigaddset (&signals, SIGCHLD);
    sigprocmask (SIG_BLOCK, &signals, NULL);
    setsid ();
    prctl (PR_SET_NAME, "chaos_keeper");
    if (prctl (PR_SET_CHILD_SUBREAPER, 1) != 0 || prctl (PR_SET_PDEATHSIG, SIGTERM) != 0 || getppid () != parent)
        _exit (1);
    if (command->line->kind != SCRIPT_CHECK && command->line->kind != SCRIPT_STEP) {
        setenv ("MAITRE_TRACE_FILE", runner->calls, 1);
        if (runner->script->gateway)
            setenv ("MAITRE_URL", runner->recorder_url, 1);
    }
    umask (runner->user_mask);
    const char *const argv[] = {"/bin/sh", "-c", command->line->text, NULL};
    struct child_setup setup = {.argv = argv,
        .space = runner->nemesis.client_space,
        .more = nemesis_client_environment (&runner->nemesis),
        .out = command->log,
        .err = command->log};
    keep (command, &setup, &signals);
    _exit (0);
}

bool runner_command_start (struct runner *runner, struct runner_command *command)
{
    static const char *const logs[] = {[SCRIPT_SETUP] = "setup.log",
        [SCRIPT_RUN] = "command.log",
        [SCRIPT_REPEAT] = "command.log",
        [SCRIPT_CHECK] = "check.log",
        [SCRIPT_STEP] = "steps.log"};
    struct stat log;
    if (!nemesis_path (command->log, runner->nemesis.options.dir, logs[command->line->kind]))
        return false;
    command->log_start = stat (command->log, &log) == 0 ? (uint64_t) log.st_size : 0;
    void *shared = mmap (NULL, sizeof *command->progress, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    pid_t parent = getpid (), keeper = shared != MAP_FAILED ? fork () : -1;
    if (keeper < 0) {
        nemesis_say ("error: the command on line %u cannot be started: %s", command->line->line, strerror (errno));
        return false;
    }
    command->progress = shared;
    command->keeper = keeper;
    if (keeper == 0)
        become_keeper (runner, command, parent);
    return true;
}

bool runner_command_done (const struct runner_command *command)
{
    return command->progress->done;
}

void runner_command_kill (struct runner_command *command)
{
    command->progress->holds++;
    command->progress->kills++;
    kill (command->keeper, SIGCHLD);
}

void runner_command_restart (struct runner_command *command)
{
    command->progress->holds--;
    kill (command->keeper, SIGCHLD);
}

bool runner_command_wait (struct runner *runner, struct runner_command *command, uint64_t timeout_ms)
{
    for (uint64_t end_ms = nemesis_now_ms () + timeout_ms; !runner_command_done (command);) {
        if (nemesis_now_ms () >= end_ms) {
            command->timed_out = true;
            runner_command_close (command);
            return false;
        }
        nemesis_nodes_watch (&runner->nemesis);
        nemesis_sleep_ms (RUNNER_TICK_MS);
    }
    return true;
}

void runner_command_finish (struct runner *runner, struct runner_command *command)
{
    command->progress->finish = true;
    if (command->line->kind == SCRIPT_RUN && !runner_command_done (command)) {
        command->terminated = true;
        kill (command->keeper, SIGUSR1);
    }
    runner_command_wait (runner, command, FINISH_MS);
}

void runner_command_close (struct runner_command *command)
{
    if (command->keeper == 0)
        return;
    kill (command->keeper, SIGTERM);
    nemesis_wait (command->keeper, FINISH_MS);
    command->keeper = 0;
}

void runner_command_reset (struct runner_command *command)
{
    runner_command_close (command);
    if (command->progress != NULL)
        munmap (command->progress, sizeof *command->progress);
    *command = (struct runner_command){0};
}

/* The last line before the first failure, without anything that a terminal would interpret. */
static void last_output (const struct runner_command *command, char *out, size_t size)
{
    char tail[400];
    uint64_t end = command->progress->first_log_end, start = command->log_start;
    if (end > start + sizeof tail - 1)
        start = end - (sizeof tail - 1);
    int fd = end > start ? open (command->log, O_RDONLY | O_CLOEXEC) : -1;
    ssize_t len = fd >= 0 ? pread (fd, tail, end - start, (off_t) start) : 0;
    if (fd >= 0)
        close (fd);
    while (len > 0 && (unsigned char) tail[len - 1] <= ' ')
        len--;
    ssize_t first = len;
    for (; first > 0 && tail[first - 1] != '\n'; first--) {
        unsigned char byte = (unsigned char) tail[first - 1];
        bool c1_control = first > 1 && (unsigned char) tail[first - 2] == 0xc2 && byte < 0xa0;
        if (byte < ' ' || byte == 0x7f || c1_control)
            tail[first - 1] = ' ';
    }
    while (first < len && tail[first] == ' ')
        first++;
    snprintf (out, size, "%.*s", len > 0 ? (int) (len - first) : 0, len > 0 ? tail + first : "");
}

void runner_command_failure (const struct runner_command *command, char *out, size_t size)
{
    char output[400], how[96];
    int code = command->progress->first_code;
    if (command->progress->failures == 0)
        snprintf (how, sizeof how, "did not end in time, and was killed");
    else if (code > 128 && code < 128 + SIGRTMIN)
        snprintf (how, sizeof how, "ended with status %d (%s)", code, strsignal (code - 128));
    else
        snprintf (how, sizeof how, "exited with status %d", code);
    last_output (command, output, sizeof output);
    const char *log = strrchr (command->log, '/') + 1;
    if (output[0] == '\0')
        snprintf (out, size, "%s; its output is in %.16s", how, log);
    else
        snprintf (out, size, "%s; the last line in %.16s was then: %s", how, log, output);
}
