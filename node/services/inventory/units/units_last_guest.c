/* A room is occupied until its last guest is checked out, however long ago their stay ended. */
#include "node/services/inventory/units/units.h"

#define LOOKED_BACK_MAX 32 /* blocks and absent guests behind which the last guest of a room is still found */

bool units_stay_is_in (const struct unit_stay *stay, const struct id *offer, uint64_t unit)
{
    const struct unit_place *place = &stay->places[stay->places_count - 1];
    return id_equal (&place->offer, offer) && place->numbers_count > 0 && place->numbers[0] == unit;
}

struct look_back {
    struct units_occupant guest;
    size_t seen;
    bool found;
};

static bool find_arrived (void *argument, struct bytes key, struct bytes value)
{
    struct look_back *look = argument;
    look->found = units_occupant_parse (key, value, &look->guest) && (look->guest.flags & UNITS_FLAG_ARRIVED) != 0;
    return !look->found && ++look->seen < LOOKED_BACK_MAX;
}

struct units_last_guest units_last_guest (
    struct service_call *call, const struct id *offer, uint32_t unit, uint64_t now)
{
    struct key from = units_unit_key (TABLE_UNIT_OCCUPANT, offer, unit);
    struct key to = units_period_key (TABLE_UNIT_OCCUPANT, offer, unit, now);
    size_t mark = call->arena->used;
    struct look_back look = {0};
    struct unit_booking booking = {0};
    struct offer_head head;
    state_scan (call->state, key_of (&from), key_of (&to), true, find_arrived, &look);
    if (look.found)
        units_booking_load (call, &look.guest.reservation, &booking);
    struct units_last_guest last = {.stay = look.guest, .steps = booking.stays_count};
    for (size_t i = 0; i < booking.stays_count; i++) {
        const struct unit_stay *stay = &booking.stays[i];
        if (!stay->arrived || stay->left)
            continue;
        last.is_due = last.is_due || (stay->end <= now && units_stay_is_in (stay, offer, unit));
        last.goes_on =
            last.goes_on || (stay->begin <= now && stay->end > last.stay.end &&
                                offer_head_load (call, &stay->offer, &head) && head.bucket_kind == BUCKET_KIND_NIGHT);
    }
    call->arena->used = mark;
    return last;
}
