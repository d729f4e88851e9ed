/* The feed: every change of a provider, an offer, a reservation, an order or a conversation is a row of its shard, in order.
 *
 * Room: node/services/messaging/events, pure; internal to the services. Ownership: everything is borrowed or in the call's arena.
 *
 * The log is the outbox: the row is put by the entry that makes the change, whoever caused it, so that nothing is published that did
 * not happen and nothing happens unheard.
 *
 * Invariants
 *   1. TABLE_EVENT holds exactly the events meta.events_first .. meta.events_last, with log times that never go back.
 *   2. Versions of one entity follow each other without a gap. Its last event has its present version and state. A note (stock,
 *      sold, members, work) has the number of its event instead.
 *   3. Events leave by a drop_events entry alone, oldest first. A cursor behind what has left is refused, never moved.
 */
#ifndef MAITRED_NODE_SERVICES_EVENTS_EVENTS_H
#define MAITRED_NODE_SERVICES_EVENTS_EVENTS_H

#include "node/services/base/feed/events_add.h"
#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/events.h"

#define EVENTS_ROWS_MAX 1000 /* that leave by one entry */
#define EVENTS_MAX_DEFAULT 1000000
#define EVENTS_TTL_MS_DEFAULT UINT64_C (604800000) /* a week */

/* Loads one; false when it is not there. */
bool events_load (struct service_call *call, uint64_t seq, struct feed_event *event);

/* Applies a drop_events entry: what leaves, up to and including. */
void events_drop (struct service_call *call, uint64_t cut);

/* Takes the person out of the next events from *next on (0: the oldest), which stay with what has changed. True when that was all;
 * *emptied counts them. */
bool events_forget (struct service_call *call, const struct id *person, uint64_t *next, uint64_t *emptied);

/* When the next drop_events entry is due, 0 for at once, UINT64_MAX for never; and its cut at time_ms. */
uint64_t events_deadline (const struct services_config *config, struct state *state, const struct service_meta *meta);
uint64_t events_cut (
    const struct services_config *config, struct state *state, const struct service_meta *meta, uint64_t time_ms);

/* ---- events_cursor.c; schemas/runtime/feed_cursor.h has the layout */

struct bytes events_cursor (struct service_call *call, uint64_t next);

/* For the answer to a change: behind all that it changed. */
struct bytes events_behind (struct service_call *call);

/* The next event that a cursor stands for. False after refusing: BAD_CURSOR, OTHER_CLUSTER, OTHER_SHARD, CURSOR_AHEAD, COMPACTED. */
bool events_cursor_open (
    struct service_call *call, const struct service_meta *meta, struct bytes cursor, uint64_t *next);

/* False after refusing with COMPACTED: the next event has left. */
bool events_kept (struct service_call *call, const struct service_meta *meta, uint64_t next);

service_apply events_read_read;
service_recount events_recount;

#endif
