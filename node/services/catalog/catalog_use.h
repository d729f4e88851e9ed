/* Changes of what an offer takes: its resources, buffers and sessions.
 *
 * Module: node/services/catalog, pure; internal to the services. Ownership: a plan lives in the arena of its call.
 */
#ifndef MAITRED_NODE_SERVICES_CATALOG_CATALOG_USE_H
#define MAITRED_NODE_SERVICES_CATALOG_CATALOG_USE_H

#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/inventory/units/resource.h"

#define CATALOG_USE_RESERVATIONS_MAX 5000

struct catalog_use {
    bool bookings_follow; /* set before it is planned */
    bool changes;
    bool keeps;                  /* the coming bookings keep the last of the former uses */
    struct resource_users users; /* as they will be */
    struct reserve_ids coming;
    const struct quota_link *links;
    const struct resources *before; /* the rivals that it had, or NULL */
};

/* Gives the offer the use of its quota, if it has one. `present` is NULL for a new offer.
 * False after refusing: BAD_RESOURCE, RESOURCE_CLASH or TOO_MANY. */
bool catalog_use_plan (
    struct service_call *call, struct offer *offer, const struct offer *present, struct catalog_use *plan);

/* After the offer has been stored. */
void catalog_use_commit (struct service_call *call, const struct offer *offer, const struct catalog_use *plan);

/* False after refusing a capacity at which the offer cannot keep its buffers. */
bool catalog_use_allows_capacity (struct service_call *call, const struct offer *offer, uint64_t capacity);

/* ---- catalog_sales.c */

/* Fills in the former uses that coming bookings will keep. False after refusing. */
bool catalog_sales_plan (
    struct service_call *call, const struct offer *offer, const struct offer *present, struct catalog_use *plan);
void catalog_sales_keep (struct service_call *call, const struct resource_users *users, const struct id *reservation);
/* The same for the guests in the house, of whom overdue ones are not among the coming bookings. */
void catalog_sales_keep_guests (struct service_call *call, const struct resource_users *users);

/* If it is a part with an item of the offer, its whole hears which hours it keeps. */
void catalog_sales_report (struct service_call *call, const struct offer *offer, const struct id *reservation);

/* ---- catalog_quota.c */

/* Why that quota would not keep the offer from being sold twice; NULL if it would. */
const char *catalog_quota_problem (
    struct service_call *call, const struct offer_head *head, const struct offer_head *quota);

/* Gives the offer the closures of a new quota. False after refusing a change that brings such a problem (BAD_QUOTA). */
bool catalog_quota_plan (struct service_call *call, struct offer *offer, const struct offer *present);

/* ---- catalog_clash.c */

/* The provider's reservations that may not be past, followed by all prepared parts. False after refusing. */
bool catalog_clash_list (
    struct service_call *call, const struct id *provider, const char *field, struct reserve_ids *coming);

/* What one of these needs. */
void catalog_clash_demand (struct service_call *call, const struct id *reservation, struct units_demand *demand);

/* False after refusing (RESOURCE_CLASH) an offer whose coming bookings or sessions overlap what its rivals use.
 * `plan` is that of the offer's own change, or NULL. */
bool catalog_clash_check (struct service_call *call, const struct offer *offer, const struct catalog_use *plan,
    const struct reserve_ids *coming, bool with_sessions);

/* False after refusing (RESOURCE_CLASH) sessions that overlap a sold one in part. */
bool catalog_clash_check_tickets (struct service_call *call, const struct offer *offer, const struct offer *present,
    const struct reserve_ids *coming);

#endif
