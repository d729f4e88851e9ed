#include "node/services/accounts/auth/auth.h"

#include "node/services/base/ids.h"
#include "node/services/base/outcomes/outcomes.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

#define VERDICT_BYTES 9

static_assert (AUTH_NOBODY_VERSION < 1, "the first version of anybody's credentials is not nobody's");

/* A PHC string out of call->prepared. False after refusing. */
bool auth_read_hash (struct service_call *call, struct bytes hash)
{
    if (hash.len > 0 && hash.len <= PASSWORD_HASH_LEN_MAX && codec_utf8_valid (hash))
        return true;
    service_refuse (call, STATUS_INTERNAL, "NOT_PREPARED",
        "the node proposed this call without a password hash; report this, then try again", NULL);
    return false;
}

/* ---- Register */

static bool login_is_free (struct service_call *call, struct bytes normalised, const struct id *user)
{
    maitre_assert (id_hash (user) == placement_hash_user (normalised));
    struct key id_key = key_entity (TABLE_USER_ID, user);
    struct user_record present;
    /* Two logins with one id: about as likely as two equal random ids, but it must not hand over an account. */
    if (!auth_load_user (call, normalised, &present) && !service_exists (call, &id_key) &&
        ids_is_free (call, user, ID_KIND_USER))
        return true;
    service_refuse_field (call, STATUS_ALREADY_EXISTS, "LOGIN_TAKEN",
        "there is a user with this login; log in, or choose another", "login");
    return false;
}

static bool may_register (struct service_call *call, struct bytes normalised)
{
    struct user_record before;
    const struct id user =
        auth_user_id_after (normalised, auth_load_deleted (call, normalised, &before) ? before.users_before + 1 : 0);
    return login_is_free (call, normalised, &user);
}

void auth_register_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct register_request *request = call->request;
    struct bytes normalised;
    if (!auth_normalise (call, request->login, &normalised))
        return;
    if (!may_register (call, normalised))
        return; /* before any hashing: a name that is taken stays taken */
    struct register_request logged = *request;
    logged.password = AUTH_NO_SECRET;
    maitre_assert (prepare->kind == SERVICES_PREPARE_NONE);
    maitre_assert (prepare->kind == SERVICES_PREPARE_NONE);
    prepare->kind = SERVICES_PREPARE_HASH;
    prepare->password = request->password;
    *logged_body = service_encode (call, &register_request_type, &logged);
    maitre_assert (logged_body->data != call->body.data);
}

bool auth_new_user (struct service_call *call, struct bytes normalised, struct user_record *user)
{
    struct user_record before;
    bool was_taken = auth_load_deleted (call, normalised, &before);
    uint64_t users_before = was_taken ? before.users_before + 1 : 0;
    struct id id = auth_user_id_after (normalised, users_before);
    if (!login_is_free (call, normalised, &id))
        return false;
    *user = (struct user_record){.user = id,
        .login = normalised,
        .roles = ROLE_CUSTOMER,
        .hash = BYTES_LITERAL (""),
        .version = was_taken ? before.version + 1 : 1, /* no verdict about the one before counts for this one */
        .created_ms = call->time_ms,
        .has_users_before = was_taken,
        .users_before = users_before};
    struct key id_key = key_entity (TABLE_USER_ID, &id);
    maitre_assert (user->version > AUTH_NOBODY_VERSION);
    state_put (call->state, key_of (&id_key), normalised);
    return true;
}

void auth_register_apply (struct service_call *call)
{
    const struct register_request *request = call->request;
    struct bytes normalised;
    struct user_record user;
    if (!auth_normalise (call, request->login, &normalised) || !auth_read_hash (call, call->prepared) ||
        !may_register (call, normalised) || !auth_link_register (call, request->address.proof, normalised) ||
        !auth_new_user (call, normalised, &user))
        return;
    user.hash = call->prepared;
    user.has_display_name = request->has_display_name;
    user.display_name = request->display_name;
    if (request->has_address) { /* the node that the client asked has verified its proof */
        user.has_profile = user.profile.has_email = user.has_confirmed_email = true;
        user.profile.email = user.confirmed_email = request->address.email;
    }
    auth_store_user (call, &user);
    struct register_reply reply = {.user = user.user, .login = normalised};
    service_reply_ok (call, &register_reply_type, &reply);
}

/* ---- SetRole */

void auth_set_role_apply (struct service_call *call)
{
    const struct set_role_request *request = call->request;
    struct bytes normalised;
    struct user_record user;
    if (!auth_is_admin (call, "only an administrator gives roles; ask one, or use an administrator's API key"))
        return;
    if (!auth_normalise (call, request->login, &normalised))
        return;
    if (!auth_load_user (call, normalised, &user)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_USER",
            "there is no user with this login; check its spelling, or register it first", "login");
        return;
    }
    user.roles = request->roles;
    maitre_assert (user.roles <= ROLE_SET_MAX);
    maitre_assert ((call->principal.roles & ROLE_ADMIN) != 0);
    auth_store_user (call, &user);
    struct set_role_reply reply = {
        .user = user.user, .roles = user.locked ? 0 : user.roles, .has_changed_ms = true, .changed_ms = call->time_ms};
    service_reply_ok (call, &set_role_reply_type, &reply);
}

/* ---- ChangePassword */

void auth_change_password_prepare (
    struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct change_password_request *request = call->request;
    struct bytes normalised;
    struct user_record user;
    if (!auth_normalise (call, request->login, &normalised))
        return;
    bool known = auth_load_user (call, normalised, &user);
    auth_prepare_verify (prepare, known ? &user : NULL, call->body);
    prepare->kind = SERVICES_PREPARE_CHANGE;
    struct change_password_request logged = *request;
    logged.old_password = logged.new_password = AUTH_NO_SECRET;
    *logged_body = service_encode (call, &change_password_request_type, &logged);
    maitre_assert (prepare->kind == SERVICES_PREPARE_CHANGE);
    maitre_assert (logged_body->data != call->body.data);
}

/* A repeat comes with a password that is the old one by now: what was decided about it stands, and the reply tells a stranger
 * nothing. */
bool auth_change_password_guard (struct service_call *call)
{
    maitre_assert (!call->answered);
    const struct change_password_request *request = call->request;
    struct request_record record;
    struct user_record user;
    return outcomes_find (call, &call->request_id, &call->principal.id, &record) ||
           auth_check_verdict (call, request->login, &user);
}

void auth_change_password_apply (struct service_call *call)
{
    const struct change_password_request *request = call->request;
    struct user_record user;
    if (!auth_check_verdict (call, request->login, &user) || !auth_factor_check (call, &user, request->otp))
        return;
    maitre_assert (call->prepared.len >= VERDICT_BYTES);
    struct bytes hash = bytes_of (call->prepared.data + VERDICT_BYTES, call->prepared.len - VERDICT_BYTES);
    if (!auth_read_hash (call, hash))
        return;
    auth_finish_change (call, &user, hash);
}
