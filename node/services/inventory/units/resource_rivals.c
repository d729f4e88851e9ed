/* Which offers and units stand in each other's way. */
#include "node/services/inventory/units/resource.h"

#include "node/services/inventory/stock/days.h"

void resource_users_load (struct service_call *call, const struct id *provider, struct resource_users *users)
{
    struct key key = key_entity (TABLE_RESOURCE_USERS, provider);
    if (!service_load (call, &key, &resource_users_type, users))
        *users = (struct resource_users){0};
}

bool resource_use_names (const struct resource_use *use, struct bytes name)
{
    meter_charge (use->resources_count);
    for (size_t i = 0; i < use->resources_count; i++)
        if (bytes_equal (use->resources[i], name))
            return true;
    return false;
}

bool resource_is_named (struct service_call *call, const struct id *provider, struct bytes name)
{
    struct resource_users users;
    resource_users_load (call, provider, &users);
    for (size_t i = 0; i < users.users_count; i++)
        if (resource_use_names (&users.users[i].use, name))
            return true;
    for (size_t i = 0; i < users.former_count; i++) {
        const struct former_use *former = &users.former[i];
        const struct offer_head head = offer_head_of (call, &former->offer);
        if (resource_use_names (
                &(struct resource_use){.resources = former->resources, .resources_count = former->resources_count},
                name) &&
            resource_kept_next (
                call, former, (struct range){units_past_before (call, &head), UINT64_MAX}, &(struct resource_kept){0}))
            return true;
    }
    return false;
}

bool resource_use_needs (struct service_call *call, const struct resource_use *use, const struct resource_side *other)
{
    struct id offer;
    uint32_t number;
    bool needs = other->use.resources_count > 0;
    for (size_t i = 0; needs && i < other->use.resources_count; i++)
        needs = resource_use_names (use, other->use.resources[i]);
    for (size_t i = 0; !needs && (other->head.features & OFFER_HAS_UNITS) != 0 && i < use->resources_count; i++)
        needs = units_locate (call, &other->head.provider, use->resources[i], &offer, &number) &&
                id_equal (&offer, &other->head.offer);
    return needs;
}

struct opening_period resource_day_period (const struct resource_side *side)
{
    uint64_t from = side->head.kind == OFFER_KIND_ROOM ? SCHEDULE_DAY_MINUTES / 2 : 0;
    return side->use.has_day_period
               ? side->use.day_period
               : (struct opening_period){.from_minute = from, .to_minute = from + SCHEDULE_DAY_MINUTES};
}

struct resource_use resource_use_of (const struct resource_users *users, const struct id *offer)
{
    for (size_t i = 0; i < users->users_count; i++)
        if (id_equal (&users->users[i].offer, offer))
            return users->users[i].use;
    return (struct resource_use){0};
}

static void add_rival (struct resources *self, const struct resource_users *users, const struct id *offer,
    uint32_t unit, uint32_t own_unit)
{
    struct resource_rival rival = {
        self->rivals, self->rivals != NULL ? self->rivals->side : &self->own, unit, own_unit};
    if (!id_equal (&rival.side->head.offer, offer)) {
        struct resource_side side = {offer_head_of (self->call, offer), self->own.use};
        if (taken_by_both (&self->own.head, &side.head) == NULL)
            side.use = resource_use_of (users, offer);
        rival.side = service_clone (self->call, &side, 1, 0, sizeof side);
    }
    if (calendar_bucket_s (&rival.side->head) > 0)
        self->rivals = service_clone (self->call, &rival, 1, 0, sizeof rival);
}

/* Whether the two offers fill one quota side by side, as the adults and children of a class do. */
static bool are_partners (const struct resources *self, const struct id *quota)
{
    const struct resource_use *use = &self->own.use;
    return !resource_use_separates (use) &&
           (use->sessions_count > 0 || offer_head_of (self->call, quota).capacity != 1);
}

static void add_user (struct resources *self, const struct resource_users *users, const struct resource_user *user)
{
    const struct offer_head *head = &self->own.head;
    struct id offer;
    uint32_t number;
    bool shares = false;
    for (size_t i = 0; i < user->use.resources_count && !shares; i++)
        shares = resource_use_names (&self->own.use, user->use.resources[i]);
    if (shares || resource_use_separates (&self->own.use)) {
        const struct offer_head other = offer_head_of (self->call, &user->offer);
        const struct id *quota = taken_by_both (head, &other);
        const struct id host = taken_host (self->call, head).offer, other_host = taken_host (self->call, &other).offer;
        shares = quota != NULL ? !id_equal (&host, &other_host) && !are_partners (self, quota) : shares;
    }
    if (shares) {
        add_rival (self, users, &user->offer, RESOURCE_WHOLE, RESOURCE_WHOLE);
        return;
    }
    for (size_t i = 0; i < user->use.resources_count && (head->features & OFFER_HAS_UNITS) != 0; i++)
        if (units_locate (self->call, &head->provider, user->use.resources[i], &offer, &number) &&
            id_equal (&offer, &head->offer))
            add_rival (self, users, &user->offer, RESOURCE_WHOLE, number);
}

static void add_side (struct resources *self, const struct resource_side *side, uint32_t unit, uint32_t own_unit)
{
    self->rivals = service_clone (
        self->call, &(struct resource_rival){self->rivals, side, unit, own_unit}, 1, 0, sizeof *self->rivals);
}

static bool is_unit_of (
    const struct resources *self, const struct offer_head *head, struct bytes name, uint32_t *number)
{
    struct id offer;
    return (head->features & OFFER_HAS_UNITS) != 0 &&
           units_locate (self->call, &head->provider, name, &offer, number) && id_equal (&offer, &head->offer);
}

static void add_kept_names (
    struct resources *self, const struct resource_side *side, const struct bytes *names, size_t count)
{
    uint32_t number;
    for (size_t i = 0; i < count; i++) {
        if (resource_use_names (&self->own.use, names[i])) {
            add_side (self, side, RESOURCE_WHOLE, RESOURCE_WHOLE);
            return;
        }
        if (is_unit_of (self, &self->own.head, names[i], &number))
            add_side (self, side, RESOURCE_WHOLE, number);
    }
}

/* For a new sale, the kept hours also count for the offer's present resources, and against the offer itself. Between
 * rooms, only the night counts. */
static void add_former (
    struct resources *self, const struct resource_users *users, const struct former_use *former, bool for_sale)
{
    const struct offer_head *own = &self->own.head;
    struct resource_side *side = service_alloc (self->call, sizeof *side);
    uint32_t number;
    *side = (struct resource_side){
        offer_head_of (self->call, &former->offer), resource_use_of (users, &former->offer), former};
    const struct opening_period present = resource_day_period (side);
    bool are_rooms = offer_is_overnight (own) && offer_is_overnight (&side->head);
    bool lasts_longer =
        side->head.bucket_kind == BUCKET_KIND_NIGHT && !are_rooms &&
        (former->day_period.from_minute < present.from_minute || former->day_period.to_minute > present.to_minute);
    side->use.has_day_period = true;
    side->use.day_period = are_rooms ? resource_day_period (&self->own) : former->day_period;
    if (calendar_bucket_s (&side->head) == 0)
        return;
    if (taken_from (own, &former->offer)) {
        number = units_offer_has_some (self->call, &side->head) ? RESOURCE_EACH : RESOURCE_WHOLE;
        if (for_sale && lasts_longer && (number == RESOURCE_EACH || side->head.capacity == 1))
            add_side (self, side, number, number);
        return;
    }
    add_kept_names (self, side, former->resources, former->resources_count);
    if (for_sale && lasts_longer)
        add_kept_names (self, side, side->use.resources, side->use.resources_count);
    for (size_t i = 0; lasts_longer && i < self->own.use.resources_count; i++)
        if (is_unit_of (self, &side->head, self->own.use.resources[i], &number))
            add_side (self, side, number, RESOURCE_WHOLE);
}

struct resources *resources_open (
    struct service_call *call, const struct offer_head *head, const struct resource_use *use)
{
    if ((head->features & (OFFER_HAS_USE | OFFER_HAS_UNITS)) == 0 || calendar_bucket_s (head) == 0)
        return NULL;
    size_t mark = call->arena->used;
    struct resource_users users;
    struct id offer;
    resource_users_load (call, &head->provider, &users);
    struct resources *self = service_alloc (call, sizeof *self);
    *self = (struct resources){.call = call,
        .own = {*head, use != NULL ? *use : resource_use_of (&users, &head->offer)},
        .claims = claim_view_of (call)};
    uint32_t number;
    if (resource_use_separates (&self->own.use)) {
        number = units_offer_has_some (call, head) ? RESOURCE_EACH : RESOURCE_WHOLE;
        add_rival (self, &users, &head->offer, number, number);
    }
    for (size_t i = 0; i < self->own.use.resources_count; i++)
        if (units_locate (call, &head->provider, self->own.use.resources[i], &offer, &number) &&
            !id_equal (&offer, &head->offer))
            add_rival (self, &users, &offer, number, RESOURCE_WHOLE);
    for (size_t i = 0; i < users.users_count; i++)
        if (!id_equal (&users.users[i].offer, &head->offer))
            add_user (self, &users, &users.users[i]);
    for (size_t i = 0; i < users.former_count; i++)
        add_former (self, &users, &users.former[i], use == NULL);
    if (self->rivals == NULL) {
        call->arena->used = mark;
        return NULL;
    }
    self->zone = days_zone (call, &head->provider);
    return self;
}

bool resources_need_units (const struct resources *self)
{
    for (const struct resource_rival *rival = self != NULL ? self->rivals : NULL; rival != NULL; rival = rival->next)
        if (rival->own_unit != RESOURCE_WHOLE)
            return true;
    return false;
}
