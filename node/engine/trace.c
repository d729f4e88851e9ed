/* Calls that carry a W3C traceparent: who traces them finds here why one was late, refused or failed, and on which shard. */
#include <string.h>

#include "node/engine/engine_internal.h"

#define LATE_US 1000000
#define LINES_A_SECOND 10 /* an outage concerns every call */

/* "00-" 32 hexadecimal digits "-" ...: the digits name the whole trace. */
void trace_take (struct call *call, struct bytes traceparent)
{
    const char *text = (const char *) traceparent.data;
    size_t len = sizeof call->trace_id - 1;
    if (traceparent.len < 3 + len || strspn (memcpy (call->trace_id, text + 3, len), "0123456789abcdef") != len)
        call->trace_id[0] = '\0';
}

static bool is_failure (enum status status)
{
    return status == STATUS_UNAVAILABLE || status == STATUS_DEADLINE_EXCEEDED || status == STATUS_INTERNAL ||
           status == STATUS_DATA_LOSS || status == STATUS_UNKNOWN;
}

void trace_answered (struct engine *engine, const struct call *call, const struct route_answer *answer)
{
    const struct core *core = &engine->core;
    uint64_t spent_us = core->now_us > call->started_us ? core->now_us - call->started_us : 0;
    if (call->trace_id[0] == '\0' ||
        (spent_us < LATE_US && (answer->status == STATUS_OK || (call->abandoned && !is_failure (answer->status)))))
        return;
    if (core->now_ms >= engine->traced_ms + 1000) {
        engine->traced_ms = core->now_ms;
        engine->traced = engine->traced_refusals = 0;
    }
    /* Anybody can cause refusals, so they have a limit of their own and cannot crowd out the failures. */
    bool refused = spent_us < LATE_US && !is_failure (answer->status);
    if ((refused ? engine->traced_refusals++ : engine->traced++) >= LINES_A_SECOND)
        return;
    event_log (EVENT_LOG_INFO, refused ? "a traced call was refused" : "a traced call was late or failed",
        event_log_text ("trace_id", call->trace_id),
        event_log_text ("method", call->method != NULL ? call->method->name : ""),
        event_log_text ("status", status_name (answer->status)),
        event_log_text ("reason", answer->reason != NULL ? answer->reason : ""), event_log_u64 ("ms", spent_us / 1000),
        event_log_u64 ("shard", call->shard), event_log_id ("request_id", &call->request_id));
}

void trace_refused (struct engine *engine, const struct request_header *header, const struct route_answer *answer)
{
    struct call call = {
        .method = method_by_name (header->method), .request_id = header->request_id, .started_us = engine->core.now_us};
    trace_take (&call, header->traceparent);
    trace_answered (engine, &call, answer);
}
