/* Which address of an account logs in, and which gets its reset links.
 *
 * Invariants
 *   1. An address that the user has changed gets no link for ADDRESS_WAIT_MS: a stolen session is not a password.
 *      If the password changes during that wait, the address never gets one: a thief may have entered it.
 *      An administrator's address, or the former one, also takes its place and its confirmation. If any other
 *      replaces it once it is confirmed, either may be a thief's, and neither gets links.
 *   2. From cluster version 5 on, links go to the login address if there is one. Only the password or an administrator
 *      replaces that. An account without a password cannot redirect its links at all.
 *   3. From version 6 on, the address that an administrator put in its place is no easier to replace.
 *   4. A confirmed address of an account with a password gets links, at the latest after the wait, unless 1 or 3 applies.
 */
#include "node/services/accounts/auth/auth.h"

#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/accounts/contact/contact.h"

#define HOUR_MS UINT64_C (3600000)
#define ADDRESS_WAIT_MS (72 * HOUR_MS)
#define NEVER_MS UINT64_C (253402300799000) /* the end of the year 9999 */
#define DISPUTED_MS (NEVER_MS - 1000)       /* a wait that no session can end or begin again */
#define NEW_ACCOUNT_MS HOUR_MS              /* in which an address counts at once */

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

struct contact auth_reset_contact (const struct service_call *call, const struct user_record *user)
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
    return !user->locked && (user->roles & (ROLE_OPERATOR | ROLE_ADMIN)) == 0 &&
           auth_reset_contact (call, user).has_email && call->time_ms >= user->mail_reset.address_from_ms;
}

static struct bytes address_digest (struct service_call *call, struct bytes email)
{
    return alias_digest_email (email, service_alloc (call, ALIAS_DIGEST_BYTES));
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
    if (call->rules >= RULES_6 && !is_waiting (call, reset)) {
        reset->has_former_digest = !trusted && auth_may_reset_by_mail (call, user);
        reset->former_digest = reset->has_former_digest ? address_digest (call, auth_reset_contact (call, user).email)
                                                        : reset->former_digest;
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
    bool is_confirmed = alias_same_email (email, auth_login_email (user)),
         is_own = id_equal (&call->principal.id, &user->user);
    struct mail_reset *reset = &user->mail_reset;
    user->confirmation.open = false;
    if (is_own && is_overridden (reset) && call->rules >= RULES_6) {
        reset->override_email = reset->has_override_email ? reset->override_email : user->profile.email;
        reset->has_override_email = !alias_same_email (email, reset->override_email);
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
        (mails_confirmed (call, user) || reset->has_override_email) && !alias_same_email (former, user->profile.email);
    user->has_login_email = differs && !by_password;
    user->login_email = former;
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

void auth_address_drop_waiting (struct service_call *call, struct user_record *user)
{
    if (is_waiting (call, &user->mail_reset))
        drop_waiting_address (call, user);
}

struct bytes auth_address_replaced (
    const struct service_call *call, const struct user_record *before, const struct user_record *after)
{
    if (before->has_confirmed_email && after->has_confirmed_email &&
        (!alias_same_email (auth_login_email (before), auth_login_email (after)) ||
            (auth_is_redirected (call, after) && !auth_is_redirected (call, before))))
        return auth_login_email (before);
    if (auth_may_reset_by_mail (call, before) && call->time_ms < after->mail_reset.address_from_ms)
        return auth_reset_contact (call, before).email;
    return (struct bytes){0};
}
