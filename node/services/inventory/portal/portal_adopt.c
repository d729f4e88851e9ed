/* A new calendar takes over the bookings of one that was removed, and those that came from a spreadsheet. */
#include "node/services/inventory/portal/portal_feed.h"

#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/units/resource.h"
#include "schemas/runtime/checksum.h"

#define MARKED_MAX 100 /* bookings that one log entry rewrites */

static struct portal_source source_of (const struct portal *portal, const struct calendar_stay *stay)
{
    const struct calendar *calendar = &portal->calendar;
    return (struct portal_source){.uid = stay->uid,
        .link = checksum64 (0, calendar->url),
        .listing = checksum64 (calendar->has_unit ? calendar->unit_number + 1 : 0, id_bytes (&calendar->offer)),
        .arrival = stay->has_followed ? stay->followed.begin : stay->arrival,
        .departure = stay->has_followed ? stay->followed.end : stay->departure};
}

void portal_adopt (struct portal *portal, struct calendar_stay *stay, const struct id *id)
{
    struct reservation reservation;
    if (!reserve_load (portal->call, id, &reservation)) {
        service_damage (portal->call);
        return;
    }
    const struct id former = reservation.calendar;
    const bool had_calendar = reservation.has_calendar;
    const bool is_own = id_equal (&former, &portal->calendar.calendar);
    if (!is_own && !reservation.has_portal && portal->call->rules >= RULES_6 &&
        portal_names_guest (portal, &reservation))
        reservation.has_adopted = reservation.adopted = true;
    reservation.has_calendar = true;
    reservation.calendar = portal->calendar.calendar;
    reservation.has_portal = portal->call->rules >= RULES_6;
    reservation.portal = source_of (portal, stay);
    portal->call->for_portal = true;
    reserve_lookup_store (portal->call, &reservation);
    portal->call->for_portal = false;
    stay->has_reservation = true;
    stay->reservation = reservation.reservation;
    if (had_calendar && !is_own)
        portal_times_follow (portal->call, &former, &reservation);
    portal->head = offer_head_of (portal->call, &portal->calendar.offer);
}

void portal_adopt_prepare (struct portal *portal)
{
    struct service_call *call = portal->call;
    for (size_t i = 0, marked = 0, mark = call->arena->used; i < portal->import.stays_count && marked < MARKED_MAX;
         i++, call->arena->used = mark) {
        struct calendar_stay *stay = &portal->import.stays[i];
        struct reservation booked;
        const struct portal_source source = source_of (portal, stay);
        if (portal->import.converted && portal->calendar.has_url && stay->has_reservation &&
            reserve_load (call, &stay->reservation, &booked) &&
            (booked.portal.uid != source.uid || booked.portal.link != source.link ||
                booked.portal.arrival != source.arrival || booked.portal.departure != source.departure)) {
            portal_adopt (portal, stay, &booked.reservation);
            marked++;
        }
    }
}

static bool is_first (const struct calendar_stay *stay)
{
    return bytes_equal (stay->reason, BYTES_LITERAL (PORTAL_MAY_EXIST));
}

/* A confirmed, imported booking that belongs to no present calendar. */
static bool load_orphan (struct service_call *call, const struct id *id, struct reservation *old)
{
    if (!reserve_load (call, id, old) || !old->imported || old->state != RESERVE_STATE_CONFIRMED ||
        old->items_count == 0)
        return false;
    const struct key source = key_entity (TABLE_CALENDAR, &old->calendar);
    return !old->has_calendar || !service_exists (call, &source);
}

/* ---- the same feed again */

struct restoring {
    struct portal *portal;
    const struct portal_feed *feed;
    struct portal_source own;
    size_t most;
};

/* A UID without a domain may be a mere number, which other feeds have too. */
static bool is_in_feed (const struct portal_feed *feed, const struct portal_source *source)
{
    meter_add (feed->count / 4);
    for (const struct portal_period *event = feed->periods; event < feed->periods + feed->count; event++)
        if (event->uid == source->uid && event->has_domain)
            return true;
    return false;
}

static enum service_row restore_stay (struct service_call *call, void *argument, const struct id *id)
{
    const struct restoring *work = argument;
    struct calendar_import *import = &work->portal->import;
    struct reservation old;
    if (!load_orphan (call, id, &old) || !old.has_portal || old.portal.listing != work->own.listing ||
        (old.portal.link != work->own.link && !is_in_feed (work->feed, &old.portal)))
        return SERVICE_ROW_SKIPPED;
    import->stays[import->stays_count++] = (struct calendar_stay){.number = ++import->numbers,
        .uid = old.portal.uid,
        .arrival = old.portal.arrival,
        .departure = old.portal.departure,
        .has_reservation = true,
        .reservation = *id,
        .settled = true,
        .has_unseen = true,
        .unseen = true};
    return import->stays_count == work->most ? SERVICE_ROW_FULL : SERVICE_ROW_SKIPPED;
}

/* A feed that has only blocks, or closures, is not worth a search at every fetch. */
static bool may_have_stay (const struct portal *portal, const struct portal_feed *feed)
{
    for (const struct portal_period *event = feed->periods; event < feed->periods + feed->count; event++)
        if (event->departure > portal->today &&
            (event->claim == PORTAL_STAY ||
                (event->claim == PORTAL_TAKEN && event->departure - event->arrival <= PORTAL_STAY_NIGHTS_MAX)))
            return true;
    return false;
}

bool portal_adopt_restore (struct portal *portal, const struct portal_feed *feed)
{
    struct service_call *call = portal->call;
    struct calendar_import *import = &portal->import;
    if (!import->converted ||
        !(feed->first || import->restoring || (import->numbers == 0 && may_have_stay (portal, feed))))
        return true;
    const size_t known = import->stays_count;
    struct restoring work = {portal, feed, source_of (portal, &(struct calendar_stay){0}), known + MARKED_MAX};
    struct reserve_walk walk = {.page = &(struct service_page){.limit = 1}, .visit = restore_stay, .argument = &work};
    import->stays = service_clone (call, import->stays, known, MARKED_MAX, sizeof *import->stays);
    const size_t mark = call->arena->used;
    reserve_walk_days (call, &walk, &portal->calendar.provider, amount_less (portal->today, 1), DAY_NUMBER_MAX);
    for (struct calendar_stay *stay = import->stays + known; stay < import->stays + import->stays_count;
         stay++, call->arena->used = mark) {
        portal_adopt (portal, stay, &stay->reservation);
        portal_review_settled (portal, stay);
    }
    import->has_restoring = import->restoring =
        import->stays_count == work.most && work.most + MARKED_MAX <= PORTAL_STAYS_MAX;
    return !import->restoring;
}

/* ---- by dates */

static enum portal_identity compare_room (struct portal *portal, const struct reservation *old)
{
    struct unit_booking booking;
    if (!portal->calendar.has_unit)
        return old->has_calendar || portal->head.capacity == 1 ? PORTAL_SAME : PORTAL_UNCERTAIN;
    units_booking_load (portal->call, &old->reservation, &booking);
    const struct unit_place *place = booking.stays_count == 1 ? units_place_of (booking.stays) : NULL;
    bool in_room = place != NULL && place->numbers_count == 1 && place->numbers[0] == portal->calendar.unit_number &&
                   id_equal (&place->offer, &portal->calendar.offer);
    if (old->has_calendar || portal->head.capacity == 1 || (place != NULL && booking.stays->locked))
        return in_room ? PORTAL_SAME : PORTAL_OTHER;
    return PORTAL_UNCERTAIN;
}

struct search {
    struct portal *portal;
    const struct calendar_stay *stay;
    enum portal_identity identity;
    struct id found;
};

static enum service_row find_orphan (struct service_call *call, void *argument, const struct id *id)
{
    struct search *search = argument;
    struct portal *portal = search->portal;
    struct reservation old;
    if (!load_orphan (call, id, &old) || old.items_count != 1)
        return SERVICE_ROW_SKIPPED;
    const struct reserve_item *item = old.items;
    bool running = item->first <= portal->today && search->stay->arrival <= portal->today;
    if (!id_equal (&item->offer, &portal->calendar.offer) || (!running && item->first != search->stay->arrival) ||
        item->first + reserve_item_count (item) != search->stay->departure)
        return SERVICE_ROW_SKIPPED;
    enum portal_identity identity = compare_room (portal, &old);
    const struct portal_source own = source_of (portal, search->stay);
    if (old.has_portal && old.portal.uid != own.uid && old.portal.link != own.link)
        identity = PORTAL_OTHER; /* another feed's guest */
    if (identity > search->identity) {
        search->identity = identity;
        search->found = *id;
    }
    return identity == PORTAL_SAME ? SERVICE_ROW_FULL : SERVICE_ROW_SKIPPED;
}

enum portal_identity portal_adopt_by_dates (struct portal *portal, struct calendar_stay *stay, size_t *scanned)
{
    if (!is_first (stay))
        return PORTAL_OTHER;
    struct search search = {.portal = portal, .stay = stay};
    struct reserve_walk walk = {.page = &(struct service_page){.limit = 1}, .visit = find_orphan, .argument = &search};
    reserve_walk_days (portal->call, &walk, &portal->calendar.provider, stay->departure - 1, stay->departure - 1);
    *scanned += walk.scanned;
    if (search.identity == PORTAL_SAME)
        portal_adopt (portal, stay, &search.found);
    return search.identity;
}
