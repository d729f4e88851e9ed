/* The server process: it starts the parts of a sandbox, and then answers one request at a time. */
#include <errno.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "router/sandbox/sandbox.h"

#define CLOCK_LIBRARY "maitre-sandbox-clock.so"
#define REQUEST_WAIT_S 30

void server_reply (const struct sandbox *sandbox, int fd)
{
    char message[SANDBOX_MESSAGE_SIZE + 8];
    snprintf (message, sizeof message, "%d %s", (int) sandbox->status, sandbox->reply);
    send (fd, message, strlen (message), MSG_NOSIGNAL);
}

/* The other programs are beside this one. So is the clock library in a build folder, but not in an installation. */
static bool find_programs (struct sandbox *sandbox)
{
    char *library = sandbox->clock_library;
    ssize_t len = readlink ("/proc/self/exe", sandbox->programs, sizeof sandbox->programs - 1);
    char *slash = len > 0 ? memrchr (sandbox->programs, '/', (size_t) len) : NULL;
    if (slash == NULL)
        return sandbox_fail (sandbox, STATUS_FAILED_PRECONDITION, "a sandbox needs /proc; mount it");
    *slash = '\0';
    snprintf (library, sizeof sandbox->clock_library, "%s/" CLOCK_LIBRARY, sandbox->programs);
    if (access (library, R_OK) != 0)
        snprintf (library, sizeof sandbox->clock_library, "%s/../lib/maitred/" CLOCK_LIBRARY, sandbox->programs);
    int fd = open (library, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return sandbox_fail (sandbox, STATUS_NOT_FOUND, "cannot read %.300s: %s; install the package maitred-testing",
            library, strerror (errno));
    if (strpbrk (library, " :\n") != NULL) /* LD_PRELOAD would split the path there */
        snprintf (library, sizeof sandbox->clock_library, "/proc/%d/fd/%d", (int) getpid (), fd);
    else
        close (fd);
    return true;
}

static bool open_control (struct sandbox *sandbox, int *fd)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = SANDBOX_CONTROL_SOCKET};
    *fd = socket (AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
    if (*fd >= 0 && chdir (sandbox->folder) == 0 && bind (*fd, (struct sockaddr *) &address, sizeof address) == 0 &&
        listen (*fd, SOMAXCONN) == 0)
        return true;
    return sandbox_fail (sandbox, STATUS_FAILED_PRECONDITION,
        "cannot create a socket in %.300s: %s; set TMPDIR to a local folder", sandbox->folder, strerror (errno));
}

static bool start_all (struct sandbox *sandbox)
{
    return find_programs (sandbox) && time_control_init (sandbox) && nodes_start (sandbox) &&
           services_start_gateway (sandbox) && nodes_prepare (sandbox) &&
           (!sandbox->options.worker || mailbox_start (sandbox)) &&
           services_drain_worker (sandbox) && /* it saves its position, so that it misses no event of the test */
           services_start_worker (sandbox) && services_await_gateway (sandbox) &&
           sandbox_answer (sandbox, "%s", sandbox->folder);
}

static void serve (struct sandbox *sandbox, int fd)
{
    char request[SANDBOX_MESSAGE_SIZE];
    struct timeval patience = {.tv_sec = REQUEST_WAIT_S};
    setsockopt (fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    ssize_t len = recv (fd, request, sizeof request - 1, 0);
    if (len <= 0)
        return;
    request[len] = '\0';
    requests_handle (sandbox, request);
    server_reply (sandbox, fd);
}

void server_run (struct sandbox *sandbox)
{
    int control = -1;
    fcntl (SANDBOX_OWNER_FD, F_SETFD, FD_CLOEXEC);
    bool started = open_control (sandbox, &control) && start_all (sandbox);
    server_reply (sandbox, SANDBOX_OWNER_FD);
    close (SANDBOX_OWNER_FD);
    while (started) {
        int fd = accept4 (control, NULL, NULL, SOCK_CLOEXEC);
        if (fd >= 0) {
            serve (sandbox, fd);
            close (fd);
        }
        started = fd >= 0 || errno == EINTR || errno == ECONNABORTED;
    }
    _exit (1);
}
