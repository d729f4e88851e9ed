/* Whose tasks a crowded shard abandons. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "router/worker/worker.h"

static void test_worker_overflow__many_slow_providers_cannot_fill_the_table_together (void **state)
{
    (void) state;
    enum { SLOW = 20, TASKS = 3020, NEIGHBOURS = 10 };
    static struct worker worker;
    static struct job *jobs[TASKS];
    struct shard shard = {.worker = &worker, .jobs = jobs, .jobs_count = TASKS};
    size_t pending = 0;
    for (size_t i = 0; i < TASKS; i++) {
        jobs[i] = calloc (1, sizeof (struct job));
        assert_non_null (jobs[i]);
        jobs[i]->task.kind = MAITRED_TASK_KIND_WEBHOOK;
        jobs[i]->task.provider.b[0] = (uint8_t) (i < NEIGHBOURS ? SLOW : i % SLOW);
    }
    overflow_shed (&shard);
    for (size_t i = 0; i < TASKS; i++) {
        assert_false (i < NEIGHBOURS && jobs[i]->task.dead);
        pending += !jobs[i]->task.dead;
        free (jobs[i]);
    }
    assert_int_equal (pending, 3000);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_worker_overflow__many_slow_providers_cannot_fill_the_table_together),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
