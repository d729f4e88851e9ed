/* The log lines and metrics of calls that needed much work.
 *
 * Module: node/engine. Thread safety: the reactor's thread alone.
 *
 * Invariants
 *   1. Callers cannot make the metrics or the log grow without limit: the series that has been quiet for longest makes
 *      way for a new one, and each position in the table writes one line a second.
 */
#ifndef MAITRED_NODE_ENGINE_SLOW_CALLS_H
#define MAITRED_NODE_ENGINE_SLOW_CALLS_H

#include "node/core/core.h"
#include "router/metrics/metrics_server.h"

#define SLOW_CALLS_SERIES 32

struct slow_calls {
    uint64_t count;
    struct slow_series {
        const struct method *method; /* NULL: unused */
        char provider[2 * ID_SIZE + 1], caller[2 * ID_SIZE + 1];
        uint64_t work, last_ms, logged_ms;
    } series[SLOW_CALLS_SERIES];
};

void slow_calls_add (struct slow_calls *self, uint32_t shard, const struct shard_slow_call *call, uint64_t now_ms);
void slow_calls_write_metrics (const struct slow_calls *self, struct metrics_page *page);

#endif
