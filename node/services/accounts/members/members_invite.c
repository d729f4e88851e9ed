/* Invitations by mail. maitre-worker makes the link's code and registers it, so only the mailbox has it. An invitation works once,
 * for a week, and while whoever made it is still an owner. */
#include "node/services/accounts/members/members.h"

#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/accounts/auth/auth.h"
#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/group/group.h"
#include "node/services/base/link.h"
#include "node/services/messaging/work/work.h"

#define INVITATION_TTL_MS 604800000

/* With room for one more. */
static struct staff_invitations load (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_INVITATIONS, provider);
    struct staff_invitations all = {0};
    (void) service_load (call, &key, &staff_invitations_type, &all);
    all.invitations = service_clone (call, all.invitations, all.invitations_count, 1, sizeof *all.invitations);
    return all;
}

static void store (struct service_call *call, const struct id *provider, const struct staff_invitations *all)
{
    struct key key = key_entity (TABLE_INVITATIONS, provider);
    if (all->invitations_count > 0)
        service_store (call, &key, &staff_invitations_type, all);
    else
        service_remove (call, &key);
}

/* Returns whether there was one. */
static bool drop (struct staff_invitations *all, struct bytes email)
{
    size_t count = all->invitations_count;
    all->invitations_count = 0;
    for (size_t i = 0; i < count; i++)
        if (!alias_same_email (all->invitations[i].email, email))
            all->invitations[all->invitations_count++] = all->invitations[i];
    return all->invitations_count < count;
}

void members_end_invitations (struct service_call *call, const struct id *provider)
{
    struct staff_invitations all = load (call, provider), kept = {.invitations = all.invitations};
    for (size_t i = 0; i < all.invitations_count; i++)
        if (link_maker_manages (call, provider, &all.invitations[i].maker))
            kept.invitations[kept.invitations_count++] = all.invitations[i];
    if (kept.invitations_count < all.invitations_count)
        store (call, provider, &kept);
}

static void refuse_unknown (struct service_call *call)
{
    service_refuse (call, STATUS_NOT_FOUND, "NO_INVITATION",
        "the invitation was used or withdrawn, or has expired; ask the owner for a new one", NULL);
}

/* By its id, or else by the digest of its code. NULL after refusing. */
static struct staff_invitation *find (struct service_call *call, const struct id *provider,
    const struct staff_invitations *all, const struct id *id, struct bytes digest)
{
    for (size_t i = 0; i < all->invitations_count; i++) {
        struct staff_invitation *one = &all->invitations[i];
        if ((id != NULL ? id_equal (id, &one->invitation) : bytes_equal (digest, one->digest)) &&
            call->time_ms < one->expires_ms && link_maker_manages (call, provider, &one->maker))
            return one;
    }
    refuse_unknown (call);
    return NULL;
}

void members_invite_apply (struct service_call *call)
{
    const struct invite_member_request *request = call->request;
    struct provider provider;
    struct staff_invitation made = {.invitation = id_make (call->time_ms, id_hash (&request->provider), call->index),
        .email = request->email,
        .role = request->role,
        .has_job = request->has_job,
        .job = request->job,
        .has_without_money = request->without_money,
        .without_money = request->without_money,
        .expires_ms = call->time_ms + INVITATION_TTL_MS,
        .has_maker = true,
        .maker = link_maker_of_caller (call, &request->provider)};
    if (!members_open_provider (call, &request->provider, &provider) ||
        !members_check_job (call, made.role, made.has_job || made.without_money) ||
        !contact_check_email (call, &made.email, "email"))
        return;
    struct staff_invitations all = load (call, &request->provider);
    (void) drop (&all, made.email);
    if (made.email.len == 0) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_EMAIL", "the address is empty; give one", "email");
    } else if (all.invitations_count == STAFF_INVITATIONS_INVITATIONS_COUNT_MAX) {
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_MEMBERS",
            "the provider has too many invitations; withdraw some first",
            &(struct refusal){.has_limit = true, .limit = all.invitations_count});
    } else if (auth_mail_add (call, AUTH_MAIL_INVITATION, &request->provider, &made.invitation)) {
        all.invitations[all.invitations_count++] = made;
        store (call, &request->provider, &all);
        service_reply_ok (call, &staff_invitation_type, &made);
    }
}

void members_withdraw_apply (struct service_call *call)
{
    const struct withdraw_invitation_request *request = call->request;
    struct provider provider;
    if (!members_open_provider (call, &request->provider, &provider))
        return;
    struct staff_invitations all = load (call, &request->provider);
    if (!drop (&all, request->email)) {
        refuse_unknown (call);
        return;
    }
    store (call, &request->provider, &all);
    service_reply_ok (call, &empty_type, &(struct empty){0});
}

void members_issue_apply (struct service_call *call)
{
    const struct issue_invitation_request *request = call->request;
    if (!work_is_worker (call) || !auth_check_code_length (call, request->code) ||
        group_issue_invitation (call, request))
        return;
    struct staff_invitations all = load (call, &request->provider);
    struct staff_invitation *found = find (call, &request->provider, &all, &request->invitation, (struct bytes){0});
    if (found == NULL)
        return;
    found->has_digest = true;
    found->digest = auth_digest (call, request->code);
    store (call, &request->provider, &all);
    service_reply_ok (call, &staff_invitation_type, found);
}

void members_accept_apply (struct service_call *call)
{
    const struct accept_invitation_request *request = call->request;
    struct key key = key_entity (TABLE_PROVIDER, &request->provider);
    struct id user = call->principal.id;
    struct provider provider;
    struct bytes login;
    if (!auth_normalise (call, request->login, &login))
        return;
    if (call->principal.kind != PRINCIPAL_KIND_USER || auth_login_among (login, &user, 1) == NULL) {
        service_refuse_field (
            call, STATUS_PERMISSION_DENIED, "NOT_YOURS", "this is not your login; log in, and name your own", "login");
        return;
    }
    if (request->has_group_invitation) {
        if (!group_accept_invitation (call, request))
            refuse_unknown (call);
        return;
    }
    struct staff_invitations all = load (call, &request->provider);
    const struct staff_invitation *found =
        find (call, &request->provider, &all, NULL, auth_digest (call, request->code));
    if (found == NULL)
        return;
    struct new_member member = {.has_login = true,
        .login = login,
        .role = found->role,
        .has_job = found->has_job,
        .job = found->job,
        .has_without_money = found->without_money,
        .without_money = found->without_money};
    struct add_members_request add = {.provider = request->provider,
        .members = &member,
        .members_count = 1,
        .login_users = &user,
        .login_users_count = 1};
    if (!service_load (call, &key, &provider_type, &provider))
        refuse_unknown (call);
    else if (rights_is_member (call, &provider))
        service_refuse (call, STATUS_ALREADY_EXISTS, "EXISTS",
            "you work for this provider already; ask its owner to change your role", NULL);
    else
        members_add (call, &provider, &add, &found->maker.who);
    if (call->reply->status == STATUS_OK && drop (&all, found->email))
        store (call, &request->provider, &all);
}
