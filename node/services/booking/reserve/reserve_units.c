#include "node/services/booking/reserve/reserve_units.h"

#include "node/services/base/rights.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/units/units_join.h"
#include "schemas/generated/txn.h"

static bool has_units (struct service_call *call, const struct reserve_item *item)
{
    struct offer_head head;
    return offer_head_load (call, &item->offer, &head) && (taken_host (call, &head).features & OFFER_HAS_UNITS) != 0;
}

bool reserve_units_concern (struct service_call *call, const struct reservation *reservation)
{
    for (size_t i = 0; i < reservation->items_count; i++)
        if (has_units (call, &reservation->items[i]))
            return true;
    return false;
}

/* Lists the items whose offers have units or a `use`. */
static size_t list_items (struct service_call *call, const struct reservation *reservation, struct units_item *out)
{
    size_t count = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        struct offer_head head;
        if (!offer_head_load (call, &item->offer, &head))
            continue;
        head = taken_host (call, &head);
        if ((head.features & (OFFER_HAS_UNITS | OFFER_HAS_USE)) == 0)
            continue;
        enum reserve_stage stage = reserve_item_stage (reservation, i);
        out[count++] = (struct units_item){.offer = head.offer,
            .number = reserve_item_number (reservation->items, i),
            .begin = item->first,
            .end = item->first + reserve_item_count (item),
            .taken = reserve_item_taken (reservation, item),
            .quantity = reserve_item_quantity (item),
            .people = item->has_people ? (uint32_t) item->people : 0,
            .arrived = stage == RESERVE_STAGE_CHECKED_IN || stage == RESERVE_STAGE_COMPLETED,
            .left = stage == RESERVE_STAGE_COMPLETED,
            .has_use = (head.features & OFFER_HAS_USE) != 0};
    }
    return count;
}

static bool names_items (struct service_call *call)
{
    if (call->method == NULL || call->method->request != &reserve_move_request_type)
        return call->method != NULL && call->method->request == &reserve_attend_request_type;
    const struct reserve_move_request *request = call->request;
    for (size_t i = 0; i < request->items_count; i++)
        if (request->items[i].has_number && pricing_is_desk (call, &request->items[i].offer))
            return true;
    return false;
}

bool reserve_units_may_choose (struct service_call *call, const struct offer_head *head)
{
    return head->kind != OFFER_KIND_TABLE &&
           (head->kind != OFFER_KIND_ROOM || rights_may (call, &head->provider, RIGHT_BOOKINGS));
}

struct bytes reserve_units_chosen_name (const struct service_call *call, const struct id *reservation)
{
    const struct codec_type *type = call->method != NULL ? call->method->request : NULL;
    const struct reserve_create_request *create = call->request;
    const struct reserve_move_request *move = call->request;
    if (type == &reserve_create_request_type && create->has_unit && id_equal (&create->reservation, reservation))
        return create->unit;
    return type == &reserve_move_request_type && move->has_unit && id_equal (&move->reservation, reservation)
               ? move->unit
               : (struct bytes){0};
}

/* Empty unless the caller has chosen a unit that the reservation can have. */
static struct units_set choice_of (struct service_call *call, const struct reservation *reservation)
{
    struct bytes name = reserve_units_chosen_name (call, &reservation->reservation);
    struct id offer;
    uint32_t number;
    if (name.len == 0 || reservation->items_count != 1 || reserve_item_quantity (reservation->items) != 1 ||
        (reservation->stage > RESERVE_STAGE_CONFIRMED && reservation->stage != RESERVE_STAGE_REQUESTED))
        return (struct units_set){0};
    struct offer_head head = offer_head_of (call, &reservation->items->offer);
    head = taken_host (call, &head);
    return reserve_units_may_choose (call, &head) && units_locate (call, &head.provider, name, &offer, &number) &&
                   id_equal (&offer, &head.offer)
               ? units_set_of (number)
               : (struct units_set){0};
}

bool reserve_units_check_choice (struct service_call *call, const struct reservation *reservation)
{
    if (!reservation->has_parts && choice_of (call, reservation).count > 0)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_UNIT",
        "a unit of the booked offer can be chosen for a single stay that is not waiting or checked in, but no table, "
        "and a room only by the desk; check its name, or leave it out",
        "unit");
    return false;
}

static void make_demand (struct service_call *call, const struct reservation *reservation, struct units_demand *demand)
{
    demand->reservation = reservation->reservation;
    demand->is_new = reservation->version == 0;
    demand->is_direct = reservation->version <= 1 && reservation->state == RESERVE_STATE_CONFIRMED &&
                        !reservation->has_whole &&
                        (call->method == NULL || call->method->number != METHOD_NUMBER_RESERVE_MOVE);
    demand->is_part = reservation->has_whole;
    demand->is_chosen = names_items (call);
    demand->is_prepared = demand->is_adopted = demand->is_counted = false;
    demand->prepared_count = 0;
    demand->choice = choice_of (call, reservation);
    demand->count = list_items (call, reservation, demand->items);
}

static void add_prepared (struct service_call *call, const struct reservation *prepared, struct units_demand *demand)
{
    demand->is_prepared = true;
    demand->prepared_count = list_items (call, prepared, demand->prepared);
}

/* ---- checking */

static bool lapsed_uses_fit (
    struct service_call *call, const struct reservation *reservation, struct units_problem *problem)
{
    if (reservation->version <= 1)
        return true;
    struct reservation wanted = *reservation;
    struct counter_runs runs = {0};
    wanted.state = RESERVE_STATE_CONFIRMED;
    reserve_add_runs (call, &runs, &wanted);
    return resource_kept_may_return (call, &wanted.reservation, runs, problem);
}

bool reserve_units_fit (struct service_call *call, const struct reservation *reservation, struct units_problem *problem)
{
    struct units_demand demand;
    make_demand (call, reservation, &demand);
    *problem = (struct units_problem){.verdict = UNITS_FITS};
    return lapsed_uses_fit (call, reservation, problem) &&
           (demand.count == 0 ||
               (resource_items_check (call, &demand, problem) && units_check (call, &demand, problem)));
}

bool reserve_units_check (struct service_call *call, const struct reservation *reservation)
{
    struct units_problem problem;
    if (reserve_units_fit (call, reservation, &problem))
        return true;
    units_refuse (call, &problem);
    return false;
}

bool reserve_units_check_in (struct service_call *call, const struct reservation *reservation)
{
    struct units_problem problem;
    if (!reserve_units_fit (call, reservation, &problem) &&
        (problem.verdict == UNITS_OCCUPIED || problem.verdict == UNITS_REOCCUPIED))
        units_refuse (call, &problem);
    return !call->answered && !call->damaged;
}

bool reserve_units_check_prepared (
    struct service_call *call, const struct reservation *present, const struct reservation *prepared)
{
    struct units_demand demand;
    struct units_problem problem;
    make_demand (call, present, &demand);
    add_prepared (call, prepared, &demand);
    demand.reservation = prepared->reservation;
    if (lapsed_uses_fit (call, prepared, &problem) &&
        (demand.prepared_count == 0 ||
            (resource_items_check (call, &demand, &problem) && units_check (call, &demand, &problem))))
        return true;
    units_refuse (call, &problem);
    return false;
}

void reserve_units_plan (struct service_call *call, struct counter_plan *plan, const struct reservation *reservation)
{
    struct units_demand demand;
    struct key key = key_entity (TABLE_UNIT_BOOKING, &reservation->reservation);
    if (!service_exists (call, &key))
        return;
    make_demand (call, reservation, &demand);
    units_plan_upgrades (call, plan, &demand);
}

/* ---- following */

/* Whether the last item that had a unit may just have left the reservation. Other changes need no look at its stays. */
static bool may_have_lost_items (const struct service_call *call, const struct reservation *reservation)
{
    uint32_t method = call->method != NULL ? call->method->number : 0;
    return reservation->has_whole || reservation->has_withdrawn || method == METHOD_NUMBER_RESERVE_MOVE ||
           method == METHOD_NUMBER_CATALOG_DELETE_PROVIDER ||
           (method == METHOD_NUMBER_RESERVE_CONFIRM &&
               ((const struct reserve_confirm_request *) call->request)->has_items) ||
           call->index == 0; /* the recount */
}

bool reserve_units_demand (
    struct service_call *call, const struct reservation *reservation, struct units_demand *demand)
{
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_PREPARED, &reservation->reservation);
    struct txn_prepared prepared;
    make_demand (call, reservation, demand);
    demand->is_new = false;
    demand->is_counted = true;
    if (reservation->has_whole && service_load (call, &key, &txn_prepared_type, &prepared))
        add_prepared (call, &prepared.part, demand);
    call->arena->used = mark;
    bool concerns = demand->count + demand->prepared_count > 0;
    if (!reserve_takes_inventory (reservation))
        demand->count = 0;
    key = key_entity (TABLE_UNIT_BOOKING, &reservation->reservation);
    struct key uses = key_entity (TABLE_RESOURCE_BOOKING, &reservation->reservation);
    return concerns ||
           (may_have_lost_items (call, reservation) && (service_exists (call, &key) || service_exists (call, &uses)));
}

static void keep_locked (struct service_call *call, const struct id *reservation)
{
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_UNIT_CANCELLED, reservation);
    struct unit_booking booking;
    bool is_locked = false;
    units_booking_load (call, reservation, &booking);
    for (size_t i = 0; i < booking.stays_count; i++)
        is_locked = is_locked || booking.stays[i].locked;
    if (is_locked)
        service_store (call, &key, &unit_booking_type, &booking);
    call->arena->used = mark;
}

void reserve_units_follow (struct service_call *call, struct counter_runs held, const struct reservation *reservation)
{
    struct units_demand demand;
    struct inventory_change change = {.customer = reservation->customer,
        .held = held,
        .reservation = reservation->version > 1 || held.count > 0 ? &reservation->reservation : NULL,
        .may_return = reservation->state == RESERVE_STATE_CANCELLED || reservation->has_freed,
        .demand = reserve_units_demand (call, reservation, &demand) ? &demand : NULL};
    reserve_add_runs (call, &change.wanted, reservation);
    if (change.wanted.count == 0 && (PLANTED (UNITS_NOT_RETURNED) || (reservation->stage == RESERVE_STAGE_DECLINED &&
                                                                         PLANTED (DECLINED_KEEPS_ITS_PLACE))))
        change.held.count = 0;
    if (change.wanted.count > 1 && PLANTED (HALF_A_BASKET))
        change.wanted.count = 1;
    if (change.demand != NULL && reservation->state == RESERVE_STATE_CANCELLED)
        keep_locked (call, &reservation->reservation);
    (void) inventory_move (call, &change);
    if (reservation->state == RESERVE_STATE_EXPIRED && PLANTED (HOLD_EXPIRES_TWICE))
        (void) inventory_move (call, &change);
}

void reserve_units_arrange (struct service_call *call, const struct reservation *reservation)
{
    struct units_demand demand;
    if (reserve_units_demand (call, reservation, &demand))
        (void) inventory_move (call, &(struct inventory_change){.demand = &demand});
}

void reserve_units_adopt (struct service_call *call, const struct reservation *reservation)
{
    struct units_demand demand;
    if (!reserve_units_demand (call, reservation, &demand))
        return;
    demand.is_adopted = true;
    (void) inventory_move (call, &(struct inventory_change){.demand = &demand});
}

void reserve_units_follow_prepared (struct service_call *call, const struct reservation *taken, bool is_dropped)
{
    size_t mark = call->arena->used;
    struct reservation present;
    struct units_demand demand;
    if (!reserve_load (call, &taken->reservation, &present))
        present = (struct reservation){.reservation = taken->reservation, .has_whole = true};
    struct inventory_change change = {
        .customer = taken->customer, .demand = reserve_units_demand (call, &present, &demand) ? &demand : NULL};
    reserve_add_runs (call, is_dropped ? &change.held : &change.wanted, taken);
    (void) inventory_move (call, &change);
    call->arena->used = mark;
}

static bool may_await_adoption (struct service_call *call, const struct units_demand *demand)
{
    struct offer_head head;
    for (size_t i = 0; i < demand->count; i++)
        if (offer_head_load (call, &demand->items[i].offer, &head) && units_are_adopting (call, &head.provider))
            return true;
    return false;
}

void reserve_units_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount)
{
    struct units_demand demand;
    const struct key stays = key_entity (TABLE_UNIT_BOOKING, &reservation->reservation);
    for (size_t i = 0; i < reservation->items_count && call->rules >= RULES_5; i++) {
        const struct offer_head head = offer_head_of (call, &reservation->items[i].offer);
        if (!id_is_zero (&head.quota) &&
            (reservation->items_count > 1 || (head.features & OFFER_HAS_UNITS) != 0 ||
                !service_exists (call, &stays)) &&
            (offer_head_of (call, &head.quota).features & OFFER_HAS_UNITS) != 0)
            return; /* before cluster version 5, it got no unit of its quota */
    }
    if (reserve_units_demand (call, reservation, &demand) && !units_are_current (call, &demand) &&
        !may_await_adoption (call, &demand))
        recount_drift (recount, "the stays of a reservation differ from its items", &reservation->reservation);
    if (!resource_items_are_current (call, &demand))
        recount_drift (recount, "the resources of a reservation differ from its items", &reservation->reservation);
}

/* ---- showing */

static void add_names (struct service_call *call, const struct unit_place *place, struct unit_assignment *assignment)
{
    for (size_t i = 0; i < place->numbers_count && assignment->units_count < UNITS_SET_MAX; i++) {
        struct unit unit;
        if (!units_load (call, &place->offer, (uint32_t) place->numbers[i], &unit))
            return;
        assignment->units[assignment->units_count++] = unit.name;
        assignment->has_dirty = assignment->dirty = assignment->dirty || unit.dirty;
    }
}

static void describe (struct service_call *call, const struct unit_booking *booking, const struct unit_stay *stay,
    struct unit_assignment *assignment)
{
    const struct unit_place *place = units_place_of (stay);
    assignment->offer = place->offer;
    assignment->has_item = stay->has_item;
    assignment->item = stay->item;
    assignment->first = stay->begin;
    assignment->count = stay->end > stay->begin ? stay->end - stay->begin : 1;
    assignment->has_locked = assignment->locked = stay->locked;
    assignment->has_sold_offer = !id_equal (&place->offer, &stay->offer);
    assignment->sold_offer = stay->offer;
    assignment->units =
        service_alloc (call, (stay->has_group ? UNITS_SET_MAX : place->numbers_count) * sizeof *assignment->units);
    add_names (call, place, assignment);
    for (size_t i = 0; stay->has_group && i < booking->stays_count; i++)
        if (booking->stays[i].companion && booking->stays[i].group == stay->group)
            add_names (call, booking->stays[i].places, assignment);
    assignment->missing_seats = stay->left ? 0 : units_seats_missing (call, booking, stay);
    assignment->has_missing_seats = assignment->missing_seats > 0;
}

size_t reserve_units_take_locked (
    struct service_call *call, const struct id *reservation, struct unit_assignment **assignments)
{
    struct key key = key_entity (TABLE_UNIT_CANCELLED, reservation);
    struct unit_booking former, present;
    bool has_match[UNIT_BOOKING_STAYS_COUNT_MAX] = {false};
    size_t count = 0;
    if (!service_load (call, &key, &unit_booking_type, &former))
        return 0;
    service_remove (call, &key);
    units_booking_load (call, reservation, &present);
    *assignments = service_zero (call, former.stays_count * sizeof **assignments);
    for (const struct unit_stay *old = former.stays; old < former.stays + former.stays_count; old++)
        for (size_t i = 0; i < present.stays_count && old->locked && !old->companion; i++) {
            const struct unit_stay *stay = &present.stays[i];
            if (has_match[i] || stay->companion || (old->has_item && stay->item != old->item) ||
                stay->begin != old->begin || !id_equal (&stay->offer, &old->offer))
                continue;
            has_match[i] = true;
            (*assignments)[count].stay = i + 1;
            describe (call, &former, old, &(*assignments)[count++]);
            break;
        }
    return count;
}

size_t reserve_units_assignments (
    struct service_call *call, const struct id *reservation, bool is_own, struct unit_assignment **assignments)
{
    struct unit_booking booking;
    size_t count = 0;
    units_booking_load (call, reservation, &booking);
    *assignments = service_zero (call, booking.stays_count * sizeof **assignments);
    /* Only a prepared move has more stays than a reply holds, and its additional ones come last. */
    for (size_t i = 0; i < booking.stays_count && count < UNITS_STAYS_MAX; i++) {
        struct offer_head head;
        if (booking.stays[i].companion || !offer_head_load (call, &booking.stays[i].offer, &head) ||
            !(rights_may (call, &head.provider, RIGHT_BOOKINGS) ||
                (is_own && booking.stays[i].locked && reserve_units_may_choose (call, &head))))
            continue;
        (*assignments)[count].stay = i + 1;
        describe (call, &booking, &booking.stays[i], &(*assignments)[count++]);
    }
    return count;
}

void reserve_units_show (struct service_call *call, struct reservation *reservation)
{
    bool concerns = false, is_by_day = false;
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &reservation->items[i].offer, &head))
            continue;
        concerns = concerns || (taken_host (call, &head).features & OFFER_HAS_UNITS) != 0;
        is_by_day = is_by_day || offer_is_by_day (&head);
    }
    if (is_by_day)
        resource_kept_show (call, reservation);
    if (!concerns)
        return;
    reservation->assignments_count = reserve_units_assignments (call, &reservation->reservation,
        id_equal (&reservation->customer, &call->principal.id), &reservation->assignments);
    reservation->has_assignments = reservation->assignments_count > 0;
}
