/* A shard's one row of bookkeeping. outcomes/outcomes.h loads and stores it.
 *
 * Module: node/services/base, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_META_H
#define MAITRED_NODE_SERVICES_BASE_META_H

#include "schemas/runtime/ids.h"

struct service_meta {
    uint64_t log_time_ms; /* of the last applied entry */
    uint64_t records;
    uint64_t next_deadline_ms; /* UINT64_MAX: no hold */
    uint64_t last_drop_ms;     /* log time of the last drop that left nothing of age behind */
    struct id horizon;         /* the largest request id dropped; zero: none yet */
    uint64_t rules;            /* the number in force: rules.h */
    /* Records whose id was ahead by more than OUTCOMES_AHEAD_MS_CROWDED, in the present window of
     * OUTCOMES_AHEAD_MS_MAX and the one before. All that still are have come in these two. */
    uint64_t ahead, ahead_before, ahead_since_ms;
    uint64_t keys;                      /* rows of TABLE_KEY */
    uint64_t events_first, events_last; /* those that are kept; first == last + 1: none */
};

#endif
