/* Inns and halls that portals list. Include it after cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_CLAIMS_RIG_H
#define MAITRED_TEST_SUPPORT_CLAIMS_RIG_H

#include "test/support/portal_rig.h"
#include "test/support/venue_rig.h"

#define SOLD_OUT(offer, first) assert_refused (try_book (&(offer), first, 1, &(struct id){{0}}), REFUSED, "SOLD_OUT")

static inline struct id inn (const char *names)
{
    const struct id rooms = venue (OFFER_KIND_ROOM, 1440, strlen (names));
    assert_ok (add_units (&rooms, names));
    return rooms;
}

static inline struct id day_hall (uint64_t from_hour, uint64_t to_hour)
{
    const struct id hall = venue (OFFER_KIND_HALL, 1440, 1);
    assert_ok (take_with (&hall, "H", (struct resource_use){.day_period = {60 * from_hour, 60 * to_hour}}));
    return hall;
}

static inline struct id hourly_hall (void)
{
    const struct id hall = venue (OFFER_KIND_HALL, 60, 1);
    assert_ok (take (&hall, "H"));
    return hall;
}

static inline struct portal_event tentative (struct portal_event asked)
{
    asked.has_tentative = asked.tentative = true;
    return asked;
}

static inline struct portal_event party_at (const char *summary, uint64_t day, uint64_t from_hour, uint64_t to_hour)
{
    struct portal_event party = event (NULL, summary, (int) (day - today), (int) (day - today));
    party.has_start_minute = party.has_end_minute = true;
    party.start_minute = from_hour * 60;
    party.end_minute = to_hour * 60;
    return party;
}

static inline size_t listed_conflicts (bool overlaps)
{
    struct calendar_conflicts_reply reply;
    assert_ok (world_read (w, METHOD_NUMBER_CALENDAR_CONFLICTS, &desk,
        &(struct calendar_conflicts_request){.provider = hotel, .has_overlaps = overlaps, .overlaps = overlaps}));
    world_reply (w, &calendar_conflicts_reply_type, &reply);
    return reply.conflicts_count;
}

#endif
