#include "node/services/base/link.h"

#include "node/services/base/rights.h"
#include "schemas/generated/work.h"

struct link_maker link_maker_of_member (struct service_call *call, const struct id *provider, const struct id *who)
{
    struct link_maker maker = {.who = *who, .right = LINK_RIGHT_MEMBER};
    struct member member;
    if (rights_load_member (call, provider, who, &member)) {
        maker.has_member_since_ms = true;
        maker.member_since_ms = member.since_ms;
    }
    return maker;
}

struct link_maker link_maker_of_caller (struct service_call *call, const struct id *provider)
{
    const struct principal *caller = &call->principal;
    if (!service_is_operator (call))
        return link_maker_of_member (call, provider, &caller->id);
    return (struct link_maker){.who = caller->id,
        .right = caller->kind == PRINCIPAL_KIND_USER ? LINK_RIGHT_OPERATOR_ACCOUNT : LINK_RIGHT_OPERATOR_KEY};
}

bool link_maker_of_calendar (const struct calendar *calendar, struct link_maker *maker)
{
    *maker = calendar->has_maker ? calendar->maker
                                 : (struct link_maker){.who = calendar->member, .right = LINK_RIGHT_MEMBER};
    return calendar->has_maker || calendar->has_member;
}

bool link_calendar_is_of (const struct calendar *calendar, const struct id *who)
{
    struct link_maker maker;
    return calendar->has_key && link_maker_of_calendar (calendar, &maker) && id_equal (&maker.who, who);
}

static bool membership_holds (
    struct service_call *call, const struct id *provider, const struct link_maker *maker, enum right right)
{
    struct member member;
    if (maker->right != LINK_RIGHT_MEMBER)
        return true;
    if (maker->has_member_since_ms &&
        !(rights_load_member (call, provider, &maker->who, &member) && member.since_ms == maker->member_since_ms))
        return false;
    struct service_call as_member = *call;
    as_member.principal = (struct principal){.id = maker->who, .kind = PRINCIPAL_KIND_USER, .second_factor = true};
    bool may = rights_may (&as_member, provider, right);
    call->damaged = as_member.damaged;
    return may;
}

bool link_maker_manages (struct service_call *call, const struct id *provider, const struct link_maker *maker)
{
    return membership_holds (call, provider, maker, RIGHT_MANAGE);
}

bool link_calendar_works (struct service_call *call, const struct calendar *calendar)
{
    struct link_maker maker;
    return !link_maker_of_calendar (calendar, &maker) ||
           membership_holds (call, &calendar->provider, &maker, calendar->has_offer ? RIGHT_MANAGE : RIGHT_BOOKINGS);
}

bool link_account_holds (const struct link_maker *maker, const struct get_user_reply *account)
{
    return !account->locked &&
           (maker->right == LINK_RIGHT_MEMBER || (account->roles & (ROLE_OPERATOR | ROLE_ADMIN)) != 0);
}

/* admin.token is in no list. Any other maker who is not found was an account that has been deleted. */
bool link_key_holds (const struct link_maker *maker, const struct api_key *key, uint64_t now_ms)
{
    if (key == NULL)
        return maker->right == LINK_RIGHT_OPERATOR_KEY;
    return (!key->revoked || key->keeps_links) && !(key->has_expires_ms && key->expires_ms <= now_ms);
}

bool link_successor_of_key (const struct api_key *key, uint64_t now_ms, struct link_maker *successor)
{
    bool is_operator = (key->roles & (ROLE_OPERATOR | ROLE_ADMIN)) != 0;
    *successor =
        (struct link_maker){.who = key->key, .right = is_operator ? LINK_RIGHT_OPERATOR_KEY : LINK_RIGHT_MEMBER};
    return !key->revoked && link_key_holds (successor, key, now_ms) &&
           (!key->has_scope || key->scope == KEY_SCOPE_ALL_PROVIDERS || key->scope == KEY_SCOPE_MEMBERSHIPS);
}

static bool find_inviter (
    struct service_call *call, const struct check_link_request *request, struct check_link_reply *reply)
{
    const struct key key = key_entity (TABLE_INVITATIONS, &request->link);
    struct staff_invitations all = {0};
    (void) service_load (call, &key, &staff_invitations_type, &all);
    for (size_t i = 0; i < all.invitations_count; i++)
        if (bytes_equal (all.invitations[i].digest, request->invitation)) {
            *reply = (struct check_link_reply){.has_maker = true,
                .maker = all.invitations[i].maker,
                .has_invited_ms = true,
                .invited_ms = id_time_ms (&all.invitations[i].invitation)};
            return true;
        }
    return false;
}

void link_check_read (struct service_call *call)
{
    const struct check_link_request *request = call->request;
    struct key hook_key = key_entity (TABLE_HOOK, &request->link);
    struct key calendar_key = key_entity (TABLE_CALENDAR, &request->link);
    struct check_link_reply reply = {0};
    struct calendar calendar;
    struct hook hook;
    bool works = false;
    if (request->has_invitation) {
        works = rights_may (call, &request->link, RIGHT_MANAGE) && find_inviter (call, request, &reply);
    } else if (service_load (call, &hook_key, &hook_type, &hook)) {
        reply = (struct check_link_reply){.has_maker = hook.has_maker, .maker = hook.maker};
        works = rights_may (call, &hook.provider, RIGHT_MANAGE) &&
                (!hook.has_maker || membership_holds (call, &hook.provider, &hook.maker, RIGHT_MANAGE));
    } else if (service_load (call, &calendar_key, &calendar_type, &calendar)) {
        reply.has_maker = link_maker_of_calendar (&calendar, &reply.maker);
        works = rights_may (call, &calendar.provider, RIGHT_BOOKINGS) && calendar.has_key &&
                link_calendar_works (call, &calendar);
    }
    if (works)
        service_reply_ok (call, &check_link_reply_type, &reply);
    else
        service_refuse (call, STATUS_NOT_FOUND, "NO_LINK", LINK_ENDED_MESSAGE, NULL);
}
