#include "router/metrics/metrics_server.h"

#include <arpa/inet.h>
#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>

#include <microhttpd.h>

#define CONNECTIONS_MAX 64
#define CONNECTIONS_KEPT (CONNECTIONS_MAX / 2) /* so that there is always room for the next one */

struct metrics_server {
    struct metrics_server_config config;
    struct MHD_Daemon *daemon;
    int kept[CONNECTIONS_KEPT]; /* descriptors, oldest first; of the HTTP thread alone */
    size_t kept_count;
    pthread_mutex_t lock; /* of all below */
    bool ready;
    uint64_t published_ms;
    size_t page_len;
    char page[];
};

static uint64_t monotonic_ms (void)
{
    struct timespec now;
    clock_gettime (CLOCK_MONOTONIC, &now);
    return (uint64_t) now.tv_sec * 1000 + (uint64_t) now.tv_nsec / 1000000;
}

static enum MHD_Result reply (struct MHD_Connection *connection, unsigned code, const char *text, size_t len)
{
    struct MHD_Response *response =
        MHD_create_response_from_buffer (len, (void *) (uintptr_t) text, MHD_RESPMEM_MUST_COPY);
    if (response == NULL)
        return MHD_NO;
    MHD_add_response_header (response, "Content-Type", "text/plain; version=0.0.4");
    if (code == MHD_HTTP_METHOD_NOT_ALLOWED)
        MHD_add_response_header (response, "Allow", "GET, HEAD, OPTIONS");
    enum MHD_Result result = MHD_queue_response (connection, code, response);
    MHD_destroy_response (response);
    return result;
}

/* Load balancers ask in three ways, HAProxy by OPTIONS unless it is told otherwise: each gets the same answer. */
static bool asks (const char *method)
{
    return strcmp (method, "GET") == 0 || strcmp (method, "HEAD") == 0 || strcmp (method, "OPTIONS") == 0;
}

static enum MHD_Result answer (void *argument, struct MHD_Connection *connection, const char *url, const char *method,
    const char *version, const char *upload, size_t *upload_size, void **state)
{
    struct metrics_server *server = argument;
    (void) version;
    (void) upload;
    (void) upload_size;
    (void) state;
    if (!asks (method))
        return reply (connection, MHD_HTTP_METHOD_NOT_ALLOWED, "GET, HEAD or OPTIONS\n", 21);
    pthread_mutex_lock (&server->lock);
    bool live = monotonic_ms () < server->published_ms + server->config.stuck_ms;
    bool ready = live && server->ready;
    enum MHD_Result result;
    if (strcmp (url, "/metrics") == 0)
        result = reply (connection, MHD_HTTP_OK, server->page, server->page_len);
    else if (strcmp (url, "/livez") == 0)
        result = live ? reply (connection, MHD_HTTP_OK, "live\n", 5)
                      : reply (connection, MHD_HTTP_SERVICE_UNAVAILABLE, "stuck\n", 6);
    else if (strcmp (url, "/readyz") == 0)
        result = ready ? reply (connection, MHD_HTTP_OK, "ready\n", 6)
                       : reply (connection, MHD_HTTP_SERVICE_UNAVAILABLE, "not ready\n", 10);
    else
        result = reply (connection, MHD_HTTP_NOT_FOUND, "/metrics, /livez or /readyz\n", 28);
    pthread_mutex_unlock (&server->lock);
    return result;
}

static void forget_connection (struct metrics_server *server, size_t at)
{
    server->kept_count--;
    memmove (&server->kept[at], &server->kept[at + 1], (server->kept_count - at) * sizeof *server->kept);
}

/* Connections that say nothing must not keep a probe waiting, or a supervisor restarts a healthy node: the oldest one makes
 * room for the newest. A probe asks as soon as it is connected. */
static void note_connection (
    void *argument, struct MHD_Connection *connection, void **context, enum MHD_ConnectionNotificationCode what)
{
    struct metrics_server *server = argument;
    (void) context;
    int fd = MHD_get_connection_info (connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd;
    if (what == MHD_CONNECTION_NOTIFY_STARTED) {
        if (server->kept_count == CONNECTIONS_KEPT) {
            shutdown (server->kept[0], SHUT_RDWR); /* libmicrohttpd notices, and closes it */
            forget_connection (server, 0);
        }
        server->kept[server->kept_count++] = fd;
        return;
    }
    for (size_t i = 0; i < server->kept_count; i++) {
        if (server->kept[i] == fd) {
            forget_connection (server, i);
            return;
        }
    }
}

/* Mostly about clients that hang up or send garbage; by itself libmicrohttpd would write it to standard error as it is. */
__attribute__ ((format (printf, 2, 0))) static void log_http (void *argument, const char *format, va_list arguments)
{
    const struct metrics_server *server = argument;
    char text[256];
    if (server->config.log == NULL)
        return;
    vsnprintf (text, sizeof text, format, arguments);
    text[strcspn (text, "\n")] = '\0';
    server->config.log (text);
}

struct metrics_server *metrics_server_new (const struct metrics_server_config *config)
{
    struct metrics_server *server = calloc (1, sizeof *server + config->page_bytes_max);
    if (server == NULL)
        return NULL;
    server->config = *config;
    pthread_mutex_init (&server->lock, NULL);
    return server;
}

void metrics_server_destroy (struct metrics_server **server)
{
    if (*server == NULL)
        return;
    if ((*server)->daemon != NULL)
        MHD_stop_daemon ((*server)->daemon);
    pthread_mutex_destroy (&(*server)->lock);
    free (*server);
    *server = NULL;
}

bool metrics_server_parse_address (const char *text, struct sockaddr_in *address)
{
    char host[INET_ADDRSTRLEN], *end = NULL;
    size_t len = strcspn (text, ":");
    if (text[len] != ':' || len >= sizeof host || text[len + 1] < '0' || text[len + 1] > '9')
        return false;
    snprintf (host, sizeof host, "%.*s", (int) len, text);
    unsigned long port = strtoul (text + len + 1, &end, 10);
    *address = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons ((uint16_t) port)};
    return *end == '\0' && port >= 1 && port <= UINT16_MAX && inet_pton (AF_INET, host, &address->sin_addr) == 1;
}

bool metrics_server_listen (struct metrics_server *server, const struct sockaddr_in *address)
{
    /* Not by select, MHD's own choice: a database of many files has all the descriptors that select knows. */
    errno = 0;
    server->daemon = MHD_start_daemon (MHD_USE_POLL_INTERNAL_THREAD | MHD_USE_ERROR_LOG, ntohs (address->sin_port),
        NULL, NULL, answer, server, MHD_OPTION_EXTERNAL_LOGGER, log_http, server, MHD_OPTION_SOCK_ADDR, address,
        MHD_OPTION_CONNECTION_LIMIT, (unsigned) CONNECTIONS_MAX, MHD_OPTION_NOTIFY_CONNECTION, note_connection, server,
        MHD_OPTION_CONNECTION_TIMEOUT, 5U, MHD_OPTION_END);
    return server->daemon != NULL;
}

void metrics_server_publish (struct metrics_server *server, const struct metrics_page *page, bool ready)
{
    pthread_mutex_lock (&server->lock);
    memcpy (server->page, page->text, page->len);
    server->page_len = page->len;
    server->ready = ready;
    server->published_ms = monotonic_ms ();
    pthread_mutex_unlock (&server->lock);
}
