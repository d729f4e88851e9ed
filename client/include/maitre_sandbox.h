/* A sandbox for your own tests: a real, temporary cluster with a clock that you can move and faults that you can inject.
 * client/manual/testing/sandbox.md is the manual. It needs the programs of the package maitred-testing at run time.
 *
 *     struct maitre_sandbox *sandbox;
 *     struct maitre_sandbox_hotel hotel;
 *     if (maitre_sandbox_start (NULL, &sandbox, NULL) != MAITRE_OK) ...
 *     maitre_sandbox_add_hotel (sandbox, "Seaview", 12, &hotel);
 *     maitre_sandbox_lose_answer (sandbox, NULL);
 *     your_function (maitre_sandbox_client (sandbox), &hotel.offer);
 *     maitre_sandbox_stop (&sandbox);
 *
 * Errors. A function that fails leaves the details in maitre_sandbox_error (). The reason is NO_SANDBOX if the sandbox
 * cannot be started or reached, and SANDBOX_REFUSED if it cannot do what was asked.
 *
 * Threads. Only one thread at a time may use a struct maitre_sandbox. Other threads may make calls on their own handles
 * meanwhile, and other threads and processes may attach to the same sandbox.
 *
 * Guarantees, each with a test in test/cluster/sandbox.bats:
 *  1. The processes and the folder of a sandbox are removed when the process that started it ends, even by SIGKILL.
 *  2. Sandboxes share nothing, so any number of them can run at once.
 *  3. These functions talk only to a sandbox's control socket. They cannot affect any other cluster.
 */
#ifndef MAITRE_SANDBOX_H
#define MAITRE_SANDBOX_H

#include <maitre.h>

#ifdef __cplusplus
extern "C" {
#endif

struct maitre_sandbox; /* opaque */

/* Call maitre_sandbox_options_init, then set the members that you need. */
struct maitre_sandbox_options {
    size_t size;     /* sizeof (struct maitre_sandbox_options) */
    uint32_t nodes;  /* 1 to 7; 0: 3 */
    uint32_t shards; /* 1 to 64; 0: 4 */
    bool gateway;    /* also run maitre-gateway */
    bool worker;     /* also run maitre-worker, and a mail server that saves each mail as a file */
    /* Further arguments of maitre-worker, such as "--hooks=http://127.0.0.1:9000", ending with NULL; or NULL. */
    const char *const *worker_options;
    /* The path of the program maitre-sandbox. NULL: $MAITRE_SANDBOX_PROGRAM, or else it is looked up in $PATH. */
    const char *program;
};

static inline void maitre_sandbox_options_init (struct maitre_sandbox_options *options)
{
    memset (options, 0, sizeof *options);
    options->size = sizeof *options;
}

/* ---- starting and stopping */

/* Starts a sandbox, and returns when it accepts writes. options and error may be NULL. On OK the caller must stop
 * *sandbox. After a failure it is NULL, and maitre_sandbox_error (NULL) has the same details as error. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_sandbox_start (
    const struct maitre_sandbox_options *options, struct maitre_sandbox **sandbox, struct maitre_error *error);

/* Like maitre_sandbox_start, for a sandbox that is already running in `folder`. NULL means $MAITRE_SANDBOX, which
 * `maitre sandbox -- COMMAND` sets. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_sandbox_attach (
    const char *folder, struct maitre_sandbox **sandbox, struct maitre_error *error);

/* Frees *sandbox with its handle, and sets it to NULL. NULL is allowed. If this process started the sandbox, the
 * function returns when its processes and its folder are gone. After maitre_sandbox_attach, it keeps running. */
MAITRE_API void maitre_sandbox_stop (struct maitre_sandbox **sandbox);

/* Returns the most recent failure. If sandbox is NULL, that is this thread's last failed start or attach. */
MAITRE_API const struct maitre_error *maitre_sandbox_error (const struct maitre_sandbox *sandbox);

/* ---- connecting. The sandbox owns what these functions return. */

/* Returns a handle with an administrator's API key. Its maitre_now_ms () is the sandbox's time. */
MAITRE_API struct maitre *maitre_sandbox_client (struct maitre_sandbox *sandbox);

struct maitre_sandbox_paths {
    const char *folder;       /* with the logs, such as node-1.log */
    const char *cluster_file; /* with token: for struct maitre_options, to create further handles */
    const char *token;
    const char *url;           /* the gateway's, such as "http://127.0.0.1:41234"; NULL without one */
    const char *mail_folder;   /* each mail is a file there: 000001.eml and so on; NULL without a worker */
    const char *clock_library; /* what `maitre sandbox --shift-clock` preloads */
};
MAITRE_API const struct maitre_sandbox_paths *maitre_sandbox_get_paths (const struct maitre_sandbox *sandbox);

struct maitre_sandbox_hotel {
    struct maitre_id provider, offer;
    uint32_t tonight; /* the offer's first bucket */
};

/* Creates a hotel in UTC with the offer "Double": `rooms` rooms at GBP 90.00 a night, for 730 nights from tonight. */
MAITRE_API enum maitre_status maitre_sandbox_add_hotel (
    struct maitre_sandbox *sandbox, const char *name, uint32_t rooms, struct maitre_sandbox_hotel *hotel);

/* ---- time */

/* Moves the clock of the nodes, the gateway, the worker and all handles forward by at least 1000 ms, and by at most
 * ten years in all. It returns when what fell due has happened, as with maitre_sandbox_settle. */
MAITRE_API enum maitre_status maitre_sandbox_advance (struct maitre_sandbox *sandbox, uint64_t by_ms);

/* Returns when the cluster has processed all deadlines, and the worker has attempted all mails and webhooks that are
 * due. */
MAITRE_API enum maitre_status maitre_sandbox_settle (struct maitre_sandbox *sandbox);

/* ---- faults
 * A fault affects the calls of all handles and of the gateway, but not those of the worker. `method` is a name such as
 * "reserve.Create", or NULL for any. `calls` is the number of calls to affect, or 0 for all until maitre_sandbox_heal.
 * The library's own retries belong to the same call. A new fault replaces an earlier one of the same kind. */

/* The cluster processes the next write, but the caller gets DEADLINE_EXCEEDED with maybe_applied. */
MAITRE_API enum maitre_status maitre_sandbox_lose_answer (struct maitre_sandbox *sandbox, const char *method);

/* Calls reach the cluster delay_ms late (1 to 3600000). */
MAITRE_API enum maitre_status maitre_sandbox_delay (
    struct maitre_sandbox *sandbox, const char *method, uint32_t calls, uint32_t delay_ms);

/* Calls fail without reaching the cluster. status is MAITRE_UNAVAILABLE (NO_LEADER) or MAITRE_RESOURCE_EXHAUSTED
 * (NODE_BUSY). */
MAITRE_API enum maitre_status maitre_sandbox_refuse (
    struct maitre_sandbox *sandbox, const char *method, uint32_t calls, enum maitre_status status);

/* Stores the number of calls that the three faults above have affected so far. */
MAITRE_API enum maitre_status maitre_sandbox_affected (struct maitre_sandbox *sandbox, uint64_t *calls);

/* Kills the node that leads the shard of `about` with SIGKILL, and returns without waiting for the election. If about
 * is NULL, it is the shard of the most recent write. node may be NULL; it receives the node's number. */
MAITRE_API enum maitre_status maitre_sandbox_kill_leader (
    struct maitre_sandbox *sandbox, const struct maitre_id *about, uint32_t *node);

/* Starts the killed nodes again, and returns when they have caught up. */
MAITRE_API enum maitre_status maitre_sandbox_restart (struct maitre_sandbox *sandbox);

/* Ends all faults, sends delayed calls on, and restarts the killed nodes. */
MAITRE_API enum maitre_status maitre_sandbox_heal (struct maitre_sandbox *sandbox);

#ifdef __cplusplus
}
#endif

#endif
