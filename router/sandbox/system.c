/* Files, ports and processes of a sandbox. */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "router/sandbox/sandbox.h"

#define PATIENCE_MS 120000
#define PAUSE_MS 3

bool sandbox_fail (struct sandbox *sandbox, enum status status, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (sandbox->reply, sizeof sandbox->reply, format, arguments);
    va_end (arguments);
    sandbox->status = status;
    return false;
}

bool sandbox_answer (struct sandbox *sandbox, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (sandbox->reply, sizeof sandbox->reply, format, arguments);
    va_end (arguments);
    sandbox->status = STATUS_OK;
    return true;
}

/* ---- files */

bool system_append_file (struct sandbox *sandbox, const char *path, const char *format, ...)
{
    FILE *file = fopen (path, "ae");
    if (file != NULL) {
        va_list arguments;
        va_start (arguments, format);
        int len = vfprintf (file, format, arguments);
        va_end (arguments);
        if (fclose (file) == 0 && len >= 0)
            return true;
    }
    return sandbox_fail (
        sandbox, STATUS_INTERNAL, "cannot write %s: %s; check the space in TMPDIR", path, strerror (errno));
}

bool system_read_line (struct sandbox *sandbox, const char *path, const char *prefix, char *line, size_t size)
{
    FILE *file = fopen (path, "re");
    size_t prefix_len = strlen (prefix);
    bool found = false;
    while (file != NULL && !found && fgets (line, (int) size, file) != NULL)
        found = strncmp (line, prefix, prefix_len) == 0;
    if (file != NULL)
        fclose (file);
    if (!found)
        return sandbox_fail (sandbox, STATUS_INTERNAL, "%s is incomplete; use programs of one release", path);
    line[strcspn (line, "\n")] = '\0';
    memmove (line, line + prefix_len, strlen (line) - prefix_len + 1);
    return true;
}

/* ---- ports */

static struct sockaddr_in address_of (const char *host, uint16_t port)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons (port)};
    inet_pton (AF_INET, host, &address.sin_addr);
    return address;
}

static int bind_socket (const char *host, uint16_t port)
{
    struct sockaddr_in address = address_of (host, port);
    int fd = socket (AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), one = 1;
    if (fd < 0 || (setsockopt (fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one) == 0 &&
                      bind (fd, (struct sockaddr *) &address, sizeof address) == 0))
        return fd;
    close (fd);
    return -1;
}

/* The socket never listens. The kernel gives its port to nobody who asks for a free one, but a program that names the port and
 * sets SO_REUSEADDR can listen on it. So no other test can take the port before a node starts, or while it is dead. */
bool system_reserve_port (struct sandbox *sandbox, uint16_t *port)
{
    struct sockaddr_in address = {0};
    socklen_t size = sizeof address;
    int fd = bind_socket ("0.0.0.0", 0);
    if (fd < 0 || getsockname (fd, (struct sockaddr *) &address, &size) != 0)
        return sandbox_fail (sandbox, STATUS_RESOURCE_EXHAUSTED, "there is no free port: %s", strerror (errno));
    *port = ntohs (address.sin_port);
    return true;
}

int system_listen (uint16_t port)
{
    int fd = bind_socket (SANDBOX_HOST, port), one = 1;
    if (fd < 0 || (setsockopt (fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one) == 0 && listen (fd, SOMAXCONN) == 0))
        return fd;
    close (fd);
    return -1;
}

int system_connect (const char *host, uint16_t port)
{
    struct sockaddr_in address = address_of (host, port);
    int fd = socket (AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), one = 1;
    if (fd < 0 || (setsockopt (fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one) == 0 &&
                      connect (fd, (struct sockaddr *) &address, sizeof address) == 0))
        return fd;
    close (fd);
    return -1;
}

/* ---- processes */

static bool is_replaced (const char *setting)
{
    static const char *const names[] = {"LD_PRELOAD=", "ASAN_OPTIONS=", "no_proxy=", SANDBOX_CLOCK_VARIABLE "="};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strncmp (setting, names[i], strlen (names[i])) == 0)
            return true;
    return false;
}

/* The caller frees the array. Its settings are valid until the next call. */
static char **make_environment (const struct sandbox *sandbox, uint32_t node)
{
    static char own[5][SANDBOX_PATH_SIZE + 64];
    const char *sanitizer = getenv ("ASAN_OPTIONS");
    size_t inherited = 0, count = 0;
    while (environ[inherited] != NULL)
        inherited++;
    char **settings = calloc (inherited + sizeof own / sizeof *own + 1, sizeof *settings);
    if (settings == NULL)
        return NULL;
    snprintf (own[0], sizeof own[0], "LD_PRELOAD=%s", sandbox->clock_library);
    snprintf (own[1], sizeof own[1], SANDBOX_CLOCK_VARIABLE "=%s/" SANDBOX_CLOCK_FILE, sandbox->folder);
    snprintf (own[2], sizeof own[2], SANDBOX_NODE_VARIABLE "=%u", node);
    snprintf (own[3], sizeof own[3], "ASAN_OPTIONS=%s:verify_asan_link_order=0", sanitizer != NULL ? sanitizer : "");
    snprintf (own[4], sizeof own[4], "no_proxy=localhost," SANDBOX_HOST);
    for (; count < sizeof own / sizeof *own; count++)
        settings[count] = own[count];
    for (size_t i = 0; i < inherited; i++)
        if (!is_replaced (environ[i]))
            settings[count++] = environ[i];
    return settings;
}

bool system_spawn (struct sandbox *sandbox, const char *name, uint32_t node, const char *const argv[], pid_t *pid)
{
    char program[SANDBOX_PATH_SIZE], log[64];
    snprintf (program, sizeof program, "%s/%s", sandbox->programs, argv[0]);
    snprintf (log, sizeof log, "%s.log", name);
    if (access (program, X_OK) != 0)
        return sandbox_fail (sandbox, STATUS_NOT_FOUND, "cannot run %.300s: %s; install the package %s", program,
            strerror (errno), argv[0]);
    char **environment = make_environment (sandbox, node);
    int log_fd = open (log, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    pid_t server = getpid (), child = environment != NULL && log_fd >= 0 ? fork () : -1;
    if (child == 0) {
        if (prctl (PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid () == server && dup2 (log_fd, STDOUT_FILENO) >= 0 &&
            dup2 (log_fd, STDERR_FILENO) >= 0)
            execve (program, (char *const *) argv, environment);
        _exit (127);
    }
    if (child < 0)
        sandbox_fail (sandbox, STATUS_RESOURCE_EXHAUSTED, "cannot start %s: %s", name, strerror (errno));
    else
        *pid = child;
    free (environment);
    if (log_fd >= 0)
        close (log_fd);
    return child > 0;
}

/* The folder may be gone by the time that anybody reads the message, so it quotes the log. */
static bool fail_with_log (struct sandbox *sandbox, const char *name)
{
    char path[64], line[400], last[sizeof line] = "its log is empty";
    snprintf (path, sizeof path, "%s.log", name);
    FILE *log = fopen (path, "re");
    while (log != NULL && fgets (line, sizeof line, log) != NULL)
        if (line[0] != '\n')
            snprintf (last, sizeof last, "%.*s", (int) strcspn (line, "\n"), line);
    if (log != NULL)
        fclose (log);
    return sandbox_fail (sandbox, STATUS_INTERNAL, "the sandbox's %s has failed: %s", name, last);
}

static bool still_runs (struct sandbox *sandbox, const char *name, pid_t *pid)
{
    if (*pid == 0 || waitpid (*pid, NULL, WNOHANG) == 0)
        return true;
    *pid = 0;
    return fail_with_log (sandbox, name);
}

uint64_t system_now_ms (void)
{
    struct timespec now;
    clock_gettime (CLOCK_MONOTONIC, &now);
    return (uint64_t) now.tv_sec * 1000 + (uint64_t) now.tv_nsec / 1000000;
}

uint64_t system_deadline_ms (void)
{
    return system_now_ms () + PATIENCE_MS;
}

bool system_wait (struct sandbox *sandbox, uint64_t deadline_ms, const char *what)
{
    for (uint32_t i = 0; i < sandbox->options.nodes; i++) {
        char name[32];
        snprintf (name, sizeof name, "node-%u", i + 1);
        if (!still_runs (sandbox, name, &sandbox->nodes[i].pid))
            return false;
    }
    if (!still_runs (sandbox, "gateway", &sandbox->gateway) || !still_runs (sandbox, "worker", &sandbox->worker))
        return false;
    if (system_now_ms () > deadline_ms)
        return sandbox_fail (sandbox, STATUS_DEADLINE_EXCEEDED,
            "the sandbox waited %d s for %s; see the logs in %.300s", PATIENCE_MS / 1000, what, sandbox->folder);
    nanosleep (&(struct timespec){.tv_nsec = PAUSE_MS * 1000000L}, NULL);
    return true;
}

bool system_join (struct sandbox *sandbox, const char *name, pid_t pid)
{
    uint64_t deadline_ms = system_deadline_ms ();
    int status = -1;
    while (waitpid (pid, &status, WNOHANG) == 0) {
        if (!system_wait (sandbox, deadline_ms, name)) {
            system_stop (&pid, SIGKILL);
            return false;
        }
    }
    return status == 0 || fail_with_log (sandbox, name);
}

void system_stop (pid_t *pid, int signal)
{
    if (*pid != 0 && kill (*pid, signal) == 0)
        waitpid (*pid, NULL, 0);
    *pid = 0;
}
