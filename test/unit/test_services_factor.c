/* Second factors, confirmed addresses and invitations: what each code opens, and when it stops. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/accounts/auth/auth.h"
#include "test/support/services_rig.h"

#define HASH "$argon2id$v=19$m=19456,t=2,p=1$one"
#define ANN BYTES_LITERAL ("ann")
#define LINK BYTES_LITERAL ("0123456789abcdef0123")
#define RECOVERY "K7QD-M2XA-P4ZT-W6BN"
/* RFC 6238, appendix B. */
#define KEY BYTES_LITERAL ("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ")
#define CODE_MS UINT64_C (2000000000000)
#define CODE "279037"

#define assert_reason(call, expected) assert_true ((call) != STATUS_OK && rig_reason (w, expected))

static struct world rig, *w = &rig;
static struct principal admin, nobody, ann, owner;
static struct id provider, last_id;
static uint64_t version; /* of Ann's credentials */
static bool is_right;    /* the password */

static enum status repeat (uint32_t method, const struct principal *who, const void *request)
{
    uint8_t prepared[9 + sizeof HASH - 1] = {is_right};
    bytes_put_u64 (prepared + 1, version);
    memcpy (prepared + 9, HASH, sizeof HASH - 1);
    bool hashes = method == METHOD_NUMBER_AUTH_REGISTER || method == METHOD_NUMBER_AUTH_ALLOW_RESET;
    return world_call_as (
        w, method, who, &last_id, request, hashes ? BYTES_LITERAL (HASH) : bytes_of (prepared, sizeof prepared));
}

static enum status call (uint32_t method, const struct principal *who, const void *request)
{
    last_id = rig_request_id (w, method, request);
    return repeat (method, who, request);
}

static const struct login_request *with (const char *otp)
{
    static struct login_request request;
    request = (struct login_request){
        .login = ANN, .password = AUTH_NO_SECRET, .has_otp = otp[0] != '\0', .otp = bytes_text (otp)};
    return &request;
}

static enum status log_in (const char *otp)
{
    return call (METHOD_NUMBER_AUTH_LOGIN, &nobody, with (otp));
}

static enum status enable (const char *otp)
{
    struct bytes recovery = BYTES_LITERAL (RECOVERY);
    struct enable_factor_request request = {.login = ANN,
        .password = AUTH_NO_SECRET,
        .factor_key = KEY,
        .otp = bytes_text (otp),
        .recovery_codes = &recovery,
        .recovery_codes_count = 1};
    return call (METHOD_NUMBER_AUTH_ENABLE_FACTOR, &nobody, &request);
}

static int set_up (void **state)
{
    (void) state;
    rig_init (w, 1);
    w->now_ms = CODE_MS;
    w->unchecked = true; /* a wrong code is a refusal that changes a row; tear_down checks the state */
    admin = world_admin ();
    nobody = rig_anonymous ();
    ann = (struct principal){auth_user_id (ANN), PRINCIPAL_KIND_USER, ROLE_CUSTOMER};
    owner = (struct principal){auth_user_id (BYTES_LITERAL ("bob")), PRINCIPAL_KIND_USER, ROLE_CUSTOMER};
    provider = rig_put_provider (w, &owner.id);
    version = 1;
    is_right = true;
    assert_int_equal (
        call (METHOD_NUMBER_AUTH_REGISTER, &nobody, &(struct register_request){ANN, AUTH_NO_SECRET}), STATUS_OK);
    assert_reason (enable ("000000"), "BAD_OTP");
    assert_int_equal (enable (CODE), STATUS_OK);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    rig_check (w);
    world_close (w);
    return 0;
}

static void test_services_factor__a_code_works_once (void **state)
{
    (void) state;
    assert_reason (log_in (""), "OTP_REQUIRED");
    assert_int_equal (log_in ("279 037"), STATUS_OK);
    assert_reason (log_in (CODE), "BAD_OTP");
    assert_int_equal (log_in ("k7qdm2xap4ztw6bn"), STATUS_OK);
    assert_reason (log_in (RECOVERY), "BAD_OTP");
}

static void test_services_factor__a_code_expires (void **state)
{
    (void) state;
    w->now_ms += 60000;
    assert_reason (log_in (CODE), "BAD_OTP");
}

static void test_services_factor__a_repeated_login_needs_its_code (void **state)
{
    (void) state;
    assert_int_equal (log_in (CODE), STATUS_OK);
    assert_int_equal (repeat (METHOD_NUMBER_AUTH_LOGIN, &nobody, with (CODE)), STATUS_OK);
    assert_reason (repeat (METHOD_NUMBER_AUTH_LOGIN, &nobody, with ("")), "OTP_REQUIRED");
    for (int i = 0; i < 5; i++)
        assert_reason (repeat (METHOD_NUMBER_AUTH_LOGIN, &nobody, with ("000000")), "BAD_OTP");
    assert_reason (repeat (METHOD_NUMBER_AUTH_LOGIN, &nobody, with (CODE)), "OTP_BLOCKED");
}

static void test_services_factor__wrong_codes_double_the_wait (void **state)
{
    (void) state;
    is_right = false;
    for (int i = 0; i < 9; i++)
        assert_reason (log_in ("000000"), "BAD_CREDENTIALS");
    is_right = true;
    for (int i = 0; i < 5; i++)
        assert_reason (log_in ("000000"), "BAD_OTP");
    assert_reason (log_in (CODE), "OTP_BLOCKED");
    assert_reason (log_in (CODE "----------------"), "OTP_BLOCKED");
    w->now_ms += 61000;
    assert_reason (log_in ("000000"), "BAD_OTP");
    w->now_ms += 61000;
    assert_reason (log_in ("000000"), "OTP_BLOCKED");
    assert_int_equal (log_in (RECOVERY), STATUS_OK);
    assert_reason (log_in ("000000"), "BAD_OTP");
}

static void test_services_factor__a_password_or_a_reset_link_is_not_enough (void **state)
{
    (void) state;
    struct change_password_request change = {ANN, AUTH_NO_SECRET, AUTH_NO_SECRET};
    assert_reason (enable (CODE), "WRONG_STATE");
    assert_reason (call (METHOD_NUMBER_AUTH_DISABLE_FACTOR, &nobody, with ("")), "OTP_REQUIRED");
    assert_reason (call (METHOD_NUMBER_AUTH_CHANGE_PASSWORD, &nobody, &change), "OTP_REQUIRED");
    assert_int_equal (
        call (METHOD_NUMBER_AUTH_ALLOW_RESET, &admin, &(struct allow_reset_request){ANN, LINK}), STATUS_OK);
    version++;
    assert_reason (call (METHOD_NUMBER_AUTH_REDEEM_RESET, &nobody, &change), "OTP_REQUIRED");
    change.has_otp = true;
    change.otp = BYTES_LITERAL (CODE);
    assert_int_equal (call (METHOD_NUMBER_AUTH_REDEEM_RESET, &nobody, &change), STATUS_OK);
    version++;
    assert_reason (log_in (""), "OTP_REQUIRED");
    assert_int_equal (call (METHOD_NUMBER_AUTH_RESET_FACTOR, &admin, &(struct find_user_request){ANN}), STATUS_OK);
    assert_int_equal (log_in (""), STATUS_OK);
}

static void test_services_factor__a_link_confirms_only_the_address_that_got_it (void **state)
{
    (void) state;
    struct set_profile_request set = {
        .login = ANN, .profile = {.has_email = true, .email = BYTES_LITERAL ("ann@example.com")}};
    struct get_profile_request ask = {ANN};
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_SET_PROFILE, &ann, &set), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_REQUEST_CONFIRMATION, &ann, &ask), STATUS_OK);
    assert_reason (world_call (w, METHOD_NUMBER_AUTH_REQUEST_CONFIRMATION, &ann, &ask), "MAIL_ON_ITS_WAY");
    struct issue_reset_request issue = {ann.id, LINK};
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_ISSUE_CONFIRMATION, &admin, &issue), STATUS_OK);
    set.profile.email = BYTES_LITERAL ("bob@example.com");
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_SET_PROFILE, &ann, &set), STATUS_OK);
    assert_reason (
        world_call (w, METHOD_NUMBER_AUTH_CONFIRM_EMAIL, &ann, &(struct confirm_email_request){ANN, LINK}), "BAD_CODE");
}

static void invite (const struct principal *by)
{
    struct invite_member_request request = {
        .provider = provider, .email = BYTES_LITERAL ("ann@example.com"), .role = MEMBER_ROLE_OWNER};
    struct staff_invitation made;
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_INVITE_MEMBER, by, &request), STATUS_OK);
    world_reply (w, &staff_invitation_type, &made);
    struct issue_invitation_request issue = {provider, made.invitation, LINK};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_ISSUE_INVITATION, &admin, &issue), STATUS_OK);
}

static enum status join (void)
{
    return world_call (
        w, METHOD_NUMBER_CATALOG_ACCEPT_INVITATION, &ann, &(struct accept_invitation_request){provider, ANN, LINK});
}

static void test_services_factor__an_invitation_ends_with_its_maker_its_week_or_its_use (void **state)
{
    (void) state;
    struct principal partner = world_principal (7, ROLE_CUSTOMER);
    world_member (w, &provider, &partner, MEMBER_ROLE_OWNER);
    invite (&partner);
    world_member (w, &provider, &partner, MEMBER_ROLE_STAFF);
    assert_reason (join (), "NO_INVITATION");
    invite (&owner);
    w->now_ms += 604800000;
    assert_reason (join (), "NO_INVITATION");
    invite (&owner);
    assert_int_equal (join (), STATUS_OK);
    assert_reason (join (), "NO_INVITATION");
}

static void test_services_factor__an_account_with_money_stays_open (void **state)
{
    (void) state;
    struct pay_enter_request enter = {.owner = ann.id, .amount_minor = 700, .currency = BYTES_LITERAL ("GBP")};
    struct close_account_request close = {ANN, AUTH_NO_SECRET};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_ENTER, &admin, &enter), STATUS_OK);
    assert_reason (call (METHOD_NUMBER_AUTH_CLOSE_ACCOUNT, &ann, &close), "WALLET_NOT_EMPTY");
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_factor__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_code_works_once),
        TEST (a_code_expires),
        TEST (a_repeated_login_needs_its_code),
        TEST (wrong_codes_double_the_wait),
        TEST (a_password_or_a_reset_link_is_not_enough),
        TEST (a_link_confirms_only_the_address_that_got_it),
        TEST (an_invitation_ends_with_its_maker_its_week_or_its_use),
        TEST (an_account_with_money_stays_open),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
