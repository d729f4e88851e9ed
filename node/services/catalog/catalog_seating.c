#include "node/services/catalog/catalog_seating.h"

#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/schedule.h"

/* False after refusing. */
static bool plan_count (struct service_call *call, const char *field, struct catalog_seating *plan)
{
    return reserve_lookup_coming (call, &plan->provider, CATALOG_SEATING_RESERVATIONS_MAX, field, &plan->coming);
}

static bool check_turn_times (struct service_call *call, const struct turn_time *times, size_t count, const char *field)
{
    for (size_t i = 1; i < count; i++) {
        if (times[i].people > times[i - 1].people)
            continue;
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "turn times must be listed from the smallest party to the largest, each size once; correct the list",
            field);
        return false;
    }
    return true;
}

static bool check_seating (struct service_call *call, const struct seating *seating)
{
    for (size_t i = 0; i < seating->shifts_count; i++) {
        const struct seating_shift *shift = &seating->shifts[i];
        if (!schedule_is_valid (&shift->period))
            service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
                "a shift must end after it begins, within a day; correct it", "seating.shifts");
        if (call->answered || !check_turn_times (call, shift->turn_times, shift->turn_times_count, "seating.shifts"))
            return false;
    }
    return check_turn_times (call, seating->turn_times, seating->turn_times_count, "seating.turn_times");
}

bool catalog_seating_plan_provider (struct service_call *call, const struct put_provider_request *request,
    const struct provider *present, struct catalog_seating *plan)
{
    if (!check_seating (call, &request->seating))
        return false;
    if (present == NULL)
        return true;
    plan->provider = request->provider;
    plan->wakes = seating_has_pacing (&present->seating) || present->opening.exceptions_count > 0;
    return !seating_has_pacing (&request->seating) || seating_has_pacing (&present->seating) ||
           plan_count (call, "seating.pacing", plan);
}

/* An item that does not say how many guests come counts the seats of its table, so these matter as the kind does. */
bool catalog_seating_plan_offer (
    struct service_call *call, const struct offer *offer, const struct offer *present, struct catalog_seating *plan)
{
    if (present == NULL || (offer->kind != OFFER_KIND_TABLE && present->kind != OFFER_KIND_TABLE) ||
        (offer->kind == present->kind && offer->people == present->people) ||
        !seating_is_paced (call, &offer->provider))
        return !call->damaged;
    plan->provider = offer->provider;
    plan->wakes = true;
    return plan_count (call, offer->kind != present->kind ? "kind" : "people", plan);
}

void catalog_seating_commit (struct service_call *call, const struct catalog_seating *plan)
{
    for (size_t i = 0; i < plan->coming.count && !call->damaged; i++)
        seating_pacing_refresh (call, &plan->coming.ids[i]);
    if (plan->wakes)
        (void) inventory_move (call, &(struct inventory_change){.set_up = &plan->provider});
}
