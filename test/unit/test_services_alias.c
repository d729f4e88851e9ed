/* The directory of aliases and the accounts of identities, step by step as a node calls them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/accounts/auth/auth.h"
#include "test/support/services_rig.h"

#define HASH "$argon2id$v=19$m=19456,t=2,p=1$one"
#define HOUR_MS UINT64_C (3600000)
#define IDA BYTES_LITERAL ("ida")

#define assert_reason(call, expected) assert_true ((call) != STATUS_OK && rig_reason (w, expected))

static struct world rig, *w = &rig;
static const struct principal node = {.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};

static int set_up (void **state)
{
    (void) state;
    rig_init (w, 1);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    rig_check (w);
    world_close (w);
    return 0;
}

static struct alias_entry find (const char *email)
{
    uint8_t digest[ALIAS_DIGEST_BYTES];
    struct find_alias_request request = {alias_digest_email (bytes_text (email), digest)};
    struct alias_entry entry;
    assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_FIND_ALIAS, &node, &request), STATUS_OK);
    world_reply (w, &alias_entry_type, &entry);
    return entry;
}

/* An empty address removes the user's entry. */
static enum status put (uint8_t user, const char *email, uint64_t version)
{
    uint8_t digest[ALIAS_DIGEST_BYTES];
    struct put_alias_request request = {.user = {{user}},
        .kind = ALIAS_KIND_EMAIL,
        .has_alias = email[0] != '\0',
        .alias = alias_digest_email (bytes_text (email), digest),
        .has_version = true,
        .version = version};
    return world_call (w, METHOD_NUMBER_AUTH_PUT_ALIAS, &node, &request);
}

static void test_services_alias__one_claim_wins_and_a_user_has_one_entry (void **state)
{
    (void) state;
    w->config.shard = 0;
    assert_int_equal (put (1, "a@example.com", 0), STATUS_OK);
    assert_reason (put (2, "\t A@Example.com \t", 0), "STALE_VERSION");
    uint64_t version = find ("a@example.com").version;
    assert_int_equal (put (2, "a@example.com", version), STATUS_OK);
    assert_reason (put (3, "a@example.com", version), "STALE_VERSION");
    assert_int_equal (put (1, "", 0), STATUS_OK);
    assert_int_equal (find ("a@example.com").user.b[0], 2);
    assert_int_equal (put (2, "b@example.com", 0), STATUS_OK);
    assert_int_equal (find ("a@example.com").version, 0);
}

static enum status call (uint32_t method, const void *request, struct bytes prepared)
{
    struct id id = rig_request_id (w, method, request);
    return world_call_as (w, method, &node, &id, request, prepared);
}

static enum status register_by_link (const char *login)
{
    struct register_request request = {.login = bytes_text (login),
        .password = AUTH_NO_SECRET,
        .has_address = true,
        .address = {
            BYTES_LITERAL ("ida@example.com"), BYTES_LITERAL ("101010101010101010101010101010101010101010101010")}};
    return call (METHOD_NUMBER_AUTH_REGISTER, &request, BYTES_LITERAL (HASH));
}

static enum status bar (const char *login)
{
    uint8_t link[LINK_NAME_LEN_MAX];
    memset (link, 0x10, sizeof link);
    return world_call (w, METHOD_NUMBER_AUTH_BAR_LINK, &node,
        &(struct bar_link_request){auth_user_id (bytes_text (login)), bytes_of (link, sizeof link)});
}

static void test_services_alias__a_registration_is_barred_or_has_used_its_link (void **state)
{
    (void) state;
    assert_int_equal (bar ("late"), STATUS_OK);
    assert_int_equal (register_by_link ("ida"), STATUS_OK);
    assert_reason (register_by_link ("late"), "EMAIL_TAKEN");
    assert_reason (bar ("ida"), "EMAIL_TAKEN");
}

static struct external_identity identity (const char *subject)
{
    return (struct external_identity){BYTES_LITERAL ("https://id.example.com"), bytes_text (subject)};
}

static enum status register_ida (const char *subject)
{
    struct register_identity_request request = {
        IDA, identity (subject), {.has_email = true, .email = BYTES_LITERAL ("ida@example.com")}};
    return world_call (w, METHOD_NUMBER_AUTH_REGISTER_IDENTITY, &node, &request);
}

static enum status log_in (const char *subject)
{
    struct open_session_request request = {
        .login = IDA, .identity = identity (subject), .has_reset_code = true, .reset_code = AUTH_NO_SECRET};
    return call (METHOD_NUMBER_AUTH_OPEN_SESSION, &request, BYTES_LITERAL (HASH));
}

/* With the right code for that version of the credentials. */
static enum status redeem (uint64_t version)
{
    uint8_t prepared[9 + sizeof HASH - 1] = {1};
    bytes_put_u64 (prepared + 1, version);
    memcpy (prepared + 9, HASH, sizeof HASH - 1);
    struct change_password_request request = {
        .login = IDA, .old_password = AUTH_NO_SECRET, .new_password = AUTH_NO_SECRET};
    return call (METHOD_NUMBER_AUTH_REDEEM_RESET, &request, bytes_of (prepared, sizeof prepared));
}

static void test_services_alias__an_interrupted_registration_resumes_only_for_its_identity (void **state)
{
    (void) state;
    assert_int_equal (register_ida ("1"), STATUS_OK);
    assert_int_equal (register_ida ("1"), STATUS_OK);
    assert_reason (register_ida ("2"), "LOGIN_TAKEN");
    assert_reason (log_in ("2"), "CREDENTIALS_CHANGED");
}

static void test_services_alias__an_identity_sets_only_the_first_password (void **state)
{
    (void) state;
    assert_int_equal (register_ida ("1"), STATUS_OK);
    assert_int_equal (log_in ("1"), STATUS_OK);
    assert_int_equal (redeem (2), STATUS_OK);
    assert_int_equal (log_in ("1"), STATUS_OK);
    assert_reason (redeem (3), "BAD_CODE");
    assert_reason (redeem (4), "BAD_CODE");
}

static void test_services_alias__a_reset_by_an_unconfirmed_address_removes_the_identity (void **state)
{
    (void) state;
    struct issue_reset_request issue = {auth_user_id (IDA), AUTH_NO_SECRET};
    assert_int_equal (register_ida ("1"), STATUS_OK);
    assert_int_equal (
        world_call (w, METHOD_NUMBER_AUTH_FORGOT_PASSWORD, &node, &(struct forgot_password_request){IDA}), STATUS_OK);
    assert_int_equal (call (METHOD_NUMBER_AUTH_ISSUE_RESET, &issue, BYTES_LITERAL (HASH)), STATUS_OK);
    assert_int_equal (redeem (2), STATUS_OK);
    assert_reason (log_in ("1"), "CREDENTIALS_CHANGED");
}

static void as_ida (uint32_t method, const void *request)
{
    struct principal ida = world_principal (1, ROLE_CUSTOMER);
    ida.id = auth_user_id (IDA);
    assert_int_equal (world_call (w, method, &ida, request), STATUS_OK);
}

static void save_address (const char *email)
{
    as_ida (METHOD_NUMBER_AUTH_SET_PROFILE,
        &(struct set_profile_request){IDA, {.has_email = true, .email = bytes_text (email)}});
}

/* The mail leaves after `outage_ms`, and its link is opened 23 hours later. */
static void confirm_address (uint64_t outage_ms)
{
    struct issue_reset_request issue = {auth_user_id (IDA), BYTES_LITERAL ("0123456789abcdef0123456789abcdef")};
    as_ida (METHOD_NUMBER_AUTH_REQUEST_CONFIRMATION, &(struct get_profile_request){IDA});
    w->now_ms += outage_ms;
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_ISSUE_CONFIRMATION, &node, &issue), STATUS_OK);
    w->now_ms += 23 * HOUR_MS;
    as_ida (METHOD_NUMBER_AUTH_CONFIRM_EMAIL, &(struct confirm_email_request){IDA, issue.code});
}

/* Asks for a reset link an hour later. An empty address stands for no link. */
static bool link_goes_to (const char *email)
{
    struct issue_reset_request issue = {auth_user_id (IDA), AUTH_NO_SECRET};
    struct issue_reset_reply reply;
    w->now_ms += HOUR_MS;
    as_ida (METHOD_NUMBER_AUTH_FORGOT_PASSWORD, &(struct forgot_password_request){IDA});
    if (call (METHOD_NUMBER_AUTH_ISSUE_RESET, &issue, BYTES_LITERAL (HASH)) != STATUS_OK)
        return email[0] == '\0';
    world_reply (w, &issue_reset_reply_type, &reply);
    return bytes_equal (reply.email, bytes_text (email));
}

static void test_services_alias__recovery_removes_an_identity_that_a_password_may_have_connected (void **state)
{
    (void) state;
    uint8_t verdict[9] = {1, [8] = 3};
    struct link_identity_request link = {.login = IDA, .password = AUTH_NO_SECRET, .identity = identity ("thief")};
    assert_int_equal (register_ida ("1"), STATUS_OK);
    confirm_address (0);
    assert_true (link_goes_to ("ida@example.com"));
    assert_int_equal (redeem (2), STATUS_OK);
    assert_int_equal (log_in ("1"), STATUS_OK);
    assert_int_equal (call (METHOD_NUMBER_AUTH_LINK_IDENTITY, &link, bytes_of (verdict, sizeof verdict)), STATUS_OK);
    assert_true (link_goes_to ("ida@example.com"));
    assert_int_equal (redeem (4), STATUS_OK);
    assert_reason (log_in ("thief"), "CREDENTIALS_CHANGED");
}

static void test_services_alias__a_reset_link_goes_to_the_confirmed_address (void **state)
{
    (void) state;
    assert_int_equal (register_ida ("1"), STATUS_OK);
    confirm_address (0);
    save_address ("typo@example.com");
    assert_true (link_goes_to ("ida@example.com"));
    w->now_ms += 72 * HOUR_MS;
    assert_true (link_goes_to ("ida@example.com"));
    /* A stolen session can confirm an address, but only the password redirects the links. */
    save_address ("new@example.com");
    confirm_address (0);
    w->now_ms += 72 * HOUR_MS;
    assert_true (link_goes_to ("ida@example.com"));
    assert_int_equal (redeem (4), STATUS_OK);
    uint8_t verdict[9] = {1, [8] = 5};
    struct change_email_request change = {IDA, AUTH_NO_SECRET, {BYTES_LITERAL ("new@example.com"), AUTH_NO_SECRET}};
    as_ida (METHOD_NUMBER_AUTH_REQUEST_CONFIRMATION, &(struct get_profile_request){IDA});
    assert_int_equal (call (METHOD_NUMBER_AUTH_CHANGE_EMAIL, &change, bytes_of (verdict, sizeof verdict)), STATUS_OK);
    assert_true (link_goes_to ("new@example.com"));
    struct set_profile_request by_admin = {IDA, {.has_email = true, .email = BYTES_LITERAL ("ida@example.com")}};
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_SET_PROFILE, &node, &by_admin), STATUS_OK);
    assert_true (link_goes_to ("ida@example.com"));
    confirm_address (0);
    save_address ("typo@example.com");
    assert_true (link_goes_to ("ida@example.com"));
}

static void test_services_alias__the_profile_names_the_address_that_gets_the_links (void **state)
{
    (void) state;
    struct get_profile_reply profile;
    assert_int_equal (register_ida ("1"), STATUS_OK);
    confirm_address (0);
    save_address ("new@example.com");
    confirm_address (0);
    w->now_ms += 72 * HOUR_MS;
    assert_true (link_goes_to ("ida@example.com"));
    assert_int_equal (
        world_read (w, METHOD_NUMBER_AUTH_GET_PROFILE, &node, &(struct get_profile_request){IDA}), STATUS_OK);
    world_reply (w, &get_profile_reply_type, &profile);
    assert_true (bytes_equal (profile.confirmed_email, BYTES_LITERAL ("ida@example.com")));
}

static void test_services_alias__no_session_undoes_an_administrators_address (void **state)
{
    (void) state;
    struct set_profile_request by_admin = {IDA, {.has_email = true, .email = BYTES_LITERAL ("new@example.com")}};
    assert_int_equal (register_ida ("1"), STATUS_OK);
    confirm_address (0);
    assert_true (link_goes_to ("ida@example.com"));
    assert_int_equal (redeem (2), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_SET_PROFILE, &node, &by_admin), STATUS_OK);
    for (int lost = 0; lost < 2; lost++) {
        save_address (lost ? "ida@example.com" : "thief@example.com");
        confirm_address (0);
        w->now_ms += 72 * HOUR_MS;
        assert_true (link_goes_to ("new@example.com"));
    }
    by_admin.profile.email = BYTES_LITERAL ("newer@example.com");
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_SET_PROFILE, &node, &by_admin), STATUS_OK);
    assert_true (link_goes_to ("newer@example.com"));
}

static void test_services_alias__a_new_password_removes_an_address_that_a_session_has_just_confirmed (void **state)
{
    (void) state;
    struct register_request account = {.login = IDA, .password = AUTH_NO_SECRET};
    struct reset_password_request password = {.login = IDA, .password = AUTH_NO_SECRET};
    struct get_profile_reply profile;
    assert_int_equal (call (METHOD_NUMBER_AUTH_REGISTER, &account, BYTES_LITERAL (HASH)), STATUS_OK);
    w->now_ms += 2 * HOUR_MS;
    save_address ("thief@example.com");
    confirm_address (0);
    assert_int_equal (call (METHOD_NUMBER_AUTH_RESET_PASSWORD, &password, BYTES_LITERAL (HASH)), STATUS_OK);
    w->now_ms += 72 * HOUR_MS;
    assert_true (link_goes_to (""));
    assert_int_equal (
        world_read (w, METHOD_NUMBER_AUTH_GET_PROFILE, &node, &(struct get_profile_request){IDA}), STATUS_OK);
    world_reply (w, &get_profile_reply_type, &profile);
    assert_false (profile.has_confirmed_email);
    confirm_address (0); /* it was the user's after all */
    w->now_ms += 72 * HOUR_MS;
    assert_true (link_goes_to ("thief@example.com"));
}

static void test_services_alias__a_session_without_a_password_redirects_no_link (void **state)
{
    (void) state;
    assert_int_equal (register_ida ("1"), STATUS_OK);
    save_address ("thief@example.com");
    confirm_address (0);
    w->now_ms += 72 * HOUR_MS;
    assert_true (link_goes_to (""));
}

static void test_services_alias__a_confirmation_outlasts_a_mail_outage (void **state)
{
    (void) state;
    assert_int_equal (register_ida ("1"), STATUS_OK);
    confirm_address (60 * HOUR_MS);
}

static void lose_session (void)
{
    struct register_request account = {.login = IDA, .password = AUTH_NO_SECRET};
    assert_int_equal (call (METHOD_NUMBER_AUTH_REGISTER, &account, BYTES_LITERAL (HASH)), STATUS_OK);
    save_address ("ida@example.com");
    w->now_ms += 2 * HOUR_MS;
    save_address ("thief@example.com");
    confirm_address (0);
}

static void test_services_alias__the_former_address_takes_the_place_of_one_that_waits (void **state)
{
    (void) state;
    lose_session ();
    save_address ("ida@example.com");
    w->now_ms += 72 * HOUR_MS;
    assert_true (link_goes_to ("ida@example.com"));
}

static void test_services_alias__of_two_addresses_that_sessions_confirm_in_a_wait_neither_counts (void **state)
{
    (void) state;
    lose_session ();
    for (int confirms = 0; confirms < 2; confirms++) {
        save_address (confirms ? "newer@example.com" : "new@example.com");
        if (confirms)
            confirm_address (0);
        w->now_ms += 72 * HOUR_MS;
        assert_true (link_goes_to (""));
    }
    save_address ("Ida@example.com");
    assert_true (link_goes_to ("Ida@example.com"));
}

static void test_services_alias__an_administrator_removes_an_address_that_waits (void **state)
{
    (void) state;
    struct set_profile_request by_admin = {IDA, {.has_email = true, .email = BYTES_LITERAL ("new@example.com")}};
    struct get_profile_reply profile;
    lose_session ();
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_SET_PROFILE, &node, &by_admin), STATUS_OK);
    world_reply (w, &get_profile_reply_type, &profile);
    assert_false (profile.has_confirmed_email);
    assert_true (link_goes_to ("new@example.com"));
}

static void test_services_alias__the_password_confirms_after_a_session_and_during_a_reset_mail (void **state)
{
    (void) state;
    uint8_t verdict[9] = {1, [8] = 3};
    struct change_email_request change = {IDA, AUTH_NO_SECRET, {BYTES_LITERAL ("new@example.com"), AUTH_NO_SECRET}};
    assert_int_equal (register_ida ("1"), STATUS_OK);
    confirm_address (0);
    assert_true (link_goes_to ("ida@example.com"));
    assert_int_equal (redeem (2), STATUS_OK);
    save_address ("new@example.com");
    assert_true (link_goes_to ("ida@example.com"));
    confirm_address (0);
    assert_int_equal (call (METHOD_NUMBER_AUTH_CHANGE_EMAIL, &change, bytes_of (verdict, sizeof verdict)), STATUS_OK);
    assert_true (link_goes_to ("new@example.com"));
}

static void test_services_alias__the_password_ends_a_link_to_an_administrators_address (void **state)
{
    (void) state;
    uint8_t verdict[9] = {1, [8] = 4};
    struct set_profile_request by_admin = {IDA, {.has_email = true, .email = BYTES_LITERAL ("typo@example.com")}};
    struct change_email_request change = {IDA, AUTH_NO_SECRET, {BYTES_LITERAL ("ida@example.com"), AUTH_NO_SECRET}};
    struct get_profile_reply profile;
    assert_int_equal (register_ida ("1"), STATUS_OK);
    confirm_address (0);
    assert_true (link_goes_to ("ida@example.com"));
    assert_int_equal (redeem (2), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_SET_PROFILE, &node, &by_admin), STATUS_OK);
    world_reply (w, &get_profile_reply_type, &profile);
    assert_false (profile.has_confirmed_email);
    assert_true (bytes_equal (profile.login_email, change.address.email));
    assert_true (link_goes_to ("typo@example.com"));
    save_address ("ida@example.com");
    as_ida (METHOD_NUMBER_AUTH_REQUEST_CONFIRMATION, &(struct get_profile_request){IDA});
    assert_int_equal (call (METHOD_NUMBER_AUTH_CHANGE_EMAIL, &change, bytes_of (verdict, sizeof verdict)), STATUS_OK);
    assert_reason (redeem (4), "BAD_CODE");
}

static void test_services_alias__an_administrator_who_tidies_capitals_redirects_nothing (void **state)
{
    (void) state;
    struct set_profile_request by_admin = {IDA, {.has_email = true, .email = BYTES_LITERAL ("thief@example.com")}};
    assert_int_equal (register_ida ("1"), STATUS_OK);
    confirm_address (0);
    save_address ("THIEF@example.com");
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_SET_PROFILE, &node, &by_admin), STATUS_OK);
    assert_true (link_goes_to ("ida@example.com"));
}

static void test_services_alias__a_new_password_ends_the_link_that_confirms_a_waiting_address (void **state)
{
    (void) state;
    struct reset_password_request password = {.login = IDA, .password = AUTH_NO_SECRET};
    struct issue_reset_request issue = {auth_user_id (IDA), BYTES_LITERAL ("0123456789abcdef0123456789abcdef")};
    lose_session ();
    as_ida (METHOD_NUMBER_AUTH_REQUEST_CONFIRMATION, &(struct get_profile_request){IDA});
    assert_int_equal (call (METHOD_NUMBER_AUTH_RESET_PASSWORD, &password, BYTES_LITERAL (HASH)), STATUS_OK);
    assert_reason (world_call (w, METHOD_NUMBER_AUTH_ISSUE_CONFIRMATION, &node, &issue), "WRONG_STATE");
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_alias__##name, set_up, tear_down)

static void test_services_alias__the_code_for_a_first_password_ends_with_its_session (void **state)
{
    (void) state;
    assert_int_equal (register_ida ("1"), STATUS_OK);
    assert_int_equal (log_in ("1"), STATUS_OK);
    as_ida (METHOD_NUMBER_AUTH_REVOKE, &(struct revoke_sessions_request){.login = IDA});
    assert_reason (redeem (2), "BAD_CODE");
    assert_int_equal (log_in ("1"), STATUS_OK);
    as_ida (METHOD_NUMBER_AUTH_REVOKE, &(struct revoke_sessions_request){.login = IDA});
    w->now_ms += 3600000;
    as_ida (METHOD_NUMBER_AUTH_FORGOT_PASSWORD, &(struct forgot_password_request){IDA});
    struct issue_reset_request issue = {auth_user_id (IDA), AUTH_NO_SECRET};
    assert_int_equal (call (METHOD_NUMBER_AUTH_ISSUE_RESET, &issue, BYTES_LITERAL (HASH)), STATUS_OK);
    assert_int_equal (redeem (4), STATUS_OK);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (one_claim_wins_and_a_user_has_one_entry),
        TEST (a_registration_is_barred_or_has_used_its_link),
        TEST (an_interrupted_registration_resumes_only_for_its_identity),
        TEST (an_identity_sets_only_the_first_password),
        TEST (a_reset_by_an_unconfirmed_address_removes_the_identity),
        TEST (recovery_removes_an_identity_that_a_password_may_have_connected),
        TEST (a_reset_link_goes_to_the_confirmed_address),
        TEST (the_profile_names_the_address_that_gets_the_links),
        TEST (no_session_undoes_an_administrators_address),
        TEST (a_new_password_removes_an_address_that_a_session_has_just_confirmed),
        TEST (a_session_without_a_password_redirects_no_link),
        TEST (a_confirmation_outlasts_a_mail_outage),
        TEST (the_former_address_takes_the_place_of_one_that_waits),
        TEST (an_administrator_removes_an_address_that_waits),
        TEST (the_password_confirms_after_a_session_and_during_a_reset_mail),
        TEST (a_new_password_ends_the_link_that_confirms_a_waiting_address),
        TEST (of_two_addresses_that_sessions_confirm_in_a_wait_neither_counts),
        TEST (an_administrator_who_tidies_capitals_redirects_nothing),
        TEST (the_password_ends_a_link_to_an_administrators_address),
        TEST (the_code_for_a_first_password_ends_with_its_session),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
