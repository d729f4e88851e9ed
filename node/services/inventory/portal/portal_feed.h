/* A feed while it is compared with what is stored. Pure; internal to portal_match.c and its helpers. */
#ifndef MAITRED_NODE_SERVICES_PORTAL_PORTAL_FEED_H
#define MAITRED_NODE_SERVICES_PORTAL_PORTAL_FEED_H

#include "node/services/inventory/portal/portal.h"
#include "node/services/inventory/stock/schedule.h"

#define PORTAL_STAYS_MAX CALENDAR_IMPORT_STAYS_COUNT_MAX
#define PORTAL_PERIODS_MAX (CALENDAR_SYNC_REQUEST_EVENTS_COUNT_MAX + PORTAL_STAYS_MAX)

/* What an event says about its nights. */
enum portal_claim {
    PORTAL_STAY = 1,      /* one guest has them */
    PORTAL_TAKEN = 2,     /* any number of stays, closed dates and echoes, which the portal may join and split */
    PORTAL_TENTATIVE = 4, /* a guest has asked for them */
    PORTAL_BLOCK = 8,     /* they are not on sale there, but have no guest */
    PORTAL_FREE = 16,
};

struct portal_period {
    enum portal_claim claim;
    uint64_t uid, arrival, departure;
    struct range seconds; /* of an event with times, if the offer is hired by the day */
    struct bytes note;
    bool divided;    /* portal_divide has made it, so its UID changes with its dates */
    bool matched;    /* it is a stored stay */
    bool has_domain; /* in its UID, which no other feed then has */
};

struct portal_feed {
    struct portal_period *periods; /* the events, and then the stays that portal_divide has found in them */
    size_t count;
    bool complete;         /* every event could be read */
    uint64_t frees_until;  /* it frees the nights before this day: invariant 1 of portal.h */
    bool first;            /* the calendar's first fetch */
    bool has_unknown_zone; /* in an event whose times matter */
    bool overflow;         /* a limit was reached */
    /* For each stored stay: its period, or NULL. A period without dates says that the stay is unchanged. */
    const struct portal_period **partners;
};

struct portal_feed portal_feed_read (struct portal *portal, const struct calendar_sync_request *request);

/* The nights from today on of the periods that are not matched and have one of these claims. */
struct night_set portal_feed_nights (const struct portal *portal, const struct portal_feed *feed, unsigned claims);

/* Those of the nights that the feed cannot free. */
struct night_set portal_feed_keeps (
    const struct portal *portal, const struct portal_feed *feed, struct night_set nights);

/* Gives a calendar without stays those that a removed one had of this feed. False if it needs another log entry. */
bool portal_adopt_restore (struct portal *portal, const struct portal_feed *feed);

/* Gives each taken or tentative night to a stored stay, a new period of PORTAL_STAY, or the import's `taken`. */
void portal_divide (struct portal *portal, struct portal_feed *feed);

#endif
