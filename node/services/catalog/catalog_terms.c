/* Checks an offer's deposit, cancellation steps, no-show fee and restrictions before the offer is stored. */
#include "node/services/catalog/catalog.h"

#include "schemas/zone/zone.h"

#define NIGHTS_MAX 366

/* What is wrong with a charge; NULL: nothing. */
static const char *charge_problem (uint64_t kind, uint64_t value)
{
    if (kind == TERMS_CHARGE_KIND_PERCENT && value > 100)
        return "a percentage is at most 100; correct it";
    if (kind == TERMS_CHARGE_KIND_NIGHTS && value > NIGHTS_MAX)
        return "a number of nights is at most 366; correct it";
    return NULL;
}

static const char *steps_problem (const struct sale_terms *terms, bool dated)
{
    for (size_t i = 0; i < terms->cancellation_count; i++) {
        const struct cancel_step *step = &terms->cancellation[i];
        const char *problem = charge_problem (step->kind, step->value);
        if (problem != NULL)
            return problem;
        if (step->has_hours_before && !dated)
            return "this offer has no dates, so a cancellation step has no arrival to count from; leave its time out";
        if (i > 0 &&
            (!step->has_hours_before || (step[-1].has_hours_before && step[-1].hours_before <= step->hours_before)))
            return "each cancellation step must be nearer to the arrival than the one before it; list the earliest "
                   "first";
        if (i > 0 && step[-1].kind == step->kind && step[-1].value > step->value)
            return "a later cancellation step must not cost less than an earlier one; correct it";
    }
    return NULL;
}

/* False after refusing. */
static bool check_terms (struct service_call *call, const struct sale_terms *terms, bool dated, const char *field)
{
    const char *problem = steps_problem (terms, dated);
    if (problem == NULL && terms->has_deposit)
        problem = charge_problem (terms->deposit.kind, terms->deposit.value);
    if (problem == NULL && terms->has_no_show)
        problem = charge_problem (terms->no_show.kind, terms->no_show.value);
    if (problem != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_TERMS", problem, field);
    return problem == NULL;
}

bool catalog_terms_check (struct service_call *call, const struct offer *offer)
{
    const struct policy *policy = &offer->policy;
    bool dated = zone_bucket_s (offer->bucket_kind, offer->slot_minutes) > 0;
    if (offer->has_terms && !check_terms (call, &offer->terms, dated, "terms"))
        return false;
    for (size_t i = 0; i < offer->rate_plans_count; i++)
        if (offer->rate_plans[i].has_terms && !check_terms (call, &offer->rate_plans[i].terms, dated, "rate_plans"))
            return false;
    if (offer->has_group_rules && (!dated || offer->kind == OFFER_KIND_DISH)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "only what is booked by the night, hour or timed slot has rules for groups; leave them out", "group_rules");
        return false;
    }
    if (!offer->has_policy)
        return true;
    if (!dated && (policy->has_max_stay || policy->has_min_notice_minutes || policy->has_max_notice_days))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "this offer has no dates, so it can have no maximum stay and no notice; leave them out", "policy");
    else if (policy->has_max_stay && policy->has_least_buckets && policy->max_stay < policy->least_buckets)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "the maximum stay is shorter than the minimum stay; correct one of them", "policy.max_stay");
    return !call->answered;
}

static bool is_amount (uint64_t kind, uint64_t value)
{
    return kind == TERMS_CHARGE_KIND_AMOUNT && value > 0;
}

/* Whether `terms` has an amount that is not among the fields given with the request. */
static bool keeps_amount (const struct sale_terms *terms, const struct sale_terms *given)
{
    for (size_t i = 0; terms->has_cancellation && !given->has_cancellation && i < terms->cancellation_count; i++)
        if (is_amount (terms->cancellation[i].kind, terms->cancellation[i].value))
            return true;
    return (terms->has_deposit && !given->has_deposit && is_amount (terms->deposit.kind, terms->deposit.value)) ||
           (terms->has_no_show && !given->has_no_show && is_amount (terms->no_show.kind, terms->no_show.value));
}

const char *catalog_terms_kept_amount (const struct patch_offer_request *given, const struct put_offer_request *whole)
{
    static const struct sale_terms none = {0};
    for (size_t i = 0; whole->has_rate_plans && !given->has_rate_plans && i < whole->rate_plans_count; i++)
        if (whole->rate_plans[i].has_terms && keeps_amount (&whole->rate_plans[i].terms, &none))
            return "rate_plans";
    return whole->has_terms && keeps_amount (&whole->terms, given->has_terms ? &given->terms : &none) ? "terms" : NULL;
}
