/* Opening a business: the policy, applications and their limits; the sites that may frame a booking form; the last backup. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/accounts/signup/signup.h"
#include "schemas/generated/backup.h"
#include "schemas/generated/person.h"
#include "schemas/generated/work.h"
#include "test/support/services_world.h"

static struct world world, *w = &world;
static struct principal ann, bob, boss;
static const struct principal node = {.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};

static int setup_home (void **state)
{
    (void) state;
    world_init (w);
    ann = world_principal (2, ROLE_CUSTOMER);
    bob = world_principal (3, ROLE_CUSTOMER);
    boss = world_principal (4, ROLE_OPERATOR);
    return 0;
}

static int setup_system (void **state)
{
    setup_home (state);
    w->config.shard = 0;
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static enum status set_policy (const struct principal *who, uint64_t policy)
{
    return world_call (w, METHOD_NUMBER_CATALOG_SET_SIGNUP, who, &(struct set_signup_request){.policy = policy});
}

static struct signup_reply signup_of (const struct principal *who)
{
    struct signup_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_GET_SIGNUP, who, &(struct empty){0}), STATUS_OK);
    world_reply (w, &signup_reply_type, &reply);
    return reply;
}

static enum status apply (const struct principal *who)
{
    struct apply_request request = {.kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("Seaview"),
        .has_note = true,
        .note = BYTES_LITERAL ("Call 01632 960001")};
    return world_call (w, METHOD_NUMBER_CATALOG_APPLY, who, &request);
}

static enum status decide (const struct principal *who, const struct principal *applicant, uint64_t decision)
{
    struct decide_application_request request = {.user = applicant->id, .decision = decision};
    return world_call (w, METHOD_NUMBER_CATALOG_DECIDE_APPLICATION, who, &request);
}

static enum status claim (const struct principal *who, uint64_t number)
{
    struct claim_opening_request request = {.user = who->id, .provider = id_make (1, 1, number)};
    return world_call (w, METHOD_NUMBER_CATALOG_CLAIM_OPENING, &node, &request);
}

static void test_services_signup__needs_approval_until_an_operator_opens_it (void **state)
{
    (void) state;
    struct principal staff = world_principal (5, ROLE_STAFF), admin = world_admin ();
    assert_false (signup_of (&ann).may_open);
    assert_true (signup_of (&staff).may_open);
    assert_refused (claim (&ann, 1), STATUS_PERMISSION_DENIED, "NOT_STAFF");
    assert_int_equal (signup_of (&ann).policy, SIGNUP_POLICY_APPROVAL);
    assert_int_equal (set_policy (&boss, SIGNUP_POLICY_CLOSED), STATUS_OK);
    assert_refused (apply (&ann), STATUS_FAILED_PRECONDITION, "NO_APPLICATIONS");
    assert_refused (set_policy (&staff, SIGNUP_POLICY_OPEN), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
    assert_int_equal (set_policy (&boss, SIGNUP_POLICY_OPEN), STATUS_OK);
    assert_true (signup_of (&ann).may_open);
    assert_false (signup_of (&(struct principal){0}).may_open);
    assert_int_equal (claim (&ann, 1), STATUS_OK);
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_CLAIM_OPENING, &admin, &(struct claim_opening_request){0}),
        STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
}

static void test_services_signup__approval_is_for_one_account_and_can_be_taken_back (void **state)
{
    (void) state;
    assert_int_equal (set_policy (&boss, SIGNUP_POLICY_APPROVAL), STATUS_OK);
    assert_int_equal (apply (&ann), STATUS_OK);
    assert_int_equal (apply (&ann), STATUS_OK);
    assert_int_equal (signup_of (&boss).pending, 1);
    assert_false (signup_of (&ann).has_pending);
    assert_refused (claim (&ann, 1), STATUS_PERMISSION_DENIED, "NOT_APPROVED");
    assert_refused (decide (&ann, &ann, APPLICATION_DECISION_APPROVE), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
    assert_refused (decide (&bob, &ann, APPLICATION_DECISION_DELETE), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
    assert_refused (decide (&boss, &bob, APPLICATION_DECISION_APPROVE), STATUS_NOT_FOUND, "NO_APPLICATION");
    assert_int_equal (decide (&boss, &ann, APPLICATION_DECISION_APPROVE), STATUS_OK);
    assert_false (signup_of (&ann).application.has_note);
    assert_refused (apply (&ann), STATUS_FAILED_PRECONDITION, "WRONG_STATE");
    assert_int_equal (claim (&ann, 1), STATUS_OK);
    assert_refused (claim (&bob, 1), STATUS_PERMISSION_DENIED, "NOT_APPROVED");
    assert_int_equal (decide (&boss, &ann, APPLICATION_DECISION_DECLINE), STATUS_OK);
    assert_refused (claim (&ann, 2), STATUS_PERMISSION_DENIED, "NOT_APPROVED");
    assert_int_equal (decide (&ann, &ann, APPLICATION_DECISION_DELETE), STATUS_OK);
    assert_false (signup_of (&ann).has_application);
}

static void test_services_signup__a_repeated_claim_does_not_count_against_the_limit (void **state)
{
    (void) state;
    assert_int_equal (set_policy (&boss, SIGNUP_POLICY_OPEN), STATUS_OK);
    for (uint64_t i = 0; i < 2 * (uint64_t) SIGNUP_PROVIDERS_MAX; i++)
        assert_int_equal (claim (&ann, i / 2), STATUS_OK);
    assert_refused (claim (&ann, 99), STATUS_FAILED_PRECONDITION, "TOO_MANY_PROVIDERS");
    assert_false (signup_of (&ann).may_open);
    assert_int_equal (claim (&bob, 99), STATUS_OK);
}

static void test_services_signup__only_an_operator_clears_the_claims (void **state)
{
    (void) state;
    assert_int_equal (set_policy (&boss, SIGNUP_POLICY_APPROVAL), STATUS_OK);
    assert_int_equal (apply (&ann), STATUS_OK);
    assert_int_equal (set_policy (&boss, SIGNUP_POLICY_OPEN), STATUS_OK);
    for (uint64_t i = 0; i < SIGNUP_PROVIDERS_MAX; i++)
        assert_int_equal (claim (&ann, i), STATUS_OK);
    assert_int_equal (decide (&ann, &ann, APPLICATION_DECISION_DELETE), STATUS_OK);
    assert_refused (decide (&ann, &ann, APPLICATION_DECISION_DELETE), STATUS_NOT_FOUND, "NO_APPLICATION");
    assert_refused (claim (&ann, 99), STATUS_FAILED_PRECONDITION, "TOO_MANY_PROVIDERS");
    assert_int_equal (decide (&boss, &ann, APPLICATION_DECISION_DELETE), STATUS_OK);
    assert_refused (decide (&boss, &ann, APPLICATION_DECISION_DELETE), STATUS_NOT_FOUND, "NO_APPLICATION");
    assert_int_equal (claim (&ann, 99), STATUS_OK);
}

static void test_services_signup__pending_applications_are_limited_and_listed_completely (void **state)
{
    (void) state;
    assert_int_equal (set_policy (&boss, SIGNUP_POLICY_APPROVAL), STATUS_OK);
    w->unchecked = true;
    for (uint64_t i = 1; i < SIGNUP_PENDING_MAX; i++) {
        struct principal applicant = world_principal (100 + i, ROLE_CUSTOMER);
        assert_int_equal (apply (&applicant), STATUS_OK);
    }
    w->unchecked = false;
    assert_int_equal (apply (&ann), STATUS_OK);
    assert_refused (apply (&bob), STATUS_FAILED_PRECONDITION, "SIGNUP_FULL");
    assert_int_equal (decide (&boss, &ann, APPLICATION_DECISION_DECLINE), STATUS_OK);
    assert_int_equal (apply (&bob), STATUS_OK);
    struct list_applications_request request = {.has_state = true, .state = APPLICATION_STATE_PENDING};
    size_t count = 0;
    do {
        struct list_applications_reply reply;
        assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_LIST_APPLICATIONS, &boss, &request), STATUS_OK);
        world_reply (w, &list_applications_reply_type, &reply);
        count += reply.applications_count;
        request.has_page_token = reply.has_page_token;
        request.page_token = reply.page_token;
    } while (request.has_page_token);
    assert_int_equal (count, SIGNUP_PENDING_MAX);
}

static void test_services_signup__the_opener_owns_the_provider_and_takes_no_other (void **state)
{
    (void) state;
    struct principal no_role = world_principal (5, 0);
    struct open_provider_request request = {.provider = world_id (w),
        .kind = PROVIDER_KIND_BAND,
        .name = BYTES_LITERAL ("The Gulls"),
        .has_group = true,
        .group = world_group (WORLD_SHARD)};
    struct patch_provider_request patch = {.provider = request.provider};
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_OPEN_PROVIDER, &no_role, &request), STATUS_PERMISSION_DENIED,
        "NOT_ALLOWED");
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_OPEN_PROVIDER, &ann, &request), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &ann, &patch), STATUS_OK);
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_OPEN_PROVIDER, &bob, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_OPEN_PROVIDER, &ann, &request), STATUS_ALREADY_EXISTS, "EXISTS");
}

static enum status allow_mails (const struct principal *who, const struct id *provider, uint64_t mails)
{
    struct patch_provider_request request = {.provider = *provider, .has_mails_per_day = true, .mails_per_day = mails};
    return world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, who, &request);
}

static void test_services_signup__a_high_mail_limit_needs_a_role (void **state)
{
    (void) state;
    struct open_provider_request request = {.provider = world_id (w),
        .kind = PROVIDER_KIND_BAND,
        .name = BYTES_LITERAL ("The Gulls"),
        .has_group = true,
        .group = world_group (WORLD_SHARD)};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_OPEN_PROVIDER, &ann, &request), STATUS_OK);
    assert_int_equal (allow_mails (&ann, &request.provider, 50), STATUS_OK);
    assert_refused (allow_mails (&ann, &request.provider, 51), STATUS_PERMISSION_DENIED, "NOT_STAFF");
    assert_int_equal (allow_mails (&boss, &request.provider, 200), STATUS_OK);
    assert_int_equal (allow_mails (&ann, &request.provider, 200), STATUS_OK);
    assert_refused (allow_mails (&ann, &request.provider, 201), STATUS_PERMISSION_DENIED, "NOT_STAFF");
}

static enum status allow_site (const struct id *provider, struct bytes origin)
{
    struct patch_provider_request request = {
        .provider = *provider, .has_embed_origins = true, .embed_origins = &origin, .embed_origins_count = 1};
    return world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &boss, &request);
}

static void test_services_signup__a_framing_site_is_one_plain_origin (void **state)
{
    (void) state;
    static const char *const good[] = {"https://www.example.com", "http://127.0.0.1:8080", "https://xn--bcher-kva.de"};
    static const char *const bad[] = {"*", "https:", "https://", "example.com", "https://*.example.com",
        "https://example.com/", "https://a.com https://b.com", "https://a.com;script-src", "https://a.com,b",
        "https://a.com\r\nX: y", "https://a..com", "https://a.com:", "https://a.com:0", "https://a.com:65536",
        "https://a.com:4294967376", "https://Example.com", "ftp://example.com", "'self'", "https://u@a.com"};
    struct id provider = world_provider (w);
    for (size_t i = 0; i < sizeof good / sizeof *good; i++)
        assert_int_equal (allow_site (&provider, bytes_text (good[i])), STATUS_OK);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_refused (allow_site (&provider, bytes_text (bad[i])), STATUS_INVALID_ARGUMENT, "BAD_ORIGIN");
}

static struct activity_reply activity (void)
{
    struct activity_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_CLUSTER_ACTIVITY, &boss, &(struct empty){0}), STATUS_OK);
    world_reply (w, &activity_reply_type, &reply);
    return reply;
}

static void test_services_signup__activity_shows_the_lease_and_the_last_backup (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    struct work_lead_request lead = {.worker = id_make (1, 1, 9), .for_ms = 5000};
    struct note_backup_request note = {.bytes = 4096};
    assert_false (activity ().worker_active || activity ().has_last_backup);
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_LEAD, &boss, &lead), STATUS_OK);
    assert_true (activity ().worker_active);
    w->now_ms += lead.for_ms;
    assert_false (activity ().worker_active);
    assert_refused (
        world_call (w, METHOD_NUMBER_CLUSTER_NOTE_BACKUP, &boss, &note), STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
    assert_int_equal (world_call (w, METHOD_NUMBER_CLUSTER_NOTE_BACKUP, &admin, &note), STATUS_OK);
    assert_int_equal (activity ().last_backup.ended_ms, w->now_ms);
}

static void test_services_signup__a_worker_is_expected_until_it_is_retired (void **state)
{
    (void) state;
    struct work_lead_request lead = {
        .worker = id_make (1, 1, 9), .for_ms = 5000, .has_machine = true, .machine = bytes_text ("web1")};
    struct work_lead_request stop = {.worker = lead.worker};
    struct work_lead_request retire = {.worker = id_make (1, 1, 10), .has_retire = true, .retire = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_LEAD, &boss, &stop), STATUS_OK);
    assert_false (activity ().has_worker_absent_ms);
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_LEAD, &boss, &lead), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_LEAD, &boss, &retire), STATUS_OK);
    assert_true (activity ().worker_active);

    w->now_ms += lead.for_ms + 700;
    assert_true (activity ().has_worker_absent_ms && activity ().worker_absent_ms >= 700);
    assert_false (activity ().has_worker_stopped);

    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_LEAD, &boss, &lead), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_LEAD, &boss, &stop), STATUS_OK);
    assert_true (activity ().worker_stopped && !activity ().worker_active);
    assert_true (bytes_equal (activity ().worker_machine, lead.machine));

    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_LEAD, &boss, &retire), STATUS_OK);
    assert_false (activity ().has_worker_absent_ms || activity ().has_worker_machine);
}

static void pass_days (uint64_t days)
{
    w->now_ms += days * 86400000;
    while (world_tick (w))
        continue;
}

static void test_services_signup__applications_expire_unless_they_are_approved (void **state)
{
    (void) state;
    const struct principal cara = world_principal (5, ROLE_CUSTOMER);
    assert_int_equal (set_policy (&boss, SIGNUP_POLICY_APPROVAL), STATUS_OK);
    assert_int_equal (apply (&ann) | apply (&bob) | apply (&cara), STATUS_OK);
    pass_days (89);
    assert_int_equal (signup_of (&boss).pending, 3);
    assert_int_equal (decide (&boss, &bob, APPLICATION_DECISION_DECLINE), STATUS_OK);
    assert_int_equal (decide (&boss, &cara, APPLICATION_DECISION_APPROVE), STATUS_OK);
    pass_days (1);
    assert_false (signup_of (&ann).has_application);
    assert_int_equal (signup_of (&boss).pending, 0);
    assert_true (signup_of (&bob).has_application);
    pass_days (89);
    assert_false (signup_of (&bob).has_application);
    assert_true (signup_of (&cara).may_open);
}

static void test_services_signup__an_export_has_only_the_persons_application (void **state)
{
    (void) state;
    struct export_request request = {.person = ann.id};
    struct export_reply reply;
    assert_int_equal (set_policy (&boss, SIGNUP_POLICY_APPROVAL) | apply (&ann), STATUS_OK);
    for (int own = 0; own < 2; own++) {
        assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_EXPORT, own ? &ann : &bob, &request), STATUS_OK);
        world_reply (w, &export_reply_type, &reply);
        assert_int_equal (reply.applications_count, own);
    }
    request.has_person = true;
    assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_EXPORT, &bob, &request), STATUS_PERMISSION_DENIED);
}

#define IN_SYSTEM(test) cmocka_unit_test_setup_teardown (test, setup_system, teardown)
#define AT_HOME(test) cmocka_unit_test_setup_teardown (test, setup_home, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        IN_SYSTEM (test_services_signup__needs_approval_until_an_operator_opens_it),
        IN_SYSTEM (test_services_signup__approval_is_for_one_account_and_can_be_taken_back),
        IN_SYSTEM (test_services_signup__a_repeated_claim_does_not_count_against_the_limit),
        IN_SYSTEM (test_services_signup__pending_applications_are_limited_and_listed_completely),
        AT_HOME (test_services_signup__the_opener_owns_the_provider_and_takes_no_other),
        IN_SYSTEM (test_services_signup__only_an_operator_clears_the_claims),
        IN_SYSTEM (test_services_signup__applications_expire_unless_they_are_approved),
        IN_SYSTEM (test_services_signup__an_export_has_only_the_persons_application),
        AT_HOME (test_services_signup__a_high_mail_limit_needs_a_role),
        AT_HOME (test_services_signup__a_framing_site_is_one_plain_origin),
        IN_SYSTEM (test_services_signup__a_worker_is_expected_until_it_is_retired),
        IN_SYSTEM (test_services_signup__activity_shows_the_lease_and_the_last_backup),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
