/* Invariant 16 of calls.h, with portals: a manor sells rooms, a suite, the whole house, a hall and tables, directly and
 * through portals whose iCalendar text the worker's own code reads. Half of the stories begin at cluster version 5.
 *
 * The model knows only what the portals show, what the story has asked for, and what reserve.List shows. It shares no
 * code with the services. Its laws:
 *
 *   M1  No room, table or hour of the hall has two bookings, and direct sales keep the hall's buffers.
 *   M2  After a direct sale, the guests of its nights can be given real rooms, those of the portals included. It takes no
 *       time of the hall that a portal shows as taken, and no table beyond the terrace's quota.
 *   M3  An export is open only where a sale would succeed, apart from the portal's own events and any portal's blocks.
 *   M4  A portal's guest without a room is a conflict of that calendar. Overlapping bookings, and no others, are listed.
 *   M5  No two parties are checked in to one room, nor to one table without a warning.
 *   M6  The upgrade changes no booking, and frees nothing but a mere block that gives way to a portal's guest.
 *   M7  No direct sale takes a free room that a portal only shows as taken, whatever that portal joins or echoes.
 *   M8  A change of the set-up or a new connection cancels no booking, and books no guest twice. */
#ifndef MAITRED_TEST_CALLS_MANOR_H
#define MAITRED_TEST_CALLS_MANOR_H

#include "test/calls/laws.h"
#include "test/calls/manor_feed.h"

#define MANOR_PORTALS 4
#define MANOR_NIGHTS 5 /* from today on, in which stays begin */
#define MANOR_KEY "0123456789abcdefghijklmnopqrstuv"

/* Rooms 1 and 2 are doubles, and room 3 is the single. The saver rate draws on the doubles, and the suite is room 1. In
 * some stories both types draw on the wing, as does the agent's rate, which has no named rooms. */
enum manor_offer {
    WING,
    DOUBLE,
    SINGLE,
    AGENT,
    DOUBLE_SAVER,
    SUITE,
    WHOLE_HOUSE,
    DAY,
    HOUR,
    TERRACE,
    FOUR,
    TWO,
    MANOR_OFFERS
};

struct manor_portal {
    struct id calendar;
    enum manor_offer offer;
    bool is_connected;
    struct manor_event events[MANOR_EVENTS]; /* as it was last fetched */
    unsigned room;                           /* the number of the listed room, or 0 */
    bool joins, echoes;                      /* it shows runs of taken nights, and among them those of our export */
    int64_t read_day;                        /* when it last read that export */
    uint64_t closed;                         /* a bit for each night from then on */
};

struct manor {
    struct calls_world *world;
    const struct calls_person *owner;
    struct id provider, offers[MANOR_OFFERS];
    bool has_wing;
    int64_t offset_h, day_from_h, day_to_h, buffer_h;
    uint64_t overbooking;          /* of the doubles */
    int64_t last_overbooked_night; /* when the owner has ended the overbooking */
    uint64_t upgraded_ms;          /* 0 if it has begun at cluster version 6 */
    struct manor_portal portals[MANOR_PORTALS];
    unsigned events; /* the last number of an event or a feed's address */
    size_t count;
    const struct reservation *bookings; /* of this step */
};

static inline int64_t manor_hour (const struct manor *manor)
{
    return (int64_t) (manor->world->now_ms / 3600000);
}

static inline int64_t manor_today (const struct manor *manor)
{
    return (manor_hour (manor) + manor->offset_h) / 24;
}

static inline void *manor_send (struct manor *manor, uint32_t method, void *request)
{
    return laws_call (manor->world, manor->owner, method, request);
}

static inline int64_t manor_draw (const struct manor *manor, int64_t limit)
{
    return (int64_t) calls_below (manor->world, (uint64_t) limit);
}

static inline bool manor_is_upgraded (const struct manor *manor)
{
    return services_rules (&manor->world->shards[1].rows) >= RULES_6;
}

/* ---- manor_portals.c */

/* One portal is connected for this offer, changes its feed, or is disconnected. */
void manor_portal_step (struct manor *manor, enum manor_offer offer);
void manor_fetch_all (struct manor *manor);
bool manor_shows_night (const struct manor_portal *portal, int64_t night);

/* Removes a portal's calendar, and connects the same feed again. */
void manor_reconnect (struct manor *manor, struct manor_portal *portal);

/* ---- manor_check.c */

void manor_read_bookings (struct manor *manor);
bool manor_is_for (const struct reservation *booked, const struct manor_event *event);

/* M1, and if the step was no portal's, M2 for what the bookings have now and lacked `before`. */
void manor_check_sales (const struct manor *manor, const struct manor *before, bool is_direct);
void manor_check_export (struct manor *manor, const struct manor_portal *portal);
void manor_check_conflicts (struct manor *manor);

/* M5, after a step that gave no warning. */
void manor_check_parties (const struct manor *manor, const struct manor *before, bool has_warned);
void manor_check_kept (const struct manor *manor, const struct manor *before);
void manor_check_upgrade (struct manor *manor);

/* ---- manor_story.c */

/* Tells a story of so many steps. */
void manor_story (struct calls_world *world, uint64_t steps);

#endif
