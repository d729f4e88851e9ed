#include "node/services/inventory/gate/inventory.h"

#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/units/units_board.h"

static bool are_same (struct counter_runs a, struct counter_runs b)
{
    bool same = a.count == b.count;
    for (size_t i = 0; same && i < a.count; i++)
        same = id_equal (&a.list[i].offer, &b.list[i].offer) && a.list[i].kind == b.list[i].kind &&
               a.list[i].first == b.list[i].first && a.list[i].count == b.list[i].count &&
               a.list[i].quantity == b.list[i].quantity;
    return same;
}

struct counter_plan *inventory_plan (struct service_call *call, const struct inventory_change *change)
{
    struct counter_plan *plan = counter_plan_new (call, &change->customer);
    counter_plan_runs (plan, change->held, -1);
    counter_plan_runs (plan, change->wanted, 1);
    return plan;
}

static void move_blocks (struct service_call *call, struct counter_runs runs, int sign)
{
    for (size_t i = 0; i < runs.count; i++) {
        const struct counter_run *run = &runs.list[i];
        if (run->kind != COUNTER_RUN_BLOCKED)
            continue;
        const struct offer_head head = offer_head_of (call, &run->offer);
        const struct resources *resources = resources_open (call, &head, NULL);
        counter_add_blocked (call, &run->offer, run->first, run->count, sign * (int) run->quantity);
        counter_publish (call, &head, sign > 0, (uint32_t) run->first, (uint32_t) (run->first + run->count - 1));
        if (resources != NULL)
            resources_tell (resources, (struct range){run->first, run->first + run->count}, sign > 0);
    }
}

/* An upgraded stay counts in another offer than its run says, so only a change without stays can be checked again. */
static void move_counters (struct service_call *call, const struct inventory_change *change)
{
    size_t mark = call->arena->used;
    struct counter_plan *plan = inventory_plan (call, change);
    struct counter_shortage shortage;
    if (change->demand == NULL && counter_plan_stock (plan, &shortage) != COUNTER_FITS)
        service_damage (call);
    else
        counter_plan_commit (plan);
    move_blocks (call, change->held, -1);
    move_blocks (call, change->wanted, 1);
    call->arena->used = mark;
}

static void serve_overbooked (struct service_call *call, const struct id *provider)
{
    for (struct id offer = {{0}}; counter_next_offer (call, provider, TABLE_UNIT_UNASSIGNED, &offer);) {
        const struct offer_head head = offer_head_of (call, &offer);
        units_offer_room (call, &offer, units_past_before (call, &head), UINT64_MAX);
    }
}

/* What a released run frees beyond its own counters, units and rivals. */
static void serve_others (
    struct service_call *call, const struct inventory_change *change, const struct counter_run *run)
{
    const struct offer_head head = offer_head_of (call, &run->offer);
    bool had_kept = change->reservation != NULL &&
                    resource_kept_release (call, change->reservation, run, change->wanted, change->may_return);
    if (had_kept || (head.features & (OFFER_LIMITS_BOOKINGS | OFFER_HAS_LOOSE_QUOTA)) != 0)
        counter_freed_provider (call, &head.provider);
    if (had_kept || (head.features & OFFER_HAS_USE) != 0 || run->kind == COUNTER_RUN_BLOCKED)
        serve_overbooked (call, &head.provider);
}

size_t inventory_move (struct service_call *call, const struct inventory_change *change)
{
    bool runs_change = !are_same (change->held, change->wanted);
    if (runs_change)
        move_counters (call, change);
    if (change->is_recorded) {
        resource_items_follow (call, change->demand, false);
    } else if (change->demand != NULL) {
        /* Resources come first, so that no overbooked stay gets a unit that these items take. */
        resource_guests_leave (call, change->demand);
        resource_items_follow (call, change->demand, !change->demand->is_adopted);
        units_follow (call, change->demand);
    }
    size_t moved = change->arrangement != NULL ? units_change_commit (change->arrangement) : 0;
    for (size_t i = 0; runs_change && i < change->held.count && !call->damaged; i++)
        serve_others (call, change, &change->held.list[i]);
    if (runs_change && change->reservation != NULL)
        resource_kept_return (call, change->reservation, change->wanted);
    const struct resources *former = change->former_rivals;
    if (former != NULL)
        resources_tell (former, (struct range){former->own.head.first, former->own.head.last + UINT64_C (1)}, false);
    if (change->set_up != NULL && !PLANTED (THING_SET_UP_SERVES_NOBODY))
        counter_freed_provider (call, change->set_up);
    if (change->set_up != NULL && call->freed != NULL && call->rules >= RULES_5 && !call->for_portal)
        call->freed->set_up = *change->set_up;
    if (change->set_up != NULL && change->frees_units)
        serve_overbooked (call, change->set_up);
    return moved;
}
