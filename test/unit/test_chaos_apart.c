/* chaos_check on bookings over two shards: what was given back may be heard of late, and nobody has one side without the other. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdlib.h>

#include "client/chaos/check/check.h"

#define RUN "{\"t\":1,\"type\":\"info\",\"f\":\"run\",\"version\":1}\n"
#define OFFER(name, more)                                                                                              \
    "{\"t\":1,\"type\":\"info\",\"f\":\"offer\",\"offer\":\"" name "\",\"first\":0,\"last\":3,\"capacity\":1" more "}" \
    "\n"
#define APART OFFER ("hall", ",\"apart\":true") OFFER ("band", ",\"apart\":true")
#define TOGETHER OFFER ("hall", "") OFFER ("band", "")
#define PAIR "\"items\":[[\"hall\",1,1,1],[\"band\",1,1,1]]"
#define BOOKED                                                                                                         \
    "{\"t\":2,\"c\":1,\"op\":1,\"type\":\"invoke\",\"f\":\"book\",\"id\":\"i1\",\"res\":\"r1\",\"mode\":\"book\","     \
    "\"cust\":\"k1\"," PAIR "}\n"                                                                                      \
    "{\"t\":3,\"c\":1,\"op\":1,\"type\":\"ok\",\"state\":\"confirmed\",\"version\":1}\n"
#define CANCELLED                                                                                                      \
    "{\"t\":4,\"c\":1,\"op\":2,\"type\":\"invoke\",\"f\":\"cancel\",\"id\":\"i2\",\"res\":\"r1\"}\n"                   \
    "{\"t\":5,\"c\":1,\"op\":2,\"type\":\"ok\",\"state\":\"cancelled\",\"version\":2}\n"
#define BOOK_AGAIN                                                                                                     \
    "{\"t\":6,\"c\":1,\"op\":3,\"type\":\"invoke\",\"f\":\"book\",\"id\":\"i3\",\"res\":\"r2\",\"mode\":\"book\","     \
    "\"cust\":\"k2\"," PAIR "}\n"
#define SOLD_OUT                                                                                                       \
    "{\"t\":7,\"c\":1,\"op\":3,\"type\":\"fail\",\"decided\":true,\"reason\":\"SOLD_OUT\",\"offer\":\"band\","         \
    "\"bucket\":1,\"available\":0}\n"
#define LOST "{\"t\":7,\"c\":1,\"op\":3,\"type\":\"unknown\"}\n"
#define ASKED                                                                                                          \
    "{\"t\":8,\"c\":1,\"op\":4,\"type\":\"invoke\",\"f\":\"outcome\",\"id\":\"i4\",\"of\":\"i3\"}\n"                   \
    "{\"t\":9,\"c\":1,\"op\":4,\"type\":\"ok\",\"outcome\":\"applied\",\"reason\":\"SOLD_OUT\",\"offer\":\"band\","    \
    "\"bucket\":1,\"available\":0}\n"
#define FINAL_READ                                                                                                     \
    "{\"t\":10,\"c\":1,\"op\":5,\"type\":\"invoke\",\"f\":\"read\",\"res\":\"r1\",\"final\":true}\n"                   \
    "{\"t\":11,\"c\":1,\"op\":5,\"type\":\"ok\",\"state\":\"confirmed\",\"version\":1,\"cust\":\"k1\"," PAIR "}\n"
#define FINAL_COUNT(op, offer, confirmed)                                                                              \
    "{\"t\":1" op ",\"c\":1,\"op\":" op ",\"type\":\"invoke\",\"f\":\"check\",\"items\":[[\"" offer                    \
    "\",1]],\"final\":true}\n{\"t\":1" op ",\"c\":1,\"op\":" op ",\"type\":\"ok\",\"rows\":[[1,0," confirmed "]]}\n"
#define END "{\"t\":100,\"type\":\"info\",\"f\":\"final\"}\n"

static enum search_verdict judge (const char *text)
{
    const struct check_options options = {.part = true};
    struct history history;
    struct check_report report;
    if (!history_read_text (&history, bytes_text (text)))
        fail_msg ("line %llu: %s", (unsigned long long) history.error_line, history.error);
    check_history (&history, &options, &report);
    enum search_verdict verdict = report.verdict;
    check_report_close (&report);
    history_close (&history);
    return verdict;
}

static void test_chaos_apart__what_was_given_back_may_be_heard_of_late (void **state)
{
    (void) state;
    assert_int_equal (judge (RUN APART BOOKED CANCELLED BOOK_AGAIN SOLD_OUT), SEARCH_FINE);
    assert_int_equal (judge (RUN APART BOOKED CANCELLED BOOK_AGAIN LOST ASKED), SEARCH_FINE);
    assert_int_equal (judge (RUN TOGETHER BOOKED CANCELLED BOOK_AGAIN SOLD_OUT), SEARCH_VIOLATION);
    assert_int_equal (judge (RUN TOGETHER BOOKED CANCELLED BOOK_AGAIN LOST ASKED), SEARCH_VIOLATION);
}

static void test_chaos_apart__nothing_is_given_twice (void **state)
{
    (void) state;
    assert_int_equal (judge (RUN APART BOOKED BOOK_AGAIN
                          "{\"t\":7,\"c\":1,\"op\":3,\"type\":\"ok\",\"state\":\"confirmed\",\"version\":1}\n"),
        SEARCH_VIOLATION);
}

static void test_chaos_apart__in_the_end_both_sides_count_it (void **state)
{
    (void) state;
    assert_int_equal (
        judge (RUN APART BOOKED FINAL_READ FINAL_COUNT ("6", "hall", "1") FINAL_COUNT ("7", "band", "1") END),
        SEARCH_FINE);
    assert_int_equal (
        judge (RUN APART BOOKED FINAL_READ FINAL_COUNT ("6", "hall", "1") FINAL_COUNT ("7", "band", "0") END),
        SEARCH_VIOLATION);
    /* Asked again, it had heard. */
    assert_int_equal (judge (RUN APART BOOKED FINAL_READ FINAL_COUNT ("6", "hall", "1") FINAL_COUNT ("7", "band", "0")
                              FINAL_COUNT ("8", "band", "1") END),
        SEARCH_FINE);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_chaos_apart__what_was_given_back_may_be_heard_of_late),
        cmocka_unit_test (test_chaos_apart__nothing_is_given_twice),
        cmocka_unit_test (test_chaos_apart__in_the_end_both_sides_count_it),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
