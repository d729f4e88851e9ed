/* libmaitre in the hands of somebody who made a mistake: the words for it, and no crash. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <sys/wait.h>
#include <unistd.h>

#include <maitre_feed.h>
#include <maitre_table.h>

#include "client/src/client.h"
#include "test/support/client_rig.h"

#define assert_says(client, word) assert_string_equal (maitre_error (client)->reason, word)

/* Every function, without a handle, without anything. */
static void use_nothing (struct maitre *client)
{
    const struct maitre_bytes none = {0};
    uint32_t count = 7;
    assert_int_equal (maitre_connect (client, 60000) == MAITRE_OK, client != NULL);
    assert_int_equal (maitre_set_token (client, NULL) == MAITRE_OK, client != NULL);
    assert_non_null (maitre_error (client));
    (void) maitre_nodes (client, &count);
    (void) maitre_nodes (client, NULL);
    assert_int_not_equal (maitre_start (client, NULL, none, NULL, NULL, NULL, NULL), MAITRE_OK);
    assert_int_not_equal (maitre_cancel (client, 0), MAITRE_OK);
    assert_int_equal (maitre_outstanding (client), 0);
    (void) maitre_fd (client);
    assert_int_not_equal (maitre_call (client, NULL, none, NULL, NULL), MAITRE_OK);
    maitre_reply_destroy (NULL);
    assert_int_equal (maitre_trace (client, NULL, 5), 0);
    maitre_trace_dump (client, NULL);
    (void) maitre_id_provider (client, NULL);
    (void) maitre_id_beside (client, NULL);
    (void) maitre_id_random (client);
    (void) maitre_id_derive (0, NULL, NULL);
    (void) maitre_id_derive_provider (0, NULL, NULL);
    assert_true (maitre_id_is_zero (NULL) && maitre_id_equal (NULL, NULL));
    assert_int_equal (maitre_id_hash (NULL), 0);
    maitre_id_format (NULL, NULL);
    assert_int_equal (maitre_id_parse (NULL, NULL), MAITRE_INVALID_ARGUMENT);
    assert_int_not_equal (maitre_register (client, NULL, NULL, NULL), MAITRE_OK);
    assert_int_not_equal (maitre_login (client, NULL, NULL, NULL), MAITRE_OK);
    assert_int_not_equal (maitre_refresh (client, NULL), MAITRE_OK);
    assert_int_not_equal (maitre_logout (client, NULL), MAITRE_OK);
    assert_int_not_equal (maitred_reserve_create (client, NULL, NULL, NULL), MAITRE_OK);
    assert_int_not_equal (maitred_reserve_create_start (client, NULL, NULL, NULL, NULL, NULL), MAITRE_OK);
    assert_int_not_equal (maitred_reserve_create_result (NULL, NULL), MAITRE_OK);
    assert_int_not_equal (maitre_table (client, NULL), MAITRE_OK);
    assert_int_not_equal (maitre_feed_open (client, NULL, NULL), MAITRE_OK);
    assert_int_not_equal (maitre_feed_start (NULL, NULL, NULL), MAITRE_OK);
    assert_int_not_equal (maitre_feed_next (NULL, 0, NULL), MAITRE_OK);
    maitre_feed_cursor (NULL, NULL);
    maitre_feed_close (NULL);
}

static void test_client_guard__null_is_refused_everywhere (void **state)
{
    (void) state;
    struct fake_node node = {0};
    assert_true (fake_node_start (&node, fake_node_friendly, NULL));
    struct maitre *client = client_of (&node, NULL, NULL);
    use_nothing (client);
    assert_int_equal (node.requests, 1); /* maitre_connect's alone */
    assert_int_equal (book (client, NULL), MAITRE_OK);
    maitre_destroy (&client);
    use_nothing (NULL);
    assert_says (NULL, "NO_HANDLE");
    maitre_destroy (NULL);
    assert_int_not_equal (maitre_new (NULL, NULL, NULL), MAITRE_OK);
    fake_node_stop (&node);
}

static void test_client_guard__a_handle_that_failed_to_open_says_why (void **state)
{
    (void) state;
    struct maitre_options options;
    struct maitre *client = (void *) &options;
    maitre_options_init (&options);
    options.endpoints = "tcp://127.0.0.1:99999";
    assert_int_equal (maitre_new (&options, &client, NULL), MAITRE_INVALID_ARGUMENT);
    assert_null (client);
    assert_int_equal (maitre_connect (client, 10), MAITRE_INVALID_ARGUMENT);
    assert_says (client, "BAD_ENDPOINT");
    assert_non_null (strstr (maitre_error (client)->message, "99999"));
}

static void test_client_guard__what_the_library_finds_wrong_has_a_name (void **state)
{
    (void) state;
    struct fake_node node = {0};
    assert_true (fake_node_start (&node, fake_node_friendly, NULL));
    struct maitre *client = client_of (&node, NULL, NULL);
    struct maitred_put_provider_request provider = {
        .provider = maitre_id_provider (client, NULL), .kind = MAITRED_PROVIDER_KIND_HOTEL};
    assert_int_equal (maitred_catalog_put_provider (client, &provider, NULL, NULL), MAITRE_INVALID_ARGUMENT);
    assert_string_equal (maitre_error (client)->refusal.field, "name");
    struct maitred_reserve_item items[2] = {{.offer = maitre_id_beside (client, &provider.provider)}, {.count = 999}};
    struct maitred_reserve_create_request request = {.mode = MAITRE_BOOK, .items = items, .items_count = 2};
    assert_int_equal (maitred_reserve_create (client, &request, NULL, NULL), MAITRE_INVALID_ARGUMENT);
    assert_string_equal (maitre_error (client)->refusal.field, "items[1].count");
    request.items_count = 17;
    assert_int_equal (maitred_reserve_create (client, &request, NULL, NULL), MAITRE_INVALID_ARGUMENT);
    assert_string_equal (maitre_error (client)->refusal.field, "items");
    struct maitre_id forgotten = {0};
    assert_int_equal (
        maitred_reserve_cancel (client, &(struct maitred_reserve_cancel_request){.reservation = forgotten}, NULL, NULL),
        MAITRE_INVALID_ARGUMENT);
    assert_string_equal (maitre_error (client)->refusal.field, "reservation");
    assert_int_equal (node.requests, 0);
    maitre_destroy (&client);
    fake_node_stop (&node);
}

static void wait_and_destroy (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct maitre *same = client;
    (void) call, (void) reply;
    assert_int_equal (maitre_process (client, 0), -1);
    assert_says (client, "INSIDE_CALLBACK");
    assert_int_equal (book (client, NULL), MAITRE_FAILED_PRECONDITION);
    maitre_destroy (&same);
    assert_ptr_equal (same, client);
    assert_says (client, "INSIDE_CALLBACK");
    ++*(int *) user;
}

static void test_client_guard__a_callback_neither_waits_nor_destroys (void **state)
{
    (void) state;
    struct fake_node node = {0};
    int answers = 0;
    assert_true (fake_node_start (&node, fake_node_friendly, NULL));
    struct maitre *client = client_of (&node, NULL, NULL);
    assert_int_equal (
        maitre_start (client, "health.Check", no_fields, NULL, wait_and_destroy, &answers, NULL), MAITRE_OK);
    while (answers == 0)
        assert_true (maitre_process (client, -1) >= 0);
    assert_int_equal (book (client, NULL), MAITRE_OK);
    maitre_destroy (&client);
    assert_null (client);
    fake_node_stop (&node);
}

static void test_client_guard__a_forked_child_is_told_so (void **state)
{
    (void) state;
    struct fake_node node = {0};
    assert_true (fake_node_start (&node, fake_node_friendly, NULL));
    struct maitre *client = client_of (&node, NULL, NULL);
    pid_t child = fork ();
    assert_true (child >= 0);
    if (child == 0) {
        bool told = book (client, NULL) == MAITRE_FAILED_PRECONDITION &&
                    strcmp (maitre_error (client)->reason, "FORKED") == 0 && maitre_process (client, 0) == -1;
        _exit (told ? 0 : 1);
    }
    int result = -1;
    assert_int_equal (waitpid (child, &result, 0), child);
    assert_true (WIFEXITED (result) && WEXITSTATUS (result) == 0);
    maitre_destroy (&client);
    fake_node_stop (&node);
}

/* Answers once the second thread has had its say. */
static void script_waits (struct fake_node *node, const struct fake_request *request, struct fake_answer *answer)
{
    struct maitre *client = node->user, *same = client;
    bool told =
        book (client, NULL) == MAITRE_FAILED_PRECONDITION && strcmp (maitre_error (client)->reason, "TWO_THREADS") == 0;
    maitre_destroy (&same);
    node->user = told && same == client ? node : NULL;
    fake_node_friendly (node, request, answer);
}

static void test_client_guard__a_second_thread_is_told_so (void **state)
{
    (void) state;
    struct fake_node node = {0};
    assert_true (fake_node_start (&node, script_waits, NULL));
    struct maitre *client = client_of (&node, NULL, NULL);
    node.user = client;
    assert_int_equal (book (client, NULL), MAITRE_OK); /* waits for the node's thread, which tries its luck meanwhile */
    assert_ptr_equal (node.user, &node);
    node.script = fake_node_friendly;
    assert_int_equal (book (client, NULL), MAITRE_OK);
    maitre_destroy (&client);
    fake_node_stop (&node);
}

/* Programs hold these by value, and were built with these sizes: what is new goes elsewhere. Only
 * structs with a `size` may grow. */
static void test_client_guard__public_structs_never_grow (void **state)
{
    (void) state;
    static const struct {
        const char *name;
        size_t size, released;
    } structs[] = {
        {"maitre_bytes", sizeof (struct maitre_bytes), 16},
        {"maitre_id", sizeof (struct maitre_id), 16},
        {"maitre_refusal", sizeof (struct maitre_refusal), 256},
        {"maitre_error", sizeof (struct maitre_error), 832},
        {"maitre_reply", sizeof (struct maitre_reply), 336},
        {"maitre_trace", sizeof (struct maitre_trace), 120},
        {"maitre_session", sizeof (struct maitre_session), 1168},
        {"maitre_reserved", sizeof (struct maitre_reserved), 72},
    };
    for (size_t i = 0; i < sizeof structs / sizeof *structs; i++) {
        if (structs[i].size != structs[i].released)
            print_error ("%s has changed\n", structs[i].name);
        assert_int_equal (structs[i].size, structs[i].released);
    }
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_client_guard__null_is_refused_everywhere),
        cmocka_unit_test (test_client_guard__a_handle_that_failed_to_open_says_why),
        cmocka_unit_test (test_client_guard__what_the_library_finds_wrong_has_a_name),
        cmocka_unit_test (test_client_guard__a_callback_neither_waits_nor_destroys),
        cmocka_unit_test (test_client_guard__a_forked_child_is_told_so),
        cmocka_unit_test (test_client_guard__a_second_thread_is_told_so),
        cmocka_unit_test (test_client_guard__public_structs_never_grow),
    };
    unsetenv ("MAITRE_TOKEN");
    return cmocka_run_group_tests (tests, NULL, NULL);
}
