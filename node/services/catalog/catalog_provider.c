/* catalog.PutProvider, and what the commands of the catalogue share. */
#include "node/services/catalog/catalog.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/accounts/members/members.h"
#include "node/services/base/ids.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/catalog/catalog_seating.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/dish.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/stock/supply.h"
#include "node/services/messaging/events/events.h"
#include "node/services/ordering/address/address.h"
#include "schemas/generated/short_name.h"
#include "schemas/runtime/placement_hash.h"
#include "schemas/runtime/assert.h"
#include "schemas/zone/zone.h"

#define OWNER_MAILS_PER_DAY_MAX 50
#define WRITERS (ROLE_STAFF | ROLE_OPERATOR | ROLE_ADMIN)

static_assert (PROVIDER_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "and so is a provider");
static_assert (OFFER_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "an offer is a value of the state");

bool catalog_provider_load (struct service_call *call, const struct id *id, struct provider *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, id);
    return service_load (call, &key, &provider_type, provider);
}

bool catalog_offer_load (struct service_call *call, const struct id *id, struct offer *offer)
{
    struct key key = key_entity (TABLE_OFFER, id);
    return service_load (call, &key, &offer_type, offer);
}

static void publish (struct service_call *call, struct feed_event *event, const struct id *provider)
{
    struct id concerned = *provider;
    event->providers = &concerned;
    event->providers_count = 1;
    event->actor = call->principal.id;
    events_add (call, event);
}

void catalog_offer_store (struct service_call *call, const struct offer *offer)
{
    struct feed_event event = {.kind = FEED_KIND_OFFER,
        .entity = offer->offer,
        .version = offer->version,
        .has_offer_state = true,
        .offer_state = offer->state};
    publish (call, &event, &offer->provider);
    struct offer_head head;
    struct key key = key_entity (TABLE_OFFER, &offer->offer);
    offer_head_make (offer, &head);
    maitre_assert (id_equal (&head.offer, &offer->offer));
    supply_keep (call, &head);
    service_store (call, &key, &offer_type, offer);
    offer_head_store (call, &head);
    dish_position_store (call, offer);
    (void) inventory_move (call, &(struct inventory_change){.set_up = &offer->provider, .frees_units = offer->has_use});
}

void catalog_provider_store_next (struct service_call *call, struct provider *provider)
{
    provider->version++;
    provider->updated_ms = call->time_ms;
    struct feed_event event = {.kind = FEED_KIND_PROVIDER, .entity = provider->provider, .version = provider->version};
    struct key key = key_entity (TABLE_PROVIDER, &provider->provider);
    publish (call, &event, &provider->provider);
    service_store (call, &key, &provider_type, provider);
    (void) inventory_move (call, &(struct inventory_change){.set_up = &provider->provider});
}

void catalog_offer_touch (struct service_call *call, struct offer *offer)
{
    calendar_keep_past (call, offer, offer);
    offer->version++;
    offer->updated_ms = call->time_ms;
}

static void answer_with_cursor (struct service_call *call, struct put_reply reply)
{
    reply.has_cursor = true;
    reply.cursor = events_behind (call);
    service_reply_ok (call, &put_reply_type, &reply);
}

void catalog_answer (struct service_call *call, const struct id *id, uint64_t version)
{
    answer_with_cursor (call, (struct put_reply){.id = *id, .version = version});
}

void catalog_answer_warning (struct service_call *call, const struct id *id, uint64_t version, const char *warning)
{
    answer_with_cursor (call, (struct put_reply){.id = *id,
                                  .version = version,
                                  .has_warning = warning != NULL,
                                  .warning = bytes_text (warning != NULL ? warning : "")});
}

bool catalog_check_version (struct service_call *call, uint64_t asked, uint64_t present)
{
    struct refusal refusal = {
        .has_version = true, .version = present, .has_field = true, .field = BYTES_LITERAL ("version")};
    if (asked == present)
        return true;
    if (asked == 0)
        service_refuse (call, STATUS_ALREADY_EXISTS, "EXISTS",
            "this id exists already; name its present version to replace it", &refusal);
    else
        service_refuse (call, STATUS_ABORTED, "STALE_VERSION",
            "the version to be replaced is not the present one; read it again, then put with its version", &refusal);
    maitre_assert (call->answered);
    return false;
}

void catalog_refuse_committed (struct service_call *call, const struct counter_shortage *shortage)
{
    maitre_assert (shortage->verdict != COUNTER_FITS);
    struct refusal refusal = {
        .has_offer = true,
        .offer = shortage->offer,
        .has_bucket = true,
        .bucket = shortage->bucket,
        .has_limit = true,
        .limit = shortage->limit,
    };
    catalog_refuse_sold (call, "BELOW_COMMITTED",
        "more units than that are held or confirmed in the bucket named, limit of them; move or cancel some first",
        refusal, NULL);
}

static void refuse_not_yours (struct service_call *call)
{
    service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the provider's owner and operators may change it; ask one of them", NULL);
}

bool catalog_offer_open (struct service_call *call, const struct id *id, uint64_t version, struct offer *offer)
{
    struct offer_head head;
    if (!hold_open_offer (call, id, &head) || !catalog_offer_load (call, id, offer)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_OFFER", "there is no such offer; check the id", "offer");
        return false;
    }
    if (!rights_may (call, &offer->provider, RIGHT_STOCK)) {
        refuse_not_yours (call);
        return false;
    }
    maitre_assert (!call->answered);
    return version == 0 || catalog_check_version (call, version, offer->version);
}

/* A group is for ever: every id below the provider carries its hash. */
static bool check_group (
    struct service_call *call, const struct put_provider_request *request, const struct provider *present)
{
    if (present != NULL &&
        (present->has_group != request->has_group || !bytes_equal (present->group, request->group))) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "GROUP_FIXED",
            "a provider's group cannot change; make a new provider in the other group", "group");
        return false;
    }
    uint32_t hash =
        request->has_group ? placement_hash_group (request->group) : placement_hash_provider (&request->provider);
    if (id_hash (&request->provider) == hash)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT",
        "the provider's id must carry the placement hash of its group, or its own without one; make the id with it",
        "provider");
    maitre_assert (call->answered);
    return false;
}

static bool check_zone (struct service_call *call, const struct put_provider_request *request)
{
    if (!request->has_zone || zone_is_valid (&request->zone))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ZONE",
        "the zone's changes must ascend, and its offsets be less than a day; take them from a zone file", "zone");
    return false;
}

static bool check_opening (struct service_call *call, const struct put_provider_request *request)
{
    for (size_t i = 0; request->has_opening && i < request->opening.times_count; i++) {
        const struct opening_time *time = &request->opening.times[i];
        if (time->from_minute < time->to_minute && time->to_minute - time->from_minute <= 1440)
            continue;
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "it must close after it opens, within a day: minutes above 1440 are after midnight", "opening");
        return false;
    }
    if (hours_has_valid_exceptions (&request->opening))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
        "an exception must not end before its first day, and must close after it opens, within a day; correct it",
        "opening.exceptions");
    return false;
}

static bool check_delivery (struct service_call *call, const struct put_provider_request *request)
{
    if (request->has_menu && !delivery_zone_check (call, &request->menu))
        return false;
    if (!request->has_delivery || delivery_is_valid (&request->delivery))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
        "the areas must go from near to far, around a place between 90 degrees south and north", "delivery");
    return false;
}

static bool check_telephone (struct service_call *call, const struct put_provider_request *request)
{
    static const char signs[] = " +-()./";
    size_t digits = 0, others = 0;
    if (!request->has_telephone)
        return true;
    for (size_t i = 0; i < request->telephone.len; i++) {
        uint8_t c = request->telephone.data[i];
        if (c >= '0' && c <= '9')
            digits++;
        else if (memchr (signs, c, sizeof signs - 1) == NULL)
            others++;
    }
    if (digits >= 3 && others == 0)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_TELEPHONE",
        "this is not a telephone number; write it like +44 1632 960001", "telephone");
    return false;
}

/* Sets the provider's e-mail address and its settings for mail. False after refusing. */
static bool put_mail (struct service_call *call, const struct put_provider_request *request, struct provider *provider)
{
    provider->email = request->has_email ? request->email : bytes_of (NULL, 0);
    if (!contact_check_email (call, &provider->email, "email") ||
        (request->has_language && !contact_check_language (call, request->language, "language")))
        return false;
    provider->has_email = provider->email.len > 0;
    provider->has_notify = request->has_notify;
    provider->notify = request->notify;
    provider->has_language = request->has_language;
    provider->language = request->language;
    provider->has_reminder_hours = request->has_reminder_hours;
    provider->reminder_hours = request->reminder_hours;
    return true;
}

/* Short names and photos count against the account that created their provider (short_name/short_name.h). */
static void remember_creator (struct service_call *call, const struct id *provider)
{
    struct short_name_state state = {.has_creator = true, .creator = call->principal.id};
    struct key key = key_entity (TABLE_SHORT_NAME_STATE, provider);
    if (!service_is_operator (call))
        service_store (call, &key, &short_name_state_type, &state);
}

static bool may_put (struct service_call *call, const struct provider *present)
{
    bool signs_up = call->method->number == METHOD_NUMBER_CATALOG_OPEN_PROVIDER; /* signup/signup.h has checked */
    bool may = present == NULL ? signs_up || (call->principal.roles & WRITERS) != 0
                               : rights_may (call, &present->provider, RIGHT_MANAGE);
    if (!may && present == NULL)
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_STAFF",
            "only staff and operators may make a provider; ask an operator for the role", NULL);
    else if (!may)
        refuse_not_yours (call);
    maitre_assert (may != call->answered);
    return may;
}

/* The main owner may, and an API key that the main owner or an operator has made a member. A further owner must not get
 * there through a key. Before cluster version 6, a member did not store by_operator. */
static bool may_hand_over (struct service_call *call, const struct provider *provider)
{
    struct member key;
    if (service_is_operator (call) || id_equal (&provider->owner, &call->principal.id))
        return true;
    return (rights_is_machine (call) || call->principal.kind == PRINCIPAL_KIND_MEMBER_KEY) &&
           rights_load_member (call, &provider->provider, &call->principal.id, &key) &&
           (id_equal (&key.added_by, &provider->owner) || key.by_operator);
}

/* Callers without a token have the zero id. False after refusing. */
static bool check_owner (
    struct service_call *call, const struct put_provider_request *request, const struct provider *present)
{
    bool kept = present != NULL && present->has_owner && id_equal (&present->owner, &request->owner);
    if (request->has_owner && !kept && present != NULL && present->has_owner && !may_hand_over (call, present)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the main owner, operators and the API keys that they added name another main owner; ask one of them",
            "owner");
        return false;
    }
    if (!request->has_owner || !id_is_zero (&request->owner) || kept)
        return true;
    service_refuse_field (
        call, STATUS_INVALID_ARGUMENT, "BAD_ID", "the owner's id is all zeros; give the id of a user", "owner");
    return false;
}

/* Anybody may be an owner, and addresses are not verified, so a high limit needs a role. False after refusing. */
static bool check_mails_per_day (
    struct service_call *call, const struct put_provider_request *request, const struct provider *present)
{
    if (!request->has_mails_per_day || request->mails_per_day <= OWNER_MAILS_PER_DAY_MAX ||
        (present != NULL && request->mails_per_day <= present->mails_per_day) || (call->principal.roles & WRITERS) != 0)
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_STAFF",
        "only staff and operators may allow more than 50 mails a day to one address; ask an operator", "mails_per_day");
    return false;
}

void catalog_provider_replace (struct service_call *call, const struct put_provider_request *request)
{
    struct provider present;
    bool exists = catalog_provider_load (call, &request->provider, &present);
    if (call->damaged || !may_put (call, exists ? &present : NULL) ||
        !check_owner (call, request, exists ? &present : NULL) ||
        !check_group (call, request, exists ? &present : NULL) || !check_zone (call, request) ||
        !check_opening (call, request) || !check_delivery (call, request) || !check_telephone (call, request) ||
        !catalog_embed_check (call, request) || !check_mails_per_day (call, request, exists ? &present : NULL) ||
        !catalog_check_version (call, request->has_version ? request->version : 0, exists ? present.version : 0) ||
        (!exists && !ids_claim (call, &request->provider, ID_KIND_PROVIDER)))
        return;
    struct catalog_seating seating = {0};
    if (!catalog_seating_plan_provider (call, request, exists ? &present : NULL, &seating))
        return;
    struct provider provider = {
        .provider = request->provider,
        .kind = request->kind,
        .name = request->name,
        .has_description = request->has_description,
        .description = request->description,
        .has_group = request->has_group,
        .group = request->group,
        .has_address = request->has_address,
        .address = request->address,
        .has_menu = request->has_menu,
        .menu = request->menu,
        .has_seating = request->has_seating,
        .seating = request->seating,
        .has_embed_origins = request->has_embed_origins && request->embed_origins_count > 0,
        .embed_origins = request->embed_origins,
        .embed_origins_count = request->embed_origins_count,
        .has_telephone = request->has_telephone,
        .telephone = request->telephone,
        .has_short_name = exists && present.has_short_name,
        .short_name = exists ? present.short_name : bytes_of (NULL, 0),
        .has_suspended_ms = exists && present.has_suspended_ms,
        .suspended_ms = exists ? present.suspended_ms : 0,
        .has_order_closures = exists && present.has_order_closures,
        .order_closures = exists ? present.order_closures : NULL,
        .order_closures_count = exists ? present.order_closures_count : 0,
        .has_waiters_correct = request->has_waiters_correct,
        .waiters_correct = request->waiters_correct,
        .has_waiters_see_guests = request->has_waiters_see_guests,
        .waiters_see_guests = request->waiters_see_guests,
        .has_owner = true,
        .owner = call->principal.id,
        .version = (exists ? present.version : 0) + 1,
        .updated_ms = call->time_ms,
        .has_members = exists && present.has_members,
        .members = exists ? present.members : 0,
    };
    struct put_reply reply = {.id = provider.provider, .version = provider.version};
    if (!put_mail (call, request, &provider) || (exists && !catalog_zone_change (call, request, &present, &reply)))
        return;
    provider.has_zone = request->has_zone;
    provider.zone = request->zone;
    provider.has_opening = request->has_opening;
    provider.opening = request->opening;
    provider.has_delivery = request->has_delivery;
    provider.delivery = request->delivery;
    provider.has_tax_number = request->has_tax_number;
    provider.tax_number = request->tax_number;
    provider.has_mails_per_day = request->has_mails_per_day;
    provider.mails_per_day = request->mails_per_day;
    provider.has_check_in_minute = request->has_check_in_minute;
    provider.check_in_minute = request->check_in_minute;
    provider.has_check_out_minute = request->has_check_out_minute;
    provider.check_out_minute = request->check_out_minute;
    /* Without a word on it the maker owns it, and a change leaves it as it is. */
    if (request->has_owner) {
        provider.owner = request->owner;
    } else if (exists) {
        provider.has_owner = present.has_owner;
        provider.owner = present.owner;
    }
    maitre_assert (provider.has_owner || exists);
    maitre_assert (provider.updated_ms == call->time_ms);
    contact_retention_put (call, request, exists ? &present : NULL, &provider);
    if (!exists)
        remember_creator (call, &provider.provider);
    struct feed_event event = {.kind = FEED_KIND_PROVIDER, .entity = provider.provider, .version = provider.version};
    publish (call, &event, &provider.provider);
    struct key key = key_entity (TABLE_PROVIDER, &provider.provider);
    members_follow_owner (call, &provider, exists ? &present : NULL);
    service_store (call, &key, &provider_type, &provider);
    (void) inventory_move (call, &(struct inventory_change){.set_up = &provider.provider});
    catalog_seating_commit (call, &seating);
    answer_with_cursor (call, reply);
}
