/* The times of a booked event belong to its booking. They go with it to another offer or calendar, and rest while it lacks
 * their day. Only an event that the booking has followed replaces them. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/gate/inventory.h"

#define KEPT_MAX 1200   /* stored times of one calendar that are looked at */
#define RESTING_MAX 400 /* those of them that wait for a reinstatement */

struct placed {
    struct claim times;
    struct id offer;
};

/* Chooses the offer and the kind. Resting times stay where they are. */
static void place (
    struct service_call *call, const struct id *provider, const struct reservation *booked, struct placed *one)
{
    const struct id former = one->offer;
    one->times.kind = CLAIM_FORMER_TIMES;
    for (size_t i = 0; booked->state == RESERVE_STATE_CONFIRMED && i < booked->items_count; i++) {
        const struct reserve_item *item = &booked->items[i];
        const struct offer_head head = offer_head_of (call, &item->offer);
        if (!offer_is_by_day (&head) || !id_equal (&head.provider, provider) ||
            !range_overlaps (
                one->times.nights, (struct range){item->first, item->first + reserve_item_taken (booked, item)}))
            continue;
        if (one->times.kind == CLAIM_FORMER_TIMES || id_equal (&item->offer, &former))
            one->offer = item->offer;
        one->times.kind = CLAIM_TIMES;
    }
}

/* ---- all times of a calendar */

struct times {
    size_t count;
    struct placed *list;
};

static void take_stored (const struct portal *portal, struct times *all)
{
    struct service_call *call = portal->call;
    const size_t mark = call->arena->used;
    size_t resting = 0;
    for (struct id offer = {{0}}; claims_next_offer (call, &portal->head.provider, &portal->calendar.calendar, &offer);
         call->arena->used = mark) {
        const struct offer_head head = offer_head_of (call, &offer);
        const struct claims row = claims_load (call, &head, &portal->calendar.calendar);
        for (const struct claim *claim = row.list; claim < row.list + row.count && all->count < KEPT_MAX; claim++)
            if (claim->kind == CLAIM_TIMES || (claim->kind == CLAIM_FORMER_TIMES && resting++ < RESTING_MAX))
                all->list[all->count++] = (struct placed){*claim, offer};
    }
}

static void take_stay (const struct portal *portal, const struct calendar_stay *stay, struct times *all)
{
    struct calendar_nights lacking[2];
    size_t i = 0;
    while (i < all->count && !id_equal (&all->list[i].times.reservation, &stay->reservation))
        i++;
    meter_add (i / 4);
    if (!stay->has_reservation || stay->unseen || (i < all->count ? stay->gone : !stay->has_ends_s) ||
        (!stay->settled && portal_unbooked (portal, stay, lacking) > 0))
        return;
    all->count += i == all->count;
    all->list[i] = (struct placed){{CLAIM_TIMES, {stay->arrival, stay->departure},
                                       {stay->starts_s, stay->has_ends_s ? stay->ends_s : 0}, stay->reservation},
        portal->head.offer};
}

static void store_row (struct service_call *call, struct offer_head *head, struct claims row, const struct times *all)
{
    const size_t mark = call->arena->used;
    row.list = service_clone (call, row.list, row.count, all->count, sizeof *row.list);
    for (size_t i = 0; i < all->count; i++)
        if (id_equal (&all->list[i].offer, &head->offer) && all->list[i].times.seconds.end > call->time_ms / 1000)
            row.list[row.count++] = all->list[i].times;
    inventory_claim (call, head, &row);
    call->arena->used = mark;
}

static void store_elsewhere (const struct portal *portal, const struct id *offer, const struct times *all)
{
    struct offer_head head = offer_head_of (portal->call, offer);
    if (!id_equal (offer, &portal->head.offer))
        store_row (portal->call, &head, (struct claims){portal->calendar.calendar, CLAIM_ANY_UNIT}, all);
}

void portal_times_store (struct portal *portal, struct claims others)
{
    struct service_call *call = portal->call;
    if (!offer_is_by_day (&portal->head)) {
        inventory_claim (call, &portal->head, &others);
        return;
    }
    struct times all = {0, service_alloc (call, (KEPT_MAX + portal->import.stays_count) * sizeof *all.list)};
    take_stored (portal, &all);
    for (size_t i = 0; i < portal->import.stays_count; i++)
        take_stay (portal, &portal->import.stays[i], &all);
    for (size_t i = 0, mark = call->arena->used; i < all.count; i++, call->arena->used = mark) {
        struct reservation booked;
        if (reserve_load (call, &all.list[i].times.reservation, &booked))
            place (call, &portal->head.provider, &booked, &all.list[i]);
    }
    store_row (call, &portal->head, others, &all);
    for (struct id offer = {{0}}; claims_next_offer (call, &portal->head.provider, &others.calendar, &offer);)
        store_elsewhere (portal, &offer, &all);
    for (size_t i = 0; i < all.count; i++) /* an offer may have no row yet */
        store_elsewhere (portal, &all.list[i].offer, &all);
}

/* ---- one booking */

/* Takes the booking's times, and those that are past, out of a row, and adds these. */
static void replace (struct service_call *call, const struct id *offer, const struct id *calendar,
    const struct id *booking, const struct times *added)
{
    const size_t mark = call->arena->used;
    struct offer_head head = offer_head_of (call, offer);
    struct claims row = claims_load (call, &head, calendar);
    size_t kept = 0;
    for (const struct claim *claim = row.list; claim < row.list + row.count; claim++)
        if ((claim->kind & CLAIMS_OF_BOOKINGS) == 0 ||
            (!id_equal (&claim->reservation, booking) && claim->seconds.end > call->time_ms / 1000))
            row.list[kept++] = *claim;
    row.count = kept;
    store_row (call, &head, row, added);
    call->arena->used = mark;
}

void portal_times_follow (struct service_call *call, const struct id *calendar, const struct reservation *booked)
{
    for (size_t i = 0; i < booked->items_count && call->rules >= RULES_6; i++) {
        const struct id provider = offer_head_of (call, &booked->items[i].offer).provider;
        struct placed one = {claims_of_booking (call, &provider, calendar, &booked->reservation)};
        if (id_is_zero (&one.times.reservation) || !claims_next_offer (call, &provider, calendar, &one.offer))
            continue;
        place (call, &provider, booked, &one);
        replace (call, &one.offer, &booked->calendar, &booked->reservation, &(struct times){1, &one});
        for (struct id offer = {{0}}; claims_next_offer (call, &provider, calendar, &offer);)
            if (!id_equal (&offer, &one.offer) || !id_equal (calendar, &booked->calendar))
                replace (call, &offer, calendar, &booked->reservation, &(struct times){0});
        return;
    }
}
