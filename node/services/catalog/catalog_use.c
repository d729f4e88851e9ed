#include "node/services/catalog/catalog_use.h"

#include "node/services/base/amount.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/stock/days.h"

static bool sessions_overlap (const struct weekly_period *a, const struct weekly_period *b)
{
    uint64_t first_day = amount_max (a->first_day, b->first_day);
    for (uint64_t day = first_day; day <= first_day + 7; day++)
        if (schedule_begins_on (a, day) && schedule_includes (b, day * SCHEDULE_DAY_MINUTES + a->from_minute))
            return true;
    return false;
}

static const char *sessions_problem (
    struct service_call *call, const struct offer_head *head, const struct resource_use *use)
{
    const struct time_zone *zone = days_zone (call, &head->provider);
    uint64_t slot_minutes = calendar_bucket_s (head) / 60;
    uint64_t phase = schedule_minute (zone, calendar_start_s (head, calendar_slot_at (head, call->time_ms / 1000)));
    for (size_t i = 0; i < use->sessions_count; i++) {
        const struct weekly_period *session = &use->sessions[i];
        if (!zone_on_clock (calendar_bucket_s (head)) || slot_minutes == 0)
            return "only an offer by the hour or in timed slots has sessions; leave them out";
        if (!schedule_is_valid (session))
            return "a session must end after it begins, within a day; correct it";
        if (session->from_minute % slot_minutes != phase % slot_minutes ||
            session->to_minute % slot_minutes != phase % slot_minutes)
            return "a session must begin and end with the offer's hours or slots; change its times, or sell shorter "
                   "slots";
        for (size_t k = 0; k < use->sessions_count; k++)
            if (k != i && schedule_is_valid (&use->sessions[k]) && sessions_overlap (session, &use->sessions[k]))
                return "two sessions overlap; correct one, or make it an offer of its own";
    }
    return NULL;
}

static const char *day_problem (const struct resource_side *side)
{
    struct opening_period period = resource_day_period (side);
    uint64_t minutes = amount_less (period.to_minute, period.from_minute),
             buffers = side->use.before_minutes + side->use.after_minutes;
    if (side->head.bucket_kind != BUCKET_KIND_NIGHT)
        return side->use.has_day_period
                   ? "only an offer by the night or day has a day period; leave it out, or clear it"
                   : NULL;
    if (minutes == 0 || minutes > SCHEDULE_DAY_MINUTES)
        return "the day period must end after it begins, within a day; correct it";
    if (side->head.kind == OFFER_KIND_ROOM && minutes < SCHEDULE_DAY_MINUTES)
        return "a guest keeps a room between two nights, so its day period lasts 24 hours; correct it";
    if (buffers < SCHEDULE_DAY_MINUTES && minutes + buffers > SCHEDULE_DAY_MINUTES)
        return "with this buffer, each booking would take the next day too; give the hours that a day takes, or a "
               "buffer of whole days";
    return NULL;
}

/* What is wrong with the offer's use by itself; NULL: nothing. */
static const char *use_problem (struct service_call *call, const struct offer *offer)
{
    struct resource_side side = {.use = offer->use};
    struct id owner;
    uint32_t number;
    offer_head_make (offer, &side.head);
    if (calendar_bucket_s (&side.head) == 0 || offer->kind == OFFER_KIND_DISH)
        return "only what is booked by the night, hour or timed slot has resources and buffers; leave them out, or "
               "clear them";
    if (side.head.overbooking > 0)
        return "an offer with resources or buffers cannot be overbooked; remove the overbooking";
    if (resource_use_separates (&offer->use) && offer->capacity > 1 && offer->units == 0 && !offer->has_quota)
        return "a buffer keeps one court or room free; name the offer's units first, or give it the capacity 1 or "
               "sessions";
    for (size_t i = 0; i < offer->use.resources_count; i++)
        if (units_locate (call, &offer->provider, offer->use.resources[i], &owner, &number) &&
            id_equal (&owner, &offer->offer))
            return "a resource cannot contain itself, and this is one of the offer's own units; name it only in the "
                   "other offers";
    const char *problem = day_problem (&side);
    return problem != NULL ? problem : sessions_problem (call, &side.head, &offer->use);
}

static bool refuse (struct service_call *call, const char *problem)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RESOURCE", problem, "use");
    return false;
}

bool catalog_use_allows_capacity (struct service_call *call, const struct offer *offer, uint64_t capacity)
{
    struct offer changed = *offer;
    changed.capacity = capacity;
    const char *problem = resource_use_separates (&offer->use) ? use_problem (call, &changed) : NULL;
    if (problem != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RESOURCE", problem, "capacity");
    return problem == NULL;
}

static bool has_same_use (struct service_call *call, const struct offer *a, const struct offer *b)
{
    return a->has_use == b->has_use && (!a->has_use || bytes_equal (service_encode (call, &resource_use_type, &a->use),
                                                           service_encode (call, &resource_use_type, &b->use)));
}

/* ---- quotas */

/* Gives an offer the use of its quota. False after refusing. */
static bool inherit (struct service_call *call, struct offer *offer)
{
    struct offer quota;
    struct offer_head head, own;
    if (!offer->has_quota || !catalog_offer_load (call, &offer->quota, &quota))
        return true;
    if (offer->has_use && !has_same_use (call, offer, &quota))
        return refuse (
            call, "an offer has the resources, buffers and sessions of its quota; set them there, and clear them here");
    offer_head_make (&quota, &head);
    offer_head_make (offer, &own);
    if (!taken_is_hosted (call, &own, &head) && resources_need_units (resources_open (call, &head, NULL)))
        return refuse (call, RESOURCE_QUOTA_UNITS_PROBLEM);
    offer->has_use = quota.has_use;
    offer->use = quota.use;
    return true;
}

/* What the provider's quotas have against the offer's new use; NULL: nothing. */
static const char *quota_problem (struct service_call *call, const struct offer *offer, const struct quota_link *links)
{
    struct offer_head head;
    struct id owner;
    uint32_t number;
    offer_head_make (offer, &head);
    bool is_quota = taken_as_quota (links, &offer->offer);
    if (offer->has_use && offer->has_quota && is_quota)
        return "resources do not pass through two quotas; let all these offers draw on the same one";
    for (size_t i = 0; i < offer->use.resources_count; i++)
        if (units_locate (call, &offer->provider, offer->use.resources[i], &owner, &number) &&
            taken_without_units (call, links, &owner))
            return RESOURCE_QUOTA_UNITS_PROBLEM;
    return taken_without_units (call, links, &offer->offer) &&
                   resources_need_units (resources_open (call, &head, &offer->use))
               ? RESOURCE_QUOTA_UNITS_PROBLEM
               : NULL;
}

/* Loads an offer with the new use of its quota. False if it has another quota, or that use already. */
static bool load_heir (
    struct service_call *call, const struct offer *quota, const struct quota_link *link, struct offer *heir)
{
    if (!id_equal (&link->quota, &quota->offer) || !catalog_offer_load (call, &link->offer, heir))
        return false;
    bool changes = !has_same_use (call, heir, quota);
    heir->has_use = quota->has_use;
    heir->use = quota->use;
    return changes;
}

static_assert (RESOURCE_USERS_USERS_COUNT_MAX <= 64, "a bit for each user");

static uint64_t user_bit (const struct resource_users *users, const struct id *offer)
{
    for (size_t i = 0; i < users->users_count; i++)
        if (id_equal (&users->users[i].offer, offer))
            return UINT64_C (1) << i;
    return 0;
}

/* The users of which a reservation has an item or a unit. One that is being changed across shards may get any. */
static uint64_t users_of (struct service_call *call, const struct resource_users *users, const struct id *id)
{
    size_t mark = call->arena->used;
    struct key prepared = key_entity (TABLE_PREPARED, id), stored = key_entity (TABLE_RESERVATION, id);
    struct reservation booked;
    struct unit_booking units;
    uint64_t bits = 0;
    if (service_exists (call, &prepared) || !service_load (call, &stored, &reservation_type, &booked))
        return UINT64_MAX;
    for (size_t i = 0; i < booked.items_count; i++)
        bits |= user_bit (users, &booked.items[i].offer);
    units_booking_load (call, id, &units);
    for (size_t i = 0; i < units.stays_count; i++)
        for (size_t k = 0; k < units.stays[i].places_count; k++)
            bits |= user_bit (users, &units.stays[i].places[k].offer);
    call->arena->used = mark;
    return bits;
}

/* False after refusing. Each offer looks only at its own reservations, so that many offers cost no more than one. */
static bool check_heirs (struct service_call *call, const struct offer *offer, const struct catalog_use *plan)
{
    if (!taken_as_quota (plan->links, &offer->offer))
        return true;
    struct resource_users users = plan->users;
    if (!offer->has_use) /* they are leaving the list */
        resource_users_load (call, &offer->provider, &users);
    uint64_t *bits = service_alloc (call, plan->coming.count * sizeof *bits);
    for (size_t i = 0; i < plan->coming.count; i++)
        bits[i] = users_of (call, &users, &plan->coming.ids[i]);
    size_t mark = call->arena->used;
    for (const struct quota_link *link = plan->links; link != NULL; link = link->next, call->arena->used = mark) {
        struct offer heir;
        if (!load_heir (call, offer, link, &heir))
            continue;
        const char *problem = heir.has_use ? use_problem (call, &heir) : NULL;
        problem = problem != NULL ? problem : quota_problem (call, &heir, plan->links);
        if (problem != NULL) {
            service_refuse (call, STATUS_INVALID_ARGUMENT, "BAD_RESOURCE",
                service_text (call, "in an offer that draws on this quota: ", problem, NULL, NULL, NULL, NULL),
                &(struct refusal){
                    .has_field = true, .field = BYTES_LITERAL ("use"), .has_offer = true, .offer = heir.offer});
            return false;
        }
        struct reserve_ids own = {.ids = service_alloc (call, plan->coming.count * sizeof *own.ids)};
        for (uint64_t i = 0, bit = user_bit (&users, &heir.offer); i < plan->coming.count; i++)
            if ((bits[i] & bit) != 0)
                own.ids[own.count++] = plan->coming.ids[i];
        if (!catalog_clash_check (call, &heir, NULL, &own, false))
            return false;
    }
    return true;
}

/* ---- the change */

static void add_user (struct resource_users *users, const struct id *offer, const struct resource_use *use)
{
    if (users->users_count <= RESOURCE_USERS_USERS_COUNT_MAX) /* one too many is enough to refuse */
        users->users[users->users_count++] = (struct resource_user){.offer = *offer, .use = *use};
}

/* False after refusing. */
static bool plan_users (struct service_call *call, const struct offer *offer, struct catalog_use *plan)
{
    struct resource_users old, *users = &plan->users;
    size_t names = 0;
    resource_users_load (call, &offer->provider, &old);
    users->users = service_alloc (call, (RESOURCE_USERS_USERS_COUNT_MAX + 1) * sizeof *users->users);
    for (size_t i = 0; i < old.users_count; i++) {
        const struct offer_head head = offer_head_of (call, &old.users[i].offer);
        if (!taken_from (&head, &offer->offer))
            add_user (users, &head.offer, &old.users[i].use);
    }
    if (offer->has_use)
        add_user (users, &offer->offer, &offer->use);
    for (const struct quota_link *link = plan->links; link != NULL && offer->has_use; link = link->next)
        if (id_equal (&link->quota, &offer->offer))
            add_user (users, &link->offer, &offer->use);
    for (size_t i = 0; i < users->users_count; i++)
        names += users->users[i].use.resources_count;
    if (users->users_count <= RESOURCE_USERS_USERS_COUNT_MAX && names <= RESOURCE_NAMES_MAX)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
        "at most 64 offers of a provider have a use, with 512 resource names in all; clear it in an old offer", "use");
    return false;
}

bool catalog_use_plan (
    struct service_call *call, struct offer *offer, const struct offer *present, struct catalog_use *plan)
{
    if (!inherit (call, offer))
        return false;
    const char *problem = offer->has_use ? use_problem (call, offer) : NULL;
    if (problem != NULL)
        return refuse (call, problem);
    plan->changes = offer->has_use;
    if (present != NULL) {
        struct offer_head head;
        offer_head_make (present, &head);
        plan->before = resources_open (call, &head, NULL);
        plan->changes = plan->bookings_follow || !has_same_use (call, offer, present) ||
                        (plan->before != NULL && offer->kind != present->kind) ||
                        (offer->has_use && !id_equal (&offer->quota, &present->quota));
    }
    if (!plan->changes)
        return true;
    plan->links = taken_quota_links (call, &offer->provider);
    problem = quota_problem (call, offer, plan->links);
    if (problem != NULL)
        return refuse (call, problem);
    return plan_users (call, offer, plan) && catalog_sales_plan (call, offer, present, plan) &&
           (present == NULL || catalog_clash_list (call, &offer->provider, "use", &plan->coming)) &&
           catalog_clash_check (call, offer, plan, &plan->coming, !offer->has_quota) &&
           check_heirs (call, offer, plan) &&
           (present == NULL || plan->bookings_follow || call->rules < RULES_5 ||
               catalog_clash_check_tickets (call, offer, present, &plan->coming));
}

void catalog_use_commit (struct service_call *call, const struct offer *offer, const struct catalog_use *plan)
{
    struct key key = key_entity (TABLE_RESOURCE_USERS, &offer->provider);
    if (!plan->changes)
        return;
    size_t mark = call->arena->used;
    for (const struct quota_link *link = plan->links; link != NULL; link = link->next, call->arena->used = mark) {
        struct offer heir;
        if (!load_heir (call, offer, link, &heir))
            continue;
        catalog_offer_touch (call, &heir);
        catalog_offer_store (call, &heir);
    }
    if (plan->users.users_count > 0 || plan->users.has_former)
        service_store (call, &key, &resource_users_type, &plan->users);
    else
        service_remove (call, &key);
    if (plan->keeps)
        catalog_sales_keep_guests (call, &plan->users);
    for (size_t i = 0; i < plan->coming.count; i++) {
        struct units_demand demand;
        catalog_clash_demand (call, &plan->coming.ids[i], &demand);
        if (plan->keeps || plan->bookings_follow)
            catalog_sales_report (call, offer, &plan->coming.ids[i]);
        if (plan->keeps)
            catalog_sales_keep (call, &plan->users, &plan->coming.ids[i]);
        (void) inventory_move (call, &(struct inventory_change){.demand = &demand, .is_recorded = true});
    }
    (void) inventory_move (call,
        &(struct inventory_change){.set_up = &offer->provider, .frees_units = true, .former_rivals = plan->before});
}
