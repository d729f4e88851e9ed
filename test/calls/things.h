/* Invariant 16 of calls.h: a resort sells rooms, a house, courts, a class and a hall, and keeps changing its set-up.
 *
 * The model knows only what the story has asked for and what reserve.Get shows. It shares no code with the services. */
#ifndef MAITRED_TEST_CALLS_THINGS_H
#define MAITRED_TEST_CALLS_THINGS_H

#include "test/calls/laws.h"

#define THINGS_SALES_MAX 160

enum thing { ROOM_1, ROOM_2, ROOM_3, COURT_1, COURT_2, EAST, WEST, THINGS };
enum { THINGS_ROOMS = 7, THINGS_COURTS = 3 << COURT_1, THINGS_HALLS = 3 << EAST };
enum resort_offer { ROOM, SAVER, HOUSE, HALL, COURT, MEMBER, CLASS, HALF, RESORT_OFFERS };

/* What an offer takes. */
struct things_use {
    unsigned things; /* a bit for each */
    uint64_t from_hour, to_hour;
};

struct things_sale {
    struct id id;
    enum resort_offer offer;
    uint64_t first, end, stage; /* it takes nothing if first == end */
    uint64_t booked_end;        /* to which an undo takes it back */
    bool has_lapsed;            /* the set-up has changed while it took less than that */
    unsigned unit;              /* its bit; 0: none */
    struct things_use sold[2];  /* for each of its buckets */
};

struct resort {
    struct calls_world *world;
    const struct calls_person *owner;
    struct id provider, offers[RESORT_OFFERS];
    struct things_use uses[RESORT_OFFERS];
    unsigned rooms;   /* the named ones */
    unsigned unnamed; /* the last room, after its name was removed */
    uint64_t overbooking, first_day;
    size_t count;
    struct things_sale sales[THINGS_SALES_MAX];
};

extern const char *const things_names[THINGS];

/* Reads the bookings again, and checks them. */
void things_check (struct resort *resort);

/* Tells a story. The world is at the newest cluster version. */
void things_story (struct calls_world *world);

#endif
