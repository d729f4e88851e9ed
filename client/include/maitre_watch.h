/* Diagnostics: a handle's recent calls, and callbacks for monitoring. <maitre.h> includes this header.
 */
#ifndef MAITRE_WATCH_H
#define MAITRE_WATCH_H

#include <maitre.h>

#ifdef __cplusplus
extern "C" {
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wshadow" /* see <maitre.h> */
#endif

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
