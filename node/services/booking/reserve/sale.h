/* An offer's rules, in the one place that every way of taking stock goes through: booking, holding, requesting, moving,
 * confirming a part, getting a place from the waiting list, preparing a part for another shard, and ordering.
 *
 * Module: node/services/booking/reserve, pure; internal to the services. Ownership: a sale borrows everything that it names.
 *
 * Invariants
 *   1. Only what a sale adds must be for sale. What the customer already has may stay, whatever the rules are by now.
 *   2. The rules here need no other booking. Limits that add bookings up are in counter.h and reserve_limit.h, and
 *      prepayment, which needs the bill, is reserve_is_paid.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_SALE_H
#define MAITRED_NODE_SERVICES_RESERVE_SALE_H

#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/reserve.h"

#define SALE_ADDS_NOTHING UINT64_MAX

enum sale_kind {
    SALE_BOOKING, /* a booking, a hold, a move, or the confirmed part of a hold */
    SALE_REQUEST, /* the provider will approve or decline it */
    SALE_WAITED,  /* a place from the waiting list; length, people and hours were checked when the customer joined it */
    SALE_ORDER,   /* a line of an order */
};

/* One item that the caller wants. */
struct sale {
    enum sale_kind kind;
    const struct id *customer;
    const struct offer_head *head;    /* of items[index] */
    const struct reserve_item *items; /* everything that the booking or order will have on this shard */
    size_t count, index;
    const struct reservation *old; /* whose items these replace, or NULL */
    uint64_t added;                /* the item's first bucket with more units than `old` has, or SALE_ADDS_NOTHING */
};

/* The reasons for which a customer would be refused what the desk may sell. */
struct sale_overrides {
    struct bytes reasons[RESERVE_QUOTE_REPLY_OVERRIDES_COUNT_MAX];
    size_t count;
    unsigned rules; /* a bit for each rule that is listed */
};

/* True when the offer's rules allow the sale. It does not answer the call. */
bool sale_is_allowed (struct service_call *call, const struct sale *sale);

/* The same, but false after refusing: NO_ROLE, NOT_FOR_OTHERS, CLOSED, NO_GUESTS, NOT_FOR_SALE, BOOKING_ONLY,
 * NEEDS_APPROVAL, PAST, NOT_YET_ON_SALE, TOO_SHORT, TOO_LONG, TOO_SMALL, BAD_GUESTS, SHUT,
 * or as restriction_refuse does. */
bool sale_check (struct service_call *call, const struct sale *sale);

/* Whether the party fits the item. At named tables it may be larger than the offer says: if a table or combination seats
 * it, or if the host adds chairs. */
bool sale_has_room (struct service_call *call, const struct reserve_item *item, const struct offer_head *head);

/* A refusal that names the item and its offer. */
struct refusal sale_refusal (struct service_call *call, const struct sale *sale);

#endif
