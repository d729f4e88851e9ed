/* Changes to a stored offer or provider. A request changes only the fields that it names, so a client
 * cannot erase a field that it does not know. Each handler builds the complete put request from the stored record, the
 * names in `clear` and the fields given, in this order, and passes it to the code that checks and stores it. */
#include "node/services/catalog/catalog.h"

#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/dish.h"
#include "node/services/pricing/pricing.h"
#include "schemas/runtime/merge.h"

/* Optional in a put request, but a stored record always has them, or they say nothing about the record. */
static bool is_permanent (struct bytes path)
{
    static const char *const names[] = {"state", "bucket_kind", "owner", "version", "clear"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (bytes_equal (path, bytes_text (names[i])))
            return true;
    return path.len > 5 && memcmp (path.data, "zone.", 5) == 0; /* a time zone is one value */
}

static bool clear_fields (
    struct service_call *call, const struct codec_type *type, void *whole, const struct bytes *paths, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (!is_permanent (paths[i]) && merge_remove (type, whole, paths[i]))
            continue;
        struct refusal refusal = {.has_field = true, .field = paths[i]};
        service_refuse (call, STATUS_INVALID_ARGUMENT, "NOT_REMOVABLE",
            "this field does not exist or cannot be removed; check its name, or give it a value", &refusal);
        return false;
    }
    return true;
}

/* ---- offers */

static bool is_past (struct service_call *call, const struct offer *offer)
{
    struct offer_head head;
    offer_head_make (offer, &head);
    return calendar_bucket_s (&head) > 0 && head.last < calendar_bucket (call, &head, call->time_ms);
}

static bool has_dated_price (const struct put_offer_request *offer)
{
    for (size_t i = 0; i < offer->prices_count; i++)
        if (offer->prices[i].has_first || offer->prices[i].has_last)
            return true;
    return false;
}

/* Bucket numbers mean something else once the length of a bucket changes, so the stored ones cannot be kept. */
static bool check_new_unit (
    struct service_call *call, const struct patch_offer_request *given, const struct put_offer_request *whole)
{
    const char *field = NULL;
    if (!given->has_first_bucket)
        field = "first_bucket";
    else if (!given->has_last_bucket)
        field = "last_bucket";
    else if (!given->has_prices && has_dated_price (whole))
        field = "prices";
    if (field != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "this field depends on whether the offer is sold by night, hour or slot; give it again with the change",
            field);
    return field == NULL;
}

static bool has_option_price (const struct put_offer_request *offer)
{
    for (size_t i = 0; offer->has_options && i < offer->options_count; i++)
        for (size_t k = 0; k < offer->options[i].choices_count; k++)
            if (offer->options[i].choices[k].price_minor > 0)
                return true;
    return false;
}

/* A stored amount would be another sum of money in the new currency, so none but 0 can be kept. */
static bool check_new_currency (
    struct service_call *call, const struct patch_offer_request *given, const struct put_offer_request *whole)
{
    const char *field = NULL;
    if (!given->has_price_minor && whole->price_minor > 0)
        field = "price_minor";
    else if (!given->has_prices && whole->has_prices && whole->prices_count > 0)
        field = "prices";
    else if (!given->has_options && has_option_price (whole))
        field = "options";
    else if (!given->has_party_price && whole->has_party_price)
        field = "party_price";
    else if (!(given->has_policy && given->policy.has_cancel_fee_minor) && whole->has_policy &&
             whole->policy.has_cancel_fee_minor && whole->policy.cancel_fee_minor > 0)
        field = "policy.cancel_fee_minor";
    if (field == NULL)
        field = pricing_offer_kept_amount (given, whole);
    if (field == NULL)
        field = catalog_terms_kept_amount (given, whole);
    if (field != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "this field has an amount in the old currency; give it again in the new one, or clear it", field);
    return field == NULL;
}

/* A program from before prices had times sends the list back without them. A peak price must not then last all day. */
static void keep_price_times (struct service_call *call, const struct offer *present, struct put_offer_request *whole)
{
    struct offer_price *prices = service_clone (call, present->prices, present->prices_count, 0, sizeof *prices);
    bool has_times = false;
    for (size_t i = 0; i < whole->prices_count; i++) {
        const struct offer_price *given = &whole->prices[i];
        if (given->has_from_minute || given->has_to_minute || given->days != prices[i].days ||
            given->first != prices[i].first || given->last != prices[i].last)
            return;
        prices[i].price_minor = given->price_minor;
        has_times = has_times || prices[i].has_from_minute;
    }
    whole->prices = has_times ? prices : whole->prices;
}

static void update_offer (
    struct service_call *call, const struct offer *present, const struct patch_offer_request *given)
{
    struct put_offer_request whole = {0};
    merge_fields (&put_offer_request_type, &whole, &offer_type, present);
    if (!clear_fields (call, &put_offer_request_type, &whole, given->clear, given->clear_count))
        return;
    if (given->has_bucket_kind && given->bucket_kind != present->bucket_kind)
        merge_remove (&put_offer_request_type, &whole, BYTES_LITERAL ("slot_minutes"));
    size_t kept_options = whole.options_count, kept_prices = whole.prices_count; /* none if `clear` names them */
    merge_fields (&put_offer_request_type, &whole, &patch_offer_request_type, given);
    if (given->has_prices && given->prices_count == kept_prices)
        keep_price_times (call, present, &whole);
    if (given->has_options)
        whole.options = dish_keep_choices (call, given->options, given->options_count, present->options, kept_options);
    if (zone_bucket_s (whole.bucket_kind, whole.slot_minutes) !=
            zone_bucket_s (present->bucket_kind, present->slot_minutes) &&
        !check_new_unit (call, given, &whole))
        return;
    if (!bytes_equal (whole.currency, present->currency) && !check_new_currency (call, given, &whole))
        return;
    /* calendar_keep_past sets sell_past on an offer that lies in the past. It must not outlive a corrected year. */
    struct offer changed = *present;
    merge_fields (&offer_type, &changed, &put_offer_request_type, &whole);
    changed.slot_minutes = whole.slot_minutes;
    changed.provider = present->provider; /* the request's is not checked yet, and may not exist */
    if (!(given->has_policy && given->policy.has_sell_past) && changed.first_bucket <= changed.last_bucket &&
        is_past (call, present) && !is_past (call, &changed))
        merge_remove (&policy_type, &whole.policy, BYTES_LITERAL ("sell_past"));
    catalog_offer_replace (call, &whole);
}

void catalog_put_offer_apply (struct service_call *call)
{
    const struct put_offer_request *request = call->request;
    struct patch_offer_request given = {0};
    struct offer present;
    if (request->has_version && catalog_offer_load (call, &request->offer, &present) &&
        request->version == present.version) {
        merge_fields (&patch_offer_request_type, &given, &put_offer_request_type, request);
        update_offer (call, &present, &given);
    } else if (!call->damaged) {
        catalog_offer_replace (call, request);
    }
}

void catalog_patch_offer_apply (struct service_call *call)
{
    const struct patch_offer_request *request = call->request;
    struct offer present;
    if (catalog_offer_load (call, &request->offer, &present))
        update_offer (call, &present, request);
    else if (!call->damaged)
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_OFFER", "there is no such offer; check the id", "offer");
}

/* ---- providers */

static void update_provider (
    struct service_call *call, struct put_provider_request *whole, const struct patch_provider_request *given)
{
    if (!clear_fields (call, &put_provider_request_type, whole, given->clear, given->clear_count))
        return;
    if (given->has_zone) /* the new zone does not inherit the old one's changes of offset */
        whole->has_zone = false;
    const char *incomplete = merge_fields (&put_provider_request_type, whole, &patch_provider_request_type, given);
    if (incomplete != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "INCOMPLETE",
            "the provider does not have this setting yet; give all of its required fields", incomplete);
    else
        catalog_provider_replace (call, whole);
}

void catalog_put_provider_apply (struct service_call *call)
{
    const struct put_provider_request *request = call->request;
    struct put_provider_request whole = {0};
    struct patch_provider_request given = {0};
    struct provider present;
    if (request->has_version && catalog_provider_load (call, &request->provider, &present) &&
        request->version == present.version) {
        merge_fields (&put_provider_request_type, &whole, &provider_type, &present);
        whole.has_group = false; /* a put names the group, from which the id was made, or is refused */
        merge_fields (&patch_provider_request_type, &given, &put_provider_request_type, request);
        update_provider (call, &whole, &given);
    } else if (!call->damaged) {
        catalog_provider_replace (call, request);
    }
}

void catalog_patch_provider_apply (struct service_call *call)
{
    const struct patch_provider_request *request = call->request;
    struct put_provider_request whole = {0};
    struct provider present;
    if (catalog_provider_load (call, &request->provider, &present)) {
        merge_fields (&put_provider_request_type, &whole, &provider_type, &present);
        update_provider (call, &whole, request);
    } else if (!call->damaged) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    }
}
