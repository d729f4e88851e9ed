/* What follows for the portals when somebody else frees nights, changes a portal's booking, or lifts a portal's block. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/base/amount.h"
#include "node/services/base/trial/draft.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/inventory/units/load.h"

#define OPENED_MAX 40  /* calendars that one entry looks into; the others notice at their next fetch */
#define LOOKED_MAX 800 /* nights of one calendar's stays */

/* Whether a night that one of the calendar's stays lacks is among the freed ones, and could be booked now. */
static bool may_fit_now (const struct portal *portal, struct range freed)
{
    struct service_call *call = portal->call;
    const struct load_view view = {.claims.kinds = CLAIM_TIMES};
    struct calendar_nights *awaited = service_alloc (call, (2 * portal->import.stays_count + 1) * sizeof *awaited);
    struct load *loads = service_alloc (call, LOOKED_MAX * sizeof *loads);
    for (size_t i = 0, count = portal_awaited (portal, awaited), looked = 0; i < count && looked < LOOKED_MAX; i++) {
        struct range nights = range_common (freed, (struct range){awaited[i].begin, awaited[i].end});
        nights.end = amount_min (nights.end, nights.begin + LOOKED_MAX);
        inventory_load (call, &portal->head, RESOURCE_WHOLE, nights, &view, loads);
        for (uint64_t night = nights.begin; night < nights.end; night++, looked++)
            if (load_left (&loads[night - nights.begin]) > 0)
                return true;
    }
    return false;
}

static bool is_being_fetched (const struct service_call *call, const struct calendar *calendar)
{
    return call->method != NULL && call->method->number == METHOD_NUMBER_CALENDAR_SYNC &&
           id_equal (&((const struct calendar_sync_request *) call->request)->calendar, &calendar->calendar);
}

/* A fetch frees nights too, so another one is requested only if it has something to do. */
static void offer_freed (struct service_call *call, const struct calendar *calendar, struct range freed)
{
    struct portal portal;
    if (!calendar->has_url || !portal_open_to_change (call, calendar, &portal) || !portal_may_await (&portal))
        return;
    if (portal.import.converted ? !is_being_fetched (call, calendar) && may_fit_now (&portal, freed)
                                : portal_blocks_extend (&portal))
        portal_request_fetch (call, &portal.calendar);
    else if (portal.import.converted)
        return;
    portal_store (&portal);
}

/* With the offer NULL, for all calendars of the provider. */
static void offer_to_calendars (
    struct service_call *call, const struct id *provider, const struct id *offer, struct range freed, size_t *opened)
{
    size_t mark = call->arena->used;
    struct id *ids;
    size_t count = portal_ids (call, provider, offer, &ids);
    for (size_t k = 0, used = call->arena->used; k < count && *opened < OPENED_MAX && !call->damaged;
         k++, call->arena->used = used) {
        struct calendar calendar;
        if (portal_load (call, &ids[k], &calendar) &&
            (calendar.conflicts > 0 || (calendar.awaits && call->rules < RULES_6))) {
            ++*opened;
            offer_freed (call, &calendar, freed);
        }
    }
    call->arena->used = mark;
}

/* The desk may have cancelled or shortened a booking whose nights its portal still shows. The fetch mails that. */
static void follow_booking (struct service_call *call, const struct id *id)
{
    struct reservation changed;
    struct calendar calendar;
    struct portal portal;
    if (!reserve_load (call, id, &changed) || !changed.has_calendar)
        return;
    portal_times_follow (call, &changed.calendar, &changed);
    if (!portal_load (call, &changed.calendar, &calendar) || !portal_open_to_change (call, &calendar, &portal))
        return;
    bool is_lacking = false, is_claimed = false;
    for (struct calendar_stay *stay = portal.import.stays;
         stay != NULL && stay < portal.import.stays + portal.import.stays_count; stay++) {
        if (!id_equal (&stay->reservation, id))
            continue;
        const bool waited = portal_is_waiting (&portal, stay);
        if (stay->settled && calendar.has_url)
            portal_review_settled (&portal, stay);
        is_lacking = is_lacking || (!waited && portal_is_waiting (&portal, stay));
        is_claimed = is_claimed || waited || is_lacking || stay->has_ends_s;
    }
    if (!is_claimed)
        return;
    if (portal.import.converted)
        (void) portal_claims_follow (&portal);
    if (portal.import.converted ? is_lacking : portal_blocks_extend (&portal))
        portal_request_fetch (call, &portal.calendar);
    portal_store (&portal);
}

void portal_claim_lacking (struct service_call *call, const struct id *booking)
{
    const size_t mark = call->arena->used;
    struct reservation changed;
    struct calendar calendar;
    struct portal portal;
    if (reserve_load (call, booking, &changed) && changed.has_calendar &&
        portal_load (call, &changed.calendar, &calendar) && portal_open (call, &calendar, &portal) &&
        portal.import.converted)
        (void) portal_claims_follow (&portal);
    call->arena->used = mark;
}

/* In another zone, the times in a feed are other instants, or fall on other days. */
static void fetch_again (struct service_call *call, const struct id *provider)
{
    struct id *ids;
    for (size_t i = 0, count = portal_ids (call, provider, NULL, &ids), mark = call->arena->used; i < count;
         i++, call->arena->used = mark) {
        struct calendar calendar;
        if (portal_load (call, &ids[i], &calendar) && calendar.has_url && !calendar.requested) {
            portal_request_fetch (call, &calendar);
            portal_store_calendar (call, &calendar);
        }
    }
}

void portal_claim_freed (struct service_call *call)
{
    const struct freed_offers freed = *call->freed;
    const struct range all = {0, UINT64_MAX}, days = {freed.begin_s / ZONE_DAY_S, freed.end_s / ZONE_DAY_S + 1};
    size_t opened = 0, mark = call->arena->used;
    struct offer_head head;
    if (!id_is_zero (&freed.set_up) && call->rules >= RULES_6)
        inventory_flag_quotas (call, &freed.set_up);
    for (size_t i = 0; i < freed.count && !call->damaged; i++)
        if (offer_head_load (call, &freed.offers[i], &head))
            offer_to_calendars (call, &head.provider, &head.offer, days, &opened);
    if (!id_is_zero (&freed.rezoned))
        fetch_again (call, &freed.rezoned);
    if (!id_is_zero (&freed.set_up))
        offer_to_calendars (call, &freed.set_up, NULL, all, &opened);
    for (size_t i = 0; i < freed.portal_bookings_count && !call->damaged; i++, call->arena->used = mark)
        follow_booking (call, &freed.portal_bookings[i]);
}

/* ---- units.Unblock */

/* Lifts what the calendar has only blocked. Nights that it shows as taken stay claimed. False if it has neither there. */
static bool lift (struct portal *portal, const struct units_unblock_request *request, struct unit_block *block)
{
    struct service_call *call = portal->call;
    struct calendar_import *import = &portal->import;
    const struct claims claims = claims_load (call, &portal->head, &portal->calendar.calendar);
    const struct claim *claim = claims.list;
    while (claim < claims.list + claims.count &&
           ((claim->kind & CLAIMS_OF_BOOKINGS) != 0 ||
               !range_overlaps (claim->nights, (struct range){request->bucket, request->bucket + 1})))
        claim++;
    if (claim == claims.list + claims.count)
        return false;
    struct calendar_nights nights = {request->keep_earlier ? request->bucket : claim->nights.begin, claim->nights.end};
    *block = (struct unit_block){.unit = request->unit,
        .offer = request->offer,
        .first = nights.begin,
        .count = amount_min (nights.end - nights.begin, COUNTER_SET_BUCKETS_MAX),
        .reason = portal->calendar.name,
        .has_calendar = true,
        .calendar = portal->calendar.calendar};
    const struct night_set rest =
        night_set_minus (call, night_set_of (import->wanted, import->wanted_count), night_set_of (&nights, 1));
    import->wanted = rest.runs;
    import->wanted_count = amount_min (rest.runs_count, CALENDAR_IMPORT_WANTED_COUNT_MAX);
    (void) portal_claims_follow (portal);
    portal_store (portal);
    return true;
}

static bool lift_claim (struct service_call *call, struct unit_block *block)
{
    const struct units_unblock_request *request = call->request;
    const struct offer_head head = offer_head_of (call, &request->offer);
    struct id offer, *ids;
    uint32_t number;
    if ((head.features & OFFER_HAS_CLAIMS) == 0 || !units_locate (call, &head.provider, request->unit, &offer, &number))
        return false;
    const size_t count = portal_ids (call, &head.provider, &offer, &ids);
    for (size_t i = 0, mark = call->arena->used; i < count; i++, call->arena->used = mark) {
        struct calendar calendar;
        struct portal portal;
        if (portal_load (call, &ids[i], &calendar) && calendar.has_unit && calendar.unit_number == number &&
            portal_open (call, &calendar, &portal) && lift (&portal, request, block))
            return true;
    }
    return false;
}

void portal_unblock_apply (struct service_call *call)
{
    const struct services_reply own = draft_run (call, METHOD_NUMBER_UNITS_UNBLOCK, units_unblock_apply, call->request);
    struct units_block_reply reply = {0};
    if (call->damaged)
        return;
    if (own.status == STATUS_OK) {
        call->reply->body = own.body;
        call->answered = true;
    } else if (strcmp (own.reason, "NO_BLOCK") == 0 && lift_claim (call, &reply.block)) {
        service_reply_ok (call, &units_block_reply_type, &reply);
    } else {
        draft_refuse (call, &own);
    }
}
