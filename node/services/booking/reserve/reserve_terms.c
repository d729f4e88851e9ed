#include "node/services/booking/reserve/reserve_terms.h"

#include "node/services/booking/reserve/reserve_deposit.h"

#define ALL_STEPS_MAX (STAY_STEPS_MAX * (1 + RESERVATION_PARTS_COUNT_MAX))

static_assert (RESERVE_QUOTE_REPLY_CANCELLATION_COUNT_MAX > STAY_STEPS_MAX + RESERVATION_PARTS_COUNT_MAX,
    "each step ends a period; all shards together have no more items than one may have, and each has a step for the "
    "past");

/* The fee at that time, and when it changes next. False: the customer cannot cancel then. */
static bool period_at (
    const struct reserve_late *steps, size_t count, uint64_t time_ms, struct reserve_cancel_period *period)
{
    *period = (struct reserve_cancel_period){.ends_ms = UINT64_MAX};
    for (size_t i = 0; i < count; i++) {
        if (steps[i].from_ms > time_ms)
            period->ends_ms = amount_min (period->ends_ms, steps[i].from_ms);
        else if (steps[i].fee_minor == 0)
            return false;
        else
            period->fee_minor += steps[i].fee_minor;
    }
    period->has_ends_ms = period->ends_ms != UINT64_MAX;
    return true;
}

static size_t list_periods (
    struct service_call *call, const struct reservation *booked, struct reserve_cancel_period **periods)
{
    struct reserve_late *steps = service_alloc (call, ALL_STEPS_MAX * sizeof *steps);
    size_t steps_count = stay_steps (call, booked, steps), count = 0;
    for (size_t i = 0; booked->has_parts && i < booked->parts_count; i++)
        for (size_t k = 0; k < booked->parts[i].late_count; k++)
            steps[steps_count++] = booked->parts[i].late[k];
    *periods = service_alloc (call, (steps_count + 1) * sizeof **periods);
    uint64_t time_ms = call->time_ms;
    while (time_ms != UINT64_MAX && period_at (steps, steps_count, time_ms, &(*periods)[count])) {
        struct reserve_cancel_period *period = &(*periods)[count++];
        period->fee_minor = amount_min (period->fee_minor, booked->total_minor);
        time_ms = period->ends_ms;
    }
    return count;
}

static bool can_be_cancelled (const struct reservation *booked)
{
    bool ahead = booked->state == RESERVE_STATE_HELD || booked->state == RESERVE_STATE_CONFIRMED;
    for (size_t i = 0; booked->state == RESERVE_STATE_CONFIRMED && i < booked->items_count; i++)
        ahead = ahead && reserve_item_stage (booked, i) == RESERVE_STAGE_CONFIRMED;
    for (size_t i = 0; booked->state == RESERVE_STATE_CONFIRMED && booked->has_parts && i < booked->parts_count; i++)
        for (size_t k = 0; k < booked->parts[i].stages_count; k++)
            ahead = ahead && booked->parts[i].stages[k] == RESERVE_STAGE_CONFIRMED;
    return ahead;
}

struct reserve_conditions reserve_terms_conditions (struct service_call *call, const struct reservation *booked)
{
    struct reserve_conditions conditions = {.deposit_minor = reserve_deposit_total (call, booked),
        .no_show_minor = booked->total_minor - folio_saved_by_no_show (call, booked)};
    for (size_t i = 0; booked->has_parts && i < booked->parts_count; i++) {
        const struct reservation_part *part = &booked->parts[i];
        if (part->has_no_show_minor)
            conditions.no_show_minor =
                amount_less (conditions.no_show_minor, amount_less (part->total_minor, part->no_show_minor));
    }
    if (can_be_cancelled (booked))
        conditions.periods_count = list_periods (call, booked, &conditions.periods);
    return conditions;
}
