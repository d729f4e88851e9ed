/* Password reset by mail: who gets a link, and what a stranger's requests cannot do to an account. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/accounts/auth/auth.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/messaging/work/work.h"
#include "test/support/services_rig.h"

#define HASH "$argon2id$v=19$m=19456,t=2,p=1$one"
#define MINUTE_MS UINT64_C (60000)
#define HOUR_MS (60 * MINUTE_MS)
#define ANN BYTES_LITERAL ("ann")

static struct world rig, *w = &rig;
static struct principal admin, worker, nobody, ann;
static uint64_t version; /* of Ann's credentials */

static enum status call_prepared (
    uint32_t number, const struct principal *who, const void *request, struct bytes prepared)
{
    struct id id = rig_request_id (w, number, request);
    return world_call_as (w, number, who, &id, request, prepared);
}

static void set_address (const struct principal *who, const char *email)
{
    struct set_profile_request request = {.login = ANN, .profile = {.has_email = true, .email = bytes_text (email)}};
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_SET_PROFILE, who, &request), STATUS_OK);
}

static void set_roles (uint64_t roles)
{
    struct set_role_request request = {.login = ANN, .roles = roles};
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_SET_ROLE, &admin, &request), STATUS_OK);
}

static int set_up (void **state)
{
    (void) state;
    struct register_request request = {.login = ANN, .password = AUTH_NO_SECRET};
    rig_init (w, 1);
    world_add_twin (w);
    admin = world_admin ();
    worker = world_principal (2, ROLE_OPERATOR);
    nobody = rig_anonymous ();
    ann = (struct principal){.id = auth_user_id (ANN), .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
    version = 1;
    assert_int_equal (call_prepared (METHOD_NUMBER_AUTH_REGISTER, &nobody, &request, BYTES_LITERAL (HASH)), STATUS_OK);
    set_address (&ann, "ann@example.com");
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static size_t count_tasks (void)
{
    struct work_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_WORK_LIST, &admin, &(struct work_list_request){0}), STATUS_OK);
    world_reply (w, &work_list_reply_type, &reply);
    return reply.tasks_count;
}

static uint64_t count_events (void)
{
    struct service_meta meta;
    assert_true (outcomes_meta_load (&w->state, &meta));
    return meta.events_last;
}

/* Returns whether a mail will be sent. The caller's view must be the same in both cases. */
static bool forgot (const char *login)
{
    struct forgot_password_request request = {.login = bytes_text (login)};
    struct forgot_password_reply reply;
    uint64_t tasks = count_tasks (), events = count_events ();
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_FORGOT_PASSWORD, &nobody, &request), STATUS_OK);
    world_reply (w, &forgot_password_reply_type, &reply);
    assert_int_equal (reply.link_ttl_ms, 2 * HOUR_MS);
    assert_int_equal (count_events (), events + 1);
    return count_tasks () > tasks;
}

static enum status issue (const struct principal *who)
{
    struct issue_reset_request request = {.user = ann.id, .code = AUTH_NO_SECRET};
    enum status status = call_prepared (METHOD_NUMBER_AUTH_ISSUE_RESET, who, &request, BYTES_LITERAL (HASH));
    version += status == STATUS_OK;
    return status;
}

/* With the right code. */
static enum status redeem (void)
{
    struct change_password_request request = {
        .login = ANN, .old_password = AUTH_NO_SECRET, .new_password = AUTH_NO_SECRET};
    uint8_t prepared[9 + sizeof HASH - 1] = {1};
    bytes_put_u64 (prepared + 1, version);
    memcpy (prepared + 9, HASH, sizeof HASH - 1);
    enum status status =
        call_prepared (METHOD_NUMBER_AUTH_REDEEM_RESET, &nobody, &request, bytes_of (prepared, sizeof prepared));
    version += status == STATUS_OK;
    return status;
}

static void test_services_forgot__a_link_goes_to_the_profile_and_works_once (void **state)
{
    (void) state;
    struct issue_reset_reply reply;
    assert_refused (issue (&worker), STATUS_FAILED_PRECONDITION, "NO_RESET_REQUEST");
    assert_false (forgot ("nobody"));
    assert_true (forgot (" Ann"));
    assert_refused (redeem (), STATUS_UNAUTHENTICATED, "BAD_CODE");
    assert_refused (issue (&ann), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
    assert_int_equal (issue (&worker), STATUS_OK);
    world_reply (w, &issue_reset_reply_type, &reply);
    assert_true (bytes_equal (reply.email, BYTES_LITERAL ("ann@example.com")));
    assert_int_equal (redeem (), STATUS_OK);
    assert_refused (redeem (), STATUS_UNAUTHENTICATED, "BAD_CODE");
    assert_refused (issue (&worker), STATUS_FAILED_PRECONDITION, "NO_RESET_REQUEST");
}

static void test_services_forgot__requests_and_links_expire (void **state)
{
    (void) state;
    assert_true (forgot ("ann"));
    assert_int_equal (issue (&worker), STATUS_OK);
    w->now_ms += 2 * HOUR_MS + 1;
    assert_refused (redeem (), STATUS_UNAUTHENTICATED, "BAD_CODE");
    assert_refused (issue (&worker), STATUS_FAILED_PRECONDITION, "NO_RESET_REQUEST");
}

static void test_services_forgot__using_up_the_requests_leaves_a_valid_link (void **state)
{
    (void) state;
    for (int i = 0; i < 3; i++) {
        assert_true (forgot ("ann"));
        assert_int_equal (issue (&worker), STATUS_OK);
        assert_false (forgot ("ann"));
        w->now_ms += MINUTE_MS;
    }
    w->now_ms = WORLD_START_MS + 2 * HOUR_MS - 1;
    assert_false (forgot ("ann"));
    assert_int_equal (redeem (), STATUS_OK);
    w->now_ms++;
    assert_true (forgot ("ann"));
}

static void test_services_forgot__administrators_and_operators_get_no_link (void **state)
{
    (void) state;
    set_roles (ROLE_ADMIN);
    assert_false (forgot ("ann"));
    set_roles (ROLE_CUSTOMER | ROLE_OPERATOR);
    assert_false (forgot ("ann"));
    set_roles (ROLE_STAFF);
    assert_true (forgot ("ann"));
    assert_int_equal (issue (&worker), STATUS_OK);
    set_roles (ROLE_ADMIN);
    assert_refused (redeem (), STATUS_UNAUTHENTICATED, "BAD_CODE");
    assert_refused (issue (&worker), STATUS_FAILED_PRECONDITION, "NO_RESET_REQUEST");
}

static void test_services_forgot__an_administrators_link_is_not_replaced (void **state)
{
    (void) state;
    struct allow_reset_request request = {.login = ANN, .code = AUTH_NO_SECRET};
    assert_true (forgot ("ann"));
    assert_int_equal (
        call_prepared (METHOD_NUMBER_AUTH_ALLOW_RESET, &admin, &request, BYTES_LITERAL (HASH)), STATUS_OK);
    version++;
    assert_refused (issue (&worker), STATUS_FAILED_PRECONDITION, "NO_RESET_REQUEST");
    w->now_ms += HOUR_MS;
    assert_false (forgot ("ann"));
    assert_int_equal (redeem (), STATUS_OK);
}

static void test_services_forgot__a_changed_address_waits_and_ends_the_link (void **state)
{
    (void) state;
    w->now_ms += HOUR_MS;
    assert_true (forgot ("ann"));
    assert_int_equal (issue (&worker), STATUS_OK);
    set_address (&ann, "eve@example.com");
    assert_refused (redeem (), STATUS_UNAUTHENTICATED, "BAD_CODE");
    w->now_ms += 72 * HOUR_MS - 1;
    assert_false (forgot ("ann"));
    w->now_ms++;
    assert_true (forgot ("ann"));
    w->now_ms += MINUTE_MS;
    set_address (&admin, "");
    assert_false (forgot ("ann"));
    set_address (&admin, "ann@example.com");
    assert_true (forgot ("ann"));
}

static void change_password (void)
{
    struct change_password_request request = {
        .login = ANN, .old_password = AUTH_NO_SECRET, .new_password = AUTH_NO_SECRET};
    uint8_t prepared[9 + sizeof HASH - 1] = {1};
    bytes_put_u64 (prepared + 1, version++);
    memcpy (prepared + 9, HASH, sizeof HASH - 1);
    assert_int_equal (
        call_prepared (METHOD_NUMBER_AUTH_CHANGE_PASSWORD, &nobody, &request, bytes_of (prepared, sizeof prepared)),
        STATUS_OK);
}

static void reset_password (void)
{
    struct reset_password_request request = {.login = ANN, .password = AUTH_NO_SECRET};
    assert_int_equal (
        call_prepared (METHOD_NUMBER_AUTH_RESET_PASSWORD, &admin, &request, BYTES_LITERAL (HASH)), STATUS_OK);
    version++;
}

static void redeem_administrators_link (void)
{
    struct allow_reset_request request = {.login = ANN, .code = AUTH_NO_SECRET};
    assert_int_equal (
        call_prepared (METHOD_NUMBER_AUTH_ALLOW_RESET, &admin, &request, BYTES_LITERAL (HASH)), STATUS_OK);
    version++;
    assert_int_equal (redeem (), STATUS_OK);
}

static void test_services_forgot__a_new_password_disowns_an_address_that_waits (void **state)
{
    (void) state;
    void (*const ways[]) (void) = {change_password, reset_password, redeem_administrators_link};
    w->now_ms += HOUR_MS;
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        set_address (&ann, "eve@example.com");
        ways[i]();
        set_address (&ann, "eve@example.com"); /* as when Ann edits her name */
        w->now_ms += 100 * HOUR_MS;
        assert_false (forgot ("ann"));
        set_address (&ann, "ann@example.com");
        w->now_ms += 72 * HOUR_MS;
        ways[i]();
        assert_true (forgot ("ann"));
    }
}

static void add_tasks (size_t count, struct bytes data)
{
    static struct task tasks[WORK_SAVE_REQUEST_TASKS_COUNT_MAX];
    static uint64_t serial;
    w->unchecked = true;
    while (count > 0) {
        struct work_open_reply opened;
        assert_int_equal (world_read (w, METHOD_NUMBER_WORK_OPEN, &worker, &(struct work_open_request){0}), STATUS_OK);
        world_reply (w, &work_open_reply_type, &opened);
        struct work_save_request request = {
            .about = ann.id, .version = opened.version, .has_tasks = true, .tasks = tasks};
        for (; count > 0 && request.tasks_count < WORK_SAVE_REQUEST_TASKS_COUNT_MAX; count--)
            tasks[request.tasks_count++] = (struct task){.task = id_make (1, id_hash (&ann.id), ++serial),
                .kind = TASK_KIND_MAIL,
                .provider = ann.id,
                .about = ann.id,
                .has_data = true,
                .data = data};
        assert_int_equal (world_call (w, METHOD_NUMBER_WORK_SAVE, &worker, &request), STATUS_OK);
    }
    w->unchecked = false;
}

static enum status ask_for_link (struct bytes login)
{
    return world_call (
        w, METHOD_NUMBER_AUTH_FORGOT_PASSWORD, &nobody, &(struct forgot_password_request){.login = login});
}

static void test_services_forgot__only_reset_mails_count_against_their_limit (void **state)
{
    (void) state;
    add_tasks (1200, BYTES_LITERAL ("B"));
    add_tasks (1023, BYTES_LITERAL ("P\0\0\0\0"));
    assert_int_equal (ask_for_link (ANN), STATUS_OK);
    assert_int_equal (issue (&worker), STATUS_OK);
    assert_refused (ask_for_link (BYTES_LITERAL ("nobody")), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_TASKS");
}

static void test_services_forgot__a_full_shard_does_not_reveal_an_account (void **state)
{
    (void) state;
    add_tasks (WORK_TASKS_MAX, BYTES_LITERAL ("B"));
    assert_refused (ask_for_link (ANN), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_TASKS");
    assert_refused (ask_for_link (BYTES_LITERAL ("nobody")), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_TASKS");
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_forgot__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_link_goes_to_the_profile_and_works_once),
        TEST (requests_and_links_expire),
        TEST (using_up_the_requests_leaves_a_valid_link),
        TEST (administrators_and_operators_get_no_link),
        TEST (an_administrators_link_is_not_replaced),
        TEST (a_changed_address_waits_and_ends_the_link),
        TEST (a_new_password_disowns_an_address_that_waits),
        TEST (only_reset_mails_count_against_their_limit),
        TEST (a_full_shard_does_not_reveal_an_account),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
