/* Warnings for an owner about settings of an offer that are valid, but do not do what they seem to do. */
#include "node/services/catalog/catalog.h"

#include "node/services/base/rights.h"

static bool charges (const struct sale_terms *terms)
{
    for (size_t i = 0; i < terms->cancellation_count; i++)
        if (terms->cancellation[i].value > 0)
            return true;
    return (terms->has_deposit && terms->deposit.value > 0) || (terms->has_no_show && terms->no_show.value > 0);
}

/* True when no setting can give a booking of the offer a price. */
static bool is_free (const struct offer *offer)
{
    for (size_t i = 0; i < offer->prices_count; i++)
        if (offer->prices[i].price_minor > 0)
            return false;
    return offer->price_minor == 0 && !offer->has_set_days && !offer->has_occupancy && offer->extras_count == 0;
}

static bool has_idle_terms (const struct offer *offer)
{
    bool idle = charges (&offer->terms) || offer->policy.cancel_fee_minor > 0;
    for (size_t i = 0; i < offer->rate_plans_count; i++) {
        if (offer->rate_plans[i].amount_minor > 0 || offer->rate_plans[i].adult_minor > 0)
            return false;
        idle = idle || charges (&offer->rate_plans[i].terms);
    }
    return idle && is_free (offer);
}

static bool misses_opening_hours (struct service_call *call, const struct offer *offer)
{
    struct provider provider;
    return offer->bucket_kind == BUCKET_KIND_HOUR && !offer->policy.has_opening_hours &&
           catalog_provider_load (call, &offer->provider, &provider) && provider.opening.times_count > 0;
}

static void warn (struct offer *offer, const char *field, const char *message)
{
    offer->has_warnings = true;
    offer->warnings[offer->warnings_count++] =
        (struct offer_warning){.field = bytes_text (field), .message = bytes_text (message)};
}

void catalog_warnings_show (struct service_call *call, struct offer *offer)
{
    bool idle_terms = has_idle_terms (offer), always_open = misses_opening_hours (call, offer);
    if ((!idle_terms && !always_open) || !rights_may (call, &offer->provider, RIGHT_MANAGE))
        return;
    offer->warnings = service_alloc (call, OFFER_WARNINGS_COUNT_MAX * sizeof *offer->warnings);
    if (idle_terms)
        warn (offer, "terms",
            "this offer costs nothing, and a deposit or fee is never more than the price, so guests pay none; give "
            "the offer a price, or remove them");
    if (always_open)
        warn (offer, "policy.opening_hours",
            "guests can book this offer outside your weekly opening hours; choose whether it follows the opening "
            "hours");
}
