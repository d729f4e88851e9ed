/* Divides what guests without an account may take between visitors (--guest-share). Guest keys cost nothing, and only
 * the gateway knows the visitor's address.
 *
 * A claim is what one request took of an offer's daily allowance, or of a provider's limit of waiting orders.
 *
 * Thread safety: none.
 *
 * Invariants
 *  1. A visitor may take more while their other bookings claim less than the share. So a first booking always passes.
 *  2. A claim counts from before its write is sent until the write is refused, or for a day. Before it refuses a
 *     visitor, the gateway reads their bookings again and drops the claims of those that are over.
 *  3. The number of claims is bounded; the oldest is forgotten first.
 */
#ifndef MAITRED_ROUTER_GATEWAY_API_GUEST_SHARE_H
#define MAITRED_ROUTER_GATEWAY_API_GUEST_SHARE_H

#include "router/gateway/exchange/gateway.h"

/* False without memory. */
bool guest_share_init (struct gateway *gateway);
void guest_share_close (struct gateway *gateway);

/* Call it just before the request is sent. False: it was refused, or starts again after reads that were started here. */
bool guest_share_admit (struct exchange *exchange, const void *request);
/* Call it with the reply to that request. */
void guest_share_settle (struct exchange *exchange, const struct maitre_reply *reply);

#endif
