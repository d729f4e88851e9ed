/* libmaitre: the client library of maitred, a booking and order cluster. For C (C99 and later) and C++.
 *
 * Programs include <maitred.h>, which has a function for every call of the cluster and includes this header. This
 * header has what those calls share (client/manual/developers/c.md has an example):
 *
 *   maitre_new (NULL, &client, NULL)               create a handle for the cluster that the environment names
 *   maitre_retry                                   repeat a write until its outcome is known
 *   maitre_bucket_parse, maitre_money_format       convert dates and amounts from and to text
 *   maitre_error (client), maitre_failed_with      find out why the last call failed, and what to do next
 *   maitre_fd, maitre_process                      run calls in an event loop
 *   maitre_destroy (&client)                       close the handle
 *
 * Functions that call the cluster block until the reply arrives, and return its status. maitre_call calls any method
 * in schemas/ by name, with a CBOR body. The library links only with libzmq and libcbor.
 *
 * Terms. A provider (a hotel) sells offers (its double rooms). A bucket is one unit of time or stock of an offer,
 * such as a night, an hour or a slot, and has a capacity. A hold is a reservation that expires unless it is
 * confirmed. A shard is one partition of the cluster's data. Amounts named *_minor are in minor units (pence,
 * cents).
 *
 * Ownership. The library copies all arguments before a function returns. Data passed to a callback or returned by
 * maitre_error () is borrowed; each declaration states for how long. In this header only maitre_new and maitre_call
 * return objects that the caller must destroy. A reply from <maitred.h> is a single allocation: release it with free
 * ().
 *
 * Threads. Only one thread at a time may use a handle; different handles share no state. Each handle has a private
 * ZeroMQ context with one I/O thread, which blocks all signals, as do the threads that look up host names. The library
 * installs no signal handler, writes to none of the program's descriptors unless asked to, and runs callbacks only
 * from inside the caller's own calls.
 *
 * Misuse. A call fails with FAILED_PRECONDITION if the handle is NULL, is in use by another thread or was inherited
 * through fork, or if a callback calls a blocking function. maitre_error () explains the mistake. In a forked child,
 * maitre_destroy frees what it safely can and does not touch the parent's connections.
 *
 * Idempotency. Every write carries a request id. Until the deadline, the library retries a write with the same id
 * when a node replies UNAVAILABLE, a connection breaks or an attempt times out. A write therefore takes effect at
 * most once, and its outcome is known unless the error has `maybe_applied` set. In that case, send the same body
 * again with the request id from the error, as maitre_retry does, or call maitred_call_outcome.
 *
 * Guarantees, each with a test in test/unit/io/test_client*.c:
 *  1. The callback of every started call runs exactly once, at the latest inside maitre_destroy.
 *  2. No call exceeds its deadline by more than the interval between two calls of maitre_process.
 *  3. At most `outstanding_max` calls are in flight. A further call fails with RESOURCE_EXHAUSTED and sends nothing.
 *  4. maitre_fd stays readable as long as maitre_process has work to do (it is level-triggered).
 *  5. No data from a node can crash the caller. A message that is not a valid reply is dropped, and the call
 *     continues.
 *  6. A reply may have values of enumerations that this library does not know, and longer lists than its schemas allow.
 */
#ifndef MAITRE_H
#define MAITRE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#ifdef __cplusplus
extern "C" {
/* maitre_error and maitre_trace also name functions, so C++ code must write `struct` before these two types. */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wshadow"
#endif

#define MAITRE_VERSION_MAJOR 0
#define MAITRE_VERSION_MINOR 7
#define MAITRE_VERSION_PATCH 0
/* The same as one number that grows with every release: 1002003 for 1.2.3. */
#define MAITRE_HEADER_VERSION (MAITRE_VERSION_MAJOR * 1000000 + MAITRE_VERSION_MINOR * 1000 + MAITRE_VERSION_PATCH)

#define MAITRE_API __attribute__ ((visibility ("default")))
#define MAITRE_WARN_UNUSED __attribute__ ((warn_unused_result))

/* Returns the version of the library that is running, such as "1.2.3", in static storage. It can differ from that of
 * the headers with which the program was compiled. */
MAITRE_API const char *maitre_version (void);
/* The same, to compare with MAITRE_HEADER_VERSION. */
MAITRE_API uint32_t maitre_version_number (void);

/* Marks an enumeration whose values come from the cluster, and so can be newer than this header. */
#if defined __cplusplus && __cplusplus >= 201103L
#define MAITRE_OPEN : int
#else
#define MAITRE_OPEN
#endif

/* ---- basic types */

/* Status codes. The names and numbers are those of gRPC. */
enum maitre_status {
    MAITRE_OK = 0,
    MAITRE_CANCELLED = 1,
    MAITRE_UNKNOWN = 2,
    MAITRE_INVALID_ARGUMENT = 3,
    MAITRE_DEADLINE_EXCEEDED = 4, /* retry with the same request id, or call maitred_call_outcome */
    MAITRE_NOT_FOUND = 5,
    MAITRE_ALREADY_EXISTS = 6,
    MAITRE_PERMISSION_DENIED = 7,
    MAITRE_RESOURCE_EXHAUSTED = 8,  /* retry after retry_after_ms */
    MAITRE_FAILED_PRECONDITION = 9, /* refused: do not retry the request unchanged */
    MAITRE_ABORTED = 10,            /* conflict: read the current state, then retry */
    MAITRE_OUT_OF_RANGE = 11,
    MAITRE_UNIMPLEMENTED = 12,
    MAITRE_INTERNAL = 13,
    MAITRE_UNAVAILABLE = 14,
    MAITRE_DATA_LOSS = 15,
    MAITRE_UNAUTHENTICATED = 16
};

/* Returns the name of a status, such as "RESOURCE_EXHAUSTED", in static storage. Returns "INVALID_STATUS" for a
 * value outside the enum. */
MAITRE_API const char *maitre_status_name (enum maitre_status status);

struct maitre_bytes {
    const void *data; /* may be NULL only when len is 0 */
    size_t len;
};

/* Returns a string as bytes, without copying it: .note = maitre_text ("Nut allergy"). NULL and "" give no bytes. */
MAITRE_API struct maitre_bytes maitre_text (const char *text);

/* An id consists of a 48-bit time in ms, a 32-bit placement hash and 48 random bits, in big-endian order. The
 * placement hash selects the shard. An id of all zeros means "none". */
struct maitre_id {
    uint8_t b[16];
};

#define MAITRE_ID_TEXT_SIZE 33 /* 32 hexadecimal digits and a NUL */

/* The details that the node sent with a refusal. A member with a has_ flag is valid only if that flag is true. */
struct maitre_refusal {
    bool has_offer, has_bucket, has_earliest_free, has_available, has_limit, has_state, has_version;
    char field[201]; /* the request field that caused the refusal, or "" */
    struct maitre_id offer;
    uint32_t bucket;        /* the first bucket that was not available */
    uint32_t earliest_free; /* the earliest bucket that is available for the same count and quantity */
    uint32_t available;
    uint32_t limit;
    uint64_t state; /* the current state of the object that the request tried to change */
    uint64_t version;
};

struct maitre_error {
    enum maitre_status status;
    char reason[41];    /* a stable reason code such as "SOLD_OUT", or "" */
    char message[501];  /* human-readable; ends with what to do next */
    bool retryable;     /* the request may be retried with the same request id */
    bool maybe_applied; /* the call was a write, and its outcome is unknown */
    uint32_t retry_after_ms;
    uint32_t attempts;
    struct maitre_id request_id; /* the request id of the failed call; zero if it had none */
    struct maitre_refusal refusal;
};

/* ---- the handle */

struct maitre; /* an opaque handle */

/* Connection options. Write an initializer such as {.deadline_ms = 500}, or call maitre_options_init and then set the
 * members that you need. The client file lists the cluster's nodes and their public keys. */
struct maitre_options {
    size_t size;              /* 0, or sizeof (struct maitre_options) */
    const char *cluster_file; /* path of the client file; NULL: $MAITRE_CLUSTER */
    const char *endpoints;    /* "tcp://h:p,tcp://h:p", unencrypted, if no file; NULL: $MAITRE_ENDPOINTS */
    const char *token;        /* API key or access token; NULL: $MAITRE_TOKEN, or none */
    uint32_t deadline_ms;     /* default deadline of a call; 0: 5000 */
    /* An attempt without a reply is retried on another node after this time, then after twice this time; 0: 500. */
    uint32_t attempt_ms;
    uint32_t backoff_ms;     /* The first delay between attempts. It doubles up to backoff_max_ms, with jitter; 0: 2. */
    uint32_t backoff_max_ms; /* longest delay between attempts; 0: 50 */
    uint32_t outstanding_max; /* limit on calls in flight, at most 65536; 0: 4096 */
};

static inline void maitre_options_init (struct maitre_options *options)
{
    memset (options, 0, sizeof *options);
    options->size = sizeof *options;
}

/* Creates a handle and starts connecting, without blocking. If options is NULL, all settings come from the
 * environment. On OK the caller must destroy *client. error may be NULL; it is written only on failure, and
 * maitre_error (NULL) returns the same information.
 * INVALID_ARGUMENT: an option, a file or an endpoint is invalid (BAD_OPTIONS, BAD_CLUSTER_FILE, BAD_ENDPOINT).
 * NOT_FOUND: neither a file nor endpoints were given, or the file cannot be read.
 * RESOURCE_EXHAUSTED: the process is out of memory or file descriptors. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_new (
    const struct maitre_options *options, struct maitre **client, struct maitre_error *error);

/* The same, with a stream for warnings about fields that are set only in part, such as a list without its count. Each
 * field gets one line. NULL prints nothing, and neither does a handle with a log callback. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_new_with_warnings (
    FILE *warnings, const struct maitre_options *options, struct maitre **client, struct maitre_error *error);

/* Completes all calls in flight with CANCELLED, closes the handle and sets *client to NULL. NULL is allowed. It
 * waits up to one second for a node that accepts no data. If it is called inside a callback, or while another thread
 * uses the handle, it does nothing, leaves *client unchanged and reports the mistake in maitre_error (). */
MAITRE_API void maitre_destroy (struct maitre **client);

/* Blocks until a node replies and the shard map is known, so that later calls go directly to the shard leaders.
 * Calling it is optional. Returns UNAVAILABLE if no node replies in time. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_connect (struct maitre *client, uint32_t timeout_ms);

/* Sets the token for later calls; NULL removes it. Calls in flight keep their token. Returns INVALID_ARGUMENT if the
 * token is longer than 1024 bytes. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_set_token (struct maitre *client, const char *token);

/* Returns the most recent failure of a function of this handle, as seen by the calling thread. The result is never
 * NULL and is valid until the next call on the handle. If client is NULL, it describes why this thread's last
 * maitre_new failed. */
MAITRE_API const struct maitre_error *maitre_error (const struct maitre *client);
/* Returns whether that failure has the reason, such as MAITRED_REASON_SOLD_OUT. A successful call does not clear the
 * failure, so ask only after a status other than OK. */
MAITRE_API bool maitre_failed_with (const struct maitre *client, const char *reason);
/* After SOLD_OUT, stores the earliest free bucket at or after the requested one (refusal.earliest_free may be before
 * the requested one). Returns false if there is none. */
MAITRE_API bool maitre_next_free (const struct maitre *client, uint32_t *bucket);

/* Returns the current time in milliseconds since 1970. This is the machine's clock, except that a handle of a sandbox
 * (<maitre_sandbox.h>) follows the sandbox's clock. client may be NULL. */
MAITRE_API uint64_t maitre_now_ms (const struct maitre *client);

/* Returns the number of nodes that the handle knows, and stores how many of them are currently connected. */
MAITRE_API uint32_t maitre_nodes (const struct maitre *client, uint32_t *connected);

/* ---- generic calls, blocking and non-blocking */

struct maitre_call_options {
    size_t size;                 /* 0, or sizeof (struct maitre_call_options) */
    uint32_t deadline_ms;        /* at most 3600000; 0: the handle's default */
    uint32_t attempts_max;       /* 0: as many as the deadline allows */
    uint32_t node;               /* send only to this node (from 1); 0: the shard's leader, or any node */
    struct maitre_id request_id; /* zero: generated. To retry a write, pass the id of its first attempt */
    /* The token for this call, for a handle that serves many users. NULL: the handle's token; "": anonymous. */
    const char *token;
    /* A W3C traceparent of 55 characters, or NULL. A node logs it if the call is refused, fails or is slow. */
    const char *traceparent;
    /* With a gateway's API key: the address of the end user that it calls for, at most 64 characters; or NULL. */
    const char *address;
};

static inline void maitre_call_options_init (struct maitre_call_options *options)
{
    memset (options, 0, sizeof *options);
    options->size = sizeof *options;
}

/* The state of a loop with maitre_retry. Start with all zeros, or set timeout_ms and options. */
struct maitre_retry_state {
    uint32_t timeout_ms;                /* no retry starts later than this after the first failure; 0: 60000 */
    bool unknown;                       /* after the loop: the write may or may not have been applied */
    uint64_t until_us;                  /* internal */
    struct maitre_call_options options; /* pass these to the call */
};

/* Repeats a blocking call until its outcome is known. The request must not change inside the loop:
 *
 *   struct maitre_retry_state retry = {0};
 *   do
 *       status = maitred_reserve_create (client, &request, &retry.options, &reply);
 *   while (maitre_retry (client, &retry, status));
 *
 * After a lost answer, an outage or overload, it keeps the request id in retry->options, pauses, and returns true.
 * It returns false after OK, a refusal, an error that waiting cannot cure, or the timeout. Then retry->unknown and the
 * error's maybe_applied cover all attempts. If they are set, the same loop can be run again later. Otherwise the
 * request id is cleared, and the state is ready for another request. */
MAITRE_API MAITRE_WARN_UNUSED bool maitre_retry (
    struct maitre *client, struct maitre_retry_state *retry, enum maitre_status status);

/* The reply to a call. reason and message are never NULL. */
struct maitre_reply {
    enum maitre_status status;
    const char *reason;
    const char *message;
    bool retryable;
    bool maybe_applied; /* the call was a write, and its outcome is unknown */
    bool replayed;      /* this is the stored result of an earlier attempt */
    uint32_t retry_after_ms;
    uint32_t attempts;
    uint32_t node;       /* the node that replied; 0: none */
    uint32_t latency_us; /* from start to reply, over all attempts; capped at UINT32_MAX */
    struct maitre_id request_id;
    struct maitre_bytes body; /* CBOR: the result if the status is OK, otherwise the refusal (may be empty) */
    struct maitre_refusal refusal;
};

/* The callback that receives the reply to a started call. The reply is valid only until the callback returns. The
 * callback may call any function except maitre_destroy, maitre_process and the blocking functions. */
typedef void maitre_reply_fn (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user);

/* Starts a call of `method` (such as "reserve.Create") with the CBOR request `body`, without blocking. options may
 * be NULL. If call is not NULL, it receives the call's number, which is never 0. If no request id is given, the
 * library generates one from the body, which must then be a valid request for a method that the library knows. If
 * this function fails, the callback does not run.
 * INVALID_ARGUMENT: the method, the body or an option is invalid; maitre_error () says which.
 * RESOURCE_EXHAUSTED: too many calls are in flight, or the process is out of memory.
 * FAILED_PRECONDITION: it was called in a forked child. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_start (struct maitre *client, const char *method,
    struct maitre_bytes body, const struct maitre_call_options *options, maitre_reply_fn *answer, void *user,
    uint64_t *call);

/* maitre_retry for started calls. Call it first in the callback:
 *
 *   if (maitre_retry_async (client, reply, 0, NULL))
 *       return;
 *
 * If it returns true, the same request is sent again after a pause, with the same request id, token and options, and
 * the callback runs again. `call` may be NULL; it receives the new call's number. If it returns false, the reply is
 * final, and its maybe_applied covers all the calls. No retry starts later than timeout_ms after the first failure
 * (0: 60000). */
MAITRE_API MAITRE_WARN_UNUSED bool maitre_retry_async (
    struct maitre *client, const struct maitre_reply *reply, uint32_t timeout_ms, uint64_t *call);

/* Cancels a call. Its callback runs with CANCELLED before this function returns. A write that was already sent may
 * still be applied (see maybe_applied). Returns NOT_FOUND if no such call is in flight. */
MAITRE_API enum maitre_status maitre_cancel (struct maitre *client, uint64_t call);

/* Returns the number of calls in flight. */
MAITRE_API uint32_t maitre_outstanding (const struct maitre *client);

/* Sends requests, receives replies, retries, checks deadlines and runs callbacks. It blocks until a call completes,
 * for at most timeout_ms (0: do not block; -1: block as long as calls are in flight). Returns the number of
 * callbacks that ran, or -1 if it is called in a forked child or inside a callback. */
MAITRE_API int maitre_process (struct maitre *client, int timeout_ms);

/* Ends the handle's current wait for events, or else its next one. maitre_feed_next, maitre_cluster_feed_read and
 * maitre_earliest return CANCELLED with the reason INTERRUPTED, and maitre_process returns early. No event is lost, and
 * no call is cancelled. It is safe in a signal handler and in any thread, but must not overlap with maitre_destroy. */
MAITRE_API void maitre_interrupt (struct maitre *client);

/* Returns a descriptor for poll, select or epoll (POLLIN). It is readable as long as maitre_process (client, 0) has
 * work to do, including deadlines and retries; spurious wake-ups are possible. Never read from it or close it. It is
 * an epoll descriptor that combines ZeroMQ's edge-triggered descriptors, a timerfd, and an eventfd that is set while
 * work is pending. */
MAITRE_API int maitre_fd (const struct maitre *client);

/* Starts a call, blocks until it completes and returns its status. Callbacks of other calls may run in the meantime.
 * reply may be NULL. Otherwise the caller must destroy *reply, even after a refusal; *reply is NULL if the call
 * could not be started. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_call (struct maitre *client, const char *method,
    struct maitre_bytes body, const struct maitre_call_options *options, struct maitre_reply **reply);
MAITRE_API void maitre_reply_destroy (struct maitre_reply **reply);

/* ---- ids */

/* Generates an id for a new provider. Providers with the same group (neither NULL nor "") are stored in the same
 * shard, which is the fastest way to book several of them in one reservation. Pass the same group to
 * maitred_catalog_put_provider. */
MAITRE_API struct maitre_id maitre_id_provider (struct maitre *client, const char *group);
/* Generates an id in the same shard as `parent`. Use it for a provider's offer or order, or an offer's reservation. */
MAITRE_API struct maitre_id maitre_id_beside (struct maitre *client, const struct maitre_id *parent);
/* Generates an id that is tied to no shard, such as that of a customer without an account or of an API key. */
MAITRE_API struct maitre_id maitre_id_random (struct maitre *client);
/* Derives an id deterministically from a name and a time, for programs that must repeat their requests after a
 * crash. The id is in the same shard as `parent`, or is tied to no shard if parent is NULL. time_ms should be close
 * to the time of the first run. */
MAITRE_API struct maitre_id maitre_id_derive (uint64_t time_ms, const struct maitre_id *parent, const char *name);
/* Like maitre_id_derive, for a provider's id. */
MAITRE_API struct maitre_id maitre_id_derive_provider (uint64_t time_ms, const char *group, const char *name);

MAITRE_API bool maitre_id_is_zero (const struct maitre_id *id);
MAITRE_API bool maitre_id_equal (const struct maitre_id *a, const struct maitre_id *b);
MAITRE_API void maitre_id_format (const struct maitre_id *id, char text[MAITRE_ID_TEXT_SIZE]);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_id_parse (const char *text, struct maitre_id *id);
/* Returns the placement hash of an id. The id's shard is 1 + hash % (number of shards). */
MAITRE_API uint32_t maitre_id_hash (const struct maitre_id *id);

/* ---- users
 * Unless stated otherwise, the functions below that take a handle block, return the status of the reply, and leave
 * the details of a failure in maitre_error (). */

struct maitre_session {
    struct maitre_id user, session;
    uint32_t roles; /* bit mask: customer 1, staff 2, courier 4, operator 8, admin 16 */
    uint64_t access_expires_ms, sequence;
    char login[65];
    char refresh_token[1025];         /* secret; valid for one maitre_refresh */
    struct maitre_id unknown_refresh; /* internal: the request id of a refresh whose outcome is unknown */
};

/* Creates a user account. If user is not NULL, it receives the new user's id. Returns ALREADY_EXISTS with the reason
 * LOGIN_TAKEN if the login is in use. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_register (
    struct maitre *client, const char *login, const char *password, struct maitre_id *user);
/* Logs in. On OK the handle uses the new access token for later calls. session may be NULL. Returns UNAUTHENTICATED
 * with the reason BAD_CREDENTIALS if the login or password is wrong. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_login (
    struct maitre *client, const char *login, const char *password, struct maitre_session *session);

/* Exchanges the session's refresh token for new tokens; call it before access_expires_ms. The handle then uses the
 * new access token, and *session holds the next refresh token. If the outcome is unknown, call it again with the
 * same *session. Returns UNAUTHENTICATED if the session has ended. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_refresh (struct maitre *client, struct maitre_session *session);
/* Ends the session, so that it can no longer be refreshed. The handle keeps its access token until it expires. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_logout (
    struct maitre *client, const struct maitre_session *session);

/* ---- enumerations of the functions below and of maitre_table. <maitred.h> has all their values and names. */

/* clang-format off */
enum maitre_bucket_kind MAITRE_OPEN {
    MAITRE_BUCKET_SLOT = 1,
    MAITRE_BUCKET_POOL = 2,
    MAITRE_BUCKET_NIGHT = 3,
    MAITRE_BUCKET_HOUR = 4
};
enum maitre_mode MAITRE_OPEN { MAITRE_HOLD = 1, MAITRE_BOOK = 2 };
enum maitre_reserve_state MAITRE_OPEN {
    MAITRE_HELD = 1,
    MAITRE_CONFIRMED = 2,
    MAITRE_RELEASED = 3,
    MAITRE_EXPIRED = 4,
    MAITRE_CANCELLED_RESERVATION = 5
};
/* clang-format on */

/* ---- dates and amounts as text */

#define MAITRE_TEXT_SIZE 40

/* Formats a bucket in UTC: "2026-12-24" for a night, "2027-03-28T09:00Z" for an hour, and the bucket's number for
 * other kinds. Returns text. */
MAITRE_API const char *maitre_bucket_format (
    enum maitre_bucket_kind kind, uint32_t bucket, char text[MAITRE_TEXT_SIZE]);
/* Parses a bucket. An hour may also be written "2027-03-28T09", "2027-03-28 09:00" or "2027-03-28T11:00+02:00".
 * Returns INVALID_ARGUMENT if the text is malformed or the date does not exist. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_bucket_parse (
    enum maitre_bucket_kind kind, const char *text, uint32_t *bucket);

/* Formats an amount: "GBP 540.00" for 54000 pence, "JPY 5400" for 5400 yen, "540.00" without a currency. Returns
 * text. */
MAITRE_API const char *maitre_money_format (uint64_t minor, const char *currency, char text[MAITRE_TEXT_SIZE]);
/* Parses an amount such as "540", "540.5", "GBP 540.00" or "540.00 GBP". On input, currency holds the expected
 * currency; if it is "", it receives the currency in the text. Returns INVALID_ARGUMENT if the text is not an
 * amount, names a different currency, or has more decimal places than the currency allows. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_money_parse (
    const char *text, char currency[4], uint64_t *minor);

#ifdef __cplusplus
#pragma GCC diagnostic pop
}
#endif

#include <maitre_watch.h>

#endif
