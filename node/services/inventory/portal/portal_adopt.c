/* A new calendar takes over the bookings of one that was removed, and those that came from a spreadsheet. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/units/resource.h"
#include "schemas/runtime/checksum.h"

#define MARKED_MAX 100 /* bookings that one log entry rewrites */

/* Turns a stay's UID into the `portal_uid` of its booking, and back. The same feed on another room finds nothing. */
static uint64_t listed_uid (const struct portal *portal, uint64_t uid)
{
    const struct calendar *calendar = &portal->calendar;
    return uid ^ checksum64 (calendar->has_unit ? calendar->unit_number + 1 : 0, id_bytes (&calendar->offer));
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
    if (!had_calendar && portal->call->rules >= RULES_6 && portal_names_guest (portal, &reservation))
        reservation.has_adopted = reservation.adopted = true;
    reservation.has_calendar = true;
    reservation.calendar = portal->calendar.calendar;
    reservation.has_portal_origin = reservation.has_portal_uid = stay->has_origin;
    reservation.portal_origin = stay->origin;
    reservation.portal_uid = listed_uid (portal, stay->uid);
    portal->call->for_portal = true;
    reserve_lookup_store (portal->call, &reservation);
    portal->call->for_portal = false;
    stay->has_reservation = true;
    stay->reservation = reservation.reservation;
    if (had_calendar && !id_equal (&former, &reservation.calendar))
        portal_claims_drop_times (portal->call, &former, &reservation);
}

void portal_adopt_prepare (struct portal *portal)
{
    struct service_call *call = portal->call;
    for (size_t i = 0, marked = 0, mark = call->arena->used; i < portal->import.stays_count && marked < MARKED_MAX;
         i++, call->arena->used = mark) {
        struct calendar_stay *stay = &portal->import.stays[i];
        struct reservation booked;
        if (stay->has_origin && stay->has_reservation && reserve_load (call, &stay->reservation, &booked) &&
            booked.portal_uid != listed_uid (portal, stay->uid)) {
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

/* ---- by UID */

struct reunion {
    struct portal *portal;
    size_t count;
    struct calendar_stay *stays[MARKED_MAX];
};

static bool is_sought (const struct calendar_stay *stay)
{
    return is_first (stay) && stay->has_origin && stay->uid != 0 && stay->pending && !stay->has_conflict &&
           !stay->has_reservation;
}

/* A UID without a domain may be a mere number, which other feeds have too. */
static enum service_row find_stay (struct service_call *call, void *argument, const struct id *id)
{
    struct reunion *found = argument;
    struct calendar_import *import = &found->portal->import;
    struct reservation old;
    if (!load_orphan (call, id, &old) || !old.has_portal_uid)
        return SERVICE_ROW_SKIPPED;
    const uint64_t uid = listed_uid (found->portal, old.portal_uid);
    meter_add (import->stays_count / 4);
    for (struct calendar_stay *stay = import->stays; stay < import->stays + import->stays_count; stay++) {
        const bool overlaps = range_overlaps ((struct range){stay->arrival, stay->departure},
            (struct range){old.items->first, reserve_item_end (old.items)});
        if (stay->uid == uid && is_sought (stay) && (stay->origin != 0 || overlaps)) {
            stay->has_reservation = true;
            stay->reservation = *id;
            found->stays[found->count++] = stay;
            break;
        }
    }
    return found->count == MARKED_MAX ? SERVICE_ROW_FULL : SERVICE_ROW_SKIPPED;
}

bool portal_adopt_by_uid (struct portal *portal)
{
    struct service_call *call = portal->call;
    const size_t mark = call->arena->used;
    struct reunion found = {portal};
    struct reserve_walk walk = {.page = &(struct service_page){.limit = 1}, .visit = find_stay, .argument = &found};
    bool seeks = false, has_begun = false;
    for (size_t i = 0; i < portal->import.stays_count; i++) {
        seeks = seeks || is_sought (&portal->import.stays[i]);
        has_begun = has_begun || !portal->import.stays[i].pending;
    }
    if (seeks && !has_begun)
        reserve_walk_days (call, &walk, &portal->calendar.provider, amount_less (portal->today, 1), DAY_NUMBER_MAX);
    for (size_t i = 0; i < found.count; i++, call->arena->used = mark)
        portal_adopt (portal, found.stays[i], &found.stays[i]->reservation);
    return found.count < MARKED_MAX;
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
    if (identity == PORTAL_SAME && old.has_portal_origin && old.portal_origin != search->stay->origin)
        identity = PORTAL_UNCERTAIN; /* it came from another portal */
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
