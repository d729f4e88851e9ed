/* Which of a reservation's items the caller may act on. */
#include "node/services/booking/reserve/reserve.h"

#include "node/services/base/rights.h"

bool reserve_has_right (struct service_call *call, const struct reserve_item *items, size_t count, unsigned any_of)
{
    /* They have a right everywhere: no look at the offers. */
    if (service_is_operator (call))
        return true;
    for (size_t i = 0; i < count; i++) {
        struct offer_head head = {0}; /* of an offer that is not there: nobody's, as the cluster's roles say */
        (void) offer_head_load (call, &items[i].offer, &head);
        if ((rights_of (call, &head.provider) & any_of) != 0)
            return true;
    }
    return false;
}

/* A move is an event that leaves the stage as it was. A history that has lost events may have had one. */
static bool others_may_have_moved (const struct reservation *reservation)
{
    const struct reserve_event *history = reservation->history;
    for (size_t i = 1; i < reservation->history_count; i++)
        if (history[i].state == history[i - 1].state && history[i].stage == history[i - 1].stage &&
            !id_equal (&history[i].actor, &reservation->actor))
            return true;
    return reservation->version - reservation->updates > reservation->history_count;
}

/* Whether the caller books for every provider that has an item or a fee in it. Memberships in other shards cannot be
 * read here, and may have ended. They were checked when the maker took those items, which is trusted only while it is
 * a hold that nobody else has moved. Afterwards the maker reaches each part by its own id, where its shard decides. */
static bool books_for_all (struct service_call *call, const struct reservation *reservation)
{
    bool unknown = reservation->has_parts || reservation->has_withdrawn;
    if (rights_is_machine (call))
        return true;
    if (reservation->has_parts && reservation->stage != RESERVE_STAGE_HELD)
        return false;
    for (size_t i = 0; i < reservation->items_count; i++)
        if (!reserve_has_right (call, &reservation->items[i], 1, RIGHT_FOR_OTHERS))
            return false;
    for (size_t i = 0; i < reservation->fees_count; i++)
        if (!service_is_local (call, &reservation->fees[i].to))
            unknown = true;
        else if (!rights_may (call, &reservation->fees[i].to, RIGHT_FOR_OTHERS))
            return false;
    return !unknown || !others_may_have_moved (reservation);
}

struct reserve_part reserve_part (struct service_call *call, const struct reservation *reservation, unsigned rights)
{
    const struct id *caller = &call->principal.id;
    const struct reserve_item *items = reservation->items;
    size_t count = reservation->items_count;
    struct reserve_part part = {.items = RESERVE_ALL_ITEMS (count)};
    bool made = id_equal (caller, &reservation->actor);
    part.whole = id_equal (caller, &reservation->customer) || service_is_operator (call);
    /* Who made it for somebody else: while he may do that there. */
    if (!part.whole && made && reserve_has_right (call, items, count, RIGHT_FOR_OTHERS)) {
        part.whole = books_for_all (call, reservation);
        rights |= RIGHT_FOR_OTHERS;
    }
    if (part.whole)
        return part;
    part.items = 0;
    for (size_t i = 0; i < count; i++)
        if (reserve_has_right (call, &items[i], 1, rights))
            part.items |= UINT32_C (1) << i;
    return part;
}

bool reserve_part_is_one_of_several (const struct reservation *reservation, const struct reserve_part *part)
{
    return (reservation->has_whole && !reservation->alone) ||
           (!part->whole && (part->items != RESERVE_ALL_ITEMS (reservation->items_count) || reservation->has_parts ||
                                reservation->has_withdrawn));
}
