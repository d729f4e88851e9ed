#include "schemas/safeguard/safeguard.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static int output_failure_code;

static bool reader_has_left (void)
{
    struct pollfd out = {.fd = STDOUT_FILENO};
    return poll (&out, 1, 0) == 1 && (out.revents & (POLLERR | POLLHUP)) != 0;
}

static void check_output (int code, void *unused)
{
    (void) unused;
    const char *why = fflush (stdout) != 0 ? strerror (errno) : "a write failed";
    if (code != 0 || !ferror (stdout) || reader_has_left ())
        return;
    fprintf (stderr, "%s: the command was carried out, but its output is incomplete: %s\n",
        program_invocation_short_name, why);
    fflush (NULL);
    _exit (output_failure_code);
}

void safeguard_program (int failure_code)
{
    for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
        if (fcntl (fd, F_GETFD) < 0 && open ("/dev/null", O_RDWR) != fd)
            _exit (failure_code);
    output_failure_code = failure_code;
    on_exit (check_output, NULL);
}

/* The last words of an assertion or a library must not wait for a reader either: a pipe that is full would keep the process
 * from ending. Only a pipe, opened anew, can refuse to wait without doing so for others that write to it. */
static void let_stderr_drop (void)
{
    struct stat it;
    int fd = fstat (STDERR_FILENO, &it) == 0 && S_ISFIFO (it.st_mode)
                 ? open ("/proc/self/fd/2", O_WRONLY | O_NONBLOCK | O_CLOEXEC)
                 : -1;
    if (fd < 0)
        return;
    dup2 (fd, STDERR_FILENO);
    close (fd);
}

void safeguard_server (void)
{
    signal (SIGPIPE, SIG_IGN);
    signal (SIGXFSZ, SIG_IGN);
    if (isatty (STDERR_FILENO) != 1)
        signal (SIGHUP, SIG_IGN);
    let_stderr_drop ();
}
