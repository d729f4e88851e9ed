/* A data folder that was copied: started beside the original, or put back in its place (R12). */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/engine_fixture.h"

#define SHARDS 2
#define SILENT_MS 3000 /* an election takes less than one second */

static struct fixture fixture; /* large; one test at a time */
static struct fixture_reply reply;

static void copy_folder (const char *from, const char *to)
{
    char command[256];
    snprintf (command, sizeof command, "cd %s && rm -rf %s && cp -a %s %s", fixture.dir, to, from, to);
    assert_int_equal (system (command), 0);
}

/* As a disk is put back from its image: each file in its own place, LOCK and its inode too, so that nothing in the folder tells. */
static void put_image_back (const char *image, const char *folder)
{
    char command[512];
    snprintf (command, sizeof command,
        "cd %s && find %s -mindepth 1 -maxdepth 1 ! -name LOCK -exec rm -rf {} + && rm %s/LOCK && cp -a %s/. %s",
        fixture.dir, folder, image, image, folder);
    assert_int_equal (system (command), 0);
}

/* A number in a folder's MARK: the last turn of its log at 0, behind it what each node told of its own. */
static uint64_t marked (const char *folder, long place)
{
    char path[256];
    uint8_t raw[8] = {0};
    snprintf (path, sizeof path, "%s/%s/MARK", fixture.dir, folder);
    FILE *file = fopen (path, "rb");
    assert_non_null (file);
    bool whole = fseek (file, 8 * place, SEEK_SET) == 0 && fread (raw, sizeof raw, 1, file) == 1;
    fclose (file);
    return whole ? bytes_get_u64 (raw) : 0;
}

/* By the word of each that runs. */
static void wait_healthy (void)
{
    for (uint32_t node = 1; node <= fixture.nodes_count; node++) {
        uint64_t until = fixture_mono_ms () + FIXTURE_WAIT_MS;
        while (fixture.nodes[node].engine != NULL && !fixture_status (&fixture, node, &reply).healthy) {
            assert_true (fixture_mono_ms () < until);
            zmq_poll (NULL, 0, 10);
        }
    }
}

static enum status book (uint32_t node, const struct fixture_offer *offer, uint64_t bucket)
{
    struct id id = fixture_id (&fixture, offer->hash), reservation = fixture_id (&fixture, offer->hash);
    return fixture_book (&fixture, node, offer, bucket, &id, &reservation, &reply);
}

static void check_that_the_copy_stops (bool original_restarts)
{
    struct node_error error;
    fixture_init (&fixture, 3, SHARDS);
    fixture_start_all (&fixture);
    wait_healthy ();
    struct fixture_offer offer = fixture_offer_new (&fixture, 1, "inn", 1);
    assert_int_equal (book (2, &offer, 1), STATUS_OK);
    fixture_stop (&fixture, 2, false);
    copy_folder ("data-2", "copy");
    if (!original_restarts) {
        fixture_start (&fixture, 2);
        wait_healthy ();
    }

    /* Its own addresses, as on another machine: the others go on talking to the original. */
    struct fixture_node copy = {.config = fixture.nodes[2].config};
    struct cluster_member *self = &copy.config.nodes.nodes[1];
    snprintf (copy.config.data, sizeof copy.config.data, "%s/copy", fixture.dir);
    snprintf (self->client_endpoint, sizeof self->client_endpoint, "tcp://127.0.0.1:%u", fixture_free_port ());
    snprintf (self->peer_endpoint, sizeof self->peer_endpoint, "tcp://127.0.0.1:%u", fixture_free_port ());
    snprintf (self->gossip_endpoint, sizeof self->gossip_endpoint, "tcp://127.0.0.1:%u", fixture_free_port ());
    if (!engine_open (&copy.config, &copy.engine, &error))
        fail_msg ("%s", error.text);
    assert_int_equal (pthread_create (&copy.thread, NULL, fixture_run, copy.engine), 0);
    if (original_restarts) {
        zmq_poll (NULL, 0, 5000); /* by then the others have found the copy at its address (whereabouts.c) */
        fixture_start (&fixture, 2);
    }
    struct timespec until;
    void *code;
    clock_gettime (CLOCK_REALTIME, &until);
    until.tv_sec += FIXTURE_WAIT_MS / 1000;
    assert_int_equal (pthread_timedjoin_np (copy.thread, &code, &until), 0);
    assert_int_equal ((uintptr_t) code, NODE_EXIT_FOLDER);
    engine_close (&copy.engine);

    /* The original is needed now, and counts: what the copy may have said in its name is settled. */
    assert_int_equal (book (2, &offer, 2), STATUS_OK);
    uint64_t until_ms = fixture_mono_ms () + FIXTURE_WAIT_MS;
    while (fixture_status (&fixture, 2, &reply).problems_count > 0) {
        assert_true (fixture_mono_ms () < until_ms);
        zmq_poll (NULL, 0, 10);
    }
    fixture_stop (&fixture, 3, true);
    assert_int_equal (book (2, &offer, 3), STATUS_OK);
    assert_int_equal (book (1, &offer, 1), STATUS_FAILED_PRECONDITION);
    fixture_close (&fixture);
}

static void test_two_lives__a_copy_beside_the_original_stops (void **state)
{
    (void) state;
    check_that_the_copy_stops (false);
}

static void test_two_lives__the_copy_stops_even_if_the_original_starts_after_it (void **state)
{
    (void) state;
    check_that_the_copy_stops (true);
}

/* Nobody of 2 and 3 has what 1 and 2 had acknowledged, and 2 does not know: they must not elect each other. */
static void expect_no_leader_without_1 (const struct fixture_offer *offer)
{
    uint32_t shard = placement_shard (offer->hash, SHARDS);
    fixture_start (&fixture, 2);
    fixture_start (&fixture, 3);
    for (uint64_t until = fixture_mono_ms () + SILENT_MS; fixture_mono_ms () < until; zmq_poll (NULL, 0, 50)) {
        assert_int_equal (fixture_leader (&fixture, 2, shard, &reply), 0);
        assert_int_equal (fixture_leader (&fixture, 3, shard, &reply), 0);
    }
    fixture_start (&fixture, 1);
    assert_int_equal (book (3, offer, 5), STATUS_FAILED_PRECONDITION);
    assert_int_equal (book (3, offer, 6), STATUS_OK);
}

static void test_two_lives__an_older_copy_elects_nobody_who_lacks_what_was_acknowledged (void **state)
{
    (void) state;
    fixture_init (&fixture, 3, SHARDS);
    fixture_start_all (&fixture);
    wait_healthy ();
    struct fixture_offer offer = fixture_offer_new (&fixture, 1, "inn", 1);
    fixture_stop (&fixture, 2, false);
    copy_folder ("data-2", "older");
    fixture_start (&fixture, 2);
    wait_healthy ();
    fixture_stop (&fixture, 3, false);
    assert_int_equal (book (1, &offer, 5), STATUS_OK);
    fixture_stop (&fixture, 1, true);
    fixture_stop (&fixture, 2, true);
    copy_folder ("older", "data-2");
    expect_no_leader_without_1 (&offer);
    fixture_close (&fixture);
}

/* The same with an exact image. 3 alone remembers that there was more, and it was started again since. */
static void test_two_lives__an_older_image_is_not_trusted (void **state)
{
    (void) state;
    fixture_init (&fixture, 3, SHARDS);
    fixture_start_all (&fixture);
    wait_healthy ();
    struct fixture_offer offer = fixture_offer_new (&fixture, 1, "inn", 1);
    fixture_stop (&fixture, 2, false);
    copy_folder ("data-2", "image");
    fixture_start (&fixture, 2);
    wait_healthy ();
    assert_int_equal (book (1, &offer, 4), STATUS_OK);
    for (uint64_t until = fixture_mono_ms () + FIXTURE_WAIT_MS; marked ("data-3", 2 + 2) <= marked ("image", 0);
         zmq_poll (NULL, 0, 50))
        assert_true (fixture_mono_ms () < until);
    fixture_stop (&fixture, 3, true);
    assert_int_equal (book (1, &offer, 5), STATUS_OK);
    fixture_stop (&fixture, 1, true);
    fixture_stop (&fixture, 2, true);
    put_image_back ("image", "data-2");
    expect_no_leader_without_1 (&offer);

    /* Filled again it counts, and a new start finds nothing wrong. */
    wait_healthy ();
    fixture_stop (&fixture, 2, false);
    fixture_start (&fixture, 2);
    wait_healthy ();
    fixture_stop (&fixture, 1, true);
    assert_int_equal (book (3, &offer, 7), STATUS_OK);
    fixture_close (&fixture);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_two_lives__a_copy_beside_the_original_stops),
        cmocka_unit_test (test_two_lives__the_copy_stops_even_if_the_original_starts_after_it),
        cmocka_unit_test (test_two_lives__an_older_copy_elects_nobody_who_lacks_what_was_acknowledged),
        cmocka_unit_test (test_two_lives__an_older_image_is_not_trusted),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
