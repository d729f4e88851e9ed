/* maitre-gateway: the cluster's door for HTTP and JSON. One thread, one handle of libmaitre, no state that matters.
 *
 * Room: router/gateway/exchange (libmicrohttpd, jansson, libsodium, zlib, libmaitre). Ownership: `struct gateway` owns everything;
 * an exchange belongs to its HTTP request. Thread safety: none, all of it runs in one thread; api/imports.c and api/session_oidc.c are the exceptions.
 *
 * ../README.md lists the folders.
 *
 * The life of an exchange, each transition by the function named:
 *
 *   headers -> body -> api_begin -> [offers looked up] -> call under way -> api_answered -> [offers looked up] -> answered
 */
#ifndef MAITRED_ROUTER_GATEWAY_GATEWAY_H
#define MAITRED_ROUTER_GATEWAY_GATEWAY_H

#include <jansson.h>
#include <maitre.h>
#include <microhttpd.h>

#include "router/gateway/exchange/provider_queue.h"
#include "router/gateway/exchange/work.h"
#include "router/gateway/json/fields.h"
#include "router/gateway/oidc/oidc.h"
#include "router/metrics/histogram.h"
#include "schemas/generated/web.h"
#include "schemas/runtime/ids.h"
#include "schemas/runtime/method.h"

#define GATEWAY_TOKEN_MAX 1024 /* schemas/wire.cddl */
#define TRACEPARENT_LEN 55
#define GATEWAY_HOSTS_MAX 16
#define GATEWAY_ORIGINS_MAX 16
#define GATEWAY_PROXY_HOPS_MAX 8
#define WATCH_RECENT 1024
#define PAGING_POSITION_SIZE 64
#define NOT_COUNTED (-1)

#define HTTP_CLIENT_CLOSED 499 /* as in nginx */

struct call;
struct connection;
struct import_task;
struct photo_file;
struct session;
struct upload_sender;

struct gateway_options {
    const char *cluster_file, *endpoints; /* NULL: the environment's */
    char host[64];                        /* the address listened on */
    uint16_t port;
    const char *tls_cert, *tls_key;
    bool plain;                               /* HTTP without TLS although others than this machine can reach it */
    const char *hosts[GATEWAY_HOSTS_MAX];     /* names of the gateway, besides the loopback's */
    const char *origins[GATEWAY_ORIGINS_MAX]; /* sites whose scripts may call it; "*": all */
    size_t hosts_count, origins_count;
    const char *site;
    uint32_t deadline_ms, body_max, connections_max;
    uint32_t address_rate, token_rate; /* requests a second; 0: no limit */
    uint32_t address_writes;           /* an hour; 0: no limit */
    uint32_t guest_share;              /* percent; 100: no limit */
    uint32_t proxy_hops;               /* entries of X-Forwarded-For that trusted proxies add; 0: it is ignored */
    bool cards;                        /* the site offers to pay by card */
    const char *metrics;               /* the address of the private listener; NULL: none */
    const char *pid_file, *key_file;
    struct oidc_client oidc;
};

/* The lines of one kind that were logged in the present second. */
struct log_allowance {
    uint64_t since_us;
    uint32_t lines;
};

struct slow_request {
    size_t route; /* an index of slow_requests */
    uint64_t duration_us;
    char provider[ID_TEXT_LEN + 1], caller[ID_TEXT_LEN + 1];
};

struct gateway_counters {
    uint64_t requests, by_class[6]; /* answered 1xx .. 5xx; [0] is not used */
    uint64_t latency_us;
    struct histogram read_durations, write_durations;
    uint64_t calls; /* to the cluster */
    uint64_t refused_hosts, refused_sites, refused_rate, too_large, slow;
    uint64_t queued_reads, dropped;
    uint64_t slow_requests[WEB_ROUTE_COUNT + 1]; /* by route; the last is for all other paths */
    struct slow_request last_slow;
};

/* What everybody may see, as it was read last for somebody: sums alone. */
struct watch_recent {
    uint64_t request, reply, at_us;
    uint64_t asked_us; /* somebody who waits is reading it since */
};

struct gateway {
    struct gateway_options options;
    bool loopback; /* nobody but this machine can reach it */
    struct maitre *client;
    char key[GATEWAY_TOKEN_MAX + 1]; /* its own API key; "": none */
    struct MHD_Daemon *daemon;
    struct kinds *kinds;
    struct guest_share *guest_share;
    struct route_admission *by_address, *by_token, *writes, *logins; /* NULL: no limit */
    uint8_t *room; /* scratch space for one request or reply; each running step has its own */
    size_t room_size;
    struct gateway_counters counters;
    struct metrics_server *metrics_server; /* of --metrics; NULL: none */
    uint64_t metrics_due_us;
    uint32_t exchanges; /* under way */
    bool draining;
    bool proxy_warned;
    bool closing; /* no more calls are started */
    struct work_scheduler work;
    struct provider_queue reads; /* by visitor (exchange/calls.h) */
    uint8_t hash_key[16];
    uint64_t logged_us; /* a complaint of libmicrohttpd */
    struct log_allowance failure_log, slow_log, oidc_log;
    char *openapi; /* made at the start */
    json_t *docs;  /* likewise: the HTML of each page of /docs, by path */
    struct connection *connections;
    LIST_HEAD (, handshake) handshakes; /* server/handshakes.h */
    int handshakes_fd;
    struct exchange *firsts;   /* under way, with an Idempotency-Key that they were the first to bring */
    struct exchange *watchers; /* requests that wait for a change */
    uint32_t watching;
    struct provider_queue queue; /* of new bookings and orders */
    struct watch_recent recent[WATCH_RECENT];
    struct stream *streams; /* that listen to events */
    uint32_t streaming;
    struct photo_file *photos; /* api/photo_cache.h; the one used last is first */
    struct photo_file *photos_loading;
    struct import_task *imports;          /* api/imports.c: under way */
    struct oidc_task *oidc_tasks;         /* api/session_oidc.c: under way */
    int imports_fd;                       /* readable when one of them has ended */
    struct upload_sender *upload_senders; /* server/uploads.c */
    size_t photo_bytes;                   /* of all photo files in memory */
    size_t upload_bytes;                  /* of all bodies of photo uploads */
};

/* An answer of the cluster that waits for offers to be looked up. */
struct kept_reply {
    struct maitre_reply reply;
    char bytes[];
};

/* The Idempotency-Key of an exchange (api/once.h). */
struct once {
    bool given, taken;
    bool first;                    /* nobody had taken it before: this exchange is the one to wait for */
    struct bytes text;             /* borrowed from the header */
    struct id request;             /* that took the key */
    struct exchange *next, **link; /* in the gateway's `firsts`: the next one, and the pointer to this one */
};

/* What is added to the reply of an exchange's call (api/related.c). */
struct related {
    const struct web_route *getter; /* of the object that a write changed; NULL: the reply is enough */
    json_t *replies;                /* by id: the encoded reply, or null while it is read or if there is none */
    size_t bytes;                   /* of the replies */
    bool early;                     /* the read that was sent together with the write is under way */
    bool offers, providers;         /* what `expand` asks for */
    bool reading;                   /* the reads under way are for these additions */
    bool failed;
};

/* The earlier pages of a response that the gateway makes whole (api/collect.c). */
struct collected {
    json_t *rows;
    size_t bytes;
    uint64_t sum; /* of their replies */
    bool goes_on; /* the next page is to be asked for */
};

struct exchange {
    struct gateway *gateway;
    struct MHD_Connection *connection;
    char *uri;  /* as it came */
    char *path; /* without the query, decoded */
    const char *verb;
    uint64_t started_us;
    uint64_t received_us; /* when the whole request was there; 0: not yet */
    struct id visitor;    /* visitor_address */
    struct id subject;    /* the id by which its call is routed */
    struct work work;
    LIST_HEAD (, call) calls;
    uint32_t reads;
    bool gone; /* the caller has hung up */
    char *body;
    size_t body_len;
    struct {
        size_t bytes;                 /* its share of the gateway's */
        struct upload_sender *sender; /* NULL: no more of the body is expected */
        struct exchange *next;        /* of the same sender, begun earlier */
    } upload;                         /* server/uploads.c */

    const struct web_route *route;
    const struct method *method;
    json_t *input;
    struct session *session; /* of the site's cookie; NULL: none */
    struct id principal;     /* as the token says; the cluster judges it */
    bool guest;              /* the token is a guest's key or link */
    bool appointed;          /* it is an API key, or has a role that an administrator gives */
    bool claims_checked;     /* api/guest_share.c */
    struct id request_id;
    struct once once;
    struct provider_ticket ticket; /* in the gateway's queue */
    struct fields_context context;
    struct kind *known;
    size_t known_size;
    struct kept_reply *kept;
    struct related related;
    struct collected collected;
    struct {
        size_t size; /* 0: not given */
        char position[PAGING_POSITION_SIZE];
    } paging; /* api/paging.c */
    struct {
        struct id id;
        struct photo_file *file; /* that is being read */
        struct exchange *next;   /* that waits for the same file */
        size_t filled;
        bool replayed;
    } photo; /* api/photos.c */
    struct {
        uint64_t request, reply; /* their sums */
        uint64_t looked_us, wake_us;
        struct exchange *next;
        char tag[32]; /* of the answer that the caller has */
    } watch;

    char *site_index; /* server/site_page.c: the page that waits for its provider */

    struct stream *stream; /* of events; NULL: none */
    bool added_kinds;      /* the gateway, not the caller, has named the kinds of events */
    struct MHD_Response *response;
    unsigned code;                    /* 0: not answered yet */
    int64_t address_left, token_left; /* requests that are still admitted; NOT_COUNTED */
    uint32_t lookups;                 /* under way */
    uint32_t node;                    /* that alone can answer; 0: any */
    bool csv, html, xml, ics, suspended;
    bool makes;                            /* a thing whose id is made here */
    char token[GATEWAY_TOKEN_MAX + 1];     /* "": nobody's */
    char traceparent[TRACEPARENT_LEN + 1]; /* "": none */
};

/* ---- clock.c */

uint64_t gateway_now_us (void); /* monotonic */
uint64_t gateway_now_ms (void); /* since 1970 */
uint64_t gateway_random (void);

/* A header of the request, or NULL. Borrowed. */
static inline const char *exchange_header (const struct exchange *exchange, const char *name)
{
    return MHD_lookup_connection_value (exchange->connection, MHD_HEADER_KIND, name);
}

/* ---- answer.c: each gives the exchange its answer. The first one counts. */

/* Takes the JSON over. NULL is an answer of 500: there was no memory. */
void answer_json (struct exchange *exchange, unsigned code, json_t *body, const char *type);
/* Copies the bytes. */
void answer_bytes (struct exchange *exchange, unsigned code, const char *type, const void *data, size_t len);
/* One more header. */
void answer_header (struct exchange *exchange, const char *name, const char *format, ...)
    __attribute__ ((format (printf, 3, 4)));
/* Copies headers that every answer has, and those that the exchange needs. */
void answer_finish (struct exchange *exchange);

/* ---- problem.c */

/* The body of an error response, for a caller that adds fields to it. */
json_t *problem_new (struct exchange *exchange, unsigned code, const char *reason, const char *detail);
/* What went wrong, in the gateway's own words. field may be NULL. */
void problem_answer (struct exchange *exchange, unsigned code, const char *reason, const char *field,
    const char *format, ...) __attribute__ ((format (printf, 5, 6)));
/* What the cluster or the library said. False: offers are wanted first, and nothing was answered. */
bool problem_from (struct exchange *exchange, const struct maitre_reply *reply);

/* ---- visitor.c */

/* The address that a request comes from; of IPv6 its network. */
struct id visitor_address (const struct exchange *exchange);
/* A hash of that address, for which nobody can choose collisions. */
uint32_t visitor_hash (const struct exchange *exchange);
/* Whether a program on this machine made the request for itself, as far as a proxy can be recognised. */
bool visitor_is_local (const struct exchange *exchange);
/* Whether the visitor reaches the gateway, or the proxy in front of it, over TLS. */
bool visitor_uses_tls (const struct exchange *exchange);
#define VISITOR_TEXT_SIZE 46
void visitor_text (const struct exchange *exchange, char out[VISITOR_TEXT_SIZE]);
/* Reads the gateway's own API key, without a path from the environment. NULL, or why not, in words that follow the path. */
const char *visitor_key_read (struct gateway *gateway, const char *path);
/* Says in the log if the cluster does not take it for a gateway's. */
void visitor_key_check (struct gateway *gateway);

/* ---- limits.c */

bool limits_open (struct gateway *gateway);
void limits_close (struct gateway *gateway);
/* False: there were too many, and the exchange has its answer. */
bool limits_admit_address (struct exchange *exchange);
bool limits_admit_token (struct exchange *exchange);
bool limits_admit_write (struct exchange *exchange);
/* For the writes of the site's session. They are counted apart, so that guests' writes cannot lock out the staff. */
bool limits_admit_login (struct exchange *exchange);
/* Counts one more request of the address, and answers nothing. False: there were too many. */
bool limits_charge_address (struct exchange *exchange);
/* How many more requests are admitted, in the answer's headers. */
void limits_tell (struct exchange *exchange);

/* ---- trace.c */

/* Takes the caller's traceparent, if it is one. */
void trace_take (struct exchange *exchange);
/* The part of it that names the whole trace, 32 digits. Pre: there is one. */
#define TRACE_ID(exchange) ((exchange)->traceparent + 3)
#define TRACE_ID_LEN 32
/* A line in the log: the gateway or the cluster could not answer. */
void trace_failure (struct exchange *exchange, unsigned code, const char *reason);
/* Logs why a login through OpenID Connect failed. */
void trace_oidc_failure (struct exchange *exchange, const char *reason, const char *message);
/* Counts and logs a request that took long. */
void trace_slow (struct exchange *exchange, uint64_t duration_us);

#endif
