/* Password reset by mail. auth.ForgotPassword leaves a task for maitre-worker, which makes a code, registers it with
 * auth.IssueReset and mails it. auth.RedeemReset (auth_reset.c) then takes it like an administrator's code.
 *
 * Invariants
 *   1. Neither the answer to ForgotPassword nor the feed depends on whether the account exists.
 *   2. A request changes no password, ends no session and does not replace an administrator's code.
 *   3. Administrators and operators get no link. The worker sees every code, and must not gain their rights by it.
 *   4. A link outlasts the limit on requests, so whoever uses up an account's requests leaves its owner a valid link.
 *   5. An address that the user has changed gets no link for ADDRESS_WAIT_MS: a stolen session is not a password.
 *      If the password changes during that wait, the address never gets one: a thief may have entered it.
 *      An administrator's address, or the former one, also takes its place and its confirmation. If any other
 *      replaces it once it is confirmed, either may be a thief's, and neither gets links.
 *   6. From cluster version 5 on, links go to the login address if there is one. Only the password or an administrator
 *      replaces that. An account without a password cannot redirect its links at all.
 *   7. From version 6 on, the address that an administrator put in its place is no easier to replace.
 *   8. A confirmed address of an account with a password gets links, at the latest after the wait, unless 5 or 7 applies.
 */
#include "node/services/accounts/auth/auth.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/messaging/work/work.h"

#define HOUR_MS UINT64_C (3600000)
#define LINK_TTL_MS (2 * HOUR_MS)
#define REQUESTS_MAX 3       /* of one account in LINK_TTL_MS */
#define REQUEST_GAP_MS 60000 /* a second click must not end the link that is on its way */
#define ADDRESS_WAIT_MS (72 * HOUR_MS)
#define NEVER_MS UINT64_C (253402300799000)  /* the end of the year 9999 */
#define DISPUTED_MS (NEVER_MS - 1000)        /* a wait that no session can end or begin again */
#define NEW_ACCOUNT_MS HOUR_MS               /* in which an address counts at once */
#define RESET_TASKS_MAX (WORK_TASKS_MAX / 4) /* anonymous callers leave the rest to payments and bookings */
#define SPARE_TASKS 128                      /* and never take the last places */

/* The task's data: MAIL_RESET of router/worker/mail/mail.h. A worker of an earlier release finds no order for a task of
 * this length, and sends nothing. */
#define TASK_DATA BYTES_LITERAL ("P\0\0\0\0")

/* An administrator has replaced the confirmed address, which may be lost or a thief's. Only that stores the time 0. */
static bool is_overridden (const struct mail_reset *reset)
{
    return reset->has_address_from_ms && reset->address_from_ms == 0;
}

struct bytes auth_login_email (const struct user_record *user)
{
    return user->has_login_email ? user->login_email : user->confirmed_email;
}

static bool mails_confirmed (const struct service_call *call, const struct user_record *user)
{
    return call->rules >= RULES_5 && user->has_confirmed_email && !is_overridden (&user->mail_reset);
}

static struct contact contact_of (const struct service_call *call, const struct user_record *user)
{
    const struct profile *profile = &user->profile;
    struct bytes email = mails_confirmed (call, user)          ? auth_login_email (user)
                         : user->mail_reset.has_override_email ? user->mail_reset.override_email
                                                               : profile->email;
    return contact_usable (&(struct contact){.has_email = email.len > 0,
        .email = email,
        .has_language = profile->has_language,
        .language = profile->language});
}

bool auth_is_redirected (const struct service_call *call, const struct user_record *user)
{
    return call->rules >= RULES_6 && user->has_confirmed_email && is_overridden (&user->mail_reset);
}

bool auth_may_reset_by_mail (const struct service_call *call, const struct user_record *user)
{
    return !user->locked && (user->roles & (ROLE_OPERATOR | ROLE_ADMIN)) == 0 && contact_of (call, user).has_email &&
           call->time_ms >= user->mail_reset.address_from_ms;
}

/* The same in any letter case. */
static struct bytes address_digest (struct service_call *call, struct bytes email)
{
    uint8_t *lower = service_alloc (call, email.len + 1);
    for (size_t i = 0; i < email.len; i++)
        lower[i] =
            (uint8_t) (email.data[i] >= 'A' && email.data[i] <= 'Z' ? email.data[i] + ('a' - 'A') : email.data[i]);
    return auth_digest (call, bytes_of (lower, email.len));
}

static bool is_waiting (const struct service_call *call, const struct mail_reset *reset)
{
    return call->time_ms < reset->address_from_ms && reset->address_from_ms != NEVER_MS;
}

/* Only a session can have confirmed it, because the password ends the wait. */
static void drop_waiting_address (const struct service_call *call, struct user_record *user)
{
    user->mail_reset.address_from_ms = NEVER_MS;
    user->mail_reset.has_former_digest = user->confirmation.open = false;
    if (mails_confirmed (call, user))
        user->has_confirmed_email = user->has_login_email = false;
}

static void redirect_links (struct service_call *call, struct user_record *user, bool is_former)
{
    struct mail_reset *reset = &user->mail_reset;
    bool has_password = user->hash.len > 0;
    bool trusted = is_former || (call->principal.roles & ROLE_ADMIN) != 0 ||
                   (has_password && call->time_ms < user->created_ms + NEW_ACCOUNT_MS);
    if (call->rules >= RULES_5 && !trusted && auth_may_reset_by_mail (call, user))
        auth_mail_notify_former (call, user, contact_of (call, user).email);
    if (call->rules >= RULES_6 && !is_waiting (call, reset)) {
        reset->has_former_digest = !trusted && auth_may_reset_by_mail (call, user);
        reset->former_digest =
            reset->has_former_digest ? address_digest (call, contact_of (call, user).email) : reset->former_digest;
    }
    if (reset->mailed)
        auth_forget_code (user);
    reset->has_open = reset->open = reset->has_override_email = false;
    reset->has_address_from_ms = !trusted;
    reset->address_from_ms = trusted ? 0 : has_password ? call->time_ms + ADDRESS_WAIT_MS : NEVER_MS;
    user->has_mail_reset = user->has_mail_reset || !trusted;
}

void auth_address_changes (struct service_call *call, struct user_record *user, struct bytes email)
{
    bool is_confirmed = bytes_equal (email, auth_login_email (user)),
         is_own = id_equal (&call->principal.id, &user->user);
    struct mail_reset *reset = &user->mail_reset;
    user->confirmation.open = false;
    if (!is_own && bytes_equal (address_digest (call, email), address_digest (call, user->profile.email)))
        return; /* tidying the letter case vouches for nothing */
    if (is_own && is_overridden (reset) && call->rules >= RULES_6) {
        reset->override_email = reset->has_override_email ? reset->override_email : user->profile.email;
        reset->has_override_email = !bytes_equal (email, reset->override_email);
        return;
    }
    const bool is_former =
        is_waiting (call, reset) && email.len > 0 && bytes_equal (reset->former_digest, address_digest (call, email));
    if (is_waiting (call, reset) && is_own && !is_former && call->rules >= RULES_6 &&
        (user->has_confirmed_email || reset->address_from_ms == DISPUTED_MS)) {
        user->has_confirmed_email = user->has_login_email = false;
        reset->address_from_ms = DISPUTED_MS;
        return;
    }
    if (is_former || (is_waiting (call, reset) && !is_own && !is_confirmed))
        drop_waiting_address (call, user);
    if (!mails_confirmed (call, user) || !is_own || (is_confirmed && user->mail_reset.address_from_ms == NEVER_MS))
        redirect_links (call, user, is_former);
    if (mails_confirmed (call, user) && !is_own && !is_confirmed)
        user->has_mail_reset = user->mail_reset.has_address_from_ms = true; /* is_overridden */
}

void auth_address_confirm (struct service_call *call, struct user_record *user, bool by_password)
{
    struct bytes former = auth_login_email (user);
    struct mail_reset *reset = &user->mail_reset;
    bool differs =
        (mails_confirmed (call, user) || reset->has_override_email) && !bytes_equal (former, user->profile.email);
    user->has_login_email = differs && !by_password;
    user->login_email = former;
    if (call->rules >= RULES_5 && user->has_confirmed_email && !user->has_login_email &&
        !bytes_equal (former, user->profile.email))
        auth_mail_notify_former (call, user, former);
    if (by_password && (differs || reset->has_override_email))
        auth_forget_code (user);
    if (by_password || (is_overridden (reset) && !reset->has_override_email))
        reset->has_address_from_ms = reset->has_override_email = false;
    else if (call->rules >= RULES_5 && reset->address_from_ms == NEVER_MS &&
             user->hash.len > 0) /* no session outlasts a new password */
        reset->address_from_ms = call->time_ms + ADDRESS_WAIT_MS;
    user->confirmation.open = user->has_login_email; /* the password can still make it the login address */
    user->confirmation.has_digest = user->confirmation.has_digest && !user->confirmation.open;
    user->has_confirmed_email = true;
    user->confirmed_email = user->profile.email;
}

void auth_password_changes (struct service_call *call, struct user_record *user)
{
    auth_mail_notify (call, AUTH_MAIL_PASSWORD, user);
    auth_forget_code (user);
    if (is_waiting (call, &user->mail_reset))
        drop_waiting_address (call, user);
}

/* ---- ForgotPassword */

/* Other tasks, such as the webhooks of a receiver that is down, do not count against RESET_TASKS_MAX. */
static bool has_room (struct service_call *call)
{
    uint64_t tasks = work_load_mark (call).tasks;
    return tasks < RESET_TASKS_MAX || (tasks < WORK_TASKS_MAX - SPARE_TASKS &&
                                          work_count_waiting (call, TASK_KIND_MAIL, TASK_DATA) < RESET_TASKS_MAX);
}

static bool has_administrators_code (const struct service_call *call, const struct user_record *user)
{
    return user->has_code_hash && !user->mail_reset.mailed && user->code_until_ms >= call->time_ms;
}

/* False if the account has had its requests. */
static bool count_request (const struct service_call *call, struct mail_reset *reset)
{
    if (reset->has_last_ms && call->time_ms < reset->last_ms + REQUEST_GAP_MS)
        return false;
    if (!reset->has_first_ms || call->time_ms >= reset->first_ms + LINK_TTL_MS) {
        reset->first_ms = call->time_ms;
        reset->requests = 0;
    }
    if (reset->requests >= REQUESTS_MAX)
        return false;
    reset->has_first_ms = reset->has_requests = reset->has_last_ms = reset->has_open = reset->open = true;
    reset->requests++;
    reset->last_ms = call->time_ms;
    return true;
}

void auth_forgot_password_apply (struct service_call *call)
{
    const struct forgot_password_request *request = call->request;
    struct bytes login;
    struct user_record user;
    if (!auth_normalise (call, request->login, &login))
        return;
    if (!has_room (call)) {
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_TASKS",
            "too much mail is waiting to be sent; try again later, or ask an administrator for a link", NULL);
        return;
    }
    /* The task has no provider. This id of the shard stands in for one, and is the same with and without an account. */
    struct id place = auth_user_id (login);
    bool sends = auth_load_user (call, login, &user) && auth_may_reset_by_mail (call, &user) &&
                 !has_administrators_code (call, &user) && count_request (call, &user.mail_reset);
    if (call->damaged)
        return;
    if (sends) {
        struct task task = {.kind = TASK_KIND_MAIL, .about = user.user, .has_data = true, .data = TASK_DATA};
        if (!work_add (call, &place, &task))
            return;
        user.has_mail_reset = true;
        auth_store_user (call, &user);
    } else {
        work_add_nothing (call, &place);
    }
    struct forgot_password_reply reply = {.link_ttl_ms = LINK_TTL_MS};
    service_reply_ok (call, &forgot_password_reply_type, &reply);
}

/* ---- IssueReset */

/* The user who waits for a link. False after refusing. */
static bool open_request (struct service_call *call, const struct id *id, struct user_record *user)
{
    struct key key = key_entity (TABLE_USER_ID, id);
    struct bytes login;
    if (!work_is_worker (call))
        return false;
    if (state_get (call->state, key_of (&key), &login) && auth_load_user (call, service_copy (call, login), user) &&
        user->mail_reset.open && call->time_ms < user->mail_reset.last_ms + LINK_TTL_MS &&
        auth_may_reset_by_mail (call, user))
        return true;
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NO_RESET_REQUEST",
        "the request for a reset link has expired, or the account has changed since; the user must ask again", "user");
    return false;
}

void auth_issue_reset_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct issue_reset_request *request = call->request;
    struct user_record user;
    if (!open_request (call, &request->user, &user) || !auth_check_code_length (call, request->code))
        return; /* before any hashing */
    struct issue_reset_request logged = {.user = request->user, .code = AUTH_NO_SECRET};
    prepare->kind = SERVICES_PREPARE_HASH;
    prepare->password = request->code;
    *logged_body = service_encode (call, &issue_reset_request_type, &logged);
}

/* The request stays open, because a mail that fails is sent again with a new code. */
void auth_issue_reset_apply (struct service_call *call)
{
    const struct issue_reset_request *request = call->request;
    struct user_record user;
    if (!open_request (call, &request->user, &user) || !auth_read_hash (call, call->prepared))
        return;
    user.has_code_hash = user.has_code_until_ms = user.mail_reset.has_mailed = user.mail_reset.mailed = true;
    user.code_hash = call->prepared;
    user.code_until_ms = call->time_ms + LINK_TTL_MS;
    user.version++; /* a verdict about an earlier code no longer counts */
    user.mail_reset.has_issued_version = call->rules >= RULES_6;
    user.mail_reset.issued_version = user.version;
    auth_store_user (call, &user);
    struct contact contact = contact_of (call, &user);
    struct issue_reset_reply reply = {.login = user.login,
        .email = contact.email,
        .has_language = contact.has_language,
        .language = contact.language,
        .link_ttl_ms = LINK_TTL_MS};
    service_reply_ok (call, &issue_reset_reply_type, &reply);
}
