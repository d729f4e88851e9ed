#include "node/services/catalog/catalog_seating.h"

#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/inventory/seating/seating.h"

static bool collect (void *argument, struct bytes key, struct bytes value)
{
    struct catalog_seating *plan = argument;
    (void) value;
    if (key.len > ID_SIZE && key_read_id (key, key.len - ID_SIZE, &plan->reservations[plan->count]))
        plan->count++;
    return plan->count <= CATALOG_SEATING_RESERVATIONS_MAX;
}

/* Finds the provider's reservations that are not past. False after refusing. */
static bool plan_count (struct service_call *call, const char *field, struct catalog_seating *plan)
{
    if (!reserve_lookup_is_complete (call->state)) {
        service_refuse_field (call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING",
            "the existing reservations are still being indexed after the upgrade; try again in a minute", field);
        return false;
    }
    plan->reservations = service_alloc (call, (CATALOG_SEATING_RESERVATIONS_MAX + 1) * sizeof *plan->reservations);
    for (unsigned length_class = 0; length_class < RESERVE_LOOKUP_CLASSES; length_class++) {
        struct key from = reserve_lookup_days_key (&plan->provider, length_class, call->time_ms / 1000 / ZONE_DAY_S);
        struct key to = reserve_lookup_days_key (&plan->provider, length_class + 1, 0);
        state_scan (call->state, key_of (&from), key_of (&to), false, collect, plan);
        if (plan->count <= CATALOG_SEATING_RESERVATIONS_MAX)
            continue;
        struct refusal refusal = {.has_field = true,
            .field = bytes_text (field),
            .has_limit = true,
            .limit = CATALOG_SEATING_RESERVATIONS_MAX};
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "the provider has too many future reservations to count them for pacing; try again when it has fewer",
            &refusal);
        return false;
    }
    return true;
}

static bool check_turn_times (struct service_call *call, const struct seating *seating)
{
    for (size_t i = 1; i < seating->turn_times_count; i++) {
        if (seating->turn_times[i].people > seating->turn_times[i - 1].people)
            continue;
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "turn times must be listed from the smallest party to the largest, each size once; correct the list",
            "seating.turn_times");
        return false;
    }
    return true;
}

bool catalog_seating_plan_provider (struct service_call *call, const struct put_provider_request *request,
    const struct provider *present, struct catalog_seating *plan)
{
    if (!check_turn_times (call, &request->seating))
        return false;
    if (present == NULL)
        return true;
    plan->provider = request->provider;
    plan->wakes = present->seating.has_pacing || present->opening.exceptions_count > 0;
    return !request->seating.has_pacing || present->seating.has_pacing || plan_count (call, "seating.pacing", plan);
}

/* An item that does not say how many guests come counts the seats of its table, so these matter as the kind does. */
bool catalog_seating_plan_offer (
    struct service_call *call, const struct offer *offer, const struct offer *present, struct catalog_seating *plan)
{
    if (present == NULL || (offer->kind != OFFER_KIND_TABLE && present->kind != OFFER_KIND_TABLE) ||
        (offer->kind == present->kind && offer->people == present->people) ||
        seating_rules_for (call, &offer->provider, 1).pacing == 0)
        return !call->damaged;
    plan->provider = offer->provider;
    plan->wakes = true;
    return plan_count (call, offer->kind != present->kind ? "kind" : "people", plan);
}

void catalog_seating_commit (struct service_call *call, const struct catalog_seating *plan)
{
    for (size_t i = 0; i < plan->count && !call->damaged; i++)
        seating_pacing_refresh (call, &plan->reservations[i]);
    if (plan->wakes)
        seating_wake_waiting (call, &plan->provider);
}
