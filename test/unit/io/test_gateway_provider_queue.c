/* The gateway's queue of new bookings for each provider. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>
#include <string.h>

#include "router/gateway/exchange/provider_queue.h"

#define ADMITTED PROVIDER_QUEUE_ADMITTED_MAX
#define TICKETS (ADMITTED + 8)
#define HOT 7
#define PATIENCE_US 1000

static struct provider_queue queue;
static struct provider_ticket tickets[TICKETS];

static bool enter (size_t index, uint32_t hash, uint64_t now_us)
{
    return provider_queue_enter (&queue, &tickets[index], hash, now_us, &tickets[index]);
}

/* One provider has as many requests under way as it may. */
static int set_up (void **state)
{
    (void) state;
    for (size_t i = 0; i < ADMITTED; i++)
        assert_true (enter (i, HOT, 0));
    return 0;
}

static int tear_down (void **state)
{
    static const struct provider_queue empty;
    (void) state;
    for (size_t i = 0; i < TICKETS; i++)
        provider_queue_leave (&queue, &tickets[i]);
    return memcmp (&queue, &empty, sizeof queue) == 0 ? 0 : -1;
}

static void test_provider_queue__admits_in_order_of_arrival (void **state)
{
    (void) state;
    assert_false (enter (ADMITTED, HOT, 0));
    assert_null (provider_queue_next (&queue, 0, PATIENCE_US));
    provider_queue_leave (&queue, &tickets[0]);
    provider_queue_leave (&queue, &tickets[0]); /* counts once */
    assert_false (enter (ADMITTED + 1, HOT, 0));
    assert_ptr_equal (provider_queue_next (&queue, 0, PATIENCE_US), &tickets[ADMITTED]);
    assert_true (enter (ADMITTED, HOT, 0));
    assert_null (provider_queue_next (&queue, 0, PATIENCE_US));
    for (size_t i = 0; i <= ADMITTED; i++)
        provider_queue_leave (&queue, &tickets[i]);
    assert_ptr_equal (provider_queue_next (&queue, 0, PATIENCE_US), &tickets[ADMITTED + 1]);
}

static void test_provider_queue__other_providers_do_not_wait (void **state)
{
    (void) state;
    assert_false (enter (ADMITTED, HOT, 0));
    assert_true (enter (ADMITTED + 1, HOT + 1, 0));
    assert_true (enter (ADMITTED + 2, HOT + PROVIDER_QUEUE_BUCKETS, 0));
    provider_queue_leave (&queue, &tickets[ADMITTED + 2]);
    assert_null (provider_queue_next (&queue, 0, PATIENCE_US));
    provider_queue_leave (&queue, &tickets[0]);
    assert_ptr_equal (provider_queue_next (&queue, 0, PATIENCE_US), &tickets[ADMITTED]);
}

static void test_provider_queue__nobody_waits_longer_than_the_patience (void **state)
{
    (void) state;
    assert_false (enter (ADMITTED, HOT, 10));
    assert_false (enter (ADMITTED + 1, HOT, 20));
    assert_null (provider_queue_next (&queue, PATIENCE_US + 9, PATIENCE_US));
    assert_ptr_equal (provider_queue_next (&queue, PATIENCE_US + 10, PATIENCE_US), &tickets[ADMITTED]);
    assert_null (provider_queue_next (&queue, PATIENCE_US + 10, PATIENCE_US));
    assert_ptr_equal (provider_queue_next (&queue, PATIENCE_US + 10, 0), &tickets[ADMITTED + 1]);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (test_provider_queue__admits_in_order_of_arrival, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_provider_queue__other_providers_do_not_wait, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_provider_queue__nobody_waits_longer_than_the_patience, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
