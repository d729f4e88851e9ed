#include "client/chaos/history/trace.h"

#include <stdlib.h>
#include <string.h>

#include "client/chaos/history/history_reading.h"
#include "schemas/generated/methods.h"

static struct id id_of (const struct json_line *line, const char *key)
{
    struct id id;
    return id_parse (json_text_of (line, key), &id) == STATUS_OK ? id : (struct id){0};
}

static enum history_end end_of (const struct json_line *line)
{
    static const char *const failures[] = {
        "UNAVAILABLE", "DEADLINE_EXCEEDED", "RESOURCE_EXHAUSTED", "CANCELLED", "INTERNAL", "UNKNOWN", "DATA_LOSS"};
    if (json_says (line, "status", "OK"))
        return HISTORY_OK;
    if (json_says (line, "maybe_applied", "true"))
        return HISTORY_UNKNOWN;
    for (size_t i = 0; i < sizeof failures / sizeof failures[0]; i++)
        if (json_says (line, "status", failures[i]))
            return HISTORY_FAILED;
    return HISTORY_REFUSED;
}

bool trace_parse (const struct json_line *line, struct trace_call *call)
{
    uint64_t latency_us = 0;
    *call = (struct trace_call){.method = method_by_name (json_text_of (line, "method")),
        .request_id = id_of (line, "request_id"),
        .principal = id_of (line, "principal"),
        .object = id_of (line, "object"),
        .ended = json_find (line, "status") != NULL,
        .write = json_says (line, "write", "true") && !json_says (line, "method", "call.Outcome") &&
                 !json_says (line, "method", "call.TakeKey"),
        .http = json_find (line, "http") != NULL,
        .waits = json_says (line, "waits", "true"),
        .exists = json_says (line, "status", "OK") || json_says (line, "reason", "EXISTS")};
    json_number_of (line, "pid", &call->pid);
    json_number_of (line, "content", &call->content);
    bool has_begin = json_number_of (line, "began", &call->begin_ns);
    if (!call->ended) {
        call->started = true;
        call->end_ns = call->begin_ns;
        call->end = call->write ? HISTORY_UNKNOWN : HISTORY_FAILED;
        return has_begin;
    }
    if (!json_number_of (line, "t", &call->end_ns) || !json_number_of (line, "latency_us", &latency_us) ||
        latency_us > call->end_ns / 1000)
        return false;
    if (!has_begin) { /* the simulator, or a program with an older libmaitre linked in */
        call->begin_ns = call->end_ns - latency_us * 1000;
        call->waits = json_says (line, "method", "events.Read");
    }
    call->end = end_of (line);
    return call->begin_ns <= call->end_ns;
}

void trace_append (struct trace *trace, const struct trace_call *call)
{
    trace->calls = reading_grown (trace->calls, &trace->size, trace->count, sizeof *call);
    trace->calls[trace->count++] = *call;
}

void trace_sort (struct trace *trace, int (*compare) (const void *, const void *))
{
    if (trace->count > 0)
        qsort (trace->calls, trace->count, sizeof *trace->calls, compare);
}

/* The request id of an HTTP request is known only at its end. */
static int by_identity (const struct trace_call *a, const struct trace_call *b)
{
    int order = trace_order (a->begin_ns, b->begin_ns);
    order = order != 0 ? order : trace_order (a->pid, b->pid);
    order = order != 0 ? order : trace_order ((uintptr_t) a->method, (uintptr_t) b->method);
    return order != 0 || a->http ? order : memcmp (&a->request_id, &b->request_id, sizeof a->request_id);
}

static int by_identity_starts_first (const void *left, const void *right)
{
    const struct trace_call *a = left, *b = right;
    int order = by_identity (a, b);
    return order != 0 ? order : trace_order (a->ended, b->ended);
}

static int by_end (const void *left, const void *right)
{
    const struct trace_call *a = left, *b = right;
    return trace_order (a->end_ns, b->end_ns);
}

static void join_lines (struct trace *trace)
{
    size_t kept = 0, open = 0; /* open: the first call with the present identity that has not ended */
    trace_sort (trace, by_identity_starts_first);
    for (size_t i = 0; i < trace->count; i++) {
        struct trace_call line = trace->calls[i];
        if (open < kept && (trace->calls[open].ended || by_identity (&trace->calls[open], &line) != 0))
            open = kept;
        if (!line.ended || open == kept) {
            trace->calls[kept++] = line;
            continue;
        }
        struct trace_call *call = &trace->calls[open++];
        call->ended = true;
        call->end = line.end;
        call->end_ns = line.end_ns;
        call->exists = line.exists;
        call->request_id = line.request_id;
    }
    trace->count = kept;
    trace_sort (trace, by_end);
}

bool trace_read (struct trace *trace, FILE *file)
{
    char *text = NULL;
    size_t size = 0;
    for (ssize_t len; (len = getline (&text, &size, file)) > 0 && text[len - 1] == '\n';) {
        struct json_line line;
        struct trace_call call;
        if (json_read (bytes_of (text, (size_t) len - 1), &line) == NULL && trace_parse (&line, &call))
            trace_append (trace, &call);
    }
    free (text);
    join_lines (trace);
    return ferror (file) == 0;
}

bool trace_load (struct trace *trace, const char *path)
{
    FILE *file = fopen (path, "re");
    if (file == NULL)
        return false;
    bool read = trace_read (trace, file);
    fclose (file);
    return read;
}

void trace_close (struct trace *trace)
{
    free (trace->calls);
    *trace = (struct trace){0};
}
