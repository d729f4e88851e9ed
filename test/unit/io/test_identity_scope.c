/* What a logout, a guest's link and a webhook's secret reach, and what they do not. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/identity/identity.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/events.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/pay.h"
#include "schemas/generated/reserve.h"
#include "schemas/generated/work.h"

static struct identity *identity;
static struct arena arena;

static int set_up (void **state)
{
    static alignas (16) uint8_t memory[65536];
    const uint8_t secret[IDENTITY_SECRET_BYTES] = {1};
    (void) state;
    arena_init (&arena, memory, sizeof memory);
    return identity_new (secret, 0, &identity) != STATUS_OK;
}

static int tear_down (void **state)
{
    (void) state;
    identity_destroy (&identity);
    return 0;
}

static struct bytes encode (const struct codec_type *type, const void *value)
{
    static uint8_t body[1024];
    size_t len = 0;
    assert_int_equal (codec_encode (type, value, body, sizeof body, &len), STATUS_OK);
    return bytes_of (body, len);
}

/* Replaces the reply by the one that the client gets. */
static void finish (uint32_t number, void *reply)
{
    const struct method *method = method_by_number (number);
    struct bytes out;
    assert_int_equal (
        identity_finish_reply (identity, method, true, encode (method->reply, reply), &arena, &out), STATUS_OK);
    assert_int_equal (codec_decode (method->reply, out, CODEC_STRICT, &arena, reply, NULL), STATUS_OK);
}

static bool is_accepted (uint64_t kind, struct id principal, struct id session)
{
    struct identity_claims claims = {.principal = principal, .kind = kind, .issued_ms = 5, .session = session};
    char token[IDENTITY_TOKEN_SIZE];
    assert_int_equal (identity_token_make (identity, &claims, token), STATUS_OK);
    return identity_token_verify (identity, bytes_text (token), 6, &claims, NULL) == STATUS_OK;
}

static void test_identity_scope__a_logout_ends_one_session_of_one_user (void **state)
{
    (void) state;
    const struct id eve = id_make (1, 1, 1), ann = id_make (1, 1, 2), chosen = id_make (1, 1, 3), none = {{0}};
    struct ended_tokens row = {
        .id = identity_session_name (&eve, &chosen), .said_ms = 6, .has_ended_ms = true, .ended_ms = 6};
    assert_int_equal (identity_ended_put (identity, &row, 1, 0), STATUS_OK);
    assert_false (is_accepted (PRINCIPAL_KIND_USER, eve, chosen));
    assert_true (is_accepted (PRINCIPAL_KIND_USER, eve, id_make (1, 1, 4)));
    assert_true (is_accepted (PRINCIPAL_KIND_USER, ann, chosen));
    assert_true (is_accepted (PRINCIPAL_KIND_USER, chosen, none));
    assert_true (is_accepted (PRINCIPAL_KIND_API_KEY, chosen, none));
}

static bool allows (const struct identity_claims *claims, uint32_t number, const void *request)
{
    const struct method *method = method_by_number (number);
    return identity_link_allows (claims, method, encode (method->request, request), &arena);
}

static void test_identity_scope__a_link_opens_one_booking (void **state)
{
    (void) state;
    struct reserve_guest_key_reply link = {.reservation = id_make (9, 1, 0x70000), .customer = id_make (1, 1, 1)};
    struct identity_claims claims;
    finish (METHOD_NUMBER_RESERVE_GUEST_KEY, &link);
    assert_int_equal (identity_token_verify (identity, link.token, 6, &claims, NULL), STATUS_OK);
    struct reserve_get_request own = {.reservation = link.reservation},
                               other = {.reservation = id_make (9, 1, 0x70001)};
    struct pay_bill_request part = {.about = id_make (9, 2, 0x70001)}, foreign = {.about = id_make (9, 2, 0x80000)};
    struct events_read_request events = {.about = link.reservation, .customer = link.customer};
    struct reserve_list_request list = {0};
    assert_true (allows (&claims, METHOD_NUMBER_RESERVE_GET, &own));
    assert_false (allows (&claims, METHOD_NUMBER_RESERVE_GET, &other));
    assert_true (allows (&claims, METHOD_NUMBER_PAY_BILL, &part));
    assert_false (allows (&claims, METHOD_NUMBER_PAY_BILL, &foreign));
    assert_false (allows (&claims, METHOD_NUMBER_RESERVE_LIST, &list));
    list = (struct reserve_list_request){.has_replaces = true, .replaces = link.reservation};
    assert_true (allows (&claims, METHOD_NUMBER_RESERVE_LIST, &list));
    struct reserve_item item = {.offer = link.reservation};
    struct reserve_create_request ask = {
        .reservation = other.reservation, .mode = RESERVE_MODE_REQUEST, .items = &item, .items_count = 1};
    assert_false (allows (&claims, METHOD_NUMBER_RESERVE_CREATE, &ask));
    ask.has_replaces = true;
    ask.replaces = link.reservation;
    assert_true (allows (&claims, METHOD_NUMBER_RESERVE_CREATE, &ask));
    ask.replaces = list.replaces = other.reservation;
    assert_false (allows (&claims, METHOD_NUMBER_RESERVE_CREATE, &ask));
    assert_false (allows (&claims, METHOD_NUMBER_RESERVE_LIST, &list));
    assert_true (allows (&claims, METHOD_NUMBER_EVENTS_READ, &events));
    events.has_visible = events.visible = true;
    assert_false (allows (&claims, METHOD_NUMBER_EVENTS_READ, &events));
    events.has_visible = false;
    events.has_customer = true;
    assert_false (allows (&claims, METHOD_NUMBER_EVENTS_READ, &events));
    memcpy (claims.principal.b, "caller", sizeof "caller");
    assert_true (allows (&claims, METHOD_NUMBER_RESERVE_GET, &own));
    assert_false (allows (&claims, METHOD_NUMBER_PAY_BILL, &part));
    claims.session = (struct id){{0}}; /* a link of the second release */
    assert_true (allows (&claims, METHOD_NUMBER_RESERVE_GET, &other));
}

static struct bytes secret_of (bool has_serial, uint64_t serial)
{
    struct put_hook_reply reply = {.hook = {.hook = id_make (1, 1, 1),
                                       .url = BYTES_LITERAL ("https://example.com/"),
                                       .has_serial = has_serial,
                                       .serial = serial}};
    finish (METHOD_NUMBER_HOOK_PUT, &reply);
    return reply.hook.secret;
}

static void test_identity_scope__a_webhooks_secret_follows_its_serial (void **state)
{
    (void) state;
    assert_true (bytes_equal (secret_of (true, 7), secret_of (true, 7)));
    assert_false (bytes_equal (secret_of (true, 7), secret_of (true, 8)));
    assert_false (bytes_equal (secret_of (true, 7), secret_of (false, 0)));
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_identity_scope__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_logout_ends_one_session_of_one_user),
        TEST (a_link_opens_one_booking),
        TEST (a_webhooks_secret_follows_its_serial),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
