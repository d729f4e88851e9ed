#include "node/services/booking/reserve/reserve_early.h"

#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/units/load.h"

/* The first stay at a provider's tables, and how far it moves. A later meal of the same reservation keeps its time. */
struct shift {
    struct id provider;
    uint64_t begin_s, end_s;
    uint64_t by_s;
    bool forward;
};

static bool load_table (
    struct service_call *call, const struct shift *shift, const struct id *offer, struct offer_head *head)
{
    return offer_head_load (call, offer, head) && seating_is_table (head) &&
           id_equal (&head->provider, &shift->provider);
}

/* Sets begin_s and end_s. False if the provider has no table in the reservation. */
static bool find_stay (struct service_call *call, const struct reservation *booked, struct shift *shift)
{
    struct offer_head head;
    shift->begin_s = UINT64_MAX;
    for (size_t i = 0; i < booked->items_count; i++)
        if (load_table (call, shift, &booked->items[i].offer, &head) &&
            calendar_start_s (&head, booked->items[i].first) < shift->begin_s)
            shift->begin_s = calendar_start_s (&head, booked->items[i].first);
    if (shift->begin_s == UINT64_MAX)
        return false;
    shift->end_s = shift->begin_s;
    for (size_t round = 0; round < booked->items_count; round++)
        for (size_t i = 0; i < booked->items_count; i++) {
            const struct reserve_item *item = &booked->items[i];
            if (!load_table (call, shift, &item->offer, &head) ||
                calendar_start_s (&head, item->first) >= shift->end_s + SEATING_BREAK_MINUTES * UINT64_C (60))
                continue;
            uint64_t end_s = calendar_start_s (&head, item->first + reserve_item_count (item));
            shift->end_s = end_s > shift->end_s ? end_s : shift->end_s;
        }
    return true;
}

/* Moves *bucket by whole slots of its offer, if it is within the stay. */
static void shift_bucket (
    struct service_call *call, const struct shift *shift, const struct id *offer, uint64_t *bucket)
{
    struct offer_head head;
    if (!load_table (call, shift, offer, &head) || calendar_start_s (&head, *bucket) < shift->begin_s ||
        calendar_start_s (&head, *bucket) >= shift->end_s)
        return;
    uint64_t slot_s = calendar_bucket_s (&head), slots = (shift->by_s + slot_s - 1) / slot_s;
    *bucket = shift->forward ? *bucket + slots : *bucket - slots;
}

static struct reservation shifted (
    struct service_call *call, const struct reservation *booked, const struct shift *shift)
{
    struct reservation after = *booked;
    after.items = service_clone (call, booked->items, booked->items_count, 0, sizeof *booked->items);
    after.rates = service_clone (call, booked->rates, booked->rates_count, 0, sizeof *booked->rates);
    after.lines = service_clone (call, booked->lines, booked->lines_count, 0, sizeof *booked->lines);
    for (size_t i = 0; i < booked->items_count; i++)
        shift_bucket (call, shift, &after.items[i].offer, &after.items[i].first);
    for (size_t i = 0; i < booked->rates_count; i++)
        shift_bucket (call, shift, &after.rates[i].offer, &after.rates[i].first);
    for (size_t i = 0; i < booked->lines_count; i++)
        if (after.lines[i].kind != RESERVE_LINE_KIND_CHARGE)
            shift_bucket (call, shift, &after.lines[i].offer, &after.lines[i].first);
    return after;
}

static void refuse_taken (struct service_call *call, const struct shift *shift, const struct counter_shortage *shortage)
{
    if (load_in_doubt (call, shortage))
        return;
    struct refusal refusal = {
        .has_offer = true, .offer = shortage->offer, .has_bucket = true, .bucket = shortage->bucket};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "SOLD_OUT",
        shift->forward ? "the party was seated early, and no table is free at its booked time any more; move the "
                         "booking to a free time, then undo the check-in"
                       : "the party is early, and no table of its offer is free from now on; wait for one, or move "
                         "the booking to another offer",
        &refusal);
}

/* `expected` are stages in which the party has not arrived, so that it may be given other tables than it had. */
static bool move_stay (
    struct service_call *call, struct reservation *booked, const struct shift *shift, uint64_t *expected)
{
    struct offer_head head;
    struct counter_shortage shortage;
    struct units_problem problem;
    for (size_t i = 0; i < booked->items_count; i++)
        (void) hold_open_offer (call, &booked->items[i].offer, &head);
    struct reservation after = shifted (call, booked, shift), waiting = after;
    if (expected != NULL)
        reserve_stages_put (&waiting, expected);
    struct counter_plan *plan = counter_plan_new (call, &booked->customer);
    reserve_units_plan (call, plan, &waiting);
    if (!reserve_plan_items (call, plan, booked, -1) || !reserve_plan_items (call, plan, &after, 1))
        return false;
    if (load_plan_stock (plan, &shortage) != COUNTER_FITS) {
        refuse_taken (call, shift, &shortage);
        return false;
    }
    if (!reserve_units_fit (call, &waiting, &problem)) {
        shortage = (struct counter_shortage){
            .verdict = COUNTER_SOLD_OUT, .offer = problem.offer, .bucket = (uint32_t) problem.bucket};
        if (problem.verdict == UNITS_NONE_FREE)
            refuse_taken (call, shift, &shortage);
        else
            units_refuse (call, &problem);
        return false;
    }
    reserve_units_arrange (call, &waiting);
    *booked = after;
    return true;
}

/* Finds the start of the present slot of the stay's first table. False unless the items that arrive are tables of one
 * provider, none of which has begun. A hotel guest who checks in does not go to dinner yet. */
static bool arrives_early (struct service_call *call, const struct reservation *booked, const uint64_t *stages,
    struct shift *shift, uint64_t *present_s)
{
    uint64_t earliest_s = UINT64_MAX;
    for (size_t i = 0; i < booked->items_count; i++) {
        struct offer_head head;
        if (stages[i] == reserve_item_stage (booked, i))
            continue;
        if (reserve_item_stage (booked, i) != RESERVE_STAGE_CONFIRMED ||
            !offer_head_load (call, &booked->items[i].offer, &head) || !seating_is_table (&head) ||
            (earliest_s != UINT64_MAX && !id_equal (&head.provider, &shift->provider)))
            return false;
        uint64_t now = calendar_bucket (call, &head, call->time_ms);
        if (booked->items[i].first <= now)
            return false;
        if (calendar_start_s (&head, booked->items[i].first) < earliest_s) {
            earliest_s = calendar_start_s (&head, booked->items[i].first);
            *present_s = calendar_start_s (&head, now);
        }
        shift->provider = head.provider;
    }
    return find_stay (call, booked, shift) && shift->begin_s == earliest_s;
}

bool reserve_early_seat (struct service_call *call, struct reservation *booked, const uint64_t *stages)
{
    struct shift shift = {.forward = false};
    uint64_t present_s = 0;
    if (!arrives_early (call, booked, stages, &shift, &present_s))
        return !call->damaged;
    shift.by_s = shift.begin_s - present_s;
    if (!move_stay (call, booked, &shift, NULL))
        return false;
    booked->has_seated_early = true;
    booked->seated_early = (struct early_seating){.provider = shift.provider, .early_s = shift.by_s};
    return true;
}

bool reserve_early_undo (struct service_call *call, struct reservation *booked, uint64_t *stages)
{
    struct shift shift = {
        .provider = booked->seated_early.provider, .by_s = booked->seated_early.early_s, .forward = true};
    struct offer_head head;
    bool undone = false;
    for (size_t i = 0; booked->has_seated_early && i < booked->items_count; i++)
        undone = undone ||
                 (stages[i] == RESERVE_STAGE_CONFIRMED && reserve_item_stage (booked, i) == RESERVE_STAGE_CHECKED_IN &&
                     load_table (call, &shift, &booked->items[i].offer, &head));
    if (!undone || !find_stay (call, booked, &shift))
        return !call->damaged;
    if (!move_stay (call, booked, &shift, stages))
        return false;
    booked->has_seated_early = false;
    return true;
}
