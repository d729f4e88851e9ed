#include "client/chaos/history/retries.h"

#include <stdlib.h>
#include <string.h>

#include "schemas/generated/web.h"

/* Whether the request begins with the id of a new object. */
static bool has_new_object (const struct trace_call *call)
{
    for (size_t i = 0; call->method != NULL && i < WEB_ROUTE_COUNT; i++)
        if (web_routes[i].method == call->method->number && web_routes[i].made != NULL)
            return true;
    return false;
}

static int by_request (const void *left, const void *right)
{
    const struct trace_call *a = left, *b = right;
    int order = memcmp (&a->request_id, &b->request_id, sizeof a->request_id);
    return order != 0 ? order : trace_order (a->begin_ns, b->begin_ns);
}

/* For bsearch: equal if the gateway made the call during that HTTP request. */
static int by_request_during (const void *key, const void *element)
{
    const struct trace_call *call = key, *request = element;
    int order = by_request (call, request);
    return order > 0 && id_equal (&call->request_id, &request->request_id) && call->begin_ns <= request->end_ns ? 0
                                                                                                                : order;
}

static int by_object (const void *left, const void *right)
{
    const struct trace_call *a = left, *b = right;
    return memcmp (&a->object, &b->object, sizeof a->object);
}

static bool contains (
    const struct trace *sorted, const struct trace_call *key, int (*compare) (const void *, const void *))
{
    return sorted->count > 0 && bsearch (key, sorted->calls, sorted->count, sizeof *key, compare) != NULL;
}

/* A response names only one request id, although an import makes many writes. So the gateway's own view counts until
 * the program has missed a response, and after that only what a response confirms. */
static void add_gateway_writes (struct trace *program, const struct trace *gateway)
{
    struct trace answered = {0};
    uint64_t missed_ns = HISTORY_NEVER;
    for (size_t i = 0; i < program->count; i++) {
        const struct trace_call *call = &program->calls[i];
        if (call->http && trace_is_answered (call->end))
            trace_append (&answered, call);
        else if (call->http && call->end == HISTORY_UNKNOWN && call->begin_ns < missed_ns)
            missed_ns = call->begin_ns;
    }
    trace_sort (&answered, by_request);
    for (size_t i = 0; i < gateway->count; i++) {
        struct trace_call call = gateway->calls[i];
        if (trace_is_answered (call.end) && call.begin_ns >= missed_ns &&
            !contains (&answered, &call, by_request_during)) {
            call.end = HISTORY_UNKNOWN;
            call.exists = false;
        }
        /* A paused gateway can pass on a request after its retry, so only the earliest possible time is certain. */
        if (call.end == HISTORY_UNKNOWN && call.begin_ns > missed_ns)
            call.begin_ns = missed_ns;
        if (call.write)
            trace_append (program, &call);
    }
    trace_close (&answered);
}

static void add_attempt (struct trace *writes, const struct trace_call *attempt)
{
    struct trace_call *write = writes->count > 0 ? &writes->calls[writes->count - 1] : NULL;
    if (write == NULL || !id_equal (&write->request_id, &attempt->request_id) ||
        !id_equal (&write->principal, &attempt->principal)) {
        trace_append (writes, attempt);
    } else if (write->end != HISTORY_OK && trace_is_answered (attempt->end)) {
        write->retried = write->retried || write->end == HISTORY_UNKNOWN;
        write->end = attempt->end;
        write->end_ns = attempt->end_ns;
    }
}

void retries_collect (struct trace *program, const struct trace *gateway, uint64_t since_ns, struct trace *writes)
{
    struct trace found = {0};
    add_gateway_writes (program, gateway);
    trace_sort (program, by_request);
    for (size_t i = 0; i < program->count; i++) {
        const struct trace_call *call = &program->calls[i];
        if (call->exists &&
            (call->write || !has_new_object (call))) /* a quote names a booking that is yet to be made */
            trace_append (&found, call);
        if (call->write && !call->http && call->end != HISTORY_FAILED && call->end_ns >= since_ns)
            add_attempt (writes, call);
    }
    trace_sort (&found, by_object);
    for (size_t i = 0; i < writes->count; i++) {
        struct trace_call *write = &writes->calls[i];
        write->settled = write->end == HISTORY_UNKNOWN && write->started &&
                         (contains (&found, &(struct trace_call){.object = write->request_id}, by_object) ||
                             (has_new_object (write) && contains (&found, write, by_object)));
    }
    trace_close (&found);
}

static int by_content (const struct trace_call *a, const struct trace_call *b)
{
    int order = trace_order (a->content, b->content);
    order = order != 0 ? order : trace_order ((uintptr_t) a->method, (uintptr_t) b->method);
    order = order != 0 ? order : memcmp (&a->principal, &b->principal, sizeof a->principal);
    return order != 0 || has_new_object (a) ? order : by_object (a, b);
}

static int by_content_latest_first (const void *left, const void *right)
{
    const struct trace_call *a = left, *b = right;
    int order = by_content (a, b);
    return order != 0 ? order : trace_order (b->begin_ns, a->begin_ns);
}

void retries_find_duplicates (struct trace *writes)
{
    const struct trace_call *later = NULL;
    trace_sort (writes, by_content_latest_first);
    for (size_t i = 0; i < writes->count; i++) {
        struct trace_call *write = &writes->calls[i];
        if (!write->applied || !write->started)
            continue;
        write->duplicated =
            write->end == HISTORY_UNKNOWN && !write->settled && later != NULL && by_content (write, later) == 0;
        later = write;
    }
}
