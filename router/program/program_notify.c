#include "router/program/program_notify.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

void program_notify_ready (void)
{
    static const char ready[] = "READY=1";
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    const char *path = getenv ("NOTIFY_SOCKET");
    size_t len = path != NULL ? strlen (path) : 0;
    if (len == 0 || len >= sizeof address.sun_path)
        return;
    memcpy (address.sun_path, path, len + 1);
    if (path[0] == '@') /* an abstract address */
        address.sun_path[0] = '\0';
    int fd = socket (AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd < 0)
        return;
    /* If this fails, systemd reports that the start timed out. */
    (void) sendto (fd, ready, sizeof ready - 1, MSG_NOSIGNAL, (const struct sockaddr *) &address,
        (socklen_t) (offsetof (struct sockaddr_un, sun_path) + len));
    close (fd);
}
