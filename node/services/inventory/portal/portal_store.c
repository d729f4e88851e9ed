/* The stored rows of calendars, and what their handlers share. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/base/deleted/deleted.h"
#include "node/services/base/trial/draft.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/units/resource.h"
#include "schemas/zone/zone.h"

static_assert (CALENDAR_IMPORT_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "an import is a value of the state");

bool portal_load (struct service_call *call, const struct id *id, struct calendar *calendar)
{
    struct key key = key_entity (TABLE_CALENDAR, id);
    return service_load (call, &key, &calendar_type, calendar);
}

void portal_refuse_missing (struct service_call *call)
{
    service_refuse_field (
        call, STATUS_NOT_FOUND, "NO_CALENDAR", "there is no such calendar of yours; check the id", "calendar");
}

bool portal_find (struct service_call *call, const struct id *id, enum right right, struct calendar *calendar)
{
    if (portal_load (call, id, calendar) && rights_may (call, &calendar->provider, right))
        return true;
    portal_refuse_missing (call);
    return false;
}

void portal_import_load (struct service_call *call, const struct id *calendar, struct calendar_import *import)
{
    struct key key = key_entity (TABLE_CALENDAR_IMPORT, calendar);
    if (!service_load (call, &key, &calendar_import_type, import))
        *import = (struct calendar_import){0};
}

bool portal_open (struct service_call *call, const struct calendar *calendar, struct portal *portal)
{
    *portal = (struct portal){.call = call, .calendar = *calendar};
    if (!offer_head_load (call, &calendar->offer, &portal->head)) {
        service_damage (call); /* offers are never deleted */
        return false;
    }
    size_t mark = call->arena->used;
    portal->today = zone_day (days_zone (call, &calendar->provider), (int64_t) (call->time_ms / 1000));
    call->arena->used = mark;
    portal_import_load (call, &calendar->calendar, &portal->import);
    /* Room for the largest list, so that portal_blocks_follow can replace it without keeping other memory. */
    struct calendar_nights *blocked = service_alloc (call, PORTAL_BLOCKS_MAX * sizeof *blocked);
    for (size_t i = 0; i < portal->import.blocked_count; i++)
        blocked[i] = portal->import.blocked[i];
    portal->import.blocked = blocked;
    portal->import.claimed =
        service_clone (call, portal->import.claimed, portal->import.claimed_count, PORTAL_BLOCKS_MAX, sizeof *blocked);
    return !call->damaged;
}

void portal_store_calendar (struct service_call *call, const struct calendar *calendar)
{
    struct key key = key_entity (TABLE_CALENDAR, &calendar->calendar);
    service_store (call, &key, &calendar_type, calendar);
}

void portal_store (struct portal *portal)
{
    struct calendar *calendar = &portal->calendar;
    const struct calendar_import *import = &portal->import;
    struct key key = key_entity (TABLE_CALENDAR_IMPORT, &calendar->calendar);
    calendar->stays = calendar->conflicts = 0;
    calendar->has_awaits = calendar->awaits = portal_may_await (portal);
    for (size_t i = 0; i < import->stays_count; i++) {
        calendar->stays += !import->stays[i].gone && import->stays[i].departure > portal->today;
        calendar->conflicts += portal_is_conflict (&import->stays[i]);
    }
    service_store (portal->call, &key, &calendar_import_type, import);
    portal_store_calendar (portal->call, calendar);
    size_t mark = portal->call->arena->used;
    resource_events_store (
        portal->call, &portal->head, &calendar->calendar, resource_events_pack (portal->call, import));
    portal->call->arena->used = mark;
}

struct collection {
    const struct id *offer;
    struct id *ids;
    size_t count;
};

static bool collect_visit (void *argument, struct bytes key, struct bytes value)
{
    struct collection *collection = argument;
    if ((collection->offer == NULL || bytes_equal (value, id_bytes (collection->offer))) &&
        key_read_id (key, 1 + ID_SIZE, &collection->ids[collection->count]))
        collection->count++;
    return collection->count < PORTAL_CALENDARS_MAX;
}

size_t portal_ids (struct service_call *call, const struct id *provider, const struct id *offer, struct id **ids)
{
    struct key from = key_entity (TABLE_PROVIDER_CALENDAR, provider), to = from;
    struct collection collection = {.offer = offer, .ids = service_alloc (call, PORTAL_CALENDARS_MAX * sizeof **ids)};
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, collect_visit, &collection);
    *ids = collection.ids;
    return collection.count;
}

bool portal_unit_name (struct service_call *call, const struct calendar *calendar, struct bytes *name)
{
    struct unit unit;
    *name = calendar->unit;
    if (!units_load (call, &calendar->offer, (uint32_t) calendar->unit_number, &unit))
        return false;
    *name = unit.name;
    return !unit.removed;
}

const char *portal_run (struct service_call *call, uint32_t method, service_apply *apply, const void *request)
{
    size_t mark = call->arena->used;
    call->for_portal = true;
    const char *reason = draft_run (call, method, apply, request).reason;
    call->for_portal = false;
    call->arena->used = mark;
    return call->damaged ? "DAMAGED" : reason;
}

/* ---- the consistency check */

static void recount_calendar (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct calendar calendar;
    struct calendar_import import;
    uint64_t conflicts = 0;
    if (!portal_load (call, id, &calendar))
        return;
    struct key key = key_pair (TABLE_PROVIDER_CALENDAR, &calendar.provider, id);
    recount_index_value (recount, &key, id_bytes (&calendar.offer));
    portal_import_load (call, id, &import);
    const struct bytes events = resource_events_pack (call, &import);
    key = key_pair (TABLE_RESOURCE_EVENTS, &calendar.offer, id);
    if (events.len > 0)
        recount_index_value (recount, &key, events);
    for (size_t i = 0; i < import.blocked_count; i++)
        recount_named_units (
            recount, &calendar.offer, import.blocked[i].begin, import.blocked[i].end - import.blocked[i].begin, 1, 0);
    for (size_t i = 0; i < import.stays_count; i++) {
        key = key_entity (TABLE_RESERVATION, &import.stays[i].reservation);
        conflicts += portal_is_conflict (&import.stays[i]);
        if (import.stays[i].has_reservation && !service_exists (call, &key))
            recount_drift (recount, "a calendar names a reservation that does not exist", id);
    }
    struct portal portal;
    /* A deletion takes shared bookings away from the calendar, whose offer is no longer on sale by then. */
    if (calendar.has_offer && !deleted_has (call->state, id) && portal_open (call, &calendar, &portal) &&
        !portal_claims_are_current (&portal))
        recount_drift (recount, "the claims of a calendar differ from its stays", id);
    if (conflicts != calendar.conflicts)
        recount_drift (recount, "a calendar has another number of conflicts than its stays", id);
}

static void recount_import (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key key = key_entity (TABLE_CALENDAR, id);
    if (!service_exists (call, &key))
        recount_drift (recount, "an import has no calendar", id);
}

void portal_recount (struct service_call *call, struct recount *recount)
{
    const struct key converted = key_table (TABLE_CLAIMS_CONVERTED);
    struct bytes last;
    if (state_get (call->state, key_of (&converted), &last) && last.len != 0 && last.len != 1 + ID_SIZE &&
        last.len != 1 + ID_SIZE + 8 + ID_SIZE)
        recount_drift (recount, "the conversion of calendars has no valid position", NULL);
    recount_index_table (recount, TABLE_PROVIDER_CALENDAR);
    recount_index_table (recount, TABLE_RESOURCE_EVENTS);
    recount_each (call, recount, TABLE_CALENDAR, recount_calendar);
    recount_each (call, recount, TABLE_CALENDAR_IMPORT, recount_import);
}
