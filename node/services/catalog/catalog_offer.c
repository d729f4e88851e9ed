/* catalog.PutOffer and SetOfferState. */
#include "node/services/catalog/catalog.h"

#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/base/changes/changes.h"
#include "node/services/base/ids.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/rights.h"
#include "node/services/base/rows.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/catalog/catalog_seating.h"
#include "node/services/catalog/catalog_use.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/price.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/units.h"
#include "node/services/pricing/pricing.h"
#include "schemas/runtime/assert.h"

/* What the request makes of the offer: a put replaces the whole, but a state or kind of bucket left out stays. */
static void make_offer (struct service_call *call, const struct put_offer_request *request, const struct offer *present,
    struct offer *offer)
{
    maitre_assert (request->first_bucket <= request->last_bucket);
    maitre_assert (request->currency.len == CURRENCY_TEXT_LEN_MAX);
    *offer = (struct offer){
        .offer = request->offer,
        .provider = request->provider,
        .kind = request->kind,
        .name = request->name,
        .has_description = request->has_description,
        .description = request->description,
        .price_minor = request->price_minor,
        .currency = request->currency,
        .state = present != NULL ? present->state : OFFER_STATE_OPEN,
        .bucket_kind = present != NULL ? present->bucket_kind : BUCKET_KIND_SLOT,
        .first_bucket = request->first_bucket,
        .last_bucket = request->last_bucket,
        .capacity = request->capacity,
        .has_policy = request->has_policy,
        .policy = request->policy,
        .has_quota = request->has_quota,
        .has_prices = request->has_prices && request->prices_count > 0,
        .prices = request->prices,
        .prices_count = request->prices_count,
        .has_people = request->has_people,
        .people = request->people,
        .has_start_minute = request->has_start_minute,
        .start_minute = request->start_minute,
        .has_sale_days = request->has_sale_days,
        .sale_days = request->sale_days,
        .has_options = request->has_options && request->options_count > 0,
        .options = request->options,
        .options_count = request->options_count,
        .has_dish = request->has_dish,
        .dish = request->dish,
        .has_tax_rate = request->has_tax_rate,
        .tax_rate = request->tax_rate,
        .has_terms = request->has_terms,
        .terms = request->terms,
        .has_use = request->has_use,
        .use = request->has_use ? request->use : (struct resource_use){0},
        .has_group_rules = request->group_rules_count > 0,
        .group_rules = request->group_rules,
        .group_rules_count = request->group_rules_count,
        .version = (present != NULL ? present->version : 0) + 1,
        .updated_ms = call->time_ms,
    };
    offer->has_units = present != NULL && present->has_units;
    offer->units = offer->has_units ? present->units : 0;
    if (request->has_quota)
        offer->quota = request->quota;
    if (present != NULL) {
        offer->has_archived = present->has_archived;
        offer->archived = present->archived;
        offer->has_loose_quota = offer->loose_quota = present->has_loose_quota;
        offer->has_claims = offer->claims = present->has_claims;
    }
    if (request->has_state)
        offer->state = request->state;
    if (request->has_bucket_kind)
        offer->bucket_kind = request->bucket_kind;
    bool same_kind = present != NULL && present->bucket_kind == offer->bucket_kind;
    offer->has_slot_minutes = request->has_slot_minutes;
    offer->slot_minutes = request->has_slot_minutes ? request->slot_minutes : 0;
    bool same_range = same_kind && present->slot_minutes == offer->slot_minutes &&
                      present->first_bucket == offer->first_bucket && present->last_bucket == offer->last_bucket;
    if (present != NULL && zone_bucket_s (offer->bucket_kind, offer->slot_minutes) > 0) {
        offer->has_closures = present->has_closures;
        offer->closures = present->closures;
        offer->closures_count = present->closures_count;
    }
    calendar_keep_past (call, offer, same_range ? present : NULL);
    maitre_assert (offer->version > (present != NULL ? present->version : 0));
}

static bool check_provider (struct service_call *call, const struct put_offer_request *request)
{
    struct key key = key_entity (TABLE_PROVIDER, &request->provider);
    if (id_hash (&request->offer) != id_hash (&request->provider)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT",
            "the offer's id must carry its provider's placement hash; make the id with it", "offer");
        return false;
    }
    if (!service_exists (call, &key)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; put the provider first", "provider");
        return false;
    }
    if (!rights_may (call, &request->provider, RIGHT_MANAGE)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and operators may put its offers; ask one of them", "provider");
        return false;
    }
    maitre_assert (id_hash (&request->offer) == id_hash (&request->provider));
    maitre_assert (!call->answered);
    return true;
}

static bool is_currency (struct bytes text)
{
    bool letters = text.len == 3;
    for (size_t i = 0; i < text.len; i++)
        letters = letters && text.data[i] >= 'A' && text.data[i] <= 'Z';
    return letters;
}

static bool check_prices (struct service_call *call, const struct put_offer_request *request, const struct offer *offer)
{
    bool dated = zone_bucket_s (offer->bucket_kind, offer->slot_minutes) > 0;
    for (size_t i = 0; i < request->prices_count; i++) {
        const struct offer_price *price = &request->prices[i];
        struct weekly_period period = price_period (price);
        if ((price->has_from_minute || price->has_to_minute) &&
            !(price->has_from_minute && schedule_is_valid (&period) && dated &&
                offer->bucket_kind != BUCKET_KIND_NIGHT)) {
            service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
                "a price by the time of day is for hours and slots, and must end after it begins, within a day; "
                "correct it",
                "prices");
            return false;
        }
        if ((!price->has_first || !price->has_last || price->first <= price->last) && (!price->has_days || dated))
            continue;
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "a price ends before it begins, or names weekdays where there are no dates; correct it", "prices");
        return false;
    }
    return true;
}

static bool check_slots (struct service_call *call, const struct offer *offer)
{
    if (offer->start_minute % 15 != 0) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "hours and slots begin 0, 15, 30 or 45 minutes past the hour in UTC; choose one of these", "start_minute");
        return false;
    }
    if (!offer->has_slot_minutes || (offer->bucket_kind == BUCKET_KIND_SLOT && 60 % offer->slot_minutes == 0))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
        "only slots have minutes, which must divide an hour, such as 15 or 30; correct it", "slot_minutes");
    return false;
}

static bool check_sale_days (struct service_call *call, const struct offer *offer)
{
    if (!offer->has_sale_days || zone_bucket_s (offer->bucket_kind, offer->slot_minutes) > 0)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
        "only offers that are sold by night, hour or timed slot have days on sale; leave the field out, or clear it",
        "sale_days");
    return false;
}

/* A choice is told by its name alone. */
static bool is_twice (const struct put_offer_request *request, struct bytes name)
{
    size_t count = 0;
    for (size_t i = 0; i < request->options_count; i++)
        for (size_t j = 0; j < request->options[i].choices_count; j++)
            count += bytes_equal (request->options[i].choices[j].name, name);
    return count > 1;
}

static bool check_options (struct service_call *call, const struct put_offer_request *request)
{
    for (size_t i = 0; i < request->options_count; i++) {
        const struct offer_option *option = &request->options[i];
        bool bad = option->least > (option->has_most ? option->most : 1);
        for (size_t j = 0; j < option->choices_count; j++)
            bad = bad || is_twice (request, option->choices[j].name);
        if (!bad)
            continue;
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_OPTION",
            "an option wants more choices than it allows, or two choices are called alike; correct it", "options");
        return false;
    }
    return true;
}

/* What is wrong with the offer by itself. */
static bool check_shape (struct service_call *call, const struct put_offer_request *request)
{
    if (!is_currency (request->currency)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CURRENCY",
            "the currency must be three capital letters of ISO 4217, such as GBP; correct it", "currency");
        return false;
    }
    if (request->first_bucket > request->last_bucket) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "the last bucket must not come before the first; correct it", "last_bucket");
        return false;
    }
    if (!request->has_quota)
        return true;
    maitre_assert (request->first_bucket <= request->last_bucket);
    struct offer_head quota;
    if (!id_equal (&request->quota, &request->offer) && offer_head_load (call, &request->quota, &quota) &&
        id_equal (&quota.provider, &request->provider))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_QUOTA",
        "the quota must be another offer of the same provider; put that one first", "quota");
    return false;
}

static void refuse_in_use (struct service_call *call, const struct offer *offer, const char *field)
{
    catalog_refuse_sold (call, "IN_USE",
        "this cannot change while units of the offer are held or confirmed; make a new offer instead, and give both "
        "the same resource, so that what is sold stays taken",
        (struct refusal){.has_field = true, .field = bytes_text (field), .offer = offer->offer}, NULL);
}

/* What named units forbid, beyond what the counters know. */
static bool check_named_units (struct service_call *call, const struct offer *present, const struct offer *offer)
{
    if (offer->units > 0 && offer->kind != present->kind &&
        (offer->kind == OFFER_KIND_DISH || offer->kind == OFFER_KIND_QUOTA)) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "IN_USE",
            "dishes and quotas have no named units; remove the offer's units first, or make a new offer", "kind");
        return false;
    }
    const char *period = present->bucket_kind != offer->bucket_kind     ? "bucket_kind"
                         : present->slot_minutes != offer->slot_minutes ? "slot_minutes"
                         : present->start_minute != offer->start_minute ? "start_minute"
                                                                        : NULL;
    if (period == NULL || !offer->has_units || !units_are_in_use (call, &offer->offer))
        return true;
    refuse_in_use (call, offer, period);
    return false;
}

/* What the present offer's commitments forbid. */
static bool check_commitments (struct service_call *call, const struct offer *present, const struct offer *offer)
{
    if (!catalog_check_units (call, present, offer->capacity) || !check_named_units (call, present, offer))
        return false;
    const char *fixed = NULL;
    if (!bytes_equal (present->currency, offer->currency))
        fixed = "currency";
    else if (present->bucket_kind != offer->bucket_kind)
        fixed = "bucket_kind";
    else if (present->slot_minutes != offer->slot_minutes)
        fixed = "slot_minutes";
    else if (present->start_minute != offer->start_minute)
        fixed = "start_minute";
    else if (present->has_quota && (present->kind == OFFER_KIND_DISH) != (offer->kind == OFFER_KIND_DISH) &&
             (offer_head_of (call, &present->quota).features & OFFER_HAS_UNITS) != 0)
        fixed = "kind";
    else if (present->has_quota != offer->has_quota || !id_equal (&present->quota, &offer->quota))
        fixed = "quota";
    if (fixed != NULL && !counter_is_idle (call, &offer->offer)) {
        refuse_in_use (call, offer, fixed);
        return false;
    }
    struct offer_head before, after;
    struct counter_shortage shortage;
    offer_head_make (present, &before);
    offer_head_make (offer, &after);
    maitre_assert (after.first <= after.last);
    maitre_assert (id_equal (&after.offer, &offer->offer));
    bool shrinks = after.first > before.first || after.last < before.last || after.capacity < before.capacity ||
                   after.overbooking < before.overbooking;
    if (!shrinks || (counter_fits_head (call, &after, &shortage) &&
                        load_capacity_fits (call, &after, (struct range){0}, 0, &shortage) &&
                        (after.overbooking >= before.overbooking || units_fit_overbooking (call, &after, &shortage))))
        return true;
    catalog_refuse_committed (call, &shortage);
    return false;
}

/* Metadata is not in the offer's record. A put replaces all keys and a patch those that it gives. False after refusing. */
static bool plan_metadata (
    struct service_call *call, const struct put_offer_request *request, struct contact_metadata *metadata)
{
    bool cleared = false;
    for (size_t i = 0; i < request->clear_count; i++)
        cleared = cleared || bytes_equal (request->clear[i], BYTES_LITERAL ("metadata"));
    if (!cleared && !request->has_metadata)
        return true;
    bool replace = cleared || call->method->number != METHOD_NUMBER_CATALOG_PATCH_OFFER;
    return contact_metadata_plan (
        call, &request->offer, &request->provider, request->metadata, request->metadata_count, replace, metadata);
}

void catalog_offer_replace (struct service_call *call, const struct put_offer_request *request)
{
    struct offer_head head;
    struct offer present, offer;
    if (!check_provider (call, request) || !check_shape (call, request))
        return;
    bool exists =
        hold_open_offer (call, &request->offer, &head) && catalog_offer_load (call, &request->offer, &present);
    if (call->damaged)
        return;
    if (exists && !id_equal (&present.provider, &request->provider)) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "PROVIDER_FIXED",
            "an offer stays with its provider; make a new offer for the other one", "provider");
        return;
    }
    if (!catalog_check_version (call, request->has_version ? request->version : 0, exists ? present.version : 0))
        return;
    if (!exists && !ids_claim (call, &request->offer, ID_KIND_OFFER))
        return;
    make_offer (call, request, exists ? &present : NULL, &offer);
    if (!check_slots (call, &offer) || !check_prices (call, request, &offer) || !check_options (call, request))
        return;
    if (!check_sale_days (call, &offer) || !catalog_archive_allows (call, &offer, offer.state))
        return;
    if (!pricing_offer_put (call, request, exists ? &present : NULL, &offer))
        return;
    if (exists && !check_commitments (call, &present, &offer))
        return;
    if (!catalog_terms_check (call, &offer) || (exists && !catalog_days_keep (call, &present, &offer)))
        return;
    struct catalog_seating seating = {0};
    if (!catalog_seating_plan_offer (call, &offer, exists ? &present : NULL, &seating))
        return;
    struct catalog_use use = {.bookings_follow = request->has_bookings_follow && request->bookings_follow};
    if (!catalog_quota_plan (call, &offer, exists ? &present : NULL) ||
        !catalog_use_plan (call, &offer, exists ? &present : NULL, &use))
        return;
    struct contact_metadata metadata = {0};
    if (!plan_metadata (call, request, &metadata))
        return;
    const char *warning = call->rules < RULES_6 ? NULL
                          : exists              ? catalog_sales_of_portals (call, &offer, &present)
                                                : catalog_sales_of_twin (call, &offer, true);
    if (warning != NULL && request->ask_first) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_KEPT", warning, "ask_first");
        return;
    }
    contact_metadata_commit (call, &metadata);
    maitre_assert (id_hash (&offer.offer) == id_hash (&offer.provider));
    maitre_assert (offer.updated_ms == call->time_ms);
    maitre_assert (!offer.has_quota || !id_equal (&offer.quota, &offer.offer));
    struct key checked = key_table (TABLE_LINKS_CHECKED);
    if (call->rules >= RULES_5 && !exists && !rows_next (call->state, key_table (TABLE_OFFER), &(struct key){.len = 0}))
        service_mark (call, &checked); /* the shard has no older offer */
    catalog_offer_store (call, &offer);
    catalog_seating_commit (call, &seating);
    catalog_use_commit (call, &offer, &use);
    struct key key = key_pair (TABLE_PROVIDER_OFFER, &offer.provider, &offer.offer);
    if (exists)
        changes_add_prices (call, &present, &offer);
    else
        service_mark (call, &key);
    catalog_answer_warning (call, &offer.offer, offer.version, warning);
}

void catalog_set_offer_state_apply (struct service_call *call)
{
    const struct set_offer_state_request *request = call->request;
    struct offer offer;
    if (!catalog_offer_open (call, &request->offer, request->has_version ? request->version : 0, &offer))
        return;
    if (!catalog_archive_allows (call, &offer, request->state))
        return;
    maitre_assert (!call->answered);
    maitre_assert (request->state <= OFFER_STATE_CLOSED);
    offer.state = request->state;
    catalog_offer_touch (call, &offer);
    catalog_offer_store (call, &offer);
    catalog_answer (call, &offer.offer, offer.version);
}
