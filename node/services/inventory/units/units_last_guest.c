/* A room is occupied until its last guest is checked out, however long ago their stay ended. */
#include "node/services/inventory/units/units.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/stock/calendar.h"

#define LOOKED_BACK_MAX 32 /* blocks and absent guests behind which the last guest of a room is still found */
#define SEATED_MS (12 * UINT64_C (3600000)) /* how far from its booked time a party may be at its table */
#define LINGERS_MS UINT64_C (3600000)       /* after its time, because many hosts check nobody out */
#define PARTIES_MAX 48                      /* of one table in those hours */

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

bool units_has_early_guest (
    struct service_call *call, const struct id *offer, uint32_t unit, uint64_t now, const struct id *besides)
{
    const size_t mark = call->arena->used;
    struct units_occupant next;
    struct reservation booked;
    if (!units_occupant_next (call, offer, unit, now + 1, &next) || next.begin != now + 1 ||
        (next.flags & UNITS_FLAG_ARRIVED) == 0 || id_equal (&next.reservation, besides))
        return false;
    const struct key key = key_entity (TABLE_RESERVATION, &next.reservation);
    const bool is_there = service_load (call, &key, &reservation_type, &booked) &&
                          booked.stage == RESERVE_STAGE_CHECKED_IN && booked.items_count == 1 &&
                          booked.items->first > now;
    call->arena->used = mark;
    return is_there;
}

static bool is_seated (struct service_call *call, const struct id *offer, const struct units_occupant *party)
{
    const size_t mark = call->arena->used;
    struct unit_booking booking = {0};
    bool is_there = false;
    if ((party->flags & UNITS_FLAG_ARRIVED) != 0)
        units_booking_load (call, &party->reservation, &booking);
    for (const struct unit_stay *stay = booking.stays; stay != NULL && stay < booking.stays + booking.stays_count;
         stay++)
        is_there = is_there || (stay->arrived && !stay->left && stay->end == party->end &&
                                   units_stay_is_in (stay, offer, party->units.numbers[0]));
    call->arena->used = mark;
    return is_there;
}

struct range units_seating_hours (struct service_call *call, const struct offer_head *head)
{
    return (struct range){calendar_bucket (call, head, amount_less (call->time_ms, SEATED_MS)),
        calendar_bucket (call, head, call->time_ms + SEATED_MS) + 1};
}

bool units_party_at (struct service_call *call, const struct id *provider, struct bytes table, struct id *reservation)
{
    struct units_occupant party;
    struct id offer;
    uint32_t number;
    bool is_there = false;
    if (!units_locate (call, provider, table, &offer, &number))
        return false;
    const struct offer_head head = offer_head_of (call, &offer);
    if (head.kind != OFFER_KIND_TABLE || !zone_on_clock (calendar_bucket_s (&head)))
        return false;
    const uint64_t now = calendar_bucket (call, &head, call->time_ms);
    for (uint64_t from = calendar_bucket (call, &head, amount_less (call->time_ms, LINGERS_MS));
         units_occupant_next (call, &offer, number, from, &party) && party.begin <= now; from = party.end)
        if ((party.flags & UNITS_FLAG_ARRIVED) != 0) {
            is_there = is_seated (call, &offer, &party);
            *reservation = party.reservation;
        }
    return is_there;
}

const struct id *units_overstayer (
    struct service_call *call, const struct offer_head *head, const struct units_set *units, const struct id *besides)
{
    const struct range hours = units_seating_hours (call, head);
    struct units_occupant party;
    for (size_t i = 0; i < units->count; i++)
        for (uint64_t from = hours.begin, seen = 0;
             seen < PARTIES_MAX && units_occupant_next (call, &head->offer, units->numbers[i], from, &party) &&
             party.begin < hours.end;
             from = party.end, seen++)
            if (!id_equal (&party.reservation, besides) && is_seated (call, &head->offer, &party))
                return service_clone (call, &party.reservation, 1, 0, sizeof (struct id));
    return NULL;
}
