/* How providers and destinations share the threads of a kind. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "router/worker/queue.h"

static struct job *add (struct queue *queue, uint8_t provider, const char *url)
{
    struct job *job = calloc (1, sizeof *job);
    assert_non_null (job);
    job->task.provider.b[0] = provider;
    job->destination = url != NULL ? queue_destination (url) : 0;
    assert_true (queue_add (queue, job));
    return job;
}

static unsigned start_all (struct queue *queue)
{
    unsigned started = 0;
    while (queue_start (queue) != NULL)
        started++;
    return started;
}

static void finish (struct queue *queue, struct job *job)
{
    queue_finish (queue, job);
    free (job);
}

static void drain (struct queue *queue)
{
    while (queue->running != NULL || queue_start (queue) != NULL)
        finish (queue, queue->running);
    assert_null (queue->lanes);
}

static void test_worker_queue__a_host_and_a_provider_take_half_of_what_is_left (void **state)
{
    (void) state;
    struct queue queue = {.threads = 24};
    for (uint8_t provider = 0; provider < 50; provider++)
        add (&queue, provider, provider % 2 == 0 ? "https://pms.example/a" : "https://PMS.example?b");
    assert_int_equal (start_all (&queue), 12);
    for (int i = 0; i < 50; i++)
        add (&queue, 100, NULL);
    assert_int_equal (start_all (&queue), 6);
    const struct job *other = add (&queue, 101, "https://other.example/a");
    assert_ptr_equal (queue_start (&queue), other);
    drain (&queue);
}

static void test_worker_queue__providers_take_turns_and_keep_their_order (void **state)
{
    (void) state;
    struct queue queue = {.threads = 1};
    struct job *first = add (&queue, 1, NULL), *recalled = add (&queue, 1, NULL);
    assert_true (queue_remove (&queue, recalled));
    free (recalled);
    struct job *third = add (&queue, 1, NULL), *second = add (&queue, 2, NULL), *expected[] = {first, second, third};
    for (size_t i = 0; i < 3; i++) {
        assert_ptr_equal (queue_start (&queue), expected[i]);
        assert_false (queue_remove (&queue, expected[i]));
        finish (&queue, expected[i]);
    }
    assert_null (queue.lanes);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_worker_queue__a_host_and_a_provider_take_half_of_what_is_left),
        cmocka_unit_test (test_worker_queue__providers_take_turns_and_keep_their_order),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
