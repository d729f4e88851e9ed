/* Claims: what a portal shows as taken, as far as no booking here stands for it.
 *
 * Module: node/services/inventory/stock, pure; internal to the services. Ownership: plain values.
 *
 * A claim is stored whether or not it fits, and changes no counter. units/load.h decides what it keeps from being sold.
 * Each calendar has one row, and one more for each offer to which the desk has moved its events, and an offer with such a row has OFFER_HAS_CLAIMS. The times of a calendar's bookings stay
 * in its row after the calendar is removed. */
#ifndef MAITRED_NODE_SERVICES_INVENTORY_STOCK_CLAIM_H
#define MAITRED_NODE_SERVICES_INVENTORY_STOCK_CLAIM_H

#include "node/services/inventory/stock/schedule.h"
#include "schemas/generated/calendar.h"

#define CLAIM_ANY_UNIT UINT32_MAX

/* The numbers are stored. */
enum claim_kind {
    CLAIM_GUEST = 1,         /* a stay that could not be booked */
    CLAIM_TENTATIVE = 2,     /* a guest has asked for the nights */
    CLAIM_CLOSURE = 4,       /* shown as taken, but too long or too far ahead for a stay */
    CLAIM_ECHO = 8,          /* the portal repeats our export */
    CLAIM_BLOCK = 16,        /* not on sale there */
    CLAIM_TIMES = 32,        /* the times of a booked event; its booking has the nights */
    CLAIM_FORMER_TIMES = 64, /* takes nothing: the same, after the booking was cancelled, for its reinstatement */

    CLAIMS_OF_GUESTS = CLAIM_GUEST | CLAIM_TENTATIVE, /* each needs a room, even where none is free */
    CLAIMS_IF_FREE =
        CLAIM_CLOSURE | CLAIM_ECHO | CLAIM_BLOCK, /* they may repeat a booking, so they take only what is free */
    CLAIMS_OF_BOOKINGS = CLAIM_TIMES | CLAIM_FORMER_TIMES,
    CLAIMS_ALL = CLAIMS_OF_GUESTS | CLAIMS_IF_FREE | CLAIM_TIMES,
};

struct claim {
    enum claim_kind kind;
    struct range nights;
    struct range seconds;  /* empty unless its event has times, and the offer is hired by the day */
    struct id reservation; /* of CLAIM_TIMES; otherwise zero */
    bool is_firm;          /* the nights could have been sold here, so it repeats no booking */
    bool in_any_unit;      /* the listed room is left to a booking that may be this guest's */
};

/* The claims of one calendar. */
struct claims {
    struct id calendar;
    uint32_t unit; /* the room that the portal lists, or CLAIM_ANY_UNIT */
    size_t count;
    struct claim *list;
};

/* Which claims count. */
struct claim_view {
    unsigned kinds;
    const struct id *reader;   /* the calendar whose export this is for, and whose own claims are left out; or NULL */
    struct night_set shown;    /* by the reader's portal: no echo counts there */
    struct night_set closures; /* of the reader's portal: only stays count there */
};

/* A portal has sold its stay already, so that booking yields only to other bookings. */
static inline struct claim_view claim_view_of (const struct service_call *call)
{
    return (struct claim_view){.kinds = call->for_portal       ? CLAIM_TIMES
                                        : call->ignores_blocks ? CLAIMS_OF_GUESTS | CLAIM_TIMES
                                                               : CLAIMS_ALL};
}

struct key claims_key (const struct offer_head *head, const struct id *calendar);

/* Whether any offer of the provider has claims. */
bool claims_exist (struct service_call *call, const struct id *provider);

/* A calendar without a row has none. The list is in the arena. */
struct claims claims_load (struct service_call *call, const struct offer_head *head, const struct id *calendar);

/* Advances *offer, which begins as zero, to the provider's next one on which the calendar has claims. */
bool claims_next_offer (
    struct service_call *call, const struct id *provider, const struct id *calendar, struct id *offer);

/* The times of a booking's event, also former ones. Their `reservation` is zero if it has none. */
struct claim claims_of_booking (
    struct service_call *call, const struct id *provider, const struct id *calendar, const struct id *booking);

/* The stored form, in the arena. It is empty if there are no claims. */
struct bytes claims_pack (struct service_call *call, const struct claims *claims);

/* Visits what the view leaves of the offer's claims, one calendar after the other. The visitor may read rows, and keeps
 * nothing in the arena. Events that were stored before cluster version 6 appear as CLAIM_TIMES. */
typedef void claim_visit (void *argument, const struct claims *owner, const struct claim *claim);
void claims_each (struct service_call *call, const struct offer_head *head, const struct claim_view *view,
    claim_visit *visit, void *argument);

#endif
