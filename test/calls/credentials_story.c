#include "test/calls/credentials.h"

#include <liboath/oath.h>
#include <stdio.h>

#include "schemas/generated/alias.h"
#include "test/calls/laws.h"

#define STEPS 30
#define LOGIN BYTES_LITERAL ("ida")
#define SECRET BYTES_LITERAL ("a secret that the rig takes as right")
#define FACTOR_KEY "12345678901234567890"

enum kind { PASSWORD_SESSION, IDENTITY_SESSION, CONFIRMATION, INVITATION };

struct credential {
    enum kind kind;
    bool works;
    struct id session;
    uint64_t mailbox; /* of an invitation */
    char code[32];
};

static struct {
    struct calls_world *world;
    struct calls_person ida, owner;
    struct id provider;
    struct credential held[STEPS];
    size_t count;
    uint64_t identity, mailbox; /* 0: none */
    bool locked, has_factor, has_reset_code;
    char otp[8];
} story;

#define ASK(caller, method, type, ...)                                                                                 \
    laws_call (story.world, caller, METHOD_NUMBER_##method, &(struct type){__VA_ARGS__})
#define NOBODY (&story.world->people[CALLS_PEOPLE - 1])
#define OTP .has_otp = true, .otp = bytes_text (story.otp)

static bool expect (const void *reply, bool works, const char *what)
{
    char text[200];
    snprintf (text, sizeof text, "%s %s %s", what, works ? "is refused with" : "works, but should not", laws_refusal);
    if ((reply != NULL) != works)
        calls_fail (text, &story.ida.principal.id);
    return works;
}

static struct external_identity identity_of (uint64_t number)
{
    return (struct external_identity){BYTES_LITERAL ("https://id.example.com"), bytes_text (number == 1 ? "1" : "2")};
}

static struct bytes spell (uint64_t mailbox)
{
    static const char *const spellings[] = {
        "ida@example.org", "Ida@Example.org", "ida@ex.ample.org", "IDA@ex.ample.org"};
    return bytes_text (spellings[2 * (mailbox - 1) + calls_below (story.world, 2)]);
}

static struct credential *add (enum kind kind)
{
    struct credential *added = &story.held[story.count++];
    *added = (struct credential){.kind = kind, .works = true};
    snprintf (added->code, sizeof added->code, "%024zu", story.count);
    return added;
}

static void end (enum kind kind, uint64_t mailbox)
{
    for (size_t i = 0; i < story.count; i++)
        story.held[i].works = story.held[i].works && (story.held[i].kind != kind || story.held[i].mailbox != mailbox);
}

static void end_sessions (void)
{
    end (PASSWORD_SESSION, 0);
    end (IDENTITY_SESSION, 0);
}

/* ---- using a credential */

/* With the password if `identity` is 0. */
static const struct login_reply *try_login (uint64_t identity)
{
    const void *reply =
        identity == 0 ? ASK (NOBODY, AUTH_LOGIN, login_request, LOGIN, SECRET, OTP)
                      : ASK (&calls_node, AUTH_OPEN_SESSION, open_session_request, LOGIN, identity_of (identity), OTP);
    (void) expect (reply, !story.locked && (identity == 0 || identity == story.identity), "a login");
    return reply;
}

static bool try_reset (void)
{
    return expect (ASK (NOBODY, AUTH_REDEEM_RESET, change_password_request, LOGIN, SECRET, SECRET, OTP),
        story.has_reset_code && !story.locked, "a reset link");
}

static void try_held (const struct credential *one)
{
    const struct bytes code = bytes_text (one->code);
    if (one->kind == PASSWORD_SESSION || one->kind == IDENTITY_SESSION) {
        (void) expect (
            ASK (NOBODY, AUTH_REFRESH, refresh_request, LOGIN, one->session, 1, SECRET), one->works, "a session");
        return;
    }
    for (int use = 0; use < 2; use++)
        (void) expect (
            one->kind == CONFIRMATION
                ? ASK (&story.ida, AUTH_CONFIRM_EMAIL, confirm_email_request, LOGIN, code)
                : ASK (&story.ida, CATALOG_ACCEPT_INVITATION, accept_invitation_request, story.provider, LOGIN, code),
            one->works && use == 0, "a mailed link");
}

static void try_all (void)
{
    size_t sessions = 0;
    for (size_t i = 0; i < 4 + story.count; i++) {
        const struct calls_savepoint saved = calls_save (story.world);
        if (i < 3)
            (void) try_login (i);
        else if (i == 3)
            (void) try_reset ();
        else
            try_held (&story.held[i - 4]);
        sessions += i >= 4 && story.held[i - 4].works && story.held[i - 4].kind <= IDENTITY_SESSION;
        calls_roll_back (story.world, saved);
    }
    const struct list_sessions_reply *listed = ASK (&story.ida, AUTH_LIST_SESSIONS, get_profile_request, LOGIN);
    if (listed == NULL || listed->sessions_count != sessions)
        calls_fail ("other sessions are listed than work", &story.ida.principal.id);
}

/* ---- changes. `choice` is 0, 1 or 2. */

static void log_in (uint64_t choice)
{
    const uint64_t identity = choice == 0 ? 0 : story.identity;
    const struct login_reply *reply = try_login (identity);
    if (reply != NULL)
        add (identity == 0 ? PASSWORD_SESSION : IDENTITY_SESSION)->session = reply->session;
}

static void log_out (uint64_t choice)
{
    struct credential *one = &story.held[calls_below (story.world, story.count + 1) % STEPS];
    (void) ASK (
        &story.ida, AUTH_REVOKE, revoke_sessions_request, LOGIN, .has_session = choice != 0, .session = one->session);
    one->works = one->works && one->kind > IDENTITY_SESSION;
    if (choice == 0)
        end_sessions ();
}

static void set_identity (uint64_t choice)
{
    if (!expect (choice == 0 ? ASK (NOBODY, AUTH_UNLINK_IDENTITY, login_request, LOGIN, SECRET, OTP)
                             : ASK (&calls_node, AUTH_LINK_IDENTITY, link_identity_request, LOGIN, SECRET,
                                   identity_of (choice), OTP),
            !story.locked, "a change of identity"))
        return;
    if (choice != story.identity)
        end (IDENTITY_SESSION, 0);
    story.identity = choice;
}

static void set_password (uint64_t choice)
{
    if (!(choice == 0 ? expect (ASK (NOBODY, AUTH_CHANGE_PASSWORD, change_password_request, LOGIN, SECRET, SECRET, OTP),
                            !story.locked, "a change of password")
            : choice == 1 ? try_reset ()
                          : expect (ASK (&calls_node, AUTH_RESET_PASSWORD, reset_password_request, LOGIN, SECRET), true,
                                "a reset")))
        return;
    end_sessions ();
    story.has_reset_code = false;
    story.identity = choice == 0 ? story.identity : 0;
}

static void allow_reset (uint64_t choice)
{
    (void) choice;
    story.has_reset_code =
        expect (ASK (&calls_node, AUTH_ALLOW_RESET, allow_reset_request, LOGIN, SECRET), true, "a code");
}

static void toggle_factor (uint64_t choice)
{
    struct bytes recovery = BYTES_LITERAL ("K7QDM2XAP4ZTW6BN");
    const void *reply = !story.has_factor
                            ? ASK (NOBODY, AUTH_ENABLE_FACTOR, enable_factor_request, LOGIN, SECRET,
                                  BYTES_LITERAL ("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"), bytes_text (story.otp),
                                  .recovery_codes = &recovery, .recovery_codes_count = 1)
                        : choice == 0 ? ASK (&calls_node, AUTH_RESET_FACTOR, find_user_request, LOGIN)
                                      : ASK (NOBODY, AUTH_DISABLE_FACTOR, login_request, LOGIN, SECRET, OTP);
    if (!expect (reply, !story.locked || (story.has_factor && choice == 0), "a change of the second factor"))
        return;
    story.has_factor = !story.has_factor;
    end_sessions ();
}

static void shut (void)
{
    end_sessions ();
    end (CONFIRMATION, 0);
    story.has_reset_code = false;
}

static void lock (uint64_t choice)
{
    story.locked = !story.locked && choice == 0;
    (void) ASK (&calls_node, AUTH_LOCK, lock_request, LOGIN, .has_unlock = true, .unlock = !story.locked);
    if (story.locked)
        shut ();
}

static void register_anew (uint64_t choice)
{
    if (choice != 0)
        return;
    (void) ASK (&calls_node, AUTH_DELETE_USER, delete_user_request, LOGIN);
    const struct register_reply *made =
        laws_must (story.world, NOBODY, METHOD_NUMBER_AUTH_REGISTER, &(struct register_request){LOGIN, SECRET});
    story.ida = (struct calls_person){"ida", {made->user, PRINCIPAL_KIND_USER, ROLE_CUSTOMER}};
    shut ();
    story.identity = story.mailbox = 0;
    story.locked = story.has_factor = false;
}

static void set_address (uint64_t choice)
{
    const uint64_t mailbox = 1 + calls_below (story.world, 2);
    (void) ASK (
        &story.ida, AUTH_SET_PROFILE, set_profile_request, LOGIN, {.has_email = true, .email = spell (mailbox)});
    if (mailbox != story.mailbox || choice != 0)
        end (CONFIRMATION, 0);
    story.mailbox = mailbox;
    if (choice == 0)
        return;
    (void) ASK (&story.ida, AUTH_REQUEST_CONFIRMATION, get_profile_request, LOGIN);
    (void) ASK (&calls_node, AUTH_ISSUE_CONFIRMATION, issue_reset_request, story.ida.principal.id,
        bytes_text (add (CONFIRMATION)->code));
}

static void invite (uint64_t choice)
{
    const uint64_t mailbox = 1 + calls_below (story.world, 2);
    end (INVITATION, mailbox);
    if (choice == 0) {
        (void) ASK (
            &story.owner, CATALOG_WITHDRAW_INVITATION, withdraw_invitation_request, story.provider, spell (mailbox));
        return;
    }
    const struct staff_invitation *made = laws_must (story.world, &story.owner, METHOD_NUMBER_CATALOG_INVITE_MEMBER,
        &(struct invite_member_request){story.provider, spell (mailbox), MEMBER_ROLE_STAFF});
    struct credential *link = add (INVITATION);
    link->mailbox = mailbox;
    (void) ASK (&calls_node, CATALOG_ISSUE_INVITATION, issue_invitation_request, story.provider, made->invitation,
        bytes_text (link->code));
}

/* The whole story stays within the first hour, in which a new address does not wait. */
static void next_code (void)
{
    arena_reset (&story.world->step_arena);
    story.world->now_ms += 31000;
    if (oath_totp_generate (
            FACTOR_KEY, sizeof FACTOR_KEY - 1, (time_t) (story.world->now_ms / 1000), 30, 0, 6, story.otp) != OATH_OK)
        calls_fail ("no one-time code can be made", NULL);
}

void credentials_story (struct calls_world *world)
{
    static void (*const steps[]) (uint64_t) = {log_in, log_in, log_in, log_out, set_identity, set_identity,
        set_password, allow_reset, toggle_factor, lock, lock, register_anew, set_address, invite};
    memset (&story, 0, sizeof story);
    story.world = world;
    story.owner =
        (struct calls_person){"host", {calls_new_id (world, 0), PRINCIPAL_KIND_USER, ROLE_CUSTOMER | ROLE_STAFF}};
    story.provider = laws_open_provider (world, &story.owner, 1);
    register_anew (0);
    for (size_t made = 0; made < STEPS; made++) {
        const uint64_t choice = calls_below (world, 3);
        next_code ();
        steps[calls_below (world, CALLS_COUNT (steps))](choice);
        next_code ();
        try_all ();
    }
}
