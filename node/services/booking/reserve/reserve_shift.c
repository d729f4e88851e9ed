#include "node/services/booking/reserve/reserve_shift.h"

#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/units_board.h"

struct shift {
    struct service_call *call;
    const struct id *provider;
    int64_t by_s;
};

/* What to add to a bucket of the offer. */
static uint64_t buckets_of (const struct shift *shift, const struct id *offer)
{
    struct offer_head head = offer_head_of (shift->call, offer);
    uint32_t bucket_s = calendar_bucket_s (&head);
    return zone_on_clock (bucket_s) && id_equal (&head.provider, shift->provider) ? (uint64_t) (shift->by_s / bucket_s)
                                                                                  : 0;
}

static void shift_terms (const struct shift *shift, struct sold_stay *stay)
{
    uint64_t by_ms =
        buckets_of (shift, &stay->offer) != 0 && !stay->policy.has_free_until_ms ? (uint64_t) (shift->by_s * 1000) : 0;
    stay->first += buckets_of (shift, &stay->offer);
    stay->final_ms += stay->has_final_ms && stay->final_ms > shift->call->time_ms ? by_ms : 0;
    for (size_t i = 0; i < stay->levels_count; i++)
        stay->levels[i].from_ms += stay->levels[i].from_ms > 0 ? by_ms : 0;
}

static void shift_record (const struct shift *shift, struct reservation *booked)
{
    for (size_t i = 0; i < booked->items_count; i++)
        booked->items[i].first += buckets_of (shift, &booked->items[i].offer);
    for (size_t i = 0; i < booked->rates_count; i++)
        booked->rates[i].first += buckets_of (shift, &booked->rates[i].offer);
    for (size_t i = 0; i < booked->lines_count; i++)
        if (booked->lines[i].kind != RESERVE_LINE_KIND_CHARGE)
            booked->lines[i].first += buckets_of (shift, &booked->lines[i].offer);
    for (size_t i = 0; i < booked->stays_count; i++)
        shift_terms (shift, &booked->stays[i]);
    for (size_t i = 0; i < booked->commitments_count; i++) {
        booked->commitments[i].first += buckets_of (shift, &booked->commitments[i].offer);
        booked->commitments[i].end += buckets_of (shift, &booked->commitments[i].offer);
    }
}

/* False after refusing. */
static bool shift_stock (const struct shift *shift, const struct reservation *before, const struct reservation *after)
{
    struct service_call *call = shift->call;
    struct counter_plan *plan = counter_plan_new (call, &before->customer);
    struct counter_shortage shortage;
    struct unit_booking stays;
    if (!reserve_plan_items (call, plan, before, -1) || !reserve_plan_items (call, plan, after, 1))
        return false;
    units_booking_load (call, &before->reservation, &stays);
    struct units_change *change = units_change_new (call);
    change->demand =
        service_clone (call, &(struct units_demand){.reservation = before->reservation}, 1, 0, sizeof *change->demand);
    struct unit_booking *moved = &units_change_edit (change, &before->reservation, &stays)->after;
    for (size_t i = 0; i < moved->stays_count; i++) {
        moved->stays[i].begin += buckets_of (shift, &moved->stays[i].offer);
        moved->stays[i].end += buckets_of (shift, &moved->stays[i].offer);
    }
    units_change_plan_upgrades (change, plan);
    if (load_plan_stock (plan, &shortage) != COUNTER_FITS)
        load_refuse (call, &shortage, NULL);
    else if (!units_change_solve (change))
        units_refuse (call, &change->problem);
    if (call->answered)
        return false;
    (void) inventory_move (call, &(struct inventory_change){.arrangement = change});
    return true;
}

void reserve_shift (struct service_call *draft, const struct id *reservation, const struct id *provider, int64_t by_s)
{
    const struct shift shift = {draft, provider, by_s};
    size_t mark = draft->arena->used;
    struct reservation before, after;
    if (!reserve_load (draft, reservation, &before) || !reserve_load (draft, reservation, &after))
        return;
    shift_record (&shift, &after);
    if (before.stage == RESERVE_STAGE_WAITING) {
        hold_remove (draft, &before);
        hold_add (draft, &after);
    } else if (!shift_stock (&shift, &before, &after)) {
        return;
    }
    reserve_store_update (draft, &after);
    draft->arena->used = mark;
}
