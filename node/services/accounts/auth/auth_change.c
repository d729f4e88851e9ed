/* What follows from a change to the ways into an account. A handler only edits the record.
 *
 *   change          sessions that end        links that end       notice
 *   password        all                      reset                yes
 *   second factor   all                      none                 yes
 *   identity        the former identity's    none                 yes
 *   address         none                     see auth_address.c   to the former address
 *   lock            all                      all                  to a confirmed address
 *   deletion        all                      all                  to a confirmed address
 *
 * The node that the client asked then ends the sessions' access tokens: node/calls/ended_tokens.c and flows_sessions.c.
 */
#include "node/services/accounts/auth/auth.h"

#include "node/services/messaging/work/work.h"

static bool keeps_identity (const struct user_record *before, const struct user_record *after)
{
    return before->has_identity ? auth_has_identity (after, &before->identity) : !after->has_identity;
}

/* A session of an earlier release may be the identity's, so it ends too. One that has made room for another has no row,
 * but may still have a valid token, which ends only with all of the account's. */
static void end_identity_sessions (struct service_call *call, struct user_record *user)
{
    const struct list_sessions_reply open = auth_load_sessions (call, &user->user);
    struct id *ended = service_alloc (call, AUTH_SESSIONS_MAX * sizeof *ended);
    size_t count = 0;
    for (const struct session_row *row = open.sessions; row < open.sessions + open.sessions_count; row++)
        if (row->by_identity || !row->has_by_identity) {
            const struct key key = key_pair (TABLE_SESSION, &user->user, &row->session);
            service_remove (call, &key);
            ended[count++] = row->session;
        }
    if (user->has_evicted_ms && call->time_ms < user->evicted_ms + 2 * (uint64_t) AUTH_ACCESS_TTL_MS) {
        (void) auth_remove_sessions (call, &user->user, NULL);
        ended[0] = (struct id){{0}};
        count = 1;
    }
    if (count == 0 || call->rules < RULES_6)
        return;
    user->has_ended_sessions = true;
    user->ended_sessions = (struct ended_sessions){bytes_of (ended, count * sizeof *ended), call->time_ms};
}

static void notify (
    struct service_call *call, const struct user_record *before, const struct user_record *after, bool has_new_password)
{
    const struct bytes former = auth_address_replaced (call, before, after);
    if (after->deleted) {
        if (before->has_confirmed_email && !service_is_node (call)) /* a node only takes a registration back */
            auth_mail_notify_at (call, AUTH_MAIL_DELETED, before, auth_login_email (before));
    } else if (has_new_password) {
        auth_mail_notify (call, AUTH_MAIL_PASSWORD, after);
    } else if (before->has_factor != after->has_factor) {
        auth_mail_notify (call, AUTH_MAIL_FACTOR, after);
    } else if (!keeps_identity (before, after)) {
        auth_mail_notify (call, AUTH_MAIL_IDENTITY, after);
    } else if (after->locked && !before->locked && after->has_confirmed_email) {
        auth_mail_notify (call, AUTH_MAIL_LOCKED, after);
    } else if (former.len > 0 && call->rules >= RULES_5) {
        auth_mail_notify_at (call, AUTH_MAIL_ADDRESS, after, former);
    }
}

void auth_change (struct service_call *call, struct user_record *user, struct bytes new_hash)
{
    struct user_record before;
    const bool exists = auth_load_user (call, user->login, &before);
    maitre_assert (exists);
    const bool has_new_password = new_hash.len > 0, is_shut = user->deleted || (user->locked && !before.locked);
    if (has_new_password) {
        user->hash = new_hash;
        user->version++;
        auth_address_drop_waiting (call, user);
    }
    if (has_new_password || is_shut)
        auth_forget_code (user);
    if (is_shut) {
        user->confirmation.open = false;
        user->has_locked_ms = user->locked && call->rules >= RULES_6;
        user->locked_ms = call->time_ms;
    }
    if (user->deleted)
        work_remove_dead_of (call, &user->user); /* a notice may have a former address */
    if (has_new_password || is_shut || user->has_factor != before.has_factor)
        (void) auth_remove_sessions (call, &user->user, NULL);
    else if (before.has_identity && !keeps_identity (&before, user))
        end_identity_sessions (call, user);
    notify (call, &before, user, has_new_password);
    auth_store_user (call, user);
}

void auth_finish_change (struct service_call *call, struct user_record *user, struct bytes new_hash)
{
    struct change_password_reply reply = {.user = user->user, .has_changed_ms = true, .changed_ms = call->time_ms};
    auth_change (call, user, new_hash);
    service_reply_ok (call, &change_password_reply_type, &reply);
}
