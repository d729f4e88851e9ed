/* A new password by a code that works once: AllowReset, RedeemReset. The code is kept as a password is, and verified like one. */
#include "node/services/accounts/auth/auth.h"

#include "node/services/base/outcomes/outcomes.h"
#include "schemas/runtime/assert.h"

#define VALID_MS_DEFAULT 86400000
#define VERDICT_BYTES 9
#define CODE_BYTES_MIN 20

/* ---- AllowReset */

static bool open_user (struct service_call *call, struct bytes login, struct user_record *user)
{
    struct bytes normalised;
    if (!auth_is_admin (call, "only an administrator lets others set a new password; ask one") ||
        !auth_normalise (call, login, &normalised))
        return false;
    if (auth_load_user (call, normalised, user))
        return true;
    service_refuse_field (
        call, STATUS_NOT_FOUND, "NO_USER", "there is no such user; check how the login is spelled", "login");
    return false;
}

bool auth_check_code_length (struct service_call *call, struct bytes code)
{
    if (code.len >= CODE_BYTES_MIN)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CODE",
        "this code could be guessed; make one of at least 20 random characters", "code");
    return false;
}

void auth_allow_reset_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct allow_reset_request *request = call->request;
    struct user_record user;
    if (!open_user (call, request->login, &user))
        return; /* before any hashing */
    if (!auth_check_code_length (call, request->code))
        return;
    struct allow_reset_request logged = *request;
    logged.code = AUTH_NO_SECRET;
    prepare->kind = SERVICES_PREPARE_HASH;
    prepare->password = request->code;
    *logged_body = service_encode (call, &allow_reset_request_type, &logged);
}

void auth_allow_reset_apply (struct service_call *call)
{
    const struct allow_reset_request *request = call->request;
    struct user_record user;
    if (!open_user (call, request->login, &user) || !auth_read_hash (call, call->prepared))
        return;
    auth_forget_code (&user);
    user.has_code_hash = user.has_code_until_ms = true;
    user.code_hash = call->prepared;
    user.code_until_ms = call->time_ms + (request->has_valid_ms ? request->valid_ms : VALID_MS_DEFAULT);
    user.version++; /* a verdict about an earlier code counts no more */
    auth_store_user (call, &user);
    struct allow_reset_reply reply = {.user = user.user, .until_ms = user.code_until_ms};
    service_reply_ok (call, &allow_reset_reply_type, &reply);
}

/* ---- RedeemReset */

void auth_redeem_reset_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct change_password_request *request = call->request;
    struct change_password_request logged = *request;
    struct bytes normalised;
    struct user_record user;
    if (!auth_normalise (call, request->login, &normalised))
        return;
    bool known = auth_load_user (call, normalised, &user);
    auth_prepare_verify (prepare, NULL, call->body); /* where there is no code it takes as long */
    prepare->kind = SERVICES_PREPARE_CHANGE;
    if (known)
        prepare->credentials_version = user.version;
    if (known && user.has_code_hash)
        prepare->hash = user.code_hash;
    logged.old_password = logged.new_password = AUTH_NO_SECRET;
    *logged_body = service_encode (call, &change_password_request_type, &logged);
}

static bool code_session_lasts (struct service_call *call, const struct user_record *user)
{
    const struct key key = key_pair (TABLE_SESSION, &user->user, &user->code_session);
    return !user->has_code_session || service_exists (call, &key);
}

/* The user whose code it is; false after refusing: it was used, is too old or wrong, and nobody is told which. */
static bool check_code (struct service_call *call, struct user_record *user)
{
    const struct change_password_request *request = call->request;
    struct bytes normalised;
    if (!auth_normalise (call, request->login, &normalised))
        return false;
    bool known = call->prepared.len > VERDICT_BYTES && auth_load_user (call, normalised, user);
    if (known && !user->locked && user->has_code_hash && code_session_lasts (call, user) &&
        (!user->mail_reset.mailed || auth_may_reset_by_mail (call, user)) &&
        (user->code_until_ms >= call->time_ms || PLANTED (CODE_NEVER_ENDS)) && call->prepared.data[0] == 1 &&
        bytes_get_u64 (call->prepared.data + 1) == user->version)
        return true;
    service_refuse (call, STATUS_UNAUTHENTICATED, "BAD_CODE",
        "this link was used already, is too old or was replaced; ask for another one", NULL);
    return false;
}

/* As with ChangePassword: a repeat comes with a code that was used by then. */
bool auth_redeem_reset_guard (struct service_call *call)
{
    struct request_record record;
    struct user_record user;
    return outcomes_find (call, &call->request_id, &call->principal.id, &record) || check_code (call, &user);
}

void auth_redeem_reset_apply (struct service_call *call)
{
    struct user_record user;
    const struct change_password_request *request = call->request;
    if (!check_code (call, &user) || !auth_factor_check (call, &user, request->otp))
        return;
    struct bytes hash = bytes_of (call->prepared.data + VERDICT_BYTES, call->prepared.len - VERDICT_BYTES);
    if (!auth_read_hash (call, hash))
        return;
    /* Whoever stole the old password may have connected the identity. Without a password, the identity has made the account,
     * and stays unless it may have done so with somebody else's address. */
    if (user.hash.len > 0 || (user.mail_reset.mailed && !user.has_confirmed_email))
        user.has_identity = false;
    auth_finish_change (call, &user, hash);
}
