/* The guests of an offer that takes rooms, such as a whole house, occupy them until they check out, and leave them dirty. */
#include "node/services/base/amount.h"
#include "node/services/base/item.h"
#include "node/services/base/rows.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/resource.h"

static bool is_checked_in (const struct reservation *booked, size_t i)
{
    return (booked->has_stages ? booked->stages[i] : booked->stage) == RESERVE_STAGE_CHECKED_IN;
}

static void load (struct service_call *call, const struct id *id, struct reservation *booked)
{
    struct key key = key_entity (TABLE_RESERVATION, id);
    if (!service_load (call, &key, &reservation_type, booked))
        *booked = (struct reservation){0};
}

/* Guests whose stay has gone on in other rooms of the provider have left this offer's. */
static bool is_in (
    struct service_call *call, const struct reservation *booked, const struct offer_head *house, uint64_t now)
{
    uint64_t end = 0, other_end = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        const struct offer_head head = offer_head_of (call, &booked->items[i].offer);
        uint64_t *latest = taken_from (&head, &house->offer) ? &end : &other_end;
        if (is_checked_in (booked, i) && offer_is_overnight (&head) && id_equal (&head.provider, &house->provider) &&
            (booked->items[i].first <= now || booked->items_count == 1)) /* see units_has_early_guest */
            *latest = amount_max (*latest, reserve_item_end (&booked->items[i]));
    }
    return end > now || (end > 0 && other_end <= end);
}

size_t resource_guests_list (struct service_call *call, const struct resource_side *side, uint64_t now,
    const struct id *besides, struct id *guests, size_t most)
{
    const struct key first = resource_rows_of (side);
    struct key at = first;
    key_u32 (&at, (uint32_t) now + COUNTER_RUN_BUCKETS_MAX);
    size_t count = 0;
    for (size_t seen = 0, mark = call->arena->used;
         count < most && seen < RESOURCE_GUESTS_MAX && rows_previous (call->state, &first, &at);) {
        const struct id id = rows_last_id (&at);
        struct reservation booked;
        if (bytes_get_u32 (at.b + first.len + 4) > now + 1 || id_equal (&id, besides))
            continue;
        load (call, &id, &booked);
        if (is_in (call, &booked, &side->head, now))
            guests[count++] = id;
        seen++;
        call->arena->used = mark;
    }
    return count;
}

static bool house_has_guest (
    struct service_call *call, const struct resource_side *side, uint64_t now, const struct id *besides)
{
    return resource_guests_list (call, side, now, besides, &(struct id){0}, 1) > 0;
}

static bool room_has_guest (
    struct service_call *call, const struct id *offer, uint32_t unit, uint64_t now, const struct id *besides)
{
    const struct units_last_guest last = units_last_guest (call, offer, unit, now);
    struct units_occupant tonight;
    return units_has_early_guest (call, offer, unit, now, besides) ||
           (last.is_due && !last.goes_on && !id_equal (&last.stay.reservation, besides)) ||
           (units_occupant_next (call, offer, unit, now, &tonight) && tonight.begin <= now &&
               (tonight.flags & UNITS_FLAG_ARRIVED) != 0 && !id_equal (&tonight.reservation, besides));
}

const struct resource_rival *resource_guests_find (
    const struct resources *self, uint32_t unit, uint64_t now, const struct id *besides)
{
    if (self == NULL || PLANTED (THING_HOUSE_OCCUPIES_NO_ROOM))
        return NULL;
    for (const struct resource_rival *rival = self->rivals; rival != NULL; rival = rival->next) {
        const struct offer_head *head = &rival->side->head;
        if (rival->own_unit == unit && offer_is_overnight (head) &&
            (rival->unit == RESOURCE_WHOLE ? house_has_guest (self->call, rival->side, now, besides)
                                           : room_has_guest (self->call, &head->offer, rival->unit, now, besides)))
            return rival;
    }
    return NULL;
}

/* With the rooms that the offer has given up since this sale. */
static const struct resources *open_as_sold (
    struct service_call *call, const struct offer_head *head, const struct id *reservation, struct range nights)
{
    struct resource_users users;
    resource_users_load (call, &head->provider, &users);
    struct resource_use use = resource_use_of (&users, &head->offer);
    const size_t present = use.resources_count;
    for (size_t i = 0; i < users.former_count; i++) {
        const struct former_use *former = &users.former[i];
        bool is_kept = false;
        for (struct resource_kept row = {0};
             !is_kept && id_equal (&former->offer, &head->offer) && resource_kept_next (call, former, nights, &row);)
            is_kept = id_equal (&row.reservation, reservation);
        if (!is_kept)
            continue;
        use.resources =
            service_clone (call, use.resources, use.resources_count, former->resources_count, sizeof *use.resources);
        for (size_t k = 0; k < former->resources_count; k++)
            if (!resource_use_names (&use, former->resources[k]))
                use.resources[use.resources_count++] = former->resources[k];
    }
    return resources_open (call, head, use.resources_count > present ? &use : NULL);
}

void resource_guests_check (
    struct service_call *call, const struct id *id, const struct units_item *item, struct units_problem *problem)
{
    if (!item->arrived || item->left)
        return;
    const struct offer_head house = offer_head_of (call, &item->offer), *head = &house;
    const struct resources *self =
        offer_is_overnight (head) ? open_as_sold (call, head, id, (struct range){item->begin, item->end}) : NULL;
    struct reservation stored;
    if (self == NULL)
        return;
    uint64_t now = calendar_bucket (call, head, call->time_ms);
    load (call, id, &stored);
    for (size_t i = 0; i < stored.items_count; i++)
        if (is_checked_in (&stored, i) && id_equal (&stored.items[i].offer, &item->offer))
            return;
    if (item->begin > now || item->end < now)
        return;
    const struct resource_rival *rival = resource_guests_find (self, RESOURCE_WHOLE, now, id);
    if (rival != NULL || (head->capacity == 1 && head->overbooking == 0 && house_has_guest (call, &self->own, now, id)))
        *problem = (struct units_problem){.verdict = UNITS_OCCUPIED,
            .offer = rival != NULL ? rival->side->head.offer : head->offer,
            .bucket = item->begin,
            .unit = rival != NULL ? rival->unit : RESOURCE_WHOLE};
}

static void leave (struct service_call *call, const struct units_demand *demand, const struct reserve_item *item)
{
    const struct offer_head head = offer_head_of (call, &item->offer);
    const struct resources *self =
        open_as_sold (call, &head, &demand->reservation, (struct range){item->first, reserve_item_end (item)});
    if (self == NULL || item->first > calendar_bucket (call, &head, call->time_ms))
        return;
    for (size_t i = 0; i < demand->count; i++)
        if (taken_from (&head, &demand->items[i].offer) && !demand->items[i].left &&
            demand->items[i].begin < reserve_item_end (item))
            return;
    for (const struct resource_rival *rival = self->rivals; rival != NULL; rival = rival->next) {
        struct unit unit;
        if (rival->unit >= UNITS_MAX || rival->side->head.kind != OFFER_KIND_ROOM ||
            !units_load (call, &rival->side->head.offer, rival->unit, &unit))
            continue;
        unit.has_dirty = unit.dirty = true;
        units_store (call, rival->unit, &unit);
    }
}

void resource_guests_leave (struct service_call *call, const struct units_demand *demand)
{
    struct key key = key_entity (TABLE_RESOURCE_BOOKING, &demand->reservation);
    size_t mark = call->arena->used;
    struct reservation stored;
    if (!service_exists (call, &key))
        return;
    load (call, &demand->reservation, &stored);
    for (size_t i = 0, loaded = call->arena->used; i < stored.items_count; i++, call->arena->used = loaded)
        if (is_checked_in (&stored, i))
            leave (call, demand, &stored.items[i]);
    call->arena->used = mark;
}
