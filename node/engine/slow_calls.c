#include "node/engine/slow_calls.h"

#include <stdio.h>

#include "node/core/event_log.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/methods.h"

#define LOG_PAUSE_MS 1000

static struct slow_series series_of (const struct shard_slow_call *call)
{
    struct slow_series series = {.method = call->method};
    uint64_t kind = call->caller.kind;
    if (!id_is_zero (&call->provider))
        id_format (&call->provider, series.provider);
    if (kind != PRINCIPAL_KIND_GUEST && !id_is_zero (&call->caller.id))
        id_format (&call->caller.id, series.caller);
    else
        snprintf (series.caller, sizeof series.caller, "%s",
            kind == PRINCIPAL_KIND_GUEST       ? "guest"
            : kind == PRINCIPAL_KIND_ANONYMOUS ? "anonymous"
                                               : "node");
    return series;
}

static struct slow_series *find_series (struct slow_calls *self, struct slow_series wanted)
{
    struct slow_series *oldest = self->series;
    for (struct slow_series *series = self->series; series < self->series + SLOW_CALLS_SERIES; series++) {
        if (series->method == wanted.method && strcmp (series->provider, wanted.provider) == 0 &&
            strcmp (series->caller, wanted.caller) == 0)
            return series;
        if (series->last_ms < oldest->last_ms)
            oldest = series;
    }
    wanted.logged_ms = oldest->logged_ms;
    *oldest = wanted;
    return oldest;
}

void slow_calls_add (struct slow_calls *self, uint32_t shard, const struct shard_slow_call *call, uint64_t now_ms)
{
    struct slow_series *series = find_series (self, series_of (call));
    self->count++;
    series->work += call->work;
    series->last_ms = now_ms;
    if (now_ms < series->logged_ms + LOG_PAUSE_MS)
        return;
    series->logged_ms = now_ms;
    event_log (EVENT_LOG_INFO, "slow call", event_log_text ("method", call->method->name),
        event_log_text ("provider", series->provider), event_log_text ("caller", series->caller),
        event_log_u64 ("shard", shard), event_log_u64 ("work_ms", call->work / METER_MS));
}

void slow_calls_write_metrics (const struct slow_calls *self, struct metrics_page *page)
{
    metrics_page_single (page, "slow_calls_total", "counter", "Calls that needed 10 ms of work or more.", self->count);
    metrics_page_declare (page, "slow_call_work_seconds_total", "counter", "Their work, for the most recent sources.");
    for (size_t i = 0; i < SLOW_CALLS_SERIES && self->series[i].method != NULL; i++) {
        const struct slow_series *series = &self->series[i];
        char labels[256];
        snprintf (labels, sizeof labels, "method=\"%s\",provider=\"%s\",caller=\"%s\"", series->method->name,
            series->provider, series->caller);
        metrics_page_seconds (page, "slow_call_work_seconds_total", labels, (int64_t) (series->work / METER_MS));
    }
}
