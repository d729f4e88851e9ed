/* Experiments with a guest's own changes: the laws L2, L3 and L7. */
#include "test/calls/laws.h"

#include "schemas/generated/folio.h"

#define REFUSED INT64_MAX

/* An agreed price can outlast its mark, when the party changes. */
static bool had_agreed_price (struct calls_world *world, const struct id *id)
{
    struct pay_folio_request request = {.about = *id};
    const struct pay_folio_reply *folio = calls_load (world, TABLE_RESERVATION, id) != NULL
                                              ? laws_must (world, &calls_node, METHOD_NUMBER_PAY_FOLIO, &request)
                                              : NULL;
    for (size_t i = 0; folio != NULL && i < folio->entries_count; i++)
        for (size_t k = 0; k < folio->entries[i].after.items_count; k++)
            if (folio->entries[i].after.items[k].has_agreed_price_minor)
                return true;
    return false;
}

/* L2 speaks of one price list. */
static bool has_present_prices (const struct laws_booking *booking)
{
    const struct reservation *shown = booking->shown;
    for (size_t i = 0; i < shown->lines_count; i++) {
        const struct offer *offer = calls_load (booking->world, TABLE_OFFER, &shown->lines[i].offer);
        if (shown->lines[i].agreed || offer->updated_ms >= shown->created_ms)
            return false;
    }
    const struct reservation *stored = calls_load (booking->world, TABLE_RESERVATION, &booking->id);
    for (size_t i = 0; i < stored->parts_count; i++)
        if (had_agreed_price (booking->world, &stored->parts[i].reservation))
            return false;
    return shown->has_lines && !had_agreed_price (booking->world, &booking->id);
}

/* What L3 saves a guest who books the nights between two stays and gives them up again: the later stay's own extras.
 * There the two laws conflict, and L3 wins. */
static int64_t saved_by_gaps (struct calls_world *world, const struct laws_items *items)
{
    uint64_t sum = 0;
    for (const struct reserve_item *item = items->list; item < items->list + items->count; item++) {
        const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
        bool after_gap = false;
        for (const struct reserve_item *other = items->list; other < items->list + items->count; other++)
            after_gap = after_gap || other->first + other->count < item->first;
        for (size_t i = 0; after_gap && i < offer->extras_count; i++)
            sum += offer->extras[i].per == EXTRA_BASIS_STAY ? offer->extras[i].price_minor * item->quantity : 0;
    }
    return (int64_t) sum;
}

/* What is owed after these moves. */
static int64_t owed_after (
    const struct laws_booking *booking, const struct laws_items *path, size_t count, bool cancels)
{
    struct calls_savepoint saved = calls_save (booking->world);
    size_t done = 0;
    while (done < count && laws_move (booking, booking->guest, path[done]))
        done++;
    int64_t owed = done == count && (!cancels || laws_cancel (booking, booking->guest)) ? laws_owed (booking) : REFUSED;
    calls_roll_back (booking->world, saved);
    return owed;
}

static int64_t owed_if_booked_anew (const struct laws_booking *booking, struct laws_items items)
{
    struct calls_world *world = booking->world;
    struct calls_savepoint saved = calls_save (world);
    struct reserve_create_request request = {.reservation = calls_new_id (world, id_hash (&items.list[0].offer)),
        .mode = RESERVE_MODE_BOOK,
        .items = items.list,
        .items_count = items.count};
    const struct reserve_reply *made = laws_cancel (booking, booking->guest)
                                           ? laws_call (world, booking->guest, METHOD_NUMBER_RESERVE_CREATE, &request)
                                           : NULL;
    int64_t owed = made != NULL ? laws_owed (booking) + (int64_t) made->total_minor : REFUSED;
    calls_roll_back (world, saved);
    return owed;
}

/* One call joins tables of several offers for one party only, so two calls can seat what one cannot. */
static bool joins_tables_twice (struct calls_world *world, const struct laws_items *items)
{
    uint64_t parties = 0;
    for (const struct reserve_item *item = items->list; item < items->list + items->count; item++) {
        const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
        parties +=
            offer->kind == OFFER_KIND_TABLE && item->people > offer->people * item->quantity ? item->quantity : 0;
    }
    return parties > 1;
}

void laws_try_detour (const struct laws_booking *booking)
{
    struct calls_world *world = booking->world;
    struct laws_items path[3];
    size_t count = 2 + calls_below (world, 2);
    bool cancels = calls_chance (world, 30);
    for (size_t i = 0; i < count; i++)
        path[i] = laws_items_vary (world, i > 0 && calls_chance (world, 60) ? path[i - 1] : booking->items);
    int64_t detour = has_present_prices (booking) ? owed_after (booking, path, count, cancels) : REFUSED;
    if (detour == REFUSED)
        return;
    detour += cancels ? 0 : saved_by_gaps (world, &path[count - 1]);
    int64_t least = owed_after (booking, &path[count - 1], cancels ? 0 : 1, cancels);
    if (!cancels && detour < least - LAWS_ROUNDING) {
        int64_t anew = owed_if_booked_anew (booking, path[count - 1]);
        least = anew < least ? anew : least;
    }
    if (least == REFUSED && joins_tables_twice (world, &path[count - 1]))
        return;
    laws_expect (LAW_2, cancels ? "cancelling after a detour" : "the bill after a detour", least - LAWS_ROUNDING,
        detour, INT64_MAX);
}

void laws_try_reduction (const struct laws_booking *booking)
{
    struct laws_items items = laws_items_vary (booking->world, booking->items);
    if (calls_chance (booking->world, 50) || !laws_move (booking, booking->guest, items))
        items = booking->items;
    for (int round = 0; round < 2; round++) {
        int64_t before = laws_owed (booking);
        items = laws_items_reduce (booking->world, items);
        if (!laws_move (booking, booking->guest, items))
            return;
        laws_expect (LAW_3, "the bill after giving something up", 0, laws_owed (booking), before + LAWS_ROUNDING);
    }
}

void laws_try_extra (const struct laws_booking *booking)
{
    struct laws_items more = booking->items;
    if (laws_items_add_extra (booking->world, &more.list[calls_below (booking->world, more.count)]) &&
        laws_move (booking, booking->guest, more) && laws_move (booking, booking->guest, booking->items))
        laws_expect (LAW_3, "the bill after adding and removing an extra", booking->owed_minor - LAWS_ROUNDING,
            laws_owed (booking), booking->owed_minor + LAWS_ROUNDING);
}

/* The price of the offer's rooms on all nights but that one. */
static int64_t price_except (const struct reservation *shown, const struct id *offer, uint64_t night)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < shown->lines_count; i++) {
        const struct reserve_line *line = &shown->lines[i];
        if (id_equal (&line->offer, offer) && (line->kind == RESERVE_LINE_KIND_ITEM || line->included))
            sum += line->unit_price_minor * line->quantity * (line->count - (night - line->first < line->count));
    }
    return (int64_t) sum;
}

void laws_try_new_prices (const struct laws_booking *booking)
{
    struct calls_world *world = booking->world;
    struct laws_items longer = booking->items;
    struct reserve_item *item = &longer.list[calls_below (world, longer.count)];
    struct patch_offer_request patch = {
        .offer = item->offer, .has_price_minor = true, .price_minor = 5000 + calls_below (world, 30000)};
    uint64_t night = item->first + item->count++;
    if (item->count > 366 || laws_call (world, booking->desk, METHOD_NUMBER_CATALOG_PATCH_OFFER, &patch) == NULL ||
        !laws_move (booking, calls_chance (world, 50) ? booking->guest : booking->desk, longer))
        return;
    const struct reservation *moved = laws_get (world, &booking->id);
    if (moved->has_lines && booking->shown->has_lines)
        laws_expect_equal (LAW_7, "the price of the kept nights", price_except (moved, &item->offer, night),
            price_except (booking->shown, &item->offer, night));
}
