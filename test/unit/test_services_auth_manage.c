/* What administrators do with users, and tokens that end early. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/accounts/auth/auth.h"
#include "test/support/services_rig.h"

#define HASH "$argon2id$v=19$m=19456,t=2,p=1$one"
#define NEW_HASH "$argon2id$v=19$m=19456,t=2,p=1$two"

static struct world rig, *w = &rig;
static struct principal admin, operator_;

static int set_up_on (uint32_t shard)
{
    rig_init (w, shard);
    admin = world_principal (1, ROLE_ADMIN);
    operator_ = world_principal (2, ROLE_OPERATOR);
    return 0;
}

static int set_up (void **state)
{
    (void) state;
    return set_up_on (1);
}

static int set_up_system (void **state)
{
    (void) state;
    return set_up_on (0);
}

static int tear_down (void **state)
{
    (void) state;
    rig_check (w);
    world_close (w);
    return 0;
}

static enum status call (uint32_t number, const struct principal *who, const void *request, const char *prepared)
{
    struct id id = rig_request_id (w, number, request);
    return world_call_as (w, number, who, &id, request, bytes_text (prepared));
}

static enum status enroll (const char *login, struct id *user)
{
    struct principal nobody = rig_anonymous ();
    struct register_request request = {.login = bytes_text (login), .password = BYTES_LITERAL ("-")};
    enum status status = call (METHOD_NUMBER_AUTH_REGISTER, &nobody, &request, HASH);
    struct register_reply reply;
    if (status == STATUS_OK) {
        world_reply (w, &register_reply_type, &reply);
        *user = reply.user;
    }
    return status;
}

static enum status login (const char *name, uint64_t version, struct login_reply *reply)
{
    struct principal nobody = rig_anonymous ();
    struct login_request request = {.login = bytes_text (name), .password = BYTES_LITERAL ("-")};
    struct id id = rig_request_id (w, METHOD_NUMBER_AUTH_LOGIN, &request);
    uint8_t prepared[9] = {1};
    bytes_put_u64 (prepared + 1, version);
    enum status status =
        world_call_as (w, METHOD_NUMBER_AUTH_LOGIN, &nobody, &id, &request, bytes_of (prepared, sizeof prepared));
    if (status == STATUS_OK)
        world_reply (w, &login_reply_type, reply);
    return status;
}

static enum status refresh (const char *name, const struct login_reply *session)
{
    struct principal nobody = rig_anonymous ();
    struct refresh_request request = {.login = bytes_text (name),
        .session = session->session,
        .sequence = session->sequence,
        .refresh_token = BYTES_LITERAL ("-")};
    struct id id = rig_request_id (w, METHOD_NUMBER_AUTH_REFRESH, &request);
    uint8_t prepared[25] = {1};
    memcpy (prepared + 1, session->session.b, ID_SIZE);
    bytes_put_u64 (prepared + 17, session->sequence);
    return world_call_as (w, METHOD_NUMBER_AUTH_REFRESH, &nobody, &id, &request, bytes_of (prepared, sizeof prepared));
}

static void test_services_auth_manage__nobody_gets_into_a_locked_account (void **state)
{
    (void) state;
    struct id ann;
    struct login_reply session, later;
    struct set_role_reply reply;
    struct lock_request lock = {.login = BYTES_LITERAL ("Ann")}, unlock = lock;
    unlock.has_unlock = unlock.unlock = true;
    assert_int_equal (enroll ("ann", &ann), STATUS_OK);
    assert_int_equal (login ("ann", 1, &session), STATUS_OK);
    assert_refused (call (METHOD_NUMBER_AUTH_LOCK, &operator_, &lock, ""), STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
    assert_int_equal (call (METHOD_NUMBER_AUTH_LOCK, &admin, &lock, ""), STATUS_OK);
    world_reply (w, &set_role_reply_type, &reply);
    assert_true (id_equal (&reply.user, &ann));
    assert_int_equal (reply.roles, 0);
    assert_int_equal (reply.changed_ms, w->now_ms);
    assert_refused (login ("ann", 1, &later), STATUS_PERMISSION_DENIED, "LOCKED");
    assert_refused (refresh ("ann", &session), STATUS_UNAUTHENTICATED, "SESSION_ENDED");
    assert_int_equal (call (METHOD_NUMBER_AUTH_LOCK, &admin, &unlock, ""), STATUS_OK);
    assert_int_equal (login ("ann", 1, &later), STATUS_OK);
}

static void test_services_auth_manage__a_reset_ends_the_old_password (void **state)
{
    (void) state;
    struct id ann;
    struct login_reply session;
    struct reset_password_request reset = {.login = BYTES_LITERAL ("ann"), .password = BYTES_LITERAL ("-")};
    assert_int_equal (enroll ("ann", &ann), STATUS_OK);
    assert_int_equal (login ("ann", 1, &session), STATUS_OK);
    assert_refused (
        call (METHOD_NUMBER_AUTH_RESET_PASSWORD, &operator_, &reset, NEW_HASH), STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
    assert_int_equal (call (METHOD_NUMBER_AUTH_RESET_PASSWORD, &admin, &reset, NEW_HASH), STATUS_OK);
    assert_refused (login ("ann", 1, &session), STATUS_ABORTED, "CREDENTIALS_CHANGED");
    assert_refused (refresh ("ann", &session), STATUS_UNAUTHENTICATED, "SESSION_ENDED");
    assert_int_equal (login ("ann", 2, &session), STATUS_OK);
}

/* Whoever takes the login next is another user, with another id. */
static void test_services_auth_manage__a_deleted_login_is_free (void **state)
{
    (void) state;
    struct id first, second, third;
    struct login_reply session;
    struct delete_user_request leave = {.login = BYTES_LITERAL ("ann")};
    assert_int_equal (enroll ("ann", &first), STATUS_OK);
    assert_int_equal (login ("ann", 1, &session), STATUS_OK);
    assert_int_equal (call (METHOD_NUMBER_AUTH_DELETE_USER, &admin, &leave, ""), STATUS_OK);
    assert_refused (login ("ann", 0, &session), STATUS_UNAUTHENTICATED, "BAD_CREDENTIALS");
    assert_refused (call (METHOD_NUMBER_AUTH_DELETE_USER, &admin, &leave, ""), STATUS_NOT_FOUND, "NO_USER");
    assert_int_equal (enroll ("ann", &second), STATUS_OK);
    assert_false (id_equal (&first, &second));
    assert_int_equal (id_hash (&first), id_hash (&second));
    assert_refused (login ("ann", 1, &session), STATUS_ABORTED, "CREDENTIALS_CHANGED"); /* a try on the first one's */
    assert_int_equal (login ("ann", 2, &session), STATUS_OK);
    assert_true (id_equal (&session.user, &second));
    assert_int_equal (call (METHOD_NUMBER_AUTH_DELETE_USER, &admin, &leave, ""), STATUS_OK);
    assert_int_equal (enroll ("ann", &third), STATUS_OK);
    assert_false (id_equal (&first, &third) || id_equal (&second, &third));
    struct get_user_request get = {.user = second};
    assert_refused (world_read (w, METHOD_NUMBER_AUTH_GET_USER, &operator_, &get), STATUS_NOT_FOUND, "NO_USER");
    get.user = third;
    assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_GET_USER, &operator_, &get), STATUS_OK);
}

/* ---- the system shard */

static struct list_ended_tokens_reply ended (uint64_t since_ms)
{
    struct list_ended_tokens_request request = {.has_since_ms = true, .since_ms = since_ms};
    struct list_ended_tokens_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_LIST_ENDED_TOKENS, &admin, &request), STATUS_OK);
    world_reply (w, &list_ended_tokens_reply_type, &reply);
    return reply;
}

static enum status tell (uint64_t number, uint64_t at_ms, bool ends, const uint64_t *roles)
{
    struct end_tokens_request request = {
        .id = id_make (1, 1, number), .at_ms = at_ms, .ends = ends, .has_roles = roles != NULL};
    if (roles != NULL)
        request.roles = *roles;
    return call (METHOD_NUMBER_AUTH_END_TOKENS, &admin, &request, "");
}

static void test_services_auth_manage__what_ended_is_told_until_it_is_over (void **state)
{
    (void) state;
    struct revoke_api_key_request key = {.key = id_make (9, 9, 9)};
    uint64_t began_ms = w->now_ms, roles = ROLE_CUSTOMER;
    assert_int_equal (tell (5, began_ms, true, NULL), STATUS_OK);
    w->now_ms += 1000;
    assert_int_equal (tell (5, began_ms - 500, true, &roles), STATUS_OK); /* late news of something earlier */
    assert_int_equal (call (METHOD_NUMBER_AUTH_REVOKE_API_KEY, &admin, &key, ""), STATUS_OK);
    struct list_ended_tokens_reply all = ended (0);
    assert_int_equal (all.ended_count, 2);
    assert_int_equal (all.ended[0].ended_ms, began_ms);
    assert_int_equal (all.ended[0].roles, ROLE_CUSTOMER);
    assert_int_equal (ended (w->now_ms + 1).ended_count, 0);
    w->now_ms += 3600000;
    assert_int_equal (tell (6, w->now_ms, true, NULL), STATUS_OK);
    assert_int_equal (ended (0).ended_count, 1);
}

/* His old token still says that he is one, on nodes that have not heard of it yet. */
static void test_services_auth_manage__a_demoted_administrator_makes_no_key (void **state)
{
    (void) state;
    struct principal boss = world_principal (7, ROLE_ADMIN | ROLE_CUSTOMER);
    struct create_api_key_request request = {
        .key = id_make (1, 2, 3), .name = BYTES_LITERAL ("mine for ever"), .roles = ROLE_ADMIN};
    uint64_t roles = ROLE_CUSTOMER;
    assert_int_equal (tell (7, w->now_ms, false, &roles), STATUS_OK);
    assert_refused (
        call (METHOD_NUMBER_AUTH_CREATE_API_KEY, &boss, &request, ""), STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
    roles = ROLE_ADMIN;
    assert_int_equal (tell (7, w->now_ms, false, &roles), STATUS_OK); /* promoted again */
    assert_int_equal (call (METHOD_NUMBER_AUTH_CREATE_API_KEY, &boss, &request, ""), STATUS_OK);
}

static void test_services_auth_manage__there_is_room_for_so_many_rows (void **state)
{
    (void) state;
    w->unchecked = true;
    uint64_t none = 0;
    for (uint64_t i = 0; i < AUTH_ENDED_TOKENS_MAX / 2; i++)
        assert_int_equal (tell (100 + i, w->now_ms, true, NULL), STATUS_OK);
    assert_refused (tell (99, w->now_ms, true, NULL), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_ENDED");
    for (uint64_t i = AUTH_ENDED_TOKENS_MAX / 2; i < AUTH_ENDED_TOKENS_MAX; i++)
        assert_int_equal (tell (100 + i, w->now_ms, true, &none), STATUS_OK); /* locks, by administrators */
    w->unchecked = false;
    assert_refused (tell (99, w->now_ms, true, &none), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_ENDED");
    assert_int_equal (tell (100, w->now_ms, true, NULL), STATUS_OK);
    assert_int_equal (ended (0).ended_count, AUTH_ENDED_TOKENS_MAX);
    w->now_ms += 3600000;
    assert_int_equal (tell (99, w->now_ms, true, NULL), STATUS_OK);
    assert_int_equal (ended (0).ended_count, 1);
}

/* ---- no role */

static void test_services_auth_manage__who_has_no_role_books_nothing (void **state)
{
    (void) state;
    struct principal none = world_principal (50, 0);
    struct id provider = rig_put_provider (w, NULL);
    struct put_offer_request dish = rig_dish (w, &provider, 100, 10);
    rig_put_offer (w, &dish);
    struct reserve_item item = world_item (&dish.offer, 0, 1, 1);
    struct reserve_create_request book = {
        .reservation = rig_id (w, id_hash (&provider)), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    struct order_line lines[] = {{.offer = dish.offer, .quantity = 1}};
    struct order_place_request order = {
        .order = rig_id (w, id_hash (&provider)), .provider = provider, .lines = lines, .lines_count = 1};
    assert_refused (call (METHOD_NUMBER_RESERVE_CREATE, &none, &book, ""), STATUS_PERMISSION_DENIED, "NO_ROLE");
    assert_refused (call (METHOD_NUMBER_ORDER_PLACE, &none, &order, ""), STATUS_PERMISSION_DENIED, "NO_ROLE");
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, set_up, tear_down)
#define TEST_SYSTEM(name) cmocka_unit_test_setup_teardown (name, set_up_system, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_services_auth_manage__nobody_gets_into_a_locked_account),
        TEST (test_services_auth_manage__a_reset_ends_the_old_password),
        TEST (test_services_auth_manage__a_deleted_login_is_free),
        TEST (test_services_auth_manage__who_has_no_role_books_nothing),
        TEST_SYSTEM (test_services_auth_manage__what_ended_is_told_until_it_is_over),
        TEST_SYSTEM (test_services_auth_manage__a_demoted_administrator_makes_no_key),
        TEST_SYSTEM (test_services_auth_manage__there_is_room_for_so_many_rows),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
