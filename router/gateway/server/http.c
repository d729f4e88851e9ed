/* The HTTP side: libmicrohttpd in this program's own loop. Sizes, slow clients, and names that are not the gateway's. */
#include <arpa/inet.h>
#include <errno.h>
#include <netdb.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "client/import/sheet/sheet.h"
#include "router/gateway/api/api.h"
#include "router/gateway/api/once.h"
#include "router/gateway/api/photo_cache.h"
#include "router/gateway/exchange/calls.h"
#include "router/gateway/server/handshakes.h"
#include "router/gateway/server/server.h"
#include "router/gateway/server/tls.h"
#include "router/gateway/server/uploads.h"
#include "router/program/program_log.h"

#define IDLE_S 75    /* a connection that says nothing */
#define HEADERS_S 15 /* from its first line to the end of its headers */
#define BODY_S 60
#define UPLOAD_S 180
#define LISTEN_QUEUE 65535  /* at most net.core.somaxconn. A client that finds the queue full waits 1, 3, 7, ... s */
#define HEADERS_BYTES 24576 /* with what libmicrohttpd needs for itself */
#define PARAMETER_BYTES 64  /* of those, for its record of each query parameter */
#define QUERY_BYTES_MAX (HEADERS_BYTES - 1024)

/* What a connection does, for http_sweep: a client that sends a byte a second is never idle. */
struct connection {
    struct connection *previous, *next;
    int fd;
    struct handshake handshake;
    struct exchange *exchange; /* NULL: none is under way */
    char *uri;                 /* of the request that begins */
    uint64_t until_us;         /* 0: it waits for us, or is idle, which libmicrohttpd watches */
};

static void connection_notify (
    void *user, struct MHD_Connection *handle, void **context, enum MHD_ConnectionNotificationCode code)
{
    struct gateway *gateway = user;
    struct connection *connection = *context;
    if (code == MHD_CONNECTION_NOTIFY_STARTED) {
        const union MHD_ConnectionInfo *info = MHD_get_connection_info (handle, MHD_CONNECTION_INFO_CONNECTION_FD);
        connection = calloc (1, sizeof *connection);
        if (connection == NULL || info == NULL) {
            free (connection);
            return;
        }
        connection->fd = info->connect_fd;
        connection->next = gateway->connections;
        if (connection->next != NULL)
            connection->next->previous = connection;
        gateway->connections = connection;
        *context = connection;
        if (gateway->options.tls_cert != NULL) {
            handshakes_add (gateway, &connection->handshake, handle, connection->fd);
            connection->until_us = gateway_now_us () + IDLE_S * UINT64_C (1000000); /* also while it is suspended */
        }
    } else if (connection != NULL) {
        handshakes_remove (gateway, &connection->handshake);
        if (connection->previous != NULL)
            connection->previous->next = connection->next;
        else
            gateway->connections = connection->next;
        if (connection->next != NULL)
            connection->next->previous = connection->previous;
        free (connection->uri);
        free (connection);
        *context = NULL;
    }
}

static struct connection *connection_of (struct MHD_Connection *handle)
{
    const union MHD_ConnectionInfo *info = MHD_get_connection_info (handle, MHD_CONNECTION_INFO_SOCKET_CONTEXT);
    return info != NULL ? info->socket_context : NULL;
}

static void give_time (struct MHD_Connection *handle, unsigned seconds)
{
    struct connection *connection = connection_of (handle);
    if (connection != NULL)
        connection->until_us = seconds > 0 ? gateway_now_us () + seconds * UINT64_C (1000000) : 0;
}

static bool query_fits (const char *uri)
{
    const char *query = strchr (uri, '?');
    size_t bytes = strlen (uri);
    for (const char *at = query; at != NULL; at = strchr (at + 1, '&'))
        bytes += PARAMETER_BYTES;
    return query == NULL || query[1] == '\0' || bytes <= QUERY_BYTES_MAX;
}

/* The first line of a request is there; whether the rest comes is open. */
static void *request_begins (void *user, const char *uri, struct MHD_Connection *handle)
{
    struct connection *connection = connection_of (handle);
    (void) user;
    if (connection != NULL) {
        free (connection->uri);
        connection->uri = strdup (uri);
    }
    /* libmicrohttpd 0.9.75 sends no response if its memory runs out among the parameters. It is about to split them in
     * this very buffer, so it is given an empty query, and the request is refused by the copy. */
    if (!query_fits (uri))
        strchr ((char *) (uintptr_t) uri, '?')[1] = '\0';
    give_time (handle, HEADERS_S);
    return NULL;
}

void http_sweep (struct gateway *gateway, uint64_t now_us)
{
    for (struct connection *connection = gateway->connections; connection != NULL; connection = connection->next) {
        struct exchange *exchange = connection->exchange;
        /* libmicrohttpd does not watch a suspended connection. */
        if (exchange != NULL && exchange->suspended)
            calls_drop_if_gone (exchange);
        if (connection->until_us == 0 || connection->until_us > now_us)
            continue;
        connection->until_us = 0;
        gateway->counters.slow++;
        shutdown (connection->fd, SHUT_RDWR); /* libmicrohttpd sees its end, and closes it */
    }
}

/* ---- exchanges */

/* The path of a request's URI, on the heap. %2F and %25 stay escaped, so that a "/" within a name does not separate two
 * segments; route.c decodes them in each parameter. */
static char *path_of (const char *uri)
{
    size_t len = strcspn (uri, "?"), used = 0;
    char *path = malloc (2 * len + 1);
    if (path == NULL)
        return NULL;
    for (size_t i = 0; i < len; i++) {
        path[used++] = uri[i];
        if (strncasecmp (uri + i, "%2F", 3) == 0 || strncmp (uri + i, "%25", 3) == 0) {
            path[used++] = '2';
            path[used++] = '5';
        }
    }
    path[used] = '\0';
    MHD_http_unescape (path);
    return path;
}

/* The headers are there. */
static struct exchange *exchange_new (struct gateway *gateway, struct MHD_Connection *handle, const char *verb)
{
    struct connection *connection = connection_of (handle);
    struct exchange *exchange = calloc (1, sizeof *exchange);
    char *copy = connection != NULL && connection->uri != NULL ? path_of (connection->uri) : NULL;
    if (exchange == NULL || copy == NULL) {
        free (exchange);
        free (copy);
        return NULL;
    }
    exchange->gateway = gateway;
    exchange->connection = handle;
    exchange->uri = connection->uri;
    connection->uri = NULL;
    connection->exchange = exchange;
    exchange->visitor = visitor_address (exchange);
    exchange->path = copy;
    exchange->verb = verb;
    exchange->started_us = gateway_now_us ();
    exchange->address_left = exchange->token_left = NOT_COUNTED;
    gateway->exchanges++;
    return exchange;
}

static void exchange_destroy (struct exchange *exchange)
{
    if (exchange->response != NULL)
        MHD_destroy_response (exchange->response);
    once_end (exchange);
    photo_cache_release (exchange->photo.file);
    uploads_release (exchange);
    json_decref (exchange->input);
    json_decref (exchange->related.replies);
    json_decref (exchange->collected.rows);
    free (exchange->uri);
    free (exchange->path);
    free (exchange->body);
    free (exchange->known);
    free (exchange->kept);
    free (exchange->session);
    free (exchange->site_index);
    free (exchange);
}

static void completed (
    void *user, struct MHD_Connection *connection, void **context, enum MHD_RequestTerminationCode why)
{
    struct gateway *gateway = user;
    struct exchange *exchange = *context;
    (void) why;
    if (exchange == NULL)
        return;
    connection_of (connection)->exchange = NULL;
    gateway->exchanges--;
    if (exchange->code != 0) {
        gateway->counters.requests++;
        gateway->counters.by_class[exchange->code / 100 % 6]++;
        gateway->counters.latency_us += gateway_now_us () - exchange->started_us;
        metrics_count_duration (exchange);
    }
    exchange_destroy (exchange);
    *context = NULL;
}

/* A page from elsewhere may have had its name pointed at this machine: only names that mean it are served here. */
static bool is_ours (const struct exchange *exchange)
{
    static const char *const loopback[] = {"localhost", "127.0.0.1", "[::1]"};
    const struct gateway *gateway = exchange->gateway;
    const char *host = exchange_header (exchange, MHD_HTTP_HEADER_HOST);
    if (!gateway->loopback && gateway->options.hosts_count == 0)
        return true;
    if (host == NULL) /* no browser: it says one always */
        return true;
    size_t len = host[0] == '[' ? strcspn (host, "]") + 1 : strcspn (host, ":");
    for (size_t i = 0; i < sizeof loopback / sizeof loopback[0]; i++) {
        if (strlen (loopback[i]) == len && strncasecmp (host, loopback[i], len) == 0)
            return true;
    }
    for (size_t i = 0; i < gateway->options.hosts_count; i++) {
        if (strlen (gateway->options.hosts[i]) == len && strncasecmp (host, gateway->options.hosts[i], len) == 0)
            return true;
    }
    return false;
}

static bool is_upload (const struct exchange *exchange)
{
    return photos_is_upload (exchange) || imports_owns (exchange);
}

static size_t body_max (const struct exchange *exchange)
{
    if (imports_owns (exchange))
        return SHEET_FILE_BYTES_MAX;
    return photos_is_upload (exchange) ? PICTURE_BYTES_MAX : exchange->gateway->options.body_max;
}

static void refuse_large (struct exchange *exchange)
{
    exchange->gateway->counters.too_large++;
    if (photos_is_upload (exchange))
        photos_refuse (exchange, PICTURE_TOO_MANY_BYTES);
    else
        problem_answer (exchange, MHD_HTTP_CONTENT_TOO_LARGE, "TOO_LARGE", NULL, "a body has at most %zu bytes here",
            body_max (exchange));
}

/* What can be said before the body has come. */
static void judge (struct exchange *exchange)
{
    const char *length = exchange_header (exchange, MHD_HTTP_HEADER_CONTENT_LENGTH);
    struct gateway *gateway = exchange->gateway;
    if (!is_ours (exchange)) {
        gateway->counters.refused_hosts++;
        problem_answer (exchange, MHD_HTTP_MISDIRECTED_REQUEST, "OTHER_HOST", NULL,
            "this gateway does not go by that name; name it with --host");
    } else if (!query_fits (exchange->uri)) {
        gateway->counters.too_large++;
        problem_answer (exchange, MHD_HTTP_URI_TOO_LONG, "TOO_LARGE", NULL,
            "the query is too long; send fewer or shorter parameters");
    } else if (memmem (exchange->uri, strcspn (exchange->uri, "?"), "%00", 3) != NULL) { /* it would end the path */
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", NULL, "a path cannot contain %%00; remove it");
    } else if (length != NULL && strtoull (length, NULL, 10) > body_max (exchange)) {
        refuse_large (exchange);
    }
}

static bool take_chunk (struct exchange *exchange, const char *data, size_t len)
{
    if (exchange->response != NULL)
        return true; /* answered already: the rest is only read */
    if (len > body_max (exchange) - exchange->body_len) {
        refuse_large (exchange);
        uploads_release (exchange);
        return true;
    }
    if (is_upload (exchange) && !uploads_reserve (exchange, len))
        return true;
    char *grown = realloc (exchange->body, exchange->body_len + len);
    if (grown == NULL)
        return false;
    exchange->body = grown;
    memcpy (grown + exchange->body_len, data, len);
    exchange->body_len += len;
    return true;
}

static void serve (struct exchange *exchange)
{
    if (api_owns (exchange->path))
        api_begin (exchange);
    else if (!metrics_answer (exchange))
        site_answer (exchange);
}

static enum MHD_Result give (struct exchange *exchange)
{
    uploads_release (exchange); /* the client may never read the response */
    provider_queue_leave (&exchange->gateway->queue, &exchange->ticket);
    metrics_count_slow (exchange);
    session_finish (exchange);
    answer_finish (exchange);
    if (exchange->response == NULL)
        return MHD_NO; /* no memory for one */
    return MHD_queue_response (exchange->connection, exchange->code, exchange->response);
}

static enum MHD_Result handle (void *user, struct MHD_Connection *connection, const char *url, const char *method,
    const char *version, const char *data, size_t *len, void **context)
{
    struct exchange *exchange = *context;
    (void) url;
    (void) version;
    if (exchange == NULL) {
        *context = exchange = exchange_new (user, connection, method);
        if (exchange == NULL)
            return MHD_NO;
        give_time (connection, is_upload (exchange) ? UPLOAD_S : BODY_S);
        judge (exchange);
        return exchange->response != NULL ? give (exchange) : MHD_YES;
    }
    if (*len > 0) {
        bool taken = take_chunk (exchange, data, *len);
        *len = 0;
        return taken ? MHD_YES : MHD_NO;
    }
    if (!exchange->suspended && exchange->response == NULL) {
        give_time (connection, 0);
        uploads_received (exchange);
        exchange->received_us = gateway_now_us ();
        work_run (exchange, serve);
    }
    if (exchange->response != NULL && work_is_idle (exchange))
        return give (exchange);
    exchange->suspended = true;
    MHD_suspend_connection (connection);
    return MHD_YES;
}

/* ---- the daemon */

static void log_line (void *user, const char *format, va_list args)
{
    struct gateway *gateway = user;
    char line[400];
    uint64_t now_us = gateway_now_us ();
    if (now_us < gateway->logged_us + 1000000) /* a client that makes mistakes all day must not fill the disk */
        return;
    gateway->logged_us = now_us;
    vsnprintf (line, sizeof line, format, args);
    line[strcspn (line, "\r\n")] = '\0';
    program_log (PROGRAM_LOG_INFO, "http: %s", line);
}

static bool is_loopback (const struct sockaddr *address)
{
    if (address->sa_family == AF_INET)
        return (ntohl (((const struct sockaddr_in *) (const void *) address)->sin_addr.s_addr) >> 24) == 127;
    return address->sa_family == AF_INET6 &&
           IN6_IS_ADDR_LOOPBACK (&((const struct sockaddr_in6 *) (const void *) address)->sin6_addr);
}

static bool listen_on (const struct addrinfo *address, int *fd)
{
    int one = 1;
    *fd = socket (address->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (*fd >= 0 && setsockopt (*fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one) == 0 &&
        bind (*fd, address->ai_addr, address->ai_addrlen) == 0 && listen (*fd, LISTEN_QUEUE) == 0)
        return true;
    int error = errno;
    if (*fd >= 0)
        close (*fd);
    errno = error;
    return false;
}

enum status http_open (struct gateway *gateway, const char **why)
{
    const struct gateway_options *options = &gateway->options;
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV}, *address;
    char port[8];
    int fd = -1;
    bool tls = options->tls_cert != NULL;
    unsigned flags = MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME | MHD_USE_ERROR_LOG | (tls ? MHD_USE_TLS : 0);
    snprintf (port, sizeof port, "%u", options->port);
    if (getaddrinfo (options->host, port, &hints, &address) != 0) {
        *why = "is no address; write for example 127.0.0.1:8080 or [::]:443";
        return STATUS_INVALID_ARGUMENT;
    }
    gateway->loopback = is_loopback (address->ai_addr);
    bool open = gateway->loopback || options->tls_cert != NULL || options->plain;
    bool listening = open && listen_on (address, &fd);
    freeaddrinfo (address);
    if (!open)
        *why = "can be reached from other machines: give --tls-cert and --tls-key, or --plain behind a proxy that does "
               "TLS";
    else if (!listening)
        *why = strerror (errno);
    if (!listening)
        return STATUS_INVALID_ARGUMENT;
    struct MHD_OptionItem items[] = {
        {MHD_OPTION_EXTERNAL_LOGGER, (intptr_t) log_line, gateway},
        {MHD_OPTION_LISTEN_SOCKET, fd, NULL},
        {MHD_OPTION_CONNECTION_LIMIT, (intptr_t) options->connections_max, NULL},
        {MHD_OPTION_CONNECTION_MEMORY_LIMIT, HEADERS_BYTES, NULL},
        {MHD_OPTION_CONNECTION_TIMEOUT, IDLE_S, NULL},
        {MHD_OPTION_STRICT_FOR_CLIENT, 1, NULL},
        {MHD_OPTION_NOTIFY_COMPLETED, (intptr_t) completed, gateway},
        {MHD_OPTION_NOTIFY_CONNECTION, (intptr_t) connection_notify, gateway},
        {MHD_OPTION_URI_LOG_CALLBACK, (intptr_t) request_begins, gateway},
        {tls ? MHD_OPTION_HTTPS_CERT_CALLBACK : MHD_OPTION_END, 0, tls ? (void *) (intptr_t) tls_choose : NULL},
        {MHD_OPTION_HTTPS_PRIORITIES, 0, (void *) (uintptr_t) TLS_PRIORITIES},
        {MHD_OPTION_END, 0, NULL},
    };
    gateway->handshakes_fd = epoll_create1 (EPOLL_CLOEXEC);
    if (gateway->handshakes_fd >= 0)
        gateway->daemon =
            MHD_start_daemon (flags, 0, NULL, NULL, handle, gateway, MHD_OPTION_ARRAY, items, MHD_OPTION_END);
    if (gateway->daemon != NULL)
        return STATUS_OK;
    close (fd);
    *why = "cannot be served: libmicrohttpd did not start";
    return STATUS_INTERNAL;
}

void http_close (struct gateway *gateway)
{
    for (struct connection *connection = gateway->connections; connection != NULL; connection = connection->next)
        handshakes_remove (gateway, &connection->handshake);
    close (gateway->handshakes_fd);
    if (gateway->daemon != NULL)
        MHD_stop_daemon (gateway->daemon);
    gateway->daemon = NULL;
    photo_cache_close (gateway);
}
