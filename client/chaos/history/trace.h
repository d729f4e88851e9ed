/* The calls of a user's program, from the lines that libmaitre and the HTTP recorder write. A call has a line for its
 * start and one for its end. If the second is missing, the program never got an answer.
 *
 * Pure, except for reading files. Not thread-safe. A trace that is all zero is empty.
 */
#ifndef MAITRED_CLIENT_CHAOS_TRACE_H
#define MAITRED_CLIENT_CHAOS_TRACE_H

#include "client/chaos/history/history.h"
#include "schemas/runtime/method.h"

struct trace_call {
    uint64_t pid, begin_ns, end_ns; /* a call that has not ended has end_ns == begin_ns */
    const struct method *method;    /* NULL: not known */
    struct id request_id, principal;
    struct id object; /* the id that the request begins with */
    uint64_t content; /* a checksum of a write's other fields */
    enum history_end end;
    bool started, ended; /* which of its lines were seen */
    bool write, http;
    bool waits;                                 /* a long poll, which is slow on purpose */
    bool exists;                                /* the answer shows that the object exists */
    bool retried, settled, applied, duplicated; /* see retries.h */
};

struct trace {
    struct trace_call *calls;
    size_t count, size;
};

/* False: the line is not about a call. */
bool trace_parse (const struct json_line *line, struct trace_call *call);
void trace_append (struct trace *trace, const struct trace_call *call);
void trace_sort (struct trace *trace, int (*compare) (const void *, const void *));
/* Reads a whole file, joins the two lines of each call, and orders the calls by their ends. Ignores a line that is cut
 * short. False: reading failed. */
bool trace_read (struct trace *trace, FILE *file);
bool trace_load (struct trace *trace, const char *path);
void trace_close (struct trace *trace);

static inline bool trace_is_answered (enum history_end end)
{
    return end == HISTORY_OK || end == HISTORY_REFUSED;
}

static inline int trace_order (uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

#endif
