/* What administrators do with users: look up, lock, give a new password, delete. */
#include "node/services/accounts/auth/auth.h"

#include "schemas/generated/pay.h"
#include "schemas/runtime/assert.h"

bool auth_is_admin (struct service_call *call, const char *message)
{
    if ((call->principal.roles & ROLE_ADMIN) != 0)
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY", message, NULL);
    return false;
}

static void refuse_nobody (struct service_call *call, const char *field)
{
    service_refuse_field (
        call, STATUS_NOT_FOUND, "NO_USER", "there is no such user; check the spelling, or the digits", field);
}

/* ---- who is it? */

static void answer_user (struct service_call *call, const struct user_record *user)
{
    struct get_user_reply reply = {.user = user->user,
        .login = user->login,
        .roles = user->roles,
        .created_ms = user->created_ms,
        .has_display_name = user->has_display_name,
        .display_name = user->display_name,
        .has_locked_ms = user->has_locked_ms,
        .locked_ms = user->locked_ms,
        .has_locked = user->locked,
        .locked = user->locked};
    service_reply_ok (call, &get_user_reply_type, &reply);
}

static bool may_look (struct service_call *call, const struct id *user)
{
    if (service_is_operator (call) || (user != NULL && id_equal (user, &call->principal.id)))
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
        "only operators look others up; ask one, or look yourself up by the id that auth.WhoAmI tells", NULL);
    return false;
}

void auth_get_user_read (struct service_call *call)
{
    const struct get_user_request *request = call->request;
    struct key id_key = key_entity (TABLE_USER_ID, &request->user);
    struct bytes login;
    struct user_record user;
    if (!may_look (call, &request->user))
        return;
    if (state_get (call->state, key_of (&id_key), &login) && auth_load_user (call, service_copy (call, login), &user))
        answer_user (call, &user);
    else
        refuse_nobody (call, "user");
}

/* The user of the login in a request; false after refusing. */
static bool open_user (struct service_call *call, struct bytes login, struct user_record *user)
{
    struct bytes normalised;
    if (!auth_normalise (call, login, &normalised))
        return false;
    if (auth_load_user (call, normalised, user))
        return true;
    refuse_nobody (call, "login");
    return false;
}

void auth_find_user_read (struct service_call *call)
{
    const struct find_user_request *request = call->request;
    struct user_record user;
    if (may_look (call, NULL) && open_user (call, request->login, &user))
        answer_user (call, &user);
}

/* ---- Lock, DeleteUser */

static void answer_roles (struct service_call *call, const struct user_record *user, uint64_t roles)
{
    struct set_role_reply reply = {
        .user = user->user, .roles = roles, .has_changed_ms = true, .changed_ms = call->time_ms};
    service_reply_ok (call, &set_role_reply_type, &reply);
}

void auth_lock_apply (struct service_call *call)
{
    const struct lock_request *request = call->request;
    struct user_record user;
    if (!auth_is_admin (call, "only an administrator locks accounts; ask one") ||
        !open_user (call, request->login, &user))
        return;
    user.locked = user.has_locked = !request->unlock;
    auth_change (call, &user, AUTH_SAME_PASSWORD);
    answer_roles (call, &user, user.locked ? 0 : user.roles);
}

static void delete_user (struct service_call *call, const struct user_record *user)
{
    struct key id_key = key_entity (TABLE_USER_ID, &user->user);
    struct user_record left = {.user = user->user,
        .login = user->login,
        .version = user->version,
        .created_ms = user->created_ms,
        .has_deleted = true,
        .deleted = true,
        .has_users_before = user->has_users_before,
        .users_before = user->users_before};
    service_remove (call, &id_key);
    struct key saved = key_entity (TABLE_SAVED_BOOKINGS, &user->user);
    if (service_exists (call, &saved))
        service_remove (call, &saved);
    auth_change (call, &left, AUTH_SAME_PASSWORD);
    answer_roles (call, user, 0);
}

void auth_delete_user_apply (struct service_call *call)
{
    const struct delete_user_request *request = call->request;
    struct user_record user;
    if (!auth_is_admin (call, "only an administrator deletes accounts; ask one") ||
        !open_user (call, request->login, &user))
        return;
    delete_user (call, &user);
}

static bool find_money (void *found, struct bytes key, struct bytes value)
{
    struct account account;
    (void) key;
    *(bool *) found = codec_decode (&account_type, value, CODEC_STRICT, NULL, &account, NULL) == STATUS_OK &&
                      (account.kind == ACCOUNT_KIND_WALLET || account.kind == ACCOUNT_KIND_HELD) &&
                      account.balance_minor != 0;
    return !*(bool *) found;
}

void auth_close_account_apply (struct service_call *call)
{
    const struct close_account_request *request = call->request;
    struct user_record user;
    bool has_money = false;
    if (!auth_check_verdict (call, request->login, &user))
        return;
    struct key from = key_entity (TABLE_ACCOUNT, &user.user), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, find_money, &has_money);
    if (!id_equal (&user.user, &call->principal.id))
        service_refuse (
            call, STATUS_PERMISSION_DENIED, "NOT_YOURS", "only its user closes an account; log in as that user", NULL);
    else if ((user.roles & (ROLE_OPERATOR | ROLE_ADMIN)) != 0)
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_ALLOWED",
            "this account runs the cluster; ask an administrator to delete it", NULL);
    else if (has_money)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "WALLET_NOT_EMPTY",
            "the wallet still has money; spend it, or ask the operator to pay it out", NULL);
    else if (request->check_only)
        service_reply_ok (call, &set_role_reply_type, &(struct set_role_reply){.user = user.user, .roles = user.roles});
    else
        delete_user (call, &user);
}

/* ---- ResetPassword */

static bool may_reset (struct service_call *call)
{
    return auth_is_admin (call, "only an administrator resets passwords; ask one, or change your own");
}

void auth_reset_password_prepare (
    struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct reset_password_request *request = call->request;
    struct user_record user;
    if (!may_reset (call) || !open_user (call, request->login, &user))
        return; /* before any hashing */
    struct reset_password_request logged = *request;
    logged.password = AUTH_NO_SECRET;
    prepare->kind = SERVICES_PREPARE_HASH;
    prepare->password = request->password;
    *logged_body = service_encode (call, &reset_password_request_type, &logged);
    maitre_assert (logged_body->data != call->body.data);
}

void auth_reset_password_apply (struct service_call *call)
{
    const struct reset_password_request *request = call->request;
    struct user_record user;
    if (!may_reset (call) || !open_user (call, request->login, &user) || !auth_read_hash (call, call->prepared))
        return;
    user.has_identity = false; /* whoever stole the password may have connected it */
    auth_finish_change (call, &user, call->prepared);
}
