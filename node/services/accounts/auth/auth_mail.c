/* Security notices, and the confirmation of an address. As for a reset link, maitre-worker makes the code and registers it.
 * Confirming needs both the code and the account, so that a stranger's click on the link confirms nothing. */
#include "node/services/accounts/auth/auth.h"

#include "node/services/messaging/work/work.h"
#include "schemas/generated/alias.h"

#define LINK_TTL_MS 86400000
#define REQUEST_GAP_MS 60000
#define KIND_TASKS_MAX (WORK_TASKS_MAX / 16) /* the rest is for payments and bookings */
#define SPARE_TASKS 128
#define TAKE_OVER_MS 60000 /* in which another worker replaces one that has died */

static bool add_task (struct service_call *call, enum auth_mail mail, const struct id *place, const struct id *about)
{
    const uint8_t data[5] = {(uint8_t) mail};
    struct task task = {
        .kind = TASK_KIND_MAIL, .about = *about, .has_data = true, .data = bytes_of (data, sizeof data)};
    uint64_t tasks = work_load_mark (call).tasks;
    bool has_room =
        tasks < KIND_TASKS_MAX ||
        (tasks < WORK_TASKS_MAX - SPARE_TASKS && work_count_waiting (call, TASK_KIND_MAIL, task.data) < KIND_TASKS_MAX);
    return has_room && work_add (call, place, &task);
}

bool auth_mail_add (struct service_call *call, enum auth_mail mail, const struct id *place, const struct id *about)
{
    if (add_task (call, mail, place, about))
        return true;
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_TASKS",
        "too much mail is waiting to be sent; try again later", NULL);
    return false;
}

/* In a cluster that has never had a worker, the task would wait for ever. */
void auth_mail_notify (struct service_call *call, enum auth_mail mail, const struct user_record *user)
{
    if ((user->has_confirmed_email || user->profile.email.len > 0) && work_load_mark (call).version > 0)
        (void) add_task (call, mail, &user->user, &user->user);
}

void auth_mail_confirm (struct service_call *call, struct user_record *user)
{
    if (user->profile.email.len < sizeof "a@b" - 1) {
        service_refuse (
            call, STATUS_INVALID_ARGUMENT, "BAD_EMAIL", "the profile has no e-mail address; save one first", NULL);
    } else if (user->has_confirmation && call->time_ms < user->confirmation.asked_ms + REQUEST_GAP_MS) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "MAIL_ON_ITS_WAY",
            "a link was requested a moment ago; wait a minute before you ask again", NULL);
    } else if (auth_mail_add (call, AUTH_MAIL_CONFIRM, &user->user, &user->user)) {
        user->has_confirmation = true;
        user->confirmation = (struct email_confirmation){.asked_ms = call->time_ms, .open = true};
        auth_store_user (call, user);
        service_reply_ok (call, &empty_type, &(struct empty){0});
    }
}

static bool is_open (const struct service_call *call, const struct user_record *user)
{
    return user->confirmation.open && call->time_ms < user->confirmation.asked_ms + LINK_TTL_MS;
}

void auth_issue_confirmation_apply (struct service_call *call)
{
    const struct issue_reset_request *request = call->request;
    struct key key = key_entity (TABLE_USER_ID, &request->user);
    struct user_record user;
    struct bytes login;
    if (!work_is_worker (call) || !auth_check_code_length (call, request->code))
        return;
    if (!state_get (call->state, key_of (&key), &login) || !auth_load_user (call, service_copy (call, login), &user) ||
        !is_open (call, &user)) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "the request has expired, or the address has changed since; the user must ask again", NULL);
        return;
    }
    user.confirmation.has_digest = true;
    user.confirmation.digest = auth_digest (call, request->code);
    auth_store_user (call, &user);
    struct issue_reset_reply reply = {.login = user.login,
        .email = user.profile.email,
        .has_language = user.profile.has_language,
        .language = user.profile.language,
        .link_ttl_ms = LINK_TTL_MS};
    service_reply_ok (call, &issue_reset_reply_type, &reply);
}

void auth_confirm_email_apply (struct service_call *call)
{
    const struct confirm_email_request *request = call->request;
    struct user_record user;
    struct bytes login;
    if (!auth_normalise (call, request->login, &login))
        return;
    if (!auth_load_user (call, login, &user) || !id_equal (&user.user, &call->principal.id)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only its user confirms an account's address; log in as that user", "login");
    } else if (!is_open (call, &user) || !bytes_equal (user.confirmation.digest, auth_digest (call, request->code))) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CODE",
            "this link was used already, is too old or was replaced; ask for another one", "code");
    } else {
        user.confirmation.open = false;
        user.has_confirmed_email = true;
        user.confirmed_email = user.profile.email;
        auth_store_user (call, &user);
        service_reply_ok (call, &empty_type, &(struct empty){0});
    }
}

void auth_get_options_read (struct service_call *call)
{
    struct key key = key_table (TABLE_WORK_LEASE);
    struct work_lease lease;
    bool mail = service_load (call, &key, &work_lease_type, &lease) && lease.needs_mail && !lease.no_site &&
                !lease.stopped && call->time_ms < lease.until_ms + TAKE_OVER_MS;
    service_reply_ok (call, &login_options_reply_type, &(struct login_options_reply){.mail = mail});
}
