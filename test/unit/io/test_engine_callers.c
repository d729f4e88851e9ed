/* A caller's calls in progress at a node: they have a share, and a waiting one ends with its token. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/engine/engine_internal.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/events.h"
#include "test/support/engine_fixture.h"

#define CALLS 64
#define SHARE (CALLS / 8)

static struct fixture fixture;
static struct fixture_reply reply;
static struct fixture_offer offer;
static zsock_t *client; /* of the callers; the fixture's own is the administrator's */
static char ann[IDENTITY_TOKEN_SIZE], ben[IDENTITY_TOKEN_SIZE];

static void write_as_admin (uint32_t method, uint32_t hash, const void *request)
{
    struct id id = fixture_id (&fixture, hash);
    assert_int_equal (fixture_call (&fixture, 1, method, &id, request, &reply), STATUS_OK);
}

static void set_roles (struct bytes login, uint64_t roles)
{
    write_as_admin (METHOD_NUMBER_AUTH_SET_ROLE, placement_hash_user (login),
        &(struct set_role_request){.login = login, .roles = roles});
}

static void enroll (struct bytes login, uint64_t roles, char token[IDENTITY_TOKEN_SIZE])
{
    struct bytes password = BYTES_LITERAL ("open sesame");
    struct login_reply session;
    uint32_t hash = placement_hash_user (login);
    write_as_admin (
        METHOD_NUMBER_AUTH_REGISTER, hash, &(struct register_request){.login = login, .password = password});
    set_roles (login, roles);
    write_as_admin (METHOD_NUMBER_AUTH_LOGIN, hash, &(struct login_request){.login = login, .password = password});
    assert_int_equal (
        codec_decode (&login_reply_type, bytes_of (reply.body, reply.body_len), CODEC_STRICT, NULL, &session, NULL),
        STATUS_OK);
    (void) snprintf (
        token, IDENTITY_TOKEN_SIZE, "%.*s", (int) session.access_token.len, (const char *) session.access_token.data);
}

static void connect_client (uint32_t node)
{
    client = zsock_new (ZMQ_DEALER);
    zsock_set_linger (client, 0);
    zsock_set_rcvtimeo (client, FIXTURE_WAIT_MS);
    assert_int_equal (
        zmq_connect (zsock_resolve (client), fixture.nodes[1].config.nodes.nodes[node - 1].client_endpoint), 0);
}

static void start_nodes (uint32_t nodes, uint64_t roles)
{
    fixture_init (&fixture, nodes, 1);
    for (uint32_t node = 1; node <= nodes; node++)
        fixture.nodes[node].config.limits.calls = CALLS;
    fixture_start_all (&fixture);
    offer = fixture_offer_new (&fixture, 1, "inn", 1);
    enroll (BYTES_LITERAL ("ann"), roles, ann);
    enroll (BYTES_LITERAL ("ben"), roles, ben);
    connect_client (fixture_leader (&fixture, 1, 1, &reply) % nodes + 1); /* a follower, if there is one */
}

static void start (uint64_t roles)
{
    start_nodes (1, roles);
}

static int tear_down (void **state)
{
    (void) state;
    zsock_destroy (&client);
    fixture_close (&fixture);
    return 0;
}

static uint64_t send_call (const char *token, uint32_t number, const void *request)
{
    const struct method *method = method_by_number (number);
    struct request_header header = {.protocol = 1,
        .call = ++fixture.next_call,
        .method = bytes_text (method->name),
        .has_token = true,
        .token = bytes_text (token),
        .has_remaining_ms = true,
        .remaining_ms = number == METHOD_NUMBER_HEALTH_CHECK ? 0 : 4 * FIXTURE_WAIT_MS,
        .has_request_id = true,
        .request_id = fixture_id (&fixture, offer.hash)};
    uint8_t bytes[REQUEST_HEADER_ENCODED_MAX];
    size_t len;
    assert_int_equal (codec_encode (&request_header_type, &header, bytes, sizeof bytes, &len), STATUS_OK);
    assert_int_equal (zmq_send (zsock_resolve (client), bytes, len, ZMQ_SNDMORE), len);
    assert_int_equal (codec_encode (method->request, request, bytes, sizeof bytes, &len), STATUS_OK);
    assert_int_equal (zmq_send (zsock_resolve (client), bytes, len, 0), len);
    return header.call;
}

static uint64_t receive (void)
{
    int len = zmq_recv (zsock_resolve (client), reply.header_bytes, sizeof reply.header_bytes, 0);
    assert_true (len > 0 && zmq_recv (zsock_resolve (client), reply.body, sizeof reply.body, 0) >= 0);
    assert_int_equal (codec_decode (&reply_header_type, bytes_of (reply.header_bytes, (size_t) len), CODEC_STRICT, NULL,
                          &reply.header, NULL),
        STATUS_OK);
    return reply.header.status;
}

static uint64_t watch (const char *token, uint64_t wait_ms)
{
    return send_call (token, METHOD_NUMBER_EVENTS_READ,
        &(struct events_read_request){
            .about = offer.offer, .has_visible = true, .visible = true, .has_wait_ms = true, .wait_ms = wait_ms});
}

static uint64_t read_now (const char *token)
{
    uint64_t call = watch (token, 0), status = receive ();
    assert_int_equal (reply.header.call, call);
    return status;
}

static void test_engine_callers__one_caller_leaves_room_for_other_readers (void **state)
{
    (void) state;
    start (ROLE_CUSTOMER);
    for (size_t i = 0; i < SHARE; i++) {
        assert_int_equal (read_now (ann), STATUS_OK);
        (void) watch (ann, 30000);
    }
    assert_int_equal (read_now (ann), STATUS_RESOURCE_EXHAUSTED);
    assert_true (fixture_reason (&reply, "TOO_MANY_READERS"));
    assert_int_equal (read_now (ben), STATUS_OK);
    (void) send_call (ann, METHOD_NUMBER_CATALOG_GET, &(struct catalog_get_request){.id = offer.offer});
    assert_int_equal (receive (), STATUS_OK);
}

static void test_engine_callers__one_caller_leaves_room_for_other_calls (void **state)
{
    (void) state;
    size_t refused = 0;
    start (ROLE_CUSTOMER);
    for (size_t i = 0; i < CALLS * (size_t) 4; i++)
        (void) send_call (ann, METHOD_NUMBER_CALL_TAKE_KEY, &(struct take_key_request){.key = offer.offer});
    uint64_t bens = send_call (ben, METHOD_NUMBER_CALL_TAKE_KEY, &(struct take_key_request){.key = offer.offer});
    for (size_t i = 0; i <= CALLS * (size_t) 4; i++)
        refused += receive () != STATUS_OK && reply.header.call == bens;
    assert_int_equal (refused, 0);
}

static void test_engine_callers__a_waiting_reader_gets_no_event_after_losing_its_right (void **state)
{
    (void) state;
    start (ROLE_OPERATOR);
    uint64_t locked = watch (ann, 30000), until_ms = fixture_mono_ms () + FIXTURE_WAIT_MS;
    (void) watch (ben, 30000);
    assert_int_equal (read_now (ann), STATUS_OK); /* the two before it are waiting now */
    set_roles (BYTES_LITERAL ("ben"), ROLE_CUSTOMER);
    write_as_admin (METHOD_NUMBER_AUTH_LOCK, offer.hash, &(struct lock_request){.login = BYTES_LITERAL ("ann")});
    while (read_now (ann) == STATUS_OK)
        assert_true (fixture_mono_ms () < until_ms);
    (void) fixture_offer_new (&fixture, 1, "inn", 1);
    for (size_t i = 0; i < 2; i++) {
        uint64_t status = receive ();
        assert_int_equal (status, reply.header.call == locked ? STATUS_UNAUTHENTICATED : STATUS_UNAVAILABLE);
    }
}

/* The readers would wait for 30 s. Until they end, they use up the share at the node and at the leader. */
static void wait_for_share (void)
{
    for (uint64_t until_ms = fixture_mono_ms () + 20000; read_now (ann) != STATUS_OK;)
        assert_true (fixture_mono_ms () < until_ms);
}

static void test_engine_callers__a_forwarded_read_ends_when_it_is_cancelled_or_its_connection_closes (void **state)
{
    (void) state;
    start_nodes (3, ROLE_CUSTOMER);
    for (size_t i = 0; i < SHARE; i++)
        (void) watch (ann, 30000);
    fixture.next_call--;
    uint64_t cancelled = send_call (ann, METHOD_NUMBER_HEALTH_CHECK, &(struct health_request){0});
    assert_int_equal (receive (), STATUS_DEADLINE_EXCEEDED);
    assert_int_equal (receive (), STATUS_UNAVAILABLE);
    assert_int_equal (reply.header.call, cancelled);
    wait_for_share ();
    (void) watch (ann, 30000);
    assert_int_equal (read_now (ann), STATUS_RESOURCE_EXHAUSTED);
    zsock_destroy (&client);
    connect_client (fixture_leader (&fixture, 1, 1, &reply));
    wait_for_share ();
}

#define TEST(name) cmocka_unit_test_teardown (name, tear_down)

int main (void)
{
    event_log_setup (EVENT_LOG_ERROR, 0);
    const struct CMUnitTest tests[] = {
        TEST (test_engine_callers__one_caller_leaves_room_for_other_readers),
        TEST (test_engine_callers__one_caller_leaves_room_for_other_calls),
        TEST (test_engine_callers__a_waiting_reader_gets_no_event_after_losing_its_right),
        TEST (test_engine_callers__a_forwarded_read_ends_when_it_is_cancelled_or_its_connection_closes),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
