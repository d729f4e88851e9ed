/* Finds the rows that a portal's calendar has booked already. Calendars name no guests, so only the offer, the room
 * and the dates can show it. Each of the portal's stays keeps one row from being booked, and that row is listed. */
#include "client/import/plan/bookings.h"

static bool may_be_in_room (const struct booking *booking, const struct portal_stay *stay)
{
    return id_equal (&booking->item.offer, &stay->offer) &&
           (booking->unit == NULL || stay->unit == NULL || booking->unit == stay->unit);
}

/* A calendar does not book the nights that were past when it first saw the stay. */
static bool has_dates (const struct booking *booking, const struct portal_stay *stay)
{
    const struct reserve_item *item = &booking->item;
    return item->first + item->count == stay->end &&
           (item->first == stay->first || (item->first < stay->first && stay->first <= booking->business->today));
}

static void pair (struct job *job, struct booking *booking, struct portal_stay *stay)
{
    stay->paired = true;
    bookings_refuse (job, booking,
        pool_format (&job->pool,
            "a portal's calendar has booked this stay already, as \"%s\"; enter the guest's details there, or if it "
            "is another guest, book this one at the desk",
            report_clip (job, stay->name)));
}

void bookings_match_portals (
    struct job *job, struct booking *bookings, size_t count, struct portal_stay *stays, size_t stays_count)
{
    /* First the rows that name the portal's room. */
    for (int by_room = 1; by_room >= 0; by_room--)
        for (size_t k = 0; k < stays_count; k++)
            for (size_t i = 0; i < count && !stays[k].paired; i++)
                if (bookings[i].creates && has_dates (&bookings[i], &stays[k]) &&
                    may_be_in_room (&bookings[i], &stays[k]) &&
                    (!by_room || (bookings[i].unit != NULL && stays[k].unit != NULL)))
                    pair (job, &bookings[i], &stays[k]);
    /* The stay may have been moved since the file was saved, or be in another room there. */
    for (size_t i = 0; i < count; i++) {
        const struct booking *booking = &bookings[i];
        const struct reserve_item *item = &booking->item;
        for (size_t k = 0; k < stays_count && booking->creates; k++) {
            const struct portal_stay *stay = &stays[k];
            bool overlaps = item->first < stay->end && stay->first < item->first + item->count;
            if (stay->paired || !(has_dates (booking, stay) || (overlaps && id_equal (&item->offer, &stay->offer))))
                continue;
            report_add (job, "notes", booking->row,
                pool_format (&job->pool,
                    "A portal's calendar has booked a similar stay, as \"%s\" from %s. If it is the same guest, remove "
                    "the row, or the stay is booked twice.",
                    report_clip (job, stay->name), bookings_show_bucket (job, booking, stay->first)));
            break;
        }
    }
}
