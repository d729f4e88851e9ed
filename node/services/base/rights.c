#include "node/services/base/rights.h"

#include "schemas/generated/message.h"
#include "schemas/runtime/assert.h"

#define RIGHTS_ALL                                                                                                     \
    (RIGHT_MANAGE | RIGHT_STOCK | RIGHT_BOOKINGS | RIGHT_APPROVE | RIGHT_FOR_OTHERS | RIGHT_ORDERS | RIGHT_DELIVER |   \
        RIGHT_REPORTS | RIGHT_ROOMS | RIGHT_CORRECT | RIGHT_REGISTER | RIGHT_MONEY)

/* Who delivers is asked for by role or membership alone: an owner does not claim what a courier is waiting for. */
static const unsigned rights_of_role[] = {
    [MEMBER_ROLE_OWNER] = RIGHTS_ALL & ~RIGHT_DELIVER,
    [MEMBER_ROLE_STAFF] = RIGHTS_ALL & ~(RIGHT_MANAGE | RIGHT_DELIVER),
    [MEMBER_ROLE_KITCHEN] = RIGHT_STOCK | RIGHT_ORDERS,
    [MEMBER_ROLE_COURIER] = RIGHT_DELIVER,
};

bool rights_load_member (
    struct service_call *call, const struct id *provider, const struct id *who, struct member *member)
{
    struct key key = key_pair (TABLE_MEMBER, provider, who);
    return service_load (call, &key, &member_type, member);
}

bool rights_is_machine (const struct service_call *call)
{
    return call->principal.kind == PRINCIPAL_KIND_API_KEY;
}

bool rights_is_guest (const struct service_call *call)
{
    return call->principal.kind == PRINCIPAL_KIND_GUEST;
}

void rights_refuse_guest (struct service_call *call)
{
    service_refuse (call, STATUS_PERMISSION_DENIED, "NO_GUESTS",
        "this is only for customers who have an account; register, or log in", NULL);
}

bool rights_has_account (struct service_call *call)
{
    if (!rights_is_guest (call))
        return true;
    rights_refuse_guest (call);
    return false;
}

bool rights_still_delivers (unsigned rights)
{
    return (rights & (RIGHT_DELIVER | RIGHT_ORDERS)) != 0;
}

/* What the cluster's roles give: to a machine everywhere, to people where nobody is a member yet. A key that acts by its
 * memberships has no such role (auth_keys.c). */
static unsigned rights_of_roles (const struct service_call *call)
{
    unsigned rights = rights_is_machine (call) ? RIGHT_APPROVE | RIGHT_FOR_OTHERS : 0;
    if ((call->principal.roles & ROLE_STAFF) != 0)
        rights |= RIGHT_APPROVE | RIGHT_FOR_OTHERS | RIGHT_ORDERS;
    if ((call->principal.roles & ROLE_COURIER) != 0)
        rights |= RIGHT_DELIVER;
    return rights;
}

bool rights_lacks_factor (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_FACTOR_REQUIRED, provider);
    return call->principal.kind == PRINCIPAL_KIND_USER && !call->principal.second_factor && service_exists (call, &key);
}

static unsigned denied_to_waiters (struct service_call *call, const struct id *id)
{
    struct key key = key_entity (TABLE_PROVIDER, id);
    struct provider provider = {0};
    (void) service_load (call, &key, &provider_type, &provider);
    return RIGHT_REPORTS | (provider.has_waiters_correct && !provider.waiters_correct ? RIGHT_CORRECT : 0U) |
           (provider.has_waiters_see_guests && !provider.waiters_see_guests ? RIGHT_REGISTER : 0U);
}

static bool is_about_money (const struct method *method)
{
    static const char *const services[] = {"pay.", "invoice.", "till.", "report."};
    for (size_t i = 0; method != NULL && i < sizeof services / sizeof *services; i++)
        if (strncmp (method->name, services[i], strlen (services[i])) == 0)
            return true;
    return false;
}

static unsigned rights_of_member (struct service_call *call, const struct member *member)
{
    maitre_assert (member->role < sizeof rights_of_role / sizeof *rights_of_role);
    unsigned rights = rights_of_role[member->role];
    if (member->without_money && is_about_money (call->method))
        return 0;
    if (member->without_money)
        rights &= ~(unsigned) (RIGHT_MONEY | RIGHT_REPORTS | RIGHT_CORRECT | RIGHT_ORDERS);
    return !member->has_job                  ? rights
           : member->job == STAFF_JOB_WAITER ? rights & ~denied_to_waiters (call, &member->provider)
                                             : RIGHT_ROOMS;
}

static unsigned find_rights (struct service_call *call, const struct id *provider)
{
    const struct principal *caller = &call->principal;
    struct member member;
    unsigned rights = rights_is_machine (call) ? rights_of_roles (call) : 0;
    if (service_is_operator (call))
        return rights | (RIGHTS_ALL & ~RIGHT_DELIVER) | rights_of_roles (call);
    if (caller->kind == PRINCIPAL_KIND_ANONYMOUS)
        return 0;
    if (rights_load_member (call, provider, &caller->id, &member))
        return rights_lacks_factor (call, provider) ? 0 : rights | rights_of_member (call, &member);
    struct key key = key_entity (TABLE_PROVIDER, provider);
    struct provider stored;
    bool exists = service_load (call, &key, &provider_type, &stored);
    if (exists && stored.has_members)
        return rights;
    rights |= rights_of_roles (call);
    if (exists && stored.has_owner && id_equal (&stored.owner, &caller->id))
        rights |= RIGHT_MANAGE | RIGHT_STOCK | RIGHT_BOOKINGS | RIGHT_APPROVE | RIGHT_ORDERS | RIGHT_REPORTS |
                  RIGHT_ROOMS | RIGHT_CORRECT | RIGHT_REGISTER | RIGHT_MONEY;
    return rights;
}

unsigned rights_of (struct service_call *call, const struct id *provider)
{
    size_t mark = call->arena->used;
    unsigned rights = find_rights (call, provider);
    maitre_assert (mark <= call->arena->used);
    call->arena->used = mark;
    return rights;
}

bool rights_check_waiter (struct service_call *call, const struct id *provider, enum right right, const char *field)
{
    if ((rights_of (call, provider) & (RIGHT_BOOKINGS | right)) != RIGHT_BOOKINGS)
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        right == RIGHT_CORRECT
            ? (rights_of (call, provider) & RIGHT_MONEY) == 0
                  ? "your role does not lower a bill; ask the front desk"
                  : "the owner does not let waiters give money back or lower a bill; ask the front desk"
            : "the owner does not let waiters use the guest register; ask the front desk",
        field);
    return false;
}

bool rights_is_member (struct service_call *call, const struct provider *provider)
{
    size_t mark = call->arena->used;
    const struct id *caller = &call->principal.id;
    struct member member;
    bool has = rights_load_member (call, &provider->provider, caller, &member) ||
               (provider->has_owner && id_equal (&provider->owner, caller));
    call->arena->used = mark;
    return has;
}

bool rights_answers_messages (struct service_call *call, const struct id *provider, bool on_order)
{
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_PROVIDER, provider);
    struct provider stored;
    bool answers =
        service_load (call, &key, &provider_type, &stored) && rights_is_member (call, &stored) &&
        (rights_may (call, provider, RIGHT_BOOKINGS) || (on_order && rights_may (call, provider, RIGHT_ORDERS)));
    call->arena->used = mark;
    return answers;
}

bool rights_in_conversation (struct service_call *call, const struct id *conversation)
{
    size_t mark = call->arena->used;
    struct key key = key_pair (TABLE_TALKER, conversation, &call->principal.id);
    struct talker talker;
    bool in = service_load (call, &key, &talker_type, &talker) && !talker.left;
    struct key head = key_entity (TABLE_CONVERSATION, conversation);
    struct conversation stored;
    in = in || (service_load (call, &head, &conversation_type, &stored) && stored.has_provider &&
                   rights_answers_messages (call, &stored.provider, stored.is_order));
    call->arena->used = mark;
    return in;
}

bool rights_may_buy (struct service_call *call)
{
    if (call->principal.kind != PRINCIPAL_KIND_USER || call->principal.roles != 0)
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "NO_ROLE",
        "an administrator took all roles from your account; ask one for the role customer", NULL);
    return false;
}
