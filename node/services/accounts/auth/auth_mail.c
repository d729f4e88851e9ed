/* Security notices, and the confirmation of an address. As for a reset link, maitre-worker makes the code and registers it.
 * Confirming needs both the code and the account, so that a stranger's click on the link confirms nothing. */
#include "node/services/accounts/auth/auth.h"

#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/accounts/contact/contact.h"
#include "node/services/messaging/work/work.h"
#include "schemas/generated/alias.h"

#define LINK_TTL_MS 86400000
#define REQUEST_GAP_MS 60000
#define KIND_TASKS_MAX (WORK_TASKS_MAX / 16) /* the rest is for payments and bookings */
#define SPARE_TASKS 128
#define CROWDED_TASKS 32
#define REPEATS_MAX 3
#define TAKE_OVER_MS 60000 /* in which another worker replaces one that has died */
#define HEAD_BYTES 5
#define TEXTS_COUNT 3

/* A task's data is its kind of mail in HEAD_BYTES, then no texts or TEXTS_COUNT, each ended by a zero byte. */
static bool add_task (struct service_call *call, enum auth_mail mail, const struct id *place, const struct id *about,
    const struct bytes *texts)
{
    uint8_t data[HEAD_BYTES + QUEUE_MAIL_REQUEST_ENCODED_MAX] = {(uint8_t) mail};
    size_t len = HEAD_BYTES;
    for (size_t i = 0; texts != NULL && i < TEXTS_COUNT; i++) {
        if (texts[i].len > 0)
            memcpy (data + len, texts[i].data, texts[i].len);
        len += texts[i].len + 1;
    }
    struct task task = {.kind = TASK_KIND_MAIL, .about = *about, .has_data = true, .data = bytes_of (data, len)};
    uint64_t tasks = work_load_mark (call).tasks;
    if (tasks >= CROWDED_TASKS && work_count_waiting (call, TASK_KIND_MAIL, about,
                                      bytes_of (data, mail == AUTH_MAIL_REGISTER ? HEAD_BYTES : len)) >= REPEATS_MAX) {
        work_add_nothing (
            call, place); /* those that wait stand for it, so one account or address cannot fill the queue */
        return true;
    }
    bool has_room = tasks < KIND_TASKS_MAX ||
                    (tasks < WORK_TASKS_MAX - SPARE_TASKS &&
                        work_count_waiting (call, TASK_KIND_MAIL, NULL, bytes_of (data, HEAD_BYTES)) < KIND_TASKS_MAX);
    return has_room && work_add (call, place, &task);
}

static bool refuse_full (struct service_call *call)
{
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_TASKS",
        "too much mail is waiting to be sent; try again later", NULL);
    return false;
}

bool auth_mail_add (struct service_call *call, enum auth_mail mail, const struct id *place, const struct id *about)
{
    return add_task (call, mail, place, about, NULL) || refuse_full (call);
}

/* In a cluster that has never had a worker, the task would wait for ever. */
static void notify (struct service_call *call, enum auth_mail mail, const struct id *user, const struct bytes *texts)
{
    if (work_load_mark (call).version > 0)
        (void) add_task (call, mail, user, user, texts);
}

void auth_mail_notify (struct service_call *call, enum auth_mail mail, const struct user_record *user)
{
    if (user->has_confirmed_email || user->profile.email.len > 0)
        notify (call, mail, &user->user, NULL);
}

void auth_mail_notify_at (
    struct service_call *call, enum auth_mail mail, const struct user_record *user, struct bytes email)
{
    notify (call, mail, &user->user, (struct bytes[TEXTS_COUNT]){email, user->profile.language});
}

/* False after refusing. */
static bool queue_registration (
    struct service_call *call, const struct id *about, struct start_registration_request asked)
{
    if (!contact_check_email (call, &asked.email, "email"))
        return false;
    if (asked.email.len == 0) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_EMAIL", "the address is empty; give one", "email");
        return false;
    }
    const struct bytes texts[TEXTS_COUNT] = {asked.email, asked.language, asked.back};
    return add_task (call, AUTH_MAIL_REGISTER, about, about, texts) || refuse_full (call);
}

void auth_queue_mail_apply (struct service_call *call)
{
    const struct queue_mail_request *request = call->request;
    const struct application *decided = &request->application;
    if (!auth_is_node (call) ||
        (request->has_registration && !queue_registration (call, &request->about, request->registration)))
        return;
    if (request->has_application)
        notify (call, decided->state == APPLICATION_STATE_APPROVED ? AUTH_MAIL_LISTED : AUTH_MAIL_NOT_LISTED,
            &request->about, (struct bytes[TEXTS_COUNT]){decided->name, decided->answer});
    service_reply_ok (call, &empty_type, &(struct empty){0});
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
        !(call->rules >= RULES_5 ? user.confirmation.open : is_open (call, &user))) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "the request has expired, or the address has changed since; the user must ask again", NULL);
        return;
    }
    if (call->rules >= RULES_5) /* the link's day begins when it is mailed, however long mail was down */
        user.confirmation.asked_ms = call->time_ms;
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
        auth_address_confirm (call, &user, false);
        auth_change (call, &user, AUTH_SAME_PASSWORD);
        service_reply_ok (call, &empty_type, &(struct empty){0});
    }
}

/* The node that the client asked has verified the address's proof. */
void auth_change_email_apply (struct service_call *call)
{
    const struct change_email_request *request = call->request;
    struct user_record user;
    if (!auth_check_verdict (call, request->login, &user))
        return;
    if (!is_open (call, &user) || !alias_same_email (request->address.email, user.profile.email)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CODE",
            "this link was used already, is too old or was replaced; ask for another one", "address");
    } else if (auth_factor_check (call, &user, request->otp)) {
        auth_address_confirm (call, &user, true);
        auth_change (call, &user, AUTH_SAME_PASSWORD);
        service_reply_ok (call, &register_reply_type, &(struct register_reply){.user = user.user, .login = user.login});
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
