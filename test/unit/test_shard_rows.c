/* From cluster version 4 on, the leader runs a command once and the log holds its rows.
 *
 * The linker replaces three functions of the services here, so that each node can have rules of its own, and one of the
 * machine, so that a leader can write patches as release 0.4.0 did. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/inventory/stock/price.h"
#include "node/shard/shard_internal.h"
#include "test/support/shard_world.h"

#define PART_BYTES 100
#define PRICE 500 /* of shard_world_offer */

static struct shard_world world, *const w = &world;
static struct id offer;
static uint32_t leader;
static uint32_t running;   /* the node that runs a command; 0: none */
static unsigned commands;  /* calls that were run by node/services */
static size_t extra_bytes; /* that each call writes besides */
static bool patches_counters;

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker chooses these names */
typeof (services_apply) __real_services_apply, __wrap_services_apply;
typeof (price_list_at) __real_price_list_at, __wrap_price_list_at;
typeof (service_refuse) __real_service_refuse, __wrap_service_refuse;
typeof (rows_add_put) __real_rows_add_put, __wrap_rows_add_put;

static void add_number (struct buffer *out, size_t number)
{
    const uint8_t digits[] = {(uint8_t) (number | 0x80), (uint8_t) (number >> 7)};
    buffer_append (out, bytes_of (digits, sizeof digits));
}

/* One edit replaces all of the value. */
void __wrap_rows_add_put (struct buffer *rows, struct bytes key, struct bytes value)
{
    struct bytes old;
    if (!patches_counters || key.data[0] != TABLE_COUNTER ||
        !state_get (&w->nodes[leader].shard->pending.state, key, &old)) {
        __real_rows_add_put (rows, key, value);
        return;
    }
    add_number (rows, 4 * key.len + 2);
    buffer_append (rows, key);
    const size_t numbers[] = {8 + value.len, old.len, 0, old.len, value.len};
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
        add_number (rows, numbers[i]);
    buffer_append (rows, value);
}

enum status __wrap_services_apply (const struct services_config *config, struct state *state, struct bytes payload,
    uint64_t index, struct arena *arena, struct services_reply *reply)
{
    static const uint8_t filler[STATE_VALUE_BYTES_MAX];
    for (uint32_t node = 1; node <= 3; node++)
        if (w->nodes[node].shard != NULL && state == &w->nodes[node].shard->writes.state)
            running = node;
    enum status status = __real_services_apply (config, state, payload, index, arena, reply);
    bool is_call = reply->body.len > 0;
    for (uint32_t i = 0; is_call && i < extra_bytes / sizeof filler; i++) {
        struct key key = key_table (TABLE_PHOTO_CHUNK);
        key_u32 (&key, i);
        state_put (state, key_of (&key), bytes_of (filler, sizeof filler));
    }
    commands += is_call;
    running = 0;
    return status;
}

uint64_t __wrap_price_list_at (const struct price_list *list, uint64_t bucket)
{
    return __real_price_list_at (list, bucket) + running;
}

void __wrap_service_refuse (struct service_call *call, enum status status, const char *reason, const char *message,
    const struct refusal *refusal)
{
    static const char *const texts[] = {"", " (first node)", " (second node)", " (third node)"};
    __real_service_refuse (
        call, status, reason, service_text (call, message, texts[running], NULL, NULL, NULL, NULL), refusal);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

static void begin (uint64_t version, uint32_t part_bytes, uint64_t capacity)
{
    shard_world_init (w, &(struct shard_world_options){.founding_rules = version, .part_bytes = part_bytes});
    offer = shard_world_offer (w, capacity);
    shard_world_settle (w);
    leader = shard_world_elect (w);
    commands = 0;
}

static int tear_down (void **state)
{
    (void) state;
    extra_bytes = 0;
    shard_world_close (w);
    return 0;
}

static uint64_t book (uint32_t node, uint64_t bucket)
{
    return shard_world_book (w, node, &offer, bucket, RESERVE_MODE_BOOK, NULL);
}

static uint32_t hand_over (uint32_t to)
{
    shard_world_event (
        w, shard_world_elect (w), (struct shard_event){.type = SHARD_EVENT_TRANSFER, .transfer_node = to});
    for (int i = 0; i < 5000 && shard_world_leader (w) != to; i++)
        shard_world_run (w, 1);
    assert_int_equal (shard_world_elect (w), to);
    return to;
}

static void restart_all (void)
{
    for (uint32_t node = 1; node <= 3; node++)
        shard_world_crash (w, node);
    shard_world_settle (w);
}

static bool has_part (uint32_t node)
{
    struct key key = key_table (TABLE_ENTRY_PART);
    struct state state = state_map_state (&w->nodes[node].map);
    struct bytes value;
    key_u32 (&key, 0);
    return state_get (&state, key_of (&key), &value);
}

static void test_shard_rows__a_command_runs_once (void **state)
{
    (void) state;
    begin (RULES_4, 0, 10);
    for (int i = 0; i < 5; i++)
        (void) book (leader, 5);
    shard_world_settle (w);
    restart_all ();
    assert_int_equal (commands, 5);
    for (uint32_t node = 1; node <= 3; node++)
        assert_int_equal (shard_world_bucket (w, node, &offer, 5).confirmed, 5);
}

/* The world compares the replicas' whole states at every applied index. */
static void test_shard_rows__nodes_with_different_rules_stay_equal (void **state)
{
    (void) state;
    static const char *const texts[] = {"", "first node", "second node", "third node"};
    struct reserve_reply reply;
    begin (RULES_4, 0, 1);
    for (uint32_t round = 0; round < 9; round++) {
        uint32_t node = hand_over (round % 3 + 1), next = node % 3 + 1;
        uint64_t booked = book (node, round), refused = book (node, round);
        shard_world_reply (w, shard_world_wait (w, booked), &reserve_reply_type, &reply);
        assert_int_equal (reply.total_minor, PRICE + node);
        assert_non_null (strstr (shard_world_wait (w, refused)->message, texts[node]));
        if (round % 2 == 0)
            restart_all ();
        const struct shard_world_call first = *shard_world_find (w, refused);
        uint64_t again = shard_world_call_raw (
            w, hand_over (next), first.method->number, &first.principal, &first.request_id, first.sent, 0);
        assert_non_null (strstr (shard_world_wait (w, again)->message, texts[node]));
        shard_world_settle (w);
    }
}

static void test_shard_rows__a_refusal_waits_for_the_rows_that_caused_it (void **state)
{
    (void) state;
    begin (RULES_4, 0, 1);
    shard_world_isolate (w, leader, true);
    uint64_t booked = book (leader, 5), refused = book (leader, 5);
    assert_string_equal (shard_world_wait (w, refused)->reason, "LEADER_LOST");
    assert_string_equal (shard_world_wait (w, booked)->reason, "LEADER_LOST");
    while (shard_world_elect (w) == leader)
        shard_world_run (w, 1);
    shard_world_settle (w);
    assert_int_equal (shard_world_wait (w, book (hand_over (leader), 5))->status, STATUS_OK); /* its rows are gone */
}

static void test_shard_rows__what_follows_a_proposed_rise_is_rows (void **state)
{
    (void) state;
    struct log_entry entry;
    begin (RULES_3, 0, 10);
    (void) book (leader, 5);
    uint64_t last_command = shard_world_status (w, leader).last_index;
    shard_rules_set (w->nodes[leader].shard, RULES_4);
    while (shard_world_status (w, leader).last_index == last_command)
        shard_world_run (w, 1);
    assert_int_equal (shard_world_status (w, leader).rules, RULES_3);
    assert_int_equal (shard_world_wait (w, book (leader, 5))->status, STATUS_OK);
    assert_true (shard_world_entry (w, leader, last_command, &entry) && entry.has_body && !entry.has_rows);
    assert_true (shard_world_entry (w, leader, last_command + 2, &entry) && entry.has_rows && !entry.has_body);
    assert_true (entry.has_object && entry.has_actor && entry.method == METHOD_NUMBER_RESERVE_CREATE);
    restart_all ();
    assert_int_equal (commands, 1);
    assert_int_equal (shard_world_bucket (w, leader, &offer, 5).confirmed, 2);
}

static uint64_t last_delivered;

static bool deliver_first_parts (struct shard_world *unused, uint32_t from, uint32_t to, struct raft_message *message)
{
    (void) unused;
    (void) to;
    while (from == leader && message->type == RAFT_APPEND && message->count > 0 &&
           message->index + message->count > last_delivered)
        message->count--;
    return true;
}

static void test_shard_rows__a_command_whose_leader_dies_between_its_parts_has_no_effect (void **state)
{
    (void) state;
    begin (RULES_4, PART_BYTES, 1);
    uint32_t follower = leader % 3 + 1;
    last_delivered = shard_world_status (w, leader).last_index + 3;
    w->on_raft = deliver_first_parts;
    uint64_t token = book (leader, 5);
    shard_world_run (w, 200);
    assert_int_equal (shard_world_status (w, follower).applied_index, last_delivered);
    assert_true (has_part (follower));
    assert_int_equal (shard_world_find (w, token)->state, CALL_WAITING);
    shard_world_write_back (w, follower, 0);
    shard_world_crash (w, follower);
    shard_world_crash (w, leader);
    shard_world_start (w, follower);
    uint32_t next = shard_world_elect (w);
    assert_int_equal (shard_world_bucket (w, next, &offer, 5).confirmed, 0);
    assert_int_equal (shard_world_wait (w, book (next, 5))->status, STATUS_OK);
    w->on_raft = NULL;
    shard_world_settle (w);
    for (uint32_t node = 1; node <= 3; node++) {
        assert_int_equal (shard_world_bucket (w, node, &offer, 5).confirmed, 1);
        assert_false (has_part (node));
    }
}

static void allow_failures (struct shard_world *unused, uint32_t node, enum shard_stage stage)
{
    (void) unused;
    (void) node;
    (void) stage;
}

static void test_shard_rows__a_patch_that_does_not_fit_stalls_only_that_replica (void **state)
{
    (void) state;
    begin (RULES_4, 0, 10);
    uint32_t follower = leader % 3 + 1;
    struct key key = key_entity (TABLE_COUNTER, &offer);
    key_u32 (&key, 0);
    (void) book (leader, 30);
    shard_world_settle (w);
    state_map_remove (&w->nodes[follower].map, key_of (&key));
    w->on_probe = allow_failures;
    patches_counters = true;
    assert_int_equal (shard_world_wait (w, book (leader, 30))->status, STATUS_OK);
    patches_counters = false;
    shard_world_run (w, 500);
    assert_int_equal (shard_world_status (w, follower % 3 + 1).stalled_index, 0);
    assert_true (shard_world_status (w, follower).stalled_by_patch);
    assert_false (w->nodes[follower].fatal);
    assert_int_not_equal (shard_world_status (w, follower).stalled_index, 0);
    assert_string_equal (
        shard_world_status (w, follower).stalled_cause.check, "a stored row differs from the leader's");

    /* Its rows may be the right ones, so no snapshot replaces them. */
    shard_world_isolate (w, follower, true);
    assert_int_equal (shard_world_wait (w, book (leader, 30))->status, STATUS_OK);
    shard_world_write_back (w, leader, 0);
    shard_world_isolate (w, follower, false);
    shard_world_run (w, 3000);
    assert_true (w->chunks_sent > 0);
    assert_int_equal (w->nodes[follower].installs, 0);
}

static void test_shard_rows__too_many_rows_are_refused_before_the_log (void **state)
{
    (void) state;
    begin (RULES_4, 0, 1);
    uint64_t last_index = shard_world_status (w, leader).last_index;
    extra_bytes = COMMAND_ROWS_BYTES_MAX;
    assert_string_equal (shard_world_wait (w, book (leader, 5))->reason, "TOO_MANY_CHANGES");
    assert_int_equal (shard_world_status (w, leader).last_index, last_index);
    extra_bytes = 0;
    assert_int_equal (shard_world_wait (w, book (leader, 5))->status, STATUS_OK);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown (test_shard_rows__a_command_runs_once, tear_down),
        cmocka_unit_test_teardown (test_shard_rows__nodes_with_different_rules_stay_equal, tear_down),
        cmocka_unit_test_teardown (test_shard_rows__a_refusal_waits_for_the_rows_that_caused_it, tear_down),
        cmocka_unit_test_teardown (test_shard_rows__what_follows_a_proposed_rise_is_rows, tear_down),
        cmocka_unit_test_teardown (
            test_shard_rows__a_command_whose_leader_dies_between_its_parts_has_no_effect, tear_down),
        cmocka_unit_test_teardown (test_shard_rows__a_patch_that_does_not_fit_stalls_only_that_replica, tear_down),
        cmocka_unit_test_teardown (test_shard_rows__too_many_rows_are_refused_before_the_log, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
