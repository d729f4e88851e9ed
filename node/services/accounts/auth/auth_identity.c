/* A user's OpenID Connect identity. A gateway has verified it, and the node that it asked has checked the gateway's key, so
 * the calls that name an identity come from nodes (accounts/alias/alias.h).
 *
 * Invariants
 *   1. An identity joins or leaves an existing account only with its password and second factor, never by an e-mail address.
 *   2. An identity replaces the password at a login, but not the second factor.
 *   3. An identity can set an account's first password while its session lasts, and no later one.
 */
#include "node/services/accounts/auth/auth.h"

#include "node/services/accounts/contact/contact.h"
#include "schemas/generated/alias.h"

#define RESET_CODE_TTL_MS 900000

bool auth_is_node (struct service_call *call)
{
    if (!service_is_node (call))
        service_refuse (
            call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY", "only nodes make this call; log in through a gateway", NULL);
    return !call->answered;
}

bool auth_has_identity (const struct user_record *user, const struct external_identity *identity)
{
    return user->has_identity && bytes_equal (user->identity.issuer, identity->issuer) &&
           bytes_equal (user->identity.subject, identity->subject);
}

static void answer (struct service_call *call, const struct user_record *user)
{
    service_reply_ok (call, &register_reply_type, &(struct register_reply){.user = user->user, .login = user->login});
}

/* The account may exist already, if a node died before it had claimed the identity. */
void auth_register_identity_apply (struct service_call *call)
{
    const struct register_identity_request *request = call->request;
    struct user_record user;
    struct bytes login;
    if (!auth_is_node (call) || !auth_normalise (call, request->login, &login))
        return;
    if (!auth_load_user (call, login, &user) || !auth_has_identity (&user, &request->identity)) {
        if (!auth_new_user (call, login, &user))
            return;
        struct profile profile = request->profile;
        struct contact usable =
            contact_usable (&(struct contact){.has_email = profile.has_email, .email = profile.email});
        profile.has_email = usable.has_email;
        profile.email = usable.email;
        user.has_identity = user.has_profile = true;
        user.identity = request->identity;
        user.profile = profile;
        user.has_display_name = profile.has_name;
        user.display_name = profile.name;
        auth_store_user (call, &user);
    }
    answer (call, &user);
}

void auth_link_identity_apply (struct service_call *call)
{
    const struct link_identity_request *request = call->request;
    struct user_record user;
    if (!auth_is_node (call) || !auth_check_verdict (call, request->login, &user) ||
        !auth_factor_check (call, &user, request->otp))
        return;
    user.has_identity = true;
    user.identity = request->identity;
    auth_change (call, &user, AUTH_SAME_PASSWORD);
    answer (call, &user);
}

void auth_unlink_identity_apply (struct service_call *call)
{
    const struct login_request *request = call->request;
    struct user_record user;
    if (!auth_check_verdict (call, request->login, &user) || !auth_factor_check (call, &user, request->otp))
        return;
    user.has_identity = false;
    auth_change (call, &user, AUTH_SAME_PASSWORD);
    service_reply_ok (call, &empty_type, &(struct empty){0});
}

void auth_open_session_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    struct open_session_request logged = *(const struct open_session_request *) call->request;
    if (auth_is_node (call) && logged.has_reset_code && auth_check_code_length (call, logged.reset_code)) {
        prepare->kind = SERVICES_PREPARE_HASH;
        prepare->password = logged.reset_code;
        logged.reset_code = AUTH_NO_SECRET;
    }
    *logged_body = service_encode (call, &open_session_request_type, &logged);
}

void auth_open_session_apply (struct service_call *call)
{
    const struct open_session_request *request = call->request;
    struct user_record user;
    struct bytes login;
    if (!auth_is_node (call) || !auth_normalise (call, request->login, &login))
        return;
    if (!auth_load_user (call, login, &user) || !auth_has_identity (&user, &request->identity)) {
        service_refuse (
            call, STATUS_ABORTED, "CREDENTIALS_CHANGED", "the account was changed meanwhile; log in again", NULL);
        return;
    }
    if (!auth_check_unlocked (call, &user))
        return;
    if (request->has_reset_code && user.hash.len == 0) {
        if (!auth_read_hash (call, call->prepared))
            return;
        auth_forget_code (&user);
        user.has_code_hash = user.has_code_until_ms = true;
        user.code_hash = call->prepared;
        user.code_until_ms = call->time_ms + RESET_CODE_TTL_MS;
        user.has_code_session = call->rules >= RULES_6;
        user.code_session = call->request_id;
        user.version++;
        auth_store_user (call, &user);
    }
    auth_begin_session (call, &user, request->otp, true);
}
