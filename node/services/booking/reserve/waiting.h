/* The waiting list: who wants what is sold out gets an ordinary hold of it as soon as it is free.
 *
 * Room: node/services/booking/reserve, pure; internal to the services.
 *
 * Whatever gives units back marks the counter (counter_freed), on every path. Before the entry ends those who wait for it are asked in the
 * order in which they came, and the first that *fits* as a whole gets it, then the next. A command that opens an offer asks them first, so
 * nobody who comes later overtakes them.
 *
 * Whoever waits for items of several shards is in the list of each (txn/txn_queue.c). Where their items become free, they get
 * a turn: nobody after them can take these until their leader has held all (txn/txn_wait.c), another shard says that it
 * has no room, or WAITING_TURN_MS have passed. The next turn comes only when something is freed again.
 *
 * Invariants
 *   1. A waiting reservation has the rows of a hold (hold.h), in TABLE_COUNTER_WAITING by when it came, and in TABLE_HOLD_DUE by when its
 *      waiting ends. It keeps no units.
 *   2. After an entry nobody waits for what is free, but for counters that are still marked: a command does a bounded amount of
 *      work. Timers ask the rest, and new bookings of such a counter are told to retry meanwhile.
 *   3. A place that was given is a hold like any other: released, cancelled or expired, it is over.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_WAITING_H
#define MAITRED_NODE_SERVICES_RESERVE_WAITING_H

#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_parts.h"

#define WAITING_WORK_MAX (10 * METER_MS) /* after which one command asks nobody else */
#define WAITING_TURN_MS 2000
#define WAITING_COUNTERS_MAX 1000  /* that one command looks at */
#define WAITING_ANSWER_MS 3600000  /* whoever gets a place has so long to confirm it, unless an offer says otherwise */
#define WAITING_TTL_MS 2592000000U /* for what has no place in time: 30 days */

/* True when the basket is sold out, so that its customer has to wait. */
bool waiting_is_needed (struct service_call *call, const struct reserve_basket *basket, const struct id *customer);

/* Sets until when the new reservation waits; false after refusing (WAITING_FULL). */
bool waiting_begin (struct service_call *call, const struct reserve_basket *basket, struct reservation *reservation);

/* Prices a new waiting part, and sets until when it waits. False if it cannot wait; the call is not answered. */
bool waiting_begin_part (struct service_call *call, struct reservation *part);

/* False if it has its turn already, or does not fit. */
bool waiting_begin_turn (struct service_call *call, struct reservation *waiting);

/* Its waiting is over, without a place: the customer left, or the time has come. The caller answers. */
void waiting_end (struct service_call *call, struct reservation *waiting, const struct id *actor);

/* Asks those who wait for a counter that has been freed. */
void waiting_serve_counter (struct service_call *call, const struct id *offer);

/* False after refusing (IN_DOUBT), because some who wait for the offer have not been asked yet. */
bool waiting_is_served (struct service_call *call, const struct offer_head *head);
void waiting_refuse (struct service_call *call, uint32_t retry_after_ms);

/* Serves all counters that were freed, at the end of a command. A timer also goes on with the lists that are begun. */
void waiting_serve (struct service_call *call, bool is_timer);

/* True when its items in this shard are free for its customer. */
bool waiting_fits (struct service_call *call, const struct reservation *waiting);

/* Holds all that it waits for, of which the others have prepared their part. False after refusing. */
bool waiting_take (struct service_call *call, const struct reservation *waiting, const struct reserve_shares *shares,
    struct reservation *held);

/* 1: next. Only those count who want some of the same. */
uint64_t waiting_place (struct service_call *call, const struct reservation *waiting);

/* For services_check: true when it waits although it would fit. */
bool waiting_is_forgotten (struct service_call *call, const struct reservation *waiting);

/* ---- waiting_turn.c */

void waiting_set_turn (struct service_call *call, struct reservation *waiting, bool has_turn, uint64_t until_ms);

/* Lets those after it try. */
void waiting_end_turn (struct service_call *call, struct reservation *waiting);

/* Removes its rows, and ends its turn. The caller stores it. */
void waiting_leave_list (struct service_call *call, struct reservation *waiting);

/* Whether a sale leaves enough for those whose turn it is. `old` is what it changes, or NULL. If that waits, only those
 * before it count. */
bool waiting_leaves_room (
    struct service_call *call, const struct reserve_item *items, size_t count, const struct reservation *old);

/* ---- waiting_limits.c */

/* False after refusing (TOO_MANY) to wait for more of the stock than exists during the basket's i-th item. */
bool waiting_can_come_true (
    struct service_call *call, const struct reserve_basket *basket, size_t i, const struct offer_head *stock);

/* If the customer has limits: has them asked again when the next of their bookings no longer counts. */
void waiting_plan_retry (struct service_call *call, struct reservation *waiting);

/* When that time has come. */
void waiting_retry (struct service_call *call, struct reservation *waiting);

#endif
