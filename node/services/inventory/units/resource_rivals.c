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
        shares = quota != NULL ? !are_partners (self, quota) : shares;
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
    *self =
        (struct resources){.call = call, .own = {*head, use != NULL ? *use : resource_use_of (&users, &head->offer)}};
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
