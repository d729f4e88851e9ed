/* Which event of a feed is which stored stay. Portals differ in what they keep: Airbnb keeps the UID when the dates
 * change, and Booking.com may give a running stay a new UID and a later start. */
#include "node/services/inventory/portal/portal.h"

#include <stdlib.h>

#include "node/services/inventory/stock/counter.h"
#include "node/services/inventory/stock/days.h"
#include "schemas/runtime/checksum.h"
#include "schemas/zone/zone.h"

#define STAYS_MAX CALENDAR_IMPORT_STAYS_COUNT_MAX
#define TIME_MS_MAX (DAY_NUMBER_MAX * UINT64_C (86400000))
#define CLOSED_STAY_NIGHTS_MAX 90 /* a longer "CLOSED" event is a closed season */

/* An event that is a booking. */
struct booking {
    uint64_t uid, arrival, departure;
    struct bytes note;
    bool matched;
};

struct reading {
    struct booking *bookings;
    struct calendar_nights *blocks;
    size_t bookings_count, blocks_count;
};

/* ---- what an event means */

/* `word` is in lower case. */
static bool has_word_at (struct bytes text, size_t at, const char *word)
{
    for (; *word != '\0'; word++, at++) {
        uint8_t c = at < text.len ? text.data[at] : 0;
        if ((c >= 'A' && c <= 'Z' ? c + ('a' - 'A') : c) != *word)
            return false;
    }
    return true;
}

/* Booking.com calls its bookings and its closed dates "CLOSED - Not available". */
static bool is_block (struct bytes summary, uint64_t nights)
{
    static const char *const words[] = {"not available", "unavailable", "blocked"};
    if (has_word_at (summary, 0, "closed - "))
        return nights > CLOSED_STAY_NIGHTS_MAX;
    if (nights > COUNTER_RUN_BUCKETS_MAX || has_word_at (summary, 0, "reserved"))
        return nights > COUNTER_RUN_BUCKETS_MAX;
    for (size_t at = 0; at < summary.len; at++)
        for (size_t i = 0; i < sizeof words / sizeof *words; i++)
            if (has_word_at (summary, at, words[i]))
                return true;
    return false;
}

/* Whether the event comes from an export of this very offer, which a portal has copied into its own feed. */
static bool is_echo (const struct portal *portal, struct bytes uid)
{
    struct calendar source;
    struct id id;
    size_t mark = portal->call->arena->used, end_len = strlen (PORTAL_UID_END);
    bool echo = uid.len > ID_TEXT_LEN + end_len && has_word_at (uid, uid.len - end_len, PORTAL_UID_END) &&
                id_parse (bytes_of (uid.data, ID_TEXT_LEN), &id) == STATUS_OK &&
                portal_load (portal->call, &id, &source) && id_equal (&source.offer, &portal->calendar.offer);
    portal->call->arena->used = mark;
    return echo;
}

static uint64_t day_of (const struct time_zone *zone, bool timed, uint64_t time_ms, uint64_t day)
{
    if (timed && time_ms >= ZONE_DAY_S * UINT64_C (1000) && time_ms < TIME_MS_MAX)
        day = zone_day (zone, (int64_t) (time_ms / 1000));
    return day < DAY_NUMBER_MAX ? day : DAY_NUMBER_MAX - 1;
}

static bool is_listed (const struct reading *reading, const struct booking *booking)
{
    for (size_t i = 0; i < reading->bookings_count; i++) {
        const struct booking *other = &reading->bookings[i];
        if (other->uid == booking->uid && other->arrival == booking->arrival && other->departure == booking->departure)
            return true;
    }
    return false;
}

static struct reading read_events (struct portal *portal, const struct calendar_sync_request *feed)
{
    struct service_call *call = portal->call;
    const struct time_zone *zone = days_zone (call, &portal->calendar.provider);
    struct reading reading = {.bookings = service_alloc (call, feed->events_count * sizeof *reading.bookings),
        .blocks = service_alloc (call, feed->events_count * sizeof *reading.blocks)};
    for (size_t i = 0; i < feed->events_count; i++) {
        const struct portal_event *event = &feed->events[i];
        struct booking booking = {.uid = event->has_uid ? checksum64 (0, event->uid) | 1 : 0,
            .arrival = day_of (zone, event->has_start_ms, event->start_ms, event->arrival),
            .departure = day_of (zone, event->has_end_ms, event->end_ms, event->departure),
            .note = event->description};
        if (booking.departure <= booking.arrival)
            booking.departure = booking.arrival + 1;
        if (is_echo (portal, event->uid))
            continue;
        if (is_block (event->summary, booking.departure - booking.arrival))
            reading.blocks[reading.blocks_count++] = (struct calendar_nights){booking.arrival, booking.departure};
        else if (!is_listed (&reading, &booking))
            reading.bookings[reading.bookings_count++] = booking;
    }
    return reading;
}

/* ---- blocks have no identity: only their nights count */

/* A feed that frees nothing adds its blocks to those that are known. */
static void take_blocks (struct portal *portal, const struct reading *reading, bool frees)
{
    const struct calendar_import *import = &portal->import;
    struct calendar_nights *blocks =
        service_alloc (portal->call, (reading->blocks_count + import->wanted_count) * sizeof *blocks);
    size_t count = 0, all = 0;
    for (size_t i = 0; i < reading->blocks_count; i++)
        blocks[all++] = reading->blocks[i];
    for (size_t i = 0; i < import->wanted_count && !frees; i++)
        if (import->wanted[i].end > portal->today)
            blocks[all++] = import->wanted[i];
    qsort (blocks, all, sizeof *blocks, portal_nights_compare);
    for (size_t i = 0; i < all; i++) {
        if (count == 0 || blocks[i].begin > blocks[count - 1].end)
            blocks[count++] = blocks[i];
        else if (blocks[i].end > blocks[count - 1].end)
            blocks[count - 1].end = blocks[i].end;
    }
    portal->import.wanted = blocks;
    portal->import.wanted_count = count < CALENDAR_IMPORT_WANTED_COUNT_MAX ? count : CALENDAR_IMPORT_WANTED_COUNT_MAX;
}

/* ---- stays */

enum likeness { SAME_UID_AND_DATES, SAME_UID, SAME_DATES, OVERLAPPING, LIKENESSES };

static bool is_like (const struct calendar_stay *stay, const struct booking *booking, enum likeness likeness)
{
    bool dates = stay->arrival == booking->arrival && stay->departure == booking->departure;
    switch (likeness) {
    case SAME_UID_AND_DATES:
        return stay->uid == booking->uid && dates && (stay->uid != 0 || !stay->gone);
    case SAME_UID:
        return stay->uid == booking->uid && stay->uid != 0;
    case SAME_DATES:
        return dates && !stay->gone;
    case OVERLAPPING:
        return !stay->gone && stay->arrival < booking->departure && booking->arrival < stay->departure;
    case LIKENESSES:
        break;
    }
    return false;
}

static void unsettle (struct calendar_stay *stay)
{
    stay->settled = stay->dismissed = stay->has_conflict = false;
    stay->pending = true;
}

/* The start of a running stay may drift from day to day, which is no change. */
static void take_booking (const struct portal *portal, struct calendar_stay *stay, const struct booking *booking)
{
    bool running = stay->arrival <= portal->today && booking->arrival <= portal->today &&
                   stay->arrival < booking->departure && booking->arrival < stay->departure;
    if (stay->gone || stay->departure != booking->departure || (!running && stay->arrival != booking->arrival))
        unsettle (stay);
    stay->uid = booking->uid;
    stay->arrival = running ? stay->arrival : booking->arrival;
    stay->departure = booking->departure;
    stay->gone = false;
}

/* Sets partners[i] to the booking of stay i, or leaves it NULL. A stay that is over is no partner for new dates: some
 * feeds number their events, and so use a UID again. Another UID may be another guest, who must not get a payment. */
static void pair (const struct portal *portal, struct reading *reading, bool complete, const struct booking **partners)
{
    const struct calendar_import *import = &portal->import;
    /* The event of an unmatched stay may be among those that could not be read. */
    enum likeness end = complete ? LIKENESSES : OVERLAPPING;
    for (enum likeness likeness = SAME_UID_AND_DATES; likeness < end; likeness++)
        for (size_t i = 0; i < import->stays_count; i++) {
            const struct calendar_stay *stay = &import->stays[i];
            if (partners[i] == NULL && likeness >= SAME_DATES && stay->uid != 0 && portal_is_prepaid (portal, stay))
                continue;
            for (size_t k = 0; k < reading->bookings_count && partners[i] == NULL; k++) {
                struct booking *booking = &reading->bookings[k];
                if (booking->matched || !is_like (stay, booking, likeness) ||
                    (stay->departure <= portal->today && booking->arrival >= stay->departure))
                    continue;
                if (likeness == OVERLAPPING && stay->uid != 0 && portal_is_other_guest (portal, stay, booking->arrival))
                    continue;
                booking->matched = true;
                partners[i] = booking;
            }
        }
}

/* Returns whether a stay that the feed lacks is still remembered. */
static bool take_absence (struct portal *portal, struct calendar_stay *stay, bool frees, bool complete)
{
    bool forgets = frees || (complete && stay->has_reservation); /* the desk may cancel what an empty feed cannot */
    if (stay->departure <= portal->today || (forgets && !portal_is_booked (portal->call, stay)))
        return false;
    if (frees && !stay->gone) {
        stay->gone = true;
        unsettle (stay);
    }
    return true;
}

static void add_new (struct portal *portal, const struct reading *reading, struct portal_match *match)
{
    struct calendar_import *import = &portal->import;
    bool first_fetch = import->numbers == 0 && !portal->calendar.has_synced_ms;
    for (size_t k = 0; k < reading->bookings_count && !match->overflow; k++) {
        const struct booking *booking = &reading->bookings[k];
        if (booking->matched || booking->departure <= portal->today)
            continue;
        match->overflow = import->stays_count == STAYS_MAX;
        if (match->overflow)
            break;
        match->notes[import->stays_count] = booking->note;
        import->stays[import->stays_count++] = (struct calendar_stay){.number = ++import->numbers,
            .uid = booking->uid,
            .arrival = booking->arrival,
            .departure = booking->departure,
            .pending = true,
            .has_reason = first_fetch,
            .reason = bytes_text (first_fetch ? PORTAL_MAY_EXIST : "")};
    }
}

struct portal_match portal_match (struct portal *portal, const struct calendar_sync_request *feed)
{
    struct service_call *call = portal->call;
    struct calendar_import *import = &portal->import;
    struct reading reading = read_events (portal, feed);
    bool complete = !feed->has_error, blank = feed->events_count == 0 && feed->skipped == 0;
    bool frees = complete && (!blank || portal->calendar.accept_empty), keeps = false;
    struct portal_match match = {.notes = service_zero (call, STAYS_MAX * sizeof *match.notes)};
    const struct booking **partners = service_zero (call, STAYS_MAX * sizeof (const struct booking *));
    struct calendar_stay *stays = service_alloc (call, STAYS_MAX * sizeof *stays);
    size_t count = 0;
    pair (portal, &reading, complete, partners);
    for (size_t i = 0; i < import->stays_count; i++) {
        stays[count] = import->stays[i];
        if (partners[i] != NULL) {
            take_booking (portal, &stays[count], partners[i]);
            match.notes[count++] = partners[i]->note;
        } else if (take_absence (portal, &stays[count], frees, complete)) {
            keeps = keeps || (!stays[count].gone && !stays[count].dismissed && stays[count].arrival >= portal->today);
            count++;
        }
    }
    import->stays = stays;
    import->stays_count = count;
    add_new (portal, &reading, &match);
    if (portal->calendar.ignore_blocks)
        import->wanted_count = 0;
    else
        take_blocks (portal, &reading, frees);
    keeps = keeps || (import->wanted_count > 0 && import->wanted[import->wanted_count - 1].end > portal->today);
    match.empty = complete && !frees && keeps;
    return match;
}
