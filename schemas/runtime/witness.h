/* Whether the time in a request id is a client's, and so can confirm the nodes' clocks (node/shard/log_time.h).
 *
 * Module: schemas/runtime, pure. A node that calls in a client's name, with a time of its own, marks the id. A client's id
 * that has the mark by chance confirms nothing, and is otherwise treated as usual. */
#ifndef MAITRED_SCHEMAS_RUNTIME_WITNESS_H
#define MAITRED_SCHEMAS_RUNTIME_WITNESS_H

#include "schemas/runtime/ids.h"

static inline struct id witness_deny (struct id request_id)
{
    memset (request_id.b + ID_SIZE - 2, 0xff, 2);
    return request_id;
}

static inline bool witness_is_denied (const struct id *request_id)
{
    return request_id->b[ID_SIZE - 2] == 0xff && request_id->b[ID_SIZE - 1] == 0xff;
}

#endif
