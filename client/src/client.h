/* What the files of libmaitre share: the handle, its nodes, its calls, and who does what.
 *
 * Room: client (libzmq, one IO thread of its). Ownership: `struct maitre` owns everything here. Thread safety: one
 * thread at a time per handle; handles share nothing.
 *
 *   maitre.c          options, life and death of a handle           client_file.c   the client file, endpoint lists
 *   client_call.c     slots, start, finish, cancel                  client_node.c   sockets, monitors, frames
 *   client_retry.c    when and where an attempt is repeated         client_map.c    shard -> leader
 *   client_answer.c   what a reply means                            client_loop.c   descriptors, timers, process
 *   client_timer.c    the calls by the time they wake               client_trace.c  the flight recorder
 *   client_invoke.c   blocking calls, typed requests and replies    api_*.c         the typed functions
 *   client_guard.c    who may use a handle now                      client_typed.c  the structs of maitred.h
 *   client_list.c     lists that page by themselves               client_seen.c   what lists must know of
 *   client_known.c    nodes that the client file does not have yet  client_members.c  who belongs to the cluster
 *   client_resolve.c  host names                                    client_origin.c   where new feeds start
 *   client_observe.c  the program's log and other callbacks         client_fields.c   fields that are set in part
 *
 * The life of a call, each transition by the function named:
 *
 *   start -> WAITING --client_retry_send--> SENT --client_answer--> finished
 *               ^  ^                         |  |
 *               |  '--- no node is up -------'  '- refused for now --> PAUSED --client_retry_wake--> WAITING
 *               '------ connection lost, attempt timed out -----'
 *
 * Invariants (client_check)
 *  1. A call that is not free is in the timer heap, and in exactly one list: its node's when SENT, else the waiting one.
 *  2. `unknown` is set once an attempt of a write left and ended without a definite answer, and never cleared.
 *  3. outstanding counts the calls of the user, not the library's own.
 */
#ifndef MAITRE_CLIENT_H
#define MAITRE_CLIENT_H

#include <stdatomic.h>
#include <sys/types.h>
#include <zmq.h>

#include <maitre_typed.h>

#include "client/src/client_origin.h"
#include "schemas/generated/common.h"
#include "schemas/generated/events.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/wire.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

#define CLIENT_MESSAGE_BYTES 65536 /* of several calls; a larger call is sent alone */
#define CLIENT_NODES_MAX 256
#define CLIENT_OUTSTANDING_MAX 65536
#define CLIENT_OWN_CALLS (8 + CLIENT_PROBES_MAX) /* slots beyond the user's bound for the library's own */
#define CLIENT_DEADLINE_MS_MAX 3600000
#define CLIENT_TOKEN_MAX 1024
#define CLIENT_BODY_MAX (1024 * 1024)                /* what a node accepts */
#define CLIENT_REPLY_MAX (16 * 1024 * 1024)          /* the largest list, with room */
#define CLIENT_LONGER_LISTS_BYTES (64 * 1024 * 1024) /* by which a decoded reply may exceed its schema */
#define CLIENT_TRACE_MAX 256
#define CLIENT_KEY_LEN 40 /* Z85 */
#define CLIENT_NAME_MAX 64
#define CLIENT_ADDRESS_MAX 64  /* schemas/wire.cddl */
#define CLIENT_TRACE_LEN 55    /* schemas/wire.cddl */
#define CLIENT_SEEN_MAX 16     /* as many as a list may name */
#define CLIENT_REDIRECTS_MAX 3 /* leader hints followed without a pause */
#define CLIENT_WARNINGS_MAX 64

/* What is known about a node's host name. */
struct client_name {
    char endpoint[CLIENT_ADDRESS_MAX + 16]; /* with a numeric address; "": none yet */
    uint64_t chosen_us;
    uint64_t due_us; /* of client_resolve_tick; 0: never */
    struct client_lookup *lookup;
    bool failed; /* the last look-up found nothing */
};

struct client_observer {
    maitre_log_fn *log;
    maitre_connection_fn *connection;
    maitre_call_fn *call;
    void *log_user, *connection_user, *call_user;
    enum maitre_log_level log_level;
    bool logging;   /* the log callback is running, so the handle may be in any state */
    FILE *warnings; /* for warnings about fields while there is no log callback; may be NULL */
    uint64_t warned[CLIENT_WARNINGS_MAX], warned_count;
};

struct client_node {
    uint32_t number; /* as users and the cluster count: 1 .. */
    char endpoint[ENDPOINT_TEXT_LEN_MAX + 1];
    char key[CLIENT_KEY_LEN + 1];       /* "" without CURVE */
    char other_key[CLIENT_KEY_LEN + 1]; /* that it may have instead; "" */
    void *socket, *monitor;             /* NULL between a connection that broke and the next one */
    uint64_t renew_us;                  /* when they are made anew; 0: they are there */
    bool up;                            /* a handshake succeeded and the connection has not broken since */
    bool ready;                         /* there may be something to receive */
    bool doubted;                       /* an attempt timed out, and nothing has come since */
    bool heard;                         /* monitor has events */
    struct call *calls;                 /* SENT to this node */
    bool many;                          /* takes several calls in one message */
    bool packed;                        /* ... and in one frame */
    uint8_t *held;                      /* the message that is still open, packed; NULL until the first one */
    uint32_t held_count;                /* calls of that message; 0: none is open */
    size_t held_bytes;
    uint64_t held_until_us; /* when that message is sent at the latest */
    uint64_t missed_us;     /* since when it has no connection; 0: it has one */
    bool left;              /* the last ring did not list it: it gets no call unless one names it */
    bool gone;              /* known to be removed or forbidden: it has no connection, and gets no call at all */
    bool listed;            /* by a ring, or by a file that names its epoch */
    bool asked;             /* for its ring, in the present cross-check */
    bool reported_up, reported_unreachable;
    struct client_name name;
    char other[ENDPOINT_TEXT_LEN_MAX +
               1]; /* where else it may be: the file and the cluster may call it differently; "" */
};

enum call_state { CALL_FREE, CALL_WAITING, CALL_SENT, CALL_PAUSED };

/* Why the last attempt failed, for the day when it was the last. */
struct call_failure {
    enum status status;
    uint32_t retry_after_ms;
    char reason[REASON_TEXT_LEN_MAX + 1];
    char message[501];
};

/* An API key or access token, shared by the handle and the calls that began with it. */
struct client_token {
    uint32_t uses;
    uint32_t len;
    char text[];
};

#define CLIENT_OPEN_ATTEMPTS 8

struct call {
    uint32_t slot, generation;
    enum call_state state;
    bool own; /* the library's own: not counted, not recorded */
    bool write;
    bool unknown;    /* invariant 2 */
    bool avoid_last; /* the last node asked is no good at the moment */
    bool has_request_id;
    const struct method *method; /* NULL: not known to this library */
    char name[CLIENT_NAME_MAX + 1];
    struct id request_id;
    struct client_token *token; /* NULL: none. A repeat keeps the principal of the first attempt */
    zmq_msg_t body;
    char traceparent[CLIENT_TRACE_LEN + 1]; /* "": none */
    char address[CLIENT_ADDRESS_MAX + 1];   /* "": none */
    uint64_t started_us, deadline_us, wake_us;
    uint64_t wait_us;       /* that the request itself asks the node to wait */
    uint64_t origin_serial; /* of the newest feed when the call started */
    uint64_t feed_wait_us;  /* until when a write waits for the origin of a feed in another shard; 0: it never waited */
    uint64_t retry_until_us; /* of maitre_retry_async; 0: this is the first call */
    bool retry_unknown;      /* an earlier call of maitre_retry_async may have been applied */
    uint32_t deadline_ms;    /* of its options */
    uint32_t heap_at;        /* 1 .. */
    uint32_t attempts, attempts_max;
    uint32_t failures; /* in a row: the exponent of the pause */
    uint32_t timeouts; /* attempts without an answer: the exponent of the attempt's time */
    uint32_t redirects;
    uint32_t pinned; /* node number, 0: any */
    uint32_t node;   /* index + 1 of the last node asked, 0: none */
    /* Of a read: the attempts that a node may still be working on, by their number modulo the size. */
    struct open_attempt {
        uint32_t node; /* index + 1; 0: none */
        uint8_t number;
    } open[CLIENT_OPEN_ATTEMPTS];
    struct call *previous, *next, **list;
    struct call_failure *failure; /* NULL: none yet */
    maitre_reply_fn *answer;
    void *user;
};

/* What maitre_retry_async needs of a call whose slot is free again. It owns the call's body and token. */
struct failed_call {
    struct call call;
    const struct maitre_reply *reply; /* NULL once the call is repeated */
};

struct client_map {
    uint32_t shard_count; /* 0: not known yet */
    uint64_t epoch;       /* the newest that the nodes' list was taken from */
    uint16_t *leaders;    /* [0 .. shard_count]: index + 1 of the node, 0: not known */
    bool asking;
    bool answered;         /* the first question has ended, one way or the other */
    uint64_t ask_again_us; /* not before; 0: nothing to ask */
    uint64_t asked_us;     /* when the last question began */
    uint64_t active_us;    /* when the program last used the handle; 0: never */
    uint64_t check_us;     /* when the cross-check began (client_members.c); 0: none is under way */
    uint32_t check_rings;  /* that it has had */
};

struct maitre {
    volatile uint8_t *fork_page; /* holds 1; the kernel wipes it in a forked child. NULL: ask getpid () */
    pid_t maker;
    _Atomic (const void *) thread; /* that is inside now; NULL: none */
    uint32_t entered;              /* its calls inside each other */
    void *context;
    uint64_t monitors;                                                         /* made so far, for their names */
    char client_public[CLIENT_KEY_LEN + 1], client_secret[CLIENT_KEY_LEN + 1]; /* "" without CURVE */
    uint32_t deadline_ms, attempt_ms, backoff_ms, backoff_max_ms, outstanding_max;
    struct client_token *token; /* of calls that name none; NULL: none */

    struct client_node *nodes; /* room for CLIENT_NODES_MAX: pointers to them stay good */
    uint32_t node_count, next_node, next_doubted;
    char *file;           /* the client file; NULL: none */
    bool news;            /* what is known of the nodes is more than it says */
    char cluster[33];     /* as it says */
    bool numbers_guessed; /* from a list of endpoints, until the ring is known */
    struct client_map map;
    struct sandbox_clock *sandbox_clock; /* mapped if the client file is a sandbox's; else NULL */

    struct call **calls; /* by slot, made on demand */
    uint32_t call_count, *free_slots, free_count;
    uint32_t outstanding;
    uint32_t delivered; /* callbacks of the present maitre_process */
    struct call **heap; /* [1 .. heap_count], smallest wake_us first */
    uint32_t heap_count;
    struct call *waiting;
    struct failed_call *failed; /* whose callback is running; NULL: none */
    struct client_origins origins;
    struct client_observer observer;
    _Atomic bool interrupted;

    int epoll, event, timer;
    bool fd_used, event_set, inside;
    bool gathering;          /* calls that start now go out together at the end of the turn */
    uint64_t timer_us;       /* what `timer` is set to; 0: off */
    _Atomic uint64_t random; /* ids are unique even where threads share a handle by mistake */

    struct client_seen {
        uint32_t shard;
        uint64_t at_us;
        uint8_t len, cursor[EVENT_CURSOR_LEN_MAX];
    } seen[CLIENT_SEEN_MAX]; /* what this handle has changed, newest first: lists of one's own name it */
    uint32_t seen_count;
    bool near;           /* maitre_lists_near */
    uint64_t crowded_us; /* when it last changed more at once than a list may name: then lists ask everywhere */

    uint8_t *scratch; /* requests on their way out, arenas of replies */
    size_t scratch_size;
    struct maitre_error error;
    uint8_t
        refusal[2 * REFUSAL_ENCODED_MAX]; /* of the last call that a node refused; the public struct does not grow */
    size_t refusal_len;
    struct maitre_trace trace[CLIENT_TRACE_MAX];
    uint64_t trace_count;
    int trace_fd;      /* of MAITRE_TRACE_FILE; -1: none */
    bool trace_starts; /* MAITRE_TRACE_STARTS is set */
};

/* ---- client_guard.c */

/* Before anything of the handle is touched; on OK client_leave follows. `waits`: not from inside a callback. Any other
 * status is the caller's to return: maitre_error () has the words already. */
enum maitre_status client_enter (struct maitre *client, bool waits) WARN_UNUSED;
void client_leave (struct maitre *client);
/* What maitre_error (NULL) says from now on: why the last maitre_new of this thread failed; NULL: it did not. */
void client_guard_made (const struct maitre_error *error);
/* An argument that the library itself finds wrong; `field` names it. Returns status, or why the handle cannot be used
 * at all. */
enum maitre_status client_refuse (struct maitre *client, enum maitre_status status, const char *field,
    const char *format, ...) __attribute__ ((format (printf, 4, 5)));

/* What maitre_error (client) says again, after other calls. */
void client_error_again (struct maitre *client, const struct maitre_error *error);
/* A copy of the options, or the defaults for NULL. */
struct maitre_call_options client_options (const struct maitre_call_options *options);

/* ---- client_file.c */

/* Reads the client file, or the list of endpoints, into client->nodes and the keys. INVALID_ARGUMENT, NOT_FOUND or
 * RESOURCE_EXHAUSTED, with the words in *error. */
enum status client_file_read (struct maitre *client, const char *path, struct maitre_error *error) WARN_UNUSED;
enum status client_file_endpoints (struct maitre *client, const char *list, struct maitre_error *error) WARN_UNUSED;
/* Adds a node. RESOURCE_EXHAUSTED: too many, or no memory. INVALID_ARGUMENT: endpoint or key too long or empty. */
enum status client_file_add (
    struct maitre *client, uint32_t number, struct bytes endpoint, struct bytes key) WARN_UNUSED;

/* ---- client_known.c */

void client_known_read (struct maitre *client);        /* after the client file */
void client_known_write (const struct maitre *client); /* if anything of it has changed */
/* Reads both files again, and takes their nodes if somebody has written newer ones there. */
void client_known_reload (struct maitre *client);

/* ---- client_members.c */

struct ring_reply;
/* Takes nodes, addresses and keys from a ring, unless it is older than what is known. */
void client_members_take (struct maitre *client, const struct ring_reply *ring);
/* Adds a node to a handle that is running, and connects to it. */
void client_members_add (struct maitre *client, uint32_t number, struct bytes endpoint, struct bytes key);
void client_members_set_gone (struct maitre *client, struct client_node *node, bool gone);
/* Closes the connections to nodes that are gone. Not while a node's messages are being received. */
void client_members_disconnect (struct maitre *client, uint64_t now_us);
/* The program uses the handle. Begins a cross-check if it has not done so for a while. */
void client_members_touch (struct maitre *client, uint64_t now_us);
/* The next node whose ring the cross-check needs. NULL: none is up, or the cross-check is over, also by this call. */
struct client_node *client_members_check_next (struct maitre *client, uint64_t now_us);
uint64_t client_members_check_end_us (const struct maitre *client); /* Pre: one is under way */
/* Until when the call must wait for the cross-check; 0: it need not. */
uint64_t client_members_hold_us (const struct maitre *client, const struct call *call);

/* ---- maitre.c */

/* True in the process that made the handle. */
bool client_alive (const struct maitre *client);
/* Fills *error; status is returned. reason and message are cut to fit. */
enum status client_error (struct maitre_error *error, enum status status, const char *reason, const char *format, ...)
    __attribute__ ((format (printf, 4, 5)));
uint64_t client_now_us (void); /* monotonic */
uint64_t client_random (struct maitre *client);
/* At least size bytes at client->scratch; what was there is lost. NULL: no memory. */
uint8_t *client_scratch (struct maitre *client, size_t size);

/* ---- client_clock.c */

/* Maps the clock file beside a sandbox's client file. */
bool client_clock_open (struct maitre *client, const char *client_file);
void client_clock_close (struct maitre *client);

/* The first line of a text as a token with one use. NULL in *out: it is empty. INVALID_ARGUMENT: too long.
 * RESOURCE_EXHAUSTED: no memory. */
enum status client_token_new (struct maitre *client, struct bytes text, struct client_token **out) WARN_UNUSED;
struct client_token *client_token_share (struct client_token *token); /* NULL is fine */
void client_token_release (struct client_token **token);              /* and NULL in it */

/* ---- client_node.c */

enum status client_node_open (struct maitre *client, struct client_node *node) WARN_UNUSED;
void client_node_close (struct client_node *node);
/* Before the last client_node_close: what is on its way may leave. */
void client_node_finish (struct client_node *node);
/* What was heard of its keys: the one that it uses, and the one that it goes over to, or nothing. The next connection goes by them. */
void client_node_keys (struct maitre *client, struct client_node *node, struct bytes key, struct bytes next);
/* Looks for a node without a connection elsewhere, and next time here again. */
void client_node_move (struct maitre *client, struct client_node *node, struct bytes endpoint, uint64_t now_us);
/* Connects again at once. Pre: it has no connection. */
void client_node_reconnect (struct maitre *client, struct client_node *node, uint64_t now_us);
/* Nobody looks for it any more. Pre: it has no connection. */
void client_node_leave (struct maitre *client, struct client_node *node);
/* Opens it again, or says when to try again. */
void client_node_renew (struct maitre *client, struct client_node *node, uint64_t now_us);
/* Tells the nodes that still have an attempt of this read that nobody waits for it. */
void client_node_cancel (struct maitre *client, struct call *call, uint64_t now_us);
/* Sends one attempt of the call. UNAVAILABLE: the node takes nothing now. */
enum status client_node_send (
    struct maitre *client, struct client_node *node, struct call *call, uint64_t now_us) WARN_UNUSED;
/* Sends what client_node_send gathered, unless the client is busy and more calls are about to follow. */
void client_nodes_flush (struct maitre *client, uint64_t now_us);
/* Receives up to `max` messages; true when there may be more. */
bool client_node_receive (struct maitre *client, struct client_node *node, uint32_t max, uint64_t now_us);
/* Takes in what the monitor saw: connections made and broken. */
void client_node_listen (struct maitre *client, struct client_node *node, uint64_t now_us);
/* True when the socket has something to receive right now. */
bool client_node_readable (struct client_node *node);

/* ---- client_resolve.c */

/* Returns whether the endpoint has a host name. If so, node->name.endpoint is what to connect to, once it is known. */
bool client_resolve_begin (struct client_node *node);
void client_resolve_tick (struct maitre *client, struct client_node *node, uint64_t now_us);
/* Forgets the name and its address, without waiting for a look-up. */
void client_resolve_close (struct client_node *node);

/* ---- client_observe.c */

void client_log (struct maitre *client, enum maitre_log_level level, const char *format, ...)
    __attribute__ ((format (printf, 3, 4)));
/* Reports a change of the node's connection. The callback may start and cancel calls. */
void client_observe_node (struct maitre *client, struct client_node *node, uint64_t now_us);

/* ---- client_fields.c */

/* Warns once for each field. */
void client_fields_warn (struct maitre *client, const char *type, const char *field, const char *why);
/* Returns why the bytes must be refused, or NULL. */
const char *client_fields_bytes (struct maitre *client, const char *type, const char *field, struct maitre_bytes bytes);
/* The same for the note of a hand-written struct. */
enum maitre_status client_fields_note (struct maitre *client, const char *type, struct maitre_bytes note) WARN_UNUSED;

/* ---- api_retry.c */

/* Whether this failure shows that no earlier call with its request id was applied. */
bool client_reply_is_refusal (const struct maitre_reply *reply);

/* ---- client_seen.c */

/* Remembers where in the feed a change stands, by its answer. */
void client_seen_note (struct maitre *client, const struct call *call, struct bytes body, uint64_t now_us);
/* The request of a list as it leaves: with these places, unless the caller names some. copy has room for the request; cursors for
 * CLIENT_SEEN_MAX. */
const void *client_seen_name (
    const struct maitre *client, const struct method *method, const void *request, void *copy, struct bytes *cursors);

/* ---- client_map.c */

/* The shard of a call, or UINT32_MAX when the map is not known or the call has none. */
uint32_t client_map_shard (const struct maitre *client, const struct call *call);
/* The node to ask next, or NULL when none is up. */
struct client_node *client_map_choose (struct maitre *client, const struct call *call);
/* Notes that the node leads the shard; true when that is news. */
bool client_map_hint (struct maitre *client, uint32_t shard, uint32_t node_index);
/* Index of the node with that endpoint, UINT32_MAX: none. */
uint32_t client_map_endpoint (const struct maitre *client, struct bytes endpoint);
/* Takes the body of an answer to cluster.Ring, whoever asked. False: it does not decode, or there is no memory. */
bool client_map_take (struct maitre *client, struct bytes body);
/* Asks for the ring when it is time to. */
void client_map_tick (struct maitre *client, uint64_t now_us);
/* A reply carried this epoch. */
void client_map_epoch (struct maitre *client, uint64_t epoch, uint64_t now_us);

/* ---- client_call.c */

/* What client_call_start needs; the body is copied. */
struct call_start {
    const struct method *method; /* NULL: name is of a method this library does not know */
    const char *name;
    struct bytes body;
    const struct maitre_call_options *options; /* may be NULL */
    bool has_request_id;
    struct id request_id;
    uint32_t delay_ms;          /* before the first attempt */
    const struct call *repeats; /* for maitre_retry_async: the call that failed; otherwise NULL */
    bool own;
    maitre_reply_fn *answer;
    void *user;
};
enum status client_call_start (struct maitre *client, const struct call_start *start, uint64_t *number) WARN_UNUSED;
/* A fresh request id for that placement hash. */
struct id client_call_request_id (struct maitre *client, uint32_t hash);
uint64_t client_call_number (const struct call *call);
struct call *client_call_find (const struct maitre *client, uint32_t slot, uint32_t generation);
/* Moves the call into a list (a node's calls or client->waiting). */
void client_call_move (struct call *call, struct call **list);
/* Frees the slot, then calls back. reply->request_id and the counters are filled in here. */
void client_call_finish (struct maitre *client, struct call *call, struct maitre_reply *reply, uint64_t now_us);
/* The same without an answer from a node. */
void client_call_fail (struct maitre *client, struct call *call, enum status status, const char *reason,
    const char *message, uint64_t now_us);
/* Asserts the invariants. */
void client_check (const struct maitre *client);

/* ---- client_retry.c */

/* Sends a waiting call to the best node, or leaves it waiting. */
void client_retry_send (struct maitre *client, struct call *call, uint64_t now_us);
/* Sends it after a pause. */
void client_retry_later (struct maitre *client, struct call *call, uint64_t wake_us);
/* The time of the call has come: deadline, attempt timeout, or end of a pause. */
void client_retry_wake (struct maitre *client, struct call *call, uint64_t now_us);
/* The reply is a fault that a sandbox has injected. */
bool client_retry_is_injected (const struct maitre *client, const struct reply_header *header);
/* The node answered that it cannot now. */
void client_retry_refused (
    struct maitre *client, struct call *call, const struct reply_header *header, uint64_t now_us);
/* The connection of everything in node->calls broke. */
void client_retry_lost (struct maitre *client, struct client_node *node, uint64_t now_us);
/* A node came up: whatever waits goes out. */
void client_retry_waiting (struct maitre *client, uint64_t now_us);
/* The shard has a leader: its calls need not pause any longer. */
void client_retry_led (struct maitre *client, uint32_t shard, uint64_t now_us);

/* ---- client_answer.c */

/* One reply from a node; both frames are borrowed. False: garbage, or `more` follows in its message although it does
 * not say many; it was dropped. */
bool client_answer (struct maitre *client, struct client_node *node, struct bytes header, struct bytes body, bool more,
    uint64_t now_us);

/* ---- client_timer.c */

void client_timer_set (struct maitre *client, struct call *call, uint64_t wake_us); /* adds or moves */
void client_timer_remove (struct maitre *client, struct call *call);
uint64_t client_timer_next (const struct maitre *client); /* UINT64_MAX: none */

/* ---- client_loop.c */

enum status client_loop_open (struct maitre *client) WARN_UNUSED;
void client_loop_close (struct maitre *client);
enum status client_loop_watch (struct maitre *client, struct client_node *node) WARN_UNUSED;
void client_loop_unwatch (struct maitre *client, struct client_node *node); /* before it is closed */
/* maitre_process for functions that wait for events. Returns CANCELLED instead if maitre_interrupt was called before,
 * and returns OK early if it is called meanwhile. */
enum maitre_status client_loop_wait (struct maitre *client, int timeout_ms) WARN_UNUSED;
/* After a change outside of maitre_process: keeps the user's descriptor honest. */
void client_loop_touched (struct maitre *client);

/* ---- client_trace.c */

enum status client_trace_open (struct maitre *client, struct maitre_error *error);
void client_trace_close (struct maitre *client);
void client_trace_start (struct maitre *client, const struct call *call, struct bytes body);
const struct maitre_trace *client_trace_add (
    struct maitre *client, const struct call *call, const struct maitre_reply *reply);

/* ---- client_invoke.c */

/* A blocking call of a known method with its decoded request. *reply (may be NULL) is the caller's on any answer.
 * With `value` not NULL an OK body is decoded into it; it borrows from *reply. */
enum maitre_status client_invoke (struct maitre *client, uint32_t method_number, const void *request,
    const struct maitre_call_options *options, struct maitre_reply **reply, void *value) WARN_UNUSED;
/* The non-blocking half of it. */
enum maitre_status client_invoke_start (struct maitre *client, uint32_t method_number, const void *request,
    const struct maitre_call_options *options, maitre_reply_fn *answer, void *user, uint64_t *number) WARN_UNUSED;
/* A request of maitred.h as the schema has it, in one block: room, which the caller frees. */
struct client_request {
    const struct method *method;
    void *value, *room;
};
enum maitre_status client_typed_request (struct maitre *client, const char *method, const struct maitre_layout *layout,
    const void *request, struct client_request *out) WARN_UNUSED;
/* Generates the id of the object that the request creates, if it is zero, and then the request id if that is zero. */
enum maitre_status client_new_id (
    struct maitre *client, const struct client_request *request, struct maitre_call_options *options) WARN_UNUSED;
/* Whether a failure comes from before the log, and so says nothing about an earlier attempt. */
bool client_answer_is_inconclusive (enum status status, struct bytes reason);
/* The size of a program's options. An initializer leaves it 0, which stands for the struct of release 0.7.0: one that
 * gains a member needs its former size here. */
#define CLIENT_OPTIONS_SIZE(options) ((options)->size != 0 ? (options)->size : sizeof *(options))
/* The body of the last failure, if it came from a node; else it is empty. */
struct maitre_bytes client_refusal (const struct maitre *client);
/* A decoded reply as the program knows it, in one block for it to free. NULL: no memory. */
void *client_typed_reply (const struct maitre_layout *layout, const struct codec_type *type, const void *value);
/* Decodes the body of an OK reply in CODEC_NEWER; *value is one block, the caller's to free. INTERNAL: it is none, or
 * too large. RESOURCE_EXHAUSTED: no memory. */
enum maitre_status client_decode (const struct codec_type *type, struct maitre_bytes body, void **value) WARN_UNUSED;
/* The words for an answer that client_decode could not read: of a write, it still happened. Returns its status. */
enum maitre_status client_unread (
    struct maitre *client, const struct method *method, const struct maitre_reply *reply, enum maitre_status status);
/* The same, beginning after a pause. */
enum maitre_status client_invoke_later (struct maitre *client, uint32_t method_number, const void *request,
    const struct maitre_call_options *options, uint32_t delay_ms, maitre_reply_fn *answer, void *user,
    uint64_t *number) WARN_UNUSED;
/* NUL-terminated copy, cut to fit. */
void client_text (char *out, size_t size, struct bytes text);

/* What users pass may be NULL: the codec, or client_invoke_start, then says what is missing. */
static inline struct bytes client_text_in (const char *text)
{
    return text == NULL ? bytes_of (NULL, 0) : bytes_text (text);
}

static inline struct id client_id_in (const struct maitre_id *id)
{
    struct id out = {0};
    if (id != NULL)
        memcpy (out.b, id->b, sizeof out.b);
    return out;
}

static inline struct maitre_id client_id_out (const struct id *id)
{
    struct maitre_id out;
    memcpy (out.b, id->b, sizeof out.b);
    return out;
}

#endif
