#include "node/services/booking/reserve/reserve_warning.h"

#include "node/services/base/amount.h"
#include "node/services/base/rights.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/units.h"

#define OVERDUE_DAYS 7 /* for which a guest without a named room is missed */

static const char *name_guest (struct service_call *call, const struct id *reservation, const struct id *provider)
{
    const struct bytes reference = reserve_reference (call, reservation),
                       guest = reserve_guest_name (call, reservation, provider);
    char *name = service_zero (call, reference.len + guest.len + sizeof " ()");
    memcpy (name, reference.data, reference.len);
    if (guest.len > 0) {
        memcpy (name + reference.len, " (", sizeof " (");
        memcpy (name + reference.len + 2, guest.data, guest.len);
        name[reference.len + 2 + guest.len] = ')';
    }
    return name;
}

/* ---- rooms without names */

struct house {
    const struct offer_head *stock;
    uint64_t today, parties;
    struct id overdue;
};

/* A guest whose stay goes on under another item is counted by that one. */
static enum service_row count_party (struct service_call *call, void *argument, const struct id *id)
{
    struct house *house = argument;
    struct reservation booked;
    uint64_t staying = 0, due = 0;
    bool goes_on = false;
    if (!reserve_load (call, id, &booked) || booked.state != RESERVE_STATE_CONFIRMED)
        return SERVICE_ROW_SKIPPED;
    for (size_t i = 0; i < booked.items_count; i++) {
        const struct reserve_item *item = &booked.items[i];
        const struct offer_head head = offer_head_of (call, &item->offer);
        const uint64_t rooms = taken_from (&head, &house->stock->offer) ? reserve_item_quantity (item) : 0;
        if (reserve_item_stage (&booked, i) != RESERVE_STAGE_CHECKED_IN || !offer_is_overnight (&head) ||
            item->first > house->today)
            continue;
        goes_on = goes_on || reserve_item_end (item) > house->today;
        staying += reserve_item_end (item) > house->today ? rooms : 0;
        due = amount_max (due, rooms);
    }
    house->parties += goes_on ? staying : due;
    if (!goes_on && due > 0)
        house->overdue = *id;
    return SERVICE_ROW_SKIPPED;
}

/* The counters tell cheaply whether there can be too many. */
static const struct id *find_overdue (
    struct service_call *call, const struct offer_head *stock, const struct id *besides)
{
    struct house *house = service_zero (call, sizeof *house);
    struct counter_bucket nights[OVERDUE_DAYS + 1];
    uint64_t sold = 0;
    *house = (struct house){stock, calendar_bucket (call, stock, call->time_ms)};
    const uint64_t first = amount_max (stock->first, amount_less (house->today, OVERDUE_DAYS));
    if (stock->bucket_kind != BUCKET_KIND_NIGHT || !offer_has_range (stock, house->today, 1))
        return NULL;
    counter_read (call, stock, (uint32_t) first, (uint32_t) (house->today + 1 - first), nights);
    for (uint64_t night = first; night <= house->today; night++)
        sold += nights[night - first].confirmed;
    const uint64_t rooms = amount_less (nights[house->today - first].total, stock->overbooking);
    struct reserve_walk walk = {.page = &(struct service_page){0}, .visit = count_party, .argument = house};
    if (sold > rooms)
        reserve_walk_days (call, &walk, &stock->provider, first, house->today);
    return house->parties > rooms && !id_is_zero (&house->overdue) && !id_equal (&house->overdue, besides)
               ? &house->overdue
               : NULL;
}

/* ---- the warnings */

static const char *warn_of_rooms (struct service_call *call, const struct reservation *booked)
{
    for (size_t i = 0; i < booked->items_count; i++) {
        const struct offer_head head = offer_head_of (call, &booked->items[i].offer), host = taken_host (call, &head);
        const struct taken_stocks stocks = taken_stocks (call, &head);
        if (reserve_item_stage (booked, i) != RESERVE_STAGE_CHECKED_IN || !offer_is_overnight (&head) ||
            units_offer_has_some (call, &host) || !rights_may (call, &head.provider, RIGHT_BOOKINGS))
            continue;
        for (size_t k = 0; k < stocks.count; k++) {
            const struct id *overdue = find_overdue (call, &stocks.heads[k], &booked->reservation);
            if (overdue != NULL)
                return service_text (call, "more parties are checked in than there are rooms, because ",
                    name_guest (call, overdue, &head.provider), " has not checked out; see that they have left", NULL,
                    NULL, NULL);
        }
    }
    return NULL;
}

static const char *warn_of_tables (struct service_call *call, const struct reservation *booked)
{
    struct unit_booking booking;
    units_booking_load (call, &booked->reservation, &booking);
    for (const struct unit_stay *stay = booking.stays; stay != NULL && stay < booking.stays + booking.stays_count;
         stay++) {
        const struct offer_head head = offer_head_of (call, &units_place_of (stay)->offer);
        const struct units_occupant place = units_occupant_of (&booked->reservation, stay, stay->places_count - 1);
        if (!stay->arrived || stay->left || !zone_on_clock (calendar_bucket_s (&head)) ||
            stay->end <= units_seating_hours (call, &head).begin || !rights_may (call, &head.provider, RIGHT_BOOKINGS))
            continue;
        const struct id *other = units_overstayer (call, &head, &place.units, &booked->reservation);
        if (other != NULL)
            return service_text (call, "another party there, ", name_guest (call, other, &head.provider),
                ", has not checked out; see that they have left, or assign another table or court", NULL, NULL, NULL);
    }
    return NULL;
}

/* Its history ends with the reinstatement, and before that with the cancellation. */
static const char *warn_of_zone (struct service_call *call, const struct reservation *booked)
{
    for (size_t i = 0; i < booked->items_count && booked->history_count > 1; i++) {
        const struct offer_head head = offer_head_of (call, &booked->items[i].offer);
        const struct key key = key_entity (TABLE_ZONE_CHANGED, &head.provider);
        struct bytes stored;
        if (zone_on_clock (calendar_bucket_s (&head)) && state_get (call->state, key_of (&key), &stored) &&
            stored.len == 8 && bytes_get_u64 (stored.data) >= booked->history[booked->history_count - 2].at_ms)
            return "the time zone has changed since the cancellation, so the booking now shows another local time; "
                   "check "
                   "it, and move the booking if needed";
    }
    return NULL;
}

const char *reserve_warning (struct service_call *call, const struct reservation *booked)
{
    const uint32_t method = call->rules >= RULES_6 ? call->method->number : 0;
    if (method == METHOD_NUMBER_RESERVE_REINSTATE)
        return warn_of_zone (call, booked);
    if (method != METHOD_NUMBER_RESERVE_CHECK_IN)
        return NULL;
    const char *warning = warn_of_rooms (call, booked);
    return warning != NULL ? warning : warn_of_tables (call, booked);
}
