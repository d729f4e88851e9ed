/* The number of rules in a shard's state: raised by an entry, kept, and what waits for it. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/frame/admit.h"
#include "test/support/codec_sample.h"
#include "test/support/services_world.h"

static struct world world, *w = &world;

static int set_up (void **state)
{
    (void) state;
    world_init_under (w, RULES_1);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static enum status apply_raise (uint64_t rules)
{
    uint8_t payload[32];
    size_t len = 0;
    enum status status = services_encode_raise (rules, payload, sizeof payload, &len);
    assert_int_equal (status, STATUS_OK);
    return world_apply_payload (w, bytes_of (payload, len));
}

static struct bytes meta_row (void)
{
    struct key key = key_table (TABLE_META);
    struct bytes stored;
    assert_true (state_get (&w->state, key_of (&key), &stored));
    return stored;
}

/* What a shard keeps below the rules 2 is byte for byte what the first release reads. */
static void test_services_rules__the_first_rules_leave_no_trace (void **state)
{
    (void) state;
    struct id provider = world_provider (w);
    world_offer (w, &provider, 2);
    assert_int_equal (services_rules (&w->state), RULES_1);
    struct bytes row = meta_row ();
    assert_int_equal (row.len, 49);
    assert_int_equal (row.data[0], 1);
}

static void test_services_rules__an_entry_raises_them_for_good (void **state)
{
    (void) state;
    struct id provider = world_provider (w);
    uint64_t log_time_ms = services_log_time (&w->state);
    assert_int_equal (apply_raise (RULES_2), STATUS_OK);
    assert_int_equal (services_rules (&w->state), RULES_2);
    assert_int_equal (services_log_time (&w->state), log_time_ms);
    assert_int_equal (meta_row ().data[0], 2); /* at which the first release stops */
    world_offer (w, &provider, 2);
    assert_int_equal (services_rules (&w->state), RULES_2);
    assert_int_equal (apply_raise (RULES_2), STATUS_OK); /* two leaders after one another */
    assert_int_equal (services_rules (&w->state), RULES_2);
}

/* Neither an entry nor a state of a newer release is read on by guesswork. */
static void test_services_rules__unknown_ones_stop_the_shard (void **state)
{
    (void) state;
    uint8_t row[128];
    assert_int_equal (apply_raise (RULES_NEWEST + 1), STATUS_UNIMPLEMENTED);
    assert_int_equal (apply_raise (RULES_2), STATUS_OK);
    struct bytes stored = meta_row ();
    struct key key = key_table (TABLE_META);
    memcpy (row, stored.data, stored.len);
    bytes_put_u64 (row + stored.len - 8, RULES_NEWEST + 1);
    state_put (&w->state, key_of (&key), bytes_of (row, stored.len));
    assert_int_equal (apply_raise (RULES_2), STATUS_UNIMPLEMENTED);
    assert_int_equal (services_rules (&w->state), RULES_NEWEST + 1);
}

/* A method and a field that .feature marks, before and after. */
static void test_services_rules__new_keys_and_methods_wait (void **state)
{
    (void) state;
    static const struct service_method handlers = {.apply = outcomes_call_apply, .anonymous = true};
    struct method method = {.name = "sample.Put", .request = &sample_point_type, .reply = &sample_point_type};
    struct sample_point request = {.x = 1, .has_label = true, .label = BYTES_LITERAL ("new")};
    struct services_reply reply = {.status = STATUS_OK};
    for (uint64_t rules = RULES_1; rules <= RULES_2; rules++) {
        struct service_call call = {.config = &w->config,
            .state = &w->state,
            .arena = &w->arena,
            .reply = &reply,
            .method = &method,
            .request = &request,
            .rules = rules};
        arena_reset (&w->arena);
        method.rules = RULES_2;
        request.has_label = false;
        assert_int_equal (call_admit (&call, &handlers), rules == RULES_2);
        assert_int_equal (call.answered, rules == RULES_1);
        method.rules = 0;
        request.has_label = true;
        call.answered = false;
        assert_int_equal (call_admit (&call, &handlers), rules == RULES_2);
        if (rules == RULES_2)
            continue;
        assert_int_equal (reply.status, STATUS_UNIMPLEMENTED);
        assert_string_equal (reply.reason, "UPGRADE_PENDING");
        struct refusal refusal;
        assert_int_equal (codec_decode (&refusal_type, reply.body, CODEC_STRICT, NULL, &refusal, NULL), STATUS_OK);
        assert_true (refusal.has_field);
        assert_true (bytes_equal (refusal.field, BYTES_LITERAL ("label")));
    }
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (test_services_rules__the_first_rules_leave_no_trace, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_services_rules__an_entry_raises_them_for_good, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_services_rules__unknown_ones_stop_the_shard, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_services_rules__new_keys_and_methods_wait, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
