/* The worker and a cluster of a later release, whose replies have values that the worker does not know. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "router/worker/worker.h"

static void count_task (struct heard *heard, const struct maitred_task *)
{
    ++*(int *) heard->to;
}

static int webhooks_for (uint32_t hook_kinds, unsigned event_kind)
{
    static struct worker worker;
    struct hook hook = {.provider = {{1}}, .kinds = hook_kinds};
    const struct maitred_feed_event event = {.kind = event_kind, .providers = &hook.provider, .providers_count = 1};
    int count = 0;
    worker.hooks = &hook;
    worker.hooks_count = worker.shards_count = 1;
    webhook_hear (&(struct heard){.worker = &worker, .shard = 1, .event = &event, .add = count_task, .to = &count});
    worker.hooks = NULL;
    return count;
}

static void test_worker_newer__an_unknown_kind_of_event_makes_no_webhook (void **)
{
    const unsigned unknown = 32 + MAITRED_FEED_KIND_OFFER;
    assert_int_equal (webhooks_for (0, MAITRED_FEED_KIND_OFFER), 1);
    assert_int_equal (webhooks_for (0, unknown), 0);
    assert_int_equal (webhooks_for (webhook_kind_bit (MAITRED_FEED_KIND_OFFER), unknown), 0);
    assert_int_equal (webhooks_for (webhook_kind_bit (unknown), unknown), 0);
    assert_int_equal (webhooks_for (webhook_kind_bit (unknown), MAITRED_FEED_KIND_OFFER), 0);
}

int main (void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test (test_worker_newer__an_unknown_kind_of_event_makes_no_webhook)};
    return cmocka_run_group_tests (tests, NULL, NULL);
}
