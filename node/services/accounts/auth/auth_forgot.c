/* Password reset by mail. auth.ForgotPassword leaves a task for maitre-worker, which makes a code, registers it with
 * auth.IssueReset and mails it. auth.RedeemReset (auth_reset.c) then takes it like an administrator's code.
 *
 * Invariants
 *   1. Neither the answer to ForgotPassword nor the feed depends on whether the account exists.
 *   2. A request changes no password, ends no session and does not replace an administrator's code.
 *   3. Administrators and operators get no link. The worker sees every code, and must not gain their rights by it.
 *   4. A link outlasts the limit on requests, so whoever uses up an account's requests leaves its owner a valid link.
 */
#include "node/services/accounts/auth/auth.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/messaging/work/work.h"

#define HOUR_MS UINT64_C (3600000)
#define LINK_TTL_MS (2 * HOUR_MS)
#define REQUESTS_MAX 3                       /* of one account in LINK_TTL_MS */
#define REQUEST_GAP_MS 60000                 /* a second click must not end the link that is on its way */
#define RESET_TASKS_MAX (WORK_TASKS_MAX / 4) /* anonymous callers leave the rest to payments and bookings */
#define SPARE_TASKS 128                      /* and never take the last places */

/* The task's data: MAIL_RESET of router/worker/mail/mail.h. A worker of an earlier release finds no order for a task of
 * this length, and sends nothing. */
#define TASK_DATA BYTES_LITERAL ("P\0\0\0\0")

/* ---- ForgotPassword */

/* Other tasks, such as the webhooks of a receiver that is down, do not count against RESET_TASKS_MAX. */
static bool has_room (struct service_call *call)
{
    uint64_t tasks = work_load_mark (call).tasks;
    return tasks < RESET_TASKS_MAX || (tasks < WORK_TASKS_MAX - SPARE_TASKS &&
                                          work_count_waiting (call, TASK_KIND_MAIL, NULL, TASK_DATA) < RESET_TASKS_MAX);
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
    user.has_code_session = false;
    user.code_hash = call->prepared;
    user.code_until_ms = call->time_ms + LINK_TTL_MS;
    user.version++; /* a verdict about an earlier code no longer counts */
    user.mail_reset.has_issued_version = call->rules >= RULES_6;
    user.mail_reset.issued_version = user.version;
    auth_store_user (call, &user);
    struct contact contact = auth_reset_contact (call, &user);
    struct issue_reset_reply reply = {.login = user.login,
        .email = contact.email,
        .has_language = contact.has_language,
        .language = contact.language,
        .link_ttl_ms = LINK_TTL_MS};
    service_reply_ok (call, &issue_reset_reply_type, &reply);
}
