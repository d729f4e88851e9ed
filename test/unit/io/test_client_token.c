/* Whose call it is, when one handle of libmaitre serves many. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/client_rig.h"

#define CALLS 8

/* Refuses the first attempt of each call, so that each has a repeat; the call id says which is which. */
struct tokens {
    struct maitre *client;
    char first[CALLS][16], again[CALLS][16];
    uint32_t calls;
    uint64_t numbers[CALLS];
};

static void script_twice (struct fake_node *node, const struct fake_request *request, struct fake_answer *answer)
{
    struct tokens *tokens = node->user;
    uint64_t number = request->header.call >> 8;
    uint32_t call = 0;
    while (call < tokens->calls && tokens->numbers[call] != number)
        call++;
    bool known = call < tokens->calls;
    if (!known && tokens->calls < CALLS)
        tokens->numbers[tokens->calls++] = number;
    char *out = known ? tokens->again[call] : tokens->first[call];
    snprintf (out, 16, "%.*s", (int) request->header.token.len, (const char *) request->header.token.data);
    if (known)
        fake_node_friendly (node, request, answer);
    else
        answer->header.status = STATUS_UNAVAILABLE;
}

/* Starts a call with this token (NULL: the handle's), and changes the handle's before the repeat can go out. */
static void call_as (struct maitre *client, const char *token)
{
    struct maitre_call_options options;
    struct answered answered = {0};
    maitre_call_options_init (&options);
    options.token = token;
    assert_int_equal (maitre_set_token (client, "handle"), MAITRE_OK);
    assert_int_equal (
        maitre_start (client, "health.Check", no_fields, &options, count_answer, &answered, NULL), MAITRE_OK);
    assert_int_equal (maitre_set_token (client, "later"), MAITRE_OK);
    while (answered.count == 0)
        assert_return_code (maitre_process (client, -1), 0);
    assert_int_equal (answered.status, MAITRE_OK);
}

static void test_client_token__a_call_keeps_the_principal_it_began_with (void **state)
{
    (void) state;
    struct tokens tokens = {0};
    struct fake_node node = {0};
    assert_true (fake_node_start (&node, script_twice, &tokens));
    struct maitre *client = client_of (&node, NULL, NULL);
    call_as (client, "alice");
    call_as (client, "bob\n"); /* as read from a file */
    call_as (client, "");
    call_as (client, NULL);
    maitre_destroy (&client);
    fake_node_stop (&node);
    static const char *const expected[] = {"alice", "bob", "", "handle"};
    assert_int_equal (tokens.calls, 4);
    for (int i = 0; i < 4; i++) {
        assert_string_equal (tokens.first[i], expected[i]);
        assert_string_equal (tokens.again[i], expected[i]);
    }
}

static void test_client_token__a_long_one_starts_nothing (void **state)
{
    (void) state;
    struct fake_node node = {0};
    struct answered answered = {0};
    struct maitre_call_options options;
    char token[1026];
    memset (token, 'x', sizeof token - 1);
    token[sizeof token - 1] = '\0';
    maitre_call_options_init (&options);
    options.token = token;
    assert_true (fake_node_start (&node, fake_node_friendly, NULL));
    struct maitre *client = client_of (&node, NULL, NULL);
    assert_int_equal (maitre_start (client, "health.Check", no_fields, &options, count_answer, &answered, NULL),
        MAITRE_INVALID_ARGUMENT);
    assert_string_equal (maitre_error (client)->reason, "BAD_OPTIONS");
    assert_int_equal (maitre_outstanding (client), 0);
    maitre_destroy (&client);
    fake_node_stop (&node);
    assert_int_equal (answered.count, 0);
    assert_int_equal (node.requests, 0);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_client_token__a_call_keeps_the_principal_it_began_with),
        cmocka_unit_test (test_client_token__a_long_one_starts_nothing),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
