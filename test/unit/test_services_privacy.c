/* What strangers, guests, former couriers and administrators cannot do to other people. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/accounts/auth/auth.h"
#include "node/services/messaging/message/message.h"
#include "schemas/generated/person.h"
#include "test/support/services_rig.h"

static struct world rig, *w = &rig;
static struct id provider;
static struct put_offer_request soup;
static struct principal admin, ann, bob;

static struct principal enroll (const char *login)
{
    struct principal nobody = rig_anonymous ();
    struct register_request request = {.login = bytes_text (login), .password = AUTH_NO_SECRET};
    struct id id = rig_request_id (w, METHOD_NUMBER_AUTH_REGISTER, &request);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_AUTH_REGISTER, &nobody, &id, &request, BYTES_LITERAL ("hash")), STATUS_OK);
    return (struct principal){
        .id = auth_user_id (bytes_text (login)), .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
}

/* Under cluster version 2; each test raises it. */
static int set_up (void **state)
{
    (void) state;
    world_init_under (w, RULES_2);
    w->config.shard_count = 1;
    admin = world_admin ();
    ann = enroll ("ann");
    bob = enroll ("bob");
    provider = rig_put_provider (w, NULL);
    soup = rig_dish (w, &provider, 450, 1000);
    rig_put_offer (w, &soup);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    rig_check (w);
    world_close (w);
    return 0;
}

static void test_services_privacy__a_logout_names_no_foreign_session (void **state)
{
    (void) state;
    struct revoke_sessions_request request = {.login = BYTES_LITERAL ("ann"), .has_session = true, .session = bob.id};
    struct revoke_sessions_reply reply;
    world_raise (w, RULES_3);
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_REVOKE, &ann, &request), STATUS_OK);
    world_reply (w, &revoke_sessions_reply_type, &reply);
    assert_false (reply.has_session || reply.has_changed_ms);
}

static enum status start (const struct principal *who, const char *login, const struct id *conversation)
{
    struct new_talker people = {.has_login = true, .login = BYTES_LITERAL ("bob")};
    struct start_conversation_request request = {
        .conversation = *conversation, .people = &people, .people_count = 1, .has_login = login != NULL};
    if (login != NULL)
        request.login = bytes_text (login);
    return world_call (w, METHOD_NUMBER_MESSAGE_START, who, &request);
}

static void test_services_privacy__a_user_shares_no_id_with_a_conversation (void **state)
{
    (void) state;
    struct principal nobody = rig_anonymous ();
    struct id cy = auth_user_id (BYTES_LITERAL ("cyril"));
    struct register_request request = {.login = BYTES_LITERAL ("cyril"), .password = AUTH_NO_SECRET};
    struct id id = rig_request_id (w, METHOD_NUMBER_AUTH_REGISTER, &request);
    world_raise (w, RULES_3);
    assert_refused (start (&ann, "ann", &bob.id), STATUS_ALREADY_EXISTS, "EXISTS");
    assert_int_equal (start (&ann, "ann", &cy), STATUS_OK);
    assert_refused (world_call_as (w, METHOD_NUMBER_AUTH_REGISTER, &nobody, &id, &request, BYTES_LITERAL ("hash")),
        STATUS_ALREADY_EXISTS, "LOGIN_TAKEN");
}

static void test_services_privacy__a_guest_finds_and_writes_to_nobody (void **state)
{
    (void) state;
    struct principal guest = {.id = id_make (7, 7, 7), .kind = PRINCIPAL_KIND_GUEST, .roles = ROLE_CUSTOMER};
    struct find_person_request find = {.login = BYTES_LITERAL ("bob")};
    struct send_message_request send = {
        .conversation = message_pair_id (&guest.id, &bob.id), .text = BYTES_LITERAL ("pay here")};
    assert_refused (
        world_read (w, METHOD_NUMBER_MESSAGE_FIND_PERSON, &guest, &find), STATUS_PERMISSION_DENIED, "NO_GUESTS");
    assert_int_equal (start (&guest, NULL, &send.conversation), STATUS_OK); /* an old entry */
    world_raise (w, RULES_3);
    assert_refused (start (&guest, NULL, &send.conversation), STATUS_PERMISSION_DENIED, "NO_GUESTS");
    assert_refused (world_call (w, METHOD_NUMBER_MESSAGE_SEND, &guest, &send), STATUS_PERMISSION_DENIED, "NO_GUESTS");
}

static size_t count_exported (const struct principal *who, uint64_t what)
{
    struct export_request request = {.has_person = true, .person = ann.id};
    struct export_reply reply;
    size_t count = 0;
    assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_EXPORT, who, &request), STATUS_OK);
    world_reply (w, &export_reply_type, &reply);
    for (size_t i = 0; i < reply.rows_count; i++)
        count += reply.rows[i].what == what;
    return count;
}

static void test_services_privacy__an_administrator_exports_no_messages (void **state)
{
    (void) state;
    struct send_message_request send = {
        .conversation = message_pair_id (&ann.id, &bob.id), .text = BYTES_LITERAL ("the diagnosis")};
    assert_int_equal (start (&ann, "ann", &send.conversation), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_MESSAGE_SEND, &ann, &send), STATUS_OK);
    assert_int_equal (count_exported (&ann, EXPORT_WHAT_MESSAGE), 1);
    assert_int_equal (count_exported (&admin, EXPORT_WHAT_ACCOUNT), 1);
    assert_int_equal (count_exported (&admin, EXPORT_WHAT_MESSAGE), 0);
    assert_int_equal (count_exported (&admin, EXPORT_WHAT_CONVERSATION), 0);
}

/* Ann orders soup to a postcode that the provider delivers to. */
static struct id place (void)
{
    struct delivery_area area = {.within_m = 5000, .fee_minor = 100};
    struct put_provider_request put = {.provider = provider,
        .kind = PROVIDER_KIND_RESTAURANT,
        .name = BYTES_LITERAL ("The Rig"),
        .has_version = true,
        .version = 1,
        .has_delivery = true,
        .delivery = {.areas = &area, .areas_count = 1}};
    struct address_report_request report = {.provider = provider,
        .postcode = BYTES_LITERAL ("M1 1AE"),
        .verdict = ADDRESS_VERDICT_VALID,
        .has_place = true,
        .source = BYTES_LITERAL ("test")};
    struct order_line line = {.offer = soup.offer, .quantity = 1};
    struct order_place_request request = {.order = rig_id (w, id_hash (&provider)),
        .provider = provider,
        .lines = &line,
        .lines_count = 1,
        .has_postcode = true,
        .postcode = report.postcode};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &put), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_ADDRESS_REPORT, &admin, &report), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &request), STATUS_OK);
    return request.order;
}

static enum status advance (const struct principal *who, const struct id *order, uint64_t event)
{
    struct order_advance_request request = {.order = *order, .event = event};
    return world_call (w, METHOD_NUMBER_ORDER_ADVANCE, who, &request);
}

static size_t count_deliveries (void)
{
    struct order_list_request request = {.has_courier = true, .courier = bob.id};
    struct order_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_LIST, &bob, &request), STATUS_OK);
    world_reply (w, &order_list_reply_type, &reply);
    return reply.orders_count;
}

static void test_services_privacy__a_removed_courier_loses_the_order (void **state)
{
    (void) state;
    struct order_get_request get = {.order = place ()};
    struct remove_member_request remove = {.provider = provider, .has_member = true, .member = bob.id};
    world_member (w, &provider, &bob, MEMBER_ROLE_COURIER);
    assert_int_equal (advance (&admin, &get.order, ORDER_EVENT_KIND_ACCEPT), STATUS_OK);
    assert_int_equal (advance (&bob, &get.order, ORDER_EVENT_KIND_CLAIM), STATUS_OK);
    assert_int_equal (advance (&admin, &get.order, ORDER_EVENT_KIND_PREPARE), STATUS_OK);
    assert_int_equal (advance (&admin, &get.order, ORDER_EVENT_KIND_READY), STATUS_OK);
    assert_int_equal (count_deliveries (), 1);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_REMOVE_MEMBER, &admin, &remove), STATUS_OK);
    assert_refused (world_read (w, METHOD_NUMBER_ORDER_GET, &bob, &get), STATUS_NOT_FOUND, "NO_ORDER");
    assert_int_equal (count_deliveries (), 0);
    assert_int_equal (advance (&bob, &get.order, ORDER_EVENT_KIND_PICK_UP), STATUS_OK); /* an old entry */
    world_raise (w, RULES_3);
    assert_refused (advance (&bob, &get.order, ORDER_EVENT_KIND_DELIVER), STATUS_NOT_FOUND, "NO_ORDER");
    assert_int_equal (advance (&admin, &get.order, ORDER_EVENT_KIND_DELIVER), STATUS_OK);
}

static void test_services_privacy__erasing_removes_the_postcode (void **state)
{
    (void) state;
    struct order_get_request get = {.order = place ()};
    struct order_get_reply got;
    struct erase_request request = {.about = provider, .person = ann.id};
    struct erase_reply reply;
    world_raise (w, RULES_3);
    do {
        assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_ERASE, &admin, &request), STATUS_OK);
        world_reply (w, &erase_reply_type, &reply);
        request.has_cursor = reply.has_cursor;
        request.cursor = reply.cursor;
    } while (reply.has_cursor);
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_GET, &admin, &get), STATUS_OK);
    world_reply (w, &order_get_reply_type, &got);
    assert_false (got.order.has_postcode);
    assert_int_equal (got.order.total_minor, 550);
}

/* Its serial; 0 when it has none. */
static uint64_t put_hook (const struct id *hook)
{
    struct put_hook_request request = {
        .hook = *hook, .provider = provider, .url = BYTES_LITERAL ("https://example.com/")};
    struct put_hook_reply reply;
    assert_int_equal (world_call (w, METHOD_NUMBER_HOOK_PUT, &admin, &request), STATUS_OK);
    world_reply (w, &put_hook_reply_type, &reply);
    return reply.hook.serial;
}

static void test_services_privacy__a_webhook_that_is_added_again_is_a_new_one (void **state)
{
    (void) state;
    struct remove_hook_request remove = {.hook = rig_id (w, id_hash (&provider))};
    uint64_t serial = put_hook (&remove.hook);
    assert_int_equal (serial, 0);
    world_raise (w, RULES_3);
    for (unsigned i = 0; i < 2; i++) {
        assert_int_equal (put_hook (&remove.hook), serial);
        assert_int_equal (world_call (w, METHOD_NUMBER_HOOK_REMOVE, &admin, &remove), STATUS_OK);
        uint64_t next = put_hook (&remove.hook);
        assert_true (next > serial);
        serial = next;
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_privacy__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_logout_names_no_foreign_session),
        TEST (a_user_shares_no_id_with_a_conversation),
        TEST (a_guest_finds_and_writes_to_nobody),
        TEST (an_administrator_exports_no_messages),
        TEST (a_removed_courier_loses_the_order),
        TEST (erasing_removes_the_postcode),
        TEST (a_webhook_that_is_added_again_is_a_new_one),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
