/* maitre-sandbox: the options, and the keeper process, which does nothing but clean up after the server. */
#include <errno.h>
#include <getopt.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "router/program/program.h"
#include "router/sandbox/sandbox.h"
#include "schemas/safeguard/safeguard.h"

static const char usage[] = "usage: maitre-sandbox [--nodes N] [--shards N] [--gateway] [--worker]\n"
                            "                      [-- WORKER-OPTION ...]\n\n"
                            "Runs a temporary cluster for a test. libmaitre starts this program, so you do\n"
                            "not run it yourself. Use maitre_sandbox_start () or maitre sandbox instead.\n\n"
                            "example: maitre sandbox --gateway -- pytest\n";

static void take_options (struct sandbox_options *options, int argc, char **argv)
{
    static const struct option names[] = {{"nodes", 1, NULL, 'n'}, {"shards", 1, NULL, 's'}, {"gateway", 0, NULL, 'g'},
        {"worker", 0, NULL, 'w'}, {"version", 0, NULL, 'V'}, {"help", 0, NULL, 'h'}, {0}};
    *options = (struct sandbox_options){.nodes = 1, .shards = 1};
    for (int option; (option = getopt_long (argc, argv, "h", names, NULL)) != -1;) {
        switch (option) {
        case 'n':
            options->nodes = program_number ("--nodes", optarg, 1, SANDBOX_NODES_MAX);
            break;
        case 's':
            options->shards = program_number ("--shards", optarg, 1, SANDBOX_SHARDS_MAX);
            break;
        case 'g':
            options->gateway = true;
            break;
        case 'w':
            options->worker = true;
            break;
        case 'V':
            program_version ("maitre-sandbox");
        case 'h':
            fputs (usage, stdout);
            exit (0);
        default:
            exit (2);
        }
    }
    options->worker_options = argv + optind;
}

static bool has_owner (void)
{
    int type = 0;
    socklen_t size = sizeof type;
    return getsockopt (SANDBOX_OWNER_FD, SOL_SOCKET, SO_TYPE, &type, &size) == 0 && type == SOCK_SEQPACKET;
}

/* The settings of another cluster must not reach the sandbox's processes. */
static void clear_environment (void)
{
    static const char *const names[] = {"MAITRE_CLUSTER", "MAITRE_ENDPOINTS", "MAITRE_TOKEN", "MAITRE_KNOWN_NODES",
        "MAITRE_GATEWAY_KEY", "MAITRE_TRACE_FILE", "MAITRED_FAILPOINTS", "NOTIFY_SOCKET", "WATCHDOG_USEC",
        SANDBOX_NODE_VARIABLE};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        unsetenv (names[i]);
}

static void reset_signals (void)
{
    sigset_t none;
    sigemptyset (&none);
    for (int number = 1; number < SIGRTMIN; number++)
        signal (number, SIG_DFL);
    sigprocmask (SIG_SETMASK, &none, NULL);
}

static int watch_signals (void)
{
    sigset_t signals;
    sigemptyset (&signals);
    sigaddset (&signals, SIGCHLD);
    sigaddset (&signals, SIGTERM);
    sigaddset (&signals, SIGINT);
    sigaddset (&signals, SIGHUP);
    sigprocmask (SIG_BLOCK, &signals, NULL);
    return signalfd (-1, &signals, SFD_CLOEXEC);
}

/* The server leads a process group with all of the sandbox's other processes. */
static pid_t start_server (struct sandbox *sandbox)
{
    pid_t keeper = getpid (), server = fork ();
    if (server != 0) {
        if (server > 0)
            setpgid (server, server);
        return server;
    }
    setpgid (0, 0);
    if (prctl (PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid () != keeper)
        _exit (1);
    reset_signals ();
    server_run (sandbox);
}

/* Returns when the owner or the server has ended, or a signal asks for the end. A child that the owner has forked keeps the socket
 * open, so the owner's process is watched as well. */
static void watch (int owner_process, int signals, pid_t server)
{
    struct pollfd watched[] = {{.fd = signals, .events = POLLIN}, {.fd = SANDBOX_OWNER_FD, .events = POLLIN},
        {.fd = owner_process, .events = POLLIN}};
    for (;;) {
        struct signalfd_siginfo received;
        if (poll (watched, sizeof watched / sizeof *watched, -1) < 0 && errno == EINTR)
            continue;
        if (watched[0].revents == 0 || read (signals, &received, sizeof received) < 0 || received.ssi_signo != SIGCHLD)
            return;
        /* A killed node leaves a child, which this process inherits. The server is left for later: it names the group. */
        siginfo_t ended = {0};
        while (waitid (P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 && ended.si_pid != 0) {
            if (ended.si_pid == server)
                return;
            waitpid (ended.si_pid, NULL, 0);
            ended.si_pid = 0;
        }
    }
}

static int keep (struct sandbox *sandbox, int owner_process)
{
    int signals = watch_signals ();
    prctl (PR_SET_CHILD_SUBREAPER, 1);
    if (!folder_create (sandbox)) {
        server_reply (sandbox, SANDBOX_OWNER_FD);
        return 1;
    }
    pid_t server = start_server (sandbox);
    if (server > 0) {
        watch (owner_process, signals, server);
        kill (-server, SIGKILL);
        while (wait (NULL) > 0 || errno == EINTR)
            continue;
    }
    folder_remove (sandbox->folder);
    return 0;
}

int main (int argc, char **argv)
{
    static struct sandbox sandbox;
    safeguard_program (2);
    take_options (&sandbox.options, argc, argv);
    if (!has_owner ()) {
        fputs (usage, stderr);
        return 2;
    }
    closefrom (SANDBOX_OWNER_FD + 1);
    clear_environment ();
    reset_signals ();
    umask (077);
    int owner_process = (int) syscall (SYS_pidfd_open, getppid (), 0);
    /* Outside the owner's process tree and session, it survives whatever kills those. */
    pid_t keeper = fork ();
    if (keeper != 0)
        _exit (keeper < 0);
    setsid ();
    return keep (&sandbox, owner_process);
}
