/* What closing offers and closing units share: finding another unit for a stay, and giving a booking up.
 *
 * Module: node/services/booking/closure, pure; internal to it. Everything lives in the call's arena.
 */
#ifndef MAITRED_NODE_SERVICES_BOOKING_CLOSURE_CLOSURE_MOVE_H
#define MAITRED_NODE_SERVICES_BOOKING_CLOSURE_CLOSURE_MOVE_H

#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/units/units.h"

#define CLOSURE_CANDIDATES_MAX 128 /* offers that are searched for a free unit */

struct closed_unit {
    struct id offer;
    uint32_t number;
};

/* What one request closes, and where its guests can go. */
struct closure_scope {
    const struct closure_request *request;
    const struct time_zone *zone;
    const struct id *offers;
    const struct closed_unit *units;
    size_t offers_count, units_count, candidates_count;
    struct id candidates[CLOSURE_CANDIDATES_MAX]; /* the provider's offers with units, the cheapest first */
};

void closure_find_candidates (struct service_call *call, struct closure_scope *scope);

/* The buckets of the offer that the request's period touches. */
struct range closure_buckets (
    struct service_call *call, const struct closure_scope *scope, const struct offer_head *head);

/* Whether the stay is in something closed during the period. */
bool closure_has_stay (struct service_call *call, const struct closure_scope *scope, const struct unit_stay *stay);

/* Gives stay i a free unit of its own offer or, if the request allows it, of one that is as good. */
bool closure_move_stay (
    struct service_call *call, const struct closure_scope *scope, const struct id *reservation, size_t i);

/* Completes the row of a booking whose stay i has another unit now. A guest who chose the old one gets a mail. */
void closure_report_move (struct service_call *call, struct closure_booking *row, size_t i);

/* Leaves the booking with the items of `rest`, or ends it if there are none. It charges no fee, and adds the refund
 * to the row. False if the caller cannot do that. */
bool closure_give_up (struct service_call *call, const struct closure_request *request,
    const struct reservation *booked, struct reserve_item *rest, size_t count, struct closure_booking *row);

/* Adds the guest and the reference, and appends the row. */
void closure_add_row (struct service_call *call, const struct closure_request *request, struct closure_booking row,
    struct closure_reply *reply);

/* closure_units.c: the whole call, for a request with `units`. */
void closure_close_units (struct service_call *call);

/* ---- closure_orders.c */

bool closure_stops_orders (const struct closure_request *request);

/* Closes or opens the kitchen for the request's period, if it concerns orders. False after refusing. */
bool closure_change_orders (struct service_call *call, const struct closure_request *request, bool writes);

#endif
