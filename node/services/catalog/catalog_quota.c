/* Which offers can draw on which. A link that an earlier release accepted stays (stock/taken_loose.c). */
#include "node/services/catalog/catalog_use.h"

#include "node/services/catalog/catalog.h"

const char *catalog_quota_problem (
    struct service_call *call, const struct offer_head *head, const struct offer_head *quota)
{
    if (calendar_bucket_s (head) == 0 || calendar_bucket_s (quota) == 0)
        return NULL;
    if (!taken_same_buckets (head, quota))
        return "an offer and its quota must have the same nights, hours or slots; give both the same resource instead";
    if (!id_is_zero (&quota->quota))
        return "a sale does not reach the quota of its quota; let all these offers draw on the same one";
    return call->rules < RULES_5 && resource_needs_unit (quota) && units_offer_has_some (call, quota)
               ? RESOURCE_QUOTA_UNITS_PROBLEM
               : NULL;
}

static const char *new_problem_as_quota (
    struct service_call *call, const struct offer_head *before, const struct offer_head *after)
{
    bool gets_units =
        resource_needs_unit (after) && !resource_needs_unit (before) && units_offer_has_some (call, after);
    if (id_equal (&before->quota, &after->quota) && !gets_units &&
        calendar_bucket_s (before) == calendar_bucket_s (after) &&
        calendar_phase_s (before) == calendar_phase_s (after))
        return NULL;
    size_t mark = call->arena->used;
    const char *problem = NULL;
    for (const struct quota_link *link = taken_quota_links (call, &after->provider); link != NULL && problem == NULL;
         link = link->next) {
        const struct offer_head head = offer_head_of (call, &link->offer);
        if (id_equal (&link->quota, &after->offer) && catalog_quota_problem (call, &head, before) == NULL)
            problem = catalog_quota_problem (call, &head, after);
    }
    call->arena->used = mark;
    return problem;
}

/* False if they are too many. */
static bool add_closures (struct service_call *call, struct offer *offer)
{
    struct offer quota;
    if (!catalog_offer_load (call, &offer->quota, &quota) || quota.closures_count == 0)
        return true;
    offer->has_closures = true;
    offer->closures =
        service_clone (call, offer->closures, offer->closures_count, quota.closures_count, sizeof *offer->closures);
    for (size_t i = 0; i < quota.closures_count; i++)
        offer->closures[offer->closures_count++] = quota.closures[i];
    return offer->closures_count <= OFFER_CLOSURES_COUNT_MAX;
}

bool catalog_quota_plan (struct service_call *call, struct offer *offer, const struct offer *present)
{
    struct offer_head before = {0}, after;
    const char *problem = NULL;
    offer_head_make (offer, &after);
    if (present != NULL) {
        offer_head_make (present, &before);
        problem = new_problem_as_quota (call, &before, &after);
    }
    if (problem == NULL && offer->has_quota) {
        const struct offer_head quota = offer_head_of (call, &offer->quota);
        bool is_new = !id_equal (&before.quota, &after.quota);
        if (is_new || catalog_quota_problem (call, &before, &quota) == NULL)
            problem = catalog_quota_problem (call, &after, &quota);
        if (is_new && calendar_bucket_s (&after) > 0 && !add_closures (call, offer))
            problem = "the offer and its quota have more than 32 closures together; open one again first";
    }
    if (problem != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_QUOTA", problem, "quota");
    return problem == NULL;
}
