/* What a user's program saw, from constructed traces: failures, gaps and duplicates. Times are in microseconds. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/chaos/history/retries.h"
#include "client/chaos/history/tally.h"
#include "schemas/generated/methods.h"

#define BOOK "reserve.Create"
#define TIMEOUT "DEADLINE_EXCEEDED"
#define CALLS(...) ((const struct call[]){__VA_ARGS__, {0}})

struct call {
    const char *method;
    unsigned began, ended;
    const char *status; /* NULL: the process died first */
    unsigned request, object, content;
    bool http, waits;
};

static const struct call none[1];

static struct trace trace_of (const struct call *call)
{
    struct trace trace = {0};
    FILE *file = tmpfile ();
    assert_non_null (file);
    for (; call->method != NULL; call++) {
        char both[256];
        bool write = method_by_name (bytes_text (call->method))->class == METHOD_WRITE;
        snprintf (both, sizeof both, "{\"began\":%u000,\"method\":\"%s\",\"write\":%s%s", call->began, call->method,
            write ? "true" : "false", call->http ? ",\"http\":0" : "");
        fprintf (file, "%s,\"request_id\":\"%032x\",\"object\":\"%032x\",\"content\":%u,\"waits\":%s}\n", both,
            call->http ? 0 : call->request, call->object, call->content, call->waits ? "true" : "false");
        if (call->status != NULL)
            fprintf (file,
                "%s,\"request_id\":\"%032x\",\"t\":%u000,\"latency_us\":%u,\"status\":\"%s\",\"maybe_applied\":%s}\n",
                both, call->request, call->ended, call->ended - call->began, call->status,
                write && strcmp (call->status, TIMEOUT) == 0 ? "true" : "false");
    }
    fputs ("{\"t\":22000,\"late", file);
    assert_int_equal (fseek (file, 0, SEEK_SET), 0);
    assert_true (trace_read (&trace, file));
    fclose (file);
    return trace;
}

static struct tally tally;

/* The run lasts from 10 to 1000. */
static uint64_t gap (const struct call *calls)
{
    struct trace trace = trace_of (calls);
    tally = (struct tally){.from_ns = 10000};
    for (size_t i = 0; i < trace.count; i++)
        tally_add_call (&tally, &trace.calls[i]);
    tally_finish (&tally, 1000000);
    trace_close (&trace);
    return (tally.gap_to_ns - tally.gap_from_ns) / 1000;
}

/* The cluster has applied every write but the request 99. */
static unsigned duplicates (const struct call *of_program, const struct call *of_gateway)
{
    struct trace program = trace_of (of_program), gateway = trace_of (of_gateway), writes = {0};
    unsigned count = 0;
    retries_collect (&program, &gateway, 0, &writes);
    for (size_t i = 0; i < writes.count; i++)
        writes.calls[i].applied = writes.calls[i].request_id.b[ID_SIZE - 1] != 99;
    retries_find_duplicates (&writes);
    for (size_t i = 0; i < writes.count; i++)
        count += writes.calls[i].duplicated ? 1 : 0;
    trace_close (&program);
    trace_close (&gateway);
    trace_close (&writes);
    return count;
}

static void test_chaos_trace__a_gap_goes_on_after_a_failed_write (void **state)
{
    (void) state;
    assert_int_equal (8, gap (CALLS ({BOOK, 1, 5, "OK"}, {BOOK, 15, 20, TIMEOUT}, {"reserve.Get", 20, 21, "OK"},
                             {BOOK, 22, 23, "FAILED_PRECONDITION"}, {BOOK, 83, 90, "OK"})));
    assert_memory_equal (tally.writes, ((uint64_t[]){1, 1, 0, 1}), sizeof tally.writes);
    assert_int_equal (tally.first_failure_ns, 20000);
}

static void test_chaos_trace__a_read_makes_a_gap_but_a_long_poll_does_not (void **state)
{
    (void) state;
    assert_int_equal (300, gap (CALLS ({BOOK, 10, 11, "OK"}, {"reserve.Get", 20, 320, "OK"})));
    assert_int_equal (31, gap (CALLS ({"reserve.Get", 20, 30, TIMEOUT}, {BOOK, 50, 51, "OK"})));
    assert_int_equal (1, gap (CALLS ({BOOK, 10, 11, "OK"}, {"events.Read", 20, 320, "OK", .waits = true})));
}

static void test_chaos_trace__a_call_without_an_end_has_an_unknown_outcome (void **state)
{
    (void) state;
    assert_int_equal (41, gap (CALLS ({BOOK, 20}, {BOOK, 60, 61, "OK"})));
    assert_int_equal (980, gap (CALLS ({BOOK, 20})));
    gap (CALLS ({BOOK, 20, 30, "OK"}, {BOOK, 20}, {BOOK, 20, 25, "OK"}));
    assert_memory_equal (tally.writes, ((uint64_t[]){2, 0, 0, 1}), sizeof tally.writes);
}

static void test_chaos_trace__pinned_calls_of_the_load_make_no_gap (void **state)
{
    static const char *const lines[] = {"{\"t\":1,\"c\":0,\"type\":\"invoke\",\"f\":\"book\",\"pinned\":2}",
        "{\"t\":40,\"c\":1,\"type\":\"invoke\",\"f\":\"read\"}",
        "{\"t\":50,\"c\":2,\"type\":\"invoke\",\"f\":\"book\"}",
        "{\"t\":60,\"c\":2,\"type\":\"fail\",\"decided\":true}", "{\"t\":90,\"c\":0,\"type\":\"unknown\"}",
        "{\"t\":91,\"c\":1,\"type\":\"ok\"}"};
    (void) state;
    tally = (struct tally){0};
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
        tally_add_history (&tally, lines[i]);
    assert_memory_equal (tally.writes, ((uint64_t[]){0, 1, 0, 0}), sizeof tally.writes);
    assert_int_equal (tally.gap_to_ns - tally.gap_from_ns, 51);
}

static void test_chaos_trace__only_a_blind_repeat_is_a_duplicate (void **state)
{
    const struct call unanswered = {BOOK, 10, 20, TIMEOUT, 1, 11, 7}, again = {BOOK, 40, 50, "OK", 2, 12, 7};
    (void) state;
    assert_int_equal (1, duplicates (CALLS (unanswered, again), none));
    assert_int_equal (2, duplicates (CALLS (unanswered, {BOOK, 25, 0, NULL, 3, 13, 7}, again), none));
    assert_int_equal (1, duplicates (CALLS (unanswered, {"reserve.Get", 25, 30, "NOT_FOUND", 3, 11}, again), none));
    assert_int_equal (1, duplicates (CALLS ({"reserve.Quote", 1, 2, "OK", 3, 11}, unanswered, again), none));
    assert_int_equal (0, duplicates (CALLS (unanswered, {BOOK, 25, 30, "OK", 1, 11, 7}, again), none));
    assert_int_equal (0, duplicates (CALLS (unanswered, {"call.Outcome", 25, 30, "OK", 3, 1}, again), none));
    assert_int_equal (0, duplicates (CALLS (unanswered, {"reserve.Get", 25, 30, "OK", 3, 11}, again), none));
    assert_int_equal (0, duplicates (CALLS (unanswered, {BOOK, 40, 50, "OK", 2, 12, 8}), none));
    assert_int_equal (0, duplicates (CALLS ({BOOK, 10, 20, TIMEOUT, 99, 11, 7}, again), none));
    assert_int_equal (0, duplicates (CALLS ({BOOK, 1, 2, "OK", 3, 13, 7}, unanswered), none));
    assert_int_equal (
        0, duplicates (CALLS ({"reserve.Cancel", 1, 2, TIMEOUT, 1, 11}, {"reserve.Cancel", 3, 4, "OK", 2, 12}), none));
}

static void test_chaos_trace__an_answer_to_the_gateway_is_not_one_to_the_program (void **state)
{
    const struct call *requests = CALLS ({BOOK, 10, 20, TIMEOUT, .http = true}, {BOOK, 30, 60, "OK", 2, .http = true});
    const struct call retry = {BOOK, 40, 50, "OK", 2, 12, 7};
    (void) state;
    assert_int_equal (1, duplicates (requests, CALLS ({BOOK, 11, 50, "OK", 1, 11, 7}, retry)));
    assert_int_equal (1, duplicates (requests, CALLS (retry, {BOOK, 45, 50, "OK", 1, 11, 7})));
    assert_int_equal (0, duplicates (requests, CALLS ({BOOK, 11, 25, "OK", 2, 12, 7}, retry)));
}

static void test_chaos_trace__a_percentile_is_the_nearest_rank_and_a_failure_is_slowest (void **state)
{
    struct timings timings = {0};
    (void) state;
    assert_int_equal (timings_check_latency (&timings, 500000, 1).result, TIMINGS_NOTHING_TO_JUDGE);
    timings_add_call (&timings, (struct timings_call){.end_ns = 1, .failed = true});
    for (uint64_t ms = 99; ms > 0; ms--)
        timings_add_call (&timings, (struct timings_call){.end_ns = ms * 1000000});
    assert_int_equal (timings_check_latency (&timings, 500000, 50).result, TIMINGS_FAILED);
    assert_int_equal (timings_check_latency (&timings, 500000, 51).result, TIMINGS_PASSED);
    assert_int_equal (timings_check_latency (&timings, 990000, 100).result, TIMINGS_PASSED);
    assert_int_equal (timings_check_latency (&timings, 990001, 86400000).result, TIMINGS_FAILED);
    timings_close (&timings);
}

static void test_chaos_trace__an_outage_needs_a_failure_and_no_new_write (void **state)
{
    static const struct {
        struct timings_call call;
        int result;
    } calls[] = {{{1, 9, .failed = true}, TIMINGS_NOTHING_TO_JUDGE}, {{9, 11, .wrote = true}, TIMINGS_FAILED},
        {{12, 21, .wrote = true}, TIMINGS_FAILED}, {{12, 15, .failed = true}, TIMINGS_PASSED},
        {{12, 13, .wrote = false}, TIMINGS_PASSED}, {{31, 32, .wrote = true}, TIMINGS_FAILED}};
    struct timings timings = {0};
    (void) state;
    timings_add_outage (&timings, 10, 20);
    timings_add_outage (&timings, 30, 40);
    for (size_t i = 0; i < sizeof calls / sizeof calls[0]; i++) {
        timings_add_call (&timings, calls[i].call);
        assert_int_equal (timings_check_outages (&timings).result, calls[i].result);
    }
    timings_close (&timings);
}

int main (void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test (test_chaos_trace__a_gap_goes_on_after_a_failed_write),
        cmocka_unit_test (test_chaos_trace__a_read_makes_a_gap_but_a_long_poll_does_not),
        cmocka_unit_test (test_chaos_trace__a_call_without_an_end_has_an_unknown_outcome),
        cmocka_unit_test (test_chaos_trace__pinned_calls_of_the_load_make_no_gap),
        cmocka_unit_test (test_chaos_trace__a_percentile_is_the_nearest_rank_and_a_failure_is_slowest),
        cmocka_unit_test (test_chaos_trace__an_outage_needs_a_failure_and_no_new_write),
        cmocka_unit_test (test_chaos_trace__only_a_blind_repeat_is_a_duplicate),
        cmocka_unit_test (test_chaos_trace__an_answer_to_the_gateway_is_not_one_to_the_program)};
    return cmocka_run_group_tests (tests, NULL, NULL);
}
