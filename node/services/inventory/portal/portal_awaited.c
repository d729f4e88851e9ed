/* Nights that a portal shows as taken, and that have no booking from it here. Nobody else may get them meanwhile. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/base/amount.h"
#include "node/services/booking/reserve/reserve.h"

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

bool portal_has_night (const struct portal *portal, const struct calendar_stay *stay, uint64_t night)
{
    const struct calendar_nights has = booked_nights (portal->call, stay);
    return has.begin <= night && night < has.end;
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

/* Before cluster version 6, a stay that may be booked here already awaits nothing. */
bool portal_is_waiting (const struct portal *portal, const struct calendar_stay *stay)
{
    return portal->calendar.has_url && !stay->gone && !stay->dismissed &&
           (stay->has_conflict
                   ? portal->import.converted || !bytes_equal (stay->reason, BYTES_LITERAL (PORTAL_MAY_EXIST))
                   : !stay->settled);
}

size_t portal_awaited (const struct portal *portal, struct calendar_nights *awaited)
{
    size_t count = 0;
    for (size_t i = 0; i < portal->import.stays_count; i++)
        if (portal_is_waiting (portal, &portal->import.stays[i]))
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
        if (portal_is_waiting (portal, &portal->import.stays[i]))
            return true;
    return withholds (portal);
}
