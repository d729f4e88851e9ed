#include "client/chaos/proxy/recorder.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/chaos/history/trace.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/web.h"

#define HEAD_MAX 32768 /* the gateway accepts no more */
#define CHUNK_SIZE 16384

struct connection {
    int client, gateway, file; /* gateway -1: it is down */
    char head[HEAD_MAX + 1];   /* of the response while a request is open, otherwise of the next request */
    size_t head_len;
    struct trace_call call; /* open if it has `started` */
};

/* ---- lines */

/* Writes the line of the start, or with a status that of the end. `code` is 0 without a response. */
static void record (struct connection *self, const char *status, unsigned long code, bool maybe_applied)
{
    const struct trace_call *call = &self->call;
    char line[512], end[192] = "", id[ID_TEXT_LEN + 1];
    unsigned long long now_ns = history_now_ns ();
    id_format (&call->request_id, id);
    if (status != NULL)
        snprintf (end, sizeof end,
            ",\"t\":%llu,\"latency_us\":%llu,\"request_id\":\"%s\",\"status\":\"%s\",\"maybe_applied\":%s", now_ns,
            (now_ns - call->begin_ns) / 1000, id, status, maybe_applied && call->write ? "true" : "false");
    id_format (&call->object, id);
    int len = snprintf (line, sizeof line,
        "{\"began\":%llu,\"pid\":%ld,\"http\":%lu,\"method\":\"%s\",\"object\":\"%s\",\"write\":%s,\"waits\":%s%s}\n",
        (unsigned long long) call->begin_ns, (long) getpid (), code, call->method != NULL ? call->method->name : "", id,
        call->write ? "true" : "false", call->waits ? "true" : "false", end);
    if (write (self->file, line, (size_t) len) != len)
        _exit (1); /* the run notices, instead of judging an incomplete record */
    self->call.started = status == NULL;
}

/* ---- heads */

static bool matches (const char *pattern, const char *path)
{
    while (*pattern != '\0') {
        if (*pattern == '{') {
            pattern = strchr (pattern, '}') + 1;
            path += strcspn (path, "/? ");
        } else if (*pattern++ != *path++) {
            return false;
        }
    }
    return *path == ' ' || *path == '?';
}

/* Leaves *id as it is unless the text begins with one. */
static void take_id (const char *text, struct id *id)
{
    struct id parsed;
    if (id_parse (bytes_of (text, strnlen (text, ID_TEXT_LEN)), &parsed) == STATUS_OK)
        *id = parsed;
}

static void begin_request (struct connection *self)
{
    char verb[8];
    int path_at = 0;
    if (sscanf (self->head, " %7[A-Z] %n", verb, &path_at) != 1 || strstr (self->head, " HTTP/1.") == NULL)
        return;
    const char *path = self->head + path_at, *prefer = strcasestr (path, "\nPrefer:");
    struct trace_call *call = &self->call;
    *call = (struct trace_call){.begin_ns = history_now_ns (), .write = strstr ("POST PUT PATCH DELETE", verb) != NULL};
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++)
        if (strcmp (web_routes[i].verb, verb) == 0 && matches (web_routes[i].path, path) &&
            (call->method == NULL || strchr (web_routes[i].path, '{') == NULL))
            call->method = method_by_number (web_routes[i].method);
    if (call->method != NULL)
        call->write = call->method->class == METHOD_WRITE || call->method->class == METHOD_SYSTEM_WRITE;
    call->waits = !call->write && ((prefer != NULL && strstr (prefer, "wait=") != NULL) ||
                                      (call->method != NULL && call->method->number == METHOD_NUMBER_EVENTS_READ));
    for (; *path == '/'; path += 1 + strcspn (path + 1, "/? "))
        take_id (path + 1, &call->object);
    record (self, NULL, 0, false);
}

static void end_request (struct connection *self)
{
    static const char id_header[] = "\nRequest-Id: ";
    const char *id = strcasestr (self->head, id_header);
    unsigned long code = strtoul (self->head + strcspn (self->head, " "), NULL, 10);
    bool still_running = code == 409 && strcasestr (self->head, "\nRetry-After:") != NULL;
    if (id != NULL)
        take_id (id + strlen (id_header), &self->call.request_id);
    if (code >= 500 || still_running)
        record (self, "UNAVAILABLE", code, true);
    else if (code == 429)
        record (self, "RESOURCE_EXHAUSTED", code, false);
    else if (code >= 200) /* "100 Continue" is not the response yet */
        record (self, code < 400 ? "OK" : "REFUSED", code, false);
}

/* The two sides take turns, so whatever one sends after its head is a body, and needs no parsing. */
static void observe (struct connection *self, bool from_gateway, const char *bytes, size_t len)
{
    for (size_t i = 0; i < len && self->call.started == from_gateway; i++) {
        self->head[self->head_len++] = bytes[i];
        const char *end = self->head + self->head_len;
        if (self->head_len < HEAD_MAX &&
            (self->head_len < 3 || (memcmp (end - 3, "\n\r\n", 3) != 0 && memcmp (end - 2, "\n\n", 2) != 0)))
            continue;
        self->head[self->head_len] = '\0';
        self->head_len = 0;
        (from_gateway ? end_request : begin_request) (self);
    }
}

/* ---- connections */

/* False: the connection is over. */
static bool pass (struct connection *self, bool from_gateway)
{
    char bytes[CHUNK_SIZE];
    ssize_t len = recv (from_gateway ? self->gateway : self->client, bytes, sizeof bytes, 0);
    if (len <= 0)
        return false;
    observe (self, from_gateway, bytes, (size_t) len);
    if (self->gateway < 0)
        return !self->call.started;
    return send (from_gateway ? self->client : self->gateway, bytes, (size_t) len, MSG_NOSIGNAL) == len;
}

static void *serve (void *user)
{
    struct connection *self = user;
    struct pollfd sides[] = {{.fd = self->client, .events = POLLIN}, {.fd = self->gateway, .events = POLLIN}};
    while (poll (sides, 2, -1) > 0 && pass (self, sides[0].revents == 0))
        continue;
    if (self->call.started)
        record (self, "UNAVAILABLE", 0, self->gateway >= 0);
    close (self->client);
    if (self->gateway >= 0)
        close (self->gateway);
    free (self);
    return NULL;
}

void recorder_run (int listener, uint32_t gateway_port, const char *path)
{
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons ((uint16_t) gateway_port), .sin_addr.s_addr = htonl (INADDR_LOOPBACK)};
    int file = open (path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600), on = 1;
    while (file >= 0) {
        pthread_t thread;
        int client = accept4 (listener, NULL, NULL, SOCK_CLOEXEC);
        if (client < 0 && errno == ECONNABORTED)
            continue;
        int gateway = client >= 0 ? socket (AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0) : -1;
        struct connection *self = gateway >= 0 ? malloc (sizeof *self) : NULL;
        if (self == NULL)
            return;
        *self = (struct connection){.client = client, .gateway = gateway, .file = file};
        setsockopt (client, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
        setsockopt (gateway, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
        if (connect (gateway, (struct sockaddr *) &address, sizeof address) != 0) {
            close (gateway);
            self->gateway = -1;
        }
        if (pthread_create (&thread, NULL, serve, self) != 0) {
            free (self);
            return;
        }
        pthread_detach (thread);
    }
}
