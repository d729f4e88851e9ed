/* What a change of the set-up does to sales: they keep what they took, or the refusal names them. */
#include "node/services/base/amount.h"
#include "node/services/base/rights.h"
#include "node/services/base/rows.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/catalog/catalog.h"
#include "node/services/catalog/catalog_use.h"
#include "node/services/inventory/stock/claim.h"
#include "node/services/inventory/stock/days.h"

#include <stdio.h>

#define NAMED_MAX 3
#define WARNING_BYTES_MAX 200 /* of a put-reply */
#define GUEST_BYTES_MAX 40

/* ---- naming them */

static bool takes_from (struct service_call *call, const void *offer, const struct reservation *booked, size_t i)
{
    const struct offer_head head = offer_head_of (call, &booked->items[i].offer);
    return booked->state <= RESERVE_STATE_CONFIRMED && taken_from (&head, offer);
}

struct search {
    const struct refusal *refusal;
    struct resource_blame blame;
};

static enum service_row add_sale (struct service_call *call, void *argument, const struct id *id)
{
    struct search *search = argument;
    const struct refusal *refusal = search->refusal;
    struct reservation booked;
    for (size_t i = 0, count = reserve_load (call, id, &booked) ? booked.items_count : 0; i < count; i++)
        if (takes_from (call, &refusal->offer, &booked, i) &&
            (!refusal->has_bucket ||
                refusal->bucket - booked.items[i].first < reserve_item_taken (&booked, &booked.items[i])))
            resource_blame_add (&search->blame, id);
    return search->blame.count > NAMED_MAX ? SERVICE_ROW_FULL : SERVICE_ROW_SKIPPED;
}

static void find_sales (struct service_call *call, const struct offer_head *head, struct search *search)
{
    struct reserve_walk walk = {.page = &(struct service_page){.limit = 1}, .visit = add_sale, .argument = search};
    struct key all = key_entity (TABLE_PROVIDER_RESERVATION, &head->provider);
    if (search->refusal->has_bucket && calendar_bucket_s (head) > 0) {
        uint64_t day = amount_min (
            schedule_day (head, days_zone (call, &head->provider), search->refusal->bucket), DAY_NUMBER_MAX);
        reserve_walk_days (call, &walk, &head->provider, day, day);
    } else {
        (void) service_list (call, walk.page, &all, true, add_sale, search);
    }
}

/* "K7X2QM (Ann Daly), 4TT0BC, ..." */
static const char *list_names (
    struct service_call *call, const struct id *provider, const struct resource_blame *blame, size_t most)
{
    const char *list = "";
    for (size_t i = 0; i < blame->count && i < most; i++) {
        const struct bytes reference = reserve_reference (call, &blame->ids[i]),
                           guest = reserve_guest_name (call, &blame->ids[i], provider);
        char name[GUEST_BYTES_MAX + 16];
        int len = snprintf (name, sizeof name, "%.6s", (const char *) reference.data);
        if (guest.len > 0 && guest.len <= GUEST_BYTES_MAX)
            snprintf (name + len, sizeof name - (size_t) len, " (%.*s)", (int) guest.len, (const char *) guest.data);
        list = service_text (
            call, list, i > 0 ? ", " : "", name, i + 1 == most && blame->count > most ? ", ..." : "", NULL, NULL);
    }
    return list;
}

void catalog_refuse_sold (struct service_call *call, const char *reason, const char *message, struct refusal refusal,
    const struct resource_blame *blame)
{
    struct search search = {.refusal = &refusal};
    struct offer_head head = {0};
    if (offer_head_load (call, &refusal.offer, &head) && blame == NULL)
        find_sales (call, &head, &search);
    if (blame != NULL) {
        search.blame = *blame;
        head.provider = blame->provider;
    }
    if (search.blame.count > 0 && rights_may (call, &head.provider, RIGHT_BOOKINGS)) {
        const char *names = list_names (call, &head.provider, &search.blame, NAMED_MAX);
        refusal.has_bookings = call->rules >= RULES_5;
        refusal.bookings = bytes_text (names);
        message = service_text (call, message, "; see ", names, NULL, NULL, NULL);
    }
    service_refuse (call, STATUS_FAILED_PRECONDITION, reason, message, &refusal);
}

const char *catalog_name_sold (struct service_call *call, const char *warning, struct resource_blame blame)
{
    for (size_t named = amount_min (blame.count, NAMED_MAX); named > 0; named--) {
        const char *text =
            service_text (call, warning, "; see ", list_names (call, &blame.provider, &blame, named), NULL, NULL, NULL);
        if (strlen (text) <= WARNING_BYTES_MAX)
            return text;
    }
    return warning;
}

/* ---- a new offer for the same thing */

#define TWINS_MAX 16

struct twin {
    const struct offer *offer;
    bool is_new;
    size_t count;
    struct id found[TWINS_MAX];
    struct resource_blame blame;
};

static bool shares_calendar (const struct offer *a, const struct offer *b)
{
    bool shares = (a->has_quota && (id_equal (&a->quota, &b->offer) || id_equal (&a->quota, &b->quota))) ||
                  id_equal (&b->quota, &a->offer);
    for (size_t i = 0; i < a->use.resources_count; i++)
        shares = shares || resource_use_names (&b->use, a->use.resources[i]);
    return shares;
}

static bool is_listed (struct service_call *call, const struct id *provider, const struct id *offer)
{
    struct bytes listed;
    for (struct key at = {.len = 0}; rows_next (call->state, key_entity (TABLE_PROVIDER_CALENDAR, provider), &at);)
        if (state_get (call->state, key_of (&at), &listed) && bytes_equal (listed, id_bytes (offer)))
            return true;
    return false;
}

/* An offer may be replaced if it is archived, or has the same name. One sign is enough to ask once; with both, the
 * warning stays on the offer. */
static enum service_row find_twin (struct service_call *call, void *argument, const struct id *id)
{
    struct twin *twin = argument;
    const struct offer_head head = offer_head_of (call, id);
    const bool is_archived = (head.features & OFFER_IS_ARCHIVED) != 0;
    struct offer other;
    if ((!is_archived && !twin->is_new) || head.kind != twin->offer->kind || calendar_bucket_s (&head) == 0 ||
        id_equal (id, &twin->offer->offer) || !catalog_offer_load (call, id, &other) ||
        shares_calendar (twin->offer, &other))
        return SERVICE_ROW_SKIPPED;
    if ((bytes_equal (other.name, twin->offer->name) || (is_archived && twin->is_new)) &&
        (!counter_is_idle (call, id) || (head.features & OFFER_HAS_CLAIMS) != 0))
        twin->found[twin->count++] = *id;
    return twin->count == TWINS_MAX ? SERVICE_ROW_FULL : SERVICE_ROW_SKIPPED;
}

static enum service_row add_coming_sale (struct service_call *call, void *argument, const struct id *id)
{
    struct twin *twin = argument;
    struct reservation booked;
    for (size_t i = 0, count = reserve_load (call, id, &booked) ? booked.items_count : 0; i < count; i++) {
        const struct offer_head head = offer_head_of (call, &booked.items[i].offer);
        for (size_t k = 0; k < twin->count && booked.state <= RESERVE_STATE_CONFIRMED; k++)
            if (taken_from (&head, &twin->found[k]) && calendar_bucket_s (&head) > 0 &&
                booked.items[i].first + reserve_item_taken (&booked, &booked.items[i]) >
                    calendar_bucket (call, &head, call->time_ms))
                resource_blame_add (&twin->blame, id);
    }
    return twin->blame.count > NAMED_MAX ? SERVICE_ROW_FULL : SERVICE_ROW_SKIPPED;
}

/* NULL if the offers that were found have no coming booking and no portal. */
static const char *warn_of_resale (struct service_call *call, struct twin *twin, const char *warning)
{
    struct reserve_walk walk = {.page = &(struct service_page){.limit = 1}, .visit = add_coming_sale, .argument = twin};
    bool has_portal = false;
    twin->blame.provider = twin->offer->provider;
    for (size_t i = 0; i < twin->count; i++)
        has_portal = has_portal || is_listed (call, &twin->offer->provider, &twin->found[i]);
    if (twin->count > 0)
        reserve_walk_days (
            call, &walk, &twin->offer->provider, amount_less (call->time_ms / 1000 / ZONE_DAY_S, 1), DAY_NUMBER_MAX);
    if (twin->blame.count == 0 && !has_portal)
        return NULL;
    return catalog_name_sold (call,
        service_text (call, warning, has_portal ? " or its portal" : "", " has sold, unless both take one resource",
            NULL, NULL, NULL),
        twin->blame);
}

const char *catalog_sales_of_twin (struct service_call *call, const struct offer *offer, bool is_new)
{
    const struct key offers = key_entity (TABLE_PROVIDER_OFFER, &offer->provider);
    struct twin twin = {offer, is_new};
    if (zone_bucket_s (offer->bucket_kind, offer->slot_minutes) == 0 || offer->has_archived)
        return NULL;
    (void) service_list (call, &(struct service_page){.limit = 1}, &offers, true, find_twin, &twin);
    return warn_of_resale (call, &twin, "if this offer replaces another, it can sell again what that one");
}

static enum service_row find_successor (struct service_call *call, void *argument, const struct id *id)
{
    struct twin *twin = argument;
    struct offer other;
    if (id_equal (id, &twin->offer->offer) || offer_head_of (call, id).kind != twin->offer->kind ||
        !catalog_offer_load (call, id, &other) || other.has_archived ||
        id_time_ms (id) < id_time_ms (&twin->offer->offer) || shares_calendar (twin->offer, &other))
        return SERVICE_ROW_SKIPPED;
    twin->count = 1;
    return SERVICE_ROW_FULL;
}

const char *catalog_sales_of_archived (struct service_call *call, const struct offer *offer)
{
    const struct key offers = key_entity (TABLE_PROVIDER_OFFER, &offer->provider);
    struct twin twin = {offer, .found = {offer->offer}};
    if (zone_bucket_s (offer->bucket_kind, offer->slot_minutes) > 0)
        (void) service_list (call, &(struct service_page){.limit = 1}, &offers, true, find_successor, &twin);
    return warn_of_resale (call, &twin, "if a newer offer replaces this one, it can sell again what this one");
}

/* ---- keeping them */

static struct former_use use_of (const struct offer *offer)
{
    struct resource_side side = {.use = offer->use};
    offer_head_make (offer, &side.head);
    return (struct former_use){.offer = offer->offer,
        .number = offer->version & UINT32_MAX,
        .resources = offer->use.resources,
        .resources_count = offer->use.resources_count,
        .day_period = resource_day_period (&side)};
}

/* Whether `a` takes all the resources that `b` takes. */
static bool covers (const struct former_use *a, const struct former_use *b)
{
    const struct resource_use names = {.resources = a->resources, .resources_count = a->resources_count};
    bool all = id_equal (&a->offer, &b->offer);
    for (size_t i = 0; all && i < b->resources_count; i++)
        all = resource_use_names (&names, b->resources[i]);
    return all;
}

struct first_claim {
    uint64_t today, day;
};

static void find_first_claim (void *argument, const struct claims *owner, const struct claim *claim)
{
    struct first_claim *first = argument;
    (void) owner;
    if (claim->nights.end > first->today)
        first->day = amount_min (first->day, amount_max (claim->nights.begin, first->today));
}

const char *catalog_sales_of_portals (struct service_call *call, const struct offer *offer, const struct offer *present)
{
    const struct former_use before = use_of (present), after = use_of (offer);
    const struct claim_view view = {.kinds = CLAIMS_OF_GUESTS | CLAIM_CLOSURE | CLAIM_BLOCK};
    char day[CALENDAR_DAY_TEXT_SIZE];
    if (!claims_exist (call, &offer->provider) ||
        (id_equal (&offer->quota, &present->quota) && covers (&before, &after) && covers (&after, &before) &&
            before.day_period.from_minute == after.day_period.from_minute &&
            before.day_period.to_minute == after.day_period.to_minute))
        return NULL;
    struct offer_head own;
    offer_head_make (offer, &own);
    struct first_claim first = {
        schedule_minute (days_zone (call, &own.provider), call->time_ms / 1000) / SCHEDULE_DAY_MINUTES, UINT64_MAX};
    claims_each (call, &own, &view, find_first_claim, &first);
    for (const struct quota_link *link = taken_quota_links (call, &own.provider); link != NULL; link = link->next)
        if (id_equal (&link->quota, &own.offer)) {
            const struct offer_head heir = offer_head_of (call, &link->offer);
            claims_each (call, &heir, &view, find_first_claim, &first);
        }
    const struct resources *gained =
        !covers (&before, &after) && calendar_bucket_s (&own) > 0 && !counter_is_idle (call, &own.offer)
            ? resources_open (call, &own, &offer->use)
            : NULL;
    for (const struct resource_rival *rival = gained != NULL ? gained->rivals : NULL; rival != NULL;
         rival = rival->next)
        if (rival->next == NULL || rival->next->side != rival->side)
            claims_each (call, &rival->side->head, &view, find_first_claim, &first);
    if (first.day == UINT64_MAX)
        return NULL;
    return service_text (call, "a portal has guests or closed dates without a booking here, the first on ",
        calendar_day_text (first.day, day),
        "; check that they keep what they need with the new resources, hours and quota", NULL, NULL, NULL);
}

/* Yesterday's night may not be over, and buffers last up to two days. */
static uint64_t first_that_matters (struct service_call *call, const struct id *offer)
{
    const struct offer_head head = offer_head_of (call, offer);
    return calendar_bucket_s (&head) > 0
               ? calendar_bucket (call, &head, amount_less (call->time_ms, UINT64_C (3000) * ZONE_DAY_S))
               : UINT32_MAX;
}

/* Guests have their rooms until they check out, however long ago their stay has ended. `former` may be NULL. */
static size_t list_guests (struct service_call *call, const struct id *offer, const struct former_use *former,
    struct id guests[RESOURCE_GUESTS_MAX])
{
    const struct resource_side side = {.head = offer_head_of (call, offer), .former = former};
    return offer_is_overnight (&side.head)
               ? resource_guests_list (call, &side, calendar_bucket (call, &side.head, call->time_ms), &(struct id){0},
                     guests, RESOURCE_GUESTS_MAX)
               : 0;
}

static bool is_still_kept (struct service_call *call, const struct former_use *former)
{
    struct id guests[RESOURCE_GUESTS_MAX];
    return resource_kept_next (call, former, (struct range){first_that_matters (call, &former->offer), UINT64_MAX},
               &(struct resource_kept){0}) ||
           list_guests (call, &former->offer, former, guests) > 0;
}

bool catalog_sales_plan (
    struct service_call *call, const struct offer *offer, const struct offer *present, struct catalog_use *plan)
{
    struct resource_users old, *users = &plan->users;
    size_t names = 0;
    resource_users_load (call, &offer->provider, &old);
    users->former = service_alloc (call, (old.former_count + 1) * sizeof *users->former);
    for (size_t i = 0; i < old.former_count; i++)
        if (!(plan->bookings_follow && id_equal (&old.former[i].offer, &offer->offer)) &&
            is_still_kept (call, &old.former[i]))
            users->former[users->former_count++] = old.former[i];
    users->has_former = users->former_count > 0;
    const struct former_use after = use_of (offer), before = present != NULL ? use_of (present) : after;
    bool same_hours = before.day_period.from_minute == after.day_period.from_minute &&
                      before.day_period.to_minute == after.day_period.to_minute;
    if (call->rules < RULES_5 || plan->bookings_follow || (same_hours && covers (&after, &before)) ||
        counter_is_idle (call, &offer->offer) || PLANTED (THING_EDIT_FREES_SALE))
        return true;

    users->former[users->former_count++] = before;
    users->has_former = true;
    plan->keeps = true;
    for (size_t i = 0; i < users->former_count; i++)
        names += users->former[i].resources_count;
    if (users->former_count <= RESOURCE_USERS_FORMER_COUNT_MAX && names <= RESOURCE_NAMES_MAX)
        return reserve_parts_are_decided (call, takes_from, &offer->offer);
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
        "coming bookings keep too many earlier hours and resources; set bookings_follow to release them", "use");
    return false;
}

void catalog_sales_keep (struct service_call *call, const struct resource_users *users, const struct id *reservation)
{
    const struct former_use *kept = &users->former[users->former_count - 1];
    size_t mark = call->arena->used;
    struct reservation booked;
    for (size_t i = 0, count = reserve_load (call, reservation, &booked) ? booked.items_count : 0; i < count; i++) {
        const struct reserve_item *item = &booked.items[i];
        const struct range buckets = {item->first, item->first + reserve_item_taken (&booked, item)};
        bool is_needed = takes_from (call, &kept->offer, &booked, i);
        for (const struct former_use *earlier = users->former; earlier < kept && is_needed; earlier++)
            is_needed = !covers (earlier, kept) || !resource_kept_has (call, earlier, buckets, reservation);
        if (is_needed)
            resource_kept_add (call, kept, buckets, reservation);
    }
    call->arena->used = mark;
}

void catalog_sales_keep_guests (struct service_call *call, const struct resource_users *users)
{
    struct id guests[RESOURCE_GUESTS_MAX];
    const size_t count = list_guests (call, &users->former[users->former_count - 1].offer, NULL, guests);
    for (size_t i = 0; i < count; i++)
        catalog_sales_keep (call, users, &guests[i]);
}

void catalog_sales_report (struct service_call *call, const struct offer *offer, const struct id *reservation)
{
    size_t mark = call->arena->used;
    struct reservation booked;
    bool is_part = call->rules >= RULES_5 && offer->bucket_kind == BUCKET_KIND_NIGHT &&
                   reserve_load (call, reservation, &booked) && booked.has_whole;
    for (size_t i = 0; is_part && i < booked.items_count; i++)
        if (takes_from (call, &offer->offer, &booked, i))
            reserve_parts_report (call, &booked);
    call->arena->used = mark;
}
