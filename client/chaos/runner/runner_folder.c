/* Gives a run its own process and folder, and cleans up after it.
 */
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "client/chaos/runner/runner.h"

#define ORPHANS_MS 20000

static bool save_scenario (const struct runner_options *options, const char *folder)
{
    char path[NEMESIS_PATH];
    return nemesis_path (path, folder, "scenario.chaos") && nemesis_write_file (path, options->text);
}

/* The run's process has no signal handlers: whatever ends it, its children die with it. */
static void become_run (pid_t parent, const char *folder, bool quiet)
{
    char path[NEMESIS_PATH];
    if (prctl (PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid () != parent)
        _exit (1);
    signal (SIGINT, SIG_DFL);
    signal (SIGTERM, SIG_DFL);
    signal (SIGHUP, SIG_DFL);
    int log = quiet && nemesis_path (path, folder, "run.log") ? open (path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600) : -1;
    if (log >= 0) {
        dup2 (log, STDOUT_FILENO);
        dup2 (log, STDERR_FILENO);
        close (log);
    }
}

static int wait_for_run (pid_t pid)
{
    int code = -1;
    while ((code = nemesis_wait (pid, RUNNER_TICK_MS)) < 0)
        if (nemesis_interrupted)
            kill (pid, SIGKILL);
    return code;
}

/* This process adopts the orphans of the run, so none is left when it has no children. */
static void wait_for_orphans (void)
{
    uint64_t end_ms = nemesis_now_ms () + ORPHANS_MS;
    for (pid_t pid; (pid = waitpid (-1, NULL, WNOHANG)) >= 0 && nemesis_now_ms () < end_ms;)
        if (pid == 0)
            nemesis_sleep_ms (RUNNER_TICK_MS);
}

/* Leaves the results and the logs, and removes the nodes' data and keys. */
static void remove_data (const char *folder)
{
    static const char *const patterns[] = {"cluster/*", "disk-*.ext4", "copy", "stale", "stale-aside", "network.sock",
        "where.json", "provider.json", "guest.txt"};
    int here = open (".", O_PATH | O_CLOEXEC);
    if (here < 0)
        return;
    /* From inside the folder, because its own name may contain wildcards. */
    for (size_t i = 0; i < sizeof patterns / sizeof patterns[0] && chdir (folder) == 0; i++) {
        glob_t found = {0};
        glob (patterns[i], GLOB_NOSORT, NULL, &found);
        for (size_t k = 0; k < found.gl_pathc; k++) {
            const char *extension = strrchr (found.gl_pathv[k], '.');
            if (extension == NULL || strcmp (extension, ".log") != 0)
                nemesis_remove_tree (found.gl_pathv[k]);
        }
        globfree (&found);
    }
    if (fchdir (here) != 0)
        nemesis_say ("error: cannot return to the working directory: %s", strerror (errno));
    close (here);
}

struct runner_outcome runner_supervise (
    const struct runner_options *options, const struct script *script, const char *folder, bool quiet)
{
    struct runner_outcome outcome = {.code = NEMESIS_FAILED};
    struct runner_outcome *shared =
        mmap (NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    fflush (NULL);
    int janitor = shared != MAP_FAILED ? nemesis_janitor (folder) : -1;
    if (janitor < 0) {
        nemesis_say ("error: the run cannot be started: %s", strerror (errno));
        return outcome;
    }
    *shared = outcome;
    prctl (PR_SET_CHILD_SUBREAPER, 1);
    pid_t parent = getpid (), pid = save_scenario (options, folder) ? fork () : -1;
    if (pid == 0) {
        become_run (parent, folder, quiet);
        *shared = runner_run (options, script, folder);
        exit (0);
    }
    int code = pid > 0 ? wait_for_run (pid) : 1;
    if (code == 128 + SIGINT || code == 128 + SIGTERM || code == 128 + SIGHUP)
        nemesis_interrupted = 1;
    if (code == 0)
        outcome = *shared;
    else if (!nemesis_interrupted)
        nemesis_say ("error: the run ended unexpectedly with status %d", code);
    munmap (shared, sizeof *shared);
    if (!nemesis_interrupted && !options->keep)
        remove_data (folder);
    if (!nemesis_interrupted && write (janitor, "k", 1) != 1)
        nemesis_say ("error: the janitor is gone");
    close (janitor);
    wait_for_orphans ();
    return outcome;
}

bool runner_report (const struct runner_options *options, const char *folder)
{
    char result[NEMESIS_PATH];
    return nemesis_path (result, folder, "result.json") && access (result, F_OK) == 0 &&
           nemesis_report (options->bin, folder);
}
