/* Whose part of a reservation is whose. The whole is the customer's; the desk of each provider sees and changes its own items. */
#include "node/services/booking/reserve/reserve.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "schemas/runtime/assert.h"

#define ALL(count) ((UINT32_C (1) << (count)) - 1)

_Static_assert(RESERVATION_ITEMS_COUNT_MAX < 32, "a bit for each item");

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

/* ---- who made it for somebody else */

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

/* ---- parts */

struct reserve_part reserve_part (struct service_call *call, const struct reservation *reservation, unsigned rights)
{
    const struct id *caller = &call->principal.id;
    const struct reserve_item *items = reservation->items;
    size_t count = reservation->items_count;
    struct reserve_part part = {.items = ALL (count)};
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
           (!part->whole &&
               (part->items != ALL (reservation->items_count) || reservation->has_parts || reservation->has_withdrawn));
}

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
    reserve_freed_keep (call, whole, &picked);
    if (whole->has_stages)
        reserve_stages_put (&picked, stages);
    return picked;
}

void reserve_split (struct service_call *call, const struct reservation *whole, const struct reserve_part *part,
    struct reservation *mine, struct reservation *others)
{
    uint32_t all = ALL (whole->items_count);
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
    return reservation->has_note_for || provider_of (call, &reservation->items[0], provider);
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
        if (service_is_local (call, &fee->to) &&
            (rights_of (call, &fee->to) & (RIGHT_BOOKINGS | RIGHT_FOR_OTHERS)) != 0)
            continue;
        reservation->fee_minor -= fee->fee_minor < reservation->fee_minor ? fee->fee_minor : reservation->fee_minor;
        reservation->has_fee_minor = reservation->fee_minor > 0;
    }
}

void reserve_show_part (struct service_call *call, struct reservation *reservation, const struct reserve_part *part)
{
    struct id reader;
    reserve_show_due (call, reservation, part->whole);
    if (!part->whole)
        show_own_fee (call, reservation);
    if (part->whole) {
        reserve_parts_show (call, reservation);
        return;
    }
    contact_metadata_show_reservation (call, reservation);
    bool reads = (reservation->has_note || reservation->has_email) && note_reader (call, reservation, &reader) &&
                 (rights_of (call, &reader) & (RIGHT_BOOKINGS | RIGHT_FOR_OTHERS)) != 0;
    if (part->items != ALL (reservation->items_count))
        *reservation = pick (call, reservation, part->items);
    else if (reservation->has_parts) {
        reservation->total_minor -= reserve_parts_total (reservation);
        if (reservation->has_stages)
            reserve_stages_put (reservation, reservation->stages);
    }
    reservation->has_note = reservation->has_note && reads;
    reservation->has_email = reservation->has_email && reads;
    reservation->has_withdrawn = reservation->has_note_for = false;
    contact_show_reservation (reservation);
}
