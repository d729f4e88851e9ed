/* Nights that a portal has sold, while the stay could not be booked or moved here. Nobody else may get them meanwhile. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/booking/reserve/reserve.h"

#define OPENED_MAX 16 /* calendars with conflicts that one entry looks into */

/* The nights that the stay's booking has in the calendar's offer, or an empty period behind the stay. */
static struct calendar_nights booked_nights (struct service_call *call, const struct calendar_stay *stay)
{
    struct calendar_nights nights = {stay->departure, stay->departure};
    size_t mark = call->arena->used;
    struct reservation booked;
    if (stay->has_reservation && reserve_load (call, &stay->reservation, &booked) &&
        booked.state == RESERVE_STATE_CONFIRMED && booked.items_count > 0)
        nights = (struct calendar_nights){booked.items->first, booked.items->first + reserve_item_count (booked.items)};
    call->arena->used = mark;
    return nights;
}

/* A stay that may be booked here already awaits nothing. */
static bool is_waiting (const struct calendar_stay *stay)
{
    return portal_is_conflict (stay) && !bytes_equal (stay->reason, BYTES_LITERAL (PORTAL_MAY_EXIST)) &&
           (stay->conflict == CALENDAR_CONFLICT_KIND_NOT_BOOKED || stay->conflict == CALENDAR_CONFLICT_KIND_NOT_MOVED);
}

size_t portal_awaited (struct service_call *call, const struct calendar_import *import, struct calendar_nights *awaited)
{
    size_t count = 0;
    for (size_t i = 0; i < import->stays_count; i++) {
        const struct calendar_stay *stay = &import->stays[i];
        if (!is_waiting (stay))
            continue;
        struct calendar_nights has = booked_nights (call, stay);
        if (stay->arrival < has.begin)
            awaited[count++] =
                (struct calendar_nights){stay->arrival, has.begin < stay->departure ? has.begin : stay->departure};
        if (has.end < stay->departure)
            awaited[count++] =
                (struct calendar_nights){has.end > stay->arrival ? has.end : stay->arrival, stay->departure};
    }
    return count;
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
static void claim (struct service_call *call, const struct calendar *calendar)
{
    struct portal portal;
    bool waits = false;
    if (!portal_open (call, calendar, &portal))
        return;
    for (size_t i = 0; i < portal.import.stays_count; i++)
        waits = waits || is_waiting (&portal.import.stays[i]);
    if (!waits)
        return;
    uint64_t before = count_blocked (&portal);
    (void) portal_blocks_follow (&portal, NULL);
    if (count_blocked (&portal) > before)
        portal_request_fetch (call, &portal.calendar);
    portal_store (&portal);
}

void portal_claim_freed (struct service_call *call)
{
    const struct freed_offers freed = *call->freed;
    size_t opened = 0;
    for (size_t i = 0; i < freed.count && !call->damaged; i++) {
        size_t mark = call->arena->used;
        struct offer_head head;
        struct id *ids = NULL;
        size_t count =
            offer_head_load (call, &freed.offers[i], &head) ? portal_ids (call, &head.provider, &head.offer, &ids) : 0;
        for (size_t k = 0; k < count && opened < OPENED_MAX && !call->damaged; k++) {
            size_t used = call->arena->used;
            struct calendar calendar;
            if (portal_load (call, &ids[k], &calendar) && calendar.conflicts > 0) {
                opened++;
                claim (call, &calendar);
            }
            call->arena->used = used;
        }
        call->arena->used = mark;
    }
}
