/* Resources: what several offers share, such as a band, half of a hall, or a named unit of one of them.
 *
 * Module: node/services/inventory/units, pure; internal to the services. Ownership: everything lives in the call's arena.
 *
 * A resource has no calendar of its own. It is taken whenever an offer that takes it has a booking, so a sale looks at its
 * offer's rivals. Their bookings are indexed by bucket, and become times only when they are compared. A change of buffers,
 * resources or the time zone therefore rewrites nothing.
 *
 * Invariants
 *   1. TABLE_RESOURCE_USERS repeats the `use` of each of a provider's offers that has one.
 *   2. Each held, confirmed or prepared item of such an offer has a row in TABLE_RESOURCE_ITEM, unless it was past when
 *      the offer got its `use`.
 *   3. No sale adds a bucket that overlaps a rival's booking, block or session, buffers included.
 *   4. An offer with a quota has that quota's `use`. They share its resources as the bookings of one offer do.
 *   5. A sale also keeps what its offer has given up since: a `former` use of TABLE_RESOURCE_USERS, with a row in
 *      TABLE_RESOURCE_KEPT for the buckets that the sale has had ever since.
 *   6. A portal's stay also takes its offer's resources at the times of its event (stock/claim.h). */
#ifndef MAITRED_NODE_SERVICES_INVENTORY_UNITS_RESOURCE_H
#define MAITRED_NODE_SERVICES_INVENTORY_UNITS_RESOURCE_H

#include "node/services/inventory/stock/claim.h"
#include "node/services/inventory/stock/schedule.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/units.h"

#define RESOURCE_NAMES_MAX 512         /* over all offers of a provider */
#define RESOURCE_WHOLE UINT32_MAX      /* in place of a unit's number: the offer as a whole */
#define RESOURCE_EACH (UINT32_MAX - 1) /* each unit is its own rival, because it has buffers */

#define RESOURCE_QUOTA_UNITS_PROBLEM                                                                                   \
    "an offer that draws on this quota would get none of its named units, so one could be sold twice; use a resource " \
    "in place of the quota"

struct resource_side {
    struct offer_head head;
    struct resource_use use;
    const struct former_use *former; /* only the sales that keep this count; or NULL */
};

/* The first reservations that stand in the way of something. */
struct resource_blame {
    struct id provider;
    size_t count;
    struct id ids[4];
};

/* `own_unit` cannot be sold while the rival uses `unit`. */
struct resource_rival {
    struct resource_rival *next;
    const struct resource_side *side;
    uint32_t unit, own_unit;
};

/* Is told of a booking of a rival that takes some of the buckets that are asked about. The seconds lack its buffers. */
typedef void resource_witness (
    void *argument, const struct resource_rival *rival, struct range seconds, const struct id *reservation);

/* The rivals of one offer. */
struct resources {
    struct service_call *call;
    const struct time_zone *zone;
    struct resource_side own;
    struct resource_rival *rivals;
    struct units_set blocked; /* a unit that is being blocked: no session that nobody has booked prevents that */
    struct claim_view claims; /* those of the rivals that count */
    bool is_exact;            /* only real overlaps count: no buffer, and no session that nobody has booked */
    bool ignores_imported;    /* leave out the blocks that portals have made before cluster version 6 */
    bool places_stays;        /* which are sold already, so only their units keep them apart */
    const struct units_demand *demand; /* counts in place of what its reservation has stored; or NULL */
    resource_witness *witness;         /* or NULL */
    void *witness_argument;
};

/* What the keys of the side's sales begin with. The last bucket, the first one and the reservation follow. */
static inline struct key resource_rows_of (const struct resource_side *side)
{
    return side->former != NULL
               ? units_unit_key (TABLE_RESOURCE_KEPT, &side->head.offer, (uint32_t) side->former->number)
               : key_entity (TABLE_RESOURCE_ITEM, &side->head.offer);
}

/* ---- resource_rivals.c */

void resource_users_load (struct service_call *call, const struct id *provider, struct resource_users *users);
struct resource_use resource_use_of (const struct resource_users *users, const struct id *offer);
bool resource_use_names (const struct resource_use *use, struct bytes name);

/* Whether an offer of the provider takes a resource of this name. */
bool resource_is_named (struct service_call *call, const struct id *provider, struct bytes name);

/* Whether an offer with this use takes one of the other offer's units, or everything that the other takes. */
bool resource_use_needs (struct service_call *call, const struct resource_use *use, const struct resource_side *other);

/* NULL if the offer has no rival. `use` replaces its stored one, unless it is NULL. */
struct resources *resources_open (
    struct service_call *call, const struct offer_head *head, const struct resource_use *use);

/* Whether it matters which unit a booking has.  `self` may be NULL. */
bool resources_need_units (const struct resources *self);

/* The same by the kind of offer: customers choose courts, and parties join tables, but rooms can just be counted. */
static inline bool resource_needs_unit (const struct offer_head *head)
{
    return head->kind != OFFER_KIND_ROOM && calendar_bucket_s (head) > 0;
}

/* Whether the offer's own bookings keep a distance from each other. */
static inline bool resource_use_separates (const struct resource_use *use)
{
    return use->before_minutes + use->after_minutes > 0 && use->sessions_count == 0;
}

/* The minutes that one night or day takes. */
struct opening_period resource_day_period (const struct resource_side *side);

/* ---- resource_taken.c */

/* Sets taken[i] where the rivals of this unit, or of the whole offer, prevent the sale of the i-th bucket. */
void resources_mark (const struct resources *self, uint32_t unit, struct range buckets, bool *taken);

/* The same for the nights of the rivals' portal guests alone. resources_mark has only the times of their events. */
void resources_mark_guests (const struct resources *self, uint32_t unit, struct range buckets, bool *taken);

/* The days on which an offer cannot be hired beside its own event at these times. None without a `day_period`. */
struct range resource_days_during (struct service_call *call, const struct offer_head *head, struct range seconds);

/* The seconds for which these buckets take the side's resources. Several days count as one period. */
struct range resources_seconds (const struct resources *self, const struct resource_side *side, struct range buckets);

/* The buckets of `to` that these buckets of `from` overlap. */
struct range resources_overlapped (const struct resources *self, const struct resource_side *from, struct range buckets,
    const struct resource_side *to);

/* A copy for which the event's times are the hours of its first day, which is returned in *day. */
struct resources resources_at_times (const struct resources *self, struct range seconds, struct range *day);

/* The first of these buckets that resources_mark would mark, or their end. */
uint64_t resources_first_taken (const struct resources *self, uint32_t unit, struct range buckets);

/* The reservations that take this bucket, after that of the demand. */
struct resource_blame resources_blame (const struct resources *self, uint32_t unit, uint64_t bucket);
void resource_blame_add (struct resource_blame *blame, const struct id *reservation);

/* The coming sales of other offers that take this unit. */
struct resource_blame resources_sales_of_unit (const struct resources *self, uint32_t unit);

/* The offer's own buckets that a booking of a rival, or of the offer itself, keeps from other customers. */
struct range resources_kept_by (const struct resources *self, const struct resource_side *side, struct range buckets);

/* Publishes that the rivals have less or more to sell, and in that case serves their waiting lists. */
void resources_tell (const struct resources *self, struct range buckets, bool sold);

/* The buckets of a session on that day; empty if it does not take place. */
struct range resource_session (
    struct service_call *call, const struct offer *offer, const struct time_zone *zone, size_t session, uint64_t day);

/* ---- resource_kept.c */

/* Whether the offer had stated hours. A sale of the whole day keeps that day, but has no hours to show. */
static inline bool resource_kept_has_hours (const struct former_use *former)
{
    return former->day_period.from_minute > 0 || former->day_period.to_minute != SCHEDULE_DAY_MINUTES;
}

struct resource_kept {
    struct key key;
    struct range buckets;
    struct id reservation;
};

void resource_kept_add (
    struct service_call *call, const struct former_use *former, struct range buckets, const struct id *reservation);

bool resource_kept_has (
    struct service_call *call, const struct former_use *former, struct range buckets, const struct id *reservation);

/* The hours with which these days were sold, if their offer has been changed since; otherwise empty. */
struct opening_period resource_kept_hours (
    struct service_call *call, const struct id *reservation, const struct id *offer, struct range days);

/* Whether the stays to which a solved change gives other units find these free for the hours that they keep. */
bool resource_kept_fit (struct units_change *change);

/* Whether the booking could have this unit, or the whole offer, at the times of its portal's event on these days. */
bool resource_event_fits (
    const struct resources *resources, const struct id *reservation, uint32_t unit, struct range days);

/* For a reply: sets `hours`. */
void resource_kept_show (struct service_call *call, struct reservation *shown);

/* Advances *row, which starts zeroed, through the rows whose last bucket is among `lasts`. */
bool resource_kept_next (
    struct service_call *call, const struct former_use *former, struct range lasts, struct resource_kept *row);

/* What the reservation no longer wants of a run keeps no former use. With `may_return`, that use lapses
 * only until the reservation takes those buckets again. Returns whether the run kept any. */
bool resource_kept_release (struct service_call *call, const struct id *reservation, const struct counter_run *held,
    struct counter_runs wanted, bool may_return);

/* Whether the lapsed uses of the wanted runs are free, and taking them again. */
bool resource_kept_may_return (
    struct service_call *call, const struct id *reservation, struct counter_runs wanted, struct units_problem *problem);
void resource_kept_return (struct service_call *call, const struct id *reservation, struct counter_runs wanted);

/* ---- resource_blocks.c: calendars that have no claims yet */

/* For each night of a page: how many rooms portals have blocked without naming them. */
void resource_unnamed_blocks (
    struct service_call *call, const struct id *offer, uint64_t page, uint32_t counts[COUNTER_PAGE_BUCKETS]);

/* Replaces the times of the calendar's events by those of its stays, and tells the rivals if they differ. */
struct bytes resource_events_pack (struct service_call *call, const struct calendar_import *import);
void resource_events_store (
    struct service_call *call, const struct offer_head *head, const struct id *calendar, struct bytes packed);

/* ---- resource_guests.c */

#define RESOURCE_GUESTS_MAX 32 /* of the latest stays, among which guests are looked for */

/* The reservations that are checked in to an overnight offer, overdue ones included. Returns their number. */
size_t resource_guests_list (struct service_call *call, const struct resource_side *side, uint64_t now,
    const struct id *besides, struct id *guests, size_t most);

/* A rival whose guest is checked in to this unit, or to what the whole offer takes; or NULL. `self` may be NULL. */
const struct resource_rival *resource_guests_find (
    const struct resources *self, uint32_t unit, uint64_t now, const struct id *besides);

/* Notes a problem if this item of that reservation moves in where another guest has not checked out. */
void resource_guests_check (
    struct service_call *call, const struct id *id, const struct units_item *item, struct units_problem *problem);

/* Before the reservation is stored: marks the rooms that its guests leave as dirty. */
void resource_guests_leave (struct service_call *call, const struct units_demand *demand);

/* ---- resource_items.c */

/* Whether no rival is in the way of what the demand adds. Named units are checked on their boards. */
bool resource_items_check (struct service_call *call, const struct units_demand *demand, struct units_problem *problem);

/* Makes the reservation's rows those of the demand. With `tells`, the rivals hear of the difference. */
void resource_items_follow (struct service_call *call, const struct units_demand *demand, bool tells);

/* For the recount: whether the reservation has the rows that it must have, and no others for coming buckets. */
bool resource_items_are_current (struct service_call *call, const struct units_demand *demand);

service_recount resource_recount;

#endif
