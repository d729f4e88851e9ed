/* The variants that _FORTIFY_SOURCE calls where the compiler knows the size of a buffer. */
#include <poll.h>
#include <unistd.h>

#include "test/sim/os/os.h"

#define FORTIFIED(result, name, ...)                                                                                   \
    typeof (name) simulated_##name;                                                                                    \
    result simulated___##name##_chk (__VA_ARGS__);                                                                     \
    result simulated___##name##_chk (__VA_ARGS__)

FORTIFIED (int, poll, struct pollfd *fds, nfds_t count, int timeout_ms, size_t size)
{
    maitre_assert (count <= size / sizeof *fds);
    return simulated_poll (fds, count, timeout_ms);
}

FORTIFIED (ssize_t, read, int fd, void *data, size_t len, size_t size)
{
    maitre_assert (len <= size);
    return simulated_read (fd, data, len);
}

FORTIFIED (ssize_t, pread, int fd, void *data, size_t len, off_t offset, size_t size)
{
    maitre_assert (len <= size);
    return simulated_pread (fd, data, len, offset);
}
