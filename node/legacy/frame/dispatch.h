/* Which handlers carry out a method. The table is in dispatch.c, indexed by method number.
 *
 * Room: node/services/frame, pure; internal to the services.
 */
#ifndef MAITRED_LEGACY_FRAME_DISPATCH_H
#define MAITRED_LEGACY_FRAME_DISPATCH_H

#include "node/legacy/base/service_call.h"

/* A write has apply and maybe prepare; a read has read. */
struct service_method {
    service_apply *apply;
    service_apply *read;
    service_prepare *prepare;
    service_guard *guard;
    bool anonymous;      /* may be called without a principal */
    bool between_shards; /* hearing it twice is hearing it once: it needs no record */
};

/* The handlers of a method, or NULL when the services do not know it. */
const struct service_method *dispatch_find (uint64_t number);

#endif
