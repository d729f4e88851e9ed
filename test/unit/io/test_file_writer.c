/* The file writer on a real store whose first sync is slow, so that later files wait in the queue. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/core/file_writer.h"
#include "node/failpoint/failpoint.h"
#include "test/support/store_fixture.h"

static char dir[FIXTURE_PATH_MAX];
static struct file_writer writer;

static void begin (const char *failpoints)
{
    struct fixture_recovered recovered = {0};
    char error[FAILPOINT_ERROR_BYTES];
    fixture_dir (dir);
    writer = (struct file_writer){.store = fixture_open (dir, &recovered)};
    fixture_recovered_close (&recovered);
    assert_int_equal (failpoint_allow (failpoints, error), STATUS_OK);
    assert_int_equal (file_writer_start (&writer), STATUS_OK);
}

static int end (void **state)
{
    (void) state;
    file_writer_stop (&writer);
    failpoint_forbid ();
    store_close (&writer.store);
    fixture_remove (dir);
    return 0;
}

static uint64_t put (const char *name, const char *text)
{
    return file_writer_put (&writer, name, bytes_text (text), "a file");
}

static void assert_holds (const char *name, const char *text)
{
    uint8_t *content;
    size_t len;
    assert_int_equal (store_file_get (writer.store, name, &content, &len), STATUS_OK);
    assert_int_equal (len, strlen (text));
    assert_memory_equal (content, text, len);
    free (content);
}

static void test_file_writer__only_the_last_file_or_a_note_is_replaced_in_the_queue (void **state)
{
    (void) state;
    begin ("file.sync.before=delay:1000,once");
    const uint64_t running = put ("map", "1"), waiting = put ("map", "2");
    assert_int_not_equal (waiting, running);
    assert_int_equal (put ("map", "3"), waiting);
    file_writer_note (&writer, "ended", BYTES_LITERAL ("a"));
    const uint64_t peers = put ("peers", "of map 3"), last = put ("map", "4");
    assert_true (last > peers);
    file_writer_note (&writer, "ended", BYTES_LITERAL ("b"));
    assert_int_equal (writer.issued, last);
    assert_false (file_writer_has_written (&writer, running));
    file_writer_wait (&writer);
    assert_true (file_writer_has_written (&writer, last));
    assert_holds ("map", "4");
    assert_holds ("ended", "b");
}

static void test_file_writer__neither_a_full_queue_nor_a_stop_loses_a_file (void **state)
{
    (void) state;
    static char names[2 * FILE_WRITER_QUEUE_MAX][16];
    begin ("file.sync.before=delay:20");
    for (int i = 0; i < 2 * FILE_WRITER_QUEUE_MAX; i++) {
        snprintf (names[i], sizeof names[i], "file-%d", i);
        put (names[i], names[i]);
    }
    file_writer_stop (&writer);
    for (int i = 0; i < 2 * FILE_WRITER_QUEUE_MAX; i++)
        assert_holds (names[i], names[i]);
}

static void test_file_writer__a_refused_note_is_counted_and_stops_nothing (void **state)
{
    (void) state;
    begin ("file.write.before=error,once");
    file_writer_note (&writer, "ended", BYTES_LITERAL ("a"));
    put ("map", "1");
    file_writer_wait (&writer);
    assert_int_equal (writer.lost_notes, 1);
    assert_holds ("map", "1");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown (test_file_writer__only_the_last_file_or_a_note_is_replaced_in_the_queue, end),
        cmocka_unit_test_teardown (test_file_writer__neither_a_full_queue_nor_a_stop_loses_a_file, end),
        cmocka_unit_test_teardown (test_file_writer__a_refused_note_is_counted_and_stops_nothing, end),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
