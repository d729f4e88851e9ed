/* Warnings for an owner about settings of an offer that are valid, but do not do what they seem to do. */
#include "node/services/catalog/catalog.h"

#include "node/services/base/rights.h"
#include "node/services/catalog/catalog_use.h"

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
    return offer->price_minor == 0 && !offer->has_set_days && !offer->has_occupancy && !offer->has_party_price &&
           offer->extras_count == 0;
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
    bool by_hour = offer->bucket_kind == BUCKET_KIND_HOUR;
    bool by_day =
        offer->bucket_kind == BUCKET_KIND_NIGHT && (offer->kind == OFFER_KIND_HALL || offer->kind == OFFER_KIND_SPORT);
    if (!(by_hour || by_day) || offer->policy.has_opening_hours || offer->use.sessions_count > 0 ||
        !catalog_provider_load (call, &offer->provider, &provider) || provider.opening.times_count == 0)
        return false;
    uint64_t open = 0;
    for (size_t i = 0; i < provider.opening.times_count; i++)
        open |= provider.opening.times[i].has_days ? provider.opening.times[i].days : WEEKDAY_SET_MAX;
    return by_hour || (open != WEEKDAY_SET_MAX && provider.kind != PROVIDER_KIND_HOTEL &&
                          provider.kind != PROVIDER_KIND_RESTAURANT);
}

static bool is_booked_by_time (const struct offer_head *head)
{
    return calendar_bucket_s (head) > 0 && head->state != OFFER_STATE_CLOSED &&
           (head->kind == OFFER_KIND_BAND || head->kind == OFFER_KIND_HALL);
}

static enum service_row find_sibling (struct service_call *call, void *argument, const struct id *id)
{
    const struct offer_head *own = argument, head = offer_head_of (call, id);
    return is_booked_by_time (&head) && !id_equal (id, &own->offer) && !id_equal (&head.quota, &own->offer)
               ? SERVICE_ROW_FULL
               : SERVICE_ROW_SKIPPED;
}

/* An offer that names a resource has been thought about, even if no other takes it. */
static bool shares_no_calendar (struct service_call *call, const struct offer *offer)
{
    struct key siblings = key_entity (TABLE_PROVIDER_OFFER, &offer->provider);
    struct offer_head head;
    offer_head_make (offer, &head);
    return is_booked_by_time (&head) && !offer->has_quota && offer->use.resources_count == 0 &&
           rights_may (call, &offer->provider, RIGHT_MANAGE) &&
           resources_open (call, &head, &(struct resource_use){0}) == NULL &&
           service_list (call, &(struct service_page){.limit = 1}, &siblings, false, find_sibling, &head).len > 0;
}

/* Beds in several dormitories may look the same, so this is not refused. */
static bool lets_house_twice (const struct offer *offer)
{
    return offer->kind == OFFER_KIND_ROOM && offer->capacity > 1 && offer->units == 0 && !offer->has_quota &&
           offer->use.resources_count > 1 && offer->people != 1;
}

static const char *quota_problem (struct service_call *call, const struct offer *offer)
{
    if (!offer->has_quota || offer->has_loose_quota)
        return NULL;
    const struct offer_head head = offer_head_of (call, &offer->offer), quota = offer_head_of (call, &offer->quota);
    return catalog_quota_problem (call, &head, &quota);
}

static void warn (struct offer *offer, const char *field, const char *message)
{
    if (offer->warnings_count == OFFER_WARNINGS_COUNT_MAX) /* released clients read two */
        return;
    offer->has_warnings = true;
    offer->warnings[offer->warnings_count++] =
        (struct offer_warning){.field = bytes_text (field), .message = bytes_text (message)};
}

void catalog_warnings_show (struct service_call *call, struct offer *offer)
{
    bool idle_terms = has_idle_terms (offer), always_open = misses_opening_hours (call, offer);
    bool apart = shares_no_calendar (call, offer), twice = lets_house_twice (offer);
    const char *bad_quota = quota_problem (call, offer);
    const char *twin =
        rights_may (call, &offer->provider, RIGHT_MANAGE) ? catalog_sales_of_twin (call, offer, false) : NULL;
    if ((twin == NULL && !idle_terms && !always_open && !apart && !twice && bad_quota == NULL) ||
        !rights_may (call, &offer->provider, RIGHT_MANAGE))
        return;
    offer->warnings = service_alloc (call, OFFER_WARNINGS_COUNT_MAX * sizeof *offer->warnings);
    if (twice)
        warn (offer, "capacity",
            "several parties can book this offer for one night, and would share its rooms; if it is a whole house, "
            "give it the capacity 1, and if it is beds, say that each is for one person");
    if (idle_terms)
        warn (offer, "terms",
            "this offer costs nothing, and a deposit or fee is never more than the price, so guests pay none; give "
            "the offer a price, or remove them");
    if (bad_quota != NULL)
        warn (offer, "quota", bad_quota);
    else if (twin != NULL)
        warn (offer, "name", twin);
    else if (apart)
        warn (offer, "use",
            "this offer shares no calendar with your others, so they can all be booked for the same time; give offers "
            "of the same band or hall the same resource");
    if (always_open)
        warn (offer, "policy.opening_hours",
            "guests can book this offer outside your weekly opening hours; choose whether it follows the opening "
            "hours");
}
