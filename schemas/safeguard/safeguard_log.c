#include <poll.h>
#include <stdatomic.h>
#include <string.h>
#include <unistd.h>

#include "schemas/safeguard/safeguard.h"

static atomic_uint_fast64_t dropped, unreported;

/* A pipe or socket that is ready has room for PIPE_BUF bytes, so the write does not wait. */
static bool deliver (const char *line)
{
    struct pollfd out = {.fd = STDERR_FILENO, .events = POLLOUT};
    size_t len = strlen (line);
    return poll (&out, 1, 0) == 1 && (out.revents & POLLOUT) != 0 && write (STDERR_FILENO, line, len) == (ssize_t) len;
}

uint64_t safeguard_log_take_gap (void)
{
    return atomic_exchange (&unreported, 0);
}

void safeguard_log_write (uint64_t gap, const char *gap_line, const char *line)
{
    if (gap > 0 && deliver (gap_line))
        gap = 0;
    if (gap > 0 || !deliver (line)) {
        atomic_fetch_add (&unreported, gap + 1);
        atomic_fetch_add (&dropped, 1);
    }
}

uint64_t safeguard_log_dropped (void)
{
    return atomic_load (&dropped);
}
