/* Which event of a feed is which stored stay. Portals differ in what they keep: Airbnb keeps the UID when the dates
 * change, and Booking.com may give a running stay a new UID and a later start. */
#include "node/services/inventory/portal/portal_feed.h"

#include "node/services/base/amount.h"
#include "schemas/runtime/checksum.h"

/* ---- blocks have no identity: only their nights count */

/* A feed that frees nothing adds its blocks to those that are known. */
static void take_blocks (struct portal *portal, const struct portal_feed *feed)
{
    struct calendar_import *import = &portal->import;
    struct calendar_nights past = {0, portal->today};
    struct night_set known = portal_feed_keeps (portal, feed, night_set_of (import->wanted, import->wanted_count));
    struct night_set blocks = night_set_union (portal->call, portal_feed_nights (portal, feed, PORTAL_BLOCK),
        night_set_minus (portal->call, known, night_set_of (&past, 1)));
    import->wanted = blocks.runs;
    import->wanted_count =
        portal->calendar.ignore_blocks ? 0 : amount_min (blocks.runs_count, CALENDAR_IMPORT_WANTED_COUNT_MAX);
}

static bool entry_equal (const struct calendar_entry *a, const struct calendar_entry *b)
{
    return a->nights.begin == b->nights.begin && a->nights.end == b->nights.end && a->tentative == b->tentative &&
           a->starts_s == b->starts_s && a->ends_s == b->ends_s;
}

/* Tentative events count one by one, and any event keeps its own times. Those that the feed cannot free stay. */
static void take_entries (struct portal *portal, struct portal_feed *feed)
{
    struct calendar_import *import = &portal->import;
    struct calendar_entry *entries =
        service_alloc (portal->call, (feed->count + import->entries_count) * sizeof *entries);
    bool *has_twin = service_zero (portal->call, feed->count);
    size_t count = 0;
    if (!import->converted ||
        (!import->has_entries && feed->frees_until != UINT64_MAX && import->taken.tentative.runs_count > 0))
        return;
    for (const struct portal_period *period = feed->periods; period < feed->periods + feed->count; period++)
        if (!period->matched && period->departure >= portal->today &&
            (period->claim == PORTAL_TENTATIVE || (period->claim == PORTAL_BLOCK && period->seconds.end > 0)))
            entries[count++] = (struct calendar_entry){.nights = {period->arrival, period->departure},
                .tentative = period->claim == PORTAL_TENTATIVE,
                .starts_s = period->seconds.begin,
                .ends_s = period->seconds.end};
    for (size_t i = 0, shown = count; i < import->entries_count; i++) {
        const struct calendar_entry *known = &import->entries[i];
        size_t k = 0;
        if (known->nights.end <= feed->frees_until || known->nights.end < portal->today)
            continue;
        while (k < shown && (has_twin[k] || !entry_equal (&entries[k], known)))
            k++;
        meter_add (k / 4);
        if (k < shown)
            has_twin[k] = true;
        else
            entries[count++] = *known;
    }
    feed->overflow = feed->overflow || count > CALENDAR_IMPORT_ENTRIES_COUNT_MAX;
    import->has_entries = true;
    import->entries = entries;
    import->entries_count = amount_min (count, CALENDAR_IMPORT_ENTRIES_COUNT_MAX);
}

/* ---- stays */

enum likeness { SAME_UID_AND_DATES, SAME_UID, SAME_DATES, OVERLAPPING };

static bool is_like (const struct calendar_stay *stay, const struct portal_period *booking, enum likeness likeness)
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
    }
    return false;
}

static void unsettle (const struct portal *portal, struct calendar_stay *stay)
{
    if (stay->settled && portal->import.converted) {
        stay->has_followed = true;
        stay->followed = (struct calendar_nights){stay->arrival, stay->departure};
    }
    stay->settled = stay->dismissed = stay->has_conflict = false;
    stay->pending = true;
}

static void take_times (struct calendar_stay *stay, const struct portal_period *booking)
{
    stay->has_starts_s = stay->has_ends_s = booking->seconds.end > 0;
    stay->starts_s = booking->seconds.begin;
    stay->ends_s = booking->seconds.end;
}

/* Some feeds give every event a new UID at each fetch, so only another description makes it another guest's. */
static void take_note (const struct portal *portal, struct calendar_stay *stay, const struct portal_period *booking)
{
    const uint64_t hash = checksum64 (0, booking->note);
    if (portal->call->rules < RULES_6)
        return;
    if (stay->uid != booking->uid && booking->note.len > 0 && stay->has_reservation &&
        (stay->has_note_hash ? stay->note_hash != hash : stay->pending)) {
        stay->has_replaced = stay->replaced = true;
        unsettle (portal, stay);
    }
    stay->has_note_hash = true;
    stay->has_uid_varies = stay->uid_varies = stay->uid != booking->uid;
    stay->note_hash = hash;
}

/* The start of a running stay may drift from day to day, which is no change. */
static void take_booking (const struct portal *portal, struct calendar_stay *stay, const struct portal_period *booking)
{
    bool running = stay->arrival <= portal->today && booking->arrival <= portal->today &&
                   stay->arrival < booking->departure && booking->arrival < stay->departure;
    const bool has_other_times =
        stay->has_ends_s && !range_equal ((struct range){stay->starts_s, stay->ends_s}, booking->seconds);
    if (stay->gone || stay->departure != booking->departure || (!running && stay->arrival != booking->arrival) ||
        (stay->dismissed && has_other_times))
        unsettle (portal, stay);
    take_note (portal, stay, booking);
    stay->uid = booking->uid;
    stay->arrival = running ? stay->arrival : booking->arrival;
    stay->departure = booking->departure;
    stay->gone = false;
    take_times (stay, booking);
}

/* An event that would make no booking still keeps the one that it has. An echo may get the UID of a cancelled stay. */
static bool may_be_stay (const struct calendar_stay *stay, const struct portal_period *period, enum likeness likeness)
{
    if (period->claim == PORTAL_STAY)
        return true;
    return period->claim != PORTAL_BLOCK && !(stay->gone && stay->settled) &&
           likeness <= (period->claim == PORTAL_TAKEN ? SAME_UID_AND_DATES : SAME_UID);
}

/* Finds partners up to the likeness `last`. A stay that is over is no partner for new dates: some feeds number their
 * events, and so use a UID again. Another UID may be another guest, who must not get a payment. */
static void pair (const struct portal *portal, struct portal_feed *feed, enum likeness last)
{
    const struct calendar_import *import = &portal->import;
    const struct portal_period **partners = feed->partners;
    for (enum likeness likeness = SAME_UID_AND_DATES; likeness <= last; likeness++)
        for (size_t i = 0; i < import->stays_count; i++) {
            const struct calendar_stay *stay = &import->stays[i];
            if (likeness == OVERLAPPING && !feed->complete && stay->departure > feed->frees_until)
                continue; /* its event may be among those that could not be read */
            if (partners[i] == NULL && likeness >= SAME_DATES && stay->uid != 0 && portal_is_prepaid (portal, stay))
                continue;
            for (size_t k = 0; k < feed->count && partners[i] == NULL; k++) {
                struct portal_period *booking = &feed->periods[k];
                if (booking->matched || !may_be_stay (stay, booking, likeness) || !is_like (stay, booking, likeness) ||
                    (stay->departure <= portal->today && booking->arrival >= stay->departure))
                    continue;
                bool shortened = booking->divided && booking->arrival == stay->arrival;
                if (likeness == OVERLAPPING && stay->uid != 0 && !shortened &&
                    portal_is_other_guest (portal, stay, booking->arrival,
                        stay->has_note_hash && stay->note_hash != checksum64 (0, booking->note)))
                    continue;
                const bool has_other_uid = stay->uid != 0 && (!stay->uid_varies || booking->divided);
                if (likeness >= SAME_DATES && has_other_uid && !shortened && portal_is_finished (portal, stay))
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
        unsettle (portal, stay);
    }
    return true;
}

static void add_new (struct portal *portal, const struct portal_feed *feed, struct portal_match *match)
{
    struct calendar_import *import = &portal->import;
    for (size_t k = 0; k < feed->count && !match->overflow; k++) {
        const struct portal_period *booking = &feed->periods[k];
        const bool is_under_way =
            booking->departure == portal->today && import->converted &&
            (booking->seconds.end > portal->call->time_ms / 1000 || portal_tonight (portal) < portal->today);
        if (booking->claim != PORTAL_STAY || booking->matched || (booking->departure <= portal->today && !is_under_way))
            continue;
        match->overflow = import->stays_count == PORTAL_STAYS_MAX;
        if (match->overflow)
            break;
        match->notes[import->stays_count] = booking->note;
        import->stays[import->stays_count] = (struct calendar_stay){.number = ++import->numbers,
            .uid = booking->uid,
            .arrival = booking->arrival,
            .departure = booking->departure,
            .pending = true,
            .has_reason = feed->first,
            .reason = bytes_text (feed->first ? PORTAL_MAY_EXIST : "")};
        take_note (portal, &import->stays[import->stays_count], booking);
        take_times (&import->stays[import->stays_count++], booking);
    }
}

struct portal_match portal_match (struct portal *portal, const struct calendar_sync_request *request)
{
    struct service_call *call = portal->call;
    struct calendar_import *import = &portal->import;
    struct portal_feed feed = portal_feed_read (portal, request);
    struct portal_match match = {.notes = service_zero (call, PORTAL_STAYS_MAX * sizeof *match.notes)};
    struct calendar_stay *stays = service_alloc (call, PORTAL_STAYS_MAX * sizeof *stays);
    size_t count = 0;
    bool keeps = false;
    match.is_postponed = !portal_adopt_restore (portal, &feed);
    if (match.is_postponed)
        return match;
    pair (portal, &feed, SAME_UID);
    portal_divide (portal, &feed);
    pair (portal, &feed, OVERLAPPING);
    for (size_t i = 0; i < import->stays_count; i++) {
        const struct portal_period *partner = feed.partners[i];
        stays[count] = import->stays[i];
        if (partner != NULL) {
            stays[count].has_unseen = stays[count].unseen = false;
            if (partner->departure > 0)
                take_booking (portal, &stays[count], partner);
            match.notes[count++] = partner->note;
        } else if (take_absence (portal, &stays[count], stays[count].departure <= feed.frees_until, feed.complete)) {
            keeps = keeps || (!stays[count].gone && !stays[count].dismissed && stays[count].arrival >= portal->today);
            count++;
        }
    }
    import->stays = stays;
    import->stays_count = count;
    add_new (portal, &feed, &match);
    take_blocks (portal, &feed);
    take_entries (portal, &feed);
    match.has_unknown_zone = feed.has_unknown_zone;
    keeps = keeps || import->wanted_count > 0 ||
            night_set_end (portal_withheld (portal, import->taken.echoes)) > portal->today;
    match.empty = feed.complete && feed.frees_until == 0 && keeps;
    match.overflow = match.overflow || feed.overflow;
    return match;
}
