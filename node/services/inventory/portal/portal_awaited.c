/* Nights that a portal shows as taken, and that have no booking from it here. Nobody else may get them meanwhile. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/base/amount.h"
#include "node/services/booking/reserve/reserve.h"

#define OPENED_MAX 40 /* calendars with such nights that one entry looks into */

/* The nights that the stay's booking takes. The desk may have divided it into items that follow each other. */
static struct calendar_nights booked_nights (struct service_call *call, const struct calendar_stay *stay)
{
    struct calendar_nights nights = {stay->departure, stay->departure}, items[RESERVATION_ITEMS_COUNT_MAX];
    size_t mark = call->arena->used, count = 0;
    struct reservation booked;
    if (stay->has_reservation && reserve_load (call, &stay->reservation, &booked) &&
        booked.state == RESERVE_STATE_CONFIRMED)
        for (; count < booked.items_count; count++) {
            const struct reserve_item *item = &booked.items[count];
            items[count] = (struct calendar_nights){item->first, item->first + reserve_item_taken (&booked, item)};
        }
    call->arena->used = mark;
    struct night_set taken = night_set_of (items, count);
    for (size_t i = 0; i < taken.runs_count && taken.runs[i].begin < stay->departure; i++)
        nights = taken.runs[i];
    return nights;
}

size_t portal_unbooked (
    const struct portal *portal, const struct calendar_stay *stay, struct calendar_nights lacking[2])
{
    struct calendar_nights has = booked_nights (portal->call, stay);
    uint64_t first = amount_max (stay->arrival, portal->today);
    lacking[0] = (struct calendar_nights){first, has.begin};
    lacking[1] = (struct calendar_nights){amount_max (first, has.end), stay->departure};
    return night_set_of (lacking, 2).runs_count;
}

/* A stay that may be booked here already awaits nothing. */
static bool is_waiting (const struct portal *portal, const struct calendar_stay *stay)
{
    return portal->calendar.has_url && !stay->gone && !stay->dismissed &&
           (stay->has_conflict ? !bytes_equal (stay->reason, BYTES_LITERAL (PORTAL_MAY_EXIST)) : !stay->settled);
}

size_t portal_awaited (const struct portal *portal, struct calendar_nights *awaited)
{
    size_t count = 0;
    for (size_t i = 0; i < portal->import.stays_count; i++)
        if (is_waiting (portal, &portal->import.stays[i]))
            count += portal_unbooked (portal, &portal->import.stays[i], awaited + count);
    return count;
}

static bool withholds (const struct portal *portal)
{
    const struct calendar_taken *taken = &portal->import.taken;
    return !portal->calendar.ignore_blocks &&
           taken->closures.runs_count + taken->tentative.runs_count + taken->echoes.runs_count > 0;
}

struct night_set portal_withheld (const struct portal *portal, struct night_set unless_echo)
{
    struct service_call *call = portal->call;
    const struct calendar_taken *taken = &portal->import.taken;
    if (!withholds (portal))
        return (struct night_set){0};
    return night_set_union (call, night_set_union (call, taken->closures, taken->tentative),
        night_set_minus (call, taken->echoes, unless_echo));
}

bool portal_may_await (const struct portal *portal)
{
    for (size_t i = 0; i < portal->import.stays_count; i++)
        if (is_waiting (portal, &portal->import.stays[i]))
            return true;
    return withholds (portal);
}

/* ---- nights that become free */

static uint64_t count_blocked (struct portal *portal)
{
    struct calendar_nights held[PORTAL_BLOCKS_MAX];
    size_t count = portal_blocks_held (portal->call, &portal->calendar, &portal->import, held);
    uint64_t nights = 0;
    for (size_t i = 0; i < count; i++)
        if (held[i].end > portal->today)
            nights += held[i].end - (held[i].begin > portal->today ? held[i].begin : portal->today);
    return nights;
}

/* A fetch releases and blocks nights too, so another one is requested only if more is blocked than before. */
static void claim (struct service_call *call, const struct calendar *calendar, const struct id *changed)
{
    struct portal portal;
    if (!calendar->has_url || !portal_open (call, calendar, &portal))
        return;
    for (size_t i = 0; i < portal.import.stays_count && changed != NULL; i++)
        if (portal.import.stays[i].settled && id_equal (&portal.import.stays[i].reservation, changed))
            portal_review_settled (&portal, &portal.import.stays[i]);
    if (!portal_may_await (&portal))
        return;
    uint64_t before = count_blocked (&portal);
    (void) portal_blocks_follow (&portal, NULL);
    if (count_blocked (&portal) > before)
        portal_request_fetch (call, &portal.calendar);
    portal_store (&portal);
}

/* The desk may have cancelled or shortened a booking whose nights its portal still shows. */
static void claim_from_booking (struct service_call *call, const struct id *id)
{
    size_t mark = call->arena->used;
    struct reservation changed;
    struct calendar calendar;
    if (!id_is_zero (id) && reserve_load (call, id, &changed) && portal_load (call, &changed.calendar, &calendar))
        claim (call, &calendar, id);
    call->arena->used = mark;
}

/* With the offer NULL, for all calendars of the provider. */
static void claim_for_offer (
    struct service_call *call, const struct id *provider, const struct id *offer, size_t *opened)
{
    size_t mark = call->arena->used;
    struct id *ids;
    size_t count = portal_ids (call, provider, offer, &ids);
    for (size_t k = 0, used = call->arena->used; k < count && *opened < OPENED_MAX && !call->damaged;
         k++, call->arena->used = used) {
        struct calendar calendar;
        if (portal_load (call, &ids[k], &calendar) && (calendar.awaits || calendar.conflicts > 0)) {
            ++*opened;
            claim (call, &calendar, NULL);
        }
    }
    call->arena->used = mark;
}

void portal_claim_freed (struct service_call *call)
{
    const struct freed_offers freed = *call->freed;
    size_t opened = 0;
    struct offer_head head;
    for (size_t i = 0; i < freed.count && !call->damaged; i++)
        if (offer_head_load (call, &freed.offers[i], &head))
            claim_for_offer (call, &head.provider, &head.offer, &opened);
    if (!id_is_zero (&freed.set_up))
        claim_for_offer (call, &freed.set_up, NULL, &opened);
    claim_from_booking (call, &freed.portal_booking);
}
