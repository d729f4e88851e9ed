/* Diagnostics: the outcome of a write, the status of the cluster, a handle's recent calls, and callbacks for
 * monitoring. <maitre.h> includes this header.
 */
#ifndef MAITRE_WATCH_H
#define MAITRE_WATCH_H

#include <maitre.h>

#ifdef __cplusplus
extern "C" {
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wshadow" /* see <maitre.h> */
#endif

enum maitre_outcome_state {
    MAITRE_OUTCOME_APPLIED = 1,
    MAITRE_OUTCOME_IN_FLIGHT = 2,
    MAITRE_OUTCOME_FENCED = 3, /* the write was not applied, and never will be */
    MAITRE_OUTCOME_TOO_OLD = 4
};
struct maitre_outcome {
    enum maitre_outcome_state state;
    enum maitre_status status; /* the status of the original reply, if the write was applied */
    char reason[41];
};

/* Looks up the outcome of the write with this request id. If the write never arrived, the cluster fences it, so that
 * it cannot be applied later. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_call_outcome (
    struct maitre *client, const struct maitre_id *request_id, struct maitre_outcome *result);

struct maitre_cluster {
    struct maitre_id cluster;
    uint32_t node; /* the node that replied */
    char version[41];
    uint64_t epoch, uptime_ms;
    uint32_t shard_count, nodes, nodes_alive;
    uint32_t leaderless; /* shards without a known leader */
    bool healthy;
};
/* Fetches the cluster's status from the given node, or from any node if node is 0. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_cluster_status (
    struct maitre *client, uint32_t node, struct maitre_cluster *result);

/* ---- flight recorder: the last 256 calls of a handle */

struct maitre_trace {
    char method[32];
    struct maitre_id request_id;
    uint64_t started_ms; /* since the Unix epoch */
    uint32_t latency_us;
    uint32_t node; /* the node of the last attempt */
    uint32_t attempts;
    enum maitre_status status;
    char reason[41];
};

/* Copies up to `max` of the newest entries, oldest first, and returns the number copied. */
MAITRE_API size_t maitre_trace (const struct maitre *client, struct maitre_trace *entries, size_t max);
/* Writes the entries as JSON, one object per line. */
MAITRE_API void maitre_trace_dump (const struct maitre *client, FILE *out);

/* ---- callbacks for monitoring
 * A handle has one of each kind; NULL removes it. They run only inside the program's own calls on the handle. */

struct maitre_connection {
    uint32_t node;
    const char *endpoint;
    bool connected;
    uint32_t nodes, nodes_connected; /* after the change */
};
typedef void maitre_connection_fn (struct maitre *client, const struct maitre_connection *change, void *user);
/* Sets the callback for a connection that was made or lost. It may do what the callback of a call may do. */
MAITRE_API enum maitre_status maitre_on_connection (struct maitre *client, maitre_connection_fn *callback, void *user);

typedef void maitre_call_fn (struct maitre *client, const struct maitre_trace *call, void *user);
/* Sets the callback for each finished call, blocking or not. It runs after the call's own callback, and may do the same. */
MAITRE_API enum maitre_status maitre_on_call (struct maitre *client, maitre_call_fn *callback, void *user);

/* The numbers are those of syslog. */
enum maitre_log_level { MAITRE_LOG_WARNING = 4, MAITRE_LOG_INFO = 6, MAITRE_LOG_DEBUG = 7 };
/* Returns "warning", "info", "debug" or "unknown". */
MAITRE_API const char *maitre_log_level_name (enum maitre_log_level level);

typedef void maitre_log_fn (enum maitre_log_level level, const char *line, void *user);
/* Sets the callback for log lines of this level or a more severe one. A line has no newline, token or request data.
 * The callback must not use the handle or its feeds. */
MAITRE_API enum maitre_status maitre_on_log (
    struct maitre *client, enum maitre_log_level level, maitre_log_fn *callback, void *user);

#ifdef __cplusplus
#pragma GCC diagnostic pop
}
#endif

#endif
