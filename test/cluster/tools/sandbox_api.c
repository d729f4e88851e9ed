/* What only a C program can see of a sandbox: handles that outlive a jump of the clock, and forks. sandbox.bats runs it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <maitre_sandbox.h>
#include <maitred.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#define DAY_MS UINT64_C (86400000)
#define PATIENCE_MS 60000
#define FOLDER_SIZE 4096

#define assert_ok(status) assert_string_equal (maitre_status_name (status), "OK")

static struct maitre_sandbox *start (uint32_t nodes)
{
    struct maitre_sandbox *sandbox;
    struct maitre_sandbox_options options;
    maitre_sandbox_options_init (&options);
    options.nodes = nodes;
    if (maitre_sandbox_start (&options, &sandbox, NULL) != MAITRE_OK)
        fail_msg ("%s", maitre_sandbox_error (NULL)->message);
    return sandbox;
}

static enum maitre_status hold (struct maitre *client, const struct maitre_sandbox_hotel *hotel, struct maitre_id *id)
{
    struct maitre_call_options options = {.size = sizeof options, .deadline_ms = PATIENCE_MS};
    struct maitred_reserve_item item = {.offer = hotel->offer, .first = hotel->tonight + 300};
    struct maitred_reserve_create_request request = {
        .reservation = maitre_id_beside (client, &hotel->offer), .mode = MAITRE_HOLD, .items = &item, .items_count = 1};
    *id = request.reservation;
    return maitred_reserve_create (client, &request, &options, NULL);
}

static struct maitred_reserve_get_reply *get (struct maitre *client, struct maitre_id id)
{
    struct maitre_call_options options = {.size = sizeof options, .deadline_ms = PATIENCE_MS};
    struct maitred_reserve_get_reply *reply;
    assert_ok (maitred_reserve_get (client, &(struct maitred_reserve_get_request){id}, &options, &reply));
    return reply;
}

/* Each node leads in turn, so a replica that counted a jump twice, or not at all, would show. */
static void test_sandbox__every_leader_and_handle_has_the_same_time (void **state)
{
    (void) state;
    struct maitre_sandbox *sandbox = start (3);
    struct maitre *client = maitre_sandbox_client (sandbox);
    struct maitre_sandbox_hotel hotel;
    struct maitre_id id;
    assert_ok (maitre_sandbox_add_hotel (sandbox, "Seaview", 1, &hotel));
    for (uint64_t round = 1; round <= 3; round++) {
        assert_ok (maitre_sandbox_advance (sandbox, 10 * DAY_MS));
        assert_ok (maitre_sandbox_kill_leader (sandbox, &hotel.offer, NULL));
        assert_ok (maitre_sandbox_advance (sandbox, 10 * DAY_MS));
        uint64_t before_ms = maitre_now_ms (client);
        assert_in_range (before_ms - maitre_now_ms (NULL), round * 20 * DAY_MS - 60000, round * 20 * DAY_MS + 60000);
        assert_ok (hold (client, &hotel, &id)); /* of the only room, so the last round's hold has expired */
        struct maitred_reserve_get_reply *held = get (client, id);
        assert_in_range (held->reservation.created_ms, before_ms - 60000, maitre_now_ms (client) + 60000);
        free (held);
        assert_ok (maitre_sandbox_restart (sandbox));
    }
    maitre_sandbox_stop (&sandbox);
}

/* The handle has not noticed the kill, and sends its first attempt to the dead node. */
static void test_sandbox__a_refusal_after_a_kill_is_definite (void **state)
{
    (void) state;
    struct maitre_sandbox *sandbox = start (3);
    struct maitre *client = maitre_sandbox_client (sandbox);
    struct maitre_sandbox_hotel hotel;
    struct maitre_id id;
    assert_ok (maitre_sandbox_add_hotel (sandbox, "Seaview", 9, &hotel));
    const enum maitre_status statuses[] = {MAITRE_UNAVAILABLE, MAITRE_RESOURCE_EXHAUSTED};
    for (size_t i = 0; i < sizeof statuses / sizeof *statuses; i++) {
        assert_ok (maitre_sandbox_heal (sandbox));
        assert_ok (hold (client, &hotel, &id));
        assert_ok (maitre_sandbox_kill_leader (sandbox, &hotel.offer, NULL));
        assert_ok (maitre_sandbox_refuse (sandbox, NULL, 1, statuses[i]));
        assert_int_equal (hold (client, &hotel, &id), statuses[i]);
        assert_false (maitre_error (client)->maybe_applied);
    }
    maitre_sandbox_stop (&sandbox);
}

static void test_sandbox__leaves_no_child_and_no_folder (void **state)
{
    (void) state;
    char folder[FOLDER_SIZE];
    struct maitre_sandbox *sandbox = start (1);
    snprintf (folder, sizeof folder, "%s", maitre_sandbox_get_paths (sandbox)->folder);
    assert_true (wait (NULL) < 0 && errno == ECHILD);
    pid_t child = fork ();
    if (child == 0) {
        maitre_sandbox_stop (&sandbox);
        _exit (0);
    }
    assert_int_equal (wait (NULL), child);
    assert_ok (maitre_sandbox_add_hotel (sandbox, "Still here", 1, NULL));
    maitre_sandbox_stop (&sandbox);
    assert_null (sandbox);
    assert_int_not_equal (access (folder, F_OK), 0);
}

/* The owner's own child holds the socket to the sandbox open until the test ends. */
static void test_sandbox__ends_with_a_killed_owner_whose_child_lives (void **state)
{
    (void) state;
    char folder[FOLDER_SIZE] = "";
    int channel[2], alive[2];
    assert_int_equal (pipe (channel), 0);
    assert_int_equal (pipe (alive), 0);
    if (fork () == 0) {
        struct maitre_sandbox *sandbox;
        close (alive[1]);
        if (maitre_sandbox_start (NULL, &sandbox, NULL) != MAITRE_OK)
            _exit (1);
        if (fork () == 0)
            _exit (read (alive[0], folder, 1) < 0);
        dprintf (channel[1], "%s", maitre_sandbox_get_paths (sandbox)->folder);
        raise (SIGKILL);
    }
    close (channel[1]);
    assert_true (read (channel[0], folder, sizeof folder - 1) > 0);
    wait (NULL);
    for (int waited_ms = 0; access (folder, F_OK) == 0; waited_ms += 10) {
        assert_true (waited_ms < PATIENCE_MS);
        usleep (10000);
    }
    close (alive[1]);
}

static void test_sandbox__explains_why_it_does_not_start (void **state)
{
    (void) state;
    struct maitre_sandbox *sandbox;
    struct maitre_error error;
    struct maitre_sandbox_options options = {.size = 1};
    assert_int_equal (maitre_sandbox_start (&options, &sandbox, &error), MAITRE_INVALID_ARGUMENT);
    maitre_sandbox_options_init (&options);
    options.program = "/nonexistent/maitre-sandbox";
    assert_int_equal (maitre_sandbox_start (&options, &sandbox, &error), MAITRE_NOT_FOUND);
    assert_null (sandbox);
    assert_non_null (strstr (error.message, "install the package maitred-testing"));
    assert_int_equal (maitre_sandbox_advance (sandbox, 1000), MAITRE_FAILED_PRECONDITION);
    assert_string_equal (maitre_sandbox_error (sandbox)->reason, "NO_SANDBOX");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_sandbox__leaves_no_child_and_no_folder),
        cmocka_unit_test (test_sandbox__ends_with_a_killed_owner_whose_child_lives),
        cmocka_unit_test (test_sandbox__every_leader_and_handle_has_the_same_time),
        cmocka_unit_test (test_sandbox__a_refusal_after_a_kill_is_definite),
        cmocka_unit_test (test_sandbox__explains_why_it_does_not_start),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
