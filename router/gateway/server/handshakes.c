#include "router/gateway/server/handshakes.h"

#include <gnutls/gnutls.h>
#include <sys/epoll.h>

#define RESUMED_MAX 16 /* in one loop iteration, because each may need a signature */

void handshakes_add (struct gateway *gateway, struct handshake *handshake, struct MHD_Connection *connection, int fd)
{
    *handshake = (struct handshake){.connection = connection, .fd = fd};
    LIST_INSERT_HEAD (&gateway->handshakes, handshake, link);
}

static void resume (struct gateway *gateway, struct handshake *handshake)
{
    epoll_ctl (gateway->handshakes_fd, EPOLL_CTL_DEL, handshake->fd, NULL);
    MHD_resume_connection (handshake->connection);
    handshakes_add (gateway, handshake, handshake->connection, handshake->fd);
}

void handshakes_remove (struct gateway *gateway, struct handshake *handshake)
{
    if (handshake->suspended)
        resume (gateway, handshake);
    if (handshake->connection != NULL)
        LIST_REMOVE (handshake, link);
    handshake->connection = NULL;
}

void handshakes_resume (struct gateway *gateway)
{
    struct epoll_event events[RESUMED_MAX];
    int count = epoll_wait (gateway->handshakes_fd, events, RESUMED_MAX, 0);
    for (int i = 0; i < count; i++)
        resume (gateway, events[i].data.ptr);
}

/* A session has no description before its first handshake is complete. */
static bool is_complete (gnutls_session_t session)
{
    char *description = gnutls_session_get_desc (session);
    bool complete = description != NULL;
    gnutls_free (description);
    return complete;
}

void handshakes_suspend (struct gateway *gateway)
{
    for (struct handshake *handshake = LIST_FIRST (&gateway->handshakes), *next; handshake != NULL; handshake = next) {
        next = LIST_NEXT (handshake, link);
        const union MHD_ConnectionInfo *info =
            MHD_get_connection_info (handshake->connection, MHD_CONNECTION_INFO_GNUTLS_SESSION);
        if (info == NULL || is_complete (info->tls_session)) {
            handshakes_remove (gateway, handshake);
            continue;
        }
        struct epoll_event event = {
            .events = gnutls_record_get_direction (info->tls_session) == 1 ? EPOLLOUT : EPOLLIN, .data.ptr = handshake};
        if (epoll_ctl (gateway->handshakes_fd, EPOLL_CTL_ADD, handshake->fd, &event) != 0)
            continue;
        LIST_REMOVE (handshake, link);
        handshake->suspended = true;
        MHD_suspend_connection (handshake->connection);
    }
}
