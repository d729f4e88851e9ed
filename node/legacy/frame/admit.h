/* What the frame (apply.c, read.c) does with a call before its handler sees it. Internal to node/services/frame. */
#ifndef MAITRED_LEGACY_FRAME_ADMIT_H
#define MAITRED_LEGACY_FRAME_ADMIT_H

#include "node/legacy/frame/dispatch.h"

/* False after refusing a request whose routing key belongs to another shard. */
bool call_routes_here (struct service_call *call);

/* What every method asks of its caller: a principal (unless it may be anonymous) and the right shard. False after
 * refusing. */
bool call_admit (struct service_call *call, const struct service_method *handlers);

/* Whether the request has a value that cluster version 3 added to an older enumeration. The schema cannot mark those. */
bool call_has_v3_value (const struct service_call *call);

#endif
