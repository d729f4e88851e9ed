/* A provider's promotion codes, and their uses.
 *
 * Module: node/services/pricing, pure; internal to the services. Results live in the call's arena.
 *
 * Invariants
 *   1. A reservation uses its code while it is confirmed, held, requested or waiting, and has an item of that provider.
 *      An order uses its code unless it is declined, cancelled or expired.
 *      Exactly those have a row in TABLE_PROMOTION_USE, and a promotion's `uses` counts its rows.
 *   2. `uses` never exceeds `max_uses`. The code is in its provider's shard, so one log entry checks and takes a use.
 *   3. Only the provider's side can list its codes. To others, a code that is not accepted now looks like none.
 */
#ifndef MAITRED_NODE_SERVICES_PRICING_PROMOTION_H
#define MAITRED_NODE_SERVICES_PRICING_PROMOTION_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/pricing.h"
#include "schemas/generated/reserve.h"

#define PROMOTIONS_MAX 1000 /* of one provider */

/* ---- promotion_calls.c */

service_apply promotion_put_apply;
service_apply promotion_delete_apply;
service_apply promotion_list_read;

/* ---- promotion.c */

struct key promotion_key (const struct id *provider, struct bytes code);

/* The promotion that a caller has entered. False after refusing: NO_PROMOTION, PROMOTION_USED_UP. */
bool promotion_open (
    struct service_call *call, const struct id *provider, struct bytes code, struct promotion_use *use);

/* Whether the entered code is this promotion's. */
bool promotion_has_code (const struct promotion_use *use, struct bytes code);

/* Whether the reservation has a code, and still an item of its provider. */
bool promotion_applies (struct service_call *call, const struct reservation *reservation);

/* For a reservation that has ended and is to stand again. False after refusing: PROMOTION_USED_UP. */
bool promotion_may_resume (struct service_call *call, const struct reservation *reservation);

/* For whoever stores a reservation with a code: takes or returns its use (invariant 1). */
void promotion_follow (struct service_call *call, const struct reservation *reservation);

/* The same for any reservation or order. */
void promotion_set_use (
    struct service_call *call, const struct promotion_use *use, const struct id *booking, bool takes);
struct key promotion_use_key (const struct promotion_use *use, const struct id *booking);

void promotion_recount_use (struct service_call *call, const struct reservation *reservation, struct recount *recount);
service_recount promotion_recount;

#endif
