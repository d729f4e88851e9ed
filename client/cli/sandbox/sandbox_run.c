/* maitre sandbox [OPTION ...] -- COMMAND */
#include <errno.h>
#include <limits.h>
#include <maitre_sandbox.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/output/output.h"
#include "client/cli/sandbox/sandbox.h"
#include "schemas/runtime/sandbox.h"

#define WORKER_OPTIONS_MAX 32
#define EXIT_NOT_EXECUTABLE 126 /* as in a shell */
#define EXIT_NOT_FOUND 127
#define EXIT_SIGNAL 128

static volatile sig_atomic_t command_pid;

/* The folder of this program, or "". */
static void find_own_folder (char folder[PATH_MAX])
{
    ssize_t len = readlink ("/proc/self/exe", folder, PATH_MAX - 1);
    char *slash = len > 0 ? memrchr (folder, '/', (size_t) len) : NULL;
    *(slash != NULL ? slash : folder) = '\0';
}

static void set_or_unset (const char *name, const char *value)
{
    if (value != NULL)
        setenv (name, value, 1);
    else
        unsetenv (name);
}

static void add_to_list (const char *name, const char *first, const char *second)
{
    char *list = NULL;
    if (first == NULL || first[0] == '\0' || second == NULL || second[0] == '\0')
        set_or_unset (name, first != NULL && first[0] != '\0' ? first : second);
    else if (asprintf (&list, "%s:%s", first, second) >= 0)
        setenv (name, list, 1);
    free (list);
}

/* Nothing that names another cluster is left, so that a test cannot reach one by mistake. */
static void set_environment (const struct maitre_sandbox_paths *paths, const char *own_folder, bool shift_clock)
{
    static const char *const others[] = {"MAITRE_ENDPOINTS", "MAITRE_CLUSTER_KEY", "MAITRE_KNOWN_NODES",
        "MAITRE_GATEWAY_KEY", "MAITRE_PROVIDER", SANDBOX_CLOCK_VARIABLE};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        unsetenv (others[i]);
    set_or_unset ("MAITRE_SANDBOX", paths->folder);
    set_or_unset ("MAITRE_CLUSTER", paths->cluster_file);
    set_or_unset ("MAITRE_TOKEN", paths->token);
    set_or_unset ("MAITRE_URL", paths->url);
    set_or_unset ("MAITRE_MAIL", paths->mail_folder);
    add_to_list ("PATH", getenv ("PATH"), own_folder); /* last, so that it hides none of the user's programs */
    if (shift_clock) {
        char clock[PATH_MAX];
        snprintf (clock, sizeof clock, "%s/" SANDBOX_CLOCK_FILE, paths->folder);
        setenv (SANDBOX_CLOCK_VARIABLE, clock, 1);
        add_to_list ("LD_PRELOAD", getenv ("LD_PRELOAD"), paths->clock_library);
        add_to_list ("ASAN_OPTIONS", getenv ("ASAN_OPTIONS"), "verify_asan_link_order=0");
    }
}

/* A terminal sends its signals to the command as well. */
static void forward_signal (int number, siginfo_t *info, void *context)
{
    (void) context;
    if (info->si_code != SI_KERNEL && command_pid > 0)
        kill (command_pid, number);
}

static int run_command (char **argv)
{
    static const int forwarded[] = {SIGTERM, SIGINT, SIGHUP, SIGQUIT};
    sigset_t blocked, before;
    sigemptyset (&blocked);
    for (size_t i = 0; i < sizeof forwarded / sizeof *forwarded; i++)
        sigaddset (&blocked, forwarded[i]);
    pthread_sigmask (SIG_BLOCK, &blocked, &before);
    signal (SIGCHLD, SIG_DFL);
    pid_t parent = getpid (), pid = fork ();
    if (pid == 0) {
        pthread_sigmask (SIG_SETMASK, &before, NULL);
        if (prctl (PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid () == parent)
            execvp (argv[0], argv);
        int code = errno == ENOENT ? EXIT_NOT_FOUND : EXIT_NOT_EXECUTABLE;
        _exit (cli_complain (code, "cannot run %s: %s", argv[0], strerror (errno)));
    }
    if (pid < 0)
        return cli_complain (CLI_FAILED, "cannot run %s: %s", argv[0], strerror (errno));
    command_pid = pid;
    struct sigaction action = {.sa_sigaction = forward_signal, .sa_flags = SA_SIGINFO | SA_RESTART};
    for (size_t i = 0; i < sizeof forwarded / sizeof *forwarded; i++)
        sigaction (forwarded[i], &action, NULL);
    pthread_sigmask (SIG_SETMASK, &before, NULL);
    int status = 0;
    pid_t ended = waitpid (pid, &status, 0);
    command_pid = 0;
    if (ended != pid)
        return cli_complain (CLI_FAILED, "cannot wait for %s: %s", argv[0], strerror (errno));
    return WIFSIGNALED (status) ? EXIT_SIGNAL + WTERMSIG (status) : WEXITSTATUS (status);
}

int sandbox_run (struct cli *cli)
{
    const char *worker_options[WORKER_OPTIONS_MAX + 1] = {NULL};
    struct maitre_sandbox_options options;
    bool bad = false, shift_clock = cli_take_flag (cli, "--shift-clock");
    maitre_sandbox_options_init (&options);
    for (size_t i = 0; i < WORKER_OPTIONS_MAX; i++)
        worker_options[i] = cli_take (cli, "--worker-option", &bad);
    options.worker_options = worker_options;
    options.worker = cli_take_flag (cli, "--worker") || worker_options[0] != NULL;
    options.gateway = cli_take_flag (cli, "--gateway");
    options.nodes = (uint32_t) cli_take_number (cli, "--nodes", 0, 1, SANDBOX_NODES_MAX, &bad);
    options.shards = (uint32_t) cli_take_number (cli, "--shards", 0, 1, SANDBOX_SHARDS_MAX, &bad);
    if (bad)
        return CLI_USAGE;
    if (cli->argc > 0 && strcmp (cli->argv[0], "--") != 0)
        return cli_complain (CLI_USAGE, "sandbox does not know %s; see maitre help sandbox", cli->argv[0]);
    if (cli->argc < 2)
        return cli_complain (CLI_USAGE, "name a command after --, such as: maitre sandbox -- pytest");

    char own_folder[PATH_MAX], program[PATH_MAX + 32];
    find_own_folder (own_folder);
    snprintf (program, sizeof program, "%s/maitre-sandbox", own_folder);
    if (getenv ("MAITRE_SANDBOX_PROGRAM") == NULL && access (program, X_OK) == 0)
        options.program = program;
    struct maitre_sandbox *sandbox;
    if (maitre_sandbox_start (&options, &sandbox, NULL) != MAITRE_OK)
        return cli_complain (CLI_UNAVAILABLE, "%s", maitre_sandbox_error (NULL)->message);
    set_environment (maitre_sandbox_get_paths (sandbox), own_folder, shift_clock);
    int code = run_command (cli->argv + 1);
    maitre_sandbox_stop (&sandbox);
    return code;
}
