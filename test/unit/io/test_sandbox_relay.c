/* The faults of the sandbox's proxy on one connection, without sockets. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "router/sandbox/relay.h"
#include "schemas/generated/methods.h"

#define CALL(number, attempt) ((uint64_t) (number) << 8 | (attempt))

static struct faults faults;
static struct relay relay;

static void receive (enum relay_side side, struct bytes bytes)
{
    for (size_t i = 0; i < bytes.len; i++) /* TCP may split it anywhere */
        relay_receive (&relay, &faults, side, bytes_of (bytes.data + i, 1), 1000);
}

static int connect_relay (void **state)
{
    static const uint8_t greeting[STREAM_GREETING_BYTES] = {0xff};
    (void) state;
    relay = (struct relay){0};
    faults_init (&faults, "own");
    for (enum relay_side side = RELAY_CLIENT; side < RELAY_SIDES; side++)
        receive (side, bytes_of (greeting, sizeof greeting));
    for (enum relay_side side = RELAY_CLIENT; side < RELAY_SIDES; side++) {
        assert_int_equal (buffer_bytes (&relay.to[side]).len, sizeof greeting);
        buffer_drop (&relay.to[side], sizeof greeting);
    }
    return 0;
}

static int close_relay (void **state)
{
    (void) state;
    relay_close (&relay);
    return 0;
}

/* Adds a header and a long body. With `more`, the next call belongs to the same message. */
static void add (struct buffer *buffer, const struct codec_type *type, const void *header, bool more)
{
    static const uint8_t body[300] = {1};
    uint8_t encoded[REQUEST_HEADER_ENCODED_MAX];
    size_t len = 0;
    assert_int_equal (codec_encode (type, header, encoded, sizeof encoded, &len), STATUS_OK);
    stream_write (buffer, &(struct stream_call){false, bytes_of (encoded, len), bytes_of (body, sizeof body)});
    buffer->data[buffer->end - sizeof body - 9] |= more;
}

static void send_call (const char *method, uint64_t call, const char *token, bool more)
{
    struct buffer buffer = {0};
    struct request_header header = {.protocol = 1,
        .call = call,
        .method = bytes_text (method),
        .has_token = true,
        .token = bytes_text (token),
        .has_many = true,
        .many = true};
    add (&buffer, &request_header_type, &header, more);
    receive (RELAY_CLIENT, buffer_bytes (&buffer));
    buffer_close (&buffer);
}

static void send_reply (uint64_t call, enum status status, bool more)
{
    struct buffer buffer = {0};
    add (&buffer, &reply_header_type, &(struct reply_header){.protocol = 1, .call = call, .status = status}, more);
    receive (RELAY_NODE, buffer_bytes (&buffer));
    buffer_close (&buffer);
}

/* Takes the next message for a side, which must have one call or reply. */
static void take (enum relay_side side, const struct codec_type *type, void *header)
{
    struct stream_message message;
    assert_true (stream_read (buffer_bytes (&relay.to[side]), &message));
    assert_int_equal (message.calls_count, 1);
    assert_int_equal (codec_decode (type, message.calls[0].header, CODEC_LENIENT, NULL, header, NULL), STATUS_OK);
    buffer_drop (&relay.to[side], message.raw.len);
}

static void expect_call (uint64_t call)
{
    struct request_header header;
    take (RELAY_NODE, &request_header_type, &header);
    assert_int_equal (header.call, call);
}

static void expect_reply (uint64_t call, enum status status)
{
    struct reply_header header;
    take (RELAY_CLIENT, &reply_header_type, &header);
    assert_int_equal (header.call, call);
    assert_int_equal (header.status, status);
    assert_int_equal (header.has_maybe_applied, status == STATUS_DEADLINE_EXCEEDED);
}

/* The node answers with `answer`, and the client sees `seen`. */
static void round_trip (const char *method, uint64_t call, enum status answer, enum status seen)
{
    send_call (method, call, "test", false);
    expect_call (call);
    send_reply (call, answer, false);
    expect_reply (call, seen);
}

static void test_sandbox_relay__loses_the_librarys_retries_but_not_the_programs (void **state)
{
    (void) state;
    faults_set (&faults, FAULT_LOSE_ANSWER, &(struct fault_rule){.value = 1, .calls = 1});
    round_trip ("reserve.Get", CALL (1, 1), STATUS_OK, STATUS_OK);
    round_trip ("call.TakeKey", CALL (2, 1), STATUS_OK, STATUS_OK);
    round_trip ("reserve.Create", CALL (3, 1), STATUS_UNAVAILABLE, STATUS_UNAVAILABLE);
    round_trip ("reserve.Create", CALL (3, 2), STATUS_OK, STATUS_DEADLINE_EXCEEDED);
    round_trip ("reserve.Create", CALL (3, 3), STATUS_OK, STATUS_DEADLINE_EXCEEDED);
    round_trip ("reserve.Create", CALL (4, 1), STATUS_OK, STATUS_OK);
    round_trip ("reserve.Create", CALL (3, 1), STATUS_OK, STATUS_OK); /* from a new process */
    round_trip ("reserve.Create", CALL (3, 2), STATUS_OK, STATUS_OK);
    assert_int_equal (faults_affected (&faults), 1);
}

static void test_sandbox_relay__vouches_only_for_writes_that_never_passed (void **state)
{
    (void) state;
    struct reply_header header;
    faults_set (&faults, FAULT_REFUSE, &(struct fault_rule){.value = STATUS_UNAVAILABLE, .calls = 1});
    send_call ("reserve.Create", CALL (1, 2), "test", false);
    take (RELAY_CLIENT, &reply_header_type, &header);
    assert_true (header.has_maybe_applied && !header.maybe_applied);
    send_call ("reserve.Create", CALL (1, 1), "test", false); /* it was overtaken */
    expect_reply (CALL (1, 1), STATUS_UNAVAILABLE);

    send_call ("reserve.Create", CALL (2, 1), "test", false);
    expect_call (CALL (2, 1));
    faults_set (&faults, FAULT_REFUSE, &(struct fault_rule){.value = STATUS_UNAVAILABLE, .calls = 1});
    send_call ("reserve.Create", CALL (2, 2), "test", false);
    expect_reply (CALL (2, 2), STATUS_UNAVAILABLE);
}

static void test_sandbox_relay__affects_one_call_of_a_batch (void **state)
{
    (void) state;
    const struct method *get = method_by_number (METHOD_NUMBER_RESERVE_GET);
    faults_set (&faults, FAULT_REFUSE, &(struct fault_rule){.value = STATUS_UNAVAILABLE, .calls = 1, .method = get});
    faults_set (&faults, FAULT_LOSE_ANSWER, &(struct fault_rule){.value = 1, .calls = 1});
    send_call ("reserve.Create", CALL (1, 1), "test", true);
    send_call ("reserve.Get", CALL (2, 1), "test", true);
    send_call ("reserve.Get", CALL (3, 1), "test", false);
    expect_call (CALL (1, 1));
    expect_reply (CALL (2, 1), STATUS_UNAVAILABLE);
    expect_call (CALL (3, 1));
    send_reply (CALL (3, 1), STATUS_OK, true);
    send_reply (CALL (1, 1), STATUS_OK, false);
    expect_reply (CALL (3, 1), STATUS_OK);
    expect_reply (CALL (1, 1), STATUS_DEADLINE_EXCEEDED);
}

static void test_sandbox_relay__delays_all_but_its_own_and_local_calls (void **state)
{
    (void) state;
    faults_set (&faults, FAULT_DELAY, &(struct fault_rule){.value = 300});
    send_call ("reserve.Get", CALL (1, 1), "test", false);
    send_call ("reserve.Get", CALL (2, 1), "own", false);
    send_call ("cluster.Ring", CALL (3, 1), "test", false);
    expect_call (CALL (2, 1));
    expect_call (CALL (3, 1));
    assert_int_equal (relay_send_due (&relay, 1299), 1300);
    assert_int_equal (buffer_bytes (&relay.to[RELAY_NODE]).len, 0);
    assert_int_equal (relay_send_due (&relay, 1300), UINT64_MAX);
    expect_call (CALL (1, 1));
}

static void test_sandbox_relay__passes_what_is_not_a_call_unchanged (void **state)
{
    (void) state;
    static const uint8_t odd[] = {4, 5, 4, 'P', 'I', 'N', 'G', 0, 0, 1, 1, 'x', 0, 1, 'y', 0, 1, 'z'};
    static const uint8_t endless[] = {2, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 'x'};
    faults_set (&faults, FAULT_REFUSE, &(struct fault_rule){.value = STATUS_UNAVAILABLE});
    receive (RELAY_CLIENT, bytes_of (odd, sizeof odd));
    receive (RELAY_CLIENT, bytes_of (endless, sizeof endless));
    assert_true (bytes_equal (buffer_bytes (&relay.to[RELAY_NODE]), bytes_of (odd, sizeof odd)));
    assert_int_equal (faults_affected (&faults), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, connect_relay, close_relay)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_sandbox_relay__loses_the_librarys_retries_but_not_the_programs),
        TEST (test_sandbox_relay__vouches_only_for_writes_that_never_passed),
        TEST (test_sandbox_relay__affects_one_call_of_a_batch),
        TEST (test_sandbox_relay__delays_all_but_its_own_and_local_calls),
        TEST (test_sandbox_relay__passes_what_is_not_a_call_unchanged),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
