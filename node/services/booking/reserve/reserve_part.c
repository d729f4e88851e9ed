/* Whose part of a reservation is whose. The whole is the customer's; the desk of each provider sees and changes its own items. */
#include "node/services/booking/reserve/reserve.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/accounts/legal/legal.h"
#include "node/services/base/amount.h"
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/stay/fee.h"
#include "schemas/runtime/assert.h"

static_assert (RESERVATION_ITEMS_COUNT_MAX < 32, "a bit for each item");

/* ---- parts */

static bool has_offer (const struct reserve_item *items, size_t count, const struct id *offer)
{
    for (size_t i = 0; i < count; i++)
        if (id_equal (&items[i].offer, offer))
            return true;
    return false;
}

/* Those items of the reservation that have a bit in `bits`, with their prices and total. All items of an offer are of one provider, so an
 * offer's rates stay or go together. */
static struct reservation pick (struct service_call *call, const struct reservation *whole, uint32_t bits)
{
    struct reservation picked = *whole;
    struct reserve_item *items = service_alloc (call, whole->items_count * sizeof *items);
    struct reserve_rate *rates = service_alloc (call, whole->rates_count * sizeof *rates);
    uint64_t *prices = service_alloc (call, whole->items_count * sizeof *prices);
    uint64_t *stages = service_alloc (call, whole->items_count * sizeof *stages);
    picked.items_count = picked.rates_count = 0;
    picked.total_minor = 0;
    for (size_t i = 0; i < whole->items_count; i++) {
        const struct reserve_item *item = &whole->items[i];
        if ((bits >> i & 1) == 0)
            continue;
        items[picked.items_count] = *item;
        reserve_item_set_number (items, picked.items_count, reserve_item_number (whole->items, i));
        stages[picked.items_count] = reserve_item_stage (whole, i);
        prices[picked.items_count++] = whole->prices_minor[i];
        picked.total_minor += whole->prices_minor[i] * reserve_item_quantity (item) * reserve_item_count (item);
    }
    if (whole->has_rates) {
        picked.total_minor = 0;
        for (size_t i = 0; i < whole->rates_count; i++) {
            const struct reserve_rate *rate = &whole->rates[i];
            if (!has_offer (items, picked.items_count, &rate->offer))
                continue;
            rates[picked.rates_count++] = *rate;
            picked.total_minor += rate->price_minor * rate->quantity * rate->count;
        }
        picked.has_rates = picked.rates_count > picked.items_count;
        picked.rates_count = picked.has_rates ? picked.rates_count : 0;
    }
    picked.items = items;
    picked.rates = rates;
    picked.prices_minor = prices;
    picked.prices_minor_count = picked.items_count;
    reserve_price_pick (call, whole, bits, &picked);
    if (whole->has_stages)
        reserve_stages_put (&picked, stages);
    reserve_freed_keep (call, whole, &picked);
    return picked;
}

void reserve_split (struct service_call *call, const struct reservation *whole, const struct reserve_part *part,
    struct reservation *mine, struct reservation *others)
{
    uint32_t all = RESERVE_ALL_ITEMS (whole->items_count);
    maitre_assert ((part->items & ~all) == 0);
    *mine = *others = *whole;
    others->items_count = 0;
    if (part->items == all && (part->whole || !whole->has_parts)) {
        others->has_parts = false;
        return;
    }
    *mine = pick (call, whole, part->items);
    *others = pick (call, whole, all & ~part->items);
    mine->has_parts = false;
    others->total_minor += reserve_parts_total (whole);
    maitre_assert (mine->items_count + others->items_count == whole->items_count);
}

/* ---- the note */

static bool provider_of (struct service_call *call, const struct reserve_item *item, struct id *provider)
{
    struct offer_head head;
    if (!offer_head_load (call, &item->offer, &head))
        return false;
    *provider = head.provider;
    return true;
}

/* The provider that the note was written to. */
static bool note_reader (struct service_call *call, const struct reservation *reservation, struct id *provider)
{
    *provider = reservation->note_for;
    return reservation->has_note_for ||
           (reservation->items_count > 0 && provider_of (call, &reservation->items[0], provider));
}

void reserve_keep_note (struct service_call *call, const struct reservation *before, struct reservation *after)
{
    struct id reader, first = {0};
    if ((!before->has_note && !before->has_email) || (after->items_count == 0 && !after->has_parts) ||
        !note_reader (call, before, &reader) ||
        (after->items_count > 0 && !provider_of (call, &after->items[0], &first)))
        return;
    after->has_note_for = !id_equal (&reader, &first);
    after->note_for = reader;
}

/* Takes the fees of other providers off the sum. */
static void show_own_fee (struct service_call *call, struct reservation *reservation)
{
    for (size_t i = 0; reservation->has_fee_minor && i < reservation->fees_count; i++) {
        const struct reservation_fee *fee = &reservation->fees[i];
        if (fee->cause == FEE_CAUSE_CHARGE ||
            (service_is_local (call, &fee->to) &&
                (rights_of (call, &fee->to) & (RIGHT_BOOKINGS | RIGHT_FOR_OTHERS)) != 0))
            continue;
        reservation->fee_minor -= fee->fee_minor < reservation->fee_minor ? fee->fee_minor : reservation->fee_minor;
        reservation->has_fee_minor = reservation->fee_minor > 0;
    }
}

void reserve_show_part (struct service_call *call, struct reservation *reservation, const struct reserve_part *part)
{
    struct id reader;
    reserve_show_due (call, reservation, part->whole);
    joint_show (call, reservation, part->whole);
    reservation->has_stages = reservation->has_stages && reservation->state <= RESERVE_STATE_CONFIRMED;
    reservation->fee_minor = amount_less (reservation->fee_minor, fee_of_charges (reservation));
    reservation->has_fee_minor = reservation->fee_minor > 0;
    if (!part->whole)
        show_own_fee (call, reservation);
    if (part->whole) {
        reserve_parts_show (call, reservation);
        return;
    }
    contact_metadata_show_reservation (call, reservation);
    if (contact_is_hidden (call, reservation))
        contact_hide (reservation);
    bool reads = (reservation->has_note || reservation->has_email) && note_reader (call, reservation, &reader) &&
                 (rights_of (call, &reader) & (RIGHT_BOOKINGS | RIGHT_FOR_OTHERS)) != 0;
    if (part->items != RESERVE_ALL_ITEMS (reservation->items_count))
        *reservation = pick (call, reservation, part->items);
    else if (reservation->has_parts) {
        reservation->total_minor -= reserve_parts_total (reservation);
        if (reservation->has_stages)
            reserve_stages_put (reservation, reservation->stages);
    }
    reservation->has_note = reservation->has_note && reads;
    reservation->has_email = reservation->has_email && reads;
    reservation->has_withdrawn = reservation->has_note_for = false;
    legal_show_own (call, reservation);
    contact_show_reservation (reservation);
}

struct reservation reserve_visible_share (struct service_call *call, const struct reservation *reservation, bool whole)
{
    if (whole)
        return *reservation;
    struct reserve_part part = {.items = reserve_part (call, reservation, RIGHT_BOOKINGS).items};
    struct reservation mine, others;
    reserve_split (call, reservation, &part, &mine, &others);
    return mine;
}

struct bytes reserve_guest_name (struct service_call *call, const struct id *reservation, const struct id *provider)
{
    size_t mark = call->arena->used, len = 0;
    uint8_t name[NAME_TEXT_LEN_MAX];
    struct reservation booked;
    if (reserve_load (call, reservation, &booked) && booked.contact.name.len > 0 &&
        !contact_is_forgotten (&booked, provider)) {
        len = booked.contact.name.len;
        memcpy (name, booked.contact.name.data, len);
    }
    call->arena->used = mark;
    return service_copy (call, bytes_of (name, len));
}
