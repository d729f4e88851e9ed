/* Users, their sessions, and API keys.
 *
 * Room: node/services/accounts/auth, pure; internal to the services. A user lives in the shard of the normalised login, an API key in the
 * system shard. No password comes here: it arrives as a hash or as a verdict in `prepared`, tokens are added to the reply
 * by node/identity.
 *
 * Invariants (auth_recount)
 *   1. Logins are unique (one TABLE_USER row), and so are user ids (TABLE_USER_ID names the login of each).
 *   2. A user's id is a function of the login, and of how many deleted users had it before; its placement hash is the login's.
 *   3. A user has at most AUTH_SESSIONS_MAX sessions: the oldest makes room.
 *   4. A session's sequence grows with every refresh. A refresh with an older one means that two parties have the token: the
 *      session is removed. This refusal changes something, as does that of a wrong one-time code.
 *   5. An API key, once revoked, stays revoked; its row never leaves.
 */
#ifndef MAITRED_NODE_SERVICES_AUTH_AUTH_H
#define MAITRED_NODE_SERVICES_AUTH_AUTH_H

#include "node/services/accounts/auth/auth_id.h"
#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/saved.h"

#define AUTH_ACCESS_TTL_MS 300000
#define AUTH_SESSIONS_MAX 32
#define AUTH_SESSION_TTL_MS UINT64_C (2592000000) /* a session that is not refreshed for 30 days is over */
#define AUTH_REFRESH_AGAIN_MS 60000               /* the refresh token before the last one is still taken */
#define AUTH_API_KEYS_MAX 10000                   /* that are not revoked */
#define AUTH_API_KEYS_LISTED_MAX 65536            /* as many revoked ones a node keeps in mind */

#define AUTH_ENDED_TOKENS_MAX 1024 /* rows; beyond it tokens end by themselves */

/* The version of credentials that are verified when there is no such user. */
#define AUTH_NOBODY_VERSION 0

/* ---- auth_core.c: what the handlers share */

/* The stored spelling of the request's login, in the arena. False after refusing. */
bool auth_normalise (struct service_call *call, struct bytes login, struct bytes *normalised);

/* False when there is none, he was deleted, or it is damaged. */
bool auth_load_user (struct service_call *call, struct bytes normalised, struct user_record *user);
/* True when the last one who had the login was deleted. */
bool auth_load_deleted (struct service_call *call, struct bytes normalised, struct user_record *user);
void auth_store_user (struct service_call *call, const struct user_record *user);

/* The hash that a password of this user is verified against, and the version of it; of nobody's when user is NULL: an
 * unknown login takes as long. */
void auth_prepare_verify (struct services_prepare *prepare, const struct user_record *user, struct bytes password);

/* What stands in a logged body in the place of a secret: the contract wants at least one character. */
#define AUTH_NO_SECRET BYTES_LITERAL ("-")

/* Reads the verdict that leads call->prepared and the user that it is about. False after refusing: NOT_PREPARED,
 * CREDENTIALS_CHANGED, BAD_CREDENTIALS, LOCKED. */
bool auth_check_verdict (struct service_call *call, struct bytes login, struct user_record *user);

/* False after refusing: LOCKED. */
bool auth_check_unlocked (struct service_call *call, const struct user_record *user);

/* The `prepare` of a request whose first two fields are a login and its password. */
service_prepare auth_password_prepare;

/* The `prepare` of a request whose secrets are codes. Its handler reads them: the log has only the rows that it writes. */
service_prepare auth_code_prepare;

/* What is stored of a random code, in the arena. */
struct bytes auth_digest (struct service_call *call, struct bytes code);

/* ---- auth_change.c */

#define AUTH_SAME_PASSWORD ((struct bytes){0})

/* Stores an existing user whose ways in may have changed, ends what depended on the former ones, and sends the notice. */
void auth_change (struct service_call *call, struct user_record *user, struct bytes new_hash);
/* The same for a new password or second factor, with the reply. */
void auth_finish_change (struct service_call *call, struct user_record *user, struct bytes new_hash);

/* ---- auth_users.c: `prepared` of Register is a PHC string; of ChangePassword a verdict and a PHC string */
service_prepare auth_register_prepare;
service_apply auth_register_apply;
service_apply auth_set_role_apply;
service_prepare auth_change_password_prepare;
service_guard auth_change_password_guard;
service_apply auth_change_password_apply;

/* Takes a login for a customer without a password, whom the caller then stores. False after refusing: LOGIN_TAKEN. */
bool auth_new_user (struct service_call *call, struct bytes normalised, struct user_record *user);

/* ---- auth_sessions.c: `prepared` of Login is a verdict: one byte (1: the password is right) and the 8-byte version of the
 * credentials that were looked at; of Refresh one byte (1: the token is ours), 16 of session, 8 of sequence */
service_guard auth_login_guard;
service_apply auth_login_apply;
service_prepare auth_refresh_prepare;
service_guard auth_refresh_guard;
service_apply auth_refresh_apply;
service_apply auth_revoke_apply, auth_list_sessions_read;

/* In the order of their ids, expired ones included. */
struct list_sessions_reply auth_load_sessions (struct service_call *call, const struct id *user);
/* Removes the user's sessions, or only that one; returns how many there were. */
uint64_t auth_remove_sessions (struct service_call *call, const struct id *user, const struct id *only);

/* Checks the second factor of a user who has proved who they are, and answers with a new session. */
void auth_begin_session (struct service_call *call, struct user_record *user, struct bytes otp, bool by_identity);

/* ---- auth_identity.c: `prepared` of OpenSession is the PHC string of its reset code; of the others a verdict */
service_apply auth_register_identity_apply, auth_link_identity_apply, auth_unlink_identity_apply;
service_prepare auth_open_session_prepare;
service_apply auth_open_session_apply;

/* False after refusing. */
bool auth_is_node (struct service_call *call);
bool auth_has_identity (const struct user_record *user, const struct external_identity *identity);

/* ---- auth_saved.c */
service_apply auth_save_booking_apply, auth_list_saved_read;
struct saved_bookings auth_load_saved (struct service_call *call, const struct id *user);

/* ---- auth_manage.c: what administrators do with users. `prepared` of ResetPassword is a PHC string */
service_apply auth_get_user_read;
service_apply auth_find_user_read;
service_apply auth_lock_apply;
service_prepare auth_reset_password_prepare;
service_apply auth_reset_password_apply;
service_apply auth_delete_user_apply;
service_apply auth_close_account_apply;

/* False after refusing: only administrators do this. */
bool auth_is_admin (struct service_call *call, const char *message);
/* A PHC string out of what was prepared. False after refusing. */
bool auth_read_hash (struct service_call *call, struct bytes hash);

/* ---- auth_list.c */
service_apply auth_list_users_read;

/* ---- auth_reset.c: `prepared` of AllowReset is a PHC string; of RedeemReset as of ChangePassword */
service_prepare auth_allow_reset_prepare;
service_apply auth_allow_reset_apply;
service_prepare auth_redeem_reset_prepare;
service_guard auth_redeem_reset_guard;
service_apply auth_redeem_reset_apply;

/* False after refusing: the code is too short. */
bool auth_check_code_length (struct service_call *call, struct bytes code);

/* ---- auth_forgot.c: `prepared` of IssueReset is a PHC string */
service_apply auth_forgot_password_apply;
service_prepare auth_issue_reset_prepare;
service_apply auth_issue_reset_apply;

/* ---- auth_address.c */

/* Where reset links go, and in which language. */
struct contact auth_reset_contact (const struct service_call *call, const struct user_record *user);
/* Whether a link that is mailed may set this user's password. */
bool auth_may_reset_by_mail (const struct service_call *call, const struct user_record *user);
/* To be called before the user's profile gets another e-mail address. */
void auth_address_changes (struct service_call *call, struct user_record *user, struct bytes email);
/* Makes the profile's address the confirmed one. Without the password, a former one remains the login address. */
void auth_address_confirm (struct service_call *call, struct user_record *user, bool by_password);
/* The confirmed address that logs in, and gets reset links and security notices. Empty if there is none. */
struct bytes auth_login_email (const struct user_record *user);
/* Whether an administrator has taken the reset links away from that address. */
bool auth_is_redirected (const struct service_call *call, const struct user_record *user);
/* For a new password: an address that still waits for reset links never gets them. */
void auth_address_drop_waiting (struct service_call *call, struct user_record *user);
/* The address that a change has taken the login or the reset links from, and that is to be notified. It may be empty. */
struct bytes auth_address_replaced (
    const struct service_call *call, const struct user_record *before, const struct user_record *after);

/* ---- auth_factor.c: `prepared` is a verdict */
service_apply auth_enable_factor_apply;
service_apply auth_disable_factor_apply;
service_apply auth_reset_factor_apply;

/* Passes a user without a second factor. Otherwise it uses the code up or counts it as wrong, and stores the user. False after
 * refusing. */
bool auth_factor_check (struct service_call *call, struct user_record *user, struct bytes otp);
/* The same for a repeated login, which must bring the code that its session began with. */
bool auth_factor_check_repeat (
    struct service_call *call, struct user_record *user, struct bytes otp, struct bytes digest);

/* ---- auth_mail.c */
service_apply auth_issue_confirmation_apply;
service_apply auth_confirm_email_apply, auth_change_email_apply, auth_queue_mail_apply;
service_apply auth_get_options_read;

/* The values of enum mail_news in router/worker/mail/mail.h. */
enum auth_mail {
    AUTH_MAIL_CONFIRM = 'V',
    AUTH_MAIL_INVITATION = 'J',
    AUTH_MAIL_REGISTER = '1',
    AUTH_MAIL_ADDRESS = '2',
    AUTH_MAIL_LISTED = '3',
    AUTH_MAIL_NOT_LISTED = '4',
    AUTH_MAIL_IDENTITY = '5',
    AUTH_MAIL_LOCKED = '6',
    AUTH_MAIL_DELETED = '7',
    AUTH_MAIL_PASSWORD = 'W',
    AUTH_MAIL_FACTOR = 'T'
};

/* Leaves a task for maitre-worker. `place` is the provider or the user. False after refusing (TOO_MANY_TASKS). */
bool auth_mail_add (struct service_call *call, enum auth_mail mail, const struct id *place, const struct id *about);
/* A security notice. It never refuses: a full queue must not keep a stolen password valid. */
void auth_mail_notify (struct service_call *call, enum auth_mail mail, const struct user_record *user);
/* The same for an address that no longer gets the user's reset links. */
void auth_mail_notify_at (
    struct service_call *call, enum auth_mail mail, const struct user_record *user, struct bytes email);
/* Answers auth.RequestConfirmation. */
void auth_mail_confirm (struct service_call *call, struct user_record *user);

/* ---- auth_profile.c */
service_apply auth_get_profile_read;
service_apply auth_set_profile_apply;
service_apply auth_request_confirmation_apply;

/* The user, if they are the caller or the caller has one of the roles. Others do not learn whether the account exists.
 * False after refusing. */
bool auth_open_user (struct service_call *call, struct bytes login, uint64_t roles, struct user_record *user);

/* A new password, however it came, ends a code that would set another one. */
static inline void auth_forget_code (struct user_record *user)
{
    user->has_code_hash = user->has_code_until_ms = user->has_code_session = false;
    user->mail_reset.has_open = user->mail_reset.open = false;
    user->mail_reset.has_mailed = user->mail_reset.mailed = false;
}

/* ---- auth_ended.c: tokens that end early. Nodes call EndTokens after a change of a user, before they answer */
service_apply auth_end_tokens_apply;
service_apply auth_list_ended_tokens_read;
/* On the system shard: a row for an API key that is revoked. */
void auth_end_key (struct service_call *call, const struct id *key);
/* On the system shard: what the caller's roles are by now, where that is known. */
uint64_t auth_present_roles (struct service_call *call);

/* auth_keys.c */
service_apply auth_create_api_key_apply;
service_apply auth_revoke_api_key_apply;
service_apply auth_list_api_keys_read;

service_recount auth_recount;

/* ---- auth_link.c */

/* False if nobody has touched the link. Once it is used, its holder is all zeros. */
bool auth_link_load (struct service_call *call, struct bytes link, struct id *holder);
void auth_link_store (struct service_call *call, struct bytes link, const struct id *holder);
/* Notes that the login registers with this proof. False after refusing. */
bool auth_link_register (struct service_call *call, struct bytes proof, struct bytes normalised);
service_apply auth_bar_link_apply;

#endif
