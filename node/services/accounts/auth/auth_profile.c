/* What a user says of himself. */
#include "node/services/accounts/auth/auth.h"

#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/accounts/contact/contact.h"
#include "schemas/runtime/assert.h"

static void answer (struct service_call *call, const struct user_record *user)
{
    struct get_profile_reply reply = {.login = user->login, .profile = user->profile, .version = user->profile_version};
    reply.has_confirmed_email = user->has_confirmed_email && !auth_is_redirected (call, user);
    reply.confirmed_email = auth_login_email (user);
    reply.has_login_email = user->has_login_email || auth_is_redirected (call, user);
    reply.login_email = reply.confirmed_email;
    reply.has_recovery_codes = user->has_factor;
    reply.recovery_codes = user->factor.recovery_count;
    reply.has_identity = user->has_identity;
    reply.identity = user->identity;
    reply.has_no_password = reply.no_password = user->hash.len == 0;
    service_reply_ok (call, &get_profile_reply_type, &reply);
}

bool auth_open_user (struct service_call *call, struct bytes login, uint64_t roles, struct user_record *user)
{
    struct bytes normalised;
    if (!auth_normalise (call, login, &normalised))
        return false;
    bool known = auth_load_user (call, normalised, user), may = (call->principal.roles & roles) != 0;
    if (known && (may || id_equal (&user->user, &call->principal.id)))
        return true;
    if (may)
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_USER", "there is no such user; check how the login is spelled", "login");
    else
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "a profile is for the user himself, and for who runs the cluster; log in as that user", "login");
    return false;
}

void auth_get_profile_read (struct service_call *call)
{
    const struct get_profile_request *request = call->request;
    struct user_record user;
    if (auth_open_user (call, request->login, ROLE_OPERATOR | ROLE_ADMIN, &user))
        answer (call, &user);
}

void auth_set_profile_apply (struct service_call *call)
{
    const struct set_profile_request *request = call->request;
    struct user_record user;
    if (!auth_open_user (call, request->login, ROLE_ADMIN, &user))
        return;
    if (request->has_version && request->version != user.profile_version) {
        struct refusal refusal = {.has_version = true, .version = user.profile_version};
        service_refuse (call, STATUS_ABORTED, "STALE_VERSION",
            "the profile has changed since you read it; read it again, then change it", &refusal);
        return;
    }
    struct profile profile = request->profile;
    if (!contact_check_email (call, &profile.email, "profile.email"))
        return;
    if (!alias_same_email (profile.email, user.profile.email))
        auth_address_changes (call, &user, profile.email);
    user.has_profile = user.has_profile_version = true;
    user.profile = profile;
    user.profile_version++;
    if (request->show_name) {
        user.has_display_name = profile.has_name;
        user.display_name = profile.name;
    }
    auth_change (call, &user, AUTH_SAME_PASSWORD);
    answer (call, &user);
}

void auth_request_confirmation_apply (struct service_call *call)
{
    const struct get_profile_request *request = call->request;
    struct user_record user;
    if (auth_open_user (call, request->login, ROLE_ADMIN, &user))
        auth_mail_confirm (call, &user);
}
