/* The calls of an exchange to the cluster.
 *
 * Thread safety: none.
 *
 * Invariants
 *  1. The callback of each call runs exactly once, as a step of its exchange (exchange/work.h).
 *  2. One visitor has at most PROVIDER_QUEUE_ADMITTED_MAX reads in flight, apart from those that wait for events or
 *     belong to a write. Further ones wait in order of arrival, and fail after --timeout.
 *  3. The reads of a caller who has hung up end with CANCELLED. A request that writes is always finished.
 */
#ifndef MAITRED_ROUTER_GATEWAY_EXCHANGE_CALLS_H
#define MAITRED_ROUTER_GATEWAY_EXCHANGE_CALLS_H

#include "router/gateway/exchange/gateway.h"

/* Like maitre_start, but failures go to the callback. The texts in the options of a read must live until the
 * callback. False: there is no memory, and the callback does not run. */
bool calls_start (struct exchange *exchange, const char *method, struct bytes body,
    const struct maitre_call_options *options, maitre_reply_fn *answer, void *user);

/* Sends the reads that need not wait any longer. Once gateway->closing is set, it fails all of them. */
void calls_admit_queued (struct gateway *gateway);

/* Cancels the reads that are in flight. */
void calls_cancel (struct exchange *exchange);

/* Sets exchange->gone and cancels its reads if the caller has closed the connection. It costs a system call. */
void calls_drop_if_gone (struct exchange *exchange);

/* A copy of a reply, which the caller frees. NULL without memory. */
struct kept_reply *calls_copy_reply (const struct maitre_reply *reply);

#endif
