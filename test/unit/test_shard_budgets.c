/* Calls that exceed their budgets: consistent, fair, bounded, and done once. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/shard/call_queue.h"
#include "schemas/generated/events.h"
#include "test/support/plant.h"
#include "test/support/shard_world.h"

#define QUERIES 40

static struct shard_world world, *const w = &world;
static struct call_queue *reads, *writes;
static struct id offer;

static int set_up (void **state)
{
    (void) state;
    reads = call_queue_new (&(struct call_budgets){.slice = METER_US, .turn = 2 * METER_US, .total = METER_MS});
    writes = call_queue_new (&(struct call_budgets){.first = METER_MS});
    shard_world_init (w, &(struct shard_world_options){
                             .nodes = 1, .founding_rules = RULES_NEWEST, .read_queue = reads, .write_queue = writes});
    offer = shard_world_offer (w, 100);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    shard_world_close (w);
    assert_int_equal (reads->history_bytes, 0);
    call_queue_destroy (&reads);
    call_queue_destroy (&writes);
    return 0;
}

/* Asks for the same bucket many times. */
static uint64_t check_by (uint64_t caller, uint64_t bucket, uint64_t deadline_ms)
{
    struct principal who = world_principal (caller, ROLE_CUSTOMER);
    struct avail_query queries[QUERIES];
    for (size_t i = 0; i < QUERIES; i++)
        queries[i] = (struct avail_query){.offer = offer, .first = bucket};
    uint64_t token = shard_world_call_by (w, 1, METHOD_NUMBER_AVAIL_CHECK, &who, NULL,
        &(struct avail_check_request){.queries = queries, .queries_count = QUERIES}, deadline_ms);
    shard_world_run (w, 1);
    return token;
}

static uint64_t check (uint64_t caller, uint64_t bucket)
{
    return check_by (caller, bucket, 0);
}

static bool waits (uint64_t token)
{
    return shard_world_find (w, token)->state == CALL_WAITING;
}

static void step (struct call_queue *queue, unsigned steps)
{
    for (; steps > 0; steps--) {
        struct queued_call *call = call_queue_next (queue, shard_world_clock (w, 1));
        assert_non_null (call);
        shard_world_event (w, 1, (struct shard_event){.type = SHARD_EVENT_QUEUED, .queued = call});
        shard_world_run (w, 1);
    }
}

/* Returns the number of steps. */
static unsigned finish (uint64_t token)
{
    unsigned steps = 0;
    for (; waits (token); steps++)
        step (reads, 1);
    return steps;
}

static void book (uint64_t bucket)
{
    assert_int_equal (
        shard_world_wait (w, shard_world_book (w, 1, &offer, bucket, RESERVE_MODE_BOOK, NULL))->status, STATUS_OK);
}

static void assert_confirmed (uint64_t token, uint64_t confirmed)
{
    struct avail_check_reply reply;
    (void) finish (token);
    shard_world_reply (w, shard_world_find (w, token), &avail_check_reply_type, &reply);
    assert_int_equal (reply.rows_count, QUERIES);
    for (size_t i = 0; i < QUERIES; i++)
        assert_int_equal (reply.rows[i].confirmed, confirmed);
}

static void test_shard_budgets__each_read_keeps_its_state_while_bookings_pass (void **state)
{
    (void) state;
    uint64_t tokens[3];
    for (uint64_t i = 0; i < 3; i++) {
        tokens[i] = check (100 + i, 5);
        step (reads, 4);
        book (5);
    }
    assert_int_equal (reads->running_count, 3);
    for (uint64_t i = 0; i < 3; i++)
        assert_confirmed (tokens[i], i);
    assert_int_equal (reads->history_bytes, 0);
}

static void test_shard_budgets__a_repeated_read_shares_the_answer_unless_a_write_came_between (void **state)
{
    (void) state;
    unsigned alone = finish (check (100, 5));
    uint64_t first = check (100, 5);
    step (reads, 4);
    uint64_t second = check (100, 5);
    book (5);
    uint64_t third = check (100, 5), fourth = check (100, 5);
    assert_int_equal (4 + finish (first), alone);
    assert_false (waits (second));
    assert_confirmed (third, 1);
    assert_false (waits (fourth));
}

static void test_shard_budgets__many_reads_of_one_caller_do_not_delay_another (void **state)
{
    (void) state;
    unsigned alone = finish (check (102, 5));
    uint64_t tokens[50];
    for (uint64_t i = 0; i < 50; i++)
        tokens[i] = check (100, i);
    step (reads, 120);
    assert_in_range (reads->running_count, 1, CALL_QUEUE_RUNNING_MAX / 4);
    assert_in_range (finish (check (101, 5)), alone, alone + 2);
    for (uint64_t i = 0; i < 50; i++)
        assert_confirmed (tokens[i], 0);
}

static void test_shard_budgets__one_caller_cannot_fill_the_queue (void **state)
{
    (void) state;
    for (size_t i = 0; i < CALL_QUEUE_CALLS_MAX / 2; i++)
        assert_true (waits (check (100, 5)));
    assert_string_equal (shard_world_find (w, check (100, 5))->reason, "SHARD_BUSY");
    assert_confirmed (check (101, 5), 0);
}

static void test_shard_budgets__a_read_ends_at_its_deadline_and_at_its_total (void **state)
{
    (void) state;
    uint64_t token = check_by (100, 5, shard_world_clock (w, 1) + 4);
    assert_in_range (finish (token), 2, 6);
    assert_string_equal (shard_world_find (w, token)->reason, "DEADLINE");
    reads->budgets.total = 4 * METER_US;
    token = check (100, 5);
    assert_in_range (finish (token), 2, 4);
    assert_string_equal (shard_world_find (w, token)->reason, "TOO_MUCH_WORK");
}

static void test_shard_budgets__a_reader_misses_no_event_that_came_while_it_was_paused (void **state)
{
    (void) state;
    struct principal admin = world_admin (), idle = world_principal (777, ROLE_CUSTOMER);
    struct events_read_request request = {
        .about = offer, .has_customer = true, .customer = idle.id, .has_wait_ms = true, .wait_ms = 30000};
    reads->budgets.first = METER_MS;
    (void) shard_world_call (
        w, 1, METHOD_NUMBER_EVENTS_READ, &idle, NULL, &request); /* makes the shard follow the feed */
    shard_world_run (w, 1);
    reads->budgets.first = reads->budgets.slice = 0;
    request.has_customer = false;
    request.has_all = request.all = true;
    uint64_t token = shard_world_call (w, 1, METHOD_NUMBER_EVENTS_READ, &admin, NULL, &request);
    shard_world_run (w, 1);
    step (reads, 1);
    book (5);
    (void) finish (token);
    struct events_read_reply reply;
    shard_world_reply (w, shard_world_find (w, token), &events_read_reply_type, &reply);
    assert_true (reply.events_count > 0);
}

static void fail_reads (struct shard_world *from, uint32_t node, enum shard_stage stage)
{
    (void) from;
    (void) node;
    maitre_assert (stage != SHARD_STAGE_READ);
}

static void test_shard_budgets__a_failed_check_after_a_pause_fails_that_read_only (void **state)
{
    (void) state;
    uint64_t token = check (100, 5);
    step (reads, 4);
    w->on_probe = fail_reads;
    (void) finish (token);
    w->on_probe = NULL;
    assert_string_equal (shard_world_find (w, token)->reason, "SERVICE_FAILED");
    assert_confirmed (check (100, 5), 0);
}

static void test_shard_budgets__a_costly_write_waits_and_then_happens_once (void **state)
{
    (void) state;
    writes->budgets.first = 4 * METER_US;
    uint64_t token = shard_world_book (w, 1, &offer, 5, RESERVE_MODE_BOOK, NULL);
    shard_world_run (w, 50);
    assert_true (waits (token));
    assert_int_equal (shard_world_bucket (w, 1, &offer, 5).confirmed, 0);
    step (writes, 1);
    assert_int_equal (shard_world_wait (w, token)->status, STATUS_OK);
    assert_int_equal (shard_world_bucket (w, 1, &offer, 5).confirmed, 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_shard_budgets__each_read_keeps_its_state_while_bookings_pass),
        TEST (test_shard_budgets__a_repeated_read_shares_the_answer_unless_a_write_came_between),
        TEST (test_shard_budgets__many_reads_of_one_caller_do_not_delay_another),
        TEST (test_shard_budgets__one_caller_cannot_fill_the_queue),
        TEST (test_shard_budgets__a_read_ends_at_its_deadline_and_at_its_total),
        TEST (test_shard_budgets__a_reader_misses_no_event_that_came_while_it_was_paused),
        TEST (test_shard_budgets__a_failed_check_after_a_pause_fails_that_read_only),
        TEST (test_shard_budgets__a_costly_write_waits_and_then_happens_once),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
