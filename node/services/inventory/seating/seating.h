/* A restaurant's rules for its tables: how long a party stays (turn times) and how many guests arrive at once (pacing).
 *
 * Module: node/services/inventory/seating, pure; internal to the services. Ownership: nothing here keeps memory.
 *
 * A table is an offer of the kind `table` that is sold by the hour or in slots of some minutes. The rules are stored in
 * the provider's record, and bind customers but not the provider's own side.
 *
 * Invariants
 *   1. An item arrives in the quarter hour in which it begins. It counts while it is held, confirmed or checked in.
 *   2. While a provider has pacing, each future arrival at one of its tables has a row in TABLE_ARRIVAL.
 *   3. Every row in TABLE_ARRIVAL belongs to an arrival that counts. Rows may remain after pacing was removed.
 */
#ifndef MAITRED_NODE_SERVICES_SEATING_SEATING_H
#define MAITRED_NODE_SERVICES_SEATING_SEATING_H

#include "node/services/base/recount/recount.h"
#include "node/services/inventory/stock/calendar.h"
#include "schemas/generated/reserve.h"

#define SEATING_STAY_MINUTES_DEFAULT 90 /* the length of a stay that is suggested without turn times */
#define SEATING_STAY_MINUTES_MAX 720    /* the longest stay that a customer can book without turn times */
#define SEATING_BREAK_MINUTES 180       /* items that are closer together than this are one stay */
#define SEATING_QUARTER_S 900

static inline bool seating_is_table (const struct offer_head *head)
{
    return head->kind == OFFER_KIND_TABLE && zone_on_clock (calendar_bucket_s (head));
}

/* ---- seating_turn.c */

/* The number of guests of an item. If it does not say, its tables count as full. */
uint64_t seating_party (const struct offer_head *head, const struct reserve_item *item);

/* The provider's pacing, and its turn time for a party of this size that arrives then. Each is 0 if the provider has none. */
struct seating_rules {
    uint64_t pacing, turn_minutes;
};
struct seating_rules seating_rules_for (
    struct service_call *call, const struct id *provider, uint64_t people, uint64_t arrival_s);
struct seating_rules seating_rules_of (const struct provider *provider, uint64_t people, uint64_t arrival_s);

/* Whether it has pacing at any time. */
bool seating_has_pacing (const struct seating *seating);
bool seating_is_paced (struct service_call *call, const struct id *provider);

/* The length of a stay for which nobody names one. */
static inline uint64_t seating_stay_minutes (const struct seating_rules *rules)
{
    return rules->turn_minutes > 0 ? rules->turn_minutes : SEATING_STAY_MINUTES_DEFAULT;
}

/* The longest stay that a customer can book at this table, as a number of its slots. */
uint64_t seating_slots_max (const struct offer_head *head, const struct seating_rules *rules);

/* 0 if the stay that items[index] belongs to is short enough for a customer. Otherwise its limit in minutes. */
uint64_t seating_exceeded_minutes (
    struct service_call *call, const struct reserve_item *items, size_t count, size_t index);

/* ---- seating_pacing.c */

enum seating_pace {
    SEATING_PACE_FITS,
    SEATING_PACE_FULL,      /* too many others arrive in that quarter hour */
    SEATING_PACE_TOO_LARGE, /* the party alone is more than the limit */
};

/* Whether pacing lets the caller have these items. `old` is the reservation whose items they replace, or NULL. */
enum seating_pace seating_pacing_of (
    struct service_call *call, const struct reserve_item *items, size_t count, const struct reservation *old);

/* The same, but false after refusing: SOLD_OUT or TOO_SMALL. */
bool seating_pacing_check (
    struct service_call *call, const struct reserve_item *items, size_t count, const struct reservation *old);

/* Updates the rows of a reservation that is about to be stored. */
void seating_pacing_store (struct service_call *call, const struct reservation *reservation);

/* Updates the rows of a stored reservation after its provider or one of its offers has changed. The caller wakes the
 * waiting lists, once for all reservations. */
void seating_pacing_refresh (struct service_call *call, const struct id *reservation);

/* Says that the items will not arrive, although they never had rows: they were prepared for another shard. */
void seating_pacing_release (struct service_call *call, const struct reserve_item *items, size_t count);

void seating_pacing_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount);

#endif
