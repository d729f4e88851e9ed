/* The rows: catalog.AddMembers, RemoveMember, ListMembers. */
#include "node/services/accounts/members/members.h"

#include "node/services/accounts/auth/auth.h"
#include "node/services/messaging/events/events.h"
#include "schemas/runtime/assert.h"

static_assert (LIST_MEMBERS_REPLY_MEMBERS_COUNT_MAX >= MEMBERS_MAX, "a list holds all members");

struct gathered {
    struct id *ids;
    size_t count;
    bool damaged;
};

static bool gather_visit (void *argument, struct bytes key, struct bytes value)
{
    struct gathered *gathered = argument;
    (void) value;
    if (gathered->count == MEMBERS_MAX || !key_read_id (key, 1 + ID_SIZE, &gathered->ids[gathered->count])) {
        gathered->damaged = true;
        return false;
    }
    gathered->count++;
    return true;
}

size_t members_gather (struct service_call *call, const struct id *provider, struct id ids[MEMBERS_MAX])
{
    struct gathered gathered = {.ids = ids};
    struct key from = key_entity (TABLE_MEMBER, provider), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, gather_visit, &gathered);
    if (gathered.damaged)
        service_damage (call);
    maitre_assert (gathered.count <= MEMBERS_MAX);
    return gathered.count;
}

/* A new role continues the membership, and with it the member's links. */
static void store (struct service_call *call, struct member *member)
{
    struct key key = key_pair (TABLE_MEMBER, &member->provider, &member->member);
    struct member present;
    if (service_load (call, &key, &member_type, &present))
        member->since_ms = present.since_ms;
    service_store (call, &key, &member_type, member);
}

static void store_owner (struct service_call *call, const struct provider *provider)
{
    struct member member;
    if (rights_load_member (call, &provider->provider, &provider->owner, &member) && member.role == MEMBER_ROLE_OWNER)
        return;
    member = (struct member){.provider = provider->provider,
        .member = provider->owner,
        .role = MEMBER_ROLE_OWNER,
        .since_ms = call->time_ms,
        .added_by = call->principal.id};
    store (call, &member);
}

void members_follow_owner (struct service_call *call, struct provider *provider, const struct provider *before)
{
    struct id ids[MEMBERS_MAX + 1];
    /* One that is older than memberships stays so: a new name must not lock its kitchen out. */
    if (!provider->has_owner || (before != NULL && !before->has_members))
        return;
    if (before != NULL && before->has_owner && !id_equal (&before->owner, &provider->owner)) {
        struct key key = key_pair (TABLE_MEMBER, &provider->provider, &before->owner);
        service_remove (call, &key);
    }
    store_owner (call, provider);
    provider->has_members = true;
    provider->members = members_gather (call, &provider->provider, ids);
}

/* ---- who is meant */

/* A login's user id, or the id given; false after refusing. */
static bool choose (struct service_call *call, bool has_login, struct bytes login, bool has_id, const struct id *id,
    struct bytes *normalised, struct id *who)
{
    *normalised = (struct bytes){0};
    if (has_login == has_id) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_MEMBER",
            "a member is named by the login of a user or by the id of an API key; give one of the two", "member");
        return false;
    }
    if (has_id) {
        *who = *id;
        return true;
    }
    if (!auth_normalise (call, login, normalised))
        return false;
    *who = auth_user_id (*normalised);
    return true;
}

bool members_open_provider (struct service_call *call, const struct id *id, struct provider *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, id);
    if (!service_load (call, &key, &provider_type, provider)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return false;
    }
    if (rights_may (call, id, RIGHT_MANAGE))
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the provider's owner and operators may do this; ask one of them", "provider");
    return false;
}

static void refuse_owner (struct service_call *call)
{
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "OWNER_STAYS",
        "this is the provider's owner; name another one with catalog.PutProvider first", "member");
}

/* Stores how many there are, and says it. */
static void finish (struct service_call *call, struct provider *provider, size_t count)
{
    struct key key = key_entity (TABLE_PROVIDER, &provider->provider);
    struct add_members_reply reply = {.provider = provider->provider, .members = count};
    struct feed_event event = {.kind = FEED_KIND_MEMBERS, .entity = provider->provider, .actor = call->principal.id};
    provider->has_members = true;
    provider->members = count;
    events_note (call, &event, &provider->provider);
    service_store (call, &key, &provider_type, provider);
    service_reply_ok (call, &add_members_reply_type, &reply);
}

/* ---- AddMembers */

static bool is_among (const struct id *who, const struct id *ids, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (id_equal (who, &ids[i]))
            return true;
    return false;
}

bool members_check_job (struct service_call *call, uint64_t role, bool has_job)
{
    if (!has_job || role == MEMBER_ROLE_STAFF)
        return true;
    service_refuse_field (
        call, STATUS_INVALID_ARGUMENT, "BAD_MEMBER", "only the role staff has jobs; leave the job out", "job");
    return false;
}

void members_add (struct service_call *call, const struct provider *present, const struct add_members_request *request,
    const struct id *by)
{
    struct provider provider = *present;
    struct id ids[MEMBERS_MAX + ADD_MEMBERS_REQUEST_MEMBERS_COUNT_MAX + 1];
    size_t count = members_gather (call, &request->provider, ids);
    if (count == 0 && provider.has_owner)
        ids[count++] = provider.owner;
    struct member *members = service_zero (call, request->members_count * sizeof *members);
    for (size_t i = 0; i < request->members_count; i++) {
        const struct new_member *wanted = &request->members[i];
        struct member *member = &members[i];
        *member = (struct member){.provider = request->provider,
            .role = wanted->role,
            .has_login = wanted->has_login,
            .since_ms = call->time_ms,
            .added_by = *by,
            .has_job = wanted->has_job,
            .job = wanted->job,
            .has_without_money = wanted->without_money,
            .without_money = wanted->without_money};
        member->has_by_operator = member->by_operator = call->rules >= RULES_6 && wanted->role == MEMBER_ROLE_OWNER &&
                                                        wanted->has_member && id_equal (by, &call->principal.id) &&
                                                        service_is_operator (call);
        if (!members_check_job (call, wanted->role, wanted->has_job || wanted->without_money) ||
            !choose (call, wanted->has_login, wanted->login, wanted->has_member, &wanted->member, &member->login,
                &member->member))
            return;
        if (wanted->has_login)
            member->member = auth_login_user (member->login, request->login_users, request->login_users_count);
        if (provider.has_owner && id_equal (&member->member, &provider.owner) && member->role != MEMBER_ROLE_OWNER) {
            refuse_owner (call);
            return;
        }
        if (!is_among (&member->member, ids, count))
            ids[count++] = member->member;
    }
    if (count > MEMBERS_MAX) {
        struct refusal refusal = {.has_limit = true, .limit = MEMBERS_MAX};
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_MEMBERS",
            "the provider would have too many members; remove some first", &refusal);
        return;
    }
    if (call->damaged)
        return;
    if (provider.has_owner)
        store_owner (call, &provider);
    for (size_t i = 0; i < request->members_count; i++)
        store (call, &members[i]);
    members_end_invitations (call, &request->provider);
    finish (call, &provider, count);
}

void members_add_apply (struct service_call *call)
{
    const struct add_members_request *request = call->request;
    struct provider provider;
    if (members_open_provider (call, &request->provider, &provider))
        members_add (call, &provider, request, &call->principal.id);
}

/* ---- RequireFactor */

static void refuse_without_factor (struct service_call *call)
{
    service_refuse (call, STATUS_PERMISSION_DENIED, "FACTOR_REQUIRED",
        "this needs a second factor; turn one on for your account, then log in again", NULL);
}

void members_require_factor_apply (struct service_call *call)
{
    const struct require_factor_request *request = call->request;
    struct key key = key_entity (TABLE_FACTOR_REQUIRED, &request->provider);
    struct provider provider;
    if (!members_open_provider (call, &request->provider, &provider))
        return;
    if (!request->required)
        service_remove (call, &key);
    else if (!provider.has_members)
        service_refuse (call, STATUS_NOT_FOUND, "NO_MEMBER", "the provider has no members yet; add them first", NULL);
    else if (call->principal.kind == PRINCIPAL_KIND_USER && !call->principal.second_factor &&
             !service_is_operator (call))
        refuse_without_factor (call); /* the owner would lose access */
    else
        service_mark (call, &key);
    if (!call->answered)
        service_reply_ok (call, &empty_type, &(struct empty){0});
}

/* ---- RemoveMember */

void members_remove_apply (struct service_call *call)
{
    const struct remove_member_request *request = call->request;
    struct provider provider;
    struct id who, ids[MEMBERS_MAX];
    struct bytes login;
    if (!members_open_provider (call, &request->provider, &provider) ||
        !choose (call, request->has_login, request->login, request->has_member, &request->member, &login, &who))
        return;
    size_t count = members_gather (call, &request->provider, ids);
    if (request->has_login)
        who = auth_login_user (login, ids, count);
    if (provider.has_owner && id_equal (&who, &provider.owner)) {
        refuse_owner (call);
        return;
    }
    if (!is_among (&who, ids, count)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_MEMBER",
            "the provider has no such member; read the list of its members", "member");
        return;
    }
    struct key key = key_pair (TABLE_MEMBER, &request->provider, &who);
    service_remove (call, &key);
    members_end_invitations (call, &request->provider);
    finish (call, &provider, count - 1);
}

/* ---- ListMembers */

void members_list_read (struct service_call *call)
{
    const struct list_members_request *request = call->request;
    struct id ids[MEMBERS_MAX];
    struct member own;
    unsigned rights = rights_of (call, &request->provider);
    if (rights == 0 && rights_lacks_factor (call, &request->provider) &&
        rights_load_member (call, &request->provider, &call->principal.id, &own)) {
        refuse_without_factor (call);
        return;
    }
    if (rights == 0) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only members of the provider and operators see who its members are; ask one of them", "provider");
        return;
    }
    size_t count = members_gather (call, &request->provider, ids);
    struct list_members_reply reply = {.members = service_alloc (call, (count + 1) * sizeof *reply.members),
        .members_count = count,
        .any_staff = count == 0};
    struct key factor = key_entity (TABLE_FACTOR_REQUIRED, &request->provider);
    struct key invited = key_entity (TABLE_INVITATIONS, &request->provider);
    struct staff_invitations all = {0};
    reply.has_factor_required = reply.factor_required = service_exists (call, &factor);
    reply.has_invitations =
        (rights & RIGHT_MANAGE) != 0 && service_load (call, &invited, &staff_invitations_type, &all);
    reply.invitations = all.invitations;
    reply.invitations_count = all.invitations_count;
    for (size_t i = 0; i < count; i++)
        if (!rights_load_member (call, &request->provider, &ids[i], &reply.members[i]))
            service_damage (call);
    if (!call->damaged)
        service_reply_ok (call, &list_members_reply_type, &reply);
}

/* ---- services_check */

struct first {
    struct id provider;
    bool found, damaged;
};

static bool first_visit (void *argument, struct bytes key, struct bytes value)
{
    struct first *first = argument;
    (void) value;
    first->found = true;
    first->damaged = !key_read_id (key, 1, &first->provider);
    return false;
}

static void recount_provider (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct id ids[MEMBERS_MAX];
    struct provider provider;
    struct member member;
    struct key key = key_entity (TABLE_PROVIDER, id);
    size_t count = members_gather (call, id, ids);
    if (!service_load (call, &key, &provider_type, &provider))
        return; /* the catalogue's check tells */
    if (count != (provider.has_members ? provider.members : 0))
        recount_drift (recount, "a provider counts other members than it has", id);
    for (size_t i = 0; i < count; i++)
        if (!rights_load_member (call, id, &ids[i], &member) || !id_equal (&member.member, &ids[i]) ||
            !id_equal (&member.provider, id))
            recount_drift (recount, "a member does not read, or is another's", id);
    if (count > 0 && provider.has_owner &&
        (!rights_load_member (call, id, &provider.owner, &member) || member.role != MEMBER_ROLE_OWNER))
        recount_drift (recount, "a provider's owner is not among its members", id);
}

/* Then from provider to provider: rows of one that is not there. */
void members_recount (struct service_call *call, struct recount *recount)
{
    recount_each (call, recount, TABLE_PROVIDER, recount_provider);
    struct key from = key_table (TABLE_MEMBER), to = from;
    key_after_prefix (&to);
    for (;;) {
        struct first first = {0};
        state_scan (call->state, key_of (&from), key_of (&to), false, first_visit, &first);
        if (!first.found)
            return;
        struct key key = key_entity (TABLE_PROVIDER, &first.provider);
        if (first.damaged || !service_exists (call, &key)) {
            recount_drift (recount, "a member of no provider", NULL);
            return;
        }
        from = key_entity (TABLE_MEMBER, &first.provider);
        key_after_prefix (&from);
    }
}
