/* When holds fall due: two indexes of deadlines, and the one way in which a hold expires.
 *
 * Room: node/services/booking/reserve, pure; internal to the services.
 *
 * Invariants
 *   1. Every held reservation has one row in TABLE_HOLD_DUE and one per distinct counter that it holds in
 *      TABLE_COUNTER_HOLD (its items' offers and their quotas); nothing else has.
 *   2. meta.next_deadline_ms is the first row of TABLE_HOLD_DUE.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_HOLD_H
#define MAITRED_NODE_SERVICES_RESERVE_HOLD_H

#include "node/services/base/recount/recount.h"
#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/reserve.h"

#define HOLD_EXPIRE_ROWS_MAX 1000  /* holds that one entry expires */
#define HOLD_EXPIRE_PAGES_MAX 8192 /* and counter pages that it may touch by that */

/* How long a hold of some offers lasts: the strictest one counts. */
struct hold_limits {
    uint64_t usual_ms, most_ms; /* unless the caller says otherwise; at most */
};
#define HOLD_LIMITS_NONE ((struct hold_limits){UINT64_MAX, UINT64_MAX})
void hold_limit (struct hold_limits *limits, const struct offer_head *head);

/* The same where somebody's answer is waited for: the provider's to a request, the guest's to a place from the waiting list. */
void hold_limit_answer (struct hold_limits *limits, const struct offer_head *head, uint64_t default_ms);

/* `until_ms`, or the end of the first of these items that has yet to end, if that is earlier. */
uint64_t hold_deadline (struct service_call *call, const struct reserve_item *items, size_t count, uint64_t until_ms);
/* The same for all items of a reservation, also those of its parts. */
uint64_t hold_whole_deadline (struct service_call *call, const struct reservation *held, uint64_t until_ms);

/* How long a request may hold these offers: those that need no approval allow it no longer than a hold. UINT64_MAX: all
 * of them need approval. */
uint64_t hold_request_most_ms (const struct offer_head *heads, size_t count);

/* Lets a hold that is not in the indexes yet end within most_ms, and sets *shortened if that is earlier than before.
 * Returns whether it did. */
bool hold_shorten (struct service_call *call, struct reservation *held, uint64_t most_ms);

/* The first deadline of the shard, UINT64_MAX when nothing is held or waited for; 0 while TABLE_COUNTER_FREED has a row. */
uint64_t hold_first_due (struct state *state);

/* The earliest end of a hold from `from_ms` on; UINT64_MAX when there is none. */
uint64_t hold_next_due (struct state *state, uint64_t from_ms);

/* Adds (removes) the rows of a held reservation, or of a waiting one (waiting.h). */
void hold_add (struct service_call *call, const struct reservation *reservation);
void hold_remove (struct service_call *call, const struct reservation *reservation);

/* Expires the holds of the shard that are due at cut_ms, the earliest first, within the bounds above. */
void hold_expire_shard (struct service_call *call, uint64_t from_ms, uint64_t cut_ms);

/* Expires the holds on one counter that are due at the call's time. */
void hold_expire_counter (struct service_call *call, const struct id *offer);

/* offer_head_load for a command: first expires the holds that are due on the offer's counter and on its quota's
 * (client/manual/contributors/contributing.md: each command first expires the due holds of the counters that it
 * touches). Call it for every offer of a
 * command before counter_plan_new. */
bool hold_open_offer (struct service_call *call, const struct id *offer, struct offer_head *head);

/* Expires this one: the reservation becomes RESERVE_STATE_EXPIRED, in the state and in *reservation. */
void hold_expire (struct service_call *call, struct reservation *reservation);

/* Tells services_check which rows a held reservation must have. */
void hold_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount);

#endif
